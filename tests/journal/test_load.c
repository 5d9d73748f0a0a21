/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reading the journal: whom it believes, what it counts, whom it accuses. Strangers change nothing
 * and accuse nobody; a session that contradicts itself is convicted; what is missing or wrong at
 * one keeper is that keeper's.
 */
#include "journal/entry_copies.h"
#include "journal/fixture.h"

#define SLIPS_MAX 64u

static void nobody_is_accused(const struct sl_journal *j)
{
    CHECK_EQ(j->gaps, 0);
    CHECK_EQ(j->convicted, 0);
    for (size_t i = 0; i < j->keeper_count; i++) {
        CHECK_EQ(j->keepers[i].missing, 0);
        CHECK_EQ(j->keepers[i].lied, 0);
        CHECK(!j->keepers[i].unreachable);
    }
}

static void three_entries(struct writer *p)
{
    writer_new(p, 3);
    writer_opened(p, p->maker, WRITER_ALL);
    writer_closed(p, p->maker, WRITER_ALL);
    writer_care(p, p->maker, 99, (struct sl_view){ (const uint8_t *)"news", 4 }, WRITER_ALL);
}

static void journal__keeps_and_counts_an_unknown_kind(void)
{
    struct writer p;

    three_entries(&p);
    for (unsigned thorough = 0; thorough < 2; thorough++) {
        SL_AUTO_FREE(journal) *j = writer_read(&p, thorough != 0);
        nobody_is_accused(j);
        CHECK_EQ(j->session_count, 1);
        CHECK_EQ(j->entry_count, 3);
        CHECK_EQ(j->unknown_kinds, 1);
        CHECK_EQ(j->untrusted, 0);
        for (size_t i = 0; i < j->entry_count; i++)
            CHECK_EQ(sl_journal_entry_at(j, i).held_by, 7);
    }
    writer_end(&p);
}

/* What a newer program wrote hides nothing from an older one. */
static void journal__reads_on_behind_an_unknown_kind(void)
{
    struct writer_part part = { .name = "A001", .last = true };
    uint8_t hash[SL_SHA256_BYTES];
    struct writer p;

    three_entries(&p);
    sl_id_generate(&part.roll);
    writer_writes_part(&p, p.maker, &part, hash);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    nobody_is_accused(j);
    CHECK_EQ(j->unknown_kinds, 1);
    CHECK_EQ(j->roll_count, 1);
    writer_end(&p);
}

static void journal__lets_a_stranger_change_nothing(void)
{
    struct writer p;
    struct sl_sign_key sign = { 0 };
    uint8_t hash[SL_SHA256_BYTES];
    struct writer_part part = { .name = "A001", .last = true };

    three_entries(&p);
    struct sl_session_writer *w = writer_author(&p, &sign);
    sl_id_generate(&part.roll);
    writer_opened(&p, w, 1); /* with one keeper only, though all have a seat */
    writer_names_author(&p, w, &sign, SL_ROLE_CAPTURE);
    writer_names_author(&p, w, &sign, SL_ROLE_MEMBER);
    writer_writes_part(&p, w, &part, hash);
    w->next_number += 5; /* a hole in its chain */
    writer_opened(&p, w, 2);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    nobody_is_accused(j);
    CHECK_EQ(j->session_count, 2);
    CHECK_EQ(j->untrusted, 5);
    CHECK_EQ(j->roll_count, 0);
    sl_session_writer_free(w);
    sl_secret_free(sign.bytes);
    writer_end(&p);
}

/* A capture machine that the maker named writes rolls, and names nobody. */
static void journal__believes_an_author_as_far_as_the_role_goes(void)
{
    struct writer p;
    struct sl_sign_key set = { 0 }, friend = { 0 };
    uint8_t hash[SL_SHA256_BYTES];
    struct writer_part mine = { .name = "A001", .last = true }, theirs = { .name = "B001" };

    three_entries(&p);
    struct sl_session_writer *w = writer_author(&p, &set), *f = writer_author(&p, &friend);
    sl_id_generate(&mine.roll);
    sl_id_generate(&theirs.roll);
    writer_names_author(&p, p.maker, &set, SL_ROLE_CAPTURE);
    writer_opened(&p, w, WRITER_ALL);
    writer_writes_part(&p, w, &mine, hash);
    writer_names_author(&p, w, &friend, SL_ROLE_CAPTURE); /* not its to say */
    writer_opened(&p, f, WRITER_ALL);
    writer_writes_part(&p, f, &theirs, hash);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    nobody_is_accused(j);
    CHECK_EQ(j->untrusted, 3);
    CHECK_EQ(j->roll_count, 1);
    CHECK(j->roll_count == 1 && strcmp(sl_journal_roll_at(j, 0).name, "A001") == 0 &&
          strcmp(sl_journal_roll_at(j, 0).author, "set") == 0);
    sl_session_writer_free(w);
    sl_session_writer_free(f);
    sl_secret_free(set.bytes);
    sl_secret_free(friend.bytes);
    writer_end(&p);
}

