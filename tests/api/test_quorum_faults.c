/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What people do with trustees, while the n-th call fails or the process dies in it, for every n:
 * founding, inviting, accepting, asking, answering, opening, granting, making and revoking a kit,
 * adding a keeper.
 * Run again it ends well, or says what to do first, and done that it ends well; what was said is
 * not lost, and no key lies where others read.
 */
#include "api/trustee_production.h"
#include "home/keys.h"
#include "sample.h"

#define CALLS_MAX sample_size(3000, 4500) /* a series ends up to two strides past its last call */

struct journey {
    void (*begin)(struct team *c); /* to the state in which it is run */
    sl_rc (*run)(struct team *c, const struct sl_os *os);
    void (*again)(struct team *c, bool done); /* `done`: it said that all went well */
    uint64_t stride;
};

/* ---- what may never be ---- */

static bool leak;

static int look_for_keys(const char *path, const struct stat *st, int type, struct FTW *ftw)
{
    static char text[1 << 20];
    FILE *f = type == FTW_F ? fopen(path, "re") : NULL;

    (void)st;
    (void)ftw;
    if (f == NULL)
        return 0;
    size_t len = fread(text, 1, sizeof text, f);
    (void)fclose(f);
    if (memmem(text, len, "AGE-SECRET-KEY-1", 16) != NULL) {
        printf("# a key lies in '%s'\n", path);
        leak = true;
    }
    return 0;
}

/* With keepers and among the papers that people send no key lies open. */
static bool no_key_outside(const struct team *c)
{
    leak = false;
    (void)nftw(world_path(&c->w, "keepers"), look_for_keys, 16, FTW_PHYS);
    (void)nftw(world_path(&c->w, "people"), look_for_keys, 16, FTW_PHYS);
    return !leak;
}

static void nothing_waits(struct team *c, const char *who)
{
    struct sl_sent sent;

    c->w.home = who;
    CHECK_EQ(world_send(&c->w, NULL, &sent), SL_OK);
    CHECK_EQ(sent.waiting, 0);
}

/* ---- the loops ---- */

static void show(const struct team *c, const char *what, uint64_t at)
{
    if (check_failures != 0)
        printf("# that was with %s at call %ju; %d %s\n# %s\n", what, (uintmax_t)at, (int)c->w.rc,
               c->w.err.text, c->w.heard);
}

/* Has no factor 2 or 3, the usual periods of the calls. */
static unsigned short_stride(const struct journey *j, bool only_writes)
{
    return (unsigned)j->stride / (only_writes ? 3 : 1) * 12 + 1;
}

static void fails_everywhere(struct team *c, const struct journey *j, enum fault_how how)
{
    uint64_t most = FAULT_ALL & ~FAULT_BIT(CALL_RANDOM) &
                    ~FAULT_BIT(CALL_FORGET); /* the two kinds of trouble meet different calls */
    const unsigned first = how == FAULT_EVER ? 2 : 1, wide = short_stride(j, how == FAULT_EVER);
    uint64_t at = sample_first(first, wide);

    for (bool came = true; came && check_failures == 0; at += sample_step(j->stride, wide)) {
        static struct world_os os;
        team_thaw(c);
        sl_rc rc = j->run(c, world_os_trouble(&os, how == FAULT_EVER ? FAULT_WRITES : most, how, at,
                                              how == FAULT_EVER ? ENOSPC : EIO));
        came = os_fault_hit(&os.fault);
        CHECK(no_key_outside(c));
        show(c, "an error", at);
        if (check_failures == 0)
            j->again(c, rc == SL_OK);
        show(c, "an error, and then", at);
    }
    printf("# about %ju calls fail\n", (uintmax_t)at);
    CHECK(at > j->stride * CHECK_SPARSE + 1 && at < CALLS_MAX && sample_injected(at, first, wide));
}

struct attempt {
    struct team *c;
    const struct journey *j;
    uint64_t at;
};

static void dying(void *who)
{
    static struct world_os os;
    struct attempt *a = who;

    (void)world_os_start(&os);
    os.dies_at = a->at;
    CHECK_EQ(a->j->run(a->c, &os.fault.os), SL_OK);
}

static void dies_everywhere(struct team *c, const struct journey *j)
{
    const unsigned first = 3, wide = short_stride(j, false);
    uint64_t at = sample_first(first, wide);

    for (int ended = WORLD_KILLED; ended == WORLD_KILLED && check_failures == 0;
         at += sample_step(j->stride, wide)) {
        struct attempt a = { c, j, at };
        team_thaw(c);
        ended = world_apart(dying, &a);
        CHECK(ended == WORLD_KILLED || ended == 0);
        CHECK(no_key_outside(c));
        if (ended == WORLD_KILLED)
            j->again(c, false);
        show(c, "a kill", at);
    }
    CHECK(at > j->stride * CHECK_SPARSE + 1 && at < CALLS_MAX && sample_injected(at, first, wide));
}

