/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * On how many disks keepers lie for certain: the verdict's margin rests on it (SAFE-11).
 */
#include "keeper/failure_domains.h"

#include "check.h"
#include "keeper/internal.h"

struct lies {
    const char *labels;
    struct sl_keeper_location where;
};

static const struct lies USB = { .labels = "", .where = { .disk = "sda" } };
static const struct lies SAME = { .labels = "", .where = { .disk = "sda" } };
static const struct lies OTHER = { .labels = "", .where = { .disk = "sdb" } };
static const struct lies UNKNOWN = { .labels = "" };
static const struct lies NAMED = { .labels = "device=barn" };
static const struct lies MOUNTED = { .labels = "", .where = { .disk = "net:nas" } };
static const struct lies DIALLED = { .labels = "",
                                     .where = { .disk = "net:nas", .is_remote = true } };
static const struct lies FAR_AWAY = { .labels = "",
                                      .where = { .disk = "net:example.org", .is_remote = true } };
static const struct lies BOTH = { .labels = "", .where = { .disk = "sda+sdb" } };
static const struct lies BY_ADDRESS = { .labels = "",
                                        .where = { .disk = "net:192.0.2.7", .is_remote = true } };
static const struct lies BY_EITHER = {
    .labels = "", .where = { .disk = "net:NAS+net:192.0.2.7", .is_remote = true }
};
static const struct lies BY_SIX = {
    .labels = "", .where = { .disk = "net:nas.local+net:fd00::5", .is_remote = true }
};
static const struct lies BY_NFS = { .labels = "",
                                    .where = { .disk = "net:nas.local+net:192.168.1.5" } };
static const struct lies BY_FOUR = { .labels = "",
                                     .where = { .disk = "net:192.168.1.5", .is_remote = true } };
static const struct lies KEY_SIX = {
    .labels = "", .where = { .disk = "net:box+net:fd00::6+key:00112233aabbccdd", .is_remote = true }
};
static const struct lies KEY_FOUR = {
    .labels = "", .where = { .disk = "net:192.168.1.6+key:00112233aabbccdd", .is_remote = true }
};
static const struct lies SEEN_OUTSIDE = {
    .labels = "",
    .where = { .disk = "net:film.example+net:198.51.100.1+pub:00112233aabbccdd", .is_remote = true }
};
static const struct lies HOSTER_HERE = {
    .labels = "", .where = { .disk = "net:eu.example+net:192.0.2.1+pub:5566", .is_remote = true }
};
static const struct lies HOSTER_THERE = {
    .labels = "", .where = { .disk = "net:us.example+net:198.51.100.2+pub:5566", .is_remote = true }
};
static const struct lies ROUTER = { .labels = "",
                                    .where = { .disk = "net:198.51.100.9", .is_remote = true } };
static const struct lies ONE_BOX = { .labels = "device=one",
                                     .where = { .disk = "net:198.51.100.9", .is_remote = true } };
static const struct lies OTHER_BOX = { .labels = "device=other",
                                       .where = { .disk = "net:198.51.100.9", .is_remote = true } };
static const struct lies NOWHERE = { .labels = "", .where = { .is_remote = true } };

static void disks__count_once_and_only_where_they_are_known(void)
{
    static const struct {
        const struct lies *at[3];
        unsigned count, disks, shared, unknown, words;
    } rows[] = {
        { { &USB }, 1, 1, 0, 0, 0 },
        { { &USB, &SAME, &OTHER }, 3, 2, 1, 0, 0 },
        { { &USB, &UNKNOWN, &UNKNOWN }, 3, 1, 0, 2, 0 },
        { { &UNKNOWN, &UNKNOWN }, 2, 1, 0, 2, 0 },
        { { &UNKNOWN, &FAR_AWAY }, 2, 1, 0, 1, 0 }, /* it may be that one's, mounted */
        { { &USB, &NAMED, &FAR_AWAY }, 3, 3, 0, 0, 1 },
        { { &MOUNTED, &DIALLED, &USB }, 3, 2, 1, 0, 0 },
        { { &USB, &BOTH }, 2, 1, 1, 0, 0 },
        { { &BOTH, &USB, &OTHER }, 3, 2, 1, 0, 0 }, /* any disk takes two of them at most */
        { { &BY_ADDRESS, &BY_EITHER, &MOUNTED }, 3, 1, 2, 0, 0 },
        { { &BY_SIX, &BY_NFS, &BY_FOUR }, 3, 1, 2, 0, 0 }, /* one NAS */
        { { &BY_SIX, &BY_FOUR, &BY_NFS }, 3, 1, 2, 0, 0 },
        { { &BY_SIX, &BY_FOUR, &USB }, 3, 3, 0, 0, 0 }, /* nothing here says that they are one */
        { { &KEY_SIX, &KEY_FOUR, &USB }, 3, 2, 1, 0, 0 },
        { { &KEY_FOUR, &SEEN_OUTSIDE, &USB }, 3, 2, 1, 0, 0 },
        { { &HOSTER_HERE, &HOSTER_THERE, &USB }, 3, 3, 0, 0, 0 },
        { { &ONE_BOX, &OTHER_BOX }, 2, 2, 0, 0, 2 },
        { { &ONE_BOX, &ROUTER }, 2, 1, 1, 0, 1 }, /* both need the word */
        { { &ROUTER, &ONE_BOX, &OTHER_BOX }, 3, 2, 1, 0, 2 },
        { { &USB, &NOWHERE }, 2, 1, 0, 1, 0 },
    };

    for (size_t r = 0; r < sizeof rows / sizeof *rows; r++) {
        struct sl_keeper_info infos[3] = { 0 };
        struct sl_domain_keeper seats[3];
        struct sl_domain_counts counts;
        for (unsigned i = 0; i < rows[r].count; i++) {
            (void)snprintf(infos[i].labels, sizeof infos[i].labels, "%s", rows[r].at[i]->labels);
            seats[i] = (struct sl_domain_keeper){ &infos[i], &rows[r].at[i]->where };
        }
        CHECK_EQ(sl_domain_count_independent(seats, rows[r].count, &counts), rows[r].disks);
        CHECK_EQ(counts.shared, rows[r].shared);
        CHECK_EQ(counts.unknown, rows[r].unknown);
        CHECK_EQ(counts.declared, rows[r].words);
    }
}

