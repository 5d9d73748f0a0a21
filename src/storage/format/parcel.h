/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the label and the tar headers of a parcel (docs/format/parcel.md). A label
 * detects accidents, but it proves nothing: anybody can write one.
 */
#pragma once

#include "format/object_name.h"
#include "format/tar.h"

/* The usual and the largest total size of the objects in one parcel. */
#define SL_PARCEL_CONTENT_DEFAULT (UINT64_C(64) << 20)
#define SL_PARCEL_CONTENT_MAX     (UINT64_C(1) << 30)
#define SL_PARCEL_OBJECTS_MAX     16384u
#define SL_PARCEL_NUMBER_MAX      9999999u
#define SL_PARCEL_COURIER_BASE    500000u /* a courier's series begins after this number */
#define SL_PARCEL_SERIES_BYTES    4u
#define SL_PARCEL_SERIES_TEXT     9u  /* in hex, with NUL */
#define SL_PARCEL_NAME_TEXT       32u /* "3fa9c01e-000012.bin", with NUL */

/* Random bytes that identify the parcels of one sender and one production. */
struct sl_parcel_series {
    uint8_t bytes[SL_PARCEL_SERIES_BYTES];
};

/* The position of a parcel in its series: 1 <= since <= first <= number <= count. */
struct sl_parcel_head {
    struct sl_parcel_series series;
    uint32_t number;
    uint32_t first, count; /* the first and the last number of the run that planned this parcel */
    uint32_t since;        /* the receiver needs no parcel with a lower number */
    uint32_t twin;         /* another parcel of this run with the same entries, or 0 */
};

struct sl_parcel_object {
    struct sl_id keeper;
    struct sl_object object;
    uint8_t sha256[SL_SHA256_BYTES];
};

struct sl_parcel_label {
    struct sl_parcel_head head;
    struct sl_parcel_object *objects; /* owned; in the order of the file */
    size_t object_count;
    size_t capacity; /* the label has this many rows; those without an object are blank */
};
void sl_parcel_label_clear(struct sl_parcel_label *label);

void sl_parcel_series_text(const struct sl_parcel_series *series, char ret[SL_PARCEL_SERIES_TEXT]);
bool sl_parcel_series_equal(const struct sl_parcel_series *a, const struct sl_parcel_series *b);
/* Write "SERIES-NUMBER.bin", and the same with another extension. */
void sl_parcel_file_name(const struct sl_parcel_series *series, uint32_t number,
                         char ret[SL_PARCEL_NAME_TEXT]);
void sl_parcel_name_with_extension(const struct sl_parcel_series *series, uint32_t number,
                                   const char *extension, char ret[SL_PARCEL_NAME_TEXT]);
/* Reads the "SERIES-NUMBER" at the start of `name`, and ignores whatever follows. */
bool sl_parcel_name_parse(struct sl_view name, struct sl_parcel_series *series, uint32_t *number);

bool sl_parcel_head_is_valid(const struct sl_parcel_head *head);
/* Returns the size of a label with its tar header and padding: the offset of the first object. */
size_t sl_parcel_label_bytes(size_t capacity);
/* Returns the size of a whole parcel that has no blank rows. */
uint64_t sl_parcel_file_bytes(size_t entries, size_t shards);

/* Appends the first sl_parcel_label_bytes() bytes of a parcel. */
sl_rc sl_parcel_label_encode(const struct sl_parcel_label *label, struct sl_buf *out,
                             struct sl_err *err);
/* Decodes the first block of a parcel, and sets only the series, the number and the capacity.
 * Returns SL_E_BROKEN for any other block. */
sl_rc sl_parcel_label_header_decode(struct sl_view block, struct sl_parcel_label *ret,
                                    struct sl_err *err);
/* Decodes exactly the bytes that sl_parcel_label_encode() writes, or returns SL_E_BROKEN. */
sl_rc sl_parcel_label_decode(struct sl_view in, struct sl_parcel_label *ret, struct sl_err *err);
/* Writes the tar header that an unpacked label of `bytes` bytes had. Returns false if `start` is
 * not the beginning of a label. */
bool sl_parcel_label_restore_header(struct sl_view start, uint64_t bytes,
                                    uint8_t ret[SL_TAR_BLOCK]);

/* Encode and decode the block before an object. It does not contain the SHA-256. */
sl_rc sl_parcel_object_header_encode(const struct sl_parcel_object *object,
                                     uint8_t ret[SL_TAR_BLOCK], struct sl_err *err);
sl_rc sl_parcel_object_header_decode(struct sl_view block, struct sl_parcel_object *ret,
                                     struct sl_err *err);

enum sl_parcel_file_type {
    SL_PARCEL_FILE_OTHER,
    SL_PARCEL_FILE_PARCEL,  /* begins like a parcel, but may be damaged or truncated */
    SL_PARCEL_FILE_NEWER,   /* a parcel of a later version of the format */
    SL_PARCEL_FILE_ARCHIVE, /* zip, gzip, 7z or rar: it may contain parcels */
    SL_PARCEL_FILE_BLANK,   /* empty or zeros, like a download that has not finished */
};
#define SL_PARCEL_IDENTIFY_BYTES (2 * SL_TAR_BLOCK)
/* Identifies a file by its first SL_PARCEL_IDENTIFY_BYTES, or by all of a shorter file. */
enum sl_parcel_file_type sl_parcel_identify(struct sl_view start);
