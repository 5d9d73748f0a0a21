/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight release: releases or withdraws a film with the trustees' signatures, and verifies a
 * signed film or text. Verifying needs no home and no keeper.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

#define SILENT_MOST 3650u /* days */

const char *sl_cli_release_page(void)
{
    return _("release a film, or verify a signed film or text\n"
             "\n"
             "usage: safelight release make DIR --film TITLE --cut TEXT [--contact TEXT]...\n"
             "                              [--not-before DAY] [--if-silent DAYS] [--although]\n"
             "                              [--dry-run]\n"
             "       safelight release check DIR [--voice FILE]\n"
             "       safelight release check TEXT.txt [--voice FILE]\n"
             "       safelight release withdraw DIR --reason TEXT [--dry-run]\n"
             "       safelight release object DIR [--dry-run]\n"
             "\n"
             "At a terminal, you are asked for TITLE, TEXT and the reason if you omit them.\n"
             "This keeps them out of the shell's history.\n"
             "\n"
             "make lists every file of DIR in RELEASE.txt and asks the trustees to sign that\n"
             "list. No footage is copied or sent. Any member can run it again to collect the\n"
             "signatures: exit 6 while there are too few, 0 when DIR is ready to send. It\n"
             "reports any file that has changed since the list was made.\n"
             "\n"
             "      --film TITLE      the film's title; up to 200 bytes, in any script\n"
             "      --cut TEXT        the version of the film: \"festival, 168 min\"\n"
             "      --contact TEXT    a public contact for questions; up to three\n"
             "      --not-before DAY  earliest date, such as 2027-05-14; not enforced\n"
             "      --if-silent DAYS  ask for signatures only after you have not checked in\n"
             "                        for DAYS days. Signing and publishing are still done by\n"
             "                        people\n"
             "      --although        continue even if a file's name or contents reveal the\n"
             "                        name of a person, a keeper, the production or this\n"
             "                        machine\n"
             "      --dry-run         read and check everything; write nothing, ask nobody\n"
             "\n"
             "check needs no key folder. FILE is the signers file (VOICE.txt) that you\n"
             "received earlier from someone you know. The contents of a text or a list are not\n"
             "shown or trusted until it has enough valid signatures. The signatures are next\n"
             "to it: TEXT.1.sig, TEXT.2.sig, and so on. If email changed the line endings,\n"
             "check undoes that and tells you.\n"
             "\n"
             "Exit 0: signed by the film-makers, and intact. 4: a file differs from what they\n"
             "signed; get a new copy. 5: not signed by the film-makers. 7: the film has been\n"
             "withdrawn; or the trustees have been replaced, and you must telephone first; or\n"
             "you gave no signers file, so the one that came with it was used, which proves\n"
             "nothing about the sender.\n"
             "\n"
             "      --voice FILE      the signers file to verify against\n"
             "\n"
             "withdraw asks the trustees to withdraw a released film, and collects their\n"
             "signatures as make does. It needs as many signatures as the release, plus one\n"
             "for every trustee who objects. Send WITHDRAWAL.txt and its signatures to\n"
             "everyone who has the film.\n"
             "\n"
             "object signs one trustee's permanent objection to any withdrawal of this film.\n"
             "Send OBJECTION.txt and your signature with the film, or later. A trustee who has\n"
             "objected cannot be forced to withdraw the film, because their signature would\n"
             "not count. With fewer than five trustees, one objection prevents every\n"
             "withdrawal permanently, even if it is made with a seized key.\n"
             "\n"
             "      --reason TEXT     the reason for the withdrawal; it is public\n");
}

static void show_signatures(struct sl_cli *c, const struct sl_letter_checked *got,
                            struct sl_json_pen *pen)
{
    sl_json_array(pen, "signatures");
    for (unsigned i = 0; i < sizeof got->signatures / sizeof *got->signatures; i++) {
        const char *is = got->signatures[i].is;
        if (strcmp(is, "none") == 0)
            continue;
        if (strcmp(is, "other-text") == 0)
            sl_cli_print(&c->out, _("  signature %u is for a different text\n"), i + 1);
        else if (strcmp(is, "strange-key") == 0)
            sl_cli_print(&c->out,
                         _("  signature %u was made with a key that is not in this signers file\n"),
                         i + 1);
        else if (strcmp(is, "damaged") == 0)
            sl_cli_print(&c->out, _("  signature %u is damaged: get a new copy\n"), i + 1);
        sl_json_object(pen, NULL);
        sl_json_u64(pen, "number", i + 1);
        sl_json_word(pen, "is", is);
        sl_json_end(pen);
    }
    sl_json_end(pen);
}

