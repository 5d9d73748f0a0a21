/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A card that is offered again: what earlier rolls hold of it, byte for byte, is referred to and
 * not sent, and everything else is.
 */
#include "api/insider.h"
#include "api/reuse.h"
#include "reuse/reuse.h"

#define CLIPS (UINT64_C(13000001) + AGAIN_CLIP)

static void offload__sends_nothing_of_a_card_that_is_there(void)
{
    struct world w;
    struct sl_verdict first, second;
    struct sl_restored r;

    again_new(&w, 3, 2);
    again_offload(&w, "A001", &first);
    CHECK_EQ(first.referred_files, 0);
    CHECK(first.packs > 2);
    again_offload(&w, "A001", &second);
    CHECK_EQ(second.referred_files, 2);
    CHECK_EQ(second.referred_bytes, CLIPS);
    CHECK_EQ(second.packs, 1); /* the sidecar, the roll's list of hashes and its report */
    CHECK(second.files == first.files && second.bytes == first.bytes);
    CHECK_EQ(second.may_be_lost, 1);
    again_comes_back(&w, "camera/A001~2", "card");
    for (unsigned gone = 1; gone <= 3; gone++) { /* any n - k of them */
        world_hide(&w, gone, true);
        again_comes_back(&w, "camera/A001~2", "card");
        world_hide(&w, gone, false);
    }
    out_drop(&w, "back"); /* one file of it alone */
    CHECK_EQ(world_restore(&w, NULL, "camera/A001~2/CLIP/C0002.MXF", "back", &r), SL_OK);
    CHECK_EQ(r.files, 1);
    CHECK(world_same_bytes(world_path(&w, "card/CLIP/C0002.MXF"),
                           world_path(&w, "back/CLIP/C0002.MXF")));
    world_end(&w);
}

static void offload__sends_what_was_shot_since(void)
{
    struct world w;
    struct sl_verdict v;

    again_new(&w, 3, 2);
    w.threads = true;
    again_offload(&w, "A001", &v);
    world_file(&w, "card/CLIP/C0001b.MXF", 5, 4000000); /* between the others */
    world_file(&w, "card/CLIP/C0003.MXF", 6, 15000000);
    again_offload(&w, "A001", &v);
    CHECK_EQ(v.referred_files, 2);
    CHECK_EQ(v.referred_bytes, CLIPS);
    CHECK_EQ(v.packs, 3); /* 19 MB */
    again_comes_back(&w, "camera/A001~2", "card");
    again_offload(&w, "B001", &v); /* what the second has itself, and what it refers to */
    CHECK_EQ(v.referred_files, 4);
    CHECK_EQ(v.packs, 1);
    again_comes_back(&w, "camera/B001", "card");
    world_end(&w);
}

/* Only bytes count: not name, length and time. */
static void offload__believes_neither_name_nor_length_nor_time(void)
{
    struct world w;
    struct sl_verdict v;

    again_new(&w, 3, 2);
    out_touch(&w, "card/CLIP/C0001.MXF", 0644, 1700000000, 5);
    again_offload(&w, "A001", &v);
    world_file(&w, "card/CLIP/C0001.MXF", 99, AGAIN_CLIP); /* another take under this name */
    out_touch(&w, "card/CLIP/C0001.MXF", 0644, 1700000000, 5);
    world_must(rename(world_path(&w, "card/CLIP/C0002.MXF"), world_path(&w, "card/renamed")) == 0,
               "rename");
    world_file(&w, "card/first-take", 1, AGAIN_CLIP); /* as long as the other, and the old bytes */
    again_offload(&w, "A001", &v);
    CHECK_EQ(v.referred_files, 2);
    CHECK_EQ(v.referred_bytes, CLIPS);
    CHECK_EQ(v.packs, 2);
    again_comes_back(&w, "camera/A001~2", "card");
    world_end(&w);
}

static void offload__sends_all_where_it_may_only_write(void)
{
    struct world w;
    struct sl_verdict first, v;

    again_new(&w, 3, 2);
    again_offload(&w, "A001", &first);
    w.home = "on-set";
    again_offload(&w, "A001", &v);
    CHECK_EQ(v.referred_files + v.referred_bytes, 0);
    CHECK_EQ(v.packs, first.packs);
    w.home = "abroad";
    struct sl_offload job = world_offload_job(&w);
    job.send_all = true;
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &v), SL_OK);
    CHECK_EQ(v.referred_files, 0);
    CHECK_EQ(v.packs, first.packs);
    w.locker = "sound"; /* whoever reads that one need not be able to read the other */
    again_offload(&w, "A001", &v);
    CHECK_EQ(v.referred_files, 0);
    again_comes_back(&w, "sound/A001", "card");
    world_end(&w);
}

/* PART-15, MANIFEST-21: where bytes lie is named once and for all, never by way of another roll. */
static void offload__refers_to_the_part_that_has_the_pack(void)
{
    struct world w;
    struct insider in;
    struct sl_verdict v;

    again_new(&w, 3, 2);
    for (unsigned i = 0; i < 3; i++)
        again_offload(&w, "A001", &v);
    CHECK_EQ(v.referred_files, 2);
    insider_enter(&in, &w);
    insider_look(&in);
    CHECK_EQ(in.journal->roll_count, 3);
    const struct sl_roll first = sl_journal_roll_at(in.journal, 0);
    for (size_t i = 1; i < in.journal->roll_count; i++) {
        const struct sl_roll r = sl_journal_roll_at(in.journal, i);
        SL_AUTO_CLEAR(pack_runs) packs = { 0 };
        CHECK_EQ(sl_journal_list_roll_packs(in.journal, &r, &packs, NULL), SL_OK);
        CHECK_EQ(packs.lost, 0);
        CHECK_EQ(packs.packs, 1 + 3); /* its own, and those of the first roll with the clips */
        const struct sl_journal_entry e = sl_journal_roll_part(in.journal, &r, 0);
        struct sl_part_fields says = { 0 };
        CHECK_EQ(sl_journal_part_fields(in.journal, &e, &says, NULL), SL_OK);
        CHECK_EQ(says.earlier_count, 1);
        CHECK(memcmp(sl_journal_part_reference_at(in.journal, &says, 0).entry, first.last_part_hash,
                     SL_SHA256_BYTES) == 0);
    }
    insider_end(&in);
    world_end(&w);
}

