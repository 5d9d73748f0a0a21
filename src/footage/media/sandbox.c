/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs programs in a bubblewrap sandbox that contains only the system's /usr and the clip.
 */
#include "media/sandbox.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"

#define MEMORY "--as=6442450944" /* addresses, of which a copy of 8K film uses a half */
#define FILES  "--nofile=64"

/* `clip` stands behind these. A mount over "/" that takes nothing keeps even memory from filling
 * up. */
static const char *const WALLS[] = { "bwrap",
                                     "--unshare-all",
                                     "--die-with-parent",
                                     "--new-session",
                                     "--cap-drop",
                                     "ALL",
                                     "--clearenv",
                                     "--setenv",
                                     "LC_ALL",
                                     "C",
                                     "--ro-bind",
                                     "/usr",
                                     "/usr",
                                     "--symlink",
                                     "usr/lib",
                                     "/lib",
                                     "--symlink",
                                     "usr/lib64",
                                     "/lib64",
                                     "--symlink",
                                     "usr/bin",
                                     "/bin",
                                     "--ro-bind-try",
                                     "/etc/alternatives",
                                     "/etc/alternatives" };
static const char *const CLIP[] = { "--ro-bind", "/proc/self/fd/3", SL_CAGE_CLIP };
static const char *const SCRATCH[] = { "--size", "1073741824", "--tmpfs", SL_CAGE_SCRATCH };
static const char *const DOOR[] = { "--remount-ro",  "/",  "--chdir", "/",
                                    "/usr/bin/nice", "-n", "10",      "/usr/bin/prlimit",
                                    MEMORY,          FILES };

struct words {
    const char
        *at[sizeof WALLS / sizeof *WALLS + sizeof CLIP / sizeof *CLIP +
            sizeof SCRATCH / sizeof *SCRATCH + sizeof DOOR / sizeof *DOOR + SL_CAGE_ARGS + 5];
    size_t count;
};

static void add(struct words *w, const char *const *more, size_t count)
{
    assert(w->count + count < sizeof w->at / sizeof *w->at);
    if (count > 0)
        memcpy(w->at + w->count, more, count * sizeof *more);
    w->count += count;
}

/* `script` is NULL, or `program` is the shell that runs it. */
static int start(const struct sl_os *os, const char *program, const char *script,
                 const char *const *args, int clip, struct sl_child *ret)
{
    struct words w = { .count = 0 };
    char path[64];
    const char *const command[] = { path, "-c", script, program };
    size_t count = 0;

    (void)snprintf(path, sizeof path, "/usr/bin/%s", program);
    while (args != NULL && args[count] != NULL)
        count++;
    add(&w, WALLS, sizeof WALLS / sizeof *WALLS);
    if (clip >= 0)
        add(&w, CLIP, sizeof CLIP / sizeof *CLIP);
    if (script != NULL)
        add(&w, SCRATCH, sizeof SCRATCH / sizeof *SCRATCH);
    add(&w, DOOR, sizeof DOOR / sizeof *DOOR);
    add(&w, command, script != NULL ? 4 : 1);
    add(&w, args, count);
    w.at[w.count] = NULL;
    const struct sl_os_start how = {
        .argv = w.at, .out = true, .quiet = true, .passes = clip >= 0, .pass = clip
    };
    return sl_child_start(os, &how, ret);
}

sl_rc sl_cage_start(const struct sl_os *os, const char *program, const char *const *args, int clip,
                    struct sl_child *ret, struct sl_err *err)
{
    return start(os, program, NULL, args, clip, ret) == 0
               ? SL_OK
               : sl_fail_errno(err, _("cannot start the program that reads clips"));
}

sl_rc sl_cage_start_script(const struct sl_os *os, const char *script, const char *const *args,
                           int clip, struct sl_child *ret, struct sl_err *err)
{
    return start(os, "sh", script, args, clip, ret) == 0
               ? SL_OK
               : sl_fail_errno(err, _("cannot start the program that reads clips"));
}
