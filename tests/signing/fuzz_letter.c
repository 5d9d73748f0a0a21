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
    SL_AUTO_CLEAR(buf) once = sl_buf_upto(SL_LETTER_ROOM);
    SL_AUTO_CLEAR(buf) twice = sl_buf_upto(SL_LETTER_ROOM);
    static const struct sl_voice_file voice = {
        .need = 1, .count = 1, .has = 2, .keys = { { 9 } }
    };
    struct sl_view in = { data, size }, signatures[SL_TRUSTEES_MAX] = { in };
    char text[SL_SSH_SIGNATURE_TEXT + 1];
    uint8_t original[SL_SHA256_BYTES];
    struct sl_ssh_signature s, again;
    struct sl_weighed w;
    struct sl_err err;
    bool changed = false;

    if (sl_letter_undo(in, &once, &changed, &err) == SL_OK &&
        (sl_letter_undo(sl_buf_view(&once), &twice, &changed, &err) != SL_OK || changed))
        abort();
    (void)sl_letter_judge(in, &err);
    (void)sl_letter_original(in, original);
    twice.len = 0;
    if (sl_letter_weigh(&voice, in, signatures, &twice, &w, &err) == SL_OK &&
        sl_weighed_rc(&w) == SL_OK)
        abort();
    if (sl_ssh_signature_read(in, &s)) {
        sl_ssh_signature_write(&s, text);
        if (!sl_ssh_signature_read((struct sl_view){ (const uint8_t *)text, SL_SSH_SIGNATURE_TEXT },
                                   &again) ||
            memcmp(&s, &again, sizeof s) != 0)
            abort();
    }
    return 0;
}
