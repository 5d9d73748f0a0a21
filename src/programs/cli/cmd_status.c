/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight status: reports on keepers, trustees, rolls and the journal: what is safe, what is not,
 * and which losses the production would survive.
 */
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "cli/cmd.h"
#include "cli/find_keys.h"
#include "cli/health_line.h"
#include "cli/offload_json.h"
#include "cli/replies.h"
#include "cli/status_copies.h"
#include "cli/status_keepers.h"
#include "cli/status_parcels.h"
#include "cli/work_output.h"
#include "sandbox/confine.h"

#define UNTRUSTED_ROLLS_PRINTED 20u

const char *sl_cmd_status_help(void)
{
    return _("show what is safe, and which losses it would survive\n"
             "\n"
             "Shows each keeper, what a raid would take, and what to do next. This is not\n"
             "permission to format a card: for that verdict, name the card's roll.\n"
             "\n"
             "example: safelight status\n"
             "example: safelight status camera/A001\n"
             "\n"
             "usage: safelight status [--all | --known] [--kit FILE] [ROLL]\n"
             "\n"
             "Connected keepers are spot-checked, and a disk that is elsewhere is shown as it\n"
             "was last seen. The last line is the health: good, unknown, weak, damaged or\n"
             "disputed. A kit sees only its own rolls, and no health.\n"
             "\n"
             "With ROLL (camera/A001, or the roll number), status repeats the latest verdict\n"
             "of offload or check on that roll's card, updated with any copies verified since.\n"
             "Every entry is verified again, but no shard is read. Exit 0: safe to format; 7:\n"
             "not yet, or only safelight check can tell.\n"
             "\n"
             "      --all        fetch every list and read every entry\n"
             "      --known      answer at once, without the journal, its rolls or the health\n"
             "      --kit FILE   show the status of this kit (see safelight-kit)\n"
             "  -v, --verbose    also show every roll, every raid, and the trustees\n");
}

/* Landlock, a Linux sandbox, matters only if at least one keeper is a server. */
static bool needs_landlock_warning(const struct sl_status *s)
{
    for (unsigned i = 0; i < s->keeper_count; i++)
        if (strcmp(s->lines[i].kind, "folder") != 0)
            return sl_landlock_is_missing();
    return false;
}

static void print_trustees(struct sl_cli_out *o, const struct sl_status *s)
{
    bool in_full = o->verbose || s->accepted < s->trustee_count;

    for (unsigned i = 0; i < s->trustee_count; i++)
        in_full |= s->trustees[i].lied;
    if (s->quorum > 0 && in_full) {
        sl_cli_print(o, _("trustees: %u of %u have accepted%s\n"), s->accepted, s->trustee_count,
                     s->test_unlocked && !s->successors
                         ? _("; together they have unlocked the test locker")
                         : "");
        sl_cli_print_quorum(o, s->quorum, s->trustee_count);
    }
    for (unsigned i = 0; i < s->trustee_count && in_full; i++) {
        const struct sl_status_trustee *t = &s->trustees[i];
        sl_cli_print(o, "  %-16s %s\n", sl_cli_escape(t->alias).text,
                     t->lied       ? _("gave an invalid answer, which does not prove their share")
                     : t->accepted ? _("has accepted")
                                   : _("has not accepted yet"));
    }
    for (unsigned i = 0; i < s->torn_count; i++)
        sl_cli_print(o,
                     _("  '%s' HANDED OVER TO TWO SETS OF NEW TRUSTEES; both sets may be able to "
                       "unlock lockers\n"
                       "  call all of them, and propose new trustees: safelight motion trustees\n"),
                     sl_cli_escape(s->torn[i]).text);
    if (s->requests > 0)
        sl_cli_print(o, _("pending requests: %u\n"), s->requests);
}

