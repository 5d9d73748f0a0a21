/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Applies undecided and rejected additions and moves of keepers to a key folder. A trusted record
 * always wins, so an ended key cannot harm a keeper by writing about it.
 */
#include "keeper_changes/cancelled_keepers.h"

#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "format/control_bodies.h"
#include "home/lost_keepers.h"
#include "home/secret_files.h"
#include "journal/remembered.h"
#include "keeper/sets.h"
#include "keeper_changes/added_keepers.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/keeper_claims.h"
#include "keeper_changes/moved_keepers.h"
#include "keeper_changes/named_folder.h"
#include "production/credentials.h"
#include "production/keeper_notes.h"

#define NOTE_NAME        "cancelled"
#define CHOSEN_NAME_SIZE (SL_ID_TEXT + 2u) /* "c-" and the keeper's id */
/* An ended key can name any number of folders. Beyond these limits, the user must name one. */
#define PROBES_MAX       64u
#define RESERVED_SLOTS   8u

/* ---- Marks ---- */

static void set_marks(struct sl_production *prod, uint32_t cancelled)
{
    sl_lost_keepers_load(prod->home, prod->vault, &prod->reporter);
    prod->vault->cancelled = cancelled;
    prod->vault->lost |= cancelled;
}

static void warn_not_saved(struct sl *sl, const struct sl_err *cause)
{
    sl_warn(sl, SL_TAG("key-not-updated", .cause = cause),
            _("cannot record a cancelled change of keepers in this key folder, so the next command "
              "may contact that address again: %s"),
            cause->text);
}

static void warn_cancelled(struct sl *sl, const struct sl_vault *v, const struct sl_keeper_info *k)
{
    if (v->role != SL_ROLE_ADMIN)
        sl_warn(sl, SL_TAG("keeper-cancelled", .keeper = k->alias),
                _("keeper '%s' is not confirmed, and gets no more data: a thief may have added it"),
                k->alias);
    else
        sl_warn(sl, SL_TAG("keeper-cancelled-kits", .keeper = k->alias),
                _("keeper '%s' is not confirmed, and gets no more data: a thief may have added it\n"
                  "  if it is yours, run: safelight confirm\n"
                  "  otherwise replace the kits that have it, because they still write to it: "
                  "safelight kit LOCKER... --out FILE"),
                k->alias);
}

/* A mark stays until a trusted entry adds the keeper, because a flood can hide the untrusted one.
 */
static void update_marks(struct sl *sl, struct sl_production *prod,
                         const struct sl_keeper_records *r, bool *changed)
{
    const struct sl_vault *v = prod->vault;
    uint32_t cancelled = v->cancelled;
    struct sl_err cause = { 0 };

    for (size_t i = 0; i < v->keeper_count; i++) {
        const struct sl_keeper_info *k = &v->keepers[i];
        const struct sl_keeper_record *trusted = sl_keeper_records_find_addition(r, k, true);
        if (sl_vault_keeper_is_cancelled(v, i) && trusted != NULL) {
            cancelled &= ~(1u << i);
            sl_keepers_reset_unreachable(sl, v, i);
            /* Without a Yes, the revocation may only be waiting in the spool. */
            if (sl_moved_keeper_is_network_address(k->url) &&
                !trusted->entry->fields->author.revoked)
                continue;
            *changed = true;
            sl_log(sl, SL_LEVEL_INFO, _("keeper '%s' is trusted again"), k->alias);
        } else if (!sl_vault_keeper_is_cancelled(v, i) && trusted == NULL && r->complete &&
                   sl_keeper_records_find_addition(r, k, false) != NULL) {
            cancelled |= 1u << i;
            *changed = true;
            warn_cancelled(sl, v, k);
        }
    }
    if (cancelled == v->cancelled)
        return;
    set_marks(prod, cancelled);
    if (sl_keeper_notes_save(prod, NOTE_NAME, cancelled, &cause) != SL_OK)
        warn_not_saved(sl, &cause);
}

sl_rc sl_cancelled_keepers_load(struct sl *sl, struct sl_production *prod, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *note = NULL;
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_err cause = { 0 };
    /* Only trustees can end an administrator's key. */
    const sl_rc rc = prod->vault->quorum_bytes == 0 || prod->vault->person == NULL
                         ? SL_E_MISSING
                         : sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS,
                                               NOTE_NAME, &note, NULL);

    set_marks(prod, rc == SL_OK ? sl_keeper_notes_load(prod, NOTE_NAME) : 0);
    if (rc == SL_OK || rc == SL_E_MISSING)
        return SL_OK;
    /* The note is damaged, or encrypted to a former trustee's wiped identity (DEAL-8). */
    if (sl_remembered_load_journal(prod->home, prod->vault, &j, &cause) == SL_OK)
        return sl_cancelled_keepers_update(sl, prod, j, NULL, err);
    sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    return SL_OK;
}

