/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight web`, a browser window for people who do not use a terminal.
 */
#ifndef SAFELIGHT_WEB_H
#define SAFELIGHT_WEB_H

#include <stdbool.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

#define SL_WEB_ALONE_S 600u /* seconds without a click after which the session ends */

struct sl_web {
    /* passed to each command, except `kit`, `no_passphrase` and a descriptor */
    struct sl_key_location at;
    const char *program; /* the program that the window runs; looked up in PATH */
    const char *given;   /* a kit or a card's folder that the user clicked on, or NULL */
    const char *runtime; /* $XDG_RUNTIME_DIR; NULL: a folder in /dev/shm */
    const char *person;  /* $HOME, where an encrypted clip may be saved, or NULL */
    const char *path;    /* $PATH, which is searched for a browser */
    bool display;        /* there is a screen to open a window on */
    unsigned port;       /* 0: any free port */
    unsigned alone_s;    /* 0: SL_WEB_ALONE_S */
    /* If this is set, no window is opened, and it is called with a single-use address instead. */
    sl_rc (*print)(void *ctx, const char *address, struct sl_err *err);
    void *ctx;
    /* The window shows a throwaway production on simulated disks. With `print`, it is served until
     * sl_stop(). */
    bool practice;
};
struct sl_web_done {
    unsigned port;
    bool served; /* false: another process is the server, and this one only opened a window */
};
/* Open a window, and serve it unless another process already does. Returns when no window is left,
 * no command is running and every verdict has been shown, or after sl_stop(). SL_E_MISSING: there
 * is no display or no browser. */
sl_rc sl_web_open(struct sl *sl, const struct sl_web *job, struct sl_web_done *ret,
                  struct sl_err *err);

#endif
