/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Invitations: read as written; whatever the page forbids is refused by writer and reader alike,
 * even where the maker signed it.
 */
#include "format/control_bodies.h"
#include "people.h"

static bool same_view(struct sl_view a, struct sl_view b)
{
    return a.len == b.len && (a.len == 0 || memcmp(a.at, b.at, a.len) == 0);
}

static void check_same(const struct sl_invitation *have, const struct sl_invitation *want)
{
    CHECK_EQ(have->role, want->role);
    CHECK(memcmp(have->invitee, want->invitee, sizeof want->invitee) == 0);
    CHECK(same_view(have->setup_body, want->setup_body));
    CHECK(same_view(have->journal_identity, want->journal_identity));
    CHECK(same_view(have->share, want->share));
    CHECK(same_view(have->test_locker, want->test_locker));
    CHECK(same_view(have->test_request, want->test_request));
    CHECK_EQ(have->encrypted_key_count, want->encrypted_key_count);
    for (size_t i = 0; i < want->encrypted_key_count; i++)
        CHECK(same_view(have->encrypted_keys[i], want->encrypted_keys[i]));
    CHECK_EQ(have->grant_count, want->grant_count);
    for (size_t i = 0; i < want->grant_count; i++) {
        CHECK(sl_id_equal(&have->grants[i].locker, &want->grants[i].locker));
        CHECK_EQ(have->grants[i].epoch, want->grants[i].epoch);
        CHECK(same_view(have->grants[i].identity, want->grants[i].identity));
    }
}

/* Written, the same as by the page alone, and read back. */
static void check_journey(const struct people *s)
{
    static struct sl_setup_entry founding;
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(1u << 20), by_page = sl_buf_upto(1u << 20);
    struct sl_invitation back = { 0 };
    struct sl_err err = { 0 };

    memset(&founding, 0, sizeof founding);
    CHECK_EQ(sl_invitation_write(&s->invitation, &s->maker, &b, &err), SL_OK);
    CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, &err), SL_OK);
    if (err.text[0] != '\0')
        printf("# %s\n", err.text);
    people_bytes(s, &by_page);
    CHECK(same_view(sl_buf_view(&b), sl_buf_view(&by_page)));
    check_same(&back, &s->invitation);
    CHECK(memcmp(&founding, &s->setup_entry, sizeof founding) == 0);
}

static void invitation__of_a_trustee_reads_as_written(void)
{
    struct people s;

    people_new(&s, true);
    check_journey(&s);
    s.invitation.grant_count = 0;
    check_journey(&s);
    people_end(&s);
}

static void invitation__of_a_member_reads_as_written(void)
{
    struct people s;

    people_new(&s, true);
    s.invitation.role = SL_INVITED_MEMBER;
    s.invitation.share = (struct sl_view){ 0 };
    check_journey(&s);
    people_end(&s);
    people_new(&s, false);
    check_journey(&s);
    people_end(&s);
}

/* PEOPLE-9, PEOPLE-12, PEOPLE-14, PEOPLE-17: by another key than the maker's, which it names. */
static void invitation__that_was_handed_on_names_its_writer(void)
{
    static struct sl_setup_entry founding;
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(1u << 20);
    struct sl_invitation back;
    struct people s;

    people_new(&s, true);
    sl_secret_free(s.maker.bytes);
    s.maker = fixed_sign_key(0x31); /* a member, say */
    CHECK_EQ(sl_invitation_write(&s.invitation, &s.maker, &b, NULL), SL_E_REFUSED);
    sl_sign_get_public_key(&s.maker, s.invitation.signer);
    s.invitation.forwarded = true;
    check_journey(&s);
    s.invitation.share = (struct sl_view){ 0 };
    s.invitation.encrypted_key_count = 0;
    check_journey(&s);
    s.invitation.role = SL_INVITED_ADMIN;
    check_journey(&s);
    s.invitation.signer[3] ^= 1;
    people_bytes(&s, &b);
    CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, NULL), SL_E_REFUSED);
    b.at[8] = 5; /* FORMAT-3 */
    struct sl_err err = { 0 };
    CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, &err), SL_E_BROKEN);
    CHECK(people_says(&err, "version 5"));
    people_end(&s);
}

