/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a ustar archive as a stream, and passes each file to callbacks.
 */
#include "testimony/tar_reader.h"

#include <string.h>

#include "base/limits.h"
#include "base/message.h"

#define AT_SUM     148u
#define SUM_BYTES  8u
#define MODE_OWNER 24u /* bytes between name and size */

struct head {
    char name[SL_TAR_NAME];
    uint64_t bytes;
    bool file;
};

/* Octal digits behind blanks, up to a blank or a zero byte. */
static bool read_octal(struct sl_view in, uint64_t *ret)
{
    size_t i = 0, digits = 0;

    *ret = 0;
    while (i < in.len && in.at[i] == ' ')
        i++;
    for (; i < in.len && in.at[i] >= '0' && in.at[i] <= '7'; i++, digits++)
        *ret = *ret << 3 | (uint64_t)(in.at[i] - '0');
    return digits > 0 && (i == in.len || in.at[i] == ' ' || in.at[i] == '\0');
}

/* The sum of all bytes, its own field taken for blanks. */
static uint64_t sum_of(struct sl_view block)
{
    uint64_t sum = (uint64_t)SUM_BYTES * ' ';

    for (size_t i = 0; i < block.len; i++)
        if (i < AT_SUM || i >= AT_SUM + SUM_BYTES)
            sum += block.at[i];
    return sum;
}

static sl_rc read_head(struct sl_view block, struct head *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(block);
    struct head h = { 0 };
    uint64_t sum = 0;

    sl_cur_copy(&c, (uint8_t *)h.name, SL_TAR_NAME - 1);
    (void)sl_cur_take(&c, MODE_OWNER);
    bool good = read_octal(sl_cur_take(&c, 12), &h.bytes);
    (void)sl_cur_take(&c, 12); /* its time */
    good &= read_octal(sl_cur_take(&c, SUM_BYTES), &sum) && sum == sum_of(block);
    uint8_t type = sl_cur_u8(&c);
    if (c.spoilt || !good || h.bytes > SL_FILE_BYTES_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("this encrypted file is not a testimony: it does not contain a tar archive"));
    h.file = type == '0' || type == '\0';
    *ret = h;
    return SL_OK;
}

static bool is_empty(const uint8_t block[SL_TAR_BLOCK])
{
    for (size_t i = 0; i < SL_TAR_BLOCK; i++)
        if (block[i] != 0)
            return false;
    return true;
}

static sl_rc begin(struct sl_tar *t, struct sl_err *err)
{
    struct head h;

    t->have = 0;
    t->ended = is_empty(t->head);
    if (t->ended)
        return SL_OK;
    SL_TRY(read_head((struct sl_view){ t->head, sizeof t->head }, &h, err));
    t->left = h.bytes;
    t->pad = (SL_TAR_BLOCK - h.bytes % SL_TAR_BLOCK) % SL_TAR_BLOCK;
    t->in_file = h.file;
    if (!h.file)
        return SL_OK;
    SL_TRY(t->to.begin(t->to.who, h.name, h.bytes, err));
    t->in_file = h.bytes > 0;
    return h.bytes > 0 ? SL_OK : t->to.end(t->to.who, err);
}

static struct sl_view take(struct sl_view *in, uint64_t most)
{
    struct sl_view some = { in->at, in->len < most ? in->len : (size_t)most };

    *in = (struct sl_view){ in->at + some.len, in->len - some.len };
    return some;
}

sl_rc sl_tar_put(struct sl_tar *t, struct sl_view in, struct sl_err *err)
{
    while (in.len > 0 && !t->ended) {
        if (t->left > 0) {
            struct sl_view some = take(&in, t->left);
            t->left -= some.len;
            if (t->in_file)
                SL_TRY(t->to.put(t->to.who, some, err));
            if (t->in_file && t->left == 0)
                SL_TRY(t->to.end(t->to.who, err));
        } else if (t->pad > 0) {
            t->pad -= take(&in, t->pad).len;
        } else {
            struct sl_view some = take(&in, SL_TAR_BLOCK - t->have);
            memcpy(t->head + t->have, some.at, some.len);
            t->have += some.len;
            if (t->have == SL_TAR_BLOCK)
                SL_TRY(begin(t, err));
        }
    }
    return SL_OK;
}

sl_rc sl_tar_finish(const struct sl_tar *t, struct sl_err *err)
{
    return t->ended || (t->have == 0 && t->left == 0)
               ? SL_OK
               : sl_fail(
                     err, SL_E_BROKEN,
                     _("this encrypted testimony is incomplete: the archive in it ends too early"));
}
