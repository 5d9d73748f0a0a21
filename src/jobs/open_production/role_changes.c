/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Updates a home after the trustees pass a motion: makes it the administrator's home, saves the new
 * trustees, and wipes an obsolete share and personal key (DEAL-8).
 */
#include "open_production/role_changes.h"

#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "entry_writing/entry_writer.h"
#include "format/field_writer.h"
#include "home/keys.h"
#include "home/signers_files.h"
#include "journal/motions.h"
#include "journal/roles.h"
#include "lockers/quorum.h"
#include "production/news_advice.h"
#include "signing/signers.h"

static void save_own_role_as_admin(struct sl *sl, struct sl_production *prod)
{
    struct sl_err cause = { 0 };

    prod->vault->role = SL_ROLE_ADMIN;
    if (sl_home_overwrite_vault(prod->home, prod->vault, prod->passphrase, &cause) != SL_OK) {
        sl_warn(sl, SL_TAG("key-not-updated", .cause = &cause),
                _("cannot save your new role as administrator in this key folder yet: %s"),
                cause.text);
        return;
    }
    sl_log(sl, prod->asks_questions ? SL_LEVEL_DETAIL : SL_LEVEL_INFO,
           _("the trustees have made you the administrator of '%s'\n"
             "  to take office, and block the previous key: safelight motion settle"),
           prod->vault->alias);
}

/* ---- Saving new trustees, and wiping a former trustee's secrets ---- */

static void save_new_trustees(struct sl *sl, struct sl_production *prod,
                              const struct sl_journal_quorum *q)
{
    struct sl_vault_successors *successors = &prod->vault->successors;
    struct sl_buf block = sl_buf_fixed(successors->quorum, sizeof successors->quorum);
    struct sl_err cause = { 0 };

    if (sl_quorum_write(&q->block, &block, &cause) != SL_OK)
        return;
    successors->quorum_bytes = block.len;
    successors->count = q->block.count;
    for (size_t i = 0; i < successors->count; i++) {
        memcpy(successors->trustees[i].alias, q->aliases[i], sizeof successors->trustees[i].alias);
        successors->trustees[i].recipient = q->motion->parsed.trustees[i].contact.recipient;
    }
    if (sl_home_overwrite_vault(prod->home, prod->vault, prod->passphrase, &cause) != SL_OK)
        sl_warn(sl, SL_TAG("key-not-updated", .cause = &cause),
                _("cannot save the new trustees in this key folder yet: %s"), cause.text);
    else
        sl_log(sl, SL_LEVEL_INFO,
               _("'%s' has new trustees: any %u of the %u can unlock its lockers"),
               prod->vault->alias, q->block.need, q->block.count);
}

/* Adopts only a quorum with a higher epoch. Keepers could otherwise bring back former trustees by
 * hiding entries that this home has seen. */
static void adopt_newer_trustees(struct sl *sl, struct sl_production *prod,
                                 const struct sl_journal *j)
{
    const struct sl_journal_quorum *q = sl_journal_current_quorum(j);
    struct sl_quorum known;

    if (q != NULL && q->motion != NULL &&
        sl_quorum_load_current(prod->vault, &known, NULL) == SL_OK && q->block.epoch > known.epoch)
        save_new_trustees(sl, prod, q);
}

/* Returns whether a quorum of this epoch was once in force, and none is any more. */
static bool is_epoch_superseded(const struct sl_quorum_chain *chain, uint32_t epoch)
{
    bool was_in_force = false;

    for (size_t i = 0; i < chain->quorum_count; i++) {
        if (chain->quorums[i].block.epoch != epoch)
            continue;
        if ((chain->current.quorums >> i & 1) != 0)
            return false;
        was_in_force |= (chain->current.quorums_ever >> i & 1) != 0;
    }
    return was_in_force;
}

/* Returns the index of the quorum that the share belongs to, or the number of quorums if there is
 * none. */
static size_t find_quorum_of_share(const struct sl_quorum_chain *chain,
                                   const struct sl_share *share)
{
    size_t i = 0;

    while (i < chain->quorum_count &&
           sl_quorum_verify_share(&chain->quorums[i].block, share, NULL) != SL_OK)
        i++;
    return i;
}

/* A share is obsolete if its quorum is no longer in force (DEAL-8). It is also obsolete if it was
 * made for a motion that other motions have overtaken, and no trustee began the handover to its
 * quorum. */
