/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The S3 keeper: s3://host[:port]/bucket[/prefix], with objects at [prefix/]<folder's id in
 * hex>/{f,s}/<2 hex>/<32 hex>. Safelight never creates buckets.
 *
 * Write-once relies on If-None-Match, which some stores ignore. A HEAD request precedes each PUT
 * until the store is seen to honour it, and always if the store is seen to ignore it. There, two
 * writers could overwrite each other between HEAD and PUT. Only one writer generates each name, so
 * this takes two simultaneous runs from the same key folder, and `status` reports such a keeper.
 */
#include "client/s3.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "keeper/credentials.h"
#include "net/net.h"

static sl_rc fail_invalid_url(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("an S3 keeper's address must be s3://HOST[:PORT]/BUCKET[/PREFIX]\n"
                     "  a bucket name has 3 to 63 characters: a-z, 0-9, '.' and '-'"));
}

static void s3_free(struct sl_keeper *keeper)
{
    struct s3_keeper *k = as_s3_keeper(keeper);

    sl_net_free(k->net);
    sl_tls_trust_clear(&k->trust);
    free(k);
}

/* ---- parsing an S3 keeper's address and labels, and opening the keeper ---- */

/* Upper case and '_' are accepted because S3 allowed them in its first years, and some buckets
 * still have them. */
static bool is_bucket_name(const char *at, size_t len)
{
    static const char ALLOWED[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";

    return len >= 3 && len <= 63 && strspn(at, ALLOWED) >= len && at[0] != '.';
}

static sl_rc parse_bucket_path(struct s3_keeper *k, const struct sl_net_url *u,
                               const struct sl_id *folder, struct sl_err *err)
{
    const char *bucket = u->path[0] == '/' ? u->path + 1 : "";
    size_t len = strcspn(bucket, "/");
    const char *prefix = bucket[len] == '/' ? bucket + len + 1 : "";
    size_t prefix_len = strlen(prefix);
    char hex[SL_ID_TEXT];

    if (!is_bucket_name(bucket, len) || u->user[0] != '\0')
        return fail_invalid_url(err);
    while (prefix_len > 0 && prefix[prefix_len - 1] == '/')
        prefix_len--;
    (void)snprintf(k->bucket, sizeof k->bucket, "%.*s", (int)len, bucket);
    sl_id_text(folder, hex);
    int root_len = snprintf(k->root, sizeof k->root, "%.*s%s%s/", (int)prefix_len, prefix,
                            prefix_len > 0 ? "/" : "", hex);
    if (root_len < 0 || (size_t)root_len + SL_OBJECT_TEXT > sizeof k->root)
        return sl_fail(err, SL_E_USAGE,
                       _("the path after the bucket's name in an S3 keeper's address is too long"));
    return SL_OK;
}

static sl_rc parse_s3_labels(struct s3_keeper *k, const char *labels, struct sl_err *err)
{
    char style[16], days[16], region[SL_S3_REGION_MAX + 2];

    sl_keeper_get_label(labels, "style", style, sizeof style);
    sl_keeper_get_label(labels, "lock-days", days, sizeof days);
    sl_keeper_get_label(labels, "region", region, sizeof region);
    if (style[0] != '\0' && strcmp(style, "virtual") != 0 && strcmp(style, "path") != 0)
        return sl_fail(err, SL_E_USAGE,
                       _("an S3 keeper's label 'style' must be 'path' or 'virtual'"));
    uint64_t count = sl_view_number(sl_view_of(days));
    if (days[0] != '\0' && (count == 0 || count > S3_LOCK_DAYS_MAX))
        return sl_fail(err, SL_E_USAGE,
                       _("an S3 keeper's label 'lock-days', the days for which nothing can be "
                         "deleted, must be a number from 1 to %u"),
                       S3_LOCK_DAYS_MAX);
    if (strlen(region) > SL_S3_REGION_MAX || strpbrk(region, "/ ") != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("an S3 keeper's label 'region' must be one word, such as eu-central-1"));
    (void)snprintf(k->region, sizeof k->region, "%.*s", (int)SL_S3_REGION_MAX,
                   region[0] != '\0' ? region : "us-east-1");
    k->lock_days = days[0] != '\0' ? (unsigned)count : 0;
    k->bucket_in_host = strcmp(style, "virtual") == 0;
    return SL_OK;
}

static bool is_ip_address(const char *host)
{
    return strchr(host, ':') != NULL || strspn(host, "0123456789.") == strlen(host);
}

static sl_rc build_host_header(struct s3_keeper *k, const struct sl_net_url *u, bool tls,
                               struct sl_err *err)
{
    bool is_ipv6 = strchr(u->host, ':') != NULL;
    char port[16] = "";

    if (k->bucket_in_host && is_ip_address(u->host))
        return sl_fail(
            err, SL_E_USAGE,
            _("with style=virtual, an S3 keeper's host must be a name, not an IP address"));
    if (u->port != (tls ? 443u : 80u))
        (void)snprintf(port, sizeof port, ":%u", u->port);
    (void)snprintf(k->scheme, sizeof k->scheme, "%s", tls ? "https" : "http");
    (void)snprintf(k->host, sizeof k->host, "%s%s%s%s%s%s", k->bucket_in_host ? k->bucket : "",
                   k->bucket_in_host ? "." : "", is_ipv6 ? "[" : "", u->host, is_ipv6 ? "]" : "",
                   port);
    return SL_OK;
}

static sl_rc configure_s3(struct s3_keeper *k, const struct sl_keeper_config *config,
                          struct sl_err *err)
{
    struct sl_s3_key keys = { 0 };
    struct sl_endpoint e;

    SL_TRY(sl_endpoint_from_config(config, &e, err));
    SL_TRY(parse_bucket_path(k, &e.url, config->folder, err));
    SL_TRY(parse_s3_labels(k, config->labels, err));
    if (!sl_s3_find_credentials(k, S3_ROLE_ANY, &keys))
        return sl_fail(err, SL_E_USAGE,
                       _("an S3 keeper requires an access-key and a secret-key\n"
                         "  provide a file with the lines access-key=... and secret-key=..."));
    SL_TRY(sl_tls_trust_parse(config->labels, config->credentials, &k->trust, err));
    SL_TRY(build_host_header(k, &e.url, e.tls, err));
    return sl_net_new(config->os, config->net, &k->trust.net, &k->net, err);
}

sl_rc sl_s3_try_listing_one_object(struct s3_keeper *k, struct s3_response *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) page = sl_buf_upto(S3_PAGE_MAX);
    struct s3_page parsed = { 0 };
    struct s3_call call = {
        .method = "GET",
        .role = S3_ROLE_ANY,
        .query = { { "list-type", "2" }, { "max-keys", "1" }, { "prefix", k->root } },
        .query_count = 3,
        .append_to = &page
    };

    SL_TRY(sl_s3_send_request(k, &call, ret, err));
    if (!s3_is_success(ret))
        return SL_OK;
    sl_rc rc = sl_s3_page_parse(sl_buf_view(&page), k->root, SL_OBJECT_SHARD, &parsed, err);
    sl_s3_page_clear(&parsed);
    return rc;
}

