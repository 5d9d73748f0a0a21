/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fetches one known entry again, from the cache or from any keeper that holds it, to read its
 * bodies or the whole stored entry.
 */
#include <string.h>

#include "base/message.h"
#include "journal/entry_copy.h"
#include "journal/internal.h"
#include "journal/unread.h"
#include "keeper/other_copies.h"
#include "transfer/fetch.h"

/* Fetches the entry from one keeper. A retried upload has another name, so this tries each listed
 * name until one has the right content, and stores that name in *name. */
enum misplaced_use { READ_MISPLACED, SKIP_MISPLACED };

static sl_rc fetch_entry_from_keeper(struct sl_journal *j, struct sl_journal_keeper *k,
                                     const struct sl_journal_entry *e, enum misplaced_use misplaced,
                                     struct sl_object *name, uint8_t *stored, struct sl_buf *plain,
                                     struct decrypted_entry *ret, struct sl_err *err)
{
    struct entry_request request;
    uint8_t hash[SL_SHA256_BYTES];
    uint32_t tried = 0;

    SL_TRY(sl_journal_entry_hash(j, e, hash, err));
    sl_rc rc =
        sl_fail(err, SL_E_MISSING,
                _("the keeper does not have the requested journal entry in its list of files"));

    for (bool first = true; sl_journal_find_untried_copy(j, k, e, NULL, &tried, &request) &&
                            (first || request.listed.state != LISTED_WRONG);
         first = false) {
        *name = (struct sl_object){ .kind = SL_OBJECT_ENTRY };
        memcpy(name->name, request.listed.name, SL_NAME_BYTES);
        if (misplaced == SKIP_MISPLACED && sl_keeper_is_misplaced(k->handle, name)) {
            rc = sl_fail(err, SL_E_MISSING, _("the file of a journal entry was renamed or moved"));
            continue;
        }
        rc = sl_journal_fetch_decrypted(j, k, name, stored, plain, ret, err);
        if (rc == SL_OK && memcmp(ret->hash, hash, sizeof hash) != 0)
            rc = sl_fail(err, SL_E_BROKEN,
                         _("the keeper stores a different journal entry under this name than the "
                           "one expected"));
        if (rc == SL_E_BROKEN || rc == SL_E_REFUSED)
            sl_journal_mark_copy_wrong(&request);
        else if (rc != SL_E_MISSING) /* A repair stores an unreadable entry under the next name. */
            return rc;
    }
    return sl_journal_final_status(j, rc, err);
}

/* e->held_by is not filled in until the keepers have been compared. Before that, any reachable
 * keeper that lists the entry may have it. */
static bool keeper_may_hold_entry(struct sl_journal *j, size_t keeper_index,
                                  const struct sl_journal_entry *e)
{
    struct entry_request request;

    return j->keepers_compared
               ? (e->held_by >> keeper_index & 1) != 0
               : !j->keepers[keeper_index].unreachable &&
                     sl_journal_find_in_listing(j, &j->keepers[keeper_index], e, NULL, &request);
}

static sl_rc get_entry_from_any_source(struct sl_journal *j, const struct sl_journal_entry *e,
                                       struct sl_buf *plain, struct decrypted_entry *ret,
                                       struct sl_err *err)
{
    struct sl_err cause = { 0 }, refusal = { 0 };

