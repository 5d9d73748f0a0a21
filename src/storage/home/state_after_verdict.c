/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of a roll between its verdict and the end of the command: renamed, found again by a
 * repeated command, and removed. See "After the verdict" in docs/format/home.md.
 */
#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/state_slot.h"

static int rename_file(const struct sl_state_place *p, const char *from, const char *to)
{
    int dir = sl_shelf_dir(p->shelf);

    return p->os->renameat(p->os->self, dir, from, dir, to, true);
}

/* With the lock held. Another run may remove the retired file at any moment. */
sl_rc sl_state_revive(const struct sl_state_place *p, struct sl_err *err)
{
    if (sl_state_has_file(p, p->file) || rename_file(p, p->retired_file, p->file) == 0 ||
        errno == ENOENT)
        return SL_OK;
    return sl_fail_errno(err, _("cannot write to the key folder"));
}

/* The lock file has the roll's tag in its name too, so it goes before the sync. */
sl_rc sl_state_retire(struct sl_state_place *p, struct sl_err *err)
{
    if (p->retired)
        return SL_OK;
    if (rename_file(p, p->file, p->retired_file) != 0)
        return sl_state_drop(p, err); /* a full disk may refuse a rename */
    p->retired = true;
    sl_state_place_leave(p);
    if (p->os->fsync(p->os->self, sl_shelf_dir(p->shelf)) != 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    return sl_state_drop_owed(p, err);
}

static bool has_extension(const struct sl_os_entry *entry, const char *extension)
{
    const char *dot = strrchr(entry->name, '.');

    return dot != NULL && strcmp(dot, extension) == 0;
}

static sl_rc drop_if_retired(void *shelf, const struct sl_os_entry *entry, struct sl_err *err)
{
    sl_rc rc = has_extension(entry, STATE_RETIRED) ? sl_shelf_drop(shelf, entry->name, err) : SL_OK;

    return rc == SL_E_MISSING ? SL_OK : rc;
}

/* A kill can leave a lock file without its state, and its name has the roll's tag. */
static sl_rc drop_if_stray_lock(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct sl_state_place *p = who;
    const int stem = ROLL_HEX - 1 + NAME_HEX;
    bool locked = false;

    (void)err;
    if (strlen(entry->name) <= (size_t)stem || strcmp(entry->name + stem, ".lock") != 0)
        return SL_OK;
    (void)snprintf(p->file, sizeof p->file, "%.*s.state", stem, entry->name);
    (void)snprintf(p->lock_file, sizeof p->lock_file, "%.*s.lock", stem, entry->name);
    if (!sl_state_has_file(p, p->file) && sl_state_place_lock(p, &locked, NULL) == SL_OK && locked)
        sl_state_place_leave(p);
    return SL_OK;
}

sl_rc sl_state_drop_retired(struct sl_home *h, const struct sl_vault *v, struct sl_err *err)
{
    SL_AUTO_FREE(state_place) *p = NULL;

    SL_TRY(sl_state_place_new(h, v, NULL, &p, err));
    assert(p != NULL);
    SL_TRY(sl_shelf_list(p->shelf, "", drop_if_stray_lock, p, err));
    return sl_shelf_list(p->shelf, "", drop_if_retired, p->shelf, err);
}

static sl_rc note_any(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    bool *any = who;

    (void)err;
    *any |= has_extension(entry, ".state") || has_extension(entry, STATE_RETIRED);
    return SL_OK;
}

sl_rc sl_state_any(struct sl_home *h, const struct sl_vault *v, bool *ret, struct sl_err *err)
{
    SL_AUTO_FREE(state_place) *p = NULL;

    *ret = false;
    SL_TRY(sl_state_place_new(h, v, NULL, &p, err));
    assert(p != NULL);
    return sl_shelf_list(p->shelf, "", note_any, ret, err);
}
