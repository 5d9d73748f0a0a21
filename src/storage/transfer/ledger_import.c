/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Imports the keeper records of release 0.1 into the ledger, then deletes their files. If the
 * process is killed in between, both remain and the next command repeats the import.
 *
 *   sent/TAG                  a receipt: the tag of an object that left the spool
 *   spool/tally/GG/GROUP-ID   lines "p KEEPER": that keeper's object of the group was verified
 *   seen/proved-KEEPER        when it last passed all verifications: eight bytes
 *   seen/doubt-KEEPER         empty: it once accepted a spooled object without verification
 *   seen/roll-HEX             by the hash of a roll's last part: a byte and the id of each keeper
 *
 * What an unfinished roll still had to send is encrypted with its card's state, and can be read
 * only with that card (home/state.h).
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "durable/store.h"
#include "transfer/internal.h"

#define ID_HEX_LEN      ((size_t)2u * SL_ID_BYTES)
#define FILE_NAME_BYTES 80u
#define FILE_BYTES_MAX  4096u

/* One fact, and the old file that it came from. */
struct imported_fact {
    struct sl_legacy_fact fact;
    struct sl_id keeper, id;
    char file[FILE_NAME_BYTES];
};

struct importer {
    struct sl_home *home;
    struct sl_filestore *store;
    const struct sl_vault *vault;
    char folder[3]; /* the subfolder being imported: "" or two hex digits */
    struct imported_fact *facts;
    size_t count, capacity;
};

/* ---- Parsing the old files ---- */

sl_rc sl_legacy_time_parse(struct sl_view in, int64_t *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    uint64_t when = sl_cur_u64(&c);

    if (!sl_cur_done(&c) || when > INT64_MAX)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("key-records-damaged"),
                          _("this computer's record of verified copies has an invalid time"));
    *ret = (int64_t)when;
    return SL_OK;
}

sl_rc sl_legacy_roll_parse_keeper_states(struct sl_view in, struct sl_legacy_roll *ret,
                                         struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    struct sl_legacy_roll r = { 0 };

    while (in.len > 0 && r.count < SL_KEEPERS_MAX && !sl_cur_done(&c) && !c.failed) {
        r.keepers[r.count].status = sl_cur_u8(&c);
        sl_cur_copy(&c, r.keepers[r.count].keeper.bytes, SL_ID_BYTES);
        if (r.keepers[r.count].status == 0 || r.keepers[r.count].status >= SL_LEGACY_STATUS_COUNT)
            return sl_fail_as(
                err, SL_E_BROKEN, SL_TAG("key-records-damaged"),
                _("this computer's record of verified copies has an invalid status for a keeper"));
        r.count++;
    }
    if (!sl_cur_done(&c))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("key-records-damaged"),
                          _("this computer's record of verified copies is damaged"));
    *ret = r;
    return SL_OK;
}

/* ---- Converting files to facts ---- */

static sl_rc add_imported_fact(struct importer *importer, const char *file,
                               enum sl_copy_state state, enum sl_ledger_subject subject,
                               const struct sl_id *keeper, const struct sl_id *id, int64_t when,
                               struct sl_err *err)
{
    void *at = importer->facts;

    SL_TRY(sl_array_grow(&at, importer->count, &importer->capacity, sizeof *importer->facts, err));
    importer->facts = at;
    struct imported_fact *imported = &importer->facts[importer->count++];
    *imported = (struct imported_fact){ .fact = { { .state = state, .subject = subject }, when } };
    if (keeper != NULL)
        imported->keeper = *keeper;
    if (id != NULL)
        imported->id = *id;
    (void)snprintf(imported->file, sizeof imported->file, "%s%s%s", importer->folder,
                   importer->folder[0] != '\0' ? "/" : "", file);
    return SL_OK;
}

static bool parse_hex_id(const char *text, size_t at, struct sl_id *ret)
{
    return strlen(text) >= at + ID_HEX_LEN &&
           sl_id_parse((struct sl_view){ (const uint8_t *)text + at, ID_HEX_LEN }, ret, NULL) ==
               SL_OK;
}

static sl_rc import_legacy_sent_receipt(void *ctx, const struct sl_os_entry *e, struct sl_err *err)
{
    struct sl_id tag;

    if (strlen(e->name) != ID_HEX_LEN || !parse_hex_id(e->name, 0, &tag))
        return SL_OK;
    return add_imported_fact(ctx, e->name, SL_COPY_VERIFIED, SL_SUBJECT_OBJECT, NULL, &tag, 0, err);
}

