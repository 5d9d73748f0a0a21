/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records a snapshot of a card's files, and compares restored files with it. Both sides are in the
 * order of the card's walk, so the comparison is a merge.
 */
#include "rehearse/snapshot.h"

#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "base/os.h"
#include "base/own.h"
#include "card/card.h"
#include "card/read_first.h"
#include "crypto/derive.h"

/* The snapshot file has one record for each file or folder. It needs no format version, because the
 * same run writes and reads it. */

struct sl_snapshot_record {
    uint8_t type; /* 'f' for a file, 'd' for a folder */
    uint32_t mode, mtime_ns;
    int64_t mtime_s;
    uint64_t size;
    uint8_t sha256[SL_SHA256_BYTES];
    uint16_t path_bytes;
    char path[SL_PATH_MAX + 1];
};

#define RECORD_HEADER_BYTES                                                                        \
    (1u + 4u + 8u + 4u + 8u + SL_SHA256_BYTES + 2u) /* a record's size without its path */
#define BUFFER_BYTES (256u << 10)

/* A buffered snapshot file, open either for writing or for reading. */
struct sl_snapshot_file {
    const struct sl_os *os;
    int fd;
    off_t offset; /* The position of buffer[0] in the file. */
    /* The number of bytes in the buffer, and how many of them were already parsed. */
    size_t len, consumed;
    uint8_t buffer[BUFFER_BYTES];
};

static void sl_snapshot_file_free(struct sl_snapshot_file *file)
{
    if (file != NULL)
        (void)file->os->close(file->os->self, file->fd);
    free(file);
}
SL_OWNED(snapshot_file)

/* Opens the snapshot file `name` in `dir` with open(2)'s `flags`. The caller owns *ret. */
static sl_rc open_snapshot_file(const struct sl_os *os, int dir, const char *name, int flags,
                                struct sl_snapshot_file **ret, struct sl_err *err)
{
    struct sl_snapshot_file *file = malloc(sizeof *file);

    if (file == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("not enough memory for the rehearsal"));
    file->os = os;
    file->offset = 0;
    file->len = file->consumed = 0;
    file->fd = os->open(os->self, dir, name, flags, 0600, 0);
    if (file->fd < 0) {
        sl_rc rc =
            sl_fail_errno(err, _("cannot open '%s', the list of the card's checksums"), name);
        free(file);
        return rc;
    }
    *ret = file;
    return SL_OK;
}

static sl_rc flush_snapshot_file(struct sl_snapshot_file *file, struct sl_err *err)
{
    if (sl_os_pwrite_all(file->os, file->fd, file->buffer, file->len, file->offset) != 0)
        return sl_fail_errno(err, _("cannot write the list of the card's checksums"));
    file->offset += (off_t)file->len;
    file->len = 0;
    return SL_OK;
}

static size_t put_little_endian(uint8_t *to, uint64_t value, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++)
        to[i] = (uint8_t)(value >> (8 * i));
    return bytes;
}

/* Appends a record to the buffer. It may not reach the file until flush_snapshot_file() is
 * called. */
static sl_rc write_record(struct sl_snapshot_file *file, const struct sl_snapshot_record *record,
                          struct sl_err *err)
{
    if (file->len + RECORD_HEADER_BYTES + record->path_bytes > BUFFER_BYTES)
        SL_TRY(flush_snapshot_file(file, err));
    uint8_t *to = file->buffer + file->len;
    to += put_little_endian(to, record->type, 1);
    to += put_little_endian(to, record->mode, 4);
    to += put_little_endian(to, (uint64_t)record->mtime_s, 8);
    to += put_little_endian(to, record->mtime_ns, 4);
    to += put_little_endian(to, record->size, 8);
    memcpy(to, record->sha256, SL_SHA256_BYTES);
    to += SL_SHA256_BYTES;
    to += put_little_endian(to, record->path_bytes, 2);
    memcpy(to, record->path, record->path_bytes);
    file->len += RECORD_HEADER_BYTES + record->path_bytes;
    return SL_OK;
}

/* Reads more of the file, so that the buffer holds at least one whole record, or all that is
 * left. */
