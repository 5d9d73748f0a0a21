/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One stolen key floods the journal with signatures, signing keys, waits, requests or answers. What
 * was written before still counts, in whichever order a restored home reads it.
 */
#include "api/recovered_key_folder.h"
#include "format/signing_bodies.h"
#include "members/signers_state.h"
#include "open_production/sync_journal.h"
#include "publish/sign_text.h"

#define THE_FILM    ((struct sl_view){ (const uint8_t *)"The film.\n", 10 })
#define THE_FILM_ID "563d776d828edb6a" /* of its SHA-256 */
#define DAY         86400
#define JUNK        160u
#define PUPPETS     48u

static int64_t today = 20000;

static int calendar(void *self, struct timespec *ret)
{
    (void)self;
    *ret = (struct timespec){ .tv_sec = today * DAY };
    return 0;
}

static const struct sl_os *os_of_today(void)
{
    static struct world_os disk;
    static struct sl_os os;

    os = *world_os_start(&disk);
    os.clock = calendar;
    return &os;
}

static sl_rc make_voice(struct team *c, const char *who, const char *without,
                        struct sl_signers_result *ret)
{
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_signers_job job = { .at = world_at(&c->w, who),
                                        .out = world_path(&c->w, "voice"),
                                        .without = &without,
                                        .without_count = without != NULL ? 1 : 0 };

    folder_remove(job.out);
    return world_finish(&c->w, sl, sl_signers_export_or_import(sl, &job, ret, &c->w.err));
}

static void ask(struct inside *in, struct sl_journal *j, uint16_t wait_days)
{
    const struct sl_text_body text = { .purpose = SL_TEXT_LETTER,
                                       .wait_days = wait_days,
                                       .text = THE_FILM };

    inside_must(in, sl_sign_text_send_request(in->sl, &in->o, j, &text, NULL, &in->err), "asking");
}

/* A production with a voice, in which `who` has asked for a signature. */
static void begin(struct team *c, const char *who, uint16_t wait_days)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_signers_result got;
    struct inside in;

    team_whole(c, 2, 3);
    team_must(c, make_voice(c, "maker", NULL, &got), "a voice");
    inside_enter(&in, c, who);
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    ask(&in, j, wait_days);
    sl_journal_free(SL_TAKE(j));
    inside_leave(&in);
}

/* ---- signatures ---- */

static void flood_signatures(struct team *c)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096);
    struct sl_signature_body junk = { .number = 1 };
    struct sl_entry_content says[JUNK];
    struct inside in;

    inside_enter(&in, c, "t1");
    sl_sha256_of(THE_FILM, junk.text_hash);
    CHECK_EQ(sl_signature_body_write(&junk, &care, NULL), SL_OK);
    for (size_t i = 0; i < JUNK; i++)
        says[i] = (struct sl_entry_content){ .kind = SL_ENTRY_SIGNATURE,
                                             .journal_body = sl_buf_view(&care) };
    inside_must(&in, sl_entries_publish(in.sl, &in.o, NULL, says, JUNK, &in.err), "junk");
    inside_leave(&in);
}

static uint32_t signers(struct team *c)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_signers_tally s = { 0 };
    struct sl_signers_state m;
    struct inside in;

    inside_enter(&in, c, RESTORED);
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    inside_must(&in, sl_signers_load_newest_available(in.sl, &in.o, j, &m, &in.err), "the voice");
    CHECK_EQ(sl_signers_collect_signatures(j, &m.quorum, &m.parsed, THE_FILM, &s, NULL), SL_OK);
    sl_signers_state_clear(&m);
    sl_journal_free(SL_TAKE(j));
    inside_leave(&in);
    return s.signed_mask;
}

/* VOICE-17 */
static void signature__counts_under_any_flood_of_its_own_key(void)
{
    const struct sl_answer_job yes = { .id = THE_FILM_ID, .yes = true };
    struct team c;

    begin(&c, "maker", 0);
    const struct sl_phrase words = restored_prepare(&c, TEAM_EDITOR);
    CHECK_EQ(team_answer_as(&c, NULL, "t1", &yes), SL_OK);
    CHECK_EQ(team_answer_as(&c, NULL, "t2", &yes), SL_OK);
    flood_signatures(&c);
    for (unsigned order = 0; order < RESTORED_ORDERS; order++) {
        restored_home(&c, &words, order);
        CHECK_EQ(signers(&c), 1u << 1 | 1u << 2);
    }
    team_end(&c);
}

