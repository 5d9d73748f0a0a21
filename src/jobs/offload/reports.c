/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passes the files read during an offload to the report writer, stores the report with the roll,
 * and writes the user's local copy with the verdict.
 */
#include "offload/reports.h"

#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "mhl/text.h"
#include "offload/internal.h"

/* If the card already uses this name, '~' is appended until the name is free. */
#define FOLDER           "safelight-report"
#define FOLDER_NAMES_MAX 64u
#define PIECE_BYTES      (64u << 10)

/* ---- collecting clips and camera details for the report, before the card is read ---- */

sl_rc sl_reports_create_thumbnail_extractor(struct offload *o, struct sl_err *err)
{
    const struct sl_offload_args *args = o->args;

    return args->dry_run || args->proxy_run != NULL || args->listed_count > 0
               ? SL_OK
               : sl_thumbnails_new(args, o->card, &o->reports.thumbnails, err);
}

void sl_reports_note_item(struct offload *o, const struct sl_card_item *item)
{
    const size_t len = strlen(FOLDER);

    if (o->reports.thumbnails != NULL)
        sl_thumbnails_add_if_clip(o->reports.thumbnails, item);
    if (item->path_bytes < len || item->path_bytes >= len + FOLDER_NAMES_MAX ||
        strncasecmp(item->path, FOLDER, len) != 0)
        return;
    if (strspn(item->path + len, "~") == item->path_bytes - len)
        o->reports.names_taken |= UINT64_C(1) << (item->path_bytes - len);
}

void sl_reports_set_camera(struct offload *o, const struct sl_camera_scan *camera_scan)
{
    locale_t old_locale = sl_message_pause_translation();

    sl_camera_make_report(camera_scan, &o->reports.camera);
    sl_message_resume_translation(old_locale);
}

/* ---- writing the report while the card is read ---- */

static const char *const HASHES[] = { "sha256", "xxh128", "c4" };

static unsigned count_hash_kinds(const struct offload *o)
{
    return o->args->mhl.c4 ? 3 : 2;
}

/* Registers the report's folder, and one file for each format. Sets *named to false if the card
 * already uses every candidate folder name. */
static sl_rc register_report_files(struct offload *o, bool *has_free_name, struct sl_err *err)
{
    char folder[sizeof FOLDER + FOLDER_NAMES_MAX], path[sizeof folder + SL_ALIAS_MAX + 8];
    struct reports *r = &o->reports;
    struct generated_file *unused = NULL;
    size_t tildes = 0;

    while (tildes < FOLDER_NAMES_MAX && (r->names_taken >> tildes & 1) != 0)
        tildes++;
    *has_free_name = tildes < FOLDER_NAMES_MAX;
    if (!*has_free_name)
        return SL_OK;
    (void)snprintf(folder, sizeof folder, "%s", FOLDER);
    memset(folder + strlen(FOLDER), '~', tildes);
    folder[strlen(FOLDER) + tildes] = '\0';
    SL_TRY(sl_generated_files_add(o, SL_MANIFEST_REPORT, folder, true, &unused, err));
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        (void)snprintf(path, sizeof path, "%s/%s.%s", folder, o->args->roll,
                       sl_report_format_name(k));
        SL_TRY(sl_generated_files_add(o, SL_MANIFEST_REPORT, path, false, &r->files[k], err));
    }
    return SL_OK;
}

static sl_rc append_to_report_file(void *ctx, struct sl_view text, struct sl_err *err)
{
    return sl_scratch_append(((struct generated_file *)ctx)->content, text, err);
}

