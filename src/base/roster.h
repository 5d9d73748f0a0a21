/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names that come in any order and are then looked up in theirs, each with a note of one length:
 * the paths that a restore is to bring, say. However many there are, they take little memory: they
 * are sorted by sorted.h and lie in paged.h, whose rule holds here too. Ask the pager whether it is
 * sound before anything is told that came of a look-up.
 */
#pragma once

#include "base/paged.h"
#include "base/sorted.h"

#define SL_ROSTER_NAME_MAX (5u << 10) /* bytes, of which none is a NUL */
#define SL_ROSTER_NOTE_MAX 256u

struct sl_roster { /* it may be moved */
    struct sl_sorted coming;
    struct sl_paged rows, names;
    size_t note_bytes;
    size_t count; /* once it is settled */
};

struct sl_roster sl_roster_new(struct sl_pager *pager, size_t note_bytes);
void sl_roster_clear(struct sl_roster *r); /* it is a new one then */

/* `note` is NULL where notes have no bytes. SL_E_SYSTEM: no memory. */
sl_rc sl_roster_add(struct sl_roster *r, uint32_t group, struct sl_view name, const void *note,
                    struct sl_err *err);
/* No more comes. Rows stand by group, then by memcmp() with the shorter name first, then as they
 * came. SL_E_SYSTEM: no memory, or what was put aside cannot be read back. */
sl_rc sl_roster_settle(struct sl_roster *r, struct sl_err *err);
sl_rc sl_roster_sound(const struct sl_roster *r, struct sl_err *err); /* its pager */

/* The first row that does not stand before this name; `count` where all do. */
size_t sl_roster_seek(const struct sl_roster *r, uint32_t group, struct sl_view name);
/* Whether there is such a row, and it has this name, struck out or not. */
bool sl_roster_is(const struct sl_roster *r, size_t row, uint32_t group, struct sl_view name);
/* Whether a row has this name that is not struck out. */
bool sl_roster_has(const struct sl_roster *r, uint32_t group, struct sl_view name);

/* Its name with a NUL behind it; returns its length. */
size_t sl_roster_name(const struct sl_roster *r, size_t row, char ret[SL_ROSTER_NAME_MAX + 1]);
/* False: it is struck out. */
bool sl_roster_note(const struct sl_roster *r, size_t row, void *ret);
void sl_roster_note_anew(struct sl_roster *r, size_t row, const void *note);
void sl_roster_strike(struct sl_roster *r, size_t row);
