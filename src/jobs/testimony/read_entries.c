/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads all testimony entries that this home can decrypt. Entries for other readers are counted and
 * damaged ones are reported; neither hides the rest.
 */
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "testimony/internal.h"

void sl_told_all_clear(struct sl_told_all *a)
{
    for (size_t i = 0; i < a->count; i++)
        sl_wiped_clear(&a->at[i].body);
    free(a->at);
    free(a->shut_at);
    sl_words_clear(&a->entries);
    *a = (struct sl_told_all){ 0 };
}

/* Which locker it was told to; -1: to this home's person. */
static int locker_of(const struct sl_vault *v, const struct sl_age_identity *by)
{
    for (size_t i = 0; i < v->locker_count; i++)
        if (v->locker_identities[i] == by)
            return (int)i;
    return -1;
}

/* TELL-3 */
static bool has_own_key(const struct sl_journal *j, const struct sl_journal_entry *e, int locker)
{
    const struct sl_journal_session s = sl_session_at(j, e->session);
    struct sl_id id;

    sl_telling_key_id(s.explained.session, &id);
    return locker >= 0 && sl_id_same(&id, &j->vault->lockers[locker].id);
}

bool sl_told_is_about(const struct sl_told *t, const struct sl_told *text)
{
    return t->locker == text->locker && t->entry->trust == SL_TRUST_YES &&
           t->about.len == text->id.len && memcmp(t->about.at, text->id.at, text->id.len) == 0;
}

/* TELL-10. It is keyed because sortings are published: it must lead to no entry (TELL-4). */
static sl_rc write_fingerprint(const struct sl_age_identity *by, const struct sl_journal_entry *e,
                               char ret[SL_RECORD_ID_TEXT], struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;
    uint8_t bytes[SL_ID_BYTES];

    SL_TRY(sl_age_identity_secret(by, &key, err));
    sl_hkdf_sha256(sl_secret_expose(key), (struct sl_view){ e->says->hash, sizeof e->says->hash },
                   sl_view_of("safelight/1 text fingerprint"), bytes, sizeof bytes);
    sl_hex_write((struct sl_view){ bytes, sizeof bytes }, ret);
    ret[SL_RECORD_ID_TEXT - 1] = '\0';
    return SL_OK;
}

static sl_rc read_one(struct sl_vault_open *o, struct sl_journal *j,
                      const struct sl_journal_entry *e, struct sl_told *ret, struct sl_err *err)
{
    SL_AUTO_WIPED room = { 0 };
    SL_AUTO_WIPED body = { 0 };
    const struct sl_age_identity *by = NULL;

    SL_TRY(sl_wiped_new(SL_SLIP_BYTES, &room, err));
    SL_TRY(sl_journal_body_by(j, e, &room, &by, err));
    SL_TRY(
        sl_wiped_new(room.len + 1, &body, err)); /* most texts are short, and there may be many */
    SL_TRY(sl_buf_put(&body, sl_buf_view(&room), err));
    SL_TRY(sl_telling_read(sl_buf_view(&body), &ret->says, err));
    SL_TRY(write_fingerprint(by, e, ret->fingerprint, err));
    ret->id = sl_telling_word(&ret->says, "id");
    ret->about = sl_telling_word(&ret->says, "about");
    ret->what = sl_telling_word(&ret->says, "what");
    ret->entry = e;
    ret->outcome = sl_decision_applies(e) ? sl_decision_on(j, e, e->says->hash) : SL_UNDECIDED;
    ret->locker = locker_of(o->vault, by);
    ret->own_key = has_own_key(j, e, ret->locker);
    ret->body = body;
    body = (struct sl_buf){ 0 };
    return SL_OK;
}

static int by_day(const void *a, const void *b)
{
    const struct sl_journal_entry *x = ((const struct sl_told *)a)->entry,
                                  *y = ((const struct sl_told *)b)->entry;

    if (x->claimed != y->claimed)
        return x->claimed < y->claimed ? -1 : 1;
    return memcmp(x->says->hash, y->says->hash, sizeof x->says->hash);
}

static sl_rc note_shut(struct sl_told_all *a, const struct sl_journal_entry *e, struct sl_err *err)
{
    void *at = a->shut_at;

    SL_TRY(sl_grow(&at, a->shut, &a->shut_room, sizeof(void *), err));
    a->shut_at = at;
    a->shut_at[a->shut++] = e;
    return SL_OK;
}

sl_rc sl_told_read(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                   struct sl_told_all *ret, struct sl_err *err)
{
    SL_TRY(sl_words_read(j, SL_KIND(TELLING), &ret->entries, err));
    for (size_t i = 0; i < ret->entries.count; i++) {
        const struct sl_journal_entry *e = &ret->entries.at[i];
        struct sl_told one = { 0 };
        struct sl_err why = { 0 };
        void *at = ret->at;
        if (e->malformed)
            continue;
        SL_TRY(sl_go_on(sl, err));
        SL_TRY(sl_grow(&at, ret->count, &ret->room, sizeof *ret->at, err));
        ret->at = at;
        sl_rc rc = read_one(o, j, e, &one, &why);
        if (rc != SL_OK && rc != SL_E_REFUSED && e->trust == SL_TRUST_YES &&
            e->says->by.role != SL_ROLE_CAPTURE)
            ret->unreadable++;
        if (rc == SL_OK)
            ret->at[ret->count++] = one;
        else if (rc == SL_E_REFUSED)
            SL_TRY(note_shut(ret, e, err));
        else if (rc == SL_E_BROKEN || rc == SL_E_RETRY || rc == SL_E_MISSING)
            sl_tell(sl, SL_SAY_WARNING, _("a testimony cannot be read: %s"), why.text);
        else
            return sl_fail(err, rc, "%s", why.text);
    }
    if (ret->count > 0)
        qsort(ret->at, ret->count, sizeof *ret->at, by_day);
    return SL_OK;
}
