/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight testimony date`: puts a salted hash (a line) for each testimony without a timestamp on
 * a page, and has RFC 3161 timestamp authorities sign the page's hash. They learn that someone
 * asked, but not who, for what, or for how many testimonies.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/entry_writer.h"
#include "keeper/remote_requests.h"
#include "testimony/internal.h"

#define ANSWER_MS 30000u /* an authority that says nothing for so long is away */
#define DAY_S     86400  /* clocks that differ by less agree: one may be set to the wrong zone */

struct dating {
    struct sl *sl;
    struct sl_archive archive;
    struct sl_dated_page page;
    struct sl_buf replies[SL_AUTHORITIES_MAX], roots[SL_AUTHORITIES_MAX];
    int64_t times[SL_AUTHORITIES_MAX]; /* that stand in them; 0: it has not signed */
    unsigned again;                    /* texts on the page that have an unchecked date */
    int64_t earliest;                  /* of those dates */
    struct sl_record_dated *ret;
};

static void dating_free(struct dating **at)
{
    struct dating *d = *at;

    if (d == NULL)
        return;
    for (size_t i = 0; i < SL_AUTHORITIES_MAX; i++) {
        sl_buf_clear(&d->replies[i]);
        sl_buf_clear(&d->roots[i]);
    }
    sl_dated_page_clear(&d->page);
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

static void note_unchecked(struct dating *d, const struct sl_told_lines *l, unsigned by)
{
    const struct sl_dated_page *page = sl_dates_of(&d->archive.dates, l, by).unchecked;

    if (page != NULL && (d->again++ == 0 || page->unchecked < d->earliest))
        d->earliest = page->unchecked;
}

/* Whoever wrote the text: a date says nothing but that it exists. No line that has a checked date
 * is repeated (DATED-8). An unchecked date does not prevent a new one, since it may be forged. */
static sl_rc add_texts(struct dating *d, struct lines *to, struct sl_err *err)
{
    const struct sl_told_all *all = &d->archive.all;

    for (size_t i = 0; i < all->count; i++) {
        struct sl_told_lines l;
        SL_TRY(sl_told_lines_of(d->archive.open.vault, &all->at[i], &l, err));
        if (sl_dates_of(&d->archive.dates, &l, SL_BY_TEXT).checked != NULL)
            continue;
        const bool entry = sl_dates_of(&d->archive.dates, &l, SL_BY_ENTRY).checked == NULL;
        if (!has_room(d, to, entry ? 2 : 1))
            continue;
        note_unchecked(d, &l, SL_BY_TEXT | SL_BY_ENTRY);
        if (entry)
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
        if (sl_dates_of(&d->archive.dates, &l, SL_BY_ENTRY).checked != NULL || !has_room(d, to, 1))
            continue;
        note_unchecked(d, &l, SL_BY_ENTRY);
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
        rc = sl_dated_fill((const uint8_t(*)[SL_SHA256_BYTES])l.at, l.count, &d->page.d, err);
    free(l.at);
    return rc;
}

/* ---- asking ---- */

static sl_rc ask(struct dating *d, const struct sl_authority *a,
                 const uint8_t hash[SL_SHA256_BYTES], struct sl_buf *reply, struct sl_stamp *ret,
                 struct sl_err *err)
{
    struct sl_net_rules rules = d->archive.open.vault->net;
    SL_AUTO_CLEAR(buf) request = sl_buf_upto(1024);
    uint8_t nonce[SL_STAMP_NONCE_BYTES];

    rules.silence_ms = ANSWER_MS;
    rules.tries = 1;
    sl_random(nonce, sizeof nonce);
    SL_TRY(sl_stamp_ask(hash, nonce, &request, err));
    SL_TRY(sl_remote_timestamp(sl_os_of(d->sl), &rules, a->url, sl_buf_view(&request), reply, err));
    return sl_stamp_check(sl_buf_view(reply), hash, nonce,
                          sl_buf_view(&d->archive.authorities.roots), ret, err);
}

static sl_rc ask_all(struct dating *d, struct sl_err *err)
{
    const struct sl_view trusted = sl_buf_view(&d->archive.authorities.roots);
    uint8_t hash[SL_SHA256_BYTES];

    sl_dated_hash(&d->page.d, hash);
    for (size_t i = 0; i < d->archive.authorities.count; i++) {
        const struct sl_authority *a = &d->archive.authorities.at[i];
        struct sl_err why = { 0 };
        struct sl_stamp stamp = { 0 };
        d->replies[i] = sl_buf_upto(SL_STAMP_REPLY_MAX);
        sl_rc rc = ask(d, a, hash, &d->replies[i], &stamp, &why);
        d->roots[i] = sl_buf_upto(SL_STAMP_ROOT_MAX);
        if (rc == SL_OK)
            rc = sl_stamp_root(sl_buf_view(&d->replies[i]), trusted, true, &d->roots[i], &why);
        if (rc == SL_E_CANCELLED)
            return sl_fail(err, rc, "%s", why.text);
        if (rc == SL_OK)
            d->times[i] = stamp.time;
        else
            sl_tell(d->sl, SL_SAY_WARNING,
                    _("timestamp authority '%s' did not sign a timestamp for the testimonies: %s"),
                    a->name, why.text);
    }
    return SL_OK;
}

/* ---- proofs on a page ---- */

static bool fits(const struct sl_dated *page, size_t proofs, size_t bytes)
{
    for (size_t i = 0; i < page->count; i++)
        bytes += page->proofs[i].bytes.len;
    return page->count + proofs <= SL_DATED_PROOFS_MAX && bytes <= SL_DATED_PROOFS_BYTES;
}

/* False: the page has it already, or has no space. */
static bool add_root(struct sl_dated *page, struct sl_view root)
{
    if (sl_dated_has_root(page, root) || !fits(page, 1, root.len))
        return false;
    page->proofs[page->count++] = (struct sl_dated_proof){ SL_DATED_ROOT, root };
    return true;
}

/* Replies come first, because earlier releases number their files in an export by position. Space
 * is reserved for the root of each. */
static void add_proofs(struct dating *d, const bool valid[SL_AUTHORITIES_MAX])
{
    struct sl_dated *page = &d->page.d;
    struct sl_view roots[SL_AUTHORITIES_MAX];
    size_t count = 0, reserved = 0;

    for (size_t i = 0; i < d->archive.authorities.count; i++) {
        const char *name = d->archive.authorities.at[i].name;
        if (!valid[i])
            continue;
        if (!fits(page, count + 2, reserved + d->replies[i].len + d->roots[i].len)) {
            sl_tell(d->sl, SL_SAY_WARNING,
                    _("the timestamp from authority '%s' is not stored: it does not fit into the "
                      "journal entry, so it cannot serve as proof of the testimonies' date"),
                    name);
            continue;
        }
        (void)snprintf(d->ret->by, sizeof d->ret->by, "%s", name);
        page->proofs[page->count++] =
            (struct sl_dated_proof){ SL_DATED_RFC3161, sl_buf_view(&d->replies[i]) };
        roots[count++] = sl_buf_view(&d->roots[i]);
        reserved += d->roots[i].len;
    }
    for (size_t i = 0; i < count; i++)
        (void)add_root(page, roots[i]);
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
    bool ours = false, valid[SL_AUTHORITIES_MAX] = { false };

    (void)os->clock(os->self, &now);
    for (size_t i = 0; i < d->archive.authorities.count; i++) {
        const char *name = d->archive.authorities.at[i].name;
        if (d->times[i] == 0)
            continue;
        if (!is_borne_out(d, i, now.tv_sec)) {
            sl_tell(d->sl, SL_SAY_WARNING,
                    _("timestamp authority '%s' is ignored: it signed the date %s, which no other "
                      "clock agrees with"),
                    name, sl_day_of(d->times[i]).text);
            continue;
        }
        ours |= agree(d->times[i], now.tv_sec);
        valid[i] = true;
    }
    add_proofs(d, valid);
    if (d->page.d.count > 0 && !ours)
        sl_tell(d->sl, SL_SAY_WARNING,
                _("this machine's date, %s, differs from the timestamp authorities' date, which is "
                  "used instead; set the clock"),
                sl_day_of(now.tv_sec).text);
}

/* ---- all of it ---- */

static sl_rc write_page(struct dating *d, const struct sl_dated *page, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);

    SL_TRY(sl_dated_write(page, &care, err));
    const struct sl_saying says = { .kind = SL_ENTRY_DATED, .care = sl_buf_view(&care) };
    return sl_scribe_once(d->sl, &d->archive.open, d->archive.journal, &says, 1, err);
}

static bool is_stored_with_roots(const struct sl_dates *all, const struct sl_dated_page *page)
{
    for (size_t i = 0; i < all->count; i++) {
        const struct sl_dated_page *other = &all->at[i];
        if (!other->trusted || other->since != page->since ||
            memcmp(other->hash, page->hash, sizeof page->hash) != 0)
            continue;
        for (size_t k = 0; k < other->d.count; k++)
            if (other->d.proofs[k].kind == SL_DATED_ROOT)
                return true;
    }
    return false;
}

/* A page that was stored without its roots is stored again with them, for the other homes. */
static sl_rc store_roots(struct dating *d, struct sl_err *err)
{
    const struct sl_dates *all = &d->archive.dates;

    for (size_t i = 0; i < all->count; i++) {
        const struct sl_dated_page *page = &all->at[i];
        bool added = false;
        if (page->since == 0 || !page->trusted || is_stored_with_roots(all, page))
            continue;
        struct sl_dated copy = page->d;
        for (size_t k = 0; k < page->d.count; k++)
            if (page->replies[k].state == SL_REPLY_CHECKED)
                added |= add_root(&copy, sl_buf_view(&page->replies[k].root));
        if (added)
            SL_TRY(write_page(d, &copy, err));
    }
    return SL_OK;
}

/* Whether two who have signed are two: one firm may answer at two addresses. */
static sl_rc judge(struct dating *d, struct sl_err *err)
{
    if (d->page.d.count == 0)
        return sl_fail(err, SL_E_RETRY,
                       _("nothing was timestamped: no timestamp authority signed a proof of the "
                         "testimonies' date\n"
                         "  try again tomorrow"));
    SL_TRY(sl_dated_judge(&d->page, sl_buf_view(&d->archive.authorities.roots),
                          &d->archive.kept_roots, err));
    d->ret->since = d->page.since;
    SL_TRY(write_page(d, &d->page.d, err));
    if (d->ret->since > 0)
        return SL_OK;
    return sl_fail(err, SL_E_RETRY,
                   _("only '%s' timestamped the testimonies; the date needs a second timestamp "
                     "authority to count\n"
                     "  try again tomorrow"),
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
    SL_TRY(store_roots(d, err));
    SL_TRY(fill_page(d, err));
    if (ret->texts == 0)
        return SL_OK;
    if (d->again > 0)
        sl_tell(sl, SL_SAY_WARNING,
                _("testimonies with an unverified timestamp, because the timestamp authority's "
                  "root certificate is not trusted here: %u; the earliest is %s\n"
                  "  they keep that timestamp, and a second one is being requested"),
                d->again, sl_day_of(d->earliest).text);
    SL_TRY(ask_all(d, err));
    take_proofs(d);
    return judge(d, err);
}
