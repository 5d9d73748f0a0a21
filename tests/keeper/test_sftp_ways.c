/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The SFTP kind against Debian's sshd as people set it up: hardened to a few ciphers and MACs, or
 * old; keys of every sort and form, a password; sessions that it closes, keys that it renews.
 */
#include "keeper/objects.h"

#include "check.h"
#include "fake/same_thread_transport.h"
#include "keeper/with_sshd.h"
#include "net/net.h"

static struct sl_net_settings rules = { .tries = 4, .stall_ms = 20000 };

/* sshd anew, with these lines before its own. */
static void sshd_has(const char *lines)
{
    CHECK_EQ(folder_write(folder_path(dir, "more.conf"), lines, strlen(lines)), 0);
    CHECK_EQ(server("stop") + server("start"), 0);
}

static sl_rc reach(const char *label, const struct sl_secret *access, struct sl_keeper **ret,
                   struct sl_err *err)
{
    struct sl_keeper_config at = { .os = sl_os_real(),
                                   .net = &rules,
                                   .url = url,
                                   .labels = label,
                                   .credentials = access,
                                   .folder = &OBJECTS_FOLDER,
                                   .create = true };

    return sl_keeper_open(&at, ret, err);
}

/* An object there and back. */
static void serves(enum sl_object_kind kind, const char *what, const char *label,
                   const struct sl_secret *access)
{
    static unsigned number;
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_object o = object_named(kind, ++number);
    struct sl_err err = { 0 };
    int before = check_failures;

    CHECK_EQ(reach(label, access, &k, &err), SL_OK);
    CHECK(k != NULL && object_put(k, &o, 0, &err) == SL_OK && object_get(k, &o, 0) == SL_OK);
    if (check_failures != before)
        printf("# %s: %s\n", what, err.text);
}

static void open__agrees_with_hardened_and_old_servers(void)
{
    static const char *const lines[] = {
        "Ciphers aes256-ctr\nMACs hmac-sha2-256-etm@openssh.com\n",
        "Ciphers aes128-ctr\nMACs hmac-sha2-512-etm@openssh.com\n",
        "Ciphers aes256-gcm@openssh.com\n",
        "Ciphers chacha20-poly1305@openssh.com\n",
        "Ciphers aes256-ctr\nMACs hmac-sha2-256\nKexAlgorithms ecdh-sha2-nistp256\n",
        "Ciphers aes128-ctr\nMACs hmac-sha1\nKexAlgorithms diffie-hellman-group14-sha1\n",
    };

    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        sshd_has(lines[i]);
        serves(SL_OBJECT_ENTRY, lines[i], labels, words);
    }
}

static void open__says_what_is_not_in_common(void)
{
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };

    sshd_has("Ciphers aes256-ctr\nMACs umac-64@openssh.com\n");
    CHECK_EQ(reach(labels, words, &k, &err), SL_E_REFUSED);
    CHECK(strstr(err.text, "no SSH algorithm in common") != NULL);
    CHECK(strstr(err.text, "umac-64@openssh.com") != NULL);
    sl_keeper_free(k);
}

/* Unless an earlier case made it. */
static bool make_key(const char *name, const char *sort, const char *bits, const char *form,
                     const char *pass)
{
    const char *at = folder_path(dir, name);

    return access(at, F_OK) == 0 ||
           run((const char *const[]){ "ssh-keygen", "-q", "-t", sort, "-b", bits, "-m", form, "-N",
                                      pass, "-C", name, "-f", at, NULL }) == 0;
}

/* Servers take RSA keys by SHA-2 only. PKCS8 is PEM too. */
static void open__shows_keys_of_every_sort_and_form(void)
{
    static const struct {
        const char *name, *sort, *bits, *form, *pass;
    } keys[] = {
        { "ed25519", "ed25519", "256", "RFC4716", "" },
        { "ed25519-words", "ed25519", "256", "RFC4716", "some words" },
        { "rsa", "rsa", "2048", "RFC4716", "" },
        { "rsa-words", "rsa", "2048", "RFC4716", "some words" },
        { "rsa-long", "rsa", "3072", "RFC4716", "" }, /* as ssh-keygen makes them */
        { "rsa-long-words", "rsa", "3072", "RFC4716", "some words" },
        { "rsa-4096", "rsa", "4096", "RFC4716", "" }, /* as many guides say */
        { "rsa-4096-words", "rsa", "4096", "RFC4716", "some words" },
        { "rsa-4096-pem-words", "rsa", "4096", "PEM", "some words" },
        { "rsa-pem", "rsa", "2048", "PEM", "" },
        { "rsa-pem-words", "rsa", "2048", "PEM", "some words" },
        { "rsa-pkcs8-words", "rsa", "2048", "PKCS8", "some words" },
        { "ecdsa", "ecdsa", "256", "RFC4716", "" },
        { "ecdsa-words", "ecdsa", "521", "RFC4716", "some words" },
        { "ecdsa-pem-words", "ecdsa", "384", "PEM", "some words" },
    };
    char text[SL_PATH_MAX], line[1024], file[64];

    sshd_has("PubkeyAcceptedAlgorithms ssh-ed25519,ecdsa-*,rsa-sha2-*\n");
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        CHECK(make_key(keys[i].name, keys[i].sort, keys[i].bits, keys[i].form, keys[i].pass));
        (void)snprintf(file, sizeof file, "%s.pub", keys[i].name);
        (void)read_file(folder_path(dir, file), line, sizeof line);
        CHECK_EQ(folder_write(folder_path(dir, "authorized"), line, strlen(line)), 0);
        (void)snprintf(text, sizeof text, "key=@%s\n%s%s", folder_path(dir, keys[i].name),
                       keys[i].pass[0] != '\0' ? "key-words=" : "", keys[i].pass);
        struct sl_secret *w = words_of(text);
        serves(SL_OBJECT_ENTRY, keys[i].name, labels, w);
        sl_secret_free(w);
    }
}

