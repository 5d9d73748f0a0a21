/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the label and the tar headers of a parcel. Each decoder reads the values,
 * encodes them again and compares the bytes, so it accepts nothing that the encoder does not write.
 */
#include "format/parcel.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "format/field_writer.h"

#define MAGIC        "# safelight parcel "
#define CHECK_PREFIX "# check "
#define HASH_DIGITS  SL_HEX_LEN(SL_SHA256_BYTES)
#define PATH_BYTES   ((size_t)SL_ID_TEXT + SL_OBJECT_TEXT - 1)
#define HEAD_BYTES   ((size_t)119)
#define ROW_BYTES    (HASH_DIGITS + 2 + PATH_BYTES + 1)
#define CHECK_BYTES  (sizeof CHECK_PREFIX - 1 + HASH_DIGITS + 1)

#define TAR_SIZE_OFFSET 124u
#define TAR_SIZE_DIGITS 11u

static bool starts_with(struct sl_view in, const char *prefix)
{
    return in.len >= strlen(prefix) && memcmp(in.at, prefix, strlen(prefix)) == 0;
}

static sl_rc require(bool condition, struct sl_err *err)
{
    return condition ? SL_OK : sl_fail(err, SL_E_BROKEN, _("the parcel is damaged"));
}

static sl_rc require_equal(struct sl_view a, struct sl_view b, struct sl_err *err)
{
    return require(a.len == b.len && memcmp(a.at, b.at, a.len) == 0, err);
}

/* ---- names and sizes ---- */

void sl_parcel_series_text(const struct sl_parcel_series *series, char ret[SL_PARCEL_SERIES_TEXT])
{
    sl_hex_encode((struct sl_view){ series->bytes, sizeof series->bytes }, ret);
    ret[SL_PARCEL_SERIES_TEXT - 1] = '\0';
}

bool sl_parcel_series_equal(const struct sl_parcel_series *a, const struct sl_parcel_series *b)
{
    return memcmp(a->bytes, b->bytes, sizeof a->bytes) == 0;
}

void sl_parcel_name_with_extension(const struct sl_parcel_series *series, uint32_t number,
                                   const char *extension, char ret[SL_PARCEL_NAME_TEXT])
{
    char text[SL_PARCEL_SERIES_TEXT];

    sl_parcel_series_text(series, text);
    (void)snprintf(ret, SL_PARCEL_NAME_TEXT, "%s-%06" PRIu32 ".%.8s", text, number, extension);
}

void sl_parcel_file_name(const struct sl_parcel_series *series, uint32_t number,
                         char ret[SL_PARCEL_NAME_TEXT])
{
    sl_parcel_name_with_extension(series, number, "bin", ret);
}

bool sl_parcel_name_parse(struct sl_view name, struct sl_parcel_series *series, uint32_t *number)
{
    struct sl_parcel_series parsed;
    size_t digits = 0;

    if (name.len == 0 ||
        !sl_hex_decode(sl_view_until(&name, '-'), parsed.bytes, sizeof parsed.bytes))
        return false;
    while (digits < name.len && name.at[digits] >= '0' && name.at[digits] <= '9')
        digits++;
    const uint64_t value = sl_view_number((struct sl_view){ name.at, digits });
    if (digits < 6 || value == 0 || value > SL_PARCEL_NUMBER_MAX)
        return false;
    *series = parsed;
    *number = (uint32_t)value;
    return true;
}

bool sl_parcel_head_is_valid(const struct sl_parcel_head *head)
{
    const bool twin_in_run = head->first <= head->twin && head->twin <= head->count;

    return 1 <= head->since && head->since <= head->first && head->first <= head->number &&
           head->number <= head->count && head->count <= SL_PARCEL_NUMBER_MAX &&
           (head->twin == 0 || (twin_in_run && head->twin != head->number));
}

static size_t label_text_bytes(size_t capacity)
{
    return HEAD_BYTES + capacity * ROW_BYTES + CHECK_BYTES;
}

size_t sl_parcel_label_bytes(size_t capacity)
{
    return SL_TAR_BLOCK + label_text_bytes(capacity) + sl_tar_padding(label_text_bytes(capacity));
}

