/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The makers' voice where trustees took the place of others: who speaks from when on, how festivals
 * follow who filed the voice before, and what past trustees sign and what not.
 */
#include "api/new_trustees.h"
#include "home/signers_files.h"
#include "sample.h"
#include "signing/signers.h"

#define LETTER "We show the film.\n"

static const char *given(const struct heirs *h, const char *to, const char *name)
{
    char path[64];

    (void)snprintf(path, sizeof path, "voice-%s/%s", to, name);
    return world_path(&h->c.w, path);
}

static sl_rc voice(struct heirs *h, const char *who, const char *to, struct sl_signers_result *ret)
{
    struct sl *sl = world_start(&h->c.w, NULL);
    char out[FOLDER_TEXT + 64];

    (void)snprintf(out, sizeof out, "%s/voice-%s", h->c.w.dir, to);
    struct sl_signers_job job = { .at = world_at(&h->c.w, who), .out = out };
    return sl == NULL
               ? h->c.w.rc
               : world_finish(&h->c.w, sl, sl_signers_export_or_import(sl, &job, ret, &h->c.w.err));
}

static sl_rc sign(struct heirs *h, const char *who, const char *id)
{
    return team_answer_as(&h->c, NULL, who, &(struct sl_answer_job){ .id = id, .yes = true });
}

static sl_rc check(struct heirs *h, const char *text, const char *by, struct sl_letter_checked *ret)
{
    struct sl *sl = world_start(&h->c.w, NULL);
    const struct sl_letter_check job = { .text = text, .signers_file = by };

    return world_finish(&h->c.w, sl, sl_check_letter(sl, &job, ret, &h->c.w.err));
}

static sl_rc say(struct heirs *h, struct sl_signed_text *ret)
{
    struct sl *sl = world_start(&h->c.w, NULL);
    const struct sl_sign_letter job = { .at = world_at(&h->c.w, TEAM_EDITOR),
                                        .text = given(h, "new", "letter.txt") };

    return world_finish(&h->c.w, sl,
                        sl_sign_letter(sl, &job, &(struct sl_sign_options){ 0 }, ret, &h->c.w.err));
}

/* The first trustees had a voice, which festivals filed; t4, t5 and t6 are in force. */
static void succeeded(struct heirs *h, struct sl_signers_result *first)
{
    *first = (struct sl_signers_result){ 0 };
    accepted(h);
    team_must(&h->c, voice(h, "maker", "old", first), "the first voice");
    CHECK_EQ(first->need, 2);
    hand_over(h);
}

/* VOICE-14: the maker, who is asked for it here, speaks for none of them. */
static void heirs_speak(struct heirs *h, struct sl_signers_result *ret)
{
    CHECK_EQ(voice(h, "maker", "new", ret), SL_E_RETRY);
    CHECK_EQ(sign(h, "t1", ret->sha256), SL_E_REFUSED); /* VOICE-16 */
    CHECK(world_said(&h->c.w, "enough of them must sign it first"));
    CHECK_EQ(sign(h, "t4", ret->sha256), SL_OK);
    CHECK_EQ(voice(h, "maker", "new", ret), SL_E_RETRY);
    CHECK(!world_is_there(&h->c.w, "voice-new/VOICE.txt"));
    CHECK_EQ(sign(h, "t6", ret->sha256), SL_OK);
}

static void handed_word_on(struct heirs *h, struct sl_signers_result *first,
                           struct sl_signers_result *ret)
{
    succeeded(h, first);
    heirs_speak(h, ret);
    CHECK_EQ(sign(h, "t1", ret->sha256), SL_OK);
    CHECK_EQ(sign(h, "t3", ret->sha256), SL_OK);
    CHECK_EQ(voice(h, "maker", "new", ret), SL_OK);
}

