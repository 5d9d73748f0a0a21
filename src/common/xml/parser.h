/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses XML from camera cards and editing projects in a process that has no keys. libxml2 runs in
 * the sandboxed program safelight-xml; the callbacks run in the calling process, which first
 * validates each element. transport.h says which builds have no such program.
 */
#pragma once

#include "xml/xml.h"

/* Parses one document at a time. Use a separate parser for each card or editing project, so that a
 * hostile file cannot affect another one's result. safelight-xml is started at the first
 * document. */
struct sl_xml_parser {
    sl_rc (*check_cancel)(void *ctx, struct sl_err *err); /* called while waiting; may be NULL */
    void *ctx;
    /* The other members start as zeros. */
    struct sl_xml_transport *transport;
    struct sl_err failure;
};
void sl_xml_parser_clear(struct sl_xml_parser *p);
/* Fails if the parser itself has failed (SL_E_SYSTEM) or was cancelled. That says nothing about any
 * document, and all later calls fail too. Call this before tolerating a document's error. */
sl_rc sl_xml_parser_status(const struct sl_xml_parser *p, struct sl_err *err);
/* Returns whether an error says that the program is missing, unusable or has stopped working. */
bool sl_xml_is_helper_failure(const struct sl_err *err);
/* Runs sl_xml_has_non_utf8_encoding() in the parser's process. */
sl_rc sl_xml_parser_detect_non_utf8(struct sl_xml_parser *p, struct sl_view header, bool *ret,
                                    struct sl_err *err);

/* Like struct sl_xml_reader, except that only the root's start has its namespace, and that names
 * and attribute values are truncated to SL_XML_TAG_MAX bytes.
 *
 * Whatever the program replies, the callbacks see one root, an end for each start, and the limits
 * of xml.h. All strings are UTF-8, without control characters other than white space. */
struct sl_xml_document {
    struct sl_xml_parser *parser;
    struct sl_xml_callbacks callbacks;
    uint64_t bytes_max;
    bool needs_decoding; /* see sl_xml_reader_allow_non_utf8() */
    bool is_project;     /* see sl_xml_reader_use_project_limits() */
    /* The other members start as zeros. */
    uint64_t sent, received; /* bytes of XML, and of events */
    bool has_root;
    unsigned depth;
    struct sl_buf names; /* names of the open elements, each with a NUL */
    size_t name_offsets[SL_XML_PROJECT_DEPTH_MAX];
};
void sl_xml_document_clear(struct sl_xml_document *d);
/* These return SL_E_BROKEN for bad XML, or the failure of a callback or of the parser. After a
 * failure the document can only be cleared. */
sl_rc sl_xml_document_parse_bytes(struct sl_xml_document *d, struct sl_view in, struct sl_err *err);
sl_rc sl_xml_document_end(struct sl_xml_document *d, struct sl_err *err);
