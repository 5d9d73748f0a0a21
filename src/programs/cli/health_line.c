/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Puts the health of a production into one line: the level, the reason and the next step.
 */
#include "cli/health_line.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

static const char *const LEVEL_NAMES[] = { "good", "unknown", "weak", "damaged", "disputed" };
static const char *const STEP_NAMES[] = { "none",       "repair",     "send",    "reconnect",
                                          "add-keeper", "salvage",    "restore", "mark-lost",
                                          "fill",       "fix-keeper", "give-up", "decide",
                                          "update" };

struct text_buffer {
    char *text;
    size_t size;
};

static SL_PRINTF(2, 3) void append_text(struct text_buffer line, const char *fmt, ...)
{
    const size_t used = strlen(line.text);
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(line.text + used, line.size - used, fmt, args);
    va_end(args);
}

/* ---- describing the health level and its reason ---- */

static void describe_weak_health(struct text_buffer line, const struct sl_health *health,
                                 const struct sl_health_detail *detail, const char *roll)
{
    if (detail->entry[0] != '\0')
        append_text(line, _("health: weak: roll %s is unconfirmed"), roll);
    else if (health->next == SL_STEP_DECIDE)
        append_text(line, "%s", _("health: weak: some keepers, people or kits are unconfirmed"));
    else if (health->next == SL_STEP_GIVE_UP && health->restorable)
        append_text(line, _("health: weak: roll %s is incomplete"), roll);
    else if (detail->has_copies_elsewhere)
        append_text(line, "%s",
                    _("health: weak only if the unplugged disks are gone: when they were last "
                      "seen, every roll had enough copies"));
    else if (!health->restorable && roll[0] != '\0')
        append_text(
            line, _("health: weak: the reachable keepers have too little of roll %s to restore it"),
            roll);
    else if (!health->restorable)
        append_text(
            line, "%s",
            _("health: weak: some of the journal entries are missing from every reachable keeper"));
    else if (health->packs > 0)
        append_text(line, _("health: weak: roll %s would not survive the loss of another keeper"),
                    roll);
    else
        append_text(line, "%s", _("health: weak: some journal entries have too few copies"));
}

static void describe_damaged_health(struct text_buffer line, const struct sl_health *health,
                                    const char *roll)
{
    if (health->packs > 0)
        append_text(line,
                    N_("health: damaged: %llu pack of roll %s cannot be rebuilt",
                       "health: damaged: %llu packs of roll %s cannot be rebuilt", health->packs),
                    (unsigned long long)health->packs, roll);
    else if (roll[0] != '\0')
        append_text(line,
                    _("health: damaged: no keeper has a good copy of a journal entry of roll %s"),
                    roll);
    else
        append_text(line, "%s",
                    _("health: damaged: no keeper has a good copy of some journal entries"));
}

/* Returns whether the next step is about a disk that is not plugged in. */
static bool awaits_unplugged_disk(const struct sl_health *health,
                                  const struct sl_health_detail *detail)
{
    for (unsigned i = 0; i < detail->unreachable_count; i++)
        if (strcmp(detail->unreachable[i], health->keeper) == 0 &&
            (detail->elsewhere >> i & 1) == 0)
            return false;
    return health->next == SL_STEP_RECONNECT;
}

static void describe_absent_keepers(struct text_buffer line, const struct sl_health *health,
                                    const struct sl_health_detail *detail)
{
    for (unsigned i = 0; i < detail->unreachable_count; i++)
        if ((detail->elsewhere >> i & 1) != 0)
            append_text(line, _("; keeper '%s' is elsewhere"),
                        sl_cli_escape(detail->unreachable[i]).text);
        else if (health->next != SL_STEP_RECONNECT ||
                 strcmp(detail->unreachable[i], health->keeper) != 0)
            append_text(line, _("; keeper '%s' is unreachable"),
                        sl_cli_escape(detail->unreachable[i]).text);
    for (unsigned i = 0; i < detail->stored_count; i++)
        if (detail->stored[i].verified_at != 0)
            append_text(line, _("; '%s' is stored away, verified on %.*s"),
                        sl_cli_escape(detail->stored[i].name).text, (int)sizeof "2027-03-02" - 1,
                        sl_cli_format_local_time(detail->stored[i].verified_at).text);
        else
            append_text(line, _("; '%s' is stored away, never verified"),
                        sl_cli_escape(detail->stored[i].name).text);
}

