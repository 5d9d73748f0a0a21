/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A restore needs no more memory for a hundred thousand small files than for one, and lanes to as
 * many keepers as there may be no more than any journey may have: 256 MiB, or 64 with
 * --low-memory. Each run is a process of its own, so that its peak is its own.
 */
#include "api/hostile_author.h"

#define FILES_A_PART 50000u
#define FILE_BYTES   10u

static uint8_t content[FILES_A_PART * FILE_BYTES];

/* Two parts of 50,000 files each; one line has some 200 bytes. */
static void write_roll(struct world *w)
{
    struct hostile h;

    for (size_t i = 0; i < sizeof content; i++)
        content[i] = (uint8_t)(fault_mix(i) >> 32);
    hostile_begin(&h, w, 0);
    for (unsigned part = 0; part < 2; part++) {
        hostile_pack(&h, content, sizeof content);
        for (unsigned i = 0; i < FILES_A_PART; i++) {
            char path[64];
            (void)snprintf(path, sizeof path, "\"path\":\"%u/%02u/C%05u.XML\"", part, i % 100, i);
            hostile_file(&h, path, 2 * part, content, (size_t)i * FILE_BYTES, FILE_BYTES);
        }
        h.in_pack = true;
        hostile_part(&h, "MANY", part, part == 1, false);
    }
    hostile_end(&h);
}

static void restore_all(void *who)
{
    struct world *w = who;
    struct sl_restored r = { 0 };

    CHECK_EQ(world_restore(w, NULL, "camera/MANY", "back", &r), SL_OK);
    CHECK_EQ(r.files, 2 * FILES_A_PART);
    CHECK(out_peak_below(w->low_memory ? 64 : 256));
}

static sl_rc count(void *who, const struct sl_list_line *line, struct sl_err *err)
{
    size_t *lines = who;

    (void)line;
    (void)err;
    (*lines)++;
    return SL_OK;
}

static void list_all(void *who)
{
    struct world *w = who;
    struct sl_key_location at = world_at(w, "abroad");
    struct sl *sl = world_start(w, NULL);
    size_t lines = 0;

    CHECK_EQ(world_finish(w, sl, world_list(sl, &at, "camera/MANY", true, count, &lines, &w->err)),
             SL_OK);
    CHECK_EQ(lines, 2 * FILES_A_PART);
    CHECK(out_peak_below(256));
}

/* Every hundredth of them by a pattern, and by a cut that names many others besides. */
static void restore_some(void *who)
{
    struct world *w = who;
    const char *const file = world_path(w, "cut");
    static char text[FILES_A_PART * 16];
    struct sl_restored r = { 0 };
    size_t len = 0;

    CHECK_EQ(world_restore(w, NULL, "C???77.XML", "back", &r), SL_OK);
    CHECK_EQ(r.files, FILES_A_PART / 50);
    for (unsigned i = 0; i < FILES_A_PART; i++)
        len += (size_t)snprintf(text + len, sizeof text - len, "%c%05u.XML\n",
                                i % 100 == 77 ? 'c' : 'b', i);
    world_must(folder_write(file, (const uint8_t *)text, len) == 0, file);
    struct sl *sl = world_start(w, NULL);
    struct sl_restore job = { .at = world_at(w, "abroad"),
                              .dest = world_path(w, "back"),
                              .used_in = &file,
                              .used_in_count = 1 };
    CHECK_EQ(world_finish(w, sl, world_restore_job(sl, &job, &r, &w->err)), SL_OK);
    CHECK_EQ(r.files, FILES_A_PART / 50);
    printf("# named by a cut, in %ju ms\n", (uintmax_t)r.elapsed_ms);
    CHECK(out_peak_below(256));
}

static void restore__needs_little_memory_for_100000_files(void)
{
    struct world w;

    world_new(&w, 4, 3);
    write_roll(&w);
    for (int i = check_short_form() ? 1 : 0; i < 2; i++) { /* short: only the tighter limit */
        w.threads = true;
        w.low_memory = i == 1;
        CHECK_EQ(world_apart(restore_all, &w), 0);
        if (i == 0)
            CHECK_EQ(world_apart(restore_all, &w), 0); /* all of it there: each is hashed */
        out_drop(&w, "back");
    }
    CHECK_EQ(world_apart(list_all, &w), 0);
    CHECK_EQ(world_apart(restore_some, &w), 0);
    out_end(&w);
}

/* ---- lanes ---- */

static void there(void *who)
{
    struct world *w = who;

    CHECK_EQ(world_offload(w, NULL, "WIDE", NULL), SL_OK);
    CHECK(out_peak_below(w->low_memory ? 64 : 256));
}

static void back(void *who)
{
    struct world *w = who;

    CHECK_EQ(world_restore(w, NULL, "camera/WIDE", "back", NULL), SL_OK);
    CHECK(world_same(w, "card", "back"));
    CHECK(out_peak_below(256));
}

/* As many keepers as there may be, each with its lane: what is under way is bounded, not lanes. */
static void lanes__of_32_keepers_need_little_memory(void)
{
    struct world w;

    world_new(&w, 32, 16);
    w.threads = true;
    world_file(&w, "card/CLIP/a.bin", 1, (size_t)17 * SL_SLICE_BYTES);
    CHECK_EQ(world_apart(there, &w), 0);
    CHECK_EQ(world_apart(back, &w), 0);
    out_end(&w);
}

/* The most keepers for which --low-memory is promised, and still a card of several packs. */
static void offload__with_little_memory_keeps_to_it(void)
{
    struct world w;

    world_new(&w, 7, 5);
    w.threads = w.low_memory = true;
    world_file(&w, "card/CLIP/a.bin", 1, (size_t)17 * SL_SLICE_BYTES);
    CHECK_EQ(world_apart(there, &w), 0);
    out_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(restore__needs_little_memory_for_100000_files),
        CASE(lanes__of_32_keepers_need_little_memory),
        CASE(offload__with_little_memory_keeps_to_it),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
