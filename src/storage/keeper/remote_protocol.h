/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The messages between the main process and a network process, after sandbox/hello.h. The main
 * process sends one call at a time. Any number of other replies precede its SL_REPLY_DONE. Calls
 * are trusted and replies are not.
 */
#pragma once

#include "format/keep_protocol.h"
#include "keeper/keeper.h"
#include "net/net.h"

/* Each comment says which members of struct sl_remote_reply hold the result. */
enum sl_remote_operation {
    SL_OP_OPEN = 1,
    SL_OP_CLOSE, /* ends the connection; SL_OP_OPEN may follow, for the same keeper */
    SL_OP_PUT,
    SL_OP_GET,        /* bytes follow */
    SL_OP_READ_BACK,  /* the whole object follows, unless `evidence.forbidden` */
    SL_OP_DIGEST,     /* `evidence` */
    SL_OP_HAS_OBJECT, /* `flag` */
    SL_OP_LIST,       /* SL_REPLY_NAMES; then `number` of names that are not ours */
    SL_OP_FREE_SPACE, /* `number` */
    SL_OP_PING,
    SL_OP_TEST_PERMISSIONS, /* `permissions` */
    /* `number` and `read_ns`: the times; `flag`: the object remains; `text`: why the write was
     * refused. The bytes follow if they were read. */
    SL_OP_MEASURE_SPEED,
    SL_OP_STATUS_NOTE, /* `text` */
    SL_OP_ENABLE_ENTRY_TOKEN,
    SL_OP_REMOVE_FOLDER,
    /* These need no open keeper. Their result follows; remote_requests.h describes them. */
    SL_OP_TIMESTAMP,
    SL_OP_FINGERPRINT,
    SL_OP_SFTP_HOME,
    SL_OP_KNOWN_KEY,
    SL_OP_COMPACT_KEY,
};

enum sl_remote_call_text {
    SL_TEXT_PROXY,
    SL_TEXT_URL,
    SL_TEXT_LABELS,
    SL_TEXT_CREDENTIALS, /* or the private key to compact */
    SL_TEXT_KEY_PASSPHRASE,
    SL_TEXT_COUNT,
};

/* This is sent as it is, followed by the texts and the body. Padding could carry stack bytes from
 * the process with the keys, so there must be none. */
#pragma GCC diagnostic push
#pragma GCC diagnostic error "-Wpadded"
struct sl_remote_call_header {
    uint8_t operation, object_kind;
    /* see struct sl_keeper_config and struct sl_keeper */
    bool create, may_use_entry_token, etag_is_md5;
    /* These are from struct sl_net_settings, which callers may change between two calls. */
    bool optional, no_keep_alive, low_memory;
    uint32_t tries, stall_ms, detects_sleep, sleep_repeats;
    uint64_t woke_ns, suspended_ns, up_bytes_s, down_bytes_s;

    uint8_t object_name[SL_NAME_BYTES], nonce[SL_KEEP_NONCE_BYTES];
    struct sl_id folder;
    uint32_t from, result_bytes; /* offset in the object; the most that may follow the reply */
    uint32_t text_bytes[SL_TEXT_COUNT], body_bytes;
};
#pragma GCC diagnostic pop

/* What a server reports about an object. remote_proof.c checks it. */
struct sl_remote_evidence {
    bool forbidden;  /* these credentials may not ask */
    bool has_digest; /* the MAC of keep://, or an ETag that has the form of an MD5 */
    /* keep:// read the object from its disk; S3 was not given the MD5 by the uploader */
    bool independent;
    uint8_t digest[SL_SHA256_BYTES];
};

enum sl_remote_reply_type {
    SL_REPLY_PROGRESS = 1, /* at most every SL_PROGRESS_MS, and at least every few seconds */
    SL_REPLY_BANDWIDTH,    /* answered with one byte, when the rate limit allows */
    SL_REPLY_NAMES,
    SL_REPLY_DONE,
};

#define SL_PROGRESS_MS     100u
#define SL_LIST_ITEM_BYTES (SL_NAME_BYTES + 8u) /* a name and a size */
#define SL_LIST_ITEMS_MAX  128u                 /* in one reply */
#define SL_REPLY_MAX       4096u                /* bytes, after its length of two bytes */
#define SL_REPLY_TEXT_MAX  (sizeof((struct sl_err *)NULL)->text - 1)

/* Whether data was transferred since the last reply. SL_ACTIVITY_RESET is for the retries after a
 * suspend (sl_net_back_off). */
enum sl_remote_activity { SL_ACTIVITY_NONE, SL_ACTIVITY_DATA, SL_ACTIVITY_RESET };

struct sl_remote_reply {
    enum sl_remote_reply_type type;
    /* SL_REPLY_PROGRESS and SL_REPLY_DONE */
    enum sl_remote_activity activity;
    uint32_t acked_bytes; /* bytes, since the last reply */
    uint16_t stalled_s;   /* 0, or the length of a stall to report to the user */
    /* SL_REPLY_BANDWIDTH */
    bool is_upload;
    uint32_t requested_bytes;
    /* SL_REPLY_NAMES */
    struct sl_view names;
    /* SL_REPLY_DONE */
    sl_rc rc;
    const char *reason; /* sl_err.kind */
    const char *kind;   /* the kind of the message in `text`, or "" */
    /* `has_responded` is about the server. For `flag`, see enum sl_remote_operation. */
    bool has_responded, flag;
    char key[SL_NET_KEY_TEXT]; /* of the server, or "" */
    uint64_t number, read_ns;
    struct sl_remote_evidence evidence;
    struct sl_keeper_permissions permissions;
    uint32_t payload_bytes;
    struct sl_view text; /* the error message, if there is one */
};

/* Encodes a reply with its length, and returns the bytes. A reason code or kind that a network
 * process may not send is dropped. */
struct sl_view sl_remote_reply_encode(const struct sl_remote_reply *r,
                                      uint8_t to[2 + SL_REPLY_MAX]);
/* Decodes a reply without its length. The views in *ret point into `in`. */
bool sl_remote_reply_decode(struct sl_view in, struct sl_remote_reply *ret);
void sl_remote_encode_list_item(const struct sl_object *name, uint64_t bytes,
                                uint8_t to[SL_LIST_ITEM_BYTES]);
