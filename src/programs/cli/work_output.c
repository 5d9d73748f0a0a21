/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints a list of work with its IDs, for scripts and for --verbose (ARREST-1).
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

    if (item->author[0] == '\0')
        (void)snprintf(name.text, sizeof name.text, _("the unknown key %.8s"), item->key);
    else
        (void)snprintf(name.text, sizeof name.text, "'%.290s'",
                       sl_cli_escape(sl_message_key_owner(item->author, true)).text);
    return name;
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
    else if (view->style == SL_CLI_WORK_IDS)
        print(o, "     ID %s\n", item->id);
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

void sl_cli_work_print_silent_keepers(struct sl_cli_out *o, bool is_question,
                                      const char (*names)[65], unsigned count)
{
    char list[32 * 70] = "";

    for (size_t i = 0, used = 0; i < count && used < sizeof list; i++)
        used += (size_t)snprintf(list + used, sizeof list - used, "%s'%.64s'", i > 0 ? ", " : "",
                                 sl_cli_escape(names[i]).text);
    if (count > 0)
        choose_printer(is_question)(o, _("These keepers were not read, and may hold more: %s\n"),
                                    list);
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
        sl_cli_json_name(writer, "who", "who64", item->author);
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
