/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A crew (trustee_production.h) whose trustees t1, t2 and t3 order t4, t5 and t6 in their place,
 * and these t7 and t8.
 */
#pragma once

#include "api/dishonest_member.h"

#define NEW_FIRST 4u
#define NEW_LAST  6u

struct heirs {
    struct team c;
    char id[65];
};

/* ---- what people type ---- */

static inline sl_rc order_them(struct heirs *h, const char *dealers, struct sl_motion_shown *ret)
{
    struct sl *sl = world_start(&h->c.w, NULL);
    const char *cards[NEW_LAST - NEW_FIRST + 1];

    for (unsigned i = NEW_FIRST; i <= NEW_LAST; i++)
        cards[i - NEW_FIRST] = team_paper(&h->c, team_trustee(i), "card");
    struct sl_propose_trustees job = { .at = world_at(&h->c.w, TEAM_EDITOR),
                                       .contacts = cards,
                                       .contact_count = NEW_LAST - NEW_FIRST + 1,
                                       .quorum = 2,
                                       .dealers = dealers };
    sl_rc rc = world_finish(&h->c.w, sl, sl_propose_trustees(sl, &job, ret, &h->c.w.err));
    (void)snprintf(h->id, sizeof h->id, "%s", ret->id);
    return rc;
}

static inline sl_rc approve(struct heirs *h, const struct sl_os *os, const char *who)
{
    return team_answer_as(&h->c, os, who, &(struct sl_answer_job){ .id = h->id, .yes = true });
}

static inline sl_rc invite(struct heirs *h, const char *who)
{
    struct sl *sl = world_start(&h->c.w, NULL);
    struct sl_invite job = { .at = world_at(&h->c.w, TEAM_EDITOR),
                             .contact = team_paper(&h->c, who, "card") };
    struct sl_invited got;

    return world_finish(&h->c.w, sl, sl_invite_person(sl, &job, &got, &h->c.w.err));
}

static inline sl_rc claim(struct heirs *h, const struct sl_os *os, const char *who,
                          struct sl_accepted *ret)
{
    struct sl *sl = world_start(&h->c.w, os);
    struct sl_accept job = { .at = world_at(&h->c.w, who), .trustee = true };

    return sl == NULL
               ? h->c.w.rc
               : world_finish(&h->c.w, sl, sl_accept_invitation(sl, &job, NULL, ret, &h->c.w.err));
}

/* ---- how far it is ---- */

/* Two of three have ordered them, and t1 and t2 are to deal. */
static inline void ordered(struct heirs *h)
{
    struct sl_motion_shown line;

    *h = (struct heirs){ 0 };
    team_whole(&h->c, 2, 3);
    for (unsigned i = NEW_FIRST; i <= NEW_LAST; i++)
        team_must(&h->c, team_person(&h->c, NULL, team_trustee(i)), "a new trustee");
    CHECK_EQ(order_them(h, "t1,t2", &line), SL_E_RETRY);
    CHECK_EQ(approve(h, NULL, "t1"), SL_OK);
    CHECK_EQ(approve(h, NULL, "t3"), SL_OK);
    CHECK_EQ(order_them(h, NULL, &line), SL_E_RETRY);
    CHECK(line.holds && strcmp(line.next, "deal") == 0 && strcmp(line.waits_for, "t1 t2") == 0);
}

static inline void dealt(struct heirs *h)
{
    ordered(h);
    CHECK_EQ(approve(h, NULL, "t1"), SL_OK);
    CHECK_EQ(approve(h, NULL, "t2"), SL_OK);
    for (unsigned i = NEW_FIRST; i <= NEW_LAST; i++)
        CHECK_EQ(invite(h, team_trustee(i)), SL_OK);
}

static inline void accepted(struct heirs *h)
{
    dealt(h);
    for (unsigned i = NEW_FIRST; i <= NEW_LAST; i++) {
        struct sl_accepted got = { 0 };
        CHECK_EQ(team_accept_as(&h->c, NULL, team_trustee(i), "invite", NULL, &got), SL_OK);
        CHECK(got.number == i - NEW_FIRST + 1 && got.need == 2 && got.trustees == 3);
    }
}

static inline sl_rc order_the_next(struct heirs *h, struct sl_motion_shown *ret)
{
    struct sl *sl = world_start(&h->c.w, NULL);
    const char *cards[] = { team_paper(&h->c, "t7", "card"), team_paper(&h->c, "t8", "card") };
    struct sl_propose_trustees job = {
        .at = world_at(&h->c.w, "t6"), .contacts = cards, .contact_count = 2, .quorum = 2
    };
    sl_rc rc = world_finish(&h->c.w, sl, sl_propose_trustees(sl, &job, ret, &h->c.w.err));
    (void)snprintf(h->id, sizeof h->id, "%s", ret->id);
    return rc;
}

/* After that: t4, t5 and t6 are in force. */
static inline void hand_over(struct heirs *h)
{
    CHECK_EQ(approve(h, NULL, "t1"), SL_OK);
    CHECK_EQ(approve(h, NULL, "t2"), SL_OK);
    team_must(&h->c, team_person(&h->c, NULL, "t7"), "a newer trustee");
    team_must(&h->c, team_person(&h->c, NULL, "t8"), "another one");
}

/* After order_the_next(): t7 and t8 are. */
static inline void hand_on_again(struct heirs *h)
{
    struct sl_motion_shown line;

    CHECK_EQ(approve(h, NULL, "t4"), SL_OK);
    CHECK_EQ(approve(h, NULL, "t6"), SL_OK);
    CHECK_EQ(order_the_next(h, &line), SL_E_RETRY);
    CHECK(line.holds && strcmp(line.next, "deal") == 0);
    for (unsigned i = NEW_FIRST; i <= NEW_LAST; i++)
        if (strstr(line.waits_for, team_trustee(i)) != NULL)
            CHECK_EQ(approve(h, NULL, team_trustee(i)), SL_OK);
    CHECK(invite(h, "t7") == SL_OK && invite(h, "t8") == SL_OK);
    CHECK(team_accept(&h->c, NULL, "t7") == SL_OK && team_accept(&h->c, NULL, "t8") == SL_OK);
    CHECK(approve(h, NULL, "t5") == SL_OK && approve(h, NULL, "t6") == SL_OK);
}
