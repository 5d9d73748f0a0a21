/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `restore --used-in`: selects only the originals that an edit uses. The words of any text are
 * compared with clip names (name_scanner.c), so no format needs a parser. An edit is made from
 * proxy clips on another machine, so case, extension and most of the path differ. The rest of the
 * path, or the reel in an edit list, distinguishes clips with the same name. Proxy rolls show which
 * originals have not been uploaded yet.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "select/clip_name.h"
#include "select/proxies.h"
#include "select/selection.h"
#include "text/text.h"

#define TEXT_MAX     (256u << 20) /* bytes of a cut */
#define LIST_MAX     4096u        /* bytes of names that are said at the end */
#define SHAPES_MAX   256u
#define REEL_LETTERS 8u /* edit lists cut names there */

enum kind { KIND_COPY, KIND_OTHER, KIND_FOOTAGE, KIND_EXACT }; /* the best last */

struct text { /* in the names */
    size_t at, bytes;
};

struct frame { /* a file; in the names its path stands behind it */
    struct sl_wanted_path is;
    size_t path_bytes;
};

/* Known by its key. Files that follow each other with one key, folder and ending are one clip: a
 * word costs the same however many frames it means. */
struct clip {
    struct text folder, frames;
    char ending[SL_ENDING_BYTES];
    size_t roll;  /* of those that are wanted */
    uint64_t sum; /* of its last frame */
    enum kind kind;
    bool stands;        /* a small copy, for an original that may be on its way: never brought */
    bool named, placed; /* by a word; where something says which of several is meant */
    bool tied[2];       /* a word means another roll's as well: one of many, one that is placed */
};

struct cut {
    struct sl_paged names;
    struct sl_roster clips;            /* of all rolls: by key, then by roll */
    size_t words;                      /* that a name has, at most */
    char roll_name[SL_ALIAS_MAX + 16]; /* at hand; of small copies that of their originals */
    bool stands;                       /* and this is such a roll */
    size_t roll;
    struct clip open;   /* that may get more frames, with `key`; none: it has no frames */
    struct text folder; /* of the file before, where it is in that roll; else empty */
    char unfolded[SL_PATH_MAX + 1]; /* the same as the roll has it */
    char key[SL_ROSTER_NAME_MAX + 1], text[SL_ROSTER_NAME_MAX + 1]; /* that were asked for last */
    char shapes[SHAPES_MAX][SL_CLIP_SHAPE];
    size_t shape_count;
    /* Names with a NUL behind each: reels that are cut short, of the event at hand and of those
     * where nothing else says which clip it is; what no roll has; and what is on its way. */
    struct sl_buf pending, reels, absent, coming;
    size_t coming_count;
    struct sl_clip_name at_hand;
};

/* Until the next is asked for. */
static const char *text_at(struct cut *c, struct text t)
{
    sl_paged_read(&c->names, t.at, c->text, t.bytes);
    c->text[t.bytes] = '\0';
    return c->text;
}

/* The path of the frame at *at, which goes on behind it; as text_at(). */
static const char *next_frame(struct cut *c, size_t *at, struct frame *ret)
{
    sl_paged_read(&c->names, *at, ret, sizeof *ret);
    *at += sizeof *ret + ret->path_bytes;
    return text_at(c, (struct text){ *at - ret->path_bytes, ret->path_bytes });
}

static const char *key_at(struct cut *c, size_t row)
{
    (void)sl_roster_name(&c->clips, row, c->key);
    return c->key;
}

static struct clip clip_at(const struct cut *c, size_t row)
{
    struct clip f;

    (void)sl_roster_note(&c->clips, row, &f);
    return f;
}

/* ---- the clips ---- */

struct words { /* put together again */
    char text[SL_MENTION_BYTES];
    size_t len, count;
};

static sl_rc put_word(void *who, const char *word, const char *written, unsigned gap,
                      struct sl_err *err)
{
    struct words *w = who;
    const char *between = w->len == 0 ? "" : (gap & SL_GAP_PATH) != 0 ? "/" : " ";

    (void)written;
    (void)err;
    if (word[0] == '\0' || w->len + strlen(word) + 2 > sizeof w->text)
        return SL_OK;
    w->len += (size_t)snprintf(w->text + w->len, sizeof w->text - w->len, "%s%s", between, word);
    w->count++;
    return SL_OK;
}

