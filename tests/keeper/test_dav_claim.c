/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Who may move something to its name at a WebDAV server, where somebody was killed who had just
 * said that it was his turn: waited for, then ended, whatever the server's clock says. And paths of
 * any characters, which a server's list writes in its own way; and one that takes no whole shard.
 */
#include "keeper/objects.h"

#include "check.h"
#include "fake/same_thread_transport.h"
#include "fake/server.h"
#include "fake/simulated_clock.h"
#include "net/net.h"

#define SILENCE_MS 20000u /* by the still clock */

static struct server fake;

/* The back-off's jitter decides how long a call lasts. With pauses of up to a minute, this jitter
 * would twice put the longest one just before a lock expires, so the call would time out. */
static int unlucky_random(void *self, void *to, size_t count)
{
    const uint64_t jitter = slept_ms % 90000 >= 30000 ? 30000 : 0;

    if (count != sizeof jitter)
        return sl_os_real()->random(self, to, count);
    memcpy(to, &jitter, count);
    return 0;
}

static struct sl_keeper *reach(const char *kind)
{
    static struct sl_os os;
    static struct sl_net_settings rules = { .tries = 1, .stall_ms = SILENCE_MS };
    char url[128];
    const struct sl_keeper_config at = { .os = &os,
                                         .net = &rules,
                                         .url = url,
                                         .labels = "",
                                         .folder = &OBJECTS_FOLDER,
                                         .create = true };
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };

    os = still_world();
    os.random = unlucky_random;
    (void)snprintf(url, sizeof url, "dav://127.0.0.1:%u/%s", server_port(&fake), kind);
    if (sl_keeper_open(&at, &k, &err) != SL_OK)
        printf("# %s\n", err.text);
    CHECK(k != NULL);
    return k;
}

/* The server's clock says that the claim is of tomorrow, or of last year. */
static void claim__of_a_dead_writer_ends_by_no_clock(void)
{
    static const char *const kinds[] = { "claimed-tomorrow", "claimed-long-ago" };

    for (size_t i = 0; i < 2; i++) {
        SL_AUTO_FREE(keeper) *k = reach(kinds[i]);
        struct sl_object o = object_named(SL_OBJECT_ENTRY, 7);
        struct sl_err err = { 0 };
        if (k == NULL)
            return;
        CHECK_EQ(object_put(k, &o, 0, &err), SL_OK);
        CHECK(slept_ms >= 2u * SILENCE_MS); /* a live one would have had its time */
        CHECK(slept_ms <= 3u * SILENCE_MS);
        CHECK_EQ(object_get(k, &o, 0), SL_OK);
    }
}

/* Where deleting means a trash bin each thing would stay in it, with the name of an object. */
static void claim__of_many_objects_leaves_one_thing_in_the_trash(void)
{
    struct sl_keeper *k = reach("good");
    unsigned before = server_lines(&fake, "DELETE");

    for (unsigned i = 0; i < 7 && k != NULL; i++) {
        struct sl_object o = object_named(SL_OBJECT_ENTRY, 20 + i);
        CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    }
    sl_keeper_free(k);
    CHECK_EQ(server_lines(&fake, "DELETE"), before + 1);
    CHECK_EQ(server_lines(&fake, "DELETE /good/" OBJECTS_FOLDER_TEXT "/t/s-"), 0);
    CHECK_EQ(server_lines(&fake, "DELETE /good/" OBJECTS_FOLDER_TEXT "/t/b-"), 1);
}

static void claim__that_cannot_be_ended_is_not_waited_for_for_ever(void)
{
    SL_AUTO_FREE(keeper) *k = reach("claimed-for-ever");
    struct sl_object o = object_named(SL_OBJECT_ENTRY, 8);
    struct sl_err err = { 0 };

    if (k == NULL)
        return;
    CHECK_EQ(object_put(k, &o, 0, &err), SL_E_RETRY);
    printf("# %.*s\n", (int)strcspn(err.text, "\n"), err.text);
    CHECK(strstr(err.text, "another command is uploading the same file") != NULL);
    CHECK(strstr(err.text, "keeper 'dav://127.0.0.1:") != NULL);
}

static sl_rc count_it(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    (void)name;
    (void)bytes;
    (void)err;
    ++*(unsigned *)who;
    return SL_OK;
}

static void list__finds_again_what_was_put_under_any_path(void)
{
    static const char *const paths[] = { "my%20film",    "a+b",          "100%25",
                                         "a%2520b",      "r%26d%3Cx%3E", "%22it%27s%22",
                                         "%D9%81%D9%8A", "x=1;y,z:@!" };

    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        SL_AUTO_FREE(keeper) *k = reach(paths[i]);
        struct sl_object o = object_named(SL_OBJECT_ENTRY, 9);
        unsigned seen = 0;
        uint64_t odd = 0;
        if (k == NULL)
            return;
        CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
        CHECK_EQ(sl_keeper_list(k, SL_OBJECT_ENTRY, count_it, &seen, &odd, NULL), SL_OK);
        CHECK(seen == 1 && odd == 0);
    }
}

static void pace__says_that_no_whole_shard_is_taken(void)
{
    SL_AUTO_FREE(keeper) *k = reach("small");
    struct sl_keeper_speed pace = { 0 };
    struct sl_err err = { 0 };

    CHECK_EQ(k != NULL ? sl_keeper_measure_speed(k, &pace, &err) : SL_OK, SL_E_SYSTEM);
    CHECK(strstr(err.text, "rejects files of 4 MiB") != NULL &&
          strstr(err.text, "client_max_body_size") != NULL);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(pace__says_that_no_whole_shard_is_taken),
        CASE(claim__of_a_dead_writer_ends_by_no_clock),
        CASE(claim__of_many_objects_leaves_one_thing_in_the_trash),
        CASE(claim__that_cannot_be_ended_is_not_waited_for_for_ever),
        CASE(list__finds_again_what_was_put_under_any_path),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK ||
        !server_start(&fake, (const char *const[]){ "tests/keeper/dav_fake.py", NULL }))
        return EXIT_FAILURE;
    int rc = check_run(cases, sizeof cases / sizeof *cases);
    server_stop(&fake);
    return rc;
}
