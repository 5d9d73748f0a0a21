/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lockers that are created after setup: `locker new` killed at every write, an administrator's key
 * that floods the journal with false lockers, and the paths of a mount after a replacement.
 */
#include "api/dishonest_member.h"
#include "home/later_lockers.h"
#include "home/secret_files.h"
#include "journal/later_lockers.h"
#include "lockers/later_lockers.h"
#include "lockers/recipients.h"
#include "members/invite.h"
#include "open_production/open.h"
#include "open_production/read_state.h"
#include "open_production/sync_journal.h"
#include "quorum/later_locker.h"
#include "sample.h"

#define SHORT_STRIDE 13u

#define FALSE_LOCKERS 200u

static sl_rc new_locker(struct world *w, const struct sl_os *os, const char *who, const char *name,
                        struct sl_locker_made *ret)
{
    struct sl *sl = world_start(w, os);
    const struct sl_locker_new job = { .at = world_at(w, who),
                                       .name = name,
                                       .instead_of = name == NULL ? "camera" : NULL };

    return sl == NULL ? w->rc : world_finish(w, sl, sl_new_locker(sl, &job, ret, &w->err));
}

static void enter(struct inside *in, struct team *c, const char *who)
{
    const struct sl_key_location at = world_at(&c->w, who);

    *in = (struct inside){ .c = c, .sl = world_start(&c->w, NULL) };
    inside_must(in, sl_production_open(in->sl, &at, &in->o, &in->err), who);
}

/* ---- a kill at every write ---- */

struct attempt {
    struct team *c;
    const char *who;
    uint64_t at;
};

static void dying(void *who)
{
    static struct world_os os;
    struct attempt *a = who;
    struct sl_locker_made made = { 0 };

    (void)world_os_start(&os);
    os.chosen = FAULT_WRITES;
    os.dies_at = a->at;
    CHECK_EQ(new_locker(&a->c->w, &os.fault.os, a->who, NULL, &made), SL_OK);
}

/* LATER-6, judged without sending anything: a kit gets the new locker only if a keeper has its
 * entries, and gets the old one only if the home has no new one. */
static void no_kit_too_early(struct team *c, const char *who)
{
    static const char *const camera[] = { "camera" };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_kit_lockers lockers;
    struct inside in;
    uint32_t copies = 0;

    enter(&in, c, who);
    const struct sl_vault *v = in.o.vault;
    CHECK(v->remembered_count <= 1);
    const struct sl_production_state offline = sl_production_state_of(&in.o, NULL);
    const sl_rc rc = sl_recipient_lockers_for_kit(in.sl, &offline, camera, 1, &lockers, &in.err);
    if (v->remembered_count == 0) {
        CHECK(rc == SL_OK && strcmp(lockers.names[0], "camera") == 0);
    } else if (rc != SL_OK) {
        CHECK(rc == SL_E_RETRY && strcmp(in.err.kind, "locker-unproved") == 0);
    } else {
        CHECK(strcmp(lockers.names[0], "camera-2") == 0);
        inside_must(&in, sl_journal_load(sl_context_os(in.sl), v, true, NULL, &j, &in.err),
                    "journal");
        CHECK_EQ(sl_journal_keepers_with_locker_entries(j, &v->remembered_lockers->announced.id,
                                                        true, &copies, NULL),
                 SL_OK);
        CHECK(copies != 0);
    }
    sl_journal_free(SL_TAKE(j));
    inside_leave(&in);
}

static void one_locker_with_its_key(struct team *c, const char *who)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_locker_made made = { 0 };
    struct sl_locker_key key;
    struct inside in;

    CHECK_EQ(new_locker(&c->w, NULL, who, NULL, &made), SL_OK);
    CHECK(made.ready && made.verified == 2 && strcmp(made.name, "camera-2") == 0);
    enter(&in, c, who);
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    CHECK_EQ(j->later_lockers.count, 1);
    CHECK_EQ(in.o.vault->remembered_count, 1);
    if (made.trustees)
        CHECK_EQ(sl_journal_fetch_encrypted_locker_key(j, j->later_lockers.at, &key, NULL), SL_OK);
    CHECK_EQ(in.o.vault->locker_identities[inside_locker(&in, "camera-2")] == NULL, made.trustees);
    sl_journal_free(SL_TAKE(j));
    inside_leave(&in);
}

