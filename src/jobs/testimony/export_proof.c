/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the timestamp proofs of an export. Each text or file NAME gets:
 *   - NAME.bin: a 32-byte salt and the submitted body (DATED-3). It does not point to any entry.
 *   - NAME.entry, only if the entry's timestamp is older: both salts, the record and the signature
 *     (DATED-2).
 */
#include "testimony/export_proof.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "testimony/export_views.h"

sl_rc sl_export_proofs_init(struct sl_testimony_record *record, struct sl_export_output *output,
                            bool allow_entry_proofs, struct sl_export_proofs *ret,
                            struct sl_err *err)
{
    *ret = (struct sl_export_proofs){ .record = record,
                                      .output = output,
                                      .allow_entries = allow_entry_proofs };
    ret->pages = calloc(record->timestamps.count + 1, sizeof(void *));
    return sl_check_alloc(ret->pages, err);
}

void sl_export_proofs_clear(struct sl_export_proofs *proofs)
{
    free(proofs->pages);
    free(proofs->at);
    *proofs = (struct sl_export_proofs){ 0 };
}

static sl_rc write_salted_body_file(struct sl_export_proofs *proofs,
                                    const struct sl_testimony_entry *item,
                                    const struct sl_timestamps_hashes *hashes, const char *name,
                                    struct sl_err *err)
{
    SL_AUTO_WIPED bytes = { 0 };
    char path[SL_ATTACHMENT_NAME_TEXT + 32];

    SL_TRY(sl_wiped_buf_new(sizeof hashes->text_salt + item->body.len, &bytes, err));
    SL_TRY(
        sl_buf_put(&bytes, (struct sl_view){ hashes->text_salt, sizeof hashes->text_salt }, err));
    SL_TRY(sl_buf_put(&bytes, sl_buf_view(&item->body), err));
    (void)snprintf(path, sizeof path, "%s.bin", name);
    return sl_export_output_add_file(proofs->output, path, sl_buf_view(&bytes), err);
}

/* A journal entry that was fetched again. It includes its session's details, so all of it is wiped
 * after use. */
struct decrypted_entry {
    struct sl_buf plain, salted;
    struct sl_stored_entry stored;
    struct sl_entry_record record;
    struct sl_session session;
};

static void decrypted_entry_clear(struct decrypted_entry *full)
{
    sl_wiped_buf_clear(&full->plain);
    sl_wiped_buf_clear(&full->salted);
    sl_wipe(full, sizeof *full);
}
#define AUTO_DECRYPTED_ENTRY __attribute__((cleanup(decrypted_entry_clear))) struct decrypted_entry

static sl_rc write_entry_proof(struct sl_export_proofs *proofs,
                               const struct sl_testimony_entry *item,
                               const struct sl_timestamps_hashes *hashes, const char *name,
                               struct sl_err *err)
{
    struct sl_vault *v = proofs->record->prod.vault;
    struct sl_age_identity *identity =
        item->locker >= 0 ? v->locker_identities[item->locker] : v->person;
    SL_AUTO_WIPED bytes = { 0 };
    AUTO_DECRYPTED_ENTRY full = { 0 };
    char path[SL_ATTACHMENT_NAME_TEXT + 32];

    SL_TRY(sl_wiped_buf_new(SL_STORED_ENTRY_BYTES, &full.plain, err));
    SL_TRY(sl_wiped_buf_new(SL_STORED_ENTRY_BYTES, &full.salted, err));
    SL_TRY(sl_journal_fetch_full_entry(proofs->record->journal, item->entry, &full.plain,
                                       &full.stored, &full.record, &full.session, err));
    SL_TRY(sl_age_decrypt(full.stored.body, &identity, 1, &full.salted, err));
    SL_TRY(sl_wiped_buf_new((size_t)2 * SL_SALT_BYTES + SL_ENTRY_RECORD_BYTES + SL_SIGNATURE_BYTES,
                            &bytes, err));
    SL_TRY(
        sl_buf_put(&bytes, (struct sl_view){ hashes->entry_salt, sizeof hashes->entry_salt }, err));
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ full.salted.at, SL_SALT_BYTES }, err));
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ full.stored.record_bytes, SL_ENTRY_RECORD_BYTES },
                      err));
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ full.stored.signature, SL_SIGNATURE_BYTES }, err));
    (void)snprintf(path, sizeof path, "%s.entry", name);
    return sl_export_output_add_file(proofs->output, path, sl_buf_view(&bytes), err);
}

