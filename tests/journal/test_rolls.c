/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls put together from parts: chains, forks, holes, namesakes.
 */
#include "journal/compare_entries.h"
#include "journal/entry_copies.h"
#include "journal/fixture.h"
#include "journal/missing_parts.h"
#include "journal/newer_entries.h"

static struct writer p;

static void part(struct sl_session_writer *w, const struct sl_id *roll, const char *name,
                 uint64_t number, bool last, uint8_t hash[SL_SHA256_BYTES])
{
    struct writer_part what = { .roll = *roll, .name = name, .number = number, .last = last };

    writer_writes_part(&p, w, &what, hash);
}

static const struct sl_roll *roll(struct sl_journal *j, const char *name)
{
    return copy_of_roll(j, 0, (struct sl_view){ (const uint8_t *)name, strlen(name) });
}

/* PART-19 */
static void roll__is_a_chain_of_parts(void)
{
    struct sl_id id;
    uint8_t hash[SL_SHA256_BYTES];

    writer_new(&p, 2);
    sl_id_generate(&id);
    for (uint64_t i = 0; i < 5; i++)
        part(p.maker, &id, "A001", i, i == 4, hash);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    const struct sl_roll *r = roll(j, "A001");
    CHECK(r != NULL && r->complete);
    CHECK_EQ(r != NULL ? r->part_count : 0, 5);
    CHECK(roll(j, "A001~2") == NULL && roll(j, "B001") == NULL && roll(j, "A00") == NULL);
    for (size_t i = 0; r != NULL && i < r->part_count; i++)
        CHECK_EQ(said_part(j, COPY(sl_journal_roll_part(j, r, i))).body.number, i);
    writer_end(&p);
}

static void roll__without_its_end_is_not_whole(void)
{
    struct sl_id id;
    uint8_t hash[SL_SHA256_BYTES];

    writer_new(&p, 2);
    sl_id_generate(&id);
    for (uint64_t i = 0; i < 3; i++)
        part(p.maker, &id, "A001", i, false, hash);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    const struct sl_roll *r = roll(j, "A001");
    CHECK(r != NULL && !r->complete && r->part_count == 3);
    writer_end(&p);
}

/* Returns whether the roll is incomplete, and has the parts with exactly these hashes. */
static bool has_only(struct sl_journal *j, const struct sl_roll *r, const uint8_t *const *hashes,
                     size_t count)
{
    bool same = r != NULL && !r->complete && r->lacks_parts && r->part_count == count;

    for (size_t i = 0; same && i < count; i++)
        same = memcmp(said_part(j, COPY(sl_journal_roll_part(j, r, i))).hash, hashes[i],
                      SL_SHA256_BYTES) == 0;
    return same;
}

/* PART-25: the first session was resumed twice after part 0, and part 2 of one branch is lost. */
static void roll__goes_on_after_a_gap_in_its_own_branch(void)
{
    for (unsigned turn = 0; turn < 4; turn++) { /* hashes decide the order, so more than once */
        const struct sl_id id = { { 9 } };
        uint8_t zero[SL_SHA256_BYTES], one[SL_SHA256_BYTES], dead[SL_SHA256_BYTES],
            end[SL_SHA256_BYTES] = { 1 };
        writer_new(&p, 2);
        part(p.maker, &id, "A001", 0, false, zero);
        memcpy(one, zero, sizeof one);
        memcpy(dead, zero, sizeof dead);
        part(p.maker, &id, "A001", 1, false, dead);
        part(p.maker, &id, "A001", 2, false, dead);
        struct sl_session_writer *second = writer_goes_on(&p, p.maker->session.session);
        part(second, &id, "A001", 1, false, one);
        struct sl_session_writer *third = writer_goes_on(&p, second->session.session);
        part(third, &id, "A001", 3, true, end);
        SL_AUTO_FREE(journal) *j = writer_read(&p, true);
        CHECK(has_only(j, roll(j, "A001"), (const uint8_t *[]){ zero, one, end }, 3));
        sl_session_writer_free(second);
        sl_session_writer_free(third);
        writer_end(&p);
    }
}

