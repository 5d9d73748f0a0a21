/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The makers' voice where somebody has the maker's home who should not: what the program itself
 * never writes.
 */
#include "api/dishonest_member.h"
#include "format/signing_bodies.h"
#include "journal/entry_copies.h"
#include "members/signers_state.h"
#include "open_production/sync_journal.h"
#include "publish/sign_text.h"

#define THE_FILM    ((struct sl_view){ (const uint8_t *)"The film.\n", 10 })
#define THE_FILM_ID "563d776d828edb6a" /* of its SHA-256 */

static sl_rc voice(struct team *c, const char *who, struct sl_signers_result *ret)
{
    struct sl *sl = world_start(&c->w, NULL);
    char out[FOLDER_TEXT + 64];

    (void)snprintf(out, sizeof out, "%s/voice-%s", c->w.dir, who);
    struct sl_signers_job job = { .at = world_at(&c->w, who), .out = out };
    return sl == NULL
               ? c->w.rc
               : world_finish(&c->w, sl, sl_signers_export_or_import(sl, &job, ret, &c->w.err));
}

static int long_ago(void *self, struct timespec *ret)
{
    (void)self;
    *ret = (struct timespec){ .tv_sec = 1000000000 };
    return 0;
}

/* A voice of these keys, written into the journal with somebody's key, and dated back: who forges
 * one wants it to be the first. */
static void write_voice(struct team *c, const char *who, const struct sl_signers_file *v)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_os os = *sl_os_real();
    struct inside in;

    os.clock = long_ago;
    inside_enter(&in, c, who);
    in.sl->os = &os;
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    inside_must(&in, sl_signers_file_write(v, &file, &in.err), "voice");
    const struct sl_text_body about = { .purpose = SL_TEXT_SIGNERS, .text = sl_buf_view(&file) };
    inside_must(&in, sl_sign_text_send_request(in.sl, &in.o, j, &about, NULL, &in.err), "asking");
    inside_leave(&in);
}

/* What the trustees announced. */
static struct sl_signers_file announced(struct team *c)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_signers_state m = { 0 };
    struct sl_signers_file v;
    struct inside in;

    inside_enter(&in, c, TEAM_EDITOR);
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    m.quorum = in.quorum;
    sl_signers_get_announced_keys(&m, j, &v);
    inside_leave(&in);
    return v;
}

/* VOICE-4: the thief names keys of their own; and wants fewer than speak for all. */
static void seized_maker__makes_no_voice_of_strange_keys(void)
{
    struct sl_signers_result got = { 0 };
    struct sl_sign_key thief = { 0 };
    struct team c;

    team_whole(&c, 2, 3);
    struct sl_signers_file v = announced(&c), true_one = v;
    CHECK(v.need == 2 && v.count == 3 && v.present == 14);
    CHECK_EQ(sl_sign_key_new(&thief, NULL), SL_OK);
    sl_sign_get_public_key(&thief, v.keys[1]);
    write_voice(&c, "maker", &v);
    v = true_one;
    v.need = 1;
    write_voice(&c, "maker", &v);
    CHECK_EQ(voice(&c, TEAM_EDITOR, &got), SL_E_RETRY); /* its own proposal waits for signatures */
    CHECK(world_said(&c.w, "trustee 't2' never announced"));
    CHECK(world_said(&c.w, "requires signatures from 1 of 3 keys"));
    CHECK_EQ(voice(&c, "maker", &got), SL_OK);
    CHECK(got.keys == 3 && got.need == 2);
    sl_secret_free(thief.bytes);
    team_end(&c);
}

/* VOICE-4: a second voice that leaves somebody out silences nobody who saw the first. */
static void seized_maker__changes_no_voice_that_was_seen(void)
{
    struct sl_signers_result first = { 0 }, got = { 0 };
    struct team c;

    team_whole(&c, 2, 3);
    CHECK_EQ(voice(&c, "maker", &first), SL_OK);
    CHECK_EQ(voice(&c, "t3", &got), SL_OK);
    CHECK(strcmp(got.sha256, first.sha256) == 0);
    struct sl_signers_file v = announced(&c);
    v.present &= ~8u;
    write_voice(&c, "maker", &v);
    CHECK_EQ(voice(&c, "t3", &got), SL_OK);
    CHECK(strcmp(got.sha256, first.sha256) == 0 && got.known);
    CHECK(world_said(&c.w, "a signers file that differs from the first one"));
    team_end(&c);
}

