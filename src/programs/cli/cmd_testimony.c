/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight testimony: submits, lists, reviews, timestamps, exports and verifies testimonies.
 */
#include <string.h>

#include "base/message.h"
#include "cli/testimony.h"

static const char HELP[] = gettext_noop(
    "record testimony on set, and review it in a safe place\n"
    "\n"
    "usage: safelight testimony page --out FILE [--locker NAME]\n"
    "       safelight testimony add [FILE...] [--to LOCKER] [--about ID]\n"
    "                               [--for trustees|CONTACT]\n"
    "       safelight testimony list\n"
    "       safelight testimony show ID [--out DIR]\n"
    "       safelight testimony sort ID [--date DAY] [--until DAY] [--act ACT]\n"
    "                                [--who ALIAS] [--summary FILE] [--heard HOW]\n"
    "                                [--may WHOM]\n"
    "       safelight testimony date\n"
    "       safelight testimony export [ID...] --for fund|court --out DIR\n"
    "       safelight testimony export [ID...] --for fund|court --to CONTACT\n"
    "                                  --out FILE\n"
    "       safelight testimony export [ID...] --for fund --files --out DIR\n"
    "       safelight testimony verify FOLDER [--roots FILE]\n"
    "\n"
    "page writes a web page on which a witness can write a testimony, with a phone or\n"
    "any computer. The testimony is encrypted to the locker, and the witness sends it\n"
    "with any messenger. Hand the page over in person.\n"
    "\n"
    "add submits a testimony to a locker. Without FILE, it reads what you type, until\n"
    "Ctrl-D. FILE is a text (.txt), a picture, a sound recording or a video, or a\n"
    "file that a witness sent from the page. With --kit, nobody can read the\n"
    "testimony again on this machine. Write no names: not of the person it happened\n"
    "to, nor of anyone else who was there. The original files are not deleted: remove\n"
    "them yourself.\n"
    "\n"
    "list, show and sort (review) are for people who can read that locker. With no\n"
    "options, sort asks questions; otherwise it changes only the given fields. The\n"
    "first six characters of an ID are enough. Nothing may be shown to anyone until\n"
    "its author has consented. --may nobody withdraws consent; that succeeds once\n"
    "more than half of the keepers have the withdrawal. An export needs answers from\n"
    "at least half.\n"
    "\n"
    "date has the testimonies timestamped by timestamp authorities (RFC 3161), over\n"
    "the network. The authorities learn nothing about the contents. Run it once a\n"
    "week, and after each event.\n"
    "\n"
    "export writes a folder with a page to print, a table, and a folder for each\n"
    "testimony. A fund gets summaries; a court gets the author's own text, and the\n"
    "files. With a contact file, the export is one encrypted file, which the\n"
    "recipient decrypts in safelight.html, or with age and tar.\n"
    "\n"
    "verify checks that each text and file of an export is unaltered, and shows which\n"
    "timestamp authorities signed it, and when. It needs no key folder and no\n"
    "network.\n"
    "\n"
    "`safelight record` is another name for this command.\n"
    "\n"
    "      --kit FILE      add: use this kit, on a write-only machine\n"
    "      --to LOCKER     add: the locker, if there are several (default: `notes`)\n"
    "      --to CONTACT    export: encrypt it to this contact file\n"
    "      --for trustees  add: a statement that your trustees can unlock without\n"
    "                      unlocking anything else\n"
    "      --for CONTACT   add: only the owner of this contact file can decrypt it\n"
    "      --for READER    export: fund (also for a festival or the press) or court\n"
    "      --files         export: give a fund copies of pictures, video and sound,\n"
    "                      without metadata, if their author has consented\n"
    "      --incomplete    export: continue although a withdrawal of consent may be\n"
    "                      at an unreachable keeper; the export says so\n"
    "      --roots FILE    verify: also trust these root certificates (PEM; default\n"
    "                      $ROOTS). Get them from the authorities, not the export\n"
    "      --about ID      add: this belongs to an earlier testimony\n"
    "      --out DIR       show, export, page: where to write; give a page an\n"
    "                      ordinary name that reveals nothing\n"
    "      --locker NAME   page: the locker that receives the testimonies, if there\n"
    "                      are several (default: `notes`)\n"
    "      --date DAY      sort: when; 2026-05-14, 1405-02-24, or 2026-05\n"
    "      --until DAY     sort: the last day\n"
    "      --act ACT       sort: what was done: summons interrogation arrest\n"
    "                      detention house-arrest raid confiscation passport\n"
    "                      travel-ban exile threat threat-family threat-colleagues\n"
    "                      death-threat surveillance torture flogging charge sentence\n"
    "                      appeal censorship work-banned withdraw defamation\n"
    "                      work-lost other\n"
    "      --who ALIAS     sort: the person affected; never a real name\n"
    "      --summary FILE  sort: a summary without names (- is standard input)\n"
    "      --heard HOW     sort: whom you have spoken with: self colleague public\n"
    "                      unheard\n"
    "      --may WHOM      sort: who may see it, as its author has consented: court\n"
    "                      fund court,fund nobody; and with copies of its files:\n"
    "                      fund,files court,fund,files\n");

