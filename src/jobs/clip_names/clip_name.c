/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes clip keys, by which stored files are matched with names that users type or edited
 * timelines contain. It normalises the text, and removes extensions, frame numbers and the suffixes
 * that editing programs add. camera_names.c has the cameras' rules.
 */
#include "clip_names/clip_name.h"

#include <string.h>

#include "base/extensions.h"
#include "clip_names/camera_names.h"
#include "text/text.h"

#define NUMBER_DIGITS_MAX 18u /* a number with this many digits fits in 64 bits */

/* A .braw2 file is no clip by itself: it is the half of one that went to a second card. */
#define VIDEO_EXTS SL_EXTENSIONS_VIDEO "|braw2"

static bool is_one_of(const char *text, const char *const *list, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (strcmp(text, list[i]) == 0)
            return true;
    return false;
}

bool sl_clip_name_is_footage_ext(const char *extension)
{
    return sl_extensions_include(VIDEO_EXTS "|" SL_EXTENSIONS_SOUND "|" SL_EXTENSIONS_FRAME,
                                 extension);
}

/* ---- normalising clip names, and classifying their extensions ---- */

#define IS_IN(word, list) is_one_of(word, list, sizeof(list) / sizeof *(list))

static const char *const RAW_VIDEO_EXTS[] = { "braw", "braw2", "crm", "nev", "r3d" };
static const char *const RENDERED_EXTS[] = {
    "bmp", "cin", "j2c", "jp2", "png", "tga", "tif", "tiff"
};
static const char *const PHOTO_EXTS[] = { "arw",  "cr2", "cr3", "gif", "gpr", "heic", "heif", "hif",
                                          "jpeg", "jpg", "nef", "orf", "raf", "rw2",  "webp" };

static enum sl_clip_role role_of_extension(const char *extension)
{
    if (sl_extensions_include(SL_EXTENSIONS_FRAME, extension) || IS_IN(extension, RENDERED_EXTS) ||
        IS_IN(extension, PHOTO_EXTS))
        return SL_CLIP_STILL;
    if (sl_extensions_include(SL_EXTENSIONS_SOUND, extension))
        return SL_CLIP_SOUND;
    if (sl_extensions_include(SL_EXTENSIONS_PROXY, extension))
        return SL_CLIP_PROXY;
    return sl_extensions_include(VIDEO_EXTS, extension) ? SL_CLIP_VIDEO : SL_CLIP_OTHER;
}

bool sl_clip_name_is_video_ext(const char *extension)
{
    return role_of_extension(extension) == SL_CLIP_VIDEO;
}

struct name_builder {
    char *text;
    size_t len, capacity;
};

static sl_rc append_word(void *ctx, const char *word, const char *written, unsigned gap,
                         struct sl_err *err)
{
    struct name_builder *builder = ctx;
    const size_t len = strlen(word);

    (void)written;
    (void)err;
    if (len == 0 || builder->len + len + 2 > builder->capacity)
        return SL_OK;
    if (builder->len > 0)
        builder->text[builder->len++] = (gap & SL_GAP_PATH) != 0 ? '/' : ' ';
    memcpy(builder->text + builder->len, word, len + 1);
    builder->len += len;
    return SL_OK;
}

sl_rc sl_clip_name_normalise(const char *text, char *ret, size_t capacity, struct sl_err *err)
{
    struct name_builder builder = { .text = ret, .capacity = capacity };

    ret[0] = '\0';
    return sl_text_for_each_word_in_name(sl_view_of(text), append_word, &builder, err);
}

/* Leaves one byte free, because replace_number_with_hash_sign() may append a '#'. */
static void copy_key(char to[SL_CLIP_KEY_BYTES], const char *from)
{
    const size_t len = strnlen(from, SL_CLIP_KEY_BYTES - 2);

    memcpy(to, from, len);
    to[len] = '\0';
}

/* Moves back from `end` over the characters that are in `set`, and returns the resulting index. */
static size_t skip_back_over(const char *text, size_t end, const char *set)
{
    while (end > 0 && strchr(set, text[end - 1]) != NULL)
        end--;
    return end;
}

#define DIGITS     "0123456789"
#define SEPARATORS " ._-"

