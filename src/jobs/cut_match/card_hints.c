/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out which card a clip in an edited timeline came from, by comparing its folders and reel
 * name with the names and folders of rolls.
 */
#include "cut_match/card_hints.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "card/camera.h"
#include "clip_names/clip_name.h"

#define DIGITS  "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyz"

/* The numbers of cards that are shot at about the same time differ by no more than this. */
#define NEARBY_CARDS 9u

/* These names do not identify a card, and nor do those of recording formats. */
static const char GENERIC_FOLDERS[] =
    "/audio/bdmv/cam/camera/camera01/card/clip/clips/clips001/clpr/desktop/dji_001/documents/"
    "downloads/folder01/footage/home/media/mnt/movie/movies/original/originals/pictures/private/"
    "proxies/proxy/pxroot/raw/reel_001/rushes/sony/sound/stream/sub/untitled/users/video/videos/"
    "volumes/";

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
           sl_camera_is_format_folder((struct sl_view){ (const uint8_t *)name, len }) ||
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

/* `name` is one name between slashes. */
static bool is_label_in_any_folder(const char *name, const char *folders)
{
    char own[SL_PATH_MAX + 1];

    for (const char *at = folders + 1, *end; (end = strchr(at, '/')) != NULL; at = end + 1) {
        (void)snprintf(own, sizeof own, "%.*s", (int)(end - at), at);
        if (sl_card_hints_mention_roll(name, own))
            return true;
    }
    (void)snprintf(own, sizeof own, "%.*s", (int)strlen(name) - 2, name + 1);
    return sl_card_hints_mention_roll(folders, own);
}

static void measure_tail(const char *hints, size_t folder_bytes, const char *roll,
                         const char *folders, struct sl_card_agreement *ret)
{
    char stored[2 * SL_PATH_MAX + 2];
    const size_t len = (size_t)snprintf(stored, sizeof stored, "/%s%s", roll, folders);
    size_t same = 1;

    for (; same < len && same < folder_bytes &&
           stored[len - 1 - same] == hints[folder_bytes - 1 - same];
         same++)
        ret->tail += stored[len - 1 - same] == '/' ? 1 : 0;
    ret->is_whole = same >= strlen(folders);
    ret->is_as_restored = same == len;
}

struct sl_card_agreement sl_card_hints_compare(const char *hints, size_t folder_bytes,
                                               const char *roll, const char *folders)
{
    struct sl_card_agreement found = { 0 };
    char name[SL_PATH_MAX + 1];

    if (folders[0] != '/') /* The paged index gives zeros after an I/O error. */
        return found;
    /* Of more than 64 names, the first ones are shifted out. */
    for (const char *at = hints, *end; (end = strchr(at + 1, '/')) != NULL; at = end) {
        (void)snprintf(name, sizeof name, "%.*s", (int)(end - at) + 1, at);
        const bool is_roll = sl_card_hints_mention_roll(name, roll);
        const bool is_folder = strstr(folders, name) != NULL;
        const bool is_named =
            is_roll ||
            (is_folder && !is_folder_common_to_all_cards(at + 1, (size_t)(end - at) - 1));
        found.names_roll |= is_roll;
        found.shared = found.shared << 1 | is_folder;
        found.named = found.named << 1 | is_named;
        found.alike = found.alike << 1 | (is_named || is_label_in_any_folder(name, folders));
    }
    measure_tail(hints, folder_bytes, roll, folders, &found);
    return found;
}

/* In the next six functions, a name starts after a slash and ends at the next one. */
static bool has_folder(const char *folders, const char *name)
{
    return memmem(folders, strlen(folders), name - 1, strcspn(name, "/") + 2) != NULL;
}

static bool has_three_digits_after(const char *prefix, const char *name)
{
    return strncmp(name, prefix, strlen(prefix)) == 0 &&
           strspn(name + strlen(prefix), DIGITS) == 3 &&
           !is_char_in_set(name[strlen(prefix) + 3], LETTERS);
}

/* Does not count the " 2", " (2)", " copy" or " - copy" that a file manager adds to a duplicate. */
static size_t length_without_copy_suffix(const char *name)
{
    const size_t len = strcspn(name, "/ ");
    const char *rest = name + len + strspn(name + len, " -()" DIGITS);

    return *rest == '/' || strncmp(rest, "cop", 3) == 0 ? len : strcspn(name, "/");
}

/* Recognises a format's folder, any folder in DCIM, and "100canon", "dji_002", "clips002" or an
 * iPhone's "202605__" anywhere, even as "100canon copy". `name` points into `folders`. */
static bool is_camera_folder(const char *folders, const char *name)
{
    static const char DCIM[] = "/dcim/";
    const size_t digits = strspn(name, DIGITS), parent = strlen(DCIM);

    return sl_camera_is_format_folder(
               (struct sl_view){ (const uint8_t *)name, strcspn(name, "/") }) ||
           has_three_digits_after("dji_", name) || has_three_digits_after("clips", name) ||
           ((size_t)(name - folders) >= parent && memcmp(name - parent, DCIM, parent) == 0) ||
           (length_without_copy_suffix(name) == 8 && strcspn(name, "/ -.") == 8 && name[0] != '0' &&
            (digits == 3 || (digits == 6 && name[6] == '_' && strncmp(name, "20", 2) == 0)));
}

