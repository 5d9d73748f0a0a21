/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles keepers that moved: reads MOVED entries from the journal, reports them, tries the new
 * address, and saves it.
 */
#include "context/moved_keepers.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/chosen_paths.h"
#include "context/follow_keepers.h"
#include "format/control_bodies.h"
#include "home/secret_files.h"
#include "transfer/timeouts.h"

#define SHOWN_NAME (SL_FOLDER_TEXT + 2u) /* "m-" and the keeper's id */

bool sl_address_is_server(const char *url)
{
    return sl_keeper_is_dialled(url) || url[1] == '/' || url[1] == '\\';
}

/* ---- what was said ---- */

static bool is_later(const struct sl_journal_entry *a, const struct sl_journal_entry *b)
{
    return a->claimed != b->claimed
               ? a->claimed > b->claimed
               : memcmp(a->says->hash, b->says->hash, sizeof a->says->hash) > 0;
}

const struct sl_journal_entry *sl_moved_last(struct sl_journal *j, const struct sl_id *keeper,
                                             struct sl_keeper_info *to)
{
    const struct sl_journal_entry *last = NULL;

    for (size_t i = 0; i < j->words.count; i++) {
        SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
        const struct sl_journal_entry *e = &j->words.at[i];
        struct sl_keeper_deed deed;
        if (e->kind != SL_ENTRY_MOVED || e->trust != SL_TRUST_YES ||
            (last != NULL && !is_later(e, last)) || /* DEED-21 */
            sl_journal_care(j, e, &care, NULL) != SL_OK ||
            sl_moved_deed_read(sl_buf_view(&care), &deed, NULL) != SL_OK ||
            !sl_id_same(&deed.keeper.id, keeper))
            continue;
        last = e;
        *to = deed.keeper;
    }
    return last;
}

/* ---- whether it is there ---- */

/* The first one ends the list: a keeper may hold a hundred thousand. */
static sl_rc find_one(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    (void)name;
    (void)bytes;
    *(bool *)who = true;
    return sl_fail(
        err, SL_E_CANCELLED,
        _("stopped listing the keeper's journal: one entry is enough to test the access to it"));
}

sl_rc sl_moved_answers(struct sl *sl, const struct sl_vault *v, size_t place,
                       const struct sl_id *whose, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_keeper_at at;
    struct sl_way way;
    bool any = false;

    sl_way_begin(&way, sl_os_of(sl), v, SL_PATIENCE_ANSWER);
    sl_vault_way_to(sl_os_of(sl), v, place, &at);
    at.net = &way.net;
    at.folder = whose;
    at.all = NULL; /* there, and nowhere else */
    at.count = 0;
    sl_rc rc = sl_keeper_open(&at, &k, err);
    if (rc == SL_OK)
        rc = sl_keeper_list(k, SL_OBJECT_SLIP, find_one, &any, NULL, err);
    if (any)
        rc = SL_OK;
    else if (rc == SL_OK)
        rc = sl_fail(err, SL_E_MISSING,
                     _("the keeper's folder exists but contains no journal entries, so the "
                       "keeper's data is not at this location"));
    if (any) /* whatever was heard of it at the old address */
        sl_way_heard(&way, place, SL_OK, NULL);
    sl_keeper_free(SL_TAKE(k)); /* it borrows from the way */
    sl_way_clear(&way);
    return rc;
}

bool sl_keeper_answers(struct sl *sl, const struct sl_vault *v, size_t place)
{
    struct sl_keeper *k = NULL;
    struct sl_err why = { 0 };
    struct sl_way way;
    bool any = false;

    sl_way_begin(&way, sl_os_of(sl), v, SL_PATIENCE_ANSWER);
    if (sl_way_reach(&way, place, &k, NULL) == SL_OK)
        sl_way_heard(&way, place, sl_keeper_list(k, SL_OBJECT_SLIP, find_one, &any, NULL, &why),
                     &why);
    sl_keeper_free(k);
    sl_way_clear(&way);
    return any;
}

sl_rc sl_moved_apart(struct sl *sl, const struct sl_vault *v, size_t place, struct sl_err *err)
{
    const struct sl_keeper_info *k = &v->keepers[place];

    for (size_t i = 0; i < v->keeper_count; i++) {
        const struct sl_keeper_info *other = &v->keepers[i];
        bool same = strcmp(k->url, other->url) == 0; /* a folder has more than one path */
        bool near = same || !(sl_keeper_is_dialled(k->url) || sl_keeper_is_dialled(other->url));
        if (i != place && near &&
            sl_moved_answers(sl, v, same ? i : place, &other->id, NULL) == SL_OK)
            return sl_fail(err, SL_E_USAGE,
                           _("keeper '%s' is already in '%s': both keepers would be lost together\n"
                             "  choose another location, preferably on another disk"),
                           other->alias, sl_show(k->url).text);
    }
    return SL_OK;
}

/* ---- taking it up ---- */

static void set_place(struct sl_keeper_info *k, const struct sl_keeper_info *to)
{
    memcpy(k->url, to->url, sizeof k->url);
    memcpy(k->labels, to->labels, sizeof k->labels);
}

sl_rc sl_moved_keep(struct sl_vault_open *o, size_t place, struct sl_err *err)
{
    const struct sl_keeper_info *to = &o->vault->keepers[place];
    SL_AUTO_FREE(vault) *now = NULL;

    SL_TRY(sl_home_load_with(o->home, o->vault->alias, o->words, &now, err));
    const size_t saved = sl_keepers_index(now, &to->id);
    if (saved == now->keeper_count)
        return sl_fail(err, SL_E_SYSTEM, _("keeper '%s' could not be saved in this key folder"),
                       to->alias);
    set_place(&now->keepers[saved], to);
    return sl_home_save(o->home, now, o->words, err);
}

