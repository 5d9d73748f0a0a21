/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as the note about a file that an interrupted command wrote. In an accepted
 * note, the verification code is terminated and every byte belongs to a field.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"

/* NOLINTNEXTLINE(bugprone-suspicious-include): the decoder is static. */
#include "members/resume.c"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct output_note note;

    if (!parse_output_note((struct sl_view){ data, size }, &note))
        return 0;
    const size_t code_bytes = strnlen(note.code, sizeof note.code);
    const size_t invitee_bytes =
        note.has_invitee ? 1 + sizeof note.invitee + sizeof note.written_ns : 0;
    if (code_bytes == sizeof note.code ||
        size != sizeof note.args_hash + code_bytes + invitee_bytes)
        abort();
    return 0;
}