static void in_trouble(const struct journey *j)
{
    struct team c;

    j->begin(&c);
    team_freeze(&c);
    fails_everywhere(&c, j, FAULT_ERRNO);
    if (check_failures == 0)
        fails_everywhere(&c, j, FAULT_EVER);
    if (check_failures == 0)
        dies_everywhere(&c, j);
    team_unfreeze(&c);
    team_end(&c);
}

/* ---- founding ---- */

static void cards_only(struct team *c)
{
    team_bare(c, 2, 3);
}

/* A run that came to its end, and was killed before it could say so: the words are said again. */
#define BEFORE "already written by an earlier run"

/* What was founded is whole: everybody accepts, reads the words that the maker read, and the test
 * locker opens. */
static void founded(struct team *c, const struct sl_init_done *shown, const char *heard)
{
    struct sl_accepted a;
    struct sl_status s;

    nothing_waits(c, "maker");
    for (unsigned number = 0; number <= c->count; number++) {
        const char *who = number == 0 ? TEAM_EDITOR : team_trustee(number);
        CHECK_EQ(team_accept_as(c, NULL, who, "invite", NULL, &a), SL_OK);
        bool same = strstr(heard, a.code) != NULL;
        for (unsigned i = 0; i < shown->invited; i++)
            same |= strcmp(shown->invitations[i].alias, who) == 0 &&
                    strcmp(shown->invitations[i].code, a.code) == 0;
        CHECK(same);
    }
    CHECK_EQ(team_status(c, &s), SL_OK);
    CHECK_EQ(s.accepted, c->count);
    CHECK(s.test_unlocked && s.foreign_entries == 0 && s.missing_entries == 0);
    CHECK(team_tidy(c));
}

static void found_again(struct team *c, bool done)
{
    static char heard[sizeof c->w.heard];
    SL_AUTO_CLEAR(init_done) shown = { 0 };
    sl_rc rc = team_found_as(c, NULL, &shown);

    if (rc == SL_E_REFUSED)
        CHECK(world_said(&c->w, "already has a production 'film'") && world_said(&c->w, BEFORE));
    else
        CHECK(rc == SL_OK && !done);
    memcpy(heard, c->w.heard, sizeof heard);
    founded(c, &shown, heard);
}

static void founding__in_any_trouble_is_whole_or_made_anew(void)
{
    in_trouble(&(struct journey){ cards_only, team_found, found_again, 67 });
}

/* ---- accepting ---- */

static void founded_only(struct team *c)
{
    team_new(c, 2, 3);
}

static sl_rc t1_accepts(struct team *c, const struct sl_os *os)
{
    return team_accept(c, os, "t1");
}

static void accepted_again(struct team *c, bool done)
{
    struct sl_status s;

    if (done) { /* then it is believed, as soon as keepers can be reached */
        nothing_waits(c, "t1");
        CHECK_EQ(team_status(c, &s), SL_OK);
        CHECK_EQ(s.accepted, 1);
    }
    CHECK_EQ(team_accept(c, NULL, "t1"), SL_OK);
    CHECK_EQ(team_verify(c, NULL, "t1"), SL_OK);
    CHECK_EQ(world_count(&c->w, "t1/productions", NULL) > 0, true);
    nothing_waits(c, "t1");
    CHECK_EQ(team_status(c, &s), SL_OK);
    CHECK_EQ(s.accepted, 1);
    CHECK(s.convicted == 0 && team_tidy(c));
}

static void accepting__in_any_trouble_is_gone_on_with(void)
{
    in_trouble(&(struct journey){ founded_only, t1_accepts, accepted_again, 31 });
}

static sl_rc ana_accepts(struct team *c, const struct sl_os *os)
{
    return team_accept(c, os, TEAM_EDITOR);
}

static sl_rc note_state(void *who, const struct sl_locker_line *line, struct sl_err *err)
{
    (void)err;
    ((enum sl_locker_state *)who)[strcmp(line->alias, "sound") == 0] = line->state;
    return SL_OK;
}

/* Whether WHO reads camera (0) or sound (1). */
static bool reads(struct team *c, const char *who, unsigned locker)
{
    enum sl_locker_state state[2] = { SL_LOCKER_LOCKED, SL_LOCKER_LOCKED };
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_key_location at = world_at(&c->w, who);

    CHECK_EQ(world_finish(&c->w, sl, sl_locker_list(sl, &at, note_state, state, &c->w.err)), SL_OK);
    return state[locker] != SL_LOCKER_LOCKED;
}

