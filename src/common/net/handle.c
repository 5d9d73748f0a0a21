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

/* libcurl counts who started it, under its own lock; it is never ended. */
sl_rc sl_net_start(struct sl_err *err)
{
    static bool started;

    if (__atomic_load_n(&started, __ATOMIC_ACQUIRE))
        return SL_OK;
    sl_tls_start();
    if ((curl_version_info(CURLVERSION_NOW)->features & CURL_VERSION_THREADSAFE) == 0 ||
        curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK)
        return sl_fail(err, SL_E_SYSTEM, _("cannot initialise libcurl, or it is not thread-safe"));
    __atomic_store_n(&started, true, __ATOMIC_RELEASE);
    return SL_OK;
}

/* Outside a sandbox, every socket is made here. With a proxy: towards it, or not at all. */
static curl_socket_t open_socket(void *who, curlsocktype purpose, struct curl_sockaddr *to)
{
    struct sl_net *n = who;

    if (purpose != CURLSOCKTYPE_IPCXN || (to->family != AF_INET && to->family != AF_INET6))
        return CURL_SOCKET_BAD;
    if (n->proxied &&
        (to->addrlen != n->proxy_len || memcmp(&to->addr, &n->proxy_at, n->proxy_len) != 0)) {
        n->trip.end = SL_NET_BESIDE;
        return CURL_SOCKET_BAD;
    }
    n->through = 0;
    n->socket = socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol);
    return n->socket;
}

static void note_proxy_address(struct sl_net *n, const struct sl_net_proxy *p)
{
    struct sockaddr_in four = { .sin_family = AF_INET, .sin_port = htons((uint16_t)p->port) };
    struct sockaddr_in6 six = { .sin6_family = AF_INET6, .sin6_port = htons((uint16_t)p->port) };

    n->proxied = true;
    if (inet_pton(AF_INET, p->host, &four.sin_addr) == 1) {
        n->proxy_len = sizeof four;
        memcpy(&n->proxy_at, &four, sizeof four);
    } else {
        (void)inet_pton(AF_INET6, p->host, &six.sin6_addr);
        n->proxy_len = sizeof six;
        memcpy(&n->proxy_at, &six, sizeof six);
    }
}

static CURLcode prepare_tls(CURL *curl, void *ssl_ctx, void *who)
{
    struct sl_net *n = who;

    (void)curl;
    n->pin.differs = false;
    sl_tls_prepare(ssl_ctx, &n->pin);
    return CURLE_OK;
}

const char *sl_net_system_certificates(const struct sl_os *os)
{
    for (size_t i = 0; i < SL_CERTIFICATE_BUNDLE_COUNT; i++) {
        const char *path = SL_CERTIFICATE_BUNDLES[i];
        SL_AUTO_FD file = { os, os->open(os->self, SL_OS_CWD, path, O_RDONLY, 0, 0) };
        if (file.fd >= 0)
            return path;
    }
    return SL_CERTIFICATE_BUNDLES[0]; /* errors.c reports that it is missing */
}

static bool set_tls(struct sl_net *n, CURL *curl)
{
    const struct sl_net_trust *t = &n->trust;
    const struct sl_net_sandbox *sandbox = n->rules->sandbox;
    const struct sl_view pem = t->ca.len == 0 && sandbox != NULL ? sandbox->roots : t->ca;
    struct curl_blob ca = { .data = (void *)(uintptr_t)pem.at, .len = pem.len };
    bool asks = !t->has_pin; /* with a pin the certificate itself is compared, in crypto/ */

    return SET(CURLOPT_SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2) &&
           SET(CURLOPT_SSL_CTX_FUNCTION, prepare_tls) && SET(CURLOPT_SSL_CTX_DATA, n) &&
           SET(CURLOPT_SSL_VERIFYPEER, asks ? 1L : 0L) &&
           SET(CURLOPT_SSL_VERIFYHOST, asks ? 2L : 0L) && SET(CURLOPT_CAPATH, NULL) &&
           SET(CURLOPT_CAINFO, asks && ca.len == 0 ? sl_net_system_certificates(n->os) : NULL) &&
           (ca.len == 0 || !asks || SET(CURLOPT_CAINFO_BLOB, &ca));
}

static bool set_key_pin(struct sl_net *n, CURL *curl)
{
    struct sl_view pin = { n->trust.key_pin, sizeof n->trust.key_pin };
    char text[80] = "sha256//";
    size_t len = strlen(text);

    if (!n->trust.has_key_pin)
        return true;
    len += sl_base64_write_padded(pin, text + len);
    text[len] = '\0';
    return SET(CURLOPT_PINNEDPUBLICKEY, text);
}

static bool set_proxy(struct sl_net *n, CURL *curl)
{
    struct sl_net_proxy p = { 0 };

    if (!n->proxied)
        return SET(CURLOPT_PROXY, ""); /* not the environment's either */
    bool done = sl_net_proxy_read(n->rules->proxy, &p, NULL) == SL_OK &&
                SET(CURLOPT_PROXY, p.host) && SET(CURLOPT_PROXYPORT, (long)p.port) &&
                SET(CURLOPT_PROXYTYPE, (long)CURLPROXY_SOCKS5_HOSTNAME) &&
                SET(CURLOPT_SOCKS5_AUTH, (long)CURLAUTH_BASIC) &&
                (p.user[0] == '\0' ||
                 (SET(CURLOPT_PROXYUSERNAME, p.user) && SET(CURLOPT_PROXYPASSWORD, p.password)));
    sl_wipe(&p, sizeof p);
    return done;
}

