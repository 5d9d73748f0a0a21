/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts a failed attempt into an error message and a code that says whether a retry may help.
 * Messages show only the host and port, never the URL.
 */
#include <errno.h>
#include <string.h>

#include "base/certificate_bundles.h"
#include "base/message.h"
#include "net/internal.h"
#include "sandbox/dialler_protocol.h"

#define X509_NONE      1 /* UNSPECIFIED: what libcurl begins with */
#define X509_NOT_YET   9 /* numbers of openssl/x509_vfy.h, as CURLINFO_SSL_VERIFYRESULT has them */
#define X509_EXPIRED   10
#define X509_SELF      18
#define X509_SELF_TOP  19
#define X509_NO_ISSUER 20
#define X509_NO_FIRST  21

/* Ended from here: libcurl only knows that it was told to. */
static sl_rc ended(struct sl_net *n, struct sl_err *err)
{
    unsigned silence_s = (sl_net_silence_ms(n) + 999) / 1000;

    switch (n->trip.end) {
    case SL_NET_STOPPED:
        return sl_fail(err, SL_E_CANCELLED, _("stopped while communicating with '%s'"), n->where);
    case SL_NET_SILENT:
        return sl_fail(err, SL_E_RETRY, _("no data was sent to or received from '%s' for %u s"),
                       n->where, silence_s);
    case SL_NET_STALE:
        return sl_fail(err, SL_E_RETRY,
                       _("the connection to '%s' was lost while this computer was asleep"),
                       n->where);
    case SL_NET_SLOW:
        return sl_fail(err, SL_E_RETRY,
                       _("the connection to '%s' is too slow: less than %u KiB in %u s"), n->where,
                       SL_NET_SLOW_BYTES / 1024, silence_s * 5 / 2);
    case SL_NET_SLOW_TOP:
        return sl_fail(err, SL_E_RETRY,
                       _("'%s' did not finish sending its HTTP headers within %u s"), n->where,
                       silence_s);
    case SL_NET_TOP:
        return sl_fail(err, SL_E_BROKEN, _("'%s' sent more than %u bytes of HTTP headers"),
                       n->where, SL_NET_HEADER_MAX);
    case SL_NET_OVER:
        return sl_fail(err, SL_E_BROKEN, _("the server '%s' sent more data than was requested"),
                       n->where);
    case SL_NET_TWICE:
        return sl_fail(err, SL_E_RETRY,
                       _("'%s' closed the connection, possibly after it received the request"),
                       n->where);
    case SL_NET_BESIDE:
        return sl_fail(
            err, SL_E_REFUSED,
            _("a connection to '%s' was blocked because it would bypass the network proxy"),
            n->where);
    case SL_NET_ON:
    case SL_NET_ENOUGH:
    case SL_NET_MEMORY: break;
    }
    return sl_fail(err, SL_E_SYSTEM, _("out of memory while reading the response from '%s'"),
                   n->where);
}

/* ---- TLS ---- */

static sl_rc distrusted(struct sl_net *n, CURL *curl, struct sl_err *err)
{
    long why = 0;

    (void)curl_easy_getinfo(curl, CURLINFO_SSL_VERIFYRESULT, &why);
    switch (why) {
    case X509_EXPIRED:
        return SL_FAIL_AS("bad-cert", err, SL_E_REFUSED, _("the certificate of '%s' has expired"),
                          n->where);
    case X509_NOT_YET:
        return SL_FAIL_AS(
            "bad-cert", err, SL_E_REFUSED,
            _("the certificate of '%s' is not valid yet: is this computer's clock correct?"),
            n->where);
    case X509_SELF:
    case X509_SELF_TOP:
    case X509_NO_ISSUER:
    case X509_NO_FIRST:
        return SL_FAIL_AS(
            "unknown-cert", err, SL_E_REFUSED,
            _("the certificate of '%s' is from an untrusted certificate authority\n"
              "  if it is the correct certificate, add its authority to the keeper's credentials "
              "(ca=@FILE.pem), or trust only this certificate (PLACE,pin=...)"),
            n->where);
    case 0: /* the authorities agreed; only the name is left to disagree */
    case X509_NONE:
        return SL_FAIL_AS("bad-cert", err, SL_E_REFUSED,
                          _("the certificate of '%s' is for a different host name"), n->where);
    default:
        return SL_FAIL_AS("bad-cert", err, SL_E_REFUSED,
                          _("the certificate of '%s' is not accepted: %s"), n->where, n->said);
    }
}

