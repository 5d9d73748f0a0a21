/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts and decrypts age files, without a production.
 */
#ifndef SAFELIGHT_ENCRYPT_H
#define SAFELIGHT_ENCRYPT_H

#include <stdbool.h>
#include <stddef.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

struct sl_encrypt {
    const char *const *recipients; /* "age1..." */
    size_t recipient_count;
    /* one recipient per line, # comments; "-": standard input */
    const char *const *recipient_files;
    size_t recipient_file_count;
    bool passphrase; /* encrypt with a passphrase instead */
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

#endif
