/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight ls`: lists lockers, rolls and their files.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/later_lockers.h"
#include "context/production.h"
#include "journal/later_lockers.h"
#include "members/revoked_rolls.h"
#include "restore/restore.h"
#include "select/find.h"
#include "select/misread.h"
#include "select/proxies.h"
#include "select/restore_setup.h"

struct listing_job {
    const struct sl_vault_open *open;
    const struct sl_roll *roll;
    struct sl_view rest;
    struct sl_misread misread; /* of `roll` */
    bool recursive;
    bool proxies; /* the journal has only small copies, under the names of their originals */
    sl_list_each *each;
    void *who;
};

/* "camera/A001" */
static int name_roll(const struct listing_job *job, const struct sl_roll *roll, char *ret,
                     size_t room)
{
    char copies[SL_ALIAS_MAX + 32];

    sl_proxies_of(roll->name, copies);
    return snprintf(ret, room, "%s/%s", job->open->vault->lockers[roll->locker].alias,
                    job->proxies ? copies : roll->name);
}

static sl_rc show_line(void *who, const struct sl_manifest_line *l, struct sl_err *err)
{
    struct listing_job *job = who;
    char path[SL_PATH_MAX + 2 * SL_ALIAS_MAX + 32];
    struct sl_view in = { l->path, l->path_bytes };
    size_t above = job->rest.len; /* the folder that is shown, or this file itself */
    size_t skip = above == 0 ? 0 : in.len > above ? above + 1 : in.len;

    if ((in.len == 1 && in.at[0] == '.') ||
        (l->type == SL_MANIFEST_FOLDER && in.len == job->rest.len))
        return SL_OK;
    if (!job->recursive && memchr(in.at + skip, '/', in.len - skip) != NULL)
        return SL_OK;
    int len = name_roll(job, job->roll, path, sizeof path);
    len +=
        snprintf(path + len, sizeof path - (size_t)len, "/%.*s", (int)in.len, (const char *)in.at);
    struct sl_list_line line = {
        .what = l->type == SL_MANIFEST_FILE ? SL_LISTED_FILE : SL_LISTED_FOLDER,
        .path = path,
        .path_bytes = (size_t)len,
        .bytes = l->size,
        .mtime_s = l->mtime_s,
        .mtime_ns = l->mtime_ns,
        .mode = l->mode,
        .whole = true,
        .readable = true,
        .made = l->made,
        .misread = job->misread.is,
    };
    memcpy(line.sha256, l->sha256, sizeof line.sha256);
    return job->each(job->who, &line, err);
}

static sl_rc show_files(struct sl *sl, struct listing_job *job, struct sl_journal *j,
                        struct sl_err *err)
{
    struct sl_restore_in in = sl_restore_of(sl, job->open, j, job->roll);

    in.path = job->rest;
    return sl_restore_walk(&in, show_line, job, err);
}

static sl_rc show_roll(struct sl *sl, struct listing_job *job, struct sl_journal *j,
                       const struct sl_roll *roll, struct sl_err *err)
{
    char path[2 * SL_ALIAS_MAX + 48];
    int len = name_roll(job, roll, path, sizeof path);
    struct sl_list_line line = { .what = SL_LISTED_ROLL,
                                 .path = path,
                                 .path_bytes = (size_t)len,
                                 .bytes = roll->bytes,
                                 .files = roll->files,
                                 .whole = roll->whole,
                                 .readable = true,
                                 .author = roll->author,
                                 .claimed = roll->claimed,
                                 .revoked = roll->revoked,
                                 .number = roll->number };
    struct sl_err why = { 0 };

    SL_TRY(sl_misread_assess(sl, job->open, j, roll, &job->misread, err));
    line.misread = job->misread.is;
    line.good_roll = job->misread.good_path;
    SL_TRY(job->each(job->who, &line, err));
    if (!job->recursive)
        return SL_OK;
    job->roll = roll;
    job->rest = (struct sl_view){ 0 };
    if (!roll->revoked)
        return show_files(sl, job, j, err);
    sl_rc rc = show_files(sl, job, j, &why); /* no thief's roll hides what stands behind it */
    if (rc != SL_E_BROKEN && rc != SL_E_MISSING && rc != SL_OK)
        return sl_fail(err, rc, "%s", why.text);
    if (rc != SL_OK)
        sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
    return SL_OK;
}

static sl_rc show_locker(struct sl *sl, struct listing_job *job, struct sl_journal *j, int locker,
                         bool itself, struct sl_err *err)
{
    const struct sl_vault *v = job->open->vault;
    struct sl_list_line line = { .what = SL_LISTED_LOCKER,
                                 .path = v->lockers[locker].alias,
                                 .path_bytes = strlen(v->lockers[locker].alias),
                                 .readable = v->locker_identities[locker] != NULL,
                                 .whole = true };

    if (itself)
        SL_TRY(job->each(job->who, &line, err));
    for (size_t i = 0; i < sl_journal_all_rolls(j); i++) {
        const struct sl_roll roll = sl_roll_at(j, i);
        if (roll.locker == locker)
            SL_TRY(show_roll(sl, job, j, &roll, err));
    }
    return SL_OK;
}

/* ---- what was named otherwise ---- */

struct named_job {
    struct listing_job listing;
    struct sl *sl;
    struct sl_journal *journal;
    size_t assessed; /* index of the roll that listing.misread describes, plus 1 */
    bool folders;    /* and no files */
    size_t count;
};

static sl_rc show_found(void *who, const struct sl_found *found, struct sl_err *err)
{
    struct named_job *job = who;

    if (found->line == NULL || (found->fit == SL_FIT_FOLDER) != job->folders)
        return SL_OK;
    job->count++;
    job->listing.roll = found->roll;
    if (job->assessed != found->roll->index + 1)
        SL_TRY(sl_misread_assess(job->sl, job->listing.open, job->journal, found->roll,
                                 &job->listing.misread, err));
    job->assessed = found->roll->index + 1;
    return show_line(&job->listing, found->line, err);
}

/* "camera/A00?" */
static sl_rc show_rolls(struct sl *sl, struct listing_job *job, struct sl_journal *j,
                        const char *word, bool bare, size_t *count, struct sl_err *err)
{
    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll roll = sl_roll_at(j, i);
        if (!sl_find_means(job->open->vault, &roll, word, bare))
            continue;
        ++*count;
        SL_TRY(show_roll(sl, job, j, &roll, err));
    }
    return SL_OK;
}

/* Nothing lies at that path: whoever knows only the name of a clip is shown where it is. What is
 * found is what `restore` brings. */
static sl_rc show_named(struct sl *sl, struct listing_job *job, struct sl_journal *j,
                        const struct sl_roll *roll, const char *word, const struct sl_err *why,
                        struct sl_err *err)
{
    const struct sl_sought sought = { .word = word, .roll = roll };
    struct named_job found = { .listing = { .open = job->open,
                                            .recursive = true,
                                            .proxies = job->proxies,
                                            .each = job->each,
                                            .who = job->who },
                               .sl = sl,
                               .journal = j };

    if (roll == NULL)
        SL_TRY(show_rolls(sl, job, j, word, false, &found.count, err));
    for (int i = 0; i < 2 && found.count == 0; i++) {
        found.folders = i == 1;
        SL_TRY(sl_find_named(sl, job->open, j, &sought, 1, show_found, &found, err));
    }
    if (roll == NULL && found.count == 0)
        SL_TRY(show_rolls(sl, job, j, word, true, &found.count, err));
    return found.count > 0 ? SL_OK : sl_find_instead(sl, job->open, j, roll, word, why, err);
}

/* ---- one word after the other ---- */

static sl_rc show_all(struct sl *sl, struct listing_job *job, struct sl_journal *j,
                      struct sl_err *err)
{
    for (size_t i = 0; i < job->open->vault->locker_count; i++)
        SL_TRY(show_locker(sl, job, j, (int)i, true, err));
    for (size_t i = 0; i < j->later.count; i++) {
        const struct sl_journal_later *l = &j->later.at[i];
        const struct sl_list_line locked = { .what = SL_LISTED_LOCKER,
                                             .path = l->shown,
                                             .path_bytes = strlen(l->shown),
                                             .whole = true };
        if (sl_vault_locker_of(job->open->vault, &l->said.id, 0) < 0)
            SL_TRY(job->each(job->who, &locked, err));
    }
    if (sl_vault_shut_parts(j) > 0)
        sl_tell(sl, SL_SAY_INFO,
                _("some files are not listed, because this key folder lacks the keys to their "
                  "lockers (parts of rolls left out: %ju)"),
                (uintmax_t)sl_vault_shut_parts(j));
    return SL_OK;
}

static sl_rc show_word(struct sl *sl, struct listing_job *job, struct sl_journal *j,
                       const char *what, struct sl_err *err)
{
    struct sl_vault_path path;
    struct sl_err why = { 0 };

    sl_rc rc = sl_vault_path_read(job->open, j, what, &path, &why);
    if (rc == SL_E_MISSING)
        return show_named(sl, job, j, NULL, what, &why, err);
    if (rc != SL_OK)
        return sl_fail(err, rc, "%s", why.text);
    if (path.locker < 0)
        return show_all(sl, job, j, err);
    sl_revoked_warn(sl, path.roll);
    if (path.roll == NULL)
        return show_locker(sl, job, j, path.locker, false, err);
    SL_TRY(sl_misread_assess(sl, job->open, j, path.roll, &job->misread, err));
    if (job->misread.is)
        sl_misread_warn(sl, path.roll, &job->misread);
    job->roll = path.roll;
    job->rest = path.rest;
    rc = show_files(sl, job, j, &why);
    if (rc == SL_E_MISSING && path.rest.len > 0)
        return show_named(sl, job, j, path.roll, (const char *)path.rest.at, &why, err);
    return rc == SL_OK ? SL_OK : sl_fail(err, rc, "%s", why.text);
}

static sl_rc show_copies(struct sl *sl, struct listing_job *job, struct sl_journal *j,
                         const char *what, struct sl_err *err)
{
    char *word = sl_proxies_word(what != NULL ? what : "");

    SL_TRY(sl_have(word, err));
    sl_rc rc = show_word(sl, job, j, word, err);
    free(word);
    return rc;
}

static sl_rc list(struct sl *sl, const struct sl_home_at *at, const char *const *what, size_t count,
                  const struct listing_job *how, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_err missing = { 0 };

    SL_TRY(sl_vault_open(sl, at, &open, err));
    SL_TRY(sl_vault_journal(sl, &open, false, &j, err));
    if (how->proxies)
        SL_TRY(sl_proxies_only(j, err));
    for (size_t i = 0; i < count; i++) {
        struct listing_job job = *how;
        struct sl_err why = { 0 };
        job.open = &open;
        sl_rc rc = (how->proxies ? show_copies : show_word)(sl, &job, j, what[i], &why);
        sl_later_tell_replacements(sl, j, what[i], false);
        SL_TRY(sl_journal_sound(j, err));
        if (rc != SL_OK && rc != SL_E_MISSING)
            return sl_fail(err, rc, "%s", why.text);
        if (rc == SL_OK)
            continue;
        if (missing.rc != SL_OK) /* the last one is the error */
            sl_tell(sl, SL_SAY_WARNING, "%s", missing.text);
        missing = why;
    }
    return missing.rc == SL_OK ? SL_OK : sl_fail(err, missing.rc, "%s", missing.text);
}

sl_rc sl_list_all(struct sl *sl, const struct sl_home_at *at, const char *const *what, size_t count,
                  bool recursive, sl_list_each *each, void *who, struct sl_err *err)
{
    const struct listing_job how = { .recursive = recursive, .each = each, .who = who };

    return list(sl, at, what, count, &how, err);
}

sl_rc sl_list_proxies(struct sl *sl, const struct sl_home_at *at, const char *const *what,
                      size_t count, bool recursive, sl_list_each *each, void *who,
                      struct sl_err *err)
{
    const struct listing_job how = {
        .recursive = recursive, .proxies = true, .each = each, .who = who
    };

    return list(sl, at, what, count, &how, err);
}

sl_rc sl_list(struct sl *sl, const struct sl_home_at *at, const char *what, bool recursive,
              sl_list_each *each, void *who, struct sl_err *err)
{
    return sl_list_all(sl, at, &what, 1, recursive, each, who, err);
}
