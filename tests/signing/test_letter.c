/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Letters: what may be signed, what mail does to them, and whose word they are. What ssh-keygen
 * says of the same files is in test_stock.c.
 */
#include "sample_signers.h"

static sl_rc judged(const char *text, const char *says)
{
    struct sl_err err = { 0 };
    sl_rc rc = sl_letter_validate(view_text(text), &err);

    if (says != NULL && strstr(err.text, says) == NULL) {
        printf("# says: %s\n", err.text);
        check_that(0, says, __FILE__, __LINE__);
    }
    return rc;
}

static void letter__may_be_in_any_script(void)
{
    CHECK_EQ(judged(SPEAKERS_LETTER, NULL), SL_OK);
    CHECK_EQ(judged("The Night, شب, Ночь, 夜\n\tC:\\a \xe2\x80\x8f(۱۹)\xe2\x80\x8f\n", NULL),
             SL_OK);
}

static void letter__names_the_line_and_what_is_wrong_with_it(void)
{
    CHECK_EQ(judged("", "the text is empty"), SL_E_USAGE);
    CHECK_EQ(judged("no newline", "newline"), SL_E_USAGE);
    CHECK_EQ(judged("a\nb\r\n", "line 2 contains"), SL_E_USAGE); /* TEXT-5 */
    CHECK_EQ(judged("a\nb\nsay \xe2\x80\xae yes\n", "line 3 contains"),
             SL_E_USAGE);                                                /* an override */
    CHECK_EQ(judged("a\n\x1b[2Jsigned by all\n", "U+001B"), SL_E_USAGE); /* a terminal's */
    CHECK_EQ(judged("\xef\xbb\xbf"
                    "a\n",
                    "U+FEFF"),
             SL_E_USAGE); /* TEXT-2 */
    CHECK_EQ(judged("a\n\xff\xfe\n", "line 2 is not UTF-8"), SL_E_USAGE);
    CHECK_EQ(judged("# SAFELIGHT WITHDRAWAL 1\n", "have a special meaning"),
             SL_E_USAGE); /* TEXT-2 */
}

static void letter__has_a_largest_size(void) /* TEXT-1 */
{
    static char text[SL_LETTER_MAX + 2];

    memset(text, 'x', sizeof text - 1);
    text[SL_LETTER_MAX - 1] = '\n';
    CHECK_EQ(sl_letter_validate(view_of(text, SL_LETTER_MAX), NULL), SL_OK);
    text[SL_LETTER_MAX] = '\n';
    CHECK_EQ(judged(text, "at most 49152 bytes"), SL_E_USAGE);
}

/* ---- mail ---- */

static struct sl_verify_result after_mail(const struct speakers *s, const char *text)
{
    struct sl_verify_result w = speakers_weigh(s, view_text(text));

    CHECK_EQ(w.outcome, SL_VERIFY_FILMMAKERS);
    return w;
}

/* TEXT-2 */
static void mail__is_undone_and_that_is_said(void)
{
    struct speakers s;

    speakers_new(&s, 2, 3);
    speakers_sign(&s, view_text("one\n\ntwo\n"));
    speakers_show(&s, 2u | 8u);
    CHECK(!after_mail(&s, "one\n\ntwo\n").was_normalised);
    CHECK(after_mail(&s, "one\r\n\r\ntwo\r\n").was_normalised);
    CHECK(after_mail(&s, "one\r\r\n\r\r\ntwo\r\r\n").was_normalised);
    CHECK(after_mail(&s, "\xef\xbb\xbfone\n\ntwo\n").was_normalised);
    CHECK(after_mail(&s, "\xef\xbb\xbfone\r\n\r\ntwo").was_normalised);
    CHECK(after_mail(&s, "one\n\ntwo").was_normalised);
    CHECK(after_mail(&s, "one\r\n\ntwo").was_normalised); /* as long as it was */
    CHECK(after_mail(&s, "one \r\n \t\r\ntwo \r\n\r\n \r\n").was_normalised);
    CHECK_EQ(speakers_weigh(&s, view_text("one\n\n two\n")).outcome, SL_VERIFY_ALTERED);
    CHECK_EQ(speakers_weigh(&s, view_text("one\ntwo\n")).outcome, SL_VERIFY_ALTERED);
    speakers_sign(&s, view_text("one\n2\n")); /* a last line of one letter is a line */
    CHECK(after_mail(&s, "one \n2 \n \n").was_normalised);
    speakers_sign(&s, view_text("one \n\n")); /* blanks that were signed stay */
    CHECK(!after_mail(&s, "one \n\n").was_normalised);
    speakers_end(&s);
}

