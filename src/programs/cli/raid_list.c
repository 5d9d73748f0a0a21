/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints each possible raid with its advice, as text and as JSON.
 */
#include "cli/raid_list.h"

#include <safelight.h>
#include <string.h>

#include "base/message.h"

struct sl_raid_advice sl_cli_raid_advice(const struct sl_status_raid *raid,
                                         const struct sl_cli_raid_keepers *keepers)
{
    /* Moving a disk helps only against the seizure of this machine. Other raids are defined by a
     * keeper's device or labels, which moving does not change. */
    const uint32_t movable = strcmp(raid->what, "machine") == 0
                                 ? raid->keepers & keepers->disks & ~keepers->other_sets
                                 : 0;
    const struct sl_raid_facts facts = {
        .need = keepers->need,
        .keepers = keepers->count - (unsigned)__builtin_popcount(keepers->other_sets),
        .seized = (unsigned)__builtin_popcount(raid->keepers & ~keepers->other_sets),
        .movable = (unsigned)__builtin_popcount(movable),
        .surviving = raid->left
    };

    return sl_raid_plan_keeper_changes(&facts);
}

static void print_raid_advice(struct sl_cli_out *o, struct sl_raid_advice advice)
{
    if (advice.move > 0)
        sl_cli_print_wrapped(o, _("    disks to keep in another place, each with every roll: %u\n"),
                             advice.move);
    if (advice.update > 0)
        sl_cli_print_wrapped(o, _("    other keepers to connect and bring up to date: %u\n"),
                             advice.update);
    if (advice.add > 0)
        sl_cli_print_wrapped(o, _("    keepers to add out of this raid's reach: %u\n"), advice.add);
    if (advice.add_on_set > 0)
        sl_cli_print_wrapped(o,
                             _("    too few keepers then remain to back up a card; disks to "
                               "add on set: %u\n"),
                             advice.add_on_set);
}

void sl_cli_raid_print(struct sl_cli_out *o, const struct sl_status_raid *raid, bool is_uncertain,
                       const struct sl_cli_raid_keepers *keepers)
{
    struct sl_cli_safe_text name = sl_cli_escape(raid->name);
    unsigned taken = (unsigned)__builtin_popcount(raid->keepers & keepers->reachable);
    const bool is_machine = strcmp(raid->what, "machine") == 0;
    const struct sl_rotation *rotation = is_machine ? keepers->rotation : NULL;
    const bool is_unknown =
        is_uncertain || (rotation != NULL && rotation->cards_at_risk.count == 0 &&
                         (rotation->cards_uncertain.count > 0 || rotation->incomplete));
    const char *outcome = is_unknown                    ? _("not certain")
                          : raid->left > keepers->need  ? _("enough")
                          : raid->left == keepers->need ? _("just enough")
                                                        : _("too few");

    if (is_machine)
        sl_cli_print_wrapped(
            o, _("  seizing this machine would take %u of %u keepers: %u left, %u needed: %s\n"),
            taken, keepers->count, raid->left, keepers->need, outcome);
    else
        sl_cli_print_wrapped(
            o,
            strcmp(raid->what, "country") == 0
                ? _("  a raid in country %s would take %u of %u keepers: %u left, %u needed: %s\n")
            : strcmp(raid->what, "operator") == 0
                ? _("  a raid on the storage provider %s would take %u of %u keepers: %u left, %u "
                    "needed: %s\n")
                : _("  seizing device %s would take %u of %u keepers: %u left, %u needed: %s\n"),
            name.text, raid->taken, keepers->count, raid->left, keepers->need, outcome);
    /* For disks that hold rolls, the rotation gives this advice by name. */
    if (rotation == NULL || rotation->cards == 0 || (raid->keepers & keepers->disks) == 0)
        print_raid_advice(o, sl_cli_raid_advice(raid, keepers));
}

void sl_cli_raid_json(struct sl_json_writer *writer, const struct sl_status_raid *raid,
                      bool is_uncertain, const struct sl_cli_raid_keepers *keepers)
{
    const struct sl_raid_advice advice = sl_cli_raid_advice(raid, keepers);

    sl_json_begin_object(writer, NULL);
    sl_json_put_string(writer, "what", raid->what);
    sl_cli_json_name(writer, "name", "name64", raid->name);
    sl_json_begin_array(writer, "keepers");
    for (unsigned n = 0; n < SL_KEEPERS_MAX; n++)
        if ((raid->keepers >> n & 1) != 0)
            sl_cli_json_message(writer, NULL, keepers->names[n]);
    sl_json_end(writer);
    sl_json_put_u64(writer, "taken", raid->taken);
    sl_json_put_u64(writer, "left", raid->left);
    sl_json_put_bool(writer, "suffice", raid->suffice);
    if (is_uncertain)
        sl_json_put_bool(writer, "uncertain", true);
    sl_json_put_u64(writer, "move_disks", advice.move);
    sl_json_put_u64(writer, "update_keepers", advice.update);
    sl_json_put_u64(writer, "add_keepers", advice.add);
    sl_json_put_u64(writer, "add_on_set", advice.add_on_set);
    sl_json_end(writer);
}

void sl_cli_raid_list_json(struct sl_json_writer *writer, const struct sl_status_raid *raids,
                           unsigned count, const struct sl_cli_raid_keepers *keepers)
{
    sl_json_begin_array(writer, "raids");
    for (unsigned i = 0; i < count; i++)
        sl_cli_raid_json(writer, &raids[i], false, keepers);
    sl_json_end(writer);
}
