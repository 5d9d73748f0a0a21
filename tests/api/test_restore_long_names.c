/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A card's names on a disk that has less room for names: they are shortened, and none is lost to
 * another. eCryptfs takes 143 bytes; tests/story/52-exfat.sh has names over 255.
 */
#include <errno.h>

#include "fake/world.h"

#define ROOM 143u

static int small_fstatat(void *self, int dir, const char *path, struct stat *ret)
{
    const char *slash = strrchr(path, '/');

    (void)self;
    if (strlen(slash != NULL ? slash + 1 : path) > ROOM) {
        errno = ENAMETOOLONG;
        return -1;
    }
    return sl_os_real()->fstatat(NULL, dir, path, ret);
}

static int small_renameat(void *self, int from_dir, const char *from, int dir, const char *to,
                          bool replace)
{
    CHECK(strlen(to) <= ROOM);
    return world_os_renameat(self, from_dir, from, dir, to, replace);
}

static void restore__shortens_names_and_keeps_them_apart(void)
{
    static struct world_os os;
    struct sl_restored r = { 0 };
    char path[2][500], name[201], *found[8];
    struct world w;

    world_new(&w, 3, 2);
    memset(name, 'n', sizeof name - 1);
    name[sizeof name - 1] = '\0';
    for (int i = 0; i < 2; i++) {
        (void)snprintf(path[i], sizeof path[i], "card/%s/%s%d.MOV", name, name, i);
        world_file(&w, path[i], i + 1, 5000);
    }
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    (void)world_os_start(&os);
    os.fault.os.fstatat = small_fstatat;
    os.fault.os.renameat = small_renameat;
    for (int again = 0; again < 2; again++) { /* the second time everything is there */
        CHECK_EQ(world_restore(&w, &os.fault.os, "camera/A001", "back", &r), SL_OK);
        CHECK(world_said(&w, "is too long for this disk"));
        CHECK_EQ(r.files, 2);
        CHECK_EQ(r.kept_files, again == 0 ? 0 : 2);
    }
    size_t count = world_names(world_path(&w, "back"), found, 8);
    for (size_t i = 0; i < count; i++) {
        char *files[8], in[FOLDER_TEXT * 2];
        (void)snprintf(in, sizeof in, "back/%.200s", found[i]);
        if (found[i][0] == 'n') {
            size_t inside = world_names(world_path(&w, in), files, 8);
            CHECK_EQ(inside, 2);
            for (size_t k = 0; k < inside; k++) {
                CHECK(strlen(files[k]) <= ROOM && strstr(files[k], ".MOV") != NULL);
                free(files[k]);
            }
        }
        free(found[i]);
    }
    CHECK_EQ(count, 2); /* and the roll's MHL */
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(restore__shortens_names_and_keeps_them_apart),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