static sl_rc create_report_writer(struct offload *o, struct sl_err *err)
{
    struct reports *r = &o->reports;
    struct sl_report_sink sinks[SL_REPORT_FORMATS];
    const char *remarks[SL_CAMERA_REMARKS_MAX + 1], *keepers[SL_KEEPERS_MAX];
    char omitted[SL_REASON_TEXT];
    struct sl_report_facts facts = { .locker = o->args->vault->lockers[o->args->locker].alias,
                                     .roll = o->args->roll,
                                     .card_type = r->camera.id,
                                     .card = r->camera.display_name,
                                     .clips = r->camera.clips,
                                     .files = o->identity.totals.files,
                                     .folders = o->identity.totals.folders,
                                     .bytes = o->identity.totals.bytes,
                                     .remarks = remarks,
                                     .remark_count = r->camera.remark_count,
                                     .keepers = keepers,
                                     .keeper_count = o->slot_count,
                                     .need = o->args->vault->need,
                                     .started_s = o->state.started_s,
                                     .version = SL_VERSION_TEXT,
                                     .hashes = HASHES,
                                     .hash_count = count_hash_kinds(o),
                                     .host = o->args->report.host,
                                     .card_path = o->args->report.from };

    for (unsigned i = 0; i < r->camera.remark_count; i++)
        remarks[i] = r->camera.remarks[i];
    if (r->deferred_items != NULL && sl_reports_omitted_thumbnails_text(o, omitted))
        remarks[facts.remark_count++] = omitted;
    for (size_t i = 0; i < o->slot_count; i++)
        keepers[i] = o->slots[i].info->alias;
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++)
        sinks[k] = (struct sl_report_sink){ r->files[k], append_to_report_file };
    return sl_report_new(&facts, sinks, &r->report, err);
}

sl_rc sl_reports_begin(struct offload *o, struct sl_err *err)
{
    struct reports *r = &o->reports;
    bool named = false, has_clips = false;

    if ((o->state.complete && o->args->report_output == NULL) || o->args->proxy_run != NULL)
        return SL_OK;
    SL_TRY(register_report_files(o, &named, err));
    if (!named)
        return SL_OK;
    if (r->thumbnails != NULL)
        SL_TRY(sl_thumbnails_start(r->thumbnails, &has_clips, err));
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++)
        r->files[k]->varies = has_clips;
    if (has_clips)
        return sl_scratch_new(o->args->home, o->args->vault, &r->deferred_items, err);
    locale_t old_locale = sl_message_pause_translation();
    sl_rc rc = create_report_writer(o, err);
    sl_message_resume_translation(old_locale);
    return rc;
}

/* The report's data about one file or folder. In `deferred_items`, each record is followed by its
 * path. */
struct item_record {
    struct sl_card_stamp stamp;
    size_t path_bytes;
    bool is_folder;
    struct sl_content_digest digest;
    uint8_t c4[SL_HASH_BYTES_MAX];
};

static sl_rc add_item_to_report(struct offload *o, const struct item_record *record,
                                const char *path, struct sl_err *err)
{
    char sha256[2 * SL_SHA256_BYTES + 1] = { 0 }, xxh128[SL_MHL_DIGEST_TEXT_SIZE],
                                      c4[SL_MHL_DIGEST_TEXT_SIZE];
    const char *const hashes[] = { sha256, xxh128, c4 };
    const struct sl_thumbnail *thumb = o->reports.deferred_items != NULL && !record->is_folder
                                           ? sl_thumbnails_find(o->reports.thumbnails, path)
                                           : NULL;
    struct sl_report_clip clip;
    const struct sl_report_item item = { .is_folder = record->is_folder,
                                         .path = { (const uint8_t *)path, record->path_bytes },
                                         .mtime_s = record->stamp.mtime_s,
                                         .mtime_ns = record->stamp.mtime_ns,
                                         .size = record->stamp.size,
                                         .hashes = hashes,
                                         .clip = thumb != NULL ? &clip : NULL };

    if (thumb != NULL)
        clip = sl_reports_describe_clip(o, thumb);
    if (!record->is_folder) {
        sl_hex_encode((struct sl_view){ record->digest.sha256, sizeof record->digest.sha256 },
                      sha256);
        sl_mhl_format_digest(SL_HASH_XXH128, record->digest.xxh128, xxh128);
    }
    if (!record->is_folder && o->args->mhl.c4)
        sl_mhl_format_digest(SL_HASH_C4, record->c4, c4);
    return sl_report_add_item(o->reports.report, &item, err);
}

