/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the signers file that a home trusts. Each quorum has one. For the original trustees it is
 * the first that the home has seen. For later trustees it is the one that enough of them have
 * signed.
 */
#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "format/signing_bodies.h"
#include "home/signers_files.h"
#include "journal/quorum_chain.h"
#include "members/signers_state.h"
#include "members/trusted_entries.h"
#include "signing/letter.h"

#define NEWEST UINT64_MAX /* above the epoch of every quorum */

/* ---- whose ---- */

static const struct sl_journal_quorum *past_quorum(const struct sl_journal *j, uint64_t below)
{
    const struct sl_orders *all = j != NULL ? sl_journal_orders(j) : NULL;
    const struct sl_journal_quorum *found = NULL;

    for (size_t i = 0; all != NULL && i < all->quorum_count; i++) {
        const struct sl_journal_quorum *q = &all->quorums[i];
        if ((all->now.quorums_ever >> i & 1) != 0 && q->by != NULL && q->is.epoch < below &&
            (found == NULL || q->is.epoch > found->is.epoch))
            found = q;
    }
    return found;
}

/* The newest trustees below that epoch who are or were in force, as far as home and journal know.
 */
static sl_rc find_quorum(const struct sl_vault *v, const struct sl_journal *j, uint64_t below,
                         struct sl_makers *ret, struct sl_err *err)
{
    const struct sl_vault_heirs *h = &v->heirs;

    *ret = (struct sl_makers){ .file = sl_buf_upto(SL_VOICE_FILE_MAX) };
    SL_TRY(sl_vault_quorum(v, &ret->quorum, err));
    if (h->quorum_bytes > 0 && ret->quorum.epoch < below) {
        memcpy(ret->trustees, h->trustees, sizeof ret->trustees);
        return SL_OK;
    }
    const struct sl_journal_quorum *q = h->quorum_bytes > 0 ? past_quorum(j, below) : NULL;
    if (q == NULL) {
        memcpy(ret->trustees, v->trustees, sizeof ret->trustees);
        return sl_vault_first_quorum(v, &ret->quorum, err);
    }
    ret->quorum = q->is;
    for (size_t i = 0; i < q->is.count; i++) {
        memcpy(ret->trustees[i].alias, q->aliases[i], sizeof ret->trustees[i].alias);
        ret->trustees[i].recipient = q->by->is.trustees[i].card.recipient;
    }
    return SL_OK;
}

/* ---- a voice in the journal ---- */

static sl_rc read_voice(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *care,
                        struct sl_text_care *text, struct sl_voice_file *ret, struct sl_err *err)
{
    SL_TRY(sl_journal_care(j, e, care, err));
    SL_TRY(sl_text_care_read(sl_buf_view(care), text, err));
    return sl_voice_file_read(text->voice, ret, err);
}

/* Whether it is a voice of others than these: each quorum has its own, and none is strange. */
static bool is_of_others(const struct sl_vault *v, struct sl_journal *j, const struct sl_makers *m,
                         const struct sl_voice_file *voice)
{
    uint64_t below = v->heirs.quorum_bytes > 0 ? NEWEST : 0;
    bool others = false;

    while (below > 0 && !others) {
        struct sl_makers one = { 0 };
        sl_rc rc = find_quorum(v, j, below, &one, NULL);
        below = rc == SL_OK ? one.quorum.epoch : 0;
        others = rc == SL_OK && one.quorum.epoch != m->quorum.epoch &&
                 sl_makers_judge(&one, j, voice, NULL) == SL_OK;
        sl_makers_clear(&one);
    }
    return others;
}

/* VOICE-12: the maker's word, or that of enough of its own keys: a maker may be arrested before
 * there is a voice. VOICE-14: no maker speaks for trustees who came later. */
static bool is_meant(struct sl_journal *j, const struct sl_journal_entry *e,
                     const struct sl_makers *m, const struct sl_voice_file *voice,
                     struct sl_view file)
{
    struct sl_signers s;

