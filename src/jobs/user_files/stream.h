/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Input and output for the encrypt and decrypt commands. The input is a file, a pipe or standard
 * input. The output is a pipe, standard output, or a file that gets its name only when it is
 * complete.
 */
#pragma once

#include "base/limits.h"
#include "base/own.h"
#include "context/library_state.h"

/* Returns whether the path means standard input or output: NULL or "-". */
bool sl_stream_is_stdio_path(const char *path);
/* Opens the folder that contains `path`. Returns a descriptor, or -1 with errno set. */
int sl_stream_open_parent_dir(const struct sl_os *os, const char *path);

struct sl_stream_in {
    const struct sl_os *os;
    int fd;
    bool owns_fd;          /* must be closed at the end; false for standard input */
    bool may_block;        /* a pipe or terminal: a read may block for ever */
    struct sl_view memory; /* with `fd` -1: the rest of a file in memory */
    uint64_t bytes;        /* size of a regular file; otherwise 0 */
    dev_t dev;
    ino_t ino;
    struct sl_printable_name display_name; /* for messages */
};

/* Opens `path`, or standard input. Returns SL_E_USAGE for a folder. */
sl_rc sl_stream_in_open(const struct sl *sl, const char *path, struct sl_stream_in *ret,
                        struct sl_err *err);
/* Reads up to `capacity` bytes; *got is 0 only at the end. Returns SL_E_CANCELLED if interrupted
 * while waiting for a pipe. */
sl_rc sl_stream_in_read(const struct sl *sl, struct sl_stream_in *in, void *to, size_t capacity,
                        size_t *got, struct sl_err *err);
void sl_stream_in_clear(struct sl_stream_in *in);

struct sl_stream_out {
    const struct sl_os *os;
    int fd; /* -1: not opened yet */
    bool owns_fd;
    bool uses_part_file; /* data goes to `part_path`, which is renamed to `path` at the end */
    bool force;          /* `path` may be replaced */
    bool private;        /* a new file is for its owner only: mode 0600 */
    bool keep_part_file; /* keep the .part file if this is cleared before finishing */
    bool exists;         /* `path` existed when checked; `dev` and `ino` identify it */
    dev_t dev;
    ino_t ino;
    char path[SL_PATH_MAX + 1];
    char part_path[SL_PATH_MAX + 8];       /* path with ".part" */
    struct sl_printable_name display_name; /* for messages: path or "standard output" */
};

/* Checks the destination before any input is read, without creating anything. Pipes and devices are
 * written directly. Returns SL_E_USAGE for an existing file, unless `force` is set. */
sl_rc sl_stream_out_prepare(const struct sl *sl, const char *path, bool force,
                            struct sl_stream_out *ret, struct sl_err *err);
/* Returns SL_E_USAGE if the output file is also this input. Call it for each input. */
sl_rc sl_stream_out_check_not_input(const struct sl_stream_out *out, const struct sl_stream_in *in,
                                    struct sl_err *err);
/* Creates the .part file, or opens the device. An older .part file is replaced, unless another run
 * is writing it. A second call does nothing. */
sl_rc sl_stream_out_open(const struct sl *sl, struct sl_stream_out *out, struct sl_err *err);
sl_rc sl_stream_out_write(const struct sl *sl, struct sl_stream_out *out, struct sl_view in,
                          struct sl_err *err);
/* Makes the completed file durable and gives it its final name. */
sl_rc sl_stream_out_commit(struct sl_stream_out *out, struct sl_err *err);
/* Closes the output. An unfinished .part file is removed, unless `keep_part_file` is set. */
void sl_stream_out_clear(struct sl_stream_out *out);
