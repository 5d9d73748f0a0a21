/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declares each command's help page and entry point, as command_table.c lists them, and the helpers
 * that several commands share. Each command has its own file.
 */
#pragma once

#include "cli/cli.h"

#define gettext_noop(text) text /* xgettext collects it; it is translated where it is used */

#define SL_CLI_VERB(name)                                                                          \
    const char *sl_cli_##name##_page(void);                                                        \
    sl_rc sl_cli_##name(struct sl_cli *c, struct sl_err *err)

SL_CLI_VERB(rehearse);
SL_CLI_VERB(trustee);
SL_CLI_VERB(init);
SL_CLI_VERB(identify);
SL_CLI_VERB(acks);
SL_CLI_VERB(person);
SL_CLI_VERB(invite);
SL_CLI_VERB(kit);
SL_CLI_VERB(seized);
SL_CLI_VERB(keep);
SL_CLI_VERB(home);
SL_CLI_VERB(cards);
SL_CLI_VERB(offload);
SL_CLI_VERB(send);
SL_CLI_VERB(ls);
SL_CLI_VERB(restore);
SL_CLI_VERB(mount);
SL_CLI_VERB(web);
SL_CLI_VERB(app);
SL_CLI_VERB(hand_over);
SL_CLI_VERB(split);
SL_CLI_VERB(report);
SL_CLI_VERB(check);
SL_CLI_VERB(repair);
SL_CLI_VERB(keeper);
SL_CLI_VERB(status);
SL_CLI_VERB(locker);
SL_CLI_VERB(unlock);
SL_CLI_VERB(requests);
SL_CLI_VERB(motion);
SL_CLI_VERB(approve);
SL_CLI_VERB(refuse);
SL_CLI_VERB(mail);
SL_CLI_VERB(setup);
SL_CLI_VERB(entry);
SL_CLI_VERB(testimony);
SL_CLI_VERB(sign);
SL_CLI_VERB(signers);
SL_CLI_VERB(release);
SL_CLI_VERB(letter);
SL_CLI_VERB(check_in);
SL_CLI_VERB(passphrase);
SL_CLI_VERB(mhl);
SL_CLI_VERB(scrub);
SL_CLI_VERB(seal);
SL_CLI_VERB(unseal);
SL_CLI_VERB(help);
SL_CLI_VERB(version);

/* ---- shared by commands ---- */

/* Context for a callback that prints the rows of a list. */
struct sl_cli_rows {
    struct sl_cli_out *out;
    struct sl_json_pen *pen;
    unsigned count;
};

/* Formats an unmounted disk as "/dev/sdb1 (LABEL, 2 TB)". */
struct sl_unmounted;
struct sl_cli_shown sl_cli_unmounted_name(const struct sl_unmounted *u);

/* Keeper reports: test whether a keeper was unreachable, lied or lacked data; warn about that on
 * standard error (nothing if all was well); write one report as JSON, or all as the array
 * "keepers". */
bool sl_cli_keeper_troubled(const struct sl_keeper_report *k);
void sl_cli_keeper_warn(struct sl_cli_out *o, const struct sl_keeper_report *k);
void sl_cli_keeper_report_json(struct sl_json_pen *p, const struct sl_keeper_report *k);
void sl_cli_keepers_json(struct sl_json_pen *p, const struct sl_keeper_report *k, unsigned count);

/* Describes a keeper and what it holds: in two or three lines, or as fields of an open JSON
 * object. */
void sl_cli_print_keeper(struct sl_cli_out *o, const struct sl_keeper_line *l);
void sl_cli_keeper_line_json(struct sl_json_pen *p, const struct sl_keeper_line *l);

/* Warns that this home is the only key to the film, and shows how to copy it. Prints nothing if
 * there is another key. */
void sl_cli_only_key(struct sl_cli *c, enum sl_only_key key);
const char *sl_cli_only_key_word(enum sl_only_key key); /* the value for JSON */
/* Returns the number of keepers that are not marked as permanently lost. */
unsigned sl_cli_counted(const struct sl_status *s);
/* Reports what each raid would leave, what is left now, and what to do next. `distrusted` is as in
 * struct sl_health. */
void sl_cli_print_raids(struct sl_cli *c, const struct sl_status *s, uint32_t distrusted,
                        uint32_t blocked);
void sl_cli_raids_json(const struct sl_cli *c, struct sl_json_pen *p, const struct sl_status *s,
                       uint32_t distrusted, uint32_t blocked);

/* Writes the kits that are older than a replaced locker as the JSON array "old_kits". */
struct sl_old_key_use;
void sl_cli_old_kits_json(struct sl_json_pen *p, const struct sl_old_key_use *use);
/* For `status`: prints these kits, and the rolls that were encrypted to a replaced locker since,
 * and writes both to the open JSON object. */
sl_rc sl_cli_old_key_use(struct sl_cli *c, const struct sl_status_rolls *rolls,
                         struct sl_json_pen *pen, struct sl_err *err);

/* Formats a command with the options that select this home, so that the user can run it as printed.
 * `name` must already be quoted for the shell. */
