/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a home remembers of keepers and a roll: newer words count, and a bad one is not talked away.
 */
#include "transfer/ledger_verified.h"

#include <dirent.h>
#include <fcntl.h>
#include <time.h>

#include "home/fixture.h"
#include "transfer/ledger.h"
#include "transfer/timeouts.h"

static uint8_t roll[SL_SHA256_BYTES];

static void another_roll(void)
{
    sl_random(roll, sizeof roll);
}

static void note(struct sl_proved_roll fresh, bool asked)
{
    sl_proved_roll_note(home, vault, roll, &fresh, asked);
}

static bool stands(uint32_t all, uint32_t not_all, uint32_t all_but)
{
    struct sl_proved_roll r = sl_proved_roll(home, vault, roll);

    return r.all == all && r.not_all == not_all && r.all_but == all_but;
}

static void roll__of_which_nobody_has_said_anything(void)
{
    another_roll();
    CHECK(stands(0, 0, 0));
}

static void roll__keeps_the_word_of_those_who_were_not_asked(void)
{
    another_roll();
    note((struct sl_proved_roll){ .all = 1, .all_but = 6 }, false);
    CHECK(stands(1, 0, 6));
    note((struct sl_proved_roll){ .all = 2 }, true); /* the third was away */
    CHECK(stands(3, 0, 4));
}

/* As many as there can be; then one of them fails. */
static void roll__is_proved_by_each_of_32_keepers(void)
{
    const struct sl_proved_roll all = { .all = UINT32_MAX }, last = { .not_all = 1u << 31 };
    struct sl_vault many = *vault;

    another_roll();
    for (; many.keeper_count < SL_KEEPERS_MAX; many.keeper_count++)
        sl_id_draw(&many.keepers[many.keeper_count].id);
    sl_proved_roll_note(home, &many, roll, &all, false);
    CHECK_EQ(sl_proved_roll(home, &many, roll).all, UINT32_MAX);
    sl_proved_roll_note(home, &many, roll, &last, true);
    CHECK_EQ(sl_proved_roll(home, &many, roll).all, UINT32_MAX >> 1);
    CHECK_EQ(sl_proved_roll(home, &many, roll).not_all, 1u << 31);
}

static void roll__believes_only_a_check_after_a_failure(void)
{
    another_roll();
    note((struct sl_proved_roll){ .all = 3 }, false);
    note((struct sl_proved_roll){ .all = 1, .not_all = 2 }, true);
    CHECK(stands(1, 2, 0));
    note((struct sl_proved_roll){ .all = 2 }, false); /* an offload that did not ask for all */
    note((struct sl_proved_roll){ .all_but = 2 }, false);
    CHECK(stands(1, 2, 0));
    note((struct sl_proved_roll){ .all = 2 }, true);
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
    note((struct sl_proved_roll){ .all = 7 }, false);
    note((struct sl_proved_roll){ .not_all = 2 }, true);
    CHECK(stands(5, 2, 0));
    alter_newest();
    CHECK(stands(0, 7, 0));
    note((struct sl_proved_roll){ .all = 7 }, true);
    CHECK(stands(7, 0, 0));
}

static void doubt__stays(void)
{
    const struct sl_id *keeper = &vault->keepers[1].id;

    CHECK(!sl_proved_is_doubted(home, vault, keeper));
    CHECK_EQ(sl_proved_doubt(home, vault, keeper, NULL), SL_OK);
    CHECK_EQ(sl_proved_doubt(home, vault, keeper, NULL), SL_OK);
    CHECK(sl_proved_is_doubted(home, vault, keeper));
    CHECK(!sl_proved_is_doubted(home, vault, &vault->keepers[0].id));
}

/* No check can see that it does not: only the next offload. */
static void roll__remembers_who_lay_on_the_card(void)
{
    another_roll();
    note((struct sl_proved_roll){ .all = 2, .on_card = 1 }, false);
    CHECK_EQ(sl_proved_roll(home, vault, roll).on_card, 1);
    note((struct sl_proved_roll){ .all = 3 }, true);
    CHECK(stands(2, 0, 0) && sl_proved_roll(home, vault, roll).on_card == 1);
    note((struct sl_proved_roll){ .all = 3 }, false);
    CHECK(stands(3, 0, 0) && sl_proved_roll(home, vault, roll).on_card == 0);
}

/* One command looks at the home for hours, and another writes there meanwhile. */
static void roll__is_what_others_wrote_since(void)
{
    const struct sl_proved_roll lacks = { .not_all = 1 };
    struct sl_vault mine = *vault;
    struct sl_ledger *open = NULL; /* shared by all that this command does */

    another_roll();
    note((struct sl_proved_roll){ .all = 3 }, false);
    CHECK_EQ(sl_fleet_new(&mine.fleet, NULL), SL_OK);
    CHECK_EQ(sl_ledger_open(home, &mine, &open, NULL), SL_OK);
    CHECK_EQ(sl_proved_roll(home, &mine, roll).all, 3);
    sl_proved_roll_note(home, vault, roll, &lacks, true);
    CHECK_EQ(sl_proved_roll_before(home, &mine, roll).all, 3); /* nobody looked */
    CHECK_EQ(sl_proved_roll(home, &mine, roll).all, 2);
    CHECK_EQ(sl_proved_roll(home, &mine, roll).not_all, 1);
    sl_ledger_free(open);
    sl_fleet_free(mine.fleet);
}

static void keeper__that_proved_all_is_remembered_with_the_time(void)
{
    int64_t before = (int64_t)time(NULL);

    CHECK_EQ(sl_proved_when(home, vault, &vault->keepers[0].id), 0);
    sl_proved_note(home, vault, &vault->keepers[0].id);
    CHECK(sl_proved_when(home, vault, &vault->keepers[0].id) >= before);
    CHECK_EQ(sl_proved_when(home, vault, &vault->keepers[1].id), 0);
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
