/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the browser pages: the app, the page for trustees, and the page for witnesses.
 */
#ifndef SAFELIGHT_PAGES_H
#define SAFELIGHT_PAGES_H

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

struct sl_app_page {
    char fingerprint[SL_FILE_FINGERPRINT_TEXT]; /* the file's fingerprint, to be read aloud */
    char sha256[65];
};
/* Write the page as a new file; "-" is standard output. SL_E_MISSING: this program was built
 * without it. */
sl_rc sl_app_page_write(struct sl *sl, const char *out, struct sl_app_page *ret,
                        struct sl_err *err);

struct sl_trustee_page {
    char fingerprint[SL_FILE_FINGERPRINT_TEXT]; /* the file's fingerprint, to be read aloud */
    char sha256[65];
};
/* Write the page for trustees as a new file. SL_E_MISSING: this program was built without it. */
sl_rc sl_trustee_page_write(struct sl *sl, const char *out, struct sl_trustee_page *ret,
                            struct sl_err *err);

struct sl_testimony_page {
    struct sl_key_location at;
    const char *locker; /* destination of the testimony; NULL: "notes" */
    const char *out;    /* a new file; "-": standard output */
};
struct sl_testimony_page_made {
    char locker[65];
    char fingerprint[SL_FILE_FINGERPRINT_TEXT]; /* the file's fingerprint, to be read aloud */
    char sha256[65];
    char doubt[256]; /* why the testimony might never be decryptable; "": no such risk is known */
    struct sl_meaning doubt_meaning;
};
/* Write the page with which a witness submits testimony, encrypted to a locker. SL_E_MISSING: there
 * is no such locker, or this program was built without the page. */
sl_rc sl_make_testimony_page(struct sl *sl, const struct sl_testimony_page *job,
                             struct sl_testimony_page_made *ret, struct sl_err *err);

#endif
