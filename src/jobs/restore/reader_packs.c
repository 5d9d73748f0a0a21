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

/* ---- parts ---- */

/* With the gate held. */
static struct look_part *find_part(struct sl_looking *l, const uint8_t entry[SL_SHA256_BYTES])
{
    for (size_t i = 0; i < LOOK_PARTS; i++) {
        struct look_part *p = &l->parts[i];
        if (p->used == 0 || memcmp(p->entry, entry, sizeof p->entry) != 0)
            continue;
        p->used = ++l->clock;
        return p;
    }
    return NULL;
}

static void clear_part(struct look_part *p)
{
    sl_buf_clear(&p->body);
    *p = (struct look_part){ 0 };
}

static void keep_part(struct sl_looking *l, const struct look_part *part)
{
    struct look_part *oldest = &l->parts[0];

    for (size_t i = 1; i < LOOK_PARTS; i++)
        if (l->parts[i].used < oldest->used)
            oldest = &l->parts[i];
    clear_part(oldest);
    *oldest = *part;
    oldest->used = ++l->clock;
}

/* With the journal's gate held. */
static sl_rc ask_part(struct sl_looking *l, struct look_part *p, struct sl_err *err)
{
    struct sl_journal_entry e;
    bool found = false;

    SL_TRY(sl_journal_part_of(l->in.journal, p->entry, &e, &found, err));
    if (!found)
        return sl_fail(err, SL_E_BROKEN,
                       _("this footage was stored with an earlier roll, but no keeper returns that "
                         "roll's journal entry, so the footage cannot be located"));
    p->session = sl_session_at(l->in.journal, e.session);
    p->body = sl_buf_upto(SL_SLIP_BYTES);
    SL_TRY(sl_journal_part(l->in.journal, &e, &p->body, err));
    return sl_part_read(sl_buf_view(&p->body), p->session.explained.need, &p->part, err);
}

/* Into l->parts, unless it is there. */
static sl_rc open_part(struct sl_looking *l, const uint8_t entry[SL_SHA256_BYTES],
                       struct sl_err *err)
{
    struct look_part *p = calloc(1, sizeof *p);

    SL_TRY(sl_have(p, err));
    memcpy(p->entry, entry, sizeof p->entry);
    sl_gate_lock(l->journal);
    sl_rc rc = ask_part(l, p, err);
    if (rc == SL_OK) {
        sl_gate_lock(l->gate);
        keep_part(l, p);
        sl_gate_unlock(l->gate);
    } else {
        clear_part(p);
    }
    sl_gate_unlock(l->journal);
    free(p);
    return rc;
}

/* ---- packs ---- */

static void close_pack(struct look_pack *p)
{
    struct sl_gate *mine = p->mine;

    sl_pack_opener_free(p->opener);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        free(p->heads[i]);
    sl_buf_clear(&p->header);
    *p = (struct look_pack){ .l = p->l, .mine = mine };
}

static struct look_pack *find_pack(struct sl_looking *l, size_t session, uint64_t number)
{
    for (size_t i = 0; i < l->pack_count; i++)
        if (l->packs[i].session == session && l->packs[i].at.number == number)
            return &l->packs[i];
    return NULL;
}

/* Where nobody reads; the oldest. NULL: everywhere. */
static struct look_pack *find_free(struct sl_looking *l)
{
    struct look_pack *oldest = NULL;

    for (size_t i = 0; i < l->pack_count; i++)
        if (l->packs[i].users == 0 && (oldest == NULL || l->packs[i].used < oldest->used))
            oldest = &l->packs[i];
    return oldest;
}

static sl_rc describe(struct look_pack *p, const struct look_part *from, uint64_t number,
                      struct sl_err *err)
{
    const struct sl_journal_session *s = &from->session;
    const struct sl_part *part = &from->part;
    size_t i = 0;

