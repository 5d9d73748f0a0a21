/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Adds lockers that were created after setup to an open production when they are granted or named,
 * and reports to the user which lockers were replaced.
 */
#include "lockers/later_lockers.h"

#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "home/later_lockers.h"
#include "home/locker_keys.h"
#include "journal/later_lockers.h"

#define REPORTED_MAX 8u /* maximum number of a locker's replacements that get a warning */

/* ---- Adding a locker to the vault ---- */

static void copy_position_in_replacement_chain(const struct sl_journal *j,
                                               const struct sl_journal_later_locker *l,
                                               struct sl_later_locker *to)
{
    const struct sl_journal_later_locker *first = sl_journal_later_locker_by_id(j, &l->chain_root);

    to->announced.replaces = l->announced.replaces;
    to->chain_root = l->chain_root;
    to->depth = l->depth;
    (void)snprintf(to->root_name, sizeof to->root_name, "%s",
                   first != NULL ? first->announced.name
                                 : sl_journal_locker_name(j, &l->chain_root));
}

/* Sets the locker index in the requests and grants that were parsed before the vault had this
 * locker. */
static void link_entries_to_locker(struct sl_journal *j, const struct sl_id *id, int locker)
{
    for (size_t i = 0; j != NULL && i < j->control.count; i++) {
        struct sl_journal_entry *e = &j->control.at[i];
        if ((e->kind == SL_ENTRY_REQUEST || e->kind == SL_ENTRY_GRANT) &&
            sl_id_equal(&e->fields->locker, id))
            e->locker = (int16_t)locker;
    }
}

/* Uses the home's own record of the locker if there is one, and otherwise the journal's. */
static sl_rc add_locker_to_vault(struct sl_production *prod, struct sl_journal *j,
                                 const struct sl_id *id, int *ret, struct sl_err *err)
{
    struct sl_vault *v = prod->vault;

    if (sl_later_locker_find_saved(v, id) != NULL) {
        SL_TRY(sl_later_locker_load(prod->home, v, id, ret, err));
    } else {
        const struct sl_journal_later_locker *l = sl_journal_later_locker_by_id(j, id);
        struct sl_later_locker new = { .is_later = true,
                                       .announced = l->announced,
                                       .claimed_time = l->claimed_time };
        memcpy(new.local_name, l->local_name, sizeof new.local_name);
        copy_position_in_replacement_chain(j, l, &new);
        SL_TRY(sl_later_locker_add_to_vault(v, &new, (struct sl_view){ 0 }, ret, err));
    }
    SL_TRY(sl_only_io_error(
        sl_locker_keys_load(prod->home, v, *ret, &v->locker_identities[*ret], err)));
    link_entries_to_locker(j, id, *ret);
    return SL_OK;
}

/* ---- Saving the locker keys that were granted to this person ---- */

sl_rc sl_later_lockers_decrypt_grant(struct sl_journal *j, const struct sl_journal_entry *e,
                                     struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_grant_body grant = { 0 };

    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &buffer, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(buffer), SL_STORED_ENTRY_BYTES);
    SL_TRY(sl_journal_fetch_body(j, e, &body, err));
    SL_TRY(sl_grant_body_read(sl_buf_view(&body), &grant, err));
    if (!sl_id_equal(&grant.locker, &e->fields->locker) ||
        sl_vault_find_locker_by_id(j->vault, &grant.locker, grant.epoch) != e->locker)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("may-be-forged"),
            _("a grant of access is invalid: it names one locker but contains the key of another"));
    return sl_age_identity_parse(grant.identity, ret, err);
}

/* The granted key is verified first, so that a false grant occupies neither a locker slot nor a
 * name in the vault. */
static sl_rc accept_granted_key(struct sl_production *prod, struct sl_journal *j,
                                const struct sl_journal_entry *e,
                                const struct sl_journal_later_locker *l, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_age_recipient recipient;
    int locker = -1;

    SL_TRY(sl_later_lockers_decrypt_grant(j, e, &identity, err));
    sl_age_identity_to_recipient(identity, &recipient);
    if (!sl_constant_time_equal(recipient.point, l->announced.recipient.point,
                                sizeof recipient.point))
        return sl_fail(
            err, SL_E_BROKEN,
            _("this key does not belong to locker '%s', so it cannot decrypt the locker's footage"),
            l->local_name);
    SL_TRY(add_locker_to_vault(prod, j, &l->announced.id, &locker, err));
    SL_TRY(sl_later_locker_save(prod->home, prod->vault, locker, err));
    return sl_production_save_locker_key(prod, locker, identity, err);
}

