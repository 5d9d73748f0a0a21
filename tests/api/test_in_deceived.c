/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What would make "safe to format" untrue although every byte that was read is kept: a card that is
 * not there, a part of it, keepers that were put back from a copy, a later offload that nobody
 * finished. Each of these was once called safe.
 */
#include <glob.h>

#include "api/hostile_author.h"
#include "api/reasons.h"
#include "api/reuse.h"
#include "base/limits.h"
#include "format/object_name.h"
#include "transfer/spool.h"

static void deceived_new(struct world *w)
{
    world_new(w, 3, 2);
    world_file(w, "card/DCIM/100CANON/MVI_0001.MP4", 1, 300000);
}

/* A reader that sleeps leaves an empty folder, also when the card was half offloaded before. */
static void offload__of_an_empty_folder_asks_for_the_card(void)
{
    struct world w;
    struct sl_verdict v;

    world_new(&w, 3, 2);
    world_folder(&w, "card/DCIM");
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_MISSING);
    CHECK(strstr(w.err.text, "the folder has no files") != NULL);
    CHECK_EQ(world_count(&w, "on-set", "state"), 0);
    CHECK_EQ(world_count(&w, "keepers", "f"), 0);
    world_end(&w);
}

static void offload__of_a_part_of_the_card_is_not_safe(void)
{
    struct world w;
    struct sl_verdict v;

    deceived_new(&w);
    w.card = "card/DCIM";
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK); /* nothing else is there */
    world_file(&w, "card/PRIVATE/AVCHD/BDMV/STREAM/00000.MTS", 2, 5000);
    CHECK_EQ(world_offload(&w, NULL, "A002", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "beside", "'PRIVATE'"));
    w.card = "card";
    CHECK_EQ(world_offload(&w, NULL, "A003", &v), SL_OK);
    w.card = "card/DCIM/100CANON";
    CHECK_EQ(world_offload(&w, NULL, "A004", &v), SL_E_UNSAFE);
    folder_remove(world_path(&w, "card/PRIVATE"));
    CHECK_EQ(world_offload(&w, NULL, "A005", &v), SL_OK);
    world_file(&w, "card/DCIM/101CANON/MVI_0002.MP4", 3, 5000);
    CHECK_EQ(world_offload(&w, NULL, "A006", &v), SL_E_UNSAFE);
    world_file(&w, "copies/monday/MVI_0001.MP4", 4, 5000); /* on somebody's disk */
    world_file(&w, "copies/tuesday/MVI_0002.MP4", 5, 5000);
    w.card = "copies/monday";
    CHECK_EQ(world_offload(&w, NULL, "A007", &v), SL_OK);
    world_end(&w);
}

static void offload__says_that_more_is_on_the_card_than_names_lead_to(void)
{
    static struct sl_checked c;
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    deceived_new(&w);
    (void)world_os_start(&os);
    again_astray(&os);
    os.fault.os.fstat = world_os_fstat;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE); /* a folder of a disk */
    CHECK(strstr(w.heard, "belongs to no readable file") == NULL);
    again_astray(&os);
    CHECK_EQ(world_offload(&w, &os.fault.os, "A002", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "beside", "104.5 MB of data on the card belongs to no readable file"));
    CHECK_EQ(again_check(&w, "A002", true, &c), SL_E_UNSAFE); /* nor to who never saw the card */
    os.fault.os.space = world_os_space;                       /* the camera closed the clip */
    CHECK_EQ(world_offload(&w, &os.fault.os, "A002", &v), SL_OK);
    world_end(&w);
}

/* The first run knew of nothing in the way but a keeper that was away; the second saw more on the
 * card. What the machine said last counts. */
static void check__goes_by_the_last_word_of_the_machine(void)
{
    static struct sl_checked c;
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    deceived_new(&w);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    world_hide(&w, 3, false);
    (void)world_os_start(&os);
    again_astray(&os);
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK_EQ(again_check(&w, "A001", false, &c), SL_E_UNSAFE);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    CHECK_EQ(again_check(&w, "A001", false, &c), SL_OK);
    world_end(&w);
}

