/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a shelf promises to its writers: once, whole, durable, and alone beneath its folder.
 */
#include "durable/fixture.h"

#include <pthread.h>
#include <sys/file.h>

#include "check.h"

static const struct sl_view ABC[] = { { (const uint8_t *)"a", 1 },
                                      { (const uint8_t *)"", 0 },
                                      { (const uint8_t *)"bc", 2 } };

static void put__writes_the_pieces_end_to_end_in_private_folders(void)
{
    struct a_filestore a = filestore_set_up();
    struct stat st;

    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/ab/abcd", ABC, 3, NULL), SL_OK);
    CHECK(file_is(a.folder, "f/ab/abcd", "abc"));
    CHECK_EQ(stat(folder_path(a.folder, "f/ab"), &st), 0);
    CHECK_EQ(st.st_mode & 07777, 0700);
    CHECK_EQ(stat(folder_path(a.folder, "f/ab/abcd"), &st), 0);
    CHECK_EQ(st.st_mode & 07777, 0600);
    CHECK_EQ(folder_names(folder_path(a.folder, "t")), 0);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "top", ABC, 3, NULL), SL_OK);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "empty", NULL, 0, NULL), SL_OK);
    CHECK(file_is(a.folder, "empty", ""));
    filestore_take_down(&a);
}

static void put__accepts_the_same_bytes_again_and_refuses_others(void)
{
    struct a_filestore a = filestore_set_up();
    struct sl_err err = { 0 };
    struct sl_view same = text_view("abc"), other = text_view("abd"), longer = text_view("abcd");

    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/x", ABC, 3, NULL), SL_OK);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/x", &same, 1, NULL), SL_OK);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/x", &other, 1, &err), SL_E_REFUSED);
    CHECK(strstr(err.text, "'f/x' already exists with different content") != NULL);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/x", &longer, 1, NULL), SL_E_REFUSED);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/x", ABC, 1, NULL), SL_E_REFUSED);
    CHECK(file_is(a.folder, "f/x", "abc"));
    filestore_take_down(&a);
}

static void put__follows_no_link_that_was_planted(void)
{
    struct a_filestore a = filestore_set_up();
    char away[FOLDER_TEXT];

    folder_new(NULL, away);
    CHECK_EQ(symlink(away, folder_path(a.folder, "f")), 0);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/ab/abcd", ABC, 3, NULL), SL_E_REFUSED);
    CHECK_EQ(mkdir(folder_path(a.folder, "s"), 0700), 0);
    CHECK_EQ(symlink(away, folder_path(a.folder, "s/ab")), 0);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "s/ab/abcd", ABC, 3, NULL), SL_E_REFUSED);
    CHECK_EQ(symlink(folder_path(away, "file"), folder_path(a.folder, "s/leaf")), 0);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "s/leaf", ABC, 3, NULL), SL_E_REFUSED);
    CHECK_EQ(folder_names(away), 0);
    filestore_take_down(&a);
    folder_remove(away);
}

static void put__refuses_a_linked_folder_for_temporary_names(void)
{
    struct a_filestore a = filestore_set_up();
    char away[FOLDER_TEXT];

    folder_new(NULL, away);
    CHECK_EQ(symlink(away, folder_path(a.folder, "t")), 0);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/x", ABC, 3, NULL), SL_E_REFUSED);
    CHECK_EQ(folder_names(away), 0);
    filestore_take_down(&a);
    folder_remove(away);
}

/* A shelf in a's folder whose calls stand in the log of f; the caller frees it. */
static struct sl_filestore *logged_shelf(const struct a_filestore *a, struct os_fault *f)
{
    os_fault_start(f, 0, FAULT_ERRNO, 0, 0);
    return filestore_in(&f->os, a->folder);
}

static unsigned count_calls(const struct os_fault *f, enum fault_call call, uint64_t from,
                            uint64_t until)
{
    unsigned count = 0;

    for (uint64_t i = from; i < until; i++)
        count += f->log[i].call == call;
    return count;
}

/* Where in the log does `call` on `fd` stand, from `from` on? */
static uint64_t find_call(const struct os_fault *f, enum fault_call call, uint64_t from)
{
    while (from < atomic_load(&f->logged) && f->log[from].call != call)
        from++;
    return from;
}

