/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resolves the arguments of a restore to lockers, rolls, paths in them, and clips by name. An
 * existing path always means itself; only a path that does not exist is searched for.
 */
#include "select/selection.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/later_lockers.h"
#include "journal/missing_parts.h"
#include "journal/roll_name.h"
#include "lockers/later_lockers.h"
#include "members/revoked_rolls.h"
#include "open_production/production_path.h"
#include "open_production/sync_journal.h"
#include "select/complete_roll.h"
#include "select/find.h"
#include "select/hidden_rolls.h"
#include "select/misread.h"
#include "select/proxies.h"
#include "select/proxy_origins.h"
#include "select/proxy_versions.h"
#include "select/untrusted_rolls.h"

/* One match of a search term. In the resolver's `hits`, each is followed by its path. */
struct search_hit {
    size_t path_bytes;
    size_t term_index;
    enum sl_find_kind match_kind;
    bool indirect, is_certain; /* certain: the term is the path of a whole file */
    size_t roll;               /* the roll's index in the journal, plus 1 */
    struct sl_selection_path info;
};

struct resolver {
    struct sl *sl;
    struct sl_production *prod;
    const struct sl_restore *job;
    struct sl_selection *selection;
    const struct sl_journal *journal;
    /* The arguments that must be searched for in the rolls' manifests. Each array has `count`
     * elements. */
    struct sl_find_term *terms;             /* each owns its text */
    struct sl_roll *term_rolls;             /* the roll to which each term is limited, if any */
    struct sl_roll_versions *term_versions; /* or the rolls that its bare name means */
    struct sl_err *path_errors;             /* the error to report if the term matches nothing */
    enum sl_find_kind *best;                /* the best kind of match for each term so far */
    bool *found;
    bool *unconfirmed; /* the term matches a file in an unconfirmed roll */
    size_t count;
    struct sl_paged hits;
    struct sl_left_out left_out;
};

/* ---- resolving one argument of a restore to rolls or a search term ---- */

/* For a roll that the user did not name. Sets *any if it is selected. */
static sl_rc select_roll_if_allowed(struct resolver *resolver, const struct sl_roll *roll,
                                    bool *any, struct sl_err *err)
{
    if (roll->revoked && !resolver->job->revoked)
        return sl_left_out_add(&resolver->left_out, resolver->journal, roll, err);
    struct sl_roll whole = *roll;
    if (!resolver->selection->proxies)
        SL_TRY(sl_complete_roll_find_for_abandoned_roll(
            resolver->sl, resolver->prod, resolver->selection->journal, roll, &whole, err));
    *any = true;
    return sl_selection_add_roll(resolver->selection, &whole, err);
}

static sl_rc select_named_roll(struct resolver *resolver, const struct sl_roll *roll,
                               struct sl_err *err)
{
    SL_TRY(sl_selection_add_roll(resolver->selection, roll, err));
    return sl_selection_mark_named(resolver->selection, roll, false, err);
}

/* A roll that was given up does not fail its name, if that name also has a complete roll. */
static sl_rc select_versions(struct resolver *resolver, const struct sl_roll_versions *versions,
                             struct sl_err *err)
{
    for (size_t i = 0; i < versions->count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(resolver->journal, versions->rolls[i]);
        const bool is_named =
            roll.revoked ? resolver->job->revoked : roll.complete || !versions->has_whole_roll;
        SL_TRY(is_named ? select_named_roll(resolver, &roll, err)
                        : select_roll_if_allowed(resolver, &roll, &(bool){ false }, err));
    }
    resolver->selection->has_versions |= versions->trusted > 1;
    return SL_OK;
}

