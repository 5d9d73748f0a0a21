/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The part of `status` that people need after a raid: how many keepers are left, what the next loss
 * would take, and which commands help.
 */
#include <safelight.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/raid_list.h"
#include "cli/rotation_output.h"
#include "cli/status_copies.h"

/* ---- counting the keepers ---- */

unsigned sl_cli_count_keepers_not_lost(const struct sl_status *status)
{
    unsigned count = 0;

    for (unsigned i = 0; i < status->keeper_count; i++)
        count += status->keepers[i].lost ? 0 : 1;
    return count;
}

static struct sl_cli_raid_keepers get_keepers_for_raid_advice(const struct sl_status *status,
                                                              const struct sl_status_disks *disks)
{
    struct sl_cli_raid_keepers k = { .need = status->need,
                                     .count = sl_cli_count_keepers_not_lost(status),
                                     .reachable = status->here,
                                     .rotation = &disks->rotation };

    for (unsigned i = 0; i < status->keeper_count; i++) {
        const unsigned set = disks->rotation.disks[i].set;
        k.other_sets |=
            set != 0 && set != disks->rotation.set && !status->lines[i].lost ? 1u << i : 0;
        k.names[i] = status->lines[i].alias;
        if (strcmp(status->lines[i].kind, "folder") == 0 && !status->lines[i].remote)
            k.disks |= 1u << i;
    }
    return k;
}

/* ---- choosing the commands to suggest ---- */

#define PATH_BYTES SL_SHELL_QUOTED_BYTES(SL_PATH_MAX)
_Static_assert(SL_CLI_COMMAND_BYTES > 3 * PATH_BYTES + SL_SHELL_QUOTED_BYTES(SL_ALIAS_MAX),
               "the whole text fits");

typedef void step_callback(void *ctx, const char *command, const char *actor);

struct step_sink {
    const struct sl_cli *cli;
    step_callback *on_step;
    void *ctx;
    bool omits_update; /* The advice on the disks has already named that command. */
};

void sl_cli_format_suggested_command(const struct sl_cli *c, const char *command_name,
                                     const char *arg, char *ret)
{
    char home[PATH_BYTES], production[PATH_BYTES], kit[PATH_BYTES];
    bool with_production = c->at.production != NULL, with_kit = c->at.kit != NULL;

    (void)snprintf(
        ret, SL_CLI_COMMAND_BYTES, "safelight%s%s%s%s %s%s%s%s", c->home_given ? " --home " : "",
        c->home_given ? sl_shell_quote(c->home, home, sizeof home) : "",
        with_production ? " --production " : "",
        with_production ? sl_shell_quote(c->at.production, production, sizeof production) : "",
        command_name, arg, with_kit ? " --kit " : "",
        with_kit ? sl_shell_quote(c->at.kit, kit, sizeof kit) : "");
}

static void suggest_command(const struct step_sink *sink, const char *command_name, const char *arg,
                            const char *actor)
{
    char command[SL_CLI_COMMAND_BYTES];

    if (actor == NULL)
        sl_cli_format_suggested_command(sink->cli, command_name, arg, command);
    else /* Another person runs this command with their own home, so our --home is omitted. */
        (void)snprintf(command, sizeof command, "safelight %s%s", command_name, arg);
    sink->on_step(sink->ctx, command, actor);
}

static bool survives_each_single_raid(const struct sl_status *status)
{
    bool survives = true;

    for (unsigned i = 0; i < status->raid_count; i++)
        survives &= status->raids[i].suffice;
    return survives;
}

/* Returns whether the film would still be at risk after filling the keepers and moving disks
 * away. */
static bool needs_new_keeper(const struct sl_status *status, const struct sl_status_disks *disks)
{
    const struct sl_cli_raid_keepers keepers = get_keepers_for_raid_advice(status, disks);
    bool needed = (unsigned)__builtin_popcount((status->here | disks->unplugged) &
                                               ~keepers.other_sets) <= status->need;

    for (unsigned i = 0; i < status->raid_count; i++) {
        const struct sl_raid_advice advice = sl_cli_raid_advice(&status->raids[i], &keepers);
        needed |= advice.add + advice.add_on_set > 0;
    }
    return needed;
}

/* Suggests `send` for data in the spool, `repair` for damage, `keeper fill` for each keeper that
 * misses data, and `keeper add` if one loss could still destroy the film. */
