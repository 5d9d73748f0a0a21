/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a walk refuses: limits, each at its edge, cards that contradict themselves, and what
 * cannot be opened or read; and the sentences it says then.
 */
#include "card/card.h"

#include <assert.h>

#include "card/internal.h"
#include "card/read_first.h"
#include "card/read_second.h"
#include "check.h"
#include "fixture.h"

#define NAME_255                                                                                   \
    "dddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd"       \
    "dddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd"       \
    "ddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd"

static sl_rc walk_with(const struct sl_os *os, struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;

    SL_TRY(sl_card_open(os, scene_root, &card, err));
    return sl_card_hash_listing(card, NULL, NULL, err);
}

/* Make a file of `path_bytes` beneath the card: 15 folders, "x", and a name that makes it up. */
static void make_deep_file(size_t path_bytes)
{
    size_t name_bytes = path_bytes - (size_t)15 * 256 - 2;
    int dir = open(scene_root, O_PATH | O_DIRECTORY | O_CLOEXEC);

    static_assert(sizeof NAME_255 == 256);
    scene_must(dir >= 0 && name_bytes <= 255, "deep");
    for (int i = 0; i < 16; i++) {
        const char *name = i < 15 ? NAME_255 : "x";
        scene_must(mkdirat(dir, name, 0755) == 0, "deep");
        int next = openat(dir, name, O_PATH | O_DIRECTORY | O_CLOEXEC);
        scene_must(next >= 0 && close(dir) == 0, "deep");
        dir = next;
    }
    int fd = openat(dir, &NAME_255[255 - name_bytes], O_CREAT | O_WRONLY | O_CLOEXEC, 0644);
    scene_must(fd >= 0 && write(fd, "deep", 4) == 4, "deep");
    scene_must(close(fd) == 0 && close(dir) == 0, "deep");
}

static void read_both_ways(struct sl_card *card, const struct sl_card_item *item)
{
    SL_AUTO_FREE(first_read) *r = NULL;
    SL_AUTO_FREE(second_read) *s = NULL;
    struct sl_err err = { 0 };
    char bytes[8] = "";
    struct iovec to = { bytes, sizeof bytes };
    const uint8_t *piece = NULL;
    size_t got = 0;

    CHECK_EQ(sl_first_read_open(card, sl_card_item_path(item), &item->stamp, &r, &err), SL_OK);
    CHECK_EQ(sl_first_read_next(r, &to, 1, &got, &err), SL_OK);
    CHECK(got == 4 && memcmp(bytes, "deep", 4) == 0);
    CHECK_EQ(sl_second_read_new(card, &s, &err), SL_OK);
    CHECK_EQ(
        sl_second_read_range(s, sl_card_item_path(item), &item->stamp, 0, 4, &piece, &got, &err),
        SL_OK);
    CHECK(got == 4 && memcmp(piece, "deep", 4) == 0);
}

static void walk__takes_a_path_of_4096_bytes(void)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item item = { 0 };
    struct sl_err err = { 0 };
    bool more = true;

    scene_new();
    make_deep_file(SL_PATH_MAX);
    CHECK_EQ(sl_card_open(sl_os_real(), scene_root, &card, &err), SL_OK);
    CHECK_EQ(sl_card_walk_new(card, &walk, &err), SL_OK);
    for (int i = 0; i < 18; i++)
        CHECK_EQ(sl_card_walk_next(walk, &item, &more, &err), SL_OK);
    CHECK(more);
    CHECK_EQ(item.path_bytes, SL_PATH_MAX);
    CHECK_EQ(strlen(item.path), SL_PATH_MAX);
    read_both_ways(card, &item);
    CHECK_EQ(sl_card_walk_next(walk, &item, &more, &err), SL_OK);
    CHECK(!more);
    scene_end();
}

static void walk__refuses_a_path_of_4097_bytes(void)
{
    struct sl_err err = { 0 };

    scene_new();
    make_deep_file(SL_PATH_MAX + 1);
    CHECK_EQ(walk_with(sl_os_real(), &err), SL_E_USAGE);
    CHECK(strstr(err.text, "4097 bytes") != NULL);
    scene_end();
}

static void walk__comes_back_from_deep_folders(void)
{
    struct sl_card_totals totals = { 0 };
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_err err = { 0 };
    char path[512] = "";

    scene_new();
    for (int depth = 0; depth < 40; depth++) { /* names on both sides of every folder */
        size_t len = strlen(path);
        (void)snprintf(path + len, sizeof path - len, "%sm", depth > 0 ? "/" : "");
        scene_folder(path);
        len = strlen(path);
        path[len - 1] = 'z';
        scene_file(path, 1);
        path[len - 1] = 'a';
        scene_file(path, 1);
        path[len - 1] = 'm';
    }
    CHECK_EQ(sl_card_open(sl_os_real(), scene_root, &card, &err), SL_OK);
    CHECK_EQ(sl_card_hash_listing(card, NULL, &totals, &err), SL_OK);
    CHECK_EQ(totals.files, 80);
    CHECK_EQ(totals.folders, 41);
    scene_end();
}

