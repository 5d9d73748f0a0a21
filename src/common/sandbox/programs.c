/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds and starts the helper programs: in a build folder, the portable folder or an installation.
 */
#include "sandbox/programs.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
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

/* Without /proc, this uses the path that was given to exec. `ret` must be all zeros. */
static bool find_executable(char ret[SL_PATH_MAX])
{
    if (readlink("/proc/self/exe", ret, SL_PATH_MAX - 1) <= 0) {
        char *path = realpath((const char *)getauxval(AT_EXECFN), NULL);
        (void)snprintf(ret, SL_PATH_MAX, "%s", path != NULL ? path : "");
        free(path);
    }
    return ret[0] == '/';
}

void sl_layout_find(struct sl_layout *ret)
{
    char folder[SL_PATH_MAX] = "", unused[SL_PATH_MAX];

    *ret = (struct sl_layout){ .locale = "/usr/lib/locale/C.utf8" };
    (void)snprintf(ret->helpers, sizeof ret->helpers, "%s", sl_installed_helpers);
    (void)snprintf(ret->catalogues, sizeof ret->catalogues, "%s", sl_installed_catalogues);
    if (!find_executable(folder))
        return;
    *strrchr(folder, '/') = '\0';
    /* AT_BASE is 0 if the dynamic loader was run as a program. */
    if (getauxval(AT_BASE) == 0 && find(folder, "loader", ret->loader)) {
        memcpy(ret->helpers, folder, sizeof folder);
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

sl_rc sl_helper_exec(const char *program, int argc, char *const *argv, struct sl_err *err)
{
    struct sl_helper_command command;
    struct sl_err why = { 0 };

    sl_helper_command(program, &command);
    const char *const loader[] = {
        command.layout.loader, "--library-path", "$ORIGIN", "--argv0", argv[0], command.path
    };
    const size_t count = sizeof loader / sizeof *loader;
    char **portable = calloc(count + (size_t)argc, sizeof *portable);
    if (portable == NULL)
        return sl_fail_memory(err);
    memcpy(portable, loader, sizeof loader);
    memcpy(portable + count, argv + 1, (size_t)argc * sizeof *argv);
    if (access(command.path, F_OK) == 0)
        (void)execv(command.argv[0], command.layout.loader[0] != '\0' ? portable : argv);
    (void)sl_helper_not_started(program, errno, &why);
    free(portable);
    return SL_FAIL_AS(why.kind, err, SL_E_SYSTEM, "%s", why.text);
}
