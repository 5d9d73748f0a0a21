/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads, validates and writes the files of letters, translations and their signatures.
 */
#include "publish/letter_files.h"

#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/hex.h"
#include "base/message.h"
#include "context/files.h"
#include "signing/signers.h"
#include "text/text.h"

/* A file that people copy about: one that is too long is no sign of failing storage. */
static sl_rc read_file(struct sl *sl, const char *path, const char *what, struct sl_buf *ret,
                       struct sl_err *err)
{
    sl_rc rc = sl_file_read(sl, path, what, ret, err);

    return rc == SL_E_BROKEN ? SL_E_USAGE : rc;
}

/* What Word, LibreOffice and their kin save (.docx, .odt, .doc, .rtf). */
static bool is_of_an_office(struct sl_view file)
{
    static const char *const begins[] = { "PK\x03\x04", "\xd0\xcf\x11\xe0", "{\\rtf", NULL };

    for (const char *const *at = begins; *at != NULL; at++)
        if (file.len > strlen(*at) && memcmp(file.at, *at, strlen(*at)) == 0)
            return true;
    return false;
}

sl_rc sl_letter_read(struct sl *sl, const char *path, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);

    SL_TRY(read_file(sl, path, _("text to be signed"), &file, err));
    if (is_of_an_office(sl_buf_view(&file)))
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is a word processor document, not plain text\n"
                         "  save it as plain text (.txt, UTF-8), and use that file"),
                       sl_show(path).text);
    return sl_text_utf8(sl_buf_view(&file), ret, err);
}

sl_rc sl_letter_file(struct sl *sl, const char *path, struct sl_buf *ret, bool *undone,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);

    SL_TRY(sl_letter_read(sl, path, &file, err));
    return sl_letter_undo(sl_buf_view(&file), ret, undone, err);
}

sl_rc sl_letter_voice_of(struct sl_view file, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_TEXT_ROOM(file.len));

    SL_TRY(sl_text_saved(file, &plain, err));
    for (struct sl_view rest = sl_buf_view(&plain); rest.len > 0;) {
        struct sl_view line = sl_view_until(&rest, '\n');
        if (line.len == 0) /* a voice has none that is empty */
            continue;
        SL_TRY(sl_buf_put(ret, line, err));
        SL_TRY(sl_buf_put(ret, (struct sl_view){ (const uint8_t *)"\n", 1 }, err));
    }
    return SL_OK;
}

sl_rc sl_letter_voice(struct sl *sl, const char *path, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto((size_t)4 * SL_VOICE_FILE_MAX);

    SL_TRY(read_file(sl, path, _("signers file"), &file, err));
    return sl_letter_voice_of(sl_buf_view(&file), ret, err);
}

sl_rc sl_text_may_sign(struct sl_view text, struct sl_text_class *class, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) request = sl_buf_upto(SL_POST_TEXT_MAX);

    SL_TRY(sl_text_classify(text, class, err));
    sl_rc rc = sl_post_read(SL_POST_REQUEST, text, 0, &request, NULL);
    if (rc == SL_E_MISSING || rc == SL_E_USAGE) /* of another kind */
        return SL_OK;
    return sl_fail(err, rc == SL_E_SYSTEM ? rc : SL_E_USAGE, /* TEXT-2 */
                   _("this text cannot be signed: it contains a request to unlock a locker, and "
                     "your signature could be taken as approval of it"));
}

sl_rc sl_letter_may(struct sl_view letter, struct sl_err *err)
{
    struct sl_text_class class;

    SL_TRY(sl_letter_judge(letter, err));
    return sl_text_may_sign(letter, &class, err);
}

/* ---- a translation ---- */

static sl_rc hash_original(struct sl *sl, const char *path, uint8_t ret[SL_SHA256_BYTES],
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_ROOM);
    bool undone = false;

    SL_TRY(sl_letter_file(sl, path, &text, &undone, err));
    sl_rc rc = sl_letter_judge(sl_buf_view(&text), err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading the original '%s'"), sl_show(path).text);
    sl_sha256_of(sl_buf_view(&text), ret);
    return SL_OK;
}

/* TEXT-6: the line stands in the translation itself, so that its signature covers it. */
static sl_rc name_original(struct sl *sl, const struct sl_say *job, struct sl_buf *letter,
                           struct sl_err *err)
{
    uint8_t want[SL_SHA256_BYTES], have[SL_SHA256_BYTES];
    char line[SL_ORIGINAL_LINE + 1];

