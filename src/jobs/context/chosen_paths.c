/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares a keeper's path in this home with the addresses that the journal records for it.
 */
#include "context/chosen_paths.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/follow_keepers.h"
#include "context/keeper_claims.h"
#include "context/moved_keepers.h"
#include "format/control_bodies.h"

struct records {
    const struct sl_keeper_info *keeper;
    struct sl_keeper_info first; /* where it was set up or added; an empty url: unknown */
    bool from_setup;
    bool ambiguous; /* several entries add this id (DEED-24) */
    bool has_path;  /* some entry records this home's path */
};

static void note(struct records *r, const struct sl_journal_entry *e,
                 const struct sl_keeper_info *k)
{
    if (!sl_id_same(&k->id, &r->keeper->id))
        return;
    r->has_path |= strcmp(k->url, r->keeper->url) == 0;
    if (e->kind == SL_ENTRY_MOVED || r->from_setup || (!e->founds && e->trust != SL_TRUST_YES))
        return;
    r->ambiguous |= r->first.url[0] != '\0' && strcmp(r->first.url, k->url) != 0;
    r->from_setup = e->founds;
    r->first = *k;
}

static void read_setup(struct records *r, const struct sl_journal_entry *e, struct sl_view body)
{
    struct sl_founding *setup = malloc(sizeof *setup); /* some 60 KiB */

    if (setup != NULL && sl_founding_read(body, setup, NULL) == SL_OK)
        for (size_t i = 0; i < setup->keeper_count; i++)
            note(r, e, &setup->keepers[i]);
    free(setup);
}

static void read_entry(struct sl_journal *j, const struct sl_journal_entry *e, struct records *r)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_keeper_deed deed;

    if (e->kind == SL_ENTRY_KEEPER && sl_keeper_entry_read(j, e, &room, &deed, NULL) == SL_OK)
        note(r, e, &deed.keeper);
    if ((!e->founds && e->kind != SL_ENTRY_MOVED) || sl_journal_care(j, e, &body, NULL) != SL_OK)
        return;
    if (e->founds)
        read_setup(r, e, sl_buf_view(&body));
    else if (sl_moved_deed_read(sl_buf_view(&body), &deed, NULL) == SL_OK)
        note(r, e, &deed.keeper);
}

/* A chosen folder has no labels. */
static bool is_chosen(struct sl_journal *j, struct records *r)
{
    if (j == NULL || sl_keeper_is_dialled(r->keeper->url) || r->keeper->labels[0] != '\0')
        return false;
    for (size_t i = 0; i < j->words.count && !r->has_path; i++)
        read_entry(j, &j->words.at[i], r);
    return !r->has_path && r->first.url[0] != '\0';
}

bool sl_path_is_chosen(struct sl_journal *j, const struct sl_keeper_info *k)
{
    return is_chosen(j, &(struct records){ .keeper = k });
}

void sl_chosen_paths_replace(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                             struct sl_keeper_info *keepers, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        struct sl_keeper_info *k = &keepers[i], moved;
        struct records r = { .keeper = k };
        if (!is_chosen(j, &r))
            continue;
        const bool has_moved = sl_moved_usable(o, j, &k->id, &moved);
        const struct sl_keeper_info *to = has_moved ? &moved : &r.first;
        if (!has_moved && r.ambiguous && !r.from_setup) {
            sl_tell(sl, SL_SAY_WARNING,
                    _("the journal has several addresses for keeper '%s', so this key folder's own "
                      "path is passed on: %s"),
                    k->alias, sl_show(k->url).text);
            continue;
        }
        sl_tell(sl, SL_SAY_WARNING,
                _("keeper '%s' is passed on with its recorded address: %s\n"
                  "  if everybody should use this key folder's path, the administrator first runs: "
                  "safelight keeper move %s %s"),
                k->alias, sl_show(to->url).text, sl_typed(k->alias).text,
                sl_typed(sl_show(k->url).text).text);
        memcpy(k->url, to->url, sizeof k->url);
        memcpy(k->labels, to->labels, sizeof k->labels);
    }
}

/* Devices are numbered from the original labels, so that keepers on one disk get one number. */
void sl_chosen_paths_replace_on_set(struct sl *sl, const struct sl_vault_open *o,
                                    struct sl_journal *j, struct sl_vault *kit)
{
    for (size_t i = 0; i < kit->keeper_count; i++)
        kit->keepers[i] = o->vault->keepers[sl_keepers_index(o->vault, &kit->keepers[i].id)];
    sl_chosen_paths_replace(sl, o, j, kit->keepers, kit->keeper_count);
    sl_keeper_labels_on_set(kit->keepers, kit->keeper_count);
}
