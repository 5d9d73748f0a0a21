/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight seal` and `safelight unseal`: encrypt and decrypt standard age files, like `age` and
 * `age -d`. Data is streamed in one pass through context/stream.h and crypto/age_stream.h, in
 * constant memory.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/windows_paths.h"
#include "context/stream.h"
#include "crypto/age_stream.h"
#include "files/age_keys.h"
#include "home/passphrase.h"
#include "members/identity.h"
#include "text/armor_advice.h"

#define PIECE_BYTES   ((size_t)2 * SL_AGE_CHUNK_BYTES)
#define BUFFER_MAX    (2u * PIECE_BYTES + SL_AGE_STREAM_SLACK)
#define PIPE_WAIT_MS  500u       /* for more of a file that has been refused */
#define PROGRESS_STEP (4u << 20) /* bytes between two words on progress */

/* Only these two commands have --force, so only they recommend it. */
static sl_rc plan_output(const struct sl *sl, const char *path, bool force, struct sl_out *out,
                         struct sl_err *err)
{
    sl_rc rc = sl_out_plan(sl, path, force, out, err);

    if (rc != SL_E_USAGE || force || !out->exists)
        return rc;
    return sl_fail(err, rc,
                   _("'%s' already exists and will not be overwritten\n"
                     "  choose another file with -o, or use --force"),
                   out->shown.text);
}

/* Standard input can be only one thing. */
static sl_rc judge_stdin(const char *in, const char *const *files, size_t count,
                         const struct sl_passphrase_from *from, struct sl_err *err)
{
    unsigned uses = sl_is_std(in);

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

/* One file on its way. */
struct flow {
    const struct sl *sl;
    const char *task;
    struct sl_in *in;
    struct sl_out *out;
    struct sl_buf *made;
    uint64_t done, told;
};

static void tell(struct flow *f, bool last)
{
    struct sl_progress p = { .task = f->task, .done_bytes = f->done, .all_bytes = f->in->bytes };

    if (!last && f->done - f->told < PROGRESS_STEP)
        return;
    f->told = f->done;
    sl_tell_progress(f->sl, &p);
}

static sl_rc write_made(struct flow *f, struct sl_err *err)
{
    SL_TRY(sl_out_begin(f->sl, f->out, err));
    SL_TRY(sl_out_write(f->sl, f->out, sl_buf_view(f->made), err));
    f->made->len = 0;
    return SL_OK;
}

static sl_rc next_piece(struct flow *f, uint8_t *piece, size_t *got, struct sl_err *err)
{
    SL_TRY(sl_in_read(f->sl, f->in, piece, PIECE_BYTES, got, err));
    f->done += *got;
    tell(f, *got == 0);
    return SL_OK;
}

/* ---- seal ---- */

static sl_rc make_header(const struct sl *sl, const struct sl_seal *job, const struct sl_out *out,
                         struct sl_buf *header, struct sl_age_key *key, struct sl_err *err)
{
    SL_AUTO_CLEAR(recipients) to = { 0 };
    SL_AUTO_FREE(secret) *passphrase = NULL;

    if (!job->passphrase) {
        SL_TRY(sl_recipients_read(sl, job, out, &to, err));
        return sl_age_header_seal(to.list, to.count, header, key, err);
    }
    SL_TRY(sl_people_passphrase(sl, &job->from, false, _("passphrase to encrypt with"), &passphrase,
                                err));
    return sl_age_header_seal_passphrase(sl_secret_expose(passphrase), SL_AGE_WORK_DEFAULT, header,
                                         key, err);
}

static sl_rc seal_flow(struct flow *f, struct sl_age_writer *w, uint8_t *piece, struct sl_err *err)
{
    size_t got = 0;

    for (;;) {
        SL_TRY(next_piece(f, piece, &got, err));
        if (got == 0)
            break;
        SL_TRY(sl_age_writer_put(w, (struct sl_view){ piece, got }, f->made, err));
        SL_TRY(write_made(f, err));
    }
    SL_TRY(sl_age_writer_finish(w, f->made, err));
    SL_TRY(write_made(f, err));
    return sl_out_finish(f->out, err);
}

/* Content is wiped from ordinary memory; its room is allocated whole at once, since growing would
 * leave copies behind. */
static struct sl_buf room_new(size_t bytes)
{
    struct sl_buf b = { .at = malloc(bytes), .limit = bytes };

    b.cap = b.at == NULL ? 0 : bytes;
    return b;
}

static void sl_room_clear(struct sl_buf *b)
{
    if (b->at != NULL)
        sl_wipe(b->at, b->cap);
    sl_buf_clear(b);
}
#define AUTO_ROOM __attribute__((cleanup(sl_room_clear))) struct sl_buf

sl_rc sl_seal_file(struct sl *sl, const struct sl_seal *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(in) in = { .fd = -1 };
    SL_AUTO_CLEAR(out) out = { .fd = -1 };
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_AGE_HEADER_MAX);
    SL_AUTO_FREE(age_writer) *writer = NULL;
    AUTO_ROOM piece = room_new(PIECE_BYTES), made = room_new(BUFFER_MAX);
    struct sl_age_key key = { 0 };
    bool to_keys = job->recipient_count > 0 || job->recipient_file_count > 0;

    if (piece.at == NULL || made.at == NULL)
        return sl_fail_memory(err);
    if (job->passphrase && to_keys)
        return sl_fail(err, SL_E_USAGE,
                       _("a file can be encrypted with a passphrase or for recipients' public "
                         "keys, but not both"));
    if (!job->passphrase && !to_keys)
        return sl_fail(err, SL_E_USAGE,
                       _("no recipient is given, so nobody could decrypt the file\n"
                         "  give one with -r or -R, or encrypt with a passphrase with -p"));
    SL_TRY(judge_stdin(job->in, job->recipient_files, job->recipient_file_count, &job->from, err));
    SL_TRY(plan_output(sl, job->out, job->force, &out, err));
    SL_TRY(sl_in_open(sl, job->in, &in, err));
    SL_TRY(sl_out_apart(&out, &in, err));
    sl_rc rc = make_header(sl, job, &out, &header, &key, err);
    if (rc == SL_OK)
        rc = sl_age_writer_new(sl_buf_view(&header), &key, job->armor, &writer, err);
    sl_secret_free(key.bytes);
    SL_TRY(rc);
    struct flow f = { .sl = sl, .task = "seal", .in = &in, .out = &out, .made = &made };
    rc = seal_flow(&f, writer, piece.at, err);
    return rc == SL_OK ? rc : sl_note(err, rc, _("encrypting '%s'"), in.shown.text);
}

/* ---- unseal ---- */

struct unlocking {
    const struct sl *sl;
    const struct sl_unseal *job;
    const struct sl_out *out;
    bool open; /* the header is good and ours: from now on there is something to write */
};

struct sealed { /* a file's header, and where its key goes */
    struct sl_view header;
    struct sl_age_key *key;
};

static sl_rc opens(void *who, const struct sl_secret *words, struct sl_err *err)
{
    const struct sealed *s = who;

    return sl_age_header_open_passphrase(s->header, sl_secret_expose(words), SL_AGE_WORK_MAX,
                                         s->key, err);
}

static sl_rc unlock_passphrase(struct unlocking *u, struct sl_view header, struct sl_age_key *key,
                               struct sl_err *err)
{
    SL_AUTO_FREE(secret) *passphrase = NULL;

    if (u->job->identity_file_count > 0)
        return sl_fail(
            err, SL_E_REFUSED,
            _("the file is encrypted with a passphrase, so a private key cannot decrypt it\n"
              "  run the command without -i"));
    struct sealed s = { header, key };
    return sl_passphrase_open(sl_os_of(u->sl), &u->job->from, _("passphrase of the file"), opens,
                              &s, &passphrase, err);
}

static sl_rc unlock_identities(struct unlocking *u, struct sl_view header, struct sl_age_key *key,
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(identities) ids = { 0 };

    if (u->job->identity_file_count == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("the file is encrypted to a public key, not with a passphrase\n"
                         "  give the file with the private key: -i FILE"));
    SL_TRY(sl_identities_read(u->sl, u->job, u->out, &ids, err));
    return sl_age_header_open(header, ids.list, ids.count, key, err);
}

static sl_rc unlock(void *self, struct sl_view header, struct sl_age_key *key, struct sl_err *err)
{
    struct unlocking *u = self;
    bool wants = false;

    SL_TRY(sl_age_header_wants_passphrase(header, &wants, err));
    if (wants)
        SL_TRY(unlock_passphrase(u, header, key, err));
    else
        SL_TRY(unlock_identities(u, header, key, err));
    u->open = true;
    return SL_OK;
}

/* Write what is good, also after damage; a failure to write then counts more. */
static sl_rc write_good(struct flow *f, const struct unlocking *u, sl_rc rc, struct sl_err *err)
{
    struct sl_err more = { 0 };

    if (!u->open)
        return rc;
    sl_rc wrote = write_made(f, &more);
    if (wrote == SL_OK)
        return rc;
    if (err != NULL)
        *err = more;
    return wrote;
}

static sl_rc keep_start(struct sl_buf *start, const uint8_t *piece, size_t got, struct sl_err *err)
{
    const size_t space = start->limit - start->len;

    return sl_buf_put(start, (struct sl_view){ piece, got < space ? got : space }, err);
}

/* Replaces the error if the file is a saved mail. A pipe may have delivered only the greeting so
 * far, so this reads on, but does not wait for a pipe that stays silent. */
static sl_rc explain_refusal(struct flow *f, struct sl_buf *start, uint8_t *piece, size_t got,
                             struct sl_err *err)
{
    const struct sl_os *os = f->in->os;

    while (got > 0 && start->len < start->limit &&
           (!f->in->waits || os->ready(os->self, f->in->fd, false, PIPE_WAIT_MS) > 0) &&
           sl_in_read(f->sl, f->in, piece, PIECE_BYTES, &got, NULL) == SL_OK)
        SL_TRY(keep_start(start, piece, got, err));
    while (got > 0 && start->len > PIECE_BYTES / 2 && start->at[start->len - 1] != '\n')
        start->len--; /* half a line of Base64 would look invalid */
    const char *advice = sl_text_armor_advice(sl_buf_view(start));
    return advice != NULL ? sl_fail(err, SL_E_BROKEN, "%s", advice) : SL_E_BROKEN;
}

static sl_rc unseal_flow(struct flow *f, const struct unlocking *u, struct sl_age_reader *r,
                         uint8_t *piece, struct sl_err *err)
{
    AUTO_ROOM start = room_new(PIECE_BYTES);
    sl_rc rc = SL_OK;
    size_t got = 0;

    do {
        SL_TRY(next_piece(f, piece, &got, err));
        SL_TRY(keep_start(&start, piece, got, err));
        rc = got > 0 ? sl_age_reader_put(r, (struct sl_view){ piece, got }, f->made, err)
                     : sl_age_reader_finish(r, f->made, err);
        rc = write_good(f, u, rc, err);
    } while (rc == SL_OK && got > 0);
    if (rc == SL_E_BROKEN)
        return explain_refusal(f, &start, piece, got, err);
    SL_TRY(rc);
    return sl_out_finish(f->out, err);
}

/* Say what became of the good part of a damaged file. */
static sl_rc after_damage(struct sl_out *out, sl_rc rc, struct sl_err *err)
{
    if (rc != SL_E_BROKEN || !out->named || out->fd < 0)
        return rc;
    out->keep = true;
    return sl_note(err, rc,
                   _("writing '%s'\n"
                     "  everything before the damage is intact, and is saved in '%s.part'"),
                   out->shown.text, out->shown.text);
}

sl_rc sl_unseal_file(struct sl *sl, const struct sl_unseal *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(in) in = { .fd = -1 };
    SL_AUTO_CLEAR(out) out = { .fd = -1 };
    SL_AUTO_FREE(age_reader) *reader = NULL;
    AUTO_ROOM piece = room_new(PIECE_BYTES), made = room_new(BUFFER_MAX);
    struct unlocking u = { .sl = sl, .job = job, .out = &out };
    struct sl_age_unlock with = { .self = &u, .open = unlock };

    if (piece.at == NULL || made.at == NULL)
        return sl_fail_memory(err);
    SL_TRY(judge_stdin(job->in, job->identity_files, job->identity_file_count, &job->from, err));
    SL_TRY(sl_windows_check_private(sl_os_of(sl), job->out, err));
    SL_TRY(plan_output(sl, job->out, job->force, &out, err));
    SL_TRY(sl_in_open(sl, job->in, &in, err));
    SL_TRY(sl_out_apart(&out, &in, err));
    SL_TRY(sl_age_reader_new(&with, &reader, err));
    struct flow f = { .sl = sl, .task = "unseal", .in = &in, .out = &out, .made = &made };
    sl_rc rc = unseal_flow(&f, &u, reader, piece.at, err);
    if (rc != SL_OK)
        rc = sl_note(err, rc, _("decrypting '%s'"), in.shown.text);
    return after_damage(&out, rc, err);
}
