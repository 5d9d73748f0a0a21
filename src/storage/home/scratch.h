/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypted temporary storage for a text that grows while a card is read and is stored with the
 * roll at the end, such as a checksum manifest or a report. The text names the card's files, so
 * none of it reaches a disk in plaintext. A small text stays in memory. Of a larger one, all but
 * the beginning goes to an unnamed file in the home, encrypted with a key that exists only in this
 * process's guarded memory. Neither a kill nor a seizure leaves anything decryptable.
 *
 * One thread writes it. Once it is complete, any number of threads may read it repeatedly.
 *
 * The file `state/scratch` is unlinked at once and used without a name. In the app, each
 * `state/scratch-part-N` has 2 MiB of the scratch file of a proxy clip. The app removes those of an
 * earlier run before it writes its first.
 */
#pragma once

#include "base/spill.h"
#include "home/home.h"

/* This much of the beginning, and all of the first piece, stays in memory. */
#define SL_SCRATCH_IN_MEMORY_BYTES (256u << 10)

/* Creates an empty, unnamed file in the home, for temporary data that reveals nothing without a key
 * held in memory. The caller closes *ret. */
sl_rc sl_scratch_create_unnamed_file(struct sl_home *home, const struct sl_vault *v, int *ret,
                                     struct sl_err *err);

struct sl_scratch;

/* `home` and `v` must outlive it. The caller owns *ret. */
sl_rc sl_scratch_new(struct sl_home *home, const struct sl_vault *v, struct sl_scratch **ret,
                     struct sl_err *err);
void sl_scratch_free(struct sl_scratch *s); /* wipes it */
SL_OWNED(scratch)

/* Appends bytes. SL_E_SYSTEM: out of memory, or no free space in the home. */
sl_rc sl_scratch_append(struct sl_scratch *s, struct sl_view bytes, struct sl_err *err);
/* Overwrites the first bytes, at most as many as the first piece had. */
void sl_scratch_overwrite_start(struct sl_scratch *s, struct sl_view first_bytes);

uint64_t sl_scratch_bytes(const struct sl_scratch *s);
/* Reads `count` bytes at offset `at`, all of which must exist. SL_E_SYSTEM: they cannot be read
 * back, or differ from what was written. */
sl_rc sl_scratch_read(const struct sl_scratch *s, uint64_t at, uint8_t *to, size_t count,
                      struct sl_err *err);

/* Provides scratch files to modules that know nothing of homes. The struct must not be moved. */
struct sl_scratch_spill {
    struct sl_spill spill;
    const struct sl_os *os;
    struct sl_home *home;
    const struct sl_vault *vault;
};
/* Initialises *scratch. Returns NULL if `home` is NULL. */
const struct sl_spill *sl_scratch_spill_in_home(struct sl_scratch_spill *scratch,
                                                struct sl_home *home, const struct sl_vault *v);
/* For callers without a home: the files are in /var/tmp, equally unnamed and encrypted. */
const struct sl_spill *sl_scratch_spill_in_temp_dir(struct sl_scratch_spill *scratch,
                                                    const struct sl_os *os);
