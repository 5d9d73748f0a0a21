/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The sender's side of the editor's request: takes it from a message, keeps it in the key folder,
 * and marks its packs as urgent.
 */
#include "format/cut_request.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/parcel_files.h"
#include "packing/run.h"
#include "text/text.h"

static const struct sl_parcel_file REQUEST_FILE = { "request", "safelight/1 stored cut request",
                                                    SL_CUT_REQUEST_BYTES_MAX };

static sl_rc load_request(struct sl_packing *run, struct sl_cut_request *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_file_content) file = { 0 };

    SL_TRY(sl_parcel_file_load(run->prod.home, run->prod.vault, &REQUEST_FILE, &file, err));
    if (file.state == SL_PARCEL_FILE_DAMAGED)
        sl_warn(run->sl, SL_TAG("cut-request-lost"),
                _("the stored request of the editor is damaged: enter the last message again"));
    return file.state == SL_PARCEL_FILE_READ
               ? sl_cut_request_decode(file.plain, run->prod.vault->production, ret, err)
               : SL_OK;
}

static sl_rc save_request(struct sl_packing *run, const struct sl_cut_request *request,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CUT_REQUEST_BYTES_MAX);

    if (run->job->dry_run)
        return SL_OK;
    SL_TRY(sl_cut_request_encode(request, run->prod.vault->production, &bytes, err));
    return sl_parcel_file_save(run->prod.home, run->prod.vault, &REQUEST_FILE, &bytes, err);
}

/* ---- marking the packs ---- */

static sl_rc mark_row(struct sl_packing *run, size_t roll, const struct sl_requested_packs *row,
                      bool *is_known, struct sl_err *err)
{
    const uint8_t urgency = row->is_manifest ? SL_PACK_OF_MANIFEST : SL_PACK_OF_CUT;
    struct sl_source_part part = { 0 };

    SL_TRY(sl_source_find_part(run->source, roll, row->part, &part, err));
    if ((uint64_t)row->first + row->count > part.pack_count)
        return SL_OK;
    *is_known = true;
    for (uint32_t i = 0; i < row->count; i++) {
        struct sl_packing_pack *pack =
            sl_packing_get_pack_of_roll(run, roll, (uint32_t)part.first_pack + row->first + i);
        pack->urgency = urgency > pack->urgency ? urgency : pack->urgency;
    }
    return SL_OK;
}

/* Marks the rows of one roll. Two rolls of the source may share its number. */
static sl_rc mark_roll(struct sl_packing *run, const struct sl_requested_packs *rows, size_t count,
                       bool *is_whole, struct sl_err *err)
{
    *is_whole = false;
    for (size_t roll = 0; roll < run->source->roll_count; roll++) {
        if (strcmp(run->source->rolls[roll].number, rows[0].roll) != 0)
            continue;
        size_t known = 0;
        for (size_t i = 0; i < count; i++) {
            bool is_known = false;
            SL_TRY(mark_row(run, roll, &rows[i], &is_known, err));
            known += is_known;
        }
        *is_whole |= known == count;
    }
    return sl_check_cancelled(run->sl, err);
}

static sl_rc mark_request(struct sl_packing *run, const struct sl_cut_request *request,
                          struct sl_err *err)
{
    struct sl_parcels_request *result = &run->result->request;
    size_t capacity = 0;

    result->exists = request->count > 0;
    for (size_t i = 0, end = 0; i < request->count; i = end) {
        bool is_whole = false;
        end = sl_cut_request_end_of_roll(request, i);
        SL_TRY(mark_roll(run, request->rows + i, end - i, &is_whole, err));
        if (is_whole)
            continue;
        SL_TRY(sl_array_grow((void **)&result->other_rolls, result->other_roll_count, &capacity,
                             sizeof *result->other_rolls, err));
        memcpy(result->other_rolls[result->other_roll_count++], request->rows[i].roll,
               sizeof *result->other_rolls);
    }
    return SL_OK;
}

sl_rc sl_packing_apply_stored_request(struct sl_packing *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(cut_request) request = { 0 };

    SL_TRY(load_request(run, &request, err));
    return mark_request(run, &request, err);
}

