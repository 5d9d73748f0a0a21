/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declares each command's help page and entry point, as command_table.c lists them, and the helpers
 * that several commands share. Each command has its own file.
 */
#pragma once

#include "cli/cli.h"

/* Marks a text for xgettext; the text is translated where it is used. */
#define gettext_noop(text) text

#define SL_CLI_DECLARE_COMMAND(name)                                                               \
    const char *sl_cmd_##name##_help(void);                                                        \
    sl_rc sl_cmd_##name(struct sl_cli *c, struct sl_err *err)

SL_CLI_DECLARE_COMMAND(rehearse);
SL_CLI_DECLARE_COMMAND(trustee);
SL_CLI_DECLARE_COMMAND(init);
SL_CLI_DECLARE_COMMAND(identify);
SL_CLI_DECLARE_COMMAND(entrust);
SL_CLI_DECLARE_COMMAND(erase);
SL_CLI_DECLARE_COMMAND(acks);
SL_CLI_DECLARE_COMMAND(person);
SL_CLI_DECLARE_COMMAND(invite);
SL_CLI_DECLARE_COMMAND(kit);
SL_CLI_DECLARE_COMMAND(seized);
SL_CLI_DECLARE_COMMAND(confirm);
SL_CLI_DECLARE_COMMAND(keep);
SL_CLI_DECLARE_COMMAND(home);
SL_CLI_DECLARE_COMMAND(cards);
SL_CLI_DECLARE_COMMAND(offload);
SL_CLI_DECLARE_COMMAND(send);
SL_CLI_DECLARE_COMMAND(receive);
SL_CLI_DECLARE_COMMAND(ls);
SL_CLI_DECLARE_COMMAND(restore);
SL_CLI_DECLARE_COMMAND(mount);
SL_CLI_DECLARE_COMMAND(web);
SL_CLI_DECLARE_COMMAND(app);
SL_CLI_DECLARE_COMMAND(hand_over);
SL_CLI_DECLARE_COMMAND(split);
SL_CLI_DECLARE_COMMAND(report);
SL_CLI_DECLARE_COMMAND(check);
SL_CLI_DECLARE_COMMAND(repair);
SL_CLI_DECLARE_COMMAND(keeper);
SL_CLI_DECLARE_COMMAND(status);
SL_CLI_DECLARE_COMMAND(locker);
SL_CLI_DECLARE_COMMAND(unlock);
SL_CLI_DECLARE_COMMAND(requests);
SL_CLI_DECLARE_COMMAND(motion);
SL_CLI_DECLARE_COMMAND(approve);
SL_CLI_DECLARE_COMMAND(refuse);
SL_CLI_DECLARE_COMMAND(mail);
SL_CLI_DECLARE_COMMAND(setup);
SL_CLI_DECLARE_COMMAND(entry);
SL_CLI_DECLARE_COMMAND(testimony);
SL_CLI_DECLARE_COMMAND(sign);
SL_CLI_DECLARE_COMMAND(signers);
SL_CLI_DECLARE_COMMAND(release);
SL_CLI_DECLARE_COMMAND(letter);
SL_CLI_DECLARE_COMMAND(check_in);
SL_CLI_DECLARE_COMMAND(passphrase);
SL_CLI_DECLARE_COMMAND(mhl);
SL_CLI_DECLARE_COMMAND(scrub);
SL_CLI_DECLARE_COMMAND(encrypt);
SL_CLI_DECLARE_COMMAND(decrypt);
SL_CLI_DECLARE_COMMAND(help);
SL_CLI_DECLARE_COMMAND(version);

/* ---- shared by commands ---- */

/* Context for a callback that prints the rows of a list. */
struct sl_cli_rows {
    struct sl_cli_out *out;
    struct sl_json_writer *writer;
    unsigned count;
};

/* Formats an unmounted disk as "/dev/sdb1 (LABEL, 2 TB)". */
struct sl_unmounted;
struct sl_cli_safe_text sl_cli_describe_unmounted_disk(const struct sl_unmounted *u);

