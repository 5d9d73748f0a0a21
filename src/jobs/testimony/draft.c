/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prepares a testimony for submission. Texts are joined into one, and everything else becomes a
 * numbered attachment. A text that cannot be stored as text also becomes an attachment, so that
 * nobody has to type it again.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/hex.h"
#include "base/message.h"
#include "testimony/internal.h"
#include "text/text.h"
#include "user_files/files.h"
#include "user_files/stream.h"

#define TEXT_READ_MAX     (1u << 20) /* A larger file is never treated as text. */
#define EXTENSION_MAX     8u
#define CHUNK_BYTES       (1u << 20)
#define TERMINAL_LINE_MAX 4095u /* bytes in a terminal's line, without the newline */

sl_rc sl_testimony_draft_new(struct sl *sl, const struct sl_vault *v, int locker, const char *about,
                             const char *ram_dir, struct sl_testimony_draft *ret,
                             struct sl_err *err)
{
    struct sl_testimony_draft draft = {
        .sl = sl, .vault = v, .locker = locker, .ram_dir = ram_dir
    };
    struct sl_id id;

    sl_id_generate(&id);
    sl_hex_encode((struct sl_view){ id.bytes, sizeof id.bytes }, draft.id);
    (void)snprintf(draft.about, sizeof draft.about, "%s", about != NULL ? about : "");
    SL_TRY(sl_wiped_buf_new(SL_TESTIMONY_TEXT_MAX, &draft.text, err));
    *ret = draft;
    return SL_OK;
}

void sl_testimony_draft_clear(struct sl_testimony_draft *draft)
{
    for (size_t i = 0; i < draft->file_count; i++)
        if (draft->files[i].is_temporary)
            (void)sl_context_os(draft->sl)->unlinkat(sl_context_os(draft->sl)->self, SL_OS_CWD,
                                                     draft->files[i].path, 0);
    if (draft->files != NULL)
        sl_wipe(draft->files, draft->file_capacity * sizeof *draft->files);
    free(draft->files);
    sl_wiped_buf_clear(&draft->text);
    sl_age_scan_clear(&draft->mail);
    *draft = (struct sl_testimony_draft){ 0 };
}

/* ---- Attaching files to the draft ---- */

/* Returns "jpg" for "Summons.JPG". The rest of the name is dropped, because it could identify the
 * witness. */
static void get_safe_extension(const char *path, char ret[EXTENSION_MAX + 1])
{
    const char *slash = strrchr(path, '/'), *dot = strrchr(path, '.');
    size_t len = dot != NULL && (slash == NULL || dot > slash) ? strlen(dot + 1) : 0;
    bool valid = len > 0 && len <= EXTENSION_MAX;

    for (size_t i = 0; i < len && valid; i++) {
        const char c = dot[i + 1];
        ret[i] = (char)(c >= 'A' && c <= 'Z' ? c + 32 : c);
        valid = (ret[i] >= 'a' && ret[i] <= 'z') || (ret[i] >= '0' && ret[i] <= '9');
    }
    if (valid)
        ret[len] = '\0';
    else
        (void)snprintf(ret, EXTENSION_MAX + 1, "bin");
}

static sl_rc append_attachment(struct sl_testimony_draft *draft, const char *path,
                               const char *extension, struct sl_testimony_attachment **ret,
                               struct sl_err *err)
{
    void *array = draft->files;

    if (draft->file_count == SL_ATTACHMENTS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot add more than %u files at once\n"
                         "  add the others afterwards with --about and the testimony's id"),
                       SL_ATTACHMENTS_MAX);
    SL_TRY(
        sl_array_grow(&array, draft->file_count, &draft->file_capacity, sizeof *draft->files, err));
    draft->files = array;
    struct sl_testimony_attachment *file = &draft->files[draft->file_count];
    *file = (struct sl_testimony_attachment){ 0 };
    (void)snprintf(file->name, sizeof file->name, "%zu.%.*s", draft->file_count + 1,
                   (int)EXTENSION_MAX, extension);
    (void)snprintf(file->stored_name, sizeof file->stored_name, "%s", file->name);
    if ((size_t)snprintf(file->path, sizeof file->path, "%s", path) >= sizeof file->path)
        return sl_fail(err, SL_E_USAGE, _("the path of a file is too long"));
    draft->file_count++;
    *ret = file;
    return SL_OK;
}

