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

/* These are the codes of openssl/x509_vfy.h, as CURLINFO_SSL_VERIFYRESULT returns them.
 * X509_UNSPECIFIED is libcurl's initial value. */
#define X509_UNSPECIFIED      1
#define X509_NOT_YET_VALID    9
#define X509_EXPIRED          10
#define X509_SELF_SIGNED      18
#define X509_SELF_SIGNED_ROOT 19
#define X509_NO_ISSUER        20
#define X509_UNVERIFIED_LEAF  21

/* Explains why one of our callbacks aborted the attempt. libcurl does not know the reason. */
static sl_rc fail_aborted_attempt(struct sl_net *net, struct sl_err *err)
{
    unsigned stall_s = (sl_net_stall_timeout_ms(net) + 999) / 1000;

    switch (net->attempt.abort_reason) {
    case SL_NET_CANCELLED:
        return sl_fail(err, SL_E_CANCELLED, _("stopped while communicating with '%s'"),
                       net->host_port);
    case SL_NET_STALLED:
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("no data was sent to or received from '%s' for %u s"), net->host_port,
                          stall_s);
    case SL_NET_STALE:
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("the connection to '%s' was lost while this computer was asleep"),
                          net->host_port);
    case SL_NET_TOO_SLOW:
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("the connection to '%s' is too slow: less than %u KiB in %u s"),
                          net->host_port, SL_NET_SLOW_BYTES / 1024, stall_s * 5 / 2);
    case SL_NET_HEADERS_TOO_SLOW:
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("'%s' did not finish sending its HTTP headers within %u s"),
                          net->host_port, stall_s);
    case SL_NET_HEADERS_TOO_LONG:
        return sl_fail(err, SL_E_BROKEN, _("'%s' sent more than %u bytes of HTTP headers"),
                       net->host_port, SL_NET_HEADER_MAX);
    case SL_NET_BODY_TOO_LONG:
        return sl_fail(err, SL_E_BROKEN, _("the server '%s' sent more data than was requested"),
                       net->host_port);
    case SL_NET_UNSAFE_REPEAT:
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("'%s' closed the connection, possibly after it received the request"),
                          net->host_port);
    case SL_NET_PROXY_BYPASS:
        return sl_fail(
            err, SL_E_REFUSED,
            _("a connection to '%s' was blocked because it would bypass the network proxy"),
            net->host_port);
    case SL_NET_NOT_ABORTED:
    case SL_NET_ERROR_PAGE_CUT:
    case SL_NET_NO_MEMORY: break;
    }
    return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                      _("out of memory while reading the response from '%s'"), net->host_port);
}

/* ---- error messages for TLS handshakes and certificates ---- */

static sl_rc fail_untrusted_certificate(struct sl_net *net, CURL *curl, struct sl_err *err)
{
    long reason = 0;

    (void)curl_easy_getinfo(curl, CURLINFO_SSL_VERIFYRESULT, &reason);
    switch (reason) {
    case X509_EXPIRED:
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("server-untrusted", .code = "bad-cert"),
                          _("the certificate of '%s' has expired"), net->host_port);
    case X509_NOT_YET_VALID:
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("clock-wrong", .code = "bad-cert"),
            _("the certificate of '%s' is not valid yet: is this computer's clock correct?"),
            net->host_port);
    case X509_SELF_SIGNED:
    case X509_SELF_SIGNED_ROOT:
    case X509_NO_ISSUER:
    case X509_UNVERIFIED_LEAF:
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("server-untrusted", .code = "unknown-cert"),
            _("the certificate of '%s' is from an untrusted certificate authority\n"
              "  if it is the correct certificate, add its authority to the keeper's credentials "
              "(ca=@FILE.pem), or trust only this certificate (PLACE,pin=...)"),
            net->host_port);
    case 0: /* The certificate chain is valid, so only the host name can be wrong. */
    case X509_UNSPECIFIED:
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("server-untrusted", .code = "bad-cert"),
                          _("the certificate of '%s' is for a different host name"),
                          net->host_port);
    default:
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("server-untrusted", .code = "bad-cert"),
                          _("the certificate of '%s' is not accepted: %s"), net->host_port,
                          net->curl_error);
    }
}

