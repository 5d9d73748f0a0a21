/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs a function on every input of given lengths. For Frama-C only: tools/check_proofs.py
 * includes this file in a main() that it generates from decoders.txt.
 */
#pragma once

#include <__fc_builtin.h>
#include <assert.h>
#include <stdlib.h>

#include "format/field_writer.h"

/* Eva prints the name if it reaches the call. */
/*@ assigns \nothing; */
void Frama_C_show_each_reached(const char *name);

/* Raises an alarm unless every byte of the view can be read. Returns true. */
static bool readable(struct sl_view view)
{
    /*@ assert view.len == 0 || \valid_read(view.at + (0 .. view.len - 1)); */
    /*@ assert view.len == 0 || \initialized(view.at + (0 .. view.len - 1)); */
    return true;
}

/* Returns whether `call` can accept an input of `min` to `max` bytes. The block has exactly
 * `min` bytes, so a read past the end of the shortest of these inputs is an alarm. */
static bool analyse(bool (*call)(struct sl_view), size_t min, size_t max)
{
    uint8_t *block = calloc(min, 1);
    struct sl_view in = { block, Frama_C_size_t_interval(min, max) };

    if (min > 0)
        Frama_C_make_unknown((char *)block, min);
    else if (Frama_C_nondet(0, 1))
        in.at = NULL;
    const bool accepted = call(in);
    free(block);
    return accepted;
}

/* Eva does not relate one variable to another, so it must follow each value of a length field
 * separately. The decoders call these two, which pass their arguments on unchanged. */
struct sl_view split_sl_cur_take(struct sl_cur *c, size_t len)
{
    if (c->failed || len > c->left)
        return sl_cur_take(c, len);
    /*@ split len; */
    return sl_cur_take(c, len);
}

sl_rc split_sl_field_read_text(struct sl_cur *c, size_t len, size_t min, size_t max, char *ret,
                               const char *what, struct sl_err *err)
{
    if (c->failed || len > c->left)
        return sl_field_read_text(c, len, min, max, ret, what, err);
    /*@ split len; */
    return sl_field_read_text(c, len, min, max, ret, what, err);
}
