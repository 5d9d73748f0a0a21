/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Goal of this test: what systems leave on disks is known by its name, and nothing of a person's is
 * taken for it.
 */
#include "base/system_files.h"

#include "check.h"

static void own__are_files_in_any_folder_and_folders_at_the_top(void)
{
    static const struct {
        const char *path;
        bool is;
    } rows[] = {
        { ".DS_Store", true },
        { "film/.DS_Store", true },
        { "film/._night.mp4", true },
        { "film/THUMBS.DB", true },
        { "Desktop.ini", true },
        { ".apdisk", true },
        { ".Spotlight-V100/Store-V2/a", true },
        { "System Volume Information/IndexerVolumeGuid", true },
        { "$Recycle.Bin/S-1/a.mp4", true },
        { "film/.Trashes/a.mp4", false }, /* systems have theirs at the top */
        { ".Trashes.mp4", false },
        { ".Trashes", false }, /* a file that is called so */
        { ".hidden", false },
        { "film/night.mp4", false },
        { "film/Thumbs.db.mp4", false },
        { "_night.mp4", false },
        { "", false },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (sl_system_files_match_path(rows[i].path) != rows[i].is)
            check_that(0, rows[i].path, __FILE__, __LINE__);
}

static void folders__say_whether_they_take_what_people_threw_away(void)
{
    CHECK(sl_system_files_find_folder(".trashes")->may_hold_user_files);
    CHECK(!sl_system_files_find_folder("system volume information")->may_hold_user_files);
    CHECK(sl_system_files_find_folder("DCIM") == NULL);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(own__are_files_in_any_folder_and_folders_at_the_top),
        CASE(folders__say_whether_they_take_what_people_threw_away),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
