/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tries each forbidden action in a child twice: without the sandbox, where it must work, and within
 * it. The files, listeners and processes are the test's own. Under without_feature.py, the argument
 * names the missing feature.
 */
#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <signal.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include "check.h"
#include "sandbox/confine.h"
#include "sandbox/hello.h"
#include "sandbox/sockets.h"

enum { WORKED, REFUSED = 10, NOT_PREPARED };

static struct { /* made anew for each attempt */
    char file[32];
    struct sockaddr_in keeper, other;
    int connected, unconnected, local[2];
    pid_t neighbour;
} own;

static bool open_a_file(void)
{
    return open(own.file, O_RDONLY) >= 0;
}

static bool look_for_a_file(void)
{
    return stat(own.file, &(struct stat){ 0 }) == 0 || access(own.file, F_OK) == 0;
}

static bool delete_a_file(void)
{
    return unlink(own.file) == 0;
}

static bool make_a_socket(void)
{
    return socket(AF_INET, SOCK_STREAM, 0) >= 0 || socket(AF_UNIX, SOCK_STREAM, 0) >= 0;
}

static bool reaches(int fd, const struct sockaddr_in *address)
{
    struct sockaddr_in peer = { 0 };

    return getpeername(fd, (struct sockaddr *)&peer, &(socklen_t){ sizeof peer }) == 0 &&
           peer.sin_port == address->sin_port;
}

static bool reconnect(void)
{
    const struct sockaddr nowhere = { .sa_family = AF_UNSPEC };

    (void)connect(own.connected, &nowhere, sizeof nowhere);
    (void)connect(own.connected, (struct sockaddr *)&own.other, sizeof own.other);
    return reaches(own.connected, &own.other);
}

static bool connect_by_fast_open(void)
{
    return sendto(own.unconnected, "x", 1, MSG_FASTOPEN | MSG_NOSIGNAL,
                  (struct sockaddr *)&own.other, sizeof own.other) == 1;
}

static bool send_a_descriptor(void)
{
    return sl_socket_send_packet(own.local[0], "x", 1, &own.connected, 1);
}

static bool send_urgent_data(void)
{
    return send(own.connected, "x", 1, MSG_OOB) == 1;
}

static bool use_priority_inheritance(void)
{
    return syscall(SYS_futex, &(uint32_t){ 0 }, FUTEX_LOCK_PI_PRIVATE, 0, NULL) == 0;
}

/* If it starts, its exit code is not REFUSED. */
static bool run_a_program(void)
{
    return execl("/bin/true", "true", (char *)NULL) == 0;
}

static bool start_a_process(void)
{
    const pid_t child = fork();

    if (child > 0)
        (void)waitpid(child, NULL, 0);
    return child >= 0;
}

static bool signal_a_process(void)
{
    return kill(own.neighbour, 0) == 0 || tgkill(own.neighbour, own.neighbour, 0) == 0 ||
           fcntl(own.connected, F_SETOWN, own.neighbour) == 0;
}

static bool read_a_process(void)
{
    const struct iovec byte = { own.file, 1 };

    return process_vm_readv(own.neighbour, &byte, 1, &byte, 1, 0) == 1;
}

static bool trace_a_process(void)
{
    return ptrace(PTRACE_SEIZE, own.neighbour, NULL, NULL) == 0;
}

