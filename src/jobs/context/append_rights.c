/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Obtains tokens for adding entries at append-only keepers, publishes them in RIGHT entries, and
 * adopts them from the journal.
 */
#include "context/append_rights.h"

#include "base/message.h"
#include "context/entry_writer.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "format/keep_protocol.h"
#include "keeper/credentials.h"
#include "transfer/handle_pool.h"

#define DEED_ROOM ((size_t)128) /* bytes of one right as it is said */

/* Of a kind that has such a right, and not known here. */
static bool wants(const struct sl_vault *v, size_t place)
{
    const struct sl_keeper_kind *kind = NULL;
    struct sl_view word;

    return sl_keeper_kind_of(v->keepers[place].url, &kind, NULL) == SL_OK && kind->entry != NULL &&
           !sl_access_word(v->access[place], SL_ACCESS_ENTRY, "entry", &word);
}

static sl_rc add_word(struct sl_vault *v, size_t place, struct sl_view token, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *words = NULL;

    SL_TRY(sl_access_with_entry(v->access[place], token, &words, err));
    sl_secret_free(v->access[place]);
    v->access[place] = SL_TAKE(words);
    return SL_OK;
}

/* False: none is known. The caller wipes it. */
static bool token_of(const struct sl_vault *v, size_t place, uint8_t ret[SL_KEEP_TOKEN_BYTES])
{
    struct sl_view word;

    return sl_access_word(v->access[place], SL_ACCESS_ENTRY, "entry", &word) &&
           sl_keep_token_read(word, ret);
}

bool sl_right_ask(struct sl_vault *v, size_t place, struct sl_keeper *k)
{
    SL_AUTO_FREE(secret) *token = NULL;

    return wants(v, place) && !k->reads_only && sl_keeper_entry_right(k, &token, NULL) == SL_OK &&
           add_word(v, place, sl_secret_expose(token), NULL) == SL_OK;
}

/* ---- from the journal ---- */

static sl_rc take_one(struct sl_vault *v, struct sl_journal *j, const struct sl_journal_entry *e,
                      bool *taken, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_right_deed right;

    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &room, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(room), SL_SLIP_BYTES);
    SL_TRY(sl_journal_care(j, e, &body, err));
    SL_TRY(sl_right_deed_read(sl_buf_view(&body), &right, err));
    for (size_t i = 0; i < v->keeper_count; i++) {
        if (!sl_id_same(&v->keepers[i].id, &right.keeper) || !wants(v, i)) /* DEED-19 */
            continue;
        SL_TRY(add_word(v, i, right.token, err));
        *taken = true;
    }
    return SL_OK;
}

static bool any_wanted(const struct sl_vault *v)
{
    bool any = false;

    for (size_t i = 0; i < v->keeper_count; i++)
        any |= wants(v, i);
    return any;
}

/* The words that `from` has and `to` lacks. */
static sl_rc add_missing(const struct sl_vault *from, struct sl_vault *to, struct sl_err *err)
{
    for (size_t i = 0; i < to->keeper_count; i++) {
        uint8_t token[SL_KEEP_TOKEN_BYTES];
        size_t at = 0;
        while (at < from->keeper_count && !sl_id_same(&from->keepers[at].id, &to->keepers[i].id))
            at++;
        if (at == from->keeper_count || !wants(to, i) || !token_of(from, at, token))
            continue;
        sl_rc rc = add_word(to, i, (struct sl_view){ token, sizeof token }, err);
        sl_wipe(token, sizeof token);
        SL_TRY(rc);
    }
    return SL_OK;
}

/* Other commands have changed the home since this one read it: only the words are added to it. */
static void keep(struct sl *sl, struct sl_vault_open *o)
{
    SL_AUTO_FREE(vault) *now = NULL;
    struct sl_err why = { 0 };

    sl_rc rc = sl_home_load_with(o->home, o->vault->alias, o->words, &now, &why);
    if (rc == SL_OK)
        rc = add_missing(o->vault, now, &why);
    if (rc == SL_OK)
        rc = sl_home_save(o->home, now, o->words, &why);
    if (rc != SL_OK)
        sl_tell(sl, SL_SAY_WARNING,
                _("a keeper gave this key folder an access token for writing to its journal, but "
                  "the token cannot be saved: %s"),
                why.text);
}

sl_rc sl_rights_take(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, bool *taken,
                     struct sl_err *err)
{
    bool any = false;

    for (size_t i = 0; i < j->words.count && any_wanted(o->vault); i++) {
        const struct sl_journal_entry *e = &j->words.at[i];
        struct sl_err why = { 0 };
        if (e->kind != SL_ENTRY_RIGHT || e->trust != SL_TRUST_YES)
            continue;
        sl_rc rc = take_one(o->vault, j, e, &any, &why);
        if (rc == SL_E_SYSTEM)
            return sl_fail(err, rc, "%s", why.text);
        if (rc != SL_OK)
            sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
    }
    if (any)
        keep(sl, o);
    *taken |= any;
    return SL_OK;
}

/* ---- the maker's ---- */

static sl_rc say(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, uint32_t places,
                 struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_saying says[SL_KEEPERS_MAX];
    size_t count = 0;

    SL_TRY(sl_secret_blank(SL_KEEPERS_MAX * DEED_ROOM, &room, err));
    for (size_t i = 0; i < o->vault->keeper_count; i++) {
        struct sl_buf body = sl_buf_fixed(sl_secret_fill(room) + count * DEED_ROOM, DEED_ROOM);
        uint8_t token[SL_KEEP_TOKEN_BYTES];
        struct sl_right_deed right = { o->vault->keepers[i].id, { token, sizeof token } };
        if ((places >> i & 1) == 0 || !token_of(o->vault, i, token))
            continue;
        sl_rc rc = sl_right_deed_write(&right, &body, err);
        sl_wipe(token, sizeof token);
        SL_TRY(rc);
        says[count++] = (struct sl_saying){ .kind = SL_ENTRY_RIGHT, .care = sl_buf_view(&body) };
    }
    return sl_scribe_once(sl, o, j, says, count, err);
}

void sl_rights_give(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j)
{
    struct sl_err why = { 0 };
    uint32_t places = 0;

    if (o->vault->role != SL_ROLE_MAKER)
        return;
    sl_way_wait(&j->hands->way, SL_PATIENCE_ANSWER);
    for (size_t i = 0; i < o->vault->keeper_count; i++)
        if (j->keepers[i].handle != NULL && sl_right_ask(o->vault, i, j->keepers[i].handle))
            places |= 1u << i;
    sl_way_wait(&j->hands->way, SL_PATIENCE_WORK);
    if (places == 0)
        return;
    /* Said first: after a kill in between it is said once more. */
    sl_rc rc = say(sl, o, j, places, &why);
    if (rc == SL_OK || rc == SL_E_RETRY)
        keep(sl, o);
    else
        sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
}
