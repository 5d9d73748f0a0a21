/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes requests and decodes responses of SFTP version 3 (draft-ietf-secsh-filexfer-02),
 * including the OpenSSH extensions that are used here. Does no I/O. Integers are big-endian.
 */
#pragma once

#include "base/bytes.h"

#define SFTP_VERSION       3u
/* bytes of one response, the same limit as OpenSSH's client */
#define SFTP_RESPONSE_MAX  (256u << 10)
#define SFTP_BLOCK         32768u /* bytes per READ or WRITE that every server accepts */
#define SFTP_REQUEST_MAX   (SFTP_BLOCK + 4096u)
#define SFTP_HANDLE_MAX    256u /* the protocol's own limit */
#define SFTP_MESSAGE_BYTES 128u /* bytes of a server's message, with NUL */

enum sftp_type {
    SFTP_INIT = 1,
    SFTP_RESPONSE_VERSION = 2,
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
    SFTP_RESPONSE_STATUS = 101,
    SFTP_RESPONSE_HANDLE = 102,
    SFTP_RESPONSE_DATA = 103,
    SFTP_RESPONSE_NAME = 104,
    SFTP_RESPONSE_ATTRS = 105,
    SFTP_EXTENDED = 200,
    SFTP_RESPONSE_EXTENDED = 201,
};

enum sftp_code {
    SFTP_OK = 0,
    SFTP_EOF = 1,
    SFTP_NO_SUCH_FILE = 2,
    SFTP_NOT_PERMITTED = 3,
    SFTP_FAILED = 4,
    SFTP_UNSUPPORTED = 8,
};

#define SFTP_FOR_READING 0x01u
#define SFTP_FOR_WRITING 0x02u
#define SFTP_CREATE      0x08u
#define SFTP_EXCLUSIVE   0x20u

struct sftp_request {
    size_t len;
    uint8_t at[SFTP_REQUEST_MAX];
};

/* Build a request by starting it, appending its fields, and ending it. The caller must stay within
 * SFTP_REQUEST_MAX, as our own paths and blocks do. */
void sftp_start_request(struct sftp_request *request, enum sftp_type type, uint32_t id);
void sftp_put_u32(struct sftp_request *request, uint32_t n);
void sftp_put_u64(struct sftp_request *request, uint64_t n);
/* with a length prefix */
void sftp_put_string(struct sftp_request *request, struct sl_view in);
void sftp_put_text(struct sftp_request *request, const char *text);
void sftp_fill_in_request_length(struct sftp_request *request);

struct sftp_response { /* views into the packet */
    enum sftp_type type;
    uint32_t id; /* for VERSION: the version number */
    struct sl_cur body;
};

struct sftp_attrs {
    bool has_size, has_mode, has_times;
    uint64_t bytes;
    uint32_t mode, mtime;
};

struct sftp_status {
    uint32_t code;
    char message[SFTP_MESSAGE_BYTES]; /* the server's message, escaped for display */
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
struct sl_view sftp_read_string(struct sl_cur *c);

/* Each parser returns false for malformed input, and then leaves *ret unchanged. */
bool sftp_parse_response(struct sl_view packet, struct sftp_response *ret);
bool sftp_parse_status(struct sl_cur body, struct sftp_status *ret);
bool sftp_parse_handle(struct sl_cur body, struct sftp_handle *ret);
bool sftp_parse_data(struct sl_cur body, struct sl_view *ret);
bool sftp_parse_attrs(struct sl_cur body, struct sftp_attrs *ret);
/* Parses the response to statvfs@openssh.com. */
bool sftp_parse_free_space(struct sl_cur body, uint64_t *free_bytes);
/* Parse a NAME response: first the count, then each name in turn. */
bool sftp_parse_name_count(struct sl_cur *body, uint32_t *count);
bool sftp_parse_dir_entry(struct sl_cur *body, struct sftp_name *ret);
/* Returns whether the VERSION response lists this extension. */
bool sftp_has_extension(struct sl_cur body, const char *extension);
