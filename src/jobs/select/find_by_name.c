/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a clip by its name as written on a log sheet: without the camera's folders, in any letter
 * case, without its extension, or with the wildcards * and ?. This is used when the path that the
 * user gave does not exist. A second pass adds the files that clip_names/clip_search.c chooses.
 */
#include "select/find.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/edit_distance.h"
#include "base/message.h"
#include "clip_names/clip_search.h"
#include "home/later_lockers.h"
#include "select/restore_setup.h"

#define SUGGESTIONS_MAX   3u /* similar names listed in one error message */
#define TERM_VARIANTS_MAX 4u

bool sl_find_has_wildcards(const char *query)
{
    return strpbrk(query, "*?[") != NULL;
}

/* ---- matching the locker and roll at the start of a search term ---- */

/* If the first path component of `query` matches `name`, returns the rest of `query`. Otherwise
 * returns NULL. */
static const char *skip_matching_component(const char *query, const char *name)
{
    char first[SL_ALIAS_MAX + 16];
    size_t len = query != NULL ? strcspn(query, "/") : 0;

    if (len == 0 || len >= sizeof first)
        return NULL;
    (void)snprintf(first, sizeof first, "%.*s", (int)len, query);
    if (strcasecmp(first, name) != 0 && fnmatch(first, name, FNM_CASEFOLD) != 0)
        return NULL;
    return query + len + strspn(query + len, "/");
}

/* Does the same for a roll. "A001" and "A00?" also match A001~2, and "A001~1" only the first. */
static const char *skip_roll_component(const char *query, const struct sl_roll *roll)
{
    const size_t len = strcspn(roll->name, "~");
    const char *rest = skip_matching_component(query, roll->name);
    char other[SL_ROLL_NAME_TEXT + 2];

    (void)snprintf(other, sizeof other, "%.*s%s", (int)len, roll->name,
                   roll->name[len] == '~' ? "" : "~1");
    /* A pattern such as "*1" must not match by a suffix that the roll does not show. */
    if (rest != NULL || query == NULL ||
        (roll->name[len] != '~' && memchr(query, '~', strcspn(query, "/")) == NULL))
        return rest;
    return skip_matching_component(query, other);
}

/* In a wildcard pattern, a locker's name such as "camera" also matches the lockers that replace
 * it. */
static const char *skip_locker_component(const char *query, const struct sl_vault *v, int locker)
{
    const char *rest = skip_matching_component(query, v->lockers[locker].alias);

    if (rest != NULL || v->later[locker].depth == 0 || !sl_find_has_wildcards(query))
        return rest;
    for (int i = 0; i < (int)v->locker_count && rest == NULL; i++)
        if (sl_id_equal(sl_later_locker_original_locker_id(v, i),
                        sl_later_locker_original_locker_id(v, locker)) &&
            v->later[i].depth < v->later[locker].depth)
            rest = skip_matching_component(query, v->lockers[i].alias);
    return rest;
}

/* Returns true for a locker's full name followed by a star, such as "camera*". Any other pattern
 * without a slash is matched against file names. */
static bool is_locker_pattern(const struct sl_vault *v, const char *query)
{
    for (size_t i = 0; i < v->locker_count; i++) {
        const size_t len = strlen(v->lockers[i].alias);
        if (strncmp(query, v->lockers[i].alias, len) == 0 && strcmp(query + len, "*") == 0)
            return true;
    }
    return false;
}

bool sl_find_pattern_matches_roll(const struct sl_vault *v, const struct sl_roll *roll,
                                  const char *query, bool without_locker)
{
    const char *in_locker = skip_locker_component(query, v, roll->locker);
    const char *rest = skip_roll_component(in_locker, roll);

    if (in_locker != NULL && is_locker_pattern(v, query))
        return true;
    if (rest == NULL && without_locker)
        rest = skip_roll_component(query, roll);
    return sl_find_has_wildcards(query) && rest != NULL && *rest == '\0';
}

/* ---- matching one file ---- */

/* The forms of a search term that may match a file in the current roll: with and without a leading
 * locker and roll. Unused elements are NULL. */
struct term_variants {
    const char *at[TERM_VARIANTS_MAX];
    bool has_wildcards;
};

