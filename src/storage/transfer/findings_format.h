/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The content of a home's file of findings, and its layout (docs/format/findings.md). No I/O.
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
