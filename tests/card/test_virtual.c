/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A card that is put together: walked and read as any other, with the real card's bytes in it and
 * such as lie nowhere.
 */
#include "card/virtual.h"

#include "card/read_first.h"
#include "card/read_second.h"
#include "fixture.h"

#define MADE_BYTES 70000u

static int give(const void *who, uint64_t at, void *to, size_t count)
{
    const uint8_t *mask = who;

    for (size_t i = 0; i < count; i++)
        ((uint8_t *)to)[i] = (uint8_t)(scene_byte(at + i) ^ *mask);
    return 0;
}

static const uint8_t mask = 0x5a;
static const struct sl_virtual_file FILES[] = {
    { .path = "CLIP/Proxy/C2.MP4", .read = give, .ctx = &mask, .size = MADE_BYTES },
    { .path = "CLIP/Proxy/C1.MP4", .real_path = "SUB/C1S03.MP4" },
    { .path = "CLIP-2/Proxy/C1.MP4", .real_path = "SUB/C1S03.MP4" },
    { .path = "top.MP4", .read = give, .ctx = &mask, .size = 1 },
};

static void begin(struct sl_virtual_card **p, struct sl_card **card)
{
    scene_new();
    scene_folder("SUB");
    scene_file("SUB/C1S03.MP4", 50000);
    CHECK_EQ(sl_virtual_card_new(sl_os_real(), scene_root, FILES, 4, 1700000000, p, NULL), SL_OK);
    CHECK_EQ(sl_card_open(sl_virtual_card_os(*p), "anywhere", card, NULL), SL_OK);
}

static void picked__is_walked_like_any_card(void)
{
    static const char *const want[] = { ".",
                                        "CLIP",
                                        "CLIP/Proxy",
                                        "CLIP/Proxy/C1.MP4",
                                        "CLIP/Proxy/C2.MP4",
                                        "CLIP-2",
                                        "CLIP-2/Proxy",
                                        "CLIP-2/Proxy/C1.MP4",
                                        "top.MP4" };
    SL_AUTO_FREE(virtual_card) *p = NULL;
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(card_walk) *walk = NULL;
    static struct sl_card_item item;
    bool more = true;
    size_t count = 0;

    begin(&p, &card);
    CHECK_EQ(sl_card_walk_new(card, &walk, NULL), SL_OK);
    while (sl_card_walk_next(walk, &item, &more, NULL) == SL_OK && more) {
        CHECK(count < 9 && strcmp(item.path, want[count]) == 0);
        count++;
    }
    CHECK_EQ(count, 9);
    struct sl_card_totals t;
    sl_card_walk_get_summary(walk, NULL, &t);
    CHECK_EQ(t.files, 4);
    CHECK_EQ(t.bytes, 2 * 50000 + MADE_BYTES + 1);
    scene_end();
}

/* Both readings, of the real card's file and of one that was made. */
static void picked__gives_the_same_bytes_twice(void)
{
    static const struct {
        const char *path;
        size_t bytes;
        uint8_t mask;
    } files[] = { { "CLIP/Proxy/C1.MP4", 50000, 0 }, { "CLIP/Proxy/C2.MP4", MADE_BYTES, 0x5a } };
    SL_AUTO_FREE(virtual_card) *p = NULL;
    SL_AUTO_FREE(card) *card = NULL;
    static uint8_t room[MADE_BYTES];

    begin(&p, &card);
    for (size_t i = 0; i < 2; i++) {
        SL_AUTO_FREE(first_read) *first = NULL;
        SL_AUTO_FREE(second_read) *second = NULL;
        const struct sl_view path = scene_view(files[i].path);
        struct sl_card_stamp stamp = { files[i].bytes, 1700000000, 0 };
        if (files[i].mask == 0)
            stamp = scene_stamp("SUB/C1S03.MP4");
        struct iovec to = { room, files[i].bytes };
        const uint8_t *piece = NULL;
        size_t got = 0;
        CHECK_EQ(sl_first_read_open(card, path, &stamp, &first, NULL), SL_OK);
        for (size_t done = 0; done < files[i].bytes; done += got) {
            to = (struct iovec){ room + done, files[i].bytes - done };
            CHECK_EQ(sl_first_read_next(first, &to, 1, &got, NULL), SL_OK);
            if (got == 0)
                break;
        }
        CHECK_EQ(room[files[i].bytes - 1], scene_byte(files[i].bytes - 1) ^ files[i].mask);
        CHECK_EQ(sl_second_read_new(card, &second, NULL), SL_OK);
        CHECK_EQ(sl_second_read_range(second, path, &stamp, 100, 1000, &piece, &got, NULL), SL_OK);
        CHECK(got > 0 && piece != NULL && memcmp(piece, room + 100, got) == 0);
    }
    scene_end();
}

static void picked__has_nothing_else_of_the_card(void)
{
    static const char *const others[] = { "SUB", "SUB/C1S03.MP4", "CLIP/C1.MP4", "..", "CLIP/.." };
    SL_AUTO_FREE(virtual_card) *p = NULL;
    SL_AUTO_FREE(card) *card = NULL;
    struct stat top;

    begin(&p, &card);
    for (size_t i = 0; i < 3; i++)
        CHECK(sl_card_open_path(card, scene_view(others[i]), 0) < 0);
    CHECK_EQ(sl_card_stat_top_folder(card, &top), 0); /* nothing leads above it */
    CHECK(S_ISDIR(top.st_mode));
    scene_end();
}

static void picked__may_be_empty(void)
{
    SL_AUTO_FREE(virtual_card) *p = NULL;
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_card_totals t;

    scene_new();
    CHECK_EQ(sl_virtual_card_new(sl_os_real(), scene_root, NULL, 0, 5, &p, NULL), SL_OK);
    CHECK_EQ(sl_card_open(sl_virtual_card_os(p), "x", &card, NULL), SL_OK);
    CHECK_EQ(sl_card_hash_listing(card, (uint8_t[SL_SHA256_BYTES]){ 0 }, &t, NULL), SL_OK);
    CHECK_EQ(t.files, 0);
    CHECK_EQ(t.folders, 1);
    scene_end();
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(picked__is_walked_like_any_card),
        CASE(picked__gives_the_same_bytes_twice),
        CASE(picked__has_nothing_else_of_the_card),
        CASE(picked__may_be_empty),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
