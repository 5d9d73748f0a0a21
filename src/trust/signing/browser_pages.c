/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Assembles each embedded browser page from its head, the inserted data and its tail.
 */
#include "signing/browser_pages.h"

#include <string.h>

#include "base/message.h"

static struct sl_view page_as_view(const char *page)
{
    return sl_view_of(page);
}

static sl_rc check_page_embedded(const char *page, struct sl_err *err)
{
    return page[0] != '\0'
               ? SL_OK
               : sl_fail(err, SL_E_MISSING, _("this program was built without the browser pages"));
}

sl_rc sl_browser_page_get_trustee_html(struct sl_view *ret, struct sl_err *err)
{
    SL_TRY(check_page_embedded(sl_trustee_page, err));
    *ret = page_as_view(sl_trustee_page);
    return SL_OK;
}

static sl_rc assemble_page(const char *head, struct sl_view data, const char *tail,
                           struct sl_buf *out, struct sl_err *err)
{
    SL_TRY(check_page_embedded(head, err));
    SL_TRY(sl_buf_put(out, page_as_view(head), err));
    SL_TRY(sl_buf_put(out, data, err));
    return sl_buf_put(out, page_as_view(tail), err);
}

sl_rc sl_browser_page_write_verifier(struct sl_view signers, struct sl_buf *out, struct sl_err *err)
{
    return assemble_page(sl_signers_page_head, signers, sl_signers_page_tail, out, err);
}

sl_rc sl_browser_page_write_joint_letter(struct sl_view lines, struct sl_buf *out,
                                         struct sl_err *err)
{
    return assemble_page(sl_letter_page_head, lines, sl_letter_page_tail, out, err);
}

sl_rc sl_browser_page_write_testimony_form(struct sl_view recipient, struct sl_buf *out,
                                           struct sl_err *err)
{
    return assemble_page(sl_witness_page_head, recipient, sl_witness_page_tail, out, err);
}
