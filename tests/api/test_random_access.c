/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Any part of any file, without a restore: what is read is what was on the card, whoever is away,
 * lies or lacks something; what cannot be had is an error there, and nothing else.
 */
#include "api/hostile_author.h"

#define CLIP_BYTES 30000000u
#define PIECE      5000u
#define MANY       100000u

struct looking {
    struct world *w;
    struct sl *sl;
    struct sl_tree *look;
};

static void look_begin(struct looking *l, struct world *w)
{
    struct sl_tree_job job = { .at = world_at(w, "abroad") };

    *l = (struct looking){ w, world_start(w, NULL), NULL };
    world_must(l->sl != NULL && sl_tree_open(l->sl, &job, &l->look, &w->err) == SL_OK, "look");
}

static void look_end(struct looking *l)
{
    sl_tree_close(l->look);
    sl_end(l->sl);
}

/* What lies at a path; id 0: nothing. */
static struct sl_tree_item look_find(const struct looking *l, const char *path)
{
    struct sl_tree_item at = { .id = SL_TREE_ROOT };
    char name[1100];

    while (at.id != 0 && *path != '\0') {
        size_t len = strcspn(path, "/");
        (void)snprintf(name, sizeof name, "%.*s", (int)len, path);
        path += len + (path[len] == '/' ? 1 : 0);
        if (sl_tree_find_item(l->look, at.id, name, &at, &l->w->err) != SL_OK)
            at.id = 0;
    }
    return at;
}

static sl_rc look_read(const struct looking *l, const char *path, uint64_t from, size_t count,
                       uint8_t *to)
{
    size_t got = 0;
    struct sl_tree_read_ahead pace = { 0 };
    sl_rc rc =
        sl_tree_read_file(l->look, look_find(l, path).id, &pace, from, count, to, &got, &l->w->err);

    CHECK_EQ(got, rc == SL_OK ? count : 0);
    return rc;
}

static uint8_t *content_of(const struct world *w, const char *name, size_t count)
{
    uint8_t *bytes = malloc(count);
    FILE *f = fopen(world_path(w, name), "re");

    world_must(bytes != NULL && f != NULL && fread(bytes, 1, count, f) == count && fclose(f) == 0,
               name);
    return bytes;
}

/* Stretches of many lengths all over a clip, in no order. */
static unsigned count_wrong(const struct looking *l, const char *path, const uint8_t *is)
{
    static const size_t LENGTHS[] = { 1, 4096, 65536, 131072, 1000000 };
    uint8_t *to = malloc(1000000);
    unsigned wrong = 0;

    world_must(to != NULL, "memory");
    for (uint64_t i = 0; i < 60; i++) {
        size_t count = LENGTHS[i % 5];
        uint64_t from = i * 7777777 % (CLIP_BYTES - count);
        wrong += look_read(l, path, from, count, to) != SL_OK || memcmp(to, is + from, count) != 0;
    }
    free(to);
    return wrong;
}

