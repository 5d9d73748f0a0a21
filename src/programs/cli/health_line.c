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

static const char *const LEVELS[] = { "good", "unknown", "weak", "damaged", "disputed" };
static const char *const STEPS[] = { "none",       "repair",     "send",    "reconnect",
                                     "add-keeper", "salvage",    "restore", "mark-lost",
                                     "fill",       "fix-keeper", "give-up", "decide" };

struct line {
    char *text;
    size_t size;
};

static SL_PRINTF(2, 3) void append(struct line l, const char *fmt, ...)
{
    const size_t used = strlen(l.text);
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(l.text + used, l.size - used, fmt, args);
    va_end(args);
}

/* ---- the level and its reason ---- */

static void describe_weak(struct line l, const struct sl_health *h,
                          const struct sl_health_detail *d, const char *roll)
{
    if (d->entry[0] != '\0')
        append(l,
               _("health: weak: roll %s was written with a revoked or unknown key, and is not "
                 "repaired until the administrator trusts it"),
               roll);
    else if (!h->restorable && roll[0] != '\0')
        append(l, _("health: weak: the reachable keepers have too little of roll %s to restore it"),
               roll);
    else if (!h->restorable)
        append(
            l, "%s",
            _("health: weak: some of the journal entries are missing from every reachable keeper"));
    else if (h->packs > 0)
        append(l, _("health: weak: roll %s would not survive the loss of another keeper"), roll);
    else
        append(l, "%s", _("health: weak: some journal entries have too few copies"));
}

static void describe_damaged(struct line l, const struct sl_health *h, const char *roll)
{
    if (h->packs > 0)
        append(l,
               N_("health: damaged: %llu pack of roll %s cannot be rebuilt",
                  "health: damaged: %llu packs of roll %s cannot be rebuilt", h->packs),
               (unsigned long long)h->packs, roll);
    else if (roll[0] != '\0')
        append(l, _("health: damaged: no keeper has a good copy of a journal entry of roll %s"),
               roll);
    else
        append(l, "%s", _("health: damaged: no keeper has a good copy of some journal entries"));
}

static void describe(struct line l, const struct sl_health *h, const struct sl_health_detail *d)
{
    const struct sl_cli_shown roll = sl_cli_show(h->roll);

    switch (h->level) {
    case SL_HEALTH_GOOD:
        append(l,
               _("health: good: any %u of %u keepers may be lost without losing the film; "
                 "everything was verified since %.*s"),
               h->may_be_lost, h->keepers, (int)sizeof "2027-03-02" - 1,
               sl_cli_date(h->verified_since).text);
        break;
    case SL_HEALTH_UNKNOWN:
        if (h->roll[0] != '\0')
            append(l, _("health: unknown: too few copies of roll %s were ever verified"),
                   roll.text);
        else
            append(
                l,
                _("health: unknown: %u %% of the data was not verified by this key folder in the "
                  "last 12 months"),
                h->unverified_percent);
        break;
    case SL_HEALTH_WEAK: describe_weak(l, h, d, roll.text); break;
    case SL_HEALTH_DAMAGED: describe_damaged(l, h, roll.text); break;
    case SL_HEALTH_DISPUTED:
        if (h->packs > 0)
            append(l, _("health: disputed: the keepers disagree about roll %s"), roll.text);
        else
            append(l, "%s", _("health: disputed: the keepers disagree about a journal entry"));
        break;
    }
    if (h->rolls > 1)
        append(l, _("; rolls affected: %llu"), (unsigned long long)h->rolls);
    if (h->given_up > 0)
        append(l, _("; rolls given up as lost, and not counted: %llu"),
               (unsigned long long)h->given_up);
    if (d->undecided > 0 && d->entry[0] == '\0')
        append(l, _("; untrusted rolls that wait for the administrator's 'kit believe': %llu"),
               (unsigned long long)d->undecided);
    for (unsigned i = 0; i < d->unreachable_count; i++)
        if (h->next != SL_STEP_RECONNECT || strcmp(d->unreachable[i], h->keeper) != 0)
            append(l, _("; keeper '%s' is unreachable"), sl_cli_show(d->unreachable[i]).text);
}

/* ---- the next step ---- */

/* Writes the command of the next step, or "" if it has none that this home can run. */
/* Only a second connected copy blocks a keeper at which no repair has failed. */
static bool must_choose_copy(const struct sl_health *h, const struct sl_health_detail *d)
{
    return h->next == SL_STEP_FIX_KEEPER && d->obstacle == SL_OBSTACLE_NONE;
}

