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
    struct sl_uploader s;
    struct upload_queue *queue;
    struct sl_vault *vault;
    struct sl_os os;
};

static void sleep_not(void *self, unsigned ms)
{
    (void)self;
    slept += ms;
}

static void queue_new(struct one *a, const char *url)
{
    *a = (struct one){ .os = *sl_os_real() };
    a->os.sleep_ms = sleep_not;
    a->vault = fake_vault(dir, 1, 1);
    (void)snprintf(a->vault->keepers[0].url, sizeof a->vault->keepers[0].url, "%s", url);
    a->vault->keepers[0].labels[0] = '\0';
    a->vault->credentials[0] = s3_words("access-key=AKEXAMPLE\nsecret-key=the secret itself\n");
    a->s.args = (struct sl_uploader_args){ .os = &a->os, .vault = a->vault, .queue_count = 1 };
    CHECK_EQ(sl_mutex_new(&a->s.args.mutex, NULL), SL_OK);
    sl_connector_init(&a->s.queues[0].connector, &a->os, a->vault, SL_TIMEOUT_TRANSFER);
    sl_connector_init(&a->s.probe_connector, &a->os, a->vault, SL_TIMEOUT_INTERACTIVE);
    a->queue = &a->s.queues[0];
    a->queue->info = &a->vault->keepers[0];
    a->queue->scratch = (struct sl_aligned_memory){ objects_scratch, sizeof objects_scratch };
}

static void queue_end(struct one *a)
{
    sl_keeper_free(a->queue->keeper);
    sl_mutex_free(a->s.args.mutex);
    sl_vault_free(a->vault);
}

static void queue__asks_again_where_a_keeper_is_that_took_something(void)
{
    struct upload_item p = { .name = object_named(SL_OBJECT_ENTRY, 7), .piece_count = 1 };
    struct sl_err err = { 0 };
    struct one a;
    char url[256];

    (void)snprintf(url, sizeof url, "s3://127.0.0.1:%s/good", s3_line(dir, "port"));
    queue_new(&a, url);
    /* What was believed of it while it was starting. */
    a.queue->status.location = (struct sl_keeper_location){ .disk = "net:film", .is_remote = true };
    p.queue = a.queue;
    p.pieces[0] = object_bytes(&p.name, 0);
    CHECK_EQ(sl_upload_item_send_with_retries(&a.s, &p, &err), SL_OK);
    if (err.text[0] != '\0')
        printf("# %s\n", err.text);
    CHECK(!a.queue->status.location.is_remote && a.queue->status.location.disk[0] == '\0');
    queue_end(&a);
}

/* Five tries, each with half a minute to connect, held the lane of a host that drops packets. */
static void queue__looks_once_whether_a_keeper_is_back(void)
{
    struct sl_keeper_location where = { 0 };
    struct one a;
    char url[256];

    queue_new(&a, "s3://127.0.0.1:1/good"); /* nobody there */
    slept = 0;
    CHECK(!sl_upload_queue_probe_if_keeper_answers(&a.s, a.queue, &where));
    CHECK_EQ(slept, 0);
    (void)snprintf(url, sizeof url, "s3://127.0.0.1:%s/good", s3_line(dir, "port"));
    (void)snprintf(a.vault->keepers[0].url, sizeof a.vault->keepers[0].url, "%s", url);
    CHECK(sl_upload_queue_probe_if_keeper_answers(&a.s, a.queue, &where));
    CHECK(!where.no_response && !where.is_remote);
    queue_end(&a);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(queue__asks_again_where_a_keeper_is_that_took_something),
        CASE(queue__looks_once_whether_a_keeper_is_back),
    };
    pid_t store = 0;

    folder_new(NULL, dir);
    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK || !s3_fake_start(dir, &store)) {
        printf("Bail out! no store\n");
        return EXIT_FAILURE;
    }
    int status = check_run(cases, sizeof cases / sizeof *cases);
    (void)kill(store, SIGTERM);
    (void)waitpid(store, NULL, 0);
    folder_remove(dir);
    return status;
}
