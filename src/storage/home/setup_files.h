/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The files that `safelight setup` keeps in a home's folder "setup", and the removal of a
 * production that it abandons. Callers encrypt the content.
 */
#pragma once

#include "home/home.h"

#define SL_SETUP_FOLDER         "setup"
#define SL_SETUP_CHECKLIST_FILE "list.age"

bool sl_setup_checklist_file_exists(const struct sl_home *h);
/* Keeps other commands out until *ret is closed. SL_E_RETRY: another one is running. */
sl_rc sl_setup_files_lock(struct sl_home *h, struct sl_fd *ret, struct sl_err *err);

sl_rc sl_setup_file_read(struct sl_home *h, const char *name, struct sl_buf *ret,
                         struct sl_err *err);
/* Replaces the file atomically. */
sl_rc sl_setup_file_write(struct sl_home *h, const char *name, struct sl_view bytes,
                          struct sl_err *err);
/* Removes every file for which `should_keep` returns false. */
typedef bool sl_setup_file_keep_fn(const void *ctx, const char *name);
sl_rc sl_setup_files_prune(struct sl_home *h, sl_setup_file_keep_fn *should_keep, const void *ctx,
                           struct sl_err *err);

/* Deletes a production with its keys. Call it again after an interruption. */
sl_rc sl_setup_discard_production(struct sl_home *h, const char *production, struct sl_err *err);
