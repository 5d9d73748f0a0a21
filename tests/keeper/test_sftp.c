/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The SFTP kind beyond the contract, against Debian's sshd: whose server it is, who we are, servers
 * that go away, stall or talk nonsense, strangers' hands in the folder, and the words for it all.
 */
#include "keeper/objects.h"

#include <signal.h>
#include <time.h>
#include <utime.h>

#include <arpa/inet.h>
#include <sys/socket.h>

#include "check.h"
#include "fake/same_thread_transport.h"
#include "fake/server.h"
#include "keeper/with_sshd.h"
#include "net/net.h"

static struct sl_net_settings quick = { .tries = 1, .stall_ms = 2000 };
static struct sl_net_settings once = { .tries = 1, .stall_ms = 20000 };
static struct sl_net_settings patient = { .tries = 4, .stall_ms = 20000 };

static sl_rc reach(const struct sl_net_settings *net, const char *place, const char *label,
                   const struct sl_secret *access, struct sl_keeper **ret, struct sl_err *err)
{
    struct sl_keeper_config at = { .os = sl_os_real(),
                                   .net = net,
                                   .url = place,
                                   .labels = label,
                                   .credentials = access,
                                   .folder = &OBJECTS_FOLDER,
                                   .create = true };

    return sl_keeper_open(&at, ret, err);
}

static struct sl_keeper *reached(const struct sl_net_settings *net)
{
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };

    if (reach(net, url, labels, words, &k, &err) != SL_OK) {
        printf("# %s\n", err.text);
        check_failures++;
    }
    return k;
}

static const char *inside(const char *rest)
{
    char text[200];

    (void)snprintf(text, sizeof text, "data/keeper/%s/%s", OBJECTS_FOLDER_TEXT, rest);
    return folder_path(dir, text);
}

static const char *path_of(const struct sl_object *o)
{
    char text[SL_OBJECT_TEXT];

    sl_object_name_text(o, text);
    return inside(text);
}

static void refused(const char *place, const char *label, const char *access, sl_rc rc,
                    const char *said)
{
    struct sl_secret *w = access != NULL ? words_of(access) : NULL;
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };

    CHECK_EQ(reach(rc == SL_E_RETRY ? &quick : &once, place, label, access != NULL ? w : words, &k,
                   &err),
             rc);
    if (strstr(err.text, said) == NULL)
        printf("# said: %s\n", err.text);
    CHECK(strstr(err.text, said) != NULL);
    CHECK(strstr(err.text, place) != NULL || rc == SL_E_USAGE);
    CHECK(k == NULL);
    sl_keeper_free(k);
    sl_secret_free(w);
}

static void open__takes_only_the_pinned_server(void)
{
    char other[sizeof labels], print[128];

    (void)snprintf(other, sizeof other, "%s", labels);
    other[strlen(other) - 2] = other[strlen(other) - 2] == 'A' ? 'B' : 'A';
    refused(url, other, NULL, SL_E_REFUSED, "THE SERVER'S KEY HAS CHANGED");
    refused(url, "", NULL, SL_E_REFUSED, labels); /* unknown: shown, ready to be pinned */
    refused(url, "", NULL, SL_E_REFUSED, "this server's key is unknown");
    refused(url, "host-key=SHA256:AAAA", NULL, SL_E_REFUSED, "THE SERVER'S KEY");
    /* as ssh-keygen says it */
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };
    CHECK_EQ(reach(&once, url, "", words, &k, &err), SL_E_REFUSED);
    const char *at = strstr(err.text, "SHA256:");
    CHECK(at != NULL);
    if (at == NULL)
        return;
    (void)snprintf(print, sizeof print, "host-key=%.50s", at);
    CHECK_EQ(reach(&once, url, print, words, &k, NULL), SL_OK);
    CHECK(k != NULL && k->has_responded && strlen(k->pin) == 20 && strncmp(k->pin, "pub:", 4) == 0);
    CHECK(k != NULL && k->key[0] == '\0'); /* it showed the pinned key, and no other */
    sl_keeper_free(k);
}