static sl_rc select_all_rolls_of_locker(struct resolver *resolver, int locker, struct sl_err *err)
{
    const struct sl_journal *j = resolver->journal;
    bool any = false;

    resolver->left_out.met = false;
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if (roll.locker == locker || sl_later_locker_replaces(j->vault, roll.locker, locker))
            SL_TRY(select_roll_if_allowed(resolver, &roll, &any, err));
    }
    resolver->selection->in_folders = true;
    return any || resolver->left_out.met || resolver->job->used_in_count > 0
               ? SL_OK
               : sl_fail_as(err, SL_E_MISSING,
                            SL_TAG(resolver->selection->proxies ? "no-proxies" : NULL),
                            resolver->selection->proxies
                                ? _("this locker has no proxy clips")
                                : _("this locker has no roll that this key folder can read"));
}

/* Selects the rolls that match a pattern such as "camera/A00?". With `without_locker`, "A00?" alone
 * also matches. */
static sl_rc select_matching_rolls(struct resolver *resolver, const char *arg, bool without_locker,
                                   bool *any, struct sl_err *err)
{
    for (size_t i = 0; i < sl_journal_total_roll_count(resolver->journal); i++) {
        const struct sl_roll roll = sl_journal_roll_at(resolver->journal, i);
        if (roll.locker >= 0 &&
            sl_find_pattern_matches_roll(resolver->prod->vault, &roll, arg, without_locker))
            SL_TRY(select_roll_if_allowed(resolver, &roll, any, err));
    }
    return SL_OK;
}

static sl_rc add_search_term(struct resolver *resolver, struct sl_view arg,
                             const struct sl_roll *roll, const struct sl_err *cause,
                             struct sl_err *err)
{
    char *copy = strndup((const char *)arg.at, arg.len);

    SL_TRY(sl_check_alloc(copy, err));
    if (roll != NULL)
        resolver->term_rolls[resolver->count] = *roll;
    resolver->terms[resolver->count] =
        (struct sl_find_term){ .text = copy,
                               .roll = roll != NULL ? &resolver->term_rolls[resolver->count] : NULL,
                               .is_path = roll != NULL };
    resolver->path_errors[resolver->count++] = *cause;
    char *proxy = resolver->selection->proxies ? sl_proxies_path_for_clip(copy) : NULL;
    /* Search for the proxy clip's own path too, because the original may not be uploaded yet. See
     * is_proxy_fallback_term(). */
    if (proxy != NULL)
        resolver->terms[resolver->count++] = (struct sl_find_term){ .text = proxy };
    return SL_OK;
}

/* With --proxies, the proxy rolls have been given their original's name, so every roll of that name
 * is selected or searched. */
static sl_rc select_roll_with_proxies(struct resolver *resolver,
                                      const struct sl_production_path *path, bool is_bare,
                                      struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_versions) versions = { 0 };
    struct sl_err cause = { 0 };

    (void)sl_fail_as(&cause, SL_E_MISSING, SL_TAG("footage-not-found"),
                     _("roll '%s' has no such file or folder"), path->roll->name);
    if (path->subpath.len > 0) {
        /* Rebuild the path from the roll's real locker and name, because the user may have given
         * its number, or a locker that was replaced. */
        char full_path[SL_PATH_MAX + 2 * SL_ALIAS_MAX + 32];
        (void)snprintf(full_path, sizeof full_path, "%s/%s%s/%.*s",
                       resolver->prod->vault->lockers[path->locker].alias, path->roll->name,
                       is_bare || strchr(path->roll->name, '~') != NULL ? "" : "~1",
                       (int)path->subpath.len, (const char *)path->subpath.at);
        return add_search_term(resolver, sl_view_of(full_path), NULL, &cause, err);
    }
    SL_TRY(select_named_roll(resolver, path->roll, err));
    SL_TRY(sl_roll_versions_list(resolver->journal, path->roll, &versions, err));
    for (size_t i = 0; i < versions.count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(resolver->journal, versions.rolls[i]);
        if (is_bare || (roll.locker == path->locker && strcmp(roll.name, path->roll->name) == 0))
            SL_TRY(select_roll_if_allowed(resolver, &roll, &(bool){ false }, err));
    }
    return SL_OK;
}

