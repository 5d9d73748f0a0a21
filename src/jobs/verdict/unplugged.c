/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The conditions of a guided offload: how many different disks the user unplugged, which step is
 * missing for each keeper, and which of the user's claims a "safe" verdict depends on (PAGE-5,
 * PAGE-9).
 */
#include <string.h>

#include "base/message.h"
#include "verdict/internal.h"

/* Keepers count as one disk if they disappeared together, or if they share a disk or server
 * (SAFE-11). So a device= label can join keepers, but cannot separate those that disappeared
 * together. */
unsigned sl_verdict_count_unplugged_disks(const struct sl_verdict_facts *f, uint32_t counted)
{
    struct sl_domain_keeper domain_keepers[SL_KEEPERS_MAX] = { 0 };
    uint32_t lost_with[SL_KEEPERS_MAX], seen = 0;
    size_t count = 0;
    unsigned disks = 0;

    for (; count < f->keeper_count && !f->keepers[count].left_out; count++)
        domain_keepers[count] = f->keepers[count].keeper;
    sl_domain_find_keepers_lost_together(domain_keepers, count, lost_with);
    for (size_t i = 0; i < count; i++)
        lost_with[i] |= f->keepers[i].unplugged_with;
    for (size_t via = 0; via < count; via++)
        for (size_t i = 0; i < count; i++)
            lost_with[i] |= (lost_with[i] >> via & 1) != 0 ? lost_with[via] : 0;
    for (size_t i = 0; i < count; i++)
        if (((counted & ~seen) >> i & 1) != 0) {
            seen |= lost_with[i];
            disks++;
        }
    return disks;
}

static void explain_failed_read_back(const struct sl_keeper_facts *k, bool enough,
                                     struct sl_verdict *v)
{
    /* Lost or altered data always prevents "safe to format", because this machine can send it again
     * (SAFE-14). */
    if (sl_copy_is_lost(k->state))
        sl_verdict_add_message(
            v, k->state == SL_COPY_ALTERED ? "keeper-lies" : "keeper-lacks",
            SL_TAG("keeper-lost-data", .keeper = k->keeper.info->alias),
            _("the disk of keeper '%s' lost or altered data while it was unplugged: run "
              "the same offload again, and replace the disk if this happens twice"),
            k->keeper.info->alias);
    else if (k->state != SL_COPY_VERIFIED)
        sl_verdict_add_message(
            v, enough ? NULL : "not-read-back",
            SL_TAG("keeper-not-read-back", .keeper = k->keeper.info->alias),
            _("keeper '%s' does not count: its disk was not read back to the end"),
            k->keeper.info->alias);
}

void sl_verdict_explain_unplug_state(const struct sl_verdict_facts *f,
                                     const struct sl_keeper_facts *k, bool enough,
                                     struct sl_verdict *v)
{
    const char *alias = k->keeper.info->alias;

    /* The card was never pulled out, so the user was not asked to unplug the disks. */
    if ((f->reasons >> SL_UNSAFE_CARD_NOT_PULLED & 1) != 0)
        return;
    switch (k->pull) {
    case SL_PULL_NONE:
        sl_verdict_add_message(v, enough ? NULL : "not-pulled",
                               SL_TAG("keeper-not-pulled", .keeper = alias),
                               _("keeper '%s' does not count: its disk was not unplugged"), alias);
        break;
    case SL_PULL_NOT_ASKED:
        sl_verdict_add_message(
            v, enough ? NULL : "waits", SL_TAG("keeper-not-written", .keeper = alias),
            _("keeper '%s' does not count: part of its copy could not be written in time"), alias);
        break;
    case SL_PULL_UNRESPONSIVE:
        sl_verdict_add_message(
            v, enough ? NULL : "unresponsive", SL_TAG("keeper-unresponsive", .keeper = alias),
            _("keeper '%s' does not count: it could not store a test file while another "
              "disk or the card was unplugged, so it is full, or on that same disk"),
            alias);
        break;
    case SL_PULL_GONE:
        sl_verdict_add_message(
            v, enough ? NULL : "not-back", SL_TAG("keeper-not-back", .keeper = alias),
            _("keeper '%s' does not count: its disk was not plugged in again"), alias);
        break;
    case SL_PULL_RETURNED: explain_failed_read_back(k, enough, v); break;
    }
}

void sl_verdict_add_reason_if_cached(const struct sl_verdict_facts *f, struct sl_verdict *v)
{
    bool cached = false;

    for (size_t i = 0; i < f->keeper_count; i++)
        cached |= f->keepers[i].state == SL_COPY_CACHED;
    if (!f->cannot_bypass_cache || f->guided || f->basis > SL_BASIS_PAST_RESULTS)
        return;
    if (f->basis == SL_BASIS_OFFLOAD)
        sl_verdict_add_message(
            v, "no-proof", SL_TAG("unplugging-needed"),
            _("on Windows, a copy is proved only after the card and the disks were "
              "unplugged: run the same offload again with --unplug, or on Linux"));
    else if (cached || !f->was_guided)
        /* The overview of all rolls reads no copy, so it does not get here for the roll of a guided
         * offload, and can repeat that offload's conditional verdict. */
        sl_verdict_add_message(
            v, "no-proof", SL_TAG("unplugging-needed"),
            _("on Windows, this command cannot prove that the copies are on the disks: "
              "offload the card with --unplug, or run 'safelight check' on Linux"));
}

static bool only_proof_is_missing(const struct sl_verdict_facts *f, const struct sl_verdict *v)
{
    return f->basis == SL_BASIS_OFFLOAD && v->reason_count == 1 &&
           strcmp(v->reason_kinds[0], "no-proof") == 0;
}

static bool only_unplug_steps_are_missing(const struct sl_verdict *v)
{
    static const char *const steps[] = { "too-few",  "card-not-pulled", "card-not-read",
                                         "not-back", "not-pulled",      "not-read-back" };

    for (unsigned i = 0; i < v->reason_count; i++) {
        bool found = false;
        for (size_t k = 0; k < sizeof steps / sizeof *steps; k++)
            found |= strcmp(v->reason_kinds[i], steps[k]) == 0;
        if (!found)
            return false;
    }
    return true;
}

struct sl_unplugged sl_verdict_add_unplug_condition(const struct sl_verdict_facts *f,
                                                    unsigned disks, struct sl_verdict *v)
{
    if (!v->safe || (!f->guided && !f->was_guided))
        return (struct sl_unplugged){ .copied = f->guided ? only_unplug_steps_are_missing(v)
                                                          : only_proof_is_missing(f, v) };
    const struct sl_unplugged ret = { .card = true,
                                      .disks = f->guided ? disks : f->unplugged_disks,
                                      .labelled_disks = v->declared_disks };
    /* Some programs read only `said_disks` to learn whether a verdict depends on the user's claims,
     * so it must not be 0 here. */
    if (v->declared_disks < ret.disks)
        v->declared_disks = ret.disks;
    if (v->declared_disks == 0)
        v->declared_disks = 1;
    sl_verdict_add_message(
        v, NULL, SL_TAG("unplugging-claimed"),
        _("not checked: whether the card and the disks were really unplugged, and "
          "whether the whole card was offered as one drive; the person who offloaded it "
          "said so"));
    return ret;
}
