/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists many SFTP folders concurrently: opens them all, then reads each to its end. Names are
 * buffered until no response is outstanding, so that the caller can stop at any name.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "ssh/internal.h"

#define NAME_MAX_BYTES 255u

struct buffered_entry {
    size_t folder_index, name_offset; /* `name_offset` is an offset into the listing's `names`. */
    struct sl_ssh_stat stat;
};

struct listing {
    const char *const *paths;
    size_t count;
    struct folder_state {
        uint32_t id; /* ID of the pending request */
        bool is_open, is_pending;
        struct sftp_handle handle;
    } folders[SL_SSH_FOLDERS_MAX];
    void *entries; /* an array of struct buffered_entry */
    size_t entry_count, entry_capacity;
    struct sl_buf names; /* names, each with its NUL */
};

static void listing_free(struct listing **owner)
{
    struct listing *listing = *owner;

    if (listing == NULL)
        return;
    free(listing->entries);
    sl_buf_clear(&listing->names);
    free(listing);
}
#define AUTO_LISTING __attribute__((cleanup(listing_free))) struct listing

static bool is_dot_entry(struct sl_view name)
{
    return (name.len == 1 && name.at[0] == '.') ||
           (name.len == 2 && name.at[0] == '.' && name.at[1] == '.');
}

static sl_rc buffer_dir_entry(struct listing *listing, size_t folder_index,
                              const struct sftp_name *item, struct sl_err *err)
{
    static const uint8_t nul[1] = { 0 };

    if (is_dot_entry(item->name))
        return SL_OK;
    if (listing->entry_count >= SL_SSH_NAMES_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("the folders on the server hold more than %u names of files and folders, "
                         "which is too many for a keeper"),
                       SL_SSH_NAMES_MAX);
    SL_TRY(sl_array_grow(&listing->entries, listing->entry_count, &listing->entry_capacity,
                         sizeof(struct buffered_entry), err));
    struct buffered_entry *entry = (struct buffered_entry *)listing->entries + listing->entry_count;
    *entry = (struct buffered_entry){ folder_index, listing->names.len,
                                      sl_ssh_stat_from_attrs(&item->attrs) };
    SL_TRY(sl_buf_put(&listing->names, item->name, err));
    SL_TRY(sl_buf_put(&listing->names, (struct sl_view){ nul, sizeof nul }, err));
    listing->entry_count++;
    return SL_OK;
}

static sl_rc buffer_names(struct sl_ssh *ssh, struct listing *listing, size_t folder_index,
                          struct sl_cur body, struct sl_err *err)
{
    struct sftp_name item;
    uint32_t count = 0;

    if (!sftp_parse_name_count(&body, &count) || count == 0)
        return sl_ssh_fail_bad_response(ssh, err);
    for (uint32_t i = 0; i < count; i++) {
        if (!sftp_parse_dir_entry(&body, &item) || item.name.len == 0 ||
            item.name.len > NAME_MAX_BYTES || memchr(item.name.at, '/', item.name.len) != NULL ||
            memchr(item.name.at, 0, item.name.len) != NULL)
            return sl_ssh_fail_bad_response(ssh, err);
        if (!item.attrs.has_mode)
            return sl_fail(err, SL_E_BROKEN,
                           _("this SFTP server cannot be used: it lists names without saying which "
                             "are files and which are folders"));
        SL_TRY(buffer_dir_entry(listing, folder_index, &item, err));
    }
    return SL_OK;
}

static sl_rc request_more_names(struct sl_ssh *ssh, struct folder_state *folder, struct sl_err *err)
{
    folder->id = sl_ssh_build_handle_request(ssh, SFTP_READDIR, &folder->handle);
    folder->is_pending = true;
    return sl_ssh_send_request(ssh, err);
}

/* Handles one response, and sends the next request for its folder. The response to a CLOSE matches
 * no pending folder, and is only counted. */
static sl_rc advance_listing(struct sl_ssh *ssh, struct listing *listing, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_response response = { 0 };
    size_t i = 0;

    SL_TRY(sl_ssh_receive_response(ssh, &response, err));
    while (i < listing->count &&
           !(listing->folders[i].is_pending && listing->folders[i].id == response.id))
        i++;
    if (i == listing->count)
        return sl_ssh_expect_status(ssh, &response, &status, err);
    struct folder_state *folder = &listing->folders[i];
    folder->is_pending = false;
    if (!folder->is_open && response.type == SFTP_RESPONSE_HANDLE) {
        folder->is_open = sftp_parse_handle(response.body, &folder->handle);
        return folder->is_open ? request_more_names(ssh, folder, err)
                               : sl_ssh_fail_bad_response(ssh, err);
    }
    if (folder->is_open && response.type == SFTP_RESPONSE_NAME) {
        SL_TRY(buffer_names(ssh, listing, i, response.body, err));
        return request_more_names(ssh, folder, err);
    }
    SL_TRY(sl_ssh_expect_status(ssh, &response, &status, err));
    if (status.code == (folder->is_open ? SFTP_EOF : SFTP_NO_SUCH_FILE)) {
        if (!folder->is_open)
            return SL_OK;
        (void)sl_ssh_build_handle_request(ssh, SFTP_CLOSE, &folder->handle);
        return sl_ssh_send_request(ssh, err);
    }
    if (status.code == SFTP_OK)
        return sl_ssh_fail_bad_response(ssh, err);
    return sl_ssh_status_to_error(&status, _("listed"), listing->paths[i], err);
}

sl_rc sl_ssh_list_folders(struct sl_ssh *ssh, const char *const *paths, size_t count,
                          sl_ssh_dir_entry_fn on_entry, void *ctx, struct sl_err *err)
{
    AUTO_LISTING *listing = NULL;

    if (count > SL_SSH_FOLDERS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot list more than %u folders at once on an SFTP server"),
                       SL_SSH_FOLDERS_MAX);
    listing = calloc(1, sizeof *listing);
    if (listing == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu bytes"), sizeof *listing);
    listing->paths = paths;
    listing->count = count;
    listing->names = sl_buf_upto((size_t)SL_SSH_NAMES_MAX * (NAME_MAX_BYTES + 1));

    /* Open all folders at once, and keep asking for names until no response is outstanding. */
    SL_TRY(sl_ssh_discard_pending_responses(ssh, err));
    for (size_t i = 0; i < count; i++) {
        listing->folders[i].id = sl_ssh_build_path_request(ssh, SFTP_OPENDIR, paths[i]);
        listing->folders[i].is_pending = true;
        SL_TRY(sl_ssh_send_request(ssh, err));
    }
    while (ssh->unanswered > 0) {
        sl_rc rc = advance_listing(ssh, listing, err);
        /* Folders are still open on the server. Abandoning the connection makes the server close
         * them. */
        if (rc != SL_OK) {
            ssh->lost = true;
            return rc;
        }
    }

    const struct buffered_entry *entries = listing->entries;
    for (size_t i = 0; i < listing->entry_count; i++) {
        struct sl_ssh_dir_entry item = { .folder_index = entries[i].folder_index,
                                         .name = (const char *)listing->names.at +
                                                 entries[i].name_offset,
                                         .stat = entries[i].stat };
        SL_TRY(on_entry(ctx, &item, err));
    }
    return SL_OK;
}
