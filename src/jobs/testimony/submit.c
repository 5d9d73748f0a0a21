/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Submits a testimony: one entry for the text, then one for each attachment, in a session that
 * holds nothing else (TELL-5). The text is safe before the first attachment is uploaded, which may
 * take hours.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "card/card.h"
#include "context/entry_writer.h"
#include "context/quorum.h"
#include "home/state.h"
#include "journal/roles.h"
#include "offload/offload.h"
#include "quorum/locker_text.h"
#include "testimony/internal.h"

#define ROLL_DIGITS 16 /* of the id: nobody meets two */

static sl_rc write_telling(const struct sl_telling_word *words, size_t count, struct sl_view text,
                           struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_WIPED line = { 0 };

    SL_TRY(sl_wiped_new(SL_TELLING_WORDS_MAX + 1, &line, err));
    SL_TRY(sl_telling_words(words, count, &line, err));
    const struct sl_telling t = { sl_buf_view(&line), text };
    SL_TRY(sl_wiped_new(SL_TELLING_BYTES_MAX, ret, err));
    return sl_telling_write(&t, ret, err);
}

struct whom { /* it is sealed to this one recipient (TELL-3) */
    struct sl_age_recipient to;
    struct sl_buf key;           /* for care: what opens it, sealed to the trustees; or empty */
    uint8_t salt[SL_SALT_BYTES]; /* of that key; it names the author (TELL-16) */
};

static sl_rc say(struct sl_scribe *b, const struct whom *whom, const struct sl_telling_word *words,
                 size_t count, struct sl_view text, struct sl_err *err)
{
    SL_AUTO_WIPED body = { 0 };

    SL_TRY(write_telling(words, count, text, &body, err));
    const struct sl_saying says = { .kind = SL_ENTRY_TELLING,
                                    .body = sl_buf_view(&body),
                                    .to = &whom->to,
                                    .to_count = 1,
                                    .care = sl_buf_view(&whom->key),
                                    .care_salt = whom->salt };
    return sl_scribe_say(b, &says, err);
}

sl_rc sl_telling_say(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j, int locker,
                     const struct sl_telling_word *words, size_t count, struct sl_view text,
                     struct sl_err *err)
{
    SL_AUTO_FREE(scribe) *b = NULL;
    struct whom whom = { 0 };

    if (locker >= 0)
        whom.to = o->vault->lockers[locker].recipient;
    else
        sl_age_identity_recipient(o->vault->person, &whom.to);
    SL_TRY(sl_scribe_open_by_day(sl, o->home, o->vault, j, &b, err));
    SL_TRY(say(b, &whom, words, count, text, err));
    SL_TRY(sl_scribe_close(b, err));
    SL_TRY(sl_scribe_send(b, err));
    return sl_scribe_arrived(b, err);
}

/* ---- text and files as entries ---- */

static void roll_of(const struct sl_story *s, char ret[SL_ALIAS_MAX + 1])
{
    (void)snprintf(ret, SL_ALIAS_MAX + 1, "told-%.*s", ROLL_DIGITS, s->id);
}

static sl_rc say_file(struct sl_story *s, struct sl_scribe *b, const struct whom *whom,
                      const struct sl_story_file *f, struct sl_err *err)
{
    char id[SL_RECORD_ID_TEXT] = "", sha256[SL_HEX_TEXT(SL_SHA256_BYTES) + 1] = "", bytes[24];
    char roll[SL_ALIAS_MAX + 1];
    struct sl_id drawn;

    sl_id_draw(&drawn);
    sl_hex_write((struct sl_view){ drawn.bytes, sizeof drawn.bytes }, id);
    sl_hex_write((struct sl_view){ f->sha256, sizeof f->sha256 }, sha256);
    (void)snprintf(bytes, sizeof bytes, "%" PRIu64, f->bytes);
    roll_of(s, roll);
    const struct sl_telling_word words[] = {
        { "id", sl_view_of(id) },         { "what", sl_view_of("file") },
        { "about", sl_view_of(s->id) },   { "bytes", sl_view_of(bytes) },
        { "name", sl_view_of(f->name) },  { "roll", sl_view_of(roll) },
        { "sha256", sl_view_of(sha256) }, { "sealed", sl_view_of(f->sealed ? "age" : "") },
    };
    const struct whom file = { .to = whom->to }; /* the text's key opens it, too */
    return say(b, &file, words, sizeof words / sizeof *words, (struct sl_view){ 0 }, err);
}

