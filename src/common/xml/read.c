/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses XML with libxml2's SAX2 in one pass, without building a tree. Nothing is fetched or
 * expanded: parsing stops before any declaration in a DOCTYPE is read. Encodings other than UTF-8
 * are used only if the caller asks, and the cost of hostile input is bounded before libxml2 sees
 * it.
 */
#include "xml/xml.h"

#include <assert.h>
#include <libxml/parser.h>
#include <libxml/parserInternals.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "xml/decode.h"

/* The size limit for an error message from libxml2. The message is shown to the user or logged, and
 * may quote untrusted input. */
#define ERROR_TEXT_BYTES 256u

struct sl_xml_reader {
    xmlParserCtxtPtr parser;
    struct sl_xml_callbacks callbacks;
    bool needs_decoding;
    /* The document is an editing program's project; see sl_xml_reader_use_project_limits(). */
    bool is_project;
    /* While a project's tag is scanned, the character that is awaited: '>', or the quotation mark
     * that ends an attribute value. */
    uint8_t closing_char;
    struct sl_xml_decoder *decoder;       /* created at the first bytes, if `needs_decoding` */
    struct sl_err *err;                   /* error output of the current API call */
    uint64_t bytes, bytes_max;            /* input bytes so far, and their limit */
    size_t bytes_since_tag, equals_signs; /* both counted since the last '<' */
    sl_rc rc;                             /* the first failure; no callback runs after it */
    unsigned depth;
    unsigned namespace_count; /* namespaces declared by the elements that are open */
    /* The number of namespaces that each open element declares. */
    unsigned namespaces_at_depth[SL_XML_PROJECT_DEPTH_MAX];
    /* The offset in `text` at which each open element's text begins. */
    size_t text_offsets[SL_XML_PROJECT_DEPTH_MAX];
    /* The text of all open elements, as a stack: a child's text is removed before its parent's text
     * continues. */
    struct sl_buf text;
    struct sl_xml_attributes attributes;
    char first_error[ERROR_TEXT_BYTES];
};

/* The argument type of libxml2's error callbacks, which is const from version 2.12. */
#if LIBXML_VERSION >= 21200
typedef const xmlError *error_ptr;
#else
typedef xmlErrorPtr error_ptr;
#endif

/* Discards errors that belong to no parser, such as decoding errors. libxml2 would otherwise print
 * them. */
static void ignore_error(void *ctx, error_ptr e)
{
    (void)ctx, (void)e;
}

/* Initialises libxml2 at program start, before any thread can use it. */
__attribute__((constructor)) static void init_libxml2(void)
{
    xmlInitParser();
    xmlSetStructuredErrorFunc(NULL, ignore_error);
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored                                                                     \
    "-Wdeprecated-declarations" /* Deprecated in 2.12, but no other call mutes new threads. */
    xmlThrDefSetStructuredErrorFunc(NULL, ignore_error);
#pragma GCC diagnostic pop
}

static void stop_parsing(struct sl_xml_reader *r, sl_rc rc)
{
    if (r->rc == SL_OK)
        r->rc = rc;
    xmlStopParser(r->parser);
}

/* libxml2 reports a DOCTYPE when it has reached the '[' or '>' after the name and identifiers. */
static bool is_doctype_empty(const struct sl_xml_reader *r)
{
    const char *next = (const char *)r->parser->input->cur;

    return next[0] == '>' || (next[0] == '[' && next[1 + strspn(next + 1, " \t\r\n")] == ']');
}

static void check_doctype_allowed(void *ctx, const xmlChar *name, const xmlChar *public_id,
                                  const xmlChar *system_id)
{
    struct sl_xml_reader *r = ctx;

    (void)name, (void)public_id, (void)system_id;
    if (r->rc == SL_OK && !(r->is_project && is_doctype_empty(r)))
        stop_parsing(
            r, sl_fail(r->err, SL_E_BROKEN,
                       _("an XML file with a DOCTYPE declaration is not accepted, for security")));
}

static const char *string_or_empty(const xmlChar *text)
{
    return text != NULL ? (const char *)text : "";
}

/* Discards the current element's text if it is only white space, so that the indentation between
 * many children does not count towards the text limit. */
static void drop_blank_text(struct sl_xml_reader *r)
{
    size_t from = r->depth > 0 ? r->text_offsets[r->depth - 1] : 0;

    for (size_t i = from; i < r->text.len; i++) {
        if (!sl_xml_is_space(r->text.at[i]))
            return;
    }
    r->text.len = from;
}