static sl_rc no_handshake(struct sl_net *n, CURL *curl, struct sl_err *err)
{
    long system = 0;

    (void)curl_easy_getinfo(curl, CURLINFO_OS_ERRNO, &system);
    if (system == ECONNRESET || system == EPIPE || strstr(n->said, "SSL_ERROR_SYSCALL") != NULL ||
        strstr(n->said, "unexpected eof") != NULL)
        return sl_fail(err, SL_E_RETRY, _("'%s' closed the connection during the TLS handshake"),
                       n->where);
    return sl_fail(err, SL_E_REFUSED, _("cannot make a secure (TLS) connection to '%s': %s"),
                   n->where, n->said);
}

static sl_rc no_authority(struct sl_net *n, struct sl_err *err)
{
    if (n->trust.ca.len > 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("the certificate authority given for '%s' is not a certificate in PEM format"),
            n->where);
    return sl_fail(err, SL_E_SYSTEM,
                   _("%s is missing, so the certificate of '%s' cannot be verified\n"
                     "  install the package ca-certificates"),
                   SL_CERTIFICATE_BUNDLES[0], n->where);
}

/* ---- reaching ---- */

static sl_rc no_connection(struct sl_net *n, CURL *curl, struct sl_err *err)
{
    long system = n->trip.dial_error;

    if (system == 0)
        (void)curl_easy_getinfo(curl, CURLINFO_OS_ERRNO, &system);
    if (n->proxied)
        return sl_fail(err, SL_E_RETRY,
                       _("the network proxy is unreachable, so '%s' was not contacted: Safelight "
                         "never bypasses the proxy"),
                       n->where);
    if (system == ECONNREFUSED)
        return sl_fail(err, SL_E_RETRY, _("cannot connect to '%s': connection refused"), n->where);
    if (system == ENETUNREACH || system == EHOSTUNREACH || system == ENETDOWN)
        return sl_fail(err, SL_E_RETRY, _("cannot connect to '%s': no network route"), n->where);
    return sl_fail(err, SL_E_RETRY, _("cannot connect to '%s'"), n->where);
}

static sl_rc proxy_said_no(struct sl_net *n, CURL *curl, struct sl_err *err)
{
    long why = 0;

    (void)curl_easy_getinfo(curl, CURLINFO_PROXY_ERROR, &why);
    switch (why) {
    case CURLPX_NO_AUTH:
    case CURLPX_USER_REJECTED:
    case CURLPX_REPLY_NOT_ALLOWED:
        return sl_fail(err, SL_E_REFUSED,
                       _("the network proxy refused the connection: the name or password is wrong, "
                         "or '%s' is not allowed"),
                       n->where);
    case CURLPX_REPLY_GENERAL_SERVER_FAILURE:
    case CURLPX_REPLY_NETWORK_UNREACHABLE:
    case CURLPX_REPLY_HOST_UNREACHABLE:
    case CURLPX_REPLY_CONNECTION_REFUSED:
    case CURLPX_REPLY_TTL_EXPIRED:
    case CURLPX_REPLY_UNASSIGNED:
        return sl_fail(err, SL_E_RETRY, _("the network proxy cannot reach '%s'"), n->where);
    case CURLPX_CLOSED:
    case CURLPX_RECV_ADDRESS:
    case CURLPX_RECV_AUTH:
    case CURLPX_RECV_CONNECT:
    case CURLPX_RECV_REQACK:
    case CURLPX_SEND_AUTH:
    case CURLPX_SEND_CONNECT:
    case CURLPX_SEND_REQUEST:
        return sl_fail(err, SL_E_RETRY, _("the network proxy closed the connection to '%s'"),
                       n->where);
    default:
        return sl_fail(err, SL_E_REFUSED,
                       _("the server at the network proxy's address is not a SOCKS5 proxy"));
    }
}

