/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Who may do what (ENTRY-9): every kind of entry by everybody who could write one, well formed, and
 * believed exactly where the table says. What is not believed is kept and counted, and changes
 * nothing.
 */
#include "journal/sample_authors.h"
#include "quorum/locker_key.h"
#include "quorum/new_trustees.h"

#define UNKNOWN_KIND (SL_ENTRY_KIND_LAST + 1)

/* y: may. Kinds from 1: founding, opened, closed, part, author,
 * locker, keeper, checkpoint, grant, request, answer, accepted, revoked, verdict, voice, text,
 * said, alive, believed, right, moved, dealt, way back, yes, order, telling, dated, locker name,
 * qualification, bundle, misread, decision, next set. */
#define MAKERS   "yyyyyyyyyynyyyyynyyyynyyyyyyyyyyy"
#define CAPTURES "nyyynnnnnnnnnynnnnnnnnnnnynnyyynn"
#define MEMBERS  "nyyynnnyyynnnynynynnnnynyyynyyynn"
#define TRUSTEES "nyynnnnynnyynnyyyynnnyyyyyynnynnn"

static const char *const kind_names[SL_ENTRY_KIND_LAST] = {
    "founding",      "opened",   "closed",  "part",     "author",   "locker",  "keeper",
    "checkpoint",    "grant",    "request", "answer",   "accepted", "revoked", "verdict",
    "voice",         "text",     "said",    "alive",    "believed", "right",   "moved",
    "dealt",         "way back", "yes",     "order",    "telling",  "dated",   "locker name",
    "qualification", "bundle",   "misread", "decision", "next set",
};

/* A session writes one entry of every kind, in order; of those that its author may write each is
 * believed and each other is `otherwise`. An unknown kind comes last. */
static void cells(const char *who, const struct cast *c, struct sl_session_writer *w,
                  const char *may, enum sl_trust otherwise)
{
    CHECK_EQ(strlen(may), SL_ENTRY_KIND_LAST);
    for (uint32_t kind = 1; kind <= UNKNOWN_KIND; kind++)
        cast_writes(c, w, kind);
    SL_AUTO_FREE(journal) *j = writer_read(&c->writer, true);
    for (uint32_t kind = 1; kind <= SL_ENTRY_KIND_LAST; kind++) {
        int want = may[kind - 1] == 'y' ? (int)SL_TRUST_YES : (int)otherwise;
        int have = cast_belief(j, w, kind - 1);
        if (have == want)
            continue;
        printf("# %s, %s: belief %d, not %d\n", who, kind_names[kind - 1], have, want);
        check_that(0, "believed as the table says", __FILE__, __LINE__);
    }
    CHECK_EQ(cast_belief(j, w, UNKNOWN_KIND - 1),
             otherwise == SL_TRUST_NOT_ALLOWED ? (int)SL_TRUST_UNKNOWN_KIND : (int)otherwise);
    CHECK_EQ(j->unknown_kinds, 1);
    size_t believed = 0;
    for (const char *m = may; *m != '\0'; m++)
        believed += *m == 'y' ? 1 : 0;
    CHECK_EQ(j->untrusted, SL_ENTRY_KIND_LAST - believed);
    CHECK_EQ(j->roll_count, may[SL_ENTRY_PART - 1] == 'y' ? 1 : 0);
}

static void journal__believes_each_kind_of_the_makers_but_answers(void)
{
    struct cast c;

    cast_new(&c);
    cells("maker", &c, c.writer.maker, MAKERS, SL_TRUST_NOT_ALLOWED);
    cast_end(&c);
}

static void row(const char *who, struct cast *c, struct sl_sign_key *key, const char *may,
                enum sl_trust otherwise)
{
    struct sl_session_writer *w = writer_author(&c->writer, key);

    cells(who, c, w, may, otherwise);
    sl_session_writer_free(w);
}

static void journal__believes_of_a_capture_machine_rolls_only(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    row("capture", &c, &c.capture, CAPTURES, SL_TRUST_NOT_ALLOWED);
    cast_end(&c);
}

static void journal__believes_of_a_member_rolls_checkpoints_grants_and_requests(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    row("member", &c, &c.member, MEMBERS, SL_TRUST_NOT_ALLOWED);
    cast_end(&c);
}

