/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Implements the commands `trustee` and `person`, which share `new`, `accept` and `show`. Only a
 * trustee holds a share and can verify it, and only a person can be revoked.
 */
#include <safelight/contact.h>
#include <safelight/mail.h>
#include <safelight/page.h>
#include <safelight/plugged.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/recovery_phrase.h"

/* From the fourth on they are each verb's own. */
enum what {
    WHAT_NEW,
    WHAT_ACCEPT,
    WHAT_SHOW,
    WHAT_LAST,
    WHAT_MORE,
    WHAT_PAGE,
    WHAT_WORDS = WHAT_PAGE,
    WHAT_RESTORE,
};
static const char *const WHAT_OF_TRUSTEE[] = { "new",   "accept", "show", "verify",
                                               "voice", "page",   NULL };
static const char *const WHAT_OF_PERSON[] = { "new",  "accept", "show",    "revoke",
                                              "list", "words",  "restore", NULL };

struct people {
    const char *verb;
    bool trustee, compared, again, dry_run;
    const char *name, *out, *proxy, *keeper, *mail;
    struct sl_cli_typed_words words;
    struct sl_json_pen *pen;
};

static const char *const *ways_of(const struct people *p)
{
    return p->trustee ? WHAT_OF_TRUSTEE : WHAT_OF_PERSON;
}

static void show_card(struct sl_cli *c, const struct people *p, const char *file,
                      const struct sl_contact_shown *contact)
{
    const struct sl_person_shown *card = &contact->person;
    struct sl_cli_shown name = sl_cli_show(card->name), shown = sl_cli_show(file);

    sl_cli_print(&c->out, _("contact file of '%s': '%s'\n"), name.text, shown.text);
    sl_cli_print_words(&c->out, _("verification code:"), card->words);
    sl_cli_print(&c->out, _("  public encryption key (age recipient): %s\n"), card->recipient);
    if (!p->trustee)
        sl_cli_print_words(&c->out, _("only for a vote on a new administrator, the key's code:"),
                           contact->key_words);
    sl_cli_pen_name(p->pen, "name", "name64", card->name);
    sl_cli_pen_words(p->pen, "words", card->words);
    sl_cli_pen_words(p->pen, "key_words", contact->key_words);
    sl_json_word(p->pen, "recipient", card->recipient);
}

static sl_rc run_new(struct sl_cli *c, const struct people *p, struct sl_err *err)
{
    struct sl_person_new job = { .at = c->at, .name = p->name, .out = p->out };
    struct sl_contact_shown card = { 0 };

    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    if (p->name == NULL || p->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("%s new needs --name NAME and --out FILE"), p->verb);
    SL_TRY(sl_cli_take_stdout(&c->out, p->out, err));
    SL_TRY(sl_contact_make(c->sl, &job, &card, err));
    show_card(c, p, p->out, &card);
    if (card.person.found)
        sl_cli_print(&c->out, "%s",
                     _("This key folder already had keys, so the contact file uses those.\n"));
    sl_cli_sentence(
        &c->out, "%s",
        _("The contact file is public. Give it to the person who sets up the production, and\n"
          "compare its verification code aloud. Your private keys stay in this key folder.\n"));
    sl_json_bool(p->pen, "found", card.person.found);
    sl_cli_pen_name(p->pen, "out", "out64", p->out);
    return SL_OK;
}

static sl_rc run_show(struct sl_cli *c, const struct people *p, struct sl_err *err)
{
    struct sl_contact_shown card = { 0 };
    const char *file = NULL;

    SL_TRY(sl_cli_words(c, 1, 1, "CONTACT", &file, err));
    SL_TRY(sl_contact_look(c->sl, file, &card, err));
    show_card(c, p, file, &card);
    return SL_OK;
}

