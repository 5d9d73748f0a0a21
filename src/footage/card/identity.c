/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes the identity by which a card is recognised: a hash of its listing and of samples from
 * its largest files. card.h specifies the hashed bytes.
 */
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/internal.h"

struct large { /* one of the largest files so far */
    struct sl_card_stamp stamp;
    size_t path_bytes;
    uint8_t path[SL_PATH_MAX];
};

struct sl_largest { /* the largest first */
    size_t count;
    struct large file[SL_CARD_SAMPLED_FILES];
};

sl_rc sl_largest_new(struct sl_largest **ret, struct sl_err *err)
{
    struct sl_largest *l = calloc(1, sizeof *l);

    if (l == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory for listing the card"));
    *ret = l;
    return SL_OK;
}

void sl_largest_free(struct sl_largest *l)
{
    if (l == NULL)
        return;
    sl_wipe(l, sizeof *l); /* names of the card */
    free(l);
}

/* Equal ones stay in the order of the walk: a newcomer goes behind them. */
void sl_largest_consider(struct sl_largest *l, const struct sl_card_item *item)
{
    size_t place = l->count;

    if (item->type != SL_CARD_FILE || item->stamp.size == 0)
        return;
    while (place > 0 && l->file[place - 1].stamp.size < item->stamp.size)
        place--;
    if (place == SL_CARD_SAMPLED_FILES)
        return;
    if (l->count < SL_CARD_SAMPLED_FILES)
        l->count++;
    memmove(&l->file[place + 1], &l->file[place], (l->count - place - 1) * sizeof *l->file);
    l->file[place].stamp = item->stamp;
    l->file[place].path_bytes = item->path_bytes;
    memcpy(l->file[place].path, item->path, item->path_bytes);
}

static sl_rc put_le(struct sl_buf *to, uint64_t value, size_t bytes, struct sl_err *err)
{
    uint8_t le[8];

    for (size_t i = 0; i < sizeof le; i++)
        le[i] = (uint8_t)(value >> (8 * i));
    return sl_buf_put(to, (struct sl_view){ le, bytes }, err);
}

static sl_rc sample(struct sl_card *card, int fd, const struct large *file, uint64_t at,
                    size_t bytes, struct sl_buf *to, struct sl_err *err)
{
    struct sl_view path = { file->path, file->path_bytes };
    uint8_t content[SL_CARD_SAMPLES * SL_CARD_SAMPLE_BYTES];

    ssize_t got = sl_os_pread_all(card->os, fd, content, bytes, (off_t)at);
    if (got < 0)
        return sl_card_trouble(path, err);
    if ((size_t)got != bytes)
        return sl_card_changed(path, _("the file is shorter than expected"), err);
    sl_card_note_good(card, path, at);
    SL_TRY(put_le(to, path.len, 4, err));
    SL_TRY(sl_buf_put(to, path, err));
    SL_TRY(put_le(to, at, 8, err));
    SL_TRY(put_le(to, bytes, 4, err));
    sl_rc rc = sl_buf_put(to, (struct sl_view){ content, bytes }, err);
    sl_wipe(content, sizeof content);
    return rc;
}

static sl_rc sample_file(struct sl_card *card, const struct large *file, struct sl_buf *to,
                         struct sl_err *err)
{
    struct sl_view path = { file->path, file->path_bytes };
    SL_AUTO_FD fd = { .os = card->os, .fd = -1 };
    uint64_t size = file->stamp.size;

    SL_TRY(sl_card_open_file(card, path, &file->stamp, 0, &fd.fd, err));
    if (size <= SL_CARD_SAMPLES * SL_CARD_SAMPLE_BYTES)
        return sample(card, fd.fd, file, 0, (size_t)size, to, err);
    for (uint64_t i = 0; i < SL_CARD_SAMPLES; i++) {
        uint64_t at = i * (size - SL_CARD_SAMPLE_BYTES) / (SL_CARD_SAMPLES - 1);
        SL_TRY(sample(card, fd.fd, file, at, SL_CARD_SAMPLE_BYTES, to, err));
    }
    return SL_OK;
}

static sl_rc pass_on(const struct sl_err *why, struct sl_err *err)
{
    if (err != NULL)
        *err = *why;
    return why->rc;
}

sl_rc sl_largest_samples(struct sl_card *card, const struct sl_largest *l, struct sl_buf *ret,
                         struct sl_err *err)
{
    struct sl_err why = { 0 };
    size_t bad = 0;

    *ret = sl_buf_upto(SL_CARD_SAMPLED_FILES * SL_CARD_SAMPLES *
                       (SL_CARD_SAMPLE_BYTES + SL_PATH_MAX + 16u));
    for (size_t i = 0; i < l->count; i++) {
        sl_rc rc = sample_file(card, &l->file[i], ret, &why);
        if (rc != SL_OK && !(card->goes_past && sl_card_is_bad_place(&why)))
            return pass_on(&why, err);
        bad += rc != SL_OK ? 1 : 0; /* it goes by what could be read of it */
    }
    return bad > 0 && (card->good == NULL || sl_card_is_gone(card)) ? pass_on(&why, err) : SL_OK;
}

/* ---- what tells a card ---- */

#define QUARTER_S 900

/* Drivers, borders and summer time move all times of a FAT card together, by quarters of an hour.
 * So the first file's time counts within its quarter, and the others from there on. Not every
 * driver of exFAT tells fractions of a second. */
struct knowing {
    struct sl_largest *largest;
    struct sl_sha256 *card, *systems;
    bool has_clock, has_systems;
    int64_t clock_s;
};

static uint64_t within_quarter(int64_t time_s)
{
    return (uint64_t)((time_s % QUARTER_S + QUARTER_S) % QUARTER_S);
}

/* Of folders no time counts: it moves when a system puts something in. */
static void know(struct knowing *k, const struct sl_card_item *item)
{
    struct sl_card_item still = { .type = item->type, .stamp.size = item->stamp.size };
    bool file = item->type == SL_CARD_FILE;
    struct sl_card_told told;

    if (strcmp(item->path, ".") == 0)
        return;
    still.path_bytes = item->path_bytes;
    memcpy(still.path, item->path, item->path_bytes + 1);
    if (file && (item->of_system || !k->has_clock))
        still.stamp.mtime_s = (int64_t)within_quarter(item->stamp.mtime_s);
    else if (file)
        still.stamp.mtime_s = (int64_t)((uint64_t)item->stamp.mtime_s - (uint64_t)k->clock_s);
    k->has_systems |= item->of_system;
    sl_sha256_put(item->of_system ? k->systems : k->card,
                  (struct sl_view){ told.bytes, sl_card_told(&still, 0, &told) });
    if (item->of_system)
        return;
    if (file && !k->has_clock)
        k->clock_s = item->stamp.mtime_s;
    k->has_clock |= file;
    sl_largest_consider(k->largest, item);
}

struct closed { /* what the walk met and may not read */
    uint64_t count;
    char first[SL_CARD_SHOWN_BYTES];
};

/* All of it at once: nobody wants to mend one after the other. The seer has seen every name. */
static sl_rc say_closed(const struct closed *c, struct sl_err *err)
{
    char more[40] = "";

    if (c->count == 0)
        return SL_OK;
    if (c->count > 1)
        (void)snprintf(more, sizeof more, _(" and %ju more"), (uintmax_t)(c->count - 1));
    return sl_fail(err, SL_E_SYSTEM,
                   _("cannot read '%s'%s on the card: permission denied\n"
                     "  mount the card so that you can read all of it, or run the command as the "
                     "owner of its files\n"
                     "  to save the rest, offload with --leave-out for each of these names"),
                   c->first, more);
}

static sl_rc walk_all(struct sl_card *card, struct knowing *knowing, struct closed *closed,
                      const struct sl_card_seer *seer, uint8_t hash[SL_SHA256_BYTES],
                      struct sl_card_totals *totals, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item item;
    bool more = false;

    SL_TRY(sl_card_walk_new(card, &walk, err));
    walk->gathers_closed = closed != NULL;
    for (;;) {
        SL_TRY(sl_card_next(walk, &item, &more, err));
        if (!more)
            break;
        if (item.type == SL_CARD_CLOSED && closed != NULL && closed->count++ == 0)
            (void)sl_card_shown(sl_card_path(&item), closed->first);
        if (knowing != NULL)
            know(knowing, &item);
        if (seer != NULL)
            seer->see(seer->who, &item);
    }
    sl_card_walk_now(walk, hash, totals);
    return SL_OK;
}

sl_rc sl_card_walk_whole(struct sl_card *card, uint8_t hash[SL_SHA256_BYTES],
                         struct sl_card_totals *totals, struct sl_err *err)
{
    return walk_all(card, NULL, NULL, NULL, hash, totals, err);
}

static sl_rc identify(struct sl_card *card, struct knowing *k, const struct sl_card_seer *seer,
                      struct sl_card_identity *id, struct sl_err *err)
{
    static const uint8_t domain[] = "safelight card 2"; /* its NUL counts */
    SL_AUTO_CLEAR(buf) samples = { 0 };
    struct closed closed = { 0 };
    uint8_t known[SL_SHA256_BYTES];

    SL_TRY(walk_all(card, k, &closed, seer, id->walk, &id->totals, err));
    SL_TRY(sl_card_left_met(card, err));
    SL_TRY(say_closed(&closed, err));
    SL_TRY(sl_largest_samples(card, k->largest, &samples, err));
    sl_sha256_now(k->card, known);
    const struct sl_view pieces[] = { { domain, sizeof domain },
                                      { known, sizeof known },
                                      sl_buf_view(&samples) };
    sl_sha256_of_pieces(pieces, 3, id->card);
    if (k->has_systems)
        sl_sha256_now(k->systems, id->systems);
    id->clock_s = k->clock_s;
    return SL_OK;
}

sl_rc sl_card_identify(struct sl_card *card, const struct sl_card_seer *seer,
                       struct sl_card_identity *ret, struct sl_err *err)
{
    SL_AUTO_FREE(largest) *largest = NULL;
    SL_AUTO_FREE(sha256) *what = NULL;
    SL_AUTO_FREE(sha256) *systems = NULL;
    struct sl_card_identity id = { 0 };

    SL_TRY(sl_largest_new(&largest, err));
    assert(largest != NULL);
    SL_TRY(sl_sha256_new(&what, err));
    SL_TRY(sl_sha256_new(&systems, err));
    struct knowing k = { .largest = largest, .card = what, .systems = systems };
    SL_TRY(identify(card, &k, seer, &id, err));
    *ret = id;
    return SL_OK;
}