/* Prints one line for each kind of problem that was found in the journal. */
static void print_journal_problems(struct sl_cli_out *o, const struct sl_status *s)
{
    if (s->missing_entries > 0)
        sl_cli_print_wrapped(
            o,
            N_("  %llu journal entry is missing: a member saw it, but no keeper returns it\n",
               "  %llu journal entries are missing: a member saw them, but no keeper returns "
               "them\n",
               s->missing_entries),
            (unsigned long long)s->missing_entries);
    if (s->untrusted > 0)
        sl_cli_print(o,
                     N_("  %llu journal entry is untrusted (see: safelight entry list)\n",
                        "  %llu journal entries are untrusted (see: safelight entry list)\n",
                        s->untrusted),
                     (unsigned long long)s->untrusted);
    if (s->convicted > 0)
        sl_cli_print(o,
                     N_("  %llu run of Safelight signed two conflicting journal entries with the "
                        "same number (untrusted)\n",
                        "  %llu runs of Safelight signed two conflicting journal entries with the "
                        "same number (untrusted)\n",
                        s->convicted),
                     (unsigned long long)s->convicted);
    if (s->over_sessions > 0)
        sl_cli_print_wrapped(
            o,
            N_("  one key has written too much to the journal, as a thief might: the "
               "entries of %llu command are ignored; most are by %s\n",
               "  one key has written too much to the journal, as a thief might: the "
               "entries of %llu commands are ignored; most are by %s\n",
               s->over_sessions),
            (unsigned long long)s->over_sessions, s->over_by);
    if (s->unknown_entries > 0)
        sl_cli_print(o,
                     N_("  %llu journal entry of a kind that this version does not know\n",
                        "  %llu journal entries of kinds that this version does not know\n",
                        s->unknown_entries),
                     (unsigned long long)s->unknown_entries);
    if (s->foreign_entries > 0)
        sl_cli_print(o,
                     N_("  %llu journal entry cannot be decrypted\n",
                        "  %llu journal entries cannot be decrypted\n", s->foreign_entries),
                     (unsigned long long)s->foreign_entries);
}

/* Returns a sentence that says how many of the keepers with the complete roll may be lost without
 * losing the roll. */
static struct sl_cli_safe_text describe_tolerated_keeper_losses(const struct sl_status_roll *r,
                                                                unsigned need)
{
    struct sl_cli_safe_text shown;

    /* The roll may still be restorable, because each keeper may lack different shards. */
    if ((unsigned)__builtin_popcount(r->full) < need)
        (void)snprintf(shown.text, sizeof shown.text, "%s",
                       _("too few keepers have this roll; to see what is left: safelight check"));
    else if (r->may_be_lost == 0)
        (void)snprintf(shown.text, sizeof shown.text, "%s",
                       _("no keeper is spare: if one is lost, this roll could be lost too"));
    else
        (void)snprintf(shown.text, sizeof shown.text,
                       _("any %u of these keepers may be lost without losing the roll"),
                       r->may_be_lost);
    return shown;
}

/* A status and its rolls. Both pointers are valid only during show_status(). */
struct status_view {
    const struct sl_status *status;
    const struct sl_status_rolls *rolls;
};

struct roll_details {
    struct sl_status_roll summary;
    struct sl_unplugged unplugged;
    struct sl_roll_health health;
    struct sl_roll_holders holders;
    struct sl_status_parcels parcels;
    bool misread;
    bool may_be_in_parcels; /* Too few keepers have it, and a received copy is connected. */
    bool has_proxies;       /* The keepers list enough shards to restore this roll's proxy clips. */
};

/* Rolls are sorted by name, so the roll NAME-proxies is among the following rolls whose names begin
 * with NAME. */
static sl_rc load_roll_details(struct status_view view, size_t index, struct roll_details *ret,
                               struct sl_err *err)
{
    const struct sl_status_roll *r = &ret->summary;
    char proxy_name[sizeof r->roll + sizeof SL_PROXIES_SUFFIX];
    struct sl_status_roll next;

