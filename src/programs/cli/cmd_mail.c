/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight mail: journal files and reply files, for a trustee or member who reaches no keeper.
 */
#include <safelight/mail.h>

#include "base/amount.h"
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_mail_page(void)
{
    return _("take part by mail, without reaching a keeper\n"
             "\n"
             "usage: safelight mail\n"
             "       safelight mail make --out FILE\n"
             "       safelight mail open FILE [--yes] [--dry-run] [--incomplete]\n"
             "       safelight mail reply --out FILE\n"
             "       safelight mail carry FILE\n"
             "       safelight mail forget\n"
             "\n"
             "Somebody who reaches the keepers runs make, and sends the journal file. The\n"
             "trustee or member runs open, and then uses requests, approve, refuse, motion and\n"
             "unlock as usual. Their answers wait in the key folder, and those commands exit\n"
             "with 6. reply writes the answers to a reply file, and anybody in the production\n"
             "stores it at the keepers with carry. Both files are encrypted and signed, and\n"
             "show no names.\n"
             "\n"
             "A journal file cannot show what happened after it was made. Compare its\n"
             "verification code with the sender, and check the day of its newest entry.\n"
             "\n"
             "With no arguments, mail says where this key folder gets the journal, and whether\n"
             "a reply is due. forget deletes the journal that came by mail.\n"
             "\n"
             "      --out FILE    make, reply: the new file\n"
             "      --yes         open: the verification code was already compared: do not ask\n"
             "      --dry-run     open: check and describe the file; store nothing\n"
             "      --incomplete  open: accept the file although entries are missing from it\n");
}

enum what { MAKE, OPEN, REPLY, CARRY, FORGET };
static const char *const WHATS[] = { "make", "open", "reply", "carry", "forget", NULL };

struct options {
    const char *out, *in;
    bool compared, dry_run, incomplete;
    struct sl_json_pen *pen;
};

static void write_json(const struct options *o, enum what what, const struct sl_mail_report *r)
{
    sl_cli_pen_words(o->pen, "words", r->words);
    sl_json_i64(o->pen, "made", r->made);
    sl_json_u64(o->pen, "entries", r->entries);
    if (what == MAKE || what == REPLY) {
        sl_cli_pen_name(o->pen, "out", "out64", o->out);
        sl_json_u64(o->pen, "bytes", r->bytes);
    } else {
        sl_cli_pen_name(o->pen, "sender", "sender64", r->sender);
        sl_json_u64(o->pen, "added", r->added);
    }
    if (what == MAKE || what == OPEN) {
        sl_json_i64(o->pen, "newest", r->newest);
        sl_json_u64(o->pen, "missing", r->missing);
    }
    if (what == MAKE) {
        sl_json_u64(o->pen, "keepers", r->keepers);
        sl_json_u64(o->pen, "answered", r->answered);
    }
}

static sl_rc run_make(struct sl_cli *c, const struct options *o, struct sl_err *err)
{
    struct sl_mail_report made;

    SL_TRY(sl_mail_make(c->sl, &c->at, o->out, &made, err));
    sl_cli_print(&c->out, _("journal file '%s' (%s); its newest entry is from %s\n"),
                 sl_cli_show(o->out).text, sl_amount_of(made.bytes).text,
                 sl_cli_date(made.newest).text);
    sl_cli_print_words(&c->out, _("verification code:"), made.words);
    sl_cli_sentence(&c->out, "%s",
                    _("Send the file, and read its verification code aloud to each recipient. They "
                      "open it with `safelight mail open`.\n"));
    write_json(o, MAKE, &made);
    return SL_OK;
}

static void describe(struct sl_cli_out *out, const struct sl_mail_report *r,
                     void (*say)(struct sl_cli_out *, const char *, ...))
{
    char numbers[SL_WORDS_TEXT];

    sl_words_numbers(r->words, numbers);
    say(out,
        _("journal file from '%s', made on %s (their claim)\n"
          "  the newest entry by somebody else is from %s\n"
          "  verification code: %s\n"
          "    in numbers: %s\n"),
        sl_cli_show(r->sender).text, sl_cli_date(r->made).text, sl_cli_date(r->newest).text,
        r->words, numbers);
    if (r->added == 0)
        say(out, "%s", _("  it contains nothing new\n"));
}

static sl_rc confirm(void *who, const struct sl_mail_report *shown, struct sl_err *err)
{
    struct sl_cli *c = who;

    describe(&c->out, shown, sl_cli_tell);
    return sl_cli_want_yes(c,
                           _("Do they match? Compare the codes above with the other person. Type "
                             "yes, or anything else to cancel (typing is hidden): "),
                           _("nothing was accepted"), err);
}

static sl_rc run_open(struct sl_cli *c, const struct options *o, struct sl_err *err)
{
    const struct sl_mail_open job = { .at = c->at,
                                      .in = o->in,
                                      .incomplete = o->incomplete,
                                      .dry_run = o->dry_run,
                                      .confirm = o->compared ? NULL : confirm,
                                      .who = c };
    struct sl_mail_report opened = { 0 };

    sl_rc rc = sl_mail_open(c->sl, &job, &opened, err);
    if (opened.words[0] != '\0')
        write_json(o, OPEN, &opened);
    SL_TRY(rc);
    if (o->compared || o->dry_run)
        describe(&c->out, &opened, sl_cli_print);
    if (!o->dry_run)
        sl_cli_sentence(&c->out, "%s",
                        _("Commands now use this journal whenever no keeper is reachable.\n"));
    return SL_OK;
}

