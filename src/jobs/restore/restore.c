/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Restores a roll, a few parts at a time. Their manifests determine what is wanted and what already
 * exists (plan.c, plan_join.c, dest.c). Their packs then pass through a pipeline:
 *
 *   want     selects the next pack that holds wanted data (plan_pack_order.c)
 *   fetch    decodes and decrypts any k valid shards (fetch.c, shard_search.c)
 *   write    writes large files to temporary files, in order (write.c)
 *   finish   checks the hash, sets mode and time, syncs, renames (verify_files.c, dest_rename.c)
 */
#include "restore/restore.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "home/later_lockers.h"
#include "home/lost_keepers.h"
#include "journal/later_lockers.h"
#include "restore/internal.h"
#include "transfer/findings.h"

struct turn {
    const struct restore *r;
    size_t stop, count;
};

static bool has_come(const void *turn)
{
    const struct turn *t = turn;

    return t->stop - t->r->landed < t->count;
}

sl_rc sl_restore_await(struct restore *r, size_t stop, size_t count, struct sl_line *line,
                       struct sl_err *err)
{
    const struct turn turn = { r, stop, count };

    sl_gate_lock(r->gate);
    while (!has_come(&turn) && !sl_line_failed(line))
        sl_gate_await(r->gate, has_come, &turn, LOOK_MS);
    bool mine = has_come(&turn);
    sl_gate_unlock(r->gate);
    return mine ? SL_OK : sl_fail(err, SL_E_CANCELLED, _("stopped"));
}

sl_rc sl_restore_want(void *job, void *item, struct sl_line *line, struct sl_err *err)
{
    struct restore *r = job;

    (void)item;
    SL_TRY(sl_reporter_go_on(r->in->voice, err));
    if (r->next_stop == r->plan->stop_count) {
        sl_line_end(line);
        return SL_OK;
    }
    SL_TRY(sl_restore_await(r, r->next_stop, r->cargo_count, line, err));
    struct cargo *c = &r->cargoes[r->next_stop % r->cargo_count];
    c->stop = r->next_stop++;
    return sl_line_pass(line, c, err);
}

sl_rc sl_restore_go(struct restore *r, const struct sl_stage *stages, size_t count,
                    struct sl_err *err)
{
    r->next_stop = r->next_write = r->landed = 0;
    sl_gather_turn(r->gather, 0);
    memset(r->early_write, 0, sizeof r->early_write);
    return sl_line_run(stages, count, r->in->one_thread, r, err);
}

void sl_restore_land(struct restore *r)
{
    sl_gate_lock(r->gate);
    r->landed++;
    sl_gate_unlock(r->gate);
    sl_gather_turn(r->gather, r->landed); /* the last stage alone moves it */
}

static const struct sl_stage STAGES[] = {
    /* work               workers        waiting */
    { sl_restore_want, 1, 0 },
    { sl_restore_fetch, FETCH_WORKERS, CARGOES_MAX },
    { sl_restore_write, 1, CARGOES_MAX },
    { sl_restore_finish, 1, CARGOES_MAX },
};

/* ---- what of a part is wanted ---- */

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

static sl_rc decide(struct restore *r, struct sl_err *err)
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

/* ---- room for it all, before anything is written ---- */

/* Bytes that are wanted and not there yet, by name and length. Parts that cannot be read are told
 * when their turn comes. */
static sl_rc count_wanted(struct restore *r, uint64_t *bytes, struct sl_err *err)
{
    const struct sl_roll *roll = r->in->roll;

    for (size_t i = 0; i < roll->part_count; i++) {
        SL_TRY(sl_reporter_go_on(r->in->voice, err));
        if (sl_plan_part(r, i, NULL) != SL_OK)
            continue;
        for (size_t n = 0; n < r->plan->count; n++) {
            const struct plan_line *l = &r->plan->lines[n];
            char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
            struct sl_view name = sl_plan_path(r->plan, l);
            if (l->type == SL_MANIFEST_FILE && sl_plan_matches(r, name) && !sl_plan_stays(r, l) &&
                sl_dest_path(r, name, path, sizeof path, NULL) == SL_OK &&
                !sl_dest_has(r, path, l->size))
                *bytes += l->until - l->from;
        }
    }
    return sl_plan_matched_soundly(r, err);
}

