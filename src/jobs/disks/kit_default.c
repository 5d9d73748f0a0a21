/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The default kit, for an offload that does not name one: creates it in a machine's home folder,
 * and finds it there or on a USB stick. The search looks only at names, and the user is shown the
 * path, because a USB stick may be a stranger's.
 */
#include <safelight/plugged.h>

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/mounts.h"
#include "context/production.h"
#include "members/identity.h"

#define NAMES_AT_ONCE 64u
#define LIST_TEXT     300u

struct search {
    const struct sl_os *os;
    const char *card;
    sl_kit_each *each;
    void *who;
};

static bool is_kit(const struct sl_os *os, int dir, const char *name)
{
    size_t len = strlen(name);
    struct stat st;

    return len > 4 && name[0] != '.' && strcmp(name + len - 4, ".kit") == 0 &&
           os->fstatat(os->self, dir, name, &st) == 0 && S_ISREG(st.st_mode);
}

static sl_rc look_in(void *who, const char *folder, struct sl_err *err)
{
    const struct search *s = who;
    const struct sl_os *os = s->os;
    struct sl_os_entry names[NAMES_AT_ONCE];
    char path[SL_KIT_PATH_BYTES];
    ssize_t got = 0;

    if (s->card != NULL && strcmp(s->card, folder) == 0)
        return SL_OK;
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, folder, O_RDONLY | O_DIRECTORY, 0, 0) };
    while (dir.fd >= 0 && (got = os->list(os->self, dir.fd, names, NAMES_AT_ONCE)) > 0)
        for (ssize_t i = 0; i < got; i++) {
            int len = snprintf(path, sizeof path, "%s/%s", folder, names[i].name);
            if (is_kit(os, dir.fd, names[i].name) && len > 0 && (size_t)len < sizeof path)
                SL_TRY(s->each(s->who, path, err));
        }
    return SL_OK;
}

sl_rc sl_kit_list_near(struct sl *sl, const struct sl_home_at *at, const char *card,
                       sl_kit_each *each, void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct search s = { .os = sl_os_of(sl), .card = card, .each = each, .who = who };
    char home[SL_KIT_PATH_BYTES];

    SL_TRY(sl_vault_home_path(at, home, sizeof home, err));
    SL_TRY(sl_mounts_read(s.os, &mounts, err));
    SL_TRY(look_in(&s, home, err));
    return sl_mounts_plugged(&mounts, look_in, &s, err);
}

/* ---- the only one ---- */

struct found {
    char first[SL_KIT_PATH_BYTES], list[LIST_TEXT];
    unsigned count;
};

static sl_rc note(void *who, const char *path, struct sl_err *err)
{
    struct found *f = who;
    size_t used = strlen(f->list);

    (void)err;
    if (f->count++ == 0)
        (void)snprintf(f->first, sizeof f->first, "%s", path);
    (void)snprintf(f->list + used, sizeof f->list - used, "\n  --kit %s", sl_typed(path).text);
    return SL_OK;
}

static sl_rc count_one(void *who, const char *alias, struct sl_err *err)
{
    (void)alias;
    (void)err;
    ++*(unsigned *)who;
    return SL_OK;
}

static unsigned productions(const struct sl_os *os, const char *path)
{
    SL_AUTO_FREE(home) *home = NULL;
    unsigned count = 0;

    if (sl_home_open(os, path, false, &home, NULL) == SL_OK)
        (void)sl_home_productions(home, count_one, &count, NULL);
    return count;
}

sl_rc sl_kit_find(struct sl *sl, const struct sl_home_at *at, const char *card,
                  char ret[SL_KIT_PATH_BYTES], struct sl_err *err)
{
    char home[SL_KIT_PATH_BYTES];
    struct found f = { .count = 0 };

    SL_TRY(sl_vault_home_path(at, home, sizeof home, err));
    if (productions(sl_os_of(sl), home) == 0) {
        SL_TRY(sl_kit_list_near(sl, at, card, note, &f, err));
        if (f.count == 0)
            return sl_fail(
                err, SL_E_MISSING,
                _("this machine has no production, and no kit was found on a connected disk\n"
                  "  create a production with: safelight init"));
        if (f.count > 1)
            return sl_fail(err, SL_E_USAGE, _("there are several kits; choose one:%s"), f.list);
    }
    memcpy(ret, f.first, sizeof f.first);
    return SL_OK;
}

sl_rc sl_kit_make_here(struct sl *sl, const struct sl_kit_make *job, struct sl_kit_made *ret,
                       struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    const char *slash = strrchr(job->out, '/');
    char folder[SL_KIT_PATH_BYTES];

    (void)snprintf(folder, sizeof folder, "%.*s", slash != NULL ? (int)(slash - job->out) : 0,
                   job->out);
    SL_TRY(sl_home_open(sl_os_of(sl), folder, true, &home, err));
    return sl_people_make_kit(sl, job, true, ret, err);
}
