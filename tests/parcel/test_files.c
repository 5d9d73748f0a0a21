/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and reads parcels with damage, full disks, failing reads and power cuts.
 */
#include "fake/machine.h"

#include "check.h"
#include "fake/folder.h"
#include "fake/windows.h"
#include "parcel/reader.h"
#include "parcel/writer.h"

#define NAME        "01020304-000002.bin"
#define OBJECTS     3u
#define ALL_OBJECTS 7u /* one bit for each */
#define SEEDS       3u

static const struct sl_parcel_head HEAD = {
    { { 1, 2, 3, 4 } }, .number = 2, .first = 1, .count = 3, .since = 1
};
static uint8_t content[SL_SHARD_BYTES];

struct test_folder {
    char path[FOLDER_TEXT];
    int fd;
};

static struct test_folder create_folder(void)
{
    struct test_folder folder;

    folder_new(NULL, folder.path);
    folder.fd = open(folder.path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return folder;
}

static void remove_folder(const struct test_folder *folder)
{
    CHECK_EQ(close(folder->fd), 0);
    folder_remove(folder->path);
}

/* An object's name begins with its number, and its content repeats that number plus one. */
static sl_rc add_object(struct sl_parcel_writer *writer, enum sl_object_kind kind, unsigned number,
                        struct sl_err *err)
{
    const struct sl_object object = { kind, { (uint8_t)number } };

    memset(content, (int)number + 1, sl_object_bytes(kind));
    return sl_parcel_writer_add_object(writer, &(struct sl_id){ { 9 } }, &object,
                                       (struct sl_view){ content, sl_object_bytes(kind) }, err);
}

static sl_rc write_parcel(const struct sl_os *os, int dir, struct sl_err *err)
{
    SL_AUTO_FREE(parcel_writer) *writer = NULL;

    SL_TRY(sl_parcel_writer_new(os, dir, &HEAD, OBJECTS, &writer, err));
    for (unsigned i = 0; i < OBJECTS; i++)
        SL_TRY(add_object(writer, SL_OBJECT_ENTRY, i, err));
    return sl_parcel_writer_finish(writer, NULL, err);
}

/* Returns a bit for the number of each object that comes back intact. */
static unsigned intact_objects(const struct sl_os *os, int dir, bool label_damaged)
{
    SL_AUTO_CLEAR(parcel_reader) reader = { 0 };
    unsigned found = 0;

    CHECK_EQ(sl_parcel_reader_open(os, dir, NAME, &reader, NULL), SL_OK);
    CHECK_EQ(reader.label_damaged, label_damaged);
    CHECK(label_damaged || memcmp(&reader.label.head, &HEAD, sizeof HEAD) == 0);
    for (size_t i = 0; i < reader.label.object_count; i++) {
        const struct sl_object *object = &reader.label.objects[i].object;
        if (sl_parcel_reader_read_object(&reader, i, content, NULL) != SL_OK)
            continue;
        const bool intact = content[0] == object->name[0] + 1 &&
                            memcmp(content, content + 1, sl_object_bytes(object->kind) - 1) == 0;
        CHECK_EQ(sl_parcel_reader_object_hash_matches(&reader, i, content),
                 intact && !label_damaged);
        CHECK(i < reader.whole_count);
        found |= (unsigned)intact << object->name[0];
    }
    return found;
}

static off_t header_offset(size_t index)
{
    return (off_t)(sl_parcel_label_bytes(OBJECTS) + index * (SL_TAR_BLOCK + SL_STORED_ENTRY_BYTES));
}

/* PARCEL-7 */
static void reader__gives_the_objects_that_damage_has_spared(void)
{
    const off_t end = header_offset(OBJECTS);
    const struct {
        off_t changed[2], size; /* an offset of 0 means no change */
        bool label_damaged;
        unsigned intact;
    } rows[] = {
        { { 0 }, end, false, ALL_OBJECTS },
        { { 0 }, end - 1, false, 3 },
        { { 0 }, header_offset(1) + 100, false, 1 },
        { { 0 }, 600, true, 0 },
        { { header_offset(1) + 130 }, end, false, 5 },
        { { header_offset(0) + 9000 }, end, false, 6 },
        { { 3 }, end, true, ALL_OBJECTS },
        { { 515 }, end, true, ALL_OBJECTS },
        { { 700, header_offset(0) }, end - 1, true, 2 },
    };
    const struct test_folder folder = create_folder();

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        CHECK_EQ(write_parcel(sl_os_real(), folder.fd, NULL), SL_OK);
        SL_AUTO_FD file = { sl_os_real(), openat(folder.fd, NAME, O_WRONLY | O_CLOEXEC) };
        for (size_t j = 0; j < 2 && rows[i].changed[j] != 0; j++)
            CHECK_EQ(pwrite(file.fd, "!", 1, rows[i].changed[j]), 1);
        CHECK_EQ(ftruncate(file.fd, rows[i].size), 0);
        CHECK_EQ(intact_objects(sl_os_real(), folder.fd, rows[i].label_damaged), rows[i].intact);
    }
    remove_folder(&folder);
}

