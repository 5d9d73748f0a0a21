/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Each "no" begins with "Keep your disks", and names the next step. The "yes" says what it rests
 * on, and what was not compared.
 */
#include "cli/print_abroad.h"

#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "cli/cmd.h"

#define MISSING_NAMED_MAX 6u

struct name_list {
    char text[SL_KEEPERS_MAX * (SL_ALIAS_MAX + 4)];
};

static void append_name(struct name_list *list, const char *format, const char *name)
{
    size_t used = strlen(list->text);

    (void)snprintf(list->text + used, sizeof list->text - used, "%s", used > 0 ? ", " : "");
    used = strlen(list->text);
    (void)snprintf(list->text + used, sizeof list->text - used, "%s%s%s", format,
                   sl_cli_escape(name).text, format);
}

static struct name_list list_keepers(const struct sl_wrap_keeper_names *names, uint32_t keepers)
{
    struct name_list list = { "" };

    for (unsigned i = 0; i < SL_KEEPERS_MAX; i++)
        if ((keepers >> i & 1) != 0)
            append_name(&list, "'", names->at[i]);
    return list;
}

static void write_keepers(struct sl_json_writer *writer, const char *key,
                          const struct sl_wrap_keeper_names *names, uint32_t keepers)
{
    sl_json_begin_array(writer, key);
    for (unsigned i = 0; i < SL_KEEPERS_MAX; i++)
        if ((keepers >> i & 1) != 0)
            sl_cli_json_message(writer, NULL, names->at[i]);
    sl_json_end(writer);
}

/* ---- The count ---- */

void sl_cli_print_count_abroad(struct sl_cli_out *o, const struct sl_wrap_count *count)
{
    sl_cli_print_wrapped(
        o,
        count->own_cards_only     ? _("Abroad: %ju of %ju cards from this key, %s, on %.10s.\n")
        : count->lacks_newest_set ? _("Abroad: %ju of %ju cards seen so far, %s, on %.10s.\n")
                                  : _("Abroad: %ju of %ju cards, %s, on %.10s.\n"),
        (uintmax_t)count->arrived, (uintmax_t)count->cards,
        count->spare > 0 ? _("with a spare copy") : _("in one copy"),
        sl_cli_format_local_time(count->time).text);
}

void sl_cli_json_count_abroad(struct sl_json_writer *writer, const struct sl_wrap_count *count)
{
    sl_json_put_u64(writer, "cards", count->cards);
    sl_json_put_u64(writer, "arrived", count->arrived);
    sl_json_put_bool(writer, "own_cards_only", count->own_cards_only);
    if (count->lacks_newest_set)
        sl_json_put_bool(writer, "lacks_newest_set", true);
    sl_json_put_u64(writer, "spare", count->spare);
    sl_json_put_i64(writer, "time", count->time);
}

/* ---- The sender's answer ---- */

static const char *name_of(const struct sl_wrap_roll *roll)
{
    return roll->name[0] != '\0' ? roll->name : roll->number;
}

static void ask_for_report(struct sl_cli_out *o, const struct sl_wrap *wrap)
{
    if (wrap->report_again != 0)
        sl_cli_print(o, _("  get a new message about the disks that are abroad, of these: %s\n"),
                     list_keepers(&wrap->names, wrap->report_again).text);
    sl_cli_print(o,
                 _("  the receiver connects %u disks of a set, and runs: safelight receive "
                   "--report\n"),
                 wrap->disks_needed);
}

/* During a shoot there is no report yet, and the disks abroad come later. */
static void ask_for_parcels(struct sl_cli_out *o, const struct sl_wrap *wrap)
{
    sl_cli_print(o, "%s", _("  send what is not abroad yet: safelight send --parcels DIR\n"));
    if (!wrap->has_report)
        return;
    sl_cli_print(
        o, "%s",
        _("  the receiver stores it, and runs for each disk: safelight keeper fill NAME\n"));
    ask_for_report(o, wrap);
}

