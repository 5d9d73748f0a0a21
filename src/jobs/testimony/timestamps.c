/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies the timestamped pages (lists of hashes) in the journal, computes a testimony's salted
 * hashes, and finds the earliest page that has them.
 */
#include "testimony/timestamps.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/io_error.h"
#include "base/message.h"
#include "testimony/internal.h"

struct sl_timestamps_day sl_timestamps_format_day(int64_t seconds)
{
    struct sl_timestamps_day day = { "" };
    struct sl_utc utc;

    if (seconds != 0 && sl_utc_from_unix(seconds, &utc))
        (void)snprintf(day.text, sizeof day.text, "%04u-%02u-%02u", utc.year % 10000u,
                       utc.month % 100u, utc.day % 100u);
    return day;
}

/* ---- Verifying one page of hashes ---- */

/* the authorities that have signed a page, each listed once with its time */
struct signer_set {
    struct sl_timestamp stamps[SL_TIMESTAMP_PROOFS_MAX];
    size_t count;
};

/* If one authority signed several times, its earliest time is kept. */
static void add_authority_with_earliest_time(struct signer_set *signers,
                                             const struct sl_timestamp *stamp)
{
    for (size_t i = 0; i < signers->count; i++) {
        if (strcmp(signers->stamps[i].signer, stamp->signer) != 0)
            continue;
        if (stamp->time < signers->stamps[i].time)
            signers->stamps[i] = *stamp;
        return;
    }
    signers->stamps[signers->count++] = *stamp;
}

/* Returns the time by which two authorities had signed, or 0 if fewer than two did. */
static int64_t second_earliest_time(const struct signer_set *signers)
{
    int64_t first = INT64_MAX, second = INT64_MAX;

    for (size_t i = 0; i < signers->count; i++) {
        int64_t time = signers->stamps[i].time;
        second = time < first ? first : time < second ? time : second;
        first = time < first ? time : first;
    }
    return signers->count < 2 ? 0 : second;
}

void sl_timestamps_hash_page(const struct sl_timestamp_page *page, uint8_t ret[SL_SHA256_BYTES])
{
    uint8_t text[SL_TIMESTAMP_PAGE_BYTES];

    sl_timestamp_page_text(page, text);
    sl_sha256_of((struct sl_view){ text, sizeof text }, ret);
}

int64_t sl_timestamps_verified_or_claimed_time(const struct sl_timestamps_entry *page)
{
    return page->verified_time != 0 ? page->verified_time : page->unverified_time;
}

bool sl_timestamps_page_has_root_certificate(const struct sl_timestamp_page *page,
                                             struct sl_view root)
{
    for (size_t i = 0; i < page->proof_count; i++)
        if (page->proofs[i].kind == SL_TIMESTAMP_ROOT && page->proofs[i].bytes.len == root.len &&
            memcmp(page->proofs[i].bytes.at, root.at, root.len) == 0)
            return true;
    return false;
}

void sl_timestamps_entry_clear(struct sl_timestamps_entry *page)
{
    for (size_t i = 0; i < SL_TIMESTAMP_PROOFS_MAX; i++)
        sl_buf_clear(&page->replies[i].root);
    sl_buf_clear(&page->bytes);
}

/* A root certificate in the journal entry is never trusted, because any member can write one. It is
 * only passed on to exports (DATED-7). */
static sl_rc assess_reply(struct sl_timestamps_entry *page, size_t reply_index,
                          struct sl_view roots, struct sl_timestamp_roots *saved_roots,
                          struct sl_err *err)
{
    const struct sl_view bytes = page->data.proofs[reply_index].bytes;
    struct sl_timestamps_reply *reply = &page->replies[reply_index];
    const bool intact =
        sl_timestamp_read_claimed_time(bytes, page->hash, &reply->stamp, NULL) == SL_OK;

