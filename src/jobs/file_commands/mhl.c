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
#include "file_commands/mhl_roll.h"
#include "home/scratch.h"
#include "mhl/add_generation.h"
#include "mhl/check.h"

#define READ_BUFFER_BYTES  (1u << 20)
/* These limits fit into a total of 128 MiB. The first is for the contents of the checksum
 * manifests. The second is for each list that is sorted; a folder has two such lists for each kind
 * of hash. */
#define PAGER_MEMORY_BYTES (40u << 20)
#define SORT_RUN_BYTES     (3u << 20)

struct verifier {
    struct sl *sl;
    struct sl_scratch_spill scratch;
    struct sl_card *card;
    struct sl_mhl_check *check;
    /* NULL unless the result is added to the checksum manifests */
    struct sl_mhl_generation_adder *adder;
    struct sl_digest_set *hashes;
    uint8_t *buffer;
    sl_mhl_each_line *callback;
    void *ctx;
    struct sl_mhl_verified *result;
    struct sl_progress progress;
};

/* Progress reaches 100 % only when all files are done, because any number of empty files may follow
 * the last byte. */
static void report_byte_progress(struct verifier *v, uint64_t done_bytes)
{
    v->progress.done_bytes = done_bytes;
    if (done_bytes < v->progress.all_bytes)
        sl_log_progress(v->sl, &v->progress);
}

static sl_rc report_mhl_finding(void *ctx, enum sl_mhl_finding finding, struct sl_view path,
                                const char *detail, struct sl_err *err)
{
    struct verifier *v = ctx;
    struct sl_mhl_finding_line line = { .what = sl_mhl_finding_name(finding),
                                        .description = sl_mhl_finding_text(finding),
                                        .path = (const char *)path.at,
                                        .path_bytes = path.len,
                                        .detail = detail };

    return v->callback != NULL ? v->callback(v->ctx, &line, err) : SL_OK;
}

/* The checker calls this when it reads a file to find out whether it is a missing file under a new
 * name. */
static sl_rc show_moved_search_progress(void *ctx, struct sl_view path, struct sl_err *err)
{
    struct verifier *v = ctx;

    (void)path;
    sl_log_progress(v->sl, &v->progress);
    return sl_check_cancelled(v->sl, err);
}

static sl_rc hash_file(struct verifier *v, const struct sl_card_item *item, unsigned hash_kinds,
                       struct sl_digests *digests, struct sl_err *err)
{
    SL_AUTO_FREE(first_read) *reader = NULL;
    struct iovec to = { v->buffer, READ_BUFFER_BYTES };
    uint64_t done = v->progress.done_bytes;
    size_t got = 0;

    SL_TRY(sl_digest_set_start(v->hashes, hash_kinds, err));
    SL_TRY(sl_first_read_open(v->card, sl_card_item_path(item), &item->stamp, &reader, err));
    do {
        SL_TRY(sl_check_cancelled(v->sl, err));
        SL_TRY(sl_first_read_next(reader, &to, 1, &got, err));
        sl_digest_set_update(v->hashes, (struct sl_view){ v->buffer, got });
        v->result->bytes += got;
        report_byte_progress(v, done += got);
    } while (got > 0);
    sl_digest_set_finish(v->hashes, digests);
    return SL_OK;
}

/* An unreadable file causes a warning and is not compared; the other files still are. If a new
 * manifest is being written, the error is fatal, so that nothing is recorded about an unread
 * file. */
static sl_rc hash_file_if_readable(struct verifier *v, const struct sl_card_item *item,
                                   unsigned hash_kinds, struct sl_digests *digests,
                                   struct sl_err *err)
{
    struct sl_err cause = { 0 };
    sl_rc rc = hash_file(v, item, hash_kinds, digests, &cause);

    if (rc == SL_OK)
        return SL_OK;
    if (rc != SL_E_SYSTEM || v->adder != NULL)
        return sl_fail_from(err, rc, &cause);
    sl_warn(v->sl, SL_CAUSE(&cause), "%s", cause.text);
    *digests = (struct sl_digests){ 0 };
    return SL_OK;
}

