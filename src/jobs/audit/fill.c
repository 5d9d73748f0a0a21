/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fills a newly added keeper. It receives its shard of every pack, computed from k others and the
 * session's tag key, and a freshly encrypted copy of every entry by a known author. No pack or
 * entry body is decrypted. The other keepers' copies are compared first, and a pack or entry about
 * which they disagree is refused (REPAIR-4). Valid objects that it already holds are not sent
 * again, so a killed run resumes.
 */
#include <stdio.h>
#include <stdlib.h>

#include "audit/entry_round.h"
#include "audit/fill_plan.h"
#include "audit/given_up.h"
#include "audit/health_survey.h"
#include "audit/roll_coverage.h"
#include "base/amount.h"
#include "base/message.h"
#include "transfer/findings.h"
#include "transfer/inventory.h"
#include "transfer/ledger_verified.h"
#include "transfer/put.h"

/* ---- packs ---- */

/* Whether it holds this shard already, right: one read, where making it again would take k. */
static bool has_it(struct care *c, struct hands *h, const struct look *l, uint8_t number)
{
    struct sl_shard_id id = { &h->tag_key, l->pack.number, number };

    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object name;
        if (!sl_fill_is_listed(c, &l->pack, number, attempt, &name))
            continue;
        if (sl_keeper_get(h->keepers[c->fill_place], &name, 0, SL_FULL_BYTES, h->other, NULL) ==
                SL_OK &&
            sl_shard_check(h->tags, &id, (struct sl_view){ h->other, SL_FULL_BYTES }, NULL, NULL) ==
                SL_OK)
            return true;
    }
    return false;
}

/* The object in h->other, by the names of its session. */
static sl_rc put(struct care *c, struct hands *h, const struct sl_wrapped_key *names,
                 enum sl_object_kind kind, uint64_t number, uint8_t shard, enum sl_held *ret,
                 struct sl_err *err)
{
    const struct sl_keeper_info *info = &c->in->vault->keepers[c->fill_place];
    const struct sl_view whole = { h->other, sl_object_bytes(kind) };
    struct sl_putting p = { .pieces = &whole,
                            .count = 1,
                            .scratch = { h->other + c->made * SL_FULL_BYTES, SL_KEEPER_SCRATCH },
                            .names = &h->name_key,
                            .keeper = &info->id,
                            .number = number,
                            .shard = shard };

    SL_TRY(sl_keyring_secret(names, &h->name_key.bytes, err));
    sl_object_of(p.names, kind, &info->id, number, shard, 0, &p.name);
    *ret = SL_HELD_TAKEN;
    sl_rc rc = sl_put(h->keepers[c->fill_place], &p, ret, err);
    const enum sl_repair_obstacle obstacle =
        rc == SL_E_REFUSED ? SL_OBSTACLE_CREDENTIALS : SL_OBSTACLE_STORAGE;
    if (rc == SL_E_REFUSED || (rc == SL_OK && *ret == SL_HELD_TAKEN)) { /* it may be read back */
        *ret = sl_care_prove_one(c, h, c->fill_place, &p.name, whole, err);
        rc = sl_copy_matches(*ret) ? SL_OK : *ret == SL_HELD_UNHEARD ? SL_E_RETRY : SL_E_BROKEN;
    }
    if (rc != SL_E_RETRY && rc != SL_E_CANCELLED) /* `status` must not advise what has failed */
        sl_findings_set_obstacle(c->in->journal->findings, c->fill_place,
                                 rc == SL_OK ? SL_OBSTACLE_NONE : obstacle);
    return sl_note(err, rc, _("storing and verifying data at keeper '%s'"), info->alias);
}

static sl_rc fill_pack(struct care *c, struct hands *h, struct look *l, struct sl_err *err)
{
    const struct sl_keeper_info *info = &c->in->vault->keepers[c->fill_place];
    const uint8_t *bytes[SL_KEEPERS_MAX] = { NULL };
    uint8_t number = 0;
    bool given = false;

    if (!sl_shard_of(&l->pack.session, info, &number, &given))
        return sl_fail(
            err, SL_E_USAGE,
            _("an older roll cannot be copied to keeper '%s': this keeper is meant to hold shard "
              "number %u of each pack, but that roll already stores that shard at another keeper"),
            info->alias, info->shard);
    SL_TRY(sl_care_reach(c, h, c->fill_place, err));
    l->sent = !has_it(c, h, l, number);
    if (c->dry_run)
        return SL_OK;
    if (l->sent) {
        l->pack.skip = 1u << c->fill_place;
        SL_TRY(sl_care_prove_pack(c, h, l, err));
        if (l->unbuilt || l->disputed)
            return SL_OK;
        SL_TRY(sl_care_rebuild(h, l, number, h->other, err));
        return put(c, h, &l->pack.names, SL_OBJECT_FULL, l->pack.number, number,
                   &l->got.said[c->fill_place].held, err);
    }
    bytes[c->fill_place] = h->other;
    SL_TRY(sl_gather_prove(c->gather, &l->pack, bytes, l->got.said, err));
    const struct sl_said *said = &l->got.said[c->fill_place];
    if (sl_said_right(said))
        return SL_OK;
    return sl_fail(err, said->held == SL_HELD_UNHEARD ? SL_E_RETRY : SL_E_BROKEN,
                   _("the existing copy at keeper '%s' cannot be verified: %s"), info->alias,
                   said->trouble);
}

