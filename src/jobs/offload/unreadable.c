/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports, records and skips unreadable files and folders when they are first found, so that one
 * pass over a failing card saves everything that is still readable. Adds them to the verdict.
 */
#include "offload/unreadable.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

#define PATH_BYTES_MAX (8u << 20)
#define REPORTED_MAX   16u

static sl_rc copy_error(const struct sl_err *cause, struct sl_err *err)
{
    if (err != NULL)
        *err = *cause;
    return cause->rc;
}

static struct sl_view item_path(const struct unreadable_list *list,
                                const struct unreadable_item *item)
{
    return (struct sl_view){ list->paths.at + item->path_at, item->path_bytes };
}

static struct unreadable_item *find_item_by_path(const struct unreadable_list *list,
                                                 struct sl_view path)
{
    for (size_t i = 0; i < list->count; i++)
        if (list->at[i].path_bytes == path.len &&
            memcmp(item_path(list, &list->at[i]).at, path.at, path.len) == 0)
            return &list->at[i];
    return NULL;
}

/* The offload's mutex must be held. Sets *is_new if the path was not in the list. */
static sl_rc put_unreadable_path(struct unreadable_list *list, struct sl_view path,
                                 const struct unreadable_item *record, bool *is_new,
                                 struct sl_err *err)
{
    struct unreadable_item *existing = find_item_by_path(list, path);
    void *at = list->at;

    *is_new = existing == NULL;
    if (existing != NULL) {
        existing->kind = record->kind < existing->kind ? record->kind : existing->kind;
        return SL_OK;
    }
    if (list->paths.limit == 0)
        list->paths = sl_buf_upto(PATH_BYTES_MAX);
    if (list->count == SL_UNREADABLE_ITEMS_MAX || list->paths.len + path.len > PATH_BYTES_MAX) {
        list->omitted++;
        return SL_OK;
    }
    SL_TRY(sl_array_grow(&at, list->count, &list->capacity, sizeof *list->at, err));
    list->at = at;
    list->at[list->count] = *record;
    list->at[list->count].path_at = list->paths.len;
    list->at[list->count].path_bytes = path.len;
    SL_TRY(sl_buf_put(&list->paths, path, err));
    list->count++;
    return SL_OK;
}

static void describe_unreadable_item(enum sl_unreadable_kind kind, struct sl_view path,
                                     struct sl_err *ret)
{
    char shown[200];
    const struct sl_tag *tag = SL_TAG("card-file-unreadable", .file = shown);

    (void)sl_message_escape(path, shown, sizeof shown);
    if (kind == SL_UNREADABLE_FILE)
        (void)sl_fail_as(ret, SL_E_UNSAFE, tag,
                         _("'%s' cannot be read completely: the readable data is stored with "
                           "\".partly\" in its name"),
                         shown);
    else if (kind == SL_UNREADABLE_AT_FIRST)
        (void)sl_fail_as(ret, SL_E_UNSAFE, tag,
                         _("'%s' could be read completely only on a retry: it is stored with "
                           "\".partly\" in its name"),
                         shown);
    else if (kind == SL_UNREADABLE_ENTRY)
        (void)sl_fail_as(ret, SL_E_UNSAFE, tag,
                         _("'%s' was left out: it cannot be read from the card"), shown);
    else if (kind == SL_UNREADABLE_FOLDER)
        (void)sl_fail_as(
            ret, SL_E_UNSAFE, tag,
            _("folder '%s' cannot be listed completely: the rest of its content was left out"),
            shown);
    else
        (void)sl_fail_as(
            ret, SL_E_UNSAFE, tag,
            _("'%s' could be read only once: it is stored, but was not confirmed by a second read"),
            shown);
}

static sl_rc note_unreadable(struct offload *o, struct sl_view path,
                             const struct unreadable_item *record, struct sl_err *err)
{
    struct sl_err message = { 0 };
    bool is_new = false;

    sl_mutex_lock(o->mutex);
    sl_rc rc = put_unreadable_path(&o->unreadable, path, record, &is_new, err);
    sl_mutex_unlock(o->mutex);
    describe_unreadable_item(record->kind, path, &message);
    if (is_new)
        sl_reporter_warn(o->args->reporter, SL_CAUSE(&message), "%s", message.text);
    return rc;
}

sl_rc sl_unreadable_add_current_item(struct offload *o, enum sl_unreadable_kind kind,
                                     struct sl_err *err)
{
    const struct sl_card_item *item = o->reader.item;
    const struct unreadable_item record = { .kind = kind,
                                            .stamp = item->stamp,
                                            .mode = item->mode };

    return note_unreadable(o, sl_card_item_path(item), &record, err);
}

