/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The translations inside safelight.exe. catalogues.py generates them from the .po files.
 */
#pragma once

struct sl_translation {
    const char *english;
    const char *forms; /* the plural forms one after another, each with its NUL */
};

struct sl_catalogue {
    const char *language; /* a code such as "fa" */
    unsigned (*plural_form)(uint64_t count);
    const struct sl_translation *messages; /* sorted by strcmp() */
    size_t count;
};

/* An element whose language is NULL ends the array. */
extern const struct sl_catalogue sl_catalogues[];
