/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a typed text counts as the passphrase of an old kit. That kit is often far away
 * with its crew, so a text in the generated form counts without it. Any other text must unlock a
 * kit that is at hand.
 */
#include "members/kit_passphrase.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "keeper/sets.h"
#include "members/new_passphrase.h"
#include "user_files/incoming.h"

#define DIR_BATCH_SIZE 64u

struct new_kit {
    const struct sl *sl;
    const char *path;
    struct sl_secret *film_passphrase; /* NULL: none */
};

static bool unlocks_kit(const struct sl *sl, const char *folder, const char *name,
                        const struct sl_secret *typed)
{
    SL_AUTO_FREE(secret) *file = NULL;
    const size_t len = strlen(name);
    char path[SL_PATH_MAX];

    return len > 4 && strcmp(name + len - 4, ".kit") == 0 &&
           snprintf(path, sizeof path, "%s%s", folder, name) < (int)sizeof path &&
           sl_incoming_read_kit(sl, path, &file, NULL, NULL) == SL_OK &&
           sl_passphrase_check_file(file, typed, NULL) == SL_OK;
}

/* `folder` ends with a slash. */
static bool unlocks_kit_in(const struct sl *sl, const char *folder, const struct sl_secret *typed)
{
    const struct sl_os *os = sl_context_os(sl);
    struct sl_os_entry names[DIR_BATCH_SIZE];
    ssize_t got = 0;

    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, folder, O_RDONLY | O_DIRECTORY, 0, 0) };
    while (dir.fd >= 0 && (got = os->list(os->self, dir.fd, names, DIR_BATCH_SIZE)) > 0)
        for (ssize_t i = 0; i < got; i++)
            if (unlocks_kit(sl, folder, names[i].name, typed))
                return true;
    return false;
}

static sl_rc check_old_passphrase(void *ctx, const struct sl_secret *typed, struct sl_err *err)
{
    const struct new_kit *kit = ctx;
    const char *slash = strrchr(kit->path, '/');
    char folder[SL_PATH_MAX];
    bool is_generated = false;

    SL_TRY(sl_passphrase_has_generated_form(typed, &is_generated, err));
    /* Whoever forces a kit's passphrase out of the crew must not get the film's. */
    if (is_generated && sl_passphrase_check_same(kit->film_passphrase, typed, err) == SL_E_REFUSED)
        return SL_OK;
    if (slash != NULL) {
        (void)snprintf(folder, sizeof folder, "%.*s/", (int)(slash - kit->path), kit->path);
        if (unlocks_kit_in(kit->sl, folder, typed))
            return SL_OK;
    }
    return unlocks_kit_in(kit->sl, "./", typed) ? SL_OK : SL_E_REFUSED;
}

sl_rc sl_kit_passphrase_ask(const struct sl *sl, const struct sl_production *prod,
                            const struct sl_kit_make *job, struct sl_secret **ret,
                            struct sl_err *err)
{
    struct new_kit kit = { sl, job->out, prod->passphrase };
    const struct sl_passphrase_reuse reuse = { check_old_passphrase, &kit,
                                               _("or type the old kit's passphrase (a self-chosen "
                                                 "one needs that kit beside the new one)") };
    const bool has_new_set = sl_sets_newest(prod->vault->keepers, prod->vault->keeper_count) > 1;

    return sl_new_passphrase_ask(sl, &job->new_from, job->new_no_passphrase,
                                 _("passphrase of the new kit"), has_new_set ? &reuse : NULL, ret,
                                 err);
}
