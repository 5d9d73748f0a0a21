/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The text of an order: what it looks like, what cannot be ordered, and by whom it cannot be.
 */
#include "new_trustees.h"

#define AB32   "abababababababababababababababababababababababababababababababab"
#define MAKER  "8a88e3dd7409f195fd52db2d3cba5d72ca6709bf1d94121bf3748801b40f6f5c"
#define REZA   "ed4928c628d1c2c6eae90338905995612959273a5c63f93636c14614ac8737d1"
#define HEAD   "# SAFELIGHT ORDER 1\n# production: " AB32 "\n# quorum: 0\n"
#define FOR_IT HEAD "# maker: reza " REZA "\n# instead of: " MAKER "\n"

static bool reads(struct sl_view text)
{
    struct sl_motion_text o = { .epoch = 77 };
    struct sl_err err = { 0 };
    sl_rc rc = sl_motion_text_read(text, &o, &err);

    if (rc == SL_OK)
        return true;
    CHECK_EQ(rc, SL_E_BROKEN);
    CHECK(err.text[0] != '\0' && o.epoch == 77); /* untouched on failure */
    return false;
}

/* ORDER-1 */
static void order__of_a_maker_is_this_text(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);
    struct sl_motion_text o, back;
    uint8_t hash[SL_SHA256_BYTES];
    struct scene s;

    scene_new(&s, 2, 3);
    heirs_maker(&s.quorum, &o);
    heirs_text(&o, &text);
    CHECK(sl_view_is(sl_buf_view(&text), FOR_IT));
    sl_sha256_of(sl_buf_view(&text), hash);
    CHECK(memcmp(o.hash, hash, sizeof hash) == 0);
    CHECK_EQ(sl_motion_text_read(sl_buf_view(&text), &back, NULL), SL_OK);
    CHECK(memcmp(back.hash, hash, sizeof hash) == 0);
    CHECK(!back.replaces_trustees && strcmp(back.new_admin.alias, "reza") == 0);
    CHECK_EQ(sl_motion_text_check_fits_quorum(&back, &s.quorum, NULL), SL_OK);
    scene_end(&s);
}

static void order__of_trustees_reads_what_it_writes(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);
    SL_AUTO_CLEAR(buf) again = sl_buf_upto(SL_MOTION_TEXT_MAX);
    struct sl_motion_text back;
    struct scene s;
    struct heirs h;

    scene_new(&s, 3, 16);
    heirs_new(&h, &s.quorum, 2, 16, 1u << 2 | 1u << 9 | 1u << 16);
    heirs_text(&h.order, &text);
    CHECK(memmem(text.at, text.len, "\n# dealers: 2 9 16\n", 19) != NULL);
    CHECK_EQ(sl_motion_text_read(sl_buf_view(&text), &back, NULL), SL_OK);
    CHECK_EQ(sl_motion_text_check_fits_quorum(&back, &s.quorum, NULL), SL_OK);
    CHECK(back.replaces_trustees && back.need == 2 && back.count == 16);
    CHECK_EQ(back.dealers, h.order.dealers);
    CHECK(strcmp(back.trustees[3].contact.name, "Dé ") == 0); /* its blank, too */
    heirs_text(&back, &again);
    CHECK(again.len == text.len && memcmp(again.at, text.at, text.len) == 0);
    heirs_end(&h);
    scene_end(&s);
}

/* Two people who list the same makers order the same. */
static void makers__stand_in_one_order(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);
    SL_AUTO_CLEAR(buf) turned = sl_buf_upto(SL_MOTION_TEXT_MAX);
    struct sl_motion_text o;
    struct scene s;

    scene_new(&s, 2, 3);
    heirs_maker(&s.quorum, &o);
    for (o.admin_count = 0; o.admin_count < SL_MOTION_ADMINS_MAX; o.admin_count++)
        fixed_public((uint8_t)(100 + o.admin_count), o.admins[o.admin_count].key);
    heirs_text(&o, &text);
    for (size_t i = 0; i < SL_MOTION_ADMINS_MAX; i++)
        fixed_public((uint8_t)(100 + (i + 5) * 7 % SL_MOTION_ADMINS_MAX), o.admins[i].key);
    heirs_text(&o, &turned);
    CHECK(turned.len == text.len && memcmp(turned.at, text.at, text.len) == 0);
    CHECK(reads(sl_buf_view(&text)));
    scene_end(&s);
}

