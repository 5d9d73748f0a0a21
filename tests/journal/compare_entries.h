/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What entries of a journal say, wherever it keeps that; and whether two journals agree on one.
 */
#pragma once

#include "check.h"
#include "journal/entry_copies.h"
#include "journal/internal.h"

static inline struct entry_link said_link(const struct sl_journal *j,
                                          const struct sl_journal_entry *e)
{
    struct entry_link link = { 0 };

    CHECK_EQ(sl_journal_entry_hash_chain_link(j, e, &link, NULL), SL_OK);
    return link;
}

static inline struct sl_part_fields said_part(const struct sl_journal *j,
                                              const struct sl_journal_entry *e)
{
    struct sl_part_fields says = { .body.roll_name = "" };

    CHECK_EQ(sl_journal_part_fields(j, e, &says, NULL), SL_OK);
    return says;
}

static inline bool said_same_body(struct sl_part_body a, struct sl_part_body b)
{
    return sl_id_equal(&a.roll, &b.roll) && strcmp(a.roll_name, b.roll_name) == 0 &&
           memcmp(a.previous_part, b.previous_part, sizeof a.previous_part) == 0 &&
           a.number == b.number && a.files == b.files && a.bytes == b.bytes && a.last == b.last;
}

/* Everything that somebody could notice of an entry, but who holds it. */
static inline bool said_alike(const struct sl_journal *j, const struct sl_journal_entry *a,
                              const struct sl_journal *k, const struct sl_journal_entry *b)
{
    const struct entry_link x = said_link(j, a), y = said_link(k, b);

    if (a->kind != b->kind || a->claimed_time != b->claimed_time || a->has_body != b->has_body ||
        a->malformed != b->malformed || a->is_setup != b->is_setup || a->trust != b->trust ||
        a->readable != b->readable || a->locker != b->locker ||
        memcmp(x.hash, y.hash, sizeof x.hash) != 0 ||
        memcmp(x.previous, y.previous, sizeof x.previous) != 0)
        return false;
    if (a->kind == SL_ENTRY_PART)
        return a->pack_count == b->pack_count &&
               said_part(j, a).first_pack == said_part(k, b).first_pack &&
               said_same_body(said_part(j, a).body, said_part(k, b).body);
    const struct sl_entry_fields one = sl_journal_entry_row(j, a).other,
                                 other = sl_journal_entry_row(k, b).other;
    return one.trustee == other.trustee &&
           memcmp(one.subject_key, other.subject_key, sizeof one.subject_key) == 0 &&
           memcmp(one.subject_hash, other.subject_hash, sizeof one.subject_hash) == 0;
}

static inline bool said_held_alike(const struct sl_journal_entry *a,
                                   const struct sl_journal_entry *b)
{
    return a->held_by == b->held_by && a->altered_by == b->altered_by && a->behind == b->behind;
}