/* A statement's attachments need space for encrypted copies in the key folder
 * (attachment_encrypt.c). Checking now avoids a failure after an hour of reading. If the free space
 * is unknown, the write will report a full disk. */
static sl_rc check_space_for_encryption(const struct sl_testimony_draft *draft,
                                        const struct sl_stream_in *in, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(draft->sl);
    struct sl_os_space space = { 0 };
    uint64_t bytes = in->bytes;

    if (draft->audience == SL_AUDIENCE_LOCKER)
        return SL_OK;
    /* The current file still has size 0 in this list, so it is not counted twice. */
    for (size_t i = 0; i < draft->file_count; i++)
        bytes += draft->files[i].bytes;
    SL_AUTO_FD home = { os, os->open(os->self, SL_OS_CWD, draft->source_dir, O_RDONLY | O_DIRECTORY,
                                     0, 0) };
    if (home.fd < 0 || os->space(os->self, home.fd, &space) != 0 || bytes <= space.free_bytes)
        return SL_OK;
    return sl_fail(err, SL_E_SYSTEM,
                   _("'%s' is too large: encrypting the statement needs %s in the key folder, but "
                     "only %s is free\n"
                     "  nothing was submitted; free some space, or use a smaller file"),
                   in->display_name.text, sl_amount_format_bytes(bytes).text,
                   sl_amount_format_bytes(space.free_bytes).text);
}

/* The hash is submitted with the testimony, before the upload. Even a long video is therefore read
 * twice: here, and when it is encrypted. */
sl_rc sl_testimony_hash_attachment(struct sl_testimony_draft *draft,
                                   struct sl_testimony_attachment *file, struct sl_err *err)
{
    SL_AUTO_FREE(sha256) *hash = NULL;
    SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };
    SL_AUTO_WIPED chunk = { 0 };
    size_t got = 1;

    SL_TRY(sl_sha256_new(&hash, err));
    SL_TRY(sl_wiped_buf_new(CHUNK_BYTES, &chunk, err));
    SL_TRY(sl_stream_in_open(draft->sl, file->path, &in, err));
    if (in.may_block)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("wrong-file"), _("'%s' is not a regular file"),
                          in.display_name.text);
    file->bytes = 0;
    SL_TRY(check_space_for_encryption(draft, &in, err));
    while (got > 0) {
        struct sl_progress progress = { .task = "read",
                                        .done_bytes = file->bytes,
                                        .all_bytes = in.bytes };
        SL_TRY(sl_stream_in_read(draft->sl, &in, chunk.at, CHUNK_BYTES, &got, err));
        sl_sha256_update(hash, (struct sl_view){ chunk.at, got });
        file->bytes += got;
        sl_log_progress(draft->sl, &progress);
    }
    if (file->bytes == 0)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("empty"), _("'%s' is empty"),
                          in.display_name.text);
    sl_sha256_get_digest(hash, file->sha256);
    return SL_OK;
}

static sl_rc attach_file(struct sl_testimony_draft *draft, const char *path, struct sl_err *err)
{
    char extension[EXTENSION_MAX + 1], absolute[SL_PATH_MAX + 1];
    struct sl_testimony_attachment *file = NULL;

    get_safe_extension(path, extension);
    SL_TRY(sl_file_absolute_path(draft->sl, path, absolute, sizeof absolute, err));
    SL_TRY(append_attachment(draft, absolute, extension, &file, err));
    return sl_testimony_hash_attachment(draft, file, err);
}

