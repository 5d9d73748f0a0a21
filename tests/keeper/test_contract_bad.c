/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The contract of keepers (contract.h), run against servers that break it: bad_relay.py stands in
 * front of our daemon, of an S3 store and of a WebDAV server, and bad_sftp.py behind Debian's sshd.
 * Each of their ways must be caught at the first promise that it breaks, or the contract proves
 * nothing about the network; and while they pass everything on every promise is kept, or it is only
 * they that are caught.
 */
#include "keeper/contract.h"
#include "keeper/s3_server.h"
#include "keeper/with_server.h"

#include "fake/server.h"

/* For those that stall. An honest answer here comes within milliseconds. */
static const struct sl_net_settings IMPATIENT = { .tries = 1, .stall_ms = 1000 };
static const struct sl_net_settings PATIENT = { .tries = 2, .stall_ms = 20000 };

static const struct served DAEMON = { "keep", "keep", NULL, "url", true };
static const struct served SSHD = { "sftp", "sshd", "keeper/bad_sftp.py", "url", false };

enum kind { KEEP, S3, DAV, RELAYED, SFTP = RELAYED, KINDS };
static const char *const NAMES[] = { "keep", "s3", "dav", "sftp" };

/* Of each kind: the honest one, the relay in front of it, and how the relay is reached. */
static struct running daemon_running, sshd_running;
static bool no_sshd;
static char s3_dir[FOLDER_TEXT], certificate_dir[FOLDER_TEXT];
static pid_t s3_fake;
static struct server dav_fake, relays[RELAYED];
static char urls[RELAYED][256];
static struct sl_secret *s3_access;

static bool start_relay(enum kind kind, const char *port)
{
    const char *tls = kind == KEEP ? "--tls" : NULL;

    if (!server_start(&relays[kind], (const char *const[]){ "tests/keeper/bad_relay.py", port, tls,
                                                            certificate_dir, NULL }))
        return false;
    unsigned at = server_port(&relays[kind]);
    char pin[80];
    server_value(&relays[kind], "pin", pin, sizeof pin);
    switch (kind) {
    case KEEP: (void)snprintf(urls[kind], sizeof *urls, "keep://127.0.0.1:%u/%s", at, pin); break;
    case S3: (void)snprintf(urls[kind], sizeof *urls, "s3://127.0.0.1:%u/good", at); break;
    default: (void)snprintf(urls[kind], sizeof *urls, "dav://127.0.0.1:%u/good", at); break;
    }
    return true;
}

static bool start_all(void)
{
    char port[16];

    folder_new(NULL, s3_dir);
    folder_new(NULL, certificate_dir);
    s3_access = s3_words("access-key=AKEY\nsecret-key=the secret itself\n");
    if (start(&DAEMON, &daemon_running) != 0 || !s3_fake_start(s3_dir, &s3_fake) ||
        !server_start(&dav_fake, (const char *const[]){ "tests/keeper/dav_fake.py", NULL }))
        return false;
    int status = start(&SSHD, &sshd_running);
    no_sshd = status == NOT_INSTALLED && getenv("CI") == NULL;
    if (status != 0 && !no_sshd)
        return false;
    (void)snprintf(port, sizeof port, "%u", server_port(&dav_fake));
    return start_relay(KEEP, s3_line(daemon_running.dir, "port")) &&
           start_relay(S3, s3_line(s3_dir, "port")) && start_relay(DAV, port);
}

static void stop_all(void)
{
    for (size_t i = 0; i < RELAYED; i++)
        server_stop(&relays[i]);
    server_stop(&dav_fake);
    if (s3_fake > 0) {
        (void)kill(s3_fake, SIGTERM);
        (void)waitpid(s3_fake, NULL, 0);
    }
    stop(&DAEMON, &daemon_running);
    stop(&SSHD, &sshd_running);
    folder_remove(s3_dir);
    folder_remove(certificate_dir);
    sl_secret_free(s3_access);
}

static void behave(enum kind kind, const char *how)
{
    char line[64];

    if (kind == SFTP) { /* read anew for each connection */
        CHECK_EQ(folder_write(folder_path(sshd_running.dir, "how"), how, strlen(how)), 0);
        return;
    }
    struct server *s = &relays[kind];
    (void)snprintf(line, sizeof line, "now %s\n", how);
    s->len = 0;
    s->said[0] = '\0';
    ssize_t len = (ssize_t)strlen(line + 4);
    CHECK(write(s->in, line + 4, (size_t)len) == len);
    while (strstr(s->said, line) == NULL && server_listen(s, SERVER_READY_MS))
        ;
    CHECK(strstr(s->said, line) != NULL);
}

/* The WebDAV server prints every request, and would wait for ever for somebody to read that. */
static void listen_and_forget(struct server *s)
{
    do {
        s->len = 0;
    } while (server_listen(s, 0));
}

