/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes ustar headers, and a pax header for any name, size or time that ustar cannot represent.
 */
#include "format/tar.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "base/utf8.h"

#define NAME_BYTES  100u
#define OCTAL_MOST  UINT64_C(077777777777) /* of the fields for sizes and times */
#define RECORDS_MAX (SL_PATH_MAX + SL_ALIAS_MAX + 256u)

struct header { /* ustar: every field is text */
    char name[NAME_BYTES], mode[8], uid[8], gid[8], size[12], mtime[12], sum[8], type;
    char link[NAME_BYTES], magic[6], version[2], user[32], group[32], major[8], minor[8];
    char prefix[155], rest[12];
};
_Static_assert(sizeof(struct header) == SL_TAR_BLOCK, "a header is one block");

struct records { /* "LENGTH KEY=VALUE\n", where LENGTH counts itself */
    char at[RECORDS_MAX];
    size_t len;
};

size_t sl_tar_padding(uint64_t bytes)
{
    return (size_t)(-bytes % SL_TAR_BLOCK);
}

static void add_record(struct records *r, const char *key, const char *value)
{
    size_t bare = strlen(key) + strlen(value) + 3, len = bare + 1; /* blank, '=', newline */

    while (len != bare + (size_t)snprintf(NULL, 0, "%zu", len))
        len = bare + (size_t)snprintf(NULL, 0, "%zu", len);
    if (len < sizeof r->at - r->len)
        r->len +=
            (size_t)snprintf(r->at + r->len, sizeof r->at - r->len, "%zu %s=%s\n", len, key, value);
}

/* Whoever reads no pax header gets the end of the name, in letters that every system has. */
static void plain_name(const char *path, char ret[NAME_BYTES + 1])
{
    size_t len = strlen(path);

    (void)snprintf(ret, NAME_BYTES + 1, "%s", path + (len > NAME_BYTES ? len - NAME_BYTES : 0));
    for (char *c = ret; *c != '\0'; c++)
        if (*c < ' ' || *c > '~')
            *c = '_';
}

static void number(char *to, size_t room, uint64_t value)
{
    char text[24];

    (void)snprintf(text, sizeof text, "%0*" PRIo64, (int)room - 1, value);
    memcpy(to, text, room);
}

static sl_rc put_header(char type, const char *name, const struct sl_tar_entry *e, uint64_t size,
                        struct sl_buf *to, struct sl_err *err)
{
    struct header h = { .type = type, .magic = "ustar", .version = { '0', '0' } };
    const uint8_t *bytes = (const uint8_t *)&h;
    unsigned sum = 0;

    memcpy(h.name, name, strnlen(name, sizeof h.name));
    number(h.mode, sizeof h.mode, e->mode & 0777u);
    number(h.uid, sizeof h.uid, 0);
    number(h.gid, sizeof h.gid, 0);
    number(h.size, sizeof h.size, size <= OCTAL_MOST ? size : 0);
    number(h.mtime, sizeof h.mtime,
           e->mtime_s >= 0 && (uint64_t)e->mtime_s <= OCTAL_MOST ? (uint64_t)e->mtime_s : 0);
    memset(h.sum, ' ', sizeof h.sum);
    for (size_t i = 0; i < sizeof h; i++)
        sum += bytes[i];
    number(h.sum, sizeof h.sum - 1, sum); /* six digits, a zero, and the blank that is there */
    return sl_buf_put(to, (struct sl_view){ bytes, sizeof h }, err);
}

/* What the header has no room for: dates between two seconds or before 1970, sizes, names. */
static void note_rest(const struct sl_tar_entry *e, const char *path, const char *plain,
                      struct records *r)
{
    char value[48];
    bool before = e->mtime_s < 0 && e->mtime_ns > 0;
    int64_t s = before ? -(e->mtime_s + 1) : e->mtime_s;
    uint32_t ns = before ? 1000000000u - e->mtime_ns : e->mtime_ns;

    if (!sl_utf8_valid(sl_view_of(path)))
        add_record(r, "hdrcharset", "BINARY");
    if (strcmp(path, plain) != 0)
        add_record(r, "path", path);
    if (e->bytes > OCTAL_MOST) {
        (void)snprintf(value, sizeof value, "%" PRIu64, e->bytes);
        add_record(r, "size", value);
    }
    if (ns == 0 && s >= 0 && (uint64_t)s <= OCTAL_MOST)
        return;
    (void)snprintf(value, sizeof value, "%s%" PRId64 ".%09" PRIu32, before ? "-" : "", s, ns);
    add_record(r, "mtime", value);
}

sl_rc sl_tar_head(const struct sl_tar_entry *e, struct sl_buf *to, struct sl_err *err)
{
    static const uint8_t zeroes[SL_TAR_BLOCK];
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32], plain[NAME_BYTES + 1];
    struct records r = { .len = 0 };

    int len = snprintf(path, sizeof path, "%.*s%s", (int)e->path.len, (const char *)e->path.at,
                       e->folder ? "/" : "");
    if (len < 0 || (size_t)len >= sizeof path)
        return sl_fail(err, SL_E_USAGE, _("a path is too long for a tar archive"));
    plain_name(path, plain);
    note_rest(e, path, plain, &r);
    if (r.len > 0) {
        SL_TRY(put_header('x', "PaxHeader", e, r.len, to, err));
        SL_TRY(sl_buf_put(to, (struct sl_view){ (const uint8_t *)r.at, r.len }, err));
        SL_TRY(sl_buf_put(to, (struct sl_view){ zeroes, sl_tar_padding(r.len) }, err));
    }
    return put_header(e->folder ? '5' : '0', plain, e, e->folder ? 0 : e->bytes, to, err);
}