void sl_unreadable_mark_recovered(struct offload *o, size_t number)
{
    struct sl_err message = { 0 };

    sl_mutex_lock(o->mutex);
    struct unreadable_item *item = &o->unreadable.at[number];
    item->kind = SL_UNREADABLE_AT_FIRST;
    describe_unreadable_item(item->kind, item_path(&o->unreadable, item), &message);
    sl_mutex_unlock(o->mutex);
    sl_reporter_say(o->args->reporter, SL_LEVEL_INFO, SL_CAUSE(&message), "%s", message.text);
}

static bool is_bad_sector_on_present_card(struct offload *o, const struct sl_err *cause)
{
    return sl_card_is_bad_sector_error(cause) && !sl_card_is_gone(o->card);
}

/* The skipped file gets no line in this part's manifest. Any of its data that is already in packs
 * belongs to no file, and check.c does not compare it. */
sl_rc sl_unreadable_try_skip_file(struct offload *o, const struct sl_err *cause, struct sl_err *err)
{
    struct reader *r = &o->reader;

    if (r->generated_item != NULL || r->item->type != SL_CARD_FILE ||
        !is_bad_sector_on_present_card(o, cause))
        return copy_error(cause, err);
    SL_TRY(sl_unreadable_add_current_item(o, SL_UNREADABLE_FILE, err));
    sl_hashing_wait_for_pieces(o, UINT64_MAX);
    r->reused_bytes -= r->reused_file != NULL ? r->file_offset : 0;
    r->reused_file = NULL;
    sl_first_read_free(SL_TAKE(r->first_read));
    r->in_file = false;
    r->item->type = SL_CARD_UNREADABLE;
    SL_TRY(sl_offload_mhl_note_if_unreadable(o, err));
    sl_offload_add_current_item_to_digest(o, NULL);
    sl_offload_count_item(r);
    return SL_OK;
}

sl_rc sl_unreadable_try_skip_reread(struct offload *o, struct sl_view path,
                                    const struct sl_err *cause, struct sl_err *err)
{
    const struct unreadable_item record = { .kind = SL_UNREADABLE_SECOND_READ };

    return is_bad_sector_on_present_card(o, cause) ? note_unreadable(o, path, &record, err)
                                                   : copy_error(cause, err);
}

bool sl_unreadable_has_path(struct offload *o, struct sl_view path)
{
    sl_mutex_lock(o->mutex);
    bool found = find_item_by_path(&o->unreadable, path) != NULL;
    sl_mutex_unlock(o->mutex);
    return found;
}

size_t sl_unreadable_count(const struct offload *o)
{
    sl_mutex_lock(o->mutex);
    size_t count = o->unreadable.count;
    sl_mutex_unlock(o->mutex);
    return count;
}

bool sl_unreadable_has_any(const struct offload *o)
{
    return sl_unreadable_count(o) > 0;
}

void sl_unreadable_add_verdict_facts(const struct offload *o, struct sl_verdict_facts *f)
{
    const struct unreadable_list *list = &o->unreadable;
    struct sl_err message = { 0 };
    uint64_t omitted = list->omitted;

    for (size_t i = 0; i < list->count; i++) {
        bool in_second_read = list->at[i].kind == SL_UNREADABLE_SECOND_READ;
        describe_unreadable_item(list->at[i].kind, item_path(list, &list->at[i]), &message);
        if (i < REPORTED_MAX)
            sl_verdict_set_reason_from(
                f, in_second_read ? SL_UNSAFE_READ_UNCONFIRMED : SL_UNSAFE_LEFT_OUT, &message);
        else
            sl_verdict_flag_unsafe_reason(f, in_second_read ? SL_UNSAFE_READ_UNCONFIRMED
                                                            : SL_UNSAFE_LEFT_OUT);
        omitted += i < REPORTED_MAX ? 0 : 1;
    }
    if (omitted > 0)
        sl_verdict_set_reason_text(
            f, SL_UNSAFE_LEFT_OUT, SL_TAG("more", .count = SL_NUMBER(omitted)),
            _("%" PRIu64 " more items could not be read completely: they are listed in "
              "partly.txt in the roll"),
            omitted);
    if (sl_unreadable_has_any(o))
        sl_verdict_set_reason_text(
            f, SL_REMARK_IF_UNSAFE, SL_TAG("try-another-reader"),
            _("another card reader may be able to read the card: try one, and run the "
              "same offload again"));
}

void sl_unreadable_clear(struct offload *o)
{
    sl_unreadable_rescue_clear(o);
    free(o->unreadable.at);
    sl_buf_clear(&o->unreadable.paths);
    o->unreadable = (struct unreadable_list){ 0 };
}