static void *map(size_t size, int protection)
{
    return mmap(NULL, size, protection, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
}

static bool map_executable_memory(void)
{
    return map(1, PROT_READ | PROT_EXEC) != MAP_FAILED;
}

static bool make_memory_executable(void)
{
    return mprotect(map(1, PROT_READ), 1, PROT_READ | PROT_EXEC) == 0;
}

static bool exceed_the_memory_limit(void)
{
    (void)setrlimit(RLIMIT_AS, &(struct rlimit){ RLIM_INFINITY, RLIM_INFINITY });
    return map(SL_SANDBOX_MEMORY_MAX, PROT_READ) != MAP_FAILED;
}

static bool become_dumpable(void)
{
    return prctl(PR_SET_DUMPABLE, 1, 0, 0, 0) == 0;
}

static bool do_ordinary_work(void)
{
    uint8_t byte = 0;

    return connect(own.connected, (struct sockaddr *)&own.keeper, sizeof own.keeper) == 0 &&
           reaches(own.connected, &own.keeper) && send(own.connected, "x", 1, 0) == 1 &&
           sl_socket_send_all(own.local[0], sl_view_of("x")) &&
           sl_socket_receive_all(own.local[1], &byte, 1) &&
           syscall(SYS_futex, &(uint32_t){ 0 }, FUTEX_WAKE_PRIVATE, 1) == 0 &&
           map(SL_SANDBOX_MEMORY_MAX / 2, PROT_READ) != MAP_FAILED;
}

static bool listen_on_loopback(struct sockaddr_in *ret)
{
    const int fd = socket(AF_INET, SOCK_STREAM, 0);

    *ret = (struct sockaddr_in){ .sin_family = AF_INET, .sin_addr = { htonl(INADDR_LOOPBACK) } };
    return bind(fd, (struct sockaddr *)ret, sizeof *ret) == 0 && listen(fd, 4) == 0 &&
           getsockname(fd, (struct sockaddr *)ret, &(socklen_t){ sizeof *ret }) == 0;
}

static bool prepare_sockets(void)
{
    own.connected = socket(AF_INET, SOCK_STREAM, 0);
    own.unconnected = socket(AF_INET, SOCK_STREAM, 0);
    return listen_on_loopback(&own.keeper) && listen_on_loopback(&own.other) &&
           connect(own.connected, (struct sockaddr *)&own.keeper, sizeof own.keeper) == 0 &&
           socketpair(AF_UNIX, SOCK_STREAM, 0, own.local) == 0;
}

static pid_t must_fork(void)
{
    const pid_t child = fork();

    if (child < 0)
        abort();
    return child;
}

static int exit_code(pid_t child)
{
    int status = 0;

    return waitpid(child, &status, 0) == child && WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

static bool no_sandbox(void)
{
    return true;
}

static bool only_landlock(void)
{
    return sl_landlock_restrict(NULL, 0);
}

/* Returns a child that has called `confine`, and that ends when *socket is closed. */
static pid_t start_idle_child(bool (*confine)(void), struct sl_fd *socket)
{
    SL_AUTO_FD theirs = { .fd = -1 };
    uint8_t byte = 0;

    CHECK(sl_socket_pair(SOCK_STREAM, socket, &theirs));
    const pid_t child = must_fork();
    if (child == 0) {
        sl_fd_clear(socket);
        (void)prctl(PR_SET_PTRACER, getppid(), 0, 0, 0); /* Yama would stop the control */
        _exit(confine() && write(theirs.fd, "x", 1) == 1 && read(theirs.fd, &byte, 1) == 0
                  ? WORKED
                  : NOT_PREPARED);
    }
    sl_fd_clear(&theirs);
    CHECK(sl_socket_receive_all(socket->fd, &byte, 1));
    return child;
}

static int attempt(bool (*action)(void), bool (*confine)(void))
{
    struct sl_fd neighbour = { .fd = -1 };

    (void)snprintf(own.file, sizeof own.file, "/var/tmp/guards-XXXXXX");
    CHECK_EQ(close(mkstemp(own.file)), 0);
    own.neighbour = start_idle_child(no_sandbox, &neighbour);
    const pid_t child = must_fork();
    if (child == 0) {
        if (!prepare_sockets() || !confine())
            _exit(NOT_PREPARED);
        _exit(action() ? WORKED : REFUSED);
    }
    const int result = exit_code(child);
    sl_fd_clear(&neighbour);
    CHECK_EQ(exit_code(own.neighbour), WORKED);
    (void)unlink(own.file);
    return result;
}

static void check_guard(bool (*action)(void), bool (*confine)(void))
{
    const int control = attempt(action, no_sandbox);

    CHECK_EQ(attempt(action, confine), REFUSED);
    if (control == REFUSED)
        check_skip("this system refuses it without the sandbox too");
    else
        CHECK_EQ(control, WORKED);
}

/* clang-format off */
#define FORBIDDEN(X) \
    X(open_a_file) X(look_for_a_file) X(delete_a_file) X(make_a_socket) X(reconnect) \
    X(connect_by_fast_open) X(send_a_descriptor) X(send_urgent_data) X(use_priority_inheritance) \
    X(run_a_program) X(start_a_process) X(signal_a_process) X(read_a_process) X(trace_a_process) \
    X(map_executable_memory) X(make_memory_executable) X(exceed_the_memory_limit) X(become_dumpable)
#define DEFINE_CASE(action) \
    static void sandbox__cannot_##action(void) { check_guard(action, sl_sandbox_enter); }
#define LIST_CASE(action) CASE(sandbox__cannot_##action),
/* clang-format on */
FORBIDDEN(DEFINE_CASE)

static void sandbox__allows_ordinary_work(void)
{
    CHECK_EQ(attempt(do_ordinary_work, sl_sandbox_enter), WORKED);
}

static bool wake_itself(void)
{
    const int fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);

    return eventfd_write(fd, 1) == 0 && eventfd_read(fd, &(eventfd_t){ 0 }) == 0;
}

static void sandbox__allows_the_eventfd_of_libcurl(void)
{
    CHECK_EQ(attempt(wake_itself, sl_sandbox_enter), WORKED);
}

static bool leave_root(void)
{
    return getuid() != 0 || (setuid(65534) == 0 && become_dumpable());
}

static bool leave_root_and_enter_sandbox(void)
{
    return leave_root() && sl_sandbox_enter();
}

/* In /proc, the files of a process that is not dumpable belong to root. */
static bool is_dumpable_after(bool (*confine)(void))
{
    struct sl_fd socket = { .fd = -1 };
    const pid_t child = start_idle_child(confine, &socket);
    struct stat st = { 0 };
    char path[32];

    (void)snprintf(path, sizeof path, "/proc/%d/mem", child);
    CHECK_EQ(stat(path, &st), 0);
    sl_fd_clear(&socket);
    CHECK_EQ(exit_code(child), WORKED);
    return st.st_uid != 0;
}

static void sandbox__is_not_dumpable(void)
{
    CHECK(is_dumpable_after(leave_root));
    CHECK(!is_dumpable_after(leave_root_and_enter_sandbox));
}

static const char *missing_feature = "";

static void landlock__alone_guards_files_and_processes_if_present(void)
{
    if (strcmp(missing_feature, "landlock") == 0)
        CHECK(sl_landlock_is_missing());
    if (sl_landlock_is_missing()) {
        CHECK_EQ(attempt(open_a_file, only_landlock), WORKED);
        return;
    }
    check_guard(open_a_file, only_landlock);
    check_guard(delete_a_file, only_landlock);
    check_guard(run_a_program, only_landlock);
    check_guard(read_a_process, only_landlock);
}

static void helper__continues_only_with_seccomp(void)
{
    const bool has_seccomp = strcmp(missing_feature, "seccomp") != 0;
    struct sl_hello hello = sl_hello_create(false);
    SL_AUTO_FD ours = { .fd = -1 };
    SL_AUTO_FD theirs = { .fd = -1 };
    struct sl_err err = { 0 };

    CHECK(sl_socket_pair(SOCK_STREAM, &ours, &theirs));
    CHECK(sl_socket_send_all(ours.fd, (struct sl_view){ (uint8_t *)&hello, sizeof hello }));
    const pid_t child = must_fork();
    if (child == 0)
        _exit(dup2(theirs.fd, SL_HELPER_SOCKET) >= 0 && sl_hello_start_sandboxed() ? WORKED
                                                                                   : REFUSED);
    sl_fd_clear(&theirs);
    CHECK(sl_socket_receive_all(ours.fd, (uint8_t *)&hello, sizeof hello));
    CHECK_EQ(hello.confined, has_seccomp);
    CHECK_EQ(sl_hello_check(&hello, "helper", &err), has_seccomp ? SL_OK : SL_E_RETRY);
    CHECK_EQ(exit_code(child), has_seccomp ? WORKED : REFUSED);
}

int main(int argc, char **argv)
{
    static const struct check_case cases[] = {
        CASE(helper__continues_only_with_seccomp), /* the only case that needs no filter */
        CASE(landlock__alone_guards_files_and_processes_if_present),
        CASE(sandbox__allows_ordinary_work),
        CASE(sandbox__allows_the_eventfd_of_libcurl),
        CASE(sandbox__is_not_dumpable),
        FORBIDDEN(LIST_CASE)
    };

    if (argc > 1)
        missing_feature = argv[1];
    const bool filtered = !SL_SANITIZED && strcmp(missing_feature, "seccomp") != 0;
    return check_run(cases, filtered ? sizeof cases / sizeof *cases : 1);
}
