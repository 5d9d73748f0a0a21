/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The spool: what is put waits, for its keeper only, until it was proved there.
 */
#include "transfer/spool.h"

#include <fcntl.h>

#include "home/fixture.h"

static uint8_t bytes[SL_SHARD_BYTES]; /* of the object put last */
static bool equal;                    /* what was taken last has them */

static struct sl_object put(struct sl_spool *s, unsigned keeper, enum sl_object_kind kind)
{
    struct sl_object name = { .kind = kind };
    struct sl_view piece = { bytes, sl_object_bytes(kind) };

    sl_random_bytes(name.name, SL_NAME_BYTES);
    sl_random_bytes(bytes, sizeof bytes);
    CHECK_EQ(sl_spool_put(s, &vault->keepers[keeper].id, &name, &piece, 1, NULL), SL_OK);
    return name;
}

static uint64_t waiting(struct sl_spool *s, unsigned keeper)
{
    uint64_t count = 99;

    CHECK_EQ(sl_spool_count_waiting(s, &vault->keepers[keeper].id, &count, NULL), SL_OK);
    return count;
}

/* All that waits for a keeper, a few names at a time; each good one is taken away as if proved.
 * Returns how many were good; *bad counts the others, *last is the last good one's name. */
static unsigned take_all(struct sl_spool *s, unsigned keeper, unsigned *bad, struct sl_object *last)
{
    static uint8_t room[SL_SPOOL_BUFFER_BYTES];
    const struct sl_id *id = &vault->keepers[keeper].id;
    struct sl_object names[3], after;
    struct sl_view got;
    struct sl_id group;
    unsigned good = 0;

    *bad = 0;
    for (size_t count = 3, first = 1; count == 3; first = 0) {
        CHECK_EQ(sl_spool_list_names(s, id, false, first ? NULL : &after, names, 3, &count, NULL),
                 SL_OK);
        for (size_t i = 0; i < count; i++) {
            after = names[i];
            if (sl_spool_read_and_verify(s, id, false, &names[i], room, &got, &group, NULL) !=
                SL_OK) {
                (*bad)++;
                continue;
            }
            CHECK_EQ(got.len, sl_object_bytes(names[i].kind));
            equal = memcmp(got.at, bytes, got.len) == 0;
            CHECK_EQ(sl_spool_dequeue(s, SL_COPY_VERIFIED, &group, id, &names[i], NULL), SL_OK);
            *last = names[i];
            good++;
        }
    }
    return good;
}

static void spool__gives_back_what_was_put(void)
{
    SL_AUTO_FREE(spool) *s = NULL;
    struct sl_object got = { 0 };
    unsigned bad;

    CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK);
    CHECK_EQ(waiting(s, 0), 0);
    struct sl_object full = put(s, 0, SL_OBJECT_SHARD);
    CHECK_EQ(waiting(s, 0), 1);
    CHECK_EQ(waiting(s, 1), 0); /* another keeper's */
    CHECK_EQ(take_all(s, 0, &bad, &got), 1);
    CHECK(bad == 0 && equal && memcmp(&got, &full, sizeof full) == 0);
    CHECK_EQ(waiting(s, 0), 0);
    CHECK_EQ(take_all(s, 0, &bad, &got), 0);
}

static void spool__put_twice_waits_once(void)
{
    SL_AUTO_FREE(spool) *s = NULL;
    struct sl_object got;
    unsigned bad;

    CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK);
    struct sl_object name = put(s, 0, SL_OBJECT_ENTRY);
    struct sl_view piece = { bytes, SL_STORED_ENTRY_BYTES };
    CHECK_EQ(sl_spool_put(s, &vault->keepers[0].id, &name, &piece, 1, NULL), SL_OK);
    bytes[5] ^= 1;
    CHECK_EQ(sl_spool_put(s, &vault->keepers[0].id, &name, &piece, 1, NULL), SL_E_REFUSED);
    bytes[5] ^= 1;
    CHECK_EQ(waiting(s, 0), 1);
    CHECK_EQ(take_all(s, 0, &bad, &got), 1);
    CHECK(equal);
}

