/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What listing and answering share: a trustee's open production, and one verified request.
 */
#pragma once

#include "context/production_state.h"
#include "context/quorum.h"
#include "trustees/request_subject.h"
#include "trustees/requesters.h"

struct desk { /* a trustee at work */
    struct sl *sl;
    struct sl_vault_open open;
    struct sl_journal *journal;       /* NULL: no keeper answered */
    struct sl_production_state state; /* owns the journal */
    struct sl_quorum quorum;
    struct sl_askers askers;
    struct sl_subjects subjects;
};

struct paper { /* a request at hand, and the locker it is about, as the trustee knows it */
    struct sl_request request;
    struct sl_subject subject;
    struct sl_buf bytes;
    const struct sl_journal_entry *entry; /* NULL: it came by hand */
    /* it is no request: `entry` asks for a text to be signed (publish/trustee_texts.h) */
    bool text;
};

/* Opens a trustee's key folder, and calls sl_requests_load(). Clear *d even after a failure. */
sl_rc sl_requests_open(struct sl *sl, const struct sl_home_at *at, bool by_hand, struct desk *d,
                       struct sl_err *err);
/* Reads the journal and the quorum of d->open. With `by_hand`, no keeper needs to answer. */
sl_rc sl_requests_load(struct desk *d, bool by_hand, struct sl_err *err);
void sl_requests_clear(struct desk *d);
/* Parses and verifies p->bytes. `letter` is the text that they came in, or empty. */
sl_rc sl_requests_verify(struct desk *d, struct paper *p, struct sl_view letter,
                         struct sl_err *err);
/* Reads and verifies the request in an entry. Clear p->bytes even after a failure. */
sl_rc sl_requests_read_entry(struct desk *d, const struct sl_journal_entry *e, struct paper *p,
                             struct sl_err *err);
/* Fills in *line, and records in the key folder that the trustee has seen the request. */
void sl_requests_describe(struct desk *d, const struct paper *p, struct sl_request_line *line);
