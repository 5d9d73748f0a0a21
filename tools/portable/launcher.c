/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The file `safelight` in the portable folder. It starts lib/safelight with the loader and the
 * libraries beside it. It is static, so it needs no shell, and it sets no LD_LIBRARY_PATH, which
 * would also reach the browser and FFmpeg.
 */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/certificate_bundles.h"

/* For timestamps, OpenSSL looks only where Debian keeps the root certificates. */
static void name_certificates(void)
{
    if (access("/usr/lib/ssl/certs", R_OK) == 0)
        return;
    for (size_t i = 0; i < SL_CERTIFICATE_BUNDLE_COUNT; i++)
        if (access(SL_CERTIFICATE_BUNDLES[i], R_OK) == 0)
            (void)setenv("SSL_CERT_FILE", SL_CERTIFICATE_BUNDLES[i], 0);
}

int main(int argc, char **argv)
{
    char self[PATH_MAX], loader[PATH_MAX + 16], program[PATH_MAX + 16];

    if (argc < 1 || (realpath("/proc/self/exe", self) == NULL && realpath(argv[0], self) == NULL)) {
        perror("safelight: cannot find its own folder");
        return 1;
    }
    const int folder = (int)(strrchr(self, '/') - self);
    (void)snprintf(loader, sizeof loader, "%.*s/lib/loader", folder, self);
    (void)snprintf(program, sizeof program, "%.*s/lib/safelight", folder, self);
    /* $ORIGIN, because the loader would split a folder's name at a colon. The window runs its
     * commands through argv[0], and the translations are found beside it. */
    char *const first[] = { loader, "--library-path", "$ORIGIN", "--argv0", self, program };
    const size_t count = sizeof first / sizeof *first;
    char **arguments = calloc(count + (size_t)argc, sizeof *arguments);
    if (arguments != NULL) {
        memcpy(arguments, first, sizeof first);
        memcpy(arguments + count, argv + 1, (size_t)argc * sizeof *argv);
        name_certificates();
        execv(loader, arguments);
    }
    perror("safelight: cannot start lib/loader");
    (void)fputs("  copy the whole folder to a disk on which programs may run\n", stderr);
    free(arguments);
    return 1;
}
