/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A key that writes testimony forges turns, ids and names. A restored home can still withdraw
 * consent, and never opens or exports another text than the one that was meant.
 */
#include <safelight.h>

#include "api/recovered_key_folder.h"
#include "base/hex.h"
#include "journal/fixture.h"
#include "testimony/internal.h"

#define TRUE_TEXT   "They called my mother in."
#define FORGED_TEXT "I never said that."

struct scene {
    struct team c;
    struct sl_phrase words; /* of the editor, who reads `sound` */
    char id[SL_TESTIMONY_HEX_TEXT];
};

static sl_rc note_id(void *who, const struct sl_testimony_added *one, struct sl_err *err)
{
    (void)err;
    memcpy(who, one->id, sizeof one->id);
    return SL_OK;
}

static void submit(struct scene *s)
{
    struct world *w = &s->c.w;
    const char *const files[] = { world_path(w, "said.txt"), world_path(w, "me.jpg") };

    world_must(folder_write(files[0], TRUE_TEXT, strlen(TRUE_TEXT)) == 0, "a text");
    world_file(w, "me.jpg", 5, 5000);
    struct sl *sl = world_start(w, NULL);
    const struct sl_testimony_submit job = {
        .at = world_at(w, TEAM_EDITOR), .locker = "sound", .files = files, .file_count = 2
    };
    CHECK_EQ(world_finish(w, sl, sl_testimony_submit(sl, &job, note_id, s->id, &w->err)), SL_OK);
}

static void begin(struct scene *s)
{
    team_whole(&s->c, 2, 3);
    s->words = restored_prepare(&s->c, TEAM_EDITOR);
    submit(s);
}

static sl_rc set_may(void *who, const struct sl_testimony_line *line, struct sl_review *as,
                     struct sl_err *err)
{
    (void)line;
    (void)err;
    as->heard = "self";
    as->may = who;
    return SL_OK;
}

static sl_rc allow(struct scene *s, const char *home, const char *name, const char *may)
{
    struct world *w = &s->c.w;
    struct sl *sl = world_start(w, NULL);
    const struct sl_key_location at = world_at(w, home);
    char copy[32];

    (void)snprintf(copy, sizeof copy, "%s", may);
    const struct sl_review_job review = { .at = at, .id = name, .ask = set_may, .ctx = copy };
    return world_finish(w, sl, sl_review_testimony(sl, &review, &(bool){ false }, &w->err));
}

/* How many texts an export for a court has. If any, the first must be the true one. */
static unsigned exported(struct scene *s, const char *home)
{
    struct world *w = &s->c.w;
    struct sl_testimony_exported got = { 0 };

    folder_remove(world_path(w, "out"));
    struct sl *sl = world_start(w, NULL);
    const struct sl_testimony_export job = { .at = world_at(w, home),
                                             .court = true,
                                             .out = world_path(w, "out") };
    sl_rc rc = world_finish(w, sl, sl_testimony_export(sl, &job, NULL, NULL, &got, &w->err));
    CHECK(rc == SL_OK || (rc == SL_E_REFUSED && world_said(w, "nothing can be exported")));
    if (rc == SL_OK)
        CHECK(world_same_bytes(world_path(w, "me.jpg"), world_path(w, "out/1/1.jpg")));
    return got.texts;
}

static void check_exported_in_any_order(struct scene *s, unsigned texts)
{
    for (unsigned order = 0; order < RESTORED_ORDERS; order++) {
        restored_home(&s->c, &s->words, order);
        CHECK_EQ(exported(s, RESTORED), texts);
    }
}

static void plant(struct scene *s, const char *who, const struct sl_testimony_field *words,
                  size_t count)
{
    struct inside in;

    inside_enter(&in, &s->c, who);
    inside_must(&in,
                sl_testimony_submit_entry(in.sl, &in.o, NULL, inside_locker(&in, "sound"), words,
                                          count, sl_view_of(FORGED_TEXT), &in.err),
                "planting");
    inside_leave(&in);
}

