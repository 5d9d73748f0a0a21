/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Words the questions about keepers, keys, rolls and testimony. A thief may have chosen every name.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/utf8.h"
#include "journal/answered.h"
#include "members/questions.h"
#include "members/work_list.h"
#include "production/production.h"

#define KEY_DIGITS 16u

SL_PRINTF(4, 5)
static sl_rc add_line(struct sl_access_question *q, struct sl_err *err, const struct sl_tag *tag,
                      const char *fmt, ...)
{
    struct sl_work_act *lines = realloc(q->lines, (q->line_count + 1) * sizeof *lines);
    va_list args;

    SL_TRY(sl_check_alloc(lines, err));
    q->lines = lines;
    va_start(args, fmt);
    sl_work_line_format(&lines[q->line_count++], tag, fmt, args);
    va_end(args);
    return SL_OK;
}

static void append_name(char *list, size_t size, const char *name)
{
    const size_t used = strlen(list);

    (void)snprintf(list + used, size - used, "%s%s", used > 0 ? ", " : "", name);
    list[sl_utf8_trim_partial_char(list).len] = '\0';
}

/* ---- keepers ---- */

static bool is_connected(const struct sl_journal *j, const struct sl_keeper_info *k)
{
    for (size_t i = 0; i < j->keeper_count; i++)
        if (sl_id_equal(&j->keepers[i].info->id, &k->id))
            return sl_journal_keeper_answered(&j->keepers[i]);
    return false;
}

/* Keepers of one kind follow the same heading. */
static bool is_last_heading(const struct sl_access_question *q, const struct sl_tag *heading)
{
    size_t n = q->line_count;

    while (n > 0 && strncmp(q->lines[n - 1].meaning.kinds[0], "ask-keeper", 10) == 0)
        n--;
    return n > 0 && sl_meaning_has_kind(&q->lines[n - 1].meaning, heading->kind);
}

static sl_rc add_heading(struct sl_access_question *q, const struct sl_tag *tag, const char *text,
                         struct sl_err *err)
{
    return is_last_heading(q, tag) ? SL_OK : add_line(q, err, tag, "%s", text);
}

static sl_rc ask_about_keeper(struct sl_journal *j, const struct sl_key_act *act,
                              struct sl_access_question *q, struct sl_err *err)
{
    const bool moves = act->entry.kind == SL_ENTRY_MOVED;
    struct sl_keeper_info k;

    SL_TRY(sl_work_read_keeper(j, act, &k, err));
    const struct sl_printable_name name = sl_printable(k.alias), address = sl_printable(k.url);
    const bool is_server = sl_keeper_is_server_url(k.url);
    if (q->line_count == 0)
        q->about = SL_ACCESS_KEEPER;
    append_name(q->name, sizeof q->name, name.text);
    if (moves)
        SL_TRY(add_heading(q, SL_TAG("ask-move"), _("Did your people move this keeper?"), err));
    else if (is_server)
        SL_TRY(add_heading(q, SL_TAG("ask-server"), _("Is this server yours?"), err));
    else
        SL_TRY(add_heading(q, SL_TAG("ask-disks"), _("Are these disks yours?"), err));
    if (!moves && !is_server && is_connected(j, &k))
        return add_line(
            q, err, SL_TAG("ask-keeper-connected", .keeper = name.text, .address = address.text),
            _("  '%s' at %s (plugged in now)"), name.text, address.text);
    return add_line(q, err, SL_TAG("ask-keeper", .keeper = name.text, .address = address.text),
                    _("  '%s' at %s"), name.text, address.text);
}

/* ---- keys ---- */

static sl_rc add_key_question(const struct sl_journal *j, const struct sl_key_act *act,
                              enum sl_access_subject about, const char *name,
                              struct sl_access_question *q, struct sl_err *err)
{
    const struct sl_printable_name by =
        sl_printable(sl_journal_session_at(j, act->entry.session).author);

    if (about == SL_ACCESS_REVOCATION)
        return add_line(q, err, SL_TAG("ask-revocation", .name = name),
                        _("'%s' was blocked. Is that key still in safe hands, and needed?"), name);
    if (about == SL_ACCESS_KIT)
        return add_line(q, err, SL_TAG("ask-kit", .name = name),
                        _("Does your crew have the kit '%s'?"), name);
    return add_line(q, err, SL_TAG("ask-person", .name = name, .others = by.text),
                    _("Did '%s' invite '%s' before the arrest? Say yes only if that key is still "
                      "in safe hands."),
                    sl_message_key_owner(by.text, true), name);
}

