/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight release: releases or withdraws a film with the trustees' signatures, and verifies a
 * signed film or text. Verifying needs no home and no keeper.
 */
#include <string.h>

#include "base/say.h"
#include "cli/cmd.h"

#define SILENT_MOST 3650u /* days */

const char *sl_cli_release_page(void)
{
    return _("let a film go, and check whose a film or a text is\n"
             "\n"
             "usage: safelight release make DIR --film TITLE --cut TEXT [--contact TEXT]...\n"
             "                              [--not-before DAY] [--if-silent DAYS] [--although]\n"
             "                              [--dry-run]\n"
             "       safelight release check DIR [--voice FILE]\n"
             "       safelight release check TEXT.txt [--voice FILE]\n"
             "       safelight release withdraw DIR --reason TEXT [--dry-run]\n"
             "       safelight release object DIR [--dry-run]\n"
             "\n"
             "A shell keeps a history of what is typed. TITLE, TEXT and the reason are asked\n"
             "for at a terminal when they are left out.\n"
             "\n"
             "make lists every file of DIR in RELEASE.txt and asks the trustees to sign that\n"
             "list. Nothing is copied or sent. Run it again, as any member, to collect what\n"
             "they signed: exit 6 while too few have, 0 when DIR can go out as it is. A file\n"
             "that changed since is named.\n"
             "\n"
             "      --film TITLE      as it is shown; up to 200 bytes in any script\n"
             "      --cut TEXT        which one: \"festival, 168 min\"\n"
             "      --contact TEXT    whom to ask, for all to read; up to three\n"
             "      --not-before DAY  a wish, such as 2027-05-14; nothing enforces it\n"
             "      --if-silent DAYS  ask for it only once you have been silent for so long.\n"
             "                        People sign then, and people publish\n"
             "      --although        go on where a file holds the name of a person, a keeper,\n"
             "                        the production or this machine, or is called by it\n"
             "      --dry-run         judge and read everything, write nothing, ask nobody\n"
             "\n"
             "check needs no home. FILE is the VOICE.txt that you were given before, by\n"
             "somebody you know. Nothing that a text or a list says is shown, or believed,\n"
             "before enough signatures hold. They lie beside it: TEXT.1.sig, TEXT.2.sig, and\n"
             "so on. What mail did to line ends is undone, and said.\n"
             "\n"
             "Exit 0: it is their word, and whole. 4: a file is not what they signed: fetch\n"
             "it again. 5: it is not their word. 7: a withdrawal holds; or others speak for\n"
             "the makers by now, and you have to telephone first; or no voice was named, so\n"
             "the one that came along was asked, and proves nothing about who sent both.\n"
             "\n"
             "      --voice FILE      whose word it should be\n"
             "\n"
             "withdraw asks the trustees to take a film back that was let go, and collects\n"
             "their signatures as make does. It takes as many as the release, and one more\n"
             "for every trustee who objects. Send WITHDRAWAL.txt and its signatures to who\n"
             "has the film.\n"
             "\n"
             "object is one trustee's word against every withdrawal of this film, for good:\n"
             "send OBJECTION.txt and your signature along with the film, or later. Who has\n"
             "objected cannot be forced to withdraw: that signature would not count. With\n"
             "fewer than five trustees one objection prevents every withdrawal for good, also\n"
             "when it is made with a captured key.\n"
             "\n"
             "      --reason TEXT     why, for all to read\n");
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
            sl_cli_print(&c->out, _("  signature %u is over another text\n"), i + 1);
        else if (strcmp(is, "strange-key") == 0)
            sl_cli_print(&c->out, _("  signature %u is by a key that this voice does not have\n"),
                         i + 1);
        else if (strcmp(is, "damaged") == 0)
            sl_cli_print(&c->out, _("  signature %u is damaged: fetch it again\n"), i + 1);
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
            _("  Mail had changed the ends of its lines. That was undone to check it.\n"));
    if (got->original[0] != '\0')
        sl_cli_print(&c->out, _("  It says that it translates the text with this SHA-256:\n  %s\n"),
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

    SL_TRY(sl_cli_fits(w->voice != NULL, way == CHECK, "voice", name, err));
    SL_TRY(sl_cli_fits(w->reason != NULL, way == WITHDRAW, "reason", name, err));
    SL_TRY(sl_cli_fits(job->film != NULL, make, "film", name, err));
    SL_TRY(sl_cli_fits(job->cut != NULL, make, "cut", name, err));
    SL_TRY(sl_cli_fits(job->not_before != NULL, make, "not-before", name, err));
    SL_TRY(sl_cli_fits(job->contact_count > 0, make, "contact", name, err));
    SL_TRY(sl_cli_fits(w->if_silent != NULL, make, "if-silent", name, err));
    SL_TRY(sl_cli_fits(job->although, make, "although", name, err));
    return sl_cli_fits(job->dry_run, way != CHECK, "dry-run", name, err);
}

static sl_rc read_days(struct words *w, struct sl_err *err)
{
    if (w->if_silent == NULL)
        return SL_OK;
    SL_TRY(sl_cli_number(w->if_silent, SILENT_MOST, "--if-silent", &w->make.if_silent, err));
    return w->make.if_silent > 0
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("--if-silent wants at least one day"));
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
