/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The one dialler: every connection that this program opens is opened here, by libcurl. HTTP(S) for
 * the kinds of keeper that speak it, and a bare connected stream for SSH (ssh/). With a proxy set
 * nothing goes around it: no look-up of a name, no connection (sl_net_new() judges the proxy, and
 * each socket is judged again before it is opened).
 *
 * A handle keeps its connections between requests and serves one thread. Messages name no password,
 * token or query; the caller adds the keeper's name.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"
#include "crypto/secret.h"

#define SL_NET_PROXY_MAX    512u    /* bytes of a proxy's URL */
#define SL_NET_URL_MAX      4096u   /* of a request's URL */
#define SL_NET_HEADER_MAX   65536u  /* of all headers of one answer together */
#define SL_NET_SILENCE_MS   120000u /* a transfer that moves nothing for so long is dropped */
#define SL_NET_QUIET_MS     10000u  /* ... and whoever waits for it hears of it after so long */
#define SL_NET_HEADER_MS    120000u /* from the first to the last byte of an answer's headers */
#define SL_NET_SLOW_MS      300000u /* each window of this length moves so many bytes, or the */
#define SL_NET_SLOW_BYTES   262144u /* transfer is dropped: 2 Mbit/s dead for a minute: 200 times */
#define SL_NET_SILENCES_MAX 2u      /* of one request, each so long: then the server is away */
#define SL_NET_IGNORED_MAX  65536u /* of a body that nobody asked for (an error's page), then cut */
#define SL_NET_CONNECT_MS   30000u /* for a connection to stand, TLS and proxy included */
#define SL_NET_TRIES_MAX    5u     /* of one request, the first included */
#define SL_NET_WAKE_MS      60000u /* after a sleep, failed tries are repeated for this long */
#define SL_NET_STALE_MS     5000u  /* of silence end a connection that was open during a sleep */
#define SL_NET_CA_MAX       65536u /* of a private authority's certificates, PEM */
#define SL_NET_FINGERPRINT  32u    /* SHA-256 */

/* Where the limits of sl_net_rules keep count, for all threads: all zero at first. */
struct sl_net_pace {
    uint64_t up_ns, down_ns; /* os->monotonic_ns at which all that was moved is paid for */
};

/* When this computer last woke up. Shared by all threads; see sl_net_woke_ns(). */
struct sl_net_sleep {
    uint64_t woke_ns, suspended_ns; /* atomic */
};

/* How the world is reached; the same for every keeper of a production and for every verb. */
struct sl_net_rules {
    char proxy[SL_NET_PROXY_MAX + 1];  /* "": none; else socks5h://[name:password@]ADDRESS:PORT */
    uint64_t up_bytes_s, down_bytes_s; /* 0: no limit; shared by all handles with this pace */
    struct sl_net_pace *pace;          /* needed with a limit; outlives the handles */
    struct sl_net_sleep *sleep;        /* NULL: sleep goes unnoticed; outlives the handles */
    bool optional;                     /* the answer is not worth extra tries after a sleep */
    unsigned connections;              /* 0: as the journey likes; else so many at a time */
    bool brief;                        /* no connection outlives what it was opened for */
    bool low_memory;                   /* fewer bytes pass at once */
    unsigned tries;                    /* 0: SL_NET_TRIES_MAX; tests say 1 */
    unsigned silence_ms;               /* 0: SL_NET_SILENCE_MS; the times for headers and for
                                          slowness shrink with it, and a connection stands within
                                          it or SL_NET_CONNECT_MS, whichever is less */
    bool (*stopped)(void *who);        /* may be NULL; asked now and then while waiting */
    void *who;
    uint64_t *moved_ns; /* NULL, or where os->monotonic_ns is left when bytes came, or got through;
                           atomic; outlives the handles */
    uint64_t *through_bytes; /* NULL, or where bytes are counted that the other end got; likewise */
    /* NULL, or told by the thread that waits when nothing has come or got through for so many
     * seconds, and again each SL_NET_QUIET_MS: `where` is host:port. */
    void (*quiet)(void *who, const char *where, unsigned seconds);
    void *quiet_who;
};

/* A proxy as a person writes it, judged: SL_E_USAGE says what is wrong. Only socks5h is taken,
 * because the others look names up here, and only an address or "localhost", because a name would
 * have to be looked up around the proxy. */
sl_rc sl_net_proxy_check(const char *proxy, struct sl_err *err);