static void describe_health(struct text_buffer line, const struct sl_health *health,
                            const struct sl_health_detail *detail)
{
    const struct sl_cli_safe_text roll = sl_cli_escape(health->roll);

    switch (health->level) {
    case SL_HEALTH_GOOD:
        append_text(line,
                    _("health: good: any %u of %u keepers may be lost without losing the film; "
                      "everything was verified since %.*s"),
                    health->may_be_lost, health->keepers, (int)sizeof "2027-03-02" - 1,
                    sl_cli_format_local_time(health->verified_since).text);
        break;
    case SL_HEALTH_UNKNOWN:
        if (health->next == SL_STEP_UPDATE)
            append_text(line, "%s", _("health: unknown"));
        else if (health->roll[0] != '\0')
            append_text(line, _("health: unknown: too few copies of roll %s were ever verified"),
                        roll.text);
        else
            append_text(
                line,
                _("health: unknown: stored copies can decay, so they are read again once a year; "
                  "with this key folder, %u %% of them still wait for that"),
                health->unverified_percent);
        break;
    case SL_HEALTH_WEAK: describe_weak_health(line, health, detail, roll.text); break;
    case SL_HEALTH_DAMAGED: describe_damaged_health(line, health, roll.text); break;
    case SL_HEALTH_DISPUTED:
        if (health->packs > 0)
            append_text(line, _("health: disputed: the keepers disagree about roll %s"), roll.text);
        else
            append_text(line, "%s",
                        _("health: disputed: the keepers disagree about a journal entry"));
        break;
    }
    if (health->rolls > 1)
        append_text(line, _("; rolls affected: %llu"), (unsigned long long)health->rolls);
    if (health->given_up > 0)
        append_text(line, _("; rolls given up as lost, and not counted: %llu"),
                    (unsigned long long)health->given_up);
    if (detail->undecided > 0 && detail->entry[0] == '\0')
        append_text(line, _("; unconfirmed rolls: %llu"), (unsigned long long)detail->undecided);
    if (detail->parcels_exhausted)
        append_text(
            line, "%s",
            _("; the parcels that have come do not have the rest, so wait if more can come"));
    if (detail->omits_later_sets)
        append_text(line, "%s",
                    _("; this is about the connected set only, and not about later rolls"));
    describe_absent_keepers(line, health, detail);
}

/* ---- advising on the next step ---- */

/* If a keeper needs fixing although no repair failed there, the only possible cause is that two
 * copies of the keeper are connected. */
static bool must_choose_keeper_copy(const struct sl_health *health,
                                    const struct sl_health_detail *detail)
{
    return health->next == SL_STEP_FIX_KEEPER && detail->obstacle == SL_OBSTACLE_NONE;
}

/* A roll without its beginning cannot be trusted. */
static bool can_only_reject(const struct sl_health *health, const struct sl_health_detail *detail)
{
    return detail->entry[0] != '\0' && !health->restorable;
}

