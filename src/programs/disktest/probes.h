/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the disk test needs from the system beyond struct sl_os. Linux and Windows each define
 * sl_disktest_probes_native() in a file of their own. `fd` is a descriptor of `os`.
 */
#pragma once

#include "base/os.h"

#define SL_DISK_PROBE_TEXT 48u

struct sl_disktest_probes {
    /* Reads from an open file, and asks the system to bypass its cache. Returns the count, or -1
     * with errno: ENOTSUP if the file cannot be opened that way, EINVAL if the system refuses the
     * alignment. */
    ssize_t (*read_unbuffered)(const struct sl_os *os, int fd, void *to, size_t count, off_t at);
    /* Gets the number of bytes that all programs have read from the device that holds a file.
     * Returns false if it is unknown. */
    bool (*bytes_read)(const struct sl_os *os, int fd, uint64_t *ret);
    /* The type of the file system, such as "exFAT"; "" if it is unknown. */
    void (*file_system)(const struct sl_os *os, int fd, char ret[SL_DISK_PROBE_TEXT]);
    /* The operating system and its version number. Never a text that the machine's owner chose. */
    void (*system_version)(const struct sl_os *os, char ret[SL_DISK_PROBE_TEXT]);
};

const struct sl_disktest_probes *sl_disktest_probes_native(void);
