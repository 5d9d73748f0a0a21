/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Digests against other people's tools, patterns against git, and what a book makes of renames.
 */
#include "card/digests.h"

#include "check.h"
#include "crypto/secret.h"
#include "fake/spill.h"
#include "mhl/ignore.h"
#include "mhl/index.h"
#include "mhl/text.h"

static struct sl_view view(const char *s)
{
    return (struct sl_view){ (const uint8_t *)s, strlen(s) };
}

/* Of "first", made by Debian's md5sum, sha1sum, sha256sum and xxhsum; C4 by Python's hashlib. */
static const char *const OF_FIRST[] = {
    [SL_HASH_C4] =
        ("c43ZGrK1Cn1CtKUJpzx9pdrDYWw51GimwKUchpzTAfZZ5dheefGzwTuzWoh2zXdZkrXdZzwR4kTdHFs"
         "v55EsLLaryr"),
    [SL_HASH_MD5] = "8b04d5e3775d298e78455efc5ca404d5",
    [SL_HASH_SHA1] = "e0996a37c13d44c3b06074939d43fa3759bd32c1",
    [SL_HASH_XXH128] = "c9cbc8166703d7b011d9552b2b5188a5",
    [SL_HASH_XXH3] = "370f0f1c16b0aa53",
    [SL_HASH_XXH64] = "cc98257fe4be8f5a",
    [SL_HASH_SHA256] = "a7937b64b8caa58f03721bb6bacf5c78cb235febe0e70b1b84cd99541461a08e",
};

static void digests__are_those_of_other_tools(void)
{
    SL_AUTO_FREE(digest_set) *set = NULL;
    struct sl_digests d;

    CHECK_EQ(sl_digest_set_new(&set, NULL), SL_OK);
    for (int again = 0; again < 2; again++) {
        CHECK_EQ(sl_digest_set_start(set, SL_HASH_ALL, NULL), SL_OK);
        sl_digest_set_update(set, view("fi"));
        sl_digest_set_update(set, view("rst"));
        sl_digest_set_finish(set, &d);
        CHECK_EQ(d.present, SL_HASH_ALL);
        for (int k = 0; k < SL_HASH_COUNT; k++) {
            char text[SL_MHL_DIGEST_TEXT_SIZE];
            uint8_t back[SL_HASH_BYTES_MAX];
            enum sl_digest_kind kind = SL_HASH_COUNT;
            bool good = false;
            if (k == SL_HASH_XXH32) /* its text is a number */
                continue;
            sl_mhl_format_digest((enum sl_digest_kind)k, d.at[k], text);
            if (strcmp(text, OF_FIRST[k]) != 0)
                printf("# %s: %s\n", sl_mhl_hash_name((enum sl_digest_kind)k), text);
            CHECK(strcmp(text, OF_FIRST[k]) == 0);
            CHECK(sl_mhl_parse_digest(sl_mhl_hash_name((enum sl_digest_kind)k), view(text), &kind,
                                      &good, back));
            CHECK(good && (int)kind == k && memcmp(back, d.at[k], sl_digest_kind_bytes(kind)) == 0);
        }
    }
}

static void digests__of_classic_lists_are_read(void)
{
    uint8_t big[64], little[64], decimal[64], turned[8];
    enum sl_digest_kind kind;
    bool good = false;

    CHECK(sl_mhl_parse_digest("xxhash64be", view("0EA03b369a463d9d"), &kind, &good, big) && good);
    CHECK(sl_mhl_parse_digest("xxhash64", view("9d3d469a363ba00e"), &kind, &good, little) && good);
    sl_mhl_reverse_xxh64(little, turned);
    CHECK(kind == SL_HASH_XXH64 && memcmp(big, turned, 8) == 0);
    CHECK(sl_mhl_parse_digest("xxhash", view("4294967295"), &kind, &good, decimal) && good);
    CHECK(kind == SL_HASH_XXH32 && memcmp(decimal, "\xff\xff\xff\xff", 4) == 0);
    CHECK(sl_mhl_parse_digest("xxhash", view("4294967296"), &kind, &good, decimal) && !good);
    CHECK(sl_mhl_parse_digest("c4", view("c4zz"), &kind, &good, big) && !good);
    CHECK(!sl_mhl_parse_digest("crc32", view("00"), &kind, &good, big));
}

