/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads cached entries into the journal as if a keeper had returned them. An entry is used only if
 * some keeper currently lists it, except by sl_journal_load_all_ever_seen(). Its signatures were
 * verified when it was first read.
 */

#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

struct cached_heads {
    uint8_t hash[SL_SHA256_BYTES];
    struct heads_range range;
};

/* A session in the cache file that is being read. */
struct cached_session {
    struct session_data data;
    size_t index; /* the session's index in the journal + 1; 0: not looked up or added yet */
};

struct cache_reader {
    struct sl_journal *j;
    struct sl_cache_file *file;
    uint32_t file_number;
    bool needs_bodies; /* a locker is unlocked in this key folder, and rolls will be assembled */
    bool thorough, recalls;
    /* This MAC derives the object names of the session `current`, which is row `current_row` of
     * `sessions`. */
    struct sl_mac *name_mac;
    size_t current_row;
    struct cached_session current;
    /* tables of `struct cached_session` and of `struct cached_heads`, from the file being read */
    struct sl_table sessions, heads;
    struct sl_err file_error; /* once set, the rest of the file is unusable */
};

static sl_rc load_session_row(struct cache_reader *r, const struct sl_cache_row *row,
                              struct sl_err *err)
{
    AUTO_DECRYPTED decrypted = { 0 };
    struct cached_session session = { .index = 0 };

    if (sl_session_read_unverified(row->bytes, r->j->vault->production, row->key,
                                   &decrypted.session, &r->file_error) != SL_OK)
        return SL_OK;
    SL_TRY(sl_journal_copy_session_data(r->j, &decrypted.session, row->bytes, &session.data, err));
    return sl_table_add(&r->sessions, &session, err);
}

static sl_rc load_heads_row(struct cache_reader *r, const struct sl_cache_row *row,
                            struct sl_err *err)
{
    struct cached_heads h = { 0 };

    memcpy(h.hash, row->key, sizeof h.hash);
    if (sl_journal_add_session_heads(r->j, row->bytes, &h.range, &r->file_error) == SL_E_SYSTEM)
        return sl_fail_from(err, SL_E_SYSTEM, &r->file_error);
    return sl_table_add(&r->heads, &h, err);
}

/* Returns whether a reachable keeper lists the entry, under a name that did not have wrong bytes
 * before. It also makes `session` the reader's current session. */
static bool seek_listed_entry(struct cache_reader *r, uint32_t session, uint64_t number)
{
    struct sl_journal *j = r->j;

    if (r->current_row != session) {
        sl_table_get(&r->sessions, session, &r->current);
        sl_keyring_unwrap_as_mac_key(r->name_mac, &r->current.data.name_key);
    }
    r->current_row = session;
    for (size_t i = 0; i < j->keeper_count; i++)
        for (uint32_t attempt = 0; !j->keepers[i].unreachable && attempt < SL_ATTEMPTS_MAX;
             attempt++) {
            struct sl_object o;
            struct listing_row listed;
            sl_object_derive_name_with_mac(r->name_mac, SL_OBJECT_ENTRY, &j->keepers[i].info->id,
                                           number, 0, attempt, &o);
            if (sl_listing_find(j->keepers[i].listing, o.name, &listed) &&
                listed.state == LISTED_UNKNOWN && !listed.wrong_size && !listed.suspect)
                return true;
        }
    return false;
}

/* Adds the reader's current session to the journal, unless the journal already has it. */
static sl_rc import_current_session(struct cache_reader *r, struct sl_err *err)
{
    struct cached_session *session = &r->current;

    if (session->index > 0)
        return SL_OK;
    session->index = 1 + sl_journal_session_by_block(r->j, session->data.summary.session,
                                                     session->data.block_hash);
    sl_table_set(&r->sessions, r->current_row, session);
    return session->index > r->j->session_count ? sl_journal_add_session(r->j, &session->data, err)
                                                : SL_OK;
}