    SL_TRY(sl_status_roll_at(view.rolls, index, &ret->summary, err));
    SL_TRY(sl_status_roll_unplugged(view.rolls, index, &ret->unplugged, err));
    SL_TRY(sl_status_roll_health(view.rolls, index, &ret->health, err));
    SL_TRY(sl_status_roll_holders(view.rolls, index, &ret->holders, err));
    SL_TRY(sl_status_roll_misread(view.rolls, index, &ret->misread, err));
    SL_TRY(sl_status_parcels_at(view.rolls, index, &ret->parcels, err));
    ret->may_be_in_parcels = sl_status_has_received_copy(view.rolls) &&
                             (unsigned)__builtin_popcount(r->full) < view.status->need;
    ret->has_proxies = false;
    (void)snprintf(proxy_name, sizeof proxy_name, "%s" SL_PROXIES_SUFFIX, r->roll);
    while (r->readable && ++index < view.status->roll_count) {
        SL_TRY(sl_status_roll_at(view.rolls, index, &next, err));
        if (strcmp(next.locker, r->locker) != 0 ||
            strncmp(next.roll, r->roll, strlen(r->roll)) != 0)
            break;
        ret->has_proxies |=
            strcmp(next.roll, proxy_name) == 0 && next.keepers_full >= view.status->need;
    }
    return SL_OK;
}

static void print_roll_copies(struct sl_cli_out *o, const struct sl_status *s,
                              const struct roll_details *roll)
{
    const struct sl_status_roll *r = &roll->summary;
    const struct sl_roll_holders *at = &roll->holders;
    const uint32_t holders = at->verified | at->copied, elsewhere = holders & ~s->here;
    char name[2 * sizeof(struct sl_cli_safe_text)];

    (void)snprintf(name, sizeof name, "%s/%s", sl_cli_escape(r->locker).text,
                   sl_cli_escape(r->roll).text);
    sl_cli_print_wrapped(o, _("    %s: %s; %u of %u keepers list all of this roll; %s\n"),
                         r->readable ? name : _("this key folder cannot read it"),
                         r->whole ? _("complete") : _("incomplete"), r->keepers_full,
                         (unsigned)__builtin_popcount(holders | at->lacking | at->unknown),
                         roll->may_be_in_parcels
                             ? _("to see what has arrived in parcels: safelight receive FROM TO")
                         : elsewhere != 0 && (unsigned)__builtin_popcount(holders) >= s->need
                             ? _("others are not plugged in")
                             : describe_tolerated_keeper_losses(r, s->need).text);
    if (elsewhere != 0)
        sl_cli_print_wrapped(o, _("    elsewhere, as last seen, on: %s\n"),
                             sl_status_keepers_names(s, elsewhere).text);
    if (at->lacking != 0)
        sl_cli_print_wrapped(o, _("    missing or incomplete on: %s\n"),
                             sl_status_keepers_names(s, at->lacking).text);
    if (at->unknown != 0)
        sl_cli_print_wrapped(o, _("    not known to be on: %s\n"),
                             sl_status_keepers_names(s, at->unknown).text);
}

/* The first line has the facts that everybody can see without the locker's key: number, date, size
 * and author. The later lines show what the keepers list. */
static void print_roll(struct sl_cli_out *o, const struct sl_status *s,
                       const struct roll_details *roll)
{
    const struct sl_status_roll *r = &roll->summary;
    const unsigned labelled_disks =
        roll->unplugged.card ? roll->unplugged.labelled_disks : roll->holders.declared_disks;

    sl_cli_print_wrapped(
        o, r->max_bytes > 0 ? _("  %s: %s, up to %s, by %s: %s\n") : _("  %s: %s, %s, by %s: %s\n"),
        r->number, sl_cli_format_local_time(r->claimed).text,
        sl_amount_format_bytes(r->max_bytes > 0 ? r->max_bytes : r->bytes).text,
        sl_cli_person(r->author[0] != '\0' ? r->author : _("unknown key")).text,
        roll->misread                     ? _("misread")
        : roll->holders.kept              ? _("kept")
        : roll->holders.safe_as_last_seen ? _("safe")
                                          : _("not safe yet"));
    if (roll->unplugged.card)
        sl_cli_print_wrapped(
            o, "%s",
            _("    only if its card and disks were really unplugged, and the card is "
              "one drive; Safelight has not checked that\n"));
    if (roll->unplugged.clips_not_needed)
        sl_cli_print_wrapped(o, "%s", _("    only if its empty or missing clips are not needed\n"));
    if (labelled_disks > 0)
        sl_cli_print(o,
                     N_("    only if %u disk is what you said in the keeper's settings\n"
                        "    (device=, primarycache=); Safelight has not checked that\n",
                        "    only if %u disks are what you said in the keepers' settings\n"
                        "    (device=, primarycache=); Safelight has not checked that\n",
                        labelled_disks),
                     labelled_disks);
    print_roll_copies(o, s, roll);
    for (unsigned i = 0; i < s->keeper_count; i++)
        if ((roll->health.distrusted >> i & 1) != 0 && !s->keepers[i].lost)
            sl_cli_print_wrapped(
                o, _("    not counted: the copy at keeper '%s' is damaged or disputed\n"),
                sl_cli_escape(s->keepers[i].alias).text);
    if (roll->health.given_up)
        sl_cli_print_wrapped(
            o, "%s",
            _("    given up as beyond repair: the film's health rating does not count "
              "this roll\n"));
    if ((unsigned)__builtin_popcount(roll->holders.verified | roll->holders.copied) < s->need &&
        roll->has_proxies && roll->health.level < SL_HEALTH_DAMAGED)
        sl_cli_print(o, "%s",
                     _("    all its proxy clips (low-resolution copies) have arrived; the "
                       "originals have not yet\n"));
    sl_status_parcels_print_roll(o, &roll->parcels);
}

