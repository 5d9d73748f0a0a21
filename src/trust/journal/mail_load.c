/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads a journal from a mail file instead of from keepers. The entries are verified, trusted and
 * compared with each other's heads exactly as a keeper's would be.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/mail.h"

#define DAY_S 86400

struct placed { /* where an entry of the file is in the journal */
    size_t session;
    uint64_t number;
};

static sl_rc open_entry(const struct sl_mail *m, size_t index, bool in_order,
                        struct opened_slip *ret, struct sl_err *err)
{
    const struct sl_mail_entry *e = &m->entries[index];

    ret->slip = e->slip;
    memcpy(ret->hash, e->hash, sizeof ret->hash);
    memcpy(ret->explains, e->block, sizeof ret->explains);
    return sl_mail_judge(m, e, in_order && index > 0 ? e - 1 : NULL, &ret->record, &ret->session,
                         err);
}

/* `of_roll` has a flag for each session. */
static sl_rc take_entry(struct sl_journal *j, size_t index, struct placed *ret, bool *of_roll,
                        struct sl_err *err)
{
    const struct sl_part_told locked = { .known = true, .locker = -1 }; /* MAIL-5: no body */
    AUTO_OPENED s = { .told = &locked };

    SL_TRY(open_entry(j->told->mail, index, true, &s, err));
    const size_t session = sl_journal_claim(j, s.session.session, s.explains);
    if (session == j->session_count) {
        struct session_kept kept;
        SL_TRY(sl_journal_keep_session(j, &s.session, s.slip.session, &kept, err));
        SL_TRY(sl_journal_add_session(j, &kept, err));
    }
    *ret = (struct placed){ session, s.record.number };
    of_roll[session] |= sl_mail_is_of_roll(s.record.kind);
    return sl_journal_take_entry(j, session, &s, err);
}

static sl_rc add_unread(struct sl_journal *j, struct placed after, uint32_t skipped,
                        struct sl_err *err)
{
    for (uint64_t number = after.number - skipped; number < after.number; number++) {
        const struct entry_read e = { .is = { .session = (uint32_t)after.session,
                                              .number = number,
                                              .unread = true,
                                              .locker = -1 } };
        if (sl_journal_find(j, after.session, number) == j->entry_count)
            SL_TRY(sl_journal_append(j, &e, err));
    }
    return SL_OK;
}

/* MAIL-6: an offload writes nothing about people, so skipping its entries hides no revocation and
 * no motion. In any other session, a skipped entry counts as missing. */
static sl_rc take_all(struct sl_journal *j, struct placed *placed, bool *of_roll,
                      struct sl_err *err)
{
    const struct sl_mail *m = j->told->mail;
    uint64_t skipped = 0;

    for (size_t i = 0; i < m->count; i++) {
        SL_TRY(take_entry(j, i, &placed[i], of_roll, err));
        skipped += m->entries[i].skipped;
    }
    if (skipped > SL_MAIL_SKIPPED_MAX)
        return sl_fail(err, SL_E_BROKEN, _("the content of the mail file is malformed"));
    for (size_t i = 0; i < m->count; i++)
        if (of_roll[placed[i].session])
            SL_TRY(add_unread(j, placed[i], m->entries[i].skipped, err));
    return SL_OK;
}

sl_rc sl_journal_read_mail(struct sl_journal *j, struct sl_mail *mail, struct sl_err *err)
{
    j->told->mail = calloc(1, sizeof *mail);
    SL_TRY(sl_have(j->told->mail, err));
    *j->told->mail = *mail;
    *mail = (struct sl_mail){ 0 };
    struct placed *placed = calloc(j->told->mail->count + 1, sizeof *placed);
    bool *of_roll = calloc(j->told->mail->count + 1, sizeof *of_roll);
    sl_rc rc =
        placed != NULL && of_roll != NULL ? take_all(j, placed, of_roll, err) : sl_fail_memory(err);
    free(placed);
    free(of_roll);
    SL_TRY(rc);
    return sl_journal_judge_offline(j, err);
}

sl_rc sl_journal_fetch_mail(const struct sl_journal *j, const struct sl_journal_entry *e,
                            struct opened_slip *ret, struct sl_err *err)
{
    const struct sl_mail *m = j->told->mail;
    const struct sl_journal_session session = sl_session_at(j, e->session);
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_journal_hash(j, e, hash, err));
    for (size_t i = 0; i < m->count; i++)
        if (memcmp(m->entries[i].hash, hash, sizeof hash) == 0 &&
            memcmp(m->entries[i].block, session.block, sizeof session.block) == 0)
            return open_entry(m, i, false, ret, err);
    return sl_fail(err, SL_E_MISSING, _("the journal file does not contain this entry of a roll"));
}

