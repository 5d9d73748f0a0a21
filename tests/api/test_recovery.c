/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * People who have nothing left but 24 words.
 */
#include "api/recovery_phrase.h"
#include "format/recovery_keys.h"
#include "members/recovery_record.h"
#include "open_production/sync_journal.h"

/* ---- a way back ---- */

struct came { /* what a person is told who comes back */
    unsigned films;
    struct sl_accepted film; /* the last */
};

static sl_rc keep_film(void *who, const struct sl_accepted *film, struct sl_err *err)
{
    struct came *came = who;

    (void)err;
    came->films++;
    came->film = *film;
    return SL_OK;
}

static sl_rc leave_as(struct team *c, const struct sl_os *os, const char *who)
{
    struct sl *sl = world_start(&c->w, os);
    struct sl_key_location at = world_at(&c->w, who);
    struct sl_recovery_record_stored left;

    return world_finish(&c->w, sl, sl_store_recovery_record(sl, &at, &left, &c->w.err));
}

/* Back in the home `who` with words and what lies in `place`. */
static sl_rc back_from(struct team *c, const struct sl_os *os, const char *who,
                       const struct sl_phrase *words, const char *place, struct came *came)
{
    struct sl *sl = world_start(&c->w, os);
    struct sl_person_restore job = { .at = world_at(&c->w, who),
                                     .phrase = { .fd = pipe_of(said(words, 0, "")) },
                                     .keeper = world_path(&c->w, place),
                                     .film = keep_film,
                                     .ctx = came };
    struct sl_person_restored come;

    *came = (struct came){ 0 };
    sl_rc rc = world_finish(&c->w, sl, sl_person_restore(sl, &job, &come, &c->w.err));
    (void)close(job.phrase.fd);
    return rc;
}

/* One keeper's folder is copied away; all else is gone. */
static void lose_all_but(struct team *c, unsigned keeper, const char *to)
{
    world_copy(world_keeper(&c->w, keeper), world_path(&c->w, to));
    folder_remove(world_path(&c->w, "keepers"));
}

static void offload(struct team *c, const char *home, const char *locker, const char *roll)
{
    c->w.home = home;
    c->w.locker = locker;
    CHECK_EQ(world_offload(&c->w, NULL, roll, NULL), SL_OK);
    c->w.home = c->w.locker = NULL;
}

static bool reads(struct team *c, const char *home, const char *what)
{
    c->w.reader = home;
    folder_remove(world_path(&c->w, "out"));
    CHECK_EQ(world_restore(&c->w, NULL, what, "out", NULL), SL_OK);
    c->w.reader = NULL;
    return world_same(&c->w, "card", "out");
}

/* BACK-3, BACK-5 */
static void director__is_back_with_24_words_and_one_folder(void)
{
    struct team c = { 0 };
    struct came came;

    world_new(&c.w, 2, 1); /* without trustees: this home held all */
    world_file(&c.w, "card/a.bin", 7, 3u << 20);
    struct sl_phrase words = words_of(&c, "abroad");
    CHECK_EQ(leave_as(&c, NULL, "abroad"), SL_OK);
    CHECK_EQ(world_offload(&c.w, NULL, "A001", NULL), SL_OK);
    lose_all_but(&c, 2, "copy");
    folder_remove(world_path(&c.w, "abroad"));
    CHECK_EQ(back_from(&c, NULL, "new", &words, "copy", &came), SL_OK);
    CHECK(came.films == 1 && !came.film.again && came.film.granted == 2 && came.film.trustees == 0);
    CHECK(world_said(&c.w, "will be read from where you found it"));
    CHECK(reads(&c, "new", "camera/A001"));

    /* The home is the maker's: it goes on. And the same words twice change nothing. */
    CHECK_EQ(back_from(&c, NULL, "new", &words, "copy", &came), SL_OK);
    CHECK(came.films == 1 && came.film.again);
    CHECK(reads(&c, "new", "camera/A001"));
    world_end(&c.w);
}