/* Lists the bucket when a keeper is added, so that wrong settings are reported at once. Keys
 * without permission to list are accepted. */
static sl_rc test_bucket_access(struct s3_keeper *k, struct sl_err *err)
{
    struct s3_response response = { 0 };

    SL_TRY(sl_s3_try_listing_one_object(k, &response, err));
    return s3_is_success(&response) || sl_s3_is_denied(&response)
               ? SL_OK
               : sl_s3_fail_response(k, &response, _("list the bucket"), err);
}

static sl_rc s3_open(struct sl_keeper *keeper, const struct sl_keeper_config *config,
                     struct sl_err *err)
{
    struct s3_keeper *k = as_s3_keeper(keeper);

    k->os = config->os;
    k->settings = config->net;
    k->credentials = config->credentials;
    SL_TRY(configure_s3(k, config, err));
    return config->create ? test_bucket_access(k, err) : SL_OK;
}

/* Opening an S3 keeper sends no request, so this sends one to identify the server. Any response is
 * enough, even a refusal. */
static void s3_ping(struct sl_keeper *k)
{
    struct s3_response response = { 0 };

    (void)sl_s3_try_listing_one_object(as_s3_keeper(k), &response, NULL);
}

const struct sl_client sl_s3_client = {
    .kind.handle_size = sizeof(struct s3_keeper),
    .kind.open = s3_open,
    .kind.free = s3_free,
    .kind.ping = s3_ping,
    .kind.get_status_note = sl_s3_describe_deletion_protection,
    .kind.put = sl_s3_put,
    .kind.get = sl_s3_get,
    .kind.list = sl_s3_list,
    .kind.test_permissions = sl_s3_test_permissions,
    .kind.measure_speed = sl_s3_measure_speed,
    .get_digest = sl_s3_get_md5_from_etag,
    .read_back = sl_s3_read_back,
};
