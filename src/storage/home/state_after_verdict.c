/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles the state file of a roll between its verdict and the end of the command. The file is
 * renamed ("retired"), can be found again by a repeated command, and is finally removed. See "After
 * the verdict" in state.h.
 */
#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/state_slot.h"

static int rename_file(const struct sl_state_slot *slot, const char *from, const char *to)
{
    int dir = sl_filestore_dir_fd(slot->store);

    return slot->os->renameat(slot->os->self, dir, from, dir, to, true);
}

/* The caller must hold the slot's lock. A missing retired file is not an error, because another run
 * may remove it at any moment. */
sl_rc sl_state_restore_retired(const struct sl_state_slot *slot, struct sl_err *err)
{
    if (sl_state_has_file(slot, slot->file) ||
        rename_file(slot, slot->retired_file, slot->file) == 0)
        return SL_OK;
    if (errno == ENOENT &&
        (rename_file(slot, slot->paused_file, slot->file) == 0 || errno == ENOENT))
        return SL_OK;
    return sl_fail_errno(err, _("cannot write to the key folder"));
}

/* The lock file's name is also derived from the roll's name, so that file is removed before the
 * folder is synced. */
static sl_rc retire_as(struct sl_state_slot *slot, const char *name, struct sl_err *err)
{
    if (slot->retired)
        return SL_OK;
    /* A full disk may refuse the rename, so the state is deleted instead. */
    if (rename_file(slot, slot->file, name) != 0)
        return sl_state_delete(slot, err);
    slot->retired = true;
    sl_state_slot_unlock(slot);
    if (slot->os->fsync(slot->os->self, sl_filestore_dir_fd(slot->store)) != 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    return sl_state_delete_legacy_spool_list(slot, err);
}

sl_rc sl_state_rename_file_as_retired(struct sl_state_slot *slot, struct sl_err *err)
{
    return retire_as(slot, slot->retired_file, err);
}

sl_rc sl_state_pause(struct sl_state_slot *slot, struct sl_err *err)
{
    return retire_as(slot, slot->paused_file, err);
}

static bool has_extension(const struct sl_os_entry *entry, const char *extension)
{
    const char *dot = strrchr(entry->name, '.');

    return dot != NULL && strcmp(dot, extension) == 0;
}

/* A date far in the future also ends the pause, because the clock was wrong then. */
static bool is_pause_over(const struct sl_state_slot *slot, const struct sl_os_entry *entry)
{
    const int64_t limit_s = SL_STATE_PAUSE_DAYS * INT64_C(86400);
    const struct sl_os *os = slot->os;
    struct timespec now;
    struct stat st;

    return has_extension(entry, STATE_PAUSED_SUFFIX) && os->clock(os->self, &now) == 0 &&
           os->fstatat(os->self, sl_filestore_dir_fd(slot->store), entry->name, &st) == 0 &&
           (st.st_mtim.tv_sec < now.tv_sec - limit_s || st.st_mtim.tv_sec > now.tv_sec + limit_s);
}

static sl_rc delete_if_retired(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    const struct sl_state_slot *slot = ctx;
    sl_rc rc = has_extension(entry, STATE_RETIRED_SUFFIX) || is_pause_over(slot, entry)
                   ? sl_filestore_remove_without_sync(slot->store, entry->name, err)
                   : SL_OK;

    return rc == SL_E_MISSING ? SL_OK : rc;
}

/* A killed run can leave a lock file without its state. The file is removed because a holder of the
 * state key could test guessed roll names against its name. */
static sl_rc delete_if_orphaned_lock(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    struct sl_state_slot *slot = ctx;
    const int stem_len = NAME_PREFIX_HEX - 1 + NAME_HEX;
    bool locked = false;

    if (strlen(entry->name) <= (size_t)stem_len || strcmp(entry->name + stem_len, ".lock") != 0)
        return SL_OK;
    (void)snprintf(slot->file, sizeof slot->file, "%.*s.state", stem_len, entry->name);
    (void)snprintf(slot->lock_file, sizeof slot->lock_file, "%.*s.lock", stem_len, entry->name);
    if (!sl_state_has_file(slot, slot->file) &&
        sl_state_slot_try_lock(slot, &locked, NULL) == SL_OK && locked)
        sl_state_slot_unlock(slot);
    return SL_OK;
}

sl_rc sl_state_delete_retired(struct sl_home *h, const struct sl_vault *v, struct sl_err *err)
{
    SL_AUTO_FREE(state_slot) *slot = NULL;

    SL_TRY(sl_state_slot_new(h, v, NULL, &slot, err));
    assert(slot != NULL);
    SL_TRY(sl_filestore_list(slot->store, "", delete_if_orphaned_lock, slot, err));
    return sl_filestore_list(slot->store, "", delete_if_retired, slot, err);
}

static sl_rc detect_state_file(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    bool *any = ctx;

    *any |= has_extension(entry, ".state") || has_extension(entry, STATE_RETIRED_SUFFIX) ||
            has_extension(entry, STATE_PAUSED_SUFFIX);
    return SL_OK;
}

sl_rc sl_state_any_exists(struct sl_home *h, const struct sl_vault *v, bool *ret,
                          struct sl_err *err)
{
    SL_AUTO_FREE(state_slot) *slot = NULL;

    *ret = false;
    SL_TRY(sl_state_slot_new(h, v, NULL, &slot, err));
    assert(slot != NULL);
    return sl_filestore_list(slot->store, "", detect_state_file, ret, err);
}
