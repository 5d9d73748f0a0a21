/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores which requests and texts a trustee was shown, and how they answered. docs/format/home.md
 * describes the files.
 */
#include "trustees/trustee_history.h"

#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "home/request_notes.h"
#include "home/secret_files.h"

/* The oldest homes named a note by the ID: one is taken for the first request that has it. */
#define BY_ID "s-"

static const char *const WORDS[] = {
    [SL_SAID_NOTHING] = "shown", [SL_SAID_YES] = "yes", [SL_SAID_NO] = "no"
};

void sl_request_text(const struct sl_request *r, char ret[SL_REQUEST_ID_TEXT])
{
    sl_hex_write((struct sl_view){ r->hash, sizeof r->hash }, ret);
    ret[SL_REQUEST_ID_TEXT - 1] = '\0';
}

void sl_said_text(struct sl_view text, struct sl_request *ret)
{
    *ret = (struct sl_request){ 0 };
    sl_sha256_of(text, ret->hash);
    memcpy(ret->id.bytes, ret->hash, sizeof ret->id.bytes);
}

/* "yes", "no" or "shown", a blank, the ID. */
sl_rc sl_said_note(const struct sl_vault_open *o, const struct sl_request *r, enum sl_said what,
                   struct sl_err *err)
{
    char id[SL_FOLDER_TEXT], text[SL_FOLDER_TEXT + 8];

    sl_id_text(&r->id, id);
    int len = snprintf(text, sizeof text, "%s %s", WORDS[what], id);
    return sl_noted_put(o->home, o->vault, SL_NOTED_SAID, r->hash,
                        (struct sl_view){ (const uint8_t *)text, (size_t)len }, err);
}

static enum sl_said read_word(const struct sl_secret *note)
{
    struct sl_view v = sl_secret_expose(note);

    return v.len == 0       ? SL_SAID_NOTHING
           : v.at[0] == 'y' ? SL_SAID_YES
           : v.at[0] == 'n' ? SL_SAID_NO
                            : SL_SAID_NOTHING;
}

static bool recall(const struct sl_vault_open *o, const struct sl_request *r, enum sl_said *ret)
{
    SL_AUTO_FREE(secret) *note = NULL;

    if (sl_noted_get(o->home, o->vault, SL_NOTED_SAID, r->hash, &note, NULL) != SL_OK)
        return false;
    *ret = read_word(note);
    return true;
}

sl_rc sl_said_show(const struct sl_vault_open *o, const struct sl_request *r, enum sl_said *ret,
                   struct sl_err *err)
{
    SL_AUTO_FREE(secret) *note = NULL;
    char id[SL_FOLDER_TEXT], older[SL_FOLDER_TEXT + sizeof BY_ID];

    *ret = SL_SAID_NOTHING;
    if (recall(o, r, ret))
        return SL_OK;
    sl_id_text(&r->id, id);
    (void)snprintf(older, sizeof older, BY_ID "%s", id);
    bool had = sl_drawer_get(o->home, o->vault, SL_DRAWER_ASKED, older, &note, NULL) == SL_OK;
    if (had)
        *ret = read_word(note);
    SL_TRY(sl_said_note(o, r, *ret, err));
    return had ? sl_drawer_forget(o->home, o->vault, SL_DRAWER_ASKED, older, err) : SL_OK;
}

enum sl_said sl_said_before(const struct sl_vault_open *o, const struct sl_request *r)
{
    enum sl_said ret = SL_SAID_NOTHING;

    (void)recall(o, r, &ret);
    return ret;
}

struct listing {
    sl_said_each *each;
    void *who;
};

static void list_one(void *who, const uint8_t hash[SL_SHA256_BYTES], struct sl_view note)
{
    const struct listing *l = who;
    char text[SL_REQUEST_ID_TEXT] = "", id[SL_FOLDER_TEXT] = "";
    const uint8_t *blank = note.len > 0 ? memchr(note.at, ' ', note.len) : NULL;

    sl_hex_write((struct sl_view){ hash, SL_SHA256_BYTES }, text);
    if (blank != NULL)
        (void)snprintf(id, sizeof id, "%.*s", (int)(note.at + note.len - blank - 1),
                       (const char *)blank + 1);
    l->each(l->who, text, id);
}

sl_rc sl_said_list(const struct sl_vault_open *o, sl_said_each *each, void *who, struct sl_err *err)
{
    struct listing l = { each, who };

    return sl_noted_list(o->home, o->vault, SL_NOTED_SAID, list_one, &l, err);
}
