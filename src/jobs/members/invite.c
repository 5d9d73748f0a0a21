/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes invitations and grants: builds and encrypts the invitation file, and records the new
 * member and their lockers in the journal.
 */
#include "members/invite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/chosen_paths.h"
#include "context/entry_writer.h"
#include "context/follow_keepers.h"
#include "context/later_lockers.h"
#include "context/quorum.h"
#include "context/recipients.h"
#include "crypto/verification_code.h"
#include "format/contact.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "home/keys.h"
#include "journal/bundle.h"
#include "journal/duplicate_names.h"
#include "journal/roles.h"
#include "members/recovery_record.h"
#include "members/trusted_entries.h"
#include "quorum/quorum.h"

/* ---- one invitation ---- */

struct secrets { /* texts of identities and words for keepers, as an invitation points to them */
    struct sl_secret *care, *lockers[SL_LOCKERS_MAX], *access[SL_KEEPERS_MAX];
};

static void secrets_clear(struct secrets *s)
{
    sl_secret_free(s->care);
    for (size_t i = 0; i < SL_LOCKERS_MAX; i++)
        sl_secret_free(s->lockers[i]);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_secret_free(s->access[i]);
}

static struct sl_view bare(const struct sl_secret *text)
{
    return (struct sl_view){ sl_secret_expose(text).at, SL_AGE_IDENTITY_TEXT - 1 };
}

static sl_rc fill_invitation(const struct sl_inviting *in, struct secrets *texts,
                             struct sl_invitation *i, struct sl_err *err)
{
    const struct sl_vault *v = in->vault;

    i->as = in->as != 0 ? in->as : in->share != NULL ? SL_INVITED_TRUSTEE : SL_INVITED_MEMBER;
    i->handed_on = in->handed_on;
    memcpy(i->to, in->to->card.sign, sizeof i->to);
    i->founding = in->founding;
    i->bundle = in->bundle;
    SL_TRY(sl_age_identity_text(v->care_identity, &texts->care, err));
    i->care_identity = bare(texts->care);
    if (in->share != NULL)
        i->share = sl_secret_expose(in->share);
    i->test_locker = sl_buf_view(&v->test_locker);
    i->test_request = sl_buf_view(&v->test_request);
    for (size_t n = 0; n < v->locker_count && v->quorum_bytes > 0 && !in->short_of_room; n++)
        if (!v->later[n].is) /* LOCKER-8: only the journal has these, and their grants */
            i->sealed[i->sealed_count++] = sl_buf_view(&v->sealed[n]);
    for (size_t n = 0; n < in->grant_count; n++) {
        const struct sl_locker_info *l = &v->lockers[in->grants[n]];
        if (v->later[in->grants[n]].is)
            continue;
        struct sl_invited_grant *g = &i->grants[i->grant_count++];
        SL_TRY(sl_age_identity_text(v->locker_identities[in->grants[n]], &texts->lockers[n], err));
        *g = (struct sl_invited_grant){ l->id, l->epoch, bare(texts->lockers[n]) };
    }

    /* Every keeper, those that were added since the founding too, with the words of a reader; one's
     * own are those of this home. */
    for (size_t n = 0; n < v->keeper_count; n++) {
        struct sl_invited_keeper *k = &i->keepers[i->keeper_count++];
        k->info = in->keepers != NULL ? in->keepers[n] : v->keepers[n];
        if (in->own && v->access[n] != NULL)
            SL_TRY(sl_secret_copy(sl_secret_expose(v->access[n]), &texts->access[n], err));
        else
            SL_TRY(sl_access_for_reader(v->access[n], &texts->access[n], err));
        if (texts->access[n] != NULL)
            k->access = sl_secret_expose(texts->access[n]);
    }
    return SL_OK;
}

sl_rc sl_invitation_plain(const struct sl_inviting *in, struct sl_buf *plain, struct sl_err *err)
{
    struct sl_invitation *i = calloc(1, sizeof *i);
    struct secrets texts = { 0 };

    SL_TRY(sl_have(i, err));
    sl_rc rc = fill_invitation(in, &texts, i, err);
    if (rc == SL_OK)
        rc = sl_invitation_write(i, &in->vault->sign, plain, err);
    secrets_clear(&texts);
    free(i);
    return rc;
}

