/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The ledger: what was noted is known, whatever happened to its writer and its files; what was lost
 * or altered makes nothing look better.
 */
#include "transfer/ledger.h"

#include <malloc.h>

#include <dirent.h>
#include <fcntl.h>
#include <sys/wait.h>

#include "home/fixture.h"

#define THINGS 6u
#define PLACE  "productions/film/ledger"

static uint8_t things[64][SL_ID_BYTES];

static const char *file_at(const char *name)
{
    static char path[FOLDER_TEXT * 4];

    (void)snprintf(path, sizeof path, "%s/" PLACE "/%s", dir, name);
    return path;
}

/* As many as there are; *ret: one of them. */
static unsigned files(char ret[SL_NAME_MAX + 1])
{
    DIR *all = opendir(file_at("."));
    unsigned count = 0;

    for (struct dirent *d; all != NULL && (d = readdir(all)) != NULL;) {
        if (d->d_name[0] == '.')
            continue;
        (void)snprintf(ret, SL_NAME_MAX + 1, "%s", d->d_name);
        count++;
    }
    if (all != NULL)
        (void)closedir(all);
    return count;
}

static struct sl_ledger *opened(void)
{
    struct sl_ledger *l = NULL;

    CHECK_EQ(sl_ledger_open(home, vault, &l, NULL), SL_OK);
    return l;
}

static struct sl_ledger *anew(void)
{
    folder_remove(file_at("."));
    sl_random_bytes(things, sizeof things);
    return opened();
}

static struct sl_ledger_fact fact(enum sl_copy_state held, unsigned keeper, unsigned thing)
{
    return (struct sl_ledger_fact){ held, &vault->keepers[keeper].id, SL_SUBJECT_OBJECT,
                                    things[thing] };
}

static void note(struct sl_ledger *l, enum sl_copy_state held, unsigned keeper, unsigned thing)
{
    struct sl_ledger_fact f = fact(held, keeper, thing);

    CHECK_EQ(sl_ledger_record(l, &f, 1, NULL), SL_OK);
}

/* -1: nothing is known. */
static int held(struct sl_ledger *l, unsigned keeper, unsigned thing)
{
    enum sl_copy_state ret = SL_COPY_VERIFIED;

    return sl_ledger_find_state(l, SL_ALL_STATE_BITS, &vault->keepers[keeper].id, SL_SUBJECT_OBJECT,
                                things[thing], &ret, NULL)
               ? (int)ret
               : -1;
}

static uint32_t stands(struct sl_ledger *l)
{
    uint32_t ret = 0;

    CHECK_EQ(sl_ledger_refresh(l, &ret, NULL), SL_OK);
    return ret;
}

static void ledger__knows_what_was_noted_last(void)
{
    SL_AUTO_FREE(ledger) *l = anew();

    note(l, SL_COPY_SPOOLED, 0, 0);
    note(l, SL_COPY_MISSING, 0, 1);
    note(l, SL_COPY_VERIFIED, 0, 0);
    note(l, SL_COPY_VERIFIED, 0, 1);
    note(l, SL_COPY_ALTERED, 0, 1);
    SL_AUTO_FREE(ledger) *later = opened();
    struct sl_ledger *both[] = { l, later };
    for (unsigned i = 0; i < 2; i++) {
        CHECK_EQ(held(both[i], 0, 0), SL_COPY_VERIFIED);
        CHECK_EQ(held(both[i], 0, 1), SL_COPY_ALTERED);
        CHECK_EQ(held(both[i], 1, 0), -1);
        CHECK_EQ(held(both[i], 0, 2), -1);
        CHECK_EQ(stands(both[i]), 5);
    }
    note(later, SL_COPY_MISSING, 0, 0);
    CHECK_EQ(held(l, 0, 0), SL_COPY_VERIFIED);
    CHECK_EQ(stands(l), 6); /* which looks at it */
    CHECK_EQ(held(l, 0, 0), SL_COPY_MISSING);
}