static void editor_and_trustee__are_back_without_a_share(void)
{
    struct team c;
    struct came came;

    team_whole(&c, 2, 3);
    world_file(&c.w, "card/a.bin", 7, 100000);
    offload(&c, "maker", "sound", "S001");
    struct sl_phrase ana = words_of(&c, TEAM_EDITOR), t1 = words_of(&c, "t1");
    CHECK_EQ(leave_as(&c, NULL, TEAM_EDITOR), SL_OK);
    CHECK_EQ(leave_as(&c, NULL, "t1"), SL_OK);
    folder_remove(world_path(&c.w, TEAM_EDITOR));
    folder_remove(world_path(&c.w, "t1"));
    CHECK_EQ(back_from(&c, NULL, "ana-2", &ana, "keepers/1", &came), SL_OK);
    CHECK(came.films == 1 && !came.film.trustee && !came.film.revoked && came.film.answered == 2);
    CHECK(strcmp(came.film.trustee_names, "t1, t2 and t3") == 0);
    CHECK(reads(&c, "ana-2", "sound/S001"));
    CHECK_EQ(team_open_as(&c, NULL, "ana-2", &(struct sl_unlock){ .reason = "the cut" }, NULL),
             SL_OK);

    /* A trustee's voice is back; the old invitation has the share. */
    CHECK_EQ(back_from(&c, NULL, "t1", &t1, "keepers/2", &came), SL_OK);
    CHECK(came.film.trustee && came.film.number == 0);
    CHECK_EQ(team_answer(&c, NULL, "t1", true), SL_E_MISSING);
    CHECK_EQ(team_accept(&c, NULL, "t1"), SL_OK);
    CHECK_EQ(team_verify(&c, NULL, "t1"), SL_OK);
    CHECK_EQ(team_answer(&c, NULL, "t1", true), SL_OK);
    team_end(&c);
}

static void words__that_left_no_way_back_there_keep_nothing(void)
{
    struct team c;
    struct came came;

    team_whole(&c, 1, 1);
    struct sl_phrase ana = words_of(&c, TEAM_EDITOR), t1 = words_of(&c, "t1");
    CHECK_EQ(leave_as(&c, NULL, "t1"), SL_OK);
    CHECK_EQ(back_from(&c, NULL, "new", &ana, "keepers/1", &came), SL_E_MISSING);
    CHECK(world_said(&c.w, "no recovery record of yours"));
    CHECK_EQ(back_from(&c, NULL, "new", &t1, "people", &came), SL_E_MISSING);
    CHECK(world_said(&c.w, "no keeper's folder"));
    CHECK_EQ(back_from(&c, NULL, TEAM_EDITOR, &t1, "keepers/1", &came), SL_E_REFUSED);
    CHECK(world_said(&c.w, "belongs to another person"));
    CHECK(!world_is_there(&c.w, "new") && came.films == 0);
    team_end(&c);
}

static sl_rc take_back(struct team *c, const char *name)
{
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_key_location at = world_at(&c->w, "maker");
    struct sl_member_revoked ret;
    const struct sl_key_revoke revocation = { .at = at, .name = name };

    return world_finish(&c->w, sl, sl_key_revoke(sl, &revocation, &ret, &c->w.err));
}

/* They read what they could read before, as their home would, and hear that it was taken back. */
static void key_that_was_taken_back__says_so(void)
{
    struct team c;
    struct came came;

    team_whole(&c, 1, 1);
    world_file(&c.w, "card/a.bin", 7, 1000);
    offload(&c, "maker", "sound", "S001");
    struct sl_phrase ana = words_of(&c, TEAM_EDITOR);
    CHECK_EQ(leave_as(&c, NULL, TEAM_EDITOR), SL_OK);
    CHECK_EQ(take_back(&c, TEAM_EDITOR), SL_OK);
    CHECK_EQ(back_from(&c, NULL, "new", &ana, "keepers/1", &came), SL_OK);
    CHECK(came.film.revoked);
    CHECK(reads(&c, "new", "sound/S001"));
    team_end(&c);
}