static sl_rc fail_tls_handshake(struct sl_net *net, CURL *curl, struct sl_err *err)
{
    long os_errno = 0;

    (void)curl_easy_getinfo(curl, CURLINFO_OS_ERRNO, &os_errno);
    if (os_errno == ECONNRESET || os_errno == EPIPE ||
        strstr(net->curl_error, "SSL_ERROR_SYSCALL") != NULL ||
        strstr(net->curl_error, "unexpected eof") != NULL)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("'%s' closed the connection during the TLS handshake"), net->host_port);
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("no-connection"),
                      _("cannot make a secure (TLS) connection to '%s': %s"), net->host_port,
                      net->curl_error);
}

static sl_rc fail_bad_ca_file(struct sl_net *net, struct sl_err *err)
{
    if (net->trust.ca.len > 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("the certificate authority given for '%s' is not a certificate in PEM format"),
            net->host_port);
    return sl_fail(err, SL_E_SYSTEM,
                   _("%s is missing, so the certificate of '%s' cannot be verified\n"
                     "  install the package ca-certificates"),
                   SL_CERTIFICATE_BUNDLES[0], net->host_port);
}

/* ---- connection failures ---- */

static sl_rc fail_cannot_connect(struct sl_net *net, CURL *curl, struct sl_err *err)
{
    long os_errno = net->attempt.dial_error;

    if (os_errno == 0)
        (void)curl_easy_getinfo(curl, CURLINFO_OS_ERRNO, &os_errno);
    if (net->proxied)
        return sl_fail_as(
            err, SL_E_RETRY, SL_TAG("no-connection"),
            _("the network proxy is unreachable, so '%s' was not contacted: Safelight "
              "never bypasses the proxy"),
            net->host_port);
    if (os_errno == ECONNREFUSED)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("cannot connect to '%s': connection refused"), net->host_port);
    if (os_errno == ENETUNREACH || os_errno == EHOSTUNREACH || os_errno == ENETDOWN)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("cannot connect to '%s': no network route"), net->host_port);
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"), _("cannot connect to '%s'"),
                      net->host_port);
}

static sl_rc fail_proxy_error(struct sl_net *net, CURL *curl, struct sl_err *err)
{
    long reason = 0;

    (void)curl_easy_getinfo(curl, CURLINFO_PROXY_ERROR, &reason);
    switch (reason) {
    case CURLPX_NO_AUTH:
    case CURLPX_USER_REJECTED:
    case CURLPX_REPLY_NOT_ALLOWED:
        return sl_fail(err, SL_E_REFUSED,
                       _("the network proxy refused the connection: the name or password is wrong, "
                         "or '%s' is not allowed"),
                       net->host_port);
    case CURLPX_REPLY_GENERAL_SERVER_FAILURE:
    case CURLPX_REPLY_NETWORK_UNREACHABLE:
    case CURLPX_REPLY_HOST_UNREACHABLE:
    case CURLPX_REPLY_CONNECTION_REFUSED:
    case CURLPX_REPLY_TTL_EXPIRED:
    case CURLPX_REPLY_UNASSIGNED:
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("the network proxy cannot reach '%s'"), net->host_port);
    case CURLPX_CLOSED:
    case CURLPX_RECV_ADDRESS:
    case CURLPX_RECV_AUTH:
    case CURLPX_RECV_CONNECT:
    case CURLPX_RECV_REQACK:
    case CURLPX_SEND_AUTH:
    case CURLPX_SEND_CONNECT:
    case CURLPX_SEND_REQUEST:
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("the network proxy closed the connection to '%s'"), net->host_port);
    default:
        return sl_fail(err, SL_E_REFUSED,
                       _("the server at the network proxy's address is not a SOCKS5 proxy"));
    }
}