static void open__knows_servers_by_known_hosts(void)
{
    static const struct {
        const char *mark;
        sl_rc rc;
    } lines[] = { { "", SL_OK }, { "@revoked ", SL_E_REFUSED }, { "# ", SL_E_REFUSED } };
    const char *port = strrchr(url, ':') + 1;

    for (size_t i = 0; i < 3; i++) {
        char line[512], text[SL_CREDENTIALS_BYTES_MAX], key[SL_CREDENTIALS_BYTES_MAX];
        int len = snprintf(line, sizeof line, "%s[127.0.0.1]:%.*s %s\n", lines[i].mark,
                           (int)strcspn(port, "/"), port, labels + strlen("host-key="));
        CHECK_EQ(folder_write(folder_path(dir, "known"), line, (size_t)len), 0);
        (void)read_file(folder_path(dir, "keeper.access"), key, sizeof key);
        (void)snprintf(text, sizeof text, "%.1500s\nknown-hosts=@%s", key,
                       folder_path(dir, "known"));
        struct sl_secret *w = words_of(text);
        struct sl_keeper *k = NULL;
        struct sl_err err = { 0 };
        CHECK_EQ(reach(&once, url, "", w, &k, &err), lines[i].rc);
        if (err.rc != lines[i].rc)
            printf("# %s\n", err.text);
        sl_keeper_free(k);
        sl_secret_free(w);
    }
}

static void open__says_why_it_is_not_let_in(void)
{
    char text[SL_PATH_MAX], place[SL_KEEPER_URL_MAX];
    const char *other = folder_path(dir, "other");

    CHECK_EQ(run((const char *const[]){ "ssh-keygen", "-q", "-t", "ed25519", "-N", "some words",
                                        "-f", other, NULL }),
             0);
    (void)snprintf(text, sizeof text, "key=@%s\nkey-words=some words", other);
    refused(url, labels, text, SL_E_REFUSED, "rejected this key");
    (void)snprintf(text, sizeof text, "key=@%s\nkey-words=other words", other);
    refused(url, labels, text, SL_E_USAGE, "cannot read the private key");
    refused(url, labels, "key=AAAA", SL_E_USAGE, "cannot read the private key");
    refused(url, labels, "password=secret-of-mine", SL_E_REFUSED, "rejected this password");
    (void)unsetenv("SSH_AUTH_SOCK");
    refused(url, labels, "agent=yes", SL_E_REFUSED, "no ssh agent with a key is available");
    (void)snprintf(place, sizeof place, "sftp://%s", strchr(url, '@') + 1);
    refused(place, labels, NULL, SL_E_USAGE, "does not name an account");
    (void)snprintf(place, sizeof place, "sftp://no-such%s", strchr(url, '@'));
    refused(place, labels, NULL, SL_E_REFUSED, "for account 'no-such'");
}

static void open__passes_over_what_a_login_prints(void)
{
    struct sl_keeper *k = NULL;
    struct sl_object o = object_named(SL_OBJECT_ENTRY, 90);

    CHECK_EQ(folder_write(folder_path(dir, "how"), "greets", 6), 0);
    CHECK_EQ(server("stop") + server_told("start", "keeper/bad_sftp.py"), 0);
    CHECK_EQ(reach(&patient, url, labels, words, &k, NULL), SL_OK);
    if (k != NULL)
        CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    sl_keeper_free(k);
    CHECK_EQ(folder_write(folder_path(dir, "how"), "sends-away", 10), 0);
    refused(url, labels, NULL, SL_E_REFUSED, "for films only");
    CHECK_EQ(server("stop") + server("start"), 0);
}