static void put__syncs_file_then_names_it_then_syncs_its_folder(void)
{
    struct a_filestore a = filestore_set_up();
    struct os_fault f;

    struct sl_filestore *s = logged_shelf(&a, &f);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/first", ABC, 3, NULL), SL_OK);
    atomic_store(&f.logged, 0);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/second", ABC, 3, NULL), SL_OK);
    uint64_t end = atomic_load(&f.logged);
    uint64_t written = find_call(&f, CALL_PWRITEV, 0);
    uint64_t synced = find_call(&f, CALL_FSYNC, written);
    uint64_t named = find_call(&f, CALL_RENAMEAT, synced);
    uint64_t folder = find_call(&f, CALL_FSYNC, named);
    CHECK(written < synced && synced < named && named < folder && folder < end);
    CHECK_EQ(f.log[synced].fd, f.log[written].fd);
    CHECK_EQ(f.log[folder].fd, f.log[named].fd);
    sl_filestore_free(s);
    filestore_take_down(&a);
}

static void put__syncs_again_what_stood_there_already(void)
{
    struct a_filestore a = filestore_set_up();
    struct os_fault f;

    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/x", ABC, 3, NULL), SL_OK);
    os_fault_start(&f, FAULT_BIT(CALL_FSYNC), FAULT_ERRNO, 0, EIO);
    struct sl_filestore *s = filestore_in(&f.os, a.folder);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/x", ABC, 3, NULL), SL_OK);
    CHECK_EQ(find_call(&f, CALL_PWRITEV, 0), atomic_load(&f.logged));
    CHECK_EQ(atomic_load(&f.calls), 3); /* what leads to it, itself, its folder */
    for (unsigned i = 1; i <= 2; i++) { /* the folder that leads to it is remembered */
        f.at = atomic_load(&f.calls) + i;
        CHECK_EQ(sl_filestore_put_if_absent(s, "f/x", ABC, 3, NULL), SL_E_SYSTEM);
    }
    sl_filestore_free(s);
    filestore_take_down(&a);
}

static struct {
    char path[FOLDER_TEXT * 2];
    const char *text;
} faster;

/* Another writer comes between our look and our rename. */
static int late_renameat(void *self, int from_dir, const char *from, int to_dir, const char *to,
                         bool replace)
{
    CHECK_EQ(folder_write(faster.path, faster.text, strlen(faster.text)), 0);
    return sl_os_real()->renameat(self, from_dir, from, to_dir, to, replace);
}

static void put__replaces_nothing_that_a_faster_writer_put_there(void)
{
    static const struct {
        const char *text;
        sl_rc rc;
    } others[] = { { "abc", SL_OK }, { "abd", SL_E_REFUSED }, { "", SL_E_REFUSED } };

    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        struct a_filestore a = filestore_set_up();
        struct sl_os late = *sl_os_real();
        late.renameat = late_renameat;
        faster.text = others[i].text;
        (void)snprintf(faster.path, sizeof faster.path, "%s/f/x", a.folder);
        struct sl_filestore *s = filestore_in(&late, a.folder);
        CHECK_EQ(sl_filestore_put_if_absent(s, "f/x", ABC, 3, NULL), others[i].rc);
        CHECK(file_is(a.folder, "f/x", others[i].text));
        CHECK_EQ(folder_names(folder_path(a.folder, "t")), 0);
        sl_filestore_free(s);
        filestore_take_down(&a);
    }
}

static void put__follows_no_link_planted_after_it_knew_the_folder(void)
{
    struct a_filestore a = filestore_set_up();
    char away[FOLDER_TEXT];

    folder_new(NULL, away);
    CHECK_EQ(mkdir(folder_path(away, "ab"), 0700), 0);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/ab/x", ABC, 3, NULL), SL_OK);
    CHECK_EQ(rename(folder_path(a.folder, "f"), folder_path(a.folder, "g")), 0);
    CHECK_EQ(symlink(away, folder_path(a.folder, "f")), 0);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/ab/y", ABC, 3, NULL), SL_E_REFUSED);
    CHECK_EQ(folder_names(folder_path(away, "ab")), 0);
    filestore_take_down(&a);
    folder_remove(away);
}

