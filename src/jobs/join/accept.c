/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Accepts an invitation: turns an encrypted file into a production in this home. A trustee's share
 * is first verified against the commitments. The trustee then confirms that it is correct with a
 * signed answer for the test locker.
 */
#include "join/accept.h"

#include <safelight/mail.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/windows_paths.h"
#include "context/credentials.h"
#include "context/entry_writer.h"
#include "context/files.h"
#include "context/forward_entries.h"
#include "context/mail_copy.h"
#include "context/quorum.h"
#include "crypto/verification_code.h"
#include "format/control_bodies.h"
#include "home/keys.h"
#include "home/locker_keys.h"
#include "journal/remembered.h"
#include "members/home_copies.h"
#include "members/invitation_check.h"
#include "members/invitation_journal_check.h"
#include "members/invitation_keepers.h"
#include "members/recovered_keepers.h"
#include "members/signers_state.h"
#include "trustees/motion_handover.h"

#define NAMES_TRIED 1000u

struct accepting {
    struct sl *sl;
    const struct sl_accept *job;
    struct sl_home *home;
    struct sl_person_here me;
    struct sl_buf key;       /* an identity that this home is yet to keep, sealed */
    struct sl_secret *plain; /* the invitation; its views point here */
    struct sl_invitation in;
    struct sl_founding founding;
    struct sl_vault *vault;
    struct sl_fleet *fleet;            /* who of its keepers was away */
    struct sl_share share;             /* number 0: none came */
    const struct sl_found_back *found; /* a way back at a keeper; NULL: it came in a file */
    bool own;                          /* whoever accepts it has written it */
    const char *mail_path;             /* a journal file to use instead of the keepers, or NULL */
    struct sl_mail mail;
    bool mail_incomplete;
};

static void accepting_free(struct accepting *a)
{
    sl_mail_clear(&a->mail);
    sl_share_clear(&a->share);
    sl_vault_free(a->vault);
    sl_fleet_free(a->fleet);
    sl_secret_free(a->plain);
    sl_person_here_clear(&a->me);
    sl_buf_clear(&a->key);
    sl_home_free(a->home);
    free(a);
}

/* ---- reading it ---- */

/* Who made a card in safelight.html has no home: their key file holds identity and invitation. */
static sl_rc open_person(struct accepting *a, struct sl_err *err)
{
    const struct sl_home_at *at = &a->job->at;
    struct sl_err why = { 0 };

    sl_rc rc = sl_people_home(a->sl, at, false, &a->home, &why);
    bool bare = rc == SL_E_MISSING || (rc == SL_OK && !sl_home_has_person(a->home));
    if (bare && sl_file_key(a->sl, a->job->invitation, &a->key))
        return sl_home_person_sealed(sl_os_of(a->sl), sl_buf_view(&a->key), &at->from, &a->me.words,
                                     &a->me.person, err);
    if (rc != SL_OK)
        return sl_fail(err, rc, "%s", why.text);
    return sl_home_person(a->home, &at->from, &a->me.words, &a->me.person, err);
}

/* Only now: what was refused leaves no home behind. */
static sl_rc keep_person(struct accepting *a, struct sl_err *err)
{
    if (a->key.len == 0)
        return SL_OK;
    if (a->home == NULL)
        SL_TRY(sl_people_home(a->sl, &a->job->at, true, &a->home, err));
    return sl_home_person_keep(a->home, sl_buf_view(&a->key), a->me.words, a->job->at.low_memory,
                               err);
}

