/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Submits a testimony: one entry for the text, then one for each attachment, in a session that
 * holds nothing else (TELL-5). The text is safe before the first attachment is uploaded, which may
 * take hours.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "card/card.h"
#include "entry_writing/entry_writer.h"
#include "home/state.h"
#include "journal/roles.h"
#include "lockers/quorum.h"
#include "offload/offload.h"
#include "quorum/locker_text.h"
#include "testimony/default_locker.h"
#include "testimony/internal.h"

/* The roll's name has this many digits of the testimony's id, enough to avoid collisions. */
#define ROLL_ID_DIGITS 16

static sl_rc encode_testimony_body(const struct sl_testimony_field *fields, size_t count,
                                   struct sl_view text, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_WIPED encoded_fields = { 0 };

    SL_TRY(sl_wiped_buf_new(SL_TESTIMONY_FIELDS_BYTES_MAX + 1, &encoded_fields, err));
    SL_TRY(sl_testimony_encode_fields(fields, count, &encoded_fields, err));
    const struct sl_testimony content = { sl_buf_view(&encoded_fields), text };
    SL_TRY(sl_wiped_buf_new(SL_TESTIMONY_BYTES_MAX, ret, err));
    return sl_testimony_write(&content, ret, err);
}

/* A testimony entry is encrypted to exactly one recipient (TELL-3). */
struct entry_keys {
    struct sl_age_recipient recipient;
    /* A statement's private key, encrypted to the trustees; otherwise empty. It is stored in the
     * entry's journal body. */
    struct sl_buf wrapped_key;
    /* The journal body's salt, which also identifies the author (TELL-16). */
    uint8_t salt[SL_SALT_BYTES];
};

static sl_rc write_testimony_entry(struct sl_entry_writer *writer, const struct entry_keys *keys,
                                   const struct sl_testimony_field *fields, size_t count,
                                   struct sl_view text, struct sl_err *err)
{
    SL_AUTO_WIPED body = { 0 };

    SL_TRY(encode_testimony_body(fields, count, text, &body, err));
    const struct sl_entry_content content = { .kind = SL_ENTRY_TESTIMONY,
                                              .body = sl_buf_view(&body),
                                              .recipients = &keys->recipient,
                                              .recipient_count = 1,
                                              .journal_body = sl_buf_view(&keys->wrapped_key),
                                              .journal_body_salt = keys->salt };
    return sl_entry_writer_add(writer, &content, err);
}

static sl_rc submit_single_entry(struct sl *sl, struct sl_production *prod,
                                 const struct sl_journal *j, const struct entry_keys *keys,
                                 const struct sl_testimony_field *fields, size_t count,
                                 struct sl_view text, struct sl_err *err)
{
    SL_AUTO_FREE(entry_writer) *writer = NULL;

    SL_TRY(sl_entry_writer_open_date_only(sl, prod->home, prod->vault, j, &writer, err));
    SL_TRY(write_testimony_entry(writer, keys, fields, count, text, err));
    SL_TRY(sl_entry_writer_commit(writer, err));
    SL_TRY(sl_entry_writer_send(writer, err));
    return sl_entry_writer_check_delivered(writer, err);
}

sl_rc sl_testimony_submit_entry(struct sl *sl, struct sl_production *prod,
                                const struct sl_journal *j, int locker,
                                const struct sl_testimony_field *fields, size_t count,
                                struct sl_view text, struct sl_err *err)
{
    struct entry_keys keys = { 0 };

    if (locker >= 0)
        keys.recipient = prod->vault->lockers[locker].recipient;
    else
        sl_age_identity_to_recipient(prod->vault->person, &keys.recipient);
    return submit_single_entry(sl, prod, j, &keys, fields, count, text, err);
}

sl_rc sl_testimony_submit_fields(struct sl *sl, struct sl_production *prod,
                                 const struct sl_age_recipient *recipient,
                                 const struct sl_testimony_field *fields, size_t count,
                                 struct sl_err *err)
{
    const struct entry_keys keys = { .recipient = *recipient };

