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
    struct sl_vote y;

    if (s.quorum.count == 0) {
        fixed_start();
        scene_new(&s, 2, 3);
    }
    if (sl_vote_read(view_of(data, size), s.quorum.production, &y, &err) != SL_OK)
        return 0;
    if (y.answer.number < 1 || y.answer.decision != SL_ANSWER_APPROVAL)
        abort();
    (void)sl_vote_verify(&s.quorum, &y, &err);
    return 0;
}
