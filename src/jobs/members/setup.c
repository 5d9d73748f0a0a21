/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates a production. It generates the keeper ids, the locker keys and the journal key. With
 * trustees it deals the shares, and encrypts every locker to the quorum and to those granted it
 * (setup_people.c). It writes the entries to the spool, then the invitations, then the vault,
 * which commits the production; then it sends the spool to the keepers. With trustees, the lockers'
 * private keys are wiped before the vault is written. After a kill, the same command starts again
 * or, if the vault exists, resumes (setup_resume.c).
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "base/path_probe.h"
#include "base/windows_paths.h"
#include "entry_writing/append_rights.h"
#include "format/control_bodies.h"
#include "home/trust.h"
#include "members/home_copies.h"
#include "members/invitation_check.h"
#include "members/setup.h"
#include "production/credentials.h"
#include "signing/signers.h"
#include "signing/withdrawal.h"
#include "user_files/private_path.h"

/* ---- Generating the vault ---- */

static sl_rc generate_locker(struct sl_vault *v, const char *alias, struct sl_err *err)
{
    struct sl_locker_info *l = &v->lockers[v->locker_count];

    if (sl_vault_find_locker(v, alias) >= 0)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("name-taken", .name = alias),
                          _("two lockers are called '%s': give each locker its own name"), alias);
    sl_id_generate(&l->id);
    (void)snprintf(l->alias, sizeof l->alias, "%s", alias);
    SL_TRY(sl_age_identity_new(&v->locker_identities[v->locker_count], err));
    sl_age_identity_to_recipient(v->locker_identities[v->locker_count], &l->recipient);
    v->locker_count++;
    return SL_OK;
}

/* With "NAME=@FILE[,labels]", the address and the credentials are read from FILE, a keeper's
 * invitation. */
static sl_rc read_keeper_invitation(struct sl *sl, struct sl_vault *v, struct sl_err *err)
{
    struct sl_keeper_info *k = &v->keepers[v->keeper_count];
    char url[SL_KEEPER_URL_MAX + 1], spec[SL_ALIAS_MAX + sizeof url + SL_KEEPER_LABELS_MAX + 4];

    if (k->url[0] != '@')
        return SL_OK;
    SL_TRY(sl_credentials_load_file(sl, v, v->keeper_count, k->url + 1, url, sizeof url, err));
    (void)snprintf(spec, sizeof spec, "%s=%s%s%s", k->alias, url, k->labels[0] != '\0' ? "," : "",
                   k->labels);
    /* Parse again, because the address in the file may also be followed by labels. */
    return sl_keeper_parse_spec(spec, k, err);
}

static sl_rc add_keeper(struct sl *sl, const struct sl_key_location *at, struct sl_vault *v,
                        const char *spec, struct sl_err *err)
{
    struct sl_keeper_info *k = &v->keepers[v->keeper_count];
    const struct sl_keeper_kind *kind = NULL;

    SL_TRY(sl_keeper_parse_setup_spec(spec, k, err));
    SL_TRY(read_keeper_invitation(sl, v, err));
    SL_TRY(sl_keeper_kind_of(k->url, &kind, err));
    SL_TRY(sl_credentials_reject_keeper_in_home(sl, at, k, err));
    for (size_t i = 0; i < v->keeper_count; i++) {
        if (strcmp(v->keepers[i].alias, k->alias) == 0)
            return sl_fail_as(err, SL_E_USAGE, SL_TAG("name-taken", .name = k->alias),
                              _("two keepers are called '%s': give each keeper its own name"),
                              k->alias);
        if (strcmp(v->keepers[i].url, k->url) == 0)
            return sl_fail_as(err, SL_E_USAGE, SL_TAG("place-taken"),
                              _("keepers '%s' and '%s' have the same location: choose another "
                                "location for one of them"),
                              v->keepers[i].alias, k->alias);
    }
    sl_credentials_warn_file_system(sl, k);
    sl_id_generate(&k->id);
    k->shard = (uint8_t)v->keeper_count++;
    return SL_OK;
}

