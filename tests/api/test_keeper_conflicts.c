/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A thief with the administrator's key adds keepers that have the name, shard number or id of a
 * true one, or fill the table. Restored homes still find the true keepers, and the next
 * administrator can add more.
 */
#include "api/recovered_key_folder.h"
#include "open_production/sync_journal.h"

#define HEIR  "reza"
#define FLOOD (2u * SL_KEEPERS_MAX)

static int long_ago(void *self, struct timespec *ret)
{
    (void)self;
    *ret = (struct timespec){ .tv_sec = 1000 };
    return 0;
}

static sl_rc add_keeper(struct team *c, const char *who, const char *name)
{
    char spec[FOLDER_TEXT + 64];
    struct sl_filled filled;

    world_folder(&c->w, name);
    (void)snprintf(spec, sizeof spec, "%s=%s/%s,device=%s", name, c->w.dir, name, name);
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_keeper_add job = { .at = world_at(&c->w, who), .keeper = spec };
    return world_finish(
        &c->w, sl, sl_keeper_add(sl, &job, &filled, &(struct sl_absent_disks){ 0 }, &c->w.err));
}

/* A command that reads the journal, as trustees do if `people`. */
static void read_journal(struct team *c, const char *who, bool people)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct inside in;

    inside_enter(&in, c, who);
    in.o.control_only = people;
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    sl_journal_free(SL_TAKE(j));
    inside_leave(&in);
}

/* The keeper that a home has in the folder `name`; its alias is empty if there is none. *all is a
 * digest of the set of the home's keepers. */
static struct sl_keeper_info keeper_in(struct team *c, const char *who, const char *name,
                                       uint64_t *all)
{
    struct sl_keeper_info ret = { 0 };
    uint64_t sum = 0, one = 0;
    struct inside in;

    inside_enter(&in, c, who);
    for (size_t i = 0; i < in.o.vault->keeper_count; i++) {
        const struct sl_keeper_info *k = &in.o.vault->keepers[i];
        memcpy(&one, k->id.bytes, sizeof one);
        sum += one;
        if (strcmp(k->url, world_path(&c->w, name)) == 0)
            ret = *k;
    }
    inside_leave(&in);
    if (all != NULL)
        *all = sum;
    return ret;
}

static bool has(struct team *c, const char *who, const char *name)
{
    return keeper_in(c, who, name, NULL).alias[0] != '\0';
}

/* Backdated KEEPER entries. The first three each copy one thing of `like`, if that is given. */
static void forge(struct team *c, const char *who, const struct sl_keeper_info *like,
                  unsigned count)
{
    static struct world_os disk;
    struct sl_os os = *world_os_start(&disk);
    struct sl_entry_content says[FLOOD];
    struct sl_buf bodies[FLOOD];
    struct inside in;

    inside_enter(&in, c, who);
    os.clock = long_ago;
    in.sl->os = &os;
    for (unsigned i = 0; i < count; i++) {
        struct sl_keeper_body fields = { .keeper.shard = (uint8_t)(100 + i) };
        sl_id_generate(&fields.keeper.id);
        (void)snprintf(fields.keeper.alias, sizeof fields.keeper.alias, "junk-%u", i);
        (void)snprintf(fields.keeper.url, sizeof fields.keeper.url, "%s/nowhere/%u", c->w.dir, i);
        if (like != NULL && i == 0)
            memcpy(fields.keeper.alias, like->alias, sizeof like->alias);
        if (like != NULL && (i == 1 || i == 2))
            fields.keeper.shard = like->shard;
        if (like != NULL && i == 2)
            fields.keeper.id = like->id;
        bodies[i] = sl_buf_upto(4096);
        CHECK_EQ(sl_keeper_body_write(&fields, &bodies[i], NULL), SL_OK);
        says[i] = (struct sl_entry_content){ .kind = SL_ENTRY_KEEPER,
                                             .journal_body = sl_buf_view(&bodies[i]) };
    }
    inside_must(&in, sl_entries_publish(in.sl, &in.o, NULL, says, count, &in.err), "forging");
    for (unsigned i = 0; i < count; i++)
        sl_buf_clear(&bodies[i]);
    inside_leave(&in);
}

static void offload(struct team *c)
{
    world_file(&c->w, "card/a.bin", 7, 100000);
    c->w.home = "maker";
    c->w.locker = "sound";
    CHECK_EQ(world_offload(&c->w, NULL, "S001", NULL), SL_OK);
    c->w.home = c->w.locker = NULL;
}