static sl_rc open_file(struct accepting *a, struct sl_err *err)
{
    SL_TRY(open_person(a, err));
    sl_words_keep(a->sl, a->me.words);
    sl_rc rc = sl_file_sealed_read(a->sl, a->job->invitation, a->me.person, SL_INVITATION_MAX,
                                   &a->plain, err);
    if (rc == SL_E_REFUSED && a->job->trustee)
        (void)sl_fail(
            err, rc,
            _("'%s' is encrypted for somebody else: the key in this key folder cannot decrypt it\n"
              "  if you lost your key with another machine, restore it from your recovery phrase: "
              "safelight person restore\n"
              "  without the phrase your share is lost; the others can replace all trustees with: "
              "safelight motion trustees"),
            sl_show(a->job->invitation).text);
    else if (rc == SL_E_REFUSED)
        (void)sl_fail(
            err, rc,
            _("'%s' is encrypted for somebody else: the key in this key folder cannot decrypt it\n"
              "  ask the administrator for an invitation made for your contact file"),
            sl_show(a->job->invitation).text);
    if (rc == SL_E_REFUSED)
        return sl_fail_kind(err, rc, "not-for-me");
    if (rc != SL_OK) /* a file that people copy about: to be had anew, no sign of failing storage */
        return sl_note(err, rc == SL_E_BROKEN ? SL_E_USAGE : rc, _("reading the invitation '%s'"),
                       sl_show(a->job->invitation).text);
    return SL_OK;
}

static sl_rc open_invitation(struct accepting *a, struct sl_accepted *ret, struct sl_err *err)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    if (a->found == NULL)
        SL_TRY(open_file(a, err));
    SL_TRY(sl_invitation_read(sl_secret_expose(a->plain), &a->in, &a->founding, err));
    SL_TRY(sl_person_sign_public(a->me.person, mine, err));
    if (!sl_same(mine, a->in.to, sizeof mine))
        return sl_fail(err, SL_E_REFUSED,
                       _("this invitation is not for the owner of this key folder\n"
                         "  ask the administrator for your own invitation"));
    sl_words_of("invitation", sl_secret_expose(a->plain), ret->words);
    sl_words_of("key", (struct sl_view){ a->in.by, sizeof a->in.by }, ret->maker_words);
    ret->handed_on = a->in.handed_on;
    a->own = a->in.handed_on && sl_same(mine, a->in.by, sizeof mine);
    if (a->found != NULL || a->job->trustee == (a->in.as == SL_INVITED_TRUSTEE))
        return SL_OK;
    (void)sl_fail(err, SL_E_USAGE,
                  a->job->trustee ? _("this invitation is for a member, not for a trustee\n"
                                      "  accept it with: safelight person accept")
                                  : _("this invitation is for a trustee\n"
                                      "  accept it with: safelight trustee accept"));
    return sl_fail_kind(err, SL_E_USAGE, "other-role");
}

/* ---- the vault it becomes ---- */

/* Words of somebody else's are for reading alone; one's own may be a maker's. */
static bool are_words(const struct accepting *a, struct sl_view words)
{
    return a->own ? sl_access_check(words, NULL) == SL_OK
                  : sl_access_is_readers(words); /* PEOPLE-21 */
}

/* Who founded a production without trustees holds its lockers. */
static sl_rc take_lockers(struct accepting *a, struct sl_err *err)
{
    struct sl_vault *v = a->vault;

    for (size_t i = 0; i < a->in.grant_count && sl_vault_holds_lockers(v); i++) {
        const struct sl_invited_grant *g = &a->in.grants[i];
        int locker = sl_vault_locker_of(v, &g->locker, g->epoch);
        if (locker >= 0 && v->locker_identities[locker] == NULL)
            SL_TRY(sl_age_identity_read(g->identity, &v->locker_identities[locker], err));
    }
    return SL_OK;
}

static sl_rc fill_vault(struct accepting *a, struct sl_err *err)
{
    SL_TRY(sl_vault_new(&a->vault, err));
    SL_TRY(sl_fleet_new(&a->fleet, err));
    struct sl_vault *v = a->vault;
    v->fleet = a->fleet;
    SL_TRY(sl_invited_vault(&a->in, &a->founding, a->me.person, v, err));
    for (size_t i = 0; i < a->in.keeper_count; i++) { /* as the maker knows them now */
        const struct sl_invited_keeper *k = &a->in.keepers[i];
        v->keepers[v->keeper_count++] = k->info;
        if (k->access.len == 0)
            continue;
        if (!are_words(a, k->access))
            return sl_fail(
                err, SL_E_BROKEN,
                _("the login credentials for keeper '%s' in this invitation are damaged"),
                k->info.alias);
        SL_TRY(sl_secret_copy(k->access, &v->access[i], err));
    }
    SL_TRY(sl_access_proxy(a->sl, a->job->proxy, v, err)); /* this person's own */
    sl_vault_net(a->sl, &a->job->at, v);
    return take_lockers(a, err);
}

