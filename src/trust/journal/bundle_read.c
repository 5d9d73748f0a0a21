/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the bundles of the sessions that are being loaded, and keeps the enclosed entries as spare
 * copies, for when no keeper returns the originals. A key folder reads each bundle once, however
 * many sessions store it.
 */
#include <string.h>

#include "base/message.h"
#include "format/bundle.h"
#include "journal/internal.h"
#include "journal/unread.h"
#include "transfer/fetch.h"

/* A stolen kit can write any number of worthless bundles. Entries by known administrators therefore
 * have a higher memory limit than other entries, and a load stops fetching bundles after a few
 * failures. */
#define ANY_AUTHOR_BYTES    (12u << 20)
#define ADMINISTRATOR_BYTES (20u << 20)
#define FAILURES_MAX        32u

struct bundle_pieces {
    struct sl_buf content;
    uint8_t salt[SL_SALT_BYTES];
    bool complete;
    uint32_t unreadable_at; /* bit i: keeper i lists a piece, and did not return it */
};

static void clear_bundle_pieces(struct bundle_pieces *p)
{
    sl_buf_clear(&p->content);
}
#define AUTO_PIECES __attribute__((cleanup(clear_bundle_pieces))) struct bundle_pieces

static sl_rc decrypt_bundle_piece(const struct sl_journal *j,
                                  const struct decrypted_entry *decrypted, struct bundle_pieces *p)
{
    return sl_bundle_decrypt_piece(decrypted->stored.body, decrypted->record.body,
                                   j->vault->journal_identity, p->salt, &p->content, &p->complete,
                                   NULL);
}

/* A malformed bundle is treated as empty. The session that stored it remains valid (BUNDLE-6). */
static sl_rc import_bundle_as_spare_copies(struct sl_journal *j, const uint8_t id[SL_SHA256_BYTES],
                                           const struct bundle_pieces *p, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) enclosed = { 0 };
    struct sl_entry_set *set = &j->tables->spare.set;
    bool all_added = true;

    if (sl_entry_set_read(sl_buf_view(&p->content), &enclosed, NULL) == SL_E_SYSTEM)
        return sl_fail_memory(err);
    for (size_t i = 0; i < enclosed.count; i++) {
        const struct sl_entry_set_item *e = enclosed.items[i];
        AUTO_DECRYPTED decrypted = { 0 };
        if (sl_entry_set_find(set, e->block, e->record.number, e->hash) != NULL ||
            sl_spare_verify_copy(j->vault, e, &decrypted, NULL) != SL_OK)
            continue;
        if (set->bytes < (sl_authority_may_be_admin(j, decrypted.session.author)
                              ? ADMINISTRATOR_BYTES
                              : ANY_AUTHOR_BYTES))
            SL_TRY(sl_spare_add_copy_if_eligible(j->vault, set, &decrypted.stored,
                                                 &decrypted.record, err));
        else
            all_added = false;
    }
    j->tables->spare.new_bundles |= all_added;
    j->bundles_skipped |= !all_added;
    return all_added ? sl_entry_set_add_bundle_id(set, id, err) : SL_OK;
}

sl_rc sl_spare_accept_bundle(struct sl_journal *j, size_t session,
                             const struct decrypted_entry *decrypted, struct sl_err *err)
{
    AUTO_PIECES p = { .content = sl_buf_upto(SL_BUNDLE_CONTENT_MAX) };
    struct spare_copies *spare = &j->tables->spare;
    struct unread_bundle unread = { .session = session };

    if (sl_entry_set_has_bundle(&spare->set, decrypted->record.body))
        return SL_OK;
    /* The journal cache does not store bundles, so the body of a cached entry is empty. */
    if (decrypted->stored.body.len > 0 && decrypt_bundle_piece(j, decrypted, &p) == SL_OK &&
        p.complete)
        return import_bundle_as_spare_copies(j, decrypted->record.body, &p, err);
    memcpy(unread.id, decrypted->record.body, sizeof unread.id);
    return sl_table_add(&spare->unread, &unread, err);
}

