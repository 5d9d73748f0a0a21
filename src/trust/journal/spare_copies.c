/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects spare copies of entries (from bundles and from the key folder) during a load. If no
 * keeper returned an entry, its spare copy is added to the journal.
 */
#include "journal/spare_copies.h"

#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "journal/internal.h"
#include "journal/remembered.h"

/* The limit on copies of fetched entries that are kept during a load. Any other entry is fetched
 * again if the key folder must remember it. */
#define READ_BYTES_MAX (1u << 20)

bool sl_spare_is_allowed_kind(const struct sl_vault *v, uint32_t kind, const uint8_t *grantee)
{
    const sl_kind_set kinds = SL_KIND(SETUP) | SL_KIND(OPENED) | SL_KIND(CLOSED) | SL_KIND(AUTHOR) |
                              SL_KIND(REVOKED) | SL_KIND(TRUSTED) | SL_KIND(DECISION) |
                              SL_KIND(LOCKER) | SL_KIND(LOCKER_NAME) | SL_KIND(KEEPER) |
                              SL_KIND(MOVED) | SL_KIND(MOTION) | SL_KIND(VOTE) | SL_KIND(NEXT_SET);

    /* Without trustees, the key of a locker created after setup is stored as a grant to the
     * administrator. */
    if (kind == SL_ENTRY_GRANT)
        return v->quorum_bytes == 0 && sl_journal_same_key(grantee, v->admin);
    return sl_entry_kind_is_known(kind) && (kinds >> kind & 1) != 0;
}

/* Decrypts a grant if this key folder is the administrator's. Only its recipient can detect that an
 * encrypted body was replaced (SESSION-10). */
static sl_rc test_decrypt_grant_if_admin(const struct sl_vault *v,
                                         const struct sl_stored_entry *stored,
                                         const struct sl_entry_record *record, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *guarded = NULL;

    if (v->role != SL_ROLE_ADMIN || v->person == NULL)
        return SL_OK;
    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &guarded, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(guarded), SL_STORED_ENTRY_BYTES);
    return sl_stored_entry_decrypt_body(stored, record, &v->person, 1, &body, err);
}

sl_rc sl_spare_add_copy_if_eligible(const struct sl_vault *v, struct sl_entry_set *to,
                                    const struct sl_stored_entry *stored,
                                    const struct sl_entry_record *record, struct sl_err *err)
{
    const bool is_grant = record->kind == SL_ENTRY_GRANT;
    struct sl_grant_journal_body grant = { 0 };

    if (is_grant ? sl_grant_journal_body_read(sl_stored_entry_journal_body(stored), &grant, NULL) !=
                       SL_OK
                 : stored->body.len > 0)
        return SL_OK;
    if (!sl_spare_is_allowed_kind(v, record->kind, grant.grantee))
        return SL_OK;
    const sl_rc rc = is_grant ? test_decrypt_grant_if_admin(v, stored, record, NULL) : SL_OK;
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? sl_fail_memory(err) : SL_OK;
    return sl_entry_set_add(to, stored, err);
}

sl_rc sl_spare_verify_copy(const struct sl_vault *v, const struct sl_entry_set_item *copy,
                           struct decrypted_entry *ret, struct sl_err *err)
{
    if (memcmp(copy->record.production, v->production, sizeof v->production) != 0)
        return sl_fail(err, SL_E_REFUSED, _("this journal entry belongs to another production"));
    ret->stored = copy->stored;
    memcpy(ret->hash, copy->hash, sizeof ret->hash);
    memcpy(ret->block_hash, copy->block, sizeof ret->block_hash);
    /* A spare copy is verified exactly like a keeper's stored entry (BUNDLE-6). */
    return sl_stored_entry_verify(&ret->stored, &ret->record, &ret->session, err);
}

struct sl_entry_set_item *sl_spare_find_copy(const struct sl_journal *j,
                                             const struct sl_journal_entry *e)
{
    const struct sl_journal_session s = sl_journal_session_at(j, e->session);
    uint8_t hash[SL_SHA256_BYTES];

    if (sl_journal_entry_hash(j, e, hash, NULL) != SL_OK)
        return NULL;
    return sl_entry_set_find(&j->tables->spare.set, s.block_hash, e->number, hash);
}

