/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles keepers that moved: reads MOVED entries from the journal, reports them, tries the new
 * address, and saves it.
 */
#include "keeper_changes/moved_keepers.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "home/lost_keepers.h"
#include "home/secret_files.h"
#include "journal/answered.h"
#include "keeper/sets.h"
#include "keeper_changes/chosen_paths.h"
#include "keeper_changes/follow_keepers.h"
#include "transfer/connector.h"

/* The home records each reported move under the name "m-" followed by the keeper's id. */
#define MOVE_RECORD_NAME_SIZE (SL_ID_TEXT + 2u)

bool sl_moved_keeper_is_network_address(const char *url)
{
    return sl_keeper_is_server_url(url) || url[1] == '/' || url[1] == '\\';
}

/* ---- Reading the MOVED entries ---- */

bool sl_moved_keeper_is_later_entry(const struct sl_journal_entry *a,
                                    const struct sl_journal_entry *b)
{
    return a->claimed_time != b->claimed_time
               ? a->claimed_time > b->claimed_time
               : memcmp(a->fields->hash, b->fields->hash, sizeof a->fields->hash) > 0;
}

const struct sl_journal_entry *sl_moved_keeper_latest_entry(struct sl_journal *j,
                                                            const struct sl_id *keeper,
                                                            struct sl_keeper_info *to)
{
    const struct sl_journal_entry *last = NULL;

    for (size_t i = 0; i < j->control.count; i++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        const struct sl_journal_entry *e = &j->control.at[i];
        struct sl_keeper_body move;
        if (e->kind != SL_ENTRY_MOVED || e->trust != SL_TRUST_YES ||
            /* Only the latest move counts (DEED-21). */
            (last != NULL && !sl_moved_keeper_is_later_entry(e, last)) ||
            sl_journal_read_journal_body(j, e, &body, NULL) != SL_OK ||
            sl_keeper_moved_body_read(sl_buf_view(&body), &move, NULL) != SL_OK ||
            !sl_id_equal(&move.keeper.id, keeper))
            continue;
        last = e;
        *to = move.keeper;
    }
    return last;
}

/* ---- Testing whether a keeper's entries are at an address ---- */

/* Cancels the listing at the first object, because a keeper may hold a hundred thousand. */
static sl_rc stop_at_first_object(void *ctx, const struct sl_object *name, uint64_t bytes,
                                  struct sl_err *err)
{
    (void)name;
    (void)bytes;
    *(bool *)ctx = true;
    return sl_fail(
        err, SL_E_CANCELLED,
        _("stopped listing the keeper's journal: one entry is enough to test the access to it"));
}

sl_rc sl_moved_keeper_probe_address(struct sl *sl, const struct sl_vault *v, size_t keeper_index,
                                    const struct sl_id *folder_id, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_keeper_config config;
    struct sl_connector connector;
    bool any = false;

    sl_connector_init(&connector, sl_context_os(sl), v, SL_TIMEOUT_INTERACTIVE);
    sl_vault_keeper_config(sl_context_os(sl), v, keeper_index, &config);
    config.net = &connector.net;
    config.folder = folder_id;
    /* Test only this exact address, without searching for the disk at other paths. */
    config.keepers = NULL;
    config.keeper_count = 0;
    sl_rc rc = sl_keeper_open(&config, &k, err);
    if (rc == SL_OK)
        rc = sl_keeper_list(k, SL_OBJECT_ENTRY, stop_at_first_object, &any, NULL, err);
    if (any)
        rc = SL_OK;
    else if (rc == SL_OK)
        rc = sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-keeper-folder"),
                        _("the keeper's folder exists but contains no journal entries, so the "
                          "keeper's data is not at this location"));
    if (any) /* Mark the keeper as reachable, even if it failed at its old address. */
        sl_connector_record_reachability(&connector, keeper_index, SL_OK, NULL);
    sl_keeper_free(SL_TAKE(k)); /* Free the keeper first, because it borrows from the connector. */
    sl_connector_clear(&connector);
    return rc;
}

bool sl_moved_keeper_is_reachable_with_entries(struct sl *sl, const struct sl_vault *v,
                                               size_t keeper_index)
{
    struct sl_keeper *k = NULL;
    struct sl_err cause = { 0 };
    struct sl_connector connector;
    bool any = false;

    sl_connector_init(&connector, sl_context_os(sl), v, SL_TIMEOUT_INTERACTIVE);
    if (sl_connector_open_keeper(&connector, keeper_index, &k, NULL) == SL_OK && !k->is_received)
        sl_connector_record_reachability(
            &connector, keeper_index,
            sl_keeper_list(k, SL_OBJECT_ENTRY, stop_at_first_object, &any, NULL, &cause), &cause);
    sl_keeper_free(k);
    sl_connector_clear(&connector);
    return any;
}

