/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Part of the public face: `safelight web`, a window for those who type nothing. Include it besides
 * safelight.h.
 */
#ifndef SAFELIGHT_WEB_H
#define SAFELIGHT_WEB_H

#include <safelight.h>

#define SL_WEB_ALONE_S 600u /* without a click: then the session ends */

struct sl_web {
    struct sl_home_at at; /* all but `kit`, `no_passphrase` and a descriptor goes on to each run */
    const char *program;  /* the command that is run for the window; PATH is searched */
    const char *given;    /* a kit, or a card's folder, that somebody clicked on; or NULL */
    const char *runtime;  /* $XDG_RUNTIME_DIR; NULL: a folder in /dev/shm */
    const char *person;   /* $HOME, where a sealed clip may be put; or NULL */
    const char *path;     /* $PATH, in which a browser is looked for */
    bool display;         /* there is a screen to open a window on */
    unsigned port;        /* 0: one that is free */
    unsigned alone_s;     /* 0: SL_WEB_ALONE_S */
    /* Where it is not NULL no window is opened: it is given an address that works once. */
    sl_rc (*print)(void *who, const char *address, struct sl_err *err);
    void *who;
};
struct sl_web_done {
    unsigned port;
    bool served; /* else another run did, and this one only opened a window */
};
/* Open a window, and serve it unless another run does. Ends when no window is left, nothing runs
 * and every verdict was shown; or with sl_stop(). SL_E_MISSING: no screen, or no browser. */
sl_rc sl_web_open(struct sl *sl, const struct sl_web *job, struct sl_web_done *ret,
                  struct sl_err *err);

#endif
