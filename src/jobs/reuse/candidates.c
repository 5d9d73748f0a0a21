/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Indexes the complete files in the locker's earlier rolls that have the same size as a file on the
 * card. It reads the rolls' manifests and joins files that are split across parts. Files beyond the
 * memory limits are omitted.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/restore.h"
#include "reuse/internal.h"

/* ---- what the card has ---- */

static int by_size(const void *a, const void *b)
{
    const struct card_size *x = a, *y = b;

    return x->size < y->size ? -1 : x->size > y->size ? 1 : 0;
}

static void merge_sizes(struct finding *f)
{
    size_t kept = 0;

    if (f->size_count > 0)
        qsort(f->sizes, f->size_count, sizeof *f->sizes, by_size);
    for (size_t i = 0; i < f->size_count; i++) {
        if (kept > 0 && f->sizes[kept - 1].size == f->sizes[i].size)
            f->sizes[kept - 1].files += f->sizes[i].files;
        else
            f->sizes[kept++] = f->sizes[i];
    }
    f->size_count = kept;
}

/* Frames of one length are many: the list is merged when it is full. */
static sl_rc note_size(struct finding *f, void *who, uint64_t number,
                       const struct sl_card_item *item, struct sl_err *err)
{
    void *at = f->sizes;

    (void)who;
    (void)number;
    if (f->size_count == f->files_max)
        merge_sizes(f);
    if (f->size_count == f->files_max)
        return SL_OK;
    SL_TRY(sl_grow(&at, f->size_count, &f->size_room, sizeof *f->sizes, err));
    f->sizes = at;
    f->sizes[f->size_count++] = (struct card_size){ item->stamp.size, 1 };
    return SL_OK;
}

sl_rc sl_earlier_walk(struct finding *f, sl_earlier_each *each, void *who, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item *item = calloc(1, sizeof *item);
    bool more = true;

    SL_TRY(sl_have(item, err));
    sl_rc rc = sl_card_walk_new(f->in->card, &walk, err);
    for (uint64_t i = 0; rc == SL_OK && more; i++) {
        rc = sl_reporter_go_on(f->in->voice, err);
        if (rc == SL_OK)
            rc = sl_card_next(walk, item, &more, err);
        if (rc == SL_OK && more && i >= f->in->first_item && item->type == SL_CARD_FILE &&
            item->stamp.size >= SL_EARLIER_LEAST)
            rc = each(f, who, i, item, err);
    }
    sl_wipe(item, sizeof *item);
    free(item);
    return rc;
}

sl_rc sl_earlier_sizes(struct finding *f, struct sl_err *err)
{
    sl_rc rc = sl_earlier_walk(f, note_size, NULL, err);

    merge_sizes(f);
    return rc;
}

/* ---- what rolls have ---- */

struct building { /* a file whose pieces come part by part */
    struct finding *f;
    struct known file;
    uint64_t until; /* so far */
    bool open;
};

uint64_t sl_earlier_name(struct sl_view path)
{
    uint8_t hash[SL_SHA256_BYTES];
    uint64_t name = 0;

    sl_sha256_of(path, hash);
    memcpy(&name, hash, sizeof name);
    return name;
}

/* Mostly the one that was named last. */
static sl_rc find_part(struct finding *f, const uint8_t entry[SL_SHA256_BYTES], uint32_t *ret,
                       struct sl_err *err)
{
    void *at = f->parts;
    size_t i = f->part_count;

    while (i > 0 && memcmp(f->parts[i - 1], entry, SL_SHA256_BYTES) != 0)
        i--;
    if (i == 0) {
        SL_TRY(sl_grow(&at, f->part_count, &f->part_room, sizeof *f->parts, err));
        f->parts = at;
        i = ++f->part_count;
        memcpy(f->parts[i - 1], entry, SL_SHA256_BYTES);
    }
    *ret = (uint32_t)(i - 1);
    return SL_OK;
}

static sl_rc add_extent(struct finding *f, const struct sl_extent *x, struct sl_err *err)
{
    struct sl_earlier_extent own = { .pack = x->pack,
                                     .offset = (uint32_t)x->offset,
                                     .bytes = (uint32_t)x->bytes }; /* MANIFEST-15 */
    void *at = f->extents;

    SL_TRY(find_part(f, x->entry, &own.part, err));
    SL_TRY(sl_grow(&at, f->extent_count, &f->extent_room, sizeof own, err));
    f->extents = at;
    f->extents[f->extent_count++] = own;
    return SL_OK;
}