/* PART-19, PART-25: neither a member nor a stranger adds a part, before or after the others. */
static void roll__takes_no_other_authors_part_through_a_gap(void)
{
    for (unsigned is_member = 0; is_member < 2; is_member++) {
        const struct sl_id id = { { 9 } };
        uint8_t one[SL_SHA256_BYTES] = { 1 }, five[SL_SHA256_BYTES] = { 2 };
        struct sl_sign_key key = { 0 };
        writer_new(&p, 2);
        struct sl_session_writer *other = writer_author(&p, &key);
        if (is_member)
            writer_names_author(&p, p.maker, &key, SL_ROLE_MEMBER);
        part(p.maker, &id, "A001", 1, false, one);
        part(p.maker, &id, "A001", 5, false, five);
        part(other, &id, "A001", 3, false, (uint8_t[SL_SHA256_BYTES]){ 3 });
        part(other, &id, "A001", 7, true, (uint8_t[SL_SHA256_BYTES]){ 4 });
        SL_AUTO_FREE(journal) *j = writer_read(&p, true);
        CHECK(has_only(j, roll(j, "A001"), (const uint8_t *[]){ one, five }, 2));
        size_t strays = 0;
        for (size_t i = 0; i < j->entry_count; i++)
            strays += sl_journal_entry_at(j, i).stray;
        CHECK_EQ(strays, 2 * is_member);
        sl_session_writer_free(other);
        sl_secret_free(key.bytes);
        writer_end(&p);
    }
}

/* A machine put back to yesterday writes part 1 twice; the one that ends the roll counts. */
static void roll__that_forked_follows_what_leads_to_its_end(void)
{
    for (unsigned turn = 0; turn < 8; turn++) { /* hashes decide the order, so more than once */
        struct sl_id id;
        uint8_t zero[SL_SHA256_BYTES], one[SL_SHA256_BYTES], dead[SL_SHA256_BYTES];
        writer_new(&p, 2);
        sl_id_generate(&id);
        part(p.maker, &id, "A001", 0, false, zero);
        memcpy(one, zero, sizeof one);
        memcpy(dead, zero, sizeof dead);
        part(p.maker, &id, "A001", 1, false, dead); /* stops here */
        part(p.maker, &id, "A001", 1, false, one);
        part(p.maker, &id, "A001", 2, false, one);
        part(p.maker, &id, "A001", 3, true, one);
        SL_AUTO_FREE(journal) *j = writer_read(&p, true);
        const struct sl_roll *r = roll(j, "A001");
        CHECK(r != NULL && r->complete && r->part_count == 4);
        writer_end(&p);
    }
}

/* Both continuations go on for a while; only one comes to an end. */
static void roll__that_forked_is_not_led_astray(void)
{
    for (unsigned turn = 0; turn < 8; turn++) {
        struct sl_id id;
        uint8_t zero[SL_SHA256_BYTES], one[SL_SHA256_BYTES], dead[SL_SHA256_BYTES];
        writer_new(&p, 2);
        sl_id_generate(&id);
        part(p.maker, &id, "A001", 0, false, zero);
        memcpy(one, zero, sizeof one);
        memcpy(dead, zero, sizeof dead);
        part(p.maker, &id, "A001", 1, false, dead);
        part(p.maker, &id, "A001", 2, false, dead); /* two long, and no end */
        part(p.maker, &id, "A001", 1, false, one);
        part(p.maker, &id, "A001", 2, false, one);
        part(p.maker, &id, "A001", 3, true, one);
        SL_AUTO_FREE(journal) *j = writer_read(&p, true);
        const struct sl_roll *r = roll(j, "A001");
        CHECK(r != NULL && r->complete && r->part_count == 4);
        writer_end(&p);
    }
}

static void roll__of_a_name_that_is_taken_gets_a_number(void)
{
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_id id;

    writer_new(&p, 2);
    for (unsigned i = 0; i < 3; i++) {
        sl_id_generate(&id);
        part(p.maker, &id, "A001", 0, true, hash);
    }
    sl_id_generate(&id);
    part(p.maker, &id, "A002", 0, true, hash);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    CHECK_EQ(j->roll_count, 4);
    CHECK(roll(j, "A001") != NULL && roll(j, "A001~2") != NULL && roll(j, "A001~3") != NULL);
    CHECK(roll(j, "A001~4") == NULL && roll(j, "A002") != NULL && roll(j, "A002~2") == NULL);
    SL_AUTO_FREE(journal) *again = writer_read(&p, false);
    for (size_t i = 0; i < j->roll_count && again->roll_count == j->roll_count; i++)
        CHECK(sl_id_equal(&COPY(sl_journal_roll_at(j, i))->id,
                          &COPY(sl_journal_roll_at(again, i))->id)); /* the same names every time */
    writer_end(&p);
}

