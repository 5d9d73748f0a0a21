/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Refuses, before anything is written, to restore a roll into a folder that holds another roll's
 * checksum history (ascmhl). A folder can have only one history, so the second roll's files would
 * have no chain and could not be verified as complete.
 */
#include <fcntl.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

#define BATCH 32u

/* In whatever letters a card spelled it. */
static bool has_history(const struct restore *r)
{
    const struct sl_os *os = r->os;
    struct sl_os_entry some[BATCH];
    const char *at = r->in->under != NULL ? r->in->under : ".";
    SL_AUTO_FD fd = { os, os->open(os->self, r->dest.fd, at, O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0,
                                   0) };
    ssize_t got = 0;

    while (fd.fd >= 0 && (got = os->list(os->self, fd.fd, some, BATCH)) > 0)
        for (ssize_t i = 0; i < got; i++)
            if (strcasecmp(some[i].name, "ascmhl") == 0)
                return true;
    return false;
}

struct seen {   /* of what was made of the card, at the destination */
    bool own;   /* the roll's list: it came here before, whatever became of it */
    bool other; /* in place of its chain: something else */
};

static void look_at(struct restore *r, const struct plan_line *l, struct seen *ret)
{
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    const char *name = NULL;
    struct stat st;
    bool there = false;

    if (l->type != SL_MANIFEST_FILE || strcmp(sl_plan_mark(r->plan, l)->made, "mhl") != 0 ||
        sl_dest_path(r, sl_plan_path(r->plan, l), path, sizeof path, NULL) != SL_OK)
        return;
    int up = sl_dest_parent(r, path, false, &name);
    if (up < 0 || r->os->fstatat(r->os->self, up, name, &st) != 0)
        return;
    const char *dot = strrchr(name, '.');
    if (dot != NULL && strcmp(dot, ".mhl") == 0)
        ret->own = true;
    else if (l->from == 0 && l->until == l->size)
        ret->other |= sl_dest_existing(r, l, path, &there, NULL) != SL_OK;
}

static sl_rc refuse(const struct restore *r, struct sl_err *err)
{
    char shown[PATH_SHOWN];

    return sl_fail(err, SL_E_SYSTEM,
                   _("'%s' already has the checksum manifests (ascmhl) of other footage, and a "
                     "folder can have only one set; nothing was written\n"
                     "  restore roll '%s' to a separate folder"),
                   sl_dest_shown(r->in->dest, shown), r->in->roll->name);
}

/* What was made of the card stands behind it: in the last part or, where a part's end came between,
 * in few before it. A part that cannot be read is told when its turn comes. */
sl_rc sl_restore_apart(struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->in->roll;
    struct seen seen = { 0 };
    bool card = false;

    if (!sl_plan_is_all(r) || r->in->card_only || !has_history(r))
        return SL_OK;
    for (size_t i = roll->part_count; i-- > 0 && !card;) {
        if (sl_plan_part(r, i, NULL) != SL_OK)
            return SL_OK;
        for (size_t n = 0; n < r->plan->count; n++) {
            const struct plan_line *l = &r->plan->lines[n];
            card |= sl_plan_mark(r->plan, l)->made[0] == '\0';
            look_at(r, l, &seen);
        }
    }
    return seen.other && !seen.own ? refuse(r, err) : SL_OK;
}
