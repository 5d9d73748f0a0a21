/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls of which some parts are missing, or are of a later version. What the other parts list comes
 * back, and no restore that leaves something out succeeds.
 */
#include <safelight.h>

#include "api/hostile_author.h"
#include "api/restore_fixture.h"

#define PIECE ((size_t)1000)
#define PARTS 4u

static uint8_t *bytes; /* the content of the only pack; every file is a prefix of it */

static void whole_file(struct hostile *h, const char *path)
{
    char field[64];

    (void)snprintf(field, sizeof field, "\"path\":\"%s\"", path);
    hostile_file(h, field, 0, bytes, 0, 0);
}

/* Piece `number` of a file of `count` pieces. A part's extents must ascend, so the first piece of
 * a file is stored after the others. */
static void piece(struct hostile *h, const char *path, size_t number, size_t count)
{
    hostile_text(h, "{\"path\":\"%s\",\"type\":\"file\"," HOSTILE_META ",\"size\":%zu", path,
                 count * PIECE);
    if (number > 0)
        hostile_text(h, ",\"from\":%zu", number * PIECE);
    if (number + 1 < count)
        hostile_text(h, ",\"until\":%zu,\"sha256_before\":\"%s\"", (number + 1) * PIECE,
                     hostile_hash(bytes, (number + 1) * PIECE));
    else
        hostile_text(h, ",\"sha256\":\"%s\"," HOSTILE_XXH, hostile_hash(bytes, count * PIECE));
    hostile_text(h, ",\"extents\":[[0,%zu,%zu]]}\n", (number > 0 ? number : 3) * PIECE, PIECE);
}

static const struct {
    const char *path;
    unsigned parts; /* bit i: part i lists it */
    size_t bytes;
} FILES[] = { { "a", 1, 0 },
              { "d/x", 1 | 2 | 4, 3 * PIECE },
              { "d/e/c", 4, 0 },
              { "d/e/y", 4 | 8, 2 * PIECE },
              { "d/e/z", 8, 0 } };
#define FILE_COUNT (sizeof FILES / sizeof *FILES)

static void end_part(struct hostile *h, const char *roll, unsigned number, unsigned lost)
{
    h->is_lost = (lost >> number & 1) != 0;
    hostile_part(h, roll, number, number + 1 == PARTS, true);
    h->is_lost = false;
}

static void write_roll(struct hostile *h, const char *roll, unsigned lost)
{
    whole_file(h, "a");
    hostile_folder(h, "\"path\":\"d\"");
    piece(h, "d/x", 0, 3);
    end_part(h, roll, 0, lost);
    piece(h, "d/x", 1, 3);
    end_part(h, roll, 1, lost);
    piece(h, "d/x", 2, 3);
    hostile_folder(h, "\"path\":\"d/e\"");
    whole_file(h, "d/e/c");
    piece(h, "d/e/y", 0, 2);
    end_part(h, roll, 2, lost);
    piece(h, "d/e/y", 1, 2);
    whole_file(h, "d/e/z");
    end_part(h, roll, 3, lost);
}

static void write_small_roll(struct hostile *h, const char *roll)
{
    whole_file(h, "small");
    hostile_part(h, roll, 0, true, true);
}

static void begin(struct world *w, struct hostile *h)
{
    world_new(w, 2, 1);
    hostile_begin(h, w, 0);
    hostile_pack(h, bytes, 4 * PIECE);
}

struct listed {
    unsigned whole, fragments; /* bit i: FILES[i] */
    unsigned lines, folders;
};

static sl_rc note_line(void *ctx, const struct sl_list_line *line, struct sl_err *)
{
    struct listed *seen = ctx;

    seen->folders += line->what == SL_LISTED_FOLDER;
    for (size_t i = 0; i < FILE_COUNT; i++)
        if (strcmp(line->path + strlen("camera/R00/"), FILES[i].path) == 0) {
            *(line->whole ? &seen->whole : &seen->fragments) |= 1u << i;
            seen->lines++;
        }
    return SL_OK;
}

static struct listed list_roll(struct world *w, const char *path)
{
    const struct sl_key_location at = world_at(w, "abroad");
    struct sl *sl = world_start(w, NULL);
    struct listed seen = { 0 };

    CHECK_EQ(world_finish(w, sl, world_list(sl, &at, path, true, note_line, &seen, &w->err)),
             SL_OK);
    return seen;
}