/* Between two runs two keepers are what they were in the morning: what the first run proved there
 * is gone, and its keys with it. */
static void offload__asks_keepers_whether_they_are_what_they_were(void)
{
    struct world w;
    struct sl_verdict v;

    deceived_new(&w);
    again_mark(&w, 1);
    again_mark(&w, 2);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    CHECK_EQ(v.verified, 2);
    for (unsigned i = 1; i <= 2; i++) {
        char name[32];
        folder_remove(world_keeper(&w, i));
        (void)snprintf(name, sizeof name, "again/%u", i);
        world_copy(world_path(&w, name), world_path(&w, "keepers"));
    }
    world_hide(&w, 3, false);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    CHECK(world_said(&w, "starts again from the beginning"));
    again_comes_back(&w, "camera/A001~2", "card");
    CHECK_EQ(world_restore(&w, NULL, "camera/A001~1", "none", NULL), SL_E_BROKEN);
    CHECK(world_said(&w, "'A001~2' is another offload"));
    world_end(&w);
}

/* The other way: they are what they were, and nothing is sent twice. */
static void offload__believes_keepers_that_stayed(void)
{
    struct world w;
    struct sl_verdict v;

    deceived_new(&w);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    size_t shards = world_count(&w, "keepers/1", "f");
    world_hide(&w, 1, true); /* not plugged in: that says nothing of what it holds */
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    CHECK(strstr(w.heard, "starts again") == NULL);
    world_hide(&w, 1, false);
    world_hide(&w, 3, false);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    CHECK(strstr(w.heard, "starts again") == NULL);
    CHECK_EQ(world_count(&w, "keepers/1", "f"), shards);
    world_end(&w);
}

/* ---- keepers that lose objects between two runs ---- */

static void lose_all(const struct world *w, unsigned number, const char *kind)
{
    static struct out_objects o;

    o.count = 0;
    out_objects(w, number, kind, &o);
    for (size_t i = 0; i < o.count; i++)
        CHECK(unlink(o.path[i]) == 0);
    out_forget(&o);
}

static void goes_afresh(struct world *w, const char *roll)
{
    struct sl_verdict v;

    CHECK_EQ(world_offload(w, NULL, "A001", &v), SL_OK);
    CHECK(world_said(w, "starts again from the beginning"));
    again_comes_back(w, roll, "card");
    world_end(w);
}

/* Keeper 2 loses all that the first run gave it of one kind. */
static void loses_between_two_runs(const char *kind)
{
    struct world w;
    struct sl_verdict v;

    deceived_new(&w);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    world_hide(&w, 3, false);
    lose_all(&w, 2, kind);
    goes_afresh(&w, "camera/A001~2");
}

static void offload__asks_for_every_shard_of_an_earlier_run(void)
{
    loses_between_two_runs("f");
}

/* Without the entry of its part no shard opens. */
static void offload__asks_for_the_entries_of_an_earlier_run(void)
{
    loses_between_two_runs("s");
}

/* Who was fed by `send` has told nobody what it held in the end. */
static void offload__asks_for_what_was_sent_later(void)
{
    struct world w;
    struct sl_verdict v;

    deceived_new(&w);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    world_hide(&w, 3, false);
    CHECK_EQ(world_send(&w, NULL, NULL), SL_OK);
    lose_all(&w, 3, "f");
    goes_afresh(&w, "camera/A001~2");
}

