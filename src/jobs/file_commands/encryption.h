/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Starts an age file for the recipients or the passphrase of `safelight encrypt`.
 */
#pragma once

#include "crypto/age_stream.h"
#include "user_files/stream.h"

/* Returns SL_E_USAGE unless the job has either recipients or a passphrase. */
sl_rc sl_encryption_check_recipients(const struct sl_encrypt *job, struct sl_err *err);
/* `out` must not be a file of recipients. The caller owns *ret. */
sl_rc sl_encryption_start(struct sl *sl, const struct sl_encrypt *job,
                          const struct sl_stream_out *out, struct sl_age_writer **ret,
                          size_t *header_bytes, struct sl_err *err);