static void show(struct sl_cli *c, const struct sl_letter_checked *got)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "release");

    sl_cli_sentence(&c->out, "%s\n", got->sentence);
    sl_cli_printed(&c->out, got->sentence);
    if (got->undone)
        sl_cli_sentence(
            &c->out, "%s",
            _("  Email had changed the line endings. They were restored for this check.\n"));
    if (got->original[0] != '\0')
        sl_cli_print(&c->out,
                     _("  This text claims to be a translation of the text with this SHA-256:\n"
                       "  %s\n"),
                     got->original);
    show_signatures(c, got, pen);
    sl_json_word(pen, "sentence", got->sentence);
    sl_json_bool(pen, "filed", got->filed);
    sl_json_bool(pen, "person", got->person);
    sl_json_bool(pen, "undone", got->undone);
    sl_json_u64(pen, "need", got->need);
    sl_json_u64(pen, "keys", got->keys);
    sl_json_u64(pen, "signers", got->signers);
    sl_json_word(pen, "digits", got->digits);
    sl_json_word(pen, "next_digits", got->next_digits);
    sl_json_word(pen, "original", got->original);
}

static sl_rc check(struct sl_cli *c, const char *what, const char *voice, struct sl_err *err)
{
    const struct sl_release_check film = { .folder = what, .voice = voice };
    const struct sl_letter_check letter = { .text = what, .voice = voice };
    struct sl_letter_checked got = { 0 };

    if (sl_is_release(c->sl, what))
        return sl_cli_release_check(c, &film, err);
    sl_rc rc = sl_check_letter(c->sl, &letter, &got, err);
    if (got.sentence[0] != '\0')
        show(c, &got);
    return rc;
}

enum { MAKE, CHECK, WITHDRAW, OBJECT };

struct words { /* of the command line */
    struct sl_release_make make;
    const char *voice, *reason, *if_silent;
};

static sl_rc judge_words(const struct words *w, unsigned way, const char *name, struct sl_err *err)
{
    const struct sl_release_make *job = &w->make;
    bool make = way == MAKE;

    SL_TRY(sl_cli_fits(w->voice != NULL, way == CHECK, "--voice", name, err));
    SL_TRY(sl_cli_fits(w->reason != NULL, way == WITHDRAW, "--reason", name, err));
    SL_TRY(sl_cli_fits(job->film != NULL, make, "--film", name, err));
    SL_TRY(sl_cli_fits(job->cut != NULL, make, "--cut", name, err));
    SL_TRY(sl_cli_fits(job->not_before != NULL, make, "--not-before", name, err));
    SL_TRY(sl_cli_fits(job->contact_count > 0, make, "--contact", name, err));
    SL_TRY(sl_cli_fits(w->if_silent != NULL, make, "--if-silent", name, err));
    SL_TRY(sl_cli_fits(job->although, make, "--although", name, err));
    return sl_cli_fits(job->dry_run, way != CHECK, "--dry-run", name, err);
}

static sl_rc read_days(struct words *w, struct sl_err *err)
{
    if (w->if_silent == NULL)
        return SL_OK;
    SL_TRY(sl_cli_number(w->if_silent, SILENT_MOST, "--if-silent", &w->make.if_silent, err));
    return w->make.if_silent > 0
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("--if-silent must be at least one day"));
}

static sl_rc read_words(struct sl_cli *c, struct words *w, struct sl_err *err)
{
    struct sl_release_make *job = &w->make;
    const struct sl_cli_option own[] = {
        { "voice", .word = &w->voice },
        { "film", .word = &job->film },
        { "cut", .word = &job->cut },
        { "not-before", .word = &job->not_before },
        { "contact", .list = &job->contacts, .count = &job->contact_count },
        { "although", .yes = &job->although },
        { "dry-run", .yes = &job->dry_run },
        { "reason", .word = &w->reason },
        { "if-silent", .word = &w->if_silent },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    job->at = c->at;
    return SL_OK;
}

sl_rc sl_cli_release(struct sl_cli *c, struct sl_err *err)
{
    static const char *const ways[] = {
        [MAKE] = "make", [CHECK] = "check", [WITHDRAW] = "withdraw", [OBJECT] = "object", NULL
    };
    struct words w = { 0 };
    const char *what = NULL;
    unsigned way = 0;

    SL_TRY(read_words(c, &w, err));
    SL_TRY(sl_cli_which(c, ways, &way, err));
    SL_TRY(judge_words(&w, way, ways[way], err));
    SL_TRY(sl_cli_words(c, 1, 1, way == CHECK ? "DIR or TEXT" : "DIR", &what, err));
    w.make.folder = what;
    if (way == MAKE) {
        SL_TRY(read_days(&w, err));
        return sl_cli_release_make(c, &w.make, err);
    }
    if (way == CHECK)
        return check(c, what, w.voice, err);
    const struct sl_release_against job = {
        .at = c->at, .folder = what, .reason = w.reason, .dry_run = w.make.dry_run
    };
    return sl_cli_release_against(c, &job, way == OBJECT, err);
}
