/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The verbs, as verbs.c lists them: a page of help and what is run. One file each.
 */
#pragma once

#include "cli/cli.h"

#define SL_CLI_VERB(name)                                                                          \
    const char *sl_cli_##name##_page(void);                                                        \
    sl_rc sl_cli_##name(struct sl_cli *c, struct sl_err *err)

SL_CLI_VERB(rehearse);
SL_CLI_VERB(trustee);
SL_CLI_VERB(init);
SL_CLI_VERB(acks);
SL_CLI_VERB(person);
SL_CLI_VERB(invite);
SL_CLI_VERB(kit);
SL_CLI_VERB(keep);
SL_CLI_VERB(home);
SL_CLI_VERB(cards);
SL_CLI_VERB(offload);
SL_CLI_VERB(send);
SL_CLI_VERB(ls);
SL_CLI_VERB(restore);
SL_CLI_VERB(mount);
SL_CLI_VERB(web);
SL_CLI_VERB(hand_over);
SL_CLI_VERB(report);
SL_CLI_VERB(check);
SL_CLI_VERB(keeper);
SL_CLI_VERB(status);
SL_CLI_VERB(locker);
SL_CLI_VERB(open);
SL_CLI_VERB(requests);
SL_CLI_VERB(appoint); /* order */
SL_CLI_VERB(approve);
SL_CLI_VERB(refuse);
SL_CLI_VERB(entry);
SL_CLI_VERB(record);
SL_CLI_VERB(speak); /* "say": that name is taken by out.h */
SL_CLI_VERB(voice);
SL_CLI_VERB(release);
SL_CLI_VERB(letter);
SL_CLI_VERB(alive);
SL_CLI_VERB(passphrase);
SL_CLI_VERB(mhl);
SL_CLI_VERB(scrub);
SL_CLI_VERB(seal);
SL_CLI_VERB(unseal);
SL_CLI_VERB(help);
SL_CLI_VERB(version);

/* ---- shared by verbs ---- */

/* What shows the rows of a list is given this. */
struct sl_cli_rows {
    struct sl_cli_out *out;
    struct sl_json_pen *pen;
    unsigned count;
};

/* "/dev/sdb1 (LABEL, 2 TB)" */
struct sl_unmounted;
struct sl_cli_shown sl_cli_unmounted_name(const struct sl_unmounted *u);

/* Whether a keeper did anything but answer rightly; say so on standard error (nothing where it
 * did); all reports as an array "keepers". */
bool sl_cli_keeper_troubled(const struct sl_keeper_report *k);
void sl_cli_keeper_warn(struct sl_cli_out *o, const struct sl_keeper_report *k);
void sl_cli_keeper_report_json(struct sl_json_pen *p, const struct sl_keeper_report *k);
void sl_cli_keepers_json(struct sl_json_pen *p, const struct sl_keeper_report *k, unsigned count);

/* What a keeper is and holds, two or three lines; the same as fields of an open object. */
void sl_cli_print_keeper(struct sl_cli_out *o, const struct sl_keeper_line *l);
void sl_cli_keeper_line_json(struct sl_json_pen *p, const struct sl_keeper_line *l);

/* That the film is lost with this home, and how to copy it; nothing where it is not. */
void sl_cli_only_key(struct sl_cli *c, enum sl_only_key key);
const char *sl_cli_only_key_word(enum sl_only_key key); /* for machines */
/* Keepers that are not lost for good. */
unsigned sl_cli_counted(const struct sl_status *s);
/* What each raid would leave, what is left now, and what to do next. */
void sl_cli_print_raids(struct sl_cli *c, const struct sl_status *s);
void sl_cli_raids_json(const struct sl_cli *c, struct sl_json_pen *p, const struct sl_status *s);

/* Write a command with the options that lead to this home, so that it works as it stands there. The
 * `name` is as people type it. */
#define SL_CLI_COMMAND_BYTES 50000u /* a quote in a path becomes four letters */
void sl_cli_command(const struct sl_cli *c, const char *words, const char *name, char *ret);

/* Ask at the terminal: SL_OK where yes is typed. Where there is no terminal nobody can be asked:
 * the command, which names what it is about, is the yes. `left` says what was not done. */
sl_rc sl_cli_want_yes(struct sl_cli *c, const char *question, const char *left, struct sl_err *err);

