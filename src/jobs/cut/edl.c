/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses a CMX 3600 edit decision list. An event has one line, or two for a transition, and the
 * comments after it name its clips:
 *
 *     002  A001C003 V  C      01:00:04:00 01:00:04:00 00:00:04:00 00:00:04:00
 *     002  AX       V  D 025  02:00:00:00 02:00:04:00 00:00:04:00 00:00:08:00
 *     * FROM CLIP NAME: A001C003_230101_R1AB.MOV
 *     * TO CLIP NAME: C0002.MP4
 */
#include <string.h>

#include "cut/internal.h"
#include "xml/xml.h"

#define FIELDS_MAX 64u

struct event_line {
    uint64_t number; /* UINT64_MAX if the line does not start with an event number */
    struct sl_view reel;
    size_t timecodes;
    struct sl_cut_time source_in; /* unlike the out point, it is in the clip at any speed */
    bool valid, complete, is_audio, transition;
};

enum side { FROM, TO };

struct event {
    uint64_t number;
    size_t lines;
    bool transition;
    struct sl_view previous_reel;
    struct cut_reference sides[2];
    enum side named_last;
    /* Avid leaves "TO CLIP NAME" on some plain cuts, which have no incoming clip. */
    struct sl_view stray_name;
    /* The values of "SOURCE FILE" comments, which do not say whether they mean the FROM or the TO
     * clip. */
    struct sl_view files[2];
    size_t file_count;
};

static struct sl_view next_token(struct sl_view *rest, uint8_t delimiter, uint8_t other_delimiter)
{
    struct sl_view part = { rest->at, 0 };

    while (part.len < rest->len && part.at[part.len] != delimiter &&
           part.at[part.len] != other_delimiter)
        part.len++;
    *rest = sl_xml_trim(sl_cut_skip_bytes(*rest, part.len));
    return sl_xml_trim(part);
}

static bool is_timecode(struct sl_view field)
{
    size_t groups = 0;

    for (size_t digits = sl_cut_count_leading_digits(field); digits > 0;
         digits = sl_cut_count_leading_digits(field)) {
        if (++groups == 4)
            return digits >= 2;
        field = sl_cut_skip_bytes(field, digits + 1);
    }
    return false;
}

static bool is_edl_edit_type(struct sl_view field)
{
    return sl_cut_is_one_of_nocase(field, "c|d|k|kb|ko|w|fi|fo") ||
           ((sl_cut_starts_with_nocase(field, "w") || sl_cut_starts_with_nocase(field, "d")) &&
            sl_cut_count_leading_digits(sl_cut_skip_bytes(field, 1)) == field.len - 1);
}

/* Accepts "V", "A2", "AA/V" and the like, but not the reel "A001". */
static bool is_edl_track(struct sl_view field)
{
    for (size_t i = 0; i < field.len; i++)
        if (strchr(i == 0   ? "AVav"
                   : i == 1 ? "AVav/123456789"
                            : "AVav/0123456789",
                   field.at[i]) == NULL)
            return sl_cut_is_one_of_nocase(field, "b|none");
    return field.len > 0;
}

static bool is_video_track(struct sl_view track)
{
    return sl_cut_is_one_of_nocase(track, "v|b") || sl_cut_contains(track, "V");
}

static bool is_sound_track(struct sl_view track)
{
    return !is_video_track(track) &&
           (sl_cut_starts_with_nocase(track, "a") || sl_cut_is_one_of_nocase(track, "none"));
}

static struct sl_view text_from_until(struct sl_view first, struct sl_view end)
{
    return sl_xml_trim((struct sl_view){ first.at, (size_t)(end.at - first.at) });
}

/* Reads an event that lacks its number, track or edit type, or has an unknown one. Avid, for
 * example, writes some transitions with a length but no letter. Skipping such a line would hide its
 * clip. `times` is the index of its first time. */
static void parse_irregular_event(struct event_line *line, const struct sl_view *fields,
                                  size_t times)
{
    const bool numbered = line->number != UINT64_MAX;
    size_t track = times - 1;

    while (track > 0 && !is_edl_track(fields[track]))
        track--;
    line->transition = track + 1 < times && !sl_cut_is_one_of_nocase(fields[times - 1], "c");
    if (track > 0) {
        line->valid = numbered || line->timecodes == 4;
        line->complete = numbered && line->timecodes == 4;
        line->is_audio = is_sound_track(fields[track]);
        line->reel = text_from_until(fields[numbered || track > 1 ? 1 : 0], fields[track]);
    } else if (numbered && line->timecodes == 4) {
        line->valid = true;
        line->reel = text_from_until(fields[1], fields[times > 1 ? 2 : 1]);
    }
}

/* Identifies the fields from right to left, because a long reel name may contain spaces. */
static struct event_line parse_edl_event_line(struct sl_view text)
{
    const bool comment = sl_cut_starts_with_nocase(text, "*");
    struct sl_view fields[FIELDS_MAX] = { next_token(&text, ' ', '\t') };
    struct event_line line = { .number = sl_view_number(fields[0]) };
    size_t count = 1, type = 0, times = 0;

