/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores motions and votes as they are read from the journal, verifies the votes against a quorum,
 * and counts them.
 */
#include "journal/ballots.h"

#include <string.h>

#include "base/own.h"

struct sl_ballots sl_ballots_new(struct sl_pager *pager)
{
    const struct sl_table empty = sl_table_new(pager, sizeof(struct sl_ballot));

    return (struct sl_ballots){ empty, empty, empty, { .pager = pager } };
}

void sl_ballots_clear(struct sl_ballots *b)
{
    sl_table_clear(&b->texts);
    sl_table_clear(&b->votes);
    sl_table_clear(&b->pending_admin);
    sl_paged_clear(&b->bodies);
}

sl_rc sl_ballots_add(struct sl_ballots *b, struct sl_table *to, struct sl_ballot row,
                     struct sl_view body, struct sl_err *err)
{
    row.body_offset = b->bodies.len;
    row.body_bytes = (uint32_t)body.len;
    SL_TRY(sl_paged_append(&b->bodies, body.at, body.len, err));
    return sl_table_add(to, &row, err);
}

struct sl_ballot sl_ballots_row_at(const struct sl_table *t, size_t row)
{
    struct sl_ballot b;

    sl_table_get(t, row, &b);
    return b;
}

sl_rc sl_ballots_read_body(const struct sl_ballots *b, const struct sl_ballot *row,
                           struct sl_buf *ret, struct sl_err *err)
{
    return sl_paged_copy_to_buf(&b->bodies, row->body_offset, row->body_bytes, ret, err);
}

/* ---- sorting by hash, so that the order of reading has no effect (AUTH-3) ---- */

static int compare_by_hashes(const void *a, const void *b, void *unused)
{
    const struct sl_ballot *x = a, *y = b;
    int cmp = memcmp(x->motion, y->motion, sizeof x->motion);

    (void)unused;
    if (cmp == 0)
        cmp = memcmp(x->cited, y->cited, sizeof x->cited);
    return cmp != 0 ? cmp : memcmp(x->entry, y->entry, sizeof x->entry);
}

sl_rc sl_ballots_prepare_tally(struct sl_ballots *b, struct sl_err *err)
{
    for (size_t i = 0; i < b->votes.count; i++) {
        struct sl_ballot row = sl_ballots_row_at(&b->votes, i);
        row.verified = 0;
        sl_table_set(&b->votes, i, &row);
    }
    SL_TRY(sl_table_sort(&b->texts, compare_by_hashes, NULL, err));
    return sl_table_sort(&b->votes, compare_by_hashes, NULL, err);
}

size_t sl_ballots_seek_motion(const struct sl_table *t, const uint8_t motion[SL_SHA256_BYTES])
{
    struct sl_ballot key = { 0 };

    memcpy(key.motion, motion, sizeof key.motion);
    return sl_table_lower_bound(t, &key, compare_by_hashes, NULL);
}

static size_t seek_first_vote(const struct sl_ballots *b, const struct sl_tally *t)
{
    struct sl_ballot key = { 0 };

    memcpy(key.motion, t->motion, sizeof key.motion);
    memcpy(key.cited, t->cited, sizeof key.cited);
    return sl_table_lower_bound(&b->votes, &key, compare_by_hashes, NULL);
}

/* Reads vote number `row` into *ret. Returns false if there is no such vote, or if it is on another
 * subject than the tally. */
static bool get_vote_of_tally(const struct sl_ballots *b, size_t row, const struct sl_tally *t,
                              struct sl_ballot *ret)
{
    if (row >= b->votes.count)
        return false;
    *ret = sl_ballots_row_at(&b->votes, row);
    return memcmp(ret->motion, t->motion, sizeof t->motion) == 0 &&
           memcmp(ret->cited, t->cited, sizeof t->cited) == 0;
}

sl_rc sl_ballots_read_motion(const struct sl_ballots *b, const uint8_t motion[SL_SHA256_BYTES],
                             struct sl_motion_text *ret, bool *found, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);
    const size_t at = sl_ballots_seek_motion(&b->texts, motion);
    struct sl_ballot row = { 0 };

    if (at < b->texts.count)
        row = sl_ballots_row_at(&b->texts, at);
    *found = at < b->texts.count && memcmp(row.motion, motion, sizeof row.motion) == 0;
    if (!*found)
        return sl_pager_status(b->bodies.pager, err);
    SL_TRY(sl_ballots_read_body(b, &row, &text, err));
    return sl_motion_text_read(sl_buf_view(&text), ret, err);
}