uint64_t sl_parcel_file_bytes(size_t entries, size_t shards)
{
    return sl_parcel_label_bytes(entries + shards) +
           (uint64_t)entries * (SL_TAR_BLOCK + SL_STORED_ENTRY_BYTES) +
           (uint64_t)shards * (SL_TAR_BLOCK + SL_SHARD_BYTES) + SL_TAR_END_BYTES;
}

static void format_path(const struct sl_parcel_object *object, char ret[PATH_BYTES + 1])
{
    sl_id_text(&object->keeper, ret);
    ret[SL_ID_TEXT - 1] = '/';
    sl_object_name_text(&object->object, ret + SL_ID_TEXT);
}

static bool read_path(struct sl_cur *c, struct sl_parcel_object *ret)
{
    return sl_id_parse(sl_cur_take(c, SL_ID_TEXT - 1), &ret->keeper, NULL) == SL_OK &&
           sl_cur_u8(c) == '/' &&
           sl_object_name_parse(sl_cur_take(c, SL_OBJECT_TEXT - 1), &ret->object, NULL) == SL_OK;
}

/* ---- tar headers ---- */

static sl_rc encode_header(const char *path, size_t bytes, uint8_t ret[SL_TAR_BLOCK],
                           struct sl_err *err)
{
    const struct sl_tar_entry entry = { .path = sl_view_of(path), .mode = 0600, .bytes = bytes };
    struct sl_buf out = sl_buf_fixed(ret, SL_TAR_BLOCK);

    return sl_tar_write_headers(&entry, &out, err);
}

sl_rc sl_parcel_object_header_encode(const struct sl_parcel_object *object,
                                     uint8_t ret[SL_TAR_BLOCK], struct sl_err *err)
{
    char path[PATH_BYTES + 1];

    format_path(object, path);
    return encode_header(path, sl_object_bytes(object->object.kind), ret, err);
}

sl_rc sl_parcel_object_header_decode(struct sl_view block, struct sl_parcel_object *ret,
                                     struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(block);
    struct sl_parcel_object object = { 0 };
    uint8_t expected[SL_TAR_BLOCK];

    SL_TRY(require(read_path(&c, &object), err));
    SL_TRY(sl_parcel_object_header_encode(&object, expected, err));
    SL_TRY(require_equal(block, (struct sl_view){ expected, sizeof expected }, err));
    *ret = object;
    return SL_OK;
}

static sl_rc encode_label_header(const struct sl_parcel_label *label, uint8_t ret[SL_TAR_BLOCK],
                                 struct sl_err *err)
{
    char name[SL_PARCEL_NAME_TEXT];

    sl_parcel_name_with_extension(&label->head.series, label->head.number, "sha256", name);
    return encode_header(name, label_text_bytes(label->capacity), ret, err);
}

sl_rc sl_parcel_label_header_decode(struct sl_view block, struct sl_parcel_label *ret,
                                    struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(block);
    struct sl_parcel_label label = { 0 };
    uint8_t expected[SL_TAR_BLOCK];
    uint64_t bytes = 0;

    const struct sl_view name = sl_cur_take(&c, TAR_SIZE_OFFSET);
    SL_TRY(require(sl_parcel_name_parse(name, &label.head.series, &label.head.number), err));
    for (unsigned i = 0; i < TAR_SIZE_DIGITS; i++)
        bytes = bytes * 8 + (sl_cur_u8(&c) & 7u);
    SL_TRY(require(bytes >= label_text_bytes(0) && bytes <= label_text_bytes(SL_PARCEL_OBJECTS_MAX),
                   err));
    label.capacity = ((size_t)bytes - label_text_bytes(0)) / ROW_BYTES;
    SL_TRY(encode_label_header(&label, expected, err));
    SL_TRY(require_equal(block, (struct sl_view){ expected, sizeof expected }, err));
    *ret = label;
    return SL_OK;
}

/* ---- the label ---- */

void sl_parcel_label_clear(struct sl_parcel_label *label)
{
    free(label->objects);
    *label = (struct sl_parcel_label){ 0 };
}

