/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Manages the profile and lifetime of the window's private browser. Its network proxy is our own
 * server, which refuses requests for other hosts, so the browser cannot contact its vendor or
 * anyone else.
 */
#include "web/browser.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/context.h"
#include "web/system.h"

/* A browser that restarts itself on a slow laptop needs this long to open the start page. */
#define RESTART_MS 20000u

static sl_rc write_window_file(const struct web_runtime *runtime, const char *folder,
                               const char *file, const char *text, struct sl_err *err)
{
    char name[2 * WEB_NAME_TEXT];

    (void)snprintf(name, sizeof name, "%s/%s", folder, file);
    return web_runtime_write_file(runtime, name, sl_view_of(text), err);
}

static sl_rc create_locked_folder(const struct web_runtime *runtime, const char *name,
                                  struct sl_fd *lock, struct sl_err *err)
{
    const struct sl_os *os = runtime->dir.os;

    /* If this fails, the open below fails too, and that is reported. */
    (void)os->mkdirat(os->self, runtime->dir.fd, name, 0700);
    *lock = (struct sl_fd){ os, os->open(os->self, runtime->dir.fd, name, O_RDONLY, 0, 0) };
    if (lock->fd < 0 || os->lock(os->self, lock->fd) != 0)
        return sl_fail_errno(err, _("cannot write to the folder '%s'"),
                             sl_printable(runtime->path).text);
    return SL_OK;
}

/* Only the profile goes where the snap can read it. Mounted footage and other files do not. */
static sl_rc create_snap_folder(struct web_browser *browser, struct sl_err *err)
{
    const struct sl_os *os = browser->runtime->dir.os;
    const char *path = browser->runtime->path;
    char parent[WEB_PATH_TEXT];
    struct stat ours, st;

    (void)snprintf(parent, sizeof parent, "%.*s/snap.%s", (int)(strrchr(path, '/') - path), path,
                   browser->launch->snap);
    /* The folder exists already if the snap has run since the user logged in. */
    (void)os->mkdirat(os->self, SL_OS_CWD, parent, 0700);
    if (os->fstatat(os->self, SL_OS_CWD, parent, &st) != 0 ||
        os->fstat(os->self, browser->runtime->dir.fd, &ours) != 0 || st.st_uid != ours.st_uid)
        return sl_fail(err, SL_E_REFUSED,
                       _("the folder '%s' is not private to your account\n"
                         "  remove it, or restart this machine"),
                       sl_printable(parent).text);
    SL_TRY(web_system_open_runtime_dir(os, parent, &browser->snap_runtime, err));
    web_runtime_remove_leftovers(&browser->snap_runtime);
    return create_locked_folder(&browser->snap_runtime, browser->folder, &browser->snap_folder_lock,
                                err);
}

sl_rc web_browser_create_profile(struct web_browser *browser, unsigned port, const char *address,
                                 struct sl_err *err)
{
    const struct web_runtime *parent = browser->runtime;
    char random_id[WEB_TOKEN_TEXT], text[1024], folder[WEB_NAME_TEXT] = "";

    web_token_generate(random_id);
    (void)snprintf(folder, sizeof folder, "window-%.8s", random_id);
    memcpy(browser->folder, folder, sizeof folder);
    SL_TRY(create_locked_folder(parent, folder, &browser->folder_lock, err));
    SL_TRY(write_window_file(parent, folder, WEB_OPEN_MARKER, "", err));
    if (browser->launch->snap != NULL) {
        SL_TRY(create_snap_folder(browser, err));
        parent = &browser->snap_runtime;
    }
    (void)snprintf(browser->profile, sizeof browser->profile, "%.*s/%s", (int)WEB_RUNTIME_PATH_MAX,
                   parent->path, folder);
    (void)snprintf(text, sizeof text,
                   "<!doctype html><title>Safelight</title><body bgcolor=\"#150e0c\">"
                   "<meta http-equiv=\"refresh\" content=\"0;url=%s\">\n",
                   address);
    SL_TRY(write_window_file(parent, folder, "start.html", text, err));
    (void)snprintf(text, sizeof text,
                   "user_pref(\"browser.privatebrowsing.autostart\", true);\n"
                   "user_pref(\"browser.privatebrowsing.forceMediaMemoryCache\", true);\n"
                   "user_pref(\"browser.cache.disk.enable\", false);\n"
                   "user_pref(\"browser.shell.checkDefaultBrowser\", false);\n"
                   "user_pref(\"browser.aboutwelcome.enabled\", false);\n"
                   "user_pref(\"browser.preonboarding.enabled\", false);\n"
                   "user_pref(\"datareporting.policy.dataSubmissionEnabled\", false);\n"
                   "user_pref(\"signon.rememberSignons\", false);\n"
                   "user_pref(\"network.proxy.type\", 1);\n"
                   "user_pref(\"network.proxy.failover_direct\", false);\n"
                   "user_pref(\"network.proxy.http\", \"127.0.0.1\");\n"
                   "user_pref(\"network.proxy.http_port\", %u);\n"
                   "user_pref(\"network.proxy.ssl\", \"127.0.0.1\");\n"
                   "user_pref(\"network.proxy.ssl_port\", %u);\n",
                   port, port);
    return browser->launch->family == WEB_FIREFOX
               ? write_window_file(parent, folder, "user.js", text, err)
               : SL_OK;
}

bool web_browser_poll_running(struct web_browser *browser, const char *token, bool practice)
{
    const bool token_used = !web_runtime_has_token(browser->runtime, token);

    if (browser->state == WEB_BROWSER_RUNNING || browser->state == WEB_BROWSER_RESTARTED) {
        browser->state = web_browser_poll_process(browser);
        browser->polls_left = RESTART_MS / WEB_POLL_MS;
    }
    if (browser->state == WEB_BROWSER_ENDED)
        return false;
    if (browser->state != WEB_BROWSER_UNTRACKED)
        browser->connected = token_used;
    else if (!token_used || practice) /* The practice page never says that it has closed. */
        return browser->polls_left-- > 0;
    if (browser->state == WEB_BROWSER_RUNNING || !token_used || practice)
        return true;
    /* After a restart, a process that remains need not be the window's, so the server decides.
     * Without the lock, it also closes a window that stops sending requests. */
    sl_fd_clear(&browser->folder_lock);
    return web_runtime_is_window_open(browser->runtime, browser->folder);
}

void sl_web_browser_clear(struct web_browser *browser)
{
    sl_child_clear(&browser->child);
    if (browser->folder[0] == '\0')
        return;
    /* On Windows, a file that is still open can keep the folder from being removed. */
    web_runtime_mark_window_closed(browser->runtime, browser->folder);
    web_runtime_remove_item(browser->runtime, browser->folder);
    sl_fd_clear(&browser->folder_lock);
    if (browser->snap_runtime.dir.os != NULL) {
        web_runtime_remove_item(&browser->snap_runtime, browser->folder);
        sl_fd_clear(&browser->snap_folder_lock);
        sl_web_runtime_clear(&browser->snap_runtime);
    }
    *browser = (struct web_browser){ 0 };
}
