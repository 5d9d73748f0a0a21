/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What trustees are asked to sign, where somebody has one home who should not: the maker's,
 * another trustee's, an editor's. Nobody is silenced by it, or signs what they did not mean.
 */
#include "api/dishonest_member.h"
#include "format/signing_bodies.h"
#include "home/request_notes.h"
#include "home/secret_files.h"
#include "members/signers_state.h"
#include "open_production/sync_journal.h"
#include "publish/sign_text.h"
#include "signing/release.h"
#include "trustees/trustee_history.h"

#define LETTER "We show the film.\n"

static void put(const struct team *c, const char *name, const char *text)
{
    world_folders_to(&c->w, name);
    CHECK_EQ(folder_write(world_path(&c->w, name), text, strlen(text)), 0);
}

static sl_rc voice(struct team *c, const char *who, const char *in, struct sl_signers_result *ret)
{
    struct sl *sl = world_start(&c->w, NULL);
    char out[FOLDER_TEXT + 64];

    (void)snprintf(out, sizeof out, "%s/voice-%s", c->w.dir, who);
    struct sl_signers_job job = { .at = world_at(&c->w, who),
                                  .out = in == NULL ? out : NULL,
                                  .in = in };
    return sl == NULL
               ? c->w.rc
               : world_finish(&c->w, sl, sl_signers_export_or_import(sl, &job, ret, &c->w.err));
}

static void begin(struct team *c)
{
    struct sl_signers_result got;

    team_whole(c, 2, 3);
    team_must(c, voice(c, "maker", NULL, &got), "a voice");
}

/* An entry that asks for that text, by somebody who writes what no program of ours would. */
static void ask(struct team *c, const char *who, const char *text, uint16_t purpose, uint16_t days)
{
    const struct sl_text_body about = { .purpose = purpose,
                                        .wait_days = days,
                                        .text = sl_view_of(text) };
    SL_AUTO_FREE(journal) *j = NULL;
    struct inside in;

    inside_enter(&in, c, who);
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    inside_must(&in, sl_sign_text_send_request(in.sl, &in.o, j, &about, NULL, &in.err), "asking");
    inside_leave(&in);
}

static sl_rc sign(struct team *c, const char *who, const char *text,
                  const struct sl_answer_job *how)
{
    struct sl_answer_job job = *how;
    struct sl_request r;
    char id[SL_REQUEST_ID_TEXT];

    sl_history_key_for_text(sl_view_of(text), &r);
    sl_history_request_hash_hex(&r, id);
    job.id = id;
    job.yes = true;
    return team_answer_as(c, NULL, who, &job);
}

/* ---- a second voice ---- */

/* Of the keys that were announced, less that of trustee 3; by whoever has the maker's home. */
static void write_voice_without_t3(struct team *c)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_signers_state m = { 0 };
    struct sl_signers_file v;
    struct inside in;

    inside_enter(&in, c, "maker");
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    m.quorum = in.quorum;
    sl_signers_get_announced_keys(&m, j, &v);
    v.present &= ~(1u << 3);
    inside_must(&in, sl_signers_file_write(&v, &file, &in.err), "voice");
    const struct sl_text_body about = { .purpose = SL_TEXT_SIGNERS, .text = sl_buf_view(&file) };
    inside_must(&in, sl_sign_text_send_request(in.sl, &in.o, j, &about, NULL, &in.err), "asking");
    inside_leave(&in);
}

/* VOICE-4: nobody had looked since the true one was made. */
static void second_voice__silences_no_trustee(void)
{
    struct sl_signers_result got = { 0 }, mine = { 0 };
    struct team c;

    begin(&c);
    write_voice_without_t3(&c);
    ask(&c, TEAM_EDITOR, LETTER, SL_TEXT_LETTER, 0);
    CHECK_EQ(sign(&c, "t3", LETTER, &(struct sl_answer_job){ 0 }), SL_OK);
    CHECK(world_said(&c.w, "the signers file does not include your signing key"));
    CHECK_EQ(sign(&c, "t1", LETTER, &(struct sl_answer_job){ 0 }), SL_OK); /* her line is in both */

    CHECK_EQ(voice(&c, "maker", NULL, &mine), SL_OK);
    CHECK_EQ(voice(&c, "t3", NULL, &got), SL_OK);
    CHECK(strcmp(got.sha256, mine.sha256) == 0);

    /* A home for which both would do keeps none, until somebody compared the digits. */
    CHECK_EQ(voice(&c, TEAM_EDITOR, NULL, &got), SL_E_REFUSED);
    CHECK(world_said(&c.w, "several signers files"));
    CHECK_EQ(voice(&c, TEAM_EDITOR, world_path(&c.w, "voice-maker/VOICE.txt"), &got), SL_OK);
    CHECK_EQ(voice(&c, TEAM_EDITOR, NULL, &got), SL_OK);
    CHECK(strcmp(got.sha256, mine.sha256) == 0);
    team_end(&c);
}

