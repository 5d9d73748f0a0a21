/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shared by the two ways to offload several cards: a queue that is named in advance (offload.c),
 * and a guided evening, in which the user names one card after another (offload_evening.c).
 */
#pragma once

#include "api/siblings.h"
#include "production/production.h"

/* The local state of the rolls, which is kept until the user has the verdicts. */
struct sl_offload_cleanup {
    struct sl_production prod;
    struct sl_state_slot **states;      /* one for each card; NULL if the card was not safe */
    struct sl_proxy_roll **proxy_rolls; /* one for each card; NULL if the card has no proxy clips */
    size_t count;
    /* The user stopped the queue before every card was safe, and will probably repeat the
     * command. */
    bool cancelled;
};

/* ---- offload.c ---- */

/* Fails if the disks in `late`, which the journal was read without, change what is known about the
 * key, the locker or the set. */
sl_rc sl_offload_refuse_late_news(const struct sl_offload_args *args, uint32_t late,
                                  struct sl_err *err);
/* Sets the members of *ret that describe the locker. `locker_problem` points into `prod`. */
sl_rc sl_offload_choose_locker(struct sl *sl, struct sl_production *prod, const char *name,
                               struct sl_offload_args *ret, struct sl_err *err);
bool sl_offload_is_in_user_directory(struct sl *sl, const struct sl_offload *job, const char *card);
sl_rc sl_offload_start_proxy_roll(const struct sl_offload *job, struct sl_offload_args *args,
                                  const struct sl_queued *card, size_t index,
                                  struct sl_proxy_roll **ret, struct sl_err *err);
void sl_offload_report_rotation(struct sl *sl, const struct sl_offload *job,
                                struct sl_production *prod, const struct sl_verdict *verdict,
                                const struct sl_err *outcome);
bool sl_offload_was_card_copied(const struct sl_card_result *result);
void sl_offload_complete_proxy_rolls(const struct sl_offload *job,
                                     struct sl_proxy_roll **proxy_rolls,
                                     const struct sl_card_result *results, size_t count);
sl_rc sl_offload_fail_with_worst_result(const struct sl_card_result *results, size_t count,
                                        struct sl_err *err);

/* ---- offload_evening.c ---- */

struct sl_offload_evening {
    struct sl *sl;
    const struct sl_offload *job;
    const struct sl_offload_args *args; /* for the first card */
    struct sl_offload_cleanup *pending; /* for SL_UNPLUG_CARDS_MAX cards */
    sl_queue_each *callback;
    void *ctx;
};
/* Offloads `first`, and the cards that the user adds. Returns SL_OK if every card's result was
 * reported and remains valid. *worst then has the result of the whole evening. */
sl_rc sl_offload_run_evening(const struct sl_offload_evening *setup, const struct sl_queued *first,
                             struct sl_err *worst, struct sl_err *err);
