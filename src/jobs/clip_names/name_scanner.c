/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Scans an edit list, XML or project file word by word for possible clip names. The only format
 * that it knows is the line of an edit list that gives the reel:
 *
 *     001  A001C003 V     C        01:00:00:00 01:00:04:00 ...
 *     * FROM CLIP NAME:  A001C003_230101_R1AB.MOV
 */
#include "clip_names/name_scanner.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "text/text.h"

/* This many words at the start of a line are enough to recognise an event of an edit list. */
#define EVENT_LINE_WORDS 5u
/* A frame range or a suffix can add this many words to a stored name. */
#define ADDED_WORDS      2u

struct name_scanner {
    sl_scanned_name_fn *callback;
    void *ctx;
    size_t max_words;
    /* A ring buffer of the latest words. `count` words have been read, and the current name began
     * at word `name_start`. */
    struct word {
        char text[SL_WORD_MAX + 1], written[SL_WORD_MAX + 1];
        unsigned gap; /* SL_GAP_* flags for the separators before this word */
    } words[SL_SCANNED_NAME_WORDS + 1];
    size_t count, name_start;
    char folders[SL_SCANNED_NAME_BYTES], name[SL_SCANNED_NAME_BYTES],
        written[SL_SCANNED_NAME_BYTES];
    /* The first words of the current line, and the number and reels of the edit list's current
     * event. */
    char line[EVENT_LINE_WORDS][SL_WORD_MAX + 1], event[SL_WORD_MAX + 1];
    char reels[2 * SL_WORD_MAX + 8];
    size_t line_word_count;
};

static const struct word *word_at(const struct name_scanner *scanner, size_t number)
{
    return &scanner->words[number % (SL_SCANNED_NAME_WORDS + 1)];
}

/* No length check is needed, because the buffers can hold the largest number of words. */
static char *append_word(char *end, bool first, const char *word)
{
    size_t len = strlen(word);

    if (!first)
        *end++ = ' ';
    memcpy(end, word, len + 1);
    return end + len;
}

/* Joins the words from number `first` to the latest one into the scanner's `name` and `written`. */
static void join_words_from(struct name_scanner *scanner, size_t first)
{
    char *name = scanner->name, *written = scanner->written;

    for (size_t i = first; i < scanner->count; i++) {
        name = append_word(name, i == first, word_at(scanner, i)->text);
        written = append_word(written, i == first, word_at(scanner, i)->written);
    }
}

/* Returns whether the word `first` follows a label such as "CLIP NAME: " or "SOURCE FILE: ". */
static bool follows_name_label(const struct name_scanner *scanner, size_t first)
{
    return (word_at(scanner, first)->gap & SL_GAP_COLON) != 0 && first > 0 &&
           (strcmp(word_at(scanner, first - 1)->text, "name") == 0 ||
            strcmp(word_at(scanner, first - 1)->text, "file") == 0);
}

/* Offers the callback each run of words that ends with the latest word, longest first, until one
 * matches a clip. */
static sl_rc report_names_ending_here(struct name_scanner *scanner, unsigned gap,
                                      struct sl_err *err)
{
    size_t earliest = scanner->count > scanner->max_words ? scanner->count - scanner->max_words : 0;
    bool matched = false;

    for (size_t i = scanner->name_start > earliest ? scanner->name_start : earliest;
         i < scanner->count && !matched; i++) {
        bool ends = (gap & SL_GAP_END) != 0, label = follows_name_label(scanner, i);
        const struct sl_scanned_name scanned = { .name = scanner->name,
                                                 .written = scanner->written,
                                                 .folders = scanner->folders,
                                                 .reels = scanner->reels,
                                                 .is_whole_value =
                                                     ends && (i == scanner->name_start || label),
                                                 .labelled = ends && label,
                                                 .is_markup =
                                                     (word_at(scanner, i)->gap & SL_GAP_TAG) != 0 };
        join_words_from(scanner, i);
        SL_TRY(scanner->callback(scanner->ctx, &scanned, &matched, err));
    }
    return SL_OK;
}

static void append_current_folder(struct name_scanner *scanner)
{
    size_t used = strlen(scanner->folders), len = 0;

    join_words_from(scanner, scanner->name_start);
    len = strlen(scanner->name);
    /* If the path is too long, drop the outer folders, which say least about the clip's card. */
    if (used + len + 2 > sizeof scanner->folders)
        used = 1;
    if (used + len + 2 > sizeof scanner->folders)
        return;
    memcpy(scanner->folders + used, scanner->name, len);
    memcpy(scanner->folders + used + len, "/", 2);
}