    reply->root = sl_buf_upto(SL_TIMESTAMP_ROOT_MAX);
    struct sl_err cause = { 0 };
    const sl_rc rc =
        intact ? sl_timestamp_roots_find(saved_roots, bytes, &reply->root, &cause) : SL_E_MISSING;
    if (sl_is_io_error(rc))
        sl_warn(saved_roots->sl, SL_CAUSE(&cause), "%s", cause.text);
    if (rc == SL_OK) {
        reply->state = SL_REPLY_VERIFIED;
    } else if (sl_timestamp_verify_reply(bytes, page->hash, NULL, roots, &reply->stamp, NULL) ==
               SL_OK) {
        reply->state = SL_REPLY_VERIFIED;
        SL_TRY(sl_timestamp_export_root_certificate(bytes, roots, true, &reply->root, err));
        sl_timestamp_roots_save(saved_roots, bytes, sl_buf_view(&reply->root));
    } else if (intact) {
        reply->state = SL_REPLY_UNVERIFIED;
        for (size_t i = 0; i < page->data.proof_count && reply->root.len == 0; i++)
            if (page->data.proofs[i].kind == SL_TIMESTAMP_ROOT)
                (void)sl_timestamp_export_root_certificate(bytes, page->data.proofs[i].bytes, false,
                                                           &reply->root, NULL);
    }
    return SL_OK;
}

sl_rc sl_timestamps_verify_page(struct sl_timestamps_entry *page, struct sl_view roots,
                                struct sl_timestamp_roots *saved_roots, struct sl_err *err)
{
    struct signer_set verified = { .count = 0 }, all = { .count = 0 };

    sl_timestamps_hash_page(&page->data, page->hash);
    for (size_t i = 0; i < page->data.proof_count; i++) {
        const struct sl_timestamps_reply *reply = &page->replies[i];
        if (page->data.proofs[i].kind != SL_TIMESTAMP_RFC3161)
            continue;
        SL_TRY(assess_reply(page, i, roots, saved_roots, err));
        if (reply->state == SL_REPLY_VERIFIED)
            add_authority_with_earliest_time(&verified, &reply->stamp);
        if (reply->state != SL_REPLY_NONE)
            add_authority_with_earliest_time(&all, &reply->stamp);
    }
    page->verified_time = second_earliest_time(&verified);
    page->unverified_time =
        page->verified_time == 0 && page->trusted ? second_earliest_time(&all) : 0;
    return SL_OK;
}

/* ---- Reading all timestamps from the journal ---- */

void sl_timestamps_clear(struct sl_timestamps *timestamps)
{
    for (size_t i = 0; i < timestamps->count; i++)
        sl_timestamps_entry_clear(&timestamps->at[i]);
    free(timestamps->at);
    *timestamps = (struct sl_timestamps){ 0 };
}

/* The app cannot read a reply, so it takes the entry's word for its replies and for the day. */
static void accept_page_unchecked(struct sl_timestamps_entry *page, int64_t stored_time)
{
    sl_timestamps_hash_page(&page->data, page->hash);
    for (size_t i = 0; i < page->data.proof_count; i++)
        if (page->data.proofs[i].kind == SL_TIMESTAMP_RFC3161)
            page->replies[i].state = SL_REPLY_UNVERIFIED;
    page->unverified_time = page->trusted ? stored_time : 0;
}

/* Untrusted entries are read too: a timestamp depends on the authorities' signatures, whoever wrote
 * the entry (DATED-5). */
sl_rc sl_timestamps_load(struct sl_journal *j, struct sl_view roots,
                         struct sl_timestamp_roots *saved_roots, struct sl_timestamps *ret,
                         struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        void *array = ret->at;
        if (e.kind != SL_ENTRY_TIMESTAMP || e.unread || e.malformed)
            continue;
        SL_TRY(sl_check_cancelled(saved_roots->sl, err));
        SL_TRY(sl_array_grow(&array, ret->count, &ret->capacity, sizeof *ret->at, err));
        ret->at = array;
        struct sl_timestamps_entry *page = &ret->at[ret->count++];
        *page = (struct sl_timestamps_entry){ .bytes = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                                              .trusted = e.trust == SL_TRUST_YES };
        const sl_rc rc = sl_journal_read_journal_body(j, &e, &page->bytes, err);
        if (rc == SL_E_SYSTEM)
            return rc;
        const bool is_page = rc == SL_OK && sl_timestamp_page_read(sl_buf_view(&page->bytes),
                                                                   &page->data, NULL) == SL_OK;
        if (is_page && sl_timestamp_can_verify)
            SL_TRY(sl_timestamps_verify_page(page, roots, saved_roots, err));
        else if (is_page)
            accept_page_unchecked(page, e.claimed_time);
        ret->needs_verifier |= !sl_timestamp_can_verify && !page->trusted;
        if (sl_timestamps_verified_or_claimed_time(page) <= 0)
            sl_timestamps_entry_clear(&ret->at[--ret->count]);
    }
    return sl_journal_io_status(j, err);
}

