/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight check: verifies the keepers' copies of rolls, and gives the verdict that a write-only
 * machine could not give.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_check_page(void)
{
    return _("verify a roll, and say whether its card is safe to format\n"
             "\n"
             "usage: safelight check [ROLL]\n"
             "\n"
             "Uses only the journal key: no locker is unlocked. For every pack, reads enough\n"
             "shards to rebuild the others, and then verifies each keeper's shard. For every\n"
             "journal entry, reads each keeper's copy. The verdict combines these results with\n"
             "what the offloading machine recorded about the card. Nothing is written to the\n"
             "keepers. Exit 0: safe to format; 7: not yet; 4: some data cannot be rebuilt.\n"
             "\n"
             "ROLL is camera/A001, A001, or the roll number that offload, ls and status show,\n"
             "such as 148-149-523. The person with the card can read the number to you by\n"
             "telephone. Persian and Arabic digits are accepted. A name selects every card\n"
             "with that name; a number selects one card. Without ROLL, all rolls are checked,\n"
             "except those written with a revoked key, which status lists. All other\n"
             "journal entries are verified first: the setup, people, grants and testimony.\n");
}

struct showing {
    struct sl_cli_out *out;
    struct sl_json_pen *pen;
    struct sl_verdict_line cards;
    bool all; /* every roll: the last line may have no room for all names */
};

static const char *word_for(const struct sl_checked *r, const struct sl_check_keeper *k)
{
    return k->lost                            ? _("permanently lost")
           : k->proved                        ? _("fully verified")
           : k->on_card                       ? _("is on the card itself: not counted")
           : k->lied_shards + k->lied_slips   ? _("lied (returned altered data)")
           : k->lacks_shards + k->lacks_slips ? _("some data is missing")
           : k->away                          ? _("unreachable")
           : r->disputed > 0                  ? _("not verified: the keepers disagree")
           : k->unasked                       ? _("not verified yet")
           : k->unfilled ? _("the earlier rolls have not been copied to this keeper yet")
           : k->weak_shards + k->weak_slips
               ? _("data is correct, but perhaps only in memory, not on disk")
               : _("not verified: there is no other copy to compare with");
}

/* Which offload that is: a card may have been shot on since. A machine that may only write does not
 * know when it was. */
static void print_what(struct sl_cli_out *o, const struct sl_checked *r)
{
    if (r->verdict.number[0] != '\0')
        sl_cli_sentence(o, _("  roll number %s, offloaded by %s\n"), r->verdict.number,
                        sl_cli_show(r->author).text);
    if (r->offloaded == 0)
        return;
    if (r->files > 0)
        sl_cli_sentence(o, _("  this roll holds the card as it was on %s: files %llu, %s\n"),
                        sl_cli_date(r->offloaded).text, (unsigned long long)r->files,
                        sl_amount_of(r->bytes).text);
    else
        sl_cli_sentence(o, _("  this roll holds the card as it was on %s\n"),
                        sl_cli_date(r->offloaded).text);
}

/* Nothing is missing of them: they are no card, and that is all there is to say. */
static void print_kept(struct sl_cli_out *o, const struct sl_verdict *v)
{
    for (unsigned i = 0; i < v->remark_count; i++)
        sl_cli_sentence(o, _("  note: %s\n"), v->remarks[i]);
    for (unsigned i = 0; i < v->reason_count; i++)
        sl_cli_sentence(o, _("  note: %s\n"), v->reasons[i]);
    sl_cli_sentence(o, _("  stored at %u of %u keepers\n"), v->proved, v->keepers);
}

static void print_roll(struct sl_cli_out *o, const struct sl_checked *r, const char *first)
{
    sl_cli_print(o, "%s\n", first);
    print_what(o, r);
    for (unsigned i = 0; i < r->keeper_count; i++)
        sl_cli_print(o, "  %-16s %s\n", sl_cli_show(r->keepers[i].alias).text,
                     word_for(r, &r->keepers[i]));
    if (r->verdict.kept && !r->verdict.safe) /* proxy clips */
        print_kept(o, &r->verdict);
    else
        sl_cli_print_verdict(o, &r->verdict);
}

static bool is_given_up(const struct sl_verdict *v)
{
    for (unsigned i = 0; i < v->reason_count; i++)
        if (strcmp(v->reason_kinds[i], "given-up") == 0)
            return true;
    return false;
}

