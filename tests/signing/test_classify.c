/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * TEXT-8: a text is exactly one special kind, or an ordinary letter, or refused. Every special text
 * is tried with every small change that a reader would overlook.
 */
#include "sample_signers.h"

#include "signing/classify.h"

#define HASH "6d841ac37b2c4f77b11d56f16ba8b9a77a512ab8ff058efae1264b7dbb9db4a0"
#define KEY  "age17keddes0j3m7xyxznqk64fkfzdkppzshwlzegljy373h66qhg4ts85z6f5"
#define ROOM 2048u

static const struct special {
    const char *before, *marker, *after;
    enum sl_text_kind kind;
} SPECIALS[] = {
    { "", "# names: 2, promised: 2, letter: " HASH, "Ana\nCy\n", SL_KIND_NAME_LIST },
    { "A letter.\n\n", "# printed with 2 names or more: " KEY, "", SL_KIND_JOINT_LETTER },
    { "", "# SAFELIGHT RELEASE 1", "# film: Night\n# cut: final\n# files: 1\n" HASH "  night.mp4\n",
      SL_KIND_RELEASE },
    { "", "# SAFELIGHT WITHDRAWAL 1", "# film: Night\n# release: " HASH "\n# reason: credits\n",
      SL_KIND_WITHDRAWAL },
    { "", "# SAFELIGHT OBJECTION 1", "# release: " HASH "\n", SL_KIND_WITHDRAWAL },
    { "", "# SAFELIGHT OWN VOICE 1",
      "# What this key has signed is the word of one person. It releases no film and takes none "
      "back.\n1 namespaces=\"safelight\" ssh-ed25519 "
      "AAAAC3NzaC1lZDI1NTE5AAAAIOpKbGPinFIKvvVQexMuxfmVR3auvr57kkIe6mkURtIs\n",
      SL_KIND_SIGNERS },
    { "Une lettre.\n", "# original: " HASH, "", SL_KIND_LETTER },
    { "", "# SAFELIGHT ORDER 1", "# quorum: 0\n", SL_KIND_MOTION },
};
#define SPECIALS_END (SPECIALS + sizeof SPECIALS / sizeof *SPECIALS)

static void is_refused(const char *text)
{
    struct sl_text_class class;
    struct sl_err err = { 0 };

    bool refused = sl_classify_text(view_text(text), &class, &err) != SL_OK && err.text[0] != '\0';
    check_that(refused, text, __FILE__, __LINE__);
}

/* The text with `cut` bytes of its marker, from `at` on, replaced. */
static void is_refused_with(const struct special *s, size_t at, size_t cut, const char *put)
{
    char text[ROOM];

    (void)snprintf(text, sizeof text, "%s%.*s%s%s\n%s", s->before, (int)at, s->marker, put,
                   s->marker + at + cut, s->after);
    is_refused(text);
}

/* Up to its hash or key, which is a value and no part of the wording. */
static size_t wording_of(const struct special *s)
{
    const char *colon = strrchr(s->marker, ':');

    return colon != NULL ? (size_t)(colon - s->marker) : strlen(s->marker);
}

static void special_text__is_known_in_its_exact_spelling(void)
{
    for (const struct special *s = SPECIALS; s < SPECIALS_END; s++) {
        struct sl_text_class class;
        char text[ROOM];
        (void)snprintf(text, sizeof text, "%s%s\n%s", s->before, s->marker, s->after);
        sl_rc rc = sl_classify_text(view_text(text), &class, NULL);
        CHECK_EQ(rc == SL_OK, s->kind != SL_KIND_MOTION);
        CHECK_EQ(class.kind, s->kind);
        CHECK(sl_classify_imitation_warning(&class, rc) == NULL);
    }
}

static void special_text__is_refused_with_anything_unseen_in_its_marker(void)
{
    static const char *const unseen[] = { " ",      "\t",     "\r",     "\u00a0", "\u200b",
                                          "\u200c", "\u200d", "\u200e", "\u061c", "\ufeff",
                                          "\ufe0f", "\u2800", "\u3000", "\u20dd", "." };

    for (const struct special *s = SPECIALS; s < SPECIALS_END; s++) {
        for (size_t at = 0; at <= strlen(s->marker); at++)
            for (size_t i = 0; i < sizeof unseen / sizeof *unseen; i++)
                is_refused_with(s, at, 0, unseen[i]);
    }
}