static void walk__counts_items_to_the_limit(void)
{
    struct sl_err err = { 0 };

    scene_new();
    scene_file("a", 0);
    for (uint64_t spare = 1; spare <= 2; spare++) { /* the card's folder and one file are two */
        SL_AUTO_FREE(card) *card = NULL;
        SL_AUTO_FREE(card_walk) *walk = NULL;
        struct sl_card_item item;
        bool more = false;

        CHECK_EQ(sl_card_open(sl_os_real(), scene_root, &card, &err), SL_OK);
        CHECK_EQ(sl_card_walk_new(card, &walk, &err), SL_OK);
        walk->items = SL_ROLL_FILES_MAX - spare;
        CHECK_EQ(sl_card_walk_next(walk, &item, &more, &err), SL_OK);
        CHECK_EQ(sl_card_walk_next(walk, &item, &more, &err), spare == 2 ? SL_OK : SL_E_USAGE);
    }
    CHECK(strstr(err.text, "10000000") != NULL);
    scene_end();
}

static void walk__holds_names_to_the_limit(void)
{
    const size_t need = sizeof "a" + sizeof(uint32_t);
    struct sl_err err = { 0 };

    scene_new();
    scene_file("a", 0);
    for (size_t spare = need - 1; spare <= need; spare++) {
        SL_AUTO_FREE(card) *card = NULL;
        SL_AUTO_FREE(card_walk) *walk = NULL;
        struct sl_card_item item;
        bool more = false;

        CHECK_EQ(sl_card_open(sl_os_real(), scene_root, &card, &err), SL_OK);
        CHECK_EQ(sl_card_walk_new(card, &walk, &err), SL_OK);
        walk->name_bytes = SL_CARD_NAMES_BYTES_MAX - spare;
        CHECK_EQ(sl_card_walk_next(walk, &item, &more, &err), spare == need ? SL_OK : SL_E_USAGE);
    }
    CHECK(strstr(err.text, "too many names") != NULL);
    scene_end();
}

static void walk__takes_files_to_the_limit(void)
{
    struct spoilt_os s;
    struct sl_err err = { 0 };

    scene_new();
    scene_file("clip", 1);
    spoilt_os_init(&s);
    s.sized = (off_t)SL_FILE_BYTES_MAX;
    CHECK_EQ(walk_with(&s.os, &err), SL_OK);
    s.sized++;
    CHECK_EQ(walk_with(&s.os, &err), SL_E_USAGE);
    CHECK(strstr(err.text, "'clip' is too large") != NULL);
    scene_end();
}

static void walk__refuses_names_that_cannot_be(void)
{
    static const struct {
        const char *why;
        const char *ghosts[2];
    } damage[] = {
        { "a name twice", { "twin", "twin" } }, { "a slash in a name", { "a/b", NULL } },
        { "the way up", { "..", NULL } },       { "no name", { "", NULL } },
        { "the folder itself", { ".", NULL } }, { "a name without a file", { "ghost", NULL } },
    };

    for (size_t i = 0; i < sizeof damage / sizeof *damage; i++) {
        struct spoilt_os s;
        struct sl_err err = { 0 };

        scene_new();
        scene_file("twin-of-none", 1);
        spoilt_os_init(&s);
        s.ghosts[0] = damage[i].ghosts[0];
        s.ghosts[1] = damage[i].ghosts[1];
        CHECK_EQ(walk_with(&s.os, &err), SL_E_BROKEN);
        if (err.rc != SL_E_BROKEN)
            printf("# was let pass: %s\n", damage[i].why);
        scene_end();
    }
}

static void walk__names_what_it_cannot_open(void)
{
    static const struct {
        int why;
        sl_rc rc;
        const char *says;
    } faults[] = {
        { EACCES, SL_E_SYSTEM, "cannot read 'deep/folder' on the card: permission denied" },
        { EIO, SL_E_SYSTEM, "cannot read 'deep/folder' on the card: Input/output error" },
        { EMFILE, SL_E_SYSTEM, "cannot read 'deep/folder' on the card: Too many open files" },
        { ENOENT, SL_E_BROKEN, "'deep/folder' changed while the card was being read" },
        { ELOOP, SL_E_BROKEN, "'deep/folder' changed while the card was being read" },
    };

    scene_new();
    scene_folder("deep");
    scene_folder("deep/folder");
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        struct spoilt_os s;
        struct sl_err err = { 0 };

        spoilt_os_init(&s);
        s.open_name = "deep/folder";
        s.open_errno = faults[i].why;
        CHECK_EQ(walk_with(&s.os, &err), faults[i].rc);
        CHECK(strstr(err.text, faults[i].says) != NULL);
    }
    scene_end();
}

