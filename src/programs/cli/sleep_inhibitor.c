/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Holds the system's sleep inhibitors during long commands. Each inhibitor lasts as long as a `cat`
 * that reads a pipe from this process, so it is also released if this process is killed.
 */
#include "cli/sleep_inhibitor.h"

#include <string.h>

#define INHIBITORS 2u
#define RELEASE_MS 1000u

/* Every account can list inhibitors, so their texts are fixed. "Idle" is not inhibited, because the
 * screen must still lock. GNOME has its own, because logind before version 257 ignores an inhibitor
 * of the user whose desktop asks to suspend. */
static const char *const ARGUMENTS[INHIBITORS][9] = {
    { "systemd-inhibit", "--what=sleep", "--mode=block", "--who=Safelight", "--why=Working",
      "cat" },
    { "gnome-session-inhibit", "--inhibit", "suspend", "--app-id", "safelight", "--reason",
      "Working", "cat" },
};

/* `web`, `mount`, `keep` and `split --batch` run long too, but mostly wait for requests. */
static bool can_run_long(const char *command)
{
    static const char *const NAMES[] = { "offload",  "send",    "restore", "receive",
                                         "check",    "repair",  "keeper",  "hand-over",
                                         "report",   "scrub",   "mhl",     "release",
                                         "rehearse", "encrypt", "decrypt", "erase" };

    for (size_t i = 0; i < sizeof NAMES / sizeof *NAMES; i++)
        if (strcmp(command, NAMES[i]) == 0)
            return true;
    return false;
}

sl_rc sl_cli_run_inhibiting_sleep(struct sl_cli *c, const struct sl_cli_command *command,
                                  struct sl_err *err)
{
    struct sl_child children[INHIBITORS] = { 0 };

    for (size_t i = 0; i < INHIBITORS && can_run_long(command->name); i++) {
        const struct sl_os_start_args start = {
            .argv = ARGUMENTS[i], .pipe_stdin = true, .discard_stderr = true, .own_session = true
        };
        (void)sl_child_start(c->out.os, &start, &children[i]);
    }
    const sl_rc rc = command->run(c, err);
    for (size_t i = 0; i < INHIBITORS; i++) {
        if (children[i].os == NULL)
            continue;
        sl_child_close_stdin(&children[i]);
        (void)sl_child_wait(&children[i], RELEASE_MS);
        sl_child_clear(&children[i]);
    }
    return rc;
}