/* The resulting `folder` begins and ends with a slash. */
static sl_rc split_normalised_path(const char *path, char folder[SL_SCANNED_NAME_BYTES],
                                   char name[SL_CLIP_KEY_BYTES], struct sl_err *err)
{
    folder[0] = '/';
    SL_TRY(sl_clip_name_normalise(path, folder + 1, SL_SCANNED_NAME_BYTES - 1, err));
    char *last = strrchr(folder, '/') + 1;
    copy_key(name, last);
    *last = '\0';
    /* Remove a final dot, because the name may have been the last word of a sentence. */
    name[skip_back_over(name, strlen(name), ". ")] = '\0';
    return SL_OK;
}

/* Removes the extension from `name`, and returns what it says about the file. */
static struct sl_clip_traits split_off_extension(char *name)
{
    struct sl_clip_traits traits = { .role = SL_CLIP_OTHER };
    const size_t end = strlen(name),
                 at = skip_back_over(name, end, "abcdefghijklmnopqrstuvwxyz" DIGITS);

    if (at < 2 || at == end || end - at >= SL_CLIP_EXTENSION_BYTES || name[at - 1] != '.')
        return traits;
    memcpy(traits.extension, name + at, end - at);
    name[skip_back_over(name, at - 1, " ")] = '\0';
    traits.role = role_of_extension(traits.extension);
    traits.raw = IS_IN(traits.extension, RAW_VIDEO_EXTS);
    return traits;
}

static const char *const PROXY_WORDS[] = { "proxy", "proxies", "prox", "prx", "pxy", "lowres" };

/* Removes one suffix that an editing program added, such as "_proxy" or ".new.01". Returns false if
 * there is none. */
static bool strip_editor_suffix(char *name)
{
    /* The suffixes that Avid adds are ordinary words, so they count only after a dot: "car_new" is
     * not "car". */
    static const char *const after_dot[] = { "new", "old",      "sub",        "sync",
                                             "grp", "exported", "transcoded", "consolidated" };
    static const char *const anywhere[] = { "copy", "subclip", "merged", "fcp" };
    char word[16];
    const size_t end = skip_back_over(name, skip_back_over(name, strlen(name), DIGITS), SEPARATORS);
    const size_t start = skip_back_over(name, end, "abcdefghijklmnopqrstuvwxyz");
    const size_t kept = skip_back_over(name, start, SEPARATORS);

    if (kept == 0 || kept == start || end - start >= sizeof word)
        return false;
    memcpy(word, name + start, end - start);
    word[end - start] = '\0';
    if (!IS_IN(word, anywhere) && !IS_IN(word, PROXY_WORDS) &&
        !(name[start - 1] == '.' && IS_IN(word, after_dot)))
        return false;
    name[kept] = '\0';
    return true;
}

/* ---- distinguishing the frames of a sequence from numbered stills ---- */

static uint64_t parse_leading_number(const char *text)
{
    uint64_t number = 0;

    for (size_t i = 0; i < NUMBER_DIGITS_MAX && text[i] >= '0' && text[i] <= '9'; i++)
        number = number * 10 + (uint64_t)(text[i] - '0');
    return number;
}

/* Removes the frame number, which begins at `at`, so that all frames of a sequence get the same
 * key. A name that is only a number becomes "#". */
static void strip_frame_number(char *key, size_t at)
{
    key[skip_back_over(key, at, SEPARATORS)] = '\0';
    if (key[0] == '\0')
        memcpy(key, "#", 2);
}

static void replace_number_with_hash_sign(char *key, size_t at)
{
    memcpy(key + skip_back_over(key, at, SEPARATORS), "#", 2);
}

static bool is_last_folder_named(const char *folder, const char *name, size_t len)
{
    const size_t end = strlen(folder) - 1;

    return end > len && folder[end - len - 1] == '/' && memcmp(folder + end - len, name, len) == 0;
}

/* Photos are numbered just like the frames of a sequence. For a format that is used for both, such
 * as DNG, the name or the folder must therefore decide. */
static bool is_sequence_frame(const char *folder, const char *stem, size_t at,
                              const char *extension)
{
    const size_t prefix = skip_back_over(stem, at, SEPARATORS);
    const bool dng = strcmp(extension, "dng") == 0;

    if (strlen(stem + at) < 4)
        return false;
    if (sl_extensions_include(SL_EXTENSIONS_FRAME, extension) && !dng)
        return true;
    if (sl_camera_name_is_photo(folder, stem))
        return false;
    if (dng)
        return prefix < at || at == 0;
    return IS_IN(extension, RENDERED_EXTS) &&
           ((at > 0 && stem[at - 1] == '.') || is_last_folder_named(folder, stem, prefix));
}