static sl_rc refill_read_buffer(struct sl_snapshot_file *file, struct sl_err *err)
{
    size_t left = file->len - file->consumed;

    if (left >= RECORD_HEADER_BYTES + SL_PATH_MAX)
        return SL_OK;
    memmove(file->buffer, file->buffer + file->consumed, left);
    file->offset += (off_t)file->consumed;
    ssize_t got = sl_os_pread_all(file->os, file->fd, file->buffer + left, BUFFER_BYTES - left,
                                  file->offset + (off_t)left);
    if (got < 0)
        return sl_fail_errno(err, _("cannot read the list of the card's checksums"));
    file->consumed = 0;
    file->len = left + (size_t)got;
    return SL_OK;
}

/* Reads the next record, or sets *more to false at the end of the file. Returns SL_E_BROKEN if the
 * file is damaged. */
static sl_rc read_next_record(struct sl_snapshot_file *file, struct sl_snapshot_record *ret,
                              bool *more, struct sl_err *err)
{
    SL_TRY(refill_read_buffer(file, err));
    *more = file->len > file->consumed;
    if (!*more)
        return SL_OK;
    struct sl_cur c =
        sl_cur_over((struct sl_view){ file->buffer + file->consumed, file->len - file->consumed });
    ret->type = sl_cur_u8(&c);
    ret->mode = sl_cur_u32(&c);
    ret->mtime_s = (int64_t)sl_cur_u64(&c);
    ret->mtime_ns = sl_cur_u32(&c);
    ret->size = sl_cur_u64(&c);
    sl_cur_copy(&c, ret->sha256, sizeof ret->sha256);
    ret->path_bytes = sl_cur_u16(&c);
    if (ret->path_bytes > SL_PATH_MAX)
        return sl_fail(err, SL_E_BROKEN, _("the list of the card's checksums is damaged"));
    sl_cur_copy(&c, (uint8_t *)ret->path, ret->path_bytes);
    ret->path[ret->path_bytes] = '\0';
    if (c.failed)
        return sl_fail(err, SL_E_BROKEN, _("the list of the card's checksums is damaged"));
    file->consumed = file->len - c.left;
    return SL_OK;
}

#define CHUNK_BYTES (1u << 20)
/* The setuid and setgid bits are not compared, because a restore never sets them. */
#define MODE_BITS   01777u

/* ---- walking a folder tree and hashing its files ---- */

struct tree_scanner {
    const struct sl_snapshot_job *job;
    struct sl_card *card;
    struct sl_card_walk *walk;
    struct sl_sha256 *hash;
    uint64_t left_out;
    struct sl_card_item item;
    uint8_t chunk[CHUNK_BYTES];
};

static void tree_scanner_free(struct tree_scanner **scanner)
{
    if (*scanner != NULL) {
        sl_card_walk_free((*scanner)->walk);
        sl_card_free((*scanner)->card);
        sl_sha256_free((*scanner)->hash);
    }
    free(*scanner);
}
#define AUTO_SCANNER __attribute__((cleanup(tree_scanner_free))) struct tree_scanner

static sl_rc open_tree_scanner(const struct sl_snapshot_job *job, const char *path,
                               struct tree_scanner **ret, struct sl_err *err)
{
    AUTO_SCANNER *scanner = calloc(1, sizeof *scanner);

    if (scanner == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("not enough memory for the rehearsal"));
    scanner->job = job;
    SL_TRY(sl_card_open(job->os, path, &scanner->card, err));
    SL_TRY(sl_card_walk_new(scanner->card, &scanner->walk, err));
    SL_TRY(sl_sha256_new(&scanner->hash, err));
    *ret = SL_TAKE(scanner);
    return SL_OK;
}

static sl_rc hash_file(struct tree_scanner *scanner, uint8_t ret[SL_SHA256_BYTES],
                       struct sl_err *err)
{
    SL_AUTO_FREE(first_read) *reader = NULL;
    struct iovec to = { scanner->chunk, sizeof scanner->chunk };
    size_t got = 0;

    SL_TRY(sl_first_read_open(scanner->card, sl_card_item_path(&scanner->item),
                              &scanner->item.stamp, &reader, err));
    sl_sha256_restart(scanner->hash);
    do {
        SL_TRY(sl_first_read_next(reader, &to, 1, &got, err));
        sl_sha256_update(scanner->hash, (struct sl_view){ scanner->chunk, got });
        if (scanner->job->on_progress != NULL)
            SL_TRY(scanner->job->on_progress(scanner->job->ctx, got, scanner->item.path, err));
    } while (got > 0);
    sl_sha256_get_digest(scanner->hash, ret);
    return SL_OK;
}

