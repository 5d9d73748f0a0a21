/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes to the console, and reads answers and passphrases from it.
 */
#include "console.h"

#include <errno.h>
#include <stdatomic.h>
#include <string.h>
#include <windows.h>

#define LINE_UNITS  4096
#define WRITE_BYTES 4096u
#define CTRL_D      0x04
#define CTRL_Z      0x1a

static struct {
    HANDLE handle;
    DWORD mode;
} original[3];

/* The unread rest of the last typed line. It needs no lock, because only one thread reads the
 * console. */
static struct {
    char text[3 * LINE_UNITS];
    size_t at, len;
} pending_line;

static atomic_bool is_reading, interrupted;

static int fail_with_errno(int error)
{
    errno = error;
    return -1;
}

bool sl_windows_is_console(void *handle)
{
    DWORD mode = 0;

    return GetConsoleMode(handle, &mode);
}

bool sl_windows_console_enable_ansi(void)
{
    static const DWORD streams[] = { STD_INPUT_HANDLE, STD_OUTPUT_HANDLE, STD_ERROR_HANDLE };
    const DWORD ansi_flags = ENABLE_PROCESSED_OUTPUT | ENABLE_VIRTUAL_TERMINAL_PROCESSING;
    bool colours = false;

    for (int i = 0; i < 3; i++)
        if (GetConsoleMode(GetStdHandle(streams[i]), &original[i].mode))
            original[i].handle = GetStdHandle(streams[i]);
    for (int i = 1; i < 3; i++)
        if (original[i].handle != NULL)
            colours = SetConsoleMode(original[i].handle, original[i].mode | ansi_flags);
    return colours;
}

void sl_windows_console_restore(void)
{
    for (int i = 0; i < 3; i++)
        if (original[i].handle != NULL)
            (void)SetConsoleMode(original[i].handle, original[i].mode);
}

bool sl_windows_console_size(unsigned short *columns, unsigned short *rows)
{
    CONSOLE_SCREEN_BUFFER_INFO screen;

    if (!GetConsoleScreenBufferInfo(GetStdHandle(STD_ERROR_HANDLE), &screen))
        return false;
    *columns = (unsigned short)(screen.srWindow.Right - screen.srWindow.Left + 1);
    *rows = (unsigned short)(screen.srWindow.Bottom - screen.srWindow.Top + 1);
    return true;
}

ssize_t sl_windows_console_write(void *console, const void *from, size_t count)
{
    const char *text = from;
    wchar_t wide[WRITE_BYTES];
    size_t len = count < WRITE_BYTES ? count : WRITE_BYTES;
    DWORD done = 0, written = 0;

    for (int i = 0; i < 3 && len < count && (text[len] & 0xc0) == 0x80; i++)
        len--; /* A partial write must not end in the middle of a UTF-8 character. */
    const DWORD units = (DWORD)MultiByteToWideChar(CP_UTF8, 0, text, (int)len, wide, WRITE_BYTES);
    while (done < units && WriteConsoleW(console, wide + done, units - done, &written, NULL) &&
           written > 0)
        done += written;
    SecureZeroMemory(wide, units * sizeof *wide); /* The text may be a recovery phrase. */
    return done == units ? (ssize_t)len : fail_with_errno(EIO);
}

/* Reads one line, without its end. A line that is too long is consumed, so that the shell does not
 * get the rest of a passphrase. */
static ssize_t read_console_line(HANDLE console, char *to, size_t capacity)
{
    wchar_t wide[LINE_UNITS];
    DWORD units = 0;
    int error = 0, len = 0;

    is_reading = true;
    do {
        if (interrupted || !ReadConsoleW(console, wide, LINE_UNITS, &units, NULL) || units == 0 ||
            interrupted) {
            error = EINTR;
            break;
        }
        if (wide[units - 1] != L'\n')
            error = EMSGSIZE;
    } while (wide[units - 1] != L'\n');
    is_reading = false;
    while (error == 0 && units > 0 && (wide[units - 1] == L'\n' || wide[units - 1] == L'\r'))
        units--;
    if (error == 0 && units > 0) {
        len = WideCharToMultiByte(CP_UTF8, 0, wide, (int)units, to, (int)capacity, NULL, NULL);
        error = len == 0 || capacity == 0 ? EMSGSIZE : 0;
    }
    SecureZeroMemory(wide, sizeof wide);
    return error == 0 ? len : fail_with_errno(error);
}

