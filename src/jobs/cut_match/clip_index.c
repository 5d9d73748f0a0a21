/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds the index of clips from the manifests of the selected rolls.
 */
#include "cut_match/clip_index.h"

#include <stdio.h>
#include <string.h>

#include "cut_match/card_hints.h"
#include "journal/answered.h"
#include "restore/name_mark.h"
#include "select/proxies.h"

enum mark_group { MARK_OF_FILE, MARK_OF_FOLDER };

/* In the index's `data`, each record is followed by the file's path. */
struct file_record {
    uint64_t size, path_bytes;
};

struct builder {
    struct sl_clip_index *index;
    /* has the fields that describe the current roll and folder */
    struct sl_clip_index_entry row_template;
    /* the row being built, to which more frames of a sequence may be added */
    struct sl_clip_index_entry pending;
    char key[SL_CLIP_KEY_BYTES], folder[SL_PATH_MAX + 1];
};

uint64_t sl_clip_index_hash_name(const char *text)
{
    uint8_t digest[SL_SHA256_BYTES];
    uint64_t start = 0;

    sl_sha256_of(sl_view_of(text), digest);
    memcpy(&start, digest, sizeof start);
    return start | 1;
}

struct sl_clip_index_entry sl_clip_index_get(const struct sl_clip_index *index, size_t row)
{
    struct sl_clip_index_entry found = { 0 };

    (void)sl_name_index_get_value(&index->rows, row, &found);
    return found;
}

const char *sl_clip_index_copy_text(const struct sl_clip_index *index,
                                    struct sl_clip_index_span text, char ret[SL_PATH_MAX + 1])
{
    sl_paged_read(&index->data, text.at, ret, text.bytes);
    ret[text.bytes] = '\0';
    return ret;
}

bool sl_clip_index_next_file(const struct sl_clip_index *index, struct sl_clip_index_span *files,
                             char path[SL_PATH_MAX + 1], uint64_t *size)
{
    struct file_record record;

    if (files->bytes < sizeof record)
        return false;
    sl_paged_read(&index->data, files->at, &record, sizeof record);
    const struct sl_clip_index_span text = { files->at + sizeof record, (size_t)record.path_bytes };
    (void)sl_clip_index_copy_text(index, text, path);
    files->at += sizeof record + text.bytes;
    files->bytes -= sizeof record + text.bytes;
    *size = record.size;
    return true;
}

static bool find_marked_text(const struct sl_clip_index *index, enum mark_group group,
                             const char *mark, char ret[SL_PATH_MAX + 1])
{
    const struct sl_view name = { (const uint8_t *)mark, SL_NAME_MARK_BYTES };
    const size_t row = sl_name_index_lower_bound(&index->marks, group, name);
    struct sl_clip_index_span text = { 0 };

    if (!sl_name_index_row_matches(&index->marks, row, group, name))
        return false;
    (void)sl_name_index_get_value(&index->marks, row, &text);
    (void)sl_clip_index_copy_text(index, text, ret);
    return true;
}

bool sl_clip_index_find_marked_key(const struct sl_clip_index *index, const char *key,
                                   char ret[SL_PATH_MAX + 1])
{
    const char *mark = sl_name_mark_find(sl_view_of(key));

    return mark != NULL && mark[SL_NAME_MARK_BYTES] == '\0' &&
           find_marked_text(index, MARK_OF_FILE, mark, ret);
}

void sl_clip_index_unmark_folders(const struct sl_clip_index *index, char folders[SL_PATH_MAX + 1])
{
    char stored[SL_PATH_MAX + 1];

    for (char *at = folders + 1, *end; (end = strchr(at, '/')) != NULL; at = strchr(at, '/') + 1) {
        const struct sl_view name = { (const uint8_t *)at, (size_t)(end - at) };
        const char *mark = sl_name_mark_find(name);
        if (mark == NULL || !find_marked_text(index, MARK_OF_FOLDER, mark, stored) ||
            strlen(folders) - name.len + strlen(stored) > SL_PATH_MAX)
            continue;
        const size_t len = strlen(stored);
        memmove(at + len, end, strlen(end) + 1);
        memcpy(at, stored, len + 1);
        at[len] = '/';
    }
}

static sl_rc store_text(struct builder *b, const char *text, struct sl_clip_index_span *ret,
                        struct sl_err *err)
{
    *ret = (struct sl_clip_index_span){ b->index->data.len, strlen(text) };
    return sl_paged_append(&b->index->data, text, ret->bytes, err);
}