static sl_rc write_out(struct sl *sl, const struct sl_inviting *in, char words[SL_WORDS_TEXT],
                       struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;
    SL_AUTO_CLEAR(buf) file = { 0 };

    SL_TRY(sl_secret_blank(SL_INVITATION_MAX, &room, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(room), SL_INVITATION_MAX);
    SL_TRY(sl_invitation_plain(in, &plain, err));
    sl_words_of("invitation", sl_buf_view(&plain), words);
    SL_TRY(sl_file_sealed(sl_buf_view(&plain), &in->to->card.recipient, &file, err));
    SL_TRY(sl_begun_paper(in->begun, sl_buf_view(&file), words, in->to->card.sign, err));
    return sl_file_write(sl, in->out, sl_buf_view(&file), err);
}

sl_rc sl_invitation_make(struct sl *sl, const struct sl_inviting *in, char words[SL_WORDS_TEXT],
                         struct sl_err *err)
{
    sl_rc rc = write_out(sl, in, words, err);

    return rc == SL_OK ? SL_OK
                       : sl_note(err, rc, _("writing the invitation for '%s'"), in->to->alias);
}

/* ---- entries ---- */

sl_rc sl_invited_say_grant(struct sl_scribe *b, const struct sl_vault *v, int locker,
                           const struct sl_card_file *to, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(secret) *room = NULL;
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096);
    const struct sl_locker_info *l = &v->lockers[locker];
    struct sl_grant_care about = { .locker = l->id, .epoch = l->epoch };
    struct sl_grant_body grant = { .locker = l->id, .epoch = l->epoch };
    struct sl_saying says = { .kind = SL_ENTRY_GRANT, .to = &to->card.recipient, .to_count = 1 };

    memcpy(about.to, to->card.sign, sizeof about.to);
    SL_TRY(sl_grant_care_write(&about, &care, err));
    SL_TRY(sl_age_identity_text(v->locker_identities[locker], &text, err));
    grant.identity = bare(text);
    SL_TRY(sl_secret_blank(4096, &room, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(room), 4096);
    SL_TRY(sl_grant_body_write(&grant, &body, err));
    says.body = sl_buf_view(&body);
    says.care = sl_buf_view(&care);
    return sl_scribe_say(b, &says, err);
}

/* ---- invite ---- */

static bool is_own_key(const struct sl_vault *v, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&v->sign, mine);
    return sl_same(key, mine, sizeof mine);
}

/* sl_journal_alias_taken() knows only those whom the founding or an administrator named. */
static sl_rc is_taken(const struct sl_journal *j, const char *alias, bool *ret, struct sl_err *err)
{
    char looks[SL_ALIAS_MAX + 1];
    struct sl_namesake *all = NULL;
    size_t count = 0;

    SL_TRY(sl_journal_everybody(j, &all, &count, err));
    sl_journal_looks(alias, SL_ROLE_MEMBER, looks);
    *ret = sl_journal_alias_taken(j, alias, SL_ROLE_MEMBER);
    for (size_t i = 0; i < count; i++)
        *ret |= strcmp(all[i].looks, looks) == 0;
    free(all);
    return SL_OK;
}