static void look__reads_any_place_without_two_of_five(void)
{
    struct world w;
    struct looking l;
    uint8_t last[8];
    size_t got = 1;

    world_new(&w, 5, 3);
    world_file(&w, "card/CLIP/a.mxf", 1, CLIP_BYTES);
    world_file(&w, "card/CLIP/b.mxf", 2, PIECE);
    uint8_t *is = content_of(&w, "card/CLIP/a.mxf", CLIP_BYTES);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    for (unsigned away = 0; away < 4; away++) { /* data slices, then one of them and the last */
        for (unsigned i = away; away > 0 && i < away + 3; i += 2)
            world_hide(&w, i, true);
        look_begin(&l, &w);
        CHECK_EQ(count_wrong(&l, "camera/A001/CLIP/a.mxf", is), 0);
        look_end(&l);
        for (unsigned i = away; away > 0 && i < away + 3; i += 2)
            world_hide(&w, i, false);
    }
    look_begin(&l, &w);
    struct sl_tree_item a = look_find(&l, "camera/A001/CLIP/a.mxf");
    CHECK_EQ(a.bytes, CLIP_BYTES);
    CHECK_EQ(sl_tree_read_file(l.look, a.id, NULL, CLIP_BYTES - 3, 8, last, &got, &w.err), SL_OK);
    CHECK(got == 3 && memcmp(last, is + CLIP_BYTES - 3, 3) == 0);
    CHECK_EQ(sl_tree_read_file(l.look, a.id, NULL, CLIP_BYTES, 8, last, &got, &w.err), SL_OK);
    CHECK_EQ(got, 0);
    CHECK_EQ(look_find(&l, "camera/A001/CLIP/c.mxf").id, 0);
    CHECK_EQ(look_read(&l, "camera/A001/CLIP", 0, 1, last), SL_E_USAGE);
    look_end(&l);
    free(is);
    world_end(&w);
}

static sl_rc take_roll_health(void *who, const struct sl_status *s,
                              const struct sl_status_rolls *rolls, struct sl_err *err)
{
    (void)s;
    return sl_status_roll_health(rolls, 0, who, err);
}

/* What a later `status` knows about the first roll (REPAIR-7). */
static struct sl_roll_health remembered(struct world *w)
{
    const struct sl_key_location at = world_at(w, "abroad");
    struct sl *sl = world_start(w, NULL);
    struct sl_roll_health health = { 0 };

    CHECK_EQ(sl_status_show(sl, &at, SL_STATUS_SPOT_CHECK, take_roll_health, &health, &w->err),
             SL_OK);
    sl_end(sl);
    return health;
}

/* REPAIR-6: the rotten shards stay, and the rebuilt ones have later names. */
static void look__reads_shards_that_repair_rebuilt(void)
{
    static struct sl_repaired done;
    struct world w;
    struct looking l;
    struct insider in;
    uint8_t got[1000];

    world_new(&w, 2, 1);
    world_file(&w, "card/a.mxf", 1, sizeof got);
    uint8_t *is = content_of(&w, "card/a.mxf", sizeof got);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    insider_enter(&in, &w);
    insider_look(&in);
    const int fd = open(insider_shard(&in, 1, 0), O_WRONLY | O_CLOEXEC);
    world_must(fd >= 0 && pwrite(fd, "rotten", 6, 9000) == 6 && close(fd) == 0, "rot");
    const struct sl_repair job = { .at = world_at(&w, "abroad") };
    struct sl *sl = world_start(&w, NULL);
    CHECK_EQ(world_finish(&w, sl, sl_repair_run(sl, &job, &done, &w.err)), SL_OK);
    CHECK_EQ(world_count(&w, "keepers/1", "f"), 2);
    world_hide(&w, 2, true);
    look_begin(&l, &w);
    CHECK_EQ(look_read(&l, "camera/A001/a.mxf", 0, sizeof got, got), SL_OK);
    CHECK(memcmp(got, is, sizeof got) == 0 && !world_said(&w, "lied"));
    look_end(&l);
    insider_end(&in);
    free(is);
    world_end(&w);
}

