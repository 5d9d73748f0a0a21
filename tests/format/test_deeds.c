/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What people do to lockers: read as written, refused when anything is off.
 */
#include "control_body_samples.h"
#include "format/decision.h"
#include "format/internal.h"
#include "format/next_set.h"

static struct sl_buf deed_bytes(size_t kind)
{
    struct sl_buf out = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    CHECK_EQ(body_write(kind, &out), SL_OK);
    return out;
}

static bool same(struct sl_view in, const char *text)
{
    return in.len == strlen(text) && memcmp(in.at, text, in.len) == 0;
}

static void locker__reads_what_it_writes(void)
{
    struct sl_locker_body d = { 0 };

    SL_AUTO_CLEAR(buf) real = deed_bytes(BODY_LOCKER), test = deed_bytes(BODY_TEST_LOCKER);
    CHECK_EQ(sl_locker_body_read(sl_buf_view(&real), &d, NULL), SL_OK);
    CHECK(d.purpose == SL_LOCKER_REAL && same(d.encrypted_key, "a sealed locker") &&
          d.request.len == 0);
    CHECK_EQ(sl_locker_body_read(sl_buf_view(&test), &d, NULL), SL_OK);
    CHECK(d.purpose == SL_LOCKER_TEST && same(d.encrypted_key, "a sealed test locker"));
    CHECK(same(d.request, "a request"));
}

static void grant__reads_what_it_writes(void)
{
    struct sl_grant_journal_body g = { 0 };
    struct sl_grant_body b = { 0 };
    uint8_t to[SL_SIGN_PUBLIC_BYTES];
    struct sl_id locker = fixed_id(FIXED_LOCKER_ID);

    SL_AUTO_CLEAR(buf) care = deed_bytes(BODY_GRANT), body = deed_bytes(BODY_GRANT_BODY);
    fixed_public(FIXED_AUTHOR, to);
    CHECK_EQ(sl_grant_journal_body_read(sl_buf_view(&care), &g, NULL), SL_OK);
    CHECK(sl_id_equal(&g.locker, &locker) && g.epoch == 2 && memcmp(g.grantee, to, sizeof to) == 0);
    CHECK_EQ(sl_grant_body_read(sl_buf_view(&body), &b, NULL), SL_OK);
    CHECK(sl_id_equal(&b.locker, &locker) && b.epoch == 2);
    CHECK(same(b.identity, "AGE-SECRET-KEY-1EXAMPLE"));
}

static void request_answer_and_acceptance__read_what_they_write(void)
{
    struct sl_request_journal_body r = { 0 };
    struct sl_answer_journal_body a = { 0 };
    struct sl_acceptance_body accepted = { 0 };
    struct sl_id locker = fixed_id(FIXED_LOCKER_ID);

    SL_AUTO_CLEAR(buf) b = deed_bytes(BODY_REQUEST), c = deed_bytes(BODY_ANSWER);
    SL_AUTO_CLEAR(buf) d = deed_bytes(BODY_ACCEPTED);
    CHECK_EQ(sl_request_journal_body_read(sl_buf_view(&b), &r, NULL), SL_OK);
    CHECK(sl_id_equal(&r.locker, &locker) && r.epoch == 2 && r.request[31] == 0xee);
    CHECK_EQ(sl_answer_journal_body_read(sl_buf_view(&c), &a, NULL), SL_OK);
    CHECK(a.request[0] == 0xee && a.request[31] == 0xee && a.duress_field[0] == 0xdd &&
          a.duress_field[SL_ANSWER_DURESS_BYTES - 1] == 0xdd);
    CHECK_EQ(sl_acceptance_body_read(sl_buf_view(&d), &accepted, NULL), SL_OK);
    CHECK(same(accepted.answer, "an answer"));
}

static void revoked__reads_what_it_writes(void)
{
    static struct sl_revocation_body want, back;

    SL_AUTO_CLEAR(buf) b = deed_bytes(BODY_REVOKED);
    body_revoked(&want);
    CHECK_EQ(sl_revocation_body_read(sl_buf_view(&b), &back, NULL), SL_OK);
    CHECK_EQ(back.count, 2);
    CHECK(memcmp(&back, &want, sizeof want) == 0);
}

