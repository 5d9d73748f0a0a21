/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The three texts of a joint letter, and names that may be one person (docs/format/joint.md).
 */
#include "signing/joint_letter.h"

#include "signing/duplicate_names.h"
#include "signing/sample_signers.h"

#define ROOM (64u << 10)

static struct sl_age_identity *locker_key(void)
{
    struct sl_age_identity *key = NULL;
    uint8_t scalar[SL_AGE_X25519_BYTES];

    memset(scalar, 6, sizeof scalar);
    if (sl_age_identity_from_bytes(view_of(scalar, sizeof scalar), &key, NULL) != SL_OK)
        abort();
    return key;
}

static struct sl_joint_promise promise_of(unsigned names)
{
    SL_AUTO_FREE(age_identity) *key = locker_key();
    struct sl_joint_promise p = { .min_names = names };

    sl_age_identity_to_recipient(key, &p.recipient);
    return p;
}

static struct sl_joint_name name_of(const char *name, const char *reach)
{
    return (struct sl_joint_name){ .name = view_text(name), .contact = view_text(reach) };
}

/* ---- LETTER-1 ---- */

static void promise__is_read_as_it_was_written_for_every_number(void)
{
    struct sl_joint_promise p = promise_of(0), back = { 0 };

    for (p.min_names = 0; p.min_names <= SL_JOINT_PROMISE_MAX + 1; p.min_names++) {
        SL_AUTO_CLEAR(buf) letter = sl_buf_upto(ROOM);
        bool can = p.min_names >= 2 && p.min_names <= 1000;
        CHECK_EQ(sl_buf_put(&letter, view_text(SPEAKERS_LETTER), NULL), SL_OK);
        CHECK_EQ(sl_joint_promise_write(&p, &letter, NULL), can ? SL_OK : SL_E_USAGE);
        CHECK_EQ(sl_joint_promise_read(sl_buf_view(&letter), &back), can);
        CHECK(!can || (back.min_names == p.min_names &&
                       sl_constant_time_equal(&back.recipient, &p.recipient, sizeof p.recipient)));
        CHECK_EQ(sl_joint_promise_find_line(sl_buf_view(&letter)), can ? 4 : 0);
    }
}

static void promise__is_the_last_line_in_one_spelling(void)
{
    static const char *const others[][2] = {
        { "# printed with 050 names or more: ", "\n" },
        { "# printed with 1 names or more: ", "\n" },
        { "# printed with 4294967346 names or more: ", "\n" },
        { " # printed with 50 names or more: ", "\n" },
        { "# printed with 50 names or more: ", "" },
        { "# printed with 50 names or more: ", " \n" },
        { "# printed with 50 names or more: ", "q\n" },
        { "# printed with 50 names or more: ", "\n\n" },
        { "# printed with 50 names or more: ", "\nP.S.\n" },
    };
    struct sl_joint_promise p = promise_of(77);
    char to[SL_AGE_RECIPIENT_TEXT], text[256];

    sl_age_recipient_to_text(&p.recipient, to);
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        (void)snprintf(text, sizeof text, "Dear all.\n%s%s%s", others[i][0], to, others[i][1]);
        CHECK(!sl_joint_promise_read(view_text(text), &p));
    }
    CHECK(!sl_joint_promise_read((struct sl_view){ 0 }, &p));
    CHECK_EQ(p.min_names, 77);
}

/* ---- LETTER-2, LETTER-5 ---- */

static void name__has_one_size_in_three_scripts_at_every_length(void)
{
    static const char *const letters[] = { "a", "ش", "映" };
    const struct sl_joint_promise p = promise_of(50);
    uint8_t plain[SL_JOINT_PLAIN_BYTES];

    for (size_t script = 0; script < 3; script++) {
        char name[SL_JOINT_NAME_MAX + 4] = "";
        const size_t step = strlen(letters[script]);
        for (size_t len = step; len <= SL_JOINT_NAME_MAX + step; len += step) {
            SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(ROOM);
            memcpy(name + len - step, letters[script], step);
            struct sl_joint_name n = name_of(name, "Signal"), back = { 0 };
            CHECK_EQ(sl_joint_signer_write(&n, plain), len <= SL_JOINT_NAME_MAX);
            if (len > SL_JOINT_NAME_MAX)
                continue;
            CHECK_EQ(sl_age_encrypt(&p.recipient, 1, view_of(plain, sizeof plain), &sealed, NULL),
                     SL_OK);
            CHECK_EQ(sealed.len, 2248);
            CHECK(sl_joint_signer_read(view_of(plain, sizeof plain), &back));
            CHECK(sl_view_is(back.name, name) && sl_view_is(back.contact, "Signal"));
        }
    }
}