static void heirs__have_a_voice_that_the_one_before_leads_to(void)
{
    struct sl_signers_result first, got;
    struct sl_letter_checked is;
    struct heirs h;

    succeeded(&h, &first);
    heirs_speak(&h, &got);
    CHECK_EQ(voice(&h, "maker", "new", &got),
             SL_E_RETRY); /* it is written, and leads nowhere yet */
    CHECK(got.before_need == 2 && got.before_signers == 0 && got.keys == 3);
    CHECK(strcmp(got.sha256, first.sha256) != 0);
    CHECK_EQ(check(&h, given(&h, "new", "VOICE.txt"), given(&h, "old", "VOICE.txt"), &is),
             SL_E_MISSING);
    CHECK_EQ(sign(&h, "t1", got.sha256), SL_OK);
    CHECK_EQ(voice(&h, "maker", "new", &got), SL_E_RETRY);
    CHECK_EQ(check(&h, given(&h, "new", "VOICE.txt"), given(&h, "old", "VOICE.txt"), &is),
             SL_E_REFUSED);
    const struct sl_answer_job by_hand = { .in = given(&h, "new", "VOICE.txt"),
                                           .out = given(&h, "new", "VOICE.3.sig"),
                                           .yes = true };
    CHECK_EQ(team_answer_as(&h.c, NULL, "t3", &by_hand), SL_OK);
    CHECK_EQ(voice(&h, "maker", "new", &got), SL_OK);
    CHECK_EQ(got.before_signers, 2);

    /* VOICE-15 */
    CHECK_EQ(check(&h, given(&h, "new", "VOICE.txt"), given(&h, "old", "VOICE.txt"), &is),
             SL_E_UNSAFE);
    CHECK(strcmp(is.next_fingerprint, got.fingerprint) == 0 &&
          strstr(is.sentence, got.fingerprint) != NULL);
    CHECK(strstr(is.sentence, "Call somebody whom you already know") != NULL);
    CHECK_EQ(check(&h, given(&h, "new", "VOICE.txt"), NULL, &is), SL_E_USAGE);

    /* Another home has the same one; what came by hand lies in one folder only. */
    CHECK_EQ(voice(&h, TEAM_EDITOR, "again", &first), SL_E_RETRY);
    CHECK(strcmp(first.sha256, got.sha256) == 0);
    team_end(&h.c);
}

/* VOICE-14: there is nobody whom it could lead away from the voice before. */
static void heirs__speak_at_once_where_nobody_spoke_before(void)
{
    struct sl_signers_result got;
    struct heirs h;

    accepted(&h);
    hand_over(&h);
    CHECK_EQ(voice(&h, TEAM_EDITOR, "new", &got), SL_E_RETRY);
    CHECK(sign(&h, "t4", got.sha256) == SL_OK && sign(&h, "t5", got.sha256) == SL_OK);
    CHECK_EQ(voice(&h, TEAM_EDITOR, "new", &got), SL_OK);
    CHECK(got.before_need == 0 && !world_is_there(&h.c.w, "voice-new/VOICE.1.sig"));
    team_end(&h.c);
}

/* VOICE-14, VOICE-15 */
static void letter__is_signed_by_new_trustees_and_judged_once_their_voice_is_filed(void)
{
    struct sl_signers_result first, got;
    struct sl_letter_checked is;
    struct sl_signed_text said;
    struct heirs h;

    handed_word_on(&h, &first, &got);
    CHECK_EQ(folder_write(given(&h, "new", "letter.txt"), LETTER, strlen(LETTER)), 0);
    CHECK_EQ(say(&h, &said), SL_OK);
    CHECK(said.asked && strcmp(said.by[0].alias, "t4") == 0);
    CHECK(sign(&h, "t1", said.sha256) != SL_OK);
    const struct sl_answer_job by_hand = { .in = given(&h, "new", "letter.txt"),
                                           .out = given(&h, "new", "letter.1.sig"),
                                           .yes = true };
    CHECK_EQ(team_answer_as(&h.c, NULL, "t1", &by_hand), SL_E_REFUSED);
    CHECK(world_said(&h.c.w, "new trustees sign for the film-makers now, so your signature"));
    CHECK_EQ(sign(&h, "t5", said.sha256), SL_OK);
    CHECK_EQ(sign(&h, "t6", said.sha256), SL_OK);
    CHECK_EQ(say(&h, &said), SL_OK);
    CHECK_EQ(said.signers, 2);

    const char *letter = given(&h, "new", "letter.txt");
    CHECK_EQ(check(&h, letter, given(&h, "old", "VOICE.txt"), &is), SL_E_UNSAFE);
    CHECK(strcmp(is.next_fingerprint, got.fingerprint) == 0);
    CHECK_EQ(check(&h, letter, given(&h, "again", "VOICE.txt"), &is), SL_E_MISSING);
    CHECK_EQ(voice(&h, TEAM_EDITOR, "again", &got), SL_OK);
    CHECK_EQ(check(&h, letter, given(&h, "again", "VOICE.txt"), &is), SL_OK);
    CHECK(is.next_fingerprint[0] == '\0');
    team_end(&h.c);
}