/* A key keeps the name that it was given first; a name stands for one key. */
static sl_rc check_alias(const struct sl_journal *j, const struct sl_vault *v,
                         const struct sl_card_file *c, bool *known, struct sl_err *err)
{
    char have[SL_ALIAS_MAX + 1];
    size_t count = 0;
    const struct sl_trustee_info *trustees = sl_vault_trustees(v, &count);

    for (size_t i = 0; i < count; i++)
        if (strcmp(trustees[i].alias, c->alias) == 0)
            return sl_fail(err, SL_E_REFUSED, _("'%s' is already the name of a trustee"), c->alias);
    if (is_own_key(v, c->card.sign))
        return sl_fail(err, SL_E_REFUSED,
                       _("this is the administrator's own contact file\n"
                         "  give the contact file of the person whom you want to invite"));
    enum sl_role role = sl_journal_role_of(j, c->card.sign, have);
    *known = role == SL_ROLE_MEMBER;
    if (role == SL_ROLE_TRUSTEE)
        return sl_fail(err, SL_E_REFUSED,
                       _("this contact file has the key of trustee '%s', and a trustee's key "
                         "cannot read footage\n"
                         "  ask for a contact file from another key folder"),
                       have);
    if (*known && sl_journal_revoked(j, c->card.sign))
        return sl_fail(err, SL_E_REFUSED,
                       _("the key in this contact file was revoked\n"
                         "  ask the person for a new contact file, made with a new key"));
    if (*known && strcmp(have, c->alias) != 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("the key in this contact file is already invited, as '%s'\n"
                         "  a key can have only one name; invite it again with: %s=%s"),
                       have, have, sl_show(c->path).text);
    bool taken = false;
    SL_TRY(is_taken(j, c->alias, &taken, err));
    if (!*known && taken)
        return sl_fail(err, SL_E_REFUSED,
                       _("somebody else is called '%s', or has a very similar name\n"
                         "  choose another name: ALIAS=%s"),
                       c->alias, sl_show(c->path).text);
    return SL_OK;
}

static sl_rc find_grants(const struct sl_journal *j, const struct sl_invite *job, int *places,
                         struct sl_err *err)
{
    const struct sl_vault *v = j->vault;

    for (size_t i = 0; i < job->grant_count; i++) {
        if (job->grants[i] != NULL)
            SL_TRY(sl_later_refuse_locked(v, j, job->grants[i], err));
        SL_TRY(sl_vault_find_locker(v, job->grants[i], &places[i], err));
        if (v->locker_identities[places[i]] == NULL)
            return sl_fail(err, SL_E_REFUSED,
                           _("locker '%s' is locked on this machine, so it cannot be granted\n"
                             "  ask the trustees first: safelight unlock %s --reason ..."),
                           job->grants[i], sl_typed(job->grants[i]).text);
        for (size_t k = 0; k < i; k++)
            if (places[k] == places[i])
                return sl_fail(err, SL_E_USAGE, _("locker '%s' is named twice"), job->grants[i]);
    }
    return SL_OK;
}

sl_rc sl_invited_founding(struct sl_journal *j, struct sl_buf *plain, struct sl_view *ret,
                          struct sl_err *err)
{
    const struct sl_journal_entry *e = sl_believed(j, SL_ENTRY_FOUNDING, NULL);
    struct sl_slip slip;
    struct sl_entry_record record;
    struct sl_session session;

    if (e == NULL)
        return sl_fail(
            err, SL_E_MISSING,
            _("no keeper returned the journal's first entry, which describes the production"));
    sl_rc rc = sl_journal_whole(j, e, plain, &slip, &record, &session, err);
    sl_wipe(&session, sizeof session);
    SL_TRY(rc);
    *ret = slip.care_body;
    return SL_OK;
}

/* Nothing is sent yet. */
static sl_rc say_grants(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                        const struct sl_card_file *card, bool known, const int *grants,
                        size_t count, struct sl_scribe **ret, struct sl_err *err)
{
    SL_AUTO_FREE(scribe) *b = NULL;

    SL_TRY(sl_scribe_open(sl, o->home, o->vault, j, false, &b, err));
    if (!known)
        SL_TRY(sl_scribe_say_author(b, card->card.sign, SL_ROLE_MEMBER, card->alias, err));
    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_invited_say_grant(b, o->vault, grants[i], card, err));
    SL_TRY(sl_scribe_close(b, err));
    *ret = SL_TAKE(b);
    return SL_OK;
}

struct inviting { /* one person, later than the founding */
    struct sl *sl;
    const struct sl_invite *job;
    struct sl_invited *ret;
    struct sl_vault_open open;
    struct sl_journal *journal;
    struct sl_begun begun;
    struct sl_card_file card;
    int grants[SL_LOCKERS_MAX];
    bool known;              /* as a member */
    enum sl_invited_as back; /* they take part already, and get what all have: as what; or 0 */
};

