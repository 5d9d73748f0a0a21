/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens packs for the random-access reader, and decrypts them chunk by chunk. A pack's nonce and
 * header are in the part that names it; its name key, tag key and k are in that part's session. If
 * the tags are valid but decryption fails, keepers are left out one at a time, then in pairs, to
 * find those whose shards do not belong to the pack.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"
#include "restore/reader_internal.h"
#include "restore/record_damage.h"

/* ---- the cache of part entries ---- */

/* The caller must hold the reader's mutex. */
static struct reader_part *find_cached_part(struct sl_reader *reader,
                                            const uint8_t entry[SL_SHA256_BYTES])
{
    for (size_t i = 0; i < READER_PARTS; i++) {
        struct reader_part *p = &reader->parts[i];
        if (p->last_used == 0 || memcmp(p->entry, entry, sizeof p->entry) != 0)
            continue;
        p->last_used = ++reader->use_counter;
        return p;
    }
    return NULL;
}

static void clear_part(struct reader_part *p)
{
    sl_buf_clear(&p->body);
    *p = (struct reader_part){ 0 };
}

static void add_part_to_cache(struct sl_reader *reader, const struct reader_part *part)
{
    struct reader_part *oldest = &reader->parts[0];

    for (size_t i = 1; i < READER_PARTS; i++)
        if (reader->parts[i].last_used < oldest->last_used)
            oldest = &reader->parts[i];
    clear_part(oldest);
    *oldest = *part;
    oldest->last_used = ++reader->use_counter;
}

/* The caller must hold `journal_mutex`. */
static sl_rc fetch_part_entry(struct sl_reader *reader, struct reader_part *p, struct sl_err *err)
{
    struct sl_journal_entry e;
    bool found = false;

    SL_TRY(sl_journal_find_part_by_hash(reader->args.journal, p->entry, &e, &found, err));
    if (!found)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("cannot-rebuild"),
            _("this footage was stored with an earlier roll, but no keeper returns that "
              "roll's journal entry, so the footage cannot be located"));
    p->session = sl_journal_session_at(reader->args.journal, e.session);
    p->body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_TRY(sl_journal_decrypt_part(reader->args.journal, &e, &p->body, err));
    return sl_part_read(sl_buf_view(&p->body), p->session.summary.need, &p->part, err);
}

static sl_rc load_part_into_cache(struct sl_reader *reader, const uint8_t entry[SL_SHA256_BYTES],
                                  struct sl_err *err)
{
    struct reader_part *p = calloc(1, sizeof *p);

    SL_TRY(sl_check_alloc(p, err));
    memcpy(p->entry, entry, sizeof p->entry);
    sl_mutex_lock(reader->journal_mutex);
    sl_rc rc = fetch_part_entry(reader, p, err);
    if (rc == SL_OK) {
        sl_mutex_lock(reader->mutex);
        add_part_to_cache(reader, p);
        sl_mutex_unlock(reader->mutex);
    } else {
        clear_part(p);
    }
    sl_mutex_unlock(reader->journal_mutex);
    free(p);
    return rc;
}

/* ---- the table of open packs ---- */

static void reset_pack_slot(struct reader_pack *p)
{
    struct sl_mutex *decrypt_mutex = p->decrypt_mutex;

    sl_pack_decryptor_free(p->decryptor);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        free(p->shard_headers[i]);
    sl_buf_clear(&p->header);
    *p = (struct reader_pack){ .reader = p->reader, .decrypt_mutex = decrypt_mutex };
}

static struct reader_pack *find_cached_pack(struct sl_reader *reader, size_t session,
                                            uint64_t number)
{
    for (size_t i = 0; i < reader->pack_count; i++)
        if (reader->packs[i].session == session && reader->packs[i].ref.number == number)
            return &reader->packs[i];
    return NULL;
}

/* Returns the least recently used slot that has no users, or NULL if all are in use. */
static struct reader_pack *find_unused_pack_slot(struct sl_reader *reader)
{
    struct reader_pack *oldest = NULL;

    for (size_t i = 0; i < reader->pack_count; i++)
        if (reader->packs[i].users == 0 &&
            (oldest == NULL || reader->packs[i].last_used < oldest->last_used))
            oldest = &reader->packs[i];
    return oldest;
}

static sl_rc init_pack_slot(struct reader_pack *p, const struct reader_part *from, uint64_t number,
                            struct sl_err *err)
{
    const struct sl_journal_session *s = &from->session;
    const struct sl_part *part = &from->part;
    const size_t i = sl_part_find_pack(part, number);