#define SL_CLI_COMMAND_BYTES 50000u /* a quote in a path becomes four characters */
void sl_cli_command(const struct sl_cli *c, const char *words, const char *name, char *ret);

/* Asks at the terminal, and returns SL_OK if the user types yes. Without a terminal it also returns
 * SL_OK: the command names its subject, and counts as the confirmation. `left` is the message that
 * says what was not done. */
sl_rc sl_cli_want_yes(struct sl_cli *c, const char *question, const char *left, struct sl_err *err);

/* Implements both `trustee` and `person`. */
sl_rc sl_cli_people(struct sl_cli *c, bool trustee, struct sl_err *err);
/* Implements both `person list` and `kit list`. Adds an array to the open JSON object. */
sl_rc sl_cli_everybody(struct sl_cli *c, struct sl_json_pen *pen, bool kits, struct sl_err *err);
/* Implements both `approve` and `refuse`. */
sl_rc sl_cli_answer(struct sl_cli *c, bool yes, struct sl_err *err);

/* One invitation, as `init` and `invite` print it. The advice to compare verification codes follows
 * once, after all invitations. */
struct sl_cli_invitation {
    const char *alias, *out, *card_words, *words, *maker_words;
    bool trustee;
};
/* Prints a labelled verification code, "  WHAT WORDS", and the same code as numbers below it. */
void sl_cli_print_words(struct sl_cli_out *o, const char *what, const char *words);
/* Writes a verification code as two JSON fields: `key`, and `key` with the suffix "_numbers". */
void sl_cli_pen_words(struct sl_json_pen *p, const char *key, const char *words);
void sl_cli_print_invitation(struct sl_cli_out *o, const struct sl_cli_invitation *i);
/* Prints how to compare verification codes. `call` is a full sentence that says whom to call. */
void sl_cli_print_compare(struct sl_cli_out *o, const char *call);
void sl_cli_invitation_json(struct sl_json_pen *p, const struct sl_cli_invitation *i);
/* Prints how many arrests would unlock a locker, and how many would block it. Prints nothing if
 * there are no trustees. */
void sl_cli_print_quorum(struct sl_cli_out *o, unsigned quorum, unsigned trustees);

/* Prints the verdict of sl_check_rolls() on each roll, for `check` and for `status ROLL`. */
sl_rc sl_cli_judge_rolls(struct sl_cli *c, struct sl_check *job, const char *verb,
                         struct sl_err *err);

/* Describes a request: as text with all untrusted content escaped, or as fields of an open JSON
 * object. */
struct sl_cli_request_text {
    char text[10240];
};
void sl_cli_request_text(const struct sl_request_line *line,
                         const struct sl_request_subject *subject, struct sl_cli_request_text *ret);
void sl_cli_request_json(struct sl_json_pen *p, const struct sl_request_line *line,
                         const struct sl_request_subject *subject);

/* Describes a trustees' motion: as text on standard output or, with `tell`, on standard error
 * before a question; or as fields of an open JSON object. */
void sl_cli_order_text(const struct sl_order_shown *line, struct sl_cli_out *out, bool tell);
void sl_cli_order_json(struct sl_json_pen *p, const struct sl_order_shown *line);

/* Describes a text that is to be signed: in full and NUL-terminated, or as fields of an open JSON
 * object. */
#define SL_CLI_TEXT_ROOM (512u << 10)
sl_rc sl_cli_text_line(const struct sl_text_line *line, struct sl_buf *out, struct sl_err *err);
void sl_cli_text_json(struct sl_json_pen *p, const struct sl_text_line *line);

/* Prints which trustees have signed a text, and writes the same as fields of an open JSON object
 * (`pen` NULL: none). */
void sl_cli_print_signers(struct sl_cli *c, const struct sl_said_letter *got,
                          struct sl_json_pen *pen);

/* The `release` subcommands that work on a film's folder. cmd_release.c handles `release check` of
 * a signed text. */
sl_rc sl_cli_release_check(struct sl_cli *c, const struct sl_release_check *job,
                           struct sl_err *err);
sl_rc sl_cli_release_make(struct sl_cli *c, struct sl_release_make *job, struct sl_err *err);
sl_rc sl_cli_release_against(struct sl_cli *c, const struct sl_release_against *job, bool object,
                             struct sl_err *err);

/* Reports the result of `entry verify`. `card` is the argument that named a contact file, or
 * NULL. */
void sl_cli_print_verified(struct sl_cli_out *o, const struct sl_entry_verified *v,
                           const char *card);
void sl_cli_verified_json(struct sl_json_pen *p, const struct sl_entry_verified *v,
                          const char *card);

/* Prints the help page of `verb`, or the list of commands if it is NULL. Returns SL_E_USAGE for an
 * unknown command. */
sl_rc sl_cli_show_page(struct sl_cli *c, const char *verb, struct sl_err *err);
sl_rc sl_cli_show_version(struct sl_cli *c);

/* Selects the language for this run. `program` is argv[0]. */
void sl_cli_tongue(const struct sl_os *os, const char *program, bool to_programs);

/* Generated at build time from build.c.in: the commit, compiler and libraries; and the folder where
 * translations are installed. */
extern const char sl_cli_build_text[];
extern const char sl_cli_locale_dir[];