/* A run in between sees none of them: the one after it asks all the same. */
static void offload__asks_who_was_away_when_it_is_back(void)
{
    struct world w;
    struct sl_verdict v;

    deceived_new(&w);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    world_hide(&w, 1, true);
    world_hide(&w, 2, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    for (unsigned i = 1; i <= 3; i++)
        world_hide(&w, i, false);
    lose_all(&w, 1, "f");
    goes_afresh(&w, "camera/A001~2");
}

/* What a keeper's disk spoilt of what waited for it was in the way of every later card. */
static void send__goes_on_behind_what_a_keeper_spoilt(void)
{
    static struct out_objects waits;
    struct world w;
    struct sl_verdict v;
    char to[FOLDER_TEXT * 4];

    deceived_new(&w);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    world_hide(&w, 3, false);
    waits.count = 0;
    out_collect(world_path(&w, "on-set"), false, "f", &waits);
    CHECK(waits.count > 0);
    const char *name = strstr(waits.path[0], "/f/") - (SL_ID_TEXT - 1);
    (void)snprintf(to, sizeof to, "keepers/3/%s", name);
    world_file(&w, to, 77, SL_SHARD_BYTES);
    out_forget(&waits);
    CHECK_EQ(world_send(&w, NULL, NULL), SL_OK);
    CHECK(world_said(&w, "differs from the data that was sent; run: safelight keeper fill k3"));
    world_file(&w, "card/DCIM/100CANON/MVI_0002.MP4", 2, 300000);
    CHECK_EQ(world_offload(&w, NULL, "A002", &v), SL_OK);
    CHECK_EQ(v.verified, 3);
    world_end(&w);
}

/* ---- a card that was shot on, and offered again ---- */

struct dying {
    struct world *w;
    uint64_t dies_at;
};

static void offload_and_die(void *who)
{
    static struct world_os os;
    struct dying *d = who;
    const struct sl_os *seam = world_os_start(&os);

    os.dies_at = d->dies_at;
    (void)world_offload(d->w, seam, "A001", NULL);
}

static bool is_remembered(const struct world *w)
{
    glob_t found = { 0 };

    int rc = glob(world_path(w, "abroad/productions/*/state/*.state"), 0, NULL, &found);
    globfree(&found);
    return rc == 0;
}

/* Killed as soon as anything of it is remembered: no part of it has reached a keeper. */
static void begin_and_die(struct world *w)
{
    struct dying d = { w, 200 };

    while (!is_remembered(w) && check_failures == 0) {
        d.dies_at += 50;
        CHECK_EQ(world_apart(offload_and_die, &d), WORLD_KILLED);
    }
}

static void status__knows_of_an_offload_that_was_not_finished(void)
{
    struct world w;
    struct sl_verdict v;
    struct sl_checked c;

    again_new(&w, 3, 2);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    CHECK_EQ(again_check(&w, "A001", true, &c), SL_OK);
    world_file(&w, "card/CLIP/C0003.MXF", 9, 5000000);
    begin_and_die(&w);
    CHECK_EQ(again_check(&w, "A001", true, &c), SL_E_UNSAFE);
    CHECK_EQ(again_check(&w, "A001", false, &c), SL_E_UNSAFE);
    CHECK(reason_is(&c.verdict, 0, "offered-again", "started"));
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    CHECK_EQ(again_check(&w, "A001", true, &c), SL_OK);
    world_end(&w);
}

/* A killed run has asked nobody at its end. */
static void offload__asks_for_shards_after_a_kill(void)
{
    struct world w;
    struct sl_checked c;

    deceived_new(&w);
    struct dying d = { &w, 200 };
    while (again_check(&w, "A001", false, &c) == SL_E_MISSING && check_failures == 0) {
        d.dies_at += 50;
        CHECK_EQ(world_apart(offload_and_die, &d), WORLD_KILLED);
    }
    lose_all(&w, 1, "f");
    goes_afresh(&w, "camera/A001~2");
}

/* A roll that only waits for a keeper is finished: once that has everything it is safe. */
static void status__does_not_mistake_waiting_for_unfinished(void)
{
    struct world w;
    struct sl_verdict v;
    struct sl_checked c;

    again_new(&w, 3, 2);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    world_hide(&w, 3, false);
    CHECK_EQ(world_send(&w, NULL, NULL), SL_OK);
    CHECK_EQ(again_check(&w, "A001", true, &c), SL_OK);
    world_end(&w);
}

/* What was begun stays between a person and the verdict only until that is settled. */
static void check__forgets_what_is_settled(void)
{
    struct world w;
    struct sl_verdict v;
    struct sl_checked c;

    again_new(&w, 4, 2);
    world_hide(&w, 4, true);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    CHECK(world_count(&w, "abroad", "state") > 0);
    world_hide(&w, 3, false);
    CHECK_EQ(world_send(&w, NULL, NULL), SL_OK); /* the fourth is raided, for ever */
    CHECK_EQ(again_check(&w, "A001", false, &c), SL_OK);
    CHECK_EQ(world_count(&w, "abroad", "state"), 0);
    world_end(&w);
}

static void check__goes_by_forgotten_offloads_no_more(void)
{
    struct world w;
    struct sl_verdict v;
    struct sl_checked c;
    unsigned dropped = 0;

    again_new(&w, 3, 2);
    begin_and_die(&w);
    world_file(&w, "card/CLIP/C0003.MXF", 9, 5000000); /* shot on: another card, for all we know */
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    CHECK_EQ(again_check(&w, "A001", false, &c), SL_E_UNSAFE);
    CHECK(reason_is(&c.verdict, 0, "offered-again", "--forget"));
    struct sl *sl = world_start(&w, NULL);
    struct sl_key_location at = world_at(&w, "abroad");
    const struct sl_offload_forget forget = { .at = at, .roll = "A001" };
    CHECK_EQ(world_finish(&w, sl, sl_offload_forget(sl, &forget, &dropped, &w.err)), SL_OK);
    CHECK_EQ(dropped, 1);
    CHECK_EQ(again_check(&w, "A001", false, &c), SL_OK);
    world_end(&w);
}

/* Entries that only the spool has may be a later offload's; those that a keeper has are known. */
static void check__asks_for_entries_that_wait(void)
{
    struct world w;
    struct sl_verdict v;
    struct sl_checked c;

    again_new(&w, 4, 2);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    for (unsigned i = 1; i <= 4; i++)
        world_hide(&w, i, true);
    CHECK_EQ(world_offload(&w, NULL, "B001", &v), SL_E_UNSAFE);
    for (unsigned i = 1; i <= 3; i++)
        world_hide(&w, i, false);
    CHECK_EQ(again_check(&w, "A001", false, &c), SL_E_UNSAFE);
    CHECK(reason_is(&c.verdict, 0, "offered-again", "safelight send"));
    CHECK_EQ(world_send(&w, NULL, NULL), SL_OK); /* one stays away */
    CHECK_EQ(again_check(&w, "A001", false, &c), SL_OK);
    world_end(&w);
}

/* The first entry of a session with that key for names (NULL: any). It lies with the keeper at
 * place `given`, if there is one, and waits for the last of four. */
static void begin_session(struct hostile *h, const struct sl_name_key *names, size_t given,
                          bool waits)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096), salted = sl_buf_upto(4096);
    SL_AUTO_CLEAR(encrypted_entry) out = { 0 };
    SL_AUTO_FREE(session_writer) *writing = NULL;
    SL_AUTO_FREE(spool) *spool = NULL;
    struct sl_entry_args in = { .kind = SL_ENTRY_OPENED };
    const struct sl_vault *v = h->in.vault;

    CHECK_EQ(sl_session_start_body_write(&(struct sl_session_start_body){ .role = SL_ROLE_ADMIN },
                                         &care, NULL),
             SL_OK);
    CHECK_EQ(sl_stored_entry_salt_body(sl_buf_view(&care), &salted, in.journal_body_hash, NULL),
             SL_OK);
    in.journal_body = sl_buf_view(&salted);
    insider_must(&h->in,
                 sl_session_writer_new_with_name_key(sl_os_real(), v, names, &writing, &h->in.err),
                 "new");
    insider_must(&h->in, sl_session_writer_make_entry(writing, &in, &out, &h->in.err), "entry");
    if (given < v->keeper_count)
        hostile_put(
            h, given, &out.names[given],
            &(struct sl_view){ out.copies + given * SL_STORED_ENTRY_BYTES, SL_STORED_ENTRY_BYTES },
            1);
    if (!waits)
        return;
    const struct sl_view slip = { out.copies + (size_t)3 * SL_STORED_ENTRY_BYTES,
                                  SL_STORED_ENTRY_BYTES };
    insider_must(&h->in, sl_spool_open(h->in.home, v, &spool, &h->in.err), "spool");
    CHECK_EQ(sl_spool_put(spool, &v->keepers[3].id, &out.names[3], &slip, 1, NULL), SL_OK);
}