static void command_of(const struct sl_cli *c, const struct sl_health *h,
                       const struct sl_health_detail *d, char *ret)
{
    ret[0] = '\0';
    if (h->next == SL_STEP_REPAIR)
        sl_cli_command(c, "repair", "", ret);
    else if (h->next == SL_STEP_SALVAGE && h->roll[0] == '\0')
        sl_cli_command(c, "repair --lost-entries", "", ret);
    else if (h->next == SL_STEP_SALVAGE || h->next == SL_STEP_GIVE_UP)
        sl_cli_command(c, "repair --lost ", h->number, ret);
    else if (h->next == SL_STEP_RECONNECT || h->next == SL_STEP_MARK_LOST)
        sl_cli_command(c, "keeper lost ", sl_typed(h->keeper).text, ret);
    else if (h->next == SL_STEP_FILL)
        sl_cli_command(c, "keeper fill ", sl_typed(h->keeper).text, ret);
    else if (h->next == SL_STEP_DECIDE)
        sl_cli_command(c, h->restorable ? "kit believe " : "kit believe --reject ", d->entry, ret);
    else if (h->next == SL_STEP_ADD_KEEPER ||
             (h->next == SL_STEP_FIX_KEEPER && d->obstacle == SL_OBSTACLE_STORAGE && h->restorable))
        sl_cli_command(c, "keeper add ", "NAME=PLACE", ret);
}

static void advise_on_obstacle(struct line l, const struct sl_health *h,
                               const struct sl_health_detail *d, const char *command)
{
    const struct sl_cli_shown keeper = sl_cli_show(h->keeper);

    if (must_choose_copy(h, d)) {
        append(l,
               _("; two copies of keeper '%s' are connected. Next, name the one to keep: safelight "
                 "keeper choose %s FOLDER"),
               keeper.text, sl_typed(h->keeper).text);
        return;
    }
    append(l,
           d->obstacle == SL_OBSTACLE_STORAGE
               ? _("; keeper '%s' could not store anything. Next: give it free space and write "
                   "access before you repair again")
               : _("; this key folder may not write at keeper '%s'. Next: ask the administrator to "
                   "repair it, and verify here afterwards"),
           keeper.text);
    if (command[0] != '\0')
        append(l, _(", or have the administrator add a keeper: %s"), command);
}

static void advise_decision(struct line l, const struct sl_health *h, const char *command)
{
    append(l,
           h->restorable ? _(". Next: ask the crew whether the roll is theirs. The administrator "
                             "then runs this, adding --reject if it is not: %s")
                         : _("; no keeper has its beginning. Next: offload the card again if it is "
                             "yours. The administrator then runs: %s"),
           command);
}

static void advise(struct line l, const struct sl_health *h, const struct sl_health_detail *d,
                   const char *command)
{
    const struct sl_cli_shown keeper = sl_cli_show(h->keeper);

    if (h->next == SL_STEP_RECONNECT && h->keeper_reached != 0)
        append(l, _("; keeper '%s' is unreachable, and was last verified on %.*s"), keeper.text,
               (int)sizeof "2027-03-02" - 1, sl_cli_date(h->keeper_reached).text);
    else if (h->next == SL_STEP_RECONNECT)
        append(l, _("; keeper '%s' is unreachable"), keeper.text);
    switch (h->next) {
    case SL_STEP_NONE:
        if (h->level == SL_HEALTH_DISPUTED)
            append(l, "%s", _(". Keep every keeper as it is: do not change or delete its files"));
        break;
    case SL_STEP_REPAIR: append(l, _(". Next: %s"), command); break;
    case SL_STEP_SEND:
        append(l,
               _(". Next, on the machine that offloaded the roll: safelight send. If that machine "
                 "is gone or has nothing to send, the rest is lost: offload the card again, then "
                 "run: safelight repair --lost %s"),
               h->number);
        break;
    case SL_STEP_RECONNECT:
        append(l, _(". Next: connect that keeper, or if it is gone for ever: %s"), command);
        break;
    case SL_STEP_ADD_KEEPER:
        append(l, _(". Next, the administrator adds a keeper on another disk: %s"), command);
        break;
    case SL_STEP_SALVAGE:
        if (d->spooled)
            append(l, "%s", _("; the rest is in this key folder's spool, so keep this key folder"));
        append(l,
               h->roll[0] != '\0'
                   ? _(". Next: try 'safelight restore', which may still recover the roll; offload "
                       "the restored files, then run: %s")
                   : _(". Next: if you have an older copy of a keeper, connect it and repair "
                       "again. If not, stop counting these entries: %s"),
               command);
        break;
    case SL_STEP_RESTORE:
        append(l, "%s", _(". Next: restore the roll, to see which keeper holds forged data"));
        break;
    case SL_STEP_MARK_LOST:
        append(l, _("; keeper '%s' holds forged data. Next: %s"), keeper.text, command);
        break;
    case SL_STEP_FILL:
        append(l, _(". Next, copy what keeper '%s' lacks from the connected keepers: %s"),
               keeper.text, command);
        break;
    case SL_STEP_FIX_KEEPER: advise_on_obstacle(l, h, d, command); break;
    case SL_STEP_GIVE_UP:
        append(l,
               _("; the key that offloaded it is revoked. Next, unless that machine can still run "
                 "'safelight send': offload the card again, then run: %s"),
               command);
        break;
    case SL_STEP_DECIDE: advise_decision(l, h, command); break;
    }
}

