/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the `safelight web` server. A window requests a job, the job becomes one run of
 * `safelight`, and the output is returned unchanged: the server makes no decisions and unlocks no
 * key. A passphrase passes from a request's body into a pipe, and is then wiped. All mutable state
 * in struct web is guarded by its latch, which is never held while waiting for a disk.
 */
#pragma once

#include "base/spinlock.h"
#include "httpd/httpd.h"
#include "web/system.h"
#include "json/json.h"

#define WEB_WINDOWS_MAX 16u
#define WEB_RUNS_MAX    64u
#define WEB_TICKETS_MAX 16u /* only the newest are kept */
#define WEB_BODY_MAX    65536u
#define WEB_UPLOADS_MAX 16u         /* files that one job reads */
#define WEB_UPLOAD_MAX  (64u << 20) /* bytes of them together */
/* of the body, for the command's stdin: a pipe holds this much unread */
#define WEB_INPUT_MAX   4096u

struct web_errand { /* a job: one row of the table in job_table.c */
    const char *name;
    enum {
        WEB_KEYLESS = 1,  /* runs without a kit or an existing home */
        WEB_SHARED = 2,   /* outlives its window; every window sees it */
        WEB_CARD = 4,     /* reads a card: the session cannot end meanwhile */
        WEB_UNLOCKS = 8,  /* success proves knowledge of the passphrase */
        WEB_MOUNT = 16,   /* runs until its session or window ends */
        WEB_PAGE = 32,    /* writes a page for a browser */
        WEB_PIPED = 64,   /* its upload follows the passphrase on standard input */
        WEB_GUIDED = 128, /* asks questions, so its standard input stays open */
    } is;
    const char *words[8];
};

/* A run's warnings, as the lines of JSON that it printed. */
struct web_warnings {
    struct sl_buf lines;
    unsigned omitted; /* number of warnings that did not fit */
};

struct web_window {
    char key[WEB_TOKEN_TEXT]; /* "": this slot is free */
    uint64_t heard_ns;
    struct web_wish wish;
    struct web_warnings warnings; /* from its own runs, until it next polls the state */
    struct sl_buf upload;         /* the files that its next job reads, one after another */
};

struct web_run {
    unsigned id; /* 0: this slot is free */
    const struct web_errand *errand;
    struct web_window *window; /* waiting for it; NULL: none, or it is shared */
    unsigned session;          /* the session in which it is visible */
    struct sl_child child;
    bool ended, stopped, shown;
    int status;
    int64_t ended_s;
    bool pulled;     /* its disk was removed */
    bool superseded; /* and a disk was then plugged in, perhaps the same one with more on it */
    char key[SL_PATH_MAX + 1], disk[SL_PATH_MAX + 1];
    char name[SL_PATH_MAX + 1]; /* its roll, or other subject */
    /* stdout; the unfinished stderr line; the newest progress line */
    struct sl_buf answer, line, progress;
    struct web_warnings warnings; /* only for a shared run */
    unsigned uploads;             /* files that were written for it */
    struct sl_buf piped;          /* with WEB_PIPED: the upload, until all of it is sent */
    size_t piped_sent;
    struct sl_buf step; /* with WEB_GUIDED: the newest question, as a line of JSON */
    unsigned steps, steps_answered;
};

struct web_ticket {
    char token[WEB_TOKEN_TEXT];
    unsigned run;
    char path[WEB_NAME_TEXT + SL_PATH_MAX + 1]; /* relative to the runtime folder */
};

struct web {
    struct sl *sl;
    const struct sl_os *os;
    const struct sl_web *job;
    const struct web_place *place;
    _Atomic unsigned port; /* 0: not known yet */
    struct sl_latch latch;
    bool ending;
    unsigned session;      /* counts from 1 */
    bool touched;          /* there was user activity in this session */
    uint64_t touched_ns;   /* last activity, on the clock that stops during suspend */
    int64_t touched_s;     /* and on the wall clock, which does not stop */
    struct sl_buf plugged; /* each mount's folder and id, NUL-terminated */
    unsigned plugs;        /* number of changes to `plugged` */
    struct sl_buf volumes; /* likewise, device and size of removable volumes, mounted or not */
    unsigned volume_changes;
    uint64_t volumes_ns; /* when they were last listed */
    unsigned runs_begun, tickets_drawn;
    struct web_window windows[WEB_WINDOWS_MAX];
    struct web_run runs[WEB_RUNS_MAX];
    struct web_ticket tickets[WEB_TICKETS_MAX];
};

