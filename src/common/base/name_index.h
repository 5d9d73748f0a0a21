/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A sorted index of names, each with a fixed-size note, such as the paths that a restore must
 * write. Names are added in any order and looked up afterwards. Memory use stays small for any
 * number of names: external_sort.h sorts them and paged.h stores them. As with paged.h, call
 * sl_roster_sound() before acting on the result of a lookup.
 */
#pragma once

#include "base/external_sort.h"
#include "base/paged.h"

#define SL_ROSTER_NAME_MAX (5u << 10) /* bytes; a name must not contain NUL */
#define SL_ROSTER_NOTE_MAX 256u

struct sl_roster { /* may be moved */
    struct sl_sorted coming;
    struct sl_paged rows, names;
    size_t note_bytes;
    size_t count; /* valid after sl_roster_settle() */
};

struct sl_roster sl_roster_new(struct sl_pager *pager, size_t note_bytes);
void sl_roster_clear(struct sl_roster *r); /* leaves it empty and reusable */

/* Adds a name. `note` is NULL if notes have zero length. Returns SL_E_SYSTEM if out of memory. */
sl_rc sl_roster_add(struct sl_roster *r, uint32_t group, struct sl_view name, const void *note,
                    struct sl_err *err);
/* Ends the adding of names, and sorts the rows by group, then by memcmp() with the shorter name
 * first, then by insertion order. Returns SL_E_SYSTEM if out of memory or if spilled data cannot be
 * read back. */
sl_rc sl_roster_settle(struct sl_roster *r, struct sl_err *err);
/* checks its pager for errors */
sl_rc sl_roster_sound(const struct sl_roster *r, struct sl_err *err);

/* Returns the first row that does not sort before this name, or `count` if there is none. */
size_t sl_roster_seek(const struct sl_roster *r, uint32_t group, struct sl_view name);
/* Returns whether `row` exists and has this name, even if it is marked as deleted. */
bool sl_roster_is(const struct sl_roster *r, size_t row, uint32_t group, struct sl_view name);
/* Returns whether any row has this name and is not marked as deleted. */
bool sl_roster_has(const struct sl_roster *r, uint32_t group, struct sl_view name);

/* Copies the row's name, NUL-terminated, to `ret`. Returns its length. */
size_t sl_roster_name(const struct sl_roster *r, size_t row, char ret[SL_ROSTER_NAME_MAX + 1]);
/* Copies the row's note to `ret`. Returns false if sl_roster_strike() marked the row as deleted. */
bool sl_roster_note(const struct sl_roster *r, size_t row, void *ret);
void sl_roster_note_anew(struct sl_roster *r, size_t row, const void *note);
void sl_roster_strike(struct sl_roster *r, size_t row);
