/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight send`: uploads the contents of the spool to the keepers, or copies them to a disk to
 * be carried there.
 */
#include <safelight/plugged.h>

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/production.h"
#include "home/lost_keepers.h"
#include "transfer/upload.h"

/* Who waits for how much: "'lab' 3, 'attic' 12". */
static sl_rc name_waiting(const struct sl_vault_open *o, char *ret, size_t room, struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    size_t used = 0;

    ret[0] = '\0';
    SL_TRY(sl_spool_open(o->home, o->vault, &spool, err));
    for (size_t i = 0; i < o->vault->keeper_count; i++) {
        const struct sl_keeper_info *k = &o->vault->keepers[i];
        uint64_t count = 0;
        if (sl_vault_lost(o->vault, i))
            continue;
        SL_TRY(sl_spool_count(spool, &k->id, &count, err));
        if (count == 0)
            continue;
        if (used + strlen(k->alias) + 40 > room) { /* with its number, and these dots */
            (void)snprintf(ret + used, room - used, ", ...");
            break;
        }
        used += (size_t)snprintf(ret + used, room - used, "%s'%s' %ju", used > 0 ? ", " : "",
                                 k->alias, (uintmax_t)count);
    }
    return SL_OK;
}

/* A kit cannot decrypt its spool, so it cannot encrypt it again to the new kit's locker. */
static sl_rc warn_of_old_key(struct sl *sl, const struct sl_vault_open *o,
                             const struct sl_vault *newer, struct sl_err *err)
{
    char waiting[300];

    SL_TRY(name_waiting(o, waiting, sizeof waiting, err));
    for (size_t i = 0; i < o->vault->locker_count && waiting[0] != '\0'; i++) {
        const struct sl_locker_info *old = &o->vault->lockers[i];
        const int now = sl_vault_locker(newer, old->alias);
        if (now >= 0 && !sl_id_same(&newer->lockers[now].id, &old->id))
            sl_tell(sl, SL_SAY_WARNING,
                    _("the new kit has a new key for locker '%s', but the data that is waiting "
                      "stays encrypted to the old key: whoever has that key can read it\n"
                      "  use the new kit for every new card"),
                    sl_show(old->alias).text);
    }
    return SL_OK;
}

/* Place and words, by the other kit. */
static sl_rc take_places(struct sl *sl, const struct sl_home_at *at, const char *newer,
                         const struct sl_vault_open *o, struct sl_err *err)
{
    struct sl_vault *v = o->vault;
    SL_AUTO_CLEAR(vault_open) other = { 0 };
    struct sl_home_at with = *at;
    unsigned known = 0;

    if (v->care_identity != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("--new-kit is not needed: this key folder reads the keepers' addresses "
                         "from the journal"));
    with.kit = newer;
    with.production = NULL;
    sl_tell(sl, SL_SAY_INFO, _("reading the keepers' addresses from '%s'"), sl_show(newer).text);
    SL_TRY(sl_vault_open(sl, &with, &other, err)); /* it may ask for a passphrase of its own */
    memcpy(v->net.proxy, other.vault->net.proxy, sizeof v->net.proxy);
    for (size_t i = 0; i < v->keeper_count; i++) {
        for (size_t k = 0; k < other.vault->keeper_count; k++) {
            if (!sl_id_same(&v->keepers[i].id, &other.vault->keepers[k].id))
                continue;
            v->keepers[i] = other.vault->keepers[k];
            sl_secret_free(v->access[i]);
            v->access[i] = SL_TAKE(other.vault->access[k]);
            known++;
        }
    }
    return known > 0 ? warn_of_old_key(sl, o, other.vault, err)
                     : sl_fail(err, SL_E_USAGE, _("'%s' is a kit of another production"),
                               sl_show(newer).text);
}

/* Who reads no journal never learns that a keeper has moved. */
static sl_rc still_waits(const struct sl_vault_open *o, struct sl_err *err)
{
    char names[300];

    sl_spool_warn_memory(o->home, o->vault, &o->voice);
    SL_TRY(name_waiting(o, names, sizeof names, err));
    if (o->vault->care_identity != NULL)
        return sl_fail(err, SL_E_RETRY,
                       _("encrypted data is still waiting to be sent to these keepers: %s\n"
                         "  run the command again when they are reachable"),
                       names);
    return sl_fail(
        err, SL_E_RETRY,
        _("encrypted data is still waiting to be sent to these keepers: %s\n"
          "  run the command again when they are reachable\n"
          "  if one has moved, get a new kit from the administrator and add: --new-kit FILE"),
        names);
}

sl_rc sl_send_spool(struct sl *sl, const struct sl_home_at *at, struct sl_sent *ret,
                    struct sl_err *err)
{
    return sl_send_where(sl, at, NULL, ret, err);
}

sl_rc sl_send_where(struct sl *sl, const struct sl_home_at *at, const char *newer,
                    struct sl_sent *ret, struct sl_err *err)
{
    const struct sl_send job = { .at = *at, .newer = newer };

    return sl_send_as(sl, &job, ret, err);
}

sl_rc sl_send_as(struct sl *sl, const struct sl_send *job, struct sl_sent *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;

    *ret = (struct sl_sent){ 0 };
    SL_TRY(sl_vault_open(sl, &job->at, &open, err));
    if (job->newer != NULL)
        SL_TRY(take_places(sl, &job->at, job->newer, &open, err));
    if (open.vault->person != NULL && open.vault->care_identity != NULL)
        (void)sl_vault_journal(sl, &open, false, &j, NULL); /* what was said goes first */
    const struct sl_sending_in in = { .os = sl_os_of(sl),
                                      .voice = &open.voice,
                                      .home = open.home,
                                      .vault = open.vault,
                                      .one_thread = job->at.one_thread,
                                      .low_memory = job->at.low_memory,
                                      .stays = job->stay };
    SL_TRY(sl_send_waiting(&in, ret, err));
    ret->objects += open.sent;
    ret->bytes += open.sent * SL_SLIP_BYTES;
    return ret->waiting == 0 ? SL_OK : still_waits(&open, err);
}

sl_rc sl_send_to_disk(struct sl *sl, const struct sl_send_disk *job, struct sl_disk_loaded *ret,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(spool) *spool = NULL;
    size_t place = 0;

    *ret = (struct sl_disk_loaded){ 0 };
    SL_TRY(sl_vault_open(sl, &job->at, &open, err));
    SL_TRY(sl_vault_find_keeper(open.vault, job->keeper, &place, err));
    SL_TRY(sl_spool_open(open.home, open.vault, &spool, err));
    return sl_spool_carry(spool, &open.voice, &open.vault->keepers[place], job->disk, ret, err);
}
