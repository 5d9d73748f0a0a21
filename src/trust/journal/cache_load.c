/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads cached entries into the journal as if a keeper had returned them. An entry is used only if
 * some keeper currently lists it. Its signatures were verified when it was first read.
 */

#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

struct known_heads {
    uint8_t hash[SL_SHA256_BYTES];
    struct heads_at at;
};

struct known { /* a session of the sheet that is read */
    struct session_kept kept;
    size_t index; /* in the journal, and 1; 0: it was not looked for there, or is not there */
};

struct reading {
    struct sl_journal *j;
    struct sl_sheet *sheet;
    uint32_t number; /* of the sheet */
    bool opens;      /* this home has some locker's identity */
    bool thorough;
    struct sl_mac *names; /* of the session with this number in the sheet, which is `known` */
    size_t names_of;
    struct known known;
    struct sl_table sessions, heads; /* known; known_heads */
    struct sl_err why;               /* the sheet is no good from here on */
};

static sl_rc know_session(struct reading *r, const struct sl_row *row, struct sl_err *err)
{
    AUTO_OPENED s = { 0 };
    struct known k = { .index = 0 };

    if (sl_session_read_again(row->bytes, r->j->vault->production, row->key, &s.session, &r->why) !=
        SL_OK)
        return SL_OK;
    SL_TRY(sl_journal_keep_session(r->j, &s.session, row->bytes, &k.kept, err));
    return sl_table_add(&r->sessions, &k, err);
}

static sl_rc know_heads(struct reading *r, const struct sl_row *row, struct sl_err *err)
{
    struct known_heads h = { 0 };

    memcpy(h.hash, row->key, sizeof h.hash);
    if (sl_journal_add_heads(r->j, row->bytes, &h.at, &r->why) == SL_E_SYSTEM)
        return sl_fail(err, SL_E_SYSTEM, "%s", r->why.text);
    return sl_table_add(&r->heads, &h, err);
}

/* Does any keeper list it, under a name that nobody doubts? */
static bool is_listed(struct reading *r, uint32_t session, uint64_t number)
{
    struct sl_journal *j = r->j;

    if (r->names_of != session) {
        sl_table_get(&r->sessions, session, &r->known);
        sl_mac_take_wrapped(r->names, &r->known.kept.names);
    }
    r->names_of = session;
    for (size_t i = 0; i < j->keeper_count; i++)
        for (uint32_t attempt = 0; !j->keepers[i].away && attempt < SL_ATTEMPTS_MAX; attempt++) {
            struct sl_object o;
            struct listed l;
            sl_object_by(r->names, SL_OBJECT_SLIP, &j->keepers[i].info->id, number, 0, attempt, &o);
            if (sl_listing_find(j->keepers[i].listing, o.name, &l) && l.state == LISTED_UNKNOWN &&
                !l.odd_size && !l.doubted)
                return true;
        }
    return false;
}

/* The session at hand is one of the journal's from here on. */
static sl_rc take_session(struct reading *r, struct sl_err *err)
{
    struct known *k = &r->known;

    if (k->index > 0)
        return SL_OK;
    k->index = 1 + sl_journal_claim(r->j, k->kept.brief.session, k->kept.block);
    sl_table_set(&r->sessions, r->names_of, k);
    return k->index > r->j->session_count ? sl_journal_add_session(r->j, &k->kept, err) : SL_OK;
}

static sl_rc take_in(struct reading *r, const struct sl_row *row, const struct sl_row_place *at,
                     struct sl_err *err)
{
    const struct sl_session_brief *brief = &r->known.kept.brief;
    struct known_heads h = { 0 };
    struct opened_slip s = { .record = row->record,
                             .session = { .need = brief->need, .seat_count = brief->seat_count },
                             .heads = &h.at };
    struct sl_part_told told;

    if (r->opens && row->body.bytes > 0) {
        SL_TRY(sl_parts_tell(r->j->parts, row->key, &told, err));
        s.told = &told;
        if (!told.known && sl_sheet_body(r->sheet, &row->body, &s.slip.body, &r->why) != SL_OK)
            return SL_OK;
    }
    if (row->heads > 0)
        sl_table_get(&r->heads, row->heads - 1, &h);
    s.remembered = (struct sl_remembered){ r->number + 1, at->chunk, at->at };
    s.slip.care_body = row->bytes;
    memcpy(s.hash, row->key, sizeof s.hash);
    memcpy(s.record.heads, h.hash, sizeof s.record.heads);
    memcpy(s.session.session, brief->session, sizeof brief->session);
    memcpy(s.session.author, brief->author, sizeof brief->author);
    SL_TRY(take_session(r, err));
    return sl_journal_take_entry(r->j, r->known.index - 1, &s, err);
}

static sl_rc take_row(struct reading *r, const struct sl_row *row, const struct sl_row_place *at,
                      struct sl_err *err)
{
    if (row->kind == SL_ROW_SESSION)
        return know_session(r, row, err);
    if (row->kind == SL_ROW_HEADS)
        return know_heads(r, row, err);
    if (row->session >= r->sessions.count || row->heads > r->heads.count) {
        (void)sl_fail(&r->why, SL_E_BROKEN,
                      _("the journal's cache file is damaged: an entry in it refers to data that "
                        "is missing from the file"));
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

    sl_table_clear(&r->sessions);
    sl_table_clear(&r->heads);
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
    struct reading r = { .j = j,
                         .thorough = thorough,
                         .sessions = sl_table_new(j->pager, sizeof(struct known)),
                         .heads = sl_table_new(j->pager, sizeof(struct known_heads)) };
    sl_rc rc = sl_mac_new(&r.names, err);

    for (size_t i = 0; i < j->vault->locker_count; i++)
        r.opens |= j->vault->locker_identities[i] != NULL;
    while (rc == SL_OK && j->memory != NULL &&
           (r.sheet = sl_memory_sheet(j->memory, &r.number)) != NULL) {
        rc = read_sheet(&r, err);
        r.number++;
    }
    sl_mac_free(r.names);
    sl_table_clear(&r.sessions);
    sl_table_clear(&r.heads);
    return rc;
}