struct term_state {
    enum sl_find_kind best; /* the best kind of match so far by a file's own name or path */
    /* NULL if the term's last component has * or ?, or the term is a plain path */
    struct sl_clip_search *clip;
};

struct name_search {
    const struct sl_find_term *terms;
    size_t count;
    struct term_variants *variants; /* one for each search term */
    const struct sl_roll *roll;     /* points to `current_roll` */
    struct sl_roll current_roll;
    struct term_state *states;
    /* All terms. The first `exact_count` mean only their own path, and are sorted by it, because a
     * list may name thousands of files. */
    const struct sl_find_term **order;
    size_t exact_count;
    bool seeks_clips, second_pass;
    /* for each roll: whether the second pass must search it for further files of a matching clip */
    bool *revisit;
    bool found_anywhere; /* a term that searches all rolls has a match */
    /* a roll that could not be listed; its name is "" if there is none */
    struct sl_roll unreadable_roll;
    struct sl_clip_file file;
    sl_find_match_fn *callback;
    void *ctx;
};

static bool term_applies_to_roll(const struct sl_find_term *term, const struct sl_roll *roll)
{
    if (term->roll != NULL && term->versions == NULL)
        return term->roll->index == roll->index;
    return roll->locker >= 0 &&
           (term->versions == NULL || sl_roll_versions_has(term->versions, roll->index)) &&
           term->scope != (roll->revoked ? SL_FIND_IN_TRUSTED : SL_FIND_IN_UNTRUSTED);
}

/* For example, in a roll that matches "camera/A00?", the term "camera/A00?/C0001.MP4" also has the
 * variant "C0001.MP4". */
static struct term_variants term_variants_for_roll(const struct sl_find_term *term,
                                                   const struct sl_vault *v,
                                                   const struct sl_roll *roll)
{
    struct term_variants variants = { .has_wildcards = sl_find_has_wildcards(term->text) };
    const char *locker = skip_locker_component(term->text, v, roll->locker);
    const char *all[] = { term->text, locker, skip_roll_component(locker, roll),
                          skip_roll_component(term->text, roll) };
    size_t count = 0;

    for (size_t i = 0; i < (term->roll != NULL ? 1 : TERM_VARIANTS_MAX); i++)
        if (all[i] != NULL && all[i][0] != '\0')
            variants.at[count++] = all[i];
    return variants;
}

/* Returns whether the term begins with this roll, or is a file's name in this roll's locker. */
static bool is_term_limited_to_roll(const char *text, const struct sl_vault *v,
                                    const struct sl_roll *roll)
{
    const char *in_locker = skip_locker_component(text, v, roll->locker);
    const char *in_roll = skip_roll_component(in_locker, roll);

    if (in_roll == NULL)
        in_roll = skip_roll_component(text, roll);
    return (in_roll != NULL && in_roll[0] != '\0') ||
           (in_locker != NULL && in_locker[0] != '\0' && strchr(in_locker, '/') == NULL);
}

bool sl_find_term_may_match_in_roll(const struct sl_journal *j, const struct sl_find_term *term,
                                    const struct sl_roll *roll)
{
    if (!term_applies_to_roll(term, roll))
        return false;
    if (term->roll != NULL || is_term_limited_to_roll(term->text, j->vault, roll))
        return true;
    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll other = sl_journal_roll_at(j, i);
        if (is_term_limited_to_roll(term->text, j->vault, &other))
            return false;
    }
    return true;
}

/* Returns as many of the last components of `path` as `query` has: two for
 * "100CANON/MVI_0002.MP4". */
static const char *path_tail_with_depth_of_query(const char *path, const char *query)
{
    const char *tail = path + strlen(path);
    size_t components = 1;

    for (const char *at = query; *at != '\0'; at++)
        components += *at == '/' ? 1 : 0;
    while (components > 0 && tail > path)
        components -= *--tail == '/' ? 1 : 0;
    return tail + (*tail == '/' ? 1 : 0);
}

/* The query may omit the extension, as a crew's log sheets do. */
static bool name_matches(const char *query, const char *tail)
{
    size_t len = strlen(query);

    return strncasecmp(query, tail, len) == 0 &&
           (tail[len] == '\0' || (tail[len] == '.' && strchr(query, '.') == NULL));
}

