/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes one line for each act of a key. All names in these lines may be a thief's choice.
 */
#include "members/work_list.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "base/utf8.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "format/review.h"
#include "journal/later_lockers.h"
#include "journal/roles.h"
#include "members/questions.h"
#include "members/revoke.h"
#include "members/work_journal.h"
#include "open_production/open.h"
#include "production/production.h"

void sl_work_list_clear(struct sl_work_list *list)
{
    for (size_t i = 0; i < list->count; i++)
        free(list->items[i].acts);
    for (size_t i = 0; i < list->question_count; i++)
        free(list->questions[i].lines);
    free(list->items);
    free(list->questions);
    *list = (struct sl_work_list){ 0 };
}

void sl_work_line_format(struct sl_work_act *line, const struct sl_tag *tag, const char *fmt,
                         va_list args)
{
    (void)vsnprintf(line->text, sizeof line->text, fmt, args);
    line->text[sl_utf8_trim_partial_char(line->text).len] = '\0';
    line->meaning = sl_meaning_of(tag);
}

/* A line that repeats the previous one is left out: some acts take several entries. */
SL_PRINTF(3, 4)
static void add_line(struct sl_work_item *item, const struct sl_tag *tag, const char *fmt, ...)
{
    struct sl_work_act *line = &item->acts[item->act_count];
    va_list args;

    va_start(args, fmt);
    sl_work_line_format(line, tag, fmt, args);
    va_end(args);
    if (item->act_count == 0 || strcmp(line[-1].text, line->text) != 0)
        item->act_count++;
}

static struct sl_printable_name format_hex(const uint8_t *bytes, size_t count)
{
    struct sl_printable_name name = { 0 };

    sl_hex_encode((struct sl_view){ bytes, count }, name.text);
    return name;
}

static struct sl_printable_name name_key(const struct sl_journal *j, const uint8_t *key)
{
    char alias[SL_ALIAS_MAX + 1];

    return sl_journal_role_of(j, key, alias) != 0 ? sl_printable(alias) : format_hex(key, 8);
}

static struct sl_printable_name name_locker(const struct sl_journal *j, const struct sl_id *id)
{
    const char *name = sl_journal_locker_name(j, id);

    return name != NULL ? sl_printable(name) : format_hex(id->bytes, 4);
}

static void describe_invitation(const struct sl_journal *j, const struct sl_key_act *act,
                                struct sl_work_item *item)
{
    const struct sl_author_body *author = sl_journal_author_added_by(j, &act->entry);
    const struct sl_printable_name name = sl_printable(author != NULL ? author->alias : "?");

    if (author != NULL && author->role == SL_ROLE_CAPTURE)
        add_line(item, SL_TAG("change-adds-kit", .name = name.text), _("adds the kit '%s'"),
                 name.text);
    else
        add_line(item, SL_TAG("change-adds-member", .name = name.text), _("adds the member '%s'"),
                 name.text);
}

/* An addition contains credentials, so the entry is read into guarded memory. */
sl_rc sl_work_read_keeper(struct sl_journal *j, const struct sl_key_act *act,
                          struct sl_keeper_info *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_keeper_body body = { 0 };

    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &buffer, err));
    struct sl_buf journal_body = sl_buf_fixed(sl_secret_fill(buffer), SL_STORED_ENTRY_BYTES);
    SL_TRY(sl_journal_read_journal_body(j, &act->entry, &journal_body, err));
    SL_TRY((act->entry.kind == SL_ENTRY_MOVED ? sl_keeper_moved_body_read : sl_keeper_body_read)(
        sl_buf_view(&journal_body), &body, err));
    *ret = body.keeper;
    return SL_OK;
}

static sl_rc describe_keeper(struct sl_journal *j, const struct sl_key_act *act,
                             struct sl_work_item *item, struct sl_err *err)
{
    struct sl_keeper_info keeper;

