/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Who can take a film back: the rule for every group of up to seven, and the texts.
 */
#include "sample_signers.h"
#include "signing/release_verdict.h"

#define HASH "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff"
#define BACK                                                                                       \
    "# SAFELIGHT WITHDRAWAL 1\n# film: The Night شب\n# release: " HASH "\n# reason: they ask\n"
#define AGAINST "# SAFELIGHT OBJECTION 1\n# release: " HASH "\n"
#define CAPITAL                                                                                    \
    "# SAFELIGHT OBJECTION 1\n# release: "                                                         \
    "AA112233445566778899aabbccddeeff00112233445566778899aabbccddeeff\n"

/* WITHDRAW-3 */
static void texts__are_read_and_written_byte_for_byte(void)
{
    static const char *const texts[] = { BACK, AGAINST };
    static const char *const bad[] = {
        "",
        "# SAFELIGHT OBJECTION 1\n",
        "# SAFELIGHT OBJECTION 1\n# film: a\n# release: " HASH "\n",
        "# SAFELIGHT WITHDRAWAL 1\n# film: a\n# release: " HASH "\n",
        "# SAFELIGHT WITHDRAWAL 1\n# film: a\n# release: " HASH "\n# reason: \n",
        "# SAFELIGHT WITHDRAWAL 1\n# release: " HASH "\n# film: a\n# reason: b\n",
        AGAINST "\n",
        CAPITAL,
    };
    struct sl_withdrawal w;

    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        SL_AUTO_CLEAR(buf) again = sl_buf_upto(SL_LETTER_MAX);
        CHECK_EQ(sl_withdrawal_read(view_text(texts[i]), &w, NULL), SL_OK);
        CHECK_EQ(w.is_objection, i == 1);
        CHECK_EQ(sl_withdrawal_write(&w, &again, NULL), SL_OK);
        CHECK(again.len == strlen(texts[i]) && memcmp(again.at, texts[i], again.len) == 0);
    }
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        CHECK_EQ(sl_withdrawal_read(view_text(bad[i]), &w, NULL), SL_E_USAGE);
}

static uint32_t signers_of(struct speakers *s, const char *text, const struct sl_withdrawal *about)
{
    uint32_t by = 0;

    speakers_sign(s, view_text(text));
    speakers_show(s, 2 | 8);
    CHECK_EQ(sl_withdrawal_verified_signers(&s->voice, view_text(text), s->shown, about, &by, NULL),
             SL_OK);
    return by;
}

/* WITHDRAW-2: whoever signs reads the film's name, and not the hash of its release. */
static void withdrawal__of_another_film_is_nobodys(void)
{
    struct sl_withdrawal about;
    struct speakers s;

    speakers_new(&s, 3, 5);
    CHECK_EQ(sl_withdrawal_read(view_text(BACK), &about, NULL), SL_OK);
    CHECK_EQ(signers_of(&s, BACK, &about), 2 | 8);
    CHECK_EQ(signers_of(&s, AGAINST, &about), 0);
    (void)snprintf(about.film, sizeof about.film, "Test trailer");
    CHECK_EQ(signers_of(&s, BACK, &about), 0);
    about.is_objection = true; /* which names no film */
    CHECK_EQ(signers_of(&s, AGAINST, &about), 2 | 8);
    about.release[0] ^= 1;
    CHECK_EQ(signers_of(&s, AGAINST, &about), 0);
    speakers_end(&s);
}

/* ---- the rule ---- */

static unsigned min_captured(unsigned need, unsigned count, bool others_object)
{
    for (unsigned n = 0; n <= count; n++) {
        uint32_t all = (2u << count) - 2u, captured = (2u << n) - 2u;
        if (sl_withdrawal_count_signatures(need, captured, others_object ? all & ~captured : 0)
                .is_valid)
            return n;
    }
    return count + 1;
}

/* WITHDRAW-1: the table of the page. */
static void rule__takes_so_many_captured_keys(void)
{
    static const struct {
        unsigned count, sleep, object;
    } rows[] = { { 3, 2, 3 }, { 5, 3, 4 }, { 7, 4, 6 } };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        unsigned need = sl_signers_threshold(1, rows[i].count);
        CHECK_EQ(min_captured(need, rows[i].count, false), rows[i].sleep);
        CHECK_EQ(min_captured(need, rows[i].count, true), rows[i].object);
    }
}

/* What `init` and `release object` warn of: with three or four, one captured key does. */
static void one_objection__prevents_every_withdrawal_of_fewer_than_five(void)
{
    for (unsigned count = 2; count <= SL_TRUSTEES_MAX; count++) {
        unsigned need = sl_signers_threshold(1, count);
        uint32_t others = (2u << count) - 4u; /* all but trustee 1, who objects */
        CHECK_EQ(sl_withdrawal_is_impossible(need, count, 1), count < 5);
        CHECK_EQ(sl_withdrawal_count_signatures(need, others, 2).is_valid, count >= 5);
    }
}