const char *sl_cli_testimony_page(void)
{
    return _(HELP);
}

enum { WHAT_ADD, WHAT_LIST, WHAT_SHOW, WHAT_SORT, WHAT_EXPORT, WHAT_DATE, WHAT_PAGE, WHAT_VERIFY };
static const char *const WHAT[] = { "add",  "list", "show",   "sort", "export",
                                    "date", "page", "verify", NULL };

struct listing {
    struct sl_cli_rows rows;
    bool whole;
};

static sl_rc each(void *who, const struct sl_record_line *line, struct sl_err *err)
{
    struct listing *l = who;

    l->rows.count++;
    sl_cli_record_line(l->rows.out, line, l->whole);
    sl_json_object(l->rows.pen, NULL);
    sl_cli_record_json(l->rows.pen, line);
    sl_json_end(l->rows.pen);
    return sl_cli_drain(l->rows.out, err);
}

static sl_rc list(struct sl_cli *c, struct sl_json_pen *pen, struct sl_err *err)
{
    struct listing l = { { .out = &c->out, .pen = pen }, false };
    uint64_t shut = 0;

    sl_json_array(pen, "told");
    sl_rc rc = sl_record_list(c->sl, &c->at, each, &l, &shut, err);
    sl_json_end(pen);
    SL_TRY(rc);
    sl_json_u64(pen, "shut", shut);
    if (l.rows.count == 0)
        sl_cli_print(&c->out, "%s", _("there are no testimonies that you can read\n"));
    if (shut > 0)
        sl_cli_sentence(
            &c->out,
            N_("%ju more testimony is in a locker that is locked here: safelight locker list\n",
               "%ju more testimonies are in lockers that are locked here: safelight locker list\n",
               shut),
            (uintmax_t)shut);
    return SL_OK;
}

static sl_rc show(struct sl_cli *c, struct sl_json_pen *pen, const struct sl_cli_record *w,
                  const char *id, struct sl_err *err)
{
    struct listing l = { { .out = &c->out, .pen = pen }, true };

    sl_json_array(pen, "told");
    sl_rc rc = sl_record_show(c->sl, &c->at, id, w->out, each, &l, err);
    sl_json_end(pen);
    SL_TRY(rc);
    sl_cli_pen_name(pen, "out", "out64", w->out);
    return SL_OK;
}

static sl_rc hand_out(struct sl_cli *c, struct sl_json_pen *pen, const struct sl_cli_record *w,
                      struct sl_err *err)
{
    struct sl_record_export job = { .at = c->at, .card = w->to, .out = w->out };
    struct sl_record_exported got = { 0 };

