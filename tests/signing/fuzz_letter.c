/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a letter from anywhere, and a signature from anywhere. What is undone once needs it
 * no more; nobody has signed it; a signature that is read is written back the same.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "signing/verify.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) once = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    SL_AUTO_CLEAR(buf) twice = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    static const struct sl_signers_file voice = {
        .need = 1, .count = 1, .present = 2, .keys = { { 9 } }
    };
    struct sl_view in = { data, size }, signatures[SL_TRUSTEES_MAX] = { in };
    char text[SL_SSH_SIGNATURE_TEXT + 1];
    uint8_t original[SL_SHA256_BYTES];
    struct sl_ssh_signature s, again;
    struct sl_verify_result w;
    struct sl_err err;
    bool changed = false;

    if (sl_letter_normalise_line_endings(in, &once, &changed, &err) == SL_OK &&
        (sl_letter_normalise_line_endings(sl_buf_view(&once), &twice, &changed, &err) != SL_OK ||
         changed))
        abort();
    (void)sl_letter_validate(in, &err);
    (void)sl_letter_parse_original_hash(in, original);
    twice.len = 0;
    if (sl_verify_signed_letter(&voice, in, signatures, &twice, &w, &err) == SL_OK &&
        sl_verify_result_to_rc(&w) == SL_OK)
        abort();
    if (sl_ssh_signature_parse(in, &s)) {
        sl_ssh_signature_format(&s, text);
        if (!sl_ssh_signature_parse(
                (struct sl_view){ (const uint8_t *)text, SL_SSH_SIGNATURE_TEXT }, &again) ||
            memcmp(&s, &again, sizeof s) != 0)
            abort();
    }
    return 0;
}
