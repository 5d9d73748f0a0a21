/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Temporary storage that starts in memory and then encrypts chunk by chunk to an unnamed file. No
 * chunk of a text is encrypted twice under one key: only the part in memory can be overwritten, and
 * the last chunk stays in memory until it is full. Pages can be rewritten, each time with a new
 * nonce.
 */
#include "home/scratch.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "crypto/aead.h"

#define CHUNK_BYTES (64u << 10) /* at most */
#define NAME        "scratch"
#define OPEN_TRIES  16u

struct sl_scratch {
    const struct sl_os *os;
    struct sl_home *home; /* or NULL */
    const struct sl_vault *vault;
    struct sl_fd file; /* made with the first sealed chunk */
    struct sl_secret *key;
    struct sl_buf front, tail; /* the beginning; what fills no chunk yet */
    size_t first_bytes;        /* of the first piece */
    bool holds_front;
    size_t chunk_bytes;
    uint64_t chunks; /* sealed so far */
};

static sl_rc begin(const struct sl_scratch_place *at, size_t chunk_bytes, struct sl_scratch **ret,
                   struct sl_err *err)
{
    SL_AUTO_FREE(scratch) *s = calloc(1, sizeof *s);

    assert(chunk_bytes <= CHUNK_BYTES);
    SL_TRY(sl_have(s, err));
    *s = (struct sl_scratch){ .os = at->os, .home = at->home, .vault = at->vault };
    s->file = (struct sl_fd){ s->os, -1 };
    s->front = sl_buf_upto(SIZE_MAX / 2);
    s->tail = sl_buf_upto(chunk_bytes);
    s->chunk_bytes = chunk_bytes;
    *ret = SL_TAKE(s);
    return SL_OK;
}

sl_rc sl_scratch_new(struct sl_home *home, const struct sl_vault *v, struct sl_scratch **ret,
                     struct sl_err *err)
{
    const struct sl_scratch_place at = { .os = sl_home_os(home), .home = home, .vault = v };

    SL_TRY(begin(&at, CHUNK_BYTES, ret, err));
    (*ret)->holds_front = true;
    return SL_OK;
}

void sl_scratch_free(struct sl_scratch *s)
{
    if (s == NULL)
        return;
    sl_fd_clear(&s->file);
    sl_secret_free(s->key);
    sl_buf_clear(&s->front);
    sl_buf_clear(&s->tail);
    free(s);
}

/* ---- the file without a name ---- */

static sl_rc no_room(struct sl_err *err)
{
    return sl_fail_errno(
        err, _("cannot write temporary data (part of the roll's file list) to the key folder"));
}

/* What a killed run left between two calls is in the way, and empty; another run may be between
 * them now, and needs the name no longer than we do. */
sl_rc sl_scratch_file(struct sl_home *home, const struct sl_vault *v, int *ret, struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(home);
    SL_AUTO_FD dir = { os, -1 }, file = { os, -1 };
    char name[sizeof NAME + 17] = NAME;
    uint64_t number = 0;

    SL_TRY(sl_home_folder(home, v, "state", &dir.fd, err));
    if (os->proves_nothing) { /* on Windows, a deleted file may keep its name until it is closed */
        if (os->random(os->self, &number, sizeof number) != 0)
            return no_room(err);
        (void)snprintf(name, sizeof name, NAME "-%016jx", (uintmax_t)number);
    }
    for (unsigned i = 0; i < OPEN_TRIES && file.fd < 0; i++) {
        (void)os->unlinkat(os->self, dir.fd, name, 0);
        file.fd = os->open(os->self, dir.fd, name, O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW, 0600, 0);
        if (file.fd < 0 && errno != EEXIST)
            break;
    }
    if (file.fd < 0)
        return no_room(err);
    if (os->unlinkat(os->self, dir.fd, name, 0) != 0 && errno != ENOENT)
        return no_room(err);
    *ret = file.fd;
    file.fd = -1;
    return SL_OK;
}

