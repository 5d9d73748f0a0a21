/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the files that the resolver needs, and that a network process needs while it starts.
 */
#include "dialler/file_access.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/certificate_bundles.h"
#include "sandbox/confine.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

/* Returns the path to allow for resolv.conf. A Landlock rule follows one inode, and the file is
 * replaced when the laptop joins another network. So its whole folder is allowed, unless that is a
 * top-level folder such as /run, under which cards are mounted. */
static void find_resolver_path(char ret[PATH_MAX])
{
    if (realpath("/etc/resolv.conf", ret) == NULL)
        ret[0] = '\0';
    else if (strchr(ret + 1, '/') != NULL && strchr(ret + 1, '/') != strrchr(ret, '/'))
        *strrchr(ret, '/') = '\0';
}

bool sl_dial_restrict_files(const struct sl_program_command *network_program)
{
    const struct sl_program_paths *paths = &network_program->paths;
    char resolver_settings[PATH_MAX];

    if (SL_SANITIZED) /* Sanitizers need to read /proc and to write logs. */
        return true;
    find_resolver_path(resolver_settings);
    const struct sl_landlock_path rules[] = {
        { .path = "/usr" },
        { .path = "/etc" },
        /* hosts and nsswitch.conf may be symbolic links that lead out of /etc. */
        { .path = "/etc/hosts" },
        { .path = "/etc/nsswitch.conf" },
        { .path = resolver_settings },
        { .path = "/run/NetworkManager" }, /* NetworkManager may create resolv.conf here later. */
        { .path = paths->catalogues },
        { .path = paths->locale },
        { .path = "/lib", .executable = true }, /* The dynamic loader is in /lib or /lib64. */
        { .path = "/lib64", .executable = true },
        { .path = network_program->path, .executable = true },
        /* The helpers' whole folder is allowed, because an upgrade replaces the program's file. */
        { .path = paths->loader[0] != '\0' ? paths->helpers : sl_installed_helpers,
          .executable = true },
    };
    struct sl_landlock_path allowed[COUNT(rules) + COUNT(SL_CERTIFICATE_BUNDLES)] = { 0 };

    memcpy(allowed, rules, sizeof rules);
    for (size_t i = 0; i < COUNT(SL_CERTIFICATE_BUNDLES); i++)
        allowed[COUNT(rules) + i].path = SL_CERTIFICATE_BUNDLES[i];
    return sl_landlock_restrict(allowed, COUNT(allowed));
}
