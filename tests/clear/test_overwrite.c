/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Clearing a card, seen from the raw medium: at its end nothing is found, and at every moment
 * before it what is still listed is whole, and a card with film beneath says so.
 */
#include "fake/os_fault.h"
#include "fixture.h"

#define CLIPS 6u /* files of the scene */

static void clearing__leaves_neither_film_nor_names(void)
{
    for (unsigned exfat = 0; exfat < 2; exfat++) {
        struct sl_clear_snapshot seen;
        bool begun = false;
        scene_new_as(exfat != 0);
        CHECK(fat_has(&card, "film0009")); /* deleted, and found */
        for (size_t i = 0; i < sizeof NAMES / sizeof *NAMES; i++)
            CHECK(fat_has(&card, NAMES[i]));
        CHECK_EQ(scene_look(&seen), SL_OK);
        CHECK_EQ(scene_judge(&seen), SL_CLEAR_ALLOWED);
        CHECK_EQ(scene_clear(&seen, &begun), SL_OK);
        CHECK(begun && scene_is_bare());
        CHECK_EQ(scene_look(&seen), SL_OK); /* CLEAR-9: now it is like one that was formatted */
        CHECK_EQ(scene_judge(&seen), SL_CLEAR_EMPTY);
        fat_end(&card);
    }
}

/* On exFAT a name needs three places: one or two that are left beside another, or at the end, keep
 * a piece of an old name. So the top folder is full of names of all lengths, up to its last place,
 * and the mark comes to lie between them. */
static void clearing__leaves_no_piece_of_a_name(void)
{
    for (unsigned n = 0; n < 12; n += CHECK_SPARSE) {
        struct sl_clear_snapshot seen;
        char name[FAT_NAME], gap[FAT_NAME] = "";
        bool begun = false;
        scene_new_as(true);
        fat_put(&card, "PRIVATE/M4ROOT/CLIP/C0008.MP4", 8, scene_free()); /* it cannot grow */
        for (unsigned i = 0, fails = 0; fails < 3; i++) {
            int more = fails > 0 ? 0 : (int)((i * (n + 1) * 7) % 40);
            (void)snprintf(name, sizeof name, "Parisa%.*s%u", more,
                           "Parisa-Parisa-Parisa-Parisa-Parisa-Parisa", i);
            fails += fat_new(&card, 0, name, false) < 0 ? 1 : 0;
            if (i == n)
                memcpy(gap, name, sizeof gap);
        }
        scene_delete(gap);
        CHECK_EQ(scene_look(&seen), SL_OK);
        CHECK_EQ(scene_clear(&seen, &begun), SL_OK);
        CHECK(scene_is_bare() && !fat_has(&card, "aris"));
        fat_end(&card);
    }
}

/* Neither the card nor its top folder has a place for one name more. */
static void clearing__needs_no_room(void)
{
    for (unsigned exfat = 0; exfat < 2; exfat++) {
        struct sl_clear_snapshot seen;
        char path[64];
        bool begun = false;
        scene_new_as(exfat != 0);
        for (unsigned i = 0; fat_length(&card, &card.now->nodes[0]) == 1; i++) {
            (void)snprintf(path, sizeof path, "C%04u.MP4", i + 100);
            fat_put(&card, path, i, 64);
        }
        scene_delete(path);
        fat_put(&card, path, 7, 64);
        for (unsigned i = 0; i < FAT_PLACES; i++) { /* of its second piece, all but a few */
            (void)snprintf(path, sizeof path, "D%04u.MP4", i + 100);
            if (i < (exfat != 0 ? FAT_PLACES / 3 - 1 : FAT_PLACES - 1))
                fat_put(&card, path, i, 0);
        }
        fat_put(&card, "PRIVATE/M4ROOT/THMBNL/BIG.MP4", 6, scene_free());
        CHECK_EQ(scene_free(), 0);
        CHECK_EQ(scene_look(&seen), SL_OK);
        CHECK_EQ(scene_clear(&seen, &begun), SL_OK);
        CHECK(scene_is_bare());
        fat_end(&card);
    }
}

