/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the files that accompany a signed text: its signatures, and possibly a signers file.
 */
#pragma once

#include "base/limits.h"
#include "context/library_state.h"
#include "signing/signers.h"

struct sl_signature_files { /* signature i at index i - 1; an empty view if absent */
    struct sl_buf file[SL_TRUSTEES_MAX];
    struct sl_view view[SL_TRUSTEES_MAX];
    unsigned count;
    unsigned for_other_texts; /* signatures by these signers over other texts */
};
/* A letter may be among other people's files. In a film's folder, any file may be part of a
 * withdrawal or an objection (WITHDRAW-4). */
enum sl_unreadable_policy { SL_UNREADABLE_WARNS, SL_UNREADABLE_FAILS };
/* Finds the signatures of `text`, which was read from `path`: first by their expected file names,
 * then in any small file in the same folder. The caller clears *ret, also after a failure. */
sl_rc sl_signature_files_find(struct sl *sl, const char *path, struct sl_view text,
                              const struct sl_signers_file *signers,
                              enum sl_unreadable_policy policy, struct sl_signature_files *ret,
                              struct sl_err *err);
/* Calls `each` for every file in the folder of `text_path` that is not empty and has at most
 * `bytes_max` bytes. */
typedef sl_rc sl_signature_files_visitor(void *ctx, const char *path, struct sl_err *err);
sl_rc sl_signature_files_each_file_near_text(struct sl *sl, const char *text_path, size_t bytes_max,
                                             enum sl_unreadable_policy policy,
                                             sl_signature_files_visitor *each, void *ctx,
                                             struct sl_err *err);
/* Sets *ret if this file is a signature, over any text, by a key in this signers file. */
sl_rc sl_signature_file_is_by_signer(struct sl *sl, const char *path,
                                     const struct sl_signers_file *signers, bool *ret,
                                     struct sl_err *err);
void sl_signature_files_clear(struct sl_signature_files *signatures);
/* Reads the signers file at `signers_path` or, if that is NULL, the one in the text's folder.
 * `file` receives its bytes. */
sl_rc sl_signature_files_load_signers(struct sl *sl, const char *text_path,
                                      const char *signers_path, struct sl_buf *file,
                                      struct sl_signers_file *ret, struct sl_err *err);
