/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decrypts a clip that was encrypted to the person's contact file, for safelight.html. Decryption
 * is streamed: the script (clip.ts) reads the file and collects the plaintext, and shows none of it
 * until page_decrypt_clip_end() has confirmed that it is intact.
 */
#include <safelight.h>
#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "crypto/age_stream.h"
#include "crypto/armor.h"
#include "format/plaintext_kind.h"
#include "format/tar_reader.h"
#include "trustee/trustee.h"

static struct {
    struct sl_age_reader *reader;
    uint64_t file_bytes;
    /* whether the file has ASCII armor; whether any plaintext was produced */
    bool armored, has_output;
    const char *error_code; /* the error code to report if the next decryption step fails */
} clip;

/* An archive with one file is shown as that file, so that a video plays without being saved. */
static struct {
    struct sl_tar_reader reader;
    bool is_invalid;
    unsigned files;
    struct sl_tar_member last;
    char name[SL_PATH_MAX + 1];
} archive;

static sl_rc note_member(void *, const struct sl_tar_member *member, struct sl_err *)
{
    const char *slash = strrchr(member->path, '/');

    if (member->type == SL_TAR_FOLDER ||
        sl_field_has_prefix(sl_view_of(member->path), SL_SENDER_CONTACT_PREFIX))
        return SL_OK;
    archive.files++;
    archive.last = *member;
    (void)snprintf(archive.name, sizeof archive.name, "%s",
                   slash != NULL ? slash + 1 : member->path);
    return SL_OK;
}

static sl_rc ignore_content(void *, struct sl_view, struct sl_err *)
{
    return SL_OK;
}

static sl_rc ignore_end(void *, struct sl_err *)
{
    return SL_OK;
}

static void pass_only_file_to_script(void)
{
    if (archive.is_invalid || archive.files != 1 || archive.last.type != SL_TAR_FILE ||
        sl_tar_reader_finish(&archive.reader, NULL) != SL_OK)
        return;
    page_pass_text_to_script("only-name", archive.name);
    page_pass_number_to_script("only-offset", (unsigned)archive.last.offset);
    page_pass_number_to_script("only-bytes", (unsigned)archive.last.bytes);
}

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
    sl_wipe(&archive, sizeof archive);
}

/* Starts decrypting a clip. Input slot 0 holds the size of the encrypted file. */
PAGE_CALL(page_decrypt_clip_begin)
{
    static const struct sl_age_key_provider key_provider = { .unwrap_key = decrypt_clip_header };

    trustee_free_clip_reader();
    clip.file_bytes = (uint64_t)trustee_parse_input_number(0);
    clip.has_output = false;
    archive.reader.sink =
        (struct sl_tar_reader_sink){ NULL, note_member, ignore_content, ignore_end };
    clip.error_code = "not-clip";
    (void)trustee_require_ok(sl_age_reader_new(&key_provider, &clip.reader, NULL), "failed");
}

static void pass_plaintext_to_script(sl_rc rc, struct sl_view plaintext)
{
    if (rc == SL_OK && plaintext.len > 0 && !clip.has_output) {
        clip.has_output = true;
        if (sl_plaintext_is_safelight_format(plaintext))
            return trustee_report_error("no-clip");
    }
    if (!trustee_require_ok(rc, clip.error_code))
        return;
    page_pass_bytes_to_script("plain", plaintext);
    archive.is_invalid =
        archive.is_invalid || sl_tar_reader_put(&archive.reader, plaintext, NULL) != SL_OK;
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
    pass_only_file_to_script();
    trustee_free_clip_reader();
}

/* Reports the "extension" that the name in input slot 0 lacks. Slot 1 has the file's start. */
PAGE_CALL(page_clip_extension)
{
    const struct sl_view given = page_get_input(0);
    char name[SL_NAME_READ_MAX + 1];

    (void)snprintf(name, sizeof name, "%.*s", (int)given.len, (const char *)given.at);
    page_pass_text_to_script("extension", sl_plaintext_missing_extension(name, page_get_input(1)));
}
