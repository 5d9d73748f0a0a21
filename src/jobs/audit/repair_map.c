/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Puts all packs into a fixed order, and finds out from one listing of each keeper which shards are
 * missing.
 */
#include <string.h>

#include "audit/authenticate.h"
#include "audit/repair_run.h"
#include "keeper/other_copies.h"
#include "keeper/sets.h"
#include "transfer/inventory.h"

struct pack_span {
    struct sl_item_id first;
    uint64_t count;
    size_t session, row; /* the session's index, and the row of the first pack */
};

struct listings {
    struct audit *audit;
    struct sl_inventory *inventories[SL_KEEPERS_MAX];
};

/* ---- Sorting the packs, and converting between pack ids and rows of the map ---- */

static int compare_u64(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

static int compare_by_last_pack(const void *a, const void *b, void *unused)
{
    const struct pack_span *x = a, *y = b;
    const int cmp = memcmp(x->first.session, y->first.session, SL_SESSION_BYTES);

    (void)unused;
    return cmp != 0 ? cmp : compare_u64(x->first.number + x->count, y->first.number + y->count);
}

static int compare_by_last_row(const void *a, const void *b, void *unused)
{
    const struct pack_span *x = a, *y = b;

    (void)unused;
    return compare_u64(x->row + x->count, y->row + y->count);
}

static struct pack_span span_at(const struct pack_map *m, size_t index)
{
    struct pack_span s;

    sl_table_get(&m->spans, index, &s);
    return s;
}

static struct pack_span span_of_row(const struct pack_map *m, size_t row)
{
    const struct pack_span key = { .row = row, .count = 1 };
    const size_t at = sl_table_lower_bound(&m->spans, &key, compare_by_last_row, NULL);

    /* The span is missing only after a read error of the paged table. */
    return at < m->spans.count ? span_at(m, at) : key;
}

size_t sl_repair_map_find_row(const struct pack_map *m, struct sl_item_id pack)
{
    const struct pack_span key = { .first = pack, .count = 1 };
    const size_t at = sl_table_lower_bound(&m->spans, &key, compare_by_last_pack, NULL);

    if (at == m->spans.count)
        return 0;
    const struct pack_span s = span_at(m, at);
    const bool inside = memcmp(s.first.session, pack.session, SL_SESSION_BYTES) == 0 &&
                        pack.number > s.first.number;
    return s.row + (inside ? pack.number - s.first.number : 0);
}

struct sl_item_id sl_repair_map_pack_id(const struct pack_map *m, size_t row)
{
    const struct pack_span s = span_of_row(m, row);

    return sl_item_id_make(s.first.session, s.first.number + (row - s.row));
}

struct pack_row sl_repair_map_row(const struct pack_map *m, size_t row)
{
    struct pack_row ret;

    sl_table_get(&m->rows, row, &ret);
    return ret;
}

sl_rc sl_repair_map_queue_pack(const struct pack_map *m, size_t row, struct sl_pack_runs *queue,
                               struct sl_err *err)
{
    const struct pack_span s = span_of_row(m, row);

    queue->packs++;
    return sl_pack_runs_append(
        queue, (struct sl_pack_run){ s.session, s.first.number + (row - s.row), 1 }, err);
}

static sl_rc build_sorted_pack_spans(struct repair *r, struct sl_err *err)
{
    struct audit *audit = &r->audit;
    struct pack_map *m = &r->map;

    SL_TRY(sl_audit_queue_all_trusted_packs(audit, err));
    m->lost = audit->packs.lost;
    for (size_t i = 0; i < audit->packs.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&audit->packs, i);
        const struct sl_journal_session s =
            sl_journal_session_at(audit->args->journal, run.session);
        const struct pack_span span = { .first = sl_item_id_make(s.summary.session, run.first),
                                        .count = run.count,
                                        .session = run.session };
        SL_TRY(sl_table_add(&m->spans, &span, err));
    }
    sl_pack_runs_clear(&audit->packs);
    return sl_table_sort(&m->spans, compare_by_last_pack, NULL, err);
}

/* ---- Listing the keepers' shards ---- */

static sl_rc list_keeper_shards(void *ctx, size_t keeper_index, unsigned worker_index,
                                struct sl_err *err)
{
    struct listings *l = ctx;
    const struct sl_audit_args *args = l->audit->args;
    const struct sl_inventory_args inventory_args = { .home = args->home,
                                                      .vault = args->vault,
                                                      .reporter = args->reporter };

    (void)worker_index;
    SL_TRY(sl_inventory_new(&inventory_args, &l->inventories[keeper_index], err));
    return sl_inventory_fill_from_keeper(l->inventories[keeper_index],
                                         args->journal->keepers[keeper_index].handle,
                                         SL_OBJECT_SHARD, err);
}