static void open__answers_a_server_that_asks_for_the_password(void)
{
    static struct server asking;
    char place[SL_KEEPER_URL_MAX];
    struct sl_secret *w = words_of("password=open sesame");
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };

    if (!server_start(&asking, (const char *const[]){ "tests/keeper/asking_sshd.py",
                                                      folder_path(dir, "host"), NULL })) {
        sl_secret_free(w);
        if (getenv("CI") == NULL)
            check_skip("no python3-paramiko");
        CHECK(getenv("CI") == NULL);
        return;
    }
    const char *root = folder_path(dir, "data/keeper");
    (void)snprintf(place, sizeof place, "sftp://me@127.0.0.1:%u%s", server_port(&asking), root);
    CHECK_EQ(reach(&patient, place, labels, w, &k, &err), SL_OK);
    if (k == NULL)
        printf("# %s\n", err.text);
    sl_keeper_free(k);
    CHECK_EQ(server_lines(&asking, "answer 11"), 1);
    refused(place, labels, "password=other words", SL_E_REFUSED, "rejected this password");
    CHECK_EQ(server_lines(&asking, "answer"), 2); /* shown once: some accounts are shut by three */
    (void)snprintf(place, sizeof place, "sftp://twice@127.0.0.1:%u%s", server_port(&asking), root);
    refused(place, labels, "password=open sesame", SL_E_REFUSED, "rejected this password");
    CHECK_EQ(server_lines(&asking, "answer 0"), 1); /* the number is not the password */
    sl_secret_free(w);
    server_stop(&asking);
}

static void open__uses_a_key_with_words(void)
{
    char text[SL_PATH_MAX], line[1024];
    const char *locked = folder_path(dir, "locked");
    struct sl_keeper *k = NULL;

    CHECK_EQ(run((const char *const[]){ "ssh-keygen", "-q", "-t", "ed25519", "-N", "some words",
                                        "-f", locked, NULL }),
             0);
    (void)read_file(folder_path(dir, "locked.pub"), line, sizeof line);
    CHECK_EQ(folder_write(folder_path(dir, "authorized"), line, strlen(line)), 0);
    (void)snprintf(text, sizeof text, "key=@%s\nkey-words=some words", locked);
    struct sl_secret *w = words_of(text);
    CHECK_EQ(reach(&patient, url, labels, w, &k, NULL), SL_OK);
    sl_keeper_free(k);
    sl_secret_free(w);
    (void)read_file(folder_path(dir, "user.pub"), line, sizeof line);
    CHECK_EQ(folder_write(folder_path(dir, "authorized"), line, strlen(line)), 0);
}

static void open__uses_the_agent(void)
{
    char sock[FOLDER_TEXT * 4];
    struct sl_keeper *k = NULL;

    (void)snprintf(sock, sizeof sock, "%s", folder_path(dir, "agent"));
    pid_t agent = fork();
    if (agent == 0) {
        (void)dup2(STDERR_FILENO, STDOUT_FILENO);
        (void)execlp("ssh-agent", "ssh-agent", "-D", "-a", sock, (char *)NULL);
        _exit(127);
    }
    for (int i = 0; i < 3000 && access(sock, F_OK) != 0; i++)
        (void)usleep(20000);
    (void)setenv("SSH_AUTH_SOCK", sock, 1);
    CHECK_EQ(run((const char *const[]){ "ssh-add", "-q", folder_path(dir, "user"), NULL }), 0);
    CHECK_EQ(reach(&patient, url, labels, NULL, &k, NULL), SL_OK);
    sl_keeper_free(k);
    (void)unsetenv("SSH_AUTH_SOCK");
    (void)kill(agent, SIGTERM);
    (void)waitpid(agent, NULL, 0);
}

static void open__never_makes_the_root(void)
{
    char away[SL_KEEPER_URL_MAX + 8];

    (void)snprintf(away, sizeof away, "%.1000s-away", url);
    refused(away, labels, NULL, SL_E_RETRY, "is its disk plugged in?");
    CHECK_EQ(access(folder_path(dir, "data/keeper-away"), F_OK), -1);
}