sl_rc sl_restore_lacking(const struct sl_restore_in *in, uint64_t *ret, struct sl_err *err)
{
    struct sl_restored unread = { 0 };
    AUTO_RESTORE *r = NULL;

    SL_TRY(sl_restore_prepare(in, false, &unread, &r, err));
    r->dest.fd = in->os->open(in->os->self, SL_OS_CWD, in->dest, O_RDONLY | O_DIRECTORY, 0, 0);
    return sl_journal_unless_lost(in->journal, count_wanted(r, ret, err), err);
}

/* Room for the whole roll suffices. Without it, or where the roll is not whole, the wanted files
 * are counted. */
static sl_rc enough_space(struct restore *r, struct sl_err *err)
{
    struct sl_os_space space;
    uint64_t bytes = 0;

    if (r->os->space(r->os->self, r->dest.fd, &space) != 0 ||
        (r->in->roll->whole && r->in->roll->bytes <= space.free_bytes))
        return SL_OK;
    SL_TRY(count_wanted(r, &bytes, err));
    if (bytes <= space.free_bytes)
        return SL_OK;
    return sl_fail(err, SL_E_SYSTEM,
                   _("the destination has only %s free, but the restore needs %s\n"
                     "  free some space, or restore to another disk"),
                   sl_amount_of(space.free_bytes).text, sl_amount_of(bytes).text);
}

/* ---- what keepers lack ---- */

/* Through the journal's own handles, which nobody else uses meanwhile. */
static void look_at(void *job, size_t place)
{
    struct restore *r = job;
    const struct sl_journal_keeper *k = &r->in->journal->keepers[place];
    const struct sl_inventory_room room = { .home = r->in->home, .vault = r->in->vault };
    struct lacking *l = &r->lacking[place];
    struct sl_err why = { 0 };
    struct sl_gap gap = { 0 };

    l->away = k->away;
    if (k->away)
        return;
    if (sl_restore_gap(r->in->journal, place, &room, r->in->roll, &gap, &why) == SL_OK) {
        l->shards = gap.lacks;
        return;
    }
    l->away = true;
    sl_first_line(l->trouble, sizeof l->trouble, why.text);
}

/* While packs come: their lists are long, and no pack needs to know. */
static sl_rc look_for_gaps(struct restore *r, struct sl_err *err)
{
    size_t count = r->in->vault->keeper_count, most = r->in->vault->net.connections;

    if (r->looked)
        return SL_OK;
    r->looked = true;
    if (!r->in->one_thread && most == 0)
        return sl_crew_start(count, look_at, NULL, r, &r->lookers, err);
    sl_crew_each(count, r->in->one_thread ? 1 : most, look_at, r);
    return sl_reporter_go_on(r->in->voice, err);
}

static void await_gaps(struct restore *r)
{
    sl_crew_join(SL_TAKE(r->lookers));
}

/* ---- one plan ---- */

/* From *part on, which becomes the last that is done with. */
static sl_rc restore_parts(struct restore *r, size_t *part, struct sl_err *err)
{
    await_gaps(r); /* the plan asks the journal */
    SL_TRY(sl_plan_part(r, *part, err));
    SL_TRY(sl_plan_join(r, part, err));
    SL_TRY(decide(r, err));
    if (!r->in->dry_run)
        SL_TRY(sl_plan_route(r, err));
    SL_TRY(look_for_gaps(r, err));
    if (r->in->dry_run)
        return SL_OK;
    r->writing = r->finishing = (struct place_in_plan){ 0 };
    sl_rc rc = sl_restore_go(r, STAGES, sizeof STAGES / sizeof *STAGES, err);
    if (rc == SL_OK)
        sl_finish_rest(r);
    sl_names_give(r); /* whole files stay, whatever ended the line */
    return rc;
}