static void put__makes_new_folders_durable_before_it_names_the_file(void)
{
    struct a_filestore a = filestore_set_up();
    struct os_fault f;

    struct sl_filestore *s = logged_shelf(&a, &f);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/ab/x", ABC, 3, NULL), SL_OK);
    uint64_t written = find_call(&f, CALL_PWRITEV, 0);
    CHECK_EQ(count_calls(&f, CALL_MKDIRAT, 0, written), 3); /* f, ab, t */
    CHECK_EQ(count_calls(&f, CALL_FSYNC, 0, written), 2);
    sl_filestore_free(s);
    filestore_take_down(&a);
}

static void put__makes_a_folder_again_that_somebody_removed(void)
{
    struct a_filestore a = filestore_set_up();

    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/ab/x", ABC, 3, NULL), SL_OK);
    CHECK_EQ(unlink(folder_path(a.folder, "f/ab/x")), 0);
    CHECK_EQ(rmdir(folder_path(a.folder, "f/ab")), 0);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/ab/x", ABC, 3, NULL), SL_OK);
    CHECK(file_is(a.folder, "f/ab/x", "abc"));
    filestore_take_down(&a);
}

/* Only the renames without replacing fail: FUSE, NFS. */
static void put__links_where_the_rename_is_not_offered(void)
{
    struct a_filestore a = filestore_set_up();
    struct os_fault f;
    struct sl_view other = text_view("abd");

    os_fault_start(&f, FAULT_BIT(CALL_RENAMEAT), FAULT_EVER, 1, EINVAL);
    struct sl_filestore *s = filestore_in(&f.os, a.folder);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/x", ABC, 3, NULL), SL_OK);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/x", &other, 1, NULL), SL_E_REFUSED);
    CHECK(file_is(a.folder, "f/x", "abc"));
    CHECK_EQ(folder_names(folder_path(a.folder, "t")), 0);
    sl_filestore_free(s);
    filestore_take_down(&a);
}

static void put__says_so_where_neither_link_nor_rename_is_offered(void)
{
    struct a_filestore a = filestore_set_up();
    struct os_fault f;
    struct sl_err err = { 0 };

    os_fault_start(&f, FAULT_BIT(CALL_RENAMEAT) | FAULT_BIT(CALL_LINKAT), FAULT_EVER, 1, EINVAL);
    struct sl_filestore *s = filestore_in(&f.os, a.folder);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/x", ABC, 3, &err), SL_E_SYSTEM);
    CHECK(strstr(err.text, "it has no hard links, and cannot rename") != NULL);
    CHECK_EQ(folder_names(folder_path(a.folder, "t")), 0);
    CHECK_EQ(folder_names(folder_path(a.folder, "f")), 0);
    sl_filestore_free(s);
    filestore_take_down(&a);
}

static void put__empties_what_dead_writers_left_and_nothing_else(void)
{
    struct a_filestore a = filestore_set_up();
    static const char DEAD[] = "t/00112233445566778899aabbccddeeff";
    static const char LIVE[] = "t/ffeeddccbbaa99887766554433221100";

    CHECK_EQ(mkdir(folder_path(a.folder, "t"), 0700), 0);
    CHECK_EQ(folder_write(folder_path(a.folder, DEAD), "x", 1), 0);
    CHECK_EQ(folder_write(folder_path(a.folder, LIVE), "x", 1), 0);
    CHECK_EQ(folder_write(folder_path(a.folder, "t/holiday.jpg"), "x", 1), 0);
    int live = open(folder_path(a.folder, LIVE), O_RDWR | O_CLOEXEC);
    CHECK_EQ(flock(live, LOCK_EX), 0);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/x", ABC, 3, NULL), SL_OK);
    CHECK_EQ(access(folder_path(a.folder, DEAD), F_OK), -1);
    CHECK_EQ(access(folder_path(a.folder, LIVE), F_OK), 0);
    CHECK_EQ(access(folder_path(a.folder, "t/holiday.jpg"), F_OK), 0);
    (void)close(live);
    filestore_take_down(&a);
}

#define LEFTOVER "t/00112233445566778899aabbccddeeff"

static char leftover[FOLDER_TEXT];
static int other_cleaner = -1;

static int mkdir_after_cleanup(void *self, int dir, const char *path, mode_t mode)
{
    CHECK_EQ(access(leftover, F_OK), -1);
    CHECK_EQ(other_cleaner, -1);
    return sl_os_real()->mkdirat(self, dir, path, mode);
}

static int exfat_space(void *, int, struct sl_os_space *ret)
{
    *ret = (struct sl_os_space){ .cluster_bytes = 128u << 10 };
    return 0;
}

