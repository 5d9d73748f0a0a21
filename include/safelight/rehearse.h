/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A rehearsal with sample footage.
 */
#ifndef SAFELIGHT_REHEARSE_H
#define SAFELIGHT_REHEARSE_H

#include <stdbool.h>

#include <safelight/context.h>
#include <safelight/err.h>

struct sl_rehearse {
    const char *dir;  /* working folder; NULL: a temporary one under `tmp` */
    const char *card; /* the user's own card, never written; NULL: generate one with ffmpeg */
    const char *tmp;  /* parent of the temporary folder; NULL: /var/tmp */
    bool keep;        /* do not delete the working folder */
    unsigned clip_mb; /* size of the one large clip; 0: 300 */
};
/* Run the rehearsal. Each step and a final table are reported through `message`. Returns SL_OK only
 * if every comparison matches. After any failure except SL_E_CANCELLED, the folder is kept for
 * inspection and its path is reported. */
sl_rc sl_rehearse_production(struct sl *sl, const struct sl_rehearse *job, struct sl_err *err);

#endif
