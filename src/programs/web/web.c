/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Startup and shutdown of `safelight web`. Each process opens one window. The first one serves them
 * all, for as long as a window is open, a card is being read, or a verdict has not been seen.
 */
#include <safelight.h>

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "user_files/files.h"
#include "web/browser.h"
#include "web/internal.h"

/* The state of one `safelight web` process. */
struct web_process {
    struct web_server server;
    struct web_runtime runtime;
    struct web_launches launches;
    size_t launches_tried;
    struct web_browser browser;
    struct web_settings settings;
    struct sl_fd server_lock;
    struct sl_httpd *httpd; /* NULL if another process is the server */
    char token[WEB_TOKEN_TEXT],
        address[SL_HTTPD_LISTEN_TEXT + sizeof WEB_PRACTICE_PATH + WEB_TOKEN_TEXT];
};

/* ---- building the window's settings from the command line ---- */

/* The argument is a kit file or a card. A card needs no setting, because the window shows every
 * connected card. */
static sl_rc set_kit_from_argument(struct sl *sl, const char *path, struct web_settings *ret,
                                   struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    SL_AUTO_FD f = { os, os->open(os->self, SL_OS_CWD, path, O_PATH, 0, 0) };
    struct stat st;

    if (f.fd < 0 || os->fstat(os->self, f.fd, &st) != 0)
        return sl_fail_errno(err, _("'%s' is neither a kit nor a card"), sl_printable(path).text);
    return S_ISDIR(st.st_mode) ? SL_OK
                               : sl_file_absolute_path(sl, path, ret->kit, sizeof ret->kit, err);
}

/* All paths are made absolute, because the server may be another process with another working
 * folder. */
static sl_rc build_window_settings(struct sl *sl, const struct sl_web *options,
                                   struct web_settings *ret, struct sl_err *err)
{
    const struct sl_key_location *at = &options->at;
    const struct {
        const char *option;
        uint64_t value;
    } limits[] = { { "limit-up", at->up_bytes_s },
                   { "limit-down", at->down_bytes_s },
                   { "connections", at->connections } };
    _Static_assert(sizeof limits / sizeof *limits < WEB_EXTRA_OPTIONS_MAX,
                   "each limit needs a slot, and --low-memory has the last one");
    char file[SL_PATH_MAX + 1];

    if (at->key_folder == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("no key folder (home) was given: use --home DIR or set SAFELIGHT_HOME"));
    SL_TRY(sl_file_absolute_path(sl, at->key_folder, ret->home, sizeof ret->home, err));
    if (options->given != NULL)
        SL_TRY(set_kit_from_argument(sl, options->given, ret, err));
    if (at->production != NULL) {
        SL_TRY(sl_alias_check(sl_view_of(at->production), _("production"), err));
        (void)snprintf(ret->production, sizeof ret->production, "%s", at->production);
    }
    if (at->from.file != NULL) {
        SL_TRY(sl_file_absolute_path(sl, at->from.file, file, sizeof file, err));
        (void)snprintf(ret->passphrase_option, sizeof ret->passphrase_option,
                       "--passphrase-file=%s", file);
    } else if (at->from.fd >= 0 ||
               (at->from.command != NULL && strlen(at->from.command) > SL_PATH_MAX)) {
        return sl_fail(
            err, SL_E_USAGE,
            _("the window needs the passphrase again for every card, and cannot reuse it in the "
              "form that you gave\n"
              "  type it in the window, or use --passphrase-file or a short --passphrase-command"));
    } else if (at->from.command != NULL) {
        (void)snprintf(ret->passphrase_option, sizeof ret->passphrase_option,
                       "--passphrase-command=%s", at->from.command);
    }
    for (size_t i = 0; i < sizeof limits / sizeof *limits; i++)
        if (limits[i].value > 0)
            (void)snprintf(ret->extra_options[i], sizeof ret->extra_options[i], "--%s=%" PRIu64,
                           limits[i].option, limits[i].value);
    if (at->low_memory)
        (void)snprintf(ret->extra_options[WEB_EXTRA_OPTIONS_MAX - 1], sizeof ret->extra_options[0],
                       "--low-memory");
    return SL_OK;
}

/* ---- starting the server and the browser ---- */

static sl_rc offer_app_on_failure(const struct web_process *process, sl_rc rc, struct sl_err *err)
{
    if (rc != SL_OK && err != NULL && process->server.options->print == NULL)
        web_system_offer_app(process->server.sl, process->server.options->program, err);
    return rc;
}