/* Two films on one disk; of the first an old way back lies there, and a newer one. */
static void films__of_one_person_come_back_together(void)
{
    static const char *const lockers[] = { "camera" };
    struct team c = { 0 };
    struct came came;
    char specs[2][FOLDER_TEXT + 64], command[FOLDER_TEXT + 64];

    world_new(&c.w, 2, 1);
    CHECK_EQ(leave_as(&c, NULL, "abroad"), SL_OK);
    CHECK_EQ(leave_as(&c, NULL, "abroad"), SL_OK);
    for (unsigned i = 0; i < 2; i++)
        (void)snprintf(specs[i], sizeof specs[i], "k%u=%s", i + 1, world_keeper(&c.w, i + 1));
    const char *const keepers[] = { specs[0], specs[1] };
    struct sl *sl = world_start(&c.w, NULL);
    struct sl_init job = { .at = world_at(&c.w, "abroad"),
                           .keepers = keepers,
                           .keeper_count = 2,
                           .need = 1,
                           .lockers = lockers,
                           .locker_count = 1 };
    job.at.production = "second";
    CHECK_EQ(world_finish(&c.w, sl, sl_init_production(sl, &job, NULL, &c.w.err)), SL_OK);
    sl = world_start(&c.w, NULL);
    struct sl_recovery_record_stored left;
    CHECK_EQ(world_finish(&c.w, sl, sl_store_recovery_record(sl, &job.at, &left, &c.w.err)), SL_OK);
    CHECK_EQ(left.number, 0); /* of this production */
    struct sl_phrase words = words_of(&c, "abroad");
    CHECK_EQ(back_from(&c, NULL, "new", &words, "keepers/1", &came), SL_OK);
    CHECK_EQ(came.films, 2);
    CHECK(world_is_there(&c.w, "new/productions/film/vault.txt") &&
          world_is_there(&c.w, "new/productions/film-2/vault.txt"));
    (void)snprintf(command, sizeof command, "cd '%s' && mkdir all && cp -r keepers/*/* all",
                   world_path(&c.w, ""));
    CHECK_EQ(system(command), 0); /* NOLINT(cert-env33-c): folders of this test */
    CHECK_EQ(back_from(&c, NULL, "newer", &words, "all", &came), SL_OK);
    CHECK_EQ(came.films, 2); /* not once for each keeper */
    world_end(&c.w);
}

static sl_rc fill(struct team *c, const char *keeper)
{
    struct sl_key_location at = world_at(&c->w, "maker");
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_filled filled;
    const struct sl_keeper_fill fill_job = { .at = at, .alias = keeper };

    return world_finish(&c->w, sl, sl_keeper_fill(sl, &fill_job, &filled, &c->w.err));
}

/* BACK-4: whoever fills a keeper knows neither the words nor the name behind them. */
static void keeper_that_was_filled__brings_them_back_too(void)
{
    char command[400];
    struct team c;
    struct came came;

    team_whole(&c, 1, 1);
    struct sl_phrase ana = words_of(&c, TEAM_EDITOR);
    CHECK_EQ(leave_as(&c, NULL, TEAM_EDITOR), SL_OK);
    (void)snprintf(command, sizeof command, "rm -r '%s'/*/s/*", world_keeper(&c.w, 2));
    CHECK_EQ(system(command), 0); /* NOLINT(cert-env33-c): a folder of this test */
    CHECK_EQ(back_from(&c, NULL, "new", &ana, "keepers/2", &came), SL_E_MISSING);
    CHECK_EQ(fill(&c, "k2"), SL_OK);
    CHECK_EQ(back_from(&c, NULL, "new", &ana, "keepers/2", &came), SL_OK);
    team_end(&c);
}

/* BACK-6: who reads the journal knows the file key and the names, and writes a newer way back into
 * another's place: to keepers and a film of their own, say. */
static void way_back__of_somebody_else_is_passed_over(void)
{
    struct sl_recovery_keys keys = { 0 };
    SL_AUTO_CLEAR(buf) stored_entry = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(secret) *room = NULL;
    SL_AUTO_FREE(entry_writer) *b = NULL;
    struct sl_recovery_invitation own;
    struct sl_view setup_entry;
    struct inside ana, thief;
    struct came came;
    struct team c;

    team_whole(&c, 1, 1);
    struct sl_phrase words = words_of(&c, TEAM_EDITOR);
    CHECK_EQ(leave_as(&c, NULL, TEAM_EDITOR), SL_OK);
    inside_enter(&ana, &c, TEAM_EDITOR);
    inside_must(&ana, sl_recovery_keys_derive(ana.o.vault->person, 1, &keys, &ana.err), "keys");
    inside_must(&ana, sl_production_sync_journal(ana.sl, &ana.o, false, &j, &ana.err), "journal");
    inside_must(&ana, sl_invite_read_setup_body(j, &stored_entry, &setup_entry, &ana.err),
                "founding");
    inside_must(&ana, sl_recovery_invitation_init(&ana.o, setup_entry, &own, &ana.err), "card");
    inside_enter(&thief, &c, "t1");
    inside_must(&thief, sl_secret_new_zeroed(SL_INVITATION_MAX, &room, &thief.err), "room");
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(room), SL_INVITATION_MAX);
    own.args.vault = thief.o.vault;
    own.args.role = SL_INVITED_MEMBER;
    inside_must(&thief, sl_invite_encode(&own.args, &plain, &thief.err), "a false one");
    const struct sl_entry_content says = { .kind = SL_ENTRY_RECOVERY_RECORD,
                                           .body = sl_buf_view(&plain),
                                           .recipients = &own.me.contact.recipient,
                                           .recipient_count = 1,
                                           .file_key = &keys.file_key };
    inside_must(&thief,
                sl_entry_writer_open_with_name_key(thief.sl, thief.o.home, thief.o.vault, NULL,
                                                   &keys.name_key, &b, &thief.err),
                "session");
    inside_must(&thief, sl_entry_writer_add(b, &says, &thief.err), "saying");
    inside_must(&thief, sl_entry_writer_commit(b, &thief.err), "close");
    inside_must(&thief, sl_entry_writer_send(b, &thief.err), "send");
    sl_recovery_keys_clear(&keys);
    inside_leave(&thief);
    inside_leave(&ana);
    CHECK_EQ(back_from(&c, NULL, "new", &words, "keepers/1", &came), SL_OK); /* by the older one */
    CHECK_EQ(came.films, 1);
    team_end(&c);
}

