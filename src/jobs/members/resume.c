/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps notes in the home about started commands and the files that they wrote for others, so that
 * an interrupted command can resume. resume.h describes the notes.
 */
#include "members/resume.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "format/field_writer.h"
#include "home/keys.h"
#include "home/secret_files.h"
#include "keeper/keeper.h"
#include "user_files/files.h"

#define COMMAND_PREFIX  "b-"
#define OUTPUT_PREFIX   "p-"
#define NOTE_NAME_BYTES (SL_SECRET_FILE_NAME_MAX + 1)
#define STATE_STARTED   'b'
#define STATE_FINISHED  'e'

static sl_rc make_note_name(const struct sl_resume *resume, const char *prefix,
                            const uint8_t hash[SL_SHA256_BYTES], char ret[NOTE_NAME_BYTES],
                            struct sl_err *err)
{
    return sl_secret_file_derive_name(resume->vault, prefix, "safelight/1 begun", hash, ret, err);
}

/* ---- Recording that a command has started or finished ---- */

void sl_resume_clear(struct sl_resume *resume)
{
    sl_secret_free(resume->keys);
    resume->keys = NULL;
}

void sl_resume_hash_arg(struct sl_resume *resume, struct sl_view arg)
{
    const struct sl_view both[] = { { resume->args_hash, sizeof resume->args_hash }, arg };
    uint8_t next[SL_SHA256_BYTES];

    sl_sha256_of_pieces(both, 2, next);
    memcpy(resume->args_hash, next, sizeof resume->args_hash);
}

void sl_resume_hash_text_arg(struct sl_resume *resume, const char *arg)
{
    sl_resume_hash_arg(resume, sl_view_of(arg));
}

sl_rc sl_resume_load_note(struct sl_resume *resume, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *note = NULL;
    char name[NOTE_NAME_BYTES];

    SL_TRY(make_note_name(resume, COMMAND_PREFIX, resume->args_hash, name, err));
    sl_rc rc =
        sl_secret_file_load(resume->home, resume->vault, SL_SECRET_DIR_PROGRESS, name, &note, err);
    /* A missing or damaged note means that nothing is known about an earlier run. */
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? rc : SL_OK;
    struct sl_view v = sl_secret_expose(note);
    resume->interrupted = v.at[0] == STATE_STARTED;
    resume->finished = v.at[0] == STATE_FINISHED;
    return v.len > 1 ? sl_secret_copy((struct sl_view){ v.at + 1, v.len - 1 }, &resume->keys, err)
                     : SL_OK;
}

static sl_rc write_command_note(struct sl_resume *resume, uint8_t state, struct sl_view keys,
                                struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    char name[NOTE_NAME_BYTES];

    SL_TRY(sl_secret_new_zeroed(keys.len + 1, &text, err));
    uint8_t *at = sl_secret_fill(text);
    at[0] = state;
    if (keys.len > 0)
        memcpy(at + 1, keys.at, keys.len);
    SL_TRY(make_note_name(resume, COMMAND_PREFIX, resume->args_hash, name, err));
    return sl_secret_file_store(resume->home, resume->vault, SL_SECRET_DIR_PROGRESS, name,
                                sl_secret_expose(text), err);
}

sl_rc sl_resume_mark_started(struct sl_resume *resume, struct sl_view keys, struct sl_err *err)
{
    return write_command_note(resume, STATE_STARTED, keys, err);
}

sl_rc sl_resume_mark_finished(struct sl_resume *resume, struct sl_err *err)
{
    return write_command_note(resume, STATE_FINISHED, (struct sl_view){ 0 }, err);
}

/* ---- Recognising the invitations and kits that an earlier run wrote ---- */

/* What the home records about an invitation or a kit that it wrote. */
struct output_note {
    uint8_t args_hash[SL_SHA256_BYTES]; /* identifies the command that wrote the file */
    char code[SL_CODE_TEXT];
    bool has_invitee; /* the file is an invitation, and the next two fields are set */
    uint8_t invitee[SL_SIGN_PUBLIC_BYTES];
    uint64_t written_ns;
};

/* A note that ends directly after the verification code is for a kit, or was written by an earlier
 * version. */
