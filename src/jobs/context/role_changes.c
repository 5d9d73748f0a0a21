/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Updates a home after the trustees pass a motion: makes it the administrator's home, saves the new
 * trustees, and wipes an obsolete share and personal key (DEAL-8).
 */
#include "context/role_changes.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/entry_writer.h"
#include "context/quorum.h"
#include "format/field_writer.h"
#include "home/keys.h"
#include "home/signers_files.h"
#include "journal/motions.h"
#include "journal/roles.h"
#include "signing/signers.h"

static void become_maker(struct sl *sl, struct sl_vault_open *o)
{
    struct sl_err why = { 0 };

    o->vault->role = SL_ROLE_MAKER;
    if (sl_home_save(o->home, o->vault, o->words, &why) != SL_OK) {
        sl_tell(sl, SL_SAY_WARNING,
                _("cannot save your new role as administrator in this key folder yet: %s"),
                why.text);
        return;
    }
    sl_tell(sl, SL_SAY_INFO,
            _("the trustees have made you the administrator of '%s'\n"
              "  decide which of the previous administrator's changes to keep: safelight motion "
              "settle"),
            o->vault->alias);
}

/* ---- other trustees ---- */

static void note_heirs(struct sl *sl, struct sl_vault_open *o, const struct sl_journal_quorum *q)
{
    struct sl_vault_heirs *h = &o->vault->heirs;
    struct sl_buf block = sl_buf_fixed(h->quorum, sizeof h->quorum);
    struct sl_err why = { 0 };

    if (sl_quorum_write(&q->is, &block, &why) != SL_OK)
        return;
    h->quorum_bytes = block.len;
    h->count = q->is.count;
    for (size_t i = 0; i < h->count; i++) {
        memcpy(h->trustees[i].alias, q->aliases[i], sizeof h->trustees[i].alias);
        h->trustees[i].recipient = q->by->is.trustees[i].card.recipient;
    }
    if (sl_home_save(o->home, o->vault, o->words, &why) != SL_OK)
        sl_tell(sl, SL_SAY_WARNING, _("cannot save the new trustees in this key folder yet: %s"),
                why.text);
    else
        sl_tell(sl, SL_SAY_INFO,
                _("'%s' has new trustees: any %u of the %u can unlock its lockers"),
                o->vault->alias, q->is.need, q->is.count);
}

/* Keepers may hide what this home has seen: nothing leads back. */
static void take_heirs(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j)
{
    const struct sl_journal_quorum *q = sl_journal_trustees(j);
    struct sl_quorum known;

    if (q != NULL && q->by != NULL && sl_vault_quorum(o->vault, &known, NULL) == SL_OK &&
        q->is.epoch > known.epoch)
        note_heirs(sl, o, q);
}

/* Whether quorums of that epoch were in force, and none of them is any more. */
static bool is_past(const struct sl_orders *all, uint32_t epoch)
{
    bool past = false;

    for (size_t i = 0; i < all->quorum_count; i++) {
        if (all->quorums[i].is.epoch != epoch)
            continue;
        if ((all->now.quorums >> i & 1) != 0)
            return false;
        past |= (all->now.quorums_ever >> i & 1) != 0;
    }
    return past;
}

/* The place in the chain of the quorum that a share is of; quorum_count: it has none. */
static size_t quorum_of(const struct sl_orders *all, const struct sl_share *share)
{
    size_t i = 0;

    while (i < all->quorum_count && sl_share_check(&all->quorums[i].is, share, NULL) != SL_OK)
        i++;
    return i;
}

/* DEAL-8: of an older quorum; or dealt for an order that others have overtaken, to whose block
 * nobody handed over. */
static bool is_over(const struct sl_journal *j, const struct sl_share *share)
{
    const struct sl_orders *all = sl_journal_orders(j);
    const size_t quorum = quorum_of(all, share);
    bool begun = false;

    if (quorum < all->quorum_count)
        return (all->now.quorums >> quorum & 1) == 0;
    return share->epoch > 0 && is_past(all, share->epoch - 1) &&
           sl_handover_begun(j, share, &begun, NULL) == SL_OK && !begun;
}

struct copying {
    struct sl *sl;
    struct sl_vault_open *open;
    const struct sl_journal *journal;
    struct sl_scribe *scribe; /* once there is something to copy */
};

static sl_rc copy_one(void *who, uint32_t kind, struct sl_view body, struct sl_err *err)
{
    struct copying *c = who;

    if (c->scribe == NULL)
        SL_TRY(sl_scribe_open(c->sl, c->open->home, c->open->vault, c->journal, false, &c->scribe,
                              err));
    return sl_scribe_say(c->scribe, &(struct sl_saying){ .kind = kind, .care = body }, err);
}

/* AUTH-7: the author of an entry can store it where only some readers find it. Without the share
 * this trustee cannot make up for an approval that goes missing, so it stores them all again. */
static sl_rc copy_decisions(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                            const struct sl_share *share, struct sl_err *err)
{
    const size_t quorum = quorum_of(sl_journal_orders(j), share);
    struct copying c = { sl, o, j, NULL };
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    if (quorum == sl_journal_orders(j)->quorum_count)
        return SL_OK;
    sl_sign_key_public(&o->vault->sign, mine);
    sl_rc rc = sl_decisions_each(j, quorum, mine, copy_one, &c, err);
    SL_AUTO_FREE(scribe) *scribe = c.scribe;
    if (rc != SL_OK || scribe == NULL)
        return rc;
    SL_TRY(sl_scribe_close(scribe, err));
    return sl_scribe_send(scribe, err); /* what no keeper takes waits in the spool */
}

