/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Selects the language of a run, and translates messages. Replaces cli/language.c and gettext.
 */
#include <string.h>
#include <windows.h>

#include "base/message.h"
#include "catalogues.h"
#include "cli/cmd.h"

static const struct sl_catalogue *catalogue; /* NULL: messages stay in English */
static _Thread_local locale_t thread_locale; /* NULL: this thread uses the program's language */

/* Returns whether a locale name such as "fa", "fa_IR.UTF-8" or "fa-IR" belongs to `language`. */
static bool locale_has_language(const char *name, const char *language)
{
    const size_t len = strcspn(name, "_-.@: ");

    return len == strlen(language) && _strnicmp(name, language, len) == 0;
}

/* Returns the catalogue of the first supported language in a list such as "de:fr", or NULL for
 * English. */
static const struct sl_catalogue *find_catalogue_for_languages(const char *list)
{
    while (*list != '\0' && !locale_has_language(list, "en") && !locale_has_language(list, "C")) {
        for (const struct sl_catalogue *c = sl_catalogues; c->language != NULL; c++)
            if (locale_has_language(list, c->language))
                return c;
        list += strcspn(list, ":");
        list += strspn(list, ":");
    }
    return NULL;
}

static const char *get_display_language(void)
{
    switch (PRIMARYLANGID(GetUserDefaultUILanguage())) {
    case LANG_ARABIC: return "ar";
    case LANG_DARI:
    case LANG_PERSIAN: return "fa";
    case LANG_FRENCH: return "fr";
    default: return "en";
    }
}

void sl_cli_select_language(const struct sl_os *, const char *, bool machine_output)
{
    const char *requested = getenv("LANGUAGE");

    if (!machine_output)
        catalogue =
            find_catalogue_for_languages(requested != NULL ? requested : get_display_language());
}

locale_t uselocale(locale_t locale)
{
    locale_t previous = thread_locale;

    thread_locale = locale;
    return previous;
}

static int compare_by_english_text(const void *text, const void *message)
{
    return strcmp(text, ((const struct sl_translation *)message)->english);
}

static const struct sl_translation *find_translation(const char *text)
{
    if (catalogue == NULL || thread_locale != NULL)
        return NULL;
    return bsearch(text, catalogue->messages, catalogue->count, sizeof *catalogue->messages,
                   compare_by_english_text);
}

char *dgettext(const char *, const char *text)
{
    const struct sl_translation *found = find_translation(text);

    return (char *)(found != NULL ? found->forms : text);
}

const char *dngettext(const char *, const char *one, const char *many, uint64_t count)
{
    const struct sl_translation *found = find_translation(one);

    if (found == NULL)
        return count == 1 ? one : many;
    const char *form = found->forms;
    for (unsigned skip = catalogue->plural_form(count); skip > 0; skip--)
        form += strlen(form) + 1;
    return form;
}
