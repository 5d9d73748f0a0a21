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
    /* Panasonic (HC-X2000, AU-EVA1, "Handling the recording data"): the name 001RAQAM consists of
     * the folder number 001, codes for pixels, frame rate and format, "A", and M or T. The clips
     * are named like ARRI's, so this row must come first. In a Lumix's DCIM/100_PANA, P1000001 is
     * folder 100, clip 0001. */
    { .id = "panasonic",
      .display_name = "Panasonic",
      .markers = { "!!!???AM/", "!!!???AT/", "!!!_PANA/" },
      .clip = { "!!!???AM/*.MOV", "!!!???AM/*.MP4", "!!!???AT/*.MOV", "!!!???AT/*.MP4",
                "!!!_PANA/P???####.MOV", "!!!_PANA/P???####.MP4" },
      .numbers_per_folder = true },
    /* ALEXA Classic, XT, Mini (manual, p. 106): a name is "reel, clip, date, camera id (base 36)",
     * and D001 follows C999. An .arx file is an .ari file compressed by Codex. */
    { .id = "arri-raw",
      .display_name = "ARRI ALEXA (ARRIRAW frames)",
      .clip = { "@@@@^###_*.ARI", "@@@@^###_*.ARX" },
      .report_gaps = true },
    { .id = "arri",
      .display_name = "ARRI ALEXA",
      .clip = { "@@@@^###_!!!!!!!!_????.MXF", "@@@@^###_!!!!!!!!_????.MOV",
                "@@@@^###_!!!!!!_????.MXF", "@@@@^###_!!!!!!_????.MOV" },
      .report_gaps = true },
    /* The ALEXA 35 writes names like A_0001C001_230202_052359_h12NR.mxf (source: arri.com). */
    { .id = "arri-35",
      .display_name = "ARRI ALEXA 35",
      .clip = { "@@@@@@^###_!!!!!!_!!!!!!_?????.MXF" },
      .report_gaps = true },
    /* RED (docs.red.com): a DSMC camera starts a new .R3D file every 4 GB (RED ONE: 2 GB), numbered
     * _001, _002 and so on. The letter before the clip number is the camera position, A to Z
     * (955-0196, "Clip Naming Convention"). ProRes and DNxHD files are in the same folders, with or
     * without the .R3D. REDCINE-X writes the .RMD file later, so its absence is not reported. */
    { .id = "red",
      .display_name = "RED",
      .markers = { "*.RDM/", "*.RDC/" },
      .clip = { "@@@@_^###_*_%%%.R3D", "*.RDC/@@@@_^###_*.MOV", "*.RDC/@@@@_^###_*.MXF" },
      .report_gaps = true },
    /* Sony XAVC S and consumer cameras write to PRIVATE/M4ROOT/CLIP, with a C0001M01.XML next to
     * each C0001.MP4. Clips may also be named after camera and reel: A082C001_260120DB.MP4. Proxy
     * clips are in SUB, and have the clip's name plus S03 (help guide of the PXW-Z200, "Proxy
     * Recording"). */
    { .id = "sony-xavc",
      .display_name = "Sony XAVC (M4ROOT)",
      .letter = "C",
      .markers = { "M4ROOT/CLIP/" },
      .clip = { "M4ROOT/CLIP/C####.MP4", "M4ROOT/CLIP/@@@@^###_!!!!!!??.MP4", "M4ROOT/CLIP/*.MP4" },
      .proxy_rules = { { "SUB/*S!!.MP4", "CLIP/*" } },
      .sidecar = { "M4ROOT/CLIP/C####M01.XML", "M4ROOT/CLIP/@@@@^###_!!!!!!??M01.XML" },
      .report_gaps = true,
      .numbers_per_folder = true },
    /* Sony XDCAM and XAVC cameras write Clip/C0001.MXF with C0001M01.XML (manual of the
     * XDS-PD2000). Discs have no XDROOT folder (PDW-1, p. 31). The FX6 and FX9 name clips after the
     * reel: A001C001_230202AB.MXF. On discs, a proxy clip is Sub/C0001S01.MXF (PDW-1, p. 31). On
     * cards, it is in XDROOT/SUB and ends in S03.MP4 (help guide of the PXW-Z300). */
    { .id = "sony-xdcam",
      .display_name = "Sony XDCAM (XDROOT)",
      .letter = "C",
      .markers = { "XDROOT/CLIP/" },
      .clip = { "CLIP/C####.MXF", "XDROOT/CLIP/@@@@^###_*.MXF", "XDROOT/CLIP/*.MXF" },
      .proxy_rules = { { "SUB/*S!!.MP4", "CLIP/*" }, { "SUB/*S!!.MXF", "CLIP/*" } },
      .sidecar = { "CLIP/C####M01.XML", "XDROOT/CLIP/@@@@^###_*M01.XML" },
      .report_gaps = true },
    /* Sony XDCAM EX writes BPAV/CLPR/000_0001_01/000_0001_01.MP4, with at most 4 GB per file. */
    { .id = "sony-bpav",
      .display_name = "Sony XDCAM EX (BPAV)",
      .markers = { "BPAV/CLPR/" },
      .clip = { "BPAV/CLPR/*/@@@_####_!!.MP4" } },
    /* Sony HDV writes names like 00_0001_2007-08-06_165555.M2T. The next file of the same clip has
     * a later time (source: Adobe XMP Toolkit, SonyHDV_Handler.cpp). */
    { .id = "sony-hdv",
      .display_name = "Sony HDV (HVR)",
      .markers = { "VIDEO/HVR/" },
      .clip = { "VIDEO/HVR/&&_####_*.M2T" } },
    /* Sony's MSDCF folder has only photos. A Sony Alpha camera writes its clips to the folder
     * M4ROOT. */
    { .id = "sony", .display_name = "Sony", .markers = { "DCIM/!!!MSDCF/" } },
    /* Canon XF: AA000101 and AA000102 are parts of clip AA0001. XF-AVC and RAW clips have names
     * like A_0001C001X240512_101112AB_CANON_001.MXF, in which the user can replace "CANON" (manual
     * of the EOS C80, p. 41). The C70 and older models write A001C004_22032472_CANON.CRM. The EOS
     * R5 II and later use the folders XFVC and CRM (manual, "Selecting a Recording Method,
     * Card/Folder"). A proxy clip has its clip's name plus "_Proxy" (C80, p. 41), and may be on the
     * camera's other card. */
    { .id = "canon-xf",
      .display_name = "Canon XF",
      .markers = { "CONTENTS/CLIPS!!!/", "XFVC/REEL_*/", "CRM/REEL_*/" },
      .clip = { "CLIPS!!!/*/@@####!!.MXF", "@@@@@@^###?!!!!!!_!!!!!!??_*.MXF",
                "@@@@@@^###?!!!!!!_!!!!!!??_*.MP4", "@@@@@@^###?!!!!!!_!!!!!!??_*.CRM",
                "@@@@^###?!!!!!!??_CANON*.MXF", "@@@@^###?!!!!!!??_CANON*.MP4",
                "@@@@^###?!!!!!!??_*.CRM" },
      .proxy_rules = { { "*_PROXY.MP4", "*" } } },
    /* Canon EOS and PowerShot cameras write DCIM/100CANON/MVI_0001.MOV (manuals, "Memory Card
     * Folder Structure"). In folders like 100EOSR5, the user can choose the first four letters of
     * file names. Photos share the clips' numbering. */
    { .id = "canon",
      .display_name = "Canon",
      .markers = { "DCIM/!!!CANON/", "DCIM/!!!EOS*/" },
      .clip = { "DCIM/*/MVI_####.MP4", "DCIM/*/MVI_####.MOV", "DCIM/*/MVI_####.AVI",
                "DCIM/!!!CANON/????####.MP4", "DCIM/!!!CANON/????####.MOV",
                "DCIM/!!!EOS*/????####.MP4", "DCIM/!!!EOS*/????####.MOV", "DCIM/*/????####.CRM" },
      .numbers_per_folder = true },
    /* Panasonic P2 (pro-av.panasonic.net): CONTENTS/CLIP/0001AB.XML describes
     * CONTENTS/VIDEO/0001AB.MXF. The letters are random for each clip, so the names form no series.
     * Proxy clips are PROXY/XXXXXXXX.MOV (manual of the AJ-PX270, "Checking the proxy data"). */
    { .id = "panasonic-p2",
      .display_name = "Panasonic P2",
      .markers = { "CONTENTS/VIDEO/" },
      .clip = { "CONTENTS/VIDEO/*.MXF" },
      .proxy_rules = { { "CONTENTS/PROXY/*.MOV", "CONTENTS/VIDEO/*" },
                       { "CONTENTS/PROXY/*.MP4", "CONTENTS/VIDEO/*" } },
      .sidecar = { "CONTENTS/CLIP/*.XML" },
      .sidecar_counted = true },
    /* Sony, Panasonic and Canon use AVCHD. Only its playlists show which files form one take; the
     * names do not. */
    { .id = "avchd",
      .display_name = "AVCHD",
      .markers = { "AVCHD/BDMV/" },
      .clip = { "BDMV/STREAM/#####.MTS", "BDMV/STREAM/#####.M2TS" },
      .report_gaps = true,
      .numbers_per_folder = true },
    /* Blackmagic (manual of the URSA Cine, p. 110) writes A001_01011200_C001.braw, and a .braw2 on
     * the second card. ProRes is a .mov file, and CinemaDNG is a folder of frames. The earliest
     * cameras use names like BMC01_1_2012-08-08_1631_C0002. A .sidecar file exists only after a
     * setting was changed. Proxy clips have the same names as their clips, in the subfolder
     * Proxy. */
    { .id = "blackmagic",
      .display_name = "Blackmagic",
      .letter = "C",
      .clip = { "@@@@_!!!!!!!!_C###.BRAW", "@@@@_!!!!!!!!_C###.BRAW2", "@@@@_!!!!!!!!_C###.MOV",
                "@@@@_!!!!!!!!_C###/", "*_!!!!-!!-!!_!!!!_C!!!!.MOV", "*_!!!!-!!-!!_!!!!_C!!!!/",
                "*.BRAW" },
      .proxy_rules = { { "PROXY/*.MP4", "*" }, { "PROXY/*.MOV", "*" } },
      .report_gaps = true },
    /* GoPro: GX010001.MP4 and GX020001.MP4 are chapters 1 and 2 of clip 0001. Older models write
     * GOPR0001.MP4 and GP010001.MP4, and loop recording writes GHAA0001.MP4. Photos share the
     * clips' numbering. The .THM and .LRV files are optional. GL010001.LRV is the proxy clip of
     * GX010001.MP4, and GOPR0001.LRV that of GOPR0001.MP4. */
    { .id = "gopro",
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
    /* DJI drones write to 100MEDIA; newer ones and the Osmo write to DJI_001 (support.dji.com,
     * "Exporting the Photos or Videos"). Photos share the clips' numbering. The .SRT and .LRF files
     * are optional. */
    { .id = "dji",
      .display_name = "DJI",
      .markers = { "!!!MEDIA/", "DCIM/DJI_!!!/" },
      .clip = { "!!!MEDIA/DJI_####.MP4", "!!!MEDIA/DJI_####.MOV", "DJI_!!!/DJI_####.MP4",
                "DJI_!!!/DJI_####.MOV", "DJI_!!!!!!!!!!!!!!_####_*.MP4",
                "DJI_!!!!!!!!!!!!!!_####_*.MOV" },
      .proxy_rules = { { "DJI_*.LRF", "DJI_*" } },
      .other_files = { "DJI_####.*", "DJI_!!!!!!!!!!!!!!_####_*" },
      .report_gaps = true,
      .numbers_per_folder = true },
    /* Phone users often delete clips, so gaps in the numbers are not reported. Since iOS 14.6,
     * there is a folder for each month, such as 202405__ or 202405_a. */
    { .id = "apple",
      .display_name = "Apple phone",
      .markers = { "DCIM/!!!APPLE/", "DCIM/!!!!!!_?/" },
      .clip = { "!!!APPLE/IMG_####.MOV", "!!!APPLE/*.MOV", "!!!APPLE/*.MP4",
                "DCIM/!!!!!!_?/IMG_####.MOV", "DCIM/!!!!!!_?/*.MOV", "DCIM/!!!!!!_?/*.MP4" },
      .numbers_per_folder = true },
    /* Android creates 100ANDRO so that a Mac finds the pictures (see ensureOSXCompatible in its
     * source). */
    { .id = "android",
      .display_name = "Android phone",
      .markers = { "DCIM/CAMERA/", "DCIM/!!!ANDRO/" },
      .clip = { "CAMERA/VID_*.MP4", "CAMERA/PXL_*.MP4", "CAMERA/!!!!!!!!_!!!!!!*.MP4",
                "CAMERA/VID!!!*.MP4", "DCIM/!!!ANDRO/*.MP4" } },
    /* Insta360 (insta.pk360.de, "File types") writes one file for each lens, marked 00 and 10, with
     * the same clip number. LRV_ files are proxy clips: 01 belongs to lens 00, and 11 to lens 10 or
     * to both lenses combined. Photos share the clips' numbering. */
    { .id = "insta360",
      .display_name = "Insta360",
      .markers = { "DCIM/CAMERA!!/" },
      .clip = { "VID_&&&&&&&&_!!!!!!_!!_###.INSV", "CAMERA!!/VID_&&&&&&&&_!!!!!!_!!_###.MP4" },
      .proxy_rules = { { "LRV_*_01_*.*", "VID_*_00_*" },
                       { "LRV_*_11_*.MP4", "VID_*_10_*" },
                       { "LRV_*_11_*.*", "VID_*_00_*" } },
      .numbers_per_folder = true },
    /* Nikon writes DSC_0001.MOV, and the user can change the first three letters (manual of the Z
     * 8, "File Naming"). A RAW clip's proxy has the same number. A Coolpix writes DSCN0001.MP4 in
     * 100NIKON. Sony phones also use DSC_, so the Android row must come first. Photos share the
     * clips' numbering. */
    { .id = "nikon",
      .display_name = "Nikon",
      .markers = { "DCIM/!!!NIKON/", "DCIM/!!!NZ_*/", "DCIM/!!!NCZ_*/" },
      .clip = { "DCIM/*/DSC_####.MOV", "DCIM/*/DSC_####.MP4", "DCIM/*/DSC_####.NEV",
                "DCIM/!!!N*/????####.MOV", "DCIM/!!!N*/????####.MP4", "DCIM/!!!N*/????####.NEV",
                "DCIM/!!!NIKON/????####.AVI" },
      .proxy_rules = { { "*.MP4", "*.NEV" } },
      .numbers_per_folder = true },
    /* Fujifilm writes DCIM/100_FUJI/DSCF0001.MOV. Photos share the clips' numbering. */
    { .id = "fujifilm",
      .display_name = "Fujifilm",
      .markers = { "DCIM/!!!_FUJI/" },
      .clip = { "!!!_FUJI/????####.MOV", "!!!_FUJI/????####.MP4", "!!!_FUJI/????####.AVI" },
      .numbers_per_folder = true },
    /* An Olympus name consists of P, month (1 to C), day and number (manual of the E-10, "Naming
     * image files"). OM System uses the same names in 100OMSYS. Photos share the clips'
     * numbering. */
    { .id = "om",
      .display_name = "OM System, Olympus",
      .markers = { "DCIM/!!!OLYMP/", "DCIM/!!!OMSYS/" },
      .clip = { "!!!OLYMP/????####.MOV", "!!!OLYMP/????####.AVI", "!!!OMSYS/????####.MOV" },
      .numbers_per_folder = true },
    /* Leica's L1000001.MOV is file 0001 of folder 100 (manual of the Q3, "Data structure"). */
    { .id = "leica",
      .display_name = "Leica",
      .markers = { "DCIM/!!!LEICA/" },
      .clip = { "!!!LEICA/????####.MOV", "!!!LEICA/????####.MP4" },
      .numbers_per_folder = true },
    /* Z CAM writes 100ZCAME/ZCAM0099_0000_201811121522.MOV (source: its HTTP API documentation).
     * The clip number is followed by the part number, which starts at 0. */
    { .id = "z-cam",
      .display_name = "Z CAM",
      .markers = { "DCIM/!!!ZCAME/" },
      .clip = { "!!!ZCAME/????####_!!!!_*.MOV", "!!!ZCAME/????####_!!!!_*.MP4", "!!!ZCAME/*.MOV",
                "!!!ZCAME/*.MP4" },
      .numbers_per_folder = true },
    /* Sigma writes to DCIM/100SIGMA (manual of the dp3 Quattro, "File numbering system"). The Sigma
     * fp numbers clips separately from photos: A001_020.MOV. We know no source that says where it
     * stores CinemaDNG. */
    { .id = "sigma",
      .display_name = "Sigma",
      .markers = { "DCIM/!!!SIGMA/" },
      .clip = { "!!!SIGMA/@@@@_###.MOV", "!!!SIGMA/*.MOV" },
      .numbers_per_folder = true },
    /* Sound Devices recorders create a folder for each day, such as 18Y12M31/A101_1.WAV, and
     * optionally a subfolder for each scene (manuals of the 552 and 788T). A MixPre writes
     * MixPre-001.WAV, with tracks like MixPre-001_1.WAV. */
    { .id = "sound-devices",
      .display_name = "Sound Devices",
      .markers = { "!!Y!!M!!/" },
      .clip = { "MIXPRE-###.WAV", "MIXPRE-###_*.WAV", "!!Y!!M!!/*.WAV", "!!Y!!M!!/*/*.WAV" },
      .numbers_per_folder = true },
    /* Zoom writes FOLDER01/ZOOM0001/ZOOM0001_Tr1.WAV. The F series creates a folder for each take,
     * such as Scene-T001.TAKE or 240512_001.TAKE. The F3 writes only files, such as
     * 210101_002_Tr1.WAV (manual, p. 61). The H8 creates a project for each take (manual, p. 7).
     * The tracks of one take count as one clip. */
    { .id = "zoom",
      .display_name = "Zoom",
      .clip = { "FOLDER&&/ZOOM####/*.WAV", "FOLDER&&/ZOOM####.WAV", "ZOOM####*.WAV",
                "&&&&&&_###.TAKE/", "*.TAKE/", "&&&&&&_###.WAV", "&&&&&&_###_TR*.WAV",
                "*.H8PRJ" } },
    /* Tascam writes TASCAM_0001_1.wav, or starts with the date, as in 240512_0001 (Portacapture X6,
     * "File name overview"). The DR series writes DR0000_0001.wav. The tracks of one take count as
     * one clip. */
    { .id = "tascam",
      .display_name = "Tascam",
      .clip = { "TASCAM_####*.WAV", "DR&&&&_####*.WAV", "&&&&&&_####.WAV", "&&&&&&_####_*.WAV" } },
    /* The Zoom F8 (manual, p. 35), Tascam's HS series and others all write names like
     * Scene001-T001.wav, so the name does not identify the manufacturer. */
    { .id = "sound-recorder", .display_name = "Sound recorder", .clip = { "*-T!!!.WAV" } },
};
const size_t sl_camera_vendor_count = sizeof sl_camera_vendors / sizeof *sl_camera_vendors;
_Static_assert(sizeof sl_camera_vendors / sizeof *sl_camera_vendors <= SL_CAMERA_VENDORS_MAX,
               "too many camera types");