static sl_rc open_file(struct sl_scratch *s, struct sl_err *err)
{
    if (s->key == NULL)
        SL_TRY(sl_secret_new(SL_AEAD_KEY_BYTES, &s->key, err));
    if (s->home != NULL)
        return sl_scratch_file(s->home, s->vault, &s->file.fd, err);
    s->file.fd = s->os->open(s->os->self, SL_OS_CWD, sl_path_temporary(),
                             O_TMPFILE | O_EXCL | O_RDWR, 0600, 0);
    return s->file.fd >= 0 ? SL_OK : no_room(err);
}

static void nonce_of(uint64_t count, uint8_t ret[SL_AEAD_NONCE_BYTES])
{
    memset(ret, 0, SL_AEAD_NONCE_BYTES);
    for (unsigned i = 0; i < 8; i++)
        ret[i] = (uint8_t)(count >> (8 * i));
}

static sl_rc seal_chunk(struct sl_scratch *s, uint64_t chunk, uint64_t count, const uint8_t *plain,
                        struct sl_err *err)
{
    uint8_t nonce[SL_AEAD_NONCE_BYTES];
    const size_t len = s->chunk_bytes + SL_AEAD_TAG_BYTES;

    if (s->file.fd < 0)
        SL_TRY(open_file(s, err));
    uint8_t *sealed = malloc(len);
    SL_TRY(sl_have(sealed, err));
    nonce_of(count, nonce);
    sl_aead_seal_one(sl_secret_expose(s->key).at, nonce, (struct sl_view){ plain, s->chunk_bytes },
                     sealed, sealed + s->chunk_bytes);
    sl_rc rc = sl_os_pwrite_all(s->os, s->file.fd, sealed, len, (off_t)(chunk * len)) == 0
                   ? SL_OK
                   : no_room(err);
    free(sealed);
    return rc;
}

/* The tail is full: away with it. */
static sl_rc seal_tail(struct sl_scratch *s, struct sl_err *err)
{
    SL_TRY(seal_chunk(s, s->chunks, s->chunks, s->tail.at, err));
    s->chunks++;
    sl_wipe(s->tail.at, s->tail.len); /* it may take long until other names come over these */
    s->tail.len = 0;
    return SL_OK;
}

/* `ret` has room for it with its tag. */
static sl_rc open_chunk(const struct sl_scratch *s, uint64_t chunk, uint64_t count, uint8_t *ret,
                        struct sl_err *err)
{
    uint8_t nonce[SL_AEAD_NONCE_BYTES];
    const size_t bytes = s->chunk_bytes, len = bytes + SL_AEAD_TAG_BYTES;

    ssize_t got = sl_os_pread_all(s->os, s->file.fd, ret, len, (off_t)(chunk * len));
    if (got < 0)
        return sl_fail_errno(
            err, _("cannot read back a temporary file in the key folder: its disk may be failing"));
    nonce_of(count, nonce);
    if (got != (ssize_t)len || !sl_aead_open_one(sl_secret_expose(s->key).at, nonce,
                                                 (struct sl_view){ ret, bytes }, ret + bytes, ret))
        return sl_fail(err, SL_E_SYSTEM,
                       _("temporary data in the key folder is damaged: its disk or this computer's "
                         "memory is failing"));
    return SL_OK;
}

/* ---- the text ---- */

sl_rc sl_scratch_put(struct sl_scratch *s, struct sl_view bytes, struct sl_err *err)
{
    if (s->front.len == 0)
        s->first_bytes = bytes.len;
    size_t hold = s->first_bytes > SL_SCRATCH_HELD_BYTES ? s->first_bytes : SL_SCRATCH_HELD_BYTES;
    while (bytes.len > 0) {
        bool held = s->holds_front && s->front.len < hold;
        struct sl_buf *to = held ? &s->front : &s->tail;
        size_t room = held ? hold - s->front.len : s->chunk_bytes - s->tail.len;
        struct sl_view now = { bytes.at, bytes.len < room ? bytes.len : room };
        SL_TRY(sl_buf_put(to, now, err));
        bytes.at += now.len;
        bytes.len -= now.len;
        if (s->tail.len == s->chunk_bytes)
            SL_TRY(seal_tail(s, err));
    }
    return SL_OK;
}

void sl_scratch_patch(struct sl_scratch *s, struct sl_view first_bytes)
{
    assert(first_bytes.len <= s->first_bytes);
    if (first_bytes.len > 0)
        memcpy(s->front.at, first_bytes.at, first_bytes.len);
}