/* Proxy clips are written after the read-back, so they are often only copied. The last line counts
 * the rolls that were given up. */
static bool needs_attention(const struct roll_details *r)
{
    return !r->health.given_up &&
           (r->misread || !r->summary.whole || r->health.level >= SL_HEALTH_DAMAGED ||
            r->health.distrusted != 0 ||
            !(r->holders.safe_as_last_seen || r->holders.kept || r->parcels.is_proxy));
}

static sl_rc print_rolls(struct sl_cli_out *o, struct status_view view, struct sl_err *err)
{
    const struct sl_status *s = view.status;

    if (s->locked_parts > 0 && o->verbose)
        sl_cli_print(o,
                     _("some rolls are in lockers that are locked here (parts of rolls: %llu)\n"),
                     (unsigned long long)s->locked_parts);
    if (s->roll_count + s->locked_parts + s->revoked_count == 0 && o->verbose)
        sl_cli_print(o, "%s", _("no rolls\n"));
    for (size_t i = 0, printed = 0; i < s->roll_count; i++) {
        struct roll_details r;
        SL_TRY(load_roll_details(view, i, &r, err));
        if (!o->verbose && !needs_attention(&r))
            continue;
        if (printed++ == 0)
            sl_cli_print(
                o, "%s",
                _("rolls (to see whether a card is safe to format: safelight status NUMBER):\n"));
        print_roll(o, s, &r);
    }
    return SL_OK;
}

static sl_rc print_rolls_by_revoked_keys(struct sl_cli *c, struct status_view view,
                                         struct sl_err *err)
{
    const struct sl_status *s = view.status;
    struct sl_cli_out *o = &c->out;

    if (s->revoked_count > 0)
        sl_cli_print_wrapped(
            o, "%s",
            _("rolls of a blocked key that are not trusted, from its owner or from a thief\n"
              "  the owner may have been told that the card is safe to format: ask the crew\n"));
    for (size_t i = 0; i < s->revoked_count; i++) {
        if (i == UNTRUSTED_ROLLS_PRINTED && !o->verbose) {
            sl_cli_print(o, _("  more rolls, printed only with --verbose: %zu\n"),
                         s->revoked_count - i);
            break;
        }
        struct sl_revoked_roll r;
        struct sl_status_parcels parcels;
        bool misread = false;
        SL_TRY(sl_status_parcels_at(view.rolls, s->roll_count + i, &parcels, err));
        SL_TRY(sl_status_roll_misread(view.rolls, s->roll_count + i, &misread, err));
        SL_TRY(sl_status_revoked_at(view.rolls, i, &r, err));
        struct sl_cli_safe_text locker = sl_cli_escape(r.is.locker),
                                roll = sl_cli_escape(r.is.roll);
        sl_cli_print(o, _("  %s%s%s: %s, by '%s', %s\n"), locker.text, r.is.readable ? "/" : "",
                     roll.text,
                     misread      ? _("misread")
                     : r.is.whole ? _("complete")
                                  : _("incomplete"),
                     sl_cli_escape(r.is.author[0] != '\0' ? sl_message_key_owner(r.is.author, true)
                                                          : _("unknown key"))
                         .text,
                     sl_cli_format_local_time(r.claimed).text);
        if (r.rejected)
            sl_cli_print(
                o, "%s",
                _("    blocked; if it is the crew's after all: safelight confirm --rejected\n"));
        if (r.entry[0] == '\0')
            sl_cli_print(o, "%s",
                         _("    no reachable keeper has the beginning of this roll, so it cannot "
                           "be marked as trusted now\n"));
        sl_status_parcels_print_roll(o, &parcels);
    }
    return SL_OK;
}

