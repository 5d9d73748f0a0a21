/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds the verdict: the last line of a run, and perhaps the only one that the user reads. It
 * begins with exactly "safe to format" or "do not format", and covers all cards together. If the
 * sources were the user's own folders and not cards, "kept" replaces "safe to format". Only a
 * guided offload whose steps are incomplete puts "copied, not proved" before "do not format".
 */
#pragma once

#include <safelight.h>
#include <stdbool.h>

#define SL_VERDICT_LINE_NAMES 320u /* bytes; names that do not fit are only counted */

struct sl_verdict_line_names {
    char text[SL_VERDICT_LINE_NAMES];
    unsigned count, omitted; /* all names, and those of them that did not fit */
};
struct sl_verdict_line {                      /* initialise with { 0 } */
    struct sl_verdict_line_names all, unsafe; /* both cards and kept folders */
    struct sl_verdict_line_names cards, kept, uncleared;
    unsigned declared_disks;
    struct sl_unplugged unplugged;
};
enum sl_verdict_line_result {
    SL_VERDICT_LINE_UNSAFE,
    SL_VERDICT_LINE_SAFE_IF,
    SL_VERDICT_LINE_SAFE
};
struct sl_verdict_line_text {
    enum sl_verdict_line_result result;
    char text[3 * SL_VERDICT_LINE_NAMES];
};

/* Adds a card under a name that the user knows, such as its roll. */
void sl_verdict_line_add_card(struct sl_verdict_line *line, const char *name, bool safe);
/* Adds a folder that is not a card. The verdict never tells the user to format its disk. */
void sl_verdict_line_add_folder(struct sl_verdict_line *line, const char *name, bool safe);
/* Records that a source is safe only if `declared_disks` disks are what the user declared them to
 * be. The verdict states this condition. */
void sl_verdict_line_record_declared_disks(struct sl_verdict_line *line, unsigned declared_disks);
/* Records all conditions of a source: the disks that the user declared, and what the user had to
 * unplug in a guided offload. */
void sl_verdict_line_add_conditions(struct sl_verdict_line *line, unsigned declared_disks,
                                    const struct sl_unplugged *unplugged);

/* Records that this card should have been overwritten but was not, so footage can still be
 * recovered from it. */
void sl_verdict_line_add_uncleared_card(struct sl_verdict_line *line, const char *name);

/* Returns the verdict. It is "safe" only if `succeeded` is set, at least one source was added, and
 * all are safe. */
struct sl_verdict_line_text sl_verdict_line_build_text(const struct sl_verdict_line *line,
                                                       bool succeeded);

/* Returns whether `text` contains "safe to format", in English or in the user's language. */
bool sl_verdict_line_has_safe_to_format(const char *text);
