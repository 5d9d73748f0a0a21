/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests of whose card it is: each maker's structure made up, whole and with faults, and names of
 * every kind. No file is made: the observer is fed items.
 */
#include "card/camera.h"

#include "card/camera_internal.h"
#include "check.h"

static void see_size(struct sl_camera_scan *m, enum sl_card_type type, const char *path,
                     uint64_t size)
{
    static struct sl_card_item item;

    item.type = type;
    item.stamp.size = size;
    item.path_bytes = strlen(path);
    memcpy(item.path, path, item.path_bytes + 1);
    sl_camera_scan_add_item(m, &item);
}

/* A path that ends in '/' is a folder, one that ends in "=0" an empty file. */
static void see(struct sl_camera_scan *m, const char *path)
{
    char text[SL_PATH_MAX + 1];
    size_t len = strlen(path);

    (void)snprintf(text, sizeof text, "%s", path);
    if (text[len - 1] == '/') {
        text[len - 1] = '\0';
        see_size(m, SL_CARD_FOLDER, text, 0);
    } else if (len > 2 && strcmp(text + len - 2, "=0") == 0) {
        text[len - 2] = '\0';
        see_size(m, SL_CARD_FILE, text, 0);
    } else {
        see_size(m, SL_CARD_FILE, text, 1000);
    }
}

static struct sl_camera_scan *fresh(void)
{
    struct sl_camera_scan *m = NULL;

    if (sl_camera_scan_new(&m, NULL) != SL_OK) {
        printf("Bail out! no memory\n");
        exit(EXIT_FAILURE);
    }
    return m;
}

static bool remarks(const struct sl_camera_report *r, const char *part)
{
    for (unsigned i = 0; i < r->remark_count; i++)
        if (strstr(r->remarks[i], part) != NULL)
            return true;
    return false;
}

struct card {
    const char *id;
    uint64_t clips;
    const char *paths[10];
    unsigned remark_count;
    const char *says[3]; /* each stands in some remark */
};

static void look(const struct card *c)
{
    SL_AUTO_FREE(camera_scan) *m = fresh();
    struct sl_camera_report r;

    see(m, ".");
    for (size_t i = 0; i < 10 && c->paths[i] != NULL; i++)
        see(m, c->paths[i]);
    sl_camera_make_report(m, &r);
    if (strcmp(r.id, c->id) != 0 || r.clips != c->clips)
        printf("# %s is taken for %s\n", c->paths[0], r.display_name);
    CHECK(strcmp(r.id, c->id) == 0);
    CHECK_EQ(r.clips, c->clips);
    CHECK_EQ(r.remark_count, c->remark_count);
    for (unsigned i = 0; r.remark_count != c->remark_count && i < r.remark_count; i++)
        printf("# %s: %s\n", c->id, r.remarks[i]);
    for (size_t i = 0; i < 3 && c->says[i] != NULL; i++) {
        CHECK(remarks(&r, c->says[i]));
        if (!remarks(&r, c->says[i]))
            printf("# %s: nothing says '%s'; the first: %s\n", c->id, c->says[i], r.remarks[0]);
    }
}