/* ---- films ---- */

static sl_rc release(struct heirs *h, struct sl_release_made *ret)
{
    struct sl *sl = world_start(&h->c.w, NULL);
    const struct sl_release_make job = { .at = world_at(&h->c.w, TEAM_EDITOR),
                                         .folder = world_path(&h->c.w, "night"),
                                         .film = "Night",
                                         .cut = "final" };

    return world_finish(
        &h->c.w, sl, sl_make_release(sl, &job, &(struct sl_sign_options){ 0 }, ret, &h->c.w.err));
}

static void film_lies(const struct heirs *h)
{
    world_folders_to(&h->c.w, "night/night.mp4");
    CHECK_EQ(folder_write(world_path(&h->c.w, "night/night.mp4"), LETTER, strlen(LETTER)), 0);
}

/* Two trustees let it go. */
static void released(struct heirs *h, const char *one, const char *other)
{
    struct sl_release_made made = { 0 };

    film_lies(h);
    CHECK_EQ(release(h, &made), SL_E_RETRY);
    CHECK_EQ(sign(h, one, made.list.sha256), SL_OK);
    CHECK_EQ(sign(h, other, made.list.sha256), SL_OK);
    CHECK_EQ(release(h, &made), SL_OK);
}

static sl_rc check_film(struct heirs *h, const char *by, struct sl_release_checked *ret)
{
    struct sl *sl = world_start(&h->c.w, NULL);
    const struct sl_release_check job = { .folder = world_path(&h->c.w, "night"),
                                          .signers_file = given(h, by, "VOICE.txt") };

    return world_finish(&h->c.w, sl, sl_check_release(sl, &job, ret, &h->c.w.err));
}

/* VOICE-14, VOICE-15 */
static void film__of_new_trustees_leads_to_their_voice(void)
{
    struct sl_release_made made = { 0 };
    struct sl_signers_result first, got;
    struct sl_release_checked is = { 0 };
    struct heirs h;

    accepted(&h);
    team_must(&h.c, voice(&h, "maker", "old", &first), "the first voice");
    film_lies(&h);
    CHECK_EQ(release(&h, &made), SL_E_RETRY);
    CHECK_EQ(sign(&h, "t1", made.list.sha256), SL_OK);
    hand_over(&h);
    heirs_speak(&h, &got);
    CHECK_EQ(release(&h, &made), SL_E_REFUSED); /* begun in the voice before */
    CHECK(world_said(&h.c.w, "new trustees sign for the film-makers now, and only 1 of the 2 "
                             "previous trustees needed had signed"));
    folder_remove(world_path(&h.c.w, "night"));
    CHECK(sign(&h, "t1", got.sha256) == SL_OK && sign(&h, "t3", got.sha256) == SL_OK);
    released(&h, "t4", "t6");
    CHECK(world_is_there(&h.c.w, "night/VOICE.1.sig"));
    CHECK(!world_is_there(&h.c.w, "night/VOICE.2.sig"));
    CHECK_EQ(check_film(&h, "old", &is), SL_E_UNSAFE);
    CHECK(strcmp(is.next_fingerprint, got.fingerprint) == 0 &&
          strstr(is.sentence, got.fingerprint) != NULL);
    CHECK_EQ(voice(&h, "maker", "new", &got), SL_OK);
    CHECK_EQ(check_film(&h, "new", &is), SL_OK);
    CHECK_EQ(is.next_fingerprint[0], '\0');
    team_end(&h.c);
}

static sl_rc withdraw(struct sl *sl, const struct sl_release_against *job,
                      struct sl_signed_text *ret, struct sl_err *err)
{
    return sl_withdraw_release(sl, job, &(struct sl_sign_options){ 0 }, ret, err);
}

static sl_rc against(struct heirs *h, const char *who,
                     sl_rc (*way)(struct sl *sl, const struct sl_release_against *job,
                                  struct sl_signed_text *ret, struct sl_err *err),
                     struct sl_signed_text *ret)
{
    struct sl *sl = world_start(&h->c.w, NULL);
    const struct sl_release_against job = { .at = world_at(&h->c.w, who),
                                            .folder = world_path(&h->c.w, "night"),
                                            .reason = "somebody is in danger" };

