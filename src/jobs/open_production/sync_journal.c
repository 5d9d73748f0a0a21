/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads the journal of an open production, and applies new grants and other changes from it.
 */
#include "open_production/sync_journal.h"

#include <string.h>

#include "base/message.h"
#include "entry_writing/access_copies.h"
#include "entry_writing/append_rights.h"
#include "entry_writing/forward_entries.h"
#include "home/locker_keys.h"
#include "journal/news_count.h"
#include "journal/rollback_check.h"
#include "keeper/sets.h"
#include "keeper_changes/cancelled_keepers.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/named_folder.h"
#include "keeper_changes/received.h"
#include "keeper_changes/replacements.h"
#include "lockers/later_lockers.h"
#include "lockers/member_lockers.h"
#include "open_production/duplicate_names.h"
#include "open_production/journal_warnings.h"
#include "open_production/leave_notices.h"
#include "open_production/mail_copy.h"
#include "open_production/role_changes.h"
#include "production/lost_news.h"
#include "production/production.h"
#include "production/set_state.h"

/* Decrypts the locker key in a grant to this person, and saves it in the home. */
static sl_rc save_granted_locker_key(struct sl_production *prod, struct sl_journal *j,
                                     const struct sl_journal_entry *e, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;

    SL_TRY(sl_later_lockers_decrypt_grant(j, e, &identity, err));
    return sl_production_save_locker_key(prod, e->locker, identity, err);
}

/* Sets *changed if this person can now read a locker that was locked before. */
sl_rc sl_production_accept_grants(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                  bool *changed, struct sl_err *err)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&prod->vault->sign_key, own_key);
    for (size_t i = 0; i < j->control.count && prod->vault->person != NULL; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        struct sl_err cause = { 0 };
        if (e->kind != SL_ENTRY_GRANT || e->trust != SL_TRUST_YES || e->locker < 0 ||
            prod->vault->locker_identities[e->locker] != NULL ||
            !sl_constant_time_equal(e->fields->subject_key, own_key, sizeof own_key) ||
            sl_locker_keys_has_lock_mark(prod->home, prod->vault, e->locker))
            continue;
        sl_rc rc = save_granted_locker_key(prod, j, e, &cause);
        if (rc == SL_E_SYSTEM)
            return sl_fail_from(err, rc, &cause);
        if (rc != SL_OK)
            sl_warn(sl,
                    SL_TAG("grant-failed", .locker = prod->vault->lockers[e->locker].alias,
                           .cause = &cause),
                    _("a grant of locker '%s' cannot be used: %s"),
                    prod->vault->lockers[e->locker].alias, cause.text);
        *changed |= rc == SL_OK;
    }
    return sl_later_lockers_add_granted(sl, prod, j, changed, err);
}

struct load_options {
    bool thorough;
    bool mail_fallback; /* if no keeper is reachable, use the home's copy (mail_copy.h) */
    enum sl_timeout_policy policy;
};

static sl_rc load_journal_from_keepers(struct sl_production *prod, struct load_options options,
                                       struct sl_journal **ret, struct sl_err *err)
{
    SL_TRY(prod->control_only && !options.thorough
               ? sl_journal_load_control_entries(prod->home, prod->vault, options.policy,
                                                 &prod->reporter, ret, err)
               : sl_journal_load_with_home(prod->home, prod->vault, options.thorough,
                                           options.policy, &prod->reporter, ret, err));
    (*ret)->reporter = prod->reporter;
    return SL_OK;
}

/* The journal that came by mail is preferred, because a reply to it reaches the others. Later
 * parcels make it out of date, and then take its place. */
static sl_rc load_offline_journal(struct sl *sl, struct sl_production *prod,
                                  struct load_options options, struct sl_journal **ret,
                                  struct sl_err *err)
{
    const sl_rc rc = sl_mail_load_saved_journal_as_fallback(sl, prod, ret, err);

    if (rc != SL_E_RETRY || err == NULL ||
        (strcmp(err->kind, "no-keeper") != 0 && strcmp(err->kind, "mail-outdated") != 0))
        return rc;
    struct sl_err cause = { 0 };
    sl_received_allow_reading_copies(sl, prod, SL_RECEIVED_IF_AWAY);
    const sl_rc received_rc = load_journal_from_keepers(prod, options, ret, &cause);
    if (received_rc != SL_E_RETRY)
        *err = cause;
    return received_rc;
}

/* An offload does not wait for other disks (AWAY-1). */
static sl_rc search_disks_once(struct sl *sl, struct sl_production *prod,
                               struct load_options options, bool *searched, bool *found,
                               struct sl_err *err)
{
    if (*searched || options.policy == SL_TIMEOUT_SKIP_SLOW)
        return SL_OK;
    *searched = true;
    return sl_named_folder_adopt_new_keepers_on_disks(sl, prod, found, err);
}