    if (e->held_by == 0 && sl_spare_find_copy(j, e) != NULL)
        return sl_spare_verify_copy(j->vault, sl_spare_find_copy(j, e), ret, err);
    if (j->tables->mail != NULL)
        return sl_journal_fetch_from_mail(j, e, ret, err);
    /* There are two passes, so that keepers that were unreachable are asked last. */
    for (size_t step = 0; step < 2 * j->keeper_count; step++) {
        size_t i = step < j->keeper_count ? step : step - j->keeper_count;
        struct sl_journal_keeper *k = &j->keepers[i];
        struct sl_object name;
        if (!keeper_may_hold_entry(j, i, e) || k->handle == NULL ||
            k->unreachable != (step >= j->keeper_count))
            continue;
        sl_rc rc = fetch_entry_from_keeper(j, k, e, READ_MISPLACED, &name, j->buffers.stored, plain,
                                           ret, &cause);
        if (rc == SL_OK)
            return SL_OK;
        if (rc == SL_E_SYSTEM) /* This is a local error, so no keeper is blamed. */
            return sl_fail_from(err, rc, &cause);
        sl_keep_first_error(&k->first_error, &cause);
        if (sl_meaning_is_refusal(&cause.meaning))
            refusal = cause;
        bool lied = rc == SL_E_BROKEN || rc == SL_E_REFUSED;
        /* If the keepers have not been compared yet, that comparison will count the altered
         * copy. */
        k->lied += lied && j->keepers_compared ? 1 : 0;
    }
    if (sl_spare_find_copy(j, e) != NULL)
        return sl_spare_verify_copy(j->vault, sl_spare_find_copy(j, e), ret, err);
    SL_TRY(sl_journal_io_status(j, err));
    /* A part of a roll decides nothing about trust, and its reader reports the failure. */
    for (size_t i = 0; i < j->keeper_count && e->kind != SL_ENTRY_PART; i++)
        if ((e->held_by >> i & 1) != 0)
            sl_unread_mark_keeper(&j->keepers[i], &j->reporter);
    if (refusal.rc != SL_OK)
        return sl_fail_from(err, SL_E_RETRY, &refusal);
    return sl_fail_as(
        err, SL_E_BROKEN, SL_CAUSE(&cause),
        _("a journal entry was available a moment ago, but now no keeper returns it: %s"),
        cause.text);
}

struct identity_list {
    struct sl_age_identity *at[SL_VAULT_IDENTITIES_MAX];
    size_t count;
};

static sl_rc fetch_body(struct sl_journal *j, const struct sl_journal_entry *e,
                        const struct identity_list *identities, struct sl_buf *body,
                        struct sl_err *err)
{
    AUTO_DECRYPTED decrypted = { 0 };

    SL_TRY(get_entry_from_any_source(j, e, &j->buffers.plain, &decrypted, err));
    return sl_stored_entry_decrypt_body(&decrypted.stored, &decrypted.record, identities->at,
                                        identities->count, body, err);
}

sl_rc sl_journal_fetch_body(struct sl_journal *j, const struct sl_journal_entry *e,
                            struct sl_buf *body, struct sl_err *err)
{
    struct identity_list identities;

    identities.count = sl_vault_list_identities(j->vault, identities.at);
    sl_rc rc = fetch_body(j, e, &identities, body, err);
    sl_journal_wipe_plaintext(&j->buffers);
    return rc;
}

sl_rc sl_journal_fetch_body_with(struct sl_journal *j, const struct sl_journal_entry *e,
                                 struct sl_age_identity *identity, struct sl_buf *body,
                                 struct sl_err *err)
{
    const struct identity_list identities = { { identity }, 1 };

    sl_rc rc = fetch_body(j, e, &identities, body, err);
    sl_journal_wipe_plaintext(&j->buffers);
    return rc;
}

static sl_rc decrypt_with_any_identity(const struct sl_stored_entry *stored,
                                       const struct sl_entry_record *record,
                                       const struct identity_list *identities, struct sl_buf *body,
                                       const struct sl_age_identity **used_identity,
                                       struct sl_err *err)
{
    for (size_t i = 0; i < identities->count; i++) {
        sl_rc rc = sl_stored_entry_decrypt_body(stored, record, &identities->at[i], 1, body, err);
        *used_identity = identities->at[i];
        if (rc != SL_E_REFUSED)
            return rc;
    }
    return sl_fail(
        err, SL_E_REFUSED,
        _("the journal entry is encrypted to other keys, so this key folder cannot decrypt it"));
}

