/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fetches one known entry again, from the cache or from any keeper that holds it, to read its
 * bodies or the whole stored entry.
 */
#include <string.h>

#include "base/message.h"
#include "journal/entry_copy.h"
#include "journal/internal.h"

/* From one keeper, whichever attempt's name it is right under: *name. */
static sl_rc fetch_from(struct sl_journal *j, struct sl_journal_keeper *k,
                        const struct sl_journal_entry *e, struct sl_object *name, uint8_t *slip,
                        struct sl_buf *plain, struct opened_slip *ret, struct sl_err *err)
{
    struct entry_request there;
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_journal_hash(j, e, hash, err));
    sl_rc rc =
        sl_fail(err, SL_E_MISSING,
                _("the keeper does not have the requested journal entry in its list of files"));

    for (bool tried = false;
         sl_journal_where(j, k, e, NULL, &there) && !(tried && there.at.state == LISTED_WRONG);
         tried = true) {
        *name = (struct sl_object){ .kind = SL_OBJECT_SLIP };
        memcpy(name->name, there.at.name, SL_NAME_BYTES);
        rc = sl_journal_fetch(j, k, name, slip, plain, ret, err);
        if (rc == SL_OK && memcmp(ret->hash, hash, sizeof hash) != 0)
            rc = sl_fail(err, SL_E_BROKEN,
                         _("the keeper stores a different journal entry under this name than the "
                           "one expected"));
        if (rc == SL_OK || (rc != SL_E_BROKEN && rc != SL_E_REFUSED))
            return rc;
        sl_journal_wrong_at(&there);
    }
    return sl_journal_unless_lost(j, rc, err);
}

/* Until keepers were compared, whoever lists it may have it. */
static bool may_hold(struct sl_journal *j, size_t place, const struct sl_journal_entry *e)
{
    struct entry_request there;

    return j->compared ? (e->held >> place & 1) != 0
                       : !j->keepers[place].away &&
                             sl_journal_where(j, &j->keepers[place], e, NULL, &there);
}

static sl_rc fetch_again(struct sl_journal *j, const struct sl_journal_entry *e,
                         struct sl_buf *plain, struct opened_slip *ret, struct sl_err *err)
{
    struct sl_err why = { 0 };

    if (e->held == 0 && sl_spare_of(j, e) != NULL)
        return sl_spare_verify(j->vault, sl_spare_of(j, e), ret, err);
    if (j->told->mail != NULL)
        return sl_journal_fetch_mail(j, e, ret, err);
    for (size_t turn = 0; turn < 2 * j->keeper_count; turn++) { /* who was away is asked last */
        size_t i = turn < j->keeper_count ? turn : turn - j->keeper_count;
        struct sl_journal_keeper *k = &j->keepers[i];
        struct sl_object name;
        if (!may_hold(j, i, e) || k->handle == NULL || k->away != (turn >= j->keeper_count))
            continue;
        sl_rc rc = fetch_from(j, k, e, &name, j->room.slip, plain, ret, &why);
        if (rc == SL_OK)
            return SL_OK;
        if (rc == SL_E_SYSTEM) /* ours, and held against no keeper */
            return sl_fail(err, rc, "%s", why.text);
        sl_journal_trouble(k, why.text);
        bool lie = rc == SL_E_BROKEN || rc == SL_E_REFUSED;
        k->lied += lie && j->compared ? 1 : 0; /* else that counts it */
    }
    if (sl_spare_of(j, e) != NULL)
        return sl_spare_verify(j->vault, sl_spare_of(j, e), ret, err);
    SL_TRY(sl_journal_sound(j, err));
    return sl_fail(
        err, SL_E_BROKEN,
        _("a journal entry was available a moment ago, but now no keeper returns it: %s"),
        why.text);
}

struct openers {
    struct sl_age_identity *at[SL_VAULT_OPENERS_MAX];
    size_t count;
};

static sl_rc open_body(struct sl_journal *j, const struct sl_journal_entry *e,
                       const struct openers *with, struct sl_buf *body, struct sl_err *err)
{
    AUTO_OPENED opened = { 0 };

    SL_TRY(fetch_again(j, e, &j->room.plain, &opened, err));
    return sl_slip_body(&opened.slip, &opened.record, with->at, with->count, body, err);
}

sl_rc sl_journal_body(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *body,
                      struct sl_err *err)
{
    struct openers with;

    with.count = sl_vault_openers(j->vault, with.at);
    sl_rc rc = open_body(j, e, &with, body, err);
    sl_journal_forget_plain(&j->room);
    return rc;
}

sl_rc sl_journal_body_with(struct sl_journal *j, const struct sl_journal_entry *e,
                           struct sl_age_identity *identity, struct sl_buf *body,
                           struct sl_err *err)
{
    const struct openers with = { { identity }, 1 };

    sl_rc rc = open_body(j, e, &with, body, err);
    sl_journal_forget_plain(&j->room);
    return rc;
}

