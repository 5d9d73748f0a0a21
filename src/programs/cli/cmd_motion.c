/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight motion: motions by which the trustees replace the administrator or themselves, when
 * someone is lost or arrested.
 */
#include <limits.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"

const char *sl_cli_motion_page(void)
{
    return _("vote to replace the administrator or the trustees\n"
             "\n"
             "usage: safelight motion\n"
             "       safelight motion show ID [--out FILE]\n"
             "       safelight motion maker [ALIAS=]CONTACT [--dry-run]\n"
             "       safelight motion settle [--undo N] [--dry-run]\n"
             "       safelight motion trustees CONTACT... --quorum T [--dealers A,B]\n"
             "                                 [--dry-run]\n"
             "\n"
             "The trustees can replace the administrator, or themselves, by passing a motion.\n"
             "More than half of them must vote for it, each after a telephone call, with\n"
             "`safelight approve ID`. With no arguments, motion lists the motions and their\n"
             "progress. A command that proposes a motion exits with 0 when everything is\n"
             "complete, and with 6 before that.\n"
             "\n"
             "show displays one motion. FILE receives its text, for a trustee who has only the\n"
             "page safelight.html. That page can show a motion, but cannot vote on it. To vote\n"
             "without reaching a keeper, see `safelight mail`.\n"
             "\n"
             "`maker` proposes a new administrator, when the administrator's key folder is\n"
             "lost or seized. Any member can propose one, with that person's contact file\n"
             "(CONTACT). An administrator adds people, kits and keepers, but cannot unlock\n"
             "lockers.\n"
             "\n"
             "settle is run once by the new administrator. It lists the previous\n"
             "administrator's changes to people, kits and keepers, one run at a time, starting\n"
             "with those that nobody else had seen. Choose how many to cancel from the top of\n"
             "the list: this undoes what a thief did in the previous administrator's name. The\n"
             "old key is permanently revoked, and all other changes remain valid.\n"
             "\n"
             "trustees replaces all of the trustees, for example when one is lost or arrested.\n"
             "Every new trustee, including any who stay on, makes a contact file in a new key\n"
             "folder with `safelight trustee new`. When enough old trustees have voted for the\n"
             "motion, some of them (the dealers) pass their shares on by running approve ID\n"
             "again. A member invites the new trustees, they accept, and the old trustees hand\n"
             "over by running approve ID once more. The lockers and the footage do not change,\n"
             "and the old shares are erased.\n"
             "\n"
             "`safelight order` is another name for this command.\n"
             "\n"
             "      --out FILE   show: write the motion's text to this new file\n"
             "      --quorum T   trustees: new trustees needed to unlock a locker\n"
             "      --dealers A,B\n"
             "                   trustees: the old trustees who pass their shares on, as many\n"
             "                   as the current quorum (default: the most recently active)\n"
             "      --undo N     settle: cancel the first N without asking; 0 cancels none\n"
             "      --dry-run    show what would be proposed or revoked; change nothing\n");
}

/* ---- shown ---- */

static void say_newcomers(const struct sl_order_shown *line, struct sl_cli_out *out,
                          void (*say)(struct sl_cli_out *, const char *, ...))
{
    char numbers[SL_WORDS_TEXT];

    say(out, _("  THESE %u PEOPLE WILL REPLACE ALL CURRENT TRUSTEES\n"), line->newcomer_count);
    for (unsigned i = 0; i < line->newcomer_count; i++) {
        const struct sl_order_newcomer *n = &line->newcomers[i];
        sl_words_numbers(n->words, numbers);
        say(out,
            _("    '%s'%s: %s\n"
              "      the same verification code in numbers: %s\n"),
            sl_cli_show(n->alias).text, n->accepted ? _(", has accepted") : "", n->words, numbers);
    }
    if (strcmp(line->next, "yes") == 0 || strcmp(line->next, "deal") == 0)
        say(out,
            _("  YOUR VOTE GIVES THESE %u PEOPLE EVERY LOCKER, PERMANENTLY: any %u of them can "
              "unlock any locker. Have you spoken with each one?\n"),
            line->newcomer_count, line->quorum);
    if (line->quorum < line->quorum_before)
        say(out,
            _("  any %u new trustees will be able to unlock a locker; at present %u are needed\n"),
            line->quorum, line->quorum_before);
    if (line->newcomer_count < 2 * line->quorum - 1)
        say(out,
            _("  if %u of the new trustees lose their shares, no locker can ever be unlocked "
              "again\n"),
            line->newcomer_count - line->quorum + 1);
}

