/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: what people do to lockers: locker, name, grant, request, answer, acceptance, key
 * taken back, what of it is believed; a keeper added or moved, the right to add entries there. What
 * is believed is written back the same.
 */
#include <stdlib.h>
#include <string.h>

#include "format/control_bodies.h"
#include "format/decision.h"
#include "format/locker_name.h"
#include "format/next_set.h"
#include "fuzz/fuzz.h"

static void must_be(struct sl_view in, struct sl_buf *back, sl_rc written)
{
    if (written != SL_OK || back->len != in.len || memcmp(back->at, in.at, in.len) != 0)
        abort();
    back->len = 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(1u << 20);
    static struct sl_revocation_body revoked;
    struct sl_view in = { data, size };
    struct sl_locker_body locker;
    struct sl_locker_name named;
    struct sl_decision_body decision;
    struct sl_next_set_body next_set;
    struct sl_grant_journal_body grant;
    struct sl_grant_body granted;
    struct sl_request_journal_body request;
    struct sl_answer_journal_body answer;
    struct sl_acceptance_body accepted;
    struct sl_keeper_body keeper;
    struct sl_entry_token_body right;
    struct sl_err err;

    if (sl_locker_body_read(in, &locker, &err) == SL_OK)
        must_be(in, &back, sl_locker_body_write(&locker, &back, &err));
    if (sl_locker_name_read(in, &named, &err) == SL_OK)
        must_be(in, &back, sl_locker_name_write(&named, &back, &err));
    if (sl_grant_journal_body_read(in, &grant, &err) == SL_OK)
        must_be(in, &back, sl_grant_journal_body_write(&grant, &back, &err));
    if (sl_grant_body_read(in, &granted, &err) == SL_OK)
        must_be(in, &back, sl_grant_body_write(&granted, &back, &err));
    if (sl_request_journal_body_read(in, &request, &err) == SL_OK)
        must_be(in, &back, sl_request_journal_body_write(&request, &back, &err));
    if (sl_answer_journal_body_read(in, &answer, &err) == SL_OK)
        must_be(in, &back, sl_answer_journal_body_write(&answer, &back, &err));
    if (sl_acceptance_body_read(in, &accepted, &err) == SL_OK)
        must_be(in, &back, sl_acceptance_body_write(&accepted, &back, &err));
    if (sl_revocation_body_read(in, &revoked, &err) == SL_OK)
        must_be(in, &back, sl_revocation_body_write(&revoked, &back, &err));
    if (sl_trusted_body_read(in, &revoked, &err) == SL_OK)
        must_be(in, &back, sl_trusted_body_write(&revoked, &back, &err));
    if (sl_decision_read(in, &decision, &err) == SL_OK)
        must_be(in, &back, sl_decision_write(&decision, &back, &err));
    if (sl_next_set_read(in, &next_set, &err) == SL_OK)
        must_be(in, &back, sl_next_set_write(&next_set, &back, &err));
    if (sl_keeper_body_read(in, &keeper, &err) == SL_OK)
        must_be(in, &back, sl_keeper_body_write(&keeper, &back, &err));
    if (sl_keeper_moved_body_read(in, &keeper, &err) == SL_OK)
        must_be(in, &back, sl_keeper_moved_body_write(&keeper, &back, &err));
    if (sl_entry_token_body_read(in, &right, &err) == SL_OK)
        must_be(in, &back, sl_entry_token_body_write(&right, &back, &err));
    return 0;
}
