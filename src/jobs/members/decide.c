/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight kit believe`: the administrator accepts or rejects a roll, or a withdrawal of consent,
 * that was written with a revoked or unknown key. An accepted roll is recorded as SL_ENTRY_TRUSTED,
 * and every other decision as SL_ENTRY_DECISION.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "context/entry_writer.h"
#include "format/control_bodies.h"
#include "format/decision.h"
#include "journal/decisions.h"

static sl_rc find_entry_by_id(const struct sl_journal *j, const char *id, sl_kind_set kinds,
                              struct sl_journal_entry *ret, uint8_t hash[SL_SHA256_BYTES],
                              struct sl_err *err)
{
    if (id == NULL)
        id = "";
    const size_t len = strlen(id);
    char entry_id[SL_ENTRY_ID_TEXT];

    if (len < SL_DECISION_ID_DIGITS || len >= SL_ENTRY_ID_TEXT ||
        strspn(id, "0123456789abcdef") != len)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is not the id of a roll to trust: give %u or more characters, as "
                         "safelight status shows them"),
                       sl_printable(id).text, SL_DECISION_ID_DIGITS);
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (!sl_entry_kind_is_known(e.kind) || (kinds >> e.kind & 1) == 0)
            continue;
        SL_TRY(sl_journal_entry_hash(j, &e, hash, err));
        sl_hex_encode((struct sl_view){ hash, SL_SHA256_BYTES }, entry_id);
        if (memcmp(entry_id, id, len) != 0)
            continue;
        *ret = e;
        return SL_OK;
    }
    SL_TRY(sl_journal_io_status(j, err));
    return sl_fail_as(
        err, SL_E_MISSING, SL_TAG("footage-not-found"),
        _("no reachable keeper has a roll with the id '%s', or such a withdrawal of consent\n"
          "  see: safelight status"),
        id);
}

static sl_rc check_roll_decidable(const struct sl_journal_entry *e, struct sl_err *err)
{
    if (sl_decision_is_by_untrusted_key(e))
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   e->trust == SL_TRUST_YES
                       ? _("this roll is already trusted")
                       : _("this roll cannot be accepted: its journal entry is invalid, or its "
                           "author was not allowed to offload\n"
                           "  see: safelight entry list"));
}

static sl_rc check_consent_withdrawal_decidable(const struct sl_journal *j,
                                                const struct sl_journal_entry *e,
                                                const uint8_t hash[SL_SHA256_BYTES],
                                                struct sl_err *err)
{
    if (!sl_decision_is_by_untrusted_key(e) ||
        sl_journal_session_at(j, e->session).role == SL_ROLE_CAPTURE)
        return sl_fail(err, SL_E_REFUSED,
                       _("there is nothing to decide: this entry is not a withdrawal of consent by "
                         "a revoked or unknown key"));
    if (sl_decision_on_entry(j, e, hash) == SL_ACCEPTED)
        return sl_fail(
            err, SL_E_REFUSED,
            _("this withdrawal of consent is already accepted\n"
              "  if the witness consents again, record that: safelight testimony sort ID"));
    return SL_OK;
}

static sl_rc encode_sessions_to_trust(const struct sl_journal *j,
                                      const struct sl_journal_entry *last, struct sl_buf *body,
                                      uint64_t *sessions, struct sl_err *err)
{
    /* The body of the entry takes about 56 KiB, too much for the stack. */
    struct sl_revocation_body *trusted = calloc(1, sizeof *trusted);

    SL_TRY(sl_check_alloc(trusted, err));
    sl_rc rc = sl_journal_list_sessions_to_trust(j, last, trusted, err);
    if (rc == SL_OK)
        rc = sl_trusted_body_write(trusted, body, err);
    *sessions = trusted->count;
    free(trusted);
    return rc;
}

static sl_rc publish_trust_decision(struct sl *sl, const struct sl_home_at *at, const char *id,
                                    sl_kind_set kinds, enum sl_decision decision,
                                    struct sl_kit_decided *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_decision_body d = { .decision = (uint16_t)decision };
    struct sl_journal_entry e = { 0 };

    *ret = (struct sl_kit_decided){ 0 };
    SL_TRY(sl_production_open_requiring_role(sl, at, SL_ROLE_ADMIN, &prod, err));
    SL_TRY(sl_production_load_journal(sl, &prod, true, &j, err));
    /* The journal may have just shown that this administrator was replaced. */
    SL_TRY(sl_production_require_admin(prod.vault, err));
    if (decision != SL_DECISION_REJECT_UNKNOWN) {
        SL_TRY(find_entry_by_id(j, id, kinds, &e, d.entry, err));
        const struct sl_journal_session s = sl_journal_session_at(j, e.session);
        SL_TRY(sl_journal_io_status(j, err));
        ret->withdrawal = e.kind == SL_ENTRY_TESTIMONY;
        SL_TRY(ret->withdrawal ? check_consent_withdrawal_decidable(j, &e, d.entry, err)
                               : check_roll_decidable(&e, err));
        memcpy(d.key, s.summary.author, sizeof d.key);
        (void)snprintf(ret->work.author, sizeof ret->work.author, "%s", s.author);
        ret->work.claimed = e.claimed_time;
    }
    const bool trusts_roll = decision == SL_DECISION_ACCEPT && !ret->withdrawal;
    SL_TRY(trusts_roll ? encode_sessions_to_trust(j, &e, &body, &ret->work.sessions, err)
                       : sl_decision_write(&d, &body, err));
    const struct sl_entry_content content = { .kind = trusts_roll ? SL_ENTRY_TRUSTED
                                                                  : SL_ENTRY_DECISION,
                                              .journal_body = sl_buf_view(&body) };
    return sl_entries_publish(sl, &prod, j, &content, 1, err);
}

sl_rc sl_kit_decide(struct sl *sl, const struct sl_home_at *at, const char *entry,
                    enum sl_decision decision, struct sl_kit_decided *ret, struct sl_err *err)
{
    return publish_trust_decision(sl, at, entry, SL_KIND(PART) | SL_KIND(TESTIMONY), decision, ret,
                                  err);
}

/* Marks a roll that was written with a revoked or unknown key as trusted. */
sl_rc sl_kit_believe_roll(struct sl *sl, const struct sl_home_at *at, const char *entry,
                          struct sl_kit_believed *ret, struct sl_err *err)
{
    struct sl_kit_decided done;

    const sl_rc rc =
        publish_trust_decision(sl, at, entry, SL_KIND(PART), SL_DECISION_ACCEPT, &done, err);
    *ret = done.work;
    return rc;
}
