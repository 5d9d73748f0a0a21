/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A small production for journey tests: keepers that are folders, a founding home that reads
 * ("abroad"), a home that can only write ("on-set"), a card; and the journeys through them, by the
 * public face, on any filling of the seam. Programs that use it stand in tests/api: only there is
 * every room at hand.
 *
 *     struct world w;
 *     world_new(&w, 3, 2);                         three keepers, any two suffice
 *     world_file(&w, "card/CLIP/a.bin", 1, 100000);   pseudo-random bytes
 *     CHECK_EQ(world_offload(&w, NULL, "A001", &verdict), SL_OK);
 *     CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", &restored), SL_OK);
 *     CHECK(world_same(&w, "card", "back"));
 *     world_end(&w);
 *
 * It is on a large tmpfs if there is one: these tests write much. By default the journeys run
 * on a filling that says of it what would be true of a disk (world_os.h).
 */
#pragma once

#include <malloc.h>
#include <safelight.h>
#include <sys/wait.h>

#include "check.h"
#include "context/library_state.h"
#include "fake/folder.h"
#include "fake/world_os.h"

#define WORLD_KEEPERS_MAX 32u

struct world {
    char dir[FOLDER_TEXT];
    unsigned keepers, need;
    sl_rc rc;          /* of the last journey */
    struct sl_err err; /* its words */
    char heard[16384]; /* what it said, a line each */
    bool threads;      /* run with threads; otherwise everything has a fixed order */
    bool low_memory;   /* as --low-memory */
    const char *labels[WORLD_KEEPERS_MAX]; /* of keepers; NULL: ",device=d1" and so on */
    const char *at[WORLD_KEEPERS_MAX];     /* of keepers, as for --keeper; NULL: a folder here */
    const char *card;                      /* folder in the world that is offloaded; NULL: "card" */
    const char *home;                      /* home that offloads and sends; NULL: "on-set" */
    const char *kit;                       /* file with which it does; NULL: it needs none */
    const char *reader;           /* home that restores, lists, tells the status; NULL: "abroad" */
    const char *locker;           /* that is offloaded to; NULL: "camera" */
    bool revoked;                 /* restore what was written with a revoked key, too */
    struct sl_rotation *rotation; /* filled by an offload; may be NULL */
    bool anyway;                  /* offload to a locker whose key may be stolen */
    struct sl *running;           /* of the journey that is under way, for sl_stop() */
};

/* ---- places ---- */

/* A path in the world, good for the next fifty calls. */
static inline const char *world_path(const struct world *w, const char *name)
{
    static char ring[50][FOLDER_TEXT * 4];
    static unsigned next;
    char *at = ring[next++ % 50];

    int len = snprintf(at, sizeof ring[0], "%s/%s", w->dir, name);
    if (len < 0 || (size_t)len >= sizeof ring[0])
        abort(); /* a test's own mistake */
    return at;
}

/* "keepers/1" is the first one. */
static inline const char *world_keeper(const struct world *w, unsigned number)
{
    char name[32];

    (void)snprintf(name, sizeof name, "keepers/%u", number);
    return world_path(w, name);
}

static inline void world_must(bool done, const char *what)
{
    if (done)
        return;
    perror(what);
    exit(EXIT_FAILURE);
}

/* Make every folder that leads to `name`. */
static inline void world_folders_to(const struct world *w, const char *name)
{
    char part[FOLDER_TEXT * 4];

    for (size_t i = 1; name[i] != '\0'; i++) {
        if (name[i] != '/')
            continue;
        (void)snprintf(part, sizeof part, "%s/%.*s", w->dir, (int)i, name);
        world_must(mkdir(part, 0755) == 0 || errno == EEXIST, part);
    }
}

static inline void world_folder(const struct world *w, const char *name)
{
    world_folders_to(w, name);
    world_must(mkdir(world_path(w, name), 0755) == 0 || errno == EEXIST, name);
}

/* `count` bytes that follow from `seed` and do not compress, or all equal to -seed where that is
 * negative. */
static inline void world_file(const struct world *w, const char *name, int64_t seed, size_t count)
{
    uint8_t *bytes = malloc(count + 8);
    if (bytes == NULL)
        abort();
    for (size_t i = 0; i < count; i += 8) {
        uint64_t word = fault_mix((uint64_t)seed * 1000003u + i);
        memcpy(bytes + i, &word, 8);
    }
    if (seed < 0)
        memset(bytes, (int)-seed, count);
    world_folders_to(w, name);
    world_must(folder_write(world_path(w, name), bytes, count) == 0, name);
    free(bytes);
}