/* ---- computing a stored file's clip key (the name that a clip's files share) ---- */

static void classify_picture(const char *folder, struct sl_clip_file *file)
{
    const size_t end = strlen(file->stem), at = skip_back_over(file->stem, end, DIGITS);

    if (is_sequence_frame(folder, file->stem, at, file->traits.extension)) {
        file->traits.role = SL_CLIP_FRAME;
        strip_frame_number(file->key, at);
    } else if (at < end && end - at <= NUMBER_DIGITS_MAX) {
        file->traits.number = parse_leading_number(file->stem + at);
        copy_key(file->series, file->stem);
        replace_number_with_hash_sign(file->series, at);
    }
}

/* Changes the folder of a proxy clip to that of its original. */
static void strip_proxy_folder(char *folder)
{
    if (is_last_folder_named(folder, "proxy", strlen("proxy")))
        folder[strlen(folder) - strlen("proxy/")] = '\0';
}

sl_rc sl_clip_name_describe(const char *path, struct sl_clip_file *ret, struct sl_err *err)
{
    char folder[SL_SCANNED_NAME_BYTES];

    SL_TRY(split_normalised_path(path, folder, ret->stem, err));
    ret->traits = split_off_extension(ret->stem);
    ret->series[0] = '\0';
    copy_key(ret->key, ret->stem);
    ret->is_shrunk_sound =
        ret->traits.role == SL_CLIP_SOUND && is_last_folder_named(folder, "proxy", strlen("proxy"));
    if (ret->is_shrunk_sound)
        strip_proxy_folder(folder);
    if (ret->traits.role == SL_CLIP_STILL) {
        classify_picture(folder, ret);
        return SL_OK;
    }
    if (ret->traits.role == SL_CLIP_VIDEO &&
        (strstr(folder, "/proxy/") != NULL || strstr(folder, "/proxies/") != NULL)) {
        ret->traits.role = SL_CLIP_PROXY;
        strip_proxy_folder(folder);
        if (strstr(ret->key, "proxy") != NULL)
            (void)strip_editor_suffix(ret->key);
    }
    sl_camera_name_to_clip_key(folder, ret->key, &ret->traits);
    return SL_OK;
}

/* ---- building the clip keys to look up for a name that was typed or found in a timeline ---- */

static void add_key(struct sl_clip_keys *keys, const struct sl_clip_key *key)
{
    if (keys->count == SL_CLIP_KEYS_MAX)
        return;
    keys->at[keys->count] = *key;
    keys->at[keys->count++].derived |= key->traits.role == SL_CLIP_PROXY;
}

struct frame_pattern {
    size_t at;    /* the offset of the pattern in the name */
    size_t width; /* the number of digits in a frame number; 0 if unknown */
    uint64_t first, last;
};

/* Finds a placeholder for frame numbers at the end of a name: "####", "@@@@", "%04d", "$F4", or
 * "[0001-0240]", whose brackets became spaces when the name was normalised. */
static bool find_frame_number_placeholder(const char *name, struct frame_pattern *ret)
{
    const size_t end = strlen(name), digits = skip_back_over(name, end, DIGITS);
    size_t at = skip_back_over(name, end, "#@");

    *ret = (struct frame_pattern){ .at = at, .width = end - at, .last = UINT64_MAX };
    if (at < end)
        return true;
    if (end > 1 && name[end - 1] == 'd') {
        at = skip_back_over(name, end - 1, DIGITS);
        ret->at = at > 0 ? at - 1 : 0;
        ret->width = (size_t)parse_leading_number(name + at);
        return name[ret->at] == '%';
    }
    if (digits >= 2 && strncmp(name + digits - 2, "$f", 2) == 0) {
        ret->at = digits - 2;
        return true;
    }
    if (digits == end || digits < 2 || name[digits - 1] != '-')
        return false;
    at = skip_back_over(name, digits - 1, DIGITS);
    *ret = (struct frame_pattern){ .at = skip_back_over(name, at, " "),
                                   .width = end - digits,
                                   .first = parse_leading_number(name + at),
                                   .last = parse_leading_number(name + digits) };
    return at < digits - 1 && (at == 0 || name[at - 1] == ' ');
}