    SL_TRY(sl_work_read_keeper(j, act, &keeper, err));
    const struct sl_printable_name name = sl_printable(keeper.alias);
    const struct sl_printable_name address = sl_printable(keeper.url);
    if (act->entry.kind == SL_ENTRY_MOVED)
        add_line(item, SL_TAG("change-moves-keeper", .keeper = name.text, .address = address.text),
                 _("changes the location of the keeper '%s' to %s"), name.text, address.text);
    else
        add_line(item, SL_TAG("change-adds-keeper", .keeper = name.text, .address = address.text),
                 _("adds the keeper '%s' at %s"), name.text, address.text);
    return SL_OK;
}

static void describe_locker(const struct sl_journal *j, const struct sl_key_act *act,
                            struct sl_work_item *item)
{
    const struct sl_printable_name name = name_locker(j, &act->fields.locker);
    const struct sl_id replaces = sl_journal_claimed_predecessor(j, &act->entry);
    const char *old = sl_journal_locker_name(j, &replaces);

    if (old != NULL)
        add_line(
            item,
            SL_TAG("work-replaces-locker", .locker = sl_printable(old).text, .name = name.text),
            _("creates a locker named '%s', which replaces '%s'"), name.text,
            sl_printable(old).text);
    else
        add_line(item, SL_TAG("change-adds-locker", .locker = name.text),
                 _("creates a locker named '%s'"), name.text);
}

/* Describes an act that names another key. */
static void describe_access(const struct sl_journal *j, const struct sl_key_act *act,
                            struct sl_work_item *item)
{
    const struct sl_printable_name name = name_key(j, act->fields.subject_key);
    const struct sl_printable_name locker = name_locker(j, &act->fields.locker);

    if (act->kind == SL_WORK_REVOCATION)
        add_line(item, SL_TAG("change-revokes", .name = name.text), _("revokes the key of '%s'"),
                 name.text);
    else if (act->kind == SL_WORK_GRANT)
        add_line(item, SL_TAG("work-grants", .locker = locker.text, .name = name.text),
                 _("grants the locker '%s' to '%s'"), locker.text, name.text);
    else if (act->entry.kind == SL_ENTRY_TRUSTED)
        add_line(item, SL_TAG("change-trusts-roll", .name = name.text),
                 _("marks work by the revoked key '%s' as trusted"), name.text);
    else if (act->fields.decision == SL_DECISION_ACCEPT)
        add_line(item, SL_TAG("change-accepts-withdrawal"),
                 _("accepts a withdrawal of consent or a testimony by a revoked or unknown key"));
    else
        add_line(item, SL_TAG("change-rejects"), _("rejects work by a revoked or unknown key"));
}

static struct sl_printable_name shorten_id(const char *id)
{
    char digits[13];

    (void)snprintf(digits, sizeof digits, "%.12s", id);
    return sl_printable(digits);
}

static void describe_review(const struct sl_key_act *act, struct sl_work_item *item)
{
    const struct sl_printable_name id = shorten_id(act->about);
    const unsigned readers = act->consent & (SL_CONSENT_COURT | SL_CONSENT_FUND);

    if (readers == 0)
        add_line(item, SL_TAG("work-withdraws", .name = id.text),
                 _("withdraws consent for testimony %s"), id.text);
    else if (act->kind == SL_WORK_WITHDRAWAL)
        add_line(item, SL_TAG("work-withdraws-part", .name = id.text),
                 _("withdraws part of the consent for testimony %s"), id.text);
    else if (readers == SL_CONSENT_COURT)
        add_line(item, SL_TAG("work-allows-court", .name = id.text),
                 _("records consent to show testimony %s to a court only"), id.text);
    else if (readers == SL_CONSENT_FUND)
        add_line(item, SL_TAG("work-allows-fund", .name = id.text),
                 _("records consent to show testimony %s to a fund only"), id.text);
    else
        add_line(item, SL_TAG("work-allows-both", .name = id.text),
                 _("records consent to show testimony %s to a court and a fund"), id.text);
}