    job.ids = (const char *const *)c->argv + optind;
    job.id_count = (size_t)(c->argc - optind);
    job.files = w->files;
    job.incomplete = w->incomplete;
    job.memory = sl_cli_record_memory();
    job.court = w->reader != NULL && strcmp(w->reader, "court") == 0;
    if (!job.court && (w->reader == NULL || strcmp(w->reader, "fund") != 0))
        return sl_fail(err, SL_E_USAGE,
                       _("say who will read the exported testimonies: --for fund (a funder, a "
                         "festival or the press), or --for court"));
    SL_TRY(sl_record_hand_out(c->sl, &job, &got, err));
    sl_cli_print(&c->out, _("exported to '%s': testimonies %u, files %u\n"),
                 sl_cli_show(w->out).text, got.texts, got.files);
    if (got.left_out > 0)
        sl_cli_sentence(
            &c->out,
            _("Testimonies: %u left out, because consent is missing or was withdrawn. Ask the "
              "witnesses. If a warning says that a testimony is held back, follow that warning. "
              "For the others, run: safelight testimony sort ID\n"),
            got.left_out);
    if (got.undated > 0)
        sl_cli_sentence(
            &c->out,
            _("Testimonies: %u exported without a timestamp, so the recipient cannot distinguish "
              "them from forgeries. To fix this: safelight testimony date, then export again\n"),
            got.undated);
    if (!job.court && got.files > 0)
        sl_cli_sentence(&c->out, "%s",
                        _("Faces, voices and documents remain in the exported files: watch and "
                          "listen before you pass them on.\n"));
    sl_cli_pen_name(pen, "out", "out64", w->out);
    sl_json_u64(pen, "undated", got.undated);
    sl_json_u64(pen, "texts", got.texts);
    sl_json_u64(pen, "files", got.files);
    sl_json_u64(pen, "left_out", got.left_out);
    sl_json_u64(pen, "silent", got.silent);
    sl_json_u64(pen, "amended", got.amended);
    sl_json_bool(pen, "incomplete", got.incomplete);
    return SL_OK;
}

static sl_rc date(struct sl_cli *c, struct sl_json_pen *pen, struct sl_err *err)
{
    struct sl_record_dated got = { 0 };
    sl_rc rc = sl_record_date(c->sl, &c->at, &got, err);

    sl_json_u64(pen, "texts", got.texts);
    sl_json_u64(pen, "left", got.left);
    sl_json_i64(pen, "since", got.since);
    SL_TRY(rc);
    if (got.texts == 0)
        sl_cli_print(&c->out, "%s", _("all testimonies are already timestamped\n"));
    else
        sl_cli_print(&c->out, _("testimonies timestamped: %u, at %s\n"), got.texts,
                     sl_cli_date(got.since).text);
    if (got.left > 0)
        sl_cli_sentence(&c->out,
                        _("testimonies that did not fit in this batch: %u; run the command again "
                          "to timestamp them\n"),
                        got.left);
    return SL_OK;
}

static const char *advice_for(const char *repeated)
{
    if (strcmp(repeated, "act") == 0)
        return _("\n"
                 "  choose the most serious act, and mention the others in the summary");
    return strcmp(repeated, "may") == 0 ? _("\n  to name several kinds of reader for a testimony, "
                                            "use a comma: --may court,fund")
                                        : "";
}

/* Like sl_cli_read(), which keeps only the last value of a repeated option. Here that would drop
 * an act, a consent or a recipient, so two different values are refused. */
static sl_rc read_single_values(struct sl_cli *c, const struct sl_cli_option *own,
                                struct sl_err *err)
{
    struct sl_cli_option listed[SL_CLI_OPTIONS_MAX + 1] = { 0 };
    const char *const *values[SL_CLI_OPTIONS_MAX] = { 0 };
    size_t counts[SL_CLI_OPTIONS_MAX] = { 0 };

    for (size_t i = 0; i < SL_CLI_OPTIONS_MAX && own[i].name != NULL; i++) {
        listed[i] = own[i];
        listed[i].list = own[i].word != NULL ? &values[i] : NULL;
        listed[i].count = &counts[i];
    }
    SL_TRY(sl_cli_read(c, listed, err));
    for (size_t i = 0; i < SL_CLI_OPTIONS_MAX; i++)
        for (size_t k = 1; k < counts[i]; k++)
            if (strcmp(values[i][k], values[i][0]) != 0)
                return sl_fail(err, SL_E_USAGE, _("--%s takes one value, not both '%s' and '%s'%s"),
                               listed[i].name, sl_cli_show(values[i][0]).text,
                               sl_cli_show(values[i][k]).text, advice_for(listed[i].name));
    return SL_OK;
}

