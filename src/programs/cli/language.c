/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Selects the language of a run. gettext translates only under a language's locale, and a minimal
 * Debian has only C.UTF-8 and C, so a requested language is made to work there too. The C locale
 * and --json give the English source messages, because programs read them.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

static const char *set(const char *name)
{
    const char *value = getenv(name);

    return value != NULL && value[0] != '\0' ? value : NULL;
}

/* The locale of the person's sentences, in the order of locale(7); NULL: none was named. */
static const char *named(void)
{
    static const char *const names[] = { "LC_ALL", "LC_MESSAGES", "LANG" };
    const char *value = NULL;

    for (size_t i = 0; value == NULL && i < sizeof names / sizeof *names; i++)
        value = set(names[i]);
    return value;
}

/* Debian 12's glibc heeds LANGUAGE under C.UTF-8, and Debian 13's only under a locale of another
 * name. So messages get the same locale once more, by the number of its open folder. */
static void rename_locale(const struct sl_os *os)
{
    const char *before = set("LOCPATH"), *now = setlocale(LC_MESSAGES, NULL);
    char *kept = before != NULL ? strdup(before) : NULL, name[16];
    SL_AUTO_FD folder = { os, -1 };

    if (set("LANGUAGE") != NULL && now != NULL && strncmp(now, "C.", 2) == 0)
        folder.fd = os->open(os->self, SL_OS_CWD, "/usr/lib/locale/C.utf8",
                             O_PATH | O_DIRECTORY | O_CLOEXEC, 0, 0);
    if (folder.fd >= 0 && (before == NULL || kept != NULL)) {
        (void)snprintf(name, sizeof name, "%d", folder.fd);
        (void)setenv("LOCPATH", "/proc/self/fd", 1);
        (void)setlocale(LC_MESSAGES, name);
        if (kept != NULL)
            (void)setenv("LOCPATH", kept, 1);
        else
            (void)unsetenv("LOCPATH");
    }
    free(kept);
}

static void choose_locale(void)
{
    const char *locale = named(), *language = set("LANGUAGE");

    if (setlocale(LC_ALL, "") != NULL && locale != NULL)
        return;
    if (locale == NULL && language == NULL)
        return;
    (void)setlocale(LC_ALL, "C.UTF-8");
    if (language == NULL)
        (void)setenv("LANGUAGE", locale, 1);
}

void sl_cli_tongue(const struct sl_os *os, const char *program, bool to_programs)
{
    const char *name = strrchr(program, '/');
    char beside[SL_PATH_MAX + 1];
    struct stat st;

    choose_locale();
    if (to_programs)
        (void)setlocale(LC_MESSAGES, "C");
    else
        rename_locale(os);
    (void)bindtextdomain(SL_TEXT_DOMAIN, sl_cli_locale_dir);
    (void)bind_textdomain_codeset(SL_TEXT_DOMAIN, "UTF-8"); /* as every text here, in any locale */
    if (name == NULL || (size_t)(name - program) > SL_PATH_MAX - sizeof "/po")
        return;
    (void)snprintf(beside, sizeof beside, "%.*s/po", (int)(name - program), program);
    if (os->fstatat(os->self, SL_OS_CWD, beside, &st) == 0 && S_ISDIR(st.st_mode))
        (void)bindtextdomain(SL_TEXT_DOMAIN, beside); /* of a build folder */
}
