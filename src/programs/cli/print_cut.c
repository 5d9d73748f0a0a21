/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints the results of `--used-in` in sections. Missing video comes last, where it is seen.
 */
#include "cli/print_cut.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"

static const char *const KINDS[] = { "video", "sound", "still", "other" };
static const char *const RESULTS[] = { "restored", "ambiguous", "missing" };
static const char *const REASONS[] = {
    [SL_USED_CERTAIN] = "",
    [SL_USED_SEVERAL] = "several",
    [SL_USED_SHARED] = "shared",
    [SL_USED_WHOLE_ROLL] = "whole-roll",
    [SL_USED_SIMILAR] = "similar",
    [SL_USED_NOT_STORED] = "not-stored",
    [SL_USED_OTHER_CARD] = "other-card",
    [SL_USED_NO_ORIGINAL] = "no-original",
    [SL_USED_NOT_UPLOADED] = "not-uploaded",
    [SL_USED_FAILED] = "failed",
    [SL_USED_UNKNOWN_CARD] = "unknown-card",
    [SL_USED_PART_MISSING] = "part-missing",
};

/* Waiting is the normal state of a new cut, so a long list would only hide the rest. */
#define AWAITED_NAMES_MAX 10u

enum section { FOUND, AMBIGUOUS, AWAITED, MISSING_OTHER, MISSING_VIDEO };

static enum section section_for_media(const struct sl_used_media *media)
{
    if (media->reason == SL_USED_NOT_UPLOADED)
        return AWAITED;
    if (media->result == SL_USED_MISSING)
        return media->kind == SL_USED_VIDEO ? MISSING_VIDEO : MISSING_OTHER;
    return media->result == SL_USED_AMBIGUOUS ? AMBIGUOUS : FOUND;
}

/* Returns NULL if the section's heading is explanation enough. */
static const char *describe_clip_match_problem(enum sl_used_reason reason)
{
    switch (reason) {
    case SL_USED_SEVERAL: return _("several clips fit, and the cut does not say which one it uses");
    case SL_USED_SHARED:
        return _("the cut has this name in several places, but only one such clip is stored");
    case SL_USED_WHOLE_ROLL: return _("only the roll is known, so all of its clips are included");
    case SL_USED_SIMILAR:
        return _("its name, folder, reel or timecode does not fit, so this may be another clip");
    case SL_USED_UNKNOWN_CARD: return _("its folder or reel may be a card that is not stored");
    case SL_USED_PART_MISSING:
        return _("a part of this long take was not found, and may be on another card");
    case SL_USED_OTHER_CARD: return _("only another card has a clip with this name");
    case SL_USED_NO_ORIGINAL:
        return _("only its proxy clip, sound, thumbnail or metadata is stored");
    case SL_USED_FAILED: return _("it is stored, but could not be restored completely");
    case SL_USED_CERTAIN:
    case SL_USED_NOT_UPLOADED:
    case SL_USED_NOT_STORED: break;
    }
    return NULL;
}

/* Unlike sl_cli_escape(), this does not shorten a long path, whose end matters most. */
static void print_escaped_name(struct sl_cli_out *o, const char *prefix, const char *name,
                               const char *suffix)
{
    const size_t size = 4 * strlen(name) + 8;
    char *text = malloc(size);

    sl_cli_print(o, "%s%s%s", prefix,
                 text != NULL ? sl_message_escape(sl_view_of(name), text, size)
                              : sl_cli_escape(name).text,
                 suffix);
    free(text);
}

static void print_media_result(struct sl_cli_out *o, const struct sl_cut_report *report,
                               const struct sl_used_media *media)
{
    if (media->result == SL_USED_RESTORED && media->clip_count == 1) {
        print_escaped_name(o, "  ", media->name, "");
        print_escaped_name(o, ": ", report->clips[media->clips[0]].path, "\n");
        return;
    }
    print_escaped_name(o, "  ", media->path[0] != '\0' ? media->path : media->name, "");
    if (media->reel[0] != '\0' && strcmp(media->reel, media->name) != 0)
        print_escaped_name(o, " (", media->reel, ")");
    const char *reason = describe_clip_match_problem(media->reason);
    sl_cli_print(o, "%s%s\n", reason != NULL ? ": " : "", reason != NULL ? reason : "");
    for (size_t i = 0; i < media->clip_count && media->reason != SL_USED_NOT_UPLOADED; i++)
        print_escaped_name(o, "    ", report->clips[media->clips[i]].path, "\n");
}

static void print_cut_report_section(struct sl_cli_out *o, const struct sl_cut_report *report,
                                     enum section section, const char *heading)
{
    size_t count = 0;

    for (size_t i = 0; i < report->media_count; i++)
        count += section_for_media(&report->media[i]) == section ? 1 : 0;
    if (count > 0)
        sl_cli_print(o, "%s (%zu):\n", heading, count);
    const size_t shown_max = section == AWAITED ? AWAITED_NAMES_MAX : count;
    for (size_t i = 0, shown = 0; i < report->media_count; i++)
        if (section_for_media(&report->media[i]) == section && shown++ < shown_max)
            print_media_result(o, report, &report->media[i]);
    if (count > shown_max)
        sl_cli_print(o, "  ...\n");
}

static void write_cut_json(struct sl_json_writer *writer, const struct sl_cut_report *report)
{
    sl_json_begin_array(writer, "cuts");
    for (size_t i = 0; i < report->file_count; i++) {
        const struct sl_used_file *f = &report->files[i];
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "file", "file64", f->path);
        sl_json_put_string(writer, "format", f->format != NULL ? f->format : "text");
        sl_json_put_u64(writer, "references", f->references);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    sl_json_begin_array(writer, "media");
    for (size_t i = 0; i < report->media_count; i++) {
        const struct sl_used_media *media = &report->media[i];
        sl_json_begin_object(writer, NULL);
        sl_json_put_name(writer, "name", "name64", sl_view_of(media->name));
        sl_json_put_name(writer, "path", "path64", sl_view_of(media->path));
        sl_json_put_name(writer, "reel", "reel64", sl_view_of(media->reel));
        sl_json_put_string(writer, "kind", KINDS[media->kind]);
        sl_json_put_string(writer, "result", RESULTS[media->result]);
        sl_json_put_string(writer, "reason_kind", REASONS[media->reason]);
        sl_json_put_bool(writer, "scanned", media->scanned);
        sl_json_begin_array(writer, "clips");
        for (size_t k = 0; k < media->clip_count; k++) {
            sl_json_begin_object(writer, NULL);
            sl_json_put_name(writer, "path", "path64",
                             sl_view_of(report->clips[media->clips[k]].path));
            sl_json_put_u64(writer, "files", report->clips[media->clips[k]].files);
            sl_json_end(writer);
        }
        sl_json_end(writer);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

void sl_cli_show_clips_used_in_cut(struct sl_cli_out *o, struct sl_json_writer *writer,
                                   const struct sl_cut_report *report, bool restored)
{
    if (report->file_count == 0)
        return;
    write_cut_json(writer, report);
    print_cut_report_section(o, report, FOUND, restored ? _("restored clips") : _("clips found"));
    print_cut_report_section(o, report, AMBIGUOUS, _("ambiguous clips, to check when you relink"));
    print_cut_report_section(o, report, AWAITED, _("originals that are not uploaded yet"));
    print_cut_report_section(o, report, MISSING_OTHER, _("missing sound and stills"));
    print_cut_report_section(o, report, MISSING_VIDEO, _("missing video"));
}
