/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks the old packs that may hold a card's files, part by part. Verifies each keeper's shards
 * and its copy of the part's entry, decodes and decrypts k shards, and compares the content with
 * the card by hash. Then selects the files that one common set of keepers holds.
 */
#include <stdlib.h>
#include <string.h>

#include "audit/verify.h"
#include "base/message.h"
#include "pack/pack.h"
#include "restore/restore.h"
#include "reuse/internal.h"

#define OFFLOAD_BYTES (12u << 20) /* at most, of who asks: clips, names and lists of the card */

/* ---- one pack ---- */

struct opening { /* one earlier part */
    struct finding *f;
    const uint32_t *order; /* of what is wanted: that part's, sorted by pack and offset */
    size_t count;
    uint32_t entry; /* who has proved its entry */
    struct sl_journal_session session;
    struct sl_part part;
};

static sl_rc hash_piece(void *who, uint64_t offset, struct sl_view plain, struct sl_err *err)
{
    (void)offset;
    (void)err;
    sl_sha256_put(who, plain);
    return SL_OK;
}

static sl_rc open_pack(const struct opening *o, const struct sl_proved_pack *p,
                       struct sl_slices *slices, struct sl_pack_opener **ret, struct sl_err *err)
{
    struct sl_restore_pack pack = { .vault = o->f->in->vault,
                                    .session = &o->session.explained,
                                    .part = &o->part };

