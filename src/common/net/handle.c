/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates network handles, and is the only place that sets the libcurl options common to all
 * connections. The environment is ignored (network proxies, certificate authorities, key logs).
 * With a network proxy, each socket's destination is checked before it is opened.
 */
#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/certificate_bundles.h"
#include "base/message.h"
#include "net/internal.h"

/* Two threads may both get here: curl_global_init() counts its calls under its own lock. libcurl is
 * never cleaned up. */
sl_rc sl_net_init_libraries(struct sl_err *err)
{
    static bool started;

    if (__atomic_load_n(&started, __ATOMIC_ACQUIRE))
        return SL_OK;
    sl_tls_init_without_config();
    if ((curl_version_info(CURLVERSION_NOW)->features & CURL_VERSION_THREADSAFE) == 0 ||
        curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK)
        return sl_fail(err, SL_E_SYSTEM, _("cannot initialise libcurl, or it is not thread-safe"));
    __atomic_store_n(&started, true, __ATOMIC_RELEASE);
    return SL_OK;
}

/* Creates every socket outside the sandbox. If a proxy is set, it refuses every destination except
 * the proxy. */
static curl_socket_t create_socket_for_curl(void *ctx, curlsocktype purpose,
                                            struct curl_sockaddr *address)
{
    struct sl_net *net = ctx;

    if (purpose != CURLSOCKTYPE_IPCXN ||
        (address->family != AF_INET && address->family != AF_INET6))
        return CURL_SOCKET_BAD;
    if (net->proxied && (address->addrlen != net->proxy_len ||
                         memcmp(&address->addr, &net->proxy_address, net->proxy_len) != 0)) {
        net->attempt.abort_reason = SL_NET_PROXY_BYPASS;
        return CURL_SOCKET_BAD;
    }
    net->acked_bytes = 0;
    net->socket = socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
    return net->socket;
}

static void store_proxy_address(struct sl_net *net, const struct sl_net_proxy *proxy)
{
    struct sockaddr_in ipv4 = { .sin_family = AF_INET, .sin_port = htons((uint16_t)proxy->port) };
    struct sockaddr_in6 ipv6 = { .sin6_family = AF_INET6,
                                 .sin6_port = htons((uint16_t)proxy->port) };

    net->proxied = true;
    if (inet_pton(AF_INET, proxy->host, &ipv4.sin_addr) == 1) {
        net->proxy_len = sizeof ipv4;
        memcpy(&net->proxy_address, &ipv4, sizeof ipv4);
    } else {
        (void)inet_pton(AF_INET6, proxy->host, &ipv6.sin6_addr);
        net->proxy_len = sizeof ipv6;
        memcpy(&net->proxy_address, &ipv6, sizeof ipv6);
    }
}

static CURLcode install_tls_pin(CURL *curl, void *ssl_ctx, void *ctx)
{
    struct sl_net *net = ctx;

    (void)curl;
    net->pin.mismatch = false;
    sl_tls_pin_install(ssl_ctx, &net->pin);
    return CURLE_OK;
}

const char *sl_net_find_system_ca_file(const struct sl_os *os)
{
    for (size_t i = 0; i < SL_CERTIFICATE_BUNDLE_COUNT; i++) {
        const char *path = SL_CERTIFICATE_BUNDLES[i];
        SL_AUTO_FD file = { os, os->open(os->self, SL_OS_CWD, path, O_RDONLY, 0, 0) };
        if (file.fd >= 0)
            return path;
    }
    /* The system has no file of CA certificates. Return the usual path, so that the error message
     * can name it. */
    return SL_CERTIFICATE_BUNDLES[0];
}

static bool set_tls_options(struct sl_net *net, CURL *curl)
{
    const struct sl_net_trust *trust = &net->trust;
    const struct sl_net_sandbox *sandbox = net->settings->sandbox;
    const struct sl_view pem = trust->ca.len == 0 && sandbox != NULL ? sandbox->roots : trust->ca;
    struct curl_blob ca = { .data = (void *)(uintptr_t)pem.at, .len = pem.len };
    /* With a pinned certificate, crypto/ compares the certificate itself, and no certificate
     * authority is used. */
    bool use_ca = !trust->has_pin;

    return SET(CURLOPT_SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2) &&
           SET(CURLOPT_SSL_CTX_FUNCTION, install_tls_pin) && SET(CURLOPT_SSL_CTX_DATA, net) &&
           SET(CURLOPT_SSL_VERIFYPEER, use_ca ? 1L : 0L) &&
           SET(CURLOPT_SSL_VERIFYHOST, use_ca ? 2L : 0L) && SET(CURLOPT_CAPATH, NULL) &&
           SET(CURLOPT_CAINFO,
               use_ca && ca.len == 0 ? sl_net_find_system_ca_file(net->os) : NULL) &&
           (ca.len == 0 || !use_ca || SET(CURLOPT_CAINFO_BLOB, &ca));
}

static bool set_pinned_public_key(struct sl_net *net, CURL *curl)
{
    struct sl_view pin = { net->trust.key_pin, sizeof net->trust.key_pin };
    char text[80] = "sha256//";
    size_t len = strlen(text);

    if (!net->trust.has_key_pin)
        return true;
    len += sl_base64_encode_padded(pin, text + len);
    text[len] = '\0';
    return SET(CURLOPT_PINNEDPUBLICKEY, text);
}

