/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What orders.c, administrators.c, trustees.c and motions.c share, and what the rest of the journal
 * asks of them while it is loaded. Other modules use orders.h and motions.h.
 */
#pragma once

#include "journal/ballots.h"
#include "journal/orders.h"

struct authority {
    struct sl_ballots ballots;
    size_t ballots_counted; /* texts and approvals, when the chain was built */
    struct sl_orders orders;
    struct sl_table trustees;               /* sl_named_trustee, sorted by key */
    uint8_t (*heard)[SL_SIGN_PUBLIC_BYTES]; /* keys whose entries were read as a maker's */
    size_t heard_count, heard_room;
    /* No failure before all is read: a quorum that seems to be in force may have been replaced. */
    bool too_many_quorums, too_many_makers;
};
void sl_authority_clear(struct authority *a);

/* orders.c: judge who is maker and who is trustee, by what was read so far. */
sl_rc sl_journal_hear_orders(struct sl_journal *j, struct sl_err *err);
/* Once all is read and sessions are judged. SL_E_BROKEN: a table has overflowed (AUTH-5). */
sl_rc sl_journal_end_orders(struct sl_journal *j, struct sl_err *err);
/* The quorums of the chain, as bits, of which enough trustees are among `yes`. */
uint32_t sl_authority_passed_by(const struct sl_orders *o, const uint32_t yes[SL_QUORUMS_MAX]);

/* administrators.c: fill the makers and `now` from the chain. Then read the entries of makers who
 * are new there; *more: there were some. */
sl_rc sl_authority_appoint(struct sl_journal *j, struct sl_err *err);
sl_rc sl_authority_hear_makers(struct sl_journal *j, bool *more, struct sl_err *err);
/* The number of a key among the makers; SL_MAKERS_MAX: it has none. */
size_t sl_authority_maker(const struct sl_orders *o, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Whether the key has had such a number while this journal was read. */
bool sl_journal_may_be_maker(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Whether that key is or was a maker's; *alias is their name. */
bool sl_journal_is_maker(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                         char alias[SL_ALIAS_MAX + 1]);

/* trustees.c: fill `trustees`. */
sl_rc sl_authority_name_trustees(struct sl_journal *j, struct sl_err *err);
/* Whether these approvals have passed a motion for new trustees, and what has become of it. */
bool sl_authority_elects(const struct sl_orders *o, const struct sl_quorum_order *is,
                         const uint32_t yes[SL_QUORUMS_MAX], enum sl_trustee_standing *ret);
/* sl_journal_named_trustee(), with the founding's trustees, whose `motion` is zero. */
bool sl_journal_trustee(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                        struct sl_named_trustee *ret);

/* motions.c: whether approvals that matter cite a text that was not read. Any entry may have it. */
bool sl_journal_lacks_motion(const struct sl_journal *j);
/* Sessions that together hold every verified approval and its motion's text. */
void sl_journal_each_ballot(const struct sl_journal *j, void (*each)(void *who, size_t session),
                            void *who);