/* What an earlier version kept of the false one goes, once the true one comes by hand. */
static void voice_by_hand__takes_the_place_of_one_without_my_line(void)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    struct sl_signers_result got = { 0 }, mine = { 0 };
    struct sl_signers_file v;
    struct inside in;
    struct team c;

    begin(&c);
    CHECK_EQ(voice(&c, "maker", NULL, &mine), SL_OK);
    inside_enter(&in, &c, "t3");
    struct sl_signers_state m = { .file = sl_buf_upto(SL_SIGNERS_FILE_MAX) };
    inside_must(&in,
                sl_file_read(in.sl, world_path(&c.w, "voice-maker/VOICE.txt"), "", &file, &in.err),
                "reading");
    inside_must(&in, sl_signers_file_read(sl_buf_view(&file), &v, &in.err), "the voice");
    v.present &= ~(1u << 3);
    file.len = 0;
    inside_must(&in, sl_signers_file_write(&v, &file, &in.err), "another");
    inside_must(&in, sl_signers_save_file(&m, &in.o, sl_buf_view(&file), &in.err), "keeping");
    sl_signers_state_clear(&m);
    inside_leave(&in);
    CHECK_EQ(voice(&c, "t3", world_path(&c.w, "voice-maker/VOICE.txt"), &got), SL_OK);
    CHECK_EQ(voice(&c, "t3", NULL, &got), SL_OK);
    CHECK(strcmp(got.sha256, mine.sha256) == 0);
    team_end(&c);
}

/* ---- entries that block ---- */

static const char *release_text(void)
{
    static char text[2048];
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(sizeof text - 1);
    SL_AUTO_FREE(release) *r = NULL;

    CHECK_EQ(sl_release_new(&r, NULL), SL_OK);
    (void)snprintf(r->film, sizeof r->film, "Night");
    (void)snprintf(r->cut, sizeof r->cut, "final");
    r->file_count = 1;
    (void)snprintf(r->files[0].path, sizeof r->files[0].path, "night.mp4");
    sl_sha256_of(sl_view_of("film\n"), r->files[0].sha256);
    CHECK_EQ(sl_release_write(r, &out, NULL), SL_OK);
    memcpy(text, out.at, out.len);
    text[out.len] = '\0';
    return text;
}

/* VOICE-13: under another purpose, and with a wait of a trustee's own. */
static void one_entry__blocks_no_release(void)
{
    struct team c;

    begin(&c);
    ask(&c, "t2", release_text(), SL_TEXT_LETTER, 1);
    ask(&c, "maker", release_text(), SL_TEXT_RELEASE, 0);
    ask(&c, "t2", release_text(), SL_TEXT_RELEASE, 3650);
    CHECK_EQ(sign(&c, "t1", release_text(), &(struct sl_answer_job){ 0 }), SL_OK);
    team_end(&c);
}

/* What a trustee alone asks to wait for waits, all the same. */
static void wait_of_a_trustee__holds_for_their_own_text(void)
{
    struct team c;

    begin(&c);
    ask(&c, "t2", LETTER, SL_TEXT_LETTER, 30);
    CHECK_EQ(sign(&c, "t1", LETTER, &(struct sl_answer_job){ 0 }), SL_E_REFUSED);
    CHECK(world_said(&c.w, "only after 30 days"));
    ask(&c, TEAM_EDITOR, LETTER, SL_TEXT_LETTER, 0);
    CHECK_EQ(sign(&c, "t1", LETTER, &(struct sl_answer_job){ 0 }), SL_OK);
    team_end(&c);
}

/* ---- who asks ---- */

struct seen {
    unsigned count, by_editor, sent, first_of_maker;
    bool revoked;
};

static sl_rc no_request(void *who, const struct sl_request_line *line,
                        const struct sl_request_subject *, struct sl_err *err)
{
    (void)who;
    (void)line;
    return sl_fail(err, SL_E_BROKEN, "nobody asked for a locker");
}

