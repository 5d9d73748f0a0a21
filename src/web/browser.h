/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A browser of our own, for one window. A person's own keeps film in its cache and addresses in its
 * history: this one has its profile and its temporary files in memory, and can reach nobody but us.
 */
#pragma once

#include "web/place.h"

struct web_browser {
    const struct web_place *place;
    const char *program;
    bool firefox;
    char folder[WEB_NAME_TEXT]; /* "": none was made */
    struct sl_fd held;          /* that folder, locked */
    struct sl_child child;
};

/* SL_E_MISSING: no screen, or none that we know is in `job->path`. */
sl_rc web_browser_find(const struct sl_os *os, const struct sl_web *job, struct web_browser *ret,
                       struct sl_err *err);
/* Make its folder, with a file that leads on to `address`; and start it with that file. */
sl_rc web_browser_prepare(struct web_browser *b, const struct web_place *place, unsigned port,
                          const char *address, struct sl_err *err);
sl_rc web_browser_start(struct web_browser *b, unsigned port, struct sl_err *err);
/* Whether it still runs. */
bool web_browser_runs(struct web_browser *b);
/* End it, and remove all that it wrote. */
void sl_web_browser_clear(struct web_browser *b);