static sl_rc enter_folder_in_mhl_check(struct verifier *v, const struct sl_card_item *item,
                                       struct sl_err *err)
{
    if (v->adder != NULL)
        SL_TRY(sl_mhl_generation_commit_finished(v->adder, sl_card_item_path(item), err));
    SL_TRY(sl_mhl_check_enter_folder(v->check, sl_card_item_path(item), err));
    return v->adder != NULL ? sl_mhl_generation_enter_folder(v->adder, item, err) : SL_OK;
}

static sl_rc verify_file_against_mhl(struct verifier *v, const struct sl_card_item *item,
                                     struct sl_err *err)
{
    struct sl_view path = sl_card_item_path(item);
    static const struct sl_mhl_ignore default_ignores;
    const uint64_t done = v->progress.done_bytes;
    struct sl_digests digests = { 0 };
    enum sl_mhl_file_result outcome;
    unsigned hash_kinds = 0;

    v->progress.name = item->path;
    if (v->adder != NULL)
        SL_TRY(sl_mhl_generation_commit_finished(v->adder, path, err));
    SL_TRY(sl_mhl_check_begin_file_get_hash_kinds(v->check, path, &hash_kinds, err));
    if (v->adder != NULL)
        hash_kinds |= sl_mhl_generation_needed_hashes(v->adder, path);
    /* If no hash is needed, the file is not read: only its name and size can be compared. */
    if (hash_kinds != 0)
        SL_TRY(hash_file_if_readable(v, item, hash_kinds, &digests, err));
    /* Files that MHL always ignores, such as its own manifests, are not counted. */
    v->result->files += !sl_mhl_ignore_matches(&default_ignores, path, false);
    SL_TRY(sl_mhl_check_file(v->check, path, item->stamp.size, &digests, &outcome, err));
    if (v->adder != NULL)
        sl_mhl_generation_add_file(v->adder, item, &digests, outcome);
    v->progress.done_files++;
    /* The file's size counts as progress even if it was not read. */
    report_byte_progress(v, done + item->stamp.size);
    return SL_OK;
}

static sl_rc verify_item_against_mhl(struct verifier *v, const struct sl_card_item *item,
                                     struct sl_err *err)
{
    SL_TRY(sl_check_cancelled(v->sl, err));
    if (item->type == SL_CARD_FOLDER)
        return enter_folder_in_mhl_check(v, item, err);
    if (!sl_card_type_is_skipped(item->type))
        return verify_file_against_mhl(v, item, err);
    v->result->skipped++;
    sl_warn(v->sl, SL_TAG("file-left-out", .file = sl_printable(item->path).text),
            _("'%s' was left out: %s"), sl_printable(item->path).text,
            sl_card_type_text(item->type));
    return item->type == SL_CARD_DENIED || item->type == SL_CARD_MOUNT
               ? sl_mhl_check_note_unreadable_folder(v->check, sl_card_item_path(item), err)
               : SL_OK;
}

static sl_rc verify_all_items_against_mhl(struct verifier *v, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item *item = malloc(sizeof *item);
    bool more = true;

    SL_TRY(sl_check_alloc(item, err));
    sl_rc rc = sl_card_walk_new(v->card, &walk, err);
    if (rc == SL_OK)
        sl_card_walk_skip_denied(walk);
    while (rc == SL_OK && more) {
        rc = sl_card_walk_next(walk, item, &more, err);
        if (rc == SL_OK && more)
            rc = verify_item_against_mhl(v, item, err);
    }
    free(item);
    v->progress.name = NULL;
    if (rc != SL_OK)
        return rc;
    sl_log_progress(v->sl, &v->progress);
    if (v->adder != NULL)
        SL_TRY(sl_mhl_generation_commit_all(v->adder, err));
    return sl_mhl_check_finish(v->check, err);
}

/* `complete` means that every file was checked. An incomplete check is never reported as a
 * match. */
