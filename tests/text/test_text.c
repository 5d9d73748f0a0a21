/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One text, saved, sent and typed in the ways of people and their programs, is one text.
 */
#include "base/os.h"
#include "check.h"
#include "text/text.h"

static struct sl_view view(const char *s)
{
    return (struct sl_view){ (const uint8_t *)s, strlen(s) };
}

static bool is(const struct sl_buf *have, const char *want)
{
    bool same =
        have->len == strlen(want) && (have->len == 0 || memcmp(have->at, want, have->len) == 0);

    if (!same)
        printf("# have '%.*s'\n", (int)have->len, (const char *)have->at);
    return same;
}

#define WANT "user=film\nword=\xd8\xb1\xd8\xa7\xd8\xb2\n"

static void saved__says_the_same_in_each_form(void)
{
    static const struct {
        const char *why, *bytes;
        size_t len;
    } forms[] = {
#define FORM(why, text) { why, text, sizeof(text) - 1 }
        FORM("as it is", WANT),
        FORM("a byte order mark", "\xef\xbb\xbf" WANT),
        FORM("CR LF", "user=film\r\nword=\xd8\xb1\xd8\xa7\xd8\xb2\r\n"),
        FORM("CR", "user=film\rword=\xd8\xb1\xd8\xa7\xd8\xb2\r"),
        FORM("blanks at line ends", "user=film \t\nword=\xd8\xb1\xd8\xa7\xd8\xb2\xc2\xa0\n"),
        FORM("marks of direction", "\xe2\x80\xaauser=film\xe2\x80\xac\n\xe2\x81\xa8word="
                                   "\xd8\xb1\xd8\xa7\xd8\xb2\xe2\x81\xa9\n"),
        FORM("UTF-16LE", "\xff\xfeu\0s\0e\0r\0=\0f\0i\0l\0m\0\r\0\n\0w\0o\0r\0d\0=\0"
                         "\x31\x06\x27\x06\x32\x06\n\0"),
        FORM("UTF-16BE", "\xfe\xff\0u\0s\0e\0r\0=\0f\0i\0l\0m\0\n\0w\0o\0r\0d\0="
                         "\x06\x31\x06\x27\x06\x32\0\n"),
#undef FORM
    };

    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        SL_AUTO_CLEAR(buf) have = sl_buf_upto(SL_TEXT_OUTPUT_MAX(forms[i].len));
        struct sl_view file = { (const uint8_t *)forms[i].bytes, forms[i].len };
        printf("# %s\n", forms[i].why);
        CHECK_EQ(sl_text_normalise(file, &have, NULL), SL_OK);
        CHECK(is(&have, WANT));
    }
}

static void utf8__is_all_that_changes_of_a_signed_text(void)
{
    static const struct {
        const char *bytes;
        size_t len;
        const char *want;
    } files[] = {
        { "a \r\n\n", 5, "a \r\n\n" },
        { "\xff\xfe"
          "a\0 \0\r\0\n\0\x31\x06",
          12, "a \r\n\xd8\xb1" },
        { "\xfe\xff\0a\0 \0\n", 8, "a \n" },
        { "\xff\xfe"
          "a\0b",
          5,
          "\xff\xfe"
          "a" }, /* half a character: as it came */
    };

    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        SL_AUTO_CLEAR(buf) have = sl_buf_upto(64);
        struct sl_view file = { (const uint8_t *)files[i].bytes, files[i].len };
        CHECK_EQ(sl_text_convert_if_utf16(file, &have, NULL), SL_OK);
        if (i < 3)
            CHECK(is(&have, files[i].want));
        else
            CHECK(have.len == file.len && memcmp(have.at, file.at, file.len) == 0);
    }
}

static void saved__keeps_pairs_and_grows_by_half_at_most(void)
{
    static const uint8_t pair[] = { 0xff, 0xfe, 0x3d, 0xd8, 0x00, 0xde }; /* U+1F600 */
    uint8_t many[2 + 600] = { 0xff, 0xfe };
    SL_AUTO_CLEAR(buf) one = sl_buf_upto(SL_TEXT_OUTPUT_MAX(sizeof pair));
    SL_AUTO_CLEAR(buf) all = sl_buf_upto(SL_TEXT_OUTPUT_MAX(sizeof many));

    for (size_t i = 2; i < sizeof many; i += 2)
        many[i + 1] = 0x30; /* three bytes each */
    for (size_t i = 2; i < sizeof many; i += 2)
        many[i] = 0x42;
    CHECK_EQ(sl_text_normalise((struct sl_view){ pair, sizeof pair }, &one, NULL), SL_OK);
    CHECK(is(&one, "\xf0\x9f\x98\x80"));
    CHECK_EQ(sl_text_normalise((struct sl_view){ many, sizeof many }, &all, NULL), SL_OK);
    CHECK_EQ(all.len, 900);
}

