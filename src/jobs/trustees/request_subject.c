/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the locker or statement that a request asks to unlock, in the home, the journal or the
 * request's file.
 */
#include "trustees/request_subject.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/quorum.h"
#include "context/testimony_author.h"
#include "crypto/verification_code.h"
#include "journal/later_lockers.h"

/* LTEXT-5. `claims`: how many keys claim the statement in the journal; 0: it came as a text. */
static void show_author(const struct sl_subjects *from, const struct sl_locker_text *t,
                        unsigned claims, struct sl_request_subject *ret)
{
    const enum sl_statement_signs signs = sl_statement_signs(t);
    const bool founder = sl_same(t->author, from->vault->maker, sizeof t->author);
    struct sl_asker known;

    ret->statement = true;
    ret->written = sl_statement_day(t);
    if (signs == SL_SIGNS_NO_AUTHOR && claims != 1) {
        ret->disputed = claims > 1;
        return;
    }
    sl_words_of("key", (struct sl_view){ t->author, sizeof t->author }, ret->author_words);
    sl_asker_of(from->askers, t->author, &known);
    ret->revoked = known.revoked;
    ret->namesakes = known.namesakes;
    ret->named = known.named;
    ret->name_signed = signs == SL_SIGNS_NAME || (founder && signs == SL_SIGNS_KEY);
    ret->disputed = signs == SL_SIGNS_OTHER_NAME && claims > 0;
    if (!ret->disputed)
        (void)snprintf(ret->author, sizeof ret->author, "%s", founder ? _("maker") : t->name);
}

static sl_rc from_journal(struct sl_subjects *from, const struct sl_statement_found *found,
                          struct sl_subject *ret, struct sl_err *err)
{
    if (!found->trusted)
        return sl_fail(err, SL_E_REFUSED,
                       _("the journal has no trusted testimony with this id: its author's key had "
                         "been revoked, or another key claims to have written it"));
    if (from->statements.count == 0)
        SL_TRY(sl_text_ids_read(from->askers->journal, &from->statements, err));
    ret->key = found->text.key;
    sl_texts_name(&from->statements, &ret->key.locker, ret->name);
    show_author(from, &found->text, found->authors, &ret->shown);
    return SL_OK;
}

static void from_text(const struct sl_subjects *from, const struct sl_locker_text *t,
                      struct sl_subject *ret)
{
    ret->key = t->key;
    ret->shown.from_request = true;
    if (t->statement) {
        sl_texts_whole_name(&t->key.locker, ret->name); /* a short one may be another's, too */
        show_author(from, t, 0, &ret->shown);
    } else {
        (void)snprintf(ret->name, sizeof ret->name, "%s", t->name);
        ret->shown.later = true;
    }
}

static sl_rc find(struct sl_subjects *from, const struct sl_request *r, struct sl_view letter,
                  struct sl_subject *ret, struct sl_err *err)
{
    const struct sl_vault *v = from->vault;
    struct sl_journal *j = from->askers->journal;
    struct sl_statement_found found = { 0 };
    struct sl_err why = { 0 };
    struct sl_locker_text text;

    const sl_rc enclosed =
        letter.len > 0 ? sl_locker_text_find(letter, from->quorum, r, &text, &why) : SL_E_MISSING;
    if (enclosed == SL_E_REFUSED || enclosed == SL_E_SYSTEM)
        return sl_fail(err, enclosed, "%s", why.text);
    const struct sl_journal_later *later = sl_journal_later(j, &r->locker);
    if (later != NULL) {
        (void)snprintf(ret->name, sizeof ret->name, "%s", later->shown);
        ret->shown.later = true;
        ret->shown.revoked = !later->trusted;
        return sl_vault_sealed(v, j, &r->locker, r->locker_epoch, &ret->key, err);
    }
    if (ret->locker >= 0) {
        (void)snprintf(ret->name, sizeof ret->name, "%s", v->lockers[ret->locker].alias);
        return sl_vault_sealed(v, j, &r->locker, r->locker_epoch, &ret->key, err);
    }
    if (j != NULL)
        SL_TRY(sl_statement_find(j, &r->locker, &found, err));
    if (found.authors > 0)
        return from_journal(from, &found, ret, err);
    if (enclosed == SL_OK) {
        from_text(from, &text, ret);
        return SL_OK;
    }
    sl_rc rc = sl_vault_sealed(v, j, &r->locker, r->locker_epoch, &ret->key, err);
    return rc == SL_E_MISSING && letter.len > 0 ? sl_fail(err, rc, "%s", why.text) : rc;
}

sl_rc sl_subject_of(struct sl_subjects *from, const struct sl_request *r, struct sl_view letter,
                    struct sl_subject *ret, struct sl_err *err)
{
    *ret = (struct sl_subject){
        .name = "?",
        .locker = sl_vault_locker_of(from->vault, &r->locker, r->locker_epoch),
    };
    SL_TRY(find(from, r, letter, ret, err));
    return sl_locker_check(from->quorum, &ret->key, err);
}