/* Writes the command of the next step, or "" if it has none that this home can run. */
static void format_next_step_command(const struct sl_cli *c, const struct sl_health *health,
                                     const struct sl_health_detail *detail, char *ret)
{
    ret[0] = '\0';
    if (health->next == SL_STEP_REPAIR)
        sl_cli_format_suggested_command(c, "repair", "", ret);
    else if (health->next == SL_STEP_SALVAGE && health->roll[0] == '\0')
        sl_cli_format_suggested_command(c, "repair --lost-entries", "", ret);
    else if (health->next == SL_STEP_SALVAGE || health->next == SL_STEP_GIVE_UP)
        sl_cli_format_suggested_command(c, "repair --lost ", health->number, ret);
    else if (health->next == SL_STEP_RECONNECT || health->next == SL_STEP_MARK_LOST)
        sl_cli_format_suggested_command(c, "keeper lost ", sl_shell_quoted(health->keeper).text,
                                        ret);
    else if (health->next == SL_STEP_FILL)
        sl_cli_format_suggested_command(c, "keeper fill ", sl_shell_quoted(health->keeper).text,
                                        ret);
    else if (health->next == SL_STEP_DECIDE)
        sl_cli_format_suggested_command(c, "confirm", "", ret);
    else if (health->next == SL_STEP_ADD_KEEPER && health->keeper[0] != '\0')
        sl_cli_format_suggested_command(c, "keeper add NAME=PLACE --replaces ",
                                        sl_shell_quoted(health->keeper).text, ret);
    else if (health->next == SL_STEP_ADD_KEEPER ||
             (health->next == SL_STEP_FIX_KEEPER && detail->obstacle == SL_OBSTACLE_STORAGE &&
              health->restorable))
        sl_cli_format_suggested_command(c, "keeper add ", "NAME=PLACE", ret);
}

static void advise_on_repair_obstacle(struct text_buffer line, const struct sl_health *health,
                                      const struct sl_health_detail *detail, const char *command)
{
    const struct sl_cli_safe_text keeper = sl_cli_escape(health->keeper);

    if (must_choose_keeper_copy(health, detail)) {
        append_text(
            line,
            _("; two copies of keeper '%s' are connected. Next, name the one to keep: safelight "
              "keeper choose %s FOLDER"),
            keeper.text, sl_shell_quoted(health->keeper).text);
        return;
    }
    append_text(
        line,
        detail->obstacle == SL_OBSTACLE_STORAGE
            ? _("; keeper '%s' could not store anything; do not delete its files. Next: check that "
                "it is not read-only or full before you repair again")
            : _("; this key folder may not write at keeper '%s'. Next: ask the administrator to "
                "repair it, and verify here afterwards"),
        keeper.text);
    if (command[0] != '\0')
        append_text(line, _(", or have the administrator add a keeper: %s"), command);
}

static void advise_on_undecided_work(struct text_buffer line, const struct sl_health *health,
                                     const struct sl_health_detail *detail, const char *command)
{
    append_text(line,
                !can_only_reject(health, detail)
                    ? _(". Next, the administrator answers: %s")
                    : _("; no keeper has its beginning. Next: offload the card again if it is "
                        "yours. The administrator then answers no: %s"),
                command);
}

static void advise_on_absent_keeper(struct text_buffer line, const struct sl_health *health,
                                    const struct sl_health_detail *detail, const char *command)
{
    const struct sl_cli_safe_text keeper = sl_cli_escape(health->keeper);

    if (awaits_unplugged_disk(health, detail)) {
        if (detail->has_copies_elsewhere)
            append_text(line, _(". Keep the disks apart. Only if '%s' is gone for ever: %s"),
                        keeper.text, command);
        else
            append_text(line,
                        _(". Next: run 'safelight repair' when '%s' is next connected, or if it is "
                          "gone for ever: %s"),
                        keeper.text, command);
        return;
    }
    if (health->keeper_reached != 0)
        append_text(line, _("; keeper '%s' is unreachable, and was last verified on %.*s"),
                    keeper.text, (int)sizeof "2027-03-02" - 1,
                    sl_cli_format_local_time(health->keeper_reached).text);
    else
        append_text(line, _("; keeper '%s' is unreachable"), keeper.text);
    append_text(line, _(". Next: connect that keeper, or if it is gone for ever: %s"), command);
}

