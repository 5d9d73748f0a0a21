/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and hashes each file of the card whose size occurs in an earlier roll, both as a whole and
 * for each extent of the old packs. Name, size and time never decide a match, and the recorded hash
 * only selects which old packs to check.
 */
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "card/read_first.h"
#include "reuse/internal.h"

#define PIECE_BYTES (1u << 20)

struct matching {
    struct finding *f;
    const struct sl_card_item *item;
    uint64_t number; /* of the item */
    uint8_t *piece;
    struct sl_sha256 *whole, *stretch;
};

static void show(struct finding *f, uint64_t bytes)
{
    struct sl_progress p = { .task = "compare", .all_bytes = f->all };

    f->done += bytes;
    p.done_bytes = f->done < f->all ? f->done : f->all;
    if (f->in->voice->progress != NULL)
        f->in->voice->progress(f->in->voice->who, &p);
}

/* The next `bytes` of the file, into both hashes. */
static sl_rc hash_stretch(struct matching *m, struct sl_reading *reading, uint64_t bytes,
                          struct sl_err *err)
{
    sl_sha256_restart(m->stretch);
    while (bytes > 0) {
        struct iovec to = { m->piece, bytes < PIECE_BYTES ? (size_t)bytes : PIECE_BYTES };
        size_t got = 0;
        SL_TRY(sl_reporter_go_on(m->f->in->voice, err));
        SL_TRY(sl_reading_next(reading, &to, 1, &got, err));
        if (got == 0) /* cannot be: the extents have as many bytes as the file */
            return sl_fail(err, SL_E_BROKEN, _("a file on the card is shorter than expected"));
        sl_sha256_put(m->whole, (struct sl_view){ m->piece, got });
        sl_sha256_put(m->stretch, (struct sl_view){ m->piece, got });
        show(m->f, got);
        bytes -= got;
    }
    return SL_OK;
}

/* Hash the file as it would lie there; the stretches are appended to what is wanted. */
static sl_rc hash_as(struct matching *m, const struct known *k, uint8_t ret[SL_SHA256_BYTES],
                     struct sl_err *err)
{
    SL_AUTO_FREE(reading) *reading = NULL;
    struct finding *f = m->f;

    SL_TRY(sl_reading_open(f->in->card, sl_card_path(m->item), &m->item->stamp, &reading, err));
    sl_sha256_restart(m->whole);
    for (size_t i = 0; i < k->count; i++) {
        void *at = f->wanted;
        SL_TRY(sl_grow(&at, f->wanted_count, &f->wanted_room, sizeof *f->wanted, err));
        f->wanted = at;
        struct wanted *w = &f->wanted[f->wanted_count++];
        *w = (struct wanted){ .at = f->extents[k->first + i] };
        SL_TRY(hash_stretch(m, reading, w->at.bytes, err));
        sl_sha256_now(m->stretch, w->sha256);
    }
    sl_sha256_now(m->whole, ret);
    return SL_OK;
}

/* ---- which of the known ---- */

/* The first of that length, and not of a lesser name; known_count: nothing is so long. */
static size_t find(const struct finding *f, uint64_t size, uint64_t name)
{
    size_t from = 0, to = f->known_count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        const struct known *k = &f->known[middle];
        if (k->size < size || (k->size == size && k->name < name))
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

static bool is_of_size(const struct finding *f, size_t at, uint64_t size)
{
    return at < f->known_count && f->known[at].size == size;
}

/* Whom to try: the newest of that length and name, else any of that length. */
static const struct known *guess(const struct finding *f, const struct sl_card_item *item)
{
    uint64_t name = sl_earlier_name(sl_card_path(item)), size = item->stamp.size;
    size_t at = find(f, size, name), first = find(f, size, 0);

    if (is_of_size(f, at, size) && f->known[at].name == name)
        return &f->known[at];
    return is_of_size(f, first, size) ? &f->known[first] : NULL;
}

/* The newest that has these bytes, by what was recorded. */
static const struct known *with_hash(const struct finding *f, uint64_t size,
                                     const uint8_t sha256[SL_SHA256_BYTES])
{
    const struct known *newest = NULL;

    for (size_t i = find(f, size, 0); is_of_size(f, i, size); i++) {
        const struct known *k = &f->known[i];
        if (memcmp(k->sha256, sha256, SL_SHA256_BYTES) == 0 &&
            (newest == NULL || k->age < newest->age))
            newest = k;
    }
    return newest;
}

/* ---- the card ---- */

static sl_rc add_file(struct matching *m, size_t first, const uint8_t sha256[SL_SHA256_BYTES],
                      struct sl_err *err)
{
    struct finding *f = m->f;
    void *at = f->files;

    SL_TRY(sl_grow(&at, f->file_count, &f->file_room, sizeof *f->files, err));
    f->files = at;
    struct sl_earlier_file *file = &f->files[f->file_count++];
    *file = (struct sl_earlier_file){
        .item = m->number, .stamp = m->item->stamp, .first = first, .count = f->wanted_count - first
    };
    memcpy(file->sha256, sha256, SL_SHA256_BYTES);
    return SL_OK;
}

/* Read as the one that was guessed would lie; where another has these bytes, once more as that. */
static sl_rc match_file(struct finding *f, void *who, uint64_t number,
                        const struct sl_card_item *item, struct sl_err *err)
{
    struct matching *m = who;
    const struct known *k = guess(f, item);
    size_t first = f->wanted_count;
    uint8_t sha256[SL_SHA256_BYTES];

    m->item = item;
    m->number = number;
    for (unsigned tries = 0; tries < 2 && k != NULL; tries++) {
        if (f->file_count == f->files_max || first + k->count > f->extents_max)
            return SL_OK;
        struct sl_err why = { 0 };
        if (hash_as(m, k, sha256, &why) != SL_OK) {
            if (err != NULL)
                *err = why;
            f->wanted_count = first;
            bool passes = sl_card_is_bad_place(&why) && !sl_card_is_gone(f->in->card);
            return passes ? SL_OK : why.rc; /* the reader meets the bad place again */
        }
        if (memcmp(k->sha256, sha256, sizeof sha256) == 0)
            return add_file(m, first, sha256, err);
        f->wanted_count = first;
        k = with_hash(f, k->size, sha256);
    }
    return SL_OK;
}

static uint64_t bytes_to_read(const struct finding *f)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < f->size_count; i++) {
        uint64_t size = f->sizes[i].size;
        if (is_of_size(f, find(f, size, 0), size))
            bytes += size * f->sizes[i].files;
    }
    return bytes;
}

sl_rc sl_earlier_match(struct finding *f, struct sl_err *err)
{
    struct matching m = { .f = f, .piece = sl_pages_new(PIECE_BYTES) };
    sl_rc rc = SL_OK;

    f->all = bytes_to_read(f);
    if (m.piece == NULL)
        rc = sl_fail_memory(err);
    if (rc == SL_OK)
        rc = sl_sha256_new(&m.whole, err);
    if (rc == SL_OK)
        rc = sl_sha256_new(&m.stretch, err);
    if (rc == SL_OK)
        rc = sl_earlier_walk(f, match_file, &m, err);
    if (m.piece != NULL)
        sl_wipe(m.piece, PIECE_BYTES); /* the footage */
    free(m.piece);
    sl_sha256_free(m.whole);
    sl_sha256_free(m.stretch);
    return rc;
}
