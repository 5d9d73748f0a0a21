/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: addresses of keepers and proxies. What is taken is in the shape that the rest of the
 * program counts on; what is escaped reads back as it was.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "net/net.h"

static void must(bool so)
{
    if (!so)
        abort();
}

static void read_back(const struct sl_net_url *u)
{
    char text[16 + 3 * sizeof u->path], path[3 * sizeof u->path];
    struct sl_view plain = { (const uint8_t *)u->path, strlen(u->path) };
    struct sl_net_url again;

    must(sl_net_url_percent_encode(plain, true, path, sizeof path));
    snprintf(text, sizeof text, "x://h%s", path);
    if (strlen(text) > SL_NET_URL_MAX)
        return;
    must(sl_net_url_parse(text, &again, NULL) == SL_OK && strcmp(again.path, u->path) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = malloc(size + 1);
    struct sl_net_url u;

    must(text != NULL);
    if (size > 0)
        memcpy(text, data, size);
    text[size] = '\0';
    if (sl_net_url_parse(text, &u, NULL) == SL_OK) {
        must(u.scheme[0] != '\0' && u.host[0] != '\0' && u.port <= 65535);
        must(u.path[0] == '\0' || u.path[0] == '/');
        (void)sl_net_url_is_loopback(&u);
        read_back(&u);
    }
    if (sl_net_check_proxy_url(text, NULL) == SL_OK)
        must(strncmp(text, "socks5h://", 10) == 0);
    free(text);
    return 0;
}
