/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Generates a sample camera card for the rehearsal, with the files of a typical shooting day and
 * the edge cases that break careless tools. It contains no real footage.
 */
#pragma once

#include <stdbool.h>

#include "base/os.h"

#define SL_SAMPLE_CLIP_MB     300u /* default size of the one large clip */
#define SL_SAMPLE_CLIP_MB_MAX 65536u

/* The card's maximum size in bytes, with a large clip of `clip_mb` MiB. */
uint64_t sl_sample_max_card_size(unsigned clip_mb);

/* Called between files, and between pieces of the large clip. A failure stops the work. */
typedef sl_rc sl_sample_progress_fn(void *ctx, uint64_t done_bytes, uint64_t all_bytes,
                                    const char *name, struct sl_err *err);

/* Fill the empty folder `dir`, whose path is `path` (ffmpeg needs it), with a card in the layout of
 * a Sony camera. It has several rolls of H.264, ProRes, MXF and WAV with bext, sidecars, an empty
 * folder, a Persian name, times before 1970 and in 1980, an empty file, and one incompressible clip
 * of `clip_mb` MiB. SL_E_MISSING: ffmpeg is not installed. */
sl_rc sl_sample_create_card(const struct sl_os *os, int dir, const char *path, unsigned clip_mb,
                            sl_sample_progress_fn *on_progress, void *ctx, struct sl_err *err);