static void check_roll_without(struct world *w, unsigned lost)
{
    struct sl_restored r = { 0 };
    struct listed expected = { 0 };
    char path[64];

    (void)snprintf(path, sizeof path, "camera/R%02u", lost);
    const struct listed seen = list_roll(w, path);
    CHECK_EQ(world_restore(w, NULL, path, "back", &r), lost == 0 ? SL_OK : SL_E_BROKEN);
    for (size_t i = 0; i < FILE_COUNT; i++) {
        const bool whole = (FILES[i].parts & lost) == 0, known = (FILES[i].parts & ~lost) != 0;
        expected.whole |= whole ? 1u << i : 0;
        expected.fragments |= known && !whole ? 1u << i : 0;
        (void)snprintf(path, sizeof path, "back/%s", FILES[i].path);
        CHECK(whole ? out_holds(w, path, bytes, FILES[i].bytes) : !world_is_there(w, path));
        (void)snprintf(path, sizeof path, "'%s'", FILES[i].path);
        CHECK_EQ(world_said(w, path), known && !whole);
    }
    CHECK_EQ(r.failed_files, __builtin_popcount(expected.fragments));
    CHECK_EQ(seen.whole, expected.whole);
    CHECK_EQ(seen.fragments, expected.fragments);
    CHECK_EQ(seen.lines, __builtin_popcount(expected.whole | expected.fragments));
    CHECK_EQ(seen.folders, (lost & 12) == 12 ? 1 : 2);
    out_drop(w, "back");
}

/* PART-25, PART-27 */
static void restore__loses_only_what_the_missing_parts_list(void)
{
    static const unsigned LOST[] = { 0, 1, 2, 4, 8, 1 | 4, 2 | 4, 1 | 8, 1 | 2 | 4 };
    struct hostile h;
    struct world w;
    char roll[8];

    begin(&w, &h);
    for (size_t i = 0; i < sizeof LOST / sizeof *LOST; i++) {
        (void)snprintf(roll, sizeof roll, "R%02u", LOST[i]);
        write_roll(&h, roll, LOST[i]);
    }
    hostile_end(&h);
    for (size_t i = 0; i < sizeof LOST / sizeof *LOST; i++)
        check_roll_without(&w, LOST[i]);
    world_end(&w);
}

static sl_rc restore(struct world *w, const char *what)
{
    out_drop(w, "back");
    return world_restore(w, NULL, what, "back", NULL);
}

/* PART-28 */
static void restore__succeeds_only_if_the_missing_part_cannot_matter(void)
{
    struct hostile h;
    struct world w;

    begin(&w, &h);
    write_roll(&h, "GAP", 1);
    write_small_roll(&h, "GOOD");
    hostile_end(&h);
    CHECK_EQ(restore(&w, "camera/GAP/d/e/y"), SL_OK);
    CHECK_EQ(restore(&w, "camera/GOOD/s*"), SL_OK);
    CHECK_EQ(restore(&w, "GOOD/s*"), SL_OK);
    CHECK_EQ(restore(&w, "small"), SL_OK);
    CHECK_EQ(restore(&w, "camera/GAP/a"), SL_E_BROKEN);
    CHECK_EQ(restore(&w, "camera/GAP/d/x"), SL_E_BROKEN);
    CHECK_EQ(restore(&w, "s*"), SL_E_BROKEN);
    CHECK(world_is_there(&w, "back/small"));
    CHECK_EQ(restore(&w, "camera/GAP/d/e/?"), SL_E_BROKEN);
    CHECK(world_is_there(&w, "back/d/e/z"));
    CHECK_EQ(restore(&w, "camera/GAP/d"), SL_E_BROKEN);
    CHECK(world_is_there(&w, "back/d/e/z"));
    world_end(&w);
}

static sl_rc note_health(void *ctx, const struct sl_status *, const struct sl_status_rolls *rolls,
                         struct sl_err *)
{
    *(struct sl_health *)ctx = *sl_status_health(rolls);
    return SL_OK;
}

static struct sl_health health_of(struct world *w)
{
    const struct sl_key_location at = world_at(w, "abroad");
    struct sl *sl = world_start(w, NULL);
    struct sl_health health = { 0 };

    CHECK_EQ(
        world_finish(w, sl,
                     sl_status_show(sl, &at, SL_STATUS_SPOT_CHECK, note_health, &health, &w->err)),
        SL_OK);
    return health;
}

