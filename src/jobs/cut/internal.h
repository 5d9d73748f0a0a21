/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the parsers of the cut module share.
 */
#pragma once

#include "cut/cut.h"

#define CUT_VALUE_MAX 4096u /* bytes of a path or name; the rest is dropped */

struct cut_parser {
    struct sl_xml_parser *xml;
    const char *display_name;
    sl_cut_media_fn *callback;
    void *ctx;
    const char *format; /* set by the parser that recognises the file */
};

/* A reference to media, exactly as the cut's file spells it. Any view may be empty. */
struct cut_reference {
    struct sl_view path, name, reel;
    bool is_url;   /* the path has percent escapes even without "file:" */
    bool is_audio; /* decides the kind if the extension does not */
    struct sl_cut_time time;
};

/* ---- cut.c ---- */

sl_rc sl_cut_fail_truncated(const struct cut_parser *p, struct sl_err *err);
sl_rc sl_cut_fail_too_deep(const struct cut_parser *p, struct sl_err *err);

/* ---- strings.c; comparisons ignore ASCII case ---- */

struct sl_view sl_cut_skip_bytes(struct sl_view text, size_t count);
bool sl_cut_starts_with_nocase(struct sl_view text, const char *prefix);
/* `list` has '|' between its items. */
bool sl_cut_is_one_of_nocase(struct sl_view text, const char *list);
/* Unlike the other comparisons, this one is case-sensitive. */
bool sl_cut_contains(struct sl_view text, const char *part);
size_t sl_cut_count_leading_digits(struct sl_view text);
struct sl_view sl_cut_first_nonempty(struct sl_view preferred, struct sl_view other);
/* Appends UTF-8 that is at most 3 times as long. Other bytes become private-use characters (cut.h),
 * and control characters that XML forbids become spaces. */
sl_rc sl_cut_append_as_utf8(struct sl_buf *out, struct sl_view text, struct sl_err *err);

/* ---- media.c ---- */

bool sl_cut_has_media_extension(struct sl_view name);
bool sl_cut_is_generator_reel(struct sl_view reel);
bool sl_cut_is_placeholder_reel(struct sl_view reel);
/* Parses "01:02:03:04", with any separators. Other text gives no time. */
struct sl_cut_time sl_cut_parse_timecode(struct sl_view text);
struct sl_cut_time sl_cut_time_from_fraction(double ticks, double ticks_per_second);
/* Decodes the reference and passes it to the caller, unless it is a generator or empty. */
sl_rc sl_cut_report_media(const struct cut_parser *p, struct cut_reference ref, struct sl_err *err);

/* ---- the formats; each leaves p->format unchanged for a text that it does not recognise ---- */

sl_rc sl_cut_report_media_in_edl(struct cut_parser *p, struct sl_view text, struct sl_err *err);
sl_rc sl_cut_report_media_in_otio(struct cut_parser *p, struct sl_view text, struct sl_err *err);
/* `is_non_utf8`: the text is still in the encoding that it declares. */
sl_rc sl_cut_report_media_in_xml(struct cut_parser *p, struct sl_view text, bool is_non_utf8,
                                 struct sl_err *err);
