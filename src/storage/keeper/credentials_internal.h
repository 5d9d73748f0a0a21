/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rules for stored credentials, which credentials.c shares with credentials_parse.c.
 */
#pragma once

#include "keeper/credentials.h"

/* Whom a word is for: the parts, and everybody. */
#define FOR_ALL 4

struct word {
    struct sl_view line; /* "name=value" without its end */
    size_t name;         /* bytes of the name in it */
};

/* Returns the role that a name belongs to, or FOR_ALL. *prefix is the length of its prefix, such as
 * "write.", or 0. */
int sl_access_part_of(struct sl_view name, size_t *prefix);
/* Return whether a name or a value is well-formed. */
bool sl_access_is_name(struct sl_view name);
bool sl_access_is_value(struct sl_view value);
/* Compares two struct word by name, for qsort(). */
int sl_access_compare_names(const void *a, const void *b);
/* Finds the value of `name` that applies to the role `part`, which may be FOR_ALL. */
bool sl_access_find_value(struct sl_view words, int part, const char *name, struct sl_view *ret);
/* Returns the error for credentials that exceed the limits. */
sl_rc sl_access_fail_too_many(struct sl_err *err);
/* Sorts `words` by name, and joins them into the stored form. *ret is NULL if there are none. */
sl_rc sl_access_join_sorted(struct word *words, size_t count, struct sl_secret **ret,
                            struct sl_err *err);
