/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the encrypted testimonies in a file, a saved mail or a chat export.
 */
#pragma once

#include "base/bytes.h"
#include "context/stream.h"

/* A larger file is searched for testimonies only if it begins like a text. */
#define SL_TESTIMONY_SMALL_FILE_MAX (1u << 20)

/* Whether the file is searched as a message. A large age file is streamed instead. */
sl_rc sl_testimony_may_be_message(const struct sl_stream_in *in, bool *ret, struct sl_err *err);
bool sl_testimony_begins_with_age_file(struct sl_view start);

/* Binary age files are counted first, then armored ones. SL_E_MISSING: there is no such file. */
sl_rc sl_testimony_extract_nth(struct sl_view mail, size_t index, struct sl_buf *ret,
                               struct sl_err *err);

/* For a text with no intact message. Messengers split long texts, and people copy only the end. */
sl_rc sl_testimony_refuse_lone_end_line(struct sl_view text, struct sl_err *err);
