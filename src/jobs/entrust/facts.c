/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the facts for "destroy your key", each time afresh from the disks.
 */
#include <stdlib.h>
#include <string.h>

#include "base/io_error.h"
#include "context/context.h"
#include "entrust/internal.h"
#include "home/other_kits.h"
#include "journal/duplicate_names.h"
#include "journal/roles.h"
#include "members/invitation_check.h"
#include "members/trusted_entries.h"
#include "open_production/sync_journal.h"
#include "transfer/spool.h"
#include "user_files/files.h"

#define NAMES_PER_CALL 64u

/* ---- The deposit ---- */

struct backup {
    struct sl_invitation invitation;
    struct sl_setup_entry setup;
};

static bool is_key_of(struct sl_view identity_text, const struct sl_age_recipient *recipient)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_age_recipient derived;

    if (sl_age_identity_parse(identity_text, &identity, NULL) != SL_OK)
        return false;
    sl_age_identity_to_recipient(identity, &derived);
    return memcmp(&derived, recipient, sizeof derived) == 0;
}

/* The key of a locker from the setup is in the backup, and that of a later one in the journal. */
static bool can_recover_locker(const struct sl_journal *j, const struct sl_invitation *backup,
                               int locker)
{
    const struct sl_vault *v = j->vault;
    bool found = v->later[locker].is_later && sl_trusted_has_grant(j, locker, v->admin);

    for (size_t i = 0; i < backup->grant_count; i++)
        found |= is_key_of(backup->grants[i].identity, &v->lockers[locker].recipient);
    return found;
}

static sl_rc parse_backup(const struct sl_journal *j, struct sl_view plain, struct backup *backup,
                          struct sl_destroy_key_facts *f, struct sl_err *err)
{
    const struct sl_vault *v = j->vault;
    uint8_t film[SL_PRODUCTION_BYTES];

    SL_TRY(sl_invitation_read(plain, &backup->invitation, &backup->setup, err));
    sl_setup_production_id(backup->invitation.setup_body, film);
    bool is_whole = memcmp(film, v->production, sizeof film) == 0;
    for (int i = 0; i < (int)v->locker_count; i++)
        is_whole &= can_recover_locker(j, &backup->invitation, i);
    f->backup_has_every_locker = is_whole;
    return SL_OK;
}

/* Her key is the entrusted one, so it reads the backup as the deputy will. */
static sl_rc read_backup(struct sl *sl, const struct sl_journal *j, struct sl_view encrypted,
                         struct sl_destroy_key_facts *f, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL;
    struct sl_incoming file = { .bytes = encrypted };

    SL_TRY(sl_file_read_encrypted(sl, SL_DEPOSIT_BACKUP, &file, j->vault->person, SL_INVITATION_MAX,
                                  &plain, err));
    struct backup *backup = calloc(1, sizeof *backup);
    SL_TRY(sl_check_alloc(backup, err));
    const sl_rc rc = parse_backup(j, sl_secret_expose(plain), backup, f, err);
    free(backup);
    return rc;
}

/* `j` is the film's journal, or NULL. */
static sl_rc examine_deposit(const struct sl_giving *g, const struct sl_vault *film,
                             const struct sl_journal *j, const char *heard,
                             struct sl_destroy_key_facts *f, struct sl_err *err)
{
    SL_AUTO_CLEAR(deposit) deposit = { 0 };
    char own[SL_AGE_RECIPIENT_TEXT], receipt[SL_CODE_TEXT];
    struct sl_age_recipient recipient;

    SL_TRY(sl_deposit_load(g->trust, g->journal, &deposit, err));
    SL_TRY(sl_deposit_compute_receipt(&deposit, g->deputy->sign_key, receipt, err));
    sl_age_identity_to_recipient(film->person, &recipient);
    sl_age_recipient_to_text(&recipient, own);
    f->deposit_is_own_key = strcmp(own, deposit.key.recipient) == 0 &&
                            memcmp(deposit.film, film->production, sizeof deposit.film) == 0;
    f->receipt_matches = strcmp(receipt, heard) == 0;
    return j != NULL ? read_backup(g->sl, j, sl_buf_view(&deposit.backup), f, err) : SL_OK;
}

/* ---- The people ---- */

static bool is_working_member(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    char alias[SL_ALIAS_MAX + 1];

    return sl_journal_role_of(j, key, alias) == SL_ROLE_MEMBER &&
           !sl_journal_is_key_revoked(j, key);
}

static sl_rc has_any_grant(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                           bool *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(locker_access_list) lockers = { 0 };

    SL_TRY(sl_trusted_list_locker_access(j, key, true, &lockers, err));
    *ret = lockers.count > 0;
    return SL_OK;
}

