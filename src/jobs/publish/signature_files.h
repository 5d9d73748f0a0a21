/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the files that accompany a signed text: its signatures, and possibly a signers file.
 */
#pragma once

#include "base/limits.h"
#include "context/library_state.h"
#include "signing/signers.h"

struct sl_beside { /* signature i at index i - 1; an empty view if absent */
    struct sl_buf file[SL_TRUSTEES_MAX];
    struct sl_view view[SL_TRUSTEES_MAX];
    unsigned count;
    unsigned others; /* signatures by these signers over other texts */
};
/* Finds the signatures of `text`, which was read from `path`: first by their expected file names,
 * then in any small file in the same folder. The caller clears *ret, also after a failure. */
sl_rc sl_beside_find(struct sl *sl, const char *path, struct sl_view text,
                     const struct sl_voice_file *v, struct sl_beside *ret, struct sl_err *err);
/* Calls `each` for every file in the folder of `text` that is not empty and has at most `bytes_max`
 * bytes. */
typedef sl_rc sl_beside_file(void *who, const char *path, struct sl_err *err);
sl_rc sl_beside_each(struct sl *sl, const char *text, size_t bytes_max, sl_beside_file *each,
                     void *who, struct sl_err *err);
/* Returns true if this file is a signature, over any text, by a key in this signers file. */
bool sl_beside_is_signature(struct sl *sl, const char *path, const struct sl_voice_file *v);
void sl_beside_clear(struct sl_beside *b);
/* Reads the signers file `named` or, if that is NULL, the one in the text's folder. `file` receives
 * its bytes. */
sl_rc sl_beside_voice(struct sl *sl, const char *text, const char *named, struct sl_buf *file,
                      struct sl_voice_file *ret, struct sl_err *err);
