/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * All output of the program: results on standard output, messages and progress on standard error,
 * and one JSON object with --json. No other part of the program writes to either stream.
 */
#pragma once

#include <safelight.h>

#include "base/bytes.h"
#include "base/err.h"
#include "base/os.h"
#include "base/verdict_line.h"
#include "cli/progress_bar.h"
#include "json/json.h"

/* A wrapped line is indented, so that it does not look like a new message. */
#define SL_CLI_WRAP_INDENT 2u

enum sl_cli_progress {
    SL_CLI_PROGRESS_AUTO,
    SL_CLI_PROGRESS_BAR,
    SL_CLI_PROGRESS_JSON,
    SL_CLI_PROGRESS_NONE
};

struct sl_cli_out {
    const struct sl_os *os;
    bool json;            /* --json: one JSON object, and no text for people */
    bool stdout_reserved; /* stdout carries a file; text goes to stderr */
    bool quiet, verbose;
    /* Selects the messages that this command shows to people only with --verbose; may be NULL. */
    bool (*is_routine)(enum sl_level level, const struct sl_meaning *meaning);
    bool colours;        /* colour codes may be sent to terminals */
    bool stderr_colours; /* stderr is a terminal that accepts colours */
    bool stderr_is_tty;
    bool stdout_is_tty;
    bool dumb_terminal; /* the terminal cannot move the cursor up */
    bool both_are_ttys; /* the user sees stdout and stderr together */
    enum sl_cli_progress progress;
    unsigned columns, rows; /* current size of the terminal */
    struct sl_cli_bar bar;
    enum sl_cli_display { SL_CLI_DISPLAY_NONE, SL_CLI_DISPLAY_LINE, SL_CLI_DISPLAY_PANEL } display;
    unsigned display_columns; /* width of the progress line on screen */
    uint64_t next_line_ns;    /* when the next plain line is due; 0: not set */
    struct sl_buf stdout_buffer;
    struct sl_json_writer writer;
    struct sl_err writer_err;
    bool json_started;          /* the JSON object is open */
    struct sl_err stdout_error; /* first error writing to stdout; rc 0: none */
    char printed_verdict[512];
    struct sl_buf printed_warnings; /* this run's warnings, each NUL-terminated */
    struct sl_buf warning_meanings; /* a struct sl_meaning for each of them */
    bool ends_with_verdict;         /* this run concerns cards, and ends with a verdict */
    bool verdict_is_optional;       /* no verdict was requested: omit it on failure */
    struct sl_verdict_line verdict_line;
    bool verdict_remains_valid; /* the verdict is valid although another step of the run failed */
};

/* Initialises *o. `colour` is false if NO_COLOR is set. */
void sl_cli_out_init(struct sl_cli_out *o, const struct sl_os *os, bool colour);
void sl_cli_out_clear(struct sl_cli_out *o);
/* Reads the terminal's size again. */
void sl_cli_update_terminal_size(struct sl_cli_out *o);
/* Returns the width of the terminal behind `fd` (1 or 2), or 0 if there is no terminal or it does
 * not report a width. */
unsigned sl_cli_terminal_width(const struct sl_cli_out *o, int fd);

/* ---- results ---- */

/* Prints text for people; prints nothing with --json. Names in it must already be escaped. At a
 * terminal, the text passes through sl_cli_wrap_only_verification_codes(). */
void sl_cli_print(struct sl_cli_out *o, const char *fmt, ...) SL_PRINTF(2, 3);
/* Like sl_cli_print(), for sentences and not for table rows: at a terminal, sl_cli_wrap_text()
 * wraps them. */
void sl_cli_print_wrapped(struct sl_cli_out *o, const char *fmt, ...) SL_PRINTF(2, 3);
/* Records that this verdict has just been printed. */
void sl_cli_mark_verdict_printed(struct sl_cli_out *o, const char *verdict);
/* If `out_path` is "-", reserves standard output for the file that the command writes. That is
 * SL_E_USAGE with --json, which needs standard output itself. Does nothing for any other path, or
 * for NULL. */
sl_rc sl_cli_reserve_stdout_if_dash(struct sl_cli_out *o, const char *out_path, struct sl_err *err);
/* Writes bytes unchanged to standard output. */
void sl_cli_write_stdout(struct sl_cli_out *o, struct sl_view bytes);
/* Writes the buffered output. Returns SL_E_SYSTEM once standard output has failed. */
sl_rc sl_cli_flush(struct sl_cli_out *o, struct sl_err *err);

/* Writes the buffered output if there is a lot; call it between the items of a list. Returns
 * SL_E_SYSTEM once standard output has failed (a closed pipe or a full disk, so there is no point
 * in continuing), or the JSON writer's error. */
sl_rc sl_cli_flush_if_full(struct sl_cli_out *o, struct sl_err *err);

