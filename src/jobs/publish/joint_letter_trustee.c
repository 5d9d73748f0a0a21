/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A trustee's checks before signing a joint letter or its list of names, and before approving a
 * request to decrypt the names.
 */
#include "publish/joint_letter_trustee.h"

#include <stdio.h>

#include "base/message.h"
#include "format/signing_bodies.h"
#include "home/secret_files.h"
#include "members/trusted_entries.h"
#include "publish/joint_letter_count.h"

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
                   _("a joint letter needs its own production, with trustees and one locker\n"
                     "  create one: safelight init NAME --locker names --trustee CONTACT ..."));
}

sl_rc sl_joint_letter_check(const struct sl_vault *v, const struct sl_promise *p,
                            struct sl_err *err)
{
    if (sl_joint_locker(v, &p->to) < 0) /* LETTER-4 */
        return sl_fail(
            err, SL_E_REFUSED,
            _("the signers' names will be encrypted with the key in the letter's last line, which "
              "is not your locker's key, so somebody else could read every name\n"
              "  tell the other trustees"));
    return sl_joint_production(v, err);
}

sl_rc sl_joint_list_check(const struct sl_vault *v, const struct sl_joint_list *list,
                          const struct sl_promise *p, struct sl_err *err)
{
    SL_TRY(sl_joint_letter_check(v, p, err));
    SL_TRY(sl_joint_enough(list->names, p->names, err));
    if (list->promised == p->names) /* LETTER-11 */
        return SL_OK;
    return sl_fail(
        err, SL_E_REFUSED,
        _("this list of signers gives a minimum of %u names, but its joint letter promises %u"),
        list->promised, p->names);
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

static sl_rc note_name(const struct sl_vault *v, const uint8_t letter[SL_SHA256_BYTES],
                       char ret[SL_DRAWER_NAME_MAX + 1], struct sl_err *err)
{
    return sl_drawer_name(v, "p-", "safelight/1 joint letter signed", letter, ret, err);
}

static sl_rc put_note(const struct sl_vault_open *o, const char *name, const struct sl_promise *p,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(NOTE_ROOM);

    SL_TRY(sl_promise_write(p, &line, err));
    return sl_drawer_put(o->home, o->vault, SL_DRAWER_ASKED, name, sl_buf_view(&line), err);
}

sl_rc sl_joint_note(const struct sl_vault_open *o, const uint8_t letter[SL_SHA256_BYTES],
                    const struct sl_promise *p, struct sl_err *err)
{
    char name[SL_DRAWER_NAME_MAX + 1];
    struct sl_promise highest = *p;

    SL_TRY(promised_here(o, sl_joint_locker(o->vault, &p->to), &highest.names, err));
    SL_TRY(put_note(o, NOTE, &highest, err));
    SL_TRY(note_name(o->vault, letter, name, err));
    return put_note(o, name, p, err);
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

/* ---- the letter that a list names ---- */

/* SL_E_MISSING: this trustee has not signed it in this home. */
static sl_rc letter_in_home(const struct sl_vault_open *o, const uint8_t letter[SL_SHA256_BYTES],
                            struct sl_promise *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *note = NULL;
    char name[SL_DRAWER_NAME_MAX + 1];

    SL_TRY(note_name(o->vault, letter, name, err));
    SL_TRY(sl_drawer_get(o->home, o->vault, SL_DRAWER_ASKED, name, &note, err));
    return sl_promise_read(sl_secret_expose(note), ret) ? SL_OK : SL_E_MISSING;
}

/* SL_E_MISSING: the journal lacks it, or neither this trustee nor enough others have signed it. */
static sl_rc letter_in_journal(struct sl_journal *j, const struct sl_makers *m,
                               const uint8_t letter[SL_SHA256_BYTES], struct sl_promise *ret,
                               struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;

    while (j != NULL && m->voice.count > 0 &&
           (e = sl_believed_about(j, SL_ENTRY_TEXT, letter, e)) != NULL) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
        struct sl_signers signers = { 0 };
        uint8_t hash[SL_SHA256_BYTES];
        struct sl_text_body text;
        if (sl_journal_body(j, e, &body, NULL) != SL_OK ||
            sl_text_body_read(sl_buf_view(&body), &text, NULL) != SL_OK)
            continue;
        sl_sha256_of(text.text, hash);
        if (!sl_same(hash, letter, sizeof hash)) /* VOICE-10: an entry may hold another text */
            continue;
        SL_TRY(sl_makers_signers(j, &m->quorum, &m->voice, text.text, &signers, err));
        bool is_signed = (signers.yes >> m->number & 1) != 0 ||
                         (unsigned)__builtin_popcount(signers.yes) >= m->voice.need;
        return is_signed && sl_promise_read(text.text, ret) ? SL_OK : SL_E_MISSING;
    }
    return SL_E_MISSING;
}

sl_rc sl_joint_list_check_here(const struct sl_vault_open *o, struct sl_journal *j,
                               const struct sl_makers *m, const struct sl_joint_list *list,
                               struct sl_err *err)
{
    struct sl_promise p = { 0 };
    struct sl_err why = { 0 };
    unsigned highest = 0;

    sl_rc rc = letter_in_home(o, list->letter, &p, &why);
    if (rc == SL_E_MISSING)
        rc = letter_in_journal(j, m, list->letter, &p, &why);
    if (rc == SL_E_MISSING) /* LETTER-11 */
        return sl_fail(
            err, SL_E_REFUSED,
            _("you cannot sign this list of signers yet: neither you nor enough other trustees are "
              "known to have signed the joint letter that this list belongs to\n"
              "  if the letter is yours, sign it first: safelight approve --in LETTER.txt --out "
              "LETTER.%u.sig"),
            m->number);
    if (rc != SL_OK)
        return sl_fail(err, rc, "%s", why.text);
    SL_TRY(sl_joint_list_check(o->vault, list, &p, err));
    SL_TRY(promised_here(o, 0, &highest, err));
    return sl_joint_enough(list->names, highest, err); /* LETTER-9 */
}

/* ---- opening ---- */

sl_rc sl_joint_may_open(unsigned sealed, unsigned promised, sl_rc not_yet, struct sl_err *err)
{
    if (sealed >= promised) /* LETTER-3 */
        return SL_OK;
    return sl_fail(err, not_yet,
                   _("too few people have signed the joint letter for their names to be decrypted: "
                     "%u signed, and it promises at least %u\n"
                     "  keep collecting. If there are never enough, every trustee must delete "
                     "their key folder"),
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
        return sl_fail(
            err, SL_E_REFUSED,
            _("this locker holds the encrypted names of a joint letter's signers, and may be "
              "unlocked only when there are %u signers\n"
              "  get a copy of the folder with the encrypted names, and add: --names DIR"),
            promised);
    if (promised == 0) { /* others signed it by hand */
        SL_TRY(sl_pile_letter(sl, folder, NULL, &letter, err));
        if (locker < 0 || sl_joint_locker(o->vault, &letter.promise.to) != locker)
            return sl_fail(err, SL_E_REFUSED, _("'%s' is not a joint letter for this locker"),
                           sl_show(letter.path).text);
        promised = letter.promise.names;
    }
    SL_TRY(sl_pile_read(sl, folder, &pile, &counted, err));
    SL_TRY(sl_joint_may_open(counted.sealed, promised, SL_E_REFUSED, err));
    sl_tell(sl, SL_SAY_INFO, _("people who signed the joint letter: %u; promised minimum: %u"),
            counted.sealed, promised);
    return SL_OK;
}