    for (; !comment && text.len > 0 && count < FIELDS_MAX && line.timecodes < 4; count++) {
        fields[count] = next_token(&text, ' ', '\t');
        line.timecodes = is_timecode(fields[count]) ? line.timecodes + 1 : 0;
        if (line.timecodes == 1)
            times = count;
        if (is_edl_edit_type(fields[count]))
            type = count;
        else if (type > 0 && is_edl_track(fields[count]) && !is_edl_track(fields[type - 1]))
            type = 0; /* It was a word of the reel, as in "cam C". */
    }
    if (line.timecodes == 4)
        line.source_in = sl_cut_parse_timecode(fields[times]);
    if (line.number == UINT64_MAX || type < 2 || (type == 2 && !is_edl_track(fields[1]))) {
        /* Some EDLs have frame numbers instead of timecodes. */
        if (times == 0 && count > 6 && sl_view_number(fields[count - 4]) != UINT64_MAX)
            times = count - 4;
        if (times > 0)
            parse_irregular_event(&line, fields, times);
        return line;
    }
    const struct sl_view track = fields[type - 1];
    line.is_audio = is_sound_track(track);
    line.transition = !sl_cut_is_one_of_nocase(fields[type], "c");
    line.complete = line.timecodes == 4 ||
                    (count - type > 4 && sl_view_number(fields[count - 2]) != UINT64_MAX);
    line.reel = text_from_until(fields[1], track);
    line.valid = line.complete || is_video_track(track) || line.is_audio;
    return line;
}

static bool views_equal(struct sl_view a, struct sl_view b)
{
    return a.len == b.len && (a.len == 0 || memcmp(a.at, b.at, a.len) == 0);
}

static bool path_contains_stem(struct sl_view file, struct sl_view name)
{
    const struct sl_view stem = name.len > 0 ? sl_view_until(&name, '.') : name;

    return stem.len > 2 && memmem(file.at, file.len, stem.at, stem.len) != NULL;
}

static enum side guess_clip_of_file(const struct event *e)
{
    const struct cut_reference *from = &e->sides[FROM], *to = &e->sides[TO];

    if (sl_cut_is_generator_reel(from->reel) || path_contains_stem(e->files[0], to->name))
        return e->lines == 2 || to->name.len > 0 ? TO : FROM;
    if (sl_cut_is_generator_reel(to->reel) || path_contains_stem(e->files[0], from->name))
        return FROM;
    if (path_contains_stem(e->files[0], to->reel))
        return TO;
    return path_contains_stem(e->files[0], from->reel) ? FROM : e->named_last;
}

static sl_rc flush_edl_event(const struct cut_parser *p, struct event *e, struct sl_err *err)
{
    struct cut_reference *from = &e->sides[FROM], *to = &e->sides[TO];

    /* A stray name counts only if nothing else identifies the event's clip. */
    if (from->name.len + from->path.len + e->file_count == 0 &&
        !sl_cut_is_generator_reel(from->reel) &&
        (sl_cut_is_placeholder_reel(from->reel) || sl_cut_has_media_extension(e->stray_name)))
        from->name = e->stray_name;
    /* In a fade from black, some programs name the only clip as FROM, although it is the incoming
     * (TO) clip. */
    if (e->lines == 2 && sl_cut_is_generator_reel(from->reel) && to->name.len == 0) {
        to->name = from->name;
        to->path = sl_cut_first_nonempty(to->path, from->path);
        from->name.len = from->path.len = 0;
    }
    /* If a transition has only one line, the reel on that line belongs to the incoming clip. */
    if (e->lines == 1 && e->transition && to->name.len > 0) {
        to->reel = from->reel;
        to->time = from->time;
        from->reel.len = from->time.seconds = 0;
    }
    for (size_t i = 0; i < e->file_count; i++) {
        struct cut_reference *side = &e->sides[e->file_count == 1 ? guess_clip_of_file(e) : i];
        side->path = sl_cut_first_nonempty(side->path, e->files[i]);
    }
    /* If a transition names only one clip, that may be the incoming one. */
    if (e->lines == 2 && to->name.len + to->path.len == 0 && !sl_cut_is_generator_reel(to->reel))
        from->time.seconds = 0;
    /* An outgoing clip without a name is the clip of the previous event, which was already
     * reported. */
    if (e->transition && e->lines == 2 && from->name.len + from->path.len == 0 &&
        views_equal(from->reel, e->previous_reel))
        from->reel.len = 0;
    for (const struct cut_reference *side = from; side <= to; side++) {
        if (!sl_cut_is_generator_reel(side->reel) ||
            sl_cut_has_media_extension(sl_cut_first_nonempty(side->path, side->name)))
            SL_TRY(sl_cut_report_media(p, *side, err));
    }
    *e = (struct event){ .previous_reel = sl_cut_first_nonempty(to->reel, from->reel),
                         .sides = { { .is_audio = to->is_audio }, { .is_audio = to->is_audio } } };
    return SL_OK;
}

