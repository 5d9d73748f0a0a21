/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads, validates and writes the files of letters, translations and their signatures.
 */
#include "publish/letter_files.h"

#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/hex.h"
#include "base/io_error.h"
#include "base/message.h"
#include "signing/signers.h"
#include "text/text.h"
#include "user_files/files.h"

/* These files are supplied by the user, so one that is too long is a usage error and not a sign of
 * damaged storage. */
static sl_rc read_user_file(struct sl *sl, const char *path, const char *description,
                            struct sl_buf *ret, struct sl_err *err)
{
    sl_rc rc = sl_file_read(sl, path, description, ret, err);

    return rc == SL_E_BROKEN ? SL_E_USAGE : rc;
}

/* Recognises the formats of word processors (.docx, .odt, .doc, .rtf) by their first bytes. */
static bool is_office_document(struct sl_view file)
{
    static const char *const magics[] = { "PK\x03\x04", "\xd0\xcf\x11\xe0", "{\\rtf", NULL };

    for (const char *const *magic = magics; *magic != NULL; magic++)
        if (file.len > strlen(*magic) && memcmp(file.at, *magic, strlen(*magic)) == 0)
            return true;
    return false;
}

sl_rc sl_letter_read_as_utf8(struct sl *sl, const char *path, struct sl_buf *ret,
                             struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);

    SL_TRY(read_user_file(sl, path, _("text to be signed"), &file, err));
    if (is_office_document(sl_buf_view(&file)))
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is a word processor document, not plain text\n"
                         "  save it as plain text (.txt, UTF-8), and use that file"),
                       sl_printable(path).text);
    return sl_text_convert_if_utf16(sl_buf_view(&file), ret, err);
}

sl_rc sl_letter_read_normalised(struct sl *sl, const char *path, struct sl_buf *ret,
                                bool *normalised, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);

    SL_TRY(sl_letter_read_as_utf8(sl, path, &file, err));
    return sl_letter_normalise_line_endings(sl_buf_view(&file), ret, normalised, err);
}

sl_rc sl_letter_normalise_signers_file(struct sl_view file, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_TEXT_OUTPUT_MAX(file.len));

    SL_TRY(sl_text_normalise(file, &plain, err));
    for (struct sl_view rest = sl_buf_view(&plain); rest.len > 0;) {
        struct sl_view line = sl_view_until(&rest, '\n');
        /* A signers file has no empty lines, so any that were added are dropped. */
        if (line.len == 0)
            continue;
        SL_TRY(sl_buf_put(ret, line, err));
        SL_TRY(sl_buf_put(ret, (struct sl_view){ (const uint8_t *)"\n", 1 }, err));
    }
    return SL_OK;
}

sl_rc sl_letter_read_signers_file(struct sl *sl, const char *path, struct sl_buf *ret,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto((size_t)4 * SL_SIGNERS_FILE_MAX);

    SL_TRY(read_user_file(sl, path, _("signers file"), &file, err));
    return sl_letter_normalise_signers_file(sl_buf_view(&file), ret, err);
}

sl_rc sl_letter_classify_for_signing(struct sl_view text, struct sl_text_class *class,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) request = sl_buf_upto(SL_ARMOR_TEXT_MAX);

    SL_TRY(sl_classify_text(text, class, err));
    sl_rc rc = sl_armor_text_extract(SL_ARMOR_TEXT_REQUEST, text, 0, &request, NULL);
    /* The text contains no request to unlock a locker, though it may contain a block of another
     * kind. */
    if (rc == SL_E_MISSING || rc == SL_E_USAGE)
        return SL_OK;
    /* A letter must not contain an unlock request (TEXT-2). */
    return sl_fail(err, rc == SL_E_SYSTEM ? rc : SL_E_USAGE,
                   _("this text cannot be signed: it contains a request to unlock a locker, and "
                     "your signature could be taken as approval of it"));
}

sl_rc sl_letter_check_signable(struct sl_view letter, struct sl_err *err)
{
    struct sl_text_class class;

    SL_TRY(sl_letter_validate(letter, err));
    return sl_letter_classify_for_signing(letter, &class, err);
}

/* ---- linking a translation to its original letter ---- */

static sl_rc hash_original_letter(struct sl *sl, const char *path, uint8_t ret[SL_SHA256_BYTES],
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    bool normalised = false;

    SL_TRY(sl_letter_read_normalised(sl, path, &text, &normalised, err));
    sl_rc rc = sl_letter_validate(sl_buf_view(&text), err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading the original '%s'"), sl_printable(path).text);
    sl_sha256_of(sl_buf_view(&text), ret);
    return SL_OK;
}

/* TEXT-6: the line with the original's hash is part of the translation, so that the translation's
 * signatures cover it. */
static sl_rc ensure_original_hash_line(struct sl *sl, const struct sl_sign_letter *job,
                                       struct sl_buf *letter, struct sl_err *err)
{
    uint8_t expected[SL_SHA256_BYTES], actual[SL_SHA256_BYTES];
    char line[SL_LETTER_ORIGINAL_LINE_BYTES + 1];

    SL_TRY(hash_original_letter(sl, job->original, expected, err));
    if (sl_letter_parse_original_hash(sl_buf_view(letter), actual) &&
        sl_constant_time_equal(expected, actual, sizeof expected))
        return SL_OK;
    sl_letter_format_original_line(expected, line);
    if (job->out == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("the translation '%s' does not say which text it translates\n"
                         "  add this line, or use --out FILE to have it added:\n"
                         "  %s"),
                       sl_printable(job->text).text, line);
    SL_TRY(sl_buf_put(letter, sl_view_of(line), err));
    if (sl_letter_parse_original_hash(sl_buf_view(letter), actual))
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("the translation '%s' says that it translates a different text: remove the "
                     "line that says so"),
                   sl_printable(job->text).text);
}

