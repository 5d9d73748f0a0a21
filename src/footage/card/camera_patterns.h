/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The table of camera manufacturers and its pattern syntax. Used only by this module and its tests.
 *
 * A pattern is matched against as many trailing components of a path as it has, ignoring ASCII
 * case. Its special characters are:
 *
 *   #  a digit of the clip number       @  a letter, digit or '_' of the reel name
 *   ^  the letter before that number    &  a digit of the reel name
 *   %  a digit of the part number       !  any digit
 *   ?  any one byte except '/'          *  zero or more bytes except '/' (at most two uses)
 *
 * A pattern that ends in '/' matches folders; any other matches files.
 */
#pragma once

#include <locale.h>

#include "card/card.h"

#define SL_CAMERA_REEL_BYTES 16u

/* Path suffixes of a proxy clip that the camera writes, and of its original. In `proxy`, '*'
 * matches any bytes except '/', and '!' matches a digit. In `clip`, each '*' repeats the same
 * bytes, and any extension matches if none is given. */
struct sl_camera_proxy_rule {
    const char *proxy, *clip;
};

struct sl_camera_vendor {
    const char *id, *display_name;
    const char *letter;         /* shown before a clip number if the pattern has no '^' */
    const char *markers[3];     /* folders that identify the manufacturer even without clips */
    const char *clip[8];        /* patterns for a clip, or for one file of a clip */
    const char *other_files[2]; /* other files that take a number from the same series */
    const char *sidecar[3];     /* a file written next to every clip; only if that is certain */
    struct sl_camera_proxy_rule proxy_rules[5]; /* proxy patterns, tried in order */
    bool sidecar_counted; /* sidecars cannot be matched to clips, so only the counts are compared */
    bool report_gaps;     /* numbers are consecutive unless a clip is deleted in the camera */
    bool numbers_per_folder; /* numbering restarts in every folder */
};

struct sl_camera_match {   /* the captures of a pattern */
    uint32_t number, part; /* 0 if the pattern has none */
    unsigned digits;       /* digits in the number; 0 if there is none */
    bool has_part;
    char letter[2]; /* the capture of '^', or "" */
    size_t reel_bytes;
    char reel[SL_CAMERA_REEL_BYTES];
};

extern const struct sl_camera_vendor sl_camera_vendors[];
extern const size_t sl_camera_vendor_count;
#define SL_CAMERA_VENDORS_MAX 32u

/* Returns whether `path` matches `pattern`. On a match, *ret holds the captures. */
bool sl_camera_match_pattern(const char *pattern, struct sl_view path, bool is_folder,
                             struct sl_camera_match *ret);

/* Folds a letter's case as case-insensitive file systems do. ASCII only. */
uint8_t sl_camera_ascii_to_upper(uint8_t b);
/* Returns a case-insensitive hash of a path. ASCII letters are always folded. If `locale` is a
 * UTF-8 locale, so is every other letter that has a Unicode upper case, as on exFAT and macOS.
 * Invalid UTF-8 bytes are hashed unchanged. A deliberate collision causes only a wrong remark. */
uint64_t sl_camera_hash_folded_path(struct sl_view path, locale_t locale);
