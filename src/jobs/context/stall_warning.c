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
#include "context/production.h"
#include "net/net.h"

#define NS_PER_S UINT64_C(1000000000)
#define AGAIN_NS (60 * NS_PER_S) /* between two words on one keeper */

/* A bucket may stand before the host in its address. */
static bool is_at(const char *url, const struct sl_url *there)
{
    struct sl_url u;

    if (sl_url_read(url, &u, NULL) != SL_OK || (u.port != 0 && u.port != there->port))
        return false;
    size_t own = strlen(u.host), len = strlen(there->host);
    return len >= own && strcmp(there->host + len - own, u.host) == 0 &&
           (len == own || there->host[len - own - 1] == '.');
}

/* Which keeper that is; keeper_count: none, or one of several. */
static size_t find(const struct sl_vault *v, const char *where)
{
    char url[400];
    struct sl_url there;
    size_t found = v->keeper_count;

    (void)snprintf(url, sizeof url, "http://%s/", where);
    if (sl_url_read(url, &there, NULL) != SL_OK)
        return found;
    for (size_t i = 0; i < v->keeper_count; i++) {
        if (!is_at(v->keepers[i].url, &there))
            continue;
        if (found != v->keeper_count)
            return v->keeper_count;
        found = i;
    }
    return found;
}

/* Several threads may wait for one keeper: the first that comes speaks. Each try begins anew, and
 * the person has waited since the first: so many seconds; 0: it was said a moment ago. */
static unsigned due_after(struct sl *sl, size_t place, unsigned seconds)
{
    uint64_t now = sl->os->monotonic_ns(sl->os->self);
    uint64_t last = atomic_load(&sl->quiet[place].told_ns);

    if ((last != 0 && now - last < AGAIN_NS) ||
        !atomic_compare_exchange_strong(&sl->quiet[place].told_ns, &last, now))
        return 0;
    if (last == 0 || now - last > 3 * AGAIN_NS) /* another time */
        atomic_store(&sl->quiet[place].since_ns, now - seconds * NS_PER_S);
    return (unsigned)((now - atomic_load(&sl->quiet[place].since_ns)) / NS_PER_S);
}

void sl_quiet_note(struct sl *sl, size_t place)
{
    uint64_t now = sl->os->monotonic_ns(sl->os->self);

    atomic_store(&sl->quiet[place].since_ns, now);
    atomic_store(&sl->quiet[place].told_ns, now);
}

bool sl_quiet_lately(const struct sl *sl, size_t place)
{
    uint64_t last = atomic_load(&sl->quiet[place].told_ns);

    return last != 0 && sl->os->monotonic_ns(sl->os->self) - last < AGAIN_NS;
}

void sl_vault_quiet(void *who, const char *where, unsigned seconds)
{
    const struct sl_vault *v = who;
    struct sl *sl = v->net.who;
    size_t place = find(v, where);
    unsigned waited = due_after(sl, place, seconds);

    if (waited == 0)
        return;
    sl_tell(sl, SL_SAY_WARNING,
            _("keeper '%s': no data has been transferred for %u s; still trying\n"
              "  some networks allow small requests but block large ones"),
            sl_show(place < v->keeper_count ? v->keepers[place].alias : where).text, waited);
}