/* PART-26, PART-28. No later entry of its session shows that the lost part existed. */
static void part_lost_at_the_end_of_a_run__is_damage_until_the_roll_is_given_up(void)
{
    struct sl_given_up given_up;
    struct hostile h;
    struct world w;

    world_new(&w, 2, 1);
    hostile_begin(&h, &w, 0);
    write_small_roll(&h, "GOOD");
    whole_file(&h, "a");
    end_part(&h, "GAP", 0, 1);
    sl_session_writer_free(SL_TAKE(h.writing));
    CHECK_EQ(sl_session_writer_new(sl_os_real(), h.in.vault, &h.writing, NULL), SL_OK);
    whole_file(&h, "z");
    hostile_part(&h, "GAP", 1, true, true);
    hostile_end(&h);
    CHECK_EQ(health_of(&w).level, SL_HEALTH_DAMAGED);
    CHECK_EQ(restore(&w, "s*"), SL_E_BROKEN);
    CHECK_EQ(restore(&w, "z"), SL_E_BROKEN);

    const struct sl_give_up job = { .at = world_at(&w, "abroad"), .roll = "GAP" };
    struct sl *sl = world_start(&w, NULL);
    CHECK_EQ(world_finish(&w, sl, sl_repair_give_up(sl, &job, &given_up, &w.err)), SL_OK);
    CHECK(given_up.health.level != SL_HEALTH_DAMAGED);
    CHECK_EQ(restore(&w, "s*"), SL_OK);
    CHECK_EQ(restore(&w, "z"), SL_OK);
    CHECK_EQ(restore(&w, "camera/GAP"), SL_E_BROKEN);
    world_end(&w);
}

/* ---- later versions ---- */

static bool is_update_advised(struct world *w)
{
    const struct sl_health health = health_of(w);

    return health.next == SL_STEP_UPDATE && health.level != SL_HEALTH_GOOD;
}

static sl_rc restore_all(struct world *w)
{
    const struct sl_restore_all job = { .at = world_at(w, "abroad"),
                                        .dest = world_path(w, "all"),
                                        .only_new = true };
    struct sl_restored_all result;
    struct sl *sl = world_start(w, NULL);
    const sl_rc rc = world_finish(w, sl, sl_restore_all_rolls(sl, &job, &result, &w->err));

    sl_restored_all_clear(&result);
    return rc;
}

static sl_rc fill_keeper(struct world *w, const char *alias)
{
    const struct sl_key_location at = world_at(w, "abroad");
    struct sl *sl = world_start(w, NULL);
    struct sl_filled filled;
    const struct sl_keeper_fill fill_job = { .at = at, .alias = alias };

    return world_finish(w, sl, sl_keeper_fill(sl, &fill_job, &filled, &w->err));
}

static void go_on_as_kit(struct world *w, struct hostile *h)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_FREE(vault) *vault = NULL;

    CHECK_EQ(sl_home_open(sl_os_real(), world_path(w, "on-set"), false, &home, NULL), SL_OK);
    CHECK_EQ(sl_home_load_vault(home, NULL, &(struct sl_passphrase_from){ .fd = -1 }, NULL, &vault,
                                NULL),
             SL_OK);
    sl_session_writer_free(SL_TAKE(h->writing));
    CHECK_EQ(sl_session_writer_new(sl_os_real(), vault, &h->writing, NULL), SL_OK);
}

/* ENTRY-14, ENTRY-16 */
static void newer_part__is_never_left_out_silently_until_its_key_is_revoked(void)
{
    for (int in_body = 0; in_body < 2; in_body++) {
        struct hostile h;
        struct world w;
        begin(&w, &h);
        write_small_roll(&h, "GOOD");
        go_on_as_kit(&w, &h);
        *(in_body ? &h.body_version : &h.journal_version) = 200;
        write_small_roll(&h, "NEWER");
        CHECK_EQ(fill_keeper(&w, h.in.vault->keepers[0].alias), SL_E_BROKEN);
        CHECK(sl_meaning_has_kind(&w.err.meaning, "newer-version"));
        hostile_end(&h);
        CHECK(is_update_advised(&w));
        CHECK_EQ(restore(&w, "camera/GOOD"), SL_OK);
        CHECK_EQ(restore(&w, "camera"), SL_E_BROKEN);
        CHECK(sl_meaning_has_kind(&w.err.meaning, "newer-version"));
        CHECK(world_is_there(&w, "back/GOOD/small"));
        CHECK_EQ(restore_all(&w), SL_E_BROKEN);
        CHECK_EQ(world_revoke(&w, NULL), SL_OK);
        CHECK(!is_update_advised(&w));
        CHECK_EQ(restore(&w, "camera"), SL_OK);
        world_end(&w);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(restore__loses_only_what_the_missing_parts_list),
        CASE(restore__succeeds_only_if_the_missing_part_cannot_matter),
        CASE(part_lost_at_the_end_of_a_run__is_damage_until_the_roll_is_given_up),
        CASE(newer_part__is_never_left_out_silently_until_its_key_is_revoked),
    };

    bytes = out_bytes(4 * PIECE, 1);
    memcpy(bytes + 3 * PIECE, bytes, PIECE);
    const int result = check_run(cases, sizeof cases / sizeof *cases);
    free(bytes);
    return result;
}