static void journal__believes_of_a_trustee_answers_acceptances_and_checkpoints(void)
{
    for (size_t i = 0; i < CAST_TRUSTEES; i++) {
        struct cast c;
        cast_new(&c);
        cast_begin(&c);
        row("trustee", &c, &c.trustees[i], TRUSTEES, SL_TRUST_NOT_ALLOWED);
        cast_end(&c);
    }
}

#define NOTHING "nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn"

static void journal__believes_nothing_of_a_stranger(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    row("stranger", &c, &c.stranger, NOTHING, SL_TRUST_UNKNOWN_AUTHOR);
    cast_end(&c);
}

/* Without the quorum in the founding its keys are a stranger's. */
static void journal__believes_nothing_of_a_trustee_of_no_quorum(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    c.writer.vault->quorum_bytes = c.writer.vault->trustee_count = 0;
    row("no trustee", &c, &c.trustees[0], NOTHING, SL_TRUST_UNKNOWN_AUTHOR);
    cast_end(&c);
}

static void journal__believes_nothing_of_a_key_taken_back(void)
{
    for (unsigned member = 0; member < 2; member++) {
        struct cast c;
        cast_new(&c);
        cast_begin(&c);
        struct sl_sign_key *key = member != 0 ? &c.member : &c.capture;
        cast_takes_back(&c, c.writer.maker, key, NULL, 0);
        row("taken back", &c, key, NOTHING, SL_TRUST_REVOKED);
        cast_end(&c);
    }
}

/* Everybody, the maker and trustees included; and only that session. */
static void journal__believes_nothing_of_a_convicted_session(void)
{
    for (unsigned who = 0; who < 4; who++) {
        struct cast c;
        cast_new(&c);
        cast_begin(&c);
        struct sl_sign_key *const keys[] = { &c.writer.vault->sign_key, &c.capture, &c.member,
                                             &c.trustees[1] };
        struct sl_session_writer *w = writer_author(&c.writer, keys[who]);
        struct sl_session_writer *other = writer_author(&c.writer, keys[who]);
        writer_opened(&c.writer, other, WRITER_ALL);
        for (uint32_t kind = 1; kind <= SL_ENTRY_KIND_LAST; kind++)
            cast_writes(&c, w, kind);
        /* the last number a second time: attempt 1 at one keeper */
        struct sl_session_writer again = *w;
        again.next_number = 0;
        memset(again.previous, 0, sizeof again.previous);
        SL_AUTO_FREE(journal) *fine = writer_read(&c.writer, true);
        CHECK_EQ(fine->convicted, 0);
        writer_second(&c.writer, &again, SL_ENTRY_CLOSED);
        SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
        CHECK_EQ(j->convicted, 1);
        for (uint64_t number = 0; number < SL_ENTRY_KIND_LAST; number++)
            CHECK_EQ(cast_belief(j, w, number), SL_TRUST_CONVICTED);
        CHECK_EQ(cast_belief(j, other, 0), SL_TRUST_YES);
        CHECK_EQ(cast_belief(j, c.writer.maker, 0), SL_TRUST_YES);
        sl_session_writer_free(w);
        sl_session_writer_free(other);
        cast_end(&c);
    }
}

/* ---- foundings ---- */

static void journal__believes_a_founding_only_as_the_first_entry(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    cast_writes(&c, c.writer.maker, SL_ENTRY_SETUP); /* once more, as entry 3 */
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
    CHECK_EQ(cast_belief(j, c.writer.maker, 0), SL_TRUST_YES);
    CHECK_EQ(cast_belief(j, c.writer.maker, 3), SL_TRUST_NOT_ALLOWED);
    CHECK_EQ(j->untrusted, 1);
    cast_end(&c);
}

/* The maker's own, and entry 0 of a session; but salted anew, it is not this production's. */
static void journal__believes_no_other_founding(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    struct sl_session_writer *w = writer_author(&c.writer, &c.writer.vault->sign_key);
    writer_care(
        &c.writer, w, SL_ENTRY_SETUP,
        (struct sl_view){ c.setup_entry.at + SL_SALT_BYTES, c.setup_entry.len - SL_SALT_BYTES },
        WRITER_ALL);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
    CHECK_EQ(cast_belief(j, w, 0), SL_TRUST_NOT_ALLOWED);
    sl_session_writer_free(w);
    cast_end(&c);
}