/* PART-18: whoever restores makes a folder of that name. */
static void roll__of_a_name_that_is_no_folders_is_not_believed(void)
{
    static const char *const names[] = { "..", "../A001", "/etc", "A001/B", "-rf", "a b", "a\nb" };
    struct sl_id id;
    uint8_t hash[SL_SHA256_BYTES];

    writer_new(&p, 2);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        sl_id_generate(&id);
        part(p.maker, &id, names[i], 0, true, hash);
    }
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    CHECK_EQ(j->entry_count, sizeof names / sizeof *names);
    CHECK_EQ(j->untrusted, j->entry_count);
    CHECK_EQ(j->roll_count, 0);
    writer_end(&p);
}

static void verdict(struct sl_session_writer *w, const struct sl_verdict_body *v)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);

    CHECK_EQ(sl_verdict_body_write(v, &body, NULL), SL_OK);
    writer_care(&p, w, SL_ENTRY_VERDICT, sl_buf_view(&body), WRITER_ALL);
}

/* PART-19: a machine put back to yesterday ends the roll twice. What more keepers had proved is
 * shown. */
static void roll__with_two_ends_shows_the_better_proved(void)
{
    for (unsigned turn = 0; turn < 4; turn++) { /* hashes decide the order, so more than once */
        struct sl_id id;
        uint8_t zero[SL_SHA256_BYTES], one[SL_SHA256_BYTES];
        struct sl_verdict_body v = { .parts = 1, .need = 1 };
        writer_new(&p, 2);
        sl_id_generate(&id);
        part(p.maker, &id, "A001", 0, true, zero);
        part(p.maker, &id, "A001", 0, true, one);
        v.roll = id;
        memcpy(v.last_part, turn % 2 == 0 ? zero : one, sizeof v.last_part);
        v.verified = 1;
        verdict(p.maker, &v);
        memcpy(v.last_part, turn % 2 == 0 ? one : zero, sizeof v.last_part);
        v.verified = 3;
        verdict(p.maker, &v);
        SL_AUTO_FREE(journal) *j = writer_read(&p, true);
        const struct sl_roll *r = roll(j, "A001");
        CHECK(r != NULL && r->complete && r->part_count == 1);
        CHECK(r != NULL && memcmp(r->last_part_hash, v.last_part, sizeof v.last_part) == 0);
        writer_end(&p);
    }
}

/* PART-17: keepers that are none prove nothing, whatever a verdict says. */
static void roll__with_two_ends_counts_no_seat_that_is_not_there(void)
{
    for (unsigned turn = 0; turn < 4; turn++) {
        struct sl_id id;
        uint8_t ends[2][SL_SHA256_BYTES];
        struct sl_verdict_body v = { .parts = 1, .need = 1, .verified = 3 };
        writer_new(&p, 2);
        sl_id_generate(&id);
        part(p.maker, &id, "A001", 0, true, ends[0]);
        part(p.maker, &id, "A001", 0, true, ends[1]);
        v.roll = id;
        memcpy(v.last_part, ends[turn % 2], sizeof v.last_part);
        verdict(p.maker, &v);
        memcpy(v.last_part, ends[1 - turn % 2], sizeof v.last_part);
        v.verified = UINT32_MAX << 1; /* the second seat, and thirty that are none */
        verdict(p.maker, &v);
        SL_AUTO_FREE(journal) *j = writer_read(&p, true);
        const struct sl_roll *r = roll(j, "A001");
        CHECK(r != NULL && r->part_count == 1 &&
              memcmp(r->last_part_hash, ends[turn % 2], SL_SHA256_BYTES) == 0);
        writer_end(&p);
    }
}

