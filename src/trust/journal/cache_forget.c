/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Deletes a home's journal cache (cache.h), for use before the home may fall into someone else's
 * hands.
 */
#include <errno.h>
#include <fcntl.h>
#include <string.h>

#include "base/message.h"
#include "journal/cache_internal.h"

#define NAMES_ONCE 16u

static sl_rc forget_one(const struct sl_os *os, int dir, const char *name, struct sl_forgotten *ret,
                        struct sl_err *err)
{
    struct stat st;
    bool known = os->fstatat(os->self, dir, name, &st) == 0;

    if (os->unlinkat(os->self, dir, name, 0) != 0)
        return errno == ENOENT ? SL_OK : /* another command was faster */
                   sl_fail_errno(err, _("cannot remove '%s' from the key folder"), name);
    ret->files++;
    ret->bytes += known ? (uint64_t)st.st_size : 0;
    return SL_OK;
}

/* *more: there was something. A folder that is changed may not show all of its names at once. */
static sl_rc look_once(const struct sl_os *os, int dir, struct sl_forgotten *ret, bool *more,
                       struct sl_err *err)
{
    struct sl_os_entry e[NAMES_ONCE];
    ssize_t count = 0;
    SL_AUTO_FD names = { os, os->open(os->self, dir, ".", O_RDONLY | O_DIRECTORY, 0, 0) };

    while (names.fd >= 0 && (count = os->list(os->self, names.fd, e, NAMES_ONCE)) > 0)
        for (ssize_t i = 0; i < count; i++) {
            if (!begins(e[i].name, READ_FRONT) && !begins(e[i].name, NEW_FRONT) &&
                !begins(e[i].name, PARTS_FRONT))
                continue;
            SL_TRY(forget_one(os, dir, e[i].name, ret, err));
            *more = true;
        }
    if (names.fd < 0 || count < 0)
        return sl_fail_errno(err, _("cannot read a subfolder of the key folder"));
    return SL_OK;
}

sl_rc sl_memory_forget(struct sl_home *h, const struct sl_vault *v, struct sl_forgotten *ret,
                       struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(h);
    SL_AUTO_FD dir = { os, -1 };
    bool more = true;
    struct sl_err why = { 0 };

    sl_rc rc = sl_home_find(h, v, "seen", &dir.fd, &why);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc != SL_OK)
        return sl_fail(err, rc, "%s", why.text);
    while (more) {
        more = false;
        SL_TRY(look_once(os, dir.fd, ret, &more, err));
    }
    if (os->fsync(os->self, dir.fd) != 0)
        return sl_fail_errno(err, _("cannot flush a subfolder of the key folder to disk"));
    return SL_OK;
}
