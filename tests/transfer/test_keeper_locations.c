/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Where a lane finds its keeper: a store on this machine that was asked before it was there, and a
 * host that does not answer.
 */
#include <signal.h>

#include "fake/vault.h"
#include "keeper/s3_server.h"
#include "transfer/upload_queue.h"

static char dir[FOLDER_TEXT];
static unsigned slept;

struct one { /* one keeper, and what a lane needs to reach it */
    struct sl_sending s;
    struct lane *lane;
    struct sl_vault *vault;
    struct sl_os os;
};

static void sleep_not(void *self, unsigned ms)
{
    (void)self;
    slept += ms;
}

static void lane_new(struct one *a, const char *url)
{
    *a = (struct one){ .os = *sl_os_real() };
    a->os.sleep_ms = sleep_not;
    a->vault = fake_vault(dir, 1, 1);
    (void)snprintf(a->vault->keepers[0].url, sizeof a->vault->keepers[0].url, "%s", url);
    a->vault->keepers[0].labels[0] = '\0';
    a->vault->access[0] = s3_words("access-key=AKEXAMPLE\nsecret-key=the secret itself\n");
    a->s.in = (struct sl_sending_in){ .os = &a->os, .vault = a->vault, .lane_count = 1 };
    CHECK_EQ(sl_gate_new(&a->s.in.gate, NULL), SL_OK);
    sl_way_begin(&a->s.lanes[0].way, &a->os, a->vault, SL_PATIENCE_WORK);
    sl_way_begin(&a->s.looks, &a->os, a->vault, SL_PATIENCE_ANSWER);
    a->lane = &a->s.lanes[0];
    a->lane->info = &a->vault->keepers[0];
    a->lane->scratch = (struct sl_pages){ objects_scratch, sizeof objects_scratch };
}

static void lane_end(struct one *a)
{
    sl_keeper_free(a->lane->keeper);
    sl_gate_free(a->s.in.gate);
    sl_vault_free(a->vault);
}

static void lane__asks_again_where_a_keeper_is_that_took_something(void)
{
    struct parcel p = { .name = object_named(SL_OBJECT_SLIP, 7), .count = 1 };
    struct sl_err err = { 0 };
    struct one a;
    char url[256];

    (void)snprintf(url, sizeof url, "s3://127.0.0.1:%s/good", s3_line(dir, "port"));
    lane_new(&a, url);
    /* What was believed of it while it was starting. */
    a.lane->now.where = (struct sl_keeper_place){ .disk = "net:film", .far = true };
    p.lane = a.lane;
    p.pieces[0] = object_bytes(&p.name, 0);
    CHECK_EQ(sl_parcel_try(&a.s, &p, &err), SL_OK);
    if (err.text[0] != '\0')
        printf("# %s\n", err.text);
    CHECK(!a.lane->now.where.far && a.lane->now.where.disk[0] == '\0');
    lane_end(&a);
}

/* Five tries, each with half a minute to connect, held the lane of a host that drops packets. */
static void lane__looks_once_whether_a_keeper_is_back(void)
{
    struct sl_keeper_place where = { 0 };
    struct one a;
    char url[256];

    lane_new(&a, "s3://127.0.0.1:1/good"); /* nobody there */
    slept = 0;
    CHECK(!sl_lane_glance(&a.s, a.lane, &where));
    CHECK_EQ(slept, 0);
    (void)snprintf(url, sizeof url, "s3://127.0.0.1:%s/good", s3_line(dir, "port"));
    (void)snprintf(a.vault->keepers[0].url, sizeof a.vault->keepers[0].url, "%s", url);
    CHECK(sl_lane_glance(&a.s, a.lane, &where));
    CHECK(!where.silent && !where.far);
    lane_end(&a);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(lane__asks_again_where_a_keeper_is_that_took_something),
        CASE(lane__looks_once_whether_a_keeper_is_back),
    };
    pid_t store = 0;

    folder_new(NULL, dir);
    if (sl_crypto_start(sl_os_real(), NULL) != SL_OK || !s3_fake_start(dir, &store)) {
        printf("Bail out! no store\n");
        return EXIT_FAILURE;
    }
    int status = check_run(cases, sizeof cases / sizeof *cases);
    (void)kill(store, SIGTERM);
    (void)waitpid(store, NULL, 0);
    folder_remove(dir);
    return status;
}