static void describe_text(const struct sl_journal *j, const struct sl_key_act *act,
                          struct sl_work_item *item)
{
    struct sl_printable_name name = shorten_id(act->id);
    struct sl_id id;

    if (act->kind == SL_WORK_TEXT) {
        name = format_hex(act->fields.subject_hash, 8);
        add_line(item, SL_TAG("work-text", .name = name.text),
                 _("asks the trustees to sign the text %s"), name.text);
    } else if (act->kind == SL_WORK_STATEMENT) {
        sl_testimony_key_id(sl_journal_session_at(j, act->entry.session).summary.session, &id);
        (void)snprintf(name.text, sizeof name.text, "text-%.8s", format_hex(id.bytes, 4).text);
        add_line(item, SL_TAG("work-statement", .name = name.text),
                 _("leaves the statement %s with the trustees"), name.text);
    } else if (act->files_roll[0] != '\0') {
        add_line(item, SL_TAG("work-attaches"), _("attaches files"));
    } else {
        add_line(item, SL_TAG("work-testimony", .name = name.text), _("submits testimony %s"),
                 name.text);
    }
}

static void describe_roll(const struct sl_journal *j, const struct sl_key_act *act,
                          struct sl_work_item *item)
{
    if (act->roll == SIZE_MAX) {
        add_line(item, SL_TAG("work-roll-part"), _("backs up part of a roll"));
        return;
    }
    const struct sl_roll roll = sl_journal_roll_at(j, act->roll);
    if (roll.locker < 0) {
        add_line(item, SL_TAG("work-locked-roll", .roll = roll.number),
                 _("backs up the roll with the number %s"), roll.number);
        return;
    }
    const struct sl_printable_name name = sl_printable(roll.name);
    const struct sl_printable_name locker = sl_printable(j->vault->lockers[roll.locker].alias);
    add_line(item, SL_TAG("work-roll", .roll = name.text, .locker = locker.text),
             _("backs up the roll '%s' to '%s'"), name.text, locker.text);
}

static sl_rc describe_acts(struct sl_journal *j, const struct sl_key_work_item *work,
                           struct sl_work_item *item, struct sl_err *err)
{
    uintmax_t encrypted = 0;

    item->acts = calloc((size_t)(work->last - work->acts) + 1, sizeof *item->acts);
    SL_TRY(sl_check_alloc(item->acts, err));
    for (const struct sl_key_act *act = work->acts; act <= work->last; act++)
        switch (act->kind) {
        case SL_WORK_REVOCATION:
        case SL_WORK_DECISION:
        case SL_WORK_GRANT: describe_access(j, act, item); break;
        case SL_WORK_LOCKER:
            /* One line describes a locker's encrypted key and the name that follows it. */
            if (act == work->last || act->entry.kind != SL_ENTRY_LOCKER ||
                act[1].entry.kind != SL_ENTRY_LOCKER_NAME)
                describe_locker(j, act, item);
            break;
        case SL_WORK_KEEPER:
            if (act->entry.kind == SL_ENTRY_NEXT_SET)
                add_line(item, SL_TAG("change-closes-set"), _("closes a set of disks"));
            else
                SL_TRY(describe_keeper(j, act, item, err));
            break;
        case SL_WORK_INVITATION: describe_invitation(j, act, item); break;
        case SL_WORK_CONSENT:
        case SL_WORK_WITHDRAWAL: describe_review(act, item); break;
        case SL_WORK_TEXT:
        case SL_WORK_STATEMENT:
        case SL_WORK_TESTIMONY: describe_text(j, act, item); break;
        case SL_WORK_ENCRYPTED: encrypted++; break;
        case SL_WORK_ROLL: describe_roll(j, act, item); break;
        }
    if (encrypted > 0)
        add_line(item, SL_TAG("work-encrypted", .count = SL_NUMBER(encrypted)),
                 _("writes testimony, its files or a review of consent, which this key folder "
                   "cannot read (entries: %ju)"),
                 encrypted);
    return SL_OK;
}

