/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints each keeper of `status`: where it is, what it holds, and when that was verified.
 */
#include "cli/status_keepers.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"

#define DATE_LENGTH ((int)sizeof "2027-03-02" - 1)

static void note_absent_disk(struct sl_cli_out *o, const struct sl_keeper_report *report)
{
    const struct sl_cli_safe_text name = sl_cli_escape(report->alias);
    const struct sl_meaning meaning =
        sl_meaning_of(SL_TAG("keeper-unreachable", .keeper = name.text,
                             .cause = SL_MESSAGE_AS_ERROR(report->first_trouble)));
    char text[sizeof name.text + 300];

    (void)snprintf(text, sizeof text, _("keeper '%s' is unreachable"), name.text);
    sl_cli_report_message(o, SL_LEVEL_DETAIL, text, &meaning);
}

void sl_status_keepers_warn(struct sl_cli_out *o, const struct sl_status *s,
                            const struct sl_status_disks *disks)
{
    for (unsigned i = 0; i < s->keeper_count; i++)
        if (((disks->unplugged | disks->copies.keepers.blank) >> i & 1) != 0)
            note_absent_disk(o, &s->keepers[i]);
        else if (((disks->behind & s->here) >> i & 1) == 0)
            sl_cli_warn_about_keeper(o, &s->keepers[i]);
}

static const char *describe_keeper(const struct sl_status *s, const struct sl_status_disks *disks,
                                   unsigned i)
{
    const struct sl_keeper_report *k = &s->keepers[i];
    const enum sl_disk_location place = disks->rotation.disks[i].location;

    if ((disks->unplugged >> i & 1) != 0)
        return place == SL_DISK_STORED  ? _("stored away")
               : place == SL_DISK_SPARE ? _("not yet in use")
                                        : _("elsewhere");
    if ((disks->copies.keepers.blank >> i & 1) != 0)
        return _("perhaps erased, and not counted");
    return s->lines[i].cancelled              ? _("not confirmed, and not counted")
           : k->lost                          ? _("permanently lost")
           : k->unreachable                   ? _("unreachable")
           : k->lied_shards + k->lied_entries ? _("lied (returned altered data)")
           : ((disks->behind >> i & 1) != 0 && disks->rotation.disks[i].missing > 0) ? _("behind")
           : sl_cli_keeper_has_problem(k) ? _("some data is missing")
                                          : _("reachable");
}

static void print_holdings(struct sl_cli_out *o, const struct sl_status *s,
                           const struct sl_status_disks *disks, unsigned i)
{
    const struct sl_rotation_disk *d = &disks->rotation.disks[i];
    const struct sl_rotation_cards *cards = &d->cards;
    const unsigned rolls = d->verified + d->copied + d->missing + d->unknown;
    const uint64_t checked = disks->spot_checked[i];

    if (cards->verified + cards->copied + cards->missing + cards->unknown > 0)
        sl_cli_print_wrapped(
            o, _("    rolls: %u verified, %u copied but not verified, %u missing, %u unknown\n"),
            cards->verified, cards->copied, cards->missing, cards->unknown);
    if (d->verified_at != 0)
        sl_cli_print(o,
                     checked > 0 && checked >= rolls ? _("    verified on %.*s, spot-checked now\n")
                                                     : _("    verified on %.*s\n"),
                     DATE_LENGTH, sl_cli_format_local_time(d->verified_at).text);
    if (checked > 0 && (checked < rolls || d->verified_at == 0))
        sl_cli_print(o, _("    rolls spot-checked now: %llu\n"), (unsigned long long)checked);
    if (s->keepers[i].unreachable && d->seen_at != 0)
        sl_cli_print(o, _("    last seen on %.*s\n"), DATE_LENGTH,
                     sl_cli_format_local_time(d->seen_at).text);
}

void sl_status_keepers_explain_cancelled(struct sl_cli_out *o, const struct sl_keeper_line *l)
{
    if (l->cancelled)
        sl_cli_print_wrapped(
            o, "%s",
            _("    a thief may have added it: a disk is only read, a server is not contacted\n"
              "    kits that have it must be replaced\n"
              "    if it is yours, the administrator runs: safelight confirm\n"
              "    (after a no, add --rejected)\n"));
}

