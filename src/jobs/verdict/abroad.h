/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether the whole film is abroad, so that the disks here may be destroyed. As for "safe
 * to format", the caller fills one struct with facts, and one function decides, without I/O, clock
 * or state. The numbered conditions are in docs/reference/parcels.md.
 */
#pragma once

#include <safelight/abroad.h>

struct sl_wrap_roll_facts {
    bool is_card;
    bool is_finished;
    bool is_trusted;
    bool is_given_up; /* by a decision about this very roll; an equal name is no reason */
    bool has_code;    /* the receiver has reported it */
};

enum sl_wrap_state sl_verdict_classify_roll_abroad(const struct sl_wrap_roll_facts *roll);
/* Adds a roll to `cards` and `arrived`, if it counts. */
void sl_verdict_count_roll_abroad(const struct sl_wrap_roll_facts *roll,
                                  struct sl_wrap_count *count);

struct sl_wrap_facts {
    bool is_message_whole;
    int64_t message_age; /* in seconds; negative if it seems to come from the future */
    unsigned spare;
    bool lacks_key;
    uint32_t read_abroad;    /* the keepers that the message counts */
    uint32_t compared_disks; /* the disks here whose entries were read */
    bool reads_journal;
    bool may_hide_roll; /* part of the journal is missing, unreadable or of a newer version */
    const struct sl_wrap_roll_facts *rolls;
    size_t roll_count;
};

enum sl_wrap_answer sl_verdict_decide_abroad(const struct sl_wrap_facts *f);

/* A clock that is further ahead than this is wrong, and not only in another time zone. */
#define SL_WRAP_CLOCK_ERROR_MAX (INT64_C(24) * 60 * 60)
