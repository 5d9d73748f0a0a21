/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rolls that the receiver's messages are compared with, and what those say about each.
 */
#pragma once

#include "packing/record.h"
#include "packing/source.h"

struct sl_compared_roll {
    struct sl_id id; /* zeros if this key cannot read it */
    char number[SL_ROLL_NUMBER_TEXT];
    char name[SL_ROLL_NAME_TEXT];    /* "" if this key cannot read it */
    char code[SL_ARRIVAL_CODE_TEXT]; /* never to be shown (ARRIVAL-2) */
    unsigned set;                    /* 0: unknown */
    bool is_away;                    /* no keeper that answers knows it */
    bool has_report;                 /* one stands for its set */
    size_t earlier_twins;            /* finished rolls with the same id, which need a code each */
    struct sl_wrap_roll_facts facts;
};

struct sl_compared_rolls {
    struct sl_compared_roll *at;
    size_t count, capacity;
    bool may_hide_roll; /* part of the journal is missing */
    bool lacks_newest_set;
};
void sl_compared_rolls_clear(struct sl_compared_rolls *rolls);

/* Lists the rolls of a write-only key's packing lists. The caller of these clears *ret, even after
 * a failure. */
sl_rc sl_compared_rolls_of_lists(const struct sl_source *lists, struct sl_compared_rolls *ret,
                                 struct sl_err *err);
/* Lists the journal's rolls. With `recall`, it adds those that the key folder has seen on disks
 * that are now away, and those in its spool. `j` is NULL if no keeper answers. */
sl_rc sl_compared_rolls_of_journal(const struct sl_production *prod, const struct sl_journal *j,
                                   bool recall, struct sl_compared_rolls *ret, struct sl_err *err);

/* Marks each roll in the record as arrived or not, by its standing messages. A message was just
 * entered into `entered_slots`, and replaces what the user had typed. Adds to *withdrawn. */
sl_rc sl_compared_rolls_update_record(const struct sl_compared_rolls *rolls, uint32_t entered_slots,
                                      struct sl_parcel_record *record, uint64_t *withdrawn,
                                      struct sl_err *err);
/* Then completes each roll's facts, and counts the cards. `now` is in seconds. */
struct sl_wrap_count sl_compared_rolls_count(struct sl_compared_rolls *rolls,
                                             const struct sl_parcel_record *record, int64_t now);