/* BODY-21: a verdict speaks of a roll only where its end, its size and its author agree. */
static void verdict__is_believed_of_its_own_roll_only(void)
{
    struct sl_id id = { { 9 } }, other = { { 8 } };
    uint8_t hash[SL_SHA256_BYTES] = { 0 };
    struct sl_sign_key sign = { 0 };

    writer_new(&p, 3);
    part(p.maker, &id, "A001", 0, true, hash);
    struct sl_verdict_body right = { .flags = 3, .roll = id, .parts = 1, .need = 2 };
    memcpy(right.last_part, hash, sizeof hash);
    struct sl_verdict_body wrong[4] = { right, right, right, right };
    wrong[0].roll = other;
    wrong[1].last_part[5] ^= 1;
    wrong[2].parts = 2;
    wrong[3].packs = 1;
    for (size_t i = 0; i < 4; i++) {
        wrong[i].flags = SL_VERDICT_ALL;
        verdict(p.maker, &wrong[i]);
    }
    struct sl_session_writer *member = writer_author(&p, &sign);
    writer_names_author(&p, p.maker, &sign, SL_ROLE_MEMBER);
    writer_opened(&p, member, WRITER_ALL);
    struct sl_verdict_body others = right;
    others.flags = SL_VERDICT_ALL;
    verdict(member, &others);
    SL_AUTO_FREE(journal) *none = writer_read(&p, true);
    CHECK(roll(none, "A001") != NULL && !roll(none, "A001")->has_verdict);
    verdict(p.maker, &right);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    const struct sl_roll *of = roll(j, "A001");
    CHECK(of != NULL && of->has_verdict && of->verdict_flags == 3);
    sl_session_writer_free(member);
    sl_secret_free(sign.bytes);
    writer_end(&p);
}

/* BODY-21: an offload runs again until it is safe. Each run reads the card anew, and may see more
 * in the way than the one before: its word counts. */
static void verdict__is_that_of_the_last_run(void)
{
    static const uint32_t flags[] = { SL_VERDICT_ALL, SL_VERDICT_ALL & ~SL_VERDICT_NOTHING_SKIPPED,
                                      SL_VERDICT_ALL & ~SL_VERDICT_READS_AGREE, SL_VERDICT_ALL };
    struct sl_id id = { { 9 } };
    struct sl_verdict_body v = { .roll = id, .parts = 1, .need = 2 };
    struct sl_session_writer *run[4] = { NULL };

    writer_new(&p, 3);
    part(p.maker, &id, "A001", 0, true, v.last_part);
    for (size_t i = 0; i < 4; i++) {
        run[i] = writer_goes_on(&p, (i > 0 ? run[i - 1] : p.maker)->session.session);
        v.flags = flags[i];
        verdict(run[i], &v);
        SL_AUTO_FREE(journal) *j = writer_read(&p, true);
        const struct sl_roll *of = roll(j, "A001");
        CHECK(of != NULL && of->has_verdict && of->verdict_flags == flags[i]);
    }
    for (size_t i = 0; i < 4; i++)
        sl_session_writer_free(run[i]);
    writer_end(&p);
}

/* One run of a roll of proxy clips as earlier versions wrote it: a session, a part, a verdict. */
static void proxies_run(const struct sl_sign_key *author, uint8_t id, uint64_t number, bool last,
                        uint8_t hash[SL_SHA256_BYTES])
{
    struct sl_verdict_body v = { .flags = SL_VERDICT_READS_AGREE | SL_VERDICT_PACKS_CHECKED,
                                 .roll = { { id } },
                                 .parts = number + 1,
                                 .need = 2 };
    struct sl_vault as = *p.vault;
    struct sl_session_writer *w = NULL;

    as.sign_key = *author;
    CHECK_EQ(sl_session_writer_new(sl_os_real(), &as, &w, NULL), SL_OK);
    writer_opened(&p, w, WRITER_ALL);
    part(w, &v.roll, "A001-proxies", number, last, hash);
    v.flags |= last ? SL_VERDICT_COMPLETE : 0;
    memcpy(v.last_part, hash, sizeof v.last_part);
    verdict(w, &v);
    sl_session_writer_free(w);
}

static struct sl_journal *read_without_locker(void)
{
    struct sl_age_identity *locker = SL_TAKE(p.vault->locker_identities[0]);
    struct sl_journal *j = writer_read(&p, true);

    p.vault->locker_identities[0] = locker;
    return j;
}

/* PART-26: the ledger records verifications under `last_part_hash`. */
static void roll__with_a_gap_has_neither_the_verdict_nor_the_hash_of_the_whole(void)
{
    struct sl_verdict_body v = {
        .flags = SL_VERDICT_ALL, .roll = { { 9 } }, .parts = 3, .need = 1
    };

    writer_new(&p, 2);
    for (uint64_t i = 0; i < 3; i++)
        part(p.maker, &v.roll, "A001", i, i == 2, v.last_part);
    verdict(p.maker, &v);
    writer_lose(&p, p.maker, 1, WRITER_ALL);
    for (int locked = 0; locked < 2; locked++) {
        SL_AUTO_FREE(journal) *j = locked ? read_without_locker() : writer_read(&p, true);
        const struct sl_roll r = sl_journal_roll_at(j, 0);
        CHECK(r.part_count == 2 && r.lacks_parts && !r.complete && !r.has_verdict);
        CHECK(memcmp(r.last_part_hash, v.last_part, sizeof v.last_part) != 0);
        CHECK(!sl_missing_parts_may_hide_roll(j));
    }
    writer_end(&p);
}

