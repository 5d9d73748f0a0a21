/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Programs that run beside us: their pipes, their end, and what they are given of ours.
 */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "../check.h"
#include "../fake/os_fault.h"

#define SHELL(text)                                                                                \
    (const char *const[])                                                                          \
    {                                                                                              \
        "sh", "-c", text, NULL                                                                     \
    }

static const struct sl_os *os;

/* All that it writes, as text. */
static size_t collect_output(const struct sl_child *c, char *to, size_t room)
{
    size_t len = 0;

    for (ssize_t got = 1; got > 0 && len<room - 1; len += got> 0 ? (size_t)got : 0)
        got = os->read(os->self, c->process.stdout_fd, to + len, room - 1 - len);
    to[len] = '\0';
    return len;
}

static void start__gives_pipes_both_ways(void)
{
    const struct sl_os_start_args how = { .argv = SHELL("tr a-z A-Z; exit 7"),
                                          .pipe_stdin = true,
                                          .pipe_stdout = true };
    SL_AUTO_CHILD c = { 0 };
    char text[32];

    CHECK_EQ(sl_child_start(os, &how, &c), 0);
    CHECK_EQ(sl_os_write_all(os, c.process.stdin_fd, "film", 4), 0);
    sl_child_close_stdin(&c);
    CHECK_EQ(collect_output(&c, text, sizeof text), 4);
    CHECK(strcmp(text, "FILM") == 0);
    CHECK_EQ(sl_child_wait(&c, SL_OS_NO_TIMEOUT), 7);
}

/* Two at a time: neither keeps the other's pipe open. */
static void start__gives_no_other_descriptor_of_ours(void)
{
    const struct sl_os_start_args reads = { .argv = SHELL("cat"),
                                            .pipe_stdin = true,
                                            .pipe_stdout = true };
    const struct sl_os_start_args lists = { .argv = SHELL("ls /proc/self/fd | tr -d '\n'"),
                                            .pipe_stdout = true };
    SL_AUTO_CHILD a = { 0 }, b = { 0 };
    char text[64];
    int left_open = open("/", O_RDONLY | O_DIRECTORY); /* as a shell may: exec would not close it */

    CHECK(left_open >= 0);
    CHECK_EQ(sl_child_start(os, &reads, &a), 0);
    CHECK_EQ(sl_child_start(os, &lists, &b), 0);
    (void)collect_output(&b, text, sizeof text);
    CHECK(strcmp(text, "0123") == 0); /* 3 is the folder that ls reads */
    sl_child_close_stdin(&a);
    CHECK_EQ(collect_output(&a, text, sizeof text), 0);
    CHECK_EQ(sl_child_wait(&a, SL_OS_NO_TIMEOUT), 0);
    (void)close(left_open);
}

static void start__passes_one_descriptor_as_the_third(void)
{
    int fd = os->open(os->self, SL_OS_CWD, "/", O_RDONLY | O_DIRECTORY, 0, 0);
    const struct sl_os_start_args how = { .argv = SHELL("test /proc/self/fd/3 -ef /"),
                                          .has_extra_fd = true,
                                          .extra_fd = fd };
    SL_AUTO_CHILD c = { 0 };

    CHECK_EQ(sl_child_start(os, &how, &c), 0);
    CHECK_EQ(c.process.stdin_fd, -1);
    CHECK_EQ(c.process.stdout_fd, -1);
    CHECK_EQ(sl_child_wait(&c, SL_OS_NO_TIMEOUT), 0);
    (void)os->close(os->self, fd);
}

static void start__says_what_is_not_there(void)
{
    const struct sl_os_start_args none = { .argv = (const char *const[]){ "safelight-none", NULL },
                                           .pipe_stdin = true,
                                           .pipe_stdout = true };
    struct sl_child c = { 0 };
    int before = os->open(os->self, SL_OS_CWD, "/", O_PATH, 0, 0);

    CHECK_EQ(sl_child_start(os, &none, &c), -1);
    CHECK(errno == ENOENT || errno == EACCES);
    CHECK(c.os == NULL);
    int after = os->open(os->self, SL_OS_CWD, "/", O_PATH, 0, 0);
    CHECK_EQ(after, before + 1); /* no pipe stays open */
    (void)os->close(os->self, before);
    (void)os->close(os->self, after);
}

