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

#define ARGUMENT_BYTES (2 * SL_ALIAS_MAX + 32u)

sl_rc sl_setup_contact_text(const struct sl_list_person *p, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CARD_BYTES_MAX);

    SL_TRY(sl_person_card_write(&p->contact, &bytes, err));
    return sl_post_write(SL_POST_CARD, sl_buf_view(&bytes), ret, err);
}

/* ---- opening ---- */

/* `init` noted each invitation's code before it wrote the file. */
static sl_rc adopt_invitations(struct sl_setup *s, struct sl_err *err)
{
    const struct sl_begun notes = { .sl = s->sl, .home = s->home, .vault = s->open.vault };

    for (size_t i = 0; i < s->list->person_count; i++) {
        struct sl_list_person *p = &s->list->people[i];
        if (p->role == SL_LIST_TRUSTEE)
            SL_TRY(sl_begun_code_of(&notes, sl_setup_file_of(s, p).path,
                                    p->progress.invitation_code, err));
    }
    return SL_OK;
}

/* From now on `keeper add` and `keeper move` change the keepers, and the list follows. */
static void adopt_keepers(struct sl_list *l, const struct sl_vault *v)
{
    for (size_t i = 0; i < v->keeper_count; i++) {
        l->keepers[i].info = v->keepers[i];
        sl_secret_free(SL_TAKE(l->keepers[i].credentials));
    }
    l->keeper_count = v->keeper_count;
}

sl_rc sl_setup_open_production(struct sl_setup *s, struct sl_err *err)
{
    struct sl_list *l = s->list;

    if (!l->creating && !l->created)
        return SL_OK;
    const sl_rc rc = sl_vault_open(s->sl, &s->at, &s->open, err);
    if (rc == SL_E_MISSING && l->creating && !sl_home_knows(s->home, l->production)) {
        sl_vault_open_clear(&s->open);
        l->creating = false;
        return sl_hold_set(s->home, l->production, SL_HOLD_NONE, err);
    }
    SL_TRY(rc);
    if (l->creating)
        SL_TRY(adopt_invitations(s, err));
    adopt_keepers(l, s->open.vault);
    l->creating = false;
    l->created = true;
    return SL_OK;
}

/* ---- creating ---- */

struct arguments {
    struct sl_init job;
    const char *keepers[SL_KEEPERS_MAX], *access[SL_KEEPERS_MAX];
    const char *trustees[SL_SETUP_PEOPLE_MAX], *lockers[SL_SETUP_LOCKERS_MAX];
    char keeper_text[SL_KEEPERS_MAX][SL_SETUP_SPEC_BYTES];
    char access_text[SL_KEEPERS_MAX][ARGUMENT_BYTES];
    char trustee_text[SL_SETUP_PEOPLE_MAX][ARGUMENT_BYTES];
    char folder[SL_PATH_MAX + 16];
    struct sl_buf contacts[SL_SETUP_PEOPLE_MAX];
    struct sl_memory_file files[SL_KEEPERS_MAX + SL_SETUP_PEOPLE_MAX + 1];
    size_t file_count;
};

static void add_keeper(struct arguments *a, const struct sl_list_keeper *k)
{
    const size_t i = a->job.keeper_count++;
    char *access = a->access_text[i];

    (void)snprintf(a->keeper_text[i], sizeof a->keeper_text[i], "%s=%s%s%s", k->info.alias,
                   k->info.url, k->info.labels[0] != '\0' ? "," : "", k->info.labels);
    a->keepers[i] = a->keeper_text[i];
    if (k->credentials == NULL)
        return;
    (void)snprintf(access, ARGUMENT_BYTES, "%s=%s.access", k->info.alias, k->info.alias);
    a->access[a->job.access_count++] = access;
    a->files[a->file_count++] = (struct sl_memory_file){ .path = strchr(access, '=') + 1,
                                                         .bytes = sl_secret_expose(k->credentials),
                                                         .parsed_credentials = true };
}

