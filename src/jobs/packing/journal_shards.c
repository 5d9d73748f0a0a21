/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the keepers whose shards a member packs. Unlike a restore, it prefers the same keepers
 * for every pack, so that the receiver gets k complete keepers instead of n with holes.
 */
#include "packing/journal_shards.h"

#include <stdlib.h>

#include "base/message.h"
#include "production/production_state.h"
#include "transfer/findings.h"
#include "transfer/spool.h"

/* Each drawback outweighs all of the earlier ones together. */
enum { ADDED_LATER = 1, SERVER = 2, MARKED_LOST = 4 };

struct candidate {
    size_t keeper_index;
    uint8_t shard;
    unsigned drawbacks;
};

/* Lists the keepers that may hold a shard of the pack, best first. A shard that a restore exposed
 * as forged has valid tags, so its keeper is left out. */
static size_t rank_keepers_that_may_hold_pack(const struct sl_journal *j,
                                              const struct sl_pack_ref *pack, uint32_t forgers,
                                              struct candidate ret[SL_KEEPERS_MAX])
{
    size_t count = 0;

    for (size_t i = 0; i < j->keeper_count; i++) {
        const struct sl_keeper_info *keeper = &j->vault->keepers[i];
        struct candidate c = { .keeper_index = i };
        bool assigned = false;
        if ((forgers >> i & 1) != 0 ||
            !sl_fetch_find_shard_number(&pack->session, keeper, &c.shard, &assigned))
            continue;
        c.drawbacks = (assigned ? 0u : ADDED_LATER) |
                      (sl_keeper_is_server_url(keeper->url) ? SERVER : 0u) |
                      ((j->vault->lost >> i & 1) != 0 ? MARKED_LOST : 0u);
        size_t at = count++;
        for (; at > 0 && ret[at - 1].drawbacks > c.drawbacks; at--)
            ret[at] = ret[at - 1];
        ret[at] = c;
    }
    return count;
}

static sl_rc start_fetcher(struct sl_journal_shards *reader, struct sl_err *err)
{
    const struct sl_fetcher_args args = { .pool = reader->journal->handle_pool,
                                          .reporter = &reader->source->prod->reporter,
                                          .buffer_count = 1,
                                          .one_thread = true,
                                          .lazy_start = true };

    return sl_fetcher_new(&args, &reader->fetcher, err);
}

static void warn_once_of_download_from_server(struct sl_journal_shards *reader, size_t keeper_index)
{
    if ((reader->announced_servers >> keeper_index & 1) != 0)
        return;
    reader->announced_servers |= 1u << keeper_index;
    sl_warn(reader->source->sl,
            SL_TAG("parcels-downloading",
                   .keeper = reader->journal->vault->keepers[keeper_index].alias),
            _("downloading from keeper '%s': the connected disks have too few good shards"),
            reader->journal->vault->keepers[keeper_index].alias);
}

static void warn_of_dispute(struct sl_journal_shards *reader, size_t roll)
{
    if (reader->warned_of_dispute)
        return;
    reader->warned_of_dispute = true;
    sl_warn(reader->source->sl, SL_TAG("copy-forged"),
            _("the keepers disagree about roll %s, so its parcels may hold a forged shard\n"
              "  ask the receiver to restore the roll: only a restore detects a forgery"),
            reader->source->rolls[roll].number);
}

static void warn_once_of_refusal(struct sl_journal_shards *reader, size_t keeper_index,
                                 const struct sl_err *error)
{
    const char *alias = reader->journal->vault->keepers[keeper_index].alias;

    if (!sl_meaning_is_refusal(&error->meaning) ||
        (reader->refusing_servers >> keeper_index & 1) != 0)
        return;
    reader->refusing_servers |= 1u << keeper_index;
    sl_warn(reader->source->sl, SL_TAG("keeper-unreachable", .keeper = alias, .cause = error),
            _("keeper '%s' is unreachable: %s"), alias, error->text);
}

/* A repaired shard has a later attempt's name here, but the receiver has the first one free. */
static struct sl_source_shard name_shard(const struct sl_journal *j, const struct sl_pack_ref *pack,
                                         struct candidate from)
{
    struct sl_source_shard shard = { .keeper = j->vault->keepers[from.keeper_index].id };

    sl_object_derive_name_wrapped(&pack->name_key, SL_OBJECT_SHARD, &shard.keeper, pack->number,
                                  from.shard, 0, &shard.name);
    return shard;
}

/* A card that was backed up after the other disks went abroad has its other shards only there. */
static sl_rc deliver_spooled_shard(struct sl_journal_shards *reader, const struct sl_pack_ref *pack,
                                   struct candidate from, sl_source_shard_fn *each, void *ctx,
                                   bool *ret, struct sl_err *err)
{
    const struct sl_source_shard shard = name_shard(reader->journal, pack, from);
    struct sl_view bytes;

    if (reader->spooled == NULL)
        SL_TRY(sl_check_alloc(reader->spooled = malloc(SL_SPOOL_BUFFER_BYTES), err));
    *ret = sl_source_read_spooled_object(reader->source, &shard.keeper, &shard.name,
                                         reader->spooled, &bytes);
    return *ret ? each(ctx, &shard, bytes, err) : SL_OK;
}

