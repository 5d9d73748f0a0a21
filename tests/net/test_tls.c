/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Whom TLS believes: authorities, pins of certificates and of keys, nobody else, and never the
 * environment.
 */
#include <sys/stat.h>

#include "net/fixture.h"

static char folder[] = "/tmp/sl-net-tls-XXXXXX";
static struct server good, expired, other;
static uint8_t pem[8192];
static size_t pem_len;

static bool start_tls(struct server *s, const char *kind)
{
    const char *words[] = { "tests/net/bad_server.py", "--tls", kind, "--folder", folder, NULL };

    return server_start(s, words);
}

static void read_hex(const struct server *s, const char *name, uint8_t ret[SL_NET_FINGERPRINT])
{
    char text[80];

    server_value(s, name, text, sizeof text);
    for (size_t i = 0; i < SL_NET_FINGERPRINT; i++)
        CHECK(sscanf(text + 2 * i, "%2hhx", &ret[i]) == 1);
}

static struct sl_view read_ca(const struct server *s)
{
    char path[256];

    server_value(s, "ca", path, sizeof path);
    FILE *f = fopen(path, "rb");
    CHECK(f != NULL);
    pem_len = f != NULL ? fread(pem, 1, sizeof pem, f) : 0;
    if (f != NULL)
        fclose(f);
    return (struct sl_view){ pem, pem_len };
}

static sl_rc get(const struct server *s, const struct sl_net_trust *trust, struct asked *got)
{
    static const struct sl_net_settings once = { .tries = 1 };
    struct sl_net *net = new_net(&once, trust);
    char url[64];

    snprintf(url, sizeof url, "https://127.0.0.1:%u/ok/77", server_port(s));
    sl_rc rc = ask_with(net, (struct sl_net_request){ .url = url }, got);
    if (rc == SL_OK) /* and once more over the same connection, or a resumed one */
        CHECK_EQ(ask_with(net, (struct sl_net_request){ .url = url }, got), SL_OK);
    sl_net_free(net);
    return rc;
}

static void authority__is_the_one_given(void)
{
    struct sl_net_trust trust = { 0 };
    struct asked got;

    CHECK_EQ(get(&good, NULL, &got), SL_E_REFUSED);
    CHECK(strstr(got.err.text, "authority") != NULL);
    tell("unknown authority", &got);
    trust.ca = read_ca(&good);
    CHECK_EQ(get(&good, &trust, &got), SL_OK);
    CHECK_EQ(got.len, 77);
    CHECK_EQ(get(&expired, &trust, &got), SL_E_REFUSED); /* another authority */
    trust.ca = read_ca(&expired);
    CHECK_EQ(get(&expired, &trust, &got), SL_E_REFUSED);
    CHECK(strstr(got.err.text, "expired") != NULL);
    tell("expired", &got);
    trust.ca = read_ca(&other);
    CHECK_EQ(get(&other, &trust, &got), SL_E_REFUSED);
    CHECK(strstr(got.err.text, "a different host name") != NULL);
    tell("other name", &got);
    trust.ca = (struct sl_view){ (const uint8_t *)"no certificate\n", 15 };
    CHECK_EQ(get(&good, &trust, &got), SL_E_USAGE);
    tell("no PEM", &got);
}

static void pin__is_the_only_judge(void)
{
    struct sl_net_trust trust = { .has_pin = true };
    struct asked got;

    read_hex(&good, "pin", trust.pin);
    CHECK_EQ(get(&good, &trust, &got), SL_OK);
    CHECK_EQ(get(&other, &trust, &got), SL_E_REFUSED);
    CHECK(strstr(got.err.text, "pinned") != NULL);
    tell("another certificate", &got);
    read_hex(&expired, "pin", trust.pin);
    CHECK_EQ(get(&expired, &trust, &got), SL_OK);
    read_hex(&other, "pin", trust.pin);
    CHECK_EQ(get(&other, &trust, &got), SL_OK);
    trust.pin[31] ^= 1;
    CHECK_EQ(get(&other, &trust, &got), SL_E_REFUSED);
    trust.ca = read_ca(&other); /* an authority does not make up for it */
    CHECK_EQ(get(&other, &trust, &got), SL_E_REFUSED);
}

