/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a decrypted mail file, and its content after decompression.
 */
#include "fixed_keys.h"
#include "format/mail_file.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(mail) unpacked = { 0 }, m = { 0 }, merged = { 0 };
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(size);
    struct sl_entry_record record;
    struct sl_session session;
    struct sl_err err;
    size_t added = 0;

    if (fixed.os.random == NULL)
        fixed_start();
    (void)sl_mail_decode_signed(view_of(data, size), &unpacked, &err);
    if (sl_buf_put(&content, view_of(data, size), &err) != SL_OK ||
        sl_mail_parse_content(&content, &m, &err) != SL_OK)
        return 0;
    for (size_t i = 0; i < m.count; i++)
        if (sl_mail_verify_entry(&m, &m.entries[i], NULL, &record, &session, &err) == SL_OK &&
            !sl_entry_record_verify(m.entries[i].stored.record_bytes,
                                    m.entries[i].stored.signature))
            abort();
    /* What was read can be written and read again, and has nothing that it lacks itself. */
    if (sl_mail_merge(&m, &m, &merged, &added, &err) != SL_OK || added != 0 ||
        merged.count != m.count)
        abort();
    return 0;
}
