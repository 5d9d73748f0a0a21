/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the `safelight web` server. A window requests a job, the job becomes one run of
 * `safelight`, and the output is returned unchanged: the server makes no decisions and unlocks no
 * key. A passphrase passes from a request's body into a pipe, and is then wiped; only the keys that
 * commands derive from it are kept (derived_keys.c). All mutable state in struct web_server is
 * guarded by its spinlock, which is never held while waiting for a disk.
 */
#pragma once

#include "base/spinlock.h"
#include "crypto/derive.h"
#include "crypto/scrypt_cache.h"
#include "httpd/httpd.h"
#include "web/system.h"
#include "json/json.h"

#define WEB_WINDOWS_MAX 16u
#define WEB_RUNS_MAX    64u
#define WEB_TICKETS_MAX 16u /* only the newest are kept */
#define WEB_BODY_MAX    65536u
#define WEB_UPLOADS_MAX 16u         /* files that one job reads */
#define WEB_UPLOAD_MAX  (64u << 20) /* total bytes of those files */
/* Limit for the part of a request's body that goes to the command's stdin. A pipe holds this much
 * without blocking. */
#define WEB_INPUT_MAX   4096u

#define WEB_VERDICT_PREFIX "{\"verdict\""

/* One row of the table in job_table.c. */
struct web_job {
    const char *name;
    enum {
        WEB_KEYLESS = 1, /* runs without a kit or an existing home */
        WEB_SHARED = 2,  /* outlives its window; every window sees it */
        WEB_CARD = 4,    /* backs up a card: it stays visible behind the lock */
        WEB_UNLOCKS = 8, /* success proves knowledge of the passphrase */
        WEB_MOUNT = 16,  /* runs until its session or window ends */
        /* writes a file, such as an HTML page or a kit, that the window fetches with a ticket */
        WEB_PAGE = 32,
        WEB_PIPED = 64,    /* its upload follows the passphrase on standard input */
        WEB_GUIDED = 128,  /* asks questions, so its standard input stays open */
        WEB_STREAM = 256,  /* answers requests until its session or window ends */
        WEB_WIPES = 512,   /* wipes its reading keys when it starts, as all with WEB_CARD do */
        WEB_PUBLIC = 1024, /* has no film's key, shows no secret: visible behind the lock */
    } flags;
    const char *args[10];
};

/* A run's warnings, as the lines of JSON that it printed. */
struct web_warnings {
    struct sl_buf lines;
    unsigned omitted; /* number of warnings that did not fit */
};

struct web_window {
    char key[WEB_TOKEN_TEXT]; /* "": this slot is free */
    uint64_t last_request_ns;
    struct web_settings settings;
    struct web_warnings warnings;   /* from its own runs, until it next polls the state */
    struct sl_buf upload;           /* the files that its next job reads, one after another */
    struct sl_secret *derived_keys; /* see derived_keys.c; may be NULL */
};

/* A run's part in the exchange of derived keys. */
struct web_run_keys {
    bool exchanges; /* its command has --passphrase-derived */
    unsigned count; /* entries that it is sent */
    /* the window that keeps the entries that it returns; NULL: they are discarded */
    struct web_window *window;
    uint8_t tag[SL_SHA256_BYTES]; /* of its passphrase */
    uint8_t entry[SL_SCRYPT_CACHE_ENTRY_BYTES];
    size_t entry_left; /* bytes of `entry` that have not arrived yet */
};

struct web_run {
    unsigned id; /* 0: this slot is free */
    const struct web_job *job;
    /* the window that waits for this run; NULL: none, or the run is shared */
    struct web_window *window;
    unsigned session; /* the session in which it is visible */
    struct sl_child child;
    bool ended, stop_requested, result_fetched;
    bool behind_lock; /* it was running at a lock, and its key has not been unlocked since */
    bool stopped_by_lock;
    uint64_t moved_ns; /* when it started, last made progress, or was last interrupted */
    int exit_status;
    int64_t ended_s;
    bool disk_removed;
    /* A disk was plugged in after this run's card was removed. It may be the same card with more
     * clips. */
    bool superseded;
    char key_path[SL_PATH_MAX + 1], disk[SL_PATH_MAX + 1];
    char name[SL_PATH_MAX + 1]; /* its roll, or other subject */
    /* stdout; the unfinished stderr line; the newest progress line */
    struct sl_buf result, stderr_line, progress;
    /* An offload reports its verdict before it makes proxy clips. `progress` then keeps the line
     * that names the card's keepers, and newer lines go to `later_progress`. */
    struct sl_buf verdict, later_progress;
    /* Any command may read the journal between its own tasks, so that line is kept apart. */
    struct sl_buf journal_progress;
    int64_t verdict_s;
    struct web_warnings warnings; /* only for a shared run */
    unsigned upload_count;        /* files that were written for it */
    struct sl_buf piped_upload;   /* with WEB_PIPED: the upload, until all of it is sent */
    size_t piped_sent;
    struct sl_buf step; /* with WEB_GUIDED: the newest question, as a line of JSON */
    unsigned steps_asked, steps_answered;
    struct sl_buf
        card_events; /* with WEB_GUIDED: lines of JSON, from which windows list the cards */
    bool has_more_cards;
    bool awaits_reply; /* with WEB_STREAM: the last request has no complete reply yet */
    struct web_run_keys keys;
};