static sl_rc say_all(struct sl_story *s, struct sl_scribe *b, const struct whom *whom,
                     struct sl_err *err)
{
    const struct sl_telling_word words[] = { { "id", sl_view_of(s->id) },
                                             { "what", sl_view_of("told") },
                                             { "about", sl_view_of(s->about) } };

    SL_TRY(say(b, whom, words, sizeof words / sizeof *words, sl_buf_view(&s->text), err));
    for (size_t i = 0; i < s->count; i++)
        SL_TRY(say_file(s, b, whom, &s->files[i], err));
    return sl_scribe_close(b, err);
}

/* ---- the files themselves ---- */

struct ears { /* of a journey that speaks of cards: only its warnings are of use here */
    const struct sl_reporter *to;
};

static void hear(void *who, enum sl_level level, const char *text)
{
    const struct ears *e = who;

    if (level != SL_SAY_INFO)
        e->to->say(e->to->who, level, text);
}

static bool is_stopped(void *who)
{
    const struct ears *e = who;

    return e->to->stopped != NULL && e->to->stopped(e->to->who);
}

static void see(void *who, const struct sl_progress *p)
{
    const struct ears *e = who;

    if (e->to->progress != NULL)
        e->to->progress(e->to->who, p);
}

/* All of it is with keepers, or waits here sealed, once the journey has come to its end. A verdict
 * that a card is not safe to format speaks of more than that; these of its reasons count. */
static bool is_whole(const struct sl_verdict *v, size_t files)
{
    static const char *const lacks[] = { "left-out", "reading", "unfinished", "home-away",
                                         "damaged" };
    bool whole = v->files == files;

    for (unsigned i = 0; i < v->reason_count && i < SL_REASON_MAX; i++)
        for (size_t k = 0; k < sizeof lacks / sizeof *lacks; k++)
            whole &= strcmp(v->reason_kinds[i], lacks[k]) != 0;
    return whole;
}

static sl_rc send_files(struct sl_story *s, struct sl_vault_open *o, struct sl_err *err)
{
    struct sl_card_given given[SL_STORY_FILES];
    char roll[SL_ALIAS_MAX + 1];
    struct ears ears = { &o->voice };
    const struct sl_reporter voice = { &ears, is_stopped, hear, see };
    struct sl_verdict *v = calloc(1, sizeof *v); /* some 30 KiB */
    unsigned dropped = 0;

    SL_TRY(sl_have(v, err));
    roll_of(s, roll);
    for (size_t i = 0; i < s->count; i++)
        given[i] = (struct sl_card_given){ s->files[i].stored, s->files[i].path };
    const struct sl_offload_in in = { .os = sl_os_of(s->sl),
                                      .voice = &voice,
                                      .home = o->home,
                                      .vault = o->vault,
                                      .journal = &o->journal,
                                      .card = s->root,
                                      .given = given,
                                      .given_count = s->count,
                                      .by_day = true,
                                      .locker = s->locker,
                                      .roll = roll,
                                      .without = o->vault->lost,
                                      .kit = o->kit,
                                      .low_memory = o->low_memory };
    sl_rc rc = sl_offload_run(&in, v, err);
    bool whole = is_whole(v, s->count);
    free(v);
    if (rc == SL_E_UNSAFE && whole) {
        if (err != NULL)
            *err = (struct sl_err){ 0 };
        (void)sl_state_forget(o->home, o->vault, roll, false, &dropped, NULL);
        return SL_OK;
    }
    return rc;
}

/* ---- for whom ---- */

static void whom_clear(struct whom *w)
{
    sl_buf_clear(&w->key);
}
#define AUTO_WHOM __attribute__((cleanup(whom_clear))) struct whom