/* Give the founding its 64 lockers, all of them sealed and granted. */
static void fill(struct people *s, size_t sealed_bytes)
{
    static uint8_t sealed[SL_INVITATION_MAX];

    s->setup_entry.locker_count = SL_LOCKERS_MAX;
    for (size_t i = 1; i < SL_LOCKERS_MAX; i++) {
        s->setup_entry.lockers[i] = s->setup_entry.lockers[0];
        s->setup_entry.lockers[i].id = fixed_id((uint8_t)(0x80 + i));
        s->setup_entry.lockers[i].epoch = (uint32_t)i;
        (void)snprintf(s->setup_entry.lockers[i].alias, SL_ALIAS_MAX + 1, "locker%zu", i);
    }
    people_found(s);
    s->invitation.encrypted_key_count = s->invitation.grant_count = SL_LOCKERS_MAX;
    for (size_t i = 0; i < SL_LOCKERS_MAX; i++) {
        s->invitation.encrypted_keys[i] = view_of(sealed, sealed_bytes);
        s->invitation.grants[i].locker = s->setup_entry.lockers[i].id;
        s->invitation.grants[i].epoch = s->setup_entry.lockers[i].epoch;
        s->invitation.grants[i].identity = s->invitation.grants[0].identity;
    }
}

/* PEOPLE-19, PEOPLE-20, PEOPLE-21 */
static void invitation__has_keepers_enough_and_none_twice(void)
{
    struct people s;
    static uint8_t words[SL_CREDENTIALS_BYTES_MAX + 1];
    static const char *const says[] = { "must have more than the 2 needed",
                                        "twice",
                                        "twice",
                                        "twice",
                                        "are invalid",
                                        "the limit is 3072" };

    for (size_t i = 0; i < sizeof says / sizeof *says; i++) {
        SL_AUTO_CLEAR(buf) b = sl_buf_upto(1u << 20);
        static struct sl_setup_entry founding;
        struct sl_invitation back;
        struct sl_err err = { 0 };
        people_new(&s, true);
        struct sl_invitation_keeper *k = s.invitation.keepers;
        switch (i) {
        case 0: s.invitation.keeper_count = 2; break;
        case 1: k[3].info.shard = 1; break;
        case 2: k[3].info.id = k[0].info.id; break;
        case 3: (void)snprintf(k[3].info.alias, sizeof k[3].info.alias, "lab"); break;
        case 4: k[3].info.url[3] = '\n'; break;
        default: k[3].credentials = view_of(words, sizeof words); break;
        }
        CHECK_EQ(sl_invitation_write(&s.invitation, &s.maker, &b, &err), SL_E_BROKEN);
        CHECK(people_says(&err, says[i]) && b.len == 0);
        people_bytes(&s, &b);
        CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, &err), SL_E_BROKEN);
        CHECK(people_says(&err, says[i]));
        people_end(&s);
    }
}

/* PEOPLE-18: 64 lockers as long as the quorum room makes them fit; the limit is one byte wide. */
static void invitation__of_64_lockers_fits_its_limit(void)
{
    static struct sl_setup_entry founding;
    static struct people s;
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(1u << 20);
    struct sl_invitation back;
    struct sl_err err = { 0 };

    people_new(&s, true);
    fill(&s, 2776); /* SL_LOCKER_KEY_BYTES_MAX of the quorum room */
    check_journey(&s);
    people_bytes(&s, &b);
    size_t room = SL_INVITATION_MAX - b.len, each = room / SL_LOCKERS_MAX;
    fill(&s, 2776 + each);
    s.invitation.test_request.len += room - each * SL_LOCKERS_MAX;
    static uint8_t request[SL_EMBEDDED_BYTES_MAX];
    s.invitation.test_request.at = request;
    check_journey(&s);
    b.len = 0;
    people_bytes(&s, &b);
    CHECK_EQ(b.len, SL_INVITATION_MAX);
    s.invitation.test_request.len++;
    b.len = 0;
    CHECK_EQ(sl_invitation_write(&s.invitation, &s.maker, &b, &err), SL_E_BROKEN);
    CHECK(people_says(&err, "524289 bytes") && b.len == 0);
    people_bytes(&s, &b);
    CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, &err), SL_E_BROKEN);
    CHECK(people_says(&err, "524289 bytes"));
    people_end(&s);
}

/* PEOPLE-8 */
static void invitation__refuses_every_other_length(void)
{
    static struct sl_setup_entry founding;
    struct sl_invitation back = { .grant_count = 77 };
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(1u << 20);
    struct people s;

    people_new(&s, true);
    people_bytes(&s, &b);
    founding.need = 77;
    for (size_t len = 0; len < b.len; len++)
        CHECK_EQ(sl_invitation_read(view_of(b.at, len), &back, &founding, NULL), SL_E_BROKEN);
    CHECK_EQ(sl_buf_put(&b, view_of("", 1), NULL), SL_OK);
    CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, NULL), SL_E_BROKEN);
    CHECK(back.grant_count == 77 && founding.need == 77);
    people_end(&s);
}