/* "trustee" and "person" as one verb. */
sl_rc sl_cli_people(struct sl_cli *c, bool trustee, struct sl_err *err);
/* "person list" and "kit list" as one; a new array of the open object. */
sl_rc sl_cli_everybody(struct sl_cli *c, struct sl_json_pen *pen, bool kits, struct sl_err *err);
/* "approve" and "refuse" as one verb. */
sl_rc sl_cli_answer(struct sl_cli *c, bool yes, struct sl_err *err);

/* One invitation as init and invite show it; then, once, what to do with its words. */
struct sl_cli_invitation {
    const char *alias, *out, *card_words, *words, *maker_words;
    bool trustee;
};
/* "  WHAT WORDS", and beneath it the same as numbers. */
void sl_cli_print_words(struct sl_cli_out *o, const char *what, const char *words);
/* Both in one field each: `key`, and `key` with "_numbers". */
void sl_cli_pen_words(struct sl_json_pen *p, const char *key, const char *words);
void sl_cli_print_invitation(struct sl_cli_out *o, const struct sl_cli_invitation *i);
/* `call`: a whole sentence that says whom. */
void sl_cli_print_compare(struct sl_cli_out *o, const char *call);
void sl_cli_invitation_json(struct sl_json_pen *p, const struct sl_cli_invitation *i);
/* How many arrests open it, how many block it; nothing where there are no trustees. */
void sl_cli_print_quorum(struct sl_cli_out *o, unsigned quorum, unsigned trustees);

/* The verdict on rolls, as sl_check_rolls() speaks it: for `check`, and for `status ROLL`. */
sl_rc sl_cli_judge_rolls(struct sl_cli *c, struct sl_check *job, const char *verb,
                         struct sl_err *err);

/* A request in plain words, everything in it escaped; the same as fields of an open object. */
struct sl_cli_request_text {
    char text[10240];
};
void sl_cli_request_text(const struct sl_request_line *line,
                         const struct sl_request_subject *subject, struct sl_cli_request_text *ret);
void sl_cli_request_json(struct sl_json_pen *p, const struct sl_request_line *line,
                         const struct sl_request_subject *subject);

/* An order of the trustees in plain words, printed or (`tell`) said beside a question; the same as
 * fields of an open object. */
void sl_cli_order_text(const struct sl_order_shown *line, struct sl_cli_out *out, bool tell);
void sl_cli_order_json(struct sl_json_pen *p, const struct sl_order_shown *line);

/* A text that is to be signed, whole, with a NUL behind; the same as fields of an open object. */
#define SL_CLI_TEXT_ROOM (512u << 10)
sl_rc sl_cli_text_line(const struct sl_text_line *line, struct sl_buf *out, struct sl_err *err);
void sl_cli_text_json(struct sl_json_pen *p, const struct sl_text_line *line);

/* Who of the trustees has signed a text; the same as fields of an open object (NULL: none). */
void sl_cli_signers(struct sl_cli *c, const struct sl_said_letter *got, struct sl_json_pen *pen);

/* `release` of a film's folder, which `release check` of a letter is not. */
sl_rc sl_cli_release_check(struct sl_cli *c, const struct sl_release_check *job,
                           struct sl_err *err);
sl_rc sl_cli_release_make(struct sl_cli *c, struct sl_release_make *job, struct sl_err *err);
sl_rc sl_cli_release_against(struct sl_cli *c, const struct sl_release_against *job, bool object,
                             struct sl_err *err);

/* What `entry verify` found; `card` is the word that named a card, or NULL. */
void sl_cli_print_verified(struct sl_cli_out *o, const struct sl_entry_verified *v,
                           const char *card);
void sl_cli_verified_json(struct sl_json_pen *p, const struct sl_entry_verified *v,
                          const char *card);

/* The page of `verb`, or the list of verbs where it is NULL; SL_E_USAGE where there is none. */
sl_rc sl_cli_show_page(struct sl_cli *c, const char *verb, struct sl_err *err);
sl_rc sl_cli_show_version(struct sl_cli *c);

/* Choose the language of this run; `program` is what it was started as. */
void sl_cli_tongue(const struct sl_os *os, const char *program, bool to_programs);

/* Made when the program is built (build.c.in): commit, compiler, libraries; where translations
 * are installed. */
extern const char sl_cli_build_text[];
extern const char sl_cli_locale_dir[];