/* A card that lost its power has clusters in use that belong to no file: zeros do not reach what
 * lies there, be it a single one. */
static void clearing__stops_where_one_cluster_belongs_to_no_file(void)
{
    for (unsigned exfat = 0; exfat < 2; exfat++) {
        struct sl_clear_snapshot seen;
        bool begun = false;
        uint16_t last = FAT_CLUSTERS - 1;
        scene_new_as(exfat != 0);
        while (card.now->next[last] != 0)
            last--;
        card.now->next[last] = UINT16_MAX;
        CHECK_EQ(scene_look(&seen), SL_OK);
        CHECK_EQ(scene_clear(&seen, &begun), SL_E_SYSTEM);
        CHECK_EQ(scene_look(&seen), SL_OK);
        CHECK(begun && seen.facts.marked);
        fat_end(&card);
    }
}

/* ---- interrupted ---- */

static bool is_whole(unsigned node)
{
    struct fat_node *n = &card.now->nodes[node];
    char film[65], there[65] = "";
    unsigned seed = 0;

    for (uint64_t at = 0; at < n->size; at += 64) {
        uint16_t c = fat_cluster(&card, n, at / FAT_CLUSTER, false);
        size_t len = n->size - at < 64 ? (size_t)(n->size - at) : 64;
        memcpy(there, card.now->at[c] + at % FAT_CLUSTER, len);
        if (at == 0)
            (void)sscanf(there, "film%4u-", &seed); /* NOLINT(cert-err34-c) */
        fat_film(seed, at / 64, film);
        if (memcmp(film, there, len) != 0)
            return false;
    }
    return true;
}

/* What holds at every moment: whatever is listed and not ours is whole, and a card that hides film
 * is marked (CLEAR-11), or nothing was done to it yet. */
static void holds(const char *when, uint64_t number)
{
    struct sl_clear_snapshot seen;
    unsigned clips = 0;
    bool wrong = scene_look(&seen) != SL_OK;

    for (unsigned folder = 0; folder < FAT_NODES; folder++) {
        uint64_t at = 0, first = 0;
        char name[FAT_NAME];
        unsigned node = 0;
        if (!card.now->nodes[folder].used || !card.now->nodes[folder].folder)
            continue;
        while (fat_next(&card, folder, &at, &first, name, &node)) {
            if (card.now->nodes[node].folder || strncmp(name, "FILL", 4) == 0 ||
                strspn(name, "0123456789") == strlen(name))
                continue;
            wrong |= !is_whole(node);
            clips++;
        }
    }
    wrong |= clips != seen.facts.files;
    wrong |= fat_has(&card, "film") && !seen.facts.marked && clips != CLIPS;
    if (wrong)
        printf("# %s at call %ju: clips %u, marked %d\n", when, (uintmax_t)number, clips,
               seen.facts.marked);
    CHECK(!wrong);
}

/* The next run judges anew, and ends it. Where the mark is gone there is nothing to end. */
static void goes_on(void)
{
    struct sl_clear_snapshot seen;
    bool begun = false;

    CHECK_EQ(scene_look(&seen), SL_OK);
    if (!seen.facts.marked && !fat_has(&card, "film")) {
        CHECK(!fat_has(&card, "C0001") && !fat_has(&card, "PRIVATE"));
        return;
    }
    CHECK_EQ(scene_judge(&seen), SL_CLEAR_ALLOWED);
    CHECK_EQ(scene_clear(&seen, &begun), SL_OK);
    CHECK(scene_is_bare());
}

/* At first, when clips go, every second call; later, when only names are written, some. */
static uint64_t next_call(uint64_t n)
{
    return n + (n < 50 ? 2 * CHECK_SPARSE : 61 * CHECK_SPARSE);
}