static sl_rc open_by(const struct sl_slip *slip, const struct sl_entry_record *record,
                     const struct openers *with, struct sl_buf *body,
                     const struct sl_age_identity **by, struct sl_err *err)
{
    for (size_t i = 0; i < with->count; i++) {
        sl_rc rc = sl_slip_body(slip, record, &with->at[i], 1, body, err);
        *by = with->at[i];
        if (rc != SL_E_REFUSED)
            return rc;
    }
    return sl_fail(
        err, SL_E_REFUSED,
        _("the journal entry is encrypted to other keys, so this key folder cannot decrypt it"));
}

sl_rc sl_journal_body_by(struct sl_journal *j, const struct sl_journal_entry *e,
                         struct sl_buf *body, const struct sl_age_identity **by, struct sl_err *err)
{
    AUTO_OPENED opened = { 0 };
    struct openers with;
    struct entry_link link;
    struct sl_row row;

    SL_TRY(sl_journal_link(j, e, &link, err));
    with.count = sl_vault_openers(j->vault, with.at);
    if (j->memory != NULL && sl_memory_row(j->memory, &link.remembered, &row, NULL) == SL_OK &&
        row.body.bytes > 0 &&
        sl_memory_body(j->memory, &link.remembered, &row.body, &opened.slip.body, NULL) == SL_OK)
        return open_by(&opened.slip, &row.record, &with, body, by, err);
    sl_rc rc = fetch_again(j, e, &j->room.plain, &opened, err);
    if (rc == SL_OK)
        rc = open_by(&opened.slip, &opened.record, &with, body, by, err);
    sl_journal_forget_plain(&j->room);
    return rc;
}

/* As this home has read it; of a journal that was loaded thoroughly it remembers nothing. */
static sl_rc part_again(struct sl_journal *j, const struct sl_journal_entry *e,
                        const struct openers *with, struct sl_buf *body, struct sl_err *err)
{
    struct sl_slip slip = { 0 };
    struct entry_link link;
    struct sl_row row;

    SL_TRY(sl_journal_link(j, e, &link, err));
    SL_TRY(sl_memory_row(j->memory, &link.remembered, &row, err));
    SL_TRY(sl_memory_body(j->memory, &link.remembered, &row.body, &slip.body, err));
    return sl_slip_body(&slip, &row.record, with->at, with->count, body, err);
}

sl_rc sl_journal_part(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *body,
                      struct sl_err *err)
{
    struct openers with;

    with.count = sl_vault_openers(j->vault, with.at);
    if (j->memory != NULL && part_again(j, e, &with, body, NULL) == SL_OK)
        return SL_OK;
    sl_rc rc = open_body(j, e, &with, body, err);
    sl_journal_forget_plain(&j->room);
    return rc;
}

sl_rc sl_journal_care(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *care,
                      struct sl_err *err)
{
    AUTO_OPENED opened = { 0 };
    struct entry_link link;
    struct sl_row row;

    SL_TRY(sl_journal_link(j, e, &link, err));
    if (j->memory != NULL && sl_memory_row(j->memory, &link.remembered, &row, NULL) == SL_OK) {
        opened.slip.care_body = row.bytes;
        return sl_buf_put(care, sl_slip_care_body(&opened.slip), err);
    }

    sl_rc rc = fetch_again(j, e, &j->room.plain, &opened, err);
    if (rc == SL_OK)
        rc = sl_buf_put(care, sl_slip_care_body(&opened.slip), err);
    sl_journal_forget_plain(&j->room);
    return rc;
}

sl_rc sl_journal_copy_at(struct sl_journal *j, size_t place, const struct sl_journal_entry *e,
                         struct sl_slip_room *room, struct sl_entry_copy *ret, struct sl_err *err)
{
    struct sl_journal_keeper *k = &j->keepers[place];
    AUTO_OPENED opened = { 0 };

    if (k->handle == NULL)
        return sl_fail(err, SL_E_RETRY, "%s", k->trouble);
    sl_rc rc = fetch_from(j, k, e, &ret->name, room->slip, &room->plain, &opened, err);
    if (rc == SL_OK)
        sl_sha256_of(opened.slip.body, ret->body);
    sl_journal_forget_plain(room);
    if (rc == SL_E_REFUSED) /* it does not open, or is of another production */
        return sl_note(err, SL_E_BROKEN, _("reading a journal entry"));
    ret->bytes = (struct sl_view){ room->slip, SL_SLIP_BYTES };
    return rc;
}

sl_rc sl_journal_slip_at(struct sl_journal *j, size_t place, const struct sl_journal_entry *e,
                         struct sl_slip_room *room, struct sl_object *name, struct sl_view *bytes,
                         struct sl_err *err)
{
    struct sl_entry_copy copy = { 0 };
    const sl_rc rc = sl_journal_copy_at(j, place, e, room, &copy, err);

    *name = copy.name;
    *bytes = copy.bytes;
    return rc;
}

sl_rc sl_journal_whole(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *plain,
                       struct sl_slip *slip, struct sl_entry_record *record,
                       struct sl_session *session, struct sl_err *err)
{
    AUTO_OPENED opened = { 0 };

    SL_TRY(fetch_again(j, e, plain, &opened, err));
    *slip = opened.slip;
    *record = opened.record;
    *session = opened.session;
    return SL_OK;
}