static sl_rc enter_edl_event(const struct cut_parser *p, struct event *e,
                             const struct event_line *line, struct sl_err *err)
{
    struct cut_reference *from = &e->sides[FROM];
    const bool continues = e->lines == 1 && e->number == line->number && e->number != UINT64_MAX &&
                           from->name.len == 0 && from->path.len == 0 && e->file_count == 0;

    if (continues && !line->transition && views_equal(from->reel, line->reel)) {
        from->is_audio &= line->is_audio; /* This line is only another track of the same clip. */
        if (from->time.seconds != line->source_in.seconds)
            from->time.seconds = 0;
        return SL_OK;
    }
    if (!continues)
        SL_TRY(flush_edl_event(p, e, err));
    struct cut_reference *side = &e->sides[continues ? TO : FROM];
    e->number = line->number;
    e->lines++;
    e->transition = line->transition;
    side->reel = line->reel;
    side->time = line->source_in;
    side->is_audio = e->sides[TO].is_audio = line->is_audio;
    return SL_OK;
}

/* Undoes the shortening of a reel name, which an EDL records in a comment such as "FINAL CUT PRO
 * REEL: A001_LONG_NAME REPLACED BY: A001LONG". */
static void restore_full_reel_name(struct event *e, struct sl_view value)
{
    static const char BETWEEN[] = " REPLACED BY:";
    const uint8_t *at = memmem(value.at, value.len, BETWEEN, strlen(BETWEEN));

    for (size_t i = 0; i < e->lines && at != NULL; i++) {
        const size_t len = (size_t)(at - value.at);
        if (views_equal(e->sides[i].reel,
                        sl_xml_trim(sl_cut_skip_bytes(value, len + strlen(BETWEEN)))))
            e->sides[i].reel = (struct sl_view){ value.at, len };
    }
}

static sl_rc parse_clip_name_in_edl_comment(const struct cut_parser *p, struct event *e,
                                            struct sl_view text, struct sl_err *err)
{
    text = sl_cut_skip_bytes(text, sl_cut_starts_with_nocase(text, "*") ? 1 : 0);
    const struct sl_view label = sl_xml_trim(sl_view_until(&text, ':')), value = sl_xml_trim(text);
    const bool is_name =
        sl_cut_is_one_of_nocase(label, "from clip name|clip name|to clip name|key clip name");

    if (value.len == 0 || sl_cut_is_one_of_nocase(value, "(null)"))
        return SL_OK;
    if (sl_cut_is_one_of_nocase(label, "final cut pro reel")) {
        restore_full_reel_name(e, value);
    } else if (e->lines == 1 && !e->transition && sl_cut_is_one_of_nocase(label, "to clip name")) {
        e->stray_name = value;
    } else if (sl_cut_is_one_of_nocase(label, "source file|source file name|source path|file")) {
        if (e->file_count == 2)
            SL_TRY(flush_edl_event(p, e, err));
        e->files[e->file_count++] = value;
    } else if (is_name ||
               sl_cut_is_one_of_nocase(
                   label,
                   "from clip|from file|otio reference from|to clip|to file|otio reference to")) {
        struct sl_view *from = is_name ? &e->sides[FROM].name : &e->sides[FROM].path;
        struct sl_view *to = is_name ? &e->sides[TO].name : &e->sides[TO].path;
        const bool second = sl_cut_starts_with_nocase(label, "to ") ||
                            (e->lines == 2 && from->len > 0) ||
                            sl_cut_is_one_of_nocase(label, "key clip name|otio reference to");
        struct sl_view *slot = second ? to : from;
        /* The comments name more clips than the event has lines. Report the earlier clips now, so
         * that none is overwritten. */
        if (slot->len > 0)
            SL_TRY(flush_edl_event(p, e, err));
        *slot = value;
        if (e->file_count == 0)
            e->named_last = second ? TO : FROM;
    }
    return SL_OK;
}

/* Sets p->format if the text has at least one complete event. */
static sl_rc detect_edl(struct cut_parser *p, struct sl_view text, struct sl_err *err)
{
    const bool header =
        sl_cut_starts_with_nocase(text, "title:") || sl_cut_starts_with_nocase(text, "fcm:");
    bool complete = false;
    struct event_line line = { .number = UINT64_MAX };

    while (text.len > 0) {
        line = parse_edl_event_line(next_token(&text, '\n', '\r'));
        complete |= line.valid && line.complete;
    }
    if (line.number != UINT64_MAX && !line.complete && line.timecodes < 4 &&
        (complete || (header && line.valid)))
        return sl_cut_fail_truncated(p, err);
    if (complete)
        p->format = "edl";
    return SL_OK;
}

sl_rc sl_cut_report_media_in_edl(struct cut_parser *p, struct sl_view text, struct sl_err *err)
{
    struct event event = { 0 };

    SL_TRY(detect_edl(p, text, err));
    if (p->format == NULL)
        return SL_OK;
    while (text.len > 0) {
        const struct sl_view raw = next_token(&text, '\n', '\r');
        const struct event_line line = parse_edl_event_line(raw);
        SL_TRY(line.valid ? enter_edl_event(p, &event, &line, err)
                          : parse_clip_name_in_edl_comment(p, &event, raw, err));
    }
    return flush_edl_event(p, &event, err);
}
