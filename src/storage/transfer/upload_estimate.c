/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Estimates and formats the time left to upload proxy clips and originals.
 */
#include "transfer/upload_estimate.h"

#include <stdio.h>
#include <stdlib.h>

#define MINUTE UINT64_C(60)
#define HOUR   (60 * MINUTE)
#define DAY    (24 * HOUR)

struct sl_span sl_span_of(uint64_t s)
{
    uint64_t minutes = s / MINUTE + 1, hours = (s + HOUR - 1) / HOUR, days = (s + DAY - 1) / DAY;
    struct sl_span ret;

    if (s > 2 * DAY)
        (void)snprintf(ret.text, sizeof ret.text, N_("%llu day", "%llu days", days),
                       (unsigned long long)days);
    else if (s > 2 * HOUR)
        (void)snprintf(ret.text, sizeof ret.text, N_("%llu hour", "%llu hours", hours),
                       (unsigned long long)hours);
    else
        (void)snprintf(ret.text, sizeof ret.text, N_("%llu minute", "%llu minutes", minutes),
                       (unsigned long long)minutes);
    return ret;
}

static int by_size(const void *a, const void *b)
{
    const uint64_t *x = a, *y = b;

    return (*x > *y) - (*x < *y);
}

struct left {            /* of one sort */
    uint64_t first, all; /* bytes until as many have it as give it back; until all have it */
    unsigned have;       /* have it now */
};

/* Those who lack least come first: see upload_scheduler.h. */
static struct left left_of(const struct sl_outlook *o, bool copies)
{
    uint64_t lacks[SL_KEEPERS_MAX];
    struct left l = { 0 };

    for (unsigned i = 0; i < o->count; i++) {
        lacks[i] = copies ? o->lacks[i].copies : o->lacks[i].all - o->lacks[i].copies;
        l.all += lacks[i];
        l.have += lacks[i] == 0 ? 1 : 0;
    }
    qsort(lacks, o->count, sizeof *lacks, by_size);
    for (unsigned i = 0; i < o->count && i < o->need; i++)
        l.first += lacks[i];
    return l;
}

bool sl_outlook_copies(const struct sl_outlook *o, bool had_copies, char ret[SL_OUTLOOK_TEXT])
{
    struct left l = left_of(o, true);

    ret[0] = '\0';
    if (o->count < o->need || (!had_copies && l.all == 0))
        return false;
    if (l.have >= o->need)
        (void)snprintf(
            ret, SL_OUTLOOK_TEXT,
            _("proxy clips: uploaded to %u of %u remote keepers; any %u can restore them"), l.have,
            o->count, o->need);
    else if (o->bytes_s > 0)
        (void)snprintf(ret, SL_OUTLOOK_TEXT,
                       _("proxy clips: %s to send; they can be restored from remote keepers in %s"),
                       sl_amount_of(l.all).text, sl_span_of(l.first / o->bytes_s).text);
    return l.have >= o->need;
}

/* Before them go the small copies. */
void sl_outlook_originals(const struct sl_outlook *o, char ret[SL_OUTLOOK_TEXT])
{
    struct left l = left_of(o, false), copies = left_of(o, true);

    ret[0] = '\0';
    if (l.all == 0 || o->bytes_s == 0)
        return;
    uint64_t all_s = (copies.all + l.all) / o->bytes_s;
    if (l.have >= o->need || o->count <= o->need)
        (void)snprintf(
            ret, SL_OUTLOOK_TEXT,
            _("originals: %s to send; at this speed, all remote keepers will have them in %s"),
            sl_amount_of(l.all).text, sl_span_of(all_s).text);
    else
        (void)snprintf(ret, SL_OUTLOOK_TEXT,
                       _("originals: %s to send; at this speed, %u remote keepers will have them "
                         "in %s, and all %u in %s"),
                       sl_amount_of(l.all).text, o->need,
                       sl_span_of((copies.all + l.first) / o->bytes_s).text, o->count,
                       sl_span_of(all_s).text);
}
