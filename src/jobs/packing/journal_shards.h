/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads k shards of a pack for a member's parcels, and verifies each by its tags.
 */
#pragma once

#include "packing/source.h"
#include "transfer/fetch.h"

struct sl_journal_shards { /* the caller sets the first two members, and zeroes the others */
    struct sl_source *source;
    struct sl_journal *journal;
    struct sl_fetcher *fetcher; /* created for the first pack */
    uint8_t *spooled;           /* one shard from the spool; allocated when it is first needed */
    uint32_t announced_servers; /* bit i: the user knows that we download from keeper i */
    uint32_t refusing_servers;  /* bit i: the user knows that keeper i refuses */
    bool warned_of_dispute;
};
void sl_journal_shards_clear(struct sl_journal_shards *reader);

/* Works like sl_source_read_shards_of_pack(). `roll` is the index in the source, for messages. */
sl_rc sl_journal_shards_read(struct sl_journal_shards *reader, size_t roll, struct sl_pack_ref pack,
                             sl_source_shard_fn *each, void *ctx, struct sl_err *err);
