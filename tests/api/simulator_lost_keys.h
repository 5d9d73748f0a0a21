/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Worlds of the hunt (test_in_hunt.c) that lose the home of whoever founded the film, and with it
 * the one that offloaded. Then the film comes back by what people were told to keep: by the copy of
 * that home on a second stick, or by two trustees, who open the locker to an editor. In some of
 * these worlds one home did everything: it offloaded, and waited for keepers.
 */
#pragma once

#include "api/simulator_hidden_data.h"
#include "api/trustee_production.h"
#include "fake/machine.h"

#define HUNT_TRUSTEES 2u
#define HUNT_KIT      "people/set.kit"

enum hunt_lost { /* what reads, once the card is formatted */
                 HUNT_LOST_NOTHING,
                 HUNT_LOST_READER, /* the copy reads */
                 HUNT_LOST_ALL,    /* likewise; and the home that was lost had offloaded, too */
};

static inline enum hunt_lost hunt_loses(uint64_t seed)
{
    return !hunt_card_draw(seed, 107, 4)  ? HUNT_LOST_NOTHING
           : hunt_card_draw(seed, 108, 2) ? HUNT_LOST_ALL
                                          : HUNT_LOST_READER;
}

/* Papers are written in a stream, which nothing else in the machine needs. */
static inline ssize_t hunt_write(void *self, int fd, const void *from, size_t count)
{
    struct iovec all = { (void *)(uintptr_t)from, count };
    struct machine_file *f = machine_file(self, fd);
    ssize_t done = machine_pwritev(self, fd, &all, 1, f->at);

    f->at += done > 0 ? done : 0;
    return done;
}

static inline void hunt_everybody(struct team *c, const struct sl_os *os,
                                  sl_rc (*does)(struct team *c, const struct sl_os *os,
                                                const char *who))
{
    for (unsigned i = 1; i <= HUNT_TRUSTEES; i++)
        team_must(c, does(c, os, team_trustee(i)), "a trustee");
    team_must(c, does(c, os, TEAM_EDITOR), "the editor");
}

static inline sl_rc hunt_kit(struct world *w, const struct sl_os *os)
{
    static const char *const lockers[] = { "camera" };
    struct sl *sl = world_start(w, os);
    const struct sl_kit_make job = { .at = world_at(w, "abroad"),
                                     .lockers = lockers,
                                     .locker_count = 1,
                                     .out = world_path(w, HUNT_KIT),
                                     .new_from.fd = -1,
                                     .new_no_passphrase = true };
    struct sl_kit_made made;

    return sl == NULL ? w->rc : world_finish(w, sl, sl_kit_make(sl, &job, &made, &w->err));
}

/* A production with trustees, who have accepted, and a kit for the set. */
static inline void hunt_found_with_trustees(struct world *w, const struct sl_os *os)
{
    struct team c = { .w = *w };
    const char *cards[HUNT_TRUSTEES];
    char grant[FOLDER_TEXT];
    const char *const grants[] = { grant };

    hunt_everybody(&c, os, team_person);
    for (unsigned i = 0; i < HUNT_TRUSTEES; i++)
        cards[i] = team_paper(&c, team_trustee(i + 1), "card");
    (void)snprintf(grant, sizeof grant, "sound=%.200s", team_paper(&c, TEAM_EDITOR, "card"));
    team_must(&c,
              world_found_as(&c.w, os,
                             &(struct sl_init){ .trustees = cards,
                                                .trustee_count = HUNT_TRUSTEES,
                                                .quorum = HUNT_TRUSTEES,
                                                .one_arrest_blocks = true,
                                                .grants = grants,
                                                .grant_count = 1 }),
              "the founding");
    hunt_everybody(&c, os, team_accept);
    team_must(&c, hunt_kit(&c.w, os), "the kit");
    *w = c.w;
}

/* The trustees open the locker to the editor, whose home reads from now on. */
static inline bool hunt_trustees_open(struct world *w, const struct sl_os *os)
{
    struct team c = { .w = *w };
    struct sl_unlock_result ret = { 0 };

    sl_rc rc = team_open(&c, os, "the home is lost", NULL);
    for (unsigned i = 1; rc == SL_OK && i <= HUNT_TRUSTEES; i++)
        rc = team_answer(&c, os, team_trustee(i), true);
    if (rc == SL_OK)
        rc = team_open(&c, os, NULL, &ret);
    *w = c.w;
    w->reader = TEAM_EDITOR;
    if (rc != SL_OK)
        printf("# the trustees cannot open it: %s\n", w->err.text);
    return rc == SL_OK;
}
