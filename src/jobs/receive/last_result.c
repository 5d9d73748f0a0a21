/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and reads the file beside the receipt that has each roll's state, and the late parcels.
 */
#include "receive/last_result.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "keeper/received_notes.h"
#include "receive/internal.h"
#include "receive/receipt.h"
#include "transfer/received_reads.h"

#define FILE_BYTES_MAX (16u << 20)
#define KEY_BYTES      16u
#define ROW_BYTES      (1 + KEY_BYTES)
#define LATE_PARCELS   0xffu
#define RECENT_ROLL    0xfeu /* Any other row begins with the enum sl_arrival of a roll. */

struct result_path {
    char text[SL_RECEIPT_PATH_TEXT + sizeof ".state"];
};

static struct result_path path_of_result(const struct sl_vault *v)
{
    char receipt[SL_RECEIPT_PATH_TEXT];
    struct result_path path;

    sl_receipt_path(v->production, receipt);
    (void)snprintf(path.text, sizeof path.text, "%s.state", receipt);
    return path;
}

static void mac_under_production(const struct sl_vault *v, struct sl_view bytes,
                                 uint8_t ret[SL_SHA256_BYTES])
{
    sl_hmac_sha256((struct sl_view){ v->production, SL_PRODUCTION_BYTES }, bytes, ret);
}

static void derive_roll_key(const struct sl_vault *v, const struct sl_roll *roll,
                            uint8_t ret[SL_SHA256_BYTES])
{
    mac_under_production(v, (struct sl_view){ roll->last_part_hash, SL_SHA256_BYTES }, ret);
}

/* ---- Saving ---- */

static sl_rc encode_result(const struct sl_receive_run *run, struct sl_buf *out, struct sl_err *err)
{
    const struct sl_parcels_received *result = run->result;
    struct sl_writer w = sl_writer_to(out, err);
    uint8_t mac[SL_SHA256_BYTES];

    for (size_t i = 0; i < result->roll_count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(run->journal, i);
        derive_roll_key(run->prod.vault, &roll, mac);
        sl_writer_u8(&w, (uint8_t)result->rolls[i].state);
        sl_writer_bytes(&w, mac, KEY_BYTES);
        if (result->reports[i].in_message) {
            sl_writer_u8(&w, RECENT_ROLL);
            sl_writer_bytes(&w, mac, KEY_BYTES);
        }
    }
    for (size_t i = 0; i < result->series_count; i++) {
        const struct sl_received_series *series = &result->series[i];
        for (size_t n = 0; n < series->again_count; n++) {
            sl_writer_u8(&w, LATE_PARCELS);
            sl_writer_bytes(&w, series->name, sizeof series->name - 1);
            sl_writer_u32(&w, series->again[n].first);
            sl_writer_u32(&w, series->again[n].last);
        }
    }
    mac_under_production(run->prod.vault, sl_buf_view(out), mac);
    sl_writer_bytes(&w, mac, sizeof mac);
    return sl_journal_final_status(run->journal, w.rc, err);
}

sl_rc sl_last_result_save(const struct sl_receive_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(FILE_BYTES_MAX);
    SL_AUTO_CLEAR(buf) saved = sl_buf_upto(FILE_BYTES_MAX);
    const struct result_path path = path_of_result(run->prod.vault);
    struct sl_err cause = { 0 };

    if (run->job->dry_run || run->journal == NULL)
        return SL_OK;
    SL_TRY(encode_result(run, &content, err));
    const struct sl_view view = sl_buf_view(&content);
    if (sl_filestore_read(run->destination, path.text, &saved, NULL) == SL_OK &&
        saved.len == view.len && memcmp(saved.at, view.at, view.len) == 0)
        return SL_OK;
    /* A full disk must not withhold the codes. */
    if (sl_filestore_replace(run->destination, path.text, &view, 1, &cause) != SL_OK)
        sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
    return SL_OK;
}

/* ---- Loading ---- */

struct result_reader {
    const struct sl_vault *vault;
    struct sl_last_result *last;
};

static sl_rc add_late_parcels(struct sl_last_result *last, struct sl_cur *row, struct sl_err *err)
{
    struct sl_late_parcels late = { 0 };

    sl_cur_copy(row, (uint8_t *)late.series, sizeof late.series - 1);
    late.series[strspn(late.series, "0123456789abcdef")] = '\0';
    late.numbers.first = sl_cur_u32(row);
    late.numbers.last = sl_cur_u32(row);
    SL_TRY(sl_array_grow((void **)&last->late, last->late_count, &last->late_capacity, sizeof late,
                         err));
    last->late[last->late_count++] = late;
    return SL_OK;
}