/* Originals wait for weeks, so they are many. The other reasons are rare, and need a decision. */
static void print_missing_cards(struct sl_cli_out *o, const struct sl_wrap *wrap)
{
    struct name_list list = { "" };
    const uint32_t unreported = wrap->report_again & wrap->not_compared;
    bool is_any_waiting = false, is_any_away = false;

    for (size_t i = 0, count = 0; i < wrap->roll_count && count <= MISSING_NAMED_MAX; i++)
        if (wrap->rolls[i].state != SL_WRAP_ROLL_GIVEN_UP)
            append_name(&list, "", count++ < MISSING_NAMED_MAX ? name_of(&wrap->rolls[i]) : "...");
    sl_cli_print_wrapped(o, _("Keep your disks. Not abroad: %s\n"), list.text);
    for (size_t i = 0; i < wrap->roll_count; i++) {
        const struct sl_wrap_roll *roll = &wrap->rolls[i];
        const struct sl_cli_safe_text name = sl_cli_escape(name_of(roll));
        is_any_waiting |= roll->state == SL_WRAP_ROLL_NOT_REPORTED;
        if (roll->state == SL_WRAP_ROLL_UNCONFIRMED)
            sl_cli_print(o, _("  %s is unconfirmed; to decide on it: safelight confirm\n"),
                         name.text);
        else if (roll->state == SL_WRAP_ROLL_IN_SPOOL)
            sl_cli_print(
                o, _("  %s is only on this computer; plug in its disks, and run: safelight send\n"),
                name.text);
        else if (roll->state == SL_WRAP_ROLL_UNFINISHED && !wrap->count.own_cards_only)
            sl_cli_print(o,
                         _("  %s is unfinished; back its card up again if you have it, and give "
                           "this roll up: safelight repair --lost %s\n"),
                         name.text, roll->number);
        else if (roll->state == SL_WRAP_ROLL_UNFINISHED)
            sl_cli_print(o,
                         _("  %s is unfinished; back its card up again if you have it, and give "
                           "this roll up with the film's key\n"),
                         name.text);
        else if (roll->state == SL_WRAP_ROLL_NOT_REPORTED && roll->is_away)
            is_any_away = true;
        else if (roll->state == SL_WRAP_ROLL_NOT_REPORTED && o->verbose)
            sl_cli_print(o, "  %s\n", name.text);
    }
    if (is_any_waiting && wrap->has_report && unreported != 0)
        sl_cli_print(o,
                     _("  enter a message about the other set too, from %u of these disks: %s\n"
                       "  once they are abroad, the receiver runs: safelight receive --report\n"),
                     wrap->disks_needed, list_keepers(&wrap->names, unreported).text);
    else if (is_any_waiting)
        ask_for_parcels(o, wrap);
    if (is_any_away)
        sl_cli_print(o, "%s",
                     _("  some are only on disks that are not here; if those are gone, run: "
                       "safelight keeper lost NAME\n"
                       "  and then give each of these cards up: safelight repair --lost ROLL\n"));
}

static uint32_t print_other_films(struct sl_cli_out *o, const struct sl_wrap *wrap)
{
    uint32_t shared = 0;

    for (size_t i = 0; i < wrap->other_film_count; i++) {
        const struct sl_wrap_other_film *film = &wrap->other_films[i];
        const struct sl_cli_safe_text disk = sl_cli_escape(wrap->names.at[film->keeper]);
        shared |= 1u << film->keeper;
        if (film->name[0] != '\0')
            sl_cli_print_wrapped(o, _("Keep the disk '%s': it also holds the film '%s'.\n"),
                                 disk.text, sl_cli_escape(film->name).text);
        else
            sl_cli_print_wrapped(o, _("Keep the disk '%s': it also holds another film.\n"),
                                 disk.text);
    }
    if (shared != 0)
        sl_cli_print_wrapped(
            o, _("Only this film's cards on %s are abroad, if the receiver's disks are abroad.\n"),
            list_keepers(&wrap->names, shared).text);
    return shared;
}