    return submit_single_entry(sl, prod, NULL, &keys, fields, count, (struct sl_view){ 0 }, err);
}

/* ---- Journal entries for the text and the attachments ---- */

static void format_attachment_roll_name(const struct sl_testimony_draft *draft,
                                        char ret[SL_ALIAS_MAX + 1])
{
    (void)snprintf(ret, SL_ALIAS_MAX + 1, SL_DEFAULT_LOCKER_ROLL_PREFIX "%.*s", ROLL_ID_DIGITS,
                   draft->id);
}

static sl_rc write_attachment_entry(struct sl_testimony_draft *draft,
                                    struct sl_entry_writer *writer, const struct entry_keys *keys,
                                    const struct sl_testimony_attachment *file, struct sl_err *err)
{
    char id[SL_TESTIMONY_HEX_TEXT] = "", sha256[SL_HEX_LEN(SL_SHA256_BYTES) + 1] = "", bytes[24];
    char roll[SL_ALIAS_MAX + 1];
    struct sl_id random_id;

    sl_id_generate(&random_id);
    sl_hex_encode((struct sl_view){ random_id.bytes, sizeof random_id.bytes }, id);
    sl_hex_encode((struct sl_view){ file->sha256, sizeof file->sha256 }, sha256);
    (void)snprintf(bytes, sizeof bytes, "%" PRIu64, file->bytes);
    format_attachment_roll_name(draft, roll);
    const struct sl_testimony_field fields[] = {
        { "id", sl_view_of(id) },           { "what", sl_view_of("file") },
        { "about", sl_view_of(draft->id) }, { "bytes", sl_view_of(bytes) },
        { "name", sl_view_of(file->name) }, { "roll", sl_view_of(roll) },
        { "sha256", sl_view_of(sha256) },   { "sealed", sl_view_of(file->encrypted ? "age" : "") },
    };
    /* The testimony's key decrypts this entry too, so the key is not stored again. */
    const struct entry_keys file_keys = { .recipient = keys->recipient };
    return write_testimony_entry(writer, &file_keys, fields, sizeof fields / sizeof *fields,
                                 (struct sl_view){ 0 }, err);
}

static sl_rc write_draft_entries(struct sl_testimony_draft *draft, struct sl_entry_writer *writer,
                                 const struct entry_keys *keys, struct sl_err *err)
{
    const struct sl_testimony_field fields[] = { { "id", sl_view_of(draft->id) },
                                                 { "what", sl_view_of("told") },
                                                 { "about", sl_view_of(draft->about) } };

    SL_TRY(write_testimony_entry(writer, keys, fields, sizeof fields / sizeof *fields,
                                 sl_buf_view(&draft->text), err));
    for (size_t i = 0; i < draft->file_count; i++)
        SL_TRY(write_attachment_entry(draft, writer, keys, &draft->files[i], err));
    return sl_entry_writer_commit(writer, err);
}

/* ---- Uploading the attachments ---- */

/* Attachments are uploaded by an offload. Its informational messages are about cards, so this
 * filter drops them. */
struct report_filter {
    const struct sl_reporter *target;
};

static void forward_unless_info(void *ctx, enum sl_level level, const char *text,
                                const struct sl_meaning *meaning)
{
    const struct report_filter *filter = ctx;

    if (level != SL_LEVEL_INFO)
        filter->target->report(filter->target->ctx, level, text, meaning);
}

static bool is_cancelled(void *ctx)
{
    const struct report_filter *filter = ctx;

    return filter->target->is_cancelled != NULL &&
           filter->target->is_cancelled(filter->target->ctx);
}

static void forward_progress(void *ctx, const struct sl_progress *progress)
{
    const struct report_filter *filter = ctx;

    if (filter->target->progress != NULL)
        filter->target->progress(filter->target->ctx, progress);
}