/* Only the newest folder knows which parcels are still late. */
static sl_rc add_result_file(void *ctx, struct sl_view content, struct sl_err *err)
{
    const struct result_reader *reader = ctx;
    struct sl_last_result *last = reader->last;
    uint8_t stored[SL_SHA256_BYTES], expected[SL_SHA256_BYTES];
    const size_t count =
        content.len < sizeof stored ? 0 : (content.len - sizeof stored) / ROW_BYTES;
    struct sl_cur file = sl_cur_over(content);
    const struct sl_view rows = sl_cur_take(&file, count * ROW_BYTES);

    sl_cur_copy(&file, stored, sizeof stored);
    mac_under_production(reader->vault, rows, expected);
    if (!sl_cur_done(&file) || memcmp(stored, expected, sizeof stored) != 0)
        return sl_fail(err, SL_E_BROKEN, _("the record of parcels is damaged"));
    struct sl_cur rest = sl_cur_over(rows);
    for (size_t i = 0; i < count; i++) {
        const struct sl_view bytes = sl_cur_take(&rest, ROW_BYTES);
        struct sl_cur row = sl_cur_over(bytes);
        const uint8_t kind = sl_cur_u8(&row);
        if (kind <= SL_ARRIVAL_ARRIVED || kind == RECENT_ROLL)
            SL_TRY(sl_buf_put(&last->rolls, bytes, err));
        else if (kind == LATE_PARCELS && !last->was_read)
            SL_TRY(add_late_parcels(last, &row, err));
    }
    last->was_read = true;
    return SL_OK;
}

void sl_last_result_load(struct sl *sl, const struct sl_production *prod,
                         struct sl_last_result *ret)
{
    const struct sl_vault *v = prod->vault;
    const struct result_path path = path_of_result(v);
    struct result_reader reader = { v, ret };
    const struct sl_received_notes notes = { path.text, FILE_BYTES_MAX, add_result_file, &reader };
    struct sl_err cause = { 0 };
    sl_rc rc = SL_OK;

    *ret = (struct sl_last_result){ .rolls = sl_buf_upto(FILE_BYTES_MAX) };
    for (size_t i = 0; i < v->keeper_count && rc == SL_OK; i++) {
        struct sl_keeper_config config;
        sl_vault_keeper_config(sl_context_os(sl), v, i, &config);
        if ((sl_received_keepers_replaced_by_copy(v) >> i & 1) != 0)
            rc = sl_received_notes_read(&config, &sl_received_settings_of(v)->folders, &notes,
                                        &cause);
    }
    if (rc != SL_OK)
        sl_warn(sl, SL_TAG("parcels-record-damaged"), "%s", cause.text);
}

bool sl_last_result_find_roll(const struct sl_last_result *last, const struct sl_vault *v,
                              const struct sl_roll *roll, enum sl_arrival *ret)
{
    uint8_t key[SL_SHA256_BYTES];
    bool found = false;

    derive_roll_key(v, roll, key);
    for (size_t at = 0; at < last->rolls.len; at += ROW_BYTES) {
        const uint8_t *row = last->rolls.at + at;
        if (row[0] != RECENT_ROLL && memcmp(row + 1, key, KEY_BYTES) == 0 &&
            (!found || row[0] > *ret)) {
            *ret = (enum sl_arrival)row[0];
            found = true;
        }
    }
    return found;
}

bool sl_last_result_is_recent(const struct sl_last_result *last, const struct sl_vault *v,
                              const struct sl_roll *roll)
{
    uint8_t row[1 + SL_SHA256_BYTES] = { RECENT_ROLL };

    derive_roll_key(v, roll, row + 1);
    for (size_t at = 0; at < last->rolls.len; at += ROW_BYTES)
        if (memcmp(last->rolls.at + at, row, ROW_BYTES) == 0)
            return true;
    return false;
}

void sl_last_result_clear(struct sl_last_result *last)
{
    sl_buf_clear(&last->rolls);
    free(last->late);
    *last = (struct sl_last_result){ 0 };
}
