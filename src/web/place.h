/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The folder in memory that all runs of `safelight web` of one account share, and nobody else can
 * enter. Whoever can put a start token there is that account: so a second run gets a window of the
 * first one's server, and no token stands on a command line. What lies there:
 *
 *     turn       locked by who begins or ends        enter-TOKEN  a wish, until it is used
 *     serves     locked by the server; has its port  window-ID/   a browser's, locked by its run
 *     film-N/    a mount                             file-N       what a run reads or writes
 */
#pragma once

#include <safelight/web.h>

#include "base/limits.h"
#include "base/os.h"

#define WEB_TOKEN_TEXT 33u /* 128 bits in hex, and NUL */
#define WEB_NAME_TEXT  48u /* of what lies in the folder */
#define WEB_PLACE_MAX  200u
#define WEB_PATH_TEXT  (WEB_PLACE_MAX + 2u * WEB_NAME_TEXT)
#define WEB_MORE_MAX   6u

struct web_place {
    struct sl_fd dir;
    char path[WEB_PLACE_MAX];
};

struct web_wish {               /* what a window was opened with; every text may be empty */
    char folder[WEB_NAME_TEXT]; /* its browser's: the window is closed when that is gone */
    char home[SL_PATH_MAX + 1], kit[SL_PATH_MAX + 1], production[SL_ALIAS_MAX + 1];
    char passphrase[SL_PATH_MAX + 32];      /* the option that names where it comes from */
    char more[WEB_MORE_MAX][WEB_NAME_TEXT]; /* options for every run */
};

void web_token_draw(char ret[WEB_TOKEN_TEXT]);
bool web_token_is(struct sl_view shown, const char token[WEB_TOKEN_TEXT]);

/* SL_E_REFUSED where it would lie on a disk, or is not this account's alone. */
sl_rc web_place_open(const struct sl_os *os, const char *runtime, struct web_place *ret,
                     struct sl_err *err);
void sl_web_place_clear(struct web_place *p);
/* A new file, for this account alone. */
sl_rc web_place_write(const struct web_place *p, const char *name, struct sl_view bytes,
                      struct sl_err *err);
/* Remove one of the things above, whatever it is. */
void web_place_remove(const struct web_place *p, const char *name);
/* Remove what runs that have ended left behind. For the server, in its turn. */
void web_place_sweep(const struct web_place *p);

/* Wait until no other run begins or ends; it is our turn until *ret is closed. */
sl_rc web_place_turn(const struct web_place *p, struct sl_fd *ret, struct sl_err *err);
/* *port is that of the run that serves. 0: none does, and we do until *ret is closed. */
sl_rc web_place_server(const struct web_place *p, struct sl_fd *ret, unsigned *port,
                       struct sl_err *err);
sl_rc web_place_say_port(const struct sl_fd *serves, unsigned port, struct sl_err *err);

sl_rc web_place_invite(const struct web_place *p, const char token[WEB_TOKEN_TEXT],
                       const struct web_wish *wish, struct sl_err *err);
/* The wish of this token, once. */
bool web_place_admit(const struct web_place *p, struct sl_view token, struct web_wish *ret);
/* Whether a token waits to be used. */
bool web_place_expects(const struct web_place *p);