static void count_pack(struct care *c, const struct look *l)
{
    const struct sl_pack_run pack = { l->session, l->pack.number, 1 };

    if (l->unbuilt && sl_pack_runs_overlap(&c->given_up, pack)) { /* REPAIR-12 */
        c->left_out++;
        return;
    }
    c->filled->unbuilt += l->unbuilt ? 1 : 0;
    c->filled->disputed += l->disputed ? 1 : 0;
    if (l->unbuilt || l->disputed)
        return;
    if (l->sent && !c->dry_run && sl_care_agreeing(c, l) <= l->pack.session.need)
        c->unconfirmed++;
    c->filled->weak += l->got.said[c->fill_place].held == SL_HELD_MEMORY ? 1 : 0;
    c->filled->shards += l->sent ? 1 : 0;
    c->filled->had_shards += l->sent ? 0 : 1;
    c->filled->bytes += l->sent ? SL_FULL_BYTES : 0;
}

/* ---- entries ---- */

static sl_rc put_slip(struct care *c, const struct sl_journal_entry *e, struct sl_err *err)
{
    struct hands *h = &c->hands[0];
    enum sl_held held = SL_HELD_MEMORY;

    SL_TRY(sl_care_reach(c, h, c->fill_place, err));
    const struct sl_wrapped_key names = sl_session_at(c->in->journal, e->session).names;
    SL_TRY(sl_journal_sound(c->in->journal, err));
    SL_TRY(put(c, h, &names, SL_OBJECT_SLIP, e->number, 0, &held, err));
    c->filled->weak += held == SL_HELD_MEMORY ? 1 : 0;
    return SL_OK;
}

static sl_rc look_for_entry(struct care *c, const struct sl_journal_entry *e, struct sl_err *err)
{
    struct sl_err why = { 0 };
    struct sl_object name;
    struct sl_view bytes;
    struct sl_journal *j = c->in->journal;

    SL_TRY(sl_reporter_go_on(c->in->voice, err));
    sl_rc had = sl_journal_slip_at(j, c->fill_place, e, &j->room, &name, &bytes, &why);
    if (had == SL_E_RETRY || had == SL_E_SYSTEM) /* sent now, it might be stored twice */
        return sl_fail(err, had, _("cannot find out what keeper '%s' already has: %s"),
                       c->in->vault->keepers[c->fill_place].alias, why.text);
    if (had == SL_OK) {
        c->filled->had_slips++;
    } else if (c->dry_run) {
        c->filled->slips++;
        c->filled->bytes += SL_SLIP_BYTES;
    } else {
        sl_table_set_number(&c->lacking, e->index, 1);
    }
    return SL_OK;
}

static bool is_lacking(void *who, const struct sl_journal_entry *e)
{
    return sl_table_number(who, e->index) != 0;
}

static sl_rc fill_entry(struct care *c, void *who, const struct sl_entry_copies *copies,
                        struct sl_err *err)
{
    (void)who;
    if (copies->disputed) { /* a stolen key must not be able to make every fill fail */
        c->filled->disputed_slips += copies->trusted ? 1 : 0;
        return SL_OK;
    }
    const sl_rc rc = sl_journal_reseal(c->in->journal, &copies->entry, c->hands[0].other, err);
    if (rc == SL_E_BROKEN) { /* no keeper returns it any more */
        c->filled->lost++;
        return SL_OK;
    }
    SL_TRY(rc);
    SL_TRY(put_slip(c, &copies->entry, err));
    c->filled->slips++;
    c->filled->bytes += SL_SLIP_BYTES;
    return SL_OK;
}

