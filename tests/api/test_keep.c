/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * keep:// from the keeping machine's side, against a daemon in this very process: what the address
 * pins, which token does what, what is said when it is full, away, or no keeper.
 */
#include "check.h"
#include "format/setup.h"
#include "keepd/keepd.h"
#include "keeper/credentials.h"
#include "keeper/objects.h"
#include "net/net.h"

struct place { /* a daemon with one invitation */
    char folder[FOLDER_TEXT], url[SL_KEEPER_URL_MAX];
    struct sl_keepd *daemon;
    struct sl_keepd_invite_result invited;
    struct sl_keepd_state state;
};

static const struct sl_net_settings QUICK = { .tries = 1, .stall_ms = 20000 };

static void place_url(struct place *p, uint8_t flip)
{
    char hex[2 * SL_SHA256_BYTES + 1];

    p->invited.fingerprint[3] ^= flip;
    for (size_t i = 0; i < SL_SHA256_BYTES; i++)
        (void)snprintf(hex + 2 * i, 3, "%02x", p->invited.fingerprint[i]);
    p->invited.fingerprint[3] ^= flip;
    (void)snprintf(p->url, sizeof p->url, "keep://%s/%s", p->state.address, hex);
}

static void place_start(struct place *p, uint64_t quota)
{
    *p = (struct place){ 0 };
    folder_new(NULL, p->folder);
    if (sl_keepd_start(sl_os_real(), p->folder, "127.0.0.1:0", 0, &p->daemon, NULL) != SL_OK ||
        sl_keepd_invite(sl_os_real(), p->folder, "film", quota, &p->invited, NULL) != SL_OK)
        exit(EXIT_FAILURE);
    sl_keepd_get_status(p->daemon, &p->state);
    place_url(p, 0);
}

static void place_end(struct place *p)
{
    sl_keepd_free(p->daemon);
    sl_keepd_invite_result_clear(&p->invited);
    folder_remove(p->folder);
}

/* The words of the invitation that `names` has, one a line as keeper/credentials.h wants them. */
static struct sl_secret *words_of(const struct place *p, const char *names)
{
    char text[SL_CREDENTIALS_BYTES_MAX] = "";
    struct sl_view all = sl_secret_expose(p->invited.credentials);
    static const char *const labels[] = { "audit", "entry", "read", "write" };
    struct sl_secret *ret = NULL;
    size_t used = 0;

    for (size_t i = 0; i < 4; i++) {
        char label[8];
        (void)snprintf(label, sizeof label, "%s=", labels[i]);
        const uint8_t *at = memmem(all.at, all.len, label, strlen(label));
        if (strchr(names, labels[i][0]) != NULL && at != NULL)
            used += (size_t)snprintf(text + used, sizeof text - used, "%.*s\n",
                                     (int)strlen(label) + 64, (const char *)at);
    }
    if (sl_secret_copy((struct sl_view){ (const uint8_t *)text, used }, &ret, NULL) != SL_OK)
        exit(EXIT_FAILURE);
    return ret;
}

static sl_rc reach(const struct place *p, const struct sl_secret *words, bool create,
                   struct sl_keeper **ret, struct sl_err *err)
{
    struct sl_keeper_config at = { .os = sl_os_real(),
                                   .net = &QUICK,
                                   .url = p->url,
                                   .labels = "",
                                   .credentials = words,
                                   .folder = &OBJECTS_FOLDER,
                                   .create = create };

    return sl_keeper_open(&at, ret, err);
}

/* A daemon on this machine falls with it, whatever it is called: the connection tells. */
static void keeper__on_this_machine_is_not_far_by_another_name(void)
{
    struct place p;
    struct sl_keeper *k = NULL;
    struct sl_keeper_location where;
    char url[sizeof p.url];

    place_start(&p, 0);
    SL_AUTO_FREE(secret) *words = words_of(&p, "raw");
    const char *port = strrchr(p.url, ':');
    (void)snprintf(url, sizeof url, "keep://film.localhost%.200s", port);
    (void)snprintf(p.url, sizeof p.url, "%s", url);
    CHECK_EQ(reach(&p, words, true, &k, NULL), SL_OK);
    if (k != NULL) {
        sl_keeper_get_location(k, &where);
        CHECK(!where.is_remote && strcmp(where.disk, "") == 0);
    }
    sl_keeper_free(k);
    place_end(&p);
}

static void pin__another_certificate_is_refused(void) /* KEEP-1 */
{
    struct place p;
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };

    place_start(&p, 0);
    SL_AUTO_FREE(secret) *words = words_of(&p, "raw");
    place_url(&p, 1);
    CHECK_EQ(reach(&p, words, true, &k, &err), SL_E_REFUSED);
    CHECK(strstr(err.text, "keep://127.0.0.1:") != NULL);
    place_url(&p, 0);
    CHECK_EQ(reach(&p, words, true, &k, &err), SL_OK);
    CHECK(k != NULL && !sl_keeper_is_remote(k) && sl_keeper_can_verify(k));
    sl_keeper_free(k);
    place_end(&p);
}

