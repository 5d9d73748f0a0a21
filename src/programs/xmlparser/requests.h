/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The main loop of safelight-xml.
 */
#pragma once

/* Answers requests until the socket closes, or a request does not fit in memory. */
void sl_xmlparser_serve_requests(int socket);
