/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints the verdict, the last line of any run that concerns cards. A user may read only that line,
 * so nothing else may end up there: main() prints it after all other output, and no command prints
 * it itself.
 */
#include <stdio.h>

#include "base/message.h"
#include "base/raid_plan.h"
#include "cli/output.h"

void sl_cli_order(struct sl_cli_out *o, const struct sl_verdict_line *cards)
{
    o->ordering = true;
    o->order = *cards;
    if (o->drawn == SL_CLI_DRAWN_NONE) /* else the next panel does it */
        sl_cli_ready_to_stop(o, "");
}

/* One parameter a code: every terminal understands that. */
struct sl_cli_order_shown sl_cli_order_shown(const struct sl_cli_out *o, bool ended_well,
                                             bool to_stderr)
{
    static const struct {
        const char *colour, *sign;
    } looks[] = {
        [SL_VERDICT_LINE_NOT] = { "\033[1m\033[31m", "[!!]" },
        [SL_VERDICT_LINE_SAFE_IF] = { "\033[1m\033[33m", "[OK?]" },
        [SL_VERDICT_LINE_SAFE] = { "\033[1m\033[32m", "[OK]" },
    };
    const struct sl_verdict_line_text line = sl_verdict_line_text(&o->order, ended_well);
    struct sl_cli_order_shown ret;

    if ((to_stderr ? o->terminal : o->seen) && !o->dumb)
        (void)snprintf(ret.text, sizeof ret.text, "%s%s  %s%s",
                       o->colours ? looks[line.says].colour : "", line.text, looks[line.says].sign,
                       o->colours ? "\033[0m" : "");
    else
        (void)snprintf(ret.text, sizeof ret.text, "%s", line.text);
    return ret;
}

static void give_elsewhere(struct sl_cli_out *o, bool ended_well)
{
    if (o->order_is_optional && !ended_well)
        return;
    if (o->progress == SL_CLI_PROGRESS_JSON)
        sl_cli_say(o, SL_SAY_WARNING, sl_verdict_line_text(&o->order, ended_well).text);
    else
        sl_cli_tell(o, "%s\n", sl_cli_order_shown(o, ended_well, true).text);
}

sl_rc sl_cli_order_give(struct sl_cli_out *o, sl_rc rc)
{
    bool ended_well = rc == SL_OK || o->stands;

    if (!o->ordering || o->json || (o->order_is_optional && !ended_well))
        return rc;
    if (!o->taken && o->broken.rc == SL_OK) {
        sl_cli_print(o, "%s\n", sl_cli_order_shown(o, ended_well, false).text);
        if (sl_cli_flush(o, NULL) == SL_OK)
            return rc;
        sl_cli_say_error(o, &o->broken);
        rc = rc == SL_OK ? SL_E_SYSTEM : rc;
        ended_well = false;
    }
    give_elsewhere(o, ended_well);
    return rc;
}

/* How many verified disks must leave, so that a raid here does not take this roll. */
static unsigned disks_to_move(const struct sl_verdict *v)
{
    const unsigned here = v->proved - v->far;
    const struct sl_raid_facts facts = {
        .need = v->need, .keepers = v->proved, .taken = here, .movable = here, .left = v->far
    };

    return v->safe || v->kept ? sl_raid_advise(&facts).move : 0;
}

void sl_cli_print_margin(struct sl_cli_out *o, const struct sl_verdict *v)
{
    const unsigned move = disks_to_move(v);

    sl_cli_sentence(o, "  %s\n", v->margin);
    if (v->place[0] != '\0')
        sl_cli_sentence(o, "  %s\n", v->place);
    if (move > 0)
        sl_cli_sentence(o, _("  take %u of the verified disks to another place today\n"), move);
    sl_cli_printed(o, v->sentence);
}

void sl_cli_print_verdict(struct sl_cli_out *o, const struct sl_verdict *v)
{
    for (unsigned i = 0; i < v->remark_count; i++)
        sl_cli_sentence(o, _("  note: %s\n"), v->remarks[i]);
    for (unsigned i = 0; i < v->reason_count; i++)
        sl_cli_sentence(o, _("  reason: %s\n"), v->reasons[i]);
    sl_cli_print_margin(o, v);
}

static void write_texts(struct sl_json_pen *p, const char *key, const char *first, size_t each,
                        unsigned count)
{
    sl_json_array(p, key);
    for (unsigned i = 0; i < count; i++)
        sl_cli_pen_say(p, NULL, first + i * each);
    sl_json_end(p);
}

void sl_cli_pen_unplugged(struct sl_json_pen *p, const struct sl_unplugged *u)
{
    if (u->copied)
        sl_json_bool(p, "copied", true);
    if (!u->card)
        return;
    sl_json_bool(p, "pulled_card", true);
    sl_json_u64(p, "pulled_disks", u->disks);
    sl_json_u64(p, "labelled_disks", u->labelled_disks);
}

void sl_cli_pen_verdict(struct sl_json_pen *p, const struct sl_verdict *v,
                        const struct sl_unplugged *u)
{
    sl_json_word(p, "number", v->number);
    sl_json_bool(p, "safe", v->safe);
    sl_cli_pen_say(p, "sentence", v->sentence);
    write_texts(p, "reasons", v->reasons[0], sizeof v->reasons[0], v->reason_count);
    write_texts(p, "reason_kinds", v->reason_kinds[0], sizeof v->reason_kinds[0], v->reason_count);
    write_texts(p, "remarks", v->remarks[0], sizeof v->remarks[0], v->remark_count);
    sl_json_u64(p, "need", v->need);
    sl_json_u64(p, "proved", v->proved);
    sl_json_u64(p, "may_be_lost", v->may_be_lost);
    sl_json_u64(p, "far", v->far);
    sl_json_u64(p, "move_disks", disks_to_move(v));
    sl_json_u64(p, "said_disks", v->said_disks);
    sl_cli_pen_unplugged(p, u);
}
