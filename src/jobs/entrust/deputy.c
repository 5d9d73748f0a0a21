/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores a deposit file abroad, computes its receipt, and opens the entrusted film.
 */
#include "entrust/deputy.h"

#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "context/context.h"
#include "context/memory_files.h"
#include "entrust/deposit.h"
#include "home/keys.h"
#include "home/trust.h"
#include "join/accept.h"
#include "keeper/keeper.h"
#include "keeper_changes/received.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "quorum/deposit_file.h"
#include "quorum/later_locker.h"
#include "user_files/incoming.h"
#include "user_files/private_path.h"

/* ---- Finding the trust and the film in a key folder ---- */

struct search {
    struct sl_home *home;
    const struct sl_secret *passphrase;
    const uint8_t *id; /* NULL: any trust with a deposit */
    char alias[SL_ALIAS_MAX + 1];
    unsigned count;
};

static sl_rc note_if_wanted(void *ctx, const char *alias, struct sl_err *err)
{
    struct search *search = ctx;
    SL_AUTO_FREE(vault) *v = NULL;
    SL_AUTO_CLEAR(deposit) deposit = { 0 };
    sl_rc rc = sl_home_load_vault_no_prompt(search->home, alias, search->passphrase, &v, err);

    if (rc == SL_OK && search->id == NULL)
        rc = sl_deposit_read_files(&(struct sl_production){ .home = search->home, .vault = v },
                                   &deposit, err);
    if (rc != SL_OK ||
        (search->id != NULL && memcmp(v->production, search->id, sizeof v->production) != 0))
        return sl_only_io_error(rc);
    (void)snprintf(search->alias, sizeof search->alias, "%s", alias);
    search->count++;
    return SL_OK;
}

static sl_rc note_alias(void *ret, const char *alias, struct sl_err *)
{
    (void)snprintf(ret, SL_ALIAS_MAX + 1, "%s", alias);
    return SL_OK;
}

/* Opens the trust with this `id`, or else the one that `at` names or that has a deposit. */
static sl_rc open_trust(struct sl *sl, const struct sl_key_location *at, const uint8_t *id,
                        struct sl_production *ret, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_CLEAR(production) any = { 0 };
    struct sl_key_location found = *at;
    char alias[SL_ALIAS_MAX + 1] = "";

    sl_remember_passphrase(sl);
    if (id == NULL && at->production != NULL)
        return sl_production_open_requiring_role(sl, at, 0, ret, err);
    /* A copy of a key folder has no identity file, so any production supplies the passphrase. */
    SL_TRY(sl_identity_open_home(sl, at, false, &home, err));
    SL_TRY(sl_home_list_productions(home, note_alias, alias, err));
    found.production = alias[0] != '\0' ? alias : NULL;
    SL_TRY(sl_production_open(sl, &found, &any, err));
    struct search search = { .home = home, .passphrase = any.passphrase, .id = id };
    SL_TRY(sl_home_list_productions(home, note_if_wanted, &search, err));
    if (search.count == 0 && id != NULL)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-for-other", .code = "foreign"),
                          _("this file belongs to an invitation that this key folder has not "
                            "accepted\n"
                            "  accept the newest invitation first, or ask for the newest file"));
    if (search.count > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("the key folder has several entrusted keys\n"
                         "  choose one with --production NAME"));
    if (search.count == 1)
        found.production = search.alias;
    return sl_production_open_requiring_role(sl, &found, 0, ret, err);
}

static sl_rc has_film(const struct sl_production *trust, const uint8_t id[SL_PRODUCTION_BYTES],
                      bool *ret, struct sl_err *err)
{
    struct search search = { .home = trust->home, .passphrase = trust->passphrase, .id = id };

    SL_TRY(sl_home_list_productions(trust->home, note_if_wanted, &search, err));
    *ret = search.count > 0;
    return SL_OK;
}

/* Somebody who has used a network proxy must not connect directly with the new key. */
static sl_rc accept_from_memory(struct sl *sl, struct sl_key_location at,
                                const struct sl_identity *me, struct sl_view invitation,
                                const char *proxy, struct sl_accepted *ret, struct sl_err *err)
{
    const struct sl_memory_file files[] = { { .path = "invitation", .bytes = invitation },
                                            { .path = "proxy", .bytes = sl_view_of(proxy) },
                                            { 0 } };
    SL_AUTO_CLEAR(memory_files) registered = sl_memory_files_register(sl, files);

    at.production = NULL;
    const struct sl_accept job = { .at = at,
                                   .invitation = files[0].path,
                                   .proxy = proxy[0] != '\0' ? "@proxy" : NULL };
    return sl_accept_with_identity(registered.sl, &job, me, NULL, ret, err);
}

/* ---- Storing the deposit file ---- */

static sl_rc fail_damaged(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-damaged", .code = "damaged"),
                      _("the file was cut off or altered on the way\n"
                        "  ask for it again, as an attachment"));
}

