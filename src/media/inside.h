/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the files of this room share: asking a caged program, and an MP4 that ffmpeg makes. Seen by
 * this room only.
 */
#pragma once

#include "media/cage.h"
#include "media/media.h"

/* All that a caged program writes of a clip, up to what `ret` holds. SL_E_BROKEN: it cannot read
 * the clip. SL_E_CANCELLED as soon as `voice` says so. */
sl_rc media_ask(const struct sl_os *os, const struct sl_voice *voice, const char *program, int clip,
                const char *const *args, struct sl_buf *ret, struct sl_err *err);
/* The same, of a program that was started already. */
sl_rc media_collect(const struct sl_os *os, const struct sl_voice *voice, struct sl_child *child,
                    struct sl_buf *ret, struct sl_err *err);

/* sl_media_look() for one stream, given by its index; NULL: for all. */
sl_rc media_look_at(const struct sl_os *os, const struct sl_voice *voice, int clip,
                    const char *stream, struct sl_media_look *ret, struct sl_err *err);

struct media_making {
    const struct sl_os *os;
    const struct sl_voice *voice;
    int clip;
    const char *const *args; /* of ffmpeg, up to where its result goes; ended by NULL */
    const struct sl_media_look *look;
    uint64_t most; /* bytes that this can have */
    const struct sl_media_sink *to;
    const struct sl_media_copying *watch; /* or NULL */
};
/* Make an ordinary MP4 of a clip, with as many pictures as `look` says. SL_E_BROKEN and
 * SL_E_CANCELLED: what went to the sink is to be thrown away. */
sl_rc media_make(const struct media_making *how, struct sl_err *err);
