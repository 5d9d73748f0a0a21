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
    xmlCharEncodingHandlerPtr from;
    xmlBufferPtr raw, text;
};

void sl_xml_preload_encoding(const char *name)
{
    static xmlCharEncodingHandlerPtr kept;

    if (kept == NULL && name[0] != '\0')
        kept = xmlFindCharEncodingHandler(name);
}

static xmlCharEncoding encoding_shown(struct sl_view head)
{
    return head.len < 4 ? XML_CHAR_ENCODING_NONE : xmlDetectCharEncoding(head.at, 4);
}

static bool is_wide(xmlCharEncoding e)
{
    return e == XML_CHAR_ENCODING_UTF16LE || e == XML_CHAR_ENCODING_UTF16BE;
}

/* A document of this one's declaration and nothing else, read by libxml2. NULL where it has none:
 * nothing else of a stranger's gets there. */
static xmlDocPtr declaration_of(struct sl_view head)
{
    static const char begins[] = "<?xml", root[] = "<a/>";
    char text[SL_XML_HEAD_BYTES + sizeof root];
    size_t look = head.len < SL_XML_HEAD_BYTES ? head.len : SL_XML_HEAD_BYTES;
    const uint8_t *end = NULL;

    if (look >= sizeof begins && memcmp(head.at, begins, sizeof begins - 1) == 0)
        end = memmem(head.at, look, "?>", 2);
    if (end == NULL)
        return NULL;
    size_t len = (size_t)(end - head.at) + 2;
    memcpy(text, head.at, len);
    memcpy(text + len, root, sizeof root);
    return xmlReadMemory(text, (int)(len + sizeof root - 1), NULL, NULL,
                         XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
}

bool sl_xml_is_encoded(struct sl_view head)
{
    if (is_wide(encoding_shown(head)))
        return true;
    xmlDocPtr doc = declaration_of(head);
    bool other = doc != NULL && doc->encoding != NULL &&
                 strcasecmp((const char *)doc->encoding, "utf-8") != 0;
    xmlFreeDoc(doc);
    return other;
}

static xmlCharEncodingHandlerPtr handler_of(struct sl_view head)
{
    xmlCharEncoding shown = encoding_shown(head);
    xmlCharEncodingHandlerPtr ret = NULL;

    if (is_wide(shown))
        return xmlGetCharEncodingHandler(shown);
    xmlDocPtr doc = declaration_of(head);
    if (doc != NULL && doc->encoding != NULL)
        ret = xmlFindCharEncodingHandler((const char *)doc->encoding);
    xmlFreeDoc(doc);
    return ret;
}

sl_rc sl_xml_decoder_new(struct sl_view head, struct sl_xml_decoder **ret, struct sl_err *err)
{
    SL_AUTO_FREE(xml_decoder) *d = calloc(1, sizeof *d);

    if (d != NULL) {
        d->raw = xmlBufferCreate();
        d->text = xmlBufferCreate();
    }
    if (d == NULL || d->raw == NULL || d->text == NULL)
        return sl_fail_memory(err);
    d->from = handler_of(head);
    if (d->from == NULL)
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
    if (d->from != NULL)
        (void)xmlCharEncCloseFunc(d->from);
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
    if (xmlCharEncInFunc(d->from, d->text, d->raw) < 0)
        return sl_fail(err, SL_E_BROKEN, _("the XML is not in the encoding that it declares"));
    *ret = (struct sl_view){ xmlBufferContent(d->text), (size_t)xmlBufferLength(d->text) };
    return SL_OK;
}

bool sl_xml_decoder_done(const struct sl_xml_decoder *d)
{
    return xmlBufferLength(d->raw) == 0;
}
