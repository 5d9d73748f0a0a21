/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Paged byte arrays that spill to a temporary file. Pages are evicted with the clock algorithm. The
 * pager tracks the pages of an array's first MiB directly. Each further MiB has an index page,
 * which can itself be spilled once none of its pages is in memory, so a spilled GiB leaves 28 KiB
 * in memory.
 */
#include "base/paged.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"

#define PAGE SL_ASIDE_PAGE_BYTES

struct slot {            /* where a page is */
    uint64_t stamp : 62; /* of what lies aside; 0: nothing does, and it began as zeroes */
    bool used : 1, changed : 1;
    struct sl_frame *frame; /* NULL: it is not in memory */
};

#define SLOTS (PAGE / sizeof(struct slot)) /* of an index; as many pages need none */

struct sl_page {
    struct slot slot;
    uint32_t place; /* in the file; the pages of an index lie behind it */
    uint32_t next;  /* in its chain of unused ones */
};

struct sl_frame {
    struct sl_frame *index; /* that has its slot; NULL: the pager has */
    uint32_t slot;          /* its number there */
    uint32_t number;        /* among the frames */
    uint32_t pages;         /* of an index: so many of its own are in memory, or about to be */
    union {
        uint8_t bytes[PAGE];
        struct slot slots[SLOTS];
    };
};

static void begin_turn(const struct sl_pager *p)
{
    if (p->turns != NULL)
        p->turns->begin(p->turns->who);
}

static void end_turn(const struct sl_pager *p)
{
    if (p->turns != NULL)
        p->turns->end(p->turns->who);
}

sl_rc sl_pager_sound(const struct sl_pager *p, struct sl_err *err)
{
    begin_turn(p);
    const sl_rc rc = p->failed.rc;
    end_turn(p);
    return rc == SL_OK ? SL_OK : sl_fail(err, rc, "%s", p->failed.text);
}

/* ---- pages go ---- */

static struct slot *slot_of(const struct sl_pager *p, const struct sl_frame *f)
{
    return f->index != NULL ? &f->index->slots[f->slot] : &p->pages[f->slot].slot;
}

static uint32_t place_of(const struct sl_pager *p, const struct sl_frame *f)
{
    return f->index != NULL ? p->pages[f->index->slot].place + 1 + f->slot
                            : p->pages[f->slot].place;
}

static size_t held_most(const struct sl_pager *p)
{
    return p->held_most > 0 ? p->held_most : SL_PAGER_HELD_BYTES / PAGE;
}

static void empty_frame(struct sl_pager *p, const struct sl_frame *f)
{
    struct slot *s = slot_of(p, f);

    *s = (struct slot){ .stamp = s->stamp };
    if (f->index != NULL)
        f->index->pages--;
}

static void drop_frame(struct sl_pager *p, struct sl_frame *gone)
{
    struct sl_frame *last = p->frames[--p->frame_count];

    p->frames[gone->number] = last;
    last->number = gone->number;
    explicit_bzero(gone, sizeof *gone);
    free(gone);
}

/* False: there is no room for what the frame holds. */
static bool put_aside(struct sl_pager *p, const struct sl_frame *f)
{
    struct slot *s = slot_of(p, f);
    uint64_t stamp = 0;

    if (s->changed) {
        p->full = (p->file == NULL && p->aside->open(p->aside->who, &p->file, NULL) != SL_OK) ||
                  p->aside->put_page(p->file, place_of(p, f), f->bytes, &stamp, NULL) != SL_OK;
        if (p->full)
            return false;
        s->stamp = stamp & (UINT64_MAX >> 2);
        if (f->index != NULL)
            slot_of(p, f->index)->changed = true;
    }
    empty_frame(p, f);
    return true;
}

/* The frame under the hand, emptied. NULL: none can be. */
static struct sl_frame *make_way(struct sl_pager *p)
{
    for (size_t steps = 0; steps <= 2 * p->frame_count; steps++) {
        p->hand = (p->hand + 1) % p->frame_count;
        struct sl_frame *f = p->frames[p->hand];
        struct slot *s = slot_of(p, f);
        if (!s->used && f->pages == 0)
            return put_aside(p, f) ? f : NULL;
        s->used = false;
    }
    return NULL;
}

/* Not only some: what is left of them would keep the heap's own pages from the system. */
void sl_pager_shrink(struct sl_pager *p, size_t most)
{
    begin_turn(p);
    p->held_most = most < held_most(p) ? most : held_most(p);
    const bool goes = p->aside != NULL && p->failed.rc == SL_OK && p->frame_count > held_most(p);
    for (unsigned round = 0; goes && round < 2; round++) /* pages, then their indices */
        for (size_t i = p->frame_count; i > 0 && !p->full; i--)
            if (p->frames[i - 1]->pages == 0 && put_aside(p, p->frames[i - 1]))
                drop_frame(p, p->frames[i - 1]);
    end_turn(p);
}