/* A sorting that has only a turn, as earlier releases write them. */
static void plant_sorting(struct scene *s, const char *who, const char *turn, const char *may)
{
    char id[SL_TESTIMONY_HEX_TEXT] = "";
    struct sl_id drawn;

    sl_id_generate(&drawn);
    sl_hex_encode((struct sl_view){ drawn.bytes, sizeof drawn.bytes }, id);
    const struct sl_testimony_field words[] = {
        { "id", sl_view_of(id) },       { "what", sl_view_of("sorted") },
        { "about", sl_view_of(s->id) }, { "heard", sl_view_of("self") },
        { "may", sl_view_of(may) },     { "turn", sl_view_of(turn) },
    };
    plant(s, who, words, sizeof words / sizeof *words);
}

static void plant_text(struct scene *s, const char *who, const char *id)
{
    const struct sl_testimony_field words[] = { { "id", sl_view_of(id) },
                                                { "what", sl_view_of("told") } };

    plant(s, who, words, 2);
}

/* ---- turns ---- */

/* TELL-8, TELL-9 */
static void withdrawal__outranks_every_forged_turn(void)
{
    static const char *const turns[] = { "4294967295", "18446744073709551614" };
    struct scene s;

    begin(&s);
    CHECK_EQ(allow(&s, TEAM_EDITOR, s.id, "court"), SL_OK);
    CHECK_EQ(allow(&s, TEAM_EDITOR, s.id, ""), SL_OK);
    plant_sorting(&s, "maker", "3", "court"); /* the very next turn */
    plant_sorting(&s, "maker", "77", "court");
    CHECK_EQ(exported(&s, TEAM_EDITOR), 0);
    for (size_t i = 0; i < sizeof turns / sizeof *turns; i++) {
        plant_sorting(&s, "maker", turns[i], "court");
        CHECK_EQ(allow(&s, TEAM_EDITOR, s.id, "court"), SL_OK);
        CHECK_EQ(exported(&s, TEAM_EDITOR), 1);
        restored_home(&s.c, &s.words, 0);
        CHECK_EQ(allow(&s, RESTORED, s.id, ""), SL_OK);
        CHECK_EQ(exported(&s, TEAM_EDITOR), 0);
    }
    check_exported_in_any_order(&s, 0);
    team_end(&s.c);
}

/* TELL-9: its withdrawal wraps round to turn 1 after a forged turn. */
static void earlier_release__sorts_by_turns(void)
{
    struct scene s;

    begin(&s);
    plant_sorting(&s, TEAM_EDITOR, "1", "");
    plant_sorting(&s, TEAM_EDITOR, "2", "court");
    CHECK_EQ(exported(&s, TEAM_EDITOR), 1);
    plant_sorting(&s, TEAM_EDITOR, "3", "");
    plant_sorting(&s, "maker", "4294967295", "court");
    plant_sorting(&s, TEAM_EDITOR, "1", "");
    CHECK_EQ(exported(&s, TEAM_EDITOR), 0);
    team_end(&s.c);
}

/* TELL-8: more than one entry can list. */
static void sorting__replaces_any_number_of_others(void)
{
    struct scene s;

    begin(&s);
    for (unsigned i = 0; i < 40; i++)
        plant_sorting(&s, "maker", "9", "");
    CHECK_EQ(allow(&s, TEAM_EDITOR, s.id, "court"), SL_OK);
    CHECK_EQ(exported(&s, TEAM_EDITOR), 1);
    team_end(&s.c);
}

/* A sorting repeats the words of the one before it, which a forger chooses. */
static void withdrawal__is_written_after_any_words(void)
{
    static char who[SL_TESTIMONY_FIELDS_BYTES_MAX - 160];
    struct scene s;

    begin(&s);
    memset(who, 'x', sizeof who - 1);
    const struct sl_testimony_field words[] = {
        { "id", sl_view_of("0123456789abcdef0123456789abcdef") },
        { "what", sl_view_of("sorted") },
        { "about", sl_view_of(s.id) },
        { "act", sl_view_of("new") },
        { "date", sl_view_of("never") },
        { "heard", sl_view_of("self") },
        { "may", sl_view_of("court") },
        { "turn", sl_view_of("1") },
        { "who", sl_view_of(who) },
    };
    plant(&s, "maker", words, sizeof words / sizeof *words);
    CHECK_EQ(exported(&s, TEAM_EDITOR), 1);
    CHECK_EQ(allow(&s, TEAM_EDITOR, s.id, ""), SL_OK);
    CHECK_EQ(exported(&s, TEAM_EDITOR), 0);
    team_end(&s.c);
}

