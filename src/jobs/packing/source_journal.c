/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which of the journal's rolls a member sends, and in which order, and finds a roll by its
 * name. journal_packs.c lists the packs of each, and journal_shards.c reads them.
 */
#include "packing/source_journal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/decisions.h"
#include "journal/disk_sets.h"
#include "journal/missing_parts.h"
#include "journal/newer_entries.h"
#include "journal/roles.h"
#include "journal/roll_name.h"
#include "journal/untrusted_work.h"
#include "keeper/sets.h"
#include "open_production/sync_journal.h"
#include "packing/journal_early.h"
#include "packing/journal_entries.h"
#include "packing/journal_packs.h"
#include "packing/journal_shards.h"
#include "production/production_state.h"
#include "transfer/findings.h"
#include "update/roll_index.h"

#define MATCHES_SHOWN      4u
#define SMALL_ROLL_DIVISOR 4u

struct journal_source {
    struct sl_source base;
    struct sl_journal *journal;
    struct sl_table indexes; /* for each of base.rolls, its index in the journal */
    struct sl_table packs;   /* the packs of the roll `listed_roll` */
    /* the roll whose packs are cached in `packs`, or SIZE_MAX if there is none */
    size_t listed_roll;
    size_t examined_part; /* the index of the entry that `manifest_in_pack` is of, or SIZE_MAX */
    bool manifest_in_pack;
    uint64_t max_packs; /* of any trusted roll */
    struct sl_journal_shards shards;
    struct sl_mac *id_mac;   /* derives pack ids; a film has millions, but few sessions */
    size_t keyed_session;    /* the session whose name key `id_mac` has, or SIZE_MAX */
    struct sl_id session_id; /* of `keyed_session` */
};

static struct sl_roll get_journal_roll(const struct journal_source *s, size_t roll)
{
    return sl_journal_roll_at(s->journal, sl_table_get_number(&s->indexes, roll));
}

/* ---- listing the rolls ---- */

/* In a locked locker, only its size suggests that a roll is a sound recorder's. */
static bool may_be_sound(const struct journal_source *s, const struct sl_roll *roll)
{
    return roll->locker < 0 && roll->complete && roll->packs <= s->max_packs / SMALL_ROLL_DIVISOR;
}

/* An untrusted roll may be the last work of somebody who was arrested, so it is sent. It may also
 * be a thief's, so it never delays a trusted one. */
static int compare_send_priority(const void *a, const void *b, void *source)
{
    const struct journal_source *s = source;
    const struct sl_roll x = sl_journal_roll_at(s->journal, *(const uint32_t *)a);
    const struct sl_roll y = sl_journal_roll_at(s->journal, *(const uint32_t *)b);

    if (x.revoked != y.revoked)
        return x.revoked ? 1 : -1;
    if (may_be_sound(s, &x) != may_be_sound(s, &y))
        return may_be_sound(s, &x) ? -1 : 1;
    if (x.claimed_time != y.claimed_time)
        return x.claimed_time < y.claimed_time ? -1 : 1;
    const int cmp = strcmp(x.name, y.name);
    return cmp != 0 ? cmp : memcmp(x.last_part_hash, y.last_part_hash, sizeof x.last_part_hash);
}

/* A roll's qualification shows, without the locker's key, whether it holds proxy clips. A roll
 * without one, because it is unfinished or old (BODY-27), is recognised only if its name is
 * readable. */
bool sl_source_holds_proxy_clips(const struct sl_roll *roll)
{
    if (roll->qualification_flags != 0)
        return (roll->qualification_flags & SL_QUALIFIED_PROXIES) != 0;
    return (roll->verdict_flags & SL_VERDICT_NOTHING_SKIPPED) == 0 &&
           sl_is_proxy_roll_name(roll->name);
}