static void spool__names_each_once_however_many(void)
{
    SL_AUTO_FREE(spool) *s = NULL;
    struct sl_object got;
    unsigned bad;

    CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK);
    for (unsigned i = 0; i < 10; i++)
        (void)put(s, 0, SL_OBJECT_ENTRY);
    CHECK_EQ(waiting(s, 0), 10);
    CHECK_EQ(take_all(s, 0, &bad, &got), 10);
    CHECK_EQ(waiting(s, 0), 0);
}

/* What is said of one that cannot be given back. */
static const char *why(struct sl_spool *s, unsigned keeper, const struct sl_object *name)
{
    static uint8_t room[SL_SPOOL_BUFFER_BYTES];
    static struct sl_err err;
    struct sl_view got;
    struct sl_id group;

    CHECK_EQ(sl_spool_read_and_verify(s, &vault->keepers[keeper].id, false, name, room, &got,
                                      &group, &err),
             SL_E_BROKEN);
    return err.text;
}

/* A file of the wrong size, or a stranger's name, in the spool. */
static void spool__refuses_what_has_another_size_and_passes_strangers_by(void)
{
    SL_AUTO_FREE(spool) *s = NULL;
    char id[SL_ID_TEXT], text[SL_OBJECT_TEXT], path[FOLDER_TEXT * 2];
    struct sl_object got;
    unsigned bad;

    CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK);
    struct sl_object name = put(s, 1, SL_OBJECT_ENTRY);
    sl_id_text(&vault->keepers[1].id, id);
    sl_object_name_text(&name, text);
    (void)snprintf(path, sizeof path, "%s/productions/film/spool/%s/s/notes", dir, id);
    CHECK_EQ(folder_write(path, "x", 1), 0);
    (void)snprintf(path, sizeof path, "%s/productions/film/spool/%s/%.4s/notes", dir, id, text);
    CHECK_EQ(folder_write(path, "x", 1), 0);
    CHECK_EQ(waiting(s, 1), 1);
    (void)snprintf(path, sizeof path, "%s/productions/film/spool/%s/%s", dir, id, text);
    CHECK_EQ(truncate(path, SL_STORED_ENTRY_BYTES - 1), 0);
    CHECK_EQ(take_all(s, 1, &bad, &got), 0);
    CHECK_EQ(bad, 1);
    CHECK(strstr(why(s, 1, &name), "the wrong size") != NULL);
    CHECK_EQ(waiting(s, 1), 1); /* nothing is thrown away */
}

static void spool__gives_nothing_that_its_disk_altered(void)
{
    SL_AUTO_FREE(spool) *s = NULL;
    char id[SL_ID_TEXT], text[SL_OBJECT_TEXT], path[FOLDER_TEXT * 2];
    struct sl_object got;
    unsigned bad;

    CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK);
    for (unsigned i = 0; i < 3; i++)
        (void)put(s, 2, SL_OBJECT_ENTRY);
    struct sl_object name = put(s, 2, SL_OBJECT_SHARD);
    unsigned others = 3;
    sl_id_text(&vault->keepers[2].id, id);
    sl_object_name_text(&name, text);
    (void)snprintf(path, sizeof path, "%s/productions/film/spool/%s/%s", dir, id, text);
    int fd = open(path, O_RDWR | O_CLOEXEC);
    CHECK(fd >= 0);
    for (off_t at = 0; at < (off_t)SL_SHARD_BYTES + 32; at += 399499) {
        uint8_t byte = 0, other = 0;
        CHECK_EQ(pread(fd, &byte, 1, at), 1);
        other = byte ^ 16;
        CHECK_EQ(pwrite(fd, &other, 1, at), 1);
        CHECK_EQ(take_all(s, 2, &bad, &got), others); /* those are not held up by it */
        CHECK_EQ(bad, 1);
        CHECK(strstr(why(s, 2, &name), "disk is failing") != NULL);
        others = 0;
        CHECK_EQ(pwrite(fd, &byte, 1, at), 1);
    }
    (void)close(fd);
    CHECK_EQ(take_all(s, 2, &bad, &got), 1);
    CHECK(bad == 0 && equal);
}

