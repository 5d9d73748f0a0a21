/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight hand-over`: selects footage as `restore` does, and encrypts it to one person. The
 * plaintext exists only in memory, one pack at a time.
 */
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "context/files.h"
#include "context/recipients.h"
#include "handover/hand_over_output.h"
#include "home/scratch.h"
#include "members/contact.h"
#include "restore/restore.h"
#include "select/misread.h"
#include "select/restore_warnings.h"
#include "select/used_in.h"

#define PIECE_BYTES ((size_t)128 << 10)

void sl_giving_clear(struct sl_giving *h)
{
    sl_age_writer_free(h->writer);
    sl_buf_clear(&h->sealed);
}

static void tell(const struct sl_giving *h)
{
    struct sl_progress p = { .task = "hand-over",
                             .done_bytes = h->done,
                             .all_bytes = h->all,
                             .done_files = h->ret->restored.files,
                             .all_files = h->ret->files };

    sl_tell_progress(h->sl, &p);
}

static sl_rc write_sealed(struct sl_giving *h, struct sl_err *err)
{
    SL_TRY(sl_out_write(h->sl, h->out, sl_buf_view(&h->sealed), err));
    h->sealed.len = 0;
    return SL_OK;
}

/* ---- one sealed file ---- */

sl_rc sl_giving_seal(struct sl_giving *h, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_AGE_HEADER_MAX);
    const char *text = h->ret->to.recipient;
    struct sl_age_recipient to;
    struct sl_age_key key = { 0 };

    SL_TRY(sl_age_recipient_read(sl_view_of(text), &to, err));
    SL_TRY(sl_age_header_seal(&to, 1, &header, &key, err));
    h->header_bytes = header.len;
    sl_age_writer_free(SL_TAKE(h->writer));
    sl_rc rc = sl_age_writer_new(sl_buf_view(&header), &key, false, &h->writer, err);
    sl_secret_free(key.bytes);
    return rc;
}

uint64_t sl_giving_bytes(const struct sl_giving *h, uint64_t plain)
{
    return h->header_bytes + SL_AGE_NONCE_BYTES + sl_age_payload_bytes(plain);
}

sl_rc sl_giving_begin(struct sl_giving *h, uint64_t bytes, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(h->sl);
    struct sl_os_space space;

    SL_TRY(sl_out_begin(h->sl, h->out, err));
    if (!h->out->named || os->space(os->self, h->out->fd, &space) != 0 || bytes <= space.free_bytes)
        return SL_OK;
    return sl_fail(err, SL_E_SYSTEM,
                   _("only %s is free at '%s', but the encrypted clip needs %s\n"
                     "  free some space, or choose a file on another disk"),
                   sl_amount_of(space.free_bytes).text, h->out->shown.text,
                   sl_amount_of(bytes).text);
}

sl_rc sl_giving_put(struct sl_giving *h, struct sl_view bytes, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(bytes);

    while (c.left > 0) {
        struct sl_view piece = sl_cur_take(&c, c.left < PIECE_BYTES ? c.left : PIECE_BYTES);
        SL_TRY(sl_age_writer_put(h->writer, piece, &h->sealed, err));
        SL_TRY(write_sealed(h, err));
        h->done += piece.len;
    }
    tell(h);
    return SL_OK;
}

sl_rc sl_giving_end(struct sl_giving *h, struct sl_err *err)
{
    SL_TRY(sl_age_writer_finish(h->writer, &h->sealed, err));
    SL_TRY(write_sealed(h, err));
    tell(h);
    return SL_OK;
}

/* ---- one clip: what the restore calls ---- */

static sl_rc begin(void *who, uint64_t bytes, struct sl_err *err)
{
    struct sl_giving *h = who;

    h->ret->files = 1;
    h->ret->bytes = h->all = bytes;
    h->ret->sealed_bytes = sl_giving_bytes(h, bytes);
    h->ret->page_opens = bytes <= SL_PAGE_CLIP_MAX;
    return h->job->dry_run ? SL_OK : sl_giving_begin(h, h->ret->sealed_bytes, err);
}

static sl_rc put(void *who, struct sl_view bytes, struct sl_err *err)
{
    return sl_giving_put(who, bytes, err);
}

/* SL_E_USAGE: it is a folder, and nothing was begun. */
static sl_rc hand_over_clip(struct sl_giving *h, const struct sl_restore_in *in, struct sl_err *err)
{
    const struct sl_restore_taker taker = { .who = h, .begin = begin, .put = put };

    SL_TRY(sl_restore_one(in, &taker, &h->ret->restored, err));
    if (h->job->dry_run)
        return SL_OK;
    SL_TRY(sl_giving_end(h, err));
    return sl_out_finish(h->out, err);
}

/* ---- to whom, and what ---- */

/* A whole locker is more likely a slip than something to give away. */
static sl_rc refuse_lockers(const struct sl_vault_open *o, const struct sl_restore *what,
                            const struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < what->word_count; i++) {
        const char *word = what->words[i];
        struct sl_vault_path path;
        if (sl_vault_path_read(o, j, word, &path, NULL) == SL_OK && path.roll == NULL)
            return sl_fail(err, SL_E_USAGE,
                           _("'%s' is a locker, which can hold more than one roll: name the rolls "
                             "or clips to hand over\n"
                             "  to list the rolls: safelight ls %s"),
                           sl_show(word).text, sl_typed(word).text);
    }
    return SL_OK;
}

/* Fails with *why, and adds how to list the roll that `word` names, if any. */
static sl_rc fail_with_advice(const struct sl_vault_open *o, const struct sl_journal *j,
                              const char *word, const struct sl_err *why, struct sl_err *err)
{
    struct sl_vault_path path;

    if (sl_vault_path_read(o, j, word, &path, NULL) != SL_OK || path.roll == NULL)
        return sl_fail(err, why->rc, "%s", why->text);
    return sl_fail(err, why->rc,
                   _("%s\n"
                     "  to list the roll's files: safelight ls -r %s/%s"),
                   why->text, sl_typed(o->vault->lockers[path.locker].alias).text,
                   sl_typed(path.roll->name).text);
}

static sl_rc select_files(struct sl *sl, struct sl_vault_open *o, const struct sl_hand_over *job,
                          struct sl_wanted *w, struct sl_cut_report *report, struct sl_err *err)
{
    const struct sl_restore what = {
        .at = job->at,
        .words = job->words != NULL ? job->words : &job->what,
        .word_count = job->words != NULL  ? job->word_count
                      : job->what != NULL ? 1
                                          : 0,
        .used_in = job->used_in,
        .used_in_count = job->used_in_count,
        .revoked = job->revoked,
    };
    struct sl_err why = { 0 };
    const sl_rc rc = sl_wanted_find(sl, o, &what, w, &why);

    sl_restore_tell_replacements(sl, &what, w->journal);
    if (w->journal != NULL && job->used_in_count == 0 && rc != SL_E_REFUSED)
        SL_TRY(refuse_lockers(o, &what, w->journal, err));
    if (w->journal != NULL && rc == SL_E_MISSING && what.word_count == 1)
        return fail_with_advice(o, w->journal, what.words[0], &why, err);
    if (rc != SL_OK)
        return SL_FAIL_AS(why.kind, err, rc, "%s", why.text);
    SL_TRY(sl_wanted_settle(sl, o, w, err));
    if (job->used_in_count == 0)
        return SL_OK;
    SL_TRY(sl_used_in(sl, o, &what, w, report, err));
    return sl_wanted_settle(sl, o, w, err);
}

/* One file goes as it is. The clips of a cut keep their names, so they are always an archive. */
static sl_rc encrypt_selection(struct sl_giving *h, const struct sl_vault_open *o,
                               const struct sl_wanted *w, struct sl_err *err)
{
    struct sl_wanted_one one;
    struct sl_err why = { 0 };

    for (size_t i = 0; i < w->rolls.count; i++) {
        const struct sl_roll roll = sl_wanted_roll(w, i);
        if (roll.withheld)
            return sl_misread_refuse(h->sl, o, w->journal, &roll, err);
    }
    if (w->rolls.count > 1 || sl_wanted_at(w, 0).count != 1 || h->job->used_in_count > 0)
        return sl_hand_over_archive(h, o, w, err);
    SL_TRY(sl_wanted_one(h->sl, o, w, 0, &one, err));
    one.in.dry_run = h->job->dry_run;
    one.in.one_thread = h->job->one_thread;
    const sl_rc rc = hand_over_clip(h, &one.in, &why);
    if (rc != SL_E_USAGE)
        return rc == SL_OK ? SL_OK : sl_fail(err, rc, "%s", why.text);
    h->ret->restored = (struct sl_restored){ 0 };
    return sl_hand_over_archive(h, o, w, err);
}

static sl_rc hand_over(struct sl *sl, const struct sl_hand_over *job, struct sl_handed_over *ret,
                       struct sl_cut_report *report, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_CLEAR(out) out = { .fd = -1 };
    SL_AUTO_CLEAR(giving) h = { .sl = sl,
                                .job = job,
                                .out = &out,
                                .sealed = sl_buf_upto(PIECE_BYTES + SL_AGE_STREAM_SLACK),
                                .ret = ret };
    const struct sl_os *os = sl_os_of(sl);
    uint64_t start = os->monotonic_ns(os->self);
    const char *first = job->words == NULL ? job->what : job->word_count > 0 ? job->words[0] : NULL;

    *ret = (struct sl_handed_over){ 0 };
    if (first != NULL ? first[0] == '\0' : job->used_in_count == 0)
        return sl_fail(err, SL_E_USAGE, _("missing argument: the clip, such as camera/A001/CLIP"));
    if (job->to == NULL)
        return sl_fail(err, SL_E_USAGE, _("give the recipient's contact file: --to CONTACT"));
    if (job->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("give a file name for the encrypted clip: --out FILE"));
    SL_TRY(sl_file_must_be_new(sl, job->out, err));

    /* To whom. The header is sealed first: a card that nobody can seal to costs no restore. */
    struct sl_person_card card = { 0 };
    struct sl_contact_shown shown;
    sl_rc rc = sl_contact_read(sl, job->to, &card, &shown, err);
    ret->to = shown.person;
    if (rc != SL_OK) /* a damaged card is to be had anew */
        return sl_note(err, rc == SL_E_BROKEN ? SL_E_USAGE : rc,
                       _("reading the recipient's contact file"));
    SL_TRY(sl_giving_seal(&h, err));
    SL_TRY(sl_out_plan(sl, job->out, false, &out, err));

    /* What. */
    SL_TRY(sl_vault_open(sl, &job->at, &open, err));
    struct sl_scratch_place scratch;
    SL_AUTO_CLEAR(pager) pager = { .aside = sl_scratch_aside(&scratch, open.home, open.vault),
                                   .held_most = open.low_memory ? SL_PAGER_HELD_LOW : 0 };
    SL_AUTO_CLEAR(wanted) wanted = sl_wanted_none(&pager);
    SL_TRY(select_files(sl, &open, job, &wanted, report, err));
    if (wanted.rolls.count == 0) /* no clip of the cut is stored */
        return SL_OK;
    const struct sl_production_state state = sl_production_state_of(&open, wanted.journal);
    SL_TRY(sl_recipient_check(sl, &state, card.sign, err));

    /* From the keepers, through memory, into the encrypted file. */
    rc = encrypt_selection(&h, &open, &wanted, err);
    ret->written = rc == SL_OK;
    sl_restored_tell(sl, &ret->restored);
    ret->restored.elapsed_ms = (os->monotonic_ns(os->self) - start) / 1000000u;
    return rc;
}

sl_rc sl_hand_over_cut(struct sl *sl, const struct sl_hand_over *job, struct sl_handed_over *ret,
                       struct sl_cut_report *report, struct sl_err *err)
{
    *report = (struct sl_cut_report){ 0 };
    SL_TRY(sl_used_in_outcome(report, hand_over(sl, job, ret, report, err), err));
    return ret->written ? SL_OK
                        : sl_fail(err, SL_E_MISSING,
                                  _("nothing was encrypted: the cut uses no stored file"));
}

sl_rc sl_hand_over_clip(struct sl *sl, const struct sl_hand_over *job, struct sl_handed_over *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(cut_report) report = { 0 };

    return sl_hand_over_cut(sl, job, ret, &report, err);
}
