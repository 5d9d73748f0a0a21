/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the media that a cut (an edited timeline) uses. Parses the files that editing programs
 * export, and knows nothing of rolls. Generators, which are clips without a file such as titles and
 * black, are left out. So is media that is only in a bin, unless the file has no timeline.
 */
#pragma once

#include "base/bytes.h"
#include "xml/parser.h"

enum sl_cut_kind { SL_CUT_VIDEO, SL_CUT_SOUND, SL_CUT_STILL };

/* The source timecode of one frame of the media. Frames are left out, so that no rate is needed. */
struct sl_cut_time {
    uint32_t seconds; /* since midnight; 0: the cut does not say */
    /* The seconds may be real ones. At 23.976 or 29.97 frames, a second of timecode is longer. */
    bool is_elapsed;
};

/* Unless the file declares its encoding, each byte that is not UTF-8 becomes one of the private-use
 * characters from U+F780, so that different names stay different. This finds such a character. */
bool sl_cut_is_unreadable(const char *name);

/* The strings are UTF-8, never NULL, and "" if the cut does not say. They are valid during the
 * call. The same media may be reported more than once. */
struct sl_cut_media {
    enum sl_cut_kind kind;
    /* Decoded from a URL, with '/' between folders. A sequence keeps its pattern or range. */
    const char *path;
    const char *name; /* the clip's name in the editing program */
    const char *reel; /* never a placeholder such as AX */
    /* The reel may then be a sound roll, while the path or name is that of a camera clip. */
    bool on_edl_sound_track;
    struct sl_cut_time time;
};
typedef sl_rc sl_cut_media_fn(void *ctx, const struct sl_cut_media *media, struct sl_err *err);

/* Sets *format to "edl", "fcp7", "fcpxml", "otio" or "mlt". For other text, including a complete
 * file with a syntax error, it sets NULL and never calls `callback`: such text can only be scanned.
 * Returns SL_E_MISSING with the reason code "cut-empty", "cut-truncated", "cut-too-deep" or
 * "cut-binary"; SL_E_USAGE for UTF-16 without a byte order mark; or the failure of `xml` or
 * `callback`. `display_name` names the file in messages. */
sl_rc sl_cut_list_media(struct sl_xml_parser *xml, struct sl_view file, const char *display_name,
                        sl_cut_media_fn *callback, void *ctx, const char **format,
                        struct sl_err *err);
