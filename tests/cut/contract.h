/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * For the fuzz targets: parses any bytes, and aborts if a promise of cut/cut.h is broken.
 */
#pragma once

#include <stdlib.h>
#include <string.h>

#include "base/own.h"
#include "base/utf8.h"
#include "cut/cut.h"

static inline sl_rc check_media(void *who, const struct sl_cut_media *m, struct sl_err *err)
{
    (void)err;
    *(bool *)who = true;
    if (!sl_utf8_is_valid(sl_view_of(m->path)) || !sl_utf8_is_valid(sl_view_of(m->name)) ||
        !sl_utf8_is_valid(sl_view_of(m->reel)) || strchr(m->path, '\\') != NULL)
        abort();
    return SL_OK;
}

static inline void check_parse(struct sl_view file)
{
    SL_AUTO_CLEAR(xml_parser) xml = { 0 };
    struct sl_err err = { 0 };
    const char *format = NULL;
    bool reported = false;
    sl_rc rc = sl_cut_list_media(&xml, file, "cut", check_media, &reported, &format, &err);

    if ((reported && format == NULL) || (rc != SL_OK && strncmp(err.kind, "cut-", 4) != 0))
        abort();
}

/* Parses the input alone, and then inside a frame that leads it to one parser. */
static inline void check_framed(const char *before, struct sl_view input, const char *after)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(1u << 20);

    check_parse(input);
    if (sl_buf_put(&file, sl_view_of(before), NULL) == SL_OK &&
        sl_buf_put(&file, input, NULL) == SL_OK &&
        sl_buf_put(&file, sl_view_of(after), NULL) == SL_OK)
        check_parse(sl_buf_view(&file));
}
