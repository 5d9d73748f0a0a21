/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes requests and decodes responses of SFTP version 3 (draft-ietf-secsh-filexfer-02),
 * including the OpenSSH extensions that are used here. Does no I/O. Integers are big-endian.
 */
#pragma once

#include "base/bytes.h"

#define SFTP_VERSION     3u
/* bytes of one response, the same limit as OpenSSH's client */
#define SFTP_ANSWER_MAX  (256u << 10)
#define SFTP_BLOCK       32768u /* bytes per READ or WRITE that every server accepts */
#define SFTP_REQUEST_MAX (SFTP_BLOCK + 4096u)
#define SFTP_HANDLE_MAX  256u /* the protocol's own limit */
#define SFTP_WORDS       128u /* bytes of a server's message, with NUL */

enum sftp_type {
    SFTP_INIT = 1,
    SFTP_IS_VERSION = 2,
    SFTP_OPEN = 3,
    SFTP_CLOSE = 4,
    SFTP_READ = 5,
    SFTP_WRITE = 6,
    SFTP_LSTAT = 7,
    SFTP_FSTAT = 8,
    SFTP_OPENDIR = 11,
    SFTP_READDIR = 12,
    SFTP_REMOVE = 13,
    SFTP_MKDIR = 14,
    SFTP_RMDIR = 15,
    SFTP_REALPATH = 16,
    SFTP_STAT = 17,
    SFTP_RENAME = 18,
    SFTP_IS_STATUS = 101,
    SFTP_IS_HANDLE = 102,
    SFTP_IS_DATA = 103,
    SFTP_IS_NAME = 104,
    SFTP_IS_ATTRS = 105,
    SFTP_EXTENDED = 200,
    SFTP_IS_EXTENDED = 201,
};

enum sftp_code {
    SFTP_DONE = 0,
    SFTP_AT_END = 1,
    SFTP_NO_SUCH_FILE = 2,
    SFTP_NOT_PERMITTED = 3,
    SFTP_FAILED = 4,
    SFTP_UNSUPPORTED = 8,
};

#define SFTP_FOR_READING 0x01u
#define SFTP_FOR_WRITING 0x02u
#define SFTP_CREATE      0x08u
#define SFTP_NEW_ONLY    0x20u

struct sftp_request {
    size_t len;
    uint8_t at[SFTP_REQUEST_MAX];
};

/* Build a request by starting it, appending its fields, and ending it. The caller must stay within
 * SFTP_REQUEST_MAX, as our own paths and blocks do. */
void sftp_start(struct sftp_request *q, enum sftp_type type, uint32_t id);
void sftp_put_u32(struct sftp_request *q, uint32_t n);
void sftp_put_u64(struct sftp_request *q, uint64_t n);
void sftp_put_bytes(struct sftp_request *q, struct sl_view in); /* with a length prefix */
void sftp_put_text(struct sftp_request *q, const char *text);
void sftp_end(struct sftp_request *q);

struct sftp_answer { /* views into the packet */
    enum sftp_type type;
    uint32_t id; /* for VERSION: the version number */
    struct sl_cur body;
};

struct sftp_attrs {
    bool has_bytes, has_mode, has_times;
    uint64_t bytes;
    uint32_t mode, mtime;
};

struct sftp_status {
    uint32_t code;
    char words[SFTP_WORDS]; /* the server's message, escaped for display */
};

struct sftp_name {
    struct sl_view name;
    struct sftp_attrs attrs;
};

struct sftp_handle {
    size_t len;
    uint8_t at[SFTP_HANDLE_MAX];
};

/* Reads a length-prefixed string. If it is malformed, returns an empty view and marks the cursor as
 * failed. */
struct sl_view sftp_bytes(struct sl_cur *c);

/* Each parser returns false for malformed input, and then leaves *ret unchanged. */
bool sftp_answer_read(struct sl_view packet, struct sftp_answer *ret);
bool sftp_status_read(struct sl_cur body, struct sftp_status *ret);
bool sftp_handle_read(struct sl_cur body, struct sftp_handle *ret);
bool sftp_data_read(struct sl_cur body, struct sl_view *ret);
bool sftp_attrs_read(struct sl_cur body, struct sftp_attrs *ret);
bool sftp_space_read(struct sl_cur body, uint64_t *free_bytes); /* of statvfs@openssh.com */
/* Parse a NAME response: first the count, then each name in turn. */
bool sftp_names_read(struct sl_cur *body, uint32_t *count);
bool sftp_name_read(struct sl_cur *body, struct sftp_name *ret);
/* Returns whether the VERSION response lists this extension. */
bool sftp_offers(struct sl_cur body, const char *extension);