    if (i == part->pack_count)
        return sl_fail(err, SL_E_BROKEN,
                       _("the roll's file list is invalid: it refers to a pack that does not match "
                         "its description"));
    bool holds_manifest = part->inline_manifest.len == 0 && i + 1 == part->pack_count;
    p->usable_bytes =
        holds_manifest ? part->manifest_offset : sl_pack_content_bytes(s->summary.need);
    p->header = sl_buf_upto(SL_PART_PACK_HEADER_MAX);
    p->part.packs[0] = sl_part_pack_at(part, i);
    SL_TRY(sl_buf_put(&p->header, p->part.packs[0].header, err));
    p->part.locker = part->locker;
    p->part.epoch = part->epoch;
    p->part.packs[0].header = sl_buf_view(&p->header);
    p->session = s->index + 1;
    p->ref = sl_journal_make_pack_ref(s, number);
    return SL_OK;
}

/* The caller must hold the reader's mutex. *ret stays NULL if the pack's part is not cached. */
static sl_rc try_acquire_pack(struct sl_reader *reader, const struct reader_tree *t,
                              const struct reader_extent *extent, struct reader_pack **ret,
                              struct sl_err *err)
{
    const struct reader_part *part = find_cached_part(reader, t->files->parts[extent->part]);
    struct reader_pack *pack = NULL;

    if (part == NULL)
        return SL_OK;
    if (sl_vault_find_locker_by_id(reader->args.vault, &part->part.locker, part->part.epoch) !=
        t->roll.locker)
        return sl_fail(err, SL_E_BROKEN,
                       _("the roll's file list is invalid: it refers to data in another locker"));
    const size_t session = part->session.index + 1;
    while ((pack = find_cached_pack(reader, session, extent->pack)) == NULL &&
           (pack = find_unused_pack_slot(reader)) == NULL) {
        SL_TRY(sl_reporter_check_cancelled(reader->args.reporter, err));
        sl_mutex_wait(reader->mutex, READER_POLL_MS);
        part = find_cached_part(reader, t->files->parts[extent->part]);
        if (part == NULL)
            return SL_OK;
    }
    if (pack->session != session || pack->ref.number != extent->pack) {
        reset_pack_slot(pack);
        sl_rc rc = init_pack_slot(pack, part, extent->pack, err);
        if (rc != SL_OK) {
            reset_pack_slot(pack);
            return rc;
        }
    }
    /* An extent must be within the pack's file data (MANIFEST-15, MANIFEST-21). */
    if (extent->offset > pack->usable_bytes || extent->bytes > pack->usable_bytes - extent->offset)
        return sl_fail(err, SL_E_BROKEN,
                       _("the roll's file list is invalid: it refers to a pack that does not match "
                         "its description"));
    pack->users++;
    pack->last_used = ++reader->use_counter;
    *ret = pack;
    return SL_OK;
}

sl_rc sl_reader_acquire_pack(struct sl_reader *reader, const struct reader_tree *t,
                             const struct reader_extent *extent, struct reader_pack **ret,
                             struct sl_err *err)
{
    *ret = NULL;
    for (;;) {
        sl_mutex_lock(reader->mutex);
        sl_rc rc = try_acquire_pack(reader, t, extent, ret, err);
        sl_mutex_unlock(reader->mutex);
        if (rc != SL_OK || *ret != NULL)
            return rc;
        SL_TRY(load_part_into_cache(reader, t->files->parts[extent->part], err));
    }
}

void sl_reader_release_pack(struct sl_reader *reader, struct reader_pack *p)
{
    sl_mutex_lock(reader->mutex);
    p->users--;
    sl_mutex_unlock(reader->mutex);
}

/* ---- fetching and decrypting a range of a pack ---- */

static void prefetch_payload_range(struct sl_reader *reader, struct reader_pack *p, uint64_t at,
                                   uint64_t until)
{
    while (at < until) {
        uint64_t slice = at / SL_SLICE_BYTES, from = at % SL_SLICE_BYTES;
        uint64_t end = until - slice * SL_SLICE_BYTES;
        end = end < SL_SLICE_BYTES ? end : SL_SLICE_BYTES;
        sl_reader_prefetch_leaves(reader, p, (unsigned)slice, (unsigned)(from / SL_LEAF_BYTES),
                                  (unsigned)((end - 1) / SL_LEAF_BYTES));
        at = slice * SL_SLICE_BYTES + end;
    }
}

void sl_reader_prefetch_range(struct sl_reader *reader, struct reader_pack *p, uint64_t from,
                              uint64_t until)
{
    uint64_t first = (from + SL_PACK_HEADER_BYTES) / SL_AGE_CHUNK_BYTES;
    uint64_t end = (until + SL_PACK_HEADER_BYTES - 1) / SL_AGE_CHUNK_BYTES + 1;
    uint64_t payload_bytes = p->ref.session.need * (uint64_t)SL_SLICE_BYTES;

    sl_mutex_lock(reader->mutex);
    /* The first encrypted chunk is needed once, because its header identifies the pack. */
    if (!__atomic_load_n(&p->header_verified, __ATOMIC_RELAXED))
        prefetch_payload_range(reader, p, 0, SL_AGE_ENCRYPTED_CHUNK_BYTES);
    end *= SL_AGE_ENCRYPTED_CHUNK_BYTES;
    prefetch_payload_range(reader, p, first * SL_AGE_ENCRYPTED_CHUNK_BYTES,
                           end < payload_bytes ? end : payload_bytes);
    sl_mutex_unlock(reader->mutex);
}