struct web_ticket {
    char token[WEB_TOKEN_TEXT];
    unsigned run_id;
    char path[WEB_NAME_TEXT + SL_PATH_MAX + 1]; /* relative to the runtime folder */
};

struct web_server {
    struct sl *sl;
    const struct sl_os *os;
    const struct sl_web *options;
    const struct web_runtime *runtime;
    _Atomic unsigned port; /* 0: not known yet */
    struct sl_spinlock spinlock;
    bool shutting_down;
    unsigned session;     /* counts from 1 */
    bool has_activity;    /* there was user activity in this session */
    uint64_t activity_ns; /* last activity, on the clock that stops during suspend */
    int64_t activity_s;   /* last activity on the wall clock, which does not stop */
    struct sl_buf mounts; /* each mount's folder and id, NUL-terminated */
    unsigned mount_changes;
    /* each removable volume's device and size, NUL-terminated, whether it is mounted or not */
    struct sl_buf volumes;
    unsigned volume_changes;
    uint64_t volumes_ns; /* when the volumes were last listed */
    unsigned runs_started, tickets_issued;
    struct web_window windows[WEB_WINDOWS_MAX];
    struct web_run runs[WEB_RUNS_MAX];
    struct web_ticket tickets[WEB_TICKETS_MAX];
};

/* One request from a window. The spinlock is held, unless the route may block. */
struct web_request {
    struct web_server *server;
    struct web_window *window; /* Without the spinlock, only compare this pointer. */
    const struct web_settings *settings;
    const struct sl_json *fields;  /* the first line of the request's body */
    struct sl_view input;          /* the rest of the body */
    struct sl_json_writer *writer; /* writes inside the reply's JSON object */
    struct sl_httpd_reply *reply;
};
/* Handles a request, and returns an HTTP status. */
typedef unsigned web_route(const struct web_request *request);

/* ---- routes.c ---- */

struct sl_httpd_handler web_make_http_handler(struct web_server *server);
#define WEB_PRACTICE_PATH "/practice/"
/* Returns false if the program was built without the app. */
bool web_has_practice(void);
/* Decodes a base64 field, which may hold any bytes except NUL. */
bool web_decode_base64_field(const struct sl_json *fields, const char *key,
                             char ret[SL_PATH_MAX + 1]);

/* ---- session.c ---- */

web_route web_reply_with_session_state, web_handle_close_window, web_handle_lock;
/* Creates a window for this start token. Returns NULL if the token is invalid or already used. */
struct web_window *web_window_create_for_token(struct web_server *server, struct sl_view token);
struct web_window *web_window_use(struct web_server *server, struct sl_view key);
int64_t web_now_s(const struct web_server *server);
/* Polls the runs, the disks and the clock. Takes the spinlock. Returns false when the server is not
 * needed any more. */
bool web_poll_server(struct web_server *server);

/* ---- locked_runs.c ---- */

/* Decides what becomes of a run when the session has just ended. */
void web_run_lock(struct web_server *server, struct web_run *run);
/* Shows the shared runs of a key again, because the user has entered its passphrase. */
void web_runs_unlock(struct web_server *server, const char *key_path);
bool web_run_has_key_behind_lock(const struct web_run *run);
/* Stops a run that has a key behind the lock, if it has made no progress for so long. */
void web_run_stop_if_waiting(const struct web_server *server, struct web_run *run,
                             unsigned seconds);

/* ---- disks.c ---- */

bool web_is_connected_disk(const struct web_server *server, const char *folder);
/* Returns whether `path` is on a connected disk. */
bool web_is_on_connected_disk(const struct web_server *server, const char *path);
/* Records changes to the disks, and marks the runs whose cards were removed or may have been
 * replaced. */
