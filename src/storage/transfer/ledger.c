/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores the ledger of what keepers hold. It has three sections, so that the facts about unfinished
 * rolls can be deleted as whole files, and facts from listings are never searched for
 * verifications. Each run writes to its own locked files, "ledger/roll-HEX", "ledger/stay-HEX" and
 * "ledger/list-HEX", in rows of ROW_BYTES:
 *
 *   tag      16   HKDF-SHA-256 of the state key over state, keeper and subject
 *   number    4   one more than the highest that its writer knew
 *   time      4   Unix time, if this home may record it; otherwise zero
 *   mac       8   HMAC-SHA-256 of the above, under a separate key
 */
#include "transfer/ledger.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "home/scratch.h"
#include "transfer/internal.h"
#include "transfer/ledger_rows.h"

/* Memory for rows, enough for 100 GB in the spool. It is halved with --low-memory. */
#define CACHE_BYTES     (4u << 20)
#define MAC_BYTES       8u
#define FACT_BYTES      (TAG_BYTES + 8u)
#define ROW_BYTES       (FACT_BYTES + MAC_BYTES)
#define ROWS_PER_CALL   ((size_t)128)
#define MERGE_THRESHOLD 16u
#define FILE_NAME_BYTES (SL_ID_TEXT + 8u)
#define NAMES_PER_CALL  16u
/* The folder is scanned at most this often if another process merges its files meanwhile. */
#define SCANS_MAX       8u

/* A file of rows, written by this command or by another. */
struct ledger_file {
    char name[FILE_NAME_BYTES];
    uint64_t read_bytes;
};

struct ledger_section {
    const char *prefix; /* the start of the names of this section's files */
    struct ledger_rows rows;
    uint32_t last_number;   /* the highest row number */
    uint32_t last_missing;  /* the highest row number that is missing; 0: none */
    uint32_t altered_count; /* rows with an invalid MAC, whose numbers are unknown */
    struct ledger_file *files;
    size_t file_count, file_capacity;
    struct sl_fd own_file; /* the file that this command writes; -1: none yet */
    char own_name[FILE_NAME_BYTES];
    uint64_t own_bytes;
};

enum { SECTION_UNFINISHED, SECTION_PERMANENT, SECTION_LISTINGS, SECTION_COUNT };

struct sl_ledger {
    const struct sl_os *os;
    struct sl_mutex *mutex;
    unsigned ref_count;      /* the number of users of the ledger; changed atomically */
    struct sl_state_key key; /* the key from which row tags are derived; borrowed from the vault */
    uint8_t mac_key[SL_SHA256_BYTES];
    bool records_time; /* false on a write-only machine, which must not record times */
    struct sl_fd dir;
    struct ledger_section sections[SECTION_COUNT];
    /* for temporary files, in the home that was last passed to sl_ledger_open() */
    struct sl_scratch_spill spill_location;
    struct sl_pager pager; /* after an I/O error of the pager, all rows count as missing */
};

/* ---- Encoding rows ---- */

static struct ledger_section *section_for_subject(struct sl_ledger *l,
                                                  enum sl_ledger_subject subject)
{
    return &l->sections[subject == SL_SUBJECT_OBJECT || subject == SL_SUBJECT_GROUP
                            ? SECTION_UNFINISHED
                        : subject == SL_SUBJECT_LISTED ? SECTION_LISTINGS
                                                       : SECTION_PERMANENT];
}

/* The labels "sent" and "took" must not change, because files imported from release 0.1 are named
 * by these tags (ledger_import.c). */