static sl_rc fill_entries(struct care *c, struct sl_err *err)
{
    const struct sl_journal *j = c->in->journal;
    struct sl_entry_round round = { .to = UINT64_MAX,
                                    .budget = UINT64_MAX,
                                    .wanted = is_lacking,
                                    .visited = fill_entry,
                                    .who = &c->lacking };

    c->lacking = sl_table_of_numbers(j->pager);
    SL_TRY(sl_table_grow(&c->lacking, j->entry_count, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        if (sl_entry_is_maintained(j, &e))
            SL_TRY(look_for_entry(c, &e, err));
    }
    SL_TRY(sl_care_verify_entries(c, &round, err));
    return sl_journal_sound(j, err);
}

/* ---- the whole ---- */

static void warn_unconfirmed(const struct care *c)
{
    char text[400];

    if (c->unconfirmed == 0 || c->in->voice->say == NULL)
        return;
    (void)snprintf(text, sizeof text,
                   _("keeper '%s' received %s that no spare keeper could confirm: the data was "
                     "rebuilt from other keepers, and a forged shard would not have been noticed\n"
                     "  when more keepers are reachable, run: safelight repair"),
                   c->in->vault->keepers[c->fill_place].alias,
                   sl_shards_of(c->unconfirmed, 0).text);
    c->in->voice->say(c->in->voice->who, SL_SAY_WARNING, text);
}

/* Each shard at the keeper has been read back by now, unless its pack could not be rebuilt. */
static void note_coverage(const struct care *c)
{
    const struct sl_roll_coverage more = { .read = 1u << c->fill_place };

    if (c->dry_run || c->filled->unbuilt + c->filled->disputed > 0)
        return;
    for (size_t i = 0; i < sl_journal_believed_rolls(c->in->journal); i++) {
        const struct sl_roll roll = sl_roll_at(c->in->journal, i);
        if (c->left_out == 0 || !sl_roll_is_given_up(c->in->journal, &roll))
            sl_roll_coverage_add(c->in->home, c->in->vault, &roll, more);
    }
}

static void warn_left_out(const struct care *c)
{
    if (c->left_out > 0 && c->in->voice->say != NULL)
        c->in->voice->say(c->in->voice->who, SL_SAY_WARNING,
                          _("rolls that were given up as lost could not be copied in full"));
}

static sl_rc run(struct care *c, struct sl_err *err)
{
    struct sl_filled *f = c->filled;
    struct hands *h = &c->hands[0];
    uint64_t skipped = 0;

    SL_TRY(sl_care_reach(c, h, c->fill_place, err));
    SL_TRY(sl_inventory_read(c->listed, h->keepers[c->fill_place], SL_OBJECT_FULL, err));
    SL_TRY(fill_entries(c, err));
    SL_TRY(sl_care_trusted_packs(c, err));
    SL_TRY(sl_given_up_packs(c->in->journal, &c->given_up, err));
    c->left_out = c->given_up.lost;
    f->unbuilt += c->given_up.lost == 0 ? c->packs.lost : 0;
    SL_TRY(sl_fill_plan(c, &skipped, err));
    f->had_shards += skipped;
    SL_TRY(sl_care_packs(c, err));
    note_coverage(c);
    warn_left_out(c);
    warn_unconfirmed(c);
    if (f->disputed + f->disputed_slips > 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the keepers disagree about %s, so a copy is forged; only the rest was "
                         "sent\n"
                         "  to find the roll and the next step, run: safelight repair"),
                       sl_packs_of(f->disputed, f->disputed_slips).text);
    if (f->unbuilt + f->lost > 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s cannot be rebuilt from the reachable keepers; the rest was sent\n"
                         "  run the command again when more keepers are reachable\n"
                         "  if no keeper has the data, see the next step in: safelight status"),
                       sl_packs_of(f->unbuilt, f->lost).text);
    if (f->weak > 0 && c->in->os->proves_nothing) { /* no other run here would do better */
        char text[600];
        (void)snprintf(
            text, sizeof text,
            _("Windows may have read the data of keeper '%s' from its cache, so the copy on its "
              "disk is not proved: to prove it, run 'safelight check' on Linux"),
            c->in->vault->keepers[c->fill_place].alias);
        c->in->voice->say(c->in->voice->who, SL_SAY_WARNING, text);
        return SL_OK;
    }
    if (f->weak > 0)
        return sl_fail(err, SL_E_UNSAFE,
                       _("everything was sent, but Safelight cannot confirm that it is on a disk, "
                         "because the keeper is on a RAM disk or its cache cannot be bypassed; "
                         "stored files not verified: %llu"),
                       (unsigned long long)f->weak);
    if (!c->dry_run && skipped == 0)
        sl_proved_note(c->in->home, c->in->vault, &c->in->vault->keepers[c->fill_place].id);
    return SL_OK;
}

sl_rc sl_care_fill(const struct sl_care_in *in, size_t place, bool dry_run, struct sl_filled *ret,
                   struct sl_err *err)
{
    const struct sl_inventory_room room = { .home = in->home, .vault = in->vault };
    SL_AUTO_FREE(inventory) *listed = NULL;

    SL_TRY(sl_inventory_new(&room, &listed, err));
    struct care *c = calloc(1, sizeof *c);
    SL_TRY(sl_have(c, err));
    c->task = "fill";
    c->work = fill_pack;
    c->uncached = true;
    c->tell = count_pack;
    c->fill_place = place;
    c->dry_run = dry_run;
    c->filled = ret;
    c->listed = listed;
    sl_rc rc = sl_care_begin(c, in, err);
    if (rc == SL_OK)
        rc = run(c, err);
    sl_table_clear(&c->lacking);
    sl_pack_runs_clear(&c->given_up);
    sl_care_end(c);
    free(c);
    return rc;
}
