/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a deposit file. Its entries can all be taken, and it is not signed with a key that
 * nobody has.
 */
#include "quorum/deposit_file.h"

#include <stdlib.h>

#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const uint8_t KEY[SL_SIGN_PUBLIC_BYTES] = { 1 };
    struct sl_deposit_file file;
    struct sl_deposit_entry entry;

    if (!sl_deposit_file_read((struct sl_view){ data, size }, &file))
        return 0;
    while (sl_deposit_file_next_entry(&file.entries, &entry))
        continue;
    if (file.entries.len != 0 || file.signature.len != SL_SIGNATURE_BYTES ||
        file.signed_part.len + file.signature.len > size || sl_deposit_file_verify(&file, KEY))
        abort();
    return 0;
}