void web_detect_disk_changes(struct web_server *server);

/* ---- job_table.c ---- */

/* Returns NULL if there is no such job. */
const struct web_job *web_job_find(struct sl_view name);

/* ---- job_arguments.c ---- */

/* Fills in a run from a request, and writes its arguments, each NUL-terminated, to `args`. Returns
 * false if the request is not one that a window would make. */
bool web_job_build_command(const struct web_request *request, struct web_run *run,
                           struct sl_buf *args);
/* Returns whether no component of `path` is "..", so that it stays below its starting folder. */
bool web_path_has_no_dotdot(const char *path);

/* ---- command_runs.c ---- */

web_route web_handle_start_run, web_handle_run_result, web_handle_stop_run, web_handle_forget_run;
/* Returns the run that a request names, if its window may see it. */
struct web_run *web_run_find_requested(const struct web_request *request);
bool web_run_is_visible(const struct web_server *server, const struct web_run *run,
                        const struct web_window *window);
/* Writes the name of the run's file or mount point in the runtime folder. */
void web_run_temp_file_name(const struct web_run *run, char ret[WEB_NAME_TEXT]);
void web_run_poll(struct web_server *server, struct web_run *run);
void web_run_interrupt(struct web_run *run);
/* Detaches a run from its window: nobody is waiting for it any more. */
void web_run_detach_window(struct web_run *run);
void web_run_clear(struct web_server *server, struct web_run *run);

/* ---- derived_keys.c ---- */

/* Wipes the window's keys, except those of the passphrase in the request. */
web_route web_handle_keep_one_passphrase;
/* Fills in run->keys for the passphrase of a request. */
void web_derived_keys_select(const struct web_request *request, struct web_run *run);
/* Writes the selected entries to the command's standard input. */
void web_derived_keys_send(const struct sl_os *os, const struct web_run *run);
/* Consumes the start of a command's standard output. Returns it, unless it belongs to an entry. */
struct sl_view web_derived_keys_filter_output(struct web_run *run, struct sl_view *output);
/* Wipes the window's keys, and discards those that its running commands still return. */
void web_derived_keys_wipe(struct web_server *server, struct web_window *window);

/* ---- upload.c ---- */

web_route web_receive_upload_chunk;
/* Writes the files that the request lists under "upload" for its run, and empties the window's
 * buffer. Returns false if the window has not sent exactly these. */
bool web_upload_move_to_run(const struct web_request *request, struct web_run *run);
/* Sends as much of a piped upload as the command takes now, and then closes its standard input. */
void web_upload_feed_stdin(const struct web_server *server, struct web_run *run);
void web_upload_remove(const struct web_server *server, struct web_run *run);

/* ---- steps.c ---- */

web_route web_handle_step_reply;
/* Sends a request, if there is one, to a run with WEB_STREAM, and replies with its new output. */
web_route web_handle_exchange;
/* Stores a line of standard error if it is a question or verdict of a guided offload. */
void web_step_store_line(struct web_run *run, struct sl_view line, int64_t now_s);
/* Writes the newest question, if any, as members of the open JSON object. */
void web_step_write_json(struct sl_json_writer *writer, const struct web_run *run);

/* ---- warnings.c ---- */

/* Stores a line of standard error if it is a warning: with the run if that is shared, otherwise
 * with its window. */
void web_warnings_store_if_warning(struct web_run *run, struct sl_view line);
/* Writes the warnings as members of the open JSON object. */
void web_warnings_write_json(struct sl_json_writer *writer, const struct web_warnings *warnings);
void web_warnings_clear(struct web_warnings *warnings);

/* ---- keys.c; called without the spinlock ---- */

web_route web_handle_list_keys, web_handle_passphrase;

/* ---- clip.c; called without the spinlock ---- */

struct web_clip {
    struct sl_fd file;
    uint64_t offset;
};
web_route web_handle_issue_file_access_ticket;
unsigned web_open_file_for_ticket(struct web_server *server, struct sl_view ticket,
                                  struct sl_view range, struct web_clip *ret,
                                  struct sl_httpd_reply *reply);
/* Parses an HTTP Range header with a single range, within `size` bytes. Returns false for any other
 * text. */
bool sl_web_parse_http_range(struct sl_view text, uint64_t size, uint64_t *from, uint64_t *count);

/* ---- generated by tools/make_window.py ---- */

extern const char web_page[], web_page_policy[];
