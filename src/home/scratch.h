/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A text that grows while a card is read and goes into the vault at its end: a list of hashes, a
 * report. It names what is on the card, so nothing of it is on a disk in the clear. A small one
 * stays in memory. Of a larger one all but the beginning lies in a file of the home that has no
 * name, sealed under a key that only this process's guarded memory has: neither a kill nor a
 * seizure leaves anything that opens.
 *
 * Written by one thread; once the last piece is there, read by any number, as often as wanted.
 */
#pragma once

#include "base/aside.h"
#include "home/home.h"

/* This much of the beginning, and all of the first piece, stays in memory. */
#define SL_SCRATCH_HELD_BYTES (256u << 10)

/* An empty file of the home that has no name, for whoever puts something aside that says nothing
 * without a key in memory. The caller closes *ret. */
sl_rc sl_scratch_file(struct sl_home *home, const struct sl_vault *v, int *ret, struct sl_err *err);

struct sl_scratch;

/* `home` and `v` must outlive it. The caller owns *ret. */
sl_rc sl_scratch_new(struct sl_home *home, const struct sl_vault *v, struct sl_scratch **ret,
                     struct sl_err *err);
void sl_scratch_free(struct sl_scratch *s); /* wipes it */
SL_OWNED(scratch)

/* Append. SL_E_SYSTEM: no memory, or no room in the home. */
sl_rc sl_scratch_put(struct sl_scratch *s, struct sl_view bytes, struct sl_err *err);
/* Write the first bytes anew: no more of them than the first piece had. */
void sl_scratch_patch(struct sl_scratch *s, struct sl_view first_bytes);

uint64_t sl_scratch_bytes(const struct sl_scratch *s);
/* `count` bytes from `at` on, all of which are there. SL_E_SYSTEM: they cannot be read back, or are
 * not what was written. */
sl_rc sl_scratch_read(const struct sl_scratch *s, uint64_t at, uint8_t *to, size_t count,
                      struct sl_err *err);

struct sl_scratch_place { /* such texts, for rooms that know no home; it is not moved */
    struct sl_aside aside;
    const struct sl_os *os;
    struct sl_home *home;
    const struct sl_vault *vault;
};
/* Fills *place in. NULL where `home` is. */
const struct sl_aside *sl_scratch_aside(struct sl_scratch_place *place, struct sl_home *home,
                                        const struct sl_vault *v);
/* For who has no home: the files lie in the system's /var/tmp, as nameless and as sealed. */
const struct sl_aside *sl_scratch_homeless(struct sl_scratch_place *place, const struct sl_os *os);