static sl_rc list_shards_of_all_keepers(struct repair *r, struct listings *l, struct sl_err *err)
{
    struct audit *audit = &r->audit;
    const struct sl_connector_query query = { .keepers = sl_repair_reachable_mask(r),
                                              .workers_per_keeper = 1,
                                              .max_threads =
                                                  audit->args->one_thread ? 1 : SL_KEEPERS_MAX,
                                              .query_keeper = list_keeper_shards,
                                              .ctx = l };
    struct sl_connector_results results;

    sl_connector_query_keepers(&audit->args->journal->handle_pool->connector, &query, &results);
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        if (results.rc[i] != SL_OK) {
            r->unreachable |= 1u << i;
            sl_keep_first_error(&audit->first_error[i], &results.cause[i]);
        }
        audit->unreachable[i] |= sl_keeper_in_set(r->unreachable, i);
    }
    return sl_reporter_check_cancelled(audit->args->reporter, err);
}

/* `name_mac` has the session's name key. */
static sl_rc add_pack_row_from_listings(struct repair *r, const struct listings *l,
                                        const struct sl_journal_session *s, struct sl_mac *name_mac,
                                        uint64_t number, bool readable, struct sl_err *err)
{
    const struct sl_vault *v = r->audit.args->vault;
    const struct sl_item_id pack = sl_item_id_make(s->summary.session, number);
    const uint32_t damaged =
        sl_findings_affected_keepers(r->findings, SL_FOUND_DAMAGED_SHARD, pack);
    struct pack_row row = { .need = (uint8_t)s->summary.need, .readable = readable };

    for (size_t i = 0; i < v->keeper_count; i++) {
        enum sl_inventory_presence presence = SL_INVENTORY_ABSENT;
        uint8_t shard = 0;
        bool assigned = false;
        row.members |= sl_sets_share_session(&v->keepers[i], &s->summary) ? 1u << i & ~v->lost : 0;
        if (!sl_keeper_in_set(sl_repair_reachable_mask(r), i) ||
            !sl_fetch_find_shard_number(&s->summary, &v->keepers[i], &shard, &assigned))
            continue;
        for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX && presence != SL_INVENTORY_PRESENT;
             attempt++) {
            struct sl_object name;
            sl_object_derive_name_with_mac(name_mac, SL_OBJECT_SHARD, &v->keepers[i].id, number,
                                           shard, attempt, &name);
            SL_TRY(sl_inventory_find(l->inventories[i], &name, &presence, err));
            /* A misplaced shard is missing, but the pack can be rebuilt from it. */
            if (sl_keeper_is_misplaced(r->audit.args->journal->keepers[i].handle, &name))
                row.listed |= 1u << i;
        }
        row.listed |= presence == SL_INVENTORY_PRESENT ? 1u << i : 0;
        row.needed |=
            presence != SL_INVENTORY_PRESENT || sl_keeper_in_set(damaged, i) ? 1u << i : 0;
        r->ret->keepers[i].missing_shards += presence != SL_INVENTORY_PRESENT ? 1 : 0;
        r->ret->keepers[i].damaged_shards +=
            presence == SL_INVENTORY_PRESENT && sl_keeper_in_set(damaged, i) ? 1 : 0;
    }
    row.put_away = (row.members & r->ret->other_sets) != 0;
    row.read = row.put_away && (row.members & r->active) == 0;
    row.answered = r->active & ~row.members; /* Their rounds pass over this pack. */
    row.good = (uint8_t)__builtin_popcount(row.listed & ~damaged);
    if (sl_findings_has_disputed_pack(r->findings, pack, 1))
        row.state = PACK_DISPUTED;
    else if (row.good < row.need)
        row.state = PACK_TOO_FEW_SHARDS;
    else if (row.needed != 0 && row.good < sl_repair_sources_needed(r, &row))
        row.state = PACK_UNCONFIRMED;
    return sl_table_add(&r->map.rows, &row, err);
}

static sl_rc build_pack_map(struct repair *r, struct listings *l, struct sl_err *err)
{
    const struct sl_audit_args *args = r->audit.args;
    SL_AUTO_FREE(mac) *name_mac = NULL;

    SL_TRY(sl_mac_new(&name_mac, err));
    SL_TRY(build_sorted_pack_spans(r, err));
    SL_TRY(list_shards_of_all_keepers(r, l, err));
    for (size_t i = 0; i < r->map.spans.count; i++) {
        struct pack_span span = span_at(&r->map, i);
        const struct sl_journal_session s = sl_journal_session_at(args->journal, span.session);
        const bool readable = sl_authenticate_reads_session(args->journal, span.session);
        SL_TRY(sl_journal_io_status(args->journal, err));
        SL_TRY(sl_reporter_check_cancelled(args->reporter, err));
        span.row = r->map.rows.count;
        sl_table_set(&r->map.spans, i, &span);
        sl_keyring_unwrap_as_mac_key(name_mac, &s.name_key);
        for (uint64_t n = 0; n < span.count; n++)
            SL_TRY(add_pack_row_from_listings(r, l, &s, name_mac, span.first.number + n, readable,
                                              err));
    }
    return SL_OK;
}

sl_rc sl_repair_build_pack_map(struct repair *r, struct sl_err *err)
{
    struct sl_pager *pager = r->audit.args->journal->pager;
    struct listings l = { .audit = &r->audit };

    r->map.spans = sl_table_new(pager, sizeof(struct pack_span));
    r->map.rows = sl_table_new(pager, sizeof(struct pack_row));
    const sl_rc rc = build_pack_map(r, &l, err);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_inventory_free(l.inventories[i]);
    return rc;
}