/* What is to be done once the order holds. */
static void say_next(const struct sl_order_shown *line, struct sl_cli_out *out,
                     void (*say)(struct sl_cli_out *, const char *, ...))
{
    struct sl_cli_shown who = sl_cli_show(line->waits_for);

    if (line->why_not[0] != '\0')
        say(out,
            _("  %s\n"
              "  propose the new trustees again, and choose other trustees to pass their shares "
              "on, with --dealers\n"),
            sl_cli_show(line->why_not).text);
    else if (strcmp(line->next, "deal") == 0)
        say(out,
            _("  these trustees must pass their shares on: %s; command: safelight approve %.*s\n"),
            who.text, SL_REQUEST_ID_SHOW, line->id);
    else if (strcmp(line->next, "accept") == 0)
        say(out,
            _("  these new trustees must still accept: %s; command: safelight trustee accept\n"
              "  any member can invite those who have no invitation yet: safelight invite CONTACT "
              "(their contact file)\n"),
            who.text);
    else if (strcmp(line->next, "hand-over") == 0)
        say(out,
            _("  all new trustees have accepted. These old trustees must still hand over their "
              "role: %s; command: safelight approve %.*s\n"),
            who.text, SL_REQUEST_ID_SHOW, line->id);
    else
        say(out, "%s", _("  complete: the new trustees have taken over\n"));
}

void sl_cli_order_text(const struct sl_order_shown *line, struct sl_cli_out *out, bool tell)
{
    void (*say)(struct sl_cli_out *, const char *, ...) = tell ? sl_cli_tell : sl_cli_print;
    char numbers[SL_WORDS_TEXT];
    struct sl_cli_shown alias = sl_cli_show(line->alias);

    say(out, _("motion %.*s\n"), SL_REQUEST_ID_SHOW, line->id);
    if (strcmp(line->what, "maker") == 0) {
        sl_words_numbers(line->words, numbers);
        say(out,
            _("  '%s' WILL REPLACE EVERY CURRENT ADMINISTRATOR\n"
              "  an administrator adds people, kits and keepers, but cannot unlock lockers\n"),
            alias.text);
        say(out,
            _("  call '%s', and compare this verification code aloud: %s\n"
              "    the same code in numbers: %s\n"),
            alias.text, line->words, numbers);
        say(out, "%s",
            _("    they see the key's code with their own contact file: safelight person show "
              "CONTACT\n"));
    }
    if (line->next != NULL)
        say_newcomers(line, out, say);
    if (line->who[0] != '\0' && line->claimed != 0)
        say(out, _("  proposed by '%s' on %s (by their own clock)\n"), sl_cli_show(line->who).text,
            sl_cli_date(line->claimed).text);
    if (line->revoked && !line->holds)
        say(out, "%s", _("  THE KEY THAT PROPOSED THIS MOTION HAS BEEN REVOKED\n"));
    if (line->holds)
        say(out, _("  passed: %u of %u trustees voted for it\n"), line->yes, line->trustees);
    else if (line->why_not[0] != '\0')
        say(out, _("  this motion can no longer be voted on: %s\n"), line->why_not);
    else
        say(out,
            _("  %u of %u trustees voted for it; %u are needed: safelight approve %.*s\n"
              "  anyone who unlocks any key folder of this production can see who voted for it\n"),
            line->yes, line->trustees, line->need, SL_REQUEST_ID_SHOW, line->id);
    if (line->said_yes)
        say(out, "%s", _("  you voted for this motion\n"));
    if (line->holds && line->next != NULL)
        say_next(line, out, say);
}

void sl_cli_order_json(struct sl_json_pen *p, const struct sl_order_shown *line)
{
    sl_json_word(p, "order", line->id);
    sl_json_word(p, "what", line->what);
    sl_cli_pen_name(p, "who", "who64", line->who);
    sl_cli_pen_name(p, "alias", "alias64", line->alias);
    sl_json_word(p, "key", line->key);
    sl_cli_pen_words(p, "words", line->words);
    sl_json_i64(p, "claimed", line->claimed);
    sl_json_u64(p, "yes", line->yes);
    sl_json_u64(p, "need", line->need);
    sl_json_u64(p, "trustees", line->trustees);
    sl_json_bool(p, "said_yes", line->said_yes);
    sl_json_bool(p, "holds", line->holds);
    sl_json_bool(p, "revoked", line->revoked);
    sl_cli_pen_name(p, "why_not", "why_not64", line->why_not);
    if (line->next == NULL)
        return;
    sl_json_word(p, "next", line->next);
    sl_json_bool(p, "mine", line->mine);
    sl_cli_pen_name(p, "waits_for", "waits_for64", line->waits_for);
    sl_json_u64(p, "quorum", line->quorum);
    sl_json_u64(p, "quorum_before", line->quorum_before);
    sl_json_array(p, "newcomers");
    for (unsigned i = 0; i < line->newcomer_count; i++) {
        sl_json_object(p, NULL);
        sl_cli_pen_name(p, "alias", "alias64", line->newcomers[i].alias);
        sl_cli_pen_words(p, "words", line->newcomers[i].words);
        sl_json_bool(p, "accepted", line->newcomers[i].accepted);
        sl_json_end(p);
    }
    sl_json_end(p);
}

