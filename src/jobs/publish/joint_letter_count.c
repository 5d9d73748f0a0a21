/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds and counts the encrypted names for a joint letter in a folder. Implements `letter names`
 * for a person who only counts them.
 */
#include "publish/joint_letter_count.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/fields.h"
#include "base/hex.h"
#include "base/message.h"
#include "base/path_probe.h"
#include "publish/joint_letter_trustee.h"
#include "publish/letter_files.h"
#include "publish/release_folder.h"
#include "text/age_scan.h"
#include "user_files/files.h"

#define HEADER_BYTES         168u /* size of an age header with one recipient */
#define EPHEMERAL_KEY_OFFSET 32u  /* offset of the random ephemeral public key in that header */
#define EPHEMERAL_KEY_BYTES  43u

_Static_assert(SL_JOINT_ENCRYPTED_BYTES ==
                   HEADER_BYTES + SL_AGE_NONCE_BYTES + SL_JOINT_PLAIN_BYTES + SL_AGE_TAG_BYTES,
               "an encrypted name fits");

struct name_scan {
    struct sl_release_folder folder;
    struct sl_joint_collection *collected;
    struct sl_joint_counted *counted;
    char path[SL_PATH_MAX + 1]; /* the current file; the next two members count the names in it */
    unsigned found, damaged;
};

void sl_joint_collection_clear(struct sl_joint_collection *collected)
{
    for (size_t i = 0; i < collected->count; i++)
        free(collected->names[i].path);
    free(collected->names);
    *collected = (struct sl_joint_collection){ 0 };
}

/* ---- recognising and counting one encrypted name ---- */

/* LETTER-6: a copy in which one character was damaged still has the same ephemeral key or the same
 * final tag as the original. The two count once, but both are kept, because either may be the one
 * that decrypts. */
static bool is_same_encrypted_name(const uint8_t *a, const uint8_t *b)
{
    const size_t tag_offset = SL_JOINT_ENCRYPTED_BYTES - SL_AGE_TAG_BYTES;

    return memcmp(a + EPHEMERAL_KEY_OFFSET, b + EPHEMERAL_KEY_OFFSET, EPHEMERAL_KEY_BYTES) == 0 ||
           memcmp(a + tag_offset, b + tag_offset, SL_AGE_TAG_BYTES) == 0;
}

static sl_rc append_encrypted_name(struct name_scan *scan, struct sl_view ciphertext,
                                   struct sl_err *err)
{
    struct sl_joint_collection *collected = scan->collected;

    if (collected->count == SL_JOINT_NAMES_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("there are more than %u encrypted names for the joint letter in '%s'\n"
                         "  if somebody is flooding you with names, remove their files"),
                       SL_JOINT_NAMES_MAX, sl_printable(scan->folder.path).text);
    SL_TRY(sl_array_grow((void **)&collected->names, collected->count, &collected->capacity,
                         sizeof *collected->names, err));
    struct sl_joint_encrypted_name *name = &collected->names[collected->count];
    name->path = strdup(scan->path);
    SL_TRY(sl_check_alloc(name->path, err));
    memcpy(name->ciphertext, ciphertext.at, sizeof name->ciphertext);
    collected->count++;
    return SL_OK;
}

static sl_rc collect_encrypted_name(void *ctx, const struct sl_age_scan_file *file,
                                    struct sl_err *err)
{
    struct name_scan *scan = ctx;
    const struct sl_view ciphertext = file->bytes;
    bool is_duplicate = false, is_identical = false;

    scan->found++;
    /* LETTER-2: a name has one recipient and a fixed size. The size shows that it is complete, even
     * without its END line, or with stray characters. */
    if (ciphertext.len != SL_JOINT_ENCRYPTED_BYTES || file->header_len != HEADER_BYTES) {
        scan->damaged++;
        return SL_OK;
    }
    for (size_t i = 0; i < scan->collected->count && !is_identical; i++) {
        const uint8_t *earlier = scan->collected->names[i].ciphertext;
        if (!is_same_encrypted_name(earlier, ciphertext.at))
            continue;
        is_duplicate = true;
        is_identical = memcmp(earlier, ciphertext.at, ciphertext.len) == 0;
    }
    ++*(is_duplicate ? &scan->counted->copies : &scan->counted->encrypted);
    return is_identical ? sl_check_cancelled(scan->folder.sl, err)
                        : append_encrypted_name(scan, ciphertext, err);
}