/* Returns 'b' for "cam b", "camera_b" or "b-cam", and '\0' for a name of any other form. */
static char get_camera_letter(const char *name)
{
    static const char CAMERAS[] = "abcdefgh" DIGITS; /* so that "camp" is no camera */
    char compact[sizeof "camerab"] = "";
    size_t len = 0;

    for (; *name != '/'; name++) {
        if (len == sizeof compact - 1)
            return '\0';
        if (!is_char_in_set(*name, " _-"))
            compact[len++] = *name;
    }
    if (len != strlen("camb") && len != strlen("camerab"))
        return '\0';
    if (strncmp(compact, "camera", len - 1) == 0 && is_char_in_set(compact[len - 1], CAMERAS))
        return compact[len - 1];
    if (strncmp(compact + 1, "camera", len - 1) == 0 && is_char_in_set(compact[0], CAMERAS))
        return compact[0];
    return '\0';
}

/* Returns true if the names differ only in their numbers and in at most one letter, or name two
 * cameras. */
static bool are_sibling_folders(const char *a, const char *b)
{
    const char camera_a = get_camera_letter(a), camera_b = get_camera_letter(b);
    unsigned differences = 0;

    if (camera_a != '\0' && camera_b != '\0')
        return camera_a != camera_b;
    while (*a != '/' && *b != '/') {
        const size_t a_digits = strspn(a, DIGITS), b_digits = strspn(b, DIGITS);
        if ((a_digits > 0) != (b_digits > 0))
            return false;
        differences += a_digits == 0 && *a != *b ? 1 : 0;
        a += a_digits > 0 ? a_digits : 1;
        b += b_digits > 0 ? b_digits : 1;
    }
    return *a == *b && differences <= 1;
}

bool sl_card_hints_name_other_folder(const char *hints, const char *roll, const char *folders,
                                     const char *key)
{
    for (const char *hint = hints + 1, *end; (end = strchr(hint, '/')) != NULL; hint = end + 1) {
        const bool is_drive_letter = end == hints + 2 && *hint >= 'c';
        const size_t len = (size_t)(end - hint);
        const bool is_clip_name = len >= 4 && strncmp(key, hint, len) == 0;
        const bool is_roll = len == strlen(roll) && memcmp(hint, roll, len) == 0;
        if (is_drive_letter || is_clip_name || is_roll || has_folder(folders, hint))
            continue;
        for (const char *own = folders + 1; folders[0] != '\0' && strchr(own, '/') != NULL;
             own = strchr(own, '/') + 1)
            if (!has_folder(hints, own) &&
                (are_sibling_folders(hint, own) ||
                 (is_camera_folder(hints, hint) && is_camera_folder(folders, own))))
                return true;
    }
    return false;
}

static bool is_named_by_person(const char *name)
{
    return !is_folder_common_to_all_cards(name, strcspn(name, "/"));
}

bool sl_card_hints_leave_stored_path(const char *hints, const char *folders,
                                     const struct sl_name_index *stored)
{
    bool lacks_folder = false, is_below_parent = false;

    for (const char *own = folders + 1; folders[0] != '\0' && strchr(own, '/') != NULL;
         own = strchr(own, '/') + 1)
        lacks_folder |= is_named_by_person(own) && !has_folder(hints, own);
    for (const char *hint = hints + 1, *end; lacks_folder && (end = strchr(hint, '/')) != NULL;
         hint = end + 1) {
        const struct sl_view name = { (const uint8_t *)hint, (size_t)(end - hint) };
        const bool is_own = has_folder(folders, hint);
        if (is_named_by_person(hint) && !is_own &&
            (is_below_parent || sl_name_index_has(stored, 0, name)))
            return true;
        is_below_parent = is_own && is_named_by_person(hint);
    }
    return false;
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

static uint64_t leading_number(const char *text)
{
    return sl_view_number((struct sl_view){ (const uint8_t *)text, strspn(text, DIGITS) });
}

/* Cards are counted from 001, so "b017" is a card. "c300" is one only near a roll such as "b298",
 * of the same or an adjacent camera letter. The two names must be of the same series. */
static bool is_numbered_like_card(const char *name, const char *roll)
{
    const size_t at = strcspn(roll, DIGITS);
    const uint64_t a = leading_number(name + at), b = leading_number(roll + at);

    return name[at] == '0' ||
           ((a > b ? a - b : b - a) <= NEARBY_CARDS && abs(name[0] - roll[0]) <= 1);
}

enum sl_other_card sl_card_hints_suggest_other_card(const char *hints, const char *roll,
                                                    const char *folders, const char *key,
                                                    const struct sl_name_index *cards)
{
    enum sl_other_card found = SL_OTHER_CARD_NO;
    bool lookalike = false;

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
        const bool same_series = is_same_label_series(at, len, roll);
        const bool stored =
            sl_name_index_has(cards, 0, (struct sl_view){ (const uint8_t *)at, len });
        if (same_series && (stored || is_numbered_like_card(at, roll)))
            return SL_OTHER_CARD_YES;
        lookalike |= same_series;
        if (stored)
            found = SL_OTHER_CARD_MAYBE;
    }
    return lookalike ? SL_OTHER_CARD_LOOKALIKE : found;
}
