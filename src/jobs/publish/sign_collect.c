/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks the trustees, through the journal, to sign a text for the film-makers, and collects their
 * signatures from the journal and from files. Any member can collect them.
 */
#include <stdio.h>

#include "base/message.h"
#include "format/signing_bodies.h"
#include "keeper_changes/received.h"
#include "members/signers_state.h"
#include "members/trusted_entries.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "publish/letter_files.h"
#include "publish/sign_text.h"
#include "signing/signature_search.h"
#include "signing/withdrawal.h"
#include "text/text.h"
#include "user_files/files.h"
#include "user_files/stream.h"

#define RECEIVED_FILE_MAX (4u << 20) /* A saved mail may quote the text and its attachments. */

void sl_sign_collector_clear(struct sl_sign_collector *collector)
{
    sl_signers_state_clear(&collector->signers_state);
    sl_journal_free(collector->journal);
    sl_production_clear(&collector->prod);
}

/* ---- requesting signatures ---- */

bool sl_sign_text_is_requested(const struct sl_vault *v, const struct sl_journal *j,
                               struct sl_view text, bool *by_me)
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of(text, hash);
    *by_me = sl_trusted_has_own_entry(j, v, SL_ENTRY_TEXT, hash);
    return sl_trusted_next_entry_about(j, SL_ENTRY_TEXT, hash, NULL) != NULL;
}

sl_rc sl_sign_text_send_request(struct sl *sl, struct sl_production *prod,
                                const struct sl_journal *j, const struct sl_text_body *request,
                                const struct sl_signers_state *signers_state, struct sl_err *err)
{
    const struct sl_trustee_info *trustees = signers_state != NULL ? signers_state->trustees : NULL;
    size_t count = signers_state != NULL ? signers_state->quorum.count : 0;
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       journal_body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_text_journal_body fields = { 0 };
    struct sl_age_recipient recipients[SL_TRUSTEES_MAX];
    struct sl_entry_content content = { .kind = SL_ENTRY_TEXT, .recipients = recipients };

    if (j != NULL && sl_production_is_own_key_revoked(prod->vault, j))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("key-revoked"),
                          _("the administrator revoked the key of this key folder, so no trustee "
                            "would see the text that you want them to sign"));
    if (request->purpose == SL_TEXT_SIGNERS)
        fields.signers_file = request->text;
    sl_sha256_of(request->text, fields.text_hash);
    SL_TRY(sl_text_body_write(request, &body, err));
    SL_TRY(sl_text_journal_body_write(&fields, &journal_body, err));
    content.body = sl_buf_view(&body);
    content.journal_body = sl_buf_view(&journal_body);
    if (trustees == NULL)
        trustees = sl_vault_current_trustees(prod->vault, &count);
    for (size_t i = 0; i < count; i++)
        recipients[content.recipient_count++] = trustees[i].recipient;
    return sl_signers_publish_entry(sl, prod, j, &content, err);
}

/* ---- collecting signatures ---- */

/* A signature file that was delivered offline, and put next to the text, counts like a signature
 * from the journal. */
static sl_rc tally_signature_file(struct sl_sign_collector *collector, struct sl_view text,
                                  unsigned number, const char *path,
                                  struct sl_signers_tally *signatures, bool *exists,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(4096);
    const struct sl_signers_file *signers_file = &collector->signers_state.parsed;
    struct sl_ssh_signature signature;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_file_read(collector->sl, path, _("signature"), &file, &cause);
    *exists = rc != SL_E_MISSING;
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
        return sl_fail_from(err, rc, &cause);
    if (rc == SL_OK && sl_ssh_signature_parse(sl_buf_view(&file), &signature) &&
        (signers_file->present >> number & 1) != 0 &&
        sl_constant_time_equal(signature.key, signers_file->keys[number - 1],
                               sizeof signature.key) &&
        sl_ssh_sign_verify(&signature, text)) {
        signatures->signed_mask |= 1u << number;
        signatures->refused_mask &= ~(1u << number);
        return SL_OK;
    }
    sl_warn(collector->sl, SL_TAG("signature-ignored", .file = sl_printable(path).text),
            _("'%s' is not a signature of this text by trustee '%s': it is left unchanged, and "
              "does not count"),
            sl_printable(path).text, collector->signers_state.trustees[number - 1].alias);
    signatures->signed_mask &= ~(1u << number);
    return SL_OK;
}

