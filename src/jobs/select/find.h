/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds files and rolls by a name or a wildcard pattern, and suggests similar names.
 */
#pragma once

#include "production/production.h"
#include "restore/restore.h"
#include "select/roll_versions.h"

enum sl_find_scope { SL_FIND_IN_TRUSTED, SL_FIND_IN_UNTRUSTED, SL_FIND_IN_ALL };

/* A search term: the end of a path, in any letter case, optionally preceded by locker and roll.
 * Every part may contain the wildcards * and ?. */
struct sl_find_term {
    const char *text;
    /* search only this roll, and `text` names no locker or roll; NULL: search all */
    const struct sl_roll *roll;
    bool is_path; /* `text` is a path from the top of that roll, unless it has wildcards */
    /* If `roll` was given by its bare name: the rolls to search in its place. Otherwise NULL. */
    const struct sl_roll_versions *versions;
    enum sl_find_scope scope; /* not used if the term is limited to one roll */
};
/* How a search term matched, from worst to best. */
enum sl_find_kind {
    SL_FIND_UNCERTAIN, /* the path's roll is incomplete or unreadable; `line` is NULL */
    SL_FIND_FOLDER,    /* a folder has that name */
    SL_FIND_PATTERN,   /* a file matches the wildcards */
    SL_FIND_NAME,      /* a file has that name, or belongs to the clip with that name */
    SL_FIND_PATH,      /* that exact path exists */
};
struct sl_find_match {
    size_t term_index; /* index of the search term */
    enum sl_find_kind match_kind;
    const struct sl_roll *roll;          /* valid during this call */
    const struct sl_manifest_line *line; /* may be a fragment: see sl_restore_is_fragment() */
    bool indirect; /* found by the rules of clip_names/clip_name.h, not by its own name */
};
typedef sl_rc sl_find_match_fn(void *ctx, const struct sl_find_match *found, struct sl_err *err);
/* Calls `callback` for every match of every search term, roll by roll, and then for the indirect
 * ones. Unreadable rolls are skipped, with a warning if a match elsewhere could hide that. */
sl_rc sl_find_files_by_name(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                            const struct sl_find_term *terms, size_t count,
                            sl_find_match_fn *callback, void *ctx, struct sl_err *err);
/* Returns whether a pattern such as "camera/A00?" matches this roll. With `without_locker`, "A00?"
 * alone also counts. */
bool sl_find_pattern_matches_roll(const struct sl_vault *v, const struct sl_roll *roll,
                                  const char *query, bool without_locker);
/* Returns false if the term is limited to other rolls. */
bool sl_find_term_may_match_in_roll(const struct sl_journal *j, const struct sl_find_term *term,
                                    const struct sl_roll *roll);
bool sl_find_has_wildcards(const char *query);
/* Fails with *cause, which says that the given path does not exist, and suggests files with the
 * same name elsewhere or with a similar name. */
sl_rc sl_find_fail_with_suggestions(struct sl *sl, const struct sl_production *prod,
                                    struct sl_journal *j, const struct sl_roll *roll,
                                    const char *query, const struct sl_err *cause,
                                    struct sl_err *err);