static void inviting_clear(struct inviting *i)
{
    sl_begun_clear(&i->begun);
    sl_journal_free(i->journal);
    sl_vault_open_clear(&i->open);
}
#define AUTO_INVITING __attribute__((cleanup(inviting_clear))) struct inviting

/* Whether the journal has all that this command says. */
static bool is_said(const struct inviting *i)
{
    bool said = i->known;

    for (size_t n = 0; n < i->job->grant_count; n++)
        said = said && sl_believed_grant(i->journal, i->grants[n], i->card.card.sign);
    return said;
}

/* An invitation has its name once its entries are said: they went out with the journal, above. */
static sl_rc go_on(struct inviting *i, struct sl_err *err)
{
    for (size_t n = 0; n < i->job->grant_count; n++)
        SL_TRY(sl_vault_find_locker(i->open.vault, i->job->grants[n], &i->grants[n], err));
    return is_said(i) ? sl_begun_end(&i->begun, err) : sl_scribe_waits("", err);
}

/* The keepers that a member offloads to may never have heard of that member. `b` may be NULL. */
static sl_rc make_with_bundle(struct inviting *i, struct sl_inviting in, const struct sl_scribe *b,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(SL_BUNDLE_CONTENT_MAX);
    const struct sl_bundle_in from = { .home = i->open.home,
                                       .vault = i->open.vault,
                                       .voice = &i->open.voice,
                                       .unsent = b != NULL ? sl_scribe_written(b) : NULL };

    if (in.as != SL_INVITED_TRUSTEE)
        SL_TRY(sl_bundle_content(&from, i->card.card.sign, &content, err));
    in.bundle = sl_buf_view(&content);
    struct sl_keeper_info *keepers = malloc(sizeof in.vault->keepers);
    SL_TRY(sl_have(keepers, err));
    memcpy(keepers, in.vault->keepers, sizeof in.vault->keepers);
    sl_chosen_paths_replace(i->sl, &i->open, i->journal, keepers, in.vault->keeper_count);
    in.keepers = keepers;
    const sl_rc rc = sl_invitation_make(i->sl, &in, i->ret->words, err);
    free(keepers);
    return rc;
}

static sl_rc invite(struct inviting *i, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_SLIP_BYTES);
    SL_AUTO_FREE(scribe) *b = NULL;
    struct sl_inviting in = { .begun = &i->begun,
                              .vault = i->open.vault,
                              .to = &i->card,
                              .grants = i->grants,
                              .grant_count = i->job->grant_count,
                              .out = i->ret->out };

    /* PEOPLE-17: version 1 is signed by the founder. For an administrator whom the trustees
     * appointed, only the journal can vouch. */
    in.handed_on = !is_own_key(in.vault, in.vault->maker);
    SL_TRY(find_grants(i->journal, i->job, i->grants, err));
    SL_TRY(sl_invited_founding(i->journal, &plain, &in.founding, err));
    SL_TRY(sl_begun_start(&i->begun, (struct sl_view){ 0 }, err));
    if (!i->begun.again || !is_said(i))
        SL_TRY(say_grants(i->sl, &i->open, i->journal, &i->card, i->known, i->grants,
                          in.grant_count, &b, err));
    SL_TRY(make_with_bundle(i, in, b, err));
    if (b != NULL) {
        SL_TRY(sl_scribe_send(b, err));
        SL_TRY(sl_scribe_arrived(b, err));
    }
    return sl_begun_end(&i->begun, err);
}

/* ---- back to a film that one is a person of ---- */

/* BACK-1: a key that the journal names as a person's, and nobody took back. The maker invites
 * members as ever, so that every version reads it. */