/* DEED-1, DEED-2: the magic of each is its own, and each ends where it ends. */
static void deed__refuses_every_other_length_kind_and_version(void)
{
    for (size_t kind = 0; kind < BODY_KINDS; kind++) {
        SL_AUTO_CLEAR(buf) b = deed_bytes(kind);
        struct sl_err err = { 0 };
        CHECK_EQ(body_read(kind, sl_buf_view(&b), NULL), SL_OK);
        for (size_t len = 0; len < b.len; len++)
            CHECK_EQ(body_read(kind, view_of(b.at, len), NULL), SL_E_BROKEN);
        for (size_t other = 0; other < BODY_KINDS; other++)
            CHECK_EQ(body_read(other, sl_buf_view(&b), NULL),
                     other == kind || (other <= BODY_TEST_LOCKER && kind <= BODY_TEST_LOCKER)
                         ? SL_OK
                         : SL_E_BROKEN);
        CHECK_EQ(sl_buf_put(&b, view_of("", 1), NULL), SL_OK);
        CHECK_EQ(body_read(kind, sl_buf_view(&b), NULL), SL_E_BROKEN);
        b.len--;
        b.at[8] = 2;
        CHECK_EQ(body_read(kind, sl_buf_view(&b), &err), SL_E_BROKEN);
        CHECK(strstr(err.text, "version 2") != NULL);
    }
}

static void deed__refuses_each_damaged_field(void)
{
    static const struct {
        const char *why;
        size_t kind, offset;
        uint8_t byte;
        const char *says;
    } damage[] = {
        { "DEED-4 purpose 0", BODY_LOCKER, 12, 0, "purpose 0" },
        { "DEED-4 purpose 3", BODY_LOCKER, 12, 3, "purpose 3" },
        { "DEED-5 a test locker without request", BODY_LOCKER, 12, 2, "a test locker" },
        { "DEED-5 another with one", BODY_TEST_LOCKER, 12, 1, "a test locker" },
        { "DEED-2 sealed locker too short", BODY_LOCKER, 16, 14, "is incomplete" },
        { "DEED-2 request longer than it is", BODY_LOCKER, 33, 1, "is incomplete" },
        { "DEED-6 suite of whom it was granted to", BODY_GRANT, 32, 2, "suite 2" },
        { "DEED-7 a blank in an identity", BODY_GRANT_BODY, 36, ' ',
          "a locker is invalid: its key must be" },
        { "DEED-7 a NUL in an identity", BODY_GRANT_BODY, 40, 0,
          "a locker is invalid: its key must be" },
        { "DEED-7 a byte above ASCII", BODY_GRANT_BODY, 40, 0x80,
          "a locker is invalid: its key must be" },
        { "DEED-8 answer not zero", BODY_ANSWER, 14, 1, "zero" },
        { "DEED-6 suite of a key taken back", BODY_REVOKED, 12, 2, "suite 2" },
        { "DEED-2 a session more", BODY_REVOKED, 14, 3, "is incomplete" },
        { "DEED-2 a session fewer", BODY_REVOKED, 14, 1, "extra bytes at the end" },
        { "DEED-9 over the limit", BODY_REVOKED, 15, 4, "the limit is 800" },
        { "DEED-9 not in order", BODY_REVOKED, 48, 0xff, "out of order" },
        { "DEED-13 a line break in an address", BODY_KEEPER, 40, 10, "are invalid" },
        { "DEED-14 longer words than there are", BODY_KEEPER, 78, 9, "is incomplete" },
        { "DEED-10 nothing believed of it", BODY_REVOKED, 80, 0, "no entries to keep trusting" },
    };

    for (size_t i = 0; i < sizeof damage / sizeof *damage; i++) {
        SL_AUTO_CLEAR(buf) b = deed_bytes(damage[i].kind);
        struct sl_err err = { 0 };
        CHECK(b.at[damage[i].offset] != damage[i].byte);
        b.at[damage[i].offset] = damage[i].byte;
        CHECK_EQ(body_read(damage[i].kind, sl_buf_view(&b), &err), SL_E_BROKEN);
        if (strstr(err.text, damage[i].says) == NULL) {
            printf("# %s: %s\n", damage[i].why, err.text);
            check_that(0, "says what is wrong", __FILE__, __LINE__);
        }
    }
}

