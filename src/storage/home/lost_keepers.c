/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and loads the marks for keepers that the user has declared permanently lost.
 */
#include "home/lost_keepers.h"

#include <stdio.h>

#include "base/io_error.h"
#include "base/message.h"
#include "base/reporter.h"
#include "home/secret_files.h"
#include "keeper/keeper.h"

#define NAME_SIZE (SL_ID_TEXT + 2u) /* The file name is "l-" followed by the keeper's id. */
#define LOST_MARK "lost"

static void lost_mark_file_name(const struct sl_vault *v, size_t keeper_index, char ret[NAME_SIZE])
{
    char id[SL_ID_TEXT];

    sl_id_text(&v->keepers[keeper_index].id, id);
    (void)snprintf(ret, NAME_SIZE, "l-%s", id);
}

void sl_lost_keepers_load(struct sl_home *h, struct sl_vault *v, const struct sl_reporter *reporter)
{
    v->lost = 0;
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
