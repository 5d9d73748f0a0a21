/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Distinguishes encrypted testimonies, intact or damaged, from ordinary texts and attachments.
 */
#include "testimony/find_encrypted.h"

#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "context/incoming.h"
#include "testimony/internal.h"
#include "text/container.h"
#include "text/text.h"

/* It fits in one line of armor, because markup or names may stand between the lines. */
#define SAMPLE_CHARS 60u

static const char AGE_MAGIC[] = "age-encryption.org/v1\n";
static const char AGE_ARMOR_BEGIN[] = "-----BEGIN AGE ENCRYPTED FILE-----";

struct attachment_choice {
    size_t index, seen;
    struct sl_buf *bytes;
};

static sl_rc copy_chosen_attachment(void *ctx, struct sl_view part, struct sl_err *err)
{
    struct attachment_choice *choice = ctx;

    return sl_text_is_binary_age_file(part) && choice->seen++ == choice->index
               ? sl_buf_put(choice->bytes, part, err)
               : SL_OK;
}

sl_rc sl_testimony_extract_nth(struct sl_view mail, size_t index, struct sl_buf *ret,
                               struct sl_err *err)
{
    struct attachment_choice choice = { .index = index, .bytes = ret };

    SL_TRY(sl_text_for_each_mail_part(mail, copy_chosen_attachment, &choice, err));
    return index < choice.seen ? SL_OK
                               : sl_text_extract_nth_age_file(mail, index - choice.seen, ret, err);
}

static sl_rc note_age_header(void *found, struct sl_view start, struct sl_err *err)
{
    (void)err;
    *(bool *)found |= sl_field_has_prefix(start, SL_TEXT_AGE_HEADER_START);
    return SL_OK;
}

/* Prose without its spaces is valid Base64 too, so the mix of characters decides. A sample of
 * ciphertext has about 24 capitals, 24 small letters and 9 digits. */
static bool has_ciphertext(struct sl_view stripped)
{
    size_t run = 0, capitals = 0, lowercase = 0, digits = 0;

    for (size_t i = 0; i < stripped.len; i++) {
        const uint8_t c = stripped.at[i];
        bool is_base64 = true;
        if (c >= 'A' && c <= 'Z')
            capitals++;
        else if (c >= 'a' && c <= 'z')
            lowercase++;
        else if (c >= '0' && c <= '9')
            digits++;
        else
            is_base64 = c == '+' || c == '/';
        if (is_base64 && ++run < SAMPLE_CHARS)
            continue;
        if (is_base64 && capitals >= run / 5 && lowercase >= run / 5 && digits >= run / 15)
            return true;
        run = capitals = lowercase = digits = 0;
    }
    return false;
}

sl_rc sl_testimony_refuse_lone_end_line(struct sl_view text, struct sl_err *err)
{
    static const char END[] = "ENDAGEENCRYPTEDFILE";
    SL_AUTO_CLEAR(buf) stripped = sl_buf_upto(SL_TEXT_OUTPUT_MAX(text.len));

    SL_TRY(sl_text_strip_mail_formatting(text, &stripped, err));
    for (size_t at = 0; at < stripped.len; at += sizeof END - 1) {
        const uint8_t *end = memmem(stripped.at + at, stripped.len - at, END, sizeof END - 1);
        if (end == NULL)
            break;
        const struct sl_view before = { stripped.at + at, (size_t)(end - stripped.at) - at };
        at += before.len;
        if (has_ciphertext(before))
            return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-damaged"),
                              _("the text is incomplete: its first line is missing\n"
                                "  copy all of it, from BEGIN to END"));
    }
    return SL_OK;
}

/* A damaged text counts, so that it is refused while the witness can still send it again. Prose
 * that only mentions the BEGIN line has no header. */
bool sl_testimony_has_age_file(struct sl_view text)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_TEXT_OUTPUT_MAX(text.len));
    const sl_rc rc = sl_testimony_extract_nth(text, 0, &bytes, NULL);
    bool has_header = false;

    if (rc == SL_E_MISSING)
        return sl_testimony_refuse_lone_end_line(text, NULL) != SL_OK;
    if (rc != SL_E_USAGE)
        return true;
    return sl_text_for_each_age_file(text, text.len, note_age_header, &has_header, NULL) != SL_OK ||
           has_header || sl_testimony_refuse_lone_end_line(text, NULL) != SL_OK;
}

bool sl_testimony_begins_with_age_file(struct sl_view start)
{
    return sl_field_has_prefix(start, AGE_MAGIC) || sl_field_has_prefix(start, AGE_ARMOR_BEGIN);
}

static sl_rc read_start(const struct sl_stream_in *in, uint8_t *to, size_t len, struct sl_view *ret,
                        struct sl_err *err)
{
    const ssize_t got = sl_os_pread_all(in->os, in->fd, to, len, 0);

    if (got < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), in->display_name.text);
    *ret = (struct sl_view){ to, (size_t)got };
    return SL_OK;
}

/* Most recordings have zero bytes near their start. So has UTF-16, after its byte order mark. */
sl_rc sl_testimony_may_be_message(const struct sl_stream_in *in, bool *ret, struct sl_err *err)
{
    uint8_t bytes[64];
    struct sl_view start = { bytes, 0 };

    if (in->bytes <= SL_TESTIMONY_SMALL_FILE_MAX || in->fd < 0) {
        *ret = in->bytes <= SL_TESTIMONY_SMALL_FILE_MAX;
        return SL_OK;
    }
    SL_TRY(read_start(in, bytes, sizeof bytes, &start, err));
    const bool is_streamed =
        sl_field_has_prefix(start, AGE_MAGIC) ||
        (in->bytes > SL_ARMOR_TEXT_INPUT_MAX && sl_testimony_begins_with_age_file(start));
    *ret = !is_streamed &&
           (memchr(start.at, '\0', start.len) == NULL || sl_field_has_prefix(start, "\xff\xfe") ||
            sl_field_has_prefix(start, "\xfe\xff"));
    return SL_OK;
}

/* Such a file must be refused with advice. Other documents are ordinary attachments. */
static bool is_testimony_saved_as_rich_text(struct sl_view text)
{
    return sl_container_detect(text) == SL_CONTAINER_RICH_TEXT &&
           memmem(text.at, text.len, AGE_ARMOR_BEGIN, sizeof AGE_ARMOR_BEGIN - 1) != NULL;
}

/* A message over the size limit is judged by its start, and refused when it is decrypted. */
sl_rc sl_testimony_is_encrypted_file(struct sl *sl, const char *path, bool *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };
    SL_AUTO_WIPED text = { 0 };
    bool may_be_message = false;

    if (!sl_stream_is_stdio_path(path))
        SL_TRY(sl_stream_in_open(sl, path, &in, err));
    /* Input from a pipe or from memory is examined when the draft reads it. */
    if (in.fd < 0 || in.bytes == 0) {
        *ret = false;
        return SL_OK;
    }
    SL_TRY(sl_testimony_may_be_message(&in, &may_be_message, err));
    const size_t limit = may_be_message ? SL_ARMOR_TEXT_INPUT_MAX : sizeof AGE_ARMOR_BEGIN;
    const size_t len = in.bytes < limit ? (size_t)in.bytes : limit;
    struct sl_view start = { 0 };
    SL_TRY(sl_testimony_wiped_buf_new(len, &text, err));
    SL_TRY(read_start(&in, text.at, len, &start, err));
    *ret = sl_testimony_begins_with_age_file(start) || sl_testimony_has_age_file(start) ||
           is_testimony_saved_as_rich_text(start);
    return SL_OK;
}
