/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes and opens journal files, and writes reply files. carry.c stores a reply at the
 * keepers.
 */
#include <safelight/mail.h>

#include <assert.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "context/files.h"
#include "context/mail_copy.h"
#include "context/quorum.h"
#include "crypto/verification_code.h"
#include "home/lost_keepers.h"
#include "journal/mail.h"
#include "journal/remembered.h"
#include "journal/rollback_check.h"
#include "members/identity.h"

#define MAIL_BYTES 5000000u /* what nearly every mail server accepts */

static void code_of(const uint8_t digest[SL_SHA256_BYTES], struct sl_mail_report *ret)
{
    sl_words_of("mail", (struct sl_view){ digest, SL_SHA256_BYTES }, ret->words);
}

static sl_rc write_file(struct sl *sl, const struct sl_vault *v, const char *out,
                        const struct sl_buf *content, struct sl_mail_report *ret,
                        struct sl_err *err)
{
    uint8_t digest[SL_SHA256_BYTES];

    SL_TRY(sl_mail_file_write(sl, out, v, sl_buf_view(content), digest, &ret->bytes, err));
    code_of(digest, ret);
    if (ret->bytes > MAIL_BYTES)
        sl_tell(sl, SL_SAY_WARNING, _("the file has %s, which some mail servers do not accept"),
                sl_amount_of(ret->bytes).text);
    return SL_OK;
}

/* ---- make ---- */

static void count_keepers(struct sl *sl, const struct sl_journal *j, struct sl_mail_report *ret)
{
    for (size_t i = 0; i < j->keeper_count; i++) {
        ret->keepers += sl_vault_lost(j->vault, i) ? 0 : 1;
        ret->answered += sl_vault_lost(j->vault, i) || j->keepers[i].away ? 0 : 1;
    }
    if (ret->answered < ret->keepers)
        sl_tell(sl, SL_SAY_WARNING,
                _("only %u of %u keepers answered: the file lacks any entries that only the others "
                  "have"),
                ret->answered, ret->keepers);
}

sl_rc sl_mail_make(struct sl *sl, const struct sl_home_at *at, const char *out,
                   struct sl_mail_report *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) o = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(mail_writer) w = { 0 };
    struct sl_mail_head head = { .kind = SL_MAIL_JOURNAL, .made = sl_people_now(sl) };
    struct sl_mail_report made = { .made = head.made };
    struct sl_mail_chosen chosen = { 0 };

    SL_TRY(sl_file_must_be_new(sl, out, err));
    SL_TRY(sl_vault_open_as(sl, at, 0, &o, err));
    SL_TRY(sl_vault_journal(sl, &o, false, &j, err));
    if (sl_vault_is_revoked(o.vault, j)) {
        (void)sl_fail(err, SL_E_REFUSED,
                      _("the key of this key folder is revoked, so nobody would open its file"));
        return sl_fail_kind(err, SL_E_REFUSED, "mail-revoked");
    }
    memcpy(head.production, o.vault->production, sizeof head.production);
    made.missing = head.missing = j->missing;
    made.newest = sl_journal_newest(j, NULL, head.made);
    count_keepers(sl, j, &made);
    SL_TRY(sl_mail_begin(&w, &head, err));
    SL_TRY(sl_journal_to_mail(j, &o.voice, &w, &chosen, err));
    made.entries = chosen.entries;
    if (chosen.left_out > 0)
        sl_tell(sl, SL_SAY_WARNING,
                _("untrusted entries that were left out to keep the file small: %ju"),
                (uintmax_t)chosen.left_out);
    SL_TRY(write_file(sl, o.vault, out, &w.content, &made, err));
    *ret = made;
    return SL_OK;
}

/* ---- open ---- */

static sl_rc judge_file(struct sl *sl, const struct sl_vault_open *o, const struct sl_mail *file,
                        struct sl_journal **j, struct sl_mail_report *ret, struct sl_err *err)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    size_t added = 0;

    SL_TRY(sl_mail_journal_with(o, file, ret->sender, &added, j, err));
    sl_sign_key_public(&o->vault->sign, mine);
    code_of(file->digest, ret);
    ret->made = file->head.made;
    ret->newest = sl_journal_newest(*j, mine, sl_people_now(sl));
    ret->entries = file->count;
    ret->added = added;
    /* The sender may have seen entries that nothing in the file refers to. */
    ret->missing = file->head.missing > (*j)->missing ? file->head.missing : (*j)->missing;
    return sl_journal_sound(*j, err);
}

sl_rc sl_mail_open(struct sl *sl, const struct sl_mail_open *job, struct sl_mail_report *ret,
                   struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) o = { 0 };
    SL_AUTO_CLEAR(mail) file = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_mail_report shown = { 0 };

    SL_TRY(sl_vault_open_as(sl, &job->at, 0, &o, err));
    SL_TRY(sl_mail_file_read(sl, job->in, o.vault, SL_MAIL_JOURNAL, &file, err));
    SL_TRY(judge_file(sl, &o, &file, &j, &shown, err));
    *ret = shown;
    if (shown.missing > 0 && !job->incomplete) { /* MAIL-8 */
        (void)sl_fail(err, SL_E_REFUSED,
                      _("this file lacks journal entries that are known to exist (%ju), and they "
                        "may revoke a key or pass a motion: nothing was saved\n"
                        "  ask another person for a new file, made with all keepers connected\n"
                        "  if the others confirm that these entries are lost, add --incomplete"),
                      (uintmax_t)shown.missing);
        return sl_fail_kind(err, SL_E_REFUSED, "mail-incomplete");
    }
    if (job->dry_run)
        return SL_OK;
    if (job->confirm != NULL)
        SL_TRY(job->confirm(job->who, &shown, err));
    SL_TRY(sl_mail_copy_add(&o, &file, j->missing, err));
    sl_remember_journal(j, o.home, &o.voice);
    /* A keeper comes before the copy, so one that lacks these entries must be noticed. */
    return sl_journal_recall(j, o.home, &o.voice, err);
}