static sl_rc read_legacy_file(const struct importer *importer, const char *name, struct sl_buf *ret,
                              struct sl_err *err)
{
    char path[FILE_NAME_BYTES + SL_NAME_MAX];

    (void)snprintf(path, sizeof path, "%s%s%s", importer->folder,
                   importer->folder[0] != '\0' ? "/" : "", name);
    return sl_filestore_read(importer->store, path, ret, err);
}

/* A file that names no verified keeper becomes a row that is never looked up, because only files
 * that produced a row are deleted. */
static sl_rc import_legacy_verified_group(void *ctx, const struct sl_os_entry *e,
                                          struct sl_err *err)
{
    struct importer *importer = ctx;
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(FILE_BYTES_MAX);
    struct sl_id group, keeper, file_id;
    const size_t before = importer->count;

    /* Skipping an unreadable file is harmless: its objects only stay in the spool longer. */
    if (strlen(e->name) != 2 * ID_HEX_LEN + 1 || !parse_hex_id(e->name, 0, &group) ||
        !parse_hex_id(e->name, ID_HEX_LEN + 1, &file_id) ||
        read_legacy_file(importer, e->name, &content, NULL) != SL_OK)
        return SL_OK;
    for (size_t at = 0; at + 2 + ID_HEX_LEN <= content.len;) {
        const uint8_t *end = memchr(content.at + at, '\n', content.len - at);
        if (end == NULL)
            break;
        size_t len = (size_t)(end - content.at) - at;
        if (len == 2 + ID_HEX_LEN && content.at[at] == 'p' &&
            sl_id_parse((struct sl_view){ content.at + at + 2, ID_HEX_LEN }, &keeper, NULL) ==
                SL_OK)
            SL_TRY(add_imported_fact(importer, e->name, SL_COPY_VERIFIED, SL_SUBJECT_GROUP, &keeper,
                                     &group, 0, err));
        at += len + 1;
    }
    return importer->count > before ? SL_OK
                                    : add_imported_fact(importer, e->name, SL_COPY_SPOOLED,
                                                        SL_SUBJECT_GROUP, &file_id, &group, 0, err);
}

static sl_rc import_legacy_roll_states(struct importer *importer, const char *name,
                                       const struct sl_id *roll, struct sl_err *err)
{
    static const enum sl_copy_state states[SL_LEGACY_STATUS_COUNT] = {
        [SL_LEGACY_VERIFIED] = SL_COPY_VERIFIED,
        [SL_LEGACY_FAILED] = SL_COPY_MISSING,
        [SL_LEGACY_PENDING] = SL_COPY_SPOOLED,
        [SL_LEGACY_ON_CARD] = SL_COPY_MISSING
    };
    SL_AUTO_CLEAR(buf) in = sl_buf_upto(FILE_BYTES_MAX);
    struct sl_legacy_roll r = { 0 };

    sl_rc rc = read_legacy_file(importer, name, &in, err);
    if (rc == SL_E_SYSTEM || rc == SL_E_RETRY)
        return rc;
    if (rc != SL_OK || sl_legacy_roll_parse_keeper_states(sl_buf_view(&in), &r, NULL) != SL_OK)
        for (r.count = 0; r.count < importer->vault->keeper_count; r.count++) {
            r.keepers[r.count].status = SL_LEGACY_FAILED;
            r.keepers[r.count].keeper = importer->vault->keepers[r.count].id;
        }
    for (size_t i = 0; i < r.count; i++)
        SL_TRY(add_imported_fact(importer, name, states[r.keepers[i].status],
                                 r.keepers[i].status == SL_LEGACY_ON_CARD ? SL_SUBJECT_CARD
                                                                          : SL_SUBJECT_ROLL,
                                 &r.keepers[i].keeper, roll, 0, err));
    return SL_OK;
}

static sl_rc import_legacy_file(void *ctx, const struct sl_os_entry *e, struct sl_err *err)
{
    struct importer *importer = ctx;
    SL_AUTO_CLEAR(buf) in = sl_buf_upto(FILE_BYTES_MAX);
    struct sl_id id;
    int64_t when = 0;

    if (strncmp(e->name, "roll-", 5) == 0 && parse_hex_id(e->name, 5, &id))
        return import_legacy_roll_states(importer, e->name, &id, err);
    if (strncmp(e->name, "doubt-", 6) == 0 && parse_hex_id(e->name, 6, &id))
        return add_imported_fact(importer, e->name, SL_COPY_ACCEPTED, SL_SUBJECT_KEEPER, &id, NULL,
                                 0, err);
    if (strncmp(e->name, "proved-", 7) != 0 || !parse_hex_id(e->name, 7, &id) ||
        read_legacy_file(importer, e->name, &in, NULL) != SL_OK ||
        sl_legacy_time_parse(sl_buf_view(&in), &when, NULL) != SL_OK)
        return SL_OK;
    return add_imported_fact(importer, e->name, SL_COPY_VERIFIED, SL_SUBJECT_KEEPER, &id, NULL,
                             when, err);
}

