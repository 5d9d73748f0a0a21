/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: the bodies of entries: founding, opened, closed, author, verdict, qualification,
 * misread mark, checkpoint. What is believed is written back the same.
 */
#include <stdlib.h>
#include <string.h>

#include "format/misread.h"
#include "format/setup.h"
#include "fuzz/fuzz.h"

static void must_be(struct sl_view in, struct sl_buf *back, sl_rc written)
{
    if (written != SL_OK || back->len != in.len || memcmp(back->at, in.at, in.len) != 0)
        abort();
    back->len = 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(1u << 20);
    static struct sl_setup_entry founding;
    struct sl_view in = { data, size };
    struct sl_session_start_body opened;
    struct sl_session_end_body closed;
    struct sl_author_body author;
    struct sl_checkpoint checkpoint;
    struct sl_misread_mark mark;
    struct sl_verdict_body verdict;
    struct sl_qualification qualification;
    struct sl_err err;

    if (sl_setup_entry_read(in, &founding, &err) == SL_OK)
        must_be(in, &back, sl_setup_entry_write(&founding, &back, &err));
    if (sl_session_start_body_read(in, &opened, &err) == SL_OK)
        must_be(in, &back, sl_session_start_body_write(&opened, &back, &err));
    if (sl_session_end_body_read(in, &closed, &err) == SL_OK)
        must_be(in, &back, sl_session_end_body_write(&closed, &back, &err));
    if (sl_author_body_read(in, &author, &err) == SL_OK)
        must_be(in, &back, sl_author_body_write(&author, &back, &err));
    if (sl_misread_mark_read(in, &mark, &err) == SL_OK)
        must_be(in, &back, sl_misread_mark_write(&mark, &back, &err));
    if (sl_verdict_body_read(in, &verdict, &err) == SL_OK)
        must_be(in, &back, sl_verdict_body_write(&verdict, &back, &err));
    if (sl_qualification_read(in, &qualification, &err) == SL_OK)
        must_be(in, &back, sl_qualification_write(&qualification, &back, &err));
    (void)sl_checkpoint_read(in, &checkpoint, &err);
    return 0;
}