static void journal__believes_no_malformed_body_of_any_kind(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    uint64_t first = c.writer.maker->next_number;
    for (uint32_t kind = 1; kind <= SL_ENTRY_KIND_LAST; kind++)
        writer_care(&c.writer, c.writer.maker, kind, (struct sl_view){ (const uint8_t *)"??", 2 },
                    WRITER_ALL);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
    for (uint32_t kind = 1; kind <= SL_ENTRY_KIND_LAST; kind++) {
        int want = kind == SL_ENTRY_ANSWER || kind == SL_ENTRY_SIGNATURE || kind == SL_ENTRY_RESHARE
                       ? (int)SL_TRUST_NOT_ALLOWED
                       : (int)SL_TRUST_MALFORMED;
        CHECK_EQ(cast_belief(j, c.writer.maker, first + kind - 1), want);
    }
    CHECK_EQ(j->gaps, 0);
    CHECK_EQ(j->missing, 0);
    cast_end(&c);
}

/* TELL-3: what others could open as well was not told to that locker alone. */
static void journal__believes_a_telling_that_is_sealed_to_one_key(void)
{
    struct cast c;

    cast_new(&c);
    cast_testimony(&c, c.writer.maker, 1);
    cast_testimony(&c, c.writer.maker, 2);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
    CHECK_EQ(cast_belief(j, c.writer.maker, 0), SL_TRUST_YES);
    CHECK_EQ(cast_belief(j, c.writer.maker, 1), SL_TRUST_MALFORMED);
    cast_end(&c);
}

/* A key for trustees lies beside a text. */
static void telling_for_trustees(struct cast *c, struct sl_session_writer *w,
                                 const struct sl_id *id)
{
    static const char words[] = "id=00112233445566778899aabbccddeeff\nwhat=told\n";
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       sealed = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_CLEAR(buf) key = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       care = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_entry_args in = { .kind = SL_ENTRY_TESTIMONY };
    const struct sl_testimony t = { sl_view_of(words), sl_view_of("I took part freely.") };
    struct sl_locker_key l;
    struct sl_age_recipient to;

    CHECK_EQ(sl_age_identity_new(&identity, NULL), SL_OK);
    sl_age_identity_to_recipient(identity, &to);
    CHECK_EQ(sl_locker_key_encrypt(&c->quorum, id, 0, identity, &l, NULL), SL_OK);
    CHECK_EQ(sl_locker_key_write(&l, &key, NULL), SL_OK);
    CHECK_EQ(sl_testimony_write(&t, &body, NULL), SL_OK);
    CHECK_EQ(sl_stored_entry_encrypt_body(sl_buf_view(&body), &to, 1, &sealed, in.body_hash, NULL),
             SL_OK);
    CHECK_EQ(sl_stored_entry_salt_body(sl_buf_view(&key), &care, in.journal_body_hash, NULL),
             SL_OK);
    in.encrypted_body = sl_buf_view(&sealed);
    in.journal_body = sl_buf_view(&care);
    writer_raw(&c->writer, w, &in, WRITER_ALL, NULL);
}

/* TELL-3: the key of another text, or of a locker, is opened under no other name. */
static void journal__believes_a_texts_key_in_its_own_session_alone(void)
{
    struct cast c;
    struct sl_id own, other;

    cast_new(&c);
    cast_begin(&c);
    struct sl_session_writer *w = writer_author(&c.writer, &c.member);
    sl_testimony_key_id(w->session.session, &own);
    sl_testimony_key_id(c.writer.maker->session.session, &other);
    telling_for_trustees(&c, w, &own);
    telling_for_trustees(&c, w, &other);
    telling_for_trustees(&c, w, &c.writer.vault->lockers[0].id);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
    CHECK_EQ(cast_belief(j, w, 0), SL_TRUST_YES);
    CHECK_EQ(cast_belief(j, w, 1), SL_TRUST_MALFORMED);
    CHECK_EQ(cast_belief(j, w, 2), SL_TRUST_MALFORMED);
    sl_session_writer_free(w);
    cast_end(&c);
}