static void killed_everywhere(struct team *c, const char *who)
{
    struct attempt a = { c, who, sample_first(1, SHORT_STRIDE) };

    team_freeze(c);
    for (int ended = WORLD_KILLED; ended == WORLD_KILLED && check_failures == 0;
         a.at += sample_step(1, SHORT_STRIDE)) {
        team_thaw(c);
        ended = world_apart(dying, &a);
        CHECK(ended == WORLD_KILLED || ended == 0);
        no_kit_too_early(c, who);
        one_locker_with_its_key(c, who);
    }
    printf("# killed at %ju writes\n", (uintmax_t)a.at);
    CHECK(a.at > 20 && sample_injected(a.at, 1, SHORT_STRIDE));
    team_unfreeze(c);
    team_end(c);
}

static void new_locker__killed_at_every_write_makes_one_with_trustees(void)
{
    struct team c;

    team_new(&c, 1, 1);
    killed_everywhere(&c, "maker");
}

static void new_locker__killed_at_every_write_makes_one_without_trustees(void)
{
    struct team c = { 0 };

    world_new(&c.w, 2, 1);
    killed_everywhere(&c, "abroad");
}

/* ---- a seized administrator ---- */

struct thief {
    struct inside in;
    struct sl_entry_writer *entry_writer;
    struct sl_contact_file editor;
};

static void say_locker(struct thief *t, const struct sl_locker_key *key, const char *name,
                       const struct sl_id *replaces)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(4096), first = sl_buf_upto(4096),
                       second = sl_buf_upto(4096);
    struct sl_locker_name said = { .id = key->locker, .replaces = *replaces };

    (void)snprintf(said.name, sizeof said.name, "%s", name);
    CHECK_EQ(sl_age_recipient_parse(sl_view_of(key->recipient), &said.recipient, NULL), SL_OK);
    CHECK_EQ(sl_locker_key_write(key, &sealed, NULL), SL_OK);
    const struct sl_locker_body fields = { SL_LOCKER_REAL, sl_buf_view(&sealed), { 0 } };
    CHECK_EQ(sl_locker_body_write(&fields, &first, NULL), SL_OK);
    CHECK_EQ(sl_locker_name_write(&said, &second, NULL), SL_OK);
    const struct sl_entry_content both[] = {
        { .kind = SL_ENTRY_LOCKER, .journal_body = sl_buf_view(&first) },
        { .kind = SL_ENTRY_LOCKER_NAME, .journal_body = sl_buf_view(&second) }
    };
    for (size_t i = 0; i < 2; i++)
        CHECK_EQ(sl_entry_writer_add(t->entry_writer, &both[i], NULL), SL_OK);
}

/* It claims to replace `camera`. `id`: NULL for the one that fits its key and name. */
static void say_false_locker(struct thief *t, const char *name, const struct sl_id *id, bool grant)
{
    SL_AUTO_FREE(vault) *own = NULL;
    SL_AUTO_FREE(secret) *r = NULL;
    struct sl_locker_key key = { 0 };

    CHECK_EQ(sl_vault_new(&own, NULL), SL_OK);
    CHECK_EQ(sl_age_identity_new(&own->locker_identities[0], NULL), SL_OK);
    CHECK(sl_scalar_generate(&r, NULL) == SL_OK && sl_point_mul_base_secret(r, &key.c));
    memcpy(key.production, t->in.quorum.production, sizeof key.production);
    sl_age_identity_to_recipient(own->locker_identities[0], &own->lockers[0].recipient);
    sl_age_recipient_to_text(&own->lockers[0].recipient, key.recipient);
    sl_later_locker_id_from_key(&key, name, &key.locker);
    own->lockers[0].id = key.locker = id != NULL ? *id : key.locker;
    CHECK_EQ(
        sl_quorum_encrypt_key_unchecked(&t->in.quorum, own->locker_identities[0], r, &key, NULL),
        SL_OK);
    say_locker(t, &key, name, &t->in.o.vault->lockers[0].id);
    if (grant)
        CHECK_EQ(sl_invite_write_grant_entry(t->entry_writer, own, 0, &t->editor, NULL), SL_OK);
}