static const struct card MAKERS[] = {
    { "arri",
      2,
      { "A004R1JL/A004C010_20100610_R1JL.mov", "A004R1JL/A004C011_20100610_R1JL.mov",
        "A004R1JL/A004R1JL.ale" },
      0,
      { NULL } },
    { "arri-raw",
      2,
      { "A001R1JL/A001C001_20120610_R1JL/A001C001_20120610_R1JL.0001000.ari",
        "A001R1JL/A001C001_20120610_R1JL/A001C001_20120610_R1JL.0001001.ari",
        "A001R1JL/A001C002_20120610_R1JL/A001C002_20120610_R1JL.0003001.ari" },
      0,
      { NULL } },
    { "arri-35",
      1,
      { "A_0001_12NR/A_0001C001_230202_052359_h12NR.mxf", "A_0001_12NR/A_0001_12NR_AVID.ale" },
      0,
      { NULL } },
    { "red",
      2,
      { "A001_1204XX.RDM/", "A001_1204XX.RDM/A001_C001_12046M.RDC/",
        "A001_1204XX.RDM/A001_C001_12046M.RDC/A001_C001_12046M_001.R3D",
        "A001_1204XX.RDM/A001_C001_12046M.RDC/A001_C001_12046M_002.R3D",
        "A001_1204XX.RDM/A001_C002_1204YZ.RDC/A001_C002_1204YZ_001.R3D" },
      0,
      { NULL } },
    { "sony-xavc",
      2,
      { "PRIVATE/AVCHD/BDMV/", "PRIVATE/M4ROOT/CLIP/C0001.MP4", "PRIVATE/M4ROOT/CLIP/C0001M01.XML",
        "PRIVATE/M4ROOT/CLIP/C0002.MP4", "PRIVATE/M4ROOT/CLIP/C0002M01.XML",
        "PRIVATE/M4ROOT/MEDIAPRO.XML" },
      0,
      { NULL } },
    { "sony-xdcam",
      2,
      { "XDROOT/Clip/C0001.MXF", "XDROOT/Clip/C0001M01.XML", "XDROOT/Clip/C0001M02.KLV",
        "XDROOT/Clip/A001C001_240101AB.MXF", "XDROOT/Clip/A001C001_240101ABM01.XML",
        "XDROOT/Sub/C0001S03.MXF" },
      0,
      { NULL } },
    { "sony-bpav",
      1,
      { "BPAV/CLPR/000_0001_01/000_0001_01.MP4", "BPAV/CLPR/000_0001_02/000_0001_02.MP4" },
      0,
      { NULL } },
    { "canon-xf",
      2,
      { "CONTENTS/CLIPS001/", "CONTENTS/CLIPS001/AA0001/AA000101.MXF",
        "CONTENTS/CLIPS001/AA0001/AA000102.MXF", "CONTENTS/CLIPS001/INDEX.MIF",
        "CONTENTS/CLIPS001/A_0001C001X240512_101112AB_CANON_001.MXF" },
      0,
      { NULL } },
    { "panasonic-p2",
      1,
      { "CONTENTS/VIDEO/0001AB.MXF", "CONTENTS/AUDIO/0001AB00.MXF", "CONTENTS/CLIP/0001AB.XML" },
      0,
      { NULL } },
    { "panasonic", 1, { "DCIM/001RAQAM/S1000001.MOV" }, 0, { NULL } },
    { "avchd",
      2,
      { "PRIVATE/AVCHD/BDMV/STREAM/00000.MTS", "PRIVATE/AVCHD/BDMV/STREAM/00001.MTS" },
      0,
      { NULL } },
    { "blackmagic",
      2,
      { "A001_01011200_C001.braw", "A001_01011210_C002.braw", "A001_01011210_C002.sidecar",
        "Proxy/A001_01011200_C001.mp4", "._A001_01011200_C001.braw" },
      0,
      { NULL } },
    { "gopro",
      2,
      { "DCIM/100GOPRO/GX010001.MP4", "DCIM/100GOPRO/GX010001.THM", "DCIM/100GOPRO/GX020001.MP4",
        "DCIM/100GOPRO/GOPR0002.JPG", "DCIM/100GOPRO/GX010003.MP4", "DCIM/100GOPRO/GL010003.LRV" },
      0,
      { NULL } },
    { "dji",
      2,
      { "DCIM/100MEDIA/DJI_0001.MP4", "DCIM/100MEDIA/DJI_0001.SRT", "DCIM/100MEDIA/DJI_0002.JPG",
        "DCIM/100MEDIA/DJI_0003.MP4" },
      0,
      { NULL } },
    { "apple",
      2,
      { "DCIM/100APPLE/IMG_0001.MOV", "DCIM/100APPLE/IMG_0001.HEIC", "DCIM/100APPLE/IMG_0044.MOV" },
      0,
      { NULL } },
    { "android",
      2,
      { "DCIM/Camera/VID_20240512_101112.mp4", "DCIM/Camera/PXL_2024.mp4" },
      0,
      { NULL } },
    { "sound-devices", 1, { "18Y12M31/A101_1.WAV" }, 0, { NULL } },
    { "zoom",
      2,
      { "ZOOM0001/ZOOM0001_Tr1.WAV", "ZOOM0001/ZOOM0001_Tr2.WAV", "Scene_1_2AG-T001.TAKE/",
        "Scene_1_2AG-T001.TAKE/Scene_1_2AG-T001_Tr1.WAV",
        "Scene_1_2AG-T001.TAKE/Scene_1_2AG-T001_Tr2.WAV" },
      0,
      { NULL } },
    { "mixed", 2, { "DCIM/100GOPRO/GX010001.MP4", "DCIM/100APPLE/IMG_0001.MOV" }, 0, { NULL } },
    { "sony-xavc", 0, { "PRIVATE/M4ROOT/CLIP/" }, 0, { NULL } },
};

