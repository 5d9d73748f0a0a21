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
#include "members/revoked_rolls.h"
#include "select/find.h"
#include "select/misread.h"
#include "select/proxies.h"
#include "select/whole_roll.h"

struct hit { /* its path stands behind it */
    size_t path_bytes;
    size_t which;
    enum sl_fit fit;
    bool indirect;
    size_t roll; /* its index, and 1 */
    struct sl_wanted_path is;
};

struct wanting {
    struct sl *sl;
    struct sl_vault_open *open;
    const struct sl_restore *job;
    struct sl_wanted *ret;
    const struct sl_journal *j;
    /* Words that take a look into rolls. */
    struct sl_sought *sought; /* with words of their own */
    struct sl_roll *in;       /* where each is sought, if in one */
    struct sl_err *why;       /* what is wrong with each as a path */
    enum sl_fit *best;        /* of what was found of it */
    bool *found;
    size_t count;
    struct sl_paged hits;
};

/* ---- the list ---- */

struct sl_wanted sl_wanted_none(struct sl_pager *pager)
{
    return (struct sl_wanted){ .pager = pager,
                               .proxy_rolls = sl_roster_new(pager, sizeof(size_t)),
                               .paths = sl_roster_new(pager, sizeof(struct sl_wanted_path)),
                               .rolls = sl_table_new(pager, sizeof(struct sl_wanted_roll)),
                               .places = sl_table_of_numbers(pager) };
}

static void drop_rolls(struct sl_wanted *w)
{
    sl_roster_clear(&w->paths);
    sl_roster_clear(&w->proxy_rolls);
    sl_table_clear(&w->rolls);
    sl_table_clear(&w->places);
}

void sl_wanted_clear(struct sl_wanted *w)
{
    drop_rolls(w);
    sl_journal_free(w->journal);
    *w = (struct sl_wanted){ 0 };
}

struct sl_wanted_roll sl_wanted_at(const struct sl_wanted *w, size_t index)
{
    struct sl_wanted_roll r;

    sl_table_get(&w->rolls, index, &r);
    return r;
}

struct sl_roll sl_wanted_roll(const struct sl_wanted *w, size_t index)
{
    return sl_roll_at(w->journal, sl_wanted_at(w, index).roll);
}

sl_rc sl_wanted_sound(const struct sl_wanted *w, struct sl_err *err)
{
    return sl_journal_unless_lost(w->journal, sl_pager_sound(w->pager, err), err);
}

/* *ret: where it stands among those that are wanted, from now on. */
static sl_rc roll_in(struct sl_wanted *w, const struct sl_roll *roll, size_t *ret,
                     struct sl_err *err)
{
    const struct sl_wanted_roll new = { .roll = roll->index,
                                        .group = (uint32_t)w->rolls.count + 1 };

    SL_TRY(sl_table_grow(&w->places, roll->index + 1, err));
    const uint32_t place = sl_table_number(&w->places, roll->index);
    *ret = place > 0 ? place - 1 : w->rolls.count;
    if (place > 0)
        return SL_OK;
    sl_table_set_number(&w->places, roll->index, new.group);
    return sl_table_add(&w->rolls, &new, err);
}

static sl_rc want_roll(struct sl_wanted *w, const struct sl_roll *roll, bool named,
                       struct sl_err *err)
{
    size_t at = 0;

    SL_TRY(roll_in(w, roll, &at, err));
    struct sl_wanted_roll r = sl_wanted_at(w, at);
    r.whole = true;
    r.named |= named;
    sl_table_set(&w->rolls, at, &r);
    return SL_OK;
}

sl_rc sl_wanted_add_roll(struct sl_wanted *w, const struct sl_roll *roll, struct sl_err *err)
{
    return want_roll(w, roll, false, err);
}