static void show_share(struct sl_cli *c, const struct people *p, const struct sl_accepted *a)
{
    struct sl_cli_shown production = sl_cli_show(a->production);

    sl_cli_print(&c->out, _("production '%s': share %u of %u is valid\n"), production.text,
                 a->number, a->trustees);
    sl_cli_print_quorum(&c->out, a->need, a->trustees);
    sl_cli_pen_name(p->pen, "production", "production64", a->production);
    sl_json_u64(p->pen, "number", a->number);
    sl_json_u64(p->pen, "quorum", a->need);
    sl_json_u64(p->pen, "trustees", a->trustees);
}

static void show_member(struct sl_cli *c, const struct people *p, const struct sl_accepted *a)
{
    struct sl_cli_shown production = sl_cli_show(a->production);

    sl_cli_print(&c->out, _("production '%s' is in this key folder (lockers: %u, granted: %u)\n"),
                 production.text, a->lockers, a->granted);
    sl_cli_pen_name(p->pen, "production", "production64", a->production);
    sl_json_u64(p->pen, "lockers", a->lockers);
    sl_json_u64(p->pen, "granted", a->granted);
}

static void show_acknowledgement(struct sl_cli *c, const struct people *p, bool arrived)
{
    if (!p->trustee)
        return;
    if (p->out == NULL)
        sl_cli_sentence(&c->out, "%s",
                        arrived ? _("You accepted the invitation, and your acknowledgement is "
                                    "recorded in the journal.\n")
                                : _("Your acknowledgement (proof that you accepted) has not been "
                                    "delivered yet: keep the invitation.\n"));
    else
        sl_cli_sentence(
            &c->out,
            _("The acknowledgement is in '%s': send it to the administrator, who imports it with\n"
              "`safelight acks`.\n"),
            sl_cli_show(p->out).text);
}

/* Whoever has a card can send an invitation to it, with addresses of their own. */
static sl_rc confirm(void *who, const struct sl_accepted *a, struct sl_err *err)
{
    struct sl_cli *c = who;
    char numbers[SL_WORDS_TEXT], maker_numbers[SL_WORDS_TEXT];

    sl_words_numbers(a->words, numbers);
    sl_words_numbers(a->maker_words, maker_numbers);
    sl_cli_tell(
        &c->out,
        a->handed_on
            ? _("  verification code (invitation):  %s\n"
                "    in numbers: %s\n"
                "  verification code (inviter):     %s\n"
                "    in numbers: %s\n"
                "Meet the inviter, or call and make sure that you recognise their voice. Their\n"
                "machine should show the same codes. Nothing is stored, and no keeper is\n"
                "contacted, until you confirm that they match.\n")
            : _("  verification code (invitation):  %s\n"
                "    in numbers: %s\n"
                "  verification code (inviter):     %s\n"
                "    in numbers: %s\n"
                "Meet the administrator, or call and make sure that you recognise their voice.\n"
                "Their machine should show the same codes. Nothing is stored, and no keeper is\n"
                "contacted, until you confirm that they match.\n"),
        a->words, numbers, a->maker_words, maker_numbers);
    return sl_cli_want_yes(c,
                           _("Do they match? Compare the codes above with the other person. Type "
                             "yes, or anything else to cancel (typing is hidden): "),
                           _("nothing was accepted"), err);
}

/* A share that old trustees dealt, or the rest of it: there is no invitation to speak of. */
static sl_rc show_inherited(struct sl_cli *c, const struct people *p, const struct sl_accepted *got,
                            sl_rc rc)
{
    if (got->number > 0)
        show_acknowledgement(c, p, rc == SL_OK);
    sl_json_bool(p->pen, "again", got->again);
    return rc;
}

/* Ends the acceptance at the point where the user would be asked. */
static sl_rc stop_before_storing(void *who, const struct sl_accepted *a, struct sl_err *err)
{
    (void)a;
    *(bool *)who = true;
    return sl_fail(err, SL_E_CANCELLED, "%s", _("nothing was accepted"));
}