static sl_rc find_back(struct inviting *i, struct sl_err *err)
{
    const struct sl_vault *v = i->open.vault;
    char have[SL_ALIAS_MAX + 1];
    enum sl_role role = sl_journal_role_of(i->journal, i->card.card.sign, have);
    bool maker = v->role == SL_ROLE_MAKER, person = role != 0 && role != SL_ROLE_CAPTURE;
    bool other_maker = role == SL_ROLE_MAKER && !is_own_key(v, i->card.card.sign);

    if (maker && !other_maker && (role != SL_ROLE_TRUSTEE || i->job->grant_count > 0))
        return SL_OK;
    if (!person) { /* nobody but the maker lets somebody in */
        sl_rc rc = sl_vault_is_maker(v, err);
        return sl_note(err, rc, _("inviting somebody who is not yet part of this production"));
    }
    if (i->job->grant_count > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is already part of this production, so this invitation only "
                         "restores their membership and cannot grant lockers\n"
                         "  grant a locker separately: safelight locker grant"),
                       have);
    if (sl_vault_is_revoked(v, i->journal))
        return sl_fail(err, SL_E_REFUSED,
                       _("the administrator revoked the key of this key folder, so nothing that it "
                         "writes is trusted"));
    if (sl_journal_revoked(i->journal, i->card.card.sign))
        return sl_fail(err, SL_E_REFUSED,
                       _("the administrator revoked the key in this contact file: '%s' needs a new "
                         "key, made on a clean machine (safelight person new), and an invitation "
                         "from the administrator"),
                       have);
    i->back = sl_invited_as(role);
    (void)snprintf(i->card.alias, sizeof i->card.alias, "%s", have);
    return SL_OK;
}

/* What all have: the keepers, and the key that reads the journal. */
static sl_rc hand_on(struct inviting *i, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_inviting in = { .begun = &i->begun,
                              .vault = i->open.vault,
                              .to = &i->card,
                              .out = i->ret->out,
                              .as = i->back,
                              .handed_on = true };

    SL_TRY(sl_invited_founding(i->journal, &plain, &in.founding, err));
    SL_TRY(sl_begun_start(&i->begun, (struct sl_view){ 0 }, err));
    SL_TRY(make_with_bundle(i, in, NULL, err));
    return sl_begun_end(&i->begun, err);
}

/* To oneself: all that this home has. */
static sl_rc invite_me(struct inviting *i, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_SLIP_BYTES);
    SL_AUTO_FREE(secret) *share = NULL;
    struct sl_own_invitation own;
    struct sl_view founding = { 0 };

    SL_TRY(sl_invited_founding(i->journal, &plain, &founding, err));
    SL_TRY(sl_own_invitation(&i->open, founding, &own, err));
    if (i->open.vault->role == SL_ROLE_TRUSTEE)
        SL_TRY(sl_home_share_load(i->open.home, i->open.vault, i->open.words, &share, err));
    own.in.share = share;
    own.in.begun = &i->begun;
    own.in.out = i->ret->out;
    i->card = own.me;
    SL_TRY(sl_begun_start(&i->begun, (struct sl_view){ 0 }, err));
    SL_TRY(sl_invitation_make(i->sl, &own.in, i->ret->words, err));
    return sl_begun_end(&i->begun, err);
}

static void tell_words(struct inviting *i)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&i->open.vault->sign, mine);
    sl_words_of("key", (struct sl_view){ mine, sizeof mine }, i->ret->maker_words);
    (void)snprintf(i->ret->alias, sizeof i->ret->alias, "%s", i->card.alias);
    memcpy(i->ret->card_words, i->card.words, sizeof i->ret->card_words);
    i->ret->handed_on = i->back != 0;
}

sl_rc sl_invite_person(struct sl *sl, const struct sl_invite *job, struct sl_invited *ret,
                       struct sl_err *err)
{
    AUTO_INVITING i = { .sl = sl, .job = job, .ret = ret, .begun = { .sl = sl } };
    SL_AUTO_CLEAR(production_state) state = { 0 };
    struct sl_begun *b = &i.begun;
    bool written = false;

