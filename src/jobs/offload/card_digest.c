/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Two digests of everything that was read from the card: names, sizes, times and content.
 *
 * The resume digest has each file's SHA-256. It is saved, and a resumed run must reproduce it.
 *
 * The read-back digest has each file's XXH128, which is ten times as fast in a browser. The
 * read-back of a guided offload looks for a faulty reader or another card, not for a forger
 * (PAGE-7). This digest is never saved, because every run reads the whole card before that.
 */
#include "offload/internal.h"

static void hash_u64(struct sl_sha256 *h, uint64_t n)
{
    uint8_t le[8];

    for (unsigned i = 0; i < 8; i++)
        le[i] = (uint8_t)(n >> (8 * i));
    sl_sha256_update(h, (struct sl_view){ le, sizeof le });
}

/* With `stable_digest`, the digest omits what may change between two runs on the same card:
 * operating system files, folder times and fractions of a second. See home/state.h. */
void sl_offload_add_card_item_to_digest(struct sl_sha256 *digest, const struct sl_card_item *item,
                                        bool stable_digest, struct sl_view content_hash)
{
    struct sl_card_stamp stamp = item->stamp;

    if (stable_digest && item->is_os_file)
        return;
    if (stable_digest) {
        stamp.mtime_s = item->type == SL_CARD_FILE ? stamp.mtime_s : 0;
        stamp.mtime_ns = 0;
    }
    hash_u64(digest, (uint64_t)item->type);
    hash_u64(digest, item->path_bytes);
    sl_sha256_update(digest, sl_card_item_path(item));
    hash_u64(digest, stamp.size);
    hash_u64(digest, (uint64_t)stamp.mtime_s);
    hash_u64(digest, stamp.mtime_ns);
    sl_sha256_update(digest, content_hash);
}

void sl_offload_add_current_item_to_digest(const struct offload *o,
                                           const struct sl_content_digest *content)
{
    static const struct sl_content_digest none;
    const struct sl_content_digest *d = content != NULL ? content : &none;
    const struct reader *r = &o->reader;

    if (r->generated_item == NULL || !r->generated_item->varies)
        sl_offload_add_card_item_to_digest(r->digest, r->item, o->state.stable_digest,
                                           (struct sl_view){ d->sha256, sizeof d->sha256 });
    if (!r->card_done && o->unplug != NULL)
        sl_offload_add_card_item_to_digest(r->read_back_digest, r->item, o->state.stable_digest,
                                           (struct sl_view){ d->xxh128, sizeof d->xxh128 });
}

static void combine_digests(const uint8_t items_hash[SL_SHA256_BYTES], uint64_t split_offset,
                            const uint8_t partial[SL_SHA256_BYTES], uint8_t ret[SL_SHA256_BYTES])
{
    uint8_t le[8];

    for (unsigned i = 0; i < 8; i++)
        le[i] = (uint8_t)(split_offset >> (8 * i));
    const struct sl_view pieces[] = { { items_hash, SL_SHA256_BYTES },
                                      { le, sizeof le },
                                      { partial, SL_SHA256_BYTES } };
    sl_sha256_of_pieces(pieces, 3, ret);
}

void sl_offload_get_resume_digest(const struct sl_sha256 *digest, uint64_t split_offset,
                                  const uint8_t partial[SL_SHA256_BYTES],
                                  uint8_t ret[SL_SHA256_BYTES])
{
    uint8_t items_hash[SL_SHA256_BYTES];

    sl_sha256_get_digest(digest, items_hash);
    combine_digests(items_hash, split_offset, partial, ret);
}

void sl_offload_get_read_position(struct offload *o, struct read_position *at)
{
    const struct reader *r = &o->reader;

    *at = (struct read_position){ .items = r->items,
                                  .offset = r->in_file ? r->file_offset : 0,
                                  .files = r->files,
                                  .bytes = r->bytes,
                                  .reused_files = r->reused_files,
                                  .reused_bytes = r->reused_bytes,
                                  .mhl_write_skipped = sl_offload_mhl_write_was_skipped(o) };
    sl_sha256_get_digest(r->digest, at->items_hash);
    if (at->offset > 0)
        sl_hashing_request_digest(o, at->partial_hash);
}

void sl_offload_get_position_digest(const struct read_position *at, uint8_t ret[SL_SHA256_BYTES])
{
    combine_digests(at->items_hash, at->offset, at->partial_hash, ret);
    ret[0] ^= at->mhl_write_skipped;
}
