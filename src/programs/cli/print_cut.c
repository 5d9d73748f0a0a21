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
};

enum section { FOUND, AMBIGUOUS, MISSING_OTHER, MISSING_VIDEO };

static enum section section_of(const struct sl_used_media *m)
{
    if (m->result == SL_USED_MISSING)
        return m->kind == SL_USED_VIDEO ? MISSING_VIDEO : MISSING_OTHER;
    return m->result == SL_USED_AMBIGUOUS ? AMBIGUOUS : FOUND;
}

/* NULL: the section's heading says it all. */
static const char *explain(enum sl_used_reason reason)
{
    switch (reason) {
    case SL_USED_SEVERAL: return _("several clips fit, and the cut does not say which one it uses");
    case SL_USED_SHARED:
        return _("the cut has this name in several places, but only one such clip is stored");
    case SL_USED_WHOLE_ROLL: return _("only the roll is known, so all of its clips are included");
    case SL_USED_SIMILAR:
        return _("its name, folder and reel do not all fit, so this may be another clip");
    case SL_USED_OTHER_CARD: return _("only another card has a clip with this name");
    case SL_USED_NO_ORIGINAL:
        return _("only its proxy clip, sound, thumbnail or metadata is stored");
    case SL_USED_NOT_UPLOADED: return _("its original is not uploaded yet");
    case SL_USED_FAILED: return _("it is stored, but could not be restored completely");
    case SL_USED_CERTAIN:
    case SL_USED_NOT_STORED: break;
    }
    return NULL;
}

/* Unlike sl_cli_show(), this does not shorten a long path, whose end matters most. */
static void print_name(struct sl_cli_out *o, const char *before, const char *name,
                       const char *after)
{
    const size_t size = 4 * strlen(name) + 8;
    char *text = malloc(size);

    sl_cli_print(o, "%s%s%s", before,
                 text != NULL ? sl_plain(sl_view_of(name), text, size) : sl_cli_show(name).text,
                 after);
    free(text);
}

static void print_media(struct sl_cli_out *o, const struct sl_cut_report *r,
                        const struct sl_used_media *m)
{
    if (m->result == SL_USED_RESTORED && m->clip_count == 1) {
        print_name(o, "  ", m->name, "");
        print_name(o, ": ", r->clips[m->clips[0]].path, "\n");
        return;
    }
    print_name(o, "  ", m->path[0] != '\0' ? m->path : m->name, "");
    if (m->reel[0] != '\0' && strcmp(m->reel, m->name) != 0)
        print_name(o, " (", m->reel, ")");
    const char *why = explain(m->reason);
    sl_cli_print(o, "%s%s\n", why != NULL ? ": " : "", why != NULL ? why : "");
    for (size_t i = 0; i < m->clip_count; i++)
        print_name(o, "    ", r->clips[m->clips[i]].path, "\n");
}

static void print_section(struct sl_cli_out *o, const struct sl_cut_report *r, enum section section,
                          const char *heading)
{
    size_t count = 0;

    for (size_t i = 0; i < r->media_count; i++)
        count += section_of(&r->media[i]) == section ? 1 : 0;
    if (count > 0)
        sl_cli_print(o, "%s (%zu):\n", heading, count);
    for (size_t i = 0; i < r->media_count; i++)
        if (section_of(&r->media[i]) == section)
            print_media(o, r, &r->media[i]);
}

static void write_json(struct sl_json_pen *pen, const struct sl_cut_report *r)
{
    sl_json_array(pen, "cuts");
    for (size_t i = 0; i < r->file_count; i++) {
        const struct sl_used_file *f = &r->files[i];
        sl_json_object(pen, NULL);
        sl_cli_pen_name(pen, "file", "file64", f->path);
        sl_json_word(pen, "format", f->format != NULL ? f->format : "text");
        sl_json_u64(pen, "references", f->references);
        sl_json_end(pen);
    }
    sl_json_end(pen);
    sl_json_array(pen, "media");
    for (size_t i = 0; i < r->media_count; i++) {
        const struct sl_used_media *m = &r->media[i];
        sl_json_object(pen, NULL);
        sl_json_name(pen, "name", "name64", sl_view_of(m->name));
        sl_json_name(pen, "path", "path64", sl_view_of(m->path));
        sl_json_name(pen, "reel", "reel64", sl_view_of(m->reel));
        sl_json_word(pen, "kind", KINDS[m->kind]);
        sl_json_word(pen, "result", RESULTS[m->result]);
        sl_json_word(pen, "reason_kind", REASONS[m->reason]);
        sl_json_bool(pen, "scanned", m->scanned);
        sl_json_array(pen, "clips");
        for (size_t k = 0; k < m->clip_count; k++) {
            sl_json_object(pen, NULL);
            sl_json_name(pen, "path", "path64", sl_view_of(r->clips[m->clips[k]].path));
            sl_json_u64(pen, "files", r->clips[m->clips[k]].files);
            sl_json_end(pen);
        }
        sl_json_end(pen);
        sl_json_end(pen);
    }
    sl_json_end(pen);
}

void sl_cli_print_cut(struct sl_cli_out *o, struct sl_json_pen *pen, const struct sl_cut_report *r,
                      bool restored)
{
    if (r->file_count == 0)
        return;
    write_json(pen, r);
    print_section(o, r, FOUND, restored ? _("restored clips") : _("clips found"));
    print_section(o, r, AMBIGUOUS, _("ambiguous clips, to check when you relink"));
    print_section(o, r, MISSING_OTHER, _("missing sound and stills"));
    print_section(o, r, MISSING_VIDEO, _("missing video"));
}
