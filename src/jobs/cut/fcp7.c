/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the media in Final Cut Pro 7 XML, which Premiere and Resolve export too. A <file> is
 * described once, in a sequence or a bin, and its other uses give only its id. Every sequence is
 * examined, so a reference to a nested one need not be followed.
 */
#include "cut/xml_tree.h"

static struct sl_view child_text(const struct cut_tree *t, uint32_t e, const char *name)
{
    return sl_cut_xml_text(t, sl_cut_xml_child(t, e, name));
}

static bool is_on_audio_track(const struct cut_tree *t, uint32_t item)
{
    return sl_cut_xml_has_name(t, t->elements[t->elements[item].parent].parent, "audio");
}

static struct sl_view clip_item_name(const struct cut_tree *t, uint32_t item)
{
    return child_text(t, sl_cut_xml_has_name(t, item, "clipitem|clip") ? item : 0, "name");
}

static sl_rc report_media_of_file_element(const struct cut_parser *p, struct cut_tree *t,
                                          uint32_t use, struct sl_err *err)
{
    const uint32_t item = t->elements[use].parent;
    uint32_t file = sl_cut_xml_find_by_id(t, "file", sl_cut_xml_attribute(t, use, "id"));

    if (file == 0 || sl_cut_xml_child(t, use, "pathurl") != 0 || t->elements[file].end == file + 1)
        file = use;
    if (!sl_cut_xml_mark_if_unvisited(t, file))
        return SL_OK;
    const uint32_t media = sl_cut_xml_child(t, file, "media"),
                   timecode = sl_cut_xml_child(t, file, "timecode");
    const struct sl_view url = child_text(t, file, "pathurl"), name = child_text(t, file, "name");
    const struct cut_reference ref = {
        .path = sl_cut_first_nonempty(url, name),
        .name = sl_cut_first_nonempty(clip_item_name(t, item), name),
        .reel = child_text(t, sl_cut_xml_child(t, timecode, "reel"), "name"),
        .time = sl_cut_parse_timecode(child_text(t, timecode, "string")),
        .is_url = url.len > 0,
        .is_audio = sl_cut_xml_child(t, media, "video") == 0 &&
                    (sl_cut_xml_child(t, media, "audio") != 0 || is_on_audio_track(t, item)),
    };
    /* Skip black video, graphics and adjustment layers. Their names depend on the language, but
     * Premiere always gives them a <mediaSource> and no URL. */
    if (url.len == 0 && sl_cut_xml_child(t, file, "mediaSource") != 0 &&
        !sl_cut_has_media_extension(name))
        return SL_OK;
    return sl_cut_report_media(p, ref, err);
}

/* A clip item without a <file> uses the files of its master clip. If there are none, only its name
 * is reported. */
static sl_rc report_item_without_file(const struct cut_parser *p, struct cut_tree *t, uint32_t item,
                                      struct sl_err *err)
{
    const uint32_t master = sl_cut_xml_find_by_id(t, "clip", child_text(t, item, "masterclipid"));
    const struct cut_reference ref = { .name = clip_item_name(t, item),
                                       .is_audio = is_on_audio_track(t, item) };
    bool found = false;

    if (master != 0 && !sl_cut_xml_mark_if_unvisited(t, master))
        return SL_OK;
    for (uint32_t e = master; e < t->elements[master].end; e++) {
        if (!sl_cut_xml_has_name(t, e, "file"))
            continue;
        found = true;
        SL_TRY(report_media_of_file_element(p, t, e, err));
    }
    return found ? SL_OK : sl_cut_report_media(p, ref, err);
}

static sl_rc report_media_in_subtree(const struct cut_parser *p, struct cut_tree *t, uint32_t top,
                                     struct sl_err *err)
{
    for (uint32_t e = top; e < t->elements[top].end; e++) {
        if (sl_cut_xml_has_name(t, e, "file"))
            SL_TRY(report_media_of_file_element(p, t, e, err));
        else if (sl_cut_xml_has_name(t, e, "clipitem") &&
                 sl_cut_xml_child(t, e, "file|sequence|multiclip|effect") == 0)
            SL_TRY(report_item_without_file(p, t, e, err));
    }
    return SL_OK;
}

static sl_rc report_fcp7_media(const struct cut_parser *p, struct cut_tree *t, struct sl_err *err)
{
    bool has_timeline = false;

    for (uint32_t e = CUT_ROOT; e < t->count; e++) {
        if (!sl_cut_xml_has_name(t, e, "sequence"))
            continue;
        has_timeline = true;
        SL_TRY(report_media_in_subtree(p, t, e, err));
        e = t->elements[e].end - 1;
    }
    return has_timeline ? SL_OK : report_media_in_subtree(p, t, CUT_ROOT, err);
}

static const char *const ATTRIBUTES[] = { "id", NULL };

const struct cut_xml_format cut_fcp7 = {
    .name = "fcp7",
    .root = "xmeml",
    .ignored = "rate|link|in|out|start|end|duration|marker|keyframe|logginginfo|colorinfo|labels|"
               "samplecharacteristics|sourcetrack",
    .attributes = ATTRIBUTES,
    .report = report_fcp7_media,
};