    return world_finish(&h->c.w, sl, way(sl, &job, ret, &h->c.w.err));
}

/* Whoever is trustee today: festivals judge by the voice that the film came with. */
static void film__is_taken_back_by_those_who_released_it(void) /* WITHDRAW-2 */
{
    struct sl_release_checked is = { 0 };
    struct sl_release_made made = { 0 };
    struct sl_signed_text back = { 0 };
    struct sl_signers_result first, got;
    struct heirs h;

    accepted(&h);
    team_must(&h.c, voice(&h, "maker", "old", &first), "the first voice");
    released(&h, "t1", "t2");
    hand_over(&h);
    heirs_speak(&h, &got);
    CHECK_EQ(release(&h, &made), SL_OK); /* run again, it is still theirs */
    CHECK_EQ(against(&h, TEAM_EDITOR, withdraw, &back), SL_E_RETRY);
    CHECK(back.need == 2 && strcmp(back.by[0].alias, "t1") == 0);
    CHECK(sign(&h, "t4", back.sha256) != SL_OK);
    CHECK_EQ(sign(&h, "t1", back.sha256), SL_OK);
    CHECK_EQ(against(&h, "t2", sl_object_release, &back), SL_OK);
    CHECK_EQ(against(&h, TEAM_EDITOR, withdraw, &back), SL_E_REFUSED);
    CHECK(world_said(&h.c.w, "can no longer be withdrawn"));
    CHECK_EQ(check_film(&h, "old", &is), SL_OK);
    CHECK(is.asked_back && !is.withdrawn && is.objections == 1);
    team_end(&h.c);
}

/* ---- past trustees ---- */

/* VOICE-16: keepers may show a home other trustees than it saw when it signed. */
static void past_trustee__signs_no_second_voice(void)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    struct sl_signers_result first, got;
    struct inside t1;
    struct heirs h;

    handed_word_on(&h, &first, &got);
    inside_enter(&t1, &h.c, "t1");
    inside_must(&t1, sl_file_read(t1.sl, given(&h, "old", "VOICE.txt"), "", &file, &t1.err), "one");
    inside_must(&t1,
                sl_signers_files_store(t1.o.home, t1.o.vault, SL_SIGNERS_FILES_NEXT,
                                       sl_buf_view(&file), &t1.err),
                "another that was signed");
    inside_leave(&t1);
    CHECK_EQ(sign(&h, "t1", got.sha256), SL_E_REFUSED);
    CHECK(world_said(&h.c.w, "cannot sign a second one"));
    team_end(&h.c);
}

/* What was sealed to a card that was wiped nobody reads: who had it signs by hand. */
static void take_back_by_hand(struct heirs *h, const char *one, const char *other)
{
    const char *const who[] = { one, other };
    struct sl_signed_text back = { 0 };

    CHECK_EQ(against(h, TEAM_EDITOR, withdraw, &back), SL_E_RETRY);
    CHECK_EQ(strcmp(back.by[0].alias, one), 0);
    for (unsigned i = 0; i < 2; i++) {
        char out[64];
        CHECK(sign(h, who[i], back.sha256) != SL_OK);
        (void)snprintf(out, sizeof out, "night/WITHDRAWAL.%u.sig", i + 1);
        const struct sl_answer_job job = { .in = world_path(&h->c.w, "night/WITHDRAWAL.txt"),
                                           .out = world_path(&h->c.w, out),
                                           .yes = true };
        CHECK_EQ(team_answer_as(&h->c, NULL, who[i], &job), SL_OK);
    }
    CHECK_EQ(against(h, TEAM_EDITOR, withdraw, &back), SL_OK);
}