bool sl_cancelled_keepers_include_server(const struct sl_vault *v)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        if (sl_vault_keeper_is_cancelled(v, i) &&
            sl_moved_keeper_is_network_address(v->keepers[i].url))
            return true;
    return false;
}

sl_rc sl_cancelled_keepers_refuse(const struct sl_vault *v, size_t keeper_index, struct sl_err *err)
{
    const char *alias = v->keepers[keeper_index].alias;

    if (!sl_vault_keeper_is_cancelled(v, keeper_index))
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("keeper-cancelled", .keeper = alias),
        _("keeper '%s' is not confirmed, and gets no more data: a thief may have added it\n"
          "  if it is yours, the administrator runs: safelight confirm (after a no, add "
          "--rejected)"),
        alias);
}

sl_rc sl_cancelled_keepers_reopen(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                  const struct sl_journal_entry *addition, struct sl_err *err)
{
    SL_AUTO_CLEAR(keeper_records) r = { 0 };
    const struct sl_vault *v = prod->vault;

    if (v->cancelled == 0 || addition->kind != SL_ENTRY_KEEPER)
        return SL_OK;
    SL_TRY(sl_keeper_records_read(j, &r, err));
    for (size_t n = 0; n < r.count; n++) {
        const size_t i = sl_keepers_index_of(v, &r.at[n].info.id);
        if (r.at[n].entry->index != addition->index || i == v->keeper_count ||
            v->keepers[i].shard != r.at[n].info.shard)
            continue;
        set_marks(prod, v->cancelled & ~(1u << i));
        sl_keepers_reset_unreachable(sl, v, i);
    }
    return SL_OK;
}

/* ---- Moves ---- */

static void make_chosen_note_name(const struct sl_keeper_info *k, char ret[CHOSEN_NAME_SIZE])
{
    char id[SL_ID_TEXT];

    sl_id_text(&k->id, id);
    (void)snprintf(ret, CHOSEN_NAME_SIZE, "c-%s", id);
}

sl_rc sl_cancelled_keepers_note_chosen_path(const struct sl_production *prod,
                                            const struct sl_keeper_info *k, struct sl_err *err)
{
    char name[CHOSEN_NAME_SIZE];

    if (prod->vault->quorum_bytes == 0 || prod->vault->person == NULL)
        return SL_OK;
    make_chosen_note_name(k, name);
    return sl_secret_file_store(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name,
                                sl_view_of(k->url), err);
}

/* A chosen path has no labels, so any labels came from a move. */
static sl_rc is_chosen_path(const struct sl_production *prod, const struct sl_keeper_info *k,
                            bool *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *path = NULL;
    struct sl_keeper_info unlabelled = *k;
    char name[CHOSEN_NAME_SIZE];

    unlabelled.labels[0] = '\0';
    make_chosen_note_name(k, name);
    SL_TRY(sl_only_io_error(
        sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name, &path, err)));
    *ret = path != NULL && sl_view_is(sl_secret_expose(path), k->url) &&
           sl_moved_keeper_has_same_address(unlabelled, *k);
    return SL_OK;
}

/* Returns the trusted entry that adds the keeper, if its address came from an untrusted addition.
 */
static const struct sl_journal_entry *find_displaced_addition(const struct sl_keeper_records *r,
                                                              const struct sl_keeper_info *k)
{
    const struct sl_keeper_record *trusted = sl_keeper_records_find_addition(r, k, true);

    for (size_t i = 0; trusted != NULL && !trusted->entry->is_setup && i < r->count; i++)
        if (r->at[i].entry->kind == SL_ENTRY_KEEPER && sl_id_equal(&r->at[i].info.id, &k->id) &&
            sl_moved_keeper_has_same_address(r->at[i].info, *k))
            return trusted->entry;
    return NULL;
}