/* A key of its own, which t trustees put together for this text and no other. It is wiped here. */
static sl_rc for_trustees(const struct sl_vault *v, const struct sl_journal *j,
                          const struct sl_scribe *b, struct whom *ret, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_sealed_locker sealed;
    struct sl_quorum quorum;
    uint8_t session[SL_SIGN_PUBLIC_BYTES], author[SL_SIGN_PUBLIC_BYTES];
    char name[SL_ALIAS_MAX + 1] = "";
    struct sl_id id;

    SL_TRY(sl_vault_quorum(v, &quorum, err));
    SL_TRY(sl_age_identity_new(&identity, err));
    sl_scribe_session(b, session);
    sl_telling_key_id(session, &id);
    SL_TRY(sl_locker_seal(&quorum, &id, 0, identity, &sealed, err));
    sl_age_identity_recipient(identity, &ret->to);
    sl_sign_key_public(&v->sign, author);
    /* Only the journal has names, and the founder's depends on the reader's language. */
    if (j != NULL && !sl_same(author, v->maker, sizeof author))
        (void)sl_journal_role_of(j, author, name);
    sl_statement_salt(&sealed, author, name, ret->salt);
    ret->key = sl_buf_upto(SL_LOCKER_BYTES_MAX);
    return sl_locker_write(&sealed, &ret->key, err);
}

static sl_rc choose_whom(const struct sl_story *s, const struct sl_journal *j,
                         const struct sl_scribe *b, struct whom *ret, struct sl_err *err)
{
    if (s->whom == SL_STORY_TRUSTEES)
        return for_trustees(s->vault, j, b, ret, err);
    ret->to = s->whom == SL_STORY_PERSON ? s->to : s->vault->lockers[s->locker].recipient;
    return SL_OK;
}

/* ---- all of it ---- */

static sl_rc may_tell(const struct sl_story *s, const struct sl_vault *v, struct sl_err *err)
{
    if (s->text.len == 0 && s->count == 0)
        return sl_fail(err, SL_E_USAGE, _("nothing was submitted: there is no text and no file"));
    if (s->count > 0 && v->role == SL_ROLE_TRUSTEE)
        return sl_fail(err, SL_E_REFUSED,
                       _("a trustee's key folder cannot submit files with a testimony: readers "
                         "would see them as untrusted\n"
                         "  use a kit, or a member's key folder"));
    return SL_OK;
}

sl_rc sl_story_tell(struct sl_story *s, struct sl_vault_open *o, struct sl_journal *j,
                    struct sl_record_added *ret, struct sl_err *err)
{
    SL_AUTO_FREE(scribe) *b = NULL;
    AUTO_WHOM whom = { 0 };
    struct sl_err why = { 0 };

    SL_TRY(may_tell(s, o->vault, err));
    SL_TRY(sl_scribe_open_by_day(s->sl, o->home, o->vault, j, &b, err));
    SL_TRY(choose_whom(s, j, b, &whom, err));
    if (s->whom != SL_STORY_LOCKER)
        SL_TRY(sl_story_seal(s, &whom.to, err));
    SL_TRY(say_all(s, b, &whom, err));
    (void)snprintf(ret->id, sizeof ret->id, "%s", s->id);
    ret->text_bytes = s->text.len;
    SL_TRY(sl_scribe_send(b, err));
    ret->waits = sl_scribe_arrived(b, NULL) != SL_OK;
    if (s->count == 0)
        return SL_OK;
    if (s->text.len > 0 && !ret->waits) /* now: who is cut off in the next hours is told nothing */
        sl_tell(s->sl, SL_SAY_INFO,
                _("the text is safe; if the upload of the testimony's files fails, add them again "
                  "with: --about %s"),
                s->id);
    sl_rc rc = send_files(s, o, &why);
    if (rc == SL_OK) {
        ret->files = (unsigned)s->count;
        return SL_OK;
    }
    return sl_fail(err, rc,
                   _("the text is safe, but the upload of its files failed: %.*s\n"
                     "  add them again with: --about %s"),
                   (int)strcspn(why.text, "\n"), why.text, s->id);
}
