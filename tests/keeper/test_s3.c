/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The S3 kind against a store that misbehaves (s3_fake.py, one bucket for each way): what it says
 * then, what never counts as a proof, and lists that lie.
 */
#include <signal.h>

#include "fake/same_thread_transport.h"
#include "keeper/s3_server.h"

static char dir[FOLDER_TEXT];
static struct sl_secret *access_words;

static struct sl_keeper *reach(const char *bucket)
{
    char url[256];

    (void)snprintf(url, sizeof url, "s3://127.0.0.1:%s/%s", s3_line(dir, "port"), bucket);
    return s3_reach(url, "", access_words, &OBJECTS_FOLDER);
}

static unsigned puts_of(const char *bucket)
{
    char name[64];

    (void)snprintf(name, sizeof name, "%s.puts", bucket);
    const char *at = s3_line(dir, name);
    unsigned n = 0;
    for (; *at >= '0' && *at <= '9'; at++)
        n = n * 10 + (unsigned)(*at - '0');
    return n;
}

static void s3__says_what_is_wrong_and_what_to_do(void)
{
    static const struct {
        const char *bucket;
        sl_rc rc;
        const char *says;
    } rows[] = {
        { "signature", SL_E_REFUSED, "the secret-key is wrong" },
        { "unknown-key", SL_E_REFUSED, "does not recognise the access-key" },
        { "unauthorized", SL_E_REFUSED, "give access-key and secret-key again" },
        { "skewed", SL_E_REFUSED, "minutes ahead of the keeper's" },
        { "skewed-not", SL_E_RETRY, "took too long" },
        { "no-bucket", SL_E_RETRY, "no bucket 'no-bucket'" },
        { "quota", SL_E_SYSTEM, "full" },
        { "full507", SL_E_SYSTEM, "full" },
        { "moved", SL_E_REFUSED, "is at 's3.other.example'" },
        { "moved-bare", SL_E_REFUSED, "another host (HTTP 307)" },
        { "region", SL_E_REFUSED, "region=eu-west-3" },
        { "busy", SL_E_RETRY, "SlowDown" },
        { "denied", SL_E_REFUSED, "do not have permission to store" },
        { "not-in-the-path", SL_E_REFUSED, "style=virtual" },
        { "expires", SL_E_SYSTEM, "will delete the stored data" },
        { "frozen", SL_E_SYSTEM, "(DEEP_ARCHIVE)" },
        { "cut-off", SL_E_RETRY, "damaged when it reached the server (RequestTimeout)" },
        { "old-token", SL_E_REFUSED, "temporary keys expire after some hours" },
        { "controls", SL_E_REFUSED, "\\u{202e}" },
        { "all200bare", SL_E_BROKEN, "other" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        SL_AUTO_FREE(keeper) *k = reach(rows[i].bucket);
        struct sl_object o = object_named(SL_OBJECT_ENTRY, 1);
        struct sl_err err = { 0 };
        sl_rc rc = object_put(k, &o, 0, &err);
        if (strcmp(rows[i].bucket, "all200bare") == 0) {
            CHECK_EQ(rc, SL_E_REFUSED); /* something of another length stands there, it says */
            continue;
        }
        if (rc != rows[i].rc)
            printf("# %s\n", rows[i].bucket);
        SAYS(rc, rows[i].rc, err, rows[i].says);
        CHECK(strstr(err.text, "accessing keeper 's3://127.0.0.1:") != NULL);
        CHECK(strstr(err.text, "the secret itself") == NULL);
    }
}

static void s3__proves_only_what_the_store_holds(void)
{
    static const struct {
        const char *bucket;
        sl_rc rc;
        enum sl_proof proof;
        bool can_prove;
    } rows[] = {
        { "good", SL_OK, SL_PROOF_REMOTE, true },
        { "sse", SL_OK, SL_PROOF_REMOTE, true },
        { "many-parts", SL_OK, SL_PROOF_REMOTE, true },
        { "blind", SL_OK, SL_PROOF_NONE, false },
        { "sse-blind", SL_OK, SL_PROOF_NONE, false },
        { "cuts", SL_E_BROKEN, SL_PROOF_NONE, true },
        { "flips", SL_E_BROKEN, SL_PROOF_NONE, true },
        { "forgets", SL_E_MISSING, SL_PROOF_NONE, true },
        { "denied", SL_OK, SL_PROOF_NONE, false },
        { "signature", SL_E_REFUSED, SL_PROOF_NONE, true },
        { "all200", SL_E_BROKEN, SL_PROOF_NONE, true },
        { "expires", SL_E_SYSTEM, SL_PROOF_NONE, true },
        { "frozen", SL_E_SYSTEM, SL_PROOF_NONE, true },
        { "all200bare", SL_E_BROKEN, SL_PROOF_NONE, true },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        SL_AUTO_FREE(keeper) *k = reach(rows[i].bucket);
        struct sl_object o = object_named(SL_OBJECT_SHARD, 2);
        enum sl_proof proof = SL_PROOF_NONE;
        struct sl_err err = { 0 };
        (void)object_put(k, &o, 0, &err);
        sl_rc rc = object_prove(k, &o, 0, &proof, &err);
        if (rc != rows[i].rc || proof != rows[i].proof ||
            sl_keeper_can_verify(k) != rows[i].can_prove)
            printf("# %s: %d, proof %d: %s\n", rows[i].bucket, (int)rc, (int)proof, err.text);
        CHECK_EQ(rc, rows[i].rc);
        CHECK_EQ(proof, rows[i].proof);
        CHECK_EQ(sl_keeper_can_verify(k), rows[i].can_prove);
    }
}

/* "locks" wants a checksum with each object, "locks-by-md5" takes MD5 alone, as Backblaze does. */
static void s3__sends_the_checksum_that_a_locking_bucket_wants(void)
{
    static const struct {
        const char *bucket, *labels;
        sl_rc rc;
        enum sl_proof proof;
    } rows[] = {
        { "locks", "", SL_OK, SL_PROOF_REMOTE },
        { "locks", "lock-days=3", SL_OK, SL_PROOF_REMOTE },
        { "locks-by-md5", "", SL_OK, SL_PROOF_REMOTE },
        { "locks-by-md5", "lock-days=3", SL_OK, SL_PROOF_REMOTE },
        { "locks-by-md5-believes", "", SL_E_BROKEN,
          SL_PROOF_NONE }, /* our own sum proves nothing */
    };

    for (unsigned i = 0; i < sizeof rows / sizeof *rows; i++) {
        char url[256];
        (void)snprintf(url, sizeof url, "s3://127.0.0.1:%s/%s", s3_line(dir, "port"),
                       rows[i].bucket);
        SL_AUTO_FREE(keeper) *writer = s3_reach(url, rows[i].labels, access_words, &OBJECTS_FOLDER);
        SL_AUTO_FREE(keeper) *later = s3_reach(url, "", access_words, &OBJECTS_FOLDER);
        struct sl_keeper_permissions can = { 0 };
        struct sl_err err = { 0 };
        for (unsigned n = 0; n < 2; n++) {
            struct sl_object o = object_named(SL_OBJECT_ENTRY, 50 + 2 * i + n);
            enum sl_proof proof = SL_PROOF_NONE;
            SAYS(object_put(writer, &o, 0, &err), SL_OK, err, "");
            CHECK_EQ(object_prove(n == 0 ? writer : later, &o, 0, &proof, &err), rows[i].rc);
            CHECK_EQ(proof, rows[i].proof);
        }
        if (rows[i].rc == SL_OK)
            SAYS(sl_keeper_test_permissions(later, &can, &err), SL_OK, err, "");
        CHECK_EQ(can.write, rows[i].rc == SL_OK ? SL_PERMISSION_YES : SL_PERMISSION_UNKNOWN);
    }
}

static void s3__shows_the_token_of_keys_that_are_lent(void)
{
    struct sl_secret *words =
        s3_words("access-key=AKEY\nsecret-key=x\nsession-token=the token/+=\n");
    struct sl_object o = object_named(SL_OBJECT_ENTRY, 70);
    struct sl_err err = { 0 };
    char url[256];

    (void)snprintf(url, sizeof url, "s3://127.0.0.1:%s/lent", s3_line(dir, "port"));
    SL_AUTO_FREE(keeper) *k = s3_reach(url, "", words, &OBJECTS_FOLDER);
    SAYS(object_put(k, &o, 0, &err), SL_OK, err, "");
    CHECK_EQ(object_get(k, &o, 0), SL_OK);
    SL_AUTO_FREE(keeper) *without = reach("lent");
    SAYS(object_put(without, &o, 0, &err), SL_E_REFUSED, err, "also need a session-token");
    sl_secret_free(words);
}

/* Who may read and not list is told 403 of what is missing. */
static void s3__tells_a_missing_object_from_one_that_is_forbidden(void)
{
    SL_AUTO_FREE(keeper) *k = reach("lists-not");
    struct sl_object there = object_named(SL_OBJECT_ENTRY, 71);
    struct sl_object gone = object_named(SL_OBJECT_ENTRY, 72);
    enum sl_proof proof = SL_PROOF_NONE;
    struct sl_err err = { 0 };

    CHECK_EQ(object_put(k, &there, 0, NULL), SL_OK);
    CHECK_EQ(object_prove(k, &there, 0, &proof, &err), SL_OK);
    SAYS(object_prove(k, &gone, 0, &proof, &err), SL_E_MISSING, err, "s3:ListBucket");
    CHECK_EQ(object_get(k, &gone, 0), SL_E_MISSING);
    CHECK_EQ(object_put(k, &gone, 0, NULL), SL_OK);
}

static void s3__never_overwrites_even_where_the_store_would(void)
{
    static const char *const buckets[] = { "ignores", "knows-no-condition", "good2" };

    for (size_t i = 0; i < sizeof buckets / sizeof *buckets; i++) {
        SL_AUTO_FREE(keeper) *k = reach(buckets[i]);
        for (unsigned n = 10; n < 14; n++) {
            struct sl_object o = object_named(SL_OBJECT_ENTRY, n);
            struct sl_err err = { 0 };
            CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
            CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
            SAYS(object_put(k, &o, 1, &err), SL_E_REFUSED, err, "already has different data");
            CHECK_EQ(object_get(k, &o, 0), SL_OK);
        }
    }
    /* four objects, and the second one twice to see what the store does; nothing written else */
    CHECK_EQ(puts_of("ignores"), 5);
}

static void s3__looks_no_more_where_the_store_keeps(void)
{
    SL_AUTO_FREE(keeper) *k = reach("good3");

    for (unsigned n = 0; n < 6; n++) {
        struct sl_object o = object_named(SL_OBJECT_ENTRY, n);
        CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    }
    CHECK_EQ(puts_of("good3"), 7);
}

/* Google's with a retention policy: it has no condition, and lets nothing be replaced. */
static void s3__sends_once_what_a_store_does_not_let_be_replaced(void)
{
    SL_AUTO_FREE(keeper) *k = reach("retains");

    for (unsigned n = 0; n < 6; n++) {
        struct sl_object o = object_named(SL_OBJECT_ENTRY, n);
        CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
        CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK); /* it is there */
    }
    CHECK_EQ(puts_of("retains"), 7); /* one was asked for twice, to see what the store does */
}