/* A part that cannot be read costs its files, not the others. */
static void lose_part(struct restore *r, const struct sl_err *why)
{
    char text[700];

    r->ret->failed_files++;
    r->unrebuilt = true;
    (void)snprintf(text, sizeof text, _("a part of roll '%s' could not be restored: %s"),
                   r->in->roll->name, why->text);
    r->in->voice->say(r->in->voice->who, SL_SAY_WARNING, text);
}

static void drop_files(struct restore *r)
{
    for (size_t i = 0; r->plan != NULL && i < r->plan->count; i++) {
        sl_open_file_free(r, r->plan->lines[i].file);
        r->plan->lines[i].file = NULL;
    }
}

static sl_rc all_parts(struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->in->roll;

    for (size_t i = 0; i < roll->part_count; i++) {
        struct sl_err why = { 0 };
        sl_rc rc = restore_parts(r, &i, &why);
        drop_files(r);
        if (rc == SL_OK)
            continue;
        if (rc != SL_E_BROKEN && rc != SL_E_REFUSED)
            return sl_fail(err, rc, "%s", why.text);
        lose_part(r, &why);
    }
    return SL_OK;
}

/* ---- set-up and end ---- */

static sl_rc start_gathering(struct restore *r, bool eager, size_t rooms, struct sl_err *err)
{
    const struct sl_journal *j = r->in->journal;
    struct sl_gather_in in = { .hands = j->hands,
                               .voice = r->in->voice,
                               .rooms = rooms,
                               .kept = r->need_max,
                               .one_thread = r->in->one_thread,
                               .lean = r->lean,
                               .eager = eager,
                               .seldom = !eager };

    for (size_t i = 0; i < j->keeper_count; i++)
        in.away |= j->keepers[i].away ? 1u << i : 0;
    return sl_gather_new(&in, &r->gather, err);
}

static void take_slip_reports(struct restore *r)
{
    const struct sl_journal *j = r->in->journal;

    r->ret->keeper_count = (unsigned)j->keeper_count;
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_keeper_report *k = &r->ret->keepers[i];
        (void)snprintf(k->alias, sizeof k->alias, "%s", j->keepers[i].info->alias);
        k->away |= j->keepers[i].away;
        k->lost = sl_vault_lost(r->in->vault, i);
        k->lied_slips = j->keepers[i].lied;
        k->lacks_slips = j->keepers[i].lacks;
        sl_first_line(k->first_trouble, sizeof k->first_trouble, j->keepers[i].trouble);
    }
}

/* A shard that was listed and then not given is a lie as well. */
static void settle_missing(struct restore *r)
{
    for (size_t i = 0; i < r->in->vault->keeper_count; i++) {
        struct sl_keeper_report *k = &r->ret->keepers[i];
        if (r->missing[i] > r->lacking[i].shards)
            k->lied_shards += r->missing[i] - r->lacking[i].shards;
    }
}

void sl_restore_clear(struct restore **owner)
{
    struct restore *r = *owner;

    if (r == NULL)
        return;
    await_gaps(r);
    sl_gather_free(r->gather);
    if (r->eager)
        sl_fetch_tell_salvaged(r);
    if (r->eager && r->spooled)
        r->in->voice->say(r->in->voice->who, SL_SAY_WARNING,
                          _("some data was read from this key folder's spool: the reachable "
                            "keepers do not have enough of it\n"
                            "  connect the keepers, and run: safelight send"));

    sl_findings_save_or_warn(r->in->journal->findings);
    drop_files(r);
    sl_open_file_free(r, r->carry);
    sl_plan_free(r->plan);
    sl_dest_close(r);
    sl_restore_forget_contents(r);
    free(r->contents);
    sl_gate_free(r->gate);
    sl_sha256_free(r->hash);
    sl_sha256_free(r->existing);
    sl_sorted_clear(&r->folders);
    sl_buf_clear(&r->lost_cut);
    free(r);
}

