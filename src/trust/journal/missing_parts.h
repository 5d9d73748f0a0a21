/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the rolls that lack a part, as opposed to those whose offload was only interrupted.
 */
#pragma once

#include "journal/load.h"

/* For a roll that lacks a part before its newest one. Replaces its `last_part_hash`. */
sl_rc sl_missing_parts_mark_gap(const struct sl_journal *j, struct sl_roll *roll,
                                struct sl_err *err);
/* Sets `lacks_parts` of the rolls whose newest parts are missing. It needs the verdicts' index. */
sl_rc sl_missing_parts_mark_lost_ends(struct sl_journal *j, struct sl_err *err);

/* Returns whether the user has given the roll up with `repair --lost` (REPAIR-12). */
bool sl_missing_parts_are_given_up(const struct sl_journal *j, const struct sl_roll *roll);
/* Returns whether that covers stored data too, and not only the end of an unfinished roll. */
bool sl_missing_parts_is_damage_accepted(const struct sl_journal *j, const struct sl_roll *roll);
/* The caller of these two saves j->findings. `is_damaged` matters only for an unfinished roll. */
sl_rc sl_missing_parts_give_up(const struct sl_journal *j, const struct sl_roll *roll,
                               bool is_damaged, struct sl_err *err);
sl_rc sl_missing_parts_stop_accepting_damage(const struct sl_journal *j, const struct sl_roll *roll,
                                             struct sl_err *err);

/* Without the locker's key, a roll's end is its verdict, so the roll itself may be whole. */
bool sl_missing_parts_lacks_only_end(const struct sl_roll *roll);
/* Returns whether the roll is readable, and its offload was only interrupted. */
bool sl_missing_parts_is_unfinished(const struct sl_roll *roll);

/* Steps backwards through the rolls that may have replaced `roll`: those of its name, in its locker
 * or a replacement, that are trusted, complete, not misread, not given up and not older. Begin with
 * j->roll_count in at->index. Returns false at the end. */
bool sl_missing_parts_previous_whole_namesake(const struct sl_journal *j,
                                              const struct sl_roll *roll, struct sl_roll *at);
bool sl_missing_parts_has_whole_namesake(const struct sl_journal *j, const struct sl_roll *roll);

/* Returns whether a verdict shows that a roll may have lost all its parts. Nothing then shows the
 * roll's locker. A loss that the user has given up does not count. */
bool sl_missing_parts_may_hide_roll(const struct sl_journal *j);
