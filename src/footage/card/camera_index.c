/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists where each manufacturer keeps a card's index files. An extension is not enough: a clip's
 * own metadata is XML too, and cannot be made again.
 */
#include "card/camera_index.h"

#include <fnmatch.h>
#include <string.h>

#include "base/os.h"

#define INDEX_BYTES_MAX (UINT64_C(64) << 20)
#define NAMES_MAX       6u

/* A folder may be at any depth, because a disk can hold copies of several cards. */
static const struct {
    const char *folder; /* "" is the top of the card */
    const char *names[NAMES_MAX];
} INDEX_LOCATIONS[] = {
    /* Index files of Sony cameras. */
    { "M4ROOT", { "MEDIAPRO.XML", "MEDIAPRO.BUP", "STATUS.BIN", "CUEUP.XML", "DISCMETA.XML" } },
    { "XDROOT",
      { "MEDIAPRO.XML", "MEDIAPRO.BUP", "STATUS.BIN", "CUEUP.XML", "DISCMETA.XML", "INDEX.XML" } },
    { "PXROOT", { "MEDIAPRO.XML", "STATUS.BIN", "CUEUP.XML", "DISCMETA.XML" } },
    { "BPAV", { "MEDIAPRO.XML", "MEDIAPRO.BUP", "CUEUP.XML" } },
    { "PROAV", { "INDEX.XML", "INDEX.BUP", "DISCMETA.XML", "DISCINFO.XML", "DISCINFO.BUP" } },
    { "", { "MEDIAPRO.XML", "CUEUP.XML", "DISCMETA.XML" } },
    { "AVF_INFO", { "AVIN????.BNP", "AVIN????.INP", "AVIN????.INT", "PRV?????.BIN" } },
    { "DATABASE", { "DATABASE.BIN" } },
    { "SONY", { "SONYCARD.IND" } },
    /* Index files of the AVCHD format, with the long names that macOS shows. The folder CLIPINF is
     * not listed, because each of its files belongs to one clip. */
    { "BDMV", { "INDEX.BDM", "MOVIEOBJ.BDM", "index.bdmv", "MovieObject.bdmv" } },
    { "BACKUP", { "INDEX.BDM", "MOVIEOBJ.BDM", "index.bdmv", "MovieObject.bdmv" } },
    { "PLAYLIST", { "?????.MPL", "?????.mpls" } },
    { "AVCHDTN", { "THUMB.TID", "THUMB.TDT", "THUMB??.TDT" } },
    /* Index files of Canon cameras. */
    { "CANONMSC", { "*.CTG" } },
    { "EOSMISC", { "*.CTG" } },
    { "CLIPS[0-9][0-9][0-9]", { "INDEX.MIF" } },
    /* Index files of Panasonic cameras. On a P2 card, the index is next to the folder CONTENTS, in
     * a folder of any name. */
    { "*", { "LASTCLIP.TXT" } },
    { "PANA_GRP", { "INDEX.DAT", "BACKUP.TMP" } },
    /* Index files of GoPro cameras. */
    { "", { "leinfo.sav", "mdb*.db", "mdb*.bk" } },
    { "DCIM", { "leinfo.sav" } },
    { "MISC", { "leinfo.sav", "mdb*.db", "mdb*.bk", "version.txt", "card" } },
    /* Index files of Nikon, Insta360 and JVC cameras. */
    { "", { "NIKON001.DSC" } },
    { "[0-9][0-9][0-9]*", { "NC_FLLST.DAT" } },
    { "DCIM", { "fileinfo_list.list" } },
    { "MGR_INFO", { "MGR_DATA", "PRG_MGR" } },
    { "PRG???", { "PRG???.PGI" } },
};

/* Moves the last part of *path to `ret`. Returns false if it is too long for a name. */
static bool pop_last_component(struct sl_view *path, char ret[SL_NAME_READ_MAX + 1])
{
    const uint8_t *slash = memrchr(path->at, '/', path->len);
    const size_t start = slash != NULL ? (size_t)(slash - path->at) + 1 : 0;
    const size_t len = path->len - start;

    if (len > SL_NAME_READ_MAX)
        return false;
    memcpy(ret, path->at + start, len);
    ret[len] = '\0';
    path->len = start > 0 ? start - 1 : 0;
    return true;
}

bool sl_camera_is_index_file(struct sl_view path, uint64_t size)
{
    char name[SL_NAME_READ_MAX + 1], folder[SL_NAME_READ_MAX + 1];

    if (size > INDEX_BYTES_MAX || !pop_last_component(&path, name) ||
        !pop_last_component(&path, folder))
        return false;
    for (size_t i = 0; i < sizeof INDEX_LOCATIONS / sizeof *INDEX_LOCATIONS; i++) {
        if (fnmatch(INDEX_LOCATIONS[i].folder, folder, FNM_CASEFOLD) != 0)
            continue;
        for (size_t k = 0; k < NAMES_MAX && INDEX_LOCATIONS[i].names[k] != NULL; k++)
            if (fnmatch(INDEX_LOCATIONS[i].names[k], name, FNM_CASEFOLD) == 0)
                return true;
    }
    return false;
}