/* After a finished offload, every file is at the keepers or encrypted in the spool. That is enough
 * here, although "safe to format" demands more. Only the reasons below mean that data is
 * missing. */
static bool are_all_files_stored(const struct sl_verdict *verdict, size_t file_count)
{
    static const char *const fatal_reasons[] = { "left-out", "reading", "unfinished", "home-away",
                                                 "damaged" };
    bool complete = verdict->files == file_count;

    for (unsigned i = 0; i < verdict->reason_count && i < SL_REASON_MAX; i++)
        for (size_t k = 0; k < sizeof fatal_reasons / sizeof *fatal_reasons; k++)
            complete &= strcmp(verdict->reason_kinds[i], fatal_reasons[k]) != 0;
    return complete;
}

static sl_rc upload_attachments(struct sl_testimony_draft *draft, struct sl_production *prod,
                                struct sl_err *err)
{
    struct sl_card_listed_file sources[SL_ATTACHMENTS_MAX];
    char roll[SL_ALIAS_MAX + 1];
    struct report_filter report_filter = { &prod->reporter };
    const struct sl_reporter reporter = { &report_filter, is_cancelled, forward_unless_info,
                                          forward_progress };
    /* A verdict takes about 30 KiB, so it is not on the stack. */
    struct sl_verdict *verdict = calloc(1, sizeof *verdict);
    unsigned dropped = 0;

    SL_TRY(sl_check_alloc(verdict, err));
    format_attachment_roll_name(draft, roll);
    for (size_t i = 0; i < draft->file_count; i++)
        sources[i] =
            (struct sl_card_listed_file){ draft->files[i].stored_name, draft->files[i].path };
    const struct sl_offload_args args = { .os = sl_context_os(draft->sl),
                                          .reporter = &reporter,
                                          .home = prod->home,
                                          .vault = prod->vault,
                                          .journal = &prod->journal,
                                          .card = draft->source_dir,
                                          .listed_files = sources,
                                          .listed_count = draft->file_count,
                                          .date_only = true,
                                          .locker = draft->locker,
                                          .roll = roll,
                                          .without = prod->vault->lost,
                                          .kit = prod->is_kit,
                                          .low_memory = prod->low_memory };
    sl_rc rc = sl_offload_run(&args, verdict, err);
    bool complete = are_all_files_stored(verdict, draft->file_count);
    free(verdict);
    if (rc == SL_E_UNSAFE && complete) {
        if (err != NULL)
            *err = (struct sl_err){ 0 };
        (void)sl_state_delete_by_roll_name(prod->home, prod->vault, roll, false, &dropped, NULL);
        return SL_OK;
    }
    return rc;
}

/* ---- Choosing the encryption key ---- */

static void entry_keys_clear(struct entry_keys *keys)
{
    sl_buf_clear(&keys->wrapped_key);
}
#define AUTO_ENTRY_KEYS __attribute__((cleanup(entry_keys_clear))) struct entry_keys

/* Generates a key for this statement alone, and encrypts it so that a quorum of trustees can unlock
 * it. The private key is wiped before the function returns. */
static sl_rc generate_statement_key(const struct sl_vault *v, const struct sl_journal *j,
                                    const struct sl_entry_writer *writer, struct entry_keys *ret,
                                    struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_locker_key encrypted_key;
    struct sl_quorum quorum;
    uint8_t session[SL_SIGN_PUBLIC_BYTES], author[SL_SIGN_PUBLIC_BYTES];
    char name[SL_ALIAS_MAX + 1] = "";
    struct sl_id id;

    SL_TRY(sl_quorum_load_current(v, &quorum, err));
    SL_TRY(sl_age_identity_new(&identity, err));
    sl_entry_writer_session_key(writer, session);
    sl_testimony_key_id(session, &id);
    SL_TRY(sl_locker_key_encrypt(&quorum, &id, 0, identity, &encrypted_key, err));
    sl_age_identity_to_recipient(identity, &ret->recipient);
    sl_sign_get_public_key(&v->sign_key, author);
    /* The author's name stays empty without a journal to look it up in, and for the first
     * administrator, whose name depends on the reader's language. */
    if (j != NULL && !sl_constant_time_equal(author, v->admin, sizeof author))
        (void)sl_journal_role_of(j, author, name);
    sl_locker_text_make_author_salt(&encrypted_key, author, name, ret->salt);
    ret->wrapped_key = sl_buf_upto(SL_LOCKER_KEY_BYTES_MAX);
    return sl_locker_key_write(&encrypted_key, &ret->wrapped_key, err);
}