    *ret = (struct sl_invited){ 0 };
    if ((job->card == NULL) != job->me || job->grant_count > SL_LOCKERS_MAX)
        return sl_fail(
            err, SL_E_USAGE,
            _("to invite a person, give one contact file, and at most %u lockers to grant"),
            SL_LOCKERS_MAX);
    if (job->me && (job->out == NULL || job->grant_count > 0))
        return sl_fail(err, SL_E_USAGE,
                       _("an invitation to yourself (--me) needs --out FILE and takes no lockers: "
                         "it always includes the lockers of this key folder"));
    if (!job->me)
        SL_TRY(sl_card_file_read(sl, job->card, &i.card, err));
    if (job->out != NULL)
        (void)snprintf(ret->out, sizeof ret->out, "%s", job->out);
    else
        SL_TRY(sl_card_file_beside(sl, &i.card, NULL, ".invite", ret->out, sizeof ret->out, err));
    SL_TRY(sl_begun_place(b, ret->out, err));
    SL_TRY(sl_vault_open_as(sl, &job->at, 0, &i.open, err));

    /* Did this begin before? Every invitation to this person under this name with these lockers is
     * one command. */
    b->home = i.open.home;
    b->vault = i.open.vault;
    sl_begun_says_text(b, "invite");
    sl_begun_says(b, (struct sl_view){ i.card.card.sign, sizeof i.card.card.sign });
    sl_begun_says_text(b, i.card.alias);
    for (size_t n = 0; n < job->grant_count; n++)
        sl_begun_says_text(b, job->grants[n]);
    SL_TRY(sl_begun_look(b, err));
    SL_TRY(sl_begun_found(b, ret->out, &written, ret->words, err));

    /* Who is invited, as both sides compare it. */
    SL_TRY(sl_production_read(sl, &i.open, SL_READ_KEEPERS, &state, err));
    i.journal = SL_TAKE(state.journal);
    SL_TRY(sl_keepers_must_be_complete(&i.open, err));
    if (job->me) {
        sl_rc rc = written ? sl_begun_end(b, err) : invite_me(&i, err);
        tell_words(&i);
        return rc;
    }
    SL_TRY(find_back(&i, err));
    if (i.back == 0)
        SL_TRY(check_alias(i.journal, i.open.vault, &i.card, &i.known, err));
    SL_TRY(sl_recipient_check(sl, &state, i.card.card.sign, err));
    tell_words(&i);
    if (i.back != 0)
        return written ? sl_begun_end(b, err) : hand_on(&i, err);
    return written ? go_on(&i, err) : invite(&i, err);
}

/* ---- grant ---- */

sl_rc sl_grant_locker(struct sl *sl, const struct sl_grant *job, struct sl_granted *ret,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_CLEAR(production_state) state = { 0 };
    SL_AUTO_FREE(scribe) *b = NULL;
    struct sl_invite lockers = { .grants = &job->locker, .grant_count = 1 };
    struct sl_card_file card;
    char have[SL_ALIAS_MAX + 1];
    int locker = -1;

    *ret = (struct sl_granted){ 0 };
    SL_TRY(sl_card_file_read(sl, job->card, &card, err));
    SL_TRY(sl_vault_open_as(sl, &job->at, 0, &open, err));
    if (open.vault->role == SL_ROLE_TRUSTEE)
        return sl_fail(err, SL_E_REFUSED,
                       _("a trustee cannot grant lockers, only approve or refuse requests"));
    SL_TRY(sl_production_read(sl, &open, SL_READ_KEEPERS, &state, err));
    struct sl_journal *j = state.journal;
    SL_TRY(find_grants(j, &lockers, &locker, err));
    enum sl_role role = sl_journal_role_of(j, card.card.sign, have);
    if (role != SL_ROLE_MEMBER && role != SL_ROLE_MAKER)
        return sl_fail(err, SL_E_REFUSED,
                       _("the key in this contact file has not been invited\n"
                         "  the administrator can invite it: safelight invite %s --grant %s"),
                       sl_typed(sl_show(card.path).text).text, sl_typed(job->locker).text);
    SL_TRY(sl_recipient_check(sl, &state, card.card.sign, err));
    (void)snprintf(card.alias, sizeof card.alias, "%s", have);
    (void)snprintf(ret->alias, sizeof ret->alias, "%s", have);
    memcpy(ret->words, card.words, sizeof ret->words);
    SL_TRY(say_grants(sl, &open, j, &card, true, &locker, 1, &b, err));
    SL_TRY(sl_scribe_send(b, err));
    return sl_scribe_arrived(b, err);
}