/* What belongs under one name is whole, and wrong, under another. */
static void spool__gives_nothing_under_anothers_name(void)
{
    SL_AUTO_FREE(spool) *s = NULL;
    char id[SL_ID_TEXT], text[SL_OBJECT_TEXT], path[2][FOLDER_TEXT * 2];
    struct sl_object got;
    unsigned bad;

    CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK);
    sl_id_text(&vault->keepers[2].id, id);
    for (unsigned i = 0; i < 2; i++) {
        struct sl_object name = put(s, 2, SL_OBJECT_ENTRY);
        sl_object_name_text(&name, text);
        (void)snprintf(path[i], sizeof path[i], "%s/productions/film/spool/%s/%s", dir, id, text);
    }
    CHECK_EQ(rename(path[0], path[1]), 0);
    CHECK_EQ(take_all(s, 2, &bad, &got), 0);
    CHECK_EQ(bad, 1);
    CHECK_EQ(unlink(path[1]), 0);
}

static void spool__lets_one_go_and_leaves_the_others(void)
{
    static uint8_t slip[SL_STORED_ENTRY_BYTES], room[SL_SPOOL_BUFFER_BYTES];
    SL_AUTO_FREE(spool) *s = NULL;
    struct sl_view got;
    struct sl_id group;
    struct sl_object names[3];
    struct sl_view piece = { slip, sizeof slip };
    const struct sl_id *keeper = &vault->keepers[0].id;
    uint64_t waiting = 0;

    CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK);
    for (unsigned i = 0; i < 3; i++) {
        names[i] = (struct sl_object){ .kind = SL_OBJECT_ENTRY };
        sl_random_bytes(names[i].name, SL_NAME_BYTES);
        if (i < 2) /* the third was never put */
            CHECK_EQ(sl_spool_put(s, keeper, &names[i], &piece, 1, NULL), SL_OK);
    }
    CHECK_EQ(sl_spool_read_and_verify(s, keeper, false, &names[1], room, &got, &group, NULL),
             SL_OK);
    CHECK(got.len == sizeof slip && memcmp(got.at, slip, sizeof slip) == 0);
    CHECK(sl_spool_count_waiting(s, keeper, &waiting, NULL) == SL_OK && waiting == 2);
    CHECK_EQ(sl_spool_dequeue(s, SL_COPY_VERIFIED, &group, keeper, &names[1], NULL), SL_OK);
    CHECK(sl_spool_count_waiting(s, keeper, &waiting, NULL) == SL_OK && waiting == 1);
    CHECK_EQ(sl_spool_read_and_verify(s, keeper, false, &names[1], room, &got, &group, NULL),
             SL_E_MISSING);
    CHECK_EQ(sl_spool_read_and_verify(s, keeper, false, &names[2], room, &got, &group, NULL),
             SL_E_MISSING);
    CHECK_EQ(sl_spool_read_and_verify(s, &vault->keepers[1].id, false, &names[0], room, &got,
                                      &group, NULL),
             SL_E_MISSING);
    CHECK(sl_spool_count_waiting(s, keeper, &waiting, NULL) == SL_OK && waiting == 1);
}

static enum sl_copy_state fate(struct sl_spool *s, const struct sl_object *o)
{
    return sl_spool_object_state(s, &vault->keepers[0].id, o);
}

/* While a roll is unfinished: what its keeper took without proving it is not what it proved, also
 * when nothing of it is here any more. */
