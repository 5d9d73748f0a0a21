/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Assembles each embedded browser page from its head, the inserted data and its tail.
 */
#include "signing/browser_pages.h"

#include <string.h>

#include "base/message.h"

static struct sl_view text_of(const char *page)
{
    return sl_view_of(page);
}

static sl_rc must_be_there(const char *page, struct sl_err *err)
{
    return page[0] != '\0'
               ? SL_OK
               : sl_fail(err, SL_E_MISSING, _("this program was built without the browser pages"));
}

sl_rc sl_trustee_page_read(struct sl_view *ret, struct sl_err *err)
{
    SL_TRY(must_be_there(sl_trustee_page, err));
    *ret = text_of(sl_trustee_page);
    return SL_OK;
}

static sl_rc fill_in(const char *head, struct sl_view what, const char *tail, struct sl_buf *out,
                     struct sl_err *err)
{
    SL_TRY(must_be_there(head, err));
    SL_TRY(sl_buf_put(out, text_of(head), err));
    SL_TRY(sl_buf_put(out, what, err));
    return sl_buf_put(out, text_of(tail), err);
}

sl_rc sl_voice_page_write(struct sl_view voice, struct sl_buf *out, struct sl_err *err)
{
    return fill_in(sl_voice_page_head, voice, sl_voice_page_tail, out, err);
}

sl_rc sl_letter_page_write(struct sl_view lines, struct sl_buf *out, struct sl_err *err)
{
    return fill_in(sl_letter_page_head, lines, sl_letter_page_tail, out, err);
}

sl_rc sl_tell_page_write(struct sl_view recipient, struct sl_buf *out, struct sl_err *err)
{
    return fill_in(sl_tell_page_head, recipient, sl_tell_page_tail, out, err);
}
