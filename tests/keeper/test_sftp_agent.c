/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The SFTP kind against Debian's sshd, logged in to with an ssh agent as people have them: with no
 * key in it, with many, with one on a security key.
 */
#include "keeper/objects.h"

#include "check.h"
#include "fake/server.h"
#include "keeper/with_sshd.h"
#include "net/net.h"

static struct server agent;

/* False, and the case is skipped: no python3-cryptography. */
static bool with_agent(const char *others, const char *security_key)
{
    char sock[SL_PATH_MAX];

    (void)snprintf(sock, sizeof sock, "%s", folder_path(dir, "agent"));
    (void)unlink(sock);
    (void)setenv("SSH_AUTH_SOCK", sock, 1);
    if (server_start(&agent, (const char *const[]){ "tests/keeper/agent_fake.py", sock, others,
                                                    security_key, NULL }))
        return true;
    CHECK(getenv("CI") == NULL);
    check_skip("no python3-cryptography");
    return false;
}

/* As a verb does it: a passing fault is tried again. */
static sl_rc reach(struct sl_err *err)
{
    static const struct sl_net_settings patient = { .tries = 4, .stall_ms = 20000 };
    SL_AUTO_FREE(keeper) *k = NULL;
    const struct sl_keeper_config at = { .os = sl_os_real(),
                                         .net = &patient,
                                         .url = url,
                                         .labels = labels,
                                         .folder = &OBJECTS_FOLDER,
                                         .create = true };

    return sl_keeper_open(&at, &k, err);
}

static unsigned logged(const char *what)
{
    static char text[1u << 18];
    unsigned count = 0;

    (void)read_file(folder_path(dir, "sshd.log"), text, sizeof text);
    for (const char *at = strstr(text, what); at != NULL; at = strstr(at + 1, what))
        count++;
    return count;
}

static void open__says_that_an_agent_has_no_key(void)
{
    struct sl_err err = { 0 };

    if (!with_agent("0", NULL))
        return;
    CHECK_EQ(reach(&err), SL_E_REFUSED);
    CHECK(strstr(err.text, "no ssh agent with a key") != NULL);
    server_stop(&agent);
}

static void open__logs_in_with_a_security_key(void)
{
    struct sl_err err = { 0 };
    char line[512];

    if (!with_agent("2", "security-key"))
        return;
    server_value(&agent, "key", line, sizeof line);
    CHECK_EQ(folder_write(folder_path(dir, "authorized"), line, strlen(line)), 0);
    CHECK_EQ(reach(&err), SL_OK);
    if (err.text[0] != '\0')
        printf("# %s\n", err.text);
    char before[SL_PATH_MAX] = "";
    CHECK(getcwd(before, sizeof before) != NULL && chdir(folder_path(dir, ".")) == 0);
    (void)setenv("SSH_AUTH_SOCK", "agent", 1); /* as `ssh-agent -a agent` sets it */
    CHECK_EQ(reach(&err), SL_OK);
    CHECK_EQ(chdir(before), 0);
    server_stop(&agent);
}

/* A guard such as fail2ban counts these lines, and shuts the address out after a few. */
static void open__bothers_a_server_once_that_has_seen_enough_keys(void)
{
    struct sl_err err = { 0 };

    if (!with_agent("9", "security-key"))
        return;
    CHECK_EQ(reach(&err), SL_E_REFUSED);
    CHECK(strstr(err.text, "more keys than the server will try") != NULL);
    CHECK(strstr(err.text, "key=@FILE") != NULL);
    for (unsigned i = 0; i < 1200 && logged("Too many authentication failures") == 0; i++)
        (void)usleep(50000); /* the server writes it when it has hung up */
    CHECK_EQ(logged("Too many authentication failures"), 1);
    server_stop(&agent);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(open__says_that_an_agent_has_no_key),
        CASE(open__logs_in_with_a_security_key),
        CASE(open__bothers_a_server_once_that_has_seen_enough_keys),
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