static void look__names_who_lies(void)
{
    struct world w;
    struct looking l;
    struct insider in;

    world_new(&w, 4, 2);
    world_file(&w, "card/a.mxf", 1, CLIP_BYTES);
    uint8_t *is = content_of(&w, "card/a.mxf", CLIP_BYTES);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    insider_enter(&in, &w);
    insider_look(&in);
    for (uint64_t pack = 0; pack < 3; pack++)
        for (size_t at = 100; at < SL_SLICE_BYTES; at += 1000000)
            insider_forge(&in, 1, pack, at); /* with tags that are right */
    look_begin(&l, &w);
    CHECK_EQ(count_wrong(&l, "camera/A001/a.mxf", is), 0);
    look_end(&l);
    CHECK(world_said(&w, "keeper 'k1' lied"));
    CHECK(world_said(&w, "correctly authenticated, but does not fit the other shards"));
    CHECK_EQ(remembered(&w).level, SL_HEALTH_DISPUTED);
    int fd = open(insider_shard(&in, 2, 1), O_WRONLY | O_CLOEXEC);
    world_must(fd >= 0 && pwrite(fd, "lie", 3, 2000000) == 3 && close(fd) == 0, "lie");
    look_begin(&l, &w);
    CHECK_EQ(count_wrong(&l, "camera/A001/a.mxf", is), 0);
    look_end(&l);
    CHECK(world_said(&w, "keeper 'k2' lied"));
    CHECK(world_said(&w, "safelight repair"));
    CHECK_EQ(remembered(&w).damaged[1], 1);
    for (unsigned i = 2; i < 5; i++) /* of one pack only the forged shard is left */
        world_must(unlink(insider_shard(&in, i, 1)) == 0, "a shard");
    look_begin(&l, &w);
    unsigned wrong = count_wrong(&l, "camera/A001/a.mxf", is);
    CHECK(wrong > 0 && wrong < 40);
    look_end(&l);
    insider_end(&in);
    free(is);
    world_end(&w);
}

/* ---- rolls that no offload writes ---- */

static void refer(struct hostile *h, const char *name, uint64_t pack, uint64_t offset,
                  const uint8_t *is, const uint8_t entry[SL_SHA256_BYTES])
{
    char hex[2 * SL_SHA256_BYTES + 1];

    for (size_t i = 0; i < SL_SHA256_BYTES; i++)
        (void)snprintf(hex + 2 * i, 3, "%02x", entry[i]);
    hostile_text(
        h,
        "{\"path\":\"%s\",\"type\":\"file\"," HOSTILE_META
        ",\"size\":%u,\"sha256\":\"%s\"," HOSTILE_XXH ",\"extents\":[[%ju,%ju,%u,\"%s\"]]}\n",
        name, PIECE, hostile_hash(is, PIECE), (uintmax_t)pack, (uintmax_t)offset, PIECE, hex);
}

static const uint8_t *entry_of(const struct hostile *h, const char *roll)
{
    const struct sl_journal *j = h->in.journal;

    for (size_t i = 0; i < j->roll_count; i++)
        if (strcmp(sl_journal_roll_at(j, i).name, roll) == 0)
            return COPY(sl_journal_roll_at(j, i))->last_part_hash;
    world_must(false, roll);
    return NULL;
}

static void look__follows_to_earlier_rolls(void)
{
    static const uint8_t nobody[SL_SHA256_BYTES] = { 0xee };
    struct world w;
    struct looking l;
    struct hostile h;
    uint8_t to[PIECE];

    world_new(&w, 4, 2);
    world_file(&w, "card/a.bin", 1, 3000000);
    uint8_t *is = content_of(&w, "card/a.bin", PIECE);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    w.locker = "sound";
    CHECK_EQ(world_offload(&w, NULL, "S001", NULL), SL_OK);
    hostile_begin(&h, &w, 0);
    insider_look(&h.in);
    hostile_pack(&h, is, PIECE);
    refer(&h, "good", 0, 0, is, entry_of(&h, "A001"));
    refer(&h, "gone", 0, 0, is, nobody);
    refer(&h, "another-locker", 0, 0, is, entry_of(&h, "S001"));
    refer(&h, "no-such-pack", 77, 0, is, entry_of(&h, "A001"));
    refer(&h, "past-the-pack", 0, 8378240 - PIECE + 1, is, entry_of(&h, "A001"));
    hostile_file(&h, "\"path\":\"deep/in/it/own\"", 0, is, 0, PIECE);
    hostile_part(&h, "H001", 0, true, false);
    look_begin(&l, &w);
    CHECK_EQ(look_read(&l, "camera/H001/good", 0, PIECE, to), SL_OK);
    CHECK(memcmp(to, is, PIECE) == 0);
    CHECK_EQ(look_read(&l, "camera/H001/deep/in/it/own", 0, PIECE, to), SL_OK);
    CHECK(memcmp(to, is, PIECE) == 0);
    CHECK_EQ(look_read(&l, "camera/H001/gone", 0, PIECE, to), SL_E_BROKEN);
    CHECK_EQ(look_read(&l, "camera/H001/another-locker", 0, PIECE, to), SL_E_BROKEN);
    CHECK_EQ(look_read(&l, "camera/H001/no-such-pack", 0, PIECE, to), SL_E_BROKEN);
    CHECK_EQ(look_read(&l, "camera/H001/past-the-pack", 0, PIECE, to), SL_E_BROKEN);
    look_end(&l);
    hostile_end(&h);
    free(is);
    world_end(&w);
}