/* Recognises signatures by their content, because messengers and browsers rename files. */
static sl_rc tally_received_file(struct sl_sign_collector *collector,
                                 const struct sl_sign_text_args *args,
                                 struct sl_signers_tally *signatures, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(RECEIVED_FILE_MAX);
    struct sl_ssh_signature found[SL_TRUSTEES_MAX];
    size_t count = 0, valid = 0;

    SL_TRY(sl_file_read(collector->sl, args->options.signature, _("signature"), &file, err));
    SL_TRY(sl_text_find_signatures(sl_buf_view(&file), found, SL_TRUSTEES_MAX, &count, err));
    for (size_t i = 0; i < count; i++) {
        unsigned number = sl_signature_signer_number(&collector->signers_state.parsed, &found[i]);
        if (number == 0 || !sl_ssh_sign_verify(&found[i], args->body.text))
            continue;
        signatures->signatures[number - 1] = found[i];
        signatures->signed_mask |= 1u << number;
        signatures->refused_mask &= ~(1u << number);
        valid++;
    }
    if (valid == 0)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("no-signature"),
                          _("'%s' contains no trustee's signature of this text"),
                          sl_printable(args->options.signature).text);
    return SL_OK;
}

static sl_rc collect_signatures(struct sl_sign_collector *collector,
                                const struct sl_sign_text_args *args,
                                struct sl_signers_tally *signatures, struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];

    if (collector->journal != NULL)
        SL_TRY(sl_signers_collect_signatures(collector->journal, &collector->signers_state.quorum,
                                             &collector->signers_state.parsed, args->body.text,
                                             signatures, err));
    if (args->options.signature != NULL)
        SL_TRY(tally_received_file(collector, args, signatures, err));
    for (unsigned i = 1; i <= collector->signers_state.quorum.count; i++) {
        bool exists = false;
        SL_TRY(sl_letter_signature_path(args->path, i, path, err));
        SL_TRY(tally_signature_file(collector, args->body.text, i, path, signatures, &exists, err));
        if (exists || (signatures->signed_mask >> i & 1) == 0 || args->dry_run)
            continue;
        SL_TRY(sl_letter_write_signature(collector->sl, path, &signatures->signatures[i - 1],
                                         &exists, err));
    }
    return SL_OK;
}

static void fill_signature_result(const struct sl_sign_collector *collector,
                                  const struct sl_sign_text_args *args,
                                  const struct sl_signers_tally *signatures,
                                  struct sl_signed_text *ret)
{
    const struct sl_withdrawal_tally tally = sl_withdrawal_count_signatures(
        collector->signers_state.parsed.need, signatures->signed_mask, args->objectors);

    ret->need = tally.need;
    ret->trustees = collector->signers_state.quorum.count;
    ret->signers = tally.count;
    for (unsigned i = 1; i <= ret->trustees; i++) {
        struct sl_signer *signer = &ret->by[i - 1];
        (void)snprintf(signer->alias, sizeof signer->alias, "%s",
                       collector->signers_state.trustees[i - 1].alias);
        signer->yes = (signatures->signed_mask >> i & 1) != 0;
        signer->no = (signatures->refused_mask >> i & 1) != 0;
    }
}

sl_rc sl_sign_collector_open(struct sl *sl, const struct sl_key_location *at,
                             struct sl_sign_collector *ret, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    *ret = (struct sl_sign_collector){ .sl = sl };
    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &ret->prod, err));
    sl_received_allow_reading_copies(sl, &ret->prod, SL_RECEIVED_IF_AWAY);
    sl_rc rc = sl_production_sync_journal(sl, &ret->prod, false, &ret->journal, &cause);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    /* The command continues without the journal, because signatures may have arrived as files. */
    if (rc != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    SL_TRY(
        sl_signers_load_newest_available(sl, &ret->prod, ret->journal, &ret->signers_state, err));
    if (ret->signers_state.parsed.count > 0)
        return SL_OK;
    if (ret->signers_state.ambiguous.count > 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("signers-doubtful"),
                          _("there are several signers files in the journal, and Safelight cannot "
                            "tell which is genuine: get the right one as a file, and import it: "
                            "safelight signers --in VOICE.txt"));
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("no-signers-file"),
                      _("no signers file was found, so nobody could verify this signature\n"
                        "  if the film has one, import it: safelight signers --in VOICE.txt\n"
                        "  otherwise, create it once: safelight signers --out DIR"));
}

sl_rc sl_sign_obtain_signatures(struct sl_sign_collector *collector,
                                const struct sl_sign_text_args *args, struct sl_signed_text *ret,
                                struct sl_err *err)
{
    struct sl_signers_tally signatures = { 0 };

    SL_TRY(collect_signatures(collector, args, &signatures, err));
    fill_signature_result(collector, args, &signatures, ret);
    bool by_me = false;
    bool requested = sl_sign_text_is_requested(collector->prod.vault, collector->journal,
                                               args->body.text, &by_me);
    if (args->options.text != NULL)
        args->options.text(args->options.ctx, (const char *)args->body.text.at, args->body.text.len,
                           requested);
    if (ret->signers >= ret->need)
        return SL_OK;
    if (collector->journal != NULL && !args->options.collect) {
        if (!by_me && !args->dry_run)
            SL_TRY(sl_sign_text_send_request(collector->sl, &collector->prod, collector->journal,
                                             &args->body, &collector->signers_state, err));
        ret->asked = !requested;
        if (ret->asked)
            return SL_OK;
    }
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("waiting-for-trustees"),
        _("%u of the %u trustees needed have signed\n"
          "  run this again when more have signed, or put their signature files next to the text"),
        ret->signers, ret->need);
}

