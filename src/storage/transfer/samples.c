/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps one command's samples of all disks, and remembers each counterfeit disk as an empty file in
 * the key folder. Without that mark, a repeated offload could fit into the disk's real memory, at
 * the cost of other footage, and would be called safe.
 */
#include "transfer/samples.h"

#include <stdlib.h>

#include "base/message.h"
#include "durable/store.h"
#include "pipeline/threads.h"
#include "transfer/disk_samples.h"
#include "transfer/internal.h"

#define MARKS_FOLDER "counterfeit"
#define READERS      4u

struct sl_samples {
    struct sl_home *home;
    /* The stored marks. They are ids, because the vault may learn of more keepers later. */
    struct sl_id marks[SL_KEEPERS_MAX];
    size_t mark_count;
    uint32_t found; /* atomic: the disks that this command has found to be counterfeit */
    struct sl_mutex *mutexes[SL_KEEPERS_MAX];      /* each guards one of `disks` */
    struct sl_disk_samples *disks[SL_KEEPERS_MAX]; /* NULL until they are needed */
};

static struct sl_samples *get_samples(const struct sl_vault *v)
{
    return v->keeper_tracker != NULL ? v->keeper_tracker->samples : NULL;
}

/* ---- the marks ---- */

static sl_rc open_marks(struct sl_home *h, const struct sl_vault *v, bool create,
                        struct sl_filestore **ret, struct sl_err *err)
{
    SL_AUTO_FD dir = { sl_home_os(h), -1 };

    SL_TRY(create ? sl_home_open_or_create_subfolder(h, v, MARKS_FOLDER, &dir.fd, err)
                  : sl_home_open_subfolder(h, v, MARKS_FOLDER, &dir.fd, err));
    SL_TRY(sl_filestore_new(dir.os, dir.fd, ret, err));
    dir.fd = -1;
    return SL_OK;
}

static sl_rc load_mark(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    struct sl_samples *s = ctx;

    if (s->mark_count < SL_KEEPERS_MAX &&
        sl_id_parse(sl_view_of(entry->name), &s->marks[s->mark_count], NULL) == SL_OK)
        s->mark_count++;
    return SL_OK;
}

static sl_rc store_mark(const struct sl_vault *v, size_t keeper, struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *marks = NULL;
    const struct sl_view empty = sl_view_of("");
    char name[SL_ID_TEXT];

    __atomic_fetch_or(&get_samples(v)->found, 1u << keeper, __ATOMIC_RELAXED);
    sl_id_text(&v->keepers[keeper].id, name);
    SL_TRY(open_marks(get_samples(v)->home, v, true, &marks, err));
    return sl_filestore_replace(marks, name, &empty, 1, err);
}

uint32_t sl_samples_counterfeit_disks(const struct sl_vault *v)
{
    const struct sl_samples *s = get_samples(v);

    if (s == NULL)
        return 0;
    uint32_t disks = __atomic_load_n(&s->found, __ATOMIC_RELAXED);
    for (size_t mark = 0; mark < s->mark_count; mark++)
        for (size_t i = 0; i < v->keeper_count; i++)
            disks |= sl_id_equal(&s->marks[mark], &v->keepers[i].id) ? 1u << i : 0;
    return disks;
}

sl_rc sl_samples_refuse_counterfeit(const struct sl_vault *v, uint32_t keepers, struct sl_err *err)
{
    const uint32_t disks = keepers & sl_samples_counterfeit_disks(v);

    if (disks == 0)
        return SL_OK;
    const char *alias = v->keepers[__builtin_ctz(disks)].alias;
    return sl_fail_as(err, SL_E_UNSAFE,
                      SL_TAG("counterfeit", .keeper = alias, .code = "counterfeit"),
                      _("disk '%s' is counterfeit or broken: new data overwrites older data\n"
                        "  keep earlier cards too; the administrator replaces the disk with: "
                        "safelight keeper add NAME=PLACE --replaces %s"),
                      alias, sl_shell_quoted(alias).text);
}

void sl_samples_warn_of_counterfeits(const struct sl_vault *v, const struct sl_reporter *reporter)
{
    struct sl_err advice = { 0 };

    for (size_t i = 0; i < v->keeper_count; i++)
        if (sl_samples_refuse_counterfeit(v, 1u << i & ~v->lost, &advice) != SL_OK)
            sl_reporter_warn(reporter, SL_CAUSE(&advice), "%s", advice.text);
}

sl_rc sl_samples_start(struct sl_home *h, const struct sl_vault *v, struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *marks = NULL;
    struct sl_samples *s = v->keeper_tracker->samples = calloc(1, sizeof *s);
    struct sl_err cause = { 0 };

    SL_TRY(sl_check_alloc(s, err));
    s->home = h;
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        SL_TRY(sl_mutex_new(&s->mutexes[i], err));
    const sl_rc rc = open_marks(h, v, false, &marks, &cause);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : sl_fail_from(err, rc, &cause);
    return sl_filestore_list(marks, "", load_mark, s, err);
}

void sl_samples_free(struct sl_samples *s)
{
    for (size_t i = 0; s != NULL && i < SL_KEEPERS_MAX; i++) {
        sl_mutex_free(s->mutexes[i]);
        free(s->disks[i]);
    }
    free(s);
}

