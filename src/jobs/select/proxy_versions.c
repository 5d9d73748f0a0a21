/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Indexes the files of the proxy rolls that would be restored into one folder.
 */
#include "select/proxy_versions.h"

#include <stdio.h>
#include <string.h>

#include "card/proxy_pairs.h"

#define KEY_BYTES (SL_NAME_INDEX_NAME_MAX + 1)

struct version {
    size_t roll;  /* index in the journal */
    size_t place; /* of that roll among the card's proxy rolls, from 1 */
    int64_t mtime_s;
    uint64_t bytes, hash_prefix;
};

struct listing {
    struct sl_name_index *versions;
    struct sl_roll roll;
    size_t place;
};

/* Sound that was not shrunk has its own path, so "T/1.WAV" and "T/Proxy/1.m4a" get one key. */
static struct sl_view make_key(const struct sl_roll *roll, const char *path, char key[KEY_BYTES])
{
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    const char *dot = strrchr(name, '.');
    const size_t proxy_bytes = strlen(SL_PROXY_FOLDER "/");
    size_t folder_bytes = (size_t)(name - path);

    if (folder_bytes >= proxy_bytes &&
        memcmp(name - proxy_bytes, SL_PROXY_FOLDER "/", proxy_bytes) == 0)
        folder_bytes -= proxy_bytes;
    (void)snprintf(key, KEY_BYTES, "%s/%s/%.*s%.*s", roll->name,
                   sl_proxy_pairs_is_audio(path) ? "sound" : "video", (int)folder_bytes, path,
                   dot != NULL ? (int)(dot - name) : (int)strlen(name), name);
    return sl_view_of(key);
}

static sl_rc add_version(void *ctx, const struct sl_manifest_line *line, struct sl_err *err)
{
    const struct listing *l = ctx;
    struct version version = {
        .roll = l->roll.index, .place = l->place, .mtime_s = line->mtime_s, .bytes = line->size
    };
    char path[SL_PATH_MAX + 1], key[KEY_BYTES];

    if (line->type != SL_MANIFEST_FILE || line->generated_kind[0] != '\0')
        return SL_OK;
    (void)snprintf(path, sizeof path, "%.*s", (int)line->path_bytes, (const char *)line->path);
    memcpy(&version.hash_prefix, line->sha256, sizeof version.hash_prefix);
    return sl_name_index_add(l->versions, (uint32_t)l->roll.locker, make_key(&l->roll, path, key),
                             &version, err);
}

/* An unreadable roll is reported when it is restored. */
static sl_rc list_versions(struct sl *sl, const struct sl_production *prod,
                           struct sl_selection *selection, struct sl_err *err)
{
    const struct sl_name_index *rolls = &selection->proxy_rolls;
    struct listing l = { .versions = &selection->proxy_versions };

    for (size_t row = 0, index = 0; row < rolls->count; row++) {
        struct sl_err cause = { 0 };
        (void)sl_name_index_get_value(rolls, row, &index);
        l.roll = sl_journal_roll_at(selection->journal, index);
        const uint32_t locker = (uint32_t)l.roll.locker;
        const struct sl_view card = { (const uint8_t *)l.roll.name, strcspn(l.roll.name, "~") };
        const size_t first = sl_name_index_lower_bound(rolls, locker, card);
        if (l.roll.revoked || !sl_name_index_row_matches(rolls, first + 1, locker, card))
            continue;
        l.place = row - first + 1;
        const struct sl_restore_args args =
            sl_restore_setup_args(sl, prod, selection->journal, &l.roll);
        const sl_rc rc = sl_restore_list_files(&args, add_version, &l, &cause);
        if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
            return sl_fail_from(err, rc, &cause);
    }
    return sl_name_index_build(l.versions, err);
}

/* A shrunk file has the time of the file from which it was made. */
static bool is_same_recording(const struct version *first, const struct version *later)
{
    return later->hash_prefix == first->hash_prefix ||
           (later->mtime_s == first->mtime_s && later->bytes != first->bytes);
}

struct renaming {
    struct sl_table *places;
    struct sl_roll last; /* the roll that was renamed last */
    uint32_t last_place;
};

static bool is_name_taken(const struct sl_journal *j, const struct sl_roll *roll)
{
    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll other = sl_journal_roll_at(j, i);
        if (other.locker == roll->locker && strcmp(other.name, roll->name) == 0)
            return true;
    }
    return false;
}

static bool give_free_suffix(const struct sl_journal *j, struct sl_roll *roll, void *ctx)
{
    struct renaming *r = ctx;
    uint32_t place = sl_table_get_number(r->places, roll->index);
    const size_t len = strcspn(roll->name, "~");

    if (place == 0)
        return true;
    if (r->last.locker == roll->locker && r->last.name[len] == '~' &&
        memcmp(r->last.name, roll->name, len) == 0 && place <= r->last_place)
        place = r->last_place + 1;
    do {
        r->last_place = place++;
        (void)snprintf(roll->name + len, sizeof roll->name - len, "~%u", r->last_place);
    } while (is_name_taken(j, roll));
    r->last = *roll;
    return true;
}

sl_rc sl_proxy_versions_compare(struct sl *sl, const struct sl_production *prod,
                                struct sl_selection *selection, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) places = sl_table_new_numbers(selection->pager);
    struct sl_name_index *versions = &selection->proxy_versions;
    struct sl_journal *j = selection->journal;
    char key[KEY_BYTES];

    *versions = sl_name_index_new(selection->pager, sizeof(struct version));
    SL_TRY(list_versions(sl, prod, selection, err));
    SL_TRY(sl_table_grow_to_row_count(&places, sl_journal_total_roll_count(j), err));
    for (size_t row = 0; row < versions->count;) {
        struct version first, later;
        (void)sl_name_index_get_name(versions, row, key);
        (void)sl_name_index_get_value(versions, row, &first);
        const uint32_t locker = (uint32_t)sl_journal_roll_at(j, first.roll).locker;
        while (sl_name_index_row_matches(versions, ++row, locker, sl_view_of(key)))
            if (sl_name_index_get_value(versions, row, &later) && later.roll != first.roll &&
                !is_same_recording(&first, &later))
                sl_table_set_number(&places, later.roll, later.place);
    }
    SL_TRY(sl_selection_io_status(selection, err));
    return sl_journal_filter_rolls(j, give_free_suffix, &(struct renaming){ .places = &places },
                                   err);
}

bool sl_proxy_versions_is_replaced(const struct sl_selection *selection, const struct sl_roll *roll,
                                   const char *path)
{
    const struct sl_name_index *versions = &selection->proxy_versions;
    const uint32_t locker = (uint32_t)roll->locker;
    char text[KEY_BYTES];
    const struct sl_view key = make_key(roll, path, text);
    struct version other;

    for (size_t row = sl_name_index_lower_bound(versions, locker, key);
         sl_name_index_row_matches(versions, row, locker, key); row++)
        if (sl_name_index_get_value(versions, row, &other) && other.roll > roll->index &&
            strcmp(sl_journal_roll_at(selection->journal, other.roll).name, roll->name) == 0)
            return true;
    return false;
}