/* A session says itself how many shards its packs need; a roll may refer to earlier ones. */
static sl_rc most_needed(const struct sl_restore_in *in, unsigned *ret, uint64_t *count,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };
    const struct sl_journal *j = in->journal;

    SL_TRY(sl_journal_packs(j, in->roll, &packs, err));
    *ret = 1;
    for (size_t i = 0; i < in->roll->part_count + packs.at.count; i++) {
        size_t session = i < in->roll->part_count
                             ? sl_roll_part(j, in->roll, i).session
                             : sl_pack_run_at(&packs, i - in->roll->part_count).session;
        unsigned need = sl_session_at(j, session).explained.need;
        *ret = need > *ret ? need : *ret;
    }
    *count = packs.packs;
    return sl_journal_sound(j, err);
}

sl_rc sl_restore_prepare(const struct sl_restore_in *in, bool eager, struct sl_restored *ret,
                         struct restore **out, struct sl_err *err)
{
    struct restore *r = calloc(1, sizeof *r);
    uint64_t packs = 0;
    size_t rooms = 0;

    SL_TRY(sl_have(r, err));
    *out = r;
    r->in = in;
    r->os = in->os;
    r->ret = ret;
    r->eager = eager;
    r->folders.aside = sl_scratch_aside(&r->scratch, in->home, in->vault);
    r->lost_cut = sl_buf_upto(SL_PATH_MAX);
    r->dest = r->temps = r->parent = r->existing_fd = (struct sl_fd){ in->os, -1 };
    if (eager)
        sl_journal_make_way(in->journal);
    SL_TRY(sl_gate_new(&r->gate, err));
    SL_TRY(most_needed(in, &r->need_max, &packs, err));
    SL_TRY(sl_sha256_new(&r->hash, err));
    take_slip_reports(r);
    sl_restore_share_memory(r, packs, &rooms);
    if (eager)
        SL_TRY(sl_restore_contents(r, err));
    return start_gathering(r, eager, rooms, err);
}

/* A file that was cut at a part's end, and never goes on. */
static void lose_carry(struct restore *r)
{
    struct sl_err why = { 0 };
    char name[PATH_SHOWN];

    if (r->carry == NULL)
        return;
    r->ret->failed_files++;
    (void)sl_fail(&why, SL_E_BROKEN, _("'%s' was not restored: its end is missing"),
                  sl_dest_shown(r->carry->path, name));
    sl_restore_said(r, &why);
    sl_open_file_free(r, SL_TAKE(r->carry));
}

static void tell_namesake(const struct restore *r, const struct sl_roll *other, bool wanted)
{
    const bool elsewhere = other->locker != r->in->roll->locker;
    char name[SL_ALIAS_MAX + 1 + sizeof other->name], text[500];

    (void)snprintf(name, sizeof name, "%s%s%s",
                   elsewhere ? r->in->vault->lockers[other->locker].alias : "",
                   elsewhere ? "/" : "", other->name);
    (void)snprintf(text, sizeof text,
                   wanted ? _("roll '%s' is another offload with the same name as the one being "
                              "restored, and may contain the missing files")
                          : _("roll '%s' is another offload with the same name as the one being "
                              "restored: the card may have had more files at that time"),
                   name);
    r->in->voice->say(r->in->voice->who, wanted ? SL_SAY_WARNING : SL_SAY_INFO, text);
}

