/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks every keeper before the card is read: whether it responds, on which disk it is, and
 * whether it has enough free space for its shards.
 */
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "keeper/failure_domains.h"
#include "keeper/login_guard.h"
#include "keeper/room.h"
#include "offload/internal.h"
#include "transfer/fetch.h"

#define RECORD_BYTES 1536u /* approximate space that one file takes in the roll's MHL and reports */

struct precheck {
    struct offload *o;
    struct sl_connector connector;
    uint64_t free_bytes[SL_KEEPERS_MAX]; /* indexed by keeper slot */
    bool is_quiet;                       /* a later check reports the keepers that do not answer */
    uint32_t away;                       /* the slots of those keepers */
};

/* A server that has rejected the login is not asked, which is then the reason to show. */
static sl_rc fail_no_response(const struct offload *o, size_t keeper_index, struct sl_err *err)
{
    struct sl_keeper_config config;

    sl_vault_keeper_config(o->os, o->args->vault, keeper_index, &config);
    SL_TRY(sl_login_guard_admit(config.net->login_guard, &config, SL_LOGIN_LIST, err));
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"), _("the server does not respond"));
}

static sl_rc probe_keeper(void *ctx, size_t keeper_index, unsigned worker, struct sl_err *err)
{
    struct precheck *precheck = ctx;
    struct offload *o = precheck->o;
    SL_AUTO_FREE(keeper) *k = NULL;
    size_t slot = 0;

    (void)worker;
    while (o->slots[slot].queue.keeper_index != keeper_index)
        slot++;
    SL_TRY(sl_connector_open_keeper(&precheck->connector, keeper_index, &k, err));
    sl_keeper_get_location(k, &o->slots[slot].queue.location);
    /* Opening an S3 keeper sends no request, so it succeeds even if the server is down. */
    if (o->slots[slot].queue.location.no_response)
        return fail_no_response(o, keeper_index, err);
    precheck->free_bytes[slot] = sl_room_for_footage(o->os, k);
    return SL_OK;
}

static void note_reachability(struct offload *o, struct keeper_slot *slot, sl_rc rc,
                              const struct sl_err *cause, bool is_elsewhere)
{
    struct sl_upload_status *queue = &slot->queue;

    /* The upload queue tries an unreachable keeper again later. */
    queue->state = rc != SL_OK ? SL_UPLOAD_UNREACHABLE : SL_UPLOAD_DIRECT;
    queue->refuses = sl_upload_error_is_refusal(rc);
    if (rc == SL_OK)
        return;
    sl_keep_first_error(&queue->first_error, cause);
    if (is_elsewhere)
        sl_reporter_say(o->args->reporter, SL_LEVEL_INFO,
                        SL_TAG("keeper-failed", .keeper = slot->info->alias, .cause = cause),
                        _("keeper '%s' is not plugged in: its data waits in the spool"),
                        slot->info->alias);
    else
        sl_reporter_warn(o->args->reporter,
                         SL_TAG("keeper-failed", .keeper = slot->info->alias, .cause = cause),
                         _("keeper '%s': %s"), slot->info->alias, queue->first_error.text);
    queue->error_reported = true;
}

/* SHOOT-4: a disk that is elsewhere causes no warning, as long as enough keepers answer. */
static void report_probe_results(struct offload *o, const struct sl_connector_results *results)
{
    uint32_t answered = 0, disks = 0, elsewhere = 0;

    for (size_t i = 0; i < o->slot_count; i++) {
        const sl_rc rc = results->rc[o->slots[i].queue.keeper_index];
        answered |= rc == SL_OK ? 1u << i : 0;
        disks |= sl_keeper_is_server_url(o->slots[i].info->url) ? 0 : 1u << i;
        elsewhere |= rc == SL_E_RETRY || rc == SL_E_MISSING ? disks & 1u << i : 0;
    }
    const uint32_t normal = sl_offload_are_enough_keepers(o->args, answered) ? elsewhere : 0;
    for (size_t i = 0; i < o->slot_count; i++) {
        const unsigned keeper = o->slots[i].queue.keeper_index;
        note_reachability(o, &o->slots[i], results->rc[keeper], &results->cause[keeper],
                          (normal >> i & 1) != 0);
    }
    if (disks != 0 && elsewhere == disks && normal == 0 && o->unplug == NULL)
        sl_offload_warn_if_kit_may_be_old(o->args);
}

/* The keepers are probed in parallel, so that one that does not answer does not delay the
 * others. */
