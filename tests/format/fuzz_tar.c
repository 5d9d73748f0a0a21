/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: what somebody sends as a tar. No more bytes come out than were announced, nor than
 * went in.
 */
#include <stdlib.h>
#include <string.h>

#include "format/tar_reader.h"
#include "fuzz/fuzz.h"

struct seen {
    uint64_t announced, got;
    bool open;
};

static sl_rc begin(void *who, const struct sl_tar_member *member, struct sl_err *err)
{
    struct seen *s = who;

    (void)err;
    if (s->open || strlen(member->path) > SL_PATH_MAX || member->bytes > SL_FILE_BYTES_MAX ||
        member->type > SL_TAR_OTHER || member->offset % SL_TAR_BLOCK != 0)
        abort();
    *s = (struct seen){ .announced = member->bytes, .open = member->type == SL_TAR_FILE };
    return SL_OK;
}

static sl_rc put(void *who, struct sl_view bytes, struct sl_err *err)
{
    struct seen *s = who;

    (void)err;
    s->got += bytes.len;
    if (!s->open || s->got > s->announced)
        abort();
    return SL_OK;
}

static sl_rc end(void *who, struct sl_err *err)
{
    struct seen *s = who;

    (void)err;
    if (!s->open || s->got != s->announced)
        abort();
    s->open = false;
    return SL_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct seen s = { 0 };
    struct sl_tar_reader t = { .sink = { &s, begin, put, end } };
    size_t half = size / 2;

    if (sl_tar_reader_put(&t, (struct sl_view){ data, half }, NULL) == SL_OK)
        (void)sl_tar_reader_put(&t, (struct sl_view){ data + half, size - half }, NULL);
    (void)sl_tar_reader_finish(&t, NULL);
    return 0;
}