static void begin(struct building *b, const struct sl_manifest_line *line)
{
    struct finding *f = b->f;
    struct card_size key = { .size = line->size };

    if (b->open) /* the file before it never came to its end */
        f->extent_count = b->file.first;
    b->open = line->from == 0 && f->known_count < f->files_max && f->size_count > 0 &&
              bsearch(&key, f->sizes, f->size_count, sizeof key, by_size) != NULL;
    b->file =
        (struct known){ .size = line->size,
                        .name = sl_earlier_name((struct sl_view){ line->path, line->path_bytes }),
                        .age = (uint32_t)f->known_count,
                        .first = (uint32_t)f->extent_count };
    b->until = 0;
}

static sl_rc finish(struct building *b, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct finding *f = b->f;
    void *at = f->known;

    SL_TRY(sl_grow(&at, f->known_count, &f->known_room, sizeof *f->known, err));
    f->known = at;
    memcpy(b->file.sha256, line->sha256, sizeof b->file.sha256);
    b->file.count = (uint32_t)(f->extent_count - b->file.first);
    f->known[f->known_count++] = b->file;
    b->open = false;
    return SL_OK;
}

static sl_rc see_line(void *who, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct building *b = who;
    struct finding *f = b->f;

    SL_TRY(sl_reporter_go_on(&f->voice, err));
    if (line->type != SL_MANIFEST_FILE || line->made[0] != '\0')
        return SL_OK;
    if (line->from == 0 || !b->open || b->until != line->from || b->file.size != line->size)
        begin(b, line);
    if (!b->open)
        return SL_OK;
    if (f->extent_count + line->extent_count > f->extents_max) {
        f->extent_count = b->file.first;
        b->open = false;
        return SL_OK;
    }
    for (size_t i = 0; i < line->extent_count; i++)
        SL_TRY(add_extent(f, &line->extents[i], err));
    b->until = line->until;
    return b->until == line->size ? finish(b, line, err) : SL_OK;
}

struct aged { /* a roll */
    int64_t claimed;
    struct sl_id id;
    size_t index;
};

static int newest_first(const void *a, const void *b, void *nobody)
{
    const struct aged *x = a, *y = b;

    (void)nobody;
    if (x->claimed != y->claimed)
        return x->claimed > y->claimed ? -1 : 1;
    return memcmp(x->id.bytes, y->id.bytes, sizeof x->id.bytes);
}

static int by_size_and_name(const void *a, const void *b)
{
    const struct known *x = a, *y = b;

    if (x->size != y->size)
        return x->size < y->size ? -1 : 1;
    if (x->name != y->name)
        return x->name < y->name ? -1 : 1;
    return x->age < y->age ? -1 : x->age > y->age ? 1 : 0;
}

/* One that cannot be read costs what is in it, which is then sent. */
static sl_rc read_roll(struct finding *f, const struct sl_roll *roll, struct sl_err *err)
{
    struct building b = { .f = f };
    struct sl_restore_in in = { .os = f->in->os,
                                .voice = &f->voice,
                                .vault = f->in->vault,
                                .journal = f->journal,
                                .roll = roll,
                                .whole_shards_only = true,
                                .one_thread = f->in->one_thread,
                                .low_memory = f->in->low_memory };
    struct sl_err why = { 0 };

    sl_rc rc = sl_restore_pieces(&in, see_line, &b, &why);
    if (b.open)
        f->extent_count = b.file.first;
    return rc == SL_E_CANCELLED || rc == SL_E_SYSTEM ? sl_fail(err, rc, "%s", why.text) : SL_OK;
}

/* All of the roll is shorter than any file of the card that is looked for. */
static bool is_too_short(const struct finding *f, const struct sl_roll *r)
{
    return r->whole && r->bytes < f->sizes[0].size;
}

sl_rc sl_earlier_known(struct finding *f, struct sl_err *err)
{
    struct sl_journal *j = f->journal;
    SL_AUTO_CLEAR(table) rolls = sl_table_new(j->pager, sizeof(struct aged));

    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll r = sl_roll_at(j, i);
        if (r.locker == f->in->locker && !is_too_short(f, &r))
            SL_TRY(sl_table_add(&rolls, &(struct aged){ r.claimed, r.id, i }, err));
    }
    SL_TRY(sl_table_sort(&rolls, newest_first, NULL, err));
    if (rolls.count > 0) /* what they hold needs the memory */
        sl_journal_make_way(j);
    for (size_t i = 0; i < rolls.count && f->known_count < f->files_max; i++) {
        struct aged next;
        sl_table_get(&rolls, i, &next);
        const struct sl_roll r = sl_roll_at(j, next.index);
        SL_TRY(read_roll(f, &r, err));
    }
    if (f->known_count > 0)
        qsort(f->known, f->known_count, sizeof *f->known, by_size_and_name);
    return sl_journal_sound(j, err);
}
