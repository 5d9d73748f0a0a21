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
#include "format/field_writer.h"
#include "home/secret_files.h"
#include "journal/duplicate_names.h"
#include "keeper/credentials.h"
#include "members/home_copies.h"
#include "members/identity.h"

#define NOTE_NAME  (SL_FOLDER_TEXT + 2u) /* "w-" and the keeper's id */
#define NOTE_BYTES 16u

struct changed { /* seconds since 1970; 0: never */
    int64_t for_writers, for_readers;
};

/* ---- whom it concerns ---- */

static bool is_same(const struct sl_secret *a, const struct sl_secret *b)
{
    return a == NULL || b == NULL ? a == b : sl_secret_same(a, b);
}

static sl_rc narrow_two(const struct sl_secret *words, struct sl_secret **writer,
                        struct sl_secret **reader, struct sl_err *err)
{
    bool narrower = false;

    if (words == NULL)
        return SL_OK;
    SL_TRY(sl_access_narrow(words, SL_ACCESS_WRITE, writer, &narrower, err));
    return sl_access_for_reader(words, reader, err);
}

sl_rc sl_words_concern(const struct sl_secret *was, const struct sl_secret *is, unsigned *ret,
                       struct sl_err *err)
{
    SL_AUTO_FREE(secret) *old_writer = NULL;
    SL_AUTO_FREE(secret) *old_reader = NULL;
    SL_AUTO_FREE(secret) *writer = NULL;
    SL_AUTO_FREE(secret) *reader = NULL;

    SL_TRY(narrow_two(was, &old_writer, &old_reader, err));
    SL_TRY(narrow_two(is, &writer, &reader, err));
    *ret = (is_same(old_writer, writer) ? 0 : SL_WORDS_OF_WRITERS) |
           (is_same(old_reader, reader) ? 0 : SL_WORDS_OF_READERS);
    return SL_OK;
}

/* ---- the note ---- */

static void name_of(const struct sl_vault *v, size_t place, char ret[NOTE_NAME])
{
    char id[SL_FOLDER_TEXT];

    sl_id_text(&v->keepers[place].id, id);
    (void)snprintf(ret, NOTE_NAME, "w-%s", id);
}

static void read_note(const struct sl_vault_open *o, size_t place, struct changed *ret)
{
    SL_AUTO_FREE(secret) *note = NULL;
    char name[NOTE_NAME];

    *ret = (struct changed){ 0 };
    name_of(o->vault, place, name);
    if (sl_drawer_get(o->home, o->vault, SL_DRAWER_ASKED, name, &note, NULL) != SL_OK)
        return;
    struct sl_view two = sl_secret_expose(note);
    uint64_t days[2];
    if (two.len != sizeof days)
        return;
    memcpy(days, two.at, sizeof days);
    *ret = (struct changed){ (int64_t)le64toh(days[0]), (int64_t)le64toh(days[1]) };
}

sl_rc sl_words_changed(struct sl *sl, const struct sl_vault_open *o, size_t place, unsigned whose,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) note = sl_buf_upto(NOTE_BYTES);
    int64_t now = sl_people_now(sl);
    struct changed c;
    char name[NOTE_NAME];

    read_note(o, place, &c);
    if ((whose & SL_WORDS_OF_WRITERS) != 0)
        c.for_writers = now;
    if ((whose & SL_WORDS_OF_READERS) != 0)
        c.for_readers = now;
    struct sl_pen p = sl_pen_to(&note, err);
    sl_pen_u64(&p, (uint64_t)c.for_writers);
    sl_pen_u64(&p, (uint64_t)c.for_readers);
    SL_TRY(sl_pen_done(&p));
    name_of(o->vault, place, name);
    return sl_drawer_put(o->home, o->vault, SL_DRAWER_ASKED, name, sl_buf_view(&note), err);
}

/* ---- who is left ---- */

static bool is_due(const struct sl_namesake *n, const struct changed *c)
{
    int64_t since = n->role == SL_ROLE_CAPTURE ? c->for_writers : c->for_readers;

    return n->role != SL_ROLE_MAKER && !n->revoked && since != 0 && n->named <= since;
}

static sl_rc show_due(const struct sl_namesake *all, size_t count, const struct changed *c,
                      sl_person_each *each, void *who, struct sl_err *err)
{
    for (size_t i = 0; i < count; i++) {
        struct sl_person_line line = { .role = all[i].role == SL_ROLE_CAPTURE   ? SL_PERSON_KIT
                                               : all[i].role == SL_ROLE_TRUSTEE ? SL_PERSON_TRUSTEE
                                                                                : SL_PERSON_MEMBER,
                                       .named = all[i].named };
        if (!is_due(&all[i], c))
            continue;
        (void)snprintf(line.alias, sizeof line.alias, "%s", all[i].alias);
        sl_hex_write((struct sl_view){ all[i].key, sizeof all[i].key }, line.key);
        SL_TRY(each(who, &line, err));
    }
    return SL_OK;
}

sl_rc sl_words_due(const struct sl_vault_open *o, const struct sl_journal *j, size_t place,
                   sl_person_each *each, void *who, struct sl_err *err)
{
    struct sl_person_line copy = { .role = SL_PERSON_MAKER };
    struct sl_namesake *all = NULL;
    struct changed c;
    size_t count = 0;

    if (each == NULL)
        return SL_OK;
    read_note(o, place, &c);
    if ((c.for_writers != 0 || c.for_readers != 0) && sl_copies_made(o->home, o->vault))
        SL_TRY(each(who, &copy, err));
    SL_TRY(sl_journal_everybody(j, &all, &count, err));
    sl_rc rc = show_due(all, count, &c, each, who, err);
    free(all);
    return rc;
}