static sl_rc ask_about_key(const struct sl_journal *j, const struct sl_key_act *act,
                           struct sl_access_question *q, struct sl_err *err)
{
    const struct sl_author_body *added = sl_journal_author_added_by(j, &act->entry);
    const uint8_t *key = added != NULL ? added->key : act->fields.subject_key;
    const struct sl_key_invitation known = sl_key_work_find_invitation(j, key);
    const struct sl_author_body *author = added != NULL ? added : known.author;
    const enum sl_access_subject about = added == NULL                    ? SL_ACCESS_REVOCATION
                                         : added->role == SL_ROLE_CAPTURE ? SL_ACCESS_KIT
                                                                          : SL_ACCESS_PERSON;
    char digits[sizeof q->key];

    sl_hex_encode((struct sl_view){ key, SL_SIGN_PUBLIC_BYTES }, digits);
    if (q->line_count == 0) {
        q->about = about;
        memcpy(q->key, digits, sizeof q->key);
    }
    digits[KEY_DIGITS] = '\0';
    const struct sl_printable_name name = sl_printable(author != NULL ? author->alias : digits);
    append_name(q->name, sizeof q->name, name.text);
    SL_TRY(add_key_question(j, act, about, name.text, q, err));
    if (!known.has_namesake)
        return SL_OK;
    return add_line(
        q, err, SL_TAG("ask-same-name"), "  %s",
        _("Two keys have this name, so one may be a thief's. Do not say yes: invite the "
          "person again, or make a new kit."));
}

sl_rc sl_question_ask_about_act(struct sl_journal *j, const struct sl_key_act *act,
                                struct sl_access_question *q, struct sl_err *err)
{
    return act->kind == SL_WORK_KEEPER ? ask_about_keeper(j, act, q, err)
                                       : ask_about_key(j, act, q, err);
}

/* ---- rolls ---- */

static sl_rc add_roll_line(const struct sl_journal *j, const struct sl_key_work_item *item,
                           struct sl_access_question *q, struct sl_err *err)
{
    if (item->last->roll == SIZE_MAX)
        return add_line(q, err, SL_TAG("ask-roll-damaged"), "  %s",
                        _("a damaged roll without a number"));
    const struct sl_roll roll = sl_journal_roll_at(j, item->last->roll);
    const struct sl_printable_name name = sl_printable(roll.locker < 0 ? "" : roll.name);
    return add_line(q, err, SL_TAG("ask-roll", .roll = roll.number, .name = name.text), "  %s%s%s",
                    roll.number, name.text[0] != '\0' ? " " : "", name.text);
}

/* Where a roll is stored proves nothing, because a repair copies it to safe disks too. Nor does
 * its name, which a thief chooses. */
sl_rc sl_question_ask_about_rolls(const struct sl_journal *j, const struct sl_key_work *work,
                                  struct sl_work_list *list, size_t question, struct sl_err *err)
{
    struct sl_access_question *q = &list->questions[question];

    if (q->name[0] == '\0')
        SL_TRY(add_line(q, err, SL_TAG("ask-rolls-unknown"), "%s",
                        _("Are these rolls from an unknown key your crew's?")));
    else
        SL_TRY(add_line(q, err, SL_TAG("ask-rolls-crew", .name = q->name),
                        _("Are these rolls from '%s' your crew's?"), q->name));
    for (size_t i = q->first_item; i < list->count; i++)
        if (list->items[i].question == question + 1)
            SL_TRY(add_roll_line(j, &work->items[i], q, err));
    return add_line(q, err, SL_TAG("ask-roll-check"), "  %s",
                    _("A thief can copy a name. Say yes only if your crew has each number, or you "
                      "have watched each roll (restore --revoked)."));
}

/* ---- testimony ---- */

sl_rc sl_question_ask_about_testimony(const struct sl_work_item *item, struct sl_access_question *q,
                                      struct sl_err *err)
{
    const char *name = q->name[0] != '\0' ? q->name : _("unknown key");

    if (q->line_count == 0)
        SL_TRY(add_line(q, err, SL_TAG("ask-testimony", .name = name),
                        _("Is this work by '%s' genuine? A yes gives no consent to export it."),
                        name));
    for (size_t i = 0; i < item->act_count; i++) {
        SL_TRY(add_line(q, err, NULL, "  %s", item->acts[i].text));
        q->lines[q->line_count - 1].meaning = item->acts[i].meaning;
    }
    return SL_OK;
}
