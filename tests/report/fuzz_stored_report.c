/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a report on its way out of the vault, in two pieces: as the table that
 * becomes a workbook, and as the page that loses its pictures. Also as the stored report of a roll
 * in a set.
 */
#include <stdlib.h>

#include "base/os.h"
#include "crypto/secret.h"
#include "fuzz/fuzz.h"
#include "report/set.h"
#include "report/workbook.h"

static sl_rc take(void *who, struct sl_view text, struct sl_err *err)
{
    return sl_buf_put(who, text, err);
}

static sl_rc take_page(void *who, enum sl_report_format, struct sl_view text, struct sl_err *err)
{
    return take(who, text, err);
}

static void add_to_set(struct sl_view stored)
{
    static const bool wanted[SL_REPORT_FORMATS] = { true, true, true };
    const struct sl_report_set_member member = { .roll.path = "camera/A001", .time = "" };
    struct sl_pager pager = { 0 };
    struct sl_report_set *set = NULL;

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK ||
        sl_report_set_new(&pager, wanted, true, &set, NULL) != SL_OK ||
        sl_report_set_buffer_roll_report(set, SL_REPORT_JSON, stored, NULL) != SL_OK ||
        sl_report_set_buffer_roll_report(set, SL_REPORT_HTML, stored, NULL) != SL_OK)
        abort();
    const sl_rc rc = sl_report_set_add_roll(set, &member, NULL);
    if (rc != SL_OK && rc != SL_E_BROKEN) /* any other failure would stop the whole report */
        abort();
    sl_report_set_free(set);
    sl_pager_clear(&pager);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SIZE_MAX / 2);
    SL_AUTO_FREE(workbook) *book = NULL;
    const struct sl_report_receiver to = { .ctx = &out, .put = take_page };
    struct sl_report_copy page = sl_report_copy_init(SL_REPORT_HTML, NULL, &to);

    if (size == 0)
        return 0;
    const struct sl_view one = { data, size / 2 }, two = { data + size / 2, size - size / 2 };
    add_to_set((struct sl_view){ data, size });
    page.verdict_written = true; /* it has its verdict */
    if (sl_report_copy_put_with_verdict(&page, one, NULL) != SL_OK ||
        sl_report_copy_put_with_verdict(&page, two, NULL) != SL_OK || out.len > size)
        abort();
    sl_report_copy_clear(&page);
    if (sl_workbook_new(&(struct sl_report_sink){ &out, take }, &book, NULL) != SL_OK ||
        sl_workbook_put_csv(book, one, NULL) != SL_OK ||
        sl_workbook_put_csv(book, two, NULL) != SL_OK)
        abort();
    (void)sl_workbook_end(book, NULL);
    return 0;
}
