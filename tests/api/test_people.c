/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * People by their names and keys, where somebody has the maker's key who should not: a stranger who
 * is called as the editor is.
 */
#include "api/dishonest_member.h"
#include "api/reasons.h"
#include "base/hex.h"
#include "open_production/sync_journal.h"

/* ---- one name with two keys ---- */

/* The maker's home names `key`: the program itself gives no name twice. */
static void name(struct team *c, const struct sl_sign_key *key, const char *alias)
{
    uint8_t public[SL_SIGN_PUBLIC_BYTES];
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(entry_writer) *b = NULL;
    struct inside m;

    sl_sign_get_public_key(key, public);
    inside_enter(&m, c, "maker");
    inside_must(&m, sl_production_sync_journal(m.sl, &m.o, false, &j, &m.err), "journal");
    inside_must(&m, sl_entry_writer_open(m.sl, m.o.home, m.o.vault, j, false, &b, &m.err),
                "session");
    inside_must(&m, sl_entry_writer_add_author(b, public, SL_ROLE_MEMBER, alias, &m.err), "author");
    inside_must(&m, sl_entry_writer_commit(b, &m.err), "close");
    inside_must(&m, sl_entry_writer_send(b, &m.err), "send");
    inside_leave(&m);
}

/* The editor's home with another's key, or its own (NULL), asks for camera whatever it knows. */
static void ask_as(struct team *c, const struct sl_sign_key *key)
{
    SL_AUTO_CLEAR(buf) bytes = { 0 };
    struct sl_locker_key camera;
    struct sl_request r;
    struct inside in;

    inside_enter(&in, c, TEAM_EDITOR);
    struct sl_sign_key own = in.o.vault->sign_key;
    if (key != NULL)
        in.o.vault->sign_key = *key;
    inside_sealed(&in, "camera", &camera);
    inside_ask(&in, &camera, &in.o.vault->sign_key, &r, &bytes);
    inside_say_request(&in, &r, &bytes);
    in.o.vault->sign_key = own;
    inside_leave(&in);
}

struct lines {
    unsigned count;
    struct sl_request_line last;
};

static sl_rc keep_line(void *who, const struct sl_request_line *line,
                       const struct sl_request_subject *, struct sl_err *err)
{
    struct lines *l = who;

    (void)err;
    l->count++;
    l->last = *line;
    return SL_OK;
}

static struct lines requests(struct team *c, const char *who)
{
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_key_location at = world_at(&c->w, who);
    struct lines l = { 0 };
    const struct sl_request_listing listing = { .at = at, .subject = keep_line, .ctx = &l };

    CHECK_EQ(world_finish(&c->w, sl, sl_list_requests(sl, &listing, &c->w.err)), SL_OK);
    return l;
}

static void stranger__called_as_the_editor_is_told_to_whoever_decides(void)
{
    static const char *const names[] = { TEAM_EDITOR, "An a", "\xd0\xb0n\xd0\xb0" /* Cyrillic */ };

    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        struct sl_sign_key stranger = { 0 };
        struct sl_status s;
        struct team c;
        team_whole(&c, 2, 3);
        CHECK_EQ(sl_sign_key_new(&stranger, NULL), SL_OK);
        CHECK_EQ(requests(&c, "t1").count, 0);
        CHECK(strstr(c.w.heard, "MORE THAN ONE KEY") == NULL);
        name(&c, &stranger, names[i]);
        ask_as(&c, &stranger);
        struct lines l = requests(&c, "t1");
        CHECK(l.count == 1 && strcmp(l.last.requester, names[i]) == 0);
        CHECK(l.last.same_name_keys == 1 && l.last.named > 0);
        CHECK(world_said(&c.w, "MORE THAN ONE KEY HAS THE NAME") &&
              world_said(&c.w, "added on 20"));
        CHECK_EQ(team_status(&c, &s), SL_OK);
        CHECK_EQ(s.same_name_keys, 2);
        CHECK(world_said(&c.w, "MORE THAN ONE KEY HAS THE NAME"));
        CHECK_EQ(team_open(&c, NULL, "the cut", NULL), SL_OK);
        CHECK(world_said(&c.w, "MORE THAN ONE KEY HAS THE NAME"));
        sl_secret_free(stranger.bytes);
        team_end(&c);
    }
}

