/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads, writes and waits on pipes and the standard streams. Windows cannot say whether a write to
 * a pipe would block. A pipe to a child process is therefore written in the background, one piece
 * at a time, and is ready when the last piece has gone.
 */
#include "os_internal.h"

#include <stdlib.h>
#include <string.h>

#include "console.h"

#define PIPE_BYTES 65536u
#define POLL_MS    5u

struct nt_pipe_writer {
    HANDLE pipe;
    /* While this event is not set, only the background thread may use the members below. */
    HANDLE idle;
    DWORD len, error;
    uint8_t chunk[PIPE_BYTES];
};

static DWORD WINAPI write_pending_chunk(void *ctx)
{
    struct nt_pipe_writer *writer = ctx;
    DWORD done = 0;

    if (!WriteFile(writer->pipe, writer->chunk, writer->len, &done, NULL))
        writer->error = GetLastError();
    explicit_bzero(writer->chunk, writer->len); /* The data may be a passphrase. */
    (void)SetEvent(writer->idle);
    return 0;
}

static ssize_t write_in_background(struct nt_pipe_writer *writer, const void *from, DWORD len)
{
    (void)WaitForSingleObject(writer->idle, INFINITE);
    if (writer->error != 0)
        return sl_windows_fail_with_win32_error(writer->error);
    memcpy(writer->chunk, from, len);
    writer->len = len;
    (void)ResetEvent(writer->idle);
    if (!QueueUserWorkItem(write_pending_chunk, writer, WT_EXECUTELONGFUNCTION))
        (void)write_pending_chunk(writer);
    return len;
}

static DWORD WINAPI close_pipe_when_idle(void *ctx)
{
    struct nt_pipe_writer *writer = ctx;

    (void)WaitForSingleObject(writer->idle, INFINITE);
    nt_handle_clear(&writer->pipe);
    nt_handle_clear(&writer->idle);
    free(writer);
    return 0;
}

void nt_pipe_writer_close(struct nt_pipe_writer *writer)
{
    if (!QueueUserWorkItem(close_pipe_when_idle, writer, WT_EXECUTELONGFUNCTION))
        (void)close_pipe_when_idle(writer);
}

int nt_create_child_pipe(bool to_child, HANDLE *ret_child_end)
{
    HANDLE parent_end = NULL;

    if (nt_set_errno_if_win32_failed(CreatePipe(to_child ? ret_child_end : &parent_end,
                                                to_child ? &parent_end : ret_child_end, NULL,
                                                PIPE_BYTES)) != 0)
        return -1;
    if (!to_child)
        return nt_allocate_fd((struct nt_file){ .handle = parent_end });
    struct nt_pipe_writer *writer = calloc(1, sizeof *writer);
    if (writer == NULL || (writer->idle = CreateEventW(NULL, TRUE, TRUE, NULL)) == NULL) {
        free(writer);
        nt_handle_clear(&parent_end);
        return nt_fail_with_errno(ENOMEM);
    }
    writer->pipe = parent_end;
    return nt_allocate_fd((struct nt_file){ .handle = parent_end, .writer = writer });
}

ssize_t nt_stream_read(struct nt_file *file, void *to, size_t count)
{
    DWORD done = 0;

    if (sl_windows_is_console(file->handle))
        return sl_windows_console_read(file->handle, to, count);
    if (ReadFile(file->handle, to, (DWORD)min(count, PIPE_BYTES), &done, NULL))
        return done;
    const DWORD code = GetLastError();
    return code == ERROR_BROKEN_PIPE || code == ERROR_HANDLE_EOF
               ? 0
               : sl_windows_fail_with_win32_error(code);
}

ssize_t nt_stream_write(struct nt_file *file, const void *from, size_t count)
{
    const DWORD len = (DWORD)min(count, PIPE_BYTES);
    DWORD done = 0;

    if (len == 0) /* The reader would mistake an empty write for the end of the input. */
        return 0;
    if (file->writer != NULL)
        return write_in_background(file->writer, from, len);
    if (sl_windows_is_console(file->handle))
        return sl_windows_console_write(file->handle, from, count);
    return nt_set_errno_if_win32_failed(WriteFile(file->handle, from, len, &done, NULL)) != 0
               ? -1
               : (ssize_t)done;
}

/* A failure counts as ready: the read then reports it, or the end of the input. */
static int wait_for_input(HANDLE pipe, unsigned ms)
{
    const ULONGLONG start_ms = GetTickCount64();
    DWORD available = 0;

    while (PeekNamedPipe(pipe, NULL, 0, NULL, &available, NULL) && available == 0) {
        if (ms != SL_OS_NO_TIMEOUT && GetTickCount64() - start_ms >= ms)
            return 0;
        Sleep(POLL_MS);
    }
    return 1;
}

int nt_wait_ready(void *, int fd, bool to_write, unsigned ms)
{
    const struct nt_file *file = nt_file_from_fd(fd);

    if (file == NULL)
        return -1;
    if (file->writer != NULL)
        return WaitForSingleObject(file->writer->idle, ms) != WAIT_TIMEOUT;
    /* Standard output is written directly, so that every error is reported before the exit. */
    if (to_write || file->seekable)
        return 1;
    if (sl_windows_is_console(file->handle))
        return sl_windows_console_wait_input(file->handle, ms);
    return GetFileType(file->handle) == FILE_TYPE_PIPE ? wait_for_input(file->handle, ms) : 1;
}
