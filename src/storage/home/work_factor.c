/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses scrypt work factors from the headers of a home's files; work_factor.h has the rules.
 */
#include "home/work_factor.h"

#include <stdio.h>

#include "home/internal.h"

#ifdef __wasm__
#define WORK_USUAL SL_WORK_PAGE
#else
#define WORK_USUAL SL_AGE_WORK_DEFAULT
#endif

unsigned sl_work_factor(bool low_memory, unsigned at_least)
{
    const unsigned work = low_memory ? SL_WORK_LOW_MEMORY : WORK_USUAL;

    return work > at_least ? work : at_least;
}

sl_rc sl_home_raise_work_factor(struct sl_home *h, const char *path, unsigned *work,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_HOME_FILE);

    const sl_rc rc = sl_shelf_read(h->shelf, path, &file, err);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc;
    const unsigned found = sl_age_work_factor(sl_buf_view(&file));
    *work = found > *work ? found : *work;
    return SL_OK;
}

struct search {
    struct sl_home *home;
    unsigned work;
};

static sl_rc search_production(void *who, const char *alias, struct sl_err *err)
{
    static const char *const names[] = { "vault.age", "share-1.age", "share-2.age" };
    struct search *s = who;

    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        char path[SL_HOME_INSIDE];
        (void)snprintf(path, sizeof path, "productions/%s/%s", alias, names[i]);
        SL_TRY(sl_home_raise_work_factor(s->home, path, &s->work, err));
    }
    return SL_OK;
}

sl_rc sl_home_work_factor(struct sl_home *h, bool low_memory, unsigned *ret, struct sl_err *err)
{
    struct search s = { h, sl_work_factor(low_memory, h->inherited_work) };

    SL_TRY(sl_home_raise_work_factor(h, SL_PERSON_SEALED, &s.work, err));
    SL_TRY(sl_home_productions(h, search_production, &s, err));
    *ret = s.work;
    return SL_OK;
}

void sl_home_inherit_work_factor(struct sl_home *h, unsigned work)
{
    h->inherited_work = work;
}