struct web_asked { /* one request from a window; the latch is held unless its route waits */
    struct web *web;
    struct web_window *window; /* without the latch, only compare this pointer */
    const struct web_wish *wish;
    const struct sl_json *fields; /* the first line of the request's body */
    struct sl_view input;         /* the rest of the body */
    struct sl_json_pen *pen;      /* writes inside the reply's JSON object */
    struct sl_httpd_reply *reply;
};
/* Handles a request, and returns an HTTP status. */
typedef unsigned web_route(const struct web_asked *a);

/* ---- routes.c ---- */

struct sl_httpd_handler web_handler(struct web *w);
/* Decodes a base64 field, which may hold any bytes except NUL. */
bool web_field(const struct sl_json *fields, const char *key, char ret[SL_PATH_MAX + 1]);

/* ---- session.c ---- */

web_route web_state, web_leave;
/* Creates a window for this start token. Returns NULL if the token is invalid or already used. */
struct web_window *web_window_admit(struct web *w, struct sl_view token);
struct web_window *web_window_of(struct web *w, struct sl_view key);
int64_t web_now_s(const struct web *w);
/* Polls the runs, the disks and the clock. Takes the latch. Returns false when the server is not
 * needed any more. */
bool web_tick(struct web *w);

/* ---- disks.c ---- */

bool web_is_plugged(const struct web *w, const char *folder);
/* Returns whether `path` is on a connected disk. */
bool web_lies_on_a_disk(const struct web *w, const char *path);
/* Records changes to the disks, and marks the runs whose cards were removed or may have been
 * replaced. */
void web_look_at_disks(struct web *w);

/* ---- job_table.c ---- */

/* Fills in a run from a request, and writes its arguments, each NUL-terminated, to `words`. Returns
 * false if the request is not one that a window would make. */
bool web_errand_read(const struct web_asked *a, struct web_run *run, struct sl_buf *words);
/* Returns whether no component of `path` is "..", so that it stays below its starting folder. */
bool web_path_descends(const char *path);

/* ---- command_runs.c ---- */

web_route web_run_begin, web_run_answer, web_run_stop, web_run_forget;
/* Returns the run that a request names, if its window may see it. */
struct web_run *web_run_of(const struct web_asked *a);
bool web_run_is_seen(const struct web *w, const struct web_run *r, const struct web_window *by);
void web_run_name(const struct web_run *r, char ret[WEB_NAME_TEXT]); /* name of its file or mount */
void web_run_hear(struct web *w, struct web_run *r);
void web_run_interrupt(struct web_run *r);
/* Detaches a run from its window: nobody is waiting for it any more. */
void web_run_orphan(struct web_run *r);
void web_run_clear(struct web *w, struct web_run *r);

/* ---- upload.c ---- */

web_route web_upload;
/* Writes the files that the request lists under "upload" for its run, and empties the window's
 * buffer. Returns false if the window has not sent exactly these. */
bool web_upload_take(const struct web_asked *a, struct web_run *r);
/* Sends as much of a piped upload as the command takes now, and then closes its standard input. */
void web_upload_feed(const struct web *w, struct web_run *r);
void web_upload_remove(const struct web *w, struct web_run *r);

/* ---- steps.c ---- */

web_route web_step_reply;
/* Stores a line of standard error if it is a question of a guided offload. */
void web_step_note(struct web_run *r, struct sl_view line);
/* Writes the newest question, if any, as members of the open JSON object. */
void web_step_write(struct sl_json_pen *pen, const struct web_run *r);

/* ---- warnings.c ---- */

/* Stores a line of standard error if it is a warning: with the run if that is shared, otherwise
 * with its window. */
void web_warnings_note(struct web_run *r, struct sl_view line);
/* Writes the warnings as members of the open JSON object. */
void web_warnings_write(struct sl_json_pen *pen, const struct web_warnings *w);
void web_warnings_clear(struct web_warnings *w);

/* ---- keys.c; without the latch ---- */

web_route web_keys, web_passphrase;

/* ---- clip.c; without the latch ---- */

struct web_clip {
    struct sl_fd file;
    uint64_t from;
};
web_route web_ticket;
unsigned web_clip_open(struct web *w, struct sl_view ticket, struct sl_view range,
                       struct web_clip *ret, struct sl_httpd_reply *r);
/* Parses an HTTP Range header with a single range, within `size` bytes. Returns false for any other
 * text. */
bool sl_web_range_read(struct sl_view text, uint64_t size, uint64_t *from, uint64_t *count);

/* ---- generated by tools/make_window.py ---- */

extern const char web_page[], web_page_policy[];