sl_rc sl_moved_keeper_reject_shared_folder(struct sl *sl, const struct sl_vault *v,
                                           size_t keeper_index, struct sl_err *err)
{
    const struct sl_keeper_info *k = &v->keepers[keeper_index];

    for (size_t i = 0; i < v->keeper_count; i++) {
        const struct sl_keeper_info *other = &v->keepers[i];
        /* Comparing the URLs is not enough, because one folder can have several paths. */
        bool same_url = strcmp(k->url, other->url) == 0;
        bool may_coincide =
            same_url || !(sl_keeper_is_server_url(k->url) || sl_keeper_is_server_url(other->url));
        if (i != keeper_index && !sl_vault_keeper_is_cancelled(v, i) && may_coincide &&
            sl_moved_keeper_probe_address(sl, v, same_url ? i : keeper_index, &other->id, NULL) ==
                SL_OK)
            return sl_fail_as(
                err, SL_E_USAGE, SL_TAG("place-taken"),
                _("keeper '%s' is already in '%s': both keepers would be lost together\n"
                  "  choose another location, preferably on another disk"),
                other->alias, sl_printable(k->url).text);
    }
    return SL_OK;
}

/* ---- Adopting a moved keeper's new address ---- */

void sl_moved_keeper_remove_label(char *labels, const char *name)
{
    char value[SL_KEEPER_LABELS_MAX + 1], label[SL_KEEPER_LABELS_MAX + 16];

    sl_keeper_get_label(labels, name, value, sizeof value);
    (void)snprintf(label, sizeof label, "%s=%s", name, value);
    char *start = value[0] != '\0' ? strstr(labels, label) : NULL;
    if (start == NULL)
        return;
    const char *end = start + strlen(label);
    if (start > labels)
        start--;
    else if (*end == ',')
        end++;
    memmove(start, end, strlen(end) + 1);
}

/* Each home may record its own country for a keeper, so another country is not a move. */
bool sl_moved_keeper_has_same_address(struct sl_keeper_info a, struct sl_keeper_info b)
{
    sl_moved_keeper_remove_label(a.labels, "country");
    sl_moved_keeper_remove_label(b.labels, "country");
    return strcmp(a.url, b.url) == 0 &&
           strcmp(sl_sets_skip_label(a.labels), sl_sets_skip_label(b.labels)) == 0;
}

static void set_keeper_address(struct sl_keeper_info *k, const struct sl_keeper_info *to)
{
    memcpy(k->url, to->url, sizeof k->url);
    sl_sets_replace_other_labels(k, to->labels);
}

sl_rc sl_moved_keeper_save_address(struct sl_production *prod, size_t keeper_index,
                                   struct sl_err *err)
{
    const struct sl_keeper_info *to = &prod->vault->keepers[keeper_index];
    SL_AUTO_FREE(vault) *saved_vault = NULL;

    SL_TRY(sl_home_load_vault_no_prompt(prod->home, prod->vault->alias, prod->passphrase,
                                        &saved_vault, err));
    const size_t saved_index = sl_keepers_index_of(saved_vault, &to->id);
    if (saved_index == saved_vault->keeper_count)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("key-not-updated"),
                          _("keeper '%s' could not be saved in this key folder"), to->alias);
    set_keeper_address(&saved_vault->keepers[saved_index], to);
    return sl_home_overwrite_vault(prod->home, saved_vault, prod->passphrase, err);
}

static void make_move_record_name(const struct sl_id *keeper, char ret[MOVE_RECORD_NAME_SIZE])
{
    char id[SL_ID_TEXT];

    sl_id_text(keeper, id);
    (void)snprintf(ret, MOVE_RECORD_NAME_SIZE, "m-%s", id);
}

static bool was_move_reported(const struct sl_production *prod, const char *name,
                              const struct sl_journal_entry *move)
{
    SL_AUTO_FREE(secret) *hash = NULL;

    return sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name, &hash,
                               NULL) == SL_OK &&
           sl_secret_expose(hash).len == sizeof move->fields->hash &&
           memcmp(sl_secret_expose(hash).at, move->fields->hash, sizeof move->fields->hash) == 0;
}

bool sl_moved_keeper_usable_address(const struct sl_production *prod, struct sl_journal *j,
                                    const struct sl_id *keeper, struct sl_keeper_info *to)
{
    const struct sl_journal_entry *move = sl_moved_keeper_latest_entry(j, keeper, to);
    char name[MOVE_RECORD_NAME_SIZE];

    make_move_record_name(keeper, name);
    return move != NULL &&
           (!sl_moved_keeper_is_network_address(to->url) || was_move_reported(prod, name, move));
}

/* Shows the new address and records that it was shown. Only a later command contacts a new server:
 * a thief with the administrator's key could otherwise make every home connect to any address
 * before its user has seen it. */