/* ---- matching a path against a manufacturer's name pattern ---- */

static bool is_digit(uint8_t b)
{
    return b >= '0' && b <= '9';
}

uint8_t sl_camera_ascii_to_upper(uint8_t b)
{
    return b >= 'a' && b <= 'z' ? (uint8_t)(b - 'a' + 'A') : b;
}

uint64_t sl_camera_hash_folded_path(struct sl_view path, locale_t locale)
{
    uint32_t folded[SL_PATH_MAX];
    size_t count = 0;

    for (size_t i = 0, len = 0; i < path.len && count < SL_PATH_MAX; i += len, count++) {
        uint32_t point = sl_utf8_decode_char((struct sl_view){ path.at + i, path.len - i }, &len);
        if (len == 0) { /* An invalid UTF-8 byte gets a value that no character has. */
            folded[count] = UINT32_MAX - path.at[i];
            len = 1;
        } else if (len == 1 || locale == (locale_t)0) {
            folded[count] = point < 0x80 ? sl_camera_ascii_to_upper((uint8_t)point) : point;
        } else {
            folded[count] = (uint32_t)towupper_l((wint_t)point, locale);
        }
    }
    return XXH3_64bits(folded, count * sizeof *folded);
}

static bool is_word_char(uint8_t b)
{
    return is_digit(b) ||
           (sl_camera_ascii_to_upper(b) >= 'A' && sl_camera_ascii_to_upper(b) <= 'Z') || b == '_';
}