    if (m->quorum.epoch == 0 && e->says->by.role == SL_ROLE_MAKER)
        return true;
    return sl_makers_signers(j, &m->quorum, voice, file, &s, NULL) == SL_OK &&
           (unsigned)__builtin_popcount(s.yes) >= voice->need;
}

/* A voice that the journal shows, where it holds; else *ret stays empty. */
static sl_rc look_at(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                     const struct sl_journal_entry *e, struct sl_makers *m, struct sl_buf *ret,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_text_care text;
    struct sl_voice_file voice;
    struct sl_err why = { 0 };

    sl_rc rc = read_voice(j, e, &care, &text, &voice, &why);
    if (rc == SL_OK) {
        rc = sl_makers_judge(m, j, &voice, &why);
        if (rc != SL_OK && is_of_others(o->vault, j, m, &voice))
            return SL_OK;
    }
    if (rc == SL_OK && sl_makers_is_announced(m, o->vault, j) &&
        sl_makers_leaves_me_out(m, o->vault, &voice)) {
        m->without_me = voice;
        rc = sl_fail(&why, SL_E_REFUSED,
                     _("the signers file does not include your signing key, although you announced "
                       "it in the journal, so your signatures would not count\n"
                       "  call the administrator, make sure that you recognise them, and ask who "
                       "wrote the file"));
    }
    if (rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    if (rc != SL_OK)
        sl_tell(sl, SL_SAY_WARNING, _("a signers file in the journal is ignored: %s"), why.text);
    else if (is_meant(j, e, m, &voice, text.voice))
        return sl_buf_put(ret, text.voice, err);
    return SL_OK;
}

/* VOICE-4: the only one is kept. Of several nobody can tell here which was first: they have the
 * dates that their authors gave them, and a maker's home may be in strange hands. */
static sl_rc find_voice(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                        struct sl_makers *m, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) first = sl_buf_upto(SL_VOICE_FILE_MAX);
    const struct sl_journal_entry *e = NULL;

    while (m->met.count == 0 && (e = sl_believed(j, SL_ENTRY_TEXT, e)) != NULL) {
        SL_AUTO_CLEAR(buf) next = sl_buf_upto(SL_VOICE_FILE_MAX);
        if (e->says->is_voice)
            SL_TRY(look_at(sl, o, j, e, m, &next, err));
        if (next.len > 0 && first.len == 0)
            SL_TRY(sl_buf_put(&first, sl_buf_view(&next), err));
        if (next.len > 0 && !sl_field_same(sl_buf_view(&first), sl_buf_view(&next)))
            SL_TRY(sl_voice_file_read(sl_buf_view(&first), &m->met, err));
    }
    if (m->met.count == 0)
        return first.len > 0 ? sl_makers_keep(m, o, sl_buf_view(&first), err) : SL_OK;
    sl_tell(sl, SL_SAY_WARNING,
            _("the journal has several signers files, and this key folder cannot tell which one is "
              "genuine, so it trusts none\n"
              "  get the right signers file (VOICE.txt), compare its fingerprint aloud with "
              "another trustee, then import it:\n"
              "  safelight signers --in VOICE.txt"));
    return SL_OK;
}

/* VOICE-4: the first stays. */
static void tell_others(struct sl *sl, const struct sl_vault *v, struct sl_journal *j,
                        const struct sl_makers *m)
{
    const struct sl_journal_entry *e = NULL;
    uint8_t known[SL_SHA256_BYTES];

    sl_sha256_of(sl_buf_view(&m->file), known);
    while ((e = sl_believed(j, SL_ENTRY_TEXT, e)) != NULL) {
        SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
        struct sl_text_care text;
        struct sl_voice_file voice;
        if (!e->says->is_voice || e->says->by.role != SL_ROLE_MAKER ||
            sl_same(e->says->request, known, sizeof known))
            continue;
        if (v->heirs.quorum_bytes > 0 && read_voice(j, e, &care, &text, &voice, NULL) == SL_OK &&
            is_of_others(v, j, m, &voice))
            continue;
        sl_tell(
            sl, SL_SAY_WARNING,
            _("the journal has a signers file that differs from the first one that this key folder "
              "saw: it is ignored\n"
              "  call the administrator, make sure that you recognise them, and ask who wrote it"));
        return;
    }
}

