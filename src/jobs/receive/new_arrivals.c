/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the rolls whose codes go into the message for the sender (RECEIVED-6). A file beside the
 * receipt has a row for each roll that has arrived. If a row is lost, its roll is new once more.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "format/arrival_code.h"
#include "receive/again.h"
#include "receive/internal.h"
#include "receive/receipt.h"

enum stage {
    STAGE_NEW,
    /* Its run lacked parcels, so the receiver may have fetched them instead of answering. */
    STAGE_PROVISIONAL,
    STAGE_LATEST, /* It is in the message until other rolls arrive. */
    STAGE_EARLIER,
};

struct row {
    uint8_t mac[SL_SHA256_BYTES];
    uint8_t stage;
};

static int compare_rows(const void *a, const void *b)
{
    return memcmp(a, b, SL_SHA256_BYTES);
}

/* The last part identifies the row, because a roll of proxy clips can grow and arrive again. */
static struct row find_row(const struct sl_receive_run *run, struct sl_view saved, size_t index)
{
    const struct sl_roll roll = sl_journal_roll_at(run->journal, index);
    struct row row = { .stage = STAGE_NEW };

    sl_hmac_sha256((struct sl_view){ run->prod.vault->production, SL_PRODUCTION_BYTES },
                   (struct sl_view){ roll.last_part_hash, sizeof roll.last_part_hash }, row.mac);
    const struct row *found =
        saved.len > 0 ? bsearch(&row, saved.at, saved.len / sizeof row, sizeof row, compare_rows)
                      : NULL;
    return found != NULL && found->stage <= STAGE_EARLIER ? *found : row;
}

static sl_rc advance_rows(struct sl_receive_run *run, struct sl_view saved, struct sl_buf *rows,
                          struct sl_err *err)
{
    const struct sl_parcels_received *result = run->result;
    const bool lacks_parcels = result->has_unread_files || sl_again_is_any_asked_for(result);
    bool any_new = false;

    for (size_t i = 0; i < result->roll_count; i++)
        any_new |= result->rolls[i].state == SL_ARRIVAL_ARRIVED &&
                   find_row(run, saved, i).stage == STAGE_NEW;
    for (size_t i = 0; i < result->roll_count; i++) {
        if (result->rolls[i].state != SL_ARRIVAL_ARRIVED)
            continue;
        const struct sl_roll roll = sl_journal_roll_at(run->journal, i);
        struct sl_arrival_report *report = &result->reports[i];
        struct row row = find_row(run, saved, i);
        report->is_new = row.stage == STAGE_NEW;
        if (any_new && row.stage < STAGE_EARLIER)
            row.stage++;
        if (row.stage == STAGE_PROVISIONAL && !lacks_parcels)
            row.stage = STAGE_LATEST;
        report->in_message = row.stage != STAGE_EARLIER;
        sl_arrival_code_compute(run->prod.vault->production, &roll.id, report->code);
        SL_TRY(sl_buf_put(rows, (struct sl_view){ (const uint8_t *)&row, sizeof row }, err));
    }
    if (rows->len > 0)
        qsort(rows->at, rows->len / sizeof(struct row), sizeof(struct row), compare_rows);
    return sl_journal_io_status(run->journal, err);
}

sl_rc sl_receive_report_new_arrivals(struct sl_receive_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) saved = sl_buf_upto(SL_RECEIPT_BYTES_MAX);
    SL_AUTO_CLEAR(buf) rows = sl_buf_upto(SL_RECEIPT_BYTES_MAX);
    char receipt[SL_RECEIPT_PATH_TEXT], path[SL_RECEIPT_PATH_TEXT + sizeof ".rolls"];
    struct sl_err cause = { 0 };

    if (run->journal == NULL)
        return SL_OK;
    sl_receipt_path(run->prod.vault->production, receipt);
    (void)snprintf(path, sizeof path, "%s.rolls", receipt);
    const sl_rc rc = sl_filestore_read(run->destination, path, &saved, &cause);
    if (rc != SL_OK && rc != SL_E_MISSING)
        sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
    SL_TRY(advance_rows(run, sl_buf_view(&saved), &rows, err));
    const struct sl_view view = sl_buf_view(&rows);
    if (run->job->dry_run ||
        (view.len == saved.len && (view.len == 0 || memcmp(view.at, saved.at, view.len) == 0)))
        return SL_OK;
    /* A full disk must not withhold the codes. */
    if (sl_filestore_replace(run->destination, path, &view, 1, &cause) != SL_OK)
        sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
    return SL_OK;
}
