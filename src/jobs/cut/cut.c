/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts a cut (the file of an edited timeline) to UTF-8, refuses binary files, and chooses the
 * parser by the content.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "cut/internal.h"
#include "text/text.h"
#include "xml/xml.h"

#define SAMPLE_BYTES 4096u /* enough to recognise a binary file */

static sl_rc append_export_advice(sl_rc rc, struct sl_err *err)
{
    if (err == NULL)
        return rc;
    const size_t len = strlen(err->text);

    (void)snprintf(err->text + len, sizeof err->text - len, "\n  %s",
                   _("in the editing program, export the timeline as XML, EDL or "
                     "OpenTimelineIO (.otio), and use that file"));
    return rc;
}

sl_rc sl_cut_fail_truncated(const struct cut_parser *p, struct sl_err *err)
{
    return append_export_advice(
        sl_fail_as(err, SL_E_MISSING, SL_TAG("cut-unusable", .code = "cut-truncated"),
                   _("the cut '%s' is incomplete: the file ends too early"), p->display_name),
        err);
}

sl_rc sl_cut_fail_too_deep(const struct cut_parser *p, struct sl_err *err)
{
    return append_export_advice(sl_fail_as(err, SL_E_MISSING,
                                           SL_TAG("cut-unusable", .code = "cut-too-deep"),
                                           _("the cut '%s' is nested more than %u levels deep"),
                                           p->display_name, SL_XML_PROJECT_DEPTH_MAX),
                                err);
}

static size_t count_control_chars(struct sl_view text)
{
    size_t count = 0;

    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.at[i];
        /* A single NUL does not count, because a text may be a list of names separated by NULs. */
        if (c == 0 ? i > 0 && text.at[i - 1] == 0 : c < ' ' && c != '\t' && c != '\n' && c != '\r')
            count++;
    }
    return count;
}

static bool is_binary(struct sl_view text)
{
    static const char *const SIGNATURES[] = {
        "\x1f\x8b",         /* the signature of gzip, used by Premiere projects (.prproj) */
        "PK\x03\x04",       /* the signature of zip, used by .drp, .drt and .otioz files */
        "\xd0\xcf\x11\xe0", /* the signature of a Microsoft compound file, used by .aaf files */
        "SQLite format 3",  /* Final Cut Pro and Resolve libraries */
        "bplist0",          "%PDF-",
    };
    const struct sl_view sample = { text.at, text.len < SAMPLE_BYTES ? text.len : SAMPLE_BYTES };

    for (size_t i = 0; i < sizeof SIGNATURES / sizeof *SIGNATURES; i++) {
        if (sl_cut_starts_with_nocase(text, SIGNATURES[i]))
            return true;
    }
    return count_control_chars(sample) > 1 + sample.len / 50;
}

/* Removes a byte order mark, white space, and the end-of-file character of DOS. */
static struct sl_view trim_text(struct sl_view text)
{
    text = sl_xml_trim(
        sl_cut_skip_bytes(text, sl_cut_starts_with_nocase(text, "\xef\xbb\xbf") ? 3 : 0));
    while (text.len > 0 && text.at[text.len - 1] == 0x1a)
        text.len--;
    return sl_xml_trim(text);
}

static sl_rc parse_any_format(struct cut_parser *p, struct sl_view text, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) repaired = sl_buf_upto(3 * text.len);
    const bool utf8 = sl_utf8_is_valid(text);
    bool encoded = false;

    /* The XML parser is asked about the encoding only if the text starts like XML. An edit decision
     * list (EDL) in an old encoding is thus read without that parser. */
    if (!utf8 && memchr(text.at, '<', text.len < 4 ? text.len : 4) != NULL)
        SL_TRY(sl_xml_parser_detect_non_utf8(p->xml, text, &encoded, err));
    if (encoded)
        return sl_cut_report_media_in_xml(p, text, true, err);
    if (!utf8 || count_control_chars(text) > 0 || text.at[text.len - 1] == 0) {
        SL_TRY(sl_cut_append_as_utf8(&repaired, text, err));
        text = sl_xml_trim(sl_buf_view(&repaired));
    }
    if (sl_cut_starts_with_nocase(text, "<"))
        SL_TRY(sl_cut_report_media_in_xml(p, text, false, err));
    else if (sl_cut_starts_with_nocase(text, "{") || sl_cut_starts_with_nocase(text, "["))
        SL_TRY(sl_cut_report_media_in_otio(p, text, err));
    return p->format != NULL ? SL_OK : sl_cut_report_media_in_edl(p, text, err);
}

sl_rc sl_cut_list_media(struct sl_xml_parser *xml, struct sl_view file, const char *display_name,
                        sl_cut_media_fn *callback, void *ctx, const char **format,
                        struct sl_err *err)
{
    struct cut_parser p = {
        .xml = xml, .display_name = display_name, .callback = callback, .ctx = ctx
    };
    SL_AUTO_CLEAR(buf) converted = sl_buf_upto(SL_TEXT_OUTPUT_MAX(file.len));

    SL_TRY(sl_note(err, sl_text_refuse_unmarked_utf16(file, err), _("reading '%s'"), display_name));
    if (sl_text_is_utf16(file)) {
        if (file.len % 2 != 0)
            return sl_cut_fail_truncated(&p, err);
        SL_TRY(sl_text_convert_if_utf16(file, &converted, err));
        file = sl_buf_view(&converted);
    }
    file = trim_text(file);
    if (file.len == 0)
        return append_export_advice(sl_fail_as(err, SL_E_MISSING,
                                               SL_TAG("cut-unusable", .code = "cut-empty"),
                                               _("the cut '%s' is empty"), display_name),
                                    err);
    if (is_binary(file))
        return append_export_advice(
            sl_fail_as(err, SL_E_MISSING, SL_TAG("cut-unusable", .code = "cut-binary"),
                       _("cannot read the cut '%s': it is a binary or compressed file"),
                       display_name),
            err);
    SL_TRY(parse_any_format(&p, file, err));
    *format = p.format;
    return SL_OK;
}
