/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints a list of work, and explains the question "Did NAME do this?" (ARREST-1, ARREST-2).
 */
#include "cli/work_output.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/message_json.h"
#include "cli/question.h"

#define KIND_COUNT     (SL_WORK_ROLL + 1)
#define ITEMS_PER_KIND 8u
#define ACTS_PER_ITEM  8u

typedef void print_fn(struct sl_cli_out *o, const char *fmt, ...) SL_PRINTF(2, 3);

static print_fn *choose_printer(bool is_question)
{
    return is_question ? sl_cli_print_wrapped_stderr : sl_cli_print_wrapped;
}

/* ---- the items ---- */

struct sl_cli_safe_text sl_cli_work_name_author(const struct sl_work_item *item)
{
    struct sl_cli_safe_text name;

    if (item->who[0] == '\0')
        (void)snprintf(name.text, sizeof name.text, _("the unknown key %.8s"), item->key);
    else
        (void)snprintf(name.text, sizeof name.text, "'%.290s'", sl_cli_escape(item->who).text);
    return name;
}

static void print_commands(const struct sl_cli_work_view *view, const struct sl_work_item *item)
{
    char command[SL_CLI_COMMAND_BYTES] = "safelight kit believe ";
    struct sl_cli_out *o = &view->c->out;

    if (view->administrator)
        sl_cli_format_suggested_command(view->c, "kit believe ", "", command);
    if (view->style == SL_CLI_WORK_ONE_COMMAND)
        sl_cli_print(o,
                     _("     ask first; only if the answer is yes (for no, add --reject):\n"
                       "       %s%s\n"),
                     command, item->id);
    else
        sl_cli_print(o,
                     _("     if no:  %s%s --reject\n"
                       "     if yes: %s%s\n"),
                     command, item->id, command, item->id);
}

static void print_item(const struct sl_cli_work_view *view, size_t index, size_t act_count)
{
    const char *const answers[] = {
        [SL_WORK_UNSURE] = _("not sure"), [SL_WORK_YES] = _("yes"), [SL_WORK_NO] = _("no")
    };
    const struct sl_work_item *item = &view->list->items[index];
    print_fn *print = choose_printer(view->is_question);
    struct sl_cli_out *o = &view->c->out;
    const bool is_testimony = item->kind >= SL_WORK_CONSENT && item->kind != SL_WORK_ROLL;

    print(o, _("%-3zu  %s, dated %s%s\n"), index + 1, sl_cli_work_name_author(item).text,
          (is_testimony ? sl_cli_format_utc_day : sl_cli_format_local_time)(item->claimed).text,
          view->style == SL_CLI_WORK_ANSWERS && item->unseen ? _("; nobody else had seen this yet")
                                                             : "");
    for (size_t i = 0; i < act_count; i++)
        print(o, "     %s\n", item->acts[i].text);
    if (act_count < item->act_count)
        print(o, _("     more acts of this item, not printed: %zu\n"), item->act_count - act_count);
    if (view->style == SL_CLI_WORK_ANSWERS)
        print(o, _("     answer: %s (ID %s)\n"), answers[item->answer], item->id);
    else if (view->style != SL_CLI_WORK_PLAIN)
        print_commands(view, item);
}

void sl_cli_work_print_items(const struct sl_cli_work_view *view, const char *how_to_see_all)
{
    const bool complete = view->complete || view->c->out.verbose;
    print_fn *print = choose_printer(view->is_question);
    size_t counts[KIND_COUNT] = { 0 }, omitted = 0, omitted_rolls = 0;
    bool omits_acts = false;

    for (size_t i = 0; i < view->list->count; i++) {
        const struct sl_work_item *item = &view->list->items[i];
        const bool is_long = !complete && item->act_count > ACTS_PER_ITEM;
        if (complete || ++counts[item->kind] <= ITEMS_PER_KIND) {
            print_item(view, i, is_long ? ACTS_PER_ITEM : item->act_count);
            omits_acts |= is_long;
        } else {
            omitted++;
            omitted_rolls += item->kind == SL_WORK_ROLL ? 1 : 0;
        }
    }
    if (omitted > 0)
        print(&view->c->out,
              _("  not printed: %zu of the %zu items (rolls: %zu, other work: %zu)\n"), omitted,
              view->list->count, omitted_rolls, omitted - omitted_rolls);
    if (omitted > 0 || omits_acts)
        print(&view->c->out, "  %s\n", how_to_see_all);
}

/* ---- the question ---- */

static const char *describe_effects(enum sl_work_kind kind)
{
    switch (kind) {
    case SL_WORK_REVOCATION:
        return _("A revocation. Yes: the named key is revoked. No: it works as before. Not sure: "
                 "it is paused, and gets no new access.");
    case SL_WORK_LOCKER:
        return _("A new locker. Yes: it replaces the old one. No: it is not used. Not sure: no kit "
                 "can be made for either locker.");
    case SL_WORK_KEEPER:
        return _("A change of keepers. Yes: copies go there, and count. No or not sure: nothing is "
                 "written there, and its copies do not count.");
    case SL_WORK_INVITATION:
        return _("A new member or kit. Yes: that key is trusted. No or not sure: that key and its "
                 "work are not.");
    case SL_WORK_DECISION:
        return _("A decision on other work. Yes: it counts. No or not sure: it has no effect.");
    case SL_WORK_GRANT:
        return _("A grant. Yes: it counts. No or not sure: it does not, but a locker's key that "
                 "was already received still reads that locker.");
    case SL_WORK_TEXT:
        return _("A text to sign. Yes or not sure: the trustees see it, and must vouch for it. No: "
                 "they are no longer asked, but can still sign it.");
    case SL_WORK_CONSENT:
        return _("Consent. Yes: it counts, but lifts no withdrawal. No or not sure: it never "
                 "counts; ask the witness, and record it again.");
    case SL_WORK_WITHDRAWAL:
        return _("A withdrawal of consent. Yes: it counts. No: the testimony can be exported as "
                 "before. Not sure: the export waits.");
    case SL_WORK_STATEMENT:
        return _("A statement. Yes: the trustees can release it. No or not sure: they must vouch "
                 "for it first.");
    case SL_WORK_TESTIMONY:
        return _("Testimony. Yes: it can be reviewed and exported. No: it is left out. Not sure: "
                 "it can be read, but not exported.");
    case SL_WORK_ENCRYPTED:
        return _("Encrypted work. Yes: it counts. No: it is ignored, even if it withdraws consent. "
                 "Not sure: an export may wait. Ask a reviewer of testimony to read it first.");
    case SL_WORK_ROLL: break;
    }
    return _("A roll. Yes: it is restored and repaired as usual. No or not sure: it is restored "
             "only with --revoked. Its card may be formatted already.");
}