/* What the same makers' other cameras and settings write; with it what is no clip. */
static const struct other {
    const char *id;
    uint64_t clips;
    const char *paths[10];
} OTHERS[] = {
    /* ARRI, RED */
    { "arri", 2, { "A001R1AB/A001C999_240512_R1AB.mxf", "A001R1AB/A001D001_240512_R1AB.mxf" } },
    { "arri-raw",
      1,
      { "A001C001_240512_R1AB/A001C001_240512_R1AB.0000001.arx",
        "A001C001_240512_R1AB/A001C001_240512_R1AB.0000002.arx" } },
    { "red",
      3,
      { "A001_0512AB.RDM/A001_A001_0512M1.RDC/A001_A001_0512M1_001.R3D",
        "A001_0512AB.RDM/A001_A001_0512M1.RDC/A001_A001_0512M1_002.R3D",
        "A001_0512AB.RDM/A001_A001_0512M1.RDC/A001_A001_0512M1_001.MOV",
        "A001_0512AB.RDM/A001_A001_0512M1.RDC/A001_A001_0512M1.RTN",
        "A001_0512AB.RDM/A001_A002_0512ZZ.RDC/A001_A002_0512ZZ_001.MOV",
        "A001_0512AB.RDM/A001_B001_0512Q7.RDC/A001_B001_0512Q7_001.R3D",
        "A001_0512AB.RDM/digital_magazine.bin" } },
    /* Sony */
    { "sony-xavc",
      2,
      { "PRIVATE/M4ROOT/CLIP/A082C001_260120DB.MP4", "PRIVATE/M4ROOT/CLIP/A082C001_260120DBM01.XML",
        "PRIVATE/M4ROOT/CLIP/A082C002_260120DC.MP4", "PRIVATE/M4ROOT/CLIP/A082C002_260120DCM01.XML",
        "PRIVATE/M4ROOT/SUB/A082C001_260120DBS03.MP4",
        "PRIVATE/M4ROOT/THMBNL/A082C001_260120DBT01.JPG", "DCIM/100MSDCF/",
        "DCIM/100MSDCF/DSC00001.ARW", "AVF_INFO/AVIN0001.INP" } },
    { "sony-xavc",
      2,
      { "M4ROOT/CLIP/20240512_C0001.MP4", "M4ROOT/CLIP/20240512_C0001M01.XML",
        "M4ROOT/CLIP/20240512_C0002.MP4", "M4ROOT/CLIP/20240512_C0002M01.XML" } },
    { "sony-xdcam",
      2,
      { "PRIVATE/XDROOT/Clip/A001C001_240512AB.MXF", "PRIVATE/XDROOT/Clip/A001C001_240512ABM01.XML",
        "PRIVATE/XDROOT/Clip/F55_0001.MXF", "PRIVATE/XDROOT/Clip/F55_0001M01.XML",
        "PRIVATE/XDROOT/Thmbnl/A001C001_240512ABT01.JPG",
        "PRIVATE/XDROOT/Sub/A001C001_240512ABS03.MP4" } },
    { "sony-xdcam",
      1,
      { "Clip/C0001.MXF", "Clip/C0001M01.XML", "Sub/C0001S01.MXF", "Edit/E0001E01.SMI",
        "MEDIAPRO.XML" } },
    { "sony-hdv",
      2,
      { "VIDEO/HVR/00_0001_2007-08-06_165555.IDX", "VIDEO/HVR/00_0001_2007-08-06_165555.M2T",
        "VIDEO/HVR/00_0001_2007-08-06_171740.M2T", "VIDEO/HVR/00_0002_2007-08-06_181000.M2T",
        "VIDEO/HVR/tracks.dat" } },
    { "sony", 0, { "DCIM/100MSDCF/", "DCIM/100MSDCF/DSC00001.ARW", "DCIM/100MSDCF/DSC00001.JPG" } },
    /* Canon */
    { "canon-xf",
      3,
      { "CONTENTS/CLIPS001/A001C001_2505193L_CANON.MXF",
        "CONTENTS/CLIPS001/A001C001_2505193L_CANON.XML",
        "CONTENTS/CLIPS001/A001C001_2505193L_CANON_P.MP4",
        "CONTENTS/CLIPS001/A001C004_22032472_CANON.CRM", "CONTENTS/CLIPS001/INDEX.MIF",
        "CONTENTS/CLIPS001/A001C005H200529BY_CANON/A001C005H200529BY_CANON.MXF",
        "CONTENTS/CLIPS001/A001C005H200529BY_CANON/A001C005H200529BY_CANON.CIF" } },
    { "canon-xf",
      3,
      { "XFVC/REEL_0089/", "XFVC/REEL_0089/A_0089C378H261015_190547EJ_ABCDE.MP4",
        "XFVC/REEL_0089/A_0089C378H261015_190547EJ_ABCDE_Proxy.MP4",
        "XFVC/REEL_0089/A_0089D001A261015_190547EJ_CANON.MXF",
        "CRM/REEL_0001/S_0001C038X241003_1807575U_CANONRAW.CRM", "DCIM/100EOSR5/",
        "DCIM/100EOSR5/IMG_0001.CR3" } },
    { "canon-xf", 0, { "XFVC/REEL_0001/" } },
    { "canon-xf", 1, { "DCIM/100EOSR5/A001C001_240512AB_CANON.MP4" } },
    { "canon",
      2,
      { "DCIM/100CANON/MVI_0001.MP4", "DCIM/100CANON/MVI_0001.THM", "DCIM/100CANON/IMG_0002.CR3",
        "DCIM/100CANON/MVI_0007.MOV", "DCIM/CANONMSC/M0100.CTG" } },
    { "canon",
      5,
      { "DCIM/100EOS5D/MVI_0003.MOV", "DCIM/101EOS5D/MVI_0003.MOV", "DCIM/100EOSR6/1O5A9147.MP4",
        "DCIM/100EOSR6/1O5A9148.JPG", "DCIM/100EOSR5/IMG_0004.CRM",
        "DCIM/100_0512/MVI_0005.MP4" } },
    { "canon", 0, { "DCIM/100EOSR5/", "DCIM/100EOSR5/IMG_0001.CR3" } },
    /* Panasonic */
    { "panasonic",
      2,
      { "PRIVATE/PANA_GRP/001YBPAM/A001C001_180512_R1AB.MP4",
        "PRIVATE/PANA_GRP/002RAQAT/A001C002_180512_R1AB.MOV" } },
    { "panasonic",
      3,
      { "DCIM/100_PANA/P1000001.MOV", "DCIM/100_PANA/P1000002.RW2", "DCIM/101_PANA/P1010001.MOV",
        "DCIM/102_PANA/P1020001.MP4" } },
    { "panasonic-p2",
      1,
      { "CONTENTS/VIDEO/0009E7.MXF", "CONTENTS/AUDIO/0009E700.MXF", "CONTENTS/CLIP/0009E7.XML",
        "CONTENTS/ICON/0009E7.BMP", "CONTENTS/PROXY/0009E7.MOV", "LASTCLIP.TXT" } },
    { "avchd",
      1,
      { "PRIVATE/AVCHD/BDMV/STREAM/00000.MTS", "PRIVATE/AVCHD/BDMV/CLIPINF/00000.CPI",
        "PRIVATE/AVCHD/BDMV/PLAYLIST/00000.MPL", "PRIVATE/AVCHD/AVCHDTN/THUMB.TDT" } },
    /* Blackmagic */
    { "blackmagic",
      3,
      { "A001_05121011_C001.braw", "A001_05121011_C001.braw2", "A001_05121012_C002.mov",
        "A001_05121013_C003/", "A001_05121013_C003/A001_05121013_C003_000000.dng",
        "A001_05121013_C003/A001_05121013_C003_000001.dng",
        "A001_05121013_C003/A001_05121013_C003.wav" } },
    { "blackmagic",
      3,
      { "BMC01_1_2012-08-08_1631_C0001.mov", "BMC01_1_2012-08-08_1633_C0002/",
        "BMC01_1_2012-08-08_1633_C0002/BMC01_1_2012-08-08_1633_C0002_000000.dng",
        "Untitled_0001.braw" } },
    /* GoPro, DJI */
    { "gopro",
      4,
      { "DCIM/100GOPRO/GOPR0001.MP4", "DCIM/100GOPRO/GP010001.MP4", "DCIM/100GOPRO/GP020001.MP4",
        "DCIM/100GOPRO/GOPR0001.THM", "DCIM/100GOPRO/GS010002.360", "DCIM/100GOPRO/GS020002.360",
        "DCIM/100GOPRO/GHAA0003.MP4", "DCIM/100GOPRO/GH010004.MP4",
        "DCIM/100GOPRO/GL010004.LRV" } },
    { "dji",
      3,
      { "DCIM/DJI_001/DJI_20240512101112_0001_D.MP4", "DCIM/DJI_001/DJI_20240512101112_0001_D.LRF",
        "DCIM/DJI_001/DJI_20240512101112_0002_D.JPG", "DCIM/DJI_001/DJI_20240512101112_0003_D.MOV",
        "DCIM/DJI_002/DJI_0001.MP4" } },
    { "dji", 2, { "DCIM/100MEDIA/DJI_0001.MP4", "DCIM/101MEDIA/DJI_0001.MP4" } },
    /* phones */
    { "apple",
      2,
      { "DCIM/202405__/IMG_0001.MOV", "DCIM/202405__/IMG_0002.HEIC",
        "DCIM/202406_a/IMG_0001.MOV" } },
    { "android",
      4,
      { "DCIM/Camera/20240512_101112.mp4", "DCIM/Camera/PXL_20240512_101112345.TS.mp4",
        "DCIM/Camera/VID20240512101112.mp4", "DCIM/Camera/IMG_20240512_101112.jpg",
        "DCIM/100ANDRO/MOV_0001.mp4" } },
    /* cameras for photos that film as well */
    { "insta360",
      3,
      { "DCIM/Camera01/", "DCIM/Camera01/VID_20220110_121609_00_657.insv",
        "DCIM/Camera01/VID_20220110_121609_10_657.insv",
        "DCIM/Camera01/LRV_20220110_121609_11_657.insv",
        "DCIM/Camera01/VID_20220111_094420_00_658.insv",
        "DCIM/Camera01/VID_20220111_094820_10_013.mp4",
        "DCIM/Camera01/LRV_20220111_094820_11_013.mp4",
        "DCIM/Camera01/IMG_20220111_094920_00_014.insp", "DCIM/fileinfo_list.list" } },
    { "nikon",
      5,
      { "DCIM/100NCZ_8/DSC_0001.NEV", "DCIM/100NCZ_8/DSC_0001.MP4", "DCIM/100NCZ_8/DSC_0002.NEF",
        "DCIM/100NCZ_8/DSC_0007.MOV", "DCIM/101NZ_6/DSC_0001.MOV", "DCIM/101NZ_6/ANA_0009.MP4",
        "DCIM/102NIKON/DSCN0001.MP4", "DCIM/102NIKON/DSCN0002.JPG" } },
    { "nikon", 0, { "DCIM/100NIKON/", "DCIM/100NIKON/DSCN0001.JPG" } },
    { "fujifilm",
      2,
      { "DCIM/100_FUJI/DSCF0001.MOV", "DCIM/100_FUJI/DSCF0002.RAF",
        "DCIM/101_FUJI/DSCF0001.MP4" } },
    { "om",
      3,
      { "DCIM/100OLYMP/P1010001.MOV", "DCIM/100OLYMP/P1010002.ORF", "DCIM/100OLYMP/PA310009.MOV",
        "DCIM/100OMSYS/P8081868.MOV", "DCIM/100OMSYS/P8081869.JPG" } },
    { "leica",
      2,
      { "DCIM/100LEICA/L1000001.MOV", "DCIM/100LEICA/L1000002.DNG",
        "DCIM/100LEICA/L1000009.MP4" } },
    { "z-cam",
      2,
      { "DCIM/100ZCAME/ZCAM0099_0000_201811121522.MOV",
        "DCIM/100ZCAME/ZCAM0099_0001_201811121532.MOV",
        "DCIM/100ZCAME/ZCAM0101_0000_201811121622.MOV" } },
    { "sigma",
      2,
      { "DCIM/100SIGMA/A001_020.MOV", "DCIM/100SIGMA/A001_023.MOV",
        "DCIM/100SIGMA/SDIM0001.DNG" } },
    /* sound recorders */
    { "sound-devices",
      3,
      { "MixPre-001.WAV", "MixPre-002_1.WAV", "MixPre-002_2.WAV", "07Y01M15/SCENE/NAMET01.WAV",
        "SETTINGS/a.bin" } },
    { "zoom",
      4,
      { "FOLDER01/ZOOM0001/", "FOLDER01/ZOOM0001/ZOOM0001_LR.WAV",
        "FOLDER01/ZOOM0001/ZOOM0001_Tr1.WAV", "FOLDER01/ZOOM0001/ZOOM0001.hprj",
        "FOLDER01/ZOOM0002/ZOOM0002_LR.WAV", "FOLDER02/ZOOM0001/ZOOM0001_LR.WAV",
        "FOLDER02/ZOOM0002.WAV" } },
    { "zoom",
      3,
      { "240512_001.TAKE/", "240512_001.TAKE/240512_001_Tr1.WAV",
        "240512_001.TAKE/240512_001_Tr2.WAV", "240513_001.WAV", "240513_002_Tr1.WAV",
        "240513_002_Tr2.WAV" } },
    { "zoom",
      1,
      { "F200101_001/F200101_001.h8prj", "F200101_001/Tr1.wav", "F200101_001/TrLR.wav" } },
    { "tascam",
      5,
      { "SOUND/TASCAM_0001_1.wav", "SOUND/TASCAM_0001_2.wav", "SOUND/TASCAM_0001_MIX.wav",
        "SOUND/240512_0001.wav", "SOUND/240512_0002_1.wav", "MUSIC/DR0000_0001.wav",
        "MUSIC/DR0000_0002S12.wav", "MUSIC/DR0000_0002S34.wav" } },
    { "sound-recorder", 2, { "Scene001-T001.wav", "Scene001-T002.wav" } },
};