static void s3__takes_only_the_range_it_asked_for(void)
{
    static const char *const buckets[] = { "no-ranges", "other-range", "cuts" };

    for (size_t i = 0; i < sizeof buckets / sizeof *buckets; i++) {
        SL_AUTO_FREE(keeper) *k = reach(buckets[i]);
        struct sl_object o = object_named(SL_OBJECT_ENTRY, 20);
        CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
        CHECK_EQ(sl_keeper_get(k, &o, 5, 6000, objects_back, NULL), SL_E_BROKEN);
        CHECK_EQ(sl_keeper_get(k, &o, SL_STORED_ENTRY_BYTES - 1, 1, objects_back, NULL),
                 SL_E_BROKEN);
    }
    SL_AUTO_FREE(keeper) *k = reach("no-ranges");
    struct sl_object o = object_named(SL_OBJECT_ENTRY, 20);
    CHECK_EQ(object_get(k, &o, 0), SL_OK); /* all of it is all of it */
}

static sl_rc count_it(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    (void)name;
    (void)bytes;
    (void)err;
    ++*(unsigned *)who;
    return SL_OK;
}

static void s3__believes_no_list_that_lies(void)
{
    static const struct {
        const char *bucket, *says;
        sl_rc rc;
        unsigned seen, odd;
    } rows[] = {
        { "list-same", "repeats itself or is not sorted", SL_E_BROKEN, 1, 0 },
        { "list-circle", "repeats itself or is not sorted", SL_E_BROKEN, 3, 0 },
        { "list-empty", "does not end", SL_E_BROKEN, 0, 0 },
        { "list-cut", "incomplete XML", SL_E_BROKEN, 0, 0 },
        { "list-dropped", "closed the connection", SL_E_RETRY, 0, 0 },
        { "list-html", "did not return the requested file list", SL_E_BROKEN, 0, 0 },
        { "list-error", "did not return the requested file list", SL_E_BROKEN, 0, 0 },
        { "list-nomore", "whether more pages follow", SL_E_BROKEN, 0, 0 },
        { "list-endless", "more data than was requested", SL_E_BROKEN, 0, 0 },
        { "list-foreign", "", SL_OK, 1, 7 },
        { "list-others", "outside the requested folder", SL_E_BROKEN, 0, 0 },
        { "list-pages", "", SL_OK, 5, 0 },
        { "denied", "do not have permission to list", SL_E_REFUSED, 0, 0 },
        { "all200", "did not return the requested file list", SL_E_BROKEN, 0, 0 },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        SL_AUTO_FREE(keeper) *k = reach(rows[i].bucket);
        struct sl_err err = { 0 };
        unsigned seen = 0;
        uint64_t odd = 0;
        sl_rc rc = sl_keeper_list(k, SL_OBJECT_ENTRY, count_it, &seen, &odd, &err);
        if (rc != rows[i].rc || seen != rows[i].seen || odd != rows[i].odd)
            printf("# %s: seen %u, odd %u\n", rows[i].bucket, seen, (unsigned)odd);
        SAYS(rc, rows[i].rc, err, rows[i].says);
        CHECK_EQ(seen, rows[i].seen);
        CHECK_EQ(odd, rows[i].odd);
    }
}