/* PART-17: whoever counts the bits counts keepers. */
static void offload__speaks_of_no_seat_that_is_not_there(void)
{
    struct world w;
    struct insider in;
    struct sl_verdict v;
    unsigned parts = 0;

    again_new(&w, 3, 2);
    again_offload(&w, "A001", &v);
    again_offload(&w, "A001", &v); /* a part that refers to earlier ones, too */
    insider_enter(&in, &w);
    insider_look(&in);
    for (size_t i = 0; i < in.journal->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(in.journal, i);
        SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        struct sl_part_journal_body says = { 0 };
        if (e.kind != SL_ENTRY_PART)
            continue;
        parts++;
        CHECK_EQ(sl_journal_read_journal_body(in.journal, &e, &care, NULL), SL_OK);
        CHECK_EQ(sl_part_journal_body_read(sl_buf_view(&care), &says, NULL), SL_OK);
        CHECK_EQ(says.verified, 7);
    }
    CHECK_EQ(parts, 2);
    insider_end(&in);
    world_end(&w);
}

static void offload__refers_to_files_that_parts_have_cut(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    again_new(&w, 3, 2);
    const struct sl_os *with = world_os_start(&os);
    os.opening = again_short_parts;
    CHECK_EQ(world_offload(&w, with, "A001", &v), SL_OK);
    CHECK(v.parts > 2);
    again_offload(&w, "A001", &v); /* one part that refers to several */
    CHECK_EQ(v.parts, 1);
    CHECK_EQ(v.referred_bytes, CLIPS);
    again_comes_back(&w, "camera/A001~2", "card");
    with = world_os_start(&os);
    os.opening = again_short_parts;
    CHECK_EQ(world_offload(&w, with, "A001", &v), SL_OK); /* and several that refer */
    CHECK(v.parts > 2);
    CHECK_EQ(v.referred_bytes, CLIPS);
    again_comes_back(&w, "camera/A001~3", "card");
    w.threads = true;
    again_comes_back(&w, "camera/A001~3", "card");
    world_end(&w);
}

/* ---- limits ---- */

/* To read of earlier rolls takes a minute at every look at the clock: the card does not wait. */
static void offload__does_not_wait_for_what_takes_too_long(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    again_new(&w, 3, 2);
    again_offload(&w, "A001", &v);
    const struct sl_os *with = world_os_start(&os);
    os.jump_ns = UINT64_C(61000000000);
    CHECK_EQ(world_offload(&w, with, "A001", &v), SL_OK);
    CHECK_EQ(v.referred_files, 0);
    CHECK(
        world_said(&w, "the whole card will be sent: reading the earlier rolls could take longer"));
    world_end(&w);
}

static size_t found_within(struct insider *in, size_t extents, uint64_t *bytes)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(reuse) *e = NULL;
    static struct world_os os;
    struct sl_reporter voice = { .ctx = in->w, .report = world_report };
    struct sl_reuse_args job = { .os = world_os_start(&os),
                                 .reporter = &voice,
                                 .home = in->home,
                                 .vault = in->vault,
                                 .name = "A002",
                                 .extents_max = extents,
                                 .one_thread = true };

    insider_must(in, sl_card_open(job.os, world_path(in->w, "card"), &card, &in->err), "card");
    job.card = card;
    insider_must(in, sl_reuse_find_files(&job, &e, &in->err), "earlier");
    *bytes = e->bytes;
    return e->file_count;
}

/* The clips have two and three stretches. What does not fit is not known, and will be sent. */
static void earlier__remembers_no_more_than_its_limit(void)
{
    struct world w;
    struct insider in;
    struct sl_verdict v;
    uint64_t bytes = 0;

    again_new(&w, 3, 2);
    again_offload(&w, "A001", &v);
    insider_enter(&in, &w);
    CHECK_EQ(found_within(&in, 0, &bytes), 2);
    CHECK_EQ(bytes, CLIPS);
    CHECK_EQ(found_within(&in, 4, &bytes), 2);
    CHECK_EQ(found_within(&in, 3, &bytes), 1);
    CHECK_EQ(bytes, AGAIN_CLIP);
    CHECK_EQ(found_within(&in, 1, &bytes), 0);
    CHECK_EQ(bytes, 0);
    insider_end(&in);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__sends_nothing_of_a_card_that_is_there),
        CASE(offload__sends_what_was_shot_since),
        CASE(offload__believes_neither_name_nor_length_nor_time),
        CASE(offload__sends_all_where_it_may_only_write),
        CASE(offload__refers_to_the_part_that_has_the_pack),
        CASE(offload__speaks_of_no_seat_that_is_not_there),
        CASE(offload__refers_to_files_that_parts_have_cut),
        CASE(offload__does_not_wait_for_what_takes_too_long),
        CASE(earlier__remembers_no_more_than_its_limit),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
