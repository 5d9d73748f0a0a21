/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The timestamp proofs in an export, which a court verifies with check.sh: the signed data for each
 * text and file, and the pages of hashes with their signatures.
 */
#pragma once

#include "testimony/export_output.h"
#include "testimony/internal.h"

struct sl_export_proof_item { /* the proof for one timestamped text or file */
    const struct sl_testimony_entry *item;
    struct sl_timestamps_hashes hashes;
    struct sl_timestamps_match date;
    char name[SL_ATTACHMENT_NAME_TEXT + 24];
};
struct sl_export_proofs {
    struct sl_testimony_record *record;
    struct sl_export_output *output;
    struct sl_export_proof_item *at;
    size_t count, capacity;
    const struct sl_timestamps_entry **pages; /* the exported pages; pages[i] is number i + 1 */
    size_t page_count;
    /* allow proofs through journal entries if these are older; a member can identify the author
     * from one */
    bool allow_entries;
    unsigned no_timestamp_count; /* texts and files that got no proof */
};
/* `record` and `output` must outlive *ret. The caller clears *ret, even after a failure. */
sl_rc sl_export_proofs_init(struct sl_testimony_record *record, struct sl_export_output *output,
                            bool allow_entry_proofs, struct sl_export_proofs *ret,
                            struct sl_err *err);
void sl_export_proofs_clear(struct sl_export_proofs *proofs);
/* Write the proof next to the file `name` ("1/text", "1/2.jpg"). Writes nothing if the file has no
 * timestamp. */
sl_rc sl_export_proofs_write_if_timestamped(struct sl_export_proofs *proofs,
                                            const struct sl_testimony_entry *item, const char *name,
                                            struct sl_err *err);
/* Write the pages, the entries that they need, and the script. Warns about unverified replies. */
sl_rc sl_export_proofs_write_timestamps(struct sl *sl, struct sl_export_proofs *proofs,
                                        struct sl_err *err);

/* Fill proofs->pages so that they reveal as little as possible about other texts, and warn of what
 * they still reveal. May move a proof to another page of the same day. In export_proof_pages.c. */
sl_rc sl_export_proofs_choose_timestamps(struct sl *sl, struct sl_export_proofs *proofs,
                                         struct sl_err *err);