static sl_rc read_words(struct sl_cli *c, struct sl_cli_record *w, unsigned *what,
                        struct sl_err *err)
{
    const struct sl_cli_option own[] = {
        { "kit", .word = &c->at.kit },
        { "to", .word = &w->to },
        { "about", .word = &w->about },
        { "out", .word = &w->out },
        { "for", .word = &w->reader },
        { "date", .word = &w->date },
        { "until", .word = &w->until },
        { "act", .word = &w->act },
        { "who", .word = &w->who },
        { "heard", .word = &w->heard },
        { "summary", .word = &w->summary },
        { "may", .word = &w->may },
        { "roots", .word = &w->roots },
        { "locker", .word = &w->locker },
        { "files", .yes = &w->files },
        { "incomplete", .yes = &w->incomplete },
        { 0 },
    };

    SL_TRY(read_single_values(c, own, err));
    SL_TRY(sl_cli_which(c, WHAT, what, err));
    const struct {
        const char *said, *option;
        unsigned with, too; /* ways that take it */
    } fits[] = {
        { w->to, "--to", WHAT_ADD, WHAT_EXPORT },
        { w->about, "--about", WHAT_ADD, WHAT_ADD },
        { w->out, "--out", WHAT_SHOW, WHAT_EXPORT },
        { w->locker, "--locker", WHAT_PAGE, WHAT_PAGE },
        { w->roots, "--roots", WHAT_VERIFY, WHAT_VERIFY },
        { w->reader, "--for", WHAT_ADD, WHAT_EXPORT },
        { w->date, "--date", WHAT_SORT, WHAT_SORT },
        { w->until, "--until", WHAT_SORT, WHAT_SORT },
        { w->act, "--act", WHAT_SORT, WHAT_SORT },
        { w->who, "--who", WHAT_SORT, WHAT_SORT },
        { w->summary, "--summary", WHAT_SORT, WHAT_SORT },
        { w->heard, "--heard", WHAT_SORT, WHAT_SORT },
        { w->may, "--may", WHAT_SORT, WHAT_SORT },
    };
    for (size_t i = 0; i < sizeof fits / sizeof *fits; i++)
        SL_TRY(sl_cli_fits(fits[i].said != NULL,
                           fits[i].with == *what || fits[i].too == *what ||
                               (*what == WHAT_PAGE && fits[i].said == w->out),
                           fits[i].option, WHAT[*what], err));
    SL_TRY(sl_cli_fits(w->incomplete, *what == WHAT_EXPORT, "--incomplete", WHAT[*what], err));
    return sl_cli_fits(w->files, *what == WHAT_EXPORT, "--files", WHAT[*what], err);
}

sl_rc sl_cli_testimony(struct sl_cli *c, struct sl_err *err)
{
    struct sl_cli_record w = { 0 };
    unsigned what = WHAT_LIST;
    const char *id = NULL;

    SL_TRY(read_words(c, &w, &what, err));
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, c->command, WHAT[what]);
    c->takes_kit = what == WHAT_ADD;
    if (what == WHAT_ADD)
        return sl_cli_record_add(c, &w, err);
    if (what == WHAT_EXPORT)
        return hand_out(c, pen, &w, err);
    if (what == WHAT_VERIFY)
        return sl_cli_record_verify(c, pen, &w, err);
    if (what == WHAT_PAGE)
        return sl_cli_record_for_page(c, pen, &w, err);
    if (what == WHAT_LIST || what == WHAT_DATE) {
        SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
        return what == WHAT_LIST ? list(c, pen, err) : date(c, pen, err);
    }
    SL_TRY(sl_cli_words(c, 1, 1, "ID", &id, err));
    return what == WHAT_SHOW ? show(c, pen, &w, id, err) : sl_cli_record_sort(c, &w, id, err);
}
