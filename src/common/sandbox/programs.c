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
static void join_path(const char *folder, const char *name, char ret[SL_PATH_MAX])
{
    if ((size_t)snprintf(ret, SL_PATH_MAX, "%s/%s", folder, name) >= SL_PATH_MAX)
        ret[0] = '\0';
}

/* Sets `ret` only if the path exists. */
static bool join_path_if_exists(const char *folder, const char *name, char ret[SL_PATH_MAX])
{
    char path[SL_PATH_MAX];

    join_path(folder, name, path);
    if (access(path, F_OK) != 0)
        return false;
    memcpy(ret, path, sizeof path);
    return true;
}

/* Without /proc, this uses the path that was given to exec. `ret` must be all zeros. */
static bool find_own_executable(char ret[SL_PATH_MAX])
{
    if (readlink("/proc/self/exe", ret, SL_PATH_MAX - 1) <= 0) {
        char *path = realpath((const char *)getauxval(AT_EXECFN), NULL);
        (void)snprintf(ret, SL_PATH_MAX, "%s", path != NULL ? path : "");
        free(path);
    }
    return ret[0] == '/';
}

void sl_program_paths_find(struct sl_program_paths *ret)
{
    char folder[SL_PATH_MAX] = "", unused[SL_PATH_MAX];

    *ret = (struct sl_program_paths){ .locale = "/usr/lib/locale/C.utf8" };
    (void)snprintf(ret->helpers, sizeof ret->helpers, "%s", sl_installed_helpers);
    (void)snprintf(ret->catalogues, sizeof ret->catalogues, "%s", sl_installed_catalogues);
    if (!find_own_executable(folder))
        return;
    *strrchr(folder, '/') = '\0';
    /* AT_BASE is 0 if the dynamic loader was run as a program. */
    if (getauxval(AT_BASE) == 0 && join_path_if_exists(folder, "loader", ret->loader)) {
        memcpy(ret->helpers, folder, sizeof folder);
        join_path(folder, "../po", ret->catalogues);
        join_path(folder, "../locale/C.utf8", ret->locale);
    } else if (join_path_if_exists(folder, "safelight-dial", unused) ||
               join_path_if_exists(folder, "safelight-net", unused) ||
               join_path_if_exists(folder, "safelight-xml", unused)) {
        memcpy(ret->helpers, folder, sizeof folder);
        (void)join_path_if_exists(folder, "po", ret->catalogues);
    } else {
        (void)join_path_if_exists(folder, "../libexec/safelight", ret->helpers);
    }
}

void sl_program_build_command(const char *program, struct sl_program_command *ret)
{
    const char **argument = ret->argv;

    sl_program_paths_find(&ret->paths);
    join_path(ret->paths.helpers, program, ret->path);
    if (ret->paths.loader[0] != '\0') {
        *argument++ = ret->paths.loader;
        *argument++ = "--library-path";
        *argument++ = "$ORIGIN";
    }
    *argument++ = ret->path;
    *argument = NULL;
}

sl_rc sl_program_fail_not_started(const char *program, int errnum, struct sl_err *err)
{
    if (errnum == ENOENT)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-helper", .code = "no-helper"),
                          _("the program %s, which is part of Safelight, is missing\n"
                            "  install Safelight again"),
                          program);
    const char *reason = strerrordesc_np(errnum);
    struct sl_err cause;
    errno = errnum;
    (void)sl_fail_errno(&cause, "%s", program);
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-helper", .cause = &cause, .code = "no-helper"),
                      _("the program %s, which is part of Safelight, cannot be started: %s"),
                      program, reason != NULL ? reason : "?");
}

sl_rc sl_program_start_helper(const char *program, int type, struct sl_child *child,
                              struct sl_fd *socket, struct sl_err *err)
{
    SL_AUTO_FD theirs = { .fd = -1 };
    struct sl_program_command command;

    sl_program_build_command(program, &command);
    if (access(command.path, F_OK) != 0 || !sl_socket_pair(type, socket, &theirs))
        return sl_program_fail_not_started(program, errno, err);
    const struct sl_os_start_args start_args = { .argv = command.argv,
                                                 .discard_stderr = true,
                                                 .has_extra_fd = true,
                                                 .extra_fd = theirs.fd,
                                                 .no_environment = true,
                                                 .own_session = true };
    return sl_child_start(sl_os_real(), &start_args, child) == 0
               ? SL_OK
               : sl_program_fail_not_started(program, errno, err);
}

sl_rc sl_program_exec_helper(const char *program, int argc, char *const *argv, struct sl_err *err)
{
    struct sl_program_command command;
    struct sl_err cause = { 0 };

    sl_program_build_command(program, &command);
    const char *const loader[] = {
        command.paths.loader, "--library-path", "$ORIGIN", "--argv0", argv[0], command.path
    };
    const size_t count = sizeof loader / sizeof *loader;
    char **loader_argv = calloc(count + (size_t)argc, sizeof *loader_argv);
    if (loader_argv == NULL)
        return sl_fail_memory(err);
    memcpy(loader_argv, loader, sizeof loader);
    memcpy(loader_argv + count, argv + 1, (size_t)argc * sizeof *argv);
    if (access(command.path, F_OK) == 0)
        (void)execv(command.argv[0], command.paths.loader[0] != '\0' ? loader_argv : argv);
    (void)sl_program_fail_not_started(program, errno, &cause);
    free(loader_argv);
    return sl_fail_from(err, SL_E_SYSTEM, &cause);
}
