/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a home remembers of keepers and a roll: newer words count, and a bad one is not talked away.
 */
#include "transfer/ledger_verified.h"

#include <dirent.h>
#include <fcntl.h>
#include <time.h>

#include "home/fixture.h"
#include "transfer/connector.h"
#include "transfer/ledger.h"

static uint8_t roll[SL_SHA256_BYTES];

static void another_roll(void)
{
    sl_random_bytes(roll, sizeof roll);
}

static void note(struct sl_ledger_roll_record fresh, bool asked)
{
    sl_ledger_save_roll_keeper_states(home, vault, roll, &fresh, asked);
}

static bool stands(uint32_t all, uint32_t not_all, uint32_t all_but)
{
    struct sl_ledger_roll_record r = sl_ledger_get_roll_keeper_states(home, vault, roll);

    return r.verified == all && r.failed == not_all && r.pending == all_but;
}

static void roll__of_which_nobody_has_said_anything(void)
{
    another_roll();
    CHECK(stands(0, 0, 0));
}

static void roll__keeps_the_word_of_those_who_were_not_asked(void)
{
    another_roll();
    note((struct sl_ledger_roll_record){ .verified = 1, .pending = 6 }, false);
    CHECK(stands(1, 0, 6));
    note((struct sl_ledger_roll_record){ .verified = 2 }, true); /* the third was away */
    CHECK(stands(3, 0, 4));
}

/* As many as there can be; then one of them fails. */
static void roll__is_proved_by_each_of_32_keepers(void)
{
    const struct sl_ledger_roll_record all = { .verified = UINT32_MAX },
                                       last = { .failed = 1u << 31 };
    struct sl_vault many = *vault;

    another_roll();
    for (; many.keeper_count < SL_KEEPERS_MAX; many.keeper_count++)
        sl_id_generate(&many.keepers[many.keeper_count].id);
    sl_ledger_save_roll_keeper_states(home, &many, roll, &all, false);
    CHECK_EQ(sl_ledger_get_roll_keeper_states(home, &many, roll).verified, UINT32_MAX);
    sl_ledger_save_roll_keeper_states(home, &many, roll, &last, true);
    CHECK_EQ(sl_ledger_get_roll_keeper_states(home, &many, roll).verified, UINT32_MAX >> 1);
    CHECK_EQ(sl_ledger_get_roll_keeper_states(home, &many, roll).failed, 1u << 31);
}

static void roll__believes_only_a_check_after_a_failure(void)
{
    another_roll();
    note((struct sl_ledger_roll_record){ .verified = 3 }, false);
    note((struct sl_ledger_roll_record){ .verified = 1, .failed = 2 }, true);
    CHECK(stands(1, 2, 0));
    /* an offload that did not ask for all */
    note((struct sl_ledger_roll_record){ .verified = 2 }, false);
    note((struct sl_ledger_roll_record){ .pending = 2 }, false);
    CHECK(stands(1, 2, 0));
    note((struct sl_ledger_roll_record){ .verified = 2 }, true);
    CHECK(stands(3, 0, 0));
}

/* The last row of the file that was written last: that one keeper lacks something. */
static void alter_newest(void)
{
    char folder[FOLDER_TEXT + 100], path[FOLDER_TEXT + 400], newest[FOLDER_TEXT + 400] = "";
    uint8_t row[32], highest = 0;
    struct dirent *d = NULL;

    (void)snprintf(folder, sizeof folder, "%s/productions/film/ledger", dir);
    DIR *all = opendir(folder);
    while (all != NULL && (d = readdir(all)) != NULL) {
        (void)snprintf(path, sizeof path, "%s/%s", folder, d->d_name);
        int fd = open(path, O_RDONLY | O_CLOEXEC);
        if (pread(fd, row, sizeof row, lseek(fd, -32, SEEK_END)) == sizeof row &&
            row[16] > highest) { /* its number */
            highest = row[16];
            (void)snprintf(newest, sizeof newest, "%s", path);
        }
        (void)close(fd);
    }
    if (all != NULL)
        (void)closedir(all);
    int fd = open(newest, O_RDWR | O_CLOEXEC);
    off_t at = lseek(fd, -32, SEEK_END);
    CHECK_EQ(pread(fd, row, sizeof row, at), (ssize_t)sizeof row);
    row[3] ^= 1;
    CHECK_EQ(pwrite(fd, row, sizeof row, at), (ssize_t)sizeof row);
    (void)close(fd);
}

