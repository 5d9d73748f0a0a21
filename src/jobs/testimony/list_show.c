/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight testimony list` and `testimony show`: loads the testimony record, and shows the
 * testimonies that this home can read.
 */
#include <string.h>

#include "base/message.h"
#include "keeper_changes/received.h"
#include "lockers/testimony_author.h"
#include "lockers/testimony_keys.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "testimony/export_obstacles.h"
#include "testimony/export_output.h"
#include "testimony/internal.h"

void sl_testimony_record_clear(struct sl_testimony_record *record)
{
    sl_timestamps_clear(&record->timestamps);
    sl_timestamp_roots_clear(&record->saved_roots);
    sl_timestamps_authorities_clear(&record->authorities);
    sl_testimony_list_clear(&record->testimonies);
    sl_testimony_entries_clear(&record->entries);
    sl_journal_free(record->journal);
    sl_production_clear(&record->prod);
}

sl_rc sl_testimony_record_load(struct sl *sl, const struct sl_key_location *at,
                               struct sl_testimony_record *ret, struct sl_err *err)
{
    char home[SL_PATH_MAX + 1];

    if (at->kit != NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("a kit cannot read testimony\n"
                         "  a person with access must run this command with their own key folder"));
    SL_TRY(sl_production_open(sl, at, &ret->prod, err));
    sl_received_allow_reading_copies(sl, &ret->prod, SL_RECEIVED_ALWAYS);
    SL_TRY(sl_production_sync_journal(sl, &ret->prod, false, &ret->journal, err));
    SL_TRY(sl_testimony_keys_add_as_lockers(&ret->prod, ret->journal, NULL, err));
    SL_TRY(sl_testimony_entries_read(sl, &ret->prod, ret->journal, &ret->entries, err));
    SL_TRY(sl_testimony_list_from_entries(&ret->entries, &ret->testimonies, err));
    SL_TRY(sl_production_home_path(at, home, sizeof home, err));
    if (sl_timestamp_can_verify)
        SL_TRY(sl_timestamps_read_authorities(sl, home, &ret->authorities, err));
    ret->saved_roots = (struct sl_timestamp_roots){ .sl = sl, .prod = &ret->prod };
    return sl_timestamps_load(ret->journal, sl_buf_view(&ret->authorities.roots), &ret->saved_roots,
                              &ret->timestamps, err);
}

static sl_rc report_testimony(struct sl *sl, const struct sl_testimony_record *record,
                              const struct sl_testimony_item *testimony,
                              sl_testimony_each *callback, void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(testimony_view) view = { 0 };
    struct sl_err cause = { 0 };

    if (sl_export_obstacles_check(testimony, SL_CONSENT_ALL, &cause) != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    SL_TRY(sl_testimony_convert_to_api_struct(record, testimony, &view, err));
    return callback(ctx, &view.line, err);
}

/* Prints each statement that the trustees have not unlocked, with its author and the command that
 * requests it. */
static sl_rc list_locked_statements(struct sl *sl, const struct sl_testimony_record *record,
                                    struct sl_err *err)
{
    SL_AUTO_CLEAR(testimony_key_ids) ids = { 0 };

    SL_TRY(sl_testimony_key_ids_read(record->journal, &ids, err));
    for (size_t i = 0; i < record->entries.locked_count; i++) {
        const struct sl_journal_entry *e = record->entries.locked[i];
        struct sl_locker_key key;
        char name[SL_TESTIMONY_KEY_NAME_SIZE];
        struct sl_err cause = { 0 };
        bool is_false_claim = false;
        if (e->trust != SL_TRUST_YES && e->decision == SL_NOTHING_TO_DECIDE)
            continue;
        sl_rc rc = sl_testimony_key_from_entry(record->journal, e, &key, &cause);
        if (rc == SL_OK)
            rc = sl_testimony_author_is_false_claim(record->journal, e, &is_false_claim, &cause);
        if (rc != SL_OK && rc != SL_E_MISSING)
            sl_warn(sl, SL_CAUSE(&cause), _("a testimony cannot be read: %s"), cause.text);
        if (rc != SL_OK || is_false_claim)
            continue;
        sl_testimony_key_short_name(&ids, &key.locker, name);
        sl_log(sl, SL_LEVEL_INFO,
               _("a testimony by '%s' is locked, and the trustees can unlock it: safelight unlock "
                 "%s --reason TEXT"),
               e->fields->author.role != 0 ? sl_printable(e->fields->author.alias).text : "?",
               name);
        if (!sl_testimony_key_is_confirmed(e))
            sl_log(sl, SL_LEVEL_INFO,
                   e->decision == SL_REJECTED
                       ? _("%s is blocked as a thief's work: the trustees must vouch for it")
                       : _("%s is unconfirmed: the trustees must vouch for it"),
                   name);
    }
    return SL_OK;
}

sl_rc sl_list_testimony(struct sl *sl, const struct sl_key_location *at,
                        sl_testimony_each *callback, void *ctx, uint64_t *locked_count,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(testimony_record) record = { 0 };

    *locked_count = 0;
    SL_TRY(sl_testimony_record_load(sl, at, &record, err));
    for (size_t i = 0; i < record.testimonies.count; i++)
        SL_TRY(report_testimony(sl, &record, &record.testimonies.at[i], callback, ctx, err));
    *locked_count = record.entries.locked_count;
    return list_locked_statements(sl, &record, err);
}

/* ---- Showing one testimony with its attachments ---- */

static sl_rc fetch_all_attachments(struct sl *sl, struct sl_testimony_record *record,
                                   const struct sl_testimony_item *testimony, const char *folder,
                                   struct sl_err *err)
{
    SL_AUTO_CLEAR(export_output) output = { .out.fd = -1 };
    char name[SL_ATTACHMENT_NAME_TEXT];

    SL_TRY(sl_export_output_open_folder(sl, folder, false, &output, err));
    for (size_t i = 0; i < testimony->file_count; i++) {
        if (!sl_testimony_attachment_name(testimony->files[i], name))
            return sl_fail(err, SL_E_BROKEN,
                           _("a file attached to this testimony has an invalid name"));
        SL_TRY(sl_testimony_fetch_attachment(record, testimony->files[i], &output, name, err));
    }
    return SL_OK;
}

sl_rc sl_testimony_show(struct sl *sl, const struct sl_key_location *at, const char *id,
                        const char *out, sl_testimony_each *callback, void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(testimony_record) record = { 0 };
    const struct sl_testimony_item *testimony = NULL;

    SL_TRY(sl_testimony_record_load(sl, at, &record, err));
    SL_TRY(sl_testimony_find_unique(sl, &record.testimonies, id, &testimony, err));
    SL_TRY(report_testimony(sl, &record, testimony, callback, ctx, err));
    return out != NULL ? fetch_all_attachments(sl, &record, testimony, out, err) : SL_OK;
}
