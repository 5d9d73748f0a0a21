/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Entry point of safelight-xml, which parses the XML of one camera card or editing project in a
 * sandbox. It has no keys, files or network. xml/protocol.h describes its messages.
 */
#include <signal.h>
#include <sys/prctl.h>

#include "sandbox/hello.h"
#include "sandbox/sockets.h"
#include "xml/decode.h"
#include "xml/protocol.h"
#include "xmlparser/requests.h"

int main(void)
{
    struct sl_xml_preload preload;

    /* The kernel must kill this process when its parent ends, because a hung or compromised parser
     * would not notice that its socket has closed. */
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 ||
        !sl_socket_receive_all(SL_HELPER_SOCKET, (uint8_t *)&preload, sizeof preload))
        return 1;
    preload.encoding[sizeof preload.encoding - 1] = '\0';
    sl_xml_preload_encoding(preload.encoding);
    if (!sl_hello_start_sandboxed())
        return 1;
    sl_xmlparser_serve_requests(SL_HELPER_SOCKET);
    return 0;
}