sl_rc sl_wanted_add(struct sl_wanted *w, const struct sl_roll *roll, struct sl_view path,
                    const struct sl_wanted_path *is, struct sl_err *err)
{
    size_t at = 0;

    SL_TRY(roll_in(w, roll, &at, err));
    struct sl_wanted_roll r = sl_wanted_at(w, at);
    if (r.whole)
        return SL_OK;
    r.count++;
    sl_table_set(&w->rolls, at, &r);
    return sl_roster_add(&w->paths, r.group, path, is, err);
}

/* ---- one word ---- */

/* LOCKER-10: an edit that uses `camera` also uses its replacements. */
static bool is_of_locker(const struct wanting *w, const struct sl_roll *roll, int locker)
{
    return roll->locker == locker ||
           (w->job->used_in_count > 0 && sl_later_replaces(w->open->vault, roll->locker, locker));
}

static sl_rc want_locker(struct wanting *w, int locker, struct sl_err *err)
{
    const struct sl_journal *j = w->j;
    size_t rolls = 0;

    if (!w->job->revoked)
        sl_revoked_left_out(w->sl, j, locker);
    for (size_t i = 0; i < (w->job->revoked ? sl_journal_all_rolls(j) : j->roll_count); i++) {
        const struct sl_roll roll = sl_roll_at(j, i);
        if (!is_of_locker(w, &roll, locker))
            continue;
        rolls++;
        SL_TRY(want_roll(w->ret, &roll, false, err));
    }
    w->ret->in_folders = true;
    return rolls > 0 || w->job->used_in_count > 0
               ? SL_OK
               : sl_fail(err, SL_E_MISSING,
                         w->ret->proxies
                             ? _("this locker has no proxy clips")
                             : _("this locker has no roll that this key folder can read"));
}

/* "camera/A00?"; `bare`: or "A00?" */
static sl_rc want_rolls(struct wanting *w, const char *word, bool bare, bool *any,
                        struct sl_err *err)
{
    for (size_t i = 0; i < w->j->roll_count; i++) {
        const struct sl_roll roll = sl_roll_at(w->j, i);
        if (!sl_find_means(w->open->vault, &roll, word, bare))
            continue;
        *any = true;
        SL_TRY(want_roll(w->ret, &roll, false, err));
    }
    return SL_OK;
}

static sl_rc seek(struct wanting *w, struct sl_view word, const struct sl_roll *roll,
                  const struct sl_err *why, struct sl_err *err)
{
    char *own = strndup((const char *)word.at, word.len);

    SL_TRY(sl_have(own, err));
    if (roll != NULL)
        w->in[w->count] = *roll;
    w->sought[w->count] = (struct sl_sought){ .word = own,
                                              .roll = roll != NULL ? &w->in[w->count] : NULL,
                                              .path = roll != NULL };
    w->why[w->count++] = *why;
    char *proxy = w->ret->proxies ? sl_proxies_clip(own) : NULL;
    if (proxy != NULL) /* the original may not be uploaded yet; see is_alternative() */
        w->sought[w->count++] = (struct sl_sought){ .word = proxy };
    return SL_OK;
}

/* They may lie in more than one roll of the original's name. */
static sl_rc want_copies(struct wanting *w, const char *word, const struct sl_vault_path *path,
                         struct sl_err *err)
{
    struct sl_err why = { 0 };

    (void)sl_fail(&why, SL_E_MISSING, _("roll '%s' has no such file or folder"), path->roll->name);
    if (path->rest.len > 0 &&
        (w->open->vault->later[path->locker].depth > 0 || strstr(word, "~1/") != NULL)) {
        char whole[SL_PATH_MAX + 2 * SL_ALIAS_MAX + 32]; /* `word` may name the replaced locker */
        (void)snprintf(whole, sizeof whole, "%s/%s/%.*s",
                       w->open->vault->lockers[path->locker].alias, path->roll->name,
                       (int)path->rest.len, (const char *)path->rest.at);
        return seek(w, sl_view_of(whole), NULL, &why, err);
    }
    if (path->rest.len > 0)
        return seek(w, sl_view_of(word), NULL, &why, err);
    SL_TRY(want_roll(w->ret, path->roll, true, err));
    for (size_t i = 0; i < w->j->roll_count; i++) {
        const struct sl_roll roll = sl_roll_at(w->j, i);
        if (roll.locker == path->locker && strcmp(roll.name, path->roll->name) == 0)
            SL_TRY(want_roll(w->ret, &roll, true, err));
    }
    return SL_OK;
}

