/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Mounts the footage on an empty folder, and unmounts it at the end. libfuse's threads handle
 * requests while the caller waits.
 */
#define FUSE_USE_VERSION 35

#include <errno.h>
#include <fuse_lowlevel.h>
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "context/library_state.h"
#include "mount/internal.h"
#include "pipeline/threads.h"
#include "user_files/private_path.h"

#define IDLE_THREADS   8u
#define CANCEL_POLL_MS 200u

struct mount_state {
    struct sl *sl;
    const struct sl_mount *job;
    struct sl_tree *reader;
    struct fuse_session *session;
    bool loop_ended; /* accessed atomically; libfuse no longer handles requests */
};

/* ---- libfuse's log messages ---- */

/* libfuse gives the reason for a failed mount only in its log, so the last message is kept. */
static char last_fuse_message[200];

SL_PRINTF(2, 0)
static void save_fuse_log_message(enum fuse_log_level level, const char *format, va_list args)
{
    (void)level;
    (void)vsnprintf(last_fuse_message, sizeof last_fuse_message, format, args);
    last_fuse_message[strcspn(last_fuse_message, "\n")] = '\0';
}

/* Once the mount has succeeded, libfuse's messages are of no use to the user. */
SL_PRINTF(2, 0)
static void discard_fuse_log_message(enum fuse_log_level level, const char *format, va_list args)
{
    (void)level;
    (void)format;
    (void)args;
}

/* Checks only that /dev/fuse exists. A user who may not open it can still mount, because
 * fusermount3 opens it for them. */
static sl_rc check_fuse_device_exists(const struct sl_os *os, struct sl_err *err)
{
    struct stat st;

    if (os->fstatat(os->self, SL_OS_CWD, "/dev/fuse", &st) == 0 || errno != ENOENT)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_SYSTEM, SL_TAG("no-fuse"),
        _("this system cannot mount FUSE file systems: /dev/fuse is missing\n"
          "  as root, run: modprobe fuse; in a container, allow access to /dev/fuse"));
}

static sl_rc mount_fuse_session(struct mount_state *m, struct sl_err *err)
{
    char name[] = "safelight", flag[] = "-o";
    char options[] = "ro,nosuid,nodev,noexec,fsname=safelight,subtype=safelight";
    char *argv[] = { name, flag, options, NULL };
    struct fuse_args args = FUSE_ARGS_INIT(3, argv);

    fuse_set_log_func(save_fuse_log_message);
    m->session = fuse_session_new(&args, &sl_mount_fuse_ops, sizeof sl_mount_fuse_ops, m->reader);
    fuse_opt_free_args(&args);
    if (m->session == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("no-fuse"), _("cannot start libfuse: %s"),
                          last_fuse_message);
    if (fuse_session_mount(m->session, m->job->dir) == 0) {
        fuse_set_log_func(discard_fuse_log_message);
        return SL_OK;
    }
    fuse_session_destroy(SL_TAKE(m->session));
    return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("no-fuse"),
                      _("cannot mount at %s: %s\n"
                        "  users other than root need the program fusermount3: apt install fuse3"),
                      sl_shell_quoted(m->job->dir).text, last_fuse_message);
}

/* ---- serving requests ---- */

static void run_fuse_loop(void *ctx, size_t number)
{
    struct fuse_loop_config config = { .max_idle_threads = IDLE_THREADS };
    struct mount_state *m = ctx;

    (void)number;
    /* The result is ignored, because the mount ends whatever stopped the loop. */
    (void)!fuse_session_loop_mt(m->session, &config);
    __atomic_store_n(&m->loop_ended, true, __ATOMIC_RELEASE);
}

/* libfuse notices that it must exit only when a request arrives, so this causes requests until the
 * loop has ended. They come from another process, because a process that waits for its own file
 * system cannot even be killed. Unmounting aborts the last request. */
static void wake_fuse_loop_until_exit(void *ctx, size_t number)
{
    struct mount_state *m = ctx;
    const struct sl_os *os = sl_context_os(m->sl);
    char path[SL_PATH_MAX + 32];
    const char *const command[] = { "test", "-e", path, NULL };

    (void)number;
    for (unsigned i = 0; !__atomic_load_n(&m->loop_ended, __ATOMIC_ACQUIRE); i++) {
        (void)snprintf(path, sizeof path, "%s/.end-%u", m->job->dir, i);
        (void)os->run(os->self, command, NULL);
        os->sleep_ms(os->self, 10);
    }
}

static bool increment_count(void *ctx, uint64_t number, const struct sl_tree_item *info)
{
    uint64_t *count = ctx;

    (void)number;
    (void)info;
    ++*count;
    return true;
}

struct footage_counts {
    struct mount_state *m;
    uint64_t lockers, rolls;
};

static bool tally_locker(void *ctx, uint64_t number, const struct sl_tree_item *info)
{
    struct footage_counts *c = ctx;

    (void)number;
    c->lockers++;
    return sl_tree_list_folder(c->m->reader, info->id, 0, increment_count, &c->rolls, NULL) ==
           SL_OK;
}

static sl_rc serve_fuse_then_unmount(struct mount_state *m, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(m->sl);
    struct sl_threads *loop_thread = NULL, *wake_thread = NULL;
    struct footage_counts c = { .m = m };

    SL_TRY(sl_tree_list_folder(m->reader, SL_TREE_ROOT, 0, tally_locker, &c, err));
    SL_TRY(sl_threads_start(1, run_fuse_loop, NULL, m, &loop_thread, err));
    sl_rc rc = m->job->ready != NULL ? m->job->ready(m->job->ctx, c.lockers, c.rolls, err) : SL_OK;
    while (rc == SL_OK && !__atomic_load_n(&m->loop_ended, __ATOMIC_ACQUIRE) &&
           sl_check_cancelled(m->sl, NULL) == SL_OK)
        os->sleep_ms(os->self, CANCEL_POLL_MS);
    fuse_session_exit(m->session);
    /* If this thread cannot start, the loop ends at the next request from any program. */
    (void)!sl_threads_start(1, wake_fuse_loop_until_exit, NULL, m, &wake_thread, NULL);
    sl_threads_join(loop_thread);
    fuse_session_unmount(m->session);
    sl_threads_join(wake_thread);
    return rc;
}

sl_rc sl_mount_serve(struct sl *sl, const struct sl_mount *job, struct sl_err *err)
{
    struct mount_state m = { .sl = sl, .job = job };
    const struct sl_os *os = sl_context_os(sl);

    SL_TRY(sl_mount_prepare_dir(os, job->dir, err));
    SL_TRY(sl_private_path_check(sl, job->dir, err));
    SL_TRY(check_fuse_device_exists(os, err));
    SL_TRY(sl_tree_open(sl, &job->tree, &m.reader, err));
    sl_rc rc = mount_fuse_session(&m, err);
    if (rc == SL_OK) {
        rc = serve_fuse_then_unmount(&m, err);
        /* This does nothing if the file system is already unmounted. */
        fuse_session_unmount(m.session);
        fuse_session_destroy(m.session);
    }
    sl_tree_close(m.reader);
    return rc;
}