static void name__is_plain_text_that_no_list_misreads(void)
{
    static const char *const signs[] = { "# names: 9", "Ana\nBo", "Ana\033[2J", " Ana",     "Ana ",
                                         "A\\na",      "A\xffna", "Ana\tBo",    "A\u200fna" };
    char reach[SL_JOINT_CONTACT_MAX + 2] = "";

    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
        CHECK_EQ(sl_joint_validate_name(view_text(signs[i])), SL_JOINT_BAD_CHARACTER);
    CHECK_EQ(sl_joint_validate_name(view_of("A\0na", 4)), SL_JOINT_BAD_CHARACTER);
    CHECK_EQ(sl_joint_validate_name(view_text("")), SL_JOINT_EMPTY);
    CHECK_EQ(sl_joint_validate_name(view_text("حسن\u200cزاده, editor (O'Neil)")), SL_JOINT_VALID);
    memset(reach, '#', SL_JOINT_CONTACT_MAX);
    CHECK_EQ(sl_joint_validate_contact(view_text(reach)), SL_JOINT_VALID);
    reach[SL_JOINT_CONTACT_MAX] = '#';
    CHECK_EQ(sl_joint_validate_contact(view_text(reach)), SL_JOINT_TOO_LONG);
}

static void name__with_anything_behind_it_is_none(void)
{
    struct sl_joint_name n = name_of("Ana", "Bo knows"), back;
    uint8_t plain[SL_JOINT_PLAIN_BYTES + 1] = { 0 };

    CHECK(sl_joint_signer_write(&n, plain));
    CHECK(!sl_joint_signer_read(view_of(plain, SL_JOINT_PLAIN_BYTES - 1), &back));
    CHECK(!sl_joint_signer_read(view_of(plain, SL_JOINT_PLAIN_BYTES + 1), &back));
    for (size_t at = strlen("Ana\nBo knows\n"); at < SL_JOINT_PLAIN_BYTES; at++) {
        plain[at] ^= 0x40;
        CHECK(!sl_joint_signer_read(view_of(plain, SL_JOINT_PLAIN_BYTES), &back));
        plain[at] ^= 0x40;
    }
}

/* ---- LETTER-3, LETTER-9 ---- */

static void list__is_never_written_beneath_the_number(void)
{
    char texts[51][16];
    struct sl_view names[51];

    for (unsigned came = 49; came <= 51; came++)
        for (unsigned struck = 0; struck <= came; struck++) {
            SL_AUTO_CLEAR(buf) text = sl_buf_upto(ROOM);
            struct sl_joint_list l = { .name_count = came - struck, .promised = 50 }, back = { 0 };
            for (unsigned i = 0; i < l.name_count; i++) {
                (void)snprintf(texts[i], sizeof texts[i], "%s %u", i % 2 ? "Ana" : "شب", 99 - i);
                names[i] = view_text(texts[i]);
            }
            bool enough = came - struck >= 50;
            CHECK_EQ(sl_joint_list_write(&l, names, &text, NULL), enough ? SL_OK : SL_E_REFUSED);
            CHECK_EQ(text.len > 0, enough);
            CHECK_EQ(sl_joint_list_read(sl_buf_view(&text), &back, NULL),
                     enough ? SL_OK : SL_E_MISSING);
            CHECK_EQ(back.name_count, enough ? l.name_count : 0);
        }
}

