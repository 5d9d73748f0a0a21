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

#define PAGE_BYTES SL_SPILL_PAGE_BYTES

/* records whether a page is in memory, in the temporary file, or both */
struct page_slot {
    /* identifies the spilled copy; 0: there is none, and the page starts as zeros */
    uint64_t stamp : 62;
    bool referenced : 1, dirty : 1;
    struct sl_frame *frame; /* NULL if the page is not in memory */
};

/* An index page has this many slots. The same number of pages at the start of an array need no
 * index. */
#define INDEX_SLOTS (PAGE_BYTES / sizeof(struct page_slot))

struct sl_page {
    struct page_slot slot;
    uint32_t file_position; /* In the file, an index page is followed by its data pages. */
    uint32_t next;          /* the next page in the free list */
};

struct sl_frame {
    /* the index page that holds this page's slot, or NULL if the pager holds it */
    struct sl_frame *index_page;
    uint32_t slot;   /* the slot's position in the index page or in the pager */
    uint32_t number; /* the position in the pager's `frames` */
    /* for an index page: how many of its data pages are in memory or being loaded */
    uint32_t loaded_pages;
    union {
        uint8_t bytes[PAGE_BYTES];
        struct page_slot slots[INDEX_SLOTS];
    };
};

static void lock_pager(const struct sl_pager *p)
{
    if (p->lock != NULL)
        p->lock->acquire(p->lock->ctx);
}

static void unlock_pager(const struct sl_pager *p)
{
    if (p->lock != NULL)
        p->lock->release(p->lock->ctx);
}

sl_rc sl_pager_status(const struct sl_pager *p, struct sl_err *err)
{
    lock_pager(p);
    const sl_rc rc = p->error.rc;
    unlock_pager(p);
    return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &p->error);
}

/* ---- evicting pages ---- */

static struct page_slot *find_frame_slot(const struct sl_pager *p, const struct sl_frame *f)
{
    return f->index_page != NULL ? &f->index_page->slots[f->slot] : &p->pages[f->slot].slot;
}

static uint32_t frame_file_position(const struct sl_pager *p, const struct sl_frame *f)
{
    return f->index_page != NULL ? p->pages[f->index_page->slot].file_position + 1 + f->slot
                                 : p->pages[f->slot].file_position;
}

static size_t max_cached_pages(const struct sl_pager *p)
{
    return p->max_cached > 0 ? p->max_cached : SL_PAGER_CACHE_BYTES / PAGE_BYTES;
}

static void detach_frame_from_page(struct sl_pager *p, const struct sl_frame *f)
{
    struct page_slot *s = find_frame_slot(p, f);

    *s = (struct page_slot){ .stamp = s->stamp };
    if (f->index_page != NULL)
        f->index_page->loaded_pages--;
}

static void free_frame(struct sl_pager *p, struct sl_frame *frame)
{
    struct sl_frame *last = p->frames[--p->frame_count];

    p->frames[frame->number] = last;
    last->number = frame->number;
    explicit_bzero(frame, sizeof *frame);
    free(frame);
}

/* Writes the frame's page to the temporary file if it has changed, and empties the frame. Returns
 * false if the file cannot be written. */
static bool spill_frame(struct sl_pager *p, const struct sl_frame *f)
{
    struct page_slot *s = find_frame_slot(p, f);
    uint64_t stamp = 0;

    if (s->dirty) {
        p->file_full =
            (p->file == NULL && p->spill->open(p->spill->ctx, &p->file, NULL) != SL_OK) ||
            p->spill->write_page(p->file, frame_file_position(p, f), f->bytes, &stamp, NULL) !=
                SL_OK;
        if (p->file_full)
            return false;
        s->stamp = stamp & (UINT64_MAX >> 2);
        if (f->index_page != NULL)
            find_frame_slot(p, f->index_page)->dirty = true;
    }
    detach_frame_from_page(p, f);
    return true;
}

