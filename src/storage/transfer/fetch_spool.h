/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Completes a pack with shards that are still in this key folder's spool.
 */
#pragma once

#include "transfer/fetch.h"

/* Adds shards with valid tags to *fetched, until it has k. No keeper is credited with them. A shard
 * that the spool cannot give is skipped; an I/O error goes to *unread. Callable from any thread. */
sl_rc sl_fetch_shards_from_spool(struct sl_home *home, const struct sl_vault *v,
                                 const struct sl_pack_ref *pack, struct sl_fetched_shards *fetched,
                                 struct sl_err *unread, struct sl_err *err);