static sl_rc preview_invitation(struct sl_cli *c, const struct people *p, struct sl_accept job,
                                struct sl_err *err)
{
    struct sl_accepted got = { 0 };
    bool checked = false;

    if (job.invitation == NULL)
        return sl_fail(err, SL_E_USAGE, _("name the invitation file to accept"));
    job.confirm = stop_before_storing;
    job.who = &checked;
    sl_rc rc = sl_accept_invitation(c->sl, &job, &got, err);
    if (!checked)
        return rc;
    sl_cli_print_words(&c->out, _("verification code (invitation):   "), got.words);
    sl_cli_print_words(&c->out, _("verification code (inviter):      "), got.maker_words);
    sl_cli_print(&c->out, "%s\n", _("nothing was accepted"));
    sl_cli_pen_words(p->pen, "words", got.words);
    sl_cli_pen_words(p->pen, "maker_words", got.maker_words);
    sl_json_bool(p->pen, "again", got.again);
    sl_json_bool(p->pen, "needs_journal", got.handed_on);
    sl_json_bool(p->pen, "has_share", got.number > 0);
    return SL_OK;
}

static sl_rc run_accept(struct sl_cli *c, const struct people *p, struct sl_err *err)
{
    struct sl_accept job = { .at = c->at, .trustee = p->trustee, .out = p->out, .proxy = p->proxy };
    struct sl_accepted got = { 0 };

    job.confirm = p->compared ? NULL : confirm;
    job.who = c;
    sl_keep_passphrase(c->sl); /* a way back may come behind it */
    SL_TRY(sl_cli_words(c, p->trustee ? 0 : 1, 1, "INVITATION", &job.invitation, err));
    SL_TRY(sl_cli_take_stdout(&c->out, p->out, err));
    if (p->dry_run)
        return preview_invitation(c, p, job, err);
    sl_rc rc = sl_accept_by_mail(c->sl, &job, p->mail, &got, err);
    bool arrived = rc == SL_OK;
    if (!arrived && (rc != SL_E_RETRY || got.production[0] == '\0'))
        return rc;
    if (got.number > 0)
        show_share(c, p, &got);
    else
        show_member(c, p, &got);
    if (got.handed_on)
        sl_cli_come_back_film(c, p->pen, &got);
    if (job.invitation == NULL)
        return show_inherited(c, p, &got, rc);
    sl_cli_print_words(&c->out, _("verification code (invitation):   "), got.words);
    sl_cli_print_words(&c->out, _("verification code (inviter):      "), got.maker_words);
    if (got.again)
        sl_cli_print(&c->out, "%s", _("This key folder has already accepted this invitation.\n"));
    if (got.number > 0)
        show_acknowledgement(c, p, arrived);
    sl_cli_print_compare(
        &c->out,
        _("Meet the administrator, or call and make sure that you recognise their voice."));
    if (arrived && !got.ordered && (got.number > 0 || got.granted > 0))
        sl_cli_sentence(
            &c->out, "%s",
            got.number > 0
                ? _("Then delete every copy of the invitation, including those in email. Anyone "
                    "who\n"
                    "gets both the invitation and your private key has your trustee's share.\n")
                : _("Then delete every copy of the invitation, including "
                    "those in email. Anyone who\n"
                    "gets it and your key can unlock the granted lockers, "
                    "even after you lock them.\n"));
    sl_cli_pen_words(p->pen, "words", got.words);
    sl_cli_pen_words(p->pen, "maker_words", got.maker_words);
    sl_json_bool(p->pen, "again", got.again);
    sl_cli_pen_name(p->pen, "out", "out64", p->out);
    if (rc != SL_OK || p->out != NULL || p->mail != NULL)
        return rc;
    c->at.production = got.production;
    return sl_cli_way_back(c, p->words.way_back, !p->compared, p->pen, err);
}

static sl_rc run_verify(struct sl_cli *c, const struct people *p, struct sl_err *err)
{
    struct sl_accepted got = { 0 };

    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    SL_TRY(sl_share_verify(c->sl, &c->at, &got, err));
    show_share(c, p, &got);
    return SL_OK;
}

