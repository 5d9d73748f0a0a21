/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A page of blinded lines and its proofs; and the worked example of docs/format/timestamps.md,
 * which a program of its own made.
 */
#include "base/hex.h"
#include "fixed_keys.h"
#include "format/testimony.h"
#include "format/timestamps.h"

#define AT_COUNT 12u
#define AT_LINES 16u
#define AT_PROOF (AT_LINES + SL_TIMESTAMP_LINES * SL_SHA256_BYTES)

static const uint8_t two[2][SL_SHA256_BYTES] = { { 1, 2, 3 }, { 0xff, 0xff } };

static struct sl_buf page_bytes(void)
{
    static struct sl_timestamp_page d;
    struct sl_buf out = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    CHECK_EQ(sl_timestamp_page_fill(two, 2, &d, NULL), SL_OK);
    d.proof_count = 2;
    d.proofs[0] = (struct sl_timestamp_proof){ SL_TIMESTAMP_RFC3161, view_text("a reply") };
    d.proofs[1] = (struct sl_timestamp_proof){ 7, view_text("of a kind to come") };
    CHECK_EQ(sl_timestamp_page_write(&d, &out, NULL), SL_OK);
    return out;
}

static void dated__reads_what_it_writes(void)
{
    static struct sl_timestamp_page d;
    SL_AUTO_CLEAR(buf) b = page_bytes();
    const uint8_t absent[SL_SHA256_BYTES] = { 9 };

    CHECK_EQ(sl_timestamp_page_read(sl_buf_view(&b), &d, NULL), SL_OK);
    CHECK(sl_timestamp_page_has_line(&d, two[0]) && sl_timestamp_page_has_line(&d, two[1]) &&
          !sl_timestamp_page_has_line(&d, absent));
    CHECK(d.proof_count == 2 && d.proofs[0].kind == SL_TIMESTAMP_RFC3161 && d.proofs[1].kind == 7);
    CHECK(sl_view_is(d.proofs[0].bytes, "a reply"));
}

/* DATED-1 */
static void dated__refuses_lines_that_do_not_rise_and_proofs_that_are_too_many(void)
{
    static struct sl_timestamp_page d;
    static uint8_t much[SL_TIMESTAMP_PROOFS_BYTES + 1];
    SL_AUTO_CLEAR(buf) b = page_bytes();
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    for (size_t len = 0; len < b.len; len += len < 32 || len + 40 > b.len ? 1 : 777)
        CHECK_EQ(sl_timestamp_page_read(view_of(b.at, len), &d, NULL), SL_E_BROKEN);
    memcpy(b.at + AT_LINES, b.at + AT_LINES + SL_SHA256_BYTES, SL_SHA256_BYTES); /* twice */
    CHECK_EQ(sl_timestamp_page_read(sl_buf_view(&b), &d, NULL), SL_E_BROKEN);
    memset(b.at + AT_LINES, 0xff, SL_SHA256_BYTES);
    CHECK_EQ(sl_timestamp_page_read(sl_buf_view(&b), &d, NULL), SL_E_BROKEN);
    memset(b.at + AT_LINES, 0, SL_SHA256_BYTES);
    CHECK_EQ(sl_timestamp_page_read(sl_buf_view(&b), &d, NULL), SL_OK);
    b.at[AT_COUNT] = SL_TIMESTAMP_PROOFS_MAX + 1;
    CHECK_EQ(sl_timestamp_page_read(sl_buf_view(&b), &d, NULL), SL_E_BROKEN);
    b.at[AT_COUNT] = 2;
    b.at[AT_PROOF + 3] = 0xff; /* the first proof's length */
    CHECK_EQ(sl_timestamp_page_read(sl_buf_view(&b), &d, NULL), SL_E_BROKEN);

    CHECK_EQ(sl_timestamp_page_fill(two, 2, &d, NULL), SL_OK);
    d.proof_count = 1;
    d.proofs[0].bytes = view_of(much, sizeof much);
    CHECK_EQ(sl_timestamp_page_write(&d, &out, NULL), SL_E_USAGE);
    CHECK_EQ(out.len, 0);
}

