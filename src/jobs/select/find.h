/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds files and rolls by a name or a wildcard pattern, and suggests similar names.
 */
#pragma once

#include "context/production.h"
#include "restore/restore.h"

/* A search term: the end of a path, in any letter case, optionally preceded by locker and roll.
 * Every part may contain the wildcards * and ?. */
struct sl_sought {
    const char *word;
    /* search only this roll, and `word` names no locker or roll; NULL: search all */
    const struct sl_roll *roll;
    bool path; /* `word` is a path from the top of that roll, unless it has wildcards */
};
/* How a search term matched, from worst to best. */
enum sl_fit {
    SL_FIT_PERHAPS, /* the path's roll is incomplete or unreadable; `line` is NULL */
    SL_FIT_FOLDER,  /* a folder has that name */
    SL_FIT_PATTERN, /* a file matches the wildcards */
    SL_FIT_NAME,    /* a file has that name, or belongs to the clip with that name */
    SL_FIT_PATH,    /* that exact path exists */
};
struct sl_found {
    size_t which; /* index of the search term */
    enum sl_fit fit;
    const struct sl_roll *roll; /* valid during this call */
    const struct sl_manifest_line *line;
    bool indirect; /* found by the rules of clip_name.h, not by its own name */
};
typedef sl_rc sl_find_each(void *who, const struct sl_found *found, struct sl_err *err);
/* Call `each` for every match of every search term, roll by roll, and then for the indirect ones.
 * Unreadable rolls are skipped, with a warning if a match elsewhere could hide that. */
sl_rc sl_find_named(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                    const struct sl_sought *words, size_t count, sl_find_each *each, void *who,
                    struct sl_err *err);
/* Whether a pattern such as "camera/A00?" matches this roll. With `bare`, "A00?" alone also
 * counts. */
bool sl_find_means(const struct sl_vault *v, const struct sl_roll *roll, const char *word,
                   bool bare);
/* Whether it contains wildcards. */
bool sl_find_is_pattern(const char *word);
/* Fail with *why, which says that the given path does not exist, and suggest files with the same
 * name elsewhere or with a similar name. */
sl_rc sl_find_instead(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                      const struct sl_roll *roll, const char *word, const struct sl_err *why,
                      struct sl_err *err);
