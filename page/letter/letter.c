/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * C code of letter.html. It verifies that the trustees signed the embedded letter, and prepares a
 * name for encryption. Errors are reported as codes, and the page has the sentence for each.
 */
#include <string.h>

#include "common/page.h"
#include "signing/classify.h"
#include "signing/verify.h"
#include "text/text.h"

enum { VOICE, LETTER }; /* signature i lies i places behind the letter */
enum { NAME, REACH };

#define TYPED_MAX 65536u /* bytes of a field that are looked at */

static struct {
    bool holds;
    uint8_t hash[SL_SHA256_BYTES];
} shown;

/* ---- the letter ---- */

/* LETTER-1. Tells "letter", "names" and "recipient"; or "wrong", and then nothing of it: TEXT-4. */
PAGE_CALL(page_letter)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_LETTER_ROOM);
    struct sl_view signatures[SL_TRUSTEES_MAX];
    char recipient[SL_AGE_RECIPIENT_TEXT];
    struct sl_voice_file v;
    struct sl_text_class class;
    struct sl_weighed w;

    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++)
        signatures[i - 1] = page_given(LETTER + i);
    shown.holds = sl_voice_file_read(page_given(VOICE), &v, NULL) == SL_OK &&
                  sl_letter_weigh(&v, page_given(LETTER), signatures, &letter, &w, NULL) == SL_OK &&
                  w.as == SL_WEIGHED_MAKERS &&
                  sl_text_classify(sl_buf_view(&letter), &class, NULL) == SL_OK &&
                  class.kind == SL_KIND_JOINT_LETTER;
    if (!shown.holds)
        return page_tell_text("wrong", "altered");
    sl_sha256_of(sl_buf_view(&letter), shown.hash);
    sl_age_recipient_text(&class.promise.to, recipient);
    page_tell("letter", sl_buf_view(&letter));
    page_tell_number("names", class.promise.names);
    page_tell_text("recipient", recipient);
}

/* ---- a name ---- */

/* What keyboards and address books put around a name or a number, and nobody sees, is left out. */
static enum sl_joint_fault take_typed(unsigned place, struct sl_buf *ret)
{
    SL_AUTO_CLEAR(buf) saved = sl_buf_upto(TYPED_MAX);

    if (page_given(place).len > TYPED_MAX / 4)
        return SL_JOINT_LONG;
    if (sl_text_saved(page_given(place), &saved, NULL) != SL_OK)
        return SL_JOINT_SIGN;
    struct sl_view line = sl_buf_view(&saved);
    while (line.len > 0 && line.at[0] == ' ')
        line = (struct sl_view){ line.at + 1, line.len - 1 };
    if (line.len == 0)
        return SL_JOINT_EMPTY;
    if (sl_buf_put(ret, line, NULL) != SL_OK)
        return SL_JOINT_LONG;
    return (place == NAME ? sl_joint_name_fault : sl_joint_reach_fault)(sl_buf_view(ret));
}

static bool is_right(unsigned place, struct sl_buf *ret)
{
    static const char *const codes[][4] = {
        [NAME] = { [SL_JOINT_EMPTY] = "no-name",
                   [SL_JOINT_LONG] = "long",
                   [SL_JOINT_SIGN] = "sign" },
        [REACH] = { [SL_JOINT_EMPTY] = "no-reach",
                    [SL_JOINT_LONG] = "long",
                    [SL_JOINT_SIGN] = "sign" },
    };
    enum sl_joint_fault fault = take_typed(place, ret);

    if (fault == SL_JOINT_RIGHT)
        return true;
    page_tell_text("wrong", codes[place][fault]);
    page_tell_text("field", place == NAME ? "name" : "reach");
    return false;
}

/* Tells "plain", which is to be sealed (LETTER-2); or "wrong", and in which "field". */
PAGE_CALL(page_name)
{
    SL_AUTO_CLEAR(buf) name = sl_buf_upto(TYPED_MAX), reach = sl_buf_upto(TYPED_MAX);
    uint8_t plain[SL_JOINT_PLAIN];

    if (!is_right(NAME, &name) || !is_right(REACH, &reach))
        return;
    struct sl_joint_name n = { .name = sl_buf_view(&name), .reach = sl_buf_view(&reach) };
    memcpy(n.letter, shown.hash, sizeof n.letter);
    if (!shown.holds || !sl_joint_name_write(&n, plain))
        return page_tell_text("wrong", "failed");
    page_tell("plain", (struct sl_view){ plain, sizeof plain });
    sl_wipe(plain, sizeof plain);
}
