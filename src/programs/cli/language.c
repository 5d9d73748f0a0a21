/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Selects the language of a run. gettext translates only under a language's locale, and a minimal
 * Debian has only C.UTF-8 and C, so a requested language is made to work there too. The C locale
 * and --json give the English source messages, because programs read them.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/locale_folder.h"
#include "base/message.h"
#include "cli/cmd.h"

static const char *getenv_nonempty(const char *name)
{
    const char *value = getenv(name);

    return value != NULL && value[0] != '\0' ? value : NULL;
}

/* Returns the locale for messages, with the precedence of locale(7), or NULL if none is set. */
static const char *locale_from_environment(void)
{
    static const char *const names[] = { "LC_ALL", "LC_MESSAGES", "LANG" };
    const char *value = NULL;

    for (size_t i = 0; value == NULL && i < sizeof names / sizeof *names; i++)
        value = getenv_nonempty(names[i]);
    return value;
}

/* Debian 12's glibc honours $LANGUAGE under the C.UTF-8 locale, but Debian 13's only under a locale
 * with another name. So this loads the same locale for messages again, under another name. */
static void make_glibc_honour_language(const struct sl_os *os)
{
    const char *current = setlocale(LC_MESSAGES, NULL);

    if (getenv_nonempty("LANGUAGE") != NULL && current != NULL && strncmp(current, "C.", 2) == 0)
        (void)sl_locale_folder_load(os, LC_MESSAGES, "/usr/lib/locale/C.utf8");
}

/* In a build folder and in the portable folder, the data files are next to the program. */
static bool find_folder_near_program(const struct sl_os *os, const char *program,
                                     const char *folder, char ret[SL_PATH_MAX + 1])
{
    const char *name = strrchr(program, '/');
    struct stat st;

    return name != NULL &&
           (size_t)snprintf(ret, SL_PATH_MAX + 1, "%.*s/%s", (int)(name - program), program,
                            folder) <= SL_PATH_MAX &&
           os->fstatat(os->self, SL_OS_CWD, ret, &st) == 0 && S_ISDIR(st.st_mode);
}

static void set_locale_with_fallback(const struct sl_os *os, const char *program)
{
    const char *locale = locale_from_environment(), *language = getenv_nonempty("LANGUAGE");
    char bundled_locale[SL_PATH_MAX + 1];

    if (setlocale(LC_ALL, "") != NULL && locale != NULL)
        return;
    if (locale == NULL && language == NULL)
        return;
    if (!find_folder_near_program(os, program, "locale/C.utf8", bundled_locale) ||
        !sl_locale_folder_load(os, LC_ALL, bundled_locale))
        (void)setlocale(LC_ALL, "C.UTF-8");
    if (language == NULL)
        (void)setenv("LANGUAGE", locale, 1);
}

void sl_cli_select_language(const struct sl_os *os, const char *program, bool machine_output)
{
    char bundled_translations[SL_PATH_MAX + 1];

    set_locale_with_fallback(os, program);
    if (machine_output)
        (void)setlocale(LC_MESSAGES, "C");
    else
        make_glibc_honour_language(os);
    (void)bindtextdomain(SL_TEXT_DOMAIN,
                         find_folder_near_program(os, program, "po", bundled_translations)
                             ? bundled_translations
                             : sl_cli_locale_dir);
    /* All of the program's text is UTF-8, whatever the locale. */
    (void)bind_textdomain_codeset(SL_TEXT_DOMAIN, "UTF-8");
}