/* A misread roll is better than nothing, until the card has another complete roll. */
static bool is_misread_with_good_successor(const struct sl_journal *j, const struct sl_roll *roll)
{
    struct sl_roll next[2];

    return roll->misread && sl_journal_find_rolls_by_number(j, roll->successor, next) == 1 &&
           next[0].complete && !next[0].misread && !next[0].revoked &&
           !sl_missing_parts_are_given_up(j, &next[0]);
}

static bool begins_with(const struct sl_journal *j, const struct sl_roll *whole,
                        const struct sl_roll *start)
{
    const size_t last = start->part_count - 1;

    return whole->part_count > last &&
           sl_journal_roll_part(j, whole, last).index == sl_journal_roll_part(j, start, last).index;
}

/* If a key was revoked during an offload, the journal has two rolls with one number: the trusted
 * start, and the untrusted whole. Unless the whole was rejected, it carries the start too. */
static bool is_start_of_untrusted_roll(const struct sl_journal *j, const struct sl_roll *start)
{
    if (start->revoked || start->complete)
        return false;
    for (size_t i = sl_journal_trusted_roll_count(j); i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll whole = sl_journal_roll_at(j, i);
        struct sl_roll_decision decision;
        if (begins_with(j, &whole, start) &&
            sl_decision_on_roll(j, &whole, &decision, NULL) == SL_OK && !decision.rejected)
            return true;
    }
    return false;
}

sl_rc sl_source_describe_card(const struct sl_journal *j, const struct sl_roll *roll,
                              struct sl_wrap_roll_facts *ret, struct sl_err *err)
{
    static const struct sl_id no_id;
    struct sl_roll_decision decision = { 0 };

    if (roll->revoked)
        SL_TRY(sl_decision_on_roll(j, roll, &decision, err));
    *ret = (struct sl_wrap_roll_facts){
        .is_card = (roll->revoked || !sl_source_holds_proxy_clips(roll)) &&
                   !is_start_of_untrusted_roll(j, roll),
        /* A locked roll without a verdict has no id, so no code is its own. */
        .is_finished = roll->complete && !sl_id_equal(&roll->id, &no_id),
        .is_trusted = !roll->revoked,
        .is_given_up = decision.rejected || is_misread_with_good_successor(j, roll) ||
                       (!roll->revoked && sl_missing_parts_are_given_up(j, roll))
    };
    return SL_OK;
}

bool sl_source_is_usable_recovery_record(const struct sl_journal *j,
                                         const struct sl_journal_entry *e)
{
    return e->kind == SL_ENTRY_RECOVERY_RECORD && e->trust == SL_TRUST_YES &&
           !sl_journal_is_key_revoked(j, e->fields->author.key);
}

/* The whole clips of an interrupted offload may be all that is left of their card. */
static bool has_only_copy_of_clips(const struct sl_journal *j, const struct sl_roll *roll)
{
    return !roll->revoked && !roll->misread && sl_missing_parts_lacks_only_end(roll) &&
           !sl_missing_parts_has_whole_namesake(j, roll);
}

static sl_rc describe_roll(const struct sl_journal *j, const struct sl_roll *roll,
                           struct sl_source_roll *ret, struct sl_err *err)
{
    SL_TRY(sl_source_describe_card(j, roll, &ret->card, err));
    ret->id = roll->id;
    memcpy(ret->number, roll->number, sizeof ret->number);
    ret->is_proxy = !roll->revoked && sl_source_holds_proxy_clips(roll);
    ret->is_finished = roll->complete;
    ret->only_on_request = ret->card.is_given_up && !has_only_copy_of_clips(j, roll);
    for (size_t i = 0; i < roll->part_count; i++)
        ret->keepers |= sl_journal_roll_part(j, roll, i).held_by;
    /* The disks of other sets have only its entries. */
    ret->keepers &=
        sl_sets_members(j->vault->keepers, j->vault->keeper_count, sl_disk_sets_of_roll(j, roll));
    return sl_journal_packs_count(j, roll, &ret->packs, &ret->has_gaps, err);
}

