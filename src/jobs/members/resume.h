/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Notes that let the administrator's commands `init`, `invite` and `kit` resume when they are run
 * again with the same arguments after a kill or a full disk. The home notes three things:
 *   - for a command: that it started or finished;
 *   - for a file written for others (an invitation, a kit): whom it is for and its verification
 *     code, noted before the file gets its name;
 *   - for a keeper: which folder is about to be created there.
 *
 * As a result, a leftover invitation can be distinguished from one that holds the only copy of a
 * share, its verification code can be shown again, no empty folder is left behind, and a keeper's
 * invitation, which is bound to one folder for ever, is not wasted.
 *
 * The notes are in `begun/`, encrypted to the person:
 *
 *   name     subject, and content
 *   `b-HEX`  One command with all its arguments: `b` once it has begun, `e` once it has ended.
 *            Until a kit is written, its two keys follow the `b`, so a failed command does not use
 *            up the kit's name.
 *   `b-HEX`  One new keeper, identified by its address and credentials: `b`, and the id of the
 *            folder that is created there.
 *   `p-HEX`  One file that was written for someone else: the hash of its command, and the
 *            verification code. An invitation's code is followed by a zero byte, the invited
 *            person's signing key, and the time as u64, in nanoseconds since 1970. The code can
 *            thus be found when that person calls. An older note ends after the code.
 *   `b-HEX`  A copy of this key folder, identified by the string `copy` and the production id: `b`
 *            once the copy has begun, `e` once it is complete. The copy has the same file.
 *   `b-HEX`  The alternatives to a copy, identified by the strings `way back` and `paper`: `e` once
 *            a recovery record was written; `e` once the person typed the recovery phrase
 *            correctly.
 *
 * The 32 hex digits are HKDF-SHA-256 of the person's identity over "safelight/1 begun". The salt is
 * the hash of the command, of the keeper's address and credentials, or of the file. The names
 * reveal nothing without the identity.
 */
#pragma once

#include <safelight.h>

#include "context/library_state.h"
#include "crypto/derive.h"
#include "crypto/secret.h"
#include "home/home.h"

/* The saved progress of one command. */
struct sl_resume {
    struct sl *sl;
    /* borrowed, like `vault`, which gives the alias and the person to encrypt to */
    struct sl_home *home;
    const struct sl_vault *vault;
    uint8_t args_hash[SL_SHA256_BYTES]; /* hash of all the arguments */
    bool interrupted;                   /* the same command started here and did not finish */
    bool finished;                      /* the same command finished */
    struct sl_secret *keys;             /* keys saved with the note, or NULL */
    struct sl_err output_error;         /* why the output file cannot be created as a new file */
};
void sl_resume_clear(struct sl_resume *resume);

/* Adds one argument to the command's hash. The order must be the same in every run. */
void sl_resume_hash_arg(struct sl_resume *resume, struct sl_view arg);
void sl_resume_hash_text_arg(struct sl_resume *resume, const char *arg);
/* Reads the note about this command and sets `interrupted`, `finished` and `keys`. Returns
 * SL_E_SYSTEM if the note cannot be read. */
sl_rc sl_resume_load_note(struct sl_resume *resume, struct sl_err *err);

/* Notes that the command has started, with the `keys` (may be empty) that it needs to resume. */
sl_rc sl_resume_mark_started(struct sl_resume *resume, struct sl_view keys, struct sl_err *err);
/* Notes that the command has finished, and removes its saved keys. */
sl_rc sl_resume_mark_finished(struct sl_resume *resume, struct sl_err *err);

/* Checks the output path before the home is opened. An existing file is not yet an error, because
 * an earlier run may have written it. */
sl_rc sl_resume_check_path_defer_exists_error(struct sl_resume *resume, const char *path,
                                              struct sl_err *err);
/* Call this after the home is opened. Sets *written, and the verification code in `code`, if an
 * earlier run wrote the file but did not finish. Any other existing file causes SL_E_USAGE and is
 * left alone. If a finished run of the same command wrote it, its verification code is printed
 * again. */
sl_rc sl_resume_accept_own_old_output(const struct sl_resume *resume, const char *path,
                                      bool *written, char code[SL_CODE_TEXT], struct sl_err *err);

/* Notes that a file is about to be written, with its verification code ("" if none). For an
 * invitation, `invitee` is the invited person's key. For a kit it is NULL. */
sl_rc sl_resume_note_output(const struct sl_resume *resume, struct sl_view file, const char *code,
                            const uint8_t *invitee, struct sl_err *err);
/* Sets *ret if this command, with the same arguments, wrote the file at `path`. If so, `code`
 * receives the file's verification code. */
sl_rc sl_resume_wrote_file(const struct sl_resume *resume, const char *path,
                           char code[SL_CODE_TEXT], bool *ret, struct sl_err *err);

/* Finds the verification code of a file that any command in this home wrote for others. */
sl_rc sl_resume_get_verification_code_of_file(const struct sl_resume *resume, const char *path,
                                              char ret[SL_CODE_TEXT], struct sl_err *err);

/* Prints that the file was written earlier, with its verification code. */
void sl_resume_log_already_written(const struct sl_resume *resume, const char *path,
                                   const char *code);
/* Removes the file if any command in this home wrote it for others. This cleans up after a failed
 * setup. Any other file is left alone. */
sl_rc sl_resume_remove_own_output_file(const struct sl_resume *resume, const char *path,
                                       struct sl_err *err);

/* The keepers from index `first` on are about to be added. If an earlier command was about to
 * create a folder with the same address and credentials, the keeper gets that folder's id again. */
sl_rc sl_resume_reuse_keeper_ids(struct sl_home *home, struct sl_vault *v, size_t first,
                                 struct sl_err *err);
/* Notes that the folders of these keepers are about to be created. */
sl_rc sl_resume_note_keeper_ids(struct sl_home *home, const struct sl_vault *v, size_t first,
                                struct sl_err *err);

/* The verification code of the last invitation that this home wrote for each person. People may
 * call weeks later to compare it. */
struct sl_resume_codes {
    struct {
        uint8_t invitee[SL_SIGN_PUBLIC_BYTES];
        uint64_t written_ns;
        char code[SL_CODE_TEXT];
    } * at;
    size_t count, capacity;
};
sl_rc sl_resume_load_invitation_codes(struct sl_home *home, const struct sl_vault *v,
                                      struct sl_resume_codes *ret, struct sl_err *err);
void sl_resume_codes_clear(struct sl_resume_codes *codes);
/* Returns "" if this home wrote no invitation for that key, or if an earlier version wrote it. */
const char *sl_resume_code_for_invitee(const struct sl_resume_codes *codes,
                                       const uint8_t key[SL_SIGN_PUBLIC_BYTES]);

/* Sets *ret if any command for `production` was started in this home. Decrypts nothing. */
sl_rc sl_resume_was_any_command_started(struct sl_home *home, const char *production, bool *ret,
                                        struct sl_err *err);
