/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Scans an edit list, XML or project file word by word for possible clip names. The only format
 * that it knows is the line of an edit list that gives the reel:
 *
 *     001  A001C003 V     C        01:00:00:00 01:00:04:00 ...
 *     * FROM CLIP NAME:  A001C003_230101_R1AB.MOV
 */
#include "select/name_scanner.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "text/text.h"

#define LINE_WORDS  5u /* of an event, until it is known for one */
#define ADDED_WORDS 2u /* that a frame range or a suffix adds to a stored name */

struct reading {
    sl_mention_each *each;
    void *who;
    size_t most;
    /* The last words, by their number; and where the name began that they may be of. */
    struct word {
        char text[SL_WORD_MAX + 1], written[SL_WORD_MAX + 1];
        unsigned gap; /* before it */
    } words[SL_MENTION_WORDS + 1];
    size_t count, since;
    char place[SL_MENTION_BYTES], name[SL_MENTION_BYTES], written[SL_MENTION_BYTES];
    /* The event at hand. */
    char line[LINE_WORDS][SL_WORD_MAX + 1], event[SL_WORD_MAX + 1];
    char reels[2 * SL_WORD_MAX + 8];
    size_t on_line;
};

static const struct word *word_at(const struct reading *r, size_t number)
{
    return &r->words[number % (SL_MENTION_WORDS + 1)];
}

/* One word more; there is room for all. */
static char *append(char *end, bool first, const char *word)
{
    size_t len = strlen(word);

    if (!first)
        *end++ = ' ';
    memcpy(end, word, len + 1);
    return end + len;
}

/* Words `first` and on, as one name. */
static void join(struct reading *r, size_t first)
{
    char *name = r->name, *written = r->written;

    for (size_t i = first; i < r->count; i++) {
        name = append(name, i == first, word_at(r, i)->text);
        written = append(written, i == first, word_at(r, i)->written);
    }
}

/* "CLIP NAME: ", "SOURCE FILE: " */
static bool has_label(const struct reading *r, size_t first)
{
    return (word_at(r, first)->gap & SL_GAP_COLON) != 0 && first > 0 &&
           (strcmp(word_at(r, first - 1)->text, "name") == 0 ||
            strcmp(word_at(r, first - 1)->text, "file") == 0);
}

/* The last word has ended: which names may end with it? The longest is asked first. */
static sl_rc end_names(struct reading *r, unsigned gap, struct sl_err *err)
{
    size_t least = r->count > r->most ? r->count - r->most : 0;
    bool taken = false;

    for (size_t i = r->since > least ? r->since : least; i < r->count && !taken; i++) {
        bool ends = (gap & SL_GAP_END) != 0, label = has_label(r, i);
        const struct sl_mention m = { .name = r->name,
                                      .written = r->written,
                                      .place = r->place,
                                      .reels = r->reels,
                                      .whole = ends && (i == r->since || label),
                                      .labelled = ends && label,
                                      .markup = (word_at(r, i)->gap & SL_GAP_TAG) != 0 };
        join(r, i);
        SL_TRY(r->each(r->who, &m, &taken, err));
    }
    return SL_OK;
}

static void enter_folder(struct reading *r)
{
    size_t used = strlen(r->place), len = 0;

    join(r, r->since);
    len = strlen(r->name);
    if (used + len + 2 > sizeof r->place) /* what is far above tells least */
        used = 1;
    if (used + len + 2 > sizeof r->place)
        return;
    memcpy(r->place + used, r->name, len);
    memcpy(r->place + used + len, "/", 2);
}

/* A folder's name ends at a slash, a path with its value. */
static void follow_path(struct reading *r, unsigned gap)
{
    if ((gap & SL_GAP_END) != 0)
        memcpy(r->place, "/", 2);
    else if ((gap & SL_GAP_PATH) != 0 && r->count - r->since <= SL_MENTION_WORDS)
        enter_folder(r);
    if ((gap & (SL_GAP_END | SL_GAP_PATH)) != 0)
        r->since = r->count;
}

/* ---- the line of an event ---- */

static bool is_number(const char *word)
{
    size_t digits = strspn(word, "0123456789");

    return digits > 0 && word[digits] == '\0';
}

/* Cut, dissolve, wipe, key. */
static bool is_transition(const char *word)
{
    return strcmp(word, "c") == 0 || strcmp(word, "d") == 0 ||
           ((word[0] == 'w' || word[0] == 'k') && (word[1] == '\0' || is_number(word + 1)));
}

/* A dissolve has two lines, of one number: what is named behind them is of either reel. */
static sl_rc take_event(struct reading *r, struct sl_err *err)
{
    const char *reel = r->line[1];
    bool same = strcmp(r->event, r->line[0]) == 0, taken = false;
    const struct sl_mention m = { .name = reel,
                                  .written = reel,
                                  .place = "/",
                                  .reels = "/",
                                  .whole = true,
                                  .labelled = true,
                                  .reel = true,
                                  .event = !same };
    size_t used = same ? strlen(r->reels) : 0;

    if (used + strlen(reel) + 3 > sizeof r->reels)
        used = 0;
    (void)snprintf(r->reels + used, sizeof r->reels - used, "%s%s/", used > 0 ? "" : "/", reel);
    (void)snprintf(r->event, sizeof r->event, "%s", r->line[0]);
    return r->each(r->who, &m, &taken, err);
}

static sl_rc follow_line(struct reading *r, const char *word, unsigned gap, struct sl_err *err)
{
    if ((gap & SL_GAP_LINE) != 0)
        r->on_line = 0;
    if (r->on_line == LINE_WORDS)
        return SL_OK;
    (void)snprintf(r->line[r->on_line++], sizeof r->line[0], "%s", word);
    if (r->on_line < LINE_WORDS - 1 || !is_number(r->line[0]) || !is_transition(word))
        return SL_OK;
    r->on_line = LINE_WORDS;
    return take_event(r, err);
}

static sl_rc take_word(void *who, const char *word, const char *written, unsigned gap,
                       struct sl_err *err)
{
    struct reading *r = who;
    struct word *w = &r->words[r->count % (SL_MENTION_WORDS + 1)];

    if (r->count > 0)
        SL_TRY(end_names(r, gap, err));
    follow_path(r, gap);
    SL_TRY(follow_line(r, word, gap, err));
    (void)snprintf(w->text, sizeof w->text, "%s", word);
    (void)snprintf(w->written, sizeof w->written, "%s", written);
    w->gap = gap;
    r->count++;
    return SL_OK;
}

sl_rc sl_mentions_read(struct sl_view file, size_t most, sl_mention_each *each, void *who,
                       struct sl_err *err)
{
    struct reading *r = calloc(1, sizeof *r); /* some 20 KiB */

    SL_TRY(sl_have(r, err));
    r->each = each;
    r->who = who;
    most += ADDED_WORDS;
    r->most = most < SL_MENTION_WORDS ? most : SL_MENTION_WORDS;
    sl_rc rc = sl_text_words(file, take_word, r, err);
    free(r);
    return rc;
}