uint64_t sl_scratch_bytes(const struct sl_scratch *s)
{
    return s->front.len + s->chunks * s->chunk_bytes + s->tail.len;
}

/* What stands together from `at` on: in the beginning, in one chunk, or in the tail. */
static sl_rc read_some(const struct sl_scratch *s, uint64_t at, uint8_t *to, size_t count,
                       size_t *got, struct sl_err *err)
{
    uint64_t behind = at < s->front.len ? 0 : at - s->front.len, chunk = behind / s->chunk_bytes;
    struct sl_view from = sl_buf_view(&s->front);
    size_t skip = at < s->front.len ? (size_t)at : (size_t)(behind % s->chunk_bytes);
    uint8_t *opened = NULL;
    sl_rc rc = SL_OK;

    if (at >= s->front.len && chunk < s->chunks) {
        opened = malloc(s->chunk_bytes + SL_AEAD_TAG_BYTES);
        SL_TRY(sl_have(opened, err));
        rc = open_chunk(s, chunk, chunk, opened, err);
        from = (struct sl_view){ opened, s->chunk_bytes };
    } else if (at >= s->front.len) {
        from = sl_buf_view(&s->tail);
    }
    *got = from.len - skip < count ? from.len - skip : count;
    if (rc == SL_OK)
        memcpy(to, from.at + skip, *got);
    if (opened != NULL)
        sl_wipe(opened, s->chunk_bytes);
    free(opened);
    return rc;
}

sl_rc sl_scratch_read(const struct sl_scratch *s, uint64_t at, uint8_t *to, size_t count,
                      struct sl_err *err)
{
    assert(count <= sl_scratch_bytes(s) && at <= sl_scratch_bytes(s) - count);
    while (count > 0) {
        size_t got = 0;
        SL_TRY(read_some(s, at, to, count, &got, err));
        at += got;
        to += got;
        count -= got;
    }
    return SL_OK;
}

/* ---- for other rooms ---- */

static sl_rc aside_open(void *who, void **file, struct sl_err *err)
{
    struct sl_scratch *s = NULL;

    SL_TRY(begin(who, SL_ASIDE_PAGE_BYTES, &s, err));
    *file = s;
    return SL_OK;
}

static sl_rc aside_put(void *file, struct sl_view bytes, struct sl_err *err)
{
    return sl_scratch_put(file, bytes, err);
}

static sl_rc aside_read(void *file, uint64_t at, uint8_t *to, size_t count, struct sl_err *err)
{
    return sl_scratch_read(file, at, to, count, err);
}

/* A writing that fails has used its nonce up, too. */
static sl_rc aside_put_page(void *file, uint32_t number, const uint8_t *page, uint64_t *stamp,
                            struct sl_err *err)
{
    struct sl_scratch *s = file;

    *stamp = ++s->chunks;
    return seal_chunk(s, number, *stamp, page, err);
}

static sl_rc aside_read_page(void *file, uint32_t number, uint64_t stamp, uint8_t *page,
                             struct sl_err *err)
{
    uint8_t opened[SL_ASIDE_PAGE_BYTES + SL_AEAD_TAG_BYTES];

    sl_rc rc = open_chunk(file, number, stamp, opened, err);
    if (rc == SL_OK)
        memcpy(page, opened, SL_ASIDE_PAGE_BYTES);
    sl_wipe(opened, sizeof opened);
    return rc;
}

static void aside_close(void *file)
{
    sl_scratch_free(file);
}

const struct sl_aside *sl_scratch_homeless(struct sl_scratch_place *place, const struct sl_os *os)
{
    *place = (struct sl_scratch_place){ .aside = { .who = place,
                                                   .open = aside_open,
                                                   .close = aside_close,
                                                   .put = aside_put,
                                                   .read = aside_read,
                                                   .put_page = aside_put_page,
                                                   .read_page = aside_read_page },
                                        .os = os };
    return &place->aside;
}

const struct sl_aside *sl_scratch_aside(struct sl_scratch_place *place, struct sl_home *home,
                                        const struct sl_vault *v)
{
    if (home == NULL)
        return NULL;
    const struct sl_aside *aside = sl_scratch_homeless(place, sl_home_os(home));
    place->home = home;
    place->vault = v;
    return aside;
}