static void put__goes_on_when_the_server_comes_back(void)
{
    SL_AUTO_FREE(keeper) *k = reached(&patient);
    struct sl_object o = object_named(SL_OBJECT_SHARD, 1), p = object_named(SL_OBJECT_SHARD, 2);
    struct sl_keeper_permissions powers;
    struct sl_keeper_speed pace = { 0 };
    struct sl_keeper_note note;

    if (k == NULL)
        return;
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    CHECK_EQ(server("stop"), 0);
    CHECK_EQ(server("start"), 0);
    CHECK_EQ(object_put(k, &p, 0, NULL), SL_OK);
    CHECK_EQ(object_get(k, &o, 0), SL_OK);
    CHECK_EQ(sl_keeper_get_status_note(k, &note, NULL), SL_OK);
    CHECK(strcmp(note.text, "this server flushes stored data to disk") == 0);
    CHECK_EQ(sl_keeper_test_permissions(k, &powers, NULL), SL_OK);
    CHECK(powers.write == SL_PERMISSION_YES && powers.read == SL_PERMISSION_YES &&
          powers.list == SL_PERMISSION_YES && powers.remove == SL_PERMISSION_YES &&
          powers.overwrite == SL_PERMISSION_YES);
    CHECK_EQ(sl_keeper_measure_speed(k, &pace, NULL), SL_OK);
    CHECK(pace.write_ns > 0 && pace.read_ns > 0 && !pace.probe_remains);
    CHECK_EQ(folder_names(inside("t")), 0);
    CHECK(!sl_keeper_is_remote(k));
}

static void put__says_that_the_server_is_away(void)
{
    SL_AUTO_FREE(keeper) *k = reached(&once);
    struct sl_object o = object_named(SL_OBJECT_SHARD, 3);
    struct sl_err err = { 0 };

    if (k == NULL)
        return;
    CHECK_EQ(server("stop"), 0);
    CHECK_EQ(object_put(k, &o, 0, &err), SL_E_RETRY);
    CHECK(strstr(err.text, "accessing keeper 'sftp://") != NULL);
    CHECK_EQ(object_put(k, &o, 0, &err), SL_E_RETRY);
    CHECK_EQ(server("start"), 0);
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
}

static bool asked_to_stop(void *who)
{
    return ++*(unsigned *)who > 2;
}

static void stall__is_ended_by_silence_and_by_who_stops(void)
{
    unsigned asked = 0;
    struct sl_net_settings silent = once;
    struct sl_net_settings stopping = { .tries = 1, .stall_ms = 60000, .ctx = &asked };
    const struct sl_net_settings *rules[] = { &silent, &stopping };
    static const sl_rc rc[] = { SL_E_RETRY, SL_E_CANCELLED };
    static const char *const said[] = { "not responded for 1 second", "stopped" };
    struct sl_object o = object_named(SL_OBJECT_SHARD, 4);

    for (size_t i = 0; i < 2; i++) {
        SL_AUTO_FREE(keeper) *k = reached(rules[i]);
        struct sl_err err = { 0 };
        if (k == NULL)
            return;
        silent.stall_ms = 1000; /* only now: the login may take longer */
        stopping.is_cancelled = i == 1 ? asked_to_stop : NULL;
        CHECK_EQ(server_told("signal", "STOP"), 0);
        CHECK_EQ(object_put(k, &o, 0, &err), rc[i]);
        CHECK(strstr(err.text, said[i]) != NULL);
        CHECK_EQ(server_told("signal", "KILL"), 0);
    }
}

/* A server that says this to whoever comes, and nothing more. */
static void garbage(const char *says, unsigned times, sl_rc rc, const char *said)
{
    struct sockaddr_in at = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
    socklen_t len = sizeof at;
    int listening = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    char place[128];

    CHECK_EQ(bind(listening, (struct sockaddr *)&at, sizeof at) + listen(listening, 4) +
                 getsockname(listening, (struct sockaddr *)&at, &len),
             0);
    pid_t child = fork();
    if (child == 0) {
        (void)signal(SIGPIPE, SIG_DFL);
        for (;;) {
            int fd = accept(listening, NULL, NULL);
            for (unsigned i = 0; i < times; i++)
                if (write(fd, says, strlen(says)) < 0)
                    break;
            if (times > 0 && (says[0] == 'H' || says[0] == 'E'))
                (void)close(fd);
        }
    }
    (void)close(listening);
    (void)snprintf(place, sizeof place, "sftp://me@127.0.0.1:%u/x", ntohs(at.sin_port));
    refused(place, labels, NULL, rc, said);
    (void)kill(child, SIGKILL);
    (void)waitpid(child, NULL, 0);
}

