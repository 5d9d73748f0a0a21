/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts a stream as an age file that only the holder of the recipient's private key can decrypt.
 * seal.ts calls page_encrypt_begin() once, page_encrypt_chunk() for each piece, and then
 * page_encrypt_end().
 */
#include "common/page.h"
#include "crypto/age_stream.h"

static struct sl_age_writer *writer;

static void pass_ciphertext_to_script(sl_rc rc, struct sl_buf *ciphertext)
{
    if (rc != SL_OK)
        return page_pass_text_to_script("wrong", "failed");
    page_pass_bytes_to_script("sealed", sl_buf_view(ciphertext));
}

static sl_rc start_age_writer(const struct sl_age_recipient *recipient, bool armored)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_AGE_HEADER_MAX);
    struct sl_age_key key = { 0 };

    SL_TRY(sl_age_header_create_with_new_key(recipient, 1, &header, &key, NULL));
    sl_rc rc = sl_age_writer_new(sl_buf_view(&header), &key, armored, &writer, NULL);
    sl_secret_free(key.bytes);
    return rc;
}

/* Starts encrypting to the recipient ("age1...") in input slot 0. If slot 1 is set, the output has
 * ASCII armor, so that it can be pasted. Reports the error "recipient" if the recipient is
 * invalid. */
PAGE_CALL(page_encrypt_begin)
{
    struct sl_age_recipient recipient;

    sl_age_writer_free(writer);
    writer = NULL;
    if (sl_age_recipient_parse(page_get_input(0), &recipient, NULL) != SL_OK)
        return page_pass_text_to_script("wrong", "recipient");
    if (start_age_writer(&recipient, page_get_input(1).at != NULL) != SL_OK)
        page_pass_text_to_script("wrong", "failed");
}

/* Encrypts the next piece, from input slot 0, and reports the ciphertext under the name
 * "sealed". */
PAGE_CALL(page_encrypt_chunk)
{
    struct sl_view in = page_get_input(0);
    SL_AUTO_CLEAR(buf) ciphertext = sl_buf_upto(2 * in.len + 2 * SL_AGE_STREAM_SLACK);

    pass_ciphertext_to_script(sl_age_writer_push(writer, in, &ciphertext, NULL), &ciphertext);
}

/* Finishes the age file, and reports the remaining ciphertext under the name "sealed". */
PAGE_CALL(page_encrypt_end)
{
    SL_AUTO_CLEAR(buf) ciphertext = sl_buf_upto(2 * SL_AGE_STREAM_SLACK);

    pass_ciphertext_to_script(sl_age_writer_finish(writer, &ciphertext, NULL), &ciphertext);
    sl_age_writer_free(writer);
    writer = NULL;
}