static sl_rc choose_entry_keys(const struct sl_testimony_draft *draft, const struct sl_journal *j,
                               const struct sl_entry_writer *writer, struct entry_keys *ret,
                               struct sl_err *err)
{
    if (draft->audience == SL_AUDIENCE_TRUSTEES)
        return generate_statement_key(draft->vault, j, writer, ret, err);
    ret->recipient = draft->audience == SL_AUDIENCE_PERSON
                         ? draft->recipient
                         : draft->vault->lockers[draft->locker].recipient;
    return SL_OK;
}

/* ---- Submitting the draft to the keepers ---- */

static sl_rc check_can_submit(const struct sl_testimony_draft *draft, const struct sl_vault *v,
                              struct sl_err *err)
{
    if (draft->text.len == 0 && draft->file_count == 0)
        return sl_fail(err, SL_E_USAGE, _("nothing was submitted: there is no text and no file"));
    if (draft->file_count > 0 && v->role == SL_ROLE_TRUSTEE)
        return sl_fail(err, SL_E_REFUSED,
                       _("a trustee's key folder cannot submit files with a testimony: readers "
                         "would see them as untrusted\n"
                         "  use a kit, or a member's key folder"));
    return SL_OK;
}

sl_rc sl_testimony_draft_submit(struct sl_testimony_draft *draft, struct sl_production *prod,
                                struct sl_journal *j, struct sl_testimony_added *ret,
                                struct sl_err *err)
{
    SL_AUTO_FREE(entry_writer) *writer = NULL;
    AUTO_ENTRY_KEYS keys = { 0 };
    struct sl_err cause = { 0 };

    SL_TRY(check_can_submit(draft, prod->vault, err));
    SL_TRY(sl_entry_writer_open_date_only(draft->sl, prod->home, prod->vault, j, &writer, err));
    SL_TRY(choose_entry_keys(draft, j, writer, &keys, err));
    if (draft->audience != SL_AUDIENCE_LOCKER)
        SL_TRY(sl_testimony_encrypt_attachments(draft, &keys.recipient, err));
    SL_TRY(write_draft_entries(draft, writer, &keys, err));
    (void)snprintf(ret->id, sizeof ret->id, "%s", draft->id);
    ret->text_bytes = draft->text.len;
    SL_TRY(sl_entry_writer_send(writer, err));
    ret->waits = sl_entry_writer_check_delivered(writer, NULL) != SL_OK;
    if (draft->file_count == 0)
        return SL_OK;
    /* Print this now, because the upload may take hours and be cut off without any message. */
    if (draft->text.len > 0 && !ret->waits)
        sl_log(draft->sl, SL_LEVEL_INFO,
               _("the text is safe; if the upload of the testimony's files fails, add them again "
                 "with: --about %s"),
               draft->id);
    sl_rc rc = upload_attachments(draft, prod, &cause);
    if (rc == SL_OK) {
        ret->files = (unsigned)draft->file_count;
        return SL_OK;
    }
    return sl_fail_as(err, rc, SL_CAUSE(&cause),
                      _("the text is safe, but the upload of its files failed: %.*s\n"
                        "  add them again with: --about %s"),
                      (int)strcspn(cause.text, "\n"), cause.text, draft->id);
}
