/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Disks are known by the folder on them: they change places, users' names and machines, and some
 * are copies.
 */
#include <sys/wait.h>

#include "check.h"
#include "fake/plugged_disks.h"
#include "format/setup.h"
#include "keeper/objects.h"

static const struct sl_id BLUE_FOLDER = { { 0xb1 } };

static struct sl_os os;
static char folder[FOLDER_TEXT];
static struct sl_keeper_info all[2]; /* red and blue */

/* Both are founded where `red` and `blue` say, which are paths as the person knows them. */
static void begin(const char *red, const char *blue)
{
    const char *const urls[] = { red, blue };
    const struct sl_id *const ids[] = { &OBJECTS_FOLDER, &BLUE_FOLDER };

    folder_new(NULL, folder);
    os = *sl_os_real();
    plugged_begin(&os, folder);
    for (size_t i = 0; i < 2; i++) {
        struct sl_keeper *k = NULL;
        plugged_add(urls[i], "ext4");
        all[i] = (struct sl_keeper_info){ .id = *ids[i], .shard = (uint8_t)i };
        (void)snprintf(all[i].url, sizeof all[i].url, "%s", urls[i]);
        CHECK_EQ(fake_reach(&os, urls[i], ids[i], true, &k, NULL), SL_OK);
        sl_keeper_free(k);
    }
}

static struct sl_keeper_config way(size_t which)
{
    return (struct sl_keeper_config){ .os = &os,
                                      .url = all[which].url,
                                      .labels = all[which].labels,
                                      .folder = &all[which].id,
                                      .keepers = all,
                                      .keeper_count = 2 };
}

static sl_rc reach(size_t which, struct sl_keeper **ret, struct sl_err *err)
{
    struct sl_keeper_config at = way(which);

    return sl_keeper_open(&at, ret, err);
}

static void move(const char *from, const char *to)
{
    plugged_make(to);
    CHECK_EQ(rename(plugged_path(from), plugged_path(to)), 0);
}

static void copy(const char *from, const char *to)
{
    char command[FOLDER_TEXT * 3];

    plugged_make(to);
    (void)snprintf(command, sizeof command, "%s", plugged_path(from));
    pid_t pid = fork();
    int status = 0;
    if (pid == 0) {
        execlp("cp", "cp", "-a", "-T", "--", command, plugged_path(to), (char *)NULL);
        _exit(127);
    }
    CHECK(pid > 0 && waitpid(pid, &status, 0) == pid && status == 0);
}

/* Does an object that keeper `which` takes lie beneath `path`? */
static bool gives_to(size_t which, const char *path)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_object o = { SL_OBJECT_ENTRY, { 0x77, (uint8_t)which } };
    char id[SL_ID_TEXT], name[SL_OBJECT_TEXT], there[256];
    enum sl_proof proof = SL_PROOF_NONE;

    if (reach(which, &k, NULL) != SL_OK || object_put(k, &o, 0, NULL) != SL_OK ||
        object_prove(k, &o, 0, &proof, NULL) != SL_OK)
        return false;
    sl_id_text(&all[which].id, id);
    sl_object_name_text(&o, name);
    (void)snprintf(there, sizeof there, "%s/%s/%s", path, id, name);
    return access(plugged_path(there), F_OK) == 0;
}

static void disks__of_one_label_may_change_places(void)
{
    struct sl_keeper_location where;

    begin("/media/ana/DISK", "/media/ana/DISK1");
    move("/media/ana/DISK", "/media/ana/x");
    move("/media/ana/DISK1", "/media/ana/DISK");
    move("/media/ana/x", "/media/ana/DISK1");
    CHECK(gives_to(0, "/media/ana/DISK1"));
    CHECK(gives_to(1, "/media/ana/DISK"));
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_keeper_note note;
    CHECK_EQ(reach(0, &k, NULL), SL_OK);
    sl_keeper_get_location(k, &where);
    CHECK(where.found_in.inode != 0);
    CHECK_EQ(sl_keeper_get_status_note(k, &note, NULL), SL_OK);
    CHECK(strstr(note.text, "'/media/ana/DISK1'") != NULL);
    folder_remove(folder);
}

