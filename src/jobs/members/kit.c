/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates kits and records them in the journal, once the trustees have shown that their shares
 * unlock the test locker.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "entry_writing/entry_writer.h"
#include "format/control_bodies.h"
#include "home/keys.h"
#include "home/work_factor.h"
#include "journal/bundle.h"
#include "journal/disk_sets.h"
#include "journal/roles.h"
#include "keeper_changes/chosen_paths.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/moved_keepers.h"
#include "lockers/quorum.h"
#include "lockers/recipients.h"
#include "members/home_copies.h"
#include "members/identity.h"
#include "members/kit_passphrase.h"
#include "members/new_locker.h"
#include "members/resume.h"
#include "members/set_kit.h"
#include "open_production/duplicate_names.h"
#include "open_production/open.h"
#include "open_production/read_state.h"
#include "production/credentials.h"
#include "user_files/files.h"
#include "user_files/private_path.h"

/* The production's alias inside a kit, which does not know the film's real name. */
#define KIT_ALIAS       "kit"
/* Limit of the number that is appended to make a kit's name unique. */
#define NAME_SUFFIX_MAX 1000u
#define KEYS_BYTES                                                                                 \
    ((size_t)2 * SL_SESSION_KEY_BYTES) /* the kit's state key, and the seed of its signing key */

/* ---- Creating a kit ---- */

static sl_rc choose_kit_alias(const struct sl_kit_make *job, char ret[SL_ALIAS_MAX + 1],
                              struct sl_err *err)
{
    const char *slash = strrchr(job->out, '/');
    const char *name = job->alias != NULL ? job->alias : slash != NULL ? slash + 1 : job->out;
    size_t len = strlen(name);

    if (job->alias == NULL && len > strlen(".kit") && strcmp(name + len - 4, ".kit") == 0)
        len -= strlen(".kit");
    SL_TRY(sl_alias_check((struct sl_view){ (const uint8_t *)name, len }, _("kit"), err));
    (void)snprintf(ret, SL_ALIAS_MAX + 1, "%.*s", (int)len, name);
    return SL_OK;
}

/* Gives the kit its state key and signing key. The keys of an interrupted earlier run are
 * reused. */
static sl_rc assign_kit_keys(const struct sl_secret *saved_keys, struct sl_vault *to,
                             struct sl_err *err)
{
    struct sl_view keys = saved_keys != NULL ? sl_secret_expose(saved_keys) : (struct sl_view){ 0 };

    if (keys.len != KEYS_BYTES) {
        SL_TRY(sl_secret_new_random(SL_SESSION_KEY_BYTES, &to->state_key.bytes, err));
        return sl_sign_key_new(&to->sign_key, err);
    }
    struct sl_view sign = { keys.at + SL_SESSION_KEY_BYTES, keys.len - SL_SESSION_KEY_BYTES };
    keys.len = SL_SESSION_KEY_BYTES;
    SL_TRY(sl_secret_copy(keys, &to->state_key.bytes, err));
    return sl_secret_copy(sign, &to->sign_key.bytes, err);
}

sl_rc sl_members_build_capture_vault(const struct sl_vault *from, const char *alias,
                                     const char *const *lockers, size_t count, struct sl_vault *to,
                                     struct sl_err *err)
{
    (void)snprintf(to->alias, sizeof to->alias, "%s", alias);
    memcpy(to->production, from->production, sizeof to->production);
    to->role = SL_ROLE_CAPTURE;
    to->need = from->need;
    to->journal_recipient = from->journal_recipient;
    const uint32_t unused =
        from->lost | sl_sets_disks(from->keepers, from->keeper_count, from->full_sets);
    for (size_t i = 0; i < from->keeper_count; i++)
        if ((unused >> i & 1) == 0)
            to->keepers[to->keeper_count++] = from->keepers[i];
    if (to->keeper_count <= to->need)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("too-few-keepers"),
                          _("too few keepers for a kit: %zu remain, but restoring needs %u, so at "
                            "least %u are required\n"
                            "  add one first: safelight keeper add NAME=PLACE"),
                          to->keeper_count, to->need, to->need + 1u);
    for (size_t i = 0; i < count; i++) {
        int index = -1;
        SL_TRY(sl_production_find_locker(from, lockers[i], &index, err));
        struct sl_locker_info l = from->lockers[index];
        /* A replacement gets the name of the original locker, so that the crew can keep typing that
         * name. */
        if (from->later[index].is_later)
            memcpy(l.alias, from->later[index].root_name, sizeof l.alias);
        if (sl_vault_find_locker(to, l.alias) >= 0)
            return sl_fail(err, SL_E_USAGE, _("locker '%s' is named twice"), l.alias);
        to->lockers[to->locker_count++] = l;
    }
    return sl_credentials_copy_write_only(from, to, err);
}

