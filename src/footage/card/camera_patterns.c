/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The table of camera and recorder manufacturers, one row each, and the pattern matcher. To add a
 * manufacturer, add a row here and a case in tests/card/test_maker.c. Rows are tried in order. If a
 * row claims that a file is always written, a manual must confirm it, because wrong remarks teach
 * users to ignore remarks.
 */
#define XXH_INLINE_ALL
#include "card/camera_patterns.h"

#include <assert.h>
#include <string.h>
#include <wctype.h>
#include <xxhash.h>

#include "base/message.h"

const struct sl_camera_vendor sl_camera_vendors[] = {
    { /* Panasonic (HC-X2000, AU-EVA1, "Handling the recording data"): 001RAQAM is folder 001, then
         pixels, frame rate and format, "A", and M or T; its clips are named as ARRI's, so it is
         asked before. DCIM/100_PANA of the Lumix: P1000001 is folder 100, clip 0001. */
      .id = "panasonic",
      .display_name = "Panasonic",
      .markers = { "!!!???AM/", "!!!???AT/", "!!!_PANA/" },
      .clip = { "!!!???AM/*.MOV", "!!!???AM/*.MP4", "!!!???AT/*.MOV", "!!!???AT/*.MP4",
                "!!!_PANA/P???####.MOV", "!!!_PANA/P???####.MP4" },
      .numbers_per_folder = true },
    { /* ALEXA Classic, XT, Mini: manual p. 106, "reel, clip, date, camera id (base 36)"; after C999
         comes D001. An .arx is an .ari that Codex made smaller. */
      .id = "arri-raw",
      .display_name = "ARRI ALEXA (ARRIRAW frames)",
      .clip = { "@@@@^###_*.ARI", "@@@@^###_*.ARX" },
      .report_gaps = true },
    { .id = "arri",
      .display_name = "ARRI ALEXA",
      .clip = { "@@@@^###_!!!!!!!!_????.MXF", "@@@@^###_!!!!!!!!_????.MOV",
                "@@@@^###_!!!!!!_????.MXF", "@@@@^###_!!!!!!_????.MOV" },
      .report_gaps = true },
    { /* arri.com, file names of the ALEXA 35: A_0001C001_230202_052359_h12NR.mxf */
      .id = "arri-35",
      .display_name = "ARRI ALEXA 35",
      .clip = { "@@@@@@^###_!!!!!!_!!!!!!_?????.MXF" },
      .report_gaps = true },
    { /* docs.red.com: DSMC begins another .R3D at 4 GB (RED ONE: 2 GB), _001, _002, ... Before the
         clip's number stands the camera's position, A to Z (955-0196, "Clip Naming Convention").
         ProRes and DNxHD lie in the same folders, beside the .R3D or alone. The .RMD is written
         later by REDCINE-X, so none may be missed. */
      .id = "red",
      .display_name = "RED",
      .markers = { "*.RDM/", "*.RDC/" },
      .clip = { "@@@@_^###_*_%%%.R3D", "*.RDC/@@@@_^###_*.MOV", "*.RDC/@@@@_^###_*.MXF" },
      .report_gaps = true },
    { /* Sony, XAVC S and consumer: PRIVATE/M4ROOT/CLIP, a C0001M01.XML beside each C0001.MP4; or
         named after camera and reel: A082C001_260120DB.MP4. Small copies lie in SUB, named after
         their clip and S03 (help guide of the PXW-Z200, "Proxy Recording") */
      .id = "sony-xavc",
      .display_name = "Sony XAVC (M4ROOT)",
      .letter = "C",
      .markers = { "M4ROOT/CLIP/" },
      .clip = { "M4ROOT/CLIP/C####.MP4", "M4ROOT/CLIP/@@@@^###_!!!!!!??.MP4", "M4ROOT/CLIP/*.MP4" },
      .proxy_rules = { { "SUB/*S!!.MP4", "CLIP/*" } },
      .sidecar = { "M4ROOT/CLIP/C####M01.XML", "M4ROOT/CLIP/@@@@^###_!!!!!!??M01.XML" },
      .report_gaps = true,
      .numbers_per_folder = true },
    { /* Sony XDCAM, XAVC (manual of the XDS-PD2000): Clip/C0001.MXF with C0001M01.XML, on discs
         without XDROOT (PDW-1, p. 31); the FX6 and FX9 name them after the reel:
         A001C001_230202AB.MXF. Small copies: Sub/C0001S01.MXF on discs (PDW-1, p. 31),
         XDROOT/SUB and S03.MP4 on cards (help guide of the PXW-Z300) */
      .id = "sony-xdcam",
      .display_name = "Sony XDCAM (XDROOT)",
      .letter = "C",
      .markers = { "XDROOT/CLIP/" },
      .clip = { "CLIP/C####.MXF", "XDROOT/CLIP/@@@@^###_*.MXF", "XDROOT/CLIP/*.MXF" },
      .proxy_rules = { { "SUB/*S!!.MP4", "CLIP/*" }, { "SUB/*S!!.MXF", "CLIP/*" } },
      .sidecar = { "CLIP/C####M01.XML", "XDROOT/CLIP/@@@@^###_*M01.XML" },
      .report_gaps = true },
    { /* Sony XDCAM EX: BPAV/CLPR/000_0001_01/000_0001_01.MP4; 4 GB a file */
      .id = "sony-bpav",
      .display_name = "Sony XDCAM EX (BPAV)",
      .markers = { "BPAV/CLPR/" },
      .clip = { "BPAV/CLPR/*/@@@_####_!!.MP4" } },
    { /* Sony HDV (Adobe, XMP Toolkit, SonyHDV_Handler.cpp): 00_0001_2007-08-06_165555.M2T, the next
         file of the same clip with a later time */
      .id = "sony-hdv",
      .display_name = "Sony HDV (HVR)",
      .markers = { "VIDEO/HVR/" },
      .clip = { "VIDEO/HVR/&&_####_*.M2T" } },
    { /* Photos only: an Alpha's clips are in M4ROOT */
      .id = "sony",
      .display_name = "Sony",
      .markers = { "DCIM/!!!MSDCF/" } },
    { /* Canon XF: AA000101, AA000102 are parts of AA0001. XF-AVC and RAW (manual of the EOS C80,
         p. 41): A_0001C001X240512_101112AB_CANON_001.MXF, the last word but one is the user's; the
         C70 and before: A001C004_22032472_CANON.CRM. The EOS R5 II and later put them into XFVC and
         CRM (manual, "Selecting a Recording Method, Card/Folder"). A small copy has its clip's
         name and "_Proxy" behind it (C80, p. 41); it may be on the other card. */
      .id = "canon-xf",
      .display_name = "Canon XF",
      .markers = { "CONTENTS/CLIPS!!!/", "XFVC/REEL_*/", "CRM/REEL_*/" },
      .clip = { "CLIPS!!!/*/@@####!!.MXF", "@@@@@@^###?!!!!!!_!!!!!!??_*.MXF",
                "@@@@@@^###?!!!!!!_!!!!!!??_*.MP4", "@@@@@@^###?!!!!!!_!!!!!!??_*.CRM",
                "@@@@^###?!!!!!!??_CANON*.MXF", "@@@@^###?!!!!!!??_CANON*.MP4",
                "@@@@^###?!!!!!!??_*.CRM" },
      .proxy_rules = { { "*_PROXY.MP4", "*" } } },
    { /* Canon EOS, PowerShot (manuals, "Memory Card Folder Structure"): DCIM/100CANON/MVI_0001.MOV;
         100EOSR5, where the first four letters may be the user's. Photos use the same numbers. */
      .id = "canon",
      .display_name = "Canon",
      .markers = { "DCIM/!!!CANON/", "DCIM/!!!EOS*/" },
      .clip = { "DCIM/*/MVI_####.MP4", "DCIM/*/MVI_####.MOV", "DCIM/*/MVI_####.AVI",
                "DCIM/!!!CANON/????####.MP4", "DCIM/!!!CANON/????####.MOV",
                "DCIM/!!!EOS*/????####.MP4", "DCIM/!!!EOS*/????####.MOV", "DCIM/*/????####.CRM" },
      .numbers_per_folder = true },
    { /* Panasonic P2 (pro-av.panasonic.net): CONTENTS/VIDEO/0001AB.MXF, described by
         CONTENTS/CLIP/0001AB.XML. The letters are drawn anew each time: no series. Small copies:
         XXXXXXXX.MOV in PROXY (manual of the AJ-PX270, "Checking the proxy data"). */
      .id = "panasonic-p2",
      .display_name = "Panasonic P2",
      .markers = { "CONTENTS/VIDEO/" },
      .clip = { "CONTENTS/VIDEO/*.MXF" },
      .proxy_rules = { { "CONTENTS/PROXY/*.MOV", "CONTENTS/VIDEO/*" },
                       { "CONTENTS/PROXY/*.MP4", "CONTENTS/VIDEO/*" } },
      .sidecar = { "CONTENTS/CLIP/*.XML" },
      .sidecar_counted = true },
    { /* Sony, Panasonic, Canon: which files are one take stands in the playlists, not in names */
      .id = "avchd",
      .display_name = "AVCHD",
      .markers = { "AVCHD/BDMV/" },
      .clip = { "BDMV/STREAM/#####.MTS", "BDMV/STREAM/#####.M2TS" },
      .report_gaps = true,
      .numbers_per_folder = true },
    { /* Blackmagic (manual of the URSA Cine, p. 110): A001_01011200_C001.braw, a .braw2 on the
         second card, ProRes as .mov, CinemaDNG as a folder of frames. The first cameras:
         BMC01_1_2012-08-08_1631_C0002. A .sidecar only once something was changed. Small copies
         lie in a folder Proxy beside their clips, under the same names. */
      .id = "blackmagic",
      .display_name = "Blackmagic",
      .letter = "C",
      .clip = { "@@@@_!!!!!!!!_C###.BRAW", "@@@@_!!!!!!!!_C###.BRAW2", "@@@@_!!!!!!!!_C###.MOV",
                "@@@@_!!!!!!!!_C###/", "*_!!!!-!!-!!_!!!!_C!!!!.MOV", "*_!!!!-!!-!!_!!!!_C!!!!/",
                "*.BRAW" },
      .proxy_rules = { { "PROXY/*.MP4", "*" }, { "PROXY/*.MOV", "*" } },
      .report_gaps = true },
    { /* GoPro: GX010001.MP4, GX020001.MP4 are chapters 1 and 2 of 0001; older ones GOPR0001.MP4,
         GP010001.MP4; in a loop GHAA0001.MP4. Photos use the same numbers; .THM and .LRV may be
         switched off. GL010001.LRV is the small copy of GX010001.MP4, and GOPR0001.LRV that of
         GOPR0001.MP4. */
      .id = "gopro",
      .display_name = "GoPro",
      .markers = { "!!!GOPRO/" },
      .clip = { "!!!GOPRO/GX%%####.MP4", "!!!GOPRO/GH%%####.MP4", "!!!GOPRO/GS%%####.360",
                "!!!GOPRO/G???####.MP4" },
      .proxy_rules = { { "GL*.LRV", "GX*" },
                       { "GL*.LRV", "GH*" },
                       { "GL*.LRV", "GS*" },
                       { "G*.LRV", "G*" } },
      .other_files = { "!!!GOPRO/G???####.*" },
      .report_gaps = true },
    { /* DJI: 100MEDIA of drones, DJI_001 of newer ones and of the Osmo (support.dji.com, "Exporting
         the Photos or Videos"). Photos use the same numbers; .SRT and .LRF may be switched off. */
      .id = "dji",
      .display_name = "DJI",
      .markers = { "!!!MEDIA/", "DCIM/DJI_!!!/" },
      .clip = { "!!!MEDIA/DJI_####.MP4", "!!!MEDIA/DJI_####.MOV", "DJI_!!!/DJI_####.MP4",
                "DJI_!!!/DJI_####.MOV", "DJI_!!!!!!!!!!!!!!_####_*.MP4",
                "DJI_!!!!!!!!!!!!!!_####_*.MOV" },
      .proxy_rules = { { "DJI_*.LRF", "DJI_*" } },
      .other_files = { "DJI_####.*", "DJI_!!!!!!!!!!!!!!_####_*" },
      .report_gaps = true,
      .numbers_per_folder = true },
    { /* Phones: whoever carries one removes things all day, so gaps say nothing. Since iOS 14.6 a
         folder a month: 202405__, 202405_a. */
      .id = "apple",
      .display_name = "Apple phone",
      .markers = { "DCIM/!!!APPLE/", "DCIM/!!!!!!_?/" },
      .clip = { "!!!APPLE/IMG_####.MOV", "!!!APPLE/*.MOV", "!!!APPLE/*.MP4",
                "DCIM/!!!!!!_?/IMG_####.MOV", "DCIM/!!!!!!_?/*.MOV", "DCIM/!!!!!!_?/*.MP4" },
      .numbers_per_folder = true },
    { /* 100ANDRO: Android's own, where a Mac is to find it (ensureOSXCompatible) */
      .id = "android",
      .display_name = "Android phone",
      .markers = { "DCIM/CAMERA/", "DCIM/!!!ANDRO/" },
      .clip = { "CAMERA/VID_*.MP4", "CAMERA/PXL_*.MP4", "CAMERA/!!!!!!!!_!!!!!!*.MP4",
                "CAMERA/VID!!!*.MP4", "DCIM/!!!ANDRO/*.MP4" } },
    { /* Insta360 (insta.pk360.de, "File types"): one file for each lens, 00 and 10, of one number;
         an LRV_ beside them is a small copy: 01 of lens 00, and 11 of lens 10 or, as one picture,
         of both. Photos use the same numbers. */
      .id = "insta360",
      .display_name = "Insta360",
      .markers = { "DCIM/CAMERA!!/" },
      .clip = { "VID_&&&&&&&&_!!!!!!_!!_###.INSV", "CAMERA!!/VID_&&&&&&&&_!!!!!!_!!_###.MP4" },
      .proxy_rules = { { "LRV_*_01_*.*", "VID_*_00_*" },
                       { "LRV_*_11_*.MP4", "VID_*_10_*" },
                       { "LRV_*_11_*.*", "VID_*_00_*" } },
      .numbers_per_folder = true },
    { /* Nikon: DSC_0001.MOV, where the first three may be the user's (manual of the Z 8, "File
         Naming"), a RAW clip's small copy has its number; Coolpix DSCN0001.MP4 in 100NIKON. Phones
         of Sony write DSC_ too, so theirs is asked before. Photos use the same numbers. */
      .id = "nikon",
      .display_name = "Nikon",
      .markers = { "DCIM/!!!NIKON/", "DCIM/!!!NZ_*/", "DCIM/!!!NCZ_*/" },
      .clip = { "DCIM/*/DSC_####.MOV", "DCIM/*/DSC_####.MP4", "DCIM/*/DSC_####.NEV",
                "DCIM/!!!N*/????####.MOV", "DCIM/!!!N*/????####.MP4", "DCIM/!!!N*/????####.NEV",
                "DCIM/!!!NIKON/????####.AVI" },
      .proxy_rules = { { "*.MP4", "*.NEV" } },
      .numbers_per_folder = true },
    { /* Fujifilm: DCIM/100_FUJI/DSCF0001.MOV; photos use the same numbers */
      .id = "fujifilm",
      .display_name = "Fujifilm",
      .markers = { "DCIM/!!!_FUJI/" },
      .clip = { "!!!_FUJI/????####.MOV", "!!!_FUJI/????####.MP4", "!!!_FUJI/????####.AVI" },
      .numbers_per_folder = true },
    { /* Olympus (manual of the E-10, "Naming image files"): P, month (1 to C), day, number; OM
         System the same in 100OMSYS. Photos use the same numbers. */
      .id = "om",
      .display_name = "OM System, Olympus",
      .markers = { "DCIM/!!!OLYMP/", "DCIM/!!!OMSYS/" },
      .clip = { "!!!OLYMP/????####.MOV", "!!!OLYMP/????####.AVI", "!!!OMSYS/????####.MOV" },
      .numbers_per_folder = true },
    { /* Leica (manual of the Q3, "Data structure"): L1000001.MOV is folder 100, file 0001 */
      .id = "leica",
      .display_name = "Leica",
      .markers = { "DCIM/!!!LEICA/" },
      .clip = { "!!!LEICA/????####.MOV", "!!!LEICA/????####.MP4" },
      .numbers_per_folder = true },
    { /* Z CAM (the pages of its HTTP API): 100ZCAME/ZCAM0099_0000_201811121522.MOV; after the
         clip's number stands that of its file, from 0 */
      .id = "z-cam",
      .display_name = "Z CAM",
      .markers = { "DCIM/!!!ZCAME/" },
      .clip = { "!!!ZCAME/????####_!!!!_*.MOV", "!!!ZCAME/????####_!!!!_*.MP4", "!!!ZCAME/*.MOV",
                "!!!ZCAME/*.MP4" },
      .numbers_per_folder = true },
    { /* Sigma (manual of the dp3 Quattro, "File numbering system"): DCIM/100SIGMA. The fp numbers
         its clips apart from photos: A001_020.MOV. Where it puts CinemaDNG no source says. */
      .id = "sigma",
      .display_name = "Sigma",
      .markers = { "DCIM/!!!SIGMA/" },
      .clip = { "!!!SIGMA/@@@@_###.MOV", "!!!SIGMA/*.MOV" },
      .numbers_per_folder = true },
    { /* Sound Devices (manuals of the 552, 788T): a folder a day, 18Y12M31/A101_1.WAV, in it
         perhaps one a scene. MixPre: MixPre-001.WAV, its tracks MixPre-001_1.WAV. */
      .id = "sound-devices",
      .display_name = "Sound Devices",
      .markers = { "!!Y!!M!!/" },
      .clip = { "MIXPRE-###.WAV", "MIXPRE-###_*.WAV", "!!Y!!M!!/*.WAV", "!!Y!!M!!/*/*.WAV" },
      .numbers_per_folder = true },
    { /* Zoom: FOLDER01/ZOOM0001/ZOOM0001_Tr1.WAV; the F series a folder a take, Scene-T001.TAKE or
         240512_001.TAKE, the F3 files alone (manual, p. 61: 210101_002_Tr1.WAV), the H8 a project a
         take (manual, p. 7). Tracks of one take are one clip. */
      .id = "zoom",
      .display_name = "Zoom",
      .clip = { "FOLDER&&/ZOOM####/*.WAV", "FOLDER&&/ZOOM####.WAV", "ZOOM####*.WAV",
                "&&&&&&_###.TAKE/", "*.TAKE/", "&&&&&&_###.WAV", "&&&&&&_###_TR*.WAV",
                "*.H8PRJ" } },
    { /* Tascam (Portacapture X6, "File name overview"): TASCAM_0001_1.wav or the date, 240512_0001;
         the DR series DR0000_0001.wav. Tracks of one take are one clip. */
      .id = "tascam",
      .display_name = "Tascam",
      .clip = { "TASCAM_####*.WAV", "DR&&&&_####*.WAV", "&&&&&&_####.WAV", "&&&&&&_####_*.WAV" } },
    { /* Scene001-T001.wav: the Zoom F8 (manual, p. 35), Tascam's HS series and others name a take
         so; whose it is, names do not tell */
      .id = "sound-recorder",
      .display_name = "Sound recorder",
      .clip = { "*-T!!!.WAV" } },
};
const size_t sl_camera_vendor_count = sizeof sl_camera_vendors / sizeof *sl_camera_vendors;
_Static_assert(sizeof sl_camera_vendors / sizeof *sl_camera_vendors <= SL_CAMERA_VENDORS_MAX,
               "raise SL_MAKERS_MAX");

