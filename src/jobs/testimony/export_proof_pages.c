/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the timestamped pages for an export (DATED-9). A page is a list of hashes, one on each
 * line, padded with random ones. A hash that appears on two pages must belong to a real testimony,
 * so the recipient could count testimonies that were not exported.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "testimony/export_proof.h"

#define DAY_S 86400

/* Verified pages come first. A verifier uses the first page that contains a text's hash, and a
 * forged date must not hide a valid one. */
static int compare_verified_first_then_time(const void *a, const void *b)
{
    const struct sl_timestamps_entry *x = *(const struct sl_timestamps_entry *const *)a,
                                     *y = *(const struct sl_timestamps_entry *const *)b;

    if ((x->verified_time > 0) != (y->verified_time > 0))
        return x->verified_time > 0 ? -1 : 1;
    if (sl_timestamps_verified_or_claimed_time(x) != sl_timestamps_verified_or_claimed_time(y))
        return sl_timestamps_verified_or_claimed_time(x) < sl_timestamps_verified_or_claimed_time(y)
                   ? -1
                   : 1;
    return memcmp(x->hash, y->hash, sizeof x->hash);
}

static void add_timestamp_page_if_new(struct sl_export_proofs *proofs,
                                      const struct sl_timestamps_entry *page)
{
    size_t i = 0;

    while (i < proofs->page_count && proofs->pages[i] != page)
        i++;
    if (page != NULL && i == proofs->page_count)
        proofs->pages[proofs->page_count++] = page;
}

static void collect_used_timestamp_pages(struct sl_export_proofs *proofs)
{
    proofs->page_count = 0;
    for (size_t i = 0; i < proofs->count; i++) {
        add_timestamp_page_if_new(proofs, proofs->at[i].date.verified);
        add_timestamp_page_if_new(proofs, proofs->at[i].date.unverified);
    }
    qsort(proofs->pages, proofs->page_count, sizeof(void *), compare_verified_first_then_time);
}

/* ---- Merging two timestamped pages of the same day ---- */

static const struct sl_timestamps_entry **date_slot_for(struct sl_export_proof_item *proof,
                                                        const struct sl_timestamps_entry *page)
{
    return page->verified_time > 0 ? &proof->date.verified : &proof->date.unverified;
}

/* Returns true if the page `to` can replace `from` without changing any text's date or revealing
 * another journal entry. */
static bool same_day_page_covers_all_texts(struct sl_export_proofs *proofs,
                                           const struct sl_timestamps_entry *from,
                                           const struct sl_timestamps_entry *to)
{
    if (from == to || (from->verified_time > 0) != (to->verified_time > 0) ||
        sl_timestamps_verified_or_claimed_time(from) / DAY_S !=
            sl_timestamps_verified_or_claimed_time(to) / DAY_S)
        return false;
    for (size_t i = 0; i < proofs->count; i++) {
        const struct sl_timestamps_hashes *hashes = &proofs->at[i].hashes;
        const uint8_t *line =
            sl_timestamp_page_has_line(&from->data, hashes->text) ? hashes->text : hashes->entry;
        if (*date_slot_for(&proofs->at[i], from) == from &&
            !sl_timestamp_page_has_line(&to->data, line))
            return false;
    }
    return true;
}

/* Two people who request timestamps at about the same time put the same hashes on two pages. The
 * export needs only the later page. */
static bool replace_with_same_day_page(struct sl_export_proofs *proofs, size_t page_index)
{
    const struct sl_timestamps_entry *from = proofs->pages[page_index];

    for (size_t k = page_index + 1; k < proofs->page_count; k++) {
        if (!same_day_page_covers_all_texts(proofs, from, proofs->pages[k]))
            continue;
        for (size_t i = 0; i < proofs->count; i++)
            if (*date_slot_for(&proofs->at[i], from) == from)
                *date_slot_for(&proofs->at[i], from) = proofs->pages[k];
        return true;
    }
    return false;
}

/* ---- Counting the hashes that the exported pages still share ---- */

struct page_line {
    uint8_t bytes[SL_SHA256_BYTES];
    const uint8_t *page_hash; /* NULL if this line is the hash of an exported text or file */
};

static int compare_line_hashes(const void *a, const void *b)
{
    const struct page_line *x = a, *y = b;

    return memcmp(x->bytes, y->bytes, sizeof x->bytes);
}

static void append_timestamped_hash(struct page_line *lines, size_t *count, const uint8_t *bytes,
                                    const uint8_t *page_hash)
{
    memcpy(lines[*count].bytes, bytes, SL_SHA256_BYTES);
    lines[(*count)++].page_hash = page_hash;
}

/* Counts the hashes that appear on two different pages and belong to nothing in the export. */
static sl_rc count_unexported_repeated_hashes(const struct sl_export_proofs *proofs, size_t *ret,
                                              struct sl_err *err)
{
    struct page_line *lines =
        calloc(proofs->page_count * SL_TIMESTAMP_LINES + 2 * proofs->count + 1, sizeof *lines);
    size_t count = 0;

    SL_TRY(sl_check_alloc(lines, err));
    for (size_t i = 0; i < proofs->page_count; i++)
        for (size_t k = 0; k < SL_TIMESTAMP_LINES; k++)
            append_timestamped_hash(lines, &count, proofs->pages[i]->data.lines[k],
                                    proofs->pages[i]->hash);
    for (size_t i = 0; i < proofs->count; i++) {
        append_timestamped_hash(lines, &count, proofs->at[i].hashes.text, NULL);
        append_timestamped_hash(lines, &count, proofs->at[i].hashes.entry, NULL);
    }
    qsort(lines, count, sizeof *lines, compare_line_hashes);
    *ret = 0;
    for (size_t first = 0, i = 0; first < count; first = i) {
        bool exported = false, shared = false;
        for (; i < count && compare_line_hashes(&lines[first], &lines[i]) == 0; i++) {
            exported |= lines[i].page_hash == NULL;
            shared |= !exported &&
                      memcmp(lines[first].page_hash, lines[i].page_hash, SL_SHA256_BYTES) != 0;
        }
        *ret += shared && !exported ? 1 : 0;
    }
    free(lines);
    return SL_OK;
}

sl_rc sl_export_proofs_choose_timestamps(struct sl *sl, struct sl_export_proofs *proofs,
                                         struct sl_err *err)
{
    bool dropped = false;
    size_t shared = 0;

    collect_used_timestamp_pages(proofs);
    for (size_t i = 0; i < proofs->page_count; i++)
        dropped |= replace_with_same_day_page(proofs, i);
    if (dropped) {
        collect_used_timestamp_pages(proofs);
        sl_log(sl, SL_LEVEL_INFO, "%s",
               _("some testimonies were timestamped twice on one day: only the later timestamp is "
                 "exported, because the recipient could compare the two and work out how many "
                 "other testimonies exist"));
    }
    SL_TRY(count_unexported_repeated_hashes(proofs, &shared, err));
    if (shared > 0)
        sl_warn(sl, SL_TAG("export-reveals-count"),
                _("this export reveals roughly how many other testimonies exist: its recipient can "
                  "estimate their number, because two of its timestamps cover %zu of the same "
                  "checksums\n"
                  "  before you hand it over, read DATES in: man safelight-testimony"),
                shared);
    return SL_OK;
}