static sl_rc start_server(struct web_process *process, struct sl_err *err)
{
    const struct sl_httpd_handler handler = web_make_http_handler(&process->server);
    char address[SL_HTTPD_LISTEN_TEXT];

    web_runtime_remove_leftovers(&process->runtime);
    SL_TRY(offer_app_on_failure(process, web_system_prepare(process->server.os, err), err));
    (void)web_poll_server(&process->server);
    (void)snprintf(address, sizeof address, "127.0.0.1:%u", process->server.options->port);
    sl_rc rc = sl_httpd_start(process->server.os, address, (struct sl_view){ 0 }, &handler,
                              &process->httpd, err);
    if (rc != SL_OK && process->server.options->port != 0)
        return sl_fail(err, rc,
                       _("port %u is in use, or you are not allowed to use it\n"
                         "  omit --port to use a free port"),
                       process->server.options->port);
    SL_TRY(rc);
    sl_httpd_get_listen_address(process->httpd, address);
    process->server.port = (unsigned)sl_view_number(sl_view_of(strchr(address, ':') + 1));
    return web_runtime_publish_port(&process->runtime, &process->server_lock, process->server.port,
                                    err);
}

static void generate_start_address(struct web_process *process)
{
    web_token_generate(process->token);
    (void)snprintf(process->address, sizeof process->address, "http://127.0.0.1:%u%s%s",
                   (unsigned)process->server.port,
                   process->server.options->practice ? WEB_PRACTICE_PATH : "/#", process->token);
}

/* Each attempt has its own profile and token, because a crash may have damaged the last profile. */
static sl_rc start_browser(struct web_process *process, const struct web_launch *launch,
                           struct sl_err *err)
{
    process->browser = (struct web_browser){ .launch = launch, .runtime = &process->runtime };
    generate_start_address(process);
    SL_TRY(
        web_browser_create_profile(&process->browser, process->server.port, process->address, err));
    memcpy(process->settings.profile, process->browser.folder, sizeof process->settings.profile);
    SL_TRY(web_runtime_store_token(&process->runtime, process->token, &process->settings, err));
    return web_browser_start(&process->browser, process->server.port, err);
}

/* Returns false if the browser never used its start token. */
static bool finish_browser_attempt(struct web_process *process)
{
    bool connected = !web_runtime_consume_token(&process->runtime, sl_view_of(process->token),
                                                &process->settings);

    sl_web_browser_clear(&process->browser);
    return connected;
}

static void warn_of_next_attempt(const struct web_process *process, const char *failed_program)
{
    sl_warn(process->server.sl, NULL,
            _("the browser '%s' did not show the window: trying another way"), failed_program);
}

/* The caller holds the start/stop lock, and at least one launch is untried. */
static sl_rc start_next_browser(struct web_process *process, struct sl_err *err)
{
    for (;;) {
        const struct web_launch *launch = &process->launches.at[process->launches_tried++];
        const sl_rc rc = start_browser(process, launch, err);
        if (rc == SL_OK)
            return SL_OK;
        (void)finish_browser_attempt(process);
        if (process->launches_tried == process->launches.count)
            return offer_app_on_failure(process, rc, err);
        warn_of_next_attempt(process, launch->program);
    }
}

/* Holds the start/stop lock throughout, so that the server that we find cannot exit before our
 * token is stored. */
static sl_rc open_window(struct web_process *process, struct sl_err *err)
{
    SL_AUTO_FD start_stop_lock = { process->server.os, -1 };
    const struct sl_web *options = process->server.options;
    unsigned port = 0;

    SL_TRY(web_runtime_acquire_start_stop_lock(&process->runtime, &start_stop_lock, err));
    SL_TRY(web_runtime_find_or_claim_server(&process->runtime, &process->server_lock, &port, err));
    process->server.port = port;
    if (port == 0)
        SL_TRY(start_server(process, err));
    else if (options->port != 0 || options->alone_s != 0)
        sl_warn(process->server.sl, NULL,
                _("safelight web is already running on port %u: --port and --alone are ignored"),
                port);
    if (options->print == NULL)
        return start_next_browser(process, err);
    generate_start_address(process);
    SL_TRY(web_runtime_store_token(&process->runtime, process->token, &process->settings, err));
    return options->print(options->ctx, process->address, err);
}

/* ---- stopping the browser, the runs and the server ---- */

/* Cleans up after a browser that has ended, and tries the next if it never showed the window. The
 * lock keeps the server from exiting between the old token and the new one. */
static sl_rc handle_browser_exit(struct web_process *process, struct sl_err *err)
{
    SL_AUTO_FD start_stop_lock = { process->server.os, -1 };
    const char *program = process->browser.launch->program;
    const sl_rc locked =
        web_runtime_acquire_start_stop_lock(&process->runtime, &start_stop_lock, err);

    if (finish_browser_attempt(process))
        return SL_OK;
    SL_TRY(locked);
    if (process->launches_tried < process->launches.count) {
        warn_of_next_attempt(process, program);
        return start_next_browser(process, err);
    }
    const sl_rc rc = sl_fail(
        err, SL_E_SYSTEM,
        _("the browser '%s' exited before it showed the window\n"
          "  check that it starts by itself; to use another browser: safelight web --print"),
        process->launches.at[0].program);
    return offer_app_on_failure(process, rc, err);
}

/* The practice page does not call the server, so it does not count as a window. */
static bool is_practising(const struct web_process *process)
{
    const struct sl_web *options = process->server.options;

    return options->practice && (options->print != NULL || process->browser.folder[0] != '\0');
}