static void ledger__looks_at_what_stays_and_at_what_goes(void)
{
    SL_AUTO_FREE(ledger) *l = anew();
    SL_AUTO_FREE(ledger) *other = opened();
    const struct sl_id *keeper = &vault->keepers[0].id;
    const struct sl_ledger_fact doubt = { SL_COPY_ACCEPTED, keeper, SL_SUBJECT_KEEPER, NULL };
    enum sl_copy_state ret;

    CHECK_EQ(sl_ledger_record(other, &doubt, 1, NULL), SL_OK);
    note(other, SL_COPY_MISSING, 0, 0);
    CHECK_EQ(stands(l), 1);
    CHECK_EQ(held(l, 0, 0), SL_COPY_MISSING);
    CHECK(sl_ledger_find_state(l, SL_ALL_STATE_BITS, keeper, SL_SUBJECT_KEEPER, NULL, &ret, NULL));
    CHECK_EQ(ret, SL_COPY_ACCEPTED);
}

static void ledger__keeps_apart_what_a_name_is_of(void)
{
    SL_AUTO_FREE(ledger) *l = anew();
    static const enum sl_ledger_subject kinds[] = { SL_SUBJECT_OBJECT, SL_SUBJECT_GROUP,
                                                    SL_SUBJECT_ROLL, SL_SUBJECT_CARD };
    const struct sl_id *keeper = &vault->keepers[0].id;
    enum sl_copy_state ret;

    for (size_t i = 0; i < 4; i++) {
        for (size_t other = i; other < 4; other++)
            CHECK(!sl_ledger_find_state(l, SL_ALL_STATE_BITS, keeper, kinds[other], things[0], &ret,
                                        NULL));
        struct sl_ledger_fact f = { SL_COPY_ACCEPTED, keeper, kinds[i], things[0] };
        CHECK_EQ(sl_ledger_record(l, &f, 1, NULL), SL_OK);
        CHECK(sl_ledger_find_state(l, SL_ALL_STATE_BITS, keeper, kinds[i], things[0], &ret, NULL));
        CHECK(!sl_ledger_find_state(l, ~SL_STATE_BIT(SL_COPY_ACCEPTED), keeper, kinds[i], things[0],
                                    &ret, NULL));
    }
}

/* Receipts of release 0.1 are of this kind; the words of such a machine know no time. */
static void ledger__says_nothing_to_who_reads_its_files(void)
{
    struct sl_age_identity *care = vault->journal_identity;
    char name[SL_NAME_MAX + 1];
    uint8_t row[33], info[17 + 2 * SL_ID_BYTES] = "safelight/1 sent", tag[SL_ID_BYTES];

    vault->journal_identity = NULL;
    SL_AUTO_FREE(ledger) *l = anew();
    vault->journal_identity = care;
    note(l, SL_COPY_VERIFIED, 1, 3);
    CHECK_EQ(files(name), 1);
    int fd = open(file_at(name), O_RDONLY | O_CLOEXEC);
    CHECK_EQ(read(fd, row, sizeof row), 32);
    (void)close(fd);
    memcpy(info + 17, vault->keepers[1].id.bytes, SL_ID_BYTES);
    memcpy(info + 17 + SL_ID_BYTES, things[3], SL_ID_BYTES);
    sl_hkdf_sha256(sl_secret_expose(vault->state_key.bytes), (struct sl_view){ 0 },
                   (struct sl_view){ info, sizeof info }, tag, sizeof tag);
    CHECK(memcmp(row, tag, sizeof tag) == 0);
    for (unsigned i = 20; i < 24; i++)
        CHECK_EQ(row[i], 0);
}