static void print_production(struct sl_cli_out *o, const struct sl_status *s,
                             const struct sl_rotation *rotation)
{
    if (rotation->set > 1 || rotation->next_set != 0)
        sl_cli_print_wrapped(o,
                             _("production '%s': set %u of disks is in use; keepers of its set "
                               "that a roll needs: %u; lockers: %u\n"),
                             sl_cli_escape(s->production).text, rotation->set, s->need,
                             s->locker_count);
    else
        sl_cli_print(
            o,
            N_("production '%s': any %u of %u keepers is enough to restore it; lockers: %u\n",
               "production '%s': any %u of %u keepers are enough to restore it; lockers: %u\n",
               s->need),
            sl_cli_escape(s->production).text, s->need, sl_cli_count_keepers_not_lost(s),
            s->locker_count);
}

static void print_kit_notice(struct sl_cli_out *o, enum sl_kit_state state)
{
    const char *const notices[] = {
        [SL_KIT_STATE_STOLEN] = _("This kit is out of date: a stolen key could read its new cards. "
                                  "Call the administrator for a new kit.\n"),
        [SL_KIT_STATE_REVOKED] = _("This kit is blocked, so it calls no card safe. Call the "
                                   "administrator for a new kit.\n"),
        [SL_KIT_STATE_FULL] = _("This kit is out of date: the film continues on new disks. Use the "
                                "new kit, or call the administrator for one.\n"),
    };

    if (state != SL_KIT_STATE_CURRENT)
        sl_cli_print_wrapped(o, "%s", notices[state]);
}

static void print_unfinished_work(struct sl_cli *c, const struct sl_status *s, bool needs_new_kit)
{
    struct sl_cli_out *o = &c->out;

    if (o->verbose)
        sl_cli_print_wrapped(
            o,
            N_("waiting to be sent: %llu object; rolls started here and not yet safe: %u\n",
               "waiting to be sent: %llu objects; rolls started here and not yet safe: %u\n",
               s->waiting_objects),
            (unsigned long long)s->waiting_objects, s->unfinished);
    else if (s->unfinished > 0)
        sl_cli_print_wrapped(o,
                             needs_new_kit
                                 ? _("Offloads started here and not yet safe: %u. Do not format "
                                     "their cards: back each up again with the new kit.\n")
                                 : _("Offloads started here and not yet safe: %u. Do not format "
                                     "their cards: put each in, and run the same offload again.\n"),
                             s->unfinished);
    for (unsigned i = 0; i < s->unfinished; i++) {
        char time[24], command[SL_CLI_COMMAND_BYTES];
        (void)snprintf(time, sizeof time, "%lld", (long long)s->unfinished_times[i]);
        sl_cli_format_suggested_command(c, "offload --forget-at ", time, command);
        sl_cli_print_wrapped(o, _("  if the card of %s is gone, or was backed up again: %s\n"),
                             sl_cli_format_local_time(s->unfinished_times[i]).text, command);
    }
}

