/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Puts the rotation of the disks into sentences: first the facts, then what to do.
 */
#include "cli/rotation_output.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"

#define MANY_CARDS 999

struct name_list {
    char text[SL_KEEPERS_MAX * (SL_ALIAS_MAX + 4) + 1];
};

static struct name_list list_disks(const struct sl_rotation *r, uint32_t disks)
{
    struct name_list list = { "" };

    for (size_t i = 0, used = 0; i < r->disk_count; i++, used = strlen(list.text))
        if ((disks >> i & 1) != 0)
            (void)snprintf(list.text + used, sizeof list.text - used, "%s'%s'",
                           used > 0 ? ", " : "", r->disks[i].name);
    return list;
}

static struct name_list list_rolls(const struct sl_rotation_rolls *rolls)
{
    struct name_list list = { "" };

    for (size_t i = 0, used = 0; i < rolls->count && i <= SL_ROTATION_NUMBERS_MAX;
         i++, used = strlen(list.text))
        (void)snprintf(list.text + used, sizeof list.text - used, "%s%s", used > 0 ? ", " : "",
                       i < SL_ROTATION_NUMBERS_MAX ? rolls->numbers[i] : "...");
    return list;
}

static uint32_t disks_at(const struct sl_rotation *r, enum sl_disk_location place)
{
    uint32_t disks = 0;

    for (unsigned i = 0; i < r->disk_count; i++)
        disks |= r->disks[i].location == place ? 1u << i : 0;
    return disks;
}

bool sl_cli_rotation_is_about_absent_disk(const struct sl_rotation *r,
                                          const struct sl_meaning *meaning)
{
    struct sl_meaning_value value;

    for (size_t offset = 0; sl_meaning_next_value(meaning, &offset, &value);)
        for (unsigned i = 0; i < r->disk_count && strcmp(value.name, "keeper") == 0; i++)
            if (strcmp(value.text, r->disks[i].name) == 0)
                return r->disks[i].location == SL_DISK_ELSEWHERE;
    return false;
}

void sl_cli_rotation_blame_absent_disks(const struct sl_rotation *r, struct sl_err *err)
{
    (void)snprintf(err->text, sizeof err->text,
                   _("data waits until a disk is plugged in again (away: %s)"),
                   sl_cli_escape(list_disks(r, disks_at(r, SL_DISK_ELSEWHERE)).text).text);
}

void sl_cli_print_rotation_headline(struct sl_cli_out *o, const struct sl_rotation *r,
                                    const char *at_risk, const char *uncertain)
{
    const uint32_t away = disks_at(r, SL_DISK_ELSEWHERE) | disks_at(r, SL_DISK_STORED);
    const unsigned lost = r->cards_at_risk.count, doubtful = r->cards_uncertain.count;
    char cards[200];

    if (r->disk_count == 0 || o->verbose)
        return;
    (void)snprintf(cards, sizeof cards,
                   r->own_rolls_only
                       ? N_("%u card from this key.", "%u cards from this key.", r->cards)
                       : N_("%u card.", "%u cards.", r->cards),
                   r->cards);
    if (lost > 0)
        sl_cli_print_wrapped(o, _("%s A raid here would destroy %u%s%s\n"), cards, lost,
                             at_risk[0] != '\0' ? ": " : ".", at_risk);
    if (doubtful > 0)
        sl_cli_print_wrapped(o, _("%s A raid here might destroy %u%s%s\n"), lost > 0 ? " " : cards,
                             doubtful, uncertain[0] != '\0' ? ": " : ".", uncertain);
    if (lost + doubtful > 0)
        return;
    if (r->cards == 0 || r->incomplete)
        sl_cli_print_wrapped(o, "%s\n", cards);
    else if (away == 0)
        sl_cli_print_wrapped(o, _("%s A raid here would destroy none.\n"), cards);
    else /* Safelight cannot see where an unplugged disk is. */
        sl_cli_print_wrapped(o,
                             N_("%s A raid here would destroy none, if %s is away.\n",
                                "%s A raid here would destroy none, if %s are away.\n",
                                (unsigned)__builtin_popcount(away)),
                             cards, list_disks(r, away).text);
}

