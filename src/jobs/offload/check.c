/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Third pipeline stage: verifies each pack before it is sent. The pack is decoded from k of its
 * shards (a different k each time), decrypted, and compared with a second read of the card. The
 * pack holds the first read, so one comparison covers both reads and the ciphertext, and data
 * corrupted by a bad reader, bad memory or a bug never reaches a keeper. The pack's key is then
 * wiped.
 *
 * A guided offload reads the card again only after it was unplugged, so it compares the pack with
 * a checksum of the first read (PAGE-12).
 *
 * Decoding, decrypting and comparing take each 64 KiB in turn, while it is in the CPU cache.
 */
#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

#define GENERATED_PIECE_BYTES (64u << 10)

struct comparison {
    struct pack_buffer *buffer;
    struct sl_shard_slices slices;
    /* the bytes that the pack's content must have from `expected_offset` on */
    const uint8_t *expected;
    uint64_t expected_offset;
    bool differs;
    uint64_t differs_at;
};

static sl_rc read_ciphertext_from_shards(void *ctx, uint64_t at, size_t len, uint8_t *scratch,
                                         struct sl_view *ret, struct sl_err *err)
{
    struct comparison *c = ctx;

    return sl_shard_slices_read_payload(&c->slices, at, len, scratch, ret, err);
}

static sl_rc record_first_plaintext_mismatch(void *ctx, uint64_t offset, struct sl_view plain,
                                             struct sl_err *err)
{
    struct comparison *c = ctx;
    const uint8_t *expected = c->expected + (offset - c->expected_offset);

    (void)err;
    if (!c->differs && memcmp(expected, plain.at, plain.len) != 0) {
        size_t i = 0;
        while (expected[i] == plain.at[i])
            i++;
        c->differs = true;
        c->differs_at = offset + i;
    }
    return SL_OK;
}

/* Chooses k consecutive keepers' shards, starting one further for each pack. Over any n packs,
 * every keeper's shard is thus both used and left out. With lazy parity, the encrypt stage has
 * already decoded these shards and compared the result with the payload, so the payload is used
 * here. */
static sl_rc choose_shards_to_decode(const struct offload *o, const struct pack_buffer *buffer,
                                     struct sl_shard_slices *ret, struct sl_err *err)
{
    unsigned need = buffer->pack->need;
    const uint8_t *from[SL_NEED_MAX];
    uint8_t shard_numbers[SL_NEED_MAX];

    assert(need <= SL_NEED_MAX);
    for (unsigned i = 0; i < need; i++) {
        size_t slot = (buffer->pack->header.number + i) % o->slot_count;
        shard_numbers[i] = o->lazy_parity ? (uint8_t)i : o->session->session.slots[slot].shard;
        from[i] = o->lazy_parity ? buffer->pack->payload + (size_t)i * SL_SLICE_BYTES
                                 : buffer->slices[slot];
    }
    return sl_shard_slices_init(need, shard_numbers, from, ret, err);
}

static sl_rc fail_reads_differ(const struct pack_range *range, const struct pack_buffer *buffer,
                               uint64_t at, struct sl_err *err)
{
    char shown[300];
    struct sl_view path = { buffer->ranges.paths.at + range->path_at, range->path_bytes };

    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("card-reads-differ", .code = "card-read"),
                      _("two reads of '%s' differ at byte %" PRIu64
                        ": the card, the card reader or this computer's memory is faulty\n"
                        "  do not format the card; try another reader or computer"),
                      sl_message_escape(path, shown, sizeof shown),
                      range->file_offset + at - range->offset);
}

/* If the second read hits a bad area, the data of the first read is kept, and the verdict reports
 * that it is unconfirmed. */
static sl_rc compare_range_with_card(struct offload *o, struct sl_second_read *second,
                                     struct sl_pack_decryptor *decryptor, struct comparison *c,
                                     const struct pack_range *range, struct sl_err *err)
{
    struct sl_view path = { c->buffer->ranges.paths.at + range->path_at, range->path_bytes };
    uint64_t done = 0;

    while (done < range->bytes && !sl_unreadable_has_path(o, path)) {
        struct sl_err cause = { 0 };
        size_t got = 0;
        const struct sl_pace_read timer = sl_pace_begin_card_read(o, range->stamp.size);
        const sl_rc rc =
            sl_second_read_range(second, path, &range->stamp, range->file_offset + done,
                                 range->bytes - done, &c->expected, &got, &cause);
        sl_pace_end_card_read(o, timer, SL_PACE_SECOND_READ, got);
        if (rc != SL_OK)
            return sl_unreadable_try_skip_reread(o, path, &cause, err);
        c->expected_offset = range->offset + done;
        SL_TRY(sl_pack_decrypt_range(decryptor, c->expected_offset, got,
                                     record_first_plaintext_mismatch, c, err));
        if (c->differs)
            return fail_reads_differ(range, c->buffer, c->differs_at, err);
        done += got;
    }
    return SL_OK;
}

static sl_rc add_plaintext_to_hash(void *ctx, uint64_t, struct sl_view plain, struct sl_err *)
{
    sl_digest_set_update(ctx, plain);
    return SL_OK;
}

/* Returns the XXH128 of what was added to the buffer's hash, and starts that hash again. */
static sl_rc take_card_hash(struct pack_buffer *buffer, uint8_t ret[SL_CONTENT_XXH128_BYTES],
                            struct sl_err *err)
{
    struct sl_digests digests;

