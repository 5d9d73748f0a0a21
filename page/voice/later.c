/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks successor signers files in voice.html. The trustees may have been replaced since this page
 * was made, and their new VOICE.txt may be among the chosen files. publish/signers_successor.c does
 * the same for the command.
 */
#include "voice/given.h"

#include "text/text.h"

static struct sl_weighed later;

const struct sl_weighed *page_later_voice(void)
{
    return &later;
}

static sl_rc look_at(struct sl_view given, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX), text = sl_buf_upto(SL_LETTER_ROOM);
    struct sl_voice_file v;
    struct sl_found found;
    struct sl_weighed one;

    if (given.len > SL_LETTER_FILE_MAX)
        return SL_OK;
    SL_TRY(sl_text_utf8(given, &file, err));
    SL_TRY(sl_voice_file_read(page_given(VOICE), &v, err));
    SL_TRY(page_signatures(LETTER, &v, sl_buf_view(&file), &found, err));
    SL_TRY(sl_text_weigh(&v, sl_buf_view(&file), found.view, &text, &one, err));
    sl_weighed_later(&later, &one);
    return SL_OK;
}

/* One of the texts that were chosen, with its signatures; without one all are forgotten. What is no
 * voice says nothing here. */
PAGE_CALL(page_later)
{
    if (page_given(LETTER).at == NULL)
        later = (struct sl_weighed){ .as = SL_WEIGHED_STRANGERS };
    else
        (void)look_at(page_given(LETTER), NULL);
}