/* Footage must not be encrypted to a locker until the trustees have shown that their shares can
 * unlock it. */
static sl_rc check_trustees_accepted(struct sl *sl, const struct sl_production *prod,
                                     struct sl_journal *j, const struct sl_kit_make *job,
                                     struct sl_kit_made *ret, struct sl_err *err)
{
    struct sl_acceptances acceptances;

    if (prod->vault->quorum_bytes == 0)
        return SL_OK;
    SL_TRY(sl_quorum_tally_acceptances(prod->vault, j, &acceptances, err));
    ret->accepted = acceptances.count;
    ret->need = acceptances.quorum.need;
    ret->test_unlocked = acceptances.unlocked;
    if (acceptances.unlocked)
        return SL_OK;
    /* The new trustees had all accepted at the handover, so the missing acceptances must be at
     * unreachable keepers. */
    if (prod->vault->successors.quorum_bytes > 0)
        return job->before_acceptance
                   ? SL_OK
                   : sl_fail_as(
                         err, SL_E_REFUSED, SL_TAG("too-few-reachable"),
                         _("the keepers show that only %u new trustees have accepted, but %u "
                           "are needed to unlock a locker: try again when more keepers answer\n"
                           "  to make the kit anyway, add --before-acceptance"),
                         acceptances.count, acceptances.quorum.need);
    /* Enough trustees accepted and the test still fails, so neither waiting nor --before-acceptance
     * can help. */
    if (acceptances.count >= acceptances.quorum.need)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("film-compromised"),
            _("%u trustees have accepted (%u needed), but the test locker does not unlock: the "
              "shares were made incorrectly, and nobody could ever decrypt what a kit encrypts\n"
              "  create the production again, on another machine: safelight init"),
            acceptances.count, acceptances.quorum.need);
    if (!job->before_acceptance)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("too-few-accepted"),
            _("only %u of the %u trustees needed have accepted and tested their shares: it may "
              "never be possible to decrypt what this kit encrypts\n"
              "  wait until they run: safelight trustee accept; status shows who is missing\n"
              "  to accept this risk and make the kit anyway, add --before-acceptance"),
            acceptances.count, acceptances.quorum.need);
    sl_warn(sl, SL_TAG("too-few-accepted"),
            _("only %u of the %u trustees needed have tested their shares: if a share is wrong or "
              "lost, nobody will ever decrypt what this kit encrypts"),
            acceptances.count, acceptances.quorum.need);
    return SL_OK;
}

struct kit_run {
    struct sl *sl;
    const struct sl_kit_make *job;
    struct sl_kit_made *ret;
    struct sl_production *prod;
    struct sl_journal *journal;
    struct sl_resume resume;
    struct sl_vault *kit;
    struct sl_kit_lockers lockers;
};

static void kit_run_clear(struct kit_run *run)
{
    sl_resume_clear(&run->resume);
    sl_vault_free(run->kit);
    sl_journal_free(run->journal);
}
#define AUTO_KIT_RUN __attribute__((cleanup(kit_run_clear))) struct kit_run

/* Runs count as the same command if the kit's name and lockers are the same, whatever the output
 * path. */
static sl_rc load_resume_note(struct kit_run *run, struct sl_err *err)
{
    struct sl_resume *resume = &run->resume;

    resume->home = run->prod->home;
    resume->vault = run->prod->vault;
    sl_resume_hash_text_arg(resume, "kit");
    sl_resume_hash_text_arg(resume, run->ret->alias);
    for (size_t i = 0; i < run->lockers.count; i++)
        sl_resume_hash_text_arg(resume, run->lockers.names[i]);
    return sl_resume_load_note(resume, err);
}

/* The user did not choose this name, and another machine's kit may already have it, so a number is
 * appended. A name that an interrupted run registered is reused. */