static void advise_next_step(struct text_buffer line, const struct sl_health *health,
                             const struct sl_health_detail *detail, const char *command)
{
    const struct sl_cli_safe_text keeper = sl_cli_escape(health->keeper);

    switch (health->next) {
    case SL_STEP_NONE:
        if (health->level == SL_HEALTH_DISPUTED)
            append_text(line, "%s",
                        _(". Keep every keeper as it is: do not change or delete its files"));
        break;
    case SL_STEP_REPAIR: append_text(line, _(". Next: %s"), command); break;
    case SL_STEP_SEND:
        append_text(
            line,
            _(". Next, on the machine that offloaded the roll: safelight send. If that machine "
              "is gone or has nothing to send, the rest is lost: offload the card again, then "
              "run: safelight repair --lost %s"),
            health->number);
        break;
    case SL_STEP_RECONNECT: advise_on_absent_keeper(line, health, detail, command); break;
    case SL_STEP_ADD_KEEPER:
        append_text(line, _(". Next, the administrator adds a keeper on another disk: %s"),
                    command);
        break;
    case SL_STEP_SALVAGE:
        if (detail->spooled)
            append_text(line, "%s",
                        _("; the rest is in this key folder's spool, so keep this key folder"));
        append_text(
            line,
            health->roll[0] != '\0'
                ? _(". Next: try 'safelight restore', which may still recover the roll; offload "
                    "the restored files, then run: %s")
                : _(". Next: if you have an older copy of a keeper, connect it and repair "
                    "again. If not, stop counting these entries: %s"),
            command);
        break;
    case SL_STEP_RESTORE:
        append_text(line, "%s",
                    _(". Next: restore the roll, to see which keeper holds forged data"));
        break;
    case SL_STEP_MARK_LOST:
        append_text(line, _("; keeper '%s' holds forged data. Next: %s"), keeper.text, command);
        break;
    case SL_STEP_FILL:
        append_text(line, _(". Next, copy what keeper '%s' lacks from the connected keepers: %s"),
                    keeper.text, command);
        break;
    case SL_STEP_FIX_KEEPER: advise_on_repair_obstacle(line, health, detail, command); break;
    case SL_STEP_GIVE_UP:
        append_text(line,
                    health->restorable
                        ? _(". Next: finish its offload, or offload the card again; if the card is "
                            "gone: %s")
                        : _("; the key that offloaded it is revoked. Next, unless that machine can "
                            "still run "
                            "'safelight send': offload the card again, then run: %s"),
                    command);
        break;
    case SL_STEP_UPDATE:
        append_text(line, "%s",
                    _("; a newer version wrote part of the journal. Next: update Safelight"));
        break;
    case SL_STEP_DECIDE: advise_on_undecided_work(line, health, detail, command); break;
    }
}

void sl_cli_health_format(const struct sl_cli *c, const struct sl_health *health,
                          const struct sl_health_detail *detail, char *ret, size_t size)
{
    char command[SL_CLI_COMMAND_BYTES];

    ret[0] = '\0';
    format_next_step_command(c, health, detail, command);
    describe_health((struct text_buffer){ ret, size }, health, detail);
    advise_next_step((struct text_buffer){ ret, size }, health, detail, command);
}

void sl_cli_health_print(struct sl_cli *c, const struct sl_health *health,
                         const struct sl_health_detail *detail)
{
    char text[SL_CLI_HEALTH_BYTES + SL_CLI_COMMAND_BYTES];

    sl_cli_health_format(c, health, detail, text, sizeof text);
    sl_cli_print_wrapped(&c->out, "%s\n", text);
}

void sl_cli_health_print_with_parcel_advice(struct sl_cli *c, const struct sl_health *health,
                                            const struct sl_health_detail *detail,
                                            bool has_enough_keepers)
{
    char text[SL_CLI_HEALTH_BYTES] = "", command[SL_CLI_COMMAND_BYTES];
    struct sl_health without_step = *health;

    if (health->restorable || detail->parcels_exhausted || health->level == SL_HEALTH_DISPUTED ||
        health->next == SL_STEP_DECIDE || health->next == SL_STEP_UPDATE) {
        sl_cli_health_print(c, health, detail);
        return;
    }
    without_step.next = SL_STEP_NONE;
    describe_health((struct text_buffer){ text, sizeof text }, &without_step, detail);
    sl_cli_format_suggested_command(
        c, has_enough_keepers ? "keeper fill NAME" : "keeper add NAME=PLACE", "", command);
    sl_cli_print_wrapped(
        &c->out,
        has_enough_keepers
            ? _("%s. This does not count the copy from parcels. Next, fill each keeper from it, "
                "and then run 'safelight repair': %s\n")
            : _("%s. This does not count the copy from parcels. Next: connect the keepers. If they "
                "are gone, the administrator fills new ones from that copy: %s\n"),
        text, command);
}