/* Selects a roll, or a path in it. A bare name means every roll of that name (PART-30). */
static sl_rc select_roll_or_path(struct resolver *resolver, const struct sl_production_path *path,
                                 bool is_bare, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_versions) versions = { 0 };
    const size_t term = resolver->count;
    struct sl_err cause = { 0 };

    if (is_bare)
        SL_TRY(sl_roll_versions_list(resolver->journal, path->roll, &versions, err));
    const bool has_versions = versions.count > 1;
    SL_TRY(sl_roll_versions_drop_replaced(resolver->sl, resolver->prod,
                                          resolver->selection->journal, &versions, err));
    if (path->subpath.len == 0)
        return has_versions ? select_versions(resolver, &versions, err)
                            : select_named_roll(resolver, path->roll, err);
    (void)sl_fail_as(&cause, SL_E_MISSING, SL_TAG("footage-not-found"),
                     _("roll '%s' has no such file or folder"), path->roll->name);
    SL_TRY(add_search_term(resolver, path->subpath, path->roll, &cause, err));
    if (has_versions) {
        resolver->term_versions[term] = versions;
        resolver->terms[term].versions = &resolver->term_versions[term];
        versions = (struct sl_roll_versions){ 0 };
    }
    return SL_OK;
}

/* Returns whether the roll's name, which ends before `rest`, was typed as NAME~N. */
static bool has_tilde_suffix(const char *arg, struct sl_view rest)
{
    const char *at = (const char *)rest.at;

    while (at > arg && at[-1] == '/')
        at--;
    while (at > arg && at[-1] != '/' && at[-1] != '~')
        at--;
    return at > arg && at[-1] == '~';
}

/* A misread roll is restored only if the user names it explicitly as NAME~N (MISREAD-6). */
static sl_rc refuse_misread_unless_explicit(struct resolver *resolver, const char *arg,
                                            const struct sl_production_path *path,
                                            struct sl_err *err)
{
    struct sl_misread misread;

    SL_TRY(sl_misread_assess(resolver->sl, resolver->prod, resolver->selection->journal, path->roll,
                             &misread, err));
    if (!misread.is_misread)
        return SL_OK;
    if (!has_tilde_suffix(arg, path->subpath))
        return sl_misread_fail_with_advice(resolver->sl, resolver->prod,
                                           resolver->selection->journal, path->roll, err);
    return sl_selection_mark_named(resolver->selection, path->roll, true, err);
}

static sl_rc resolve_argument(struct resolver *resolver, const char *arg, struct sl_err *err)
{
    struct sl_production_path path;
    struct sl_err cause = { 0 };
    bool any = false;

    sl_rc rc = sl_production_resolve_path(resolver->prod, resolver->journal, arg, &path, &cause);
    if (rc != SL_OK && rc != SL_E_MISSING)
        return sl_fail_from(err, rc, &cause);
    if (rc == SL_OK && path.locker < 0)
        return sl_fail(err, SL_E_USAGE,
                       _("missing arguments: what to restore, and the destination folder"));
    if (rc == SL_E_MISSING) {
        SL_TRY(select_matching_rolls(resolver, arg, false, &any, err));
        if (!any && strchr(arg, '/') != NULL && !sl_find_has_wildcards(arg))
            return sl_find_fail_with_suggestions(
                resolver->sl, resolver->prod, resolver->selection->journal, NULL, arg, &cause, err);
        return any ? SL_OK : add_search_term(resolver, sl_view_of(arg), NULL, &cause, err);
    }
    if (path.roll != NULL ||
        !sl_later_lockers_has_unlocked_replacement(resolver->prod->vault, path.locker))
        SL_TRY(sl_production_require_unlocked(resolver->prod, path.locker, err));
    if (path.roll == NULL)
        return select_all_rolls_of_locker(resolver, path.locker, err);
    if (path.roll->revoked && !resolver->job->revoked)
        return sl_revoked_roll_refuse(resolver->journal, path.roll, err);
    SL_TRY(refuse_misread_unless_explicit(resolver, arg, &path, err));
    const bool is_bare =
        !has_tilde_suffix(arg, path.subpath) && !sl_roll_name_is_number_in_path(path.roll, arg);
    resolver->selection->has_bare_name |= is_bare;
    if (is_bare)
        SL_TRY(sl_revoked_roll_refuse_bare_name(resolver->journal, path.roll, err));
    return resolver->selection->proxies ? select_roll_with_proxies(resolver, &path, is_bare, err)
                                        : select_roll_or_path(resolver, &path, is_bare, err);
}