/* The packing lists show which locked rolls go early, if they were offloaded here. The lists only
 * improve the order, so a member can send without them. */
static void take_early_flags_from_lists(struct journal_source *s)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };
    struct sl_err ignored = { 0 };

    if (s->journal->locked_count == 0 || sl_roll_index_open(s->base.prod->home, s->base.prod->vault,
                                                            false, &index, &ignored) != SL_OK)
        return;
    for (size_t i = 0; i < s->base.roll_count; i++) {
        const struct sl_roll roll = get_journal_roll(s, i);
        for (size_t k = 0; k < index.count && roll.locker < 0 && !roll.revoked; k++)
            s->base.rolls[i].goes_early |=
                index.rolls[k].goes_early && strcmp(index.rolls[k].number, roll.number) == 0;
    }
}

static sl_rc list_rolls(struct journal_source *s, struct sl_err *err)
{
    s->indexes = sl_table_new_numbers(s->journal->pager);
    for (size_t i = 0; i < sl_journal_total_roll_count(s->journal); i++) {
        const struct sl_roll roll = sl_journal_roll_at(s->journal, i);
        if (!roll.revoked && roll.packs > s->max_packs)
            s->max_packs = roll.packs;
        if (!is_start_of_untrusted_roll(s->journal, &roll))
            SL_TRY(sl_table_add_number(&s->indexes, i, err));
    }
    const size_t count = s->indexes.count;
    SL_TRY(sl_table_sort(&s->indexes, compare_send_priority, s, err));
    s->base.rolls = calloc(count + 1, sizeof *s->base.rolls);
    SL_TRY(sl_check_alloc(s->base.rolls, err));
    for (size_t i = 0; i < count; i++) {
        const struct sl_roll roll = get_journal_roll(s, i);
        SL_TRY(describe_roll(s->journal, &roll, &s->base.rolls[i], err));
        SL_TRY(sl_journal_early_judge_roll(&s->base, s->journal, &roll,
                                           &s->base.rolls[i].goes_early, err));
    }
    s->base.roll_count = count;
    take_early_flags_from_lists(s);
    return SL_OK;
}

/* A safe card is at k + 1 keepers of one set. It leaves no trace here if each of them is away, or
 * cannot return its entries. */
static void warn_of_unseen_rolls(struct sl_source *base, const struct sl_journal *j, unsigned set)
{
    const uint32_t members = sl_sets_members(j->vault->keepers, j->vault->keeper_count, set);
    uint32_t absent = 0, unreadable = 0;

    for (size_t i = 0; i < j->keeper_count; i++) {
        absent |= j->keepers[i].unreachable ? 1u << i & ~j->vault->lost : 0;
        unreadable |= j->keepers[i].unrecognised > 0 ? 1u << i : 0;
    }
    absent &= members & ~base->abroad;
    unreadable &= members;
    const bool may_hide_roll = (unsigned)__builtin_popcount(absent | unreadable) > j->vault->need;
    for (size_t i = 0; i < j->keeper_count; i++)
        if (j->keepers[i].lied > 0 || (may_hide_roll && (unreadable >> i & 1) != 0))
            sl_source_warn_of_damaged_keeper(base, i);
    if (may_hide_roll && absent != 0)
        sl_warn(base->sl,
                SL_TAG("keepers-not-packed",
                       .keepers = sl_production_list_keeper_names(j->vault, absent).text),
                _("rolls that only these keepers hold do NOT go into the parcels: %s\n"
                  "  connect them, and run the command again"),
                sl_production_list_keeper_names(j->vault, absent).text);
}

/* The journal knows every pack of its rolls, so this only explains which rolls are not sent. */
static sl_rc report_skipped_rolls(struct sl_source *base, uint64_t *unknown_packs,
                                  struct sl_err *err)
{
    const struct journal_source *s = (struct journal_source *)base;
    const struct sl_vault *v = base->prod->vault;