static void probe_all_keepers(struct precheck *precheck)
{
    struct offload *o = precheck->o;
    struct sl_connector_query request = { .workers_per_keeper = 1,
                                          .max_threads = o->args->one_thread ? 1 : SL_KEEPERS_MAX,
                                          .query_keeper = probe_keeper,
                                          .ctx = precheck };
    struct sl_connector_results results;

    for (size_t i = 0; i < o->slot_count; i++) {
        request.keepers |= 1u << o->slots[i].queue.keeper_index;
        precheck->free_bytes[i] = UINT64_MAX;
    }
    sl_connector_init(&precheck->connector, o->os, o->args->vault, SL_TIMEOUT_SKIP_SLOW);
    precheck->connector.reporter = o->args->reporter;
    sl_connector_query_keepers(&precheck->connector, &request, &results);
    sl_connector_clear(&precheck->connector);
    for (size_t i = 0; i < o->slot_count; i++)
        precheck->away |= results.rc[o->slots[i].queue.keeper_index] != SL_OK ? 1u << i : 0;
    if (!precheck->is_quiet)
        report_probe_results(o, &results);
}

/* Each keeper receives one shard for each pack, and a few journal entries. Parts also end by time,
 * so this allows for short ones. */
static uint64_t stored_bytes_for_packs(uint64_t packs)
{
    return packs * SL_SHARD_BYTES + (packs / SL_PART_SHORT_PACKS_MAX + 8) * SL_STORED_ENTRY_BYTES;
}

static uint64_t stored_bytes_for_card(const struct offload *o, uint64_t done_bytes)
{
    const uint64_t content = sl_pack_content_bytes(o->args->vault->need);
    const uint64_t all = o->identity.totals.bytes + o->identity.totals.files * RECORD_BYTES;
    const uint64_t spared = done_bytes + (o->reuse != NULL ? o->reuse->bytes : 0);

    return stored_bytes_for_packs((all > spared ? all - spared : 0) / content + 1 +
                                  o->identity.totals.files / 20000);
}

uint64_t sl_offload_bytes_per_keeper(const struct offload *o)
{
    return stored_bytes_for_card(o, 0);
}

uint64_t sl_offload_bytes_left_per_keeper(const struct offload *o,
                                          const struct sl_roll_state *state)
{
    const uint64_t in_packs = state->total_packs * sl_pack_content_bytes(o->args->vault->need);

    return state->complete ? 0 : stored_bytes_for_card(o, in_packs + state->reused_bytes);
}

/* Sets bit j of ret[i] if the keepers in slots i and j share a disk, by the same rule that the
 * verdict uses. */
static void find_keepers_sharing_disks(const struct offload *o, uint32_t ret[SL_KEEPERS_MAX])
{
    struct sl_domain_keeper domain_keepers[SL_KEEPERS_MAX];

    for (size_t i = 0; i < o->slot_count; i++)
        domain_keepers[i] =
            (struct sl_domain_keeper){ o->slots[i].info, &o->slots[i].queue.location };
    sl_domain_find_keepers_lost_together(domain_keepers, o->slot_count, ret);
}

static bool is_keeper_unreachable(const struct offload *o, size_t slot)
{
    return o->slots[slot].queue.state == SL_UPLOAD_UNREACHABLE;
}

/* Returns the space needed on the disk of slot i, which is the sum for all keepers that share its
 * free space. */
static uint64_t bytes_needed_on_disk(const struct offload *o, const struct precheck *precheck,
                                     size_t i, uint32_t same_disk, uint64_t bytes_each)
{
    const uint64_t *free_bytes = precheck->free_bytes;
    uint64_t needed = 0;

    for (size_t other = 0; other < o->slot_count; other++)
        if (other == i ||
            (!is_keeper_unreachable(o, i) && (same_disk >> other & 1) != 0 &&
             free_bytes[i] / 2 <= free_bytes[other] && free_bytes[other] / 2 <= free_bytes[i]))
            needed += bytes_each;
    return needed;
}

static bool enough_others_have_space(const struct offload *o, uint32_t full)
{
    unsigned others = 0;

    for (size_t i = 0; i < o->slot_count; i++)
        others += is_keeper_unreachable(o, i) || (full >> i & 1) != 0 ? 0 : 1;
    return others > o->args->vault->need;
}

/* A guided offload spools nothing, because it could not read that back. */
static bool can_spool_for_full_keepers(const struct offload *o, uint32_t full, uint64_t bytes_each)
{
    struct sl_os_space space = { 0 };

    return o->unplug == NULL &&
           sl_home_describe_disk(o->args->home, o->args->vault, "spool", &space) &&
           space.free_bytes / (unsigned)__builtin_popcount(full) >= bytes_each;
}