static void saved__names_the_line_that_is_no_text(void)
{
    static const struct {
        const char *bytes;
        size_t len;
        const char *line;
    } bad[] = {
        { "a\nb\n\0\n", 6, "line 3" },
        { "a\0b", 3, "line 1" },
        { "\xff\xfe\x3d\xd8", 4, "line 1" },
        { "\xff\xfe\x3d\xd8"
          "a\0",
          6, "line 1" },
        { "\xff\xfe"
          "a",
          3, "line 1" },
    };

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        SL_AUTO_CLEAR(buf) have = sl_buf_upto(64);
        struct sl_err err = { 0 };
        struct sl_view file = { (const uint8_t *)bad[i].bytes, bad[i].len };
        CHECK_EQ(sl_text_normalise(file, &have, &err), SL_E_USAGE);
        CHECK(strstr(err.text, bad[i].line) != NULL);
    }
}

static void utf16__is_refused_without_its_mark(void)
{
    static const uint8_t text[] = { 0, 'k', 0, '=', 0, 'v', 0 };

    for (size_t is_little_endian = 0; is_little_endian < 2; is_little_endian++) {
        const struct sl_view file = { text + is_little_endian, 6 };
        SL_AUTO_CLEAR(buf) have = sl_buf_upto(64);
        struct sl_text_removed_chars removed;
        struct sl_err err = { 0 };
        CHECK_EQ(sl_text_normalise(file, &have, &err), SL_E_USAGE);
        CHECK(strstr(err.text, "byte order mark") != NULL);
        CHECK_EQ(sl_text_normalise_prose(file, &have, &removed, NULL), SL_E_USAGE);
        CHECK_EQ(sl_text_convert_if_utf16(file, &have, NULL), SL_E_USAGE);
    }
}

static void saved__keeps_a_comment_in_another_encoding(void)
{
    SL_AUTO_CLEAR(buf) have = sl_buf_upto(64);

    CHECK_EQ(sl_text_normalise(view("# caf\xe9 \r\nage1"), &have, NULL), SL_OK);
    CHECK(is(&have, "# caf\xe9\nage1"));
}

static void letter__is_bare_whatever_stands_around(void)
{
    static const char *const letters[] = {
        "Dear Ana,\n\n-----BEGIN X-----\nabc=\nd+/=3D\n-----END X-----\n",
        "> Dear Ana,\r\n> \r\n> -----BEGIN X-----\r\n> abc\r\n> d+/\r\n> -----END X-----\r\n",
        "\xef\xbb\xbf"
        "Dear\xc2\xa0"
        "Ana, \xe2\x80\x94"
        "BEGIN X\xe2\x80\x93- \xe2\x80\x8f"
        "abc\xe2\x80\x8e"
        "\n d+/ \xe2\x80\x94\xe2\x80\x93"
        "END X---",
        ("De\xff"
         "ar Ana, -----BEGIN X-----\nabcd+/\n-----END X-----\n"), /* another encoding */
    };

    for (size_t i = 0; i < sizeof letters / sizeof *letters; i++) {
        SL_AUTO_CLEAR(buf) have = sl_buf_upto(256);
        CHECK_EQ(sl_text_strip_mail_formatting(view(letters[i]), &have, NULL), SL_OK);
        CHECK(is(&have, "DearAna,BEGINXabcd+/ENDX"));
    }
}

static struct sl_secret *secret_of(const char *text)
{
    struct sl_secret *made = NULL;

    CHECK_EQ(sl_secret_copy(view(text), &made, NULL), SL_OK);
    return made;
}

static bool spelt(const char *typed, enum sl_text_form spelling, const char *want)
{
    SL_AUTO_FREE(secret) *in = secret_of(typed), *right = secret_of(want), *have = NULL;

    CHECK_EQ(sl_text_normalise_passphrase(in, spelling, &have, NULL), SL_OK);
    return have != NULL && sl_secret_equal(have, right);
}

