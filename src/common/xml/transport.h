/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Carries requests to the XML parser. Each executable links one implementation: transport_process.c
 * for Linux, or transport_direct.c for app.html, safelight.exe and the tests written in C.
 */
#pragma once

#include "xml/protocol.h"

/* Creates p->transport if necessary. *reply is valid until the next call. */
sl_rc sl_xml_transport_call(struct sl_xml_parser *p, const struct sl_xml_request *request,
                            struct sl_view xml, struct sl_view *reply, struct sl_err *err);
void sl_xml_transport_free(struct sl_xml_transport *t);