/* A slash ends a folder's name. The end of a value, such as a closing quote, ends the whole
 * path. */
static void track_path_components(struct name_scanner *scanner, unsigned gap)
{
    if ((gap & SL_GAP_END) != 0)
        memcpy(scanner->folders, "/", 2);
    else if ((gap & SL_GAP_PATH) != 0 &&
             scanner->count - scanner->name_start <= SL_SCANNED_NAME_WORDS)
        append_current_folder(scanner);
    if ((gap & (SL_GAP_END | SL_GAP_PATH)) != 0)
        scanner->name_start = scanner->count;
}

/* ---- finding reel names in the event lines of an edit decision list (EDL) ---- */

static bool is_number(const char *word)
{
    size_t digits = strspn(word, "0123456789");

    return digits > 0 && word[digits] == '\0';
}

/* The codes are C (cut), D (dissolve), W (wipe) and K (key). */
static bool is_edl_transition_code(const char *word)
{
    return strcmp(word, "c") == 0 || strcmp(word, "d") == 0 ||
           ((word[0] == 'w' || word[0] == 'k') && (word[1] == '\0' || is_number(word + 1)));
}

/* A dissolve has two lines with the same event number. Both reels are kept, because a clip name
 * after them may belong to either. */
static sl_rc report_event_reel(struct name_scanner *scanner, struct sl_err *err)
{
    const char *reel = scanner->line[1];
    bool same = strcmp(scanner->event, scanner->line[0]) == 0, matched = false;
    const struct sl_scanned_name scanned = { .name = reel,
                                             .written = reel,
                                             .folders = "/",
                                             .reels = "/",
                                             .is_whole_value = true,
                                             .labelled = true,
                                             .is_reel = true,
                                             .starts_event = !same };
    size_t used = same ? strlen(scanner->reels) : 0;

    if (used + strlen(reel) + 3 > sizeof scanner->reels)
        used = 0;
    (void)snprintf(scanner->reels + used, sizeof scanner->reels - used, "%s%s/",
                   used > 0 ? "" : "/", reel);
    (void)snprintf(scanner->event, sizeof scanner->event, "%s", scanner->line[0]);
    return scanner->callback(scanner->ctx, &scanned, &matched, err);
}

static sl_rc report_reel_if_edl_event(struct name_scanner *scanner, const char *word, unsigned gap,
                                      struct sl_err *err)
{
    if ((gap & SL_GAP_LINE) != 0)
        scanner->line_word_count = 0;
    if (scanner->line_word_count == EVENT_LINE_WORDS)
        return SL_OK;
    (void)snprintf(scanner->line[scanner->line_word_count++], sizeof scanner->line[0], "%s", word);
    if (scanner->line_word_count < EVENT_LINE_WORDS - 1 || !is_number(scanner->line[0]) ||
        !is_edl_transition_code(word))
        return SL_OK;
    scanner->line_word_count = EVENT_LINE_WORDS;
    return report_event_reel(scanner, err);
}

static sl_rc scan_word_for_clip_names(void *ctx, const char *word, const char *written,
                                      unsigned gap, struct sl_err *err)
{
    struct name_scanner *scanner = ctx;
    struct word *w = &scanner->words[scanner->count % (SL_SCANNED_NAME_WORDS + 1)];

    if (scanner->count > 0)
        SL_TRY(report_names_ending_here(scanner, gap, err));
    track_path_components(scanner, gap);
    SL_TRY(report_reel_if_edl_event(scanner, word, gap, err));
    (void)snprintf(w->text, sizeof w->text, "%s", word);
    (void)snprintf(w->written, sizeof w->written, "%s", written);
    w->gap = gap;
    scanner->count++;
    return SL_OK;
}

sl_rc sl_name_scanner_find_clip_names(struct sl_view file, size_t max_words,
                                      sl_scanned_name_fn *callback, void *ctx, struct sl_err *err)
{
    /* The scanner takes about 20 KiB, so it is not put on the stack. */
    struct name_scanner *scanner = calloc(1, sizeof *scanner);

    SL_TRY(sl_check_alloc(scanner, err));
    scanner->callback = callback;
    scanner->ctx = ctx;
    max_words += ADDED_WORDS;
    scanner->max_words = max_words < SL_SCANNED_NAME_WORDS ? max_words : SL_SCANNED_NAME_WORDS;
    sl_rc rc = sl_text_for_each_word(file, scan_word_for_clip_names, scanner, err);
    free(scanner);
    return rc;
}