    while (i < part->pack_count && part->packs[i].number != number)
        i++;
    if (i == part->pack_count)
        return sl_fail(err, SL_E_BROKEN,
                       _("the roll's file list is invalid: it refers to a pack that does not match "
                         "its description"));
    bool holds_manifest = part->inline_manifest.len == 0 && i + 1 == part->pack_count;
    p->room = holds_manifest ? part->manifest_offset : sl_pack_content_bytes(s->explained.need);
    p->header = sl_buf_upto(SL_PART_PACK_HEADER_MAX);
    SL_TRY(sl_buf_put(&p->header, part->packs[i].header, err));
    p->part.locker = part->locker;
    p->part.epoch = part->epoch;
    p->part.packs[0] = part->packs[i];
    p->part.packs[0].header = sl_buf_view(&p->header);
    p->session = s->index + 1;
    p->at = sl_session_pack(s, number);
    return SL_OK;
}

/* With the gate held. *ret stays NULL where the part is not open. */
static sl_rc take_pack(struct sl_looking *l, const struct look_tree *t, const struct look_piece *p,
                       struct look_pack **ret, struct sl_err *err)
{
    const struct look_part *part = find_part(l, t->files->parts[p->part]);
    struct look_pack *pack = NULL;

    if (part == NULL)
        return SL_OK;
    if (sl_vault_locker_of(l->in.vault, &part->part.locker, part->part.epoch) != t->roll.locker)
        return sl_fail(err, SL_E_BROKEN,
                       _("the roll's file list is invalid: it refers to data in another locker"));
    const size_t session = part->session.index + 1;
    while ((pack = find_pack(l, session, p->pack)) == NULL && (pack = find_free(l)) == NULL) {
        SL_TRY(sl_reporter_go_on(l->in.voice, err));
        sl_gate_wait(l->gate, LOOK_TICK_MS);
        part = find_part(l, t->files->parts[p->part]);
        if (part == NULL)
            return SL_OK;
    }
    if (pack->session != session || pack->at.number != p->pack) {
        close_pack(pack);
        sl_rc rc = describe(pack, part, p->pack, err);
        if (rc != SL_OK) {
            close_pack(pack);
            return rc;
        }
    }
    if (p->offset > pack->room || p->bytes > pack->room - p->offset) /* MANIFEST-15, MANIFEST-21 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the roll's file list is invalid: it refers to a pack that does not match "
                         "its description"));
    pack->users++;
    pack->used = ++l->clock;
    *ret = pack;
    return SL_OK;
}

sl_rc sl_look_pack(struct sl_looking *l, const struct look_tree *t, const struct look_piece *p,
                   struct look_pack **ret, struct sl_err *err)
{
    *ret = NULL;
    for (;;) {
        sl_gate_lock(l->gate);
        sl_rc rc = take_pack(l, t, p, ret, err);
        sl_gate_unlock(l->gate);
        if (rc != SL_OK || *ret != NULL)
            return rc;
        SL_TRY(open_part(l, t->files->parts[p->part], err));
    }
}

void sl_look_pack_leave(struct sl_looking *l, struct look_pack *p)
{
    sl_gate_lock(l->gate);
    p->users--;
    sl_gate_unlock(l->gate);
}

/* ---- the payload ---- */

static void want_payload(struct sl_looking *l, struct look_pack *p, uint64_t at, uint64_t until)
{
    while (at < until) {
        uint64_t slice = at / SL_SLICE_BYTES, from = at % SL_SLICE_BYTES;
        uint64_t end = until - slice * SL_SLICE_BYTES;
        end = end < SL_SLICE_BYTES ? end : SL_SLICE_BYTES;
        sl_look_leaves_want(l, p, (unsigned)slice, (unsigned)(from / SL_LEAF_BYTES),
                            (unsigned)((end - 1) / SL_LEAF_BYTES));
        at = slice * SL_SLICE_BYTES + end;
    }
}

void sl_look_pack_want(struct sl_looking *l, struct look_pack *p, uint64_t from, uint64_t until)
{
    uint64_t first = (from + SL_PACK_HEAD_BYTES) / SL_AGE_CHUNK_BYTES;
    uint64_t end = (until + SL_PACK_HEAD_BYTES - 1) / SL_AGE_CHUNK_BYTES + 1;
    uint64_t all = p->at.session.need * (uint64_t)SL_SLICE_BYTES;

    sl_gate_lock(l->gate);
    if (!__atomic_load_n(&p->known, __ATOMIC_RELAXED)) /* chunk 0 says which pack it is */
        want_payload(l, p, 0, SL_AGE_SEALED_CHUNK);
    end *= SL_AGE_SEALED_CHUNK;
    want_payload(l, p, first * SL_AGE_SEALED_CHUNK, end < all ? end : all);
    sl_gate_unlock(l->gate);
}

static sl_rc from_leaves(void *who, uint64_t at, size_t len, uint8_t *scratch, struct sl_view *ret,
                         struct sl_err *err)
{
    struct look_pack *p = who;
    sl_rc rc = sl_look_payload(p->l, p, at, len, scratch, err);

