/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A virtual card, made of selected files from a real card and generated files, under new paths. It
 * implements the OS abstraction, so it is read like any other card: twice, bypassing the cache, and
 * with change detection.
 */
#pragma once

#include "base/own.h"
#include "card/card.h"

struct sl_virtual_file {
    const char *path;      /* its virtual path, separated by '/', without "." or ".." */
    const char *real_path; /* its path on the real card, or NULL to use `read` */
    /* Reads from a generated file of `size` bytes. Returns 0, or -1 with errno. May be called from
     * any thread. */
    int (*read)(const void *ctx, uint64_t at, void *to, size_t count);
    const void *ctx;
    uint64_t size;
    int64_t mtime_s; /* of a generated file; 0: the card's time */
};

struct sl_virtual_card;

/* Creates a virtual card. `files` and everything that they point to must outlive it. Paths must be
 * unique, and none may be a folder of another. `root` is the real card's folder. Generated files
 * and folders get the time `mtime_s`. The caller owns *ret. */
sl_rc sl_virtual_card_new(const struct sl_os *os, const char *root,
                          const struct sl_virtual_file *files, size_t count, int64_t mtime_s,
                          struct sl_virtual_card **ret, struct sl_err *err);
void sl_virtual_card_free(struct sl_virtual_card *card);
SL_OWNED(virtual_card)

/* Returns the OS abstraction to pass to sl_card_open(), with any path. */
const struct sl_os *sl_virtual_card_os(const struct sl_virtual_card *card);