static bool parse_output_note(struct sl_view note, struct output_note *ret)
{
    struct sl_cur c = sl_cur_over(note);
    struct output_note output = { 0 };

    sl_cur_copy(&c, output.args_hash, sizeof output.args_hash);
    size_t len = strnlen((const char *)c.at, c.left);
    if (len >= sizeof output.code)
        return false;
    sl_cur_copy(&c, (uint8_t *)output.code, len);
    output.has_invitee = c.left > 0;
    if (output.has_invitee) {
        (void)sl_cur_u8(&c); /* Skip the NUL byte that ends the code. */
        sl_cur_copy(&c, output.invitee, sizeof output.invitee);
        output.written_ns = sl_cur_u64(&c);
    }
    if (!sl_cur_done(&c))
        return false;
    *ret = output;
    return true;
}

/* Loads the note about the file at `path`, which is found by the hash of the file's content. Also
 * returns the note's name. */
static sl_rc load_note_for_file(const struct sl_resume *resume, const char *path,
                                char name[NOTE_NAME_BYTES], struct sl_secret **ret,
                                struct sl_err *err)
{
    /* The file goes into guarded memory, because it may be a kit without a passphrase. */
    SL_AUTO_FREE(secret) *file = NULL;
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_file_read_secret(resume->sl, path, SL_KIT_FILE_MAX, &file, err));
    sl_sha256_of(sl_secret_expose(file), hash);
    SL_TRY(make_note_name(resume, OUTPUT_PREFIX, hash, name, err));
    return sl_secret_file_load(resume->home, resume->vault, SL_SECRET_DIR_PROGRESS, name, ret, err);
}

