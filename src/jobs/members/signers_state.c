/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Validates the film-makers' signers file against the keys that trustees announced, and counts the
 * signatures on a text in the journal.
 */
#include "members/signers_state.h"

#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "format/signing_bodies.h"
#include "home/signers_files.h"
#include "members/trusted_entries.h"
#include "signing/letter.h"

void sl_makers_clear(struct sl_makers *m)
{
    sl_buf_clear(&m->file);
    *m = (struct sl_makers){ 0 };
}

/* ---- announced keys ---- */

/* Whether that entry names the key of a trustee of this quorum. Two orders may have had one epoch:
 * later trustees speak for themselves. */
static bool is_of(const struct sl_journal_entry *e, const struct sl_quorum *q, unsigned number)
{
    return e->says->trustee == number && e->says->epoch == q->epoch &&
           (q->epoch == 0 || sl_believed_by(e, q->keys[number - 1]));
}

bool sl_makers_has_announced(const struct sl_journal *j, const struct sl_quorum *q, unsigned number,
                             const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct sl_journal_entry *e = NULL;

    while ((e = sl_believed(j, SL_ENTRY_VOICE, e)) != NULL)
        if (is_of(e, q, number) && sl_same(e->says->to, key, SL_SIGN_PUBLIC_BYTES))
            return true;
    return false;
}

void sl_makers_announced(const struct sl_makers *m, const struct sl_journal *j,
                         struct sl_voice_file *ret)
{
    *ret = (struct sl_voice_file){ .need = sl_voice_need(m->quorum.need, m->quorum.count),
                                   .count = m->quorum.count };
    for (unsigned number = 1; number <= ret->count; number++) {
        const struct sl_journal_entry *first = NULL, *e = NULL;
        while ((e = sl_believed(j, SL_ENTRY_VOICE, e)) != NULL)
            if (is_of(e, &m->quorum, number) && sl_entry_wins_tie(e, first))
                first = e;
        if (first == NULL)
            continue;
        ret->has |= 1u << number;
        memcpy(ret->keys[number - 1], first->says->to, SL_SIGN_PUBLIC_BYTES);
    }
}

sl_rc sl_makers_own_key(const struct sl_vault *v, struct sl_sign_key *ret, struct sl_err *err)
{
    if (v->voice.bytes != NULL)
        return sl_secret_copy(sl_secret_expose(v->voice.bytes), &ret->bytes, err);
    if (v->person == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("this key folder cannot sign, because it has no personal key: use a "
                         "person's own key folder"));
    return sl_voice_key(v->person, (struct sl_view){ v->production, sizeof v->production }, ret,
                        err); /* VOICE-1 */
}

/* False where it cannot be made. */
static bool own_key(const struct sl_vault *v, uint8_t ret[SL_SIGN_PUBLIC_BYTES])
{
    struct sl_sign_key key = { 0 };

    if (sl_makers_own_key(v, &key, NULL) != SL_OK)
        return false;
    sl_sign_key_public(&key, ret);
    sl_secret_free(key.bytes);
    return true;
}

bool sl_makers_is_announced(const struct sl_makers *m, const struct sl_vault *v,
                            const struct sl_journal *j)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    return m->number > 0 && own_key(v, mine) &&
           sl_makers_has_announced(j, &m->quorum, m->number, mine);
}

uint32_t sl_makers_key_conflicts(const struct sl_makers *m, const struct sl_vault *v,
                                 const struct sl_journal *j, struct sl_voice_file *voice)
{
    const bool knows_own = sl_makers_is_announced(m, v, j) && (voice->has >> m->number & 1) != 0 &&
                           own_key(v, voice->keys[m->number - 1]);
    uint32_t conflicts = 0;

    for (unsigned i = 1; i <= voice->count; i++) {
        const struct sl_journal_entry *e = NULL;
        if ((voice->has >> i & 1) == 0 || (knows_own && i == m->number))
            continue;
        while ((e = sl_believed(j, SL_ENTRY_VOICE, e)) != NULL)
            if (is_of(e, &m->quorum, i) &&
                !sl_same(e->says->to, voice->keys[i - 1], SL_SIGN_PUBLIC_BYTES))
                conflicts |= 1u << i;
    }
    const uint32_t single = voice->has & ~conflicts;
    for (unsigned i = 1; i <= voice->count; i++)
        for (unsigned k = 1; k < i; k++)
            if ((single >> i & single >> k & 1) != 0 &&
                sl_same(voice->keys[i - 1], voice->keys[k - 1], SL_SIGN_PUBLIC_BYTES))
                conflicts |= 1u << i | 1u << k;
    return conflicts;
}

/* ---- a voice ---- */

bool sl_makers_leaves_me_out(const struct sl_makers *m, const struct sl_vault *v,
                             const struct sl_voice_file *voice)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    return m->number > 0 && own_key(v, mine) &&
           ((voice->has >> m->number & 1) == 0 ||
            !sl_same(mine, voice->keys[m->number - 1], sizeof mine));
}

