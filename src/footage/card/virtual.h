/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A virtual card, made of selected files from a real card and generated files, under new paths. It
 * implements the OS abstraction, so it is read like any other card: twice, bypassing the cache, and
 * with change detection.
 */
#pragma once

#include "base/own.h"
#include "card/card.h"

struct sl_picked_file {
    const char *as;   /* its virtual path, separated by '/', without "." or ".." */
    const char *from; /* its path on the real card, or NULL to use `read` */
    /* Reads from a generated file of `size` bytes. Returns 0, or -1 with errno. May be called from
     * any thread. */
    int (*read)(const void *who, uint64_t at, void *to, size_t count);
    const void *who;
    uint64_t size;
};

struct sl_picked;

/* Creates a virtual card. `files` and everything that they point to must outlive it. Paths must be
 * unique, and none may be a folder of another. `top` is the real card's folder. Generated files and
 * folders get the time `when_s`. The caller owns *ret. */
sl_rc sl_picked_new(const struct sl_os *os, const char *top, const struct sl_picked_file *files,
                    size_t count, int64_t when_s, struct sl_picked **ret, struct sl_err *err);
void sl_picked_free(struct sl_picked *p);
SL_OWNED(picked)

/* Returns the OS abstraction to pass to sl_card_open(), with any path. */
const struct sl_os *sl_picked_os(const struct sl_picked *p);
