/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The successor answers for a stolen administrator's key, while the thief floods the journal or
 * writes sessions that no command would, the process is killed, or the disk is full.
 */
#include <safelight.h>

#include "api/dishonest_member.h"
#include "journal/decisions.h"
#include "journal/forger.h"
#include "journal/roles.h"
#include "sample.h"

#define HEIR         TEAM_EDITOR
#define SHORT_STRIDE 23u

struct scene {
    struct team c;
    struct inside old; /* the stolen key folder */
    struct writer thief;
    struct sl_work_list list;
    struct sl_settled settled;
};

static void scene_begin(struct scene *s)
{
    struct sl_motion_shown motion;

    *s = (struct scene){ 0 };
    team_whole(&s->c, 1, 1);
    struct sl *sl = world_start(&s->c.w, NULL);
    const struct sl_propose_admin job = { .at = world_at(&s->c.w, "t1"),
                                          .contact = team_paper(&s->c, HEIR, "card") };
    CHECK_EQ(world_finish(&s->c.w, sl, sl_propose_admin(sl, &job, &motion, &s->c.w.err)),
             SL_E_RETRY);
    CHECK_EQ(
        team_answer_as(&s->c, NULL, "t1", &(struct sl_answer_job){ .id = motion.id, .yes = true }),
        SL_OK);
    inside_enter(&s->old, &s->c, "maker");
    s->thief.vault = s->old.o.vault;
}

static void scene_end(struct scene *s)
{
    sl_work_list_clear(&s->list);
    inside_leave(&s->old);
    team_end(&s->c);
}

static struct sl_session_writer *open_session(struct scene *s)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_session_writer *w = writer_author(&s->thief, &s->old.o.vault->sign_key);

    CHECK_EQ(sl_session_start_body_write(&(struct sl_session_start_body){ .role = SL_ROLE_ADMIN },
                                         &body, NULL),
             SL_OK);
    forge(&s->thief, w, SL_ENTRY_OPENED, sl_buf_view(&body), 1);
    return w;
}

/* The member's key is their name, padded with zeros. */
static void invite(struct scene *s, struct sl_session_writer *w, const char *name)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_FREE(session_writer) *own = w == NULL ? open_session(s) : NULL;
    struct sl_author_body author = { .role = SL_ROLE_MEMBER };

    (void)snprintf(author.alias, sizeof author.alias, "%s", name);
    memcpy(author.key, author.alias, sizeof author.key);
    CHECK_EQ(sl_author_body_write(&author, &body, NULL), SL_OK);
    forge(&s->thief, w != NULL ? w : own, SL_ENTRY_AUTHOR, sl_buf_view(&body), 1);
}

static bool is_member(struct scene *s, const char *name)
{
    SL_AUTO_FREE(journal) *j = writer_read(&s->thief, false);

    return sl_journal_is_alias_taken(j, name, SL_ROLE_MEMBER);
}

static sl_rc answer_by_name(void *who, struct sl_work_list *list, struct sl_err *err)
{
    (void)who;
    (void)err;
    for (struct sl_work_item *item = list->items; item < list->items + list->count; item++)
        if (strstr(item->acts->text, "'spy") != NULL)
            item->answer = SL_WORK_NO;
        else if (strstr(item->acts->text, "'maybe") != NULL)
            item->answer = item->suggested;
    return SL_OK;
}

static sl_rc settle(struct scene *s, const struct sl_os *os)
{
    static const struct sl_work_question question = { answer_by_name, NULL };
    struct sl *sl = world_start(&s->c.w, os);
    const struct sl_settle_former_admins job = { .at = world_at(&s->c.w, HEIR),
                                                 .question = &question };

    return sl == NULL ? s->c.w.rc
                      : world_finish(&s->c.w, sl,
                                     sl_settle_former_admins(sl, &job, &s->settled, &s->c.w.err));
}

static size_t list_undecided(struct scene *s)
{
    struct sl *sl = world_start(&s->c.w, NULL);
    const struct sl_key_location at = world_at(&s->c.w, HEIR);

    sl_work_list_clear(&s->list);
    CHECK_EQ(
        world_finish(&s->c.w, sl, sl_work_list_undecided(sl, &at, &s->list, NULL, &s->c.w.err)),
        SL_OK);
    return s->list.count;
}