/* An invitation is for one folder: our daemon gets a new one for each promise. */
static struct world world_of(enum kind kind, bool impatient)
{
    struct world w = { .url = kind == SFTP ? sshd_running.url : urls[kind],
                       .labels = "tls=no",
                       .net = impatient ? &IMPATIENT : &PATIENT };

    listen_and_forget(&dav_fake);
    if (kind == KEEP) {
        CHECK_EQ(call(&DAEMON, "fresh", daemon_running.dir), 0);
        sl_secret_free(daemon_running.access);
        daemon_running.access = NULL;
        CHECK(read_access(&daemon_running));
        w.labels = "";
        w.access = daemon_running.access;
    }
    if (kind == S3)
        w.access = s3_access;
    if (kind == SFTP) {
        w.labels = sshd_running.labels;
        w.access = sshd_running.access;
    }
    return w;
}

#define FIRST  "gives_back_what_was_put"
#define LISTS  "lists_every_object_of_a_kind_once"
#define PROVES "proves_what_it_holds_and_nothing_else"

/* Each way, the first promise that it breaks, and how, of each kind; then what it breaks of PROVES,
 * which "safe to format" rests on. An S3 store proves by a checksum that it says itself: one that
 * lies about it proves what it does not hold, and only reading finds out
 * (docs/security/threat-model.md). */
static const struct bad {
    const char *how, *breaks, *broken[KINDS];
    bool proof_too;
    const char *proof[KINDS];
} BAD[] = {
    { "honest", NULL, { NULL }, false, { NULL } },
    { "lies",
      FIRST,
      { OTHER, OTHER, OTHER, OTHER },
      true,
      { NOT_PROVED, NULL, NOT_PROVED, NOT_PROVED } },
    { "stalls", FIRST, { NOT_BACK, NOT_BACK, NOT_BACK, NOT_BACK }, false, { NULL } },
    { "forgets",
      FIRST,
      { GONE, GONE, GONE, GONE },
      true,
      { NOT_PROVED, NOT_PROVED, NOT_PROVED, NOT_PROVED } },
    { "garbage",
      FIRST,
      { NOT_PUT, NOT_PUT, OTHER, NOT_PUT },
      true,
      { NOT_PUT, NOT_PUT, NOT_PROVED, NOT_PUT } },
    { "cuts", LISTS, { NOT_LISTED, NOT_LISTED, NOT_LISTED, NOT_LISTED }, false, { NULL } },
    { "welcome", FIRST, { NOT_REACHED, NOT_REACHED, NOT_REACHED, NOT_REACHED }, false, { NULL } },
};
#define BAD_COUNT (sizeof BAD / sizeof *BAD)

static bool same(const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

static void try_proof(const struct bad *b, enum kind kind)
{
    for (size_t p = 0; p < PROMISE_COUNT; p++) {
        if (!same(PROMISES[p].name, PROVES))
            continue;
        const char *broken = try_promise(&PROMISES[p], world_of(kind, false));
        printf("# %s: %s\n", PROVES, broken != NULL ? broken : "kept");
        CHECK(same(broken, b->proof[kind]));
    }
}

/* The short form tries only the promise that a server breaks, and of an honest server those that
 * the others break. */
static bool is_tried(const struct bad *b, const char *promise)
{
    if (!check_short_form())
        return true;
    if (b->breaks != NULL)
        return same(promise, b->breaks);
    return same(promise, FIRST) || same(promise, LISTS) || same(promise, PROVES);
}

static void try_bad(const struct bad *b, enum kind kind, size_t number)
{
    char name[128];
    const char *broken = NULL, *at = NULL;

    check_failures = 0;
    check_why_skipped = NULL;
    (void)snprintf(name, sizeof name, "contract__sees_how_a_server_behaves__%s (%s)", b->how,
                   NAMES[kind]);
    if (kind == SFTP && no_sshd) {
        check_skip("sshd is not installed");
        check_say(name, number);
        return;
    }
    behave(kind, b->how);
    for (size_t p = 0; p < PROMISE_COUNT && broken == NULL; p++) {
        if (!is_tried(b, PROMISES[p].name))
            continue;
        broken = try_promise(&PROMISES[p], world_of(kind, same(b->how, "stalls")));
        at = broken != NULL ? PROMISES[p].name : NULL;
    }
    if (broken != NULL)
        printf("# %s: %s\n", at, broken);
    CHECK(same(at, b->breaks));
    CHECK(same(broken, b->broken[kind]));
    if (b->proof_too)
        try_proof(b, kind);
    check_say(name, number);
}

int main(void)
{
    size_t number = 0;
    int bad = 0;

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    if (!start_all()) {
        printf("Bail out! a server does not start\n");
        stop_all();
        return EXIT_FAILURE;
    }
    printf("1..%zu\n", BAD_COUNT * KINDS);
    for (size_t i = 0; i < BAD_COUNT; i++) {
        for (unsigned kind = 0; kind < KINDS; kind++) {
            try_bad(&BAD[i], kind, ++number);
            bad |= check_failures;
        }
    }
    stop_all();
    return bad ? EXIT_FAILURE : EXIT_SUCCESS;
}
