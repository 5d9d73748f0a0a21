/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streams one file of a roll to a callback (sl_restore_one()).
 */
#include "base/message.h"
#include "restore/internal.h"

/* ---- what a part has of it ---- */

/* Its line, or NULL. */
static sl_rc find_line(const struct restore *r, struct plan_line **ret, struct sl_err *err)
{
    struct plan *p = r->plan;

    *ret = NULL;
    for (size_t i = 0; i < p->count && *ret == NULL; i++) {
        struct plan_line *l = &p->lines[i];
        bool begins_elsewhere = l->until == 0 && l->size > 0;
        if (l->path_bytes != r->in->path.len || !sl_plan_matches(r, sl_plan_path(p, l)))
            continue;
        if (l->type != SL_MANIFEST_FILE)
            return sl_fail(err, SL_E_USAGE, _("this is a folder, not a file"));
        if (!begins_elsewhere && !sl_plan_leaves_out(r, l))
            *ret = l;
    }
    return SL_OK;
}

/* *over: nothing more of it comes. */
static sl_rc hand_part(struct restore *r, bool *over, struct sl_err *err)
{
    struct plan_line *l = NULL;

    SL_TRY(find_line(r, &l, err));
    if (l == NULL)
        return SL_OK;
    if (l->from != r->writing.offset)
        return sl_hand_lacks(r, _("the beginning of this file could not be restored"), err);
    *over = r->in->dry_run || l->until == l->size;
    if (l->from == 0)
        SL_TRY(r->taker->begin(r->taker->who, l->size, err));
    l->wanted = true;
    if (!r->in->dry_run)
        return sl_hand_part(r, err);
    r->ret->files++;
    r->ret->bytes += l->size;
    return SL_OK;
}

static sl_rc all_parts(struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->in->roll;
    struct sl_err lost = { 0 }; /* a part that may have it */
    bool over = false;

    for (size_t i = 0; i < roll->part_count && !over; i++) {
        struct sl_err why = { 0 };
        SL_TRY(sl_reporter_go_on(r->in->voice, err));
        sl_rc rc = sl_plan_part(r, i, &why);
        if (rc == SL_OK)
            SL_TRY(hand_part(r, &over, err));
        else if (rc == SL_E_BROKEN || rc == SL_E_REFUSED)
            lost = why;
        else
            return sl_fail(err, rc, "%s", why.text);
    }
    if (over)
        return SL_OK;
    if (lost.rc != SL_OK)
        return sl_hand_lacks(r, lost.text, err);
    if (r->writing.offset > 0)
        return sl_hand_lacks(r, _("the end of this file is missing"), err);
    if (!roll->whole)
        return sl_hand_lacks(r,
                             _("this file is not in the roll: the roll is incomplete, and the file "
                               "may be in the part that is missing"),
                             err);
    return sl_fail(err, SL_E_MISSING, _("roll '%s' has no such file or folder"), roll->name);
}

sl_rc sl_restore_one(const struct sl_restore_in *in, const struct sl_restore_taker *to,
                     struct sl_restored *ret, struct sl_err *err)
{
    AUTO_RESTORE *r = NULL;

    SL_TRY(sl_restore_prepare(in, !in->dry_run, ret, &r, err));
    r->taker = to;
    sl_rc rc = all_parts(r, err);
    for (unsigned i = 0; i < ret->keeper_count; i++)
        ret->keepers[i].lacks_shards += r->missing[i];
    return rc;
}