/* A file that two parts have, each in a pack of its own; and one of which the second is missing. */
static void look__joins_what_was_cut(void)
{
    struct world w;
    struct looking l;
    struct hostile h;
    uint8_t is[2 * PIECE], to[2 * PIECE];

    world_new(&w, 3, 2);
    for (size_t i = 0; i < sizeof is; i++)
        is[i] = (uint8_t)(i * 7 / 3);
    hostile_begin(&h, &w, 0);
    for (unsigned roll = 0; roll < 2; roll++) {
        hostile_pack(&h, is, PIECE);
        hostile_text(&h,
                     "{\"path\":\"a\",\"type\":\"file\"," HOSTILE_META
                     ",\"size\":%zu,\"until\":%u,\"sha256_before\":\"%s\""
                     ",\"extents\":[[%u,0,%u]]}\n",
                     sizeof is, PIECE, hostile_hash(is, PIECE), 2 * roll, PIECE);
        hostile_part(&h, roll == 0 ? "A001" : "B001", 0, false, false);
        if (roll == 1)
            continue;
        hostile_pack(&h, is + PIECE, PIECE);
        hostile_text(&h,
                     "{\"path\":\"a\",\"type\":\"file\"," HOSTILE_META
                     ",\"size\":%zu,\"from\":%u,\"sha256\":\"%s\"," HOSTILE_XXH
                     ",\"extents\":[[1,0,%u]]}\n",
                     sizeof is, PIECE, hostile_hash(is, sizeof is), PIECE);
        hostile_part(&h, "A001", 1, true, false);
    }
    look_begin(&l, &w);
    CHECK_EQ(look_read(&l, "camera/A001/a", 0, sizeof is, to), SL_OK);
    CHECK(memcmp(to, is, sizeof is) == 0);
    CHECK_EQ(look_read(&l, "camera/B001/a", 0, PIECE, to), SL_OK);
    CHECK_EQ(look_read(&l, "camera/B001/a", PIECE - 1, 2, to), SL_E_BROKEN);
    look_end(&l);
    hostile_end(&h);
    world_end(&w);
}

static bool note_name(void *who, uint64_t number, const struct sl_tree_item *t)
{
    char *all = who;

    (void)number;
    (void)snprintf(all + strlen(all), 16, "%.8s%s ", t->name, t->folder ? "/" : "");
    return true;
}

/* Names that begin alike, with letters before and behind the slash. Only "a" has a line of its own,
 * and by their bytes others stand between it and what lies in it. */