/* Whether the roll's name, which ends before `rest`, was typed as NAME~N. */
static bool is_numbered(const char *word, struct sl_view rest)
{
    const char *at = (const char *)rest.at;

    while (at > word && at[-1] == '/')
        at--;
    while (at > word && at[-1] != '/' && at[-1] != '~')
        at--;
    return at > word && at[-1] == '~';
}

/* MISREAD-6 */
static sl_rc refuse_bare_misread(struct wanting *w, const char *word,
                                 const struct sl_vault_path *path, struct sl_err *err)
{
    struct sl_misread misread;
    size_t at = 0;

    SL_TRY(sl_misread_assess(w->sl, w->open, w->ret->journal, path->roll, &misread, err));
    if (!misread.is)
        return SL_OK;
    if (!is_numbered(word, path->rest))
        return sl_misread_refuse(w->sl, w->open, w->ret->journal, path->roll, err);
    SL_TRY(roll_in(w->ret, path->roll, &at, err));
    struct sl_wanted_roll r = sl_wanted_at(w->ret, at);
    r.numbered = true;
    sl_table_set(&w->ret->rolls, at, &r);
    return SL_OK;
}

static sl_rc read_path(struct wanting *w, const char *word, struct sl_err *err)
{
    struct sl_vault_path path;
    struct sl_err why = { 0 };
    bool any = false;

    sl_rc rc = sl_vault_path_read(w->open, w->j, word, &path, &why);
    if (rc != SL_OK && rc != SL_E_MISSING)
        return sl_fail(err, rc, "%s", why.text);
    if (rc == SL_OK && path.locker < 0)
        return sl_fail(err, SL_E_USAGE,
                       _("missing arguments: what to restore, and the destination folder"));
    if (rc == SL_E_MISSING) {
        SL_TRY(want_rolls(w, word, false, &any, err));
        if (!any && strchr(word, '/') != NULL && !sl_find_is_pattern(word))
            return sl_find_instead(w->sl, w->open, w->ret->journal, NULL, word, &why, err);
        return any ? SL_OK : seek(w, sl_view_of(word), NULL, &why, err);
    }
    SL_TRY(sl_vault_must_read(w->open, path.locker, err));
    if (path.roll == NULL)
        return want_locker(w, path.locker, err);
    if (path.roll->revoked && !w->job->revoked)
        return sl_revoked_refuse(w->j, path.roll, err);
    sl_revoked_warn(w->sl, path.roll);
    SL_TRY(refuse_bare_misread(w, word, &path, err));
    if (w->ret->proxies)
        return want_copies(w, word, &path, err);
    if (path.rest.len == 0)
        return want_roll(w->ret, path.roll, true, err);
    (void)sl_fail(&why, SL_E_MISSING, _("roll '%s' has no such file or folder"), path.roll->name);
    return seek(w, path.rest, path.roll, &why, err);
}

static sl_rc read_word(struct wanting *w, const char *word, struct sl_err *err)
{
    if (!w->ret->proxies)
        return read_path(w, word, err);
    char *own = sl_proxies_word(word);
    SL_TRY(sl_have(own, err));
    sl_rc rc = read_path(w, own, err);
    free(own);
    return rc;
}

/* ---- what rolls have of them ---- */