static void warn_of_keepers(struct sl_cli_out *o, const struct sl_checked *r)
{
    if (is_given_up(&r->verdict)) /* the warnings advise a repair */
        return;
    for (unsigned i = 0; i < r->keeper_count; i++) {
        const struct sl_check_keeper *k = &r->keepers[i];
        struct sl_keeper_report as = { .lost = k->lost,
                                       .away = k->away && !k->proved,
                                       .lied_shards = k->lied_shards,
                                       .lied_slips = k->lied_slips,
                                       .lacks_shards = k->lacks_shards,
                                       .lacks_slips = k->lacks_slips };
        (void)snprintf(as.alias, sizeof as.alias, "%s", k->alias);
        (void)snprintf(as.first_trouble, sizeof as.first_trouble, "%s", k->first_trouble);
        sl_cli_keeper_warn(o, &as);
    }
}

static void write_keepers(struct sl_json_pen *p, const struct sl_checked *r)
{
    sl_json_array(p, "keepers");
    for (unsigned i = 0; i < r->keeper_count; i++) {
        const struct sl_check_keeper *k = &r->keepers[i];
        sl_json_object(p, NULL);
        sl_cli_pen_name(p, "name", "name64", k->alias);
        sl_json_bool(p, "proved", k->proved);
        sl_json_bool(p, "away", k->away);
        sl_json_bool(p, "lost", k->lost);
        sl_json_bool(p, "far", k->far);
        sl_json_bool(p, "on_card", k->on_card);
        sl_json_u64(p, "proved_shards", k->proved_shards);
        sl_json_u64(p, "proved_slips", k->proved_slips);
        sl_json_u64(p, "weak_shards", k->weak_shards);
        sl_json_u64(p, "weak_slips", k->weak_slips);
        sl_json_u64(p, "lied_shards", k->lied_shards);
        sl_json_u64(p, "lied_slips", k->lied_slips);
        sl_json_u64(p, "lacks_shards", k->lacks_shards);
        sl_json_u64(p, "lacks_slips", k->lacks_slips);
        sl_json_u64(p, "unfilled", k->unfilled);
        sl_json_bool(p, "unasked", k->unasked);
        sl_cli_pen_say(p, "first_trouble", k->first_trouble);
        sl_json_end(p);
    }
    sl_json_end(p);
}

static void write_roll(struct sl_json_pen *p, const struct sl_checked *r)
{
    sl_json_object(p, NULL);
    sl_cli_pen_name(p, "locker", "locker64", r->locker);
    sl_cli_pen_name(p, "roll", "roll64", r->roll);
    sl_cli_pen_name(p, "author", "author64", r->author);
    sl_json_bool(p, "readable", r->readable);
    sl_json_bool(p, "whole", r->whole);
    sl_json_i64(p, "claimed", r->offloaded);
    sl_json_u64(p, "files", r->files);
    sl_json_u64(p, "bytes", r->bytes);
    if (r->misread) {
        sl_json_bool(p, "misread", true);
        sl_cli_pen_name(p, "good_roll", "good_roll64", r->good_roll);
    }
    sl_json_bool(p, "said", r->said);
    sl_cli_pen_verdict(p, &r->verdict, &r->unplugged);
    sl_json_bool(p, "kept", r->verdict.kept);
    sl_json_u64(p, "parts", r->verdict.parts);
    sl_json_u64(p, "packs", r->packs);
    sl_json_u64(p, "unbuilt_packs", r->unbuilt);
    sl_json_u64(p, "disputed_packs", r->disputed);
    sl_json_u64(p, "entries", r->entries);
    sl_json_u64(p, "lost_entries", r->lost);
    write_keepers(p, r);
    sl_json_end(p);
}

