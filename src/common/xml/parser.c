/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sends a document to the parser piece by piece. Each reply has all the elements of one piece.
 */
#include "xml/parser.h"

#include <string.h>

#include "xml/transport.h"

#define PIECE_BYTES (64u << 10)

void sl_xml_parser_clear(struct sl_xml_parser *p)
{
    sl_xml_transport_free(SL_TAKE(p->transport));
    p->failure = (struct sl_err){ 0 };
}

sl_rc sl_xml_parser_status(const struct sl_xml_parser *p, struct sl_err *err)
{
    if (p->failure.rc != SL_OK && err != NULL)
        *err = p->failure;
    return p->failure.rc;
}

bool sl_xml_is_helper_failure(const struct sl_err *err)
{
    return strcmp(err->kind, "no-helper") == 0 || strcmp(err->kind, "no-sandbox") == 0 ||
           strcmp(err->kind, "helper-failed") == 0;
}

static sl_rc call_parser(struct sl_xml_parser *p, struct sl_xml_request request, struct sl_view xml,
                         struct sl_view *reply, struct sl_err *err)
{
    SL_TRY(sl_xml_parser_status(p, err));
    request.length = (uint32_t)xml.len;
    const sl_rc rc = sl_xml_transport_call(p, &request, xml, reply, &p->failure);
    if (rc != SL_OK)
        sl_xml_transport_free(SL_TAKE(p->transport));
    /* SL_E_RETRY becomes SL_E_SYSTEM, because callers would mistake it for a keeper's failure. */
    p->failure.rc = rc == SL_E_RETRY ? SL_E_SYSTEM : rc;
    return sl_xml_parser_status(p, err);
}

sl_rc sl_xml_parser_detect_non_utf8(struct sl_xml_parser *p, struct sl_view header, bool *ret,
                                    struct sl_err *err)
{
    const struct sl_xml_request request = { .operation = SL_XML_DETECT, .starts_document = true };
    struct sl_view reply = { 0 };

    header.len = header.len < SL_XML_HEADER_BYTES ? header.len : SL_XML_HEADER_BYTES;
    SL_TRY(call_parser(p, request, header, &reply, err));
    if (reply.len == 1 && reply.at[0] <= 1)
        *ret = reply.at[0] == 1;
    else
        (void)sl_xml_fail_helper(&p->failure);
    return sl_xml_parser_status(p, err);
}

void sl_xml_document_clear(struct sl_xml_document *d)
{
    sl_buf_clear(&d->names);
}

static sl_rc feed_parser(struct sl_xml_document *d, uint8_t operation, struct sl_view xml,
                         struct sl_err *err)
{
    const struct sl_xml_request request = { .bytes_max = d->bytes_max,
                                            .operation = operation,
                                            .starts_document = d->sent == 0,
                                            .needs_decoding = d->needs_decoding,
                                            .is_project = d->is_project };
    struct sl_view reply = { 0 };

    d->sent += xml.len;
    SL_TRY(call_parser(d->parser, request, xml, &reply, err));
    return sl_xml_dispatch_reply_to_callbacks(d, reply, operation == SL_XML_FINISH, err);
}

sl_rc sl_xml_document_parse_bytes(struct sl_xml_document *d, struct sl_view in, struct sl_err *err)
{
    while (in.len > 0) {
        size_t step = in.len < PIECE_BYTES ? in.len : PIECE_BYTES;
        /* The piece is extended to the next '<', because libxml2 would scan an unfinished tag again
         * with every piece. */
        while (d->is_project && !d->needs_decoding && step < in.len && step < INT32_MAX &&
               in.at[step] != '<')
            step++;
        SL_TRY(feed_parser(d, SL_XML_PUT, (struct sl_view){ in.at, step }, err));
        in.at += step;
        in.len -= step;
    }
    return SL_OK;
}

sl_rc sl_xml_document_end(struct sl_xml_document *d, struct sl_err *err)
{
    return feed_parser(d, SL_XML_FINISH, sl_view_of(""), err);
}
