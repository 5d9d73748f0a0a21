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

/* The position in the journal of an entry from the mail file. */
struct imported_entry {
    size_t session;
    uint64_t number;
};

static sl_rc verify_mail_entry(const struct sl_mail *m, size_t index, bool in_order,
                               struct decrypted_entry *ret, struct sl_err *err)
{
    const struct sl_mail_entry *e = &m->entries[index];

    ret->stored = e->stored;
    memcpy(ret->hash, e->hash, sizeof ret->hash);
    memcpy(ret->block_hash, e->block, sizeof ret->block_hash);
    return sl_mail_verify_entry(m, e, in_order && index > 0 ? e - 1 : NULL, &ret->record,
                                &ret->session, err);
}

/* `is_offload` has one flag for each session. This sets the flag if the entry belongs to a roll. */
static sl_rc import_mail_entry(struct sl_journal *j, size_t index, struct imported_entry *ret,
                               bool *is_offload, struct sl_err *err)
{
    /* A mail file omits the bodies of parts (MAIL-5). */
    AUTO_DECRYPTED decrypted = { .body_omitted = true };

    SL_TRY(verify_mail_entry(j->tables->mail, index, true, &decrypted, err));
    const size_t session =
        sl_journal_session_by_block(j, decrypted.session.session, decrypted.block_hash);
    if (session == j->session_count) {
        struct session_data data;
        SL_TRY(sl_journal_copy_session_data(j, &decrypted.session, decrypted.stored.session, &data,
                                            err));
        SL_TRY(sl_journal_add_session(j, &data, err));
    }
    *ret = (struct imported_entry){ session, decrypted.record.number };
    is_offload[session] |= sl_mail_is_offload_entry_kind(decrypted.record.kind);
    return sl_journal_ingest_entry(j, session, &decrypted, err);
}

static sl_rc add_placeholders_for_skipped(struct sl_journal *j, struct imported_entry next,
                                          uint32_t skipped, struct sl_err *err)
{
    for (uint64_t number = next.number - skipped; number < next.number; number++) {
        const struct parsed_entry e = { .entry = { .session = (uint32_t)next.session,
                                                   .number = number,
                                                   .unread = true,
                                                   .locker = -1 } };
        if (sl_journal_find_entry(j, next.session, number) == j->entry_count)
            SL_TRY(sl_journal_append_entry(j, &e, err));
    }
    return SL_OK;
}

/* A mail file may omit entries only from an offload's session (MAIL-6). An offload writes nothing
 * about people, so this hides no revocation and no motion. In any other session, an omitted entry
 * counts as missing. */
static sl_rc import_all_mail_entries(struct sl_journal *j, struct imported_entry *imported,
                                     bool *is_offload, struct sl_err *err)
{
    const struct sl_mail *m = j->tables->mail;
    uint64_t skipped = 0;

    for (size_t i = 0; i < m->count; i++) {
        SL_TRY(import_mail_entry(j, i, &imported[i], is_offload, err));
        skipped += m->entries[i].skipped;
    }
    if (skipped > SL_MAIL_SKIPPED_MAX)
        return sl_fail(err, SL_E_BROKEN, _("the content of the mail file is malformed"));
    for (size_t i = 0; i < m->count; i++)
        if (is_offload[imported[i].session])
            SL_TRY(add_placeholders_for_skipped(j, imported[i], m->entries[i].skipped, err));
    return SL_OK;
}

sl_rc sl_journal_import_mail(struct sl_journal *j, struct sl_mail *mail, struct sl_err *err)
{
    j->tables->mail = calloc(1, sizeof *mail);
    SL_TRY(sl_check_alloc(j->tables->mail, err));
    *j->tables->mail = *mail;
    *mail = (struct sl_mail){ 0 };
    struct imported_entry *imported = calloc(j->tables->mail->count + 1, sizeof *imported);
    bool *is_offload = calloc(j->tables->mail->count + 1, sizeof *is_offload);
    sl_rc rc = imported != NULL && is_offload != NULL
                   ? import_all_mail_entries(j, imported, is_offload, err)
                   : sl_fail_memory(err);
    free(imported);
    free(is_offload);
    SL_TRY(rc);
    return sl_journal_evaluate_without_keepers(j, err);
}

sl_rc sl_journal_fetch_from_mail(const struct sl_journal *j, const struct sl_journal_entry *e,
                                 struct decrypted_entry *ret, struct sl_err *err)
{
    const struct sl_mail *m = j->tables->mail;
    const struct sl_journal_session session = sl_journal_session_at(j, e->session);
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_journal_entry_hash(j, e, hash, err));
    for (size_t i = 0; i < m->count; i++)
        if (memcmp(m->entries[i].hash, hash, sizeof hash) == 0 &&
            memcmp(m->entries[i].block, session.block_hash, sizeof session.block_hash) == 0)
            return verify_mail_entry(m, i, false, ret, err);
    return sl_fail(err, SL_E_MISSING, _("the journal file does not contain this entry of a roll"));
}

