/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A trustee and a joint letter. See joint_trustee.h.
 */
#include "people/joint_trustee.h"

#include <stdio.h>

#include "base/say.h"
#include "format/speech.h"
#include "home/drawer.h"
#include "people/believed.h"
#include "people/joint_pile.h"
#include "people/makers.h"

#define NOTE      "p-promise"
#define NOTE_ROOM 160u

/* ---- signing ---- */

int sl_joint_locker(const struct sl_vault *v, const struct sl_age_recipient *to)
{
    for (size_t i = 0; i < v->locker_count; i++)
        if (sl_same(v->lockers[i].recipient.point, to->point, sizeof to->point))
            return (int)i;
    return -1;
}

/* Where a letter fails its trustees delete their homes: no film may hang on these. */
sl_rc sl_joint_production(const struct sl_vault *v, struct sl_err *err)
{
    if (v->locker_count == 1 && v->quorum_bytes > 0)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("a joint letter is a production of its own, with trustees and one locker\n"
                     "  found one: safelight init NAME --locker names --trustee CARD ..."));
}

sl_rc sl_joint_may_sign(const struct sl_vault *v, struct sl_view text, struct sl_err *err)
{
    struct sl_joint_list list;
    struct sl_promise p;

    if (!sl_promise_read(text, &p)) {
        sl_rc rc = sl_joint_list_read(text, &list, err); /* LETTER-9 */
        return rc == SL_E_MISSING ? SL_OK : rc;
    }
    if (sl_joint_locker(v, &p.to) < 0) /* LETTER-4 */
        return sl_fail(err, SL_E_REFUSED,
                       _("the key in its last line is not that of your locker: somebody else could "
                         "read every name\n"
                         "  tell the other trustees"));
    return sl_joint_production(v, err);
}

/* ---- what was promised: of several letters for one locker the highest number counts ---- */

static void raise_to(const struct sl_vault *v, struct sl_view text, int locker, unsigned *names)
{
    struct sl_promise p;

    if (sl_promise_read(text, &p) && sl_joint_locker(v, &p.to) == locker && p.names > *names)
        *names = p.names;
}

static sl_rc promised_here(const struct sl_vault_open *o, int locker, unsigned *names,
                           struct sl_err *err)
{
    SL_AUTO_FREE(secret) *note = NULL;
    struct sl_err why = { 0 };

    sl_rc rc = sl_drawer_get(o->home, o->vault, SL_DRAWER_ASKED, NOTE, &note, &why);
    if (rc == SL_OK)
        raise_to(o->vault, sl_secret_expose(note), locker, names);
    return rc == SL_OK || rc == SL_E_MISSING ? SL_OK : sl_fail(err, rc, "%s", why.text);
}

/* LETTER-9: among those who are needed for the list, one at least has signed the letter. */
sl_rc sl_joint_may_sign_here(const struct sl_vault_open *o, struct sl_view text, struct sl_err *err)
{
    struct sl_joint_list list;

    SL_TRY(sl_joint_may_sign(o->vault, text, err));
    if (sl_joint_list_read(text, &list, NULL) != SL_OK)
        return SL_OK;
    SL_TRY(promised_here(o, 0, &list.promised, err));
    return sl_joint_enough(list.names, list.promised, err);
}

sl_rc sl_joint_note(const struct sl_vault_open *o, struct sl_view text, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(NOTE_ROOM);
    struct sl_promise p;

    if (!sl_promise_read(text, &p))
        return SL_OK;
    SL_TRY(promised_here(o, sl_joint_locker(o->vault, &p.to), &p.names, err));
    SL_TRY(sl_promise_write(&p, &line, err));
    return sl_drawer_put(o->home, o->vault, SL_DRAWER_ASKED, NOTE, sl_buf_view(&line), err);
}

/* Only what enough have signed: else whoever can ask for a text could shut any locker. */
static sl_rc promised_by(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                         const struct sl_journal_entry *e, int locker, unsigned *names,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    SL_AUTO_CLEAR(makers) m = { 0 };
    struct sl_signers signers = { 0 };
    struct sl_text_body text;
    unsigned more = *names;

    if (e->says->is_voice || sl_journal_body(j, e, &body, NULL) != SL_OK ||
        sl_text_body_read(sl_buf_view(&body), &text, NULL) != SL_OK)
        return SL_OK;
    raise_to(o->vault, text.text, locker, &more);
    if (more == *names)
        return SL_OK;
    SL_TRY(sl_makers_load(sl, o, j, &m, err));
    if (m.voice.count == 0)
        return SL_OK;
    SL_TRY(sl_makers_signers(j, &m.quorum, &m.voice, text.text, &signers, err));
    if ((unsigned)__builtin_popcount(signers.yes) >= m.voice.need)
        *names = more;
    return SL_OK;
}

/* ---- opening ---- */

sl_rc sl_joint_may_open(unsigned sealed, unsigned promised, sl_rc not_yet, struct sl_err *err)
{
    if (sealed >= promised) /* LETTER-3 */
        return SL_OK;
    return sl_fail(err, not_yet,
                   _("the letter may not be opened: names %u, promised %u\n"
                     "  go on collecting. If it never fills, every trustee deletes its home"),
                   sealed, promised);
}

sl_rc sl_joint_before_yes(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, int locker,
                          const char *folder, struct sl_err *err)
{
    SL_AUTO_CLEAR(pile) pile = { 0 };
    const struct sl_journal_entry *e = NULL;
    struct sl_joint_counted counted = { 0 };
    struct sl_pile_letter letter;
    unsigned promised = 0;

    /* LETTER-7: the number is the one that was signed, whatever lies in the folder. */
    if (locker >= 0)
        SL_TRY(promised_here(o, locker, &promised, err));
    while (locker >= 0 && o->vault->locker_count == 1 &&
           (e = sl_believed(j, SL_ENTRY_TEXT, e)) != NULL)
        SL_TRY(promised_by(sl, o, j, e, locker, &promised, err));
    if (folder == NULL && promised == 0)
        return SL_OK;
    if (folder == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("this locker holds the names under a letter, and opens once %u are there\n"
                         "  have a copy of the folder with the sealed names, and add: --names DIR"),
                       promised);
    if (promised == 0) { /* others signed it by hand */
        SL_TRY(sl_pile_letter(sl, folder, NULL, &letter, err));
        if (locker < 0 || sl_joint_locker(o->vault, &letter.promise.to) != locker)
            return sl_fail(err, SL_E_REFUSED, _("'%s' is no letter for this locker"),
                           sl_show(letter.path).text);
        promised = letter.promise.names;
    }
    SL_TRY(sl_pile_read(sl, folder, &pile, &counted, err));
    SL_TRY(sl_joint_may_open(counted.sealed, promised, SL_E_REFUSED, err));
    sl_tell(sl, SL_SAY_INFO, _("counted: names %u, promised %u"), counted.sealed, promised);
    return SL_OK;
}
