/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Signal handlers, and the prepared lines that they print. Each line is double-buffered: handlers
 * read one copy while the other is written. All access is atomic, because a handler can interrupt
 * anything.
 */
#include "cli/signals.h"

#include <assert.h>
#include <errno.h>
#include <signal.h>
#include <stdatomic.h>
#include <string.h>

#define CHUNK_COUNT (SL_CLI_SIGNAL_TEXT_BYTES / sizeof(uint64_t))

static_assert(ATOMIC_LLONG_LOCK_FREE == 2 && ATOMIC_POINTER_LOCK_FREE == 2,
              "signal handlers use these");

struct atomic_text {
    atomic_size_t len;
    _Atomic uint64_t chunks[CHUNK_COUNT];
};

static struct {
    struct atomic_text text[2];
    atomic_uint current;
} prepared_texts[SL_CLI_SIGNAL_TEXT_COUNT];

/* The library's handle is set before the signal handlers are installed. */
static struct sl *_Atomic library;
static const struct sl_os *_Atomic handler_os;
static atomic_bool stop_requested;

void sl_cli_signals_set_text(enum sl_cli_signals_text kind, struct sl_view text)
{
    unsigned next = 1 - atomic_load(&prepared_texts[kind].current);
    struct atomic_text *t = &prepared_texts[kind].text[next];
    size_t len = text.len < SL_CLI_SIGNAL_TEXT_BYTES ? text.len : SL_CLI_SIGNAL_TEXT_BYTES;

    for (size_t at = 0; at < len; at += sizeof(uint64_t)) {
        uint64_t chunk = 0;
        memcpy(&chunk, text.at + at, len - at < sizeof chunk ? len - at : sizeof chunk);
        atomic_store_explicit(&t->chunks[at / sizeof chunk], chunk, memory_order_relaxed);
    }
    atomic_store_explicit(&t->len, len, memory_order_relaxed);
    atomic_store(&prepared_texts[kind].current, next);
}

static void write_signal_text_to_stderr(enum sl_cli_signals_text kind)
{
    struct atomic_text *t = &prepared_texts[kind].text[atomic_load(&prepared_texts[kind].current)];
    size_t len = atomic_load_explicit(&t->len, memory_order_relaxed);
    uint64_t chunks[CHUNK_COUNT];
    const struct sl_os *os = atomic_load(&handler_os);

    for (size_t i = 0; i < CHUNK_COUNT; i++)
        chunks[i] = atomic_load_explicit(&t->chunks[i], memory_order_relaxed);
    if (len > 0)
        (void)sl_os_write_all(os, 2, chunks, len);
}

bool sl_cli_signals_stop_requested(void)
{
    return atomic_load(&stop_requested);
}

/* With `unless_ignored`, a signal stays ignored if the parent process ignored it, as nohup and a
 * shell without job control do. */
static void install_handler(int signal_number, void (*handler)(int), int flags, bool unless_ignored)
{
    struct sigaction old, act = { .sa_handler = handler, .sa_flags = flags };

    (void)sigemptyset(&act.sa_mask);
    if (!unless_ignored || sigaction(signal_number, NULL, &old) != 0 || old.sa_handler != SIG_IGN)
        (void)sigaction(signal_number, &act, NULL);
}

/* Prints the last line only if standard error would not block. SA_RESETHAND has restored the
 * default action, so raising the signal again ends the program. */
static void quit_on_second_stop_signal(int signal_number)
{
    const struct sl_os *os = atomic_load(&handler_os);

    if (os->wait_ready(os->self, 2, true, 0) == 1)
        write_signal_text_to_stderr(SL_CLI_SIGNAL_TEXT_LAST);
    (void)raise(signal_number);
}

static void request_stop_on_signal(int signal_number)
{
    int saved_errno = errno;

    install_handler(signal_number, quit_on_second_stop_signal, (int)SA_RESETHAND, false);
    sl_stop(atomic_load(&library));
    if (!atomic_exchange(&stop_requested, true))
        write_signal_text_to_stderr(SL_CLI_SIGNAL_TEXT_STOPPING);
    errno = saved_errno;
}

static void print_progress_on_signal(int signal_number)
{
    int saved_errno = errno;

    (void)signal_number;
    write_signal_text_to_stderr(SL_CLI_SIGNAL_TEXT_PROGRESS);
    errno = saved_errno;
}

static void suspend_process(int signal_number)
{
    int saved_errno = errno;

    (void)signal_number;
    write_signal_text_to_stderr(SL_CLI_SIGNAL_TEXT_PAUSE);
    (void)raise(SIGSTOP);
    errno = saved_errno;
}

void sl_cli_signals_block(bool block)
{
    static const int handled[] = { SIGINT, SIGTERM, SIGHUP, SIGUSR1, SIGTSTP };
    sigset_t set;

    (void)sigemptyset(&set);
    for (size_t i = 0; i < sizeof handled / sizeof *handled; i++)
        (void)sigaddset(&set, handled[i]);
    (void)sigprocmask(block ? SIG_BLOCK : SIG_UNBLOCK, &set, NULL);
}

void sl_cli_signals_install(struct sl *sl, const struct sl_os *os)
{
    const char *no_progress = _("safelight: there is no progress to report yet\n");

    atomic_store(&library, sl);
    atomic_store(&handler_os, os);
    sl_cli_signals_set_text(SL_CLI_SIGNAL_TEXT_PROGRESS, sl_view_of(no_progress));
    install_handler(SIGINT, request_stop_on_signal, (int)SA_RESETHAND, false);
    install_handler(SIGTERM, request_stop_on_signal, (int)SA_RESETHAND, false);
    install_handler(SIGHUP, request_stop_on_signal, (int)SA_RESETHAND, true);
    install_handler(SIGUSR1, print_progress_on_signal, SA_RESTART, false);
    install_handler(SIGTSTP, suspend_process, SA_RESTART, true);
    sl_cli_signals_block(false);
}