static void tell_namesakes_in(const struct restore *r, int locker, bool wanted)
{
    const struct sl_journal *j = r->in->journal;
    const struct sl_roll *roll = r->in->roll;
    const struct sl_view name = { (const uint8_t *)roll->name, strcspn(roll->name, "~") };

    const size_t end = sl_journal_seek_roll(j, locker, name, true);
    for (size_t i = sl_journal_seek_roll(j, locker, name, false); i < sl_journal_all_rolls(j);
         i++) {
        if (i >= end && i < sl_journal_believed_rolls(j)) { /* on to the revoked ones */
            i = sl_journal_believed_rolls(j) - 1;
            continue;
        }
        const struct sl_roll other = sl_roll_at(j, i);
        if (i != roll->index && other.whole && !other.misread && !other.withheld &&
            other.locker == locker &&
            (sl_journal_one_name(&other, roll) || sl_journal_same_in_replacement(j, roll, &other)))
            tell_namesake(r, &other, wanted);
    }
}

/* Another offload of the card, "A001~2" or "camera-2/A001", may have the files that are damaged or
 * missing here. */
static void tell_namesakes(const struct restore *r, bool wanted)
{
    const struct sl_vault *v = r->in->vault;

    tell_namesakes_in(r, r->in->roll->locker, wanted);
    for (int i = 0; i < (int)v->locker_count; i++)
        if (sl_later_replaces(v, i, r->in->roll->locker))
            tell_namesakes_in(r, i, wanted);
}

static sl_rc judge_restore(const struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->in->roll;

    SL_TRY(sl_plan_matched_soundly(r, err));
    if (sl_plan_is_all(r))
        tell_namesakes(r, r->unrebuilt || !roll->whole);
    if (!r->found && roll->whole && !sl_plan_is_all(r) && !r->unrebuilt)
        return sl_fail(err, SL_E_MISSING, _("roll '%s' has no such file or folder"), roll->name);
    if (r->unrebuilt)
        return sl_fail(
            err, SL_E_BROKEN,
            _("requested files that were not restored: %" PRIu64 "; all others were restored"),
            r->ret->failed_files);
    if (r->unwritable)
        return sl_fail(err, SL_E_SYSTEM,
                       _("requested files that were not restored: %" PRIu64
                         "; all others were restored\n"
                         "  fix the problems above (such as a full disk) and run the same command "
                         "again: restored files are kept and are not fetched again"),
                       r->ret->failed_files);
    if (!roll->whole && r->found_files < (r->in->paths != NULL ? r->in->path_count : 1))
        return sl_fail(err, SL_E_BROKEN,
                       _("roll '%s' is incomplete: its offload was interrupted, or parts of it are "
                         "missing; the available files were restored"),
                       roll->name);
    return SL_OK;
}

sl_rc sl_restore_run(const struct sl_restore_in *in, struct sl_restored *ret, struct sl_err *err)
{
    AUTO_RESTORE *r = NULL;

    SL_TRY(sl_restore_prepare(in, !in->dry_run, ret, &r, err));
    r->all_bytes = in->roll->bytes;
    if (!in->dry_run) {
        SL_TRY(sl_dest_open(r, err));
        SL_TRY(sl_twins_find(r, err));
        SL_TRY(sl_restore_apart(r, err));
        SL_TRY(enough_space(r, err));
        SL_TRY(sl_dest_foresee(r, err));
    }
    SL_TRY(all_parts(r, err));
    if (!in->dry_run) {
        lose_carry(r);
        sl_dest_drop_temps(r);
        SL_TRY(sl_dest_folder_times(r, err));
        sl_other_names_sum_up(r);
        SL_TRY(sl_names_sync(r, err));
    }
    SL_TRY(look_for_gaps(r, err)); /* of a roll without parts */

    /* What each keeper lacks by its own list, and what it listed and did not give. */
    await_gaps(r);
    SL_TRY(sl_journal_sound(in->journal, err)); /* or a keeper would seem to be away */
    take_slip_reports(r); /* parts were read meanwhile: who gave wrong ones is known by now */
    for (size_t i = 0; i < in->vault->keeper_count; i++) {
        struct sl_keeper_report *report = &ret->keepers[i];
        const struct lacking *l = &r->lacking[i];
        report->lacks_shards += l->shards;
        report->away |= l->away;
        sl_first_line(report->first_trouble, sizeof report->first_trouble, l->trouble);
    }
    settle_missing(r);
    return sl_journal_unless_lost(in->journal, judge_restore(r, err), err);
}

