/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What this home has read before, taken in as if a keeper had given it: an entry that some keeper
 * lists now, and that was judged when it was read. See memory.h.
 */
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

struct known { /* a session of the sheet that is read */
    struct sl_row_place at;
    struct session_kept kept;
};

struct known_heads {
    uint8_t hash[SL_SHA256_BYTES];
    struct heads_at at;
};

struct reading {
    struct sl_journal *j;
    struct sl_sheet *sheet;
    uint32_t number; /* of the sheet */
    bool opens;      /* this home has some locker's identity */
    bool thorough;
    struct sl_mac *names; /* of the session with this number in the sheet */
    size_t names_of;
    struct known *sessions;
    struct known_heads *heads;
    size_t session_count, session_room, heads_count, heads_room;
    struct sl_err why; /* the sheet is no good from here on */
};

static sl_rc know_session(struct reading *r, const struct sl_row *row,
                          const struct sl_row_place *place, struct sl_err *err)
{
    AUTO_OPENED s = { 0 };
    void *at = r->sessions;

    SL_TRY(sl_grow(&at, r->session_count, &r->session_room, sizeof *r->sessions, err));
    r->sessions = at;
    if (sl_session_read_again(row->bytes, r->j->vault->production, row->key, &s.session, &r->why) !=
        SL_OK)
        return SL_OK;
    struct known *k = &r->sessions[r->session_count++];
    k->at = *place;
    return sl_journal_keep_session(r->j, &s.session, &k->kept, err);
}

static sl_rc know_heads(struct reading *r, const struct sl_row *row, struct sl_err *err)
{
    void *at = r->heads;

    SL_TRY(sl_grow(&at, r->heads_count, &r->heads_room, sizeof *r->heads, err));
    r->heads = at;
    struct known_heads *h = &r->heads[r->heads_count++];
    memcpy(h->hash, row->key, sizeof h->hash);
    if (sl_journal_add_heads(r->j, row->bytes, &h->at, &r->why) == SL_E_SYSTEM)
        return sl_fail(err, SL_E_SYSTEM, "%s", r->why.text);
    return SL_OK;
}

/* Does any keeper list it, under a name that nobody doubts? */
static bool is_listed(struct reading *r, uint32_t session, uint64_t number)
{
    struct sl_journal *j = r->j;

    if (r->names_of != session)
        sl_mac_take(r->names, sl_secret_expose(r->sessions[session].kept.names.bytes));
    r->names_of = session;
    for (size_t i = 0; i < j->keeper_count; i++)
        for (uint32_t attempt = 0; !j->keepers[i].away && attempt < SL_ATTEMPTS_MAX; attempt++) {
            struct sl_object o;
            sl_object_by(r->names, SL_OBJECT_SLIP, &j->keepers[i].info->id, number, 0, attempt, &o);
            const struct listed *l = sl_listing_find(j->keepers[i].listing, o.name);
            if (l != NULL && l->state == LISTED_UNKNOWN && !l->odd_size && !l->doubted)
                return true;
        }
    return false;
}

static sl_rc take_in(struct reading *r, const struct sl_row *row, const struct sl_row_place *at,
                     struct sl_err *err)
{
    const struct known *k = &r->sessions[row->session];
    const struct sl_session_brief *brief = &k->kept.brief;
    const struct known_heads none = { 0 }, *h = row->heads > 0 ? &r->heads[row->heads - 1] : &none;
    struct opened_slip s = { .record = row->record,
                             .session = { .need = brief->need, .seat_count = brief->seat_count },
                             .heads = &h->at };
    struct sl_journal *j = r->j;
    struct sl_part_told told = { 0 };
    size_t session = sl_journal_session(j, brief->session);

    if (r->opens && row->body.bytes > 0) {
        SL_TRY(sl_parts_tell(j->parts, row->key, &told, err));
        s.told = &told;
        if (!told.known && sl_sheet_body(r->sheet, &row->body, &s.slip.body, &r->why) != SL_OK)
            return SL_OK;
    }
    s.remembered = (struct sl_remembered){ r->number + 1, at->chunk, at->at };
    s.slip.care_body = row->bytes;
    memcpy(s.hash, row->key, sizeof s.hash);
    memcpy(s.record.heads, h->hash, sizeof s.record.heads);
    memcpy(s.session.session, brief->session, sizeof brief->session);
    memcpy(s.session.author, brief->author, sizeof brief->author);
    if (session == j->session_count)
        SL_TRY(sl_journal_add_session(j, &k->kept, err));
    SL_TRY(sl_journal_take_entry(j, session, &s, err));
    if (j->sessions[session].remembered.sheet == 0)
        j->sessions[session].remembered =
            (struct sl_remembered){ r->number + 1, k->at.chunk, k->at.at };
    return SL_OK;
}

static sl_rc take_row(struct reading *r, const struct sl_row *row, const struct sl_row_place *at,
                      struct sl_err *err)
{
    if (row->kind == SL_ROW_SESSION)
        return know_session(r, row, at, err);
    if (row->kind == SL_ROW_HEADS)
        return know_heads(r, row, err);
    if (row->session >= r->session_count || row->heads > r->heads_count) {
        (void)sl_fail(&r->why, SL_E_BROKEN,
                      _("it has an entry of a session that it does not have"));
        return SL_OK;
    }
    SL_TRY(sl_memory_has(r->j->memory, row->key, err));
    if (r->thorough || !is_listed(r, row->session, row->record.number))
        return SL_OK;
    return take_in(r, row, at, err);
}

static sl_rc read_sheet(struct reading *r, struct sl_err *err)
{
    struct sl_row row = { .kind = SL_ROW_END };
    struct sl_row_place at = { 0 };
    sl_rc rc = SL_OK;

    r->session_count = r->heads_count = 0;
    r->names_of = SIZE_MAX;
    r->why = (struct sl_err){ 0 };
    do {
        if (sl_sheet_next(r->sheet, &row, &at, &r->why) == SL_OK && row.kind != SL_ROW_END)
            rc = take_row(r, &row, &at, err);
    } while (rc == SL_OK && r->why.rc == SL_OK && row.kind != SL_ROW_END);
    if (r->why.rc != SL_OK)
        sl_memory_give_up(r->j->memory, r->number, &r->why);
    return rc;
}

sl_rc sl_journal_remember(struct sl_journal *j, bool thorough, struct sl_err *err)
{
    struct reading r = { .j = j, .thorough = thorough };
    sl_rc rc = sl_mac_new(&r.names, err);

    for (size_t i = 0; i < j->vault->locker_count; i++)
        r.opens |= j->vault->locker_identities[i] != NULL;
    while (rc == SL_OK && j->memory != NULL &&
           (r.sheet = sl_memory_sheet(j->memory, &r.number)) != NULL) {
        rc = read_sheet(&r, err);
        r.number++;
    }
    sl_mac_free(r.names);
    free(r.sessions);
    free(r.heads);
    return rc;
}