static void let_other_cleaner_finish(void *, unsigned)
{
    (void)close(other_cleaner);
    other_cleaner = -1;
}

static void folders__are_created_only_after_leftovers_are_gone(void)
{
    enum { PUT, SUBFOLDERS, NESTED, SECOND_WRITER, WAYS };

    for (int way = PUT; way < WAYS; way++) {
        struct a_filestore a = filestore_set_up();
        struct sl_os os = *sl_os_real();
        os.mkdirat = mkdir_after_cleanup;
        os.space = way >= NESTED ? exfat_space : os.space;
        os.sleep_ms = let_other_cleaner_finish;
        CHECK_EQ(sl_filestore_make_folder(a.filestore, way == NESTED ? "a/b/t" : "t", NULL), SL_OK);
        (void)snprintf(leftover, sizeof leftover, "%s",
                       folder_path(a.folder, way == NESTED ? "a/b/" LEFTOVER : LEFTOVER));
        CHECK_EQ(folder_write(leftover, "x", 1), 0);
        if (way == SECOND_WRITER) {
            other_cleaner = open(folder_path(a.folder, "t"), O_RDONLY | O_CLOEXEC);
            CHECK_EQ(flock(other_cleaner, LOCK_EX), 0);
        }
        struct sl_filestore *s = filestore_in(&os, a.folder);
        sl_filestore_set_nested_depth(s, 2);
        CHECK_EQ(way == SUBFOLDERS
                     ? sl_filestore_make_subfolders(s, "f", (const char *[]){ "ab" }, 1, NULL)
                     : sl_filestore_put_if_absent(s, "f/ab/x", ABC, 3, NULL),
                 SL_OK);
        sl_filestore_free(s);
        filestore_take_down(&a);
    }
}

static void put__removes_what_a_closed_browser_tab_left(void)
{
    static const struct {
        const char *name;
        bool stays;
    } files[] = {
        { "t/ffeeddccbbaa99887766554433221100", true }, /* locked below */
        { "t/ffeeddccbbaa99887766554433221100.crswap", true },
        { "t/00112233445566778899aabbccddeeff", false },
        { "t/00112233445566778899aabbccddeeff.crswap", false },
        { "t/0123456789abcdef0123456789abcdef.1.crswap", false },
        { "t/holiday.crswap", true },
    };
    struct a_filestore a = filestore_set_up();

    CHECK_EQ(mkdir(folder_path(a.folder, "t"), 0700), 0);
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        CHECK_EQ(folder_write(folder_path(a.folder, files[i].name), "x", 1), 0);
    int live = open(folder_path(a.folder, files[0].name), O_RDWR | O_CLOEXEC);
    CHECK_EQ(flock(live, LOCK_EX), 0);
    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/x", ABC, 3, NULL), SL_OK);
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        CHECK_EQ(access(folder_path(a.folder, files[i].name), F_OK) == 0, files[i].stays);
    (void)close(live);
    filestore_take_down(&a);
}

#define WRITERS      4u
#define WRITER_FILES 100u

struct writer {
    const char *folder;
    unsigned number, bad;
};

/* Each file through a new handle, which empties t/ again; names are shared by all writers. */
static void *write_many(void *arg)
{
    struct writer *w = arg;

    for (unsigned i = 0; i < WRITER_FILES; i++) {
        char path[32], own[32];
        (void)snprintf(path, sizeof path, "f/%02x/shared%u", i % 7, i);
        (void)snprintf(own, sizeof own, "s/%02x/own%u-%u", i % 5, w->number, i);
        struct sl_filestore *s = filestore_in(sl_os_real(), w->folder);
        w->bad += sl_filestore_put_if_absent(s, path, ABC, 3, NULL) != SL_OK;
        w->bad += sl_filestore_put_if_absent(s, own, ABC, 3, NULL) != SL_OK;
        sl_filestore_free(s);
    }
    return NULL;
}

static void put__serves_writers_at_once_while_each_empties_the_temporary_folder(void)
{
    struct a_filestore a = filestore_set_up();
    struct writer w[WRITERS];
    pthread_t threads[WRITERS];

    for (unsigned i = 0; i < WRITERS; i++) {
        w[i] = (struct writer){ .folder = a.folder, .number = i };
        CHECK_EQ(pthread_create(&threads[i], NULL, write_many, &w[i]), 0);
    }
    for (unsigned i = 0; i < WRITERS; i++) {
        (void)pthread_join(threads[i], NULL);
        CHECK_EQ(w[i].bad, 0);
    }
    for (unsigned i = 0; i < WRITER_FILES; i++) {
        char path[32];
        (void)snprintf(path, sizeof path, "f/%02x/shared%u", i % 7, i);
        CHECK(file_is(a.folder, path, "abc"));
    }
    CHECK_EQ(folder_names(folder_path(a.folder, "t")), 0);
    filestore_take_down(&a);
}