sl_rc sl_testimony_new_ram_attachment(struct sl_testimony_draft *draft, const char *file_name,
                                      int *fd, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(draft->sl);
    char path[SL_PATH_MAX + 1], name[SL_HEX_LEN(SL_ID_BYTES) + 1] = "",
                                                               extension[EXTENSION_MAX + 1];
    struct sl_os_space space = { 0 };
    struct sl_testimony_attachment *file = NULL;
    struct sl_id id;

    SL_AUTO_FD folder = { os, draft->ram_dir != NULL ? os->open(os->self, SL_OS_CWD, draft->ram_dir,
                                                                O_RDONLY | O_DIRECTORY, 0, 0)
                                                     : -1 };
    if (folder.fd < 0 || os->space(os->self, folder.fd, &space) != 0 || !space.in_memory)
        return sl_fail(err, SL_E_SYSTEM,
                       _("this machine has no memory-only folder (RAM disk), and unencrypted "
                         "testimony is never written to a disk"));
    sl_id_generate(&id);
    sl_hex_encode((struct sl_view){ id.bytes, sizeof id.bytes }, name);
    (void)snprintf(path, sizeof path, "%.*s/%s", (int)(SL_PATH_MAX - sizeof name), draft->ram_dir,
                   name);
    get_safe_extension(file_name, extension);
    SL_TRY(append_attachment(draft, path, extension, &file, err));
    *fd = os->open(os->self, SL_OS_CWD, path, O_WRONLY | O_CREAT | O_EXCL, 0600, 0);
    file->is_temporary = *fd >= 0;
    return *fd >= 0 ? SL_OK : sl_fail_errno(err, _("cannot store the testimony in memory"));
}

/* ---- Adding text to the draft ---- */

static bool has_text_extension(const char *path)
{
    static const char *const extensions[] = { ".txt", ".text", ".md" };
    size_t len = strlen(path);

    for (size_t i = 0; i < sizeof extensions / sizeof *extensions; i++) {
        size_t extension_len = strlen(extensions[i]);
        if (len > extension_len && strcasecmp(path + len - extension_len, extensions[i]) == 0)
            return true;
    }
    return false;
}

static void report_removed_characters(struct sl_testimony_draft *draft,
                                      const struct sl_text_removed_chars *removed, const char *name)
{
    if (removed->count > 0)
        sl_log(draft->sl, SL_LEVEL_INFO,
               _("'%s': invisible characters removed: %lu (the first, U+%04X, in line %lu)"), name,
               removed->count, (unsigned)removed->first, removed->line);
}

/* Returns SL_E_USAGE if the text is too long or contains invalid characters. */
static sl_rc append_clean_text(struct sl_testimony_draft *draft, struct sl_view text,
                               const char *name, struct sl_err *err)
{
    struct sl_text_removed_chars removed;
    SL_AUTO_WIPED cleaned = { 0 };

    SL_TRY(sl_wiped_buf_new(SL_TEXT_OUTPUT_MAX(text.len) + 4, &cleaned, err));
    SL_TRY(sl_text_normalise_prose(text, &cleaned, &removed, err));
    size_t separator_len = draft->text.len > 0 && cleaned.len > 0 ? 2 : 0;
    if (cleaned.len + separator_len + draft->text.len > SL_TESTIMONY_TEXT_MAX)
        return sl_fail(err, SL_E_USAGE, _("the text is %zu KB, but the limit is %u KB"),
                       cleaned.len >> 10, SL_TESTIMONY_TEXT_MAX >> 10);
    SL_TRY(sl_testimony_validate_text(sl_buf_view(&cleaned), err));
    SL_TRY(
        sl_buf_put(&draft->text, (struct sl_view){ (const uint8_t *)"\n\n", separator_len }, err));
    SL_TRY(sl_buf_put(&draft->text, sl_buf_view(&cleaned), err));
    report_removed_characters(draft, &removed, name);
    return SL_OK;
}

static void report_attached_as_file(struct sl_testimony_draft *draft, const char *name,
                                    const struct sl_err *cause)
{
    sl_log_as(draft->sl, SL_LEVEL_INFO, SL_CAUSE(cause),
              _("'%s' is attached unchanged as a file: %.*s"), name,
              (int)strcspn(cause->text, "\n"), cause->text);
}