static void maker__knows_each_by_its_structure(void)
{
    for (size_t i = 0; i < sizeof MAKERS / sizeof *MAKERS; i++)
        look(&MAKERS[i]);
}

static void maker__knows_what_their_other_cameras_write(void)
{
    for (size_t i = 0; i < sizeof OTHERS / sizeof *OTHERS; i++) {
        struct card c = { .id = OTHERS[i].id, .clips = OTHERS[i].clips };

        memcpy(c.paths, OTHERS[i].paths, sizeof c.paths);
        look(&c); /* and there is nothing to remark */
    }
}

static void maker__remarks_what_is_missing(void)
{
    static const struct card cards[] = {
        { "arri",
          3,
          { "A004C001_20100610_R1JL.mov", "A004C002_20100610_R1JL.mov",
            "A004C006_20100610_R1JL.mov" },
          1,
          { "clip numbers are missing: A004 C003 to C005;" } },
        { "blackmagic",
          4,
          { "A001_01011200_C001.braw", "A001_01011200_C003.braw", "A002_01011200_C004.braw",
            "A002_01011200_C009.braw=0" },
          1,
          { "missing: A001 C002, A002 C005 to C008;" } },
        { "red",
          2,
          { "A001_C001_12046M_001.R3D", "A001_C001_12046M_003.R3D", "A001_C002_1204YZ_002.R3D" },
          1,
          { "several files, and files are missing from: A001 C001, A001 C002;" } },
        { "red",
          1,
          { "A001_B001_0512M1_001.R3D", "A001_B001_0512M1_003.R3D" },
          1,
          { "several files, and files are missing from: A001 B001;" } },
        { "sony-xavc", /* after 9999 comes 0001; what is missing beside them is told */
          4,
          { "M4ROOT/CLIP/C9996.MP4", "M4ROOT/CLIP/C9996M01.XML", "M4ROOT/CLIP/C9999.MP4",
            "M4ROOT/CLIP/C9999M01.XML", "M4ROOT/CLIP/C0001.MP4", "M4ROOT/CLIP/C0001M01.XML",
            "M4ROOT/CLIP/C0002.MP4", "M4ROOT/CLIP/C0002M01.XML" },
          1,
          { "clip numbers are missing: C9997 to C9998;" } },
        { "gopro", 1, { "DCIM/100GOPRO/GX020007.MP4" }, 1, { "are missing from: 0007;" } },
        { "sony-xavc",
          3,
          { "M4ROOT/CLIP/C0001.MP4", "M4ROOT/CLIP/C0002.MP4", "M4ROOT/CLIP/C0002M01.XML",
            "M4ROOT/CLIP/C0004.MP4" },
          2,
          { "clip numbers are missing: C0003;", "missing beside these clips: C0001, C0004;" } },
        { "panasonic-p2",
          2,
          { "CONTENTS/VIDEO/0001AB.MXF", "CONTENTS/VIDEO/0002CD.MXF", "CONTENTS/CLIP/0001AB.XML" },
          1,
          { "1 of 2 clips" } },
        { "avchd", 2, { "BDMV/STREAM/00000.MTS=0", "BDMV/STREAM/00002.MTS" }, 1, { "00001" } },
        { "arri",
          7,
          { "A004C001_20100610_R1JL.mov", "A004C003_20100610_R1JL.mov",
            "A004C005_20100610_R1JL.mov", "A004C007_20100610_R1JL.mov",
            "A004C009_20100610_R1JL.mov", "A004C011_20100610_R1JL.mov",
            "A004C013_20100610_R1JL.mov" },
          1,
          { "A004 C002, A004 C004, A004 C006, A004 C008, A004 C010 and 1 more;" } },
    };

    for (size_t i = 0; i < sizeof cards / sizeof *cards; i++)
        look(&cards[i]);
}

