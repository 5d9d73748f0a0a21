/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Puts all packs into a fixed order, and finds out from one listing of each keeper which shards are
 * missing.
 */
#include <string.h>

#include "audit/repair_run.h"
#include "transfer/inventory.h"

struct span {
    struct sl_item first;
    uint64_t count;
    size_t session, row; /* the session's index, and the row of the first pack */
};

struct listings {
    struct care *care;
    struct sl_inventory *of[SL_KEEPERS_MAX];
};

/* ---- the order ---- */

static int compare(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

static int by_last_pack(const void *a, const void *b, void *nobody)
{
    const struct span *x = a, *y = b;
    const int order = memcmp(x->first.session, y->first.session, SL_SESSION_BYTES);

    (void)nobody;
    return order != 0 ? order : compare(x->first.number + x->count, y->first.number + y->count);
}

static int by_last_row(const void *a, const void *b, void *nobody)
{
    const struct span *x = a, *y = b;

    (void)nobody;
    return compare(x->row + x->count, y->row + y->count);
}

static struct span span_at(const struct pack_map *m, size_t index)
{
    struct span s;

    sl_table_get(&m->spans, index, &s);
    return s;
}

static struct span span_of_row(const struct pack_map *m, size_t row)
{
    const struct span key = { .row = row, .count = 1 };
    const size_t at = sl_table_seek(&m->spans, &key, by_last_row, NULL);

    return at < m->spans.count ? span_at(m, at) : key; /* `key`: only if the pager has failed */
}

size_t sl_pack_map_find(const struct pack_map *m, struct sl_item pack)
{
    const struct span key = { .first = pack, .count = 1 };
    const size_t at = sl_table_seek(&m->spans, &key, by_last_pack, NULL);

    if (at == m->spans.count)
        return 0;
    const struct span s = span_at(m, at);
    const bool inside = memcmp(s.first.session, pack.session, SL_SESSION_BYTES) == 0 &&
                        pack.number > s.first.number;
    return s.row + (inside ? pack.number - s.first.number : 0);
}

struct sl_item sl_pack_map_item(const struct pack_map *m, size_t row)
{
    const struct span s = span_of_row(m, row);

    return sl_item_of(s.first.session, s.first.number + (row - s.row));
}

struct pack_row sl_pack_map_row(const struct pack_map *m, size_t row)
{
    struct pack_row ret;

    sl_table_get(&m->rows, row, &ret);
    return ret;
}

sl_rc sl_pack_map_queue(const struct pack_map *m, size_t row, struct sl_pack_runs *queue,
                        struct sl_err *err)
{
    const struct span s = span_of_row(m, row);

    queue->packs++;
    return sl_pack_runs_append(
        queue, (struct sl_pack_run){ s.session, s.first.number + (row - s.row), 1 }, err);
}

static sl_rc sort_packs(struct repair *r, struct sl_err *err)
{
    struct care *c = &r->care;
    struct pack_map *m = &r->map;

    SL_TRY(sl_care_trusted_packs(c, err));
    m->lost = c->packs.lost;
    for (size_t i = 0; i < c->packs.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&c->packs, i);
        const struct sl_journal_session s = sl_session_at(c->in->journal, run.session);
        const struct span span = { .first = sl_item_of(s.explained.session, run.first),
                                   .count = run.count,
                                   .session = run.session };
        SL_TRY(sl_table_add(&m->spans, &span, err));
    }
    sl_pack_runs_clear(&c->packs);
    return sl_table_sort(&m->spans, by_last_pack, NULL, err);
}

/* ---- the listings ---- */

static sl_rc list_keeper(void *who, size_t place, unsigned hand, struct sl_err *err)
{
    struct listings *l = who;
    const struct sl_care_in *in = l->care->in;
    const struct sl_inventory_room room = { .home = in->home, .vault = in->vault };

    (void)hand;
    SL_TRY(sl_inventory_new(&room, &l->of[place], err));
    return sl_inventory_read(l->of[place], in->journal->keepers[place].handle, SL_OBJECT_FULL, err);
}

