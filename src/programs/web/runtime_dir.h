/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The runtime folder that all `safelight web` processes of one account share, and that no
 * other account can enter. Only that account can put a start token there, so a second process can
 * get a window from the first one's server, and no token appears on a command line. Its contents:
 *
 *     turn         locked while a process starts or ends
 *     serves       locked by the server; holds its port
 *     enter-TOKEN  a window's settings (struct web_wish), until the token is used
 *     window-ID/   a browser's profile, locked by its process
 *     film-N/      a mount
 *     file-N       a file that a run reads or writes
 *     file-N.I     a file that a window has sent for that run
 */
#pragma once

#include <safelight/web.h>

#include "base/limits.h"
#include "base/os.h"

#define WEB_TOKEN_TEXT 33u /* 128 bits in hex, and a NUL */
#define WEB_NAME_TEXT  48u /* size of a name in the folder */
#define WEB_PLACE_MAX  200u
#define WEB_PATH_TEXT  (WEB_PLACE_MAX + 2u * WEB_NAME_TEXT)
#define WEB_MORE_MAX   6u

struct web_place {
    struct sl_fd dir;
    char path[WEB_PLACE_MAX];
    bool on_disk; /* only on Windows, which has no in-memory folder */
};

struct web_wish {               /* a window's settings; any string may be empty */
    char folder[WEB_NAME_TEXT]; /* its browser's profile: the window closes when that is gone */
    char home[SL_PATH_MAX + 1], kit[SL_PATH_MAX + 1], production[SL_ALIAS_MAX + 1];
    char passphrase[SL_PATH_MAX + 32];      /* the option that gives the passphrase's source */
    char more[WEB_MORE_MAX][WEB_NAME_TEXT]; /* extra options for every run */
};

void web_token_draw(char ret[WEB_TOKEN_TEXT]);
bool web_token_is(struct sl_view shown, const char token[WEB_TOKEN_TEXT]);

void sl_web_place_clear(struct web_place *p);
/* Writes a new file that only this account can read. */
sl_rc web_place_write(const struct web_place *p, const char *name, struct sl_view bytes,
                      struct sl_err *err);
/* Removes one of the items listed above, of any type. */
void web_place_remove(const struct web_place *p, const char *name);
/* Removes what finished runs left behind. Only the server calls this, while it holds the `turn`
 * lock. */
void web_place_sweep(const struct web_place *p);

/* Waits until no other process is starting or ending, and holds the `turn` lock until *ret is
 * closed. */
sl_rc web_place_turn(const struct web_place *p, struct sl_fd *ret, struct sl_err *err);
/* Sets *port to the port of the running server. If it is 0, there is none, and this process is the
 * server until *ret is closed. */
sl_rc web_place_server(const struct web_place *p, struct sl_fd *ret, unsigned *port,
                       struct sl_err *err);
sl_rc web_place_say_port(const struct sl_fd *serves, unsigned port, struct sl_err *err);

sl_rc web_place_invite(const struct web_place *p, const char token[WEB_TOKEN_TEXT],
                       const struct web_wish *wish, struct sl_err *err);
/* Consumes a start token and returns its settings. Each token works once. */
bool web_place_admit(const struct web_place *p, struct sl_view token, struct web_wish *ret);
/* Returns whether an unused start token exists. */
bool web_place_expects(const struct web_place *p);
