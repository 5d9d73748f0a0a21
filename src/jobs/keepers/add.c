/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper add`: adds a keeper to an existing production. The steps are ordered so that an
 * interruption loses nothing and the same command resumes: create the keeper's folder, save it in
 * the administrator's home, write a KEEPER entry to the journal, and fill it (audit/fill.c).
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/added_keepers.h"
#include "context/append_rights.h"
#include "context/credentials.h"
#include "context/entry_writer.h"
#include "context/follow_keepers.h"
#include "context/moved_keepers.h"
#include "format/control_bodies.h"
#include "home/lost_keepers.h"
#include "keeper/keeper.h"
#include "keepers/fill.h"
#include "members/person_list.h"
#include "members/resume.h"

/* A random one of the numbers with the lowest `use`. Numbers that a setup can give out are taken
 * only if all others are used more. */
static uint8_t draw_least_used(const uint8_t use[SL_SHARDS_MAX])
{
    uint8_t best[SL_SHARDS_MAX] = { SL_SHARDS_MAX - 1 };
    uint32_t count = 1, drawn = 0;

    for (unsigned i = SL_SHARDS_MAX - 1; i-- > 0;) {
        if (use[i] < use[best[0]])
            count = 0;
        if (count == 0 || (use[i] == use[best[0]] && i >= SL_KEEPERS_MAX))
            best[count++] = (uint8_t)i;
    }
    sl_random(&drawn, sizeof drawn);
    return best[drawn % count];
}

/* A shard number that no keeper has, in the vault or in any session. It is random, because another
 * copy of this home may be adding a keeper that we cannot see (DEED-25). Any key can name every
 * number in its sessions; then one that no trusted session has, or at last any that is free in the
 * vault, will do (DEED-18). */
static sl_rc draw_shard(const struct sl_vault *v, const struct sl_journal *j, uint8_t *ret,
                        struct sl_err *err)
{
    enum { FREE, IN_A_SESSION, IN_A_TRUSTED_SESSION, WITH_FOOTAGE, IN_THE_VAULT };
    uint8_t use[SL_SHARDS_MAX] = { FREE };

    for (size_t n = 0; n < j->entry_count; n++) {
        const struct sl_journal_entry e = sl_entry_at(j, n);
        const struct sl_journal_session s = sl_session_at(j, e.session);
        const uint8_t level = e.trust != SL_TRUST_YES   ? IN_A_SESSION
                              : e.kind != SL_ENTRY_PART ? IN_A_TRUSTED_SESSION
                                                        : WITH_FOOTAGE;
        for (size_t i = 0; i < s.explained.seat_count && s.role != 0; i++)
            if (use[s.explained.seats[i].shard] < level)
                use[s.explained.seats[i].shard] = level;
    }
    SL_TRY(sl_journal_sound(j, err));
    for (size_t i = 0; i < v->keeper_count; i++)
        use[v->keepers[i].shard] = IN_THE_VAULT;
    *ret = draw_least_used(use);
    return SL_OK;
}

/* No reason to stop: that is the normal state after a raid. */
static void warn_if_half_are_away(struct sl *sl, const struct sl_journal *j)
{
    unsigned away = 0, all = 0;

    for (size_t i = 0; i < j->keeper_count; i++) {
        if (sl_vault_lost(j->vault, i))
            continue;
        all++;
        away += j->keepers[i].away ? 1 : 0;
    }
    if (away > 0 && 2 * away >= all)
        sl_tell(sl, SL_SAY_WARNING,
                _("unreachable keepers: %u of %u, so this key folder may not know of recent rolls "
                  "or keepers\n"
                  "  if they come back, run: safelight repair"),
                away, all);
}

/* "NAME=@FILE[,labels]": address and words stand in the file. */
static sl_rc read_words(struct sl *sl, const struct sl_keeper_add *job, struct sl_vault *v,
                        size_t place, struct sl_err *err)
{
    struct sl_keeper_info *info = &v->keepers[place];
    char file[SL_KEEPER_URL_MAX + 1];

    if (info->url[0] != '@')
        return job->access == NULL ? SL_OK
                                   : sl_access_take(sl, v, place, job->access, NULL, 0, err);
    if (job->access != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("--access cannot be used with NAME=@FILE: that file already contains the "
                         "credentials"));
    (void)snprintf(file, sizeof file, "%s", info->url + 1);
    return sl_access_take(sl, v, place, file, info->url, sizeof info->url, err);
}

/* Into the open vault: its last place, which the caller takes back where nothing comes of it. */
static sl_rc plan(struct sl *sl, const struct sl_keeper_add *job, struct sl_vault *v,
                  const struct sl_keeper_info *spec, struct sl_err *err)
{
    const struct sl_keeper_kind *kind = NULL;
    size_t place = v->keeper_count;

    if (place == SL_KEEPERS_MAX)
        return sl_fail(err, SL_E_USAGE, _("a production can have at most %u keepers"),
                       SL_KEEPERS_MAX);
    v->keepers[place] = *spec;
    SL_TRY(read_words(sl, job, v, place, err));
    SL_TRY(sl_keeper_kind_of(v->keepers[place].url, &kind, err));
    SL_TRY(sl_access_apart(sl, &job->at, &v->keepers[place], err));
    SL_TRY(sl_access_pin(sl, &job->at, v, place, err));
    sl_access_warn_of_disk(sl, &v->keepers[place]);
    sl_id_draw(&v->keepers[place].id);
    v->keeper_count++;
    return SL_OK;
}

/* ---- what the journal says ---- */

/* Founded with it, or said since. */
static bool is_said(struct sl_journal *j, const struct sl_keeper_info *info)
{
    for (size_t i = 0; i < j->words.count; i++) {
        SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
        const struct sl_journal_entry *e = &j->words.at[i];
        struct sl_keeper_deed deed = { 0 };
        if (e->trust != SL_TRUST_YES ||
            (e->kind != SL_ENTRY_KEEPER && e->kind != SL_ENTRY_FOUNDING) ||
            sl_journal_care(j, e, &care, NULL) != SL_OK)
            continue;
        bool same = e->kind == SL_ENTRY_KEEPER &&
                    sl_keeper_deed_read(sl_buf_view(&care), &deed, NULL) == SL_OK &&
                    sl_id_same(&deed.keeper.id, &info->id);
        if (e->kind == SL_ENTRY_FOUNDING)
            same = memmem(care.at, care.len, info->id.bytes, sizeof info->id.bytes) != NULL;
        sl_wipe(care.at, care.len);
        if (same)
            return true;
    }
    return false;
}

static sl_rc say_deed(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                      size_t place, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    SL_AUTO_FREE(secret) *words = NULL;
    struct sl_keeper_deed deed = { .keeper = o->vault->keepers[place] };
    struct sl_saying says = { .kind = SL_ENTRY_KEEPER };

    if (o->vault->access[place] != NULL)
        SL_TRY(sl_access_for_reader(o->vault->access[place], &words, err));
    if (words != NULL)
        deed.access = sl_secret_expose(words);
    sl_rc rc = sl_keeper_deed_write(&deed, &body, err);
    says.care = sl_buf_view(&body);
    if (rc == SL_OK)
        rc = sl_scribe_once(sl, o, j, &says, 1, err);
    if (body.at != NULL)
        sl_wipe(body.at, body.cap);
    return rc;
}

/* ---- the whole ---- */

static sl_rc make_and_save(struct sl *sl, struct sl_vault_open *o, size_t place, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;

    SL_TRY(sl_begun_folders(o->home, o->vault, place, err));
    SL_TRY(sl_begun_make_folders(o->home, o->vault, place, err));
    sl_rc rc = sl_vault_reach(sl_os_of(sl), o->vault, place, true, &k, err);
    SL_TRY(
        sl_note(err, rc, _("connecting to the new keeper '%s'"), o->vault->keepers[place].alias));
    rc = sl_way_try_out(sl_os_of(sl), o->vault, place, err);
    SL_TRY(sl_note(err, rc, _("testing the new keeper '%s'"), o->vault->keepers[place].alias));
    (void)sl_right_ask(o->vault, place, k);
    return sl_home_save(o->home, o->vault, o->words, err);
}

static sl_rc measure(const struct sl_journal *j, struct sl_filled *ret, struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        ret->slips += sl_session_at(j, e.session).role != 0 ? 1 : 0;
        if (e.kind == SL_ENTRY_PART && e.trust == SL_TRUST_YES)
            ret->shards += e.pack_count;
    }
    ret->bytes = ret->shards * SL_FULL_BYTES + ret->slips * SL_SLIP_BYTES;
    return sl_journal_sound(j, err);
}

/* One that an earlier run began with must be meant by the same words. */
static sl_rc same_place(const struct sl_vault *v, size_t place, const struct sl_keeper_info *spec,
                        struct sl_err *err)
{
    if (spec->url[0] == '@' || strcmp(v->keepers[place].url, spec->url) == 0)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("a keeper named '%s' already exists at another address\n"
                     "  choose another NAME, or copy the footage to the existing keeper: safelight "
                     "keeper fill %s"),
                   spec->alias, sl_typed(spec->alias).text);
}

/* A blank disk must not pass for the keeper that it replaces: the journal says what that keeper
 * verified, and the old disk may turn up again. `typed` is "NAME=PLACE". */
static sl_rc check_not_replacement(struct sl *sl, const struct sl_journal *j, size_t place,
                                   const char *typed, struct sl_err *err)
{
    const struct sl_vault *v = j->vault;
    const char *alias = v->keepers[place].alias;
    char name[SL_ALIAS_MAX + 1];
    unsigned number = 2;
    size_t taken = 0;

    if (!j->keepers[place].away)
        return SL_OK;
    do {
        (void)snprintf(name, sizeof name, "%.*s-%u", (int)SL_ALIAS_MAX - 11, alias, number++);
    } while (sl_vault_find_keeper(v, name, &taken, NULL) == SL_OK);
    const char *where = typed + strcspn(typed, "=") + 1;
    if (where[0] != '/') /* a server's address may contain a password */
        where = "PLACE";
    if (sl_vault_lost(v, place))
        return sl_fail(err, SL_E_REFUSED,
                       _("keeper '%s' is marked as lost, and its replacement needs another name\n"
                         "  run: safelight keeper add %s=%s"),
                       alias, sl_typed(name).text, sl_typed(where).text);
    sl_tell(sl, SL_SAY_WARNING,
            _("keeper '%s' already exists, but is unreachable\n"
              "  a replacement needs another name: safelight keeper add %s=%s"),
            alias, sl_typed(name).text, sl_typed(where).text);
    return SL_OK;
}

static sl_rc say_and_fill(struct sl *sl, const struct sl_keeper_add *job, struct sl_vault_open *o,
                          size_t place, struct sl_filled *ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(sl_vault_journal(sl, o, false, &j, err));
    if (!is_said(j, &o->vault->keepers[place])) {
        SL_TRY(say_deed(sl, o, j, place, err));
        sl_journal_free(SL_TAKE(j));
        SL_TRY(sl_vault_journal(sl, o, false, &j, err));
    }
    SL_TRY(sl_kits_past(j, place, job->kit, job->who, err));
    return sl_keepers_fill(sl, o, j, place, false, ret, err);
}

sl_rc sl_keeper_add_one(struct sl *sl, const struct sl_keeper_add *job, struct sl_filled *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_keeper_info spec = { 0 };
    size_t place = 0;

    *ret = (struct sl_filled){ 0 };
    SL_TRY(sl_keeper_spec_read(job->keeper, &spec, err));
    SL_TRY(sl_vault_open_as(sl, &job->at, SL_ROLE_MAKER, &open, err));
    SL_TRY(sl_vault_journal(sl, &open, false, &j, err));
    SL_TRY(sl_keepers_must_be_complete(&open, err)); /* the new shard number must be unused */
    bool known = sl_vault_find_keeper(open.vault, spec.alias, &place, NULL) == SL_OK;
    if (known) {
        SL_TRY(check_not_replacement(sl, j, place, job->keeper, err));
        SL_TRY(same_place(open.vault, place, &spec, err));
    } else {
        warn_if_half_are_away(sl, j);
        SL_TRY(draw_shard(open.vault, j, &spec.shard, err));
        if (open.vault->keeper_count == SL_KEEPERS_MAX)
            SL_TRY(sl_added_keepers_make_room(sl, &open, j, err));
        place = open.vault->keeper_count;
        SL_TRY(plan(sl, job, open.vault, &spec, err));
        SL_TRY(sl_moved_apart(sl, open.vault, place, err));
    }
    if (job->dry_run)
        return known ? sl_keepers_fill(sl, &open, j, place, true, ret, err) : measure(j, ret, err);
    sl_journal_free(SL_TAKE(j)); /* it knows nothing of the new one */
    if (!known)
        SL_TRY(make_and_save(sl, &open, place, err));
    return say_and_fill(sl, job, &open, place, ret, err);
}
