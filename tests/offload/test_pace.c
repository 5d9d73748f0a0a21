/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which devices an offload calls slow, with a simulated clock and without any I/O.
 */
#include "offload/pace.h"

#include "check.h"
#include "offload/internal.h"
#include "transfer/upload_queue.h"

#define SECOND UINT64_C(1000000000)
#define MB     UINT64_C(1000000)
#define PIECE  (4u << 20)

static struct desk {
    struct sl_os os;
    struct sl_reporter reporter;
    struct sl_vault vault;
    struct sl_offload_args args;
    struct sl_uploader uploader;
    struct offload o;
    bool in_browser, slow_closes;
    uint64_t now_ns, warned_ns;
    unsigned warnings;
    char warning[800];
} desk;

static uint64_t read_clock(void *)
{
    return desk.now_ns;
}

static int describe_space(void *, int, struct sl_os_space *ret)
{
    *ret = (struct sl_os_space){ .in_browser = desk.in_browser, .slow_closes = desk.slow_closes };
    return 0;
}

static void hear(void *, enum sl_level, const char *text, const struct sl_meaning *)
{
    desk.warnings++;
    desk.warned_ns = desk.now_ns;
    (void)snprintf(desk.warning, sizeof desk.warning, "%s", text);
}

static void end(void)
{
    sl_pace_free(desk.o.pace);
    sl_mutex_free(desk.o.mutex);
    sl_card_free(desk.o.card);
}

/* A card of 64 GB, and any 2 of the keepers 'a', 'b' and 'c'. */
static void begin(bool in_browser)
{
    struct offload *o = &desk.o;

    end();
    memset(&desk, 0, sizeof desk);
    desk.in_browser = in_browser;
    desk.now_ns = SECOND;
    desk.os = (struct sl_os){ .monotonic_ns = read_clock, .space = describe_space };
    desk.reporter.report = hear;
    desk.vault.need = 2;
    desk.args = (struct sl_offload_args){ .reporter = &desk.reporter, .vault = &desk.vault };
    o->args = &desk.args;
    o->os = &desk.os;
    o->uploader = &desk.uploader;
    o->identity.totals.bytes = 64000 * MB;
    o->slot_count = desk.uploader.args.queue_count = 3;
    for (unsigned i = 0; i < 3; i++) {
        desk.vault.keepers[i].alias[0] = (char)('a' + i);
        o->slots[i].info = &desk.vault.keepers[i];
        o->slots[i].queue.keeper_index = i;
    }
    CHECK_EQ(sl_card_open(sl_os_real(), ".", &o->card, NULL), SL_OK);
    CHECK_EQ(sl_mutex_new(&o->mutex, NULL), SL_OK);
    CHECK_EQ(sl_pace_new(o, NULL), SL_OK);
}

static uint64_t ns_for(uint64_t bytes, unsigned mb_s)
{
    return bytes * SECOND / (mb_s * MB);
}

static void read_alone(enum sl_pace_pass pass, size_t bytes, uint64_t ns)
{
    const struct sl_pace_read timer = sl_pace_begin_card_read(&desk.o, bytes);

    desk.now_ns += ns;
    sl_pace_end_card_read(&desk.o, timer, pass, bytes);
    sl_pace_warn_of_slow_devices(&desk.o);
}

/* The first read and two workers of the second queue at one reader, for `seconds`. */
static void read_side_by_side(unsigned mb_s, unsigned seconds)
{
    struct sl_pace_read timers[3];

    for (unsigned i = 0; i < 3; i++)
        timers[i] = sl_pace_begin_card_read(&desk.o, PIECE);
    for (const uint64_t until = desk.now_ns + seconds * SECOND; desk.now_ns < until;)
        for (unsigned i = 0; i < 3; i++) {
            desk.now_ns += ns_for(PIECE, mb_s);
            sl_pace_end_card_read(&desk.o, timers[i],
                                  i == 0 ? SL_PACE_FIRST_READ : SL_PACE_SECOND_READ, PIECE);
            timers[i] = sl_pace_begin_card_read(&desk.o, PIECE);
            sl_pace_warn_of_slow_devices(&desk.o);
        }
}

static void write_shards(const unsigned mb_s[3])
{
    for (unsigned shard = 0; shard < 600; shard++) {
        for (unsigned i = 0; i < 3; i++)
            sl_meter_add(&sl_pace_keeper_meters(&desk.o)[i], PIECE, ns_for(PIECE, mb_s[i]));
        sl_pace_warn_of_slow_devices(&desk.o);
    }
}

static void set_disk(unsigned slot, const char *disk)
{
    (void)snprintf(desk.uploader.queues[slot].status.location.disk, SL_OS_DISK_TEXT, "%s", disk);
}

static void card__behind_usb_2_is_named_once_within_a_minute(void)
{
    begin(false);
    read_side_by_side(35, 300);
    CHECK_EQ(desk.warnings, 1);
    CHECK(desk.warned_ns < 60 * SECOND);
    CHECK(strstr(desk.warning, "reader is slow: it reads 35 MB/s") != NULL);
}

static void card__is_judged_by_both_reads_together(void)
{
    begin(false);
    read_side_by_side(46, 300);
    CHECK_EQ(desk.warnings, 0);
    begin(false);
    read_side_by_side(44, 300);
    CHECK_EQ(desk.warnings, 1);
}

