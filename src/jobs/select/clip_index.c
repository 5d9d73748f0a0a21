/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds the index of clips from the manifests of the selected rolls.
 */
#include "select/clip_index.h"

#include <stdio.h>
#include <string.h>

#include "select/card_hints.h"
#include "select/proxies.h"

struct file_head { /* followed by the path */
    uint64_t size, path_bytes;
};

struct builder {
    struct sl_clip_index *index;
    struct sl_indexed place; /* the current roll and folder */
    struct sl_indexed open;  /* the row that may get more frames */
    char key[SL_CLIP_KEY_BYTES], folder[SL_PATH_MAX + 1];
};

uint64_t sl_name_hash(const char *text)
{
    uint8_t digest[SL_SHA256_BYTES];
    uint64_t start = 0;

    sl_sha256_of(sl_view_of(text), digest);
    memcpy(&start, digest, sizeof start);
    return start | 1;
}

struct sl_indexed sl_clip_index_row(const struct sl_clip_index *index, size_t row)
{
    struct sl_indexed found = { 0 };

    (void)sl_roster_note(&index->rows, row, &found);
    return found;
}

const char *sl_clip_index_text(const struct sl_clip_index *index, struct sl_index_span text,
                               char ret[SL_PATH_MAX + 1])
{
    sl_paged_read(&index->data, text.at, ret, text.bytes);
    ret[text.bytes] = '\0';
    return ret;
}

bool sl_clip_index_next_file(const struct sl_clip_index *index, struct sl_index_span *files,
                             char path[SL_PATH_MAX + 1], uint64_t *size)
{
    struct file_head head;

    if (files->bytes < sizeof head)
        return false;
    sl_paged_read(&index->data, files->at, &head, sizeof head);
    const struct sl_index_span text = { files->at + sizeof head, (size_t)head.path_bytes };
    (void)sl_clip_index_text(index, text, path);
    files->at += sizeof head + text.bytes;
    files->bytes -= sizeof head + text.bytes;
    *size = head.size;
    return true;
}

static sl_rc store_text(struct builder *b, const char *text, struct sl_index_span *ret,
                        struct sl_err *err)
{
    *ret = (struct sl_index_span){ b->index->data.len, strlen(text) };
    return sl_paged_put(&b->index->data, text, ret->bytes, err);
}

static sl_rc close_row(struct builder *b, struct sl_err *err)
{
    if (b->open.files.bytes > 0)
        SL_TRY(sl_roster_add(&b->index->rows, 0, sl_view_of(b->key), &b->open, err));
    b->open.files.bytes = 0;
    return SL_OK;
}

static sl_rc enter_folder(struct builder *b, const char *path, struct sl_err *err)
{
    char folded[SL_PATH_MAX + 1];
    const size_t len = (size_t)(sl_file_name_in(path) - path);

    if (b->place.folder.bytes > 0 && strlen(b->folder) == len && memcmp(b->folder, path, len) == 0)
        return SL_OK;
    SL_TRY(close_row(b, err));
    (void)snprintf(b->folder, sizeof b->folder, "%.*s", (int)len, path);
    SL_TRY(sl_fold_folders(path, folded, err));
    b->place.p2 = sl_leave_p2_folder(folded);
    b->place.folder_id = sl_name_hash(folded);
    return store_text(b, folded, &b->place.folder, err);
}

