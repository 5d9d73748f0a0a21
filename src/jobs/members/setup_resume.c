/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resumes `init` when the home already has the production. If the first run was killed after it
 * wrote the vault, the administrator has not yet seen the verification codes of the invitations.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "members/setup.h"
#include "transfer/spool.h"

static void says_person(struct sl_begun *b, const struct sl_card_file *c)
{
    sl_begun_says_text(b, c->alias);
    sl_begun_says(b, (struct sl_view){ c->card.sign, sizeof c->card.sign });
}

static void says_number(struct sl_begun *b, unsigned number)
{
    const uint8_t byte = (uint8_t)number; /* all of them are small */

    sl_begun_says(b, (struct sl_view){ &byte, 1 });
}

void sl_founding_says(struct founding *f)
{
    const struct sl_init *job = f->job;
    struct sl_begun *b = &f->begun;

    sl_begun_says_text(b, "init");
    says_number(b, job->need);
    says_number(b, job->quorum);
    for (size_t i = 0; i < job->keeper_count; i++)
        sl_begun_says_text(b, job->keepers[i]);
    says_number(b, (unsigned)job->locker_count);
    for (size_t i = 0; i < job->locker_count; i++)
        sl_begun_says_text(b, job->lockers[i]);
    says_number(b, (unsigned)job->trustee_count);
    for (size_t i = 0; i < job->trustee_count; i++)
        says_person(b, &f->trustees[i]);
    for (size_t i = 0; i < f->granted_count; i++) {
        says_person(b, &f->granted[i].card);
        for (size_t k = 0; k < f->granted[i].count; k++)
            says_number(b, (unsigned)f->granted[i].lockers[k]);
    }
}

sl_rc sl_founding_is_known(const struct founding *f, struct sl_err *err)
{
    return sl_fail(err, SL_E_REFUSED,
                   _("this key folder already has a production '%s'\n"
                     "  choose another name for the new production"),
                   f->job->at.production);
}

/* An invitation that still lies where it was written; one that was handed on is not shown. */
static sl_rc show_one(struct founding *f, const struct sl_card_file *c, bool trustee,
                      struct sl_init_done *done, struct sl_err *err)
{
    struct sl_init_invited *i = &done->invitations[done->invited];

    SL_TRY(
        sl_card_file_beside(f->sl, c, f->job->invitations, ".invite", i->out, sizeof i->out, err));
    if (!sl_begun_wrote(&f->begun, i->out, i->words))
        return SL_OK;
    if (f->begun.ended)
        sl_begun_tell(&f->begun, i->out, i->words);
    (void)snprintf(i->alias, sizeof i->alias, "%s", c->alias);
    memcpy(i->card_words, c->words, sizeof i->card_words);
    i->trustee = trustee;
    done->invited++;
    return SL_OK;
}

static sl_rc show_all(struct founding *f, struct sl_init_done *done, struct sl_err *err)
{
    SL_TRY(sl_founding_papers(f, f->begun.vault, done, err));
    for (size_t i = 0; i < f->job->trustee_count; i++)
        SL_TRY(show_one(f, &f->trustees[i], true, done, err));
    for (size_t i = 0; i < f->granted_count; i++)
        SL_TRY(show_one(f, &f->granted[i].card, false, done, err));
    return SL_OK;
}

static sl_rc go_on(struct founding *f, struct sl_vault_open *o, struct sl_init_done *done,
                   struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    f->begun.home = o->home;
    f->begun.vault = o->vault;
    SL_TRY(sl_begun_look(&f->begun, err));
    if (!f->begun.again && !f->begun.ended)
        return sl_founding_is_known(f, err);
    SL_TRY(show_all(f, done, err));
    if (f->begun.ended)
        return sl_founding_is_known(f, err);
    sl_founding_try_out(f->sl, o->vault);
    SL_TRY(sl_vault_journal(f->sl, o, false, &j, err)); /* what waits goes first */
    return sl_begun_end(&f->begun, err);
}

sl_rc sl_founding_again(struct founding *f, struct sl_init_done *done, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };

    if (f->job->dry_run)
        return sl_founding_is_known(f, err);
    sl_rc rc = sl_vault_open_as(f->sl, &f->job->at, SL_ROLE_MAKER, &open, err);
    if (rc == SL_E_USAGE) /* nobody is there to type a passphrase */
        return sl_founding_is_known(f, err);
    SL_TRY(rc);
    return go_on(f, &open, done, err);
}

sl_rc sl_founding_forget(const struct founding *f, struct sl_home *home, struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    const struct sl_id none = { { 0 } };

    SL_TRY(sl_spool_open(home, f->vault, &spool, err));
    for (size_t i = 0; i < f->vault->keeper_count; i++) {
        const struct sl_id *keeper = &f->vault->keepers[i].id;
        struct sl_object entry;
        size_t count = 0;
        SL_TRY(sl_spool_names(spool, keeper, false, NULL, &entry, 1, &count, err));
        while (count > 0) {
            SL_TRY(sl_spool_leave(spool, SL_HELD_LACKS, &none, keeper, &entry, err));
            SL_TRY(sl_spool_names(spool, keeper, false, NULL, &entry, 1, &count, err));
        }
    }
    return SL_OK;
}