    for (size_t i = 0; i < o->part.pack_count; i++)
        if (o->part.packs[i].number == p->pack)
            pack.named = &o->part.packs[i];
    if (pack.named == NULL) /* MANIFEST-21 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the roll's file list is invalid: it refers to a pack that does not match "
                         "its description"));
    return sl_restore_open(&pack, p->number, p->from, slices, ret, err);
}

/* Where what is wanted of that pack begins; o->count: nowhere. */
static size_t find_pack(const struct opening *o, uint64_t pack)
{
    size_t from = 0, to = o->count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        if (o->f->wanted[o->order[middle]].at.pack < pack)
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

/* A pack that does not open, or holds something else, proves nothing: its files are sent. */
static sl_rc look_into(void *who, const struct sl_proved_pack *p, struct sl_err *err)
{
    const struct opening *o = who;
    SL_AUTO_FREE(pack_opener) *opener = NULL;
    SL_AUTO_FREE(sha256) *hash = NULL;
    struct sl_slices slices;

    SL_TRY(sl_sha256_new(&hash, err));
    if (open_pack(o, p, &slices, &opener, NULL) != SL_OK)
        return SL_OK;
    for (size_t i = find_pack(o, p->pack); i < o->count; i++) {
        struct wanted *w = &o->f->wanted[o->order[i]];
        uint8_t is[SL_SHA256_BYTES];
        if (w->at.pack != p->pack)
            break;
        sl_sha256_restart(hash);
        if (sl_pack_read(opener, w->at.offset, w->at.bytes, hash_piece, hash, NULL) != SL_OK)
            continue;
        sl_sha256_now(hash, is);
        if (memcmp(is, w->sha256, sizeof is) == 0)
            w->proved = p->proved & o->entry;
    }
    return SL_OK;
}

/* ---- one part ---- */

static sl_rc prove_packs(struct opening *o, struct sl_prover *prover, struct sl_err *err)
{
    uint64_t packs[SL_PART_PACKS_MAX + 1];
    size_t count = 0;

    for (size_t i = 0; i < o->count; i++) {
        uint64_t pack = o->f->wanted[o->order[i]].at.pack;
        if (count > 0 && packs[count - 1] == pack)
            continue;
        if (count == sizeof packs / sizeof *packs) /* PART-5: no part has so many */
            return SL_OK;
        packs[count++] = pack;
    }
    return sl_prover_packs(prover, o->session.index, packs, count, look_into, o, err);
}

static bool is_of_locker(const struct sl_part *part, const struct sl_locker_info *locker)
{
    return sl_id_same(&part->locker, &locker->id) && part->epoch == locker->epoch;
}

static sl_rc prove_part(struct opening *o, struct sl_prover *prover, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    struct finding *f = o->f;
    uint32_t part = f->wanted[o->order[0]].at.part;
    struct sl_journal_entry e = { 0 };
    bool found = false;

    SL_TRY(sl_journal_part_of(f->journal, f->parts[part], &e, &found, err));
    if (!found || e.trust != SL_TRUST_YES)
        return SL_OK;
    sl_rc rc = sl_journal_part(f->journal, &e, &body, NULL);
    o->session = sl_session_at(f->journal, e.session);
    SL_TRY(sl_journal_sound(f->journal, err));
    unsigned need = o->session.explained.need;
    if (rc != SL_OK || sl_part_read(sl_buf_view(&body), need, &o->part, NULL) != SL_OK ||
        !is_of_locker(&o->part, &f->in->vault->lockers[f->in->locker]) ||
        need > f->in->vault->need) /* the verdict's margin is for packs of that need */
        return SL_OK;
    o->entry = sl_prover_entry(prover, &e);
    return prove_packs(o, prover, err);
}

/* ---- which files ---- */

/* Who has all of the file. */
static uint32_t who_has(const struct finding *f, const struct sl_earlier_file *file)
{
    uint32_t all = ~f->in->unproved;

    for (size_t i = 0; i < file->count; i++)
        all &= f->wanted[file->first + i].proved;
    return all;
}

/* A roll is as safe as what all its keepers have: so one set has to have all that is referred to,
 * and whatever would leave too few of them is sent. */
static uint32_t choose(struct finding *f, const struct sl_prover *prover)
{
    uint32_t common = ~f->in->unproved;
    size_t kept = 0;

    if (sl_prover_disks(prover, common) <= f->in->vault->need)
        f->file_count = 0;
    for (size_t i = 0; i < f->file_count; i++) {
        uint32_t with = common & who_has(f, &f->files[i]);
        if (with != common && sl_prover_disks(prover, with) <= f->in->vault->need)
            continue;
        common = with;
        f->files[kept++] = f->files[i];
    }
    f->file_count = kept;
    return common;
}

/* ---- all ---- */

static int by_place(const void *a, const void *b, void *who)
{
    const struct finding *f = who;
    const struct sl_earlier_extent *x = &f->wanted[*(const uint32_t *)a].at;
    const struct sl_earlier_extent *y = &f->wanted[*(const uint32_t *)b].at;

    if (x->part != y->part)
        return x->part < y->part ? -1 : 1;
    if (x->pack != y->pack)
        return x->pack < y->pack ? -1 : 1;
    return x->offset < y->offset ? -1 : x->offset > y->offset ? 1 : 0;
}

static uint64_t count_packs(const struct finding *f, const uint32_t *order)
{
    uint64_t count = 0;

    for (size_t i = 0; i < f->wanted_count; i++) {
        const struct sl_earlier_extent *x = &f->wanted[order[i]].at;
        const struct sl_earlier_extent *before = i > 0 ? &f->wanted[order[i - 1]].at : NULL;
        count += before == NULL || before->part != x->part || before->pack != x->pack ? 1 : 0;
    }
    return count;
}

static sl_rc prove_parts(struct finding *f, struct sl_prover *prover, const uint32_t *order,
                         struct sl_err *err)
{
    struct opening *o = calloc(1, sizeof *o);
    sl_rc rc = sl_have(o, err);

    for (size_t from = 0, to = 0; from < f->wanted_count && rc == SL_OK; from = to) {
        while (to < f->wanted_count &&
               f->wanted[order[to]].at.part == f->wanted[order[from]].at.part)
            to++;
        *o = (struct opening){ .f = f, .order = order + from, .count = to - from };
        rc = prove_part(o, prover, err);
    }
    free(o);
    return rc;
}

sl_rc sl_earlier_prove(struct finding *f, uint32_t *proved, struct sl_err *err)
{
    uint32_t *order = calloc(f->wanted_count + 1, sizeof *order);
    struct sl_care_in in = { .os = f->in->os,
                             .voice = f->in->voice,
                             .home = f->in->home,
                             .vault = f->in->vault,
                             .journal = f->journal,
                             .one_thread = f->in->one_thread,
                             .low_memory = f->in->low_memory,
                             .beside = OFFLOAD_BYTES + f->file_count * sizeof *f->files +
                                       f->wanted_count * (sizeof *f->wanted + sizeof *order) };
    SL_AUTO_FREE(prover) *prover = NULL; /* goes before what it borrows */

    SL_TRY(sl_have(order, err));
    for (size_t i = 0; i < f->wanted_count; i++)
        order[i] = (uint32_t)i;
    qsort_r(order, f->wanted_count, sizeof *order, by_place, f);
    sl_rc rc = sl_prover_new(&in, "check", count_packs(f, order), &prover, err);
    if (rc == SL_OK)
        rc = prove_parts(f, prover, order, err);
    free(order);
    SL_TRY(rc);
    *proved = choose(f, prover);
    return SL_OK;
}