static bool refers_to_stdin(const char *spec, const char *separator)
{
    const char *file = strstr(spec, separator);

    file = file != NULL ? file + strlen(separator) : "";
    return file[0] == '-' && (file[1] == '\0' || file[1] == ',');
}

/* Standard input can be read only once, so at most one argument may name it. */
static sl_rc check_stdin_used_once(const struct sl_init *job, struct sl_err *err)
{
    unsigned count = job->proxy != NULL && strcmp(job->proxy, "@-") == 0;

    for (size_t i = 0; i < job->keeper_count; i++)
        count += refers_to_stdin(job->keepers[i], "=@") ? 1 : 0;
    for (size_t i = 0; i < job->access_count; i++)
        count += refers_to_stdin(job->access[i], "=") ? 1 : 0;
    if (count > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("standard input ('-') is named %u times, but it can be read only once\n"
                         "  use '-' once, and give files for the rest"),
                       count);
    return SL_OK;
}

/* `spec` is an argument of --access, in the form "NAME=FILE". */
static sl_rc add_keeper_credentials(struct sl *sl, struct sl_vault *v, const char *spec,
                                    struct sl_err *err)
{
    const char *file = strchr(spec, '=');
    size_t len = file != NULL ? (size_t)(file - spec) : 0;

    for (size_t i = 0; i < v->keeper_count && file != NULL; i++)
        if (strlen(v->keepers[i].alias) == len && memcmp(v->keepers[i].alias, spec, len) == 0)
            return sl_credentials_load_file(sl, v, i, file + 1, NULL, 0, err);
    /* The message does not quote the argument, because the user may have typed a password there by
     * mistake. */
    return sl_fail(err, SL_E_USAGE,
                   _("--access needs NAME=FILE, where NAME is one of the keepers in this command"));
}

static sl_rc generate_vault(struct sl *sl, const struct sl_init *job,
                            const struct sl_age_identity *person, struct sl_vault *v,
                            struct sl_err *err)
{
    (void)snprintf(v->alias, sizeof v->alias, "%s", job->at.production);
    v->role = SL_ROLE_ADMIN;
    v->need = (uint8_t)job->need;
    SL_TRY(sl_credentials_set_proxy(sl, job->proxy, v, err));
    sl_production_set_net_options(sl, &job->at, v);
    for (size_t i = 0; i < job->keeper_count; i++)
        SL_TRY(add_keeper(sl, &job->at, v, job->keepers[i], err));
    for (size_t i = 0; i < job->access_count; i++)
        SL_TRY(add_keeper_credentials(sl, v, job->access[i], err));
    for (size_t i = 0; i < v->keeper_count; i++)
        SL_TRY(sl_credentials_pin_host_key(sl, &job->at, v, i, err));
    for (size_t i = 0; i < job->locker_count; i++)
        SL_TRY(generate_locker(v, job->lockers[i], err));
    SL_TRY(sl_members_set_owner_keys_new_state_key(person, v, err));
    sl_sign_get_public_key(&v->sign_key, v->admin);
    SL_TRY(sl_age_identity_new(&v->journal_identity, err));
    sl_age_identity_to_recipient(v->journal_identity, &v->journal_recipient);
    return SL_OK;
}