/* ---- fetching bundles from the keepers ---- */

/* Fetches entry `number` of the bundle's session from one keeper. Returns SL_OK if it has the
 * bundle's next piece, or if it is a kind of entry that may come between the pieces. */
static sl_rc fetch_bundle_piece(struct sl_journal *j, struct sl_journal_keeper *k,
                                const struct unread_bundle *b, uint64_t number,
                                struct bundle_pieces *p)
{
    const struct sl_journal_entry e = { .session = (uint32_t)b->session, .number = number };
    struct sl_object name = { .kind = SL_OBJECT_ENTRY };
    struct entry_request request;
    struct sl_err cause = { 0 };
    AUTO_DECRYPTED decrypted = { 0 };

    if (k->unreachable || !sl_journal_find_in_listing(j, k, &e, NULL, &request))
        return SL_E_MISSING;
    memcpy(name.name, request.listed.name, sizeof name.name);
    const sl_rc rc = sl_journal_fetch_decrypted(j, k, &name, j->buffers.stored, &j->buffers.plain,
                                                &decrypted, &cause);
    if (rc == SL_E_RETRY)
        sl_journal_mark_unreachable(j, k, &cause);
    if (rc == SL_E_MISSING) {
        sl_keep_first_error(&k->first_error, &cause);
        p->unreadable_at |= 1u << (k - j->keepers);
    }
    SL_TRY(rc);
    if (decrypted.record.number != number ||
        sl_journal_session_by_block(j, decrypted.record.session, decrypted.block_hash) !=
            b->session ||
        (number == 0 && memcmp(decrypted.record.body, b->id, sizeof b->id) != 0))
        return SL_E_BROKEN;
    if (number > 0 && (decrypted.record.kind == SL_ENTRY_TESTIMONY ||
                       decrypted.record.kind == SL_ENTRY_RECOVERY_RECORD))
        return SL_OK;
    return decrypt_bundle_piece(j, &decrypted, p);
}

static sl_rc import_queued_bundle(struct sl_journal *j, const struct unread_bundle *b,
                                  const struct sl_reporter *reporter, struct sl_err *err)
{
    AUTO_PIECES p = { .content = sl_buf_upto(SL_BUNDLE_CONTENT_MAX) };
    sl_rc rc = SL_OK;

    for (uint64_t number = 0; rc == SL_OK && !p.complete; number++) {
        if (reporter != NULL)
            SL_TRY(sl_reporter_check_cancelled(reporter, err));
        rc = SL_E_MISSING;
        for (size_t i = 0; i < j->keeper_count && rc != SL_OK && rc != SL_E_SYSTEM; i++) {
            rc = fetch_bundle_piece(j, &j->keepers[i], b, number, &p);
            sl_journal_wipe_plaintext(&j->buffers);
        }
    }
    if (rc == SL_E_SYSTEM)
        return sl_journal_final_status(j, sl_fail_memory(err), err);
    for (size_t i = 0; i < j->keeper_count && !p.complete; i++)
        if ((p.unreadable_at >> i & 1) != 0)
            sl_unread_mark_keeper(&j->keepers[i], reporter);
    return p.complete ? import_bundle_as_spare_copies(j, b->id, &p, err) : SL_OK;
}

sl_rc sl_spare_fetch_queued_bundles(struct sl_journal *j, const struct sl_reporter *reporter,
                                    struct sl_err *err)
{
    struct spare_copies *spare = &j->tables->spare;

    for (size_t i = 0; i < spare->unread.count; i++) {
        struct unread_bundle b;
        sl_table_get(&spare->unread, i, &b);
        SL_TRY(sl_journal_io_status(j, err));
        if (sl_entry_set_has_bundle(&spare->set, b.id))
            continue;
        if (spare->failures == FAILURES_MAX) {
            j->bundles_skipped = true;
            break;
        }
        SL_TRY(import_queued_bundle(j, &b, reporter, err));
        spare->failures += sl_entry_set_has_bundle(&spare->set, b.id) ? 0 : 1;
    }
    sl_table_clear(&spare->unread);
    return SL_OK;
}