/* ---- a session that contradicts itself ---- */

/* ENTRY-11 */
static void journal__convicts_a_session_of_two_entries_of_one_number(void)
{
    struct writer p;
    uint8_t before[SL_SHA256_BYTES], hash[SL_SHA256_BYTES];
    struct writer_part part = { .name = "A001", .last = true };

    writer_new(&p, 2);
    sl_id_generate(&part.roll);
    writer_opened(&p, p.maker, WRITER_ALL);
    memcpy(before, p.maker->previous, sizeof before);
    writer_writes_part(&p, p.maker, &part, hash);
    SL_AUTO_FREE(journal) *fine = writer_read(&p, true);
    CHECK_EQ(fine->roll_count, 1);
    p.maker->next_number = 0; /* the same number again, for the second keeper only */
    memset(p.maker->previous, 0, sizeof p.maker->previous);
    char *slips[SLIPS_MAX];
    size_t count = writer_stored_entries(&p, 1, slips, SLIPS_MAX);
    CHECK_EQ(count, 2);
    for (size_t i = 0; i < count; i++)
        CHECK_EQ(unlink(slips[i]), 0);
    writer_care(&p, p.maker, SL_ENTRY_CLOSED, (struct sl_view){ (const uint8_t *)"x", 1 }, 2);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    CHECK_EQ(j->convicted, 1);
    CHECK(sl_journal_session_at(j, 0).convicted && !sl_journal_session_at(j, 0).trusted);
    CHECK_EQ(j->roll_count, 0); /* nothing of it is believed any more */
    for (size_t i = 0; i < count; i++)
        free(slips[i]);
    writer_end(&p);
}

/* ---- what is missing ---- */

static void lose_entry(struct writer *p, uint64_t number, uint32_t at)
{
    writer_lose(p, p->maker, number, at);
}

static void journal__names_the_keeper_that_lacks_an_entry(void)
{
    struct writer p;

    three_entries(&p);
    lose_entry(&p, 1, 1u << 2);
    for (unsigned thorough = 0; thorough < 2; thorough++) {
        SL_AUTO_FREE(journal) *j = writer_read(&p, thorough != 0);
        CHECK_EQ(j->gaps, 0);
        CHECK_EQ(j->entry_count, 3);
        CHECK_EQ(j->keepers[0].missing + j->keepers[1].missing, 0);
        CHECK_EQ(j->keepers[2].missing, 1);
    }
    writer_end(&p);
}

/* ENTRY-12 */
static void journal__sees_an_entry_that_nobody_shows(void)
{
    struct writer p;

    three_entries(&p);
    lose_entry(&p, 1, WRITER_ALL);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    CHECK_EQ(j->gaps, 1);
    CHECK_EQ(j->entry_count, 2);
    CHECK_EQ(j->untrusted, 0);
    lose_entry(&p, 2, WRITER_ALL); /* the end of a chain: nothing tells */
    SL_AUTO_FREE(journal) *shorter = writer_read(&p, true);
    CHECK_EQ(shorter->gaps, 0);
    CHECK_EQ(shorter->entry_count, 1);
    writer_end(&p);
}

/* ---- what is wrong at one keeper ---- */

static void damage(const char *path, off_t at)
{
    int fd = open(path, O_RDWR | O_CLOEXEC);
    uint8_t byte = 0;

    CHECK(fd >= 0 && pread(fd, &byte, 1, at) == 1);
    byte ^= 1;
    CHECK(pwrite(fd, &byte, 1, at) == 1);
    (void)close(fd);
}

static void cut(const char *path)
{
    CHECK_EQ(truncate(path, SL_STORED_ENTRY_BYTES - 1), 0);
}

static void flip_first(const char *path)
{
    damage(path, 0);
}

static void flip_last(const char *path)
{
    damage(path, SL_STORED_ENTRY_BYTES - 1);
}