/* Returns the JSON writer for this command's result. The first call opens the object and writes the
 * field "verb". Without --json the writer discards everything. */
struct sl_json_writer *sl_cli_json_begin(struct sl_cli_out *o, const char *command);
/* Like sl_cli_json_begin(), and adds the field "what" with the subcommand. Call it once per run. */
struct sl_json_writer *sl_cli_json_begin_subcommand(struct sl_cli_out *o, const char *command,
                                                    const char *subcommand);
/* Writes a message as a JSON field. If it was truncated inside a UTF-8 character, that character is
 * dropped. */
void sl_cli_json_message(struct sl_json_writer *writer, const char *key, const char *message);
/* Writes a name of arbitrary bytes, as sl_json_put_name() does. Writes nothing for
 * NULL. */
void sl_cli_json_name(struct sl_json_writer *writer, const char *key, const char *key64,
                      const char *name);
/* Adds "exit" and, if rc is not SL_OK, "error", and closes the JSON object. */
void sl_cli_json_finish(struct sl_cli_out *o, sl_rc rc, const struct sl_err *err);

/* ---- messages on standard error ---- */

/* Writes bytes to standard error, and ignores failure. */
void sl_cli_write_stderr(struct sl_cli_out *o, const char *text, size_t len);
/* Prints text that the user needs before answering a question. It always goes to standard error. */
void sl_cli_print_stderr(struct sl_cli_out *o, const char *fmt, ...) SL_PRINTF(2, 3);
void sl_cli_report_message(struct sl_cli_out *o, enum sl_level level, const char *text,
                           const struct sl_meaning *meaning);
void sl_cli_warn(struct sl_cli_out *o, const struct sl_tag *tag, const char *fmt, ...)
    SL_PRINTF(3, 4);
void sl_cli_report_error(struct sl_cli_out *o, const struct sl_err *err);
/* Prints the error that ended the run. A verdict other than "safe" is both a result and an error:
 * scripts find it on standard output, and error logs on standard error. If both streams go to the
 * same screen, it is not printed twice. */
void sl_cli_report_final_error(struct sl_cli_out *o, const struct sl_err *err);
void sl_cli_report_progress(struct sl_cli_out *o, const struct sl_progress *progress);
/* Erases the progress line or panel, so that other messages can follow. */
void sl_cli_erase_progress(struct sl_cli_out *o);

/* ---- the outcome ---- */

int sl_cli_exit_code(sl_rc rc);       /* listed in safelight(1) */
const char *sl_cli_rc_name(sl_rc rc); /* "ok", "usage", ...: for JSON, never translated */
/* Prepares the text that signal handlers print when the user asks to stop. `erase_sequence` is the
 * sequence that erases the progress display. */
void sl_cli_set_texts_for_stop_signals(struct sl_cli_out *o, const char *erase_sequence);

/* ---- the verdict ---- */

/* Sets the cards that this run concerns. From here on, its last line is their verdict, even after
 * an error or a signal. Call it again when more is known; pass {0} if no card is known yet. */
void sl_cli_set_verdict_line(struct sl_cli_out *o, const struct sl_verdict_line *cards);
/* Prints the verdict as the last line, after the error if there is one. It goes to standard output,
 * or to standard error if standard output carries a file or cannot be written. Prints nothing with
 * --json. Returns rc, or SL_E_SYSTEM if writing this line was the only failure. */
sl_rc sl_cli_print_verdict_line(struct sl_cli_out *o, sl_rc rc);
/* The verdict as one line for standard output or standard error, without a newline. On a terminal
 * that is not dumb, it is bold and coloured (unless NO_COLOR is set), and ends with a symbol for
 * readers who cannot see colour. It always begins with the verdict's text. */
struct sl_cli_verdict_text {
    char text[sizeof(struct sl_verdict_line_text) + 32];
};
struct sl_cli_verdict_text sl_cli_format_verdict_line(const struct sl_cli_out *o, bool succeeded,
                                                      bool to_stderr);
/* Prints the lines above the verdict: how many keepers may be lost, and what one raid would
 * take. */
void sl_cli_print_safety_margin(struct sl_cli_out *o, const struct sl_verdict *v);
/* Prints the verdict's remarks, reasons and safety margin; or writes the whole verdict as JSON. */
void sl_cli_print_verdict_details(struct sl_cli_out *o, const struct sl_verdict *v);
void sl_cli_verdict_json(struct sl_json_writer *writer, const struct sl_verdict *v,
                         const struct sl_unplugged *unplugged);
/* Writes what the user unplugged during `offload --unplug`. Writes nothing for an ordinary
 * offload. */
void sl_cli_unplugged_json(struct sl_json_writer *writer, const struct sl_unplugged *unplugged);