sl_rc sl_export_proofs_write_if_timestamped(struct sl_export_proofs *proofs,
                                            const struct sl_testimony_entry *item, const char *name,
                                            struct sl_err *err)
{
    struct sl_export_proof_item proof = { .item = item };
    void *array = proofs->at;

    SL_TRY(sl_timestamps_hash_testimony(proofs->record->prod.vault, item, &proof.hashes, err));
    proof.date = sl_timestamps_find_earliest(
        &proofs->record->timestamps, &proof.hashes,
        proofs->allow_entries ? SL_BY_TEXT_HASH | SL_BY_ENTRY_HASH : SL_BY_TEXT_HASH);
    if (proof.date.verified == NULL && proof.date.unverified == NULL) {
        proofs->no_timestamp_count++;
        return SL_OK;
    }
    (void)snprintf(proof.name, sizeof proof.name, "%s", name);
    SL_TRY(sl_array_grow(&array, proofs->count, &proofs->capacity, sizeof *proofs->at, err));
    proofs->at = array;
    proofs->at[proofs->count++] = proof;
    return write_salted_body_file(proofs, item, &proof.hashes, name, err);
}

/* If the person who requested a timestamp could not read the text, the page of hashes has only the
 * journal entry's hash. A verifier that is given the entry looks for that hash alone, so the
 * verified page must contain it. */
static bool needs_entry_proof(const struct sl_export_proof_item *proof)
{
    const struct sl_timestamps_entry *verified = proof->date.verified,
                                     *unverified = proof->date.unverified;

    if (verified != NULL && !sl_timestamp_page_has_line(&verified->data, proof->hashes.text))
        return true;
    return unverified != NULL &&
           !sl_timestamp_page_has_line(&unverified->data, proof->hashes.text) &&
           (verified == NULL || sl_timestamp_page_has_line(&verified->data, proof->hashes.entry));
}

/* A verifier looks for one hash of each text, and rejects an export with a timestamped page that
 * covers nothing. An unverified page without that hash is therefore left out. */
static void drop_unusable_timestamp(struct sl *sl, struct sl_export_proof_item *proof)
{
    const struct sl_timestamps_entry *page = proof->date.unverified;

    if (page == NULL ||
        sl_timestamp_page_has_line(&page->data, needs_entry_proof(proof) ? proof->hashes.entry
                                                                         : proof->hashes.text))
        return;
    sl_warn(sl, SL_TAG("timestamps-left-out"),
            _("testimony '%s' is exported with only its verified timestamp: its other, unverified "
              "timestamp from %s is left out"),
            proof->name, sl_timestamps_format_day(page->unverified_time).text);
    proof->date.unverified = NULL;
}

static bool is_first_use_of_root_certificate(const struct sl_timestamps_entry *page,
                                             size_t reply_index)
{
    const struct sl_buf *root = &page->replies[reply_index].root;

    for (size_t i = 0; i < reply_index && root->len > 0; i++)
        if (page->replies[i].root.len == root->len &&
            memcmp(page->replies[i].root.at, root->at, root->len) == 0)
            return false;
    return root->len > 0;
}

static sl_rc write_root_certificates(struct sl_export_output *output,
                                     const struct sl_timestamps_entry *page, size_t number,
                                     struct sl_err *err)
{
    char path[64];
    size_t written = 0;

    for (size_t i = 0; i < page->data.proof_count; i++) {
        if (!is_first_use_of_root_certificate(page, i))
            continue;
        (void)snprintf(path, sizeof path, "dates/%zu/root-%zu.pem", number, ++written);
        SL_TRY(sl_export_output_add_file(output, path, sl_buf_view(&page->replies[i].root), err));
    }
    return SL_OK;
}