/* ---- what changes nothing ---- */

/* Each of them names the stranger and takes the capture machine back; neither comes true. */
static void journal__lets_only_the_maker_name_and_take_back(void)
{
    for (unsigned who = 0; who < 5; who++) {
        struct cast c;
        cast_new(&c);
        cast_begin(&c);
        struct sl_sign_key *const keys[] = { &c.capture, &c.member, &c.trustees[0], &c.stranger,
                                             &c.writer.vault->sign_key };
        struct sl_session_writer *w = writer_author(&c.writer, keys[who]);
        struct sl_session_writer *named = writer_author(&c.writer, &c.stranger);
        struct sl_session_writer *kit = writer_author(&c.writer, &c.capture);
        writer_names_author(&c.writer, w, &c.stranger, SL_ROLE_MEMBER);
        cast_takes_back(&c, w, &c.capture, NULL, 0);
        writer_opened(&c.writer, named, WRITER_ALL);
        writer_opened(&c.writer, kit, WRITER_ALL);
        SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
        bool maker = who == 4;
        CHECK_EQ(cast_belief(j, named, 0), maker ? SL_TRUST_YES : SL_TRUST_UNKNOWN_AUTHOR);
        CHECK_EQ(cast_belief(j, kit, 0), maker ? SL_TRUST_REVOKED : SL_TRUST_YES);
        sl_session_writer_free(w);
        sl_session_writer_free(named);
        sl_session_writer_free(kit);
        cast_end(&c);
    }
}

/* Nor does the maker in a session that contradicts itself. */
static void journal__takes_nothing_from_a_convicted_session_of_the_makers(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    struct sl_session_writer *w = writer_author(&c.writer, &c.writer.vault->sign_key);
    struct sl_session_writer *named = writer_author(&c.writer, &c.stranger);
    struct sl_session_writer *kit = writer_author(&c.writer, &c.capture);
    writer_names_author(&c.writer, w, &c.stranger, SL_ROLE_MEMBER);
    cast_takes_back(&c, w, &c.capture, NULL, 0);
    writer_opened(&c.writer, named, WRITER_ALL);
    writer_opened(&c.writer, kit, WRITER_ALL);
    struct sl_session_writer again = *w;
    again.next_number = 0;
    memset(again.previous, 0, sizeof again.previous);
    writer_second(&c.writer, &again, SL_ENTRY_CLOSED);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
    CHECK_EQ(cast_belief(j, named, 0), SL_TRUST_UNKNOWN_AUTHOR);
    CHECK_EQ(cast_belief(j, kit, 0), SL_TRUST_YES);
    sl_session_writer_free(w);
    sl_session_writer_free(named);
    sl_session_writer_free(kit);
    cast_end(&c);
}

/* A trustee whom the maker names as member stays a trustee, and so does the maker a maker. */
static void journal__lets_nobody_rename_a_trustee_or_the_maker(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    struct sl_session_writer *w = writer_author(&c.writer, &c.trustees[2]);
    writer_names_author(&c.writer, c.writer.maker, &c.trustees[2], SL_ROLE_MEMBER);
    writer_names_author(&c.writer, c.writer.maker, &c.writer.vault->sign_key, SL_ROLE_CAPTURE);
    cast_writes(&c, w, SL_ENTRY_ANSWER);
    cast_writes(&c, w, SL_ENTRY_GRANT);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
    CHECK_EQ(cast_belief(j, w, 0), SL_TRUST_YES);
    CHECK_EQ(cast_belief(j, w, 1), SL_TRUST_NOT_ALLOWED);
    CHECK(strcmp(cast_session(j, w)->author, "t3") == 0);
    CHECK_EQ(cast_session(j, c.writer.maker)->role, SL_ROLE_ADMIN);
    sl_session_writer_free(w);
    cast_end(&c);
}

