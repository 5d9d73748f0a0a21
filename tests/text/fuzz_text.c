/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a saved file, a letter, a name, signatures in a mail, and the words of
 * a key. What comes out keeps its bound, is UTF-8 (a name may be none), and a saved file read again
 * says the same.
 */
#include <stdlib.h>
#include <string.h>

#include "base/os.h"
#include "base/utf8.h"
#include "crypto/secret.h"
#include "crypto/ssh_sign.h"
#include "fuzz/fuzz.h"
#include "text/phrase_sheet.h"
#include "text/text.h"

static sl_rc judge_word(void *who, const char *word, const char *written, unsigned gap,
                        struct sl_err *err)
{
    (void)who;
    (void)gap;
    (void)err;
    if (strlen(word) > SL_WORD_MAX || strlen(written) > SL_WORD_MAX)
        abort();
    return SL_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_view in = { data, size };
    static bool started; /* what a key is made of lies in guarded memory */
    struct sl_phrase_word words[24] = { 0 };
    struct sl_ssh_signature signatures[2];
    size_t count = 0;

    if (!started && sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        abort();
    started = true;
    if (size > 1u << 16)
        return 0;
    SL_AUTO_CLEAR(buf) once = sl_buf_upto(SL_TEXT_OUTPUT_MAX(size));
    SL_AUTO_CLEAR(buf) again = sl_buf_upto(SL_TEXT_OUTPUT_MAX(2 * size));
    SL_AUTO_CLEAR(buf) bare = sl_buf_upto(SL_TEXT_OUTPUT_MAX(size));
    SL_AUTO_CLEAR(buf) name = sl_buf_upto(3 * size);
    (void)sl_phrase_parse_words(in, 24, words, &count, NULL);
    for (size_t i = 0; i < 24; i++)
        if (words[i].number > SL_WORD_COUNT ||
            words[i].suggestion_count > SL_PHRASE_SUGGESTIONS_MAX)
            abort();
    struct sl_phrase_sheet sheet = { 0 };
    for (unsigned line = 0; line < 2 && size <= 512; line++)
        if (sl_phrase_sheet_add_text(&sheet, in, NULL) == SL_OK &&
            sl_phrase_first_empty_position(&sheet) > sheet.count + 1)
            abort();
    if (sl_text_file_name_to_nfc(in, &name, NULL) != SL_OK)
        abort();
    if (sl_text_for_each_word(in, judge_word, NULL, NULL) != SL_OK)
        abort();
    if (sl_text_strip_mail_formatting(in, &bare, NULL) != SL_OK ||
        !sl_utf8_is_valid(sl_buf_view(&bare)))
        abort();
    if (sl_text_find_signatures(in, signatures, 2, &count, NULL) != SL_OK || count > 2)
        abort();
    struct sl_text_removed_chars taken;
    if (sl_text_normalise_prose(in, &once, &taken, NULL) == SL_OK &&
        (sl_text_normalise_prose(sl_buf_view(&once), &again, &taken, NULL) != SL_OK ||
         taken.count > 0 || once.len != again.len ||
         (once.len > 0 && memcmp(once.at, again.at, once.len) != 0)))
        abort();
    once.len = again.len = 0;
    if (sl_text_normalise(in, &once, NULL) != SL_OK)
        return 0;
    if (sl_text_normalise(sl_buf_view(&once), &again, NULL) != SL_OK || once.len != again.len ||
        (once.len > 0 && memcmp(once.at, again.at, once.len) != 0))
        abort();
    return 0;
}
