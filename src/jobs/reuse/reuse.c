/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs the steps of the search for files that earlier rolls already hold. It keeps only their
 * positions in the old packs, and frees the journal and everything else before the offload needs
 * the memory.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "journal/later_lockers.h"
#include "reuse/internal.h"

void sl_reuse_free(struct sl_reuse *reuse)
{
    if (reuse == NULL)
        return;
    free(reuse->files);
    free(reuse->extents);
    free(reuse->parts);
    free(reuse);
}

/* The candidates are freed as soon as the card has been matched, because checking the packs needs
 * their memory. */
static void free_candidates(struct reuse_search *search)
{
    free(SL_TAKE(search->sizes));
    free(SL_TAKE(search->candidates));
    free(SL_TAKE(search->extents));
    search->size_count = search->candidate_count = search->extent_count = 0;
}

static void search_clear(struct reuse_search *search)
{
    sl_journal_free(search->journal);
    free_candidates(search);
    free(search->parts);
    free(search->files);
    free(search->ranges);
}

/* Moves the selected files to the result, with only the extents that they use. */
static sl_rc collect_reusable_files(struct reuse_search *search, uint32_t verified,
                                    struct sl_reuse *ret, struct sl_err *err)
{
    size_t count = 0;

    for (size_t i = 0; i < search->file_count; i++)
        count += search->files[i].count;
    ret->extents = calloc(count + 1, sizeof *ret->extents);
    SL_TRY(sl_check_alloc(ret->extents, err));
    ret->parts = SL_TAKE(search->parts);
    count = 0;
    for (size_t i = 0; i < search->file_count; i++) {
        struct sl_reuse_file *file = &search->files[i];
        for (size_t n = 0; n < file->count; n++)
            ret->extents[count + n] = search->ranges[file->first + n].extent;
        file->first = count;
        count += file->count;
        ret->bytes += file->stamp.size;
    }
    void *shrunk = realloc(search->files, (search->file_count + 1) * sizeof *search->files);
    search->files = shrunk != NULL ? shrunk : search->files;
    ret->files = SL_TAKE(search->files);
    ret->file_count = search->file_count;
    ret->verified = verified;
    return SL_OK;
}

/* ---- the time limit for the search ---- */

static bool should_stop_search(void *ctx)
{
    const struct reuse_search *search = ctx;

    return sl_reporter_check_cancelled(search->args->reporter, NULL) != SL_OK ||
           search->args->os->monotonic_ns(search->args->os->self) > search->deadline_ns;
}

static void set_search_deadline(struct reuse_search *search)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < search->size_count; i++)
        bytes += search->sizes[i].size * search->sizes[i].files;
    search->deadline_ns =
        search->args->os->monotonic_ns(search->args->os->self) +
        (SL_REUSE_TIMEOUT_MIN_S + bytes / SL_REUSE_UPLOAD_RATE) * UINT64_C(1000000000);
    /* Problems during the search are not reported, because the files are simply sent. */
    search->reporter = (struct sl_reporter){ .ctx = search, .is_cancelled = should_stop_search };
}

/* ---- searching earlier rolls for the card's files ---- */

/* A failure here is harmless: the whole card is then sent. */
static sl_rc load_candidates(struct reuse_search *search, struct sl_err *err)
{
    set_search_deadline(search);
    if (search->args->journal != NULL)
        search->journal = SL_TAKE(*search->args->journal);
    if (search->journal == NULL) {
        SL_TRY(sl_journal_load_with_home(search->args->home, search->args->vault, false,
                                         SL_TIMEOUT_SKIP_SLOW, &search->reporter, &search->journal,
                                         err));
        sl_journal_warn_if_locker_replaced(search->journal, search->args->locker,
                                           search->args->reporter);
    }
    return sl_reuse_index_candidates(search, err);
}

static sl_rc report_search_failure(const struct reuse_search *search, struct sl_err *cause,
                                   struct sl_err *err)
{
    SL_TRY(sl_reporter_check_cancelled(search->args->reporter, err));
    if (cause->rc == SL_E_CANCELLED)
        (void)sl_fail(cause, SL_E_RETRY,
                      _("reading the earlier rolls could take longer than sending the card"));
    sl_reporter_say(
        search->args->reporter, SL_LEVEL_INFO, SL_TAG("earlier-files-unverified", .cause = cause),
        _("cannot search the earlier rolls, so the whole card will be sent: %s"), cause->text);
    return SL_OK;
}

/* Gets the name of the earlier roll that holds this file, or "" if it is unknown. */
static sl_rc find_roll_name_of_file(const struct reuse_search *search,
                                    const struct sl_reuse_file *file, char ret[SL_ALIAS_MAX + 1],
                                    struct sl_err *err)
{
    struct sl_journal_entry e = { 0 };
    struct sl_part_fields fields = { 0 };
    bool found = false;

