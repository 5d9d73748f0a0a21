/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Turns a fragmented MP4 into an ordinary one. FFmpeg can write an MP4 to a pipe only in fragments,
 * each with its own index, and not every editing program opens those. This code parses the stream
 * as it passes and builds one index, which is appended to the file. Patching eight bytes near the
 * start then turns everything in between into a single box.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"
#include "media/media.h"

#define SL_MP4_INDEX_BOX_MAX (1u << 20) /* maximum size of the file's or a fragment's index */
#define SL_MP4_TRACKS_MAX    64u
#define SL_MP4_SAMPLES_MAX   (1u << 25) /* for all tracks together */

struct sl_mp4;
sl_rc sl_mp4_indexer_new(struct sl_mp4 **ret, struct sl_err *err);
void sl_mp4_free(struct sl_mp4 *m);
SL_OWNED(mp4)

/* Parse the next bytes of the file. SL_E_BROKEN: it is not a fragmented MP4 of the expected
 * kind. */
sl_rc sl_mp4_index_fragments(struct sl_mp4 *m, struct sl_view bytes, struct sl_err *err);
/* Returns the number of video frames parsed so far. */
uint64_t sl_mp4_frame_count(const struct sl_mp4 *m);
/* Returns the duration of the first track so far. */
uint64_t sl_mp4_duration_ms(const struct sl_mp4 *m);
/* sl_mp4_patch_end_offset() returns the offset at which the bytes to be patched end, or 0 until
 * that is known. */
#define SL_MP4_PATCH_BYTES 8u
uint64_t sl_mp4_patch_end_offset(const struct sl_mp4 *m);

/* Give the timecode track a reel name, which FFmpeg writes only into MOV files. `reel` must remain
 * valid until sl_mp4_write_index(). */
void sl_mp4_set_reel(struct sl_mp4 *m, struct sl_view reel);

/* Add a timecode track to a file that has none, which FFmpeg does only for video. */
void sl_mp4_set_timecode(struct sl_mp4 *m, struct sl_media_timecode timecode);

/* Finish the file: append its index to `ret`, and fill `patch` with the bytes to write just before
 * sl_mp4_patch_end_offset(). SL_E_BROKEN: the file is incomplete. */
sl_rc sl_mp4_write_index(struct sl_mp4 *m, uint8_t patch[SL_MP4_PATCH_BYTES], struct sl_buf *ret,
                         struct sl_err *err);
