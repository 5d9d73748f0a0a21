/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A small production with trustees, on the world of fake/world.h: a maker, m trustees of whom t
 * must agree, and an editor ("ana") to whom `sound` is granted and `camera` is not. Everybody has a
 * home of their own, without passphrases, named as they are; cards and invitations lie in people/.
 *
 *     struct team c;
 *     team_new(&c, 2, 3);                       cards, founding
 *     CHECK_EQ(team_accept(&c, NULL, "t1"), SL_OK);
 *     team_end(&c);
 */
#pragma once

#include "fake/world.h"

struct team {
    struct world w;
    unsigned need, count;
    char request[SL_REQUEST_ID_TEXT]; /* the last one that was made */
};

#define TEAM_EDITOR "ana"

static inline const char *team_trustee(unsigned number)
{
    static const char *const names[] = { "t1", "t2", "t3", "t4", "t5", "t6", "t7" };

    return names[number - 1];
}

static inline bool team_is_trustee(const char *who)
{
    return who[0] == 't';
}

/* "people/WHO.ENDING" */
static inline const char *team_paper(const struct team *c, const char *who, const char *ending)
{
    char name[64];

    (void)snprintf(name, sizeof name, "people/%s.%s", who, ending);
    return world_path(&c->w, name);
}

static inline void team_forget(const struct team *c, const char *who, const char *ending)
{
    (void)unlink(team_paper(c, who, ending));
}

/* ---- journeys ---- */

static inline sl_rc team_person(struct team *c, const struct sl_os *os, const char *who)
{
    struct sl *sl = world_start(&c->w, os);
    struct sl_person_new job = { .at = world_at(&c->w, who),
                                 .name = who,
                                 .out = team_paper(c, who, "card") };
    struct sl_contact_shown shown;

    return sl == NULL ? c->w.rc
                      : world_finish(&c->w, sl, sl_contact_make_file(sl, &job, &shown, &c->w.err));
}

/* `done` may be NULL. */
static inline sl_rc team_found_as(struct team *c, const struct sl_os *os, struct sl_init_done *done)
{
    static const char *const lockers[] = { "camera", "sound" };
    static char specs[WORLD_KEEPERS_MAX][FOLDER_TEXT + 64], grant[FOLDER_TEXT + 64];
    const char *keepers[WORLD_KEEPERS_MAX], *cards[7];
    const char *grants[] = { grant };
    struct sl *sl = world_start(&c->w, os);

    if (sl == NULL)
        return c->w.rc;
    for (unsigned i = 0; i < c->w.keepers; i++) {
        (void)snprintf(specs[i], sizeof specs[i], "k%u=%s/keepers/%u,device=d%u", i + 1, c->w.dir,
                       i + 1, i + 1);
        keepers[i] = specs[i];
    }
    for (unsigned i = 0; i < c->count; i++)
        cards[i] = team_paper(c, team_trustee(i + 1), "card");
    (void)snprintf(grant, sizeof grant, "sound=%.280s", team_paper(c, TEAM_EDITOR, "card"));
    struct sl_init job = { .at = world_at(&c->w, "maker"),
                           .keepers = keepers,
                           .keeper_count = c->w.keepers,
                           .need = c->w.need,
                           .lockers = lockers,
                           .locker_count = 2,
                           .trustees = cards,
                           .trustee_count = c->count,
                           .quorum = c->need,
                           .grants = grants,
                           .grant_count = 1,
                           .one_trustee_unlocks = true,
                           .one_arrest_blocks = true };
    job.at.production = "film";
    return world_finish(&c->w, sl, sl_init_production(sl, &job, done, &c->w.err));
}

static inline sl_rc team_found(struct team *c, const struct sl_os *os)
{
    return team_found_as(c, os, NULL);
}

/* `paper`: "invite", or the ending of another file; `out`: an acknowledgement's ending, or NULL. */
static inline sl_rc team_accept_as(struct team *c, const struct sl_os *os, const char *who,
                                   const char *paper, const char *out, struct sl_accepted *ret)
{
    static struct sl_accepted unread;
    struct sl *sl = world_start(&c->w, os);
    struct sl_accept job = { .at = world_at(&c->w, who),
                             .invitation = team_paper(c, who, paper),
                             .trustee = team_is_trustee(who),
                             .out = out != NULL ? team_paper(c, who, out) : NULL };

    return sl == NULL ? c->w.rc
                      : world_finish(&c->w, sl,
                                     sl_accept_invitation(sl, &job, NULL,
                                                          ret != NULL ? ret : &unread, &c->w.err));
}

static inline sl_rc team_accept(struct team *c, const struct sl_os *os, const char *who)
{
    return team_accept_as(c, os, who, "invite", NULL, NULL);
}

static inline sl_rc team_kit(struct team *c, const struct sl_os *os, bool before)
{
    static const char *const lockers[] = { "camera" };
    struct sl *sl = world_start(&c->w, os);
    struct sl_kit_make job = { .at = world_at(&c->w, "maker"),
                               .lockers = lockers,
                               .locker_count = 1,
                               .out = team_paper(c, "set", "kit"),
                               .new_from.fd = -1,
                               .new_no_passphrase = true,
                               .before_acceptance = before };
    struct sl_kit_made made;

    return sl == NULL ? c->w.rc : world_finish(&c->w, sl, sl_kit_make(sl, &job, &made, &c->w.err));
}