static sl_rc read_deposit_file(struct sl *sl, const char *path, struct sl_buf *bytes,
                               struct sl_deposit_file *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(incoming) file = { 0 };
    /* It refuses every tar file as an archive, after it has read it. */
    const sl_rc rc = sl_incoming_read(sl, path, SL_INCOMING_ANY, 0, &file, err);

    SL_TRY(sl_only_io_error(rc));
    SL_TRY(sl_deposit_file_extract(file.bytes, bytes, err));
    if (bytes->len > 0)
        return sl_deposit_file_read(sl_buf_view(bytes), ret) ? SL_OK : fail_damaged(err);
    SL_TRY(rc);
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("wrong-file", .code = "unknown-file"),
                      _("'%s' is not the file with an entrusted key"), sl_printable(path).text);
}

static sl_rc store_entries(struct sl *sl, const struct sl_vault *v, unsigned index,
                           struct sl_view entries, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *keeper = NULL;
    struct sl_deposit_entry entry;

    SL_TRY(sl_vault_open_keeper(sl_context_os(sl), v, index, true, &keeper, err));
    while (sl_deposit_file_next_entry(&entries, &entry)) {
        const sl_rc rc = entry.keeper == index
                             ? sl_keeper_put(keeper, &entry.name, &entry.bytes, 1, err)
                             : SL_OK;
        /* A stored entry stays, and loading the journal names one that is damaged. */
        if (rc != SL_E_REFUSED)
            SL_TRY(rc);
    }
    return SL_OK;
}

/* Even the administrator cannot replace a backup, because she may be forced to try (TRUST-3). */
static sl_rc store_deposit(struct sl *sl, struct sl_production *trust,
                           const struct sl_deposit_file *file, struct sl_err *err)
{
    struct sl_vault *v = trust->vault;
    const struct sl_view film = { file->head.film, sizeof file->head.film };

    if (!sl_trust_is_vault(v) || !sl_deposit_file_verify(file, v->admin))
        return fail_damaged(err);
    SL_TRY(sl_trust_create_folder(trust->home, v, err));
    sl_rc rc = sl_trust_add_file(trust->home, v, SL_DEPOSIT_FILM, film, err);
    if (rc == SL_OK)
        rc = sl_trust_add_file(trust->home, v, SL_DEPOSIT_BACKUP, file->head.backup, err);
    if (rc == SL_E_REFUSED)
        return sl_fail_as(
            err, rc, SL_TAG("entrust-file-differs", .code = "file-differs"),
            _("this file differs from the one that is stored here, and was not used"));
    SL_TRY(rc);
    for (unsigned i = 0; i < SL_TRUST_KEEPERS; i++)
        SL_TRY(store_entries(sl, v, i, file->entries, err));
    return SL_OK;
}

/* The administrator has signed the file, so her invitation in it needs no further call. The receipt
 * tests both results, and names the one that is missing. */
static sl_rc join_film_and_rehearse(struct sl *sl, struct sl_key_location at,
                                    const struct sl_production *trust,
                                    const struct sl_deposit_head *head, struct sl_err *err)
{
    const struct sl_identity me = { .passphrase = trust->passphrase,
                                    .person = trust->vault->person };
    const struct sl_memory_file files[] = { { .path = "answers", .bytes = head->answers }, { 0 } };
    struct sl_unlock_result unlocked;
    struct sl_accepted accepted;
    bool is_member = false;

    SL_TRY(has_film(trust, head->film, &is_member, err));
    if (!is_member)
        SL_TRY(sl_only_io_error(accept_from_memory(sl, at, &me, head->invitation,
                                                   trust->vault->net.proxy, &accepted, err)));
    at.production = trust->vault->alias;
    const struct sl_unlock job = {
        .at = at, .locker = SL_REHEARSAL_LOCKER, .in = &files[0].path, .in_count = 1
    };
    SL_AUTO_CLEAR(memory_files) registered = sl_memory_files_register(sl, files);
    const sl_rc rc = sl_unlock_locker(registered.sl, &job, &unlocked, err);
    return rc == SL_E_RETRY ? SL_OK : sl_only_io_error(rc);
}

static sl_rc receive_file(struct sl *sl, const struct sl_key_location *at, const char *path,
                          struct sl_deputy_receipt *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) trust = { 0 };
    SL_AUTO_CLEAR(buf) bytes = { 0 };
    struct sl_deposit_file file = { 0 };

    SL_TRY(read_deposit_file(sl, path, &bytes, &file, err));
    SL_TRY(open_trust(sl, at, file.head.trust, &trust, err));
    SL_TRY(store_deposit(sl, &trust, &file, err));
    memcpy(ret->trust, trust.vault->alias, sizeof ret->trust);
    return trust.vault->role == SL_ROLE_MEMBER
               ? join_film_and_rehearse(sl, *at, &trust, &file.head, err)
               : SL_OK;
}

/* ---- The receipt (TRUST-4) ---- */