static void wait__does_not_wait_for_ever(void)
{
    const struct sl_os_start_args how = { .argv = SHELL("sleep 60") };
    SL_AUTO_CHILD c = { 0 };

    CHECK_EQ(sl_child_start(os, &how, &c), 0);
    CHECK_EQ(sl_child_wait(&c, 20), -1);
    CHECK_EQ(errno, EAGAIN);
    CHECK_EQ(os->kill(os->self, c.process.id), 0);
    CHECK_EQ(sl_child_wait(&c, SL_OS_NO_TIMEOUT), 128 + SIGKILL);
}

static void start__keeps_what_is_said_apart__and_interrupt_is_ctrl_c(void)
{
    const struct sl_os_start_args how = { .argv = SHELL("echo a; echo b >&2; exec sleep 60"),
                                          .pipe_stdout = true,
                                          .pipe_stderr = true };
    SL_AUTO_CHILD c = { 0 };
    char out[2] = "", said[2] = "";

    CHECK_EQ(sl_child_start(os, &how, &c), 0);
    CHECK_EQ(os->read(os->self, c.process.stderr_fd, said, 1), 1);
    CHECK_EQ(os->read(os->self, c.process.stdout_fd, out, 1), 1);
    CHECK(out[0] == 'a' && said[0] == 'b');
    CHECK_EQ(os->interrupt(os->self, c.process.id), 0);
    CHECK_EQ(sl_child_wait(&c, SL_OS_NO_TIMEOUT), 128 + SIGINT);
}

/* What a shell started holds the pipe open for as long as it lives. */
static void clear__ends_all_that_it_started(void)
{
    const struct sl_os_start_args how = { .argv = SHELL("sleep 60 & echo x; wait"),
                                          .pipe_stdout = true };
    struct sl_child c = { 0 };
    char text[8] = "";

    CHECK_EQ(sl_child_start(os, &how, &c), 0);
    CHECK_EQ(os->read(os->self, c.process.stdout_fd, text, 2), 2);
    CHECK_EQ(os->kill(os->self, c.process.id), 0);
    CHECK_EQ(collect_output(&c, text, sizeof text), 0);
    sl_child_clear(&c);
    CHECK(c.os == NULL);
    sl_child_clear(&c);
}

/* The program itself ignores SIGPIPE; another one must not for that. */
static void start__gives_signals_their_own_meaning(void)
{
    const struct sl_os_start_args how = { .argv = SHELL("kill -PIPE $$; exit 0") };
    SL_AUTO_CHILD c = { 0 };

    void (*was)(int) = signal(SIGPIPE, SIG_IGN);
    CHECK_EQ(sl_child_start(os, &how, &c), 0);
    CHECK_EQ(sl_child_wait(&c, SL_OS_NO_TIMEOUT), 128 + SIGPIPE);
    (void)signal(SIGPIPE, was);
}

static void start__can_fail_in_tests(void)
{
    const struct sl_os_start_args how = { .argv = SHELL("exit 0") };
    struct sl_child c = { 0 };
    struct os_fault f;

    os_fault_start(&f, FAULT_BIT(CALL_START), FAULT_ERRNO, 1, EAGAIN);
    CHECK_EQ(sl_child_start(&f.os, &how, &c), -1);
    CHECK_EQ(errno, EAGAIN);
    CHECK_EQ(sl_child_start(&f.os, &how, &c), 0);
    CHECK_EQ(sl_child_wait(&c, SL_OS_NO_TIMEOUT), 0);
    sl_child_clear(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(start__gives_pipes_both_ways),
        CASE(start__gives_no_other_descriptor_of_ours),
        CASE(start__passes_one_descriptor_as_the_third),
        CASE(start__says_what_is_not_there),
        CASE(wait__does_not_wait_for_ever),
        CASE(start__keeps_what_is_said_apart__and_interrupt_is_ctrl_c),
        CASE(clear__ends_all_that_it_started),
        CASE(start__gives_signals_their_own_meaning),
        CASE(start__can_fail_in_tests),
    };

    os = sl_os_real();
    return check_run(cases, sizeof cases / sizeof *cases);
}
