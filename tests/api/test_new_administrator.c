/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Two makers, one after the other, whom the trustees order. Who is maker follows from the entries,
 * and not from the order in which a home comes to read them.
 */
#include "api/dishonest_member.h"
#include "journal/entry_copies.h"
#include "journal/quorum_chain.h"
#include "open_production/sync_journal.h"

#define HEIR   "reza"
#define READER "t3" /* says nothing, and so has read nothing */

static void let_in(struct team *c, const char *who)
{
    struct sl_invited got;

    team_must(c, team_person(c, NULL, who), "a person");
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_invite job = { .at = world_at(&c->w, "maker"),
                                   .contact = team_paper(c, who, "card") };
    CHECK_EQ(world_finish(&c->w, sl, sl_invite_person(sl, &job, &got, &c->w.err)), SL_OK);
    CHECK_EQ(team_accept(c, NULL, who), SL_OK);
}

static void becomes_maker(struct team *c, const char *who)
{
    struct sl_settled settled;
    struct sl_motion_shown line;
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_propose_admin order = { .at = world_at(&c->w, "t1"),
                                            .contact = team_paper(c, who, "card") };
    const struct sl_answer_job yes = { .id = line.id, .yes = true };

    CHECK_EQ(world_finish(&c->w, sl, sl_propose_admin(sl, &order, &line, &c->w.err)), SL_E_RETRY);
    CHECK_EQ(team_answer_as(c, NULL, "t1", &yes), SL_OK);
    CHECK_EQ(team_answer_as(c, NULL, "t2", &yes), SL_OK);
    sl = world_start(&c->w, NULL);
    const struct sl_settle_former_admins settle = { .at = world_at(&c->w, who) };
    CHECK_EQ(world_finish(&c->w, sl, sl_settle_former_admins(sl, &settle, &settled, &c->w.err)),
             SL_OK);
    CHECK_EQ(settled.admins, 1);
}

/* The slips of an entry go out of every keeper's sight, or come back. */
static void hide(const struct team *c, const struct sl_journal *j, size_t entry, bool away)
{
    const struct sl_journal_entry e = sl_journal_entry_at(j, entry);

    for (unsigned i = 0; i < j->keeper_count; i++) {
        char text[SL_OBJECT_TEXT], id[SL_ID_TEXT], there[FOLDER_TEXT * 3], moved[32];
        const struct sl_keeper_info *k = j->keepers[i].info;
        struct sl_object o;
        sl_object_derive_name_wrapped(&COPY(sl_journal_session_at(j, e.session))->name_key,
                                      SL_OBJECT_ENTRY, &k->id, e.number, 0, 0, &o);
        sl_object_name_text(&o, text);
        sl_id_text(&k->id, id);
        (void)snprintf(there, sizeof there, "%.500s/%s/%s", k->url, id, text);
        (void)snprintf(moved, sizeof moved, "hidden-%u", i);
        const char *hidden = world_path(&c->w, moved);
        CHECK_EQ(away ? rename(there, hidden) : rename(hidden, there), 0);
    }
}

/* Whether the reader takes the founding's maker for one, by a look at what people say. */
static bool first_maker_speaks(struct team *c)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct inside in;

    inside_enter(&in, c, READER);
    sl_rc rc = sl_journal_load_control_entries(in.o.home, in.o.vault, SL_TIMEOUT_INTERACTIVE, NULL,
                                               &j, &in.err);
    inside_must(&in, rc, "journal");
    bool speaks = (sl_journal_quorum_chain(j)->current.admins & 1) != 0;
    sl_journal_free(SL_TAKE(j));
    inside_leave(&in);
    return speaks;
}

/* ORDER-5. The second order names the heir among the makers that there are. Who reads it before a
 * yes to the first must not pass over what the heir said: that ended a seized home's key. */
static void maker__has_ended_whichever_entry_a_home_reads_last(void)
{
    SL_AUTO_FREE(journal) *j = NULL;
    unsigned decisive = 0;
    struct inside in;
    struct team c;

    team_whole(&c, 2, 3);
    let_in(&c, HEIR);
    becomes_maker(&c, HEIR);
    becomes_maker(&c, TEAM_EDITOR);
    world_copy(world_path(&c.w, READER), world_path(&c.w, "unread"));
    inside_enter(&in, &c, TEAM_EDITOR);
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, true, &j, &in.err), "journal");
    for (size_t i = 0; i < j->entry_count; i++) {
        folder_remove(world_path(&c.w, READER));
        world_copy(world_path(&c.w, "unread"), world_path(&c.w, READER));
        hide(&c, j, i, true);
        decisive += first_maker_speaks(&c) ? 1 : 0;
        hide(&c, j, i, false);
        CHECK(!first_maker_speaks(&c));
    }
    CHECK(decisive >= 4); /* the first order, its two yeses, the heir's word */
    sl_journal_free(SL_TAKE(j));
    inside_leave(&in);
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(maker__has_ended_whichever_entry_a_home_reads_last),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
