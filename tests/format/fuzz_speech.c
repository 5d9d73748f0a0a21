/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: what makers say. What is believed is written back the same.
 */
#include <stdlib.h>
#include <string.h>

#include "crypto/secret.h"
#include "format/signing_bodies.h"
#include "fuzz/fuzz.h"

static void must_be(struct sl_view in, struct sl_buf *back, sl_rc written)
{
    if (written != SL_OK || back->len != in.len || memcmp(back->at, in.at, in.len) != 0)
        abort();
    back->len = 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(1u << 20);
    struct sl_view in = { data, size };
    struct sl_signing_key_body voice;
    struct sl_text_body text;
    struct sl_text_journal_body told;
    struct sl_signature_body said;
    struct sl_check_in_body alive;
    struct sl_err err;
    static bool started;

    if (!started && sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        abort();
    started = true;
    if (sl_signing_key_body_read(in, &voice, &err) == SL_OK)
        must_be(in, &back, sl_signing_key_body_write(&voice, &back, &err));
    if (sl_text_body_read(in, &text, &err) == SL_OK)
        must_be(in, &back, sl_text_body_write(&text, &back, &err));
    if (sl_text_journal_body_read(in, &told, &err) == SL_OK)
        must_be(in, &back, sl_text_journal_body_write(&told, &back, &err));
    if (sl_signature_body_read(in, &said, &err) == SL_OK)
        must_be(in, &back, sl_signature_body_write(&said, &back, &err));
    if (sl_check_in_body_read(in, &alive, &err) == SL_OK)
        must_be(in, &back, sl_check_in_body_write(&alive, &back, &err));
    return 0;
}