/* BACK-2, of an invitation by who founded the film. Whoever reaches no keeper accepts it all the
 * same, and who answers by hand asks none. */
static sl_rc ask_of_makers(struct accepting *a, struct sl_err *err)
{
    struct sl_vouched vouched;
    struct sl_err why = { 0 };

    if (a->job->out != NULL)
        return SL_OK;
    sl_rc rc = sl_vouched_look(a->sl, &a->in, &a->founding, a->vault, &vouched, &why);
    if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
        return sl_fail(err, rc, "%s", why.text);
    return rc == SL_OK ? sl_vouched_judge_makers(a->sl, &a->in, &vouched, err) : SL_OK;
}

/* "ana, bo and cy" */
static void add_name(char *ret, size_t room, size_t at, size_t count, const char *alias)
{
    size_t used = strlen(ret);

    (void)snprintf(ret + used, room - used, "%s%s",
                   at == 0          ? ""
                   : at + 1 < count ? _(", ")
                                    : _(" and "),
                   alias);
}

static void name_trustees(const struct sl_vault *v, struct sl_accepted *ret)
{
    ret->trustee_names[0] = '\0';
    for (size_t i = 0; i < v->trustee_count; i++)
        add_name(ret->trustee_names, sizeof ret->trustee_names, i, v->trustee_count,
                 v->trustees[i].alias);
}

/* Those of today, where the journal has others. */
static void name_later(const struct sl_vouched *vouched, struct sl_accepted *ret)
{
    ret->replaced = vouched->later_count > 0;
    if (ret->replaced)
        ret->trustee_names[0] = '\0';
    for (size_t i = 0; i < vouched->later_count; i++)
        add_name(ret->trustee_names, sizeof ret->trustee_names, i, vouched->later_count,
                 vouched->later[i]);
}

static sl_rc ask_mail(struct accepting *a, struct sl_vouched *ret, struct sl_err *err)
{
    SL_TRY(sl_mail_file_read(a->sl, a->mail_path, a->vault, SL_MAIL_JOURNAL, &a->mail, err));
    SL_TRY(sl_vouched_by_mail(a->sl, &a->in, &a->founding, a->vault, &a->mail, ret, err));
    a->mail_incomplete = ret->missing > 0 || a->mail.head.missing > 0;
    return SL_OK;
}

/* BACK-2: anybody can send an invitation to a card. What one wrote oneself wants no other word. */
static sl_rc ask_journal(struct accepting *a, const struct sl_quorum *q, struct sl_accepted *ret,
                         struct sl_err *err)
{
    struct sl_vouched vouched;

    if (a->mail_path != NULL)
        SL_TRY(ask_mail(a, &vouched, err));
    else if (!a->in.handed_on)
        return ask_of_makers(a, err);
    else if (a->found != NULL)
        SL_TRY(sl_recovered_look(a->sl, a->found, &a->in, &a->founding, a->vault, &vouched, err));
    else
        SL_TRY(sl_vouched_look(a->sl, &a->in, &a->founding, a->vault, &vouched, err));
    ret->keepers = vouched.keepers;
    ret->answered = vouched.answered;
    ret->revoked = vouched.revoked;
    name_later(&vouched, ret);
    if (!a->own)
        SL_TRY(sl_vouched_judge(&vouched, err));
    return q->count > 0 ? sl_invited_lockers(a->vault, q, err) : SL_OK;
}

/* ---- the acknowledgement ---- */

static sl_rc say_accepted(struct sl *sl, struct sl_vault_open *o, const struct sl_share *share,
                          struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_answer answer;
    struct sl_accepted_deed deed = { { answer.bytes, sizeof answer.bytes } };
    struct sl_saying says = { .kind = SL_ENTRY_ACCEPTED };
    struct sl_err why = { 0 };

    SL_TRY(sl_invited_answer(o->vault, share, &answer, err));
    SL_TRY(sl_accepted_deed_write(&deed, &body, err));
    says.care = sl_buf_view(&body);
    if (sl_vault_journal_or_mail(sl, o, &j, &why) != SL_OK) /* no keeper: said without heads */
        sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
    return sl_onward_by_hand(sl_announce_with(sl, o, j, &says, err),
                             _("or offline: safelight trustee accept INVITATION --out FILE, and "
                               "send FILE to the administrator"),
                             err);
}