sl_rc sl_journal_decrypt_body_get_key(struct sl_journal *j, const struct sl_journal_entry *e,
                                      struct sl_buf *body,
                                      const struct sl_age_identity **used_identity,
                                      struct sl_err *err)
{
    AUTO_DECRYPTED decrypted = { 0 };
    struct identity_list identities;
    struct entry_link link;
    struct sl_cache_row row;

    SL_TRY(sl_journal_entry_hash_chain_link(j, e, &link, err));
    identities.count = sl_vault_list_identities(j->vault, identities.at);
    if (j->cache != NULL && sl_cache_get_row(j->cache, &link.cache_position, &row, NULL) == SL_OK &&
        row.body.bytes > 0 &&
        sl_cache_get_body(j->cache, &link.cache_position, &row.body, &decrypted.stored.body,
                          NULL) == SL_OK)
        return decrypt_with_any_identity(&decrypted.stored, &row.record, &identities, body,
                                         used_identity, err);
    sl_rc rc = get_entry_from_any_source(j, e, &j->buffers.plain, &decrypted, err);
    if (rc == SL_OK)
        rc = decrypt_with_any_identity(&decrypted.stored, &decrypted.record, &identities, body,
                                       used_identity, err);
    sl_journal_wipe_plaintext(&j->buffers);
    return rc;
}

/* Decrypts a part's body from the journal cache. This always fails after a thorough load, which
 * takes no entries from the cache. The cache is in no useful order, so only the body is read. */
static sl_rc decrypt_cached_body(struct sl_journal *j, const struct sl_journal_entry *e,
                                 const struct identity_list *identities, struct sl_buf *body,
                                 struct sl_err *err)
{
    struct sl_stored_entry stored = { 0 };
    struct sl_entry_record record = { 0 };
    struct sl_part_fields part;

    SL_TRY(sl_journal_part_fields(j, e, &part, err));
    SL_TRY(sl_cache_get_unverified_body(j->cache, &part.cache_position, &part.cached_body,
                                        &stored.body, err));
    memcpy(record.body, part.body_hash, sizeof record.body);
    return sl_stored_entry_decrypt_body(&stored, &record, identities->at, identities->count, body,
                                        err);
}

sl_rc sl_journal_decrypt_part(struct sl_journal *j, const struct sl_journal_entry *e,
                              struct sl_buf *body, struct sl_err *err)
{
    struct identity_list identities;

    identities.count = sl_vault_list_identities(j->vault, identities.at);
    if (j->cache != NULL && decrypt_cached_body(j, e, &identities, body, NULL) == SL_OK)
        return SL_OK;
    sl_rc rc = fetch_body(j, e, &identities, body, err);
    sl_journal_wipe_plaintext(&j->buffers);
    return rc;
}

sl_rc sl_journal_read_journal_body(struct sl_journal *j, const struct sl_journal_entry *e,
                                   struct sl_buf *journal_body, struct sl_err *err)
{
    AUTO_DECRYPTED decrypted = { 0 };
    struct entry_link link;
    struct sl_cache_row row;

    SL_TRY(sl_journal_entry_hash_chain_link(j, e, &link, err));
    if (j->cache != NULL && sl_cache_get_row(j->cache, &link.cache_position, &row, NULL) == SL_OK) {
        decrypted.stored.journal_body = row.bytes;
        return sl_buf_put(journal_body, sl_stored_entry_journal_body(&decrypted.stored), err);
    }

    sl_rc rc = get_entry_from_any_source(j, e, &j->buffers.plain, &decrypted, err);
    if (rc == SL_OK)
        rc = sl_buf_put(journal_body, sl_stored_entry_journal_body(&decrypted.stored), err);
    sl_journal_wipe_plaintext(&j->buffers);
    return rc;
}

