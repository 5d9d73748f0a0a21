/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores encrypted notes about requests and texts in the folder "asked", looked up by the item's
 * hash.
 */
#include "home/request_notes.h"

#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "home/secret_files.h"

#define MARK       "n-"
#define HASH_TEXT  SL_HEX_TEXT(SL_SHA256_BYTES)
#define HEAD_BYTES (1 + SL_SHA256_BYTES) /* of a note: its kind, and whose it is */
#define NAME_ROOM  (SL_DRAWER_NAME_MAX + 1)

_Static_assert(HEAD_BYTES + SL_NOTED_BYTES_MAX <= SL_DRAWER_BYTES_MAX, "a note fits a drawer");

static const struct {
    uint8_t kind;
    const char *info, *older; /* by which earlier versions called it, before the hash */
} KINDS[] = { [SL_NOTED_SAID] = { 's', "safelight/1 noted said", "s-" },
              [SL_NOTED_SILENCE] = { 'w', "safelight/1 noted silence", "w-" } };

static sl_rc name_of(const struct sl_vault *v, enum sl_noted kind,
                     const uint8_t hash[SL_SHA256_BYTES], char ret[NAME_ROOM], struct sl_err *err)
{
    return sl_drawer_name(v, MARK, KINDS[kind].info, hash, ret, err);
}

static void older_name_of(enum sl_noted kind, const uint8_t hash[SL_SHA256_BYTES],
                          char ret[NAME_ROOM])
{
    char hex[HASH_TEXT + 1] = "";

    sl_hex_write((struct sl_view){ hash, SL_SHA256_BYTES }, hex);
    (void)snprintf(ret, NAME_ROOM, "%s%s", KINDS[kind].older, hex);
}

sl_rc sl_noted_put(struct sl_home *h, const struct sl_vault *v, enum sl_noted kind,
                   const uint8_t hash[SL_SHA256_BYTES], struct sl_view plain, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) all = sl_buf_upto(HEAD_BYTES + SL_NOTED_BYTES_MAX);
    char name[NAME_ROOM];

    SL_TRY(name_of(v, kind, hash, name, err));
    SL_TRY(sl_buf_put(&all, (struct sl_view){ &KINDS[kind].kind, 1 }, err));
    SL_TRY(sl_buf_put(&all, (struct sl_view){ hash, SL_SHA256_BYTES }, err));
    SL_TRY(sl_buf_put(&all, plain, err));
    return sl_drawer_put(h, v, SL_DRAWER_ASKED, name, sl_buf_view(&all), err);
}

/* What a file of that name says, and of which thing. */
static sl_rc open_note(struct sl_home *h, const struct sl_vault *v, const char *name,
                       enum sl_noted kind, struct sl_secret **room, struct sl_view *hash,
                       struct sl_view *plain, struct sl_err *err)
{
    SL_TRY(sl_drawer_get(h, v, SL_DRAWER_ASKED, name, room, err));
    struct sl_view all = sl_secret_expose(*room);
    if (all.len < HEAD_BYTES || all.at[0] != KINDS[kind].kind)
        return sl_fail(err, SL_E_BROKEN,
                       _("this key folder's record of a request to the trustees is damaged"));
    *hash = (struct sl_view){ all.at + 1, SL_SHA256_BYTES };
    *plain = (struct sl_view){ all.at + HEAD_BYTES, all.len - HEAD_BYTES };
    return SL_OK;
}

sl_rc sl_noted_get(struct sl_home *h, const struct sl_vault *v, enum sl_noted kind,
                   const uint8_t hash[SL_SHA256_BYTES], struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_view of = { 0 }, plain = { 0 };
    char name[NAME_ROOM];

    if (v->person == NULL)
        return sl_fail(
            err, SL_E_MISSING,
            _("the key folder does not contain the saved information that this command needs"));
    SL_TRY(name_of(v, kind, hash, name, err));
    sl_rc rc = open_note(h, v, name, kind, &room, &of, &plain, err);
    if (rc == SL_OK)
        return sl_secret_copy(plain, ret, err);
    if (rc != SL_E_MISSING)
        return rc;
    older_name_of(kind, hash, name);
    return sl_drawer_get(h, v, SL_DRAWER_ASKED, name, ret, err);
}

/* ---- all of them ---- */

struct round {
    struct sl_home *home;
    const struct sl_vault *vault;
    enum sl_noted kind;
    sl_noted_each *each;
    void *who;
};

/* The hash in the name that an earlier version gave: false for any other name. */
static bool read_older(const char *name, enum sl_noted kind, uint8_t hash[SL_SHA256_BYTES])
{
    size_t mark = strlen(KINDS[kind].older);

    return strncmp(name, KINDS[kind].older, mark) == 0 && strlen(name) == mark + HASH_TEXT &&
           sl_hex_read(sl_view_of(name + mark), hash, SL_SHA256_BYTES);
}

static sl_rc list_one(void *who, const char *name, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;
    const struct round *r = who;
    struct sl_view hash = { 0 }, plain = { 0 };
    uint8_t older[SL_SHA256_BYTES];
    sl_rc rc = SL_E_MISSING;

    if (strncmp(name, MARK, strlen(MARK)) == 0) {
        rc = open_note(r->home, r->vault, name, r->kind, &room, &hash, &plain, err);
    } else if (read_older(name, r->kind, older)) {
        hash = (struct sl_view){ older, sizeof older };
        rc = sl_drawer_get(r->home, r->vault, SL_DRAWER_ASKED, name, &room, err);
        if (rc == SL_OK)
            plain = sl_secret_expose(room);
    }
    if (rc == SL_OK)
        r->each(r->who, hash.at, plain);
    return rc == SL_E_SYSTEM ? rc : SL_OK;
}

sl_rc sl_noted_list(struct sl_home *h, const struct sl_vault *v, enum sl_noted kind,
                    sl_noted_each *each, void *who, struct sl_err *err)
{
    struct round r = { .home = h, .vault = v, .kind = kind, .each = each, .who = who };

    return sl_drawer_list(h, v, SL_DRAWER_ASKED, list_one, &r, err);
}

/* ---- what earlier versions left ---- */

/* The newer note stands where there is one: a run was killed between the two steps. */
static sl_rc rename_one(void *who, const char *name, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL, *there = NULL;
    const struct round *r = who;
    uint8_t hash[SL_SHA256_BYTES];
    char now[NAME_ROOM];

    if (!read_older(name, r->kind, hash))
        return SL_OK;
    SL_TRY(name_of(r->vault, r->kind, hash, now, err));
    if (sl_drawer_get(r->home, r->vault, SL_DRAWER_ASKED, now, &there, NULL) != SL_OK) {
        SL_TRY(sl_drawer_get(r->home, r->vault, SL_DRAWER_ASKED, name, &plain, err));
        SL_TRY(sl_noted_put(r->home, r->vault, r->kind, hash, sl_secret_expose(plain), err));
    }
    return sl_drawer_forget(r->home, r->vault, SL_DRAWER_ASKED, name, err);
}

sl_rc sl_noted_tidy(struct sl_home *h, const struct sl_vault *v, struct sl_err *err)
{
    struct round r = { .home = h, .vault = v };

    if (v->person == NULL)
        return SL_OK;
    for (r.kind = SL_NOTED_SAID; r.kind <= SL_NOTED_SILENCE; r.kind++)
        SL_TRY(sl_drawer_list(h, v, SL_DRAWER_ASKED, rename_one, &r, err));
    return SL_OK;
}
