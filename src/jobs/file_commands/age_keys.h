/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads age recipients (public keys) and identities (private keys) from command arguments and from
 * files in age's formats, for use with crypto/age.h.
 */
#pragma once

#include "crypto/age.h"
#include "user_files/stream.h"

#define SL_KEY_FILE_BYTES_MAX (1u << 20) /* size limit of one recipients or identity file */

struct sl_age_keys_recipients {
    size_t count;
    struct sl_age_recipient *list; /* SL_AGE_STANZAS_MAX elements, allocated once */
};
void sl_age_keys_recipients_clear(struct sl_age_keys_recipients *recipients);

/* Read all recipients that `job` names. Files hold one recipient per line; empty lines and lines
 * that start with '#' are skipped. SSH keys and plugins give SL_E_USAGE, with a message that names
 * them. This also checks that `out` is not one of the files. The caller clears *ret, even after a
 * failure. */
sl_rc sl_age_keys_read_recipients(const struct sl *sl, const struct sl_encrypt *job,
                                  const struct sl_stream_out *out,
                                  struct sl_age_keys_recipients *ret, struct sl_err *err);
/* Adds one more, as text. */
sl_rc sl_age_keys_add_recipient(struct sl_age_keys_recipients *recipients, struct sl_view text,
                                struct sl_err *err);

struct sl_age_keys_identities {
    size_t count;
    struct sl_age_identity **list; /* SL_AGE_STANZAS_MAX elements, allocated once */
};
void sl_age_keys_identities_clear(struct sl_age_keys_identities *ids);

/* Read every identity file of `job`. A file has one identity per line, with comments as above, as
 * age-keygen writes it. It may also be an age file (armored or not) encrypted with a passphrase,
 * which is then asked for. The caller clears *ret, even after a failure. */
sl_rc sl_age_keys_read_identities(const struct sl *sl, const struct sl_decrypt *job,
                                  const struct sl_stream_out *out,
                                  struct sl_age_keys_identities *ret, struct sl_err *err);