static void print_yes(struct sl_cli_out *o, const struct sl_wrap *wrap)
{
    const uint32_t unshared = wrap->compared & ~print_other_films(o, wrap);
    const struct name_list disks = list_keepers(&wrap->names, unshared);

    if (unshared != 0)
        sl_cli_print_wrapped(
            o, _("Every card on %s is abroad, if the receiver's disks are abroad.\n"), disks.text);
    if (wrap->read != 0)
        sl_cli_print_wrapped(o, _("The receiver has read: %s\n"),
                             list_keepers(&wrap->names, wrap->read).text);
    if (wrap->unplugged)
        sl_cli_print_wrapped(
            o, "%s",
            _("The spare copy rests on the receiver's claim to have unplugged each disk.\n"));
    if (unshared != 0)
        sl_cli_print_wrapped(o,
                             _("This rests on who sent the message. Before you destroy %s, "
                               "call the receiver, who must save the film and play it.\n"),
                             disks.text);
    sl_cli_print_wrapped(o, "%s", _("Not compared: written testimony and proxy clips\n"));
    if (wrap->not_compared != 0)
        sl_cli_print_wrapped(o, _("Not compared: %s\n"),
                             list_keepers(&wrap->names, wrap->not_compared).text);
    for (size_t i = 0; i < wrap->roll_count; i++)
        sl_cli_print_wrapped(o, _("Not compared: roll %s, which was given up or blocked\n"),
                             sl_cli_escape(name_of(&wrap->rolls[i])).text);
}

static const char *describe_no(enum sl_wrap_answer answer)
{
    switch (answer) {
    case SL_WRAP_NOT_WHOLE:
        return _(
            "Keep your disks: this message is cut off or changed, so its codes were only added.\n"
            "  ask the receiver for the whole message as a file\n");
    case SL_WRAP_ONE_COPY:
        return _("Keep your disks: one dead disk abroad would lose footage.\n"
                 "  carry another disk of the set abroad, or the administrator replaces one there: "
                 "safelight keeper add NAME=PLACE --replaces OLD\n"
                 "  the receiver runs for each disk: safelight keeper fill NAME\n");
    case SL_WRAP_NO_KEY: return _("Keep your disks: no key known abroad opens every card.\n");
    case SL_WRAP_STALE:
        return _("Keep your disks: a message about the disks abroad is out of date, or a clock is "
                 "wrong.\n");
    case SL_WRAP_OWN_CARDS_ONLY:
        return _("Keep your disks: a kit knows only its own cards, so enter this message with the "
                 "film's key.\n");
    case SL_WRAP_NO_DISK:
        return _("Keep your disks: plug them in, and enter this message again.\n");
    case SL_WRAP_KIT_SPOOL:
        return _("Keep your disks: a kit's card still waits on this computer.\n"
                 "  plug in its disks, and run: safelight send --kit FILE\n");
    case SL_WRAP_PARCELS_ONLY:
        return _("Keep your disks: this message is about parcels.\n"
                 "  enter the receiver's newest message about the disks\n");
    default:
        return _("Keep your disks: they lack part of the journal.\n"
                 "  plug in a newer disk too, and enter this message again\n"
                 "  if none is here, carry these disks abroad too\n");
    }
}

static void print_no(struct sl_cli_out *o, const struct sl_wrap *wrap)
{
    if (wrap->answer != SL_WRAP_NO_RECOVERY_RECORD)
        sl_cli_print_wrapped(o, "%s", describe_no(wrap->answer));
    else if (wrap->person[0] == '\0')
        sl_cli_print_wrapped(o, "%s",
                             _("Keep your disks: your recovery phrase needs its recovery record, "
                               "which is not abroad.\n"));
    else
        sl_cli_print_wrapped(o,
                             _("Keep your disks: the recovery phrase of '%s' needs its recovery "
                               "record, which is not abroad.\n"),
                             sl_cli_escape(sl_message_person(wrap->person)).text);
    if (wrap->answer == SL_WRAP_NO_KEY)
        sl_cli_print(
            o, "%s",
            wrap->has_trustees
                ? _("  have enough trustees accept, who can then give the receiver access: "
                    "safelight acks\n")
            : wrap->cannot_grant
                ? _("  the administrator gives the receiver access; if she gave her key to "
                    "trustees,\n"
                    "  her person abroad gets it, and reports with it: safelight entrust open\n")
                : _("  give the receiver access: safelight locker grant LOCKER CONTACT\n"));
    if (wrap->answer == SL_WRAP_NO_KEY || wrap->answer == SL_WRAP_NO_RECOVERY_RECORD)
        ask_for_parcels(o, wrap);
    else if (wrap->answer == SL_WRAP_ONE_COPY || wrap->answer == SL_WRAP_STALE)
        ask_for_report(o, wrap);
}