static void handle_start_tag(void *ctx, const xmlChar *name, const xmlChar *prefix,
                             const xmlChar *namespace_uri, int namespace_count,
                             const xmlChar **namespaces, int attribute_count, int defaulted,
                             const xmlChar **attributes)
{
    struct sl_xml_reader *r = ctx;

    (void)prefix, (void)namespaces, (void)defaulted;
    if (r->rc != SL_OK)
        return;
    const unsigned depth_max = r->is_project ? SL_XML_PROJECT_DEPTH_MAX : SL_XML_DEPTH_MAX;
    if (r->depth >= depth_max) {
        stop_parsing(r, sl_fail(r->err, SL_E_BROKEN,
                                _("the XML is nested more than %u levels deep"), depth_max));
        return;
    }
    r->namespace_count += (unsigned)namespace_count;
    if (r->namespace_count > SL_XML_NAMESPACES_MAX ||
        (unsigned)attribute_count > SL_XML_ATTRIBUTES_MAX) {
        stop_parsing(
            r, sl_fail(r->err, SL_E_BROKEN,
                       _("the XML file is too complex: over %u attributes in one element, or over "
                         "%u namespaces"),
                       SL_XML_ATTRIBUTES_MAX, SL_XML_NAMESPACES_MAX));
        return;
    }
    drop_blank_text(r);
    r->namespaces_at_depth[r->depth] = (unsigned)namespace_count;
    r->text_offsets[r->depth] = r->text.len;
    r->depth++;
    r->attributes.count = (unsigned)attribute_count;
    for (size_t i = 0; i < r->attributes.count; i++) {
        /* libxml2 passes five pointers for each attribute: name, prefix, namespace, start of the
         * value, and end of the value. */
        const xmlChar **fields = attributes + 5 * i;
        r->attributes.at[i].name = sl_view_of(string_or_empty(fields[0]));
        r->attributes.at[i].value = (struct sl_view){ fields[3], (size_t)(fields[4] - fields[3]) };
    }
    sl_rc rc = r->callbacks.on_start(r->callbacks.ctx, string_or_empty(namespace_uri),
                                     string_or_empty(name), r->depth, &r->attributes, r->err);
    if (rc != SL_OK)
        stop_parsing(r, rc);
}

static void report_end_tag_with_text(void *ctx, const xmlChar *name, const xmlChar *prefix,
                                     const xmlChar *namespace_uri)
{
    struct sl_xml_reader *r = ctx;

    (void)prefix;
    if (r->rc != SL_OK)
        return;
    assert(r->depth > 0);
    size_t from = r->text_offsets[r->depth - 1];
    struct sl_view text = { (const uint8_t *)"", 0 };
    if (r->text.len > from)
        text = (struct sl_view){ r->text.at + from, r->text.len - from };
    sl_rc rc = r->callbacks.on_end(r->callbacks.ctx, string_or_empty(namespace_uri),
                                   string_or_empty(name), r->depth, text, r->err);
    r->text.len = from;
    r->depth--;
    r->namespace_count -= r->namespaces_at_depth[r->depth];
    if (rc != SL_OK)
        stop_parsing(r, rc);
}

static void collect_element_text(void *ctx, const xmlChar *text, int len)
{
    struct sl_xml_reader *r = ctx;

    if (r->rc != SL_OK || r->depth == 0)
        return;
    size_t text_len = r->text.len - r->text_offsets[r->depth - 1];
    if (r->is_project && (size_t)len > SL_XML_TEXT_MAX - text_len)
        len = (int)(SL_XML_TEXT_MAX - text_len);
    if ((size_t)len > SL_XML_TEXT_MAX - text_len) {
        stop_parsing(r,
                     sl_fail(r->err, SL_E_BROKEN, _("XML has over %u bytes of text in one element"),
                             SL_XML_TEXT_MAX));
        return;
    }
    sl_rc rc = sl_buf_put(&r->text, (struct sl_view){ text, (size_t)len }, r->err);
    if (rc != SL_OK)
        stop_parsing(r, rc);
}

/* Records libxml2's first error message, and ignores later ones. */
static void keep_first_parse_error(void *ctx, error_ptr e)
{
    struct sl_xml_reader *r = ctx;

    if (r->first_error[0] != '\0' || e->message == NULL || e->level < XML_ERR_ERROR)
        return;
    struct sl_view text = { (const uint8_t *)e->message, strcspn(e->message, "\n") };
    char printable[ERROR_TEXT_BYTES - 24];
    (void)snprintf(r->first_error, sizeof r->first_error, "%s (line %d)",
                   sl_message_escape(text, printable, sizeof printable), e->line);
}

