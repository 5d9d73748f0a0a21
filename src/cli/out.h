/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Everything the command says: results to standard output, talk and progress to standard error,
 * one JSON object for machines. The only place of the program that writes to either.
 */
#pragma once

#include <safelight.h>

#include "base/bytes.h"
#include "base/err.h"
#include "base/order.h"
#include "base/os.h"
#include "cli/bar.h"
#include "json/json.h"

#define SL_CLI_FURTHER 2u /* columns: so that the next line is not taken for another message */

enum sl_cli_progress {
    SL_CLI_PROGRESS_AUTO,
    SL_CLI_PROGRESS_BAR,
    SL_CLI_PROGRESS_JSON,
    SL_CLI_PROGRESS_NONE
};

struct sl_cli_out {
    const struct sl_os *os;
    bool json;  /* --json: results are one object, and sentences are not printed */
    bool taken; /* standard output is a file of the verb's; sentences go to standard error */
    bool quiet, verbose;
    bool colours;  /* terminals may be sent them */
    bool bold;     /* standard error is such a terminal */
    bool terminal; /* standard error is a terminal */
    bool seen;     /* standard output is one */
    bool dumb;     /* ... that cannot go back to an earlier line */
    bool screen;   /* both are: whoever looks at it reads both */
    enum sl_cli_progress progress;
    unsigned columns, rows; /* of that terminal, now */
    struct sl_cli_bar bar;
    enum sl_cli_drawn { SL_CLI_DRAWN_NONE, SL_CLI_DRAWN_LINE, SL_CLI_DRAWN_PANEL } drawn;
    unsigned drawn_columns; /* of the line that stands there */
    uint64_t line_ns;       /* when the next plain line is due; 0: none was thought of */
    struct sl_buf waiting;  /* for standard output */
    struct sl_json_pen pen;
    struct sl_err pen_err;
    bool begun;             /* the pen's object is open */
    struct sl_err broken;   /* the first failure to write to standard output; rc 0: none */
    char verdict[512];      /* that was printed last */
    struct sl_buf warned;   /* every warning of this run, a NUL behind each */
    bool ordering;          /* this run speaks of cards: its last line is the order */
    bool order_is_optional; /* nobody asked whether to format: a failure prints no verdict */
    struct sl_order order;
    bool stands; /* the order holds though the run fails: for something else that was wanted */
};

/* A fresh one. `colour` is false where NO_COLOR is set. */
void sl_cli_out_init(struct sl_cli_out *o, const struct sl_os *os, bool colour);
void sl_cli_out_clear(struct sl_cli_out *o);
/* Look again how large the terminal is. */
void sl_cli_measure(struct sl_cli_out *o);

/* ---- results ---- */

/* One piece of text for people; nothing with --json. Names in it are already plain. */
void sl_cli_print(struct sl_cli_out *o, const char *fmt, ...) SL_PRINTF(2, 3);
/* The same of whole sentences, none of them a row of a table: at a terminal as sl_cli_wrap() breaks
 * them. */
void sl_cli_sentence(struct sl_cli_out *o, const char *fmt, ...) SL_PRINTF(2, 3);
/* Note that this verdict has just been printed. */
void sl_cli_printed(struct sl_cli_out *o, const char *verdict);
/* `out` is "-": the verb writes a file to standard output. SL_E_USAGE with --json, which wants it
 * for itself. Nothing for any other `out`, NULL too. */
sl_rc sl_cli_take_stdout(struct sl_cli_out *o, const char *out, struct sl_err *err);
/* Bytes as they are. */
void sl_cli_raw(struct sl_cli_out *o, struct sl_view bytes);
/* Write what waits. SL_E_SYSTEM once standard output has failed; */
sl_rc sl_cli_flush(struct sl_cli_out *o, struct sl_err *err);

/* Write what waits if that is much, between two items of a list: SL_E_SYSTEM once standard output
 * has failed (a reader who left, a full disk: no use going on), or what the pen says. */