static void scribble(const char *path)
{
    static uint8_t noise[SL_STORED_ENTRY_BYTES];

    sl_random_bytes(noise, sizeof noise);
    CHECK_EQ(folder_write(path, noise, sizeof noise), 0);
}

static void journal__names_the_keeper_whose_slip_is_wrong(void)
{
    static void (*const how[])(const char *path) = { cut, flip_first, flip_last, scribble };
    const uint64_t seed = check_seed(1);

    for (size_t h = 0; h < sizeof how / sizeof *how; h++) {
        struct writer p;
        char path[WRITER_PATH];
        three_entries(&p);
        writer_entry_path(&p, p.maker, (seed + h) % 3, 1, path);
        how[h](path);
        SL_AUTO_FREE(journal) *j = writer_read(&p, true);
        CHECK_EQ(j->entry_count, 3);
        CHECK_EQ(j->gaps, 0);
        CHECK_EQ(j->keepers[1].lied, 1);
        CHECK_EQ(j->keepers[1].unrecognised, 0);
        CHECK(j->keepers[1].first_error.text[0] != '\0');
        CHECK_EQ(j->keepers[0].lied + j->keepers[2].lied, 0);
        writer_end(&p);
    }
}

enum forged { FORGED_NOTHING, FORGED_SIGNATURE, FORGED_CERTIFICATE, FORGED_COUNT };

/* By somebody who has the care key: it opens, and one bit of a signature is another. */
static void seal_anew(const struct writer *p, const char *path, enum forged what)
{
    static uint8_t bytes[SL_STORED_ENTRY_BYTES];
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_stored_entry slip;
    FILE *in = fopen(path, "rb");

    if (in == NULL || fread(bytes, sizeof bytes, 1, in) != 1 || fclose(in) != 0 ||
        sl_stored_entry_decrypt((struct sl_view){ bytes, sizeof bytes },
                                &p->vault->journal_identity, 1, &plain, &slip, NULL) != SL_OK)
        abort();
    slip.signature[0] ^= what == FORGED_SIGNATURE;
    plain.at[slip.session.at + slip.session.len - SL_SIGNATURE_BYTES - plain.at] ^=
        what == FORGED_CERTIFICATE;
    CHECK_EQ(sl_stored_entry_encrypt(&slip, &p->maker->journal_recipient, bytes, NULL), SL_OK);
    CHECK_EQ(folder_write(path, bytes, sizeof bytes), 0);
}

/* Signatures that were right in another copy are not looked at again; others are. */
static void journal__names_the_keeper_whose_copy_has_another_signature(void)
{
    for (unsigned n = 0; n < 3 * FORGED_COUNT; n++) {
        const unsigned place = n / FORGED_COUNT, what = n % FORGED_COUNT;
        struct writer p;
        char *slips[SLIPS_MAX];
        three_entries(&p);
        size_t count = writer_stored_entries(&p, place, slips, SLIPS_MAX);
        for (size_t i = 0; i < count; i++) {
            seal_anew(&p, slips[i], what);
            free(slips[i]);
        }
        SL_AUTO_FREE(journal) *j = writer_read(&p, true);
        CHECK_EQ(j->entry_count, 3);
        for (unsigned i = 0; i < 3; i++)
            CHECK_EQ(j->keepers[i].lied, i == place && what != FORGED_NOTHING ? 3 : 0);
        writer_end(&p);
    }
}

/* Two slips of one keeper change places: each is right, and stands where it should not. */
static void journal__names_the_keeper_that_swapped_slips(void)
{
    struct writer p;
    char path[WRITER_PATH], other[WRITER_PATH], aside[FOLDER_TEXT * 4];

    three_entries(&p);
    const uint64_t seed = check_seed(1);
    writer_entry_path(&p, p.maker, seed % 3, 1, path);
    writer_entry_path(&p, p.maker, (seed + 1) % 3, 1, other);
    (void)snprintf(aside, sizeof aside, "%s/aside", p.dir);
    CHECK(rename(path, aside) == 0 && rename(other, path) == 0 && rename(aside, other) == 0);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    CHECK_EQ(j->keepers[1].lied, 2);
    CHECK_EQ(j->entry_count, 3);
    CHECK_EQ(j->keepers[0].lied + j->keepers[2].lied, 0);
    writer_end(&p);
}