static bool is_valid_label(const struct sl_parcel_label *label)
{
    uint64_t content = 0;

    for (size_t i = 0; i < label->object_count; i++)
        content += sl_object_bytes(label->objects[i].object.kind);
    return sl_parcel_head_is_valid(&label->head) && label->object_count <= label->capacity &&
           label->capacity <= SL_PARCEL_OBJECTS_MAX && content <= SL_PARCEL_CONTENT_MAX;
}

static void write_head(struct sl_writer *writer, const struct sl_parcel_head *head)
{
    char series[SL_PARCEL_SERIES_TEXT], text[2 * HEAD_BYTES];

    sl_parcel_series_text(&head->series, series);
    (void)snprintf(text, sizeof text,
                   MAGIC "1\n"
                         "# series %s\n"
                         "# number %07" PRIu32 "\n"
                         "# first %07" PRIu32 "\n"
                         "# count %07" PRIu32 "\n"
                         "# since %07" PRIu32 "\n"
                         "# twin %07" PRIu32 "\n",
                   series, head->number, head->first, head->count, head->since, head->twin);
    sl_writer_view(writer, sl_view_of(text));
}

/* Writes a blank row if `object` is NULL. */
static void write_row(struct sl_writer *writer, const struct sl_parcel_object *object)
{
    char row[ROW_BYTES];

    memset(row, ' ', sizeof row);
    row[0] = '#';
    if (object != NULL) {
        sl_hex_encode((struct sl_view){ object->sha256, sizeof object->sha256 }, row);
        format_path(object, row + HASH_DIGITS + 2);
    }
    row[ROW_BYTES - 1] = '\n';
    sl_writer_bytes(writer, row, sizeof row);
}

/* Writes the hash of the text so far, so that a damaged number is never taken for another one. */
static void write_check(struct sl_writer *writer)
{
    const size_t start = writer->begin + SL_TAR_BLOCK;
    uint8_t hash[SL_SHA256_BYTES];
    char digits[HASH_DIGITS];

    if (writer->rc != SL_OK)
        return;
    sl_sha256_of((struct sl_view){ writer->out->at + start, writer->out->len - start }, hash);
    sl_hex_encode((struct sl_view){ hash, sizeof hash }, digits);
    sl_writer_view(writer, sl_view_of(CHECK_PREFIX));
    sl_writer_bytes(writer, digits, sizeof digits);
    sl_writer_u8(writer, '\n');
}

sl_rc sl_parcel_label_encode(const struct sl_parcel_label *label, struct sl_buf *out,
                             struct sl_err *err)
{
    static const uint8_t zeros[SL_TAR_BLOCK];
    struct sl_writer writer = sl_writer_to(out, err);
    uint8_t header[SL_TAR_BLOCK];

    if (!is_valid_label(label))
        return sl_fail(err, SL_E_USAGE, _("a parcel has an invalid number or size"));
    SL_TRY(encode_label_header(label, header, err));
    sl_writer_bytes(&writer, header, sizeof header);
    write_head(&writer, &label->head);
    for (size_t i = 0; i < label->capacity; i++)
        write_row(&writer, i < label->object_count ? &label->objects[i] : NULL);
    write_check(&writer);
    sl_writer_bytes(&writer, zeros, sl_tar_padding(label_text_bytes(label->capacity)));
    return sl_writer_finish(&writer);
}

/* Consumes the line "# KEY VALUE". The value UINT32_MAX means that it is not a number. */
static uint32_t read_number_line(struct sl_view *text)
{
    struct sl_view line = sl_view_until(text, '\n');

    (void)sl_view_until(&line, ' ');
    (void)sl_view_until(&line, ' ');
    const uint64_t value = sl_view_number(line);
    return value < UINT32_MAX ? (uint32_t)value : UINT32_MAX;
}

static void read_head(struct sl_view text, struct sl_parcel_head *head)
{
    /* The first line is constant, and the series in the second is known from the tar header. */
    (void)sl_view_until(&text, '\n');
    (void)sl_view_until(&text, '\n');
    head->number = read_number_line(&text);
    head->first = read_number_line(&text);
    head->count = read_number_line(&text);
    head->since = read_number_line(&text);
    head->twin = read_number_line(&text);
}