static sl_rc add_trustee(const struct sl_setup *s, struct arguments *a,
                         const struct sl_list_person *p, struct sl_err *err)
{
    const size_t i = a->job.trustee_count++;
    char *text = a->trustee_text[i];

    a->contacts[i] = sl_buf_upto(SL_POST_TEXT_MAX);
    SL_TRY(sl_setup_contact_text(p, &a->contacts[i], err));
    (void)snprintf(text, ARGUMENT_BYTES, "%s=%s", p->name, sl_setup_file_of(s, p).contact);
    a->trustees[i] = text;
    a->files[a->file_count++] = (struct sl_memory_file){ .path = strchr(text, '=') + 1,
                                                         .bytes = sl_buf_view(&a->contacts[i]) };
    return SL_OK;
}

static sl_rc run_init(struct sl_setup *s, struct arguments *a, struct sl_err *err)
{
    const struct sl_list *l = s->list;
    const bool one_holder = l->situation == SL_SITUATION_ABROAD;

    (void)snprintf(a->folder, sizeof a->folder, "%s/" SL_SETUP_FOLDER, s->at.home);
    a->job = (struct sl_init){ .at = s->at,
                               .keepers = a->keepers,
                               .need = s->report->need,
                               .lockers = a->lockers,
                               .locker_count = l->locker_count,
                               .trustees = a->trustees,
                               .quorum = s->report->quorum,
                               .invitations = a->folder,
                               .access = a->access,
                               .proxy = s->job->proxy,
                               .one_trustee_opens = one_holder,
                               .one_arrest_blocks = one_holder };
    for (size_t i = 0; i < l->locker_count; i++)
        a->lockers[i] = l->lockers[i];
    for (size_t i = 0; i < l->keeper_count; i++)
        add_keeper(a, &l->keepers[i]);
    for (size_t i = 0; i < l->person_count; i++)
        if (l->people[i].role == SL_LIST_TRUSTEE)
            SL_TRY(add_trustee(s, a, &l->people[i], err));
    SL_AUTO_CLEAR(memory_files) lent = sl_memory_files_lend(s->sl, a->files);
    return sl_init_production(lent.sl, &a->job, NULL, err);
}

static sl_rc check_ready(struct sl_setup *s, struct sl_err *err)
{
    SL_TRY(sl_setup_describe(s, err));
    if (s->report->create_missing[0] != NULL)
        return SL_FAIL_AS("not-ready", err, SL_E_REFUSED,
                          _("the production cannot be created yet: it needs at least %u keepers "
                            "with their addresses, and all trustees with their contact files\n"
                            "  to see what is missing, run: safelight setup"),
                          s->report->need + 1);
    if (sl_home_knows(s->home, s->list->production))
        return SL_FAIL_AS("name-taken", err, SL_E_REFUSED,
                          _("this key folder has meanwhile got another production '%s'\n"
                            "  close this checklist, and start one with another name"),
                          s->list->production);
    if (s->list->proxied && s->job->proxy == NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("this setup used a network proxy before, and will not connect without one\n"
              "  add --proxy again"));
    return SL_OK;
}

sl_rc sl_setup_create(struct sl_setup *s, struct sl_err *err)
{
    if (s->list->created)
        return SL_OK;
    SL_TRY(check_ready(s, err));
    s->list->creating = true;
    SL_TRY(sl_setup_save(s, err)); /* places the hold */

    struct arguments *a = calloc(1, sizeof *a);
    SL_TRY(sl_have(a, err));
    const sl_rc rc = run_init(s, a, err);
    for (size_t i = 0; i < a->job.trustee_count; i++)
        sl_buf_clear(&a->contacts[i]);
    free(a);
    if (rc != SL_OK) {
        if (sl_setup_open_production(s, NULL) == SL_OK) /* it may exist all the same */
            (void)sl_setup_save(s, NULL);
        return rc;
    }
    SL_TRY(sl_setup_open_production(s, err));
    return sl_setup_read_journal(s, err);
}
