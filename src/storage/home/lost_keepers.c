/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and loads the marks for keepers that the user has declared permanently lost.
 */
#include "home/lost_keepers.h"

#include <stdio.h>

#include "base/message.h"
#include "home/secret_files.h"
#include "keeper/keeper.h"

#define NAME_ROOM (SL_FOLDER_TEXT + 2u) /* "l-" and the keeper's id */
#define WORD      "lost"

static void name_of(const struct sl_vault *v, size_t place, char ret[NAME_ROOM])
{
    char id[SL_FOLDER_TEXT];

    sl_id_text(&v->keepers[place].id, id);
    (void)snprintf(ret, NAME_ROOM, "l-%s", id);
}

void sl_lost_load(struct sl_home *h, struct sl_vault *v)
{
    v->lost = 0;
    for (size_t i = 0; i < v->keeper_count && v->person != NULL; i++) {
        SL_AUTO_FREE(secret) *word = NULL;
        char name[NAME_ROOM];
        name_of(v, i, name);
        if (sl_drawer_get(h, v, SL_DRAWER_ASKED, name, &word, NULL) == SL_OK &&
            sl_view_is(sl_secret_expose(word), WORD))
            v->lost |= 1u << i;
    }
}

sl_rc sl_lost_mark(struct sl_home *h, struct sl_vault *v, size_t place, bool lost,
                   struct sl_err *err)
{
    char name[NAME_ROOM];

    name_of(v, place, name);
    sl_rc rc = lost ? sl_drawer_put(h, v, SL_DRAWER_ASKED, name, sl_view_of(WORD), err)
                    : sl_drawer_forget(h, v, SL_DRAWER_ASKED, name, err);
    if (rc != SL_OK && (lost || rc != SL_E_MISSING))
        return rc;
    v->lost = lost ? v->lost | 1u << place : v->lost & ~(1u << place);
    return SL_OK;
}

void sl_lost_explain(const struct sl_vault *v, size_t place, sl_rc rc, struct sl_err *err)
{
    const char *url = v->keepers[place].url;
    char plain[SL_KEEPER_PLAIN];

    if (!sl_vault_lost(v, place) ||
        (rc != SL_E_MISSING && (rc != SL_E_RETRY || sl_keeper_is_dialled(url))))
        return;
    (void)sl_plain(sl_view_of(url), plain, sizeof plain);
    (void)sl_fail(err, rc, _("the keeper is marked as lost, and its data is not in '%s'"), plain);
}