static void replace__changes_the_whole_file_in_one_step(void)
{
    struct a_filestore a = filestore_set_up();
    struct sl_view old = text_view("the old state, longer"), new = text_view("new");

    CHECK_EQ(sl_filestore_replace(a.filestore, "state", &old, 1, NULL), SL_OK);
    CHECK(file_is(a.folder, "state", "the old state, longer"));
    CHECK_EQ(sl_filestore_replace(a.filestore, "state", &new, 1, NULL), SL_OK);
    CHECK(file_is(a.folder, "state", "new"));
    CHECK_EQ(mkdir(folder_path(a.folder, "folder"), 0700), 0);
    CHECK_EQ(sl_filestore_replace(a.filestore, "folder", &new, 1, NULL), SL_E_SYSTEM);
    CHECK_EQ(folder_names(folder_path(a.folder, "t")), 0);
    filestore_take_down(&a);
}

static void remove__takes_the_file_away_and_misses_it_afterwards(void)
{
    struct a_filestore a = filestore_set_up();

    CHECK_EQ(sl_filestore_put_if_absent(a.filestore, "f/x", ABC, 3, NULL), SL_OK);
    CHECK_EQ(sl_filestore_remove(a.filestore, "f/x", NULL), SL_OK);
    CHECK_EQ(access(folder_path(a.folder, "f/x"), F_OK), -1);
    CHECK_EQ(sl_filestore_remove(a.filestore, "f/x", NULL), SL_E_MISSING);
    CHECK_EQ(sl_filestore_remove(a.filestore, "none/x", NULL), SL_E_MISSING);
    CHECK_EQ(sl_filestore_remove_without_sync(a.filestore, "f/x", NULL), SL_E_MISSING);
    filestore_take_down(&a);
}

static void make_folder__makes_all_that_leads_to_it(void)
{
    struct a_filestore a = filestore_set_up();

    CHECK_EQ(sl_filestore_make_folder(a.filestore, "spool/one/two", NULL), SL_OK);
    CHECK_EQ(sl_filestore_make_folder(a.filestore, "spool/one/two", NULL), SL_OK);
    CHECK_EQ(folder_names(folder_path(a.folder, "spool/one/two")), 0);
    CHECK_EQ(folder_write(folder_path(a.folder, "file"), "x", 1), 0);
    CHECK_EQ(sl_filestore_make_folder(a.filestore, "file/below", NULL), SL_E_REFUSED);
    filestore_take_down(&a);
}

#define FAN 256u

static sl_rc make_fan(struct sl_filestore *s, const char *path)
{
    const char *names[FAN];
    char text[FAN][3];

    for (unsigned i = 0; i < FAN; i++) {
        (void)snprintf(text[i], sizeof text[i], "%02x", i);
        names[i] = text[i];
    }
    return sl_filestore_make_subfolders(s, path, names, FAN, NULL);
}

/* One by one they would take a sync each. */
static void make_folders__makes_256_folders_durable_with_one_sync(void)
{
    struct a_filestore a = filestore_set_up();
    struct os_fault f;

    struct sl_filestore *s = logged_shelf(&a, &f);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/ab/x", ABC, 3, NULL), SL_OK);
    uint64_t before = atomic_load(&f.logged);
    CHECK_EQ(make_fan(s, "f"), SL_OK);
    CHECK_EQ(folder_names(folder_path(a.folder, "f")), 256);
    uint64_t fanned = atomic_load(&f.logged);
    CHECK_EQ(count_calls(&f, CALL_MKDIRAT, before, fanned), 256); /* f is known to be there */
    CHECK_EQ(count_calls(&f, CALL_FSYNC, before, fanned), 1);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/00/x", ABC, 3, NULL), SL_OK);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/ff/x", ABC, 3, NULL), SL_OK);
    uint64_t end = atomic_load(&f.logged);
    CHECK_EQ(count_calls(&f, CALL_MKDIRAT, fanned, end), 0);
    CHECK_EQ(count_calls(&f, CALL_FSYNC, fanned, end), 4); /* of each the file and its folder */
    sl_filestore_free(s);
    CHECK_EQ(folder_write(folder_path(a.folder, "file"), "x", 1), 0);
    CHECK_EQ(make_fan(a.filestore, "file"), SL_E_REFUSED);
    filestore_take_down(&a);
}

