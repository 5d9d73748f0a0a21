/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses WebDAV Multi-Status XML: multistatus / response / (href, status, propstat / (prop,
 * status)). Elements are matched by namespace, because servers use different prefixes. A propstat's
 * status comes last, so its properties are held until then.
 */
#include "client/dav_multistatus.h"

#include <assert.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "base/message.h"
#include "net/net.h"
#include "xml/xml.h"

enum { ROOT = 1, RESPONSE, PART, PROP, VALUE, TYPE }; /* how deep each stands */

struct reading {
    sl_dav_each *each;
    void *who;
    bool is_multistatus, in_response, in_prop;
    bool gone;                          /* a status of the whole response that is no success */
    bool refused;                       /* a status of the propstat at hand that is none */
    struct sl_dav_thing thing, waiting; /* what is known; what the propstat at hand says */
};

static bool is(const char *space, const char *name, const char *wanted)
{
    return space != NULL && strcmp(space, "DAV:") == 0 && strcmp(name, wanted) == 0;
}

/* "HTTP/1.1 200 OK" */
static bool is_success(struct sl_view text)
{
    const uint8_t *blank = text.len > 0 ? memchr(text.at, ' ', text.len) : NULL;
    size_t at = blank != NULL ? (size_t)(blank - text.at) + 1 : text.len;

    return text.len - at >= 3 && text.at[at] == '2';
}

static void forget(struct sl_dav_thing *t)
{
    t->is_folder = false;
    t->bytes = t->free = UINT64_MAX;
    t->changed_s = -1;
}

static void begin(struct reading *r, const char *space, const char *name, unsigned depth)
{
    if (depth == ROOT)
        r->is_multistatus = is(space, name, "multistatus");
    if (depth == RESPONSE) {
        r->in_response = is(space, name, "response");
        r->gone = false;
        r->thing.href[0] = '\0';
        forget(&r->thing);
    }
    if (depth == PART) {
        r->refused = false;
        forget(&r->waiting);
    }
    if (depth == PROP)
        r->in_prop = is(space, name, "prop");
}

static void value(struct reading *r, const char *space, const char *name, struct sl_view text)
{
    if (is(space, name, "getcontentlength"))
        r->waiting.bytes = sl_view_number(text);
    if (is(space, name, "quota-available-bytes"))
        r->waiting.free = sl_view_number(text);
    if (is(space, name, "getlastmodified"))
        r->waiting.changed_s = sl_dav_date(text);
}

/* What the propstat says is so. */
static void believe(struct reading *r)
{
    r->thing.is_folder |= r->waiting.is_folder;
    if (r->waiting.bytes != UINT64_MAX)
        r->thing.bytes = r->waiting.bytes;
    if (r->waiting.free != UINT64_MAX)
        r->thing.free = r->waiting.free;
    if (r->waiting.changed_s != -1)
        r->thing.changed_s = r->waiting.changed_s;
}

static void end_part(struct reading *r, const char *space, const char *name, struct sl_view text)
{
    if (is(space, name, "href") && text.len <= SL_DAV_HREF_MAX &&
        (text.len == 0 || memchr(text.at, '\0', text.len) == NULL)) {
        if (text.len > 0)
            memcpy(r->thing.href, text.at, text.len);
        r->thing.href[text.len] = '\0';
    }
    if (is(space, name, "status"))
        r->gone = !is_success(text);
    if (is(space, name, "propstat") && !r->refused)
        believe(r);
}

static sl_rc element(void *who, const char *space, const char *name, unsigned depth,
                     struct sl_view text, struct sl_err *err)
{
    struct reading *r = who;