static inline bool world_is_there(const struct world *w, const char *name)
{
    struct stat st;

    return lstat(world_path(w, name), &st) == 0;
}

/* ---- trees ---- */

static inline int world_order(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

static inline size_t world_names(const char *path, char *names[], size_t room)
{
    DIR *dir = opendir(path);
    struct dirent *d = NULL;
    size_t count = 0;

    world_must(dir != NULL, path);
    if (dir == NULL)
        return 0;
    while ((d = readdir(dir)) != NULL)
        if (strcmp(d->d_name, ".") != 0 && strcmp(d->d_name, "..") != 0 && count < room)
            names[count++] = strdup(d->d_name);
    (void)closedir(dir);
    qsort(names, count, sizeof *names, world_order);
    return count;
}

static inline bool world_same_bytes(const char *a, const char *b)
{
    FILE *x = fopen(a, "re"), *y = fopen(b, "re");
    static char p[1 << 16], q[1 << 16];
    bool same = x != NULL && y != NULL;

    for (size_t got = 1; same && got > 0;) {
        got = fread(p, 1, sizeof p, x);
        same = fread(q, 1, sizeof q, y) == got && memcmp(p, q, got) == 0;
    }
    if (x != NULL)
        (void)fclose(x);
    if (y != NULL)
        (void)fclose(y);
    return same;
}

static inline bool world_differ(const char *a, const char *why)
{
    printf("# '%s': %s\n", a, why);
    return false;
}

/* What Safelight made of the card lies beside it: `b` may have a folder ascmhl that `a` has not. */
static inline size_t world_leave_made(char **a, size_t n, char **b, size_t m)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(a[i], "ascmhl") == 0)
            return m;
    for (size_t i = 0; i < m; i++) {
        if (strcmp(b[i], "ascmhl") != 0)
            continue;
        free(b[i]);
        memmove(b + i, b + i + 1, (m - i - 1) * sizeof *b);
        return m - 1;
    }
    return m;
}

/* Are two trees equal in names, types, modes, times and content? Says where not. */
static inline bool world_same_at(const char *a, const char *b)
{
    struct stat x, y;

    if (lstat(a, &x) != 0 || lstat(b, &y) != 0)
        return world_differ(b, "is not there");
    if (x.st_mode != y.st_mode)
        return world_differ(b, "another type or mode");
    if (x.st_mtim.tv_sec != y.st_mtim.tv_sec || x.st_mtim.tv_nsec != y.st_mtim.tv_nsec)
        return world_differ(b, "another time");
    if (S_ISREG(x.st_mode))
        return (x.st_size == y.st_size && world_same_bytes(a, b)) || world_differ(b, "other bytes");
    if (!S_ISDIR(x.st_mode))
        return true;
    static const size_t room = 4096;
    char **p = calloc(2 * room, sizeof *p), **q = p + room;
    world_must(p != NULL, "names");
    if (p == NULL) /* for who reads this and knows no exit() */
        return false;
    size_t n = world_names(a, p, room), m = world_names(b, q, room);
    m = world_leave_made(p, n, q, m);
    bool same = n == m || world_differ(b, "more or fewer names");
    for (size_t i = 0; i < n && same; i++) {
        char *c = NULL, *d = NULL;
        same = strcmp(p[i], q[i]) == 0 || world_differ(b, p[i]);
        world_must(asprintf(&c, "%s/%s", a, p[i]) > 0 && asprintf(&d, "%s/%s", b, q[i]) > 0, a);
        same = same && world_same_at(c, d);
        free(c);
        free(d);
    }
    for (size_t i = 0; i < n; i++)
        free(p[i]);
    for (size_t i = 0; i < m; i++)
        free(q[i]);
    free(p);
    return same;
}

static inline bool world_same(const struct world *w, const char *a, const char *b)
{
    return world_same_at(world_path(w, a), world_path(w, b));
}

/* How many plain files lie under `path` in folders called `in` ("f", "s", "t", "spool"; NULL: all),
 * at any depth beneath them. */