static sl_rc show(void *who, const struct sl_checked *roll, struct sl_err *err)
{
    struct showing *s = who;
    struct sl_verdict_line one = { 0 };
    char name[sizeof roll->locker + 2 * sizeof roll->roll + 4];
    const char *known = roll->verdict.number[0] != '\0' ? roll->verdict.number : roll->roll;

    if (roll->readable && roll->namesakes)
        (void)snprintf(name, sizeof name, "%s/%s (%s)", roll->locker, roll->roll, known);
    else if (roll->readable)
        (void)snprintf(name, sizeof name, "%s/%s", roll->locker, roll->roll);
    else /* as whoever had the card knows it, too */
        (void)snprintf(name, sizeof name, "%s", known);
    if (roll->good_roll[0] != '\0') {
        sl_cli_bar_off(s->out);
        warn_of_keepers(s->out, roll);
        sl_cli_sentence(s->out, _("%s is misread: the verdict on its card is that of %s\n"),
                        sl_cli_show(name).text, sl_cli_show(roll->good_roll).text);
        write_roll(s->pen, roll);
        return sl_cli_drain(s->out, err);
    }
    const bool kept = roll->verdict.kept; /* no card: nobody formats anything for it */
    (kept ? sl_verdict_line_keep : sl_verdict_line_add)(&one, name, kept || roll->verdict.safe);
    (kept ? sl_verdict_line_keep : sl_verdict_line_add)(&s->cards, name,
                                                        kept || roll->verdict.safe);
    sl_verdict_line_conditions(&one, roll->verdict.said_disks, &roll->unplugged);
    sl_verdict_line_conditions(&s->cards, roll->verdict.said_disks, &roll->unplugged);
    sl_cli_bar_off(s->out);
    sl_cli_order(s->out, &s->cards);
    warn_of_keepers(s->out, roll);
    print_roll(s->out, roll,
               s->all ? sl_verdict_line_text(&one, true).text : sl_cli_show(name).text);
    write_roll(s->pen, roll);
    return sl_cli_drain(s->out, err);
}

static void show_journal(struct showing *s, const struct sl_checked_journal *found)
{
    uint64_t bad = 0;

    sl_cli_bar_off(s->out);
    for (unsigned i = 0; i < found->keeper_count; i++) {
        struct sl_keeper_report k = found->keepers[i];
        k.away = false; /* already reported, when the journal was loaded */
        sl_cli_keeper_warn(s->out, &k);
        bad += k.lied_slips + k.lacks_slips;
    }
    sl_cli_print(s->out, _("other journal entries: %llu; damaged or missing copies: %llu\n"),
                 (unsigned long long)found->entries, (unsigned long long)bad);
    sl_json_object(s->pen, "journal");
    sl_json_u64(s->pen, "entries", found->entries);
    sl_json_u64(s->pen, "weak_entries", found->weak);
    sl_json_u64(s->pen, "lost_entries", found->lost);
    sl_json_u64(s->pen, "disputed_entries", found->disputed);
    sl_cli_keepers_json(s->pen, found->keepers, found->keeper_count);
    sl_json_end(s->pen);
}

/* A wrong passphrase or a mistyped home says nothing about the card. An unknown roll does. */
static bool is_unrelated_to_roll(sl_rc rc, const struct sl_err *err)
{
    return rc == SL_E_USAGE || rc == SL_E_REFUSED ||
           (rc == SL_E_MISSING && strcmp(err->kind, "no-roll") != 0);
}

sl_rc sl_cli_judge_rolls(struct sl_cli *c, struct sl_check *job, const char *verb,
                         struct sl_err *err)
{
    struct showing s = { .out = &c->out,
                         .pen = sl_cli_pen(&c->out, verb),
                         .all = job->roll == NULL };
    struct sl_verdict_line asked = { 0 };
    struct sl_checked_journal journal = { 0 };

    if (job->roll != NULL)
        sl_verdict_line_add(&asked, job->roll, false);
    sl_cli_order(&c->out, &asked);
    job->at = c->at;
    job->journal = &journal;
    sl_json_array(s.pen, "rolls");
    sl_rc rc = sl_check_rolls(c->sl, job, show, &s, err);
    sl_json_end(s.pen);
    job->journal = NULL;
    if (journal.checked)
        show_journal(&s, &journal);
    if (s.all && rc != SL_OK && s.cards.all.count > 0 && s.cards.unsafe.count == 0) {
        sl_verdict_line_add(&asked, _("the cards that were not checked"), false);
        sl_cli_order(&c->out, &asked); /* the run ended early; the verdicts above remain valid */
    }
    if (s.cards.all.count == 0 && is_unrelated_to_roll(rc, err))
        sl_cli_order(&c->out, &s.cards);
    return rc;
}

sl_rc sl_cli_check(struct sl_cli *c, struct sl_err *err)
{
    struct sl_check job = { 0 };

    sl_cli_order(&c->out, &(struct sl_verdict_line){ 0 });
    SL_TRY(sl_cli_read(c, NULL, err));
    SL_TRY(sl_cli_words(c, 0, 1, "[ROLL]", &job.roll, err));
    return sl_cli_judge_rolls(c, &job, "check", err);
}