/* ---- Importing whole folders ---- */

/* A file in sent/ does not name its keeper. Its name is already the tag of the ledger row. */
static sl_rc write_facts_to_ledger(struct importer *importer, struct sl_ledger *l, bool *saved,
                                   struct sl_err *err)
{
    struct sl_legacy_fact *facts = calloc(importer->count + 1, sizeof *facts);

    SL_TRY(sl_check_alloc(facts, err));
    for (size_t i = 0; i < importer->count; i++) {
        struct sl_ledger_fact *f = &facts[i].fact;
        facts[i] = importer->facts[i].fact;
        f->keeper = f->subject != SL_SUBJECT_OBJECT ? &importer->facts[i].keeper : NULL;
        f->id = f->subject != SL_SUBJECT_KEEPER ? importer->facts[i].id.bytes : NULL;
    }
    sl_rc rc = importer->count > 0
                   ? sl_ledger_add_legacy_facts(l, facts, importer->count, saved, err)
                   : SL_OK;
    free(facts);
    return rc;
}

/* A file that cannot be deleted is imported again later. That is harmless, because it gives the
 * same rows, which count as older than all others. */
static sl_rc migrate_files(struct sl_ledger *l, struct importer *importer,
                           sl_filestore_visit_fn import_file, struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(importer->home);
    bool saved = true;

    sl_rc rc = sl_filestore_list(importer->store, importer->folder, import_file, importer, err);
    if (rc == SL_OK)
        rc = write_facts_to_ledger(importer, l, &saved, err);
    for (size_t i = 0; i < importer->count && rc == SL_OK && saved; i++)
        (void)os->unlinkat(os->self, sl_filestore_dir_fd(importer->store), importer->facts[i].file,
                           0);
    free(importer->facts);
    importer->facts = NULL;
    importer->count = importer->capacity = 0;
    return rc;
}

/* Imports the subfolders "00" to "ff", and removes each one once it is empty. */
static sl_rc import_legacy_verified_group_folders(struct sl_ledger *l, struct importer *importer,
                                                  struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(importer->home);

    for (unsigned i = 0; i < 256; i++) {
        (void)snprintf(importer->folder, sizeof importer->folder, "%02x", i & 255u);
        SL_TRY(migrate_files(l, importer, import_legacy_verified_group, err));
        (void)os->unlinkat(os->self, sl_filestore_dir_fd(importer->store), importer->folder,
                           AT_REMOVEDIR);
    }
    return SL_OK;
}

sl_rc sl_ledger_import_legacy_files(struct sl_ledger *l, struct sl_home *h,
                                    const struct sl_vault *v, struct sl_err *err)
{
    static const char *const folders[] = { "sent", "spool/tally", "seen" };
    const struct sl_os *os = sl_home_os(h);
    SL_AUTO_FD production_dir = { os, -1 };

    for (unsigned i = 0; i < 3; i++) {
        SL_AUTO_FREE(filestore) *store = NULL;
        SL_AUTO_FD dir = { os, -1 };
        sl_rc rc = sl_home_open_subfolder(h, v, folders[i], &dir.fd, err);
        if (rc == SL_E_MISSING)
            continue;
        SL_TRY(rc);
        SL_TRY(sl_filestore_new(os, dir.fd, &store, err));
        dir.fd = -1; /* The file store now owns the descriptor. */
        struct importer importer = { .home = h, .vault = v, .store = store };
        SL_TRY(i == 0   ? migrate_files(l, &importer, import_legacy_sent_receipt, err)
               : i == 1 ? import_legacy_verified_group_folders(l, &importer, err)
                        : migrate_files(l, &importer, import_legacy_file, err));
        if (i < 2 && (production_dir.fd >= 0 ||
                      sl_home_open_subfolder(h, v, ".", &production_dir.fd, NULL) == SL_OK))
            (void)os->unlinkat(os->self, production_dir.fd, folders[i], AT_REMOVEDIR);
    }
    return SL_OK;
}