/* Evicts the page that the clock algorithm selects. Returns its empty frame, or NULL if no page can
 * be evicted. */
static struct sl_frame *evict_one_page(struct sl_pager *p)
{
    for (size_t steps = 0; steps <= 2 * p->frame_count; steps++) {
        p->clock_position = (p->clock_position + 1) % p->frame_count;
        struct sl_frame *f = p->frames[p->clock_position];
        struct page_slot *s = find_frame_slot(p, f);
        if (!s->referenced && f->loaded_pages == 0)
            return spill_frame(p, f) ? f : NULL;
        s->referenced = false;
    }
    return NULL;
}

/* Spills all pages, not only the surplus. The remaining ones would be scattered over the heap, so
 * malloc could not return memory to the system. */
void sl_pager_shrink(struct sl_pager *p, size_t max_cached)
{
    lock_pager(p);
    p->max_cached = max_cached < max_cached_pages(p) ? max_cached : max_cached_pages(p);
    const bool must_spill =
        p->spill != NULL && p->error.rc == SL_OK && p->frame_count > max_cached_pages(p);
    /* The first round spills data pages, and the second spills their index pages. */
    for (unsigned round = 0; must_spill && round < 2; round++)
        for (size_t i = p->frame_count; i > 0 && !p->file_full; i--)
            if (p->frames[i - 1]->loaded_pages == 0 && spill_frame(p, p->frames[i - 1]))
                free_frame(p, p->frames[i - 1]);
    unlock_pager(p);
}

size_t sl_pager_memory_usage(const struct sl_pager *p)
{
    lock_pager(p);
    const size_t frames = p->file != NULL && p->frame_count < max_cached_pages(p)
                              ? max_cached_pages(p)
                              : p->frame_count;
    unlock_pager(p);
    return frames * sizeof(struct sl_frame);
}

void sl_pager_clear(struct sl_pager *p)
{
    while (p->frame_count > 0)
        free_frame(p, p->frames[p->frame_count - 1]);
    free(p->frames);
    free(p->pages);
    if (p->file != NULL)
        p->spill->close(p->file);
    *p = (struct sl_pager){ .spill = p->spill, .max_cached = p->max_cached };
}

/* ---- loading pages ---- */

static sl_rc acquire_frame(struct sl_pager *p, struct sl_frame **ret, struct sl_err *err)
{
    const bool at_limit =
        p->spill != NULL && !p->file_full && p->frame_count >= max_cached_pages(p);
    struct sl_frame *f = at_limit ? evict_one_page(p) : NULL;
    void *frames = p->frames;

    if (f == NULL) {
        SL_TRY(sl_array_grow(&frames, p->frame_count, &p->frame_capacity, sizeof(struct sl_frame *),
                             err));
        p->frames = frames;
        f = malloc(sizeof *f);
        SL_TRY(sl_check_alloc(f, err));
        f->number = (uint32_t)p->frame_count;
        p->frames[p->frame_count++] = f;
    }
    *ret = f;
    return SL_OK;
}

static sl_rc load_page(struct sl_pager *p, struct sl_frame *index_page, uint32_t slot,
                       struct sl_err *err)
{
    struct sl_frame *f = NULL;

    if (index_page != NULL)
        index_page->loaded_pages++;
    SL_TRY(acquire_frame(p, &f, err));
    f->index_page = index_page;
    f->slot = slot;
    f->loaded_pages = 0;
    struct page_slot *s = find_frame_slot(p, f);
    s->frame = f;
    sl_rc rc = SL_OK;
    if (s->stamp != 0)
        rc = p->spill->read_page(p->file, frame_file_position(p, f), s->stamp, f->bytes, err);
    if (s->stamp == 0 || rc != SL_OK)
        memset(f->bytes, 0, sizeof f->bytes);
    return rc;
}