/* Matches one byte against one symbol of a pattern, and adds any capture to *match. */
static bool match_byte(char symbol, uint8_t b, struct sl_camera_match *match)
{
    switch (symbol) {
    case '#': /* No pattern has more than five '#' digits, so the clip number cannot overflow. */
        match->number = match->number * 10u + b - '0';
        match->digits++;
        return is_digit(b);
    case '%':
        match->part = match->part * 10u + b - '0';
        match->has_part = true;
        return is_digit(b);
    case '^':
        match->letter[0] = (char)sl_camera_ascii_to_upper(b);
        return is_word_char(b) && !is_digit(b) && b != '_';
    case '&':
    case '@':
        if (!(symbol == '&' ? is_digit(b) : is_word_char(b)) ||
            match->reel_bytes == sizeof match->reel - 1)
            return false;
        match->reel[match->reel_bytes++] = (char)sl_camera_ascii_to_upper(b);
        return true;
    case '!': return is_digit(b);
    case '?': return b != '/';
    default: return (uint8_t)symbol == sl_camera_ascii_to_upper(b);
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
    /* Backtracking is bounded: a pattern has at most two stars, and a name at most 255 bytes. */
    for (;; at++) {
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
        /* Patterns come from our own tables, never from input. */
        assert(len <= sizeof without_slash);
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