static sl_rc accept_new_grants(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                               bool *changed, struct sl_err *err)
{
    const char *omitted = NULL;
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&prod->vault->sign_key, own_key);
    for (const struct sl_journal_entry *e = j->control.at; e < j->control.at + j->control.count;
         e++) {
        struct sl_err cause = { 0 };
        if (e->kind != SL_ENTRY_GRANT || e->trust != SL_TRUST_YES || e->locker >= 0 ||
            !sl_constant_time_equal(e->fields->subject_key, own_key, sizeof own_key))
            continue;
        const struct sl_journal_later_locker *l =
            sl_journal_later_locker_by_id(j, &e->fields->locker);
        if (l == NULL || sl_vault_find_locker_by_id(prod->vault, &l->announced.id, 0) >= 0 ||
            sl_locker_keys_id_has_lock_mark(prod->home, prod->vault, &l->announced.id))
            continue;
        if (!sl_later_locker_has_slot_for_grant(prod->vault)) {
            omitted = l->local_name;
            continue;
        }
        const sl_rc rc = accept_granted_key(prod, j, e, l, &cause);
        if (rc == SL_E_SYSTEM)
            return sl_fail_from(err, rc, &cause);
        if (rc != SL_OK)
            sl_warn(sl, SL_TAG("grant-failed", .locker = l->local_name, .cause = &cause),
                    _("a grant of locker '%s' cannot be used: %s"), l->local_name, cause.text);
        *changed |= rc == SL_OK;
    }
    if (omitted != NULL)
        sl_warn(sl, SL_TAG("grant-failed", .locker = omitted),
                _("too many lockers were granted to you, so some stay locked, such as '%s'\n"
                  "  to use one of them: safelight unlock LOCKER"),
                omitted);
    return SL_OK;
}

/* Failures to save are ignored: a read-only home derives the same state from the journal next
 * time. */
static void refresh_locker_state(struct sl_production *prod, struct sl_journal *j, int locker)
{
    struct sl_later_locker *known = &prod->vault->later[locker];
    const struct sl_journal_later_locker *l =
        sl_journal_later_locker_by_id(j, &known->announced.id);
    struct sl_later_locker_copies copies;

    /* A link in the locker's chain of replacements was missing when the locker was saved. */
    if (l != NULL && !known->created_here && l->depth > known->depth) {
        copy_position_in_replacement_chain(j, l, known);
        (void)sl_later_locker_save(prod->home, prod->vault, locker, NULL);
    }
    if (!known->ready && sl_later_locker_is_writable(prod->vault, locker))
        (void)sl_later_locker_verify_mark_ready(prod, j, locker, &copies, NULL);
}

void sl_later_lockers_update_readiness(struct sl_production *prod, struct sl_journal *j)
{
    for (int i = 0; i < (int)prod->vault->locker_count; i++)
        if (prod->vault->later[i].is_later)
            refresh_locker_state(prod, j, i);
}

sl_rc sl_later_lockers_add_granted(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                   bool *changed, struct sl_err *err)
{
    if (j->later_lockers.count == 0 || prod->vault->person == NULL ||
        prod->vault->role == SL_ROLE_TRUSTEE)
        return SL_OK;
    SL_TRY(accept_new_grants(sl, prod, j, changed, err));
    sl_later_lockers_update_readiness(prod, j);
    return SL_OK;
}

/* ---- Finding a locker by name ---- */

static const struct sl_id *find_locker_id_by_name(const struct sl_vault *v,
                                                  const struct sl_journal *j, const char *name)
{
    for (size_t i = 0; i < v->remembered_count; i++)
        if (strcmp(v->remembered_lockers[i].local_name, name) == 0)
            return &v->remembered_lockers[i].announced.id;
    const struct sl_journal_later_locker *l = sl_journal_later_locker_by_name(j, name);
    return l != NULL ? &l->announced.id : NULL;
}

static sl_rc fail_if_locker_name_ambiguous(const struct sl_journal *j, const char *name,
                                           struct sl_err *err)
{
    size_t count = 0;

    for (size_t i = 0; j != NULL && i < j->later_lockers.count; i++)
        count += strcmp(j->later_lockers.at[i].announced.name, name) == 0 ? 1 : 0;
    if (count < 2)
        return SL_OK;
    (void)sl_fail(err, SL_E_USAGE,
                  _("%zu lockers are called '%s'\n"
                    "  for their full names, see: safelight locker list"),
                  count, name);
    return sl_set_error_kind(err, SL_E_USAGE, "ambiguous-name");
}

sl_rc sl_later_lockers_fail_if_locked(const struct sl_vault *v, const struct sl_journal *j,
                                      const char *name, struct sl_err *err)
{
    if (sl_vault_find_locker(v, name) >= 0)
        return SL_OK;
    const struct sl_id *id = find_locker_id_by_name(v, j, name);
    if (id == NULL)
        return fail_if_locker_name_ambiguous(j, name, err);
    return sl_vault_find_locker_by_id(v, id, 0) >= 0
               ? SL_OK
               : sl_production_fail_locker_locked(v, name, err);
}

static sl_rc save_locker_for_request(struct sl_production *prod, struct sl_journal *j, int locker,
                                     struct sl_err *err)
{
    struct sl_vault *v = prod->vault;
    const struct sl_journal_later_locker *l =
        sl_journal_later_locker_by_id(j, &v->lockers[locker].id);
    const bool key_missing = v->quorum_bytes > 0 && v->encrypted_keys[locker].len == 0 && l != NULL;
    struct sl_locker_key key;

