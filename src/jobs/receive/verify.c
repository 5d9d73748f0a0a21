/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies the objects from parcels without trusting their labels. An entry carries its own proof.
 * A shard does not say which one it is, so its name is first found among those that the journal's
 * sessions can have, and that gives the key for its tags.
 */
#include <string.h>

#include "format/field_writer.h"
#include "receive/internal.h"
#include "shard/shard.h"
#include "transfer/fetch.h"

/* Names are also computed for this many entries of a session that the journal lacks. A label with
 * such a name then shows that the end of the session is missing. */
#define EXTRA_ENTRIES 8u

/* ---- Verifying one object ---- */

/* The name depends on the keeper's id, so a label cannot invent a keeper (NAME-6). */
static bool has_name_of_entry(const struct sl_receive_run *run, const struct sl_catalogue_object *o,
                              uint64_t number)
{
    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object name;
        sl_object_derive_name(&run->name_key, SL_OBJECT_ENTRY, &o->keeper, number, 0, attempt,
                              &name);
        if (memcmp(name.name, o->name.name, sizeof name.name) == 0)
            return true;
    }
    return false;
}

static bool verify_entry(struct sl_receive_run *run, struct sl_catalogue_object *o)
{
    const struct sl_vault *v = run->prod.vault;
    const struct sl_view content = { run->buffer, SL_STORED_ENTRY_BYTES };
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(run->plaintext), SL_STORED_ENTRY_BYTES);
    struct sl_entry_record record = { 0 };
    struct sl_session session = { 0 };
    struct sl_stored_entry stored;

    const bool authentic =
        sl_stored_entry_decrypt(content, &v->journal_identity, 1, &plain, &stored, NULL) == SL_OK &&
        sl_stored_entry_verify(&stored, &record, &session, NULL) == SL_OK &&
        memcmp(record.production, v->production, sizeof v->production) == 0;
    memcpy(sl_secret_fill(run->name_key.bytes), session.name_key, sizeof session.name_key);
    sl_wipe(&session, sizeof session);
    if (!authentic || !has_name_of_entry(run, o, record.number))
        return false;
    o->number = record.number;
    return true;
}

static bool verify_shard(struct sl_receive_run *run, const struct sl_catalogue_object *o)
{
    const struct sl_journal_session session = sl_journal_session_at(run->journal, o->session);
    const struct sl_shard_id id = { &run->tag_key, o->number, o->shard };
    const struct sl_view content = { run->buffer, SL_SHARD_BYTES };

    sl_keyring_unwrap(&session.name_key, sl_secret_fill(run->name_key.bytes));
    sl_keyring_unwrap(&session.tag_key, sl_secret_fill(run->tag_key.bytes));
    return sl_shard_verify(run->aead, &id, content, NULL, NULL) == SL_OK;
}

bool sl_receive_verify_object(struct sl_receive_run *run, struct sl_catalogue_object *o)
{
    if (o->name.kind == SL_OBJECT_ENTRY)
        return verify_entry(run, o);
    return o->identified && verify_shard(run, o);
}

/* ---- Identifying objects by their names ---- */

/* a search that identifies one keeper's objects by the names of one attempt */
struct name_search {
    struct sl_receive_run *run;
    const struct sl_keeper_info *keeper;
    struct sl_mac *mac; /* has the name key of the current session */
    uint32_t attempt;
    size_t unidentified;
};

static void identify_object_by_derived_name(struct name_search *s, enum sl_object_kind kind,
                                            size_t session, uint64_t number, uint8_t shard)
{
    struct sl_object name;

    sl_object_derive_name_with_mac(s->mac, kind, &s->keeper->id, number, shard, s->attempt, &name);
    struct sl_catalogue_object *o =
        sl_catalogue_find_object(&s->run->catalogue, &s->keeper->id, &name);
    if (o == NULL || o->identified)
        return;
    o->identified = true;
    o->session = (uint32_t)session;
    o->number = number;
    o->shard = shard;
    s->unidentified--;
}

static sl_rc identify_objects_of_session(struct name_search *s,
                                         const struct sl_journal_session *session,
                                         struct sl_err *err)
{
    const struct sl_journal *j = s->run->journal;
    struct sl_journal_walk walk = sl_journal_begin_session_walk(j, session->index);
    struct sl_part_fields part;
    struct sl_journal_entry e;
    bool assigned = false;
    uint8_t shard = 0;
    uint64_t next = 0;

    const bool has_shard =
        sl_fetch_find_shard_number(&session->summary, s->keeper, &shard, &assigned);
    sl_keyring_unwrap_as_mac_key(s->mac, &session->name_key);
    while (sl_journal_walk_next(&walk, &e)) {
        if (e.number > next + EXTRA_ENTRIES)
            next = e.number - EXTRA_ENTRIES;
        for (; next < e.number + EXTRA_ENTRIES; next++)
            identify_object_by_derived_name(s, SL_OBJECT_ENTRY, session->index, next, 0);
        if (e.kind != SL_ENTRY_PART || e.malformed || !has_shard)
            continue;
        SL_TRY(sl_check_cancelled(s->run->sl, err));
        SL_TRY(sl_journal_part_fields(j, &e, &part, err));
        for (uint32_t i = 0; i < e.pack_count; i++)
            identify_object_by_derived_name(s, SL_OBJECT_SHARD, session->index, part.first_pack + i,
                                            shard);
    }
    return sl_check_cancelled(s->run->sl, err);
}

/* Nearly every object has the name of the first attempt, so the others are rarely computed. */
static sl_rc identify_objects_of_each_session(struct name_search *s, bool trusted,
                                              struct sl_err *err)
{
    const struct sl_journal *j = s->run->journal;

    for (s->attempt = 0; s->attempt < SL_ATTEMPTS_MAX; s->attempt++) {
        for (size_t i = 0; i < j->session_count && s->unidentified > 0; i++) {
            const struct sl_journal_session session = sl_journal_session_at(j, i);
            if (!session.outranked && (session.trusted && session.trusted_below > 0) == trusted)
                SL_TRY(identify_objects_of_session(s, &session, err));
        }
    }
    return sl_journal_io_status(j, err);
}

sl_rc sl_receive_match_objects_to_journal(struct sl_receive_run *run, struct sl_err *err)
{
    const struct sl_catalogue *c = &run->catalogue;
    const struct sl_vault *v = run->prod.vault;
    SL_AUTO_FREE(mac) *mac = NULL;

    SL_TRY(sl_mac_new(&mac, err));
    for (size_t k = 0; run->journal != NULL && k < v->keeper_count; k++) {
        struct name_search s = { .run = run, .keeper = &v->keepers[k], .mac = mac };
        for (size_t i = 0; i < c->object_count; i++)
            s.unidentified += sl_id_equal(&c->objects[i].keeper, &s.keeper->id);
        /* The last rolls of a seized kit are stored too. Trusted sessions come first, because a
         * thief's session can claim their names (SESSION-8). */
        SL_TRY(identify_objects_of_each_session(&s, true, err));
        SL_TRY(identify_objects_of_each_session(&s, false, err));
    }
    return SL_OK;
}
