/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a clip by its name as written on a log sheet: without the camera's folders, in any letter
 * case, without its extension, or with the wildcards * and ?. This is used when the path that the
 * user gave does not exist. A second pass adds the files that clip_search.c chooses.
 */
#include "select/find.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/edit_distance.h"
#include "base/message.h"
#include "home/later_lockers.h"
#include "select/clip_search.h"
#include "select/restore_setup.h"

#define SHOWN_MOST 3u /* in an error */
#define RESTS_MOST 4u

bool sl_find_is_pattern(const char *word)
{
    return strpbrk(word, "*?[") != NULL;
}

/* ---- which roll a word begins with ---- */

/* What stands in `word` behind a first name that fits this one; NULL: it does not. */
static const char *behind(const char *word, const char *name)
{
    char first[SL_ALIAS_MAX + 16];
    size_t len = word != NULL ? strcspn(word, "/") : 0;

    if (len == 0 || len >= sizeof first)
        return NULL;
    (void)snprintf(first, sizeof first, "%.*s", (int)len, word);
    if (strcasecmp(first, name) != 0 && fnmatch(first, name, FNM_CASEFOLD) != 0)
        return NULL;
    return word + len + strspn(word + len, "/");
}

/* LOCKER-10: in a pattern, "camera" also stands for its replacements. */
static const char *behind_locker(const char *word, const struct sl_vault *v, int locker)
{
    const char *rest = behind(word, v->lockers[locker].alias);

    if (rest != NULL || v->later[locker].depth == 0 || !sl_find_is_pattern(word))
        return rest;
    for (int i = 0; i < (int)v->locker_count && rest == NULL; i++)
        if (sl_id_same(sl_later_family(v, i), sl_later_family(v, locker)) &&
            v->later[i].depth < v->later[locker].depth)
            rest = behind(word, v->lockers[i].alias);
    return rest;
}

/* "camera*": a locker's whole name and a star. Any other lone pattern means files. */
static bool is_locker_pattern(const struct sl_vault *v, const char *word)
{
    for (size_t i = 0; i < v->locker_count; i++) {
        const size_t len = strlen(v->lockers[i].alias);
        if (strncmp(word, v->lockers[i].alias, len) == 0 && strcmp(word + len, "*") == 0)
            return true;
    }
    return false;
}

bool sl_find_means(const struct sl_vault *v, const struct sl_roll *roll, const char *word,
                   bool bare)
{
    const char *in_locker = behind_locker(word, v, roll->locker);
    const char *rest = behind(in_locker, roll->name);

    if (in_locker != NULL && is_locker_pattern(v, word))
        return true;
    if (rest == NULL && bare)
        rest = behind(word, roll->name);
    return sl_find_is_pattern(word) && rest != NULL && *rest == '\0';
}

/* ---- a file ---- */

struct rests { /* what a word may say of a file in the roll at hand; NULL: no more */
    const char *at[RESTS_MOST];
    bool pattern;
};

struct term {
    enum sl_fit best;            /* of its direct matches */
    struct sl_clip_search *clip; /* NULL if its last name has * or ?, or it is a plain path */
};

struct finding {
    const struct sl_sought *words;
    size_t count;
    struct rests *rests;        /* of each word */
    const struct sl_roll *roll; /* this one: */
    struct sl_roll at_hand;
    struct term *terms;
    bool seeks_clips, second_pass;
    bool *revisit;         /* by roll: it may have indirect matches */
    bool found_anywhere;   /* a term that searches all rolls has a match */
    struct sl_roll unread; /* a roll that could not be listed, if it has a name */
    struct sl_clip_file file;
    sl_find_each *each;
    void *who;
};

static bool looks_in(const struct sl_sought *s, const struct sl_roll *roll)
{
    return s->roll != NULL ? s->roll->index == roll->index : !roll->revoked && roll->locker >= 0;
}

/* "camera/A00?/C0001.MP4" is "C0001.MP4" in these rolls. */
static struct rests rests_of(const struct sl_sought *s, const struct sl_vault *v,
                             const struct sl_roll *roll)
{
    struct rests r = { .pattern = sl_find_is_pattern(s->word) };
    const char *locker = behind_locker(s->word, v, roll->locker);
    const char *all[] = { s->word, locker, behind(locker, roll->name),
                          behind(s->word, roll->name) };
    size_t count = 0;

    for (size_t i = 0; i < (s->roll != NULL ? 1 : RESTS_MOST); i++)
        if (all[i] != NULL && all[i][0] != '\0')
            r.at[count++] = all[i];
    return r;
}

