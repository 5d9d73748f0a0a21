/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the objects at an SFTP keeper: first f/ or s/, then the existing subfolders, many in
 * parallel. The results for a group of folders are collected first and reported when no request is
 * outstanding. A lost connection therefore reports nothing twice, and the callback may use the
 * keeper.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "client/client.h"
#include "client/sftp.h"

struct listed_object {
    struct sl_object name;
    uint64_t bytes;
};

struct listing {
    enum sl_object_kind kind;
    bool has_prefix[256]; /* which of the subfolders 00 to ff exist */
    uint64_t foreign_in_job, foreign_count;
    size_t next_prefix; /* the subfolder with which the next group begins */
    uint8_t group[SL_SSH_FOLDERS_MAX];
    size_t group_count;
    void *found; /* array of struct listed_object */
    size_t found_count, found_capacity;
};

/* Records that a subfolder exists. A link or a file in its position holds none of our objects, and
 * is counted as foreign. */
static sl_rc note_prefix_folder_exists(void *ctx, const struct sl_ssh_dir_entry *dir_entry,
                                       struct sl_err *)
{
    struct listing *listing = ctx;
    struct sl_view hex = sl_view_of(dir_entry->name);
    uint8_t folder = 0;

    if (dir_entry->stat.type == SL_SSH_FOLDER && sl_hex_decode(hex, &folder, 1))
        listing->has_prefix[folder] = true;
    else
        listing->foreign_in_job++;
    return SL_OK;
}

static sl_rc collect_file_if_object(void *ctx, const struct sl_ssh_dir_entry *dir_entry,
                                    struct sl_err *err)
{
    struct listing *listing = ctx;
    struct sl_object name;

    if (dir_entry->stat.type != SL_SSH_FILE ||
        !sl_keeper_parse_object_name(listing->kind, listing->group[dir_entry->folder_index],
                                     dir_entry->name, &name)) {
        listing->foreign_in_job++;
        return SL_OK;
    }
    SL_TRY(sl_array_grow(&listing->found, listing->found_count, &listing->found_capacity,
                         sizeof(struct listed_object), err));
    ((struct listed_object *)listing->found)[listing->found_count++] =
        (struct listed_object){ name, dir_entry->stat.bytes };
    return SL_OK;
}

static sl_rc list_prefix_folders(struct sftp_keeper *k, void *arg, struct sl_err *err)
{
    struct listing *listing = arg;
    char top[2] = { (char)listing->kind, '\0' }, path[SFTP_PATH_TEXT];
    const char *paths[] = { path };

    memset(listing->has_prefix, 0, sizeof listing->has_prefix);
    listing->foreign_in_job = 0;
    sl_sftp_build_path(k, top, path);
    return sl_ssh_list_folders(k->ssh, paths, 1, note_prefix_folder_exists, listing, err);
}

static sl_rc collect_objects_of_selected_folders(struct sftp_keeper *k, void *arg,
                                                 struct sl_err *err)
{
    struct listing *listing = arg;
    const char *paths[SL_SSH_FOLDERS_MAX];
    char(*text)[SFTP_PATH_TEXT] = calloc(SL_SSH_FOLDERS_MAX, sizeof *text);

    if (text == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for the names of folders"));
    for (size_t i = 0; i < listing->group_count; i++) {
        char rest[8];
        (void)snprintf(rest, sizeof rest, "%c/%02x", (char)listing->kind, listing->group[i]);
        sl_sftp_build_path(k, rest, text[i]);
        paths[i] = text[i];
    }
    listing->foreign_in_job = 0;
    listing->found_count = 0;
    sl_rc rc = sl_ssh_list_folders(k->ssh, paths, listing->group_count, collect_file_if_object,
                                   listing, err);
    free(text);
    return rc;
}

static void select_next_subfolders_to_list(struct listing *listing)
{
    for (listing->group_count = 0;
         listing->next_prefix < 256 && listing->group_count < SL_SSH_FOLDERS_MAX;
         listing->next_prefix++) {
        if (listing->has_prefix[listing->next_prefix])
            listing->group[listing->group_count++] = (uint8_t)listing->next_prefix;
    }
}

static sl_rc list_objects(struct sftp_keeper *k, struct listing *listing, sl_keeper_object_fn each,
                          void *ctx, struct sl_err *err)
{
    SL_TRY(sl_sftp_run_with_retries(k, SFTP_READER, list_prefix_folders, listing, err));
    listing->foreign_count += listing->foreign_in_job;
    for (select_next_subfolders_to_list(listing); listing->group_count > 0;
         select_next_subfolders_to_list(listing)) {
        SL_TRY(sl_sftp_run_with_retries(k, SFTP_READER, collect_objects_of_selected_folders,
                                        listing, err));
        listing->foreign_count += listing->foreign_in_job;
        for (size_t i = 0; i < listing->found_count; i++) {
            const struct listed_object *object = (const struct listed_object *)listing->found + i;
            SL_TRY(each(ctx, &object->name, object->bytes, err));
        }
    }
    return SL_OK;
}

sl_rc sl_sftp_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_object_fn each,
                   void *ctx, uint64_t *foreign_count, struct sl_err *err)
{
    struct sftp_keeper *s = (struct sftp_keeper *)k;
    struct listing listing = { .kind = kind };

    sl_rc rc = list_objects(s, &listing, each, ctx, err);
    free(listing.found);
    if (rc != SL_OK)
        return rc;
    *foreign_count = listing.foreign_count;
    return SL_OK;
}
