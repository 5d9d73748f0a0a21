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

#define IDLE_THREADS 8u
#define GLANCE_MS    200u

struct mounted {
    struct sl *sl;
    const struct sl_mount *job;
    struct sl_look *look;
    struct fuse_session *session;
    bool over; /* atomic: nobody answers any more */
};

/* ---- libfuse's own words ---- */

static char said[200]; /* the last one, while we mount: it says why it failed there alone */

SL_PRINTF(2, 0)
static void overhear(enum fuse_log_level level, const char *format, va_list words)
{
    (void)level;
    (void)vsnprintf(said, sizeof said, format, words);
    said[strcspn(said, "\n")] = '\0';
}

/* Threads that answer say nothing that helps anybody. */
SL_PRINTF(2, 0)
static void hush(enum fuse_log_level level, const char *format, va_list words)
{
    (void)level;
    (void)format;
    (void)words;
}

/* Whether it can be opened shows when we mount: fusermount3 does it for whoever may not. */
static sl_rc has_fuse(const struct sl_os *os, struct sl_err *err)
{
    struct stat st;

    if (os->fstatat(os->self, SL_OS_CWD, "/dev/fuse", &st) == 0 || errno != ENOENT)
        return SL_OK;
    return sl_fail(err, SL_E_SYSTEM,
                   _("this system cannot mount FUSE file systems: /dev/fuse is missing\n"
                     "  as root, run: modprobe fuse; in a container, allow access to /dev/fuse"));
}

static sl_rc open_session(struct mounted *m, struct sl_err *err)
{
    char name[] = "safelight", flag[] = "-o";
    char options[] = "ro,nosuid,nodev,noexec,fsname=safelight,subtype=safelight";
    char *words[] = { name, flag, options, NULL };
    struct fuse_args args = FUSE_ARGS_INIT(3, words);

    fuse_set_log_func(overhear);
    m->session = fuse_session_new(&args, &sl_mount_answers, sizeof sl_mount_answers, m->look);
    fuse_opt_free_args(&args);
    if (m->session == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("cannot start libfuse: %s"), said);
    if (fuse_session_mount(m->session, m->job->dir) == 0) {
        fuse_set_log_func(hush);
        return SL_OK;
    }
    fuse_session_destroy(SL_TAKE(m->session));
    return sl_fail(err, SL_E_SYSTEM,
                   _("cannot mount at %s: %s\n"
                     "  users other than root need the program fusermount3: apt install fuse3"),
                   sl_typed(m->job->dir).text, said);
}

/* ---- while it lasts ---- */

static void answer(void *who, size_t number)
{
    struct fuse_loop_config how = { .max_idle_threads = IDLE_THREADS };
    struct mounted *m = who;

    (void)number;
    (void)!fuse_session_loop_mt(m->session, &how); /* however it ends, it is over */
    __atomic_store_n(&m->over, true, __ATOMIC_RELEASE);
}

/* libfuse sees that it is to end when it is asked something: so have it asked, until it has. By
 * another program: who waits for its own answer cannot even be killed. The last question ends with
 * the mount. */
static void ask(void *who, size_t number)
{
    struct mounted *m = who;
    const struct sl_os *os = sl_os_of(m->sl);
    char path[SL_PATH_MAX + 32];
    const char *const question[] = { "test", "-e", path, NULL };

    (void)number;
    for (unsigned i = 0; !__atomic_load_n(&m->over, __ATOMIC_ACQUIRE); i++) {
        (void)snprintf(path, sizeof path, "%s/.end-%u", m->job->dir, i);
        (void)os->run(os->self, question, NULL);
        os->sleep_ms(os->self, 10);
    }
}

static bool count_one(void *who, uint64_t number, const struct sl_look_thing *t)
{
    uint64_t *count = who;

    (void)number;
    (void)t;
    ++*count;
    return true;
}

struct count {
    struct mounted *m;
    uint64_t lockers, rolls;
};

static bool count_locker(void *who, uint64_t number, const struct sl_look_thing *t)
{
    struct count *c = who;

    (void)number;
    c->lockers++;
    return sl_look_names(c->m->look, t->id, 0, count_one, &c->rolls, NULL) == SL_OK;
}

static sl_rc serve(struct mounted *m, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(m->sl);
    struct sl_crew *answering = NULL, *asking = NULL;
    struct count c = { .m = m };

    SL_TRY(sl_look_names(m->look, SL_LOOK_TOP, 0, count_locker, &c, err));
    SL_TRY(sl_crew_start(1, answer, NULL, m, &answering, err));
    sl_rc rc = m->job->ready != NULL ? m->job->ready(m->job->who, c.lockers, c.rolls, err) : SL_OK;
    while (rc == SL_OK && !__atomic_load_n(&m->over, __ATOMIC_ACQUIRE) &&
           sl_go_on(m->sl, NULL) == SL_OK)
        os->sleep_ms(os->self, GLANCE_MS);
    fuse_session_exit(m->session);
    (void)!sl_crew_start(1, ask, NULL, m, &asking, NULL); /* else it ends with the next question */
    sl_crew_join(answering);
    fuse_session_unmount(m->session);
    sl_crew_join(asking);
    return rc;
}

sl_rc sl_mount_serve(struct sl *sl, const struct sl_mount *job, struct sl_err *err)
{
    struct mounted m = { .sl = sl, .job = job };
    const struct sl_os *os = sl_os_of(sl);

    SL_TRY(sl_mount_folder(os, job->dir, err));
    SL_TRY(has_fuse(os, err));
    SL_TRY(sl_look_open(sl, &job->look, &m.look, err));
    sl_rc rc = open_session(&m, err);
    if (rc == SL_OK) {
        rc = serve(&m, err);
        fuse_session_unmount(m.session); /* nothing, where that was done */
        fuse_session_destroy(m.session);
    }
    sl_look_close(m.look);
    return rc;
}
