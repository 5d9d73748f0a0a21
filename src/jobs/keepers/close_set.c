/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Closes the older sets of disks, so that majorities no longer need them. An old disk first gets an
 * entry that sends every reader and writer on to the next set. It is listed only afterwards, so a
 * withdrawal of consent is either copied from it, or its writer sees that entry.
 *
 * A laptop has few USB sockets. The key folder therefore records which old disks' entries each new
 * disk has received, and two disks at a time are enough.
 */
#include "keepers/close_set.h"

#include <stdio.h>
#include <string.h>

#include "audit/audit.h"
#include "base/message.h"
#include "entry_writing/entry_writer.h"
#include "entry_writing/forward_entries.h"
#include "format/next_set.h"
#include "journal/disk_sets.h"
#include "journal/unread.h"
#include "keeper_changes/follow_keepers.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "production/keeper_notes.h"
#include "production/lost_news.h"

#define NO_ROOM_NOTE "no-room"

void sl_set_run_clear(struct sl_set_run *run)
{
    sl_journal_free(run->journal);
    sl_production_clear(&run->prod);
}

sl_rc sl_close_set_reload(struct sl_set_run *run, struct sl_err *err)
{
    sl_journal_free(SL_TAKE(run->journal));
    run->prod.expects_missing_entries = true;
    SL_TRY(sl_production_sync_journal_with_timeout(run->sl, &run->prod, false,
                                                   SL_TIMEOUT_INTERACTIVE, &run->journal, err));
    return sl_keepers_check_none_deferred(&run->prod, err);
}

void sl_close_set_begin_report(struct sl_set_run *run)
{
    const struct sl_vault *v = run->prod.vault;

    run->report->set = run->set;
    run->report->disks = sl_sets_disks(v->keepers, v->keeper_count, 1u << run->set) & ~v->lost;
    for (size_t i = 0; i < v->keeper_count; i++)
        memcpy(run->report->names[i], v->keepers[i].alias, sizeof v->keepers[i].alias);
}

static uint32_t members_of(const struct sl_vault *v, unsigned set)
{
    return sl_sets_members(v->keepers, v->keeper_count, set) & ~v->lost;
}

static uint32_t connected_new_keepers(const struct sl_set_run *run)
{
    return members_of(run->prod.vault, run->set) & sl_disk_sets_answering_keepers(run->journal);
}

sl_rc sl_close_set_copy_entries(struct sl_set_run *run, struct sl_err *err)
{
    const struct sl_audit_args args = { .os = sl_context_os(run->sl),
                                        .reporter = &run->prod.reporter,
                                        .home = run->prod.home,
                                        .vault = run->prod.vault,
                                        .journal = run->journal,
                                        .low_memory = run->prod.low_memory,
                                        .quick = true,
                                        .entries_only = true };

    for (uint32_t left = connected_new_keepers(run); left != 0; left &= left - 1) {
        struct sl_filled filled = { 0 };
        const sl_rc rc =
            sl_audit_fill_keeper(&args, (size_t)__builtin_ctz(left), false, &filled, err);
        run->report->entries += filled.entries;
        run->report->bytes += filled.bytes;
        SL_TRY(rc);
    }
    return SL_OK;
}

/* ---- Sending readers and writers on to the next set ---- */

static sl_rc publish_stage(struct sl_set_run *run, enum sl_closing_stage stage, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(64);

    SL_TRY(sl_next_set_write(&(struct sl_next_set_body){ (uint8_t)run->set, (uint8_t)stage }, &body,
                             err));
    const struct sl_entry_content content = { .kind = SL_ENTRY_NEXT_SET,
                                              .journal_body = sl_buf_view(&body) };
    SL_TRY(sl_entries_publish(run->sl, &run->prod, run->journal, &content, 1, err));
    return sl_close_set_reload(run, err);
}

/* Returns the keepers from which alone a reader would learn of the closing and of the new disks. */
static uint32_t find_redirecting_keepers(const struct sl_set_run *run)
{
    const sl_kind_set needed = SL_KIND(KEEPER) | SL_KIND(MOTION) | SL_KIND(VOTE);
    const struct sl_journal *j = run->journal;
    uint32_t with_closing = 0, with_needed = sl_disk_sets_answering_keepers(j);

    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->trust != SL_TRUST_YES)
            continue;
        if (e->kind == SL_ENTRY_NEXT_SET && e->fields->next_set == run->set)
            with_closing |= e->held_by;
        else if ((needed >> e->kind & 1) != 0)
            with_needed &= e->held_by;
    }
    return with_closing & with_needed;
}

