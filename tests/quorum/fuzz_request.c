/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a request. What is believed is signed, and within its limits.
 */
#include "fixture.h"
#include "fuzz/fuzz.h"
#include "quorum/request_file.h"

/* The input is tried as a request file, and as the plaintext of one. */
static void open_as_file(struct sl_view in)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(in.len + 4096), request = sl_buf_upto(2 * in.len + 1);
    SL_AUTO_FREE(age_identity) *key = fixed_identity(7);
    uint8_t header[12 + SL_SHA256_BYTES] = "SLUNLCK\n\1";
    struct sl_cur c = sl_cur_over(in);
    struct sl_age_recipient to;

    (void)sl_request_file_read_hash(in, header + 12, NULL);
    (void)sl_request_file_open(key, in, &request, NULL, NULL);
    sl_sha256_of(sl_cur_take(&c, sl_cur_u16(&c)), header + 12);
    sl_age_identity_to_recipient(key, &to);
    if (sl_buf_put(&file, view_of(header, sizeof header), NULL) == SL_OK &&
        sl_age_encrypt(&to, 1, in, &file, NULL) == SL_OK)
        (void)sl_request_file_open(key, sl_buf_view(&file), &request, NULL, NULL);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_request r;
    struct sl_err err;

    fixed_start();
    open_as_file(view_of(data, size));
    if (sl_request_read_and_verify(view_of(data, size), &r, &err) != SL_OK)
        return 0;
    if (strlen(r.reason) < 1 || strlen(r.reason) > SL_REQUEST_REASON_MAX ||
        strlen(r.recipient) < 1 ||
        SL_REQUEST_HEADER_BYTES + strlen(r.recipient) + strlen(r.reason) + SL_SIGNATURE_BYTES !=
            size)
        abort();
    (void)sl_request_check_not_expired(&r, 0, &err);
    return 0;
}