/* Returns whether the server can exit. If so, *start_stop_lock stays held, so that no new window
 * joins a server that is exiting. */
static bool try_begin_exit(struct web_process *process, struct sl_fd *start_stop_lock)
{
    sl_httpd_enforce_deadlines(process->httpd);
    if (web_poll_server(&process->server) || is_practising(process) ||
        web_runtime_has_unused_token(&process->runtime))
        return false;
    if (web_runtime_acquire_start_stop_lock(&process->runtime, start_stop_lock, NULL) == SL_OK &&
        !web_runtime_has_unused_token(&process->runtime) && !web_poll_server(&process->server))
        return true;
    sl_fd_clear(start_stop_lock);
    return false;
}

/* First interrupts every run and waits until it has reported what it stored. After that, no video
 * request can still be blocked on a mount, and the HTTP server can stop. */
static void shut_down(struct web_process *process, struct sl_fd *start_stop_lock)
{
    struct web_server *server = &process->server;

    for (bool any_running = true; any_running;
         server->os->sleep_ms(server->os->self, any_running ? WEB_POLL_MS : 0)) {
        sl_spinlock_lock(server->os, &server->spinlock);
        server->shutting_down = true;
        any_running = false;
        for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++) {
            if (run->id == 0)
                continue;
            web_run_interrupt(run);
            web_run_poll(server, run);
            any_running |= !run->ended;
        }
        sl_spinlock_unlock(&server->spinlock);
    }
    if (start_stop_lock->fd < 0)
        (void)web_runtime_acquire_start_stop_lock(&process->runtime, start_stop_lock, NULL);
    sl_httpd_free(process->httpd);
    for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++)
        if (run->id != 0)
            web_run_clear(server, run);
    web_runtime_remove_leftovers(&process->runtime);
}

static sl_rc poll_until_no_longer_needed(struct web_process *process, struct sl_fd *start_stop_lock,
                                         struct sl_err *err)
{
    const struct sl_os *os = process->server.os;
    struct web_browser *browser = &process->browser;
    sl_rc rc = SL_OK;

    /* A server whose own browser has failed still serves the other windows. */
    while (sl_check_cancelled(process->server.sl, NULL) == SL_OK) {
        if (browser->launch != NULL &&
            !web_browser_poll_running(browser, process->token, process->server.options->practice))
            rc = handle_browser_exit(process, err);
        if (process->httpd != NULL ? try_begin_exit(process, start_stop_lock)
                                   : browser->launch == NULL)
            break;
        os->sleep_ms(os->self, WEB_POLL_MS);
    }
    return rc;
}

static sl_rc launch_window(struct web_process *process, struct sl_err *err)
{
    const struct web_server *server = &process->server;

    if (server->options->practice && !web_has_practice())
        return sl_fail(err, SL_E_MISSING,
                       _("this program was built without the app, which practice needs\n"
                         "  build both, and start it: ./rehearse --window"));
    SL_TRY(build_window_settings(server->sl, server->options, &process->settings, err));
    sl_rc rc = server->options->print == NULL
                   ? web_browser_find(server->os, server->options, &process->launches, err)
                   : SL_OK;
    if (rc == SL_OK)
        rc = web_system_open_runtime_dir(server->os, server->options->runtime, &process->runtime,
                                         err);
    SL_TRY(offer_app_on_failure(process, rc, err));
    return open_window(process, err);
}

/* Opens a window, and serves all windows if no other process does. Returns when this process is no
 * longer needed. */
sl_rc sl_web_open(struct sl *sl, const struct sl_web *options, struct sl_web_done *ret,
                  struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    /* The state has about a megabyte of paths, so it is not on the stack. */
    struct web_process *process = calloc(1, sizeof *process);
    SL_AUTO_FD start_stop_lock = { os, -1 };

    SL_TRY(sl_check_alloc(process, err));
    process->server.sl = sl;
    process->server.os = os;
    process->server.options = options;
    process->server.runtime = &process->runtime;
    process->server.session = 1;
    process->server_lock = (struct sl_fd){ os, -1 };
    atomic_flag_clear(&process->server.spinlock.locked);
    sl_rc rc = launch_window(process, err);
    if (rc == SL_OK)
        rc = poll_until_no_longer_needed(process, &start_stop_lock, err);
    if (rc == SL_OK)
        *ret = (struct sl_web_done){ process->server.port, process->httpd != NULL };
    if (process->browser.folder[0] != '\0')
        (void)finish_browser_attempt(process);
    if (process->httpd != NULL)
        shut_down(process, &start_stop_lock);
    sl_fd_clear(&process->server_lock);
    sl_buf_clear(&process->server.mounts);
    sl_buf_clear(&process->server.volumes);
    for (unsigned i = 0; i < WEB_WINDOWS_MAX; i++) {
        web_warnings_clear(&process->server.windows[i].warnings);
        sl_buf_clear(&process->server.windows[i].upload);
        web_derived_keys_wipe(&process->server, &process->server.windows[i]);
    }
    sl_web_runtime_clear(&process->runtime);
    free(process);
    return rc;
}
