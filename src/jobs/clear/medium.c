/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Deletes, syncs and remounts during clearing. Every step first checks that the same card is still
 * in the reader: two cards from one manufacturer look alike, and the kernel would write data meant
 * for the first card to the second.
 */
#include <errno.h>
#include <fcntl.h>
#include <string.h>

#include "base/message.h"
#include "base/mounts.h"
#include "clear/internal.h"

sl_rc sl_clear_fail_io(struct sl_err *err)
{
    const char *reason = strerrordesc_np(errno);
    struct sl_err cause;

    (void)sl_fail_errno(&cause, "%s", ""); /* Only its kind and errno are used. */
    return sl_fail_as(
        err, SL_E_SYSTEM, SL_CAUSE(&cause),
        _("cannot write to the card: %s\n"
          "  run the same command again; if it fails every time, the card is worn out "
          "and cannot be overwritten: destroy it"),
        reason != NULL ? reason : "?");
}

sl_rc sl_clear_fail_card_changed(struct sl_err *err)
{
    return sl_clear_fail_refused(err, SL_E_BROKEN, SL_CLEAR_CHANGED);
}

sl_rc sl_clear_check_same_card(const struct clear_state *c, struct sl_err *err)
{
    struct sl_os_medium now;

    SL_TRY(sl_reporter_check_cancelled(c->args->reporter, err));
    return c->os->medium(c->os->self, c->root_fd, &now) == 0 && now.number == c->approved->medium
               ? SL_OK
               : sl_clear_fail_card_changed(err);
}

sl_rc sl_clear_unlink_on_card(struct clear_state *c, const char *path, int flags,
                              struct sl_err *err)
{
    SL_TRY(sl_clear_check_same_card(c, err));
    if (c->os->unlinkat(c->os->self, c->root_fd, path, flags) == 0)
        return SL_OK;
    return errno == ENOTEMPTY ? sl_clear_fail_card_changed(err) : sl_clear_fail_io(err);
}

sl_rc sl_clear_sync_card(struct clear_state *c, struct sl_err *err)
{
    /* The buffered writes must not be flushed to a different card. */
    SL_TRY(sl_clear_check_same_card(c, err));
    if (c->os->syncfs(c->os->self, c->root_fd) != 0)
        return sl_clear_fail_io(err);
    c->unsynced_bytes = 0;
    return SL_OK;
}

/* udisks is the desktop's service that mounted the card, so the local user needs no password. Its
 * error messages go directly to the terminal. */
static bool run_udisksctl(const struct clear_state *c, const char *command)
{
    const char *const argv[] = {
        "udisksctl", command, "--block-device", c->approved->device, "--no-user-interaction", NULL
    };

    return c->os->run(c->os->self, argv, NULL) == 0;
}

static bool holds_approved_card(const struct clear_state *c, const char *path)
{
    SL_AUTO_FD dir = { c->os,
                       c->os->open(c->os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECTORY, 0, 0) };
    struct sl_os_medium medium;

    return dir.fd >= 0 && c->os->medium(c->os->self, dir.fd, &medium) == 0 &&
           medium.number == c->approved->medium;
}

/* udisks takes the first free one of EOS_DIGITAL, EOS_DIGITAL1 and so on. So the card may have
 * moved, and another card may have its old path. The user needs the new path to resume. */
static const char *find_remounted_card(struct clear_state *c)
{
    const char *before = c->moved_to[0] != '\0' ? c->moved_to : c->args->card;
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    char folder[sizeof c->moved_to];

    if (holds_approved_card(c, before) || sl_mounts_read(c->os, &mounts, NULL) != SL_OK ||
        !sl_mounts_find_folder(&mounts, c->approved->device, folder, sizeof folder) ||
        !holds_approved_card(c, folder))
        return before;
    memcpy(c->moved_to, folder, strlen(folder) + 1);
    char shown[300];
    sl_reporter_say(c->args->reporter, SL_LEVEL_INFO, NULL,
                    _("the card is now at '%s': use this path if you repeat the command"),
                    sl_message_escape(sl_view_of(folder), shown, sizeof shown));
    return c->moved_to;
}

sl_rc sl_clear_remount_card(struct clear_state *c, struct sl_err *err)
{
    if (c->card != NULL)
        SL_TRY(sl_clear_check_same_card(c, err));
    sl_card_free(SL_TAKE(c->card));
    if (!run_udisksctl(c, "unmount")) {
        (void)sl_fail(err, SL_E_RETRY,
                      _("cannot unmount the card: a program still has a file on it open, or the "
                        "card was not mounted by the desktop (udisks)\n"
                        "  close players and file managers, leave the card's folder in every "
                        "terminal, and run the same command again"));
        return sl_set_error_kind(err, SL_E_RETRY, "in-use");
    }
    if (!run_udisksctl(c, "mount") ||
        sl_card_open(c->os, find_remounted_card(c), &c->card, NULL) != SL_OK)
        return sl_fail(err, SL_E_RETRY,
                       _("the card was unmounted, but could not be mounted again\n"
                         "  remove the card, insert it again, and run the same command"));
    c->root_fd = sl_card_fd(c->card);
    return sl_clear_check_same_card(c, err);
}