static inline size_t world_count_at(const char *path, const char *in, bool counts)
{
    DIR *dir = opendir(path);
    struct dirent *d = NULL;
    size_t count = 0;

    while (dir != NULL && (d = readdir(dir)) != NULL) {
        char sub[FOLDER_TEXT * 4];
        if (strcmp(d->d_name, ".") == 0 || strcmp(d->d_name, "..") == 0)
            continue;
        (void)snprintf(sub, sizeof sub, "%.700s/%s", path, d->d_name);
        if (d->d_type == DT_DIR)
            count += world_count_at(sub, in, counts || strcmp(d->d_name, in) == 0);
        else
            count += counts ? 1 : 0;
    }
    if (dir != NULL)
        (void)closedir(dir);
    return count;
}

static inline size_t world_count(const struct world *w, const char *name, const char *in)
{
    return world_count_at(world_path(w, name), in != NULL ? in : "", in == NULL);
}

/* Nothing half-written lies with a keeper or in a home. */
static inline bool world_tidy(const struct world *w)
{
    return world_count(w, "keepers", "t") == 0 && world_count(w, "on-set", "t") == 0 &&
           world_count(w, "abroad", "t") == 0;
}

/* Copy a tree as it is (for many beginnings from one founding). */
static inline void world_copy(const char *from, const char *to)
{
    pid_t pid = fork();
    int status = 0;

    if (pid == 0) {
        execlp("cp", "cp", "-a", "--", from, to, (char *)NULL);
        _exit(127);
    }
    world_must(pid > 0 && waitpid(pid, &status, 0) == pid && status == 0, "cp -a");
}

/* Keep what keepers and homes are now, and go back to it (many beginnings from one founding; paths
 * stay, which the homes know by heart). */
static const char *const WORLD_MOVES[] = { "keepers", "on-set", "abroad" };

static inline void world_freeze(const struct world *w)
{
    world_folder(w, "frozen");
    for (size_t i = 0; i < 3; i++)
        world_copy(world_path(w, WORLD_MOVES[i]), world_path(w, "frozen"));
}

static inline void world_thaw(const struct world *w)
{
    folder_remove(world_path(w, "back"));
    for (size_t i = 0; i < 3; i++)
        folder_remove(world_path(w, WORLD_MOVES[i]));
    world_copy(world_path(w, "frozen/."), w->dir);
}

/* Put keeper `number` out of reach, and back. */
static inline void world_hide(const struct world *w, unsigned number, bool away)
{
    char name[32], hidden[32];

    (void)snprintf(name, sizeof name, "keepers/%u", number);
    (void)snprintf(hidden, sizeof hidden, "keepers/away-%u", number);
    world_must(rename(world_path(w, away ? name : hidden), world_path(w, away ? hidden : name)) ==
                   0,
               "moving a keeper");
}

/* ---- journeys ---- */

static inline void world_hear(void *who, enum sl_level level, const char *text)
{
    struct world *w = who;
    size_t used = strlen(w->heard);

    (void)level;
    (void)snprintf(w->heard + used, sizeof w->heard - used, "%s\n", text);
}

static inline void world_report(void *who, enum sl_level level, const char *text,
                                const struct sl_meaning *)
{
    world_hear(who, level, text);
}

/* Whether the last journey said so: in its error or on the way. */
static inline bool world_said(const struct world *w, const char *text)
{
    if (strstr(w->err.text, text) != NULL || strstr(w->heard, text) != NULL)
        return true;
    printf("# '%s' was not said, but:\n# error %d: %s\n# %s\n", text, (int)w->rc, w->err.text,
           w->heard);
    return false;
}

static inline struct sl *world_start(struct world *w, const struct sl_os *os)
{
    static struct world_os disk;
    struct sl_callbacks talk = { .ctx = w, .message = world_hear };
    struct sl *sl = NULL;

    if (os == NULL)
        os = world_os_start(&disk);
    w->heard[0] = '\0';
    w->err = (struct sl_err){ 0 };
    w->rc = sl_library_start_with_os(os, &talk, &sl, &w->err);
    w->running = sl;
    return sl;
}

static inline sl_rc world_finish(struct world *w, struct sl *sl, sl_rc rc)
{
    w->running = NULL;
    sl_end(sl);
    w->rc = rc;
    CHECK(rc == SL_OK || w->err.text[0] != '\0'); /* no failure without words */
    return rc;
}