/* PEOPLE-8, PEOPLE-17: one bit of any byte. */
static void invitation__of_which_a_bit_was_changed_is_refused(void)
{
    static struct sl_setup_entry founding;
    struct sl_invitation back = { .grant_count = 77 };
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(1u << 20);
    struct people s;

    people_new(&s, true);
    people_bytes(&s, &b);
    founding.need = 77;
    for (size_t at = 0; at < b.len; at++) {
        b.at[at] ^= (uint8_t)(1u << at % 8);
        CHECK(sl_invitation_read(sl_buf_view(&b), &back, &founding, NULL) != SL_OK);
        b.at[at] ^= (uint8_t)(1u << at % 8);
    }
    CHECK(back.grant_count == 77 && founding.need == 77);
    CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, NULL), SL_OK);
    people_end(&s);
}

/* Signed by the maker, refused all the same: by the reader, and by the writer before it. */
static void check_refused(const struct people *s, const char *says)
{
    static struct sl_setup_entry founding;
    struct sl_invitation back = { .grant_count = 77 };
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(1u << 20);
    struct sl_err err = { 0 };

    CHECK_EQ(sl_invitation_write(&s->invitation, &s->maker, &b, &err), SL_E_BROKEN);
    CHECK(people_says(&err, says) && b.len == 0);
    people_bytes(s, &b);
    founding.need = 77;
    CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, &err), SL_E_BROKEN);
    CHECK(people_says(&err, says));
    CHECK(back.grant_count == 77 && founding.need == 77);
}

/* PEOPLE-9 */
static void invitation__refuses_kinds_it_does_not_know(void)
{
    struct people s;

    people_new(&s, true);
    s.invitation.role = (enum sl_invitation_role)0;
    check_refused(&s, "kind 0");
    s.invitation.role = (enum sl_invitation_role)3;
    check_refused(&s, "kind 3");
    people_end(&s);
}

/* PEOPLE-10 */
static void invitation__holds_a_founding(void)
{
    static uint8_t huge[SL_STORED_ENTRY_BYTES + 1];
    struct people s;

    people_new(&s, true);
    s.invitation.setup_body = (struct sl_view){ 0 };
    check_refused(&s, "settings in it have the wrong size, 0 bytes");
    s.invitation.setup_body = view_of(s.salted.at, SL_SALT_BYTES);
    check_refused(&s, "settings in it have the wrong size, 32 bytes");
    s.invitation.setup_body = view_of(s.salted.at, SL_SALT_BYTES + 1);
    check_refused(&s, "first journal entry is damaged or of another kind");
    s.invitation.setup_body = view_of(s.salted.at, s.salted.len - 1);
    check_refused(&s, "the production's first journal entry");
    s.invitation.setup_body = view_of(huge, sizeof huge);
    check_refused(&s, "settings in it have the wrong size, 65537 bytes");
    people_end(&s);
}

/* PEOPLE-11 */
static void invitation__holds_the_care_key_of_the_founding(void)
{
    struct people s;

    people_new(&s, true);
    struct sl_view good = s.invitation.journal_identity;
    s.invitation.journal_identity = s.invitation.grants[0].identity;
    check_refused(
        &s, "the key that decrypts the journal differs from what the production was created with");
    s.invitation.journal_identity = view_of(good.at, good.len - 1);
    check_refused(&s, "the key that decrypts the journal is not a valid key");
    s.invitation.journal_identity = view_of(good.at, good.len + 1); /* with its NUL */
    check_refused(&s, "the key that decrypts the journal is not a valid key");
    s.invitation.journal_identity = (struct sl_view){ 0 };
    check_refused(&s, "the key that decrypts the journal is not a valid key");
    people_end(&s);
}