static void passphrase__has_one_spelling(void)
{
    static const struct {
        const char *typed, *one;
    } table[] = {
        { "correct horse", "correct horse" },
        { "cafe\xcc\x81", "caf\xc3\xa9" },
        { "caf\xc3\xa9", "caf\xc3\xa9" },
        { "\xef\xbb\xbfone two ", "one two" },
        { " one\xc2\xa0two\t", "one two" },
        { "one  two", "one  two" },                                 /* two blanks within are two */
        { "\xd9\x83\xd9\x8a\xd9\xa3", "\xda\xa9\xdb\x8c\xdb\xb3" }, /* kaf, ye, 3 */
        { "\xd9\x85\xdb\x8c\xe2\x80\x8c\xd8\xb1", "\xd9\x85\xdb\x8c\xe2\x80\x8c\xd8\xb1" },
        { "\xe2\x80\x8f"
          "abc\xe2\x80\x8e",
          "abc" },
        { "۱۲ ٣٤", "12 34" },
        { "Stone  RIVER lamp cloud orbit ladder ", "stone river lamp cloud orbit ladder" },
        { "۱۲  ٣٤ ۵ ۶ ۷ ۲۰۴۸", "12 34 5 6 7 2048" },
        { "Stone river lamp cloud orbit", "Stone river lamp cloud orbit" }, /* not generated */
        { "Stone river lamp cloud orbit 7", "Stone river lamp cloud orbit 7" },
        { "12  34 5 6 7 2049", "12  34 5 6 7 2049" },
        { "\xff latin", "\xff latin" }, /* no UTF-8: bytes */
    };

    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        printf("# row %zu\n", i);
        CHECK(spelt(table[i].typed, SL_TEXT_FORM_CANONICAL, table[i].one));
        CHECK(spelt(table[i].one, SL_TEXT_FORM_CANONICAL, table[i].one));
        CHECK(spelt(table[i].typed, SL_TEXT_FORM_TYPED, table[i].typed));
    }
    /* Older files were encrypted with the capitals. */
    CHECK(
        spelt("Act  add age aim air all ", SL_TEXT_FORM_ASCII_DIGITS, "Act  add age aim air all"));
    CHECK(spelt("a۰٩5", SL_TEXT_FORM_ASCII_DIGITS, "a095"));
    CHECK(spelt("09 ٣ ", SL_TEXT_FORM_PERSIAN_DIGITS, "۰۹ ۳"));
    CHECK(spelt("caf\xc3\xa9 ", SL_TEXT_FORM_DECOMPOSED, "cafe\xcc\x81 "));
}

static void passphrase__is_refused_where_nothing_is_left(void)
{
    SL_AUTO_FREE(secret) *blank = secret_of(" \xc2\xa0\xef\xbb\xbf"), *have = NULL;

    CHECK_EQ(sl_text_normalise_passphrase(blank, SL_TEXT_FORM_CANONICAL, &have, NULL), SL_E_USAGE);
    CHECK(have == NULL);
}

static void name__has_one_spelling(void)
{
    static const struct {
        const char *name, *one;
    } table[] = {
        { "A001/c.mov", "A001/c.mov" },
        { "cafe\xcc\x81", "caf\xc3\xa9" },
        { "caf\xc3\xa9", "caf\xc3\xa9" },
        { "\xe1\x84\x92\xe1\x85\xa1\xe1\x86\xab", "\xed\x95\x9c" }, /* Korean, as a Mac has it */
        { "caf\xe9", "caf\xe9" },
        { "", "" },
    };

    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        SL_AUTO_CLEAR(buf) have = sl_buf_upto(64);
        CHECK_EQ(sl_text_file_name_to_nfc(view(table[i].name), &have, NULL), SL_OK);
        CHECK(have.len == strlen(table[i].one) &&
              (have.len == 0 || memcmp(have.at, table[i].one, have.len) == 0));
    }
}

static sl_rc hear_word(void *who, const char *word, const char *written, unsigned gap,
                       struct sl_err *err)
{
    char text[600];
    int len = snprintf(text, sizeof text, "%s%s%s%s%s|", (gap & SL_GAP_LINE) != 0 ? "^" : "",
                       (gap & SL_GAP_END) != 0 ? "!" : "", (gap & SL_GAP_PATH) != 0 ? "/" : "",
                       (gap & SL_GAP_TAG) != 0 ? "<" : "", word);