void sl_journal_free_mail(struct journal_tables *t)
{
    if (t->mail != NULL)
        sl_mail_clear(t->mail);
    free(t->mail);
}

/* Flags each session with a revocation that its stated author cannot have written: the author is
 * not an administrator, or is the revoked key. */
static void find_hijacked_sessions(const struct sl_journal *j, bool *hijacked)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        hijacked[e.session] |= !e.unread && e.kind == SL_ENTRY_REVOKED &&
                               sl_journal_session_at(j, e.session).role != SL_ROLE_ADMIN;
    }
    for (size_t i = 0; i < j->tables->revocation_count; i++) {
        const struct revocation *revocation = &j->tables->revocations[i];
        hijacked[revocation->position.session] |= sl_journal_same_key(
            revocation->key, sl_journal_session_at(j, revocation->position.session).summary.author);
    }
}

/* Anybody can claim to be the author of another's session (SESSION-8). A revocation in that session
 * would then have no effect, and yet no entry would be missing. If the mail file has such sessions,
 * this moves all its other entries to *ret, to be loaded again (MAIL-12). */
static sl_rc extract_mail_without_hijacked(struct sl_journal *j, struct sl_mail *ret,
                                           struct sl_err *err)
{
    struct sl_mail *m = j->tables->mail;
    bool *hijacked = calloc(j->session_count + 1, sizeof *hijacked);
    size_t kept = 0;
    sl_rc rc = SL_OK;

    SL_TRY(sl_check_alloc(hijacked, err));
    find_hijacked_sessions(j, hijacked);
    for (size_t i = 0; rc == SL_OK && i < m->count; i++) {
        const struct sl_mail_entry *e = &m->entries[i];
        struct sl_entry_record r;
        rc = sl_entry_record_read((struct sl_view){ e->stored.record_bytes, SL_ENTRY_RECORD_BYTES },
                                  &r, err);
        if (rc == SL_OK && !hijacked[sl_journal_session_by_block(j, r.session, e->block)])
            memmove(&m->entries[kept++], e, sizeof *e);
    }
    free(hijacked);
    SL_TRY(rc);
    SL_TRY(sl_journal_io_status(j, err));
    if (kept < m->count) {
        *ret = *m;
        ret->count = kept;
        *m = (struct sl_mail){ 0 };
    }
    return SL_OK;
}

static sl_rc load_journal_from_mail(const struct sl_os *os, struct sl_home *home,
                                    const struct sl_vault *v, struct sl_mail *mail,
                                    struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) remembered = { 0 };
    struct sl_journal_state state = {
        .home = home, .control_only = true, .mail = mail, .spare = &remembered
    };
    struct sl_err cause = { 0 };

    /* If the file of remembered entries is damaged, the entries that only it had count as missing
     * (MAIL-8). */
    if (home != NULL && sl_remembered_read(home, v, &remembered, &cause) == SL_E_SYSTEM)
        return sl_fail_from(err, SL_E_SYSTEM, &cause);
    return sl_journal_load_with_state(os, v, &state, false, SL_TIMEOUT_INTERACTIVE, NULL, ret, err);
}

sl_rc sl_journal_load_mail(const struct sl_os *os, struct sl_home *home, const struct sl_vault *v,
                           struct sl_mail *mail, struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(mail) rest = { 0 };

    SL_TRY(load_journal_from_mail(os, home, v, mail, &j, err));
    SL_TRY(extract_mail_without_hijacked(j, &rest, err));
    if (rest.entries != NULL) {
        sl_journal_free(SL_TAKE(j));
        SL_TRY(load_journal_from_mail(os, home, v, &rest, &j, err));
    }
    if (home != NULL)
        SL_TRY(sl_journal_count_rolled_back(j, home, err));
    *ret = SL_TAKE(j);
    return SL_OK;
}

bool sl_journal_is_from_mail(const struct sl_journal *j)
{
    return j->tables->mail != NULL;
}

int64_t sl_journal_newest_entry_time(const struct sl_journal *j, const uint8_t *ignored_author,
                                     int64_t now)
{
    int64_t newest = 0;

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        if (s.newest == SIZE_MAX ||
            (ignored_author != NULL && sl_journal_same_key(s.summary.author, ignored_author)))
            continue;
        const int64_t claimed_time = sl_journal_entry_at(j, s.newest).claimed_time;
        if (claimed_time > newest && claimed_time - DAY_S <= now)
            newest = claimed_time;
    }
    return newest;
}