    if (file->count > 0)
        SL_TRY(sl_journal_find_part_by_hash(search->journal,
                                            search->parts[search->ranges[file->first].extent.part],
                                            &e, &found, err));
    if (found)
        SL_TRY(sl_journal_part_fields(search->journal, &e, &fields, err));
    memcpy(ret, fields.body.roll_name, sizeof fields.body.roll_name);
    return SL_OK;
}

static sl_rc detect_roll_name_mixups(const struct reuse_search *search, struct sl_reuse *ret,
                                     struct sl_err *err)
{
    const struct sl_reuse_args *args = search->args;
    const struct sl_journal *j = search->journal;
    char name[SL_ALIAS_MAX + 1], other[SL_ALIAS_MAX + 1] = "";

    for (size_t i = 0; i < search->file_count; i++) {

        SL_TRY(find_roll_name_of_file(search, &search->files[i], name, err));
        if (strcmp(name, args->name) == 0)
            return SL_OK;
        if (name[0] != '\0')
            memcpy(other, name, sizeof name);
    }
    (void)snprintf(ret->other_name, sizeof ret->other_name, "%s", other);
    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll r = sl_journal_roll_at(j, i);
        ret->name_is_taken |=
            r.locker == args->locker && memcmp(&r.id, &args->roll, sizeof r.id) != 0 &&
            sl_view_is((struct sl_view){ (const uint8_t *)r.name, strcspn(r.name, "~") },
                       args->name);
    }
    return sl_journal_io_status(j, err);
}

/* A disk that was away holds this roll only once it has the reused packs too (update/update.h). */
static sl_rc name_last_reused_shard(const struct reuse_search *search, struct sl_reuse *ret,
                                    struct sl_err *err)
{
    const struct sl_vault *v = search->args->vault;
    struct sl_journal_entry e = { 0 };
    bool found = false;

    if (ret->file_count == 0)
        return SL_OK;
    const struct sl_reuse_file *file = &ret->files[ret->file_count - 1];
    const struct sl_reuse_extent *last = &ret->extents[file->first + file->count - 1];
    SL_TRY(sl_journal_find_part_by_hash(search->journal, ret->parts[last->part], &e, &found, err));
    for (size_t i = 0; i < v->keeper_count && found; i++) {
        const struct sl_wrapped_key key =
            sl_journal_session_at(search->journal, e.session).name_key;
        struct sl_object name;
        sl_object_derive_name_wrapped(&key, SL_OBJECT_SHARD, &v->keepers[i].id, last->pack,
                                      v->keepers[i].shard, 0, &name);
        memcpy(ret->last_shard[i], name.name, sizeof name.name);
    }
    return SL_OK;
}

static sl_rc find_reusable_files(struct reuse_search *search, struct sl_reuse *ret,
                                 struct sl_err *err)
{
    struct sl_err cause = { 0 };
    uint32_t verified = 0;

    SL_TRY(sl_reuse_collect_file_sizes(search, err));
    if (search->size_count == 0)
        return SL_OK;
    sl_reporter_say(search->args->reporter, SL_LEVEL_INFO, NULL,
                    _("looking for files of this card in earlier rolls"));
    if (load_candidates(search, &cause) != SL_OK)
        return report_search_failure(search, &cause, err);
    if (search->candidate_count > 0)
        SL_TRY(sl_reuse_match_card_files(search, err));
    free_candidates(search);
    SL_TRY(detect_roll_name_mixups(search, ret, err));
    if (search->file_count == 0)
        return SL_OK;
    if (sl_reuse_select_verified_files(search, &verified, &cause) != SL_OK)
        return report_search_failure(search, &cause, err);
    SL_TRY(collect_reusable_files(search, verified, ret, err));
    return name_last_reused_shard(search, ret, err);
}

sl_rc sl_reuse_find_files(const struct sl_reuse_args *args, struct sl_reuse **ret,
                          struct sl_err *err)
{
    SL_AUTO_FREE(reuse) *reuse = calloc(1, sizeof *reuse);
    unsigned divisor = args->low_memory ? 8 : 1;
    struct reuse_search search = { .args = args,
                                   .files_max = SL_REUSE_FILES_MAX / divisor,
                                   .extents_max = SL_REUSE_EXTENTS_MAX / divisor };

    SL_TRY(sl_check_alloc(reuse, err));
    if (args->extents_max > 0 && args->extents_max < search.extents_max)
        search.extents_max = args->extents_max;
    sl_rc rc = find_reusable_files(&search, reuse, err);
    search_clear(&search);
    sl_memory_trim_heap();
    SL_TRY(rc);
    *ret = SL_TAKE(reuse);
    return SL_OK;
}