static void spool__knows_what_became_of_each(void)
{
    const struct sl_id *keeper = &vault->keepers[0].id, group = { { 0 } };
    struct sl_view piece = { bytes, SL_STORED_ENTRY_BYTES };
    SL_AUTO_FREE(spool) *s = NULL;
    SL_AUTO_FD states = { sl_os_real(), -1 };

    CHECK_EQ(sl_home_open_or_create_subfolder(home, vault, "state", &states.fd, NULL), SL_OK);
    int fd = openat(states.fd, "0123456789abcdef-0123456789abcdef0123456789abcdef.state",
                    O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    CHECK(fd >= 0 && close(fd) == 0);
    CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK);
    struct sl_object o = put(s, 0, SL_OBJECT_ENTRY);
    CHECK_EQ(fate(s, &o), SL_COPY_SPOOLED);
    CHECK_EQ(sl_spool_move_to_unverified(s, &group, keeper, &o, &piece, 1, NULL), SL_OK);
    CHECK_EQ(fate(s, &o), SL_COPY_ACCEPTED);
    /* A run that goes on sends the newest entry again, of which it knows no group. */
    const struct sl_id other = { { 7 } };
    CHECK_EQ(sl_spool_put(s, keeper, &o, &piece, 1, NULL), SL_OK);
    CHECK_EQ(sl_spool_move_to_unverified(s, &other, keeper, &o, &piece, 1, NULL), SL_OK);
    CHECK_EQ(waiting(s, 0), 0);
    CHECK_EQ(sl_spool_dequeue(s, SL_COPY_VERIFIED, &group, keeper, &o, NULL), SL_OK);
    CHECK_EQ(fate(s, &o), SL_COPY_VERIFIED);
    /* Sent again, and found to be spoilt: what was proved once counts no more. */
    CHECK_EQ(sl_spool_put(s, keeper, &o, &piece, 1, NULL), SL_OK);
    CHECK_EQ(sl_spool_dequeue(s, SL_COPY_MISSING, &group, keeper, &o, NULL), SL_OK);
    CHECK_EQ(fate(s, &o), SL_COPY_MISSING);
    o = put(s, 0, SL_OBJECT_ENTRY);
    CHECK_EQ(sl_spool_dequeue(s, SL_COPY_CACHED, &group, keeper, &o, NULL), SL_OK);
    CHECK_EQ(fate(s, &o), SL_COPY_CACHED);
    o = put(s, 0, SL_OBJECT_ENTRY);
    CHECK_EQ(sl_spool_dequeue(s, SL_COPY_MISSING, &group, keeper, &o, NULL), SL_OK);
    CHECK_EQ(fate(s, &o), SL_COPY_MISSING);
}

/* ---- entries ---- */

#define TOGETHER 3u /* entries of one command, each for keepers 0 and 1 */

static void draw_together(struct sl_spool_entry all[2 * TOGETHER])
{
    static uint8_t slips[2 * TOGETHER][SL_STORED_ENTRY_BYTES];

    sl_random_bytes(slips, sizeof slips);
    for (unsigned i = 0; i < 2 * TOGETHER; i++) {
        all[i] = (struct sl_spool_entry){ .keeper = vault->keepers[i % 2].id,
                                          .name = { .kind = SL_OBJECT_ENTRY },
                                          .bytes = slips[i] };
        sl_random_bytes(all[i].name.name, SL_NAME_BYTES);
    }
}

/* As a command does, on a disk that is full from the `at`-th call on. */
static sl_rc say_together(uint64_t at, bool *hit)
{
    struct sl_spool_entry all[2 * TOGETHER];
    static struct os_fault full;
    SL_AUTO_FREE(home) *there = NULL;
    SL_AUTO_FREE(spool) *s = NULL;

    draw_together(all);
    os_fault_start(&full, FAULT_WRITES & ~FAULT_BIT(CALL_OPEN), FAULT_EVER, at, ENOSPC);
    sl_rc rc = sl_home_open(&full.os, dir, false, &there, NULL);
    if (rc == SL_OK)
        rc = sl_spool_open(there, vault, &s, NULL);
    if (rc == SL_OK)
        rc = sl_spool_put_batch(s, all, 2 * TOGETHER, NULL);
    if (rc == SL_OK)
        (void)sl_spool_queue_leftover_batches(s, NULL);
    *hit = os_fault_hit(&full);
    return rc;
}

/* Else a keeper never hears of an entry that another holds, and is said to lack it. */
static void entries__wait_for_every_keeper_or_for_none(void)
{
    unsigned said = 0, unsaid = 0, bad;
    struct sl_object last;
    bool hit = true;

    for (uint64_t at = 1; hit && check_failures == 0; at++) {
        SL_AUTO_FREE(spool) *s = NULL;
        sl_rc rc = say_together(at, &hit);
        CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK); /* the next command's */
        uint64_t count = waiting(s, 0);
        CHECK(count == TOGETHER || (count == 0 && rc != SL_OK));
        CHECK_EQ(waiting(s, 1), count);
        CHECK(take_all(s, 0, &bad, &last) == count && bad == 0);
        CHECK(take_all(s, 1, &bad, &last) == count && bad == 0);
        said += count > 0 ? 1 : 0;
        unsaid += count == 0 ? 1 : 0;
    }
    CHECK(said > 10 && unsaid > 5);
}

