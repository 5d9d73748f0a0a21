/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Final Cut Pro 7 XML, which Premiere and Resolve export too. A <file> is described once, in a
 * sequence or a bin, and its other uses give only its id. Every sequence counts, so a nested one
 * needs no lookup.
 */
#include "cut/xml_tree.h"

static struct sl_view field(const struct cut_tree *t, uint32_t e, const char *name)
{
    return cut_text(t, cut_child(t, e, name));
}

static bool is_on_sound_track(const struct cut_tree *t, uint32_t item)
{
    return cut_element_is(t, t->elements[t->elements[item].parent].parent, "audio");
}

static struct sl_view item_name(const struct cut_tree *t, uint32_t item)
{
    return field(t, cut_element_is(t, item, "clipitem|clip") ? item : 0, "name");
}

static sl_rc report_file(const struct cut_parser *p, struct cut_tree *t, uint32_t use,
                         struct sl_err *err)
{
    const uint32_t item = t->elements[use].parent;
    uint32_t file = cut_find_id(t, "file", cut_attribute(t, use, "id"));

    if (file == 0 || cut_child(t, use, "pathurl") != 0 || t->elements[file].end == file + 1)
        file = use;
    if (!cut_visit(t, file))
        return SL_OK;
    const uint32_t media = cut_child(t, file, "media");
    const struct sl_view url = field(t, file, "pathurl"), name = field(t, file, "name");
    const struct cut_reference ref = {
        .path = cut_first_of(url, name),
        .name = cut_first_of(item_name(t, item), name),
        .reel = field(t, cut_child(t, cut_child(t, file, "timecode"), "reel"), "name"),
        .is_url = url.len > 0,
        .sound = cut_child(t, media, "video") == 0 &&
                 (cut_child(t, media, "audio") != 0 || is_on_sound_track(t, item)),
    };
    /* Premiere marks black video, graphics and adjustment layers in this way, in any language. */
    if (url.len == 0 && cut_child(t, file, "mediaSource") != 0 && !cut_has_media_extension(name))
        return SL_OK;
    return cut_report(p, ref, err);
}

/* An item without a file inherits those of its master clip, or has only a name. */
static sl_rc report_bare_item(const struct cut_parser *p, struct cut_tree *t, uint32_t item,
                              struct sl_err *err)
{
    const uint32_t master = cut_find_id(t, "clip", field(t, item, "masterclipid"));
    const struct cut_reference ref = { .name = item_name(t, item),
                                       .sound = is_on_sound_track(t, item) };
    bool found = false;

    if (master != 0 && !cut_visit(t, master))
        return SL_OK;
    for (uint32_t e = master; e < t->elements[master].end; e++) {
        if (!cut_element_is(t, e, "file"))
            continue;
        found = true;
        SL_TRY(report_file(p, t, e, err));
    }
    return found ? SL_OK : cut_report(p, ref, err);
}

static sl_rc report_inside(const struct cut_parser *p, struct cut_tree *t, uint32_t top,
                           struct sl_err *err)
{
    for (uint32_t e = top; e < t->elements[top].end; e++) {
        if (cut_element_is(t, e, "file"))
            SL_TRY(report_file(p, t, e, err));
        else if (cut_element_is(t, e, "clipitem") &&
                 cut_child(t, e, "file|sequence|multiclip|effect") == 0)
            SL_TRY(report_bare_item(p, t, e, err));
    }
    return SL_OK;
}

static sl_rc report_fcp7(const struct cut_parser *p, struct cut_tree *t, struct sl_err *err)
{
    bool timeline = false;

    for (uint32_t e = CUT_ROOT; e < t->count; e++) {
        if (!cut_element_is(t, e, "sequence"))
            continue;
        timeline = true;
        SL_TRY(report_inside(p, t, e, err));
        e = t->elements[e].end - 1;
    }
    return timeline ? SL_OK : report_inside(p, t, CUT_ROOT, err);
}

static const char *const ATTRIBUTES[] = { "id", NULL };

const struct cut_xml_format cut_fcp7 = {
    .name = "fcp7",
    .root = "xmeml",
    .ignored = "rate|link|in|out|start|end|duration|marker|keyframe|logginginfo|colorinfo|labels|"
               "samplecharacteristics|sourcetrack",
    .attributes = ATTRIBUTES,
    .report = report_fcp7,
};