    for (size_t i = 0; i < base->roll_count; i++) {
        if (!base->rolls[i].only_on_request)
            continue;
        const struct sl_roll roll = get_journal_roll(s, i);
        struct sl_err why = { 0 };
        if (is_misread_with_good_successor(s->journal, &roll))
            (void)sl_fail_as(&why, SL_E_BROKEN, SL_TAG("roll-misread"),
                             _("it is misread, and its card has a later roll"));
        else if (roll.revoked)
            (void)sl_fail_as(&why, SL_E_REFUSED, SL_TAG("roll-untrusted"), _("it is blocked"));
        else
            (void)sl_fail_as(&why, SL_E_MISSING, SL_TAG("roll-given-up"),
                             _("it was given up as lost"));
        sl_warn(base->sl, SL_TAG("roll-not-packed", .roll = roll.number, .cause = &why),
                _("roll %s is packed only if you name it: %s"), roll.number, why.text);
    }
    /* A full set's entries were copied to the next set, and a spare set has no rolls. */
    for (unsigned set = 1; set <= sl_sets_newest(v->keepers, v->keeper_count); set++)
        if (((v->full_sets | v->spare_sets) >> set & 1) == 0)
            warn_of_unseen_rolls(base, s->journal, set);
    *unknown_packs = 0;
    return sl_journal_io_status(s->journal, err);
}

static sl_rc describe_entries(struct sl_source *base, sl_source_entry_fn *each, void *ctx,
                              struct sl_err *err)
{
    const struct journal_source *s = (struct journal_source *)base;

    return sl_journal_entries_describe(s->journal, &s->indexes, each, ctx, err);
}

/* ---- finding a roll by its name ---- */

struct matches {
    size_t count, last;
    char numbers[(size_t)MATCHES_SHOWN * SL_ROLL_NUMBER_TEXT + sizeof " ..."];
};

static struct matches find_rolls_matching_name(const struct journal_source *s, const char *typed,
                                               bool only_on_request)
{
    struct matches found = { 0 };

    for (size_t i = 0; i < s->base.roll_count; i++) {
        const struct sl_roll roll = get_journal_roll(s, i);
        const size_t len = strlen(found.numbers);
        if (s->base.rolls[i].only_on_request != only_on_request ||
            !sl_roll_name_matches(s->journal, &roll, typed))
            continue;
        if (found.count <= MATCHES_SHOWN)
            (void)snprintf(found.numbers + len, sizeof found.numbers - len, " %s",
                           found.count < MATCHES_SHOWN ? roll.number : "...");
        found.count++;
        found.last = i;
    }
    return found;
}

static sl_rc find_roll(struct sl_source *base, const char *typed, size_t *ret, struct sl_err *err)
{
    const struct journal_source *s = (struct journal_source *)base;
    struct matches found = find_rolls_matching_name(s, typed, false);

    if (found.count == 0)
        found = find_rolls_matching_name(s, typed, true);
    SL_TRY(sl_journal_io_status(s->journal, err));
    /* Choosing one of them could leave the card's newest clips behind. */
    if (found.count > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("several rolls are called '%s'\n"
                         "  give the numbers of those that you mean:%s"),
                       sl_printable(typed).text, found.numbers);
    if (found.count == 1) {
        *ret = found.last;
        return SL_OK;
    }
    (void)sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found"),
                     s->journal->locked_count > 0
                         ? _("this key folder knows of no roll '%s'\n"
                             "  if its locker is locked, give its number; to list the rolls: "
                             "safelight status")
                         : _("this key folder knows of no roll '%s'\n"
                             "  to list the rolls: safelight status"),
                     sl_printable(typed).text);
    return sl_set_error_kind(err, SL_E_MISSING, "no-roll");
}

