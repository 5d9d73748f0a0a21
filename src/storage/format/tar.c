/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes ustar headers, and a pax header for any name, size or time that ustar cannot represent.
 * Reads a single header; tar_reader.c reads an archive.
 */
#include "format/tar.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "base/utf8.h"

#define NAME_BYTES      100u
#define CHECKSUM_OFFSET 148u
#define CHECKSUM_BYTES  8u
#define OCTAL_MAX       UINT64_C(077777777777) /* the largest value of the size and time fields */
#define RECORDS_MAX     (SL_PATH_MAX + SL_ALIAS_MAX + 256u)

/* Every field of a ustar header is text. */
struct ustar_header {
    char name[NAME_BYTES], mode[8], uid[8], gid[8], size[12], mtime[12], checksum[8], type;
    char link[NAME_BYTES], magic[6], version[2], user[32], group[32], major[8], minor[8];
    char prefix[155], padding[12];
};
_Static_assert(sizeof(struct ustar_header) == SL_TAR_BLOCK, "a header is one block");

/* Each record is "LENGTH KEY=VALUE\n", where LENGTH includes its own digits. */
struct pax_records {
    char at[RECORDS_MAX];
    size_t len;
};

size_t sl_tar_padding(uint64_t bytes)
{
    return (size_t)(-bytes % SL_TAR_BLOCK);
}

static void add_pax_record(struct pax_records *r, const char *key, const char *value)
{
    /* The 3 extra bytes are the space, the '=' and the newline. */
    size_t content_len = strlen(key) + strlen(value) + 3, len = content_len + 1;

    while (len != content_len + (size_t)snprintf(NULL, 0, "%zu", len))
        len = content_len + (size_t)snprintf(NULL, 0, "%zu", len);
    if (len < sizeof r->at - r->len)
        r->len +=
            (size_t)snprintf(r->at + r->len, sizeof r->at - r->len, "%zu %s=%s\n", len, key, value);
}

/* Makes the fallback name for programs that ignore pax headers: the end of the path, in printable
 * ASCII. */
static void make_ascii_name(const char *path, char ret[NAME_BYTES + 1])
{
    size_t len = strlen(path);

    (void)snprintf(ret, NAME_BYTES + 1, "%s", path + (len > NAME_BYTES ? len - NAME_BYTES : 0));
    for (char *c = ret; *c != '\0'; c++)
        if (*c < ' ' || *c > '~')
            *c = '_';
}

static void write_octal_field(char *out, size_t size, uint64_t value)
{
    char text[24];

    (void)snprintf(text, sizeof text, "%0*" PRIo64, (int)size - 1, value);
    memcpy(out, text, size);
}

static sl_rc write_ustar_header(char type, const char *name, const struct sl_tar_entry *e,
                                uint64_t size, struct sl_buf *out, struct sl_err *err)
{
    struct ustar_header h = { .type = type, .magic = "ustar", .version = { '0', '0' } };
    const uint8_t *bytes = (const uint8_t *)&h;
    unsigned checksum = 0;

    memcpy(h.name, name, strnlen(name, sizeof h.name));
    write_octal_field(h.mode, sizeof h.mode, e->mode & 0777u);
    write_octal_field(h.uid, sizeof h.uid, 0);
    write_octal_field(h.gid, sizeof h.gid, 0);
    write_octal_field(h.size, sizeof h.size, size <= OCTAL_MAX ? size : 0);
    write_octal_field(h.mtime, sizeof h.mtime,
                      e->mtime_s >= 0 && (uint64_t)e->mtime_s <= OCTAL_MAX ? (uint64_t)e->mtime_s
                                                                           : 0);
    memset(h.checksum, ' ', sizeof h.checksum);
    for (size_t i = 0; i < sizeof h; i++)
        checksum += bytes[i];
    /* The checksum field has six digits, a NUL, and one of the spaces written above. */
    write_octal_field(h.checksum, sizeof h.checksum - 1, checksum);
    return sl_buf_put(out, (struct sl_view){ bytes, sizeof h }, err);
}

/* Adds a record for each value that a ustar header cannot hold: a long or non-ASCII name, a large
 * size, or a time that is fractional or out of range. */
static void collect_pax_records(const struct sl_tar_entry *e, const char *path,
                                const char *ascii_name, struct pax_records *r)
{
    char value[48];
    bool negative_fraction = e->mtime_s < 0 && e->mtime_ns > 0;
    int64_t s = negative_fraction ? -(e->mtime_s + 1) : e->mtime_s;
    uint32_t ns = negative_fraction ? 1000000000u - e->mtime_ns : e->mtime_ns;

    if (!sl_utf8_is_valid(sl_view_of(path)))
        add_pax_record(r, "hdrcharset", "BINARY");
    if (strcmp(path, ascii_name) != 0)
        add_pax_record(r, "path", path);
    if (e->bytes > OCTAL_MAX) {
        (void)snprintf(value, sizeof value, "%" PRIu64, e->bytes);
        add_pax_record(r, "size", value);
    }
    if (ns == 0 && s >= 0 && (uint64_t)s <= OCTAL_MAX)
        return;
    (void)snprintf(value, sizeof value, "%s%" PRId64 ".%09" PRIu32, negative_fraction ? "-" : "", s,
                   ns);
    add_pax_record(r, "mtime", value);
}