/* DATED-4: always as many, and no two pages have a drawn line in common. */
static void dated__fills_up_with_lines_that_stand_for_nothing(void)
{
    static struct sl_timestamp_page a, b;
    static uint8_t same[2][SL_SHA256_BYTES];
    unsigned common = 0;

    CHECK_EQ(sl_timestamp_page_fill(two, 2, &a, NULL), SL_OK);
    CHECK_EQ(sl_timestamp_page_fill(two, 2, &b, NULL), SL_OK);
    for (size_t i = 0; i < SL_TIMESTAMP_LINES; i++)
        common += sl_timestamp_page_has_line(&b, a.lines[i]) ? 1 : 0;
    CHECK_EQ(common, 2);
    CHECK_EQ(sl_timestamp_page_fill(two, SL_TIMESTAMP_LINES + 1, &a, NULL), SL_E_USAGE);
    CHECK_EQ(sl_timestamp_page_fill((const uint8_t(*)[SL_SHA256_BYTES])same, 2, &a, NULL),
             SL_E_USAGE);
}

/* DATED-1: what authorities sign. */
static void page__is_its_lines_in_small_hex(void)
{
    static struct sl_timestamp_page d;
    static uint8_t page[SL_TIMESTAMP_PAGE_BYTES];
    char first[2 * SL_SHA256_BYTES + 1] = "";

    CHECK_EQ(sizeof page, 16640);
    CHECK_EQ(sl_timestamp_page_fill(NULL, 0, &d, NULL), SL_OK);
    sl_timestamp_page_text(&d, page);
    sl_hex_encode(view_of(d.lines[0], SL_SHA256_BYTES), first);
    CHECK(memcmp(page, first, 64) == 0 && page[64] == '\n' && page[sizeof page - 1] == '\n');
}

static void is_hex(const uint8_t bytes[SL_SHA256_BYTES], const char *want)
{
    char text[2 * SL_SHA256_BYTES + 1] = "";

    sl_hex_encode(view_of(bytes, SL_SHA256_BYTES), text);
    check_that(strcmp(text, want) == 0, want, __FILE__, __LINE__);
    fixed_page_holds("timestamps", want);
}

/* DATED-2, DATED-3: made by a program in Python from the page alone. */
static void lines__are_those_of_the_worked_example(void)
{
    static const char words[] = "id=30303030303030303030303030303030\nwhat=told\n";
    static const char entry[] = "075f51b02edec4158250277ed24332ed9a1ae5a8f5a31315b179347851b5488a";
    const struct sl_testimony t = { sl_view_of(words), sl_view_of("They called my mother.") };
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    uint8_t id[SL_SHA256_BYTES], key[32], salt[SL_SHA256_BYTES], line[SL_SHA256_BYTES];

    CHECK(sl_hex_decode(view_text(entry), id, sizeof id));
    CHECK_EQ(sl_testimony_write(&t, &body, NULL), SL_OK);
    memset(key, 5, sizeof key);
    sl_timestamp_derive_salt(view_of(key, sizeof key), id, salt);
    sl_timestamp_hash_line(salt, view_of(id, sizeof id), line);
    is_hex(salt, "7458a6cdc629fa9dfb31bd7d6569fb9288838710f0124a9720e3a768cf1b15b1");
    is_hex(line, "70d0c4494bd733fed8f372162e941304ff4f0d095d7f5a3c5c7aa9e336edacce");
    memset(key, 6, sizeof key);
    sl_timestamp_derive_salt(view_of(key, sizeof key), id, salt);
    sl_timestamp_hash_line(salt, sl_buf_view(&body), line);
    is_hex(salt, "a80854b2659a36f61ea7db197ce2256963c80a16f34192a701164c3f94146348");
    is_hex(line, "92bcdf46f88046628d60bbc353621cd3a7ab1ca2eb9bd87424e0fa09d6b7af88");
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(dated__reads_what_it_writes),
        CASE(dated__refuses_lines_that_do_not_rise_and_proofs_that_are_too_many),
        CASE(dated__fills_up_with_lines_that_stand_for_nothing),
        CASE(page__is_its_lines_in_small_hex),
        CASE(lines__are_those_of_the_worked_example),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
