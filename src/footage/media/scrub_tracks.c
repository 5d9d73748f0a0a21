/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the picture track and the sound track of a copy. An editor who disguises a witness may
 * leave the original in another track, so a track is taken only if the file says that it is the one
 * to play, or if the user names it. See scrub_internal.h.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "media/scrub_internal.h"

#define LIST_BYTES 220u /* space for the list of tracks in an error message */

/* Holds all video tracks or all audio tracks of a file. They are numbered from 1 in file order. */
struct tracks {
    const struct scrub_stream *at[MEDIA_TRACKS_MAX];
    unsigned count;
    const char *option;
};

/* Formats the tracks for a message, such as "1 (aac, 2 ch, eng, switched off), 2 (aac, 2 ch)". */
static void describe_tracks(const struct tracks *t, char ret[LIST_BYTES])
{
    size_t len = 0;

    ret[0] = '\0';
    for (unsigned i = 0; i < t->count; i++) {
        const struct scrub_stream *s = t->at[i];
        char size[32], item[LIST_BYTES];
        if (s->is_audio)
            (void)snprintf(size, sizeof size, "%u ch", s->channels);
        else
            (void)snprintf(size, sizeof size, "%ux%u", s->width, s->height);
        (void)snprintf(item, sizeof item, "%s%u (%s, %s%s%s%s%s)", i > 0 ? ", " : "", i + 1,
                       s->codec, size, s->language[0] != '\0' ? ", " : "", s->language,
                       s->header.disabled ? ", " : "", s->header.disabled ? _("switched off") : "");
        if (len + strlen(item) + 32 > LIST_BYTES) {
            (void)snprintf(ret + len, LIST_BYTES - len, ", ... %u", t->count);
            return;
        }
        len += (size_t)snprintf(ret + len, LIST_BYTES - len, "%s", item);
    }
}

/* Returns the number of the track that every player would play, or 0 if that is ambiguous. Only
 * Matroska has a default among enabled tracks: an MP4 player may play them all at once. */
static unsigned find_default_track(const struct tracks *t, bool has_defaults)
{
    unsigned enabled = 0, defaults = 0, last_enabled = 0, last_default = 0;

    for (unsigned i = 0; i < t->count; i++) {
        if (t->at[i]->header.disabled)
            continue;
        enabled++, last_enabled = i + 1;
        if (has_defaults && t->at[i]->is_default)
            defaults++, last_default = i + 1;
    }
    return enabled == 1 ? last_enabled : defaults == 1 ? last_default : 0;
}

sl_rc scrub_choose_track(const struct scrub_streams *streams, bool is_audio, unsigned requested,
                         const struct scrub_stream **ret, struct sl_media_scrub_plan *plan,
                         struct sl_err *err)
{
    struct tracks t = { .option = is_audio ? "--sound" : "--picture" };
    char list[LIST_BYTES];

    for (size_t i = 0; i < streams->count; i++)
        if (is_audio ? streams->at[i].is_audio
                     : streams->at[i].is_video && !streams->at[i].is_cover_art)
            t.at[t.count++] = &streams->at[i];
    *ret = NULL;
    if (requested == SL_MEDIA_NO_TRACK || (requested == 0 && t.count == 0))
        return SL_OK;
    if (requested > t.count)
        return sl_fail(err, SL_E_USAGE,
                       _("the file has no track for %s %u; the number of such tracks in it is %u"),
                       t.option, requested, t.count);
    unsigned number = requested > 0 ? requested : find_default_track(&t, streams->matroska);
    describe_tracks(&t, list);
    if (number == 0)
        return sl_fail(err, SL_E_USAGE,
                       is_audio
                           ? _("it is unclear which sound track to copy. Listen, then choose one: "
                               "safelight scrub --sound NUMBER (or none). The tracks are: %s")
                           : _("it is unclear which picture track to copy. Watch, then choose one: "
                               "safelight scrub --picture NUMBER (or none). The tracks are: %s"),
                       list);
    *ret = t.at[number - 1];
    if (t.count > 1 || (*ret)->header.disabled)
        scrub_add_note(plan,
                       is_audio ? _("only sound track %u is copied; the tracks are: %s")
                                : _("only picture track %u is copied; the tracks are: %s"),
                       number, list);
    return SL_OK;
}