/* PEOPLE-12 */
static void invitation__holds_a_share_exactly_for_trustees(void)
{
    uint8_t share[89] = { 0 };
    struct people s;

    people_new(&s, true);
    s.invitation.share = (struct sl_view){ 0 };
    check_refused(&s, "share has 0 bytes; expected 88");
    s.invitation.share = view_of(share, 87);
    check_refused(&s, "share has 87 bytes");
    s.invitation.share = view_of(share, 89);
    check_refused(&s, "share has 89 bytes");
    s.invitation.share = view_of(share, 88);
    people_person_public(FIXED_PERSON + 2, s.invitation.invitee); /* trustee 3 */
    check_journey(&s);
    people_person_public(FIXED_PERSON + 3, s.invitation.invitee);
    check_refused(&s, "a trustee who was not named when the production was created");
    s.invitation.role = SL_INVITED_MEMBER;
    check_refused(&s, "share has 88 bytes; expected 0");
    people_end(&s);
    people_new(&s, false);
    s.invitation.role = SL_INVITED_TRUSTEE;
    check_refused(&s, "a trustee who was not named when the production was created");
    s.invitation.share = view_of(share, 88);
    check_refused(&s, "a trustee who was not named when the production was created");
    people_end(&s);
}

/* PEOPLE-13 */
static void invitation__holds_a_test_exactly_with_a_quorum(void)
{
    static uint8_t huge[SL_EMBEDDED_BYTES_MAX + 1];
    struct people s;

    people_new(&s, true);
    struct sl_view test_locker = s.invitation.test_locker;
    s.invitation.test_locker = (struct sl_view){ 0 };
    check_refused(&s, "must have a test locker");
    s.invitation.test_locker = view_of(huge, sizeof huge);
    check_refused(&s, "must have a test locker");
    s.invitation.test_locker = test_locker;
    s.invitation.test_request = (struct sl_view){ 0 };
    check_refused(&s, "must have a test locker");
    s.invitation.test_request = view_of(huge, sizeof huge);
    check_refused(&s, "must have a test locker");
    people_end(&s);
    people_new(&s, false);
    s.invitation.test_locker = test_locker;
    check_refused(&s, "and neither otherwise");
    s.invitation.test_locker = (struct sl_view){ 0 };
    s.invitation.test_request = test_locker;
    check_refused(&s, "and neither otherwise");
    people_end(&s);
}

/* PEOPLE-14 */
static void invitation__holds_one_sealed_locker_for_each(void)
{
    static uint8_t huge[SL_EMBEDDED_BYTES_MAX + 1];
    struct people s;

    people_new(&s, true);
    s.invitation.encrypted_keys[1] = s.invitation.encrypted_keys[0];
    s.invitation.encrypted_key_count = 2;
    check_refused(&s, "2 encrypted locker keys; expected 1");
    s.invitation.encrypted_key_count = 0;
    check_refused(&s, "0 encrypted locker keys; expected 1");
    s.invitation.encrypted_key_count = SL_LOCKERS_MAX + 1;
    check_refused(&s, "65 encrypted locker keys; the limit is 64");
    s.invitation.encrypted_key_count = 1;
    s.invitation.encrypted_keys[0] = (struct sl_view){ 0 };
    check_refused(&s, "encrypted locker key is 0 bytes");
    s.invitation.encrypted_keys[0] = view_of(huge, sizeof huge);
    check_refused(&s, "encrypted locker key is 8193 bytes");
    people_end(&s);
    people_new(&s, false);
    s.invitation.encrypted_keys[0] = view_of(huge, 1);
    s.invitation.encrypted_key_count = 1;
    check_refused(&s, "1 encrypted locker keys; expected 0");
    people_end(&s);
}

/* PEOPLE-15, PEOPLE-16 */
static void invitation__grants_lockers_of_the_founding_once(void)
{
    struct people s;

    people_new(&s, true);
    struct sl_invitation_grant good = s.invitation.grants[0];
    s.invitation.grants[1] = good;
    s.invitation.grant_count = 2;
    check_refused(&s, "the same locker twice");
    s.invitation.grants[1].epoch = 1;
    check_refused(&s, "a locker that the production was not created with");
    s.invitation.grant_count = SL_INVITATION_GRANTS_MAX + 1;
    check_refused(&s, "65 grants; the limit is 64");
    s.invitation.grant_count = 1;
    s.invitation.grants[0].locker = fixed_id(FIXED_ROLL);
    check_refused(&s, "a locker that the production was not created with");
    s.invitation.grants[0] = good;
    s.invitation.grants[0].identity = s.invitation.journal_identity;
    check_refused(&s, "a locker's key differs from what the production was created with");
    s.invitation.grants[0].identity = (struct sl_view){ 0 };
    check_refused(&s, "a locker's key is not a valid key");
    people_end(&s);
}