static sl_rc run_reply(struct sl_cli *c, const struct options *o, struct sl_err *err)
{
    struct sl_mail_report made;

    SL_TRY(sl_mail_reply(c->sl, &c->at, o->out, &made, err));
    sl_cli_sentence(&c->out,
                    _("Your reply is in '%s'. Send it to anybody in the production who reaches the "
                      "keepers. They run `safelight mail carry`.\n"),
                    sl_cli_show(o->out).text);
    write_json(o, REPLY, &made);
    return SL_OK;
}

static sl_rc run_carry(struct sl_cli *c, const struct options *o, struct sl_err *err)
{
    struct sl_mail_report carried;

    SL_TRY(sl_mail_carry(c->sl, &c->at, o->in, &carried, err));
    sl_cli_print(&c->out,
                 carried.added > 0 ? _("the reply from '%s' is now in the journal\n")
                                   : _("the reply from '%s' was already in the journal\n"),
                 sl_cli_show(carried.sender).text);
    write_json(o, CARRY, &carried);
    return SL_OK;
}

static sl_rc run_forget(struct sl_cli *c, const struct options *o, struct sl_err *err)
{
    bool had = false;

    SL_TRY(sl_mail_forget(c->sl, &c->at, &had, err));
    sl_cli_print(&c->out, "%s",
                 had ? _("the journal that came by mail was deleted\n")
                     : _("this key folder has no journal that came by mail\n"));
    sl_json_bool(o->pen, "had", had);
    return SL_OK;
}

static sl_rc run_state(struct sl_cli *c, struct sl_err *err)
{
    static const char *const sources[] = { "none", "outdated", "mail", "keepers" };
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "mail");
    struct sl_mail_state s;

    SL_TRY(sl_mail_state(c->sl, &c->at, &s, err));
    if (s.source == SL_MAIL_FROM_KEEPERS)
        sl_cli_print(&c->out, "%s", _("a keeper is reachable, so no mail file is needed\n"));
    else if (s.source == SL_MAIL_FROM_COPY)
        sl_cli_print(&c->out, _("working by mail; the newest entry by somebody else is from %s\n"),
                     sl_cli_date(s.newest).text);
    else
        sl_cli_print(&c->out, "%s",
                     _("no keeper is reachable, and this key folder has no current journal file\n"
                       "  ask for one, and run: safelight mail open FILE\n"));
    if (s.waiting > 0)
        sl_cli_print(&c->out, "%s",
                     _("no journal file shows yet that your answers have arrived\n"
                       "  if you have not sent them, run: safelight mail reply --out FILE\n"));
    sl_json_word(pen, "source", sources[s.source]);
    sl_json_word(pen, "role", s.role);
    sl_json_i64(pen, "newest", s.newest);
    sl_json_u64(pen, "waiting", s.waiting);
    sl_cli_pen_words(pen, "key_words", s.key_words);
    sl_json_u64(pen, "quorum", s.quorum);
    sl_json_array(pen, "trustees");
    for (unsigned i = 0; i < s.trustee_count; i++) {
        sl_json_object(pen, NULL);
        sl_cli_pen_name(pen, "alias", "alias64", s.trustees[i]);
        sl_json_end(pen);
    }
    sl_json_end(pen);
    return SL_OK;
}

/* `with` names the subcommand; the two flags say whether it writes or opens a file. */
static sl_rc check_options(const struct options *o, const char *with, bool writes, bool opens,
                           struct sl_err *err)
{
    SL_TRY(sl_cli_fits(o->out != NULL, writes, "--out", with, err));
    SL_TRY(sl_cli_fits(o->compared, opens, "--yes", with, err));
    SL_TRY(sl_cli_fits(o->dry_run, opens, "--dry-run", with, err));
    SL_TRY(sl_cli_fits(o->incomplete, opens, "--incomplete", with, err));
    if (writes && o->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("mail %s needs --out FILE"), with);
    return SL_OK;
}

sl_rc sl_cli_mail(struct sl_cli *c, struct sl_err *err)
{
    static sl_rc (*const run[])(struct sl_cli *, const struct options *, struct sl_err *) = {
        run_make, run_open, run_reply, run_carry, run_forget,
    };
    struct options o = { 0 };
    const struct sl_cli_option own[] = {
        { "out", .word = &o.out },
        { "yes", .yes = &o.compared },
        { "dry-run", .yes = &o.dry_run },
        { "incomplete", .yes = &o.incomplete },
        { 0 },
    };
    unsigned what = MAKE;

    SL_TRY(sl_cli_read(c, own, err));
    if (optind == c->argc) {
        SL_TRY(check_options(&o, "mail", false, false, err));
        return run_state(c, err);
    }
    SL_TRY(sl_cli_which(c, WHATS, &what, err));
    SL_TRY(check_options(&o, WHATS[what], what == MAKE || what == REPLY, what == OPEN, err));
    const unsigned files = what == OPEN || what == CARRY ? 1 : 0;
    SL_TRY(sl_cli_words(c, files, files, files > 0 ? "FILE" : "", &o.in, err));
    SL_TRY(sl_cli_take_stdout(&c->out, o.out, err));
    o.pen = sl_cli_pen_what(&c->out, "mail", WHATS[what]);
    return run[what](c, &o, err);
}
