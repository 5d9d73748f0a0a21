/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What listing and answering share: a trustee's open production, and one verified request.
 */
#pragma once

#include "lockers/quorum.h"
#include "production/production_state.h"
#include "trustees/request_subject.h"
#include "trustees/requesters.h"

/* a trustee's open production */
struct trustee_context {
    struct sl *sl;
    struct sl_production prod;
    struct sl_journal *journal;       /* NULL: no keeper answered */
    struct sl_production_state state; /* owns the journal */
    struct sl_quorum quorum;
    struct sl_requesters requesters;
    struct sl_subject_sources sources;
};

/* a request, and what the trustee knows about the locker that it would unlock */
struct loaded_request {
    struct sl_request request;
    struct sl_subject subject;
    struct sl_buf bytes;
    const struct sl_journal_entry *entry; /* NULL if the request came as a file */
    /* `entry` asks for a text to be signed (publish/trustee_texts.h), not for a locker. */
    bool is_text_to_sign;
};

/* Opens a trustee's key folder, and calls sl_requests_load_journal(). Clear *trustee even after a
 * failure. */
sl_rc sl_requests_open_trustee_production(struct sl *sl, const struct sl_key_location *at,
                                          bool offline, struct trustee_context *trustee,
                                          struct sl_err *err);
/* Reads the journal and the quorum of the open production. With `offline`, no keeper needs to
 * answer. */
sl_rc sl_requests_load_journal(struct trustee_context *trustee, bool offline, struct sl_err *err);
void sl_requests_clear_context(struct trustee_context *trustee);
/* Parses and verifies loaded->bytes. `file_text` is the content of the file that they came in, or
 * empty. */
sl_rc sl_requests_resolve(struct trustee_context *trustee, struct loaded_request *loaded,
                          struct sl_view file_text, struct sl_err *err);
/* Reads and verifies the request in an entry. Clear loaded->bytes even after a failure. */
sl_rc sl_requests_load_entry(struct trustee_context *trustee, const struct sl_journal_entry *e,
                             struct loaded_request *loaded, struct sl_err *err);
/* Fills in *line, and records in the key folder that the trustee has seen the request. */
void sl_requests_present(struct trustee_context *trustee, const struct loaded_request *loaded,
                         struct sl_request_line *line);
/* Says what an approval for a director's own key means (LTEXT-6). */
void sl_requests_warn_if_entrusted_key(struct sl *sl, const struct loaded_request *loaded,
                                       const struct sl_request_line *line);
