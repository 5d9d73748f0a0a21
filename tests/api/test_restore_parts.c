/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls of several parts, and files that a part's end cuts. Parts come back together where they
 * can, and nothing is taken then that one after the other would refuse.
 */
#include "api/hostile_author.h"
#include "api/restore_fixture.h"

static void cut_line(struct hostile *h, const uint8_t *all, size_t size, size_t from, size_t until,
                     uint64_t pack, uint64_t offset)
{
    hostile_text(h, "{\"path\":\"cut\",\"type\":\"file\"," HOSTILE_META ",\"size\":%zu", size);
    if (from > 0)
        hostile_text(h, ",\"from\":%zu", from);
    if (until < size)
        hostile_text(h, ",\"until\":%zu,\"sha256_before\":\"%s\"", until, hostile_hash(all, until));
    else
        hostile_text(h, ",\"sha256\":\"%s\"," HOSTILE_XXH, hostile_hash(all, size));
    hostile_text(h, ",\"extents\":[");
    if (until > from)
        hostile_text(h, "[%ju,%ju,%zu]", (uintmax_t)pack, (uintmax_t)offset, until - from);
    hostile_text(h, "]}\n");
}

/* Four parts; the first and the third hold no byte of the file. */
static void restore__joins_a_file_cut_at_every_place(void)
{
    struct world w;
    struct hostile h;
    size_t size = 3000000;
    uint8_t *bytes = out_bytes(size, 2);

    world_new(&w, 2, 1);
    hostile_begin(&h, &w, 0);
    cut_line(&h, bytes, size, 0, 0, 0, 0);
    hostile_part(&h, "CUT", 0, false, false);
    hostile_pack(&h, bytes, 1000001);
    cut_line(&h, bytes, size, 0, 1000001, 0, 0);
    hostile_part(&h, "CUT", 1, false, false);
    cut_line(&h, bytes, size, 1000001, 1000001, 0, 0);
    hostile_part(&h, "CUT", 2, false, false);
    hostile_pack(&h, bytes + 1000001, size - 1000001);
    cut_line(&h, bytes, size, 1000001, size, 1, 0);
    hostile_part(&h, "CUT", 3, true, false);
    for (int threads = 0; threads < 2; threads++) {
        struct sl_restored r = { 0 };
        w.threads = threads == 1;
        CHECK_EQ(world_restore(&w, NULL, "camera/CUT", "back", &r), SL_OK);
        CHECK_EQ(r.files, 1);
        CHECK(out_holds(&w, "back/cut", bytes, size));
        CHECK_EQ(world_restore(&w, NULL, "camera/CUT", "back", &r), SL_OK);
        CHECK_EQ(r.kept_files, 1);
        out_drop(&w, "back");
    }
    hostile_end(&h);
    free(bytes);
    world_end(&w);
}