/* These four functions handle keeper reports. The first tests whether a keeper was unreachable,
 * lied or lacked data, and the second warns about that on standard error. The others write one
 * report as JSON, or all of them as the array "keepers". */
bool sl_cli_keeper_has_problem(const struct sl_keeper_report *report);
void sl_cli_warn_about_keeper(struct sl_cli_out *o, const struct sl_keeper_report *report);
void sl_cli_keeper_report_json(struct sl_json_writer *writer,
                               const struct sl_keeper_report *report);
void sl_cli_keeper_report_array_json(struct sl_json_writer *writer,
                                     const struct sl_keeper_report *report, unsigned count);

/* Describes a keeper and what it holds: in two or three lines, or as fields of an open JSON
 * object. */
void sl_cli_print_keeper(struct sl_cli_out *o, const struct sl_keeper_line *l);
void sl_cli_keeper_details_json(struct sl_json_writer *writer, const struct sl_keeper_line *l);

/* Warns that this home is the only key to the film, and shows how to copy it. Prints nothing if
 * there is another key. */
void sl_cli_warn_if_only_key(struct sl_cli *c, enum sl_only_key key);
const char *sl_cli_only_key_json_value(enum sl_only_key key); /* the value for JSON */
/* Returns the number of keepers that are not marked as permanently lost. */
unsigned sl_cli_count_keepers_not_lost(const struct sl_status *status);
/* Reports what each raid would leave, what is left now, and what to do next. */
void sl_cli_print_raid_outlook(struct sl_cli *c, const struct sl_status *status,
                               const struct sl_status_rolls *rolls);
void sl_cli_raid_outlook_json(const struct sl_cli *c, struct sl_json_writer *writer,
                              const struct sl_status *status, const struct sl_status_rolls *rolls);

/* Writes the kits that are older than a replaced locker as the JSON array "old_kits". */
struct sl_old_key_use;
void sl_cli_outdated_kits_json(struct sl_json_writer *writer, const struct sl_old_key_use *use);
/* For `status`: prints the kits that may still encrypt to a replaced locker, and the rolls that
 * were encrypted to it after the replacement. Also writes both to the open JSON object. */
sl_rc sl_cli_show_exposure_to_revoked_keys(struct sl_cli *c, const struct sl_status_rolls *rolls,
                                           struct sl_json_writer *writer, struct sl_err *err);

/* Formats a command with the options that select this home, so that the user can run it as printed.
 * `arg` must already be quoted for the shell. */
#define SL_CLI_COMMAND_BYTES 50000u /* A quote in a path becomes four characters. */
void sl_cli_format_suggested_command(const struct sl_cli *c, const char *command_name,
                                     const char *arg, char *ret);

/* Asks at the terminal, and returns SL_OK if the user types yes. Without a terminal it also returns
 * SL_OK: the command names its subject, and counts as the confirmation. `cancel_message` says what
 * was not done. */
sl_rc sl_cli_require_full_yes_if_terminal(struct sl_cli *c, const char *question,
                                          const char *cancel_message, struct sl_err *err);

/* Implements both `trustee` and `person`. */
sl_rc sl_cli_run_person_command(struct sl_cli *c, bool trustee, struct sl_err *err);
/* Implements both `person list` and `kit list`. Adds an array to the open JSON object. */
sl_rc sl_cli_list_key_holders(struct sl_cli *c, struct sl_json_writer *writer, bool kits,
                              struct sl_err *err);
/* Implements both `approve` and `refuse`. */
sl_rc sl_cli_run_answer_command(struct sl_cli *c, bool approve, struct sl_err *err);

/* One invitation, as `init` and `invite` print it. The advice to compare verification codes follows
 * once, after all invitations. */
struct sl_cli_invitation {
    const char *alias, *out, *contact_code, *invitation_code, *inviter_code;
    bool trustee;
};
/* Prints a verification code after its label, and the same code as numbers below it. */
void sl_cli_print_verification_code(struct sl_cli_out *o, const char *label, const char *code);
/* Writes a verification code as two JSON fields: `key`, and `key` with the suffix "_numbers". */
void sl_cli_json_verification_code(struct sl_json_writer *writer, const char *key,
                                   const char *code);
