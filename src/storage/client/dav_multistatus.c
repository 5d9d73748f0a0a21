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

#include "base/message.h"
#include "net/net.h"
#include "xml/xml.h"

/* The nesting depth of each kind of XML element. */
enum { DEPTH_ROOT = 1, DEPTH_RESPONSE, DEPTH_PROPSTAT, DEPTH_PROP, DEPTH_VALUE, DEPTH_TYPE };

struct parser {
    sl_dav_resource_fn *each;
    void *ctx;
    bool is_multistatus, in_response, in_prop;
    bool response_failed; /* The status of the current <response> is not 2xx. */
    bool propstat_failed; /* The status of the current <propstat> is not 2xx. */
    /* The accepted properties, and those of the current <propstat>. */
    struct sl_dav_resource resource, pending;
};

static bool is_dav_element(const char *xmlns, const char *name, const char *expected)
{
    return xmlns != NULL && strcmp(xmlns, "DAV:") == 0 && strcmp(name, expected) == 0;
}

/* Returns true for a status line with a 2xx code, such as "HTTP/1.1 200 OK". */
static bool is_success_status(struct sl_view text)
{
    const uint8_t *separator = text.len > 0 ? memchr(text.at, ' ', text.len) : NULL;
    size_t at = separator != NULL ? (size_t)(separator - text.at) + 1 : text.len;

    return text.len - at >= 3 && text.at[at] == '2';
}

static void reset_properties(struct sl_dav_resource *resource)
{
    resource->is_folder = false;
    resource->bytes = resource->free_bytes = UINT64_MAX;
    resource->modified_s = -1;
}

static void reset_state_for_dav_element(struct parser *parser, const char *xmlns, const char *name,
                                        unsigned depth)
{
    if (depth == DEPTH_ROOT)
        parser->is_multistatus = is_dav_element(xmlns, name, "multistatus");
    if (depth == DEPTH_RESPONSE) {
        parser->in_response = is_dav_element(xmlns, name, "response");
        parser->response_failed = false;
        parser->resource.href[0] = '\0';
        reset_properties(&parser->resource);
    }
    if (depth == DEPTH_PROPSTAT) {
        parser->propstat_failed = false;
        reset_properties(&parser->pending);
    }
    if (depth == DEPTH_PROP)
        parser->in_prop = is_dav_element(xmlns, name, "prop");
}

static void parse_property(struct parser *parser, const char *xmlns, const char *name,
                           struct sl_view text)
{
    if (is_dav_element(xmlns, name, "getcontentlength"))
        parser->pending.bytes = sl_view_number(text);
    if (is_dav_element(xmlns, name, "quota-available-bytes"))
        parser->pending.free_bytes = sl_view_number(text);
    if (is_dav_element(xmlns, name, "getlastmodified"))
        parser->pending.modified_s = sl_net_parse_date(text);
}

/* Copies the properties of a successful <propstat> into the resource. */
static void copy_propstat_to_resource(struct parser *parser)
{
    parser->resource.is_folder |= parser->pending.is_folder;
    if (parser->pending.bytes != UINT64_MAX)
        parser->resource.bytes = parser->pending.bytes;
    if (parser->pending.free_bytes != UINT64_MAX)
        parser->resource.free_bytes = parser->pending.free_bytes;
    if (parser->pending.modified_s != -1)
        parser->resource.modified_s = parser->pending.modified_s;
}

static void apply_response_element(struct parser *parser, const char *xmlns, const char *name,
                                   struct sl_view text)
{
    if (is_dav_element(xmlns, name, "href") && text.len <= SL_DAV_HREF_MAX &&
        (text.len == 0 || memchr(text.at, '\0', text.len) == NULL)) {
        if (text.len > 0)
            memcpy(parser->resource.href, text.at, text.len);
        parser->resource.href[text.len] = '\0';
    }
    if (is_dav_element(xmlns, name, "status"))
        parser->response_failed = !is_success_status(text);
    if (is_dav_element(xmlns, name, "propstat") && !parser->propstat_failed)
        copy_propstat_to_resource(parser);
}

static sl_rc parse_multistatus_element(void *ctx, const char *xmlns, const char *name,
                                       unsigned depth, struct sl_view text, struct sl_err *err)
{
    struct parser *parser = ctx;

    if (text.at == NULL)
        reset_state_for_dav_element(parser, xmlns, name, depth);
    if (!parser->is_multistatus)
        return sl_fail(err, SL_E_BROKEN, _("the response is not from a WebDAV server"));
    if (text.at == NULL || depth == DEPTH_ROOT || !parser->in_response)
        return SL_OK;
    if (depth == DEPTH_TYPE && parser->in_prop && is_dav_element(xmlns, name, "collection"))
        parser->pending.is_folder = true;
    if (depth == DEPTH_VALUE && parser->in_prop)
        parse_property(parser, xmlns, name, text);
    if (depth == DEPTH_PROP && is_dav_element(xmlns, name, "status"))
        parser->propstat_failed = !is_success_status(text);
    if (depth == DEPTH_PROPSTAT)
        apply_response_element(parser, xmlns, name, text);
    if (depth == DEPTH_RESPONSE && !parser->response_failed)
        return parser->each(parser->ctx, &parser->resource, err);
    return SL_OK;
}

sl_rc sl_dav_multistatus_parse(struct sl_view in, sl_dav_resource_fn *each, void *ctx,
                               struct sl_err *err)
{
    struct parser parser = { .each = each, .ctx = ctx };

    return sl_xml_parse_small_document(in, parse_multistatus_element, &parser, err);
}

/* ---- extracting a file's name from a URL in a WebDAV listing ---- */

/* Advances *href to the path in "http://host:port/path". Returns false if the URL names another
 * host. */
static bool skip_matching_host(const char **href, const char *host)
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

bool sl_dav_child_name_from_href(const char *href, const char *host, const char *path, char *ret,
                                 size_t capacity)
{
    char decoded[SL_DAV_HREF_MAX + 1];
    size_t len = strlen(path);

    if (!skip_matching_host(&href, host) ||
        !sl_net_url_percent_decode(sl_view_of(href), decoded, sizeof decoded))
        return false;
    size_t decoded_len = strlen(decoded);
    /* The href is the folder itself, without its trailing '/'. */
    if (decoded_len + 1 == len && memcmp(decoded, path, decoded_len) == 0) {
        ret[0] = '\0';
        return capacity > 0;
    }
    if (decoded_len < len || memcmp(decoded, path, len) != 0)
        return false;
    char *name = decoded + len;
    size_t name_len = decoded_len - len;
    if (name_len > 0 && name[name_len - 1] == '/')
        name[--name_len] = '\0';
    if (strchr(name, '/') != NULL || name_len >= capacity)
        return false;
    memcpy(ret, name, name_len + 1);
    return true;
}