static void open__survives_what_speaks_no_ssh(void)
{
    garbage("", 0, SL_E_RETRY, "has not responded");
    garbage("HTTP/1.1 400 Bad Request\r\n\r\n", 1, SL_E_BROKEN, "is not an SSH server");
    garbage("Exceeded MaxStartups\r\n", 1, SL_E_RETRY, "refused the connection: Exceeded");
    garbage("this is a flood of lines that never ends, and none of them is ours\r\n", UINT32_MAX,
            SL_E_BROKEN, "");
    garbage("SSH-2.0-x\r\n\x7f\xff\xff\xff nonsense of some length, not to be believed", 1,
            SL_E_RETRY, "");
}

static void get__refuses_strangers_things(void)
{
    SL_AUTO_FREE(keeper) *k = reached(&patient);
    struct sl_object o = object_named(SL_OBJECT_ENTRY, 5);
    struct sl_err err = { 0 };
    enum sl_proof proof = SL_PROOF_NONE;

    if (k == NULL)
        return;
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    CHECK_EQ(object_prove(k, &o, 0, &proof, NULL), SL_OK);
    CHECK_EQ(proof, SL_PROOF_REMOTE);
    CHECK_EQ(truncate(path_of(&o), 100), 0);
    CHECK_EQ(sl_keeper_get(k, &o, 0, 1, objects_back, &err), SL_E_BROKEN);
    CHECK(strstr(err.text, "has 100 bytes at the keeper") != NULL);
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_E_REFUSED);
    CHECK_EQ(unlink(path_of(&o)), 0);
    CHECK_EQ(symlink("/etc/passwd", path_of(&o)), 0);
    CHECK_EQ(sl_keeper_get(k, &o, 0, 1, objects_back, NULL), SL_E_REFUSED);
    CHECK_EQ(unlink(path_of(&o)), 0);
    CHECK_EQ(mkfifo(path_of(&o), 0600), 0);
    CHECK_EQ(sl_keeper_get(k, &o, 0, 1, objects_back, NULL), SL_E_REFUSED);
    int writer = open(path_of(&o), O_WRONLY | O_NONBLOCK | O_CLOEXEC); /* the server waits there */
    CHECK(writer < 0 || close(writer) == 0);
    CHECK_EQ(unlink(path_of(&o)), 0);
    CHECK_EQ(sl_keeper_get(k, &o, 0, 1, objects_back, NULL), SL_E_MISSING);
}

static sl_rc see(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    (void)name;
    (void)bytes;
    (void)err;
    ++*(unsigned *)who;
    return SL_OK;
}

static void list__counts_what_is_not_ours(void)
{
    SL_AUTO_FREE(keeper) *k = reached(&patient);
    struct sl_object o = { SL_OBJECT_ENTRY, { 0xab, 0xcd } };
    unsigned before = 0, seen = 0;
    uint64_t odd = 0;

    if (k == NULL)
        return;
    CHECK_EQ(sl_keeper_list(k, SL_OBJECT_ENTRY, see, &before, &odd, NULL), SL_OK);
    CHECK_EQ(odd, 0);
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    CHECK_EQ(folder_write(inside("s/.DS_Store"), "x", 1), 0);
    CHECK_EQ(folder_write(inside("s/ab/readme"), "x", 1), 0);
    CHECK_EQ(symlink("/etc/passwd", inside("s/ab/abcd0000000000000000000000000001")), 0);
    CHECK_EQ(symlink("ab", inside("s/ac")), 0);
    CHECK_EQ(sl_keeper_list(k, SL_OBJECT_ENTRY, see, &seen, &odd, NULL), SL_OK);
    CHECK_EQ(seen, before + 1);
    CHECK_EQ(odd, 4);
}