sl_rc sl_entry_copy_fetch(struct sl_journal *j, size_t keeper_index,
                          const struct sl_journal_entry *e, struct sl_journal_buffers *buffers,
                          struct sl_entry_copy *ret, struct sl_err *err)
{
    struct sl_journal_keeper *k = &j->keepers[keeper_index];
    AUTO_DECRYPTED decrypted = { 0 };

    if (k->handle == NULL)
        return sl_fail_from(err, SL_E_RETRY, &k->first_error);
    sl_rc rc = fetch_entry_from_keeper(j, k, e, SKIP_MISPLACED, &ret->name, buffers->stored,
                                       &buffers->plain, &decrypted, err);
    if (rc == SL_OK)
        sl_sha256_of(decrypted.stored.body, ret->body_hash);
    sl_journal_wipe_plaintext(buffers);
    /* The stored entry cannot be decrypted, or belongs to another production. */
    if (rc == SL_E_REFUSED)
        return sl_note(err, SL_E_BROKEN, _("reading a journal entry"));
    ret->bytes = (struct sl_view){ buffers->stored, SL_STORED_ENTRY_BYTES };
    return rc;
}

bool sl_entry_copy_find_name(struct sl_journal *j, size_t keeper_index,
                             const struct sl_journal_entry *e, uint8_t ret[SL_NAME_BYTES])
{
    struct entry_request request;

    if ((e->held_by >> keeper_index & 1) == 0 ||
        !sl_journal_find_in_listing(j, &j->keepers[keeper_index], e, NULL, &request))
        return false;
    memcpy(ret, request.listed.name, SL_NAME_BYTES);
    return true;
}

bool sl_entry_copy_is_misplaced(const struct sl_journal *j, const struct sl_journal_entry *e,
                                size_t keeper_index)
{
    const struct sl_journal_keeper *k = &j->keepers[keeper_index];
    bool misplaced = false, in_place = false;

    if ((e->held_by >> keeper_index & 1) == 0 || k->handle == NULL ||
        !sl_keeper_has_seen_other_copies(k->handle, SL_OBJECT_ENTRY))
        return false;
    const struct sl_wrapped_key name_key = sl_journal_session_at(j, e->session).name_key;
    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX && !in_place; attempt++) {
        struct sl_object name;
        sl_object_derive_name_wrapped(&name_key, SL_OBJECT_ENTRY, &k->info->id, e->number, 0,
                                      attempt, &name);
        (void)sl_keeper_has_object(k->handle, &name, &in_place, NULL);
        misplaced |= sl_keeper_is_misplaced(k->handle, &name);
    }
    return misplaced && !in_place;
}

uint32_t sl_entry_copy_misplaced_at(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    uint32_t keepers = 0;

    for (size_t i = 0; i < j->keeper_count; i++)
        keepers |= sl_entry_copy_is_misplaced(j, e, i) ? 1u << i : 0;
    return keepers;
}

sl_rc sl_journal_fetch_from_keeper(struct sl_journal *j, size_t keeper_index,
                                   const struct sl_journal_entry *e,
                                   struct sl_journal_buffers *buffers, struct sl_object *name,
                                   struct sl_view *bytes, struct sl_err *err)
{
    struct sl_entry_copy copy = { 0 };
    const sl_rc rc = sl_entry_copy_fetch(j, keeper_index, e, buffers, &copy, err);

    *name = copy.name;
    *bytes = copy.bytes;
    return rc;
}

sl_rc sl_journal_fetch_full_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                  struct sl_buf *plain, struct sl_stored_entry *stored,
                                  struct sl_entry_record *record, struct sl_session *session,
                                  struct sl_err *err)
{
    AUTO_DECRYPTED decrypted = { 0 };

    SL_TRY(get_entry_from_any_source(j, e, plain, &decrypted, err));
    *stored = decrypted.stored;
    *record = decrypted.record;
    *session = decrypted.session;
    return SL_OK;
}