static sl_rc note_hit(void *who, const struct sl_found *found, struct sl_err *err)
{
    struct wanting *w = who;
    const struct sl_manifest_line *l = found->line;
    const char *word = w->sought[found->which].word;
    /* A word that is longer than any path stays so. */
    const struct sl_view path =
        l != NULL ? (struct sl_view){ l->path, l->path_bytes }
                  : (struct sl_view){ (const uint8_t *)word, strnlen(word, SL_PATH_MAX + 1) };
    struct hit h = { .path_bytes = path.len,
                     .which = found->which,
                     .fit = found->fit,
                     .indirect = found->indirect,
                     .roll = found->roll->index + 1 };

    if (w->found[found->which] && found->fit < w->best[found->which])
        return SL_OK;
    w->found[found->which] = true;
    w->best[found->which] = found->fit;
    h.is.file = l != NULL && l->type == SL_MANIFEST_FILE;
    h.is.bytes = h.is.file ? l->size : 0;
    if (l != NULL && (found->fit == SL_FIT_NAME || found->fit == SL_FIT_PATTERN))
        memcpy(&h.is.sum, l->sha256, sizeof h.is.sum);
    SL_TRY(sl_paged_put(&w->hits, &h, sizeof h, err));
    return sl_paged_put(&w->hits, path.at, path.len, err);
}

/* The hit that stands at *at, which goes on behind it. False: there is no more, or it is lost. */
static bool next_hit(const struct wanting *w, size_t *at, struct hit *ret)
{
    if (*at == w->hits.len)
        return false;
    sl_paged_read(&w->hits, *at, ret, sizeof *ret);
    *at += sizeof *ret + ret->path_bytes;
    return ret->roll != 0;
}

static struct sl_roll roll_of(const struct wanting *w, const struct hit *h)
{
    return sl_roll_at(w->j, h->roll - 1);
}

/* Two clips of one name, and not one clip of a card that was offloaded twice. */
static bool are_two(const struct wanting *w, const struct hit *a, const struct hit *b)
{
    if (a->which != b->which || a->roll == b->roll)
        return false;
    const struct sl_roll one = roll_of(w, a), other = roll_of(w, b);
    if (one.locker == other.locker && strcmp(one.name, other.name) == 0)
        return false; /* a roll and its proxy roll */
    return a->is.sum != b->is.sum || !sl_journal_one_name(&one, &other);
}

/* A small copy of what comes itself. */
static bool is_copy_of_another(const struct wanting *w, const struct hit *h)
{
    const struct sl_roll copies = roll_of(w, h);
    struct hit o;

    if (w->sought[h->which].roll != NULL || !sl_proxies_are(copies.name))
        return false;
    for (size_t at = 0; next_hit(w, &at, &o);) {
        if (o.which != h->which || o.fit != w->best[o.which] || (o.indirect && !h->indirect))
            continue;
        const struct sl_roll other = roll_of(w, &o);
        if (sl_proxies_belong(&copies, &other))
            return true;
    }
    return false;
}

struct namesakes {       /* of one search term */
    struct hit first[2]; /* in the latest roll: the first direct and the first indirect match */
    bool reported;
};

static void report_namesakes(const struct wanting *w, const struct hit *h, struct namesakes *seen)
{
    struct hit *like = &seen->first[h->indirect ? 1 : 0], other = *like;

    if (h->fit != SL_FIT_NAME || seen->reported || like->roll == h->roll)
        return;
    if (other.roll == 0) { /* another file of the clip, so only the rolls can be compared */
        other = seen->first[0];
        other.is.sum = h->is.sum;
    }
    *like = *h;
    seen->reported = other.roll != 0 && are_two(w, &other, h);
    if (seen->reported)
        sl_tell(w->sl, SL_SAY_INFO,
                _("several rolls contain '%s': each copy is restored into a folder named after "
                  "its roll"),
                sl_show(w->sought[h->which].word).text);
}

/* Selects the best matches of each term. */
static sl_rc take_hits(struct wanting *w, struct namesakes *seen, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) path = sl_buf_upto(SL_PATH_MAX + 1);
    struct hit h, last = { 0 };
    bool copy = false;

    for (size_t at = 0; next_hit(w, &at, &h);) {
        if (last.roll != h.roll || last.which != h.which)
            copy = is_copy_of_another(w, &h);
        last = h;
        if (h.fit != w->best[h.which] || copy)
            continue;
        SL_TRY(sl_paged_copy(&w->hits, at - h.path_bytes, h.path_bytes, &path, err));
        const struct sl_roll roll = roll_of(w, &h);
        SL_TRY(sl_wanted_add(w->ret, &roll, sl_buf_view(&path), &h.is, err));
        if (!roll.misread)
            report_namesakes(w, &h, &seen[h.which]);
    }
    return sl_pager_sound(w->hits.pager, err);
}