static sl_rc count_text(void *who, const struct sl_text_line *line, struct sl_err *err)
{
    struct seen *s = who;

    (void)err;
    s->count++;
    if (strcmp(line->requester, TEAM_EDITOR) == 0) {
        s->by_editor++;
        s->sent = line->sent;
        s->revoked |= line->revoked;
    } else if (s->first_of_maker == 0) {
        s->first_of_maker = s->count;
    }
    return SL_OK;
}

static struct seen look(struct team *c, bool all)
{
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_key_location at = world_at(&c->w, "t1");
    struct seen s = { 0 };
    const struct sl_request_listing job = {
        .at = at, .newest = !all, .subject = no_request, .text = count_text, .ctx = &s
    };

    CHECK_EQ(world_finish(&c->w, sl, sl_list_requests(sl, &job, &c->w.err)), SL_OK);
    return s;
}

static void many_texts_of_one_home__bury_nobody_elses(void)
{
    char text[32];
    struct team c;

    begin(&c);
    ask(&c, "maker", LETTER, SL_TEXT_LETTER, 0);
    for (unsigned i = 0; i < SL_REQUESTS_NEWEST + 4; i++) {
        (void)snprintf(text, sizeof text, "Letter %u.\n", i);
        ask(&c, TEAM_EDITOR, text, SL_TEXT_LETTER, 0);
    }
    struct seen s = look(&c, false);
    CHECK(s.by_editor == SL_REQUESTS_NEWEST && s.sent == SL_REQUESTS_NEWEST + 4);
    CHECK(s.count == SL_REQUESTS_NEWEST + 1 && s.first_of_maker >= 1 && s.first_of_maker <= 2);
    CHECK_EQ(look(&c, true).count, SL_REQUESTS_NEWEST + 5);
    ask(&c, TEAM_EDITOR, LETTER, SL_TEXT_LETTER, 0); /* what is asked for twice stands once */
    CHECK_EQ(look(&c, true).count, SL_REQUESTS_NEWEST + 5);
    team_end(&c);
}

static void text_from_before_the_key_was_taken_back__wants_more_than_a_yes(void)
{
    struct sl_member_revoked ret;
    struct team c;

    begin(&c);
    ask(&c, TEAM_EDITOR, LETTER, SL_TEXT_LETTER, 0);
    struct sl *sl = world_start(&c.w, NULL);
    struct sl_key_location at = world_at(&c.w, "maker");
    const struct sl_key_revoke revocation = { .at = at, .name = TEAM_EDITOR };
    CHECK_EQ(world_finish(&c.w, sl, sl_key_revoke(sl, &revocation, &ret, &c.w.err)), SL_OK);
    CHECK(look(&c, false).revoked);
    CHECK_EQ(sign(&c, "t1", LETTER, &(struct sl_answer_job){ 0 }), SL_E_REFUSED);
    CHECK(world_said(&c.w, "--vouch"));
    CHECK_EQ(sign(&c, "t1", LETTER, &(struct sl_answer_job){ .vouch = true }), SL_OK);
    team_end(&c);
}

/* ---- a film that was watched ---- */

/* What the maker's program writes into the folder with the film. */
static void make_list(struct team *c, char *text, size_t room)
{
    const struct sl_release_make job = { .at = world_at(&c->w, "maker"),
                                         .folder = world_path(&c->w, "cut"),
                                         .film = "Night",
                                         .cut = "final" };
    SL_AUTO_CLEAR(buf) list = sl_buf_upto(room - 1);
    static struct sl_release_made made;
    struct inside in;

    struct sl *sl = world_start(&c->w, NULL);
    CHECK_EQ(
        world_finish(&c->w, sl,
                     sl_make_release(sl, &job, &(struct sl_sign_options){ 0 }, &made, &c->w.err)),
        SL_E_RETRY); /* nobody has signed it yet */
    inside_enter(&in, c, "maker");
    inside_must(&in, sl_file_read(in.sl, world_path(&c->w, "cut/RELEASE.txt"), "", &list, &in.err),
                "reading");
    inside_leave(&in);
    memcpy(text, list.at, list.len);
    text[list.len] = '\0';
}