/* How TLS is judged. All zero: by the system's authorities. */
struct sl_net_trust {
    bool has_pin, has_key_pin;
    uint8_t pin[SL_NET_FINGERPRINT]; /* SHA-256 of the server's certificate, DER: that and no other;
                                        names, dates and authorities are not asked then */
    uint8_t key_pin[SL_NET_FINGERPRINT]; /* SHA-256 of its public key (SPKI), besides the rest */
    struct sl_view ca; /* PEM: these authorities and no others; borrowed while the handle lives */
};

struct sl_net;

/* A new handle. `rules` (NULL: none) outlive it; `os` too. SL_E_USAGE for rules that cannot be.
 * The caller owns *ret. */
sl_rc sl_net_new(const struct sl_os *os, const struct sl_net_rules *rules,
                 const struct sl_net_trust *trust, struct sl_net **ret, struct sl_err *err);
void sl_net_free(struct sl_net *n);
SL_OWNED(net)

/* A piece of the body of an answer 2xx, which stands at `at` in it. At 0 another answer may begin:
 * that to the next try. */
typedef void sl_net_piece(void *who, unsigned status, size_t at, struct sl_view bytes);

struct sl_net_request {
    const char *method; /* "GET", "PUT", "HEAD", "MKCOL", ... */
    const char *url;    /* http:// or https://, as it is to be sent: paths stay as they are */
    const char *const *headers; /* "Name: value" each; a secret one (Authorization) stays out of
                                   every message */
    size_t header_count;
    const struct sl_view *body; /* pieces, end to end; sent again on a retry */
    size_t body_count;
    const struct sl_secret *user, *password; /* NULL: none. Digest where the server offers it, else
                                                Basic, and Basic over TLS or loopback only */
    /* Where the answer's body goes: exactly or at most `room` bytes into `to` or to `piece`, or
     * appended to `grow` up to its limit. More is SL_E_BROKEN, at once and not read to its end; but
     * of an answer other than 2xx what fits is kept and the rest left. With none of them a body is
     * dropped (SL_NET_IGNORED_MAX). HEAD never has one. */
    uint8_t *to;
    sl_net_piece *piece;
    void *who;
    size_t room;
    struct sl_buf *grow;
    bool again; /* asking twice does no harm: trouble on the way is tried again, with back-off */
};

struct sl_net_answer {
    unsigned status; /* 100..599; redirects are not followed: 3xx is an answer like another */
    size_t bytes;    /* of the body, as kept */
    uint64_t length; /* Content-Length as the server says it, UINT64_MAX where it does not */
    char etag[128], location[256], range[128]; /* ETag; Location; Content-Range; "" where none */
    char date[64];                             /* the server's Date */
    char expires[128], storage[32];            /* x-amz-expiration; x-amz-storage-class */
    char sent_md5[8];                          /* x-amz-meta-md5, a word of who put it */
};

/* Ask once, or again as `again` says (429 and 5xx too, Retry-After heeded up to a minute). SL_OK:
 * the server answered, whatever its status. SL_E_RETRY: nobody there, silence, cut off (after all
 * tries). SL_E_REFUSED: TLS, pin or proxy say no. SL_E_BROKEN: more than there is room for, or no
 * HTTP. SL_E_CANCELLED: stopped. *ret is untouched on failure; what `to` or `grow` hold after a
 * failure means nothing. */
sl_rc sl_net_ask(struct sl_net *n, const struct sl_net_request *q, struct sl_net_answer *ret,
                 struct sl_err *err);

/* Is this status the server's own trouble of the moment, which another try may find gone? */
bool sl_net_may_pass(unsigned status);

/* A connected stream to host:port, through the proxy where there is one, for a protocol that
 * libcurl does not speak well (ssh/). *fd is non-blocking and stays the handle's, which closes it
 * when it is freed. SL_E_RETRY, SL_E_REFUSED as above. */
sl_rc sl_net_connect(struct sl_net *n, const char *host, unsigned port, int *fd,
                     struct sl_err *err);

/* The stream is the caller's from here on, who closes it: for a library that closes what it is
 * given, and lets it block. No read or write of it then waits longer than `ms`. On failure it stays
 * the handle's. */
sl_rc sl_net_hand_over(struct sl_net *n, int fd, unsigned ms, struct sl_err *err);

/* What has come on such a stream and nobody has read yet; it stays to be read. Never waits. Returns
 * how many bytes. */
size_t sl_net_peek(int fd, uint8_t *to, size_t room);

/* Such a stream is held to the limits by whoever moves its bytes: at most sl_net_gulp() of them at
 * once, and each time sl_net_moved(), which waits as long as they take at the rate of the rules
 * (not at all without a limit). *held_ns: how long that was; it is nobody's silence.
 * SL_E_CANCELLED when stopped meanwhile. */
