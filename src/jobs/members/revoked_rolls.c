/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports rolls that were written with a revoked key, and lets the administrator trust one of them.
 * A capture machine cannot know that its kit was revoked: its crew sees "safe to format", and must
 * still be able to get the footage back.
 */
#include "members/revoked_rolls.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "context/entry_writer.h"
#include "format/control_bodies.h"

#define ID_LEAST 32u /* digits: fewer could be hit by whoever holds the kit */

static void id_of(const uint8_t hash[SL_SHA256_BYTES], char ret[SL_ENTRY_ID_TEXT])
{
    sl_hex_write((struct sl_view){ hash, SL_SHA256_BYTES }, ret);
    ret[SL_ENTRY_ID_TEXT - 1] = '\0';
}

static void roll_id(const struct sl_roll *roll, char ret[SL_ENTRY_ID_TEXT])
{
    ret[0] = '\0';
    if (roll->part_count > 0)
        id_of(roll->last, ret);
}

/* ---- shown ---- */

sl_rc sl_revoked_refuse(const struct sl_journal *j, const struct sl_roll *roll, struct sl_err *err)
{
    char id[SL_ENTRY_ID_TEXT];
    const char *locker = j->vault->lockers[roll->locker].alias;

    roll_id(roll, id);
    if (id[0] == '\0')
        return sl_fail(err, SL_E_MISSING,
                       _("roll '%s' was written with a revoked key, and no reachable keeper has "
                         "its beginning, so the roll cannot be marked as trusted"),
                       roll->name);
    return sl_fail(err, SL_E_MISSING,
                   _("roll '%s' was written with a revoked key, by its owner or by a thief\n"
                     "  to restore it anyway: safelight restore %s/%s DEST --revoked\n"
                     "  to trust it, the administrator runs: safelight kit believe %.*s"),
                   roll->name, sl_typed(locker).text, sl_typed(roll->name).text, (int)ID_LEAST, id);
}

void sl_revoked_warn(struct sl *sl, const struct sl_roll *roll)
{
    if (roll != NULL && roll->revoked)
        sl_tell(sl, SL_SAY_WARNING,
                _("roll '%s' was written with a revoked key, by its owner or by a thief"),
                roll->name);
}

void sl_revoked_left_out(struct sl *sl, const struct sl_journal *j, int locker)
{
    uint64_t count = 0;

    for (size_t i = sl_journal_believed_rolls(j); i < sl_journal_all_rolls(j); i++)
        count += sl_roll_at(j, i).locker == locker ? 1 : 0;
    if (count > 0)
        sl_tell(sl, SL_SAY_WARNING,
                N_("%ju roll of this locker was written with a revoked key and is left out\n"
                   "  to restore it too: --revoked",
                   "%ju rolls of this locker were written with a revoked key and are left out\n"
                   "  to restore them too: --revoked",
                   count),
                (uintmax_t)count);
}

void sl_revoked_fill(struct sl_revoked_roll *to, const struct sl_journal *j,
                     const struct sl_roll *r)
{
    *to = (struct sl_revoked_roll){ .claimed = r->claimed };
    sl_status_roll_fill(&to->is, j, r);
    roll_id(r, to->entry);
}

/* ---- believed ---- */

static sl_rc find_part(const struct sl_journal *j, const char *id, size_t *ret, struct sl_err *err)
{
    size_t len = strlen(id);
    char own[SL_ENTRY_ID_TEXT];

    if (len < ID_LEAST || len >= SL_ENTRY_ID_TEXT || strspn(id, "0123456789abcdef") != len)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is not the id of a roll to trust: give %u or more characters, as "
                         "safelight status shows them"),
                       sl_show(id).text, ID_LEAST);
    for (size_t i = 0; i < j->entry_count; i++) {
        uint8_t hash[SL_SHA256_BYTES];
        const struct sl_journal_entry e = sl_entry_at(j, i);
        SL_TRY(sl_journal_hash(j, &e, hash, err));
        id_of(hash, own);
        if (strncmp(own, id, len) != 0 || e.kind != SL_ENTRY_PART)
            continue;
        *ret = i;
        return SL_OK;
    }
    return sl_fail(err, SL_E_MISSING,
                   _("no reachable keeper has a roll with the id '%s'\n"
                     "  see: safelight status"),
                   id);
}

static sl_rc must_wait(const struct sl_journal_entry *e, struct sl_err *err)
{
    if (e->trust == SL_TRUST_REVOKED && !e->malformed)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   e->trust == SL_TRUST_YES
                       ? _("this roll is already trusted")
                       : _("this roll cannot be accepted: its journal entry is invalid, or its "
                           "author was not allowed to offload\n"
                           "  see: safelight entry list"));
}

static sl_rc believe(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                     const struct sl_journal_entry *last, struct sl_revoked_deed *deed,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_saying says = { .kind = SL_ENTRY_BELIEVED };

    SL_TRY(sl_journal_believable(j, last, deed, err));
    SL_TRY(sl_believed_deed_write(deed, &body, err));
    says.care = sl_buf_view(&body);
    return sl_scribe_once(sl, o, j, &says, 1, err);
}

sl_rc sl_kit_believe_roll(struct sl *sl, const struct sl_home_at *at, const char *entry,
                          struct sl_kit_believed *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    size_t at_entry = 0;

    *ret = (struct sl_kit_believed){ 0 };
    SL_TRY(sl_vault_open_as(sl, at, SL_ROLE_MAKER, &open, err));
    SL_TRY(sl_vault_journal(sl, &open, true, &j, err));
    SL_TRY(find_part(j, entry, &at_entry, err));
    const struct sl_journal_entry last = sl_entry_at(j, at_entry);
    SL_TRY(sl_journal_sound(j, err));
    SL_TRY(must_wait(&last, err));
    struct sl_revoked_deed *deed = calloc(1, sizeof *deed); /* some 56 KiB */
    SL_TRY(sl_have(deed, err));
    sl_rc rc = believe(sl, &open, j, &last, deed, err);
    (void)snprintf(ret->author, sizeof ret->author, "%s", sl_session_at(j, last.session).author);
    ret->claimed = last.claimed;
    ret->sessions = deed->count;
    free(deed);
    return rc;
}

void sl_status_roll_fill(struct sl_status_roll *to, const struct sl_journal *j,
                         const struct sl_roll *r)
{
    to->readable = r->locker >= 0;
    if (to->readable)
        (void)snprintf(to->locker, sizeof to->locker, "%s", j->vault->lockers[r->locker].alias);
    (void)snprintf(to->roll, sizeof to->roll, "%s", r->name);
    (void)snprintf(to->author, sizeof to->author, "%s", r->author);
    to->whole = r->whole;
    to->parts = r->part_count;
    to->packs = r->packs;
    to->claimed = r->claimed;
    memcpy(to->number, r->number, sizeof to->number);
    to->bytes = r->whole && r->locker >= 0 ? r->bytes : 0;
}
