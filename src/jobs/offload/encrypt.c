/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Second pipeline stage: encrypts the pack to its locker, computes the parity slices, and writes a
 * header of authentication tags for every shard. After this stage the flight holds no plaintext
 * content.
 *
 * Parity and tags share one pass over the data, which saves a thirtieth of an offload's user CPU
 * time on a Xeon with AVX-512. Encryption has its own pass: combining all three saves under 1%
 * on an AMD EPYC, and an older Xeon is limited by its core, not by memory.
 */
#include "offload/internal.h"

static void lay_slices(const struct offload *o, struct flight *f)
{
    size_t more = 0;

    for (size_t i = 0; i < o->seat_count; i++) {
        uint8_t shard = o->session->session.seats[i].shard;
        if (shard < f->pack->need)
            f->slices[i] = f->pack->payload + (size_t)shard * SL_SLICE_BYTES;
        else
            f->slices[i] = o->lean ? NULL : f->more + SL_SLICE_BYTES * more++;
    }
}

static struct sl_shard_new shard_of(const struct offload *o, const struct flight *f, size_t seat)
{
    return (struct sl_shard_new){ { &o->session->tags, f->pack->head.number,
                                    o->session->session.seats[seat].shard },
                                  f->slices[seat],
                                  f->heads + seat * SL_SHARD_HEAD_BYTES };
}

sl_rc sl_offload_make(void *who, const struct sl_load *l, size_t seat, uint8_t *to,
                      struct sl_err *err)
{
    const struct flight *f = l->memory;
    const struct sl_shard_new shard = shard_of(who, f, seat);

    SL_TRY(sl_shard_again(f->pack->need, f->pack->payload, &shard, to, err));
    return sl_checksum_note(who, seat, SL_OBJECT_FULL, l->number,
                            &(struct sl_view){ to, SL_FULL_BYTES }, 1, err);
}

sl_rc sl_offload_seal(void *job, void *item, struct sl_line *line, struct sl_err *err)
{
    struct offload *o = job;
    struct flight *f = item;
    struct sl_aead **tags = &o->seals[sl_line_worker(line)];
    struct sl_shard_new shards[SL_KEEPERS_MAX];
    uint8_t *more[SL_KEEPERS_MAX];

    if (f->bare)
        return sl_line_pass(line, f, err);
    sl_hashing_wait(o, f->hashed);
    if (*tags == NULL)
        SL_TRY(sl_aead_new(tags, err));
    SL_TRY(sl_pack_seal(f->pack, &o->in->vault->lockers[o->in->locker].recipient, err));
    for (size_t i = 0; i < o->more_count; i++)
        more[i] = f->more + SL_SLICE_BYTES * i;
    lay_slices(o, f);
    sl_show_was_read(o, f);
    for (size_t i = 0; i < o->seat_count; i++)
        shards[i] = shard_of(o, f, i);
    if (o->lean) /* the same window of seats as in check.c */
        SL_TRY(sl_shards_tag(*tags, f->pack->need, f->pack->payload, shards, o->seat_count,
                             f->pack->head.number, err));
    else
        sl_shards_make(*tags, o->code, f->pack->payload, more, shards, o->seat_count);
    return sl_line_pass(line, f, err);
}