/* Ensures that a page is in memory, and returns its slot. Returns NULL if the pager fails. */
static struct page_slot *get_page(const struct sl_paged *array, size_t page)
{
    struct sl_pager *p = array->pager;
    const uint32_t number =
        array->pages[page < INDEX_SLOTS ? page : INDEX_SLOTS - 1 + page / INDEX_SLOTS];
    struct page_slot *s = &p->pages[number].slot;

    if (s->frame == NULL && load_page(p, NULL, number, &p->error) != SL_OK)
        return NULL;
    if (page < INDEX_SLOTS)
        return s;
    struct sl_frame *index_page = s->frame;
    assert(index_page != NULL);
    s = &index_page->slots[page % INDEX_SLOTS];
    return s->frame != NULL || load_page(p, index_page, page % INDEX_SLOTS, &p->error) == SL_OK
               ? s
               : NULL;
}

/* Returns a pointer to the byte at `at`, valid until the next call. Sets *ret_len to how many of
 * the `count` bytes are in the same page. Returns NULL if the pager has failed. */
static inline uint8_t *map_byte_range(const struct sl_paged *array, size_t at, size_t count,
                                      bool for_write, size_t *ret_len)
{
    if (array->pager->error.rc != SL_OK)
        return NULL;
    assert(count <= array->len && at <= array->len - count);
    struct page_slot *s = get_page(array, at / PAGE_BYTES);
    if (s == NULL)
        return NULL;
    if (!s->referenced || (for_write && !s->dirty)) {
        s->referenced = true;
        s->dirty |= for_write;
    }
    *ret_len = count < PAGE_BYTES - at % PAGE_BYTES ? count : PAGE_BYTES - at % PAGE_BYTES;
    return s->frame->bytes + at % PAGE_BYTES;
}

/* ---- assigning pages to arrays ---- */

/* Returns the bytes that an array with this many direct pages and index pages can hold. */
static size_t capacity_in_bytes(size_t pages)
{
    return (pages <= INDEX_SLOTS ? pages : (pages - INDEX_SLOTS + 1) * INDEX_SLOTS) * PAGE_BYTES;
}

static sl_rc add_page(struct sl_paged *array, struct sl_err *err)
{
    struct sl_pager *p = array->pager;
    const bool is_index = array->count >= INDEX_SLOTS;
    void *array_pages = array->pages, *pager_pages = p->pages;

    SL_TRY(sl_array_grow(&array_pages, array->count, &array->capacity, sizeof *array->pages, err));
    array->pages = array_pages;
    if (p->free_lists[is_index] == 0) {
        /* Page positions have 32 bits, which limits the file to 16 TiB. */
        if (p->file_page_count > UINT32_MAX - 1 - INDEX_SLOTS)
            return sl_fail_memory(err);
        SL_TRY(
            sl_array_grow(&pager_pages, p->page_count, &p->page_capacity, sizeof *p->pages, err));
        p->pages = pager_pages;
        p->pages[p->page_count++] = (struct sl_page){ .file_position = p->file_page_count };
        p->file_page_count += is_index ? 1 + (uint32_t)INDEX_SLOTS : 1;
        p->free_lists[is_index] = (uint32_t)p->page_count;
    }
    array->pages[array->count++] = p->free_lists[is_index] - 1;
    p->free_lists[is_index] = p->pages[p->free_lists[is_index] - 1].next;
    return SL_OK;
}

static void release_page(struct sl_pager *p, uint32_t number, bool is_index)
{
    struct sl_page *page = &p->pages[number];
    struct sl_frame *f = page->slot.frame;

    for (size_t i = 0; is_index && f != NULL && i < INDEX_SLOTS; i++)
        if (f->slots[i].frame != NULL)
            free_frame(p, f->slots[i].frame);
    if (f != NULL)
        free_frame(p, f);
    *page =
        (struct sl_page){ .file_position = page->file_position, .next = p->free_lists[is_index] };
    p->free_lists[is_index] = number + 1;
}