static bool most_answer(const struct sl_journal *j)
{
    size_t answer = 0;

    for (size_t i = 0; i < j->keeper_count; i++)
        answer += j->keepers[i].away ? 0 : 1;
    return answer * 2 > j->keeper_count;
}

/* Whether there is a share here no more, or never was one. */
static bool wipe_share(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j)
{
    SL_AUTO_FREE(secret) *bytes = NULL;
    SL_AUTO_CLEAR(share) share = { 0 };
    struct sl_err why = { 0 };

    sl_rc rc = sl_home_share_load(o->home, o->vault, o->words, &bytes, NULL);
    if (rc != SL_OK)
        return rc == SL_E_MISSING;
    if (sl_share_read(sl_secret_expose(bytes), &share, NULL) != SL_OK || !is_over(j, &share))
        return false;
    if (copy_decisions(sl, o, j, &share, &why) != SL_OK ||
        sl_home_share_wipe(o->home, o->vault, &why) != SL_OK) {
        sl_tell(sl, SL_SAY_WARNING,
                _("the trustees were replaced, but your old share could not be erased: %s"),
                why.text);
        return false;
    }
    sl_tell(sl, SL_SAY_WARNING,
            _("the trustees were replaced, and your share was erased here. It still exists in "
              "copies of this key folder and of every invitation that contained it. Any %u such "
              "shares can unlock everything, for ever\n"
              "  delete these copies; and if a film is already released, protect it from a forced "
              "withdrawal now: safelight release object DIR"),
            share.need);
    return true;
}

static sl_rc count_one(void *who, const char *alias, struct sl_err *err)
{
    (void)alias;
    (void)err;
    *(unsigned *)who += 1;
    return SL_OK;
}

/* DEAL-8: the key that signs texts stays, for it objects, and hands the makers' voice on. What else
 * this home notes is for a person who is drawn for it, and was dealt nothing. */
static sl_rc draw_person(struct sl_vault_open *o, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *other = NULL;
    struct sl_vault *v = o->vault;
    struct sl_quorum now;

    SL_TRY(sl_vault_quorum(v, &now, err));
    SL_TRY(sl_age_identity_new(&other, err));
    SL_TRY(sl_kept_voices_share(o->home, v, other, now.epoch, err));
    SL_TRY(sl_voice_key(v->person, (struct sl_view){ v->production, sizeof v->production },
                        &v->voice, err));
    sl_age_identity_free(v->person);
    v->person = SL_TAKE(other);
    return sl_home_save(o->home, v, o->words, err);
}

/* What was dealt to a card lies at the keepers for ever: without its identity nobody opens it. The
 * identity of a founding's trustee got no such thing, and is that person everywhere. */
static void wipe_card(struct sl *sl, struct sl_vault_open *o)
{
    struct sl_err why = { 0 };
    unsigned films = 0;

    /* The vault last: while it knows that person, a run that died here begins anew. */
    sl_rc rc = sl_home_productions(o->home, count_one, &films, &why);
    if (rc == SL_OK && films == 1)
        rc = sl_home_person_wipe(o->home, &why);
    if (rc == SL_OK)
        rc = draw_person(o, &why);
    if (rc != SL_OK)
        sl_tell(sl, SL_SAY_WARNING,
                _("the private key of your contact file could not be erased, so anyone who takes "
                  "this key folder may recover your old share: %s"),
                why.text);
    else if (films > 1)
        sl_tell(
            sl, SL_SAY_WARNING,
            _("the private key of your contact file was not erased, because other productions in "
              "this key folder need it: anyone who takes that key can recover your old share\n"
              "  create a new key folder for these productions, and delete this one"));
}

/* Whether an order that is past drew that key for a card. */
static bool was_ordered(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    struct sl_named_trustee t;

    return sl_journal_named_trustee(j, key, &t) && is_past(sl_journal_orders(j), t.epoch - 1);
}

/* DEAL-8: never before most keepers have been heard. */
static void wipe(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    if (o->vault->role != SL_ROLE_TRUSTEE || o->vault->heirs.quorum_bytes == 0 ||
        sl_vault_trustee(o->vault) > 0 || o->vault->voice.bytes != NULL || !most_answer(j))
        return;
    sl_sign_key_public(&o->vault->sign, mine);
    if (wipe_share(sl, o, j) && was_ordered(j, mine))
        wipe_card(sl, o);
}

void sl_office_take(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j)
{
    char alias[SL_ALIAS_MAX + 1];
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    if (o->vault->person == NULL || o->kit)
        return;
    take_heirs(sl, o, j);
    wipe(sl, o, j);
    sl_sign_key_public(&o->vault->sign, mine);
    bool maker = sl_journal_role_of(j, mine, alias) == SL_ROLE_MAKER;
    if (maker && sl_journal_revoked(j, mine))
        sl_tell(sl, SL_SAY_WARNING,
                _("the trustees have appointed a new administrator, who revoked your key: changes "
                  "to people and keepers from this key folder have no effect"));
    else if (maker && o->vault->role == SL_ROLE_MEMBER)
        become_maker(sl, o);
}
