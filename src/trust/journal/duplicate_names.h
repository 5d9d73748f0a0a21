/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects one name used for two keys. Safelight assigns each name only once, but a holder of the
 * administrator's key can bypass that. People make decisions by name, so they must be warned.
 */
#pragma once

#include "journal/load.h"

struct sl_journal_author {
    char alias[SL_ALIAS_MAX + 1];
    char normalised[SL_ALIAS_MAX + 1]; /* result of sl_journal_normalise_alias() */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    enum sl_role role;
    /* time claimed by the administrator's entry, in seconds since 1970; 0: unknown */
    int64_t added_time;
    size_t session; /* index of the session that added the key; SIZE_MAX: the setup entry */
    bool revoked;   /* the key has been revoked */
};

/* Computes the form in which names are compared. A person's name is read by people, so lookalikes
 * get the same form. A machine's name is typed, so it is left unchanged. */
void sl_journal_normalise_alias(const char *alias, enum sl_role role, char ret[SL_ALIAS_MAX + 1]);

/* Lists every key whose name, or a lookalike, another key also has. Keys with one name are
 * adjacent, oldest first. Write-only machines are included only if a person has the same name. The
 * caller frees *ret. */
sl_rc sl_journal_list_authors_sharing_alias(const struct sl_journal *j,
                                            struct sl_journal_author **ret, size_t *count,
                                            struct sl_err *err);

/* Lists every key from the setup entry or added by an administrator, each once: the administrator,
 * the trustees, then the rest, oldest first. The caller frees *ret. */
sl_rc sl_journal_list_authors(const struct sl_journal *j, struct sl_journal_author **ret,
                              size_t *count, struct sl_err *err);

#define SL_KEY_DIGITS_MIN 8u

/* Returns whether `name` means the person or kit with this alias and key. Because two keys may
 * share an alias, `name` may also be a key prefix in hex; 64 hex digits always mean a key. */
bool sl_journal_name_matches_author(const char *name, const char *alias,
                                    const uint8_t key[SL_SIGN_PUBLIC_BYTES]);

/* Finds the keys that an administrator added in this role and that `name` means. Each key is listed
 * once. Returns the number found, at most `capacity`. */
size_t sl_journal_find_authors_by_name(const struct sl_journal *j, const char *name,
                                       enum sl_role role, struct sl_journal_author *ret,
                                       size_t capacity);