static sl_rc pick_unused_kit_alias(struct kit_run *run, struct sl_err *err)
{
    char base_name[SL_ALIAS_MAX + 1];

    (void)snprintf(base_name, sizeof base_name, "%.*s", (int)SL_ALIAS_MAX - 5, run->ret->alias);
    base_name[sl_utf8_trim_partial_char(base_name).len] = '\0';
    for (unsigned i = 2;
         sl_journal_is_alias_taken(run->journal, run->ret->alias, SL_ROLE_CAPTURE) &&
         i < NAME_SUFFIX_MAX;
         i++) {
        SL_TRY(load_resume_note(run, err));
        bool interrupted = run->resume.interrupted;
        sl_resume_clear(&run->resume);
        memset(run->resume.args_hash, 0, sizeof run->resume.args_hash);
        run->resume.interrupted = run->resume.finished = false;
        if (interrupted)
            return SL_OK;
        (void)snprintf(run->ret->alias, sizeof run->ret->alias, "%.*s-%u", (int)SL_ALIAS_MAX - 5,
                       base_name, i);
    }
    return SL_OK;
}

/* The kit is registered before its file is written, because nobody would trust rolls from an
 * unknown key. The home keeps the kit's keys until the file exists, so that a crash leaves no
 * registered name without a kit. */
static sl_rc register_kit_in_journal(struct kit_run *run, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *keys = NULL;
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    char known_alias[SL_ALIAS_MAX + 1];

    sl_sign_get_public_key(&run->kit->sign_key, key);
    if (sl_journal_role_of(run->journal, key, known_alias) == SL_ROLE_CAPTURE) {
        const struct sl_bundle_args bundle_args = { .home = run->prod->home,
                                                    .vault = run->prod->vault,
                                                    .reporter = &run->prod->reporter };
        return sl_bundle_make_for_machine(&bundle_args, run->kit, err);
    }
    SL_TRY(sl_secret_new_zeroed(KEYS_BYTES, &keys, err));
    uint8_t *at = sl_secret_fill(keys);
    memcpy(at, sl_secret_expose(run->kit->state_key.bytes).at, SL_SESSION_KEY_BYTES);
    memcpy(at + SL_SESSION_KEY_BYTES, sl_secret_expose(run->kit->sign_key.bytes).at,
           SL_SESSION_KEY_BYTES);
    SL_TRY(sl_resume_mark_started(&run->resume, sl_secret_expose(keys), err));
    return sl_entry_writer_authorise_kit(run->sl, run->prod, run->journal, run->kit,
                                         run->ret->alias, err);
}

/* The name must be unused, unless an earlier run registered it for this same kit. */
static sl_rc check_kit_alias_free(const struct kit_run *run, struct sl_err *err)
{
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    char known_alias[SL_ALIAS_MAX + 1];

    sl_sign_get_public_key(&run->kit->sign_key, key);
    bool registered = sl_journal_role_of(run->journal, key, known_alias) == SL_ROLE_CAPTURE &&
                      !sl_journal_is_key_revoked(run->journal, key);
    if (registered || !sl_journal_is_alias_taken(run->journal, run->ret->alias, SL_ROLE_CAPTURE))
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("name-taken", .name = run->ret->alias),
                      _("the name '%s' is already in use\n"
                        "  choose another with --name NAME"),
                      run->ret->alias);
}

static sl_rc issue_kit(struct kit_run *run, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *passphrase = NULL;
    SL_AUTO_FREE(secret) *file = NULL;
    const struct sl_kit_make *job = run->job;

    SL_TRY(sl_kit_passphrase_ask(run->sl, run->prod, job, &passphrase, err));
    const unsigned work_factor = sl_work_factor_choose(job->at.low_memory, 0);
    SL_TRY(register_kit_in_journal(run, err));
    SL_TRY(sl_home_encode_vault_file(run->kit, passphrase, work_factor, &file, err));
    sl_identity_warn_weak_kdf(run->sl, passphrase, work_factor);
    SL_TRY(sl_resume_note_output(&run->resume, sl_secret_expose(file), "", NULL, err));
    return sl_file_write_private(run->sl, job->out, sl_secret_expose(file), err);
}

static sl_rc choose_kit_lockers(struct kit_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(production_state) state = { 0 };

    SL_TRY(sl_production_state_read(run->sl, run->prod, SL_READ_KEEPERS, &state, err));
    run->journal = SL_TAKE(state.journal);
    return sl_recipient_lockers_for_kit(run->sl, &state, run->job->lockers, run->job->locker_count,
                                        &run->lockers, err);
}

