/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Third pipeline stage: verifies each pack before it is sent. The pack is decoded from k of its
 * shards (a different k each time), decrypted, and compared with a second read of the card. The
 * pack holds the first read, so one comparison covers both reads and the ciphertext, and data
 * corrupted by a bad reader, bad memory or a bug never reaches a keeper. The pack's key is then
 * wiped.
 *
 * Decoding, decrypting and comparing take each 64 KiB in turn, while it is in the CPU cache.
 */
#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

#define MADE_PIECE (64u << 10)

struct comparing {
    struct flight *flight;
    struct sl_slices slices;
    const uint8_t *want; /* bytes that the content must equal, from `from` on */
    uint64_t from;
    bool differs;
    uint64_t differs_at;
};

static sl_rc fetch(void *who, uint64_t at, size_t len, uint8_t *scratch, struct sl_view *ret,
                   struct sl_err *err)
{
    struct comparing *c = who;

    return sl_slices_view(&c->slices, at, len, scratch, ret, err);
}

static sl_rc compare(void *who, uint64_t offset, struct sl_view plain, struct sl_err *err)
{
    struct comparing *c = who;
    const uint8_t *want = c->want + (offset - c->from);

    (void)err;
    if (!c->differs && memcmp(want, plain.at, plain.len) != 0) {
        size_t i = 0;
        while (want[i] == plain.at[i])
            i++;
        c->differs = true;
        c->differs_at = offset + i;
    }
    return SL_OK;
}

/* Which k seats: a window that moves on by one with every pack, so that over any n packs each
 * shard was decoded from, and each was left out. Where further slices are not kept, sealing has
 * decoded them so, and found the payload: that is what is opened here. */
static sl_rc choose(const struct offload *o, const struct flight *f, struct sl_slices *ret,
                    struct sl_err *err)
{
    unsigned need = f->pack->need;
    const uint8_t *from[SL_NEED_MAX];
    uint8_t have[SL_NEED_MAX];

    assert(need <= SL_NEED_MAX);
    for (unsigned i = 0; i < need; i++) {
        size_t seat = (f->pack->head.number + i) % o->seat_count;
        have[i] = o->lean ? (uint8_t)i : o->session->session.seats[seat].shard;
        from[i] = o->lean ? f->pack->payload + (size_t)i * SL_SLICE_BYTES : f->slices[seat];
    }
    return sl_slices_over(need, have, from, ret, err);
}

static sl_rc say_differs(const struct stretch *s, const struct flight *f, uint64_t at,
                         struct sl_err *err)
{
    char shown[300];
    struct sl_view path = { f->stretches.paths.at + s->path_at, s->path_bytes };

    (void)sl_fail(err, SL_E_BROKEN,
                  _("two reads of '%s' differ at byte %" PRIu64
                    ": the card, the card reader or this computer's memory is faulty\n"
                    "  do not format the card; try another reader or computer"),
                  sl_plain(path, shown, sizeof shown), s->file_offset + at - s->offset);
    return sl_fail_kind(err, SL_E_BROKEN, "card-read");
}

/* Of a file that cannot be read (again) what the first reading gave is kept, and the verdict says
 * so. */
static sl_rc compare_stretch(struct offload *o, struct sl_second *second,
                             struct sl_pack_opener *opener, struct comparing *c,
                             const struct stretch *s, struct sl_err *err)
{
    struct sl_view path = { c->flight->stretches.paths.at + s->path_at, s->path_bytes };
    uint64_t done = 0;

    while (done < s->bytes && !sl_bad_is(o, path)) {
        struct sl_err why = { 0 };
        size_t got = 0;
        if (sl_second_read(second, path, &s->stamp, s->file_offset + done, s->bytes - done,
                           &c->want, &got, &why) != SL_OK)
            return sl_bad_second(o, path, &why, err);
        c->from = s->offset + done;
        SL_TRY(sl_pack_read(opener, c->from, got, compare, c, err));
        if (c->differs)
            return say_differs(s, c->flight, c->differs_at, err);
        done += got;
    }
    return SL_OK;
}

/* The second reading of a text of ours. */
static sl_rc compare_made(struct sl_pack_opener *opener, struct comparing *c,
                          const struct stretch *s, struct sl_err *err)
{
    uint8_t piece[MADE_PIECE];
    sl_rc rc = SL_OK;

    for (uint64_t done = 0; rc == SL_OK && !c->differs && done < s->bytes;) {
        size_t now = s->bytes - done < sizeof piece ? (size_t)(s->bytes - done) : sizeof piece;
        rc = sl_scratch_read(s->made->text, s->file_offset + done, piece, now, err);
        c->want = piece;
        c->from = s->offset + done;
        if (rc == SL_OK)
            rc = sl_pack_read(opener, c->from, now, compare, c, err);
        done += now;
    }
    sl_wipe(piece, sizeof piece);
    c->want = NULL;
    if (rc == SL_OK && c->differs)
        return sl_fail(err, SL_E_BROKEN,
                       _("a checksum manifest or report of the roll differs when it is read back: "
                         "this computer's memory is faulty"));
    return rc;
}

static sl_rc compare_manifest(struct sl_pack_opener *opener, struct comparing *c,
                              const struct stretch *s, struct sl_err *err)
{
    c->want = c->flight->plan->manifest.at;
    c->from = s->offset;
    SL_TRY(sl_pack_read(opener, s->offset, s->bytes, compare, c, err));
    return c->differs ? sl_fail(err, SL_E_BROKEN,
                                _("the roll's manifest differs when it is read back: this "
                                  "computer's memory is faulty"))
                      : SL_OK;
}

static sl_rc check(struct offload *o, struct flight *f, struct sl_second *second,
                   struct sl_err *err)
{
    SL_AUTO_FREE(pack_opener) *opener = NULL;
    struct comparing c = { .flight = f };

    SL_TRY(choose(o, f, &c.slices, err));
    SL_TRY(sl_pack_opener_new(f->pack->need, &f->pack->key, f->pack->nonce, &f->pack->head, fetch,
                              &c, &opener, err));
    for (size_t i = 0; i < f->stretches.count; i++) {
        const struct stretch *s = &f->stretches.at[i];
        if (s->made != NULL && s->made->rescue != NULL)
            continue; /* a dying card is not asked a third time */
        if (s->made != NULL)
            SL_TRY(compare_made(opener, &c, s, err));
        else if (s->path_bytes > 0)
            SL_TRY(compare_stretch(o, second, opener, &c, s, err));
        else
            SL_TRY(compare_manifest(opener, &c, s, err));
    }
    return sl_pack_read_rest(opener, f->content, err);
}

sl_rc sl_offload_check(void *job, void *item, struct sl_line *line, struct sl_err *err)
{
    struct offload *o = job;
    struct flight *f = item;
    struct sl_second **second = &o->seconds[sl_line_worker(line)];

    SL_TRY(sl_reporter_go_on(o->in->voice, err));
    if (!f->bare) {
        if (*second == NULL)
            SL_TRY(sl_second_new(o->card, second, err));
        sl_rc rc = check(o, f, *second, err);
        if (rc != SL_OK)
            return sl_note(err, rc, _("checking pack %" PRIu64 " before sending it"),
                           f->pack->head.number);
        sl_pack_forget(f->pack);
        sl_second_forget(*second);
        sl_wipe_stack_deep(); /* this thread waits for the next pack now */
    }
    return sl_line_pass(line, f, err);
}
