/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Unlocks a locker: sends a request to the trustees, or collects their answers. unlock_answers.h
 * gathers the answers.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "context/files.h"
#include "context/later_lockers.h"
#include "context/mail_copy.h"
#include "context/testimony_keys.h"
#include "crypto/verification_code.h"
#include "home/locker_keys.h"
#include "journal/quorum_chain.h"
#include "members/identity.h"
#include "text/text.h"
#include "trustees/trustee_history.h"
#include "trustees/unlock_answers.h"

#define DAY             86400
#define TEXT            "text-"
#define REASON_FILE_MAX 16384u /* bytes that are read; how many are too many is judged later */

static void show_answers(const struct sl_asking *a, struct sl_opening *ret)
{
    const struct sl_vault *v = a->open->vault;

    ret->need = a->quorum.need;
    size_t count = 0;
    const struct sl_trustee_info *all = sl_vault_trustees(v, &count);
    ret->trustee_count = (unsigned)count;
    ret->yes = ret->no = ret->lied = 0;
    for (unsigned i = 0; i < count; i++) {
        struct sl_trustee_said *t = &ret->trustees[i];
        uint32_t bit = 1u << (i + 1);
        (void)snprintf(t->alias, sizeof t->alias, "%s", all[i].alias);
        t->yes = (a->gathering.yes & bit) != 0;
        t->no = !t->yes && (a->gathering.no & bit) != 0;
        t->lied = (a->gathering.false_by & bit) != 0;
        ret->yes += t->yes ? 1 : 0;
        ret->no += t->no ? 1 : 0;
        ret->lied += t->lied ? 1 : 0;
    }
}

static void show_request(const struct asked_request *r, struct sl_opening *ret)
{
    sl_request_text(&r->request, ret->request);
    sl_words_of("request", sl_buf_view(&r->bytes), ret->words);
}

/* t true answers: the locker's identity, held against its recipient, and kept for this person. */
static sl_rc put_together(struct sl_asking *a, struct sl_opening *ret, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;

    SL_TRY(sl_gathering_open(&a->gathering, &identity, err));
    SL_TRY(sl_vault_keep_locker(a->open, a->locker, identity, err));
    ret->open = true;
    return SL_OK;
}

static sl_rc waiting(const struct sl_asking *a, const struct sl_opening *ret, struct sl_err *err)
{
    char names[600] = "";

    for (unsigned i = 0; i < ret->trustee_count; i++) {
        const struct sl_trustee_said *t = &ret->trustees[i];
        size_t used = strlen(names);
        if (!t->yes && !t->no)
            (void)snprintf(names + used, sizeof names - used, " %s", t->alias);
    }
    return sl_fail(err, SL_E_RETRY,
                   _("locker '%s' is waiting for its trustees: %u of the %u needed have approved, "
                     "%u refused; no answer from:%s\n"
                     "  run this again when they have answered"),
                   a->open->vault->lockers[a->locker].alias, ret->yes, ret->need, ret->no, names);
}

static sl_rc nothing_waits(const struct sl_asking *a, const struct sl_open *job, int64_t now,
                           struct sl_err *err)
{
    if (sl_asking_lost(a, now))
        (void)sl_fail(err, SL_E_USAGE,
                      _("the answers to the request for locker '%s' cannot be read here: the "
                        "locker has been locked since, or another machine sent the request\n"
                        "  ask again with: safelight unlock %s --reason TEXT"),
                      job->locker, sl_typed(job->locker).text);
    else if (a->journal != NULL && sl_journal_trustees(a->journal) != NULL &&
             sl_journal_trustees(a->journal)->is.epoch > 0)
        (void)sl_fail(err, SL_E_USAGE,
                      _("there is no current request for locker '%s'; requests to the previous "
                        "trustees ended when they were replaced\n"
                        "  ask with: safelight unlock %s --reason TEXT"),
                      job->locker, sl_typed(job->locker).text);
    else
        (void)sl_fail(err, SL_E_USAGE,
                      _("there is no request for locker '%s' yet (or it has expired, by this "
                        "machine's clock)\n"
                        "  ask with: safelight unlock %s --reason TEXT"),
                      job->locker, sl_typed(job->locker).text);
    return sl_fail_kind(err, SL_E_USAGE, "no-reason");
}

static sl_rc ask_or_wait(struct sl_asking *a, const struct sl_open *job, struct sl_opening *ret,
                         struct sl_err *err)
{
    int64_t now = sl_people_now(a->sl);
    const struct asked_request *waits = sl_asking_waits(a, now);

    if (a->journal != NULL && job->out == NULL && sl_vault_is_revoked(a->open->vault, a->journal))
        return sl_fail(
            err, SL_E_REFUSED,
            _("the administrator revoked the key of this key folder, so no trustee will approve "
              "its requests\n"
              "  make a new key folder and contact file, and speak with the administrator\n"
              "  if the administrator's key was stolen, call a trustee: they can replace the "
              "administrator (safelight motion), and answer you offline: --out FILE"));
    if (waits == NULL || job->again) {
        if (job->reason == NULL || job->reason[0] == '\0')
            return nothing_waits(a, job, now, err);
        int64_t expires = job->expires_days == 0 ? 0 : now + (int64_t)job->expires_days * DAY;
        sl_rc rc = sl_asking_ask(a, job->reason, expires, job->out, err);
        if (rc != SL_OK && rc != SL_E_RETRY) /* what waits here was asked */
            return rc;
        show_request(&a->requests[a->count - 1], ret);
        ret->asked = true;
        return rc;
    }
    show_request(waits, ret);
    if (job->out != NULL)
        return sl_asking_write(a, waits, job->out, err);
    return waiting(a, ret, err);
}