static sl_rc run_voice(struct sl_cli *c, const struct people *p, struct sl_err *err)
{
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    SL_TRY(sl_cli_take_stdout(&c->out, p->out, err));
    SL_TRY(sl_voice_announce(c->sl, &c->at, p->out, err));
    sl_cli_sentence(
        &c->out,
        _("Your public signing key is in '%s': send it to the administrator, who imports it\n"
          "with `safelight acks`.\n"),
        sl_cli_show(p->out).text);
    sl_cli_pen_name(p->pen, "out", "out64", p->out);
    return SL_OK;
}

static sl_rc run_page(struct sl_cli *c, const struct people *p, struct sl_err *err)
{
    struct sl_trustee_page page;

    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    SL_TRY(sl_cli_take_stdout(&c->out, p->out, err));
    SL_TRY(sl_trustee_page_write(c->sl, p->out, &page, err));
    sl_cli_sentence(&c->out,
                    _("The page for trustees is in '%s'. It works in a browser, offline.\n"
                      "  its fingerprint, to read aloud: %s\n"
                      "Hand it over in person. Anyone who altered it on the way could read the "
                      "trustee's key.\n"),
                    sl_cli_show(p->out).text, page.digits);
    sl_cli_pen_name(p->pen, "out", "out64", p->out);
    sl_json_word(p->pen, "digits", page.digits);
    sl_json_word(p->pen, "sha256", page.sha256);
    return SL_OK;
}

static sl_rc run_list(struct sl_cli *c, const struct people *p, struct sl_err *err)
{
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    return sl_cli_everybody(c, p->pen, false, err);
}

static void show_revoked(struct sl_cli *c, const char *name, const struct sl_member_revoked *r)
{
    char command[SL_CLI_COMMAND_BYTES];

    sl_cli_sentence(
        &c->out,
        _("'%s' is revoked: anything that their key writes from now on is listed, but marked as "
          "untrusted\n"
          "  their earlier data remains trusted (runs of Safelight: %llu, parts of rolls: %llu)\n"),
        sl_cli_show(name).text, (unsigned long long)r->sessions, (unsigned long long)r->parts);
    sl_cli_sentence(
        &c->out, "%s",
        _("Revoking removes no access. The revoked person can still read the same lockers,\n"
          "including all future cards, until the kits encrypt to a new locker.\n"));
    if (r->locker_count > 0)
        sl_cli_print(&c->out, "%s",
                     _("Lockers that the revoked person was granted or has requested:\n"));
    for (unsigned i = 0; i < r->locker_count; i++)
        sl_cli_print(&c->out, "  %s\n", sl_cli_show(r->lockers[i]).text);
    sl_cli_command(c, "seized ", sl_typed(name).text, command);
    sl_cli_print(&c->out, _("To protect future cards, replace their lockers:\n  %s\n"), command);
    sl_cli_sentence(
        &c->out, "%s",
        _("The revoked person also knows the keepers' credentials: change those at each\n"
          "keeper.\n"));
}

static sl_rc run_revoke(struct sl_cli *c, const struct people *p, struct sl_err *err)
{
    struct sl_member_revoked got;
    const char *name = NULL;

    SL_TRY(sl_cli_words(c, 1, 1, "NAME", &name, err));
    SL_TRY(sl_member_revoke(c->sl, &c->at, name, p->again, &got, err));
    show_revoked(c, name, &got);
    sl_cli_pen_name(p->pen, "alias", "alias64", name);
    sl_json_u64(p->pen, "sessions", got.sessions);
    sl_json_u64(p->pen, "parts", got.parts);
    sl_json_array(p->pen, "lockers");
    for (unsigned i = 0; i < got.locker_count; i++) {
        sl_json_object(p->pen, NULL);
        sl_cli_pen_name(p->pen, "locker", "locker64", got.lockers[i]);
        sl_json_end(p->pen);
    }
    sl_json_end(p->pen);
    return SL_OK;
}