struct listing {
    struct sl_cli *c;
    struct sl_json_pen *pen;
    unsigned count;
};

static sl_rc each(void *who, const struct sl_order_shown *line, struct sl_err *err)
{
    struct listing *l = who;

    l->count++;
    sl_cli_order_text(line, &l->c->out, false);
    sl_json_object(l->pen, NULL);
    sl_cli_order_json(l->pen, line);
    sl_json_end(l->pen);
    return sl_cli_drain(&l->c->out, err);
}

static sl_rc list(struct sl_cli *c, struct sl_err *err)
{
    struct listing l = { .c = c, .pen = sl_cli_pen(&c->out, c->command) };

    sl_json_array(l.pen, "orders");
    sl_rc rc = sl_order_list(c->sl, &c->at, each, &l, err);
    sl_json_end(l.pen);
    SL_TRY(rc);
    if (l.count == 0)
        sl_cli_print(&c->out, "%s", _("there are no motions\n"));
    return SL_OK;
}

static sl_rc show(struct sl_cli *c, const char *id, const char *out, struct sl_err *err)
{
    struct sl_order_shown got = { 0 };

    SL_TRY(sl_cli_take_stdout(&c->out, out, err));
    SL_TRY(sl_order_write(c->sl, &c->at, id, out, &got, err));
    sl_cli_order_text(&got, &c->out, false);
    if (out != NULL && strcmp(out, "-") != 0)
        sl_cli_print(
            &c->out,
            _("  the motion's text is in '%s': send it to the trustee who reads it offline\n"),
            sl_cli_show(out).text);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, c->command);
    sl_cli_order_json(pen, &got);
    sl_cli_pen_name(pen, "out", "out64", out);
    return SL_OK;
}

/* ---- maker ---- */

static sl_rc maker(struct sl_cli *c, const char *card, bool dry_run, struct sl_err *err)
{
    struct sl_order_maker job = { .at = c->at, .card = card, .dry_run = dry_run };
    struct sl_order_shown got = { 0 };

    sl_rc rc = sl_order_maker(c->sl, &job, &got, err);
    if (rc != SL_OK && (rc != SL_E_RETRY || got.id[0] == '\0'))
        return rc;
    sl_cli_order_text(&got, &c->out, false);
    sl_cli_order_json(sl_cli_pen(&c->out, c->command), &got);
    return rc;
}

/* ---- trustees ---- */

static sl_rc trustees(struct sl_cli *c, const struct sl_order_trustees *job, struct sl_err *err)
{
    struct sl_order_shown got = { 0 };

    sl_rc rc = sl_order_trustees(c->sl, job, &got, err);
    if (rc != SL_OK && (rc != SL_E_RETRY || got.id[0] == '\0'))
        return rc;
    sl_cli_order_text(&got, &c->out, false);
    sl_cli_order_json(sl_cli_pen(&c->out, c->command), &got);
    return rc;
}

/* ---- settle ---- */

struct settling {
    struct sl_cli *c;
    struct sl_json_pen *pen;
    unsigned runs;
};

static sl_rc each_run(void *who, const struct sl_order_run *run, struct sl_err *err)
{
    struct settling *s = who;

    sl_cli_print(&s->c->out, _("%u  '%s', %s%s\n"), ++s->runs, sl_cli_show(run->who).text,
                 sl_cli_date(run->claimed).text,
                 run->unseen ? _("; nobody else had seen these changes yet") : "");
    for (const char *line = run->text; *line != '\0';) {
        size_t len = strcspn(line, "\n");
        sl_cli_print(&s->c->out, "     %.*s\n", (int)len, line);
        line += len + (line[len] == '\n' ? 1 : 0);
    }
    sl_json_object(s->pen, NULL);
    sl_cli_pen_name(s->pen, "who", "who64", run->who);
    sl_json_i64(s->pen, "claimed", run->claimed);
    sl_json_bool(s->pen, "unseen", run->unseen);
    sl_cli_pen_name(s->pen, "said", "said64", run->text);
    sl_json_end(s->pen);
    return sl_cli_drain(&s->c->out, err);
}

static sl_rc judge_number(void *who, const char *typed, struct sl_err *err)
{
    const struct settling *s = who;
    unsigned number = 0;

    return sl_cli_numbers(typed, 0, s->runs, &number, 1) == 1
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("enter a number from 0 to %u"), s->runs);
}