/* ---- handed on ---- */

static sl_rc invite(struct team *c, const char *home, const char *who, struct sl_invited *ret)
{
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_invite job = { .at = world_at(&c->w, home),
                             .contact = team_paper(c, who, "card"),
                             .out = team_paper(c, who, "again") };

    (void)unlink(job.out);
    return world_finish(&c->w, sl, sl_invite_person(sl, &job, ret, &c->w.err));
}

/* BACK-1, BACK-2 */
static void anybody_who_takes_part__hands_on_what_all_have(void)
{
    static const struct {
        const char *by, *to;
    } ways[] = { { TEAM_EDITOR, "t1" }, { "t2", TEAM_EDITOR }, { "maker", "t2" } };
    struct sl_accepted got = { 0 };
    struct sl_invited made = { 0 };
    struct team c;

    team_whole(&c, 2, 3);
    for (size_t i = 0; i < sizeof ways / sizeof *ways; i++) {
        struct sl_phrase words = words_of(&c, ways[i].to);
        folder_remove(world_path(&c.w, ways[i].to));
        team_forget(&c, ways[i].to, "card");
        CHECK_EQ(come_back(&c, ways[i].to, said(&words, 0, ""), NULL), SL_OK);
        CHECK_EQ(invite(&c, ways[i].by, ways[i].to, &made), SL_OK);
        CHECK(made.handed_on && strcmp(made.alias, ways[i].to) == 0);
        CHECK_EQ(team_accept_as(&c, NULL, ways[i].to, "again", NULL, &got), SL_OK);
        CHECK(got.handed_on && got.keepers == 2 && got.answered == 2 && got.number == 0);
        CHECK(strcmp(got.code, made.code) == 0 && strcmp(got.admin_code, made.admin_code) == 0);
    }
    CHECK_EQ(team_person(&c, NULL, "gus"), SL_OK);
    CHECK_EQ(invite(&c, TEAM_EDITOR, "gus", &made), SL_E_REFUSED); /* a newcomer is the maker's */
    CHECK(world_said(&c.w, "only the administrator"));
    CHECK_EQ(take_back(&c, TEAM_EDITOR), SL_OK);
    CHECK_EQ(invite(&c, "t1", TEAM_EDITOR, &made), SL_E_REFUSED);
    CHECK(world_said(&c.w, "revoked the key in this contact file"));
    CHECK_EQ(invite(&c, TEAM_EDITOR, "t1", &made), SL_E_REFUSED);
    CHECK(world_said(&c.w, "the key of this key folder"));
    team_end(&c);
}