static void s3__finds_again_what_it_stored_under_any_prefix(void)
{
    static const char *const buckets[] = { "writes-as-aws", "writes-as-ceph", "writes-all",
                                           "writes-plain" };
    static const char *const prefixes[] = {
        "my%20film",     "a+b",           "100%25",       "a%2520b",
        "%2B%20%2B",     "r%26d%3Cx%3E",  "%22it%27s%22", "%D9%81%D9%8A%D9%84%D9%85/a%20b",
        "%C3%A9t%C3%A9", "x=1;y,z:@!*()", "~tilde_a.b-c",
    };

    for (size_t i = 0; i < sizeof buckets / sizeof *buckets; i++) {
        for (size_t n = 0; n < sizeof prefixes / sizeof *prefixes; n++) {
            struct sl_object o = object_named(SL_OBJECT_ENTRY, 40);
            struct sl_err err = { 0 };
            unsigned seen = 0;
            uint64_t odd = 0;
            char place[256];
            (void)snprintf(place, sizeof place, "%s/%s", buckets[i], prefixes[n]);
            SL_AUTO_FREE(keeper) *k = reach(place);
            CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
            CHECK_EQ(object_get(k, &o, 0), SL_OK);
            SAYS(sl_keeper_list(k, SL_OBJECT_ENTRY, count_it, &seen, &odd, &err), SL_OK, err, "");
            if (seen != 1 || odd != 0)
                printf("# %s: seen %u, odd %u\n", place, seen, (unsigned)odd);
            CHECK(seen == 1 && odd == 0);
        }
    }
}