/* Passes on one keeper's shard if it is valid. *ret says what was found. */
static sl_rc deliver_shard(struct sl_journal_shards *reader, struct sl_pack_ref pack,
                           struct candidate from, sl_source_shard_fn *each, void *ctx,
                           enum sl_copy_state *ret, struct sl_err *err)
{
    const struct sl_source_shard shard = name_shard(reader->journal, &pack, from);
    struct sl_fetched_shards fetched;

    if ((from.drawbacks & SERVER) != 0)
        warn_once_of_download_from_server(reader, from.keeper_index);
    pack.skip = ~(1u << from.keeper_index);
    sl_rc rc = sl_fetcher_get_shards(reader->fetcher, &pack, &fetched, err);
    *ret = fetched.results[from.keeper_index].state;
    warn_once_of_refusal(reader, from.keeper_index,
                         &fetched.results[from.keeper_index].first_error);
    if (sl_copy_is_lost(*ret) && !fetched.results[from.keeper_index].unfilled)
        sl_source_warn_of_damaged_keeper(reader->source, from.keeper_index);
    if (rc == SL_OK && fetched.count > 0)
        rc = each(ctx, &shard, (struct sl_view){ fetched.object[0], SL_SHARD_BYTES }, err);
    sl_fetcher_release_shards(reader->fetcher, &fetched);
    return rc == SL_OK ? sl_check_cancelled(reader->source->sl, err) : rc;
}

/* If no disk can help, a member may still get the shards from a server. */
static sl_rc fail_too_few_shards(const struct sl_source *source, size_t roll, unsigned valid_shards,
                                 uint32_t unreachable_keepers, struct sl_err *err)
{
    const struct sl_vault *v = source->prod->vault;
    const sl_rc rc =
        sl_source_fail_too_few_shards(source, roll, valid_shards, unreachable_keepers, err);

    if (rc != SL_E_BROKEN ||
        valid_shards + (unsigned)__builtin_popcount(unreachable_keepers) < v->need)
        return rc;
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("roll-needs-disks", .roll = source->rolls[roll].number),
        _("the reachable keepers hold too little of roll %s\n"
          "  run the command again when more of these can be reached: %s"),
        source->rolls[roll].number, sl_production_list_keeper_names(v, unreachable_keepers).text);
}

sl_rc sl_journal_shards_read(struct sl_journal_shards *reader, size_t roll, struct sl_pack_ref pack,
                             sl_source_shard_fn *each, void *ctx, struct sl_err *err)
{
    const struct sl_journal *j = reader->journal;
    const struct sl_item_id item = sl_item_id_make(pack.session.session, pack.number);
    const uint32_t forgers = sl_findings_affected_keepers(j->findings, SL_FOUND_FORGED_SHARD, item);
    struct candidate candidates[SL_KEEPERS_MAX];
    const size_t count = rank_keepers_that_may_hold_pack(j, &pack, forgers, candidates);
    bool has_shard[UINT8_MAX + 1] = { false };
    uint32_t absent = 0;
    unsigned good = 0;

    if (pack.session.need != j->vault->need)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("not-all-packed"),
            _("roll %s cannot be packed: it needs %u keepers, but the production needs %u"),
            reader->source->rolls[roll].number, pack.session.need, j->vault->need);
    if (reader->fetcher == NULL)
        SL_TRY(start_fetcher(reader, err));
    if (forgers == 0 && sl_findings_has_disputed_pack(j->findings, item, 1))
        warn_of_dispute(reader, roll);
    for (size_t i = 0; i < count && good < pack.session.need; i++) {
        const struct candidate c = candidates[i];
        enum sl_copy_state state = SL_COPY_UNREACHABLE;
        if (has_shard[c.shard])
            continue;
        if (!j->keepers[c.keeper_index].unreachable)
            SL_TRY(deliver_shard(reader, pack, c, each, ctx, &state, err));
        else
            warn_once_of_refusal(reader, c.keeper_index, &j->keepers[c.keeper_index].first_error);
        has_shard[c.shard] = sl_copy_matches(state);
        good += sl_copy_matches(state) ? 1 : 0;
        absent |= state == SL_COPY_UNREACHABLE ? 1u << c.keeper_index : 0;
    }
    for (size_t i = 0; i < count && good < pack.session.need; i++) {
        bool *is_delivered = &has_shard[candidates[i].shard];
        if (*is_delivered)
            continue;
        SL_TRY(deliver_spooled_shard(reader, &pack, candidates[i], each, ctx, is_delivered, err));
        good += *is_delivered ? 1 : 0;
    }
    if (good == pack.session.need)
        return SL_OK;
    return fail_too_few_shards(reader->source, roll, good, absent & ~j->vault->lost, err);
}

void sl_journal_shards_clear(struct sl_journal_shards *reader)
{
    sl_fetcher_free(SL_TAKE(reader->fetcher));
    free(SL_TAKE(reader->spooled));
}