/* ---- reply ---- */

sl_rc sl_mail_reply(struct sl *sl, const struct sl_home_at *at, const char *out,
                    struct sl_mail_report *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) o = { 0 };
    SL_AUTO_CLEAR(mail) reply = { 0 };
    struct sl_mail_report made = { .made = sl_people_now(sl) };
    bool rolls = false;

    SL_TRY(sl_file_must_be_new(sl, out, err));
    SL_TRY(sl_vault_open_as(sl, at, 0, &o, err));
    SL_TRY(sl_mail_outbox(&o, made.made, &reply, &rolls, err));
    if (rolls)
        sl_tell(sl, SL_SAY_WARNING,
                _("footage is waiting in this key folder, and a reply file does not contain it\n"
                  "  connect the keepers, and run: safelight send"));
    if (reply.count == 0) {
        (void)sl_fail(err, SL_E_MISSING,
                      _("there is nothing to reply: no answer or request is waiting in this key "
                        "folder"));
        return sl_fail_kind(err, SL_E_MISSING, "mail-nothing");
    }
    made.entries = reply.count;
    SL_TRY(write_file(sl, o.vault, out, &reply.content, &made, err));
    *ret = made;
    return SL_OK;
}

/* ---- the home's copy ---- */

sl_rc sl_mail_forget(struct sl *sl, const struct sl_home_at *at, bool *had, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) o = { 0 };

    SL_TRY(sl_vault_open_as(sl, at, 0, &o, err));
    sl_rc rc = sl_mail_copy_forget(&o, err);
    if (rc != SL_OK && rc != SL_E_MISSING)
        return rc;
    *had = rc == SL_OK;
    return SL_OK;
}

static sl_rc count_waiting(const struct sl_vault_open *o, uint64_t *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(mail) own = { 0 }, copy = { 0 }, both = { 0 };
    size_t only_own = 0;

    SL_TRY(sl_mail_outbox(o, 0, &own, NULL, err));
    SL_TRY(sl_mail_copy_read(o, &copy, err));
    SL_TRY(sl_mail_merge(&own, &copy, &both, &only_own, err));
    *ret = only_own;
    return SL_OK;
}

static sl_rc find_source(struct sl *sl, struct sl_vault_open *o, struct sl_mail_state *ret,
                         struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    struct sl_err why = { 0 };

    o->people = true;
    sl_rc rc = sl_vault_journal_or_mail(sl, o, &j, &why);
    if (rc == SL_E_RETRY) {
        ret->source =
            strcmp(why.kind, "mail-outdated") == 0 ? SL_MAIL_FROM_OUTDATED : SL_MAIL_FROM_NOWHERE;
        return SL_OK;
    }
    if (rc != SL_OK) {
        (void)sl_fail(err, rc, "%s", why.text);
        return sl_fail_kind(err, rc, why.kind);
    }
    sl_sign_key_public(&o->vault->sign, mine);
    ret->source = sl_journal_is_mail(j) ? SL_MAIL_FROM_COPY : SL_MAIL_FROM_KEEPERS;
    ret->newest = sl_journal_newest(j, mine, sl_people_now(sl));
    return sl_journal_sound(j, err);
}

static sl_rc describe_people(const struct sl_vault *v, struct sl_mail_state *ret,
                             struct sl_err *err)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    struct sl_quorum q;
    size_t count = 0;
    const struct sl_trustee_info *trustees = sl_vault_trustees(v, &count);

    static_assert(sizeof ret->trustees / sizeof *ret->trustees >= SL_TRUSTEES_MAX,
                  "the public API has room for every trustee");
    ret->role = v->role == SL_ROLE_MAKER     ? "maker"
                : v->role == SL_ROLE_TRUSTEE ? "trustee"
                                             : "member";
    sl_sign_key_public(&v->sign, mine);
    sl_words_of("key", (struct sl_view){ mine, sizeof mine }, ret->key_words);
    if (v->quorum_bytes == 0)
        return SL_OK;
    SL_TRY(sl_vault_quorum(v, &q, err));
    ret->quorum = q.need;
    ret->trustee_count = (unsigned)count;
    for (size_t i = 0; i < count; i++)
        memcpy(ret->trustees[i], trustees[i].alias, sizeof trustees[i].alias);
    return SL_OK;
}

sl_rc sl_mail_state(struct sl *sl, const struct sl_home_at *at, struct sl_mail_state *ret,
                    struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) o = { 0 };
    struct sl_mail_state state = { 0 };

    SL_TRY(sl_vault_open_as(sl, at, 0, &o, err));
    SL_TRY(find_source(sl, &o, &state, err));
    if (state.source != SL_MAIL_FROM_KEEPERS) /* otherwise loading has just sent them */
        SL_TRY(count_waiting(&o, &state.waiting, err));
    SL_TRY(describe_people(o.vault, &state, err));
    *ret = state;
    return SL_OK;
}