/* More are granted to the editor than a home has places for. */
static void flood(struct team *c, struct sl_locker_name *genuine)
{
    struct sl_locker_key key;
    struct thief t;
    char name[32];

    inside_enter(&t.in, c, "maker");
    CHECK_EQ(sl_file_read_contact(t.in.sl, team_paper(c, TEAM_EDITOR, "card"), &t.editor, NULL),
             SL_OK);
    CHECK_EQ(sl_entry_writer_open(t.in.sl, t.in.o.home, t.in.o.vault, NULL, false, &t.entry_writer,
                                  NULL),
             SL_OK);
    genuine[0] = t.in.o.vault->later[inside_locker(&t.in, "camera-2")].announced;
    genuine[1] = t.in.o.vault->later[inside_locker(&t.in, "interviews")].announced;
    say_false_locker(&t, "interviews", &genuine[1].id, true); /* LATER-3 */
    inside_sealed(&t.in, "interviews", &key);
    key.ciphertext[0] ^= 1; /* LATER-4 */
    say_locker(&t, &key, "interviews", &genuine[1].replaces);
    say_false_locker(&t, "camera-2", NULL, false);
    say_false_locker(&t, "camera", NULL, true);
    for (unsigned i = 4; i < FALSE_LOCKERS; i++) {
        (void)snprintf(name, sizeof name, "false-%u", i);
        say_false_locker(&t, name, NULL, i < 70);
    }
    CHECK_EQ(sl_entry_writer_commit(t.entry_writer, NULL), SL_OK);
    CHECK_EQ(sl_entry_writer_send(t.entry_writer, NULL), SL_OK);
    sl_entry_writer_free(t.entry_writer);
    inside_leave(&t.in);
}

static void opens_genuine(struct team *c, const struct sl_locker_name *genuine, bool trusted)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_age_recipient opened;
    struct sl_closed_locker closed;
    struct sl_unlock_result got = { 0 };
    char name[SL_ALIAS_MAX + 1];
    struct inside in;

    sl_later_locker_name_with_id(genuine, 16, name);
    const struct sl_unlock ask = { .locker = name, .reason = "cut", .again = true };
    CHECK_EQ(team_open_as(c, NULL, TEAM_EDITOR, &ask, &got), SL_OK);
    CHECK(got.asked && !got.unlocked);
    CHECK_EQ(team_answer(c, NULL, "t1", true), SL_OK);
    CHECK_EQ(team_open_as(c, NULL, TEAM_EDITOR, &(struct sl_unlock){ .locker = name }, &got),
             SL_OK);
    enter(&in, c, TEAM_EDITOR);
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    CHECK_EQ(j->later_lockers.count, FALSE_LOCKERS); /* two more, and two less with a genuine id */
    CHECK_EQ(sl_journal_later_locker_by_id(j, &genuine->id)->trusted, trusted); /* LATER-5 */
    const int locker = sl_vault_find_locker_by_id(in.o.vault, &genuine->id, 0);
    world_must(locker >= 0 && in.o.vault->locker_identities[locker] != NULL, "it is unlocked");
    sl_age_identity_to_recipient(in.o.vault->locker_identities[locker], &opened);
    CHECK(memcmp(&opened, &genuine->recipient, sizeof opened) == 0);
    const struct sl_key_location at = world_at(&c->w, TEAM_EDITOR);
    CHECK_EQ(sl_close_locker(in.sl, &at, in.o.vault->lockers[locker].alias, &closed, NULL), SL_OK);
    sl_journal_free(SL_TAKE(j));
    inside_leave(&in);
}