/* ORDER-1: every byte of it, and lines that another program would take. */
static void order__of_another_spelling_is_none(void)
{
    static const char *const bad[] = {
        "",
        "# SAFELIGHT ORDER 1\n",
        "# SAFELIGHT ORDER 2\n",
        HEAD,
        HEAD "# maker: reza " REZA "\n",
        HEAD "# instead of: " MAKER "\n# maker: reza " REZA "\n",
        HEAD "# maker: reza " REZA "\n# instead of: " REZA "\n",
        HEAD "# maker: re/za " REZA "\n# instead of: " MAKER "\n",
        HEAD "# maker: reza " REZA "  \n# instead of: " MAKER "\n",
        HEAD "# maker: reza " REZA " x\n# instead of: " MAKER "\n",
        FOR_IT "# instead of: " MAKER "\n",
        FOR_IT "# need: 2 of 3\n",
        FOR_IT "\n",
        "# SAFELIGHT ORDER 1\n# production: " AB32 "\n# quorum: 00\n# maker: reza " REZA
        "\n# instead of: " MAKER "\n",
        "# SAFELIGHT ORDER 1\n# production: " AB32 "\n# quorum: 4294967295\n# maker: reza " REZA
        "\n# instead of: " MAKER "\n",
        "# SAFELIGHT ORDER 1\n# production: " AB32 "\n# quorum: 4294967296\n# maker: reza " REZA
        "\n# instead of: " MAKER "\n",
    };

    CHECK(reads(view_text(FOR_IT)));
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        CHECK(!reads(view_text(bad[i])));
}

/* One bit anywhere of an order with cards: either none, or another order. */
static void order__of_which_a_bit_was_changed_is_never_the_same(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);
    struct sl_motion_text back;
    struct scene s;
    struct heirs h;

    scene_new(&s, 2, 3);
    heirs_new(&h, &s.quorum, 2, 2, 2 | 4);
    heirs_text(&h.order, &text);
    size_t first_card = (size_t)((uint8_t *)memmem(text.at, text.len, "# trustee", 9) - text.at);
    for (size_t bit = 0; bit < 8 * text.len; bit += CHECK_SPARSE) {
        text.at[bit / 8] ^= (uint8_t)(1u << bit % 8);
        if (sl_motion_text_read(sl_buf_view(&text), &back, NULL) == SL_OK) {
            CHECK(memcmp(back.hash, h.order.hash, sizeof back.hash) != 0);
            /* Of a card only what people call its person here. */
            CHECK(bit / 8 < first_card || strcmp(back.trustees[0].alias, "ana") != 0 ||
                  strcmp(back.trustees[1].alias, "bo") != 0);
        }
        text.at[bit / 8] ^= (uint8_t)(1u << bit % 8);
    }
    heirs_end(&h);
    scene_end(&s);
}

/* ---- what cannot be ordered ---- */

static void need_one(struct sl_motion_text *o)
{
    o->need = 1;
}

static void need_more_than_there_are(struct sl_motion_text *o)
{
    o->need = 4;
}

static void have_seventeen(struct sl_motion_text *o)
{
    o->count = SL_TRUSTEES_MAX + 1;
}

static void have_nobody_deal(struct sl_motion_text *o)
{
    o->dealers = 0;
}

static void have_trustee_0_deal(struct sl_motion_text *o)
{
    o->dealers |= 1;
}

static void have_trustee_17_deal(struct sl_motion_text *o)
{
    o->dealers |= 1u << 17;
}

static void name_one_twice(struct sl_motion_text *o)
{
    (void)snprintf(o->trustees[2].alias, sizeof o->trustees[2].alias, "ana");
}

static void have_one_card_twice(struct sl_motion_text *o)
{
    o->trustees[2].contact = o->trustees[0].contact;
}

static void have_a_maker_twice(struct sl_motion_text *o)
{
    o->admins[o->admin_count++] = o->admins[0];
}

static void have_no_maker(struct sl_motion_text *o)
{
    o->admin_count = 0;
}

static void have_a_maker_as_trustee(struct sl_motion_text *o)
{
    memcpy(o->admins[0].key, o->trustees[1].contact.sign_key, sizeof o->admins[0].key);
}

static void call_a_maker_nothing(struct sl_motion_text *o)
{
    o->admins[0].alias[0] = '\0';
}

static void call_a_trustee_two_words(struct sl_motion_text *o)
{
    (void)snprintf(o->trustees[1].alias, sizeof o->trustees[1].alias, "b o");
}