/* Answers the first two items of the last list. */
static sl_rc decide(struct scene *s, const struct sl_os *os, enum sl_decision decision)
{
    struct sl *sl = world_start(&s->c.w, os);
    const char *const ids[] = { s->list.items[0].id, s->list.items[s->list.count > 1 ? 1 : 0].id };
    const struct sl_work_decide job = {
        .at = world_at(&s->c.w, HEIR), .decision = decision, .ids = ids, .id_count = 2
    };
    struct sl_work_decided done;

    if (sl == NULL)
        return s->c.w.rc;
    const sl_rc rc = sl_work_decide_items(sl, &job, &done, &s->c.w.err);
    sl_work_list_clear(&done.work);
    return world_finish(&s->c.w, sl, rc);
}

/* ARREST-1, ARREST-2 */
static void yes__covers_only_the_acts_that_were_shown(void)
{
    struct scene s;

    scene_begin(&s);
    invite(&s, NULL, "maybe");
    SL_AUTO_FREE(session_writer) *unfinished = open_session(&s);
    CHECK_EQ(settle(&s, NULL), SL_OK);
    invite(&s, unfinished, "late");
    CHECK_EQ(list_undecided(&s), 2);
    invite(&s, unfinished, "later");
    CHECK_EQ(decide(&s, NULL, SL_DECISION_ACCEPT), SL_OK);
    CHECK(is_member(&s, "maybe") && is_member(&s, "late") && !is_member(&s, "later"));
    CHECK_EQ(decide(&s, NULL, SL_DECISION_REJECT), SL_E_REFUSED);
    CHECK_EQ(list_undecided(&s), 1);
    scene_end(&s);
}

/* ARREST-5 */
static void closed_key__raises_no_question_nor_makes_entries_missing(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    static const struct sl_revocation_body invented = {
        .key = "friend", .count = 1, .sessions = { { .session = { 7 }, .entries = 9 } }
    };
    struct scene s;

    scene_begin(&s);
    invite(&s, NULL, "friend");
    CHECK_EQ(settle(&s, NULL), SL_OK);
    CHECK(s.settled.closed);
    SL_AUTO_FREE(session_writer) *w = open_session(&s);
    CHECK_EQ(sl_revocation_body_write(&invented, &body, NULL), SL_OK);
    forge(&s.thief, w, SL_ENTRY_REVOKED, sl_buf_view(&body), WRITER_ALL);
    CHECK_EQ(list_undecided(&s), 0);
    struct sl_journal *j = writer_read(&s.thief, true);
    CHECK_EQ(j->missing, 0);
    CHECK(sl_decision_find_pause(j, invented.key) == NULL);
    sl_journal_free(j);
    scene_end(&s);
}

static sl_rc reply_to_all(void *who, struct sl_work_list *list, struct sl_err *err)
{
    (void)err;
    for (size_t i = 0; i < list->question_count; i++)
        list->questions[i].reply = *(const enum sl_work_answer *)who;
    sl_work_list_apply_replies(list);
    return SL_OK;
}

/* ASK-3. A No to "spy" also rejects the revocation, which must not leave "mole" trusted. */
static void forged_session__gets_no_access_without_a_yes(void)
{
    static const struct sl_revocation_body of_mole = { .key = "mole" };
    enum sl_work_answer replies[] = { SL_WORK_UNSURE, SL_WORK_NO, SL_WORK_YES };

    for (size_t i = 0; i < sizeof replies / sizeof *replies; i++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        const struct sl_work_question question = { reply_to_all, &replies[i] };
        struct scene s;
        scene_begin(&s);
        invite(&s, NULL, "mole");
        SL_AUTO_FREE(session_writer) *w = open_session(&s);
        CHECK_EQ(sl_revocation_body_write(&of_mole, &body, NULL), SL_OK);
        forge(&s.thief, w, SL_ENTRY_REVOKED, sl_buf_view(&body), 1);
        invite(&s, w, "spy");
        struct sl *sl = world_start(&s.c.w, NULL);
        const struct sl_settle_former_admins job = { .at = world_at(&s.c.w, HEIR),
                                                     .question = &question };
        CHECK_EQ(
            world_finish(&s.c.w, sl, sl_settle_former_admins(sl, &job, &s.settled, &s.c.w.err)),
            SL_OK);
        CHECK_EQ(is_member(&s, "spy"), replies[i] == SL_WORK_YES);
        CHECK(replies[i] == SL_WORK_YES || !is_member(&s, "mole"));
        scene_end(&s);
    }
}

