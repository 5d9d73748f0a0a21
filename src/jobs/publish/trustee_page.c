/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes safelight.html, the browser page for trustees (signing/browser_pages.h), to a file, and
 * computes its fingerprint.
 */
#include <safelight.h>

#include "base/message.h"
#include "publish/letter_files.h"
#include "signing/browser_pages.h"
#include "signing/signers.h"
#include "user_files/files.h"

sl_rc sl_trustee_page_write(struct sl *sl, const char *out, struct sl_trustee_page *ret,
                            struct sl_err *err)
{
    struct sl_view page;

    *ret = (struct sl_trustee_page){ 0 };
    if (out == NULL)
        return sl_fail(err, SL_E_USAGE, _("specify where to write the page: --out FILE"));
    sl_rc rc = sl_browser_page_get_trustee_html(&page, err);
    if (rc == SL_E_MISSING)
        return sl_fail(err, rc,
                       _("this program was built without the page for trustees (safelight.html)\n"
                         "  on Linux you can use this instead: safelight trustee new --name NAME "
                         "--out CONTACT"));
    SL_TRY(rc);
    SL_TRY(sl_file_write_new(sl, out, page, err));
    sl_signers_fingerprint(page, ret->fingerprint);
    sl_letter_sha256_hex(page, ret->sha256);
    return SL_OK;
}
