/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The texts of keep://, each damaged in each way (docs/format/keep.md).
 */
#include "format/keep_protocol.h"

#include "check.h"

#define FOLDER "10101010101010101010101010101010"
#define NAME   "abababababababababababababababab"

static struct sl_view view(const char *text)
{
    return (struct sl_view){ (const uint8_t *)text, strlen(text) };
}

static void target__is_read_and_written_the_same(void)
{
    static const char *const good[] = { "/" FOLDER NAME,           "/1/" FOLDER,
                                        "/1/" FOLDER "/entry",     "/1/" FOLDER "/f",
                                        "/1/" FOLDER "/s",         "/1/" FOLDER "/f/after/" NAME,
                                        "/1/" FOLDER "/s/ab/" NAME };

    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        struct sl_keep_target t;
        char text[SL_KEEP_TARGET_TEXT];
        CHECK_EQ(sl_keep_target_read(view(good[i]), &t, NULL), SL_OK);
        sl_keep_target_text(&t, text);
        CHECK(strcmp(text, good[i]) == 0);
    }
}

static void target__refuses_every_other_spelling(void) /* KEEP-3 */
{
    static const char *const bad[] = {
        "",
        "/",
        "/" FOLDER,
        "/" FOLDER NAME "0",
        "1",
        "//",
        "/1",
        "/1/",
        "/2/" FOLDER,
        "/1/" FOLDER "/",
        "/1/" FOLDER "/x",
        "/1/" FOLDER "/entry/",
        "/1/" FOLDER "/f/",
        "/1/" FOLDER "/f?",
        "/1/" FOLDER "/f/after/",
        "/1/" FOLDER "x",
        "/1/" FOLDER "/f/after/" NAME "/",
        "/1/" FOLDER "/s/aB/" NAME,
        "/1/" FOLDER "/s/aa/" NAME,
        "/1/1010101010101010101010101010101G",
        "/1/" FOLDER "/t/ab/" NAME,
        "/?",
        "/1/" FOLDER "?a",
    };

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        struct sl_keep_target t = { .has_after = true };
        CHECK_EQ(sl_keep_target_read(view(bad[i]), &t, NULL), SL_E_BROKEN);
        CHECK(t.has_after);
    }
}

static void range__is_within_the_object(void) /* KEEP-9 */
{
    static const char *const bad[] = {
        "bytes=0-10", "bytes=3-2",
        "bytes=-1",   "bytes=1-",
        "0-1",        "bytes=0-1,2-3",
        "bytes=01-2", "bytes=0-1 ",
        "",           "bytes=18446744073709551616-18446744073709551617"
    };
    uint64_t from = 77, count = 77;

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        CHECK_EQ(sl_keep_range_read(view(bad[i]), 10, &from, &count, NULL), SL_E_BROKEN);
    CHECK_EQ(from, 77);
    CHECK_EQ(sl_keep_range_read(view("bytes=2-9"), 10, &from, &count, NULL), SL_OK);
    CHECK_EQ(from, 2);
    CHECK_EQ(count, 8);
}

static sl_rc add(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    (void)err;
    (void)name;
    *(uint64_t *)who += bytes;
    return SL_OK;
}

#define LINE(hex) hex " 7\n"
#define AA        "00000000000000000000000000000001"
#define BB        "00000000000000000000000000000002"

static sl_rc read_page(const char *text, bool after, uint64_t *sum, bool *more)
{
    struct sl_keep_target asked = { .kind = SL_KEEP_LIST, .has_after = after }, next;

    asked.object.kind = SL_OBJECT_ENTRY;
    asked.object.name[15] = 1; /* AA */
    return sl_keep_listing_read_page(view(text), &asked, add, sum, &next, more, NULL);
}

static void page__is_shown_whole(void)
{
    uint64_t sum = 0;
    bool more = true;

    CHECK_EQ(read_page(LINE(AA) LINE(BB) "= 2 end\n", false, &sum, &more), SL_OK);
    CHECK_EQ(sum, 14);
    CHECK(!more);
    CHECK_EQ(read_page(LINE(BB) "= 1 more\n", true, &sum, &more), SL_OK);
    CHECK(more);
    CHECK_EQ(read_page("= 0 end\n", true, &sum, &more), SL_OK);
}

