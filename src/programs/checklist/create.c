/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates the checklist's production with `init`, and opens it for later commands. Contact files
 * and credentials reach `init` from memory, so that neither is ever on a disk in plaintext.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "checklist/internal.h"
#include "home/setup_files.h"
#include "home/setup_hold.h"
#include "members/resume.h"
#include "open_production/open.h"

#define ARGUMENT_BYTES (2 * SL_ALIAS_MAX + 32u)

/* ---- Opening the production ---- */

/* `init` saved each invitation's verification code in the home before it wrote the file, so the
 * codes survive an interruption. */
static sl_rc load_invitation_codes(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    const struct sl_resume resume = { .sl = cmd->sl, .home = cmd->home, .vault = cmd->prod.vault };

    for (size_t i = 0; i < cmd->list->person_count; i++) {
        struct sl_checklist_person *person = &cmd->list->people[i];
        if (person->role == SL_CHECKLIST_TRUSTEE)
            SL_TRY(sl_resume_get_verification_code_of_file(
                &resume, sl_checklist_file_names_of(cmd, person).path,
                person->progress.invitation_code, err));
    }
    return SL_OK;
}

/* Once the production exists, `keeper add` and `keeper move` change its keepers, and the checklist
 * only mirrors the vault. */
static void copy_keepers_from_vault(struct sl_checklist *list, const struct sl_vault *v)
{
    for (size_t i = 0; i < v->keeper_count; i++) {
        list->keepers[i].info = v->keepers[i];
        sl_secret_free(SL_TAKE(list->keepers[i].credentials));
    }
    list->keeper_count = v->keeper_count;
}

sl_rc sl_checklist_open_production(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    struct sl_checklist *list = cmd->list;

    if (!list->creating && !list->created)
        return SL_OK;
    const sl_rc rc = sl_production_open(cmd->sl, &cmd->at, &cmd->prod, err);
    if (rc == SL_E_MISSING && list->creating &&
        !sl_home_has_production(cmd->home, list->production)) {
        sl_production_clear(&cmd->prod);
        list->creating = false;
        return sl_setup_hold_set(cmd->home, list->production, SL_SETUP_HOLD_NONE, err);
    }
    SL_TRY(rc);
    if (list->creating)
        SL_TRY(load_invitation_codes(cmd, err));
    copy_keepers_from_vault(list, cmd->prod.vault);
    list->creating = false;
    list->created = true;
    return SL_OK;
}

/* ---- Creating the production ---- */

struct init_args {
    struct sl_init job;
    const char *keepers[SL_KEEPERS_MAX], *access[SL_KEEPERS_MAX];
    const char *trustees[SL_CHECKLIST_PEOPLE_MAX], *lockers[SL_CHECKLIST_LOCKERS_MAX];
    char keeper_text[SL_KEEPERS_MAX][SL_CHECKLIST_SPEC_BYTES];
    char access_text[SL_KEEPERS_MAX][ARGUMENT_BYTES];
    char trustee_text[SL_CHECKLIST_PEOPLE_MAX][ARGUMENT_BYTES];
    char folder[SL_PATH_MAX + 16];
    struct sl_buf contacts[SL_CHECKLIST_PEOPLE_MAX];
    struct sl_memory_file files[SL_KEEPERS_MAX + SL_CHECKLIST_PEOPLE_MAX + 1];
    size_t file_count;
};

static void add_keeper_argument(struct init_args *args, const struct sl_checklist_keeper *k)
{
    const size_t i = args->job.keeper_count++;
    char *access = args->access_text[i];

    (void)snprintf(args->keeper_text[i], sizeof args->keeper_text[i], "%s=%s%s%s", k->info.alias,
                   k->info.url, k->info.labels[0] != '\0' ? "," : "", k->info.labels);
    args->keepers[i] = args->keeper_text[i];
    if (k->credentials == NULL)
        return;
    (void)snprintf(access, ARGUMENT_BYTES, "%s=%s.access", k->info.alias, k->info.alias);
    args->access[args->job.access_count++] = access;
    args->files[args->file_count++] =
        (struct sl_memory_file){ .path = strchr(access, '=') + 1,
                                 .bytes = sl_secret_expose(k->credentials),
                                 .parsed_credentials = true };
}

