/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces cli/signals.c. Ctrl-C, closing the console and the event Local\safelight-stop-PID each
 * request a stop; a second request ends the program at once, after a last line. Windows runs these
 * handlers in threads of their own, so an ordinary lock guards the prepared lines.
 */
#include "cli/signals.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <windows.h>

#include "console.h"

#define EXIT_CANCELLED 130
#define LAST_LINE_MS   1000
#define CLOSING_MS     3500 /* Windows ends the program five seconds after its console is closed. */

static struct prepared_line {
    size_t len;
    char text[SL_CLI_SIGNAL_TEXT_BYTES];
} prepared_lines[SL_CLI_SIGNAL_TEXT_COUNT];
static SRWLOCK lines_lock = SRWLOCK_INIT;

/* These two pointers are set before the handlers are installed, so they need no lock. */
static struct sl *running_context;
static const struct sl_os *output_os;
static atomic_bool stopping;
static HANDLE watcher_thread, exit_event;

void sl_cli_signals_set_text(enum sl_cli_signals_text which, struct sl_view text)
{
    AcquireSRWLockExclusive(&lines_lock);
    prepared_lines[which].len =
        text.len < SL_CLI_SIGNAL_TEXT_BYTES ? text.len : SL_CLI_SIGNAL_TEXT_BYTES;
    memcpy(prepared_lines[which].text, text.at, prepared_lines[which].len);
    ReleaseSRWLockExclusive(&lines_lock);
}

bool sl_cli_signals_stop_requested(void)
{
    return atomic_load(&stopping);
}

static DWORD WINAPI write_prepared_line_to_stderr(void *prepared)
{
    AcquireSRWLockShared(&lines_lock);
    const struct prepared_line line = *(struct prepared_line *)prepared;
    ReleaseSRWLockShared(&lines_lock);
    (void)sl_os_write_all(output_os, 2, line.text, line.len);
    return 0;
}

/* Another thread writes the line, because a full pipe or a paused console must not prevent the
 * stop. */
static void print_line_with_timeout(enum sl_cli_signals_text which)
{
    HANDLE writer =
        CreateThread(NULL, 0, write_prepared_line_to_stderr, &prepared_lines[which], 0, NULL);

    if (writer == NULL)
        return;
    (void)WaitForSingleObject(writer, LAST_LINE_MS);
    (void)CloseHandle(writer);
}

static void handle_stop_request(void)
{
    if (!atomic_exchange(&stopping, true)) {
        /* Print before cancelling, so that this message cannot appear after the verdict. */
        print_line_with_timeout(SL_CLI_SIGNAL_TEXT_STOPPING);
        sl_stop(running_context);
        sl_windows_console_cancel_read();
        return;
    }
    print_line_with_timeout(SL_CLI_SIGNAL_TEXT_LAST);
    sl_windows_console_restore();
    (void)TerminateProcess(GetCurrentProcess(), EXIT_CANCELLED);
}

static BOOL WINAPI stop_on_console_event(DWORD event)
{
    handle_stop_request();
    if (event != CTRL_C_EVENT && event != CTRL_BREAK_EVENT) {
        /* Windows ends the program when this handler returns, so wait while the command cleans
         * up. */
        Sleep(CLOSING_MS);
        handle_stop_request();
    }
    return TRUE;
}

static DWORD WINAPI watch_stop_event(void *event)
{
    while (WaitForMultipleObjects(2, (HANDLE[]){ event, exit_event }, FALSE, INFINITE) ==
           WAIT_OBJECT_0) {
        (void)ResetEvent(event);
        handle_stop_request();
    }
    return 0;
}

/* At exit, a running thread would be killed at any point, and Wine may then print a message after
 * the verdict. */
static void stop_watcher_thread(void)
{
    (void)SetEvent(exit_event);
    (void)WaitForSingleObject(watcher_thread, INFINITE);
}

void sl_cli_signals_install(struct sl *sl, const struct sl_os *os)
{
    char name[64];

    running_context = sl;
    output_os = os;
    (void)SetConsoleCtrlHandler(stop_on_console_event, TRUE);
    (void)snprintf(name, sizeof name, "Local\\safelight-stop-%lu", GetCurrentProcessId());
    HANDLE event = CreateEventA(NULL, TRUE, FALSE, name);
    exit_event = CreateEventA(NULL, TRUE, FALSE, NULL);
    watcher_thread = CreateThread(NULL, 0, watch_stop_event, event, 0, NULL);
    (void)atexit(stop_watcher_thread);
}