static void put__clears_away_what_dead_writers_left(void)
{
    SL_AUTO_FREE(keeper) *k = reached(&patient);
    struct sl_object o = object_named(SL_OBJECT_ENTRY, 6);
    char old[FOLDER_TEXT * 4], fresh[FOLDER_TEXT * 4];
    struct utimbuf then = { time(NULL) - 7200, time(NULL) - 7200 };

    if (k == NULL)
        return;
    (void)snprintf(old, sizeof old, "%s", inside("t/00000000000000000000000000000001"));
    (void)snprintf(fresh, sizeof fresh, "%s", inside("t/00000000000000000000000000000002"));
    CHECK_EQ(folder_write(old, "x", 1) + folder_write(fresh, "x", 1) + utime(old, &then), 0);
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    CHECK_EQ(access(old, F_OK), -1);
    CHECK_EQ(access(fresh, F_OK), 0);
    CHECK_EQ(unlink(fresh), 0);
}

/* A limit on the size of its files stands for a disk that fills up in the middle of an object. */
static void put__cut_short_by_the_servers_disk_leaves_nothing(void)
{
    static const char limited[] =
        "trap '' XFSZ; ulimit -f 2000; exec sh \"$SL_SOURCE/tests/servers/sshd.sh\" start \"$0\"";
    struct sl_object o = object_named(SL_OBJECT_SHARD, 18),
                     small = object_named(SL_OBJECT_ENTRY, 18);
    struct sl_err err = { 0 };

    if (why_not != NULL) {
        check_skip(why_not);
        return;
    }
    CHECK_EQ(server("stop"), 0);
    CHECK_EQ(run((const char *const[]){ "sh", "-c", limited, dir, NULL }), 0);
    {
        SL_AUTO_FREE(keeper) *k = reached(&patient);
        CHECK(k != NULL && object_put(k, &o, 0, &err) == SL_E_SYSTEM);
        CHECK(strstr(err.text, "sftp://") != NULL);
        CHECK(k != NULL && object_get(k, &o, 0) == SL_E_MISSING);
        CHECK(k != NULL && object_put(k, &small, 0, NULL) == SL_OK); /* the others go on */
    }
    CHECK_EQ(folder_names(inside("t")), 0);
    CHECK_EQ(server("stop"), 0);
    CHECK_EQ(server("start"), 0);
    SL_AUTO_FREE(keeper) *k = reached(&patient);
    CHECK(k != NULL && object_put(k, &o, 0, NULL) == SL_OK && object_get(k, &o, 0) == SL_OK);
}

static void put__says_what_is_not_permitted(void)
{
    SL_AUTO_FREE(keeper) *k = reached(&patient);
    struct sl_object o = object_named(SL_OBJECT_ENTRY, 7);
    struct sl_err err = { 0 };

    if (geteuid() == 0) {
        check_skip("root may do everything");
        return;
    }
    if (k == NULL)
        return;
    CHECK_EQ(chmod(inside("t"), 0500), 0);
    CHECK_EQ(object_put(k, &o, 0, &err), SL_E_SYSTEM);
    CHECK(strstr(err.text, "does not have permission") != NULL);
    CHECK_EQ(chmod(inside("t"), 0700), 0);
}

/* What settles the key of place `at`, in a known_hosts text; the label that comes of it. */
static sl_rc pinned(const char *at, const char *text, char ret[SL_KEEPER_LABELS_MAX + 1],
                    struct sl_err *err)
{
    struct sl_keeper_info info = { .alias = "lab" };
    sl_rc rc = SL_OK;

    (void)snprintf(info.url, sizeof info.url, "%s", at);
    rc = sl_keeper_pin_key_from_known_hosts(
        &info, NULL, (struct sl_view){ (const uint8_t *)text, strlen(text) }, err);
    (void)snprintf(ret, SL_KEEPER_LABELS_MAX + 1, "%s", info.labels);
    return rc;
}