static void release_pages_after(struct sl_paged *array, size_t len)
{
    for (; array->count > 0 && capacity_in_bytes(array->count - 1) >= len; array->count--)
        release_page(array->pager, array->pages[array->count - 1], array->count > INDEX_SLOTS);
}

void sl_paged_truncate(struct sl_paged *array, size_t len)
{
    lock_pager(array->pager);
    release_pages_after(array, len);
    const size_t end =
        array->len < capacity_in_bytes(array->count) ? array->len : capacity_in_bytes(array->count);
    /* The removed bytes must read as zeros if the array grows again. */
    for (size_t at = len, span = 0; at < end; at += span) {
        uint8_t *data = map_byte_range(array, at, end - at, true, &span);
        if (data == NULL)
            break;
        memset(data, 0, span);
    }
    array->len = len;
    unlock_pager(array->pager);
}

void sl_paged_clear(struct sl_paged *array)
{
    if (array->count > 0)
        sl_paged_truncate(array, 0);
    free(array->pages);
    *array = (struct sl_paged){ .pager = array->pager };
}

/* ---- reading and writing bytes ---- */

sl_rc sl_paged_append_zeros(struct sl_paged *array, size_t count, struct sl_err *err)
{
    struct sl_pager *p = array->pager;

    lock_pager(p);
    while (p->error.rc == SL_OK && capacity_in_bytes(array->count) < array->len + count)
        (void)add_page(array, &p->error);
    const bool ok = p->error.rc == SL_OK;
    array->len += ok ? count : 0;
    unlock_pager(p);
    return ok ? SL_OK : sl_pager_status(p, err);
}

sl_rc sl_paged_append(struct sl_paged *array, const void *from, size_t count, struct sl_err *err)
{
    SL_TRY(sl_paged_append_zeros(array, count, err));
    sl_paged_write(array, array->len - count, from, count);
    return sl_pager_status(array->pager, err);
}

/* Uses memmove(), because gcc turns a memcpy() of bounded size into `rep movs`, which is slow for
 * short rows. */
void sl_paged_read(const struct sl_paged *array, size_t at, void *to, size_t count)
{
    lock_pager(array->pager);
    for (size_t done = 0, span = 0; done < count; done += span) {
        const uint8_t *data = map_byte_range(array, at + done, count - done, false, &span);
        if (data == NULL) {
            memset(to, 0, count);
            break;
        }
        memmove((uint8_t *)to + done, data, span);
    }
    unlock_pager(array->pager);
}

void sl_paged_write(struct sl_paged *array, size_t at, const void *from, size_t count)
{
    lock_pager(array->pager);
    for (size_t done = 0, span = 0; done < count; done += span) {
        uint8_t *data = map_byte_range(array, at + done, count - done, true, &span);
        if (data == NULL)
            break;
        memmove(data, (const uint8_t *)from + done, span);
    }
    unlock_pager(array->pager);
}

int sl_paged_compare(const struct sl_paged *array, size_t at, struct sl_view bytes)
{
    int cmp = 0;

    lock_pager(array->pager);
    for (size_t done = 0, span = 0; done < bytes.len && cmp == 0; done += span) {
        const uint8_t *data = map_byte_range(array, at + done, bytes.len - done, false, &span);
        cmp = data != NULL ? memcmp(data, bytes.at + done, span) : 1;
    }
    unlock_pager(array->pager);
    return cmp;
}

sl_rc sl_paged_copy_to_buf(const struct sl_paged *array, size_t at, size_t count,
                           struct sl_buf *ret, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    ret->len = 0;
    lock_pager(array->pager);
    for (size_t span = 0; rc == SL_OK && ret->len < count;) {
        const uint8_t *data = map_byte_range(array, at + ret->len, count - ret->len, false, &span);
        if (data == NULL)
            break;
        rc = sl_buf_put(ret, (struct sl_view){ data, span }, err);
    }
    unlock_pager(array->pager);
    return rc != SL_OK ? rc : sl_pager_status(array->pager, err);
}
