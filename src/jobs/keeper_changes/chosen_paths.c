/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares a keeper's path in this home with the addresses that the journal records for it.
 */
#include "keeper_changes/chosen_paths.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "home/replaced_keepers.h"
#include "keeper/sets.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/keeper_claims.h"
#include "keeper_changes/moved_keepers.h"

struct recorded_addresses {
    const struct sl_keeper_info *keeper;
    /* the keeper's address when it was set up or added; the URL is empty if unknown */
    struct sl_keeper_info first;
    bool from_setup;
    bool ambiguous; /* several entries add this keeper id with different addresses (DEED-24) */
    bool has_path;  /* some entry records the path that this home uses for the keeper */
};

static void add_recorded_address(struct recorded_addresses *r, const struct sl_journal_entry *e,
                                 const struct sl_keeper_info *k)
{
    if (!sl_id_equal(&k->id, &r->keeper->id) || (!e->is_setup && e->trust != SL_TRUST_YES))
        return;
    r->has_path |= strcmp(k->url, r->keeper->url) == 0;
    if (e->kind == SL_ENTRY_MOVED || r->from_setup)
        return;
    r->ambiguous |= r->first.url[0] != '\0' && strcmp(r->first.url, k->url) != 0;
    r->from_setup = e->is_setup;
    r->first = *k;
}

static void read_setup_addresses(struct recorded_addresses *r, const struct sl_journal_entry *e,
                                 struct sl_view body)
{
    /* A setup entry has about 60 KiB, which is too large for the stack. */
    struct sl_setup_entry *setup = malloc(sizeof *setup);

    if (setup != NULL && sl_setup_entry_read(body, setup, NULL) == SL_OK)
        for (size_t i = 0; i < setup->keeper_count; i++)
            add_recorded_address(r, e, &setup->keepers[i]);
    free(setup);
}

static void read_entry_addresses(struct sl_journal *j, const struct sl_journal_entry *e,
                                 struct recorded_addresses *r)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_keeper_body keeper_body;

    if (e->kind == SL_ENTRY_KEEPER &&
        sl_keeper_claims_read_entry(j, e, &buffer, &keeper_body, NULL) == SL_OK)
        add_recorded_address(r, e, &keeper_body.keeper);
    if ((!e->is_setup && e->kind != SL_ENTRY_MOVED) ||
        sl_journal_read_journal_body(j, e, &body, NULL) != SL_OK)
        return;
    if (e->is_setup)
        read_setup_addresses(r, e, sl_buf_view(&body));
    else if (sl_keeper_moved_body_read(sl_buf_view(&body), &keeper_body, NULL) == SL_OK)
        add_recorded_address(r, e, &keeper_body.keeper);
}

static bool has_at_most_country(const char *labels)
{
    return labels[0] == '\0' ||
           (strncmp(labels, "country=", strlen("country=")) == 0 && strchr(labels, ',') == NULL);
}

/* Returns whether the keeper is a folder at a path that no entry records. A folder that the user
 * chose has at most a country, so a keeper with other labels needs no search. */
static bool is_user_chosen_path(struct sl_journal *j, struct recorded_addresses *r)
{
    if (j == NULL || sl_keeper_is_server_url(r->keeper->url) ||
        !has_at_most_country(sl_sets_skip_label(r->keeper->labels)))
        return false;
    for (size_t i = 0; i < j->control.count && !r->has_path; i++)
        read_entry_addresses(j, &j->control.at[i], r);
    return !r->has_path && r->first.url[0] != '\0';
}

bool sl_chosen_paths_is_not_in_journal(struct sl_journal *j, const struct sl_keeper_info *k)
{
    return is_user_chosen_path(j, &(struct recorded_addresses){ .keeper = k });
}

void sl_chosen_paths_reset_from_journal(struct sl *sl, const struct sl_production *prod,
                                        struct sl_journal *j, struct sl_keeper_info *keepers,
                                        size_t count)
{
    for (size_t i = 0; i < count; i++) {
        struct sl_keeper_info *k = &keepers[i], moved;
        struct recorded_addresses r = { .keeper = k };
        if (!is_user_chosen_path(j, &r))
            continue;
        const bool has_moved = sl_moved_keeper_usable_address(prod, j, &k->id, &moved);
        const struct sl_keeper_info *recorded = has_moved ? &moved : &r.first;
        if (!has_moved && r.ambiguous && !r.from_setup) {
            sl_warn(sl, SL_TAG("keeper-address-differs", .keeper = k->alias),
                    _("the journal has several addresses for keeper '%s', so this key folder's own "
                      "path is passed on: %s"),
                    k->alias, sl_printable(k->url).text);
            continue;
        }
        sl_warn(sl, SL_TAG("keeper-address-differs", .keeper = k->alias),
                _("keeper '%s' is passed on with its recorded address: %s\n"
                  "  if everybody should use this key folder's path, the administrator first runs: "
                  "safelight keeper move %s %s"),
                k->alias, sl_printable(recorded->url).text, sl_shell_quoted(k->alias).text,
                sl_shell_quoted(sl_printable(k->url).text).text);
        memcpy(k->url, recorded->url, sizeof k->url);
        sl_sets_replace_other_labels(k, recorded->labels);
    }
}

/* A kit has numbers in place of the keepers' device labels. They are assigned from the original
 * labels, so that keepers on one disk get the same number. */
void sl_chosen_paths_reset_from_journal_for_kit(struct sl *sl, const struct sl_production *prod,
                                                struct sl_journal *j, struct sl_vault *kit)
{
    for (size_t i = 0; i < kit->keeper_count; i++)
        kit->keepers[i] =
            prod->vault->keepers[sl_keepers_index_of(prod->vault, &kit->keepers[i].id)];
    sl_chosen_paths_reset_from_journal(sl, prod, j, kit->keepers, kit->keeper_count);
    sl_keeper_anonymise_labels(kit->keepers, kit->keeper_count);
    /* A kit cannot undo a replacement, so it learns only of those that hold in this key folder. */
    const uint32_t replaced =
        sl_replaced_keepers_load(prod->home, prod->vault) & ~prod->vault->lost;
    for (size_t i = 0; i < kit->keeper_count; i++)
        if ((sl_replaced_keepers_named_by(prod->vault, &kit->keepers[i]) & replaced) == 0)
            sl_moved_keeper_remove_label(kit->keepers[i].labels, "replaces");
}