static void ana_again(struct team *c, bool done)
{
    CHECK(!done || reads(c, TEAM_EDITOR, 1));
    CHECK_EQ(team_accept(c, NULL, TEAM_EDITOR), SL_OK);
    CHECK(reads(c, TEAM_EDITOR, 1) && !reads(c, TEAM_EDITOR, 0) && team_tidy(c));
}

static void accepting__to_read_in_any_trouble_is_gone_on_with(void)
{
    in_trouble(&(struct journey){ founded_only, ana_accepts, ana_again, 3 });
}

/* ---- asking, answering, opening ---- */

static void everybody(struct team *c)
{
    team_whole(c, 2, 3);
}

static sl_rc ana_asks(struct team *c, const struct sl_os *os)
{
    return team_open(c, os, "the cut", NULL);
}

static void opens_with(struct team *c, const char *a, const char *b)
{
    struct sl_unlock_result o;

    CHECK_EQ(team_answer(c, NULL, a, true), SL_OK);
    CHECK_EQ(team_answer(c, NULL, b, true), SL_OK);
    CHECK_EQ(team_open(c, NULL, NULL, &o), SL_OK);
    CHECK(o.unlocked && reads(c, TEAM_EDITOR, 0));
    CHECK_EQ(o.lied, 0);
}

static void asked_again(struct team *c, bool done)
{
    struct sl_unlock_result o;

    nothing_waits(c, TEAM_EDITOR);
    sl_rc rc = team_open(c, NULL, NULL, &o);
    if (rc == SL_E_USAGE) {
        CHECK(!done && world_said(&c->w, "there is no request for locker"));
        rc = team_open(c, NULL, "the cut", &o);
        CHECK_EQ(rc, SL_OK);
    } else {
        CHECK_EQ(rc, SL_E_RETRY);
    }
    opens_with(c, "t1", "t3");
}

static void asking__in_any_trouble_is_not_lost_once_it_was_said(void)
{
    in_trouble(&(struct journey){ everybody, ana_asks, asked_again, 61 });
}

static void asked(struct team *c)
{
    team_whole(c, 2, 3);
    team_must(c, team_open(c, NULL, "the cut", NULL), "asking");
}

static sl_rc t1_consents(struct team *c, const struct sl_os *os)
{
    return team_answer(c, os, "t1", true);
}

static void consented_again(struct team *c, bool done)
{
    struct sl_unlock_result o;

    if (done) {
        nothing_waits(c, "t1");
        CHECK_EQ(team_open(c, NULL, NULL, &o), SL_E_RETRY);
        CHECK_EQ(o.yes, 1);
    }
    opens_with(c, "t1", "t2");
}

static void answering__in_any_trouble_is_not_lost_once_it_was_said(void)
{
    in_trouble(&(struct journey){ asked, t1_consents, consented_again, 61 });
}

static void answered(struct team *c)
{
    asked(c);
    team_must(c, team_answer(c, NULL, "t1", true), "a yes");
    team_must(c, team_answer(c, NULL, "t2", true), "a yes");
}

static sl_rc ana_collects(struct team *c, const struct sl_os *os)
{
    return team_open(c, os, NULL, NULL);
}

static void collected_again(struct team *c, bool done)
{
    struct sl_unlock_result o;

    CHECK(!done || reads(c, TEAM_EDITOR, 0));
    CHECK_EQ(team_open(c, NULL, NULL, &o), SL_OK);
    CHECK(o.unlocked && reads(c, TEAM_EDITOR, 0) && team_tidy(c));
}

static void opening__in_any_trouble_opens_when_it_is_run_again(void)
{
    in_trouble(&(struct journey){ answered, ana_collects, collected_again, 37 });
}

/* ---- inviting and granting ---- */

static void with_ben(struct team *c)
{
    everybody(c);
    team_must(c, team_person(c, NULL, "ben"), "ben");
}

static sl_rc invites_ben_as(struct team *c, const struct sl_os *os, struct sl_invited *ret)
{
    struct sl *sl = world_start(&c->w, os);
    struct sl_invite job = { .at = world_at(&c->w, "maker"),
                             .contact = team_paper(c, "ben", "card") };

    return sl == NULL ? c->w.rc
                      : world_finish(&c->w, sl, sl_invite_person(sl, &job, ret, &c->w.err));
}

