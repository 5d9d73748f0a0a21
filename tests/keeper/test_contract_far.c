/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The contract of keepers (contract.h), run against real servers: each is started by its script in
 * tests/servers/, with a folder where it leaves the address, labels and words of its keeper, and
 * stopped by it. Where a server is not installed its cases are skipped; where CI is set they fail,
 * because the gate installs every one.
 */
#include "keeper/contract.h"
#include "keeper/with_server.h"

#include "net/net.h"

static const struct served SERVERS[] = {
    { "keep", "keep", NULL, "url", true },
    { "sftp", "sshd", NULL, "url", false },
    { "davs, basic", "apache", NULL, "url", false },
    { "davs, digest", "apache", NULL, "url-digest", false },
    { "davs behind a proxy", "apache", NULL, "url-behind", false },
    { "dav on nginx", "debian", "nginx", "url", false },
    { "dav on lighttpd", "debian", "lighttpd", "url", false },
    { "dav on rclone", "debian", "rclone-dav", "url", false },
    { "sftp on rclone", "debian", "rclone-sftp", "url", false },
    { "sftp on ProFTPD", "debian", "proftpd", "url", false },
    { "s3 on Ceph", "ceph", NULL, "url", false },
    { "s3 on Ceph with TLS", "ceph", "tls", "url", false },
};
#define SERVERS_SHORT 3u /* the first ones: our daemon, sshd and Apache */
#define SERVERS_COUNT (check_short_form() ? SERVERS_SHORT : sizeof SERVERS / sizeof *SERVERS)

/* ---- all promises of one server ---- */

static int not_running(const struct served *s, int status, size_t *number)
{
    int bad = 0;

    for (size_t p = 0; p < PROMISE_COUNT; p++) {
        char name[128];
        check_failures = 0;
        check_why_skipped = NULL;
        (void)snprintf(name, sizeof name, "keeper__%s (%s)", PROMISES[p].name, s->name);
        if (status == NOT_INSTALLED && getenv("CI") == NULL)
            check_skip("its server is not installed");
        else
            CHECK_EQ(status, 0);
        check_say(name, ++*number);
        bad |= check_failures;
    }
    return bad;
}

static int try_server(const struct served *s, size_t *number)
{
    struct running r = { 0 };
    int bad = 0, status = start(s, &r);

    if (status != 0) {
        bad = not_running(s, status, number);
    } else {
        struct sl_net_settings net = { .tries = 2, .stall_ms = 20000 };
        struct world w = { .url = r.url, .labels = r.labels, .access = r.access, .net = &net };
        for (size_t p = 0; p < PROMISE_COUNT; p++) {
            if (s->one_folder && call(s, "fresh", r.dir) == 0) {
                sl_secret_free(r.access);
                r.access = NULL;
                (void)read_access(&r); /* says why not; the promise is broken then */
                w.access = r.access;
            }
            try_promise_of(s->name, &PROMISES[p], &w, ++*number);
            bad |= check_failures;
        }
    }
    stop(s, &r);
    return bad;
}

/* nginx takes 1 MB where nobody says otherwise: then `keeper test` names the line to change. */
static const struct served STOCK = { "dav on stock nginx", "debian", "nginx-stock", "url", false };

static void names_the_line_to_change(const struct running *r)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_keeper_speed pace = { 0 };
    struct sl_err err = { 0 };
    const struct sl_keeper_config at = { .os = sl_os_real(),
                                         .url = r->url,
                                         .labels = r->labels,
                                         .folder = &OBJECTS_FOLDER,
                                         .create = true };

    CHECK_EQ(sl_keeper_open(&at, &k, &err), SL_OK);
    if (k != NULL)
        CHECK_EQ(sl_keeper_measure_speed(k, &pace, &err), SL_E_SYSTEM);
    if (strstr(err.text, "client_max_body_size 8m") == NULL)
        printf("# it says: %s\n", err.text);
    CHECK(strstr(err.text, "client_max_body_size 8m") != NULL);
}

static int try_stock(size_t number)
{
    struct running r = { 0 };
    int status = start(&STOCK, &r);

    check_failures = 0;
    check_why_skipped = NULL;
    if (status == NOT_INSTALLED && getenv("CI") == NULL)
        check_skip("its server is not installed");
    else
        CHECK_EQ(status, 0);
    if (status == 0)
        names_the_line_to_change(&r);
    stop(&STOCK, &r);
    check_say("pace__names_the_line_to_change (dav on stock nginx)", number);
    return check_failures;
}

int main(int argc, char **argv)
{
    size_t number = 0;
    int bad = 0;

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    if (argc == 1)
        printf("1..%zu\n", SERVERS_COUNT * PROMISE_COUNT + (check_short_form() ? 0 : 1));
    for (size_t i = 0; i < SERVERS_COUNT; i++)
        if (argc == 1 || strcmp(argv[1], SERVERS[i].name) == 0) /* by hand: one of them */
            bad |= try_server(&SERVERS[i], &number);
    if (argc == 1 ? !check_short_form() : strcmp(argv[1], STOCK.name) == 0)
        bad |= try_stock(++number);
    return bad ? EXIT_FAILURE : EXIT_SUCCESS;
}
