/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight testimony add`: submits testimony to a locker. Each encrypted input is a separate
 * testimony; all other inputs of one command form a single testimony.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "lockers/recipients.h"
#include "open_production/open.h"
#include "open_production/read_state.h"
#include "testimony/default_locker.h"
#include "testimony/internal.h"
#include "user_files/files.h"
#include "user_files/stream.h"

struct add_run {
    struct sl *sl;
    const struct sl_testimony_submit *job;
    struct sl_production prod;
    struct sl_production_state state;
    char about[SL_TESTIMONY_HEX_TEXT], home_path[SL_PATH_MAX + 1];
    int locker; /* -1 until an input needs it */
    enum sl_testimony_audience audience;
    struct sl_age_recipient recipient;
    sl_testimony_each_added *callback;
    void *ctx;
    bool still_in_spool;
};

static void add_run_clear(struct add_run *run)
{
    sl_production_state_clear(&run->state);
    sl_production_clear(&run->prod);
}
#define AUTO_ADD_RUN __attribute__((cleanup(add_run_clear))) struct add_run

static bool is_full_id(const char *text)
{
    return strlen(text) == SL_TESTIMONY_HEX_TEXT - 1 &&
           strspn(text, "0123456789abcdef") == SL_TESTIMONY_HEX_TEXT - 1;
}

/* Expands the id given with --about. A user who cannot read the testimonies must give all of its
 * digits. */
static sl_rc expand_about_testimony_id(struct add_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(testimony_entries) entries = { 0 };
    SL_AUTO_CLEAR(testimony_list) testimonies = { 0 };
    const struct sl_testimony_item *found = NULL;
    const char *about = run->job->about;

    if (about == NULL || is_full_id(about)) {
        (void)snprintf(run->about, sizeof run->about, "%s", about != NULL ? about : "");
        return SL_OK;
    }
    if (run->state.journal == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is not a testimony's full id: give all 32 digits, because ids "
                         "cannot be looked up here"),
                       sl_printable(about).text);
    SL_TRY(sl_testimony_entries_read(run->sl, &run->prod, run->state.journal, &entries, err));
    SL_TRY(sl_testimony_list_from_entries(&entries, &testimonies, err));
    size_t match_count = 0;
    SL_TRY(sl_testimony_find_by_id(run->sl, &testimonies, about, &found, &match_count, err));
    struct sl_view id = sl_testimony_get_field(&found->submission->content, "id");
    (void)snprintf(run->about, sizeof run->about, "%.*s", (int)id.len, (const char *)id.at);
    return SL_OK;
}

/* A kit knows neither the trustees nor the members, so it can submit only to a locker. */
static sl_rc choose_testimony_readers(struct add_run *run, struct sl_err *err)
{
    const char *reader = run->job->reader;
    struct sl_contact_file contact;

    if (reader == NULL)
        return SL_OK;
    if (run->prod.is_kit || run->prod.vault->person == NULL)
        return sl_fail(
            err, SL_E_REFUSED,
            _("a write-only machine can submit testimony only to a locker\n"
              "  a statement for the trustees or for one person needs your own key folder"));
    run->audience = strcmp(reader, "trustees") == 0 ? SL_AUDIENCE_TRUSTEES : SL_AUDIENCE_PERSON;
    if (run->audience == SL_AUDIENCE_TRUSTEES)
        return SL_OK;
    SL_TRY(sl_file_read_contact(run->sl, reader, &contact, err));
    run->recipient = contact.contact.recipient;
    return sl_recipient_check_not_revoked(run->sl, &run->state, contact.contact.sign_key, err);
}

static sl_rc choose_locker(struct add_run *run, struct sl_err *err)
{
    const char *name = run->job->locker;

    if (run->locker >= 0)
        return SL_OK;
    SL_TRY(sl_default_locker_choose(&run->state, &name, err));
    return sl_recipient_choose_locker(run->sl, &run->state, name, &run->locker, err);
}

/* A statement's files are already encrypted to its reader, so any locker can store them. */
static sl_rc choose_locker_for_statement(struct add_run *run, struct sl_err *err)
{
    const struct sl_vault *v = run->prod.vault;
    const char *name = run->job->locker;
    struct sl_err ignored;

    if (name == NULL)
        name = sl_vault_find_locker(v, SL_DEFAULT_LOCKER_NAME) >= 0 ? SL_DEFAULT_LOCKER_NAME
                                                                    : v->lockers[0].alias;
    return sl_recipient_locker_for_card(run->sl, &run->state, name, &run->locker, &ignored, err);
}

/* Testimony from a witness's page stays in that page's locker, unless that is the footage's. */
static sl_rc choose_locker_of_draft(struct add_run *run, struct sl_testimony_draft *draft,
                                    struct sl_err *err)
{
    const int of_page = draft->locker;

    if (of_page >= 0 && !sl_default_locker_is_for_footage(&run->state, of_page)) {
        SL_TRY(sl_recipient_newest_locker_for_testimony(run->sl, &run->state, of_page,
                                                        &draft->locker, err));
    } else {
        SL_TRY(choose_locker(run, err));
        draft->locker = run->locker;
    }
    if (of_page >= 0 && of_page != draft->locker)
        sl_warn(run->sl, SL_TAG("old-witness-page"),
                _("this testimony came from an old page, and is encrypted anew to locker '%s'\n"
                  "  the old key still decrypts the file that was sent: delete it, and give the "
                  "witness a new page"),
                run->prod.vault->lockers[draft->locker].alias);
    return SL_OK;
}

static sl_rc prepare_submission(struct add_run *run, bool any_plain, struct sl_err *err)
{
    SL_TRY(sl_production_open(run->sl, &run->job->at, &run->prod, err));
    SL_TRY(sl_production_state_read(run->sl, &run->prod, SL_READ_IF_REACHABLE, &run->state, err));
    SL_TRY(choose_testimony_readers(run, err));
    if (run->audience != SL_AUDIENCE_LOCKER)
        SL_TRY(choose_locker_for_statement(run, err));
    else if (any_plain || run->job->locker != NULL) /* Refuse before the witness has typed. */
        SL_TRY(choose_locker(run, err));
    SL_TRY(sl_production_home_path(&run->job->at, run->home_path, sizeof run->home_path, err));
    return expand_about_testimony_id(run, err);
}

static sl_rc create_draft(struct add_run *run, struct sl_testimony_draft *draft, struct sl_err *err)
{
    const int locker = run->audience == SL_AUDIENCE_LOCKER ? -1 : run->locker;

    SL_TRY(sl_testimony_draft_new(run->sl, run->prod.vault, locker, run->about, run->job->memory,
                                  draft, err));
    draft->source_dir = run->home_path;
    draft->audience = run->audience;
    draft->recipient = run->recipient;
    draft->from_terminal = run->job->typed;
    return SL_OK;
}

static sl_rc submit_draft(struct add_run *run, struct sl_testimony_draft *draft, struct sl_err *err)
{
    struct sl_testimony_added added = { 0 };

    if (draft->audience == SL_AUDIENCE_LOCKER)
        SL_TRY(choose_locker_of_draft(run, draft, err));
    sl_rc rc = sl_testimony_draft_submit(draft, &run->prod, run->state.journal, &added, err);
    run->still_in_spool |= added.waits;
    if (added.id[0] != '\0')
        SL_TRY(run->callback(run->ctx, &added, rc == SL_OK ? err : NULL));
    return rc;
}

/* One saved chat may contain the encrypted testimonies of several people. Each is submitted
 * separately, because each needs its own consent. */
static sl_rc submit_each_testimony_in_message(struct add_run *run, struct sl_testimony_draft *draft,
                                              struct sl_err *err)
{
    SL_TRY(submit_draft(run, draft, err));
    for (size_t index = 1; index < draft->mail.count; index++) {
        SL_AUTO_CLEAR(testimony_draft) next = { 0 };
        struct sl_err cause = { 0 };
        SL_TRY(create_draft(run, &next, err));
        sl_rc rc = sl_testimony_decrypt_found_file(&next, &draft->mail, index, &cause);
        if (rc != SL_OK)
            return sl_fail_as(
                err, rc, SL_CAUSE(&cause),
                _("the first %zu testimonies in the input were submitted, but the next "
                  "one failed: %s\n"
                  "  any later ones were not read: save and add each separately"),
                index, cause.text);
        SL_TRY(submit_draft(run, &next, err));
    }
    return SL_OK;
}

static sl_rc submit_encrypted_file(struct add_run *run, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(testimony_draft) draft = { 0 };

    SL_TRY(create_draft(run, &draft, err));
    SL_TRY(sl_testimony_decrypt_file_into_draft(&draft, path, err));
    return submit_each_testimony_in_message(run, &draft, err);
}

/* All unencrypted inputs are read before any is submitted, so an error in one of them leaves no
 * partial testimony. */
static sl_rc submit_plain_inputs(struct add_run *run, const bool *encrypted, struct sl_err *err)
{
    SL_AUTO_CLEAR(testimony_draft) draft = { 0 };
    bool has_input = run->job->file_count == 0;

    SL_TRY(create_draft(run, &draft, err));
    for (size_t i = 0; i < run->job->file_count; i++) {
        if (encrypted[i])
            continue;
        has_input = true;
        SL_TRY(sl_testimony_draft_add_input(&draft, run->job->files[i], err));
    }
    if (run->job->file_count == 0)
        SL_TRY(sl_testimony_draft_add_input(&draft, "-", err));
    return has_input ? submit_each_testimony_in_message(run, &draft, err) : SL_OK;
}

/* Submits the inputs as one or more testimonies. */
sl_rc sl_testimony_submit(struct sl *sl, const struct sl_testimony_submit *job,
                          sl_testimony_each_added *callback, void *ctx, struct sl_err *err)
{
    AUTO_ADD_RUN run = { .sl = sl, .job = job, .locker = -1, .callback = callback, .ctx = ctx };
    bool encrypted[SL_ATTACHMENTS_MAX] = { 0 };
    /* Input from a pipe may turn out to be encrypted, so only a terminal counts as plain. */
    bool any_plain = job->file_count == 0 && job->typed;

    if (job->file_count > SL_ATTACHMENTS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot add more than %u files at once\n"
                         "  add the others afterwards with --about and the testimony's id"),
                       SL_ATTACHMENTS_MAX);
    for (size_t i = 0; i < job->file_count; i++) {
        SL_TRY(sl_testimony_is_encrypted_file(sl, job->files[i], &encrypted[i], err));
        any_plain |= !encrypted[i] && !sl_stream_is_stdio_path(job->files[i]);
    }
    SL_TRY(prepare_submission(&run, any_plain, err));
    SL_TRY(submit_plain_inputs(&run, encrypted, err));
    for (size_t i = 0; i < job->file_count; i++)
        if (encrypted[i])
            SL_TRY(submit_encrypted_file(&run, job->files[i], err));
    if (!run.still_in_spool)
        return SL_OK;
    return sl_fail(
        err, SL_E_UNSAFE,
        run.prod.is_kit
            ? _("the testimony is encrypted and waiting on this machine: no keeper has it yet\n"
                "  nobody can read it here; when you have a connection: safelight send --kit FILE")
            : _("the testimony is encrypted and waiting on this machine: no keeper has it yet\n"
                "  when you have a connection: safelight send"));
}
