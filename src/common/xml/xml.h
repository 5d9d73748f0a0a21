/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses untrusted XML with libxml2 in one bounded pass, without entities, DTDs, network or file
 * access. It runs in the calling process, so a process that has keys uses parser.h instead.
 * Elements are matched by namespace and local name, regardless of prefix.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"

#define SL_XML_BYTES_MAX      (16u << 20) /* per document */
#define SL_XML_DEPTH_MAX      32u
#define SL_XML_TEXT_MAX       8192u /* bytes of text per element */
#define SL_XML_ATTRIBUTES_MAX 64u   /* per element */
#define SL_XML_NAMESPACES_MAX 64u   /* total namespaces declared by open elements */

/* Called at the start of each element with text.at == NULL, and at its end with the element's own
 * text, trimmed of white space. `depth` is 1 for the root. `namespace_uri` is "" if there is none.
 * The arguments are valid only during the call. A failure stops parsing and is returned. */
typedef sl_rc sl_xml_element_fn(void *ctx, const char *namespace_uri, const char *name,
                                unsigned depth, struct sl_view text, struct sl_err *err);

static inline bool sl_xml_is_space(uint8_t c)
{
    return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}

/* Returns whether `text` is UTF-8, without control characters other than white space. */
bool sl_xml_string_is_valid(struct sl_view text);
/* Returns `in` without leading and trailing white space. */
struct sl_view sl_xml_trim(struct sl_view in);

/* Parses a complete document as UTF-8, whatever encoding it declares. Attributes, comments and
 * processing instructions are skipped. After a failure, discard everything that `on_element`
 * received. Returns SL_E_BROKEN if the document is malformed, truncated, over a limit, or has a
 * DTD. */
sl_rc sl_xml_parse_small_document(struct sl_view in, sl_xml_element_fn *on_element, void *ctx,
                                  struct sl_err *err);

/* ---- streaming large documents, with attributes ---- */

#define SL_XML_HEADER_BYTES 512u        /* an XML declaration is shorter */
#define SL_XML_TAG_MAX      (64u << 10) /* bytes from one '<' to the next */

/* The attributes of a start tag, valid only during the callback. */
struct sl_xml_attributes {
    unsigned count;
    struct {
        struct sl_view name, value;
    } at[SL_XML_ATTRIBUTES_MAX];
};
/* Gets the value of the attribute with this local name, in any namespace or none. Returns false if
 * there is none. */
bool sl_xml_get_attribute(const struct sl_xml_attributes *attrs, const char *name,
                          struct sl_view *ret);

struct sl_xml_callbacks {
    void *ctx;
    sl_rc (*on_start)(void *ctx, const char *namespace_uri, const char *name, unsigned depth,
                      const struct sl_xml_attributes *attrs, struct sl_err *err);
    /* `text` is never NULL. Its white space is preserved, unless it is only white space before a
     * child element. */
    sl_rc (*on_end)(void *ctx, const char *namespace_uri, const char *name, unsigned depth,
                    struct sl_view text, struct sl_err *err);
};

/* A streaming parser that accepts pieces of any size, up to `bytes_max` in total. Its memory use
 * does not grow with the document. The caller owns *ret. The callbacks receive the `err` of the
 * current call. */
struct sl_xml_reader;
sl_rc sl_xml_reader_new(const struct sl_xml_callbacks *callbacks, uint64_t bytes_max,
                        struct sl_xml_reader **ret, struct sl_err *err);
void sl_xml_reader_free(struct sl_xml_reader *r);
SL_OWNED(xml_reader)
/* Call this before the first bytes of a document that is not UTF-8, to decode it from its detected
 * (UTF-16) or declared encoding. The first piece must contain the entire XML declaration. */
void sl_xml_reader_allow_non_utf8(struct sl_xml_reader *r);
/* Call this before the first bytes of an editing program's project. It allows a DOCTYPE that
 * declares nothing, deeper nesting, and tags and text of any length. An element's text is truncated
 * to SL_XML_TEXT_MAX bytes. */
#define SL_XML_PROJECT_DEPTH_MAX 256u
void sl_xml_reader_use_project_limits(struct sl_xml_reader *r);
/* Returns whether a document that begins with `header` has a detected or declared encoding other
 * than UTF-8. It may still be UTF-8, because some tools declare one encoding and write another. */
bool sl_xml_has_non_utf8_encoding(struct sl_view header);
/* Push the next bytes, and signal the end of input. They fail like sl_xml_parse_small_document(),
 * or with a callback's failure. After a failure the reader can only be freed. */
sl_rc sl_xml_reader_parse_bytes(struct sl_xml_reader *r, struct sl_view in, struct sl_err *err);
sl_rc sl_xml_reader_end(struct sl_xml_reader *r, struct sl_err *err);