static void name_shown(const struct sl_id *keeper, char ret[SHOWN_NAME])
{
    char id[SL_FOLDER_TEXT];

    sl_id_text(keeper, id);
    (void)snprintf(ret, SHOWN_NAME, "m-%s", id);
}

static bool was_shown(const struct sl_vault_open *o, const char *name,
                      const struct sl_journal_entry *said)
{
    SL_AUTO_FREE(secret) *hash = NULL;

    return sl_drawer_get(o->home, o->vault, SL_DRAWER_ASKED, name, &hash, NULL) == SL_OK &&
           sl_secret_expose(hash).len == sizeof said->says->hash &&
           memcmp(sl_secret_expose(hash).at, said->says->hash, sizeof said->says->hash) == 0;
}

bool sl_moved_usable(const struct sl_vault_open *o, struct sl_journal *j,
                     const struct sl_id *keeper, struct sl_keeper_info *to)
{
    const struct sl_journal_entry *move = sl_moved_last(j, keeper, to);
    char name[SHOWN_NAME];

    name_shown(keeper, name);
    return move != NULL && (!sl_address_is_server(to->url) || was_shown(o, name, move));
}

/* A server is not called by this command: whoever holds the maker's key could have every home call
 * an address of their choice, and who is called home must see it first. */
static void show(struct sl *sl, struct sl_vault_open *o, const char *name,
                 const struct sl_keeper_info *to, const struct sl_journal_entry *said, bool stays)
{
    struct sl_err why = { 0 };
    struct sl_view hash = { said->says->hash, sizeof said->says->hash };

    if (stays)
        sl_tell(sl, SL_SAY_WARNING,
                _("the administrator says that keeper '%s' has new settings (labels) or a new "
                  "server key: %s\n"
                  "  later commands will try the new settings if the old ones stop working\n"
                  "  if you did not expect this, speak with the administrator first"),
                to->alias, sl_show(to->labels).text);
    else
        sl_tell(sl, SL_SAY_WARNING,
                _("the administrator says that keeper '%s' has moved: %s%s%s\n"
                  "  later commands will try the new address if the old one stops answering\n"
                  "  if you did not expect this, speak with the administrator first"),
                to->alias, sl_show(to->url).text, to->labels[0] != '\0' ? "," : "",
                sl_show(to->labels).text);
    if (sl_drawer_put(o->home, o->vault, SL_DRAWER_ASKED, name, hash, &why) != SL_OK)
        sl_tell(sl, SL_SAY_WARNING,
                _("cannot record a keeper's new address in this key folder: %s"), why.text);
}

static bool take(struct sl *sl, struct sl_vault_open *o, size_t place,
                 const struct sl_keeper_info *to)
{
    struct sl_keeper_info *k = &o->vault->keepers[place], was = *k;
    struct sl_err why = { 0 };

    set_place(k, to);
    if (sl_moved_answers(sl, o->vault, place, &k->id, &why) == SL_OK) { /* DEED-22 */
        if (sl_moved_keep(o, place, &why) != SL_OK)
            sl_tell(sl, SL_SAY_WARNING,
                    _("cannot record a keeper's new address in this key folder: %s"), why.text);
        sl_tell(sl, SL_SAY_INFO, _("keeper '%s' answers at its new address: %s"), k->alias,
                sl_show(k->url).text);
        return true;
    }
    *k = was;
    sl_tell(sl, SL_SAY_DETAIL,
            _("keeper '%s' cannot be used at its new address, so the old address is kept: %s"),
            k->alias, why.text);
    return false;
}

void sl_moved_take(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, bool servers,
                   bool *taken)
{
    for (size_t i = 0; i < o->vault->keeper_count; i++) {
        const struct sl_keeper_info *k = &o->vault->keepers[i];
        struct sl_keeper_info to;
        char name[SHOWN_NAME];
        const struct sl_journal_entry *said = sl_moved_last(j, &k->id, &to);
        if ((o->tried >> i & 1) != 0 || said == NULL ||
            (strcmp(to.url, k->url) == 0 && strcmp(to.labels, k->labels) == 0))
            continue;
        const bool server = sl_address_is_server(to.url);
        if (server && !servers)
            continue;
        memcpy(to.alias, k->alias, sizeof to.alias);
        name_shown(&k->id, name);
        const bool shown = was_shown(o, name, said);
        const bool moved = (shown || !server) && j->keepers[i].away && take(sl, o, i, &to);
        if (!moved && !shown)
            show(sl, o, name, &to, said, strcmp(to.url, k->url) == 0);
        o->met_move |= server && !shown && (j->keepers[i].away || sl_path_is_chosen(j, k)) &&
                       was_shown(o, name, said);
        if (moved || server) /* a keeper that is found later may know a folder's newer address */
            o->tried |= 1u << i;
        *taken |= moved;
    }
}

void sl_moved_assume(struct sl_vault *v, struct sl_journal *j)
{
    struct sl_keeper_info to;

    for (size_t i = 0; j != NULL && i < j->keeper_count; i++)
        if (j->keepers[i].away && !sl_keeper_is_dialled(v->keepers[i].url) &&
            sl_moved_last(j, &v->keepers[i].id, &to) != NULL && !sl_address_is_server(to.url))
            set_place(&v->keepers[i], &to);
}
