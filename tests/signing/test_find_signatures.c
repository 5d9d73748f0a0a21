/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Signatures in files whose names do not say whose they are.
 */
#include "sample_signers.h"
#include "signing/signature_search.h"

static struct sl_ssh_signature signed_by(const struct speakers *s, size_t who, const char *text)
{
    struct sl_ssh_signature one;

    sl_ssh_sign(&s->keys[who - 1], view_text(text), &one);
    return one;
}

static void signature__gets_its_number_by_its_key_and_its_text(void)
{
    static const char other[] = "Another text.\n";
    struct speakers s;
    struct sl_found f;

    speakers_new(&s, 2, 4);
    struct sl_sign_key stranger = speakers_key(0x7f);
    CHECK_EQ(sl_found_begin(&f, &s.voice, view_text(SPEAKERS_LETTER), s.shown, NULL), SL_OK);
    struct sl_ssh_signature three = signed_by(&s, 3, SPEAKERS_LETTER);
    struct sl_ssh_signature wrong = signed_by(&s, 2, other), strange;
    sl_ssh_sign(&stranger, view_text(SPEAKERS_LETTER), &strange);
    CHECK_EQ(sl_found_try(&f, &wrong, NULL), SL_OK);
    CHECK_EQ(sl_found_try(&f, &strange, NULL), SL_OK);
    CHECK(f.have.signers == 0 && f.others == 1 && f.unnamed == 0);
    CHECK_EQ(sl_found_try(&f, &three, NULL), SL_OK);
    CHECK_EQ(sl_found_try(&f, &three, NULL), SL_OK); /* a copy changes nothing */
    CHECK(f.have.signers == 1 && f.unnamed == 1u << 3 && f.view[2].len > 0);
    CHECK(f.view[1].len == 0 && !sl_found_all(&f));
    sl_secret_free(stranger.bytes);
    speakers_end(&s);
}

static void signature__takes_the_place_of_one_that_does_not_hold(void)
{
    static const char letter[] = SPEAKERS_LETTER;
    struct speakers s;
    struct sl_found f;

    speakers_new(&s, 1, 2);
    speakers_sign(&s, view_text(letter));
    speakers_show(&s, 1u << 1 | 1u << 2);
    s.signatures[0][60] = '!'; /* it lies where its name says, and is damaged */
    CHECK_EQ(sl_found_begin(&f, &s.voice, view_text(letter), s.shown, NULL), SL_OK);
    CHECK(f.have.by[0] == SL_SIGNED_DAMAGED && f.have.by[1] == SL_SIGNED);
    struct sl_ssh_signature one = signed_by(&s, 1, letter), two = signed_by(&s, 2, letter);
    CHECK_EQ(sl_found_try(&f, &two, NULL), SL_OK);
    CHECK(f.view[1].at == s.shown[1].at); /* one that holds stays */
    CHECK_EQ(sl_found_try(&f, &one, NULL), SL_OK);
    CHECK(sl_found_all(&f) && f.unnamed == 1u << 1);
    memcpy(s.shown, f.view, sizeof s.shown);
    CHECK_EQ(speakers_weigh(&s, view_text(letter)).signers, 2);
    speakers_end(&s);
}

static const struct check_case cases[] = {
    CASE(signature__gets_its_number_by_its_key_and_its_text),
    CASE(signature__takes_the_place_of_one_that_does_not_hold),
};

SPEAKERS_MAIN(cases)