/* Keeper 0 takes all but the last; keeper 1 is away. */
static void send_from_hand(struct sl_spool *s, const struct sl_spool_entry *all)
{
    static uint8_t room[SL_SPOOL_BUFFER_BYTES];
    SL_AUTO_FREE(spool) *hand = NULL, *other = NULL;
    struct sl_view got = { 0 };
    struct sl_id group;

    CHECK_EQ(sl_spool_put_batch(s, all, 2 * TOGETHER, NULL), SL_OK);
    CHECK_EQ(sl_spool_claim_batches(s, NULL), SL_OK);
    CHECK_EQ(sl_spool_clone_handle(s, &hand, NULL), SL_OK);
    for (unsigned i = 0; i < 2 * (TOGETHER - 1); i += 2) {
        const struct sl_id *id = &all[i].keeper;
        CHECK_EQ(sl_spool_read_and_verify(hand, id, false, &all[i].name, room, &got, &group, NULL),
                 SL_OK);
        CHECK(got.len == SL_STORED_ENTRY_BYTES && memcmp(got.at, all[i].bytes, got.len) == 0);
        CHECK_EQ(sl_spool_dequeue(hand, SL_COPY_VERIFIED, &group, id, &all[i].name, NULL), SL_OK);
        CHECK(!sl_spool_has(s, id, false, &all[i].name));
        CHECK(sl_spool_has(s, &all[i + 1].keeper, false, &all[i + 1].name));
    }
    CHECK_EQ(sl_spool_open(home, vault, &other, NULL), SL_OK); /* another command's */
    CHECK_EQ(waiting(other, 0) + waiting(other, 1), 0);
}

static void entries__in_hand_wait_only_for_who_did_not_take_them(void)
{
    struct sl_spool_entry all[2 * TOGETHER];
    SL_AUTO_FREE(spool) *s = NULL;
    struct sl_object last;
    unsigned bad;

    CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK);
    draw_together(all);
    send_from_hand(s, all);
    CHECK_EQ(sl_spool_queue_unsent_batch_rows(s, NULL), SL_OK);
    CHECK_EQ(waiting(s, 0), 1);
    CHECK_EQ(waiting(s, 1), TOGETHER);
    CHECK_EQ(sl_spool_object_state(s, &all[0].keeper, &all[0].name), SL_COPY_VERIFIED);
    CHECK(take_all(s, 0, &bad, &last) == 1 && take_all(s, 1, &bad, &last) == TOGETHER);
}

/* Nobody knows how far it had come. */
static void entries__in_hand_of_who_was_killed_are_all_sent_again(void)
{
    struct sl_spool_entry all[2 * TOGETHER];
    SL_AUTO_FREE(spool) *s = NULL, *next = NULL;
    struct sl_object last;
    unsigned bad;

    CHECK_EQ(sl_spool_open(home, vault, &s, NULL), SL_OK);
    draw_together(all);
    send_from_hand(s, all);
    sl_spool_free(SL_TAKE(s));
    CHECK_EQ(sl_spool_open(home, vault, &next, NULL), SL_OK);
    CHECK_EQ(waiting(next, 0), TOGETHER);
    CHECK_EQ(waiting(next, 1), TOGETHER);
    CHECK(take_all(next, 0, &bad, &last) == TOGETHER && take_all(next, 1, &bad, &last) == TOGETHER);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(entries__wait_for_every_keeper_or_for_none), /* first: others leave something */
        CASE(entries__in_hand_wait_only_for_who_did_not_take_them),
        CASE(entries__in_hand_of_who_was_killed_are_all_sent_again),
        CASE(spool__gives_back_what_was_put),
        CASE(spool__put_twice_waits_once),
        CASE(spool__gives_nothing_under_anothers_name),
        CASE(spool__names_each_once_however_many),
        CASE(spool__refuses_what_has_another_size_and_passes_strangers_by),
        CASE(spool__gives_nothing_that_its_disk_altered),
        CASE(spool__knows_what_became_of_each),
        CASE(spool__lets_one_go_and_leaves_the_others),
    };

    return home_run(NULL, cases, sizeof cases / sizeof *cases);
}