static sl_rc run(struct sl_asking *a, const struct sl_open *job, struct sl_opening *ret,
                 struct sl_err *err)
{
    sl_rc first = SL_OK; /* what was wrong with a letter; the others count all the same */

    SL_TRY(sl_asking_gather(a, err));
    for (size_t i = 0; i < job->in_count; i++) {
        struct sl_err why = { 0 };
        sl_rc rc = sl_asking_take(a, job->in[i], &why);
        if (rc == SL_OK)
            continue;
        if (first == SL_OK)
            first = sl_fail(err, rc, "%s", why.text);
        else
            sl_tell(a->sl, SL_SAY_WARNING, "%s", why.text);
    }
    show_answers(a, ret);
    if (sl_gathering_missing(&a->gathering) > 0)
        return first == SL_OK ? ask_or_wait(a, job, ret, err) : first;
    if (first != SL_OK)
        sl_tell(a->sl, SL_SAY_WARNING, "%s", err->text);
    if (job->in_count > 0)
        SL_TRY(sl_opened_want(a->open->home, a->open->vault, a->locker, err));
    return put_together(a, ret, err);
}

/* Append what the file says, and a NUL. */
static sl_rc read_reason(struct sl *sl, const char *path, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(REASON_FILE_MAX);

    sl_rc rc = sl_file_read(sl, path, _("reason"), &file, err);
    if (rc != SL_OK)
        return rc == SL_E_BROKEN ? SL_E_USAGE : rc;
    rc = sl_text_saved(sl_buf_view(&file), ret, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading the reason in '%s'"), sl_show(path).text);
    while (ret->len > 0 && ret->at[ret->len - 1] == '\n')
        ret->len--;
    if (ret->len == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is empty: it must contain your reason for unlocking the locker"),
                       sl_show(path).text);
    if (!sl_utf8_valid(sl_buf_view(ret)))
        return sl_fail(err, SL_E_USAGE,
                       _("the text in '%s' is in an old character encoding\n"
                         "  save it again, as UTF-8"),
                       sl_show(path).text);
    return sl_buf_put(ret, (struct sl_view){ (const uint8_t *)"", 1 }, err);
}

/* Only the journal has statements, and later lockers that this home has not used yet. */
static sl_rc find_locker(struct sl_asking *a, const char *name, struct sl_journal **j,
                         struct sl_err *err)
{
    struct sl_vault_open *o = a->open;
    const bool ask = o->vault->role != SL_ROLE_TRUSTEE;
    struct sl_err why = { 0 };

    if (sl_vault_locker(o->vault, name) < 0 && strncmp(name, TEXT, strlen(TEXT)) == 0 &&
        strchr(name, '~') == NULL) {
        SL_TRY(sl_vault_journal_or_mail(a->sl, o, j, err));
        SL_TRY(sl_texts_take(o, *j, name, err));
    }
    if (sl_later_take_named(o, NULL, name, ask, &a->locker, NULL) == SL_OK)
        return SL_OK;
    if (*j == NULL && sl_vault_journal_or_mail(a->sl, o, j, &why) != SL_OK)
        sl_tell(a->sl, SL_SAY_WARNING, "%s", why.text);
    SL_TRY(sl_later_take_named(o, *j, name, ask, &a->locker, err));
    sl_journal_free(SL_TAKE(*j)); /* the next load takes a grant of that locker */
    return SL_OK;
}

sl_rc sl_open_locker(struct sl *sl, const struct sl_open *job, struct sl_opening *ret,
                     struct sl_err *err)
{
    struct sl_err unasked = { 0 };
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(asking) a = { .sl = sl, .open = &open };
    SL_AUTO_CLEAR(buf) reason = sl_buf_upto(SL_TEXT_ROOM(REASON_FILE_MAX) + 1);
    struct sl_open with_reason = *job;
    struct sl_err why = { 0 };

    *ret = (struct sl_opening){ 0 };
    if (err == NULL)
        err = &unasked;
    if (job->reason_file != NULL) {
        SL_TRY(read_reason(sl, job->reason_file, &reason, err));
        with_reason.reason = (const char *)reason.at;
        job = &with_reason;
    }
    SL_TRY(sl_asked_reason_fits(job->reason, err)); /* before anybody is asked for a passphrase */
    if (job->out != NULL)
        SL_TRY(sl_file_must_be_new(sl, job->out, err));
    SL_TRY(sl_vault_open_as(sl, &job->at, 0, &open, err));
    SL_TRY(find_locker(&a, job->locker, &j, err));
    ret->open = ret->was_open = open.vault->locker_identities[a.locker] != NULL;
    if (ret->was_open)
        return SL_OK;
    if (open.vault->role == SL_ROLE_TRUSTEE)
        return sl_fail(err, SL_E_REFUSED,
                       _("a trustee cannot unlock lockers, only approve or refuse requests"));
    if (job->in_count == 0) /* answers for another locker must not reopen a closed one */
        SL_TRY(sl_opened_want(open.home, open.vault, a.locker, err));
    /* What goes by hand needs no keeper; without one, what only the journal knows is not seen. */
    bool by_hand = job->in_count > 0 || job->out != NULL;
    sl_rc rc = j != NULL ? SL_OK : sl_vault_journal_or_mail(sl, &open, &j, &why);
    if (rc != SL_OK && !by_hand)
        return sl_fail(err, rc, "%s", why.text);
    if (rc != SL_OK)
        sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
    if (open.vault->locker_identities[a.locker] != NULL) { /* granted meanwhile */
        ret->open = ret->was_open = true;
        return SL_OK;
    }
    SL_TRY(sl_later_take_named(&open, j, job->locker, true, &a.locker, err));
    a.journal = j;
    return run(&a, job, ret, err);
}