/* Encodes and salts the body of the setup entry. The production's id is derived from the result. */
static sl_rc make_setup_body(struct setup_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_vault *v = run->vault;
    struct sl_setup_entry *out = calloc(1, sizeof *out);

    SL_TRY(sl_check_alloc(out, err));
    memcpy(out->admin, v->admin, sizeof out->admin);
    out->need = v->need;
    out->journal_recipient = v->journal_recipient;
    out->keeper_count = v->keeper_count;
    memcpy(out->keepers, v->keepers, sizeof out->keepers);
    out->locker_count = v->locker_count;
    memcpy(out->lockers, v->lockers, sizeof out->lockers);
    out->quorum_suite = v->quorum_bytes > 0 ? SL_QUORUM_SUITE : 0;
    out->quorum_bytes = v->quorum_bytes;
    memcpy(out->quorum, v->quorum, sizeof out->quorum);
    out->trustee_count = v->trustee_count;
    memcpy(out->trustees, v->trustees, sizeof out->trustees);
    sl_rc rc = sl_setup_entry_write(out, &body, err);
    free(out);
    SL_TRY(rc);
    run->salted_body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_TRY(sl_stored_entry_salt_body(sl_buf_view(&body), &run->salted_body, run->salted_hash, err));
    sl_setup_production_id(sl_buf_view(&run->salted_body), v->production);
    return SL_OK;
}

static sl_rc refuse_used_folder(void *alias, const struct sl_object *, uint64_t, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("place-taken"),
                      _("the prepared folder of keeper '%s' belongs to another keeper"),
                      (const char *)alias);
}

static sl_rc use_prepared_folder(struct setup_run *run, size_t index, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_keeper_info *info = &run->vault->keepers[index];
    uint64_t foreign_count = 0;

    SL_TRY(sl_keeper_take_prepared_label(info, &run->prepared[index], err));
    if (!run->prepared[index])
        return SL_OK;
    for (size_t i = 0; i < index; i++)
        if (sl_id_equal(&run->vault->keepers[i].id, &info->id))
            return refuse_used_folder(info->alias, NULL, 0, err);
    /* Sending the first entries reports a keeper that cannot be opened, and spools them. */
    if (sl_vault_open_keeper(sl_context_os(run->sl), run->vault, index, false, &k, err) != SL_OK)
        return SL_OK;
    return sl_keeper_list(k, SL_OBJECT_ENTRY, refuse_used_folder, info->alias, &foreign_count, err);
}

/* Every keeper that was not prepared must be reachable. With `create`, its folder is created. */
static sl_rc open_keeper_folders(const struct setup_run *run, bool create, struct sl_err *err)
{
    struct sl_vault *v = run->vault;

    for (size_t i = 0; i < v->keeper_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        if (run->prepared[i])
            continue;
        sl_rc rc = sl_vault_open_keeper(sl_context_os(run->sl), v, i, create, &k, err);
        /* The keeper is reachable, and its folder will be created in the second pass. */
        if (rc == SL_E_MISSING && !create)
            continue;
        if (rc != SL_OK)
            return sl_note(err, rc, _("connecting to keeper '%s'"), v->keepers[i].alias);
        if (!create)
            continue;
        /* Get the keeper's token for adding entries now, so that the invitations can include it. */
        (void)sl_append_rights_obtain_token(v, i, k);
    }
    return SL_OK;
}

/* Finds an upload size limit or a full disk early, so that it can be fixed before filming. This
 * runs after the home has saved its keepers, so the next writer removes a test file that a crash
 * leaves behind. */
void sl_setup_warn_if_test_uploads_fail(const struct setup_run *run, struct sl_vault *v)
{
    for (size_t i = 0; i < v->keeper_count; i++) {
        struct sl_err cause = { 0 };
        if (!run->prepared[i] &&
            sl_connector_test_upload(sl_context_os(run->sl), v, i, &cause) != SL_OK)
            sl_warn(run->sl,
                    SL_TAG("keeper-refuses", .keeper = v->keepers[i].alias, .cause = &cause),
                    _("keeper '%s' failed a test write and cannot store footage: %s\n"
                      "  fix this before you rely on it, then run: safelight keeper test %s"),
                    v->keepers[i].alias, cause.text, sl_shell_quoted(v->keepers[i].alias).text);
    }
}

/* ---- Writing the production's first journal entries: setup, lockers and grants ---- */

