/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The journal of keepers over the network: several hands for each, one for all, and a keeper that
 * leaves while it is asked. What is read is the same each time.
 */
#include "journal/fixture.h"

#include "fake/server.h"
#include "transfer/handle_pool.h"

#define KEEPERS 3u
#define ENTRIES 12u

static struct server servers[KEEPERS];
static unsigned ports[KEEPERS];

/* The sockets belong to the network processes, so the kernel's table is read. */
static unsigned connections_now(void)
{
    FILE *table = fopen("/proc/net/tcp", "r");
    char line[256], established[16];
    unsigned count = 0;

    if (table == NULL)
        abort();
    while (fgets(line, sizeof line, table) != NULL) {
        for (unsigned i = 0; i < KEEPERS; i++) {
            (void)snprintf(established, sizeof established, ":%04X 01 ", ports[i]);
            count += strstr(line, established) != NULL;
        }
    }
    (void)fclose(table);
    return count;
}

/* The processes of closed handles may not have ended yet. */
static void check_connections(unsigned expected)
{
    unsigned count = connections_now();

    for (unsigned i = 0; i < 500 && count != expected; i++) {
        sl_os_real()->sleep_ms(NULL, 20);
        count = connections_now();
    }
    CHECK_EQ(count, expected);
}

/* They print every request, and would wait for somebody to read that. */
static void hear_out(void)
{
    for (unsigned i = 0; i < KEEPERS; i++)
        do {
            servers[i].len = 0;
        } while (server_listen(&servers[i], 0));
}

static void far_away(struct writer *p, const char *last)
{
    writer_new(p, KEEPERS);
    for (unsigned i = 0; i < KEEPERS; i++) {
        CHECK(server_start(&servers[i], (const char *const[]){ "tests/keeper/dav_fake.py", NULL }));
        ports[i] = server_port(&servers[i]);
        (void)snprintf(p->vault->keepers[i].url, sizeof p->vault->keepers[i].url,
                       "dav://127.0.0.1:%u/%s", ports[i], i + 1 == KEEPERS ? last : "good");
    }
    writer_opened(p, p->maker, WRITER_ALL);
    for (unsigned i = 1; i < ENTRIES; i++) {
        writer_care(p, p->maker, 99, (struct sl_view){ (const uint8_t *)"news", 4 }, WRITER_ALL);
        hear_out();
    }
}

static void end(struct writer *p)
{
    for (unsigned i = 0; i < KEEPERS; i++)
        server_stop(&servers[i]);
    writer_end(p);
}

static void all_is_there(const struct sl_journal *j, uint32_t held)
{
    CHECK_EQ(j->entry_count, ENTRIES);
    CHECK_EQ(j->gaps + j->convicted + j->missing, 0);
    for (size_t i = 0; i < j->entry_count; i++)
        CHECK_EQ(sl_journal_entry_at(j, i).held_by, held);
    for (size_t i = 0; i < j->keeper_count; i++)
        CHECK_EQ(j->keepers[i].lied + j->keepers[i].missing + j->keepers[i].unrecognised, 0);
}

/* With fewer connections allowed than there are keepers, none is kept. */
static void journal__is_the_same_over_many_connections_and_over_one(void)
{
    struct writer p;

    far_away(&p, "good");
    for (unsigned most = 0; most <= 1; most++) {
        for (unsigned thorough = 0; thorough < 2; thorough++) {
            p.vault->net.connections = most;
            SL_AUTO_FREE(journal) *j = writer_read(&p, thorough != 0);
            all_is_there(j, 7);
            /* all keepers have hands ready, or the one that had much to say */
            unsigned ready = (thorough ? KEEPERS : 1) * SL_HANDLE_POOL_SIZE;
            check_connections(most == 0 ? KEEPERS + ready : 0);
            hear_out();
        }
    }
    end(&p);
}

static void journal__accuses_no_keeper_that_leaves_while_it_is_asked(void)
{
    struct writer p;

    far_away(&p, "leaves");
    p.vault->net.tries = 1;
    SL_AUTO_FREE(journal) *j = writer_read(&p, true);
    all_is_there(j, 3);
    CHECK(j->keepers[KEEPERS - 1].unreachable && j->keepers[KEEPERS - 1].handle == NULL);
    CHECK(j->keepers[KEEPERS - 1].first_error.text[0] != '\0');
    end(&p);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(journal__is_the_same_over_many_connections_and_over_one),
        CASE(journal__accuses_no_keeper_that_leaves_while_it_is_asked),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
