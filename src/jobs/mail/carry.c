/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Carries a reply file to the keepers. Each keeper receives exactly the bytes that wait for it in
 * the author's spool, so the author, or a second carrier, can send them again without a conflict.
 */
#include <safelight/mail.h>

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/entry_writer.h"
#include "context/mail_copy.h"
#include "crypto/verification_code.h"
#include "journal/roles.h"

#define NEW_ENTRIES_MAX 1024u /* each takes 64 KiB at every keeper */

struct sl_carrying {
    struct sl_vault_open open;
    struct sl_mail reply;
    struct sl_journal *journal;
    struct sl_scribe *scribe;
    struct sl_session session; /* of the entry that was verified last */
    struct sl_entry_record record;
    bool *is_new; /* for each entry */
};

static void sl_carrying_clear(struct sl_carrying *c)
{
    free(c->is_new);
    sl_wipe(&c->session, sizeof c->session);
    sl_scribe_free(c->scribe);
    sl_journal_free(c->journal);
    sl_mail_clear(&c->reply);
    sl_vault_open_clear(&c->open);
}

static sl_rc invalid(struct sl_err *err)
{
    (void)sl_fail(err, SL_E_REFUSED,
                  _("this reply file contains an entry that Safelight would not put in one: "
                    "nothing was stored\n"
                    "  call the person who should have sent it"));
    return sl_fail_kind(err, SL_E_REFUSED, "mail-invalid");
}

static sl_rc verify(struct sl_carrying *c, size_t index, struct sl_err *err)
{
    const struct sl_mail_entry *e = &c->reply.entries[index];

    return sl_mail_judge(&c->reply, e, index > 0 ? e - 1 : NULL, &c->record, &c->session, err);
}

/* Whether no keeper has the entry. Another one with its number would make the session untrusted. */
static sl_rc is_new(const struct sl_carrying *c, const struct sl_mail_entry *e, bool *ret,
                    struct sl_err *err)
{
    const struct sl_journal *j = c->journal;
    uint8_t hash[SL_SHA256_BYTES];

    *ret = true;
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_session_at(j, i);
        if (memcmp(s.block, e->block, sizeof s.block) != 0)
            continue;
        const size_t known = sl_journal_entry(j, i, c->record.number);
        if (known == j->entry_count)
            break;
        const struct sl_journal_entry there = sl_entry_at(j, known);
        SL_TRY(sl_journal_hash(j, &there, hash, err));
        *ret = false;
        return memcmp(hash, e->hash, sizeof hash) == 0 ? SL_OK : invalid(err);
    }
    return SL_OK;
}

/* MAIL-10. Everything is checked before anything is stored. */
static sl_rc check_all(struct sl_carrying *c, uint64_t *added, struct sl_err *err)
{
    c->is_new = calloc(c->reply.count + 1, sizeof *c->is_new);
    SL_TRY(sl_have(c->is_new, err));
    for (size_t i = 0; i < c->reply.count; i++) {
        const struct sl_entry_record before = c->record;
        SL_TRY(verify(c, i, err));
        const int order = memcmp(before.session, c->record.session, sizeof before.session);
        if ((i > 0 && (order > 0 || (order == 0 && before.number >= c->record.number))) ||
            !sl_same(c->session.author, c->reply.sender, sizeof c->reply.sender) ||
            sl_mail_is_of_roll(c->record.kind))
            return invalid(err);
        SL_TRY(is_new(c, &c->reply.entries[i], &c->is_new[i], err));
        *added += c->is_new[i] ? 1 : 0;
    }
    return *added > NEW_ENTRIES_MAX ? invalid(err) : sl_journal_sound(c->journal, err);
}

static sl_rc rebuild(const struct sl_carrying *c, const struct sl_mail_entry *e,
                     const struct sl_name_key *names, struct sl_entry_out *out, uint32_t *absent,
                     struct sl_err *err)
{
    const struct sl_vault *v = c->open.vault;

    out->count = v->keeper_count;
    out->slips = calloc(out->count, SL_SLIP_BYTES);
    SL_TRY(sl_have(out->slips, err));
    for (size_t i = 0; i < out->count; i++) {
        const struct sl_id *keeper = &v->keepers[i].id;
        sl_object_of(names, SL_OBJECT_SLIP, keeper, c->record.number, 0, 0, &out->names[i]);
        sl_rc rc = sl_mail_stored(e, keeper, v->care_identity, out->slips + i * SL_SLIP_BYTES, err);
        if (rc == SL_E_MISSING) /* a keeper that the author does not know yet */
            *absent |= 1u << i;
        else
            SL_TRY(rc);
    }
    return SL_OK;
}

static sl_rc forward(struct sl_carrying *c, size_t index, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_out) out = { 0 };
    struct sl_name_key names = { 0 };
    uint32_t absent = 0;

    SL_TRY(verify(c, index, err));
    SL_TRY(sl_secret_copy((struct sl_view){ c->session.name_key, sizeof c->session.name_key },
                          &names.bytes, err));
    sl_rc rc = rebuild(c, &c->reply.entries[index], &names, &out, &absent, err);
    sl_secret_free(names.bytes);
    SL_TRY(rc);
    if ((size_t)__builtin_popcount(absent) == out.count)
        return sl_fail(err, SL_E_REFUSED,
                       _("this reply file was made for other keepers than this key folder has\n"
                         "  give it to somebody who has the production's earlier keepers"));
    return sl_scribe_forward(c->scribe, &out, absent, err);
}

static sl_rc store(struct sl *sl, struct sl_carrying *c, struct sl_err *err)
{
    SL_TRY(sl_scribe_open(sl, c->open.home, c->open.vault, NULL, true, &c->scribe, err));
    for (size_t i = 0; i < c->reply.count; i++)
        if (c->is_new[i])
            SL_TRY(forward(c, i, err));
    SL_TRY(sl_scribe_commit(c->scribe, err));
    SL_TRY(sl_scribe_send(c->scribe, err));
    return sl_scribe_arrived(c->scribe, err);
}

sl_rc sl_mail_carry(struct sl *sl, const struct sl_home_at *at, const char *in,
                    struct sl_mail_report *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(carrying) c = { 0 };
    struct sl_mail_report carried = { 0 };

    SL_TRY(sl_vault_open_as(sl, at, 0, &c.open, err));
    SL_TRY(sl_mail_file_read(sl, in, c.open.vault, SL_MAIL_REPLY, &c.reply, err));
    c.open.people = true;
    SL_TRY(sl_vault_journal(sl, &c.open, false, &c.journal, err));
    SL_TRY(sl_mail_check_sender(c.journal, &c.reply, carried.sender, err));
    SL_TRY(check_all(&c, &carried.added, err));
    if (carried.added > 0)
        SL_TRY(store(sl, &c, err));
    sl_words_of("mail", (struct sl_view){ c.reply.digest, sizeof c.reply.digest }, carried.words);
    carried.made = c.reply.head.made;
    carried.entries = c.reply.count;
    *ret = carried;
    return SL_OK;
}