static sl_rc select_by_argument(struct resolver *resolver, const char *arg, struct sl_err *err)
{
    if (!resolver->selection->proxies)
        return resolve_argument(resolver, arg, err);
    char *copy = sl_proxies_strip_roll_suffix(arg);
    SL_TRY(sl_check_alloc(copy, err));
    sl_rc rc = resolve_argument(resolver, copy, err);
    free(copy);
    return rc;
}

/* ---- searching the rolls' manifests ---- */

static sl_rc record_search_hit(void *ctx, const struct sl_find_match *found, struct sl_err *err)
{
    struct resolver *resolver = ctx;
    const struct sl_manifest_line *l = found->line;
    const char *arg = resolver->terms[found->term_index].text;
    /* An overlong argument is cut to one byte more than the longest path, so that it still matches
     * no file. */
    const struct sl_view path =
        l != NULL ? (struct sl_view){ l->path, l->path_bytes }
                  : (struct sl_view){ (const uint8_t *)arg, strnlen(arg, SL_PATH_MAX + 1) };
    struct search_hit h = { .path_bytes = path.len,
                            .term_index = found->term_index,
                            .match_kind = found->match_kind,
                            .indirect = found->indirect,
                            .roll = found->roll->index + 1 };

    if (resolver->found[found->term_index] && found->match_kind < resolver->best[found->term_index])
        return SL_OK;
    resolver->found[found->term_index] = true;
    resolver->best[found->term_index] = found->match_kind;
    h.info.is_file = l != NULL && l->type == SL_MANIFEST_FILE;
    h.is_certain = h.match_kind == SL_FIND_PATH && h.info.is_file && !sl_restore_is_fragment(l);
    h.info.bytes = h.info.is_file ? l->size : 0;
    if (l != NULL && (found->match_kind == SL_FIND_NAME || found->match_kind == SL_FIND_PATTERN ||
                      (h.info.is_file && resolver->terms[found->term_index].versions != NULL)))
        memcpy(&h.info.hash_prefix, l->sha256, sizeof h.info.hash_prefix);
    SL_TRY(sl_paged_append(&resolver->hits, &h, sizeof h, err));
    return sl_paged_append(&resolver->hits, path.at, path.len, err);
}

/* Reads the hit at offset *at, and advances *at past its path. Returns false at the end, or after
 * an I/O error. */
static bool next_hit(const struct resolver *resolver, size_t *at, struct search_hit *ret)
{
    if (*at == resolver->hits.len)
        return false;
    sl_paged_read(&resolver->hits, *at, ret, sizeof *ret);
    *at += sizeof *ret + ret->path_bytes;
    return ret->roll != 0;
}

static struct sl_roll roll_of_hit(const struct resolver *resolver, const struct search_hit *h)
{
    return sl_journal_roll_at(resolver->journal, h->roll - 1);
}

/* Returns true for two different clips with the same name, and false for one clip of a card that
 * was offloaded twice. */
static bool are_different_clips(const struct resolver *resolver, const struct search_hit *a,
                                const struct search_hit *b)
{
    if (a->term_index != b->term_index || a->roll == b->roll)
        return false;
    const struct sl_roll one = roll_of_hit(resolver, a), other = roll_of_hit(resolver, b);
    if (one.locker == other.locker && strcmp(one.name, other.name) == 0)
        return false; /* Only a roll and its renamed proxy roll have exactly the same name. */
    return a->info.hash_prefix != b->info.hash_prefix || !sl_journal_same_roll_name(&one, &other);
}