bool sl_offload_has_space_for_extra_roll(struct offload *o, uint64_t bytes)
{
    struct precheck precheck = { .o = o, .is_quiet = true };
    const uint64_t packs = bytes / sl_pack_content_bytes(o->args->vault->need) + 1;
    /* The margin is for parts that end early, each with a partly filled pack. */
    const uint64_t bytes_each =
        sl_offload_bytes_per_keeper(o) + stored_bytes_for_packs(packs + packs / 8 + 1);
    uint32_t same_disk[SL_KEEPERS_MAX];

    probe_all_keepers(&precheck);
    find_keepers_sharing_disks(o, same_disk);
    for (size_t i = 0; i < o->slot_count; i++)
        if (precheck.free_bytes[i] <
            bytes_needed_on_disk(o, &precheck, i, same_disk[i], bytes_each))
            return false;
    return precheck.away == 0 || o->unplug != NULL ||
           can_spool_for_full_keepers(o, precheck.away, bytes_each);
}

/* SHOOT-4. These absent disks were not left out, because the card needs them. The spool may use its
 * reserve for them: a copy is worth more. */
static sl_rc refuse_if_absent_disks_overflow_spool(const struct precheck *precheck,
                                                   uint64_t bytes_each, struct sl_err *err)
{
    const struct offload *o = precheck->o;
    const uint32_t answered = sl_session_slot_mask(o->slot_count) & ~precheck->away;
    struct sl_os_space space = { 0 };
    uint64_t needed = 0;

    for (size_t i = 0; i < o->slot_count; i++)
        if ((precheck->away >> i & 1) != 0 && !sl_keeper_is_server_url(o->slots[i].info->url))
            needed += bytes_each;
    if (needed == 0 || o->unplug != NULL || o->args->date_only ||
        sl_offload_are_enough_keepers(o->args, answered) ||
        !sl_home_describe_disk(o->args->home, o->args->vault, "spool", &space) ||
        space.free_bytes >= needed)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_SYSTEM, SL_TAG("too-few-connected", .code = "too-few"),
        _("nothing was copied: too few disks are plugged in, and the data for the others needs %s "
          "on this computer, which has %s free\n"
          "  do not format the card; plug in more disks, and run the same offload again"),
        sl_amount_format_bytes(needed).text, sl_amount_format_bytes(space.free_bytes).text);
}

sl_rc sl_offload_precheck_keepers(struct offload *o, struct sl_err *err)
{
    struct precheck precheck = { .o = o };
    const uint64_t bytes_each = o->parts_before > 0 || o->state.complete
                                    ? sl_offload_bytes_left_per_keeper(o, &o->state)
                                    : sl_offload_bytes_per_keeper(o);
    uint64_t needed[SL_KEEPERS_MAX];
    uint32_t same_disk[SL_KEEPERS_MAX], full = 0;

    probe_all_keepers(&precheck);
    SL_TRY(refuse_if_absent_disks_overflow_spool(&precheck, bytes_each, err));
    find_keepers_sharing_disks(o, same_disk);
    for (size_t i = 0; i < o->slot_count; i++) {
        needed[i] = bytes_needed_on_disk(o, &precheck, i, same_disk[i], bytes_each);
        full |= precheck.free_bytes[i] < needed[i] ? 1u << i : 0;
    }
    const bool others_suffice = enough_others_have_space(o, full);
    const bool use_spool =
        full != 0 && others_suffice && can_spool_for_full_keepers(o, full, bytes_each);
    for (size_t i = 0; i < o->slot_count; i++) {
        const struct sl_amount free_space = sl_amount_format_bytes(precheck.free_bytes[i]);
        struct sl_err cause = { 0 };
        if ((full >> i & 1) == 0)
            continue;
        if (!use_spool)
            return sl_offload_fail_no_room(o, i, precheck.free_bytes[i], needed[i], others_suffice,
                                           err);
        (void)sl_fail_as(
            &cause, SL_E_SYSTEM, SL_TAG("disk-full"),
            _("the keeper has %s free, but this card needs %s on its disk: its data will "
              "wait in the spool"),
            free_space.text, sl_amount_format_bytes(needed[i]).text);
        note_reachability(o, &o->slots[i], SL_E_SYSTEM, &cause, false);
    }
    return SL_OK;
}