static void s3__tries_what_the_keys_can_do(void)
{
    static const struct {
        const char *bucket;
        sl_rc rc;
        struct sl_keeper_permissions can;
    } rows[] = {
        { "good", SL_OK, { 2, 2, 2, 2, 2, 2 } },
        { "ignores", SL_OK, { 2, 2, 2, 2, 2, 2 } },
        { "knows-no-condition", SL_OK, { 2, 2, 2, 2, 2, 2 } },
        { "limits-rewrites", SL_OK, { 2, 2, 2, 2, 0, 2 } },
        { "denied", SL_OK, { 1, 0, 1, 0, 1, 0 } },
        { "blind", SL_OK, { 2, 1, 2, 1, 2, 2 } },
        { "all200", SL_E_BROKEN, { 0, 0, 0, 0, 0, 0 } },
        { "signature", SL_E_REFUSED, { 0, 0, 0, 0, 0, 0 } },
        { "busy", SL_E_RETRY, { 0, 0, 0, 0, 0, 0 } },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        SL_AUTO_FREE(keeper) *k = reach(rows[i].bucket);
        struct sl_keeper_permissions p = { 0 };
        struct sl_err err = { 0 };
        CHECK_EQ(sl_keeper_test_permissions(k, &p, &err), rows[i].rc);
        if (memcmp(&p, &rows[i].can, sizeof p) != 0)
            printf("# %s: w%d r%d l%d p%d o%d d%d %s\n", rows[i].bucket, (int)p.write, (int)p.read,
                   (int)p.list, (int)p.verify, (int)p.overwrite, (int)p.remove, err.text);
        CHECK(memcmp(&p, &rows[i].can, sizeof p) == 0);
    }
}