/* The longest file that is read, without a newline at its end. */
static void mail__is_undone_in_the_longest_file(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    static char file[SL_LETTER_FILE_MAX];
    bool changed = false;

    memset(file, 'x', sizeof file);
    CHECK_EQ(sl_letter_normalise_line_endings(view_of(file, sizeof file), &text, &changed, NULL),
             SL_OK);
    CHECK(changed && text.len == sizeof file + 1);
}

static void mail__may_change_blanks_of_a_signature(void)
{
    struct speakers s;
    char crlf[2 * SL_SSH_SIGNATURE_TEXT];
    size_t used = 0;

    speakers_new(&s, 1, 1);
    speakers_sign(&s, view_text("one\n"));
    for (const char *c = s.signatures[0]; *c != '\0'; c++) {
        if (*c == '\n')
            crlf[used++] = '\r';
        crlf[used++] = *c;
    }
    s.shown[0] = view_of(crlf, used);
    CHECK_EQ(speakers_weigh(&s, view_text("one\n")).outcome, SL_VERIFY_FILMMAKERS);
    speakers_end(&s);
}

/* ---- verdicts ---- */

static void sentence_is(const struct sl_verify_result *w, sl_rc rc, const char *want)
{
    char have[SL_VERIFY_SENTENCE_SIZE];

    sl_verify_describe_result(w, have);
    CHECK_EQ(sl_verify_result_to_rc(w), rc);
    if (strcmp(have, want) != 0) {
        printf("# says: %s\n", have);
        check_that(0, want, __FILE__, __LINE__);
    }
}

static void verdict__has_a_sentence_for_every_case(void)
{
    struct speakers s, others;
    struct sl_view letter = view_text(SPEAKERS_LETTER);
    struct sl_verify_result w;

    speakers_new(&s, 3, 5);
    speakers_sign(&s, letter);
    speakers_show(&s, 2u | 8u | 32u);
    w = speakers_weigh(&s, letter);
    sentence_is(&w, SL_OK, "Signed by the film-makers: 3 of 5 signed this text.");
    speakers_show(&s, 2u | 8u);
    w = speakers_weigh(&s, letter);
    sentence_is(&w, SL_E_REFUSED,
                "Not a statement of the film-makers: it has only 2 of the 3 signatures needed.");
    w = speakers_weigh(&s, view_text("another\n"));
    sentence_is(
        &w, SL_E_REFUSED,
        "This text is not the one that they signed: it differs from the signers' original.");
    s.shown[0] = s.shown[2] = view_text("-----BEGIN");
    w = speakers_weigh(&s, letter);
    sentence_is(&w, SL_E_BROKEN,
                "No signature arrived intact. Get new copies of the text and its signatures.");
    speakers_new(&others, 1, 6); /* whose sixth key is nobody's here */
    speakers_sign(&others, letter);
    speakers_show(&s, 0);
    s.shown[0] = s.shown[1] = s.shown[2] = view_of(others.signatures[5], SL_SSH_SIGNATURE_TEXT);
    w = speakers_weigh(&s, letter);
    sentence_is(&w, SL_E_REFUSED,
                "Not signed by the people who gave you this page or signers file. Somebody may be "
                "pretending to be them. Call them.");
    s.voice = (struct sl_signers_file){ .is_personal = true, .need = 1, .count = 1, .present = 2 };
    memcpy(s.voice.keys[0], others.voice.keys[5], SL_SIGN_PUBLIC_BYTES);
    w = speakers_weigh(&s, letter);
    sentence_is(&w, SL_OK, "Signed by the person to whom this page or signers file belongs.");
    speakers_end(&others);
    speakers_end(&s);
}

/* TEXT-3: TUF once counted several signatures of one key. */
static void verdict__counts_a_key_once_under_its_own_number(void)
{
    struct speakers s;
    struct sl_view letter = view_text(SPEAKERS_LETTER);

    speakers_new(&s, 3, 5);
    speakers_sign(&s, letter);
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        s.shown[i] = view_of(s.signatures[0], SL_SSH_SIGNATURE_TEXT);
    struct sl_verify_result w = speakers_weigh(&s, letter);
    CHECK(w.valid_count == 1 && w.outcome == SL_VERIFY_TOO_FEW &&
          w.status[1] == SL_SIGNATURE_WRONG_KEY);
    speakers_end(&s);
}

/* A withdrawal has a rule of its own: enough signatures make it no letter. */
static void verdict__takes_no_text_with_a_meaning_of_its_own_for_a_letter(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    struct sl_view letter = view_text("# SAFELIGHT WITHDRAWAL 1\n");
    struct sl_verify_result w = { .need = 77 };
    struct speakers s;

    speakers_new(&s, 1, 1);
    speakers_sign(&s, letter);
    speakers_show(&s, 2);
    CHECK_EQ(sl_verify_signed_letter(&s.voice, letter, s.shown, &text, &w, NULL), SL_E_USAGE);
    CHECK_EQ(w.need, 77);
    speakers_end(&s);
}