/* Folders of two disks were copied to a third one: what was said of the old disks parts nobody
 * there. Folder 7 is the top of it. */
static void losses__no_word_parts_folders_that_came_together(void)
{
    static const struct {
        uint64_t within[2], lies[2];
        unsigned disks;
    } rows[] = {
        { { 0, 0 }, { 7, 7 }, 2 }, /* where the person said: the word decides */
        { { 7, 7 }, { 7, 7 }, 1 }, { { 7, 0 }, { 7, 7 }, 1 }, /* one came to where the other lies */
        { { 7, 8 }, { 7, 8 }, 2 },                            /* they changed places */
        { { 7, 0 }, { 7, 8 }, 2 },
    };

    for (size_t r = 0; r < sizeof rows / sizeof *rows; r++) {
        struct sl_keeper_info infos[2] = { { .labels = "device=red" },
                                           { .labels = "device=blue" } };
        struct sl_keeper_location where[2] = { { .disk = "sda" }, { .disk = "sda" } };
        struct sl_domain_keeper seats[2];
        struct sl_domain_counts counts;
        for (unsigned i = 0; i < 2; i++) {
            where[i].ancestors[0] = (struct sl_folder_id){ 1, 20 + i };
            where[i].ancestors[1] = (struct sl_folder_id){ 1, rows[r].lies[i] };
            where[i].ancestor_count = 2;
            where[i].found_in.device = rows[r].within[i] != 0 ? 1 : 0;
            where[i].found_in.inode = rows[r].within[i];
            seats[i] = (struct sl_domain_keeper){ &infos[i], &where[i] };
        }
        CHECK_EQ(sl_domain_count_independent(seats, 2, &counts), rows[r].disks);
    }
}

/* The card lies on sda, in folder 7 of device 1. */
static void tie__no_label_hides_the_card(void)
{
    static const struct {
        const char *labels, *disk;
        bool unplugs, inside, astray;
        enum sl_domain_overlap tie;
    } rows[] = {
        { "", "sdb", true, false, false, SL_DOMAIN_SEPARATE },
        { "", "sda", false, false, false, SL_DOMAIN_ON_CARD },
        { "device=barn", "sda", false, false, false, SL_DOMAIN_DECLARED_SEPARATE },
        { "device=barn", "sda", true, false, false, SL_DOMAIN_ON_CARD },
        { "device=barn", "sdb+sda", true, false, false, SL_DOMAIN_ON_CARD },
        { "device=barn", "sda", false, true, false, SL_DOMAIN_ON_CARD },
        { "device=barn", "sda", false, false, true, SL_DOMAIN_ON_CARD },
        { "device=barn", "", false, true, false, SL_DOMAIN_ON_CARD },
        { "device=barn", "", true, false, false, SL_DOMAIN_SEPARATE },
        { "device=barn", "sdb", true, true, false, SL_DOMAIN_SEPARATE }, /* mounted in its folder */
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_domain_card card = { "sda", rows[i].unplugs, { 1, 7 } };
        struct sl_keeper_location where = {
            .ancestors = { { 1, 9 }, { rows[i].inside ? 1 : 2, 7 }, { 1, 2 } },
            .ancestor_count = 3,
            .ancestors_incomplete = rows[i].astray,
        };
        struct sl_keeper_info info = { 0 };
        struct sl_domain_keeper seat = { &info, &where };
        (void)snprintf(info.labels, sizeof info.labels, "%s", rows[i].labels);
        (void)snprintf(where.disk, sizeof where.disk, "%s", rows[i].disk);
        CHECK_EQ(sl_domain_overlap_with_card(&seat, &card), rows[i].tie);
    }
}

/* A store that is only starting on this machine was "far away" for the rest of a run. */
static void place__is_nowhere_until_the_server_answers(void)
{
    static const struct sl_keeper_kind kind = { .scheme = "fake" };
    struct sl_keeper k = { .kind = &kind,
                           .is_remote = true,
                           .host = "nas.local",
                           .address = "fd00::5",
                           .key = "key:0011223344556677" };
    struct sl_keeper_location at;

    sl_keeper_get_location(&k, &at);
    CHECK(at.no_response && !at.is_remote && at.disk[0] == '\0');
    k.has_responded = true;
    sl_keeper_get_location(&k, &at);
    CHECK(!at.no_response && at.is_remote);
    CHECK(strcmp(at.disk, "net:nas.local+net:fd00::5+key:0011223344556677") == 0);
    k.is_remote = false;
    sl_keeper_get_location(&k, &at);
    CHECK(!at.no_response && !at.is_remote && at.disk[0] == '\0');
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(disks__count_once_and_only_where_they_are_known),
        CASE(losses__no_word_parts_folders_that_came_together),
        CASE(tie__no_label_hides_the_card),
        CASE(place__is_nowhere_until_the_server_answers),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
