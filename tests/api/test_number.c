/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The number by which people speak of a roll: the same for whoever offloads, lists, asks and checks
 * it; and what becomes of one that two rolls share.
 */
#include "api/hostile_author.h"
#include "format/setup.h"

struct seen { /* of one listing or check */
    unsigned count;
    char number[12], roll[80];
    bool namesakes;
};

static sl_rc see_line(void *who, const struct sl_list_line *line, struct sl_err *err)
{
    struct seen *s = who;

    (void)err;
    if (line->what != SL_LISTED_ROLL)
        return SL_OK;
    s->count++;
    (void)snprintf(s->number, sizeof s->number, "%s", line->number);
    return SL_OK;
}

static sl_rc see_checked(void *who, const struct sl_checked *r, struct sl_err *err)
{
    struct seen *s = who;

    (void)err;
    s->count++;
    memcpy(s->number, r->verdict.number, sizeof s->number);
    memcpy(s->roll, r->roll, sizeof s->roll);
    s->namesakes = r->shares_name;
    return SL_OK;
}

static sl_rc check_roll(struct world *w, const char *roll, bool recall, struct seen *ret)
{
    const struct sl_check job = { .at = world_at(w, "abroad"), .roll = roll, .recall = recall };
    struct sl *sl = world_start(w, NULL);

    *ret = (struct seen){ 0 };
    return sl == NULL ? w->rc
                      : world_finish(w, sl, sl_check_rolls(sl, &job, see_checked, ret, &w->err));
}

static void number__is_the_same_for_everybody(void)
{
    struct world w;
    struct sl_verdict v, other;
    struct sl_status s;
    struct seen seen = { 0 };

    world_new(&w, 3, 1);
    world_file(&w, "card/a", 1, 70000);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    const struct sl_key_location at = world_at(&w, "abroad");
    struct sl *sl = world_start(&w, NULL);
    CHECK_EQ(world_finish(&w, sl, world_list(sl, &at, NULL, false, see_line, &seen, &w.err)),
             SL_OK);
    CHECK(seen.count == 1 && strcmp(seen.number, v.number) == 0 && v.number[0] != '\0');
    CHECK_EQ(world_status(&w, NULL, &s), SL_OK);
    CHECK_EQ(s.roll_count, 1);
    CHECK(strcmp(world_shown.rolls[0].number, v.number) == 0);
    CHECK(world_shown.rolls[0].safe_by_lists && world_shown.rolls[0].bytes == 70000 &&
          world_shown.rolls[0].max_bytes == 0);
    world_file(&w, "card/b", 2, 5);
    CHECK_EQ(world_offload(&w, NULL, "B001", &other), SL_OK);
    CHECK(strcmp(other.number, v.number) != 0);
    for (unsigned recall = 0; recall < 2; recall++) {
        CHECK_EQ(check_roll(&w, v.number, recall > 0, &seen), SL_OK);
        CHECK(seen.count == 1 && strcmp(seen.roll, "A001") == 0);
        CHECK(strcmp(seen.number, v.number) == 0);
    }
    world_end(&w);
}

static void lose_slip(const struct insider *in, unsigned number)
{
    const struct sl_journal_entry *e = insider_part(in);
    struct sl_object o;

    sl_object_derive_name_wrapped(&COPY(sl_journal_session_at(in->journal, e->session))->name_key,
                                  SL_OBJECT_ENTRY, &in->vault->keepers[number - 1].id, e->number, 0,
                                  0, &o);
    world_must(unlink(insider_path(in, number, &o)) == 0, "a slip");
}

/* All shards are listed: what is missing is the entry that says where they are. */
static void status__calls_nothing_safe_of_which_entries_are_gone(void)
{
    struct world w;
    struct insider in;

    world_new(&w, 3, 1);
    world_file(&w, "card/a", 1, 70000);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    insider_enter(&in, &w);
    insider_look(&in);
    for (unsigned lost = 0; lost < 3; lost++) { /* of three keepers two must have it */
        struct sl_status s;
        CHECK_EQ(world_status(&w, NULL, &s), SL_OK);
        CHECK(s.roll_count == 1 && world_shown.rolls[0].keepers_full == 3);
        CHECK(world_shown.rolls[0].safe_by_lists == (lost < 2));
        if (lost < 2)
            lose_slip(&in, lost + 1);
    }
    insider_end(&in);
    world_end(&w);
}

/* Whoever is asked about a card that was offered again cannot mean the first offload alone. */
static void number__of_a_card_offered_again_means_both(void)
{
    struct world w;
    struct sl_verdict first, second;
    struct seen seen;

    world_new(&w, 3, 1);
    world_file(&w, "card/a", 1, 70000);
    CHECK_EQ(world_offload(&w, NULL, "A001", &first), SL_OK);
    world_file(&w, "card/b", 2, 5);
    CHECK_EQ(world_offload(&w, NULL, "A001", &second), SL_OK);
    CHECK(strcmp(first.number, second.number) != 0);
    CHECK_EQ(check_roll(&w, first.number, false, &seen), SL_OK);
    CHECK_EQ(seen.count, 2);
    world_end(&w);
}

