/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The list of missing clips that a screen gets.
 */
#include "card/camera.h"

#include "check.h"

static void clip_list__has_no_english_words(void)
{
    SL_AUTO_FREE(camera_scan) *scan = NULL;
    struct sl_camera_report report;

    CHECK(sl_camera_scan_new(&scan, NULL) == SL_OK);
    for (unsigned n = 1; n <= 14; n += n == 1 ? 3 : 2) {
        struct sl_card_item item = { .type = SL_CARD_FILE, .stamp.size = 1000 };
        item.path_bytes = (size_t)snprintf(item.path, sizeof item.path, "BDMV/STREAM/%05u.MTS", n);
        sl_camera_scan_add_item(scan, &item);
    }
    sl_camera_make_report(scan, &report);
    CHECK(strcmp(report.remark_meanings[0].values,
                 "0clips=00002 .. 00003, 00005, 00007, 00009, 00011 ...") == 0);
}

int main(void)
{
    static const struct check_case cases[] = { CASE(clip_list__has_no_english_words) };

    return check_run(cases, sizeof cases / sizeof *cases);
}
