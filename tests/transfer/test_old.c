/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A home of release 0.1: what it noted of keepers in small files becomes rows of the ledger, also
 * when that is killed at any call, and says the same.
 */
#include <fcntl.h>
#include <sys/stat.h>

#include "home/fixture.h"
#include "transfer/ledger_verified.h"
#include "transfer/spool.h"

static const uint8_t roll[SL_SHA256_BYTES] = { 1, 2, 3 }, other[SL_SHA256_BYTES] = { 4, 5 };
static uint8_t slip[SL_STORED_ENTRY_BYTES];
static struct sl_object sent, took, kept;
static struct sl_id group, unproved;

static const char *inside(const char *name)
{
    static char path[FOLDER_TEXT * 4];

    (void)snprintf(path, sizeof path, "%s/productions/film/%s", dir, name);
    return path;
}

static void put(const char *name, const void *bytes, size_t count)
{
    char path[FOLDER_TEXT * 4];

    (void)snprintf(path, sizeof path, "%s", inside(name));
    for (char *at = path + strlen(dir) + 1; (at = strchr(at, '/')) != NULL; at++) {
        *at = '\0';
        (void)mkdir(path, 0700);
        *at = '/';
    }
    CHECK_EQ(folder_write(path, bytes, count), 0);
}

static const char *hex(const struct sl_id *id)
{
    static char ring[4][SL_ID_TEXT];
    static unsigned next;
    char *text = ring[next++ % 4];

    sl_id_text(id, text);
    return text;
}

static void put_receipt(const char word[17], const struct sl_object *name)
{
    uint8_t info[17 + SL_ID_BYTES + SL_NAME_BYTES];
    char file[64];
    struct sl_id tag;

    memcpy(info, word, 17);
    memcpy(info + 17, vault->keepers[0].id.bytes, SL_ID_BYTES);
    memcpy(info + 17 + SL_ID_BYTES, name->name, SL_NAME_BYTES);
    sl_hkdf_sha256(sl_secret_expose(vault->state_key.bytes), (struct sl_view){ 0 },
                   (struct sl_view){ info, sizeof info }, tag.bytes, sizeof tag.bytes);
    (void)snprintf(file, sizeof file, "sent/%s", hex(&tag));
    put(file, "", 0);
}

/* Keeper 0 has proved `roll`, 1 lacks something of it, 2 lay on the card; the note on `other` is
 * damaged. */
static void put_seen(void)
{
    uint8_t words[3 * (1 + SL_ID_BYTES)];
    char file[64];
    const uint8_t when[8] = { 0, 0x10, 0x5e, 0x5f };

    for (unsigned i = 0; i < 3; i++) {
        words[i * 17] = (uint8_t)(i == 2 ? 4 : i + 1);
        memcpy(words + i * 17 + 1, vault->keepers[i].id.bytes, SL_ID_BYTES);
    }
    (void)snprintf(file, sizeof file, "seen/roll-%s", hex((const struct sl_id *)roll));
    put(file, words, sizeof words);
    (void)snprintf(file, sizeof file, "seen/roll-%s", hex((const struct sl_id *)other));
    put(file, words, sizeof words - 1);
    (void)snprintf(file, sizeof file, "seen/proved-%s", hex(&vault->keepers[0].id));
    put(file, when, sizeof when);
    (void)snprintf(file, sizeof file, "seen/doubt-%s", hex(&vault->keepers[1].id));
    put(file, "", 0);
}

