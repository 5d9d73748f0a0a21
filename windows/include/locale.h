/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A thread's locale. It decides only whether messages are translated: see windows/language.c.
 */
#pragma once

#include_next <locale.h>

typedef const char *locale_t; /* its name */

#define newlocale(categories, name, base) (name)
#define freelocale(locale)                ((void)(locale))

locale_t uselocale(locale_t locale);