static void reader__ignores_links_pipes_and_folders(void)
{
    static const char *const names[] = { "link", "pipe", "." };
    const struct test_folder folder = create_folder();

    CHECK_EQ(write_parcel(sl_os_real(), folder.fd, NULL), SL_OK);
    CHECK_EQ(symlinkat(NAME, folder.fd, "link"), 0);
    CHECK_EQ(mkfifoat(folder.fd, "pipe", 0600), 0);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        SL_AUTO_CLEAR(parcel_reader) reader = { 0 };
        CHECK_EQ(sl_parcel_reader_open(sl_os_real(), folder.fd, names[i], &reader, NULL), SL_OK);
        CHECK_EQ(reader.type, SL_PARCEL_FILE_OTHER);
    }
    remove_folder(&folder);
}

static void reader__does_not_report_a_failed_read_as_damage(void)
{
    const struct test_folder folder = create_folder();
    static struct os_fault fault;
    uint64_t at = 0;

    CHECK_EQ(write_parcel(sl_os_real(), folder.fd, NULL), SL_OK);
    do {
        SL_AUTO_CLEAR(parcel_reader) reader = { 0 };
        os_fault_start(&fault, FAULT_ALL & ~FAULT_BIT(CALL_CLOSE), FAULT_ERRNO, ++at, EACCES);
        sl_rc rc = sl_parcel_reader_open(&fault.os, folder.fd, NAME, &reader, NULL);
        if (rc == SL_OK)
            rc = sl_parcel_reader_read_object(&reader, 0, content, NULL);
        CHECK_EQ(rc, os_fault_hit(&fault) ? SL_E_SYSTEM : SL_OK);
    } while (os_fault_hit(&fault));
    remove_folder(&folder);
}

static void writer__leaves_nothing_of_a_dropped_object(void)
{
    const struct test_folder folder = create_folder();
    SL_AUTO_FREE(parcel_writer) *writer = NULL;
    uint64_t bytes = 0;
    struct stat st;

    CHECK_EQ(sl_parcel_writer_new(sl_os_real(), folder.fd, &HEAD, OBJECTS, &writer, NULL), SL_OK);
    for (unsigned i = 0; i <= OBJECTS; i++)
        CHECK_EQ(add_object(writer, SL_OBJECT_SHARD, i, NULL), i < OBJECTS ? SL_OK : SL_E_USAGE);
    sl_parcel_writer_drop_last_objects(writer, 2);
    CHECK_EQ(add_object(writer, SL_OBJECT_ENTRY, 3, NULL), SL_OK);
    CHECK_EQ(sl_parcel_writer_finish(writer, &bytes, NULL), SL_OK);
    CHECK(fstatat(folder.fd, NAME, &st, 0) == 0 && (uint64_t)st.st_size == bytes);
    CHECK_EQ(intact_objects(sl_os_real(), folder.fd, false), 1u << 0 | 1u << 3);
    remove_folder(&folder);
}

