/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Answers requests in the calling thread, without a sandbox. The Linux programs do not contain it.
 */
#include <stdlib.h>

#include "xml/transport.h"

struct sl_xml_transport {
    struct sl_xml_server server;
};

sl_rc sl_xml_transport_call(struct sl_xml_parser *p, const struct sl_xml_request *request,
                            struct sl_view xml, struct sl_view *reply, struct sl_err *err)
{
    if (p->transport == NULL)
        p->transport = calloc(1, sizeof *p->transport);
    if (p->transport == NULL)
        return sl_fail_memory(err);
    *reply = sl_xml_server_answer(&p->transport->server, request, xml);
    return SL_OK;
}

void sl_xml_transport_free(struct sl_xml_transport *t)
{
    if (t != NULL)
        sl_xml_server_clear(&t->server);
    free(t);
}