static void restore__names_a_file_whose_end_is_missing(void)
{
    struct world w;
    struct hostile h;
    struct sl_restored r = { 0 };
    uint8_t *bytes = out_bytes(10000, 3);

    world_new(&w, 2, 1);
    hostile_begin(&h, &w, 0);
    hostile_pack(&h, bytes, 5000);
    hostile_file(&h, "\"path\":\"whole\"", 0, bytes, 0, 1000);
    cut_line(&h, bytes + 1000, 9000, 0, 4000, 0, 1000);
    hostile_part(&h, "HALF", 0, false, false);
    CHECK_EQ(world_restore(&w, NULL, "camera/HALF", "back", &r), SL_E_BROKEN);
    CHECK(world_said(&w, "'cut' was not restored: its end is missing"));
    CHECK(out_holds(&w, "back/whole", bytes, 1000));
    CHECK_EQ(folder_names(world_path(&w, "back")), 1);
    CHECK_EQ(r.failed_files, 1);
    /* what is asked for is there to the last byte: that the roll is not whole is no matter */
    CHECK_EQ(world_restore(&w, NULL, "camera/HALF/whole", "one", &r), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera/HALF/cut", "two", &r), SL_E_BROKEN);
    CHECK_EQ(world_restore(&w, NULL, "camera/HALF/other", "two", &r), SL_E_BROKEN);
    hostile_end(&h);
    free(bytes);
    world_end(&w);
}

/* MANIFEST-17: nothing is written of a manifest with cuts in its middle. */
static void restore__refuses_cuts_in_the_middle(void)
{
    struct world w;
    struct hostile h;
    uint8_t *bytes = out_bytes(9000, 4);

    world_new(&w, 2, 1);
    hostile_begin(&h, &w, 0);
    hostile_pack(&h, bytes, 5000);
    cut_line(&h, bytes, 9000, 0, 100, 0, 0);
    hostile_file(&h, "\"path\":\"b\"", 0, bytes, 100, 100);
    hostile_part(&h, "FIRST", 0, true, true);
    hostile_file(&h, "\"path\":\"b\"", 0, bytes, 100, 100);
    cut_line(&h, bytes, 9000, 100, 9000, 0, 200);
    hostile_part(&h, "SECOND", 0, true, true);
    CHECK_EQ(world_restore(&w, NULL, "camera/FIRST", "back", NULL), SL_E_BROKEN);
    CHECK(world_said(&w, "a file follows one that continues in the next part"));
    CHECK_EQ(world_restore(&w, NULL, "camera/SECOND", "back", NULL), SL_E_BROKEN);
    CHECK_EQ(folder_names(world_path(&w, "back")), 0);
    hostile_end(&h);
    free(bytes);
    world_end(&w);
}

/* ---- parts that come back together ---- */

#define PIECE ((size_t)1000)

static unsigned syncs;

static int count_syncfs(void *self, int fd)
{
    (void)self;
    (void)fd;
    syncs++;
    return 0;
}

/* One file through so many parts, all over one pack. Before it lies a whole one, behind it one that
 * is empty, a whole one and a folder. Part `odd` is spoilt by the caller's `spoil`. */
typedef void spoiler(struct hostile *h);
static void write_long(struct world *w, const uint8_t *bytes, size_t parts, size_t odd,
                       spoiler *spoil)
{
    const size_t size = parts * PIECE;
    struct hostile h;

    hostile_begin(&h, w, 0);
    hostile_pack(&h, bytes, size + 2 * PIECE);
    hostile_file(&h, "\"path\":\"before\"", 0, bytes, 0, PIECE);
    for (size_t i = 0; i < parts; i++) {
        cut_line(&h, bytes + PIECE, size, i * PIECE, (i + 1) * PIECE, 0, (i + 1) * PIECE);
        if (i == odd)
            spoil(&h);
        if (i + 1 == parts) {
            hostile_file(&h, "\"path\":\"empty\"", 0, bytes, 0, 0);
            hostile_file(&h, "\"path\":\"later\"", 0, bytes, size + PIECE, PIECE);
            hostile_folder(&h, "\"path\":\"more\"");
        }
        hostile_part(&h, "LONG", i, i + 1 == parts, true);
    }
    hostile_end(&h);
}

static bool has_the_others(struct world *w, const uint8_t *bytes, size_t parts)
{
    return out_holds(w, "back/before", bytes, PIECE) && out_holds(w, "back/empty", bytes, 0) &&
           out_holds(w, "back/later", bytes + (parts + 1) * PIECE, PIECE) &&
           world_is_there(w, "back/more");
}

static void restore__waits_for_the_disk_once_for_many_parts(void)
{
    struct sl_os os = *sl_os_real();
    uint8_t *bytes = out_bytes(8 * PIECE, 5);
    struct hostile h;
    struct world w;

    os.syncfs = count_syncfs;
    world_new(&w, 2, 1);
    hostile_begin(&h, &w, 0);
    for (size_t i = 0; i < 8; i++) {
        char path[32];
        (void)snprintf(path, sizeof path, "\"path\":\"%zu\"", i);
        hostile_pack(&h, bytes + i * PIECE, PIECE);
        hostile_file(&h, path, i, bytes + i * PIECE, 0, PIECE);
        hostile_part(&h, "EIGHT", i, i == 7, false);
    }
    hostile_end(&h);
    CHECK_EQ(world_restore(&w, &os, "camera/EIGHT", "back", NULL), SL_OK);
    CHECK(syncs >= 2 && syncs < 8); /* files, folders; more where this machine is very slow */
    CHECK(out_holds(&w, "back/0", bytes, PIECE));
    CHECK(out_holds(&w, "back/7", bytes + 7 * PIECE, PIECE));
    CHECK_EQ(folder_names(world_path(&w, "back")), 8);
    free(bytes);
    world_end(&w);
}

static void restore__carries_a_file_through_more_parts_than_come_together(void)
{
    const size_t parts = 140;
    uint8_t *bytes = out_bytes((parts + 2) * PIECE, 6);
    struct sl_restored r = { 0 };
    struct world w;

    world_new(&w, 2, 1);
    w.threads = true;
    write_long(&w, bytes, parts, SIZE_MAX, NULL);
    CHECK_EQ(world_restore(&w, NULL, "camera/LONG", "back", &r), SL_OK);
    CHECK(r.files == 4 && r.folders == 1 && r.bytes == (parts + 2) * PIECE);
    CHECK(out_holds(&w, "back/cut", bytes + PIECE, parts * PIECE));
    CHECK(has_the_others(&w, bytes, parts));
    CHECK_EQ(world_restore(&w, NULL, "camera/LONG", "back", &r), SL_OK);
    CHECK_EQ(r.kept_files, 4);
    free(bytes);
    world_end(&w);
}

/* The character behind `front` in the manifest at hand. */
static char *behind(struct hostile *h, const char *front)
{
    char *at = memmem(h->text, h->text_bytes, front, strlen(front));

    world_must(at != NULL, front);
    return at + strlen(front);
}

static void wrong_hash(struct hostile *h)
{
    char *digit = behind(h, "\"sha256_before\":\"");

    *digit = *digit == '0' ? '1' : '0';
}

static void other_name(struct hostile *h)
{
    *behind(h, "\"path\":\"c") = 'a';
}

static void no_manifest(struct hostile *h)
{
    *behind(h, "\"path\"") = '!';
}

/* In each case all bytes of the file are there, and the last hash is right. */
static void restore__loses_only_the_file_of_a_wrong_part(void)
{
    static const struct {
        spoiler *spoil;
        const char *said;
    } cases[] = {
        { wrong_hash, "'cut' was not restored: the restored file does not match the checksum "
                      "that was recorded when its card was offloaded" },
        { other_name, "'cat' was not restored" },
        { no_manifest, "a part of roll 'LONG' could not be restored" },
    };
    const size_t parts = 5;
    uint8_t *bytes = out_bytes((parts + 2) * PIECE, 7);

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct world w;
        world_new(&w, 2, 1);
        w.threads = i == 0;
        write_long(&w, bytes, parts, 2, cases[i].spoil);
        CHECK_EQ(world_restore(&w, NULL, "camera/LONG", "back", NULL), SL_E_BROKEN);
        CHECK(world_said(&w, cases[i].said));
        CHECK(has_the_others(&w, bytes, parts));
        CHECK_EQ(folder_names(world_path(&w, "back")), 4);
        world_end(&w);
    }
    free(bytes);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(restore__joins_a_file_cut_at_every_place),
        CASE(restore__names_a_file_whose_end_is_missing),
        CASE(restore__refuses_cuts_in_the_middle),
        CASE(restore__waits_for_the_disk_once_for_many_parts),
        CASE(restore__carries_a_file_through_more_parts_than_come_together),
        CASE(restore__loses_only_the_file_of_a_wrong_part),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