/* What a friend keeps for a trustee: it has the share, and opens with the trustee's words alone. */
static void invite__oneself_brings_a_trustee_back_with_the_share(void)
{
    struct sl_invited made = { 0 };
    struct sl_accepted got = { 0 };
    struct team c;

    team_whole(&c, 1, 1);
    struct sl_phrase words = words_of(&c, "t1");
    struct sl *sl = world_start(&c.w, NULL);
    struct sl_invite job = { .at = world_at(&c.w, "t1"), .me = true };
    CHECK_EQ(world_finish(&c.w, sl, sl_invite_person(sl, &job, &made, &c.w.err)), SL_E_USAGE);
    job.out = team_paper(&c, "t1", "me");
    sl = world_start(&c.w, NULL);
    CHECK_EQ(world_finish(&c.w, sl, sl_invite_person(sl, &job, &made, &c.w.err)), SL_OK);
    folder_remove(world_path(&c.w, "t1"));
    team_forget(&c, "t1", "card");
    team_forget(&c, "t1", "invite");
    CHECK_EQ(come_back(&c, "t1", said(&words, 0, ""), NULL), SL_OK);
    CHECK_EQ(team_accept_as(&c, NULL, "t1", "me", NULL, &got), SL_OK);
    CHECK(got.number == 1 && strcmp(got.code, made.code) == 0);
    CHECK_EQ(team_verify(&c, NULL, "t1"), SL_OK);
    team_end(&c);
}

/* The program writes none for a stranger. Whoever does it all the same lets nobody in. */
static void stranger__is_let_in_by_nobody_but_the_maker(void)
{
    SL_AUTO_CLEAR(buf) stored_entry = sl_buf_upto(SL_STORED_ENTRY_BYTES), file = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_contact_file gus;
    struct inside ana;
    struct team c;

    team_whole(&c, 1, 1);
    CHECK_EQ(team_person(&c, NULL, "gus"), SL_OK);
    inside_enter(&ana, &c, TEAM_EDITOR);
    struct sl_invite_args in = {
        .vault = ana.o.vault, .to = &gus, .role = SL_INVITED_MEMBER, .forwarded = true
    };
    inside_must(&ana, sl_file_read_contact(ana.sl, team_paper(&c, "gus", "card"), &gus, &ana.err),
                "gus");
    inside_must(&ana, sl_production_sync_journal(ana.sl, &ana.o, false, &j, &ana.err), "journal");
    inside_must(&ana, sl_invite_read_setup_body(j, &stored_entry, &in.setup_body, &ana.err),
                "founding");
    inside_must(&ana, sl_secret_new_zeroed(SL_INVITATION_MAX, &room, &ana.err), "room");
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(room), SL_INVITATION_MAX);
    inside_must(&ana, sl_invite_encode(&in, &plain, &ana.err), "an invitation");
    inside_must(
        &ana, sl_file_encrypt_armored(sl_buf_view(&plain), &gus.contact.recipient, &file, &ana.err),
        "sealed");
    inside_must(
        &ana,
        sl_file_write_new(ana.sl, team_paper(&c, "gus", "invite"), sl_buf_view(&file), &ana.err),
        "file");
    inside_leave(&ana);
    CHECK_EQ(team_accept(&c, NULL, "gus"), SL_E_REFUSED);
    CHECK(world_said(&c.w, "your key is not in the journal") &&
          world_said(&c.w, "2 of the production's 2 "));
    CHECK(!world_is_there(&c.w, "gus/productions/film"));
    team_end(&c);
}

/* A maker's home in strange hands invites without a word to the journal. */
static void maker__invites_nobody_whom_the_journal_does_not_name(void) /* BACK-2 */
{
    SL_AUTO_CLEAR(buf) stored_entry = sl_buf_upto(SL_STORED_ENTRY_BYTES), file = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_contact_file gus;
    struct inside maker;
    struct team c;

    team_whole(&c, 1, 1);
    CHECK_EQ(team_person(&c, NULL, "gus"), SL_OK);
    inside_enter(&maker, &c, "maker");
    struct sl_invite_args in = { .vault = maker.o.vault, .to = &gus, .role = SL_INVITED_MEMBER };
    inside_must(&maker,
                sl_file_read_contact(maker.sl, team_paper(&c, "gus", "card"), &gus, &maker.err),
                "gus");
    inside_must(&maker, sl_production_sync_journal(maker.sl, &maker.o, false, &j, &maker.err),
                "journal");
    inside_must(&maker, sl_invite_read_setup_body(j, &stored_entry, &in.setup_body, &maker.err),
                "founding");
    inside_must(&maker, sl_secret_new_zeroed(SL_INVITATION_MAX, &room, &maker.err), "room");
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(room), SL_INVITATION_MAX);
    inside_must(&maker, sl_invite_encode(&in, &plain, &maker.err), "an invitation");
    inside_must(
        &maker,
        sl_file_encrypt_armored(sl_buf_view(&plain), &gus.contact.recipient, &file, &maker.err),
        "sealed");
    inside_must(&maker,
                sl_file_write_new(maker.sl, team_paper(&c, "gus", "invite"), sl_buf_view(&file),
                                  &maker.err),
                "file");
    inside_leave(&maker);
    CHECK_EQ(team_accept(&c, NULL, "gus"), SL_E_REFUSED);
    CHECK(world_said(&c.w, "your key is not in the journal") &&
          world_said(&c.w, "2 of the production's 2 "));
    CHECK(!world_is_there(&c.w, "gus/productions/film"));
    world_hide(&c.w, 1, true); /* which may have it */
    CHECK_EQ(team_accept(&c, NULL, "gus"), SL_OK);
    world_hide(&c.w, 1, false);
    team_end(&c);
}