/* VOICE-18: trustee 1 announces, long ago by its own word, the key of trustee 2. */
static void second_signing_key__is_never_chosen_silently(void)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096);
    struct sl_signing_key_body fields = { .number = 1 };
    struct sl_sign_key key = { 0 };
    struct sl_signers_result got = { 0 };
    struct inside in;
    struct team c;

    team_whole(&c, 2, 3);
    const struct sl_phrase words = restored_prepare(&c, "maker");
    inside_enter(&in, &c, "t2");
    CHECK_EQ(sl_signers_get_own_private_key(in.o.vault, &key, NULL), SL_OK);
    sl_sign_get_public_key(&key, fields.key);
    sl_secret_free(key.bytes);
    inside_leave(&in);
    inside_enter(&in, &c, "t1");
    in.sl->os = os_of_today();
    sl_signing_key_body_sign(&fields, in.o.vault->production, &in.o.vault->sign_key);
    CHECK_EQ(sl_signing_key_body_write(&fields, &care, NULL), SL_OK);
    inside_say(&in, &(struct sl_entry_content){ .kind = SL_ENTRY_SIGNING_KEY,
                                                .journal_body = sl_buf_view(&care) });
    inside_leave(&in);
    for (unsigned order = 0; order < RESTORED_ORDERS; order++) {
        restored_home(&c, &words, order);
        CHECK_EQ(make_voice(&c, RESTORED, NULL, &got), SL_E_REFUSED);
        CHECK(world_said(&c.w, "several signing keys, or the same one as another trustee: t1\n"));
    }
    CHECK_EQ(make_voice(&c, RESTORED, "t2", &got), SL_E_USAGE);
    CHECK_EQ(make_voice(&c, "t1", NULL, &got), SL_E_RETRY); /* proposed, with the true key */
    CHECK_EQ(got.keys, 3);
    CHECK_EQ(make_voice(&c, RESTORED, "t1", &got), SL_OK);
    CHECK_EQ(got.keys, 2);
    team_end(&c);
}

/* ---- silence ---- */

/* The administrator's key names new members, and each asks for the same wait. */
static void flood_waits(struct team *c)
{
    SL_AUTO_FREE(entry_writer) *b = NULL;
    struct sl_sign_key keys[PUPPETS] = { 0 };
    struct inside in;

    inside_enter(&in, c, "maker");
    inside_must(&in, sl_entry_writer_open(in.sl, in.o.home, in.o.vault, NULL, false, &b, &in.err),
                "pen");
    for (unsigned i = 0; i < PUPPETS; i++) {
        uint8_t key[SL_SIGN_PUBLIC_BYTES];
        char alias[16];
        (void)snprintf(alias, sizeof alias, "member-%u", i);
        CHECK_EQ(sl_sign_key_new(&keys[i], NULL), SL_OK);
        sl_sign_get_public_key(&keys[i], key);
        CHECK_EQ(sl_entry_writer_add_author(b, key, SL_ROLE_MEMBER, alias, NULL), SL_OK);
    }
    CHECK(sl_entry_writer_commit(b, NULL) == SL_OK && sl_entry_writer_send(b, NULL) == SL_OK);
    sl_entry_writer_free(SL_TAKE(b));
    for (unsigned i = 0; i < PUPPETS; i++) {
        sl_secret_free(in.o.vault->sign_key.bytes);
        in.o.vault->sign_key = keys[i];
        ask(&in, NULL, 30);
    }
    inside_leave(&in);
}

struct listed {
    unsigned requests;
    struct sl_text_line text;
};

static sl_rc count_request(void *who, const struct sl_request_line *line,
                           const struct sl_request_subject *, struct sl_err *err)
{
    (void)err;
    ((struct listed *)who)->requests += strcmp(line->reason, "the cut") == 0 ? 1 : 0;
    return SL_OK;
}

static sl_rc keep_text(void *who, const struct sl_text_line *line, struct sl_err *err)
{
    (void)err;
    ((struct listed *)who)->text = *line;
    return SL_OK;
}