static void derive_fact_tag(const struct sl_ledger *l, enum sl_copy_state state,
                            const struct sl_id *keeper, enum sl_ledger_subject subject,
                            const uint8_t *id, uint8_t ret[TAG_BYTES])
{
    static const char labels[][17] = {
        [SL_COPY_VERIFIED] = "safelight/1 sent",    [SL_COPY_CACHED] = "safelight/1 read",
        [SL_COPY_ACCEPTED] = "safelight/1 took",    [SL_COPY_SPOOLED] = "safelight/1 owed",
        [SL_COPY_UNREACHABLE] = "safelight/1 mute", [SL_COPY_MISSING] = "safelight/1 lack",
        [SL_COPY_ALTERED] = "safelight/1 lies",
    };
    uint8_t info[sizeof labels[0] + (size_t)2 * SL_ID_BYTES + 1] = { 0 };
    size_t len = sizeof labels[0];

    memcpy(info, labels[state], len);
    memcpy(info + len, keeper->bytes, SL_ID_BYTES);
    len += SL_ID_BYTES;
    if (id != NULL)
        memcpy(info + len, id, SL_ID_BYTES);
    len += SL_ID_BYTES;
    if (subject != SL_SUBJECT_OBJECT)
        info[len++] = (uint8_t)subject;
    sl_hkdf_sha256(sl_secret_expose(l->key.bytes), (struct sl_view){ 0 },
                   (struct sl_view){ info, len }, ret, TAG_BYTES);
}

static void encode_row_with_mac(const struct sl_ledger *l, const struct ledger_row *r,
                                uint8_t ret[ROW_BYTES])
{
    uint8_t mac[SL_SHA256_BYTES];

    memcpy(ret, r->tag, TAG_BYTES);
    for (unsigned i = 0; i < 4; i++) {
        ret[TAG_BYTES + i] = (uint8_t)(r->number >> (8 * i));
        ret[TAG_BYTES + 4 + i] = (uint8_t)(r->time >> (8 * i));
    }
    sl_hmac_sha256((struct sl_view){ l->mac_key, sizeof l->mac_key },
                   (struct sl_view){ ret, FACT_BYTES }, mac);
    memcpy(ret + FACT_BYTES, mac, MAC_BYTES);
}

/* Returns false if the row was only partly written, or was altered. */
static bool decode_row_with_mac(const struct sl_ledger *l, struct sl_view in,
                                struct ledger_row *ret)
{
    struct sl_cur c = sl_cur_over(in);
    uint8_t expected[ROW_BYTES];
    struct ledger_row r;

    sl_cur_copy(&c, r.tag, sizeof r.tag);
    r.number = sl_cur_u32(&c);
    r.time = sl_cur_u32(&c);
    encode_row_with_mac(l, &r, expected);
    if (in.len != ROW_BYTES || memcmp(expected, in.at, ROW_BYTES) != 0 || r.number == 0)
        return false;
    *ret = r;
    return true;
}

/* ---- Keeping ledger rows in memory, and detecting missing ones ---- */

static sl_rc add_row_in_memory(struct ledger_section *section, const struct ledger_row *row,
                               struct sl_err *err)
{
    SL_TRY(sl_ledger_rows_add_if_new(&section->rows, row, err));
    section->last_number = row->number > section->last_number ? row->number : section->last_number;
    return SL_OK;
}

/* Rows are numbered without gaps, so this finds the highest number that no row has. If more rows
 * were altered than numbers are missing, the others had numbers above the last. Those numbers count
 * as missing, and are never used again. */
static sl_rc detect_missing_rows(struct ledger_section *section, struct sl_err *err)
{
    uint8_t *seen = calloc((size_t)section->last_number / 8 + 1, 1);
    uint32_t missing = 0;

    SL_TRY(sl_check_alloc(seen, err));
    for (size_t i = 0; i < section->rows.all.count; i++) {
        const uint32_t number = sl_ledger_rows_get(&section->rows, i).number;
        seen[number / 8] |= (uint8_t)(1u << number % 8);
    }
    section->last_missing = 0;
    for (uint32_t i = 1; i <= section->last_number; i++)
        if ((seen[i / 8] >> i % 8 & 1) == 0) {
            section->last_missing = i;
            missing++;
        }
    free(seen);
    if (section->altered_count > missing)
        section->last_missing = section->last_number += section->altered_count - missing;
    return SL_OK;
}

static void reset_section(struct ledger_section *section)
{
    sl_ledger_rows_clear(&section->rows);
    free(section->files);
    sl_fd_clear(&section->own_file);
    *section = (struct ledger_section){ .prefix = section->prefix,
                                        .rows = section->rows,
                                        .own_file = section->own_file };
}

