/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores a person's recovery record at every keeper. recovery_record_find.c finds it again.
 */
#include "members/recovery_record.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/entry_writer.h"
#include "context/follow_keepers.h"
#include "crypto/verification_code.h"
#include "format/contact.h"
#include "format/field_writer.h"
#include "home/setup_hold.h"
#include "members/home_copies.h"
#include "members/recovery_phrase.h"

/* Heads, session and seals around the body take the rest of a slip. */
#define BODY_MAX (SL_SLIP_BYTES - (8u << 10))

/* ---- what it says ---- */

static sl_rc own_card(const struct sl_vault *v, struct sl_card_file *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CARD_BYTES_MAX);

    *ret = (struct sl_card_file){ .alias = "me" };
    SL_TRY(sl_card_write(ret->alias, v->person, &bytes, err));
    sl_words_of("card", sl_buf_view(&bytes), ret->words);
    return sl_card_read(sl_buf_view(&bytes), &ret->card, err);
}

sl_rc sl_own_invitation(const struct sl_vault_open *o, struct sl_view founding,
                        struct sl_own_invitation *ret, struct sl_err *err)
{
    const struct sl_vault *v = o->vault;

    *ret = (struct sl_own_invitation){ 0 };
    SL_TRY(sl_hold_check(o->home, v, err)); /* a restored home would not have the hold */
    SL_TRY(own_card(v, &ret->me, err));
    ret->in = (struct sl_inviting){ .vault = v,
                                    .founding = founding,
                                    .to = &ret->me,
                                    .grants = ret->grants,
                                    .as = sl_invited_as(v->role),
                                    .handed_on = true,
                                    .own = true };
    for (size_t i = 0; i < v->locker_count && sl_vault_holds_lockers(v); i++)
        if (v->locker_identities[i] != NULL && !v->later[i].is)
            ret->grants[ret->in.grant_count++] = (int)i;
    return SL_OK;
}

/* BACK-5: what does not fit is left out, sealed lockers first: the journal has them. */
static sl_rc write_body(struct sl_own_invitation *own, struct sl_buf *plain, struct sl_err *err)
{
    SL_TRY(sl_invitation_plain(&own->in, plain, err));
    if (plain->len <= BODY_MAX)
        return SL_OK;
    plain->len = 0;
    own->in.short_of_room = true;
    SL_TRY(sl_invitation_plain(&own->in, plain, err));
    if (plain->len <= BODY_MAX)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("this production has too many keepers and lockers to fit in a recovery "
                     "record, so your recovery phrase alone cannot restore your access\n"
                     "  keep a copy of this key folder instead"));
}

/* ---- which of the person's it is ---- */

static sl_rc is_used(const struct sl_journal *j, const struct sl_name_key *names, bool *ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(secret) *its = NULL;

    for (size_t i = 0; i < j->session_count && !*ret; i++) {
        const struct sl_journal_session s = sl_session_at(j, i);
        SL_TRY(sl_keyring_secret(&s.names, &its, err));
        *ret = sl_secret_same(its, names->bytes);
    }
    return sl_journal_sound(j, err);
}

/* The next number that no session of the journal was named by. */
static sl_rc next_keys(const struct sl_journal *j, const struct sl_vault *v,
                       struct sl_way_back_keys *ret, unsigned *number, struct sl_err *err)
{
    for (unsigned n = SL_WAYS_BACK_MAX; n > 0; n--) {
        __attribute__((cleanup(sl_way_back_keys_clear))) struct sl_way_back_keys keys = { 0 };
        bool used = false;
        SL_TRY(sl_way_back_keys(v->person, (uint8_t)(n - 1), &keys, err));
        SL_TRY(is_used(j, &keys.names, &used, err));
        if (!used)
            continue;
        if (n == SL_WAYS_BACK_MAX)
            return sl_fail(err, SL_E_REFUSED,
                           _("you have stored the maximum of %u records for recovering your keys "
                             "at these keepers; the last one remains valid"),
                           SL_WAYS_BACK_MAX);
        *number = n;
        return sl_way_back_keys(v->person, (uint8_t)n, ret, err);
    }
    *number = 0;
    return sl_way_back_keys(v->person, 0, ret, err);
}

/* ---- leaving it ---- */

static sl_rc say(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                 const struct sl_way_back_keys *keys, struct sl_view body, struct sl_err *err)
{
    SL_AUTO_FREE(scribe) *b = NULL;
    struct sl_age_recipient me;
    const struct sl_saying says = {
        .kind = SL_ENTRY_WAY_BACK, .body = body, .to = &me, .to_count = 1, .file_key = &keys->slip
    };

    sl_age_identity_recipient(o->vault->person, &me);
    SL_TRY(sl_scribe_open_named(sl, o->home, o->vault, j, &keys->names, &b, err));
    SL_TRY(sl_scribe_say(b, &says, err)); /* entry 1, behind OPENED */
    SL_TRY(sl_scribe_close(b, err));
    SL_TRY(sl_scribe_send(b, err));
    return sl_scribe_arrived(b, err);
}

sl_rc sl_way_back_leave(struct sl *sl, const struct sl_home_at *at, struct sl_way_back_left *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(secret) *room = NULL;
    SL_AUTO_CLEAR(buf) slip = sl_buf_upto(SL_SLIP_BYTES);
    __attribute__((cleanup(sl_way_back_keys_clear))) struct sl_way_back_keys keys = { 0 };
    struct sl_own_invitation own;
    struct sl_view founding = { 0 };

    *ret = (struct sl_way_back_left){ 0 };
    SL_TRY(sl_vault_open_as(sl, at, 0, &open, err));
    if (open.vault->role == SL_ROLE_TRUSTEE)
        sl_words_warn_trustee(sl);
    SL_TRY(sl_vault_journal(sl, &open, false, &j, err));
    SL_TRY(sl_keepers_must_be_complete(&open, err));
    SL_TRY(next_keys(j, open.vault, &keys, &ret->number, err));
    SL_TRY(sl_invited_founding(j, &slip, &founding, err));
    SL_TRY(sl_own_invitation(&open, founding, &own, err));
    SL_TRY(sl_secret_blank(SL_INVITATION_MAX, &room, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(room), SL_INVITATION_MAX);
    SL_TRY(write_body(&own, &plain, err));
    SL_TRY(say(sl, &open, j, &keys, sl_buf_view(&plain), err));
    return sl_copies_way_back(open.home, open.vault, err);
}