static void look__keeps_folders_together_whatever_stands_between_them(void)
{
    static const char *const paths[] = { "a/y", "a.b/z", "a-b", "a/c/d", "a0", "a\\u0001", "a/x" };
    static const char *const folders[][2] = { { "", "a/ a\1 a-b a.b/ a0 " },
                                              { "/a", "c/ x y " },
                                              { "/a/c", "d " },
                                              { "/a.b", "z " },
                                              { "/a0", "" } };
    const uint8_t is[1] = { 0 };
    struct looking l;
    struct hostile h;
    struct world w;
    char text[200];

    world_new(&w, 3, 2);
    hostile_begin(&h, &w, 0);
    hostile_folder(&h, "\"path\":\"a\"");
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        (void)snprintf(text, sizeof text, "\"path\":\"%s\"", paths[i]);
        hostile_file(&h, text, 0, is, 0, 0);
    }
    hostile_part(&h, "A001", 0, true, false);
    look_begin(&l, &w);
    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        (void)snprintf(text, sizeof text, "camera/A001%s", folders[i][0]);
        const uint64_t id = look_find(&l, text).id;
        text[0] = '\0';
        CHECK_EQ(sl_tree_list_folder(l.look, id, 0, note_name, text, &w.err), SL_OK);
        CHECK(strcmp(text, folders[i][1]) == 0);
    }
    look_end(&l);
    hostile_end(&h);
    world_end(&w);
}

static bool count_in_order(void *who, uint64_t number, const struct sl_tree_item *t)
{
    char(*before)[256] = who;

    CHECK(number == 0 || strcmp(*before, t->name) < 0);
    (void)snprintf(*before, sizeof *before, "%s", t->name);
    return true;
}

static void look__has_room_for_many_names_and_long_ones(void)
{
    static char before[256];
    struct world w;
    struct looking l;
    struct hostile h;
    char name[1001], path[1100];
    uint8_t to[PIECE], is[PIECE] = { 7 };

    world_new(&w, 3, 2);
    hostile_begin(&h, &w, 0);
    hostile_pack(&h, is, PIECE);
    for (unsigned i = 0; i < MANY; i++) {
        (void)snprintf(path, sizeof path, "\"path\":\"DCIM/%ju\"", i * UINTMAX_C(77777) % MANY);
        hostile_file(&h, path, 0, is, 0, 0);
        h.in_pack = true; /* an entry has no room for so long a manifest */
        if (i == MANY / 2)
            hostile_part(&h, "A001", 0, false, true);
    }
    memset(name, 'n', 1000);
    name[1000] = '\0';
    (void)snprintf(path, sizeof path, "\"path\":\"%s.MP4\"", name);
    hostile_file(&h, path, 0, is, 0, PIECE);
    h.in_pack = true;
    hostile_part(&h, "A001", 1, true, false);
    look_begin(&l, &w);
    struct sl_tree_item all = look_find(&l, "camera/A001/DCIM");
    CHECK_EQ(sl_tree_list_folder(l.look, all.id, 0, count_in_order, &before, &w.err), SL_OK);
    CHECK(strcmp(before, "99999") == 0);
    for (unsigned i = 0; i < MANY; i += 999) {
        (void)snprintf(path, sizeof path, "camera/A001/DCIM/%u", i);
        CHECK(look_find(&l, path).id != 0);
    }
    struct sl_tree_item roll = look_find(&l, "camera/A001");
    CHECK_EQ(sl_tree_list_folder(l.look, roll.id, 1, count_in_order, &before, &w.err), SL_OK);
    CHECK_EQ(strlen(before), 255);
    CHECK(strcmp(before + 251, ".MP4") == 0);
    (void)snprintf(path, sizeof path, "camera/A001/%s", before);
    CHECK_EQ(look_read(&l, path, 0, PIECE, to), SL_OK);
    CHECK(memcmp(to, is, PIECE) == 0);
    look_end(&l);
    hostile_end(&h);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(look__reads_any_place_without_two_of_five),
        CASE(look__reads_shards_that_repair_rebuilt),
        CASE(look__names_who_lies),
        CASE(look__follows_to_earlier_rolls),
        CASE(look__joins_what_was_cut),
        CASE(look__keeps_folders_together_whatever_stands_between_them),
        CASE(look__has_room_for_many_names_and_long_ones),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