sl_rc sl_source_find_journal_roll(const struct sl_source *source, const struct sl_roll *roll,
                                  size_t *ret, struct sl_err *err)
{
    const struct journal_source *s = (const struct journal_source *)source;

    for (size_t i = 0; i < source->roll_count; i++) {
        const struct sl_roll listed = get_journal_roll(s, i);
        if (listed.index == roll->index || begins_with(s->journal, &listed, roll)) {
            *ret = i;
            return sl_journal_io_status(s->journal, err);
        }
    }
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("not-all-packed"),
                      _("a part of roll %s is no longer known here"), roll->number);
}

/* ---- locating and reading a roll's packs ---- */

static sl_rc cache_pack_list_of_roll(struct journal_source *s, size_t roll, struct sl_err *err)
{
    if (s->listed_roll != roll) {
        const struct sl_roll wanted = get_journal_roll(s, roll);
        s->listed_roll = SIZE_MAX;
        SL_TRY(sl_journal_packs_list(s->journal, &wanted, &s->packs, err));
        s->listed_roll = roll;
    }
    return SL_OK;
}

static sl_rc locate_pack(struct journal_source *s, size_t roll, uint64_t index,
                         struct sl_pack_ref *ret, struct sl_err *err)
{
    struct sl_journal_pack pack;

    SL_TRY(cache_pack_list_of_roll(s, roll, err));
    sl_table_get(&s->packs, (size_t)index, &pack);
    const struct sl_journal_session session = sl_journal_session_at(s->journal, pack.session);
    *ret = sl_journal_make_pack_ref(&session, pack.number);
    return sl_journal_io_status(s->journal, err);
}

/* The id is a name for the pack, derived with the session's key in the place of a keeper's id.
 * The name key alone would not do, because another session can copy it (SESSION-8). */
static sl_rc get_pack_id(struct sl_source *base, size_t roll, uint64_t index, struct sl_id *ret,
                         struct sl_err *err)
{
    struct journal_source *s = (struct journal_source *)base;
    struct sl_journal_pack pack;
    struct sl_object name;

    SL_TRY(cache_pack_list_of_roll(s, roll, err));
    sl_table_get(&s->packs, (size_t)index, &pack);
    if (s->keyed_session != pack.session) {
        const struct sl_journal_session session = sl_journal_session_at(s->journal, pack.session);
        SL_TRY(sl_journal_io_status(s->journal, err));
        sl_keyring_unwrap_as_mac_key(s->id_mac, &session.name_key);
        memcpy(s->session_id.bytes, session.summary.session, sizeof s->session_id.bytes);
        s->keyed_session = pack.session;
    }
    sl_object_derive_name_with_mac(s->id_mac, SL_OBJECT_SHARD, &s->session_id, pack.number, 0, 0,
                                   &name);
    memcpy(ret->bytes, name.name, sizeof ret->bytes);
    return sl_journal_io_status(s->journal, err);
}

static size_t part_of_pack(const struct journal_source *s, uint64_t index)
{
    struct sl_journal_pack pack;

    sl_table_get(&s->packs, (size_t)index, &pack);
    return pack.part;
}

static int compare_parts(const void *a, const void *b, void *)
{
    const struct sl_journal_pack *x = a, *y = b;

    return (x->part > y->part) - (x->part < y->part);
}

static sl_rc find_manifest_pack(struct sl_source *base, size_t roll, uint64_t index, uint64_t *ret,
                                struct sl_err *err)
{
    struct journal_source *s = (struct journal_source *)base;
    const struct sl_roll wanted = get_journal_roll(s, roll);

    SL_TRY(cache_pack_list_of_roll(s, roll, err));
    const size_t number = part_of_pack(s, index);
    const struct sl_journal_entry part = sl_journal_roll_part(s->journal, &wanted, number);
    if (s->examined_part != part.index)
        s->manifest_in_pack = sl_journal_packs_hold_manifest(s->journal, &part);
    s->examined_part = part.index;
    *ret = index;
    if (s->manifest_in_pack) {
        const struct sl_journal_pack next = { .part = number + 1 };
        *ret = sl_table_lower_bound(&s->packs, &next, compare_parts, NULL) - 1;
    }
    return sl_journal_io_status(s->journal, err);
}