/* ---- ids ---- */

static sl_rc keep_text(void *who, const struct sl_testimony_line *line, struct sl_err *err)
{
    (void)err;
    (void)snprintf(who, 64, "%s", line->text);
    return SL_OK;
}

static sl_rc show(struct scene *s, const char *name, char text[64])
{
    struct world *w = &s->c.w;
    struct sl *sl = world_start(w, NULL);
    const struct sl_key_location at = world_at(w, RESTORED);

    return world_finish(w, sl, sl_testimony_show(sl, &at, name, NULL, keep_text, text, &w->err));
}

/* TELL-10, TELL-11 */
static void same_id__hides_no_text_and_stops_no_withdrawal(void)
{
    char name[2 * SL_TESTIMONY_HEX_TEXT] = "", text[64] = "";
    struct scene s;

    begin(&s);
    CHECK_EQ(allow(&s, TEAM_EDITOR, s.id, "court"), SL_OK);
    plant_text(&s, "maker", s.id);
    check_exported_in_any_order(&s, 1);
    CHECK_EQ(show(&s, s.id, text), SL_E_USAGE);
    const char *listed = strstr(s.c.w.heard, ", by 'ana'");
    CHECK(listed != NULL);
    if (listed != NULL)
        memcpy(name, listed - (sizeof name - 1), sizeof name - 1);
    CHECK(show(&s, name, text) == SL_OK && strcmp(text, TRUE_TEXT) == 0);
    CHECK_EQ(allow(&s, RESTORED, s.id, ""), SL_OK);
    CHECK_EQ(exported(&s, TEAM_EDITOR), 0);
    CHECK_EQ(allow(&s, RESTORED, s.id, "court"), SL_E_USAGE);
    CHECK_EQ(allow(&s, RESTORED, name, "court"), SL_OK);
    CHECK_EQ(exported(&s, TEAM_EDITOR), 1);
    team_end(&s.c);
}

static void close_key(struct world *w, const char *entry)
{
    struct sl *sl = world_start(w, NULL);
    const struct sl_key_location at = world_at(w, "maker");

    CHECK_EQ(world_finish(w, sl, world_decide(sl, &at, entry, SL_DECISION_REJECT_KEY, &w->err)),
             SL_OK);
}

static void reject_advised_key(struct world *w)
{
    const char *advice = strstr(w->err.text, "safelight confirm ");
    char id[33] = "";

    CHECK(advice != NULL && sscanf(advice, "safelight confirm %32s", id) == 1);
    close_key(w, id);
}

struct held {
    unsigned count;
    char entry[33];
};

static void note_held(void *who, const struct sl_consent_held *one)
{
    struct held *held = who;

    held->count++;
    (void)snprintf(held->entry, sizeof held->entry, "%s", one->entry);
}

/* What an export for a court says must be asked again. */
static struct held held_back(struct scene *s)
{
    struct world *w = &s->c.w;
    struct sl_testimony_exported got;
    struct held held = { 0 };

    folder_remove(world_path(w, "out"));
    struct sl *sl = world_start(w, NULL);
    const struct sl_testimony_export job = { .at = world_at(w, TEAM_EDITOR),
                                             .court = true,
                                             .out = world_path(w, "out") };
    const sl_rc rc =
        world_finish(w, sl, sl_testimony_export(sl, &job, note_held, &held, &got, &w->err));
    CHECK_EQ(rc, held.count > 0 ? SL_E_REFUSED : SL_OK);
    return held;
}

static void begin_with_revoked_member(struct scene *s)
{
    static const char *const camera[] = { "camera" };
    struct sl_seized_done done;
    struct sl_invited invited;
    struct world *w = &s->c.w;

    begin(s);
    team_must(&s->c, team_person(&s->c, NULL, "bob"), "a member");
    struct sl *sl = world_start(w, NULL);
    const struct sl_invite invite = { .at = world_at(w, "maker"),
                                      .contact = team_paper(&s->c, "bob", "card") };
    CHECK_EQ(world_finish(w, sl, sl_invite_person(sl, &invite, &invited, &w->err)), SL_OK);
    CHECK_EQ(team_accept(&s->c, NULL, "bob"), SL_OK);
    CHECK_EQ(allow(s, TEAM_EDITOR, s->id, "court"), SL_OK);
    sl = world_start(w, NULL);
    /* The testimony's locker is not replaced, so that the editor can go on writing to it. */
    const struct sl_seized job = {
        .at = invite.at, .name = "bob", .only = camera, .only_count = 1
    };
    CHECK_EQ(world_finish(w, sl, sl_seized_respond(sl, &job, &done, &w->err)), SL_OK);
    sl_seized_done_clear(&done);
}

