/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Pages for browsers: somebody's voice stands in theirs, and a program without a page says so. This
 * test has pages of its own, so that it needs none that was built.
 */
#include "signing/browser_pages.h"

#include "base/own.h"
#include "check.h"

const char sl_signers_page_head[] = "<html>", sl_signers_page_tail[] = "</html>",
           sl_witness_page_head[] = "", sl_witness_page_tail[] = "", sl_letter_page_head[] = "",
           sl_letter_page_tail[] = "", sl_trustee_page[] = "";

static void page__has_the_voice_in_its_middle(void)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(64);

    CHECK_EQ(sl_browser_page_write_verifier(sl_view_of("VOICE"), &out, NULL), SL_OK);
    CHECK(sl_view_is(sl_buf_view(&out), "<html>VOICE</html>"));
}

static void page__that_was_not_built_is_missing(void)
{
    struct sl_view page = { 0 };
    struct sl_err err = { 0 };

    CHECK_EQ(sl_browser_page_get_trustee_html(&page, &err), SL_E_MISSING);
    CHECK(strcmp(err.text, "this program was built without the browser pages") == 0);
    CHECK(page.at == NULL);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(page__has_the_voice_in_its_middle),
        CASE(page__that_was_not_built_is_missing),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
