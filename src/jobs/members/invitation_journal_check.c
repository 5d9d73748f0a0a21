/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks an invitation against the journal. Its author chose the keepers listed in it, so the
 * original keepers are also asked, at their original addresses. A key counts as named, or as
 * revoked, if any of these keepers says so.
 */
#include "members/invitation_journal_check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "journal/mail.h"
#include "journal/quorum_chain.h"
#include "journal/roles.h"
#include "members/invite.h"
#include "members/trusted_entries.h"
#include "quorum/locker_key.h"

struct vouching {
    struct sl *sl;
    const struct sl_invitation *in;
    const struct sl_founding *founding;
    struct sl_vault *v;
    struct sl_vouched *ret;
    uint32_t answered; /* bit i: keeper i of the founding */
    bool taken_back;   /* who wrote it */
};

/* ---- what one journal says ---- */

/* DEED-11: no maker takes a trustee's key back, or another maker's, though one may say so. */
static bool is_taken_back(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                          enum sl_role role)
{
    if (role == SL_ROLE_MAKER)
        return sl_journal_has_ended(j, key);
    return role != SL_ROLE_TRUSTEE && sl_journal_revoked(j, key);
}

bool sl_inviter_is_revoked(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    char alias[SL_ALIAS_MAX + 1];

    return is_taken_back(j, key, sl_journal_role_of(j, key, alias));
}

static void look_at_people(struct vouching *w, const struct sl_journal *j)
{
    char alias[SL_ALIAS_MAX + 1];
    enum sl_role to = sl_journal_role_of(j, w->in->to, alias);
    enum sl_role by = sl_journal_role_of(j, w->in->by, alias);

    w->ret->named |= to != 0 && to != SL_ROLE_CAPTURE && sl_invited_as(to) == w->in->as;
    w->ret->named |= to == SL_ROLE_MAKER && w->in->as == SL_INVITED_MEMBER; /* appointed since */
    w->ret->revoked |= is_taken_back(j, w->in->to, to);
    w->ret->believed |= by != 0 && by != SL_ROLE_CAPTURE;
    w->taken_back |= is_taken_back(j, w->in->by, by);
}

static void note_later(struct vouching *w, const struct sl_journal *j)
{
    const struct sl_journal_quorum *q = sl_journal_trustees(j);

    if (q == NULL || q->by == NULL)
        return;
    memcpy(w->ret->later, q->aliases, sizeof w->ret->later);
    w->ret->later_count = q->is.count;
}

static void note_answers(struct vouching *w, const struct sl_journal *j)
{
    for (size_t i = 0; i < w->founding->keeper_count; i++)
        for (size_t k = 0; k < j->keeper_count; k++)
            if (!j->keepers[k].away &&
                sl_id_same(&j->keepers[k].info->id, &w->founding->keepers[i].id))
                w->answered |= 1u << i;
}

/* BACK-5: a locker as it is sealed to the trustees, from the maker's own entry. */
static sl_rc fill_sealed(struct vouching *w, struct sl_journal *j, struct sl_err *err)
{
    struct sl_vault *v = w->v;

    if (v->quorum_bytes == 0 || w->in->sealed_count > 0)
        return SL_OK;
    for (const struct sl_journal_entry *e = sl_believed(j, SL_ENTRY_LOCKER, NULL); e != NULL;
         e = sl_believed(j, SL_ENTRY_LOCKER, e)) {
        SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
        struct sl_locker_deed deed;
        struct sl_sealed_locker locker;
        SL_TRY(sl_journal_care(j, e, &care, err));
        if (sl_locker_deed_read(sl_buf_view(&care), &deed, NULL) != SL_OK ||
            deed.purpose != SL_LOCKER_REAL || sl_locker_read(deed.sealed, &locker, NULL) != SL_OK)
            continue;
        int place = sl_vault_locker_of(v, &locker.locker, locker.epoch);
        if (place < 0 || v->sealed[place].len > 0 || !sl_journal_is_founding(j, e->session))
            continue;
        v->sealed[place] = sl_buf_upto(SL_CARRIED_MAX);
        SL_TRY(sl_buf_put(&v->sealed[place], deed.sealed, err));
    }
    return SL_OK;
}

static sl_rc ask(struct vouching *w, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_reporter voice = sl_vault_reporter(w->sl);

    SL_TRY(sl_journal_load_first(sl_os_of(w->sl), w->v, &voice, &j, err));
    look_at_people(w, j);
    note_later(w, j);
    note_answers(w, j);
    return fill_sealed(w, j, err);
}

/* ---- the founding's keepers, where it had them ---- */

struct keepers { /* of a vault, put aside */
    struct sl_keeper_info at[SL_KEEPERS_MAX];
    struct sl_secret *access[SL_KEEPERS_MAX];
    size_t count;
};

static size_t place_of(const struct keepers *k, const struct sl_id *keeper)
{
    size_t i = 0;

    while (i < k->count && !sl_id_same(&k->at[i].id, keeper))
        i++;
    return i;
}

/* Only those that the invitation leaves out, or has elsewhere; each is shown what it would be. */
static void put_founding(struct sl_vault *v, const struct sl_founding *f, const struct keepers *had)
{
    size_t count = 0;

    for (size_t i = 0; i < f->keeper_count; i++) {
        size_t place = place_of(had, &f->keepers[i].id);
        bool known = place < had->count;
        if (known && strcmp(had->at[place].url, f->keepers[i].url) == 0)
            continue;
        v->access[count] = known ? had->access[place] : NULL;
        v->keepers[count++] = f->keepers[i];
    }
    v->keeper_count = count;
}

