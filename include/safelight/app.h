/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: the app page, which is the whole program as one HTML file for a browser. Include this
 * file in addition to safelight.h.
 */
#ifndef SAFELIGHT_APP_H
#define SAFELIGHT_APP_H

#include <safelight.h>

struct sl_app_page {
    char digits[SL_DIGITS_TEXT]; /* the file's fingerprint, to be read aloud */
    char sha256[65];
};
/* Write the page as a new file; "-" is standard output. SL_E_MISSING: this program was built
 * without it. */
sl_rc sl_app_page_write(struct sl *sl, const char *out, struct sl_app_page *ret,
                        struct sl_err *err);

#endif
