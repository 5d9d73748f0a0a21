/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares a cut's folders and reel with the names and folders of rolls.
 */
#include "select/card_hints.h"

#include <stdio.h>
#include <string.h>

#include "select/clip_name.h"

#define DIGITS  "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyz"

static const char GENERIC[] = "/audio/avchd/bdmv/bpav/cam/camera/camera01/canonmxf/card/clip/clips/"
                              "clips001/clpr/contents/crm/"
                              "dcim/desktop/dji_001/documents/downloads/folder01/footage/home/"
                              "m4root/media/mnt/movie/movies/mp_root/"
                              "original/originals/pana_grp/pictures/private/proxies/proxy/pxroot/"
                              "raw/reel_001/rushes/sony/sound/stream/sub/"
                              "untitled/users/video/videos/volumes/xdroot/xfvc/";

const char *sl_file_name_in(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? slash + 1 : path;
}

/* If `text` ends with `end`, keeps only the first `kept` bytes of that. */
static bool shorten_end(char *text, const char *end, size_t kept)
{
    const size_t len = strlen(text), end_len = strlen(end);

    if (len < end_len || strcmp(text + len - end_len, end) != 0)
        return false;
    text[len - end_len + kept] = '\0';
    return true;
}

sl_rc sl_fold_folders(const char *path, char ret[SL_PATH_MAX + 1], struct sl_err *err)
{
    ret[0] = '/';
    SL_TRY(sl_clip_fold(path, ret + 1, SL_PATH_MAX, err));
    ret[sl_file_name_in(ret) - ret] = '\0';
    if (!shorten_end(ret, "/proxy/", 1))
        (void)shorten_end(ret, "/proxies/", 1);
    return SL_OK;
}

bool sl_leave_p2_folder(char *folders)
{
    const size_t kept = strlen("/contents/");

    return shorten_end(folders, "/contents/video/", kept) ||
           shorten_end(folders, "/contents/audio/", kept) ||
           shorten_end(folders, "/contents/avclip/", kept) ||
           shorten_end(folders, "/contents/clip/", kept);
}

static bool is_in(char c, const char *set)
{
    return c != '\0' && strchr(set, c) != NULL;
}

/* `name` has a slash on each side. DCIM's folders have three digits and five more characters. */
static bool is_generic(const char *name, size_t len)
{
    const size_t digits = strspn(name, DIGITS);

    return (len == 8 && digits == 3) || memmem(GENERIC, sizeof GENERIC, name - 1, len + 2) != NULL;
}

/* "a001" or "day2", which a folder is unlikely to contain by chance. */
static bool is_label(const char *name, size_t len)
{
    return len >= 3 && strcspn(name, DIGITS) < len && strspn(name, DIGITS) < len;
}

bool sl_hints_name_roll(const char *hints, const char *roll)
{
    const size_t len = strlen(roll);

    for (const char *at = hints; len > 0 && (at = strstr(at + 1, roll)) != NULL;) {
        if (at[-1] == '/' && at[len] == '/')
            return !is_generic(at, len);
        if (is_label(roll, len) && is_in(at[-1], "/ _-.") && is_in(at[len], "/ _-.~"))
            return true;
    }
    return false;
}

unsigned sl_hints_count_folders(const char *hints, const char *folders, bool generic)
{
    unsigned shared = 0;

    for (const char *end; folders[0] != '\0' && (end = strchr(folders + 1, '/')) != NULL;
         folders = end) {
        const size_t len = (size_t)(end - folders) - 1;
        if (memmem(hints, strlen(hints), folders, len + 2) != NULL &&
            (generic || !is_generic(folders + 1, len)))
            shared++;
    }
    return shared;
}

/* Whether only digits and single letters differ: "b002" and "a001", but not "cam2" and "day1". */
static bool is_of_series(const char *name, size_t len, const char *roll)
{
    if (strlen(roll) != len || !is_label(roll, len))
        return false;
    for (size_t i = 0; i < len; i++) {
        const bool single =
            strspn(roll + i, LETTERS) == 1 && (i == 0 || !is_in(roll[i - 1], LETTERS));
        const char *set = single ? LETTERS : DIGITS;
        if (name[i] != roll[i] && !(is_in(name[i], set) && is_in(roll[i], set)))
            return false;
    }
    return true;
}

enum sl_other_card sl_hints_other_card(const char *hints, const char *roll, const char *folders,
                                       const char *key, const struct sl_roster *cards)
{
    enum sl_other_card found = SL_OTHER_CARD_NO;

    for (const char *at = hints + 1; *at != '\0'; at++) {
        const size_t len = strcspn(at, "/"), word = strcspn(at, "/ _-.~");
        if (memmem(folders, strlen(folders), at - 1, len + 2) != NULL)
            continue; /* a roll may hold several cards, each in a folder */
        /* A clip that has the card in its own name is from that card, whatever the roll's name. */
        if (is_in(at[-1], "/ _-.") && is_of_series(at, word, roll) && strncmp(key, at, word) != 0)
            found = SL_OTHER_CARD_MAYBE;
        if (at[-1] != '/' || strncmp(key, at, len) == 0 || is_generic(at, len))
            continue;
        if (is_of_series(at, len, roll))
            return SL_OTHER_CARD_YES;
        if (sl_roster_has(cards, 0, (struct sl_view){ (const uint8_t *)at, len }))
            found = SL_OTHER_CARD_MAYBE;
    }
    return found;
}