/* ---- of one quorum ---- */

static sl_rc recall(struct sl *sl, const struct sl_vault_open *o, struct sl_makers *m,
                    struct sl_err *err)
{
    SL_AUTO_FREE(secret) *kept = NULL;
    struct sl_err why = { 0 };

    sl_rc rc = sl_kept_voice_get(o->home, o->vault, m->quorum.epoch, &kept, &why);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc == SL_OK)
        rc = sl_voice_file_read(sl_secret_expose(kept), &m->voice, &why);
    if (rc == SL_OK)
        return sl_buf_put(&m->file, sl_secret_expose(kept), err);
    if (rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    sl_tell(sl, SL_SAY_WARNING, _("the signers file stored in this key folder is damaged: %s"),
            why.text);
    return SL_OK;
}

static sl_rc load(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, uint64_t below,
                  struct sl_makers *ret, struct sl_err *err)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    SL_TRY(find_quorum(o->vault, j, below, ret, err));
    sl_sign_key_public(&o->vault->sign, mine);
    ret->number = sl_quorum_number(&ret->quorum, mine);
    SL_TRY(recall(sl, o, ret, err));
    if (j == NULL)
        return SL_OK;
    if (ret->voice.count == 0)
        SL_TRY(find_voice(sl, o, j, ret, err));
    if (ret->voice.count > 0)
        tell_others(sl, o->vault, j, ret);
    return SL_OK;
}

static bool speaks(const struct sl_makers *m)
{
    return m->voice.count > 0 || m->met.count > 0;
}

/* ---- the one that is meant ---- */

sl_rc sl_makers_today(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                      struct sl_makers *ret, struct sl_err *err)
{
    *ret = (struct sl_makers){ 0 };
    if (o->vault->quorum_bytes == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("this production has no trustees, so only this machine could sign for it: "
                         "signing for the film-makers needs trustees"));
    return load(sl, o, j, NEWEST, ret, err);
}

sl_rc sl_makers_before(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, uint32_t epoch,
                       struct sl_makers *ret, struct sl_err *err)
{
    *ret = (struct sl_makers){ 0 };
    while (epoch > 0) {
        SL_TRY(load(sl, o, j, epoch, ret, err));
        if (speaks(ret))
            return SL_OK;
        epoch = ret->quorum.epoch;
        sl_makers_clear(ret);
    }
    return SL_OK;
}

sl_rc sl_makers_load(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                     struct sl_makers *ret, struct sl_err *err)
{
    struct sl_makers before;

    SL_TRY(sl_makers_today(sl, o, j, ret, err));
    if (speaks(ret))
        return SL_OK;
    sl_rc rc = sl_makers_before(sl, o, j, ret->quorum.epoch, &before, err);
    if (rc != SL_OK || !speaks(&before)) {
        sl_makers_clear(&before);
        return rc;
    }
    sl_makers_clear(ret);
    *ret = before;
    return SL_OK;
}

sl_rc sl_makers_mine(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                     struct sl_makers *ret, struct sl_err *err)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    uint64_t below = o->vault->heirs.quorum_bytes > 0 ? NEWEST : 0;

    sl_sign_key_public(&o->vault->sign, mine);
    while (below > 0) {
        SL_TRY(find_quorum(o->vault, j, below, ret, err));
        bool there = sl_quorum_number(&ret->quorum, mine) > 0;
        uint64_t epoch = ret->quorum.epoch;
        sl_makers_clear(ret);
        if (there)
            return load(sl, o, j, epoch + 1, ret, err);
        below = epoch;
    }
    return sl_makers_load(sl, o, j, ret, err);
}