/* Returns false if a tag of an editing project has too many attributes. Only the equals signs of
 * attributes are counted, because keyframe data in text can contain any number of them. */
static bool is_within_attribute_limit(struct sl_xml_reader *r, struct sl_view in)
{
    for (size_t i = 0; i < in.len; i++) {
        const uint8_t c = in.at[i];
        if (c == '<') {
            r->closing_char = '>';
            r->equals_signs = 0;
        } else if (c == r->closing_char) {
            r->closing_char = c == '>' ? 0 : '>';
        } else if (r->closing_char == '>' && (c == '"' || c == '\'')) {
            r->closing_char = c;
        } else if (r->closing_char == '>' && c == '=' && ++r->equals_signs > SL_XML_TEXT_MAX) {
            return false;
        }
    }
    return true;
}

/* Returns false if the input exceeds a limit. libxml2 takes quadratic time in an element's
 * attributes, so their number is bounded here first. A tag cannot contain '<', so the count of '='
 * between two '<' is an upper bound; text with more of them would exceed SL_XML_TEXT_MAX anyway.
 * NUL is refused: it is invalid in XML, but occurs in every UTF-16 document. */
static bool is_within_xml_size_limits(struct sl_xml_reader *r, struct sl_view in)
{
    r->bytes += in.len;
    if (r->bytes > r->bytes_max || memchr(in.at, '\0', in.len) != NULL)
        return false;
    if (r->is_project)
        return is_within_attribute_limit(r, in);
    for (size_t i = 0; i < in.len; i++) {
        r->bytes_since_tag++;
        if (in.at[i] == '<')
            r->bytes_since_tag = r->equals_signs = 0;
        else if (in.at[i] == '=' && ++r->equals_signs > SL_XML_TEXT_MAX)
            return false;
        if (r->bytes_since_tag > SL_XML_TAG_MAX)
            return false;
    }
    return true;
}

static sl_rc fail_out_of_memory(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                      _("out of memory while reading XML"));
}

sl_rc sl_xml_reader_new(const struct sl_xml_callbacks *callbacks, uint64_t bytes_max,
                        struct sl_xml_reader **ret, struct sl_err *err)
{
    static const xmlSAXHandler SAX = {
        .initialized = XML_SAX2_MAGIC,
        .internalSubset = check_doctype_allowed,
        .startElementNs = handle_start_tag,
        .endElementNs = report_end_tag_with_text,
        .characters = collect_element_text,
        .cdataBlock = collect_element_text,
        .serror = keep_first_parse_error,
    };
    SL_AUTO_FREE(xml_reader) *r = calloc(1, sizeof *r);

    if (r == NULL)
        return fail_out_of_memory(err);
    r->callbacks = *callbacks;
    r->bytes_max = bytes_max;
    r->text = sl_buf_upto((size_t)SL_XML_DEPTH_MAX * SL_XML_TEXT_MAX);
    r->parser = xmlCreatePushParserCtxt(NULL, NULL, NULL, 0, NULL);
    if (r->parser == NULL)
        return fail_out_of_memory(err);
    *r->parser->sax = SAX;
    r->parser->userData = r;
    (void)xmlCtxtUseOptions(r->parser, XML_PARSE_NONET | XML_PARSE_IGNORE_ENC);
    *ret = SL_TAKE(r);
    return SL_OK;
}

void sl_xml_reader_free(struct sl_xml_reader *r)
{
    if (r == NULL)
        return;
    sl_buf_clear(&r->text);
    xmlFreeParserCtxt(r->parser);
    sl_xml_decoder_free(r->decoder);
    free(r);
}

/* Passes one chunk to libxml2, and converts its result into an sl_rc. */
static sl_rc parse_chunk(struct sl_xml_reader *r, const char *at, size_t len, bool last,
                         struct sl_err *err)
{
    r->err = err;
    int status = xmlParseChunk(r->parser, at, (int)len, last);
    if (r->rc != SL_OK)
        return r->rc;
    if (r->parser->errNo == XML_ERR_NO_MEMORY)
        return r->rc = fail_out_of_memory(err);
    bool well_formed = status == 0 && r->parser->wellFormed != 0 && r->parser->nsWellFormed != 0;
    if (!well_formed || (last && r->depth != 0))
        return r->rc = sl_fail(err, SL_E_BROKEN, _("invalid or incomplete XML: %s"),
                               r->first_error[0] != '\0' ? r->first_error
                                                         : _("the file ends too early"));
    return SL_OK;
}