static sl_rc invites_ben(struct team *c, const struct sl_os *os)
{
    struct sl_invited unread;

    return invites_ben_as(c, os, &unread);
}

static sl_rc grants_ben(struct team *c, const struct sl_os *os)
{
    struct sl *sl = world_start(&c->w, os);
    struct sl_grant job = { .at = world_at(&c->w, TEAM_EDITOR),
                            .locker = "sound",
                            .contact = team_paper(c, "ben", "card") };
    struct sl_granted ret;

    return sl == NULL ? c->w.rc
                      : world_finish(&c->w, sl, sl_grant_locker(sl, &job, &ret, &c->w.err));
}

static void invited_again(struct team *c, bool done)
{
    static char heard[sizeof c->w.heard];
    struct sl_invited shown;
    struct sl_accepted a;
    sl_rc rc = invites_ben_as(c, NULL, &shown);

    if (rc == SL_E_USAGE)
        CHECK(world_said(&c->w, "already exists and will not be overwritten") &&
              world_said(&c->w, BEFORE));
    else
        CHECK(rc == SL_OK && !done);
    memcpy(heard, c->w.heard, sizeof heard);
    nothing_waits(c, "maker");
    CHECK_EQ(team_accept_as(c, NULL, "ben", "invite", NULL, &a), SL_OK);
    CHECK(strcmp(shown.code, a.code) == 0 || strstr(heard, a.code) != NULL);
    CHECK_EQ(grants_ben(c, NULL), SL_OK); /* the key is known: it may be granted to */
    CHECK(reads(c, "ben", 1) && team_tidy(c));
}

static void inviting__in_any_trouble_is_done_again(void)
{
    in_trouble(&(struct journey){ with_ben, invites_ben, invited_again, 53 });
}

static void ben_invited(struct team *c)
{
    with_ben(c);
    team_must(c, invites_ben(c, NULL), "inviting ben");
    team_must(c, team_accept(c, NULL, "ben"), "ben's acceptance");
}

static void granted_again(struct team *c, bool done)
{
    if (!done)
        CHECK_EQ(grants_ben(c, NULL), SL_OK);
    nothing_waits(c, TEAM_EDITOR);
    CHECK(reads(c, "ben", 1) && team_tidy(c));
}

static void granting__in_any_trouble_is_done_again(void)
{
    in_trouble(&(struct journey){ ben_invited, grants_ben, granted_again, 53 });
}

/* ---- kits ---- */

static sl_rc makes_kit(struct team *c, const struct sl_os *os)
{
    return team_kit(c, os, false);
}

/* The kit at people/set.kit offloads. */
static void kit_works(struct team *c)
{
    struct sl_key_location at = world_at(&c->w, "set");
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_status s;

    at.kit = team_paper(c, "set", "kit");
    CHECK_EQ(world_finish(&c->w, sl, world_get_status(sl, &at, SL_STATUS_LIST_ALL, &s, &c->w.err)),
             SL_OK);
    CHECK(!s.can_read && s.locker_count == 1);
}

static sl_rc revokes_kit(struct team *c, const struct sl_os *os)
{
    struct sl *sl = world_start(&c->w, os);
    struct sl_key_location at = world_at(&c->w, "maker");
    struct sl_member_revoked ret;
    const struct sl_key_revoke job = { .at = at, .name = "set", .kit = true };

    return sl == NULL ? c->w.rc : world_finish(&c->w, sl, sl_key_revoke(sl, &job, &ret, &c->w.err));
}

static void made_again(struct team *c, bool done)
{
    sl_rc rc = team_kit(c, NULL, false);

    if (rc == SL_E_USAGE)
        CHECK(world_said(&c->w, "already exists and will not be overwritten") &&
              world_said(&c->w, BEFORE));
    else
        CHECK(rc == SL_OK && !done);
    nothing_waits(c, "maker");
    kit_works(c);
    CHECK_EQ(revokes_kit(c, NULL), SL_OK); /* the name stands for this one, and no other */
    CHECK(team_tidy(c));
}

static void kit__in_any_trouble_is_whole_or_made_anew(void)
{
    in_trouble(&(struct journey){ everybody, makes_kit, made_again, 43 });
}

static void with_kit(struct team *c)
{
    everybody(c);
    team_must(c, team_kit(c, NULL, false), "a kit");
}

static void revoked_again(struct team *c, bool done)
{
    nothing_waits(c, "maker");
    sl_rc rc = revokes_kit(c, NULL);
    CHECK(rc == SL_E_REFUSED || (rc == SL_OK && !done));
    CHECK(rc == SL_OK || world_said(&c->w, "is already blocked"));
    CHECK_EQ(revokes_kit(c, NULL), SL_E_REFUSED);
    CHECK(team_tidy(c));
}

