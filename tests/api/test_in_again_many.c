/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A card whose clips lie in more earlier parts than one part can refer to: it becomes several, and
 * all of it comes back.
 */
#include "format/part.h"
#include "sample.h"

/* Each earlier part costs a whole pack, so the short form lowers the limit. */
enum { TRUE_EARLIER_MAX = SL_PART_EARLIER_MAX };
#undef SL_PART_EARLIER_MAX
#define SL_PART_EARLIER_MAX sample_size(TRUE_EARLIER_MAX, 8)
#include "format/part.c" /* NOLINT(bugprone-suspicious-include) */

#include "api/reuse.h"

#define CLIPS      sample_size(200, 11)
#define CLIP_BYTES 1050000u

/* PART-14, MANIFEST-23 in a whole journey. */
static void offload__ends_a_part_that_refers_to_too_much(void)
{
    static struct world_os os;
    static struct sl_checked c;
    struct sl_verdict v;
    struct world w;
    char name[32];

    world_new(&w, 2, 1);
    w.home = "abroad";
    for (unsigned i = 0; i < CLIPS; i++) {
        (void)snprintf(name, sizeof name, "card/C%04u.MXF", i);
        world_file(&w, name, i, CLIP_BYTES);
    }
    const struct sl_os *with = world_os_start(&os);
    os.opening = again_short_parts; /* a part for each clip */
    CHECK_EQ(world_offload(&w, with, "A001", &v), SL_OK);
    CHECK(v.parts >= CLIPS);
    w.threads = true;
    again_offload(&w, "A001", &v);
    CHECK_EQ(v.referred_files, CLIPS);
    CHECK_EQ(v.parts, sample_size(3, 2));
    CHECK_EQ(again_check(&w, "A001~2", false, &c), SL_OK);
    CHECK_EQ(c.packs, CLIPS + v.packs);
    again_comes_back(&w, "camera/A001~2", "card");
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__ends_a_part_that_refers_to_too_much),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
