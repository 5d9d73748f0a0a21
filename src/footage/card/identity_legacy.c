/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes the card identities used by release 0.1, which cover every item with its exact times. To
 * find a roll that this release left unfinished, it tries every time shift, with and without
 * operating system files.
 */
#include <string.h>

#include "card/internal.h"

#define QUARTER_HOUR_S 900
#define SHIFTS         (SL_CARD_LEGACY_IDS_MAX / 2)

/* The card's hashes, either with or without operating system files. */
struct variant {
    struct sl_card_largest *largest;
    struct sl_sha256 *walk_hashes[SHIFTS];
};

static int64_t time_shift_seconds(size_t i)
{
    return ((int64_t)i - (int64_t)(SHIFTS / 2)) * QUARTER_HOUR_S;
}

static void variant_clear(struct variant *variant)
{
    sl_card_largest_free(variant->largest);
    for (size_t i = 0; i < SHIFTS; i++)
        sl_sha256_free(variant->walk_hashes[i]);
}

static sl_rc init_hash_for_each_time_shift(struct variant *variant, struct sl_err *err)
{
    SL_TRY(sl_card_largest_new(&variant->largest, err));
    for (size_t i = 0; i < SHIFTS; i++)
        SL_TRY(sl_sha256_new(&variant->walk_hashes[i], err));
    return SL_OK;
}

static void hash_item_for_each_time_shift(struct variant *variant, const struct sl_card_item *item)
{
    struct sl_card_encoded_item encoded;

    for (size_t i = 0; i < SHIFTS; i++)
        sl_sha256_update(
            variant->walk_hashes[i],
            (struct sl_view){ encoded.bytes,
                              sl_card_encode_item(item, time_shift_seconds(i), &encoded) });
    sl_card_largest_add_if_among_largest(variant->largest, item);
}

/* Operating system files that we may not read are omitted from both variants, because release 0.1
 * could not offload a card that had any. */
static sl_rc hash_legacy_variants(struct sl_card *card, struct variant variants[2],
                                  bool *has_os_files, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item item;
    bool more = true;

    SL_TRY(sl_card_walk_new(card, &walk, err));
    for (;;) {
        SL_TRY(sl_card_walk_next(walk, &item, &more, err));
        if (!more)
            return SL_OK;
        *has_os_files |= item.is_os_file;
        if (item.type != SL_CARD_OS_DENIED)
            hash_item_for_each_time_shift(&variants[0], &item);
        if (!item.is_os_file)
            hash_item_for_each_time_shift(&variants[1], &item);
    }
}

static sl_rc compute_id_for_each_time_shift(struct sl_card *card, const struct variant *variant,
                                            struct sl_card_legacy_id *ret, struct sl_err *err)
{
    /* The terminating NUL of the domain string is hashed too. */
    static const uint8_t domain[] = "safelight card 1";
    SL_AUTO_CLEAR(buf) samples = { 0 };
    uint8_t walk_hash[SL_SHA256_BYTES];

    SL_TRY(sl_card_largest_read_samples(card, variant->largest, &samples, err));
    for (size_t i = 0; i < SHIFTS; i++) {
        sl_sha256_get_digest(variant->walk_hashes[i], walk_hash);
        const struct sl_view pieces[] = { { domain, sizeof domain },
                                          { walk_hash, sizeof walk_hash },
                                          sl_buf_view(&samples) };
        sl_sha256_of_pieces(pieces, 3, ret[i].card);
        ret[i].time_shift_s = time_shift_seconds(i);
    }
    return SL_OK;
}

sl_rc sl_card_compute_legacy_ids(struct sl_card *card, struct sl_card_legacy_id *ret, size_t *count,
                                 struct sl_err *err)
{
    struct variant variants[2] = { 0 };
    bool has_os_files = false;

    memset(ret, 0, SL_CARD_LEGACY_IDS_MAX * sizeof *ret);
    sl_rc rc = init_hash_for_each_time_shift(&variants[0], err);
    if (rc == SL_OK)
        rc = init_hash_for_each_time_shift(&variants[1], err);
    if (rc == SL_OK)
        rc = hash_legacy_variants(card, variants, &has_os_files, err);
    for (size_t i = 0; rc == SL_OK && i < (has_os_files ? 2u : 1u); i++)
        rc = compute_id_for_each_time_shift(card, &variants[i], ret + i * SHIFTS, err);
    for (size_t i = SHIFTS; i < SL_CARD_LEGACY_IDS_MAX; i++)
        ret[i].without_os_files = true;
    *count = has_os_files ? SL_CARD_LEGACY_IDS_MAX : SHIFTS;
    variant_clear(&variants[0]);
    variant_clear(&variants[1]);
    return rc;
}