/* "100CANON/MVI_0002.MP4" has two names, and so has what it is compared with. */
static const char *tail_of(const char *path, const char *word)
{
    const char *tail = path + strlen(path);
    size_t names = 1;

    for (const char *at = word; *at != '\0'; at++)
        names += *at == '/' ? 1 : 0;
    while (names > 0 && tail > path)
        names -= *--tail == '/' ? 1 : 0;
    return tail + (*tail == '/' ? 1 : 0);
}

/* Log sheets leave endings out. */
static bool is_name(const char *word, const char *tail)
{
    size_t len = strlen(word);

    return strncasecmp(word, tail, len) == 0 &&
           (tail[len] == '\0' || (tail[len] == '.' && strchr(word, '.') == NULL));
}

static bool fits(const struct sl_sought *s, const struct rests *r, const char *path, bool folder,
                 enum sl_fit *ret)
{
    bool found = false;

    for (size_t i = 0; i < RESTS_MOST && r->at[i] != NULL && !found; i++) {
        const char *tail = tail_of(path, r->at[i]);
        bool named = !s->path && (folder ? strcmp(r->at[i], tail) == 0 : is_name(r->at[i], tail));
        found = named || (r->pattern && fnmatch(r->at[i], tail, FNM_PATHNAME | FNM_CASEFOLD) == 0);
        *ret = folder ? SL_FIT_FOLDER : named ? SL_FIT_NAME : SL_FIT_PATTERN;
    }
    return found;
}