static void add_keys_for_frame_pattern(struct sl_clip_keys *keys, const struct sl_clip_key *exact,
                                       const struct frame_pattern *pattern)
{
    struct sl_clip_key key = *exact;

    key.scope = SL_CLIP_FRAMES;
    strip_frame_number(key.key, pattern->at);
    add_key(keys, &key);
    key = *exact;
    key.scope = SL_CLIP_SERIES;
    key.first = pattern->first;
    key.last = pattern->last;
    replace_number_with_hash_sign(key.key, pattern->at);
    add_key(keys, &key);
}

/* In "G001%04d", the digits before the pattern are the start of each file's number. */
static bool extend_pattern_over_digits(const char *name, struct frame_pattern *pattern)
{
    const size_t at = skip_back_over(name, pattern->at, DIGITS);
    uint64_t scale = 1;

    if (at == pattern->at || pattern->width == 0 || pattern->width > NUMBER_DIGITS_MAX ||
        pattern->at - at + pattern->width > NUMBER_DIGITS_MAX)
        return false;
    for (size_t i = 0; i < pattern->width; i++)
        scale *= 10;
    const uint64_t base = parse_leading_number(name + at) * scale;
    pattern->at = at;
    pattern->first += base;
    pattern->last = base + (pattern->last < scale ? pattern->last : scale - 1);
    return true;
}

static void add_frame_keys(struct sl_clip_keys *keys, const struct sl_clip_key *exact)
{
    const size_t end = strlen(exact->key), at = skip_back_over(exact->key, end, DIGITS);
    struct frame_pattern pattern;

    if (find_frame_number_placeholder(exact->key, &pattern)) {
        add_keys_for_frame_pattern(keys, exact, &pattern);
        if (extend_pattern_over_digits(exact->key, &pattern))
            add_keys_for_frame_pattern(keys, exact, &pattern);
    } else if (end - at >= 4 && (exact->traits.role == SL_CLIP_STILL ||
                                 (exact->traits.extension[0] == '\0' && at > 0))) {
        struct sl_clip_key key = *exact;
        key.scope = SL_CLIP_FRAMES;
        strip_frame_number(key.key, at);
        add_key(keys, &key);
    }
}

/* Adds the name itself as a key, then the keys of the clips to which a file of that name may
 * belong. */
static void add_keys_for_name(struct sl_clip_keys *keys, const char *folder,
                              const struct sl_clip_key *exact)
{
    struct sl_clip_key key = *exact;

    sl_camera_name_to_clip_key(folder, key.key, &key.traits);
    const bool changed = strcmp(key.key, exact->key) != 0;
    if (changed)
        add_key(keys, exact);
    add_key(keys, &key);
    if (!changed && sl_camera_name_guess_clip_key(key.key, &key.traits)) {
        key.scope = key.traits.part > 0 ? SL_CLIP_PARTS : SL_CLIP_ANY;
        add_key(keys, &key);
    }
    add_frame_keys(keys, exact);
}

/* A media extension may remain after a suffix or another extension was removed, as in
 * "C0001.MP4.new.01" and "C0001.MP4.mov". */
static bool strip_media_extension(struct sl_clip_key *key)
{
    const char *dot = strrchr(key->key, '.');

    if (dot == NULL || dot == key->key || role_of_extension(dot + 1) == SL_CLIP_OTHER)
        return false;
    key->traits = split_off_extension(key->key);
    return true;
}

sl_rc sl_clip_name_make_lookup_keys(const char *written, struct sl_clip_keys *ret,
                                    struct sl_err *err)
{
    char folder[SL_SCANNED_NAME_BYTES];
    struct sl_clip_key full_name = { .scope = SL_CLIP_ANY };

    SL_TRY(split_normalised_path(written, folder, full_name.key, err));
    strip_proxy_folder(folder);
    struct sl_clip_key key = full_name;
    key.traits = split_off_extension(key.key);
    ret->count = 0;
    add_keys_for_name(ret, folder, &key);
    if (key.traits.role == SL_CLIP_OTHER && key.traits.extension[0] != '\0') {
        /* Also try the full name, because the dot may not start an extension: "Scene 1.2". */
        key = full_name;
        add_keys_for_name(ret, folder, &key);
    }
    key.derived = true;
    while (ret->count < SL_CLIP_KEYS_MAX &&
           (strip_media_extension(&key) || strip_editor_suffix(key.key)))
        add_keys_for_name(ret, folder, &key);
    return SL_OK;
}