static void invite__gives_no_name_that_looks_like_anothers(void)
{
    static const char *const taken[] = { "Ana", "T1", "MAKER" };
    struct team c;

    team_whole(&c, 2, 3);
    team_must(&c, team_person(&c, NULL, "gus"), "a second editor");
    for (size_t i = 0; i < sizeof taken / sizeof *taken; i++) {
        char card[FOLDER_TEXT + 64];
        struct sl *sl = world_start(&c.w, NULL);
        struct sl_invited made;
        (void)snprintf(card, sizeof card, "%s=%.280s", taken[i], team_paper(&c, "gus", "card"));
        struct sl_invite job = { .at = world_at(&c.w, "maker"), .contact = card };
        CHECK_EQ(world_finish(&c.w, sl, sl_invite_person(sl, &job, &made, &c.w.err)), SL_E_REFUSED);
        CHECK(world_said(&c.w, "very similar name"));
    }
    team_end(&c);
}

/* ---- an invitation, before its words were compared ---- */

struct comparing {
    struct team *c;
    sl_rc says;
    unsigned times;
    size_t kept, held; /* files in the home, and at keepers, when it was asked */
};

static sl_rc compare(void *who, const struct sl_accepted *shown, struct sl_err *err)
{
    struct comparing *a = who;

    a->times++;
    a->kept = world_count(&a->c->w, "t1", NULL);
    a->held = world_count(&a->c->w, "keepers", NULL);
    CHECK(shown->code[0] != '\0' && shown->admin_code[0] != '\0');
    return a->says == SL_OK ? SL_OK : sl_fail(err, a->says, "not the same");
}

static sl_rc accept_comparing(struct comparing *a)
{
    struct sl *sl = world_start(&a->c->w, NULL);
    struct sl_accept job = { .at = world_at(&a->c->w, "t1"),
                             .invitation = team_paper(a->c, "t1", "invite"),
                             .trustee = true,
                             .confirm = compare,
                             .ctx = a };
    struct sl_accepted got;

    return world_finish(&a->c->w, sl, sl_accept_invitation(sl, &job, NULL, &got, &a->c->w.err));
}

static void accept__keeps_and_sends_nothing_before_the_words_were_compared(void)
{
    struct team c;
    struct comparing a = { .c = &c, .says = SL_E_CANCELLED };

    team_new(&c, 2, 3);
    size_t kept = world_count(&c.w, "t1", NULL), held = world_count(&c.w, "keepers", NULL);
    CHECK(kept > 0 && held > 0);
    CHECK_EQ(accept_comparing(&a), SL_E_CANCELLED);
    CHECK_EQ(world_count(&c.w, "t1", NULL), kept);
    CHECK_EQ(world_count(&c.w, "keepers", NULL), held);
    a.says = SL_OK;
    CHECK_EQ(accept_comparing(&a), SL_OK);
    CHECK(a.times == 2 && a.kept == kept && a.held == held);
    CHECK(world_count(&c.w, "t1", NULL) > kept && world_count(&c.w, "keepers", NULL) > held);
    team_end(&c);
}

/* ---- a member whose home was seized ---- */

static sl_rc take_back(struct team *c, const char *who, bool again, struct sl_member_revoked *ret)
{
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_key_location at = world_at(&c->w, "maker");
    const struct sl_key_revoke revocation = { .at = at, .name = who, .again = again };

    return world_finish(&c->w, sl, sl_key_revoke(sl, &revocation, ret, &c->w.err));
}

