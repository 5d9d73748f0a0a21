/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Says what to do when the connected disks cannot take a card. It never advises freeing space on a
 * keeper, because users would then delete shards (SHOOT-10).
 */
#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "keeper/sets.h"
#include "offload/internal.h"

struct disk_names {
    char text[160];
};

static struct disk_names list_disk_names(const struct sl_vault *v, uint32_t disks)
{
    struct disk_names names = { "" };

    for (size_t i = 0, used = 0; i < v->keeper_count; i++)
        if ((disks >> i & 1) != 0 &&
            used + strlen(v->keepers[i].alias) + sizeof ", ''" <= sizeof names.text)
            used += (size_t)snprintf(names.text + used, sizeof names.text - used, "%s'%s'",
                                     used > 0 ? ", " : "", v->keepers[i].alias);
    return names;
}

static uint32_t disks_of_set(const struct sl_vault *v, unsigned set)
{
    return sl_sets_disks(v->keepers, v->keeper_count, 1u << set) & ~v->lost;
}

sl_rc sl_offload_fail_too_few_disks(const struct sl_offload_args *args, uint32_t connected,
                                    unsigned set, struct sl_err *err)
{
    const uint32_t disks = disks_of_set(args->vault, set);
    const struct disk_names wanted = list_disk_names(args->vault, disks),
                            others = list_disk_names(args->vault, connected & ~disks);

    if ((connected & ~disks) != 0)
        return sl_fail_as(err, SL_E_RETRY,
                          SL_TAG("disks-of-two-sets", .others = others.text, .wanted = wanted.text,
                                 .code = "too-few"),
                          _("nothing was copied: a card needs %u keepers of one set of disks, and "
                            "these disks belong to another set: %s\n"
                            "  do not format the card; plug in more of these: %s"),
                          args->vault->need + 1u, others.text, wanted.text);
    return sl_fail_as(
        err, SL_E_RETRY,
        SL_TAG("too-few-connected", .count = SL_NUMBER(__builtin_popcount(connected)),
               .needed = SL_NUMBER(args->vault->need + 1u), .code = "too-few"),
        _("nothing was copied, because too few keepers are connected: %u of the %u that a safe "
          "card needs\n"
          "  do not format the card; connect more disks, and run the same offload again"),
        (unsigned)__builtin_popcount(connected), args->vault->need + 1u);
}

void sl_offload_add_reason_if_too_few_copies(const struct offload *o, struct sl_verdict_facts *f)
{
    const struct disk_names names = list_disk_names(o->args->vault, o->choice.used);
    const unsigned needed = o->args->vault->need + 1u;

    if (!sl_offload_are_enough_keepers(o->args, o->choice.used))
        sl_verdict_set_reason_text(
            f, SL_UNSAFE_TOO_FEW_COPIES,
            SL_TAG("too-few-copies", .keepers = names.text, .needed = SL_NUMBER(needed)),
            _("the card was copied only to %s, and a safe card needs %u disks: keep the card; "
              "when one more disk is here, the same offload finishes the backup"),
            names.text, needed);
}

/* A kit cannot learn of later disks, and cannot distinguish them from another film's. */
void sl_offload_warn_if_kit_may_be_old(const struct sl_offload_args *args)
{
    if (args->kit && !args->date_only)
        sl_reporter_warn(args->reporter, SL_TAG("kit-disks-absent"),
                         _("none of this kit's disks is plugged in: if you have a new set of "
                           "disks, use the new kit that was made with it"));
}

static uint32_t find_disks_of_next_set(const struct sl_vault *v, unsigned set)
{
    while (++set <= SL_SETS_MAX)
        if ((v->full_sets >> set & 1) == 0 && disks_of_set(v, set) != 0)
            return disks_of_set(v, set);
    return 0;
}

sl_rc sl_offload_fail_no_room(const struct offload *o, size_t slot, uint64_t free_bytes,
                              uint64_t needed, bool others_suffice, struct sl_err *err)
{
    const struct sl_vault *v = o->args->vault;
    const uint32_t next = find_disks_of_next_set(v, o->choice.set);
    const bool needs_kit = v->journal_identity == NULL;
    const char *alias = o->slots[slot].info->alias;
    const struct sl_amount has = sl_amount_format_bytes(free_bytes),
                           needs = sl_amount_format_bytes(needed);

    if (others_suffice)
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("keeper-too-small", .keeper = alias),
            _("keeper '%s' has %s free, but this card needs %s on its disk\n"
              "  delete nothing on it; leave it out with --without, and replace it with "
              "a larger disk"),
            alias, has.text, needs.text);
    if (next != 0)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("disks-full", .code = "disks-full"),
                          _("the disks are full: keeper '%s' has %s free, but this card needs %s\n"
                            "  delete nothing on them; plug in the next set of disks instead: %s"),
                          alias, has.text, needs.text, list_disk_names(v, next).text);
    return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("disks-full", .code = "disks-full"),
                      _("the disks are full: keeper '%s' has %s free, but this card needs %s\n"
                        "  delete nothing on them; the administrator adds new disks with: "
                        "safelight keeper add --new-set NAME=PLACE NAME=PLACE ...%s%s"),
                      alias, has.text, needs.text, needs_kit ? " --out NEW.kit" : "",
                      needs_kit ? _("\n  then use that new kit: this key knows only the old disks")
                                : "");
}
