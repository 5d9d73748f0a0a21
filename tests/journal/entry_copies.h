/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The journal gives copies. A test that wants to point at one has it kept here, for long enough.
 */
#pragma once

#include <stdalign.h>
#include <string.h>

#include "journal/load.h"

#define COPIES 8192u

static inline const void *copy_kept(const void *value, size_t bytes)
{
    static struct {
        alignas(max_align_t) uint8_t bytes[SL_TABLE_ROW_MAX];
    } copies[COPIES];
    static size_t next;

    return memcpy(copies[next++ % COPIES].bytes, value, bytes);
}

#define COPY(value)                                                                                \
    ((const __typeof__(value) *)copy_kept((__typeof__(value)[]){ value }, sizeof(value)))

/* NULL: there is none. */
static inline const struct sl_roll *copy_of_roll(const struct sl_journal *j, int locker,
                                                 struct sl_view name)
{
    struct sl_roll roll;

    return sl_journal_find_roll(j, locker, name, &roll) ? COPY(roll) : NULL;
}

static inline bool copy_is_key(const struct sl_wrapped_key *wrapped, const struct sl_secret *key)
{
    SL_AUTO_FREE(secret) *its = NULL;

    return sl_keyring_unwrap_to_secret(wrapped, &its, NULL) == SL_OK && sl_secret_equal(its, key);
}