/* Person by person, in words: who objected is no signer, and each objection wants one more. */
static bool holds(unsigned need, unsigned count, uint32_t by, uint32_t against)
{
    int left = -(int)need;

    for (unsigned i = 1; i <= count; i++)
        left += (against >> i & 1) != 0 ? -1 : (by >> i & 1) != 0 ? 1 : 0;
    return left >= 0;
}

static void check_one(unsigned need, unsigned count, uint32_t signers, uint32_t by,
                      uint32_t against)
{
    char said[SL_RELEASE_VERDICT_SIZE];
    unsigned have = (unsigned)__builtin_popcount(signers);
    struct sl_release_facts f = { .signatures = { .outcome = have >= need ? SL_VERIFY_FILMMAKERS
                                                             : have > 0   ? SL_VERIFY_TOO_FEW
                                                                        : SL_VERIFY_UNKNOWN_SIGNERS,
                                                  .need = need,
                                                  .count = count,
                                                  .valid_count = have },
                                  .files = 2,
                                  .has_withdrawal = by != 0,
                                  .withdrawal = sl_withdrawal_count_signatures(need, by, against) };
    sl_rc want = have < need                                  ? SL_E_REFUSED
                 : by != 0 && holds(need, count, by, against) ? SL_E_UNSAFE
                                                              : SL_OK;

    if (sl_release_verdict_describe(&f, said) != want)
        CHECK_EQ(sl_release_verdict_describe(&f, said), want);
}

/* Every group that released it, every group that wants it back, every group that objects. */
static void rule__holds_for_every_group_of_up_to_seven(void)
{
    for (unsigned count = 1; count <= 7; count++) {
        unsigned need = sl_signers_threshold(1, count);
        uint32_t all = (2u << count) - 2u, step = count == 7 ? 2 * CHECK_SPARSE : 2;
        for (uint32_t signers = 0; signers <= all; signers += step)
            for (uint32_t by = 0; by <= all; by += 2)
                for (uint32_t against = 0; against <= all; against += 2)
                    check_one(need, count, signers, by, against);
    }
}

/* WITHDRAW-1 */
static void objection__never_helps_a_withdrawal(void)
{
    for (uint32_t by = 0; by < 256; by += 2)
        for (uint32_t against = 0; against < 256; against += 2)
            for (unsigned i = 1; i <= 7; i++) {
                bool more = sl_withdrawal_count_signatures(4, by, against | 1u << i).is_valid;
                CHECK(!more || sl_withdrawal_count_signatures(4, by, against).is_valid);
                CHECK_EQ(
                    sl_withdrawal_count_signatures(4, by | (against & 1u << i), against).is_valid,
                    sl_withdrawal_count_signatures(4, by, against).is_valid);
            }
}

static void sentence__says_what_to_do(void)
{
    struct sl_release_facts f = {
        .signatures = { .outcome = SL_VERIFY_FILMMAKERS, .need = 3, .count = 5, .valid_count = 3 },
        .files = 2,
        .has_withdrawal = true,
        .withdrawal = sl_withdrawal_count_signatures(3, 2, 0)
    };
    char said[SL_RELEASE_VERDICT_SIZE];

    CHECK_EQ(sl_release_verdict_describe(&f, said), SL_OK);
    CHECK(strstr(said, "Not withdrawn: 1 valid signature, 0 objections, 3 needed.") != NULL);
    f.withdrawal = sl_withdrawal_count_signatures(3, 2 | 4 | 8, 0);
    CHECK_EQ(sl_release_verdict_describe(&f, said), SL_E_UNSAFE);
    CHECK(strstr(said, "3 of 5 signers ask to withdraw the film. Tell every contact today.") !=
          NULL);
    f.withdrawal = sl_withdrawal_count_signatures(3, 2 | 4 | 8, 16);
    CHECK_EQ(sl_release_verdict_describe(&f, said), SL_OK);
    CHECK(strstr(said, "Not withdrawn: 3 valid signatures, 1 objection, 4 needed. Somebody may "
                       "have been forced to sign.") != NULL);
}

static const struct check_case cases[] = {
    CASE(texts__are_read_and_written_byte_for_byte),
    CASE(withdrawal__of_another_film_is_nobodys),
    CASE(rule__takes_so_many_captured_keys),
    CASE(one_objection__prevents_every_withdrawal_of_fewer_than_five),
    CASE(rule__holds_for_every_group_of_up_to_seven),
    CASE(objection__never_helps_a_withdrawal),
    CASE(sentence__says_what_to_do),
};

SPEAKERS_MAIN(cases)