static void digests__may_lack_the_zeroes_in_front(void)
{
    static const struct {
        const char *element, *text;
        bool good;
    } table[] = {
        { "xxhash64be", "ea03b369a463d9d", true },
        { "xxh64", "ea03b369a463d9d", true },
        { "xxhash64", "ea03b369a463d9d", true },
        { "xxh64", "00ea03b369a463d9d", false },
        { "xxh64", "9a463d9d", false },
        /* an XXH32 */ { "xxh64", "", false },
        { "md5", "4d5e3775d298e78455efc5ca404d5", true },
        { "md5", "78455efc5ca404d5", false },
    };

    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        uint8_t digest[SL_HASH_BYTES_MAX];
        enum sl_digest_kind kind;
        bool good = !table[i].good;
        CHECK(sl_mhl_parse_digest(table[i].element, view(table[i].text), &kind, &good, digest));
        if (good != table[i].good)
            printf("# %s '%s'\n", table[i].element, table[i].text);
        CHECK_EQ(good, table[i].good);
        if (good)
            CHECK_EQ(digest[0], kind == SL_HASH_MD5 ? 0 : 0x0e);
    }
}

static void dates__are_utc(void)
{
    char text[SL_MHL_DATE_TEXT_SIZE];

    CHECK(sl_mhl_format_date(1579166100, text) && strcmp(text, "2020-01-16T09:15:00+00:00") == 0);
    CHECK(sl_mhl_format_file_name_date(1579166100, text) &&
          strcmp(text, "2020-01-16_091500Z") == 0);
    CHECK(!sl_mhl_format_date(INT64_MAX, text) && !sl_mhl_format_date(-99999999999, text));
}

/* As git check-ignore has it. */
static void ignore__matches_as_git_does(void)
{
    static const struct {
        const char *pattern, *path;
        bool folder, out;
    } table[] = {
        { "*.tmp", "a/b.tmp", false, true },
        { "*.tmp", "b.tmpx", false, false },
        { "/top", "top", false, true },
        { "/top", "a/top", false, false },
        { "a/b", "a/b", false, true },
        { "a/b", "c/a/b", false, false },
        { "cache/", "cache", false, false },
        { "cache/", "x/cache", true, true },
        { "cache/", "x/cache/file", false, true },
        { "**/b", "b", false, true },
        { "**/b", "a/c/b", false, true },
        { "**/b", "xb", false, false },
        { "a/**/b", "a/b", false, true },
        { "a/**/b", "a/x/y/b", false, true },
        { "a/**/b", "a/xb", false, false },
        { "a/**", "a/x/y", false, true },
        { "a/**", "a", true, false },
        { "a?c", "abc", false, true },
        { "/a?c", "a/c", false, false },
        { "[a-c]x", "bx", false, true },
        { "[!a-c]x", "bx", false, false },
        { "\\#x", "#x", false, true },
        { "#x", "#x", false, false },
        { "x  ", "x", false, true },
        { "x\\ ", "x ", false, true },
        { "", "x", false, false },
        { "[", "[", false, true },
        { "nothing", "a/.DS_Store", false, true },
        { "nothing", "a/ascmhl/0001.mhl", false, true },
    };

    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        struct sl_mhl_ignore set = sl_mhl_ignore_make_empty();
        CHECK_EQ(sl_mhl_ignore_add_pattern(&set, view(table[i].pattern), NULL), SL_OK);
        if (sl_mhl_ignore_matches(&set, view(table[i].path), table[i].folder) != table[i].out)
            printf("# %zu: '%s' on '%s'\n", i, table[i].pattern, table[i].path);
        CHECK_EQ(sl_mhl_ignore_matches(&set, view(table[i].path), table[i].folder), table[i].out);
        sl_mhl_ignore_clear(&set);
    }
}