/* PART-28 */
static void roll__that_lost_its_only_part_is_missed(void)
{
    struct sl_verdict_body v = { .roll = { { 9 } }, .parts = 1, .need = 1 };

    writer_new(&p, 2);
    part(p.maker, &v.roll, "A001", 0, true, v.last_part);
    verdict(p.maker, &v);
    writer_lose(&p, p.maker, 0, WRITER_ALL);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    CHECK(j->roll_count == 0 && sl_missing_parts_may_hide_roll(j));
    writer_end(&p);
}

/* Raises the version at this offset of the content of the session's entry 0, at one keeper. */
static void raise_version(const struct sl_session_writer *w, unsigned keeper, size_t offset,
                          bool signs_again)
{
    static uint8_t stored[SL_STORED_ENTRY_BYTES];
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(sizeof stored), changed = sl_buf_upto(2 * sizeof stored);
    char path[WRITER_PATH];

    writer_entry_path(&p, w, 0, keeper, path);
    FILE *file = chmod(path, 0600) == 0 ? fopen(path, "r+b") : NULL;
    if (file == NULL || fread(stored, sizeof stored, 1, file) != 1 ||
        sl_age_decrypt((struct sl_view){ stored, sizeof stored }, &p.vault->journal_identity, 1,
                       &plain, NULL) != SL_OK)
        abort();
    plain.at[offset] = 200;
    if (signs_again)
        sl_entry_record_sign(&w->sign_key, plain.at + 16, plain.at + 16 + SL_ENTRY_RECORD_BYTES);
    CHECK_EQ(sl_age_encrypt(&w->journal_recipient, 1, sl_buf_view(&plain), &changed, NULL), SL_OK);
    CHECK(fseek(file, 0, SEEK_SET) == 0 && fwrite(changed.at, changed.len, 1, file) == 1);
    CHECK_EQ(fclose(file), 0);
}

/* ENTRY-15 */
static void entry__of_a_newer_layout_counts_if_a_trusted_key_signed_it(void)
{
    enum { CONTENT = 8, RECORD = 16 + 8 };
    static const struct {
        size_t offset;
        unsigned copies;
        bool is_signed, by_stranger, counts;
    } cases[] = { { CONTENT, 2, true, false, true },
                  { RECORD, 2, true, false, true },
                  { RECORD, 2, false, false, false },
                  { RECORD, 2, true, true, false },
                  { CONTENT, 1, true, false, false } };

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct sl_sign_key key = { 0 };
        writer_new(&p, 2);
        struct sl_session_writer *stranger = writer_author(&p, &key);
        struct sl_session_writer *w = cases[i].by_stranger ? stranger : p.maker;
        writer_opened(&p, w, WRITER_ALL);
        for (unsigned k = 0; k < cases[i].copies; k++)
            raise_version(w, k, cases[i].offset, cases[i].is_signed);
        SL_AUTO_FREE(journal) *j = writer_read(&p, true);
        CHECK_EQ(sl_newer_entries_affect_health(j), cases[i].counts);
        CHECK_EQ(sl_newer_entries_may_hide_parts(j, 0), cases[i].counts);
        sl_session_writer_free(stranger);
        sl_secret_free(key.bytes);
        writer_end(&p);
    }
}

/* BODY-26 */
static void proxies__of_several_runs_are_one_roll_without_the_locker(void)
{
    uint8_t one[SL_SHA256_BYTES] = { 0 }, two[SL_SHA256_BYTES] = { 0 };

    writer_new(&p, 3);
    for (uint64_t number = 0; number < 3; number++) {
        proxies_run(&p.vault->sign_key, 1, number, number == 2, one);
        proxies_run(&p.vault->sign_key, 2, number, number == 2, two);
    }
    SL_AUTO_FREE(journal) *j = read_without_locker();
    CHECK_EQ(j->locked_count, 2);
    for (size_t i = 0; i < j->locked_count; i++) {
        const struct sl_roll r = sl_journal_roll_at(j, i);
        CHECK(r.complete && r.has_verdict && r.part_count == 3);
        CHECK_EQ(r.qualification_flags, SL_QUALIFIED_PROXIES);
    }
    writer_end(&p);
}