static inline sl_rc team_open_as(struct team *c, const struct sl_os *os, const char *who,
                                 const struct sl_unlock *as, struct sl_unlock_result *ret)
{
    static struct sl_unlock_result unread;
    struct sl *sl = world_start(&c->w, os);
    struct sl_unlock job = *as;

    if (sl == NULL)
        return c->w.rc;
    if (ret == NULL)
        ret = &unread;
    job.at = world_at(&c->w, who);
    if (job.locker == NULL)
        job.locker = "camera";
    sl_rc rc = world_finish(&c->w, sl, sl_unlock_locker(sl, &job, ret, &c->w.err));
    if (ret->request[0] != '\0')
        (void)snprintf(c->request, sizeof c->request, "%.32s", ret->request);
    return rc;
}

/* Ask for `camera` (with a reason), or collect. */
static inline sl_rc team_open(struct team *c, const struct sl_os *os, const char *reason,
                              struct sl_unlock_result *ret)
{
    return team_open_as(c, os, TEAM_EDITOR,
                        &(struct sl_unlock){ .reason = reason, .expires_days = 30 }, ret);
}

static inline sl_rc team_answer_as(struct team *c, const struct sl_os *os, const char *who,
                                   const struct sl_answer_job *as)
{
    struct sl *sl = world_start(&c->w, os);
    struct sl_answer_job job = *as;
    static struct sl_answered said;

    job.at = world_at(&c->w, who);
    return sl == NULL ? c->w.rc
                      : world_finish(&c->w, sl, sl_answer_request(sl, &job, &said, &c->w.err));
}

static inline sl_rc team_answer(struct team *c, const struct sl_os *os, const char *who, bool yes)
{
    return team_answer_as(c, os, who, &(struct sl_answer_job){ .id = c->request, .yes = yes });
}

static inline sl_rc team_verify(struct team *c, const struct sl_os *os, const char *who)
{
    struct sl *sl = world_start(&c->w, os);
    struct sl_key_location at = world_at(&c->w, who);
    struct sl_accepted ret;

    return sl == NULL ? c->w.rc
                      : world_finish(&c->w, sl, sl_share_verify(sl, &at, &ret, &c->w.err));
}

/* For a struct sl_work_question: cancels the first *who changes of a previous administrator. */
static inline sl_rc team_cancel_changes(void *who, struct sl_work_list *list, struct sl_err *)
{
    unsigned left = *(unsigned *)who;

    for (size_t i = 0; i < list->count && left > 0; i++)
        if (list->items[i].kind <= SL_WORK_DECISION) {
            list->items[i].answer = SL_WORK_NO;
            left--;
        }
    return SL_OK;
}

/* As the maker sees it. */
static inline sl_rc team_status(struct team *c, struct sl_status *ret)
{
    c->w.reader = "maker";
    sl_rc rc = world_status(&c->w, NULL, ret);
    c->w.reader = NULL;
    return rc;
}

/* ---- beginnings ---- */

static inline void team_must(struct team *c, sl_rc rc, const char *what)
{
    if (rc == SL_OK)
        return;
    printf("Bail out! %s: %s\n", what, c->w.err.text);
    exit(EXIT_FAILURE);
}

/* Homes and cards, nothing founded. */
static inline void team_bare(struct team *c, unsigned need, unsigned count)
{
    *c = (struct team){ .need = need, .count = count };
    world_bare(&c->w, 2, 1);
    world_folder(&c->w, "people");
    for (unsigned i = 1; i <= count; i++)
        team_must(c, team_person(c, NULL, team_trustee(i)), "a trustee");
    team_must(c, team_person(c, NULL, TEAM_EDITOR), "the editor");
}

static inline void team_new(struct team *c, unsigned need, unsigned count)
{
    team_bare(c, need, count);
    team_must(c, team_found(c, NULL), "the founding");
}

/* And everybody has accepted. */
static inline void team_whole(struct team *c, unsigned need, unsigned count)
{
    team_new(c, need, count);
    for (unsigned i = 1; i <= count; i++)
        team_must(c, team_accept(c, NULL, team_trustee(i)), "a trustee's acceptance");
    team_must(c, team_accept(c, NULL, TEAM_EDITOR), "the editor's acceptance");
}

static inline void team_end(struct team *c)
{
    world_end(&c->w);
}

/* Keep everything as it is now, and go back to it. */
static inline void team_freeze(struct team *c)
{
    char to[FOLDER_TEXT + 16];

    (void)snprintf(to, sizeof to, "%s.frozen", c->w.dir);
    world_copy(c->w.dir, to);
}

static inline void team_thaw(struct team *c)
{
    char from[FOLDER_TEXT + 16];

    (void)snprintf(from, sizeof from, "%s.frozen", c->w.dir);
    folder_remove(c->w.dir);
    world_copy(from, c->w.dir);
}

static inline void team_unfreeze(struct team *c)
{
    char from[FOLDER_TEXT + 16];

    (void)snprintf(from, sizeof from, "%s.frozen", c->w.dir);
    folder_remove(from);
}

/* ---- what nobody may find ---- */

/* Nothing half-written lies in a home, with a keeper or among the papers. */
static inline bool team_tidy(const struct team *c)
{
    return world_count_at(c->w.dir, "t", false) == 0;
}
