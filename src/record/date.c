/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight record date: texts that nobody has dated get lines on a page, and authorities sign its
 * hash. They learn that somebody asked; not who, nor for what, nor for how much.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "desk/scribe.h"
#include "net/net.h"
#include "record/inside.h"

#define ANSWER_MS 30000u /* an authority that says nothing for so long is away */
#define DAY_S     86400  /* clocks that differ by less agree: one may be set to the wrong zone */

struct dating {
    struct sl *sl;
    struct sl_archive archive;
    struct sl_dated page;
    struct sl_buf replies[SL_AUTHORITIES_MAX];
    int64_t times[SL_AUTHORITIES_MAX]; /* that stand in them; 0: it has not signed */
    struct sl_record_dated *ret;
};

static void dating_free(struct dating **at)
{
    struct dating *d = *at;

    if (d == NULL)
        return;
    for (size_t i = 0; i < SL_AUTHORITIES_MAX; i++)
        sl_buf_clear(&d->replies[i]);
    sl_archive_clear(&d->archive);
    free(d);
}
#define AUTO_DATING __attribute__((cleanup(dating_free))) struct dating

/* ---- what has no date ---- */

struct lines {
    uint8_t (*at)[SL_SHA256_BYTES];
    size_t count;
};

/* `more` lines together, or none of them. */
static bool has_room(struct dating *d, const struct lines *l, size_t more)
{
    if (l->count + more > SL_DATED_LINES) {
        d->ret->left++;
        return false;
    }
    d->ret->texts++;
    return true;
}

/* Two lines each, whoever wrote the text: a date says nothing but that it exists. */
static sl_rc add_texts(struct dating *d, struct lines *to, struct sl_err *err)
{
    const struct sl_told_all *all = &d->archive.all;

    for (size_t i = 0; i < all->count; i++) {
        struct sl_told_lines l;
        SL_TRY(sl_told_lines_of(d->archive.open.vault, &all->at[i], &l, err));
        if (sl_dates_of(&d->archive.dates, &l, false) != NULL || !has_room(d, to, 2))
            continue;
        memcpy(to->at[to->count++], l.entry, sizeof l.entry);
        memcpy(to->at[to->count++], l.text, sizeof l.text);
    }
    return SL_OK;
}

/* What nobody here can read yet is dated by its entry: a statement is older than its opening. */
static sl_rc add_shut(struct dating *d, struct lines *to, struct sl_err *err)
{
    const struct sl_told_all *all = &d->archive.all;

    for (size_t i = 0; i < all->shut; i++) {
        struct sl_told_lines l = { 0 };
        SL_TRY(sl_entry_line_of(d->archive.open.vault, all->shut_at[i], &l, err));
        if (sl_dates_of(&d->archive.dates, &l, true) == NULL && has_room(d, to, 1))
            memcpy(to->at[to->count++], l.entry, sizeof l.entry);
    }
    return SL_OK;
}

static sl_rc fill_page(struct dating *d, struct sl_err *err)
{
    struct lines l = { .at = calloc(SL_DATED_LINES, sizeof *l.at) };

    SL_TRY(sl_have(l.at, err));
    sl_rc rc = add_texts(d, &l, err);
    if (rc == SL_OK)
        rc = add_shut(d, &l, err);
    if (rc == SL_OK)
        rc = sl_dated_fill((const uint8_t(*)[SL_SHA256_BYTES])l.at, l.count, &d->page, err);
    free(l.at);
    return rc;
}

/* ---- asking ---- */

static sl_rc ask(struct dating *d, const struct sl_authority *a,
                 const uint8_t hash[SL_SHA256_BYTES], struct sl_buf *reply, struct sl_stamp *ret,
                 struct sl_err *err)
{
    static const char *const headers[] = { "Content-Type: application/timestamp-query",
                                           "Accept: application/timestamp-reply" };
    struct sl_net_rules rules = d->archive.open.vault->net;
    SL_AUTO_FREE(net) *net = NULL;
    SL_AUTO_CLEAR(buf) request = sl_buf_upto(1024);
    uint8_t nonce[SL_STAMP_NONCE_BYTES];
    struct sl_net_answer answer;

    rules.silence_ms = ANSWER_MS;
    rules.tries = 1;
    sl_random(nonce, sizeof nonce);
    SL_TRY(sl_stamp_ask(hash, nonce, &request, err));
    SL_TRY(sl_net_new(sl_os_of(d->sl), &rules, NULL, &net, err));
    const struct sl_view body = sl_buf_view(&request);
    const struct sl_net_request q = { .method = "POST",
                                      .url = a->url,
                                      .headers = headers,
                                      .header_count = 2,
                                      .body = &body,
                                      .body_count = 1,
                                      .grow = reply };
    SL_TRY(sl_net_ask(net, &q, &answer, err));
    if (answer.status != 200)
        return sl_fail(err, SL_E_RETRY, _("it answers with status %u"), answer.status);
    return sl_stamp_check(sl_buf_view(reply), hash, nonce,
                          sl_buf_view(&d->archive.authorities.roots), ret, err);
}