static void clips__count_by_their_kind_of_file(void)
{
    static const struct other cards[] = {
        { "unknown", 2, { "NINJAV_S001_S001_T001.MOV", "take.Mp4", "._take.Mp4", "take.xml" } },
        { "unknown", 2, { "RECORD/REC001.WAV", "RECORD/memo.m4a", ".Trashes/501/old.wav" } },
        { "unknown",
          3,
          { "a/a_086400.dng", "a/a_086401.dng", "b/f-000000.DNG", "c/1.dpx", "c/2.dpx" } },
        { "unknown",
          0,
          { "L1000001.DNG", "IMG_20261221_120001.dng", "DCIM/x/I_001500.dng", "a.mov/" } },
        { "unknown", 1, { "DJI_0001.MP4", "DJI_0001.SRT" } },
        { "gopro", 2, { "DCIM/100GOPRO/GX010001.MP4", "interview.mov" } },
    };

    for (size_t i = 0; i < sizeof cards / sizeof *cards; i++) {
        struct card c = { .id = cards[i].id, .clips = cards[i].clips };
        memcpy(c.paths, cards[i].paths, sizeof c.paths);
        look(&c);
    }
}

static void maker__remarks_nothing_where_there_is_no_camera(void)
{
    static const struct card cards[] = {
        { "unknown",
          4,
          { "letters/", "letters/1.txt", "letters/7.txt=0", "C0001.MP4", "C0009.MP4=0",
            "IMG_0001.MOV", "x/GX010001.MP4" },
          0,
          { NULL } },
        { "unknown", 0, { NULL }, 0, { NULL } },
    };

    for (size_t i = 0; i < sizeof cards / sizeof *cards; i++)
        look(&cards[i]);
}

