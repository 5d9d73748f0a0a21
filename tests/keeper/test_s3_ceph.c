/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The S3 kind on a real Ceph cluster, beyond the contract: credentials that are wrong, a clock
 * that is off, a bucket that is full, gone or locks; TLS; two clusters at once; and slips and full
 * objects put, listed and read by eight at a time: 1,000 and 20 of them, and with the word `load`
 * 10,000 and 200, which takes three minutes.
 */
#include <signal.h>
#include <time.h>

#include "fake/same_thread_transport.h" /* a network process would not see other_clock() */
#include "keeper/s3_server.h"

#define WORKERS 8u
#define HOUR    3600

static unsigned slip_count = 1000, full_count = 20;

static char one[FOLDER_TEXT], two[FOLDER_TEXT], script[SL_PATH_MAX];
static const char *why_not;

static int ceph(const char *verb, const char *dir, const char *how)
{
    return s3_run((const char *const[]){ "sh", script, verb, dir, how, NULL });
}

static struct sl_secret *keys(void)
{
    return s3_words(s3_file(one, "keeper.access"));
}

static struct sl_id drawn(void)
{
    struct sl_id folder;

    sl_id_generate(&folder);
    return folder;
}

/* ---- many ---- */

static double seconds(void)
{
    struct timespec t = { 0 };

    (void)clock_gettime(CLOCK_MONOTONIC, &t);
    return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

struct many {
    const char *what;
    enum sl_object_kind kind;
    unsigned count;
    sl_rc (*work)(struct sl_keeper *k, const struct sl_object *o);
};

static sl_rc put_one(struct sl_keeper *k, const struct sl_object *o)
{
    struct sl_err err = { 0 };
    sl_rc rc = object_put(k, o, 0, &err);

    if (rc != SL_OK)
        printf("# %s\n", err.text);
    return rc;
}

static sl_rc read_one(struct sl_keeper *k, const struct sl_object *o)
{
    return object_get(k, o, 0);
}

static sl_rc prove_one(struct sl_keeper *k, const struct sl_object *o)
{
    enum sl_proof proof = SL_PROOF_NONE;

    SL_TRY(object_prove(k, o, 0, &proof, NULL));
    return proof == SL_PROOF_REMOTE ? SL_OK : SL_E_BROKEN;
}

static int work(const struct many *m, unsigned worker, const struct sl_id *folder)
{
    struct sl_secret *access = keys();
    SL_AUTO_FREE(keeper) *k = s3_reach(s3_line(one, "url"), "", access, folder);

    for (unsigned i = worker; i < m->count; i += WORKERS) {
        struct sl_object o = object_named(m->kind, i);
        if (m->work(k, &o) != SL_OK)
            return EXIT_FAILURE;
    }
    return EXIT_SUCCESS;
}

static void by_all(const struct many *m, const struct sl_id *folder)
{
    pid_t children[WORKERS];
    double before = seconds();

    (void)fflush(stdout);
    for (unsigned i = 0; i < WORKERS; i++) {
        children[i] = fork();
        if (children[i] == 0) {
            (void)signal(SIGTERM, SIG_DFL);
            (void)signal(SIGINT, SIG_DFL);
            _exit(work(m, i, folder));
        }
    }
    for (unsigned i = 0; i < WORKERS; i++) {
        int status = -1;
        CHECK(waitpid(children[i], &status, 0) == children[i] && status == 0);
    }
    double took = seconds() - before;
    printf("# %u %s: %.1f s, %.0f a second, %.0f MiB/s\n", m->count, m->what, took, m->count / took,
           m->count / took * (double)sl_object_bytes(m->kind) / 1048576);
}

static sl_rc count_it(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    (void)err;
    CHECK_EQ(bytes, sl_object_bytes(name->kind));
    ++*(unsigned *)who;
    return SL_OK;
}

static void list_all(enum sl_object_kind kind, unsigned want, const struct sl_id *folder)
{
    struct sl_secret *access = keys();
    SL_AUTO_FREE(keeper) *k = s3_reach(s3_line(one, "url"), "", access, folder);
    unsigned count = 0;
    uint64_t odd = 9;
    double before = seconds();

    CHECK_EQ(sl_keeper_list(k, kind, count_it, &count, &odd, NULL), SL_OK);
    CHECK_EQ(count, want);
    CHECK_EQ(odd, 0);
    printf("# %u %c listed: %.1f s\n", count, (int)kind, seconds() - before);
    sl_secret_free(access);
}

static void ceph__holds_many_slips_and_full_objects(void)
{
    const struct many todo[] = {
        { "slips put", SL_OBJECT_ENTRY, slip_count, put_one },
        { "full objects put", SL_OBJECT_SHARD, full_count, put_one },
        { "full objects proved", SL_OBJECT_SHARD, full_count, prove_one },
        { "slips read", SL_OBJECT_ENTRY, slip_count, read_one },
        { "full objects read", SL_OBJECT_SHARD, full_count, read_one },
    };
    struct sl_id folder = drawn();

    if (why_not != NULL) {
        check_skip(why_not);
        return;
    }
    for (size_t i = 0; i < sizeof todo / sizeof *todo; i++)
        by_all(&todo[i], &folder);
    list_all(SL_OBJECT_ENTRY, slip_count, &folder);
    list_all(SL_OBJECT_SHARD, full_count, &folder);
}

/* ---- what goes wrong ---- */

static int64_t off_by;
static int other_clock(void *self, struct timespec *ret)
{
    int rc = sl_os_real()->clock(self, ret);

    ret->tv_sec += off_by;
    return rc;
}

static sl_rc try_put(const struct sl_os *os, const char *url, const char *labels, const char *words,
                     struct sl_err *err)
{
    struct sl_secret *access = s3_words(words);
    struct sl_object o = object_named(SL_OBJECT_SHARD, 1);
    struct sl_id folder = drawn();
    struct sl_keeper *k = NULL;

    sl_rc rc = s3_open_on(os, url, labels, access, &folder, false, &k, err);
    if (rc == SL_OK)
        rc = object_put(k, &o, 0, err);
    sl_keeper_free(k);
    sl_secret_free(access);
    return rc;
}

static void ceph__is_told_what_is_wrong(void)
{
    struct sl_os os = *sl_os_real();
    const char *url = s3_line(one, "url");
    char words[4096], id[256];
    struct sl_err err = { 0 };

    if (why_not != NULL) {
        check_skip(why_not);
        return;
    }
    (void)snprintf(id, sizeof id, "%s", s3_line(one, "keeper.access"));
    (void)snprintf(words, sizeof words, "%s\nsecret-key=another\n", id);
    SAYS(try_put(&os, url, "", words, &err), SL_E_REFUSED, err, "secret-key is wrong");
    CHECK(strstr(err.text, "another\n") == NULL && strstr(err.text, url) != NULL);
    SAYS(try_put(&os, url, "", "access-key=nobody\nsecret-key=another\n", &err), SL_E_REFUSED, err,
         "does not recognise the access-key");
    (void)snprintf(words, sizeof words, "%s", s3_file(one, "keeper.access"));
    os.clock = other_clock;
    off_by = -HOUR;
    SAYS(try_put(&os, url, "", words, &err), SL_E_REFUSED, err, "minutes behind");
    off_by = HOUR;
    SAYS(try_put(&os, url, "", words, &err), SL_E_REFUSED, err, "60 minutes ahead");
    off_by = 0;
    SAYS(try_put(&os, s3_line(one, "full.url"), "", s3_file(one, "full.access"), &err), SL_E_SYSTEM,
         err, "full");
    SAYS(try_put(&os, s3_line(one, "full.url"), "", words, &err), SL_E_REFUSED, err,
         "do not have permission to store an object");
    (void)snprintf(id, sizeof id, "%s-not", url);
    SAYS(try_put(&os, id, "", words, &err), SL_E_RETRY, err, "no bucket 'films-not'");
    SAYS(try_put(&os, url, "lock-days=3", words, &err), SL_E_REFUSED, err,
         "does bucket 'films' support object lock");
}

static void ceph__locks_what_is_put(void)
{
    struct sl_keeper_permissions p = { 0 };
    struct sl_err err = { 0 };
    struct sl_keeper_note note;
    struct sl_id folder = drawn();

    if (why_not != NULL) {
        check_skip(why_not);
        return;
    }
    struct sl_secret *access = keys();
    SL_AUTO_FREE(keeper) *k = s3_reach(s3_line(one, "locked.url"), "lock-days=2", access, &folder);
    SL_AUTO_FREE(keeper) *open = s3_reach(s3_line(one, "url"), "", access, &folder);
    CHECK_EQ(sl_keeper_test_permissions(k, &p, &err), SL_OK);
    CHECK(p.write == SL_PERMISSION_YES && p.read == SL_PERMISSION_YES &&
          p.list == SL_PERMISSION_YES);
    CHECK(p.verify == SL_PERMISSION_YES && p.remove == SL_PERMISSION_NO);
    CHECK_EQ(sl_keeper_get_status_note(k, &note, &err), SL_OK);
    CHECK(strstr(note.text, "for 2 days") != NULL);
    CHECK_EQ(sl_keeper_test_permissions(open, &p, &err), SL_OK);
    CHECK(p.remove == SL_PERMISSION_YES && p.overwrite == SL_PERMISSION_YES);
    CHECK_EQ(sl_keeper_get_status_note(open, &note, &err), SL_OK);
    CHECK(strstr(note.text, "does not protect files against deletion") != NULL);
}

static void ceph__is_pinned_over_tls_and_stands_beside_another(void)
{
    char labels[128], words[4096], url[256];
    struct sl_err err = { 0 };

    if (why_not != NULL) {
        check_skip(why_not);
        return;
    }
    CHECK_EQ(ceph("start", two, "tls"), 0);
    (void)snprintf(words, sizeof words, "%s", s3_file(two, "keeper.access"));
    (void)snprintf(labels, sizeof labels, "%s", s3_line(two, "labels"));
    (void)snprintf(url, sizeof url, "%s", s3_line(two, "url"));
    CHECK_EQ(try_put(sl_os_real(), url, labels, words, &err), SL_OK);
    SAYS(try_put(sl_os_real(), url, "tls=yes", words, &err), SL_E_REFUSED, err, "certificate");
    char *last = &labels[strlen(labels) - 1];
    *last = *last == '0' ? '1' : '0';
    SAYS(try_put(sl_os_real(), url, labels, words, &err), SL_E_REFUSED, err, "pinned");
    *last = '\0';
    SAYS(try_put(sl_os_real(), url, labels, words, &err), SL_E_USAGE, err, "'pin'");
    CHECK_EQ(ceph("stop", two, NULL), 0);
    SAYS(try_put(sl_os_real(), url, "tls=yes", words, &err), SL_E_RETRY, err, "connection refused");
    (void)snprintf(words, sizeof words, "%s", s3_file(one, "keeper.access"));
    CHECK_EQ(try_put(sl_os_real(), s3_line(one, "url"), "", words, &err), SL_OK);
}

/* Told to end (a time-out, ^C): the clusters end too. Only what a signal's handler may call. */
static void end_all(int signal_number)
{
    const char *const dirs[] = { one, two };

    for (size_t i = 0; i < 2; i++) {
        pid_t child = fork();
        if (child == 0) {
            (void)execl("/bin/sh", "sh", script, "stop", dirs[i], (char *)NULL);
            _exit(127);
        }
        (void)waitpid(child, NULL, 0);
    }
    _exit(128 + signal_number);
}

int main(int argc, char **argv)
{
    static const struct check_case cases[] = {
        CASE(ceph__is_told_what_is_wrong),
        CASE(ceph__locks_what_is_put),
        CASE(ceph__is_pinned_over_tls_and_stands_beside_another),
        CASE(ceph__holds_many_slips_and_full_objects),
    };

    if (argc > 1 && strcmp(argv[1], "load") == 0) {
        slip_count = 10000;
        full_count = 200;
    }
    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    folder_new(NULL, one);
    folder_new(NULL, two);
    (void)snprintf(script, sizeof script, "%s/tests/servers/ceph.sh", getenv("SL_SOURCE"));
    (void)signal(SIGTERM, end_all);
    (void)signal(SIGINT, end_all);
    int status = ceph("start", one, "bluestore");
    if (status == 77 && getenv("CI") == NULL)
        why_not = "Ceph is not installed";
    else if (status != 0)
        printf("Bail out! Ceph does not start\n");
    int bad = status == 0 || why_not != NULL ? check_run(cases, sizeof cases / sizeof *cases)
                                             : EXIT_FAILURE;
    (void)ceph("stop", one, NULL);
    (void)ceph("stop", two, NULL);
    folder_remove(one);
    folder_remove(two);
    return bad;
}