static void ignore__takes_back_and_only_grows(void)
{
    struct sl_mhl_ignore set = sl_mhl_ignore_make_empty();

    for (int twice = 0; twice < 2; twice++) {
        CHECK_EQ(sl_mhl_ignore_add_pattern(&set, view("*.wav"), NULL), SL_OK);
        CHECK_EQ(sl_mhl_ignore_add_pattern(&set, view("!keep.wav"), NULL), SL_OK);
    }
    CHECK_EQ(set.count, 2);
    CHECK(sl_mhl_ignore_matches(&set, view("a.wav"), false));
    CHECK(!sl_mhl_ignore_matches(&set, view("keep.wav"), false));
    for (unsigned i = 2; i < SL_MHL_PATTERNS_MAX; i++) {
        char text[16];
        (void)snprintf(text, sizeof text, "%u", i);
        CHECK_EQ(sl_mhl_ignore_add_pattern(&set, view(text), NULL), SL_OK);
    }
    CHECK_EQ(sl_mhl_ignore_add_pattern(&set, view("one more"), NULL), SL_E_BROKEN);
    sl_mhl_ignore_clear(&set);
}

static struct sl_pager pager = { .spill = &SPILL, .max_cached = 1 };

static void learn(struct sl_mhl_index *b, const char *path, const char *previous, uint8_t md5,
                  enum sl_mhl_action action)
{
    struct sl_mhl_record r = { .path = view(path), .previous = view(previous) };

    r.digests.present = SL_HASH_BIT(SL_HASH_MD5);
    r.digests.at[SL_HASH_MD5][0] = md5;
    r.action[SL_HASH_MD5] = action;
    CHECK_EQ(sl_mhl_index_add_record(b, &r, NULL), SL_OK);
}

static void list_begins(struct sl_mhl_index *b, const char *name, uint32_t generation)
{
    CHECK_EQ(sl_mhl_index_begin_manifest(b, view(name), generation, NULL), SL_OK);
}

/* "": a file with this MD5 agrees with all that is said; the list that it disagrees with; "?":
 * nothing is said; "-": of no such file. */
static const char *judged(struct sl_mhl_index *b, const char *path, uint8_t md5)
{
    static struct sl_mhl_comparison c;
    struct sl_mhl_entry e;
    struct sl_digests now = { .present = SL_HASH_BIT(SL_HASH_MD5) };

    now.at[SL_HASH_MD5][0] = md5;
    if (sl_mhl_index_find(b, view(path), &e) == NULL)
        return "-";
    c = sl_mhl_index_compare_entry(b, &e, &now, NULL);
    return c.differs ? c.manifest : c.same ? "" : "?";
}

static bool judges(struct sl_mhl_index *b, const char *path, uint8_t md5, const char *want)
{
    const char *is = judged(b, path, md5);

    if (strcmp(is, want) != 0)
        printf("# %s: '%s', not '%s'\n", path, is, want);
    return strcmp(is, want) == 0;
}

static void book__names_a_list_that_disagrees_whichever_came_first(void)
{
    static const uint8_t key[SL_SIPHASH_KEY_BYTES];
    struct sl_mhl_index b = sl_mhl_index_new(&pager, key);

    list_begins(&b, "1", 1);
    learn(&b, "a", "", 1, SL_MHL_ORIGINAL);
    learn(&b, "f", "", 3, SL_MHL_FAILED);
    CHECK(judges(&b, "a", 1, ""));
    for (uint8_t i = 2; i < 5; i++) { /* of many words two are kept */
        list_begins(&b, i == 2 ? "2" : "more", i);
        learn(&b, "a", "", i, SL_MHL_VERIFIED);
        learn(&b, "a", "", 9, SL_MHL_FAILED); /* no reference */
        CHECK(judges(&b, "a", 1, "2"));
        CHECK(judges(&b, "a", 2, "1"));
        CHECK(judges(&b, "a", i, "1"));
    }
    CHECK(judges(&b, "f", 3, "?"));
    CHECK(judges(&b, "nobody", 0, "-"));
    sl_mhl_index_clear(&b);
}

static void book__follows_names_that_change_places(void)
{
    static const uint8_t key[SL_SIPHASH_KEY_BYTES];
    struct sl_mhl_index b = sl_mhl_index_new(&pager, key);

    list_begins(&b, "1", 1);
    learn(&b, "a", "", 1, SL_MHL_ORIGINAL);
    learn(&b, "b", "", 2, SL_MHL_ORIGINAL);
    CHECK_EQ(sl_mhl_index_apply_file_renames(&b, NULL), SL_OK);
    list_begins(&b, "2", 2);
    learn(&b, "b", "a", 1, SL_MHL_VERIFIED);
    learn(&b, "a", "b", 2, SL_MHL_ORIGINAL);
    learn(&b, "c", "gone", 3, SL_MHL_ORIGINAL);
    CHECK_EQ(sl_mhl_index_apply_file_renames(&b, NULL), SL_OK);
    CHECK(judges(&b, "a", 2, ""));
    CHECK(judges(&b, "b", 1, ""));
    CHECK(judges(&b, "c", 3, ""));
    list_begins(&b, "3", 3);
    learn(&b, "d", "c", 9, SL_MHL_ORIGINAL);
    CHECK_EQ(sl_mhl_index_apply_file_renames(&b, NULL), SL_OK);
    CHECK(judges(&b, "c", 3, "-"));
    CHECK(judges(&b, "d", 3, "3")); /* a new name makes no other bytes good */
    CHECK(judges(&b, "d", 9, "2"));
    sl_mhl_index_clear(&b);
}

