/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Imports the acknowledgements that trustees sent to the administrator as files: their acceptance
 * and their signing key. Writes them to the journal on the trustees' behalf.
 */
#include <stdio.h>

#include "base/message.h"
#include "context/files.h"
#include "format/control_bodies.h"
#include "members/invitation_check.h"
#include "members/signers_state.h"
#include "quorum/answer.h"

struct taking {
    struct sl *sl;
    struct sl_vault_open open;
    struct sl_journal *journal;
    struct sl_scribe *scribe; /* NULL while there is nothing new */
    struct sl_acceptances have;
    uint32_t announced; /* in this run; trustee i is bit i */
};

static sl_rc say(struct taking *t, uint32_t kind, struct sl_view care, struct sl_err *err)
{
    struct sl_saying says = { .kind = kind, .care = care };

    if (t->scribe == NULL)
        SL_TRY(
            sl_scribe_open(t->sl, t->open.home, t->open.vault, t->journal, false, &t->scribe, err));
    return sl_scribe_say(t->scribe, &says, err);
}

static void name(const struct taking *t, unsigned number, bool known, struct sl_ack_taken *ret)
{
    (void)snprintf(ret->alias, sizeof ret->alias, "%s", t->open.vault->trustees[number - 1].alias);
    ret->known = ret->known && known;
}

static sl_rc take_key(struct taking *t, struct sl_view body, struct sl_ack_taken *ret,
                      struct sl_err *err)
{
    unsigned number = 0;
    bool known = false;

    SL_TRY(sl_announced(t->open.vault, t->journal, body, &number, &known, err));
    known = known || (t->announced >> number & 1) != 0;
    name(t, number, known, ret);
    ret->voice = true;
    t->announced |= 1u << number;
    return known ? SL_OK : say(t, SL_ENTRY_VOICE, body, err);
}

static sl_rc take_acceptance(struct taking *t, struct sl_view answer, struct sl_ack_taken *ret,
                             struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_accepted_deed deed = { answer };
    unsigned number = 0;

    SL_TRY(sl_vault_acceptance(t->open.vault, answer, &number, err));
    bool known = (t->have.accepted >> number & 1) != 0;
    name(t, number, known, ret);
    ret->accepted = true;
    t->have.accepted |= 1u << number;
    if (known)
        return SL_OK;
    SL_TRY(sl_accepted_deed_write(&deed, &body, err));
    return say(t, SL_ENTRY_ACCEPTED, sl_buf_view(&body), err);
}

static sl_rc take_text(struct taking *t, struct sl_view sealed, struct sl_ack_taken *ret,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_ANSWER_BYTES);
    struct sl_age_identity *const with[] = { t->open.vault->person, t->open.vault->care_identity };

    sl_rc rc = sl_age_open(sealed, with, 2, &body, err);
    if (rc == SL_E_REFUSED) /* the founder's copy, or an answer to somebody's request */
        return SL_OK;
    SL_TRY(rc);
    rc = take_key(t, sl_buf_view(&body), ret, err);
    return rc == SL_E_MISSING ? take_acceptance(t, sl_buf_view(&body), ret, err) : rc;
}

static sl_rc take_file(struct taking *t, const char *path, struct sl_ack_taken *ret,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_POST_INPUT_MAX);

    *ret = (struct sl_ack_taken){ .known = true };
    SL_TRY(sl_file_read(t->sl, path, _("text of this kind"), &letter, err));
    for (size_t i = 0; i < SL_POST_TEXTS_MAX; i++) {
        SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(SL_POST_TEXT_MAX);
        sl_rc rc = sl_file_post_at(path, sl_buf_view(&letter), SL_POST_ANSWER, i, &sealed, err);
        if (rc == SL_E_MISSING && i > 0)
            break;
        SL_TRY(rc);
        rc = take_text(t, sl_buf_view(&sealed), ret, err);
        if (rc != SL_OK)
            return sl_note(err, rc, _("reading '%s'"), sl_show(path).text);
    }
    if (ret->accepted || ret->voice)
        return SL_OK;
    sl_rc rc = sl_fail(err, SL_E_REFUSED,
                       _("this trustee's answer is addressed to somebody else, so this key folder "
                         "cannot import it"));
    return sl_note(err, rc, _("reading '%s'"), sl_show(path).text);
}

static sl_rc take_all(struct taking *t, const struct sl_home_at *at, const char *const *files,
                      size_t count, struct sl_ack_taken *ret, struct sl_err *err)
{
    SL_TRY(sl_vault_open_as(t->sl, at, SL_ROLE_MAKER, &t->open, err));
    SL_TRY(sl_vault_journal(t->sl, &t->open, false, &t->journal, err));
    SL_TRY(sl_vault_acceptances(t->open.vault, t->journal, &t->have, err));
    for (size_t i = 0; i < count; i++)
        SL_TRY(take_file(t, files[i], &ret[i], err));
    if (t->scribe == NULL)
        return SL_OK;
    SL_TRY(sl_scribe_close(t->scribe, err));
    SL_TRY(sl_scribe_send(t->scribe, err));
    return sl_scribe_arrived(t->scribe, err);
}

sl_rc sl_acks_take(struct sl *sl, const struct sl_home_at *at, const char *const *files,
                   size_t count, struct sl_ack_taken *ret, struct sl_err *err)
{
    struct taking t = { .sl = sl };

    if (count == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("name the files in which trustees confirm that they accepted their "
                         "invitations: --in FILE"));
    sl_rc rc = take_all(&t, at, files, count, ret, err);
    sl_scribe_free(t.scribe);
    sl_journal_free(t.journal);
    sl_vault_open_clear(&t.open);
    return rc;
}