static sl_rc load_journal_with_fallbacks(struct sl *sl, struct sl_production *prod,
                                         struct load_options options, bool *searched,
                                         struct sl_journal **ret, struct sl_err *err)
{
    sl_rc rc = load_journal_from_keepers(prod, options, ret, err);
    if (rc != SL_E_RETRY)
        return rc;
    bool found = sl_keepers_follow_remembered_changes(sl, prod, options.policy);
    if (!found)
        SL_TRY(search_disks_once(sl, prod, options, searched, &found, err));
    if (found)
        return load_journal_from_keepers(prod, options, ret, err);
    if (options.mail_fallback)
        rc = load_offline_journal(sl, prod, options, ret, err);
    if (rc != SL_E_RETRY || err == NULL || options.policy == SL_TIMEOUT_SKIP_SLOW)
        return rc;
    if (!options.mail_fallback)
        sl_received_warn_why_copy_unused(sl, prod);
    /* A server's refusal has its own advice. */
    if (sl_meaning_is_refusal(&err->meaning))
        return rc;
    const struct sl_err cause = *err;
    return sl_fail_as(
        err, rc, SL_CAUSE(&cause, .code = options.mail_fallback ? cause.kind : NULL),
        sl_cancelled_keepers_include_server(prod->vault)
            ? _("%s\n"
                "  if a keeper is in another folder: safelight keeper choose NAME FOLDER\n"
                "  an unconfirmed or blocked server is not contacted; if it is yours, the "
                "administrator runs safelight confirm (after a no, add --rejected)\n"
                "  other people then need a journal file: safelight mail make --out FILE")
            : _("%s\n"
                "  if a keeper is in another folder: safelight keeper choose NAME FOLDER"),
        cause.text);
}

static sl_rc catch_up_with_journal(struct sl *sl, struct sl_production *prod,
                                   struct load_options options, struct sl_journal **ret,
                                   struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    const enum sl_timeout_policy policy = options.policy;
    bool gained_access = false, searched = false;

    if (prod->vault->keys_wiped) {
        SL_TRY(load_journal_from_keepers(prod, options, &j, err));
        SL_TRY(sl_rollback_reconcile(j, prod->home, &prod->reporter, err));
        *ret = SL_TAKE(j);
        return SL_OK;
    }
    for (bool changed = true; changed;) {
        sl_journal_free(SL_TAKE(j));
        SL_TRY(load_journal_with_fallbacks(sl, prod, options, &searched, &j, err));
        SL_TRY(sl_keepers_adopt_changes(sl, prod, j, policy, &changed, err));
        if (!changed)
            SL_TRY(search_disks_once(sl, prod, options, &searched, &changed, err));
    }
    sl_set_state_update(prod, j);
    sl_received_report_copy_in_use(sl, j);
    sl_duplicate_names_warn(sl, j);
    SL_TRY(sl_production_accept_grants(sl, prod, j, &gained_access, err));
    SL_TRY(sl_append_rights_adopt_tokens(sl, prod, j, &gained_access, err));
    sl_role_changes_apply(sl, prod, j);
    sl_member_lockers_drop_cancelled(sl, prod, j);
    /* Load the journal again: new locker keys make more parts readable, and new tokens let this
     * home write to more keepers. */
    if (gained_access) {
        sl_journal_free(SL_TAKE(j));
        SL_TRY(load_journal_with_fallbacks(sl, prod, options, &searched, &j, err));
    }
    if (policy != SL_TIMEOUT_SKIP_SLOW && sl_forward_spooled_entries(sl, prod, j)) {
        sl_journal_free(SL_TAKE(j));
        SL_TRY(load_journal_with_fallbacks(sl, prod, options, &searched, &j, err));
        SL_TRY(sl_cancelled_keepers_update(sl, prod, j, NULL, err));
        sl_later_lockers_update_readiness(prod, j);
    }
    SL_TRY(sl_rollback_reconcile(j, prod->home, &prod->reporter, err));
    sl_lost_news_note_reading(prod, j);
    sl_replacements_note_reading(prod, j);
    /* The load may have just brought a revocation to a disk that was away. */
    (void)sl_access_copies_update_revocations(prod->home, j);
    sl_leave_notices(prod, j, NULL);
    sl_production_warn_of_journal(sl, prod, j);
    SL_TRY(sl_journal_io_status(j, err));
    *ret = SL_TAKE(j);
    return SL_OK;
}

sl_rc sl_production_sync_journal_with_timeout(struct sl *sl, struct sl_production *prod,
                                              bool thorough, enum sl_timeout_policy policy,
                                              struct sl_journal **ret, struct sl_err *err)
{
    return catch_up_with_journal(sl, prod, (struct load_options){ thorough, false, policy }, ret,
                                 err);
}

static sl_rc sync_journal(struct sl *sl, struct sl_production *prod, struct load_options options,
                          struct sl_journal **ret, struct sl_err *err)
{
    SL_TRY(catch_up_with_journal(sl, prod, options, ret, err));
    sl_append_rights_publish_missing(sl, prod, *ret);
    if (!sl_forward_to_keepers(sl, *ret, UINT32_MAX) ||
        (sl_sets_newest(prod->vault->keepers, prod->vault->keeper_count) == 1 &&
         sl_news_count_servers(prod->vault) == 0))
        return SL_OK;
    /* A majority may depend on the new copies, and the listings do not show them yet. */
    sl_journal_free(SL_TAKE(*ret));
    return catch_up_with_journal(sl, prod, options, ret, err);
}

sl_rc sl_production_sync_journal(struct sl *sl, struct sl_production *prod, bool thorough,
                                 struct sl_journal **ret, struct sl_err *err)
{
    const struct load_options options = { .thorough = thorough, .policy = SL_TIMEOUT_INTERACTIVE };

    return sync_journal(sl, prod, options, ret, err);
}

sl_rc sl_production_sync_journal_or_mail(struct sl *sl, struct sl_production *prod,
                                         struct sl_journal **ret, struct sl_err *err)
{
    const struct load_options options = { .mail_fallback = true, .policy = SL_TIMEOUT_INTERACTIVE };

    return sync_journal(sl, prod, options, ret, err);
}