sl_rc sl_resume_note_output(const struct sl_resume *resume, struct sl_view file, const char *code,
                            const uint8_t *invitee, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(resume->sl);
    /* If the clock fails, the time stays 0, and any of a person's invitations may count as the
     * newest. */
    struct timespec now = { 0 };
    uint8_t hash[SL_SHA256_BYTES], buffer[sizeof(struct output_note)];
    struct sl_buf text = sl_buf_fixed(buffer, sizeof buffer);
    struct sl_writer writer = sl_writer_to(&text, err);
    char name[NOTE_NAME_BYTES];

    sl_sha256_of(file, hash);
    SL_TRY(make_note_name(resume, OUTPUT_PREFIX, hash, name, err));
    sl_writer_bytes(&writer, resume->args_hash, sizeof resume->args_hash);
    sl_writer_view(&writer, sl_view_of(code));
    if (invitee != NULL) {
        (void)os->clock(os->self, &now);
        sl_writer_u8(&writer, '\0');
        sl_writer_bytes(&writer, invitee, SL_SIGN_PUBLIC_BYTES);
        sl_writer_u64(&writer, (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec);
    }
    SL_TRY(sl_writer_finish(&writer));
    return sl_secret_file_store(resume->home, resume->vault, SL_SECRET_DIR_PROGRESS, name,
                                sl_buf_view(&text), err);
}

sl_rc sl_resume_wrote_file(const struct sl_resume *resume, const char *path,
                           char code[SL_CODE_TEXT], bool *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    char name[NOTE_NAME_BYTES];
    struct output_note output;

    const sl_rc rc = load_note_for_file(resume, path, name, &text, err);
    *ret = rc == SL_OK && parse_output_note(sl_secret_expose(text), &output) &&
           memcmp(output.args_hash, resume->args_hash, sizeof resume->args_hash) == 0;
    if (*ret)
        memcpy(code, output.code, sizeof output.code);
    return sl_only_io_error(rc);
}

sl_rc sl_resume_get_verification_code_of_file(const struct sl_resume *resume, const char *path,
                                              char ret[SL_CODE_TEXT], struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    char name[NOTE_NAME_BYTES];
    struct output_note output;

    SL_TRY(sl_only_io_error(load_note_for_file(resume, path, name, &text, err)));
    if (text == NULL || !parse_output_note(sl_secret_expose(text), &output))
        return sl_fail(err, SL_E_BROKEN,
                       _("'%s' cannot be read, or is not the file that this key folder wrote"),
                       sl_printable(path).text);
    memcpy(ret, output.code, sizeof output.code);
    return SL_OK;
}

void sl_resume_log_already_written(const struct sl_resume *resume, const char *path,
                                   const char *code)
{
    sl_log(resume->sl, SL_LEVEL_INFO,
           code[0] != '\0' ? _("'%s' was already written by an earlier run of this command; its "
                               "verification code: %s")
                           : _("'%s' was already written by an earlier run of this command%s"),
           sl_printable(path).text, code);
}

sl_rc sl_resume_check_path_defer_exists_error(struct sl_resume *resume, const char *path,
                                              struct sl_err *err)
{
    sl_rc rc = sl_file_must_be_new(resume->sl, path, &resume->output_error);

    if (rc == SL_OK)
        resume->output_error.rc = SL_OK;
    return rc == SL_OK || rc == SL_E_USAGE ? SL_OK : sl_fail_from(err, rc, &resume->output_error);
}

sl_rc sl_resume_accept_own_old_output(const struct sl_resume *resume, const char *path,
                                      bool *written, char code[SL_CODE_TEXT], struct sl_err *err)
{
    *written = false;
    if (resume->output_error.rc == SL_OK)
        return SL_OK;
    SL_TRY(sl_resume_wrote_file(resume, path, code, written, err));
    if (*written && resume->interrupted)
        return SL_OK;
    if (*written)
        sl_resume_log_already_written(resume, path, code);
    return sl_fail_from(err, resume->output_error.rc, &resume->output_error);
}

sl_rc sl_resume_remove_own_output_file(const struct sl_resume *resume, const char *path,
                                       struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    const struct sl_os *os = sl_context_os(resume->sl);
    char name[NOTE_NAME_BYTES];

    const sl_rc rc = load_note_for_file(resume, path, name, &text, err);
    if (rc != SL_OK)
        return sl_only_io_error(rc);
    if (os->unlinkat(os->self, SL_OS_CWD, path, 0) != 0)
        return sl_fail_errno(err, _("cannot remove '%s'"), sl_printable(path).text);
    return sl_secret_file_delete(resume->home, resume->vault, SL_SECRET_DIR_PROGRESS, name, err);
}

/* ---- Verification codes of invitations, by person ---- */

struct code_scan {
    struct sl_home *home;
    const struct sl_vault *vault;
    struct sl_resume_codes *codes;
};

static sl_rc keep_newest_code_per_invitee(struct sl_resume_codes *codes,
                                          const struct output_note *output, struct sl_err *err)
{
    void *at = codes->at;
    size_t i = 0;

    while (i < codes->count &&
           memcmp(codes->at[i].invitee, output->invitee, sizeof output->invitee) != 0)
        i++;
    if (i < codes->count && codes->at[i].written_ns > output->written_ns)
        return SL_OK;
    if (i == codes->count) {
        SL_TRY(sl_array_grow(&at, codes->count, &codes->capacity, sizeof *codes->at, err));
        codes->at = at;
        codes->count++;
    }
    codes->at[i].written_ns = output->written_ns;
    memcpy(codes->at[i].invitee, output->invitee, sizeof output->invitee);
    memcpy(codes->at[i].code, output->code, sizeof output->code);
    return SL_OK;
}

static sl_rc collect_invitation_code(void *ctx, const char *name, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    const struct code_scan *scan = ctx;
    struct output_note output;

    if (strncmp(name, OUTPUT_PREFIX, strlen(OUTPUT_PREFIX)) != 0)
        return SL_OK;
    sl_rc rc =
        sl_secret_file_load(scan->home, scan->vault, SL_SECRET_DIR_PROGRESS, name, &text, err);
    if (rc != SL_OK) /* A damaged note is skipped. */
        return rc == SL_E_SYSTEM ? rc : SL_OK;
    return parse_output_note(sl_secret_expose(text), &output) && output.has_invitee
               ? keep_newest_code_per_invitee(scan->codes, &output, err)
               : SL_OK;
}

sl_rc sl_resume_load_invitation_codes(struct sl_home *home, const struct sl_vault *v,
                                      struct sl_resume_codes *ret, struct sl_err *err)
{
    struct code_scan scan = { home, v, ret };

    return v->person == NULL ? SL_OK
                             : sl_secret_files_list(home, v, SL_SECRET_DIR_PROGRESS,
                                                    collect_invitation_code, &scan, err);
}

void sl_resume_codes_clear(struct sl_resume_codes *codes)
{
    free(codes->at);
    *codes = (struct sl_resume_codes){ 0 };
}

const char *sl_resume_code_for_invitee(const struct sl_resume_codes *codes,
                                       const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < codes->count; i++)
        if (memcmp(codes->at[i].invitee, key, SL_SIGN_PUBLIC_BYTES) == 0)
            return codes->at[i].code;
    return "";
}