static sl_rc write_locker_entry(struct sl_entry_writer *writer, const struct sl_locker_body *fields,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_entry_content content = { .kind = SL_ENTRY_LOCKER };

    SL_TRY(sl_locker_body_write(fields, &body, err));
    content.journal_body = sl_buf_view(&body);
    return sl_entry_writer_add(writer, &content, err);
}

static sl_rc write_locker_entries(struct sl_entry_writer *writer, const struct sl_vault *v,
                                  struct sl_err *err)
{
    struct sl_locker_body test = { .purpose = SL_LOCKER_TEST,
                                   .encrypted_key = sl_buf_view(&v->test_locker),
                                   .request = sl_buf_view(&v->test_request) };

    if (v->quorum_bytes == 0)
        return SL_OK;
    for (size_t i = 0; i < v->locker_count; i++) {
        struct sl_locker_body fields = { .purpose = SL_LOCKER_REAL,
                                         .encrypted_key = sl_buf_view(&v->encrypted_keys[i]) };
        SL_TRY(write_locker_entry(writer, &fields, err));
    }
    return write_locker_entry(writer, &test, err);
}

static sl_rc write_grantee_entries(struct sl_entry_writer *writer, const struct setup_run *run,
                                   struct sl_err *err)
{
    for (size_t i = 0; i < run->grantee_count; i++) {
        const struct grantee *g = &run->grantees[i];
        SL_TRY(sl_entry_writer_add_author(writer, g->contact.contact.sign_key, SL_ROLE_MEMBER,
                                          g->contact.alias, err));
        for (size_t k = 0; k < g->count; k++)
            SL_TRY(
                sl_invite_write_grant_entry(writer, run->vault, g->lockers[k], &g->contact, err));
    }
    return SL_OK;
}

static sl_rc write_initial_entries(struct sl_entry_writer *writer, const struct setup_run *run,
                                   struct sl_err *err)
{
    SL_TRY(sl_entry_writer_add_salted(writer, SL_ENTRY_SETUP, sl_buf_view(&run->salted_body),
                                      run->salted_hash, err));
    SL_TRY(write_locker_entries(writer, run->vault, err));
    SL_TRY(write_grantee_entries(writer, run, err));
    return sl_entry_writer_commit(writer, err);
}

/* ---- The `init` command ---- */

/* Once the keys are wiped, only a quorum of trustees and the people with a grant can unlock the
 * lockers. */
static void wipe_locker_keys(struct sl_vault *v)
{
    for (size_t i = 0; v->quorum_bytes > 0 && i < v->locker_count; i++) {
        sl_age_identity_free(v->locker_identities[i]);
        v->locker_identities[i] = NULL;
    }
}

static sl_rc commit_production(struct setup_run *run, struct sl_home *home,
                               const struct sl_secret *passphrase, struct sl_init_done *result,
                               struct sl_err *err)
{
    SL_AUTO_FREE(entry_writer) *writer = NULL;
    const struct sl_os *os = sl_context_os(run->sl);
    SL_AUTO_FD lock = { os, -1 };

    run->resume.home = home;
    run->resume.vault = run->vault;
    SL_TRY(sl_home_open_or_create_subfolder(home, run->vault, "begun", &lock.fd, err));
    if (os->lock(os->self, lock.fd) != 0 && errno == EWOULDBLOCK)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("busy"),
                          _("another command is creating '%s' at this moment"),
                          run->job->at.production);
    /* Another command may have created the production before this one got the lock. */
    if (sl_home_has_production(home, run->vault->alias))
        return sl_setup_fail_name_taken(run, err);
    SL_TRY(sl_setup_discard_old_spool(run, home, err));
    SL_TRY(sl_resume_note_keeper_ids(home, run->vault, 0, err));
    SL_TRY(open_keeper_folders(run, true, err));
    SL_TRY(sl_resume_mark_started(&run->resume, (struct sl_view){ 0 }, err));
    SL_TRY(sl_entry_writer_open(run->sl, home, run->vault, NULL, true, &writer, err));
    SL_TRY(write_initial_entries(writer, run, err));
    SL_TRY(sl_setup_write_invitations(run, result, err));
    wipe_locker_keys(run->vault);
    SL_TRY(sl_home_store_new_vault(home, run->vault, passphrase, run->job->at.low_memory, err));
    sl_identity_warn_weak_home_kdf(run->sl, passphrase, home);
    sl_setup_warn_if_test_uploads_fail(run, run->vault);
    sl_copies_warn_if_key_in_ram(run->sl, home, run->vault);
    SL_TRY(sl_entry_writer_send(writer, err));
    return sl_resume_mark_finished(&run->resume, err);
}