void sl_cli_print_rotation_disks(struct sl_cli_out *o, const struct sl_rotation *r,
                                 uint32_t candidates)
{
    const uint32_t away = disks_at(r, SL_DISK_ELSEWHERE);
    uint32_t current = r->incomplete ? 0 : candidates & disks_at(r, SL_DISK_CONNECTED);
    char first[sizeof(struct name_list) + 200] = "", second[sizeof first] = "";

    for (unsigned i = 0; i < r->disk_count; i++)
        current &= r->disks[i].missing + r->disks[i].unknown > 0 ? ~(1u << i) : UINT32_MAX;
    const unsigned count = (unsigned)__builtin_popcount(current);
    /* The disk may still lack the cards of another kit. */
    if (current != 0)
        (void)snprintf(first, sizeof first,
                       r->own_rolls_only ? N_("%s is up to date for this key.",
                                              "%s are up to date for this key.", count)
                                         : N_("%s is up to date.", "%s are up to date.", count),
                       list_disks(r, current).text);
    if (away != 0)
        (void)snprintf(second, sizeof second,
                       N_("%s is away.", "%s are away.", (unsigned)__builtin_popcount(away)),
                       list_disks(r, away).text);
    if ((current | away) != 0)
        sl_cli_print_wrapped(o, "%s%s%s\n", first, current != 0 && away != 0 ? " " : "", second);
}

void sl_cli_print_if_kit_may_be_old(struct sl_cli *c, const struct sl_rotation *r)
{
    if (c->at.kit != NULL && disks_at(r, SL_DISK_CONNECTED) == 0 &&
        disks_at(r, SL_DISK_ELSEWHERE) != 0)
        sl_cli_print_wrapped(&c->out, "  %s\n",
                             _("none of this kit's disks is plugged in: if you have a new set of "
                               "disks, use the new kit that was made with it"));
}

static void print_raid(struct sl_cli_out *o, const struct sl_rotation *r)
{
    const uint32_t elsewhere = disks_at(r, SL_DISK_ELSEWHERE), stored = disks_at(r, SL_DISK_STORED);

    if (r->cards_at_risk.count > 0)
        sl_cli_print_wrapped(o, _("  rolls that a raid here would destroy (%u of %u): %s\n"),
                             r->cards_at_risk.count, r->cards, list_rolls(&r->cards_at_risk).text);
    if (r->cards_uncertain.count > 0)
        sl_cli_print_wrapped(
            o, _("  rolls that are not known to be verified elsewhere (%u of %u): %s\n"),
            r->cards_uncertain.count, r->cards, list_rolls(&r->cards_uncertain).text);
    /* Safelight cannot see where an unplugged disk is, or whether it still works. */
    if (elsewhere != 0 && r->cards > 0)
        sl_cli_print_wrapped(o, _("  not plugged in, so counted as being in another place: %s\n"),
                             list_disks(r, elsewhere).text);
    if (stored != 0)
        sl_cli_print_wrapped(o, _("  keep these full disks away from here: %s\n"),
                             list_disks(r, stored).text);
    if (r->own_rolls_only && (elsewhere != 0 || r->cards_at_risk.count > 0))
        sl_cli_print_wrapped(o, "%s",
                             _("  this key knows only its own cards: if there are other kits, "
                               "update the disks with each\n"));
}

static void print_room(struct sl_cli_out *o, const struct sl_rotation *r)
{
    if (r->cards_left < 0 || r->cards_left > (o->verbose ? MANY_CARDS : SL_ROTATION_FEW_CARDS))
        return;
    if (r->cards_left == 0)
        sl_cli_print_wrapped(o, "%s", _("  the disks are full: no room for another such card\n"));
    else
        sl_cli_print_wrapped(o,
                             N_("  room for about %u more card\n",
                                "  room for about %u more cards\n", (unsigned)r->cards_left),
                             (unsigned)r->cards_left);
    if (r->cards_left > SL_ROTATION_FEW_CARDS)
        return;
    uint32_t next = 0;
    for (unsigned i = 0; i < r->disk_count && r->next_set != 0; i++)
        next |=
            r->disks[i].set == r->next_set && r->disks[i].location != SL_DISK_LOST ? 1u << i : 0;
    if (next != 0)
        sl_cli_print_wrapped(o, _("  have the next set of disks ready: %s\n"),
                             list_disks(r, next).text);
    else
        sl_cli_print_wrapped(o, "%s",
                             _("  get new disks now; the administrator adds them with: safelight "
                               "keeper add --new-set\n"));
}

