/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A card that is not formatted gets a new roll each evening, and the newest has all its clips. A
 * card that is formatted and keeps its name does too, but each of those rolls is needed. Only their
 * files tell the two apart.
 */
#include "select/roll_versions.h"

#include <stdlib.h>
#include <string.h>

#include "journal/later_lockers.h"
#include "journal/missing_parts.h"
#include "select/misread.h"
#include "select/roll_content.h"
#include "select/roll_presence.h"

void sl_roll_versions_clear(struct sl_roll_versions *versions)
{
    free(versions->rolls);
    *versions = (struct sl_roll_versions){ 0 };
}

bool sl_roll_versions_has(const struct sl_roll_versions *versions, size_t roll)
{
    for (size_t i = 0; i < versions->count; i++)
        if (versions->rolls[i] == roll)
            return true;
    return false;
}

/* The journal has a locker's rolls by age, and a replacement locker after the one it replaces. */
sl_rc sl_roll_versions_list(const struct sl_journal *j, const struct sl_roll *first,
                            struct sl_roll_versions *ret, struct sl_err *err)
{
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        void *at = ret->rolls;
        if (roll.locker < 0 || !(sl_journal_same_roll_name(first, &roll) ||
                                 sl_journal_same_roll_in_replacement(j, first, &roll)))
            continue;
        SL_TRY(sl_array_grow(&at, ret->count, &ret->capacity, sizeof *ret->rolls, err));
        ret->rolls = at;
        ret->rolls[ret->count++] = i;
        ret->trusted += !roll.revoked;
        ret->has_whole_roll |= !roll.revoked && roll.complete;
    }
    return sl_journal_io_status(j, err);
}

struct kept_roll {
    struct sl_roll roll;
    struct sl_roll_content content;
};
struct kept_rolls { /* the later rolls that can replace an earlier one */
    struct kept_roll *at;
    size_t count;
};

static sl_rc keep_unless_replaced(struct sl *sl, const struct sl_production *prod,
                                  struct sl_journal *j, const struct sl_roll *roll,
                                  struct kept_rolls *kept, bool *is_replaced, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_content) own = { 0 };
    struct sl_misread misread;

    SL_TRY(sl_misread_assess(sl, prod, j, roll, &misread, err));
    if (misread.is_misread) /* selection_misread.c puts the good roll in its place. */
        return SL_OK;
    SL_TRY(sl_roll_content_read(sl, prod, j, roll, &own, err));
    for (size_t i = 0; i < kept->count && !*is_replaced; i++)
        *is_replaced = sl_roll_content_replaces(&kept->at[i].content, &own) &&
                       !sl_roll_presence_exceeds(j, roll, &kept->at[i].roll);
    if (!*is_replaced && own.is_whole && !sl_missing_parts_are_given_up(j, roll)) {
        kept->at[kept->count++] = (struct kept_roll){ *roll, own };
        own = (struct sl_roll_content){ 0 };
    }
    return SL_OK;
}

sl_rc sl_roll_versions_drop_replaced(struct sl *sl, const struct sl_production *prod,
                                     struct sl_journal *j, struct sl_roll_versions *versions,
                                     struct sl_err *err)
{
    if (versions->trusted < 2)
        return SL_OK;
    struct kept_rolls kept = { .at = calloc(versions->trusted, sizeof *kept.at) };
    sl_rc rc = sl_check_alloc(kept.at, err);

    for (size_t i = versions->trusted; rc == SL_OK && i-- > 0;) {
        const struct sl_roll roll = sl_journal_roll_at(j, versions->rolls[i]);
        bool is_replaced = false;
        rc = keep_unless_replaced(sl, prod, j, &roll, &kept, &is_replaced, err);
        if (!is_replaced)
            continue;
        versions->trusted--;
        memmove(&versions->rolls[i], &versions->rolls[i + 1],
                (--versions->count - i) * sizeof *versions->rolls);
    }
    for (size_t i = 0; i < kept.count; i++)
        sl_roll_content_clear(&kept.at[i].content);
    free(kept.at);
    return rc;
}