/* What was not synced is not taken for durable. */
static void make_folders__remembers_nothing_when_its_sync_fails(void)
{
    struct a_filestore a = filestore_set_up();
    struct os_fault f;

    os_fault_start(&f, FAULT_BIT(CALL_FSYNC), FAULT_ERRNO, 2, EIO); /* the first is for "f" */
    struct sl_filestore *s = filestore_in(&f.os, a.folder);
    CHECK_EQ(make_fan(s, "f"), SL_E_SYSTEM);
    uint64_t failed = atomic_load(&f.logged);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/00/x", ABC, 3, NULL), SL_OK);
    CHECK_EQ(count_calls(&f, CALL_FSYNC, failed, atomic_load(&f.logged)), 3); /* with f's own */
    sl_filestore_free(s);
    filestore_take_down(&a);
}

/* Whoever made them may not have come to sync what holds them; once is enough for all. */
static void folders__that_stood_are_made_durable_by_one_sync_of_each_above(void)
{
    struct a_filestore a = filestore_set_up();
    struct os_fault f;
    char path[] = "one/two/00/x";

    CHECK_EQ(sl_filestore_make_folder(a.filestore, "one/two", NULL), SL_OK);
    for (unsigned i = 0; i < 8; i++) {
        (void)snprintf(path, sizeof path, "one/two/%02x", i);
        CHECK_EQ(mkdir(folder_path(a.folder, path), 0700), 0);
    }
    struct sl_filestore *s = logged_shelf(&a, &f);
    for (unsigned i = 0; i < 8; i++) {
        (void)snprintf(path, sizeof path, "one/two/%02x/x", i);
        CHECK_EQ(sl_filestore_put_if_absent(s, path, ABC, 3, NULL), SL_OK);
    }
    CHECK_EQ(count_calls(&f, CALL_FSYNC, 0, atomic_load(&f.logged)), 3 + 8 * 2);
    uint64_t before = atomic_load(&f.logged);
    CHECK_EQ(mkdir(folder_path(a.folder, "one/two/ff"), 0700), 0); /* after that sync */
    CHECK_EQ(sl_filestore_put_if_absent(s, "one/two/ff/x", ABC, 3, NULL), SL_OK);
    CHECK_EQ(count_calls(&f, CALL_FSYNC, before, atomic_load(&f.logged)), 3);
    sl_filestore_free(s);
    filestore_take_down(&a);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(put__writes_the_pieces_end_to_end_in_private_folders),
        CASE(put__accepts_the_same_bytes_again_and_refuses_others),
        CASE(put__follows_no_link_that_was_planted),
        CASE(put__refuses_a_linked_folder_for_temporary_names),
        CASE(put__syncs_file_then_names_it_then_syncs_its_folder),
        CASE(put__syncs_again_what_stood_there_already),
        CASE(put__replaces_nothing_that_a_faster_writer_put_there),
        CASE(put__follows_no_link_planted_after_it_knew_the_folder),
        CASE(put__makes_new_folders_durable_before_it_names_the_file),
        CASE(put__makes_a_folder_again_that_somebody_removed),
        CASE(put__links_where_the_rename_is_not_offered),
        CASE(put__says_so_where_neither_link_nor_rename_is_offered),
        CASE(put__empties_what_dead_writers_left_and_nothing_else),
        CASE(folders__are_created_only_after_leftovers_are_gone),
        CASE(put__removes_what_a_closed_browser_tab_left),
        CASE(put__serves_writers_at_once_while_each_empties_the_temporary_folder),
        CASE(replace__changes_the_whole_file_in_one_step),
        CASE(remove__takes_the_file_away_and_misses_it_afterwards),
        CASE(make_folder__makes_all_that_leads_to_it),
        CASE(make_folders__makes_256_folders_durable_with_one_sync),
        CASE(make_folders__remembers_nothing_when_its_sync_fails),
        CASE(folders__that_stood_are_made_durable_by_one_sync_of_each_above),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