static void pin__finds_what_the_persons_ssh_knows(void)
{
    const char *key = labels + strlen("host-key="), *port = strrchr(url, ':') + 1;
    const char *file = folder_path(dir, "hosts");
    char host[64], text[1024], hashed[2048], label[SL_KEEPER_LABELS_MAX + 1];
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };

    (void)snprintf(host, sizeof host, "[127.0.0.1]:%.*s", (int)strcspn(port, "/"), port);
    (void)snprintf(text, sizeof text, "# mine\nother.example,%s %s a comment\n", host, key);
    CHECK_EQ(pinned(url, text, label, NULL), SL_OK);
    CHECK(strncmp(label, "host-key=SHA256:", 16) == 0 && strstr(label, " ssh-ed25519") != NULL);
    CHECK_EQ(reach(&once, url, label, words, &k, NULL), SL_OK); /* a kit knows no more than this */
    sl_keeper_free(k);
    (void)snprintf(text, sizeof text, "%s %s\n", host, key);
    CHECK_EQ(folder_write(file, text, strlen(text)), 0);
    CHECK_EQ(run((const char *const[]){ "ssh-keygen", "-q", "-H", "-f", file, NULL }), 0);
    int fd = open(file, O_RDONLY | O_CLOEXEC);
    ssize_t len = read(fd, hashed, sizeof hashed - 1);
    (void)close(fd);
    hashed[len > 0 ? len : 0] = '\0';
    CHECK(strncmp(hashed, "|1|", 3) == 0);
    char again[SL_KEEPER_LABELS_MAX + 1];
    CHECK_EQ(pinned(url, hashed, again, NULL), SL_OK);
    CHECK(strcmp(again, label) == 0);
    /* a key of the plain host is none of this port's, nor the other way round */
    (void)snprintf(text, sizeof text, "127.0.0.1 %s\n", key);
    CHECK_EQ(pinned(url, text, again, &err), SL_E_REFUSED);
    CHECK(strstr(err.text, "ssh-keyscan -t ed25519 -p ") != NULL &&
          strstr(err.text, "ssh-keygen -lf") != NULL && strstr(err.text, "'lab'") != NULL);
    CHECK_EQ(pinned("sftp://me@127.0.0.1/x", text, again, NULL), SL_OK);
    (void)snprintf(text, sizeof text, "@revoked %s %s\n%s %s\n", host, key, host, key);
    CHECK_EQ(pinned(url, text, again, NULL), SL_E_REFUSED);
    CHECK_EQ(pinned(url, "", again, NULL), SL_E_REFUSED);
    CHECK_EQ(pinned("/mnt/lab", "", again, NULL), SL_OK); /* a folder: nobody's key */
    CHECK(again[0] == '\0');
}

/* The pin says of which sort the key is: a server that has several shows that one. */
static void pin__holds_where_a_server_has_several_keys(void)
{
    char line[1024], conf[SL_PATH_MAX], text[2048], label[SL_KEEPER_LABELS_MAX + 1];
    const char *port = strrchr(url, ':') + 1, *other = folder_path(dir, "ecdsa");
    struct sl_keeper *k = NULL;

    CHECK_EQ(run((const char *const[]){ "ssh-keygen", "-q", "-t", "ecdsa", "-N", "", "-f", other,
                                        NULL }),
             0);
    (void)read_file(folder_path(dir, "ecdsa.pub"), line, sizeof line);
    line[strcspn(line, "\n")] = '\0';
    (void)snprintf(text, sizeof text, "[127.0.0.1]:%.*s %s\n", (int)strcspn(port, "/"), port, line);
    CHECK_EQ(pinned(url, text, label, NULL), SL_OK);
    CHECK(strstr(label, " ecdsa-sha2-nistp256") != NULL);
    CHECK_EQ(server("stop"), 0);
    (void)snprintf(conf, sizeof conf, "HostKey %s", folder_path(dir, "ecdsa"));
    CHECK_EQ(folder_write(folder_path(dir, "more.conf"), conf, strlen(conf)), 0);
    CHECK_EQ(server("start"), 0);
    CHECK_EQ(reach(&once, url, label, words, &k, NULL), SL_OK);
    sl_keeper_free(k);
    CHECK_EQ(unlink(folder_path(dir, "more.conf")), 0);
    CHECK_EQ(server("stop") + server("start"), 0);
}