/* A revoked key still reads what it was granted. */
static sl_rc list_readers(const struct sl_journal *j, struct sl_buf *ret, struct sl_err *err)
{
    struct sl_journal_author *all = NULL;
    size_t count = 0;
    sl_rc rc = sl_journal_list_authors(j, &all, &count, err);

    for (size_t i = 0; rc == SL_OK && i < count; i++) {
        const struct sl_view name = { (const uint8_t *)all[i].alias, strlen(all[i].alias) + 1 };
        bool reads = false;
        if (all[i].role == SL_ROLE_MEMBER)
            rc = has_any_grant(j, all[i].key, &reads, err);
        if (reads)
            rc = sl_buf_put(ret, name, err);
    }
    free(all);
    return rc;
}

/* ---- The spool ---- */

static sl_rc find_spooled_shard(struct sl_spool *spool, const struct sl_id *keeper, bool unverified,
                                bool *found, struct sl_err *err)
{
    struct sl_object names[NAMES_PER_CALL], last;
    size_t count = NAMES_PER_CALL;

    for (const struct sl_object *after = NULL; !*found && count == NAMES_PER_CALL; after = &last) {
        SL_TRY(sl_spool_list_names(spool, keeper, unverified, after, names, NAMES_PER_CALL, &count,
                                   err));
        for (size_t i = 0; i < count; i++) {
            *found |= names[i].kind == SL_OBJECT_SHARD;
            last = names[i];
        }
    }
    return SL_OK;
}

/* One disk is always away, so entries may wait for it: any member copies them from a keeper that
 * has them all. */
static sl_rc examine_spool(const struct sl_production *film, const struct sl_journal *j,
                           struct sl_destroy_key_facts *f, struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    const struct sl_vault *v = film->vault;
    uint32_t kits_wait_for = 0;
    bool has_footage = false, has_current_keeper = false;

    SL_TRY(sl_spool_open(film->home, v, &spool, err));
    SL_TRY(sl_other_kits_find_spooled_footage(film->home, v, &kits_wait_for, err));
    for (size_t i = 0; i < v->keeper_count; i++) {
        uint64_t waiting = 0;
        if ((v->lost >> i & 1) != 0)
            continue;
        SL_TRY(find_spooled_shard(spool, &v->keepers[i].id, false, &has_footage, err));
        SL_TRY(find_spooled_shard(spool, &v->keepers[i].id, true, &has_footage, err));
        SL_TRY(sl_spool_count_waiting(spool, &v->keepers[i].id, &waiting, err));
        has_current_keeper |= waiting == 0 && j->keepers[i].handle != NULL;
    }
    f->spool_is_empty = has_current_keeper && !has_footage && (kits_wait_for & ~v->lost) == 0;
    return SL_OK;
}

sl_rc sl_giving_collect_facts(const struct sl_giving *g, const char *receipt,
                              const uint8_t daily_key[SL_SIGN_PUBLIC_BYTES],
                              struct sl_destroy_key_facts *f, struct sl_giving_findings *ret,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(production) film = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    bool daily_key_reads = true;

    ret->readers = sl_buf_upto(SL_DEPOSIT_INVITATION_MAX);
    SL_TRY(sl_giving_open_film(g, &film, f, err));
    SL_TRY(sl_giving_count_acceptances(g, f, err));
    if (!sl_verdict_has_called_everybody(f))
        return SL_OK;
    SL_TRY(
        sl_stick_find_other_key(sl_context_os(g->sl), g->film_at.key_folder, ret->on_stick, err));
    f->is_alone_on_stick = ret->on_stick[0] == '\0';
    const sl_rc rc = sl_production_sync_journal(g->sl, &film, false, &j, err);
    if (rc != SL_OK && rc != SL_E_RETRY && rc != SL_E_MISSING)
        return rc;
    f->film_was_read = rc == SL_OK;
    /* Whatever is absent or damaged leaves its fact false. */
    SL_TRY(sl_only_io_error(examine_deposit(g, film.vault, j, receipt, f, err)));
    if (!f->film_was_read)
        return SL_OK;
    SL_TRY(has_any_grant(j, daily_key, &daily_key_reads, err));
    f->daily_key_works = is_working_member(j, daily_key) && !daily_key_reads;
    f->deputy_is_member = is_working_member(j, g->deputy->sign_key);
    SL_TRY(examine_spool(&film, j, f, err));
    SL_TRY(list_readers(j, &ret->readers, err));
    return sl_journal_io_status(j, err);
}
