/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What listing and answering share: a trustee's open production, and one verified request.
 */
#pragma once

#include "context/production_state.h"
#include "context/quorum.h"
#include "trustees/request_subject.h"
#include "trustees/requesters.h"

struct trustee_context { /* a trustee at work */
    struct sl *sl;
    struct sl_production prod;
    struct sl_journal *journal;       /* NULL: no keeper answered */
    struct sl_production_state state; /* owns the journal */
    struct sl_quorum quorum;
    struct sl_requesters requesters;
    struct sl_subject_sources sources;
};

struct loaded_request { /* a request at hand, and the locker it is about, as the trustee knows it */
    struct sl_request request;
    struct sl_subject subject;
    struct sl_buf bytes;
    const struct sl_journal_entry *entry; /* NULL: it came by hand */
    /* it is no request: `entry` asks for a text to be signed (publish/trustee_texts.h) */
    bool is_text_to_sign;
};

/* Opens a trustee's key folder, and calls sl_requests_load_journal(). Clear *trustee even after a
 * failure. */
sl_rc sl_requests_open_context(struct sl *sl, const struct sl_home_at *at, bool offline,
                               struct trustee_context *trustee, struct sl_err *err);
/* Reads the journal and the quorum of d->prod. With `offline`, no keeper needs to answer. */
sl_rc sl_requests_load_journal(struct trustee_context *trustee, bool offline, struct sl_err *err);
void sl_requests_clear_context(struct trustee_context *trustee);
/* Parses and verifies p->bytes. `file_text` is the text that they came in, or empty. */
sl_rc sl_requests_verify(struct trustee_context *trustee, struct loaded_request *loaded,
                         struct sl_view file_text, struct sl_err *err);
/* Reads and verifies the request in an entry. Clear p->bytes even after a failure. */
sl_rc sl_requests_read_entry(struct trustee_context *trustee, const struct sl_journal_entry *e,
                             struct loaded_request *loaded, struct sl_err *err);
/* Fills in *line, and records in the key folder that the trustee has seen the request. */
void sl_requests_describe(struct trustee_context *trustee, const struct loaded_request *loaded,
                          struct sl_request_line *line);