static sl_rc grant(struct team *c, const char *from, const char *locker, const char *card)
{
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_grant job = { .at = world_at(&c->w, from), .locker = locker, .contact = card };
    struct sl_granted got;

    return world_finish(&c->w, sl, sl_grant_locker(sl, &job, &got, &c->w.err));
}

static void member__taken_back_asks_for_nothing_and_is_granted_nothing(void)
{
    struct sl_member_revoked r;
    struct sl_status s;
    struct team c;

    team_whole(&c, 2, 3);
    team_must(&c, team_open(&c, NULL, "the cut", NULL), "a request");
    CHECK_EQ(take_back(&c, "t1", false, &r), SL_E_REFUSED);
    CHECK(world_said(&c.w, "is a trustee"));
    CHECK_EQ(take_back(&c, "nobody", false, &r), SL_E_MISSING);
    CHECK_EQ(take_back(&c, TEAM_EDITOR, true, &r), SL_E_USAGE);
    CHECK_EQ(take_back(&c, TEAM_EDITOR, false, &r), SL_OK);
    CHECK_EQ(r.locker_count, 2); /* asked for, and granted */
    CHECK(strcmp(r.lockers[0], "camera") == 0 && strcmp(r.lockers[1], "sound") == 0);
    CHECK_EQ(take_back(&c, TEAM_EDITOR, false, &r), SL_E_REFUSED);
    /* What was asked before is shown and gets no yes; what is asked now is not believed. */
    struct lines l = requests(&c, "t1");
    CHECK(l.count == 1 && l.last.revoked);
    CHECK_EQ(team_answer(&c, NULL, "t1", true), SL_E_REFUSED);
    CHECK(world_said(&c.w, "cannot be approved"));
    CHECK_EQ(team_open_as(&c, NULL, TEAM_EDITOR,
                          &(struct sl_unlock){ .reason = "x", .again = true }, NULL),
             SL_E_REFUSED);
    CHECK(world_said(&c.w, "revoked the key of this key folder"));
    ask_as(&c, NULL);
    CHECK_EQ(requests(&c, "t1").count, 1);
    CHECK_EQ(team_status(&c, &s), SL_OK);
    CHECK_EQ(s.requests, 0);
    CHECK_EQ(grant(&c, TEAM_EDITOR, "sound", team_paper(&c, TEAM_EDITOR, "card")), SL_E_REFUSED);
    CHECK(world_said(&c.w, "was revoked"));
    team_end(&c);
}

/* Unlike a kit it reads the journal: nobody formats a card that waits for the maker's word. */
static void member__taken_back_is_told_that_its_card_is_not_safe(void)
{
    static const char *const lockers[] = { "camera", "sound" }; /* shut there, and granted */
    struct sl_member_revoked r;
    struct sl_verdict v;
    struct team c;

    team_whole(&c, 2, 3);
    c.w.home = TEAM_EDITOR;
    world_file(&c.w, "card/a.mov", 1, 100000);
    for (size_t i = 0; i < 2; i++) {
        c.w.locker = lockers[i];
        CHECK_EQ(world_offload(&c.w, NULL, "A001", &v), SL_OK);
        CHECK(v.safe);
    }
    CHECK_EQ(take_back(&c, TEAM_EDITOR, false, &r), SL_OK);
    CHECK_EQ(world_offload(&c.w, NULL, "A002", &v), SL_E_REFUSED);
    c.w.anyway = true;
    for (size_t i = 0; i < 2; i++) {
        c.w.locker = lockers[i];
        CHECK_EQ(world_offload(&c.w, NULL, "A002", &v), SL_E_UNSAFE);
        CHECK(!v.safe && v.reason_count == 1);
        CHECK(reason_is(&v, 0, "locker", "revoked"));
    }
    team_end(&c);
}

