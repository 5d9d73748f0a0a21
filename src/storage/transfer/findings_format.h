/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The content of a home's file of findings, and its layout. No I/O.
 *
 * The file is `seen/findings.age`, encrypted with age to the journal key. It records what `repair`,
 * `check`, `restore` and `mount` found at the keepers, and `status` computes the health from it.
 *
 * A command replaces the file atomically while it holds `seen/lock`. It first reads the file again
 * and applies only its own changes, so several commands can run at once. A file that cannot be
 * decrypted or decoded causes a warning and counts as empty. The health is then at best "unknown",
 * until `repair` has verified everything again.
 *
 * Times are seconds since 1970, and 0 means never. An "item" is a session's key (32 bytes),
 * followed by the number of a pack or entry in that session (8).
 *
 *   bytes     field
 *   8         "SLFOUND" and a newline
 *   4         version: 1
 *   4         number of keepers, at most 32
 *   4         number of rows, at most 65536
 *   145 each  the keepers
 *   57 each   the rows
 *
 * Each keeper has these fields, most of them about its "round" (REPAIR-2):
 *
 *   bytes   field
 *   16      its id
 *   8       when a row for it last did not fit
 *   8       when its last complete round began
 *   8       when it last answered `repair`
 *   8       when the round in progress began
 *   8, 8    objects that this round has verified, and objects in all
 *   1       the round's phase
 *   40, 40  the item at which the round began, and the item that comes next
 *
 * In phase 0 a round reads the entries, in the order of their hashes. The number of the next item
 * is then the first eight bytes of a hash, read as big-endian, and its session is zero. In phase 1
 * the round goes once around all packs, sorted by session and number.
 *
 * A row is a keeper's id (16 bytes), a kind (1) and an item (40). Rows are sorted by id, kind,
 * session and number, and none is repeated.
 *
 * In the table of kinds, the keeper's id is zero unless the kind names a keeper.
 *
 *   kind  meaning, item, and when the row is removed
 *   1     The keeper has a damaged or unreadable shard. The item is the pack. The row is removed
 *         when its shard is verified again.
 *   2     The keeper has a damaged copy of an entry. The item is the entry. The row is removed when
 *         its copy is verified again.
 *   3     The keeper has a shard with valid tags, which decryption showed to be false. The item is
 *         the pack. The row is removed when the dispute ends and the keeper is not marked lost, or
 *         when it goes on although the keeper is.
 *   4     The item is a disputed pack. The row is removed when all keepers that are not marked lost
 *         agree about the pack.
 *   5     The item is the first entry of a roll that was given up with `repair --lost`. The row is
 *         removed when `repair` finds the roll whole again.
 *   6     The item is an entry whose valid copies have different bodies. The row is removed when
 *         all keepers that are not marked lost agree about the entry.
 *   7     The item is a zero session, and the number of entries that were given up with
 *         `repair --lost-entries`. The row is removed when `repair` finds fewer lost entries, and
 *         stores that number.
 *   8     The keeper did not store what `repair` or `keeper fill` gave it. The item is a zero
 *         session, and the reason: 1 credentials, 2 storage, 3 all names are used. The row is
 *         removed when a later run meets no such obstacle.
 *   9     The item is the hash of an unfinished roll's newest part, and what `repair --lost` gave
 *         up: 0 its end, 1 its damage. A row with 1 is removed when `repair` can restore its packs
 *         again. Neither row applies once the roll has grown.
 *
 * A writer stores at most 2048 rows of one kind for one id. If a keeper has more damage than that,
 * none of its copies counts as good until a round that began later is complete. Further disputes
 * are not recorded; `repair` finds them again before it writes a shard.
 */
#pragma once

#include "transfer/findings.h"

#define SL_FINDINGS_PER_KIND_MAX 2048u /* rows of one kind for one keeper */
#define SL_FINDINGS_ROWS_MAX     65536u
#define SL_FINDINGS_BYTES_MAX    (4u << 20)

struct sl_finding_row {
    struct sl_id keeper; /* zero if the finding is about no single keeper */
    uint8_t kind;        /* enum sl_finding_kind */
    struct sl_item_id item;
};

struct sl_finding_keeper_record {
    struct sl_id keeper;
    int64_t overflowed_at; /* when a row for it last did not fit; 0: never */
    struct sl_verify_round round;
};

struct sl_finding_list {
    struct sl_finding_keeper_record keepers[SL_KEEPERS_MAX];
    size_t keeper_count;
    /* in the order of sl_finding_compare_keeper_kind_item(), each once */
    struct sl_finding_row *rows;
    size_t count, capacity;
};

int sl_finding_compare_keeper_kind_item(const struct sl_finding_row *a,
                                        const struct sl_finding_row *b);
void sl_finding_list_clear(struct sl_finding_list *l);

sl_rc sl_finding_list_write(const struct sl_finding_list *l, struct sl_buf *out,
                            struct sl_err *err);
/* The caller clears *ret. SL_E_BROKEN: `in` is malformed. */
sl_rc sl_finding_list_read(struct sl_view in, struct sl_finding_list *ret, struct sl_err *err);
