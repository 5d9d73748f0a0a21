/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks successor signers files in voice.html. The trustees may have been replaced since this page
 * was made, and their new VOICE.txt may be among the chosen files. publish/signers_successor.c does
 * the same for the command.
 */
#include "voice/inputs.h"

#include "text/text.h"

static struct sl_verify_result successor_result;

const struct sl_verify_result *page_get_successor_signers_result(void)
{
    return &successor_result;
}

static sl_rc check_successor_signers(struct sl_view input, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX),
                       text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    struct sl_signers_file signers;
    struct sl_signature_search found;
    struct sl_verify_result result;

    if (input.len > SL_LETTER_FILE_MAX)
        return SL_OK;
    SL_TRY(sl_text_convert_if_utf16(input, &file, err));
    SL_TRY(sl_signers_file_read(page_get_input(SLOT_SIGNERS), &signers, err));
    SL_TRY(page_collect_signatures(SLOT_LETTER, &signers, sl_buf_view(&file), &found, err));
    SL_TRY(
        sl_verify_signed_text(&signers, sl_buf_view(&file), found.signatures, &text, &result, err));
    sl_verify_merge_successor_signers_result(&successor_result, &result);
    return SL_OK;
}

/* Checks whether one of the chosen texts is a signed successor of the signers file. Other texts
 * have no effect. A call without a text discards the earlier results. */
PAGE_CALL(page_read_successor)
{
    if (page_get_input(SLOT_LETTER).at == NULL)
        successor_result = (struct sl_verify_result){ .outcome = SL_VERIFY_UNKNOWN_SIGNERS };
    else
        (void)check_successor_signers(page_get_input(SLOT_LETTER), NULL);
}
