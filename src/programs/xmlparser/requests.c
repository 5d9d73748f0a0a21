/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Receives each request of the main process, and sends the reply.
 */
#include "xmlparser/requests.h"

#include <endian.h>
#include <stdlib.h>

#include "sandbox/sockets.h"
#include "xml/protocol.h"

static bool send_reply(int socket, struct sl_view reply)
{
    const uint32_t length = htole32((uint32_t)reply.len);

    return sl_socket_send_all(socket,
                              (struct sl_view){ (const uint8_t *)&length, sizeof length }) &&
           sl_socket_send_all(socket, reply);
}

void sl_xmlparser_serve_requests(int socket)
{
    SL_AUTO_CLEAR(xml_server) server = { 0 };
    struct sl_xml_request request;
    bool answered = true;

    while (answered && sl_socket_receive_all(socket, (uint8_t *)&request, sizeof request)) {
        uint8_t *bytes = malloc((size_t)request.length + 1);
        const struct sl_view xml = { bytes, request.length };
        answered = bytes != NULL && sl_socket_receive_all(socket, bytes, xml.len) &&
                   send_reply(socket, sl_xml_server_answer(&server, &request, xml));
        free(bytes);
    }
}
