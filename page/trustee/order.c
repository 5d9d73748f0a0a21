/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses and displays a motion in safelight.html. A vote, and the steps after it, are journal
 * entries, which a page cannot write (trustees/motions.c, trustees/motion_handover.c).
 */
#include "quorum/motion.h"

#include <stdio.h>
#include <stdlib.h>

#include "crypto/verification_code.h"
#include "signing/letter.h"
#include "text/text.h"
#include "trustee/trustee.h"

/* ---- telling ---- */

/* One of those who are named: who it is, and the six words that are compared with them. */
static void tell_one(unsigned number, const char *alias, const char *words)
{
    char name[32], numbers[SL_WORDS_TEXT];

    sl_words_numbers(words, numbers);
    (void)snprintf(name, sizeof name, "who-%u", number);
    page_tell_text(name, alias);
    (void)snprintf(name, sizeof name, "words-%u", number);
    page_tell_text(name, words);
    (void)snprintf(name, sizeof name, "numbers-%u", number);
    page_tell_text(name, numbers);
}

static sl_rc tell_newcomers(const struct sl_quorum_order *o, struct sl_err *err)
{
    char words[SL_WORDS_BYTES];

    for (unsigned i = 0; i < o->count; i++) {
        SL_AUTO_CLEAR(buf) card = sl_buf_upto(SL_CARD_BYTES_MAX);
        SL_TRY(sl_person_card_write(&o->trustees[i].card, &card, err));
        sl_words_of("card", sl_buf_view(&card), words);
        tell_one(i + 1, o->trustees[i].alias, words);
    }
    page_tell_number("need", o->need);
    page_tell_number("count", o->count);
    return SL_OK;
}

static void tell_maker(const struct sl_quorum_order *o)
{
    char words[SL_WORDS_BYTES];

    sl_words_of("key", (struct sl_view){ o->maker.key, sizeof o->maker.key }, words);
    tell_one(1, o->maker.alias, words);
}

/* ---- reading ---- */

static const char *read_order(struct sl_view given, struct sl_quorum_order *o)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX), text = sl_buf_upto(SL_LETTER_ROOM);
    bool undone = false;

    sl_rc rc = given.len <= SL_LETTER_FILE_MAX ? sl_text_utf8(given, &file, NULL) : SL_E_USAGE;
    if (rc == SL_OK)
        rc = sl_letter_undo(sl_buf_view(&file), &text, &undone, NULL);
    if (rc == SL_E_SYSTEM)
        return "memory";
    if (rc != SL_OK || !sl_quorum_order_is(sl_buf_view(&text)))
        return "not-order";
    if (sl_quorum_order_read(sl_buf_view(&text), o, NULL) != SL_OK)
        return "bad-order";
    if (!sl_same(o->production, at_work.vault->production, sizeof o->production))
        return "other-film";
    return o->epoch == at_work.quorum.epoch ? NULL : "not-yours-to-order";
}

/* Look at the order at place 0: tells who is to be what. */
PAGE_CALL(page_order)
{
    struct sl_quorum_order *o = calloc(1, sizeof *o); /* some 10 KiB */
    const char *wrong = o != NULL ? NULL : "memory";

    if (wrong == NULL)
        wrong = page_given(0).len > 0 ? read_order(page_given(0), o) : "nothing";
    if (wrong == NULL && o->of_trustees && tell_newcomers(o, NULL) != SL_OK)
        wrong = "failed";
    else if (wrong == NULL && !o->of_trustees)
        tell_maker(o);
    if (wrong != NULL)
        trustee_wrong(wrong);
    free(o);
}
