/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects the limits of FAT and exFAT destinations, as formatted by Windows and cameras: no names
 * with ':' or a final dot, no names that differ only by case, and on FAT no file over 4 GiB.
 * other_names.c replaces the first kind of name. The other files are reported before anything is
 * written, so that the user can choose another disk. dest_case.c handles existing files.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/amount.h"
#include "base/message.h"
#include "restore/internal.h"

/* ---- which disk it is ---- */

/* FAT keeps dates to two seconds. */
static bool rounds_dates(const struct restore *r, int fd)
{
    const struct timespec odd[2] = { { 1000000001, 0 }, { 1000000001, 0 } };
    struct stat st;

    return r->os->futimens(r->os->self, fd, odd) == 0 && r->os->fstat(r->os->self, fd, &st) == 0 &&
           st.st_mtim.tv_sec == 1000000000;
}

/* By trying: a program may serve the disk, and no call tells. */
static void try_names(struct restore *r)
{
    static const char strange[] = "a:b", plain[] = "a";
    const struct sl_os *os = r->os;
    SL_AUTO_FD fd = { os, sl_beneath_open(r, r->temps.fd, strange, O_RDWR | O_CREAT | O_EXCL) };

    r->strict = fd.fd < 0 && (errno == EINVAL || errno == ENOENT);
    (void)os->unlinkat(os->self, r->temps.fd, strange, 0);
    if (!r->strict)
        return;
    fd.fd = sl_beneath_open(r, r->temps.fd, plain, O_RDWR | O_CREAT | O_EXCL);
    r->fat = fd.fd >= 0 && rounds_dates(r, fd.fd);
    (void)os->unlinkat(os->self, r->temps.fd, plain, 0);
}

sl_rc sl_dest_learn_names(struct restore *r, struct sl_err *err)
{
    struct sl_os_space space = { 0 };

    r->in_browser =
        r->os->space(r->os->self, r->dest.fd, &space) == 0 && space.in_browser && !space.in_memory;
    r->windows = space.windows;
    if (r->windows) {
        r->fat = space.cluster_bytes > 0 && !space.letters;
        return SL_OK;
    }
    if (!r->in_browser) {
        try_names(r);
        return SL_OK;
    }
    r->allowed_names = calloc(ALLOWED_NAMES, sizeof *r->allowed_names);
    return sl_have(r->allowed_names, err);
}

/* ---- one file ---- */

sl_rc sl_dest_carries(const struct restore *r, const struct plan_line *l, struct sl_err *err)
{
    if (r->fat && l->type == SL_MANIFEST_FILE && l->size > UINT32_MAX)
        return sl_fail(err, SL_E_SYSTEM, _("the file is %s, but FAT allows at most 4 GiB per file"),
                       sl_amount_of(l->size).text);
    return SL_OK;
}

/* ---- all of a roll ---- */

struct name {                         /* so those stand together that differ by case only */
    uint8_t letters[SL_SHA256_BYTES]; /* hash of the path in small ones */
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
};

struct foreseen {
    uint64_t count;
    char first[PATH_SHOWN];
    struct sl_sorted names; /* where the disk does not tell case: of each as much as is used */
};

static void note(struct foreseen *f, const char *path)
{
    if (f->count++ == 0)
        (void)sl_dest_shown(path, f->first);
}

static sl_rc keep(struct foreseen *f, const char *path, struct sl_err *err)
{
    const size_t len = strlen(path);
    struct name n;

    for (size_t i = 0; i < len; i++)
        n.path[i] = (char)(path[i] >= 'A' && path[i] <= 'Z' ? path[i] - 'A' + 'a' : path[i]);
    sl_sha256_of((struct sl_view){ (const uint8_t *)n.path, len }, n.letters);
    memcpy(n.path, path, len + 1);
    return sl_sorted_add(&f->names,
                         (struct sl_view){ (const uint8_t *)&n, sizeof n.letters + len + 1 }, err);
}

static sl_rc look_at(const struct restore *r, struct foreseen *f, struct sl_err *err)
{
    for (size_t i = 0; i < r->plan->count; i++) {
        const struct plan_line *l = &r->plan->lines[i];
        struct sl_view name = sl_plan_path(r->plan, l);
        char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
        if (l->until < l->size || !sl_plan_matches(r, name) || sl_plan_stays(r, l) ||
            sl_plan_leaves_out(r, l) || sl_dest_path(r, name, path, sizeof path, NULL) != SL_OK)
            continue;
        if (sl_dest_carries(r, l, NULL) != SL_OK)
            note(f, path);
        else if (r->folds_case)
            SL_TRY(keep(f, path, err));
    }
    return SL_OK;
}

static sl_rc find_twins(struct foreseen *f, struct sl_err *err)
{
    struct name before = { 0 };

    for (size_t left = f->names.count; left > 0; left--) {
        struct sl_view next;
        SL_TRY(sl_sorted_next(&f->names, &next, err));
        const char *path = (const char *)next.at + sizeof before.letters;
        if (memcmp(before.letters, next.at, sizeof before.letters) == 0 &&
            strcmp(before.path, path) != 0)
            note(f, path);
        memcpy(&before, next.at, next.len);
    }
    return SL_OK;
}

static void say(const struct restore *r, const struct foreseen *f)
{
    char text[PATH_SHOWN + 300];

    (void)snprintf(
        text, sizeof text,
        r->windows ? _("%ju files of roll '%s', such as '%s', are too large for this disk: they "
                       "are skipped, and the rest is restored\n"
                       "  a disk formatted as exFAT or NTFS can store all of them")
                   : _("this disk cannot store %ju names or files of roll '%s', such as '%s': they "
                       "are skipped, and the rest is restored\n"
                       "  a disk formatted as ext4 can store all of them"),
        (uintmax_t)f->count, r->in->roll->name, f->first);
    r->in->voice->say(r->in->voice->who, SL_SAY_WARNING, text);
}

sl_rc sl_dest_foresee(struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->in->roll;
    struct foreseen f = { .names.aside = r->folders.aside };
    sl_rc rc = SL_OK;

    if (!r->fat && (!r->folds_case || r->windows))
        return SL_OK;
    for (size_t i = 0; rc == SL_OK && i < roll->part_count; i++) {
        rc = sl_reporter_go_on(r->in->voice, err);
        if (rc == SL_OK && /* one that cannot be read is told when its turn comes */
            sl_plan_part(r, i, NULL) == SL_OK)
            rc = look_at(r, &f, err);
    }
    if (rc == SL_OK)
        rc = find_twins(&f, err);
    if (rc == SL_OK && f.count > 0)
        say(r, &f);
    sl_sorted_clear(&f.names);
    return rc;
}
