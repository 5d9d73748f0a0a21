/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Groups each testimony with its attachments and later reviews. Anyone who seizes a kit can submit
 * testimony too, so an attachment counts only if it comes from the testimony's own session, and a
 * kit cannot review. If two testimonies have the same id, only a review can say which is meant.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "testimony/consent.h"

void sl_testimony_list_clear(struct sl_testimony_list *list)
{
    free(list->at);
    *list = (struct sl_testimony_list){ 0 };
}

static bool is_same_id(struct sl_view a, struct sl_view b)
{
    return a.len == b.len && a.len > 0 && memcmp(a.at, b.at, a.len) == 0;
}

static bool has_kind(const struct sl_testimony_entry *item, const char *kind)
{
    return sl_view_is(item->kind, kind);
}

/* An undecided file can be read, and holds the export back until a reviewer confirms it (ASK-5). */
static bool is_attachment_of(const struct sl_testimony_entry *item,
                             const struct sl_testimony_entry *submission)
{
    return has_kind(item, "file") && item->entry->session == submission->entry->session &&
           item->locker == submission->locker && is_same_id(item->about, submission->id) &&
           (sl_testimony_entry_is_trusted(item) || item->entry->decision == SL_UNDECIDED ||
            submission->entry->decision == SL_REJECTED);
}

/* Collects the testimony's attachments, and notes whether another testimony has the same id. */
static void link_related_entries(const struct sl_testimony_entries *entries,
                                 struct sl_testimony_item *testimony)
{
    for (size_t i = 0; i < entries->count; i++) {
        const struct sl_testimony_entry *item = &entries->at[i];
        if (item != testimony->submission && has_kind(item, "told") &&
            is_same_id(item->id, testimony->submission->id)) {
            testimony->shares_id = true;
            testimony->duplicate_id |= sl_testimony_entry_is_trusted(item);
        }
        if (is_attachment_of(item, testimony->submission) &&
            testimony->file_count < SL_ATTACHMENTS_MAX)
            testimony->files[testimony->file_count++] = item;
    }
}

/* ---- Additions that nobody has reviewed (TELL-18) ---- */

static bool is_linked(const struct sl_testimony_entry *a, const struct sl_testimony_entry *b)
{
    return is_same_id(a->about, b->id) || is_same_id(b->about, a->id) ||
           is_same_id(a->about, b->about);
}

/* "Do not show my account" means all its parts, so the mark follows the links in both directions.
 * `queue` has room for the index of every testimony. */
static void mark_account(struct sl_testimony_list *list, size_t addition, size_t *queue)
{
    size_t count = 0;

    queue[count++] = addition;
    for (size_t next = 0; next < count; next++) {
        const struct sl_testimony_entry *from = list->at[queue[next]].submission;
        for (size_t i = 0; i < list->count; i++) {
            struct sl_testimony_item *part = &list->at[i];
            if (i == addition || part->unreviewed_addition != NULL ||
                !is_linked(from, part->submission))
                continue;
            part->unreviewed_addition = &list->at[addition];
            queue[count++] = i;
        }
    }
}

static sl_rc find_unreviewed_additions(struct sl_testimony_list *list, struct sl_err *err)
{
    size_t *queue = calloc(list->count + 1, sizeof *queue);

    SL_TRY(sl_check_alloc(queue, err));
    for (size_t i = 0; i < list->count; i++)
        if (list->at[i].submission->about.len > 0 && list->at[i].consent_review == NULL &&
            !sl_testimony_entry_is_blocked(list->at[i].submission))
            mark_account(list, i, queue);
    free(queue);
    return SL_OK;
}

sl_rc sl_testimony_list_from_entries(const struct sl_testimony_entries *entries,
                                     struct sl_testimony_list *ret, struct sl_err *err)
{
    *ret = (struct sl_testimony_list){ .at = calloc(entries->count + 1, sizeof *ret->at) };
    SL_TRY(sl_check_alloc(ret->at, err));
    for (size_t i = 0; i < entries->count; i++) {
        /* Every other kind of entry is listed as a testimony, even an unknown kind (TELL-6). */
        if (has_kind(&entries->at[i], "file") || has_kind(&entries->at[i], "sorted"))
            continue;
        struct sl_testimony_item *testimony = &ret->at[ret->count++];
        testimony->submission = &entries->at[i];
        link_related_entries(entries, testimony);
        SL_TRY(sl_consent_apply_reviews(entries, testimony, err));
    }
    return find_unreviewed_additions(ret, err);
}

/* Several rolls may have the same name ("told-...~2"). The caller finds the right one by fetching
 * the attachment and comparing its hash, so even an untrusted roll will do. */
bool sl_testimony_find_attachment_roll(const struct sl_journal *j,
                                       const struct sl_testimony_entry *file, size_t nth,
                                       struct sl_roll *ret)
{
    struct sl_view name = sl_testimony_get_field(&file->content, "roll");
    /* An attachment with its own encryption belongs to a testimony for a person or the trustees,
     * and may be stored in any locker. */
    const bool encrypted = sl_testimony_get_field(&file->content, "sealed").len > 0;

    for (int locker = 0; name.len > 0 && locker < (int)j->vault->locker_count; locker++) {
        const size_t end =
            locker == file->locker || encrypted ? sl_journal_seek_roll(j, locker, name, true) : 0;
        for (size_t i = sl_journal_seek_roll(j, locker, name, false); i < end; i++) {
            *ret = sl_journal_roll_at(j, i);
            if (ret->complete && strcspn(ret->name, "~") == name.len && nth-- == 0)
                return true;
        }
    }
    for (size_t i = sl_journal_trusted_roll_count(j);
         name.len > 0 && i < sl_journal_total_roll_count(j); i++) {
        *ret = sl_journal_roll_at(j, i);
        if (ret->complete && ret->locker >= 0 && (ret->locker == file->locker || encrypted) &&
            strcspn(ret->name, "~") == name.len && memcmp(ret->name, name.at, name.len) == 0 &&
            nth-- == 0)
            return true;
    }
    return false;
}