static sl_rc timed_out(struct sl_net *n, struct sl_err *err)
{
    return sl_fail(err, SL_E_RETRY, _("cannot connect to '%s': timed out after %u s"), n->where,
                   (sl_net_connect_ms(n) + 999) / 1000);
}

static CURLcode code_of_dial_error(int error)
{
    return error == SL_DIAL_UNKNOWN_HOST ? CURLE_COULDNT_RESOLVE_HOST
           : error == ETIMEDOUT          ? CURLE_OPERATION_TIMEDOUT
                                         : CURLE_COULDNT_CONNECT;
}

sl_rc sl_net_trouble(struct sl_net *n, CURL *curl, CURLcode code, struct sl_err *err)
{
    if (n->trip.end != SL_NET_ON)
        return ended(n, err);
    if (n->pin.differs && n->trust.has_pin)
        return SL_FAIL_AS(
            "wrong-server", err, SL_E_REFUSED,
            _("the certificate of '%s' is not the pinned certificate, which was saved "
              "for this server\n"
              "  ask the server's operator; only if it was renewed, the administrator "
              "accepts it with the same address:\n"
              "  safelight keeper move NAME PLACE,pin=..."),
            n->where);
    switch (n->trip.dial_error != 0 ? code_of_dial_error(n->trip.dial_error) : code) {
    case CURLE_COULDNT_RESOLVE_HOST:
        return sl_fail(
            err, SL_E_RETRY,
            _("cannot look up '%s': the host name is unknown, or no DNS server responds"),
            n->where);
    case CURLE_COULDNT_RESOLVE_PROXY:
    case CURLE_COULDNT_CONNECT: return no_connection(n, curl, err);
    case CURLE_PROXY: return proxy_said_no(n, curl, err);
    case CURLE_OPERATION_TIMEDOUT: return timed_out(n, err);
    case CURLE_PEER_FAILED_VERIFICATION: return distrusted(n, curl, err);
    case CURLE_SSL_PINNEDPUBKEYNOTMATCH:
        return SL_FAIL_AS(
            "wrong-server", err, SL_E_REFUSED,
            _("the key of '%s' is not the pinned key, which was saved for this server\n"
              "  ask the server's operator; only if it was renewed, the administrator "
              "accepts it with the same address:\n"
              "  safelight keeper move NAME PLACE,key-pin=..."),
            n->where);
    case CURLE_SSL_CACERT_BADFILE: return no_authority(n, err);
    case CURLE_SSL_CONNECT_ERROR: return no_handshake(n, curl, err);
    case CURLE_GOT_NOTHING:
    case CURLE_PARTIAL_FILE:
    case CURLE_SEND_ERROR:
    case CURLE_RECV_ERROR:
        return sl_fail(err, SL_E_RETRY, _("'%s' closed the connection during a transfer"),
                       n->where);
    case CURLE_OUT_OF_MEMORY: /* libcurl says so too of one header of more than 100 KiB */
        if (n->trip.asked)
            return sl_fail(err, SL_E_BROKEN,
                           _("'%s' sent an HTTP header that is too long, or memory ran out"),
                           n->where);
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate a request"));
    case CURLE_UNSUPPORTED_PROTOCOL:
    case CURLE_WEIRD_SERVER_REPLY:
    case CURLE_BAD_CONTENT_ENCODING:
    case CURLE_BAD_FUNCTION_ARGUMENT:
        return sl_fail(err, SL_E_BROKEN, _("the response from '%s' is not valid HTTP"), n->where);
    default:
        return sl_fail(err, SL_E_SYSTEM, _("communication with '%s' failed: %s"), n->where,
                       curl_easy_strerror(code));
    }
}