sl_rc sl_tar_write_headers(const struct sl_tar_entry *e, struct sl_buf *out, struct sl_err *err)
{
    static const uint8_t zeroes[SL_TAR_BLOCK];
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32], ascii_name[NAME_BYTES + 1];
    struct pax_records r = { .len = 0 };

    int len = snprintf(path, sizeof path, "%.*s%s", (int)e->path.len, (const char *)e->path.at,
                       e->is_folder ? "/" : "");
    if (len < 0 || (size_t)len >= sizeof path)
        return sl_fail(err, SL_E_USAGE, _("a path is too long for a tar archive"));
    make_ascii_name(path, ascii_name);
    collect_pax_records(e, path, ascii_name, &r);
    if (r.len > 0) {
        SL_TRY(write_ustar_header('x', "PaxHeader", e, r.len, out, err));
        SL_TRY(sl_buf_put(out, (struct sl_view){ (const uint8_t *)r.at, r.len }, err));
        SL_TRY(sl_buf_put(out, (struct sl_view){ zeroes, sl_tar_padding(r.len) }, err));
    }
    return write_ustar_header(e->is_folder ? '5' : '0', ascii_name, e, e->is_folder ? 0 : e->bytes,
                              out, err);
}

/* ---- Reading a header that any program wrote ---- */

/* The field has optional leading spaces and octal digits, and may end with a space or a zero
 * byte. */
static bool parse_octal_field(struct sl_view in, uint64_t *ret)
{
    size_t i = 0, digits = 0;

    *ret = 0;
    while (i < in.len && in.at[i] == ' ')
        i++;
    for (; i < in.len && in.at[i] >= '0' && in.at[i] <= '7'; i++, digits++)
        *ret = *ret << 3 | (uint64_t)(in.at[i] - '0');
    return digits > 0 && (i == in.len || in.at[i] == ' ' || in.at[i] == '\0');
}

/* The checksum is the sum of all header bytes, with the checksum field itself counted as spaces. */
static uint64_t compute_header_checksum(struct sl_view block)
{
    uint64_t sum = (uint64_t)CHECKSUM_BYTES * ' ';

    for (size_t i = 0; i < block.len; i++)
        if (i < CHECKSUM_OFFSET || i >= CHECKSUM_OFFSET + CHECKSUM_BYTES)
            sum += block.at[i];
    return sum;
}

static enum sl_tar_type type_of_flag(uint8_t flag)
{
    switch (flag) {
    case '\0':
    case '0': return SL_TAR_FILE;
    case '5': return SL_TAR_FOLDER;
    case 'x': return SL_TAR_PAX;
    case 'L': return SL_TAR_LONG_NAME;
    case 'g':
    case 'K': return SL_TAR_IGNORED;
    default: return SL_TAR_OTHER;
    }
}

/* GNU tar writes a size of 8 GiB or more in binary, after a byte with its highest bit set. */
static bool parse_size_field(struct sl_view in, uint64_t *ret)
{
    if (in.len != 12 || memcmp(in.at, "\200\0\0\0", 4) != 0)
        return parse_octal_field(in, ret);
    *ret = 0;
    for (size_t i = 4; i < in.len; i++)
        *ret = *ret << 8 | in.at[i];
    return true;
}

bool sl_tar_header_decode(struct sl_view block, struct sl_tar_header *ret)
{
    struct sl_cur c = sl_cur_over(block);
    struct sl_tar_header header = { 0 };
    uint64_t sum = 0, mode = 0, mtime = 0;

    sl_cur_copy(&c, (uint8_t *)header.name, sizeof header.name - 1);
    (void)parse_octal_field(sl_cur_take(&c, 8), &mode);
    (void)sl_cur_take(&c, 16); /* Skip the user and the group. */
    bool valid = parse_size_field(sl_cur_take(&c, 12), &header.bytes);
    (void)parse_octal_field(sl_cur_take(&c, 12), &mtime);
    valid &= parse_octal_field(sl_cur_take(&c, CHECKSUM_BYTES), &sum) &&
             sum == compute_header_checksum(block);
    header.type = type_of_flag(sl_cur_u8(&c));
    (void)sl_cur_take(&c, NAME_BYTES); /* Skip the target of a link. */
    const struct sl_view magic = sl_cur_take(&c, 6);
    (void)sl_cur_take(&c, 82); /* Skip the version, the owner's names and the device. */
    /* GNU tar has another magic, and other fields here. */
    if (!c.failed && memcmp(magic.at, "ustar", 6) == 0)
        sl_cur_copy(&c, (uint8_t *)header.prefix, sizeof header.prefix - 1);
    if (c.failed || !valid)
        return false;
    header.mode = (uint32_t)mode & 07777u;
    header.mtime_s = (int64_t)mtime;
    *ret = header;
    return true;
}
