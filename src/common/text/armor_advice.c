/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises what mail programs and editors do to age's ASCII armor. It only chooses a message.
 */
#include "text/armor_advice.h"

#include <string.h>
#include <strings.h>

#include "base/fields.h"
#include "base/message.h"
#include "crypto/armor.h"
#include "text/mail_escapes.h"
#include "text/text.h"

static sl_rc flag_age_file_found(void *found, struct sl_view file, struct sl_err *err)
{
    (void)file;
    (void)err;
    *(bool *)found = true;
    return SL_OK;
}

static bool contains_age_file(struct sl_view text)
{
    bool found = false;

    return sl_text_for_each_age_file(text, 0, flag_age_file_found, &found, NULL) == SL_OK && found;
}

static bool has_utf16_age_marker(struct sl_view text)
{
    /* The pattern is "BEGIN AGE" in UTF-16, and matches in either byte order. */
    static const char utf16_marker[] = "B\0E\0G\0I\0N\0 \0A\0G\0E";

    return memmem(text.at, text.len, utf16_marker, sizeof utf16_marker - 1) != NULL;
}

static bool has_html_rtf_or_mime_markup(struct sl_view text)
{
    static const char *const markers[] = { "encoding: quoted-printable",
                                           "encoding: base64",
                                           "<html",
                                           "<br>",
                                           "<br/",
                                           "<br /",
                                           "</div>",
                                           "</p>",
                                           "<pre>",
                                           "{\\rtf",
                                           "=3D" };

    for (size_t i = 0; i < sizeof markers / sizeof *markers; i++) {
        const size_t len = strlen(markers[i]);
        for (size_t at = 0; at + len <= text.len; at++)
            if (strncasecmp((const char *)text.at + at, markers[i], len) == 0)
                return true;
    }
    return false;
}

/* Looks for empty lines, spaces and no-break spaces. `body` begins after the BEGIN mark. */
static bool armor_has_extra_white_space(struct sl_view body)
{
    for (bool first = true; body.len > 0; first = false) {
        struct sl_view line = sl_view_until(&body, '\n');
        if (line.len > 0 && line.at[line.len - 1] == '\r')
            line.len--;
        if (sl_field_skip_prefix(&line, SL_ARMOR_END))
            return line.len > 0;
        if (sl_field_has_prefix(line, "-"))
            return false; /* This is a truncated END line. */
        if (line.len == 0 && !first)
            return true;
        for (size_t i = 0; i < line.len; i++)
            if (line.at[i] == ' ' || line.at[i] == '\t' || line.at[i] == '\r' || line.at[i] == 0xa0)
                return true;
    }
    return false;
}

static const char *diagnose_armor_layout(struct sl_view text, size_t begin)
{
    if (begin > 0 && strchr("> \t|", text.at[begin - 1]) != NULL)
        return _("the encrypted text is quoted or indented\n"
                 "  keep only the lines from BEGIN AGE to END AGE, and cut away the '>' and spaces "
                 "at the start of each line");
    if (armor_has_extra_white_space(text_view_from(text, begin + strlen(SL_ARMOR_BEGIN))))
        return _("spaces or line breaks in the encrypted text were changed\n"
                 "  keep only the lines from BEGIN AGE to END AGE, and cut away empty lines and "
                 "spaces around lines; or ask for the file as an attachment");
    for (size_t i = 0; i < begin; i++)
        if (text.at[i] > ' ')
            return _("the file has other text before the encrypted text\n"
                     "  cut away everything before the BEGIN AGE line and after the END AGE line");
    return NULL;
}

const char *sl_text_explain_damaged_armor(struct sl_view start)
{
    if (start.len == 0 || sl_field_has_prefix(start, "age-encryption.org/"))
        return NULL;
    if (has_utf16_age_marker(start))
        return _(
            "the encrypted text was saved as UTF-16 (\"Unicode\")\n"
            "  save only the lines from BEGIN AGE to END AGE, in the encoding UTF-8 without BOM");
    const uint8_t *begin = memmem(start.at, start.len, SL_ARMOR_BEGIN, strlen(SL_ARMOR_BEGIN));
    if (begin == NULL && (memchr(start.at, '\0', start.len) != NULL || !contains_age_file(start)))
        return NULL;
    if (has_html_rtf_or_mime_markup(start))
        return _("the encrypted text is inside a saved mail or formatted text\n"
                 "  open it, and save its attachment, or copy the lines from BEGIN AGE to END AGE "
                 "into a plain text file (UTF-8)");
    if (begin == NULL)
        return _("the first line of the encrypted text is missing or changed\n"
                 "  the file must start with -----BEGIN AGE ENCRYPTED FILE-----");
    if (sl_field_has_prefix(start, "\xef\xbb\xbf"))
        return _(
            "the encrypted text was saved with a byte order mark (BOM)\n"
            "  save only the lines from BEGIN AGE to END AGE, in the encoding UTF-8 without BOM");
    return diagnose_armor_layout(start, (size_t)(begin - start.at));
}
