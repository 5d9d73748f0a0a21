/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Dial once, for the test that counts packets: dial PROXY get URL | dial PROXY connect HOST PORT.
 * PROXY is "" for none. Ends with 0, or the number of the error, whose words it prints.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "net/net.h"

int main(int argc, char **argv)
{
    struct sl_net_settings rules = { .tries = 1 };
    struct sl_net_response a = { 0 };
    struct sl_err err = { 0 };
    SL_AUTO_FREE(net) *net = NULL;
    int fd = -1;

    if (argc < 4 || strlen(argv[1]) > SL_NET_PROXY_MAX)
        return 99;
    snprintf(rules.proxy, sizeof rules.proxy, "%s", argv[1]);
    sl_rc rc = sl_crypto_init(sl_os_real(), &err);
    if (rc == SL_OK)
        rc = sl_net_new(sl_os_real(), &rules, NULL, &net, &err);
    if (rc == SL_OK && strcmp(argv[2], "get") == 0)
        rc = sl_net_send_http_with_retries(
            net, &(struct sl_net_request){ .method = "GET", .url = argv[3] }, &a, &err);
    else if (rc == SL_OK && argc == 5)
        rc = sl_net_connect(net, argv[3], (unsigned)strtoul(argv[4], NULL, 10), &fd, &err);
    printf("rc %d, status %u: %s\n", (int)rc, a.status, err.text);
    return (int)rc;
}