/* ---- Which old keepers' entries each new keeper has ---- */

struct note_name {
    char text[SL_ID_TEXT + 16];
};

static struct note_name name_of_note(const struct sl_set_run *run, size_t keeper_index)
{
    struct note_name name;
    char id[SL_ID_TEXT];

    sl_id_text(&run->prod.vault->keepers[keeper_index].id, id);
    (void)snprintf(name.text, sizeof name.text, "set%u-%s", run->set, id);
    return name;
}

/* Call it after copying. The connected new keepers then share all that any of them had. */
static sl_rc record_sources(const struct sl_set_run *run, uint32_t sources[SL_KEEPERS_MAX],
                            struct sl_err *err)
{
    const uint32_t connected = connected_new_keepers(run);
    uint32_t shared = find_redirecting_keepers(run);

    for (size_t i = 0; i < run->prod.vault->keeper_count; i++) {
        sources[i] = sl_keeper_notes_load(&run->prod, name_of_note(run, i).text);
        shared |= (connected >> i & 1) != 0 ? sources[i] : 0;
    }
    for (size_t i = 0; i < run->prod.vault->keeper_count; i++) {
        if ((connected >> i & 1) == 0 || sources[i] == shared)
            continue;
        SL_TRY(sl_keeper_notes_save(&run->prod, name_of_note(run, i).text, shared, err));
        sources[i] = shared;
    }
    return SL_OK;
}

/* The disks of a set fill up together. If only the connected ones counted, the advice would send
 * the user from one full disk to the next, and back. */
static sl_rc record_full_disks(const struct sl_set_run *run, uint32_t old_disks,
                               const uint32_t sources[SL_KEEPERS_MAX], struct sl_err *err)
{
    const uint32_t connected = sl_disk_sets_answering_keepers(run->journal);
    const uint32_t before = sl_keeper_notes_load(&run->prod, NO_ROOM_NOTE);
    uint32_t full =
        old_disks & ((before & ~connected) | (connected & ~sl_unread_keepers(run->journal)));

    for (size_t i = 0; i < run->prod.vault->keeper_count; i++)
        full &= ~sources[i];
    full &= ~find_redirecting_keepers(run);
    run->report->no_space = full;
    return full == before ? SL_OK : sl_keeper_notes_save(&run->prod, NO_ROOM_NOTE, full, err);
}

/* Returns the other keepers of the first of `sets` in which `keepers` are not more than half, or
 * 0. */
static uint32_t find_keepers_still_needed(const struct sl_vault *v, uint32_t sets, uint32_t keepers)
{
    for (unsigned set = 1; set <= SL_SETS_MAX; set++) {
        const struct sl_set_tally tally =
            sl_disk_sets_weakest_tally(v, sets & 1u << set, keepers, v->lost);
        if (tally.total > 0 && 2 * tally.count <= tally.total)
            return members_of(v, set) & ~keepers;
    }
    return 0;
}

/* Returns true if more than half of the new keepers have the entries of more than half of each open
 * set. Otherwise it reports the next disks: one new disk collects the entries, then passes them
 * on. */
