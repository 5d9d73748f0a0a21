/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A card of 100,000 files, in folders of a thousand: safe to format, and all of them come back.
 */
#include "fake/world.h"
#include "sample.h"

#define FILES  sample_size(100000, 20000) /* either is more than one manifest holds */
#define FOLDER 1000u

static bool all_came_back(const struct world *w)
{
    char name[64], text[64];
    unsigned good = 0;

    for (unsigned i = 0; i < FILES; i++) {
        char have[64] = "";
        (void)snprintf(name, sizeof name, "back/DCIM/%03u/%05u.jpg", i / FOLDER, i);
        int len = snprintf(text, sizeof text, "frame %u", i);
        int fd = open(world_path(w, name), O_RDONLY | O_CLOEXEC);
        good += fd >= 0 && read(fd, have, sizeof have) == len && strcmp(have, text) == 0 ? 1 : 0;
        if (fd >= 0)
            (void)close(fd);
    }
    return good == FILES;
}

static void offload__takes_a_hundred_thousand_files(void)
{
    char name[64], text[64];
    struct sl_verdict v;
    struct world w;

    world_new(&w, 2, 1);
    w.threads = true;
    for (unsigned i = 0; i < FILES; i++) {
        (void)snprintf(name, sizeof name, "card/DCIM/%03u/%05u.jpg", i / FOLDER, i);
        if (i % FOLDER == 0)
            world_folders_to(&w, name);
        int len = snprintf(text, sizeof text, "frame %u", i);
        world_must(folder_write(world_path(&w, name), text, (size_t)len) == 0, name);
    }
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    CHECK_EQ(v.files, FILES);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(all_came_back(&w));
    if (check_failures > 0)
        printf("# %s\n# %s\n", w.err.text, w.heard);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__takes_a_hundred_thousand_files),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