static sl_rc parse_within_limits(struct sl_xml_reader *r, struct sl_view in, struct sl_err *err)
{
    if (in.len == 0)
        return SL_OK;
    if (!is_within_xml_size_limits(r, in))
        return r->rc = sl_fail(err, SL_E_BROKEN,
                               _("the XML is over %llu bytes, is not UTF-8, or has a tag that is "
                                 "too long or has too many attributes"),
                               (unsigned long long)r->bytes_max);
    while (in.len > 0) {
        size_t step = in.len < SL_XML_TAG_MAX ? in.len : SL_XML_TAG_MAX;
        /* The piece is extended to the next '<', because libxml2 would scan an unfinished tag again
         * with every piece. */
        while (r->is_project && step < in.len && step < INT32_MAX && in.at[step] != '<')
            step++;
        SL_TRY(parse_chunk(r, (const char *)in.at, step, false, err));
        in.at += step;
        in.len -= step;
    }
    return SL_OK;
}

static sl_rc parse_non_utf8(struct sl_xml_reader *r, struct sl_view in, struct sl_err *err)
{
    if (r->decoder == NULL)
        SL_TRY(sl_xml_decoder_new(in, &r->decoder, err));
    while (in.len > 0) {
        size_t step = in.len < SL_XML_TAG_MAX ? in.len : SL_XML_TAG_MAX;
        struct sl_view text = { 0 };
        SL_TRY(sl_xml_decoder_put(r->decoder, (struct sl_view){ in.at, step }, err));
        do {
            SL_TRY(sl_xml_decoder_next(r->decoder, &text, err));
            SL_TRY(parse_within_limits(r, text, err));
        } while (text.len > 0);
        in.at += step;
        in.len -= step;
    }
    return SL_OK;
}

void sl_xml_reader_use_project_limits(struct sl_xml_reader *r)
{
    assert(r->bytes == 0);
    r->is_project = true;
    r->text = sl_buf_upto((size_t)SL_XML_PROJECT_DEPTH_MAX * SL_XML_TEXT_MAX);
    (void)xmlCtxtUseOptions(r->parser, XML_PARSE_NONET | XML_PARSE_IGNORE_ENC | XML_PARSE_HUGE);
}

void sl_xml_reader_allow_non_utf8(struct sl_xml_reader *r)
{
    assert(r->bytes == 0);
    r->needs_decoding = true;
}

sl_rc sl_xml_reader_parse_bytes(struct sl_xml_reader *r, struct sl_view in, struct sl_err *err)
{
    assert(r->rc == SL_OK);
    if (in.len == 0)
        return SL_OK;
    return r->rc = r->needs_decoding ? parse_non_utf8(r, in, err) : parse_within_limits(r, in, err);
}

sl_rc sl_xml_reader_end(struct sl_xml_reader *r, struct sl_err *err)
{
    assert(r->rc == SL_OK);
    if (r->decoder != NULL && !sl_xml_decoder_at_char_boundary(r->decoder))
        return r->rc = sl_fail(err, SL_E_BROKEN, _("invalid or incomplete XML: %s"),
                               _("the file ends too early"));
    if (r->bytes == 0)
        return sl_fail(err, SL_E_BROKEN, _("expected XML, but the input is empty"));
    return parse_chunk(r, NULL, 0, true, err);
}

/* ---- parsing a small document in one call ---- */

struct callback_adapter {
    sl_xml_element_fn *on_element;
    void *ctx;
};

static sl_rc forward_element_start(void *ctx, const char *namespace_uri, const char *name,
                                   unsigned depth, const struct sl_xml_attributes *attrs,
                                   struct sl_err *err)
{
    struct callback_adapter *adapter = ctx;

    (void)attrs;
    return adapter->on_element(adapter->ctx, namespace_uri, name, depth,
                               (struct sl_view){ NULL, 0 }, err);
}

static sl_rc forward_element_end(void *ctx, const char *namespace_uri, const char *name,
                                 unsigned depth, struct sl_view text, struct sl_err *err)
{
    struct callback_adapter *adapter = ctx;

    return adapter->on_element(adapter->ctx, namespace_uri, name, depth, sl_xml_trim(text), err);
}

sl_rc sl_xml_parse_small_document(struct sl_view in, sl_xml_element_fn *on_element, void *ctx,
                                  struct sl_err *err)
{
    struct callback_adapter adapter = { on_element, ctx };
    struct sl_xml_callbacks callbacks = { &adapter, forward_element_start, forward_element_end };
    SL_AUTO_FREE(xml_reader) *r = NULL;

    SL_TRY(sl_xml_reader_new(&callbacks, SL_XML_BYTES_MAX, &r, err));
    SL_TRY(sl_xml_reader_parse_bytes(r, in, err));
    return sl_xml_reader_end(r, err);
}