static inline struct sl_key_location world_at(const struct world *w, const char *home)
{
    return (struct sl_key_location){ .key_folder = world_path(w, home),
                                     .from.fd = -1,
                                     .no_passphrase = true,
                                     .connections = w->threads ? 0 : 1,
                                     .one_thread = !w->threads,
                                     .low_memory = w->low_memory };
}

/* `beyond`: what it has besides keepers and lockers. */
static inline sl_rc world_found_as(struct world *w, const struct sl_os *os,
                                   const struct sl_init *beyond)
{
    static const char *const lockers[] = { "camera", "sound" };
    static char specs[WORLD_KEEPERS_MAX][FOLDER_TEXT + 64];
    const char *keepers[WORLD_KEEPERS_MAX];
    struct sl *sl = world_start(w, os);

    if (sl == NULL)
        return w->rc;
    for (unsigned i = 0; i < w->keepers; i++) {
        char label[32];
        (void)snprintf(label, sizeof label, ",device=d%u", i + 1);
        (void)snprintf(specs[i], sizeof specs[i], "k%u=%s%s", i + 1,
                       w->at[i] != NULL ? w->at[i] : world_keeper(w, i + 1),
                       w->labels[i] != NULL ? w->labels[i] : label);
        keepers[i] = specs[i];
    }
    struct sl_init job = *beyond;
    job.at = world_at(w, "abroad");
    job.at.production = "film";
    job.keepers = keepers;
    job.keeper_count = w->keepers;
    job.need = w->need;
    job.lockers = lockers;
    job.locker_count = 2;
    return world_finish(w, sl, sl_init_production(sl, &job, NULL, &w->err));
}

static inline sl_rc world_home(struct world *w, const struct sl_os *os,
                               enum sl_key_folder_kind kind, const char *name)
{
    struct sl *sl = world_start(w, os);
    struct sl_key_folder_make job = { .at = world_at(w, "abroad"),
                                      .kind = kind,
                                      .out = world_path(w, name),
                                      .new_from.fd = -1,
                                      .new_no_passphrase = true };

    return sl == NULL ? w->rc : world_finish(w, sl, sl_key_folder_make(sl, &job, &w->err));
}

/* A production whose only key has no copy, so that it makes no kit and calls no card safe. */
static inline sl_rc world_found_only_key(struct world *w, const struct sl_os *os)
{
    return world_found_as(w, os, &(struct sl_init){ 0 });
}

static inline sl_rc world_found(struct world *w, const struct sl_os *os)
{
    if (world_found_only_key(w, os) == SL_OK)
        (void)world_home(w, os, SL_KEY_FOLDER_ABROAD, "spare-key");
    folder_remove(world_path(w, "spare-key"));
    return w->rc;
}

/* Folders and keepers, nothing founded. */
static inline void world_bare(struct world *w, unsigned keepers, unsigned need)
{
    *w = (struct world){ .keepers = keepers, .need = need };
    folder_new(folder_fast_parent(), w->dir);
    for (unsigned i = 1; i <= keepers; i++) {
        char name[32];
        (void)snprintf(name, sizeof name, "keepers/%u", i);
        world_folder(w, name);
    }
    world_folder(w, "card");
}

static inline void world_new(struct world *w, unsigned keepers, unsigned need)
{
    world_bare(w, keepers, need);
    CHECK_EQ(world_found(w, NULL), SL_OK);
    CHECK_EQ(world_home(w, NULL, SL_KEY_FOLDER_ON_SET, "on-set"), SL_OK);
    if (w->rc != SL_OK)
        printf("# %s\n", w->err.text);
}

static inline void world_end(struct world *w)
{
    folder_remove(w->dir);
}

/* The home that offloads and sends. */
static inline struct sl_key_location world_on_set(const struct world *w)
{
    struct sl_key_location at = world_at(w, w->home != NULL ? w->home : "on-set");

    at.kit = w->kit != NULL ? world_path(w, w->kit) : NULL;
    return at;
}

static inline struct sl_offload world_offload_job(const struct world *w)
{
    return (struct sl_offload){ .at = world_on_set(w),
                                .locker = w->locker != NULL ? w->locker : "camera",
                                .anyway = w->anyway,
                                .rotation = w->rotation,
                                .one_thread = !w->threads };
}