static sl_rc choose(void *who, unsigned runs, unsigned *undone, struct sl_err *err)
{
    char typed[SL_CLI_TYPED];
    struct settling *s = who;

    s->runs = runs;
    if (!sl_cli_can_ask(&s->c->out))
        return sl_fail(err, SL_E_USAGE,
                       _("--undo N is missing: how many of the previous administrator's changes to "
                         "cancel, from the top of the list (0: none)"));
    sl_cli_explain(&s->c->out, "%s",
                   _("Cancelling a change by the previous administrator undoes it for everyone, "
                     "with all later changes from the same command. The previous administrator's "
                     "key will be permanently revoked.\n"));
    SL_TRY(sl_cli_question(
        s->c,
        _("how many of the previous administrator's changes to cancel, from the top of the list"),
        NULL, judge_number, s, typed, err));
    (void)sl_cli_numbers(typed, 0, runs, undone, 1);
    return SL_OK;
}

static sl_rc settle(struct sl_cli *c, unsigned undone, bool dry_run, struct sl_err *err)
{
    struct settling s = { .c = c, .pen = sl_cli_pen(&c->out, c->command) };
    struct sl_order_settled got = { 0 };
    struct sl_order_settle job = { .at = c->at,
                                   .undone = undone,
                                   .dry_run = dry_run,
                                   .each = each_run,
                                   .choose = undone == UINT_MAX ? choose : NULL,
                                   .who = &s };

    sl_json_array(s.pen, "runs");
    sl_rc rc = sl_order_settle(c->sl, &job, &got, err);
    sl_json_end(s.pen);
    if (rc != SL_OK)
        return rc;
    sl_json_u64(s.pen, "ended", got.makers);
    sl_json_u64(s.pen, "undone", got.undone);
    if (dry_run)
        sl_cli_print(&c->out, "%s", _("nothing was revoked, because you used --dry-run\n"));
    else if (got.makers == 0)
        sl_cli_print(&c->out, "%s", _("the previous administrators' keys are already revoked\n"));
    else if (got.undone == 0)
        sl_cli_sentence(&c->out, "%s",
                        _("you are now the administrator: the previous administrator's key is "
                          "revoked, and their changes to people, kits and keepers remain valid\n"));
    else
        sl_cli_sentence(&c->out,
                        _("you are now the administrator: the previous administrator's key is "
                          "revoked, and %u of their %u changes above are cancelled\n"),
                        got.undone, got.runs);
    if (!dry_run && got.makers > 0)
        sl_cli_sentence(
            &c->out, "%s",
            _("if the previous administrator's key folder was seized, replace the lockers\n"
              "that it could read:\n"
              "  safelight seized NAME\n"
              "you cannot make kits for a locker that they created after setup; replace it:\n"
              "  safelight locker new --instead-of LOCKER\n"));
    return SL_OK;
}

sl_rc sl_cli_motion(struct sl_cli *c, struct sl_err *err)
{
    struct sl_order_trustees heirs = { 0 };
    const char *const *words = NULL, *out = NULL;
    unsigned undone = UINT_MAX;
    size_t count = 0;
    bool dry_run = false;
    const struct sl_cli_option own[] = { { "dry-run", .yes = &dry_run },
                                         { "undo", .number = &undone, .most = 1000000 },
                                         { "quorum", .number = &heirs.quorum, .most = 16 },
                                         { "dealers", .word = &heirs.dealers },
                                         { "out", .word = &out },
                                         { 0 } };

    SL_TRY(sl_cli_read(c, own, err));
    if (sl_cli_all_words(c, "[show ID | maker CONTACT | settle | trustees CONTACT...]", &words,
                         &count, NULL) != SL_OK)
        return list(c, err);
    bool of_trustees = strcmp(words[0], "trustees") == 0;
    SL_TRY(sl_cli_fits(heirs.quorum > 0, of_trustees, "--quorum", words[0], err));
    SL_TRY(sl_cli_fits(heirs.dealers != NULL, of_trustees, "--dealers", words[0], err));
    SL_TRY(sl_cli_fits(out != NULL, strcmp(words[0], "show") == 0, "--out", words[0], err));
    if (strcmp(words[0], "show") == 0 && count == 2 && undone == UINT_MAX && !dry_run)
        return show(c, words[1], out, err);
    if (strcmp(words[0], "settle") == 0 && count == 1)
        return settle(c, undone, dry_run, err);
    if (strcmp(words[0], "maker") == 0 && count == 2 && undone == UINT_MAX)
        return maker(c, words[1], dry_run, err);
    heirs.at = c->at;
    heirs.cards = words + 1;
    heirs.card_count = count - 1;
    heirs.dry_run = dry_run;
    if (of_trustees && undone == UINT_MAX)
        return trustees(c, &heirs, err);
    return sl_fail(err, SL_E_USAGE,
                   _("`safelight motion`, which lists or proposes motions, takes no arguments, or "
                     "one of: show ID, maker CONTACT, settle, trustees CONTACT...\n"
                     "  see: safelight help motion"));
}