/* Is this text anywhere in the heap? (Guarded memory lies elsewhere.) */
static bool heap_has(const char *text)
{
    unsigned long from = 0, to = 0;
    char line[512];
    FILE *maps = fopen("/proc/self/maps", "re");
    bool found = false;

    while (maps != NULL && fgets(line, sizeof line, maps) != NULL)
        if (strstr(line, "[heap]") != NULL && sscanf(line, "%lx-%lx", &from, &to) == 2)
            found = found || memmem((const void *)from, to - from, text, strlen(text)) != NULL;
    if (maps != NULL)
        (void)fclose(maps);
    return found;
}

static void open__leaves_nothing_of_a_key_in_the_heap(void)
{
    static const char *const sorts[] = { "ed25519", "rsa", "rsa" }, *const bits[] = { "", "2048",
                                                                                      "4096" };
    static char text[4096], piece[33], name[32], file[40], line[1024], access[SL_PATH_MAX];

    for (size_t i = 0; i < 3; i++) {
        struct sl_keeper *k = NULL;
        (void)snprintf(name, sizeof name, "%s%s-heap", sorts[i], bits[i]);
        CHECK(make_key(name, sorts[i], i > 0 ? bits[i] : "256", "RFC4716", ""));
        int fd = open(folder_path(dir, name), O_RDONLY | O_CLOEXEC);
        ssize_t len = read(fd, text, sizeof text - 1);
        (void)close(fd);
        CHECK(len > 300);
        (void)snprintf(piece, sizeof piece, "%s", text + len - 170); /* within a line */
        piece[strcspn(piece, "\n")] = '\0';
        CHECK(strlen(piece) > 10);
        (void)snprintf(file, sizeof file, "%s.pub", name);
        (void)read_file(folder_path(dir, file), line, sizeof line);
        CHECK_EQ(folder_write(folder_path(dir, "authorized"), line, strlen(line)), 0);
        (void)snprintf(access, sizeof access, "key=@%s", folder_path(dir, name));
        struct sl_secret *w = words_of(access);
        CHECK_EQ(reach(labels, w, &k, NULL), SL_OK);
        CHECK(!heap_has(piece));
        sl_keeper_free(k);
        sl_secret_free(w);
    }
}

static void read__has_room_for_long_keys(void)
{
    char text[5 * SL_PATH_MAX], none[8];
    struct sl_secret *w = NULL;
    struct sl_err err = { 0 };
    struct sl_view one, other;

    CHECK(make_key("rsa-4096", "rsa", "4096", "RFC4716", ""));
    CHECK(make_key("rsa-4096-pem-words", "rsa", "4096", "PEM", "some words"));
    CHECK(make_key("rsa-4096-words", "rsa", "4096", "RFC4716", "some words"));
    const char *plain = folder_path(dir, "rsa-4096");
    const char *pem = folder_path(dir, "rsa-4096-pem-words");
    (void)snprintf(text, sizeof text,
                   "write.key=@%s\nread.key=@%s\naudit.key=@%s\nkey=@%s\nkey-words=other\n"
                   "write.key-words=some words\n",
                   pem, plain, plain, plain);
    w = words_of(text);
    CHECK(w != NULL && sl_credentials_validate(sl_secret_expose(w), NULL) == SL_OK);
    CHECK(sl_credentials_get(w, SL_ACCESS_WRITE, "key", &one) && one.len > 600);
    CHECK(sl_credentials_get(w, SL_ACCESS_READ, "key", &other) && other.len > 600);
    CHECK(one.len != other.len || memcmp(one.at, other.at, one.len) != 0);
    sl_secret_free(w);
    w = NULL;
    static const struct {
        const char *more, *says;
    } refused[] = {
        { "key-words=other\n", "key-words=" },
        { "key-words=some words\nread.key=@", "ssh-keygen -t ed25519" },
    };
    const char *sealed = folder_path(dir, "rsa-4096-words");
    for (size_t i = 0; i < 2; i++) {
        int len = snprintf(text, sizeof text, "password=x\nkey=@%s\n%s%s\n", sealed,
                           refused[i].more, i == 1 ? sealed : "");
        CHECK_EQ(sl_credentials_parse(sl_os_real(),
                                      (struct sl_view){ (uint8_t *)text, (size_t)len }, none,
                                      sizeof none, &w, &err),
                 SL_E_USAGE);
        CHECK(strstr(err.text, refused[i].says) != NULL && strstr(err.text, "line ") != NULL);
        CHECK(w == NULL);
    }
}