/* `can_wait`: it is a disk that is away, and enough other keepers are here. */
static void print_keeper_details(struct sl_cli_out *o, const struct sl_keeper_line *l,
                                 bool can_wait)
{
    sl_status_keepers_explain_cancelled(o, l);
    if (l->listed && o->verbose)
        sl_cli_print(o, _("    holds %s\n"), sl_amount_format_objects(l->shards, l->entries).text);
    if (l->answered > 0 && o->verbose)
        sl_cli_print_wrapped(o,
                             N_("    received but not verified: %llu object; also kept here until "
                                "enough other copies are verified\n",
                                "    received but not verified: %llu objects; also kept here until "
                                "enough other copies are verified\n",
                                l->answered),
                             (unsigned long long)l->answered);
    if (l->waiting > 0 && (o->verbose || !can_wait))
        sl_cli_print(o,
                     N_("    waiting to be sent to it: %llu object\n",
                        "    waiting to be sent to it: %llu objects\n", l->waiting),
                     (unsigned long long)l->waiting);
    if (l->behind > 0 && !l->lost && (o->verbose || !can_wait))
        sl_cli_print(o,
                     N_("    not yet copied to it: %llu journal entry\n",
                        "    not yet copied to it: %llu journal entries\n", l->behind),
                     (unsigned long long)l->behind);
    if (l->note[0] != '\0')
        sl_cli_print(o, "    %s\n", l->note);
}

static void print_keeper_row(struct sl_cli_out *o, const struct sl_status *s,
                             const struct sl_status_disks *disks, unsigned i)
{
    const struct sl_rotation_disk *d = &disks->rotation.disks[i];
    const unsigned cards = d->cards.verified + d->cards.copied;
    int width = 0;

    for (unsigned k = 0; k < s->keeper_count; k++) {
        const int len = (int)strlen(sl_cli_escape(s->keepers[k].alias).text);
        width = len > width ? len : width;
    }
    sl_cli_print(o, "  %-*s  %s", width, sl_cli_escape(s->keepers[i].alias).text,
                 describe_keeper(s, disks, i));
    if (d->location != SL_DISK_LOST && d->location != SL_DISK_SPARE && disks->rotation.cards > 0)
        sl_cli_print(o, N_(", %u card", ", %u cards", cards), cards);
    sl_cli_print(o, "\n");
}

void sl_status_keepers_print(struct sl_cli_out *o, const struct sl_status *s,
                             const struct sl_status_rolls *rolls)
{
    const struct sl_status_disks *disks = sl_status_get_disks(rolls);
    const struct sl_health *health = sl_status_health(rolls);
    const bool are_enough_here = (unsigned)__builtin_popcount(s->here) > s->need;

    if (o->verbose)
        sl_cli_print(o, "%s", _("keepers:\n"));
    for (unsigned i = 0; i < s->keeper_count; i++) {
        if (o->verbose) {
            sl_cli_print(o, "  %-16s %s\n", sl_cli_escape(s->keepers[i].alias).text,
                         describe_keeper(s, disks, i));
            print_holdings(o, s, disks, i);
        } else {
            print_keeper_row(o, s, disks, i);
        }
        print_keeper_details(o, &s->lines[i], are_enough_here && (disks->unplugged >> i & 1) != 0);
        if (health == NULL || s->keepers[i].lost)
            continue;
        if ((sl_status_health_detail(rolls)->blocked >> i & 1) != 0)
            sl_cli_print_wrapped(
                o, "%s", _("    the last attempt to repair it from this key folder failed\n"));
        else if ((health->distrusted >> i & 1) != 0)
            sl_cli_print_wrapped(o, "%s",
                                 _("    some of its data was found damaged or disputed\n"));
    }
}

struct sl_cli_safe_text sl_status_keepers_names(const struct sl_status *s, uint32_t keepers)
{
    char names[SL_KEEPERS_MAX * (SL_ALIAS_MAX + 4) + 1] = "";

    for (size_t i = 0, used = 0; i < s->keeper_count; i++, used = strlen(names))
        if ((keepers >> i & 1) != 0)
            (void)snprintf(names + used, sizeof names - used, "%s'%s'", used > 0 ? ", " : "",
                           s->keepers[i].alias);
    return sl_cli_escape(names);
}

static void write_names_json(struct sl_json_writer *writer, const char *key,
                             const struct sl_status *s, uint32_t keepers)
{
    sl_json_begin_array(writer, key);
    for (unsigned i = 0; i < s->keeper_count; i++)
        if ((keepers >> i & 1) != 0)
            sl_cli_json_message(writer, NULL, s->keepers[i].alias);
    sl_json_end(writer);
}

void sl_status_keepers_holders_json(struct sl_json_writer *writer, const struct sl_status *s,
                                    const struct sl_roll_holders *holders)
{
    static const char *const SURVIVES[] = {
        [SL_RAID_DESTROYS] = "no", [SL_RAID_UNKNOWN] = "unknown", [SL_RAID_SURVIVED] = "yes"
    };

    sl_json_put_u64(writer, "set", holders->set);
    write_names_json(writer, "verified_at", s, holders->verified);
    write_names_json(writer, "copied_at", s, holders->copied);
    write_names_json(writer, "lacking_at", s, holders->lacking);
    write_names_json(writer, "unknown_at", s, holders->unknown);
    sl_json_put_string(writer, "survives_raid", SURVIVES[holders->raid]);
}