static void make_old_home(void)
{
    struct sl_view piece = { slip, sizeof slip };
    char file[128], note[200];
    struct sl_spool *s = NULL;

    (void)folder_remove(inside("ledger"));
    (void)folder_remove(inside("spool"));
    CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK);
    CHECK_EQ(sl_spool_put_unverified(s, &group, &vault->keepers[0].id, &kept, &piece, 1, NULL),
             SL_OK);
    sl_spool_free(s);
    (void)folder_remove(inside("ledger"));
    put_receipt("safelight/1 sent", &sent);
    put_receipt("safelight/1 took", &took);
    int len = snprintf(note, sizeof note, "p %s\np %s\np %s\n", hex(&vault->keepers[0].id),
                       hex(&vault->keepers[1].id), hex(&vault->keepers[2].id));
    (void)snprintf(file, sizeof file, "spool/tally/%.2s/%s-%s", hex(&group), hex(&group),
                   hex(&vault->keepers[0].id));
    put(file, note, (size_t)len);
    (void)snprintf(file, sizeof file, "spool/tally/%.2s/%s-%s", hex(&unproved), hex(&unproved),
                   hex(&vault->keepers[0].id));
    put(file, "", 0); /* proved by nobody */
    put_seen();
    put("state/0123456789abcdef-0123456789abcdef0123456789abcdef.state", "", 0);
}

static bool is_there(const char *name)
{
    struct stat st;

    return lstat(inside(name), &st) == 0;
}

static void knows_all_that_it_knew(unsigned still_kept)
{
    const struct sl_id *keepers[] = { &vault->keepers[0].id, &vault->keepers[1].id };
    struct sl_ledger_roll_record r = sl_ledger_get_roll_keeper_states(home, vault, roll);
    struct sl_spool *s = NULL;
    uint64_t count = 7;

    CHECK(r.verified == 1 && r.failed == 2 && r.pending == 0 && r.on_card == 4);
    r = sl_ledger_get_roll_keeper_states(home, vault, other);
    CHECK(r.verified == 0 && r.failed == 7);
    CHECK_EQ(sl_ledger_keeper_verified_time(home, vault, keepers[0]), 0x5f5e1000);
    CHECK(!sl_ledger_has_unverified_send(home, vault, keepers[0]) &&
          sl_ledger_has_unverified_send(home, vault, keepers[1]));
    CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK);
    CHECK_EQ(sl_spool_object_state(s, keepers[0], &sent), SL_COPY_VERIFIED);
    CHECK_EQ(sl_spool_object_state(s, keepers[0], &took), SL_COPY_ACCEPTED);
    CHECK_EQ(sl_spool_object_state(s, keepers[1], &sent), SL_COPY_MISSING);
    CHECK_EQ(sl_spool_count_unverified(s, keepers[0], &count, NULL), SL_OK);
    CHECK_EQ(count, still_kept);
    /* three have proved it, and two suffice */
    CHECK_EQ(sl_spool_tidy(s, NULL), SL_OK);
    CHECK_EQ(sl_spool_count_unverified(s, keepers[0], &count, NULL), SL_OK);
    CHECK_EQ(count, 0);
    sl_spool_free(s);
    CHECK(!is_there("sent") && !is_there("spool/tally"));
}

static void home__of_release_0_1_says_the_same(void)
{
    make_old_home();
    knows_all_that_it_knew(1);
    knows_all_that_it_knew(0); /* also once the old files are gone */
}

static void home__of_release_0_1_is_taken_over_whole_after_a_kill(void)
{
    bool came = true;

    for (uint64_t at = 1; came; at++) {
        static struct os_fault f;
        struct sl_home *own = NULL;
        struct sl_ledger *l = NULL;
        make_old_home();
        os_fault_start(&f, FAULT_WRITES, FAULT_KILL, 0, EIO);
        CHECK_EQ(sl_home_open(&f.os, dir, false, &own, NULL), SL_OK);
        f.at = f.calls + at;
        (void)sl_ledger_open(own, vault, &l, NULL);
        came = os_fault_hit(&f);
        sl_ledger_free(l);
        sl_home_free(own);
        knows_all_that_it_knew(1);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(home__of_release_0_1_says_the_same),
        CASE(home__of_release_0_1_is_taken_over_whole_after_a_kill),
    };
    const char *fast = folder_fast_parent();

    sent.kind = took.kind = kept.kind = SL_OBJECT_ENTRY;
    sent.name[0] = 1;
    took.name[0] = 2;
    kept.name[0] = 3;
    group.bytes[0] = 9;
    unproved.bytes[0] = 8;
    return home_run(fast, cases, sizeof cases / sizeof *cases);
}