/* ARREST-3 */
static void flood__is_answered_at_once(void)
{
    const unsigned count = (unsigned)sample_size(1500, 40);
    char name[32];
    struct scene s;

    scene_begin(&s);
    invite(&s, NULL, "friend");
    for (unsigned i = 0; i < count + 40; i++) {
        (void)snprintf(name, sizeof name, i < 40 ? "spy%u" : "maybe%u", i);
        invite(&s, NULL, name);
    }
    CHECK_EQ(settle(&s, NULL), SL_OK);
    CHECK(!s.settled.closed && s.settled.undone == 40 && s.settled.undecided == count);
    const size_t listed = list_undecided(&s);
    CHECK(count > SL_UNTRUSTED_SESSIONS_MAX ? listed >= SL_UNTRUSTED_SESSIONS_MAX - 40
                                            : listed == count);
    CHECK_EQ(decide(&s, NULL, SL_DECISION_REJECT_KEY), SL_OK);
    CHECK_EQ(list_undecided(&s), 0);
    CHECK(is_member(&s, "friend") && !is_member(&s, "spy39"));
    scene_end(&s);
}

/* ---- a kill or a full disk at each write ---- */

struct attempt {
    struct scene *s;
    sl_rc (*run)(struct scene *s, const struct sl_os *os);
    uint64_t at;
};

static void die_in_run(void *who)
{
    static struct world_os os;
    const struct attempt *a = who;

    (void)world_os_start(&os);
    os.chosen = FAULT_WRITES & ~FAULT_BIT(CALL_OPEN) & ~FAULT_BIT(CALL_MKDIRAT);
    os.dies_at = a->at;
    CHECK_EQ(a->run(a->s, &os.fault.os), SL_OK);
}

static void interrupt_everywhere(struct attempt a, void (*repeat)(struct scene *s))
{
    static struct world_os os;
    bool hit = true;

    team_freeze(&a.s->c);
    for (a.at = sample_first(1, SHORT_STRIDE); hit && check_failures == 0;
         a.at += sample_step(1, SHORT_STRIDE)) {
        team_thaw(&a.s->c);
        const int ended = world_apart(die_in_run, &a);
        hit = ended == WORLD_KILLED;
        CHECK(hit || ended == 0);
        repeat(a.s);
        team_thaw(&a.s->c);
        const sl_rc rc = a.run(
            a.s,
            world_os_trouble(&os, FAULT_WRITES & ~FAULT_BIT(CALL_OPEN) & ~FAULT_BIT(CALL_MKDIRAT),
                             FAULT_EVER, a.at, ENOSPC));
        CHECK(rc == SL_OK || a.s->c.w.err.text[0] != '\0');
        repeat(a.s);
    }
    printf("# stopped before write %ju: %s\n", (uintmax_t)a.at, a.s->c.w.err.text);
    CHECK(a.at > 20 && sample_injected(a.at, 1, SHORT_STRIDE));
    team_unfreeze(&a.s->c);
}

/* A No that was not recorded is asked again. */
static void repeat_settle(struct scene *s)
{
    CHECK_EQ(settle(s, NULL), SL_OK);
    const size_t listed = list_undecided(s);
    CHECK(listed == 2 || listed == 3);
    CHECK(is_member(s, "friend") && !is_member(s, "spy") && !is_member(s, "maybe-a"));
}

static sl_rc say_yes(struct scene *s, const struct sl_os *os)
{
    return decide(s, os, SL_DECISION_ACCEPT);
}

static void repeat_yes(struct scene *s)
{
    const sl_rc rc = say_yes(s, NULL);

    CHECK(rc == SL_OK || rc == SL_E_REFUSED);
    CHECK(is_member(s, "maybe-a") && is_member(s, "maybe-b") && !is_member(s, "spy"));
}

static void answers__survive_a_fault_at_any_write(void)
{
    static const char *const names[] = { "friend", "spy", "maybe-a", "maybe-b" };
    struct scene s;

    scene_begin(&s);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        invite(&s, NULL, names[i]);
    interrupt_everywhere((struct attempt){ .s = &s, .run = settle }, repeat_settle);
    CHECK_EQ(list_undecided(&s), 2);
    interrupt_everywhere((struct attempt){ .s = &s, .run = say_yes }, repeat_yes);
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(yes__covers_only_the_acts_that_were_shown),
        CASE(closed_key__raises_no_question_nor_makes_entries_missing),
        CASE(forged_session__gets_no_access_without_a_yes),
        CASE(flood__is_answered_at_once),
        CASE(answers__survive_a_fault_at_any_write),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
