/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight check: verifies the keepers' copies of rolls, and gives the verdict that a write-only
 * machine could not give.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/message_json.h"

const char *sl_cmd_check_help(void)
{
    return _("verify a roll, and say whether its card is safe to format\n"
             "\n"
             "Verifies every keeper's copy of a roll, without the card and without decrypting\n"
             "footage. Exit 0: safe to format; 7: not yet; 4: some data cannot be rebuilt.\n"
             "\n"
             "example: safelight check camera/A001\n"
             "\n"
             "usage: safelight check [ROLL]\n"
             "\n"
             "ROLL is camera/A001, A001, or the roll number that offload, ls and status show,\n"
             "such as 148-149-523. A name selects every card with that name; a number selects\n"
             "one card. Without ROLL, the journal and all trusted rolls are checked.\n");
}

struct check_output {
    struct sl_cli_out *out;
    struct sl_json_writer *writer;
    struct sl_verdict_line cards;
    /* True if every roll is checked. Each then gets its own verdict line, because the last line may
     * be too short for all the names. */
    bool all_rolls;
};

static const char *keeper_state_text(const struct sl_checked *r, const struct sl_check_keeper *k)
{
    return k->cancelled                             ? _("cancelled, and not counted")
           : k->lost                                ? _("permanently lost")
           : k->verified                            ? _("fully verified")
           : k->on_card                             ? _("is on the card itself: not counted")
           : k->lied_shards + k->lied_entries       ? _("lied (returned altered data)")
           : k->missing_shards + k->missing_entries ? _("some data is missing")
           : k->unreachable                         ? _("unreachable")
           : r->disputed > 0                        ? _("not verified: the keepers disagree")
           : k->unasked                             ? _("not verified yet")
           : k->unfilled ? _("the earlier rolls have not been copied to this keeper yet")
           : k->weak_shards + k->weak_entries
               ? _("data is correct, but perhaps only in memory, not on disk")
               : _("not verified: there is no other copy to compare with");
}

/* Prints which offload made this roll, because the camera may have recorded more on the card since
 * then. A write-only machine does not know the date of the offload. */
static void print_roll_origin(struct sl_cli_out *o, const struct sl_checked *r)
{
    if (r->verdict.number[0] != '\0')
        sl_cli_print_wrapped(o, _("  roll number %s, offloaded by %s\n"), r->verdict.number,
                             sl_cli_person(r->author).text);
    if (r->offloaded == 0)
        return;
    if (r->files > 0)
        sl_cli_print_wrapped(o, _("  this roll holds the card as it was on %s: files %llu, %s\n"),
                             sl_cli_format_local_time(r->offloaded).text,
                             (unsigned long long)r->files, sl_amount_format_bytes(r->bytes).text);
    else
        sl_cli_print_wrapped(o, _("  this roll holds the card as it was on %s\n"),
                             sl_cli_format_local_time(r->offloaded).text);
}

/* Proxy clips do not come from a card, so they are never "safe to format" although nothing is
 * missing. The verdict's reasons are therefore printed only as notes. */
static void print_proxy_roll_verdict(struct sl_cli_out *o, const struct sl_verdict *v)
{
    for (unsigned i = 0; i < v->remark_count; i++)
        sl_cli_print_wrapped(o, _("  note: %s\n"), v->remarks[i]);
    for (unsigned i = 0; i < v->reason_count; i++)
        sl_cli_print_wrapped(o, _("  note: %s\n"), v->reasons[i]);
    sl_cli_print_wrapped(o, _("  stored at %u of %u keepers\n"), v->verified, v->keepers);
}

static void print_checked_roll(struct sl_cli_out *o, const struct sl_checked *r,
                               const char *heading)
{
    sl_cli_print(o, "%s\n", heading);
    print_roll_origin(o, r);
    for (unsigned i = 0; i < r->keeper_count; i++)
        if ((r->other_sets >> i & 1) == 0)
            sl_cli_print(o, "  %-16s %s\n", sl_cli_escape(r->keepers[i].alias).text,
                         keeper_state_text(r, &r->keepers[i]));
    if (r->verdict.kept && !r->verdict.safe)
        print_proxy_roll_verdict(o, &r->verdict);
    else
        sl_cli_print_verdict_details(o, &r->verdict);
}

static bool is_roll_given_up(const struct sl_verdict *v)
{
    for (unsigned i = 0; i < v->reason_count; i++)
        if (strcmp(v->reason_kinds[i], "given-up") == 0)
            return true;
    return false;
}

