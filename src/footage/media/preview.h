/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A quick preview of a clip, made in the sandbox (sandbox.h): its properties and one thumbnail.
 * Only the clip's index and a few frames are read. A malicious clip may control the sandbox's
 * output, so a thumbnail is accepted only in the one simple form that was requested.
 */
#pragma once

#include "media/media.h"

/* sl_media_may_open() tests whether a file's first bytes belong to a container that the sandbox
 * would open. It starts no program and decodes nothing. */
#define SL_MEDIA_FRONT_BYTES 512u
bool sl_media_may_open(struct sl_view front);

/* Like sl_media_look(), but also accepts a recorder's sound files, and does not count frames. */
sl_rc sl_media_glance(const struct sl_os *os, const struct sl_reporter *voice, int clip,
                      struct sl_media_look *ret, struct sl_err *err);

#define SL_STILL_WIDTH     320u /* maximum size of a thumbnail */
#define SL_STILL_HEIGHT    180u
#define SL_STILL_BYTES_MAX (64u << 10)

/* Append a JPEG thumbnail from the middle of a video clip, or from its start if that fails.
 * SL_E_BROKEN: no frame can be decoded. Returns SL_E_CANCELLED as soon as `voice` asks to stop. */
sl_rc sl_media_still(const struct sl_os *os, const struct sl_reporter *voice, int clip,
                     const struct sl_media_look *look, struct sl_buf *ret, struct sl_err *err);

/* Append the essential parts of `jpeg`: its tables, one baseline frame no larger than a thumbnail,
 * and one scan. Comments and manufacturers' notes are dropped. If it contains anything else or has
 * trailing data, this returns SL_E_BROKEN and leaves `ret` unchanged. */
sl_rc sl_still_read(struct sl_view jpeg, struct sl_buf *ret, struct sl_err *err);