static void ledger__is_written_by_many_at_once(void)
{
    SL_AUTO_FREE(ledger) *l = anew();
    const struct sl_ledger_range mark = { 0, 24 };

    for (unsigned child = 0; child < 4; child++) {
        if (fork() != 0)
            continue;
        SL_AUTO_FREE(ledger) *own = opened();
        for (unsigned i = 0; i < 8; i++) {
            note(own, SL_COPY_VERIFIED, child % 3, child * 8 + i);
            if (i % 3 == 0)
                CHECK_EQ(sl_ledger_compact(own, false, NULL), SL_OK);
        }
        _exit(check_failures);
    }
    for (int status = 0; wait(&status) > 0;)
        CHECK(WIFEXITED(status) && WEXITSTATUS(status) == 0);
    (void)stands(l);
    for (unsigned i = 0; i < 32; i++)
        CHECK_EQ(held(l, i / 8 % 3, i), SL_COPY_VERIFIED);
    CHECK(stands(l) > 8 && stands(l) <= 32);
    CHECK(sl_ledger_has_all_rows(l, &(struct sl_ledger_range){ 0, stands(l) }));
    CHECK(!sl_ledger_has_all_rows(l, &(struct sl_ledger_range){ 0, mark.to + 9 }));
}

/* Each byte in turn: the row is none, and whoever relied on it learns that. */
static void ledger__misses_what_was_altered_or_cut_off(void)
{
    char name[SL_NAME_MAX + 1];
    struct sl_ledger *l = anew();

    note(l, SL_COPY_VERIFIED, 0, 0);
    note(l, SL_COPY_MISSING, 0, 0);
    note(l, SL_COPY_ACCEPTED, 0, 1);
    sl_ledger_free(l);
    CHECK_EQ(files(name), 1);
    int fd = open(file_at(name), O_RDWR | O_CLOEXEC);
    for (off_t at = 0; at < 96; at++) {
        uint8_t was = 0, is = 0;
        CHECK_EQ(pread(fd, &was, 1, at), 1);
        is = was ^ 4;
        CHECK_EQ(pwrite(fd, &is, 1, at), 1);
        l = opened();
        CHECK(!sl_ledger_has_all_rows(l, &(struct sl_ledger_range){ 0, 3 }));
        CHECK(held(l, 0, 0) != SL_COPY_VERIFIED);
        CHECK_EQ(sl_ledger_has_all_rows(l, &(struct sl_ledger_range){ 2, 3 }), at < 64);
        sl_ledger_free(l);
        CHECK_EQ(pwrite(fd, &was, 1, at), 1);
    }
    for (off_t length = 95; length > 0; length -= 7) {
        CHECK_EQ(ftruncate(fd, length), 0);
        l = opened();
        CHECK(!sl_ledger_has_all_rows(l, &(struct sl_ledger_range){ 0, 3 }));
        CHECK_EQ(held(l, 0, 1), -1);
        sl_ledger_free(l);
    }
    (void)close(fd);
    l = opened(); /* behind a torn end others go on */
    note(l, SL_COPY_SPOOLED, 2, 5);
    sl_ledger_free(l);
    l = opened();
    CHECK_EQ(held(l, 2, 5), SL_COPY_SPOOLED);
    sl_ledger_free(l);
}

/* An older copy of the home was put back. */
static void ledger__misses_a_file_that_is_gone(void)
{
    char name[SL_NAME_MAX + 1];
    struct sl_ledger *l = anew();
    struct sl_ledger_range mark = { stands(l), 0 };

    note(l, SL_COPY_SPOOLED, 0, 0);
    CHECK_EQ(files(name), 1);
    sl_ledger_free(l);
    l = opened();
    note(l, SL_COPY_SPOOLED, 0, 1);
    mark.to = stands(l);
    CHECK(sl_ledger_has_all_rows(l, &mark));
    sl_ledger_free(l);
    CHECK_EQ(unlink(file_at(name)), 0);
    l = opened();
    CHECK(!sl_ledger_has_all_rows(l, &mark));
    CHECK_EQ(held(l, 0, 0), SL_COPY_UNREACHABLE);
    note(l, SL_COPY_VERIFIED, 0, 0); /* what is newer counts */
    CHECK_EQ(held(l, 0, 0), SL_COPY_VERIFIED);
    sl_ledger_free(l);
}