static void walk__fails_on_a_folder_closed_to_this_person(void)
{
    struct sl_err err = { 0 };

    scene_new();
    scene_folder("closed");
    scene_must(chmod(scene_path("closed"), 0) == 0, "chmod");
    if (geteuid() == 0)
        check_skip("root may read everything");
    else
        CHECK_EQ(walk_with(sl_os_real(), &err), SL_E_SYSTEM);
    CHECK(geteuid() == 0 || strstr(err.text, "'closed'") != NULL);
    scene_must(chmod(scene_path("closed"), 0700) == 0, "chmod");
    scene_end();
}

static void walk__passes_a_closed_folder_where_it_is_told_to(void)
{
    static const struct {
        int why;
        sl_rc rc;
    } faults[] = { { EACCES, SL_OK }, { EPERM, SL_OK }, { EIO, SL_E_SYSTEM } };

    scene_new();
    scene_folder("deep");
    scene_folder("deep/folder");
    scene_file("deep/later", 1);
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        static struct sl_card_item item;
        SL_AUTO_FREE(card) *card = NULL;
        SL_AUTO_FREE(card_walk) *walk = NULL;
        static struct spoilt_os s; /* outlives the card */
        bool more = true, closed = false;
        sl_rc rc = SL_OK;

        spoilt_os_init(&s);
        s.open_name = "deep/folder";
        s.open_errno = faults[i].why;
        CHECK_EQ(sl_card_open(&s.os, scene_path("."), &card, NULL), SL_OK);
        CHECK_EQ(sl_card_walk_new(card, &walk, NULL), SL_OK);
        sl_card_walk_skip_denied(walk);
        while (rc == SL_OK && more) {
            rc = sl_card_walk_next(walk, &item, &more, NULL);
            closed |= rc == SL_OK && more && item.type == SL_CARD_DENIED;
        }
        CHECK_EQ(rc, faults[i].rc);
        CHECK_EQ(closed, rc == SL_OK);
        CHECK(rc != SL_OK || strcmp(item.path, "deep/later") == 0);
    }
    scene_end();
}

static void walk__passes_over_what_a_system_keeps_and_closes(void)
{
    static const struct {
        const char *folder;
        int why;
        enum sl_card_type type; /* SL_CARD_FOLDER: it ends the walk */
    } faults[] = {
        { "lost+found", EACCES, SL_CARD_OS_DENIED },
        { ".Spotlight-V100", EPERM, SL_CARD_OS_DENIED },
        { "System Volume Information", EACCES, SL_CARD_OS_DENIED },
        { "$Recycle.Bin/S-1-5-18", EACCES, SL_CARD_OS_DENIED },
        { ".fseventsd", EIO, SL_CARD_FOLDER },
        { "DCIM/.Trashes", EACCES, SL_CARD_FOLDER }, /* systems have theirs at the top */
        { "lost+found.old", EACCES, SL_CARD_FOLDER },
    };

    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        static struct sl_card_item item;
        SL_AUTO_FREE(card) *card = NULL;
        SL_AUTO_FREE(card_walk) *walk = NULL;
        static struct spoilt_os s; /* outlives the card */
        bool more = true, passed = false;
        sl_rc rc = SL_OK;

        scene_new();
        scene_folder("DCIM");
        scene_folder("$Recycle.Bin");
        scene_folder(faults[i].folder);
        spoilt_os_init(&s);
        s.open_name = faults[i].folder;
        s.open_errno = faults[i].why;
        CHECK_EQ(sl_card_open(&s.os, scene_path("."), &card, NULL), SL_OK);
        CHECK_EQ(sl_card_walk_new(card, &walk, NULL), SL_OK);
        while (rc == SL_OK && more) {
            rc = sl_card_walk_next(walk, &item, &more, NULL);
            passed |= rc == SL_OK && more && item.type == SL_CARD_OS_DENIED &&
                      strcmp(item.path, faults[i].folder) == 0;
        }
        CHECK_EQ(rc, faults[i].type == SL_CARD_OS_DENIED ? SL_OK : SL_E_SYSTEM);
        CHECK_EQ(passed, faults[i].type == SL_CARD_OS_DENIED);
        scene_end();
    }
}

static void note_closed(void *who, const struct sl_card_item *item)
{
    char *told = who;
    size_t used = strlen(told);

    if (item->type == SL_CARD_DENIED)
        (void)snprintf(told + used, 200 - used, "%s ", item->path);
}

