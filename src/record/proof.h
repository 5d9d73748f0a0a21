/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a court checks: of each text and file what was signed, and the pages with their signatures.
 * check.sh reads it.
 */
#pragma once

#include "record/bundle.h"
#include "record/inside.h"

struct sl_text_proof { /* of one text or file that has a date */
    const struct sl_told *told;
    struct sl_told_lines lines;
    struct sl_text_date date;
    char name[SL_STORY_NAME + 24];
};
struct sl_proofs {
    struct sl_archive *archive;
    struct sl_bundle *to;
    struct sl_text_proof *at;
    size_t count, room;
    const struct sl_dated_page **pages; /* that are exported: number i + 1 */
    size_t page_count;
    bool entries;     /* may be shown where they are older: a member finds the author by one */
    unsigned undated; /* texts and files that got no proof */
};
/* Both outlive it. The caller clears it, after a failure too. */
sl_rc sl_proofs_begin(struct sl_archive *a, struct sl_bundle *to, bool entries,
                      struct sl_proofs *ret, struct sl_err *err);
void sl_proofs_clear(struct sl_proofs *p);
/* Of the file `name` ("1/text", "1/2.jpg"), beside it; nothing where it has no date. */
sl_rc sl_proofs_write(struct sl_proofs *p, const struct sl_told *t, const char *name,
                      struct sl_err *err);
/* The pages, the entries that they need, and the script. Warns of replies that are not checked. */
sl_rc sl_proofs_end(struct sl *sl, struct sl_proofs *p, struct sl_err *err);

/* Fill p->pages so that they reveal as little as possible about other texts, and warn of what they
 * still reveal. May move a proof to another page of the same day. In proof_pages.c. */
sl_rc sl_proofs_choose_pages(struct sl *sl, struct sl_proofs *p, struct sl_err *err);