/* In one generation a file gets another name and a new one takes the old, in either order. */
static void book__knows_a_new_file_under_an_old_name(void)
{
    static const uint8_t key[SL_SIPHASH_KEY_BYTES];

    for (int late = 0; late < 2; late++) {
        for (uint8_t fresh = 1; fresh < 3; fresh++) { /* 1: it is a copy of the first */
            struct sl_mhl_index b = sl_mhl_index_new(&pager, key);
            list_begins(&b, "1", 1);
            learn(&b, "a", "", 1, SL_MHL_ORIGINAL);
            CHECK_EQ(sl_mhl_index_apply_file_renames(&b, NULL), SL_OK);
            list_begins(&b, "2", 2);
            if (late)
                learn(&b, "b", "a", 1, SL_MHL_VERIFIED);
            learn(&b, "a", "", fresh, SL_MHL_ORIGINAL);
            if (!late)
                learn(&b, "b", "a", 1, SL_MHL_VERIFIED);
            CHECK_EQ(sl_mhl_index_apply_file_renames(&b, NULL), SL_OK);
            CHECK(judges(&b, "a", fresh, ""));
            CHECK(judges(&b, "b", 1, ""));
            sl_mhl_index_clear(&b);
        }
    }
}

static void learn_size(struct sl_mhl_index *b, const char *path, uint64_t size)
{
    const struct sl_mhl_record r = { .path = view(path), .has_size = true, .size = size };

    CHECK_EQ(sl_mhl_index_add_record(b, &r, NULL), SL_OK);
}

/* The clips of a card in frames all have one size: it says nothing of whose bytes they are. */
static void book__knows_a_new_file_by_its_size_alone(void)
{
    static const uint8_t key[SL_SIPHASH_KEY_BYTES];
    const struct sl_digests now = { 0 };
    const uint64_t other = 6;

    for (int copied = 0; copied < 2; copied++) {
        struct sl_mhl_index b = sl_mhl_index_new(&pager, key);
        list_begins(&b, "1", 1);
        learn(&b, "a", "", 1, SL_MHL_ORIGINAL);
        learn_size(&b, "a", 5);
        CHECK_EQ(sl_mhl_index_apply_file_renames(&b, NULL), SL_OK);
        list_begins(&b, "2", 2);
        learn_size(&b, "a", 5);
        if (copied)
            learn(&b, "a", "", 1, SL_MHL_ORIGINAL);
        learn(&b, "b", "a", 1, SL_MHL_VERIFIED);
        CHECK_EQ(sl_mhl_index_apply_file_renames(&b, NULL), SL_OK);
        CHECK(judges(&b, "a", 2, copied ? "1" : "?"));
        CHECK(judges(&b, "b", 1, ""));
        CHECK(judges(&b, "b", 2, "1"));
        struct sl_mhl_entry a;
        CHECK(sl_mhl_index_find(&b, view("a"), &a) != NULL &&
              sl_mhl_index_compare_entry(&b, &a, &now, &other).differs);
        sl_mhl_index_clear(&b);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(digests__are_those_of_other_tools),
        CASE(digests__of_classic_lists_are_read),
        CASE(digests__may_lack_the_zeroes_in_front),
        CASE(dates__are_utc),
        CASE(ignore__matches_as_git_does),
        CASE(ignore__takes_back_and_only_grows),
        CASE(book__names_a_list_that_disagrees_whichever_came_first),
        CASE(book__follows_names_that_change_places),
        CASE(book__knows_a_new_file_under_an_old_name),
        CASE(book__knows_a_new_file_by_its_size_alone),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
