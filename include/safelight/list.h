/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: a listing that also says whether each roll is trusted. Include this file in addition
 * to safelight.h.
 */
#ifndef SAFELIGHT_LIST_H
#define SAFELIGHT_LIST_H

#include <safelight.h>

enum sl_roll_trust {
    SL_ROLL_TRUST_FULL,
    SL_ROLL_TRUST_KEPT, /* trusted, although its author's key is now blocked */
    SL_ROLL_TRUST_UNCONFIRMED,
    SL_ROLL_TRUST_BLOCKED,
};

typedef sl_rc sl_list_each_roll(void *who, const struct sl_list_line *line,
                                enum sl_roll_trust trust, struct sl_err *err);
struct sl_list_job {
    struct sl_home_at at;
    const char *const *what; /* as for sl_list_all() */
    size_t count;
    bool recursive;
    bool proxies; /* as sl_list_proxies() does */
    sl_list_each *each;
    sl_list_each_roll *each_roll; /* gets the rolls; NULL: `each` gets them too */
    void *who;
};
sl_rc sl_list_with_trust(struct sl *sl, const struct sl_list_job *job, struct sl_err *err);

#endif