static void s3__measures_and_finds_out_who_gives_other_bytes(void)
{
    static const struct {
        const char *bucket;
        sl_rc rc;
        bool writes, reads, left;
    } rows[] = {
        { "good", SL_OK, true, true, false },    { "denied", SL_OK, false, false, false },
        { "blind", SL_OK, true, false, false },  { "busy", SL_E_RETRY, false, false, false },
        { "all200", SL_OK, true, false, false },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        SL_AUTO_FREE(keeper) *k = reach(rows[i].bucket);
        struct sl_keeper_speed p = { 0 };
        CHECK_EQ(sl_keeper_measure_speed(k, &p, NULL), rows[i].rc);
        CHECK_EQ(p.write_ns > 0, rows[i].writes);
        CHECK_EQ(p.read_ns > 0, rows[i].reads);
        CHECK_EQ(p.probe_remains, rows[i].left);
    }
}

static void s3__that_may_not_store_says_so_and_speaks_of_no_size(void)
{
    SL_AUTO_FREE(keeper) *k = reach("denied");
    struct sl_err err = { 0 };

    CHECK_EQ(sl_keeper_check_accepts_shard(k, &err), SL_E_REFUSED);
    CHECK(strstr(err.text, "these S3 keys do not have permission to store an object") != NULL);
    CHECK(strstr(err.text, "4 MiB") == NULL);
}

