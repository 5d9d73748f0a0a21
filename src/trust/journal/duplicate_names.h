/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects one name used for two keys. Safelight assigns each name only once, but a holder of the
 * administrator's key can bypass that. People make decisions by name, so they must be warned.
 */
#pragma once

#include "journal/load.h"

struct sl_namesake {
    char alias[SL_ALIAS_MAX + 1];
    char looks[SL_ALIAS_MAX + 1]; /* result of sl_journal_looks() */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    enum sl_role role;
    /* time claimed by the administrator's entry, in seconds since 1970; 0: unknown */
    int64_t named;
    size_t session; /* index of the session that added the key; SIZE_MAX: the setup entry */
    bool revoked;   /* the key has been revoked */
};

/* Computes the form in which names are compared. A person's name is read by people, so lookalikes
 * get the same form. A machine's name is typed, so it is left unchanged. */
void sl_journal_looks(const char *alias, enum sl_role role, char ret[SL_ALIAS_MAX + 1]);

/* Lists every key whose name, or a lookalike, another key also has. Keys with one name are
 * adjacent, oldest first. Write-only machines are included only if a person has the same name. The
 * caller frees *ret. */
sl_rc sl_journal_namesakes(const struct sl_journal *j, struct sl_namesake **ret, size_t *count,
                           struct sl_err *err);

/* Lists every key from the setup entry or added by an administrator, each once: the administrator,
 * the trustees, then the rest, oldest first. The caller frees *ret. */
sl_rc sl_journal_everybody(const struct sl_journal *j, struct sl_namesake **ret, size_t *count,
                           struct sl_err *err);

#define SL_KEY_DIGITS_LEAST 8u

/* Returns whether `name` means the person or kit with this alias and key. Because two keys may
 * share an alias, `name` may also be a key prefix in hex; 64 hex digits always mean a key. */
bool sl_name_means(const char *name, const char *alias, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);

/* Finds the keys that an administrator added in this role and that `name` means. Each key is listed
 * once. Returns the number found, at most `room`. */
size_t sl_journal_called(const struct sl_journal *j, const char *name, enum sl_role role,
                         struct sl_namesake *ret, size_t room);
