/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints each possible raid with its advice, as text and as JSON.
 */
#include "cli/raid_list.h"

#include <string.h>

#include "base/message.h"

struct sl_raid_advice sl_cli_raid_advice(const struct sl_status_raid *r,
                                         const struct sl_cli_keepers *k)
{
    /* Carrying a disk away changes neither its device nor its labels. */
    const uint32_t movable = strcmp(r->what, "machine") == 0 ? r->keepers & k->disks : 0;
    const struct sl_raid_facts facts = { .need = k->need,
                                         .keepers = k->count,
                                         .taken = r->taken,
                                         .movable = (unsigned)__builtin_popcount(movable),
                                         .left = r->left };

    return sl_raid_advise(&facts);
}

static void print_advice(struct sl_cli_out *o, struct sl_raid_advice a, bool disk_is_away)
{
    if (a.move > 0)
        sl_cli_sentence(o, _("    disks to keep in another place, each with every roll: %u\n"),
                        a.move);
    if (a.move > 0 && disk_is_away)
        sl_cli_sentence(o, "%s",
                        _("    a disk that is already there counts if it is up to date; this "
                          "machine cannot check that\n"));
    if (a.update > 0)
        sl_cli_sentence(o, _("    other keepers to connect and bring up to date: %u\n"), a.update);
    if (a.add > 0)
        sl_cli_sentence(o, _("    keepers to add out of this raid's reach: %u\n"), a.add);
    if (a.add_on_set > 0)
        sl_cli_sentence(o,
                        _("    too few keepers then remain to make a card safe to format; disks to "
                          "add on set: %u\n"),
                        a.add_on_set);
}

void sl_cli_print_raid(struct sl_cli_out *o, const struct sl_status_raid *r,
                       const struct sl_cli_keepers *k)
{
    struct sl_cli_shown name = sl_cli_show(r->name);
    unsigned taken = (unsigned)__builtin_popcount(r->keepers & k->reachable);
    const char *then = r->left > k->need    ? _("enough")
                       : r->left == k->need ? _("just enough")
                                            : _("too few");

    if (strcmp(r->what, "machine") == 0)
        sl_cli_sentence(
            o, _("  seizing this machine would take %u of %u keepers: %u left, %u needed: %s\n"),
            taken, k->count, r->left, k->need, then);
    else
        sl_cli_sentence(
            o,
            strcmp(r->what, "country") == 0
                ? _("  a raid in country %s would take %u of %u keepers: %u left, %u needed: %s\n")
            : strcmp(r->what, "operator") == 0
                ? _("  a raid on the storage provider %s would take %u of %u keepers: %u left, %u "
                    "needed: %s\n")
                : _("  seizing device %s would take %u of %u keepers: %u left, %u needed: %s\n"),
            name.text, r->taken, k->count, r->left, k->need, then);
    print_advice(o, sl_cli_raid_advice(r, k), (r->keepers & k->disks & ~k->reachable) != 0);
}

void sl_cli_raid_list_json(struct sl_json_pen *p, const struct sl_status_raid *raids,
                           unsigned count, const struct sl_cli_keepers *k)
{
    sl_json_array(p, "raids");
    for (unsigned i = 0; i < count; i++) {
        const struct sl_status_raid *r = &raids[i];
        const struct sl_raid_advice advice = sl_cli_raid_advice(r, k);
        sl_json_object(p, NULL);
        sl_json_word(p, "what", r->what);
        sl_cli_pen_name(p, "name", "name64", r->name);
        sl_json_array(p, "keepers");
        for (unsigned n = 0; n < SL_KEEPERS_MAX; n++)
            if ((r->keepers >> n & 1) != 0)
                sl_cli_pen_say(p, NULL, k->names[n]);
        sl_json_end(p);
        sl_json_u64(p, "taken", r->taken);
        sl_json_u64(p, "left", r->left);
        sl_json_bool(p, "suffice", r->suffice);
        sl_json_u64(p, "move_disks", advice.move);
        sl_json_u64(p, "update_keepers", advice.update);
        sl_json_u64(p, "add_keepers", advice.add);
        sl_json_u64(p, "add_on_set", advice.add_on_set);
        sl_json_end(p);
    }
    sl_json_end(p);
}