    sl_digest_set_finish(buffer->card_hash, &digests);
    memcpy(ret, digests.at[SL_HASH_XXH128], SL_CONTENT_XXH128_BYTES);
    return sl_digest_set_start(buffer->card_hash, SL_HASH_BIT(SL_HASH_XXH128), err);
}

/* Compares the pack with a second read of a generated file, such as the report. */
static sl_rc compare_pack_to_generated_file(struct sl_pack_decryptor *decryptor,
                                            struct comparison *c, const struct pack_range *range,
                                            struct sl_err *err)
{
    uint8_t piece[GENERATED_PIECE_BYTES];
    sl_rc rc = SL_OK;

    for (uint64_t done = 0; rc == SL_OK && !c->differs && done < range->bytes;) {
        size_t len =
            range->bytes - done < sizeof piece ? (size_t)(range->bytes - done) : sizeof piece;
        rc = sl_scratch_read(range->generated->content, range->file_offset + done, piece, len, err);
        c->expected = piece;
        c->expected_offset = range->offset + done;
        if (rc == SL_OK)
            rc = sl_pack_decrypt_range(decryptor, c->expected_offset, len,
                                       record_first_plaintext_mismatch, c, err);
        done += len;
    }
    sl_wipe(piece, sizeof piece);
    c->expected = NULL;
    if (rc == SL_OK && c->differs)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("computer-faulty"),
            _("a checksum manifest or report of the roll differs when it is read back: "
              "this computer's memory is faulty"));
    return rc;
}

static sl_rc compare_pack_to_manifest_bytes(struct sl_pack_decryptor *decryptor,
                                            struct comparison *c, const struct pack_range *range,
                                            struct sl_err *err)
{
    c->expected = c->buffer->part->manifest.at;
    c->expected_offset = range->offset;
    SL_TRY(sl_pack_decrypt_range(decryptor, range->offset, range->bytes,
                                 record_first_plaintext_mismatch, c, err));
    return c->differs ? sl_fail_as(err, SL_E_BROKEN, SL_TAG("computer-faulty"),
                                   _("the roll's manifest differs when it is read back: this "
                                     "computer's memory is faulty"))
                      : SL_OK;
}

static sl_rc verify_pack_against_card(struct offload *o, struct pack_buffer *buffer,
                                      struct sl_second_read *second, struct sl_err *err)
{
    SL_AUTO_FREE(pack_decryptor) *decryptor = NULL;
    struct comparison c = { .buffer = buffer };
    uint8_t as_read[SL_CONTENT_XXH128_BYTES] = { 0 }, decrypted[SL_CONTENT_XXH128_BYTES] = { 0 };

    if (buffer->card_hash != NULL)
        SL_TRY(take_card_hash(buffer, as_read, err));
    SL_TRY(choose_shards_to_decode(o, buffer, &c.slices, err));
    SL_TRY(sl_pack_decryptor_for_check(buffer->pack, read_ciphertext_from_shards, &c, &decryptor,
                                       err));
    for (size_t i = 0; i < buffer->ranges.count; i++) {
        const struct pack_range *range = &buffer->ranges.at[i];
        if (range->generated != NULL && range->generated->rescue != NULL)
            continue; /* Recovered data is not compared, to spare a failing card a third read. */
        if (range->generated != NULL)
            SL_TRY(compare_pack_to_generated_file(decryptor, &c, range, err));
        else if (range->path_bytes > 0 && buffer->card_hash != NULL)
            SL_TRY(sl_pack_decrypt_range(decryptor, range->offset, range->bytes,
                                         add_plaintext_to_hash, buffer->card_hash, err));
        else if (range->path_bytes > 0)
            SL_TRY(compare_range_with_card(o, second, decryptor, &c, range, err));
        else
            SL_TRY(compare_pack_to_manifest_bytes(decryptor, &c, range, err));
    }
    if (buffer->card_hash != NULL)
        SL_TRY(take_card_hash(buffer, decrypted, err));
    if (memcmp(as_read, decrypted, sizeof decrypted) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("data from the card changed while it was encrypted: this computer's "
                         "memory is faulty\n"
                         "  do not format the card; try another computer"));
    return sl_pack_verify_padding(decryptor, buffer->content_bytes, err);
}

sl_rc sl_offload_verify_pack_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                                   struct sl_err *err)
{
    struct offload *o = ctx;
    struct pack_buffer *buffer = item;
    struct sl_second_read **second = &o->second_reads[sl_pipeline_worker_index(pipeline)];

    SL_TRY(sl_reporter_check_cancelled(o->args->reporter, err));
    if (!buffer->is_empty) {
        if (*second == NULL && buffer->card_hash == NULL)
            SL_TRY(sl_second_read_new(o->card, second, err));
        sl_rc rc = verify_pack_against_card(o, buffer, *second, err);
        if (rc != SL_OK)
            return sl_note(err, rc, _("checking pack %" PRIu64 " before sending it"),
                           buffer->pack->header.number);
        sl_pack_wipe_key(buffer->pack);
        if (*second != NULL)
            sl_second_read_wipe(*second);
        /* Leave no footage on the stack while this thread waits for the next pack. */
        sl_wipe_stack_deep();
    }
    return sl_pipeline_push(pipeline, buffer, err);
}
