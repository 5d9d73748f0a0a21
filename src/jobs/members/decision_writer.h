/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the entries that record answers: decisions, and lists of trusted sessions.
 */
#pragma once

#include "entry_writing/entry_writer.h"
#include "format/control_bodies.h"

/* Set the first three members, and leave the rest zero. */
struct sl_decision_writer {
    struct sl *sl;
    struct sl_production *prod;
    const struct sl_journal *journal;
    struct sl_entry_writer *session;
    unsigned entries; /* in that session */
    uint32_t lacking; /* the keepers that did not take the last session that was sent */
};
void sl_decision_writer_clear(struct sl_decision_writer *w);

/* `key` and `entry` may be NULL where the decision ignores them. Each decision is valid by itself,
 * so a long series is sent in several sessions. */
sl_rc sl_decision_writer_add(struct sl_decision_writer *w, enum sl_decision decision,
                             const uint8_t *key, const uint8_t *entry, struct sl_err *err);
/* Adds an SL_ENTRY_REVOKED or SL_ENTRY_TRUSTED entry, and empties body->sessions. */
sl_rc sl_decision_writer_add_sessions(struct sl_decision_writer *w, uint32_t kind,
                                      struct sl_revocation_body *body, struct sl_err *err);
/* Sends the entries that were added, if any. The writer can then be used again. */
sl_rc sl_decision_writer_send(struct sl_decision_writer *w, struct sl_err *err);