/* Nothing of a request reaches a server that the pin does not know. */
static void pin__is_judged_before_anything_is_sent(void)
{
    struct sl_net_trust trust = { .has_pin = true };
    struct asked got;

    CHECK_EQ(get(&good, &trust, &got), SL_E_REFUSED);
    read_hex(&good, "pin", trust.pin);
    struct sl_net *net = new_net(NULL, &trust);
    char url[64];
    snprintf(url, sizeof url, "https://127.0.0.1:%u/count", server_port(&good));
    CHECK_EQ(ask_with(net, (struct sl_net_request){ .url = url }, &got), SL_OK);
    const char *before = strstr(got.text, "/ok/77 ");
    unsigned asked = before != NULL ? (unsigned)strtoul(before + 7, NULL, 10) : 0;
    memset(trust.pin, 0, sizeof trust.pin);
    struct asked refused;
    CHECK_EQ(get(&good, &trust, &refused), SL_E_REFUSED);
    CHECK_EQ(ask_with(net, (struct sl_net_request){ .url = url }, &got), SL_OK);
    before = strstr(got.text, "/ok/77 ");
    CHECK_EQ(before != NULL ? strtoul(before + 7, NULL, 10) : 0, asked);
    sl_net_free(net);
}

static void key_pin__comes_on_top(void)
{
    struct sl_net_trust trust = { .has_key_pin = true };
    struct asked got;

    read_hex(&good, "key", trust.key_pin);
    CHECK_EQ(get(&good, &trust, &got), SL_E_REFUSED); /* no authority */
    trust.ca = read_ca(&good);
    CHECK_EQ(get(&good, &trust, &got), SL_OK);
    trust.key_pin[0] ^= 1;
    CHECK_EQ(get(&good, &trust, &got), SL_E_REFUSED);
    CHECK(strstr(got.err.text, "is not the pinned key") != NULL);
    tell("another key", &got);
}

/* The same server by another name or address is known again by its key. */
static void peer__is_known_by_its_key(void)
{
    struct sl_net_trust trust = { .ca = read_ca(&good) };
    struct sl_net_peer peer;
    struct asked got;
    char url[64], key[80];

    server_value(&good, "key", key, sizeof key);
    snprintf(url, sizeof url, "https://127.0.0.1:%u/ok/77", server_port(&good));
    for (unsigned pinned = 0; pinned < 2; pinned++) {
        trust.has_pin = pinned == 1;
        read_hex(&good, "pin", trust.pin);
        struct sl_net *net = new_net(NULL, &trust);
        sl_net_get_peer_fingerprint(net, &peer);
        CHECK(peer.key[0] == '\0');
        for (unsigned i = 0; i < 2; i++) { /* over a connection that was kept, too */
            CHECK_EQ(ask_with(net, (struct sl_net_request){ .url = url }, &got), SL_OK);
            sl_net_get_peer_fingerprint(net, &peer);
            CHECK(strlen(peer.key) == 16 && strncmp(peer.key, key, 16) == 0);
        }
        sl_net_free(net);
    }
}

static void environment__has_no_say(void)
{
    char keys[128], path[256];
    struct stat st;
    struct sl_net_trust trust = { 0 };
    struct asked got;

    server_value(&good, "ca", path, sizeof path);
    setenv("SSL_CERT_FILE", path, 1);
    setenv("CURL_CA_BUNDLE", path, 1);
    CHECK_EQ(get(&good, NULL, &got), SL_E_REFUSED);
    trust.ca = read_ca(&good);
    CHECK_EQ(get(&good, &trust, &got), SL_OK);
    snprintf(keys, sizeof keys, "%s/keys", folder); /* set before libcurl started, in main() */
    CHECK(stat(keys, &st) != 0 || st.st_size == 0);
}

static void plain_answer__to_tls_is_refused(void)
{
    static const char *const words[] = { "tests/net/bad_server.py", NULL };
    struct server plain;
    struct asked got;

    CHECK(server_start(&plain, words));
    CHECK_EQ(get(&plain, NULL, &got), SL_E_REFUSED);
    tell("plain", &got);
    server_stop(&plain);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(authority__is_the_one_given),
        CASE(pin__is_the_only_judge),
        CASE(pin__is_judged_before_anything_is_sent),
        CASE(key_pin__comes_on_top),
        CASE(peer__is_known_by_its_key),
        CASE(environment__has_no_say),
        CASE(plain_answer__to_tls_is_refused),
    };
    char keys[128];
    int status = EXIT_FAILURE;

    if (mkdtemp(folder) == NULL)
        return EXIT_FAILURE;
    snprintf(keys, sizeof keys, "%s/keys", folder);
    setenv("SSLKEYLOGFILE", keys, 1);
    if (sl_crypto_init(sl_os_real(), NULL) == SL_OK && start_tls(&good, "good") &&
        start_tls(&expired, "expired") && start_tls(&other, "other"))
        status = check_run(cases, sizeof cases / sizeof *cases);
    else
        printf("Bail out! no server\n");
    server_stop(&good);
    server_stop(&expired);
    server_stop(&other);
    char words[64];
    snprintf(words, sizeof words, "rm -rf %s", folder);
    return system(words) == 0 ? status : EXIT_FAILURE;
}