/* ---- Reading and writing the ledger's files ---- */

/* A power cut can leave zeros instead of a row. They do not count as an altered row. */
static const uint8_t ZERO_ROW[ROW_BYTES];

static sl_rc fail_ledger_io(struct sl_err *err)
{
    return sl_fail_errno(
        err, _("cannot read or write the key folder's record of what the keepers store"));
}

/* A missing file only sets *gone, because another process has merged its rows into a new file. */
static sl_rc fail_unless_errno_is_enoent(bool *gone, struct sl_err *err)
{
    if (errno != ENOENT)
        return fail_ledger_io(err);
    *gone = true;
    return SL_OK;
}

/* Reads the rows that were added to the file since the last call. An incomplete last row, left by a
 * killed writer, is not read. */
static sl_rc read_new_rows(struct sl_ledger *l, struct ledger_section *section,
                           struct ledger_file *f, bool *gone, struct sl_err *err)
{
    uint8_t buffer[ROWS_PER_CALL * ROW_BYTES];
    ssize_t got = sizeof buffer;
    bool ignored = false;
    struct stat st;
    struct ledger_row row;

    if (l->os->fstatat(l->os->self, l->dir.fd, f->name, &st) != 0)
        return fail_unless_errno_is_enoent(f->read_bytes > 0 ? &ignored : gone, err);
    if ((uint64_t)st.st_size < f->read_bytes + ROW_BYTES)
        return SL_OK;
    SL_AUTO_FD in = { l->os,
                      l->os->open(l->os->self, l->dir.fd, f->name, O_RDONLY | O_NOFOLLOW, 0, 0) };
    if (in.fd < 0)
        return fail_unless_errno_is_enoent(gone, err);
    while (got == sizeof buffer) {
        got = sl_os_pread_all(l->os, in.fd, buffer, sizeof buffer, (off_t)f->read_bytes);
        if (got < 0)
            return fail_ledger_io(err);
        for (size_t at = 0; at + ROW_BYTES <= (size_t)got; at += ROW_BYTES) {
            if (decode_row_with_mac(l, (struct sl_view){ buffer + at, ROW_BYTES }, &row))
                SL_TRY(add_row_in_memory(section, &row, err));
            else if (memcmp(buffer + at, ZERO_ROW, ROW_BYTES) != 0)
                section->altered_count++;
            f->read_bytes += ROW_BYTES;
        }
    }
    return SL_OK;
}

static sl_rc add_file_to_section_if_new(struct ledger_section *section, const char *name,
                                        struct sl_err *err)
{
    if (strncmp(name, section->prefix, strlen(section->prefix)) != 0 ||
        strlen(name) >= FILE_NAME_BYTES || strcmp(name, section->own_name) == 0)
        return SL_OK;
    for (size_t i = 0; i < section->file_count; i++)
        if (strcmp(section->files[i].name, name) == 0)
            return SL_OK;
    void *at = section->files;
    SL_TRY(sl_array_grow(&at, section->file_count, &section->file_capacity, sizeof *section->files,
                         err));
    section->files = at;
    struct ledger_file *f = &section->files[section->file_count++];
    *f = (struct ledger_file){ .read_bytes = 0 };
    (void)snprintf(f->name, sizeof f->name, "%s", name);
    return SL_OK;
}

static sl_rc refresh_section(struct sl_ledger *l, struct ledger_section *section, bool *gone,
                             struct sl_err *err)
{
    struct sl_os_entry e[NAMES_PER_CALL];
    ssize_t count = 0;

    SL_AUTO_FD dir = { l->os,
                       l->os->open(l->os->self, l->dir.fd, ".", O_RDONLY | O_DIRECTORY, 0, 0) };
    if (dir.fd < 0)
        return fail_ledger_io(err);
    while ((count = l->os->list(l->os->self, dir.fd, e, NAMES_PER_CALL)) > 0)
        for (ssize_t i = 0; i < count; i++)
            SL_TRY(add_file_to_section_if_new(section, e[i].name, err));
    if (count < 0)
        return fail_ledger_io(err);
    for (size_t i = 0; i < section->file_count; i++)
        SL_TRY(read_new_rows(l, section, &section->files[i], gone, err));
    return SL_OK;
}

