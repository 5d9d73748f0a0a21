/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces a keeper's credentials after a password change or a revoked key. The new credentials
 * replace all the old ones, in this home only, and only after the keeper has accepted them.
 */
#include <string.h>

#include "base/message.h"
#include "context/credentials.h"
#include "format/keep_protocol.h"
#include "keeper/credentials.h"
#include "keepers/credentials.h"
#include "members/stale_credentials.h"
#include "transfer/timeouts.h"

/* ---- taking them ---- */

/* The right to add entries is given by the keeper, and not by whoever wrote the file. */
static sl_rc keep_right(const struct sl_secret *was, struct sl_vault *v, size_t place,
                        struct sl_err *err)
{
    SL_AUTO_FREE(secret) *words = NULL;
    uint8_t token[SL_KEEP_TOKEN_BYTES];
    struct sl_view word;

    if (sl_access_word(v->access[place], SL_ACCESS_ENTRY, "entry", &word) ||
        !sl_access_word(was, SL_ACCESS_ENTRY, "entry", &word) || !sl_keep_token_read(word, token))
        return SL_OK;
    sl_rc rc = sl_access_with_entry(v->access[place], (struct sl_view){ token, sizeof token },
                                    &words, err);
    sl_wipe(token, sizeof token);
    SL_TRY(rc);
    sl_secret_free(v->access[place]);
    v->access[place] = SL_TAKE(words);
    return SL_OK;
}

sl_rc sl_keeper_words_take(struct sl *sl, struct sl_vault *v, size_t place, const char *file,
                           char *url, size_t room, unsigned *whose, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *was = SL_TAKE(v->access[place]);

    SL_TRY(sl_access_take(sl, v, place, file, url, room, err));
    SL_TRY(keep_right(was, v, place, err));
    return sl_words_concern(was, v->access[place], whose, err);
}

/* ---- trying them ---- */

static sl_rc find_one(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    (void)name;
    (void)bytes;
    *(bool *)who = true;
    return sl_fail(
        err, SL_E_CANCELLED,
        _("stopped listing the keeper's journal: one entry is enough to test the access to it"));
}

/* A machine that only writes may not list, and whoever only reads may not write. */
static sl_rc ask(const struct sl_vault *v, struct sl_keeper *k, struct sl_err *err)
{
    bool any = false;

    if (v->role != SL_ROLE_CAPTURE) {
        sl_rc rc = sl_keeper_list(k, SL_OBJECT_SLIP, find_one, &any, NULL, err);
        if (rc != SL_OK && !any)
            return rc;
    }
    return v->role == SL_ROLE_CAPTURE || v->role == SL_ROLE_MAKER ? sl_keeper_must_take(k, err)
                                                                  : SL_OK;
}

sl_rc sl_keeper_words_try(struct sl *sl, const struct sl_vault *v, size_t place, struct sl_err *err)
{
    const char *alias = v->keepers[place].alias;
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_err why = { 0 };
    struct sl_way way;

    sl_way_begin(&way, sl_os_of(sl), v, SL_PATIENCE_ANSWER);
    way.anew = true; /* whatever was heard of it when it was shown the old ones */
    sl_rc rc = sl_way_reach(&way, place, &k, &why);
    if (rc == SL_OK)
        rc = ask(v, k, &why);
    if (rc == SL_E_SYSTEM && k != NULL) { /* it is full, or has a limit: that is about no word */
        sl_tell(sl, SL_SAY_WARNING,
                _("keeper '%s' accepts the credentials, but cannot store footage: %s"), alias,
                why.text);
        rc = SL_OK;
    }
    if (rc == SL_OK)
        sl_way_heard(&way, place, SL_OK, NULL);
    sl_keeper_free(SL_TAKE(k)); /* it borrows from the way */
    sl_way_clear(&way);
    return rc == SL_OK
               ? SL_OK
               : sl_fail(err, rc,
                         _("testing keeper '%s' with the new credentials: %s\n"
                           "  nothing was changed: this key folder still has the old credentials"),
                         alias, why.text);
}

/* ---- keeping them ---- */

/* Other commands have changed the home since this one read it: only the words are set there. */
sl_rc sl_keeper_words_keep(struct sl *sl, const struct sl_vault_open *o, size_t place,
                           unsigned whose, struct sl_err *err)
{
    const struct sl_secret *words = o->vault->access[place];
    SL_AUTO_FREE(vault) *now = NULL;

    SL_TRY(sl_home_load_with(o->home, o->vault->alias, o->words, &now, err));
    for (size_t i = 0; i < now->keeper_count; i++) {
        if (!sl_id_same(&now->keepers[i].id, &o->vault->keepers[place].id))
            continue;
        sl_secret_free(SL_TAKE(now->access[i]));
        if (words != NULL)
            SL_TRY(sl_secret_copy(sl_secret_expose(words), &now->access[i], err));
    }
    if (o->vault->role == SL_ROLE_MAKER && whose != 0) /* first: a kill may not forget who is due */
        SL_TRY(sl_words_changed(sl, o, place, whose, err));
    return sl_home_save(o->home, now, o->words, err);
}