/* ---- verifying votes ---- */

static sl_rc read_vote(const struct sl_ballots *b, const struct sl_ballot *row,
                       const uint8_t production[SL_PRODUCTION_BYTES], struct sl_vote *ret,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_VOTE_BYTES_MAX);

    SL_TRY(sl_ballots_read_body(b, row, &body, err));
    return sl_vote_read(sl_buf_view(&body), production, ret, err);
}

static sl_rc verify_vote(const struct sl_ballots *b, const struct sl_ballot *row,
                         const struct sl_quorum *q, bool *ret, struct sl_err *err)
{
    struct sl_vote vote;

    *ret = false;
    if (row->epoch != q->epoch)
        return SL_OK;
    SL_TRY(read_vote(b, row, q->production, &vote, err));
    *ret = sl_vote_verify(q, &vote, NULL) == SL_OK;
    return SL_OK;
}

sl_rc sl_ballots_verify_votes(struct sl_ballots *b, const struct sl_quorum *q, size_t quorum_index,
                              struct sl_err *err)
{
    for (size_t i = 0; i < b->votes.count; i++) {
        struct sl_ballot row = sl_ballots_row_at(&b->votes, i);
        bool valid = false;
        SL_TRY(verify_vote(b, &row, q, &valid, err));
        if (!valid)
            continue;
        row.verified |= 1u << quorum_index;
        sl_table_set(&b->votes, i, &row);
    }
    return sl_pager_status(b->bodies.pager, err);
}

sl_rc sl_ballots_find_acceptances(const struct sl_ballots *b, const struct sl_tally *t,
                                  const struct sl_quorum *block, uint32_t *ret, struct sl_err *err)
{
    struct sl_ballot row;
    uint32_t accepted = 0;

    for (size_t i = seek_first_vote(b, t); get_vote_of_tally(b, i, t, &row); i++) {
        bool valid = false;
        SL_TRY(verify_vote(b, &row, block, &valid, err));
        accepted |= valid ? 1u << row.trustee : 0;
    }
    *ret = accepted;
    return sl_pager_status(b->bodies.pager, err);
}

/* ---- counting votes ---- */

static struct sl_tally empty_tally(const uint8_t motion[SL_SHA256_BYTES],
                                   const uint8_t cited[SL_SHA256_BYTES])
{
    struct sl_tally t = { .for_block = memcmp(motion, cited, SL_SHA256_BYTES) != 0 };

    memcpy(t.motion, motion, sizeof t.motion);
    memcpy(t.cited, cited, sizeof t.cited);
    return t;
}

/* Adds the verified votes from row *next onwards to the tally, and moves *next past all votes on
 * the tally's subject. Returns false if none of them is verified. */
static bool count_verified_votes(const struct sl_ballots *b, size_t *next, struct sl_tally *t)
{
    struct sl_ballot row;
    bool any = false;

    for (; get_vote_of_tally(b, *next, t, &row); ++*next) {
        for (uint32_t left = row.verified; left != 0; left &= left - 1)
            t->voters[__builtin_ctz(left)] |= 1u << row.trustee;
        t->row = row.verified != 0 ? *next : t->row;
        any |= row.verified != 0;
    }
    return any;
}

bool sl_ballots_next_tally(const struct sl_ballots *b, size_t *row, struct sl_tally *ret)
{
    while (*row < b->votes.count && sl_pager_status(b->bodies.pager, NULL) == SL_OK) {
        const struct sl_ballot first = sl_ballots_row_at(&b->votes, *row);
        *ret = empty_tally(first.motion, first.cited);
        if (count_verified_votes(b, row, ret))
            return true;
    }
    return false;
}

struct sl_tally sl_ballots_tally_votes(const struct sl_ballots *b,
                                       const uint8_t motion[SL_SHA256_BYTES],
                                       const uint8_t cited[SL_SHA256_BYTES])
{
    struct sl_tally t = empty_tally(motion, cited);
    size_t row = seek_first_vote(b, &t);

    (void)count_verified_votes(b, &row, &t);
    return t;
}

sl_rc sl_ballots_read_voted_quorum(const struct sl_ballots *b, const struct sl_tally *t,
                                   const uint8_t production[SL_PRODUCTION_BYTES],
                                   struct sl_quorum *ret, struct sl_err *err)
{
    const struct sl_ballot row = sl_ballots_row_at(&b->votes, t->row);
    struct sl_vote vote;

    SL_TRY(read_vote(b, &row, production, &vote, err));
    *ret = vote.block;
    return SL_OK;
}
