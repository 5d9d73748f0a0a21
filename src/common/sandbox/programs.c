/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds and starts the helper programs: in a build folder, the portable folder or an installation.
 */
#include "sandbox/programs.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/message.h"
#include "sandbox/sockets.h"

/* A path that is too long becomes "", which names no file. */
static void join(const char *folder, const char *name, char ret[SL_PATH_MAX])
{
    if ((size_t)snprintf(ret, SL_PATH_MAX, "%s/%s", folder, name) >= SL_PATH_MAX)
        ret[0] = '\0';
}

/* Sets `ret` only if the path exists. */
static bool find(const char *folder, const char *name, char ret[SL_PATH_MAX])
{
    char path[SL_PATH_MAX];

    join(folder, name, path);
    if (access(path, F_OK) != 0)
        return false;
    memcpy(ret, path, sizeof path);
    return true;
}

void sl_layout_find(struct sl_layout *ret)
{
    char folder[SL_PATH_MAX] = "", unused[SL_PATH_MAX];

    *ret = (struct sl_layout){ .locale = "/usr/lib/locale/C.utf8" };
    (void)snprintf(ret->helpers, sizeof ret->helpers, "%s", sl_installed_helpers);
    (void)snprintf(ret->catalogues, sizeof ret->catalogues, "%s", sl_installed_catalogues);
    if (readlink("/proc/self/exe", folder, sizeof folder - 1) <= 0 || folder[0] != '/')
        return;
    char *name = strrchr(folder, '/');
    *name++ = '\0';
    if (strcmp(name, "loader") == 0) {
        memcpy(ret->helpers, folder, sizeof folder);
        join(folder, name, ret->loader);
        join(folder, "../po", ret->catalogues);
        join(folder, "../locale/C.utf8", ret->locale);
    } else if (find(folder, "safelight-dial", unused) || find(folder, "safelight-net", unused) ||
               find(folder, "safelight-xml", unused)) {
        memcpy(ret->helpers, folder, sizeof folder);
        (void)find(folder, "po", ret->catalogues);
    } else {
        (void)find(folder, "../libexec/safelight", ret->helpers);
    }
}

void sl_helper_command(const char *program, struct sl_helper_command *ret)
{
    const char **argument = ret->argv;

    sl_layout_find(&ret->layout);
    join(ret->layout.helpers, program, ret->path);
    if (ret->layout.loader[0] != '\0') {
        *argument++ = ret->layout.loader;
        *argument++ = "--library-path";
        *argument++ = "$ORIGIN";
    }
    *argument++ = ret->path;
    *argument = NULL;
}

sl_rc sl_helper_not_started(const char *program, int why, struct sl_err *err)
{
    if (why == ENOENT)
        return SL_FAIL_AS("no-helper", err, SL_E_RETRY,
                          _("the program %s, which is part of Safelight, is missing\n"
                            "  install Safelight again"),
                          program);
    const char *reason = strerrordesc_np(why);
    return SL_FAIL_AS("no-helper", err, SL_E_RETRY,
                      _("the program %s, which is part of Safelight, cannot be started: %s"),
                      program, reason != NULL ? reason : "?");
}

sl_rc sl_helper_start(const char *program, int type, struct sl_child *child, struct sl_fd *socket,
                      struct sl_err *err)
{
    SL_AUTO_FD theirs = { .fd = -1 };
    struct sl_helper_command command;

    sl_helper_command(program, &command);
    if (access(command.path, F_OK) != 0 || !sl_socket_pair(type, socket, &theirs))
        return sl_helper_not_started(program, errno, err);
    const struct sl_os_start how = { .argv = command.argv,
                                     .quiet = true,
                                     .passes = true,
                                     .pass = theirs.fd,
                                     .no_environment = true,
                                     .own_session = true };
    return sl_child_start(sl_os_real(), &how, child) == 0
               ? SL_OK
               : sl_helper_not_started(program, errno, err);
}