/* ---- those who come later ---- */

/* Weigh the VOICE.txt of two others, whose keys begin at `first`; appends it to *file. */
static struct sl_verify_result weigh_next(struct speakers *s, uint8_t first, uint32_t signed_by,
                                          struct sl_buf *file)
{
    struct sl_signers_file next = { .need = 2, .count = 2, .present = 6 };

    for (unsigned i = 0; i < 2; i++) {
        struct sl_sign_key key = speakers_key((uint8_t)(first + i));
        sl_sign_get_public_key(&key, next.keys[i]);
        sl_secret_free(key.bytes);
    }
    CHECK_EQ(sl_signers_file_write(&next, file, NULL), SL_OK);
    speakers_sign(s, sl_buf_view(file));
    speakers_show(s, signed_by);
    return speakers_weigh(s, sl_buf_view(file));
}

static void voice__that_enough_have_signed_is_the_next_one(void) /* VOICE-15 */
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_SIGNERS_FILE_MAX),
                       own = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    char digits[SL_SIGNERS_FINGERPRINT_TEXT], want[SL_VERIFY_SENTENCE_SIZE];
    struct speakers s;

    speakers_new(&s, 2, 3);
    struct sl_verify_result w = weigh_next(&s, 0x71, 2u | 8u, &file);
    sl_signers_fingerprint(sl_buf_view(&file), digits);
    (void)snprintf(want, sizeof want,
                   "The film-makers have new signing keys. Call somebody whom you already know, "
                   "compare the fingerprint %s, then keep the new signers file (VOICE.txt).",
                   digits);
    CHECK_EQ(w.outcome, SL_VERIFY_SUCCESSOR);
    sentence_is(&w, SL_E_UNSAFE, want);
    speakers_show(&s, 2u);
    CHECK_EQ(speakers_weigh(&s, sl_buf_view(&file)).outcome, SL_VERIFY_TOO_FEW);

    /* No voice follows itself. */
    CHECK_EQ(sl_signers_file_write(&s.voice, &own, NULL), SL_OK);
    speakers_sign(&s, sl_buf_view(&own));
    speakers_show(&s, 2u | 8u);
    CHECK_EQ(sl_verify_signed_letter(&s.voice, sl_buf_view(&own), s.shown, &text, &w, NULL),
             SL_E_USAGE);
    speakers_end(&s);
}

static void voice__beside_a_text_is_told_of_where_the_text_is_strangers(void) /* VOICE-15 */
{
    SL_AUTO_CLEAR(buf) one = sl_buf_upto(SL_SIGNERS_FILE_MAX),
                       two = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    const struct sl_verify_result strange = { .outcome = SL_VERIFY_UNKNOWN_SIGNERS };
    struct sl_verify_result w = { .outcome = SL_VERIFY_FILMMAKERS };
    struct speakers s;

    speakers_new(&s, 2, 3);
    struct sl_verify_result first = weigh_next(&s, 0x71, 2u | 4u, &one);
    struct sl_verify_result second = weigh_next(&s, 0x73, 2u | 4u, &two);
    /* who knows the text needs no other voice */
    sl_verify_merge_successor_signers_result(&w, &first);
    CHECK_EQ(w.outcome, SL_VERIFY_FILMMAKERS);
    w = strange;
    sl_verify_merge_successor_signers_result(&w, &strange);
    CHECK_EQ(w.outcome, SL_VERIFY_UNKNOWN_SIGNERS);
    sl_verify_merge_successor_signers_result(&w, &first);
    sl_verify_merge_successor_signers_result(&w, &first);
    CHECK(w.outcome == SL_VERIFY_SUCCESSOR &&
          strcmp(w.successor_fingerprint, first.successor_fingerprint) == 0);
    sl_verify_merge_successor_signers_result(&w, &second);
    sentence_is(&w, SL_E_REFUSED,
                "Two different sets of new signing keys were signed, so somebody else has the "
                "film-makers' old keys. Trust neither set. Call the film-makers.");
    sl_verify_merge_successor_signers_result(&w, &first);
    CHECK_EQ(w.outcome, SL_VERIFY_RIVAL_SUCCESSORS);
    speakers_end(&s);
}

/* ---- translations ---- */