static bool is_share_obsolete(const struct sl_journal *j, const struct sl_share *share)
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);
    const size_t quorum = find_quorum_of_share(chain, share);
    bool handover_started = false;

    if (quorum < chain->quorum_count)
        return (chain->current.quorums >> quorum & 1) == 0;
    return share->epoch > 0 && is_epoch_superseded(chain, share->epoch - 1) &&
           sl_motions_is_handover_started(j, share, &handover_started, NULL) == SL_OK &&
           !handover_started;
}

struct decision_copier {
    struct sl *sl;
    struct sl_production *prod;
    const struct sl_journal *journal;
    struct sl_entry_writer *writer; /* opened when the first entry is copied; NULL until then */
};

static sl_rc republish_entry(void *ctx, uint32_t kind, struct sl_view body, struct sl_err *err)
{
    struct decision_copier *c = ctx;

    if (c->writer == NULL)
        SL_TRY(sl_entry_writer_open(c->sl, c->prod->home, c->prod->vault, c->journal, false,
                                    &c->writer, err));
    return sl_entry_writer_add(
        c->writer, &(struct sl_entry_content){ .kind = kind, .journal_body = body }, err);
}

/* The author of an entry can store it where only some readers find it (AUTH-7). Once the share is
 * wiped, this trustee cannot replace a vote that goes missing, so all the quorum's decisions are
 * stored again first. */
static sl_rc republish_quorum_decisions(struct sl *sl, struct sl_production *prod,
                                        const struct sl_journal *j, const struct sl_share *share,
                                        struct sl_err *err)
{
    const size_t quorum = find_quorum_of_share(sl_journal_quorum_chain(j), share);
    struct decision_copier c = { sl, prod, j, NULL };
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    if (quorum == sl_journal_quorum_chain(j)->quorum_count)
        return SL_OK;
    sl_sign_get_public_key(&prod->vault->sign_key, own_key);
    sl_rc rc = sl_motions_each_passed_ballot(j, quorum, own_key, republish_entry, &c, err);
    SL_AUTO_FREE(entry_writer) *writer = c.writer;
    if (rc != SL_OK || writer == NULL)
        return rc;
    SL_TRY(sl_entry_writer_commit(writer, err));
    /* Entries that no keeper accepts wait in the spool. */
    return sl_entry_writer_send(writer, err);
}

static void warn_that_share_remains(struct sl *sl, const struct sl_vault *v,
                                    struct sl_news_count count)
{
    const struct sl_news_advice advice = sl_news_advice_make(v, count);

    sl_warn(sl, SL_TAG("old-share-waits", .keepers = advice.names.text),
            _("the trustees were replaced, but your old share is still in this key folder: it is "
              "erased once enough keepers answer\n"
              "  %s\n"
              "  if one is gone for good, run: safelight keeper lost NAME"),
            advice.text);
}

/* Returns true if the home has no share afterwards, including if it never had one. */
static bool wipe_share_if_obsolete(struct sl *sl, struct sl_production *prod,
                                   const struct sl_journal *j, struct sl_news_count count)
{
    SL_AUTO_FREE(secret) *bytes = NULL;
    SL_AUTO_CLEAR(share) share = { 0 };
    struct sl_err cause = { 0 };

    sl_rc rc = sl_home_share_load(prod->home, prod->vault, prod->passphrase, &bytes, &cause);
    if (sl_is_io_error(rc))
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    if (rc != SL_OK)
        return rc == SL_E_MISSING;
    if (sl_quorum_share_read(sl_secret_expose(bytes), &share, NULL) != SL_OK ||
        !is_share_obsolete(j, &share))
        return false;
    if (!count.enough) {
        warn_that_share_remains(sl, prod->vault, count);
        return false;
    }
    if (republish_quorum_decisions(sl, prod, j, &share, &cause) != SL_OK ||
        sl_home_share_delete(prod->home, prod->vault, &cause) != SL_OK) {
        sl_warn(sl, SL_TAG("old-share-remains", .cause = &cause),
                _("the trustees were replaced, but your old share could not be erased: %s"),
                cause.text);
        return false;
    }
    sl_warn(sl, SL_TAG("old-share-erased"),
            _("the trustees were replaced, and your share was erased here. It still exists in "
              "copies of this key folder and of every invitation that contained it. Any %u such "
              "shares can unlock everything, for ever\n"
              "  delete these copies; and if a film is already released, protect it from a forced "
              "withdrawal now: safelight release object DIR"),
            share.need);
    return true;
}

static sl_rc increment_production_count(void *ctx, const char *alias, struct sl_err *err)
{
    (void)alias;
    (void)err;
    *(unsigned *)ctx += 1;
    return SL_OK;
}