sl_rc sl_testimony_draft_add_text(struct sl_testimony_draft *draft, struct sl_view text,
                                  const char *name, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(draft->sl);
    struct sl_err cause = { 0 };
    int fd = -1;

    sl_rc rc = append_clean_text(draft, text, name, &cause);
    if (rc != SL_E_USAGE)
        return rc == SL_OK ? rc : sl_fail_from(err, rc, &cause);
    SL_TRY(sl_testimony_new_ram_attachment(draft, "x.txt", &fd, err));
    SL_AUTO_FD file = { os, fd };
    if (sl_os_pwrite_all(os, file.fd, text.at, text.len, 0) != 0)
        return sl_fail_errno(err, _("cannot store the testimony in memory"));
    report_attached_as_file(draft, name, &cause);
    return sl_testimony_hash_attachment(draft, &draft->files[draft->file_count - 1], err);
}

/* Reads a text file, and cleans and validates it like the text of a testimony. */
sl_rc sl_testimony_read_text(struct sl *sl, const char *path, char ret[SL_TESTIMONY_TEXT],
                             struct sl_err *err)
{
    SL_AUTO_CLEAR(testimony_draft) draft = { .sl = sl };
    SL_AUTO_WIPED file = { 0 };

    SL_TRY(sl_wiped_buf_new(TEXT_READ_MAX, &file, err));
    SL_TRY(sl_wiped_buf_new(SL_TESTIMONY_TEXT_MAX, &draft.text, err));
    SL_TRY(sl_file_read(sl, path, _("text"), &file, err));
    SL_TRY(append_clean_text(&draft, sl_buf_view(&file), sl_printable(path).text, err));
    memcpy(ret, draft.text.at, draft.text.len);
    ret[draft.text.len] = '\0';
    return SL_OK;
}

/* A terminal silently drops the end of a line that is longer than its buffer. */
static void warn_of_truncated_lines(struct sl_testimony_draft *draft, struct sl_view input)
{
    for (unsigned long line = 1; input.len > 0; line++)
        if (sl_view_until(&input, '\n').len >= TERMINAL_LINE_MAX)
            sl_warn(draft->sl, NULL,
                    _("line %lu was too long for the terminal, and its end is missing\n"
                      "  save that line in a file, and add it with --about %s"),
                    line, draft->id);
}

/* Reads to the end of the input, which is Ctrl-D on a terminal. */
static sl_rc add_standard_input(struct sl_testimony_draft *draft, struct sl_err *err)
{
    SL_AUTO_WIPED input = { 0 };

    SL_TRY(sl_wiped_buf_new(TEXT_READ_MAX, &input, err));
    SL_TRY(sl_file_read(draft->sl, "-", _("typed text"), &input, err));
    const size_t first = draft->mail.count; /* "-" may be given twice. */
    SL_TRY(sl_age_scan_list(sl_buf_view(&input), &draft->mail, err));
    sl_testimony_warn_of_container(draft->sl, _("the typed text"), sl_buf_view(&input));
    if (draft->mail.count > first)
        return first == 0 ? sl_testimony_decrypt_found_file(draft, &draft->mail, 0, err) : SL_OK;
    if (draft->from_terminal)
        warn_of_truncated_lines(draft, sl_buf_view(&input));
    return sl_testimony_draft_add_text(draft, sl_buf_view(&input), _("the typed text"), err);
}

sl_rc sl_testimony_draft_add_input(struct sl_testimony_draft *draft, const char *path,
                                   struct sl_err *err)
{
    SL_AUTO_WIPED text = { 0 };
    struct sl_err cause = { 0 };

    if (sl_stream_is_stdio_path(path))
        return add_standard_input(draft, err);
    if (!has_text_extension(path))
        return attach_file(draft, path, err);
    SL_TRY(sl_wiped_buf_new(TEXT_READ_MAX, &text, err));
    sl_rc rc = sl_file_read(draft->sl, path, _("text"), &text, &cause);
    if (rc == SL_OK)
        rc = append_clean_text(draft, sl_buf_view(&text), sl_printable(path).text, &cause);
    if (rc != SL_E_USAGE && rc != SL_E_BROKEN)
        return rc == SL_OK ? rc : sl_fail_from(err, rc, &cause);
    SL_TRY(attach_file(draft, path, err));
    report_attached_as_file(draft, sl_printable(path).text, &cause);
    return SL_OK;
}
