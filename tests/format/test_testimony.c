/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What somebody told: read as written, refused when anything is off.
 */
#include "base/hex.h"
#include "fixed_keys.h"
#include "format/testimony.h"

#define ID    "30303030303030303030303030303030"
#define WORDS "id=" ID "\nwhat=told\n"

static struct sl_buf body_of(const char *words, const char *text)
{
    const struct sl_testimony t = { sl_view_of(words), sl_view_of(text) };
    struct sl_buf out = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    CHECK_EQ(sl_testimony_write(&t, &out, NULL), SL_OK);
    return out;
}

static sl_rc write_one(const char *words, struct sl_view text, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    const struct sl_testimony t = { sl_view_of(words), text };
    sl_rc rc = sl_testimony_write(&t, &out, err);

    CHECK(rc == SL_OK || out.len == 0);
    return rc;
}

/* Bytes as somebody else may have laid them out. */
static sl_rc read_raw(const char *after_stamp, size_t bytes, struct sl_err *err)
{
    struct sl_buf b = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_testimony t;

    CHECK_EQ(sl_buf_put(&b, view_of("SLRECRD\n\1\0\0\0", 12), NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&b, view_text(after_stamp), NULL), SL_OK);
    while (b.len < bytes)
        CHECK_EQ(sl_buf_put(&b, view_of("\n", 1), NULL), SL_OK);
    sl_rc rc = sl_testimony_read(sl_buf_view(&b), &t, err);
    sl_buf_clear(&b);
    return rc;
}

/* TELL-1, TELL-4 */
static void testimony__reads_what_it_writes(void)
{
    static const char *const texts[] = { "", "They called my mother.", "\nfirst\n\nlast",
                                         "چه شد؟ می\xe2\x80\x8cنویسم" };

    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        SL_AUTO_CLEAR(buf) b = body_of(WORDS, texts[i]);
        struct sl_testimony t = { 0 };
        CHECK_EQ(sl_testimony_read(sl_buf_view(&b), &t, NULL), SL_OK);
        CHECK(sl_view_is(t.text, texts[i]) && sl_view_is(t.fields, WORDS));
        CHECK(sl_view_is(sl_testimony_get_field(&t, "id"), ID));
        CHECK(sl_view_is(sl_testimony_get_field(&t, "what"), "told"));
        CHECK_EQ(sl_testimony_get_field(&t, "about").len, 0);
    }
}

/* TELL-2: whoever sees the sealed length learns how many pages, and no more. */
static void testimony__has_one_length_for_all_short_texts(void)
{
    static char longest[SL_TESTIMONY_TEXT_MAX + 1], words[SL_TESTIMONY_FIELDS_BYTES_MAX + 1];
    SL_AUTO_CLEAR(buf) one = body_of(WORDS, "x");
    SL_AUTO_CLEAR(buf) other = body_of(WORDS, "They called my mother, and asked where I am.");

    CHECK(one.len + SL_SALT_BYTES == 4096 && other.len == one.len);
    memset(longest, 'x', sizeof longest - 1);
    int head = snprintf(words, sizeof words, "id=" ID "\nwhat=told\nzz=");
    memset(words + head, 'y', sizeof words - 2 - (size_t)head);
    words[sizeof words - 2] = '\n';
    CHECK_EQ(strlen(words), SL_TESTIMONY_FIELDS_BYTES_MAX);
    SL_AUTO_CLEAR(buf) all = body_of(words, longest);
    CHECK_EQ(all.len + SL_SALT_BYTES, SL_TESTIMONY_BYTES_MAX);
    CHECK_EQ(read_raw(WORDS "\nfew", 4000, NULL), SL_E_BROKEN);
    CHECK_EQ(read_raw(WORDS "\nmany", SL_TESTIMONY_BYTES_MAX + 4096 - SL_SALT_BYTES, NULL),
             SL_E_BROKEN);
    CHECK_EQ(read_raw(WORDS "\nright", 8192 - SL_SALT_BYTES, NULL), SL_OK);
}

/* TELL-1: what is wrong is named by its line. */
static void testimony__refuses_what_cannot_be_seen(void)
{
    static const struct {
        const char *text, *says;
    } bad[] = {
        { "one\ntwo\x1b[2J", "line 2 contains an invisible character (U+001B)" },
        { "a\tb", "U+0009" },
        { "a\xc2\x85", "U+0085" },
        { "a\n\n\xff", "line 3 of the text is not in UTF-8" },
        { "ends\n", "empty line" },
    };
    static uint8_t much[SL_TESTIMONY_TEXT_MAX + 1];
    struct sl_err err = { 0 };

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        CHECK_EQ(write_one(WORDS, view_text(bad[i].text), &err), SL_E_USAGE);
        CHECK(strstr(err.text, bad[i].says) != NULL);
    }
    memset(much, 'x', sizeof much);
    CHECK_EQ(write_one(WORDS, view_of(much, sizeof much), &err), SL_E_USAGE);
    CHECK(strstr(err.text, "49153") != NULL);
    CHECK_EQ(read_raw(WORDS "\na\tb", 4096 - SL_SALT_BYTES, NULL), SL_E_BROKEN);
}

