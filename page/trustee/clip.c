/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decrypts a clip that was encrypted to the person's contact file, for safelight.html. Decryption
 * is streamed: the script (clip.ts) reads the file and collects the plaintext, and shows none of it
 * until page_decrypt_clip_end() has confirmed that it is intact.
 */
#include <safelight.h>
#include <string.h>

#include "crypto/age_stream.h"
#include "crypto/armor.h"
#include "trustee/trustee.h"

static struct {
    struct sl_age_reader *reader;
    uint64_t file_bytes;
    /* whether the file has ASCII armor; whether any plaintext was produced */
    bool armored, has_output;
    const char *error_code; /* the error code to report if the next decryption step fails */
} clip;

/* Estimates the smallest size of the payload. In ASCII armor, 48 bytes take a line of 64 characters
 * and a line ending. */
static uint64_t min_payload_bytes(size_t header_len)
{
    uint64_t binary_bytes = clip.armored ? clip.file_bytes / 66 * 48 : clip.file_bytes;
    uint64_t overhead = header_len + SL_AGE_NONCE_BYTES;

    return binary_bytes > overhead ? binary_bytes - overhead : 0;
}

static sl_rc decrypt_clip_header(void *ctx, struct sl_view header, struct sl_age_key *key,
                                 struct sl_err *err)
{
    bool needs_passphrase = false;

    (void)ctx;
    SL_TRY(sl_age_header_needs_passphrase(header, &needs_passphrase, err));
    if (needs_passphrase || min_payload_bytes(header.len) > sl_age_payload_size(SL_PAGE_CLIP_MAX)) {
        clip.error_code = needs_passphrase ? "clip-locked" : "clip-too-large";
        return SL_E_REFUSED;
    }
    sl_rc rc = sl_age_header_unwrap_key(header, &current_trustee.identity, 1, key, err);
    clip.error_code = rc == SL_E_REFUSED ? "clip-for-another" : "clip-changed";
    return rc;
}

void trustee_free_clip_reader(void)
{
    sl_age_reader_free(clip.reader);
    clip.reader = NULL;
}

/* Starts decrypting a clip. Input slot 0 holds the size of the encrypted file. */
PAGE_CALL(page_decrypt_clip_begin)
{
    static const struct sl_age_key_provider key_provider = { .unwrap_key = decrypt_clip_header };

    trustee_free_clip_reader();
    clip.file_bytes = (uint64_t)trustee_parse_input_number(0);
    clip.has_output = false;
    clip.error_code = "not-clip";
    (void)trustee_require_ok(sl_age_reader_new(&key_provider, &clip.reader, NULL), "failed");
}

/* Invitations are encrypted to the same key as clips. A user who mistakes one for a clip must not
 * be led to save it decrypted. Safelight's own formats begin with "SL", a name and a newline,
 * within eight bytes. */
static bool has_safelight_magic(struct sl_view plaintext)
{
    return plaintext.len >= 8 && memcmp(plaintext.at, "SL", 2) == 0 &&
           (plaintext.at[7] == '\n' || (plaintext.at[6] == '\n' && plaintext.at[7] == 0));
}

static void pass_plaintext_to_script(sl_rc rc, struct sl_view plaintext)
{
    if (rc == SL_OK && plaintext.len > 0 && !clip.has_output) {
        clip.has_output = true;
        if (has_safelight_magic(plaintext))
            return trustee_report_error("no-clip");
    }
    if (trustee_require_ok(rc, clip.error_code))
        page_pass_bytes_to_script("plain", plaintext);
}

/* Decrypts the next piece of the file, from input slot 0. Reports the plaintext that is ready as
 * "plain". */
PAGE_CALL(page_decrypt_clip_chunk)
{
    struct sl_view in = page_get_input(0);
    SL_AUTO_CLEAR(buf) plaintext = sl_buf_upto(in.len + SL_AGE_STREAM_SLACK);

    if (!clip.has_output)
        clip.armored = sl_armor_detect(in);
    sl_rc rc = sl_age_reader_push(clip.reader, in, &plaintext, NULL);
    pass_plaintext_to_script(rc, sl_buf_view(&plaintext));
}

/* Finishes decrypting, and reports the remaining plaintext. If no error is reported, the whole clip
 * is intact. */
PAGE_CALL(page_decrypt_clip_end)
{
    SL_AUTO_CLEAR(buf) plaintext = sl_buf_upto(SL_AGE_STREAM_SLACK);

    sl_rc rc = sl_age_reader_finish(clip.reader, &plaintext, NULL);
    pass_plaintext_to_script(rc, sl_buf_view(&plaintext));
    trustee_free_clip_reader();
}