static void member__of_a_name_with_two_keys_is_taken_back_by_the_key(void)
{
    uint8_t public[SL_SIGN_PUBLIC_BYTES];
    char key[SL_HEX_LEN(SL_SIGN_PUBLIC_BYTES) + 1] = "";
    struct sl_sign_key stranger = { 0 };
    struct sl_member_revoked r;
    struct team c;

    team_whole(&c, 2, 3);
    CHECK_EQ(sl_sign_key_new(&stranger, NULL), SL_OK);
    name(&c, &stranger, TEAM_EDITOR);
    ask_as(&c, &stranger);
    CHECK_EQ(take_back(&c, TEAM_EDITOR, false, &r), SL_E_USAGE);
    sl_sign_get_public_key(&stranger, public);
    sl_hex_encode((struct sl_view){ public, sizeof public }, key);
    key[16] = '\0';
    CHECK(world_said(&c.w, "more than one key") && world_said(&c.w, key));
    CHECK_EQ(take_back(&c, key, false, &r), SL_OK);
    CHECK_EQ(team_open(&c, NULL, "the cut", NULL), SL_OK); /* the editor's own */
    CHECK_EQ(team_answer(&c, NULL, "t1", true), SL_OK);
    CHECK(requests(&c, "t1").count == 2);
    sl_secret_free(stranger.bytes);
    team_end(&c);
}

/* ---- two at once ---- */

static struct team *other; /* who founds while the first one asks its keepers */

static int found_meanwhile(void *self, int dir, const char *path, int flags, mode_t mode,
                           uint64_t resolve)
{
    struct team *c = other;

    if (c != NULL && strstr(path, "/keepers/1") != NULL) {
        other = NULL;
        CHECK_EQ(team_found(c, NULL), SL_OK);
        world_copy(world_path(&c->w, "people"), world_path(&c->w, "handed-on"));
    }
    return world_os_open(self, dir, path, flags, mode, resolve);
}

/* The slower of two foundings of one name took the other's invitations for those of a dead one, and
 * removed them: they hold the only copies of the shares. */
static void founding__leaves_the_letters_of_a_faster_one(void)
{
    static struct world_os os;
    struct team c;

    team_bare(&c, 2, 3);
    (void)world_os_start(&os);
    os.fault.os.open = found_meanwhile;
    other = &c;
    CHECK_EQ(team_found(&c, &os.fault.os), SL_E_REFUSED);
    CHECK(other == NULL && world_same(&c.w, "handed-on", "people"));
    team_end(&c);
}

/* One damaged file of an earlier command made every later one fail before it had said anything. */
static void spool__that_is_damaged_hinders_no_later_command(void)
{
    struct team c;

    team_new(&c, 2, 3);
    world_file(&c.w, "maker/productions/film/spool/together/0123456789abcdef0123456789abcdef", 1,
               100);
    team_must(&c, team_person(&c, NULL, "ben"), "ben");
    struct sl *sl = world_start(&c.w, NULL);
    struct sl_invite job = { .at = world_at(&c.w, "maker"),
                             .contact = team_paper(&c, "ben", "card") };
    struct sl_invited ret;
    CHECK_EQ(world_finish(&c.w, sl, sl_invite_person(sl, &job, &ret, &c.w.err)), SL_OK);
    CHECK(world_said(&c.w, "this machine's disk is failing"));
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(founding__leaves_the_letters_of_a_faster_one),
        CASE(spool__that_is_damaged_hinders_no_later_command),
        CASE(stranger__called_as_the_editor_is_told_to_whoever_decides),
        CASE(invite__gives_no_name_that_looks_like_anothers),
        CASE(accept__keeps_and_sends_nothing_before_the_words_were_compared),
        CASE(member__taken_back_asks_for_nothing_and_is_granted_nothing),
        CASE(member__taken_back_is_told_that_its_card_is_not_safe),
        CASE(member__of_a_name_with_two_keys_is_taken_back_by_the_key),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
