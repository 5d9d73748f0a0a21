/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight locker new`: creates a locker after setup. The home records it before the journal
 * does, so a run that was killed is continued and never creates a second one.
 */
#include "members/new_locker.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "entry_writing/entry_writer.h"
#include "format/control_bodies.h"
#include "home/later_lockers.h"
#include "journal/later_lockers.h"
#include "journal/roles.h"
#include "lockers/exposure.h"
#include "lockers/later_lockers.h"
#include "lockers/quorum.h"
#include "members/identity.h"
#include "members/invite.h"
#include "members/trusted_entries.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "quorum/later_locker.h"

#define SUFFIX_BYTES 11u /* "-" and the digits of a replacement's number */

/* ---- Finding and naming a locker's replacements ---- */

/* Looks up a locker's position in its chain of replacements. This also works for lockers from
 * setup. Returns false if the locker is unknown. */
static bool find_chain_position(const struct sl_journal *j, const struct sl_id *id,
                                struct sl_later_locker *ret)
{
    const struct sl_later_locker *known = sl_later_locker_find_saved(j->vault, id);
    const struct sl_journal_later_locker *l = sl_journal_later_locker_by_id(j, id);

    if (known != NULL) {
        *ret = *known;
        return true;
    }
    *ret = (struct sl_later_locker){ .announced.id = *id,
                                     .chain_root = l != NULL ? l->chain_root : *id,
                                     .depth = l != NULL ? l->depth : 0 };
    const struct sl_journal_later_locker *first =
        sl_journal_later_locker_by_id(j, &ret->chain_root);
    const char *name =
        first != NULL ? first->announced.name : sl_journal_locker_name(j, &ret->chain_root);
    (void)snprintf(ret->root_name, sizeof ret->root_name, "%s", name != NULL ? name : "");
    return name != NULL;
}

sl_rc sl_new_locker_find_reusable_replacement(struct sl_journal *j, const struct sl_id *old,
                                              int *ret, struct sl_err *err)
{
    const struct sl_journal_later_locker *successor = NULL;
    struct sl_later_locker old_locker;
    int newest = find_chain_position(j, old, &old_locker)
                     ? sl_later_lockers_newest_writable(j->vault, &old_locker.chain_root,
                                                        old_locker.depth, false)
                     : -1;

    *ret = -1;
    if (newest < 0)
        return SL_OK;
    SL_TRY(sl_later_locker_prefer_successor(j, false, &newest, err));
    const struct sl_id *id = &j->vault->lockers[newest].id;
    SL_TRY(sl_exposure_find_replacement(j, id, &successor, err));
    if (successor == NULL && sl_exposure_find_revoked_reader(j, id) == NULL &&
        sl_journal_find_locker_pause(j, id) == NULL)
        *ret = newest;
    return SL_OK;
}

static bool is_locker_name_taken(const struct sl_journal *j, const char *name)
{
    const struct sl_vault *v = j->vault;

    for (size_t i = 0; i < j->later_lockers.count; i++)
        if (strcmp(j->later_lockers.at[i].announced.name, name) == 0)
            return true;
    for (size_t i = 0; i < v->remembered_count; i++)
        if (strcmp(v->remembered_lockers[i].announced.name, name) == 0)
            return true;
    return sl_vault_find_locker(v, name) >= 0;
}

/* Names a replacement after the first locker of its chain, with an unused number: "camera-2",
 * "camera-3". */
static void name_replacement_locker(const struct sl_journal *j, struct sl_later_locker *l)
{
    size_t len = strnlen(l->root_name, SL_ALIAS_MAX - SUFFIX_BYTES);
    uint32_t number = l->depth;

    while (((uint8_t)l->root_name[len] & 0xc0) == 0x80)
        len--;
    do
        (void)snprintf(l->announced.name, sizeof l->announced.name, "%.*s-%u", (int)len,
                       l->root_name, ++number);
    while (is_locker_name_taken(j, l->announced.name));
}

static sl_rc fail_name_taken(const char *name, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("name-taken", .name = name, .code = "name-taken"),
                      _("there is already a locker called '%s'\n"
                        "  choose another name, or replace that locker:\n"
                        "  safelight locker new --instead-of %s"),
                      name, sl_shell_quoted(name).text);
}

/* ---- Generating the new locker's key ---- */

/* Encrypts the locker's key, which is new unless it is `given`, to the trustees. The original
 * quorum is read from the journal, where those who unlock the locker will also read it. */
static sl_rc generate_locker_key_for_quorum(const struct sl_vault *v, struct sl_journal *j,
                                            const struct sl_age_identity *given,
                                            struct sl_locker_name *fields,
                                            struct sl_buf *encrypted_key, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    const struct sl_journal_entry *setup_entry = sl_trusted_next_entry(j, SL_ENTRY_SETUP, NULL);
    struct sl_quorum in_force, at_setup;
    struct sl_locker_key key;
    struct sl_setup_entry setup;

    if (setup_entry == NULL)
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("too-few-reachable"),
            _("no keeper returned the journal's first entry, which describes the production"));
    SL_TRY(sl_journal_read_journal_body(j, setup_entry, &body, err));
    SL_TRY(sl_setup_entry_read(sl_buf_view(&body), &setup, err));
    SL_TRY(sl_quorum_read((struct sl_view){ setup.quorum, setup.quorum_bytes }, v->production,
                          &at_setup, err));
    SL_TRY(sl_quorum_load_current(v, &in_force, err));
    SL_TRY(given != NULL
               ? sl_later_locker_encrypt_key(&in_force, &at_setup, fields->name, given, &key, err)
               : sl_later_locker_generate_key(&in_force, &at_setup, fields->name, &key, err));
    fields->id = key.locker;
    SL_TRY(sl_age_recipient_parse(sl_view_of(key.recipient), &fields->recipient, err));
    return sl_locker_key_write(&key, encrypted_key, err);
}

/* Without trustees, the locker's private key is generated for the administrator's home to keep. */
static sl_rc generate_local_locker_key(const struct sl_vault *v, struct sl_locker_name *fields,
                                       struct sl_age_identity **ret, struct sl_err *err)
{
    char recipient[SL_AGE_RECIPIENT_TEXT];

    SL_TRY(sl_age_identity_new(ret, err));
    sl_age_identity_to_recipient(*ret, &fields->recipient);
    sl_age_recipient_to_text(&fields->recipient, recipient);
    sl_later_locker_derive_id(v->production, NULL, recipient, fields->name, &fields->id);
    return SL_OK;
}

/* The caller has set the name in `l`, and the locker that it replaces. The locker exists once its
 * record is saved in the home. */
static sl_rc create_locker(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                           struct sl_later_locker l, const struct sl_age_identity *given, int *ret,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted_key = sl_buf_upto(SL_EMBEDDED_BYTES_MAX);
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_vault *v = prod->vault;

    if (sl_production_is_own_key_revoked(v, j))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("key-revoked"),
                          _("the trustees have appointed a new administrator, who revoked this key "
                            "folder's key: nobody would trust its entries"));
    SL_TRY(v->quorum_bytes > 0
               ? generate_locker_key_for_quorum(v, j, given, &l.announced, &encrypted_key, err)
               : generate_local_locker_key(v, &l.announced, &identity, err));
    l.is_later = l.created_here = true;
    l.claimed_time = sl_members_unix_time(sl);
    memcpy(l.local_name, l.announced.name, sizeof l.local_name);
    if (l.depth == 0) {
        l.chain_root = l.announced.id;
        memcpy(l.root_name, l.announced.name, sizeof l.root_name);
    }
    SL_TRY(sl_later_locker_add_to_vault(v, &l, sl_buf_view(&encrypted_key), ret, err));
    if (identity != NULL)
        SL_TRY(sl_production_save_locker_key(prod, *ret, identity, err));
    return sl_later_locker_save(prod->home, v, *ret, err);
}

/* ---- Publishing the new locker's journal entries, and verifying their copies ---- */

static sl_rc write_locker_key_entry(struct sl_entry_writer *writer, const struct sl_vault *v,
                                    int locker, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    const struct sl_locker_body fields = { .purpose = SL_LOCKER_REAL,
                                           .encrypted_key =
                                               sl_buf_view(&v->encrypted_keys[locker]) };
    struct sl_contact_file me = { 0 };

    if (v->quorum_bytes > 0) {
        SL_TRY(sl_locker_body_write(&fields, &body, err));
        const struct sl_entry_content content = { .kind = SL_ENTRY_LOCKER,
                                                  .journal_body = sl_buf_view(&body) };
        return sl_entry_writer_add(writer, &content, err);
    }
    if (v->locker_identities[locker] == NULL)
        return sl_production_fail_locker_locked(v, v->lockers[locker].alias, err);
    sl_sign_get_public_key(&v->sign_key, me.contact.sign_key);
    sl_age_identity_to_recipient(v->person, &me.contact.recipient);
    return sl_invite_write_grant_entry(writer, v, locker, &me, err);
}

static sl_rc publish_locker(struct sl *sl, struct sl_production *prod, const struct sl_journal *j,
                            int locker, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_LOCKER_NAME_BYTES_MAX);
    SL_AUTO_FREE(entry_writer) *writer = NULL;

    SL_TRY(sl_locker_name_write(&prod->vault->later[locker].announced, &body, err));
    const struct sl_entry_content name = { .kind = SL_ENTRY_LOCKER_NAME,
                                           .journal_body = sl_buf_view(&body) };
    SL_TRY(sl_entry_writer_open(sl, prod->home, prod->vault, j, false, &writer, err));
    SL_TRY(write_locker_key_entry(writer, prod->vault, locker, err));
    SL_TRY(sl_entry_writer_add(writer, &name, err));
    SL_TRY(sl_entry_writer_commit(writer, err));
    return sl_entry_writer_send(writer, err);
}

static sl_rc establish_locker(struct sl *sl, struct sl_production *prod, struct sl_journal **j,
                              int locker, struct sl_locker_made *ret, struct sl_err *err)
{
    const struct sl_later_locker *l = &prod->vault->later[locker];
    struct sl_later_locker_copies copies;

    SL_TRY(sl_later_locker_verify_mark_ready(prod, *j, locker, &copies, err));
    /* Loading the journal has sent whatever an earlier run left in the spool. If a reachable keeper
     * still lacks the entries, they are written again: readers count a repeated locker once. */
    if (!l->ready && copies.unsent) {
        SL_AUTO_FREE(journal) *newer = NULL;
        SL_TRY(publish_locker(sl, prod, *j, locker, err));
        SL_TRY(sl_production_sync_journal(sl, prod, false, &newer, err));
        sl_journal_free(*j);
        *j = SL_TAKE(newer);
        SL_TRY(sl_later_locker_verify_mark_ready(prod, *j, locker, &copies, err));
    }
    const char *replaced = sl_journal_locker_name(*j, &l->announced.replaces);
    (void)snprintf(ret->name, sizeof ret->name, "%s", l->local_name);
    (void)snprintf(ret->instead_of, sizeof ret->instead_of, "%s", replaced != NULL ? replaced : "");
    (void)snprintf(ret->first, sizeof ret->first, "%s", l->root_name);
    ret->trustees = prod->vault->quorum_bytes > 0;
    ret->ready = l->ready;
    ret->verified = copies.verified;
    ret->missing = copies.missing;
    ret->keepers = copies.verified + copies.missing;
    if (l->ready && sl_context_os(sl)->cannot_bypass_cache)
        sl_warn(sl, SL_TAG("eject-disks"),
                _("Windows may have read the locker's encrypted key from its cache: eject each "
                  "keeper's disk before you unplug it"));
    return l->ready ? SL_OK : sl_later_locker_fail_not_ready(prod->vault, *j, locker, err);
}

/* ---- Creating or replacing a locker ---- */

sl_rc sl_new_locker_lock_home(struct sl *sl, const struct sl_key_location *at, struct sl_fd *ret,
                              struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);

    if (at->key_folder == NULL)
        return SL_OK;
    *ret = (struct sl_fd){ os, os->open(os->self, SL_OS_CWD, at->key_folder, O_RDONLY | O_DIRECTORY,
                                        0, 0) };
    if (ret->fd >= 0 && os->lock(os->self, ret->fd) != 0 && errno == EWOULDBLOCK)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("busy"),
                          _("another command is creating a locker in this key folder\n"
                            "  wait until it has finished, then run this again"));
    return SL_OK;
}

sl_rc sl_new_locker_replace(struct sl *sl, struct sl_production *prod, struct sl_journal **j,
                            const struct sl_id *old, struct sl_locker_made *ret, struct sl_err *err)
{
    struct sl_later_locker old_locker;
    int locker = -1;

    SL_TRY(sl_new_locker_find_reusable_replacement(*j, old, &locker, err));
    *ret = (struct sl_locker_made){ .again = locker >= 0 };
    if (ret->again)
        return establish_locker(sl, prod, j, locker, ret, err);
    if (!find_chain_position(*j, old, &old_locker))
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("request-unusable"),
                          _("this key folder does not know the requested locker"));
    const int exposed = sl_later_lockers_newest_writable(prod->vault, &old_locker.chain_root,
                                                         old_locker.depth, false);
    if (exposed >= 0)
        old_locker = prod->vault->later[exposed];
    struct sl_later_locker new_locker = { .announced.replaces = old_locker.announced.id,
                                          .chain_root = old_locker.chain_root,
                                          .depth = old_locker.depth + 1 };
    /* If another home has made later replacements, the new locker gets the same depth in the chain
     * as the newest of them. With a lower depth it would count as already replaced. With a higher
     * one, the two homes would keep replacing each other's lockers. */
    const struct sl_journal_later_locker *ahead =
        sl_journal_newest_replacement_locker(*j, &old_locker.chain_root);
    if (ahead != NULL && ahead->depth > new_locker.depth) {
        new_locker.announced.replaces = ahead->announced.replaces;
        new_locker.depth = ahead->depth;
    }
    memcpy(new_locker.root_name, old_locker.root_name, sizeof new_locker.root_name);
    name_replacement_locker(*j, &new_locker);
    SL_TRY(create_locker(sl, prod, *j, new_locker, NULL, &locker, err));
    return establish_locker(sl, prod, j, locker, ret, err);
}

/* An undecided replacement belongs to no chain, so a locker that replaced it would get no cards. */
static struct sl_id skip_undecided_lockers(const struct sl_journal *j, struct sl_id id)
{
    for (size_t i = 0; i < j->later_lockers.count; i++) {
        const struct sl_journal_later_locker *l = sl_journal_later_locker_by_id(j, &id);
        if (l == NULL || l->entry->decision != SL_UNDECIDED)
            break;
        const struct sl_id old = sl_journal_claimed_predecessor(j, l->entry);
        if (sl_journal_locker_name(j, &old) == NULL)
            break;
        id = old;
    }
    return id;
}

static sl_rc replace_locker_by_name(struct sl *sl, struct sl_production *prod,
                                    struct sl_journal **j, const char *name,
                                    struct sl_locker_made *ret, struct sl_err *err)
{
    int old = -1;

    SL_TRY(sl_later_lockers_resolve_name(prod, *j, name, false, &old, err));
    const struct sl_id id = skip_undecided_lockers(*j, prod->vault->lockers[old].id);
    return sl_new_locker_replace(sl, prod, j, &id, ret, err);
}

static sl_rc check_new_locker_arguments(const struct sl_locker_new *job, struct sl_err *err)
{
    if ((job->name == NULL) == (job->instead_of == NULL))
        return sl_fail(err, SL_E_USAGE,
                       _("give either a name for the new locker, or --instead-of LOCKER"));
    if (job->name == NULL)
        return SL_OK;
    if (strncmp(job->name, "text-", strlen("text-")) == 0)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("bad-name"),
            _("a new locker's name cannot begin with 'text-': such names are reserved "
              "for testimonies"));
    /* A name with '~' can only mean an existing, unfinished locker. */
    return strchr(job->name, '~') != NULL ? SL_OK
                                          : sl_alias_check(sl_view_of(job->name), _("locker"), err);
}

sl_rc sl_new_locker(struct sl *sl, const struct sl_locker_new *job, struct sl_locker_made *ret,
                    struct sl_err *err)
{
    return sl_new_locker_with_key(sl, job, NULL, ret, err);
}

sl_rc sl_new_locker_with_key(struct sl *sl, const struct sl_locker_new *job,
                             const struct sl_age_identity *given, struct sl_locker_made *ret,
                             struct sl_err *err)
{
    SL_AUTO_FD lock = { sl_context_os(sl), -1 };
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_later_locker new_locker = { 0 };

    *ret = (struct sl_locker_made){ 0 };
    SL_TRY(check_new_locker_arguments(job, err));
    SL_TRY(sl_new_locker_lock_home(sl, &job->at, &lock, err));
    SL_TRY(sl_production_open_requiring_role(sl, &job->at, SL_ROLE_ADMIN, &prod, err));
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &j, err));
    if (job->instead_of != NULL)
        return replace_locker_by_name(sl, &prod, &j, job->instead_of, ret, err);

    int locker = sl_vault_find_locker(prod.vault, job->name);
    ret->again = locker >= 0 && prod.vault->later[locker].is_later &&
                 sl_later_locker_is_writable(prod.vault, locker);
    if (ret->again)
        return establish_locker(sl, &prod, &j, locker, ret, err);
    SL_TRY(sl_alias_check(sl_view_of(job->name), _("locker"), err));
    if (is_locker_name_taken(j, job->name))
        return fail_name_taken(job->name, err);
    (void)snprintf(new_locker.announced.name, sizeof new_locker.announced.name, "%s", job->name);
    SL_TRY(create_locker(sl, &prod, j, new_locker, given, &locker, err));
    return establish_locker(sl, &prod, &j, locker, ret, err);
}