static void list__that_was_changed_by_hand_is_refused(void)
{
    static const struct {
        const char *numbers, *names;
        sl_rc is;
    } lists[] = {
        { "2, promised: 2", "Ana\nAna (2)\n", SL_OK },
        { "2, promised: 2", "Ana\nAnna\n", SL_OK },
        { "2, promised: 2", "Ana\nAna\n", SL_E_REFUSED },
        { "3, promised: 2", "ANA\nAl\nAna.\n", SL_E_REFUSED },
        { "2, promised: 2", "Ana\nAna\u200d\n", SL_E_REFUSED },
        { "2, promised: 2", "Ana\n\u0410na\n", SL_E_REFUSED }, /* Cyrillic */
        { "2, promised: 2", "-\nAna\n", SL_E_REFUSED },
        { "2, promised: 2", "Ana\n\u00a0\n", SL_E_REFUSED },
        { "2, promised: 2", "Ana\n\u2800\n", SL_E_REFUSED },
        { "2, promised: 2", "Ana\n", SL_E_REFUSED },
        { "2, promised: 2", "Ana\nBo\nCy\n", SL_E_REFUSED },
        { "2, promised: 2", "Bo\nAna\n", SL_E_REFUSED },
        { "2, promised: 2", "\nAna\n", SL_E_REFUSED },
        { "2, promised: 2", "Ana\nBo", SL_E_REFUSED },
        { "2, promised: 3", "Ana\nBo\n", SL_E_REFUSED },
        { "02, promised: 2", "Ana\nBo\n", SL_E_MISSING },
    };
    struct sl_joint_list l;
    char text[256];

    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        (void)snprintf(text, sizeof text, "# names: %s, letter: %064d\n%s", lists[i].numbers, 0,
                       lists[i].names);
        CHECK_EQ(sl_joint_list_read(view_text(text), &l, NULL), lists[i].is);
    }
}

static void list__numbers_two_people_with_one_name(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(ROOM);
    struct sl_view names[] = { view_text("Ana"), view_text("Ana !a"), view_text("Ana"),
                               view_text("ana") };
    struct sl_joint_list l = { .name_count = 4, .promised = 4 };

    CHECK_EQ(sl_joint_list_write(&l, names, &text, NULL), SL_OK);
    CHECK_EQ(sl_joint_list_read(sl_buf_view(&text), &l, NULL), SL_OK);
    struct sl_view lines = sl_buf_view(&text);
    (void)sl_view_until(&lines, '\n');
    CHECK(sl_view_is(lines, "Ana\nAna !a\nAna (2)\nana (3)\n"));
}

/* ---- LETTER-8 ---- */

static void twins__are_found_by_name_number_or_address(void)
{
    static const struct {
        const char *one[2], *other[2];
        bool twins;
    } pairs[] = {
        { { "Mohammad Karimi", "a" }, { "mohamad KARIMI", "b" }, true },
        { { "Ali Reza Nouri", "a" }, { "Alireza Nouri", "b" }, true },
        { { "Léa Martin", "a" }, { "Martin, Lea", "b" }, true },
        { { "علي كريمي", "a" }, { "علی کریمی", "b" }, true },
        { { "آرش حسن\u200cزاده", "a" }, { "ارش حسن زاده", "b" }, true },
        { { "Sara", "Signal +98 912 000-1122" }, { "سارا", "۰۹۱۲۰۰۰۱۱۲۲ واتساپ" }, true },
        { { "Sara", "mail: <Sara@example.org>" }, { "Сара", "sara@example.org" }, true },
        { { "Sara", "Telegram @sara_k" }, { "سارا", "تلگرام @Sara_K" }, true },
        { { "Sara", "https://chat.example/sara" }, { "Omid", "https://chat.example/sara" }, true },
        { { "Sara", "HTTP://www.Chat.example/Sara/" },
          { "Omid", "write to chat.example/sara." },
          true },
        { { "Sara", "Telegram:t.me/sara_k" }, { "Omid", "تلگرام @Sara_K" }, true },
        { { "Sara", "https://telegram.me/sara_k" }, { "Omid", "«t.me/sara_k»،" }, true },
        { { "Sara", "تلگرام sara_k@" }, { "Omid", "@sara_k" }, true },
        { { "Sara", "social.example/@sara?igsh=a1" },
          { "Omid", "social.example/@sara?utm_source=qr" },
          true },
        { { "Sara", "chat.example/سارا" },
          { "Omid", "chat.example/%D8%B3%D8%A7%D8%B1%D8%A7" },
          true },
        { { "Sara", "https://sara.example/" }, { "Omid", "sara.example" }, true },
        { { "Sara", "mailto:sara@example.org" },
          { "Omid", "a@example.org or sara@example.org." },
          true },
        { { "Sara", "wa.me/989120001122" }, { "Omid", "٠٩١٢\u00a0٠٠٠\u200e١١٢٢" }, true },
        { { "Sara", "021 555 0000, 0912 000 1122" }, { "Omid", "+98 912 000 1122" }, true },
        { { "Sara", "+216 20 123 456" }, { "Omid", "20 123 456" }, true },
        { { "Sara", "https://chat.example/sara" }, { "Omid", "https://chat.example/omid" }, false },
        { { "Sara", "chat.example/sara" }, { "Omid", "other.example/sara" }, false },
        { { "Sara", "chat.example/سارا" }, { "Omid", "chat.example/امید" }, false },
        { { "Sara", "chat.example/u?id=1" }, { "Omid", "chat.example/u?id=2" }, false },
        { { "Sara", "https://signal.me/#eu/abc" }, { "Omid", "https://signal.me/#eu/abd" }, false },
        { { "Sara", "@sara:chat.example" }, { "Omid", "@omid:chat.example" }, false },
        { { "Sara", "after 6 p.m. or 18.30" }, { "Omid", "after 6 p.m. or 18.30" }, false },
        { { "Sara", "ask Ana" }, { "Omid", "ask Ana" }, false },
        { { "Sara", "after 18 @ home" }, { "Omid", "after 18 @ work" }, false },
        { { "Sara", "+98 912 000 1122" }, { "Omid", "+98 912 000 1123" }, false },
        { { "Amir", "a" }, { "Mira", "b" }, false },
        { { "Editor 1", "a" }, { "Editor 11", "b" }, false },
        { { "...", "a" }, { "!!!", "b" }, false },
    };

    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        const struct sl_joint_name one = name_of(pairs[i].one[0], pairs[i].one[1]);
        const struct sl_joint_name other = name_of(pairs[i].other[0], pairs[i].other[1]);
        struct sl_duplicate_traits a, b;
        sl_duplicate_traits_from_signer(&one, &a);
        sl_duplicate_traits_from_signer(&other, &b);
        if (sl_duplicate_traits_match(&a, &b) != pairs[i].twins)
            printf("# %s (%s), %s\n", pairs[i].one[0], pairs[i].one[1], pairs[i].other[0]);
        CHECK_EQ(sl_duplicate_traits_match(&a, &b), pairs[i].twins);
    }
}

