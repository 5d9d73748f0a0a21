/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether the whole film is abroad, so that the disks here may be destroyed. As for "safe
 * to format", the caller fills one struct with facts, and one function decides, without I/O, clock
 * or state. The numbered conditions are in docs/reference/parcels.md.
 */
#pragma once

#include <safelight/abroad.h>

struct sl_wrap_report_facts { /* what the standing report of a roll's set says (WRAP-2) */
    bool has_code;
    unsigned spare;
    bool lacks_key;
    bool is_doubted; /* a newer report on that set was refused */
    int64_t age;     /* in seconds; negative if it seems to come from the future */
};

/* Returns the first condition that the report fails for its roll, or SL_WRAP_ALL_ABROAD. */
enum sl_wrap_answer sl_verdict_judge_report(const struct sl_wrap_report_facts *report);

struct sl_wrap_roll_facts {
    bool is_card;
    bool is_finished;
    bool is_trusted;
    bool is_given_up; /* by a decision about this very roll; an equal name is no reason */
    bool is_in_spool; /* no disk here knows it */
    bool has_code;    /* in any message that stands, or typed */
    struct sl_wrap_report_facts report;
};

enum sl_wrap_state sl_verdict_classify_roll_abroad(const struct sl_wrap_roll_facts *roll);
/* Adds a roll to `cards`, `arrived` and `spare`, if it counts. */
void sl_verdict_count_roll_abroad(const struct sl_wrap_roll_facts *roll,
                                  struct sl_wrap_count *count);

struct sl_wrap_facts {
    bool is_message_whole;
    bool is_report;       /* the message that was entered is about keepers, and not about parcels */
    uint32_t read_abroad; /* the keepers that the standing reports count */
    uint32_t compared_disks; /* the disks here whose entries were read */
    bool reads_journal;
    bool may_hide_roll; /* part of the journal is missing, unreadable or of a newer version */
    bool has_kit_spool;
    bool lacks_recovery_record;
    const struct sl_wrap_roll_facts *rolls;
    size_t roll_count;
};

enum sl_wrap_answer sl_verdict_decide_abroad(const struct sl_wrap_facts *f);

/* A clock that is further ahead than this is wrong, and not only in another time zone. */
#define SL_WRAP_CLOCK_ERROR_MAX (INT64_C(24) * 60 * 60)