/* Which option goes with which word. */
static sl_rc judge_options(const struct sl_cli *c, const struct people *p, unsigned what,
                           struct sl_err *err)
{
    bool words = what == WHAT_WORDS && !p->trustee, back = what == WHAT_RESTORE;
    bool person = what == WHAT_NEW || back, accepts = what == WHAT_ACCEPT;
    bool has_out = person || (p->trustee && (accepts || what >= WHAT_MORE));
    const struct {
        const char *name;
        bool given, fits;
    } options[] = {
        { "--proxy", p->proxy != NULL, accepts || back },
        { "--again", p->again, what == WHAT_LAST && !p->trustee },
        { "--yes", p->compared, accepts },
        { "--dry-run", p->dry_run, accepts },
        { "--mail", p->mail != NULL, accepts },
        { "--name", p->name != NULL, person },
        { "--out", p->out != NULL, has_out },
        { "--no-passphrase", c->at.no_passphrase, person },
        { "--test", p->words.test, words },
        { "--words-fd", p->words.fd >= 0, back || (words && p->words.test) },
        { "--card", p->words.card != NULL, back },
        { "--keeper", p->keeper != NULL, back },
        { "--way-back", p->words.way_back, words || (accepts && p->out == NULL && !p->mail) },
    };

    for (size_t i = 0; i < sizeof options / sizeof *options; i++)
        SL_TRY(
            sl_cli_fits(options[i].given, options[i].fits, options[i].name, ways_of(p)[what], err));
    return SL_OK;
}

static sl_rc read_words(struct sl_cli *c, struct people *p, unsigned *what, struct sl_err *err)
{
    bool no_passphrase = false;
    const struct sl_cli_option own[] = {
        { "name", .word = &p->name },
        { "out", .word = &p->out },
        { "no-passphrase", .yes = &no_passphrase },
        { "proxy", .word = &p->proxy },
        { "yes", .yes = &p->compared },
        { "dry-run", .yes = &p->dry_run },
        { "mail", .word = &p->mail },
        { "again", .yes = &p->again },
        { "test", .yes = &p->words.test },
        { "words-fd", .fd = &p->words.fd },
        { "card", .word = &p->words.card },
        { "keeper", .word = &p->keeper },
        { "way-back", .yes = &p->words.way_back },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_which(c, ways_of(p), what, err));
    c->at.no_passphrase = no_passphrase;
    return judge_options(c, p, *what, err);
}

sl_rc sl_cli_people(struct sl_cli *c, bool trustee, struct sl_err *err)
{
    static sl_rc (*const run[])(struct sl_cli *, const struct people *,
                                struct sl_err *) = { run_new, run_accept, run_show };
    struct people p = { .trustee = trustee, .words.fd = -1 };
    unsigned what = WHAT_NEW;

    p.verb = trustee ? "trustee" : "person";
    SL_TRY(read_words(c, &p, &what, err));
    p.pen = sl_cli_pen_what(&c->out, p.verb, ways_of(&p)[what]);
    if (what == WHAT_RESTORE) {
        const struct sl_back job = { .at = c->at,
                                     .words = { .fd = p.words.fd, .card = p.words.card },
                                     .name = p.name,
                                     .out = p.out,
                                     .keeper = p.keeper,
                                     .proxy = p.proxy };
        return sl_cli_come_back(c, &job, p.pen, err);
    }
    if (what == WHAT_PAGE)
        return trustee ? run_page(c, &p, err) : sl_cli_key_words(c, &p.words, p.pen, err);
    if (what == WHAT_MORE)
        return trustee ? run_voice(c, &p, err) : run_list(c, &p, err);
    if (what == WHAT_LAST)
        return trustee ? run_verify(c, &p, err) : run_revoke(c, &p, err);
    return run[what](c, &p, err);
}