/* NAME-6 */
static void journal__counts_a_slip_under_a_strange_name(void)
{
    struct writer p;
    char path[WRITER_PATH], other[FOLDER_TEXT * 4];

    three_entries(&p);
    writer_entry_path(&p, p.maker, check_seed(1) % 3, 1, path);
    (void)snprintf(other, sizeof other, "%s", path);
    char *digit = other + strlen(other) - 1;
    *digit = *digit == '0' ? '1' : '0';
    CHECK_EQ(rename(path, other), 0);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    CHECK_EQ(j->keepers[1].missing, 1);
    CHECK_EQ(j->keepers[1].unrecognised, 1);
    CHECK_EQ(j->keepers[1].lied, 0);
    CHECK(strstr(j->keepers[1].first_error.text, "name") != NULL);
    writer_end(&p);
}

/* ---- what is not ours ---- */

/* Slips of another production, sealed to the same care by who knows it; and noise. */
static void journal__counts_what_is_not_its_own(void)
{
    struct writer p;
    uint8_t other[SL_PRODUCTION_BYTES];
    struct sl_session_writer *w = NULL;
    char id[SL_ID_TEXT], path[FOLDER_TEXT * 3];

    three_entries(&p);
    memcpy(other, p.vault->production, sizeof other);
    p.vault->production[0] ^= 1;
    CHECK_EQ(sl_session_writer_new(sl_os_real(), p.vault, &w, NULL), SL_OK);
    p.vault->production[0] ^= 1;
    writer_opened(&p, w, 1);
    sl_id_text(&p.vault->keepers[0].id, id);
    (void)snprintf(path, sizeof path, "%.500s/%s/s/aa", p.vault->keepers[0].url, id);
    (void)mkdir(path, 0700);
    (void)snprintf(path, sizeof path, "%.500s/%s/s/aa/aa112233445566778899aabbccddeeff",
                   p.vault->keepers[0].url, id);
    scribble(path);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    nobody_is_accused(j);
    CHECK_EQ(j->keepers[0].unrecognised, 2);
    CHECK_EQ(j->session_count, 1);
    CHECK_EQ(j->entry_count, 3);
    sl_session_writer_free(w);
    writer_end(&p);
}

/* An author of ours writes what nobody can read: it stays in the chain, and no keeper is to
 * blame. */
static void journal__keeps_a_malformed_entry_of_its_own(void)
{
    struct writer p;
    uint8_t hash[SL_SHA256_BYTES];
    struct writer_part bad = { .name = "A001", .last = true, .bad_body = true },
                       good = { .name = "B001", .last = true };

    three_entries(&p);
    sl_id_generate(&bad.roll);
    sl_id_generate(&good.roll);
    writer_care(&p, p.maker, SL_ENTRY_AUTHOR, (struct sl_view){ (const uint8_t *)"??", 2 },
                WRITER_ALL);
    writer_writes_part(&p, p.maker, &bad, hash);
    writer_writes_part(&p, p.maker, &good, hash);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    nobody_is_accused(j);
    CHECK_EQ(j->entry_count, 6);
    CHECK_EQ(j->untrusted, 2);
    CHECK_EQ(j->roll_count, 1);
    for (size_t i = 0; i < 3; i++)
        CHECK_EQ(j->keepers[i].unrecognised, 0);
    writer_end(&p);
}

/* PART-16: whoever may write to one locker has its recipient alone, and knows the others'
 * numbers. */
static void journal__believes_no_part_that_names_another_locker_than_it_is_sealed_to(void)
{
    struct writer p;
    uint8_t hash[SL_SHA256_BYTES];
    struct writer_part stray = { .name = "A001", .last = true, .names = 1 },
                       good = { .name = "B001", .last = true };

    three_entries(&p);
    sl_id_generate(&stray.roll);
    sl_id_generate(&good.roll);
    writer_writes_part(&p, p.maker, &stray, hash);
    writer_writes_part(&p, p.maker, &good, hash);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    nobody_is_accused(j);
    CHECK_EQ(j->untrusted, 1);
    CHECK_EQ(j->roll_count, 1);
    CHECK(copy_of_roll(j, 1, (struct sl_view){ (const uint8_t *)"A001", 4 }) == NULL);
    CHECK(copy_of_roll(j, 0, (struct sl_view){ (const uint8_t *)"B001", 4 }) != NULL);
    writer_end(&p);
}

/* ---- who answers ---- */