/* BODY-26 */
static void proxies__are_not_continued_by_another_author(void)
{
    uint8_t hash[SL_SHA256_BYTES] = { 0 };
    struct sl_sign_key other = { 0 };

    writer_new(&p, 3);
    sl_session_writer_free(writer_author(&p, &other));
    writer_names_author(&p, p.maker, &other, SL_ROLE_CAPTURE);
    proxies_run(&p.vault->sign_key, 1, 0, false, hash);
    proxies_run(&other, 1, 1, true, hash);
    SL_AUTO_FREE(journal) *j = read_without_locker();
    CHECK_EQ(j->locked_count, 2);
    for (size_t i = 0; i < j->locked_count; i++)
        CHECK(!sl_journal_roll_at(j, i).complete &&
              sl_journal_roll_at(j, i).qualification_flags == 0);
    sl_secret_free(other.bytes);
    writer_end(&p);
}

/* SESSION-7: an offload that was interrupted goes on in other sessions, and the number stays. */
static void number__is_that_of_the_first_session(void)
{
    static const uint8_t lost[SL_SESSION_BYTES] = { 3 };
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_id id = { { 9 } }, other = { { 8 } };
    char first[SL_ROLL_NUMBER_TEXT], gone[SL_ROLL_NUMBER_TEXT];
    struct sl_roll shares[2];

    writer_new(&p, 3);
    writer_opened(&p, p.maker, WRITER_ALL);
    /* wrote no part */
    struct sl_session_writer *killed = writer_goes_on(&p, p.maker->session.session);
    struct sl_session_writer *last = writer_goes_on(&p, killed->session.session);
    part(last, &id, "A001", 0, false, hash);
    part(last, &id, "A001", 1, true, hash);
    struct sl_session_writer *behind = writer_goes_on(&p, lost); /* no keeper gives that one */
    part(behind, &other, "B001", 0, true, hash);
    sl_session_roll_number(p.maker->session.session, first);
    sl_session_roll_number(lost, gone);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    const struct sl_roll *a = roll(j, "A001"), *b = roll(j, "B001");
    CHECK(a != NULL && strcmp(a->number, first) == 0);
    CHECK(b != NULL && strcmp(b->number, gone) == 0);
    CHECK(sl_journal_find_rolls_by_number(j, first, shares) == 1 && a != NULL &&
          shares[0].index == a->index);
    CHECK(sl_journal_find_rolls_by_number(j, "A001", shares) == 0);
    struct sl_age_identity *camera = SL_TAKE(p.vault->locker_identities[0]);
    SL_AUTO_FREE(journal) *shut = writer_read(&p, true); /* who cannot open the locker */
    p.vault->locker_identities[0] = camera;
    CHECK(shut->roll_count == 0 && shut->locked_count == 2);
    CHECK(sl_journal_find_rolls_by_number(shut, first, shares) == 1);
    CHECK(sl_journal_find_rolls_by_number(shut, gone, shares) == 1);
    sl_session_writer_free(killed);
    sl_session_writer_free(last);
    sl_session_writer_free(behind);
    writer_end(&p);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(roll__is_a_chain_of_parts),
        CASE(roll__without_its_end_is_not_whole),
        CASE(roll__goes_on_after_a_gap_in_its_own_branch),
        CASE(roll__takes_no_other_authors_part_through_a_gap),
        CASE(roll__with_a_gap_has_neither_the_verdict_nor_the_hash_of_the_whole),
        CASE(roll__that_lost_its_only_part_is_missed),
        CASE(entry__of_a_newer_layout_counts_if_a_trusted_key_signed_it),
        CASE(roll__that_forked_follows_what_leads_to_its_end),
        CASE(roll__that_forked_is_not_led_astray),
        CASE(roll__with_two_ends_shows_the_better_proved),
        CASE(roll__with_two_ends_counts_no_seat_that_is_not_there),
        CASE(roll__of_a_name_that_is_taken_gets_a_number),
        CASE(roll__of_a_name_that_is_no_folders_is_not_believed),
        CASE(verdict__is_believed_of_its_own_roll_only),
        CASE(verdict__is_that_of_the_last_run),
        CASE(proxies__of_several_runs_are_one_roll_without_the_locker),
        CASE(proxies__are_not_continued_by_another_author),
        CASE(number__is_that_of_the_first_session),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
