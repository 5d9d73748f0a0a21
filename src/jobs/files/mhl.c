/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight mhl`: reads a folder of footage once, and compares it with the checksum manifests
 * (MHL) in it.
 */
#include <fcntl.h>
#include <stdlib.h>

#include "base/message.h"
#include "card/card.h"
#include "card/read_first.h"
#include "files/mhl_roll.h"
#include "home/scratch.h"
#include "mhl/add_generation.h"
#include "mhl/check.h"

#define PIECE_BYTES (1u << 20)
/* Of 128 MiB: for what lists say; and for each of the lists that are sorted, of which a folder has
 * two for each kind of hash. */
#define PAGED_BYTES (40u << 20)
#define RUN_BYTES   (3u << 20)

struct verifying {
    struct sl *sl;
    struct sl_scratch_place scratch;
    struct sl_card *card;
    struct sl_mhl_check *check;
    struct sl_mhl_extend *extend; /* NULL: nothing is written */
    struct sl_digest_set *hashes;
    uint8_t *piece;
    sl_mhl_each_line *each;
    void *who;
    struct sl_mhl_verified *ret;
    struct sl_progress progress;
};

/* Of the last byte only the end of it all tells: behind it may stand any number of empty files. */
static void tell_bytes(struct verifying *v, uint64_t done_bytes)
{
    v->progress.done_bytes = done_bytes;
    if (done_bytes < v->progress.all_bytes)
        sl_tell_progress(v->sl, &v->progress);
}

static sl_rc found(void *who, enum sl_mhl_finding what, struct sl_view path, const char *detail,
                   struct sl_err *err)
{
    struct verifying *v = who;
    struct sl_mhl_finding_line line = { .what = sl_mhl_finding_name(what),
                                        .words = sl_mhl_finding_words(what),
                                        .path = (const char *)path.at,
                                        .path_bytes = path.len,
                                        .detail = detail,
                                        .of_file = sl_mhl_finding_is_of_file(what) };

    return v->each != NULL ? v->each(v->who, &line, err) : SL_OK;
}

/* What is missing under its name may be this file: it is read once more, or for the first time. */
static sl_rc look_again(void *who, struct sl_view path, struct sl_err *err)
{
    struct verifying *v = who;

    (void)path;
    sl_tell_progress(v->sl, &v->progress);
    return sl_go_on(v->sl, err);
}

static sl_rc read_file(struct verifying *v, const struct sl_card_item *item, unsigned wants,
                       struct sl_digests *d, struct sl_err *err)
{
    SL_AUTO_FREE(reading) *r = NULL;
    struct iovec to = { v->piece, PIECE_BYTES };
    uint64_t done = v->progress.done_bytes;
    size_t got = 0;

    SL_TRY(sl_digest_set_start(v->hashes, wants, err));
    SL_TRY(sl_reading_open(v->card, sl_card_path(item), &item->stamp, &r, err));
    do {
        SL_TRY(sl_go_on(v->sl, err));
        SL_TRY(sl_reading_next(r, &to, 1, &got, err));
        sl_digest_set_put(v->hashes, (struct sl_view){ v->piece, got });
        v->ret->bytes += got;
        tell_bytes(v, done += got);
    } while (got > 0);
    sl_digest_set_end(v->hashes, d);
    return SL_OK;
}

/* One that cannot be read is told, and cannot be compared; the others can. Nothing is written down
 * of what was not read. */
static sl_rc try_file(struct verifying *v, const struct sl_card_item *item, unsigned wants,
                      struct sl_digests *d, struct sl_err *err)
{
    struct sl_err why = { 0 };
    sl_rc rc = read_file(v, item, wants, d, &why);

    if (rc == SL_OK)
        return SL_OK;
    if (rc != SL_E_SYSTEM || v->extend != NULL)
        return sl_fail(err, rc, "%s", why.text);
    sl_tell(v->sl, SL_SAY_WARNING, "%s", why.text);
    *d = (struct sl_digests){ 0 };
    return SL_OK;
}

static sl_rc take_folder(struct verifying *v, const struct sl_card_item *item, struct sl_err *err)
{
    if (v->extend != NULL)
        SL_TRY(sl_mhl_extend_come_to(v->extend, sl_card_path(item), err));
    SL_TRY(sl_mhl_check_folder(v->check, sl_card_path(item), err));
    return v->extend != NULL ? sl_mhl_extend_folder(v->extend, item, err) : SL_OK;
}

static sl_rc take_file(struct verifying *v, const struct sl_card_item *item, struct sl_err *err)
{
    struct sl_view path = sl_card_path(item);
    static const struct sl_mhl_ignore always;
    const uint64_t done = v->progress.done_bytes;
    struct sl_digests digests = { 0 };
    enum sl_mhl_said said;
    unsigned wants = 0;

    v->progress.name = item->path;
    if (v->extend != NULL)
        SL_TRY(sl_mhl_extend_come_to(v->extend, path, err));
    SL_TRY(sl_mhl_check_wants(v->check, path, &wants, err));
    if (v->extend != NULL)
        wants |= sl_mhl_extend_wants(v->extend, path);
    if (wants != 0) /* else its name and size say all that can be said */
        SL_TRY(try_file(v, item, wants, &digests, err));
    v->ret->files += !sl_mhl_ignores(&always, path, false); /* not those of the histories */
    SL_TRY(sl_mhl_check_file(v->check, path, item->stamp.size, &digests, &said, err));
    if (v->extend != NULL)
        sl_mhl_extend_file(v->extend, item, &digests, said);
    v->progress.done_files++;
    tell_bytes(v, done + item->stamp.size); /* read or not */
    return SL_OK;
}

static sl_rc take(struct verifying *v, const struct sl_card_item *item, struct sl_err *err)
{
    SL_TRY(sl_go_on(v->sl, err));
    if (item->type == SL_CARD_FOLDER)
        return take_folder(v, item, err);
    if (!sl_card_skipped(item->type))
        return take_file(v, item, err);
    v->ret->skipped++;
    sl_tell(v->sl, SL_SAY_WARNING, _("'%s' was left out: %s"), sl_show(item->path).text,
            sl_card_type_words(item->type));
    return item->type == SL_CARD_CLOSED || item->type == SL_CARD_MOUNT
               ? sl_mhl_check_closed(v->check, sl_card_path(item), err)
               : SL_OK;
}

static sl_rc walk(struct verifying *v, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *w = NULL;
    struct sl_card_item *item = malloc(sizeof *item);
    bool more = true;

    SL_TRY(sl_have(item, err));
    sl_rc rc = sl_card_walk_new(v->card, &w, err);
    if (rc == SL_OK)
        sl_card_walk_pass_closed(w);
    while (rc == SL_OK && more) {
        rc = sl_card_next(w, item, &more, err);
        if (rc == SL_OK && more)
            rc = take(v, item, err);
    }
    free(item);
    v->progress.name = NULL;
    if (rc != SL_OK)
        return rc;
    sl_tell_progress(v->sl, &v->progress);
    if (v->extend != NULL)
        SL_TRY(sl_mhl_extend_end(v->extend, err));
    return sl_mhl_check_end(v->check, err);
}

/* `whole`: everything was looked at; before that nothing agrees. */
static void sum_up(struct verifying *v, bool whole)
{
    const struct sl_mhl_counts *n = sl_mhl_check_counts(v->check);
    struct sl_mhl_verified *r = v->ret;

    r->histories = n->histories;
    r->generations = n->generations;
    r->lists = n->lists;
    r->agreed = n->agreed;
    r->existed = n->existed;
    r->later = n->later;
    r->altered = n->found[SL_MHL_ALTERED];
    r->missing = n->found[SL_MHL_MISSING];
    r->moved = n->found[SL_MHL_MOVED];
    r->fresh = n->found[SL_MHL_NEW];
    r->uncompared = n->found[SL_MHL_UNCOMPARED] + n->found[SL_MHL_UNHASHED];
    r->folders_agreed = n->folders_agreed;
    r->folders_uncompared = n->folders_uncompared;
    r->folders_altered = n->found[SL_MHL_FOLDER_ALTERED];
    r->written = v->extend != NULL ? sl_mhl_extend_written(v->extend) : 0;
    for (int i = 0; i < SL_MHL_FINDINGS; i++)
        r->faults += sl_mhl_finding_is_of_file((enum sl_mhl_finding)i) ? 0 : n->found[i];
    r->agrees = whole && sl_mhl_check_agrees(v->check);
}

static const char *what_next(const struct sl_mhl_verified *r)
{
    if (r->altered + r->folders_altered + r->missing > 0)
        return _("do not format the source of this copy (the card or disk it came from); copy "
                 "these files again");
    if (r->agreed + r->existed > 0)
        return _("all files that could be compared match; ask whoever made the checksum manifests "
                 "(MHL) for complete manifests");
    return _("nothing could be compared; ask whoever made the checksum manifests (MHL) for "
             "complete manifests");
}

static sl_rc disagreement(const struct sl_mhl_verified *r, const char *dir, struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("'%s' does not match its checksum manifests (MHL): altered %llu, missing "
                     "%llu, not compared %llu, errors in manifests %llu\n"
                     "  %s"),
                   sl_show(dir).text, (unsigned long long)(r->altered + r->folders_altered),
                   (unsigned long long)r->missing, (unsigned long long)r->uncompared,
                   (unsigned long long)r->faults, what_next(r));
}

static sl_rc verdict(const struct verifying *v, const struct sl_mhl_verify *job, struct sl_err *err)
{
    const struct sl_mhl_verified *r = v->ret;
    struct sl_shown dir = sl_show(job->dir);
    bool nowhere = job->write && r->histories == 0;

    if (r->histories + r->lists + r->faults == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("there is no checksum manifest (ASC MHL or MHL) in '%s'"), dir.text);
    if (nowhere)
        sl_tell(v->sl, SL_SAY_WARNING,
                _("nothing was written: '%s' has no checksum manifests (ASC MHL) to add the result "
                  "of this check to"),
                dir.text);
    if (!r->agrees)
        return disagreement(r, job->dir, err);
    if (nowhere)
        return sl_fail(err, SL_E_SYSTEM,
                       _("all listed files in '%s' match their checksums, but the result was not "
                         "recorded: the folder has no ASC MHL checksum manifests to add it to"),
                       dir.text);
    if (r->unwritten == 0)
        return SL_OK;
    return sl_fail(err, SL_E_SYSTEM,
                   _("all listed files in '%s' match their checksums, but %llu of its checksum "
                     "histories (ASC MHL) could not be updated"),
                   dir.text, (unsigned long long)r->unwritten);
}

static void not_written(void *who, struct sl_view root, const char *why)
{
    struct verifying *v = who;
    char *name = malloc(SL_PLAIN_BYTES(root.len));

    v->ret->unwritten++;
    sl_tell(v->sl, SL_SAY_WARNING,
            _("the result of this check was not added to the checksum manifests (MHL) in '%s': %s"),
            name != NULL ? sl_plain(root, name, SL_PLAIN_BYTES(root.len)) : "?", why);
    free(name);
}

static sl_rc begin_writing(struct verifying *v, const struct sl_mhl_verify *job, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(v->sl);
    struct timespec now;

    if (os->clock(os->self, &now) != 0)
        return sl_fail_errno(err, _("cannot read the clock"));
    struct sl_mhl_extend_how how = {
        .check = v->check,
        .os = os,
        .card = v->card,
        .write = { .now_s = now.tv_sec,
                   .hashes =
                       SL_HASH_BIT(SL_HASH_XXH128) | (job->write_c4 ? SL_HASH_BIT(SL_HASH_C4) : 0),
                   .tool = "safelight",
                   .tool_version = SL_VERSION_TEXT,
                   .aside = &v->scratch.aside },
        .accept_folders = job->accept_folders,
        .not_written = not_written,
        .who = v,
    };
    return sl_mhl_extend_new(&how, &v->extend, err);
}

/* Who gives the folder ascmhl itself would be told that all the footage is missing. */
static sl_rc see_footage(struct verifying *v, const char *dir, struct sl_err *err)
{
    static const struct sl_view chain = { (const uint8_t *)"ascmhl_chain.xml", 16 };
    SL_AUTO_FD file = { .os = sl_os_of(v->sl), .fd = sl_card_reach(v->card, chain, O_NONBLOCK) };

    if (file.fd < 0)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("'%s' contains checksum manifests (MHL) but no footage\n"
                     "  give its parent folder instead"),
                   sl_show(dir).text);
}

/* Whoever verifies may want to leave nothing on this machine: so as late as memory allows. Files
 * tell nothing of how late that is: the lists of a copy that broke off name many more. */
static void put_aside(struct verifying *v, bool low_memory, struct sl_pager *pager)
{
    pager->aside = sl_scratch_homeless(&v->scratch, sl_os_of(v->sl));
    sl_card_put_aside(v->card, pager->aside);
    if (low_memory)
        return;
    pager->held_most = PAGED_BYTES / SL_ASIDE_PAGE_BYTES;
    v->scratch.aside.run_bytes = RUN_BYTES;
}

static sl_rc check_cancel(void *who, struct sl_err *err)
{
    const struct verifying *v = who;

    return sl_go_on(v->sl, err);
}

static sl_rc verify(struct verifying *v, const struct sl_mhl_verify *job,
                    struct sl_mhl_places *places, struct sl_err *err)
{
    struct sl_mhl_check_how how = { .card = v->card,
                                    .places = places,
                                    .os = sl_os_of(v->sl),
                                    .each = found,
                                    .who = v,
                                    .again = look_again,
                                    .check_cancel = check_cancel };
    struct sl_card_totals totals;

    SL_TRY(see_footage(v, job->dir, err));
    if (job->roll != NULL)
        SL_TRY(sl_vault_mhl_head(v->sl, &job->at, job->roll, &how.head, err));
    put_aside(v, job->at.low_memory, places->pager);
    SL_TRY(sl_mhl_places_find(v->card, places, &totals, err));
    v->progress = (struct sl_progress){ .task = "verify",
                                        .all_bytes = totals.bytes,
                                        .all_files = totals.files };
    SL_TRY(sl_mhl_check_new(&how, &v->check, err));
    if (job->write)
        SL_TRY(begin_writing(v, job, err));
    sl_rc rc = walk(v, err);
    sum_up(v, rc == SL_OK);
    return rc == SL_OK ? verdict(v, job, err) : rc;
}

sl_rc sl_mhl_verify_tree(struct sl *sl, const struct sl_mhl_verify *job, sl_mhl_each_line *each,
                         void *who, struct sl_mhl_verified *ret, struct sl_err *err)
{
    struct verifying v = { .sl = sl, .each = each, .who = who, .ret = ret }; /* outlives the rest */
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(digest_set) *hashes = NULL;
    SL_AUTO_CLEAR(pager) pager = { 0 };
    SL_AUTO_CLEAR(mhl_places) places = sl_mhl_places_none(&pager);

    *ret = (struct sl_mhl_verified){ 0 };
    SL_TRY(sl_card_open(sl_os_of(sl), job->dir, &card, err));
    SL_TRY(sl_digest_set_new(&hashes, err));
    v.card = card;
    v.hashes = hashes;
    v.piece = malloc(PIECE_BYTES);
    SL_TRY(sl_have(v.piece, err));
    sl_rc rc = verify(&v, job, &places, err);
    sl_mhl_extend_free(v.extend);
    sl_mhl_check_free(v.check);
    free(v.piece);
    return rc;
}