/* DEED-3, DEED-7: each length at its edges, by the writer (one judge with the reader). */
static void deed__carries_what_fits_and_nothing_else(void)
{
    static uint8_t much[SL_EMBEDDED_BYTES_MAX + 1];
    struct sl_locker_body d = { .purpose = SL_LOCKER_TEST };
    struct sl_acceptance_body a = { view_of(much, SL_EMBEDDED_BYTES_MAX) };
    struct sl_grant_body g = { .identity = view_of(much, SL_IDENTITY_TEXT_MAX) };
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    memset(much, 'A', sizeof much);
    d.encrypted_key = d.request = view_of(much, SL_EMBEDDED_BYTES_MAX);
    CHECK_EQ(sl_locker_body_write(&d, &out, NULL), SL_OK);
    CHECK_EQ(body_read(BODY_LOCKER, sl_buf_view(&out), NULL), SL_OK);
    CHECK(out.len + SL_SALT_BYTES <= sl_stored_entry_body_capacity(SL_SESSION_BLOCK_MAX, 64 * 72));
    out.len = 0;
    CHECK_EQ(sl_acceptance_body_write(&a, &out, NULL), SL_OK);
    CHECK_EQ(body_read(BODY_ACCEPTED, sl_buf_view(&out), NULL), SL_OK);
    out.len = 0;
    CHECK_EQ(sl_grant_body_write(&g, &out, NULL), SL_OK);
    CHECK_EQ(body_read(BODY_GRANT_BODY, sl_buf_view(&out), NULL), SL_OK);
    out.len = 0;
    d.encrypted_key.len++;
    CHECK_EQ(sl_locker_body_write(&d, &out, NULL), SL_E_BROKEN);
    d.encrypted_key.len = 0;
    CHECK_EQ(sl_locker_body_write(&d, &out, NULL), SL_E_BROKEN);
    d.encrypted_key.len = 1;
    d.request.len++;
    CHECK_EQ(sl_locker_body_write(&d, &out, NULL), SL_E_BROKEN);
    a.answer.len++;
    CHECK_EQ(sl_acceptance_body_write(&a, &out, NULL), SL_E_BROKEN);
    a.answer.len = 0;
    CHECK_EQ(sl_acceptance_body_write(&a, &out, NULL), SL_E_BROKEN);
    g.identity.len++;
    CHECK_EQ(sl_grant_body_write(&g, &out, NULL), SL_E_BROKEN);
    g.identity.len = 0;
    CHECK_EQ(sl_grant_body_write(&g, &out, NULL), SL_E_BROKEN);
    CHECK_EQ(out.len, 0);
}

/* DEED-9: 800 sessions fit a slip beside the largest session block and all heads; 801 do not. */
static void revoked__of_800_sessions_fits_a_slip(void)
{
    static struct sl_revocation_body r, back;
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    r.count = SL_REVOKED_SESSIONS_MAX;
    for (size_t i = 0; i < r.count; i++) {
        r.sessions[i].session[0] = (uint8_t)(i >> 8);
        r.sessions[i].session[1] = (uint8_t)i;
        r.sessions[i].entries = UINT64_MAX;
    }
    CHECK_EQ(sl_revocation_body_write(&r, &out, NULL), SL_OK);
    CHECK(out.len + SL_SALT_BYTES <= sl_stored_entry_body_capacity(SL_SESSION_BLOCK_MAX, 64 * 72));
    CHECK_EQ(sl_revocation_body_read(sl_buf_view(&out), &back, NULL), SL_OK);
    CHECK(back.sessions[799].session[0] == 3 && back.sessions[799].entries == UINT64_MAX);
    out.len = 0;
    r.count++;
    CHECK_EQ(sl_revocation_body_write(&r, &out, NULL), SL_E_BROKEN);
    r.count = 2;
    r.sessions[1] = r.sessions[0]; /* one twice */
    CHECK_EQ(sl_revocation_body_write(&r, &out, NULL), SL_E_BROKEN);
    r.count = 0; /* nothing of that key is believed any more */
    CHECK_EQ(sl_revocation_body_write(&r, &out, NULL), SL_OK);
    CHECK_EQ(sl_revocation_body_read(sl_buf_view(&out), &back, NULL), SL_OK);
    CHECK_EQ(back.count, 0);
}

/* DEED-16 */
static void believed__names_a_session(void)
{
    static struct sl_revocation_body b, back;
    SL_AUTO_CLEAR(buf) out = deed_bytes(BODY_BELIEVED);

    CHECK_EQ(sl_trusted_body_read(sl_buf_view(&out), &back, NULL), SL_OK);
    CHECK(back.count == 1 && back.sessions[0].entries == 6);
    out.at[14] = 0;
    out.len = 48;
    CHECK_EQ(sl_trusted_body_read(sl_buf_view(&out), &b, NULL), SL_E_BROKEN);
    CHECK_EQ(b.count, 0);
    out.len = 0;
    CHECK_EQ(sl_trusted_body_write(&b, &out, NULL), SL_E_BROKEN);
    CHECK_EQ(out.len, 0);
}

