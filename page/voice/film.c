/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies a film's folder in voice.html. First the signatures of its release (RELEASE.txt) are
 * checked. Then the script passes in each listed file, the unlisted files, and any withdrawal. The
 * result comes last. The steps are those of publish/release_check.c.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "signing/release_verdict.h"
#include "text/text.h"
#include "voice/inputs.h"

#define ESCAPED_PATH_BYTES SL_ESCAPED_BYTES(SL_RELEASE_PATH_MAX)

static struct {
    struct sl_signers_file signers;
    struct sl_release *release; /* NULL until enough signatures are verified (TEXT-4) */
    uint8_t release_hash[SL_SHA256_BYTES];
    struct sl_sha256 *file_hasher;
    struct sl_release_facts facts;
    enum { FILE_INTACT, FILE_ALTERED, FILE_MISSING } file_states[SL_RELEASE_FILES_MAX];
    /* the other name under which each file was found; NULL: not renamed */
    char *found_as[SL_RELEASE_FILES_MAX];
    char first_altered[ESCAPED_PATH_BYTES], first_unlisted[ESCAPED_PATH_BYTES];
} film;

/* ---- verifying the signatures of the film's file list, RELEASE.txt ---- */

static sl_rc load_verified_release(struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX),
                       text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    SL_AUTO_FREE(release) *release = NULL;
    struct sl_signature_search found;

    if (page_get_input(SLOT_LETTER).len > SL_LETTER_FILE_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("RELEASE.txt is too large to be the file list of a film."));
    SL_TRY(sl_text_convert_if_utf16(page_get_input(SLOT_LETTER), &file, err));
    SL_TRY(sl_signers_file_read(page_get_input(SLOT_SIGNERS), &film.signers, err));
    SL_TRY(page_collect_signatures(SLOT_LETTER, &film.signers, sl_buf_view(&file), &found, err));
    SL_TRY(sl_verify_signed_text(&film.signers, sl_buf_view(&file), found.signatures, &text,
                                 &film.facts.signatures, err));
    if (film.facts.signatures.outcome != SL_VERIFY_FILMMAKERS)
        return SL_OK;
    SL_TRY(sl_release_new(&release, err));
    SL_TRY(sl_release_read(sl_buf_view(&text), release, err));
    sl_sha256_of(sl_buf_view(&text), film.release_hash);
    film.facts.files = release->file_count;
    film.release = SL_TAKE(release);
    return SL_OK;
}

/* Starts the check by verifying RELEASE.txt and its signatures. Reports a "file" for each file that
 * the script must read, or an error. */
PAGE_CALL(page_film_begin_check)
{
    struct sl_err err = { 0 };

    sl_release_free(film.release);
    sl_sha256_free(film.file_hasher);
    for (size_t i = 0; i < SL_RELEASE_FILES_MAX; i++)
        free(film.found_as[i]);
    memset(&film, 0, sizeof film);
    sl_rc rc = sl_sha256_new(&film.file_hasher, &err);
    if (rc == SL_OK)
        rc = load_verified_release(&err);
    if (rc != SL_OK)
        return page_report_outcome(rc, err.text);
    for (size_t i = 0; film.release != NULL && i < film.release->file_count; i++)
        page_pass_text_to_script("file", film.release->files[i].path);
}

/* ---- comparing the film's files with the hashes in its release ---- */

/* Copies the path from input slot 0 into `ret` as a C string, and returns `ret`. */
static const char *copy_input_path(char ret[SL_PATH_MAX + 1])
{
    struct sl_view path = page_get_input(0);

    (void)snprintf(ret, SL_PATH_MAX + 1, "%.*s", (int)path.len, (const char *)path.at);
    return ret;
}

PAGE_CALL(page_film_hash_chunk)
{
    sl_sha256_update(film.file_hasher, page_get_input(0));
}

/* Gets the hash of the pieces that page_film_hash_chunk() received, and restarts the hash for the
 * next file. */
static void finish_file_hash(uint8_t ret[SL_SHA256_BYTES])
{
    sl_sha256_get_digest(film.file_hasher, ret);
    sl_sha256_restart(film.file_hasher);
}