static sl_rc replace_exposed_locker(struct kit_run *run, struct sl_err *err)
{
    const struct sl_id old = *run->lockers.exposed;
    struct sl_locker_made made = { 0 };

    SL_TRY(sl_new_locker_replace(run->sl, run->prod, &run->journal, &old, &made, err));
    sl_journal_free(SL_TAKE(run->journal));
    sl_log(run->sl, SL_LEVEL_INFO, _("a blocked key can read locker '%s', so '%s' replaces it. %s"),
           made.instead_of, made.name,
           made.trustees ? _("Each editor asks the trustees for the new locker.")
                         : _("Grant the new locker to each editor."));
    return SL_OK;
}

/* A revocation can leave a locker unreplaced, as after `seized --only`. A kit for it would encrypt
 * for the revoked key, so it is replaced first. While another command creates lockers in this home,
 * such a kit is refused instead. */
static sl_rc open_with_safe_lockers(struct kit_run *run, struct sl_err *err)
{
    SL_AUTO_FD lock = { sl_context_os(run->sl), -1 };
    const bool may_replace = sl_new_locker_lock_home(run->sl, &run->job->at, &lock, NULL) == SL_OK;
    struct sl_err cause = { 0 };

    SL_TRY(
        sl_production_open_requiring_role(run->sl, &run->job->at, SL_ROLE_ADMIN, run->prod, err));
    SL_TRY(sl_copies_refuse_only_key(run->prod->home, run->prod->vault, err));
    for (unsigned replaced = 0; choose_kit_lockers(run, &cause) != SL_OK; replaced++) {
        if (!may_replace || run->lockers.exposed == NULL || replaced == SL_LOCKERS_MAX)
            return sl_fail_from(err, cause.rc, &cause);
        SL_TRY(replace_exposed_locker(run, err));
        run->lockers.exposed = NULL;
    }
    return SL_OK;
}

static sl_rc build_kit_vault(struct kit_run *run, struct sl_err *err)
{
    SL_TRY(sl_keepers_check_none_deferred(run->prod, err));
    sl_moved_keepers_set_untested_paths(run->prod->vault, run->journal);
    sl_credentials_warn_if_none_for_writing(run->sl, run->prod->vault);
    SL_TRY(sl_vault_new(&run->kit, err));
    SL_TRY(sl_members_build_capture_vault(run->prod->vault, KIT_ALIAS, run->lockers.names,
                                          run->lockers.count, run->kit, err));
    sl_chosen_paths_reset_from_journal_for_kit(run->sl, run->prod, run->journal, run->kit);
    SL_TRY(assign_kit_keys(run->resume.keys, run->kit, err));
    sl_credentials_warn_if_same_for_all_roles(run->sl, run->kit);
    return SL_OK;
}

static sl_rc complete_kit(struct kit_run *run, bool written, struct sl_err *err)
{
    SL_TRY(check_kit_alias_free(run, err));
    SL_TRY(check_trustees_accepted(run->sl, run->prod, run->journal, run->job, run->ret, err));
    if (!written)
        SL_TRY(issue_kit(run, err));
    return sl_resume_mark_finished(&run->resume, err);
}

static sl_rc create_home_of_kit(struct sl *sl, const char *path, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    const char *slash = strrchr(path, '/');
    char folder[SL_PATH_MAX + 1];

    (void)snprintf(folder, sizeof folder, "%.*s", slash != NULL ? (int)(slash - path) : 0, path);
    return sl_home_open(sl_context_os(sl), folder, true, &home, err);
}