/* ---- patterns ---- */

static bool is_digit(uint8_t b)
{
    return b >= '0' && b <= '9';
}

uint8_t sl_camera_fold_case(uint8_t b)
{
    return b >= 'a' && b <= 'z' ? (uint8_t)(b - 'a' + 'A') : b;
}

uint64_t sl_camera_hash_path(struct sl_view path, locale_t locale)
{
    uint32_t folded[SL_PATH_MAX];
    size_t count = 0;

    for (size_t i = 0, len = 0; i < path.len && count < SL_PATH_MAX; i += len, count++) {
        uint32_t point = sl_utf8_decode_char((struct sl_view){ path.at + i, path.len - i }, &len);
        if (len == 0) { /* no UTF-8: a byte that is nobody's letter */
            folded[count] = UINT32_MAX - path.at[i];
            len = 1;
        } else if (len == 1 || locale == (locale_t)0) {
            folded[count] = point < 0x80 ? sl_camera_fold_case((uint8_t)point) : point;
        } else {
            folded[count] = (uint32_t)towupper_l((wint_t)point, locale);
        }
    }
    return XXH3_64bits(folded, count * sizeof *folded);
}

static bool is_alnum_or_underscore(uint8_t b)
{
    return is_digit(b) || (sl_camera_fold_case(b) >= 'A' && sl_camera_fold_case(b) <= 'Z') ||
           b == '_';
}