/* ---- finding what was added to a stored file's name ---- */

bool sl_clip_name_starts_with(const char *name, const char *stem)
{
    const size_t len = strlen(stem);

    return strncmp(name, stem, len) == 0 && strchr(SEPARATORS, name[len]) != NULL;
}

/* Any word counts as the mark of another file, unless it is known to be harmless. A number belongs
 * to the word before it. */
static void classify_suffix_words(const char *rest, bool is_file, struct sl_clip_suffix *ret)
{
    /* An editing program gives these names to further clips of one file. */
    static const char *const same_file[] = { "sub", "subclip", "sync", "grp", "merged" };
    char word[SL_CLIP_KEY_BYTES], *to = ret->of_copy;

    for (size_t len = 0; *rest != '\0'; rest += len) {
        const size_t gap = strspn(rest, SEPARATORS);
        len = gap + strcspn(rest + gap, SEPARATORS);
        memcpy(word, rest + gap, len - gap);
        word[len - gap] = '\0';
        if (*rest == '.' && role_of_extension(word) != SL_CLIP_OTHER)
            continue;
        const size_t letters = skip_back_over(word, len - gap, DIGITS);
        size_t skipped = 0;
        word[letters] = '\0';
        if (IS_IN(word, PROXY_WORDS)) {
            ret->names_proxy = true;
            to = ret->of_proxy;
            skipped = gap + letters;
        } else if (letters > 0) {
            to = !is_file && IS_IN(word, same_file) ? NULL : ret->of_copy;
        }
        if (to != NULL)
            memcpy(to + strlen(to), rest + skipped, len - skipped);
    }
}

sl_rc sl_clip_name_find_suffix(const char *written, const char *stem, struct sl_clip_suffix *ret,
                               struct sl_err *err)
{
    char folder[SL_SCANNED_NAME_BYTES], name[SL_CLIP_KEY_BYTES];
    struct sl_clip_key bare = { .scope = SL_CLIP_ANY };

    SL_TRY(split_normalised_path(written, folder, name, err));
    copy_key(bare.key, name);
    const bool is_file = strip_media_extension(&bare) || folder[1] != '\0';
    if (stem == NULL || !sl_clip_name_starts_with(name, stem)) {
        while (strip_media_extension(&bare) || strip_editor_suffix(bare.key))
            continue;
        stem = bare.key;
    }
    *ret = (struct sl_clip_suffix){ 0 };
    classify_suffix_words(name + strlen(stem), is_file, ret);
    return SL_OK;
}

bool sl_clip_name_key_matches(const struct sl_clip_key *key, const struct sl_clip_traits *file)
{
    const struct sl_clip_traits *written = &key->traits;
    const bool same_extension =
        written->extension[0] == '\0' || strcmp(written->extension, file->extension) == 0;

    if (key->scope == SL_CLIP_SERIES)
        return same_extension && file->role == SL_CLIP_STILL && file->number >= key->first &&
               file->number <= key->last;
    /* A CinemaDNG clip includes the WAV file next to its frames. */
    if (key->scope == SL_CLIP_FRAMES && file->role == SL_CLIP_SOUND)
        return strcmp(written->extension, "dng") == 0;
    if (key->scope == SL_CLIP_FRAMES)
        return file->role == SL_CLIP_FRAME &&
               (same_extension || !IS_IN(written->extension, PHOTO_EXTS));
    if (key->scope == SL_CLIP_PARTS && file->part == 0)
        return false;
    if (written->codec != 0 && file->codec != 0 && written->codec != file->codec)
        return false;
    if (file->role == SL_CLIP_OTHER || file->role == SL_CLIP_STILL)
        return same_extension && (written->codec == 0 || written->codec == 'p');
    /* Footage is often converted for editing, so a different extension does not rule out a
     * match. */
    return same_extension || sl_extensions_include(SL_EXTENSIONS_FRAME, written->extension) ||
           (written->role != SL_CLIP_OTHER && written->role != SL_CLIP_STILL);
}