/* Two of the founding's trustees order others in their place. */
static void order_heirs(const struct cast *c, struct heirs *ret)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX), yes = sl_buf_upto(SL_VOTE_BYTES_MAX);

    heirs_new(ret, &c->quorum, 2, 3, 2 | 4);
    memcpy(ret->order.admins[0].key, c->writer.vault->admin, SL_SIGN_PUBLIC_BYTES);
    heirs_text(&ret->order, &text);
    for (unsigned i = 0; i < 2; i++) {
        struct sl_sign_key key = c->trustees[i];
        struct sl_session_writer *w = writer_author(&c->writer, &key);
        writer_care(&c->writer, w, SL_ENTRY_MOTION, sl_buf_view(&text), WRITER_ALL);
        yes.len = 0;
        CHECK_EQ(sl_vote_create(&c->quorum, &c->shares[i], &key, ret->order.hash, NULL, &yes, NULL),
                 SL_OK);
        writer_care(&c->writer, w, SL_ENTRY_VOTE, sl_buf_view(&yes), WRITER_ALL);
        sl_session_writer_free(w);
    }
}

/* VOICE-11: a later trustee speaks under the own number, and in the own quorum. */
static void journal__believes_a_voice_key_only_of_the_trustee_whose_it_is(void)
{
    static const struct {
        uint8_t number;
        uint32_t epoch;
        enum sl_trust trust;
    } rows[] = {
        { 2, 1, SL_TRUST_YES },
        { 3, 1, SL_TRUST_MALFORMED },
        { 2, 2, SL_TRUST_MALFORMED },
    };
    struct sl_sign_key key = { 0 };
    struct heirs h;
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    order_heirs(&c, &h);
    CHECK_EQ(sl_contact_derive_sign_key(h.persons[1], &key, NULL), SL_OK);
    struct sl_session_writer *w = writer_author(&c.writer, &key);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        struct sl_signing_key_body d = { .number = rows[i].number,
                                         .epoch = rows[i].epoch,
                                         .key = { 7 } };
        sl_signing_key_body_sign(&d, c.writer.vault->production, &key);
        CHECK_EQ(sl_signing_key_body_write(&d, &body, NULL), SL_OK);
        writer_care(&c.writer, w, SL_ENTRY_SIGNING_KEY, sl_buf_view(&body), WRITER_ALL);
    }
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        CHECK_EQ(cast_belief(j, w, i), rows[i].trust);
    sl_session_writer_free(w);
    sl_secret_free(key.bytes);
    heirs_end(&h);
    cast_end(&c);
}

/* ENTRY-13, one key named twice: the same counts, whichever keeper is heard and whatever its list's
 * order. */
static void journal__takes_the_name_that_was_said_first(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    struct sl_session_writer *w = writer_author(&c.writer, &c.capture);
    writer_names_author(&c.writer, c.writer.maker, &c.capture, SL_ROLE_MEMBER);
    cast_writes(&c, w, SL_ENTRY_OPENED);
    enum sl_role first = 0;
    for (unsigned i = 0; i < 2; i++) {
        SL_AUTO_FREE(journal) *j = writer_read(&c.writer, i != 0);
        if (i == 0)
            first = cast_session(j, w)->role;
        CHECK(first != 0);
        CHECK_EQ(cast_session(j, w)->role, first);
    }
    sl_session_writer_free(w);
    cast_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(journal__believes_each_kind_of_the_makers_but_answers),
        CASE(journal__believes_of_a_capture_machine_rolls_only),
        CASE(journal__believes_of_a_member_rolls_checkpoints_grants_and_requests),
        CASE(journal__believes_of_a_trustee_answers_acceptances_and_checkpoints),
        CASE(journal__believes_nothing_of_a_stranger),
        CASE(journal__believes_nothing_of_a_trustee_of_no_quorum),
        CASE(journal__believes_nothing_of_a_key_taken_back),
        CASE(journal__believes_nothing_of_a_convicted_session),
        CASE(journal__believes_a_founding_only_as_the_first_entry),
        CASE(journal__believes_no_other_founding),
        CASE(journal__believes_no_malformed_body_of_any_kind),
        CASE(journal__believes_a_telling_that_is_sealed_to_one_key),
        CASE(journal__believes_a_texts_key_in_its_own_session_alone),
        CASE(journal__lets_only_the_maker_name_and_take_back),
        CASE(journal__takes_nothing_from_a_convicted_session_of_the_makers),
        CASE(journal__lets_nobody_rename_a_trustee_or_the_maker),
        CASE(journal__takes_the_name_that_was_said_first),
        CASE(journal__believes_a_voice_key_only_of_the_trustee_whose_it_is),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
