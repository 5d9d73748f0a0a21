/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper add`: adds a keeper to an existing production. The steps are ordered so that an
 * interruption loses nothing and the same command resumes: create the keeper's folder, save it in
 * the administrator's home, write a KEEPER entry to the journal, and fill it (audit/fill.c).
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "context/added_keepers.h"
#include "context/append_rights.h"
#include "context/credentials.h"
#include "context/entry_writer.h"
#include "context/follow_keepers.h"
#include "context/moved_keepers.h"
#include "context/received.h"
#include "format/control_bodies.h"
#include "home/lost_keepers.h"
#include "journal/answered.h"
#include "keeper/keeper.h"
#include "keepers/fill.h"
#include "members/person_list.h"
#include "members/resume.h"

/* Returns a random one of the shard numbers with the lowest `use`. The low numbers that setup
 * assigns are chosen only if all others are used more. */
static uint8_t pick_rarest_shard_number(const uint8_t use[SL_SHARDS_MAX])
{
    uint8_t best[SL_SHARDS_MAX] = { SL_SHARDS_MAX - 1 };
    uint32_t count = 1, random_value = 0;

    for (unsigned i = SL_SHARDS_MAX - 1; i-- > 0;) {
        if (use[i] < use[best[0]])
            count = 0;
        if (count == 0 || (use[i] == use[best[0]] && i >= SL_KEEPERS_MAX))
            best[count++] = (uint8_t)i;
    }
    sl_random_bytes(&random_value, sizeof random_value);
    return best[random_value % count];
}

/* Picks a shard number that no keeper has, in the vault or in any session. It is random, because
 * another copy of this home may be adding a keeper that we cannot see (DEED-25). A stolen key can
 * claim every number in its sessions. The fallback is then a number that no trusted session uses,
 * and finally any that is free in the vault (DEED-18). */
static sl_rc pick_unused_shard_number(const struct sl_vault *v, const struct sl_journal *j,
                                      uint8_t *ret, struct sl_err *err)
{
    enum { FREE, IN_A_SESSION, IN_A_TRUSTED_SESSION, WITH_FOOTAGE, IN_THE_VAULT };
    uint8_t use[SL_SHARDS_MAX] = { FREE };

    for (size_t n = 0; n < j->entry_count; n++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, n);
        const struct sl_journal_session s = sl_journal_session_at(j, e.session);
        const uint8_t level = e.trust != SL_TRUST_YES   ? IN_A_SESSION
                              : e.kind != SL_ENTRY_PART ? IN_A_TRUSTED_SESSION
                                                        : WITH_FOOTAGE;
        for (size_t i = 0; i < s.summary.slot_count && s.role != 0; i++)
            if (use[s.summary.slots[i].shard] < level)
                use[s.summary.slots[i].shard] = level;
    }
    SL_TRY(sl_journal_io_status(j, err));
    for (size_t i = 0; i < v->keeper_count; i++)
        use[v->keepers[i].shard] = IN_THE_VAULT;
    *ret = pick_rarest_shard_number(use);
    return SL_OK;
}

/* Unreachable keepers are normal after a raid, so they cause only a warning and do not stop the
 * command. */
static void warn_if_half_unreachable(struct sl *sl, const struct sl_journal *j)
{
    unsigned unreachable_count = 0, total = 0;

    for (size_t i = 0; i < j->keeper_count; i++) {
        if (sl_vault_keeper_is_lost(j->vault, i))
            continue;
        total++;
        unreachable_count += sl_journal_keeper_answered(&j->keepers[i]) ? 0 : 1;
    }
    if (unreachable_count > 0 && 2 * unreachable_count >= total)
        sl_log(sl, SL_SAY_WARNING,
               _("unreachable keepers: %u of %u, so this key folder may not know of recent rolls "
                 "or keepers\n"
                 "  if they come back, run: safelight repair"),
               unreachable_count, total);
}

/* Reads the credentials from the --access file. With "NAME=@FILE[,labels]", FILE has both the
 * address and the credentials. */
static sl_rc read_credentials(struct sl *sl, const struct sl_keeper_add *job, struct sl_vault *v,
                              size_t keeper_index, struct sl_err *err)
{
    struct sl_keeper_info *info = &v->keepers[keeper_index];
    char file[SL_KEEPER_URL_MAX + 1];

    if (info->url[0] != '@')
        return job->access == NULL
                   ? SL_OK
                   : sl_credentials_load_file(sl, v, keeper_index, job->access, NULL, 0, err);
    if (job->access != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("--access cannot be used with NAME=@FILE: that file already contains the "
                         "credentials"));
    (void)snprintf(file, sizeof file, "%s", info->url + 1);
    return sl_credentials_load_file(sl, v, keeper_index, file, info->url, sizeof info->url, err);
}

/* Validates the new keeper and appends it to the vault in memory. Nothing is saved yet. */
static sl_rc append_keeper_to_vault(struct sl *sl, const struct sl_keeper_add *job,
                                    struct sl_vault *v, const struct sl_keeper_info *spec,
                                    struct sl_err *err)
{
    const struct sl_keeper_kind *kind = NULL;
    size_t keeper_index = v->keeper_count;

    if (keeper_index == SL_KEEPERS_MAX)
        return sl_fail(err, SL_E_USAGE, _("a production can have at most %u keepers"),
                       SL_KEEPERS_MAX);
    v->keepers[keeper_index] = *spec;
    SL_TRY(read_credentials(sl, job, v, keeper_index, err));
    SL_TRY(sl_keeper_kind_of(v->keepers[keeper_index].url, &kind, err));
    SL_TRY(sl_credentials_reject_keeper_in_home(sl, &job->at, &v->keepers[keeper_index], err));
    SL_TRY(sl_credentials_pin_host_key(sl, &job->at, v, keeper_index, err));
    sl_credentials_warn_file_system(sl, &v->keepers[keeper_index]);
    sl_id_generate(&v->keepers[keeper_index].id);
    v->keeper_count++;
    return SL_OK;
}

/* ---- Publishing the new keeper's KEEPER entry in the journal ---- */

/* Returns whether the setup entry or a trusted KEEPER entry names this keeper. */
static bool is_keeper_in_journal(struct sl_journal *j, const struct sl_keeper_info *info)
{
    for (size_t i = 0; i < j->control.count; i++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        const struct sl_journal_entry *e = &j->control.at[i];
        struct sl_keeper_body added = { 0 };
        if (e->trust != SL_TRUST_YES || (e->kind != SL_ENTRY_KEEPER && e->kind != SL_ENTRY_SETUP) ||
            sl_journal_read_journal_body(j, e, &body, NULL) != SL_OK)
            continue;
        bool same = e->kind == SL_ENTRY_KEEPER &&
                    sl_keeper_body_read(sl_buf_view(&body), &added, NULL) == SL_OK &&
                    sl_id_equal(&added.keeper.id, &info->id);
        if (e->kind == SL_ENTRY_SETUP)
            same = memmem(body.at, body.len, info->id.bytes, sizeof info->id.bytes) != NULL;
        sl_wipe(body.at, body.len);
        if (same)
            return true;
    }
    return false;
}

static sl_rc publish_keeper_entry(struct sl *sl, struct sl_production *prod,
                                  const struct sl_journal *j, size_t keeper_index,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_FREE(secret) *credentials = NULL;
    struct sl_keeper_body added = { .keeper = prod->vault->keepers[keeper_index] };
    struct sl_entry_content content = { .kind = SL_ENTRY_KEEPER };

    if (prod->vault->credentials[keeper_index] != NULL)
        SL_TRY(sl_credentials_without_write_role(prod->vault->credentials[keeper_index],
                                                 &credentials, err));
    if (credentials != NULL)
        added.credentials = sl_secret_expose(credentials);
    sl_rc rc = sl_keeper_body_write(&added, &body, err);
    content.journal_body = sl_buf_view(&body);
    if (rc == SL_OK)
        rc = sl_entries_publish(sl, prod, j, &content, 1, err);
    if (body.at != NULL)
        sl_wipe(body.at, body.cap);
    return rc;
}

/* ---- Running `keeper add`: creating, publishing and filling the keeper ---- */

static sl_rc create_and_save_keeper(struct sl *sl, struct sl_production *prod, size_t keeper_index,
                                    struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;

    SL_TRY(sl_resume_reuse_keeper_ids(prod->home, prod->vault, keeper_index, err));
    SL_TRY(sl_resume_note_keeper_ids(prod->home, prod->vault, keeper_index, err));
    sl_rc rc = sl_vault_open_keeper(sl_context_os(sl), prod->vault, keeper_index, true, &k, err);
    SL_TRY(sl_note(err, rc, _("connecting to the new keeper '%s'"),
                   prod->vault->keepers[keeper_index].alias));
    rc = sl_connector_test_upload(sl_context_os(sl), prod->vault, keeper_index, err);
    SL_TRY(sl_note(err, rc, _("testing the new keeper '%s'"),
                   prod->vault->keepers[keeper_index].alias));
    (void)sl_append_rights_obtain_token(prod->vault, keeper_index, k);
    return sl_home_overwrite_vault(prod->home, prod->vault, prod->passphrase, err);
}

static sl_rc estimate_data_for_new_keeper(const struct sl_journal *j, struct sl_filled *ret,
                                          struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        ret->slips += sl_journal_session_at(j, e.session).role != 0 ? 1 : 0;
        if (e.kind == SL_ENTRY_PART && e.trust == SL_TRUST_YES)
            ret->shards += e.pack_count;
    }
    ret->bytes = ret->shards * SL_SHARD_BYTES + ret->slips * SL_STORED_ENTRY_BYTES;
    return sl_journal_io_status(j, err);
}

/* An existing name resumes an earlier run of the command, so the address must be the same as it was
 * then. */
static sl_rc check_same_address(const struct sl_vault *v, size_t keeper_index,
                                const struct sl_keeper_info *spec, struct sl_err *err)
{
    if (spec->url[0] == '@' || strcmp(v->keepers[keeper_index].url, spec->url) == 0)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("a keeper named '%s' already exists at another address\n"
                     "  choose another NAME, or copy the footage to the existing keeper: safelight "
                     "keeper fill %s"),
                   spec->alias, sl_shell_quoted(spec->alias).text);
}

/* A blank disk must not get the name of the keeper that it replaces: the journal records what was
 * verified at that keeper, and the old disk may be found again. `typed` is "NAME=PLACE". */
static sl_rc check_not_reusing_lost_name(struct sl *sl, const struct sl_journal *j,
                                         size_t keeper_index, const char *typed, struct sl_err *err)
{
    const struct sl_vault *v = j->vault;
    const char *alias = v->keepers[keeper_index].alias;
    char name[SL_ALIAS_MAX + 1];
    unsigned number = 2;
    size_t other_index = 0;

    if (sl_journal_keeper_answered(&j->keepers[keeper_index]))
        return SL_OK;
    (void)snprintf(name, sizeof name, "%.*s", (int)SL_ALIAS_MAX - 11, alias);
    const size_t base_len = sl_utf8_trim_partial_char(name).len;
    do {
        (void)snprintf(name + base_len, sizeof name - base_len, "-%u", number++);
    } while (sl_production_find_keeper(v, name, &other_index, NULL) == SL_OK);
    const char *address = typed + strcspn(typed, "=") + 1;
    if (address[0] != '/') /* Do not print a server's address, which may contain a password. */
        address = "PLACE";
    if (sl_vault_keeper_is_lost(v, keeper_index))
        return sl_fail(err, SL_E_REFUSED,
                       _("keeper '%s' is marked as lost, and its replacement needs another name\n"
                         "  run: safelight keeper add %s=%s"),
                       alias, sl_shell_quoted(name).text, sl_shell_quoted(address).text);
    sl_log(sl, SL_SAY_WARNING,
           _("keeper '%s' already exists, but is unreachable\n"
             "  a replacement needs another name: safelight keeper add %s=%s"),
           alias, sl_shell_quoted(name).text, sl_shell_quoted(address).text);
    return SL_OK;
}

static sl_rc publish_and_fill_keeper(struct sl *sl, const struct sl_keeper_add *job,
                                     struct sl_production *prod, size_t keeper_index,
                                     struct sl_filled *ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(sl_production_load_and_sync_journal(sl, prod, false, &j, err));
    if (!is_keeper_in_journal(j, &prod->vault->keepers[keeper_index])) {
        SL_TRY(publish_keeper_entry(sl, prod, j, keeper_index, err));
        sl_journal_free(SL_TAKE(j));
        SL_TRY(sl_production_load_and_sync_journal(sl, prod, false, &j, err));
    }
    SL_TRY(sl_person_list_outdated_kits(j, keeper_index, job->kit, job->who, err));
    return sl_keepers_fill(sl, prod, j, keeper_index, false, ret, err);
}

sl_rc sl_keeper_add_one(struct sl *sl, const struct sl_keeper_add *job, struct sl_filled *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_keeper_info spec = { 0 };
    size_t keeper_index = 0;

    *ret = (struct sl_filled){ 0 };
    SL_TRY(sl_keeper_parse_spec(job->keeper, &spec, err));
    SL_TRY(sl_production_open_requiring_role(sl, &job->at, SL_ROLE_ADMIN, &prod, err));
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_ALWAYS);
    SL_TRY(sl_production_load_and_sync_journal(sl, &prod, false, &j, err));
    /* All keepers must be known, so that the new shard number is really unused. */
    SL_TRY(sl_keepers_check_none_deferred(&prod, err));
    bool known = sl_production_find_keeper(prod.vault, spec.alias, &keeper_index, NULL) == SL_OK;
    if (known) {
        sl_received_settings_of(prod.vault)->excluded = 1u << keeper_index;
        SL_TRY(check_not_reusing_lost_name(sl, j, keeper_index, job->keeper, err));
        SL_TRY(check_same_address(prod.vault, keeper_index, &spec, err));
    } else {
        warn_if_half_unreachable(sl, j);
        SL_TRY(pick_unused_shard_number(prod.vault, j, &spec.shard, err));
        if (prod.vault->keeper_count == SL_KEEPERS_MAX)
            SL_TRY(sl_added_keepers_evict_one_if_replaceable(sl, &prod, j, err));
        keeper_index = prod.vault->keeper_count;
        SL_TRY(append_keeper_to_vault(sl, job, prod.vault, &spec, err));
        SL_TRY(sl_moved_keeper_reject_shared_folder(sl, prod.vault, keeper_index, err));
    }
    if (job->dry_run)
        return known ? sl_keepers_fill(sl, &prod, j, keeper_index, true, ret, err)
                     : estimate_data_for_new_keeper(j, ret, err);
    /* This journal was loaded without the new keeper, and must be loaded again. */
    sl_journal_free(SL_TAKE(j));
    if (!known)
        SL_TRY(create_and_save_keeper(sl, &prod, keeper_index, err));
    return publish_and_fill_keeper(sl, job, &prod, keeper_index, ret, err);
}