size_t sl_pager_memory(const struct sl_pager *p)
{
    begin_turn(p);
    const size_t frames =
        p->file != NULL && p->frame_count < held_most(p) ? held_most(p) : p->frame_count;
    end_turn(p);
    return frames * sizeof(struct sl_frame);
}

void sl_pager_clear(struct sl_pager *p)
{
    while (p->frame_count > 0)
        drop_frame(p, p->frames[p->frame_count - 1]);
    free(p->frames);
    free(p->pages);
    if (p->file != NULL)
        p->aside->close(p->file);
    *p = (struct sl_pager){ .aside = p->aside, .held_most = p->held_most };
}

/* ---- pages come ---- */

static sl_rc find_frame(struct sl_pager *p, struct sl_frame **ret, struct sl_err *err)
{
    const bool tight = p->aside != NULL && !p->full && p->frame_count >= held_most(p);
    struct sl_frame *f = tight ? make_way(p) : NULL;
    void *at = p->frames;

    if (f == NULL) {
        SL_TRY(sl_grow(&at, p->frame_count, &p->frame_room, sizeof(struct sl_frame *), err));
        p->frames = at;
        f = malloc(sizeof *f);
        SL_TRY(sl_have(f, err));
        f->number = (uint32_t)p->frame_count;
        p->frames[p->frame_count++] = f;
    }
    *ret = f;
    return SL_OK;
}

static sl_rc bring(struct sl_pager *p, struct sl_frame *index, uint32_t slot, struct sl_err *err)
{
    struct sl_frame *f = NULL;

    if (index != NULL)
        index->pages++;
    SL_TRY(find_frame(p, &f, err));
    f->index = index;
    f->slot = slot;
    f->pages = 0;
    struct slot *s = slot_of(p, f);
    s->frame = f;
    sl_rc rc = SL_OK;
    if (s->stamp != 0)
        rc = p->aside->read_page(p->file, place_of(p, f), s->stamp, f->bytes, err);
    if (s->stamp == 0 || rc != SL_OK)
        memset(f->bytes, 0, sizeof f->bytes);
    return rc;
}

/* Of a page that is in memory now. NULL: the pager is not sound. */
static struct slot *reach_page(const struct sl_paged *b, size_t page)
{
    struct sl_pager *p = b->pager;
    const uint32_t number = b->pages[page < SLOTS ? page : SLOTS - 1 + page / SLOTS];
    struct slot *s = &p->pages[number].slot;

    if (s->frame == NULL && bring(p, NULL, number, &p->failed) != SL_OK)
        return NULL;
    if (page < SLOTS)
        return s;
    struct sl_frame *index = s->frame;
    assert(index != NULL);
    s = &index->slots[page % SLOTS];
    return s->frame != NULL || bring(p, index, page % SLOTS, &p->failed) == SL_OK ? s : NULL;
}

/* The byte at `at`, until the next call, and how many of `count` stand with it. NULL: not sound. */
static inline uint8_t *reach(const struct sl_paged *b, size_t at, size_t count, bool changes,
                             size_t *ret)
{
    if (b->pager->failed.rc != SL_OK)
        return NULL;
    assert(count <= b->len && at <= b->len - count);
    struct slot *s = reach_page(b, at / PAGE);
    if (s == NULL)
        return NULL;
    if (!s->used || (changes && !s->changed)) {
        s->used = true;
        s->changed |= changes;
    }
    *ret = count < PAGE - at % PAGE ? count : PAGE - at % PAGE;
    return s->frame->bytes + at % PAGE;
}

/* ---- whose they are ---- */

static size_t bytes_in(size_t pages)
{
    return (pages <= SLOTS ? pages : (pages - SLOTS + 1) * SLOTS) * PAGE;
}

static sl_rc add_page(struct sl_paged *b, struct sl_err *err)
{
    struct sl_pager *p = b->pager;
    const bool index = b->count >= SLOTS;
    void *own = b->pages, *all = p->pages;

    SL_TRY(sl_grow(&own, b->count, &b->room, sizeof *b->pages, err));
    b->pages = own;
    if (p->unused[index] == 0) {
        if (p->places > UINT32_MAX - 1 - SLOTS) /* 16 TiB */
            return sl_fail_memory(err);
        SL_TRY(sl_grow(&all, p->page_count, &p->page_room, sizeof *p->pages, err));
        p->pages = all;
        p->pages[p->page_count++] = (struct sl_page){ .place = p->places };
        p->places += index ? 1 + (uint32_t)SLOTS : 1;
        p->unused[index] = (uint32_t)p->page_count;
    }
    b->pages[b->count++] = p->unused[index] - 1;
    p->unused[index] = p->pages[p->unused[index] - 1].next;
    return SL_OK;
}