static sl_rc keep(struct cut *c, const char *text, struct text *ret, struct sl_err *err)
{
    *ret = (struct text){ c->names.len, strlen(text) };
    return sl_paged_put(&c->names, text, ret->bytes, err);
}

/* "/a001/private/clip/": one for all files that follow each other in a folder. A small copy lies
 * beneath the place of its original. */
static sl_rc keep_folder(struct cut *c, const char *path, struct sl_err *err)
{
    char whole[SL_PATH_MAX + SL_ALIAS_MAX + 32], folded[SL_MENTION_BYTES + 2];
    const char *slash = strrchr(path, '/');
    size_t len = slash != NULL ? (size_t)(slash - path) + 1 : 0;
    struct words w = { .len = 0 };

    if (c->folder.bytes > 0 && strlen(c->unfolded) == len && memcmp(c->unfolded, path, len) == 0)
        return SL_OK;
    (void)snprintf(c->unfolded, sizeof c->unfolded, "%.*s", (int)len, path);
    (void)snprintf(whole, sizeof whole, "%s/%.*s", c->roll_name, (int)len, path);
    SL_TRY(sl_text_name_words(sl_view_of(whole), put_word, &w, err));
    if (c->stands && w.len >= 6 && strcmp(w.text + w.len - 6, "/proxy") == 0)
        w.text[w.len - 6] = '\0';
    (void)snprintf(folded, sizeof folded, "/%s/", w.text);
    return keep(c, folded, &c->folder, err);
}

static void note_shape(struct cut *c, const char *key)
{
    char shape[SL_CLIP_SHAPE];
    size_t i = c->shape_count;

    sl_clip_shape(key, shape);
    while (i > 0 && strcmp(c->shapes[i - 1], shape) != 0)
        i--;
    if (i == 0 && c->shape_count < SHAPES_MAX && strchr(shape, '0') != NULL)
        memcpy(c->shapes[c->shape_count++], shape, sizeof shape);
}

static sl_rc close_clip(struct cut *c, struct sl_err *err)
{
    if (c->open.frames.bytes == 0)
        return SL_OK;
    SL_TRY(sl_roster_add(&c->clips, 0, sl_view_of(c->key), &c->open, err));
    c->open.frames.bytes = 0;
    return SL_OK;
}

/* That of this name in the folder at hand. */
static sl_rc open_clip(struct cut *c, const struct sl_clip_name *name, struct sl_err *err)
{
    struct clip *f = &c->open;

    if (f->frames.bytes > 0 && f->folder.at == c->folder.at && strcmp(c->key, name->key) == 0 &&
        strcmp(f->ending, name->ending) == 0)
        return SL_OK;
    SL_TRY(close_clip(c, err));
    *f = (struct clip){
        .folder = c->folder, .frames.at = c->names.len, .roll = c->roll, .stands = c->stands
    };
    (void)snprintf(c->key, sizeof c->key, "%s", name->key);
    memcpy(f->ending, name->ending, sizeof f->ending);
    f->kind = f->stands || sl_clip_is_copy(name->ending, text_at(c, f->folder)) ? KIND_COPY
              : sl_clip_is_footage(name->ending)                                ? KIND_FOOTAGE
                                                                                : KIND_OTHER;
    if (f->kind == KIND_FOOTAGE)
        note_shape(c, name->key);
    return SL_OK;
}

static sl_rc add_file(void *who, const struct sl_manifest_line *l, struct sl_err *err)
{
    struct cut *c = who;
    struct frame one = { .is = { .file = true, .bytes = l->size }, .path_bytes = l->path_bytes };
    char path[SL_PATH_MAX + 1];
    struct words w = { .len = 0 };

    if (l->type != SL_MANIFEST_FILE || l->made[0] != '\0' || l->path_bytes > SL_PATH_MAX)
        return SL_OK;
    (void)snprintf(path, sizeof path, "%.*s", (int)l->path_bytes, (const char *)l->path);
    const char *slash = strrchr(path, '/');
    SL_TRY(sl_text_name_words(sl_view_of(slash != NULL ? slash + 1 : path), put_word, &w, err));
    sl_clip_name_of(w.text, &c->at_hand);
    if (w.count > c->words)
        c->words = w.count;
    SL_TRY(keep_folder(c, path, err));
    SL_TRY(open_clip(c, &c->at_hand, err));
    memcpy(&one.is.sum, l->sha256, sizeof one.is.sum);
    c->open.sum = one.is.sum;
    c->open.frames.bytes += sizeof one + one.path_bytes;
    SL_TRY(sl_paged_put(&c->names, &one, sizeof one, err));
    return sl_paged_put(&c->names, l->path, l->path_bytes, err);
}