/* Replaces the vault's personal identity with a random one, which was never sent a share and
 * protects the home's records from now on (DEAL-8). The signing key is kept, because a former
 * trustee needs it for objections and to sign the new trustees' signers file. */
static sl_rc replace_personal_identity(struct sl_production *prod, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *new_identity = NULL;
    struct sl_vault *v = prod->vault;
    struct sl_quorum quorum;

    SL_TRY(sl_quorum_load_current(v, &quorum, err));
    SL_TRY(sl_age_identity_new(&new_identity, err));
    SL_TRY(sl_signers_files_add_recipient(prod->home, v, new_identity, quorum.epoch, err));
    SL_TRY(sl_signers_derive_signing_key(v->person,
                                         (struct sl_view){ v->production, sizeof v->production },
                                         &v->text_sign_key, err));
    sl_age_identity_free(v->person);
    v->person = SL_TAKE(new_identity);
    return sl_home_overwrite_vault(prod->home, v, prod->passphrase, err);
}

/* The pieces of a reshared share stay at the keepers for ever, encrypted to the trustee's contact
 * file. Wiping that private key makes them unreadable. A trustee from the setup received no such
 * pieces, and keeps the key, which identifies that person everywhere. */
static void wipe_contact_private_key(struct sl *sl, struct sl_production *prod)
{
    struct sl_err cause = { 0 };
    unsigned production_count = 0;

    /* Change the vault last. While it has the old identity, the next command repeats a wipe that
     * was interrupted. */
    sl_rc rc =
        sl_home_list_productions(prod->home, increment_production_count, &production_count, &cause);
    if (rc == SL_OK && production_count == 1)
        rc = sl_home_identity_delete(prod->home, &cause);
    if (rc == SL_OK)
        rc = replace_personal_identity(prod, &cause);
    if (rc != SL_OK)
        sl_warn(sl, SL_TAG("old-share-remains", .cause = &cause),
                _("the private key of your contact file could not be erased, so anyone who takes "
                  "this key folder may recover your old share: %s"),
                cause.text);
    else if (production_count > 1)
        sl_warn(
            sl, SL_TAG("old-share-remains"),
            _("the private key of your contact file was not erased, because other productions in "
              "this key folder need it: anyone who takes that key can recover your old share\n"
              "  create a new key folder for these productions, and delete this one"));
}

/* Returns whether this key was named as a trustee by a motion to a quorum that is no longer in
 * force. */
static bool was_named_in_past_motion(const struct sl_journal *j,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    struct sl_journal_trustee_info t;

    return sl_journal_find_elected_trustee(j, key, &t) &&
           is_epoch_superseded(sl_journal_quorum_chain(j), t.epoch - 1);
}

/* Nothing is wiped unless enough keepers have answered (DEAL-8). */
static void wipe_former_trustee_secrets(struct sl *sl, struct sl_production *prod,
                                        const struct sl_journal *j)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    if (prod->vault->role != SL_ROLE_TRUSTEE || prod->vault->successors.quorum_bytes == 0 ||
        sl_quorum_own_trustee_number(prod->vault) > 0 || prod->vault->text_sign_key.bytes != NULL)
        return;
    const struct sl_news_count count = sl_news_count_answering_majority(j);
    sl_sign_get_public_key(&prod->vault->sign_key, own_key);
    if (wipe_share_if_obsolete(sl, prod, j, count) && count.enough &&
        was_named_in_past_motion(j, own_key))
        wipe_contact_private_key(sl, prod);
}

void sl_role_changes_apply(struct sl *sl, struct sl_production *prod, const struct sl_journal *j)
{
    char alias[SL_ALIAS_MAX + 1];
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    if (prod->vault->person == NULL || prod->is_kit)
        return;
    adopt_newer_trustees(sl, prod, j);
    if (!sl_context_is_dry_run(sl))
        wipe_former_trustee_secrets(sl, prod, j);
    sl_sign_get_public_key(&prod->vault->sign_key, own_key);
    bool is_admin = sl_journal_role_of(j, own_key, alias) == SL_ROLE_ADMIN;
    if (is_admin && sl_journal_is_key_revoked(j, own_key))
        sl_warn(sl, SL_TAG("key-revoked"),
                _("the trustees have appointed a new administrator, who revoked your key: changes "
                  "to people and keepers from this key folder have no effect"));
    else if (is_admin && prod->vault->role == SL_ROLE_MEMBER)
        save_own_role_as_admin(sl, prod);
}
