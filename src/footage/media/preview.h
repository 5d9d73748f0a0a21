/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A quick preview of a clip, made in the sandbox (sandbox.h): its properties and one thumbnail.
 * Only the clip's index and a few frames are read. A malicious clip may control the sandbox's
 * output, so a thumbnail is accepted only in the one simple form that was requested.
 */
#pragma once

#include "media/media.h"

/* sl_preview_is_media_file() tests whether a file's first bytes belong to a container that the
 * sandbox would open. It starts no program and decodes nothing. */
#define SL_PREVIEW_HEADER_BYTES 512u
bool sl_preview_is_media_file(struct sl_view header);

/* Like sl_media_probe(), but also reads a recorder's timecode, and does not count frames.
 * `clip` must be open for reading. */
sl_rc sl_preview_probe_clip_info(const struct sl_os *os, const struct sl_reporter *reporter,
                                 int clip, struct sl_media_info *ret, struct sl_err *err);

#define SL_THUMBNAIL_WIDTH     320u /* maximum size of a thumbnail */
#define SL_THUMBNAIL_HEIGHT    180u
#define SL_THUMBNAIL_BYTES_MAX (64u << 10)

/* Appends a JPEG thumbnail from the middle of a video clip, or from its start if that fails.
 * Returns SL_E_BROKEN if no frame can be decoded, and SL_E_CANCELLED as soon as `reporter` asks to
 * stop. */
sl_rc sl_preview_make_thumbnail(const struct sl_os *os, const struct sl_reporter *reporter,
                                int clip, const struct sl_media_info *info, struct sl_buf *ret,
                                struct sl_err *err);

/* Append the essential parts of `jpeg`: its tables, one baseline frame no larger than a thumbnail,
 * and one scan. Comments and manufacturers' notes are dropped. If it contains anything else or has
 * trailing data, this returns SL_E_BROKEN and leaves `ret` unchanged. */
sl_rc sl_preview_sanitize_jpeg(struct sl_view jpeg, struct sl_buf *ret, struct sl_err *err);
