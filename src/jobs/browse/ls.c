/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight ls`: lists lockers, rolls and their files.
 */
#include <safelight.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/later_lockers.h"
#include "journal/later_lockers.h"
#include "journal/roll_name.h"
#include "keeper_changes/received.h"
#include "lockers/later_lockers.h"
#include "members/revoked_rolls.h"
#include "open_production/open.h"
#include "open_production/production_path.h"
#include "open_production/sync_journal.h"
#include "production/production.h"
#include "restore/restore.h"
#include "select/find.h"
#include "select/hidden_rolls.h"
#include "select/misread.h"
#include "select/plug_in.h"
#include "select/proxies.h"
#include "select/proxy_origins.h"
#include "select/restore_setup.h"
#include "select/untrusted_rolls.h"

struct listing_state {
    const struct sl_production *prod;
    const struct sl_journal *journal;
    const struct sl_roll *roll;
    struct sl_view path_in_roll;
    struct sl_misread misread; /* whether `roll` is misread */
    bool recursive;
    /* The journal has been reduced to the rolls of proxy clips, which have their originals'
     * names. */
    bool proxies;
    sl_list_each *callback;
    void *ctx;
};

/* Writes a path such as "camera/A001" that `restore` accepts, and returns its length. */
static int format_roll_path(const struct listing_state *listing, const struct sl_roll *roll,
                            char *ret, size_t capacity)
{
    char proxy_name[SL_ALIAS_MAX + 32];

    sl_proxies_roll_name_for(roll->name, proxy_name);
    return snprintf(ret, capacity, "%s/%s%s", listing->prod->vault->lockers[roll->locker].alias,
                    listing->proxies ? proxy_name : roll->name,
                    sl_revoked_roll_needs_number(listing->journal, roll) ? "~1" : "");
}

static sl_rc list_manifest_line(void *ctx, const struct sl_manifest_line *l, struct sl_err *err)
{
    struct listing_state *listing = ctx;
    char path[SL_PATH_MAX + 2 * SL_ALIAS_MAX + 32];
    struct sl_view relative = { l->path, l->path_bytes };
    /* The prefix is the folder that is being listed, or this file's own path. */
    size_t prefix_len = listing->path_in_roll.len;
    size_t skip = prefix_len == 0 ? 0 : relative.len > prefix_len ? prefix_len + 1 : relative.len;

    if ((relative.len == 1 && relative.at[0] == '.') ||
        (l->type == SL_MANIFEST_FOLDER && relative.len == listing->path_in_roll.len))
        return SL_OK;
    if (!listing->recursive && memchr(relative.at + skip, '/', relative.len - skip) != NULL)
        return SL_OK;
    int len = format_roll_path(listing, listing->roll, path, sizeof path);
    len += snprintf(path + len, sizeof path - (size_t)len, "/%.*s", (int)relative.len,
                    (const char *)relative.at);
    struct sl_list_line line = {
        .what = l->type == SL_MANIFEST_FILE ? SL_LISTED_FILE : SL_LISTED_FOLDER,
        .path = path,
        .path_bytes = (size_t)len,
        .bytes = l->size,
        .mtime_s = l->mtime_s,
        .mtime_ns = l->mtime_ns,
        .mode = l->mode,
        .whole = !sl_restore_is_fragment(l),
        .readable = !sl_restore_is_fragment(l),
        .made = l->generated_kind,
        .misread = listing->misread.is_misread,
    };
    memcpy(line.sha256, l->sha256, sizeof line.sha256);
    return listing->callback(listing->ctx, &line, err);
}

static sl_rc list_roll_files(struct sl *sl, struct listing_state *listing, struct sl_journal *j,
                             struct sl_err *err)
{
    struct sl_restore_args args = sl_restore_setup_args(sl, listing->prod, j, listing->roll);

    args.path = listing->path_in_roll;
    return sl_restore_list_files_and_fragments(&args, list_manifest_line, listing, err);
}

static struct sl_plug_in find_keepers_to_plug_in(const struct sl_production *prod,
                                                 const struct sl_journal *j,
                                                 const struct sl_roll *roll)
{
    uint32_t absent = 0;

    for (size_t i = 0; i < j->keeper_count; i++)
        absent |= j->keepers[i].unreachable ? 1u << i : 0;
    const struct sl_plug_in found = sl_plug_in_find(prod->home, j, roll, absent);
    return found.need > 0 ? found : (struct sl_plug_in){ 0 };
}

static sl_rc list_roll(struct sl *sl, struct listing_state *listing, struct sl_journal *j,
                       const struct sl_roll *roll, struct sl_err *err)
{
    char path[2 * SL_ALIAS_MAX + 48];
    int len = format_roll_path(listing, roll, path, sizeof path);
    const struct sl_plug_in plug_in = find_keepers_to_plug_in(listing->prod, j, roll);
    struct sl_list_line line = { .what = SL_LISTED_ROLL,
                                 .path = path,
                                 .path_bytes = (size_t)len,
                                 .bytes = roll->bytes,
                                 .files = roll->files,
                                 .whole = roll->complete,
                                 .readable = true,
                                 .author = roll->author,
                                 .claimed = roll->claimed_time,
                                 .revoked = roll->revoked,
                                 .number = roll->number,
                                 .plug_in = plug_in.names,
                                 .plug_in_count = plug_in.count,
                                 .plug_in_need = plug_in.need };
    struct sl_err cause = { 0 };

    SL_TRY(sl_revoked_roll_get_trust(j, roll, &line.trust, err));
    SL_TRY(sl_misread_assess(sl, listing->prod, j, roll, &listing->misread, err));
    line.misread = listing->misread.is_misread;
    line.good_roll = listing->misread.good_path;
    SL_TRY(listing->callback(listing->ctx, &line, err));
    if (!listing->recursive)
        return SL_OK;
    listing->roll = roll;
    listing->path_in_roll = (struct sl_view){ 0 };
    if (!roll->revoked)
        return list_roll_files(sl, listing, j, err);
    /* A broken roll from a revoked key only causes a warning. Otherwise a thief could write such a
     * roll to hide all later rolls from the listing. */
    sl_rc rc = list_roll_files(sl, listing, j, &cause);
    if (rc != SL_E_BROKEN && rc != SL_E_MISSING && rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    return SL_OK;
}

static void warn_of_replacement(struct sl *sl, const struct sl_journal *j, const char *old,
                                int replacement)
{
    const char *name = j->vault->lockers[replacement].alias;
    size_t rolls = 0;

    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++)
        rolls += sl_journal_roll_at(j, i).locker == replacement ? 1 : 0;
    sl_warn(sl, SL_TAG("locker-replaced", .locker = old, .name = name),
            N_("locker '%s' was replaced by '%s', which has %zu roll\n"
               "  to include it, use the name '%s*'",
               "locker '%s' was replaced by '%s', which has %zu rolls\n"
               "  to include them, use the name '%s*'",
               rolls),
            old, name, rolls, old);
}

static sl_rc list_rolls_of_locker(struct sl *sl, struct listing_state *listing,
                                  struct sl_journal *j, int locker, bool is_overview,
                                  struct sl_err *err)
{
    const struct sl_vault *v = listing->prod->vault;
    struct sl_list_line line = { .what = SL_LISTED_LOCKER,
                                 .path = v->lockers[locker].alias,
                                 .path_bytes = strlen(v->lockers[locker].alias),
                                 .readable = v->locker_identities[locker] != NULL,
                                 .whole = true };

    if (is_overview)
        SL_TRY(listing->callback(listing->ctx, &line, err));
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if (roll.locker == locker)
            SL_TRY(list_roll(sl, listing, j, &roll, err));
    }
    /* In the overview, each replacement has its own heading. */
    for (int i = 0; !is_overview && i < (int)v->locker_count; i++)
        if (sl_later_locker_replaces(v, i, locker) && v->locker_identities[i] != NULL)
            warn_of_replacement(sl, j, line.path, i);
    return SL_OK;
}

/* ---- searching by name or pattern ---- */

struct name_search {
    struct listing_state listing;
    struct sl *sl;
    struct sl_journal *journal;
    size_t assessed_roll; /* index of the roll that listing.misread describes, plus 1 */
    bool wants_folders;   /* true: list only matching folders; false: only matching files */
    size_t count;
};

static sl_rc list_matched_file(void *ctx, const struct sl_find_match *match, struct sl_err *err)
{
    struct name_search *search = ctx;

    if (match->line == NULL || (match->match_kind == SL_FIND_FOLDER) != search->wants_folders)
        return SL_OK;
    search->count++;
    search->listing.roll = match->roll;
    if (search->assessed_roll != match->roll->index + 1)
        SL_TRY(sl_misread_assess(search->sl, search->listing.prod, search->journal, match->roll,
                                 &search->listing.misread, err));
    search->assessed_roll = match->roll->index + 1;
    return list_manifest_line(&search->listing, match->line, err);
}

/* Lists the rolls that match a pattern such as "camera/A00?", and adds their number to *count. */
static sl_rc list_matching_rolls(struct sl *sl, struct listing_state *listing, struct sl_journal *j,
                                 const char *query, bool without_locker, size_t *count,
                                 struct sl_err *err)
{
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if (roll.locker < 0 ||
            !sl_find_pattern_matches_roll(listing->prod->vault, &roll, query, without_locker))
            continue;
        ++*count;
        SL_TRY(list_roll(sl, listing, j, &roll, err));
    }
    return SL_OK;
}

/* Searches for `query` as a name when no such path exists, so that a user who knows only a clip's
 * name learns where it is. It finds the same files that `safelight restore` would restore. */
static sl_rc list_by_name(struct sl *sl, struct listing_state *listing, struct sl_journal *j,
                          const struct sl_roll *roll, const char *query, const struct sl_err *cause,
                          struct sl_err *err)
{
    const struct sl_find_term request = { .text = query, .roll = roll };
    struct name_search search = { .listing = { .prod = listing->prod,
                                               .journal = j,
                                               .recursive = true,
                                               .proxies = listing->proxies,
                                               .callback = listing->callback,
                                               .ctx = listing->ctx },
                                  .sl = sl,
                                  .journal = j };

    if (roll == NULL)
        SL_TRY(list_matching_rolls(sl, listing, j, query, false, &search.count, err));
    if (search.count == 0) {
        SL_AUTO_CLEAR(left_out) left_out = { 0 };
        bool met = false;
        SL_TRY(sl_left_out_add_matches(sl, listing->prod, j, &request, 1, &left_out, &met, err));
        sl_left_out_warn(sl, j, &left_out);
    }
    for (int i = 0; i < 2 && search.count == 0; i++) {
        search.wants_folders = i == 1;
        SL_TRY(sl_find_files_by_name(sl, listing->prod, j, &request, 1, list_matched_file, &search,
                                     err));
    }
    if (roll == NULL && search.count == 0)
        SL_TRY(list_matching_rolls(sl, listing, j, query, true, &search.count, err));
    return search.count > 0
               ? SL_OK
               : sl_find_fail_with_suggestions(sl, listing->prod, j, roll, query, cause, err);
}

/* ---- listing each argument ---- */

static sl_rc list_all_lockers(struct sl *sl, struct listing_state *listing, struct sl_journal *j,
                              struct sl_err *err)
{
    for (size_t i = 0; i < listing->prod->vault->locker_count; i++)
        SL_TRY(list_rolls_of_locker(sl, listing, j, (int)i, true, err));
    for (size_t i = 0; i < j->later_lockers.count; i++) {
        const struct sl_journal_later_locker *l = &j->later_lockers.at[i];
        const struct sl_list_line locked = { .what = SL_LISTED_LOCKER,
                                             .path = l->local_name,
                                             .path_bytes = strlen(l->local_name),
                                             .whole = true };
        if (sl_vault_find_locker_by_id(listing->prod->vault, &l->announced.id, 0) < 0)
            SL_TRY(listing->callback(listing->ctx, &locked, err));
    }
    if (sl_production_count_locked_parts(j) > 0)
        sl_log(sl, SL_LEVEL_INFO,
               _("some files are not listed, because this key folder lacks the keys to their "
                 "lockers (parts of rolls left out: %ju)"),
               (uintmax_t)sl_production_count_locked_parts(j));
    return SL_OK;
}

/* A listing is of one roll, although a restore takes this name for all of them (PART-30). */
static sl_rc mention_latest_version(struct sl *sl, const struct sl_journal *j,
                                    const struct sl_roll *roll, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_versions) versions = { 0 };

    SL_TRY(sl_roll_versions_list(j, roll, &versions, err));
    if (versions.trusted < 2)
        return SL_OK;
    const struct sl_roll latest = sl_journal_roll_at(j, versions.rolls[versions.trusted - 1]);
    sl_log(sl, SL_LEVEL_INFO, _("this is the oldest roll called '%s'; the latest is %s/%s"),
           roll->name, j->vault->lockers[latest.locker].alias, latest.name);
    return SL_OK;
}

static sl_rc list_query(struct sl *sl, struct listing_state *listing, struct sl_journal *j,
                        const char *query, struct sl_err *err)
{
    struct sl_production_path path;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_production_resolve_path(listing->prod, j, query, &path, &cause);
    if (rc == SL_E_MISSING)
        return list_by_name(sl, listing, j, NULL, query, &cause, err);
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    if (path.locker < 0)
        return list_all_lockers(sl, listing, j, err);
    sl_revoked_roll_warn(sl, j, path.roll);
    if (path.roll == NULL)
        return list_rolls_of_locker(sl, listing, j, path.locker, false, err);
    SL_TRY(sl_misread_assess(sl, listing->prod, j, path.roll, &listing->misread, err));
    if (listing->misread.is_misread)
        sl_misread_warn(sl, path.roll, &listing->misread);
    if (path.roll->lacks_parts)
        sl_warn(sl, SL_TAG("roll-unreadable", .roll = path.roll->name),
                _("a part of roll '%s' is missing, so not all its files are listed"),
                path.roll->name);
    if (strchr(query, '~') == NULL && !sl_roll_name_is_number_in_path(path.roll, query))
        SL_TRY(mention_latest_version(sl, j, path.roll, err));
    listing->roll = path.roll;
    listing->path_in_roll = path.subpath;
    rc = list_roll_files(sl, listing, j, &cause);
    if (rc == SL_E_MISSING && path.subpath.len > 0)
        return list_by_name(sl, listing, j, path.roll, (const char *)path.subpath.at, &cause, err);
    return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
}

static sl_rc list_proxy_clips(struct sl *sl, struct listing_state *listing, struct sl_journal *j,
                              const char *query, struct sl_err *err)
{
    char *proxy_query = sl_proxies_strip_roll_suffix(query != NULL ? query : "");

    SL_TRY(sl_check_alloc(proxy_query, err));
    sl_rc rc = list_query(sl, listing, j, proxy_query, err);
    free(proxy_query);
    return rc;
}

struct numbering {
    struct sl *sl;
    const struct sl_production *prod;
    const struct sl_list_job *job;
    struct sl_journal *journal;
    struct sl_err failure;
};

static bool is_asked_by_number(const struct sl_list_job *job, const struct sl_roll *roll)
{
    for (size_t i = 0; i < job->count; i++)
        if (job->what[i] != NULL && sl_roll_name_is_number_in_path(roll, job->what[i]))
            return true;
    return false;
}

static bool take_originals_number(const struct sl_journal *j, struct sl_roll *roll, void *numbering)
{
    struct numbering *n = numbering;
    size_t index = SL_PROXY_ORIGINS_NONE;

    if (roll->revoked || !sl_proxies_is_proxy_roll(roll->name) || n->failure.rc != SL_OK ||
        sl_proxy_origins_find(n->sl, n->prod, n->journal, roll, &index, &n->failure) != SL_OK ||
        index == SL_PROXY_ORIGINS_NONE)
        return true;
    const struct sl_roll original = sl_journal_roll_at(j, index);
    if (is_asked_by_number(n->job, &original))
        memcpy(roll->number, original.number, sizeof roll->number);
    return true;
}

/* An original's number then means its proxy clips, as its name does. */
static sl_rc reduce_to_proxy_rolls(struct sl *sl, const struct sl_production *prod,
                                   const struct sl_list_job *job, struct sl_journal *j,
                                   struct sl_err *err)
{
    struct numbering n = { .sl = sl, .prod = prod, .job = job, .journal = j };
    bool has_number = false;

    for (size_t i = 0; i < j->roll_count && !has_number; i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        has_number = is_asked_by_number(job, &roll);
    }
    if (has_number)
        SL_TRY(sl_journal_filter_rolls(j, take_originals_number, &n, err));
    return n.failure.rc == SL_OK ? sl_proxies_reduce_journal(j, err)
                                 : sl_fail_from(err, n.failure.rc, &n.failure);
}

sl_rc sl_list_contents(struct sl *sl, const struct sl_list_job *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_err missing = { 0 };

    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_ALWAYS);
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &j, err));
    const struct sl_hidden_rolls hidden =
        sl_hidden_rolls_find_at_keepers(&prod, j, SL_HIDING_SETS_IN_USE);
    if (hidden.whole_set)
        sl_hidden_rolls_warn(sl, prod.vault, hidden);
    if (job->proxies)
        SL_TRY(reduce_to_proxy_rolls(sl, &prod, job, j, err));
    for (size_t i = 0; i < job->count; i++) {
        struct listing_state listing = { .prod = &prod,
                                         .journal = j,
                                         .recursive = job->recursive,
                                         .proxies = job->proxies,
                                         .callback = job->each,
                                         .ctx = job->ctx };
        struct sl_err cause = { 0 };
        sl_rc rc =
            (job->proxies ? list_proxy_clips : list_query)(sl, &listing, j, job->what[i], &cause);
        (void)sl_later_lockers_warn_locked(sl, j, job->what[i]);
        SL_TRY(sl_journal_io_status(j, err));
        if (rc != SL_OK && rc != SL_E_MISSING)
            return sl_fail_from(err, rc, &cause);
        if (rc == SL_OK)
            continue;
        /* If several arguments are not found, the last is returned as the error, and the earlier
         * ones become warnings. */
        if (missing.rc != SL_OK)
            sl_warn(sl, SL_CAUSE(&missing), "%s", missing.text);
        missing = cause;
    }
    return missing.rc == SL_OK ? SL_OK : sl_fail_from(err, missing.rc, &missing);
}