/* Reads the rows that other processes have written. */
static sl_rc read_rows_of_other_processes(struct sl_ledger *l, struct ledger_section *section,
                                          struct sl_err *err)
{
    size_t before = section->rows.all.count + section->altered_count;
    bool gone = true;

    for (unsigned scans = 0; gone && scans < SCANS_MAX; scans++) {
        gone = false;
        SL_TRY(refresh_section(l, section, &gone, err));
    }
    if (section->rows.all.count + section->altered_count != before)
        SL_TRY(detect_missing_rows(section, err));
    return sl_pager_status(&l->pager, err);
}

static bool fd_still_has_name(const struct sl_ledger *l, int fd, const char *name)
{
    struct stat opened, named;

    return l->os->fstat(l->os->self, fd, &opened) == 0 &&
           l->os->fstatat(l->os->self, l->dir.fd, name, &named) == 0 &&
           opened.st_ino == named.st_ino;
}

/* From now on, this command reads its own file like the file of any other process. */
static void close_own_file(struct ledger_section *section)
{
    sl_fd_clear(&section->own_file);
    section->own_name[0] = '\0';
}

/* Creates a file with a new random name, and locks it, so that other processes do not delete it. */
static sl_rc create_own_file(struct sl_ledger *l, struct ledger_section *section,
                             struct sl_err *err)
{
    char id[SL_ID_TEXT];
    struct sl_id name;

    sl_id_generate(&name);
    sl_id_text(&name, id);
    (void)snprintf(section->own_name, sizeof section->own_name, "%s%s", section->prefix, id);
    section->own_bytes = 0;
    section->own_file =
        (struct sl_fd){ l->os, l->os->open(l->os->self, l->dir.fd, section->own_name,
                                           O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW, 0600, 0) };
    if (section->own_file.fd >= 0 && l->os->lock(l->os->self, section->own_file.fd) == 0 &&
        fd_still_has_name(l, section->own_file.fd, section->own_name) &&
        l->os->fsync(l->os->self, l->dir.fd) == 0)
        return SL_OK;
    sl_rc rc = fail_ledger_io(err);
    close_own_file(section);
    return rc;
}

/* Appends `rows` to this command's file, or all of the section's rows if `rows` is NULL. After an
 * error it is unknown how much reached the disk, so the next call starts a new file. */
static sl_rc persist_rows(struct sl_ledger *l, struct ledger_section *section,
                          const struct ledger_row *rows, size_t count, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(ROWS_PER_CALL * ROW_BYTES);
    uint8_t row[ROW_BYTES];
    int rc = 0;

    if (section->own_file.fd < 0)
        SL_TRY(create_own_file(l, section, err));
    for (size_t i = 0; i < count && rc == 0; i++) {
        const struct ledger_row source =
            rows != NULL ? rows[i] : sl_ledger_rows_get(&section->rows, i);
        if (rows == NULL)
            SL_TRY(sl_pager_status(&l->pager, err));
        encode_row_with_mac(l, &source, row);
        SL_TRY(sl_buf_put(&out, (struct sl_view){ row, sizeof row }, err));
        if (i + 1 < count && out.len < ROWS_PER_CALL * ROW_BYTES)
            continue;
        rc = sl_os_pwrite_all(l->os, section->own_file.fd, out.at, out.len,
                              (off_t)section->own_bytes);
        section->own_bytes += out.len;
        out.len = 0;
    }
    if (rc == 0 && l->os->fsync(l->os->self, section->own_file.fd) == 0)
        return SL_OK;
    sl_rc failure = fail_ledger_io(err);
    close_own_file(section);
    return failure;
}

/* ---- Opening the ledger ---- */

static sl_rc load_ledger(struct sl_home *h, const struct sl_vault *v, struct sl_ledger **ret,
                         struct sl_err *err)
{
    static const char label[] = "safelight/1 ledger";
    SL_AUTO_FREE(ledger) *l = calloc(1, sizeof *l);