static void print_disk_that_is_behind(struct sl_cli_out *o, const struct sl_rotation *r, unsigned i,
                                      const char *send)
{
    const struct sl_rotation_disk *disk = &r->disks[i];

    if ((r->update >> i & 1) != 0)
        sl_cli_print_wrapped(o, _("  disk '%s' is behind (rolls missing: %u); update it now: %s\n"),
                             disk->name, disk->cards.behind, send);
    else if ((r->fill >> i & 1) != 0)
        sl_cli_print_wrapped(o,
                             _("  disk '%s' is behind (rolls missing: %u); update it now with a "
                               "member's key folder: safelight keeper fill %s --quick\n"),
                             disk->name, disk->cards.behind, sl_shell_quoted(disk->name).text);
    else if ((r->blocked >> i & 1) != 0)
        sl_cli_print_wrapped(o,
                             _("  disk '%s' is behind (rolls missing: %u); it can be updated when "
                               "it next meets the disks that hold them\n"),
                             disk->name, disk->cards.behind);
    if (disk->location == SL_DISK_CONNECTED && disk->cards.unknown > 0 && r->own_rolls_only)
        sl_cli_print_wrapped(o,
                             _("  disk '%s' may lack rolls that this key cannot check (%u); before "
                               "it leaves, a member must have run: safelight keeper fill %s\n"),
                             disk->name, disk->cards.unknown, sl_shell_quoted(disk->name).text);
}

static void print_trip(struct sl_cli_out *o, const struct sl_rotation *r, const char *send)
{
    if (r->take != 0 && r->bring != 0)
        sl_cli_print_wrapped(o, _("Tonight: take %s away, and bring %s\n"),
                             list_disks(r, r->take).text, list_disks(r, r->bring).text);
    else if (r->take != 0)
        sl_cli_print_wrapped(o, _("Tonight: take %s away\n"), list_disks(r, r->take).text);
    else if ((r->bring & disks_at(r, SL_DISK_ELSEWHERE)) != 0)
        sl_cli_print_wrapped(o, _("Tonight: bring %s here, and then run: %s\n"),
                             list_disks(r, r->bring).text, send);
    else if (r->bring != 0)
        sl_cli_print_wrapped(o, _("  for the next card, bring %s\n"), list_disks(r, r->bring).text);
    if (r->update_there != 0)
        sl_cli_print_wrapped(o,
                             _("  at the safe place, update %s from the other disks there, with "
                               "this computer and key: %s\n"),
                             list_disks(r, r->update_there).text, send);
    if (r->keep_apart != 0)
        sl_cli_print_wrapped(o,
                             _("  keep %s in another place, so that one raid cannot take every "
                               "disk\n"),
                             list_disks(r, r->keep_apart).text);
    if (r->needs_all)
        sl_cli_print_wrapped(o, "%s",
                             _("  this needs every disk in one place, where one raid takes them "
                               "all: separate them as soon as you can\n"));
    if (r->store != 0)
        sl_cli_print_wrapped(o,
                             _("  store these full disks in different places, if possible one "
                               "abroad: %s\n"),
                             list_disks(r, r->store).text);
    if (r->disks_short > 0)
        sl_cli_print_wrapped(o,
                             _("  too few disks then remain for the next backup; the "
                               "administrator should add %u more\n"),
                             r->disks_short);
    if (r->brings_all)
        sl_cli_print_wrapped(o, "%s",
                             _("  bringing the disks for the next backup leaves no copy of the "
                               "film away from the set\n"));
}

/* It is a question, because another disk may only have got the same name or drive letter. */
static void warn_of_blank_disk(struct sl_cli *c, const struct sl_rotation_disk *disk)
{
    const struct sl_cli_safe_text name = sl_cli_escape(disk->name);
    char command[SL_CLI_COMMAND_BYTES];

    sl_cli_format_suggested_command(c, "keeper lost ", sl_shell_quoted(disk->name).text, command);
    sl_cli_warn(&c->out, SL_TAG("disk-blank", .keeper = name.text),
                _("was disk '%s' erased? The disk in its place has none of its data\n"
                  "  if that is another disk, unplug it; if it was erased: %s"),
                name.text, command);
}

void sl_cli_print_rotation(struct sl_cli *c, const struct sl_rotation *r)
{
    char send[SL_CLI_COMMAND_BYTES];

    if (r->disk_count == 0)
        return;
    sl_cli_format_suggested_command(c, "send", "", send);
    for (unsigned i = 0; i < r->disk_count; i++)
        if ((r->blank >> i & 1) != 0)
            warn_of_blank_disk(c, &r->disks[i]);
    if (r->incomplete)
        sl_cli_print_wrapped(&c->out, "%s",
                             _("  some records of rolls cannot be read, so it is unknown which "
                               "disks hold those rolls\n"));
    if (c->out.verbose)
        print_raid(&c->out, r);
    print_room(&c->out, r);
    for (unsigned i = 0; i < r->disk_count; i++)
        print_disk_that_is_behind(&c->out, r, i, send);
    print_trip(&c->out, r, send);
}