static void dies_everywhere(bool exfat, bool cuts)
{
    bool died = true;

    for (uint64_t n = exfat ? 2 : 1; died; n = next_call(n)) {
        struct sl_clear_snapshot seen;
        bool begun = false;
        scene_new_as(exfat);
        CHECK_EQ(scene_look(&seen), SL_OK);
        memcpy(card.settled, card.now, sizeof *card.now);
        card.dies_at = n;
        card.cuts = cuts;
        CHECK((scene_clear(&seen, &begun) == SL_OK) == !card.dead);
        died = card.dead;
        fat_boot(&card);
        holds(cuts ? "power cut" : "killed", n);
        if (died)
            goes_on();
        fat_end(&card);
    }
}

static void clearing__goes_on_after_a_kill_at_any_call(void)
{
    dies_everywhere(false, false);
    dies_everywhere(true, false);
}

static void clearing__goes_on_after_a_power_cut_at_any_call(void)
{
    dies_everywhere(false, true);
    dies_everywhere(true, true);
}

/* Power may fail right after the mark went, and a card is free to keep that alone. */
static int unlinkat_settled(void *self, int dir, const char *path, int flags)
{
    if (strcmp(path, "FILL0000.BIN") == 0)
        CHECK(memcmp(card.settled, card.now, offsetof(struct fat_image, nodes)) == 0);
    return fat_unlinkat(self, dir, path, flags);
}

/* CLEAR-11 */
static void clearing__takes_the_mark_off_when_all_else_is_on_the_card(void)
{
    for (unsigned exfat = 0; exfat < 2; exfat++) {
        struct sl_clear_snapshot seen;
        bool begun = false;
        scene_new_as(exfat != 0);
        card.cuts = true;
        card.os.unlinkat = unlinkat_settled;
        CHECK_EQ(scene_look(&seen), SL_OK);
        CHECK_EQ(scene_clear(&seen, &begun), SL_OK);
        CHECK(scene_is_bare());
        fat_end(&card);
    }
}

/* Three times at random moments, FAT and exFAT in turn.
 * RUNS=1000 test_clear_overwrite: so many cards. */
static void clearing__goes_on_after_several_kills_and_power_cuts(void)
{
    const char *text = getenv("RUNS");
    uint64_t runs = text != NULL ? strtoull(text, NULL, 10) : 20 / CHECK_SPARSE;
    const uint64_t first = check_seed(1);

    for (uint64_t seed = first; seed - first < runs; seed++) {
        scene_new_as(seed % 2 == 0);
        for (unsigned life = 0; life < 3; life++) {
            uint64_t chance = fault_mix(4 * seed + life);
            struct sl_clear_snapshot seen;
            bool begun = false;
            CHECK_EQ(scene_look(&seen), SL_OK);
            if (scene_judge(&seen) != SL_CLEAR_ALLOWED) /* it came to its end */
                break;
            memcpy(card.settled, card.now, sizeof *card.now);
            card.dies_at = 1 + chance % (chance % 3 == 0 ? 900 : 40);
            card.cuts = chance / 64 % 2 == 0;
            (void)scene_clear(&seen, &begun);
            fat_boot(&card);
            holds("after several", seed);
        }
        goes_on();
        fat_end(&card);
    }
}

static unsigned left_to_ask; /* so often nobody asks to stop */

static bool stopped(void *who)
{
    (void)who;
    return left_to_ask == 0 || --left_to_ask == 0;
}

static void clearing__stops_when_asked_and_goes_on(void)
{
    for (unsigned n = 1; n < 40; n += 3) {
        struct sl_clear_snapshot seen;
        bool begun = false;
        scene_new();
        CHECK_EQ(scene_look(&seen), SL_OK);
        left_to_ask = n;
        voice.is_cancelled = stopped;
        CHECK_EQ(scene_clear(&seen, &begun), SL_E_CANCELLED);
        voice.is_cancelled = NULL;
        fat_boot(&card);
        holds("stopped", n);
        goes_on();
        fat_end(&card);
    }
}