static void fill_result_counts(struct verifier *v, bool complete)
{
    const struct sl_mhl_counts *counts = sl_mhl_check_get_counts(v->check);
    struct sl_mhl_verified *result = v->result;

    result->histories = counts->histories;
    result->generations = counts->generations;
    result->lists = counts->standalone;
    result->agreed = counts->matched;
    result->existed = counts->existed;
    result->later = counts->added_later;
    result->altered = counts->found[SL_MHL_ALTERED];
    result->missing = counts->found[SL_MHL_MISSING];
    result->moved = counts->found[SL_MHL_MOVED];
    result->fresh = counts->found[SL_MHL_NEW];
    result->uncompared = counts->found[SL_MHL_UNCOMPARED] + counts->found[SL_MHL_UNHASHED];
    result->folders_agreed = counts->folders_matched;
    result->folders_uncompared = counts->folders_uncompared;
    result->folders_altered = counts->found[SL_MHL_FOLDER_ALTERED];
    result->written = v->adder != NULL ? sl_mhl_generation_written_count(v->adder) : 0;
    for (int i = 0; i < SL_MHL_FINDING_COUNT; i++)
        result->faults +=
            sl_mhl_finding_is_about_file((enum sl_mhl_finding)i) ? 0 : counts->found[i];
    result->agrees = complete && sl_mhl_check_has_passed(v->check);
}

static const char *advice_for_mismatch(const struct sl_mhl_verified *result)
{
    if (result->altered + result->folders_altered + result->missing > 0)
        return _("do not format the source of this copy (the card or disk it came from); copy "
                 "these files again");
    if (result->agreed + result->existed > 0)
        return _("all files that could be compared match; ask whoever made the checksum manifests "
                 "(MHL) for complete manifests");
    return _("nothing could be compared; ask whoever made the checksum manifests (MHL) for "
             "complete manifests");
}

static sl_rc fail_with_mismatch(const struct sl_mhl_verified *result, const char *dir,
                                struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("'%s' does not match its checksum manifests (MHL): altered %llu, missing "
                     "%llu, not compared %llu, errors in manifests %llu\n"
                     "  %s"),
                   sl_printable(dir).text,
                   (unsigned long long)(result->altered + result->folders_altered),
                   (unsigned long long)result->missing, (unsigned long long)result->uncompared,
                   (unsigned long long)result->faults, advice_for_mismatch(result));
}

static sl_rc fail_unless_mhl_check_passed(const struct verifier *v, const struct sl_mhl_verify *job,
                                          struct sl_err *err)
{
    const struct sl_mhl_verified *result = v->result;
    struct sl_printable_name dir = sl_printable(job->dir);
    bool no_history = job->write && result->histories == 0;

    if (result->histories + result->lists + result->faults == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("there is no checksum manifest (ASC MHL or MHL) in '%s'"), dir.text);
    if (no_history)
        sl_warn(v->sl, NULL,
                _("nothing was written: '%s' has no checksum manifests (ASC MHL) to add the result "
                  "of this check to"),
                dir.text);
    if (!result->agrees)
        return fail_with_mismatch(result, job->dir, err);
    if (no_history)
        return sl_fail(err, SL_E_SYSTEM,
                       _("all listed files in '%s' match their checksums, but the result was not "
                         "recorded: the folder has no ASC MHL checksum manifests to add it to"),
                       dir.text);
    if (result->unwritten == 0)
        return SL_OK;
    return sl_fail(err, SL_E_SYSTEM,
                   _("all listed files in '%s' match their checksums, but %llu of its checksum "
                     "histories (ASC MHL) could not be updated"),
                   dir.text, (unsigned long long)result->unwritten);
}

static void warn_history_not_written(void *ctx, struct sl_view root, const struct sl_err *reason)
{
    struct verifier *v = ctx;
    char *name = malloc(SL_ESCAPED_BYTES(root.len));

    v->result->unwritten++;
    sl_warn(v->sl, SL_CAUSE(reason),
            _("the result of this check was not added to the checksum manifests (MHL) in '%s': %s"),
            name != NULL ? sl_message_escape(root, name, SL_ESCAPED_BYTES(root.len)) : "?",
            reason->text);
    free(name);
}

static sl_rc start_mhl_generation(struct verifier *v, const struct sl_mhl_verify *job,
                                  struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(v->sl);
    struct timespec now;

    if (os->clock(os->self, &now) != 0)
        return sl_fail_errno(err, _("cannot read the clock"));
    struct sl_mhl_generation_adder_args args = {
        .check = v->check,
        .os = os,
        .card = v->card,
        .write = { .now_s = now.tv_sec,
                   .hashes =
                       SL_HASH_BIT(SL_HASH_XXH128) | (job->write_c4 ? SL_HASH_BIT(SL_HASH_C4) : 0),
                   .tool = "safelight",
                   .tool_version = SL_VERSION_TEXT,
                   .spill = &v->scratch.spill },
        .accept_folders = job->accept_folders,
        .on_not_written = warn_history_not_written,
        .ctx = v,
    };
    return sl_mhl_generation_adder_new(&args, &v->adder, err);
}