size_t sl_net_gulp(const struct sl_net *n, bool up);
sl_rc sl_net_moved(const struct sl_net *n, bool up, size_t bytes, uint64_t *held_ns,
                   struct sl_err *err);

#define SL_NET_KEY_TEXT 17u /* 16 digits of a fingerprint, with NUL */

/* Where the last connection of this handle led. */
struct sl_net_peer {
    char address[46];          /* "" before there was one, and through a proxy */
    bool self;                 /* this very machine, whatever it was called */
    char key[SL_NET_KEY_TEXT]; /* of the public key that it proved to have; "" without TLS */
    bool own_key;              /* nobody elsewhere has it: a pinned certificate, or the address is
                                  private. Hosters show one key for places that are far apart */
};
void sl_net_peer_of(const struct sl_net *n, struct sl_net_peer *ret);

void sl_net_key_text(const uint8_t sha256[SL_NET_FINGERPRINT], char ret[SL_NET_KEY_TEXT]);

/* How long nothing may move on this handle's connections. */
unsigned sl_net_silence_ms(const struct sl_net *n);
/* How many bytes the other end of the open stream `fd` has said that it got. False, and *ret is
 * untouched: this system does not tell. */
bool sl_net_got_through(struct sl_net *n, int fd, uint64_t *ret);
/* Nothing has moved there since then, on the open stream `fd`. Called once a second or more often,
 * it makes the connection outlast a line that dies for a while. */
void sl_net_outlast(const struct sl_net *n, int fd, uint64_t since_ns);
/* Nothing has moved there since then: whoever wants to know is told, where it is long ago. */
void sl_net_note_quiet(struct sl_net *n, uint64_t since_ns);
/* Did the person ask for an end? `rules` may be NULL. */
bool sl_net_stopped(const struct sl_net_rules *rules);
/* Does another try follow after `tried` failed ones, of which `silences` timed out? Always, for
 * SL_NET_WAKE_MS after a sleep. `rules` may be NULL. */
bool sl_net_tries_again(const struct sl_os *os, const struct sl_net_rules *rules, unsigned tried,
                        unsigned silences);
/* Wait before try number `tried` + 1 of anything: exponential, with jitter from `os`, at most a
 * minute. SL_E_CANCELLED when stopped meanwhile. */
sl_rc sl_net_back_off(const struct sl_os *os, const struct sl_net_rules *rules, unsigned tried,
                      struct sl_err *err);

/* ---- sleep: a suspend, or a process that was stopped. `rules` may be NULL. ---- */

void sl_net_sleep_begin(const struct sl_os *os, struct sl_net_sleep *ret);
/* os->monotonic_ns when the last sleep was noticed, or 0. A silence counts only from then on. */
uint64_t sl_net_woke_ns(const struct sl_os *os, const struct sl_net_rules *rules);
bool sl_net_just_woke(const struct sl_os *os, const struct sl_net_rules *rules);
/* The caller meant to wait a second at most since `from_ns`. A much longer gap was a sleep. */
void sl_net_note_gap(const struct sl_net_rules *rules, uint64_t from_ns, uint64_t now_ns);
/* While a handle is in use, call sl_net_watch() at least once a second; it returns
 * sl_net_woke_ns(). Call sl_net_watch_begin() after any longer pause that was intended. */
void sl_net_watch_begin(struct sl_net *n);
uint64_t sl_net_watch(struct sl_net *n);
/* Was this handle's connection opened before the last sleep? */
bool sl_net_is_stale(const struct sl_net *n);

/* ---- addresses ---- */

struct sl_url { /* scheme://[name@]host[:port]/path; pieces of the text given */
    char scheme[8], user[128], host[256]; /* host in lower case, [::1] without brackets */
    unsigned port;                        /* 0: none was said */
    char path[1025];                      /* from the first '/', "" where none; percents undone */
};

/* Take a keeper's address apart. SL_E_USAGE says what is wrong; a password in it is refused, and
 * never shown: it belongs into a file of its own (--access). */
sl_rc sl_url_read(const char *text, struct sl_url *ret, struct sl_err *err);
/* Is the host this very machine (127.0.0.0/8, ::1, localhost)? */
bool sl_url_is_loopback(const struct sl_url *u);
/* Is this an address that only a house, a firm or a VPN knows (RFC 1918, 4193, 6598, links)? */
bool sl_net_is_private(const char *address);
/* Percent-encode (RFC 3986: unreserved stays, and '/' where `slash`) into `ret`, cut to `room` with
 * its NUL; false where it did not fit. */
bool sl_url_escape(struct sl_view in, bool slash, char *ret, size_t room);
/* And back. False: a broken escape, a control character, or no room. */
bool sl_url_unescape(struct sl_view in, char *ret, size_t room);