    p->starved |= rc != SL_OK;
    *ret = (struct sl_view){ scratch, len };
    return rc;
}

static sl_rc open_chunks(struct sl_looking *l, struct look_pack *p, uint64_t offset, size_t bytes,
                         uint8_t *to, struct sl_err *err)
{
    const struct sl_restore_pack named = { l->in.vault, &p->at.session, &p->part,
                                           &p->part.packs[0] };

    p->starved = false;
    if (p->opener == NULL)
        SL_TRY(sl_restore_opener(&named, from_leaves, p, &p->opener, err));
    __atomic_store_n(&p->known, true, __ATOMIC_RELAXED);
    return sl_pack_read_into(p->opener, offset, bytes, to, err);
}

/* ---- every tag is right, and it does not open ---- */

static void avoid(struct sl_looking *l, struct look_pack *p, uint32_t places)
{
    sl_gate_lock(l->gate);
    p->avoided = places;
    sl_gate_unlock(l->gate);
    sl_look_leaves_drop(l, p);
}

static sl_rc search(struct sl_looking *l, struct look_pack *p, uint64_t offset, size_t bytes,
                    uint8_t *to, struct sl_err *err)
{
    size_t count = l->in.vault->keeper_count;

    for (size_t apart = 0; apart < count; apart++) { /* 0: one alone */
        for (size_t i = 0; i + apart < count; i++) {
            SL_TRY(sl_reporter_go_on(l->in.voice, err));
            avoid(l, p, 1u << i | 1u << (i + apart));
            if (open_chunks(l, p, offset, bytes, to, NULL) != SL_OK)
                continue;
            sl_gate_lock(l->gate);
            sl_look_misfit(l, (unsigned)i);
            if (apart > 0)
                sl_look_misfit(l, (unsigned)(i + apart));
            sl_gate_unlock(l->gate);
            /* Leaving a keeper out does not prove that it lies, so nobody is recorded for it. */
            sl_restore_record_disputed(l->in.journal, &p->at);
            return SL_OK;
        }
    }
    avoid(l, p, 0);
    p->hopeless = true;
    return sl_fail(err, SL_E_BROKEN,
                   _("pack %ju of the footage is damaged: it cannot be decrypted from any "
                     "combination of its shards; run: safelight repair"),
                   (uintmax_t)p->at.number);
}

sl_rc sl_look_pack_read(struct sl_looking *l, struct look_pack *p, uint64_t offset, size_t bytes,
                        uint8_t *to, struct sl_err *err)
{
    sl_gate_lock(p->mine);
    sl_rc rc = open_chunks(l, p, offset, bytes, to, err);
    if (rc == SL_E_BROKEN && !p->starved && !p->hopeless)
        rc = search(l, p, offset, bytes, to, err);
    sl_gate_unlock(p->mine);
    return rc;
}

/* ---- beginning and end ---- */

sl_rc sl_look_packs_start(struct sl_looking *l, struct sl_err *err)
{

    size_t most = l->in.low_memory ? LOOK_PACKS_LOW : LOOK_PACKS;
    for (; l->pack_count < most; l->pack_count++) {
        l->packs[l->pack_count].l = l;
        SL_TRY(sl_gate_new(&l->packs[l->pack_count].mine, err));
    }
    return SL_OK;
}

void sl_look_packs_end(struct sl_looking *l)
{
    for (size_t i = 0; i < l->pack_count; i++) {
        close_pack(&l->packs[i]);
        sl_gate_free(l->packs[i].mine);
    }
    for (size_t i = 0; i < LOOK_PARTS; i++)
        clear_part(&l->parts[i]);
}
