/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Random-access reading of any file directly from the keepers, without a destination. Only the
 * leaves that hold the requested bytes are fetched, plus some read-ahead for sequential reads.
 *
 *   reader_names.c: manifests as a tree of files, each with its packs
 *   reader_packs.c: finds the part that names a pack, and decrypts its payload
 *   reader_cache.c: a cache of encrypted leaves, including those in transit
 *   reader_fetch.c: fetches leaves from the slice's keeper, or else from any k others
 *
 * Memory use does not grow with the amount read. Many threads may share one reader; one mutex
 * protects its table of packs, leaves and queues.
 */
#pragma once

#include <safelight.h>

#include "base/spill.h"
#include "home/home.h"
#include "journal/load.h"

struct sl_reader;
struct sl_reader_args { /* everything here must outlive the reader */
    const struct sl_os *os;
    const struct sl_reporter *reporter;
    const struct sl_vault *vault;
    struct sl_journal *journal;   /* for the reader's exclusive use */
    const struct sl_spill *spill; /* temporary storage for the names of large rolls; may be NULL */
    uint64_t cache_bytes;
    bool low_memory;
};

/* These follow the contracts in safelight/tree.h. */
sl_rc sl_reader_new(const struct sl_reader_args *args, struct sl_reader **ret, struct sl_err *err);
void sl_reader_free(struct sl_reader *reader);
SL_OWNED(reader)

/* Returns the id of a roll's folder. */
uint64_t sl_reader_id_of_roll(const struct sl_roll *roll);

sl_rc sl_reader_stat(struct sl_reader *reader, uint64_t id, struct sl_tree_item *ret,
                     struct sl_err *err);
sl_rc sl_reader_lookup_name(struct sl_reader *reader, uint64_t folder, struct sl_view name,
                            struct sl_tree_item *ret, struct sl_err *err);
sl_rc sl_reader_list_folder(struct sl_reader *reader, uint64_t folder, uint64_t from,
                            sl_tree_each *callback, void *ctx, struct sl_err *err);
sl_rc sl_reader_read_file(struct sl_reader *reader, uint64_t file,
                          struct sl_tree_read_ahead *read_state, uint64_t from, size_t count,
                          uint8_t *to, size_t *got, struct sl_err *err);