    SL_TRY(sl_check_alloc(l, err));
    l->os = sl_home_os(h);
    l->ref_count = 1;
    l->key = v->state_key;
    l->records_time = v->journal_identity != NULL;
    l->dir = (struct sl_fd){ l->os, -1 };
    l->sections[SECTION_UNFINISHED] =
        (struct ledger_section){ .prefix = "roll-", .own_file = { l->os, -1 } };
    l->sections[SECTION_PERMANENT] =
        (struct ledger_section){ .prefix = "stay-", .own_file = { l->os, -1 } };
    l->sections[SECTION_LISTINGS] =
        (struct ledger_section){ .prefix = "list-", .own_file = { l->os, -1 } };
    l->pager.spill = sl_scratch_spill_in_home(&l->spill_location, h, v);
    l->pager.max_cached = CACHE_BYTES / SL_SPILL_PAGE_BYTES / (v->net.low_memory ? 2 : 1);
    for (size_t i = 0; i < SECTION_COUNT; i++)
        l->sections[i].rows = sl_ledger_rows_new(&l->pager);
    sl_hkdf_sha256(sl_secret_expose(l->key.bytes), (struct sl_view){ 0 },
                   (struct sl_view){ (const uint8_t *)label, sizeof label }, l->mac_key,
                   sizeof l->mac_key);
    SL_TRY(sl_mutex_new(&l->mutex, err));
    SL_TRY(sl_home_open_or_create_subfolder(h, v, "ledger", &l->dir.fd, err));
    for (size_t i = 0; i < SECTION_COUNT; i++)
        SL_TRY(read_rows_of_other_processes(l, &l->sections[i], err));
    SL_TRY(sl_ledger_import_legacy_files(l, h, v, err));
    *ret = SL_TAKE(l);
    return SL_OK;
}

sl_rc sl_ledger_open(struct sl_home *h, const struct sl_vault *v, struct sl_ledger **ret,
                     struct sl_err *err)
{
    struct sl_keeper_tracker *tracker = v->keeper_tracker;
    sl_rc rc = SL_OK;

    if (tracker == NULL)
        return load_ledger(h, v, ret, err);
    sl_mutex_lock(tracker->mutex);
    if (tracker->ledger == NULL)
        rc = load_ledger(h, v, &tracker->ledger, err);
    if (rc == SL_OK) {
        sl_mutex_lock(tracker->ledger->mutex);
        (void)sl_scratch_spill_in_home(&tracker->ledger->spill_location, h, v);
        sl_mutex_unlock(tracker->ledger->mutex);
        __atomic_add_fetch(&tracker->ledger->ref_count, 1, __ATOMIC_RELAXED);
        *ret = tracker->ledger;
    }
    sl_mutex_unlock(tracker->mutex);
    return rc;
}

void sl_ledger_free(struct sl_ledger *l)
{
    if (l == NULL || __atomic_sub_fetch(&l->ref_count, 1, __ATOMIC_ACQ_REL) > 0)
        return;
    for (size_t i = 0; i < SECTION_COUNT; i++) {
        reset_section(&l->sections[i]);
        sl_fd_clear(&l->sections[i].own_file);
    }
    sl_pager_clear(&l->pager);
    sl_fd_clear(&l->dir);
    sl_mutex_free(l->mutex);
    sl_wipe(l->mac_key, sizeof l->mac_key);
    free(l);
}

/* ---- Recording facts ---- */

static int64_t unix_time(const struct sl_ledger *l)
{
    struct timespec now = { 0 };

    return l->os->clock(l->os->self, &now) == 0 ? now.tv_sec : 0;
}

/* A write-only machine records no times, so that seizing it does not reveal when anything was
 * sent. */
static struct ledger_row row_from_fact(const struct sl_ledger *l, const struct sl_ledger_fact *f,
                                       uint32_t number, int64_t when)
{
    struct ledger_row r = { .number = number };

    if (l->records_time && when > 0 && f->subject >= SL_SUBJECT_KEEPER)
        r.time = when < UINT32_MAX ? (uint32_t)when : UINT32_MAX;
    if (f->keeper != NULL)
        derive_fact_tag(l, f->state, f->keeper, f->subject, f->id, r.tag);
    else
        memcpy(r.tag, f->id, sizeof r.tag);
    return r;
}