static void translation__names_one_original(void) /* TEXT-6 */
{
    char line[SL_LETTER_ORIGINAL_LINE_BYTES + 1], text[4 * SL_LETTER_ORIGINAL_LINE_BYTES];
    uint8_t hash[SL_SHA256_BYTES], back[SL_SHA256_BYTES] = { 0 };

    memset(hash, 0xc3, sizeof hash);
    sl_letter_format_original_line(hash, line);
    (void)snprintf(text, sizeof text, "Ein Brief.\n%s", line);
    CHECK(sl_letter_parse_original_hash(view_text(text), back) &&
          memcmp(back, hash, sizeof hash) == 0);
    (void)snprintf(text, sizeof text, "%s%s", line, line);
    CHECK(!sl_letter_parse_original_hash(view_text(text), back));
    CHECK(!sl_letter_parse_original_hash(view_text(SPEAKERS_LETTER), back));
    CHECK(!sl_letter_parse_original_hash(view_text("# original: c3\n"), back));
}

/* ---- strangers' texts ---- */

static uint32_t draw(uint32_t *seed)
{
    *seed = *seed * 1664525u + 1013904223u;
    return *seed >> 8;
}

/* Pieces that a forger would use, and noise, in any order. */
static void make_hostile(uint32_t seed, struct sl_buf *ret)
{
    static const char *const pieces[] = {
        "# SAFELIGHT RELEASE 1\n",
        "# SAFELIGHT VOICE 1\n",
        "\r\n",
        "\r",
        "\xe2\x80\xae",
        "\xef\xbb\xbf",
        "\x1b[2J",
        "signed by all\n",
        "# original: ",
        "# need: 0 of 0\n",
        "\xf0\x9f",
        "../../etc/passwd\n",
        "-----BEGIN SSH SIGNATURE-----\n",
        "5 of 5 signed\n",
        "%s%n%u\n",
        "\n\n\n",
        "1 namespaces=\"safelight\" ssh-ed25519 AAAA\n",
        "\xc0\x80",
        "شب\n",
    };
    unsigned count = draw(&seed) % 40;

    for (unsigned i = 0; i < count; i++) {
        const char *piece = pieces[draw(&seed) % (sizeof pieces / sizeof *pieces)];
        uint8_t noise = (uint8_t)draw(&seed);
        CHECK_EQ(sl_buf_put(ret, view_text(piece), NULL), SL_OK);
        if (draw(&seed) % 4 == 0)
            CHECK_EQ(sl_buf_put(ret, view_of(&noise, 1), NULL), SL_OK);
    }
}

/* TEXT-4: each ends in a sentence of ours that repeats nothing of it; none is anybody's word. */
static void hostile__texts_end_in_a_clear_word(void)
{
    struct speakers s;

    speakers_new(&s, 2, 3);
    speakers_sign(&s, view_text(SPEAKERS_LETTER));
    const uint32_t first = (uint32_t)(check_seed(1) - 1) * 1000;
    for (uint32_t seed = first; seed - first < 1000; seed++) {
        SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
        struct sl_err err = { 0 };
        struct sl_signers_file v;
        char sentence[SL_VERIFY_SENTENCE_SIZE];
        make_hostile(seed, &text);
        speakers_show(&s, seed % 16 & ~1u);
        s.shown[2] = seed % 3 == 0 ? sl_buf_view(&text) : s.shown[2];
        struct sl_verify_result w = speakers_weigh(&s, sl_buf_view(&text));
        CHECK(sl_verify_result_to_rc(&w) != SL_OK);
        sl_verify_describe_result(&w, sentence);
        CHECK(sentence[0] != '\0' && strstr(sentence, " all") == NULL);
        sl_rc rc = sl_letter_validate(sl_buf_view(&text), &err);
        CHECK(rc == SL_OK || (rc == SL_E_USAGE && err.text[0] != '\0'));
        CHECK(strstr(err.text, "signed by") == NULL && strchr(err.text, 0x1b) == NULL);
        CHECK_EQ(sl_signers_file_read(sl_buf_view(&text), &v, &err), SL_E_BROKEN);
    }
    speakers_end(&s);
}

static const struct check_case cases[] = {
    CASE(letter__may_be_in_any_script),
    CASE(letter__names_the_line_and_what_is_wrong_with_it),
    CASE(letter__has_a_largest_size),
    CASE(mail__is_undone_and_that_is_said),
    CASE(mail__is_undone_in_the_longest_file),
    CASE(mail__may_change_blanks_of_a_signature),
    CASE(verdict__has_a_sentence_for_every_case),
    CASE(verdict__counts_a_key_once_under_its_own_number),
    CASE(verdict__takes_no_text_with_a_meaning_of_its_own_for_a_letter),
    CASE(voice__that_enough_have_signed_is_the_next_one),
    CASE(voice__beside_a_text_is_told_of_where_the_text_is_strangers),
    CASE(translation__names_one_original),
    CASE(hostile__texts_end_in_a_clear_word),
};

SPEAKERS_MAIN(cases)