static struct listed list_asked(struct team *c)
{
    struct sl *sl = world_start(&c->w, os_of_today());
    struct sl_key_location at = world_at(&c->w, RESTORED);
    struct listed ret = { 0 };
    const struct sl_request_listing listing = {
        .at = at, .subject = count_request, .text = keep_text, .ctx = &ret
    };

    CHECK_EQ(world_finish(&c->w, sl, sl_list_requests(sl, &listing, &c->w.err)), SL_OK);
    return ret;
}

/* VIGIL-5 */
static void living_author__is_heard_among_any_number_of_silent_ones(void)
{
    struct team c;

    begin(&c, TEAM_EDITOR, 30);
    const struct sl_phrase words = restored_prepare(&c, "t1");
    flood_waits(&c);
    for (unsigned order = 0; order < RESTORED_ORDERS; order++) {
        restored_home(&c, &words, order);
        CHECK_EQ(list_asked(&c).text.wait_days, 30);
        today += 7;
        CHECK_EQ(list_asked(&c).text.silent_days, 7);
        struct sl *sl = world_start(&c.w, NULL);
        struct sl_key_location at = world_at(&c.w, TEAM_EDITOR);
        CHECK_EQ(world_finish(&c.w, sl, sl_check_in(sl, &at, &c.w.err)), SL_OK);
        today += 7;
        CHECK_EQ(list_asked(&c).text.silent_days, 0);
    }
    team_end(&c);
}

/* ---- requests and answers ---- */

/* VOICE-19: later entries claim the request's hash, and hold something else. */
static void request__is_listed_whoever_claims_its_hash(void)
{
    static const char *const forgers[] = { "maker", TEAM_EDITOR };
    struct sl_buf bytes, junk = sl_buf_upto(16);
    struct sl_locker_key locker;
    struct sl_request r;
    struct inside in;
    struct team c;

    team_whole(&c, 2, 3);
    const struct sl_phrase words = restored_prepare(&c, "t1");
    inside_enter(&in, &c, TEAM_EDITOR);
    in.sl->os = os_of_today();
    inside_sealed(&in, "camera", &locker);
    inside_ask(&in, &locker, &in.o.vault->sign_key, &r, &bytes);
    inside_say_request(&in, &r, &bytes);
    inside_leave(&in);
    CHECK_EQ(sl_buf_put(&junk, sl_view_of("junk"), NULL), SL_OK);
    for (size_t i = 0; i < 2; i++) {
        inside_enter(&in, &c, forgers[i]);
        inside_say_request(&in, &r, &junk);
        inside_leave(&in);
    }
    for (unsigned order = 0; order < RESTORED_ORDERS; order++) {
        restored_home(&c, &words, order);
        CHECK_EQ(list_asked(&c).requests, 1);
    }
    sl_buf_clear(&bytes);
    sl_buf_clear(&junk);
    team_end(&c);
}

static void false_answer__is_named_before_and_after_the_true_one(void)
{
    struct sl_locker_key locker;
    struct sl_answer answers[2];
    struct sl_request r;
    struct sl_buf bytes;
    struct inside in;
    struct team c;

    team_whole(&c, 2, 3);
    inside_enter(&in, &c, "t1");
    inside_sealed(&in, "camera", &locker);
    inside_ask(&in, &locker, &in.o.vault->sign_key, &r, &bytes);
    inside_answer(&in, &locker, &r, &answers[0]);
    answers[1] = answers[0];
    inside_lie(&in, &answers[1]);
    for (unsigned first = 0; first < 2; first++) {
        struct sl_combiner g;
        CHECK_EQ(sl_combiner_init(&in.quorum, &locker, &g, NULL), SL_OK);
        (void)sl_combiner_add_answer(&g, &r, &answers[first], NULL);
        (void)sl_combiner_add_answer(&g, &r, &answers[1 - first], NULL);
        CHECK(g.approved == 1u << 1 && g.cheaters == 1u << 1);
    }
    sl_buf_clear(&bytes);
    inside_leave(&in);
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(signature__counts_under_any_flood_of_its_own_key),
        CASE(second_signing_key__is_never_chosen_silently),
        CASE(living_author__is_heard_among_any_number_of_silent_ones),
        CASE(request__is_listed_whoever_claims_its_hash),
        CASE(false_answer__is_named_before_and_after_the_true_one),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
