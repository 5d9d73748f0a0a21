/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which page leaves memory is chosen by a clock: a hand goes round the frames, and takes the first
 * that was not used since it last came by. See paged.h.
 */
#include "base/paged.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"

#define PAGE SL_ASIDE_PAGE_BYTES

struct sl_page {
    uint64_t stamp; /* of what lies aside; 0: nothing does, and it began as zeroes */
    uint32_t frame; /* number and 1; 0: it is not in memory */
    uint32_t next;  /* in the chain of unused ones */
};

struct sl_frame {
    uint32_t page; /* number and 1; 0: none */
    bool used, changed;
    uint8_t bytes[PAGE];
};

sl_rc sl_pager_sound(const struct sl_pager *p, struct sl_err *err)
{
    return p->failed.rc == SL_OK ? SL_OK : sl_fail(err, p->failed.rc, "%s", p->failed.text);
}

static void drop_frame(struct sl_pager *p, size_t number)
{
    struct sl_frame *gone = p->frames[number], *last = p->frames[--p->frame_count];

    p->frames[number] = last;
    if (last != gone && last->page != 0)
        p->pages[last->page - 1].frame = (uint32_t)number + 1;
    explicit_bzero(gone, sizeof *gone);
    free(gone);
}

void sl_pager_clear(struct sl_pager *p)
{
    while (p->frame_count > 0)
        drop_frame(p, p->frame_count - 1);
    free(p->frames);
    free(p->pages);
    if (p->file != NULL)
        p->aside->close(p->file);
    *p = (struct sl_pager){ .aside = p->aside, .held_most = p->held_most };
}

/* ---- pages come and go ---- */

static sl_rc put_aside(struct sl_pager *p, const struct sl_frame *f, struct sl_err *err)
{
    if (p->file == NULL)
        SL_TRY(p->aside->open(p->aside->who, &p->file, err));
    return p->aside->put_page(p->file, f->page - 1, f->bytes, &p->pages[f->page - 1].stamp, err);
}

/* Empty the frame under the hand. False: there is no room for what it holds. */
static bool make_way(struct sl_pager *p)
{
    struct sl_err why = { 0 };
    struct sl_frame *f = NULL;

    for (bool spared = true; spared; f->used = false) {
        p->hand = (p->hand + 1) % p->frame_count;
        f = p->frames[p->hand];
        spared = f->used;
    }
    p->full = f->changed && put_aside(p, f, &why) != SL_OK;
    if (!p->full)
        p->pages[f->page - 1].frame = 0;
    return !p->full;
}

static sl_rc empty_frame(struct sl_pager *p, size_t *ret, struct sl_err *err)
{
    const size_t most = p->held_most > 0 ? p->held_most : SL_PAGER_HELD_BYTES / PAGE;
    void *at = p->frames;

    if (p->aside != NULL && !p->full && p->frame_count >= most && make_way(p)) {
        *ret = p->hand;
        return SL_OK;
    }
    SL_TRY(sl_grow(&at, p->frame_count, &p->frame_room, sizeof(struct sl_frame *), err));
    p->frames = at;
    p->frames[p->frame_count] = malloc(sizeof(struct sl_frame));
    SL_TRY(sl_have(p->frames[p->frame_count], err));
    *ret = p->frame_count++;
    return SL_OK;
}

static sl_rc bring(struct sl_pager *p, uint32_t number, struct sl_err *err)
{
    struct sl_page *page = &p->pages[number];
    size_t frame = 0;

    SL_TRY(empty_frame(p, &frame, err));
    struct sl_frame *f = p->frames[frame];
    f->page = number + 1;
    f->changed = false;
    page->frame = (uint32_t)frame + 1;
    if (page->stamp != 0)
        return p->aside->read_page(p->file, number, page->stamp, f->bytes, err);
    memset(f->bytes, 0, sizeof f->bytes);
    return SL_OK;
}