ssize_t sl_windows_console_read(void *console, void *to, size_t count)
{
    if (pending_line.at == pending_line.len) {
        const ssize_t len =
            read_console_line(console, pending_line.text, sizeof pending_line.text - 1);
        if (len < 0)
            return -1;
        if (len > 0 && (pending_line.text[0] == CTRL_D || pending_line.text[0] == CTRL_Z))
            return 0;
        pending_line.text[len] = '\n';
        pending_line.at = 0;
        pending_line.len = (size_t)len + 1;
    }
    if (count > pending_line.len - pending_line.at)
        count = pending_line.len - pending_line.at;
    memcpy(to, pending_line.text + pending_line.at, count);
    SecureZeroMemory(pending_line.text + pending_line.at, count);
    pending_line.at += count;
    return (ssize_t)count;
}

int sl_windows_console_wait_input(void *console, unsigned ms)
{
    INPUT_RECORD event;
    DWORD count = 0;

    if (pending_line.at < pending_line.len)
        return 1;
    if (WaitForSingleObject(console, ms) == WAIT_TIMEOUT)
        return 0;
    /* Mouse, focus and key release events also end the wait. They are discarded, because they are
     * not input. */
    while (PeekConsoleInputW(console, &event, 1, &count)) {
        if (count == 0)
            return 0;
        if (event.EventType == KEY_EVENT && event.Event.KeyEvent.bKeyDown &&
            event.Event.KeyEvent.uChar.UnicodeChar != 0)
            return 1;
        (void)ReadConsoleInputW(console, &event, 1, &count);
    }
    return fail_with_errno(EIO);
}

static HANDLE open_console(const wchar_t *name)
{
    return CreateFileW(name, GENERIC_READ | GENERIC_WRITE, FILE_SHARE_READ | FILE_SHARE_WRITE, NULL,
                       OPEN_EXISTING, 0, NULL);
}

/* A read waits for the end of a line, so this presses Enter. The line is discarded. */
void sl_windows_console_cancel_read(void)
{
    const KEY_EVENT_RECORD enter = { .bKeyDown = TRUE,
                                     .wRepeatCount = 1,
                                     .wVirtualKeyCode = VK_RETURN,
                                     .uChar.UnicodeChar = L'\r' };
    DWORD count = 0;

    interrupted = true;
    if (!is_reading)
        return;
    HANDLE in = open_console(L"CONIN$");
    (void)WriteConsoleInputW(in, &(INPUT_RECORD){ KEY_EVENT, { .KeyEvent = enter } }, 1, &count);
    (void)CloseHandle(in);
}

ssize_t sl_windows_console_prompt_secret(void *, const char *prompt, void *to, size_t capacity)
{
    HANDLE in = open_console(L"CONIN$"), out = open_console(L"CONOUT$");
    DWORD mode = 0;
    ssize_t len = -1;
    int error = ENXIO;
    /* A program that another program started may have a hidden console. Prompt only if a standard
     * stream is connected to the console. */
    const bool is_visible =
        original[0].handle != NULL || original[1].handle != NULL || original[2].handle != NULL;

    if (is_visible && GetConsoleMode(in, &mode) &&
        SetConsoleMode(in, (mode | ENABLE_LINE_INPUT | ENABLE_PROCESSED_INPUT) &
                               ~(DWORD)ENABLE_ECHO_INPUT)) {
        (void)FlushConsoleInputBuffer(in);
        (void)sl_windows_console_write(out, prompt, strlen(prompt));
        len = read_console_line(in, to, capacity);
        error = errno;
        (void)SetConsoleMode(in, mode);
        (void)sl_windows_console_write(out, "\n", 1);
    }
    (void)CloseHandle(in);
    (void)CloseHandle(out);
    return len >= 0 ? len : fail_with_errno(error);
}