/* Loads or creates the identity of the home's owner. A dry run uses a temporary identity
 * instead. */
static sl_rc get_admin_identity(struct sl *sl, const struct sl_init *job, struct sl_home **home,
                                struct sl_identity *me, struct sl_err *err)
{
    if (job->dry_run)
        return sl_age_identity_new(&me->person, err);
    SL_TRY(sl_identity_open_home(sl, &job->at, true, home, err));
    return sl_identity_load_or_create(sl, *home, &job->at, job->name != NULL ? job->name : "maker",
                                      me, err);
}

/* Setup must look for an earlier run before any other check. Otherwise a second run would tell the
 * user to remove the first run's invitations, which hold the only copies of the shares. */
static sl_rc detect_earlier_setup(struct setup_run *run, bool *exists, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    const char *alias = run->job->at.production;
    char path[SL_PATH_MAX];

    SL_TRY(sl_production_home_path(&run->job->at, path, sizeof path, err));
    SL_TRY(sl_windows_check_not_cloud_synced(sl_context_os(run->sl), path, err));
    const sl_rc rc = sl_home_open(sl_context_os(run->sl), path, false, &home, err);
    if (rc != SL_OK)
        return sl_path_is_absent(sl_context_os(run->sl), SL_OS_CWD, path) ? SL_OK
                                                                          : sl_only_io_error(rc);
    SL_TRY(sl_resume_was_any_command_started(home, alias, &run->started_before, err));
    *exists = sl_home_has_production(home, alias);
    return *exists && !run->started_before ? sl_setup_fail_name_taken(run, err) : SL_OK;
}

/* It runs before the administrator's key is created, which may be the key on a keeper's disk. */
static sl_rc check_keeper_disks(const struct setup_run *run, struct sl_err *err)
{
    for (size_t i = 0; i < run->job->keeper_count; i++) {
        struct sl_keeper_info keeper = { 0 };
        SL_TRY(sl_keeper_parse_setup_spec(run->job->keepers[i], &keeper, err));
        SL_TRY(sl_credentials_reject_keeper_in_home(run->sl, &run->job->at, &keeper, err));
        SL_TRY(sl_private_path_check_keeper_info(run->sl, &keeper, run->job->at.key_folder, err));
    }
    return SL_OK;
}

static sl_rc create_production(struct setup_run *run, struct sl_init_done *result,
                               struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_CLEAR(identity) me = { 0 };
    bool exists = false;

    SL_TRY(detect_earlier_setup(run, &exists, err));
    SL_TRY(sl_setup_read_people(run, err));
    sl_setup_hash_args(run);
    if (exists)
        return sl_setup_resume(run, result, err);
    SL_TRY(check_keeper_disks(run, err));
    SL_TRY(get_admin_identity(run->sl, run->job, &home, &me, err));
    SL_TRY(generate_vault(run->sl, run->job, me.person, run->vault, err));
    if (home != NULL) {
        SL_TRY(sl_trust_create_folder(home, run->vault, err));
        SL_TRY(sl_resume_reuse_keeper_ids(home, run->vault, 0, err));
    }
    for (size_t i = 0; i < run->vault->keeper_count; i++)
        SL_TRY(use_prepared_folder(run, i, err));
    SL_TRY(sl_setup_generate_shares(run, err));
    SL_TRY(make_setup_body(run, err));
    SL_TRY(sl_setup_lock_lockers(run, err));
    SL_TRY(open_keeper_folders(run, false, err));
    return run->job->dry_run ? SL_OK : commit_production(run, home, me.passphrase, result, err);
}