/* ---- writing the health as JSON ---- */

const char *sl_cli_repair_obstacle_json_name(int obstacle)
{
    static const char *const NAMES[] = { "none", "credentials", "storage", "names" };

    return NAMES[obstacle];
}

void sl_cli_health_json(const struct sl_cli *c, struct sl_json_writer *writer,
                        const struct sl_health *health, const struct sl_health_detail *detail)
{
    char text[SL_CLI_HEALTH_BYTES + SL_CLI_COMMAND_BYTES];

    sl_json_begin_object(writer, "health");
    sl_json_put_string(writer, "level", LEVEL_NAMES[health->level]);
    sl_json_put_string(writer, "next", STEP_NAMES[health->next]);
    format_next_step_command(c, health, detail, text);
    sl_cli_json_message(writer, "command", text);
    sl_cli_health_format(c, health, detail, text, sizeof text);
    sl_cli_json_message(writer, "says", text);
    sl_json_put_u64(writer, "keepers", health->keepers);
    sl_json_put_u64(writer, "may_be_lost", health->may_be_lost);
    sl_json_put_i64(writer, "verified_since", health->verified_since);
    sl_json_put_u64(writer, "unverified_percent", health->unverified_percent);
    sl_json_put_u64(writer, "rolls", health->rolls);
    sl_json_put_u64(writer, "given_up", health->given_up);
    sl_cli_json_name(writer, "roll", "roll64", health->roll);
    sl_json_put_string(writer, "number", health->number);
    sl_json_put_u64(writer, "packs", health->packs);
    sl_json_put_u64(writer, "entries", health->entries);
    sl_json_put_bool(writer, "restorable", health->restorable);
    sl_cli_json_name(writer, "keeper", "keeper64", health->keeper);
    sl_json_put_i64(writer, "keeper_reached", health->keeper_reached);
    sl_json_put_string(writer, "obstacle",
                       must_choose_keeper_copy(health, detail)
                           ? "copies"
                           : sl_cli_repair_obstacle_json_name(detail->obstacle));
    sl_json_put_u64(writer, "undecided", detail->undecided);
    sl_json_put_string(writer, "entry", detail->entry);
    sl_json_begin_array(writer, "unreachable");
    for (unsigned i = 0; i < detail->unreachable_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "name", "name64", detail->unreachable[i]);
        sl_json_put_bool(writer, "elsewhere", (detail->elsewhere >> i & 1) != 0);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    sl_json_put_bool(writer, "copies_elsewhere", detail->has_copies_elsewhere);
    sl_json_put_bool(writer, "omits_later_sets", detail->omits_later_sets);
    sl_json_put_bool(writer, "parcels_exhausted", detail->parcels_exhausted);
    sl_json_begin_array(writer, "stored");
    for (unsigned i = 0; i < detail->stored_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "name", "name64", detail->stored[i].name);
        sl_json_put_i64(writer, "verified_at", detail->stored[i].verified_at);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    sl_json_end(writer);
}

static void write_counts_per_keeper(struct sl_json_writer *writer, const char *key,
                                    const uint64_t *counts, unsigned keepers)
{
    sl_json_begin_array(writer, key);
    for (unsigned i = 0; i < keepers; i++)
        sl_json_put_u64(writer, NULL, counts[i]);
    sl_json_end(writer);
}

void sl_cli_health_roll_json(struct sl_json_writer *writer, const struct sl_roll_health *r,
                             unsigned keepers)
{
    sl_json_begin_object(writer, "health");
    sl_json_put_string(writer, "level", LEVEL_NAMES[r->level]);
    sl_json_put_bool(writer, "given_up", r->given_up);
    sl_json_put_u64(writer, "packs", r->packs);
    write_counts_per_keeper(writer, "held", r->held, keepers);
    write_counts_per_keeper(writer, "damaged", r->damaged, keepers);
    sl_json_end(writer);
}
