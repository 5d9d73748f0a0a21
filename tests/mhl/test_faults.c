/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Trouble on purpose: every call of the machine fails once, or is the last one, while a history is
 * checked and made longer; and lists that are cut after every byte. Never does a damaged copy pass,
 * and a history is as it was or longer by one.
 */
#include "fake/os_fault.h"
#include "mhl/fixture.h"

#define XXH SL_HASH_BIT(SL_HASH_XXH128)
#define M1  "ascmhl/0001_A001_2026-11-28_080901Z.mhl"

static const int64_t LATER = 1795853381;

static void footage(void)
{
    struct sl_mhl_chain chain = { 0 };

    scene_new();
    scene_folder("Clips");
    scene_file("Clips/1.mov", "first");
    scene_file("2.mov", "second");
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
    scene_file("2.mov", "SECOND");
    sl_mhl_chain_clear(&chain);
}

/* The n-th call fails in a way. The check fails, or finds what is wrong with the footage. False:
 * there are fewer calls. */
static bool goes_wrong_at(uint64_t n, enum fault_how how, int why)
{
    static struct os_fault fault;
    struct scene_found f;

    footage();
    os_fault_start(&fault, FAULT_ALL & ~FAULT_BIT(CALL_CLOSE), how, n, why);
    scene_os = &fault.os;
    sl_rc rc = scene_verify(NULL, LATER, &f, NULL);
    scene_os = NULL;
    bool hit = os_fault_hit(&fault);
    if (rc == SL_OK && f.agrees)
        printf("# call %ju: a damaged copy passed\n", (uintmax_t)n);
    CHECK(rc != SL_OK || !f.agrees);
    CHECK(rc != SL_OK || f.written == 1 || f.left[0] != '\0');

    bool written = rc == SL_OK && f.written == 1;
    CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
    bool longer = f.counts.generations == 2;
    /* Killed between its two names, a manifest is in no chain yet: a check tells, and no more. */
    bool between = how == FAULT_KILL && f.counts.found[SL_MHL_MANIFEST_UNCHAINED] == 1;
    CHECK(!written || longer);
    if (strcmp(f.text, "altered 2.mov; ") != 0 && !between)
        printf("# call %ju, then: %s\n", (uintmax_t)n, f.text);
    CHECK(strcmp(f.text, "altered 2.mov; ") == 0 || between);
    scene_end();
    return hit;
}

static void until_it_succeeds(enum fault_how how, int why)
{
    uint64_t n = 1;

    while (goes_wrong_at(n, how, why))
        n++;
    CHECK(n > 60);
    printf("# %ju calls\n", (uintmax_t)n - 1);
}

static void faults__of_any_call_pass_nothing_and_leave_the_history_whole(void)
{
    until_it_succeeds(FAULT_ERRNO, EIO);
}

static void faults__of_a_disk_that_is_full_from_then_on_leave_it_whole(void)
{
    static struct os_fault fault;
    uint64_t n = 1;

    for (bool hit = true; hit; n++) {
        struct scene_found f;
        footage();
        os_fault_start(&fault, FAULT_BIT(CALL_PWRITEV) | FAULT_BIT(CALL_FSYNC), FAULT_EVER, n,
                       ENOSPC);
        scene_os = &fault.os;
        CHECK_EQ(scene_verify(NULL, LATER, &f, NULL),
                 SL_OK); /* the verdict is given all the same */
        scene_os = NULL;
        hit = os_fault_hit(&fault);
        CHECK(strcmp(f.text, "altered 2.mov; ") == 0);
        CHECK_EQ(f.written, hit ? 0 : 1);
        CHECK(scene_finds(NULL, "altered 2.mov; "));
        scene_end();
    }
    CHECK(n > 5);
}

static void faults__a_kill_at_any_call_leaves_the_history_or_a_longer_one(void)
{
    until_it_succeeds(FAULT_KILL, EIO);
}

/* A page that is lost reads as zeroes. Nothing is told that came of these: what was
 * found until then is the beginning of what a sound check finds. */
static void faults__of_what_was_put_aside_end_the_check_and_accuse_no_file(void)
{
    struct sl_mhl_chain chain = { 0 };
    struct scene_found sound, f;

    scene_new();
    scene_folder("Clips");
    scene_file("Clips/caf\xc3\xa9.mov", "first");
    scene_file("2.mov", "second");
    scene_file("3.mov", "third");
    scene_file("4.mov", "fourth");
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
    sl_mhl_chain_clear(&chain);
    scene_file("2.mov", "SECOND");
    scene_file("5.mov", "third");
    CHECK(unlink(scene_path("3.mov")) == 0 && unlink(scene_path("4.mov")) == 0);
    spill_disk.reads = 0;
    CHECK_EQ(scene_check(NULL, &sound, NULL), SL_OK);
    CHECK(strcmp(sound.text, "altered 2.mov; new 5.mov; moved 3.mov; missing 4.mov; ") == 0);
    const unsigned reads = spill_disk.reads;
    CHECK(reads > 50);
    for (spill_disk.fails_at = 1; spill_disk.fails_at <= reads; spill_disk.fails_at++) {
        spill_disk.reads = 0;
        CHECK_EQ(scene_check(NULL, &f, NULL), SL_E_SYSTEM);
        CHECK(strncmp(f.text, sound.text, strlen(f.text)) == 0);
        CHECK_EQ(spill_disk.open, 0);
    }
    spill_disk.fails_at = 0;
    scene_end();
}

/* Replace a file by its first `bytes` bytes. */
static void cut(const char *name, const char *whole, size_t bytes)
{
    CHECK_EQ(folder_write(scene_path(name), whole, bytes), 0);
}

static void faults__a_list_cut_after_any_byte_is_told(void)
{
    static const char *const lists[] = { M1, "ascmhl/ascmhl_chain.xml" };
    static char whole[16384];

    footage();
    scene_file("2.mov", "second");
    for (size_t i = 0; i < 2; i++) {
        FILE *file = fopen(scene_path(lists[i]), "re");
        scene_must(file != NULL, lists[i]);
        size_t bytes = fread(whole, 1, sizeof whole, file);
        (void)fclose(file);
        while (bytes > 0 && whole[bytes - 1] == '\n') /* what follows the last element is no loss */
            bytes--;
        for (size_t n = 0; n < bytes; n++) {
            struct scene_found f;
            cut(lists[i], whole, n);
            CHECK_EQ(scene_verify(NULL, LATER, &f, NULL), SL_OK);
            if (f.agrees || f.written != 0)
                printf("# %s cut after %zu bytes passed\n", lists[i], n);
            CHECK(!f.agrees);
            CHECK_EQ(f.written, 0);
        }
        cut(lists[i], whole, bytes);
    }
    scene_end();
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(faults__of_any_call_pass_nothing_and_leave_the_history_whole),
        CASE(faults__of_a_disk_that_is_full_from_then_on_leave_it_whole),
        CASE(faults__a_kill_at_any_call_leaves_the_history_or_a_longer_one),
        CASE(faults__of_what_was_put_aside_end_the_check_and_accuse_no_file),
        CASE(faults__a_list_cut_after_any_byte_is_told),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