static sl_rc read_rolls(struct sl *sl, const struct sl_vault_open *o, const struct sl_wanted *w,
                        struct cut *c, struct sl_err *err)
{
    for (size_t i = 0; i < w->rolls.count; i++) {
        struct sl_wanted_one one;
        struct sl_err why = { 0 };
        SL_TRY(sl_wanted_one(sl, o, w, i, &one, err));
        c->roll = i;
        sl_proxies_original(one.roll.name, c->roll_name);
        c->stands = sl_proxies_are(one.roll.name);
        if (c->stands) /* the folder is that of A001, in which "A001-proxies~2" lies as well */
            c->roll_name[strcspn(c->roll_name, "~")] = '\0';
        c->folder.bytes = 0;
        sl_rc rc = sl_restore_walk(&one.in, add_file, c, &why);
        if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
            return sl_fail(err, rc, "%s", why.text);
        if (rc != SL_OK) /* what there is of it may have all that the cut names */
            sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
    }
    SL_TRY(close_clip(c, err));
    return sl_roster_settle(&c->clips, err);
}

/* ---- a name in the text ---- */

/* The first clip whose key is not before this one. */
static size_t find_key(const struct cut *c, const char *key)
{
    return sl_roster_seek(&c->clips, 0, sl_view_of(key));
}

/* The first clip whose key is behind this one: no name has the NUL that is sought with it. */
static size_t behind_key(const struct cut *c, const char *key)
{
    return sl_roster_seek(&c->clips, 0, (struct sl_view){ (const uint8_t *)key, strlen(key) + 1 });
}

/* How many of its folders, the roll's name among them, the text names as well. */
static unsigned count_shared(const char *folder, const char *place)
{
    unsigned shared = 0;

    for (const char *end; folder[0] != '\0' && (end = strchr(folder + 1, '/')) != NULL;
         folder = end)
        shared += memmem(place, strlen(place), folder, (size_t)(end - folder) + 1) != NULL;
    return shared;
}

/* Without an ending a word is believed where it looks like nothing else. */
static bool is_believed(const struct sl_mention *m, const struct sl_clip_name *name)
{
    size_t len = strlen(name->key), digits = 0;

    if (name->ending[0] != '\0' || m->labelled)
        return true;
    for (size_t i = 0; i < len; i++)
        digits += name->key[i] >= '0' && name->key[i] <= '9' ? 1 : 0;
    return !m->markup && len >= 4 && digits < len && (digits > 0 || m->whole);
}

static bool fits(const struct clip *f, const struct sl_clip_name *name, bool *exact)
{
    *exact = name->ending[0] != '\0' && strcmp(f->ending, name->ending) == 0;
    return *exact || name->ending[0] == '\0' ||
           (f->kind != KIND_OTHER && sl_clip_is_footage(name->ending));
}

/* Of all that have the name those whose folders agree best; small copies only where there is
 * nothing else. */
static bool mark(struct cut *c, const struct sl_mention *m, const struct sl_clip_name *name)
{
    if (!is_believed(m, name))
        return false;
    const size_t first = find_key(c, name->key), end = behind_key(c, name->key);
    unsigned best = 0;
    size_t roll = SIZE_MAX;
    bool any = false, exact = false, original = false, several = false;

    for (size_t i = first; i < end && !original; i++) {
        const struct clip f = clip_at(c, i);
        original = f.kind != KIND_COPY && fits(&f, name, &exact);
    }
    for (int pass = 0; pass < (several ? 3 : 2); pass++)
        for (size_t i = first; i < end; i++) {
            struct clip f = clip_at(c, i);
            if (!fits(&f, name, &exact) || (original && f.kind == KIND_COPY && !f.stands))
                continue;
            const char *folder = text_at(c, f.folder);
            const unsigned shared = count_shared(folder, m->place) + count_shared(folder, m->reels);
            any = true;
            best = pass == 0 && shared > best ? shared : best;
            if (pass == 0 || shared < best)
                continue;
            several |= roll != SIZE_MAX && roll != f.roll;
            roll = f.roll;
            f.tied[best > 0 ? 1 : 0] |= pass == 2;
            f.named = true;
            f.placed |= best > 0;
            f.kind = exact && f.kind != KIND_COPY ? KIND_EXACT : f.kind;
            sl_roster_note_anew(&c->clips, i, &f);
        }
    return any;
}