static sl_rc import_cached_entry(struct cache_reader *r, const struct sl_cache_row *row,
                                 const struct sl_cache_range *at, struct sl_err *err)
{
    const struct sl_session_summary *summary = &r->current.data.summary;
    struct cached_heads h = { 0 };
    struct decrypted_entry decrypted = { .record = row->record,
                                         .session = { .need = summary->need,
                                                      .slot_count = summary->slot_count },
                                         .heads = &h.range,
                                         .cached_body = row->body,
                                         .body_omitted = !r->needs_bodies };

    if (r->needs_bodies && row->body.bytes > 0 &&
        sl_cache_file_read_body(r->file, &row->body, &decrypted.stored.body, &r->file_error) !=
            SL_OK)
        return SL_OK;
    if (row->heads > 0)
        sl_table_get(&r->heads, row->heads - 1, &h);
    decrypted.cache_position =
        (struct sl_cache_position){ r->file_number + 1, at->chunk, at->offset };
    decrypted.stored.journal_body = row->bytes;
    memcpy(decrypted.hash, row->key, sizeof decrypted.hash);
    memcpy(decrypted.record.heads, h.hash, sizeof decrypted.record.heads);
    memcpy(decrypted.session.session, summary->session, sizeof summary->session);
    memcpy(decrypted.session.author, summary->author, sizeof summary->author);
    SL_TRY(import_current_session(r, err));
    return sl_journal_ingest_entry(r->j, r->current.index - 1, &decrypted, err);
}

static sl_rc import_cache_row_into_journal(struct cache_reader *r, const struct sl_cache_row *row,
                                           const struct sl_cache_range *at, struct sl_err *err)
{
    if (row->kind == SL_CACHE_ROW_SESSION)
        return load_session_row(r, row, err);
    if (row->kind == SL_CACHE_ROW_HEADS)
        return load_heads_row(r, row, err);
    if (row->session >= r->sessions.count || row->heads > r->heads.count) {
        (void)sl_fail(&r->file_error, SL_E_BROKEN,
                      _("the journal's cache file is damaged: an entry in it refers to data that "
                        "is missing from the file"));
        return SL_OK;
    }
    SL_TRY(sl_cache_mark_entry_already_cached(r->j->cache, row->key, err));
    if (r->thorough || (!seek_listed_entry(r, row->session, row->record.number) && !r->recalls))
        return SL_OK;
    return import_cached_entry(r, row, at, err);
}

static sl_rc import_cache_file_into_journal(struct cache_reader *r, struct sl_err *err)
{
    struct sl_cache_row row = { .kind = SL_CACHE_ROW_END };
    struct sl_cache_range at = { 0 };
    sl_rc rc = SL_OK;

    sl_table_clear(&r->sessions);
    sl_table_clear(&r->heads);
    r->current_row = SIZE_MAX;
    r->file_error = (struct sl_err){ 0 };
    do {
        if (sl_cache_file_next_row(r->file, &row, &at, &r->file_error) == SL_OK &&
            row.kind != SL_CACHE_ROW_END)
            rc = import_cache_row_into_journal(r, &row, &at, err);
    } while (rc == SL_OK && r->file_error.rc == SL_OK && row.kind != SL_CACHE_ROW_END);
    if (r->file_error.rc != SL_OK)
        sl_cache_drop_bad_file(r->j->cache, r->file_number, &r->file_error);
    return rc;
}

sl_rc sl_journal_import_cache(struct sl_journal *j, bool thorough, bool recalls, struct sl_err *err)
{
    struct cache_reader r = { .j = j,
                              .thorough = thorough,
                              .recalls = recalls,
                              .sessions = sl_table_new(j->pager, sizeof(struct cached_session)),
                              .heads = sl_table_new(j->pager, sizeof(struct cached_heads)) };
    sl_rc rc = sl_mac_new(&r.name_mac, err);

    for (size_t i = 0; i < j->vault->locker_count; i++)
        r.needs_bodies |= !j->control_only && j->vault->locker_identities[i] != NULL;
    while (rc == SL_OK && j->cache != NULL &&
           (r.file = sl_cache_next_file(j->cache, &r.file_number)) != NULL) {
        rc = import_cache_file_into_journal(&r, err);
        r.file_number++;
    }
    sl_mac_free(r.name_mac);
    sl_table_clear(&r.sessions);
    sl_table_clear(&r.heads);
    return rc;
}