/* ARREST-4. The second export skips the entries that the first has dropped. */
static void flood__stops_the_export_until_the_key_is_closed(void)
{
    struct sl_testimony_exported got;
    struct scene s;
    struct world *w = &s.c.w;

    begin_with_revoked_member(&s);
    for (unsigned i = 0; i < SL_UNTRUSTED_SESSIONS_MAX + 2; i++)
        plant_sorting(&s, "bob", "2", "court");
    for (unsigned run = 0; run < 2; run++) {
        struct sl *sl = world_start(w, NULL);
        const struct sl_testimony_export job = { .at = world_at(w, TEAM_EDITOR),
                                                 .court = true,
                                                 .out = world_path(w, "out") };
        CHECK_EQ(world_finish(w, sl, sl_testimony_export(sl, &job, NULL, NULL, &got, &w->err)),
                 SL_E_RETRY);
    }
    reject_advised_key(w);
    CHECK_EQ(exported(&s, TEAM_EDITOR), 1);
    team_end(&s.c);
}

/* TELL-11 */
static void revoked_key__shadows_nothing(void)
{
    char text[64] = "";
    struct scene s;
    struct world *w = &s.c.w;

    begin_with_revoked_member(&s);
    CHECK_EQ(allow(&s, "bob", s.id, ""), SL_E_REFUSED);
    plant_text(&s, "bob", s.id);
    plant_sorting(&s, "bob", "2", "");
    restored_home(&s.c, &s.words, 0);
    CHECK(show(&s, s.id, text) == SL_OK && strcmp(text, TRUE_TEXT) == 0);
    CHECK(strstr(w->heard, "which is not trusted") != NULL);
    CHECK_EQ(exported(&s, RESTORED), 0); /* ASK-5 */
    close_key(w, held_back(&s).entry);
    plant_sorting(&s, "bob", "2", "");
    CHECK_EQ(exported(&s, RESTORED), 0); /* A rejected withdrawal counts too. */
    CHECK_EQ(held_back(&s).count, 1);
    CHECK_EQ(allow(&s, RESTORED, s.id, "court"), SL_OK);
    CHECK_EQ(exported(&s, RESTORED), 1);
    CHECK_EQ(allow(&s, RESTORED, s.id, ""), SL_OK);
    plant_sorting(&s, "bob", "3", "court");
    check_exported_in_any_order(&s, 0);
    team_end(&s.c);
}

/* A review that allows a court, and lists one other. */
static void plant_review(struct scene *s, const char *who, const char *id, const char *after)
{
    const struct sl_testimony_field words[] = {
        { "id", sl_view_of(id) },        { "what", sl_view_of("sorted") },
        { "about", sl_view_of(s->id) },  { "after", sl_view_of(after) },
        { "heard", sl_view_of("self") }, { "may", sl_view_of("court") },
        { "text", sl_view_of("all") },   { "turn", sl_view_of("18446744073709551614") },
    };
    plant(s, who, words, sizeof words / sizeof *words);
}

/* ASK-5: more doubtful reviews than one entry can list. */
static void consent__answers_any_number_of_doubtful_reviews(void)
{
    struct scene s;

    begin_with_revoked_member(&s);
    for (unsigned i = 0; i < 20; i++)
        plant_sorting(&s, "bob", i % 2 == 0 ? "2" : "18446744073709551614", "");
    CHECK_EQ(held_back(&s).count, 1);
    CHECK_EQ(allow(&s, TEAM_EDITOR, s.id, "court"), SL_OK);
    CHECK_EQ(exported(&s, TEAM_EDITOR), 1);
    plant_sorting(&s, "bob", "2", "");
    CHECK_EQ(held_back(&s).count, 1);
    team_end(&s.c);
}