/* ---- reading a letter for signing ---- */

sl_rc sl_letter_file_equals(struct sl *sl, const char *path, struct sl_view bytes, bool *ret,
                            struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(bytes.len);
    const sl_rc rc = sl_file_read(sl, path, "", &content, err);

    *ret = rc == SL_OK && sl_field_equal(sl_buf_view(&content), bytes);
    return sl_only_io_error(rc);
}

static sl_rc check_sign_args(const struct sl_sign_letter *job, struct sl_err *err)
{
    if (job->text == NULL)
        return sl_fail(err, SL_E_USAGE, _("name the text file to sign"));
    if (job->out != NULL && strcmp(job->out, "-") == 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("--out must name a file, because the signatures are saved next to the text"));
    if (job->out == NULL && strcmp(job->text, "-") == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("a text from standard input must be saved to a file: --out FILE"));
    return SL_OK;
}

sl_rc sl_letter_read_for_signing(struct sl *sl, const struct sl_sign_letter *job,
                                 struct sl_buf *letter, char path[SL_PATH_MAX + 1],
                                 struct sl_err *err)
{
    bool normalised = false, is_same = false;

    SL_TRY(check_sign_args(job, err));
    const char *final_path = job->out != NULL ? job->out : job->text;
    if (strlen(final_path) > SL_PATH_MAX)
        return sl_fail(err, SL_E_USAGE, _("the path of the text file is too long"));
    SL_TRY(sl_letter_read_normalised(sl, job->text, letter, &normalised, err));
    if (job->original != NULL)
        SL_TRY(ensure_original_hash_line(sl, job, letter, err));
    sl_rc rc = sl_letter_check_signable(sl_buf_view(letter), err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading '%s'"), sl_printable(job->text).text);
    if (normalised && job->out == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' has another system's line endings, a byte order mark, or no final "
                         "newline: other programs could not verify its signatures\n"
                         "  add --out FILE to save the text in the form that is signed"),
                       sl_printable(job->text).text);
    SL_TRY(sl_letter_file_equals(sl, final_path, sl_buf_view(letter), &is_same, err));
    /* If the file is in another encoding, the signature would cover other bytes than those in the
     * file. */
    if (job->out == NULL && !is_same)
        return sl_fail(
            err, SL_E_USAGE,
            _("'%s' is not in UTF-8: other programs could not verify its signatures\n"
              "  save it as UTF-8, or add --out FILE to save the text in the form that is signed"),
            sl_printable(job->text).text);
    /* An identical output file may exist, because the user runs the same command again when more
     * trustees have signed. */
    if (job->out != NULL && !is_same)
        SL_TRY(sl_file_must_be_new(sl, job->out, err));
    (void)snprintf(path, SL_PATH_MAX + 1, "%s", final_path);
    return SL_OK;
}

/* ---- signature files and other output ---- */

sl_rc sl_letter_signature_path(const char *text_path, unsigned number, char ret[SL_PATH_MAX + 1],
                               struct sl_err *err)
{
    size_t stem_len = strlen(text_path), suffix_len = strlen(".txt");

    if (stem_len > suffix_len && strcmp(text_path + stem_len - suffix_len, ".txt") == 0 &&
        text_path[stem_len - suffix_len - 1] != '/')
        stem_len -= suffix_len;
    /* TEXT-3: signature i of NAME.txt is stored in NAME.i.sig. */
    int len = snprintf(ret, SL_PATH_MAX + 1, "%.*s.%u.sig", (int)stem_len, text_path, number);
    if (len < 0 || (size_t)len > SL_PATH_MAX)
        return sl_fail(err, SL_E_USAGE, _("the path of the text file is too long"));
    return SL_OK;
}

sl_rc sl_letter_create_file_unless_identical(struct sl *sl, const char *path, struct sl_view bytes,
                                             bool *existed, struct sl_err *err)
{
    SL_TRY(sl_letter_file_equals(sl, path, bytes, existed, err));
    return *existed ? SL_OK : sl_file_write_new(sl, path, bytes, err);
}

sl_rc sl_letter_write_signature(struct sl *sl, const char *path,
                                const struct sl_ssh_signature *signature, bool *existed,
                                struct sl_err *err)
{
    char text[SL_SSH_SIGNATURE_TEXT + 1];

    sl_ssh_signature_format(signature, text);
    return sl_letter_create_file_unless_identical(
        sl, path, (struct sl_view){ (const uint8_t *)text, SL_SSH_SIGNATURE_TEXT }, existed, err);
}

void sl_letter_sha256_hex(struct sl_view file, char ret[2 * SL_SHA256_BYTES + 1])
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of(file, hash);
    sl_hex_encode((struct sl_view){ hash, sizeof hash }, ret);
    ret[(size_t)2 * SL_SHA256_BYTES] = '\0';
}
