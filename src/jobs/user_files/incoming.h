/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The one reader for files that somebody sent. `identify` and every command that takes such a file
 * use it, so that they accept the same saved mails, and name rich text and archives alike.
 */
#pragma once

#include "crypto/secret.h"
#include "quorum/armor.h"
#include "user_files/stream.h"

/* The item that a command needs from a file. */
enum sl_incoming_item {
    SL_INCOMING_CONTACT,
    SL_INCOMING_REQUEST,
    SL_INCOMING_ANSWER,
    SL_INCOMING_ARMORED_AGE, /* an invitation, a key file or a testimony */
    SL_INCOMING_KIT,         /* a binary age file that needs a passphrase */
    SL_INCOMING_ENCRYPTED,   /* any other binary age file */
    SL_INCOMING_KEEPER_INVITATION,
    SL_INCOMING_ANY,
};

struct sl_incoming {
    struct sl_view bytes;      /* the whole file, in one of the two buffers */
    struct sl_secret *guarded; /* for a file that is small enough to be a plain secret */
    struct sl_buf unguarded;
};
void sl_incoming_clear(struct sl_incoming *file);

/* Reads a file ("-": standard input) into *ret, which must be zeroed, and which the caller clears
 * even after a failure. Up to `guarded_max` bytes stay in guarded memory. SL_E_BROKEN: it is too
 * large. Fails like sl_incoming_refuse_container() only if `wanted` cannot be read from it. */
sl_rc sl_incoming_read(const struct sl *sl, const char *path, enum sl_incoming_item wanted,
                       size_t guarded_max, struct sl_incoming *ret, struct sl_err *err);
/* The two halves of sl_incoming_read(). Opening names the folders that a Mac shows as documents. */
sl_rc sl_incoming_open(const struct sl *sl, const char *path, struct sl_stream_in *ret,
                       struct sl_err *err);
sl_rc sl_incoming_read_stream(const struct sl *sl, struct sl_stream_in *in,
                              enum sl_incoming_item wanted, size_t guarded_max,
                              struct sl_incoming *ret, struct sl_err *err);

/* Returns SL_E_USAGE with the reason code "rich-text" or "archive" if the file or an attachment is
 * one. `name` must be printable. */
sl_rc sl_incoming_refuse_container(const char *name, struct sl_view file, struct sl_err *err);
/* For commands that take everything in a mail: warns of an attachment that they cannot unpack. */
void sl_incoming_warn_of_container(struct sl *sl, const char *path, struct sl_view file);

/* Copies the binary age file that is attached to a saved mail. `wanted` is SL_INCOMING_KIT or
 * SL_INCOMING_ENCRYPTED. *ret is empty if there is none, or if `mail` is itself an age file; the
 * caller clears it. SL_E_USAGE: there are several different ones. */
sl_rc sl_incoming_extract_attachment(struct sl_view mail, enum sl_incoming_item wanted,
                                     struct sl_buf *ret, struct sl_err *err);

/* Reads a kit's file, or the kit that is attached to a saved mail. The caller owns *ret.
 * `was_attached` may be NULL. */
sl_rc sl_incoming_read_kit(const struct sl *sl, const char *path, struct sl_secret **ret,
                           bool *was_attached, struct sl_err *err);
/* Copies a whole file of 1 to `max` bytes, or returns SL_E_BROKEN. The caller owns *ret. */
sl_rc sl_incoming_copy_secret(const char *path, struct sl_view file, size_t max,
                              struct sl_secret **ret, struct sl_err *err);