/* ---- trouble ---- */

/* CLEAR-14: after an error there may be another card in the reader. Unmounting, mounting and the
 * mark come first: then nothing is gone. */
static void clearing__tries_nothing_after_an_error(void)
{
    for (uint64_t n = 1; n < 400; n = next_call(n)) {
        struct sl_clear_snapshot seen;
        bool begun = false;
        scene_new();
        CHECK_EQ(scene_look(&seen), SL_OK);
        card.fails_at = n;
        card.fails_with = EIO;
        CHECK(scene_clear(&seen, &begun) != SL_OK);
        CHECK_EQ(card.alien, 0);
        CHECK_EQ(begun, n > 3);
        fat_end(&card);
    }
}

/* Two cards of one maker, swapped in the reader while it works. */
static void clearing__writes_nothing_on_the_next_card(void)
{
    for (uint64_t n = 1; n < 400; n = next_call(n)) {
        struct sl_clear_snapshot seen;
        bool begun = false;
        scene_new();
        CHECK_EQ(scene_look(&seen), SL_OK);
        card.swapped_at = n;
        CHECK(scene_clear(&seen, &begun) != SL_OK);
        CHECK_EQ(card.alien, 0);
        fat_end(&card);
    }
}

/* CLEAR-8: what nobody judged stays, and so does everything else then. */
static void clearing__touches_nothing_on_a_card_that_changed(void)
{
    struct sl_clear_snapshot seen, now;
    bool begun = true;

    scene_new();
    CHECK_EQ(scene_look(&seen), SL_OK);
    fat_put(&card, "PRIVATE/M4ROOT/CLIP/C0010.MP4", 10, 5000);
    CHECK_EQ(scene_look(&now), SL_OK);
    CHECK(!sl_clear_is_same_card(&seen, &now));
    CHECK_EQ(scene_clear(&seen, &begun), SL_E_BROKEN);
    CHECK(!begun && fat_look(&card, -1, "FILL0000.BIN") < 0);
    card.number = 8;
    CHECK_EQ(scene_clear(&now, &begun), SL_E_BROKEN);
    CHECK(!begun && fat_look(&card, -1, "FILL0000.BIN") < 0);
    fat_end(&card);
}

static void (*meanwhile)(void); /* happens right before the first file goes */

static int unlinkat_late(void *self, int dir, const char *path, int flags)
{
    if (meanwhile != NULL)
        meanwhile();
    meanwhile = NULL;
    return fat_unlinkat(self, dir, path, flags);
}

static void shoot_on(void)
{
    card.now->nodes[fat_look(&card, -1, "PRIVATE/M4ROOT/CLIP/C0002.MP4")].time++;
}

static void shoot_more(void)
{
    fat_put(&card, "PRIVATE/M4ROOT/CLIP/C0012.MP4", 12, 5000);
}

/* CLEAR-12 */
static void clearing__leaves_a_clip_that_changes_or_comes_while_others_go(void)
{
    static const struct {
        void (*happens)(void);
        const char *stays;
    } rows[] = { { shoot_on, "PRIVATE/M4ROOT/CLIP/C0002.MP4" },
                 { shoot_more, "PRIVATE/M4ROOT/CLIP/C0012.MP4" } };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_clear_snapshot seen;
        bool begun = false;
        scene_new();
        card.os.unlinkat = unlinkat_late;
        CHECK_EQ(scene_look(&seen), SL_OK);
        meanwhile = rows[i].happens;
        CHECK_EQ(scene_clear(&seen, &begun), SL_E_BROKEN);
        CHECK(begun && fat_look(&card, -1, rows[i].stays) >= 0);
        CHECK(fat_look(&card, -1, "FILL0000.BIN") >= 0);
        fat_boot(&card);
        goes_on(); /* by a verdict that knows it */
        fat_end(&card);
    }
}