/* LATER-7 */
static void writes_only_to_setup_lockers(struct team *c)
{
    struct sl_kit_lockers all;
    struct inside in;
    int locker = -1;

    enter(&in, c, TEAM_EDITOR);
    const struct sl_vault *v = in.o.vault;
    CHECK(v->locker_count > 40 && v->locker_count < SL_LOCKERS_MAX);
    struct sl_production_state state;
    struct sl_err warning;
    CHECK_EQ(sl_production_state_read(in.sl, &in.o, SL_READ_KEEPERS, &state, NULL), SL_OK);
    CHECK_EQ(sl_recipient_locker_for_card(in.sl, &state, "camera", &locker, &warning, NULL), SL_OK);
    CHECK_EQ(locker, 0);
    for (size_t i = 2; i < v->locker_count; i++)
        CHECK_EQ(sl_recipient_locker_for_card(in.sl, &state, v->lockers[i].alias, &locker, &warning,
                                              NULL),
                 SL_E_REFUSED);
    sl_production_state_clear(&state);
    state = sl_production_state_of(&in.o, NULL);
    CHECK_EQ(sl_recipient_lockers_for_kit(in.sl, &state, NULL, 0, &all, NULL), SL_OK);
    CHECK_EQ(all.count, 2);
    inside_leave(&in);
}

static void editor_takes_over(struct team *c)
{
    struct sl_settled settled;
    struct sl_motion_shown line;
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_propose_admin order = { .at = world_at(&c->w, "t1"),
                                            .contact = team_paper(c, TEAM_EDITOR, "card") };

    CHECK_EQ(world_finish(&c->w, sl, sl_propose_admin(sl, &order, &line, &c->w.err)), SL_E_RETRY);
    CHECK_EQ(team_answer_as(c, NULL, "t1", &(struct sl_answer_job){ .id = line.id, .yes = true }),
             SL_OK);
    sl = world_start(&c->w, NULL);
    const struct sl_work_question cancel_all = { team_cancel_changes, &(unsigned){ UINT32_MAX } };
    const struct sl_settle_former_admins settle = { .at = world_at(&c->w, TEAM_EDITOR),
                                                    .question = &cancel_all };
    CHECK_EQ(world_finish(&c->w, sl, sl_settle_former_admins(sl, &settle, &settled, &c->w.err)),
             SL_OK);
    CHECK_EQ(settled.undone, 3);
}

static void false_lockers__hide_no_genuine_one_and_get_no_footage(void)
{
    struct sl_locker_name genuine[2];
    struct sl_locker_made made = { 0 };
    struct team c;

    team_whole(&c, 1, 1);
    CHECK_EQ(new_locker(&c.w, NULL, "maker", NULL, &made), SL_OK);
    CHECK_EQ(new_locker(&c.w, NULL, "maker", "interviews", &made), SL_OK);
    flood(&c, genuine);
    for (size_t i = 0; i < 2; i++)
        opens_genuine(&c, &genuine[i], true);
    writes_only_to_setup_lockers(&c);
    editor_takes_over(&c);
    for (size_t i = 0; i < 2; i++)
        opens_genuine(&c, &genuine[i], false);
    writes_only_to_setup_lockers(&c);
    CHECK_EQ(new_locker(&c.w, NULL, TEAM_EDITOR, NULL, &made), SL_OK);
    CHECK(!made.again && strcmp(made.name, "camera-3") == 0);
    team_end(&c);
}

/* ---- the home's record ---- */

/* LATER-8 */
static void a_planted_record__redirects_nothing(void)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(4096);
    struct team c = { 0 };
    struct inside in;

    world_new(&c.w, 2, 1);
    enter(&in, &c, "abroad");
    const struct sl_later_locker planted = {
        .announced = { .id = { { 1 } }, .name = "camera-2", .recipient = { { 9 } } },
        .local_name = "camera-2",
        .root_name = "camera",
        .chain_root = in.o.vault->lockers[0].id,
        .depth = 1,
        .created_here = true,
        .ready = true,
    };
    CHECK_EQ(sl_later_locker_encode_record(&planted, (struct sl_view){ 0 }, &bytes, NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&bytes, sl_view_of("0123456789abcdef0123456789abcdef"), NULL), SL_OK);
    CHECK_EQ(sl_secret_file_store(in.o.home, in.o.vault, SL_SECRET_DIR_LOCKERS,
                                  "01000000000000000000000000000000", sl_buf_view(&bytes), NULL),
             SL_OK);
    inside_leave(&in);
    enter(&in, &c, "abroad");
    CHECK_EQ(in.o.vault->locker_count, 2);
    CHECK(world_said(&c.w, "was not written by this key folder"));
    inside_leave(&in);
    team_end(&c);
}