void sl_journal_free_mail(struct journal_tables *t)
{
    if (t->mail != NULL)
        sl_mail_clear(t->mail);
    free(t->mail);
}

/* Flags each session with a revocation that its author cannot have made. */
static void find_usurped(const struct sl_journal *j, bool *usurped)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        usurped[e.session] |= !e.unread && e.kind == SL_ENTRY_REVOKED &&
                              sl_session_at(j, e.session).role != SL_ROLE_MAKER;
    }
    for (size_t i = 0; i < j->told->taken_count; i++) {
        const struct taken_back *t = &j->told->taken[i];
        usurped[t->word.session] |=
            sl_journal_same_key(t->key, sl_session_at(j, t->word.session).explained.author);
    }
}

/* MAIL-12. Anybody can name themselves as the author of a session (SESSION-8). Its revocation would
 * then have no effect, and yet nothing would be missing. If there are such sessions, this moves all
 * other entries from the journal to *ret. */
static sl_rc without_usurped(struct sl_journal *j, struct sl_mail *ret, struct sl_err *err)
{
    struct sl_mail *m = j->told->mail;
    bool *usurped = calloc(j->session_count + 1, sizeof *usurped);
    size_t kept = 0;
    sl_rc rc = SL_OK;

    SL_TRY(sl_have(usurped, err));
    find_usurped(j, usurped);
    for (size_t i = 0; rc == SL_OK && i < m->count; i++) {
        const struct sl_mail_entry *e = &m->entries[i];
        struct sl_entry_record r;
        rc = sl_entry_record_read((struct sl_view){ e->slip.record_bytes, SL_ENTRY_RECORD_BYTES },
                                  &r, err);
        if (rc == SL_OK && !usurped[sl_journal_claim(j, r.session, e->block)])
            memmove(&m->entries[kept++], e, sizeof *e);
    }
    free(usurped);
    SL_TRY(rc);
    SL_TRY(sl_journal_sound(j, err));
    if (kept < m->count) {
        *ret = *m;
        ret->count = kept;
        *m = (struct sl_mail){ 0 };
    }
    return SL_OK;
}

static sl_rc load_once(const struct sl_os *os, struct sl_home *home, const struct sl_vault *v,
                       struct sl_mail *mail, struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) remembered = { 0 };
    struct sl_past past = { .home = home, .people = true, .mail = mail, .spare = &remembered };
    struct sl_err why = { 0 };

    /* If the file is damaged, the entries that only it had count as missing (MAIL-8). */
    if (home != NULL && sl_remembered_read(home, v, &remembered, &why) == SL_E_SYSTEM)
        return sl_fail(err, SL_E_SYSTEM, "%s", why.text);
    return sl_journal_load_but(os, v, &past, false, SL_PATIENCE_ANSWER, NULL, ret, err);
}

sl_rc sl_journal_load_mail(const struct sl_os *os, struct sl_home *home, const struct sl_vault *v,
                           struct sl_mail *mail, struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(mail) rest = { 0 };

    SL_TRY(load_once(os, home, v, mail, &j, err));
    SL_TRY(without_usurped(j, &rest, err));
    if (rest.entries != NULL) {
        sl_journal_free(SL_TAKE(j));
        SL_TRY(load_once(os, home, v, &rest, &j, err));
    }
    if (home != NULL)
        SL_TRY(sl_journal_compare_seen(j, home, err));
    *ret = SL_TAKE(j);
    return SL_OK;
}

bool sl_journal_is_mail(const struct sl_journal *j)
{
    return j->told->mail != NULL;
}

int64_t sl_journal_newest(const struct sl_journal *j, const uint8_t *but, int64_t now)
{
    int64_t newest = 0;

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_session_at(j, i);
        if (s.newest == SIZE_MAX || (but != NULL && sl_journal_same_key(s.explained.author, but)))
            continue;
        const int64_t claimed = sl_entry_at(j, s.newest).claimed;
        if (claimed > newest && claimed - DAY_S <= now)
            newest = claimed;
    }
    return newest;
}