/* Returns true for a proxy clip if the same search term also matched in the roll of its
 * original. */
static bool is_proxy_of_another_hit(const struct resolver *resolver, const struct search_hit *h)
{
    const struct sl_roll proxy_roll = roll_of_hit(resolver, h);
    struct search_hit o;

    if (resolver->terms[h->term_index].roll != NULL || !sl_proxies_is_proxy_roll(proxy_roll.name))
        return false;
    for (size_t at = 0; next_hit(resolver, &at, &o);) {
        if (o.term_index != h->term_index || o.match_kind != resolver->best[o.term_index] ||
            (o.indirect && !h->indirect))
            continue;
        const struct sl_roll other = roll_of_hit(resolver, &o);
        if (sl_proxies_belong_to_roll(&proxy_roll, &other))
            return true;
    }
    return false;
}

/* Detects that one search term matches different clips in several rolls. */
struct same_name_state {
    /* in the latest roll: the first match by the file's own name [0], and the first by its clip's
     * name [1] */
    struct search_hit first[2];
    bool reported, has_hit;
};

static void report_same_name_clips(const struct resolver *resolver, const struct search_hit *h,
                                   struct same_name_state *seen)
{
    struct search_hit *previous = &seen->first[h->indirect ? 1 : 0], other = *previous;

    if (h->match_kind != SL_FIND_NAME || seen->reported || previous->roll == h->roll)
        return;
    /* The only earlier match is another file of the clip, so compare the rolls and ignore the
     * hashes. */
    if (other.roll == 0) {
        other = seen->first[0];
        other.info.hash_prefix = h->info.hash_prefix;
    }
    *previous = *h;
    seen->reported = other.roll != 0 && are_different_clips(resolver, &other, h);
    if (seen->reported)
        sl_log(resolver->sl, SL_LEVEL_INFO,
               _("several rolls contain '%s': each copy is restored into a folder named after "
                 "its roll"),
               sl_printable(resolver->terms[h->term_index].text).text);
}

/* An interruption may have come between two files of a clip, but does not harm a whole file that
 * was asked for by its own name. */
static bool may_lack_files_of_hit(const struct sl_find_term *term, const struct search_hit *h,
                                  const struct sl_roll *roll)
{
    const char *dot = strrchr(term->text, '.');
    const bool names_file = h->match_kind == SL_FIND_NAME && dot != NULL && !strchr(dot, '/');

    return !h->is_certain && !roll->complete && (roll->lacks_parts || !names_file);
}

static sl_rc select_hit(struct resolver *resolver, const struct search_hit *h, struct sl_view path,
                        struct same_name_state *seen, struct sl_err *err)
{
    const struct sl_find_term *term = &resolver->terms[h->term_index];
    const struct sl_roll roll = roll_of_hit(resolver, h);

    SL_TRY(sl_selection_add_path(resolver->selection, &roll, path, &h->info, err));
    if (term->roll != NULL && term->versions == NULL)
        SL_TRY(sl_selection_mark_named(resolver->selection, &roll, false, err));
    if (may_lack_files_of_hit(term, h, &roll))
        sl_selection_note_roll_with_gap(resolver->selection, &roll);
    if (!h->is_certain && h->match_kind != SL_FIND_NAME && !seen->has_hit)
        SL_TRY(sl_selection_note_missing_parts(resolver->sl, resolver->prod, resolver->selection,
                                               term, err));
    seen->has_hit = true;
    if (!roll.misread)
        report_same_name_clips(resolver, h, seen);
    return SL_OK;
}