/* Where the disk begins in the path that was said, nobody knows. */
static void disks__are_found_under_another_name_and_on_another_machine(void)
{
    static const struct {
        const char *said, *plugged, *beneath;
    } rows[] = {
        { "/media/ana/RED", "/media/reza/RED", "" },
        { "/media/ana/RED/film", "/run/media/reza/RED1", "/film" },
        { "/media/ana/RED/film/one", "/mnt", "/film/one" },
        { "/srv/disks/red/film/", "/media/reza/MY DISK", "/film" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char now[128];
        begin("/media/ana/x", "/media/ana/BLUE");
        (void)snprintf(all[0].url, sizeof all[0].url, "%s", rows[i].said);
        (void)snprintf(now, sizeof now, "%s%s", rows[i].plugged, rows[i].beneath);
        move("/media/ana/x", now);
        plugged_none();
        CHECK(!gives_to(0, now));
        plugged_list(strchr(rows[i].plugged, ' ') != NULL ? "/media/reza/MY\\040DISK"
                                                          : rows[i].plugged,
                     "exfat");
        CHECK(gives_to(0, now));
        folder_remove(folder);
    }
}

static void disks__that_are_away_are_asked_for(void)
{
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };

    begin("/media/ana/RED", "/media/ana/BLUE");
    folder_remove(plugged_path("/media/ana/RED"));
    CHECK_EQ(reach(0, &k, &err), SL_E_RETRY);
    CHECK(strstr(err.text, "'/media/ana/RED' does not exist") != NULL);
    plugged_make("/media/ana/RED"); /* another disk of that label */
    CHECK_EQ(reach(0, &k, &err), SL_E_MISSING);
    CHECK(k == NULL);
    folder_remove(folder);
}

static void copies__are_both_named_and_given_nothing(void)
{
    struct sl_object o = { SL_OBJECT_ENTRY, { 1 } }, more = { SL_OBJECT_ENTRY, { 2 } };
    struct sl_keeper_permissions powers;
    struct sl_keeper_speed pace;
    enum sl_proof proof = SL_PROOF_NONE;
    struct sl_keeper *k = NULL;
    struct sl_keeper_note note;

    begin("/media/ana/RED", "/media/ana/BLUE");
    CHECK_EQ(reach(0, &k, NULL), SL_OK);
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    sl_keeper_free(k);
    copy("/media/ana/RED", "/media/ana/RED1");
    plugged_list("/media/ana/RED1", "ext4");
    plugged_list("/media/ana/BLUE", "ext4"); /* mounted twice is no copy */
    CHECK(gives_to(1, "/media/ana/BLUE"));
    CHECK_EQ(reach(0, &k, NULL), SL_OK);
    struct sl_err errs[4] = { 0 };
    CHECK_EQ(object_put(k, &more, 0, &errs[0]), SL_E_RETRY);
    CHECK_EQ(object_prove(k, &o, 0, &proof, &errs[1]), SL_E_RETRY);
    CHECK_EQ(sl_keeper_test_permissions(k, &powers, &errs[2]), SL_E_RETRY);
    CHECK_EQ(sl_keeper_measure_speed(k, &pace, &errs[3]), SL_E_RETRY);
    for (size_t i = 0; i < 4; i++)
        CHECK(strstr(errs[i].text, "'/media/ana/RED' and '/media/ana/RED1'") != NULL);
    CHECK_EQ(sl_keeper_get_status_note(k, &note, NULL), SL_OK);
    CHECK(strstr(note.text, "'/media/ana/RED', '/media/ana/RED1'") != NULL);
    CHECK_EQ(object_get(k, &o, 0), SL_OK); /* what is there can be read */
    sl_keeper_free(k);
    CHECK_EQ(folder_names(plugged_path("/media/ana/RED/" OBJECTS_FOLDER_TEXT "/s")), 1);
    CHECK_EQ(folder_names(plugged_path("/media/ana/RED1/" OBJECTS_FOLDER_TEXT "/s")), 1);
    folder_remove(plugged_path("/media/ana/RED")); /* one is taken out */
    CHECK(gives_to(0, "/media/ana/RED1"));
    folder_remove(folder);
}