    CHECK_EQ(strlen(written) > 0, strlen(word) > 0);
    return sl_buf_put(who, (struct sl_view){ (const uint8_t *)text, (size_t)len }, err);
}

static void words__are_those_of_names_whatever_wrote_them(void)
{
    static const struct {
        const char *text, *words;
    } rows[] = {
        { "", "^!|" },
        { "Clip A.MP4\r\n", "^!clip|a.mp4|^!|" },
        { "<file id=\"f-1\">My%20Disk/R&amp;B.mov</file>",
          "^!<file|<id|!f-1|!my|disk|/r|b.mov|!/<file|^!|" },
        { "D:\\x\ty", "^!d|/x|!y|^!|" },
        { "100% 5%zz %D9%86", "^!100%|5%zz|\xd9\x86|^!|" },
        { "E\xcc\x81T\xc3\x89", "^!\xc3\xa9t\xc3\xa9|^!|" }, /* an accent apart, and not */
        { "\xef\xbb\xbfTITLE: \xff", "^!title|\xff|^!|" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        SL_AUTO_CLEAR(buf) have = sl_buf_upto(1000);
        CHECK_EQ(sl_text_for_each_word(view(rows[i].text), hear_word, &have, NULL), SL_OK);
        CHECK(is(&have, rows[i].words));
    }
}

/* As it was written: what nobody sees is told, and Persian words keep their joiners. */
static void kept__is_the_text_without_what_nobody_sees(void)
{
    static const struct {
        const char *bytes;
        size_t len;
        const char *want;
        unsigned long count, line;
        uint32_t first;
    } cases[] = {
#define KEPT(text, want, ...) { text, sizeof(text) - 1, want, __VA_ARGS__ }
        KEPT("\xef\xbb\xbf\r\n  \r\nThey came.\t \r\n\r\nTwice.\r\n\r\n", "They came.\n\nTwice.", 0,
             0, 0),
        KEPT("one\ntwo\xe2\x80\xae drow\xe2\x80\xac", "one\ntwo drow", 2, 2, 0x202e),
        KEPT("\xd9\x85\xdb\x8c\xe2\x80\x8c\xd8\xb1", "\xd9\x85\xdb\x8c\xe2\x80\x8c\xd8\xb1", 0, 0,
             0),
        KEPT("a\x1b[2Jb", "a[2Jb", 1, 1, 0x1b),
        KEPT("\xff\xfeh\0i\0\n\0", "hi", 0, 0, 0),
        KEPT("", "", 0, 0, 0),
#undef KEPT
    };
    struct sl_text_removed_chars taken;
    struct sl_err err = { 0 };

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        SL_AUTO_CLEAR(buf) have = sl_buf_upto(SL_TEXT_OUTPUT_MAX(cases[i].len) + 4);
        struct sl_view file = { (const uint8_t *)cases[i].bytes, cases[i].len };
        CHECK_EQ(sl_text_normalise_prose(file, &have, &taken, NULL), SL_OK);
        CHECK(is(&have, cases[i].want));
        CHECK(taken.count == cases[i].count && taken.line == cases[i].line &&
              taken.first == cases[i].first);
    }
    SL_AUTO_CLEAR(buf) none = sl_buf_upto(100);
    CHECK_EQ(sl_text_normalise_prose(view("one\ncaf\xe9"), &none, &taken, &err), SL_E_USAGE);
    CHECK(strstr(err.text, "line 2") != NULL);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(saved__says_the_same_in_each_form),
        CASE(utf8__is_all_that_changes_of_a_signed_text),
        CASE(saved__keeps_pairs_and_grows_by_half_at_most),
        CASE(saved__names_the_line_that_is_no_text),
        CASE(utf16__is_refused_without_its_mark),
        CASE(saved__keeps_a_comment_in_another_encoding),
        CASE(letter__is_bare_whatever_stands_around),
        CASE(name__has_one_spelling),
        CASE(words__are_those_of_names_whatever_wrote_them),
        CASE(passphrase__has_one_spelling),
        CASE(passphrase__is_refused_where_nothing_is_left),
        CASE(kept__is_the_text_without_what_nobody_sees),
    };

    return sl_crypto_init(sl_os_real(), NULL) == SL_OK
               ? check_run(cases, sizeof cases / sizeof *cases)
               : 1;
}
