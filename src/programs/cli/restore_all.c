/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The result of `restore --all`, as text and as JSON.
 */
#include "cli/restore_all.h"

#include "base/message.h"

struct outcome_names {
    const char *code, *text;
};

static struct outcome_names names_of_outcome(enum sl_roll_outcome outcome)
{
    const struct outcome_names all[] = {
        [SL_ROLL_RESTORED] = { "restored", _("restored and verified") },
        [SL_ROLL_SKIPPED] = { "skipped", _("skipped, as you asked") },
        [SL_ROLL_REPLACED] = { "replaced", _("not needed: its card has a better roll") },
        [SL_ROLL_REJECTED] = { "rejected", _("left out: it is blocked") },
        [SL_ROLL_TESTIMONY] = { "testimony", _("left out: use 'safelight testimony export'") },
        [SL_ROLL_PENDING] = { "pending", _("still to restore") },
        [SL_ROLL_LOCKED] = { "locked", _("locked: see 'safelight locker list'") },
        [SL_ROLL_UNTRUSTED] = { "untrusted", _("unconfirmed: to get it too, add --revoked") },
        [SL_ROLL_MISREAD] = { "misread", _("misread: offload its card again") },
        [SL_ROLL_ELSEWHERE] = { "elsewhere", _("connect its keepers:") },
        [SL_ROLL_NOT_ARRIVED] = { "not-arrived", _("its parcels have not come") },
        [SL_ROLL_PARTLY_ARRIVED] = { "partly-arrived", _("only some of its parcels have come") },
        [SL_ROLL_UNFINISHED] = { "unfinished", _("incomplete: its offload was not finished") },
        [SL_ROLL_DAMAGED] = { "damaged", _("incomplete: data is missing or damaged") },
        [SL_ROLL_NO_SPACE] = { "no-space", _("no space: continue on another disk, with --new") },
        [SL_ROLL_NOT_WRITTEN] = { "not-written", _("not all files could be written") },
    };

    return all[outcome];
}

static void write_keeper_names(struct sl_json_writer *writer, const char *key,
                               const struct sl_restored *total, uint32_t keepers)
{
    sl_json_begin_array(writer, key);
    for (unsigned i = 0; i < total->keeper_count; i++)
        if ((keepers >> i & 1) != 0)
            sl_cli_json_message(writer, NULL, total->keepers[i].alias);
    sl_json_end(writer);
}

static void show_roll_outcome(struct sl_cli_out *o, struct sl_json_writer *writer,
                              const struct sl_restored *total, const struct sl_roll_report *roll)
{
    const uint32_t plug_in = roll->outcome == SL_ROLL_ELSEWHERE ? roll->plug_in : 0;

    sl_cli_print(o, "%-11s %s%s%s: %s", roll->number, sl_cli_escape(roll->locker).text,
                 roll->name[0] != '\0' ? "/" : "?", sl_cli_escape(roll->name).text,
                 names_of_outcome(roll->outcome).text);
    for (unsigned i = 0; i < total->keeper_count; i++)
        if ((plug_in >> i & 1) != 0)
            sl_cli_print(o, " '%s'", total->keepers[i].alias);
    if (roll->outcome == SL_ROLL_UNFINISHED && !roll->is_accepted) {
        sl_cli_print(o, "\n  ");
        sl_cli_print(o,
                     _("finish its offload, or offload the card again; if the card is gone: "
                       "safelight repair --lost %s"),
                     roll->number);
    }
    sl_cli_print(o, "\n");
    sl_json_begin_object(writer, NULL);
    sl_cli_json_name(writer, "locker", "locker64", roll->locker);
    sl_cli_json_name(writer, "roll", "roll64", roll->name);
    sl_json_put_string(writer, "number", roll->number);
    sl_json_put_string(writer, "version", roll->version);
    sl_json_put_string(writer, "outcome", names_of_outcome(roll->outcome).code);
    sl_json_put_bool(writer, "accepted", roll->is_accepted);
    sl_json_put_u64(writer, "bytes", roll->bytes);
    sl_json_put_i64(writer, "claimed", roll->claimed);
    sl_json_put_bool(writer, "restored_earlier", roll->was_restored);
    write_keeper_names(writer, "plug_in", total, plug_in);
    sl_json_put_u64(writer, "plug_in_need", plug_in != 0 ? roll->plug_in_need : 0);
    sl_json_end(writer);
}

static void show_late_parcels(struct sl_cli_out *o, struct sl_json_writer *writer,
                              const struct sl_late_parcels *late)
{
    sl_cli_print(o, _("parcels that have not come: numbers %u to %u (series %s)\n"),
                 (unsigned)late->numbers.first, (unsigned)late->numbers.last, late->series);
    sl_json_begin_object(writer, NULL);
    sl_json_put_string(writer, "series", late->series);
    sl_json_put_u64(writer, "first", late->numbers.first);
    sl_json_put_u64(writer, "last", late->numbers.last);
    sl_json_end(writer);
}

sl_rc sl_cli_restore_all(struct sl_cli *c, const struct sl_restore_all *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(restored_all) r = { 0 };

    const sl_rc rc = sl_restore_all_rolls(c->sl, job, &r, err);
    sl_cli_erase_progress(&c->out);
    if (!r.ran)
        return rc;
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "restore");
    sl_cli_json_name(writer, "dest", "dest64", job->dest);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_json_put_u64(writer, "files", r.total.files);
    sl_json_put_u64(writer, "bytes", r.total.bytes);
    sl_json_put_u64(writer, "kept_files", r.total.kept_files);
    sl_json_put_u64(writer, "failed_files", r.total.failed_files);
    sl_json_put_bool(writer, "from_parcels", r.from_parcels);
    write_keeper_names(writer, "unread_keepers", &r.total, r.unread);
    sl_cli_keeper_report_array_json(writer, r.total.keepers, r.total.keeper_count);
    sl_json_begin_array(writer, "rolls");
    for (size_t i = 0; i < r.roll_count; i++) {
        show_roll_outcome(&c->out, writer, &r.total, &r.rolls[i]);
        SL_TRY(sl_cli_flush_if_full(&c->out, err));
    }
    sl_json_end(writer);
    sl_json_begin_array(writer, "late_parcels");
    for (size_t i = 0; i < r.late_count; i++) {
        show_late_parcels(&c->out, writer, &r.late[i]);
        SL_TRY(sl_cli_flush_if_full(&c->out, err));
    }
    sl_json_end(writer);
    sl_json_put_u64(writer, "awaited_rolls", r.awaited);
    if (r.awaited > 0)
        sl_cli_print(&c->out, _("rolls whose originals are still to come: %zu\n"), r.awaited);
    return rc;
}