/* ---- looking only ---- */

struct showing {
    sl_restore_each *each;
    void *who;
    bool pieces;
    uint8_t part[SL_SHA256_BYTES]; /* hash of the entry at hand */
    struct sl_manifest_line *line;
};

static void show_extents(const struct showing *s, const struct plan *p, const struct plan_line *l)
{
    for (size_t i = 0; i < l->extent_count; i++) {
        const struct plan_extent *x = &p->extents[l->first_extent + i];
        struct sl_extent *to = &s->line->extents[i];
        *to = (struct sl_extent){ .pack = x->pack, .offset = x->offset, .bytes = x->bytes };
        memcpy(to->entry, x->earlier > 0 ? p->earlier[x->earlier - 1].entry : s->part,
               sizeof to->entry);
    }
    s->line->extent_count = l->extent_count;
    s->line->from = l->from;
}

static sl_rc show_part(struct restore *r, const struct showing *s, struct sl_err *err)
{
    const struct plan *p = r->plan;
    struct sl_manifest_line *line = s->line;

    for (size_t i = 0; i < p->count; i++) {
        const struct plan_line *l = &p->lines[i];
        struct sl_view path = sl_plan_path(p, l);
        if (!s->pieces &&
            (l->until < l->size || !sl_plan_matches(r, path) || sl_plan_leaves_out(r, l)))
            continue;
        r->found = true;
        line->type = l->type;
        line->path_bytes = path.len;
        memcpy(line->path, path.at, path.len);
        line->mode = l->mode;
        line->mtime_s = l->mtime_s;
        line->mtime_ns = l->mtime_ns;
        line->size = l->size;
        line->until = l->until;
        memcpy(line->sha256, l->sha256, sizeof line->sha256);
        memcpy(line->made, sl_plan_mark(p, l)->made, sizeof line->made);
        line->head = sl_plan_mark(p, l)->head;
        line->replaced = sl_plan_mark(p, l)->replaced;
        if (s->pieces)
            show_extents(s, p, l);
        SL_TRY(s->each(s->who, line, err));
    }
    return sl_plan_matched_soundly(r, err);
}

static sl_rc show_all(const struct sl_restore_in *in, struct showing *s, struct sl_err *err)
{
    struct sl_restored ret = { 0 };
    AUTO_RESTORE *r = NULL;
    sl_rc rc = sl_restore_prepare(in, false, &ret, &r, err);

    if (rc == SL_OK)
        r->looks = true;
    s->line = calloc(1, sizeof *s->line);
    if (rc == SL_OK && s->line == NULL)
        rc = sl_fail_memory(err);
    for (size_t i = 0; rc == SL_OK && i < in->roll->part_count; i++) {
        const struct sl_journal_entry part = sl_roll_part(in->journal, in->roll, i);
        rc = sl_reporter_go_on(in->voice, err);
        if (rc == SL_OK)
            rc = sl_journal_hash(in->journal, &part, s->part, err);
        if (rc == SL_OK)
            rc = sl_plan_part(r, i, err);
        if (rc == SL_OK)
            rc = show_part(r, s, err);
    }
    free(s->line);
    if (rc == SL_OK && !r->found)
        rc = sl_fail(err, SL_E_MISSING, _("roll '%s' has no such file or folder"), in->roll->name);
    return rc;
}

sl_rc sl_restore_walk(const struct sl_restore_in *in, sl_restore_each *each, void *who,
                      struct sl_err *err)
{
    return show_all(in, &(struct showing){ .each = each, .who = who }, err);
}

sl_rc sl_restore_pieces(const struct sl_restore_in *in, sl_restore_each *each, void *who,
                        struct sl_err *err)
{
    return show_all(in, &(struct showing){ .each = each, .who = who, .pieces = true }, err);
}