/* Records those of the facts that belong to this section. Other processes' rows are read first, so
 * that a later row gets a higher number. */
static sl_rc append_facts_belonging_to_section(struct sl_ledger *l, struct ledger_section *section,
                                               const struct sl_ledger_fact *facts, size_t count,
                                               struct sl_err *err)
{
    struct ledger_row *rows = calloc(count, sizeof *rows);
    int64_t now_s = section != &l->sections[SECTION_UNFINISHED] ? unix_time(l) : 0;
    size_t row_count = 0;

    SL_TRY(sl_check_alloc(rows, err));
    sl_rc rc = read_rows_of_other_processes(l, section, err);
    for (size_t i = 0; i < count && rc == SL_OK; i++)
        if (section_for_subject(l, facts[i].subject) == section) {
            rows[row_count] =
                row_from_fact(l, &facts[i], section->last_number + 1 + (uint32_t)row_count, now_s);
            row_count++;
        }
    if (rc == SL_OK && row_count > 0)
        rc = persist_rows(l, section, rows, row_count, err);
    for (size_t i = 0; i < row_count && rc == SL_OK; i++)
        rc = add_row_in_memory(section, &rows[i], err);
    free(rows);
    return rc;
}

sl_rc sl_ledger_record(struct sl_ledger *l, const struct sl_ledger_fact *facts, size_t count,
                       struct sl_err *err)
{
    sl_rc rc = SL_OK;

    if (count == 0)
        return SL_OK;
    sl_mutex_lock(l->mutex);
    for (size_t i = 0; i < SECTION_COUNT && rc == SL_OK; i++)
        rc = append_facts_belonging_to_section(l, &l->sections[i], facts, count, err);
    sl_mutex_unlock(l->mutex);
    return rc;
}

sl_rc sl_ledger_add_legacy_facts(struct sl_ledger *l, const struct sl_legacy_fact *facts,
                                 size_t count, bool *saved, struct sl_err *err)
{
    struct ledger_row *rows = calloc(count, sizeof *rows);
    struct ledger_section *section = section_for_subject(l, facts[0].fact.subject);

    SL_TRY(sl_check_alloc(rows, err));
    for (size_t i = 0; i < count; i++)
        rows[i] = row_from_fact(l, &facts[i].fact, 1, facts[i].when);
    *saved = persist_rows(l, section, rows, count, NULL) == SL_OK;
    sl_rc rc = SL_OK;
    for (size_t i = 0; i < count && rc == SL_OK; i++)
        rc = add_row_in_memory(section, &rows[i], err);
    free(rows);
    return rc == SL_OK ? detect_missing_rows(section, err) : rc;
}

/* ---- Looking up facts ---- */

static bool find_newest_state(const struct sl_ledger *l, const struct ledger_section *section,
                              uint32_t state_mask, const struct sl_ledger_fact *f,
                              enum sl_copy_state *ret, int64_t *when)
{
    struct ledger_row best = { 0 };

    for (enum sl_copy_state state = SL_COPY_VERIFIED; state != SL_COPY_UNKNOWN; state--) {
        uint8_t tag[TAG_BYTES];
        if (section->rows.all.count == 0 || (state_mask >> state & 1) == 0)
            continue;
        derive_fact_tag(l, state, f->keeper, f->subject, f->id, tag);
        const struct ledger_row r = sl_ledger_rows_find_newest(&section->rows, tag);
        if (r.number == 0 || r.number < best.number)
            continue;
        best = r;
        *ret = state;
    }
    const uint32_t last_missing =
        sl_pager_status(&l->pager, NULL) == SL_OK ? section->last_missing : UINT32_MAX;
    if (when != NULL)
        *when = best.time;
    if (best.number < last_missing)
        *ret =
            best.number > 0 ? sl_copy_worse_state(*ret, SL_COPY_UNREACHABLE) : SL_COPY_UNREACHABLE;
    return best.number > 0 || last_missing > 0;
}