/* ---- the page ---- */

static bool stands_on_the_page(struct sl_view text)
{
    static char page[ROOM];
    const char *source = getenv("SL_SOURCE");
    char path[4200];

    (void)snprintf(path, sizeof path, "%s/docs/format/joint.md", source != NULL ? source : ".");
    FILE *f = fopen(path, "r");
    if (f == NULL)
        return false;
    size_t len = fread(page, 1, sizeof page, f);
    (void)fclose(f);
    if (memmem(page, len, text.at, text.len) != NULL)
        return true;
    printf("# not on the page: %.*s\n", (int)text.len, (const char *)text.at);
    return false;
}

static void joint__has_its_worked_example(void) /* FORMAT-5 */
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(ROOM), list = sl_buf_upto(ROOM);
    const struct sl_joint_promise p = promise_of(2);
    struct sl_joint_name n = name_of("Ana", "ask Bo");
    struct sl_joint_list l = { .name_count = 2, .promised = 2 };
    struct sl_view names[] = { view_text("Cy"), n.name };
    uint8_t plain[SL_JOINT_PLAIN_BYTES];

    CHECK_EQ(sl_buf_put(&letter, view_text("A letter.\n\n"), NULL), SL_OK);
    CHECK_EQ(sl_joint_promise_write(&p, &letter, NULL), SL_OK);
    CHECK(stands_on_the_page(sl_buf_view(&letter)));
    sl_sha256_of(sl_buf_view(&letter), n.letter_hash);
    CHECK(sl_joint_signer_write(&n, plain));
    CHECK(stands_on_the_page(view_text((const char *)plain)));
    memcpy(l.letter_hash, n.letter_hash, sizeof l.letter_hash);
    CHECK_EQ(sl_joint_list_write(&l, names, &list, NULL), SL_OK);
    CHECK(stands_on_the_page(sl_buf_view(&list)));
}

static const struct check_case CASES[] = {
    CASE(promise__is_read_as_it_was_written_for_every_number),
    CASE(promise__is_the_last_line_in_one_spelling),
    CASE(name__has_one_size_in_three_scripts_at_every_length),
    CASE(name__is_plain_text_that_no_list_misreads),
    CASE(name__with_anything_behind_it_is_none),
    CASE(list__is_never_written_beneath_the_number),
    CASE(list__that_was_changed_by_hand_is_refused),
    CASE(list__numbers_two_people_with_one_name),
    CASE(twins__are_found_by_name_number_or_address),
    CASE(joint__has_its_worked_example),
};

SPEAKERS_MAIN(CASES)