/* To a file as text, or to the journal. */
static sl_rc give_acknowledgement(struct accepting *a, struct sl_vault_open *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto((size_t)SL_ACK_TEXTS * SL_POST_TEXT_MAX);

    if (a->job->out == NULL)
        return say_accepted(a->sl, o, &a->share, err);
    SL_TRY(sl_invited_text(o->vault, &a->share, &text, err));
    return sl_file_write(a->sl, a->job->out, sl_buf_view(&text), err);
}

/* Whom old trustees ordered as a new one has the share from them; others have none to claim. */
static sl_rc claim(struct sl *sl, struct sl_vault_open *o, struct sl_accepted *ret,
                   struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(sl_vault_journal_or_mail(sl, o, &j, err));
    return sl_inherit(sl, o, j, ret, err);
}

static sl_rc claim_if_ordered(struct accepting *a, struct sl_vault_open *o, struct sl_accepted *ret,
                              struct sl_err *err)
{
    struct sl_err why = { 0 };
    struct sl_quorum first;

    if (o->vault->role != SL_ROLE_TRUSTEE)
        return SL_OK;
    SL_TRY(sl_vault_first_quorum(o->vault, &first, err));
    if (sl_quorum_number(&first, a->in.to) > 0)
        return SL_OK;
    if (a->job->out != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("you accepted the invitation as a trustee, but are not finished: your "
                         "share of the key must be read from the journal and confirmed there\n"
                         "  run this next: safelight trustee accept"));
    sl_rc rc = claim(a->sl, o, ret, &why);
    if (rc == SL_OK || rc == SL_E_MISSING)
        return SL_OK;
    return sl_fail_kind(err, sl_fail(err, rc, "%s", why.text), why.kind);
}

/* ---- storing it ---- */

struct looking { /* for a production that is here already */
    struct accepting *a;
    char alias[SL_ALIAS_MAX + 1];
    enum sl_role role;
};

static sl_rc is_this(void *who, const char *alias, struct sl_err *err)
{
    struct looking *l = who;
    SL_AUTO_FREE(vault) *v = NULL;

    (void)err;
    if (sl_home_load_with(l->a->home, alias, l->a->me.words, &v, NULL) != SL_OK ||
        memcmp(v->production, l->a->vault->production, sizeof v->production) != 0)
        return SL_OK;
    (void)snprintf(l->alias, sizeof l->alias, "%s", alias);
    l->role = v->role;
    if (l->a->job->proxy == NULL) /* before any keeper is contacted */
        memcpy(l->a->vault->net.proxy, v->net.proxy, sizeof v->net.proxy);
    return SL_OK;
}

static sl_rc choose_alias(struct accepting *a, struct sl_err *err)
{
    struct sl_vault *v = a->vault;
    const char *said = a->job->at.production;

    if (said != NULL) {
        SL_TRY(sl_alias_check(sl_view_of(said), _("production"), err));
        SL_TRY(sl_windows_check_name(sl_os_of(a->sl), sl_view_of(said), err));
        if (sl_home_knows(a->home, said))
            return sl_fail(err, SL_E_REFUSED,
                           _("this key folder already has another production called '%s'\n"
                             "  choose a name with --production NAME"),
                           said);
        (void)snprintf(v->alias, sizeof v->alias, "%s", said);
        return SL_OK;
    }
    (void)snprintf(v->alias, sizeof v->alias, "film");
    for (unsigned i = 2; sl_home_knows(a->home, v->alias) && i < NAMES_TRIED; i++)
        (void)snprintf(v->alias, sizeof v->alias, "film-%u", i);
    return SL_OK;
}

