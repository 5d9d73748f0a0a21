/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists a production's lockers and which of them this home can read, and locks an unlocked locker
 * again.
 */
#include "base/message.h"
#include "context/later_lockers.h"
#include "context/mail_copy.h"
#include "home/later_lockers.h"
#include "home/locker_keys.h"
#include "journal/cache_parts.h"
#include "journal/later_lockers.h"
#include "journal/rollback_check.h"
#include "members/identity.h"
#include "members/trusted_entries.h"
#include "trustees/unlock_answers.h"

/* Whether the journal grants it to this person. */
static bool is_granted(const struct sl_vault *v, const struct sl_journal *j, int locker)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&v->sign, mine);
    return sl_believed_grant(j, locker, mine);
}

static enum sl_locker_state state_of(const struct sl_vault *v, const struct sl_journal *j,
                                     int locker)
{
    if (v->locker_identities[locker] == NULL)
        return SL_LOCKER_SHUT;
    if (is_granted(v, j, locker) && !(v->later[locker].is && sl_vault_holds_lockers(v)))
        return SL_LOCKER_GRANTED;
    return v->quorum_bytes > 0 ? SL_LOCKER_OPENED : SL_LOCKER_HELD;
}

static sl_rc show_known(const struct sl_vault *v, const struct sl_journal *j, int locker,
                        sl_locker_each *each, void *who, struct sl_err *err)
{
    const struct sl_locker_info *l = &v->lockers[locker];
    const struct sl_later_locker *later = &v->later[locker];
    const struct sl_journal_later *announced = sl_journal_later(j, &l->id);
    const struct sl_journal_later *newer = sl_journal_replacement(j, &l->id);
    const int own = sl_later_newest(v, sl_later_family(v, locker), later->depth, false);
    const bool may_write = sl_later_may_write(v, locker);
    char recipient[SL_AGE_RECIPIENT_TEXT];

    sl_age_recipient_text(&l->recipient, recipient);
    const struct sl_locker_line line = {
        .alias = l->alias,
        .recipient = recipient,
        .epoch = l->epoch,
        .state = state_of(v, j, locker),
        .quorum = v->quorum_bytes > 0,
        .later = later->is,
        .untrusted = announced != NULL && !announced->trusted,
        .writable = may_write && (!later->is || later->ready),
        .waiting = may_write && later->is && !later->ready,
        .first = later->depth > 0 ? later->first : NULL,
        .replaced_by = own >= 0        ? v->lockers[own].alias
                       : newer != NULL ? newer->shown
                                       : NULL,
    };
    return each(who, &line, err);
}

static sl_rc show_announced(const struct sl_journal *j, const struct sl_journal_later *l,
                            sl_locker_each *each, void *who, struct sl_err *err)
{
    const struct sl_journal_later *newer = sl_journal_replacement(j, &l->said.id);
    char recipient[SL_AGE_RECIPIENT_TEXT];

    sl_age_recipient_text(&l->said.recipient, recipient);
    const struct sl_locker_line line = {
        .alias = l->shown,
        .recipient = recipient,
        .state = SL_LOCKER_SHUT,
        .quorum = j->vault->quorum_bytes > 0,
        .later = true,
        .untrusted = !l->trusted,
        .first = l->depth > 0 ? sl_journal_locker_name(j, &l->family) : NULL,
        .replaced_by = newer != NULL ? newer->shown : NULL,
    };
    return each(who, &line, err);
}

sl_rc sl_locker_list(struct sl *sl, const struct sl_home_at *at, sl_locker_each *each, void *who,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_err why = { 0 };

    SL_TRY(sl_vault_open(sl, at, &open, err));
    /* Without keepers this home still knows what it reads; only not who granted it. */
    if (open.vault->care_identity != NULL && sl_vault_journal_or_mail(sl, &open, &j, &why) != SL_OK)
        sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
    for (int i = 0; i < (int)open.vault->locker_count; i++)
        SL_TRY(show_known(open.vault, j, i, each, who, err));
    for (size_t i = 0; j != NULL && i < j->later.count; i++)
        if (sl_vault_locker_of(open.vault, &j->later.at[i].said.id, 0) < 0)
            SL_TRY(show_announced(j, &j->later.at[i], each, who, err));
    return SL_OK;
}

/* What the journal still holds for whoever takes this home, as the keepers tell it. */
static void look_for_rest(struct sl *sl, struct sl_vault_open *o, int locker,
                          struct sl_closed_locker *ret)
{
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(asking) a = { .sl = sl, .open = o, .locker = locker };

    ret->unknown = sl_journal_load_at(o->home, o->vault, false, SL_PATIENCE_ANSWER, &o->voice, &j,
                                      NULL) != SL_OK;
    if (ret->unknown)
        return;
    ret->still_granted = is_granted(o->vault, j, locker);
    a.journal = j;
    if (o->vault->quorum_bytes == 0 || sl_asking_gather(&a, NULL) != SL_OK)
        return;
    ret->still_answered = sl_gathering_missing(&a.gathering) == 0;
    ret->still_asked = !ret->still_answered && sl_asking_waits(&a, sl_people_now(sl)) != NULL;
}

sl_rc sl_close_locker(struct sl *sl, const struct sl_home_at *at, const char *locker,
                      struct sl_closed_locker *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    int place = -1;

    *ret = (struct sl_closed_locker){ 0 };
    SL_TRY(sl_vault_open_as(sl, at, 0, &open, err));
    if (sl_later_take_named(&open, NULL, locker, false, &place, NULL) != SL_OK) {
        SL_AUTO_FREE(journal) *j = NULL; /* it may grant a locker that this home has not seen */
        (void)sl_vault_journal(sl, &open, false, &j, NULL);
        SL_TRY(sl_later_take_named(&open, j, locker, false, &place, err));
    }
    if (sl_vault_holds_lockers(open.vault))
        return sl_fail(err, SL_E_REFUSED,
                       _("locker '%s' cannot be locked: the production has no trustees, so this "
                         "key folder holds its key"),
                       locker);
    ret->was_open = open.vault->locker_identities[place] != NULL;
    sl_rc rc = sl_opened_close(open.home, open.vault, place, err);
    if (rc == SL_OK)
        rc = sl_parts_forget(open.home, open.vault, place, err);
    sl_rc also = sl_asked_forget(&open, place, &ret->requests, rc == SL_OK ? err : NULL);
    SL_TRY(rc != SL_OK ? rc : also);
    look_for_rest(sl, &open, place, ret);
    return SL_OK;
}
