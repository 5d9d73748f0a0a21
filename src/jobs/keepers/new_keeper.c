/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The steps that give a production another keeper: choose its shard number, create its folder,
 * save it in the administrator's home, and announce it in the journal.
 */
#include "keepers/new_keeper.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "entry_writing/append_rights.h"
#include "entry_writing/entry_writer.h"
#include "format/control_bodies.h"
#include "keepers/free_space.h"
#include "members/resume.h"
#include "production/credentials.h"
#include "user_files/private_path.h"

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
sl_rc sl_new_keeper_pick_shard_number(const struct sl_vault *v, const struct sl_journal *j,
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

sl_rc sl_new_keeper_append(struct sl *sl, const struct sl_keeper_add *job, struct sl_vault *v,
                           const struct sl_keeper_info *spec, struct sl_err *err)
{
    const struct sl_keeper_kind *kind = NULL;
    size_t keeper_index = v->keeper_count;

    if (keeper_index == SL_KEEPERS_MAX)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("limit-reached"),
                          _("a production can have at most %u keepers"), SL_KEEPERS_MAX);
    v->keepers[keeper_index] = *spec;
    SL_TRY(read_credentials(sl, job, v, keeper_index, err));
    SL_TRY(sl_keeper_kind_of(v->keepers[keeper_index].url, &kind, err));
    SL_TRY(sl_credentials_reject_keeper_in_home(sl, &job->at, &v->keepers[keeper_index], err));
    SL_TRY(
        sl_private_path_check_keeper_info(sl, &v->keepers[keeper_index], job->at.key_folder, err));
    SL_TRY(sl_credentials_pin_host_key(sl, &job->at, v, keeper_index, err));
    sl_credentials_warn_file_system(sl, &v->keepers[keeper_index]);
    sl_id_generate(&v->keepers[keeper_index].id);
    v->keeper_count++;
    return SL_OK;
}

/* ---- Publishing the new keeper's KEEPER entry in the journal ---- */

bool sl_new_keeper_is_in_journal(struct sl_journal *j, const struct sl_keeper_info *info)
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

static sl_rc write_keeper_entry(struct sl_entry_writer *writer, const struct sl_production *prod,
                                size_t keeper_index, struct sl_err *err)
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
        rc = sl_entry_writer_add(writer, &content, err);
    if (body.at != NULL)
        sl_wipe(body.at, body.cap);
    return rc;
}

sl_rc sl_new_keeper_publish(struct sl *sl, struct sl_production *prod, const struct sl_journal *j,
                            uint32_t keepers, struct sl_err *err)
{
    SL_AUTO_FREE(entry_writer) *writer = NULL;

    SL_TRY(sl_entry_writer_open(sl, prod->home, prod->vault, j, false, &writer, err));
    for (size_t i = 0; i < prod->vault->keeper_count; i++)
        if ((keepers >> i & 1) != 0)
            SL_TRY(write_keeper_entry(writer, prod, i, err));
    SL_TRY(sl_entry_writer_commit(writer, err));
    SL_TRY(sl_entry_writer_send(writer, err));
    return sl_entry_writer_check_delivered(writer, err);
}

/* ---- Creating the keeper's folder ---- */

sl_rc sl_new_keeper_set_up(struct sl *sl, struct sl_production *prod, size_t keeper_index,
                           uint64_t bytes, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;

    SL_TRY(sl_resume_reuse_keeper_ids(prod->home, prod->vault, keeper_index, err));
    SL_TRY(sl_resume_note_keeper_ids(prod->home, prod->vault, keeper_index, err));
    sl_rc rc = sl_vault_open_keeper(sl_context_os(sl), prod->vault, keeper_index, true, &k, err);
    SL_TRY(sl_note(err, rc, _("connecting to the new keeper '%s'"),
                   prod->vault->keepers[keeper_index].alias));
    SL_TRY(sl_free_space_require_at_keeper(sl, prod->vault->keepers[keeper_index].alias, k, bytes,
                                           err));
    rc = sl_connector_test_upload(sl_context_os(sl), prod->vault, keeper_index, err);
    SL_TRY(sl_note(err, rc, _("testing the new keeper '%s'"),
                   prod->vault->keepers[keeper_index].alias));
    (void)sl_append_rights_obtain_token(prod->vault, keeper_index, k);
    return sl_home_overwrite_vault(prod->home, prod->vault, prod->passphrase, err);
}

/* An existing name resumes an earlier run of the command, so the address must be the same as it was
 * then. */
sl_rc sl_new_keeper_check_same_address(const struct sl_vault *v, size_t keeper_index,
                                       const struct sl_keeper_info *spec, struct sl_err *err)
{
    if (spec->url[0] == '@' || strcmp(v->keepers[keeper_index].url, spec->url) == 0)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("name-taken", .name = spec->alias),
        _("a keeper named '%s' already exists at another address\n"
          "  choose another NAME, or copy the footage to the existing keeper: safelight "
          "keeper fill %s"),
        spec->alias, sl_shell_quoted(spec->alias).text);
}

bool sl_new_keeper_measure_disk(const struct sl_os *os, const struct sl_keeper_info *k,
                                struct sl_os_space *ret)
{
    *ret = (struct sl_os_space){ 0 };
    if (sl_keeper_is_server_url(k->url))
        return true;
    SL_AUTO_FD root = { os, os->open(os->self, SL_OS_CWD, k->url, O_RDONLY | O_DIRECTORY, 0, 0) };
    if (root.fd < 0)
        return errno != ENOENT;
    if (os->space(os->self, root.fd, ret) != 0 || ret->free_bytes == UINT64_MAX)
        *ret = (struct sl_os_space){ 0 };
    return true;
}
