/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rules for stored credentials, which credentials.c shares with credentials_parse.c.
 */
#pragma once

#include "keeper/credentials.h"

/* The role of a credential without a role prefix. It follows the values of enum sl_access_role. */
#define ALL_ROLES 4

struct credential {
    struct sl_view line; /* "name=value" without the line feed */
    size_t name_len;
};

/* Returns the role that a name belongs to, or ALL_ROLES. *prefix_len is the length of its prefix,
 * such as "write.", or 0. */
int sl_credentials_role_of_name(struct sl_view name, size_t *prefix_len);
/* Return whether a name or a value is well-formed. */
bool sl_credentials_is_valid_name(struct sl_view name);
bool sl_credentials_is_valid_value(struct sl_view value);
/* Compares two struct credential by name, for qsort(). */
int sl_credentials_compare_names(const void *a, const void *b);
/* Finds the value of `name` that applies to `role`, which may be ALL_ROLES. */
bool sl_credentials_find_value(struct sl_view text, int role, const char *name,
                               struct sl_view *ret);
/* Returns the error for credentials that exceed the limits. */
sl_rc sl_credentials_fail_too_many(struct sl_err *err);
/* Sorts `items` by name, and joins them into the stored form. *ret is NULL if there are none. */
sl_rc sl_credentials_join_sorted(struct credential *items, size_t count, struct sl_secret **ret,
                                 struct sl_err *err);
