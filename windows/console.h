/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The Windows console. It works in UTF-16, whatever its code page; these functions take and give
 * UTF-8, and fail with -1 and errno. A `console` is a HANDLE.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

/* Turns on colours and cursor movement, and returns whether the console understands them. */
bool sl_windows_console_enable_ansi(void);
/* Restores the console's original modes. */
void sl_windows_console_restore(void);

bool sl_windows_is_console(void *handle);
bool sl_windows_console_size(unsigned short *columns, unsigned short *rows);

ssize_t sl_windows_console_write(void *console, const void *from, size_t count);
/* Reads typed lines, each ended by "\n". Ctrl-D or Ctrl-Z ends the input; Ctrl-C gives EINTR. */
ssize_t sl_windows_console_read(void *console, void *to, size_t count);
/* Returns 1 once the user has begun to type, or 0 after `ms`. */
int sl_windows_console_wait_input(void *console, unsigned ms);

/* Makes the current read, and every later one, fail with EINTR. Any thread may call it. */
void sl_windows_console_cancel_read(void);

/* Implements `prompt_secret` of struct sl_os. */
ssize_t sl_windows_console_prompt_secret(void *self, const char *prompt, void *to, size_t capacity);