/* ASK-5: its original may be absent or rejected, and an earlier release names none. */
static void copied_consent__counts_only_after_an_answer(void)
{
    static const char original[] = "0123456789abcdef0123456789abcdef",
                      copy[] = "abcdefabcdefabcdefabcdefabcdefab";
    struct scene s;

    begin_with_revoked_member(&s);
    CHECK_EQ(allow(&s, TEAM_EDITOR, s.id, ""), SL_OK);
    plant_sorting(&s, "bob", "3", "court");
    plant_sorting(&s, "maker", "4", "court");
    close_key(&s.c.w, held_back(&s).entry);
    CHECK_EQ(exported(&s, TEAM_EDITOR), 0);
    submit(&s);
    plant_review(&s, "maker", copy, original);
    CHECK_EQ(held_back(&s).count, 1);
    plant_review(&s, "bob", original, "");
    CHECK_EQ(held_back(&s).count, 1);
    CHECK_EQ(allow(&s, TEAM_EDITOR, s.id, "court"), SL_OK);
    plant_review(&s, "bob", copy, "");
    CHECK_EQ(held_back(&s).count, 0);
    submit(&s);
    plant_sorting(&s, "bob", "1", "court");
    plant_sorting(&s, "maker", "2", "court");
    CHECK_EQ(exported(&s, TEAM_EDITOR), 1);
    team_end(&s.c);
}

static int long_ago(void *self, struct timespec *ret)
{
    (void)self;
    *ret = (struct timespec){ .tv_sec = 1000 };
    return 0;
}

/* The rolls of one name are told apart by the file's hash. */
static void roll_of_the_same_name__hides_no_file(void)
{
    char roll[32];
    struct scene s;
    struct world *w = &s.c.w;

    begin(&s);
    CHECK_EQ(allow(&s, TEAM_EDITOR, s.id, "court"), SL_OK);
    (void)snprintf(roll, sizeof roll, "told-%.16s", s.id);
    world_file(w, "card/1.jpg", 9, 5000);
    w->home = "maker";
    w->locker = "sound";
    static struct world_os disk;
    struct sl_os os = *world_os_start(&disk);
    os.clock = long_ago;
    CHECK_EQ(world_offload(w, &os, roll, NULL), SL_OK);
    CHECK_EQ(exported(&s, TEAM_EDITOR), 1);
    team_end(&s.c);
}

/* ---- statements for the trustees ---- */

/* A session whose key has this number as its seed. */
static struct sl_session_writer *session_of_seed(struct inside *in, uint16_t number)
{
    const uint8_t seed[SL_SIGN_SEED_BYTES] = { (uint8_t)number, (uint8_t)(number >> 8) };
    SL_AUTO_CLEAR(buf) block = sl_buf_upto(SL_SESSION_BLOCK_MAX);
    struct sl_session_writer *w = NULL;

    inside_must(in, sl_session_writer_new(sl_os_real(), in->o.vault, &w, &in->err), "a session");
    sl_secret_free(SL_TAKE(w->sign_key.bytes));
    sl_secret_free(SL_TAKE(w->block));
    CHECK_EQ(sl_secret_copy((struct sl_view){ seed, sizeof seed }, &w->sign_key.bytes, NULL),
             SL_OK);
    sl_sign_get_public_key(&w->sign_key, w->session.session);
    memcpy(w->session.name_key, sl_secret_expose(w->name_key.bytes).at, SL_SESSION_KEY_BYTES);
    memcpy(w->session.tag_key, sl_secret_expose(w->tag_key.bytes).at, SL_SESSION_KEY_BYTES);
    sl_session_certify(&w->session, &in->o.vault->sign_key);
    CHECK_EQ(sl_session_write(&w->session, &block, NULL), SL_OK);
    CHECK_EQ(sl_secret_copy(sl_buf_view(&block), &w->block, NULL), SL_OK);
    return w;
}