/* Every card of a camera has it. */
static void index_from(const struct world *w, time_t when)
{
    const struct timespec times[] = { { .tv_sec = when }, { .tv_sec = when } };

    world_file(w, "card/INDEX.BDM", 1, 300);
    world_must(utimensat(AT_FDCWD, world_path(w, "card/INDEX.BDM"), times, 0) == 0, "a time");
}

static void number__is_of_one_card_whatever_others_are_called(void)
{
    struct world w;
    struct sl_verdict first, second, third;
    struct seen seen;

    world_new(&w, 3, 1);
    index_from(&w, 1700000000);
    world_file(&w, "card/a", 1, 70000);
    CHECK_EQ(world_offload(&w, NULL, "A001", &first), SL_OK);
    folder_remove(world_path(&w, "card"));
    index_from(&w, 1700100001);
    world_file(&w, "card/a", 2, 70000);
    world_file(&w, "card/b", 3, 5);
    CHECK_EQ(world_offload(&w, NULL, "A001", &second), SL_OK);
    folder_remove(world_path(&w, "card")); /* nothing else is left, and the clock was another */
    index_from(&w, 1700100001 + 3600);
    CHECK_EQ(world_offload(&w, NULL, "A001", &third), SL_OK);
    for (unsigned recall = 0; recall < 2; recall++) {
        CHECK_EQ(check_roll(&w, first.number, recall > 0, &seen), SL_OK);
        CHECK(seen.count == 1 && strcmp(seen.number, first.number) == 0 && seen.namesakes);
        CHECK_EQ(check_roll(&w, second.number, recall > 0, &seen), SL_OK);
        CHECK(seen.count == 2 && seen.namesakes);
        CHECK_EQ(check_roll(&w, third.number, recall > 0, &seen), SL_OK);
        CHECK_EQ(seen.count, 2);
        CHECK_EQ(check_roll(&w, "A001", recall > 0, &seen), SL_OK);
        CHECK(seen.count == 3 && !seen.namesakes);
    }
    world_end(&w);
}

/* A roll that goes on behind a session which no keeper gives has that one's number. */
static void write_roll(struct world *w, const char *name, const uint8_t left[SL_SESSION_BYTES])
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096), salted = sl_buf_upto(4096);
    SL_AUTO_CLEAR(encrypted_entry) out = { 0 };
    struct sl_session_start_body opened = { .role = SL_ROLE_ADMIN,
                                            .resumes = true,
                                            .resumed_entries = 1 };
    struct sl_entry_args in = { .kind = SL_ENTRY_OPENED };
    struct hostile h;

    hostile_begin(&h, w, 0);
    memcpy(opened.resumed_session, left, sizeof opened.resumed_session);
    insider_must(&h.in, sl_session_start_body_write(&opened, &body, &h.in.err), "opened");
    insider_must(
        &h.in,
        sl_stored_entry_salt_body(sl_buf_view(&body), &salted, in.journal_body_hash, &h.in.err),
        "care");
    in.journal_body = sl_buf_view(&salted);
    insider_must(&h.in, sl_session_writer_make_entry(h.writing, &in, &out, &h.in.err), "entry");
    hostile_send(&h, &out);
    hostile_folder(&h, "\"path\":\"CLIP\"");
    hostile_part(&h, name, 0, true, false);
    hostile_end(&h);
}

static void number__that_two_rolls_share_is_asked_about(void)
{
    static const uint8_t left[SL_SESSION_BYTES] = { 7 };
    char number[SL_ROLL_NUMBER_TEXT];
    struct world w;
    struct seen seen;

    world_new(&w, 3, 1);
    write_roll(&w, "A001", left);
    write_roll(&w, "B001", left);
    sl_session_roll_number(left, number);
    CHECK_EQ(check_roll(&w, number, false, &seen), SL_E_USAGE);
    CHECK_EQ(seen.count, 0);
    CHECK(strstr(w.err.text, "'camera/A001' by ") != NULL);
    CHECK(strstr(w.err.text, "'camera/B001' by ") != NULL);
    CHECK_EQ(check_roll(&w, "B001", false, &seen), SL_E_UNSAFE); /* the name still tells them */
    CHECK(seen.count == 1 && strcmp(seen.number, number) == 0);
    /* and of a roll that is called so nobody hears by accident */
    char path[SL_ROLL_NUMBER_TEXT + 8];
    (void)snprintf(path, sizeof path, "camera/%s", number);
    write_roll(&w, number, (const uint8_t[SL_SESSION_BYTES]){ 8 });
    CHECK_EQ(check_roll(&w, number, false, &seen), SL_E_USAGE);
    CHECK(seen.count == 0 && strstr(w.err.text, "LOCKER/ROLL") != NULL);
    CHECK_EQ(check_roll(&w, path, false, &seen), SL_E_UNSAFE);
    CHECK(seen.count == 1 && strcmp(seen.roll, number) == 0);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(number__is_the_same_for_everybody),
        CASE(status__calls_nothing_safe_of_which_entries_are_gone),
        CASE(number__of_a_card_offered_again_means_both),
        CASE(number__is_of_one_card_whatever_others_are_called),
        CASE(number__that_two_rolls_share_is_asked_about),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