static bool term_matches_path(const struct sl_find_term *term, const struct term_variants *variants,
                              const char *path, bool folder, enum sl_find_kind *ret)
{
    bool found = false;

    for (size_t i = 0; i < TERM_VARIANTS_MAX && variants->at[i] != NULL && !found; i++) {
        const char *tail = path_tail_with_depth_of_query(path, variants->at[i]);
        bool named = !term->is_path && (folder ? strcmp(variants->at[i], tail) == 0
                                               : name_matches(variants->at[i], tail));
        found = named || (variants->has_wildcards &&
                          fnmatch(variants->at[i], tail, FNM_PATHNAME | FNM_CASEFOLD) == 0);
        *ret = folder ? SL_FIND_FOLDER : named ? SL_FIND_NAME : SL_FIND_PATTERN;
    }
    return found;
}

/* Returns whether the folders that a search term gives, if any, are the last folders of `path`. */
static bool is_in_named_folder(const struct term_variants *variants, const char *path)
{
    for (size_t i = 0; i < TERM_VARIANTS_MAX && variants->at[i] != NULL; i++) {
        const char *slash = strrchr(variants->at[i], '/');
        if (slash == NULL)
            return true;
        char pattern[SL_PATH_MAX + 3];
        (void)snprintf(pattern, sizeof pattern, "%.*s/*", (int)(slash - variants->at[i]),
                       variants->at[i]);
        if (fnmatch(pattern, path_tail_with_depth_of_query(path, pattern),
                    FNM_PATHNAME | FNM_CASEFOLD) == 0)
            return true;
    }
    return false;
}

static bool is_below_folder(const char *path, const char *name)
{
    for (const char *at = path, *slash = NULL; (slash = strchr(at, '/')) != NULL; at = slash + 1)
        if ((size_t)(slash - at) == strlen(name) && strncmp(at, name, strlen(name)) == 0)
            return true;
    return false;
}

static sl_rc report_match(struct name_search *search, const struct sl_find_match *found,
                          struct sl_err *err)
{
    search->found_anywhere |= search->terms[found->term_index].roll == NULL;
    return search->callback(search->ctx, found, err);
}

/* Reports a file that matches only because it belongs to the named clip. Such files are not added
 * to a term that matched an exact path or wildcards, and never outrank a matching folder. */
static sl_rc report_other_file_of_named_clip(struct name_search *search, const char *path,
                                             struct sl_find_match *found, struct sl_err *err)
{
    const struct term_state *state = &search->states[found->term_index];
    const char *name = path_tail_with_depth_of_query(search->terms[found->term_index].text, "");

    if (state->best == SL_FIND_PATH || state->best == SL_FIND_PATTERN ||
        (state->best == SL_FIND_FOLDER && is_below_folder(path, name)) ||
        !sl_clip_search_is_best_match(state->clip, &search->file))
        return SL_OK;
    found->match_kind = state->best == SL_FIND_FOLDER ? SL_FIND_FOLDER : SL_FIND_NAME;
    found->indirect = true;
    return report_match(search, found, err);
}

static sl_rc match_term_against_file(struct name_search *search, size_t term_index,
                                     const struct sl_manifest_line *l, const char *path,
                                     struct sl_err *err)
{
    const struct sl_find_term *term = &search->terms[term_index];
    struct term_state *state = &search->states[term_index];
    struct sl_find_match found = {
        .term_index = term_index, .roll = search->roll, .line = l, .match_kind = SL_FIND_PATH
    };
    const bool from_card = l->generated_kind[0] == '\0', folder = l->type == SL_MANIFEST_FOLDER;
    const bool direct = (term->is_path && strcmp(term->text, path) == 0) ||
                        (from_card && term_matches_path(term, &search->variants[term_index], path,
                                                        folder, &found.match_kind));
    const bool candidate = state->clip != NULL && from_card && !folder &&
                           is_in_named_folder(&search->variants[term_index], path) &&
                           sl_clip_search_update_best_rank(state->clip, &search->file);