sl_rc sl_reports_add_item(struct offload *o, const struct sl_content_digest *d, struct sl_err *err)
{
    const struct sl_card_item *item = o->reader.item;
    struct reports *r = &o->reports;
    struct item_record record = { .stamp = item->stamp,
                                  .path_bytes = item->path_bytes,
                                  .is_folder = d == NULL };

    if (r->files[0] == NULL || o->reader.generated_item != NULL)
        return SL_OK;
    if (d != NULL)
        record.digest = *d;
    if (d != NULL && o->args->mhl.c4)
        memcpy(record.c4, o->mhl.last_digests.at[SL_HASH_C4], sizeof record.c4);
    if (r->deferred_items != NULL) {
        if (sl_unreadable_has_any(o))
            sl_thumbnails_stop_reading_card(r->thumbnails);
        SL_TRY(sl_scratch_append(r->deferred_items,
                                 (struct sl_view){ (const uint8_t *)&record, sizeof record }, err));
        return sl_scratch_append(r->deferred_items, sl_card_item_path(item), err);
    }
    locale_t old_locale = sl_message_pause_translation();
    sl_rc rc = add_item_to_report(o, &record, item->path, err);
    sl_message_resume_translation(old_locale);
    return rc;
}

/* Adds every complete record in `bytes` to the report, and sets *used to their total length. */
static sl_rc add_deferred_items_to_report(struct offload *o, struct sl_view bytes, size_t *used,
                                          struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];
    struct item_record record;

    for (*used = 0; bytes.len - *used >= sizeof record;
         *used += sizeof record + record.path_bytes) {
        memcpy(&record, bytes.at + *used, sizeof record);
        if (bytes.len - *used - sizeof record < record.path_bytes)
            break;
        memcpy(path, bytes.at + *used + sizeof record, record.path_bytes);
        path[record.path_bytes] = '\0';
        SL_TRY(add_item_to_report(o, &record, path, err));
    }
    return SL_OK;
}

/* A report with clips is written only at the end, when their metadata is known: the clips come
 * before the file list, and each file's row describes its clip. */
static sl_rc write_deferred_report(struct offload *o, struct sl_err *err)
{
    const uint64_t size = sl_scratch_bytes(o->reports.deferred_items);
    uint8_t piece[PIECE_BYTES];
    size_t used = 0;

    SL_TRY(create_report_writer(o, err));
    sl_rc rc = sl_reports_add_thumbnails(o, err);
    for (uint64_t at = 0; rc == SL_OK && at < size; at += used) {
        size_t len = size - at < sizeof piece ? (size_t)(size - at) : sizeof piece;
        rc = sl_scratch_read(o->reports.deferred_items, at, piece, len, err);
        if (rc == SL_OK)
            rc = add_deferred_items_to_report(o, (struct sl_view){ piece, len }, &used, err);
    }
    sl_wipe(piece, sizeof piece);
    return rc;
}

sl_rc sl_reports_finish(struct offload *o, struct sl_err *err)
{
    struct reports *r = &o->reports;

    if (r->files[0] == NULL)
        return SL_OK;
    if (r->deferred_items != NULL) {
        if (sl_unreadable_has_any(o))
            sl_thumbnails_stop_reading_card(r->thumbnails);
        sl_thumbnails_finish_by_deadline(r->thumbnails);
        /* If the user stopped the run, write no incomplete report. The next run makes the missing
         * thumbnails. */
        SL_TRY(sl_reporter_check_cancelled(o->args->reporter, err));
    }
    locale_t old_locale = sl_message_pause_translation();
    sl_rc rc = r->deferred_items != NULL ? write_deferred_report(o, err) : SL_OK;
    if (rc == SL_OK)
        rc = sl_report_end(r->report, err);
    sl_message_resume_translation(old_locale);
    return rc;
}