static void page__cut_off_or_out_of_order_shows_nothing(void) /* KEEP-11, KEEP-12 */
{
    static const char *const bad[] = {
        "",
        LINE(AA),
        LINE(AA) LINE(BB),
        LINE(AA) "= 2 end\n",
        LINE(AA) "= 0 end\n",
        LINE(AA) "= 1 end",
        LINE(AA) "= 1 more",
        "= 0 more\n",
        LINE(AA) "= 1 end\n\n",
        LINE(BB) LINE(AA) "= 2 end\n",
        LINE(AA) LINE(AA) "= 2 end\n",
        AA " 07\n= 1 end\n",
        AA "7\n= 1 end\n",
        AA " 18446744073709551616\n= 1 end\n",
        "../../etc/passwd 7\n= 1 end\n",
        LINE(AA) "= 1 perhaps\n",
        "<html></html>",
    };
    uint64_t sum = 0;
    bool more = false;

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        CHECK_EQ(read_page(bad[i], false, &sum, &more), SL_E_BROKEN);
    CHECK_EQ(read_page(LINE(AA) "= 1 end\n", true, &sum, &more), SL_E_BROKEN); /* not behind AA */
    CHECK_EQ(sum, 0);
}

static void proof__is_that_of_the_page(void) /* KEEP-14 */
{
    static uint8_t bytes[SL_STORED_ENTRY_BYTES];
    struct sl_view pieces[] = { { bytes, 1000 }, { bytes + 1000, sizeof bytes - 1000 } };
    struct sl_keep_target t = { .kind = SL_KEEP_OBJECT };
    uint8_t nonce[SL_KEEP_NONCE_BYTES] = { 0 }, mac[SL_SHA256_BYTES], back[SL_SHA256_BYTES];
    char text[SL_KEEP_ANSWER_MAX];
    bool medium = false;

    memset(bytes, 7, sizeof bytes);
    memset(t.folder.bytes, 0x10, sizeof t.folder.bytes);
    memset(t.object.name, 0xab, sizeof t.object.name);
    t.object.kind = SL_OBJECT_ENTRY;
    sl_keep_compute_proof(nonce, &t, pieces, 2, mac);
    size_t len = sl_keep_proof_text(mac, true, text);
    CHECK_EQ(len, strlen(text));
    CHECK(strcmp(text,
                 "ff9c28d735f5e7bc18e55b803b45471ed0c2cb629f976d7511afa3e7a8a0ba28 medium\n") == 0);
    CHECK_EQ(sl_keep_proof_read(view(text), back, &medium, NULL), SL_OK);
    CHECK(medium && memcmp(mac, back, sizeof mac) == 0);
    nonce[0] = 1;
    sl_keep_compute_proof(nonce, &t, pieces, 2, back);
    CHECK(memcmp(mac, back, sizeof mac) != 0);
}

static void answers__refuse_what_they_are_not(void)
{
    static const char *const spaces[] = { "",
                                          "free \n",
                                          "free 1",
                                          "free 01\n",
                                          "free -1\n",
                                          "free 1\nx",
                                          "free 18446744073709551616\n",
                                          "ok\n" };
    static const char *const proofs[] = {
        "", "ok\n", NAME NAME "\n", NAME NAME " MEDIUM\n", NAME " medium\n", NAME NAME " medium\n\n"
    };
    uint8_t mac[SL_SHA256_BYTES];
    uint64_t bytes = 0;
    bool medium = false;

    for (size_t i = 0; i < sizeof spaces / sizeof *spaces; i++)
        CHECK_EQ(sl_keep_free_space_read(view(spaces[i]), &bytes, NULL), SL_E_BROKEN);
    for (size_t i = 0; i < sizeof proofs / sizeof *proofs; i++)
        CHECK_EQ(sl_keep_proof_read(view(proofs[i]), mac, &medium, NULL), SL_E_BROKEN);
    CHECK_EQ(sl_keep_free_space_read(view("free 18446744073709551615\n"), &bytes, NULL), SL_OK);
    CHECK(bytes == UINT64_MAX);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(target__is_read_and_written_the_same),
        CASE(target__refuses_every_other_spelling),
        CASE(range__is_within_the_object),
        CASE(page__is_shown_whole),
        CASE(page__cut_off_or_out_of_order_shows_nothing),
        CASE(proof__is_that_of_the_page),
        CASE(answers__refuse_what_they_are_not),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