static void journal__is_read_while_any_keeper_answers(void)
{
    struct writer p;
    struct sl_journal *none = NULL;
    struct sl_err err = { 0 };
    char away[FOLDER_TEXT * 3];

    three_entries(&p);
    for (unsigned i = 0; i < 3; i++) {
        (void)snprintf(away, sizeof away, "%.600s-away", p.vault->keepers[i].url);
        CHECK_EQ(rename(p.vault->keepers[i].url, away), 0);
        if (i == 2)
            break;
        SL_AUTO_FREE(journal) *j = writer_read(&p, true);
        CHECK_EQ(j->entry_count, 3);
        CHECK(j->keepers[i].unreachable && j->keepers[i].first_error.text[0] != '\0');
    }
    CHECK_EQ(sl_journal_load(sl_os_real(), p.vault, true, NULL, &none, &err), SL_E_RETRY);
    CHECK(none == NULL && strstr(err.text, "none of the 3 keepers is reachable") != NULL);
    writer_end(&p);
}

static void journal__is_closed_to_a_home_that_can_only_write(void)
{
    struct writer p;
    struct sl_journal *none = NULL;
    struct sl_err err = { 0 };

    three_entries(&p);
    sl_age_identity_free(p.vault->journal_identity);
    p.vault->journal_identity = NULL;
    CHECK_EQ(sl_journal_load(sl_os_real(), p.vault, true, NULL, &none, &err), SL_E_REFUSED);
    CHECK(none == NULL && strstr(err.text, "is write-only") != NULL);
    writer_end(&p);
}

static bool at_once(void *who)
{
    (void)who;
    return true;
}

static void journal__stops_when_asked(void)
{
    struct writer p;
    struct sl_journal *none = NULL;
    struct sl_reporter voice = { .is_cancelled = at_once };

    three_entries(&p);
    CHECK_EQ(sl_journal_load(sl_os_real(), p.vault, true, &voice, &none, NULL), SL_E_CANCELLED);
    CHECK(none == NULL);
    writer_end(&p);
}

/* ---- bodies ---- */

static void journal__opens_a_body_from_whoever_has_it(void)
{
    struct writer p;
    uint8_t hash[SL_SHA256_BYTES];
    struct writer_part part = { .name = "A001", .last = true };
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    char *slips[SLIPS_MAX];

    writer_new(&p, 2);
    sl_id_generate(&part.roll);
    writer_writes_part(&p, p.maker, &part, hash);
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    CHECK_EQ(sl_journal_fetch_body(j, COPY(sl_journal_entry_at(j, 0)), &body, NULL), SL_OK);
    CHECK(body.len > 0);
    for (unsigned i = 0; i < 2; i++) { /* wrong at the first: from the second; wrong at both: no */
        size_t count = writer_stored_entries(&p, i, slips, SLIPS_MAX), before = body.len;
        CHECK_EQ(count, 1);
        scribble(slips[0]);
        free(slips[0]);
        CHECK_EQ(sl_journal_fetch_body(j, COPY(sl_journal_entry_at(j, 0)), &body, NULL),
                 i == 0 ? SL_OK : SL_E_BROKEN);
        CHECK(i == 0 ? body.len == 2 * before : body.len == before);
        CHECK(j->keepers[i].lied > 0);
    }
    writer_end(&p);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(journal__keeps_and_counts_an_unknown_kind),
        CASE(journal__reads_on_behind_an_unknown_kind),
        CASE(journal__lets_a_stranger_change_nothing),
        CASE(journal__believes_an_author_as_far_as_the_role_goes),
        CASE(journal__convicts_a_session_of_two_entries_of_one_number),
        CASE(journal__names_the_keeper_that_lacks_an_entry),
        CASE(journal__sees_an_entry_that_nobody_shows),
        CASE(journal__names_the_keeper_whose_slip_is_wrong),
        CASE(journal__names_the_keeper_whose_copy_has_another_signature),
        CASE(journal__names_the_keeper_that_swapped_slips),
        CASE(journal__counts_a_slip_under_a_strange_name),
        CASE(journal__counts_what_is_not_its_own),
        CASE(journal__keeps_a_malformed_entry_of_its_own),
        CASE(journal__believes_no_part_that_names_another_locker_than_it_is_sealed_to),
        CASE(journal__is_read_while_any_keeper_answers),
        CASE(journal__is_closed_to_a_home_that_can_only_write),
        CASE(journal__stops_when_asked),
        CASE(journal__opens_a_body_from_whoever_has_it),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