bool sl_setup_can_one_trustee_block(unsigned quorum, unsigned trustees)
{
    return trustees > 1 &&
           sl_withdrawal_is_impossible(sl_signers_threshold(quorum, trustees), trustees, 1);
}

void sl_init_done_clear(struct sl_init_done *d)
{
    free(d->invitations);
    *d = (struct sl_init_done){ 0 };
}

sl_rc sl_init_production(struct sl *sl, const struct sl_init *job, struct sl_init_done *result,
                         struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    SL_AUTO_FREE(vault) *v = NULL;
    SL_AUTO_CLEAR(init_done) unused_result = { 0 };
    struct setup_run run = { .sl = sl, .job = job, .resume = { .sl = sl } };

    if (result == NULL)
        result = &unused_result;
    *result = (struct sl_init_done){ 0 };
    if (job->at.production == NULL)
        return sl_fail(err, SL_E_USAGE, _("a production needs a name: safelight init NAME ..."));
    if (job->need < 1 || job->need > SL_NEED_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("--need, the number of keepers needed to restore the footage, must be 1 "
                         "to %u, not %u"),
                       SL_NEED_MAX, job->need);
    if (job->keeper_count <= job->need || job->keeper_count > SL_KEEPERS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("wrong number of keepers: you named %zu, but if any %u are to restore the "
                         "footage (--need), there must be %u to %u"),
                       job->keeper_count, job->need, job->need + 1, SL_KEEPERS_MAX);
    if (job->locker_count < 1 || job->locker_count > SL_LOCKERS_MAX)
        return sl_fail(err, SL_E_USAGE, _("a production needs 1 to %u lockers"), SL_LOCKERS_MAX);
    SL_TRY(check_stdin_used_once(job, err));
    SL_TRY(sl_alias_check(sl_view_of(job->at.production), _("production"), err));
    SL_TRY(sl_windows_check_name(sl_context_os(sl), sl_view_of(job->at.production), err));
    for (size_t i = 0; i < job->locker_count; i++)
        SL_TRY(sl_alias_check(sl_view_of(job->lockers[i]), _("locker"), err));

    SL_TRY(sl_vault_new(&v, err));
    run.vault = v;
    sl_rc rc = create_production(&run, result, err);
    sl_setup_run_clear(&run);
    if (rc != SL_OK) {
        sl_init_done_clear(result);
        return rc;
    }
    result->quorum = job->quorum;
    result->trustees = (unsigned)job->trustee_count;

    /* Warn about the risks of the chosen settings. */
    if (job->trustee_count == 0)
        sl_warn(sl, SL_TAG("only-key"),
                _("no trustees: this key folder holds every key of the production, and anyone who "
                  "takes it can read everything\n"
                  "  keep it abroad, not on set; or create the production with --trustee and "
                  "--quorum"));
    if (sl_setup_can_one_trustee_block(job->quorum, result->trustees))
        sl_warn(sl, SL_TAG("one-trustee-blocks"),
                _("with %u trustees, one stolen trustee key can permanently block the withdrawal "
                  "of a released film, by signing an objection\n"
                  "  with five trustees and a quorum of three, a thief would need two keys"),
                result->trustees);
    sl_credentials_warn_if_same_for_all_roles(sl, run.vault);
    if (job->need == 1 && !sl_trust_is_vault(run.vault))
        sl_warn(sl, SL_TAG("keepers-linkable"),
                _("with --need 1 every keeper holds a full encrypted copy, so two keepers that "
                  "compare their data can tell that they store the same production"));
    return SL_OK;
}
