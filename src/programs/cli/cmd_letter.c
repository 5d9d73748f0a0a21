/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight letter: creates a joint letter. letter_names.c counts and reviews the names of the
 * people who signed it.
 */
#include "base/message.h"
#include "cli/letter.h"

const char *sl_cli_letter_page(void)
{
    return _("collect names for a letter, published only if enough sign\n"
             "\n"
             "usage: safelight letter make TEXT.txt --at NUMBER --out DIR [--dry-run]\n"
             "       safelight letter names DIR [--letter FILE] [--voice FILE]\n"
             "       safelight letter names DIR [--letter FILE] [--list] [--keep ID]...\n"
             "                              [--another ID]... [--strike ID]... [--strike-rest]\n"
             "                              [--out NAMES.txt]\n"
             "\n"
             "A joint letter is a separate production, with trustees and one locker.\n"
             "\n"
             "make writes LETTER.txt and asks the trustees to sign it. Run it again after they\n"
             "have signed (exit 6 until then), and it writes letter.html. People sign on that\n"
             "page, with a phone or any computer, and send their encrypted name to the person\n"
             "who collects the names.\n"
             "\n"
             "names counts the encrypted names in DIR, which may hold files, saved emails and\n"
             "exported chats. Counting needs no key folder and decrypts no name. Exit 6 means\n"
             "that there are too few. When there are enough, ask the trustees with\n"
             "`safelight unlock LOCKER`. Each trustee counts a copy of DIR with\n"
             "`safelight approve ID --names DIR`.\n"
             "\n"
             "When the locker is unlocked, ask each person to confirm, and keep or strike\n"
             "(remove) their name. The answers are saved in your key folder, so you can take\n"
             "days over this. --out writes the list once every name is decided. With fewer\n"
             "names than were promised, it writes nothing (exit 5). Then have the list signed:\n"
             "`safelight sign NAMES.txt`.\n"
             "\n"
             "      --at NUMBER    make: publish only with at least this many names (2 to\n"
             "                     1000)\n"
             "      --out DIR      make: write the letter, signers file and page to DIR\n"
             "      --dry-run      make: check the text; ask nobody, write nothing\n"
             "      --letter FILE  names: the path of LETTER.txt, if it is not in DIR\n"
             "      --voice FILE   names: verify the letter with a signers file (VOICE.txt)\n"
             "                     that you received earlier, not the one next to it\n"
             "      --list         names: show each name, its ID, and how to reach the person\n"
             "      --keep ID      names: the person was asked again, and confirmed\n"
             "      --another ID   names: the same, and this is a different person from the\n"
             "                     one with a similar name\n"
             "      --strike ID    names: the name is false, a duplicate or unknown, or the\n"
             "                     person said no\n"
             "      --strike-rest  names: strike everyone who has not answered\n"
             "      --out FILE     names: write the list; at a terminal, ask about each\n"
             "                     undecided name\n"
             "\n"
             "The first four characters of an ID are enough.\n");
}

enum { WHAT_MAKE, WHAT_NAMES };
static const char *const WHAT[] = { "make", "names", NULL };

static void print_made(struct sl_cli_out *o, const struct sl_joint_make *job,
                       const struct sl_joint_made *got)
{
    if (job->dry_run)
        sl_cli_print(o, _("'%s' can be signed; nothing was written, because this is a dry run\n"),
                     sl_cli_show(job->text).text);
    else
        sl_cli_print(o, _("the letter '%s' will be published only with %u names or more\n"),
                     sl_cli_show(got->letter.text).text, job->names);
}

static void print_page(struct sl_cli_out *o, const struct sl_joint_made *got)
{
    sl_cli_sentence(
        o,
        _("People sign the letter on the page '%s'.\n"
          "  its fingerprint, to read aloud: %s\n"
          "Hand the page over in person. Anyone who altered it on the way could read the names.\n"
          "Give a newsroom voice.html or the signers file VOICE.txt from the same folder in "
          "advance, to verify the letter with.\n"
          "  fingerprint of VOICE.txt: %s\n"),
        sl_cli_show(got->page).text, got->page_digits, got->voice_digits);
}

static sl_rc make(struct sl_cli *c, struct sl_joint_make *job, struct sl_err *err)
{
    struct sl_joint_made got;

    SL_TRY(sl_cli_words(c, 1, 1, "TEXT", &job->text, err));
    if (job->names == 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("--at NUMBER is missing: the number of names needed to publish the joint letter"));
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
    sl_cli_print_signers(c, &got.letter, pen);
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