sl_rc sl_kit_make(struct sl *sl, const struct sl_kit_make *job, struct sl_kit_made *ret,
                  struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    AUTO_KIT_RUN run = { .sl = sl, .job = job, .ret = ret, .prod = &prod, .resume = { .sl = sl } };
    struct sl_resume *resume = &run.resume;
    char unused_code[SL_CODE_TEXT];
    bool written = false;

    *ret = (struct sl_kit_made){ 0 };
    if (job->out == NULL || (job->locker_count == 0 && !job->for_this_machine))
        return sl_fail(
            err, SL_E_USAGE,
            _("name the lockers that the kit may write to, and the file to save the kit in"));
    if (job->for_this_machine)
        SL_TRY(create_home_of_kit(sl, job->out, err));
    SL_TRY(choose_kit_alias(job, ret->alias, err));
    SL_TRY(sl_private_path_check(sl, job->out, err));
    SL_TRY(sl_resume_check_path_defer_exists_error(resume, job->out, err));
    SL_TRY(open_with_safe_lockers(&run, err));
    if (job->for_this_machine)
        SL_TRY(pick_unused_kit_alias(&run, err));

    /* Look for an interrupted earlier run of this command. */
    SL_TRY(load_resume_note(&run, err));
    SL_TRY(sl_resume_accept_own_old_output(resume, job->out, &written, unused_code, err));

    SL_TRY(build_kit_vault(&run, err));
    return complete_kit(&run, written, err);
}

/* A crew may well give the next kit's file the name of the last one. */
static void append_set_if_alias_taken(struct kit_run *run, unsigned set)
{
    char *alias = run->ret->alias;

    if (run->job->alias != NULL || check_kit_alias_free(run, NULL) == SL_OK)
        return;
    alias[SL_ALIAS_MAX - 8] = '\0';
    const size_t len = sl_utf8_trim_partial_char(alias).len;
    (void)snprintf(alias + len, sizeof run->ret->alias - len, "-set%u", set);
}

/* Runs count as the same command if the kit would have the same keepers. */
static sl_rc find_earlier_set_kit(struct kit_run *run, bool *written, struct sl_err *err)
{
    struct sl_resume *resume = &run->resume;
    char text[SL_CODE_TEXT];

    *resume =
        (struct sl_resume){ .sl = run->sl, .home = run->prod->home, .vault = run->prod->vault };
    SL_TRY(choose_kit_alias(run->job, run->ret->alias, err));
    SL_TRY(sl_private_path_check(run->sl, run->job->out, err));
    SL_TRY(sl_resume_check_path_defer_exists_error(resume, run->job->out, err));
    sl_resume_hash_text_arg(resume, "kit for a set");
    sl_resume_hash_text_arg(resume, run->ret->alias);
    for (size_t i = 0; i < resume->vault->keeper_count; i++)
        sl_resume_hash_text_arg(resume, resume->vault->keepers[i].alias);
    SL_TRY(sl_resume_load_note(resume, err));
    *written = resume->output_error.rc != SL_OK;
    if (!*written)
        return SL_OK;
    SL_TRY(sl_resume_wrote_file(resume, run->job->out, text, written, err));
    if (!*written)
        return sl_fail_from(err, resume->output_error.rc, &resume->output_error);
    return SL_OK;
}

sl_rc sl_set_kit_check(struct sl *sl, struct sl_production *prod, const struct sl_kit_make *job,
                       struct sl_err *err)
{
    struct sl_kit_made made = { 0 };
    AUTO_KIT_RUN run = { .sl = sl, .job = job, .ret = &made, .prod = prod };
    bool written = false;
    int locker = -1;

    SL_TRY(sl_copies_refuse_only_key(prod->home, prod->vault, err));
    for (size_t i = 0; i < job->locker_count; i++)
        SL_TRY(sl_production_find_locker(prod->vault, job->lockers[i], &locker, err));
    return find_earlier_set_kit(&run, &written, err);
}

sl_rc sl_set_kit_make(struct sl *sl, struct sl_production *prod, const struct sl_kit_make *job,
                      unsigned set, struct sl_kit_made *ret, struct sl_err *err)
{
    AUTO_KIT_RUN run = { .sl = sl, .job = job, .ret = ret, .prod = prod };
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    char registered[SL_ALIAS_MAX + 1];
    bool written = false;

    *ret = (struct sl_kit_made){ 0 };
    SL_TRY(find_earlier_set_kit(&run, &written, err));
    if (written) {
        ret->alias[0] = '\0';
        return sl_resume_mark_finished(&run.resume, err);
    }
    SL_TRY(choose_kit_lockers(&run, err));
    SL_TRY(build_kit_vault(&run, err));
    sl_sign_get_public_key(&run.kit->sign_key, key);
    if (sl_journal_role_of(run.journal, key, registered) == SL_ROLE_CAPTURE)
        memcpy(ret->alias, registered, sizeof registered);
    else
        append_set_if_alias_taken(&run, set);
    return complete_kit(&run, false, err);
}