/* Names the version of Safelight that is sure to read a new kit, invitation or key folder. */
void sl_cli_needed_version_json(struct sl_json_writer *writer);
void sl_cli_print_invitation(struct sl_cli_out *o, const struct sl_cli_invitation *invitation);
/* Prints how to compare verification codes. `call_advice` is a full sentence that says whom to
 * call. */
void sl_cli_advise_comparing_codes_aloud(struct sl_cli_out *o, const char *call_advice);
void sl_cli_invitation_json(struct sl_json_writer *writer,
                            const struct sl_cli_invitation *invitation);
/* Prints how many arrests would unlock a locker, and how many would block it. Prints nothing if
 * there are no trustees. */
void sl_cli_print_quorum(struct sl_cli_out *o, unsigned quorum, unsigned trustees);

/* Prints the verdict of sl_check_rolls() on each roll, for `check` and for `status ROLL`. */
sl_rc sl_cli_show_roll_verdicts(struct sl_cli *c, struct sl_check *job, const char *command,
                                struct sl_err *err);

/* Describes a request: as text with all untrusted content escaped, or as fields of an open JSON
 * object. */
struct sl_cli_request_text {
    char text[10240];
};
void sl_cli_describe_unlock_request(const struct sl_request_line *request,
                                    const struct sl_request_subject *subject,
                                    struct sl_cli_request_text *ret);
void sl_cli_unlock_request_json(struct sl_json_writer *writer,
                                const struct sl_request_line *request,
                                const struct sl_request_subject *subject);

/* Describes a trustees' motion: as text on standard output or, with `to_stderr`, on standard error
 * before a question; or as fields of an open JSON object. */
void sl_cli_print_motion(const struct sl_motion_shown *motion, struct sl_cli_out *out,
                         bool to_stderr);
void sl_cli_motion_json(struct sl_json_writer *writer, const struct sl_motion_shown *motion);

/* Describes a text that is to be signed: in full and NUL-terminated, or as fields of an open JSON
 * object. */
#define SL_CLI_TEXT_TO_SIGN_MAX (512u << 10)
sl_rc sl_cli_describe_text_to_sign(const struct sl_text_line *request, struct sl_buf *out,
                                   struct sl_err *err);
void sl_cli_text_to_sign_json(struct sl_json_writer *writer, const struct sl_text_line *line);

/* Prints which trustees have signed a text, and writes the same as fields of an open JSON object
 * (`writer` NULL: none). */
void sl_cli_show_which_trustees_signed(struct sl_cli *c, const struct sl_signed_text *result,
                                       struct sl_json_writer *writer);

/* The `release` subcommands that work on a film's folder. cmd_release.c handles `release check` of
 * a signed text. */
sl_rc sl_cli_release_check(struct sl_cli *c, const struct sl_release_check *job,
                           struct sl_err *err);

/* Reports the result of `entry verify`. `contact_file` is the argument that named one, or NULL. */
void sl_cli_print_verified_entry(struct sl_cli_out *o, const struct sl_entry_verified *entry,
                                 const char *contact_file);
void sl_cli_verified_entry_json(struct sl_json_writer *writer,
                                const struct sl_entry_verified *entry, const char *contact_file);

/* Prints the help page of `name`, or the list of commands if it is NULL. Returns SL_E_USAGE for an
 * unknown command. */
sl_rc sl_cli_show_help(struct sl_cli *c, const char *name, struct sl_err *err);
/* For `safelight --help`: only the commands of a film's daily life. Its JSON has all. */
sl_rc sl_cli_show_short_help(struct sl_cli *c, struct sl_err *err);
sl_rc sl_cli_show_version(struct sl_cli *c);

/* Selects the language for this run. `program` is argv[0]. */
void sl_cli_select_language(const struct sl_os *os, const char *program, bool machine_output);

/* Generated at build time from build.c.in: the commit, compiler and libraries; and the folder where
 * translations are installed. */
extern const char sl_cli_build_text[];
extern const char sl_cli_locale_dir[];