/* Two entries that are known by one name do not make up for one that nobody has. */
static void check__asks_for_an_entry_beside_two_of_one_name(void)
{
    struct world w;
    struct hostile h;
    struct sl_verdict v;
    struct sl_checked c;

    again_new(&w, 4, 2);
    again_offload(&w, "A001", &v);
    hostile_begin(&h, &w, 0);
    begin_session(&h, &h.writing->name_key, 0, true);
    begin_session(&h, &h.writing->name_key, 1, false);
    /* Only who reads every copy meets both; the home remembers them. */
    CHECK_EQ(sl_journal_load_with_home(h.in.home, h.in.vault, true, SL_TIMEOUT_INTERACTIVE, NULL,
                                       &h.in.journal, NULL),
             SL_OK);
    world_hide(&w, 4, true);
    CHECK_EQ(again_check(&w, "A001", true, &c), SL_OK);
    begin_session(&h, NULL, SIZE_MAX, true);
    CHECK_EQ(again_check(&w, "A001", true, &c), SL_E_UNSAFE);
    CHECK(reason_is(&c.verdict, 0, "offered-again", "safelight send"));
    hostile_end(&h);
    world_end(&w);
}

/* Listed, and cut to nothing: a full disk does that, and so do people. */
static void status__does_not_count_shards_that_were_cut(void)
{
    static struct out_objects o;
    struct world w;
    struct sl_verdict v;
    struct sl_checked c;

    again_new(&w, 3, 2);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    o.count = 0;
    out_collect(world_keeper(&w, 2), false, "f", &o);
    CHECK(o.count > 0 && truncate(o.path[0], 0) == 0);
    CHECK_EQ(again_check(&w, "A001", true, &c), SL_E_UNSAFE);
    CHECK_EQ(c.verdict.verified, 2);
    world_end(&w);
}

