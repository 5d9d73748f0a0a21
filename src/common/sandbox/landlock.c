/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Limits access to files with Landlock, as far as the running kernel supports it.
 */
#include <fcntl.h>
#include <linux/landlock.h>
#include <stdint.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sandbox/confine.h"

static long get_landlock_version(void)
{
    return syscall(SYS_landlock_create_ruleset, NULL, 0, LANDLOCK_CREATE_RULESET_VERSION);
}

bool sl_landlock_is_missing(void)
{
    return get_landlock_version() < 1;
}

/* Landlock version 1 has 13 access rights. Version 2 adds REFER, 3 adds TRUNCATE, and 5 adds
 * IOCTL_DEV. */
static uint64_t all_landlock_rights_mask(long version)
{
    return (UINT64_C(1) << (13 + (version >= 2) + (version >= 3) + (version >= 5))) - 1;
}

static bool add_landlock_read_rule(int ruleset, const struct sl_landlock_path *path)
{
    struct landlock_path_beneath_attr rule = { .allowed_access = LANDLOCK_ACCESS_FS_READ_FILE,
                                               .parent_fd = open(path->path, O_PATH | O_CLOEXEC) };
    struct stat st;

    if (rule.parent_fd < 0)
        return true;
    if (fstat(rule.parent_fd, &st) == 0 && S_ISDIR(st.st_mode))
        rule.allowed_access |= LANDLOCK_ACCESS_FS_READ_DIR;
    if (path->executable)
        rule.allowed_access |= LANDLOCK_ACCESS_FS_EXECUTE;
    bool added = syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0) == 0;
    (void)close(rule.parent_fd);
    return added;
}

bool sl_landlock_restrict(const struct sl_landlock_path *allowed, size_t count)
{
    const long version = get_landlock_version();

    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0)
        return false;
    if (version < 1)
        return true;
    const struct landlock_ruleset_attr handled = { .handled_access_fs =
                                                       all_landlock_rights_mask(version) };
    const int ruleset = (int)syscall(SYS_landlock_create_ruleset, &handled, sizeof handled, 0);
    if (ruleset < 0)
        return false;
    bool ok = true;
    for (size_t i = 0; ok && i < count; i++)
        ok = add_landlock_read_rule(ruleset, &allowed[i]);
    ok = ok && syscall(SYS_landlock_restrict_self, ruleset, 0) == 0;
    (void)close(ruleset);
    return ok;
}