/* DEED-23: "attic" has proved footage, and is unplugged; "cellar" was only filled. */
static void true_keepers__are_found_among_forged_ones(void)
{
    uint64_t sets[RESTORED_ORDERS];
    struct team c;

    team_whole(&c, 2, 3);
    const struct sl_phrase words = restored_prepare(&c, TEAM_EDITOR);
    CHECK_EQ(add_keeper(&c, "maker", "attic"), SL_OK);
    offload(&c);
    CHECK_EQ(add_keeper(&c, "maker", "cellar"), SL_OK);
    const struct sl_keeper_info attic = keeper_in(&c, "maker", "attic", NULL),
                                cellar = keeper_in(&c, "maker", "cellar", NULL);
    CHECK_EQ(rename(attic.url, world_path(&c.w, "unplugged")), 0);
    forge(&c, "maker", &attic, 2);
    forge(&c, "maker", &cellar, FLOOD);
    for (unsigned order = 0; order < RESTORED_ORDERS; order++) {
        restored_home(&c, &words, order);
        CHECK(order == 0 || !has(&c, RESTORED, "cellar")); /* the choice is still open */
        read_journal(&c, RESTORED, order == 1);
        CHECK(strstr(c.w.heard, "in total, 38 added keepers are not used") != NULL);
        CHECK(strcmp(keeper_in(&c, RESTORED, "attic", &sets[order]).alias, "attic") == 0);
        CHECK(has(&c, RESTORED, "cellar") && has(&c, RESTORED, "keepers/2"));
        CHECK(sets[order] == sets[0]);
    }
    read_journal(&c, "maker", false); /* DEED-24: a key in force makes no home drop a keeper */
    read_journal(&c, "maker", false);
    CHECK(has(&c, "maker", "attic") && has(&c, "maker", "cellar"));
    team_end(&c);
}

/* DEED-24: while the true folder is unplugged, the hash may favour a forged address of its id. */
static void forged_address__gives_way_once_the_folder_is_there(void)
{
    struct team c;

    team_whole(&c, 2, 3);
    const struct sl_phrase words = restored_prepare(&c, TEAM_EDITOR);
    CHECK_EQ(add_keeper(&c, "maker", "attic"), SL_OK);
    const struct sl_keeper_info attic = keeper_in(&c, "maker", "attic", NULL);
    CHECK_EQ(rename(attic.url, world_path(&c.w, "unplugged")), 0);
    for (unsigned i = 0; i < 8; i++)
        forge(&c, "maker", &attic, 3);
    restored_home(&c, &words, 0);
    read_journal(&c, RESTORED, false);
    CHECK_EQ(rename(world_path(&c.w, "unplugged"), attic.url), 0);
    read_journal(&c, RESTORED, false);
    CHECK(has(&c, RESTORED, "attic"));
    team_end(&c);
}

/* The trustees order the heir, who cancels so many sessions of the thief's. */
static void replace_administrator(struct team *c, unsigned undone)
{
    struct sl_settled settled;
    struct sl_motion_shown line;
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_propose_admin order = { .at = world_at(&c->w, "t1"),
                                            .contact = team_paper(c, HEIR, "card") };
    const struct sl_answer_job yes = { .id = line.id, .yes = true };

    CHECK_EQ(world_finish(&c->w, sl, sl_propose_admin(sl, &order, &line, &c->w.err)), SL_E_RETRY);
    CHECK_EQ(team_answer_as(c, NULL, "t1", &yes), SL_OK);
    CHECK_EQ(team_answer_as(c, NULL, "t2", &yes), SL_OK);
    forge(c, "maker", NULL, FLOOD); /* nobody has seen it: `settle` lists it first */
    read_journal(c, HEIR, false);   /* the first look makes it the administrator's home */
    read_journal(c, HEIR, false);
    read_journal(c, "t3", true);
    sl = world_start(&c->w, NULL);
    const struct sl_work_question question = { team_cancel_changes, &undone };
    const struct sl_settle_former_admins settle = { .at = world_at(&c->w, HEIR),
                                                    .question = &question };
    CHECK_EQ(world_finish(&c->w, sl, sl_settle_former_admins(sl, &settle, &settled, &c->w.err)),
             SL_OK);
}

