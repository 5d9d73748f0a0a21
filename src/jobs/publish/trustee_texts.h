/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The trustee's side of signing a text for the film-makers. The whole text is shown, and each text
 * is signed separately.
 */
#pragma once

#include "production/production.h"
#include "trustees/requesters.h"

/* Lists the texts that await signatures in the journal: all of them, or each person's newest. */
sl_rc sl_trustee_texts_list(struct sl *sl, struct sl_production *prod,
                            const struct sl_requesters *requesters, bool all, sl_text_each *each,
                            void *ctx, struct sl_err *err);

/* Returns true if the answer to `job` is a signature file for a text that came as a file. */
bool sl_trustee_texts_is_offline_job(const struct sl_answer_job *job);
/* Signs or refuses the text of entry `e` or, if `e` is NULL, the text in the file `job->in`. */
sl_rc sl_trustee_texts_answer(struct sl *sl, struct sl_production *prod,
                              const struct sl_requesters *requesters,
                              const struct sl_journal_entry *e, const struct sl_answer_job *job,
                              struct sl_answered *ret, struct sl_err *err);
