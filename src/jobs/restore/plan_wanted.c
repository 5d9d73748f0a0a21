/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which files of a plan must be fetched: those that were requested and are not at the
 * destination yet. Also creates the requested folders.
 */
#include "restore/internal.h"

static void decide_file(struct restore *r, struct plan_line *l)
{
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_err why = { 0 };
    bool there = false;

    sl_rc rc = sl_dest_path(r, sl_plan_path(r->plan, l), path, sizeof path, &why);
    if (rc == SL_OK)
        rc = sl_dest_carries(r, l, &why);
    if (rc == SL_OK && !r->in->dry_run)
        rc = sl_dest_existing(r, l, path, &there, &why);
    if (rc != SL_OK) {
        sl_restore_failed(r, l, &why);
        return;
    }
    sl_other_names_say(r, l, path);
    l->kept = there;
    l->wanted = !there;
    if (there || r->in->dry_run)
        sl_restore_count(r, l, there);
}

static void decide_folder(struct restore *r, struct plan_line *l)
{
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_err why = { 0 };

    sl_rc rc = sl_dest_path(r, sl_plan_path(r->plan, l), path, sizeof path, &why);
    if (rc == SL_OK && !r->in->dry_run)
        rc = sl_dest_folder(r, l, path, &why);
    if (rc != SL_OK) {
        sl_restore_failed(r, l, &why);
        return;
    }
    sl_other_names_say(r, l, path);
    r->ret->folders += sl_plan_mark(r->plan, l)->made[0] == '\0' ? 1 : 0;
}

/* Not only a folder above it. */
static bool is_named(const struct restore *r, const struct plan_line *l)
{
    const struct sl_restore_in *in = r->in;
    struct sl_view path = sl_plan_path(r->plan, l);

    if (l->type != SL_MANIFEST_FILE)
        return false;
    return in->paths == NULL ? path.len == in->path.len
                             : sl_roster_has(in->paths, in->path_group, path);
}

sl_rc sl_plan_mark_wanted(struct restore *r, struct sl_err *err)
{
    struct plan *p = r->plan;

    for (size_t i = 0; i < p->count; i++) {
        struct plan_line *l = &p->lines[i];
        SL_TRY(sl_reporter_go_on(r->in->voice, err));
        if (!sl_plan_matches(r, sl_plan_path(p, l)) || sl_plan_stays(r, l))
            continue;
        r->found = true;
        r->found_files += l->until == l->size && is_named(r, l) ? 1 : 0;
        if (l->type == SL_MANIFEST_FOLDER)
            decide_folder(r, l);
        else if (sl_plan_leaves_out(r, l))
            r->ret->bytes += l->until == l->size ? l->size : 0;
        else
            decide_file(r, l);
    }
    return sl_plan_matched_soundly(r, err);
}