/* Selects the best matches of each term. */
static sl_rc select_best_hits(struct resolver *resolver, struct same_name_state *seen,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) path = sl_buf_upto(SL_PATH_MAX + 1);
    struct search_hit h, last = { 0 };
    bool is_redundant = false;

    for (size_t at = 0; next_hit(resolver, &at, &h);) {
        if (last.roll != h.roll || last.term_index != h.term_index) {
            const struct sl_roll roll = roll_of_hit(resolver, &h);
            SL_TRY(sl_selection_is_replaced_for_term(
                resolver->sl, resolver->prod, resolver->selection, &resolver->terms[h.term_index],
                &roll, &is_redundant, err));
            is_redundant |= is_proxy_of_another_hit(resolver, &h);
        }
        last = h;
        if (h.match_kind != resolver->best[h.term_index] || is_redundant)
            continue;
        SL_TRY(sl_paged_copy_to_buf(&resolver->hits, at - h.path_bytes, h.path_bytes, &path, err));
        SL_TRY(select_hit(resolver, &h, sl_buf_view(&path), &seen[h.term_index], err));
    }
    return sl_pager_status(resolver->hits.pager, err);
}

/* Returns true for a term that add_search_term() added with the proxy clip's path for the previous
 * term. Such a term has no error of its own. */
static bool is_proxy_fallback_term(const struct resolver *resolver, size_t term)
{
    return term < resolver->count && resolver->path_errors[term].rc == SL_OK;
}

/* Fails if a term matches nothing. If several do not match, the last is the error, and the others
 * become warnings. */
static sl_rc resolve_unmatched_terms(struct resolver *resolver, struct sl_err *err)
{
    struct sl_err missing = { 0 };

    for (size_t i = 0; i < resolver->count; i++) {
        const struct sl_find_term *term = &resolver->terms[i];
        bool any = resolver->found[i] || is_proxy_fallback_term(resolver, i) ||
                   (is_proxy_fallback_term(resolver, i + 1) && resolver->found[i + 1]);
        resolver->left_out.met = resolver->unconfirmed[i];
        if (!any && term->roll == NULL)
            SL_TRY(select_matching_rolls(resolver, term->text, true, &any, err));
        if (any || resolver->left_out.met)
            continue;
        if (missing.rc != SL_OK)
            sl_warn(resolver->sl, SL_CAUSE(&missing), "%s", missing.text);
        sl_rc rc = sl_find_fail_with_suggestions(resolver->sl, resolver->prod,
                                                 resolver->selection->journal, term->roll,
                                                 term->text, &resolver->path_errors[i], &missing);
        if (rc != SL_E_MISSING)
            break; /* The search for similar names was cancelled, or failed. */
    }
    return missing.rc == SL_OK ? SL_OK : sl_fail_from(err, missing.rc, &missing);
}

static sl_rc resolve_search_terms(struct resolver *resolver, struct sl_err *err)
{
    for (size_t i = 0; i < resolver->count && resolver->job->revoked; i++)
        resolver->terms[i].scope = SL_FIND_IN_ALL;
    SL_TRY(sl_left_out_add_matches(resolver->sl, resolver->prod, resolver->selection->journal,
                                   resolver->terms, resolver->count, &resolver->left_out,
                                   resolver->unconfirmed, err));
    SL_TRY(sl_find_files_by_name(resolver->sl, resolver->prod, resolver->selection->journal,
                                 resolver->terms, resolver->count, record_search_hit, resolver,
                                 err));
    SL_TRY(resolve_unmatched_terms(resolver, err));
    struct same_name_state *seen = calloc(resolver->count + 1, sizeof *seen);
    SL_TRY(sl_check_alloc(seen, err));
    const sl_rc rc = select_best_hits(resolver, seen, err);
    free(seen);
    return rc;
}

/* ---- building the selection from all arguments of a restore ---- */

static void resolver_clear(struct resolver *resolver)
{
    for (size_t i = 0; i < resolver->count; i++) {
        free((void *)(uintptr_t)resolver->terms[i].text);
        sl_roll_versions_clear(&resolver->term_versions[i]);
    }
    free(resolver->term_versions);
    free(resolver->terms);
    free(resolver->term_rolls);
    free(resolver->path_errors);
    free(resolver->best);
    free(resolver->found);
    free(resolver->unconfirmed);
    sl_paged_clear(&resolver->hits);
    sl_left_out_clear(&resolver->left_out);
}