/* VOICE-12: what a member writes is no voice until enough of its own keys have signed it. */
static void member__makes_no_voice_alone(void)
{
    struct sl_signers_result got = { 0 };
    struct team c;

    team_whole(&c, 2, 3);
    CHECK_EQ(voice(&c, TEAM_EDITOR, &got), SL_E_RETRY);
    for (unsigned i = 1; i <= 2; i++) {
        CHECK_EQ(voice(&c, "t3", &got), SL_E_RETRY);
        struct sl_answer_job job = { .id = got.sha256, .yes = true };
        CHECK_EQ(team_answer_as(&c, NULL, team_trustee(i), &job), SL_OK);
    }
    CHECK_EQ(voice(&c, "t3", &got), SL_OK);
    CHECK_EQ(voice(&c, "maker", &got), SL_OK);
    team_end(&c);
}

static sl_rc no_request(void *who, const struct sl_request_line *line,
                        const struct sl_request_subject *, struct sl_err *err)
{
    (void)who;
    (void)line;
    return sl_fail(err, SL_E_BROKEN, "nobody asked for a locker");
}

static sl_rc keep_text(void *who, const struct sl_text_line *line, struct sl_err *err)
{
    unsigned *count = who;

    (void)err;
    *count += line->text != NULL && strcmp(line->text, "The film.\n") == 0 ? 1 : 0;
    return SL_OK;
}

/* An entry that asks for "The film.", and whose body for trustee 1 is this. */
static void write_text(struct team *c, const struct sl_text_body *text)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096), care = sl_buf_upto(4096);
    struct sl_text_journal_body told = { .signers_file = { 0 } };
    struct inside in;

    sl_sha256_of(THE_FILM, told.text_hash);
    CHECK_EQ(sl_text_body_write(text, &body, NULL), SL_OK);
    CHECK_EQ(sl_text_journal_body_write(&told, &care, NULL), SL_OK);
    inside_enter(&in, c, TEAM_EDITOR);
    inside_say(&in, &(struct sl_entry_content){ .kind = SL_ENTRY_TEXT,
                                                .body = sl_buf_view(&body),
                                                .recipients = &in.o.vault->trustees[0].recipient,
                                                .recipient_count = 1,
                                                .journal_body = sl_buf_view(&care) });
    inside_leave(&in);
}

static sl_rc sign(struct team *c)
{
    return team_answer_as(c, NULL, "t1", &(struct sl_answer_job){ .id = THE_FILM_ID, .yes = true });
}

/* VOICE-10: an entry that names somebody's text and holds another hides it from nobody. */
static void member__hides_no_text_of_another(void)
{
    const struct sl_text_body other = { .purpose = SL_TEXT_LETTER,
                                        .text = { (const uint8_t *)"x\n", 2 } };
    const struct sl_text_body film = { .purpose = SL_TEXT_LETTER, .text = THE_FILM };
    struct sl_signers_result voiced = { 0 };
    unsigned count = 0;
    struct team c;

    team_whole(&c, 2, 3);
    CHECK_EQ(voice(&c, "maker", &voiced), SL_OK);
    write_text(&c, &other);
    write_text(&c, &film);
    write_text(&c, &other);
    struct sl *sl = world_start(&c.w, NULL);
    struct sl_key_location at = world_at(&c.w, "t1");
    const struct sl_request_listing listing = {
        .at = at, .subject = no_request, .text = keep_text, .ctx = &count
    };
    CHECK_EQ(world_finish(&c.w, sl, sl_list_requests(sl, &listing, &c.w.err)), SL_OK);
    CHECK_EQ(count, 1);
    CHECK_EQ(sign(&c), SL_OK);
    team_end(&c);
}

/* A trustee says a word under another's number, or over another text: it does not count. */
static void trustee__speaks_for_nobody_else(void) /* VOICE-11 */
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096);
    struct sl_signature_body said = { .number = 1, .text_hash = { 7 } };
    SL_AUTO_FREE(journal) *j = NULL;
    struct inside in;
    struct team c;

    team_whole(&c, 2, 3);
    inside_enter(&in, &c, "t2");
    CHECK_EQ(sl_signature_body_write(&said, &care, NULL), SL_OK);
    inside_say(&in, &(struct sl_entry_content){ .kind = SL_ENTRY_SIGNATURE,
                                                .journal_body = sl_buf_view(&care) });
    CHECK_EQ(sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), SL_OK);
    size_t found = 0;
    for (size_t i = 0; i < j->entry_count; i++)
        found += sl_journal_entry_at(j, i).kind == SL_ENTRY_SIGNATURE &&
                 sl_journal_entry_at(j, i).trust == SL_TRUST_MALFORMED;
    CHECK_EQ(found, 1);
    inside_leave(&in);
    team_end(&c);
}

/* ---- a trustee's own line (VOICE-4) ---- */

