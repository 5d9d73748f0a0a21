/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Marks, recognises and opens the received copies of a keeper (docs/format/received.md).
 */
#include "keeper/received.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/path_probe.h"
#include "format/parcel.h"
#include "keeper/internal.h"

#define MARK_NAME         "RECEIVED.txt"
#define MARK_TEXT         "This is a partial copy from parcels. Do not delete this file.\n"
/* A folder and its mark cannot be created in one step, so this file is beside it meanwhile. */
#define EARLY_MARK_FORMAT "%.32s.received"
#define EARLY_MARK_SIZE   (SL_ID_TEXT + sizeof ".received")
#define NAMES_PER_BATCH   8u

struct sl_received_path sl_received_path_display(const char *path)
{
    struct sl_received_path ret;

    (void)sl_message_escape(sl_view_of(path), ret.text, sizeof ret.text);
    return ret;
}

/* ---- Recognising a received copy ---- */

enum origin { FROM_KEEPER, FROM_RECEIVE, FROM_TAR };

static sl_rc find_parcel_label(const struct sl_os *os, int root, const char *keeper_folder,
                               bool *found, struct sl_err *err)
{
    SL_AUTO_FD dir = { os, os->open(os->self, root, ".", DIR_FLAGS, 0, 0) };
    struct sl_os_entry names[NAMES_PER_BATCH];
    struct sl_parcel_series series;
    uint32_t number = 0;
    ssize_t count = 0;

    *found = false;
    while (!*found && dir.fd >= 0 &&
           (count = os->list(os->self, dir.fd, names, NAMES_PER_BATCH)) > 0)
        for (ssize_t i = 0; i < count; i++)
            *found |= strstr(names[i].name, ".sha256") != NULL &&
                      sl_parcel_name_parse(sl_view_of(names[i].name), &series, &number);
    if (dir.fd < 0 || count < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), keeper_folder);
    return SL_OK;
}

/* `tar` leaves no mark. But it unpacks the labels beside the folder, and does not create the folder
 * "t" that every write to a keeper uses. */
static sl_rc detect_received_copy(const struct sl_os *os, int root, int folder, const char *name,
                                  enum origin *ret, struct sl_err *err)
{
    char early_mark[EARLY_MARK_SIZE];
    bool marked = false, written = false, has_label = false;

    (void)snprintf(early_mark, sizeof early_mark, EARLY_MARK_FORMAT, name);
    SL_TRY(sl_path_exists(os, root, early_mark, &marked, err));
    if (!marked)
        SL_TRY(sl_path_exists(os, folder, MARK_NAME, &marked, err));
    SL_TRY(sl_path_exists(os, folder, "t", &written, err));
    if (!marked && !written)
        SL_TRY(find_parcel_label(os, root, name, &has_label, err));
    *ret = marked ? FROM_RECEIVE : has_label ? FROM_TAR : FROM_KEEPER;
    return SL_OK;
}

sl_rc sl_keeper_fail_only_received_copy(const char *display_name, sl_rc rc, struct sl_err *err)
{
    return sl_fail_as(err, rc, SL_TAG("received-is-no-keeper"),
                      _("'%s' has only a copy from parcels, not the keeper itself"), display_name);
}

sl_rc sl_keeper_dir_check_not_received(const struct sl_os *os, int root, int folder,
                                       const char *name, const char *display_name,
                                       struct sl_err *err)
{
    enum origin origin = FROM_KEEPER;

    SL_TRY(detect_received_copy(os, root, folder, name, &origin, err));
    return origin == FROM_KEEPER
               ? SL_OK
               : sl_keeper_fail_only_received_copy(display_name, SL_E_MISSING, err);
}

sl_rc sl_keeper_refuse_original_folder(const struct sl_os *os, const char *root,
                                       const struct sl_id *id, struct sl_err *err)
{
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, root, DIR_FLAGS, 0, 0) };
    SL_AUTO_FD folder = { os, -1 };
    enum origin origin = FROM_KEEPER;
    char name[SL_ID_TEXT];

    sl_id_text(id, name);
    if (dir.fd >= 0)
        folder.fd = os->open(os->self, dir.fd, name, DIR_FLAGS | O_NOFOLLOW, 0, DIR_RESOLVE_FLAGS);
    if (folder.fd < 0)
        return errno == ENOENT ? SL_OK
                               : sl_fail_errno(err, _("cannot open folder '%s'"),
                                               sl_received_path_display(root).text);
    SL_TRY(detect_received_copy(os, dir.fd, folder.fd, name, &origin, err));
    if (origin == FROM_RECEIVE)
        return SL_OK;
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("place-taken"),
                      _("'%s' has a keeper's data that `safelight receive` did not store there\n"
                        "  name a new folder for the parcels' contents"),
                      sl_received_path_display(root).text);
}

/* ---- Opening received copies ---- */

struct received_search {
    const struct sl_keeper_config *config;
    struct dir_keeper *keeper; /* NULL until a copy is found */
};

