/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The runtime folder that all `safelight web` processes of one account share, and that no
 * other account can enter. Only that account can put a start token there, so a second process can
 * get a window from the first one's server, and no token appears on a command line. Its contents:
 *
 *     turn         locked while a process starts or ends
 *     serves       locked by the server; holds its port
 *     enter-TOKEN  a window's settings (struct web_settings), until the token is used
 *     window-ID/   a browser's profile, locked while its `safelight web` can watch the browser
 *       open       removed by the server when the window closes
 *     film-N/      a mount
 *     file-N       a file that a run reads or writes
 *     file-N.I     a file that a window has sent for that run
 */
#pragma once

#include <safelight.h>

#include "base/limits.h"
#include "base/os.h"

#define WEB_TOKEN_TEXT        33u /* 128 bits in hex, and a NUL */
#define WEB_NAME_TEXT         48u /* size of a name in the folder */
#define WEB_RUNTIME_PATH_MAX  200u
#define WEB_PATH_TEXT         (WEB_RUNTIME_PATH_MAX + 2u * WEB_NAME_TEXT)
#define WEB_EXTRA_OPTIONS_MAX 6u
#define WEB_OPEN_MARKER       "open"

struct web_runtime {
    struct sl_fd dir;
    char path[WEB_RUNTIME_PATH_MAX];
    bool on_disk; /* only on Windows, which has no in-memory folder */
};

struct web_settings {            /* a window's settings; any string may be empty */
    char profile[WEB_NAME_TEXT]; /* its browser's profile: the window closes when that is gone */
    char home[SL_PATH_MAX + 1], kit[SL_PATH_MAX + 1], production[SL_ALIAS_MAX + 1];
    char passphrase_option[SL_PATH_MAX + 32]; /* the option that gives the passphrase's source */
    char extra_options[WEB_EXTRA_OPTIONS_MAX][WEB_NAME_TEXT]; /* extra options for every run */
};

void web_token_generate(char ret[WEB_TOKEN_TEXT]);
bool web_token_matches(struct sl_view candidate, const char token[WEB_TOKEN_TEXT]);

void sl_web_runtime_clear(struct web_runtime *runtime);
/* Writes a new file that only this account can read. */
sl_rc web_runtime_write_file(const struct web_runtime *runtime, const char *name,
                             struct sl_view bytes, struct sl_err *err);
/* Removes one of the items listed above, of any type. */
void web_runtime_remove_item(const struct web_runtime *runtime, const char *name);
/* Removes what finished runs left behind. The caller holds the `turn` lock, and is the server
 * unless this is a snap's folder of profiles. */
void web_runtime_remove_leftovers(const struct web_runtime *runtime);

/* Waits until no other process is starting or ending, and holds the `turn` lock until *ret is
 * closed. */
sl_rc web_runtime_acquire_start_stop_lock(const struct web_runtime *runtime, struct sl_fd *ret,
                                          struct sl_err *err);
/* Sets *port to the port of the running server. If it is 0, there is none, and this process is the
 * server until *ret is closed. */
sl_rc web_runtime_find_or_claim_server(const struct web_runtime *runtime, struct sl_fd *ret,
                                       unsigned *port, struct sl_err *err);
sl_rc web_runtime_publish_port(const struct web_runtime *runtime, const struct sl_fd *server_lock,
                               unsigned port, struct sl_err *err);

sl_rc web_runtime_store_token(const struct web_runtime *runtime, const char token[WEB_TOKEN_TEXT],
                              const struct web_settings *settings, struct sl_err *err);
/* Consumes a start token and returns its settings. Each token works once. */
bool web_runtime_consume_token(const struct web_runtime *runtime, struct sl_view token,
                               struct web_settings *ret);
/* Returns whether an unused start token exists. */
bool web_runtime_has_unused_token(const struct web_runtime *runtime);
bool web_runtime_has_token(const struct web_runtime *runtime, const char *token);

/* `folder` is a window-ID. */
bool web_runtime_is_window_locked(const struct web_runtime *runtime, const char *folder);
bool web_runtime_is_window_open(const struct web_runtime *runtime, const char *folder);
void web_runtime_mark_window_closed(const struct web_runtime *runtime, const char *folder);
