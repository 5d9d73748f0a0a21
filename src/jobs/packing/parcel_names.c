/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the parcels of two copies of a key folder from replacing each other in an upload folder.
 * Both continue one series, so all but the original mark each name with its content (PSEND-6).
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "home/parcel_files.h"
#include "packing/run.h"

#define IDENTITY_TEXT 72u

static const struct sl_parcel_file ORIGIN_FILE = { "origin", "safelight/1 parcel origin",
                                                   SL_SHA256_BYTES };

/* The lock file is never written, so a copy of it has another inode or time of change. FAT and a
 * browser keep neither. */
static sl_rc identify_key_folder(const struct sl_packing *run, bool *is_known,
                                 uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    const struct sl_os *os = run->os;
    struct sl_os_space space = { 0 };
    char text[IDENTITY_TEXT];
    struct stat st;

    *is_known = os->space(os->self, run->lock.fd, &space) == 0 && space.cluster_bytes == 0 &&
                !space.fuse && !space.in_browser && !space.windows;
    if (!*is_known)
        return SL_OK;
    if (os->fstat(os->self, run->lock.fd, &st) != 0)
        return sl_fail_errno(err, _("cannot read the key folder"));
    (void)snprintf(text, sizeof text, "%ju %jd %ld", (uintmax_t)st.st_ino,
                   (intmax_t)st.st_ctim.tv_sec, (long)st.st_ctim.tv_nsec);
    sl_sha256_of(sl_view_of(text), ret);
    return SL_OK;
}

sl_rc sl_packing_find_out_if_original(struct sl_packing *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_file_content) file = { 0 };
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_SHA256_BYTES);
    uint8_t identity[SL_SHA256_BYTES] = { 0 };
    bool is_known = false;

    SL_TRY(identify_key_folder(run, &is_known, identity, err));
    if (run->first > 1) {
        SL_TRY(sl_parcel_file_load(run->prod.home, run->prod.vault, &ORIGIN_FILE, &file, err));
        run->is_original = is_known && file.state == SL_PARCEL_FILE_READ &&
                           file.plain.len == sizeof identity &&
                           memcmp(file.plain.at, identity, sizeof identity) == 0;
        return SL_OK;
    }
    run->is_original = is_known;
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ identity, sizeof identity }, err));
    return sl_parcel_file_save(run->prod.home, run->prod.vault, &ORIGIN_FILE, &bytes, err);
}

/* No copy can have planned the first run of a series differently. */
void sl_packing_name_parcel(const struct sl_packing *run, uint32_t number,
                            char ret[SL_PARCEL_NAME_TEXT])
{
    const struct sl_parcel_record *record = &run->record;
    const struct sl_recorded_parcel *parcel = &record->parcels[number - 1];
    const struct sl_parcel_head head = sl_parcel_record_get_series_position(record, number);
    uint8_t mark[SL_SHA256_BYTES] = { 0 };

    sl_parcel_file_name(&head.series, head.number, ret);
    if (run->is_original || parcel->count == record->parcels[0].count)
        return;
    for (uint32_t i = 0; i < parcel->items; i++) {
        const uint32_t item = sl_parcel_record_item_at(record, parcel, i);
        const struct sl_view pieces[] = {
            { mark, sizeof mark },
            parcel->roll == SL_PARCEL_RECORD_NO_ROLL
                ? (struct sl_view){ record->entries[item].name, SL_NAME_BYTES }
                : (struct sl_view){ record->packs[item].bytes, sizeof record->packs[item].bytes }
        };
        sl_sha256_of_pieces(pieces, 2, mark);
    }
    const size_t stem = strcspn(ret, ".");
    (void)snprintf(ret + stem, SL_PARCEL_NAME_TEXT - stem, "-%02x%02x%02x.bin", mark[0], mark[1],
                   mark[2]);
}
