/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A machine that runs out of memory while it reads the journal: that is nobody's fault, and no
 * keeper may be called a liar for it.
 */
#include <sys/mman.h>

#include "journal/sample_authors.h"

#define PAGE       4096u
#define MAPS_MAX   200000u /* some systems grant a million: too many to use up here */
#define MAPS_TRIED 64u

struct maps { /* a process may have so many: all of them, taken */
    uint8_t *at;
    size_t taken;
};

/* Every second page is another map. */
static bool take_all(struct maps *m)
{
    m->at = mmap(NULL, (size_t)2 * MAPS_MAX * PAGE, PROT_NONE,
                 MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (m->at == MAP_FAILED)
        return false;
    while (m->taken < MAPS_MAX && mprotect(m->at + 2 * m->taken * PAGE, PAGE, PROT_READ) == 0)
        m->taken++;
    return m->taken < MAPS_MAX;
}

static void give_back(struct maps *m)
{
    if (m->taken > 0)
        (void)mprotect(m->at + 2 * --m->taken * PAGE, PAGE, PROT_NONE);
}

/* Two maps more with every try, until the journal can be read. */
static void want__of_memory_is_held_against_no_keeper(void)
{
    struct cast c;
    struct maps maps = { 0 };
    unsigned failed = 0;

#ifdef CHECK_SANITIZED
    check_skip("a sanitizer needs maps of its own");
    return;
#endif
    cast_new(&c);
    cast_begin(&c);
    c.writer.vault->net.connections = 1; /* no threads: they would need maps, too */
    bool all = take_all(&maps);
    for (unsigned i = 0; all && i < MAPS_TRIED; i++, give_back(&maps)) {
        SL_AUTO_FREE(journal) *j = NULL;
        sl_rc rc = sl_journal_load(sl_os_real(), c.writer.vault, true, NULL, &j, NULL);
        failed += rc == SL_E_SYSTEM ? 1 : 0;
        if (rc == SL_E_SYSTEM)
            continue;
        CHECK_EQ(rc, SL_OK);
        CHECK_EQ(j != NULL ? j->entry_count : 0, 3);
        for (size_t k = 0; j != NULL && k < j->keeper_count; k++)
            CHECK_EQ(j->keepers[k].lied + j->keepers[k].unrecognised + j->keepers[k].missing, 0);
    }
    if (maps.at != MAP_FAILED)
        (void)munmap(maps.at, (size_t)2 * MAPS_MAX * PAGE);
    if (!all)
        check_skip("this system grants more maps than this test takes");
    else
        CHECK(failed > 0 && failed < MAPS_TRIED);
    cast_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(want__of_memory_is_held_against_no_keeper),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
