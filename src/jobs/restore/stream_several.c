/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streams several files of a roll to a callback, one after another (sl_restore_several()).
 */
#include "base/message.h"
#include "restore/internal.h"

static sl_rc hand_part(struct restore *r, struct sl_err *err)
{
    struct plan *p = r->plan;
    bool any = false;

    for (size_t i = 0; i < p->count; i++) {
        struct plan_line *l = &p->lines[i];
        bool begins_elsewhere = l->until == 0 && l->size > 0;
        l->wanted = l->type == SL_MANIFEST_FILE && !begins_elsewhere &&
                    sl_plan_matches(r, sl_plan_path(p, l)) && !sl_plan_leaves_out(r, l) &&
                    !sl_plan_stays(r, l);
        any |= l->wanted;
    }
    SL_TRY(sl_plan_matched_soundly(r, err));
    return any ? sl_hand_part(r, err) : SL_OK;
}

static sl_rc all_parts(struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->in->roll;
    uint64_t before = r->ret->files;

    for (size_t i = 0; i < roll->part_count; i++) {
        struct sl_err why = { 0 };
        SL_TRY(sl_reporter_go_on(r->in->voice, err));
        sl_rc rc = sl_plan_part(r, i, &why);
        if (rc == SL_E_BROKEN || rc == SL_E_REFUSED)
            return sl_hand_lacks(r, why.text, err);
        if (rc != SL_OK)
            return sl_fail(err, rc, "%s", why.text);
        SL_TRY(hand_part(r, err));
    }
    if (r->writing.offset > 0 || r->ret->files - before < r->in->path_count)
        return sl_hand_lacks(r, _("the end of a file is missing"), err);
    return SL_OK;
}

sl_rc sl_restore_several(const struct sl_restore_in *in, const struct sl_restore_taker *to,
                         struct sl_restored *ret, struct sl_err *err)
{
    AUTO_RESTORE *r = NULL;

    SL_TRY(sl_restore_prepare(in, true, ret, &r, err));
    r->taker = to;
    sl_rc rc = all_parts(r, err);
    for (unsigned i = 0; i < ret->keeper_count; i++)
        ret->keepers[i].lacks_shards += r->missing[i];
    return rc;
}