static void ledger__becomes_one_file_and_goes_with_its_rolls(void)
{
    char name[SL_NAME_MAX + 1];
    const struct sl_id *keeper = &vault->keepers[0].id;
    const struct sl_ledger_fact stays = { SL_COPY_VERIFIED, keeper, SL_SUBJECT_KEEPER, NULL };
    enum sl_copy_state ret;
    int64_t when = 0;
    struct sl_ledger *l = anew();

    for (unsigned i = 0; i < 20; i++) {
        sl_ledger_free(l);
        l = opened();
        note(l, SL_COPY_VERIFIED, 1, i);
    }
    CHECK_EQ(files(name), 20);
    CHECK_EQ(sl_ledger_compact(l, false, NULL), SL_OK);
    CHECK_EQ(files(name), 1);
    note(l, SL_COPY_MISSING, 1, 7);
    CHECK_EQ(sl_ledger_record(l, &stays, 1, NULL), SL_OK);
    sl_ledger_free(l);
    l = opened();
    for (unsigned i = 0; i < 20; i++)
        CHECK_EQ(held(l, 1, i), i == 7 ? SL_COPY_MISSING : SL_COPY_VERIFIED);
    CHECK(sl_ledger_has_all_rows(l, &(struct sl_ledger_range){ 0, 21 }));
    CHECK_EQ(sl_ledger_compact(l, true, NULL), SL_OK);
    CHECK_EQ(held(l, 1, 3), -1);
    CHECK_EQ(files(name), 1);
    CHECK(sl_ledger_find_state(l, SL_ALL_STATE_BITS, keeper, SL_SUBJECT_KEEPER, NULL, &ret, &when));
    CHECK(ret == SL_COPY_VERIFIED && when > 1700000000);
    sl_ledger_free(l);
}

/* At every call of writing and of making one file of many, the process ends, or the disk is full:
 * what was said to be noted stands. */
static void any_call(enum fault_how how, int why)
{
    bool came = true;

    for (uint64_t at = 1; came; at++) {
        static struct os_fault f;
        struct sl_home *own = NULL;
        struct sl_ledger *l = anew();
        unsigned noted = 0;

        for (unsigned i = 0; i < 18; i++) {
            sl_ledger_free(l);
            l = opened();
            note(l, SL_COPY_ACCEPTED, 0, i);
        }
        sl_ledger_free(l);
        os_fault_start(&f, FAULT_WRITES, how, 0, why);
        CHECK_EQ(sl_home_open(&f.os, dir, false, &own, NULL), SL_OK);
        CHECK_EQ(sl_ledger_open(own, vault, &l, NULL), SL_OK);
        f.at = f.calls + at;
        for (unsigned i = 0; i < THINGS; i++) {
            struct sl_ledger_fact fact = { SL_COPY_VERIFIED, &vault->keepers[0].id,
                                           SL_SUBJECT_OBJECT, things[i] };
            noted |= sl_ledger_record(l, &fact, 1, NULL) == SL_OK ? 1u << i : 0;
            if (i == 2)
                (void)sl_ledger_compact(l, false, NULL);
        }
        came = os_fault_hit(&f);
        sl_ledger_free(l);
        sl_home_free(own);
        l = opened();
        for (unsigned i = 0; i < 18; i++)
            if (i >= THINGS || (noted >> i & 1) == 0)
                CHECK(held(l, 0, i) == SL_COPY_ACCEPTED ||
                      (i < THINGS && held(l, 0, i) == SL_COPY_VERIFIED));
            else
                CHECK_EQ(held(l, 0, i), SL_COPY_VERIFIED);
        CHECK(sl_ledger_has_all_rows(l, &(struct sl_ledger_range){ 0, 18 }));
        sl_ledger_free(l);
    }
}