/* One more of a list, once, as far as there is room. */
static sl_rc note_once(struct sl_buf *list, const char *name, struct sl_err *err)
{
    size_t len = strlen(name) + 1;

    for (size_t at = 0; at < list->len; at += strlen((const char *)list->at + at) + 1)
        if (strcmp((const char *)list->at + at, name) == 0)
            return SL_OK;
    return list->len + len > LIST_MAX
               ? SL_OK
               : sl_buf_put(list, (struct sl_view){ (const uint8_t *)name, len }, err);
}

/* It is made like the names of other clips, and nothing else stands there. */
static bool is_surely_a_clip(const struct cut *c, const struct sl_mention *m,
                             const struct sl_clip_name *name)
{
    char shape[SL_CLIP_SHAPE];

    if (!m->whole || !sl_clip_is_footage(name->ending))
        return false;
    sl_clip_shape(name->key, shape);
    for (size_t i = 0; i < c->shape_count; i++)
        if (strcmp(c->shapes[i], shape) == 0)
            return true;
    return false;
}

/* ---- reels that are cut short ---- */

/* The event has said no more. */
static sl_rc end_event(struct cut *c, struct sl_err *err)
{
    for (size_t at = 0; at < c->pending.len; at += strlen((const char *)c->pending.at + at) + 1)
        SL_TRY(note_once(&c->reels, (const char *)c->pending.at + at, err));
    c->pending.len = 0;
    return SL_OK;
}

/* Its clip was named in full. */
static void settle_reel(struct cut *c, const char *key)
{
    size_t kept = 0;

    for (size_t at = 0, len = 0; at < c->pending.len; at += len) {
        const uint8_t *reel = c->pending.at + at;
        len = strlen((const char *)reel) + 1;
        if (strncmp(key, (const char *)reel, len - 1) == 0)
            continue;
        memmove(c->pending.at + kept, reel, len);
        kept += len;
    }
    c->pending.len = kept;
}

static sl_rc take_mention(void *who, const struct sl_mention *m, bool *taken, struct sl_err *err)
{
    struct cut *c = who;
    struct sl_clip_name *name = &c->at_hand;

    if (m->event)
        SL_TRY(end_event(c, err));
    sl_clip_name_of(m->name, name);
    *taken = mark(c, m, name);
    if (*taken)
        settle_reel(c, name->key);
    else if (m->reel && strlen(m->name) == REEL_LETTERS)
        return note_once(&c->pending, m->name, err);
    else if (is_surely_a_clip(c, m, name))
        return note_once(&c->absent, m->written, err);
    return SL_OK;
}

/* ---- what comes of it ---- */

static bool is_word_end(char c)
{
    return c == '\0' || strchr(" ._-", c) != NULL;
}

/* "A001C003" is the beginning of A001C003_230101_R1AB; "A001_C00" may be any clip from C001 to
 * C009, and then all of these come. */
static void take_short_reels(struct sl *sl, struct cut *c)
{
    for (size_t at = 0; at < c->reels.len; at += strlen((const char *)c->reels.at + at) + 1) {
        const char *reel = (const char *)c->reels.at + at;
        size_t first = find_key(c, reel), end = first, keys = 0, next_key = first;
        bool ends = false; /* a word of some name ends there */
        for (; end < c->clips.count && strncmp(key_at(c, end), reel, REEL_LETTERS) == 0; end++)
            ends |= is_word_end(c->key[REEL_LETTERS]);
        for (size_t i = first; i < end; i++) {
            struct clip f = clip_at(c, i);
            if (ends && !is_word_end(key_at(c, i)[REEL_LETTERS]))
                continue;
            if (i >= next_key) {
                keys++;
                next_key = behind_key(c, key_at(c, i));
            }
            f.named = true;
            sl_roster_note_anew(&c->clips, i, &f);
        }
        if (keys > 1)
            sl_tell(sl, SL_SAY_INFO,
                    _("the video edit gives only the start of a clip's name, '%s'; all %zu clips "
                      "that start with it are restored"),
                    sl_show(reel).text, keys);
    }
}

struct choice {            /* of files with one key */
    bool original, placed; /* there are such: no others count */
    bool tied;             /* nothing says which of them */
    size_t rolls;          /* that have a clip of this name, each another one */
    struct clip last;      /* that was chosen, where `rolls` is not 0 */
};

static bool counts(const struct choice *x, const struct clip *f)
{
    return f->named && !f->stands && (f->kind != KIND_COPY || !x->original) &&
           f->placed >= x->placed;
}