sl_rc sl_sign_require_signatures(struct sl_sign_collector *collector,
                                 const struct sl_sign_text_args *args, struct sl_signed_text *ret,
                                 struct sl_err *err)
{
    sl_rc rc = sl_sign_obtain_signatures(collector, args, ret, err);

    if (rc != SL_OK || ret->signers >= ret->need || args->dry_run)
        return rc;
    if (args->body.wait_days > 0)
        return sl_fail_as(
            err, SL_E_RETRY, SL_TAG("waiting-for-trustees"),
            _("the trustees have the text, and are asked to sign it after %u days "
              "without a check-in from you\n"
              "  offload the finished film, so that others can restore and publish it "
              "without you: safelight offload"),
            args->body.wait_days);
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("waiting-for-trustees"),
                      _("the trustees have been asked to sign the text: %u of %u are needed\n"
                        "  run this again when they have signed"),
                      ret->need, ret->trustees);
}

/* ---- signers files of previous trustees ---- */

sl_rc sl_sign_select_signers_file(struct sl_sign_collector *collector,
                                  sl_sign_signers_filter *filter, void *ctx, struct sl_err *err)
{
    uint32_t epoch = collector->signers_state.quorum.epoch;
    bool matches = false;

    if (epoch > 0)
        SL_TRY(filter(ctx, &collector->signers_state, &matches, err));
    while (epoch > 0 && !matches) {
        struct sl_signers_state previous;
        sl_rc rc = sl_signers_load_newest_before_epoch(collector->sl, &collector->prod,
                                                       collector->journal, epoch, &previous, err);
        if (rc == SL_OK && previous.parsed.count > 0)
            rc = filter(ctx, &previous, &matches, err);
        epoch = previous.quorum.epoch;
        struct sl_signers_state unused = matches ? collector->signers_state : previous;
        if (matches)
            collector->signers_state = previous;
        sl_signers_state_clear(&unused);
        SL_TRY(rc);
    }
    return SL_OK;
}

sl_rc sl_sign_collect_old_trustees_signatures(struct sl_sign_collector *collector, const char *path,
                                              bool dry_run, struct sl_sign_handover_count *ret,
                                              struct sl_err *err)
{
    struct sl_sign_collector previous = { .sl = collector->sl,
                                          .prod = collector->prod,
                                          .journal = collector->journal };
    const struct sl_sign_text_args args = {
        .body.text = sl_buf_view(&collector->signers_state.file), .path = path, .dry_run = dry_run
    };
    struct sl_signers_tally signatures = { 0 };

    *ret = (struct sl_sign_handover_count){ 0 };
    sl_rc rc = sl_signers_load_newest_before_epoch(
        collector->sl, &previous.prod, collector->journal, collector->signers_state.quorum.epoch,
        &previous.signers_state, err);
    if (rc == SL_OK && previous.signers_state.parsed.count > 0) {
        rc = collect_signatures(&previous, &args, &signatures, err);
        ret->need = previous.signers_state.parsed.need;
        ret->signers = (unsigned)__builtin_popcount(signatures.signed_mask);
    }
    /* The other members of `previous` are borrowed, and must not be cleared. */
    sl_signers_state_clear(&previous.signers_state);
    return rc;
}

/* ---- the `sign` command ---- */

sl_rc sl_sign_letter_as_filmmakers(struct sl *sl, const struct sl_sign_letter *job,
                                   const struct sl_sign_options *options,
                                   struct sl_signed_text *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    SL_AUTO_CLEAR(sign_collector) collector = { 0 };
    bool exists = false;

    /* On standard input, the passphrase precedes the text. */
    const bool key_first = sl_stream_is_stdio_path(job->text) && job->out != NULL;
    if (key_first)
        SL_TRY(sl_sign_collector_open(sl, &job->at, &collector, err));
    SL_TRY(sl_letter_read_for_signing(sl, job, &letter, ret->text, err));
    sl_letter_sha256_hex(sl_buf_view(&letter), ret->sha256);
    if (!key_first)
        SL_TRY(sl_sign_collector_open(sl, &job->at, &collector, err));
    const struct sl_sign_text_args args = { .body = { .purpose = SL_TEXT_LETTER,
                                                      .text = sl_buf_view(&letter) },
                                            .path = ret->text,
                                            .dry_run = job->dry_run,
                                            .options = *options };
    if (job->out != NULL && !job->dry_run)
        SL_TRY(sl_letter_create_file_unless_identical(sl, job->out, sl_buf_view(&letter), &exists,
                                                      err));
    return sl_sign_obtain_signatures(&collector, &args, ret, err);
}