/* ---- scanning one file ---- */

/* The files that `letter make` and `letter names` write may be in the same folder as the names. */
static bool is_generated_filename(const char *path)
{
    const char *slash = strrchr(path, '/'), *dot = strrchr(path, '.');
    const char *name = slash != NULL ? slash + 1 : path;

    return strcmp(name, SL_JOINT_LETTER_FILE) == 0 || strcmp(name, "VOICE.txt") == 0 ||
           strcmp(name, "NAMES.txt") == 0 || (dot != NULL && strcmp(dot, ".sig") == 0);
}

/* Recognises one of our HTML pages by its content, under any file name. It is no message. */
static bool is_safelight_html_page(struct sl_view file)
{
    static const char marker[] = "<script type=\"text/plain\" id=\"wasm\">";

    return sl_field_has_prefix(file, "<!DOCTYPE html>") &&
           memmem(file.at, file.len, marker, sizeof marker - 1) != NULL;
}

static sl_rc read_scanned_file(const struct name_scan *scan, const struct stat *st,
                               struct sl_buf *ret, struct sl_err *err)
{
    if (!S_ISREG(st->st_mode))
        return sl_fail(err, SL_E_USAGE, _("'%s' is skipped: it is a link, or not a regular file"),
                       sl_printable(scan->path).text);
    if (st->st_size > (off_t)SL_JOINT_FILE_MAX)
        return sl_fail(err, SL_E_USAGE, _("'%s' is skipped: it is larger than %u MiB"),
                       sl_printable(scan->path).text, SL_JOINT_FILE_MAX >> 20);
    return sl_file_read(scan->folder.sl, scan->path, _("message"), ret, err);
}

static sl_rc collect_encrypted_names_in_file(void *ctx, const char *path, const struct stat *st,
                                             struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_JOINT_FILE_MAX);
    struct name_scan *scan = ctx;
    struct sl *sl = scan->folder.sl;
    struct sl_err cause = { 0 };

    SL_TRY(sl_release_folder_path(&scan->folder, path, scan->path, err));
    /* An unreadable file causes only a warning, so that the other files are still counted. */
    if (read_scanned_file(scan, st, &file, &cause) != SL_OK) {
        SL_TRY(sl_check_cancelled(sl, err));
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
        scan->counted->others++;
        return SL_OK;
    }
    if (is_safelight_html_page(sl_buf_view(&file)))
        return SL_OK;
    scan->found = scan->damaged = 0;
    const struct sl_age_scanner names = { collect_encrypted_name, scan,
                                          .known_len = SL_JOINT_ENCRYPTED_BYTES };
    SL_TRY(sl_age_scan_each(names, sl_buf_view(&file), err));
    scan->counted->damaged += scan->damaged;
    if (scan->damaged > 0)
        sl_warn(
            sl, NULL,
            N_("'%s' contains %u encrypted text that is not a complete name, and does not count\n"
               "  it was cut off or changed in transit: ask for it again, as a file",
               "'%s' contains %u encrypted texts that are not complete names, and do not count\n"
               "  they were cut off or changed in transit: ask for them again, as files",
               scan->damaged),
            sl_printable(scan->path).text, scan->damaged);
    if (scan->found > 0 || is_generated_filename(path))
        return SL_OK;
    scan->counted->others++;
    sl_warn(sl, NULL,
            _("there is no encrypted name in '%s', so it adds no signer to the joint letter\n"
              "  if it is an archive, unpack it; if it is a picture, ask for the text"),
            sl_printable(scan->path).text);
    return SL_OK;
}

/* ---- scanning the folder ---- */

sl_rc sl_joint_collect_encrypted_names(struct sl *sl, const char *folder,
                                       struct sl_joint_collection *collected,
                                       struct sl_joint_counted *ret, struct sl_err *err)
{
    struct name_scan scan = { .collected = collected, .counted = ret };

    sl_rc rc = sl_release_folder_open(sl, folder, "letter", &scan.folder, err);
    if (rc == SL_OK)
        rc = sl_release_folder_walk(&scan.folder, collect_encrypted_names_in_file, &scan, err);
    sl_release_folder_clear(&scan.folder);
    return rc;
}

