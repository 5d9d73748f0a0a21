/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts a stream as an age file that only the holder of the recipient's private key can decrypt.
 * seal.js calls begin, put and end, and each call returns the ciphertext produced so far.
 */
#include "common/page.h"
#include "crypto/age_stream.h"

static struct sl_age_writer *writer;

static void tell(sl_rc rc, struct sl_buf *sealed)
{
    if (rc != SL_OK)
        return page_tell_text("wrong", "failed");
    page_tell("sealed", sl_buf_view(sealed));
}

static sl_rc begin(const struct sl_age_recipient *to, bool letters)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_AGE_HEADER_MAX);
    struct sl_age_key key = { 0 };

    SL_TRY(sl_age_header_seal(to, 1, &header, &key, NULL));
    sl_rc rc = sl_age_writer_new(sl_buf_view(&header), &key, letters, &writer, NULL);
    sl_secret_free(key.bytes);
    return rc;
}

/* For the recipient ("age1...") at place 0. Where something lies at place 1, it becomes letters
 * that can be pasted. Tells "wrong" where that is no recipient. */
PAGE_CALL(page_seal)
{
    struct sl_age_recipient to;

    sl_age_writer_free(writer);
    writer = NULL;
    if (sl_age_recipient_read(page_given(0), &to, NULL) != SL_OK)
        return page_tell_text("wrong", "recipient");
    if (begin(&to, page_given(1).at != NULL) != SL_OK)
        page_tell_text("wrong", "failed");
}

/* It goes on with what is at place 0. Tells "sealed". */
PAGE_CALL(page_seal_put)
{
    struct sl_view in = page_given(0);
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(2 * in.len + 2 * SL_AGE_STREAM_SLACK);

    tell(sl_age_writer_put(writer, in, &sealed, NULL), &sealed);
}

/* It ends. Tells the rest of "sealed". */
PAGE_CALL(page_seal_end)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(2 * SL_AGE_STREAM_SLACK);

    tell(sl_age_writer_finish(writer, &sealed, NULL), &sealed);
    sl_age_writer_free(writer);
    writer = NULL;
}