/* Finishes a listed file, whose path is in input slot 0, and compares its hash with the release.
 * The script sets slot 1 if the file is missing. */
PAGE_CALL(page_film_finish_file)
{
    char path[SL_PATH_MAX + 1];
    uint8_t actual_hash[SL_SHA256_BYTES];
    const struct sl_release_file *file = sl_release_find_file(film.release, copy_input_path(path));

    finish_file_hash(actual_hash);
    if (file == NULL || (page_get_input(1).at == NULL &&
                         memcmp(actual_hash, file->sha256, sizeof actual_hash) == 0))
        return;
    film.file_states[file - film.release->files] =
        page_get_input(1).at != NULL ? FILE_MISSING : FILE_ALTERED;
}

/* Finishes an unlisted file, which may be a listed one that a browser renamed, as in "film
 * (1).mov". Reports "theirs" for each missing file that has the same hash. */
PAGE_CALL(page_film_match_renamed_file)
{
    uint8_t actual_hash[SL_SHA256_BYTES];
    char escaped_path[ESCAPED_PATH_BYTES];

    finish_file_hash(actual_hash);
    (void)sl_message_escape(page_get_input(0), escaped_path, sizeof escaped_path);
    for (size_t i = 0; i < film.release->file_count; i++) {
        const struct sl_release_file *file = &film.release->files[i];
        if (film.file_states[i] != FILE_MISSING ||
            memcmp(actual_hash, file->sha256, sizeof actual_hash) != 0)
            continue;
        film.file_states[i] = FILE_INTACT;
        film.found_as[i] = strdup(escaped_path);
        page_pass_text_to_script("theirs", file->path);
    }
}

/* Returns whether the file in input slot 1 holds only a signature that names a key of the signers
 * file. */
static bool is_input_trustee_signature(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_TEXT_OUTPUT_MAX(page_get_input(1).len));
    struct sl_ssh_signature signature;

    return sl_text_normalise(page_get_input(1), &text, NULL) == SL_OK &&
           sl_ssh_signature_parse(sl_buf_view(&text), &signature) &&
           sl_signature_signer_number(&film.signers, &signature) != 0;
}

/* Counts a file in the folder if it does not belong to the release. Input slot 0 has its path, and
 * slot 1 its content if the file is small. */
PAGE_CALL(page_film_count_extra_file)
{
    char path[SL_PATH_MAX + 1];

    (void)copy_input_path(path);
    if (sl_release_is_ignored_path(path) || sl_release_find_file(film.release, path) != NULL ||
        is_input_trustee_signature())
        return;
    if (film.facts.unlisted++ == 0)
        (void)sl_message_escape(page_get_input(0), film.first_unlisted, sizeof film.first_unlisted);
}

/* ---- checking whether the film was withdrawn, and reporting the result ---- */

/* Reports "withdrawal" if the text in input slot 0 is a withdrawal of this release. Its signatures
 * are checked later. */
PAGE_CALL(page_film_add_withdrawal)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX),
                       text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    struct sl_withdrawal withdrawal;
    bool was_repaired = false;

    if (film.release != NULL && page_get_input(0).len <= SL_LETTER_FILE_MAX &&
        sl_text_convert_if_utf16(page_get_input(0), &file, NULL) == SL_OK &&
        sl_letter_normalise_line_endings(sl_buf_view(&file), &text, &was_repaired, NULL) == SL_OK &&
        sl_withdrawal_read(sl_buf_view(&text), &withdrawal, NULL) == SL_OK &&
        !withdrawal.is_objection &&
        memcmp(withdrawal.release, film.release_hash, sizeof film.release_hash) == 0)
        page_pass_text_to_script("withdrawal", "");
}

/* Returns a bit mask of the trustees who signed the withdrawal or objection. A file that is too
 * long or not valid text has no signers. Every trustee's objection has the same text, so that text
 * is rebuilt here and need not be supplied. */