static sl_rc undo_cancelled_move(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                 const struct sl_keeper_records *r, size_t keeper_index,
                                 bool *changed, struct sl_err *err)
{
    struct sl_keeper_info *k = &prod->vault->keepers[keeper_index];
    const struct sl_keeper_record *last = sl_keeper_records_last_trusted(r, k);
    struct sl_err cause = { 0 };
    bool chosen = false;

    if (last == NULL || !sl_keeper_records_have_address(r, k, false) ||
        sl_keeper_records_have_address(r, k, true))
        return SL_OK;
    SL_TRY(is_chosen_path(prod, k, &chosen, err));
    if (chosen)
        return SL_OK;
    sl_warn(sl,
            SL_TAG("keeper-move-cancelled", .keeper = k->alias,
                   .address = sl_printable(last->info.url).text),
            _("the move of keeper '%s' to '%s' is not confirmed, so its address is again: %s\n"
              "  the administrator must replace the kits that have the other address, and run: "
              "safelight repair\n"
              "  if the keeper really is in another folder: safelight keeper choose %s FOLDER"),
            k->alias, sl_printable(k->url).text, sl_printable(last->info.url).text,
            sl_shell_quoted(k->alias).text);
    /* An addition that copied this keeper's id also brought its own credentials. */
    const struct sl_journal_entry *addition = find_displaced_addition(r, k);
    memcpy(k->url, last->info.url, sizeof k->url);
    sl_sets_replace_other_labels(k, last->info.labels);
    sl_keepers_reset_unreachable(sl, prod->vault, keeper_index);
    *changed = true;
    if (addition != NULL && sl_keeper_is_server_url(k->url) &&
        sl_added_keepers_restore_credentials(sl, prod, j, addition, keeper_index, &cause) != SL_OK)
        warn_not_saved(sl, &cause);
    if (sl_moved_keeper_save_address(prod, keeper_index, &cause) != SL_OK ||
        sl_named_folder_reset_repair_round(prod, keeper_index, &cause) != SL_OK)
        warn_not_saved(sl, &cause);
    return SL_OK;
}

/* ---- Following the journal ---- */

static bool is_name_taken(const struct sl_vault *v, const char *name)
{
    return sl_production_find_keeper(v, name, &(size_t){ 0 }, NULL) == SL_OK;
}

void sl_cancelled_keepers_free_name(struct sl_vault *v, const char *name)
{
    size_t i = 0;

    if (sl_production_find_keeper(v, name, &i, NULL) != SL_OK ||
        !sl_vault_keeper_is_cancelled(v, i))
        return;
    struct sl_keeper_info renamed = v->keepers[i];
    sl_added_keepers_name_from_id(&renamed);
    if (!is_name_taken(v, renamed.alias))
        v->keepers[i] = renamed;
}

sl_rc sl_cancelled_keepers_update(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                  bool *changed, struct sl_err *err)
{
    SL_AUTO_CLEAR(keeper_records) r = { 0 };
    struct sl_vault *v = prod->vault;
    bool any = false;

    if (v->cancelled == 0 && !sl_keeper_records_any_untrusted(j))
        return SL_OK;
    SL_TRY(sl_keeper_records_read(j, &r, err));
    if (!r.complete)
        sl_warn(sl, SL_TAG("journal-incomplete"),
                _("some journal entries about keepers cannot be read, so a cancelled keeper may "
                  "still be in use"));
    update_marks(sl, prod, &r, &any);
    for (size_t i = 0; r.complete && i < v->keeper_count; i++)
        if (((v->cancelled | prod->moving) >> i & 1) == 0)
            SL_TRY(undo_cancelled_move(sl, prod, j, &r, i, &any, err));
    for (size_t i = 0; i < r.count; i++)
        if (r.at[i].trusted && sl_keepers_index_of(v, &r.at[i].info.id) == v->keeper_count)
            sl_cancelled_keepers_free_name(v, r.at[i].info.alias);
    if (changed != NULL)
        *changed |= any;
    return SL_OK;
}

/* ---- Keepers that this key folder never used ---- */

/* Renames `k` if its name is taken. */
static bool fit_into_vault(const struct sl_vault *v, const struct sl_keeper_records *r,
                           struct sl_keeper_info *k)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        if (sl_id_equal(&v->keepers[i].id, &k->id) || v->keepers[i].shard == k->shard)
            return false;
    for (size_t i = 0; i < r->count; i++)
        if (r->at[i].trusted && r->at[i].entry->kind != SL_ENTRY_MOVED &&
            sl_id_equal(&r->at[i].info.id, &k->id))
            return false;
    if (is_name_taken(v, k->alias))
        sl_added_keepers_name_from_id(k);
    return !is_name_taken(v, k->alias);
}

