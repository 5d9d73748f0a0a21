/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Debian's Apache for the cases of one test (tests/servers/apache.sh), started when the first one
 * wants it, and the files that it leaves.
 */
#pragma once

#include "check.h"
#include "crypto/secret.h"
#include "fake/folder.h"
#include "fake/server_script.h"

static struct held apache;
static char apache_folder[FOLDER_TEXT];
static int apache_came = -2; /* what held_start() said; -2: not asked yet */

static inline void read_line(const char *name, char *ret, size_t room)
{
    int fd = open(folder_path(apache_folder, name), O_RDONLY | O_CLOEXEC);
    ssize_t len = fd >= 0 ? read(fd, ret, room - 1) : 0;

    if (fd >= 0)
        (void)close(fd);
    ret[len > 0 ? len : 0] = '\0';
    if (strchr(ret, '\n') != NULL && strstr(name, "access") == NULL &&
        strstr(name, "password") == NULL)
        *strchr(ret, '\n') = '\0';
}

/* A file of words as a secret; NULL for "". */
static inline struct sl_secret *words(const char *name)
{
    static char text[8192];
    struct sl_secret *s = NULL;

    if (name[0] == '\0')
        return NULL;
    read_line(name, text, sizeof text);
    if (sl_secret_copy((struct sl_view){ (const uint8_t *)text, strlen(text) }, &s, NULL) != SL_OK)
        abort();
    return s;
}

static inline bool apache_stop(void)
{
    (void)held_stop(&apache);
    if (apache_came != -2)
        folder_remove(apache_folder);
    apache_came = -2;
    return true;
}

/* Is Apache there, with a good certificate unless `kind` says otherwise? Else the case is skipped
 * or fails. */
static inline bool with_apache(const char *kind)
{
    if (kind != NULL)
        (void)apache_stop();
    if (apache_came == -2) {
        folder_new(NULL, apache_folder);
        apache_came =
            held_start(&apache, "/bin/sh", "tests/servers/apache.sh", apache_folder, kind);
    }
    if (apache_came == HELD_ABSENT)
        check_skip("Debian's apache2, apache2-utils and openssl are not all installed");
    else
        CHECK_EQ(apache_came, 0);
    return apache_came == 0;
}
