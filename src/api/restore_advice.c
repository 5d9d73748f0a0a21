/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Distinguishes an unfinished upload from a loss. A shard that is absent looks the same in both
 * cases, so an upload is assumed only where nothing shows that the keeper ever had the roll.
 */
#include "api/restore_advice.h"

#include <stdio.h>
#include <string.h>

#include "audit/given_up.h"
#include "base/message.h"
#include "journal/unsent_entries.h"
#include "transfer/ledger_verified.h"
#include "transfer/spool.h"

static unsigned count_of(uint32_t keepers)
{
    return (unsigned)__builtin_popcount(keepers);
}

static bool name_unreachable(const struct sl_restored *r, char *ret, size_t size)
{
    ret[0] = '\0';
    for (size_t i = 0, used = 0; i < r->keeper_count; i++, used = strlen(ret))
        if (r->keepers[i].away && !r->keepers[i].lost)
            (void)snprintf(ret + used, size - used, "%s'%s'", used > 0 ? ", " : "",
                           r->keepers[i].alias);
    return ret[0] != '\0';
}

/* The largest number of packs that `need` keepers each list. */
static uint64_t packs_arrived(const uint64_t has[SL_KEEPERS_MAX], unsigned need)
{
    uint64_t most = 0;

    for (size_t i = 0; i < SL_KEEPERS_MAX; i++) {
        unsigned keepers = 0;
        for (size_t k = 0; k < SL_KEEPERS_MAX; k++)
            keepers += has[k] >= has[i] ? 1 : 0;
        if (keepers >= need && has[i] > most)
            most = has[i];
    }
    return most;
}

static void explain_gaps(const struct sl_vault_open *o, const struct sl_journal *j,
                         const struct sl_roll *roll, const uint64_t lacked[SL_KEEPERS_MAX],
                         const struct sl_restored *r, struct sl_err *why)
{
    const struct sl_proved_roll here = sl_proved_roll(o->home, o->vault, roll->last);
    const uint32_t verified = roll->proved | roll->read_back | here.all;
    const struct sl_err cause = *why;
    const unsigned need = o->vault->need;
    uint64_t has[SL_KEEPERS_MAX] = { 0 };
    uint32_t full = 0, lacking = 0, away = 0;

    for (unsigned i = 0; i < r->keeper_count; i++) {
        const uint64_t lacks = r->keepers[i].lacks_shards - lacked[i];
        away |= r->keepers[i].away && !r->keepers[i].lost ? 1u << i : 0;
        if (r->keepers[i].away || r->keepers[i].lost || r->keepers[i].lied_shards > 0)
            continue;
        has[i] = lacks < roll->packs ? roll->packs - lacks : 0;
        *(lacks == 0 ? &full : &lacking) |= 1u << i;
    }
    if (count_of(full) >= need || count_of(full | (lacking & ~verified)) < need)
        return;
    /* A keeper that has the last part may have had the shards too. And if this key folder spooled
     * the missing shards, the restore would have found them unless they were sent. */
    const uint32_t served =
        verified | here.all_but | sl_roll_part(j, roll, roll->part_count - 1).held;
    if (away != 0 || count_of(verified) >= need || (lacking & served) != 0)
        (void)sl_fail(why, cause.rc,
                      _("%s\n"
                        "  the keepers lack data of roll '%s'; if the machine that offloaded it "
                        "still has data in its spool, run there: safelight send"),
                      cause.text, roll->name);
    else
        (void)sl_fail(why, cause.rc,
                      _("roll '%s' is not fully uploaded yet: %u %% has arrived\n"
                        "  run 'safelight send' on the machine that offloaded it, and restore "
                        "again; if nothing waits there, offload the card again"),
                      roll->name, (unsigned)(packs_arrived(has, need) * 100 / roll->packs));
}

void sl_restore_explain(const struct sl_vault_open *o, const struct sl_journal *j,
                        const struct sl_roll *roll, const uint64_t lacked[SL_KEEPERS_MAX],
                        const struct sl_restored *r, struct sl_err *why)
{
    char names[SL_KEEPERS_MAX * (SL_ALIAS_MAX + 4) + 1];
    const struct sl_err cause = *why;

    if (name_unreachable(r, names, sizeof names))
        (void)sl_fail(
            why, cause.rc,
            _("%s\n"
              "  connect the keepers that may have the missing data, and restore again: %s"),
            cause.text, names);
    const struct sl_err so_far = *why;
    if (sl_roll_is_given_up(j, roll))
        (void)sl_fail(
            why, cause.rc,
            _("%s\n"
              "  roll '%s' was given up as lost: use a later roll of its card, or offload "
              "the card again"),
            so_far.text, roll->name);
    else if (roll->packs > 0)
        explain_gaps(o, j, roll, lacked, r, why);
}

void sl_restore_warn_unsent(struct sl *sl, const struct sl_vault_open *o,
                            const struct sl_journal *j)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    bool unsent = false;

    if (j != NULL && sl_spool_open(o->home, o->vault, &spool, NULL) == SL_OK &&
        sl_journal_unsent(j, spool, &unsent, NULL) == SL_OK && unsent)
        sl_tell(sl, SL_SAY_WARNING,
                _("this key folder's spool has journal entries that no reachable keeper has, and "
                  "the missing footage may be among them\n"
                  "  run 'safelight send', and restore again"));
}