static sl_rc add_trustee_argument(const struct sl_checklist_cmd *cmd, struct init_args *args,
                                  const struct sl_checklist_person *person, struct sl_err *err)
{
    const size_t i = args->job.trustee_count++;
    char *text = args->trustee_text[i];

    args->contacts[i] = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    SL_TRY(sl_invitee_encode_contact(&person->contact, &args->contacts[i], err));
    (void)snprintf(text, ARGUMENT_BYTES, "%s=%s", person->name,
                   sl_checklist_file_names_of(cmd, person).contact);
    args->trustees[i] = text;
    args->files[args->file_count++] =
        (struct sl_memory_file){ .path = strchr(text, '=') + 1,
                                 .bytes = sl_buf_view(&args->contacts[i]) };
    return SL_OK;
}

static sl_rc init_production_from_checklist(struct sl_checklist_cmd *cmd, struct init_args *args,
                                            struct sl_err *err)
{
    const struct sl_checklist *list = cmd->list;
    const bool single_trustee = list->situation == SL_SITUATION_ABROAD;

    (void)snprintf(args->folder, sizeof args->folder, "%s/" SL_SETUP_FOLDER, cmd->at.key_folder);
    args->job = (struct sl_init){ .at = cmd->at,
                                  .keepers = args->keepers,
                                  .need = cmd->report->need,
                                  .lockers = args->lockers,
                                  .locker_count = list->locker_count,
                                  .trustees = args->trustees,
                                  .quorum = cmd->report->quorum,
                                  .invitations = args->folder,
                                  .access = args->access,
                                  .proxy = cmd->job->proxy,
                                  .one_trustee_unlocks = single_trustee,
                                  .one_arrest_blocks = single_trustee };
    for (size_t i = 0; i < list->locker_count; i++)
        args->lockers[i] = list->lockers[i];
    for (size_t i = 0; i < list->keeper_count; i++)
        add_keeper_argument(args, &list->keepers[i]);
    for (size_t i = 0; i < list->person_count; i++)
        if (list->people[i].role == SL_CHECKLIST_TRUSTEE)
            SL_TRY(add_trustee_argument(cmd, args, &list->people[i], err));
    SL_AUTO_CLEAR(memory_files) registered = sl_memory_files_register(cmd->sl, args->files);
    return sl_init_production(registered.sl, &args->job, NULL, err);
}

static sl_rc check_ready_to_create(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    SL_TRY(sl_checklist_fill_report(cmd, err));
    if (cmd->report->create_missing[0] != NULL)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("setup-not-ready", .code = "not-ready"),
                          _("the production cannot be created yet: it needs at least %u keepers "
                            "with their addresses, and all trustees with their contact files\n"
                            "  to see what is missing, run: safelight setup"),
                          cmd->report->need + 1 + cmd->report->never_counted);
    if (sl_home_has_production(cmd->home, cmd->list->production))
        return sl_fail_as(err, SL_E_REFUSED,
                          SL_TAG("name-taken", .name = cmd->list->production, .code = "name-taken"),
                          _("this key folder has meanwhile got another production '%s'\n"
                            "  close this checklist, and start one with another name"),
                          cmd->list->production);
    if (cmd->list->proxied && cmd->job->proxy == NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("this setup used a network proxy before, and will not connect without one\n"
              "  add --proxy again"));
    return SL_OK;
}

sl_rc sl_checklist_create_production(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    if (cmd->list->created)
        return SL_OK;
    SL_TRY(check_ready_to_create(cmd, err));
    cmd->list->creating = true;
    /* Saving puts the production on hold before it exists, so that nothing is encrypted to
     * unconfirmed trustees. */
    SL_TRY(sl_checklist_commit(cmd, err));

    struct init_args *args = calloc(1, sizeof *args);
    SL_TRY(sl_check_alloc(args, err));
    const sl_rc rc = init_production_from_checklist(cmd, args, err);
    for (size_t i = 0; i < args->job.trustee_count; i++)
        sl_buf_clear(&args->contacts[i]);
    free(args);
    if (rc != SL_OK) {
        /* `init` may have created the production although it failed. */
        if (sl_checklist_open_production(cmd, NULL) == SL_OK)
            (void)sl_checklist_commit(cmd, NULL);
        return rc;
    }
    SL_TRY(sl_checklist_open_production(cmd, err));
    return sl_checklist_update_from_journal(cmd, err);
}
