/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and loads the marks for keepers that the user has declared permanently lost.
 */
#include "home/lost_keepers.h"

#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "base/reporter.h"
#include "durable/store.h"
#include "home/secret_files.h"
#include "keeper/keeper.h"

#define NAME_SIZE   (SL_ID_TEXT + 2u) /* The file name is "l-" followed by the keeper's id. */
#define LOST_MARK   "lost"
#define GONE_FOLDER "gone"

static void lost_mark_file_name(const struct sl_vault *v, size_t keeper_index, char ret[NAME_SIZE])
{
    char id[SL_ID_TEXT];

    sl_id_text(&v->keepers[keeper_index].id, id);
    (void)snprintf(ret, NAME_SIZE, "l-%s", id);
}

/* ---- the marks of a key without a person, such as a kit ---- */

static sl_rc open_gone_folder(struct sl_home *h, const struct sl_vault *v, bool create,
                              struct sl_filestore **ret, struct sl_err *err)
{
    SL_AUTO_FD dir = { sl_home_os(h), -1 };

    SL_TRY(create ? sl_home_open_or_create_subfolder(h, v, GONE_FOLDER, &dir.fd, err)
                  : sl_home_open_subfolder(h, v, GONE_FOLDER, &dir.fd, err));
    SL_TRY(sl_filestore_new(dir.os, dir.fd, ret, err));
    dir.fd = -1;
    return SL_OK;
}

static sl_rc note_gone_mark(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    struct sl_vault *v = ctx;
    char name[NAME_SIZE];

    for (size_t i = 0; i < v->keeper_count; i++) {
        lost_mark_file_name(v, i, name);
        v->lost |= strcmp(name, entry->name) == 0 ? 1u << i : 0;
    }
    return SL_OK;
}

/* A kit has no command that would put a disk back into use, so seeing the disk does that. */
static sl_rc load_gone_marks(struct sl_home *h, struct sl_vault *v, struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *marks = NULL;

    SL_TRY(open_gone_folder(h, v, false, &marks, err));
    SL_TRY(sl_filestore_list(marks, "", note_gone_mark, v, err));
    for (size_t i = 0; i < v->keeper_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        char name[NAME_SIZE];
        if (!sl_vault_keeper_is_lost(v, i) || sl_keeper_is_server_url(v->keepers[i].url) ||
            sl_vault_open_keeper(sl_home_os(h), v, i, false, &k, NULL) != SL_OK)
            continue;
        v->lost &= ~(1u << i);
        lost_mark_file_name(v, i, name);
        /* A mark that stays only makes the next command more cautious. */
        (void)sl_filestore_remove(marks, name, NULL);
    }
    return SL_OK;
}

sl_rc sl_lost_keepers_mark_until_seen(struct sl_home *h, struct sl_vault *v, size_t keeper_index,
                                      struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *marks = NULL;
    const struct sl_view empty = sl_view_of("");
    char name[NAME_SIZE];

    lost_mark_file_name(v, keeper_index, name);
    SL_TRY(open_gone_folder(h, v, true, &marks, err));
    SL_TRY(sl_filestore_replace(marks, name, &empty, 1, err));
    v->lost |= 1u << keeper_index;
    return SL_OK;
}

/* ---- all marks ---- */

void sl_lost_keepers_load(struct sl_home *h, struct sl_vault *v, const struct sl_reporter *reporter)
{
    struct sl_err unread = { 0 };

    v->lost = 0;
    if (v->person == NULL && sl_is_io_error(load_gone_marks(h, v, &unread)))
        sl_reporter_warn(reporter, SL_CAUSE(&unread), "%s", unread.text);
    for (size_t i = 0; i < v->keeper_count && v->person != NULL; i++) {
        SL_AUTO_FREE(secret) *content = NULL;
        struct sl_err cause = { 0 };
        char name[NAME_SIZE];
        lost_mark_file_name(v, i, name);
        if (sl_secret_file_load(h, v, SL_SECRET_DIR_REQUESTS, name, &content, &cause) == SL_OK &&
            sl_view_is(sl_secret_expose(content), LOST_MARK))
            v->lost |= 1u << i;
        if (sl_is_io_error(cause.rc))
            sl_reporter_warn(reporter, SL_CAUSE(&cause), "%s", cause.text);
    }
}

sl_rc sl_lost_keepers_mark(struct sl_home *h, struct sl_vault *v, size_t keeper_index, bool lost,
                           struct sl_err *err)
{
    char name[NAME_SIZE];

    lost_mark_file_name(v, keeper_index, name);
    sl_rc rc =
        lost ? sl_secret_file_store(h, v, SL_SECRET_DIR_REQUESTS, name, sl_view_of(LOST_MARK), err)
             : sl_secret_file_delete(h, v, SL_SECRET_DIR_REQUESTS, name, err);
    if (rc != SL_OK && (lost || rc != SL_E_MISSING))
        return rc;
    v->lost = lost ? v->lost | 1u << keeper_index : v->lost & ~(1u << keeper_index);
    return SL_OK;
}

void sl_lost_keepers_reword_error(const struct sl_vault *v, size_t keeper_index, sl_rc rc,
                                  struct sl_err *err)
{
    const char *url = v->keepers[keeper_index].url;
    char display_url[SL_KEEPER_DISPLAY_TEXT];

    if (!sl_vault_keeper_is_lost(v, keeper_index) ||
        (rc != SL_E_MISSING && (rc != SL_E_RETRY || sl_keeper_is_server_url(url))))
        return;
    if (sl_vault_keeper_is_cancelled(v, keeper_index)) {
        (void)sl_keeper_fail_cancelled(rc, err);
        return;
    }
    (void)sl_message_escape(sl_view_of(url), display_url, sizeof display_url);
    (void)sl_fail_as(err, rc, SL_TAG("wrong-keeper-folder"),
                     _("the keeper is marked as lost, and its data is not in '%s'"), display_url);
}
