/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts and decrypts age files, and sends files and folders as numbered pieces of one
 * (docs/format/people.md). None of this needs a production.
 */
#ifndef SAFELIGHT_ENCRYPT_H
#define SAFELIGHT_ENCRYPT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/contact.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

struct sl_encrypt {
    const char *const *recipients; /* "age1..." */
    size_t recipient_count;
    /* one recipient per line, # comments; "-": standard input */
    const char *const *recipient_files;
    size_t recipient_file_count;
    /* A contact file, or NULL. If `at` has a production, a key that it has revoked is refused. */
    const char *to;
    struct sl_key_location at;
    struct sl_person_shown *recipient_shown; /* optional: receives the name and code of `to` */
    bool passphrase;                         /* encrypt with a passphrase instead */
    struct sl_passphrase_from from;
    bool armor;
    const char *in;  /* NULL or "-": standard input */
    const char *out; /* NULL or "-": standard output */
    bool force;      /* replace an existing `out`; without this, that is SL_E_USAGE */
};
sl_rc sl_encrypt_file(struct sl *sl, const struct sl_encrypt *job, struct sl_err *err);

struct sl_decrypt {
    const char *const *identity_files; /* age identity files, encrypted or not */
    size_t identity_file_count;
    struct sl_passphrase_from from; /* for the input file, or for encrypted identity files */
    const char *in, *out;
    bool force;
};
/* Decrypt an age file. If it is damaged, this returns SL_E_BROKEN: output stops after the last good
 * chunk and remains as OUT.part. */
sl_rc sl_decrypt_file(struct sl *sl, const struct sl_decrypt *job, struct sl_err *err);

/* ---- files and folders as pieces ---- */

#define SL_PIECE_BYTES_DEFAULT UINT64_C(1900000000) /* fits FAT32, and a messenger's 2 GB */
#define SL_PIECES_MAX          9999u

struct sl_pieces_send {
    struct sl_encrypt encrypt; /* only the recipients, and the folder for the pieces as `out` */
    const char *const *paths;  /* files and folders, each stored under its last name */
    size_t path_count;
    const char *reply_to; /* the sender's contact file, or NULL */
    uint64_t piece_bytes; /* the most in one piece; 0: SL_PIECE_BYTES_DEFAULT */
    bool dry_run;
};
struct sl_pieces_sent {
    uint64_t files, bytes, encrypted_bytes;
    unsigned pieces;
};
/* After a failure, no piece remains. */
sl_rc sl_pieces_send(struct sl *sl, const struct sl_pieces_send *job, struct sl_pieces_sent *ret,
                     struct sl_err *err);

struct sl_pieces_open {
    /* `out` is the folder for the content. Without identity files, the key is that of `at`. */
    struct sl_decrypt decrypt;
    struct sl_key_location at;
    const char *const *paths; /* pieces, whole age files, and folders of them */
    size_t path_count;
    bool dry_run; /* only checks that no piece is missing, and needs no key */
    void (*missing)(void *ctx, const char *name); /* optional: called for each missing piece */
    void *ctx;
};
struct sl_pieces_opened {
    char name[256];        /* the part of the first piece's name before its number; any bytes */
    uint64_t files, bytes; /* of the content, without the sender's contact file */
    uint64_t pieces, encrypted_bytes;
    bool numbered;            /* false: of some input, nobody knows whether more belongs to it */
    char reply_contact[3001]; /* the text of the sender's contact file, if there is one sending */
};
/* Replaces no file, and continues an earlier run. Until an archive is completely unpacked, the
 * folder has an empty file whose name begins with INCOMPLETE. */
sl_rc sl_pieces_open(struct sl *sl, const struct sl_pieces_open *job, struct sl_pieces_opened *ret,
                     struct sl_err *err);

#endif