sl_rc sl_work_list_describe(struct sl_journal *j, const struct sl_key_work *work,
                            struct sl_work_list *ret, struct sl_err *err)
{
    *ret = (struct sl_work_list){ .items = calloc(work->count + 1, sizeof *ret->items) };
    SL_TRY(sl_check_alloc(ret->items, err));
    for (size_t i = 0; i < work->count; i++) {
        const struct sl_key_work_item *from = &work->items[i];
        const struct sl_journal_session s = sl_journal_session_at(j, from->last->entry.session);
        struct sl_work_item *item = &ret->items[ret->count++];
        SL_TRY(sl_journal_io_status(j, err));
        sl_decision_format_id(from->last->fields.hash, item->id);
        (void)snprintf(item->author, sizeof item->author, "%s", s.author);
        sl_hex_encode((struct sl_view){ s.summary.author, SL_SIGN_PUBLIC_BYTES }, item->key);
        item->kind = from->kind;
        item->claimed = from->acts->entry.claimed_time;
        item->unseen = from->seen_since == INT64_MAX;
        item->answer = from->last->entry.trust == SL_TRUST_YES ? SL_WORK_YES : SL_WORK_UNSURE;
        item->suggested = from->last->entry.decision == SL_REJECTED ? SL_WORK_NO : item->answer;
        SL_TRY(describe_acts(j, from, item, err));
    }
    return sl_journal_io_status(j, err);
}

sl_rc sl_work_list_describe_undecided(struct sl_journal *j, struct sl_work_list *ret,
                                      struct sl_err *err)
{
    SL_AUTO_CLEAR(key_work) work = { 0 };

    SL_TRY(sl_key_work_list_undecided(j, &work, err));
    SL_TRY(sl_work_list_describe(j, &work, ret, err));
    return sl_questions_add(j, &work, ret, err);
}

static sl_rc load_and_list(struct sl *sl, const struct sl_key_location *at, bool rejected,
                           struct sl_work_list *ret, struct sl_work_reader *reader,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(key_work) work = { 0 };
    struct sl_err unreachable = { 0 };

    *ret = (struct sl_work_list){ 0 };
    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    SL_TRY(sl_work_journal_load(sl, &prod, false, &j, &unreachable, err));
    if (reader != NULL) {
        reader->administrator = sl_production_require_admin(prod.vault, NULL) == SL_OK;
        reader->dropped_entries = j->dropped_entries;
        reader->silent_count = sl_revoke_list_silent_keepers(j, reader->silent);
    }
    SL_TRY((rejected ? sl_key_work_list_rejected : sl_key_work_list_undecided)(j, &work, err));
    if (unreachable.rc != SL_OK) {
        sl_work_journal_keep_only_keepers(&work);
        if (work.count == 0)
            return sl_fail_from(err, unreachable.rc, &unreachable);
        sl_warn(sl, SL_TAG("journal-incomplete"),
                _("no keeper answers, so only the questions about keepers are shown"));
    }
    SL_TRY(sl_work_list_describe(j, &work, ret, err));
    return sl_questions_add(j, &work, ret, err);
}

sl_rc sl_work_list_undecided(struct sl *sl, const struct sl_key_location *at,
                             struct sl_work_list *ret, struct sl_work_reader *reader,
                             struct sl_err *err)
{
    return load_and_list(sl, at, false, ret, reader, err);
}

sl_rc sl_work_list_rejected(struct sl *sl, const struct sl_key_location *at,
                            struct sl_work_list *ret, struct sl_work_reader *reader,
                            struct sl_err *err)
{
    return load_and_list(sl, at, true, ret, reader, err);
}