static void warn_about_keepers(struct sl_cli_out *o, const struct sl_checked *r)
{
    /* The warnings advise a repair, which cannot help a roll that was given up as beyond repair. */
    if (is_roll_given_up(&r->verdict))
        return;
    for (unsigned i = 0; i < r->keeper_count; i++) {
        const struct sl_check_keeper *k = &r->keepers[i];
        struct sl_keeper_report report = { .lost = k->lost,
                                           .unreachable = k->unreachable && !k->verified,
                                           .lied_shards = k->lied_shards,
                                           .lied_entries = k->lied_entries,
                                           .missing_shards = k->missing_shards,
                                           .missing_entries = k->missing_entries };
        (void)snprintf(report.alias, sizeof report.alias, "%s", k->alias);
        SL_SET_FIRST_LINE(report.first_trouble, SL_MESSAGE_AS_ERROR(k->first_trouble));
        sl_cli_warn_about_keeper(o, &report);
    }
}

static void write_keepers_json(struct sl_json_writer *writer, const struct sl_checked *r)
{
    sl_json_begin_array(writer, "keepers");
    for (unsigned i = 0; i < r->keeper_count; i++) {
        const struct sl_check_keeper *k = &r->keepers[i];
        if ((r->other_sets >> i & 1) != 0)
            continue;
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "name", "name64", k->alias);
        sl_json_put_bool(writer, "proved", k->verified);
        sl_json_put_bool(writer, "away", k->unreachable);
        sl_json_put_bool(writer, "lost", k->lost);
        sl_json_put_bool(writer, "far", k->remote);
        sl_json_put_bool(writer, "on_card", k->on_card);
        sl_json_put_u64(writer, "proved_shards", k->verified_shards);
        sl_json_put_u64(writer, "proved_slips", k->verified_entries);
        sl_json_put_u64(writer, "weak_shards", k->weak_shards);
        sl_json_put_u64(writer, "weak_slips", k->weak_entries);
        sl_json_put_u64(writer, "lied_shards", k->lied_shards);
        sl_json_put_u64(writer, "lied_slips", k->lied_entries);
        sl_json_put_u64(writer, "lacks_shards", k->missing_shards);
        sl_json_put_u64(writer, "lacks_slips", k->missing_entries);
        sl_json_put_u64(writer, "unfilled", k->unfilled);
        sl_json_put_bool(writer, "unasked", k->unasked);
        sl_cli_json_message(writer, "first_trouble", k->first_trouble);
        sl_cli_message_put(writer, "first_trouble_message", k->first_trouble,
                           &k->first_trouble_meaning);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

static void write_roll_json(struct sl_json_writer *writer, const struct sl_checked *r)
{
    sl_json_begin_object(writer, NULL);
    sl_cli_json_name(writer, "locker", "locker64", r->locker);
    sl_cli_json_name(writer, "roll", "roll64", r->roll);
    sl_cli_json_name(writer, "author", "author64", r->author);
    sl_json_put_bool(writer, "readable", r->readable);
    sl_json_put_bool(writer, "whole", r->whole);
    sl_json_put_i64(writer, "claimed", r->offloaded);
    sl_json_put_u64(writer, "files", r->files);
    sl_json_put_u64(writer, "bytes", r->bytes);
    if (r->misread) {
        sl_json_put_bool(writer, "misread", true);
        sl_cli_json_name(writer, "good_roll", "good_roll64", r->good_roll);
    } else if (r->good_roll[0] != '\0') {
        sl_cli_json_name(writer, "replaced_by", "replaced_by64", r->good_roll);
    }
    sl_json_put_bool(writer, "said", r->has_findings);
    sl_cli_verdict_json(writer, &r->verdict, &r->unplugged);
    sl_json_put_bool(writer, "kept", r->verdict.kept);
    sl_json_put_u64(writer, "parts", r->verdict.parts);
    sl_json_put_u64(writer, "packs", r->packs);
    sl_json_put_u64(writer, "unbuilt_packs", r->unbuilt);
    sl_json_put_u64(writer, "disputed_packs", r->disputed);
    sl_json_put_u64(writer, "entries", r->entries);
    sl_json_put_u64(writer, "lost_entries", r->lost);
    write_keepers_json(writer, r);
    sl_json_end(writer);
}

static sl_rc show_checked_roll(void *ctx, const struct sl_checked *roll, struct sl_err *err)
{
    struct check_output *output = ctx;
    struct sl_verdict_line this_card = { 0 };
    char name[sizeof roll->locker + 2 * sizeof roll->roll + 4];
    const char *number_or_name =
        roll->verdict.number[0] != '\0' ? roll->verdict.number : roll->roll;

    if (roll->readable && roll->shares_name)
        (void)snprintf(name, sizeof name, "%s/%s (%s)", roll->locker, roll->roll, number_or_name);
    else if (roll->readable)
        (void)snprintf(name, sizeof name, "%s/%s", roll->locker, roll->roll);
    else
        /* The roll's name cannot be decrypted here. Show its number, which the person with the card
         * also knows. */
        (void)snprintf(name, sizeof name, "%s", number_or_name);
    if (roll->good_roll[0] != '\0') {
        sl_cli_erase_progress(output->out);
        warn_about_keepers(output->out, roll);
        sl_cli_print_wrapped(
            output->out,
            roll->misread ? _("%s is misread: the verdict on its card is that of %s\n")
            : roll->whole ? _("%s was backed up again: the verdict on its card is that of %s\n")
                          : _("%s is unfinished: the verdict on its card is that of %s\n"),
            sl_cli_escape(name).text, sl_cli_escape(roll->good_roll).text);
        write_roll_json(output->writer, roll);
        return sl_cli_flush_if_full(output->out, err);
    }
    /* A "kept" roll does not come from a card, so there is nothing to format. */
    const bool kept = roll->verdict.kept;
    (kept ? sl_verdict_line_add_folder : sl_verdict_line_add_card)(&this_card, name,
                                                                   kept || roll->verdict.safe);
    (kept ? sl_verdict_line_add_folder : sl_verdict_line_add_card)(&output->cards, name,
                                                                   kept || roll->verdict.safe);
    sl_verdict_line_add_conditions(&this_card, roll->verdict.declared_disks, &roll->unplugged);
    sl_verdict_line_add_conditions(&output->cards, roll->verdict.declared_disks, &roll->unplugged);
    sl_cli_erase_progress(output->out);
    sl_cli_set_verdict_line(output->out, &output->cards);
    warn_about_keepers(output->out, roll);
    print_checked_roll(output->out, roll,
                       output->all_rolls ? sl_verdict_line_build_text(&this_card, true).text
                                         : sl_cli_escape(name).text);
    write_roll_json(output->writer, roll);
    return sl_cli_flush_if_full(output->out, err);
}

static void show_journal_check(struct check_output *output,
                               const struct sl_checked_journal *journal)
{
    uint64_t bad_copies = 0;

    sl_cli_erase_progress(output->out);
    for (unsigned i = 0; i < journal->keeper_count; i++) {
        struct sl_keeper_report k = journal->keepers[i];
        k.unreachable =
            false; /* Unreachable keepers were already reported when the journal was loaded. */
        sl_cli_warn_about_keeper(output->out, &k);
        bad_copies += k.lied_entries + k.missing_entries;
    }
    sl_cli_print(output->out, _("other journal entries: %llu; damaged or missing copies: %llu\n"),
                 (unsigned long long)journal->entries, (unsigned long long)bad_copies);
    sl_json_begin_object(output->writer, "journal");
    sl_json_put_u64(output->writer, "entries", journal->entries);
    sl_json_put_u64(output->writer, "weak_entries", journal->weak);
    sl_json_put_u64(output->writer, "lost_entries", journal->lost);
    sl_json_put_u64(output->writer, "disputed_entries", journal->disputed);
    sl_cli_keeper_report_array_json(output->writer, journal->keepers, journal->keeper_count);
    sl_json_end(output->writer);
}

/* A wrong passphrase or a mistyped key folder says nothing about the card, so it gets no verdict.
 * An unknown roll does get one: its card must not be formatted. */
static bool is_error_unrelated_to_roll(sl_rc rc, const struct sl_err *err)
{
    return rc == SL_E_USAGE || rc == SL_E_REFUSED ||
           (rc == SL_E_MISSING && strcmp(err->kind, "no-roll") != 0);
}

sl_rc sl_cli_show_roll_verdicts(struct sl_cli *c, struct sl_check *job, const char *command,
                                struct sl_err *err)
{
    struct check_output output = { .out = &c->out,
                                   .writer = sl_cli_json_begin(&c->out, command),
                                   .all_rolls = job->roll == NULL };
    struct sl_verdict_line unchecked = { 0 };
    struct sl_checked_journal journal = { 0 };

    if (job->roll != NULL)
        sl_verdict_line_add_card(&unchecked, job->roll, false);
    sl_cli_set_verdict_line(&c->out, &unchecked);
    job->at = c->at;
    job->journal = &journal;
    sl_json_begin_array(output.writer, "rolls");
    sl_rc rc = sl_check_rolls(c->sl, job, show_checked_roll, &output, err);
    sl_json_end(output.writer);
    job->journal = NULL;
    if (journal.checked)
        show_journal_check(&output, &journal);
    if (output.all_rolls && rc != SL_OK && output.cards.all.count > 0 &&
        output.cards.unsafe.count == 0) {
        sl_verdict_line_add_card(&unchecked, _("the cards that were not checked"), false);
        /* The check ended early, so the last line must not say "safe". The verdicts that were
         * already printed remain valid. */
        sl_cli_set_verdict_line(&c->out, &unchecked);
    }
    if (output.cards.all.count == 0 && is_error_unrelated_to_roll(rc, err))
        sl_cli_set_verdict_line(&c->out, &output.cards);
    return rc;
}

sl_rc sl_cmd_check(struct sl_cli *c, struct sl_err *err)
{
    struct sl_check job = { 0 };

    sl_cli_set_verdict_line(&c->out, &(struct sl_verdict_line){ 0 });
    SL_TRY(sl_cli_parse_common_options(c, err));
    SL_TRY(sl_cli_get_args(c, 0, 1, "[ROLL]", &job.roll, err));
    return sl_cli_show_roll_verdicts(c, &job, "check", err);
}