/* Whether this term is the proxy's path for the term before it. It has no error of its own. */
static bool is_alternative(const struct wanting *w, size_t term)
{
    return term < w->count && w->why[term].rc == SL_OK;
}

/* What fits nothing is the error; of several words each is said. */
static sl_rc all_are_found(struct wanting *w, struct sl_err *err)
{
    struct sl_err missing = { 0 };

    for (size_t i = 0; i < w->count; i++) {
        const struct sl_sought *s = &w->sought[i];
        bool any =
            w->found[i] || is_alternative(w, i) || (is_alternative(w, i + 1) && w->found[i + 1]);
        if (!any && s->roll == NULL)
            SL_TRY(want_rolls(w, s->word, true, &any, err));
        if (any)
            continue;
        if (missing.rc != SL_OK)
            sl_tell(w->sl, SL_SAY_WARNING, "%s", missing.text);
        sl_rc rc = sl_find_instead(w->sl, w->open, w->ret->journal, s->roll, s->word, &w->why[i],
                                   &missing);
        if (rc != SL_E_MISSING)
            break; /* somebody asks to stop */
    }
    return missing.rc == SL_OK ? SL_OK : sl_fail(err, missing.rc, "%s", missing.text);
}

static sl_rc look_for_them(struct wanting *w, struct sl_err *err)
{
    SL_TRY(sl_find_named(w->sl, w->open, w->ret->journal, w->sought, w->count, note_hit, w, err));
    SL_TRY(all_are_found(w, err));
    struct namesakes *seen = calloc(w->count + 1, sizeof *seen);
    SL_TRY(sl_have(seen, err));
    const sl_rc rc = take_hits(w, seen, err);
    free(seen);
    return rc;
}

/* ---- all of them ---- */

static void forget_words(struct wanting *w)
{
    for (size_t i = 0; i < w->count; i++)
        free((void *)(uintptr_t)w->sought[i].word);
    free(w->sought);
    free(w->in);
    free(w->why);
    free(w->best);
    free(w->found);
    sl_paged_clear(&w->hits);
}

/* Without words: all that this home can read, for what a cut names of it. */
static sl_rc want_all(struct wanting *w, struct sl_err *err)
{
    for (size_t i = 0; i < w->j->roll_count; i++) {
        const struct sl_roll roll = sl_roll_at(w->j, i);
        SL_TRY(want_roll(w->ret, &roll, false, err));
    }
    w->ret->in_folders = true;
    return w->j->roll_count > 0 || w->job->used_in_count > 0
               ? SL_OK
               : sl_fail(err, SL_E_MISSING, _("there is no roll that this key folder can read"));
}

static sl_rc read_words(struct sl *sl, struct sl_vault_open *o, const struct sl_restore *job,
                        struct sl_wanted *ret, struct sl_err *err)
{
    const char *const *words = job->words != NULL ? job->words : &job->what;
    size_t count = job->words != NULL ? job->word_count : job->what != NULL ? 1 : 0;
    struct wanting w = {
        .sl = sl, .open = o, .job = job, .ret = ret, .j = ret->journal, .hits.pager = ret->pager
    };

    const size_t terms = (job->proxies ? 2 * count : count) + 1;
    w.sought = calloc(terms, sizeof *w.sought);
    w.in = calloc(terms, sizeof *w.in);
    w.why = calloc(terms, sizeof *w.why);
    w.best = calloc(terms, sizeof *w.best);
    w.found = calloc(terms, sizeof *w.found);
    sl_rc rc =
        w.sought != NULL && w.in != NULL && w.why != NULL && w.best != NULL && w.found != NULL
            ? SL_OK
            : sl_fail_memory(err);
    if (rc == SL_OK && count == 0)
        rc = want_all(&w, err);
    for (size_t i = 0; rc == SL_OK && i < count; i++)
        rc = read_word(&w, words[i], err);
    if (rc == SL_OK)
        rc = look_for_them(&w, err);
    forget_words(&w);
    SL_TRY(sl_wanted_sound(ret, err));
    return rc;
}