static sl_rc fail_connect_timeout(struct sl_net *net, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                      _("cannot connect to '%s': timed out after %u s"), net->host_port,
                      (sl_net_connect_timeout_ms(net) + 999) / 1000);
}

static CURLcode dial_error_to_curl_code(int error)
{
    return error == SL_DIAL_UNKNOWN_HOST ? CURLE_COULDNT_RESOLVE_HOST
           : error == ETIMEDOUT          ? CURLE_OPERATION_TIMEDOUT
                                         : CURLE_COULDNT_CONNECT;
}

sl_rc sl_net_fail_from_curl(struct sl_net *net, CURL *curl, CURLcode code, struct sl_err *err)
{
    if (net->attempt.abort_reason != SL_NET_NOT_ABORTED)
        return fail_aborted_attempt(net, err);
    if (net->pin.mismatch && net->trust.has_pin)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("server-untrusted", .code = "wrong-server"),
            _("the certificate of '%s' is not the pinned certificate, which was saved "
              "for this server\n"
              "  ask the server's operator; only if it was renewed, the administrator "
              "accepts it with the same address:\n"
              "  safelight keeper move NAME PLACE,pin=..."),
            net->host_port);
    switch (net->attempt.dial_error != 0 ? dial_error_to_curl_code(net->attempt.dial_error)
                                         : code) {
    case CURLE_COULDNT_RESOLVE_HOST:
        return sl_fail_as(
            err, SL_E_RETRY, SL_TAG("no-connection"),
            _("cannot look up '%s': the host name is unknown, or no DNS server responds"),
            net->host_port);
    case CURLE_COULDNT_RESOLVE_PROXY:
    case CURLE_COULDNT_CONNECT: return fail_cannot_connect(net, curl, err);
    case CURLE_PROXY: return fail_proxy_error(net, curl, err);
    case CURLE_OPERATION_TIMEDOUT: return fail_connect_timeout(net, err);
    case CURLE_PEER_FAILED_VERIFICATION: return fail_untrusted_certificate(net, curl, err);
    case CURLE_SSL_PINNEDPUBKEYNOTMATCH:
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("server-untrusted", .code = "wrong-server"),
            _("the key of '%s' is not the pinned key, which was saved for this server\n"
              "  ask the server's operator; only if it was renewed, the administrator "
              "accepts it with the same address:\n"
              "  safelight keeper move NAME PLACE,key-pin=..."),
            net->host_port);
    case CURLE_SSL_CACERT_BADFILE: return fail_bad_ca_file(net, err);
    case CURLE_SSL_CONNECT_ERROR: return fail_tls_handshake(net, curl, err);
    case CURLE_GOT_NOTHING:
    case CURLE_PARTIAL_FILE:
    case CURLE_SEND_ERROR:
    case CURLE_RECV_ERROR:
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("'%s' closed the connection during a transfer"), net->host_port);
    case CURLE_OUT_OF_MEMORY:
        /* libcurl also returns this code for a single header of more than 100 KiB. */
        if (net->attempt.request_sent)
            return sl_fail(err, SL_E_BROKEN,
                           _("'%s' sent an HTTP header that is too long, or memory ran out"),
                           net->host_port);
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate a request"));
    case CURLE_UNSUPPORTED_PROTOCOL:
    case CURLE_WEIRD_SERVER_REPLY:
    case CURLE_BAD_CONTENT_ENCODING:
    case CURLE_BAD_FUNCTION_ARGUMENT:
        return sl_fail(err, SL_E_BROKEN, _("the response from '%s' is not valid HTTP"),
                       net->host_port);
    default:
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("no-connection"),
                          _("communication with '%s' failed: %s"), net->host_port,
                          curl_easy_strerror(code));
    }
}
