/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Limits that more than one module uses. Each is defined here, tested at its boundary, and reported
 * to the user in plain language when it is exceeded.
 */
#pragma once

#include <stdint.h>

/* Erasure coding: any `need` of `count` shards rebuild a pack (docs/format/shard.md). */
#define SL_NEED_MAX    16u  /* k */
#define SL_KEEPERS_MAX 32u  /* n, keepers that one machine writes to */
#define SL_SHARDS_MAX  256u /* shard numbers are 0..255 */

/* Total bytes of a keeper's credentials (keeper/credentials.h), including line ends. */
#define SL_CREDENTIALS_BYTES_MAX 3072u

/* The quorum. */
#define SL_TRUSTEES_MAX 16u /* m */

/* Stored objects (docs/format/names.md): two sizes only. */
#define SL_SHARD_BYTES        (4u << 20) /* a shard, including its header */
#define SL_STORED_ENTRY_BYTES (64u << 10)
#define SL_SHARD_HEADER_BYTES 4096u
/* a shard without its header: P in shard.md */
#define SL_SLICE_BYTES        (SL_SHARD_BYTES - SL_SHARD_HEADER_BYTES)

/* Limits on the contents of a card. */
#define SL_PATH_MAX       4096u /* bytes of a path relative to the card, without NUL */
#define SL_FILE_BYTES_MAX (UINT64_C(1) << 53)
#define SL_ROLL_FILES_MAX UINT64_C(10000000)

/* Parts of a roll (docs/format/part.md). */
#define SL_PART_SHORT_PACKS_MAX 64u /* in version 1; a manifest may add one pack to each limit */
#define SL_PART_PACKS_MAX       4096u
#define SL_PART_MS_MAX          300000u

/* Names that users choose: production alias, locker, keeper, roll. */
#define SL_ALIAS_MAX      64u
/* The proxy clips of roll A001 form a separate roll, A001-proxies. */
#define SL_PROXIES_SUFFIX "-proxies"