static sl_rc keep_grants(struct accepting *a, struct sl_vault_open *o, struct sl_accepted *ret,
                         struct sl_err *err)
{
    if (sl_vault_holds_lockers(o->vault)) { /* in its file */
        ret->granted = (unsigned)a->in.grant_count;
        return SL_OK;
    }
    for (size_t i = 0; i < a->in.grant_count; i++) {
        SL_AUTO_FREE(age_identity) *identity = NULL;
        const struct sl_invited_grant *g = &a->in.grants[i];
        int locker = sl_vault_locker_of(o->vault, &g->locker, g->epoch);
        if (locker < 0)
            return sl_fail(err, SL_E_REFUSED,
                           _("this invitation grants a locker that does not exist\n"
                             "  ask the administrator for a new invitation"));
        SL_TRY(sl_age_identity_read(g->identity, &identity, err));
        SL_TRY(sl_vault_keep_locker(o, locker, identity, err));
        ret->granted++;
    }
    return SL_OK;
}

static sl_rc keep_share(struct accepting *a, const struct sl_vault *v, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *share = NULL;

    SL_TRY(sl_share_write(&a->share, &share, err));
    return sl_home_share_store(a->home, v, share, a->me.words, a->job->at.low_memory, err);
}

/* Share and grants first; the vault makes it a production. */
static sl_rc store(struct accepting *a, struct sl_vault_open *o, struct sl_accepted *ret,
                   struct sl_err *err)
{
    SL_TRY(choose_alias(a, err));
    if (a->share.number > 0)
        SL_TRY(keep_share(a, a->vault, err));
    SL_TRY(keep_grants(a, o, ret, err));
    SL_TRY(sl_remember_bundle(a->home, a->vault, a->in.bundle, err));
    if (a->found != NULL)
        SL_TRY(sl_copies_restored(a->home, a->vault, err));
    SL_TRY(sl_home_store(a->home, a->vault, a->me.words, a->job->at.low_memory, err));
    sl_warn_home_work_factor(a->sl, a->me.words, a->home);
    return SL_OK;
}

/* A production that is here already. Its proxy holds, or this person would be called home around
 * it; another one that is named takes its place. */
static sl_rc take_up_again(struct accepting *a, const char *alias, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *here = NULL;
    SL_AUTO_FREE(secret) *share = NULL;

    (void)snprintf(a->vault->alias, sizeof a->vault->alias, "%s", alias);
    SL_TRY(sl_home_load_with(a->home, alias, a->me.words, &here, err));
    SL_TRY(sl_opened_tidy(a->home, here, a->me.words, err)); /* what is closed stays so */
    if (a->share.number > 0 &&
        sl_home_share_load(a->home, here, a->me.words, &share, NULL) == SL_E_MISSING)
        SL_TRY(keep_share(a, here, err)); /* a trustee who came back without it */
    a->vault->heirs = here->heirs;
    sl_secret_free(SL_TAKE(a->vault->state.bytes)); /* what this home remembers stays readable */
    SL_TRY(sl_secret_copy(sl_secret_expose(here->state.bytes), &a->vault->state.bytes, err));
    if (a->job->proxy == NULL)
        return SL_OK;
    memcpy(here->net.proxy, a->vault->net.proxy, sizeof here->net.proxy);
    return sl_home_save(a->home, here, a->me.words, err);
}

/* Quorum and share, as far as the invitation alone tells. */
static sl_rc judge_quorum(struct accepting *a, struct sl_quorum *q, struct sl_accepted *ret,
                          struct sl_err *err)
{
    if (a->vault->quorum_bytes > 0) {
        SL_TRY(sl_vault_quorum(a->vault, q, err));
        if (!a->in.handed_on) /* else behind the journal, which may have what had no room */
            SL_TRY(sl_invited_lockers(a->vault, q, err));
        ret->need = q->need;
        ret->trustees = q->count;
    }
    if (a->in.share.len > 0 && !(a->own && sl_quorum_number(q, a->in.to) == 0)) /* a later one's */
        SL_TRY(sl_invited_share(&a->in, &a->founding, q, &a->share, err));
    ret->number = a->share.number;
    ret->lockers = (unsigned)a->vault->locker_count;
    ret->trustee = a->in.as == SL_INVITED_TRUSTEE;
    return SL_OK;
}