static sl_rc scan_next_item(struct tree_scanner *scanner, struct sl_snapshot_record *ret,
                            bool *more, struct sl_err *err)
{
    do {
        SL_TRY(sl_card_walk_next(scanner->walk, &scanner->item, more, err));
        scanner->left_out += *more && sl_card_type_is_skipped(scanner->item.type);
    } while (*more && sl_card_type_is_skipped(scanner->item.type));
    if (!*more)
        return SL_OK;
    *ret = (struct sl_snapshot_record){
        .type = scanner->item.type == SL_CARD_FILE ? 'f' : 'd',
        .mode = scanner->item.mode & MODE_BITS,
        .mtime_s = scanner->item.stamp.mtime_s,
        .mtime_ns = scanner->item.stamp.mtime_ns,
        .size = scanner->item.stamp.size,
        .path_bytes = (uint16_t)scanner->item.path_bytes,
    };
    memcpy(ret->path, scanner->item.path, scanner->item.path_bytes + 1);
    return ret->type == 'f' ? hash_file(scanner, ret->sha256, err) : SL_OK;
}

static void add_to_totals(struct sl_snapshot_totals *totals,
                          const struct sl_snapshot_record *record)
{
    totals->files += record->type == 'f';
    totals->folders += record->type == 'd';
    totals->bytes += record->size;
}

sl_rc sl_snapshot_create(const struct sl_snapshot_job *job, const char *path,
                         struct sl_snapshot_totals *ret, struct sl_err *err)
{
    AUTO_SCANNER *scanner = NULL;
    SL_AUTO_FREE(snapshot_file) *file = NULL;
    struct sl_snapshot_totals totals = { 0 };
    struct sl_snapshot_record record;
    bool more = true;

    SL_TRY(open_tree_scanner(job, path, &scanner, err));
    SL_TRY(open_snapshot_file(job->os, job->dir, job->file, O_RDWR | O_CREAT | O_EXCL, &file, err));
    for (;;) {
        SL_TRY(scan_next_item(scanner, &record, &more, err));
        if (!more)
            break;
        add_to_totals(&totals, &record);
        SL_TRY(write_record(file, &record, err));
    }
    SL_TRY(flush_snapshot_file(file, err));
    totals.left_out = scanner->left_out;
    *ret = totals;
    return SL_OK;
}

/* ---- comparing a tree with the snapshot ---- */

SL_PRINTF(3, 4)
static void add_diff_message(struct sl_snapshot_diff *diff, const struct sl_snapshot_record *record,
                             const char *fmt, ...)
{
    char description[128], name[SL_ESCAPED_BYTES(40)];
    struct sl_view path = { (const uint8_t *)record->path, record->path_bytes };
    va_list ap;

    if (diff->message_count == SL_SNAPSHOT_MESSAGES_MAX)
        return;
    va_start(ap, fmt);
    (void)vsnprintf(description, sizeof description, fmt, ap);
    va_end(ap);
    if (path.len > 100)
        path = (struct sl_view){ path.at + path.len - 100, 100 };
    (void)snprintf(diff->messages[diff->message_count++], sizeof diff->messages[0], "'%s' %s",
                   sl_message_escape(path, name, sizeof name), description);
}

/* Compares two paths in the order in which a card is walked: names byte by byte, and a folder
 * before its contents. The caller handles ".", which comes first. */
static int compare_in_walk_order(const struct sl_snapshot_record *a,
                                 const struct sl_snapshot_record *b)
{
    for (size_t i = 0;; i++) {
        int left = (unsigned char)a->path[i], right = (unsigned char)b->path[i];
        if (left == right && left != '\0')
            continue;
        if (left == right || left == '\0' || right == '\0')
            return left - right;
        /* A slash ends a name, and a name sorts before any longer name that begins with it. */
        if (left == '/' || right == '/')
            return left == '/' ? -1 : 1;
        return left - right;
    }
}

static bool is_root_folder(const struct sl_snapshot_record *record)
{
    return record->path_bytes == 1 && record->path[0] == '.';
}

