/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts one testimony, with its attachments, review and timestamps, to the form of the public
 * API.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/later_lockers.h"
#include "journal/news_count.h"
#include "testimony/consent.h"
#include "testimony/export_obstacles.h"

/* limit on the strings of one testimony, apart from those of its attachments */
#define STRINGS_MAX 24u

void sl_testimony_view_clear(struct sl_testimony_view *view)
{
    sl_wiped_buf_clear(&view->strings);
    free(view->files);
    *view = (struct sl_testimony_view){ 0 };
}

/* The buffer was allocated for all strings at once, so the returned pointer stays valid. */
static const char *copy_string(struct sl_testimony_view *view, struct sl_view text)
{
    const char *copy = (const char *)view->strings.at + view->strings.len;

    if (sl_buf_put(&view->strings, text, NULL) != SL_OK ||
        sl_buf_put(&view->strings, (struct sl_view){ (const uint8_t *)"", 1 }, NULL) != SL_OK)
        return "";
    return copy;
}

static const char *copy_field(struct sl_testimony_view *view, const struct sl_testimony_entry *item,
                              const char *name)
{
    return item == NULL ? "" : copy_string(view, sl_testimony_get_field(&item->content, name));
}

static size_t string_buffer_size(const struct sl_testimony_item *testimony)
{
    size_t bytes = testimony->submission->body.len + STRINGS_MAX +
                   sizeof(struct sl_testimony_name) +
                   (testimony->review != NULL ? testimony->review->body.len : 0);

    for (size_t i = 0; i < testimony->file_count; i++)
        bytes += testimony->files[i]->body.len;
    return bytes;
}

static uint64_t parse_number_or_zero(struct sl_view digits)
{
    uint64_t n = sl_view_number(digits);

    return n == UINT64_MAX ? 0 : n;
}

static bool has_locked_locker(const struct sl_journal *j)
{
    const struct sl_vault *v = j->vault;

    for (size_t i = 0; i < j->later_lockers.count; i++)
        if (sl_vault_find_locker_by_id(v, &j->later_lockers.at[i].announced.id, 0) < 0)
            return true;
    for (size_t i = 0; i < v->locker_count; i++)
        if (v->locker_identities[i] == NULL)
            return true;
    return false;
}

static void describe_attachments(const struct sl_testimony_record *record,
                                 const struct sl_testimony_item *testimony,
                                 struct sl_testimony_view *view)
{
    for (size_t i = 0; i < testimony->file_count; i++) {
        struct sl_roll roll;
        const bool found =
            sl_testimony_find_attachment_roll(record->journal, testimony->files[i], 0, &roll);
        view->files[i] = (struct sl_attachment){
            .name = copy_field(view, testimony->files[i], "name"),
            .sha256 = copy_field(view, testimony->files[i], "sha256"),
            .bytes = parse_number_or_zero(
                sl_testimony_get_field(&testimony->files[i]->content, "bytes")),
            .there = found,
            .locked = !found &&
                      sl_testimony_get_field(&testimony->files[i]->content, "sealed").len > 0 &&
                      has_locked_locker(record->journal),
        };
    }
}

/* The result is always a copy, because review.c recognises a new answer by its pointer. */
static const char *consent_to_string(struct sl_testimony_view *view,
                                     const struct sl_testimony_item *testimony)
{
    const struct sl_testimony_entry *review = testimony->review;

    if (review != NULL && testimony->consent == sl_review_allowed_consent(&review->content))
        return copy_field(view, review, "may");
    return copy_string(view, sl_view_of(sl_consent_format(testimony->consent)));
}

sl_rc sl_testimony_convert_to_api_struct(const struct sl_testimony_record *record,
                                         const struct sl_testimony_item *testimony,
                                         struct sl_testimony_view *ret, struct sl_err *err)
{
    const struct sl_vault *v = record->prod.vault;
    struct sl_timestamps_hashes hashes;
    const struct sl_journal_entry *e = testimony->submission->entry;
    const struct sl_testimony_name name = sl_export_obstacles_full_name(testimony);

    SL_TRY(sl_timestamps_hash_testimony(v, testimony->submission, &hashes, err));
    const struct sl_timestamps_match date = sl_timestamps_find_earliest(
        &record->timestamps, &hashes, SL_BY_TEXT_HASH | SL_BY_ENTRY_HASH);
    ret->files = calloc(testimony->file_count + 1, sizeof *ret->files);
    SL_TRY(sl_check_alloc(ret->files, err));
    SL_TRY(sl_wiped_buf_new(string_buffer_size(testimony), &ret->strings, err));
    describe_attachments(record, testimony, ret);
    SL_TRY(sl_journal_io_status(record->journal, err));
    ret->line = (struct sl_testimony_line){
        .id = copy_field(ret, testimony->submission, "id"),
        .about = copy_field(ret, testimony->submission, "about"),
        .text = copy_string(ret, testimony->submission->content.text),
        .locker = testimony->submission->locker >= 0
                      ? v->lockers[testimony->submission->locker].alias
                      : "",
        .author = e->fields->author.alias,
        .day = e->claimed_time,
        .timestamp = date.verified != NULL ? date.verified->verified_time : 0,
        .timestamp_unchecked = date.unverified != NULL ? date.unverified->unverified_time : 0,
        .reviewed = testimony->review != NULL,
        .twice = testimony->duplicate_id,
        .trusted = sl_testimony_entry_is_trusted(testimony->submission) ||
                   (e->decision == SL_UNDECIDED && testimony->consent != 0),
        .review = { .date = copy_field(ret, testimony->review, "date"),
                    .until = copy_field(ret, testimony->review, "until"),
                    .act = copy_field(ret, testimony->review, "act"),
                    .people = copy_field(ret, testimony->review, "who"),
                    .heard = copy_field(ret, testimony->review, "heard"),
                    .may = consent_to_string(ret, testimony),
                    .summary = testimony->review != NULL
                                   ? copy_string(ret, testimony->review->content.text)
                                   : "" },
        .files = ret->files,
        .file_count = testimony->file_count,
        .full_id = copy_string(ret, sl_view_of(name.text)),
        .held = sl_export_obstacles_reason(testimony, SL_CONSENT_ALL),
        .ask_again = sl_consent_must_ask_again(testimony),
        .withdrawal_unconfirmed =
            testimony->withdrawn && testimony->review != NULL &&
            !sl_news_count_keepers(v, record->journal, testimony->review->entry->held_by,
                                   SL_NEWS_MAJORITY)
                 .enough,
    };
    return SL_OK;
}
