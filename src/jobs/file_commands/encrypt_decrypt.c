/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight encrypt` and `safelight decrypt`: encrypt and decrypt standard age files, like `age`
 * and `age -d`. Data is streamed in one pass through user_files/stream.h and crypto/age_stream.h,
 * in constant memory.
 */
#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "crypto/age_stream.h"
#include "crypto/wiped_buffer.h"
#include "file_commands/age_keys.h"
#include "file_commands/encryption.h"
#include "home/passphrase.h"
#include "text/age_scan.h"
#include "text/text.h"
#include "user_files/incoming.h"
#include "user_files/private_path.h"
#include "user_files/stream.h"

#define INPUT_BYTES   ((size_t)2 * SL_AGE_CHUNK_BYTES)
#define BUFFER_MAX    (2u * INPUT_BYTES + SL_AGE_STREAM_SLACK)
#define PIPE_WAIT_MS  500u /* how long to wait for more of an invalid input, to explain the error */
#define PROGRESS_STEP (4u << 20) /* bytes between two progress reports */

/* Only `encrypt` and `decrypt` have --force, so the advice to use it is added here. */
static sl_rc prepare_output(const struct sl *sl, const char *path, bool force,
                            struct sl_stream_out *out, struct sl_err *err)
{
    sl_rc rc = sl_stream_out_prepare(sl, path, force, out, err);

    if (rc != SL_E_USAGE || force || !out->exists)
        return rc;
    return sl_fail_as(err, rc, SL_TAG("file-exists", .file = out->display_name.text),
                      _("'%s' already exists and will not be overwritten\n"
                        "  choose another file with -o, or use --force"),
                      out->display_name.text);
}

/* Standard input can supply only one of the data, a key list and the passphrase. */
static sl_rc check_stdin_used_once(const char *in, const char *const *files, size_t count,
                                   const struct sl_passphrase_from *from, struct sl_err *err)
{
    unsigned uses = sl_stream_is_stdio_path(in);

    for (size_t i = 0; i < count; i++)
        uses += strcmp(files[i], "-") == 0;
    uses += from->file == NULL && from->fd == 0;
    if (uses > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("standard input can be used for only one input: the data, a key list or "
                         "the passphrase\n"
                         "  give files for the others"));
    return SL_OK;
}

/* The state of one file that is being encrypted or decrypted. */
struct file_stream {
    const struct sl *sl;
    const char *task;
    struct sl_stream_in *in;
    struct sl_stream_out *out;
    struct sl_buf *output;
    uint64_t done_bytes, reported_bytes;
};

static void report_progress(struct file_stream *stream, bool is_final)
{
    struct sl_progress p = { .task = stream->task,
                             .done_bytes = stream->done_bytes,
                             .all_bytes = stream->in->bytes };

    if (!is_final && stream->done_bytes - stream->reported_bytes < PROGRESS_STEP)
        return;
    stream->reported_bytes = stream->done_bytes;
    sl_log_progress(stream->sl, &p);
}

static sl_rc flush_output(struct file_stream *stream, struct sl_err *err)
{
    SL_TRY(sl_stream_out_open(stream->sl, stream->out, err));
    SL_TRY(sl_stream_out_write(stream->sl, stream->out, sl_buf_view(stream->output), err));
    stream->output->len = 0;
    return SL_OK;
}

static sl_rc read_next_chunk(struct file_stream *stream, uint8_t *chunk, size_t *got,
                             struct sl_err *err)
{
    SL_TRY(sl_stream_in_read(stream->sl, stream->in, chunk, INPUT_BYTES, got, err));
    stream->done_bytes += *got;
    report_progress(stream, *got == 0);
    return SL_OK;
}

/* ---- Encrypting a file in the age format ---- */

static sl_rc encrypt_stream(struct file_stream *stream, struct sl_age_writer *writer,
                            uint8_t *chunk, struct sl_err *err)
{
    size_t got = 0;

    for (;;) {
        SL_TRY(read_next_chunk(stream, chunk, &got, err));
        if (got == 0)
            break;
        SL_TRY(sl_age_writer_push(writer, (struct sl_view){ chunk, got }, stream->output, err));
        SL_TRY(flush_output(stream, err));
    }
    SL_TRY(sl_age_writer_finish(writer, stream->output, err));
    SL_TRY(flush_output(stream, err));
    return sl_stream_out_commit(stream->out, err);
}

/* Encrypts a file in the age format. */
sl_rc sl_encrypt_file(struct sl *sl, const struct sl_encrypt *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };
    SL_AUTO_CLEAR(stream_out) out = { .fd = -1 };
    SL_AUTO_FREE(age_writer) *writer = NULL;
    SL_AUTO_WIPED chunk = { 0 }, output = { 0 };
    size_t header_bytes = 0;

    SL_TRY(sl_wiped_buf_new(INPUT_BYTES, &chunk, err));
    SL_TRY(sl_wiped_buf_new(BUFFER_MAX, &output, err));
    SL_TRY(sl_encryption_check_recipients(job, err));
    SL_TRY(check_stdin_used_once(job->in, job->recipient_files, job->recipient_file_count,
                                 &job->from, err));
    SL_TRY(prepare_output(sl, job->out, job->force, &out, err));
    SL_TRY(sl_stream_in_open(sl, job->in, &in, err));
    SL_TRY(sl_stream_out_check_not_input(&out, &in, err));
    SL_TRY(sl_encryption_start(sl, job, &out, &writer, &header_bytes, err));
    struct file_stream stream = {
        .sl = sl, .task = "seal", .in = &in, .out = &out, .output = &output
    };
    const sl_rc rc = encrypt_stream(&stream, writer, chunk.at, err);
    return rc == SL_OK ? rc : sl_note(err, rc, _("encrypting '%s'"), in.display_name.text);
}

/* ---- Decrypting an age file ---- */

struct unlock_state {
    const struct sl *sl;
    const struct sl_decrypt *job;
    const struct sl_stream_out *out;
    bool unlocked; /* The header is valid and was decrypted, so the output may be created. */
};

/* An age header, and the destination of its file key. */
struct header_context {
    struct sl_view header;
    struct sl_age_key *key;
};

static sl_rc unwrap_age_key_with_passphrase(void *ctx, const struct sl_secret *passphrase,
                                            struct sl_err *err)
{
    const struct header_context *attempt = ctx;

    return sl_age_header_unwrap_scrypt(attempt->header, sl_secret_expose(passphrase),
                                       SL_AGE_WORK_MAX, attempt->key, err);
}

static sl_rc unwrap_key_with_passphrase(struct unlock_state *state, struct sl_view header,
                                        struct sl_age_key *key, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *passphrase = NULL;

    if (state->job->identity_file_count > 0)
        return sl_fail(
            err, SL_E_REFUSED,
            _("the file is encrypted with a passphrase, so a private key cannot decrypt it\n"
              "  run the command without -i"));
    struct header_context attempt = { header, key };
    return sl_passphrase_read_verified(sl_context_os(state->sl), &state->job->from,
                                       _("passphrase of the file"), unwrap_age_key_with_passphrase,
                                       &attempt, &passphrase, err);
}

static sl_rc unlock_with_identities(struct unlock_state *state, struct sl_view header,
                                    struct sl_age_key *key, struct sl_err *err)
{
    SL_AUTO_CLEAR(age_keys_identities) ids = { 0 };

    if (state->job->identity_file_count == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("the file is encrypted to a public key, not with a passphrase\n"
                         "  give the file with the private key: -i FILE"));
    SL_TRY(sl_age_keys_read_identities(state->sl, state->job, state->out, &ids, err));
    return sl_age_header_unwrap_key(header, ids.list, ids.count, key, err);
}

static sl_rc unlock_file_key(void *self, struct sl_view header, struct sl_age_key *key,
                             struct sl_err *err)
{
    struct unlock_state *state = self;
    bool has_passphrase = false;

    SL_TRY(sl_age_header_needs_passphrase(header, &has_passphrase, err));
    if (has_passphrase)
        SL_TRY(unwrap_key_with_passphrase(state, header, key, err));
    else
        SL_TRY(unlock_with_identities(state, header, key, err));
    state->unlocked = true;
    return SL_OK;
}

/* Writes the plaintext that was authenticated, even if `rc` reports damage after it. A write error
 * takes precedence over `rc`. */
static sl_rc flush_verified_plaintext(struct file_stream *stream, const struct unlock_state *state,
                                      sl_rc rc, struct sl_err *err)
{
    struct sl_err write_err = { 0 };

    if (!state->unlocked)
        return rc;
    sl_rc write_rc = flush_output(stream, &write_err);
    if (write_rc == SL_OK)
        return rc;
    if (err != NULL)
        *err = write_err;
    return write_rc;
}

static sl_rc remember_input_start(struct sl_buf *start, const uint8_t *chunk, size_t got,
                                  struct sl_err *err)
{
    const size_t space = start->limit - start->len;

    return sl_buf_put(start, (struct sl_view){ chunk, got < space ? got : space }, err);
}

/* Invalid input may be a saved mail. This does not wait for a pipe that stays silent. */
static sl_rc read_rest_of_mail(struct file_stream *stream, struct sl_buf *mail, uint8_t *chunk,
                               struct sl_err *err)
{
    const struct sl_os *os = stream->in->os;

    for (size_t got = mail->len;
         got > 0 && mail->len < mail->limit &&
         (!stream->in->may_block ||
          os->wait_ready(os->self, stream->in->fd, false, PIPE_WAIT_MS) != 0);) {
        SL_TRY(sl_stream_in_read(stream->sl, stream->in, chunk, INPUT_BYTES, &got, err));
        SL_TRY(remember_input_start(mail, chunk, got, err));
    }
    return SL_OK;
}

/* Finds the only age file of a mail. If there is none, the age reader's error stays in *err. */
static sl_rc find_only_age_file(const char *name, const struct sl_buf *mail,
                                struct sl_age_scan *scan, struct sl_view *ret, struct sl_err *err)
{
    const bool too_large = mail->len == mail->limit;
    size_t starts = 0;

    SL_TRY(sl_age_scan_list((struct sl_view){ mail->at, too_large ? INPUT_BYTES : mail->len }, scan,
                            err));
    for (size_t i = 0; i < scan->count; i++) {
        struct sl_age_scan_file *file = &scan->files[i];
        /* Other files could be hidden in the part that was not read, or that is compressed. */
        if (too_large || file->in_archive)
            file->state = SL_AGE_SCAN_CONTAINER;
        starts += file->bytes.len > 0;
        if (sl_age_scan_check(file, NULL) == SL_OK)
            *ret = file->bytes;
    }
    if (ret->len > 0 && starts > 1)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-has-several"),
                          _("this file has several encrypted texts or attachments\n"
                            "  save each as a separate file, and decrypt them one by one"));
    if (ret->len > 0)
        return SL_OK;
    if (sl_incoming_refuse_container(name, sl_buf_view(mail), err) == SL_OK && scan->count > 0)
        (void)sl_age_scan_check(&scan->files[0], err);
    return SL_E_BROKEN;
}

static sl_rc decrypt_stream(struct file_stream *stream, struct unlock_state *state,
                            struct sl_buf *start, uint8_t *chunk, struct sl_err *err)
{
    SL_AUTO_FREE(age_reader) *reader = NULL;
    struct sl_age_key_provider key_provider = { .self = state, .unwrap_key = unlock_file_key };
    sl_rc rc = SL_OK;
    size_t got = 0;

    SL_TRY(sl_age_reader_new(&key_provider, &reader, err));
    do {
        SL_TRY(read_next_chunk(stream, chunk, &got, err));
        if (start->len < INPUT_BYTES)
            SL_TRY(remember_input_start(start, chunk, got, err));
        rc = got > 0
                 ? sl_age_reader_push(reader, (struct sl_view){ chunk, got }, stream->output, err)
                 : sl_age_reader_finish(reader, stream->output, err);
        rc = flush_verified_plaintext(stream, state, rc, err);
    } while (rc == SL_OK && got > 0);
    SL_TRY(rc);
    return sl_stream_out_commit(stream->out, err);
}

/* Such a file is no mail, and age's specification requires that it be read strictly. */
static bool begins_with_armor(struct sl_view text)
{
    if (!sl_field_skip_prefix(&text, "-----"))
        return false;
    (void)sl_field_skip_prefix(&text, " ");
    return sl_field_has_prefix(text, "BEGIN AGE");
}

static sl_rc decrypt_input(struct file_stream *stream, struct unlock_state *state, uint8_t *chunk,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) start = sl_buf_upto(SL_ARMOR_TEXT_INPUT_MAX);
    SL_AUTO_CLEAR(age_scan) scan = { 0 };
    struct file_stream inner = *stream;
    struct sl_view attached = { 0 };
    sl_rc rc = decrypt_stream(stream, state, &start, chunk, err);

    if (rc != SL_E_BROKEN || state->unlocked || sl_text_is_binary_age_file(sl_buf_view(&start)) ||
        begins_with_armor(sl_buf_view(&start)))
        return rc;
    SL_TRY(read_rest_of_mail(stream, &start, chunk, err));
    SL_TRY(find_only_age_file(stream->in->display_name.text, &start, &scan, &attached, err));
    inner.in = &(struct sl_stream_in){
        .os = stream->in->os, .fd = -1, .memory = attached, .bytes = attached.len
    };
    if (err != NULL)
        *err = (struct sl_err){ 0 };
    rc = decrypt_stream(&inner, state, &start, chunk, err);
    if (rc == SL_E_BROKEN && scan.copies_differ)
        return sl_note(err, rc,
                       _("reading one of several different copies of the encrypted file\n"
                         "  another may be intact: save each as a separate file, and try it"));
    return rc;
}

/* If the input is damaged, keeps the output that was decrypted before the damage, and adds its path
 * to the error. */
static sl_rc keep_partial_output(struct sl_stream_out *out, sl_rc rc, struct sl_err *err)
{
    if (rc != SL_E_BROKEN || !out->uses_part_file || out->fd < 0)
        return rc;
    out->keep_part_file = true;
    return sl_note(err, rc,
                   _("writing '%s'\n"
                     "  everything before the damage is intact, and is saved in '%s.part'"),
                   out->display_name.text, out->display_name.text);
}

/* Decrypts an age file. */
sl_rc sl_decrypt_file(struct sl *sl, const struct sl_decrypt *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };
    SL_AUTO_CLEAR(stream_out) out = { .fd = -1 };
    SL_AUTO_WIPED chunk = { 0 }, output = { 0 };
    struct unlock_state state = { .sl = sl, .job = job, .out = &out };

    SL_TRY(sl_wiped_buf_new(INPUT_BYTES, &chunk, err));
    SL_TRY(sl_wiped_buf_new(BUFFER_MAX, &output, err));
    SL_TRY(check_stdin_used_once(job->in, job->identity_files, job->identity_file_count, &job->from,
                                 err));
    SL_TRY(sl_private_path_check(sl, job->out, err));
    SL_TRY(prepare_output(sl, job->out, job->force, &out, err));
    SL_TRY(sl_incoming_open(sl, job->in, &in, err));
    SL_TRY(sl_stream_out_check_not_input(&out, &in, err));
    struct file_stream stream = {
        .sl = sl, .task = "unseal", .in = &in, .out = &out, .output = &output
    };
    sl_rc rc = decrypt_input(&stream, &state, chunk.at, err);
    if (rc != SL_OK)
        rc = sl_note(err, rc, _("decrypting '%s'"), in.display_name.text);
    return keep_partial_output(&out, rc, err);
}