static void announce_move(struct sl *sl, struct sl_production *prod, const char *name,
                          const struct sl_keeper_info *to, const struct sl_journal_entry *move,
                          bool same_url)
{
    struct sl_err cause = { 0 };
    struct sl_view hash = { move->fields->hash, sizeof move->fields->hash };

    char address[2 * sizeof(struct sl_printable_name)];
    (void)snprintf(address, sizeof address, "%s%s%s", sl_printable(to->url).text,
                   to->labels[0] != '\0' ? "," : "", sl_printable(to->labels).text);
    if (same_url)
        sl_warn(
            sl,
            SL_TAG("keeper-moved", .keeper = to->alias, .address = sl_printable(to->labels).text),
            _("the administrator says that keeper '%s' has new settings (labels) or a new "
              "server key: %s\n"
              "  later commands will try the new settings if the old ones stop working\n"
              "  if you did not expect this, speak with the administrator first"),
            to->alias, sl_printable(to->labels).text);
    else
        sl_warn(sl, SL_TAG("keeper-moved", .keeper = to->alias, .address = address),
                _("the administrator says that keeper '%s' has moved: %s\n"
                  "  later commands will try the new address if the old one stops answering\n"
                  "  if you did not expect this, speak with the administrator first"),
                to->alias, address);
    if (sl_secret_file_store(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name, hash, &cause) !=
        SL_OK)
        sl_warn(sl, SL_TAG("key-not-updated", .cause = &cause),
                _("cannot record a keeper's new address in this key folder: %s"), cause.text);
}

static bool adopt_address_if_keeper_answers(struct sl *sl, struct sl_production *prod,
                                            size_t keeper_index, const struct sl_keeper_info *to)
{
    struct sl_keeper_info *k = &prod->vault->keepers[keeper_index], previous = *k;
    struct sl_err cause = { 0 };

    set_keeper_address(k, to);
    /* The new address is adopted only after the keeper has answered there (DEED-22). */
    if (sl_moved_keeper_probe_address(sl, prod->vault, keeper_index, &k->id, &cause) == SL_OK) {
        if (sl_moved_keeper_save_address(prod, keeper_index, &cause) != SL_OK)
            sl_warn(sl, SL_TAG("key-not-updated", .cause = &cause),
                    _("cannot record a keeper's new address in this key folder: %s"), cause.text);
        sl_log(sl, SL_LEVEL_INFO, _("keeper '%s' answers at its new address: %s"), k->alias,
               sl_printable(k->url).text);
        return true;
    }
    *k = previous;
    sl_log(sl, SL_LEVEL_DETAIL,
           _("keeper '%s' cannot be used at its new address, so the old address is kept: %s"),
           k->alias, cause.text);
    return false;
}

void sl_moved_keepers_follow(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                             bool include_servers, bool *changed)
{
    for (size_t i = 0; i < prod->vault->keeper_count; i++) {
        const struct sl_keeper_info *k = &prod->vault->keepers[i];
        struct sl_keeper_info to;
        char name[MOVE_RECORD_NAME_SIZE];
        const struct sl_journal_entry *move = sl_moved_keeper_latest_entry(j, &k->id, &to);
        if ((prod->moves_tried >> i & 1) != 0 || move == NULL ||
            sl_moved_keeper_has_same_address(to, *k))
            continue;
        const bool is_server = sl_moved_keeper_is_network_address(to.url);
        if (is_server && (!include_servers || sl_vault_keeper_is_cancelled(prod->vault, i)))
            continue;
        memcpy(to.alias, k->alias, sizeof to.alias);
        make_move_record_name(&k->id, name);
        const bool reported = was_move_reported(prod, name, move);
        const bool moved = (reported || !is_server) &&
                           !sl_journal_keeper_answered(&j->keepers[i]) &&
                           adopt_address_if_keeper_answers(sl, prod, i, &to);
        if (!moved && !reported)
            announce_move(sl, prod, name, &to, move, strcmp(to.url, k->url) == 0);
        prod->has_deferred_move |= is_server && !reported &&
                                   (!sl_journal_keeper_answered(&j->keepers[i]) ||
                                    sl_chosen_paths_is_not_in_journal(j, k)) &&
                                   was_move_reported(prod, name, move);
        /* A folder that failed may be tried again, because a keeper that is found later may know a
         * newer address for it. */
        if (moved || is_server)
            prod->moves_tried |= 1u << i;
        *changed |= moved;
    }
}

void sl_moved_keepers_set_untested_paths(struct sl_vault *v, struct sl_journal *j)
{
    struct sl_keeper_info to;

    for (size_t i = 0; j != NULL && i < j->keeper_count; i++)
        if (!sl_journal_keeper_answered(&j->keepers[i]) &&
            !sl_keeper_is_server_url(v->keepers[i].url) &&
            sl_moved_keeper_latest_entry(j, &v->keepers[i].id, &to) != NULL &&
            !sl_moved_keeper_is_network_address(to.url))
            set_keeper_address(&v->keepers[i], &to);
}
