/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight letter: creates a joint letter. letter_names.c counts and reviews the names of the
 * people who signed it.
 */
#include "base/say.h"
#include "cli/letter.h"

const char *sl_cli_letter_page(void)
{
    return _("gather names that are printed only if enough sign\n"
             "\n"
             "usage: safelight letter make TEXT.txt --at NUMBER --out DIR [--dry-run]\n"
             "       safelight letter names DIR [--letter FILE] [--voice FILE]\n"
             "       safelight letter names DIR [--letter FILE] [--list] [--keep ID]...\n"
             "                              [--another ID]... [--strike ID]... [--strike-rest]\n"
             "                              [--out NAMES.txt]\n"
             "\n"
             "A joint letter is a production of its own, with trustees and one locker.\n"
             "\n"
             "make writes LETTER.txt and asks the trustees to sign it. Run it again when they\n"
             "have (exit 6 until then): it writes letter.html. People sign there, with a phone\n"
             "or any computer, and send a sealed text to whoever collects.\n"
             "\n"
             "names counts the sealed names in DIR: files, saved mails, exported chats. It\n"
             "needs no home, and reads no name. Exit 6 means that too few are there. With\n"
             "enough, ask the trustees: `safelight open LOCKER`. Each counts a copy of DIR:\n"
             "`safelight approve ID --names DIR`.\n"
             "\n"
             "Once the locker is open, ask each person once more, and keep or strike the name.\n"
             "Answers are noted in your home, so this may take days. --out writes the list\n"
             "when nobody waits; with fewer names than were promised it writes nothing (exit\n"
             "5). Then have the list signed: `safelight say NAMES.txt`.\n"
             "\n"
             "      --at NUMBER    make: it is printed with so many names or more (2 to 1000)\n"
             "      --out DIR      make: write letter, voice and page there\n"
             "      --dry-run      make: judge the text; ask nobody, write nothing\n"
             "      --letter FILE  names: LETTER.txt, where it does not lie in DIR\n"
             "      --voice FILE   names: check the letter by the VOICE.txt that you were\n"
             "                     given before, and not by the one beside it\n"
             "      --list         names: show each name, its ID, and how to reach the person\n"
             "      --keep ID      names: they were asked once more, and said yes\n"
             "      --another ID   names: the same, and it is not the person whom it is like\n"
             "      --strike ID    names: false, there twice, unknown, or they said no\n"
             "      --strike-rest  names: strike all who have not answered\n"
             "      --out FILE     names: write the list; a terminal asks about each who waits\n"
             "\n"
             "Four digits of an ID suffice.\n");
}

enum { WHAT_MAKE, WHAT_NAMES };
static const char *const WHAT[] = { "make", "names", NULL };

static void print_made(struct sl_cli_out *o, const struct sl_joint_make *job,
                       const struct sl_joint_made *got)
{
    if (job->dry_run)
        sl_cli_print(o, _("'%s' can be signed; nothing was written\n"),
                     sl_cli_show(job->text).text);
    else
        sl_cli_print(o, _("'%s' is printed with %u names or more\n"),
                     sl_cli_show(got->letter.text).text, job->names);
}

static void print_page(struct sl_cli_out *o, const struct sl_joint_made *got)
{
    sl_cli_sentence(
        o,
        _("People sign in '%s'.\n"
          "  its digits, to be read aloud: %s\n"
          "Give it from hand to hand. Whoever changed it on the way could read the names.\n"
          "Give a newsroom voice.html or VOICE.txt from the same folder, early.\n"
          "  digits of VOICE.txt: %s\n"),
        sl_cli_show(got->page).text, got->page_digits, got->voice_digits);
}

static sl_rc make(struct sl_cli *c, struct sl_joint_make *job, struct sl_err *err)
{
    struct sl_joint_made got;

    SL_TRY(sl_cli_words(c, 1, 1, "TEXT", &job->text, err));
    if (job->names == 0)
        return sl_fail(err, SL_E_USAGE, _("say with how many names it is printed: --at NUMBER"));
    job->at = c->at;
    sl_rc rc = sl_make_joint_letter(c->sl, job, &got, err);
    if (got.letter.trustees == 0)
        return rc;
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "letter", "make");
    print_made(&c->out, job, &got);
    sl_json_bool(pen, "dry_run", job->dry_run);
    sl_cli_pen_name(pen, "text", "text64", got.letter.text);
    sl_json_word(pen, "sha256", got.letter.sha256);
    sl_json_u64(pen, "promised", job->names);
    sl_cli_pen_name(pen, "locker", "locker64", got.locker);
    sl_json_word(pen, "voice_digits", got.voice_digits);
    sl_cli_signers(c, &got.letter, pen);
    sl_cli_pen_name(pen, "page", "page64", got.page);
    sl_json_word(pen, "page_digits", got.page_digits);
    sl_json_word(pen, "page_sha256", got.page_sha256);
    if (got.page[0] != '\0')
        print_page(&c->out, &got);
    return rc;
}

sl_rc sl_cli_letter(struct sl_cli *c, struct sl_err *err)
{
    struct sl_joint_make made = { 0 };
    struct sl_cli_names names = { 0 };
    struct sl_joint_names *n = &names.job;
    unsigned what = WHAT_MAKE;
    const struct sl_cli_option own[] = {
        { "at", .number = &made.names, .most = SL_JOINT_NAMES_MAX },
        { "out", .word = &made.out },
        { "dry-run", .yes = &made.dry_run },
        { "letter", .word = &n->letter },
        { "voice", .word = &names.voice },
        { "list", .yes = &names.list },
        { "keep", .list = &n->keep.at, .count = &n->keep.count },
        { "another", .list = &n->another.at, .count = &n->another.count },
        { "strike", .list = &n->strike.at, .count = &n->strike.count },
        { "strike-rest", .yes = &n->strike_rest },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_which(c, WHAT, &what, err));
    const struct {
        const char *option;
        unsigned with;
        bool said;
    } fits[] = {
        { "--at", WHAT_MAKE, made.names > 0 },
        { "--dry-run", WHAT_MAKE, made.dry_run },
        { "--letter", WHAT_NAMES, n->letter != NULL },
        { "--voice", WHAT_NAMES, names.voice != NULL },
        { "--list", WHAT_NAMES, names.list },
        { "--keep", WHAT_NAMES, n->keep.count > 0 },
        { "--another", WHAT_NAMES, n->another.count > 0 },
        { "--strike", WHAT_NAMES, n->strike.count > 0 },
        { "--strike-rest", WHAT_NAMES, n->strike_rest },
    };
    for (size_t i = 0; i < sizeof fits / sizeof *fits; i++)
        SL_TRY(sl_cli_fits(fits[i].said, fits[i].with == what, fits[i].option, WHAT[what], err));
    n->out = made.out;
    return what == WHAT_MAKE ? make(c, &made, err) : sl_cli_letter_names(c, &names, err);
}