static void special_text__is_refused_with_any_letter_in_another_case_or_script(void)
{
    for (const struct special *s = SPECIALS; s < SPECIALS_END; s++) {
        for (size_t at = 0; at < wording_of(s); at++) {
            char c = s->marker[at], small = (char)(c | 0x20);
            if (small < 'a' || small > 'z')
                continue;
            is_refused_with(s, at, 1, (const char[]){ (char)(c ^ 0x20), 0 });
            is_refused_with(s, at, 1, "\u13aa"); /* Cherokee: in no table of ours */
            const char wide[] = { '\xef', '\xbd', (char)(0x81 + small - 'a'), 0 };
            is_refused_with(s, at, 1, wide);
            const char bold[] = { '\xf0', '\x9d', '\x90', (char)(0x80 + small - 'a'), 0 };
            is_refused_with(s, at, 1, bold);
        }
        is_refused_with(s, 0, 1, "\uff03");
        is_refused_with(s, 0, 1, "\u266f");
    }
    is_refused("# \u0455\u0430f\u0435light r\u0435l\u0435\u0430\u0455\u0435 1\n");
    is_refused("# SAFEL1GHT W1THDRAWAL I\n");
    is_refused("# narnes: 5, promised: 5, letter: " HASH "\nAna\n");
}

static void special_text__is_refused_with_a_number_in_another_format(void)
{
    static const char *const numbers[] = { "02",     "+2",     "2.0", "0x2", "\u06f2",
                                           "\uff12", "\u0968", "two", "" };

    for (const struct special *s = SPECIALS; s < SPECIALS + 2; s++)
        for (size_t at = 0; at < wording_of(s); at++)
            for (size_t i = 0; s->marker[at] == '2' && i < sizeof numbers / sizeof *numbers; i++)
                is_refused_with(s, at, 1, numbers[i]);
    is_refused(" # SAFELIGHT RELEASE 2\n");
    is_refused("# Safelight motion 1\n");
    is_refused("A letter.\n# printed with 1 names or more: " KEY "\n");
}

static void special_text__is_refused_out_of_its_place(void)
{
    static const char *const before[] = { "\n", "\u200c\n", "Dear all,\n", "> " };

    for (const struct special *s = SPECIALS; s < SPECIALS_END; s++) {
        for (size_t i = 0; s->before[0] == '\0' && i < sizeof before / sizeof *before; i++)
            is_refused_with(s, 0, 0, before[i]);
    }
    is_refused("A letter.\n# printed with 2 names or more: " KEY "\n\n");
    is_refused("# printed with 50 names or more: " KEY "\n# printed with 2 names or more: " KEY
               "\n");
    is_refused("# names: 5, promised: 5, letter: " HASH
               "\nAna\n# printed with 2 names or more: " KEY "\n");
    is_refused("names: 5, promised: 5, letter: " HASH "\nAna\n");
    is_refused("SAFELIGHT WITHDRAWAL 1\n");
}

static void ordinary_letter__may_be_signed(void)
{
    static const char *const letters[] = {
        SPEAKERS_LETTER,
        "# Names of those who were arrested\nAna\nBo\n",
        "# Names: Ana, Bo\n",
        "Names were promised in a letter. We promised 5 letters.\n",
        "This is printed with 50 names or more.\n# Printed with permission\n",
        "Safelight saved our film.\n# Safelight saved our film\n#safelight\n",
        "Safelight release 2 is out.\nSafelight release\n",
        "Our list begins with \"# SAFELIGHT RELEASE 1\".\n",
        "# Original: in Persian\n",
        "# نام‌ها ۵ نفر\n",
        "نسخهٔ Safelight را نصب کردیم ۱\n",
        "# Safelight چیست\n",
        "# Имена: 5\n# 名单 5\n",
        "# 1\n#\n\n \t\n",
        "6d841ac37b2c4f77b11d56f16ba8b9a77a512ab8ff058efae1264b7dbb9db4a0  NAMES.txt\n",
    };

    for (size_t i = 0; i < sizeof letters / sizeof *letters; i++) {
        struct sl_text_class class;
        bool ordinary = sl_classify_text(view_text(letters[i]), &class, NULL) == SL_OK &&
                        class.kind == SL_KIND_LETTER;
        check_that(ordinary, letters[i], __FILE__, __LINE__);
    }
}

static void lookalike__is_named_by_its_line_and_has_a_caveat_for_readers(void)
{
    struct sl_text_class class;
    struct sl_err err = { 0 };

    sl_rc rc = sl_classify_text(view_text("\n# names: 2, promised: 2, letter: " HASH "\nA\nB\n"),
                                &class, &err);
    CHECK_EQ(rc, SL_E_REFUSED);
    CHECK(strstr(err.text, "line 2 looks like '# names:") != NULL);
    CHECK(sl_classify_imitation_warning(&class, rc) != NULL);
}

static const struct check_case CASES[] = {
    CASE(special_text__is_known_in_its_exact_spelling),
    CASE(special_text__is_refused_with_anything_unseen_in_its_marker),
    CASE(special_text__is_refused_with_any_letter_in_another_case_or_script),
    CASE(special_text__is_refused_with_a_number_in_another_format),
    CASE(special_text__is_refused_out_of_its_place),
    CASE(ordinary_letter__may_be_signed),
    CASE(lookalike__is_named_by_its_line_and_has_a_caveat_for_readers),
};

SPEAKERS_MAIN(CASES)