static struct sl_signing_key_body key_of(const struct inside *in, unsigned number,
                                         const struct sl_sign_key *key)
{
    struct sl_signing_key_body d = { .number = (uint8_t)number, .epoch = in->quorum.epoch };

    sl_sign_get_public_key(key, d.key);
    sl_signing_key_body_sign(&d, in->o.vault->production, &in->o.vault->sign_key);
    return d;
}

/* Who has a trustee's home announces a key of their own for them. */
static void announce(struct team *c, unsigned number, const struct sl_sign_key *key)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096);
    struct inside in;

    inside_enter(&in, c, team_trustee(number));
    struct sl_signing_key_body d = key_of(&in, number, key);
    CHECK_EQ(sl_signing_key_body_write(&d, &care, NULL), SL_OK);
    inside_say(&in, &(struct sl_entry_content){ .kind = SL_ENTRY_SIGNING_KEY,
                                                .journal_body = sl_buf_view(&care) });
    inside_leave(&in);
}

/* By hand: what it says is no matter of the journal. */
static sl_rc sign_by_hand(struct team *c, unsigned number)
{
    char name[32];

    (void)snprintf(name, sizeof name, "people/film.%u.sig", number);
    const struct sl_answer_job job = { .in = world_path(&c->w, "people/film.txt"),
                                       .out = world_path(&c->w, name),
                                       .yes = true };
    sl_rc rc = team_answer_as(c, NULL, team_trustee(number), &job);
    CHECK_EQ(world_is_there(&c->w, name), rc == SL_OK);
    return rc;
}

static void trustee__signs_nothing_while_their_own_line_is_wrong_or_missing(void)
{
    struct sl_sign_key thief = { 0 };
    struct team c;

    team_whole(&c, 2, 3);
    CHECK_EQ(sl_sign_key_new(&thief, NULL), SL_OK);
    announce(&c, 2, &thief);
    struct sl_signers_file v = announced(&c);
    sl_sign_get_public_key(&thief, v.keys[1]);
    v.present &= ~8u;
    write_voice(&c, "maker", &v);
    CHECK_EQ(folder_write(world_path(&c.w, "people/film.txt"), THE_FILM.at, THE_FILM.len), 0);
    CHECK_EQ(sign_by_hand(&c, 1), SL_OK);
    CHECK_EQ(sign_by_hand(&c, 2), SL_E_REFUSED);
    CHECK(world_said(&c.w,
                     "line 2 of the signers file should have your key, but has a different one"));
    CHECK_EQ(sign_by_hand(&c, 3), SL_E_REFUSED);
    CHECK(world_said(&c.w, "your key (line 3) is missing from the signers file"));
    sl_secret_free(thief.bytes);
    team_end(&c);
}

/* ---- a yes and a no ---- */

/* Every signature ends with a number below the group's order, 2^252 and a little; of drawn bytes
 * one in sixteen does. */
static bool may_be_signature(const uint8_t bytes[SL_SIGNATURE_BYTES])
{
    return bytes[SL_SIGNATURE_BYTES - 1] <= 0x10;
}

static void no__is_not_told_from_a_yes_by_who_lacks_the_text(void)
{
    const struct sl_text_body film = { .purpose = SL_TEXT_LETTER, .text = THE_FILM };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_signers_result voiced = { 0 };
    struct inside in;
    struct team c;
    unsigned count = 0;

    team_whole(&c, 2, 3);
    CHECK_EQ(voice(&c, "maker", &voiced), SL_OK);
    write_text(&c, &film);
    CHECK_EQ(sign(&c), SL_OK);
    for (unsigned i = 0; i < 8; i++)
        CHECK_EQ(team_answer_as(&c, NULL, "t1", &(struct sl_answer_job){ .id = THE_FILM_ID }),
                 SL_OK);
    inside_enter(&in, &c, TEAM_EDITOR);
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    for (size_t i = 0; i < j->entry_count; i++) {
        SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096);
        struct sl_signature_body said;
        if (sl_journal_entry_at(j, i).kind != SL_ENTRY_SIGNATURE)
            continue;
        CHECK_EQ(sl_journal_read_journal_body(j, COPY(sl_journal_entry_at(j, i)), &care, NULL),
                 SL_OK);
        CHECK_EQ(sl_signature_body_read(sl_buf_view(&care), &said, NULL), SL_OK);
        CHECK(may_be_signature(said.signature));
        count++;
    }
    CHECK_EQ(count, 9);
    inside_leave(&in);
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(seized_maker__makes_no_voice_of_strange_keys),
        CASE(seized_maker__changes_no_voice_that_was_seen),
        CASE(member__makes_no_voice_alone),
        CASE(member__hides_no_text_of_another),
        CASE(trustee__speaks_for_nobody_else),
        CASE(trustee__signs_nothing_while_their_own_line_is_wrong_or_missing),
        CASE(no__is_not_told_from_a_yes_by_who_lacks_the_text),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