static sl_rc is_here(struct accepting *a, struct looking *here, struct sl_err *err)
{
    if (a->home != NULL)
        SL_TRY(sl_home_productions(a->home, is_this, here, err));
    /* A member whom the trustees appointed has invitations as either. */
    bool either = here->role != SL_ROLE_TRUSTEE && here->role != SL_ROLE_CAPTURE &&
                  a->vault->role != SL_ROLE_TRUSTEE && a->vault->quorum_bytes > 0;
    if (here->alias[0] == '\0' || here->role == a->vault->role)
        return SL_OK;
    if (either) {
        a->vault->role = here->role;
        return SL_OK;
    }
    return sl_fail(err, SL_E_REFUSED,
                   _("you already have another role in production '%s' than this invitation gives, "
                     "and a key folder holds only one role in each production\n"
                     "  use another key folder for the other role: --home DIR"),
                   here->alias);
}

/* MAIL-4: a home that has the production may know that the inviter's key is revoked. */
static sl_rc check_mail_again(struct accepting *a, const struct sl_vault_open *o,
                              struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    char sender[SL_ALIAS_MAX + 1];

    if (a->mail_path == NULL)
        return SL_OK;
    SL_TRY(sl_mail_journal_with(o, &a->mail, sender, NULL, &j, err));
    a->mail_incomplete |= j->missing > 0;
    return SL_OK;
}

/* MAIL-8: only `mail open` can ask whether missing entries are accepted. */
static sl_rc keep_mail(struct accepting *a, struct sl_vault_open *o, struct sl_err *err)
{
    if (!a->mail_incomplete)
        return sl_mail_copy_add(o, &a->mail, 0, err);
    const sl_rc rc = a->share.number > 0 ? give_acknowledgement(a, o, err) : SL_OK;
    if (rc != SL_OK && rc != SL_E_RETRY)
        return rc;
    (void)sl_fail(err, SL_E_RETRY,
                  _("the invitation is saved, but the journal file is incomplete and was not "
                    "opened\n"
                    "  open one with `safelight mail open`; a new trustee then runs: "
                    "safelight trustee accept"));
    return sl_fail_kind(err, SL_E_RETRY, "mail-incomplete");
}

/* BACK-7. The rest of the command uses the home's keepers too, because it may save its vault. */
static sl_rc merge_keepers(struct accepting *a, struct sl_vault_open *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) here = { 0 };
    struct sl_home_at at = a->job->at;
    const enum sl_inviter_check check = a->mail_path != NULL  ? SL_INVITER_BY_MAIL
                                        : a->job->out != NULL ? SL_INVITER_UNCHECKED
                                        : a->own              ? SL_INVITER_SELF
                                                              : SL_INVITER_AT_KEEPERS;

    at.production = a->vault->alias;
    SL_TRY(sl_vault_open_with(a->sl, &at, a->me.words, &here, err));
    SL_TRY(sl_invitation_keepers_add(a->sl, &here, a->vault, a->in.by, check, err));
    if (a->found != NULL)
        SL_TRY(sl_recovered_catch_up(a->sl, &here, a->found, err));
    o->tried = here.tried;
    return sl_keepers_copy(a->sl, here.vault, a->vault, err);
}

static sl_rc take_up(struct accepting *a, struct sl_accepted *ret, struct sl_err *err)
{
    struct sl_vault_open o = { .voice = sl_vault_reporter(a->sl) };
    struct looking here = { .a = a };
    struct sl_quorum q = { 0 };

    if (a->job->out != NULL)
        SL_TRY(sl_file_must_be_new(a->sl, a->job->out, err));
    SL_TRY(open_invitation(a, ret, err));
    SL_TRY(fill_vault(a, err));
    SL_TRY(judge_quorum(a, &q, ret, err));
    SL_TRY(is_here(a, &here, err));
    ret->again = here.alias[0] != '\0';
    name_trustees(a->vault, ret);
    o.vault = a->vault;
    o.words = a->me.words; /* borrowed, for what the journal adds to the vault */
    o.low_memory = a->job->at.low_memory;
    if (a->job->confirm != NULL)
        SL_TRY(a->job->confirm(a->job->who, ret, err));
    SL_TRY(ask_journal(a, &q, ret, err));
    SL_TRY(keep_person(a, err));
    o.home = a->home;
    if (ret->again) {
        SL_TRY(take_up_again(a, here.alias, err));
        SL_TRY(check_mail_again(a, &o, err));
        SL_TRY(merge_keepers(a, &o, err));
        SL_TRY(keep_grants(a, &o, ret, err));
        SL_TRY(sl_remember_bundle(a->home, a->vault, a->in.bundle, err));
    } else {
        SL_TRY(store(a, &o, ret, err));
        if (a->found != NULL)
            SL_TRY(sl_recovered_catch_up(a->sl, &o, a->found, err));
    }
    (void)snprintf(ret->production, sizeof ret->production, "%s", a->vault->alias);
    if (a->mail_path != NULL)
        SL_TRY(keep_mail(a, &o, err));
    return a->share.number > 0 ? give_acknowledgement(a, &o, err)
                               : claim_if_ordered(a, &o, ret, err);
}