static void s3__refuses_each_bad_address_and_label(void)
{
    static const struct {
        const char *url, *labels, *words, *says;
    } rows[] = {
        { "s3://h", "", "access-key=a\nsecret-key=b\n", "s3://HOST[:PORT]/BUCKET" },
        { "s3://h/ab", "", "access-key=a\nsecret-key=b\n", "s3://HOST[:PORT]/BUCKET" },
        { "s3://h/a%20b", "", "access-key=a\nsecret-key=b\n", "s3://HOST[:PORT]/BUCKET" },
        { "s3://me@h/abc", "", "access-key=a\nsecret-key=b\n", "s3://HOST[:PORT]/BUCKET" },
        { "s3://h/abc", "", "access-key=a\n", "access-key and a secret-key" },
        { "s3://h/abc", "style=round", "access-key=a\nsecret-key=b\n", "'style'" },
        { "s3://1.2.3.4/abc", "style=virtual", "access-key=a\nsecret-key=b\n", "style=virtual" },
        { "s3://h/abc", "lock-days=0", "access-key=a\nsecret-key=b\n", "'lock-days'" },
        { "s3://h/abc", "lock-days=36501", "access-key=a\nsecret-key=b\n", "'lock-days'" },
        { "s3://h/abc", "lock-days=1x", "access-key=a\nsecret-key=b\n", "'lock-days'" },
        { "s3://h/abc", "region=a/b", "access-key=a\nsecret-key=b\n", "'region'" },
        { "s3://h/abc", "tls=maybe", "access-key=a\nsecret-key=b\n", "'tls'" },
        { "s3://h/abc", "pin=12", "access-key=a\nsecret-key=b\n", "'pin'" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_secret *words = s3_words(rows[i].words);
        struct sl_keeper *k = NULL;
        struct sl_err err = { 0 };
        sl_rc rc = s3_open_on(sl_os_real(), rows[i].url, rows[i].labels, words, &OBJECTS_FOLDER,
                              false, &k, &err);
        if (rc != SL_E_USAGE)
            printf("# %s %s\n", rows[i].url, rows[i].labels);
        SAYS(rc, SL_E_USAGE, err, rows[i].says);
        sl_keeper_free(k);
        sl_secret_free(words);
    }
}

static void s3__says_at_once_what_is_wrong_when_it_is_added(void)
{
    static const struct {
        const char *bucket;
        sl_rc rc;
    } rows[] = {
        { "good", SL_OK },           { "denied", SL_OK },
        { "no-bucket", SL_E_RETRY }, { "signature", SL_E_REFUSED },
        { "all200", SL_E_BROKEN },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char url[256];
        struct sl_keeper *k = NULL;
        struct sl_err err = { 0 };
        (void)snprintf(url, sizeof url, "s3://127.0.0.1:%s/%s", s3_line(dir, "port"),
                       rows[i].bucket);
        CHECK_EQ(s3_open_on(sl_os_real(), url, "", access_words, &OBJECTS_FOLDER, true, &k, &err),
                 rows[i].rc);
        sl_keeper_free(k);
    }
}

/* A machine that may only write holds no key to read with. */
static void s3__uses_each_key_for_its_part(void)
{
    struct sl_secret *words = s3_words("write.access-key=w\nwrite.secret-key=x\n");
    struct sl_object o = object_named(SL_OBJECT_ENTRY, 30);
    struct sl_err err = { 0 };
    unsigned seen = 0;
    char url[256];

    (void)snprintf(url, sizeof url, "s3://127.0.0.1:%s/good/some/prefix/", s3_line(dir, "port"));
    SL_AUTO_FREE(keeper) *k = s3_reach(url, "", words, &OBJECTS_FOLDER);
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    SAYS(sl_keeper_list(k, SL_OBJECT_ENTRY, count_it, &seen, NULL, &err), SL_E_REFUSED, err,
         "no S3 credentials");
    CHECK(!sl_keeper_is_remote(k));
    struct sl_secret *reader = s3_words("read.access-key=r\nread.secret-key=x\n");
    SL_AUTO_FREE(keeper) *r = s3_reach(url, "", reader, &OBJECTS_FOLDER);
    CHECK_EQ(object_get(r, &o, 0), SL_OK);
    CHECK_EQ(sl_keeper_list(r, SL_OBJECT_ENTRY, count_it, &seen, NULL, &err), SL_OK);
    CHECK_EQ(seen, 1);
    SAYS(object_put(r, &o, 0, &err), SL_OK, err, "");
    o = object_named(SL_OBJECT_ENTRY, 31);
    SAYS(object_put(r, &o, 0, &err), SL_E_REFUSED, err, "no S3 credentials");
    sl_secret_free(words);
    sl_secret_free(reader);
}

static time_t wall_s;
static uint64_t suspended_ns;

static int read_wall(void *self, struct timespec *ret)
{
    (void)self;
    *ret = (struct timespec){ .tv_sec = wall_s };
    return 0;
}

static uint64_t read_suspended(void *self)
{
    (void)self;
    return suspended_ns;
}

/* Called while a request is under way: the computer sleeps into the year 2020. */
static bool sleep_once(void *who)
{
    (void)who;
    wall_s = 1577840000;
    suspended_ns = UINT64_C(7200000000000);
    return false;
}

static void s3__signs_again_after_a_sleep(void)
{
    struct sl_os os = *sl_os_real();
    struct sl_net_sleep_record record = { 0 };
    struct sl_net_settings rules = { .tries = 1, .sleep_record = &record };
    struct sl_object o = object_named(SL_OBJECT_ENTRY, 1);
    char url[256];
    const struct sl_keeper_config at = { .os = &os,
                                         .net = &rules,
                                         .url = url,
                                         .labels = "",
                                         .credentials = access_words,
                                         .folder = &OBJECTS_FOLDER };
    SL_AUTO_FREE(keeper) *k = NULL; /* freed before `os` and `rules` end */

    (void)snprintf(url, sizeof url, "s3://127.0.0.1:%s/in-2020", s3_line(dir, "port"));
    wall_s = 1577840000 - 7200;
    os.clock = read_wall;
    os.suspended_ns = read_suspended;
    CHECK_EQ(sl_keeper_open(&at, &k, NULL), SL_OK);
    if (k == NULL)
        return;
    rules.is_cancelled = sleep_once;
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    CHECK_EQ(object_get(k, &o, 0), SL_OK);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(s3__says_what_is_wrong_and_what_to_do),
        CASE(s3__signs_again_after_a_sleep),
        CASE(s3__proves_only_what_the_store_holds),
        CASE(s3__sends_the_checksum_that_a_locking_bucket_wants),
        CASE(s3__shows_the_token_of_keys_that_are_lent),
        CASE(s3__tells_a_missing_object_from_one_that_is_forbidden),
        CASE(s3__never_overwrites_even_where_the_store_would),
        CASE(s3__looks_no_more_where_the_store_keeps),
        CASE(s3__sends_once_what_a_store_does_not_let_be_replaced),
        CASE(s3__takes_only_the_range_it_asked_for),
        CASE(s3__believes_no_list_that_lies),
        CASE(s3__finds_again_what_it_stored_under_any_prefix),
        CASE(s3__tries_what_the_keys_can_do),
        CASE(s3__measures_and_finds_out_who_gives_other_bytes),
        CASE(s3__that_may_not_store_says_so_and_speaks_of_no_size),
        CASE(s3__refuses_each_bad_address_and_label),
        CASE(s3__says_at_once_what_is_wrong_when_it_is_added),
        CASE(s3__uses_each_key_for_its_part),
    };
    int bad = EXIT_FAILURE;
    pid_t fake = -1;

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    access_words = s3_words("access-key=AKEY\nsecret-key=the secret itself\n");
    folder_new(NULL, dir);
    if (s3_fake_start(dir, &fake))
        bad = check_run(cases, sizeof cases / sizeof *cases);
    else
        printf("Bail out! s3_fake.py does not start\n");
    (void)kill(fake, SIGTERM);
    (void)waitpid(fake, NULL, 0);
    folder_remove(dir);
    sl_secret_free(access_words);
    return bad;
}