/* Whether the folders that a term gives, if any, are the last folders of `path`. */
static bool is_in_named_folder(const struct rests *r, const char *path)
{
    for (size_t i = 0; i < RESTS_MOST && r->at[i] != NULL; i++) {
        const char *slash = strrchr(r->at[i], '/');
        if (slash == NULL)
            return true;
        char pattern[SL_PATH_MAX + 3];
        (void)snprintf(pattern, sizeof pattern, "%.*s/*", (int)(slash - r->at[i]), r->at[i]);
        if (fnmatch(pattern, tail_of(path, pattern), FNM_PATHNAME | FNM_CASEFOLD) == 0)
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

static sl_rc report_match(struct finding *f, const struct sl_found *found, struct sl_err *err)
{
    f->found_anywhere |= f->words[found->which].roll == NULL;
    return f->each(f->who, found, err);
}

/* An indirect match never widens a path or wildcards, and never displaces a folder. */
static sl_rc report_indirect(struct finding *f, const char *path, struct sl_found *found,
                             struct sl_err *err)
{
    const struct term *term = &f->terms[found->which];
    const char *name = tail_of(f->words[found->which].word, "");

    if (term->best == SL_FIT_PATH || term->best == SL_FIT_PATTERN ||
        (term->best == SL_FIT_FOLDER && is_below_folder(path, name)) ||
        !sl_clip_search_chooses(term->clip, &f->file))
        return SL_OK;
    found->fit = term->best == SL_FIT_FOLDER ? SL_FIT_FOLDER : SL_FIT_NAME;
    found->indirect = true;
    return report_match(f, found, err);
}

static sl_rc match_term(struct finding *f, size_t which, const struct sl_manifest_line *l,
                        const char *path, struct sl_err *err)
{
    const struct sl_sought *s = &f->words[which];
    struct term *term = &f->terms[which];
    struct sl_found found = { .which = which, .roll = f->roll, .line = l, .fit = SL_FIT_PATH };
    const bool from_card = l->made[0] == '\0', folder = l->type == SL_MANIFEST_FOLDER;
    const bool direct = (s->path && strcmp(s->word, path) == 0) ||
                        (from_card && fits(s, &f->rests[which], path, folder, &found.fit));
    const bool candidate = term->clip != NULL && from_card && !folder &&
                           is_in_named_folder(&f->rests[which], path) &&
                           sl_clip_search_weigh(term->clip, &f->file);

    if (f->second_pass)
        return candidate && !direct ? report_indirect(f, path, &found, err) : SL_OK;
    f->revisit[f->roll->index] |= candidate && !direct;
    if (!direct)
        return SL_OK;
    term->best = found.fit > term->best ? found.fit : term->best;
    return report_match(f, &found, err);
}

static sl_rc look_at(void *who, const struct sl_manifest_line *l, struct sl_err *err)
{
    struct finding *f = who;
    char path[SL_PATH_MAX + 1];

    if (l->path_bytes > SL_PATH_MAX)
        return SL_OK;
    memcpy(path, l->path, l->path_bytes);
    path[l->path_bytes] = '\0';
    if (f->seeks_clips)
        SL_TRY(sl_clip_file_of(path, &f->file, err));
    for (size_t i = 0; i < f->count; i++)
        if (looks_in(&f->words[i], f->roll))
            SL_TRY(match_term(f, i, l, path, err));
    return SL_OK;
}

/* ---- roll after roll ---- */

static bool is_wanted(const struct finding *f, const struct sl_roll *roll)
{
    for (size_t i = 0; i < f->count; i++)
        if (looks_in(&f->words[i], roll))
            return true;
    return false;
}

/* A path may lie in what is missing of its roll. */
static sl_rc tell_unsure(struct finding *f, struct sl_err *err)
{
    for (size_t i = 0; i < f->count; i++) {
        const struct sl_found found = { .which = i, .fit = SL_FIT_PERHAPS, .roll = f->roll };
        if (f->words[i].path && looks_in(&f->words[i], f->roll))
            SL_TRY(f->each(f->who, &found, err));
    }
    return SL_OK;
}

static sl_rc look_through(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                          struct finding *f, struct sl_err *err)
{
    for (size_t i = 0; i < sl_journal_all_rolls(j); i++) {
        struct sl_err why = { 0 };
        f->at_hand = sl_roll_at(j, i);
        f->roll = &f->at_hand;
        SL_TRY(sl_journal_sound(j, err));
        if (f->second_pass ? !f->revisit[i] : !is_wanted(f, f->roll))
            continue;
        for (size_t k = 0; k < f->count; k++)
            f->rests[k] = rests_of(&f->words[k], o->vault, f->roll);
        struct sl_restore_in in = sl_restore_of(sl, o, j, f->roll);
        sl_rc rc = sl_restore_walk(&in, look_at, f, &why);
        if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_BROKEN && rc != SL_E_REFUSED)
            return sl_fail(err, rc, "%s", why.text);
        if (rc == SL_E_BROKEN)
            f->unread = *f->roll;
        if (!f->second_pass && (rc != SL_OK || !f->roll->whole))
            SL_TRY(tell_unsure(f, err));
    }
    return SL_OK;
}

static sl_rc prepare_term(const struct sl_sought *s, struct term *ret, struct sl_err *err)
{
    const char *name = tail_of(s->word, "");

    if (name[0] == '\0' || strpbrk(name, "*?") != NULL)
        return SL_OK;
    ret->clip = malloc(sizeof *ret->clip);
    SL_TRY(sl_have(ret->clip, err));
    SL_TRY(sl_clip_search_begin(name, ret->clip, err));
    /* After a roll, "C0001" is a clip, but a folder or an extension makes it a path. */
    if (s->path && strpbrk(s->word, "/.") != NULL && !ret->clip->is_sequence)
        free(SL_TAKE(ret->clip));
    return SL_OK;
}

static sl_rc search_rolls(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                          struct finding *f, struct sl_err *err)
{
    for (size_t i = 0; i < f->count; i++) {
        SL_TRY(prepare_term(&f->words[i], &f->terms[i], err));
        f->seeks_clips |= f->terms[i].clip != NULL;
    }
    SL_TRY(look_through(sl, o, j, f, err));
    if (!f->seeks_clips)
        return SL_OK;
    f->second_pass = true;
    SL_TRY(look_through(sl, o, j, f, err));
    if (f->found_anywhere && f->unread.name[0] != '\0')
        sl_tell(sl, SL_SAY_WARNING,
                _("roll '%s' could not be searched: it may have another clip with this name"),
                f->unread.name);
    return SL_OK;
}

sl_rc sl_find_named(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                    const struct sl_sought *words, size_t count, sl_find_each *each, void *who,
                    struct sl_err *err)
{
    struct finding f = { .words = words, .count = count, .each = each, .who = who };

    if (count == 0)
        return SL_OK;
    f.rests = calloc(count, sizeof *f.rests);
    f.terms = calloc(count, sizeof *f.terms);
    f.revisit = calloc(sl_journal_all_rolls(j) + 1, sizeof *f.revisit);
    sl_rc rc = f.rests != NULL && f.terms != NULL && f.revisit != NULL
                   ? search_rolls(sl, o, j, &f, err)
                   : sl_fail_memory(err);
    for (size_t i = 0; f.terms != NULL && i < count; i++)
        free(f.terms[i].clip);
    free(f.terms);
    free(f.revisit);
    free(f.rests);
    return rc;
}

/* ---- what to say instead ---- */

struct near { /* what is shown in an error, the nearest first */
    const struct sl_vault *vault;
    const char *name; /* that nobody has; NULL: all that is found has it */
    unsigned slips[SHOWN_MOST];
    struct sl_shown path[SHOWN_MOST];
    size_t count; /* that were found, as near as the last that is shown */
};

/* Of two names alike the first that was found. */
static void note_near(struct near *n, const struct sl_found *found, unsigned slips)
{
    size_t shown = n->count < SHOWN_MOST ? n->count : SHOWN_MOST, at = shown;
    char path[2 * SL_ALIAS_MAX + SL_PATH_MAX + 32];

    n->count++;
    while (at > 0 && n->slips[at - 1] > slips)
        at--;
    if (at == SHOWN_MOST)
        return;
    shown -= shown == SHOWN_MOST ? 1 : 0;
    memmove(&n->slips[at + 1], &n->slips[at], (shown - at) * sizeof *n->slips);
    memmove(&n->path[at + 1], &n->path[at], (shown - at) * sizeof *n->path);
    (void)snprintf(path, sizeof path, "%s/%s/%.*s", n->vault->lockers[found->roll->locker].alias,
                   found->roll->name, (int)found->line->path_bytes,
                   (const char *)found->line->path);
    n->slips[at] = slips;
    n->path[at] = sl_show(path);
}

/* In small letters, as far as it may be compared; without its ending where `like` has none. */
static void plain_name(struct sl_view path, const char *like,
                       char ret[SL_EDIT_DISTANCE_WORD_MAX + 2])
{
    const uint8_t *slash = memrchr(path.at, '/', path.len);
    size_t skip = slash != NULL ? (size_t)(slash - path.at) + 1 : 0;

    (void)snprintf(ret, SL_EDIT_DISTANCE_WORD_MAX + 2, "%.*s", (int)(path.len - skip),
                   (const char *)path.at + skip);
    if (strchr(like, '.') == NULL)
        ret[strcspn(ret, ".")] = '\0';
    for (char *at = ret; *at != '\0'; at++)
        *at = (char)(*at >= 'A' && *at <= 'Z' ? *at - 'A' + 'a' : *at);
}

static sl_rc look_how_near(void *who, const struct sl_found *found, struct sl_err *err)
{
    struct near *n = who;
    char typed[SL_EDIT_DISTANCE_WORD_MAX + 2], name[SL_EDIT_DISTANCE_WORD_MAX + 2];

    (void)err;
    if (found->line == NULL || found->fit == SL_FIT_FOLDER)
        return SL_OK;
    if (n->name == NULL) {
        note_near(n, found, 0);
        return SL_OK;
    }
    plain_name(sl_view_of(n->name), n->name, typed);
    plain_name((struct sl_view){ found->line->path, found->line->path_bytes }, n->name, name);
    unsigned slips = sl_edit_distance(typed, name);
    if (slips <= (strlen(typed) < 6 ? 1u : 2u))
        note_near(n, found, slips);
    return SL_OK;
}

static void list_near(const struct near *n, char *ret, size_t room)
{
    size_t used = 0;

    ret[0] = '\0';
    for (size_t i = 0; i < SHOWN_MOST && i < n->count; i++, used = strlen(ret))
        (void)snprintf(ret + used, room - used, "\n  %s", n->path[i].text);
    if (n->count > SHOWN_MOST)
        (void)snprintf(ret + used, room - used, "\n  ...");
}

sl_rc sl_find_instead(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                      const struct sl_roll *roll, const char *word, const struct sl_err *why,
                      struct sl_err *err)
{
    const struct sl_sought named = { .word = word, .roll = roll }, any = { .word = "*" };
    struct near n = { .vault = o->vault };
    char list[360];

    SL_TRY(sl_find_named(sl, o, j, &named, 1, look_how_near, &n, err));
    list_near(&n, list, sizeof list);
    if (n.count > 0)
        return sl_fail(err, SL_E_MISSING,
                       _("%s\n"
                         "  files with that name:%s"),
                       why->text, list);
    n.name = word;
    if (!sl_find_is_pattern(word))
        SL_TRY(sl_find_named(sl, o, j, &any, 1, look_how_near, &n, err));
    list_near(&n, list, sizeof list);
    if (n.count > 0)
        return sl_fail(err, SL_E_MISSING,
                       _("%s\n"
                         "  to search by part of a name: safelight ls '*0002*'\n"
                         "  files with a similar name:%s"),
                       why->text, list);
    return sl_fail(err, SL_E_MISSING,
                   _("%s\n"
                     "  to search by part of a name: safelight ls '*0002*'"),
                   why->text);
}