/* Without arguments, selects every roll that this key folder can read. --used-in then reduces that
 * to the clips of the edit. */
static sl_rc select_all_rolls(struct resolver *resolver, struct sl_err *err)
{
    bool any = false;

    for (size_t i = 0; i < sl_journal_total_roll_count(resolver->journal); i++) {
        const struct sl_roll roll = sl_journal_roll_at(resolver->journal, i);
        if (roll.locker >= 0)
            SL_TRY(select_roll_if_allowed(resolver, &roll, &any, err));
    }
    resolver->selection->in_folders = true;
    return any || resolver->left_out.met || resolver->job->used_in_count > 0
               ? SL_OK
               : sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found"),
                            _("there is no roll that this key folder can read"));
}

static sl_rc build_selection_from_arguments(struct sl *sl, struct sl_production *prod,
                                            const struct sl_restore *job, struct sl_selection *ret,
                                            struct sl_err *err)
{
    const char *const *args = job->paths;
    size_t count = job->path_count;
    struct resolver resolver = { .sl = sl,
                                 .prod = prod,
                                 .job = job,
                                 .selection = ret,
                                 .journal = ret->journal,
                                 .hits.pager = ret->pager };

    const size_t max_terms = (job->proxies ? 2 * count : count) + 1;
    resolver.terms = calloc(max_terms, sizeof *resolver.terms);
    resolver.term_rolls = calloc(max_terms, sizeof *resolver.term_rolls);
    resolver.term_versions = calloc(max_terms, sizeof *resolver.term_versions);
    resolver.path_errors = calloc(max_terms, sizeof *resolver.path_errors);
    resolver.best = calloc(max_terms, sizeof *resolver.best);
    resolver.found = calloc(max_terms, sizeof *resolver.found);
    resolver.unconfirmed = calloc(max_terms, sizeof *resolver.unconfirmed);
    sl_rc rc = resolver.terms != NULL && resolver.term_rolls != NULL &&
                       resolver.term_versions != NULL && resolver.path_errors != NULL &&
                       resolver.best != NULL && resolver.found != NULL &&
                       resolver.unconfirmed != NULL
                   ? SL_OK
                   : sl_fail_memory(err);
    if (rc == SL_OK && count == 0)
        rc = select_all_rolls(&resolver, err);
    for (size_t i = 0; rc == SL_OK && i < count; i++)
        rc = select_by_argument(&resolver, args[i], err);
    if (rc == SL_OK)
        rc = resolve_search_terms(&resolver, err);
    sl_left_out_warn(sl, ret->journal, &resolver.left_out);
    ret->unconfirmed = resolver.left_out.unconfirmed;
    resolver_clear(&resolver);
    SL_TRY(sl_selection_io_status(ret, err));
    return rc;
}

/* The rolls were found through the journal cache, which does not show what the keepers hold now.
 * Fetches their entries again, and sets *unchanged if the cache was right. */
static sl_rc refetch_selected_entries(const struct sl_production *prod,
                                      struct sl_selection *selection, bool *unchanged,
                                      struct sl_err *err)
{
    SL_AUTO_CLEAR(table) rolls = sl_table_new_numbers(selection->pager);

    for (size_t i = 0; i < selection->rolls.count; i++)
        SL_TRY(sl_table_add_number(&rolls, sl_selection_roll_at(selection, i).roll, err));
    SL_TRY(sl_journal_reverify_rolls(selection->journal, &rolls, &prod->reporter, unchanged, err));
    return sl_selection_io_status(selection, err);
}

/* For a roll that was named exactly, as A001~1 or by its number. */
static sl_rc warn_of_complete_roll(struct sl *sl, const struct sl_production *prod,
                                   struct sl_journal *j, size_t index, struct sl_err *err)
{
    const struct sl_roll roll = sl_journal_roll_at(j, index);
    struct sl_roll complete = roll;
    char name[SL_ROLL_PATH_TEXT];