static sl_rc ask_all(struct dating *d, struct sl_err *err)
{
    uint8_t *page = malloc(SL_DATED_PAGE_BYTES), hash[SL_SHA256_BYTES];

    SL_TRY(sl_have(page, err));
    sl_dated_page(&d->page, page);
    sl_sha256_of((struct sl_view){ page, SL_DATED_PAGE_BYTES }, hash);
    free(page);
    for (size_t i = 0; i < d->archive.authorities.count; i++) {
        const struct sl_authority *a = &d->archive.authorities.at[i];
        struct sl_err why = { 0 };
        struct sl_stamp stamp = { 0 };
        d->replies[i] = sl_buf_upto(SL_STAMP_REPLY_MAX);
        sl_rc rc = ask(d, a, hash, &d->replies[i], &stamp, &why);
        if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
            return sl_fail(err, rc, "%s", why.text);
        if (rc == SL_OK)
            d->times[i] = stamp.time;
        else
            sl_tell(d->sl, SL_SAY_WARNING, _("the authority '%s' has not signed: %s"), a->name,
                    why.text);
    }
    return SL_OK;
}

/* ---- whose clock is right ---- */

static bool agree(int64_t one, int64_t other)
{
    return one > other - DAY_S && one < other + DAY_S;
}

/* DATED-6. This machine's clock dates nothing, and is one witness among others. */
static bool is_borne_out(const struct dating *d, size_t which, int64_t now)
{
    bool is = agree(d->times[which], now);

    for (size_t i = 0; i < d->archive.authorities.count; i++)
        is |= i != which && d->times[i] != 0 && agree(d->times[which], d->times[i]);
    return is;
}

/* What is dated once is not dated again: a time that lies a year ahead would stay, and make a
 * statement younger than its denial. */
static void take_proofs(struct dating *d)
{
    const struct sl_os *os = sl_os_of(d->sl);
    struct timespec now = { 0 };
    bool ours = false;

    (void)os->clock(os->self, &now);
    for (size_t i = 0; i < d->archive.authorities.count; i++) {
        const char *name = d->archive.authorities.at[i].name;
        if (d->times[i] == 0)
            continue;
        if (!is_borne_out(d, i, now.tv_sec)) {
            sl_tell(d->sl, SL_SAY_WARNING,
                    _("the authority '%s' does not count: it signs the day %s, which no other "
                      "clock has"),
                    name, sl_day_of(d->times[i]).text);
            continue;
        }
        ours |= agree(d->times[i], now.tv_sec);
        (void)snprintf(d->ret->by, sizeof d->ret->by, "%s", name);
        d->page.proofs[d->page.count++] =
            (struct sl_dated_proof){ SL_DATED_RFC3161, sl_buf_view(&d->replies[i]) };
    }
    if (d->page.count > 0 && !ours)
        sl_tell(d->sl, SL_SAY_WARNING,
                _("this machine takes today for %s, and the authorities do not: theirs is the "
                  "date; set its clock"),
                sl_day_of(now.tv_sec).text);
}

/* ---- all of it ---- */

static sl_rc write_page(struct dating *d, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);

    SL_TRY(sl_dated_write(&d->page, &care, err));
    const struct sl_saying says = { .kind = SL_ENTRY_DATED, .care = sl_buf_view(&care) };
    return sl_scribe_once(d->sl, &d->archive.open, d->archive.journal, &says, 1, err);
}

/* Whether two who have signed are two: one firm may answer at two addresses. */
static sl_rc judge(struct dating *d, struct sl_err *err)
{
    if (d->page.count == 0)
        return sl_fail(err, SL_E_RETRY,
                       _("nothing is dated: no authority has signed\n  try again tomorrow"));
    SL_TRY(
        sl_dated_judge(&d->page, sl_buf_view(&d->archive.authorities.roots), &d->ret->since, err));
    SL_TRY(write_page(d, err));
    if (d->ret->since > 0)
        return SL_OK;
    return sl_fail(err, SL_E_RETRY,
                   _("dated by '%s' alone; it counts with a second one\n  try again tomorrow"),
                   d->ret->by);
}

sl_rc sl_record_date(struct sl *sl, const struct sl_home_at *at, struct sl_record_dated *ret,
                     struct sl_err *err)
{
    AUTO_DATING *d = calloc(1, sizeof *d);

    *ret = (struct sl_record_dated){ 0 };
    SL_TRY(sl_have(d, err));
    d->sl = sl;
    d->ret = ret;
    SL_TRY(sl_archive_open(sl, at, &d->archive, err));
    SL_TRY(fill_page(d, err));
    if (ret->texts == 0)
        return SL_OK;
    SL_TRY(ask_all(d, err));
    take_proofs(d);
    return judge(d, err);
}