/* What a home remembers found them, and proves nothing. *same: it was right. */
static sl_rc read_anew(const struct sl_vault_open *o, struct sl_wanted *w, bool *same,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(table) rolls = sl_table_of_numbers(w->pager);

    for (size_t i = 0; i < w->rolls.count; i++)
        SL_TRY(sl_table_add_number(&rolls, sl_wanted_at(w, i).roll, err));
    SL_TRY(sl_journal_anew_rolls(w->journal, &rolls, &o->voice, same, err));
    return sl_wanted_sound(w, err);
}

/* "A001" is a card to people. Scripts get the roll of that very name. */
static sl_rc choose_roll(struct sl *sl, const struct sl_vault_open *o, const struct sl_restore *job,
                         struct sl_journal *j, size_t *index, struct sl_err *err)
{
    const struct sl_roll roll = sl_roll_at(j, *index);
    const char *locker = o->vault->lockers[roll.locker].alias;
    struct sl_roll whole;
    char name[2 * SL_ALIAS_MAX + 18];
    bool take = false;

    if (roll.revoked)
        return SL_OK;
    SL_TRY(sl_vault_whole_roll(sl, o, j, &roll, &whole, err));
    if (whole.index == roll.index)
        return SL_OK;
    if (job->whole != NULL)
        SL_TRY(job->whole(job->who, roll.name, whole.name, &take, err));
    if (take) {
        *index = whole.index;
        return SL_OK;
    }
    (void)snprintf(name, sizeof name, "%s/%s", locker, whole.name);
    sl_tell(
        sl, SL_SAY_WARNING,
        _("roll '%s' lacks files that could not be read from its card; the complete roll is: %s"),
        roll.name, sl_typed(name).text);
    return SL_OK;
}

static sl_rc read_journal(struct sl *sl, struct sl_vault_open *o, const struct sl_restore *job,
                          bool thorough, struct sl_wanted *ret, struct sl_err *err)
{
    SL_TRY(sl_vault_journal(sl, o, thorough, &ret->journal, err));
    if (!job->proxies)
        return SL_OK;
    ret->proxies = ret->in_folders = true;
    SL_TRY(sl_proxies_merge(ret->journal, &ret->proxy_rolls, err));
    return ret->journal->roll_count + ret->journal->revoked_count > 0 || job->used_in_count > 0
               ? SL_OK
               : sl_fail(err, SL_E_MISSING,
                         _("there are no proxy clips that this key folder can read\n"
                           "  to restore the originals, leave out --proxies"));
}

sl_rc sl_wanted_find(struct sl *sl, struct sl_vault_open *o, const struct sl_restore *job,
                     struct sl_wanted *ret, struct sl_err *err)
{
    bool same = true;

    SL_TRY(read_journal(sl, o, job, false, ret, err));
    SL_TRY(read_words(sl, o, job, ret, err));
    SL_TRY(read_anew(o, ret, &same, err));
    if (!same) { /* a keeper lies: all is read, and what was found is looked for again */
        drop_rolls(ret);
        sl_journal_free(SL_TAKE(ret->journal));
        SL_TRY(read_journal(sl, o, job, true, ret, err));
        SL_TRY(read_words(sl, o, job, ret, err));
    }
    SL_TRY(sl_wanted_drop_misread(sl, o, job->used_in_count > 0, ret, err));
    for (size_t i = 0; i < ret->rolls.count && !ret->proxies; i++) {
        struct sl_wanted_roll r = sl_wanted_at(ret, i);
        if (!r.whole || !r.named)
            continue;
        SL_TRY(choose_roll(sl, o, job, ret->journal, &r.roll, err));
        sl_table_set(&ret->rolls, i, &r);
    }
    return SL_OK;
}