static bool set_all(struct sl_net *n, CURL *curl)
{
    return SET(CURLOPT_NOSIGNAL, 1L) && SET(CURLOPT_QUICK_EXIT, 1L) &&
           SET(CURLOPT_PROTOCOLS_STR, "http,https") && SET(CURLOPT_FOLLOWLOCATION, 0L) &&
           SET(CURLOPT_NETRC, (long)CURL_NETRC_IGNORED) &&
           SET(CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1) &&
           SET(CURLOPT_HTTP09_ALLOWED, 0L) && SET(CURLOPT_PATH_AS_IS, 1L) &&
           SET(CURLOPT_TCP_NODELAY, 1L) && SET(CURLOPT_TCP_KEEPALIVE, 1L) &&
           SET(CURLOPT_MAXCONNECTS, 1L) && SET(CURLOPT_FORBID_REUSE, n->rules->brief ? 1L : 0L) &&
           SET(CURLOPT_BUFFERSIZE, (long)sl_net_gulp(n, false)) &&
           SET(CURLOPT_UPLOAD_BUFFERSIZE, (long)sl_net_buffer_bytes(n->rules)) &&
           SET(CURLOPT_NOPROXY, "") && SET(CURLOPT_OPENSOCKETFUNCTION, open_socket) &&
           SET(CURLOPT_OPENSOCKETDATA, n) && SET(CURLOPT_ERRORBUFFER, n->said) &&
           set_proxy(n, curl) && set_tls(n, curl) && set_key_pin(n, curl) &&
           (n->rules->sandbox == NULL || sl_net_use_dialler(n, curl));
}

sl_rc sl_net_curl_new(struct sl_net *n, CURL **ret, struct sl_err *err)
{
    CURL *curl = curl_easy_init();

    if (curl == NULL || !set_all(n, curl)) {
        curl_easy_cleanup(curl);
        return sl_fail(err, SL_E_SYSTEM, _("libcurl lacks a required feature, or memory ran out"));
    }
    *ret = curl;
    return SL_OK;
}

static sl_rc judge_rules(struct sl_net *n, struct sl_err *err)
{
    const struct sl_net_rules *rules = n->rules;
    struct sl_net_proxy p = { 0 };

    SL_TRY(sl_net_pace_check(rules, err));
    if (n->trust.ca.len > SL_NET_CA_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("the certificates of a certificate authority must be at most %u bytes"),
                       SL_NET_CA_MAX);
    if (rules->proxy[0] == '\0')
        return SL_OK;
    SL_TRY(sl_net_proxy_read(rules->proxy, &p, err));
    note_proxy_address(n, &p);
    sl_wipe(&p, sizeof p);
    return SL_OK;
}

sl_rc sl_net_new(const struct sl_os *os, const struct sl_net_rules *rules,
                 const struct sl_net_trust *trust, struct sl_net **ret, struct sl_err *err)
{
    SL_TRY(sl_net_start(err));
    SL_AUTO_FREE(net) *n = calloc(1, sizeof *n);
    if (n == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate a connection"));
    n->os = os;
    n->socket = -1;
    n->rules = rules != NULL ? rules : &n->none;
    n->woke_ns = sl_net_woke_ns(os, rules);
    if (trust != NULL)
        n->trust = *trust;
    n->pin.is_set = n->trust.has_pin;
    memcpy(n->pin.want, n->trust.pin, sizeof n->pin.want);
    SL_TRY(judge_rules(n, err));
    SL_TRY(sl_net_curl_new(n, &n->asks, err));
    *ret = SL_TAKE(n);
    return SL_OK;
}

void sl_net_free(struct sl_net *n)
{
    if (n == NULL)
        return;
    curl_easy_cleanup(n->asks);
    curl_easy_cleanup(n->stream);
    free(n);
}

void sl_net_peer_of(const struct sl_net *n, struct sl_net_peer *ret)
{
    *ret = (struct sl_net_peer){ 0 };
    if (n->pin.shown)
        sl_net_key_text(n->pin.key, ret->key);
}

bool sl_net_certificate(const struct sl_net *n, uint8_t ret[SL_NET_FINGERPRINT])
{
    memcpy(ret, n->pin.have, sizeof n->pin.have);
    return n->pin.hashed;
}

unsigned sl_net_silence_ms(const struct sl_net *n)
{
    return n->rules->silence_ms != 0 ? n->rules->silence_ms : SL_NET_SILENCE_MS;
}

unsigned sl_net_connect_ms(const struct sl_net *n)
{
    unsigned silence = sl_net_silence_ms(n);

    return silence < SL_NET_CONNECT_MS ? silence : SL_NET_CONNECT_MS;
}
