/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the objects of a parcel, in any order. A damaged or truncated parcel still gives its whole
 * objects. Nothing here authenticates an object: the caller must verify its signature or its tags.
 * A parcel may also be inside a tar file, or unpacked beside its label (PARCEL-8).
 */
#pragma once

#include "base/os.h"
#include "format/parcel.h"

struct sl_parcel_reader {
    enum sl_parcel_file_type type; /* only SL_PARCEL_FILE_PARCEL has a label and objects */
    struct sl_parcel_label label;
    /* The label is damaged or truncated, so the objects were found by their tar headers and have
     * no SHA-256. The head has at most the series and the number; an unknown number is 0. */
    bool label_damaged;
    size_t whole_count;  /* this many objects end within the file; the others were cut off */
    uint64_t file_bytes; /* in a tar file: of this member */

    bool is_in_tar, is_tar_cut_short;
    /* Positions for sl_parcel_reader_open_at(). The next one is 0 at the end of the file. */
    uint64_t position, next_position;

    uint64_t start;       /* the offset of this member's content in a tar file */
    char *unpacked_label; /* its path below `dir`, if the objects are files beside it */
    int dir;
    struct sl_fd file;
    char display_name[SL_NAME_MAX + 1];
    uint64_t *offsets; /* of each object's tar header */
};

/* Opens `path` below the folder `dir`, and reads only its label. It fails only if the file cannot
 * be read. A link, a folder, a pipe or a device has the type SL_PARCEL_FILE_OTHER. */
sl_rc sl_parcel_reader_open(const struct sl_os *os, int dir, const char *path,
                            struct sl_parcel_reader *ret, struct sl_err *err);
/* Does the same for position 0. In a tar file, it opens the first parcel or archive from there. */
sl_rc sl_parcel_reader_open_at(const struct sl_os *os, int dir, const char *path, uint64_t position,
                               struct sl_parcel_reader *ret, struct sl_err *err);
/* Closes the file. A reader that is all zeros may be cleared too. */
void sl_parcel_reader_clear(struct sl_parcel_reader *reader);

/* Reads object number `index` of the label into `to`, which must hold sl_object_bytes() of its
 * kind. Returns SL_E_BROKEN if it is cut off or its tar header is wrong; the other objects can
 * still be read. After a failure, the content of `to` is undefined. */
sl_rc sl_parcel_reader_read_object(const struct sl_parcel_reader *reader, size_t index, uint8_t *to,
                                   struct sl_err *err);

/* Returns whether the label has the SHA-256 of `content`. For an object that does not verify, this
 * distinguishes damage in transit from an object that the sender packed like that. */
bool sl_parcel_reader_object_hash_matches(const struct sl_parcel_reader *reader, size_t index,
                                          const uint8_t *content);