static void warn_of_unverified_replies(struct sl *sl, const struct sl_timestamps_entry *page,
                                       size_t number)
{
    size_t written = 0;

    for (size_t i = 0; i < page->data.proof_count; i++) {
        const struct sl_timestamps_reply *reply = &page->replies[i];
        written += reply->state != SL_REPLY_NONE ? 1 : 0;
        if (reply->state == SL_REPLY_UNVERIFIED && sl_timestamp_can_verify)
            sl_warn(
                sl, SL_TAG("timestamps-unchecked"),
                _("the timestamp file dates/%zu/%zu.tsr is exported but not verified: it claims "
                  "the date %s and the signer '%s', whose root certificate is not trusted here"),
                number, written, sl_timestamps_format_day(reply->stamp.time).text,
                sl_printable(reply->stamp.signer).text);
        else if (reply->state == SL_REPLY_NONE && page->data.proofs[i].kind == SL_TIMESTAMP_RFC3161)
            sl_warn(sl, SL_TAG("timestamps-left-out"),
                    _("a damaged timestamp is left out of the export's folder dates/%zu"), number);
    }
}

static sl_rc write_timestamp_page(struct sl_export_output *output,
                                  const struct sl_timestamps_entry *page, size_t number,
                                  struct sl_err *err)
{
    SL_AUTO_WIPED text = { 0 };
    char path[40];

    SL_TRY(sl_wiped_buf_new(SL_TIMESTAMP_PAGE_BYTES, &text, err));
    sl_timestamp_page_text(&page->data, text.at);
    text.len = SL_TIMESTAMP_PAGE_BYTES;
    (void)snprintf(path, sizeof path, "dates/%zu/page.txt", number);
    SL_TRY(sl_export_output_add_file(output, path, sl_buf_view(&text), err));
    for (size_t i = 0, written = 0; i < page->data.proof_count; i++) {
        /* Skip an invalid reply, because the whole export would fail verification. */
        if (page->replies[i].state == SL_REPLY_NONE)
            continue;
        (void)snprintf(path, sizeof path, "dates/%zu/%zu.tsr", number, ++written);
        SL_TRY(sl_export_output_add_file(output, path, page->data.proofs[i].bytes, err));
    }
    return write_root_certificates(output, page, number, err);
}

static void warn_if_unable_to_verify(struct sl *sl, const struct sl_export_proofs *proofs)
{
    if (!sl_timestamp_can_verify && proofs->count > 0)
        sl_warn(sl, SL_TAG("timestamps-unchecked"),
                _("the app checks no timestamps: the export has the earliest one of each text, "
                  "marked as not checked\n"
                  "  check it on Linux: safelight testimony verify FOLDER"));
    if (proofs->record->timestamps.needs_verifier)
        sl_warn(sl, SL_TAG("timestamps-left-out"),
                _("timestamps that a blocked or unconfirmed key stored are left out, because the "
                  "app cannot check them\n"
                  "  to include them, export on Linux"));
}

sl_rc sl_export_proofs_write_timestamps(struct sl *sl, struct sl_export_proofs *proofs,
                                        struct sl_err *err)
{
    warn_if_unable_to_verify(sl, proofs);
    for (size_t i = 0; i < proofs->count; i++)
        drop_unusable_timestamp(sl, &proofs->at[i]);
    SL_TRY(sl_export_proofs_choose_timestamps(sl, proofs, err));
    for (size_t i = 0; i < proofs->count; i++)
        if (needs_entry_proof(&proofs->at[i]))
            SL_TRY(write_entry_proof(proofs, proofs->at[i].item, &proofs->at[i].hashes,
                                     proofs->at[i].name, err));
    for (size_t i = 0; i < proofs->page_count; i++) {
        SL_TRY(write_timestamp_page(proofs->output, proofs->pages[i], i + 1, err));
        warn_of_unverified_replies(sl, proofs->pages[i], i + 1);
    }
    return proofs->page_count == 0 || sl_record_check_sh[0] == '\0'
               ? SL_OK
               : sl_export_output_add_file(proofs->output, "check.sh",
                                           sl_view_of(sl_record_check_sh), err);
}