/* DEED-20 */
static void moved__comes_without_words(void)
{
    struct sl_keeper_body moved = { 0 }, untouched = { 0 };
    SL_AUTO_CLEAR(buf) out = deed_bytes(BODY_MOVED), keeper = deed_bytes(BODY_KEEPER);

    CHECK_EQ(sl_keeper_moved_body_read(sl_buf_view(&out), &moved, NULL), SL_OK);
    CHECK(strcmp(moved.keeper.url, "keep://shed.example:7000/film") == 0);
    memcpy(keeper.at, out.at, 8); /* one with words, under this magic */
    CHECK_EQ(sl_keeper_moved_body_read(sl_buf_view(&keeper), &untouched, NULL), SL_E_BROKEN);
    CHECK(untouched.keeper.url[0] == '\0');
    out.len = 0;
    moved.credentials = view_text("read=R\n");
    CHECK_EQ(sl_keeper_moved_body_write(&moved, &out, NULL), SL_E_BROKEN);
    CHECK_EQ(out.len, 0);
}

/* DEED-30 */
static void decision__refuses_other_lengths_suites_and_types(void)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    const struct sl_decision_body d = { SL_DECISION_REJECT_UNKNOWN, { 7 }, { 9 } };
    struct sl_decision_body back = { 0 };

    CHECK_EQ(sl_decision_write(&back, &out, NULL), SL_E_BROKEN);
    CHECK_EQ(sl_decision_write(&d, &out, NULL), SL_OK);
    CHECK(out.len == 80 && memcmp(out.at, "SLDECID\n\1\0\0\0\1\0\4\0\7", 17) == 0);
    CHECK_EQ(sl_buf_put(&out, view_text("x"), NULL), SL_OK);
    for (size_t len = 0; len <= out.len; len++)
        CHECK_EQ(sl_decision_read((struct sl_view){ out.at, len }, &back, NULL) == SL_OK,
                 len == 80);
    CHECK(back.decision == d.decision && back.key[0] == 7 && back.entry[0] == 9);
    for (size_t i = 0; i < 16; i++) {
        out.at[i]++;
        CHECK(sl_decision_read((struct sl_view){ out.at, 80 }, &back, NULL) != SL_OK);
        out.at[i]--;
    }
}

/* DEED-34 */
static void next_set__refuses_other_lengths_sets_and_stages(void)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(64);
    struct sl_next_set_body body = { 3, SL_CLOSING_DONE };

    CHECK_EQ(sl_next_set_write(&body, &out, NULL), SL_OK);
    CHECK(out.len == 14 && memcmp(out.at, "SLNXSET\n\1\0\0\0\3\2", 14) == 0);
    CHECK_EQ(sl_buf_put(&out, view_text("x"), NULL), SL_OK);
    for (size_t len = 0; len <= out.len; len++)
        CHECK_EQ(sl_next_set_read((struct sl_view){ out.at, len }, &body, NULL) == SL_OK,
                 len == 14);
    for (uint8_t set = 0; set < 40; set++) {
        for (uint8_t stage = 0; stage < 4; stage++) {
            out.at[12] = set;
            out.at[13] = stage;
            CHECK_EQ(sl_next_set_read((struct sl_view){ out.at, 14 }, &body, NULL) == SL_OK,
                     set >= 2 && set <= 16 && (stage == 1 || stage == 2));
        }
    }
    CHECK(body.set == 16 && body.stage == SL_CLOSING_DONE);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(locker__reads_what_it_writes),
        CASE(grant__reads_what_it_writes),
        CASE(request_answer_and_acceptance__read_what_they_write),
        CASE(revoked__reads_what_it_writes),
        CASE(deed__refuses_every_other_length_kind_and_version),
        CASE(deed__refuses_each_damaged_field),
        CASE(deed__carries_what_fits_and_nothing_else),
        CASE(revoked__of_800_sessions_fits_a_slip),
        CASE(decision__refuses_other_lengths_suites_and_types),
        CASE(next_set__refuses_other_lengths_sets_and_stages),
        CASE(believed__names_a_session),
        CASE(moved__comes_without_words),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