    if (search->second_pass)
        return candidate && !direct ? report_other_file_of_named_clip(search, path, &found, err)
                                    : SL_OK;
    search->revisit[search->roll->index] |= candidate && !direct;
    if (!direct)
        return SL_OK;
    state->best = found.match_kind > state->best ? found.match_kind : state->best;
    return report_match(search, &found, err);
}

static size_t first_exact_term_from(const struct name_search *search, const char *path)
{
    size_t low = 0;

    for (size_t high = search->exact_count; low < high;) {
        const size_t middle = low + (high - low) / 2;
        if (strcmp(search->order[middle]->text, path) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static sl_rc match_line_against_terms(void *ctx, const struct sl_manifest_line *l,
                                      struct sl_err *err)
{
    struct name_search *search = ctx;
    char path[SL_PATH_MAX + 1];

    if (l->path_bytes > SL_PATH_MAX)
        return SL_OK;
    memcpy(path, l->path, l->path_bytes);
    path[l->path_bytes] = '\0';
    if (search->seeks_clips)
        SL_TRY(sl_clip_name_describe(path, &search->file, err));
    for (size_t i = first_exact_term_from(search, path); i < search->count; i++) {
        const struct sl_find_term *term = search->order[i];
        if (i < search->exact_count && strcmp(term->text, path) != 0)
            i = search->exact_count - 1;
        else if (term_applies_to_roll(term, search->roll))
            SL_TRY(match_term_against_file(search, (size_t)(term - search->terms), l, path, err));
    }
    return SL_OK;
}

/* ---- searching all rolls ---- */

static bool any_term_applies_to_roll(const struct name_search *search, const struct sl_roll *roll)
{
    for (size_t i = 0; i < search->count; i++)
        if (term_applies_to_roll(&search->terms[i], roll))
            return true;
    return false;
}

/* The roll is incomplete or unreadable, so each requested path may be in the part that is
 * missing. */
static sl_rc report_uncertain_matches(struct name_search *search, struct sl_err *err)
{
    for (size_t i = 0; i < search->count; i++) {
        const struct sl_find_match found = { .term_index = i,
                                             .match_kind = SL_FIND_UNCERTAIN,
                                             .roll = search->roll };
        if (search->terms[i].is_path && term_applies_to_roll(&search->terms[i], search->roll))
            SL_TRY(search->callback(search->ctx, &found, err));
    }
    return SL_OK;
}

static sl_rc match_terms_in_each_roll(struct sl *sl, const struct sl_production *prod,
                                      struct sl_journal *j, struct name_search *search,
                                      struct sl_err *err)
{
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        struct sl_err cause = { 0 };
        search->current_roll = sl_journal_roll_at(j, i);
        search->roll = &search->current_roll;
        SL_TRY(sl_journal_io_status(j, err));
        if (search->second_pass ? !search->revisit[i]
                                : !any_term_applies_to_roll(search, search->roll))
            continue;
        for (size_t k = 0; k < search->count; k++)
            search->variants[k] =
                term_variants_for_roll(&search->terms[k], prod->vault, search->roll);
        struct sl_restore_args args = sl_restore_setup_args(sl, prod, j, search->roll);
        sl_rc rc =
            sl_restore_list_files_and_fragments(&args, match_line_against_terms, search, &cause);
        if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_BROKEN && rc != SL_E_REFUSED)
            return sl_fail_from(err, rc, &cause);
        if (rc == SL_E_BROKEN || search->roll->lacks_parts)
            search->unreadable_roll = *search->roll;
        if (!search->second_pass && (rc != SL_OK || !search->roll->complete))
            SL_TRY(report_uncertain_matches(search, err));
    }
    return SL_OK;
}

static sl_rc init_clip_search_for_term(const struct sl_find_term *term, struct term_state *ret,
                                       struct sl_err *err)
{
    const char *name = path_tail_with_depth_of_query(term->text, "");

    if (name[0] == '\0' || strpbrk(name, "*?") != NULL)
        return SL_OK;
    ret->clip = malloc(sizeof *ret->clip);
    SL_TRY(sl_check_alloc(ret->clip, err));
    SL_TRY(sl_clip_search_init(name, ret->clip, err));
    /* After a roll's name, "C0001" means all files of that clip. With a folder or an extension, it
     * means only that exact path. */
    if (term->is_path && strpbrk(term->text, "/.") != NULL && !ret->clip->is_sequence)
        free(SL_TAKE(ret->clip));
    return SL_OK;
}

static int compare_term_texts(const void *a, const void *b)
{
    return strcmp((*(const struct sl_find_term *const *)a)->text,
                  (*(const struct sl_find_term *const *)b)->text);
}

static void order_terms(struct name_search *search)
{
    size_t others = search->count;

    for (size_t i = search->count; i-- > 0;) {
        const struct sl_find_term *term = &search->terms[i];
        const bool is_exact =
            term->is_path && search->states[i].clip == NULL && !sl_find_has_wildcards(term->text);
        search->order[is_exact ? search->exact_count++ : --others] = term;
    }
    qsort((void *)search->order, search->exact_count, sizeof(void *), compare_term_texts);
}

static sl_rc search_rolls(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                          struct name_search *search, struct sl_err *err)
{
    for (size_t i = 0; i < search->count; i++) {
        SL_TRY(init_clip_search_for_term(&search->terms[i], &search->states[i], err));
        search->seeks_clips |= search->states[i].clip != NULL;
    }
    order_terms(search);
    SL_TRY(match_terms_in_each_roll(sl, prod, j, search, err));
    if (!search->seeks_clips)
        return SL_OK;
    search->second_pass = true;
    SL_TRY(match_terms_in_each_roll(sl, prod, j, search, err));
    if (search->found_anywhere && search->unreadable_roll.name[0] != '\0')
        sl_warn(sl, SL_TAG("roll-unreadable", .roll = search->unreadable_roll.name),
                _("roll '%s' could not be searched: it may have another clip with this name"),
                search->unreadable_roll.name);
    return SL_OK;
}

sl_rc sl_find_files_by_name(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                            const struct sl_find_term *terms, size_t count,
                            sl_find_match_fn *callback, void *ctx, struct sl_err *err)
{
    struct name_search search = {
        .terms = terms, .count = count, .callback = callback, .ctx = ctx
    };

    if (count == 0)
        return SL_OK;
    search.variants = calloc(count, sizeof *search.variants);
    search.states = calloc(count, sizeof *search.states);
    search.revisit = calloc(sl_journal_total_roll_count(j) + 1, sizeof *search.revisit);
    search.order = (const struct sl_find_term **)calloc(count, sizeof(void *));
    sl_rc rc = search.variants != NULL && search.states != NULL && search.revisit != NULL &&
                       search.order != NULL
                   ? search_rolls(sl, prod, j, &search, err)
                   : sl_fail_memory(err);
    for (size_t i = 0; search.states != NULL && i < count; i++)
        free(search.states[i].clip);
    free(search.states);
    free((void *)search.order);
    free(search.revisit);
    free(search.variants);
    return rc;
}

/* ---- suggesting similar names ---- */

/* The paths to suggest in an error message, sorted by edit distance. */
struct suggestions {
    const struct sl_vault *vault;
    /* the name that was not found; NULL: suggest every match without comparing names */
    const char *name;
    unsigned distances[SUGGESTIONS_MAX];
    struct sl_printable_name path[SUGGESTIONS_MAX];
    size_t count; /* all that were found, which may be more than SUGGESTIONS_MAX */
};

/* Of two names with the same edit distance, the one found first is listed first. */
static void insert_suggestion(struct suggestions *suggestions, const struct sl_find_match *found,
                              unsigned distance)
{
    size_t shown = suggestions->count < SUGGESTIONS_MAX ? suggestions->count : SUGGESTIONS_MAX,
           at = shown;
    char path[2 * SL_ALIAS_MAX + SL_PATH_MAX + 32];

    suggestions->count++;
    while (at > 0 && suggestions->distances[at - 1] > distance)
        at--;
    if (at == SUGGESTIONS_MAX)
        return;
    shown -= shown == SUGGESTIONS_MAX ? 1 : 0;
    memmove(&suggestions->distances[at + 1], &suggestions->distances[at],
            (shown - at) * sizeof *suggestions->distances);
    memmove(&suggestions->path[at + 1], &suggestions->path[at],
            (shown - at) * sizeof *suggestions->path);
    (void)snprintf(path, sizeof path, "%s/%s/%.*s",
                   suggestions->vault->lockers[found->roll->locker].alias, found->roll->name,
                   (int)found->line->path_bytes, (const char *)found->line->path);
    suggestions->distances[at] = distance;
    suggestions->path[at] = sl_printable(path);
}

/* Writes the file name in lower case, cut to the length that sl_edit_distance() can compare. The
 * extension is removed if `typed` has none. */
static void lower_case_base_name(struct sl_view path, const char *typed,
                                 char ret[SL_EDIT_DISTANCE_WORD_MAX + 2])
{
    const uint8_t *slash = memrchr(path.at, '/', path.len);
    size_t skip = slash != NULL ? (size_t)(slash - path.at) + 1 : 0;

    (void)snprintf(ret, SL_EDIT_DISTANCE_WORD_MAX + 2, "%.*s", (int)(path.len - skip),
                   (const char *)path.at + skip);
    if (strchr(typed, '.') == NULL)
        ret[strcspn(ret, ".")] = '\0';
    for (char *at = ret; *at != '\0'; at++)
        *at = (char)(*at >= 'A' && *at <= 'Z' ? *at - 'A' + 'a' : *at);
}

static sl_rc suggest_if_similar(void *ctx, const struct sl_find_match *found, struct sl_err *err)
{
    struct suggestions *suggestions = ctx;
    char typed[SL_EDIT_DISTANCE_WORD_MAX + 2], name[SL_EDIT_DISTANCE_WORD_MAX + 2];

    (void)err;
    if (found->line == NULL || found->match_kind == SL_FIND_FOLDER)
        return SL_OK;
    if (suggestions->name == NULL) {
        insert_suggestion(suggestions, found, 0);
        return SL_OK;
    }
    lower_case_base_name(sl_view_of(suggestions->name), suggestions->name, typed);
    lower_case_base_name((struct sl_view){ found->line->path, found->line->path_bytes },
                         suggestions->name, name);
    unsigned distance = sl_edit_distance(typed, name);
    if (distance <= (strlen(typed) < 6 ? 1u : 2u))
        insert_suggestion(suggestions, found, distance);
    return SL_OK;
}

static void format_suggestions(const struct suggestions *suggestions, char *ret, size_t capacity)
{
    size_t used = 0;

    ret[0] = '\0';
    for (size_t i = 0; i < SUGGESTIONS_MAX && i < suggestions->count; i++, used = strlen(ret))
        (void)snprintf(ret + used, capacity - used, "\n  %s", suggestions->path[i].text);
    if (suggestions->count > SUGGESTIONS_MAX)
        (void)snprintf(ret + used, capacity - used, "\n  ...");
}

sl_rc sl_find_fail_with_suggestions(struct sl *sl, const struct sl_production *prod,
                                    struct sl_journal *j, const struct sl_roll *roll,
                                    const char *query, const struct sl_err *cause,
                                    struct sl_err *err)
{
    const struct sl_find_term named = { .text = query, .roll = roll }, any = { .text = "*" };
    struct suggestions suggestions = { .vault = prod->vault };
    char list[360];

    SL_TRY(sl_find_files_by_name(sl, prod, j, &named, 1, suggest_if_similar, &suggestions, err));
    format_suggestions(&suggestions, list, sizeof list);
    if (suggestions.count > 0)
        return sl_fail_as(err, SL_E_MISSING, SL_CAUSE(cause),
                          _("%s\n"
                            "  files with that name:%s"),
                          cause->text, list);
    suggestions.name = query;
    if (!sl_find_has_wildcards(query))
        SL_TRY(sl_find_files_by_name(sl, prod, j, &any, 1, suggest_if_similar, &suggestions, err));
    format_suggestions(&suggestions, list, sizeof list);
    if (suggestions.count > 0)
        return sl_fail_as(err, SL_E_MISSING, SL_CAUSE(cause),
                          _("%s\n"
                            "  to search by part of a name: safelight ls '*0002*'\n"
                            "  files with a similar name:%s"),
                          cause->text, list);
    return sl_fail_as(err, SL_E_MISSING, SL_CAUSE(cause),
                      _("%s\n"
                        "  to search by part of a name: safelight ls '*0002*'"),
                      cause->text);
}