/* Somebody watched the film before it was made ready for strangers. */
static void watched_film__may_lack_what_is_laid_beside_it(void)
{
    char text[4096];
    struct team c;

    begin(&c);
    put(&c, "cut/night.mp4", "moving pictures\n");
    put(&c, "seen/night.mp4", "moving pictures\n");
    const struct sl_answer_job how = { .watched = world_path(&c.w, "seen") };
    make_list(&c, text, sizeof text);
    CHECK(strstr(text, "READ-ME.txt") != NULL && strstr(text, "VOICE.txt") != NULL);
    CHECK_EQ(sign(&c, "t1", text, &how), SL_OK);
    CHECK(world_said(&c.w, "are exactly those of the film in"));

    CHECK_EQ(unlink(world_path(&c.w, "cut/RELEASE.txt")), 0);
    put(&c, "cut/READ-ME.txt", "Their own words, which nobody has read.\n");
    make_list(&c, text, sizeof text);
    CHECK_EQ(sign(&c, "t2", text, &how), SL_E_REFUSED);
    CHECK(world_said(&c.w, "it includes 'READ-ME.txt', which is not in that folder"));
    team_end(&c);
}

static void watched_film__is_the_one_that_is_signed(void)
{
    struct team c;

    begin(&c);
    ask(&c, "maker", release_text(), SL_TEXT_RELEASE, 0);
    put(&c, "seen/night.mp4", "another film\n");
    const struct sl_answer_job how = { .watched = world_path(&c.w, "seen") };
    CHECK_EQ(sign(&c, "t1", release_text(), &how), SL_E_REFUSED);
    CHECK(world_said(&c.w, "differs from the file that would be released"));
    put(&c, "seen/night.mp4", "film\n");
    put(&c, "seen/second.mp4", "film\n");
    CHECK_EQ(sign(&c, "t1", release_text(), &how), SL_E_REFUSED);
    CHECK(world_said(&c.w, "would not be released"));
    CHECK_EQ(unlink(world_path(&c.w, "seen/second.mp4")), 0);
    put(&c, "seen/.DS_Store", "a Mac's\n");
    CHECK_EQ(sign(&c, "t1", release_text(), &how), SL_OK);
    CHECK(world_said(&c.w, "are exactly those of the film in"));
    team_end(&c);
}

/* ---- what a home that is off tells ---- */

static bool has_name(const char *folder, const char *part)
{
    char *names[1000];
    size_t count = world_names(folder, names, 1000);
    bool ret = false;

    for (size_t i = 0; i < count; i++) {
        ret |= strstr(names[i], part) != NULL;
        free(names[i]);
    }
    return ret;
}

/* An earlier version named notes by the hash of a public text. They are read, then renamed. */
static void note__tells_nobody_which_text_it_is_about(void)
{
    char id[SL_REQUEST_ID_TEXT], older[SL_SECRET_FILE_NAME_MAX + 1];
    const char *asked = "t1/productions/film/asked";
    enum sl_history_answer answer;
    struct sl_request r;
    struct inside in;
    struct team c;

    begin(&c);
    ask(&c, TEAM_EDITOR, LETTER, SL_TEXT_LETTER, 0);
    sl_history_key_for_text(sl_view_of(LETTER), &r);
    sl_history_request_hash_hex(&r, id);
    (void)snprintf(older, sizeof older, "s-%s", id);
    inside_enter(&in, &c, "t1");
    inside_must(&in,
                sl_secret_file_store(in.o.home, in.o.vault, SL_SECRET_DIR_REQUESTS, older,
                                     sl_view_of("yes 00112233445566778899aabbccddeeff"), &in.err),
                "an older note");
    CHECK(sl_history_get_answer(&in.o, &r, &answer, NULL) == SL_OK &&
          answer == SL_HISTORY_APPROVED);
    inside_leave(&in);
    CHECK(has_name(world_path(&c.w, asked), id));
    CHECK_EQ(look(&c, false).count, 1);
    CHECK(!has_name(world_path(&c.w, asked), id));
    inside_enter(&in, &c, "t1");
    CHECK(sl_history_get_answer(&in.o, &r, &answer, NULL) == SL_OK &&
          answer == SL_HISTORY_APPROVED);
    inside_leave(&in);
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(second_voice__silences_no_trustee),
        CASE(voice_by_hand__takes_the_place_of_one_without_my_line),
        CASE(one_entry__blocks_no_release),
        CASE(wait_of_a_trustee__holds_for_their_own_text),
        CASE(many_texts_of_one_home__bury_nobody_elses),
        CASE(text_from_before_the_key_was_taken_back__wants_more_than_a_yes),
        CASE(watched_film__is_the_one_that_is_signed),
        CASE(watched_film__may_lack_what_is_laid_beside_it),
        CASE(note__tells_nobody_which_text_it_is_about),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
