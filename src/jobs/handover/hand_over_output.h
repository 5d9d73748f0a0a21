/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The encrypted output of `safelight hand-over`: one file (hand_over.c), or several as tar
 * archives (hand_over_folder.c).
 */
#pragma once

#include <safelight.h>

#include "crypto/age_stream.h"
#include "production/production.h"
#include "select/selection.h"
#include "user_files/stream.h"

struct sl_hand_over_output {
    struct sl *sl;
    const struct sl_hand_over *job;
    struct sl_stream_out *file; /* the current output file; borrowed */
    struct sl_age_writer *writer;
    struct sl_buf ciphertext; /* ciphertext waiting to be written */
    size_t header_bytes;
    struct sl_handed_over *ret;
    uint64_t done_bytes, total_bytes;
};
void sl_hand_over_output_clear(struct sl_hand_over_output *output);

/* Prepares the next output file's age header, encrypted to the recipient. */
sl_rc sl_hand_over_output_start_encryption(struct sl_hand_over_output *output, struct sl_err *err);
/* Returns the size of the encrypted file for `plain_bytes` of input. */
uint64_t sl_hand_over_output_encrypted_size(const struct sl_hand_over_output *output,
                                            uint64_t plain_bytes);
/* Opens output->file. Returns SL_E_SYSTEM if its disk has less than `needed_bytes` free. */
sl_rc sl_hand_over_output_open(struct sl_hand_over_output *output, uint64_t needed_bytes,
                               struct sl_err *err);
sl_rc sl_hand_over_output_write(struct sl_hand_over_output *output, struct sl_view bytes,
                                struct sl_err *err);
/* Finishes the encryption. The file has no name until sl_stream_out_commit(). */
sl_rc sl_hand_over_output_finish(struct sl_hand_over_output *output, struct sl_err *err);

/* Encrypts a selection as tar archives, with a folder for each roll. Call
 * sl_selection_finish() first. */
sl_rc sl_hand_over_write_archives(struct sl_hand_over_output *output,
                                  const struct sl_production *prod,
                                  const struct sl_selection *selection, struct sl_err *err);