static void writer__keeps_the_earlier_parcel_when_the_disk_is_full(void)
{
    const struct test_folder folder = create_folder();
    static struct os_fault fault;
    uint64_t at = 0;

    CHECK_EQ(write_parcel(sl_os_real(), folder.fd, NULL), SL_OK);
    do {
        struct sl_err err = { 0 };
        os_fault_start(&fault, FAULT_WRITES & ~FAULT_BIT(CALL_UNLINKAT), FAULT_ERRNO, ++at, ENOSPC);
        const sl_rc rc = write_parcel(&fault.os, folder.fd, &err);
        CHECK_EQ(rc, os_fault_hit(&fault) ? SL_E_SYSTEM : SL_OK);
        CHECK(rc == SL_OK || strcmp(err.kind, SL_PARCEL_DISK_FULL) == 0);
        CHECK_EQ(folder_names(folder.path), 1);
        CHECK_EQ(intact_objects(sl_os_real(), folder.fd, false), ALL_OBJECTS);
    } while (os_fault_hit(&fault));
    remove_folder(&folder);
}

static uint64_t fatal_call;

static int die_at_fatal_call(struct machine *m, struct disk *, enum fault_call)
{
    m->dead |= m->calls == fatal_call;
    return 0;
}

/* Returns whether the writer finished before the power cut. */
static bool write_until_power_cut(uint64_t seed, uint64_t calls, bool on_windows)
{
    struct machine m;
    struct stat st;

    machine_start(&m, seed);
    (void)machine_disk(&m, "/disk", "sda");
    windows_boot(&m, on_windows);
    int dir = m.os.open(m.os.self, SL_OS_CWD, "/disk", O_RDONLY | O_DIRECTORY, 0, 0);
    fatal_call = m.calls + calls;
    m.trouble = die_at_fatal_call;
    const bool finished = write_parcel(&m.os, dir, NULL) == SL_OK;
    (void)m.os.close(m.os.self, dir);
    m.trouble = NULL;
    machine_boot(&m, true);

    dir = m.os.open(m.os.self, SL_OS_CWD, "/disk", O_RDONLY | O_DIRECTORY, 0, 0);
    if (finished || m.os.fstatat(m.os.self, dir, NAME, &st) == 0)
        CHECK_EQ(intact_objects(&m.os, dir, false), ALL_OBJECTS);
    CHECK_EQ(write_parcel(&m.os, dir, NULL), SL_OK);
    (void)m.os.close(m.os.self, dir);
    machine_end(&m);
    return finished;
}

/* PARCEL-3 */
static void writer__leaves_a_whole_parcel_or_none_after_a_power_cut(void)
{
    const uint64_t seed = check_seed(1);

    for (unsigned round = 0; round < 2 * SEEDS; round++) {
        uint64_t calls = 1;
        while (calls < 100 && !write_until_power_cut(seed + round, calls, round >= SEEDS))
            calls++;
        CHECK(calls > 10 && calls < 100);
    }
}

static void remove_unfinished__removes_only_temporary_files_of_its_series(void)
{
    static const char *const names[] = {
        "01020304-000007.tmp", "01020304-000007.tmp.1.crswap", NAME,
        "01020305-000007.tmp", "01020304-000007.tmp.txt",      "notes.tmp",
    };
    const struct test_folder folder = create_folder();

    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        CHECK_EQ(folder_write(folder_path(folder.path, names[i]), "x", 1), 0);
    sl_parcel_remove_unfinished(sl_os_real(), folder.fd, &HEAD.series);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        CHECK_EQ(faccessat(folder.fd, names[i], F_OK, 0) == 0, i >= 2);
    remove_folder(&folder);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(reader__gives_the_objects_that_damage_has_spared),
        CASE(reader__ignores_links_pipes_and_folders),
        CASE(reader__does_not_report_a_failed_read_as_damage),
        CASE(writer__leaves_nothing_of_a_dropped_object),
        CASE(writer__keeps_the_earlier_parcel_when_the_disk_is_full),
        CASE(writer__leaves_a_whole_parcel_or_none_after_a_power_cut),
        CASE(remove_unfinished__removes_only_temporary_files_of_its_series),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