static sl_rc want_frames(struct cut *c, const struct sl_roll *roll, const struct clip *f,
                         struct sl_wanted *to, struct sl_err *err)
{
    for (size_t at = f->frames.at; at < f->frames.at + f->frames.bytes;) {
        struct frame one;
        const char *path = next_frame(c, &at, &one);
        SL_TRY(sl_wanted_add(to, roll, sl_view_of(path), &one.is, err));
    }
    return SL_OK;
}

/* Of one roll: the file that was named with its ending, before others of its name. */
static sl_rc choose_in_roll(struct cut *c, const struct sl_wanted *from, struct choice *x,
                            size_t first, size_t end, struct sl_wanted *to, struct sl_err *err)
{
    const struct sl_roll roll = sl_wanted_roll(from, clip_at(c, first).roll);
    struct clip chosen = { 0 };
    enum kind best = KIND_COPY;

    for (size_t i = first; i < end; i++) {
        const struct clip f = clip_at(c, i);
        if (counts(x, &f) && f.kind > best)
            best = f.kind;
    }
    for (size_t i = first; i < end; i++) {
        const struct clip f = clip_at(c, i);
        if (!counts(x, &f) || f.kind != best)
            continue;
        chosen = f;
        SL_TRY(want_frames(c, &roll, &f, to, err));
    }
    if (!chosen.named)
        return SL_OK;
    const struct sl_roll last = sl_wanted_roll(from, x->last.roll);
    if (x->rolls == 0 || x->last.sum != chosen.sum || !sl_journal_one_name(&last, &roll))
        x->rolls++; /* else the card was offloaded twice */
    x->tied |= chosen.tied[x->placed ? 1 : 0];
    x->last = chosen;
    return SL_OK;
}

/* A small copy was named, and the roll of its original is not there, or lacks it. */
static sl_rc note_coming(struct cut *c, const struct sl_wanted *from, const struct choice *x,
                         size_t first, size_t end, struct sl_err *err)
{
    for (size_t i = first; i < end; i++) {
        struct clip f = clip_at(c, i);
        struct frame one;
        const struct sl_roll copies = sl_wanted_roll(from, f.roll);
        bool there = !f.stands || !f.named || f.placed < x->placed;
        for (size_t k = first; k < end && !there; k++) {
            const struct sl_roll other = sl_wanted_roll(from, clip_at(c, k).roll);
            there = sl_proxies_belong(&copies, &other);
        }
        if (there)
            continue;
        const char *path = next_frame(c, &f.frames.at, &one), *slash = strrchr(path, '/');
        c->coming_count++;
        return note_once(&c->coming, slash != NULL ? slash + 1 : path, err);
    }
    return SL_OK;
}

static sl_rc choose(struct sl *sl, struct cut *c, const struct sl_wanted *from, size_t first,
                    size_t end, struct sl_wanted *to, struct sl_err *err)
{
    struct choice x = { .rolls = 0 };

    for (size_t i = first; i < end; i++) {
        const struct clip f = clip_at(c, i);
        x.original |= f.named && f.kind != KIND_COPY;
    }
    for (size_t i = first; i < end; i++) {
        const struct clip f = clip_at(c, i);
        x.placed |= (counts(&x, &f) || f.stands) && f.placed;
    }
    SL_TRY(note_coming(c, from, &x, first, end, err));
    for (size_t i = first, next = first; i < end; i = next) {
        const size_t roll = clip_at(c, next++).roll;
        while (next < end && clip_at(c, next).roll == roll)
            next++;
        SL_TRY(choose_in_roll(c, from, &x, i, next, to, err));
    }
    if (x.rolls > 1 && x.tied)
        sl_tell(sl, SL_SAY_INFO,
                _("a clip named '%s' is in %zu rolls; the video edit does not say which one it "
                  "uses, so all are restored"),
                sl_show(key_at(c, first)).text, x.rolls);
    return SL_OK;
}

static sl_rc choose_all(struct sl *sl, struct cut *c, const struct sl_wanted *from,
                        struct sl_wanted *to, struct sl_err *err)
{
    for (size_t i = 0, next = 0; i < c->clips.count; i = next) {
        const struct sl_view key = sl_view_of(key_at(c, next++));
        while (sl_roster_is(&c->clips, next, 0, key))
            next++;
        SL_TRY(choose(sl, c, from, i, next, to, err));
        SL_TRY(sl_roster_sound(&c->clips, err));
    }
    return SL_OK;
}