static void open__finds_a_folder_and_makes_it_only_when_told(void)
{
    struct place p;
    struct sl_keeper *k = NULL;

    place_start(&p, 0);
    SL_AUTO_FREE(secret) *write = words_of(&p, "w");
    SL_AUTO_FREE(secret) *read = words_of(&p, "r");
    CHECK_EQ(reach(&p, write, false, &k, NULL), SL_E_MISSING);
    CHECK_EQ(reach(&p, read, true, &k, NULL), SL_E_REFUSED);
    CHECK_EQ(reach(&p, NULL, true, &k, NULL), SL_E_REFUSED);
    CHECK(k == NULL);
    CHECK_EQ(reach(&p, write, true, &k, NULL), SL_OK);
    sl_keeper_free(k);
    CHECK_EQ(reach(&p, read, false, &k, NULL), SL_OK);
    sl_keeper_free(k);
    place_end(&p);
}

static sl_rc count(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    (void)name;
    (void)bytes;
    (void)err;
    ++*(unsigned *)who;
    return SL_OK;
}

static void powers__are_those_of_the_token(void)
{
    static const struct {
        const char *words;
        struct sl_keeper_permissions can;
    } rows[] = {
        { "w",
          { .write = SL_PERMISSION_YES,
            .read = SL_PERMISSION_NO,
            .list = SL_PERMISSION_NO,
            .verify = SL_PERMISSION_YES,
            .overwrite = SL_PERMISSION_NO,
            .remove = SL_PERMISSION_NO } },
        { "r",
          { .write = SL_PERMISSION_NO,
            .read = SL_PERMISSION_YES,
            .list = SL_PERMISSION_YES,
            .verify = SL_PERMISSION_YES,
            .overwrite = SL_PERMISSION_NO,
            .remove = SL_PERMISSION_NO } },
        { "a",
          { .write = SL_PERMISSION_NO,
            .read = SL_PERMISSION_NO,
            .list = SL_PERMISSION_YES,
            .verify = SL_PERMISSION_YES,
            .overwrite = SL_PERMISSION_NO,
            .remove = SL_PERMISSION_NO } },
    };
    struct place p;

    place_start(&p, 0);
    for (size_t i = 0; i < 3; i++) {
        SL_AUTO_FREE(secret) *words = words_of(&p, rows[i].words);
        SL_AUTO_FREE(keeper) *k = NULL;
        struct sl_keeper_permissions can = { 0 };
        struct sl_keeper_speed pace = { 0 };
        unsigned listed = 0;
        CHECK_EQ(reach(&p, words, i == 0, &k, NULL), SL_OK);
        CHECK_EQ(sl_keeper_test_permissions(k, &can, NULL), SL_OK);
        CHECK(memcmp(&can, &rows[i].can, sizeof can) == 0);
        for (int again = 0; again < 2; again++) { /* the same object each time */
            CHECK_EQ(sl_keeper_measure_speed(k, &pace, NULL), SL_OK);
            CHECK_EQ(pace.write_ns > 0, i == 0);
            CHECK_EQ(pace.read_ns > 0, i == 1);
            CHECK_EQ(pace.probe_remains, i == 0);
        }
        /* What was tried with is nobody's object. */
        CHECK_EQ(sl_keeper_list(k, SL_OBJECT_ENTRY, count, &listed, NULL, NULL),
                 i == 0 ? SL_E_REFUSED : SL_OK);
        CHECK_EQ(sl_keeper_list(k, SL_OBJECT_SHARD, count, &listed, NULL, NULL),
                 i == 0 ? SL_E_REFUSED : SL_OK);
        CHECK_EQ(listed, 0);
    }
    place_end(&p);
}

static void put__says_when_it_is_full_and_proves_what_it_holds(void)
{
    struct place p;
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };
    struct sl_object a = object_named(SL_OBJECT_ENTRY, 1), b = object_named(SL_OBJECT_ENTRY, 2);
    enum sl_proof proof = SL_PROOF_NONE;
    uint64_t space = 0;

    place_start(&p, SL_STORED_ENTRY_BYTES);
    SL_AUTO_FREE(secret) *words = words_of(&p, "w");
    CHECK_EQ(reach(&p, words, true, &k, NULL), SL_OK);
    CHECK_EQ(object_put(k, &a, 0, NULL), SL_OK);
    CHECK_EQ(object_put(k, &b, 0, &err), SL_E_SYSTEM);
    CHECK(strstr(err.text, "is full") != NULL);
    CHECK_EQ(object_prove(k, &a, 0, &proof, NULL), SL_OK);
    CHECK(proof == SL_PROOF_REMOTE || proof == SL_PROOF_MEMORY);
    CHECK_EQ(object_prove(k, &a, 1, &proof, NULL), SL_E_BROKEN);
    CHECK_EQ(object_prove(k, &b, 0, &proof, NULL), SL_E_MISSING);
    CHECK_EQ(sl_keeper_get_free_space(k, &space, NULL), SL_OK);
    CHECK_EQ(space, 0);
    sl_keeper_free(k);
    place_end(&p);
}

