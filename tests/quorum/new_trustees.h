/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Orders for tests: persons with cards, who are to be trustees instead of a scene's, and their
 * identities. Person j of a quorum has the identity of 32 times HEIRS + 16 epoch + j - 1.
 */
#pragma once

#include "fixture.h"
#include "quorum/reshare.h"

enum { HEIRS = 0x50, HEIRS_MAKER = 0x01, HEIRS_NEW_MAKER = 0x03 };

struct heirs {
    struct sl_motion_text order;
    struct sl_age_identity *persons[SL_TRUSTEES_MAX];
};

static inline void heirs_text(struct sl_motion_text *o, struct sl_buf *out)
{
    out->len = 0;
    CHECK_EQ(sl_motion_text_write(o, out, NULL), SL_OK);
}

/* Write the order, which gives it its hash. */
static inline void heirs_settle(struct heirs *h)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);

    heirs_text(&h->order, &text);
}

/* The card of a person, under a name with a letter that takes two bytes and a blank at its end. */
static inline void heirs_card(const struct sl_age_identity *person, unsigned number,
                              struct sl_contact_info *ret)
{
    static const char *const names[] = { "Ana", "Bo", "Cy", "Dé " };
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CONTACT_BYTES_MAX);

    CHECK_EQ(sl_contact_file_create(names[(number - 1) % 4], person, &bytes, NULL), SL_OK);
    CHECK_EQ(sl_contact_file_parse(sl_buf_view(&bytes), ret, NULL), SL_OK);
}

/* `need` of `count` persons are to come after the trustees of `q`, of whom those in `dealers` (bit
 * i: trustee i) deal. */
static inline void heirs_new(struct heirs *h, const struct sl_quorum *q, unsigned need,
                             unsigned count, uint32_t dealers)
{
    static const char *const aliases[] = { "ana", "bo", "cy", "dé" };

    memset(h, 0, sizeof *h);
    struct sl_motion_text *o = &h->order;
    memcpy(o->production, q->production, sizeof o->production);
    o->epoch = q->epoch;
    o->admin_count = 1;
    (void)snprintf(o->admins[0].alias, sizeof o->admins[0].alias, "lila");
    fixed_public(HEIRS_MAKER, o->admins[0].key);
    o->replaces_trustees = true;
    o->need = (uint8_t)need;
    o->count = (uint8_t)count;
    o->dealers = dealers;
    for (unsigned i = 0; i < count; i++) {
        struct sl_motion_trustee *t = &o->trustees[i];
        h->persons[i] = fixed_identity((uint8_t)(HEIRS + 16 * q->epoch + i));
        (void)snprintf(t->alias, sizeof t->alias, i < 4 ? "%s" : "%s%u", aliases[i % 4], i);
        heirs_card(h->persons[i], i + 1, &t->contact);
    }
    heirs_settle(h);
}

static inline void heirs_end(struct heirs *h)
{
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        sl_age_identity_free(h->persons[i]);
}

/* The scene's quorum orders another maker. */
static inline void heirs_maker(const struct sl_quorum *q, struct sl_motion_text *o)
{
    *o = (struct sl_motion_text){ .epoch = q->epoch, .admin_count = 1 };
    memcpy(o->production, q->production, sizeof o->production);
    fixed_public(HEIRS_MAKER, o->admins[0].key);
    (void)snprintf(o->new_admin.alias, sizeof o->new_admin.alias, "reza");
    fixed_public(HEIRS_NEW_MAKER, o->new_admin.key);
}

/* ---- dealing on ---- */

/* What trustee `number` deals. */
static inline void heirs_deal(const struct heirs *h, const struct sl_quorum *q,
                              const struct sl_share *old, unsigned number, struct sl_buf *body)
{
    body->len = 0;
    CHECK_EQ(sl_reshare_split_share_into_dealing(&h->order, q, &old[number - 1], body, NULL),
             SL_OK);
}

/* A quorum and its shares, number i at i - 1. */
struct handed {
    struct sl_quorum quorum;
    struct sl_share shares[SL_TRUSTEES_MAX];
};

static inline void handed_end(struct handed *n)
{
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        sl_share_clear(&n->shares[i]);
}

/* The dealers of the order deal, and every new trustee adds up: all come to the same block. */
static inline void heirs_take(const struct heirs *h, const struct sl_quorum *q,
                              const struct sl_share *old, struct handed *ret)
{
    struct sl_buf bodies[SL_TRUSTEES_MAX + 1] = { 0 };

    memset(ret, 0, sizeof *ret);
    for (unsigned i = 1; i <= q->count; i++)
        if ((h->order.dealers >> i & 1) != 0) {
            bodies[i] = sl_buf_upto(SL_RESHARE_DEALING_BYTES_MAX);
            heirs_deal(h, q, old, i, &bodies[i]);
        }
    for (unsigned j = 0; j < h->order.count; j++) {
        SL_AUTO_CLEAR(reshare) d = { 0 };
        struct sl_quorum block;
        CHECK_EQ(sl_reshare_init(&h->order, q, h->persons[j], &d, NULL), SL_OK);
        for (unsigned i = 1; i <= q->count; i++)
            if (bodies[i].len > 0)
                CHECK_EQ(sl_reshare_add_dealing(&d, i, sl_buf_view(&bodies[i]), NULL), SL_OK);
        CHECK_EQ(sl_reshare_compute_share(&d, &block, &ret->shares[j], NULL), SL_OK);
        CHECK(j == 0 || sl_quorum_equal(&block, &ret->quorum));
        ret->quorum = block;
    }
    for (unsigned i = 1; i <= q->count; i++)
        sl_buf_clear(&bodies[i]);
}

/* What the shares of trustees in `who` (bit i: number i) make of C; `own` of those in `whose`
 * count, `others` else. False: nothing. */
static inline bool heirs_open(const struct sl_share *own, uint32_t whose,
                              const struct sl_share *others, uint32_t who, const struct sl_point *c,
                              struct sl_point *ret)
{
    struct sl_point parts[SL_TRUSTEES_MAX];
    uint8_t numbers[SL_TRUSTEES_MAX];
    size_t count = 0;

    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++) {
        const struct sl_share *s = (whose >> i & 1) != 0 ? &own[i - 1] : &others[i - 1];
        if ((who >> i & 1) == 0)
            continue;
        CHECK(sl_point_mul_secret(c, s->key.bytes, &parts[count]));
        numbers[count++] = (uint8_t)i;
    }
    return sl_quorum_interpolate_points(numbers, parts, count, SL_TRUSTEES_MAX, ret, NULL) == SL_OK;
}
