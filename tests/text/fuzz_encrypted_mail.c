/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a mailbox with sealed files in it. All that is found together is at
 * most a small multiple of the file.
 */
#include <stdlib.h>

#include "fuzz/fuzz.h"
#include "text/age_scan.h"
#include "text/container.h"
#include "text/text.h"

static sl_rc weigh(void *who, struct sl_view bytes, struct sl_err *err)
{
    (void)err;
    *(size_t *)who += bytes.len;
    return SL_OK;
}

static sl_rc weigh_file(void *sum, const struct sl_age_scan_file *file, struct sl_err *err)
{
    if (file->header_len > file->bytes.len ||
        (file->state == SL_AGE_SCAN_WHOLE && file->header_len == 0))
        abort();
    return weigh(sum, file->bytes, err);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_FREE(secret) *invitation = NULL;
    SL_AUTO_CLEAR(age_scan) scan = { 0 };
    size_t found = 0;

    for (size_t known_len = 0; known_len <= 212; known_len += 212) {
        const struct sl_age_scanner scanner = { weigh_file, &found, .known_len = known_len };
        /* What follows the start of an embedded binary file is searched again. */
        if (sl_age_scan_each(scanner, (struct sl_view){ data, size }, NULL) != SL_OK ||
            found > 4 * SL_TEXT_OUTPUT_MAX(size))
            abort();
        found = 0;
    }
    const sl_rc rc = sl_age_scan_list((struct sl_view){ data, size }, &scan, NULL);
    if (rc != SL_OK && rc != SL_E_USAGE)
        abort();
    if (sl_text_for_each_mail_part((struct sl_view){ data, size }, weigh, &found, NULL) != SL_OK ||
        found > size)
        abort();
    (void)sl_text_find_keeper_invitation((struct sl_view){ data, size }, &invitation, NULL);
    SL_AUTO_CLEAR(buf) message = sl_buf_upto(8 * size + 8);
    (void)sl_text_read_message((struct sl_view){ data, size }, &message, NULL);
    (void)sl_container_find((struct sl_view){ data, size });
    return 0;
}