/* A part's own packs follow those that it reuses. */
static sl_rc find_part(struct sl_source *base, size_t roll, size_t number,
                       struct sl_source_part *ret, struct sl_err *err)
{
    struct journal_source *s = (struct journal_source *)base;
    const struct sl_roll wanted = get_journal_roll(s, roll);
    struct sl_journal_part_place place;

    SL_TRY(sl_journal_packs_find_part(s->journal, &wanted, number, &place, err));
    SL_TRY(cache_pack_list_of_roll(s, roll, err));
    const struct sl_journal_pack next = { .part = place.position + 1 };
    const size_t end = sl_table_lower_bound(&s->packs, &next, compare_parts, NULL);
    if (end >= place.pack_count)
        *ret = (struct sl_source_part){ end - place.pack_count, place.pack_count };
    return sl_journal_io_status(s->journal, err);
}

static sl_rc read_pack(struct sl_source *base, size_t roll, uint64_t index,
                       sl_source_shard_fn *each, void *ctx, struct sl_err *err)
{
    struct journal_source *s = (struct journal_source *)base;
    struct sl_pack_ref pack = { 0 };

    SL_TRY(locate_pack(s, roll, index, &pack, err));
    return sl_journal_shards_read(&s->shards, roll, pack, each, ctx, err);
}

/* ---- opening and freeing the source that reads the journal ---- */

static void free_source(struct sl_source *base)
{
    struct journal_source *s = (struct journal_source *)base;

    sl_buf_clear(&base->excess_names);
    sl_journal_shards_clear(&s->shards);
    sl_mac_free(s->id_mac);
    sl_table_clear(&s->packs);
    sl_table_clear(&s->indexes);
    sl_journal_free(s->journal);
}

static const struct sl_source_kind JOURNAL_KIND = { .find_roll = find_roll,
                                                    .describe_entries = describe_entries,
                                                    .get_pack_id = get_pack_id,
                                                    .find_manifest_pack = find_manifest_pack,
                                                    .find_part = find_part,
                                                    .read_pack = read_pack,
                                                    .count_unknown_packs = report_skipped_rolls,
                                                    .free = free_source };

struct sl_journal *sl_source_get_journal(const struct sl_source *source)
{
    return source->kind == &JOURNAL_KIND ? ((const struct journal_source *)source)->journal : NULL;
}

sl_rc sl_source_open_from_journal(struct sl *sl, struct sl_production *prod, struct sl_source **ret,
                                  struct sl_err *err)
{
    struct journal_source *s = calloc(1, sizeof *s);

    SL_TRY(sl_check_alloc(s, err));
    *s = (struct journal_source){ .base = { .kind = &JOURNAL_KIND, .sl = sl, .prod = prod },
                                  .listed_roll = SIZE_MAX,
                                  .examined_part = SIZE_MAX,
                                  .keyed_session = SIZE_MAX };
    SL_AUTO_FREE(source) *source = &s->base;
    SL_TRY(sl_mac_new(&s->id_mac, err));
    SL_TRY(sl_production_sync_journal(sl, prod, false, &s->journal, err));
    s->shards = (struct sl_journal_shards){ .source = source, .journal = s->journal };
    source->lacks_entries =
        s->journal->missing > sl_findings_given_up_entry_count(s->journal->findings);
    if (sl_newer_entries_affect_health(s->journal))
        (void)sl_newer_entries_fail(s->journal, &source->newer);
    SL_TRY(list_rolls(s, err));
    SL_TRY(sl_untrusted_work_list_excess_names(s->journal, &source->excess_names,
                                               &source->omits_undecided, err));
    if (source->omits_undecided)
        sl_untrusted_work_warn_not_copied(&prod->reporter);
    *ret = SL_TAKE(source);
    return SL_OK;
}
