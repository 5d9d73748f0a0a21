/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The matcher of clip names, for `ls`, `restore`, `hand-over` and `--used-in`. A stored file has a
 * key, which it shares with the other files of its clip. A written name has a list of keys: the
 * first one that a stored file has, and that sl_clip_name_key_matches() accepts, is the match. Two
 * cards can have the same key. docs/reference/clip-names.md has the rules.
 */
#pragma once

#include "clip_names/name_scanner.h"

#define SL_CLIP_EXTENSION_BYTES 8u
#define SL_CLIP_KEY_BYTES       1024u /* holds any name of 255 characters */
#define SL_CLIP_KEYS_MAX        16u

enum sl_clip_role {
    SL_CLIP_OTHER, /* not media: a thumbnail, subtitles, a document */
    SL_CLIP_VIDEO, /* a whole clip, or one part of a spanned clip */
    SL_CLIP_FRAME, /* one frame of a sequence */
    SL_CLIP_SOUND, /* a recorder's file, or one of P2's sound files */
    SL_CLIP_INDEX, /* P2's XML file, which joins picture and sound; it comes with them */
    SL_CLIP_PROXY, /* has the key of its original */
    SL_CLIP_STILL,
};

struct sl_clip_traits { /* small and without pointers, so that tables can hold it */
    enum sl_clip_role role;
    /* the extension in lower case, without its dot, or "" */
    char extension[SL_CLIP_EXTENSION_BYTES];
    char codec;      /* GoPro's second letter, which the key lacks, or 0 */
    bool raw;        /* camera RAW: the original even if a cut names the MP4 or MOV next to it */
    uint32_t part;   /* of a spanned clip, from 1; 0 if the name has none */
    uint64_t number; /* of a still that has a `series` */
};

/* All text is in lower case and NFC, with one space between words. */
struct sl_clip_file {
    struct sl_clip_traits traits;
    char stem[SL_CLIP_KEY_BYTES]; /* its own name without the extension */
    char key[SL_CLIP_KEY_BYTES];
    /* A second key of a numbered still, or "". Only a frame range or pattern leads to it. */
    char series[SL_CLIP_KEY_BYTES];
    bool is_shrunk_sound; /* it is sound in a folder "Proxy" */
};
/* Describes the stored file with this path in its roll. Fails only if out of memory. */
sl_rc sl_clip_name_describe(const char *path, struct sl_clip_file *ret, struct sl_err *err);

enum sl_clip_scope { SL_CLIP_ANY, SL_CLIP_PARTS, SL_CLIP_FRAMES, SL_CLIP_SERIES };
struct sl_clip_key {
    char key[SL_CLIP_KEY_BYTES];
    /* What the name says. If it has a `part` that no stored file has, that part is missing. */
    struct sl_clip_traits traits;
    enum sl_clip_scope scope; /* the files that this key can mean */
    bool derived;             /* the name is that of a proxy clip, or had a suffix */
    uint64_t first, last;     /* the numbers of SL_CLIP_SERIES */
};
struct sl_clip_keys { /* about 17 KiB */
    size_t count;
    struct sl_clip_key at[SL_CLIP_KEYS_MAX];
};
/* Lists the keys to try for a name or path as a person, a cut or sl_name_scanner_find_clip_names()
 * gives it. The name as written is first, so there is at least one. Fails only if out of memory. */
sl_rc sl_clip_name_make_lookup_keys(const char *written, struct sl_clip_keys *ret,
                                    struct sl_err *err);
/* Returns whether `key` can mean a stored file that has the same text as its `key` or `series`. */
bool sl_clip_name_key_matches(const struct sl_clip_key *key, const struct sl_clip_traits *file);

/* Returns whether a normalised name is `stem`, or `stem` with further words. */
bool sl_clip_name_starts_with(const char *name, const char *stem);

struct sl_clip_suffix {               /* the examples are for "C0001 copy_Proxy_2.mov" */
    char of_copy[SL_CLIP_KEY_BYTES];  /* " copy" */
    char of_proxy[SL_CLIP_KEY_BYTES]; /* "_2" */
    bool names_proxy;
};
/* Finds what a name or path adds to a stored file's stem. If `stem` is NULL or is not the start of
 * the name, only the suffixes that a lookup removes are found. Fails only if out of memory. */
sl_rc sl_clip_name_find_suffix(const char *written, const char *stem, struct sl_clip_suffix *ret,
                               struct sl_err *err);

/* Returns whether files with this extension can hold video. */
bool sl_clip_name_is_video_ext(const char *extension);

/* Normalises a name or path like a key (lower case, NFC, single spaces), with '/' between folders.
 * Words that do not fit are left out. Fails only if out of memory. */
sl_rc sl_clip_name_normalise(const char *text, char *ret, size_t capacity, struct sl_err *err);

/* Returns whether this is the extension of a file from a camera or recorder, or of a converted
 * copy. */
bool sl_clip_name_is_footage_ext(const char *extension);
