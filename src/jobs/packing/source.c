/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the source of parcels, and has what its implementations share: the open keepers, and the
 * messages about disks that are damaged or not connected.
 */
#include "packing/source.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "keeper/read_warning.h"
#include "packing/source_journal.h"
#include "transfer/spool.h"

sl_rc sl_source_open_sendable_rolls(struct sl *sl, struct sl_production *prod,
                                    struct sl_source **ret, struct sl_err *err)
{
    if (prod->vault->journal_identity != NULL)
        return sl_source_open_from_journal(sl, prod, ret, err);
    return sl_source_open_surveying_disks(sl, prod, ret, err);
}

void sl_source_free(struct sl_source *s)
{
    if (s == NULL)
        return;
    s->kind->free(s);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_keeper_free(s->keepers[i]);
    sl_spool_free(s->spool);
    free(s->rolls);
    free(s);
}

sl_rc sl_source_find_roll(struct sl_source *s, const char *typed, size_t *ret, struct sl_err *err)
{
    char number[SL_ROLL_NUMBER_TEXT];
    const bool is_number = sl_session_parse_roll_number(typed, number);

    for (size_t i = 0; is_number && i < s->roll_count; i++) {
        if (strcmp(s->rolls[i].number, number) == 0) {
            *ret = i;
            return SL_OK;
        }
    }
    if (s->kind->find_roll != NULL)
        return s->kind->find_roll(s, typed, ret, err);
    if (!is_number)
        return sl_fail(err, SL_E_USAGE,
                       _("this computer does not keep the names of rolls\n"
                         "  give the roll's nine-digit number, which 'safelight status' shows"));
    return sl_fail_as(
        err, SL_E_MISSING, SL_TAG("no-packing-list"),
        _("there is no packing list for roll %s here\n"
          "  use the kit and the computer that offloaded it, or a member's key folder"),
        number);
}

static sl_rc check_pack_exists(const struct sl_source *s, size_t roll, uint64_t pack,
                               struct sl_err *err)
{
    if (pack < s->rolls[roll].packs)
        return SL_OK;
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("not-all-packed"),
                      _("a part of roll %s is no longer known here"), s->rolls[roll].number);
}

sl_rc sl_source_get_pack_id(struct sl_source *s, size_t roll, uint64_t pack, struct sl_id *ret,
                            struct sl_err *err)
{
    SL_TRY(check_pack_exists(s, roll, pack, err));
    return s->kind->get_pack_id(s, roll, pack, ret, err);
}

sl_rc sl_source_find_manifest_pack(struct sl_source *s, size_t roll, uint64_t pack, uint64_t *ret,
                                   struct sl_err *err)
{
    return s->kind->find_manifest_pack(s, roll, pack, ret, err);
}

sl_rc sl_source_find_part(struct sl_source *s, size_t roll, size_t number,
                          struct sl_source_part *ret, struct sl_err *err)
{
    *ret = (struct sl_source_part){ 0 };
    SL_TRY(s->kind->find_part(s, roll, number, ret, err));
    if (ret->first_pack + ret->pack_count > s->rolls[roll].packs)
        ret->pack_count = 0;
    return SL_OK;
}

sl_rc sl_source_read_shards_of_pack(struct sl_source *s, size_t roll, uint64_t pack,
                                    sl_source_shard_fn *each, void *ctx, struct sl_err *err)
{
    SL_TRY(check_pack_exists(s, roll, pack, err));
    return s->kind->read_pack(s, roll, pack, each, ctx, err);
}

sl_rc sl_source_count_footage_left_out(struct sl_source *s, uint64_t *unknown_packs,
                                       struct sl_err *err)
{
    uint64_t count = 0;

    if (s->kind->count_unknown_packs != NULL)
        SL_TRY(s->kind->count_unknown_packs(s, &count, err));
    *unknown_packs = count;
    return SL_OK;
}

/* Servers are not asked: parcels are made offline, and a kit's credentials may only write. */
struct sl_keeper *sl_source_get_disk_keeper(struct sl_source *s, size_t keeper_index)
{
    const struct sl_vault *v = s->prod->vault;
    struct sl_err cause = { 0 };

    if ((s->tried >> keeper_index & 1) == 0 &&
        !sl_keeper_is_server_url(v->keepers[keeper_index].url) &&
        sl_vault_open_keeper(sl_context_os(s->sl), v, keeper_index, false,
                             &s->keepers[keeper_index], &cause) == SL_E_SYSTEM)
        sl_keeper_warn_if_unreadable(&s->prod->reporter, v->keepers[keeper_index].alias, &cause);
    s->tried |= 1u << keeper_index;
    return s->keepers[keeper_index];
}

void sl_source_warn_of_damaged_keeper(struct sl_source *s, size_t keeper_index)
{
    if ((s->damaged >> keeper_index & 1) == 0)
        sl_warn(s->sl,
                SL_TAG("keeper-damaged",
                       .keeper = sl_printable(s->prod->vault->keepers[keeper_index].alias).text),
                _("keeper '%s' has damaged, missing or unreadable data: trying the other keepers\n"
                  "  its disk may be failing; a member should run 'safelight repair'"),
                sl_printable(s->prod->vault->keepers[keeper_index].alias).text);
    s->damaged |= 1u << keeper_index;
}

sl_rc sl_source_fail_too_few_shards(const struct sl_source *s, size_t roll, unsigned valid_shards,
                                    uint32_t unreachable_keepers, struct sl_err *err)
{
    const struct sl_vault *v = s->prod->vault;
    const unsigned lacking = v->need - valid_shards;
    char names[400] = "";
    unsigned disks = 0;

    for (size_t i = 0, used = 0; i < v->keeper_count; i++) {
        if ((unreachable_keepers >> i & 1) == 0 || sl_vault_keeper_is_lost(v, i) ||
            sl_keeper_is_server_url(v->keepers[i].url))
            continue;
        if (used < sizeof names)
            used += (size_t)snprintf(names + used, sizeof names - used, "%s'%s'",
                                     disks > 0 ? ", " : "", v->keepers[i].alias);
        disks++;
    }
    if (disks >= lacking && (unreachable_keepers & s->abroad) != 0 && v->journal_identity != NULL)
        return sl_fail_as(err, SL_E_RETRY,
                          SL_TAG("roll-needs-disks", .roll = s->rolls[roll].number),
                          _("the connected disks hold too little of roll %s\n"
                            "  pack it with the kit and the computer that backed it up"),
                          s->rolls[roll].number);
    if (disks >= lacking)
        return sl_fail_as(err, SL_E_RETRY,
                          SL_TAG("roll-needs-disks", .roll = s->rolls[roll].number),
                          _("the connected disks hold too little of roll %s\n"
                            "  plug in %u of these disks, and run the command again: %s"),
                          s->rolls[roll].number, lacking, names);
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("cannot-rebuild"),
                      _("too few disks hold an intact copy of roll %s\n"
                        "  keep its card, if you have it; a member should run 'safelight check'"),
                      s->rolls[roll].number);
}