static sl_rc list_keepers(struct repair *r, struct listings *l, struct sl_err *err)
{
    struct care *c = &r->care;
    const struct sl_asking_all all = { .places = sl_repair_reachable(r),
                                       .hands = 1,
                                       .at_once = c->in->one_thread ? 1 : SL_KEEPERS_MAX,
                                       .ask = list_keeper,
                                       .who = l };
    struct sl_answers answers;

    sl_way_each(&c->in->journal->hands->way, &all, &answers);
    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        if (answers.rc[i] != SL_OK) {
            r->away |= 1u << i;
            sl_first_line(c->trouble[i], sizeof c->trouble[i], answers.why[i].text);
        }
        c->down[i] |= sl_has_keeper(r->away, i);
    }
    return sl_reporter_go_on(c->in->voice, err);
}

static sl_rc survey_pack(struct repair *r, const struct listings *l,
                         const struct sl_journal_session *s, uint64_t number, struct sl_err *err)
{
    const struct sl_vault *v = r->care.in->vault;
    const struct sl_item pack = sl_item_of(s->explained.session, number);
    const uint32_t damaged = sl_findings_keepers(r->findings, SL_FOUND_DAMAGED_SHARD, pack);
    struct pack_row row = { .need = (uint8_t)s->explained.need };

    for (size_t i = 0; i < v->keeper_count; i++) {
        enum sl_stock stock = SL_STOCK_NONE;
        uint8_t shard = 0;
        bool given = false;
        if (!sl_has_keeper(sl_repair_reachable(r), i) ||
            !sl_shard_of(&s->explained, &v->keepers[i], &shard, &given))
            continue;
        for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX && stock != SL_STOCK_WHOLE;
             attempt++) {
            struct sl_object name;
            sl_object_by_wrapped(&s->names, SL_OBJECT_FULL, &v->keepers[i].id, number, shard,
                                 attempt, &name);
            SL_TRY(sl_inventory_find(l->of[i], &name, &stock, err));
        }
        row.listed |= stock == SL_STOCK_WHOLE ? 1u << i : 0;
        row.needed |= stock != SL_STOCK_WHOLE || sl_has_keeper(damaged, i) ? 1u << i : 0;
        r->ret->keepers[i].missing_shards += stock != SL_STOCK_WHOLE ? 1 : 0;
        r->ret->keepers[i].damaged_shards += sl_has_keeper(row.listed & damaged, i) ? 1 : 0;
    }
    row.good = (uint8_t)__builtin_popcount(row.listed & ~damaged);
    if (sl_findings_disputed(r->findings, pack, 1))
        row.state = PACK_DISPUTED;
    else if (row.good < row.need)
        row.state = PACK_UNBUILT;
    else if (row.good == row.need && row.needed != 0 && r->away != 0)
        row.state = PACK_WAITING;
    return sl_table_add(&r->map.rows, &row, err);
}

static sl_rc survey(struct repair *r, struct listings *l, struct sl_err *err)
{
    const struct sl_care_in *in = r->care.in;

    SL_TRY(sort_packs(r, err));
    SL_TRY(list_keepers(r, l, err));
    for (size_t i = 0; i < r->map.spans.count; i++) {
        struct span span = span_at(&r->map, i);
        const struct sl_journal_session s = sl_session_at(in->journal, span.session);
        SL_TRY(sl_journal_sound(in->journal, err));
        SL_TRY(sl_reporter_go_on(in->voice, err));
        span.row = r->map.rows.count;
        sl_table_set(&r->map.spans, i, &span);
        for (uint64_t n = 0; n < span.count; n++)
            SL_TRY(survey_pack(r, l, &s, span.first.number + n, err));
    }
    return SL_OK;
}

sl_rc sl_repair_survey(struct repair *r, struct sl_err *err)
{
    struct sl_pager *pager = r->care.in->journal->pager;
    struct listings l = { .care = &r->care };

    r->map.spans = sl_table_new(pager, sizeof(struct span));
    r->map.rows = sl_table_new(pager, sizeof(struct pack_row));
    const sl_rc rc = survey(r, &l, err);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_inventory_free(l.of[i]);
    return rc;
}
