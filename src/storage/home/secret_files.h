/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Small secret files of one production, in four folders (enum sl_secret_dir). Each is encrypted to
 * the home's owner, so it needs no passphrase of its own and stock age can decrypt it.
 *   - "open": lockers that were unlocked or granted (locker_keys.h)
 *   - "asked": keys of requests, and what was exchanged offline as files
 *   - "begun": operations that the administrator's commands began (members/resume.h)
 *   - "lockers": lockers that were created after setup (later_lockers.h)
 *
 * docs/format/home.md lists the files. These files in "asked" have a layout or a derived name:
 *
 *   file                 content
 *   `k-LOCKER-EPOCH-ID`  LOCKER and ID are the ids of the locker and the request in hex, and EPOCH
 *                        is a number. The file holds the identity as text, `AGE-SECRET-KEY-1...`,
 *                        without a newline. Its recipient is in the request (docs/format/quorum.md,
 *                        "Request").
 *   `m-KEEPER`           the hash of the entry that gives this keeper's new address, once the user
 *                        has been shown it
 *   `w-KEEPER`           when this keeper's credentials last changed here, for writing (8 bytes)
 *                        and for reading (8), in seconds since 1970
 *   `l-KEEPER`           the word `lost`
 *   `c-KEEPER`           the path that the user chose. A cancelled move to that path does not undo
 *                        the choice
 *   `cancelled`          the ids of the cancelled keepers. If it is unreadable, it is rebuilt from
 *                        the remembered entries
 *   `full`, `spare`      the ids of the disks whose set was full, or not yet in use, when the
 *                        journal was last read
 *   `setN-KEEPER`        the ids of the keepers whose entries this keeper of set N has received for
 *                        the closing (DEED-36)
 *   `roll-versions`      the first 8 bytes of the last part's hash of each restored roll, the
 *                        newest first, at most 2048
 *   `n-HEX`              see request_notes.h
 *   `heard`              see production/lost_news.h
 *   `h-HEX`              the SHA-256 of the one new quorum to which this trustee has handed over.
 *                        HEX is derived as for `n-HEX`, from the production's id, over
 *                        "handed over"
 *   `p-promise`          the last line of the joint letter that the trustee signed; of several, the
 *                        one with the highest number
 *   `p-HEX`              the last line of one joint letter that the trustee signed. HEX is derived
 *                        as for `n-HEX`, from the letter's SHA-256, over
 *                        "safelight/1 joint letter signed"
 *   `jX-HEX`             see docs/format/joint.md. HEX is derived as for `n-HEX`, from the letter's
 *                        SHA-256, over "safelight/1 joint answers"
 */
#pragma once

#include "crypto/derive.h"
#include "home/home.h"

#define SL_SECRET_FILE_NAME_MAX  80u
#define SL_SECRET_FILE_BYTES_MAX 16384u

enum sl_secret_dir {
    SL_SECRET_DIR_LOCKER_KEYS,
    SL_SECRET_DIR_REQUESTS,
    SL_SECRET_DIR_PROGRESS,
    SL_SECRET_DIR_LOCKERS
};

/* Derives a file name for the item with this hash: `prefix`, then 32 hex digits that require the
 * person's key to compute. An intercepted or public item therefore cannot be linked to a seized
 * home. `info` separates the purposes. */
sl_rc sl_secret_file_derive_name(const struct sl_vault *v, const char *prefix, const char *info,
                                 const uint8_t hash[SL_SHA256_BYTES],
                                 char ret[SL_SECRET_FILE_NAME_MAX + 1], struct sl_err *err);

/* Stores `plain` (1..SL_SECRET_FILE_BYTES_MAX bytes) under `name`, replacing any existing file.
 * Names consist of letters, digits and '-'. SL_E_REFUSED: the home has no personal key. */
sl_rc sl_secret_file_store(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                           const char *name, struct sl_view plain, struct sl_err *err);
/* Reads and decrypts a file. SL_E_MISSING: it does not exist. The caller owns *ret. */
sl_rc sl_secret_file_load(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                          const char *name, struct sl_secret **ret, struct sl_err *err);
/* Re-encrypts a file so that the home's `next_owner` can also decrypt it. SL_E_MISSING: it does not
 * exist. */
sl_rc sl_secret_file_add_recipient(struct sl_home *h, const struct sl_vault *v,
                                   enum sl_secret_dir dir, const char *name,
                                   const struct sl_age_identity *next_owner, struct sl_err *err);
/* Deletes a file. SL_E_MISSING: it does not exist. */
sl_rc sl_secret_file_delete(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                            const char *name, struct sl_err *err);
/* Calls `callback` for every name, in the file system's order. */
typedef sl_rc sl_secret_file_fn(void *ctx, const char *name, struct sl_err *err);
sl_rc sl_secret_files_list(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                           sl_secret_file_fn *callback, void *ctx, struct sl_err *err);