/* LATER-1, LATER-2 */
static void locker_name__refuses_every_other_length_and_bad_fields(void)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(4096);
    const struct sl_locker_name good = { .id = { { 1 } }, .name = "b", .recipient = { { 9 } } };
    const struct {
        size_t at;
        uint8_t value;
    } bad[] = { { 0, 'X' }, { 8, 2 }, { 28, 1 }, { 45, '~' }, { 45, 0 }, { 48, 'A' } };
    struct sl_locker_name read;

    CHECK_EQ(sl_locker_name_write(&good, &bytes, NULL), SL_OK);
    const size_t len = bytes.len;
    CHECK_EQ(len, 48 + 62);
    CHECK_EQ(sl_buf_put(&bytes, sl_view_of("x"), NULL), SL_OK);
    for (size_t i = 0; i <= bytes.len; i++)
        CHECK_EQ(sl_locker_name_read((struct sl_view){ bytes.at, i }, &read, NULL),
                 i == len ? SL_OK : SL_E_BROKEN);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        const uint8_t was = bytes.at[bad[i].at];
        bytes.at[bad[i].at] = bad[i].value;
        CHECK_EQ(sl_locker_name_read((struct sl_view){ bytes.at, len }, &read, NULL), SL_E_BROKEN);
        bytes.at[bad[i].at] = was;
    }
}

/* ---- what a mount shows ---- */

static bool is_mounted(struct world *w, const char *locker, const char *roll)
{
    struct sl *sl = world_start(w, NULL);
    const struct sl_tree_job job = { .at = world_at(w, "abroad") };
    struct sl_tree_item thing;
    struct sl_tree *look = NULL;

    world_must(sl_tree_open(sl, &job, &look, &w->err) == SL_OK, "look");
    const bool found = sl_tree_find_item(look, SL_TREE_ROOT, locker, &thing, NULL) == SL_OK &&
                       sl_tree_find_item(look, thing.id, roll, &thing, NULL) == SL_OK &&
                       sl_tree_find_item(look, thing.id, "clip", &thing, NULL) == SL_OK;
    sl_tree_close(look);
    sl_end(sl);
    return found;
}

static void mount__keeps_its_paths_and_shows_the_replacement_beside_them(void)
{
    struct sl_locker_made made = { 0 };
    struct world w;

    world_new(&w, 2, 1);
    w.home = "abroad";
    world_file(&w, "card/clip", 1, 100);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    CHECK(is_mounted(&w, "camera", "A001"));
    CHECK_EQ(new_locker(&w, NULL, "abroad", NULL, &made), SL_OK);
    world_file(&w, "card/clip", 2, 200);
    CHECK_EQ(world_offload(&w, NULL, "A002", NULL), SL_OK);
    CHECK(is_mounted(&w, "camera", "A001") && is_mounted(&w, "camera-2", "A002"));
    CHECK(!is_mounted(&w, "camera", "A002") && !is_mounted(&w, "camera-2", "A001"));
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(locker_name__refuses_every_other_length_and_bad_fields),
        CASE(a_planted_record__redirects_nothing),
        CASE(mount__keeps_its_paths_and_shows_the_replacement_beside_them),
        CASE(false_lockers__hide_no_genuine_one_and_get_no_footage),
        CASE(new_locker__killed_at_every_write_makes_one_with_trustees),
        CASE(new_locker__killed_at_every_write_makes_one_without_trustees),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