/* ---- taking samples ---- */

static bool is_sampled(const struct sl_vault *v, size_t keeper)
{
    return get_samples(v) != NULL && !sl_keeper_is_server_url(v->keepers[keeper].url);
}

/* Returns NULL if memory is short. The caller unlocks in either case. */
static struct sl_disk_samples *lock_disk(struct sl_samples *s, size_t keeper)
{
    sl_mutex_lock(s->mutexes[keeper]);
    if (s->disks[keeper] == NULL)
        s->disks[keeper] = calloc(1, sizeof *s->disks[keeper]);
    return s->disks[keeper];
}

void sl_samples_suggest(const struct sl_vault *v, size_t keeper, const struct sl_object *name)
{
    if (!is_sampled(v, keeper))
        return;
    struct sl_disk_samples *d = lock_disk(get_samples(v), keeper);
    if (d != NULL && !d->has_read_earlier && d->earlier_count < SL_SAMPLES_SUGGESTED_MAX)
        sl_disk_samples_add_earlier(d, name);
    sl_mutex_unlock(get_samples(v)->mutexes[keeper]);
}

sl_rc sl_samples_prepare_write(const struct sl_vault *v, size_t keeper, struct sl_keeper *k,
                               const struct sl_object *name, struct sl_err *err)
{
    if (!is_sampled(v, keeper) || name->kind != SL_OBJECT_SHARD)
        return SL_OK;
    SL_TRY(sl_samples_refuse_counterfeit(v, 1u << keeper, err));
    struct sl_disk_samples *d = lock_disk(get_samples(v), keeper);
    if (d != NULL && !d->has_read_earlier)
        sl_disk_samples_read_earlier(d, sl_home_os(get_samples(v)->home), k);
    if (d != NULL) /* An update replaces a damaged shard under the same name. */
        sl_disk_samples_forget_earlier(d, name);
    sl_mutex_unlock(get_samples(v)->mutexes[keeper]);
    return sl_check_alloc(d, err);
}

void sl_samples_add_written(const struct sl_vault *v, size_t keeper, const struct sl_object *name,
                            const struct sl_view *pieces, size_t count)
{
    if (!is_sampled(v, keeper))
        return;
    struct sl_disk_samples *d = lock_disk(get_samples(v), keeper);
    if (d != NULL)
        sl_disk_samples_add_written(d, name, pieces, count);
    sl_mutex_unlock(get_samples(v)->mutexes[keeper]);
}

/* ---- reading them again ---- */

struct rereading {
    const struct sl_vault *vault;
    uint32_t keepers;
    enum sl_samples_extent extent;
    enum sl_sample_result results[SL_KEEPERS_MAX];
};

static void reread_disk(void *ctx, size_t keeper)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct rereading *job = ctx;
    struct sl_samples *s = get_samples(job->vault);

    if ((job->keepers >> keeper & 1) == 0 || s == NULL)
        return;
    const struct sl_os *os = sl_home_os(s->home);
    sl_mutex_lock(s->mutexes[keeper]);
    if (s->disks[keeper] != NULL && s->disks[keeper]->has_read_earlier)
        job->results[keeper] =
            sl_vault_open_keeper(os, job->vault, keeper, false, &k, NULL) == SL_OK &&
                    k->duplicate_path[0] == '\0'
                ? sl_disk_samples_compare(s->disks[keeper], os, k, job->extent)
                : SL_SAMPLE_UNREAD;
    sl_mutex_unlock(s->mutexes[keeper]);
}

uint32_t sl_samples_reread(const struct sl_vault *v, uint32_t keepers,
                           enum sl_samples_extent extent, bool one_thread,
                           const struct sl_reporter *reporter)
{
    struct rereading job = { v, keepers & ~sl_samples_counterfeit_disks(v), .extent = extent };
    uint32_t unread = 0;

    sl_threads_parallel_for(v->keeper_count, one_thread ? 1 : READERS, reread_disk, &job);
    for (size_t i = 0; i < v->keeper_count; i++) {
        struct sl_err cause = { 0 };
        unread |= job.results[i] == SL_SAMPLE_UNREAD ? 1u << i : 0;
        if (job.results[i] != SL_SAMPLE_OVERWRITTEN || store_mark(v, i, &cause) == SL_OK)
            continue;
        (void)sl_note(&cause, cause.rc, _("remembering that disk '%s' is counterfeit"),
                      v->keepers[i].alias);
        sl_reporter_warn(reporter, SL_CAUSE(&cause), "%s", cause.text);
    }
    return unread;
}

sl_rc sl_samples_verify(const struct sl_vault *v, uint32_t keepers,
                        const struct sl_reporter *reporter, struct sl_err *err)
{
    const uint32_t known = sl_samples_counterfeit_disks(v);
    const uint32_t unread = sl_samples_reread(v, keepers, SL_SAMPLES_ALL, true, reporter);

    SL_TRY(sl_samples_refuse_counterfeit(v, ~known, err));
    if (unread == 0)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_RETRY,
        SL_TAG("keeper-unverified", .keeper = v->keepers[__builtin_ctz(unread)].alias),
        _("disk '%s' could not be read again after the last write\n"
          "  check its cable; a member can verify it with: safelight repair"),
        v->keepers[__builtin_ctz(unread)].alias);
}
