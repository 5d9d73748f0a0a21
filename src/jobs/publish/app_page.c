/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the app page to a file, and computes its fingerprint.
 */
#include "publish/app_page.h"

#include <safelight.h>

#include "base/message.h"
#include "publish/letter_files.h"
#include "signing/signers.h"
#include "user_files/files.h"

sl_rc sl_app_page_write(struct sl *sl, const char *out, struct sl_app_page *ret, struct sl_err *err)
{
    const struct sl_view page = sl_view_of(sl_app_page_text);

    if (out == NULL)
        return sl_fail(err, SL_E_USAGE, _("specify where to write the page: --out FILE"));
    if (page.len == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("this program was built without the app page\n"
                         "  install the Debian package, or run page/build and build the program "
                         "again"));
    SL_TRY(sl_file_write_new(sl, out, page, err));
    sl_signers_fingerprint(page, ret->fingerprint);
    sl_letter_sha256_hex(page, ret->sha256);
    return SL_OK;
}