/* DEAL-8, VOICE-16, WITHDRAW-2: their cards are wiped, and the keys of their voices are not. */
static void heirs__hand_their_word_on_in_their_turn(void)
{
    struct sl_signers_result first, second, third;
    struct sl_letter_checked is;
    struct sl_motion_shown line;
    struct heirs h;

    handed_word_on(&h, &first, &second);
    released(&h, "t4", "t6");
    CHECK_EQ(order_the_next(&h, &line), SL_E_RETRY);
    hand_on_again(&h);
    CHECK_EQ(voice(&h, TEAM_EDITOR, "third", &third), SL_E_RETRY);
    CHECK(sign(&h, "t7", third.sha256) == SL_OK && sign(&h, "t8", third.sha256) == SL_OK);
    CHECK_EQ(sign(&h, "t1", third.sha256), SL_E_REFUSED);
    CHECK(world_said(&h.c.w, "the trustees who replaced you must sign"));
    CHECK_EQ(sign(&h, "t4", third.sha256), SL_OK);
    CHECK(!world_is_there(&h.c.w, "t4/identity.txt"));
    CHECK_EQ(sign(&h, "t5", third.sha256), SL_OK);
    CHECK_EQ(voice(&h, TEAM_EDITOR, "third", &third), SL_OK);
    CHECK_EQ(third.before_signers, 2);

    /* Step by step, and not from the first to the third. */
    const char *text = given(&h, "third", "VOICE.txt");
    CHECK_EQ(check(&h, text, given(&h, "new", "VOICE.txt"), &is), SL_E_UNSAFE);
    CHECK_EQ(check(&h, text, given(&h, "old", "VOICE.txt"), &is), SL_E_REFUSED);
    take_back_by_hand(&h, "t4", "t5");
    team_end(&h.c);
}

/* ---- killed ---- */

static struct heirs *here;
static const char *next_voice;
static uint64_t dies_at;

/* Its first look wipes share and card; then it is to sign another voice than it has signed. */
static void t4_looks(void *who)
{
    static struct world_os os;

    (void)who;
    (void)world_os_start(&os);
    os.dies_at = dies_at;
    os.chosen = FAULT_BIT(CALL_PWRITEV) | FAULT_BIT(CALL_RENAMEAT) | FAULT_BIT(CALL_UNLINKAT);
    CHECK_EQ(team_answer_as(&here->c, &os.fault.os, "t4",
                            &(struct sl_answer_job){ .id = next_voice, .yes = true }),
             SL_E_REFUSED);
}

/* DEAL-8, VOICE-16 */
static void past_trustee__killed_while_their_card_is_wiped_loses_no_voice(void)
{
    struct sl_signers_result first, second, third;
    struct sl_motion_shown line;
    int ended = WORLD_KILLED;
    struct inside t4;
    struct heirs h;

    handed_word_on(&h, &first, &second);
    CHECK_EQ(order_the_next(&h, &line), SL_E_RETRY);
    hand_on_again(&h);
    CHECK_EQ(voice(&h, TEAM_EDITOR, "third", &third), SL_E_RETRY);
    CHECK(sign(&h, "t7", third.sha256) == SL_OK && sign(&h, "t8", third.sha256) == SL_OK);
    inside_enter(&t4, &h.c, "t4");
    inside_must(&t4,
                sl_signers_files_store(t4.o.home, t4.o.vault, SL_SIGNERS_FILES_NEXT,
                                       sl_view_of("another"), &t4.err),
                "another that was signed");
    inside_leave(&t4);
    here = &h;
    next_voice = third.sha256;
    team_freeze(&h.c);
    for (dies_at = sample_first(1, 5); ended == WORLD_KILLED && check_failures == 0;
         dies_at += sample_step(1, 5)) {
        team_thaw(&h.c);
        CHECK(world_is_there(&h.c.w, "t4/identity.txt"));
        ended = world_apart(t4_looks, NULL);
        CHECK_EQ(sign(&h, "t4", third.sha256), SL_E_REFUSED);
        CHECK(world_said(&h.c.w, "cannot sign a second one"));
        CHECK(!world_is_there(&h.c.w, "t4/identity.txt"));
        if (check_failures != 0)
            printf("# that was with the kill at write %ju: %s\n", (uintmax_t)dies_at,
                   h.c.w.err.text);
    }
    CHECK(ended == 0 && dies_at > 5 && sample_injected(dies_at, 1, 5));
    team_unfreeze(&h.c);
    team_end(&h.c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(heirs__have_a_voice_that_the_one_before_leads_to),
        CASE(heirs__speak_at_once_where_nobody_spoke_before),
        CASE(letter__is_signed_by_new_trustees_and_judged_once_their_voice_is_filed),
        CASE(film__of_new_trustees_leads_to_their_voice),
        CASE(film__is_taken_back_by_those_who_released_it),
        CASE(past_trustee__signs_no_second_voice),
        LONG_CASE(heirs__hand_their_word_on_in_their_turn),
        CASE(past_trustee__killed_while_their_card_is_wiped_loses_no_voice),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
