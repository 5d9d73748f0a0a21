/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out which card a clip in an edited timeline came from, by comparing its folders and reel
 * name with the names and folders of rolls.
 */
#include "select/card_hints.h"

#include <stdio.h>
#include <string.h>

#include "select/clip_name.h"

#define DIGITS  "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyz"

static const char GENERIC_FOLDERS[] =
    "/audio/avchd/bdmv/bpav/cam/camera/camera01/canonmxf/card/clip/clips/"
    "clips001/clpr/contents/crm/"
    "dcim/desktop/dji_001/documents/downloads/folder01/footage/home/"
    "m4root/media/mnt/movie/movies/mp_root/"
    "original/originals/pana_grp/pictures/private/proxies/proxy/pxroot/"
    "raw/reel_001/rushes/sony/sound/stream/sub/"
    "untitled/users/video/videos/volumes/xdroot/xfvc/";

const char *sl_card_hints_basename(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? slash + 1 : path;
}

/* If `text` ends with `suffix`, keeps only the first `kept` bytes of the suffix and returns
 * true. */
static bool truncate_suffix(char *text, const char *suffix, size_t kept)
{
    const size_t len = strlen(text), suffix_len = strlen(suffix);

    if (len < suffix_len || strcmp(text + len - suffix_len, suffix) != 0)
        return false;
    text[len - suffix_len + kept] = '\0';
    return true;
}

sl_rc sl_card_hints_folders_of_path(const char *path, char ret[SL_PATH_MAX + 1], struct sl_err *err)
{
    ret[0] = '/';
    SL_TRY(sl_clip_name_normalise(path, ret + 1, SL_PATH_MAX, err));
    ret[sl_card_hints_basename(ret) - ret] = '\0';
    if (!truncate_suffix(ret, "/proxy/", 1))
        (void)truncate_suffix(ret, "/proxies/", 1);
    return SL_OK;
}

bool sl_card_hints_strip_p2_folder(char *folders)
{
    const size_t kept = strlen("/contents/");

    return truncate_suffix(folders, "/contents/video/", kept) ||
           truncate_suffix(folders, "/contents/audio/", kept) ||
           truncate_suffix(folders, "/contents/avclip/", kept) ||
           truncate_suffix(folders, "/contents/clip/", kept);
}

static bool is_char_in_set(char c, const char *set)
{
    return c != '\0' && strchr(set, c) != NULL;
}

/* Returns true for a folder name that any card may have, including DCIM's subfolders such as
 * "100canon". `name` must have a slash on each side. */
static bool is_folder_common_to_all_cards(const char *name, size_t len)
{
    const size_t digits = strspn(name, DIGITS);

    return (len == 8 && digits == 3) ||
           memmem(GENERIC_FOLDERS, sizeof GENERIC_FOLDERS, name - 1, len + 2) != NULL;
}

/* A label mixes letters and digits, like "a001" or "day2", so a folder's name is unlikely to
 * contain it by chance. */
static bool resembles_card_label(const char *name, size_t len)
{
    return len >= 3 && strcspn(name, DIGITS) < len && strspn(name, DIGITS) < len;
}

bool sl_card_hints_mention_roll(const char *hints, const char *roll)
{
    const size_t len = strlen(roll);

    for (const char *at = hints; len > 0 && (at = strstr(at + 1, roll)) != NULL;) {
        if (at[-1] == '/' && at[len] == '/')
            return !is_folder_common_to_all_cards(at, len);
        if (resembles_card_label(roll, len) && is_char_in_set(at[-1], "/ _-.") &&
            is_char_in_set(at[len], "/ _-.~"))
            return true;
    }
    return false;
}

unsigned sl_card_hints_count_shared_dirs(const char *hints, const char *folders,
                                         bool include_generic)
{
    unsigned shared = 0;

    for (const char *end; folders[0] != '\0' && (end = strchr(folders + 1, '/')) != NULL;
         folders = end) {
        const size_t len = (size_t)(end - folders) - 1;
        if (memmem(hints, strlen(hints), folders, len + 2) != NULL &&
            (include_generic || !is_folder_common_to_all_cards(folders + 1, len)))
            shared++;
    }
    return shared;
}

/* Returns true if the two names differ only in digits and single letters: "b002" and "a001", but
 * not "cam2" and "day1". */
static bool is_same_label_series(const char *name, size_t len, const char *roll)
{
    if (strlen(roll) != len || !resembles_card_label(roll, len))
        return false;
    for (size_t i = 0; i < len; i++) {
        const bool single =
            strspn(roll + i, LETTERS) == 1 && (i == 0 || !is_char_in_set(roll[i - 1], LETTERS));
        const char *set = single ? LETTERS : DIGITS;
        if (name[i] != roll[i] && !(is_char_in_set(name[i], set) && is_char_in_set(roll[i], set)))
            return false;
    }
    return true;
}

enum sl_other_card sl_card_hints_suggest_other_card(const char *hints, const char *roll,
                                                    const char *folders, const char *key,
                                                    const struct sl_name_index *cards)
{
    enum sl_other_card found = SL_OTHER_CARD_NO;

    for (const char *at = hints + 1; *at != '\0'; at++) {
        const size_t len = strcspn(at, "/"), word_len = strcspn(at, "/ _-.~");
        /* The stored clip is in a folder of this name too, so the name does not mean another card.
         * One roll may hold several cards, each in a folder. */
        if (memmem(folders, strlen(folders), at - 1, len + 2) != NULL)
            continue;
        /* A clip whose own name starts with a card's label is from that card, whatever the roll is
         * called. */
        if (is_char_in_set(at[-1], "/ _-.") && is_same_label_series(at, word_len, roll) &&
            strncmp(key, at, word_len) != 0)
            found = SL_OTHER_CARD_MAYBE;
        if (at[-1] != '/' || strncmp(key, at, len) == 0 || is_folder_common_to_all_cards(at, len))
            continue;
        if (is_same_label_series(at, len, roll))
            return SL_OTHER_CARD_YES;
        if (sl_name_index_has(cards, 0, (struct sl_view){ (const uint8_t *)at, len }))
            found = SL_OTHER_CARD_MAYBE;
    }
    return found;
}