static void maker__remarks_names_that_others_cannot_have(void)
{
    static const struct card cards[] = {
        { "unknown",
          2,
          { "نمای دور.mxf", "🎬.mov", "-", ".hidden", "console.txt", "COM0" },
          0,
          { NULL } },
        { "unknown",
          1,
          { "bad\xff.mov", "ctrl\x01", "surrogate\xed\xa0\x80" },
          2,
          { "3 file names cannot be written in XML", "1 file name is not allowed on Windows" } },
        { "unknown",
          1,
          { "CON", "con.tar.gz", "aux.mov", "Lpt9.x", "dot.", "blank ", "a:b", "new\nline",
            "fine" },
          1,
          { "8 file names are not allowed on Windows" } },
        { "unknown", 0, { "A/", "A/x", "a/", "B/x", "a/X" }, 1, { "2 file names differ" } },
        { "unknown",
          2,
          { "É/", "é/", "ПЛАН.mov", "план.mov", "Ωx", "ωX" },
          1,
          { "3 file names differ" } },
        { "unknown", 0, { "É", "E", "è", "ß", "ss", "نما", "نمای" }, 0, { NULL } },
        { "unknown", /* no UTF-8: É and é in Latin-1, and a byte that is nobody's letter */
          0,
          { "x\xc9", "x\xe9", "a\xff", "A\xff" },
          2,
          { "4 file names cannot be written in XML", "1 file name differs" } },
    };

    for (size_t i = 0; i < sizeof cards / sizeof *cards; i++)
        look(&cards[i]);
}