static sl_rc copy_person(const struct sl_person_here *from, struct sl_person_here *to,
                         struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;

    SL_TRY(sl_age_identity_secret(from->person, &key, err));
    SL_TRY(sl_age_identity_from(sl_secret_expose(key), &to->person, err));
    return from->words == NULL ? SL_OK
                               : sl_secret_copy(sl_secret_expose(from->words), &to->words, err);
}

static sl_rc take_own(struct accepting *a, const struct sl_person_here *me, struct sl_accepted *ret,
                      struct sl_err *err)
{
    SL_TRY(sl_people_home(a->sl, &a->job->at, false, &a->home, err));
    SL_TRY(copy_person(me, &a->me, err));
    SL_TRY(sl_secret_copy(sl_secret_expose(a->found->plain), &a->plain, err));
    return take_up(a, ret, err);
}

sl_rc sl_accept_own(struct sl *sl, const struct sl_accept *job, const struct sl_person_here *me,
                    const struct sl_found_back *found, struct sl_accepted *ret, struct sl_err *err)
{
    struct accepting *a = calloc(1, sizeof *a);

    *ret = (struct sl_accepted){ 0 };
    SL_TRY(sl_have(a, err));
    a->sl = sl;
    a->job = job;
    a->found = found;
    sl_rc rc = take_own(a, me, ret, err);
    accepting_free(a);
    return rc;
}

/* The invitation was accepted before; somebody had not dealt yet. */
static sl_rc accept_again(struct sl *sl, const struct sl_accept *job, struct sl_accepted *ret,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };

    if (!job->trustee || job->out != NULL)
        return sl_fail(err, SL_E_USAGE, _("name the invitation file to accept"));
    sl_rc rc = sl_vault_open_as(sl, &job->at, SL_ROLE_TRUSTEE, &open, err);
    if (rc == SL_E_MISSING && job->at.production == NULL) /* nothing was accepted here before */
        return sl_fail(err, SL_E_USAGE, _("name the invitation file to accept"));
    SL_TRY(rc);
    rc = claim(sl, &open, ret, err);
    if (rc == SL_OK || rc == SL_E_RETRY)
        (void)snprintf(ret->production, sizeof ret->production, "%s", open.vault->alias);
    ret->lockers = (unsigned)open.vault->locker_count;
    ret->trustee = ret->again = true;
    return rc;
}

sl_rc sl_accept_invitation(struct sl *sl, const struct sl_accept *job, struct sl_accepted *ret,
                           struct sl_err *err)
{
    return sl_accept_by_mail(sl, job, NULL, ret, err);
}

sl_rc sl_accept_by_mail(struct sl *sl, const struct sl_accept *job, const char *mail,
                        struct sl_accepted *ret, struct sl_err *err)
{
    *ret = (struct sl_accepted){ 0 };
    if (mail != NULL && job->invitation == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("name the invitation file to accept; if you have accepted it already, "
                         "open the journal file with: safelight mail open"));
    struct accepting *a = calloc(1, sizeof *a);
    SL_TRY(sl_have(a, err));
    a->sl = sl;
    a->job = job;
    a->mail_path = mail;
    sl_rc rc = job->invitation != NULL ? take_up(a, ret, err) : accept_again(sl, job, ret, err);
    accepting_free(a);
    return rc;
}
