/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A private browser instance for one window. The user's own browser would keep footage in its cache
 * and addresses in its history. This one keeps its profile and temporary files in memory, and can
 * reach only our server.
 */
#pragma once

#include "web/runtime_dir.h"

struct web_browser {
    const struct web_runtime *runtime;
    const char *program;
    bool is_firefox;
    char folder[WEB_NAME_TEXT]; /* profile folder; "": not created */
    struct sl_fd folder_lock;
    struct sl_child child;
};

/* Finds a browser. Returns SL_E_MISSING if there is no display, or no supported browser in
 * `options->path`. */
sl_rc web_browser_find(const struct sl_os *os, const struct sl_web *options,
                       struct web_browser *ret, struct sl_err *err);
/* Creates the profile folder, with a file that redirects to `address`. web_browser_start() then
 * starts the browser with that file. */
sl_rc web_browser_create_profile(struct web_browser *browser, const struct web_runtime *runtime,
                                 unsigned port, const char *address, struct sl_err *err);
sl_rc web_browser_start(struct web_browser *browser, unsigned port, struct sl_err *err);
bool web_browser_poll_running(struct web_browser *browser);
/* Stops the browser, and removes everything that it wrote. */
void sl_web_browser_clear(struct web_browser *browser);