static void roll__whose_note_is_damaged_is_proved_by_nobody(void)
{
    another_roll();
    note((struct sl_ledger_roll_record){ .verified = 7 }, false);
    note((struct sl_ledger_roll_record){ .failed = 2 }, true);
    CHECK(stands(5, 2, 0));
    alter_newest();
    CHECK(stands(0, 7, 0));
    note((struct sl_ledger_roll_record){ .verified = 7 }, true);
    CHECK(stands(7, 0, 0));
}

static void doubt__stays(void)
{
    const struct sl_id *keeper = &vault->keepers[1].id;

    CHECK(!sl_ledger_has_unverified_send(home, vault, keeper));
    CHECK_EQ(sl_ledger_mark_unverified_send(home, vault, keeper, NULL), SL_OK);
    CHECK_EQ(sl_ledger_mark_unverified_send(home, vault, keeper, NULL), SL_OK);
    CHECK(sl_ledger_has_unverified_send(home, vault, keeper));
    CHECK(!sl_ledger_has_unverified_send(home, vault, &vault->keepers[0].id));
}

/* No check can see that it does not: only the next offload. */
static void roll__remembers_who_lay_on_the_card(void)
{
    another_roll();
    note((struct sl_ledger_roll_record){ .verified = 2, .on_card = 1 }, false);
    CHECK_EQ(sl_ledger_get_roll_keeper_states(home, vault, roll).on_card, 1);
    note((struct sl_ledger_roll_record){ .verified = 3 }, true);
    CHECK(stands(2, 0, 0) && sl_ledger_get_roll_keeper_states(home, vault, roll).on_card == 1);
    note((struct sl_ledger_roll_record){ .verified = 3 }, false);
    CHECK(stands(3, 0, 0) && sl_ledger_get_roll_keeper_states(home, vault, roll).on_card == 0);
}

/* One command looks at the home for hours, and another writes there meanwhile. */
static void roll__is_what_others_wrote_since(void)
{
    const struct sl_ledger_roll_record lacks = { .failed = 1 };
    struct sl_vault mine = *vault;
    struct sl_ledger *open = NULL; /* shared by all that this command does */

    another_roll();
    note((struct sl_ledger_roll_record){ .verified = 3 }, false);
    CHECK_EQ(sl_keeper_tracker_new(&mine.keeper_tracker, NULL), SL_OK);
    CHECK_EQ(sl_ledger_open(home, &mine, &open, NULL), SL_OK);
    CHECK_EQ(sl_ledger_get_roll_keeper_states(home, &mine, roll).verified, 3);
    sl_ledger_save_roll_keeper_states(home, vault, roll, &lacks, true);
    /* nobody looked */
    CHECK_EQ(sl_ledger_get_roll_keeper_states_cached(home, &mine, roll).verified, 3);
    CHECK_EQ(sl_ledger_get_roll_keeper_states(home, &mine, roll).verified, 2);
    CHECK_EQ(sl_ledger_get_roll_keeper_states(home, &mine, roll).failed, 1);
    sl_ledger_free(open);
    sl_keeper_tracker_free(mine.keeper_tracker);
}

static void keeper__that_proved_all_is_remembered_with_the_time(void)
{
    int64_t before = (int64_t)time(NULL);

    CHECK_EQ(sl_ledger_keeper_verified_time(home, vault, &vault->keepers[0].id), 0);
    sl_ledger_mark_keeper_verified(home, vault, &vault->keepers[0].id);
    CHECK(sl_ledger_keeper_verified_time(home, vault, &vault->keepers[0].id) >= before);
    CHECK_EQ(sl_ledger_keeper_verified_time(home, vault, &vault->keepers[1].id), 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(roll__of_which_nobody_has_said_anything),
        CASE(roll__keeps_the_word_of_those_who_were_not_asked),
        CASE(roll__is_proved_by_each_of_32_keepers),
        CASE(roll__believes_only_a_check_after_a_failure),
        CASE(roll__remembers_who_lay_on_the_card),
        CASE(roll__is_what_others_wrote_since),
        CASE(keeper__that_proved_all_is_remembered_with_the_time),
        CASE(doubt__stays),
        CASE(roll__whose_note_is_damaged_is_proved_by_nobody),
    };

    return home_run(NULL, cases, sizeof cases / sizeof *cases);
}