    if (text.at == NULL)
        begin(r, space, name, depth);
    if (!r->is_multistatus)
        return sl_fail(err, SL_E_BROKEN, _("the response is not from a WebDAV server"));
    if (text.at == NULL || depth == ROOT || !r->in_response)
        return SL_OK;
    if (depth == TYPE && r->in_prop && is(space, name, "collection"))
        r->waiting.is_folder = true;
    if (depth == VALUE && r->in_prop)
        value(r, space, name, text);
    if (depth == PROP && is(space, name, "status"))
        r->refused = !is_success(text);
    if (depth == PART)
        end_part(r, space, name, text);
    if (depth == RESPONSE && !r->gone)
        return r->each(r->who, &r->thing, err);
    return SL_OK;
}

sl_rc sl_dav_multistatus_read(struct sl_view in, sl_dav_each *each, void *who, struct sl_err *err)
{
    struct reading r = { .each = each, .who = who };

    return sl_xml_read(in, element, &r, err);
}

/* ---- dates ---- */

static bool digits(const uint8_t *at, size_t count, int *ret)
{
    *ret = 0;
    for (size_t i = 0; i < count; i++) {
        if (at[i] < '0' || at[i] > '9')
            return false;
        *ret = *ret * 10 + (at[i] - '0');
    }
    return true;
}

int64_t sl_dav_date(struct sl_view text)
{
    static const char months[] = "JanFebMarAprMayJunJulAugSepOctNovDec";
    const uint8_t *at = text.at;
    struct tm tm = { 0 };
    int year = 0;

    if (text.len != 29 || memcmp(at + 3, ", ", 2) != 0 || memcmp(at + 25, " GMT", 4) != 0 ||
        at[7] != ' ' || at[11] != ' ' || at[16] != ' ' || at[19] != ':' || at[22] != ':')
        return -1;
    while (tm.tm_mon < 12 && memcmp(months + (ptrdiff_t)tm.tm_mon * 3, at + 8, 3) != 0)
        tm.tm_mon++;
    if (tm.tm_mon == 12 || !digits(at + 5, 2, &tm.tm_mday) || !digits(at + 12, 4, &year) ||
        !digits(at + 17, 2, &tm.tm_hour) || !digits(at + 20, 2, &tm.tm_min) ||
        !digits(at + 23, 2, &tm.tm_sec) || tm.tm_mday < 1 || tm.tm_mday > 31 || year < 1970 ||
        tm.tm_hour > 23 || tm.tm_min > 59 || tm.tm_sec > 60)
        return -1;
    tm.tm_year = year - 1900;
    return timegm(&tm);
}

/* ---- addresses ---- */

/* "http://host:port/path": step over what stands before the path, if the host is this one. */
static bool skip_host(const char **href, const char *host)
{
    const char *at = strstr(*href, "://");
    size_t len = strlen(host);

    if ((*href)[0] == '/')
        return true;
    if (at == NULL ||
        (strncasecmp(*href, "http://", 7) != 0 && strncasecmp(*href, "https://", 8) != 0))
        return false;
    at += 3;
    bool bracket = *at == '[';
    at += bracket;
    if (strncasecmp(at, host, len) != 0)
        return false;
    at += len;
    if (bracket && *at++ != ']')
        return false;
    if (*at == ':')
        at += 1 + strspn(at + 1, "0123456789");
    *href = at;
    return *at == '/';
}

bool sl_dav_name(const char *href, const char *host, const char *path, char *ret, size_t room)
{
    char whole[SL_DAV_HREF_MAX + 1];
    size_t len = strlen(path);

    if (!skip_host(&href, host) || !sl_url_unescape(sl_view_of(href), whole, sizeof whole))
        return false;
    size_t have = strlen(whole);
    if (have + 1 == len && memcmp(whole, path, have) == 0) { /* the folder, without its '/' */
        ret[0] = '\0';
        return room > 0;
    }
    if (have < len || memcmp(whole, path, len) != 0)
        return false;
    char *name = whole + len;
    size_t left = have - len;
    if (left > 0 && name[left - 1] == '/')
        name[--left] = '\0';
    if (strchr(name, '/') != NULL || left >= room)
        return false;
    memcpy(ret, name, left + 1);
    return true;
}