static sl_rc add_received_copy(void *ctx, struct dir_found_copy *copy, struct sl_err *err)
{
    struct received_search *search = ctx;
    char name[SL_ID_TEXT];

    if (search->keeper == NULL) {
        search->keeper = calloc(1, sizeof *search->keeper);
        SL_TRY(sl_check_alloc(search->keeper, err));
        search->keeper->keeper =
            (struct sl_keeper){ .kind = &sl_keeper_dir, .read_only = true, .is_received = true };
        const struct sl_os *os = search->keeper->os = search->config->os;
        struct sl_os_space space = { 0 };
        search->keeper->in_browser =
            os->space(os->self, copy->folder, &space) == 0 && space.in_browser;
        memcpy(search->keeper->keeper.display_name, copy->display_name, sizeof copy->display_name);
    }
    sl_id_text(search->config->folder, name);
    sl_keeper_dir_add_folder_to_search(search->keeper, &copy->folder, name, false);
    search->keeper->store = search->keeper->copies[0].store;
    return sl_check_alloc(search->keeper->store, err);
}

sl_rc sl_keeper_open_received_copies(const struct sl_keeper_config *config,
                                     const struct sl_received_folders *folders,
                                     struct sl_keeper **ret, struct sl_err *err)
{
    struct received_search search = { .config = config };

    const sl_rc rc = sl_keeper_dir_find_received(config, folders, add_received_copy, &search, err);
    SL_AUTO_FREE(keeper) *k = (struct sl_keeper *)search.keeper;
    if (rc == SL_OK)
        *ret = SL_TAKE(k);
    return rc;
}

static sl_rc find_received_copy_in_folder(const struct sl_os *os, const char *root,
                                          const struct sl_id *id, struct sl_keeper **ret,
                                          struct sl_err *err)
{
    const struct sl_keeper_config config = { .os = os, .url = root, .labels = "", .folder = id };
    struct sl_received_folders folders = { .count = 1 };

    (void)snprintf(folders.at[0], sizeof folders.at[0], "%s", root);
    return sl_keeper_open_received_copies(&config, &folders, ret, err);
}

sl_rc sl_keeper_open_received_or_original(const struct sl_os *os, const char *root,
                                          const struct sl_id *id, struct sl_keeper **ret,
                                          struct sl_err *err)
{
    const struct sl_keeper_config config = { .os = os, .url = root, .labels = "", .folder = id };

    SL_TRY(find_received_copy_in_folder(os, root, id, ret, err));
    return *ret != NULL ? SL_OK : sl_keeper_open(&config, ret, err);
}

/* ---- Writing to a received copy ---- */

static sl_rc store_received_marker_file(struct sl_keeper *k, struct sl_err *err)
{
    const struct dir_keeper *dir = (struct dir_keeper *)k;
    const struct sl_view text = sl_view_of(MARK_TEXT);
    bool marked = false;

    SL_TRY(sl_path_exists(dir->os, sl_keeper_folder_fd(k), MARK_NAME, &marked, err));
    return marked ? SL_OK : sl_filestore_put_if_absent(dir->store, MARK_NAME, &text, 1, err);
}

static bool create_durable_marker(const struct sl_os *os, int root, const char *name)
{
    SL_AUTO_FD file = { os, os->open(os->self, root, name, O_WRONLY | O_CREAT | O_EXCL, 0600,
                                     DIR_RESOLVE_FLAGS) };

    return (file.fd >= 0 ? os->fsync(os->self, file.fd) == 0 : errno == EEXIST) &&
           os->fsync(os->self, root) == 0;
}

sl_rc sl_keeper_open_received(const struct sl_os *os, const char *root, const struct sl_id *id,
                              bool create, struct sl_keeper **ret, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    SL_AUTO_FD dir = { os, -1 };
    char name[SL_ID_TEXT], early_mark[EARLY_MARK_SIZE];

    sl_id_text(id, name);
    (void)snprintf(early_mark, sizeof early_mark, EARLY_MARK_FORMAT, name);
    SL_TRY(sl_keeper_refuse_original_folder(os, root, id, err));
    SL_TRY(find_received_copy_in_folder(os, root, id, &k, err));
    if (create)
        dir.fd = os->open(os->self, SL_OS_CWD, root, DIR_FLAGS, 0, 0);
    if (create && k == NULL) {
        if (dir.fd < 0 || !create_durable_marker(os, dir.fd, early_mark) ||
            (os->mkdirat(os->self, dir.fd, name, 0700) != 0 && errno != EEXIST) ||
            os->fsync(os->self, dir.fd) != 0)
            return sl_keeper_prefix_error(sl_received_path_display(root).text,
                                          sl_fail_errno(err, _("cannot create a folder there")),
                                          err);
        SL_TRY(find_received_copy_in_folder(os, root, id, &k, err));
    }
    if (k == NULL)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-keeper-folder"),
                          _("'%s' does not contain this keeper's data"),
                          sl_received_path_display(root).text);
    if (create)
        SL_TRY(store_received_marker_file(k, err));
    if (dir.fd >= 0) /* An early mark that stays behind does no harm. */
        (void)os->unlinkat(os->self, dir.fd, early_mark, 0);
    k->read_only = !create;
    *ret = SL_TAKE(k);
    return SL_OK;
}

sl_rc sl_keeper_put_in_received(struct sl_keeper *k, const struct sl_object *name,
                                struct sl_view entry, struct sl_err *err)
{
    bool marked = false;

    /* After a write, a copy that `tar` unpacked would look like a keeper. */
    if (k->kind == &sl_keeper_dir)
        SL_TRY(sl_path_exists(((struct dir_keeper *)k)->os, sl_keeper_folder_fd(k), MARK_NAME,
                              &marked, err));
    if (!marked)
        return sl_keeper_fail_only_received_copy(k->display_name, SL_E_RETRY, err);
    return sl_keeper_add_name_to_error(k, k->kind->put(k, name, &entry, 1, err), err);
}
