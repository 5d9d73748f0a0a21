/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The server of `safelight web`. A window asks for an errand, the errand becomes one run of the
 * command, and what that prints goes back as it is: nothing is judged here, and no key is opened.
 * A passphrase passes through, from a request's body into a pipe, and is wiped. All of struct web
 * that changes does so under its latch, which nobody holds while they wait for a disk.
 */
#pragma once

#include "httpd/httpd.h"
#include "httpd/latch.h"
#include "web/place.h"
#include "json/json.h"

#define WEB_WINDOWS_MAX 16u
#define WEB_RUNS_MAX    64u
#define WEB_TICKETS_MAX 16u /* the newest ones */
#define WEB_BODY_MAX    65536u
#define WEB_INPUT_MAX   4096u /* of it for the command: a pipe takes so much without a reader */

struct web_errand { /* a row of the table in errands.c */
    const char *name;
    enum {
        WEB_KEYLESS = 1, /* it is run with no kit and no home that exists */
        WEB_SHARED = 2,  /* it goes on without its window, and every window sees it */
        WEB_CARD = 4,    /* it reads a card: no session ends meanwhile */
        WEB_UNLOCKS = 8, /* who succeeds in it has the passphrase */
        WEB_MOUNT = 16,  /* it runs as long as session and window */
        WEB_PAGE = 32,   /* it writes a page for a browser */
    } is;
    const char *words[8];
};

/* The command's warnings, as the lines of JSON in which it prints them. */
struct web_warnings {
    struct sl_buf lines;
    unsigned omitted; /* those that did not fit */
};

struct web_window {
    char key[WEB_TOKEN_TEXT]; /* "": this place is free */
    uint64_t heard_ns;
    struct web_wish wish;
    struct web_warnings warnings; /* of its own runs, until it next asks for the state */
};

struct web_run {
    unsigned id; /* 0: this place is free */
    const struct web_errand *errand;
    struct web_window *window; /* that waits for it; NULL: none does, or it is shared */
    unsigned session;          /* in which it may be seen */
    struct sl_child child;
    bool ended, stopped, shown;
    int status;
    int64_t ended_s;
    bool pulled;     /* its disk was taken out */
    bool superseded; /* and another put in, which may be the same with more on it */
    char key[SL_PATH_MAX + 1], disk[SL_PATH_MAX + 1];
    char name[SL_PATH_MAX + 1];           /* its roll, or what it is about */
    struct sl_buf answer, line, progress; /* standard output; of standard error, and the newest */
    struct web_warnings warnings;         /* of a shared run */
};

struct web_ticket {
    char token[WEB_TOKEN_TEXT];
    unsigned run;
    char path[WEB_NAME_TEXT + SL_PATH_MAX + 1]; /* beneath the place */
};

struct web {
    struct sl *sl;
    const struct sl_os *os;
    const struct sl_web *job;
    const struct web_place *place;
    _Atomic unsigned port; /* 0: it is not known yet */
    struct sl_latch latch;
    bool ending;
    unsigned session;      /* counts from 1 */
    bool touched;          /* in this session */
    uint64_t touched_ns;   /* by the clock that stands still while the lid is shut */
    int64_t touched_s;     /* and by the one that does not */
    struct sl_buf plugged; /* each mount's folder and id, a NUL behind each */
    unsigned plugs;        /* how often they changed */
    struct sl_buf volumes; /* the same of removable volumes, mounted or not: device and size */
    unsigned volume_changes;
    uint64_t volumes_ns; /* when they were last listed */
    unsigned runs_begun, tickets_drawn;
    struct web_window windows[WEB_WINDOWS_MAX];
    struct web_run runs[WEB_RUNS_MAX];
    struct web_ticket tickets[WEB_TICKETS_MAX];
};

struct web_asked { /* one request of a window, with the latch taken unless its route says no */
    struct web *web;
    struct web_window *window; /* without the latch only its address counts */
    const struct web_wish *wish;
    const struct sl_json *fields; /* the first line of its body */
    struct sl_view input;         /* the rest */
    struct sl_json_pen *pen;      /* within the object that answers */
    struct sl_httpd_reply *reply;
};
/* Answers with a status of HTTP. */
typedef unsigned web_route(const struct web_asked *a);

/* ---- routes.c ---- */

struct sl_httpd_handler web_handler(struct web *w);
/* A field of any bytes but NUL, which comes in base 64. */
bool web_field(const struct sl_json *fields, const char *key, char ret[SL_PATH_MAX + 1]);

/* ---- session.c ---- */

web_route web_state, web_leave;
/* A window for this start token; NULL where it is none, or was used. */
struct web_window *web_window_admit(struct web *w, struct sl_view token);
struct web_window *web_window_of(struct web *w, struct sl_view key);
int64_t web_now_s(const struct web *w);
/* Hear the runs, look at disks and clock. Takes the latch. False: nobody needs the server. */
bool web_tick(struct web *w);

/* ---- disks.c ---- */

bool web_is_plugged(const struct web *w, const char *folder);
/* Whether `path` lies on something that is plugged in. */
bool web_lies_on_a_disk(const struct web *w, const char *path);
/* Note what has changed, and mark the runs whose cards were pulled or may have been replaced. */
void web_look_at_disks(struct web *w);

/* ---- errands.c ---- */

/* Fill in a run, and its words with a NUL behind each. False: no window asks for that. */
bool web_errand_read(const struct web_asked *a, struct web_run *run, struct sl_buf *words);
/* No part of it is "..", so that it stays beneath where it begins. */
bool web_path_descends(const char *path);

/* ---- runs.c ---- */

web_route web_run_begin, web_run_answer, web_run_stop, web_run_forget;
/* The one that a request names, if its window may see it. */
struct web_run *web_run_of(const struct web_asked *a);
bool web_run_is_seen(const struct web *w, const struct web_run *r, const struct web_window *by);
void web_run_name(const struct web_run *r, char ret[WEB_NAME_TEXT]); /* of its file or mount */
void web_run_hear(struct web *w, struct web_run *r);
void web_run_interrupt(struct web_run *r);
/* Nobody waits for it any more. */
void web_run_orphan(struct web_run *r);
void web_run_clear(struct web *w, struct web_run *r);

/* ---- warnings.c ---- */

/* Keep a line of standard error if it is a warning: with a shared run, or else for its window. */
void web_warnings_note(struct web_run *r, struct sl_view line);
/* As members of the object that is open. */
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
/* The value of Range, of one piece, within `size` bytes. False for every other text. */
bool sl_web_range_read(struct sl_view text, uint64_t size, uint64_t *from, uint64_t *count);

/* ---- made by tools/make_window.py ---- */

extern const char web_page[], web_page_policy[];