/* How many of them are in the text. */
static size_t put_names(const struct sl_buf *names, char *text, size_t room)
{
    size_t count = 0;
    bool full = false;

    text[0] = '\0';
    for (size_t at = 0; at < names->len; at += strlen((const char *)names->at + at) + 1) {
        const struct sl_shown name = sl_show((const char *)names->at + at);
        size_t used = strlen(text);
        full |= used + strlen(name.text) + 3 > room;
        if (full)
            continue;
        (void)snprintf(text + used, room - used, "%s%s", used > 0 ? ", " : "", name.text);
        count++;
    }
    return count;
}

static void say_absent(struct sl *sl, const struct cut *c)
{
    char text[400];
    size_t all = 0, shown = put_names(&c->absent, text, sizeof text);

    for (size_t i = 0; i < c->absent.len; i++)
        all += c->absent.at[i] == '\0' ? 1 : 0;
    size_t more = all - shown;
    if (more > 0)
        sl_tell(sl, SL_SAY_WARNING,
                _("the edit uses clips that are in none of these rolls: %s and %zu more"), text,
                more);
    else if (text[0] != '\0')
        sl_tell(sl, SL_SAY_WARNING, _("the edit uses clips that are in none of these rolls: %s"),
                text);
}

static void say_coming(const struct cut *c, struct sl_wanted *to)
{
    char text[sizeof to->coming - 40];
    size_t more = c->coming_count - put_names(&c->coming, text, sizeof text);

    if (more > 0)
        (void)snprintf(to->coming, sizeof to->coming, _("%s and %zu more"), text, more);
    else
        (void)snprintf(to->coming, sizeof to->coming, "%s", text);
}

static sl_rc read_texts(struct sl *sl, const struct sl_restore *job, struct cut *c,
                        struct sl_err *err)
{
    for (size_t i = 0; i < job->used_in_count; i++) {
        SL_AUTO_CLEAR(buf) text = sl_buf_upto(TEXT_MAX);
        SL_TRY(sl_file_read(sl, job->used_in[i], _("edit file"), &text, err));
        SL_TRY(sl_mentions_read(sl_buf_view(&text), c->words, take_mention, c, err));
        SL_TRY(end_event(c, err));
        SL_TRY(sl_go_on(sl, err));
    }
    return SL_OK;
}

static sl_rc find_used(struct sl *sl, const struct sl_vault_open *o, const struct sl_restore *job,
                       struct cut *c, struct sl_wanted *from, struct sl_wanted *to,
                       struct sl_err *err)
{
    SL_TRY(read_rolls(sl, o, from, c, err));
    SL_TRY(read_texts(sl, job, c, err));
    take_short_reels(sl, c);
    SL_TRY(choose_all(sl, c, from, to, err));
    SL_TRY(sl_wanted_sound(from, err));
    say_absent(sl, c);
    say_coming(c, to);
    if (to->rolls.count > 0 || to->coming[0] != '\0')
        return SL_OK;
    return sl_fail(err, SL_E_MISSING,
                   _("'%s' does not name any clip in these rolls\n"
                     "  save the video edit as XML or EDL, and give that file to --used-in"),
                   sl_show(job->used_in[0]).text);
}

sl_rc sl_used_in(struct sl *sl, const struct sl_vault_open *o, const struct sl_restore *job,
                 struct sl_wanted *w, struct sl_err *err)
{
    struct sl_wanted used = sl_wanted_none(w->pager);
    struct cut *c = calloc(1, sizeof *c); /* some 40 KiB */

    SL_TRY(sl_have(c, err));
    used.in_folders = w->in_folders || w->rolls.count > 1;
    used.proxies = w->proxies;
    used.renames = w->renames;
    c->names.pager = w->pager;
    c->clips = sl_roster_new(w->pager, sizeof(struct clip));
    c->pending = c->reels = c->absent = c->coming = sl_buf_upto(LIST_MAX);
    sl_rc rc = find_used(sl, o, job, c, w, &used, err);
    sl_paged_clear(&c->names);
    sl_roster_clear(&c->clips);
    sl_buf_clear(&c->pending);
    sl_buf_clear(&c->reels);
    sl_buf_clear(&c->absent);
    sl_buf_clear(&c->coming);
    free(c);
    used.journal = SL_TAKE(w->journal);
    sl_wanted_clear(w);
    *w = used;
    return rc;
}