static bool read_row(struct sl_cur row, struct sl_parcel_object *ret)
{
    return sl_hex_decode(sl_cur_take(&row, HASH_DIGITS), ret->sha256, sizeof ret->sha256) &&
           sl_view_is(sl_cur_take(&row, 2), "  ") && read_path(&row, ret);
}

sl_rc sl_parcel_label_decode(struct sl_view in, struct sl_parcel_label *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_label) label = { 0 };
    SL_AUTO_CLEAR(buf) expected = sl_buf_upto(in.len);
    struct sl_cur c = sl_cur_over(in);

    SL_TRY(sl_parcel_label_header_decode(sl_cur_take(&c, SL_TAR_BLOCK), &label, err));
    SL_TRY(require(in.len == sl_parcel_label_bytes(label.capacity), err));
    read_head(sl_cur_take(&c, HEAD_BYTES), &label.head);
    label.objects = calloc(label.capacity + 1, sizeof *label.objects);
    if (label.objects == NULL)
        return sl_fail_memory(err);
    while (label.object_count < label.capacity &&
           read_row(sl_cur_part(&c, ROW_BYTES), &label.objects[label.object_count]))
        label.object_count++;
    SL_TRY(require(is_valid_label(&label), err));
    SL_TRY(sl_parcel_label_encode(&label, &expected, err));
    SL_TRY(require_equal(in, sl_buf_view(&expected), err));
    *ret = label;
    label.objects = NULL;
    return SL_OK;
}

/* ---- parcels among other files ---- */

bool sl_parcel_label_restore_header(struct sl_view start, uint64_t bytes, uint8_t ret[SL_TAR_BLOCK])
{
    static const char PREFIX[] = MAGIC "1\n# series ";
    struct sl_cur c = sl_cur_over(start);
    struct sl_parcel_head head = { 0 };
    char name[SL_PARCEL_NAME_TEXT];

    if (bytes > label_text_bytes(SL_PARCEL_OBJECTS_MAX) ||
        !sl_view_is(sl_cur_take(&c, strlen(PREFIX)), PREFIX) ||
        !sl_hex_decode(sl_cur_take(&c, SL_PARCEL_SERIES_TEXT - 1), head.series.bytes,
                       sizeof head.series.bytes))
        return false;
    read_head(start, &head);
    sl_parcel_name_with_extension(&head.series, head.number, "sha256", name);
    return encode_header(name, (size_t)bytes, ret, NULL) == SL_OK;
}

enum sl_parcel_file_type sl_parcel_identify(struct sl_view start)
{
    static const char *const ARCHIVES[] = { "PK\3\4", "\x1f\x8b\x08", "7z\xbc\xaf", "Rar!\x1a" };
    struct sl_cur c = sl_cur_over(start);
    struct sl_parcel_label label;

    const struct sl_view header = sl_cur_take(&c, SL_TAR_BLOCK);
    /* Either of the first two blocks identifies a parcel, because the other may be damaged. */
    if (starts_with(sl_cur_take(&c, strlen(MAGIC)), MAGIC)) {
        struct sl_view rest = sl_cur_take(&c, c.left);
        const uint64_t version = rest.len > 0 ? sl_view_number(sl_view_until(&rest, '\n')) : 1;
        return version > 1 && version != UINT64_MAX ? SL_PARCEL_FILE_NEWER : SL_PARCEL_FILE_PARCEL;
    }
    if (sl_parcel_label_header_decode(header, &label, NULL) == SL_OK)
        return SL_PARCEL_FILE_PARCEL;
    for (size_t i = 0; i < sizeof ARCHIVES / sizeof *ARCHIVES; i++)
        if (starts_with(start, ARCHIVES[i]))
            return SL_PARCEL_FILE_ARCHIVE;
    return sl_view_is_all_zero(start) ? SL_PARCEL_FILE_BLANK : SL_PARCEL_FILE_OTHER;
}