void sl_reports_reset(struct offload *o)
{
    sl_report_free(SL_TAKE(o->reports.report));
    sl_scratch_free(SL_TAKE(o->reports.deferred_items));
    memset(o->reports.files, 0, sizeof o->reports.files);
}

void sl_reports_free_unless_wanted(struct offload *o)
{
    if (o->args->report_output != NULL)
        return;
    if (o->reports.deferred_items != NULL && o->reports.report != NULL)
        sl_reports_explain_missing_thumbnails(o);
    sl_thumbnails_free(SL_TAKE(o->reports.thumbnails));
    sl_reports_reset(o);
    sl_generated_files_clear(o);
}

/* ---- writing the user's local copy of the report ---- */

static sl_rc copy_report_with_verdict(const struct offload *o, unsigned format,
                                      const struct sl_report_verdict *verdict, struct sl_err *err)
{
    const struct sl_scratch *text = o->reports.files[format]->content;
    struct sl_report_copy copy = sl_report_copy_init(format, verdict, o->args->report_output);
    uint8_t piece[PIECE_BYTES];
    sl_rc rc = SL_OK;

    for (uint64_t at = 0, size = sl_scratch_bytes(text); rc == SL_OK && at < size;) {
        size_t len = size - at < sizeof piece ? (size_t)(size - at) : sizeof piece;
        rc = sl_scratch_read(text, at, piece, len, err);
        if (rc == SL_OK)
            rc = sl_report_copy_put_with_verdict(&copy, (struct sl_view){ piece, len }, err);
        at += len;
    }
    if (rc == SL_OK)
        rc = sl_report_copy_end(&copy, err);
    sl_wipe(piece, sizeof piece);
    sl_report_copy_clear(&copy);
    return rc;
}

void sl_reports_write_local_copy(const struct offload *o, const struct sl_verdict *v,
                                 const struct sl_unplugged *unplugged)
{
    const char *verified[SL_KEEPERS_MAX], *remarks[SL_CAMERA_REMARKS_MAX];
    const uint32_t verified_slots = sl_offload_verified_slots(o);
    struct sl_report_facts facts = { .remarks = remarks, .remark_count = o->camera.remark_count };
    struct sl_report_verdict verdict = { .verdict = v,
                                         .roll = o->args->roll,
                                         .verified_keepers = verified,
                                         .facts = &facts,
                                         .unplugged = *unplugged };
    struct sl_err cause = { 0 };

    if (o->reports.deferred_items != NULL && o->reports.report != NULL)
        sl_reports_explain_missing_thumbnails(o);
    if (o->args->report_output == NULL || o->reports.report == NULL)
        return;
    /* These are the translated remarks, as in the verdict. */
    for (unsigned i = 0; i < o->camera.remark_count; i++)
        remarks[i] = o->camera.remarks[i];
    for (size_t i = 0; i < o->slot_count; i++)
        if ((verified_slots >> i & 1) != 0)
            verified[verdict.verified_count++] = o->slots[i].info->alias;
    sl_rc rc = SL_OK;
    for (unsigned k = 0; k < SL_REPORT_FORMATS && rc == SL_OK; k++)
        rc = copy_report_with_verdict(o, k, &verdict, &cause);
    if (rc == SL_OK)
        return;
    sl_reporter_warn(o->args->reporter, SL_TAG("report-incomplete", .cause = &cause),
                     _("the report could not be written: %s"), cause.text);
}

void sl_reports_remark_if_folder_names_taken(const struct offload *o,
                                             struct sl_verdict_facts *facts)
{
    if (o->reports.names_taken == UINT64_MAX)
        sl_verdict_set_reason_text(
            facts, SL_REMARK, SL_TAG("report-incomplete"),
            _("the roll has no report: the report's folder needs a name, and the card "
              "already uses the name '%s' and all its alternatives"),
            FOLDER);
}
