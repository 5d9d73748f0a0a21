/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Notes when a keeper's credentials changed, and lists the people and kits that still have the old
 * ones.
 */
#include "members/stale_credentials.h"

#include <endian.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/io_error.h"
#include "format/field_writer.h"
#include "home/secret_files.h"
#include "journal/duplicate_names.h"
#include "keeper/credentials.h"
#include "members/home_copies.h"
#include "members/identity.h"

#define NOTE_NAME  (SL_ID_TEXT + 2u) /* "w-" and the keeper's id */
#define NOTE_BYTES 16u

/* When a keeper's credentials last changed, in seconds since 1970, or 0 if never. */
struct change_times {
    int64_t for_writers, for_readers;
};

/* ---- Finding whether the writers' or the readers' credentials changed ---- */

static bool are_secrets_equal(const struct sl_secret *a, const struct sl_secret *b)
{
    return a == NULL || b == NULL ? a == b : sl_secret_equal(a, b);
}

static sl_rc split_credentials_by_role(const struct sl_secret *credentials,
                                       struct sl_secret **writer, struct sl_secret **reader,
                                       struct sl_err *err)
{
    bool narrower = false;

    if (credentials == NULL)
        return SL_OK;
    SL_TRY(sl_credentials_for_role(credentials, SL_ACCESS_WRITE, writer, &narrower, err));
    return sl_credentials_without_write_role(credentials, reader, err);
}

sl_rc sl_stale_credentials_find_roles(const struct sl_secret *before, const struct sl_secret *after,
                                      unsigned *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *old_writer = NULL;
    SL_AUTO_FREE(secret) *old_reader = NULL;
    SL_AUTO_FREE(secret) *writer = NULL;
    SL_AUTO_FREE(secret) *reader = NULL;

    SL_TRY(split_credentials_by_role(before, &old_writer, &old_reader, err));
    SL_TRY(split_credentials_by_role(after, &writer, &reader, err));
    *ret = (are_secrets_equal(old_writer, writer) ? 0 : SL_STALE_FOR_WRITERS) |
           (are_secrets_equal(old_reader, reader) ? 0 : SL_STALE_FOR_READERS);
    return SL_OK;
}

/* ---- Recording when a keeper's credentials changed ---- */

static void credential_change_note_name(const struct sl_vault *v, size_t keeper_index,
                                        char ret[NOTE_NAME])
{
    char id[SL_ID_TEXT];

    sl_id_text(&v->keepers[keeper_index].id, id);
    (void)snprintf(ret, NOTE_NAME, "w-%s", id);
}

static sl_rc read_credential_change_times(const struct sl_production *prod, size_t keeper_index,
                                          struct change_times *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *note = NULL;
    char name[NOTE_NAME];

    *ret = (struct change_times){ 0 };
    credential_change_note_name(prod->vault, keeper_index, name);
    const sl_rc rc =
        sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name, &note, err);
    if (rc != SL_OK)
        return sl_only_io_error(rc);
    struct sl_view bytes = sl_secret_expose(note);
    uint64_t times[2];
    if (bytes.len != sizeof times)
        return SL_OK;
    memcpy(times, bytes.at, sizeof times);
    *ret = (struct change_times){ (int64_t)le64toh(times[0]), (int64_t)le64toh(times[1]) };
    return SL_OK;
}

sl_rc sl_stale_credentials_note_change(struct sl *sl, const struct sl_production *prod,
                                       size_t keeper_index, unsigned affected_roles,
                                       struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) note = sl_buf_upto(NOTE_BYTES);
    int64_t now = sl_members_unix_time(sl);
    struct change_times changed;
    char name[NOTE_NAME];

    SL_TRY(read_credential_change_times(prod, keeper_index, &changed, err));
    if ((affected_roles & SL_STALE_FOR_WRITERS) != 0)
        changed.for_writers = now;
    if ((affected_roles & SL_STALE_FOR_READERS) != 0)
        changed.for_readers = now;
    struct sl_writer writer = sl_writer_to(&note, err);
    sl_writer_u64(&writer, (uint64_t)changed.for_writers);
    sl_writer_u64(&writer, (uint64_t)changed.for_readers);
    SL_TRY(sl_writer_finish(&writer));
    credential_change_note_name(prod->vault, keeper_index, name);
    return sl_secret_file_store(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name,
                                sl_buf_view(&note), err);
}

/* ---- Listing who has old credentials ---- */

static bool has_stale_credentials(const struct sl_journal_author *author,
                                  const struct change_times *changed)
{
    int64_t since = author->role == SL_ROLE_CAPTURE ? changed->for_writers : changed->for_readers;

    return author->role != SL_ROLE_ADMIN && !author->revoked && since != 0 &&
           author->added_time <= since;
}

static sl_rc list_people_with_old_credentials(const struct sl_journal_author *people, size_t count,
                                              const struct change_times *changed,
                                              sl_person_each *each, void *ctx, struct sl_err *err)
{
    for (size_t i = 0; i < count; i++) {
        struct sl_person_line line = { .role = people[i].role == SL_ROLE_CAPTURE ? SL_PERSON_KIT
                                               : people[i].role == SL_ROLE_TRUSTEE
                                                   ? SL_PERSON_TRUSTEE
                                                   : SL_PERSON_MEMBER,
                                       .named = people[i].added_time };
        if (!has_stale_credentials(&people[i], changed))
            continue;
        (void)snprintf(line.alias, sizeof line.alias, "%s", people[i].alias);
        sl_hex_encode((struct sl_view){ people[i].key, sizeof people[i].key }, line.key);
        SL_TRY(each(ctx, &line, err));
    }
    return SL_OK;
}

sl_rc sl_stale_credentials_list_users(const struct sl_production *prod, const struct sl_journal *j,
                                      size_t keeper_index, sl_person_each *each, void *ctx,
                                      struct sl_err *err)
{
    struct sl_person_line copy = { .role = SL_PERSON_ADMIN };
    struct sl_journal_author *people = NULL;
    struct change_times changed;
    size_t count = 0;

    if (each == NULL)
        return SL_OK;
    SL_TRY(read_credential_change_times(prod, keeper_index, &changed, err));
    if ((changed.for_writers != 0 || changed.for_readers != 0) &&
        sl_copies_was_home_copied(prod->home, prod->vault))
        SL_TRY(each(ctx, &copy, err));
    SL_TRY(sl_journal_list_authors(j, &people, &count, err));
    sl_rc rc = list_people_with_old_credentials(people, count, &changed, each, ctx, err);
    free(people);
    return rc;
}