static sl_rc print_status(struct sl_cli *c, struct status_view view, struct sl_err *err)
{
    const struct sl_status *s = view.status;
    const enum sl_kit_state kit_state = sl_status_get_disks(view.rolls)->kit_state;
    struct sl_cli_out *o = &c->out;

    print_kit_notice(o, kit_state);
    if (o->verbose)
        print_production(o, s, &sl_status_get_disks(view.rolls)->rotation);
    sl_status_copies_print_headline(o, view.rolls);
    sl_status_parcels_print_count(o, view.rolls);
    sl_status_keepers_print(o, s, view.rolls);
    sl_cli_print_raid_outlook(c, s, view.rolls);
    print_trustees(o, s);
    sl_cli_warn_if_only_key(c, s->only_key);
    if (needs_landlock_warning(s))
        sl_cli_print_wrapped(
            o, "%s",
            _("this system lacks Landlock, so server names are looked up outside the sandbox\n"
              "  backups still work; for this protection, use a Linux kernel with Landlock\n"));
    if (sl_status_get_disks(view.rolls)->known_only) {
        sl_cli_print_wrapped(o, "%s",
                             _("the journal was not read, so only the rolls that were offloaded "
                               "with this key folder are counted\n"));
    } else if (s->can_read) {
        SL_TRY(print_rolls(o, view, err));
        SL_TRY(print_rolls_by_revoked_keys(c, view, err));
        if (o->verbose)
            sl_cli_print(o, _("journal: entries %llu, written in %llu runs of Safelight\n"),
                         (unsigned long long)s->entries, (unsigned long long)s->sessions);
    } else {
        if (o->verbose)
            sl_cli_print(o, "%s",
                         _("this key folder is write-only, so it cannot read the journal\n"));
        SL_TRY(sl_status_parcels_print_offloaded_here(o, view.rolls, err));
    }
    print_journal_problems(o, s);
    print_unfinished_work(c, s, kit_state != SL_KIT_STATE_CURRENT);
    return SL_OK;
}

static void write_roll_json(struct sl_json_writer *writer, const struct sl_status_roll *r)
{
    sl_cli_json_name(writer, "locker", "locker64", r->locker);
    sl_cli_json_name(writer, "roll", "roll64", r->roll);
    sl_json_put_string(writer, "number", r->number);
    sl_cli_json_name(writer, "author", "author64", r->author);
    sl_json_put_bool(writer, "whole", r->whole);
    sl_json_put_bool(writer, "readable", r->readable);
    sl_json_put_u64(writer, "parts", r->parts);
    sl_json_put_u64(writer, "packs", r->packs);
}

static sl_rc write_rolls_json(struct sl_json_writer *writer, struct status_view view,
                              struct sl_err *err)
{
    struct roll_details r;
    sl_rc rc = SL_OK;

    sl_json_begin_array(writer, "rolls");
    for (size_t i = 0;
         i < view.status->roll_count && (rc = load_roll_details(view, i, &r, err)) == SL_OK; i++) {
        sl_json_begin_object(writer, NULL);
        write_roll_json(writer, &r.summary);
        sl_json_put_u64(writer, "keepers_full", r.summary.keepers_full);
        sl_json_put_u64(writer, "may_be_lost", r.summary.may_be_lost);
        sl_json_put_i64(writer, "claimed", r.summary.claimed);
        sl_json_put_u64(writer, "bytes", r.summary.bytes);
        sl_json_put_u64(writer, "at_most", r.summary.max_bytes);
        sl_json_put_bool(writer, "safe_by_lists", r.summary.safe_by_lists);
        sl_json_put_bool(writer, "kept", r.summary.kept);
        sl_json_put_u64(writer, "said_disks", r.summary.declared_disks);
        sl_cli_unplugged_json(writer, &r.unplugged);
        if (r.misread)
            sl_json_put_bool(writer, "misread", true);
        sl_json_put_bool(writer, "small_copies", r.has_proxies);
        sl_status_parcels_delivery_json(writer, &r.parcels);
        sl_status_keepers_holders_json(writer, view.status, &r.holders);
        sl_cli_health_roll_json(writer, &r.health, view.status->keeper_count);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    return rc;
}

static sl_rc write_revoked_rolls_json(struct sl_json_writer *writer, struct status_view view,
                                      struct sl_err *err)
{
    struct sl_revoked_roll r;
    sl_rc rc = SL_OK;