void sl_cli_work_print_question(const struct sl_cli_work_view *view)
{
    const struct sl_work_item *items = view->list->items;
    print_fn *print = choose_printer(view->is_question);
    struct sl_cli_out *o = &view->c->out;
    bool listed[KIND_COUNT] = { 0 }, has_one_name = items->who[0] != '\0';

    for (size_t i = 0; i < view->list->count; i++) {
        listed[items[i].kind] = true;
        has_one_name &= strcmp(items[i].key, items->key) == 0;
    }
    print(o, _("\nDid %s do this? yes / no / not sure\n"),
          has_one_name ? sl_cli_work_name_author(items).text : _("the key's owner"));
    print(o, "%s",
          _("  A thief who has the key can write in its name, with any date.\n"
            "  Call somebody whom you know, and who was there: the crew, the witness or a trustee. "
            "Never call or write to an arrested person's own phone.\n"
            "  Yes is final. No can become yes later. Nothing is deleted.\n"));
    for (unsigned kind = 0; kind < KIND_COUNT; kind++)
        if (listed[kind])
            print(o, "  %s\n", describe_effects((enum sl_work_kind)kind));
}

void sl_cli_work_print_undecided(const struct sl_cli_work_view *view)
{
    struct sl_cli_out *o = &view->c->out;

    if (view->list->count == 0)
        return;
    sl_cli_print_wrapped(o, _("undecided work of revoked or unknown keys (items: %zu):\n"),
                         view->list->count);
    sl_cli_work_print_items(view, _("to see everything, run this again with --verbose"));
    sl_cli_work_print_question(view);
    sl_cli_print_wrapped(o, "%s",
                         _("  The administrator answers with the item's command, which takes "
                           "several IDs too. If you are not sure, do nothing yet.\n"
                           "  If all remaining work of a key is a thief's, use --reject-all "
                           "instead of --reject: it also rejects what that key writes later.\n"));
    /* A key folder that can decrypt a review leaves it off the list if it has no effect. */
    if (!view->administrator)
        sl_cli_print_wrapped(
            o, "%s",
            _("  Give the IDs to the administrator, whose own list may not have all of them.\n"));
    for (size_t i = 0; i < view->list->count; i++)
        if (view->list->items[i].who[0] == '\0') {
            sl_cli_print_wrapped(
                o, "%s", _("  --reject-unknown, without an ID, does that for all unknown keys.\n"));
            break;
        }
}

void sl_cli_work_print_silent_keepers(struct sl_cli_out *o, bool is_question,
                                      const char (*names)[65], unsigned count)
{
    for (unsigned i = 0; i < count; i++)
        choose_printer(is_question)(o, _("keeper '%s' was not read, and may hold more work\n"),
                                    sl_cli_escape(names[i]).text);
}

/* ---- JSON ---- */

const char *sl_cli_work_answer_name(enum sl_work_answer answer)
{
    return answer == SL_WORK_YES ? "yes" : answer == SL_WORK_NO ? "no" : "unsure";
}

void sl_cli_work_json(struct sl_json_writer *writer, const char *key,
                      const struct sl_work_list *list, bool with_answers)
{
    static const char *const KIND_NAMES[KIND_COUNT] = {
        "revocation", "locker",     "keeper",    "invitation", "decision",  "grant", "text",
        "consent",    "withdrawal", "statement", "testimony",  "encrypted", "roll"
    };

    sl_json_begin_array(writer, key);
    for (size_t i = 0; i < list->count; i++) {
        const struct sl_work_item *item = &list->items[i];
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "id", item->id);
        sl_cli_json_name(writer, "who", "who64", item->who);
        sl_json_put_string(writer, "key", item->key);
        sl_json_put_string(writer, "kind", KIND_NAMES[item->kind]);
        sl_json_put_i64(writer, "claimed", item->claimed);
        sl_json_begin_array(writer, "acts");
        for (size_t k = 0; k < item->act_count; k++)
            sl_cli_message_put(writer, NULL, item->acts[k].text, &item->acts[k].meaning);
        sl_json_end(writer);
        if (with_answers) {
            sl_json_put_bool(writer, "unseen", item->unseen);
            sl_json_put_string(writer, "suggested", sl_cli_work_answer_name(item->suggested));
            sl_json_put_string(writer, "answer", sl_cli_work_answer_name(item->answer));
        }
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

void sl_cli_work_silent_keepers_json(struct sl_json_writer *writer, const char (*names)[65],
                                     unsigned count)
{
    sl_json_begin_array(writer, "silent");
    for (unsigned i = 0; i < count; i++)
        sl_json_put_string(writer, NULL, names[i]);
    sl_json_end(writer);
}