static bool assess_copying(const struct sl_set_run *run, uint32_t open,
                           const uint32_t sources[SL_KEEPERS_MAX])
{
    const struct sl_vault *v = run->prod.vault;
    struct sl_set_report *r = run->report;
    const uint32_t failing = sl_unread_keepers(run->journal), unusable = failing | r->no_space;
    uint32_t complete = 0, collector = 0, needed = 0;
    int best = -1;

    for (size_t i = 0; i < v->keeper_count; i++) {
        if ((members_of(v, run->set) >> i & 1) == 0)
            continue;
        const uint32_t lacks = find_keepers_still_needed(v, open, sources[i]);
        const int progress =
            lacks == 0 ? (int)SL_KEEPERS_MAX : __builtin_popcount(sources[i] & ~r->disks);
        const int score = 2 * progress + (int)(connected_new_keepers(run) >> i & 1);
        complete |= lacks == 0 ? 1u << i : 0;
        if (score > best && (failing >> i & 1) == 0) {
            best = score;
            collector = 1u << i;
            needed = lacks;
        }
    }
    const uint32_t unfilled = find_keepers_still_needed(v, 1u << run->set, complete);
    if (complete != 0 && unfilled == 0)
        return true;
    for (size_t i = 0; i < v->keeper_count; i++)
        if (((failing & ~v->lost) >> i & 1) != 0)
            sl_warn(run->sl, SL_TAG("keeper-failed", .keeper = r->names[i]),
                    _("keeper '%s' cannot be read completely, so the closing does not count it\n"
                      "  if it is damaged and no other disk will do: safelight keeper lost %s"),
                    r->names[i], sl_shell_quoted(r->names[i]).text);
    /* No other disk helps if too many are full. */
    if (complete == 0 && find_keepers_still_needed(v, open, ~r->no_space) != 0)
        return false;
    needed = ((complete & collector) != 0 ? unfilled : needed) & ~unusable;
    r->replaceable = needed & (~needed + 1);
    r->instead = needed & ~r->replaceable;
    r->plug_in = needed != 0 ? collector | r->replaceable : 0;
    return false;
}

/* ---- Closing ---- */

/* The closing would end the doubt in every key folder that has not marked the disks (AWAY-5). */
static bool warn_if_news_may_be_lost(const struct sl_set_run *run)
{
    const struct sl_lost_news doubt = sl_lost_news_find(&run->prod, run->journal);

    if ((doubt.seizure | doubt.withdrawal) == 0)
        return false;
    sl_lost_news_warn(run->sl, &run->prod, run->journal);
    sl_warn(run->sl, SL_TAG("set-still-open"),
            _("the older set of disks stays open until then, but backups do not wait\n"
              "  afterwards, run: safelight keeper fill --close-set"));
    return true;
}

sl_rc sl_close_set_advance(struct sl_set_run *run, struct sl_err *err)
{
    struct sl_vault *v = run->prod.vault;
    const struct sl_disk_sets sets = sl_disk_sets_read(run->journal);
    const uint32_t older = (1u << run->set) - 2, open = older & ~sets.closed;
    const uint32_t old_disks = sl_sets_disks(v->keepers, v->keeper_count, open) & ~v->lost;
    uint32_t sources[SL_KEEPERS_MAX] = { 0 };

    run->report->closed = open == 0;
    if (open == 0)
        return sl_close_set_copy_entries(run, err);
    if ((older & ~sets.full) != 0) {
        v->full_sets = older; /* This entry must not wait for the full disks either. */
        SL_TRY(publish_stage(run, SL_CLOSING_BEGUN, err));
    }
    while (sl_forward_to_keepers(run->sl, run->journal, old_disks))
        SL_TRY(sl_close_set_reload(run, err));
    SL_TRY(sl_close_set_copy_entries(run, err));
    SL_TRY(record_sources(run, sources, err));
    SL_TRY(record_full_disks(run, old_disks, sources, err));
    if (!assess_copying(run, open, sources))
        return SL_OK;
    run->report->no_space = 0; /* The other disks were enough. */
    if (warn_if_news_may_be_lost(run))
        return SL_OK;
    SL_TRY(publish_stage(run, SL_CLOSING_DONE, err));
    run->report->closed = true;
    return SL_OK;
}

sl_rc sl_set_close(struct sl *sl, const struct sl_key_location *at, struct sl_set_report *ret,
                   struct sl_err *err)
{
    SL_AUTO_CLEAR(set_run) run = { .sl = sl, .report = ret };

    *ret = (struct sl_set_report){ 0 };
    SL_TRY(sl_production_open_requiring_role(sl, at, SL_ROLE_ADMIN, &run.prod, err));
    SL_TRY(sl_close_set_reload(&run, err));
    run.set = sl_disk_sets_read(run.journal).current;
    if (run.set == 1)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("no-set-to-close"),
            _("there is nothing to close: the connected keepers show no later set of disks in use\n"
              "  if cards were backed up to a later set, plug in one of its disks too"));
    sl_close_set_begin_report(&run);
    SL_TRY(sl_close_set_advance(&run, err));
    if (ret->closed)
        return SL_OK;
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("set-still-open", .code = "set-still-open"),
                      _("the older set of disks is not closed yet"));
}