void sl_cli_health_text(const struct sl_cli *c, const struct sl_health *h,
                        const struct sl_health_detail *d, char *ret, size_t size)
{
    char command[SL_CLI_COMMAND_BYTES];

    ret[0] = '\0';
    command_of(c, h, d, command);
    describe((struct line){ ret, size }, h, d);
    advise((struct line){ ret, size }, h, d, command);
}

void sl_cli_print_health(struct sl_cli *c, const struct sl_health *h,
                         const struct sl_health_detail *d)
{
    char text[SL_CLI_HEALTH_BYTES + SL_CLI_COMMAND_BYTES];

    sl_cli_health_text(c, h, d, text, sizeof text);
    sl_cli_sentence(&c->out, "%s\n", text);
}

void sl_cli_print_status_health(struct sl_cli *c, const struct sl_health *h,
                                const struct sl_health_detail *d)
{
    char text[SL_CLI_HEALTH_BYTES] = "";

    if (h->next != SL_STEP_DECIDE || !h->restorable) {
        sl_cli_print_health(c, h, d);
        return;
    }
    describe((struct line){ text, sizeof text }, h, d);
    sl_cli_sentence(
        &c->out,
        _("%s. Next: ask the crew whether the roll is theirs. The administrator then runs its 'kit "
          "believe' command from the list above, adding --reject if it is not\n"),
        text);
}

/* ---- JSON ---- */

const char *sl_cli_obstacle_name(int obstacle)
{
    static const char *const NAMES[] = { "none", "credentials", "storage", "names" };

    return NAMES[obstacle];
}

void sl_cli_health_json(const struct sl_cli *c, struct sl_json_pen *p, const struct sl_health *h,
                        const struct sl_health_detail *d)
{
    char text[SL_CLI_HEALTH_BYTES + SL_CLI_COMMAND_BYTES];

    sl_json_object(p, "health");
    sl_json_word(p, "level", LEVELS[h->level]);
    sl_json_word(p, "next", STEPS[h->next]);
    command_of(c, h, d, text);
    sl_cli_pen_say(p, "command", text);
    sl_cli_health_text(c, h, d, text, sizeof text);
    sl_cli_pen_say(p, "says", text);
    sl_json_u64(p, "keepers", h->keepers);
    sl_json_u64(p, "may_be_lost", h->may_be_lost);
    sl_json_i64(p, "verified_since", h->verified_since);
    sl_json_u64(p, "unverified_percent", h->unverified_percent);
    sl_json_u64(p, "rolls", h->rolls);
    sl_json_u64(p, "given_up", h->given_up);
    sl_cli_pen_name(p, "roll", "roll64", h->roll);
    sl_json_word(p, "number", h->number);
    sl_json_u64(p, "packs", h->packs);
    sl_json_u64(p, "entries", h->entries);
    sl_json_bool(p, "restorable", h->restorable);
    sl_cli_pen_name(p, "keeper", "keeper64", h->keeper);
    sl_json_i64(p, "keeper_reached", h->keeper_reached);
    sl_json_word(p, "obstacle",
                 must_choose_copy(h, d) ? "copies" : sl_cli_obstacle_name(d->obstacle));
    sl_json_u64(p, "undecided", d->undecided);
    sl_json_word(p, "entry", d->entry);
    sl_json_array(p, "unreachable");
    for (unsigned i = 0; i < d->unreachable_count; i++) {
        sl_json_object(p, NULL);
        sl_cli_pen_name(p, "name", "name64", d->unreachable[i]);
        sl_json_end(p);
    }
    sl_json_end(p);
    sl_json_end(p);
}

static void write_counts(struct sl_json_pen *p, const char *key, const uint64_t *counts,
                         unsigned keepers)
{
    sl_json_array(p, key);
    for (unsigned i = 0; i < keepers; i++)
        sl_json_u64(p, NULL, counts[i]);
    sl_json_end(p);
}

void sl_cli_roll_health_json(struct sl_json_pen *p, const struct sl_roll_health *r,
                             unsigned keepers)
{
    sl_json_object(p, "health");
    sl_json_word(p, "level", LEVELS[r->level]);
    sl_json_bool(p, "given_up", r->given_up);
    sl_json_u64(p, "packs", r->packs);
    write_counts(p, "held", r->held, keepers);
    write_counts(p, "damaged", r->damaged, keepers);
    sl_json_end(p);
}
