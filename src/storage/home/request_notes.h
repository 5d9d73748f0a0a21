/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A home's private notes about a request or a text, looked up by that item's hash. The hash is
 * stored only in encrypted form, and deriving the file name from it requires the person's key. The
 * texts of a released film are public, and a locked home must not reveal that its owner was asked
 * about them.
 *
 * An `asked/n-HEX.age` note has one of two forms:
 *
 * - `s` and the SHA-256 (32) of the request or text: it was shown to the trustee. Then follow
 *   `shown`, `yes` or `no`, and the ID that the requester chose. The answer itself is encrypted to
 *   the requester.
 * - `w` and the SHA-256: how long the text's author has not checked in. journal/check_in.h has the
 *   layout.
 *
 * HEX is derived with the person's key (secret_files.h). Older notes are named `s-` or `w-` and the
 * SHA-256 itself.
 */
#pragma once

#include "crypto/derive.h"
#include "home/home.h"

#define SL_REQUEST_NOTE_BYTES_MAX 15000u

/* The kinds of note: a trustee's answer, and how long a text's author has gone without a
 * check-in. */
enum sl_request_note_kind { SL_REQUEST_NOTE_ANSWER, SL_REQUEST_NOTE_SILENCE };

/* Stores `plain` as the note for the item with this hash, replacing any existing note. */
sl_rc sl_request_note_store(struct sl_home *h, const struct sl_vault *v,
                            enum sl_request_note_kind kind, const uint8_t hash[SL_SHA256_BYTES],
                            struct sl_view plain, struct sl_err *err);
/* SL_E_MISSING: there is no note. The caller owns *ret. */
sl_rc sl_request_note_load(struct sl_home *h, const struct sl_vault *v,
                           enum sl_request_note_kind kind, const uint8_t hash[SL_SHA256_BYTES],
                           struct sl_secret **ret, struct sl_err *err);

/* Calls `callback` for every note of this kind, skipping damaged ones. */
typedef void sl_request_note_fn(void *ctx, const uint8_t hash[SL_SHA256_BYTES],
                                struct sl_view plain);
sl_rc sl_request_notes_list(struct sl_home *h, const struct sl_vault *v,
                            enum sl_request_note_kind kind, sl_request_note_fn *callback, void *ctx,
                            struct sl_err *err);

/* Renames notes in the older format, which are named by the hash itself. Until a command can write
 * to the home, they are still found under those names. */
sl_rc sl_request_notes_migrate_legacy(struct sl_home *h, const struct sl_vault *v,
                                      struct sl_err *err);