static void maker__says_so_where_it_cannot_tell_capitals(void)
{
    SL_AUTO_FREE(camera_scan) *m = fresh();
    struct sl_camera_report r;

    freelocale(m->locale);
    m->locale = (locale_t)0; /* as where C.UTF-8 is not installed */
    see(m, "É");
    see(m, "é");
    see(m, "A");
    see(m, "a");
    sl_camera_make_report(m, &r);
    CHECK_EQ(r.remark_count, 2);
    CHECK(remarks(&r, "1 file name differs"));
    CHECK(remarks(&r, "2 file names were not compared by case"));
}

/* ARRI's serial number, and whatever else a name holds, stays out of the sentences. */
static void maker__says_no_more_of_a_name_than_reel_and_number(void)
{
    SL_AUTO_FREE(camera_scan) *m = fresh();
    struct sl_camera_report r;

    see(m, "A004C001_20100610_R1JL.mov=0");
    see(m, "A004C003_20100610_R1JL.mov");
    see(m, "A004C003_20100610_r1jl.MOV");
    see(m, "secret\x01");
    sl_camera_make_report(m, &r);
    CHECK(r.remark_count >= 4);
    CHECK(!remarks(&r, "R1JL"));
    CHECK(!remarks(&r, "2010"));
    CHECK(!remarks(&r, "secret"));
}

static void maker__takes_a_hundred_thousand_files(void)
{
    SL_AUTO_FREE(camera_scan) *m = fresh();
    struct sl_camera_report r;
    char path[200];

    for (unsigned i = 0; i < 100000; i++) {
        (void)snprintf(path, sizeof path,
                       "A001R1JL/A001C%03u_20120610_R1JL/A001C%03u_20120610_R1JL.%07u.ari",
                       i / 1000, i / 1000, i);
        see(m, path);
    }
    sl_camera_make_report(m, &r);
    CHECK(strcmp(r.id, "arri-raw") == 0);
    CHECK_EQ(r.clips, 100); /* a frame is no clip */
    CHECK_EQ(r.remark_count, 0);
}

static void maker__says_where_its_tables_are_full(void)
{
    SL_AUTO_FREE(camera_scan) *m = fresh();
    struct sl_camera_report r;
    char path[200];

    for (unsigned i = 0; i < SL_CAMERA_NAMES_MAX + 10; i++) {
        (void)snprintf(path, sizeof path, "x%u", i);
        see(m, path);
    }
    for (unsigned i = 0; i < SL_CAMERA_SERIES_MAX + 5; i++) {
        (void)snprintf(path, sizeof path, "A%03uC001_20120610_R1JL.mov", i);
        see(m, path);
    }
    sl_camera_make_report(m, &r);
    CHECK_EQ(r.clips, SL_CAMERA_SERIES_MAX + 5); /* counted all the same */
    CHECK(remarks(&r, "more than 64 reels"));
    CHECK(remarks(&r, "79 file names were not compared"));
}

/* Numbers at the edge of what is followed, and a path as long as one can be. */
static void maker__holds_at_the_edges(void)
{
    SL_AUTO_FREE(camera_scan) *m = fresh();
    struct sl_camera_report r;
    char path[SL_PATH_MAX + 1];

    see(m, "BDMV/STREAM/09999.MTS");
    see(m, "BDMV/STREAM/10000.MTS");
    see(m, "BDMV/STREAM/99999.MTS");
    memset(path, '/', sizeof path - 1);
    for (size_t i = 0; i < sizeof path - 1; i += 2)
        path[i] = 'y';
    path[sizeof path - 2] = 'x';
    path[sizeof path - 1] = '\0';
    see(m, path);
    sl_camera_make_report(m, &r);
    CHECK_EQ(r.clips, 3);
    CHECK_EQ(r.remark_count, 0);
}