static sl_rc compute_receipt(struct sl *sl, struct sl_production *trust, struct sl_deposit *deposit,
                             char ret[SL_CODE_TEXT], struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    const struct sl_vault *v = trust->vault;
    const int rehearsal = sl_vault_find_locker(v, SL_REHEARSAL_LOCKER);
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    bool is_member = false;

    SL_TRY(has_film(trust, deposit->film, &is_member, err));
    if (!is_member)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-for-other", .code = "foreign"),
                          _("the file was made for another person abroad\n"
                            "  ask the administrator for the newest file"));
    if (rehearsal < 0 || v->locker_identities[rehearsal] == NULL)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("entrust-not-rehearsed", .code = "not-rehearsed"),
                          _("too few trustees have approved your test request\n"
                            "  to see their answers, run: safelight --production %s unlock %s"),
                          sl_shell_quoted(v->alias).text, SL_REHEARSAL_LOCKER);
    sl_deposit_clear(deposit);
    SL_TRY(sl_production_sync_journal(sl, trust, true, &j, err));
    SL_TRY(sl_deposit_load(trust, j, deposit, err));
    sl_sign_get_public_key(&v->sign_key, own_key);
    return sl_deposit_compute_receipt(deposit, own_key, ret, err);
}

sl_rc sl_deputy_make_receipt(struct sl *sl, const struct sl_key_location *at, const char *file,
                             struct sl_deputy_receipt *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) trust = { 0 };
    SL_AUTO_CLEAR(deposit) deposit = { 0 };
    struct sl_key_location trust_at = *at;

    *ret = (struct sl_deputy_receipt){ 0 };
    if (file != NULL) {
        SL_TRY(receive_file(sl, at, file, ret, err));
        trust_at.production = ret->trust;
    }
    SL_TRY(open_trust(sl, &trust_at, NULL, &trust, err));
    SL_TRY(sl_deposit_read_files(&trust, &deposit, err));
    memcpy(ret->trust, trust.vault->alias, sizeof ret->trust);
    return trust.vault->role == SL_ROLE_MEMBER
               ? compute_receipt(sl, &trust, &deposit, ret->code, err)
               : SL_OK;
}

/* ---- Opening the entrusted film ---- */

/* Leaves `ret` empty for a director who has returned with a new key. */
static sl_rc open_own_film(struct sl *sl, struct sl_key_location at,
                           const struct sl_production *trust, const struct sl_deposit *deposit,
                           struct sl_production *ret, struct sl_err *err)
{
    struct search film = { .home = trust->home,
                           .passphrase = trust->passphrase,
                           .id = deposit->film };

    SL_TRY(sl_home_list_productions(trust->home, note_if_wanted, &film, err));
    at.production = film.alias;
    return film.count > 0 ? sl_production_open(sl, &at, ret, err) : SL_OK;
}

sl_rc sl_deputy_open_film(struct sl *sl, const struct sl_key_location *at, const char *out,
                          struct sl_accepted *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) trust = { 0 };
    SL_AUTO_CLEAR(production) own = { 0 };
    SL_AUTO_CLEAR(production) opened = { 0 };
    SL_AUTO_CLEAR(deposit) deposit = { 0 };
    SL_AUTO_FREE(home) *home = NULL;
    struct sl_key_location new_at = *at;

    SL_TRY(open_trust(sl, at, NULL, &trust, err));
    SL_TRY(sl_deposit_read_files(&trust, &deposit, err));
    const int locker = sl_vault_find_locker(trust.vault, SL_ENTRUSTED_KEY_LOCKER);
    if (locker < 0 || trust.vault->locker_identities[locker] == NULL)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("locker-locked", .code = "locked"),
                          _("the trustees have not given you the key\n"
                            "  ask them: safelight --production %s unlock %s --reason TEXT --out "
                            "FILE"),
                          sl_shell_quoted(trust.vault->alias).text, SL_ENTRUSTED_KEY_LOCKER);
    const struct sl_identity director = { .passphrase = trust.passphrase,
                                          .person = trust.vault->locker_identities[locker] };
    SL_TRY(open_own_film(sl, *at, &trust, &deposit, &own, err));
    const char *proxy = own.vault != NULL && own.vault->net.proxy[0] != '\0'
                            ? own.vault->net.proxy
                            : trust.vault->net.proxy;
    SL_TRY(sl_private_path_check(sl, out, err));
    SL_TRY(sl_home_open(sl_context_os(sl), out, true, &home, err));
    SL_TRY(sl_home_check_empty(home, err));
    new_at.key_folder = out;
    /* The film comes first, so that an interruption leaves a spare key, or an empty folder. */
    SL_TRY(
        accept_from_memory(sl, new_at, &director, sl_buf_view(&deposit.backup), proxy, ret, err));
    SL_TRY(sl_home_identity_store(home, "maker", director.person, director.passphrase,
                                  at->low_memory, err));
    if (own.vault == NULL)
        return SL_OK;
    /* The parcels that the deputy has received may be the film's only copy. */
    new_at.production = NULL;
    SL_TRY(sl_production_open(sl, &new_at, &opened, err));
    return sl_received_copy_folders(&own, &opened, err);
}
