/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the cases of one program share: a home in a folder of its own, and a production in it.
 */
#pragma once

#include "check.h"
#include "fake/os_fault.h" /* before names that it uses otherwise */
#include "fake/vault.h"

static char dir[FOLDER_TEXT];
static struct sl_vault *vault; /* 2 of 3 keepers, unless the program makes another first */
static struct sl_home *home;

/* `beneath`: as for folder_new(). */
static inline int home_run(const char *beneath, const struct check_case *cases, size_t count)
{
    folder_new(beneath, dir);
    if (vault == NULL)
        vault = fake_vault("/d", 3, 2);
    if (sl_home_open(sl_os_real(), dir, true, &home, NULL) != SL_OK)
        return EXIT_FAILURE;
    int rc = check_run(cases, count);
    sl_home_free(home);
    sl_vault_free(vault);
    folder_remove(dir);
    return rc;
}