/* ---- what has become of them ---- */

static bool is_in_dry_run(const struct sl_packing *run, const struct sl_packing_pack *pack)
{
    return run->job->dry_run && run->earlier != NULL && pack->planned != 0 &&
           (pack->planned >= run->first || run->earlier[pack->planned].is_queued);
}

static void describe_earlier_parcels(const uint32_t lowest[2], const uint32_t highest[2],
                                     struct sl_parcels_request *result)
{
    for (size_t route = 0; route < 2; route++) {
        const size_t used = strlen(result->earlier_parcels);
        if (highest[route] != 0)
            (void)snprintf(result->earlier_parcels + used, sizeof result->earlier_parcels - used,
                           "%s%u-%u", used > 0 ? "," : "", lowest[route], highest[route]);
    }
}

void sl_packing_measure_request(struct sl_packing *run)
{
    struct sl_parcels_request *result = &run->result->request;
    const uint64_t pack_bytes = sl_packing_parcel_bytes_for_packs(run, 1);
    uint32_t lowest[2] = { 0 }, highest[2] = { 0 };

    for (size_t roll = 0; roll < run->source->roll_count && result->exists; roll++) {
        const bool has_arrived = run->record.rolls[run->rolls[roll].recorded].has_arrived;
        const struct sl_packing_pack *pack = &run->packs[run->rolls[roll].first_pack];
        for (uint64_t i = 0; i < run->source->rolls[roll].packs && !has_arrived; i++, pack++) {
            if (pack->urgency == SL_PACK_ORDINARY) /* A shared pack is marked in one roll only. */
                continue;
            result->bytes += pack_bytes;
            if (!pack->is_sent && !pack->is_carried) {
                result->left_bytes += is_in_dry_run(run, pack) ? 0 : pack_bytes;
            } else if (run->first == 0 || pack->written < run->first) {
                const uint32_t label = run->record.parcels[pack->written - 1].label;
                const bool route = label > SL_PARCEL_COURIER_BASE;
                lowest[route] = lowest[route] == 0 || label < lowest[route] ? label : lowest[route];
                highest[route] = label > highest[route] ? label : highest[route];
            }
        }
    }
    describe_earlier_parcels(lowest, highest, result);
}

/* ---- a new request ---- */

/* Somebody else may have given the code, or the editor may have lost her disk. */
static void warn_of_arrived_rolls(const struct sl_packing *run,
                                  const struct sl_cut_request *request)
{
    for (size_t i = 0; i < request->count; i = sl_cut_request_end_of_roll(request, i)) {
        const struct sl_recorded_roll *roll =
            sl_parcel_record_find_roll(&run->record, request->rows[i].roll);
        if (roll != NULL && roll->has_arrived)
            sl_warn(run->sl, SL_TAG("cut-request-arrived", .roll = roll->number),
                    _("the editor asks for roll %s, which counts as arrived\n"
                      "  to send it anyway, give its number to --parcels"),
                    roll->number);
    }
}

sl_rc sl_packing_find_request(struct sl_packing *run, struct sl_view message,
                              struct sl_cut_request *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) stripped = sl_buf_upto(SL_TEXT_OUTPUT_MAX(message.len) + 1);
    SL_AUTO_CLEAR(cut_request) stored = { 0 };

    SL_TRY(sl_text_strip_mail_formatting(message, &stripped, err));
    SL_TRY(sl_cut_request_find(sl_buf_view(&stripped), run->prod.vault->production, ret, err));
    if (ret->count == 0)
        return SL_OK;
    SL_TRY(load_request(run, &stored, err));
    if (sl_cut_request_is_older(ret, &stored))
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("cut-request-old"),
                          _("this request is old: the editor's newer one stays in force"));
    return SL_OK;
}

sl_rc sl_packing_adopt_request(struct sl_packing *run, const struct sl_cut_request *request,
                               struct sl_err *err)
{
    SL_TRY(mark_request(run, request, err));
    SL_TRY(save_request(run, request, err));
    sl_packing_measure_request(run);
    warn_of_arrived_rolls(run, request);
    return SL_OK;
}