static bool set_proxy_options(struct sl_net *net, CURL *curl)
{
    struct sl_net_proxy proxy = { 0 };

    /* An empty string also disables a proxy that is set in the environment. */
    if (!net->proxied)
        return SET(CURLOPT_PROXY, "");
    bool ok = sl_net_parse_proxy(net->settings->proxy, &proxy, NULL) == SL_OK &&
              SET(CURLOPT_PROXY, proxy.host) && SET(CURLOPT_PROXYPORT, (long)proxy.port) &&
              SET(CURLOPT_PROXYTYPE, (long)CURLPROXY_SOCKS5_HOSTNAME) &&
              SET(CURLOPT_SOCKS5_AUTH, (long)CURLAUTH_BASIC) &&
              (proxy.user[0] == '\0' || (SET(CURLOPT_PROXYUSERNAME, proxy.user) &&
                                         SET(CURLOPT_PROXYPASSWORD, proxy.password)));
    sl_wipe(&proxy, sizeof proxy);
    return ok;
}

static bool set_common_options(struct sl_net *net, CURL *curl)
{
    return SET(CURLOPT_NOSIGNAL, 1L) && SET(CURLOPT_QUICK_EXIT, 1L) &&
           SET(CURLOPT_PROTOCOLS_STR, "http,https") && SET(CURLOPT_FOLLOWLOCATION, 0L) &&
           SET(CURLOPT_NETRC, (long)CURL_NETRC_IGNORED) &&
           SET(CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1) &&
           SET(CURLOPT_HTTP09_ALLOWED, 0L) && SET(CURLOPT_PATH_AS_IS, 1L) &&
           SET(CURLOPT_TCP_NODELAY, 1L) && SET(CURLOPT_TCP_KEEPALIVE, 1L) &&
           SET(CURLOPT_MAXCONNECTS, 1L) &&
           SET(CURLOPT_FORBID_REUSE, net->settings->no_keep_alive ? 1L : 0L) &&
           SET(CURLOPT_BUFFERSIZE, (long)sl_net_max_chunk_bytes(net, false)) &&
           SET(CURLOPT_UPLOAD_BUFFERSIZE, (long)sl_net_buffer_bytes(net->settings)) &&
           SET(CURLOPT_NOPROXY, "") && SET(CURLOPT_OPENSOCKETFUNCTION, create_socket_for_curl) &&
           SET(CURLOPT_OPENSOCKETDATA, net) && SET(CURLOPT_ERRORBUFFER, net->curl_error) &&
           set_proxy_options(net, curl) && set_tls_options(net, curl) &&
           set_pinned_public_key(net, curl) &&
           (net->settings->sandbox == NULL || sl_net_use_dialler(net, curl));
}

sl_rc sl_net_curl_new(struct sl_net *net, CURL **ret, struct sl_err *err)
{
    CURL *curl = curl_easy_init();

    if (curl == NULL || !set_common_options(net, curl)) {
        curl_easy_cleanup(curl);
        return sl_fail(err, SL_E_SYSTEM, _("libcurl lacks a required feature, or memory ran out"));
    }
    *ret = curl;
    return SL_OK;
}

static sl_rc apply_settings(struct sl_net *net, struct sl_err *err)
{
    const struct sl_net_settings *settings = net->settings;
    struct sl_net_proxy proxy = { 0 };

    SL_TRY(sl_net_check_rate_limiter_exists(settings, err));
    if (net->trust.ca.len > SL_NET_CA_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("the certificates of a certificate authority must be at most %u bytes"),
                       SL_NET_CA_MAX);
    if (settings->proxy[0] == '\0')
        return SL_OK;
    SL_TRY(sl_net_parse_proxy(settings->proxy, &proxy, err));
    store_proxy_address(net, &proxy);
    sl_wipe(&proxy, sizeof proxy);
    return SL_OK;
}

sl_rc sl_net_new(const struct sl_os *os, const struct sl_net_settings *settings,
                 const struct sl_net_trust *trust, struct sl_net **ret, struct sl_err *err)
{
    SL_TRY(sl_net_init_libraries(err));
    SL_AUTO_FREE(net) *net = calloc(1, sizeof *net);
    if (net == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate a connection"));
    net->os = os;
    net->socket = -1;
    net->settings = settings != NULL ? settings : &net->default_settings;
    net->woke_ns = sl_net_last_wake_ns(os, settings);
    if (trust != NULL)
        net->trust = *trust;
    net->pin.is_set = net->trust.has_pin;
    memcpy(net->pin.expected, net->trust.pin, sizeof net->pin.expected);
    SL_TRY(apply_settings(net, err));
    SL_TRY(sl_net_curl_new(net, &net->http, err));
    *ret = SL_TAKE(net);
    return SL_OK;
}

void sl_net_free(struct sl_net *net)
{
    if (net == NULL)
        return;
    curl_easy_cleanup(net->http);
    curl_easy_cleanup(net->stream);
    free(net);
}

void sl_net_get_peer_fingerprint(const struct sl_net *net, struct sl_net_peer *ret)
{
    *ret = (struct sl_net_peer){ 0 };
    if (net->pin.has_key)
        sl_net_format_fingerprint(net->pin.key, ret->key);
}

bool sl_net_get_certificate_hash(const struct sl_net *net, uint8_t ret[SL_NET_FINGERPRINT])
{
    memcpy(ret, net->pin.actual, sizeof net->pin.actual);
    return net->pin.has_actual;
}

unsigned sl_net_stall_timeout_ms(const struct sl_net *net)
{
    return net->settings->stall_ms != 0 ? net->settings->stall_ms : SL_NET_STALL_MS;
}

unsigned sl_net_connect_timeout_ms(const struct sl_net *net)
{
    unsigned stall_ms = sl_net_stall_timeout_ms(net);

    return stall_ms < SL_NET_CONNECT_MS ? stall_ms : SL_NET_CONNECT_MS;
}
