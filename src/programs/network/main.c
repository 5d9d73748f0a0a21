/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight-net, the network process. It talks to one server for the main process, in a sandbox
 * and without keys. safelight-dial starts it.
 */
#include <signal.h>
#include <time.h>

#include "client/serve.h"
#include "network/root_certificates.h"
#include "sandbox/dialler_protocol.h"
#include "sandbox/hello.h"
#include "sandbox/sockets.h"

static bool send_to_main(void *, struct sl_view bytes)
{
    return sl_socket_send_all(SL_HELPER_SOCKET, bytes);
}

static bool receive_from_main(void *, uint8_t *to, size_t count)
{
    return sl_socket_receive_all(SL_HELPER_SOCKET, to, count);
}

int main(void)
{
    const struct sl_os *os = sl_os_real();
    const struct sl_net_sandbox sandbox = { SL_DIALLER_SOCKET, sl_root_certificates_map(os) };
    struct sl_serve_state server = {
        .os = os, .sandbox = &sandbox, .send = send_to_main, .receive = receive_from_main
    };

    (void)signal(SIGPIPE, SIG_IGN);
    sl_memory_tune_malloc(false);
    /* Everything that opens a file must run before the process enters its sandbox. */
    tzset();
    if (sl_crypto_init(os, NULL) != SL_OK || sl_net_init_libraries(NULL) != SL_OK ||
        !sl_hello_start_sandboxed())
        return 1;
    while (sl_serve_one_call(&server)) {
    }
    sl_serve_state_clear(&server);
    return 0;
}