static void suggest_next_steps(const struct step_sink *sink, const struct sl_status *status,
                               const struct sl_status_rolls *rolls)
{
    const struct sl_status_disks *disks = sl_status_get_disks(rolls);
    const struct sl_health *health = sl_status_health(rolls);
    /* Damage needs a repair, unless that would wait. Both would fail where the last attempt did. */
    const uint32_t distrusted = health != NULL ? health->distrusted : 0,
                   blocked = health != NULL ? sl_status_health_detail(rolls)->blocked : 0;
    const uint32_t without_source =
        health != NULL && sl_status_health_detail(rolls)->parcels_exhausted ? ~disks->rotation.fill
                                                                            : 0;
    const uint32_t fillable =
        status->here &
        ~(status->have_all | without_source | distrusted | blocked | disks->rotation.update |
          (disks->rotation.blocked & disks->behind & ~disks->rotation.fill));
    bool has_spooled_data = false;

    for (unsigned i = 0; i < status->keeper_count; i++)
        has_spooled_data |= (status->here >> i & 1) != 0 && status->lines[i].waiting > 0;
    if (disks->rotation.update != 0 ? !sink->omits_update : has_spooled_data)
        suggest_command(sink, "send", "", NULL);
    const uint32_t damaged = distrusted & ~blocked & status->here;
    if (damaged != 0 && health->next != SL_STEP_FILL)
        suggest_command(sink, "repair", "", NULL);
    const uint32_t to_fill =
        fillable | (damaged != 0 && health->next == SL_STEP_FILL ? damaged : 0);
    for (unsigned i = 0; i < status->keeper_count && status->can_read; i++)
        if ((to_fill >> i & 1) != 0 && status->lines[i].waiting == 0)
            suggest_command(sink, "keeper fill ", sl_shell_quoted(status->keepers[i].alias).text,
                            NULL);
    if (disks->has_set_to_close)
        suggest_command(sink, "keeper fill --close-set", "",
                        status->admin ? NULL : _("the administrator"));
    if (health != NULL && health->next == SL_STEP_DECIDE)
        suggest_command(sink, "confirm", "", status->admin ? NULL : _("the administrator"));
    else if (needs_new_keeper(status, disks))
        suggest_command(sink, "keeper add ", "NAME=PLACE",
                        status->admin ? NULL : _("the administrator"));
}

/* ---- printing the possible raids and the next steps as text ---- */

static void print_next_step(void *ctx, const char *command, const char *actor)
{
    if (actor == NULL)
        sl_cli_print_wrapped(ctx, _("  next step: %s\n"), command);
    else
        sl_cli_print_wrapped(ctx, _("  next step, by %s: %s\n"), actor, command);
}

static const char *describe_remaining_safety(const struct sl_status *status,
                                             const struct sl_status_disks *disks)
{
    const struct sl_rotation *r = &disks->rotation;
    bool is_uncertain = r->cards_uncertain.count > 0 || r->incomplete;

    for (unsigned i = 0; i < status->raid_count; i++)
        is_uncertain |= disks->is_uncertain[i] && survives_each_single_raid(status);
    if (status->left <= status->need && disks->known_left > status->left)
        return status->left == status->need
                   ? _("one more loss would destroy the film, if the unplugged disks are gone")
                   : _("nothing can be restored now without the unplugged disks");
    if (status->left > status->need)
        return r->cards_at_risk.count == 0 && is_uncertain
                   ? _("it is not certain that the film would survive a raid")
               : r->cards_at_risk.count == 0 && survives_each_single_raid(status)
                   ? _("the film would survive any one of the raids listed here")
                   : _("one raid could still destroy the film");
    return status->left == status->need ? _("one more loss would destroy the film")
           : (unsigned)__builtin_popcount(status->here) < status->need
               ? _("nothing can be restored now")
               : _("too few keepers have all the data; to verify them: safelight check");
}

/* A disk that is elsewhere is normal (SHOOT-4), but only the user knows if it is gone. */
static void print_unreachable_keepers(struct sl_cli *c, const struct sl_status *status,
                                      const struct sl_status_disks *disks, bool with_unplugged)
{
    struct sl_cli_out *o = &c->out;
    const uint32_t omitted =
        disks->copies.keepers.gone | disks->stored | (with_unplugged ? 0 : disks->unplugged);
    char command[SL_CLI_COMMAND_BYTES];

    for (unsigned i = 0; i < status->keeper_count; i++) {
        if (!status->keepers[i].unreachable || (omitted >> i & 1) != 0)
            continue;
        /* Nobody has taken a server that refuses, and its reason is already printed. */
        if (sl_meaning_is_refusal(&status->keepers[i].first_trouble_meaning))
            continue;
        if ((disks->unplugged >> i & 1) == 0)
            sl_cli_print_wrapped(
                o,
                _("  unreachable: '%s'; does someone have it? This keeper will count again "
                  "when it is reachable\n"),
                sl_cli_escape(status->keepers[i].alias).text);
        else if (status->can_read)
            sl_cli_print_wrapped(o, _("  elsewhere: '%s'\n"),
                                 sl_cli_escape(status->keepers[i].alias).text);
        sl_cli_format_suggested_command(c, "keeper lost ",
                                        sl_shell_quoted(status->keepers[i].alias).text, command);
        /* A kit is used every evening, when a disk is always away. */
        if (status->can_read || (disks->copies.keepers.here >> i & 1) != 0)
            sl_cli_print_wrapped(o, _("    if the keeper is permanently lost: %s\n"), command);
    }
    if (disks->known_left < status->need)
        sl_cli_print_wrapped(o, "%s",
                             _("  do not format any card: footage that is still on a card can be "
                               "offloaded again\n"));
}