static uint64_t slept_ms, clock_ns; /* a clock that moves only while somebody sleeps */

static uint64_t still_clock(void *self)
{
    (void)self;
    return clock_ns;
}

static void still_sleep(void *self, unsigned ms)
{
    (void)self;
    slept_ms += ms;
    clock_ns += ms * 1000000ull;
}

/* What is asked of the clock adds up to what the bytes take; a quarter of a second is what an idle
 * line may make up for, and a tenth more is the protocol's own. */
static void limit__holds_what_is_put_and_got(void)
{
    struct sl_os os = *sl_os_real();
    struct sl_net_rate_limiter pace = { 0 };
    struct sl_net_settings rules = {
        .tries = 1, .up_bytes_s = 500000, .down_bytes_s = 200000, .rate_limiter = &pace
    };
    struct sl_keeper_config at = { .os = &os,
                                   .net = &rules,
                                   .url = url,
                                   .labels = labels,
                                   .credentials = words,
                                   .folder = &OBJECTS_FOLDER,
                                   .create = true };
    struct sl_object o = object_named(SL_OBJECT_SHARD, 8);
    uint64_t up_ms = SL_SHARD_BYTES / 500, down_ms = SL_SHARD_BYTES / 200;
    SL_AUTO_FREE(keeper) *k = NULL; /* freed before `os` and `rules` end */

    clock_ns = 1000000000ull;
    os.monotonic_ns = still_clock;
    os.sleep_ms = still_sleep;
    CHECK_EQ(sl_keeper_open(&at, &k, NULL), SL_OK);
    if (k == NULL)
        return;
    slept_ms = 0;
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    CHECK(slept_ms >= up_ms - 250 && slept_ms <= up_ms + up_ms / 10);
    slept_ms = 0;
    CHECK_EQ(object_get(k, &o, 0), SL_OK);
    CHECK(slept_ms >= down_ms - 250 && slept_ms <= down_ms + down_ms / 10);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(open__takes_only_the_pinned_server),
        CASE(open__knows_servers_by_known_hosts),
        CASE(open__says_why_it_is_not_let_in),
        CASE(open__passes_over_what_a_login_prints),
        CASE(open__answers_a_server_that_asks_for_the_password),
        CASE(open__uses_a_key_with_words),
        CASE(open__uses_the_agent),
        CASE(open__never_makes_the_root),
        CASE(put__goes_on_when_the_server_comes_back),
        CASE(put__says_that_the_server_is_away),
        CASE(stall__is_ended_by_silence_and_by_who_stops),
        CASE(open__survives_what_speaks_no_ssh),
        CASE(get__refuses_strangers_things),
        CASE(list__counts_what_is_not_ours),
        CASE(put__clears_away_what_dead_writers_left),
        CASE(put__says_what_is_not_permitted),
        CASE(put__cut_short_by_the_servers_disk_leaves_nothing),
        CASE(limit__holds_what_is_put_and_got),
        CASE(pin__finds_what_the_persons_ssh_knows),
        CASE(pin__holds_where_a_server_has_several_keys),
    };

    (void)signal(SIGPIPE, SIG_IGN);
    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    start();
    if (why_not != NULL) {
        printf("1..0 # SKIP %s\n", why_not);
        folder_remove(dir);
        return EXIT_SUCCESS;
    }
    int bad = check_run(cases, sizeof cases / sizeof *cases);
    bad |= server("stop");
    sl_secret_free(words);
    folder_remove(dir);
    return bad;
}