/* Whoever takes part holds such words; the maker of an older invitation makes the same token. */
static void entry_right__stores_what_is_said_and_nothing_else(void) /* KEEP-21, KEEP-22, KEEP-23 */
{
    struct place p;
    struct sl_keeper *maker = NULL, *member = NULL;
    struct sl_object said = object_named(SL_OBJECT_ENTRY, 1),
                     shard = object_named(SL_OBJECT_SHARD, 1);
    enum sl_proof proof = SL_PROOF_NONE;
    SL_AUTO_FREE(secret) *token = NULL;
    SL_AUTO_FREE(secret) *made = NULL;

    place_start(&p, 0);
    SL_AUTO_FREE(secret) *all = words_of(&p, "wr");
    SL_AUTO_FREE(secret) *reads = words_of(&p, "ar");
    SL_AUTO_FREE(secret) *taking_part = words_of(&p, "aer");
    CHECK_EQ(reach(&p, all, true, &maker, NULL), SL_OK);
    CHECK_EQ(sl_keeper_enable_entry_token(maker, &token, NULL), SL_OK);
    CHECK_EQ(sl_credentials_with_entry_token(reads, sl_secret_expose(token), &made, NULL), SL_OK);
    CHECK(sl_secret_equal(made, taking_part));
    CHECK_EQ(reach(&p, taking_part, false, &member, NULL), SL_OK);
    CHECK_EQ(object_put(member, &said, 0, NULL), SL_E_REFUSED); /* a roll's entry, say */
    member->may_use_entry_token = true;
    CHECK_EQ(object_put(member, &said, 0, NULL), SL_OK);
    CHECK_EQ(object_put(member, &said, 1, NULL), SL_E_REFUSED);
    CHECK_EQ(object_prove(member, &said, 0, &proof, NULL), SL_OK);
    CHECK_EQ(object_put(member, &shard, 0, NULL), SL_E_REFUSED);
    SL_AUTO_FREE(secret) *none = NULL;
    CHECK_EQ(sl_keeper_enable_entry_token(member, &none, NULL), SL_E_REFUSED);
    CHECK(none == NULL);
    sl_keeper_free(member);
    sl_keeper_free(maker);
    place_end(&p);
}

static void proof__of_what_is_old_is_asked_for_by_sending_it_again(void) /* KEEP-16 */
{
    struct place p;
    struct sl_keeper *k = NULL;
    struct sl_object a = object_named(SL_OBJECT_ENTRY, 1);
    enum sl_proof proof = SL_PROOF_NONE;
    char path[1024];
    struct stat before = { 0 }, after = { 0 };

    place_start(&p, 0);
    SL_AUTO_FREE(secret) *words = words_of(&p, "w");
    CHECK_EQ(reach(&p, words, true, &k, NULL), SL_OK);
    CHECK_EQ(object_put(k, &a, 0, NULL), SL_OK);
    char text[SL_OBJECT_TEXT];
    sl_object_name_text(&a, text);
    (void)snprintf(path, sizeof path, "%s/invited/%s/" OBJECTS_FOLDER_TEXT "/%s", p.folder,
                   p.invited.id, text);
    CHECK_EQ(stat(path, &before), 0);
    struct timespec old[2] = { { .tv_sec = before.st_mtim.tv_sec - 90000 },
                               { .tv_sec = before.st_mtim.tv_sec - 90000 } };
    CHECK_EQ(utimensat(AT_FDCWD, path, old, 0), 0);
    CHECK_EQ(object_prove(k, &a, 0, &proof, NULL), SL_OK);
    CHECK_EQ(stat(path, &after), 0);
    CHECK(after.st_mtim.tv_sec >= before.st_mtim.tv_sec);
    sl_keeper_free(k);
    place_end(&p);
}

static void away__is_said_to_be_so(void)
{
    struct place p;
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };
    struct sl_object a = object_named(SL_OBJECT_ENTRY, 1);

    place_start(&p, 0);
    SL_AUTO_FREE(secret) *words = words_of(&p, "w");
    CHECK_EQ(reach(&p, words, true, &k, NULL), SL_OK);
    sl_keepd_free(p.daemon);
    p.daemon = NULL;
    CHECK_EQ(object_put(k, &a, 0, &err), SL_E_RETRY);
    CHECK(strstr(err.text, p.state.address) != NULL);
    sl_keeper_free(k);
    place_end(&p);
}