static void identity__tells_at_once_of_all_that_is_closed(void)
{
    static struct spoilt_os s; /* outlives the card */
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_card_identity id = { .totals.files = 77 };
    struct sl_err err = { 0 };
    char told[200] = "";

    scene_new();
    scene_folder("a");
    scene_folder("a/shut");
    scene_folder("b");
    scene_folder("lost+found");
    scene_file("b/clip", 5);
    scene_file("b/clip.shut", 5); /* of a file it is asked where its mode leaves a doubt */
    scene_must(chmod(scene_path("b/clip.shut"), 0600) == 0, "chmod");
    scene_file("b/._clip.shut", 5); /* a Mac's */
    scene_must(chmod(scene_path("b/._clip.shut"), 0600) == 0, "chmod");
    spoilt_os_init(&s);
    s.open_name = "shut";
    s.open_errno = EACCES;
    CHECK_EQ(sl_card_open(&s.os, scene_path("."), &card, NULL), SL_OK);
    CHECK_EQ(sl_card_identify(card, &(struct sl_card_observer){ note_closed, told }, &id, &err),
             SL_E_SYSTEM);
    CHECK(strcmp(told, "a/shut b/clip.shut ") == 0);
    CHECK(strstr(err.text, "cannot read 'a/shut' and 1 more on the card") != NULL);
    CHECK_EQ(id.totals.files, 77);
    scene_end();
}

static void open__says_what_is_not_a_card(void)
{
    struct sl_card *card = NULL;
    struct sl_err err = { 0 };

    scene_new();
    scene_file("file", 1);
    CHECK_EQ(sl_card_open(sl_os_real(), scene_path("file"), &card, &err), SL_E_USAGE);
    CHECK(strstr(err.text, "is not a folder") != NULL);
    CHECK_EQ(sl_card_open(sl_os_real(), scene_path("none"), &card, &err), SL_E_MISSING);
    CHECK(strstr(err.text, "there is no card at") != NULL);
    CHECK(card == NULL);
    scene_end();
}

static void open__follows_a_link_that_the_person_gave(void)
{
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_card_totals totals = { 0 };
    struct sl_err err = { 0 };

    scene_new();
    scene_folder("real");
    scene_file("real/clip", 2);
    scene_must(symlink("real", scene_path("link")) == 0, "link");
    CHECK_EQ(sl_card_open(sl_os_real(), scene_path("link"), &card, &err), SL_OK);
    CHECK_EQ(sl_card_hash_listing(card, NULL, &totals, &err), SL_OK);
    CHECK_EQ(totals.bytes, 2);
    CHECK(sl_card_fd(card) >= 0);
    scene_end();
}

static void messages__escape_names_and_keep_the_end_of_long_ones(void)
{
    char shown[SL_CARD_SHOWN_BYTES], name[600];

    CHECK(strcmp(sl_card_display_path(scene_view("a\x1b[31mb"), shown), "a\\x1b[31mb") == 0);
    for (size_t len = 180; len < 240; len++) { /* around the edge, two bytes a character */
        for (size_t i = 0; i < len; i++)
            memcpy(name + 2 * i, "\xd8\xb5", 2);
        memcpy(name + 2 * len, "end", 4);
        (void)sl_card_display_path(scene_view(name), shown);
        CHECK(strlen(shown) < SL_CARD_SHOWN_BYTES);
        CHECK(strncmp(shown, "...\xd8", 4) == 0);
        CHECK(strcmp(shown + strlen(shown) - 3, "end") == 0);
    }
    for (size_t len = 200; len < 240; len++) {
        memset(name, 'x', len);
        name[len] = '\0';
        (void)sl_card_display_path(scene_view(name), shown);
        CHECK_EQ(strlen(shown), len < SL_CARD_SHOWN_BYTES - 3 ? len : SL_CARD_SHOWN_BYTES - 1);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(walk__takes_a_path_of_4096_bytes),
        CASE(walk__refuses_a_path_of_4097_bytes),
        CASE(walk__comes_back_from_deep_folders),
        CASE(walk__counts_items_to_the_limit),
        CASE(walk__holds_names_to_the_limit),
        CASE(walk__takes_files_to_the_limit),
        CASE(walk__refuses_names_that_cannot_be),
        CASE(walk__names_what_it_cannot_open),
        CASE(walk__fails_on_a_folder_closed_to_this_person),
        CASE(walk__passes_a_closed_folder_where_it_is_told_to),
        CASE(walk__passes_over_what_a_system_keeps_and_closes),
        CASE(identity__tells_at_once_of_all_that_is_closed),
        CASE(open__says_what_is_not_a_card),
        CASE(open__follows_a_link_that_the_person_gave),
        CASE(messages__escape_names_and_keep_the_end_of_long_ones),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
