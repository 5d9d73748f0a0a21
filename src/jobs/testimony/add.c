/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight testimony add`: submits testimony to a locker. Each encrypted input is a separate
 * testimony; all other inputs of one command form a single testimony.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "context/recipients.h"
#include "context/stream.h"
#include "testimony/internal.h"

#define USUAL "notes" /* the locker that most have for this */

sl_rc sl_record_locker_name(const struct sl_vault *v, const char **name, struct sl_err *err)
{
    if (*name == NULL)
        *name = sl_locker_only(v);
    if (*name == NULL && sl_vault_locker(v, USUAL) >= 0)
        *name = USUAL;
    if (*name == NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("there are several lockers, and none is called '%s'\n"
              "  specify which locker to use: --to LOCKER (for testimony page: --locker NAME)"),
            USUAL);
    return SL_OK;
}

struct adding {
    struct sl *sl;
    const struct sl_record_add *job;
    struct sl_vault_open open;
    struct sl_production_state state;
    char about[SL_RECORD_ID_TEXT], root[SL_PATH_MAX + 1];
    int locker;
    bool checked; /* `locker` is known not to be exposed */
    enum sl_story_for whom;
    struct sl_age_recipient to;
    sl_record_each_added *each;
    void *who;
    bool waits;
};

static void adding_clear(struct adding *a)
{
    sl_production_state_clear(&a->state);
    sl_vault_open_clear(&a->open);
}
#define AUTO_ADDING __attribute__((cleanup(adding_clear))) struct adding

static bool is_id(const char *text)
{
    return strlen(text) == SL_RECORD_ID_TEXT - 1 &&
           strspn(text, "0123456789abcdef") == SL_RECORD_ID_TEXT - 1;
}

/* Whoever cannot read what was told has to say the whole id. */
static sl_rc find_about(struct adding *a, struct sl_err *err)
{
    SL_AUTO_CLEAR(told_all) all = { 0 };
    SL_AUTO_CLEAR(accounts) accounts = { 0 };
    const struct sl_account *found = NULL;
    const char *about = a->job->about;

    if (about == NULL || is_id(about)) {
        (void)snprintf(a->about, sizeof a->about, "%s", about != NULL ? about : "");
        return SL_OK;
    }
    if (a->state.journal == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is not a testimony's full id: give all 32 digits, because ids "
                         "cannot be looked up here"),
                       sl_show(about).text);
    SL_TRY(sl_told_read(a->sl, &a->open, a->state.journal, &all, err));
    SL_TRY(sl_accounts_of(&all, &accounts, err));
    size_t with_that_id = 0;
    SL_TRY(sl_accounts_find_id(a->sl, &accounts, about, &found, &with_that_id, err));
    struct sl_view id = sl_telling_word(&found->told->says, "id");
    (void)snprintf(a->about, sizeof a->about, "%.*s", (int)id.len, (const char *)id.at);
    return SL_OK;
}

/* A kit knows neither quorum nor persons: it tells a locker. */
static sl_rc choose_whom(struct adding *a, struct sl_err *err)
{
    const char *reader = a->job->reader;
    struct sl_card_file card;

    if (reader == NULL)
        return SL_OK;
    if (a->open.kit || a->open.vault->person == NULL)
        return sl_fail(
            err, SL_E_REFUSED,
            _("a write-only machine can submit testimony only to a locker\n"
              "  a statement for the trustees or for one person needs your own key folder"));
    a->whom = strcmp(reader, "trustees") == 0 ? SL_STORY_TRUSTEES : SL_STORY_PERSON;
    if (a->whom == SL_STORY_TRUSTEES)
        return SL_OK;
    SL_TRY(sl_card_file_read(a->sl, reader, &card, err));
    a->to = card.card.recipient;
    return sl_recipient_check(a->sl, &a->state, card.card.sign, err);
}

/* The locker of an encrypted input is known only later. A statement for a person or the trustees
 * uses the locker only to store files that are already encrypted to its reader. */
static sl_rc choose_locker(struct adding *a, bool any_plain, struct sl_err *err)
{
    const char *name = a->job->locker;
    struct sl_err ignored;

    SL_TRY(sl_record_locker_name(a->open.vault, &name, err));
    a->checked = any_plain && a->whom == SL_STORY_LOCKER;
    return a->checked ? sl_locker_target(a->sl, &a->state, name, &a->locker, err)
                      : sl_locker_target_or_old(a->sl, &a->state, name, &a->locker, &ignored, err);
}

static sl_rc begin(struct adding *a, bool any_plain, struct sl_err *err)
{
    SL_TRY(sl_vault_open(a->sl, &a->job->at, &a->open, err));
    SL_TRY(sl_production_read(a->sl, &a->open, SL_READ_IF_REACHABLE, &a->state, err));
    SL_TRY(choose_whom(a, err));
    SL_TRY(choose_locker(a, any_plain, err));
    SL_TRY(sl_vault_home_path(&a->job->at, a->root, sizeof a->root, err));
    return find_about(a, err);
}

static sl_rc new_story(struct adding *a, struct sl_story *s, struct sl_err *err)
{
    SL_TRY(sl_story_new(a->sl, a->open.vault, a->locker, a->about, a->job->memory, s, err));
    s->root = a->root;
    s->whom = a->whom;
    s->to = a->to;
    s->typed = a->job->typed;
    return SL_OK;
}

static sl_rc tell_one(struct adding *a, struct sl_story *s, struct sl_err *err)
{
    struct sl_record_added done = { 0 };

    if (s->whom == SL_STORY_LOCKER && (s->locker != a->locker || !a->checked))
        SL_TRY(sl_locker_target_after(a->sl, &a->state, s->locker, &s->locker, err));
    sl_rc rc = sl_story_tell(s, &a->open, a->state.journal, &done, err);
    a->waits |= done.waits;
    if (done.id[0] != '\0')
        SL_TRY(a->each(a->who, &done, rc == SL_OK ? err : NULL));
    return rc;
}

/* In one chat may stand the letters of several people: each is a text, with its own consent. */
static sl_rc tell(struct adding *a, struct sl_story *s, struct sl_err *err)
{
    SL_TRY(tell_one(a, s, err));
    for (size_t index = 1; s->mail.len > 0; index++) {
        SL_AUTO_CLEAR(story) next = { 0 };
        struct sl_err why = { 0 };
        SL_TRY(new_story(a, &next, err));
        sl_rc rc = sl_story_letter_at(&next, sl_buf_view(&s->mail), index, &why);
        if (rc == SL_E_MISSING)
            break;
        if (rc != SL_OK)
            return sl_fail(err, rc,
                           _("the first %zu testimonies in the input were submitted, but the next "
                             "one failed: %s"),
                           index, why.text);
        SL_TRY(tell_one(a, &next, err));
    }
    return SL_OK;
}

static sl_rc tell_sealed(struct adding *a, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(story) s = { 0 };

    SL_TRY(new_story(a, &s, err));
    SL_TRY(sl_story_sealed(&s, path, err));
    return tell(a, &s, err);
}

/* Everything is read before anything is told: what is wrong with one file, nobody told. */
static sl_rc tell_rest(struct adding *a, const bool *sealed, struct sl_err *err)
{
    SL_AUTO_CLEAR(story) s = { 0 };
    bool any = a->job->file_count == 0;

    SL_TRY(new_story(a, &s, err));
    for (size_t i = 0; i < a->job->file_count; i++) {
        if (sealed[i])
            continue;
        any = true;
        SL_TRY(sl_story_take(&s, a->job->files[i], err));
    }
    if (a->job->file_count == 0)
        SL_TRY(sl_story_take(&s, "-", err));
    return any ? tell(a, &s, err) : SL_OK;
}

sl_rc sl_record_tell(struct sl *sl, const struct sl_record_add *job, sl_record_each_added *each,
                     void *who, struct sl_err *err)
{
    AUTO_ADDING a = { .sl = sl, .job = job, .each = each, .who = who };
    bool sealed[SL_STORY_FILES] = { 0 };
    bool any_plain = job->file_count == 0 && job->typed; /* a pipe may bring encrypted text */

    if (job->file_count > SL_STORY_FILES)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot add more than %u files at once\n"
                         "  add the others afterwards with --about and the testimony's id"),
                       SL_STORY_FILES);
    for (size_t i = 0; i < job->file_count; i++) {
        sealed[i] = sl_story_is_sealed(sl, job->files[i]);
        any_plain |= !sealed[i] && !sl_is_std(job->files[i]);
    }
    SL_TRY(begin(&a, any_plain, err));
    SL_TRY(tell_rest(&a, sealed, err));
    for (size_t i = 0; i < job->file_count; i++)
        if (sealed[i])
            SL_TRY(tell_sealed(&a, job->files[i], err));
    if (!a.waits)
        return SL_OK;
    return sl_fail(
        err, SL_E_UNSAFE,
        a.open.kit
            ? _("the testimony is encrypted and waiting on this machine: no keeper has it yet\n"
                "  nobody can read it here; when you have a connection: safelight send --kit FILE")
            : _("the testimony is encrypted and waiting on this machine: no keeper has it yet\n"
                "  when you have a connection: safelight send"));
}