static void maker__names_the_reel_where_all_clips_are_of_one(void)
{
    static const struct {
        const char *clips[3], *reel;
    } cards[] = {
        { { "A004C001_20120610_R1JL.mov", "A004C002_20120610_R1JL.mov" }, "A004" },
        { { "A004C001_20120610_R1JL.mov", "A005C001_20120610_R1JL.mov" }, "" },
        { { "M4ROOT/CLIP/A082C001_260120DB.MP4", "M4ROOT/CLIP/Holiday.MP4" }, "" },
        { { "M4ROOT/CLIP/C0001.MP4" }, "" },
        { { "FOLDER01/ZOOM0001/ZOOM0001_Tr1.WAV" }, "" }, /* a folder's number */
    };

    for (size_t i = 0; i < sizeof cards / sizeof *cards; i++) {
        SL_AUTO_FREE(camera_scan) *m = fresh();
        struct sl_camera_report r;
        for (size_t k = 0; k < 3 && cards[i].clips[k] != NULL; k++)
            see(m, cards[i].clips[k]);
        sl_camera_make_report(m, &r);
        CHECK(strcmp(r.reel, cards[i].reel) == 0);
    }
}

/* Whether files with these digits between `before` and `after` get the remark. */
static bool lacks_parts(const char *before, const char *digits, const char *after)
{
    SL_AUTO_FREE(camera_scan) *m = fresh();
    struct sl_camera_report r;
    char path[200];

    for (; *digits != '\0'; digits++) {
        (void)snprintf(path, sizeof path, "%s%c%s", before, *digits, after);
        see(m, path);
    }
    sl_camera_make_report(m, &r);
    return remarks(&r, "parts or frames");
}

static void maker__remarks_missing_parts_and_frames(void)
{
    static const char *const kinds[][2] = {
        { "A001C001_261221_R1AB.000100", ".ari" },
        { "A001C001_261221_R1AB.000100", ".arx" },
        { "A001_12211000_C001/A001_12211000_C001_00000", ".dng" },
        { "BMC01_1_2012-08-08_1633_C0002_00000", ".dng" },
        { "CINEMA/A001_001/A001_001_20261221_00000", ".DNG" },
        { "CONTENTS/CLIPS001/AA0001/AA00010", ".MXF" },
        { "A_0001C001X240512_101112AB_CANON_00", ".MXF" },
        { "A001_C001_12046M_00", ".R3D" },
        { "BPAV/CLPR/000_0001/000_0001_0", ".MP4" },
        { "DCIM/100GOPRO/GX0", "0001.MP4" },
    };

    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        CHECK(!lacks_parts(kinds[i][0], "312", kinds[i][1]));
        CHECK(lacks_parts(kinds[i][0], "412", kinds[i][1]));
    }
    CHECK(lacks_parts("CONTENTS/CLIPS001/AA0001/AA00010", "23", ".MXF"));
    CHECK(lacks_parts("DCIM/100GOPRO/GP0", "12", "0001.MP4")); /* GOPR0001.MP4 is the first */
    CHECK(lacks_parts("DCIM/100ZCAME/ZCAM0099_000", "02", "_201811121522.MOV"));
    CHECK(!lacks_parts("DCIM/100LEICA/L100000", "15", ".DNG"));
    CHECK(!lacks_parts("DCIM/Camera/IMG_20261221_12000", "15", ".dng"));
    CHECK(!lacks_parts("DCIM/100GOPRO/GX01000", "15", ".MP4"));
    CHECK(!lacks_parts("ZOOM0001_Tr", "13", ".WAV"));
    look(&(struct card){
        "arri-raw", 1,
        .paths = { "A001C001_midnight.2159999.ari", "A001C001_midnight.0000000.ari" } });
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(maker__knows_each_by_its_structure),
        CASE(maker__knows_what_their_other_cameras_write),
        CASE(maker__names_the_reel_where_all_clips_are_of_one),
        CASE(maker__remarks_what_is_missing),
        CASE(maker__remarks_missing_parts_and_frames),
        CASE(clips__count_by_their_kind_of_file),
        CASE(maker__remarks_nothing_where_there_is_no_camera),
        CASE(maker__remarks_names_that_others_cannot_have),
        CASE(maker__says_so_where_it_cannot_tell_capitals),
        CASE(maker__says_no_more_of_a_name_than_reel_and_number),
        CASE(maker__takes_a_hundred_thousand_files),
        CASE(maker__says_where_its_tables_are_full),
        CASE(maker__holds_at_the_edges),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
