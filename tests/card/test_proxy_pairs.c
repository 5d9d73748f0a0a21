/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which clips have a small copy, and what that is called: each maker's card by its own rules.
 */
#include "card/proxy_pairs.h"

#include "check.h"

struct told {
    const char *path, *copy, *as; /* copy NULL: the clip has none */
};

static struct sl_proxy_pairs look_at(const char *const *paths)
{
    SL_AUTO_FREE(proxy_scan) *seen = NULL;
    static struct sl_card_item item;
    struct sl_proxy_pairs ret = { 0 };

    CHECK_EQ(sl_proxy_scan_new(&seen, NULL), SL_OK);
    for (size_t i = 0; paths[i] != NULL; i++) {
        item = (struct sl_card_item){ .type = SL_CARD_FILE, .stamp.size = 100 + i };
        item.path_bytes = (size_t)snprintf(item.path, sizeof item.path, "%s", paths[i]);
        sl_proxy_scan_add_if_media(seen, &item);
    }
    CHECK_EQ(sl_proxy_pairs_find(seen, &ret, NULL), SL_OK);
    return ret;
}

static bool same(const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

static void check_card(const char *const *paths, const struct told *want, size_t count)
{
    struct sl_proxy_pairs c = look_at(paths);

    CHECK_EQ(c.count, count);
    for (size_t i = 0; i < c.count && i < count; i++) {
        if (!same(c.at[i].path, want[i].path) || !same(c.at[i].proxy, want[i].copy) ||
            !same(c.at[i].roll_path, want[i].as))
            printf("# %s has %s, called %s\n", c.at[i].path, c.at[i].proxy, c.at[i].roll_path);
        CHECK(same(c.at[i].path, want[i].path) && same(c.at[i].proxy, want[i].copy));
        CHECK(same(c.at[i].roll_path, want[i].as));
    }
    sl_proxy_pairs_clear(&c);
}

#define CARD(paths, ...)                                                                           \
    do {                                                                                           \
        static const struct told want[] = { __VA_ARGS__ };                                         \
        check_card(paths, want, sizeof want / sizeof *want);                                       \
    } while (0)
#define PATHS(...)                                                                                 \
    (const char *const[])                                                                          \
    {                                                                                              \
        __VA_ARGS__, NULL                                                                          \
    }

static void clips__of_sony_have_theirs_in_sub(void)
{
    CARD(PATHS("PRIVATE/M4ROOT/CLIP/C0001.MP4", "PRIVATE/M4ROOT/CLIP/C0001M01.XML",
               "PRIVATE/M4ROOT/CLIP/C0002.MP4", "PRIVATE/M4ROOT/SUB/C0001S03.MP4"),
         { "PRIVATE/M4ROOT/CLIP/C0001.MP4", "PRIVATE/M4ROOT/SUB/C0001S03.MP4",
           "PRIVATE/M4ROOT/CLIP/Proxy/C0001.MP4" },
         { "PRIVATE/M4ROOT/CLIP/C0002.MP4", NULL, "PRIVATE/M4ROOT/CLIP/Proxy/C0002.MP4" });
    CARD(PATHS("XDROOT/Clip/A001C001_2302029S.MXF", "XDROOT/Sub/A001C001_2302029SS03.MP4"),
         { "XDROOT/Clip/A001C001_2302029S.MXF", "XDROOT/Sub/A001C001_2302029SS03.MP4",
           "XDROOT/Clip/Proxy/A001C001_2302029S.MP4" });
    CARD(PATHS("Clip/C0001.MXF", "Sub/C0001S01.MXF"),
         { "Clip/C0001.MXF", "Sub/C0001S01.MXF", "Clip/Proxy/C0001.MXF" });
}

static void clips__of_other_makers_have_theirs_by_name_or_folder(void)
{
    CARD(PATHS("DCIM/100GOPRO/GL010001.LRV", "DCIM/100GOPRO/GOPR0002.LRV",
               "DCIM/100GOPRO/GOPR0002.MP4", "DCIM/100GOPRO/GX010001.MP4",
               "DCIM/100GOPRO/GX010001.THM", "DCIM/100GOPRO/GX020001.MP4"),
         { "DCIM/100GOPRO/GOPR0002.MP4", "DCIM/100GOPRO/GOPR0002.LRV",
           "DCIM/100GOPRO/Proxy/GOPR0002.MP4" },
         { "DCIM/100GOPRO/GX010001.MP4", "DCIM/100GOPRO/GL010001.LRV",
           "DCIM/100GOPRO/Proxy/GX010001.MP4" },
         { "DCIM/100GOPRO/GX020001.MP4", NULL, "DCIM/100GOPRO/Proxy/GX020001.MP4" });
    CARD(PATHS("A001_01011200_C001.braw", "Proxy/A001_01011200_C001.mp4"),
         { "A001_01011200_C001.braw", "Proxy/A001_01011200_C001.mp4",
           "Proxy/A001_01011200_C001.MP4" });
    CARD(PATHS("DCIM/DJI_001/DJI_0001.LRF", "DCIM/DJI_001/DJI_0001.MP4"),
         { "DCIM/DJI_001/DJI_0001.MP4", "DCIM/DJI_001/DJI_0001.LRF",
           "DCIM/DJI_001/Proxy/DJI_0001.MP4" });
    CARD(PATHS("CONTENTS/PROXY/0001AB.MOV", "CONTENTS/VIDEO/0001AB.MXF"),
         { "CONTENTS/VIDEO/0001AB.MXF", "CONTENTS/PROXY/0001AB.MOV",
           "CONTENTS/VIDEO/Proxy/0001AB.MOV" });
    CARD(PATHS("X/A_0001C001X240512_101112AB_CANON_001.MXF",
               "X/A_0001C001X240512_101112AB_CANON_001_Proxy.MP4"),
         { "X/A_0001C001X240512_101112AB_CANON_001.MXF",
           "X/A_0001C001X240512_101112AB_CANON_001_Proxy.MP4",
           "X/Proxy/A_0001C001X240512_101112AB_CANON_001.MP4" });
    CARD(PATHS("DCIM/100NIKON/DSC_0001.MP4", "DCIM/100NIKON/DSC_0001.NEV",
               "DCIM/100NIKON/DSC_0002.MP4"),
         { "DCIM/100NIKON/DSC_0001.NEV", "DCIM/100NIKON/DSC_0001.MP4",
           "DCIM/100NIKON/Proxy/DSC_0001.MP4" },
         { "DCIM/100NIKON/DSC_0002.MP4", NULL, "DCIM/100NIKON/Proxy/DSC_0002.MP4" });
}

static void clips__of_two_lenses_have_one_each(void)
{
    CARD(PATHS("C/LRV_20220101_094420_01_013.mp4", "C/LRV_20220101_094420_11_013.mp4",
               "C/VID_20220101_094420_00_013.mp4", "C/VID_20220101_094420_10_013.mp4"),
         { "C/VID_20220101_094420_00_013.mp4", "C/LRV_20220101_094420_01_013.mp4",
           "C/Proxy/VID_20220101_094420_00_013.mp4" },
         { "C/VID_20220101_094420_10_013.mp4", "C/LRV_20220101_094420_11_013.mp4",
           "C/Proxy/VID_20220101_094420_10_013.mp4" });
    CARD(PATHS("C/LRV_20220110_121609_11_657.insv", "C/VID_20220110_121609_00_657.insv"),
         { "C/VID_20220110_121609_00_657.insv", "C/LRV_20220110_121609_11_657.insv",
           "C/Proxy/VID_20220110_121609_00_657.MP4" });
}

/* "Proxy/A.MP4" can be the small copy of one of them only. */
static void clips__called_alike_share_no_name(void)
{
    CARD(PATHS("A.MP4", "A.MXF", "B.MOV", "B.MP4"), { "A.MP4", NULL, "Proxy/A.MP4" },
         { "A.MXF", NULL, NULL }, { "B.MOV", NULL, "Proxy/B.MOV" },
         { "B.MP4", NULL, "Proxy/B.MP4" });
}

static void clips__are_no_other_files(void)
{
    CARD(PATHS("A.JPG", "A.WAV", "MP4", ".MP4", "notes.txt", "x/A.MTS"),
         { "x/A.MTS", NULL, "x/Proxy/A.MP4" });
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(clips__of_sony_have_theirs_in_sub),
        CASE(clips__of_other_makers_have_theirs_by_name_or_folder),
        CASE(clips__of_two_lenses_have_one_each),
        CASE(clips__called_alike_share_no_name),
        CASE(clips__are_no_other_files),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
