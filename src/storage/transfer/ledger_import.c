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

#define HEX        ((size_t)2u * SL_ID_BYTES)
#define FILE_TEXT  80u
#define FILE_BYTES 4096u

struct old { /* one fact, and the file that said it; "": one before it did */
    struct sl_old_fact fact;
    struct sl_id keeper, of;
    char file[FILE_TEXT];
};

struct taking {
    struct sl_home *home;
    struct sl_shelf *shelf;
    const struct sl_vault *vault;
    char folder[3]; /* within the shelf, "" or "GG" */
    struct old *at;
    size_t count, room;
};

/* ---- what stands in the files ---- */

sl_rc sl_old_time_read(struct sl_view in, int64_t *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    uint64_t when = sl_cur_u64(&c);

    if (!sl_cur_done(&c) || when > INT64_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("this computer's record of verified copies has an invalid time"));
    *ret = (int64_t)when;
    return SL_OK;
}

sl_rc sl_old_roll_read(struct sl_view in, struct sl_old_roll *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    struct sl_old_roll r = { 0 };

    while (in.len > 0 && r.count < SL_KEEPERS_MAX && !sl_cur_done(&c) && !c.spoilt) {
        r.at[r.count].word = sl_cur_u8(&c);
        sl_cur_copy(&c, r.at[r.count].keeper.bytes, SL_ID_BYTES);
        if (r.at[r.count].word == 0 || r.at[r.count].word >= SL_OLD_WORDS)
            return sl_fail(
                err, SL_E_BROKEN,
                _("this computer's record of verified copies has an invalid status for a keeper"));
        r.count++;
    }
    if (!sl_cur_done(&c))
        return sl_fail(err, SL_E_BROKEN, _("this computer's record of verified copies is damaged"));
    *ret = r;
    return SL_OK;
}

/* ---- facts ---- */

static sl_rc add(struct taking *t, const char *file, enum sl_held held, enum sl_thing thing,
                 const struct sl_id *keeper, const struct sl_id *of, int64_t when,
                 struct sl_err *err)
{
    void *at = t->at;

    SL_TRY(sl_grow(&at, t->count, &t->room, sizeof *t->at, err));
    t->at = at;
    struct old *o = &t->at[t->count++];
    *o = (struct old){ .fact = { { .held = held, .thing = thing }, when } };
    if (keeper != NULL)
        o->keeper = *keeper;
    if (of != NULL)
        o->of = *of;
    (void)snprintf(o->file, sizeof o->file, "%s%s%s", t->folder, t->folder[0] != '\0' ? "/" : "",
                   file);
    return SL_OK;
}

static bool read_id(const char *text, size_t at, struct sl_id *ret)
{
    return strlen(text) >= at + HEX &&
           sl_id_read((struct sl_view){ (const uint8_t *)text + at, HEX }, ret, NULL) == SL_OK;
}

static sl_rc take_receipt(void *who, const struct sl_os_entry *e, struct sl_err *err)
{
    struct sl_id tag;

    if (strlen(e->name) != HEX || !read_id(e->name, 0, &tag))
        return SL_OK;
    return add(who, e->name, SL_HELD_PROVED, SL_THING_OBJECT, NULL, &tag, 0, err);
}

static sl_rc read_file(const struct taking *t, const char *name, struct sl_buf *ret,
                       struct sl_err *err)
{
    char path[FILE_TEXT + SL_NAME_MAX];

    (void)snprintf(path, sizeof path, "%s%s%s", t->folder, t->folder[0] != '\0' ? "/" : "", name);
    return sl_shelf_read(t->shelf, path, ret, err);
}

/* A note without provers becomes a row that nobody asks for, so that the file goes. */
static sl_rc take_tally(void *who, const struct sl_os_entry *e, struct sl_err *err)
{
    struct taking *t = who;
    SL_AUTO_CLEAR(buf) note = sl_buf_upto(FILE_BYTES);
    struct sl_id group, keeper, own;
    const size_t before = t->count;

    if (strlen(e->name) != 2 * HEX + 1 || !read_id(e->name, 0, &group) ||
        !read_id(e->name, HEX + 1, &own) || read_file(t, e->name, &note, NULL) != SL_OK)
        return SL_OK; /* what cannot be read is kept for longer */
    for (size_t at = 0; at + 2 + HEX <= note.len;) {
        const uint8_t *end = memchr(note.at + at, '\n', note.len - at);
        if (end == NULL)
            break;
        size_t len = (size_t)(end - note.at) - at;
        if (len == 2 + HEX && note.at[at] == 'p' &&
            sl_id_read((struct sl_view){ note.at + at + 2, HEX }, &keeper, NULL) == SL_OK)
            SL_TRY(add(t, e->name, SL_HELD_PROVED, SL_THING_GROUP, &keeper, &group, 0, err));
        at += len + 1;
    }
    return t->count > before ? SL_OK
                             : add(t, e->name, SL_HELD_WAITS, SL_THING_GROUP, &own, &group, 0, err);
}

static sl_rc take_roll(struct taking *t, const char *name, const struct sl_id *roll,
                       struct sl_err *err)
{
    static const enum sl_held held[SL_OLD_WORDS] = { [SL_OLD_ALL] = SL_HELD_PROVED,
                                                     [SL_OLD_NOT] = SL_HELD_LACKS,
                                                     [SL_OLD_BUT] = SL_HELD_WAITS,
                                                     [SL_OLD_ON_CARD] = SL_HELD_LACKS };
    SL_AUTO_CLEAR(buf) in = sl_buf_upto(FILE_BYTES);
    struct sl_old_roll r = { 0 };

