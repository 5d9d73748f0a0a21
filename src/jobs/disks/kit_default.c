/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The default kit, for an offload that does not name one: creates it in this machine's key folder,
 * and finds it there or on a USB stick. The search looks only at names, and the user is shown the
 * path, because a USB stick may be a stranger's.
 */
#include <safelight.h>

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "base/mounts.h"
#include "base/path_probe.h"
#include "card/card.h"
#include "members/identity.h"
#include "production/production.h"

#define DIR_BATCH_SIZE 64u
#define KIT_LIST_BYTES 300u

struct kit_search {
    struct sl *sl;
    const char *card;
    sl_kit_each *callback;
    void *ctx;
};

/* A kit that cannot be examined still counts, or another one would be used without a question. */
static bool may_be_kit(const struct sl_os *os, int dir, const char *name)
{
    size_t len = strlen(name);
    struct stat st;

    return len > 4 && name[0] != '.' && strcmp(name + len - 4, ".kit") == 0 &&
           (sl_path_stat(os, dir, name, &st, NULL) != SL_OK || S_ISREG(st.st_mode));
}

static sl_rc search_folder_for_kits(void *ctx, const char *folder, struct sl_err *err)
{
    const struct kit_search *search = ctx;
    const struct sl_os *os = sl_context_os(search->sl);
    struct sl_os_entry names[DIR_BATCH_SIZE];
    char path[SL_KIT_PATH_BYTES];
    ssize_t got = 0;

    if (search->card != NULL && strcmp(search->card, folder) == 0)
        return SL_OK;
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, folder, O_RDONLY | O_DIRECTORY, 0, 0) };
    while (dir.fd >= 0 && (got = os->list(os->self, dir.fd, names, DIR_BATCH_SIZE)) > 0)
        for (ssize_t i = 0; i < got; i++) {
            int len = snprintf(path, sizeof path, "%s/%s", folder, names[i].name);
            if (may_be_kit(os, dir.fd, names[i].name) && len > 0 && (size_t)len < sizeof path)
                SL_TRY(search->callback(search->ctx, path, err));
        }
    if ((dir.fd < 0 || got < 0) && sl_card_is_media_errno(errno)) {
        struct sl_err cause = { 0 };
        (void)sl_fail_errno(&cause, _("cannot read '%s'"), sl_printable(folder).text);
        sl_warn(search->sl, SL_CAUSE(&cause), "%s", cause.text);
    }
    return SL_OK;
}

/* Lists the kit files in the key folder and in the root of each connected disk, except `card`. */
sl_rc sl_kit_list_near(struct sl *sl, const struct sl_key_location *at, const char *card,
                       sl_kit_each *callback, void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct kit_search search = { .sl = sl, .card = card, .callback = callback, .ctx = ctx };
    char home[SL_KIT_PATH_BYTES];

    SL_TRY(sl_production_home_path(at, home, sizeof home, err));
    SL_TRY(sl_mounts_read(sl_context_os(sl), &mounts, err));
    SL_TRY(search_folder_for_kits(&search, home, err));
    return sl_mounts_each_removable(&mounts, search_folder_for_kits, &search, err);
}

/* ---- Choosing the default kit ---- */

struct found_kits {
    char first[SL_KIT_PATH_BYTES], list[KIT_LIST_BYTES];
    unsigned count, omitted; /* `omitted` counts the kits that do not fit into `list` */
};

/* A path is never truncated, because the user copies it. */
static sl_rc collect_kit_path(void *ctx, const char *path, struct sl_err *err)
{
    struct found_kits *kits = ctx;
    const struct sl_shell_quoted quoted = sl_shell_quoted(path);
    size_t used = strlen(kits->list);

    (void)err;
    if (kits->count++ == 0)
        (void)snprintf(kits->first, sizeof kits->first, "%s", path);
    if (snprintf(kits->list + used, sizeof kits->list - used, "\n  --kit %s", quoted.text) >=
        (int)(sizeof kits->list - used)) {
        kits->list[used] = '\0';
        kits->omitted++;
    }
    return SL_OK;
}

static sl_rc fail_several_kits(const struct found_kits *kits, struct sl_err *err)
{
    char more[64] = "", list[sizeof kits->list + sizeof "\n  " + sizeof more];

    if (kits->omitted > 0)
        (void)snprintf(more, sizeof more, _("and %u more"), kits->omitted);
    (void)snprintf(list, sizeof list, "%s%s%s", kits->list, kits->omitted > 0 ? "\n  " : "", more);
    return sl_fail(err, SL_E_USAGE, _("there are several kits; choose one:%s"), list);
}

static sl_rc increment_production_count(void *ctx, const char *alias, struct sl_err *err)
{
    (void)alias;
    (void)err;
    ++*(unsigned *)ctx;
    return SL_OK;
}

static sl_rc count_productions(const struct sl_os *os, const char *path, unsigned *count,
                               struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;

    SL_TRY(sl_home_open(os, path, false, &home, err));
    return sl_home_list_productions(home, increment_production_count, count, err);
}

sl_rc sl_kit_find(struct sl *sl, const struct sl_key_location *at, const char *card,
                  char ret[SL_KIT_PATH_BYTES], struct sl_err *err)
{
    char home[SL_KIT_PATH_BYTES];
    struct found_kits kits = { .count = 0 };
    unsigned productions = 0;

    SL_TRY(sl_production_home_path(at, home, sizeof home, err));
    /* If an unreadable key folder counted as empty, a stranger's kit could take its place. */
    SL_TRY(sl_only_io_error(count_productions(sl_context_os(sl), home, &productions, err)));
    if (productions == 0) {
        SL_TRY(sl_kit_list_near(sl, at, card, collect_kit_path, &kits, err));
        if (kits.count == 0)
            return sl_fail_as(
                err, SL_E_MISSING, SL_TAG("key-not-found"),
                _("this machine has no production, and no kit was found on a connected disk\n"
                  "  create a production with: safelight init"));
        if (kits.count > 1)
            return fail_several_kits(&kits, err);
    }
    memcpy(ret, kits.first, sizeof kits.first);
    return SL_OK;
}