/* The mark is saved first, so that the saved vault never has the keeper without it. */
static void append_cancelled(struct sl *sl, struct sl_production *prod,
                             const struct sl_keeper_info *k)
{
    struct sl_vault *v = prod->vault;
    const size_t keeper_index = v->keeper_count++;
    struct sl_err cause = { 0 };

    v->keepers[keeper_index] = *k;
    sl_keepers_reset_unreachable(sl, v, keeper_index);
    set_marks(prod, v->cancelled | 1u << keeper_index);
    warn_cancelled(sl, v, k);
    if (sl_keeper_notes_save(prod, NOTE_NAME, v->cancelled, &cause) != SL_OK ||
        sl_home_overwrite_vault(prod->home, v, prod->passphrase, &cause) != SL_OK)
        sl_warn(sl, SL_TAG("key-not-updated", .cause = &cause),
                _("cannot save the added keepers in this key folder: %s"), cause.text);
}

/* Such a server may be alone in holding a withdrawal of consent, so a person's key folder must know
 * it to have the doubt of ARREST-7. No trusted session has a slot for a server that a key added
 * after it was ended, so that key cannot raise new doubts. */
static bool is_server_that_was_used(const struct sl_journal *j, const struct sl_keeper_record *r)
{
    if (j->vault->person == NULL || r->entry->kind != SL_ENTRY_KEEPER ||
        sl_sets_number_of(&r->info) != SL_SET_EVERY)
        return false;
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        for (size_t slot = 0; s.trusted && s.trusted_below > 0 && slot < s.summary.slot_count;
             slot++)
            if (sl_id_equal(&s.summary.slots[slot].keeper, &r->info.id))
                return true;
    }
    return false;
}

/* A later Yes makes the server an ordinary keeper, so its address is shown now (DEED-26), and its
 * credentials are kept. */
static sl_rc append_cancelled_server(struct sl *sl, struct sl_production *prod,
                                     struct sl_journal *j, const struct sl_journal_entry *addition,
                                     const struct sl_keeper_info *k, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_vault *v = prod->vault;
    struct sl_keeper_body body;

    SL_TRY(sl_keeper_claims_read_entry(j, addition, &buffer, &body, err));
    if (body.credentials.len > 0 && sl_credentials_have_only_member_rights(body.credentials))
        SL_TRY(sl_secret_copy(body.credentials, &v->credentials[v->keeper_count], err));
    sl_warn(sl, SL_TAG("keeper-added", .keeper = k->alias, .address = sl_printable(k->url).text),
            _("the administrator added keeper '%s': %s"), k->alias, sl_printable(k->url).text);
    append_cancelled(sl, prod, k);
    return SL_OK;
}

sl_rc sl_cancelled_keepers_adopt_folders(struct sl *sl, struct sl_production *prod,
                                         struct sl_journal *j, const struct sl_keeper_info *named,
                                         struct sl_err *err)
{
    SL_AUTO_CLEAR(keeper_records) r = { 0 };
    SL_AUTO_FREE(vault) *probe = NULL;
    const size_t limit = SL_KEEPERS_MAX - (named != NULL ? 0 : RESERVED_SLOTS);
    unsigned probes = 0;

    /* Saving the open vault would drop the deferred keepers. */
    if (prod->has_deferred_keepers || !sl_keeper_records_any_untrusted(j))
        return SL_OK;
    SL_TRY(sl_keeper_records_read(j, &r, err));
    SL_TRY(sl_vault_new(&probe, err));
    probe->keeper_count = 1;
    for (size_t i = 0;
         r.complete && i < r.count && probes < PROBES_MAX && prod->vault->keeper_count < limit;
         i++) {
        struct sl_keeper_info *k = &probe->keepers[0];
        *k = r.at[i].info;
        if (named == NULL && !r.at[i].trusted && fit_into_vault(prod->vault, &r, k) &&
            is_server_that_was_used(j, &r.at[i]))
            SL_TRY(append_cancelled_server(sl, prod, j, r.at[i].entry, k, err));
        if (r.at[i].trusted ||
            (named != NULL ? !sl_id_equal(&named->id, &k->id)
                           : sl_moved_keeper_is_network_address(k->url)) ||
            !fit_into_vault(prod->vault, &r, k))
            continue;
        probes++;
        if (named != NULL || sl_moved_keeper_is_reachable_with_entries(sl, probe, 0))
            append_cancelled(sl, prod, k);
    }
    return SL_OK;
}
