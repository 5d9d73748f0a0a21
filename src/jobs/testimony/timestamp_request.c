/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight testimony date`: puts a salted hash (a line) for each testimony without a timestamp on
 * a page, and has RFC 3161 timestamp authorities sign the page's hash. They learn that someone
 * asked, but not who, for what, or for how many testimonies.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "entry_writing/entry_writer.h"
#include "keeper/remote_requests.h"
#include "testimony/internal.h"

/* An authority that sends nothing for this long is treated as unreachable. */
#define REPLY_TIMEOUT_MS  30000u
/* Clocks may differ by up to a day, because one may be set to the wrong time zone. */
#define CLOCK_TOLERANCE_S 86400

struct timestamp_run {
    struct sl *sl;
    struct sl_testimony_record record;
    struct sl_timestamps_entry page;
    struct sl_buf replies[SL_AUTHORITIES_MAX], roots[SL_AUTHORITIES_MAX];
    /* the time in each authority's reply; 0 if it did not sign */
    int64_t times[SL_AUTHORITIES_MAX];
    /* number of texts on the page that already have an unverified timestamp */
    unsigned unverified_count;
    int64_t earliest_unverified;
    struct sl_timestamped *result;
};

static void timestamp_run_free(struct timestamp_run **ptr)
{
    struct timestamp_run *run = *ptr;

    if (run == NULL)
        return;
    for (size_t i = 0; i < SL_AUTHORITIES_MAX; i++) {
        sl_buf_clear(&run->replies[i]);
        sl_buf_clear(&run->roots[i]);
    }
    sl_timestamps_entry_clear(&run->page);
    sl_testimony_record_clear(&run->record);
    free(run);
}
#define AUTO_TIMESTAMP_RUN __attribute__((cleanup(timestamp_run_free))) struct timestamp_run

/* ---- Collecting the testimonies without a timestamp ---- */

struct hash_list {
    uint8_t (*at)[SL_SHA256_BYTES];
    size_t count;
};

/* All hashes of one text go on the same page (the list of hashes that is timestamped). If they do
 * not fit, the text is counted as left for the next run. */
static bool try_include_text(struct timestamp_run *run, const struct hash_list *list,
                             size_t hash_count)
{
    if (list->count + hash_count > SL_TIMESTAMP_LINES) {
        run->result->left++;
        return false;
    }
    run->result->texts++;
    return true;
}

static void count_unverified_timestamp(struct timestamp_run *run,
                                       const struct sl_timestamps_hashes *hashes,
                                       unsigned hash_kinds)
{
    const struct sl_timestamps_entry *page =
        sl_timestamps_find_earliest(&run->record.timestamps, hashes, hash_kinds).unverified;

    if (page != NULL &&
        (run->unverified_count++ == 0 || page->unverified_time < run->earliest_unverified))
        run->earliest_unverified = page->unverified_time;
}

/* Untrusted texts are included too, because a timestamp proves only that a text exists. A hash with
 * a verified timestamp is never repeated (DATED-8). An unverified timestamp may be forged, so it
 * does not prevent a new one. */
static sl_rc add_undated_readable_hashes(struct timestamp_run *run, struct hash_list *list,
                                         struct sl_err *err)
{
    const struct sl_testimony_entries *entries = &run->record.entries;

    for (size_t i = 0; i < entries->count; i++) {
        struct sl_timestamps_hashes hashes;
        SL_TRY(sl_timestamps_hash_testimony(run->record.prod.vault, &entries->at[i], &hashes, err));
        if (sl_timestamps_find_earliest(&run->record.timestamps, &hashes, SL_BY_TEXT_HASH)
                .verified != NULL)
            continue;
        const bool needs_entry_hash =
            sl_timestamps_find_earliest(&run->record.timestamps, &hashes, SL_BY_ENTRY_HASH)
                .verified == NULL;
        if (!try_include_text(run, list, needs_entry_hash ? 2 : 1))
            continue;
        count_unverified_timestamp(run, &hashes, SL_BY_TEXT_HASH | SL_BY_ENTRY_HASH);
        if (needs_entry_hash)
            memcpy(list->at[list->count++], hashes.entry, sizeof hashes.entry);
        memcpy(list->at[list->count++], hashes.text, sizeof hashes.text);
    }
    return SL_OK;
}

/* A testimony that cannot be decrypted here is timestamped by the hash of its journal entry. This
 * proves that a statement existed before it was unlocked. */
static sl_rc add_undated_locked_hashes(struct timestamp_run *run, struct hash_list *list,
                                       struct sl_err *err)
{
    const struct sl_testimony_entries *entries = &run->record.entries;

    for (size_t i = 0; i < entries->locked_count; i++) {
        struct sl_timestamps_hashes hashes = { 0 };
        SL_TRY(sl_timestamps_hash_entry(run->record.prod.vault, entries->locked[i], &hashes, err));
        if (sl_timestamps_find_earliest(&run->record.timestamps, &hashes, SL_BY_ENTRY_HASH)
                    .verified != NULL ||
            !try_include_text(run, list, 1))
            continue;
        count_unverified_timestamp(run, &hashes, SL_BY_ENTRY_HASH);
        memcpy(list->at[list->count++], hashes.entry, sizeof hashes.entry);
    }
    return SL_OK;
}

static sl_rc build_page_of_hashes(struct timestamp_run *run, struct sl_err *err)
{
    struct hash_list list = { .at = calloc(SL_TIMESTAMP_LINES, sizeof *list.at) };

    SL_TRY(sl_check_alloc(list.at, err));
    sl_rc rc = add_undated_readable_hashes(run, &list, err);
    if (rc == SL_OK)
        rc = add_undated_locked_hashes(run, &list, err);
    if (rc == SL_OK)
        rc = sl_timestamp_page_fill((const uint8_t(*)[SL_SHA256_BYTES])list.at, list.count,
                                    &run->page.data, err);
    free(list.at);
    return rc;
}

/* ---- Requesting timestamps ---- */

static sl_rc request_timestamp(struct timestamp_run *run,
                               const struct sl_timestamps_authority *authority,
                               const uint8_t hash[SL_SHA256_BYTES], struct sl_buf *reply,
                               struct sl_timestamp *ret, struct sl_err *err)
{
    struct sl_net_settings settings = run->record.prod.vault->net;
    SL_AUTO_CLEAR(buf) request = sl_buf_upto(1024);
    uint8_t nonce[SL_TIMESTAMP_NONCE_BYTES];

    settings.stall_ms = REPLY_TIMEOUT_MS;
    settings.tries = 1;
    sl_random_bytes(nonce, sizeof nonce);
    SL_TRY(sl_timestamp_build_request(hash, nonce, &request, err));
    SL_TRY(sl_remote_fetch_timestamp(sl_context_os(run->sl), &settings, authority->url,
                                     sl_buf_view(&request), reply, err));
    return sl_timestamp_verify_reply(sl_buf_view(reply), hash, nonce,
                                     sl_buf_view(&run->record.authorities.roots), ret, err);
}

static sl_rc request_from_all_authorities(struct timestamp_run *run, struct sl_err *err)
{
    const struct sl_view trusted = sl_buf_view(&run->record.authorities.roots);
    uint8_t hash[SL_SHA256_BYTES];

    sl_timestamps_hash_page(&run->page.data, hash);
    for (size_t i = 0; i < run->record.authorities.count; i++) {
        const struct sl_timestamps_authority *authority = &run->record.authorities.at[i];
        struct sl_err cause = { 0 };
        struct sl_timestamp stamp = { 0 };
        run->replies[i] = sl_buf_upto(SL_TIMESTAMP_REPLY_MAX);
        sl_rc rc = request_timestamp(run, authority, hash, &run->replies[i], &stamp, &cause);
        run->roots[i] = sl_buf_upto(SL_TIMESTAMP_ROOT_MAX);
        if (rc == SL_OK)
            rc = sl_timestamp_export_root_certificate(sl_buf_view(&run->replies[i]), trusted, true,
                                                      &run->roots[i], &cause);
        if (rc == SL_E_CANCELLED)
            return sl_fail_from(err, rc, &cause);
        if (rc == SL_OK)
            run->times[i] = stamp.time;
        else
            sl_warn(run->sl, SL_CAUSE(&cause),
                    _("timestamp authority '%s' did not sign a timestamp for the testimonies: %s"),
                    authority->name, cause.text);
    }
    return SL_OK;
}

/* ---- Storing replies and root certificates with the page of hashes ---- */

static bool proofs_fit_on_page(const struct sl_timestamp_page *page, size_t proofs, size_t bytes)
{
    for (size_t i = 0; i < page->proof_count; i++)
        bytes += page->proofs[i].bytes.len;
    return page->proof_count + proofs <= SL_TIMESTAMP_PROOFS_MAX &&
           bytes <= SL_TIMESTAMP_PROOFS_BYTES;
}

/* Returns false if the page already has this certificate, or has no space for it. */
static bool add_root_certificate(struct sl_timestamp_page *page, struct sl_view root)
{
    if (sl_timestamps_page_has_root_certificate(page, root) ||
        !proofs_fit_on_page(page, 1, root.len))
        return false;
    page->proofs[page->proof_count++] = (struct sl_timestamp_proof){ SL_TIMESTAMP_ROOT, root };
    return true;
}

/* Replies come before certificates. Space is reserved for each reply's root certificate. */
static void add_proofs(struct timestamp_run *run, const bool valid[SL_AUTHORITIES_MAX])
{
    struct sl_timestamp_page *page = &run->page.data;
    struct sl_view roots[SL_AUTHORITIES_MAX];
    size_t count = 0, reserved = 0;

    for (size_t i = 0; i < run->record.authorities.count; i++) {
        const char *name = run->record.authorities.at[i].name;
        if (!valid[i])
            continue;
        if (!proofs_fit_on_page(page, count + 2,
                                reserved + run->replies[i].len + run->roots[i].len)) {
            sl_warn(run->sl, NULL,
                    _("the timestamp from authority '%s' is not stored: it does not fit into the "
                      "journal entry, so it cannot serve as proof of the testimonies' date"),
                    name);
            continue;
        }
        (void)snprintf(run->result->by, sizeof run->result->by, "%s", name);
        page->proofs[page->proof_count++] =
            (struct sl_timestamp_proof){ SL_TIMESTAMP_RFC3161, sl_buf_view(&run->replies[i]) };
        roots[count++] = sl_buf_view(&run->roots[i]);
        reserved += run->roots[i].len;
    }
    for (size_t i = 0; i < count; i++)
        (void)add_root_certificate(page, roots[i]);
}

/* ---- Rejecting authorities with a wrong clock ---- */

static bool clocks_agree(int64_t time_a, int64_t time_b)
{
    return time_a > time_b - CLOCK_TOLERANCE_S && time_a < time_b + CLOCK_TOLERANCE_S;
}

/* An authority's time must agree with another authority or with this machine (DATED-6). The local
 * clock only confirms a time, and is never used as the timestamp. */
static bool is_time_confirmed(const struct timestamp_run *run, size_t authority_index, int64_t now)
{
    bool confirmed = clocks_agree(run->times[authority_index], now);

    for (size_t i = 0; i < run->record.authorities.count; i++)
        confirmed |= i != authority_index && run->times[i] != 0 &&
                     clocks_agree(run->times[authority_index], run->times[i]);
    return confirmed;
}

/* A text is timestamped only once, so a wrong time would be permanent. A time that is a year ahead
 * could make a statement look newer than its denial. */
static void keep_replies_with_confirmed_time(struct timestamp_run *run)
{
    const struct sl_os *os = sl_context_os(run->sl);
    struct timespec now = { 0 };
    bool local_clock_agrees = false, valid[SL_AUTHORITIES_MAX] = { false };

    (void)os->clock(os->self, &now);
    for (size_t i = 0; i < run->record.authorities.count; i++) {
        const char *name = run->record.authorities.at[i].name;
        if (run->times[i] == 0)
            continue;
        if (!is_time_confirmed(run, i, now.tv_sec)) {
            sl_warn(run->sl, NULL,
                    _("timestamp authority '%s' is ignored: it signed the date %s, which no other "
                      "clock agrees with"),
                    name, sl_timestamps_format_day(run->times[i]).text);
            continue;
        }
        local_clock_agrees |= clocks_agree(run->times[i], now.tv_sec);
        valid[i] = true;
    }
    add_proofs(run, valid);
    if (run->page.data.proof_count > 0 && !local_clock_agrees)
        sl_warn(run->sl, NULL,
                _("this machine's date, %s, differs from the timestamp authorities' date, which is "
                  "used instead; set the clock"),
                sl_timestamps_format_day(now.tv_sec).text);
}

/* ---- Writing the timestamps to the journal ---- */

static sl_rc publish_timestamp_page(struct timestamp_run *run, const struct sl_timestamp_page *page,
                                    struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) journal_body = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    SL_TRY(sl_timestamp_page_write(page, &journal_body, err));
    const struct sl_entry_content content = { .kind = SL_ENTRY_TIMESTAMP,
                                              .journal_body = sl_buf_view(&journal_body) };
    return sl_entries_publish(run->sl, &run->record.prod, run->record.journal, &content, 1, err);
}

static bool is_stored_with_roots(const struct sl_timestamps *all,
                                 const struct sl_timestamps_entry *page)
{
    for (size_t i = 0; i < all->count; i++) {
        const struct sl_timestamps_entry *other = &all->at[i];
        if (!other->trusted || other->verified_time != page->verified_time ||
            memcmp(other->hash, page->hash, sizeof page->hash) != 0)
            continue;
        for (size_t k = 0; k < other->data.proof_count; k++)
            if (other->data.proofs[k].kind == SL_TIMESTAMP_ROOT)
                return true;
    }
    return false;
}

/* A timestamped page that was stored without its root certificates is stored again with them, so
 * that other key folders have them too. */
static sl_rc republish_timestamps_with_root_certs(struct timestamp_run *run, struct sl_err *err)
{
    const struct sl_timestamps *all = &run->record.timestamps;

    for (size_t i = 0; i < all->count; i++) {
        const struct sl_timestamps_entry *page = &all->at[i];
        bool added = false;
        if (page->verified_time == 0 || !page->trusted || is_stored_with_roots(all, page))
            continue;
        struct sl_timestamp_page copy = page->data;
        for (size_t k = 0; k < page->data.proof_count; k++)
            if (page->replies[k].state == SL_REPLY_VERIFIED)
                added |= add_root_certificate(&copy, sl_buf_view(&page->replies[k].root));
        if (added)
            SL_TRY(publish_timestamp_page(run, &copy, err));
    }
    return SL_OK;
}

/* Verifying the page also checks that the signers are two different authorities: one company may
 * answer at two addresses. */
static sl_rc publish_verified_timestamps(struct timestamp_run *run, struct sl_err *err)
{
    if (run->page.data.proof_count == 0)
        return sl_fail(err, SL_E_RETRY,
                       _("nothing was timestamped: no timestamp authority signed a proof of the "
                         "testimonies' date\n"
                         "  try again tomorrow"));
    SL_TRY(sl_timestamps_verify_page(&run->page, sl_buf_view(&run->record.authorities.roots),
                                     &run->record.saved_roots, err));
    run->result->since = run->page.verified_time;
    SL_TRY(publish_timestamp_page(run, &run->page.data, err));
    if (run->result->since > 0)
        return SL_OK;
    return sl_fail(err, SL_E_RETRY,
                   _("only '%s' timestamped the testimonies; the date needs a second timestamp "
                     "authority to count\n"
                     "  try again tomorrow"),
                   run->result->by);
}

/* Requests timestamps for the testimonies that have no verified one. */
sl_rc sl_timestamp_testimony(struct sl *sl, const struct sl_key_location *at,
                             struct sl_timestamped *ret, struct sl_err *err)
{
    AUTO_TIMESTAMP_RUN *run = calloc(1, sizeof *run);

    *ret = (struct sl_timestamped){ 0 };
    SL_TRY(sl_check_alloc(run, err));
    run->sl = sl;
    run->result = ret;
    SL_TRY(sl_testimony_record_load(sl, at, &run->record, err));
    SL_TRY(republish_timestamps_with_root_certs(run, err));
    SL_TRY(build_page_of_hashes(run, err));
    if (ret->texts == 0)
        return SL_OK;
    if (run->unverified_count > 0)
        sl_warn(sl, NULL,
                _("testimonies with an unverified timestamp, because the timestamp authority's "
                  "root certificate is not trusted here: %u; the earliest is %s\n"
                  "  they keep that timestamp, and a second one is being requested"),
                run->unverified_count, sl_timestamps_format_day(run->earliest_unverified).text);
    SL_TRY(request_from_all_authorities(run, err));
    keep_replies_with_confirmed_time(run);
    return publish_verified_timestamps(run, err);
}