static void revoking__in_any_trouble_is_done_again(void)
{
    in_trouble(&(struct journey){ with_kit, revokes_kit, revoked_again, 47 });
}

/* ---- a keeper more ---- */

static void founded_with_a_disk(struct team *c)
{
    founded_only(c);
    world_folder(&c->w, "keepers/3");
}

static sl_rc adds_keeper(struct team *c, const struct sl_os *os)
{
    struct sl *sl = world_start(&c->w, os);
    char spec[FOLDER_TEXT + 64];
    struct sl_keeper_add job = { .at = world_at(&c->w, "maker"), .keeper = spec };
    struct sl_filled filled;

    (void)snprintf(spec, sizeof spec, "k3=%s/keepers/3,device=d3", c->w.dir);
    return sl == NULL ? c->w.rc
                      : world_finish(&c->w, sl,
                                     sl_keeper_add(sl, &job, &filled,
                                                   &(struct sl_absent_disks){ 0 }, &c->w.err));
}

/* A keeper's folder with nothing in it, of an attempt that came to nothing, would be a second. */
static size_t folders_in(const struct team *c, const char *disk)
{
    DIR *dir = opendir(world_path(&c->w, disk));
    struct dirent *d = NULL;
    size_t count = 0;

    while (dir != NULL && (d = readdir(dir)) != NULL)
        count += d->d_name[0] != '.' ? 1 : 0;
    if (dir != NULL)
        (void)closedir(dir);
    return count;
}

static void added_again(struct team *c, bool done)
{
    struct sl_status s;

    (void)done;
    CHECK_EQ(adds_keeper(c, NULL), SL_OK);
    nothing_waits(c, "maker");
    CHECK_EQ(team_status(c, &s), SL_OK);
    CHECK(s.missing_entries == 0 && s.foreign_entries == 0);
    CHECK_EQ(world_count(&c->w, "keepers/3", "s"), world_count(&c->w, "keepers/1", "s"));
    CHECK_EQ(folders_in(c, "keepers/3"), 1);
    CHECK(team_tidy(c));
}

static void a_keeper__added_in_any_trouble_is_filled_by_the_same_words(void)
{
    in_trouble(&(struct journey){ founded_with_a_disk, adds_keeper, added_again, 61 });
}

static void founded_and_carried(struct team *c)
{
    founded_only(c);
    world_must(rename(world_keeper(&c->w, 1), world_path(&c->w, "keepers/carried")) == 0,
               "carrying a keeper");
}

static sl_rc moves_keeper(struct team *c, const struct sl_os *os)
{
    struct sl *sl = world_start(&c->w, os);
    struct sl_keeper_move job = { .at = world_at(&c->w, "maker"),
                                  .alias = "k1",
                                  .address = world_path(&c->w, "keepers/carried") };

    return sl == NULL ? c->w.rc : world_finish(&c->w, sl, sl_keeper_move(sl, &job, &c->w.err));
}

static void moved_again(struct team *c, bool done)
{
    struct sl_status s;

    (void)done;
    CHECK_EQ(moves_keeper(c, NULL), SL_OK);
    nothing_waits(c, "maker");
    CHECK_EQ(team_status(c, &s), SL_OK);
    CHECK(s.missing_entries == 0 && s.foreign_entries == 0);
    CHECK_EQ(world_count(&c->w, "keepers/carried", "s"), world_count(&c->w, "keepers/2", "s"));
    CHECK(team_tidy(c));
}

static void a_keeper__moved_in_any_trouble_is_moved_by_the_same_words(void)
{
    in_trouble(&(struct journey){ founded_and_carried, moves_keeper, moved_again, 53 });
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(founding__in_any_trouble_is_whole_or_made_anew),
        CASE(accepting__in_any_trouble_is_gone_on_with),
        CASE(accepting__to_read_in_any_trouble_is_gone_on_with),
        CASE(asking__in_any_trouble_is_not_lost_once_it_was_said),
        CASE(answering__in_any_trouble_is_not_lost_once_it_was_said),
        CASE(opening__in_any_trouble_opens_when_it_is_run_again),
        CASE(inviting__in_any_trouble_is_done_again),
        CASE(granting__in_any_trouble_is_done_again),
        CASE(kit__in_any_trouble_is_whole_or_made_anew),
        CASE(revoking__in_any_trouble_is_done_again),
        CASE(a_keeper__added_in_any_trouble_is_filled_by_the_same_words),
        CASE(a_keeper__moved_in_any_trouble_is_moved_by_the_same_words),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