static sl_rc add_mark(struct builder *b, enum mark_group group, struct sl_view name,
                      const char *text, struct sl_err *err)
{
    char mark[SL_NAME_MARK_BYTES + 1];
    struct sl_clip_index_span span;

    sl_name_mark_of(name, mark);
    SL_TRY(store_text(b, text, &span, err));
    return sl_name_index_add(&b->index->marks, group, sl_view_of(mark), &span, err);
}

/* Indexes the folders of `path` that the previous file's path did not have. */
static sl_rc add_new_folder_names(struct builder *b, const char *path, struct sl_err *err)
{
    char name[SL_PATH_MAX + 1], normalised[SL_CLIP_KEY_BYTES];

    for (const char *at = path, *end; (end = strchr(at, '/')) != NULL; at = end + 1) {
        if (strncmp(b->folder, path, (size_t)(end - path) + 1) == 0)
            continue;
        (void)snprintf(name, sizeof name, "%.*s", (int)(end - at), at);
        SL_TRY(sl_clip_name_normalise(name, normalised, sizeof normalised, err));
        SL_TRY(add_mark(b, MARK_OF_FOLDER, sl_view_of(name), normalised, err));
        SL_TRY(sl_name_index_add(&b->index->folders, 0, sl_view_of(normalised), NULL, err));
    }
    return SL_OK;
}

static sl_rc add_pending_files_to_clip_index(struct builder *b, struct sl_err *err)
{
    if (b->pending.files.bytes > 0)
        SL_TRY(sl_name_index_add(&b->index->rows, 0, sl_view_of(b->key), &b->pending, err));
    b->pending.files.bytes = 0;
    return SL_OK;
}

static sl_rc set_current_folder(struct builder *b, const char *path, struct sl_err *err)
{
    char normalised[SL_PATH_MAX + 1];
    const size_t len = (size_t)(sl_card_hints_basename(path) - path);

    if (b->row_template.folder.bytes > 0 && strlen(b->folder) == len &&
        memcmp(b->folder, path, len) == 0)
        return SL_OK;
    SL_TRY(add_pending_files_to_clip_index(b, err));
    SL_TRY(add_new_folder_names(b, path, err));
    (void)snprintf(b->folder, sizeof b->folder, "%.*s", (int)len, path);
    SL_TRY(sl_card_hints_folders_of_path(path, normalised, err));
    b->row_template.is_p2 = sl_card_hints_strip_p2_folder(normalised);
    b->row_template.folder_id = sl_clip_index_hash_name(normalised);
    return store_text(b, normalised, &b->row_template.folder, err);
}

static sl_rc index_manifest_line(void *ctx, const struct sl_manifest_line *l, struct sl_err *err)
{
    struct builder *b = ctx;
    struct sl_clip_index *index = b->index;
    const struct file_record record = { l->size, l->path_bytes };
    char path[SL_PATH_MAX + 1];
    struct sl_clip_file file;
    uint64_t sum = 0;
    size_t word_count = 1;

    if (l->type != SL_MANIFEST_FILE || l->generated_kind[0] != '\0' || l->path_bytes > SL_PATH_MAX)
        return SL_OK;
    (void)snprintf(path, sizeof path, "%.*s", (int)l->path_bytes, (const char *)l->path);
    SL_TRY(sl_clip_name_describe(path, &file, err));
    for (const char *c = file.stem; *c != '\0'; c++)
        word_count += *c == ' ' ? 1 : 0;
    if (word_count > index->max_words)
        index->max_words = word_count;
    SL_TRY(set_current_folder(b, path, err));
    if (b->pending.files.bytes == 0 || file.traits.role != SL_CLIP_FRAME ||
        b->pending.traits.role != SL_CLIP_FRAME || strcmp(b->key, file.key) != 0 ||
        strcmp(b->pending.traits.extension, file.traits.extension) != 0) {
        SL_TRY(add_pending_files_to_clip_index(b, err));
        SL_TRY(add_mark(b, MARK_OF_FILE, sl_view_of(sl_card_hints_basename(path)), file.key, err));
        b->pending = b->row_template;
        b->pending.traits = file.traits;
        b->pending.files.at = index->data.len;
        (void)snprintf(b->key, sizeof b->key, "%s", file.key);
    }
    memcpy(&sum, l->sha256, sizeof sum);
    b->pending.hash_sum += sum;
    b->pending.files.bytes += sizeof record + l->path_bytes;
    SL_TRY(sl_paged_append(&index->data, &record, sizeof record, err));
    SL_TRY(sl_paged_append(&index->data, l->path, l->path_bytes, err));
    return file.series[0] == '\0'
               ? SL_OK
               : sl_name_index_add(&index->rows, 0, sl_view_of(file.series), &b->pending, err);
}