/* Servers show such of their own, too. */
static void open__knows_servers_by_an_rsa_key(void)
{
    char lines[SL_PATH_MAX], text[2048], label[SL_KEEPER_LABELS_MAX + 1], key[1024];
    const char *port = strrchr(url, ':') + 1;
    struct sl_keeper_info info = { .alias = "lab" };

    CHECK(make_key("rsa-host", "rsa", "3072", "RFC4716", ""));
    (void)snprintf(lines, sizeof lines, "HostKey %s\nHostKeyAlgorithms rsa-sha2-256\n",
                   folder_path(dir, "rsa-host"));
    sshd_has(lines);
    key[read_file(folder_path(dir, "rsa-host.pub"), key, sizeof key)] = '\0';
    (void)snprintf(text, sizeof text, "[127.0.0.1]:%.*s %s\n", (int)strcspn(port, "/"), port, key);
    (void)snprintf(info.url, sizeof info.url, "%s", url);
    CHECK_EQ(sl_keeper_pin_key_from_known_hosts(
                 &info, NULL, (struct sl_view){ (uint8_t *)text, strlen(text) }, NULL),
             SL_OK);
    CHECK(strstr(info.labels, " ssh-rsa") != NULL);
    (void)snprintf(label, sizeof label, "%s", info.labels);
    serves(SL_OBJECT_ENTRY, "RSA host key", label, words);
}

static void open__shows_sshd_a_password(void)
{
    struct sl_secret *good = words_of("password=open sesame"), *bad = words_of("password=other");
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };

    CHECK_EQ(folder_write(folder_path(dir, "password"), "open sesame\n", 12), 0);
    sshd_has("PubkeyAuthentication no\n");
    serves(SL_OBJECT_ENTRY, "password", labels, good);
    CHECK_EQ(reach(labels, bad, &k, &err), SL_E_REFUSED);
    CHECK(strstr(err.text, "rejected this password") != NULL);
    sl_keeper_free(k);
    sl_secret_free(good);
    sl_secret_free(bad);
    CHECK_EQ(unlink(folder_path(dir, "password")), 0);
}

static void put__goes_on_while_keys_are_renewed(void)
{
    static const char *const lines[] = {
        "RekeyLimit 256K\nCiphers aes256-gcm@openssh.com\n",
        "RekeyLimit 256K\nCiphers chacha20-poly1305@openssh.com\n",
        "RekeyLimit 256K\nCiphers aes256-ctr\nMACs hmac-sha2-256-etm@openssh.com\n",
    };

    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        sshd_has(lines[i]);
        serves(SL_OBJECT_SHARD, lines[i], labels, words);
    }
}

static void put__goes_on_after_the_server_closed_an_idle_session(void)
{
    static const char *const lines[] = {
        "ChannelTimeout session:*=1s\n",
        "ChannelTimeout session:*=1s\nUnusedConnectionTimeout 1s\n",
    };

    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        struct sl_object o = object_named(SL_OBJECT_ENTRY, 100 + (unsigned)i);
        struct sl_err err = { 0 };
        sshd_has(lines[i]);
        CHECK_EQ(reach(labels, words, &k, &err), SL_OK);
        (void)usleep(3500000);
        CHECK(k != NULL && object_put(k, &o, 0, &err) == SL_OK && object_get(k, &o, 0) == SL_OK);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(open__agrees_with_hardened_and_old_servers),
        CASE(open__says_what_is_not_in_common),
        CASE(open__shows_keys_of_every_sort_and_form),
        CASE(open__leaves_nothing_of_a_key_in_the_heap),
        CASE(read__has_room_for_long_keys),
        CASE(open__knows_servers_by_an_rsa_key),
        CASE(open__shows_sshd_a_password),
        CASE(put__goes_on_while_keys_are_renewed),
        CASE(put__goes_on_after_the_server_closed_an_idle_session),
    };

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
