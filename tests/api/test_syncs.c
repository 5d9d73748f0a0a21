/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How often each command of people waits for a disk. On a cheap one a sync takes a fifth of a
 * second: a folder that is synced for each file in it turns a founding into a minute. Each entry
 * costs two at a keeper, its file and its folder; each keeper two more. Fewer than these would not
 * do: other tests cut the power. Remembering new entries about people costs two.
 */
#include "api/trustee_production.h"

static atomic_uint syncs;

/* But those of a proof: it syncs what it reads, where nothing is read past a cache. */
static int count_sync(void *self, int fd)
{
    struct stat st;

    CHECK_EQ(fstat(fd, &st), 0);
    if (!S_ISREG(st.st_mode) || (fcntl(fd, F_GETFL) & O_ACCMODE) != O_RDONLY)
        atomic_fetch_add(&syncs, 1);
    return world_os_fsync(self, fd);
}

static sl_rc found(struct team *c, const struct sl_os *os)
{
    return team_found(c, os);
}

static sl_rc accept(struct team *c, const struct sl_os *os)
{
    return team_accept(c, os, "t1");
}

static void accept_others(struct team *c)
{
    team_must(c, team_accept(c, NULL, "t2"), "a trustee");
    team_must(c, team_accept(c, NULL, "t3"), "a trustee");
    team_must(c, team_accept(c, NULL, TEAM_EDITOR), "the editor");
}

static sl_rc invite(struct team *c, const struct sl_os *os)
{
    struct sl *sl = world_start(&c->w, os);
    struct sl_invite job = { .at = world_at(&c->w, "maker"),
                             .contact = team_paper(c, "ben", "card") };
    struct sl_invited ret;

    return world_finish(&c->w, sl, sl_invite_person(sl, &job, &ret, &c->w.err));
}

static sl_rc make_kit(struct team *c, const struct sl_os *os)
{
    return team_kit(c, os, false);
}

static sl_rc ask(struct team *c, const struct sl_os *os)
{
    return team_open(c, os, "the edit", NULL);
}

static sl_rc answer(struct team *c, const struct sl_os *os)
{
    return team_answer(c, os, "t1", true);
}

static void commands__sync_no_more_than_they_must(void)
{
    static const struct {
        const char *name;
        sl_rc (*run)(struct team *c, const struct sl_os *os);
        unsigned max; /* with two keepers */
    } commands[] = {
        { "init", found, 78 },        { "accept", accept, 34 }, { "invite", invite, 34 },
        { "kit make", make_kit, 34 }, { "open", ask, 29 },      { "approve", answer, 31 },
    };
    struct team c;

    team_bare(&c, 2, 3);
    CHECK_EQ(c.w.keepers, 2);
    team_must(&c, team_person(&c, NULL, "ben"), "ben");
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        static struct world_os os;
        (void)world_os_start(&os);
        os.fault.os.fsync = count_sync;
        atomic_store(&syncs, 0);
        CHECK_EQ(commands[i].run(&c, &os.fault.os), SL_OK);
        printf("# %s: %u syncs\n", commands[i].name, atomic_load(&syncs));
        CHECK(atomic_load(&syncs) <= commands[i].max);
        if (commands[i].run == accept)
            accept_others(&c);
    }
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(commands__sync_no_more_than_they_must),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
