/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises clip names, so that a name in an editing project can be matched with the file from the
 * card.
 */
#pragma once

#include "select/name_scanner.h"

#define SL_ENDING_BYTES 8u

struct sl_clip_name {
    /* lower case, one space between words; without the extension and any frame or part number */
    char key[SL_MENTION_BYTES];
    char ending[SL_ENDING_BYTES]; /* the extension without its dot, or "" */
};
/* Split a lower-case name, as sl_mentions_read() gives it, into key and extension. */
void sl_clip_name_of(const char *name, struct sl_clip_name *ret);
/* Whether this is the extension of a file from a camera or recorder, or of a converted copy. */
bool sl_clip_is_footage(const char *ending);
/* Whether the extension or the folder marks a proxy clip written by the camera. */
bool sl_clip_is_copy(const char *ending, const char *folder);

/* sl_clip_shape() reduces a name to its pattern ("A001C003" becomes "a000a000"), to test whether it
 * looks like the names of clips. */
#define SL_CLIP_SHAPE 64u
void sl_clip_shape(const char *key, char ret[SL_CLIP_SHAPE]);
