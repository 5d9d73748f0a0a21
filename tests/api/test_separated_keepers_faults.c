/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A kill or a full disk at each write of what keepers that are apart depend on: the remembered
 * entries (BUNDLE-7), a new locker's proofs (LATER-6), and a misread mark (MISREAD-2).
 */
#include "fake/world.h"
#include "sample.h"

#define SHORT_STRIDE 23u
#define WRITES       (FAULT_BIT(CALL_PWRITEV) | FAULT_BIT(CALL_WRITE) | FAULT_BIT(CALL_RENAMEAT))

struct attempt {
    struct world *w;
    sl_rc (*run)(struct world *w, const struct sl_os *os);
    uint64_t at;
};

static void dying(void *who)
{
    static struct world_os os;
    const struct attempt *a = who;

    (void)world_os_start(&os);
    os.chosen = WRITES;
    os.dies_at = a->at;
    (void)a->run(a->w, &os.fault.os);
}

static void with_full_disk(const struct attempt *a)
{
    static struct world_os os;

    (void)world_os_trouble(&os, WRITES, FAULT_EVER, a->at, ENOSPC);
    CHECK(a->run(a->w, &os.fault.os) == SL_OK || a->w->err.text[0] != '\0');
}

static void at_every_write(struct attempt a, void (*recovers)(struct world *w))
{
    const int before = check_failures;
    int ended = WORLD_KILLED;

    world_freeze(a.w);
    for (a.at = sample_first(1, SHORT_STRIDE); ended == WORLD_KILLED && check_failures == before;
         a.at += sample_step(1, SHORT_STRIDE)) {
        world_thaw(a.w);
        ended = world_apart(dying, &a);
        CHECK(ended == WORLD_KILLED || ended == 0);
        recovers(a.w);
        world_thaw(a.w);
        with_full_disk(&a);
        recovers(a.w);
    }
    printf("# ended before write %ju\n", (uintmax_t)a.at);
    CHECK(a.at > 20 && sample_injected(a.at, 1, SHORT_STRIDE));
    world_end(a.w);
}

static sl_rc replace_locker(struct world *w, const struct sl_os *os)
{
    const struct sl_locker_new job = { .at = world_at(w, "abroad"), .instead_of = "camera" };
    struct sl_locker_made made = { 0 };
    struct sl *sl = world_start(w, os);

    if (sl != NULL && world_finish(w, sl, sl_new_locker(sl, &job, &made, &w->err)) == SL_OK)
        CHECK(made.ready && strcmp(made.name, "camera-2") == 0);
    return w->rc;
}

static void is_ready_at_either_keeper(struct world *w)
{
    CHECK_EQ(replace_locker(w, NULL), SL_OK);
    CHECK(strstr(w->heard, "cannot read") == NULL);
    world_hide(w, 1, true);
    world_hide(w, 2, false);
    CHECK_EQ(replace_locker(w, NULL), SL_OK);
    CHECK_EQ(world_revoke(w, NULL), SL_E_REFUSED); /* it is still known to be revoked */
}

static void new_locker__forgets_neither_itself_nor_a_revocation(void)
{
    struct world w;

    world_new(&w, 3, 1);
    world_hide(&w, 1, true);
    world_hide(&w, 2, true);
    CHECK_EQ(world_revoke(&w, NULL), SL_OK);
    folder_remove(world_path(&w, "abroad/productions/film/spool"));
    world_hide(&w, 3, true);
    world_hide(&w, 1, false);
    at_every_write((struct attempt){ .w = &w, .run = replace_locker }, is_ready_at_either_keeper);
}

static sl_rc offload(struct world *w, const struct sl_os *os)
{
    return world_offload(w, os, "A001", NULL);
}

/* The byte is not among the samples by which an offload recognises the card. */
static void toggle_a_bit(const struct world *w)
{
    const int fd = open(world_path(w, "card/clip"), O_RDWR | O_CLOEXEC);
    struct stat st = { 0 };
    uint8_t byte = 0;

    world_must(fd >= 0 && fstat(fd, &st) == 0 && pread(fd, &byte, 1, 5000) == 1, "read");
    byte ^= 1;
    const struct timespec times[] = { st.st_atim, st.st_mtim };
    world_must(pwrite(fd, &byte, 1, 5000) == 1 && futimens(fd, times) == 0, "write");
    (void)close(fd);
}

static sl_rc count_marked(void *who, const struct sl_checked *roll, struct sl_err *)
{
    *(unsigned *)who += roll->misread ? 1 : 0;
    return SL_OK;
}

static void marks_one_roll(struct world *w)
{
    unsigned marked = 0;

    CHECK_EQ(offload(w, NULL), SL_OK);
    const bool compared = strstr(w->heard, "a keeper is missing data") == NULL;
    CHECK_EQ(world_restore(w, NULL, "camera/A001", "back", NULL), SL_E_BROKEN);
    CHECK(strcmp(w->err.kind, "misread") == 0);
    if (!compared) /* the run had to start afresh, so only MISREAD-5 applies */
        return;
    const struct sl_check job = { .at = world_at(w, "abroad"), .recall = true };
    struct sl *sl = world_start(w, NULL);
    (void)world_finish(w, sl, sl_check_rolls(sl, &job, count_marked, &marked, &w->err));
    CHECK_EQ(marked, 1);
}

static void misread_roll__is_refused_after_the_next_run(void)
{
    struct world w;

    world_new(&w, 2, 1);
    world_file(&w, "card/clip", 1, 100000);
    toggle_a_bit(&w);
    world_hide(&w, 2, true);
    CHECK_EQ(offload(&w, NULL), SL_E_UNSAFE);
    world_hide(&w, 2, false);
    toggle_a_bit(&w);
    at_every_write((struct attempt){ .w = &w, .run = offload }, marks_one_roll);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(new_locker__forgets_neither_itself_nor_a_revocation),
        CASE(misread_roll__is_refused_after_the_next_run),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
