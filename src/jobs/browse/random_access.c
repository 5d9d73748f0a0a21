/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The entry points for random access to any part of any clip, for `safelight mount` and other
 * programs that browse or play footage without restoring it.
 */
#include <stdio.h>
#include <stdlib.h>

#include "base/message.h"
#include "clip_names/clip_name.h"
#include "home/scratch.h"
#include "keeper_changes/received.h"
#include "members/revoked_rolls.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "production/production.h"
#include "restore/reader.h"
#include "select/misread.h"
#include "select/untrusted_rolls.h"

/* minimum time between two warnings about failed reads */
#define WARNING_INTERVAL_NS UINT64_C(10000000000)

struct sl_tree {
    struct sl *sl;
    struct sl_production prod;
    struct sl_journal *journal;
    struct sl_scratch_spill scratch;
    struct sl_reader *reader;
    uint64_t last_warning_ns; /* accessed atomically */
};

/* The tree has only trusted rolls, and shows each under its bare name (ASK-7, ASK-8). */
static sl_rc warn_of_doubtful_rolls(struct sl *sl, const struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_CLEAR(left_out) left_out = { 0 };

    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if (roll.revoked && roll.locker >= 0)
            SL_TRY(sl_left_out_add(&left_out, j, &roll, err));
        else if (sl_revoked_roll_needs_number(j, &roll))
            sl_revoked_roll_warn_of_namesake(sl, j, &roll);
    }
    sl_left_out_warn(sl, j, &left_out);
    return SL_OK;
}

static sl_rc open_production_for_reading(struct sl *sl, const struct sl_tree_job *job,
                                         struct sl_tree *handle, struct sl_err *err)
{
    SL_TRY(sl_production_open(sl, &job->at, &handle->prod, err));
    sl_received_allow_reading_copies(sl, &handle->prod, SL_RECEIVED_ALWAYS);
    SL_TRY(sl_production_sync_journal(sl, &handle->prod, false, &handle->journal, err));
    SL_TRY(sl_misread_withhold_rolls(sl, &handle->prod, handle->journal, err));
    SL_TRY(warn_of_doubtful_rolls(sl, handle->journal, err));
    const struct sl_reader_args args = {
        .os = sl_context_os(sl),
        .reporter = &handle->prod.reporter,
        .vault = handle->prod.vault,
        .journal = handle->journal,
        .spill = sl_scratch_spill_in_home(&handle->scratch, handle->prod.home, handle->prod.vault),
        .cache_bytes = job->cache_bytes,
        .low_memory = job->at.low_memory
    };
    return sl_reader_new(&args, &handle->reader, err);
}

/* Opens a production for random access. The caller frees *ret with sl_tree_close(). */
sl_rc sl_tree_open(struct sl *sl, const struct sl_tree_job *job, struct sl_tree **ret,
                   struct sl_err *err)
{
    struct sl_tree *handle = calloc(1, sizeof *handle);

    SL_TRY(sl_check_alloc(handle, err));
    handle->sl = sl;
    sl_rc rc = open_production_for_reading(sl, job, handle, err);
    if (rc != SL_OK)
        sl_tree_close(handle);
    else
        *ret = handle;
    return rc;
}

void sl_tree_close(struct sl_tree *handle)
{
    if (handle == NULL)
        return;
    sl_reader_free(handle->reader);
    sl_journal_free(handle->journal);
    sl_production_clear(&handle->prod);
    free(handle);
}

/* Returns the name, size and time of the file or folder `id`, like stat(). */
sl_rc sl_tree_get_item(struct sl_tree *handle, uint64_t id, struct sl_tree_item *ret,
                       struct sl_err *err)
{
    return sl_reader_stat(handle->reader, id, ret, err);
}

/* Looks up `name` in a folder. */
sl_rc sl_tree_find_item(struct sl_tree *handle, uint64_t folder, const char *name,
                        struct sl_tree_item *ret, struct sl_err *err)
{
    return sl_reader_lookup_name(handle->reader, folder, sl_view_of(name), ret, err);
}

/* Lists the content of a folder from position `from` on, like readdir(). */
sl_rc sl_tree_list_folder(struct sl_tree *handle, uint64_t folder, uint64_t from,
                          sl_tree_each *callback, void *ctx, struct sl_err *err)
{
    return sl_reader_list_folder(handle->reader, folder, from, callback, ctx, err);
}

sl_rc sl_tree_describe_clip(const char *folder, const char *name, struct sl_tree_clip *ret,
                            struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];
    struct sl_clip_file file;

    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    SL_TRY(sl_clip_name_describe(path, &file, err));
    ret->is_proxy = file.traits.role == SL_CLIP_PROXY;
    ret->part = file.traits.part;
    (void)snprintf(ret->key, sizeof ret->key, "%s",
                   ret->is_proxy || file.traits.role == SL_CLIP_VIDEO ? file.key : "");
    return SL_OK;
}

/* A media player sees only "Input/output error", so this warning gives the user the reason. */
static void warn_of_read_failure(struct sl_tree *handle, uint64_t file, const struct sl_err *cause)
{
    const struct sl_os *os = sl_context_os(handle->sl);
    uint64_t now = os->monotonic_ns(os->self);
    uint64_t previous_ns = __atomic_load_n(&handle->last_warning_ns, __ATOMIC_RELAXED);
    struct sl_tree_item info;

    if (cause->rc == SL_E_CANCELLED ||
        (previous_ns != 0 && now - previous_ns < WARNING_INTERVAL_NS) ||
        !__atomic_compare_exchange_n(&handle->last_warning_ns, &previous_ns, now, false,
                                     __ATOMIC_RELAXED, __ATOMIC_RELAXED) ||
        sl_reader_stat(handle->reader, file, &info, NULL) != SL_OK)
        return;
    sl_warn(handle->sl,
            SL_TAG("file-unreadable", .file = sl_printable(info.name).text, .cause = cause),
            _("a part of '%s' cannot be read now: %s"), sl_printable(info.name).text, cause->text);
}

/* Reads `count` bytes of a file at the offset `from`, like pread(). */
sl_rc sl_tree_read_file(struct sl_tree *handle, uint64_t file,
                        struct sl_tree_read_ahead *read_ahead, uint64_t from, size_t count,
                        void *to, size_t *got, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    sl_rc rc = sl_reader_read_file(handle->reader, file, read_ahead, from, count, to, got, &cause);

    if (rc == SL_OK)
        return SL_OK;
    if (rc == SL_E_BROKEN || rc == SL_E_RETRY)
        warn_of_read_failure(handle, file, &cause);
    return sl_fail_from(err, rc, &cause);
}