static void card__is_not_flattered_by_a_cached_second_read(void)
{
    begin(false);
    for (unsigned i = 0; i < 200; i++) {
        read_alone(SL_PACE_FIRST_READ, PIECE, ns_for(PIECE, 35));
        read_alone(SL_PACE_SECOND_READ, PIECE, ns_for(PIECE, 2000));
    }
    CHECK_EQ(desk.warnings, 1);
    CHECK(strstr(desk.warning, " 35 MB/s") != NULL);
}

static void card__is_not_blamed_for_waits_sleeps_or_tiny_files(void)
{
    begin(false);
    for (unsigned i = 0; i < 2000; i++) {
        read_alone(SL_PACE_FIRST_READ, PIECE, i % 100 == 0 ? 30 * SECOND : ns_for(PIECE, 90));
        desk.now_ns += SECOND; /* The reader waits for a keeper. */
    }
    for (unsigned i = 0; i < 20000; i++)
        read_alone(SL_PACE_FIRST_READ, 20000, SECOND / 100);
    CHECK_EQ(desk.warnings, 0);
}

static void card__that_is_tiny_or_on_a_server_is_not_named(void)
{
    begin(false);
    desk.o.identity.totals.bytes = 200 * MB;
    read_side_by_side(35, 11);
    CHECK_EQ(desk.warnings, 0);
    begin(false);
    strcpy(desk.o.card_location.disk, "net:nas");
    read_side_by_side(35, 60);
    CHECK_EQ(desk.warnings, 0);
}

static void keeper__is_named_alone_and_not_again_for_the_next_card(void)
{
    struct sl_slow_devices slow;
    uint32_t named = 0;

    for (unsigned card = 0; card < 2; card++) {
        begin(false);
        desk.args.named_slow_keepers = &named;
        write_shards((const unsigned[]){ 110, 30, 46 });
        CHECK_EQ(desk.warnings, card == 0 ? 1 : 0);
        CHECK(card > 0 || strstr(desk.warning, "keeper 'b' is slow: its disk writes 30 ") != NULL);
        sl_pace_list_slow_devices(&desk.o, &slow);
        CHECK(slow.card_bytes_s == 0 && slow.keeper_count == 1);
        CHECK(strcmp(slow.keepers[0].name, "b") == 0 && slow.keepers[0].bytes_s / MB == 30);
    }
}

static void keeper__on_a_shared_disk_or_a_server_is_not_named(void)
{
    begin(false);
    set_disk(0, "sdb");
    set_disk(1, "sdb");
    set_disk(2, "net:nas");
    write_shards((const unsigned[]){ 40, 40, 10 });
    CHECK_EQ(desk.warnings, 0);
}

static void copy_in_browser(unsigned mb_s, unsigned seconds)
{
    for (unsigned s = 0; s < seconds; s++) {
        read_alone(SL_PACE_FIRST_READ, PIECE, SECOND);
        desk.o.done_bytes += mb_s * MB;
        desk.o.shown_ns = desk.now_ns;
        sl_pace_warn_of_slow_devices(&desk.o);
    }
}

static void browser__gives_only_general_advice(void)
{
    begin(true);
    copy_in_browser(20, 100);
    copy_in_browser(0, 100); /* Writing pauses while the computer is online. */
    copy_in_browser(20, 100);
    CHECK_EQ(desk.warnings, 0);
    begin(true);
    desk.o.done_bytes = 30000 * MB; /* These are from an earlier run. */
    copy_in_browser(9, 300);
    CHECK_EQ(desk.warnings, 1);
    CHECK(desk.warned_ns < 60 * SECOND);
    CHECK(strstr(desk.warning, "copying is slow: 9 MB/s") != NULL);
}

static void browser__does_not_blame_the_reader_for_small_files(void)
{
    begin(true);
    for (unsigned s = 0; s < 300; s++) {
        desk.o.done_files += 150;
        copy_in_browser(1, 1);
    }
    CHECK_EQ(desk.warnings, 0);
    for (unsigned s = 0; s < 60; s++) {
        desk.o.done_files++;
        copy_in_browser(9, 1);
    }
    CHECK_EQ(desk.warnings, 1);
}

static void browser__does_not_blame_the_reader_for_slow_closes(void)
{
    for (int slow_closes = 0; slow_closes <= 1; slow_closes++) {
        begin(true);
        desk.slow_closes = slow_closes;
        copy_in_browser(20, 100);
        copy_in_browser(9, 60);
        CHECK_EQ(desk.warnings, 1);
        CHECK((strstr(desk.warning, "USB 2") != NULL) == !slow_closes);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(card__behind_usb_2_is_named_once_within_a_minute),
        CASE(card__is_judged_by_both_reads_together),
        CASE(card__is_not_flattered_by_a_cached_second_read),
        CASE(card__is_not_blamed_for_waits_sleeps_or_tiny_files),
        CASE(card__that_is_tiny_or_on_a_server_is_not_named),
        CASE(keeper__is_named_alone_and_not_again_for_the_next_card),
        CASE(keeper__on_a_shared_disk_or_a_server_is_not_named),
        CASE(browser__gives_only_general_advice),
        CASE(browser__does_not_blame_the_reader_for_small_files),
        CASE(browser__does_not_blame_the_reader_for_slow_closes),
    };
    const int rc = check_run(cases, sizeof cases / sizeof *cases);

    end();
    return rc;
}