static sl_rc ask_founding(struct vouching *w, struct sl_err *err)
{
    struct sl_vault *v = w->v;
    struct keepers *had = calloc(1, sizeof *had);
    struct sl_fleet *fleet = v->fleet;
    sl_rc rc = SL_OK;

    SL_TRY(sl_have(had, err));
    memcpy(had->at, v->keepers, sizeof had->at);
    memcpy(had->access, v->access, sizeof had->access);
    had->count = v->keeper_count;
    v->fleet = NULL; /* it knows keepers by their places */
    put_founding(v, w->founding, had);
    if (v->keeper_count > 0)
        rc = ask(w, err);
    memcpy(v->keepers, had->at, sizeof had->at);
    memcpy(v->access, had->access, sizeof had->access);
    v->keeper_count = had->count;
    v->fleet = fleet;
    free(had);
    return rc;
}

/* ---- both ---- */

sl_rc sl_vouched_look(struct sl *sl, const struct sl_invitation *in,
                      const struct sl_founding *founding, struct sl_vault *v,
                      struct sl_vouched *ret, struct sl_err *err)
{
    struct vouching w = { .sl = sl, .in = in, .founding = founding, .v = v, .ret = ret };
    struct sl_err why = { 0 };

    *ret = (struct sl_vouched){ .keepers = (unsigned)founding->keeper_count };
    sl_rc now = ask(&w, err);
    if (now != SL_OK && now != SL_E_RETRY)
        return now;
    sl_rc then = ask_founding(&w, &why);
    if (then != SL_OK && then != SL_E_RETRY)
        return sl_fail(err, then, "%s", why.text);
    ret->answered = (unsigned)__builtin_popcount(w.answered);
    ret->believed &= !w.taken_back;
    return now == SL_OK || w.answered != 0 ? SL_OK : now;
}

sl_rc sl_vouched_by_mail(struct sl *sl, const struct sl_invitation *in,
                         const struct sl_founding *founding, struct sl_vault *v,
                         const struct sl_mail *file, struct sl_vouched *ret, struct sl_err *err)
{
    struct vouching w = { .sl = sl, .in = in, .founding = founding, .v = v, .ret = ret };
    SL_AUTO_CLEAR(mail) entries = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;

    if (!sl_same(file->sender, in->by, sizeof in->by)) { /* MAIL-11 */
        (void)sl_fail(err, SL_E_REFUSED,
                      _("the invitation and the journal file were made by different people: "
                        "nothing was saved\n"
                        "  ask the person who invited you for a journal file"));
        return sl_fail_kind(err, SL_E_REFUSED, "mail-inviter");
    }
    SL_TRY(sl_mail_merge(file, &(struct sl_mail){ 0 }, &entries, NULL, err));
    SL_TRY(sl_journal_load_mail(sl_os_of(sl), NULL, v, &entries, &j, err));
    *ret =
        (struct sl_vouched){ .keepers = (unsigned)founding->keeper_count, .missing = j->missing };
    look_at_people(&w, j);
    note_later(&w, j);
    ret->believed &= !w.taken_back;
    return fill_sealed(&w, j, err);
}

static sl_rc judge_reader(const struct sl_vouched *vouched, struct sl_err *err)
{
    if (vouched->revoked)
        return sl_fail(
            err, SL_E_REFUSED,
            _("the administrator of this production revoked your key: nothing was saved\n"
              "  make a new key on a clean machine (safelight person new), and ask the "
              "administrator for an invitation"));
    if (vouched->named)
        return SL_OK;
    return sl_fail(
        err, SL_E_REFUSED,
        _("your key is not in the journal of this production, so nothing shows that you were "
          "invited: nothing was saved (%u of the production's %u original keepers answered)"),
        vouched->answered, vouched->keepers);
}

sl_rc sl_vouched_judge(const struct sl_vouched *vouched, struct sl_err *err)
{
    SL_TRY(judge_reader(vouched, err));
    if (!vouched->believed)
        return sl_fail(err, SL_E_REFUSED,
                       _("the author of this invitation is not, or is no longer, part of this "
                         "production: nothing was saved\n"
                         "  call the others in the production and warn them; make sure that you "
                         "recognise who answers"));
    return SL_OK;
}

sl_rc sl_vouched_judge_makers(struct sl *sl, const struct sl_invitation *in,
                              const struct sl_vouched *vouched, struct sl_err *err)
{
    bool hidden = !vouched->named && !vouched->revoked && vouched->answered < vouched->keepers;

    sl_tell(sl, SL_SAY_INFO, _("%u of the production's %u original keepers answered"),
            vouched->answered, vouched->keepers);
    if (!hidden)
        SL_TRY(judge_reader(vouched, err));
    if (vouched->believed)
        return SL_OK;
    if (in->share.len == 0)
        return sl_fail(
            err, SL_E_REFUSED,
            _("the author of this invitation is no longer the administrator: nothing was saved\n"
              "  anybody in the production can write you a new one: safelight invite CONTACT"));
    sl_tell(sl, SL_SAY_WARNING,
            _("the author of this invitation is no longer the administrator, but the share in it "
              "is valid"));
    return SL_OK;
}