static sl_rc require_folder(struct sl *sl, const char *folder, struct sl_err *err)
{
    SL_AUTO_CLEAR(release_folder) dir = { 0 };

    if (folder == NULL || folder[0] == '\0')
        return sl_fail(
            err, SL_E_USAGE,
            _("name the folder that contains the encrypted names of the joint letter's signers"));
    return sl_release_folder_open(sl, folder, "letter", &dir, err);
}

sl_rc sl_joint_letter_file_read(struct sl *sl, const char *folder, const char *letter_path,
                                struct sl_joint_letter_file *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    struct sl_joint_letter_file letter;
    bool normalised = false;

    SL_TRY(require_folder(sl, folder, err));
    int len = letter_path != NULL
                  ? snprintf(letter.path, sizeof letter.path, "%s", letter_path)
                  : snprintf(letter.path, sizeof letter.path, "%s/" SL_JOINT_LETTER_FILE, folder);
    if (len < 0 || (size_t)len >= sizeof letter.path)
        return sl_fail(err, SL_E_USAGE, _("the path of the text file is too long"));
    sl_rc rc = sl_letter_read_normalised(sl, letter.path, &text, &normalised, err);
    if (rc == SL_E_MISSING && letter_path == NULL)
        return sl_fail(err, rc,
                       _("there is no LETTER.txt in '%s'; that file says how many signers the "
                         "joint letter needs\n"
                         "  copy it there, or give its path: --letter FILE"),
                       sl_printable(folder).text);
    SL_TRY(rc);
    if (!sl_joint_promise_read(sl_buf_view(&text), &letter.promise))
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is not a joint letter: its last line does not state a minimum "
                         "number of signers\n"
                         "  use the LETTER.txt that `safelight letter make` wrote"),
                       sl_printable(letter.path).text);
    sl_sha256_of(sl_buf_view(&text), letter.hash);
    *ret = letter;
    return SL_OK;
}

sl_rc sl_joint_collect_enough_names(struct sl *sl, const char *folder,
                                    const struct sl_joint_letter_file *letter,
                                    struct sl_joint_collection *collected,
                                    struct sl_joint_counted *ret, struct sl_err *err)
{
    SL_TRY(sl_joint_collect_encrypted_names(sl, folder, collected, ret, err));
    ret->promised = letter->promise.min_names;
    sl_hex_encode((struct sl_view){ letter->hash, sizeof letter->hash }, ret->sha256);
    return sl_joint_check_name_count(ret->encrypted, ret->promised, SL_E_RETRY, err);
}

/* ---- `letter names` for a person who only counts the names ---- */

/* Somebody who wants the names decrypted early could lower the minimum number in the letter, so its
 * signatures are verified if a signers file is available. */
static sl_rc verify_letter_signatures(struct sl *sl, const char *path, const char *signers_path,
                                      char fingerprint[SL_FILE_FINGERPRINT_TEXT],
                                      struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    const struct sl_letter_check job = { .text = path, .signers_file = signers_path };
    const char *slash = strrchr(path, '/');
    char default_path[SL_PATH_MAX + 16];
    struct sl_letter_checked result;

    (void)snprintf(default_path, sizeof default_path, "%.*sVOICE.txt",
                   slash == NULL ? 0 : (int)(slash - path) + 1, path);
    if (signers_path == NULL && sl_path_is_absent(os, SL_OS_CWD, default_path))
        return SL_OK;
    struct sl_err cause = { 0 };
    sl_rc rc = sl_check_letter(sl, &job, &result, &cause);
    if (rc != SL_OK && (rc != SL_E_UNSAFE || result.filed)) {
        (void)sl_fail_from(err, rc, &cause);
        return sl_note(err, rc, _("reading '%s'"), sl_printable(path).text);
    }
    memcpy(fingerprint, result.fingerprint, SL_FILE_FINGERPRINT_TEXT);
    return SL_OK;
}

sl_rc sl_count_joint_names(struct sl *sl, const struct sl_joint_count *job,
                           struct sl_joint_counted *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(joint_collection) collected = { 0 };
    struct sl_joint_letter_file letter;

    *ret = (struct sl_joint_counted){ 0 };
    SL_TRY(sl_joint_letter_file_read(sl, job->folder, job->letter, &letter, err));
    SL_TRY(verify_letter_signatures(sl, letter.path, job->signers_file, ret->signers_fingerprint,
                                    err));
    return sl_joint_collect_enough_names(sl, job->folder, &letter, &collected, ret, err);
}