/* ---- Recording new keepers' ids, so that a resumed command reuses their folders ---- */

static void hash_keeper_settings(struct sl_resume *resume, size_t keeper_index)
{
    const struct sl_secret *credentials = resume->vault->credentials[keeper_index];

    sl_resume_hash_text_arg(resume, "folder");
    sl_resume_hash_text_arg(resume, resume->vault->keepers[keeper_index].url);
    if (credentials != NULL)
        sl_resume_hash_arg(resume, sl_secret_expose(credentials));
}

static bool is_keeper_id_used(const struct sl_vault *v, const struct sl_id *folder)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        if (sl_id_equal(&v->keepers[i].id, folder))
            return true;
    return false;
}

/* A local keeper's id is reused only if its folder is still there. Another disk may be mounted at
 * that path by now, and two disks with the same id would count as copies of one keeper. */
static bool keeper_folder_may_exist(struct sl_home *home, const struct sl_keeper_info *k,
                                    const struct sl_id *folder)
{
    const struct sl_os *os = sl_home_os(home);
    char name[SL_ID_TEXT], path[SL_KEEPER_URL_MAX + SL_ID_TEXT + 2];
    struct stat st;

    if (sl_keeper_is_server_url(k->url))
        return true;
    sl_id_text(folder, name);
    (void)snprintf(path, sizeof path, "%s/%s", k->url, name);
    return os->fstatat(os->self, SL_OS_CWD, path, &st) == 0;
}

sl_rc sl_resume_reuse_keeper_ids(struct sl_home *home, struct sl_vault *v, size_t first,
                                 struct sl_err *err)
{
    for (size_t i = first; i < v->keeper_count; i++) {
        SL_AUTO_CLEAR(resume) resume = { .home = home, .vault = v };
        struct sl_id noted;
        hash_keeper_settings(&resume, i);
        SL_TRY(sl_resume_load_note(&resume, err));
        struct sl_view id =
            resume.keys != NULL ? sl_secret_expose(resume.keys) : (struct sl_view){ 0 };
        if (id.len != sizeof noted.bytes)
            continue;
        memcpy(noted.bytes, id.at, sizeof noted.bytes);
        if (!is_keeper_id_used(v, &noted) && keeper_folder_may_exist(home, &v->keepers[i], &noted))
            v->keepers[i].id = noted;
    }
    return SL_OK;
}

sl_rc sl_resume_note_keeper_ids(struct sl_home *home, const struct sl_vault *v, size_t first,
                                struct sl_err *err)
{
    for (size_t i = first; i < v->keeper_count; i++) {
        struct sl_resume resume = { .home = home, .vault = v };
        const struct sl_id *id = &v->keepers[i].id;
        hash_keeper_settings(&resume, i);
        SL_TRY(
            sl_resume_mark_started(&resume, (struct sl_view){ id->bytes, sizeof id->bytes }, err));
    }
    return SL_OK;
}

/* ---- Checking whether any command was started for a production ---- */

static sl_rc set_flag_if_command_note(void *ctx, const char *name, struct sl_err *err)
{
    (void)err;
    *(bool *)ctx |= strncmp(name, COMMAND_PREFIX, strlen(COMMAND_PREFIX)) == 0;
    return SL_OK;
}

sl_rc sl_resume_was_any_command_started(struct sl_home *home, const char *production, bool *ret,
                                        struct sl_err *err)
{
    SL_AUTO_FREE(vault) *stub_vault = NULL;

    SL_TRY(sl_vault_new(&stub_vault, err));
    (void)snprintf(stub_vault->alias, sizeof stub_vault->alias, "%s", production);
    return sl_only_io_error(sl_secret_files_list(home, stub_vault, SL_SECRET_DIR_PROGRESS,
                                                 set_flag_if_command_note, ret, err));
}