    sl_rc rc = read_file(t, name, &in, err);
    if (rc == SL_E_SYSTEM || rc == SL_E_RETRY)
        return rc;
    if (rc != SL_OK || sl_old_roll_read(sl_buf_view(&in), &r, NULL) != SL_OK)
        for (r.count = 0; r.count < t->vault->keeper_count; r.count++) {
            r.at[r.count].word = SL_OLD_NOT;
            r.at[r.count].keeper = t->vault->keepers[r.count].id;
        }
    for (size_t i = 0; i < r.count; i++)
        SL_TRY(add(t, name, held[r.at[i].word],
                   r.at[i].word == SL_OLD_ON_CARD ? SL_THING_CARD : SL_THING_ROLL, &r.at[i].keeper,
                   roll, 0, err));
    return SL_OK;
}

static sl_rc take_seen(void *who, const struct sl_os_entry *e, struct sl_err *err)
{
    struct taking *t = who;
    SL_AUTO_CLEAR(buf) in = sl_buf_upto(FILE_BYTES);
    struct sl_id id;
    int64_t when = 0;

    if (strncmp(e->name, "roll-", 5) == 0 && read_id(e->name, 5, &id))
        return take_roll(t, e->name, &id, err);
    if (strncmp(e->name, "doubt-", 6) == 0 && read_id(e->name, 6, &id))
        return add(t, e->name, SL_HELD_TAKEN, SL_THING_KEEPER, &id, NULL, 0, err);
    if (strncmp(e->name, "proved-", 7) != 0 || !read_id(e->name, 7, &id) ||
        read_file(t, e->name, &in, NULL) != SL_OK ||
        sl_old_time_read(sl_buf_view(&in), &when, NULL) != SL_OK)
        return SL_OK;
    return add(t, e->name, SL_HELD_PROVED, SL_THING_KEEPER, &id, NULL, when, err);
}

/* ---- folders ---- */

/* A receipt is of no keeper that we know: its name is the tag. */
static sl_rc adopt(struct taking *t, struct sl_ledger *l, bool *kept, struct sl_err *err)
{
    struct sl_old_fact *facts = calloc(t->count + 1, sizeof *facts);

    SL_TRY(sl_have(facts, err));
    for (size_t i = 0; i < t->count; i++) {
        struct sl_fact *f = &facts[i].fact;
        facts[i] = t->at[i].fact;
        f->keeper = f->thing != SL_THING_OBJECT ? &t->at[i].keeper : NULL;
        f->of = f->thing != SL_THING_KEEPER ? t->at[i].of.bytes : NULL;
    }
    sl_rc rc = t->count > 0 ? sl_ledger_adopt(l, facts, t->count, kept, err) : SL_OK;
    free(facts);
    return rc;
}

/* What is not removed becomes the same rows again, which are older than any other. */
static sl_rc take(struct sl_ledger *l, struct taking *t, sl_shelf_each each, struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(t->home);
    bool kept = true;

    sl_rc rc = sl_shelf_list(t->shelf, t->folder, each, t, err);
    if (rc == SL_OK)
        rc = adopt(t, l, &kept, err);
    for (size_t i = 0; i < t->count && rc == SL_OK && kept; i++)
        (void)os->unlinkat(os->self, sl_shelf_dir(t->shelf), t->at[i].file, 0);
    free(t->at);
    t->at = NULL;
    t->count = t->room = 0;
    return rc;
}

/* "00" to "ff": of each that is there, and the folder itself once it is empty. */
static sl_rc take_tallies(struct sl_ledger *l, struct taking *t, struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(t->home);

    for (unsigned i = 0; i < 256; i++) {
        (void)snprintf(t->folder, sizeof t->folder, "%02x", i & 255u);
        SL_TRY(take(l, t, take_tally, err));
        (void)os->unlinkat(os->self, sl_shelf_dir(t->shelf), t->folder, AT_REMOVEDIR);
    }
    return SL_OK;
}

sl_rc sl_ledger_take_over(struct sl_ledger *l, struct sl_home *h, const struct sl_vault *v,
                          struct sl_err *err)
{
    static const char *const folders[] = { "sent", "spool/tally", "seen" };
    const struct sl_os *os = sl_home_os(h);
    SL_AUTO_FD own = { os, -1 };

    for (unsigned i = 0; i < 3; i++) {
        SL_AUTO_FREE(shelf) *shelf = NULL;
        SL_AUTO_FD dir = { os, -1 };
        sl_rc rc = sl_home_find(h, v, folders[i], &dir.fd, err);
        if (rc == SL_E_MISSING)
            continue;
        SL_TRY(rc);
        SL_TRY(sl_shelf_new(os, dir.fd, &shelf, err));
        dir.fd = -1; /* the shelf's */
        struct taking t = { .home = h, .vault = v, .shelf = shelf };
        SL_TRY(i == 0   ? take(l, &t, take_receipt, err)
               : i == 1 ? take_tallies(l, &t, err)
                        : take(l, &t, take_seen, err));
        if (i < 2 && (own.fd >= 0 || sl_home_find(h, v, ".", &own.fd, NULL) == SL_OK))
            (void)os->unlinkat(os->self, own.fd, folders[i], AT_REMOVEDIR);
    }
    return SL_OK;
}