sl_rc sl_makers_judge(const struct sl_makers *m, const struct sl_journal *j,
                      const struct sl_voice_file *voice, struct sl_err *err)
{
    if (voice->own)
        return sl_fail(err, SL_E_REFUSED,
                       _("this signers file belongs to one person, not to the film-makers"));
    if (voice->count != m->quorum.count ||
        voice->need != sl_voice_need(m->quorum.need, m->quorum.count)) /* VOICE-2 */
        return sl_fail(
            err, SL_E_REFUSED,
            _("this signers file is rejected: it requires signatures from %u of %u keys, but this "
              "production has a different number of trustees or of required signatures"),
            voice->need, voice->count);
    for (unsigned i = 1; j != NULL && i <= voice->count; i++)
        if ((voice->has >> i & 1) != 0 &&
            !sl_makers_has_announced(j, &m->quorum, i, voice->keys[i - 1])) /* VOICE-4 */
            return sl_fail(err, SL_E_REFUSED,
                           _("this signers file may be forged: line %u has a key that trustee '%s' "
                             "never announced as their signing key"),
                           i, m->trustees[i - 1].alias);
    return SL_OK;
}

sl_rc sl_makers_keep(struct sl_makers *m, const struct sl_vault_open *o, struct sl_view file,
                     struct sl_err *err)
{
    struct sl_voice_file voice;

    SL_TRY(sl_voice_file_read(file, &voice, err));
    SL_TRY(sl_kept_voice_put(o->home, o->vault, m->quorum.epoch, file, err));
    m->voice = voice;
    m->file.len = 0;
    return sl_buf_put(&m->file, file, err);
}

sl_rc sl_makers_key(const struct sl_makers *m, const struct sl_vault *v,
                    const struct sl_voice_file *voice, struct sl_sign_key *ret, struct sl_err *err)
{
    struct sl_sign_key key = { 0 };
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    if (m->number == 0)
        return sl_fail(err, SL_E_REFUSED, _("only a trustee can sign for the film-makers"));
    SL_TRY(sl_makers_own_key(v, &key, err));
    sl_sign_key_public(&key, mine);
    bool there = (voice->has >> m->number & 1) != 0;
    if (there && sl_same(mine, voice->keys[m->number - 1], sizeof mine)) {
        *ret = key;
        return SL_OK;
    }
    sl_secret_free(key.bytes);
    return sl_fail(err, SL_E_REFUSED, /* VOICE-4 */
                   there ? _("line %u of the signers file should have your key, but has a "
                             "different one: nothing was signed\n"
                             "  tell the other trustees")
                         : _("your key (line %u) is missing from the signers file, so your "
                             "signature would not count"),
                   m->number);
}

/* ---- who has signed ---- */

/* *counted becomes `e` if it holds a valid signature. */
static sl_rc count_word(struct sl_journal *j, const struct sl_journal_entry *e,
                        const struct sl_voice_file *voice, struct sl_view text,
                        struct sl_signers *s, const struct sl_journal_entry **counted,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_ssh_signature one;
    struct sl_said_deed said;

    SL_TRY(sl_journal_care(j, e, &care, err));
    SL_TRY(sl_said_deed_read(sl_buf_view(&care), &said, err));
    s->no |= 1u << said.number;
    if ((voice->has >> said.number & 1) == 0)
        return SL_OK;
    memcpy(one.key, voice->keys[said.number - 1], sizeof one.key);
    memcpy(one.bytes, said.signature, sizeof one.bytes);
    if (!sl_ssh_sign_check(&one, text))
        return SL_OK;
    s->yes |= 1u << said.number;
    s->by[said.number - 1] = one;
    *counted = e;
    return SL_OK;
}

sl_rc sl_makers_signers(struct sl_journal *j, const struct sl_quorum *q,
                        const struct sl_voice_file *voice, struct sl_view text,
                        struct sl_signers *ret, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    const struct sl_journal_entry *counted[SL_TRUSTEES_MAX + 1] = { 0 };
    uint8_t hash[SL_SHA256_BYTES];

    *ret = (struct sl_signers){ 0 };
    sl_sha256_of(text, hash);
    while ((e = sl_believed_about(j, SL_ENTRY_SAID, hash, e)) != NULL) {
        struct sl_err why = { 0 };
        const unsigned number = e->says->trustee;
        /* VOICE-17: no limit, or a stolen key could bury its owner's signature under junk. */
        if (number > q->count || !sl_believed_by(e, q->keys[number - 1]) ||
            !sl_entry_wins_tie(e, counted[number]))
            continue;
        if (count_word(j, e, voice, text, ret, &counted[number], &why) == SL_E_SYSTEM)
            return sl_fail(err, SL_E_SYSTEM, "%s", why.text);
    }
    ret->no &= ~ret->yes;
    return SL_OK;
}
