/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A glance at a clip, from the cage (cage.h): what it is, and one small picture of it. Neither
 * reads more of the clip than its index and a few frames. Whatever the cage gives may have been
 * made by the clip: a picture is handed on only in the one plain form that was asked for.
 */
#pragma once

#include "media/media.h"

/* Whether a file that begins so is in a container that the cage would open. It costs no program to
 * know, and it decodes nothing. */
#define SL_MEDIA_FRONT_BYTES 512u
bool sl_media_may_open(struct sl_view front);

/* As sl_media_look(), of a recorder's sound as well; but pictures are not counted. */
sl_rc sl_media_glance(const struct sl_os *os, const struct sl_voice *voice, int clip,
                      struct sl_media_look *ret, struct sl_err *err);

#define SL_STILL_WIDTH     320u /* it fits into these */
#define SL_STILL_HEIGHT    180u
#define SL_STILL_BYTES_MAX (64u << 10)

/* Append a picture from the middle of a clip that has film, as a JPEG; from its beginning where
 * the middle gives none. SL_E_BROKEN: there is none. SL_E_CANCELLED as soon as `voice` says so. */
sl_rc sl_media_still(const struct sl_os *os, const struct sl_voice *voice, int clip,
                     const struct sl_media_look *look, struct sl_buf *ret, struct sl_err *err);

/* Append what a picture needs of `jpeg`: tables, one baseline frame no larger than a still, one
 * scan. Comments and makers' notes are left out. SL_E_BROKEN, and `ret` is as it was: anything
 * else is in it, or behind it. */
sl_rc sl_still_read(struct sl_view jpeg, struct sl_buf *ret, struct sl_err *err);