static void url__is_written_in_one_way(void)
{
    static const char *const bad[] = { "keep://host:1", "keep://host:1/", "keep://host:1/ab",
                                       "keep://me@host:1/" OBJECTS_FOLDER_TEXT OBJECTS_FOLDER_TEXT,
                                       "keep:///" OBJECTS_FOLDER_TEXT OBJECTS_FOLDER_TEXT };
    static const uint8_t word[] = "write=" OBJECTS_FOLDER_TEXT OBJECTS_FOLDER_TEXT "\n";
    SL_AUTO_FREE(secret) *words = NULL;
    struct place p = { 0 };

    CHECK_EQ(sl_secret_copy((struct sl_view){ word, sizeof word - 1 }, &words, NULL), SL_OK);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        struct sl_keeper *k = NULL;
        (void)snprintf(p.url, sizeof p.url, "%s", bad[i]);
        CHECK_EQ(reach(&p, words, true, &k, NULL), SL_E_USAGE);
        CHECK(k == NULL);
    }
}

/* One object, with a disk that fails at one call of the daemon's: what is said to be held is there,
 * whole, for a daemon with a good disk; what failed is there whole, or not at all. False: there are
 * fewer such calls. */
static bool put_on_a_bad_disk(enum fault_how how, uint64_t at, int why)
{
    struct place p = { 0 };
    struct os_fault f;
    struct sl_keeper *k = NULL;
    struct sl_object o = object_named(SL_OBJECT_ENTRY, 3);
    enum sl_proof proof = SL_PROOF_NONE;

    folder_new(NULL, p.folder);
    os_fault_start(&f, FAULT_WRITES & ~FAULT_BIT(CALL_OPEN), how, 0, why);
    CHECK_EQ(sl_keepd_start(&f.os, p.folder, "127.0.0.1:0", 0, &p.daemon, NULL), SL_OK);
    CHECK_EQ(sl_keepd_invite(sl_os_real(), p.folder, "film", 0, &p.invited, NULL), SL_OK);
    sl_keepd_get_status(p.daemon, &p.state);
    place_url(&p, 0);
    SL_AUTO_FREE(secret) *words = words_of(&p, "raw");
    CHECK_EQ(reach(&p, words, true, &k, NULL), SL_OK);
    atomic_store(&f.calls, 0);
    f.at = at;
    sl_rc rc = object_put(k, &o, 0, NULL);
    bool hit = os_fault_hit(&f);
    sl_rc proved = rc == SL_OK ? object_prove(k, &o, 0, &proof, NULL) : rc;
    CHECK(hit || rc == SL_OK);
    sl_keeper_free(k);
    k = NULL;
    sl_keepd_free(p.daemon);
    CHECK_EQ(sl_keepd_start(sl_os_real(), p.folder, "127.0.0.1:0", 0, &p.daemon, NULL), SL_OK);
    sl_keepd_get_status(p.daemon, &p.state);
    place_url(&p, 0);
    CHECK_EQ(reach(&p, words, false, &k, NULL), SL_OK);
    sl_rc got = object_get(k, &o, 0);
    CHECK(got == SL_OK || (got == SL_E_MISSING && rc != SL_OK && proved != SL_OK));
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK); /* nothing in the way of another try */
    CHECK_EQ(object_get(k, &o, 0), SL_OK);
    sl_keeper_free(k);
    place_end(&p);
    return hit;
}

static void put__is_never_held_where_the_disk_failed(void)
{
    static const int why[] = { ENOSPC, EIO };
    static const enum fault_how how[] = { FAULT_ERRNO, FAULT_EVER };

    for (size_t i = 0; i < 4; i++) {
        uint64_t at = 1;
        while (at < 100 && put_on_a_bad_disk(how[i / 2], at, why[i % 2]))
            at++;
        CHECK(at > 4 && at < 100); /* a write, its sync, its name, the folder's sync */
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(keeper__on_this_machine_is_not_far_by_another_name),
        CASE(pin__another_certificate_is_refused),
        CASE(open__finds_a_folder_and_makes_it_only_when_told),
        CASE(powers__are_those_of_the_token),
        CASE(put__says_when_it_is_full_and_proves_what_it_holds),
        CASE(entry_right__stores_what_is_said_and_nothing_else),
        CASE(proof__of_what_is_old_is_asked_for_by_sending_it_again),
        CASE(away__is_said_to_be_so),
        CASE(url__is_written_in_one_way),
        CASE(put__is_never_held_where_the_disk_failed),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