/* BACK-2: whose key was taken back is let in by no older invitation; a trustee's is never. */
static void invitation__of_before_lets_nobody_in_who_was_taken_back(void)
{
    struct sl_accepted got = { 0 };
    struct team c;

    team_whole(&c, 2, 3);
    CHECK_EQ(take_back(&c, TEAM_EDITOR), SL_OK);
    folder_remove(world_path(&c.w, "ana/productions"));
    CHECK_EQ(team_accept(&c, NULL, TEAM_EDITOR), SL_E_REFUSED);
    CHECK(world_said(&c.w, "revoked your key"));
    CHECK_EQ(team_accept_as(&c, NULL, "t1", "invite", NULL, &got), SL_OK);
    CHECK(got.again && got.number == 1);
    team_end(&c);
}

/* ---- killed between any two writes ---- */

static struct team *here;
static struct sl_phrase here_words;
static uint64_t dies_at;

static void leaving_and_coming(void *who)
{
    static struct world_os os;
    struct came came;

    (void)who;
    (void)world_os_start(&os);
    os.dies_at = dies_at;
    os.chosen = FAULT_BIT(CALL_PWRITEV) | FAULT_BIT(CALL_LINKAT) | FAULT_BIT(CALL_RENAMEAT) |
                FAULT_BIT(CALL_UNLINKAT) | FAULT_BIT(CALL_MKDIRAT);
    CHECK_EQ(leave_as(here, &os.fault.os, TEAM_EDITOR), SL_OK);
    CHECK_EQ(back_from(here, &os.fault.os, "new", &here_words, "keepers/1", &came), SL_OK);
}

static void way_back__left_or_taken_by_halves_is_done_again(void)
{
    int ended = WORLD_KILLED;
    struct came came;
    struct team c;

    team_whole(&c, 1, 1);
    here = &c;
    here_words = words_of(&c, TEAM_EDITOR);
    team_freeze(&c);
    for (dies_at = 1; ended == WORLD_KILLED && dies_at < 1000;
         dies_at += (size_t)3 * CHECK_SPARSE) {
        team_thaw(&c);
        ended = world_apart(leaving_and_coming, NULL);
        CHECK_EQ(leave_as(&c, NULL, TEAM_EDITOR), SL_OK);
        CHECK_EQ(back_from(&c, NULL, "new", &here_words, "keepers/2", &came), SL_OK);
        CHECK_EQ(came.films, 1);
        if (check_failures != 0) {
            printf("# that was with the kill at call %ju: %s\n", (uintmax_t)dies_at, c.w.err.text);
            break;
        }
    }
    printf("# writes: %ju\n", (uintmax_t)dies_at);
    CHECK(ended == 0 && dies_at > 30);
    team_unfreeze(&c);
    team_end(&c);
}

static const struct check_case cases[] = {
    CASE(director__is_back_with_24_words_and_one_folder),
    CASE(editor_and_trustee__are_back_without_a_share),
    CASE(words__that_left_no_way_back_there_keep_nothing),
    CASE(key_that_was_taken_back__says_so),
    CASE(films__of_one_person_come_back_together),
    CASE(keeper_that_was_filled__brings_them_back_too),
    CASE(way_back__of_somebody_else_is_passed_over),
    CASE(anybody_who_takes_part__hands_on_what_all_have),
    CASE(invite__oneself_brings_a_trustee_back_with_the_share),
    CASE(stranger__is_let_in_by_nobody_but_the_maker),
    CASE(maker__invites_nobody_whom_the_journal_does_not_name),
    CASE(invitation__of_before_lets_nobody_in_who_was_taken_back),
    CASE(way_back__left_or_taken_by_halves_is_done_again),
};

int main(void)
{
    return check_run(cases, sizeof cases / sizeof *cases);
}