    sl_json_begin_array(writer, "revoked_rolls");
    for (size_t i = 0; i < view.status->revoked_count &&
                       (rc = sl_status_revoked_at(view.rolls, i, &r, err)) == SL_OK;
         i++) {
        struct sl_status_parcels parcels;
        bool misread = false;
        rc = sl_status_roll_misread(view.rolls, view.status->roll_count + i, &misread, err);
        if (rc == SL_OK)
            rc = sl_status_parcels_at(view.rolls, view.status->roll_count + i, &parcels, err);
        if (rc != SL_OK)
            break;
        sl_json_begin_object(writer, NULL);
        write_roll_json(writer, &r.is);
        if (misread)
            sl_json_put_bool(writer, "misread", true);
        sl_json_put_i64(writer, "claimed", r.claimed);
        sl_json_put_string(writer, "entry", r.entry);
        sl_json_put_bool(writer, "rejected", r.rejected);
        sl_status_parcels_delivery_json(writer, &parcels);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    return rc;
}

static void write_trustees_json(struct sl_json_writer *writer, const struct sl_status *s)
{
    sl_json_put_u64(writer, "quorum", s->quorum);
    sl_json_put_u64(writer, "accepted", s->accepted);
    sl_json_put_bool(writer, "test_opened", s->test_unlocked);
    sl_json_put_bool(writer, "heirs", s->successors);
    sl_json_begin_array(writer, "torn");
    for (unsigned i = 0; i < s->torn_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "alias", "alias64", s->torn[i]);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    sl_json_put_u64(writer, "requests", s->requests);
    sl_json_begin_array(writer, "trustees");
    for (unsigned i = 0; i < s->trustee_count; i++) {
        const struct sl_status_trustee *t = &s->trustees[i];
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "alias", "alias64", t->alias);
        sl_json_put_bool(writer, "accepted", t->accepted);
        sl_json_put_bool(writer, "lied", t->lied);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

static void write_status_json(const struct sl_cli *c, struct sl_json_writer *writer,
                              struct status_view view)
{
    static const char *const NOTICES[] = { [SL_KIT_STATE_CURRENT] = "none",
                                           [SL_KIT_STATE_STOLEN] = "stolen",
                                           [SL_KIT_STATE_REVOKED] = "revoked",
                                           [SL_KIT_STATE_FULL] = "full" };
    const struct sl_status *s = view.status;

    sl_cli_json_name(writer, "production", "production64", s->production);
    sl_json_put_bool(writer, "can_read", s->can_read);
    sl_json_put_string(writer, "only_key", sl_cli_only_key_json_value(s->only_key));
    sl_json_put_bool(writer, "administrator", s->admin);
    sl_json_put_bool(writer, "received_copy", sl_status_has_received_copy(view.rolls));
    sl_json_put_bool(writer, "close_set", sl_status_get_disks(view.rolls)->has_set_to_close);
    sl_json_put_bool(writer, "needs_kit", sl_status_get_disks(view.rolls)->needs_kit);
    sl_json_put_string(writer, "notice", NOTICES[sl_status_get_disks(view.rolls)->kit_state]);
    if (needs_landlock_warning(s))
        sl_json_put_bool(writer, "no_landlock", true);
    sl_json_put_u64(writer, "need", s->need);
    sl_json_put_u64(writer, "lockers", s->locker_count);
    sl_json_put_u64(writer, "waiting_objects", s->waiting_objects);
    sl_json_put_u64(writer, "unfinished", s->unfinished);
    sl_json_put_i64(writer, "unfinished_at",
                    s->unfinished > 0 ? s->unfinished_times[s->unfinished - 1] : 0);
    sl_cli_offload_json_unfinished_times(writer, s->unfinished_times, s->unfinished);
    sl_json_put_u64(writer, "entries", s->entries);
    sl_json_put_u64(writer, "unknown_entries", s->unknown_entries);
    sl_json_put_u64(writer, "foreign_slips", s->foreign_entries);
    sl_json_put_u64(writer, "sessions", s->sessions);
    sl_json_put_u64(writer, "shut_parts", s->locked_parts);
    sl_json_put_u64(writer, "unbelieved", s->untrusted);
    sl_json_put_u64(writer, "missing_entries", s->missing_entries);
    sl_json_put_u64(writer, "convicted", s->convicted);
    sl_json_put_u64(writer, "over_sessions", s->over_sessions);
    sl_json_put_u64(writer, "over_entries", s->over_entries);
    sl_json_put_u64(writer, "over_heads", s->over_heads);
    sl_json_put_u64(writer, "namesakes", s->same_name_keys);
    write_trustees_json(writer, s);
    sl_cli_raid_outlook_json(c, writer, s, view.rolls);
    if (sl_status_get_disks(view.rolls)->known_only)
        sl_json_put_bool(writer, "known_only", true);
    else if (s->can_read)
        sl_cli_health_json(c, writer, sl_status_health(view.rolls),
                           sl_status_health_detail(view.rolls));
    sl_json_begin_array(writer, "keepers");
    for (unsigned i = 0; i < s->keeper_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_keeper_report_json(writer, &s->keepers[i]);
        sl_cli_keeper_details_json(writer, &s->lines[i]);
        sl_json_put_string(writer, "folder", sl_status_get_disks(view.rolls)->folders[i]);
        sl_json_put_u64(writer, "spot_checked", sl_status_get_disks(view.rolls)->spot_checked[i]);
        sl_json_put_bool(writer, "lacks_recovery_record",
                         (sl_status_get_disks(view.rolls)->lack_recovery_record >> i & 1) != 0);
        sl_json_put_bool(writer, "lacks_grant",
                         (sl_status_get_disks(view.rolls)->lack_grant >> i & 1) != 0);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

static sl_rc show_undecided_work(struct sl_cli *c, struct sl_json_writer *writer,
                                 struct status_view view, struct sl_err *err)
{
    SL_AUTO_CLEAR(work_list) list = { 0 };

    SL_TRY(sl_status_undecided_work(view.rolls, &list, err));
    SL_TRY(sl_cli_replies_print_subjects(c, &list, view.status->admin, err));
    sl_cli_work_json(writer, "undecided_work", &list, false);
    sl_cli_replies_json(writer, &list);
    return SL_OK;
}

static sl_rc show_status(void *ctx, const struct sl_status *s, const struct sl_status_rolls *rolls,
                         struct sl_err *err)
{
    const struct status_view view = { s, rolls };
    struct sl_cli *c = ctx;

    sl_cli_erase_progress(&c->out);
    sl_status_keepers_warn(&c->out, s, sl_status_get_disks(rolls));
    SL_TRY(print_status(c, view, err));
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "status");
    write_status_json(c, writer, view);
    SL_TRY(sl_cli_show_exposure_to_revoked_keys(c, rolls, writer, err));
    SL_TRY(show_undecided_work(c, writer, view, err));
    if (sl_status_has_received_copy(rolls))
        sl_cli_health_print_with_parcel_advice(c, sl_status_health(rolls),
                                               sl_status_health_detail(rolls),
                                               (unsigned)__builtin_popcount(s->here) >= s->need);
    else if (sl_status_health(rolls) != NULL)
        sl_cli_health_print(c, sl_status_health(rolls), sl_status_health_detail(rolls));
    SL_TRY(write_rolls_json(writer, view, err));
    SL_TRY(write_revoked_rolls_json(writer, view, err));
    return sl_status_parcels_offloaded_here_json(writer, rolls, err);
}

sl_rc sl_cmd_status(struct sl_cli *c, struct sl_err *err)
{

    struct sl_check job = { .recall = true };
    bool fetch_all = false, known_only = false;
    const struct sl_cli_option options[] = {
        { "all", .flag = &fetch_all },
        { "known", .flag = &known_only },
        { "kit", .text = &c->at.kit, .is_path = true },
        { 0 },
    };

    c->accepts_kit = true;
    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 0, 1, "[ROLL]", &job.roll, err));
    if (known_only && (job.roll != NULL || fetch_all))
        return sl_fail(err, SL_E_USAGE,
                       _("--known cannot be used with --all or with a single roll"));
    if (job.roll == NULL) /* A kit cannot give a verdict without the card. */
        SL_TRY(sl_cli_use_default_kit(c, err));
    if (known_only)
        return sl_status_show(c->sl, &c->at, SL_STATUS_WITHOUT_JOURNAL, show_status, c, err);
    if (job.roll != NULL && fetch_all)
        return sl_fail(err, SL_E_USAGE,
                       _("--all cannot be used with a single roll\n"
                         "  to verify one roll again: safelight check %s"),
                       sl_shell_quoted(job.roll).text);
    if (job.roll != NULL)
        return sl_cli_show_roll_verdicts(c, &job, "status", err);
    return sl_status_show(c->sl, &c->at, fetch_all ? SL_STATUS_LIST_ALL : SL_STATUS_SPOT_CHECK,
                          show_status, c, err);
}
