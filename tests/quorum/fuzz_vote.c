/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a trustee's yes, read and then held against a quorum. None of these is true.
 */
#include "fixture.h"
#include "fuzz/fuzz.h"
#include "quorum/vote.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct scene s;
    struct sl_err err;
    struct sl_yes y;

    if (s.quorum.count == 0) {
        fixed_start();
        scene_new(&s, 2, 3);
    }
    if (sl_yes_read(view_of(data, size), s.quorum.production, &y, &err) != SL_OK)
        return 0;
    if (y.answer.number < 1 || y.answer.says != SL_ANSWER_SAYS_YES)
        abort();
    (void)sl_yes_check(&s.quorum, &y, &err);
    return 0;
}