/* One byte against one sign of a pattern; what it catches goes into *match. */
static bool match_byte(char symbol, uint8_t b, struct sl_camera_match *match)
{
    switch (symbol) {
    case '#': /* at most five in a row of the table */
        match->number = match->number * 10u + b - '0';
        match->digits++;
        return is_digit(b);
    case '%':
        match->part = match->part * 10u + b - '0';
        match->has_part = true;
        return is_digit(b);
    case '^':
        match->letter[0] = (char)sl_camera_fold_case(b);
        return is_alnum_or_underscore(b) && !is_digit(b) && b != '_';
    case '&':
    case '@':
        if (!(symbol == '&' ? is_digit(b) : is_alnum_or_underscore(b)) ||
            match->reel_bytes == sizeof match->reel - 1)
            return false;
        match->reel[match->reel_bytes++] = (char)sl_camera_fold_case(b);
        return true;
    case '!': return is_digit(b);
    case '?': return b != '/';
    default: return (uint8_t)symbol == sl_camera_fold_case(b);
    }
}

static bool match_pattern_rest(const char *p, const uint8_t *at, const uint8_t *end,
                               struct sl_camera_match match, struct sl_camera_match *ret)
{
    for (; *p != '\0' && *p != '*'; p++, at++)
        if (at == end || !match_byte(*p, *at, &match))
            return false;
    if (*p == '\0') {
        if (at == end)
            *ret = match;
        return at == end;
    }
    for (;; at++) { /* the stars of a pattern are two at most, a name has 255 bytes */
        if (match_pattern_rest(p + 1, at, end, match, ret))
            return true;
        if (at == end || *at == '/')
            return false;
    }
}

bool sl_camera_match_pattern(const char *pattern, struct sl_view path, bool is_folder,
                             struct sl_camera_match *ret)
{
    char without_slash[64];
    size_t len = strlen(pattern), slashes = 0, from = path.len;
    bool for_folder = len > 0 && pattern[len - 1] == '/';

    if (for_folder != is_folder)
        return false;
    if (for_folder) {
        assert(len <= sizeof without_slash); /* the table is ours */
        memcpy(without_slash, pattern, len - 1);
        without_slash[len - 1] = '\0';
        pattern = without_slash;
    }
    for (const char *p = pattern; *p != '\0'; p++)
        slashes += *p == '/';
    for (; from > 0; from--)
        if (path.at[from - 1] == '/' && slashes-- == 0)
            break;
    return match_pattern_rest(pattern, path.at + from, path.at + path.len,
                              (struct sl_camera_match){ 0 }, ret);
}