    SL_TRY(hash_original(sl, job->original, want, err));
    if (sl_letter_original(sl_buf_view(letter), have) && sl_same(want, have, sizeof want))
        return SL_OK;
    sl_letter_original_write(want, line);
    if (job->out == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("the translation '%s' does not say which text it translates\n"
                         "  add this line, or use --out FILE to have it added:\n"
                         "  %s"),
                       sl_show(job->text).text, line);
    SL_TRY(sl_buf_put(letter, sl_view_of(line), err));
    if (sl_letter_original(sl_buf_view(letter), have))
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("the translation '%s' says that it translates a different text: remove the "
                     "line that says so"),
                   sl_show(job->text).text);
}

/* ---- a letter to be signed ---- */

bool sl_letter_lies(struct sl *sl, const char *path, struct sl_view bytes)
{
    SL_AUTO_CLEAR(buf) there = sl_buf_upto(bytes.len);

    return sl_file_read(sl, path, "", &there, NULL) == SL_OK &&
           sl_field_same(sl_buf_view(&there), bytes);
}

static sl_rc judge_words(const struct sl_say *job, struct sl_err *err)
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

sl_rc sl_letter_take(struct sl *sl, const struct sl_say *job, struct sl_buf *letter,
                     char path[SL_PATH_MAX + 1], struct sl_err *err)
{
    bool undone = false;

    SL_TRY(judge_words(job, err));
    const char *lies = job->out != NULL ? job->out : job->text;
    if (strlen(lies) > SL_PATH_MAX)
        return sl_fail(err, SL_E_USAGE, _("the path of the text file is too long"));
    SL_TRY(sl_letter_file(sl, job->text, letter, &undone, err));
    if (job->original != NULL)
        SL_TRY(name_original(sl, job, letter, err));
    sl_rc rc = sl_letter_may(sl_buf_view(letter), err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading '%s'"), sl_show(job->text).text);
    if (undone && job->out == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' has another system's line endings, a byte order mark, or no final "
                         "newline: other programs could not verify its signatures\n"
                         "  add --out FILE to save the text in the form that is signed"),
                       sl_show(job->text).text);
    /* Another encoding: the signature would be of other bytes than those that lie there. */
    if (job->out == NULL && !sl_letter_lies(sl, lies, sl_buf_view(letter)))
        return sl_fail(
            err, SL_E_USAGE,
            _("'%s' is not in UTF-8: other programs could not verify its signatures\n"
              "  save it as UTF-8, or add --out FILE to save the text in the form that is signed"),
            sl_show(job->text).text);
    /* The same command is run again when more have signed. */
    if (job->out != NULL && !sl_letter_lies(sl, job->out, sl_buf_view(letter)))
        SL_TRY(sl_file_must_be_new(sl, job->out, err));
    (void)snprintf(path, SL_PATH_MAX + 1, "%s", lies);
    return SL_OK;
}

/* ---- what lies beside it ---- */

sl_rc sl_letter_signature_path(const char *text, unsigned number, char ret[SL_PATH_MAX + 1],
                               struct sl_err *err)
{
    size_t stem = strlen(text), cut = strlen(".txt");

    if (stem > cut && strcmp(text + stem - cut, ".txt") == 0 && text[stem - cut - 1] != '/')
        stem -= cut;
    int len = snprintf(ret, SL_PATH_MAX + 1, "%.*s.%u.sig", (int)stem, text, number); /* TEXT-3 */
    if (len < 0 || (size_t)len > SL_PATH_MAX)
        return sl_fail(err, SL_E_USAGE, _("the path of the text file is too long"));
    return SL_OK;
}

sl_rc sl_letter_keep(struct sl *sl, const char *path, struct sl_view bytes, bool *known,
                     struct sl_err *err)
{
    *known = sl_letter_lies(sl, path, bytes);
    return *known ? SL_OK : sl_file_write(sl, path, bytes, err);
}

sl_rc sl_letter_sign(struct sl *sl, const char *path, const struct sl_ssh_signature *s, bool *known,
                     struct sl_err *err)
{
    char text[SL_SSH_SIGNATURE_TEXT + 1];

    sl_ssh_signature_write(s, text);
    return sl_letter_keep(
        sl, path, (struct sl_view){ (const uint8_t *)text, SL_SSH_SIGNATURE_TEXT }, known, err);
}

void sl_letter_hash(struct sl_view file, char ret[2 * SL_SHA256_BYTES + 1])
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of(file, hash);
    sl_hex_write((struct sl_view){ hash, sizeof hash }, ret);
    ret[(size_t)2 * SL_SHA256_BYTES] = '\0';
}