/* TELL-1, TELL-4 */
static void testimony__refuses_words_that_are_none(void)
{
    static const char *const bad[] = {
        "",
        "id=" ID "\n",
        "what=told\n",
        "what=told\nid=" ID "\n",
        "id=" ID "\nid=" ID "\nwhat=told\n",
        "id=3030\nwhat=told\n",
        "id=" ID "\nwhat=Told\n",
        "id=" ID "\nwhat=told",
        "about=x\nid=" ID "\nwhat=told\n",
        "a b=x\nid=" ID "\nwhat=told\n",
        "id=" ID "\nnone\nwhat=told\n",
        "id=" ID "\nmay=\nwhat=told\n",
        "id=" ID "\nmay=a\x01\nwhat=told\n",
    };

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        char raw[200];
        CHECK_EQ(write_one(bad[i], view_text("x"), NULL), SL_E_USAGE);
        (void)snprintf(raw, sizeof raw, "%s\nx", bad[i]);
        if (read_raw(raw, 4096 - SL_SALT_BYTES, NULL) != SL_E_BROKEN)
            check_that(0, bad[i], __FILE__, __LINE__);
    }
}

/* TELL-6 */
static void testimony__keeps_a_word_and_a_what_that_nobody_knows(void)
{
    static const char words[] = "id=" ID "\nweather=rain, from the west\nwhat=forecast\n";
    SL_AUTO_CLEAR(buf) b = body_of(words, "x");
    struct sl_testimony t = { 0 };

    CHECK_EQ(sl_testimony_read(sl_buf_view(&b), &t, NULL), SL_OK);
    CHECK(sl_view_is(t.fields, words));
    CHECK(sl_view_is(sl_testimony_get_field(&t, "weather"), "rain, from the west"));
}

static void testimony__refuses_another_version_by_its_number(void)
{
    SL_AUTO_CLEAR(buf) b = body_of(WORDS, "x");
    struct sl_testimony t = { 0 };
    struct sl_err err = { 0 };

    b.at[8] = 2;
    CHECK_EQ(sl_testimony_read(sl_buf_view(&b), &t, &err), SL_E_BROKEN);
    CHECK(strstr(err.text, "version 2") != NULL && t.text.len == 0);
    CHECK_EQ(sl_testimony_read(view_of(b.at, 9), &t, NULL), SL_E_BROKEN);
}

static void words__are_written_in_their_order_without_the_empty_ones(void)
{
    const struct sl_testimony_field w[] = {
        { "what", sl_view_of("sorted") },
        { "act", sl_view_of("raid") },
        { "until", { 0 } },
        { "id", sl_view_of(ID) },
    };
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SL_TESTIMONY_FIELDS_BYTES_MAX);

    CHECK_EQ(sl_testimony_encode_fields(w, 4, &out, NULL), SL_OK);
    CHECK(sl_view_is(sl_buf_view(&out), "act=raid\nid=" ID "\nwhat=sorted\n"));
}

/* FORMAT-5 */
static void example__stands_on_the_page(void)
{
    SL_AUTO_CLEAR(buf) b = body_of(WORDS, "They called my mother.");
    uint8_t sum[SL_SHA256_BYTES];
    char block[600], text[65] = "";
    int used = snprintf(block, sizeof block, "telling, %zu bytes, begins:\n", b.len);

    for (size_t at = 0; at < 96; at += 32) {
        sl_hex_encode(view_of(b.at + at, 32), text);
        used += snprintf(block + used, sizeof block - (size_t)used, "%04zx  %s\n", at, text);
    }
    sl_sha256_of(sl_buf_view(&b), sum);
    sl_hex_encode(view_of(sum, sizeof sum), text);
    (void)snprintf(block + used, sizeof block - (size_t)used, "SHA-256 of it:\n%s\n", text);
    fixed_page_holds("testimony", block);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(testimony__reads_what_it_writes),
        CASE(testimony__has_one_length_for_all_short_texts),
        CASE(testimony__refuses_what_cannot_be_seen),
        CASE(testimony__refuses_words_that_are_none),
        CASE(testimony__keeps_a_word_and_a_what_that_nobody_knows),
        CASE(testimony__refuses_another_version_by_its_number),
        CASE(words__are_written_in_their_order_without_the_empty_ones),
        CASE(example__stands_on_the_page),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
