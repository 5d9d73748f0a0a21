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

#define WORDS (SL_CLI_READY_BYTES / sizeof(uint64_t))

static_assert(ATOMIC_LLONG_LOCK_FREE == 2 && ATOMIC_POINTER_LOCK_FREE == 2,
              "signal handlers use these");

struct text {
    atomic_size_t len;
    _Atomic uint64_t words[WORDS];
};

static struct {
    struct text text[2];
    atomic_uint current;
} ready[SL_CLI_READY_COUNT];

static struct sl *_Atomic running; /* set before the handlers are */
static const struct sl_os *_Atomic machine;
static atomic_bool stopping;

void sl_cli_ready(enum sl_cli_ready what, struct sl_view text)
{
    unsigned next = 1 - atomic_load(&ready[what].current);
    struct text *t = &ready[what].text[next];
    size_t len = text.len < SL_CLI_READY_BYTES ? text.len : SL_CLI_READY_BYTES;

    for (size_t at = 0; at < len; at += sizeof(uint64_t)) {
        uint64_t word = 0;
        memcpy(&word, text.at + at, len - at < sizeof word ? len - at : sizeof word);
        atomic_store_explicit(&t->words[at / sizeof word], word, memory_order_relaxed);
    }
    atomic_store_explicit(&t->len, len, memory_order_relaxed);
    atomic_store(&ready[what].current, next);
}

static void write_ready(enum sl_cli_ready what)
{
    struct text *t = &ready[what].text[atomic_load(&ready[what].current)];
    size_t len = atomic_load_explicit(&t->len, memory_order_relaxed);
    uint64_t words[WORDS];
    const struct sl_os *os = atomic_load(&machine);

    for (size_t i = 0; i < WORDS; i++)
        words[i] = atomic_load_explicit(&t->words[i], memory_order_relaxed);
    if (len > 0)
        (void)sl_os_write_all(os, 2, words, len);
}

bool sl_cli_is_stopping(void)
{
    return atomic_load(&stopping);
}

/* `unless_ignored`: what whoever started us has had ignored stays so (nohup, a shell without jobs).
 */
static void catch_one(int number, void (*handler)(int), int flags, bool unless_ignored)
{
    struct sigaction old, act = { .sa_handler = handler, .sa_flags = flags };

    (void)sigemptyset(&act.sa_mask);
    if (!unless_ignored || sigaction(number, NULL, &old) != 0 || old.sa_handler != SIG_IGN)
        (void)sigaction(number, &act, NULL);
}

/* A reader who takes nothing is not waited for. The signal has its usual end by now. */
static void on_second_stop(int number)
{
    const struct sl_os *os = atomic_load(&machine);

    if (os->ready(os->self, 2, true, 0) == 1)
        write_ready(SL_CLI_READY_LAST);
    (void)raise(number);
}

static void on_stop(int number)
{
    int was = errno;

    catch_one(number, on_second_stop, (int)SA_RESETHAND, false);
    sl_stop(atomic_load(&running));
    if (!atomic_exchange(&stopping, true))
        write_ready(SL_CLI_READY_STOPPING);
    errno = was;
}

static void on_question(int number)
{
    int was = errno;

    (void)number;
    write_ready(SL_CLI_READY_WHERE);
    errno = was;
}

static void on_pause(int number)
{
    int was = errno;

    (void)number;
    write_ready(SL_CLI_READY_PAUSE);
    (void)raise(SIGSTOP);
    errno = was;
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

void sl_cli_signals(struct sl *sl, const struct sl_os *os)
{
    const char *nothing = _("safelight: there is no progress to report yet\n");

    atomic_store(&running, sl);
    atomic_store(&machine, os);
    sl_cli_ready(SL_CLI_READY_WHERE, sl_view_of(nothing));
    catch_one(SIGINT, on_stop, (int)SA_RESETHAND, false);
    catch_one(SIGTERM, on_stop, (int)SA_RESETHAND, false);
    catch_one(SIGHUP, on_stop, (int)SA_RESETHAND, true);
    catch_one(SIGUSR1, on_question, SA_RESTART, false);
    catch_one(SIGTSTP, on_pause, SA_RESTART, true);
    sl_cli_signals_block(false);
}
