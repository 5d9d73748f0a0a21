/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes and copies key folders, and deletes their cache of the journal.
 */
#ifndef SAFELIGHT_KEY_FOLDER_H
#define SAFELIGHT_KEY_FOLDER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/plugged.h>
#include <safelight/status.h>

enum sl_key_folder_kind {
    SL_KEY_FOLDER_ON_SET, /* write-only: has recipients, keepers and its own signing key */
    SL_KEY_FOLDER_ABROAD, /* has everything that this key folder has */
};
struct sl_key_folder_make {
    struct sl_key_location at; /* the source key folder: the one that created the production */
    enum sl_key_folder_kind kind;
    const char *out;            /* folder of the new key folder; must be empty or not exist */
    const char *alias;          /* its author name in the journal; NULL: "on set" or "abroad" */
    const char *const *lockers; /* on set: lockers it may write to; none: all */
    size_t locker_count;
    struct sl_passphrase_from new_from; /* passphrase of the new key folder */
    bool new_no_passphrase;
};
sl_rc sl_key_folder_make(struct sl *sl, const struct sl_key_folder_make *job, struct sl_err *err);

struct sl_forgotten_cache {
    unsigned productions; /* number examined */
    unsigned files;
    uint64_t bytes;
};
/* Delete a key folder's cached copy of the journal, for every production or only for
 * at->production. This asks for nothing and loses nothing, because the keepers supply the journal
 * again. SL_E_MISSING: the key folder does not know that production. */
sl_rc sl_forget_journal_cache(struct sl *sl, const struct sl_key_location *at,
                              struct sl_forgotten_cache *ret, struct sl_err *err);

/* The contents of a key folder, held in locked memory so that its disk can be unplugged while it is
 * copied. */
struct sl_key_folder_held;
/* Unlock a key folder and load it. SL_E_REFUSED: it is not the administrator's. The caller frees
 * *ret. */
sl_rc sl_key_folder_hold(struct sl *sl, const struct sl_key_location *at,
                         struct sl_key_folder_held **ret, struct sl_err *err);
void sl_key_folder_held_free(struct sl_key_folder_held *h);
/* Whether losing this key folder would lose the footage. */
enum sl_only_key sl_key_folder_held_only_key(const struct sl_key_folder_held *h);
/* Whether a recovery record is stored at its keepers. If so, the recovery phrase on paper can
 * replace a copy of the key folder. */
bool sl_key_folder_held_has_recovery_record(const struct sl_key_folder_held *h);
/* Write a copy with the same passphrase to a new folder on `disk`, named "safelight" if that name
 * is free, and read it back. `ret` receives the folder. A copy that an earlier run wrote there is
 * reused. SL_E_USAGE: the key folder itself is on that disk. */
sl_rc sl_key_folder_held_copy(struct sl_key_folder_held *h, const char *disk,
                              char ret[SL_KIT_PATH_BYTES], struct sl_err *err);

#endif