/* Sessions that name every shard number. */
static void use_every_number(struct team *c)
{
    const struct sl_entry_content nothing = { .kind = SL_ENTRY_CHECKPOINT };
    struct inside in;

    inside_enter(&in, c, "maker");
    struct sl_vault *v = in.o.vault;
    for (unsigned number = 0; number < 256; number += SL_KEEPERS_MAX) {
        for (v->keeper_count = 0; v->keeper_count < SL_KEEPERS_MAX; v->keeper_count++) {
            struct sl_keeper_info *k = &v->keepers[v->keeper_count];
            if (k->url[0] == '\0')
                (void)snprintf(k->url, sizeof k->url, "%s/nowhere", c->w.dir);
            if (v->keeper_count > 2)
                sl_id_generate(&k->id);
            k->shard = (uint8_t)(number + v->keeper_count);
        }
        (void)sl_entries_publish(in.sl, &in.o, NULL, &nothing, 0, &in.err);
    }
    inside_leave(&in);
}

/* ARREST-4: the ended key repeats the additions of true keepers, and moves each to its own address.
 */
static void write_about_true_keepers(struct team *c)
{
    struct inside in;

    inside_enter(&in, c, "maker");
    const size_t true_count = in.o.vault->keeper_count;
    for (size_t i = true_count - 2; i < true_count; i++) { /* one from the setup, and "attic" */
        SL_AUTO_CLEAR(buf) added = sl_buf_upto(4096), moved = sl_buf_upto(4096);
        const struct sl_keeper_body fields = { .keeper = in.o.vault->keepers[i] };
        CHECK_EQ(sl_keeper_body_write(&fields, &added, NULL), SL_OK);
        CHECK_EQ(sl_keeper_moved_body_write(&fields, &moved, NULL), SL_OK);
        const struct sl_entry_content entries[] = {
            { .kind = SL_ENTRY_KEEPER, .journal_body = sl_buf_view(&added) },
            { .kind = SL_ENTRY_MOVED, .journal_body = sl_buf_view(&moved) },
        };
        inside_must(&in, sl_entries_publish(in.sl, &in.o, NULL, entries, 2, &in.err), "forging");
    }
    inside_leave(&in);
    read_journal(c, HEIR, true);
    inside_enter(&in, c, HEIR);
    CHECK_EQ(in.o.vault->lost & ((1u << true_count) - 1), 0);
    inside_leave(&in);
}

/* DEED-24 */
static void ended_key_blocks_nothing(unsigned undone)
{
    struct sl_invited invited;
    struct team c;

    team_whole(&c, 2, 3);
    const struct sl_phrase words = restored_prepare(&c, TEAM_EDITOR);
    CHECK_EQ(add_keeper(&c, "maker", "attic"), SL_OK);
    offload(&c);
    team_must(&c, team_person(&c, NULL, HEIR), HEIR);
    struct sl *sl = world_start(&c.w, NULL);
    const struct sl_invite invite = { .at = world_at(&c.w, "maker"),
                                      .contact = team_paper(&c, HEIR, "card") };
    CHECK_EQ(world_finish(&c.w, sl, sl_invite_person(sl, &invite, &invited, &c.w.err)), SL_OK);
    CHECK_EQ(team_accept(&c, NULL, HEIR), SL_OK);
    replace_administrator(&c, undone);
    use_every_number(&c);
    write_about_true_keepers(&c);
    CHECK_EQ(rename(world_path(&c.w, "attic"), world_path(&c.w, "unplugged")), 0);
    CHECK_EQ(add_keeper(&c, HEIR, "barn"), SL_OK);
    CHECK(strstr(c.w.heard, "limited number of keepers, and replaces keeper 'junk-") != NULL);
    read_journal(&c, HEIR, false);
    read_journal(&c, "t3", true);
    CHECK(has(&c, HEIR, "barn") && has(&c, HEIR, "attic") && has(&c, HEIR, "keepers/2"));
    CHECK(has(&c, "t3", "barn") && has(&c, "t3", "attic"));
    for (unsigned order = 0; order < 2; order++) {
        restored_home(&c, &words, order);
        read_journal(&c, RESTORED, false);
        CHECK(has(&c, RESTORED, "barn") && has(&c, RESTORED, "attic"));
    }
    team_end(&c);
}

static void cancelled_keepers__give_way_to_the_new_administrator(void)
{
    ended_key_blocks_nothing(1);
}

static void empty_keepers_of_an_ended_key__give_way_too(void)
{
    ended_key_blocks_nothing(0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(true_keepers__are_found_among_forged_ones),
        CASE(forged_address__gives_way_once_the_folder_is_there),
        CASE(cancelled_keepers__give_way_to_the_new_administrator),
        CASE(empty_keepers_of_an_ended_key__give_way_too),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