/* ---- a player ---- */

static void play(void)
{
    CHECK(fat_open(&card, -1, "PRIVATE/M4ROOT/CLIP/C0001.MP4", O_RDONLY, 0, 0) >= 0);
}

/* CLEAR-13: a clip that is open keeps its film when it is deleted. Before anything went, the card
 * is as it was; afterwards it says what lies beneath. */
static void clearing__waits_until_players_are_closed(void)
{
    for (unsigned late = 0; late < 2; late++) {
        struct sl_clear_snapshot seen;
        struct sl_err err = { 0 };
        const struct sl_clear_args in = scene_in();
        bool begun = false;
        scene_new();
        card.os.unlinkat = unlinkat_late;
        CHECK_EQ(scene_look(&seen), SL_OK);
        meanwhile = late != 0 ? play : NULL;
        if (late == 0)
            play();
        CHECK_EQ(sl_clear_erase_card(&in, &seen, &begun, &err), SL_E_RETRY);
        CHECK(strcmp(err.kind, "in-use") == 0);
        CHECK_EQ(begun, late != 0);
        CHECK_EQ(fat_look(&card, -1, "FILL0000.BIN") >= 0, late != 0);
        CHECK(fat_has(&card, "film0001"));
        fat_boot(&card);
        goes_on();
        fat_end(&card);
    }
}

/* Film of a clip that no folder names: the card was pulled out at such a moment. Nobody who fills
 * free space reaches it. */
static void clearing__is_not_done_while_film_lies_beyond_reach(void)
{
    struct sl_clear_snapshot seen;
    struct sl_err err = { 0 };
    const struct sl_clear_args in = scene_in();
    bool begun = false;

    scene_new();
    fat_put(&card, "PRIVATE/M4ROOT/CLIP/C0011.MP4", 11, 2200000);
    int node = fat_look(&card, -1, "PRIVATE/M4ROOT/CLIP/C0011.MP4");
    struct fat_node *clip = &card.now->nodes[node];
    uint16_t first = clip->first;
    clip->first = 0; /* and its clusters stay taken */
    clip->size = 0;
    CHECK_EQ(scene_look(&seen), SL_OK);
    CHECK_EQ(scene_judge(&seen), SL_CLEAR_UNACCOUNTED_DATA);
    CHECK_EQ(sl_clear_erase_card(&in, &seen, &begun, &err), SL_E_SYSTEM); /* had it come later */
    CHECK(strcmp(err.kind, "astray") == 0 && begun);
    CHECK(fat_look(&card, -1, "FILL0000.BIN") >= 0 && fat_has(&card, "film0011"));
    struct fat_node repaired = { .first = first };
    fat_free_chain(&card, &repaired);
    goes_on();
    fat_end(&card);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(clearing__leaves_neither_film_nor_names),
        CASE(clearing__leaves_no_piece_of_a_name),
        CASE(clearing__stops_where_one_cluster_belongs_to_no_file),
        CASE(clearing__needs_no_room),
        CASE(clearing__goes_on_after_a_kill_at_any_call),
        CASE(clearing__goes_on_after_a_power_cut_at_any_call),
        CASE(clearing__takes_the_mark_off_when_all_else_is_on_the_card),
        CASE(clearing__goes_on_after_several_kills_and_power_cuts),
        CASE(clearing__stops_when_asked_and_goes_on),
        CASE(clearing__tries_nothing_after_an_error),
        CASE(clearing__writes_nothing_on_the_next_card),
        CASE(clearing__touches_nothing_on_a_card_that_changed),
        CASE(clearing__leaves_a_clip_that_changes_or_comes_while_others_go),
        CASE(clearing__waits_until_players_are_closed),
        CASE(clearing__is_not_done_while_film_lies_beyond_reach),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