static void give_back(struct sl_pager *p, uint32_t number, bool index)
{
    struct sl_page *page = &p->pages[number];
    struct sl_frame *f = page->slot.frame;

    for (size_t i = 0; index && f != NULL && i < SLOTS; i++)
        if (f->slots[i].frame != NULL)
            drop_frame(p, f->slots[i].frame);
    if (f != NULL)
        drop_frame(p, f);
    *page = (struct sl_page){ .place = page->place, .next = p->unused[index] };
    p->unused[index] = number + 1;
}

static void keep_pages_for(struct sl_paged *b, size_t len)
{
    for (; b->count > 0 && bytes_in(b->count - 1) >= len; b->count--)
        give_back(b->pager, b->pages[b->count - 1], b->count > SLOTS);
}

void sl_paged_cut(struct sl_paged *b, size_t len)
{
    begin_turn(b->pager);
    keep_pages_for(b, len);
    const size_t end = b->len < bytes_in(b->count) ? b->len : bytes_in(b->count);
    for (size_t at = len, now = 0; at < end; at += now) { /* what grows again is zero */
        uint8_t *there = reach(b, at, end - at, true, &now);
        if (there == NULL)
            break;
        memset(there, 0, now);
    }
    b->len = len;
    end_turn(b->pager);
}

void sl_paged_clear(struct sl_paged *b)
{
    if (b->count > 0)
        sl_paged_cut(b, 0);
    free(b->pages);
    *b = (struct sl_paged){ .pager = b->pager };
}

/* ---- bytes ---- */

sl_rc sl_paged_grow(struct sl_paged *b, size_t count, struct sl_err *err)
{
    struct sl_pager *p = b->pager;

    begin_turn(p);
    while (p->failed.rc == SL_OK && bytes_in(b->count) < b->len + count)
        (void)add_page(b, &p->failed);
    const bool sound = p->failed.rc == SL_OK;
    b->len += sound ? count : 0;
    end_turn(p);
    return sound ? SL_OK : sl_pager_sound(p, err);
}

sl_rc sl_paged_put(struct sl_paged *b, const void *from, size_t count, struct sl_err *err)
{
    SL_TRY(sl_paged_grow(b, count, err));
    sl_paged_write(b, b->len - count, from, count);
    return sl_pager_sound(b->pager, err);
}

/* Not memcpy(): of that gcc makes `rep movs` where it knows a bound, which is slow for short
 * rows. */
void sl_paged_read(const struct sl_paged *b, size_t at, void *to, size_t count)
{
    begin_turn(b->pager);
    for (size_t done = 0, now = 0; done < count; done += now) {
        const uint8_t *there = reach(b, at + done, count - done, false, &now);
        if (there == NULL) {
            memset(to, 0, count);
            break;
        }
        memmove((uint8_t *)to + done, there, now);
    }
    end_turn(b->pager);
}

void sl_paged_write(struct sl_paged *b, size_t at, const void *from, size_t count)
{
    begin_turn(b->pager);
    for (size_t done = 0, now = 0; done < count; done += now) {
        uint8_t *there = reach(b, at + done, count - done, true, &now);
        if (there == NULL)
            break;
        memmove(there, (const uint8_t *)from + done, now);
    }
    end_turn(b->pager);
}

int sl_paged_compare(const struct sl_paged *b, size_t at, struct sl_view bytes)
{
    int order = 0;

    begin_turn(b->pager);
    for (size_t done = 0, now = 0; done < bytes.len && order == 0; done += now) {
        const uint8_t *there = reach(b, at + done, bytes.len - done, false, &now);
        order = there != NULL ? memcmp(there, bytes.at + done, now) : 1;
    }
    end_turn(b->pager);
    return order;
}

sl_rc sl_paged_copy(const struct sl_paged *b, size_t at, size_t count, struct sl_buf *ret,
                    struct sl_err *err)
{
    sl_rc rc = SL_OK;

    ret->len = 0;
    begin_turn(b->pager);
    for (size_t now = 0; rc == SL_OK && ret->len < count;) {
        const uint8_t *there = reach(b, at + ret->len, count - ret->len, false, &now);
        if (there == NULL)
            break;
        rc = sl_buf_put(ret, (struct sl_view){ there, now }, err);
    }
    end_turn(b->pager);
    return rc != SL_OK ? rc : sl_pager_sound(b->pager, err);
}
