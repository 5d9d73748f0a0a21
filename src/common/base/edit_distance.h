/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Edit distance between two words, for recognising typing mistakes.
 */
#pragma once

#define SL_EDIT_DISTANCE_WORD_MAX 64u /* maximum length of a word that is compared */

/* Returns the number of deletions, insertions, substitutions and adjacent transpositions between
 * the words. If either is longer than SL_EDIT_DISTANCE_WORD_MAX bytes, returns the length of the
 * longer one. */
unsigned sl_edit_distance(const char *typed, const char *name);
