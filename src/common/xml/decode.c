/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects the encoding of an XML document and converts it to UTF-8. libxml2 could decode while
 * parsing, but read.c must check its limits on tags in UTF-8 before parsing.
 */
#include "xml/decode.h"

#include <libxml/encoding.h>
#include <libxml/parser.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "xml/xml.h"

struct sl_xml_decoder {
    xmlCharEncodingHandlerPtr converter;
    xmlBufferPtr raw, text;
};

void sl_xml_preload_encoding(const char *name)
{
    static xmlCharEncodingHandlerPtr converter;

    if (converter == NULL && name[0] != '\0')
        converter = xmlFindCharEncodingHandler(name);
}

static xmlCharEncoding detect_encoding(struct sl_view header)
{
    return header.len < 4 ? XML_CHAR_ENCODING_NONE : xmlDetectCharEncoding(header.at, 4);
}

static bool is_utf16(xmlCharEncoding e)
{
    return e == XML_CHAR_ENCODING_UTF16LE || e == XML_CHAR_ENCODING_UTF16BE;
}

/* Parses only the document's XML declaration, followed by an empty root element, so that no other
 * untrusted bytes reach libxml2. Returns NULL if there is no declaration. */
static xmlDocPtr parse_xml_declaration(struct sl_view header)
{
    static const char prefix[] = "<?xml", root[] = "<a/>";
    char text[SL_XML_HEADER_BYTES + sizeof root];
    size_t scan_len = header.len < SL_XML_HEADER_BYTES ? header.len : SL_XML_HEADER_BYTES;
    const uint8_t *end = NULL;

    if (scan_len >= sizeof prefix && memcmp(header.at, prefix, sizeof prefix - 1) == 0)
        end = memmem(header.at, scan_len, "?>", 2);
    if (end == NULL)
        return NULL;
    size_t len = (size_t)(end - header.at) + 2;
    memcpy(text, header.at, len);
    memcpy(text + len, root, sizeof root);
    return xmlReadMemory(text, (int)(len + sizeof root - 1), NULL, NULL,
                         XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
}

bool sl_xml_has_non_utf8_encoding(struct sl_view header)
{
    if (is_utf16(detect_encoding(header)))
        return true;
    xmlDocPtr doc = parse_xml_declaration(header);
    bool is_other_encoding = doc != NULL && doc->encoding != NULL &&
                             strcasecmp((const char *)doc->encoding, "utf-8") != 0;
    xmlFreeDoc(doc);
    return is_other_encoding;
}

static xmlCharEncodingHandlerPtr find_encoding_converter(struct sl_view header)
{
    xmlCharEncoding detected = detect_encoding(header);
    xmlCharEncodingHandlerPtr ret = NULL;

    if (is_utf16(detected))
        return xmlGetCharEncodingHandler(detected);
    xmlDocPtr doc = parse_xml_declaration(header);
    if (doc != NULL && doc->encoding != NULL)
        ret = xmlFindCharEncodingHandler((const char *)doc->encoding);
    xmlFreeDoc(doc);
    return ret;
}

sl_rc sl_xml_decoder_new(struct sl_view header, struct sl_xml_decoder **ret, struct sl_err *err)
{
    SL_AUTO_FREE(xml_decoder) *d = calloc(1, sizeof *d);

    if (d != NULL) {
        d->raw = xmlBufferCreate();
        d->text = xmlBufferCreate();
    }
    if (d == NULL || d->raw == NULL || d->text == NULL)
        return sl_fail_memory(err);
    d->converter = find_encoding_converter(header);
    if (d->converter == NULL)
        return sl_fail(err, SL_E_BROKEN,
                       _("the XML is not UTF-8, and does not declare another supported encoding"));
    *ret = SL_TAKE(d);
    return SL_OK;
}

void sl_xml_decoder_free(struct sl_xml_decoder *d)
{
    if (d == NULL)
        return;
    xmlBufferFree(d->raw);
    xmlBufferFree(d->text);
    if (d->converter != NULL)
        (void)xmlCharEncCloseFunc(d->converter);
    free(d);
}

sl_rc sl_xml_decoder_put(struct sl_xml_decoder *d, struct sl_view in, struct sl_err *err)
{
    if (xmlBufferAdd(d->raw, in.at, (int)in.len) != 0)
        return sl_fail_memory(err);
    return SL_OK;
}

sl_rc sl_xml_decoder_next(struct sl_xml_decoder *d, struct sl_view *ret, struct sl_err *err)
{
    xmlBufferEmpty(d->text);
    if (xmlCharEncInFunc(d->converter, d->text, d->raw) < 0)
        return sl_fail(err, SL_E_BROKEN, _("the XML is not in the encoding that it declares"));
    *ret = (struct sl_view){ xmlBufferContent(d->text), (size_t)xmlBufferLength(d->text) };
    return SL_OK;
}

bool sl_xml_decoder_at_char_boundary(const struct sl_xml_decoder *d)
{
    return xmlBufferLength(d->raw) == 0;
}