static inline struct sl_queued world_card(const struct world *w, const char *roll)
{
    return (struct sl_queued){ world_path(w, w->card != NULL ? w->card : "card"), roll };
}

static inline sl_rc world_keep_verdict(void *who, const struct sl_queued *,
                                       const struct sl_verdict *verdict, const struct sl_err *,
                                       struct sl_err *)
{
    *(struct sl_verdict *)who = *verdict;
    return SL_OK;
}

/* Offloads a queue of one card, which becomes exactly one roll. */
static inline sl_rc world_offload_card(struct sl *sl, const struct sl_offload *job,
                                       struct sl_queued card, struct sl_verdict *v,
                                       struct sl_err *err)
{
    struct sl_offload one_roll = *job;

    one_roll.no_proxy_roll = true;
    *v = (struct sl_verdict){ 0 };
    return sl_offload_cards(sl, &one_roll, &card, 1, world_keep_verdict, v, err);
}

static inline sl_rc world_offload_from(struct world *w, const struct sl_os *os,
                                       const struct sl_offload *job, struct sl_queued card,
                                       struct sl_verdict *v)
{
    static struct sl_verdict unread;
    struct sl *sl = world_start(w, os);

    if (v == NULL)
        v = &unread;
    if (sl == NULL)
        return w->rc;
    sl_rc rc = world_finish(w, sl, world_offload_card(sl, job, card, v, &w->err));
    CHECK_EQ(v->safe, rc == SL_OK && !job->dry_run); /* the word and the code never disagree */
    for (unsigned i = 0; i < v->reason_count; i++)
        world_hear(w, SL_LEVEL_INFO, v->reasons[i]);
    for (unsigned i = 0; i < v->remark_count; i++)
        world_hear(w, SL_LEVEL_INFO, v->remarks[i]);
    return rc;
}

static inline sl_rc world_offload_as(struct world *w, const struct sl_os *os,
                                     const struct sl_offload *job, const char *roll,
                                     struct sl_verdict *v)
{
    return world_offload_from(w, os, job, world_card(w, roll), v);
}

static inline sl_rc world_offload(struct world *w, const struct sl_os *os, const char *roll,
                                  struct sl_verdict *v)
{
    struct sl_offload job = world_offload_job(w);

    return world_offload_as(w, os, &job, roll, v);
}

static inline sl_rc world_send(struct world *w, const struct sl_os *os, struct sl_sent *sent)
{
    static struct sl_sent unread;
    struct sl_key_location at = world_on_set(w);
    struct sl *sl = world_start(w, os);

    sent = sent != NULL ? sent : &unread;
    const struct sl_send send_job = { .at = at };
    return sl == NULL ? w->rc
                      : world_finish(w, sl, sl_send_waiting_data(sl, &send_job, sent, &w->err));
}

/* Sets the arguments of a struct sl_restore or sl_hand_over to one path. */
#define WORLD_ONE_PATH(path) .paths = (const char *const[]){ path }, .path_count = 1

static inline sl_rc world_restore_job(struct sl *sl, const struct sl_restore *job,
                                      struct sl_restored *ret, struct sl_err *err)
{
    struct sl_cut_report report;
    const sl_rc rc = sl_restore_files(sl, job, ret, &report, err);

    sl_cut_report_clear(&report);
    return rc;
}

static inline sl_rc world_restore(struct world *w, const struct sl_os *os, const char *what,
                                  const char *dest, struct sl_restored *ret)
{
    static struct sl_restored unread;
    struct sl *sl = world_start(w, os);
    struct sl_restore job = { .at = world_at(w, w->reader != NULL ? w->reader : "abroad"),
                              .paths = &what,
                              .path_count = what != NULL ? 1 : 0,
                              .dest = world_path(w, dest),
                              .one_thread = !w->threads,
                              .revoked = w->revoked };

    if (sl == NULL)
        return w->rc;
    return world_finish(w, sl, world_restore_job(sl, &job, ret != NULL ? ret : &unread, &w->err));
}

/* Take back the key of the home on set, as one does with a kit. */
static inline sl_rc world_revoke(struct world *w, const struct sl_os *os)
{
    struct sl_key_location at = world_at(w, "abroad");
    struct sl_member_revoked ret;
    struct sl *sl = world_start(w, os);
    const struct sl_key_revoke job = { .at = at, .name = "on-set", .kit = true };

    return sl == NULL ? w->rc : world_finish(w, sl, sl_key_revoke(sl, &job, &ret, &w->err));
}