bool sl_spare_is_saved(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    const struct sl_entry_set_item *copy = sl_spare_find_copy(j, e);

    return copy != NULL && (copy->marks & SPARE_SAVED) != 0;
}

bool sl_remembered_has_entry(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    return sl_spare_find_copy(j, e) != NULL;
}

uint64_t sl_remembered_count_held_by_no_keeper(const struct sl_journal *j)
{
    const struct sl_entry_set *set = &j->tables->spare.set;
    uint64_t count = 0;

    for (size_t i = 0; j->tables->mail == NULL && i < set->count; i++) {
        const struct sl_entry_set_item *copy = set->items[i];
        const size_t session = sl_journal_session_by_block(j, copy->record.session, copy->block);
        const size_t at = sl_journal_find_entry(j, session, copy->record.number);
        if (at == j->entry_count)
            continue;
        const struct sl_journal_entry e = sl_journal_entry_at(j, at);
        count += e.held_by == 0 && e.trust == SL_TRUST_YES ? 1 : 0;
    }
    return count;
}

/* ---- collecting and importing copies during a load ---- */

sl_rc sl_spare_note_entry(struct sl_journal *j, size_t session,
                          const struct decrypted_entry *decrypted, struct sl_err *err)
{
    struct spare_copies *spare = &j->tables->spare;
    const size_t before = spare->set.bytes;
    /* A cached entry has no signature, so it cannot serve as a spare copy. */
    const bool from_cache = decrypted->heads != NULL;

    if (j->tables->mail != NULL)
        return SL_OK;
    if (decrypted->record.kind == SL_ENTRY_OPENED && decrypted->record.number == 0 &&
        !sl_view_is_all_zero(
            (struct sl_view){ decrypted->record.body, sizeof decrypted->record.body }))
        return sl_spare_accept_bundle(j, session, decrypted, err);
    if (from_cache || j->cache == NULL || spare->read_bytes > READ_BYTES_MAX)
        return SL_OK;
    SL_TRY(sl_spare_add_copy_if_eligible(j->vault, &spare->set, &decrypted->stored,
                                         &decrypted->record, err));
    spare->read_bytes += spare->set.bytes - before;
    return SL_OK;
}

static sl_rc import_spare_copy(struct sl_journal *j, const struct sl_entry_set_item *copy,
                               struct sl_err *err)
{
    const size_t session = sl_journal_session_by_block(j, copy->record.session, copy->block);
    const size_t at = sl_journal_find_entry(j, session, copy->record.number);
    AUTO_DECRYPTED decrypted = { 0 };
    bool known = false;

    SL_TRY(sl_journal_entry_has_hash(j, at, copy->hash, &known, err));
    if (known || (at < j->entry_count && sl_journal_entry_at(j, at).unread) ||
        sl_spare_verify_copy(j->vault, copy, &decrypted, NULL) != SL_OK)
        return SL_OK;
    if (session == j->session_count) {
        struct session_data data;
        SL_TRY(sl_journal_copy_session_data(j, &decrypted.session, decrypted.stored.session, &data,
                                            err));
        SL_TRY(sl_journal_add_session(j, &data, err));
    }
    return sl_journal_ingest_entry(j, session, &decrypted, err);
}

sl_rc sl_spare_import_copies(struct sl_journal *j, const struct sl_reporter *reporter,
                             struct sl_err *err)
{
    const struct sl_entry_set *set = &j->tables->spare.set;

    SL_TRY(sl_spare_fetch_queued_bundles(j, reporter, err));
    for (size_t i = 0; i < set->count; i++) {
        if ((set->items[i]->marks & SPARE_IMPORTED) != 0)
            continue;
        set->items[i]->marks |= SPARE_IMPORTED;
        SL_TRY(import_spare_copy(j, set->items[i], err));
    }
    return SL_OK;
}