static sl_rc read_payload_from_cache(void *ctx, uint64_t at, size_t len, uint8_t *scratch,
                                     struct sl_view *ret, struct sl_err *err)
{
    struct reader_pack *p = ctx;
    sl_rc rc = sl_reader_read_pack_ciphertext(p->reader, p, at, len, scratch, err);

    p->fetch_failed |= rc != SL_OK;
    *ret = (struct sl_view){ scratch, len };
    return rc;
}

static sl_rc decrypt_pack_range(struct sl_reader *reader, struct reader_pack *p, uint64_t offset,
                                size_t bytes, uint8_t *to, struct sl_err *err)
{
    const struct sl_restore_pack description = { reader->args.vault, &p->ref.session, &p->part,
                                                 &p->part.packs[0] };

    p->fetch_failed = false;
    if (p->decryptor == NULL)
        SL_TRY(
            sl_restore_new_decryptor(&description, read_payload_from_cache, p, &p->decryptor, err));
    __atomic_store_n(&p->header_verified, true, __ATOMIC_RELAXED);
    return sl_pack_decrypt_into(p->decryptor, offset, bytes, to, err);
}

/* ---- packs that do not decrypt although every tag is valid ---- */

static void set_excluded_keepers(struct sl_reader *reader, struct reader_pack *p,
                                 uint32_t keeper_mask)
{
    sl_mutex_lock(reader->mutex);
    p->excluded_mask = keeper_mask;
    sl_mutex_unlock(reader->mutex);
    sl_reader_evict_pack_leaves(reader, p);
}

static sl_rc retry_decrypt_excluding_keepers(struct sl_reader *reader, struct reader_pack *p,
                                             uint64_t offset, size_t bytes, uint8_t *to,
                                             struct sl_err *err)
{
    size_t count = reader->args.vault->keeper_count;

    /* Distance 0 excludes single keepers, and the other distances exclude pairs. */
    for (size_t distance = 0; distance < count; distance++) {
        for (size_t i = 0; i + distance < count; i++) {
            SL_TRY(sl_reporter_check_cancelled(reader->args.reporter, err));
            set_excluded_keepers(reader, p, 1u << i | 1u << (i + distance));
            if (decrypt_pack_range(reader, p, offset, bytes, to, NULL) != SL_OK)
                continue;
            sl_mutex_lock(reader->mutex);
            sl_reader_distrust_forging_keeper(reader, (unsigned)i);
            if (distance > 0)
                sl_reader_distrust_forging_keeper(reader, (unsigned)(i + distance));
            sl_mutex_unlock(reader->mutex);
            /* Success without a keeper does not prove that it lied. So the pack is recorded as
             * disputed, and no keeper is recorded as a forger. */
            sl_restore_record_disputed_pack(reader->args.journal, &p->ref);
            return SL_OK;
        }
    }
    set_excluded_keepers(reader, p, 0);
    p->undecryptable = true;
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("cannot-rebuild"),
                      _("pack %ju of the footage is damaged: it cannot be decrypted from any "
                        "combination of its shards; run: safelight repair"),
                      (uintmax_t)p->ref.number);
}

sl_rc sl_reader_read_pack_range(struct sl_reader *reader, struct reader_pack *p, uint64_t offset,
                                size_t bytes, uint8_t *to, struct sl_err *err)
{
    sl_mutex_lock(p->decrypt_mutex);
    sl_rc rc = decrypt_pack_range(reader, p, offset, bytes, to, err);
    if (rc == SL_E_BROKEN && !p->fetch_failed && !p->undecryptable)
        rc = retry_decrypt_excluding_keepers(reader, p, offset, bytes, to, err);
    sl_mutex_unlock(p->decrypt_mutex);
    return rc;
}

/* ---- creating and freeing the slots for open packs ---- */

sl_rc sl_reader_init_pack_slots(struct sl_reader *reader, struct sl_err *err)
{

    size_t max_packs = reader->args.low_memory ? READER_PACKS_LOW : READER_PACKS;
    for (; reader->pack_count < max_packs; reader->pack_count++) {
        reader->packs[reader->pack_count].reader = reader;
        SL_TRY(sl_mutex_new(&reader->packs[reader->pack_count].decrypt_mutex, err));
    }
    return SL_OK;
}

void sl_reader_free_pack_state(struct sl_reader *reader)
{
    for (size_t i = 0; i < reader->pack_count; i++) {
        reset_pack_slot(&reader->packs[i]);
        sl_mutex_free(reader->packs[i].decrypt_mutex);
    }
    for (size_t i = 0; i < READER_PARTS; i++)
        clear_part(&reader->parts[i]);
}
