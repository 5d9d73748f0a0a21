/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses scrypt work factors from the headers of a home's files; work_factor.h has the rules.
 */
#include "home/work_factor.h"

#include <stdio.h>

#include "home/internal.h"

#ifdef __wasm__
#define DEFAULT_WORK_FACTOR SL_WORK_FACTOR_BROWSER
#else
#define DEFAULT_WORK_FACTOR SL_AGE_WORK_DEFAULT
#endif

unsigned sl_work_factor_choose(bool low_memory, unsigned at_least)
{
    const unsigned work_factor = low_memory ? SL_WORK_FACTOR_LOW_MEMORY : DEFAULT_WORK_FACTOR;

    return work_factor > at_least ? work_factor : at_least;
}

sl_rc sl_home_raise_to_file_work_factor(struct sl_home *h, const char *path, unsigned *work_factor,
                                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_HOME_FILE_BYTES_MAX);

    const sl_rc rc = sl_filestore_read(h->store, path, &file, err);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc;
    const unsigned found = sl_age_read_work_factor(sl_buf_view(&file));
    *work_factor = found > *work_factor ? found : *work_factor;
    return SL_OK;
}

struct work_factor_scan {
    struct sl_home *home;
    unsigned work_factor;
};

static sl_rc update_max_work_factor(void *ctx, const char *alias, struct sl_err *err)
{
    static const char *const names[] = { "vault.age", "share-1.age", "share-2.age" };
    struct work_factor_scan *scan = ctx;

    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        char path[SL_HOME_SUBPATH_MAX];
        (void)snprintf(path, sizeof path, "productions/%s/%s", alias, names[i]);
        SL_TRY(sl_home_raise_to_file_work_factor(scan->home, path, &scan->work_factor, err));
    }
    return SL_OK;
}

sl_rc sl_home_choose_work_factor(struct sl_home *h, bool low_memory, unsigned *ret,
                                 struct sl_err *err)
{
    struct work_factor_scan scan = { h,
                                     sl_work_factor_choose(low_memory, h->inherited_work_factor) };

    SL_TRY(
        sl_home_raise_to_file_work_factor(h, SL_HOME_IDENTITY_ENCRYPTED, &scan.work_factor, err));
    SL_TRY(sl_home_list_productions(h, update_max_work_factor, &scan, err));
    *ret = scan.work_factor;
    return SL_OK;
}

void sl_home_set_min_work_factor(struct sl_home *h, unsigned work_factor)
{
    h->inherited_work_factor = work_factor;
}
