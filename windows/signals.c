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
#define CLOSING_MS     3500 /* Windows ends the program five seconds after its console is closed */

static struct line {
    size_t len;
    char text[SL_CLI_READY_BYTES];
} lines[SL_CLI_READY_COUNT];
static SRWLOCK lines_lock = SRWLOCK_INIT;

static struct sl *running; /* both are set before the handlers are */
static const struct sl_os *machine;
static atomic_bool stopping;
static HANDLE watcher, exiting;

void sl_cli_ready(enum sl_cli_ready what, struct sl_view text)
{
    AcquireSRWLockExclusive(&lines_lock);
    lines[what].len = text.len < SL_CLI_READY_BYTES ? text.len : SL_CLI_READY_BYTES;
    memcpy(lines[what].text, text.at, lines[what].len);
    ReleaseSRWLockExclusive(&lines_lock);
}

bool sl_cli_is_stopping(void)
{
    return atomic_load(&stopping);
}

static DWORD WINAPI write_line(void *prepared)
{
    AcquireSRWLockShared(&lines_lock);
    const struct line line = *(struct line *)prepared;
    ReleaseSRWLockShared(&lines_lock);
    (void)sl_os_write_all(machine, 2, line.text, line.len);
    return 0;
}

/* A full pipe or a paused console must not prevent the stop. */
static void print(enum sl_cli_ready what)
{
    HANDLE writer = CreateThread(NULL, 0, write_line, &lines[what], 0, NULL);

    if (writer == NULL)
        return;
    (void)WaitForSingleObject(writer, LAST_LINE_MS);
    (void)CloseHandle(writer);
}

static void request_stop(void)
{
    if (!atomic_exchange(&stopping, true)) {
        print(SL_CLI_READY_STOPPING); /* first, so that it cannot follow the verdict */
        sl_stop(running);
        sl_windows_console_interrupt();
        return;
    }
    print(SL_CLI_READY_LAST);
    sl_windows_console_restore();
    (void)TerminateProcess(GetCurrentProcess(), EXIT_CANCELLED);
}

static BOOL WINAPI on_console_event(DWORD event)
{
    request_stop();
    if (event != CTRL_C_EVENT && event != CTRL_BREAK_EVENT) {
        Sleep(CLOSING_MS); /* returning would end the program before it has cleaned up */
        request_stop();
    }
    return TRUE;
}

static DWORD WINAPI watch_stop_event(void *event)
{
    while (WaitForMultipleObjects(2, (HANDLE[]){ event, exiting }, FALSE, INFINITE) ==
           WAIT_OBJECT_0) {
        (void)ResetEvent(event);
        request_stop();
    }
    return 0;
}

/* Otherwise the thread would be killed at any point, and Wine may print that after the verdict. */
static void end_watcher(void)
{
    (void)SetEvent(exiting);
    (void)WaitForSingleObject(watcher, INFINITE);
}

void sl_cli_signals(struct sl *sl, const struct sl_os *os)
{
    char name[64];

    running = sl;
    machine = os;
    (void)SetConsoleCtrlHandler(on_console_event, TRUE);
    (void)snprintf(name, sizeof name, "Local\\safelight-stop-%lu", GetCurrentProcessId());
    HANDLE event = CreateEventA(NULL, TRUE, FALSE, name);
    exiting = CreateEventA(NULL, TRUE, FALSE, NULL);
    watcher = CreateThread(NULL, 0, watch_stop_event, event, 0, NULL);
    (void)atexit(end_watcher);
}