/* A dead disk looks like one that is away, so only its missing place on set gives it away. */
static void print_if_too_many_are_away(struct sl_cli *c, const struct sl_status *status,
                                       const struct sl_rotation *r)
{
    unsigned here = 0, away = 0;
    char command[SL_CLI_COMMAND_BYTES];

    for (unsigned i = 0; i < r->disk_count; i++) {
        const enum sl_disk_location place = r->disks[i].location;
        const bool is_in_use = r->disks[i].set == 0 || r->disks[i].set == r->set;
        here += is_in_use && (place == SL_DISK_CONNECTED || place == SL_DISK_SERVER) ? 1 : 0;
        away += place == SL_DISK_ELSEWHERE ? 1 : 0;
    }
    if (r->cards == 0 || here > status->need || away <= status->need)
        return;
    sl_cli_format_suggested_command(c, "keeper lost ", "NAME", command);
    sl_cli_print_wrapped(&c->out,
                         _("Too few disks are plugged in for a backup. If one is dead, erased or "
                           "gone, this report counts it wrongly: %s\n"),
                         command);
}

void sl_cli_print_raid_outlook(struct sl_cli *c, const struct sl_status *status,
                               const struct sl_status_rolls *rolls)
{
    const struct step_sink sink = { c, print_next_step, &c->out, !c->out.verbose };
    const struct sl_status_disks *disks = sl_status_get_disks(rolls);
    const struct sl_cli_raid_keepers keepers = get_keepers_for_raid_advice(status, disks);
    /* No trip helps if keepers or copies are too few. */
    const bool in_full =
        c->out.verbose || disks->known_left <= status->need || needs_new_keeper(status, disks);

    for (unsigned i = 0; i < status->raid_count; i++) {
        const struct sl_status_raid *raid = &status->raids[i];
        /* The headline covers a raid here. */
        const bool matters = (!raid->suffice || disks->is_uncertain[i]) &&
                             (in_full || strcmp(raid->what, "machine") != 0);
        /* A raid is omitted if all of its keepers are already unreachable. */
        if ((raid->keepers & status->here) != 0 && (matters || c->out.verbose))
            sl_cli_raid_print(&c->out, raid, disks->is_uncertain[i], &keepers);
    }
    if (in_full)
        sl_cli_print_wrapped(&c->out,
                             sl_status_health(rolls) != NULL || disks->rotation.rolls > 0
                                 ? _("left now: %u of %u keepers, %u needed: %s\n")
                                 : _("reachable now: %u of %u keepers, %u needed: %s\n"),
                             status->left, sl_cli_count_keepers_not_lost(status), status->need,
                             sl_status_has_received_copy(rolls) &&
                                     !sl_status_health_detail(rolls)->parcels_exhausted &&
                                     status->left < status->need
                                 ? _("a restore depends on the copy from parcels")
                                 : describe_remaining_safety(status, disks));
    print_unreachable_keepers(c, status, disks, in_full);
    sl_cli_print_if_kit_may_be_old(c, &disks->rotation);
    print_if_too_many_are_away(c, status, &disks->rotation);
    /* The rotation counts a damaged copy as missing, but that disk's row already has its state. */
    struct sl_rotation rotation = disks->rotation;
    if (sl_status_health(rolls) != NULL) {
        rotation.fill &= ~sl_status_health(rolls)->distrusted;
        rotation.blocked &= ~sl_status_health(rolls)->distrusted;
    }
    sl_cli_print_rotation(c, &rotation);
    suggest_next_steps(&sink, status, rolls);
}

/* ---- writing the possible raids and the next steps as JSON ---- */

static void write_next_step_json(void *ctx, const char *command, const char *actor)
{
    (void)actor;
    sl_cli_json_message(ctx, NULL, command);
}

void sl_cli_raid_outlook_json(const struct sl_cli *c, struct sl_json_writer *writer,
                              const struct sl_status *status, const struct sl_status_rolls *rolls)
{
    const struct step_sink sink = { c, write_next_step_json, writer, false };
    const struct sl_status_disks *disks = sl_status_get_disks(rolls);
    const struct sl_cli_raid_keepers keepers = get_keepers_for_raid_advice(status, disks);

    sl_cli_json_rotation(writer, &disks->rotation);
    sl_json_begin_object(writer, "copies");
    sl_status_copies_json(writer, status, rolls);
    sl_json_begin_array(writer, "raids");
    for (unsigned i = 0; i < status->raid_count; i++)
        sl_cli_raid_json(writer, &status->raids[i], disks->is_uncertain[i], &keepers);
    sl_json_end(writer);
    sl_json_end(writer);
    /* This older key counts only the keepers that answer. */
    sl_json_begin_array(writer, "raids");
    for (unsigned i = 0; i < status->raid_count; i++) {
        struct sl_status_raid raid = status->raids[i];
        raid.left = disks->left_answering[i];
        raid.suffice = raid.left >= status->need;
        sl_cli_raid_json(writer, &raid, false, &keepers);
    }
    sl_json_end(writer);
    sl_json_put_u64(writer, "left", status->left);
    sl_json_begin_array(writer, "next");
    suggest_next_steps(&sink, status, rolls);
    sl_json_end(writer);
}