static void ledger__stands_when_its_writer_is_killed_at_any_call(void)
{
    any_call(FAULT_KILL, EIO);
}

static void ledger__stands_when_the_disk_fills_up_or_fails_at_any_call(void)
{
    any_call(FAULT_ERRNO, EIO);
    any_call(FAULT_EVER, ENOSPC);
}

#define MANY 200000u /* rows: 4.8 MB, and 2 of slots */

static size_t heap(void)
{
    const struct mallinfo2 now = mallinfo2();

    return now.uordblks + now.hblkhd;
}

static int held_of_many(struct sl_ledger *l, uint32_t number)
{
    const uint32_t of[SL_ID_BYTES / 4] = { number };
    enum sl_copy_state ret = SL_COPY_ALTERED;

    return sl_ledger_find_state(l, SL_ALL_STATE_BITS, &vault->keepers[0].id, SL_SUBJECT_OBJECT,
                                (const uint8_t *)of, &ret, NULL)
               ? (int)ret
               : -1;
}

/* What this process has put aside is gone. */
static void cut_nameless_files(void)
{
    struct stat st;

    for (int fd = 3; fd < 100; fd++)
        if (fstat(fd, &st) == 0 && S_ISREG(st.st_mode) && st.st_nlink == 0 && st.st_size > 1 << 20)
            CHECK_EQ(ftruncate(fd, 0), 0);
}

static void ledger__of_a_long_spool_lies_aside(void)
{
    static uint32_t names[MANY / 10][SL_ID_BYTES / 4];
    static struct sl_ledger_fact facts[MANY / 10];
    const struct sl_ledger_range all = { 0, MANY };
    const size_t before = heap();

    vault->net.low_memory = true;
    SL_AUTO_FREE(ledger) *l = anew();
    vault->net.low_memory = false;
    for (uint32_t i = 0; i < MANY; i++) {
        const uint32_t at = i % (MANY / 10);
        names[at][0] = i;
        facts[at] = (struct sl_ledger_fact){ SL_COPY_VERIFIED, &vault->keepers[0].id,
                                             SL_SUBJECT_OBJECT, (uint8_t *)names[at] };
        if (at + 1 == MANY / 10)
            CHECK_EQ(sl_ledger_record(l, facts, MANY / 10, NULL), SL_OK);
    }
    CHECK(heap() < before + (3u << 20));
    for (uint32_t i = 0; i < MANY; i += 199)
        CHECK_EQ(held_of_many(l, i), SL_COPY_VERIFIED);
    CHECK(held_of_many(l, MANY) == -1 && sl_ledger_has_all_rows(l, &all));
    cut_nameless_files();
    for (uint32_t i = 0; i < MANY; i += 199)
        CHECK(held_of_many(l, i) != -1);
    CHECK_EQ(held_of_many(l, MANY - 1), SL_COPY_UNREACHABLE);
    CHECK(!sl_ledger_has_all_rows(l, &all) && sl_ledger_compact(l, true, NULL) == SL_E_SYSTEM);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(ledger__knows_what_was_noted_last),
        CASE(ledger__looks_at_what_stays_and_at_what_goes),
        CASE(ledger__keeps_apart_what_a_name_is_of),
        CASE(ledger__says_nothing_to_who_reads_its_files),
        CASE(ledger__is_written_by_many_at_once),
        CASE(ledger__misses_what_was_altered_or_cut_off),
        CASE(ledger__misses_a_file_that_is_gone),
        CASE(ledger__becomes_one_file_and_goes_with_its_rolls),
        CASE(ledger__of_a_long_spool_lies_aside),
        CASE(ledger__stands_when_its_writer_is_killed_at_any_call),
        CASE(ledger__stands_when_the_disk_fills_up_or_fails_at_any_call),
    };

    const char *fast = folder_fast_parent();

    return home_run(fast, cases, sizeof cases / sizeof *cases);
}