/* PEOPLE-16: of two lockers. */
static void invitation__grants_each_locker_its_own_key(void)
{
    struct people s;

    people_new(&s, false);
    s.setup_entry.locker_count = 2;
    s.setup_entry.lockers[1] = s.setup_entry.lockers[0];
    s.setup_entry.lockers[1].id = fixed_id(FIXED_ROLL);
    s.setup_entry.lockers[1].alias[0] = 'k';
    s.setup_entry.lockers[1].recipient = fixed_recipient(FIXED_PERSON);
    people_found(&s);
    s.invitation.grants[1] = s.invitation.grants[0];
    s.invitation.grants[1].locker = fixed_id(FIXED_ROLL);
    s.invitation.grant_count = 2;
    check_refused(
        &s, "differs from what the production was created with"); /* the key of the other locker */
    s.setup_entry.lockers[1].recipient = s.setup_entry.lockers[0].recipient;
    people_found(&s);
    check_journey(&s);
    people_end(&s);
}

/* PEOPLE-17 */
static void invitation__is_signed_by_the_foundings_maker_for_this(void)
{
    static struct sl_setup_entry founding;
    struct sl_sign_key other = fixed_sign_key(FIXED_SESSION);
    struct sl_invitation back = { .grant_count = 77 };
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(1u << 20);
    struct sl_err err = { 0 };
    struct people s;

    people_new(&s, true);
    CHECK_EQ(sl_invitation_write(&s.invitation, &other, &b, &err), SL_E_REFUSED);
    CHECK(people_says(&err, "only the administrator") && b.len == 0);
    people_bytes(&s, &b);
    b.len -= SL_SIGNATURE_BYTES;
    people_sign(&other, "safelight/1 invitation", &b);
    CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, &err), SL_E_REFUSED);
    CHECK(people_says(&err, "not signed by the production's administrator"));
    b.len -= SL_SIGNATURE_BYTES;
    people_sign(&s.maker, "safelight/1 card", &b);
    CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, &err), SL_E_REFUSED);
    CHECK(back.grant_count == 77 && founding.need == 0);
    b.len -= SL_SIGNATURE_BYTES;
    people_sign(&s.maker, "safelight/1 invitation", &b);
    CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, &err), SL_OK);
    sl_secret_free(other.bytes);
    people_end(&s);
}

/* PEOPLE-8 */
static void invitation__names_a_version_it_does_not_know(void)
{
    static struct sl_setup_entry founding;
    struct sl_invitation back;
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(1u << 20);
    struct sl_err err = { 0 };
    struct people s;

    people_new(&s, false);
    people_bytes(&s, &b);
    b.at[8] = 5;
    CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, &err), SL_E_BROKEN);
    CHECK(people_says(&err, "version 5"));
    b.at[0] = 's';
    CHECK_EQ(sl_invitation_read(sl_buf_view(&b), &back, &founding, &err), SL_E_BROKEN);
    CHECK(people_says(&err, "does not begin"));
    people_end(&s);
}

/* Guarded memory that is too small holds nothing afterwards; what stood there before stays. */
static void invitation__that_does_not_fit_leaves_nothing(void)
{
    struct people s;

    people_new(&s, false);
    for (size_t limit = 1; limit < 700; limit += 23) {
        SL_AUTO_CLEAR(buf) b = sl_buf_upto(limit);
        CHECK_EQ(sl_buf_put(&b, view_text("x"), NULL), SL_OK);
        if (sl_invitation_write(&s.invitation, &s.maker, &b, NULL) != SL_OK)
            CHECK_EQ(b.len, 1);
    }
    people_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(invitation__of_a_trustee_reads_as_written),
        CASE(invitation__of_a_member_reads_as_written),
        CASE(invitation__that_was_handed_on_names_its_writer),
        CASE(invitation__has_keepers_enough_and_none_twice),
        CASE(invitation__of_64_lockers_fits_its_limit),
        CASE(invitation__refuses_every_other_length),
        CASE(invitation__of_which_a_bit_was_changed_is_refused),
        CASE(invitation__names_a_version_it_does_not_know),
        CASE(invitation__refuses_kinds_it_does_not_know),
        CASE(invitation__holds_a_founding),
        CASE(invitation__holds_the_care_key_of_the_founding),
        CASE(invitation__holds_a_share_exactly_for_trustees),
        CASE(invitation__holds_a_test_exactly_with_a_quorum),
        CASE(invitation__holds_one_sealed_locker_for_each),
        CASE(invitation__grants_lockers_of_the_founding_once),
        CASE(invitation__grants_each_locker_its_own_key),
        CASE(invitation__is_signed_by_the_foundings_maker_for_this),
        CASE(invitation__that_does_not_fit_leaves_nothing),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