static void check__of_nothing_is_no_good_end(void)
{
    struct world w;
    struct sl_checked c;

    world_new(&w, 3, 2);
    CHECK_EQ(again_check(&w, NULL, false, &c), SL_E_MISSING);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__of_an_empty_folder_asks_for_the_card),
        CASE(offload__of_a_part_of_the_card_is_not_safe),
        CASE(offload__says_that_more_is_on_the_card_than_names_lead_to),
        CASE(check__goes_by_the_last_word_of_the_machine),
        CASE(offload__asks_keepers_whether_they_are_what_they_were),
        CASE(offload__believes_keepers_that_stayed),
        CASE(offload__asks_for_every_shard_of_an_earlier_run),
        CASE(offload__asks_for_the_entries_of_an_earlier_run),
        CASE(offload__asks_for_what_was_sent_later),
        CASE(send__goes_on_behind_what_a_keeper_spoilt),
        CASE(offload__asks_who_was_away_when_it_is_back),
        CASE(offload__asks_for_shards_after_a_kill),
        CASE(status__knows_of_an_offload_that_was_not_finished),
        CASE(status__does_not_mistake_waiting_for_unfinished),
        CASE(check__forgets_what_is_settled),
        CASE(check__goes_by_forgotten_offloads_no_more),
        CASE(check__asks_for_entries_that_wait),
        CASE(check__asks_for_an_entry_beside_two_of_one_name),
        CASE(status__does_not_count_shards_that_were_cut),
        CASE(check__of_nothing_is_no_good_end),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
