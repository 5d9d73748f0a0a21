/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The encrypted output of `safelight hand-over`: one file (hand_over.c), or several as tar
 * archives (hand_over_folder.c).
 */
#pragma once

#include <safelight/page.h>

#include "context/production.h"
#include "context/stream.h"
#include "crypto/age_stream.h"
#include "select/selection.h"

struct sl_giving {
    struct sl *sl;
    const struct sl_hand_over *job;
    struct sl_out *out; /* the current output file; borrowed */
    struct sl_age_writer *writer;
    struct sl_buf sealed; /* ciphertext waiting to be written */
    size_t header_bytes;
    struct sl_handed_over *ret;
    uint64_t done, all;
};
void sl_giving_clear(struct sl_giving *h);

/* Prepare the next output file's age header, encrypted to the recipient. */
sl_rc sl_giving_seal(struct sl_giving *h, struct sl_err *err);
/* The size of the encrypted file for `plain` bytes of input. */
uint64_t sl_giving_bytes(const struct sl_giving *h, uint64_t plain);
/* Open *h->out. SL_E_SYSTEM: its disk has less than `bytes` free. */
sl_rc sl_giving_begin(struct sl_giving *h, uint64_t bytes, struct sl_err *err);
sl_rc sl_giving_put(struct sl_giving *h, struct sl_view bytes, struct sl_err *err);
/* Finish the encryption. The file has no name until sl_out_finish(). */
sl_rc sl_giving_end(struct sl_giving *h, struct sl_err *err);

/* Encrypt a settled selection as tar archives, with a folder for each roll. */
sl_rc sl_hand_over_archive(struct sl_giving *h, const struct sl_vault_open *o,
                           const struct sl_wanted *w, struct sl_err *err);