static void rename_a_card(struct sl_motion_text *o)
{
    (void)snprintf(o->trustees[1].contact.name, sizeof o->trustees[1].contact.name, "Reza");
}

static void put_a_recipient_on_a_card(struct sl_motion_text *o)
{
    o->trustees[1].contact.recipient = fixed_recipient(FIXED_CARE);
}

static void come_after_the_last_epoch(struct sl_motion_text *o)
{
    o->epoch = UINT32_MAX;
}

static void order__says_what_cannot_be_ordered(void)
{
    static const struct {
        void (*change)(struct sl_motion_text *o);
        const char *says;
    } bad[] = {
        { need_one, "1 of 3" },
        { need_more_than_there_are, "4 of 3" },
        { have_seventeen, "2 of 17" },
        { have_nobody_deal, "who will make the new shares" },
        { have_trustee_0_deal, "who will make the new shares" },
        { have_trustee_17_deal, "who will make the new shares" },
        { name_one_twice, "two trustees are called 'ana'" },
        { have_one_card_twice, "'ana' and 'cy' have the same key" },
        { have_a_maker_twice, "the same administrator twice" },
        { have_no_maker, "0 current administrators" },
        { have_a_maker_as_trustee, "'bo' is an administrator" },
        { call_a_maker_nothing, "invalid name for an administrator" },
        { call_a_trustee_two_words, "trustee 2" },
        { rename_a_card, "contact file of 'bo'" },
        { put_a_recipient_on_a_card, "contact file of 'bo'" },
        { come_after_the_last_epoch, "cannot be replaced again" },
    };
    struct scene s;
    struct heirs h;

    scene_new(&s, 2, 3);
    heirs_new(&h, &s.quorum, 2, 3, 2 | 8);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);
        struct sl_motion_text o = h.order;
        struct sl_err err = { 0 };
        bad[i].change(&o);
        CHECK_EQ(sl_motion_text_write(&o, &text, &err), SL_E_USAGE);
        CHECK(says(&err, bad[i].says) && text.len == 0);
    }
    heirs_end(&h);
    scene_end(&s);
}

/* ---- by whom it cannot be ordered ---- */

static void refused(const struct sl_motion_text *o, const struct sl_quorum *q, const char *what)
{
    struct sl_err err = { 0 };

    CHECK_EQ(sl_motion_text_check_fits_quorum(o, q, &err), SL_E_REFUSED);
    CHECK(says(&err, what));
}

/* ORDER-1, ORDER-6 */
static void order__is_of_one_quorum_and_its_dealers_suffice(void)
{
    struct sl_motion_text o;
    struct sl_quorum q;
    struct scene s;
    struct heirs h;

    scene_new(&s, 2, 3);
    heirs_new(&h, &s.quorum, 2, 3, 2 | 8);
    CHECK_EQ(sl_motion_text_check_fits_quorum(&h.order, &s.quorum, NULL), SL_OK);
    q = s.quorum;
    q.production[0] ^= 1;
    refused(&h.order, &q, "another production");
    q = s.quorum;
    q.epoch = 1;
    refused(&h.order, &q, "set number 0, not 1");
    static const uint32_t dealers[] = { 2, 2 | 4 | 8, 2 | 16 }; /* too few, too many, nobody */
    for (size_t i = 0; i < sizeof dealers / sizeof *dealers; i++) {
        o = h.order;
        o.dealers = dealers[i];
        refused(&o, &s.quorum, "2 of the 3 current trustees");
    }
    q = s.quorum; /* cy keeps the old key, which a seized home would have for ever */
    memcpy(q.keys[0], h.order.trustees[2].contact.sign_key, sizeof q.keys[0]);
    refused(&h.order, &q, "'cy' has the key of a current trustee");
    heirs_maker(&s.quorum, &o);
    memcpy(o.new_admin.key, s.quorum.keys[2], sizeof o.new_admin.key);
    refused(&o, &s.quorum, "'reza' is a trustee");
    heirs_end(&h);
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(order__of_a_maker_is_this_text),
        CASE(order__of_trustees_reads_what_it_writes),
        CASE(makers__stand_in_one_order),
        CASE(order__of_another_spelling_is_none),
        CASE(order__of_which_a_bit_was_changed_is_never_the_same),
        CASE(order__says_what_cannot_be_ordered),
        CASE(order__is_of_one_quorum_and_its_dealers_suffice),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