    if (!roll.revoked)
        SL_TRY(sl_complete_roll_find_for_partial_roll(sl, prod, j, &roll, &complete, err));
    if (complete.index == roll.index)
        return SL_OK;
    (void)snprintf(name, sizeof name, "%s/%s", prod->vault->lockers[complete.locker].alias,
                   complete.name);
    sl_warn(sl, SL_TAG("roll-incomplete", .roll = roll.name),
            _("roll '%s' lacks files of its card; the complete roll is: %s"), roll.name,
            sl_shell_quoted(name).text);
    return SL_OK;
}

static sl_rc load_journal_for_selection(struct sl *sl, struct sl_production *prod,
                                        const struct sl_restore *job, bool thorough,
                                        struct sl_selection *ret, struct sl_err *err)
{
    SL_TRY(sl_production_sync_journal(sl, prod, thorough, &ret->journal, err));
    if (!job->proxies)
        return SL_OK;
    ret->proxies = ret->in_folders = true;
    SL_TRY(sl_proxy_origins_match_suffixes(sl, prod, ret->journal, err));
    SL_TRY(sl_proxies_rename_rolls_as_originals(ret->journal, &ret->proxy_rolls, err));
    SL_TRY(sl_proxy_versions_compare(sl, prod, ret, err));
    return ret->journal->roll_count + ret->journal->revoked_count > 0 || job->used_in_count > 0
               ? SL_OK
               : sl_fail_as(err, SL_E_MISSING, SL_TAG("no-proxies"),
                            _("there are no proxy clips that this key folder can read\n"
                              "  to restore the originals, leave out --proxies"));
}

sl_rc sl_selection_resolve(struct sl *sl, struct sl_production *prod, const struct sl_restore *job,
                           struct sl_selection *ret, struct sl_err *err)
{
    bool unchanged = true;

    SL_TRY(load_journal_for_selection(sl, prod, job, false, ret, err));
    SL_TRY(build_selection_from_arguments(sl, prod, job, ret, err));
    SL_TRY(refetch_selected_entries(prod, ret, &unchanged, err));
    /* A keeper's copy disagrees with the cache, so read the whole journal from the keepers and
     * resolve the arguments again. */
    if (!unchanged) {
        sl_selection_clear_contents(ret);
        sl_journal_free(SL_TAKE(ret->journal));
        SL_TRY(load_journal_for_selection(sl, prod, job, true, ret, err));
        SL_TRY(build_selection_from_arguments(sl, prod, job, ret, err));
    }
    SL_TRY(sl_selection_resolve_misread(sl, prod, job->used_in_count > 0, ret, err));
    for (size_t i = 0; i < ret->rolls.count && !ret->proxies; i++) {
        const struct sl_selection_roll r = sl_selection_roll_at(ret, i);
        if (r.all_files && r.named && !ret->has_versions)
            SL_TRY(warn_of_complete_roll(sl, prod, ret->journal, r.roll, err));
    }
    for (size_t i = 0; i < ret->rolls.count; i++) {
        const struct sl_roll roll = sl_selection_journal_roll(ret, i);
        sl_revoked_roll_warn(sl, ret->journal, &roll);
        sl_revoked_roll_warn_of_namesake(sl, ret->journal, &roll);
    }
    if (ret->has_bare_name)
        sl_hidden_rolls_warn_of_newer_version(sl, prod, ret->journal);
    return SL_OK;
}

sl_rc sl_selection_resolve_in_journal(struct sl *sl, struct sl_production *prod,
                                      const struct sl_restore *job, struct sl_selection *selection,
                                      struct sl_err *err)
{
    SL_TRY(build_selection_from_arguments(sl, prod, job, selection, err));
    return sl_selection_resolve_misread(sl, prod, job->used_in_count > 0, selection, err);
}