/* Records the administrator's decision on one item, or with `id` NULL on none in particular. */
static inline sl_rc world_decide(struct sl *sl, const struct sl_key_location *at, const char *id,
                                 enum sl_decision decision, struct sl_err *err)
{
    const struct sl_work_decide job = {
        .at = *at, .decision = decision, .ids = &id, .id_count = id != NULL ? 1 : 0
    };
    struct sl_work_decided done;
    const sl_rc rc = sl_work_decide_items(sl, &job, &done, err);

    sl_work_list_clear(&done.work);
    return rc;
}

static inline sl_rc world_list(struct sl *sl, const struct sl_key_location *at, const char *what,
                               bool recursive, sl_list_each *each, void *who, struct sl_err *err)
{
    const struct sl_list_job job = {
        .at = *at, .what = &what, .count = 1, .recursive = recursive, .each = each, .ctx = who
    };

    return sl_list_contents(sl, &job, err);
}

static inline sl_rc world_fetch_report(struct sl *sl, const struct sl_report_output *job,
                                       const char *roll, struct sl_report_files *ret,
                                       struct sl_err *err)
{
    const struct sl_report_rolls rolls = { .get = *job, .names = &roll, .name_count = 1 };
    static struct sl_report_result result;
    const sl_rc rc = sl_write_report(sl, &rolls, &result, err);

    *ret = result.got;
    return rc;
}

/* What the latest status showed only during its callback. */
static struct {
    struct sl_status_roll *rolls;
    struct sl_revoked_roll *revoked;
    int64_t oldest_unfinished;
} world_shown;

static inline sl_rc world_keep_status(void *who, const struct sl_status *s,
                                      const struct sl_status_rolls *rolls, struct sl_err *err)
{
    struct sl_status *ret = who;

    free(world_shown.rolls);
    free(world_shown.revoked);
    world_shown.rolls = calloc(s->roll_count + 1, sizeof *world_shown.rolls);
    world_shown.revoked = calloc(s->revoked_count + 1, sizeof *world_shown.revoked);
    world_must(world_shown.rolls != NULL && world_shown.revoked != NULL, "memory");
    world_shown.oldest_unfinished = s->unfinished > 0 ? s->unfinished_times[0] : 0;
    for (size_t i = 0; i < s->roll_count; i++)
        SL_TRY(sl_status_roll_at(rolls, i, &world_shown.rolls[i], err));
    for (size_t i = 0; i < s->revoked_count; i++)
        SL_TRY(sl_status_revoked_at(rolls, i, &world_shown.revoked[i], err));
    *ret = *s;
    ret->unfinished_times = NULL;
    return SL_OK;
}

/* Fills *ret and world_shown. */
static inline sl_rc world_get_status(struct sl *sl, const struct sl_key_location *at,
                                     enum sl_status_depth depth, struct sl_status *ret,
                                     struct sl_err *err)
{
    *ret = (struct sl_status){ 0 };
    return sl_status_show(sl, at, depth, world_keep_status, ret, err);
}

static inline sl_rc world_status(struct world *w, const struct sl_os *os, struct sl_status *ret)
{
    struct sl_key_location at = world_at(w, w->reader != NULL ? w->reader : "abroad");
    struct sl *sl = world_start(w, os);

    return sl == NULL
               ? w->rc
               : world_finish(w, sl, world_get_status(sl, &at, SL_STATUS_LIST_ALL, ret, &w->err));
}

/* ---- in a process of its own ---- */

/* Run `scenario` in a child that its filling may kill; returns how it ended: its exit status,
 * or 256 + signal. A child that was killed by world_os exits with WORLD_KILLED. What the parent
 * holds and no longer needs is given back first: it would count as the child's memory, and each
 * page of it that the child uses would be copied. */
static inline int world_apart(void (*scenario)(void *who), void *who)
{
    int status = 0;

    (void)fflush(stdout);
    (void)malloc_trim(0);
    pid_t pid = fork();
    if (pid == 0) {
        scenario(who);
        (void)fflush(stdout);
        _exit(check_failures != 0);
    }
    world_must(pid > 0 && waitpid(pid, &status, 0) == pid, "fork");
    return WIFEXITED(status) ? WEXITSTATUS(status) : 256 + WTERMSIG(status);
}