sl_rc sl_cli_drain(struct sl_cli_out *o, struct sl_err *err);

/* The pen for this verb's object, open and with "verb" in it. Without --json it writes nothing. */
struct sl_json_pen *sl_cli_pen(struct sl_cli_out *o, const char *verb);
/* The same, with "what" in it: which of the verb's ways was taken. Once a run. */
struct sl_json_pen *sl_cli_pen_what(struct sl_cli_out *o, const char *verb, const char *what);
/* A sentence as a field: cut at a whole character where it had been cut within one. */
void sl_cli_pen_say(struct sl_json_pen *p, const char *key, const char *sentence);
/* A name that may be any bytes, as sl_json_name() writes it; NULL: there is none. */
void sl_cli_pen_name(struct sl_json_pen *p, const char *key, const char *key64, const char *name);
/* Close the object with "exit" and, where rc is not SL_OK, "error". */
void sl_cli_pen_close(struct sl_cli_out *o, sl_rc rc, const struct sl_err *err);

/* ---- talk ---- */

/* Bytes, whether somebody can read them or not. */
void sl_cli_to_stderr(struct sl_cli_out *o, const char *text, size_t len);
/* One piece of text that a person needs before they answer: to standard error, always. */
void sl_cli_tell(struct sl_cli_out *o, const char *fmt, ...) SL_PRINTF(2, 3);
void sl_cli_say(struct sl_cli_out *o, enum sl_level level, const char *text);
void sl_cli_warn(struct sl_cli_out *o, const char *fmt, ...) SL_PRINTF(2, 3);
void sl_cli_say_error(struct sl_cli_out *o, const struct sl_err *err);
/* What went wrong with the whole run. A verdict that is not "safe" is a result and an error: a
 * script that takes results finds it on standard output, a log of errors on standard error. Whoever
 * has both before them on one screen has just read it, and is not told twice. */
void sl_cli_say_outcome(struct sl_cli_out *o, const struct sl_err *err);
void sl_cli_say_progress(struct sl_cli_out *o, const struct sl_progress *p);
/* Take line or panel off the screen; more talk may follow. */
void sl_cli_bar_off(struct sl_cli_out *o);

/* ---- the outcome ---- */

int sl_cli_exit_code(sl_rc rc);         /* safelight(1) lists them */
const char *sl_cli_code_word(sl_rc rc); /* "ok", "usage", ...: for machines, never translated */
/* Have ready what is said when somebody asks to stop; `off` takes away what is drawn. */
void sl_cli_ready_to_stop(struct sl_cli_out *o, const char *off);

/* ---- the order ---- */

/* From here on the run speaks of these cards, and so does its last line, whatever comes: an error,
 * a signal. Said again when more is known; {0} where no card is known yet. */
void sl_cli_order(struct sl_cli_out *o, const struct sl_order *cards);
/* The last line, after the error if there is one. It goes to standard output; where that is a file
 * of the verb's or cannot be written, to standard error. Nothing with --json. Returns rc, or
 * SL_E_SYSTEM where only this could not be written. */
sl_rc sl_cli_order_give(struct sl_cli_out *o, sl_rc rc);
/* The order as one line for standard output or standard error, without its end. At a terminal that
 * is not dumb it has weight and colour, unless NO_COLOR is set, and a sign for whoever sees none.
 * It begins with its words all the same. */
struct sl_cli_order_shown {
    char text[sizeof(struct sl_order_line) + 32];
};
struct sl_cli_order_shown sl_cli_order_shown(const struct sl_cli_out *o, bool ended_well,
                                             bool to_stderr);
/* What stands above it: the margin, and what one raid would take. */
void sl_cli_print_margin(struct sl_cli_out *o, const struct sl_verdict *v);
/* That, beneath its remarks and reasons; and all of it for machines. */
void sl_cli_print_verdict(struct sl_cli_out *o, const struct sl_verdict *v);
void sl_cli_pen_verdict(struct sl_json_pen *p, const struct sl_verdict *v);