static sl_rc add_file(void *who, const struct sl_manifest_line *l, struct sl_err *err)
{
    struct builder *b = who;
    struct sl_clip_index *index = b->index;
    const struct file_head head = { l->size, l->path_bytes };
    char path[SL_PATH_MAX + 1];
    struct sl_clip_file file;
    uint64_t sum = 0;
    size_t words = 1;

    if (l->type != SL_MANIFEST_FILE || l->made[0] != '\0' || l->path_bytes > SL_PATH_MAX)
        return SL_OK;
    (void)snprintf(path, sizeof path, "%.*s", (int)l->path_bytes, (const char *)l->path);
    SL_TRY(sl_clip_file_of(path, &file, err));
    for (const char *c = file.stem; *c != '\0'; c++)
        words += *c == ' ' ? 1 : 0;
    if (words > index->most_words)
        index->most_words = words;
    SL_TRY(enter_folder(b, path, err));
    if (b->open.files.bytes == 0 || file.is.role != SL_CLIP_FRAME ||
        b->open.is.role != SL_CLIP_FRAME || strcmp(b->key, file.key) != 0 ||
        strcmp(b->open.is.ending, file.is.ending) != 0) {
        SL_TRY(close_row(b, err));
        b->open = b->place;
        b->open.is = file.is;
        b->open.files.at = index->data.len;
        (void)snprintf(b->key, sizeof b->key, "%s", file.key);
    }
    memcpy(&sum, l->sha256, sizeof sum);
    b->open.sum += sum;
    b->open.files.bytes += sizeof head + l->path_bytes;
    SL_TRY(sl_paged_put(&index->data, &head, sizeof head, err));
    SL_TRY(sl_paged_put(&index->data, l->path, l->path_bytes, err));
    return file.series[0] == '\0'
               ? SL_OK
               : sl_roster_add(&index->rows, 0, sl_view_of(file.series), &b->open, err);
}

static sl_rc fold_card_name(const char *roll, char ret[SL_CLIP_KEY_BYTES], struct sl_err *err)
{
    char name[SL_ROLL_NAME_TEXT];

    sl_proxies_original(roll, name);
    name[strcspn(name, "~")] = '\0';
    return sl_clip_fold(name, ret, SL_CLIP_KEY_BYTES, err);
}

static sl_rc enter_roll(struct builder *b, size_t position, const char *name, struct sl_err *err)
{
    char folded[SL_CLIP_KEY_BYTES], original[SL_ROLL_NAME_TEXT];

    SL_TRY(fold_card_name(name, folded, err));
    b->place = (struct sl_indexed){ .roll = position,
                                    .in_proxy_roll = sl_proxies_are(name),
                                    .card_id = sl_name_hash(folded) };
    SL_TRY(store_text(b, folded, &b->place.card, err));
    sl_proxies_original(name, original);
    SL_TRY(sl_clip_fold(original, folded, sizeof folded, err));
    return store_text(b, folded, &b->place.roll_name, err);
}

sl_rc sl_clip_index_build(struct sl *sl, const struct sl_vault_open *o, const struct sl_wanted *w,
                          struct sl_clip_index *ret, struct sl_err *err)
{
    struct builder b = { .index = ret };

    *ret = (struct sl_clip_index){ .rows = sl_roster_new(w->pager, sizeof(struct sl_indexed)),
                                   .cards = sl_roster_new(w->pager, 0),
                                   .data.pager = w->pager };
    for (size_t i = 0; i < w->journal->roll_count; i++) {
        const struct sl_roll roll = sl_roll_at(w->journal, i);
        SL_TRY(fold_card_name(roll.name, b.key, err));
        SL_TRY(sl_roster_add(&ret->cards, 0, sl_view_of(b.key), NULL, err));
    }
    SL_TRY(sl_roster_settle(&ret->cards, err));
    for (size_t i = 0; i < w->rolls.count; i++) {
        struct sl_wanted_one one;
        struct sl_err why = { 0 };
        SL_TRY(sl_wanted_one(sl, o, w, i, &one, err));
        SL_TRY(enter_roll(&b, i, one.roll.name, err));
        sl_rc rc = sl_restore_walk(&one.in, add_file, &b, &why);
        if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
            return sl_fail(err, rc, "%s", why.text);
        if (rc != SL_OK) /* the readable part may have all that the cut uses */
            sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
        ret->has_loss |= rc != SL_OK && (unsigned)__builtin_popcount(
                                            one.roll.proved | one.roll.read_back) >= o->vault->need;
        SL_TRY(close_row(&b, err));
    }
    unsigned away = 0;
    for (size_t i = 0; i < w->journal->keeper_count; i++)
        away += w->journal->keepers[i].away ? 1 : 0;
    ret->has_loss |= away > o->vault->need;
    return sl_roster_settle(&ret->rows, err);
}

void sl_clip_index_clear(struct sl_clip_index *index)
{
    sl_roster_clear(&index->rows);
    sl_roster_clear(&index->cards);
    sl_paged_clear(&index->data);
}