/* ---- A testimony's salted hashes ---- */

/* The salt for an entry's hash is derived from the journal key (DATED-2). */
sl_rc sl_timestamps_hash_entry(const struct sl_vault *v, const struct sl_journal_entry *e,
                               struct sl_timestamps_hashes *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *journal_key = NULL;

    SL_TRY(sl_age_identity_copy_secret(v->journal_identity, &journal_key, err));
    sl_timestamp_derive_salt(sl_secret_expose(journal_key), e->fields->hash, ret->entry_salt);
    sl_timestamp_hash_line(ret->entry_salt, (struct sl_view){ e->fields->hash, SL_SHA256_BYTES },
                           ret->entry);
    return SL_OK;
}

/* The salt for the text is derived from the key that decrypts it. A text can thus be disclosed with
 * its timestamp without identifying its journal entry (DATED-3). */
sl_rc sl_timestamps_hash_testimony(const struct sl_vault *v, const struct sl_testimony_entry *item,
                                   struct sl_timestamps_hashes *ret, struct sl_err *err)
{
    const struct sl_age_identity *identity =
        item->locker >= 0 ? v->locker_identities[item->locker] : v->person;
    SL_AUTO_FREE(secret) *text_key = NULL;

    SL_TRY(sl_timestamps_hash_entry(v, item->entry, ret, err));
    SL_TRY(sl_age_identity_copy_secret(identity, &text_key, err));
    sl_timestamp_derive_salt(sl_secret_expose(text_key), item->entry->fields->hash, ret->text_salt);
    sl_timestamp_hash_line(ret->text_salt, sl_buf_view(&item->body), ret->text);
    return SL_OK;
}

/* Several entries may hold the same timestamped page of hashes. A trusted entry ranks highest, so
 * that a revoked key cannot replace the page with a damaged copy. */
static unsigned rank_page(const struct sl_timestamps_entry *page)
{
    unsigned roots = 0;

    for (size_t i = 0; i < page->data.proof_count; i++)
        roots += page->replies[i].root.len > 0 ? 1 : 0;
    return roots + (page->trusted ? SL_TIMESTAMP_PROOFS_MAX : 0);
}

static bool is_better_proof_page(const struct sl_timestamps_entry *page,
                                 const struct sl_timestamps_entry *other,
                                 const struct sl_timestamps_hashes *hashes)
{
    if (other == NULL || sl_timestamps_verified_or_claimed_time(page) !=
                             sl_timestamps_verified_or_claimed_time(other))
        return other == NULL || sl_timestamps_verified_or_claimed_time(page) <
                                    sl_timestamps_verified_or_claimed_time(other);
    /* Prefer a page with the text's own hash, which, unlike the entry's hash, does not identify the
     * author. */
    const bool has_text_hash = sl_timestamp_page_has_line(&page->data, hashes->text);
    return has_text_hash != sl_timestamp_page_has_line(&other->data, hashes->text)
               ? has_text_hash
               : rank_page(page) > rank_page(other);
}

struct sl_timestamps_match sl_timestamps_find_earliest(const struct sl_timestamps *timestamps,
                                                       const struct sl_timestamps_hashes *hashes,
                                                       unsigned hash_kinds)
{
    struct sl_timestamps_match found = { NULL, NULL };

    for (size_t i = 0; i < timestamps->count; i++) {
        const struct sl_timestamps_entry *page = &timestamps->at[i];
        const struct sl_timestamps_entry **best =
            page->verified_time > 0 ? &found.verified : &found.unverified;
        if ((((hash_kinds & SL_BY_TEXT_HASH) != 0 &&
              sl_timestamp_page_has_line(&page->data, hashes->text)) ||
             ((hash_kinds & SL_BY_ENTRY_HASH) != 0 &&
              sl_timestamp_page_has_line(&page->data, hashes->entry))) &&
            is_better_proof_page(page, *best, hashes))
            *best = page;
    }
    if (found.verified != NULL && found.unverified != NULL &&
        found.unverified->unverified_time > found.verified->verified_time)
        found.unverified = NULL;
    return found;
}