static sl_rc card_name_of_roll(const char *roll, char ret[SL_CLIP_KEY_BYTES], struct sl_err *err)
{
    char name[SL_ROLL_NAME_TEXT];

    sl_proxies_original_roll_name(roll, name);
    name[strcspn(name, "~")] = '\0';
    return sl_clip_name_normalise(name, ret, SL_CLIP_KEY_BYTES, err);
}

static sl_rc set_current_roll(struct builder *b, size_t position, const char *name,
                              struct sl_err *err)
{
    char normalised[SL_CLIP_KEY_BYTES], original[SL_ROLL_NAME_TEXT];

    SL_TRY(card_name_of_roll(name, normalised, err));
    b->row_template =
        (struct sl_clip_index_entry){ .roll = position,
                                      .in_proxy_roll = sl_proxies_is_proxy_roll(name),
                                      .card_id = sl_clip_index_hash_name(normalised) };
    SL_TRY(store_text(b, normalised, &b->row_template.card, err));
    sl_proxies_original_roll_name(name, original);
    SL_TRY(sl_clip_name_normalise(original, normalised, sizeof normalised, err));
    SL_TRY(add_mark(b, MARK_OF_FOLDER, sl_view_of(original), normalised, err));
    return store_text(b, normalised, &b->row_template.roll_name, err);
}

sl_rc sl_clip_index_build(struct sl *sl, const struct sl_production *prod,
                          const struct sl_selection *selection, struct sl_clip_index *ret,
                          struct sl_err *err)
{
    struct builder b = { .index = ret };

    *ret = (struct sl_clip_index){
        .rows = sl_name_index_new(selection->pager, sizeof(struct sl_clip_index_entry)),
        .cards = sl_name_index_new(selection->pager, 0),
        .folders = sl_name_index_new(selection->pager, 0),
        .marks = sl_name_index_new(selection->pager, sizeof(struct sl_clip_index_span)),
        .data.pager = selection->pager,
    };
    for (size_t i = 0; i < selection->journal->roll_count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(selection->journal, i);
        SL_TRY(card_name_of_roll(roll.name, b.key, err));
        SL_TRY(sl_name_index_add(&ret->cards, 0, sl_view_of(b.key), NULL, err));
    }
    SL_TRY(sl_name_index_build(&ret->cards, err));
    for (size_t i = 0; i < selection->rolls.count; i++) {
        struct sl_selection_item item;
        struct sl_err cause = { 0 };
        SL_TRY(sl_selection_get_restore_args(sl, prod, selection, i, &item, err));
        SL_TRY(set_current_roll(&b, i, item.roll.name, err));
        sl_rc rc = sl_restore_list_files(&item.args, index_manifest_line, &b, &cause);
        if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
            return sl_fail_from(err, rc, &cause);
        /* An unreadable roll only causes a warning, because the readable files may include every
         * clip that is needed. */
        if (rc != SL_OK)
            sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
        ret->may_be_incomplete |=
            rc != SL_OK && (unsigned)__builtin_popcount(item.roll.verified_keepers |
                                                        item.roll.read_back) >= prod->vault->need;
        SL_TRY(add_pending_files_to_clip_index(&b, err));
    }
    unsigned unreachable = 0;
    for (size_t i = 0; i < selection->journal->keeper_count; i++)
        unreachable += sl_journal_keeper_answered(&selection->journal->keepers[i]) ? 0 : 1;
    ret->may_be_incomplete |= unreachable > prod->vault->need;
    /* Parcels bring the proxy clips first, so their originals are still to come. */
    ret->may_be_incomplete &= !sl_journal_is_only_from_parcels(selection->journal);
    SL_TRY(sl_name_index_build(&ret->folders, err));
    SL_TRY(sl_name_index_build(&ret->marks, err));
    return sl_name_index_build(&ret->rows, err);
}

void sl_clip_index_clear(struct sl_clip_index *index)
{
    sl_name_index_clear(&index->rows);
    sl_name_index_clear(&index->cards);
    sl_name_index_clear(&index->folders);
    sl_name_index_clear(&index->marks);
    sl_paged_clear(&index->data);
}