static uint32_t find_withdrawal_signers(unsigned slot, const struct sl_withdrawal *expected)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    struct sl_signature_search found;
    uint32_t signer_mask = 0;

    if (page_get_input(slot).len <= SL_LETTER_FILE_MAX &&
        (expected->is_objection
             ? sl_withdrawal_write(expected, &file, NULL)
             : sl_text_convert_if_utf16(page_get_input(slot), &file, NULL)) == SL_OK &&
        page_collect_signatures(slot, &film.signers, sl_buf_view(&file), &found, NULL) == SL_OK)
        (void)sl_withdrawal_verified_signers(&film.signers, sl_buf_view(&file), found.signatures,
                                             expected, &signer_mask, NULL);
    return signer_mask;
}

static void count_withdrawal_signatures(void)
{
    struct sl_withdrawal expected = { 0 };

    memcpy(expected.release, film.release_hash, sizeof expected.release);
    (void)snprintf(expected.film, sizeof expected.film, "%s", film.release->film);
    uint32_t signer_mask = find_withdrawal_signers(SLOT_LETTER, &expected);
    expected.is_objection = true;
    film.facts.has_withdrawal = page_get_input(SLOT_LETTER).at != NULL;
    film.facts.withdrawal = sl_withdrawal_count_signatures(
        film.signers.need, signer_mask, find_withdrawal_signers(SLOT_OBJECTION, &expected));
}

static void count_faulty_files(void)
{
    struct sl_release_facts *facts = &film.facts;

    facts->altered = facts->missing = 0;
    for (size_t i = 0; film.release != NULL && i < film.release->file_count; i++) {
        if (film.file_states[i] == FILE_INTACT)
            continue;
        if (facts->altered++ == 0)
            (void)sl_message_escape(sl_view_of(film.release->files[i].path), film.first_altered,
                                    sizeof film.first_altered);
        facts->missing += film.file_states[i] == FILE_MISSING;
    }
}

/* A person who plays the film needs to know the correct names of files that were renamed. */
static void report_renamed_files(void)
{
    char text[2 * ESCAPED_PATH_BYTES + 128];

    for (size_t i = 0; film.release != NULL && i < film.release->file_count; i++) {
        if (film.found_as[i] == NULL)
            continue;
        (void)snprintf(text, sizeof text,
                       _("  %s is missing, but its content is here under the name %s\n"),
                       film.release->files[i].path, film.found_as[i]);
        page_pass_text_to_script("note", text);
    }
}

/* Reports the release's details. The files are listed only if all are intact, so that an altered
 * film is not offered for viewing. */
static void report_release_details(void)
{
    const struct sl_release *release = film.release;

    page_pass_text_to_script("film", release->film);
    page_pass_text_to_script("cut", release->cut);
    if (release->not_before[0] != '\0')
        page_pass_text_to_script("not-before", release->not_before);
    for (size_t i = 0; i < release->contact_count; i++)
        page_pass_text_to_script("contact", release->contacts[i]);
    for (size_t i = 0; film.facts.altered == 0 && i < release->file_count; i++)
        page_pass_text_to_script("whole", release->files[i].path);
}

/* Reports the final result. The inputs are WITHDRAWAL.txt and OBJECTION.txt with their signatures,
 * if the folder has them. */
PAGE_CALL(page_film_verdict)
{
    struct sl_release_facts *facts = &film.facts;
    char sentence[SL_RELEASE_VERDICT_SIZE];

    count_faulty_files();
    facts->first_altered = film.first_altered;
    facts->first_unlisted = film.first_unlisted;
    if (film.release != NULL)
        count_withdrawal_signatures();
    sl_verify_merge_successor_signers_result(&facts->signatures,
                                             page_get_successor_signers_result());
    sl_rc rc = sl_release_verdict_describe(facts, sentence);
    page_report_outcome(rc, sentence);
    if (facts->signatures.outcome == SL_VERIFY_SUCCESSOR)
        page_pass_text_to_script("heirs", facts->signatures.successor_fingerprint);
    if (facts->signatures.was_normalised)
        page_pass_text_to_script(
            "note",
            _("A mail program had changed the line endings. They were restored for this check."));
    report_renamed_files();
    if (film.release != NULL)
        report_release_details();
}