    if (v->later[locker].requested && !key_missing)
        return SL_OK;
    if (key_missing) {
        SL_TRY(sl_journal_fetch_encrypted_locker_key(j, l, &key, err));
        SL_TRY(sl_locker_key_write(&key, &v->encrypted_keys[locker], err));
    }
    v->later[locker].requested = true;
    return sl_later_locker_save(prod->home, v, locker, err);
}

sl_rc sl_later_lockers_resolve_name(struct sl_production *prod, struct sl_journal *j,
                                    const char *name, bool for_request, int *ret,
                                    struct sl_err *err)
{
    const struct sl_id *id = name != NULL ? find_locker_id_by_name(prod->vault, j, name) : NULL;

    *ret = name != NULL ? sl_vault_find_locker(prod->vault, name) : -1;
    if (*ret < 0 && id == NULL) {
        if (name != NULL)
            SL_TRY(fail_if_locker_name_ambiguous(j, name, err));
        return sl_production_find_locker(prod->vault, name, ret, err);
    }
    if (*ret < 0)
        *ret = sl_vault_find_locker_by_id(prod->vault, id, 0);
    if (*ret < 0)
        SL_TRY(add_locker_to_vault(prod, j, id, ret, err));
    return for_request && prod->vault->later[*ret].is_later
               ? save_locker_for_request(prod, j, *ret, err)
               : SL_OK;
}

/* ---- Warning of the locked lockers in a chain of replacements ---- */

static bool warn_of_locked_replacements(struct sl *sl, const struct sl_journal *j, int old)
{
    const struct sl_vault *v = j->vault;
    unsigned reported = 0;

    for (size_t i = 0; i < j->later_lockers.count && reported < REPORTED_MAX; i++) {
        const struct sl_journal_later_locker *l = &j->later_lockers.at[i];
        const int locker = sl_vault_find_locker_by_id(v, &l->announced.id, 0);
        struct sl_err locked = { 0 };
        if (!sl_id_equal(&l->chain_root, sl_later_locker_original_locker_id(v, old)) ||
            l->depth <= v->later[old].depth ||
            (locker >= 0 && v->locker_identities[locker] != NULL))
            continue;
        (void)sl_production_fail_locker_locked(v, l->local_name, &locked);
        sl_warn(sl,
                SL_TAG("locker-replaced", .locker = v->lockers[old].alias, .name = l->local_name,
                       .cause = &locked),
                _("newer rolls of '%s' are in its replacement '%s': %s"), v->lockers[old].alias,
                l->local_name, locked.text);
        reported++;
    }
    return reported > 0;
}

bool sl_later_lockers_has_unlocked_replacement(const struct sl_vault *v, int old)
{
    for (int i = 0; i < (int)v->locker_count; i++)
        if (sl_later_locker_replaces(v, i, old) && v->locker_identities[i] != NULL)
            return true;
    return false;
}

static bool warn_if_only_replacement_is_unlocked(struct sl *sl, const struct sl_vault *v, int old)
{
    struct sl_err locked = { 0 };

    if (v->locker_identities[old] != NULL || !sl_later_lockers_has_unlocked_replacement(v, old))
        return false;
    (void)sl_production_fail_locker_locked(v, v->lockers[old].alias, &locked);
    sl_warn(sl, SL_CAUSE(&locked), "%s", locked.text);
    return true;
}

bool sl_later_lockers_warn_locked(struct sl *sl, const struct sl_journal *j, const char *path)
{
    const struct sl_vault *v = j->vault;
    char name[SL_ALIAS_MAX + 1];
    bool is_locked = false;

    if (j->later_lockers.count == 0 || path == NULL)
        return false;
    const size_t len = strcspn(path, "/*");
    (void)snprintf(name, sizeof name, "%.*s", len > SL_ALIAS_MAX ? 0 : (int)len, path);
    const int old = sl_vault_find_locker(v, name);
    const char *roll = old >= 0 ? path + len + strspn(path + len, "/") : path;
    if (roll[0] != '\0' && strcspn(roll, "*?[") >= strcspn(roll, "/"))
        return false;
    if (old >= 0)
        is_locked = warn_if_only_replacement_is_unlocked(sl, v, old);
    /* A pattern without a locker, such as "*.MXF", applies to every unlocked locker. */
    for (int i = 0; i < (int)v->locker_count; i++)
        if (old >= 0 ? i == old : roll[0] != '\0' && v->locker_identities[i] != NULL)
            is_locked |= warn_of_locked_replacements(sl, j, i);
    return is_locked && sl_production_count_locked_parts(j) > 0;
}

sl_rc sl_later_lockers_fail_locked(struct sl_err *err)
{
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("locker-locked"),
        _("rolls may be left out, because this key folder cannot read every locker\n"
          "  get the missing key, and repeat the command; see: safelight locker list"));
}
