/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces gettext in the app page. Its screens run commands with --json, whose messages are
 * English in every language (docs/reference/languages.md), so the engine has no catalogue.
 */
#pragma once

#define dgettext(domain, message)             ((char *)(message))
#define dngettext(domain, one, many, count)   ((char *)((count) == 1 ? (one) : (many)))
#define bindtextdomain(domain, folder)        (folder)
#define bind_textdomain_codeset(domain, name) (name)