/* A statement for the trustees. The sealed key of a `broken` one names no recipient. */
static void plant_statement(struct scene *s, const char *who, uint16_t seed, bool broken)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_LOCKER_KEY_BYTES_MAX);
    SL_AUTO_CLEAR(buf) salted = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_entry_args entry = { .kind = SL_ENTRY_TESTIMONY };
    struct sl_locker_key key;
    struct sl_age_recipient to;
    struct inside in;
    struct sl_id id;

    inside_enter(&in, &s->c, who);
    const struct writer writer = { .vault = in.o.vault };
    struct sl_session_writer *w = session_of_seed(&in, seed);
    sl_testimony_key_id(w->session.session, &id);
    inside_must(&in, sl_age_identity_new(&identity, &in.err), "a key");
    sl_age_identity_to_recipient(identity, &to);
    inside_must(&in, sl_locker_key_encrypt(&in.quorum, &id, 0, identity, &key, &in.err), "sealing");
    if (broken)
        key.recipient[0] = 'x';
    CHECK_EQ(sl_locker_key_write(&key, &care, NULL), SL_OK);
    CHECK_EQ(sl_stored_entry_salt_body(sl_buf_view(&care), &salted, entry.journal_body_hash, NULL),
             SL_OK);
    CHECK_EQ(
        sl_stored_entry_encrypt_body(sl_view_of(FORGED_TEXT), &to, 1, &body, entry.body_hash, NULL),
        SL_OK);
    entry.journal_body = sl_buf_view(&salted);
    entry.encrypted_body = sl_buf_view(&body);
    writer_opened(&writer, w, WRITER_ALL);
    writer_raw(&writer, w, &entry, WRITER_ALL, NULL);
    sl_session_writer_free(w);
    inside_leave(&in);
}

static sl_rc keep_locker(void *who, const struct sl_request_line *line,
                         const struct sl_request_subject *, struct sl_err *err)
{
    (void)err;
    (void)snprintf(who, 64, "%s", line->locker);
    return SL_OK;
}

/* TELL-12: the two seeds give ids that begin with the same eight digits. */
static void short_name__of_two_statements_opens_neither(void)
{
    struct sl_unlock open = { .locker = "text-2e032df9", .reason = "she is on television" };
    struct sl_unlock_result opening;
    char shown[64] = "";
    struct scene s;
    struct world *w = &s.c.w;

    begin(&s);
    plant_statement(&s, TEAM_EDITOR, 6253, false);
    plant_statement(&s, "maker", 15996, false);
    for (unsigned order = 0; order < RESTORED_ORDERS; order++) {
        restored_home(&s.c, &s.words, order);
        CHECK_EQ(team_open_as(&s.c, NULL, RESTORED, &open, NULL), SL_E_USAGE);
        CHECK(world_said(w, "2 testimonies are called"));
    }
    open.locker = "text-2e032df9d9a6bd5b633936b645e2b255";
    CHECK_EQ(team_open_as(&s.c, NULL, RESTORED, &open, NULL), SL_OK);
    struct sl *sl = world_start(w, NULL);
    const struct sl_key_location at = world_at(w, "t1");
    const struct sl_request_listing listing = { .at = at, .subject = keep_locker, .ctx = shown };
    CHECK_EQ(world_finish(w, sl, sl_list_requests(sl, &listing, &w->err)), SL_OK);
    CHECK(strcmp(shown, open.locker) == 0);
    CHECK(team_answer(&s.c, NULL, "t1", true) == SL_OK &&
          team_answer(&s.c, NULL, "t2", true) == SL_OK);
    CHECK(team_open_as(&s.c, NULL, RESTORED, &open, &opening) == SL_OK && opening.unlocked);
    team_end(&s.c);
}

static void broken_statement__stops_no_withdrawal(void)
{
    struct scene s;

    begin(&s);
    CHECK_EQ(allow(&s, TEAM_EDITOR, s.id, "court"), SL_OK);
    plant_statement(&s, "maker", 1, true);
    restored_home(&s.c, &s.words, 0);
    CHECK_EQ(allow(&s, RESTORED, s.id, ""), SL_OK);
    CHECK_EQ(exported(&s, RESTORED), 0);
    team_end(&s.c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(withdrawal__outranks_every_forged_turn),
        CASE(earlier_release__sorts_by_turns),
        CASE(sorting__replaces_any_number_of_others),
        CASE(withdrawal__is_written_after_any_words),
        CASE(same_id__hides_no_text_and_stops_no_withdrawal),
        CASE(revoked_key__shadows_nothing),
        CASE(consent__answers_any_number_of_doubtful_reviews),
        CASE(copied_consent__counts_only_after_an_answer),
        LONG_CASE(flood__stops_the_export_until_the_key_is_closed),
        CASE(roll_of_the_same_name__hides_no_file),
        CASE(short_name__of_two_statements_opens_neither),
        CASE(broken_statement__stops_no_withdrawal),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
