/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Messages to and from safelight-xml. Each request has one reply, which is untrusted. On the
 * socket, a reply follows its length (u32). Numbers are little-endian, and a string is a u32 and
 * that many bytes.
 */
#pragma once

#include "xml/parser.h"

#define SL_XML_PROGRAM   "safelight-xml"
#define SL_XML_REPLY_MAX (16u << 20)

/* This message precedes the struct sl_hello, and like that struct it has the same layout in every
 * version. It is all that the program learns of a document before it enters the sandbox. */
struct sl_xml_preload {
    char encoding[48]; /* only letters, digits, '.', '_' and '-' */
};

enum sl_xml_operation { SL_XML_DETECT = 1, SL_XML_PUT, SL_XML_FINISH };

/* The struct is sent as raw bytes, so it must have no padding. */
struct sl_xml_request {
    uint64_t bytes_max;
    uint32_t length; /* bytes of XML that follow */
    uint8_t operation;
    bool starts_document; /* begins a document, and abandons the previous one */
    bool needs_decoding, is_project;
};

/* The reply to SL_XML_DETECT is one byte, 0 or 1. Other replies are any number of starts and ends,
 * and then one result. Each of them begins with one of these bytes. */
enum sl_xml_event {
    /* name; namespace, for the root only; number of attributes (u8); their names and values */
    SL_XML_START = 1,
    SL_XML_END, /* text */
    SL_XML_RESULT_OK,
    SL_XML_RESULT_INVALID, /* message */
    SL_XML_RESULT_NO_MEMORY,
};

/* ---- the side with the keys (replies.c) ---- */

/* Validates each event, and passes it to the callbacks. `last` says that the reply answers
 * SL_XML_FINISH. */
sl_rc sl_xml_dispatch_reply_to_callbacks(struct sl_xml_document *d, struct sl_view reply, bool last,
                                         struct sl_err *err);
/* Reports that the program ended, hung or broke the protocol. */
sl_rc sl_xml_fail_helper(struct sl_err *err);

/* ---- the side with libxml2 (server.c) ---- */

struct sl_xml_server { /* starts as zeros */
    struct sl_xml_reader *reader;
    struct sl_buf reply;
    size_t complete_bytes; /* bytes of `reply` that are whole events */
};
void sl_xml_server_clear(struct sl_xml_server *s);
/* Returns the reply, which is valid until the next call. */
struct sl_view sl_xml_server_answer(struct sl_xml_server *s, const struct sl_xml_request *request,
                                    struct sl_view xml);
