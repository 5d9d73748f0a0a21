/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Warns when a command is waiting for a keeper and no data moves in either direction. Users mistake
 * minutes without output for a hang, so the warning names the keeper. Sending footage never waits
 * like this: see transfer/upload_spill.c.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/library_state.h"
#include "net/net.h"
#include "production/production.h"

#define NS_PER_S            UINT64_C(1000000000)
#define WARNING_INTERVAL_NS (60 * NS_PER_S) /* minimum time between two warnings about one keeper */

/* The endpoint may be a subdomain of the keeper's host, because S3 can put the bucket's name before
 * the host name. */
static bool url_matches_endpoint(const char *url, const struct sl_net_url *endpoint)
{
    struct sl_net_url u;

    if (sl_net_url_parse(url, &u, NULL) != SL_OK || (u.port != 0 && u.port != endpoint->port))
        return false;
    size_t host_len = strlen(u.host), len = strlen(endpoint->host);
    return len >= host_len && strcmp(endpoint->host + len - host_len, u.host) == 0 &&
           (len == host_len || endpoint->host[len - host_len - 1] == '.');
}

/* Returns the keeper's index, or the number of keepers if none or several are at this host. */
static size_t find_keeper_by_host(const struct sl_vault *v, const char *host)
{
    char url[400];
    struct sl_net_url endpoint;
    size_t found = v->keeper_count;

    (void)snprintf(url, sizeof url, "http://%s/", host);
    if (sl_net_url_parse(url, &endpoint, NULL) != SL_OK)
        return found;
    for (size_t i = 0; i < v->keeper_count; i++) {
        if (!url_matches_endpoint(v->keepers[i].url, &endpoint))
            continue;
        if (found != v->keeper_count)
            return v->keeper_count;
        found = i;
    }
    return found;
}

/* Returns how many seconds the user has waited for this keeper, or 0 if a warning was given
 * recently. `seconds` covers only the current attempt, so the total is counted from the first. If
 * several threads wait for one keeper, only the first one warns. */
static unsigned throttle_warning_get_seconds_waited(struct sl *sl, size_t keeper_index,
                                                    unsigned seconds)
{
    uint64_t now = sl->os->monotonic_ns(sl->os->self);
    uint64_t last = atomic_load(&sl->stalls[keeper_index].warned_ns);

    if ((last != 0 && now - last < WARNING_INTERVAL_NS) ||
        !atomic_compare_exchange_strong(&sl->stalls[keeper_index].warned_ns, &last, now))
        return 0;
    /* There was no recent warning, so this is a new stall. */
    if (last == 0 || now - last > 3 * WARNING_INTERVAL_NS)
        atomic_store(&sl->stalls[keeper_index].since_ns, now - seconds * NS_PER_S);
    return (unsigned)((now - atomic_load(&sl->stalls[keeper_index].since_ns)) / NS_PER_S);
}

void sl_production_mark_stalled(struct sl *sl, size_t keeper_index)
{
    uint64_t now = sl->os->monotonic_ns(sl->os->self);

    atomic_store(&sl->stalls[keeper_index].since_ns, now);
    atomic_store(&sl->stalls[keeper_index].warned_ns, now);
}

bool sl_production_stalled_recently(const struct sl *sl, size_t keeper_index)
{
    uint64_t last = atomic_load(&sl->stalls[keeper_index].warned_ns);

    return last != 0 && sl->os->monotonic_ns(sl->os->self) - last < WARNING_INTERVAL_NS;
}

void sl_production_warn_stalled(void *ctx, const char *host, unsigned seconds)
{
    const struct sl_vault *v = ctx;
    struct sl *sl = v->net.ctx;
    size_t keeper_index = find_keeper_by_host(v, host);
    unsigned waited = throttle_warning_get_seconds_waited(sl, keeper_index, seconds);

    if (waited == 0)
        return;
    sl_warn(
        sl,
        SL_TAG("keeper-stalled", .keeper = sl_printable(keeper_index < v->keeper_count
                                                            ? v->keepers[keeper_index].alias
                                                            : host)
                                               .text),
        _("keeper '%s': no data has been transferred for %u s; still trying\n"
          "  some networks allow small requests but block large ones"),
        sl_printable(keeper_index < v->keeper_count ? v->keepers[keeper_index].alias : host).text,
        waited);
}
