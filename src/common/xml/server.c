/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Answers a request: runs libxml2 on a piece of XML, and encodes the elements that it reports.
 */
#include "base/message.h"
#include "xml/protocol.h"

/* Appends bytes to the reply. A full buffer is reported as a lack of memory, so that it is not
 * mistaken for invalid XML. */
static sl_rc put_bytes(struct sl_buf *out, struct sl_view bytes, struct sl_err *err)
{
    return sl_buf_put(out, bytes, NULL) == SL_OK ? SL_OK : sl_fail_memory(err);
}

static sl_rc put_byte(struct sl_buf *out, uint8_t byte, struct sl_err *err)
{
    return put_bytes(out, (struct sl_view){ &byte, 1 }, err);
}

static sl_rc put_length_prefixed_string(struct sl_buf *out, struct sl_view text, struct sl_err *err)
{
    uint8_t length[4];

    for (size_t i = 0; i < sizeof length; i++)
        length[i] = (uint8_t)(text.len >> (8 * i));
    SL_TRY(put_bytes(out, (struct sl_view){ length, sizeof length }, err));
    return put_bytes(out, text, err);
}

/* Truncates text to `max` bytes, at a character boundary. Text of exactly `max` bytes is checked
 * too, because the reader may have cut it inside a character. */
static struct sl_view truncate_utf8(struct sl_view text, size_t max)
{
    size_t last = max - 1, length = 0;

    if (text.len < max)
        return text;
    while (last > max - 4 && (text.at[last] & 0xc0) == 0x80)
        last--;
    (void)sl_utf8_decode_char((struct sl_view){ text.at + last, max - last }, &length);
    return (struct sl_view){ text.at, last + length };
}

/* libxml2 accepts some invalid UTF-8. It is reported here as an error in the document; otherwise
 * the receiver would take it for a failure of this parser. */
static sl_rc put_validated_text(struct sl_buf *out, struct sl_view text, size_t max,
                                struct sl_err *err)
{
    text = truncate_utf8(text, max);
    if (!sl_xml_string_is_valid(text))
        return sl_fail(err, SL_E_BROKEN, _("the XML is not in the encoding that it declares"));
    return put_length_prefixed_string(out, text, err);
}

static sl_rc encode_element_start(void *ctx, const char *namespace_uri, const char *name,
                                  unsigned depth, const struct sl_xml_attributes *attrs,
                                  struct sl_err *err)
{
    struct sl_xml_server *s = ctx;

    SL_TRY(put_byte(&s->reply, SL_XML_START, err));
    SL_TRY(put_validated_text(&s->reply, sl_view_of(name), SL_XML_TAG_MAX, err));
    if (depth == 1)
        SL_TRY(put_validated_text(&s->reply, sl_view_of(namespace_uri), SL_XML_TAG_MAX, err));
    SL_TRY(put_byte(&s->reply, (uint8_t)attrs->count, err));
    for (unsigned i = 0; i < attrs->count; i++) {
        SL_TRY(put_validated_text(&s->reply, attrs->at[i].name, SL_XML_TAG_MAX, err));
        SL_TRY(put_validated_text(&s->reply, attrs->at[i].value, SL_XML_TAG_MAX, err));
    }
    s->complete_bytes = s->reply.len;
    return SL_OK;
}

static sl_rc encode_element_end(void *ctx, const char *, const char *, unsigned,
                                struct sl_view text, struct sl_err *err)
{
    struct sl_xml_server *s = ctx;

    SL_TRY(put_byte(&s->reply, SL_XML_END, err));
    SL_TRY(put_validated_text(&s->reply, text, SL_XML_TEXT_MAX, err));
    s->complete_bytes = s->reply.len;
    return SL_OK;
}

static sl_rc create_reader_for_document(struct sl_xml_server *s,
                                        const struct sl_xml_request *request)
{
    const struct sl_xml_callbacks callbacks = { s, encode_element_start, encode_element_end };

    SL_TRY(sl_xml_reader_new(&callbacks, request->bytes_max, &s->reader, NULL));
    if (request->is_project)
        sl_xml_reader_use_project_limits(s->reader);
    if (request->needs_decoding)
        sl_xml_reader_allow_non_utf8(s->reader);
    return SL_OK;
}

/* Runs the request and writes its reply. Fails only for lack of memory. */
static sl_rc serve_request(struct sl_xml_server *s, const struct sl_xml_request *request,
                           struct sl_view xml)
{
    struct sl_err cause = { 0 };

    if (request->operation == SL_XML_DETECT)
        return put_byte(&s->reply, sl_xml_has_non_utf8_encoding(xml), NULL);
    if (request->starts_document)
        SL_TRY(create_reader_for_document(s, request));
    const sl_rc rc = request->operation == SL_XML_PUT
                         ? sl_xml_reader_parse_bytes(s->reader, xml, &cause)
                         : sl_xml_reader_end(s->reader, &cause);
    if (rc != SL_E_BROKEN)
        return rc == SL_OK ? put_byte(&s->reply, SL_XML_RESULT_OK, NULL) : rc;
    s->reply.len = s->complete_bytes;
    SL_TRY(put_byte(&s->reply, SL_XML_RESULT_INVALID, NULL));
    return put_length_prefixed_string(&s->reply, sl_view_of(cause.text), NULL);
}

struct sl_view sl_xml_server_answer(struct sl_xml_server *s, const struct sl_xml_request *request,
                                    struct sl_view xml)
{
    static const uint8_t no_memory = SL_XML_RESULT_NO_MEMORY;

    if (request->starts_document) {
        sl_xml_server_clear(s);
        s->reply = sl_buf_upto(SL_XML_REPLY_MAX);
    }
    s->reply.len = s->complete_bytes = 0;
    return serve_request(s, request, xml) == SL_OK ? sl_buf_view(&s->reply)
                                                   : (struct sl_view){ &no_memory, 1 };
}

void sl_xml_server_clear(struct sl_xml_server *s)
{
    sl_xml_reader_free(SL_TAKE(s->reader));
    sl_buf_clear(&s->reply);
}
