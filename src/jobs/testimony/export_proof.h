/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The timestamp proofs in an export, which a court verifies with check.sh: the signed data for each
 * text and file, and the pages of hashes with their signatures.
 */
#pragma once

#include "testimony/export_output.h"
#include "testimony/internal.h"

struct sl_text_proof { /* the proof for one timestamped text or file */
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
    const struct sl_dated_page **pages; /* the exported pages; pages[i] is number i + 1 */
    size_t page_count;
    /* allow proofs through journal entries if these are older; a member can identify the author
     * from one */
    bool entries;
    unsigned undated; /* texts and files that got no proof */
};
/* `a` and `to` must outlive *ret. The caller clears *ret, even after a failure. */
sl_rc sl_proofs_begin(struct sl_archive *a, struct sl_bundle *to, bool entries,
                      struct sl_proofs *ret, struct sl_err *err);
void sl_proofs_clear(struct sl_proofs *p);
/* Write the proof next to the file `name` ("1/text", "1/2.jpg"). Writes nothing if the file has no
 * timestamp. */
sl_rc sl_proofs_write(struct sl_proofs *p, const struct sl_told *t, const char *name,
                      struct sl_err *err);
/* Write the pages, the entries that they need, and the script. Warns about unverified replies. */
sl_rc sl_proofs_end(struct sl *sl, struct sl_proofs *p, struct sl_err *err);

/* Fill p->pages so that they reveal as little as possible about other texts, and warn of what they
 * still reveal. May move a proof to another page of the same day. In export_proof_pages.c. */
sl_rc sl_proofs_choose_pages(struct sl *sl, struct sl_proofs *p, struct sl_err *err);