static void diff_records(struct sl_snapshot_diff *diff, const struct sl_snapshot_record *expected,
                         const struct sl_snapshot_record *actual)
{
    if (expected->type != actual->type)
        add_diff_message(diff, expected, _("has changed from a file to a folder, or the reverse"));
    else if (expected->size != actual->size)
        add_diff_message(diff, expected, _("has %llu bytes, not %llu"),
                         (unsigned long long)actual->size, (unsigned long long)expected->size);
    else if (memcmp(expected->sha256, actual->sha256, sizeof expected->sha256) != 0)
        add_diff_message(diff, expected, _("has different content"));
    else if (expected->mode != actual->mode)
        add_diff_message(diff, expected, _("has mode %03o, not %03o"), actual->mode,
                         expected->mode);
    else if (expected->mtime_s != actual->mtime_s || expected->mtime_ns != actual->mtime_ns)
        add_diff_message(diff, expected, _("has time %lld.%09u, not %lld.%09u"),
                         (long long)actual->mtime_s, actual->mtime_ns, (long long)expected->mtime_s,
                         expected->mtime_ns);
    else {
        add_to_totals(&diff->same, expected);
        return;
    }
    diff->different++;
}

/* A restore also writes the checksum manifests (MHL) that Safelight generated for the card. They do
 * not count as extra files. */
static bool is_in_mhl_folder(const struct sl_snapshot_record *record)
{
    return strcmp(record->path, "ascmhl") == 0 || strncmp(record->path, "ascmhl/", 7) == 0;
}

/* If the card has an ASC MHL history, the offload adds a generation to it. The restored chain file
 * is then longer than the original. */
static bool is_extended_mhl_chain(const struct sl_snapshot_record *expected,
                                  const struct sl_snapshot_record *actual)
{
    return strcmp(expected->path, "ascmhl/ascmhl_chain.xml") == 0 && actual->size > expected->size;
}

struct merge {
    struct sl_snapshot_file *file;
    struct tree_scanner *scanner;
    struct sl_snapshot_record expected, actual;
    bool has_expected, has_actual;
};

static sl_rc diff_next_path(struct merge *m, struct sl_snapshot_diff *diff, struct sl_err *err)
{
    int cmp = 0;

    if (!m->has_expected || !m->has_actual)
        cmp = m->has_expected ? -1 : 1;
    else if (!is_root_folder(&m->expected) || !is_root_folder(&m->actual))
        cmp = is_root_folder(&m->expected) ? -1
              : is_root_folder(&m->actual) ? 1
                                           : compare_in_walk_order(&m->expected, &m->actual);
    if (cmp == 0 && is_extended_mhl_chain(&m->expected, &m->actual)) {
        add_to_totals(&diff->same, &m->expected);
    } else if (cmp == 0) {
        diff_records(diff, &m->expected, &m->actual);
    } else if (cmp < 0) {
        diff->missing++;
        add_diff_message(diff, &m->expected, _("was not restored"));
    } else if (!is_in_mhl_folder(&m->actual)) {
        diff->extra++;
        add_diff_message(diff, &m->actual, _("was not on the card"));
    }
    if (cmp <= 0)
        SL_TRY(read_next_record(m->file, &m->expected, &m->has_expected, err));
    if (cmp >= 0)
        SL_TRY(scan_next_item(m->scanner, &m->actual, &m->has_actual, err));
    return SL_OK;
}

sl_rc sl_snapshot_compare(const struct sl_snapshot_job *job, const char *path,
                          struct sl_snapshot_diff *ret, struct sl_err *err)
{
    AUTO_SCANNER *scanner = NULL;
    SL_AUTO_FREE(snapshot_file) *file = NULL;
    struct sl_snapshot_diff diff = { 0 };
    struct merge m;

    SL_TRY(open_tree_scanner(job, path, &scanner, err));
    SL_TRY(open_snapshot_file(job->os, job->dir, job->file, O_RDONLY, &file, err));
    m.file = file;
    m.scanner = scanner;
    SL_TRY(read_next_record(file, &m.expected, &m.has_expected, err));
    SL_TRY(scan_next_item(scanner, &m.actual, &m.has_actual, err));
    while (m.has_expected || m.has_actual)
        SL_TRY(diff_next_path(&m, &diff, err));
    /* Links and special files are never restored, so any that appear here are extra. */
    diff.extra += scanner->left_out;
    *ret = diff;
    return SL_OK;
}

bool sl_snapshot_matches(const struct sl_snapshot_diff *diff)
{
    return diff->missing == 0 && diff->extra == 0 && diff->different == 0;
}