/* The byte at `at`, until the next call, and how many of `count` stand with it. NULL: not sound. */
static uint8_t *reach(const struct sl_paged *b, size_t at, size_t count, bool changes, size_t *ret)
{
    struct sl_pager *p = b->pager;

    if (p->failed.rc != SL_OK)
        return NULL;
    assert(count <= b->len && at <= b->len - count);
    const uint32_t number = b->pages[at / PAGE];
    if (p->pages[number].frame == 0 && bring(p, number, &p->failed) != SL_OK)
        return NULL;
    struct sl_frame *f = p->frames[p->pages[number].frame - 1];
    f->used = true;
    f->changed |= changes;
    *ret = count < PAGE - at % PAGE ? count : PAGE - at % PAGE;
    return f->bytes + at % PAGE;
}

static sl_rc add_page(struct sl_paged *b, struct sl_err *err)
{
    struct sl_pager *p = b->pager;
    void *own = b->pages, *all = p->pages;

    SL_TRY(sl_grow(&own, b->count, &b->room, sizeof *b->pages, err));
    b->pages = own;
    if (p->unused == 0) {
        SL_TRY(sl_grow(&all, p->page_count, &p->page_room, sizeof *p->pages, err));
        p->pages = all;
        p->pages[p->page_count++].next = 0;
        p->unused = (uint32_t)p->page_count;
    }
    const uint32_t number = p->unused - 1;
    p->unused = p->pages[number].next;
    p->pages[number] = (struct sl_page){ 0 };
    b->pages[b->count++] = number;
    return SL_OK;
}

void sl_paged_clear(struct sl_paged *b)
{
    struct sl_pager *p = b->pager;

    while (b->count > 0) {
        const uint32_t number = b->pages[--b->count];
        if (p->pages[number].frame != 0)
            drop_frame(p, p->pages[number].frame - 1);
        p->pages[number] = (struct sl_page){ .next = p->unused };
        p->unused = number + 1;
    }
    free(b->pages);
    *b = (struct sl_paged){ .pager = p };
}

/* ---- bytes ---- */

sl_rc sl_paged_grow(struct sl_paged *b, size_t count, struct sl_err *err)
{
    while (b->pager->failed.rc == SL_OK && b->count * PAGE < b->len + count)
        (void)add_page(b, &b->pager->failed);
    SL_TRY(sl_pager_sound(b->pager, err));
    b->len += count;
    return SL_OK;
}

sl_rc sl_paged_put(struct sl_paged *b, const void *from, size_t count, struct sl_err *err)
{
    SL_TRY(sl_paged_grow(b, count, err));
    sl_paged_write(b, b->len - count, from, count);
    return sl_pager_sound(b->pager, err);
}

void sl_paged_read(const struct sl_paged *b, size_t at, void *to, size_t count)
{
    for (size_t done = 0, now = 0; done < count; done += now) {
        const uint8_t *there = reach(b, at + done, count - done, false, &now);
        if (there == NULL) {
            memset(to, 0, count);
            return;
        }
        memcpy((uint8_t *)to + done, there, now);
    }
}

void sl_paged_write(struct sl_paged *b, size_t at, const void *from, size_t count)
{
    for (size_t done = 0, now = 0; done < count; done += now) {
        uint8_t *there = reach(b, at + done, count - done, true, &now);
        if (there == NULL)
            return;
        memcpy(there, (const uint8_t *)from + done, now);
    }
}

int sl_paged_compare(const struct sl_paged *b, size_t at, struct sl_view bytes)
{
    int order = 0;

    for (size_t done = 0, now = 0; done < bytes.len && order == 0; done += now) {
        const uint8_t *there = reach(b, at + done, bytes.len - done, false, &now);
        order = there != NULL ? memcmp(there, bytes.at + done, now) : 1;
    }
    return order;
}

sl_rc sl_paged_copy(const struct sl_paged *b, size_t at, size_t count, struct sl_buf *ret,
                    struct sl_err *err)
{
    ret->len = 0;
    for (size_t now = 0; ret->len < count;) {
        const uint8_t *there = reach(b, at + ret->len, count - ret->len, false, &now);
        if (there == NULL)
            break;
        SL_TRY(sl_buf_put(ret, (struct sl_view){ there, now }, err));
    }
    return sl_pager_sound(b->pager, err);
}
