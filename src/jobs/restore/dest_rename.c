/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gives restored files their final names. Complete files keep their temporary names until one sync
 * has made a batch of them durable, so a power cut never leaves a truncated file under its real
 * name. Syncing each file separately would take most of a restore's time.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

#define WAITING_MAX 4096u
#define WAITING_NS  UINT64_C(5000000000) /* a kill loses what came in so much time */

struct waiting { /* whole, with its mode and time */
    struct plan_line *line;
    char temp[TEMP_NAME_TEXT];
};

struct names {
    struct waiting at[WAITING_MAX];
    size_t count;
    uint64_t bytes, since_ns;
    bool syncs_each; /* a program or another machine serves the destination */
};

/* A sync of the whole file system need not reach what a program or another machine serves. */
static bool is_served(const struct restore *r)
{
    struct sl_os_space space = { 0 };
    char disk[SL_OS_DISK_TEXT] = "";

    return r->os->space(r->os->self, r->dest.fd, &space) != 0 ||
           r->os->disk(r->os->self, r->dest.fd, disk) != 0 ||
           (disk[0] == '\0' && !space.in_memory) || strncmp(disk, "net:", 4) == 0;
}

sl_rc sl_names_begin(struct restore *r, struct sl_err *err)
{
    r->names = calloc(1, sizeof *r->names);
    SL_TRY(sl_have(r->names, err));
    r->names->syncs_each = is_served(r);
    return SL_OK;
}

/* Folders that cannot be synced say EINVAL, and there is nothing better to be had. */
sl_rc sl_names_sync(struct restore *r, struct sl_err *err)
{
    const struct sl_os *os = r->os;

    if (os->syncfs(os->self, r->dest.fd) != 0 ||
        (os->fsync(os->self, r->dest.fd) != 0 && errno != EINVAL))
        return sl_fail_errno(err, _("cannot flush the restored data to the destination disk"));
    return SL_OK;
}

void sl_names_give(struct restore *r)
{
    struct names *n = r->names;
    struct sl_err unsynced = { 0 };

    if (n->count == 0)
        return;
    sl_rc synced = sl_names_sync(r, &unsynced);
    for (size_t i = 0; i < n->count; i++) {
        const struct waiting *w = &n->at[i];
        struct sl_err why = unsynced;
        if (synced == SL_OK && sl_dest_name(r, w->line, w->temp, &why) == SL_OK) {
            sl_restore_count(r, w->line, false);
            continue;
        }
        sl_dest_drop(r, w->temp);
        sl_restore_failed(r, w->line, &why);
    }
    n->count = 0;
    n->bytes = 0;
}

void sl_names_give_if_due(struct restore *r)
{
    const struct names *n = r->names;

    if (n->count == WAITING_MAX ||
        (n->count > 0 && r->os->monotonic_ns(r->os->self) - n->since_ns > WAITING_NS))
        sl_names_give(r);
}

sl_rc sl_names_wait(struct restore *r, struct plan_line *l, int fd, const char *temp,
                    struct sl_err *err)
{
    const struct timespec times[2] = { { l->mtime_s, l->mtime_ns }, { l->mtime_s, l->mtime_ns } };
    const struct sl_os *os = r->os;
    struct names *n = r->names;

    if (os->fchmod(os->self, fd, l->mode & SL_RESTORE_MODES) != 0 ||
        os->futimens(os->self, fd, times) != 0 || (n->syncs_each && os->fsync(os->self, fd) != 0))
        return sl_fail_errno(err, _("cannot write to the destination"));
    if (n->count == 0)
        n->since_ns = os->monotonic_ns(os->self);
    n->at[n->count].line = l;
    (void)snprintf(n->at[n->count++].temp, sizeof n->at->temp, "%s", temp);
    n->bytes += l->size;
    sl_names_give_if_due(r);
    return SL_OK;
}

void sl_names_waiting(const struct restore *r, uint64_t *files, uint64_t *bytes)
{
    *files += r->names->count;
    *bytes += r->names->bytes;
}