static void write_rolls(struct sl_json_writer *writer, const struct sl_wrap *wrap, bool given_up)
{
    sl_json_begin_array(writer, given_up ? "given_up" : "missing");
    for (size_t i = 0; i < wrap->roll_count; i++) {
        const struct sl_wrap_roll *roll = &wrap->rolls[i];
        if ((roll->state == SL_WRAP_ROLL_GIVEN_UP) != given_up)
            continue;
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "number", roll->number);
        if (roll->name[0] != '\0')
            sl_cli_json_name(writer, "name", "name64", roll->name);
        if (!given_up)
            sl_json_put_string(writer, "reason",
                               roll->state == SL_WRAP_ROLL_UNFINISHED    ? "unfinished"
                               : roll->state == SL_WRAP_ROLL_IN_SPOOL    ? "in-spool"
                               : roll->state == SL_WRAP_ROLL_UNCONFIRMED ? "unconfirmed"
                                                                         : "not-reported");
        if (!given_up)
            sl_json_put_bool(writer, "away", roll->is_away);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

static void write_other_films(struct sl_json_writer *writer, const struct sl_wrap *wrap)
{
    sl_json_begin_array(writer, "other_films");
    for (size_t i = 0; i < wrap->other_film_count; i++) {
        const struct sl_wrap_other_film *film = &wrap->other_films[i];
        sl_json_begin_object(writer, NULL);
        sl_cli_json_message(writer, "keeper", wrap->names.at[film->keeper]);
        if (film->name[0] != '\0')
            sl_cli_json_message(writer, "film", film->name);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

static void write_answer(struct sl_json_writer *writer, const struct sl_wrap *wrap)
{
    static const char *const ANSWERS[] = { [SL_WRAP_NOT_WHOLE] = "not-whole",
                                           [SL_WRAP_CARDS_MISSING] = "cards-missing",
                                           [SL_WRAP_ONE_COPY] = "one-copy",
                                           [SL_WRAP_NO_KEY] = "no-key",
                                           [SL_WRAP_STALE] = "stale",
                                           [SL_WRAP_OWN_CARDS_ONLY] = "own-cards-only",
                                           [SL_WRAP_NO_DISK] = "no-disk",
                                           [SL_WRAP_JOURNAL_INCOMPLETE] = "journal-incomplete",
                                           [SL_WRAP_KIT_SPOOL] = "kit-spool",
                                           [SL_WRAP_NO_RECOVERY_RECORD] = "no-recovery-record",
                                           [SL_WRAP_PARCELS_ONLY] = "parcels-only",
                                           [SL_WRAP_ALL_ABROAD] = "all-abroad" };

    sl_json_put_string(writer, "answer", ANSWERS[wrap->answer]);
    if (wrap->answer == SL_WRAP_NOT_WHOLE)
        return;
    sl_cli_json_count_abroad(writer, &wrap->count);
    sl_json_put_bool(writer, "has_report", wrap->has_report);
    sl_json_put_bool(writer, "unplugged", wrap->unplugged);
    write_rolls(writer, wrap, false);
    write_rolls(writer, wrap, true);
    write_keepers(writer, "compared", &wrap->names, wrap->compared);
    write_keepers(writer, "not_compared", &wrap->names, wrap->not_compared);
    write_keepers(writer, "read", &wrap->names, wrap->read);
    write_keepers(writer, "report_again", &wrap->names, wrap->report_again);
    sl_json_put_bool(writer, "has_trustees", wrap->has_trustees);
    sl_json_put_bool(writer, "cannot_grant", wrap->cannot_grant);
    sl_json_put_u64(writer, "disks_needed", wrap->disks_needed);
    if (wrap->answer == SL_WRAP_NO_RECOVERY_RECORD && wrap->person[0] != '\0')
        sl_cli_json_message(writer, "person", wrap->person);
    write_other_films(writer, wrap);
    sl_json_put_u64(writer, "withdrawn", wrap->withdrawn);
    sl_json_put_u64(writer, "lost_parcels", wrap->lost_parcels);
}

void sl_cli_show_answer_abroad(struct sl_cli_out *o, struct sl_json_writer *writer,
                               const struct sl_wrap *wrap)
{
    if (wrap->answer == SL_WRAP_NO_MESSAGE)
        return;
    if (wrap->withdrawn > 0)
        sl_cli_print(o, _("rolls that no longer count as abroad: %ju\n"),
                     (uintmax_t)wrap->withdrawn);
    if (wrap->lost_parcels > 0)
        sl_cli_print(o, _("lost parcels, which the next packing replaces: %ju\n"),
                     (uintmax_t)wrap->lost_parcels);
    if (wrap->answer != SL_WRAP_NOT_WHOLE)
        sl_cli_print_count_abroad(o, &wrap->count);
    if (wrap->answer == SL_WRAP_ALL_ABROAD)
        print_yes(o, wrap);
    else if (wrap->answer == SL_WRAP_CARDS_MISSING)
        print_missing_cards(o, wrap);
    else
        print_no(o, wrap);
    sl_json_begin_object(writer, "abroad");
    write_answer(writer, wrap);
    sl_json_end(writer);
}

/* ---- The receiver's keepers ---- */

void sl_cli_print_keepers_read(struct sl_cli_out *o, const struct sl_wrap_reading *reading)
{
    if (reading->read != 0)
        sl_cli_print_wrapped(o, _("read completely: %s; keepers that may be lost: %u\n"),
                             list_keepers(&reading->names, reading->read).text, reading->spare);
    if (reading->incomplete != 0)
        sl_cli_print_wrapped(
            o, _("data is missing or damaged at %s; for each, run: safelight keeper fill NAME\n"),
            list_keepers(&reading->names, reading->incomplete).text);
    if (reading->unverified != 0)
        sl_cli_print_wrapped(o,
                             _("the data of %s may have come from a cache, so it is no spare copy; "
                               "unplug each disk when --unplug asks for it\n"),
                             list_keepers(&reading->names, reading->unverified).text);
    if (reading->spare == 0 && (reading->incomplete | reading->unverified) == 0)
        sl_cli_print_wrapped(o, "%s",
                             _("one dead disk would lose footage; connect or add another disk of "
                               "the same set, and make the message again\n"));
    if (reading->other_sets != 0)
        sl_cli_print_wrapped(o,
                             _("the film also has the disks %s; make a message for each set of "
                               "disks, and send them all\n"),
                             list_keepers(&reading->names, reading->other_sets).text);
    sl_cli_print_wrapped(o, "%s",
                         _("Send the message only if all of these are abroad. Only the sender can "
                           "see whether a card is missing.\n"));
}

void sl_cli_json_keepers_read(struct sl_json_writer *writer, const struct sl_wrap_reading *reading)
{
    sl_json_begin_object(writer, "keepers");
    write_keepers(writer, "read", &reading->names, reading->read);
    write_keepers(writer, "incomplete", &reading->names, reading->incomplete);
    write_keepers(writer, "unproved", &reading->names, reading->unverified);
    write_keepers(writer, "other_sets", &reading->names, reading->other_sets);
    sl_json_put_u64(writer, "spare", reading->spare);
    sl_json_put_bool(writer, "unplugged", reading->unplugged);
    sl_json_end(writer);
}