bool sl_ledger_find_state(struct sl_ledger *l, uint32_t state_mask, const struct sl_id *keeper,
                          enum sl_ledger_subject subject, const uint8_t *id,
                          enum sl_copy_state *ret, int64_t *when)
{
    const struct sl_ledger_fact f = { .keeper = keeper, .subject = subject, .id = id };

    sl_mutex_lock(l->mutex);
    bool found = find_newest_state(l, section_for_subject(l, subject), state_mask, &f, ret, when);
    sl_mutex_unlock(l->mutex);
    return found;
}

sl_rc sl_ledger_refresh(struct sl_ledger *l, uint32_t *last_unfinished_row, struct sl_err *err)
{
    sl_mutex_lock(l->mutex);
    sl_rc rc = read_rows_of_other_processes(l, &l->sections[SECTION_PERMANENT], err);
    if (rc == SL_OK)
        rc = read_rows_of_other_processes(l, &l->sections[SECTION_UNFINISHED], err);
    if (rc == SL_OK)
        *last_unfinished_row = l->sections[SECTION_UNFINISHED].last_number;
    sl_mutex_unlock(l->mutex);
    return rc;
}

bool sl_ledger_has_all_rows(struct sl_ledger *l, const struct sl_ledger_range *range)
{
    const struct ledger_section *section = &l->sections[SECTION_UNFINISHED];

    sl_mutex_lock(l->mutex);
    bool has = read_rows_of_other_processes(l, &l->sections[SECTION_UNFINISHED], NULL) == SL_OK &&
               (range->from == range->to ||
                (section->last_number >= range->to && section->last_missing <= range->from));
    sl_mutex_unlock(l->mutex);
    return has;
}

/* ---- Merging and deleting files ---- */

/* Deletes the file only if no process has it locked, and no row was added since we read it. */
static void remove_file_if_idle(const struct sl_ledger *l, const struct ledger_file *file)
{
    SL_AUTO_FD f = { l->os,
                     l->os->open(l->os->self, l->dir.fd, file->name, O_RDWR | O_NOFOLLOW, 0, 0) };
    struct stat st;

    if (f.fd >= 0 && l->os->lock(l->os->self, f.fd) == 0 &&
        l->os->fstat(l->os->self, f.fd, &st) == 0 &&
        (uint64_t)st.st_size < file->read_bytes + ROW_BYTES)
        (void)l->os->unlinkat(l->os->self, l->dir.fd, file->name, 0);
}

/* Writes all rows to a new file, and only then deletes the old files. */
static sl_rc merge_section_files(struct sl_ledger *l, struct ledger_section *section,
                                 struct sl_err *err)
{
    close_own_file(section);
    SL_TRY(read_rows_of_other_processes(l, section, err));
    SL_TRY(persist_rows(l, section, NULL, section->rows.all.count, err));
    for (size_t i = 0; i < section->file_count; i++)
        remove_file_if_idle(l, &section->files[i]);
    section->file_count = 0;
    return SL_OK;
}

static void delete_section_files(struct sl_ledger *l, struct ledger_section *section)
{
    close_own_file(section);
    (void)read_rows_of_other_processes(l, section, NULL);
    for (size_t i = 0; i < section->file_count; i++)
        remove_file_if_idle(l, &section->files[i]);
    reset_section(section);
}

sl_rc sl_ledger_compact(struct sl_ledger *l, bool all_finished, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    sl_mutex_lock(l->mutex);
    for (size_t i = 0; i < SECTION_COUNT && rc == SL_OK; i++) {
        struct ledger_section *section = &l->sections[i];
        rc = read_rows_of_other_processes(l, section, err);
        if (rc == SL_OK && i == SECTION_UNFINISHED && all_finished)
            delete_section_files(l, section);
        else if (rc == SL_OK && section->file_count > MERGE_THRESHOLD &&
                 section->last_missing < section->last_number)
            rc = merge_section_files(l, section, err);
    }
    sl_mutex_unlock(l->mutex);
    return rc;
}