/* Without this check, a user who names the "ascmhl" folder itself would be told that all the
 * footage is missing. */
static sl_rc reject_ascmhl_folder(struct verifier *v, const char *dir, struct sl_err *err)
{
    static const struct sl_view chain = { (const uint8_t *)"ascmhl_chain.xml", 16 };
    SL_AUTO_FD file = { .os = sl_context_os(v->sl),
                        .fd = sl_card_open_path(v->card, chain, O_NONBLOCK) };

    if (file.fd < 0)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("'%s' contains checksum manifests (MHL) but no footage\n"
                     "  give its parent folder instead"),
                   sl_printable(dir).text);
}

/* The user may want to leave no traces on this machine, so data goes to temporary files only when
 * memory is full. The number of files does not predict that point: the manifests of an interrupted
 * copy list many more. */
static void configure_spill_files(struct verifier *v, bool low_memory, struct sl_pager *pager)
{
    pager->spill = sl_scratch_spill_in_temp_dir(&v->scratch, sl_context_os(v->sl));
    sl_card_set_spill(v->card, pager->spill);
    if (low_memory)
        return;
    pager->max_cached = PAGER_MEMORY_BYTES / SL_SPILL_PAGE_BYTES;
    v->scratch.spill.run_bytes = SORT_RUN_BYTES;
}

static sl_rc check_cancel(void *ctx, struct sl_err *err)
{
    const struct verifier *v = ctx;

    return sl_check_cancelled(v->sl, err);
}

static sl_rc verify_against_manifests(struct verifier *v, const struct sl_mhl_verify *job,
                                      struct sl_mhl_locations *locations, struct sl_err *err)
{
    struct sl_mhl_check_args args = { .card = v->card,
                                      .locations = locations,
                                      .os = sl_context_os(v->sl),
                                      .on_finding = report_mhl_finding,
                                      .ctx = v,
                                      .on_reread = show_moved_search_progress,
                                      .check_cancel = check_cancel };
    struct sl_card_totals totals;

    SL_TRY(reject_ascmhl_folder(v, job->dir, err));
    if (job->roll != NULL)
        SL_TRY(sl_mhl_roll_get_chain_head(v->sl, &job->at, job->roll, &args.head, err));
    configure_spill_files(v, job->at.low_memory, locations->pager);
    SL_TRY(sl_mhl_locations_scan_card(v->card, locations, &totals, err));
    v->progress = (struct sl_progress){ .task = "verify",
                                        .all_bytes = totals.bytes,
                                        .all_files = totals.files };
    SL_TRY(sl_mhl_check_new(&args, &v->check, err));
    if (job->write)
        SL_TRY(start_mhl_generation(v, job, err));
    sl_rc rc = verify_all_items_against_mhl(v, err);
    fill_result_counts(v, rc == SL_OK);
    return rc == SL_OK ? fail_unless_mhl_check_passed(v, job, err) : rc;
}

sl_rc sl_mhl_verify_tree(struct sl *sl, const struct sl_mhl_verify *job, sl_mhl_each_line *callback,
                         void *ctx, struct sl_mhl_verified *ret, struct sl_err *err)
{
    /* The verifier is declared first, because it must outlive the objects below. */
    struct verifier v = { .sl = sl, .callback = callback, .ctx = ctx, .result = ret };
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(digest_set) *hashes = NULL;
    SL_AUTO_CLEAR(pager) pager = { 0 };
    SL_AUTO_CLEAR(mhl_locations) locations = sl_mhl_locations_make_empty(&pager);

    *ret = (struct sl_mhl_verified){ 0 };
    SL_TRY(sl_card_open(sl_context_os(sl), job->dir, &card, err));
    SL_TRY(sl_digest_set_new(&hashes, err));
    v.card = card;
    v.hashes = hashes;
    v.buffer = malloc(READ_BUFFER_BYTES);
    SL_TRY(sl_check_alloc(v.buffer, err));
    sl_rc rc = verify_against_manifests(&v, job, &locations, err);
    sl_mhl_generation_adder_free(v.adder);
    sl_mhl_check_free(v.check);
    free(v.buffer);
    return rc;
}
