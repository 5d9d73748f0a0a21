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
    struct sl_signature_search f;

    speakers_new(&s, 2, 4);
    struct sl_sign_key stranger = speakers_key(0x7f);
    CHECK_EQ(sl_signature_search_init(&f, &s.voice, view_text(SPEAKERS_LETTER), s.shown, NULL),
             SL_OK);
    struct sl_ssh_signature three = signed_by(&s, 3, SPEAKERS_LETTER);
    struct sl_ssh_signature wrong = signed_by(&s, 2, other), strange;
    sl_ssh_sign(&stranger, view_text(SPEAKERS_LETTER), &strange);
    CHECK_EQ(sl_signature_search_add_if_valid(&f, &wrong, NULL), SL_OK);
    CHECK_EQ(sl_signature_search_add_if_valid(&f, &strange, NULL), SL_OK);
    CHECK(f.result.valid_count == 0 && f.for_other_texts == 1 && f.found_by_content == 0);
    CHECK_EQ(sl_signature_search_add_if_valid(&f, &three, NULL), SL_OK);
    /* a copy changes nothing */
    CHECK_EQ(sl_signature_search_add_if_valid(&f, &three, NULL), SL_OK);
    CHECK(f.result.valid_count == 1 && f.found_by_content == 1u << 3 && f.signatures[2].len > 0);
    CHECK(f.signatures[1].len == 0 && !sl_signature_search_has_all_signers(&f));
    sl_secret_free(stranger.bytes);
    speakers_end(&s);
}

static void signature__takes_the_place_of_one_that_does_not_hold(void)
{
    static const char letter[] = SPEAKERS_LETTER;
    struct speakers s;
    struct sl_signature_search f;

    speakers_new(&s, 1, 2);
    speakers_sign(&s, view_text(letter));
    speakers_show(&s, 1u << 1 | 1u << 2);
    s.signatures[0][60] = '!'; /* it lies where its name says, and is damaged */
    CHECK_EQ(sl_signature_search_init(&f, &s.voice, view_text(letter), s.shown, NULL), SL_OK);
    CHECK(f.result.status[0] == SL_SIGNATURE_DAMAGED && f.result.status[1] == SL_SIGNATURE_VALID);
    struct sl_ssh_signature one = signed_by(&s, 1, letter), two = signed_by(&s, 2, letter);
    CHECK_EQ(sl_signature_search_add_if_valid(&f, &two, NULL), SL_OK);
    CHECK(f.signatures[1].at == s.shown[1].at); /* one that holds stays */
    CHECK_EQ(sl_signature_search_add_if_valid(&f, &one, NULL), SL_OK);
    CHECK(sl_signature_search_has_all_signers(&f) && f.found_by_content == 1u << 1);
    memcpy(s.shown, f.signatures, sizeof s.shown);
    CHECK_EQ(speakers_weigh(&s, view_text(letter)).valid_count, 2);
    speakers_end(&s);
}

static const struct check_case cases[] = {
    CASE(signature__gets_its_number_by_its_key_and_its_text),
    CASE(signature__takes_the_place_of_one_that_does_not_hold),
};

SPEAKERS_MAIN(cases)