static void choose__sets_the_other_copies_aside_and_loses_nothing(void)
{
    struct sl_object o = { SL_OBJECT_ENTRY, { 1 } };
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };
    unsigned others = 77;

    begin("/media/ana/RED", "/media/ana/BLUE");
    CHECK_EQ(reach(0, &k, NULL), SL_OK);
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    sl_keeper_free(k);
    copy("/media/ana/RED", "/media/ana/RED1");
    plugged_list("/media/ana/RED1", "ext4");
    struct sl_keeper_config at = way(0);
    CHECK_EQ(sl_keeper_rename_duplicate_folders(&at, "/media/ana/BLUE", &others, &err),
             SL_E_MISSING);
    CHECK_EQ(sl_keeper_rename_duplicate_folders(&at, "/media/ana/NONE", &others, &err),
             SL_E_MISSING);
    CHECK_EQ(others, 77);
    CHECK(!gives_to(0, "/media/ana/RED"));
    CHECK_EQ(sl_keeper_rename_duplicate_folders(&at, "/media/ana/RED1", &others, &err), SL_OK);
    CHECK_EQ(others, 1);
    CHECK(gives_to(0, "/media/ana/RED1"));
    CHECK_EQ(folder_names(plugged_path("/media/ana/RED/" OBJECTS_FOLDER_TEXT ".copy/s")), 1);
    CHECK_EQ(sl_keeper_rename_duplicate_folders(&at, "/media/ana/RED1", &others, &err), SL_OK);
    CHECK_EQ(others, 0);
    copy("/media/ana/RED1/" OBJECTS_FOLDER_TEXT, "/media/ana/RED/" OBJECTS_FOLDER_TEXT); /* again */
    CHECK_EQ(sl_keeper_rename_duplicate_folders(&at, "/media/ana/RED1", &others, &err), SL_OK);
    CHECK_EQ(folder_names(plugged_path("/media/ana/RED/" OBJECTS_FOLDER_TEXT ".copy2/s")),
             folder_names(plugged_path("/media/ana/RED1/" OBJECTS_FOLDER_TEXT "/s")));
    folder_remove(folder);
}

static void strangers__lead_nowhere(void)
{
    begin("/media/ana/RED/film", "/media/ana/BLUE");
    move("/media/ana/RED/film", "/home/film");
    CHECK_EQ(rmdir(plugged_path("/media/ana/RED")), 0);
    plugged_add("/media/ana/EVIL", "vfat");
    CHECK_EQ(symlink(plugged_path("/home/film"), plugged_path("/media/ana/EVIL/film")), 0);
    CHECK_EQ(symlink(plugged_path("/home/film/" OBJECTS_FOLDER_TEXT),
                     plugged_path("/media/ana/EVIL/" OBJECTS_FOLDER_TEXT)),
             0);
    CHECK(!gives_to(0, "/home/film"));
    folder_remove(folder);
}

/* Whoever only looks at the folder of a server that is away waits for it. */
static void servers__hold_up_no_other_keeper(void)
{
    begin("/media/ana/RED", "/mnt/nas");
    move("/media/ana/RED/" OBJECTS_FOLDER_TEXT, "/mnt/nas/" OBJECTS_FOLDER_TEXT);
    CHECK(gives_to(0, "/mnt/nas"));
    plugged_list("/mnt/nas", "nfs4");
    struct sl_keeper *k = NULL;
    plugged_none();
    plugged_list("/mnt/nas", "nfs4");
    CHECK_EQ(reach(0, &k, NULL), SL_E_MISSING);
    CHECK(gives_to(1, "/mnt/nas")); /* its own place is asked all the same */
    folder_remove(folder);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(disks__of_one_label_may_change_places),
        CASE(disks__are_found_under_another_name_and_on_another_machine),
        CASE(disks__that_are_away_are_asked_for),
        CASE(copies__are_both_named_and_given_nothing),
        CASE(choose__sets_the_other_copies_aside_and_loses_nothing),
        CASE(strangers__lead_nowhere),
        CASE(servers__hold_up_no_other_keeper),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
