/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight testimony: submits, lists, reviews, timestamps, exports and verifies testimonies.
 */
#include <safelight.h>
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
    "at least half. If the production has servers, only they are counted.\n"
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
    "      --kit FILE      add: use this kit, on a write-only machine\n"
    "      --to LOCKER     add: the locker (default: `notes`); not the footage's,\n"
    "                      which an editor can read\n"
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
    "      --locker NAME   page: the locker that receives the testimonies\n"
    "                      (default: `notes`)\n"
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

const char *sl_cmd_testimony_help(void)
{
    return _(HELP);
}

enum { SUB_ADD, SUB_LIST, SUB_SHOW, SUB_REVIEW, SUB_EXPORT, SUB_TIMESTAMP, SUB_PAGE, SUB_VERIFY };
static const char *const SUBCOMMANDS[] = { "add",  "list", "show",   "sort", "export",
                                           "date", "page", "verify", NULL };

struct listing {
    struct sl_cli_rows rows;
    bool in_full;
};

static sl_rc show_listed_testimony(void *ctx, const struct sl_testimony_line *testimony,
                                   struct sl_err *err)
{
    struct listing *listing = ctx;

    listing->rows.count++;
    sl_cli_testimony_print(listing->rows.out, testimony, listing->in_full);
    sl_json_begin_object(listing->rows.writer, NULL);
    sl_cli_testimony_json(listing->rows.writer, testimony);
    sl_json_end(listing->rows.writer);
    return sl_cli_flush_if_full(listing->rows.out, err);
}

static sl_rc list_testimonies(struct sl_cli *c, struct sl_json_writer *writer, struct sl_err *err)
{
    struct listing listing = { { .out = &c->out, .writer = writer }, false };
    uint64_t locked_count = 0;

    sl_json_begin_array(writer, "told");
    sl_rc rc =
        sl_list_testimony(c->sl, &c->at, show_listed_testimony, &listing, &locked_count, err);
    sl_json_end(writer);
    SL_TRY(rc);
    sl_json_put_u64(writer, "shut", locked_count);
    if (listing.rows.count == 0)
        sl_cli_print(&c->out, "%s", _("there are no testimonies that you can read\n"));
    if (locked_count > 0)
        sl_cli_print_wrapped(
            &c->out,
            N_("%ju more testimony is in a locker that is locked here: safelight locker list\n",
               "%ju more testimonies are in lockers that are locked here: safelight locker list\n",
               locked_count),
            (uintmax_t)locked_count);
    return SL_OK;
}

static sl_rc run_testimony_show(struct sl_cli *c, struct sl_json_writer *writer,
                                const struct sl_cli_testimony_args *args, const char *id,
                                struct sl_err *err)
{
    struct listing listing = { { .out = &c->out, .writer = writer }, true };

    sl_json_begin_array(writer, "told");
    sl_rc rc =
        sl_testimony_show(c->sl, &c->at, id, args->out, show_listed_testimony, &listing, err);
    sl_json_end(writer);
    SL_TRY(rc);
    sl_cli_json_name(writer, "out", "out64", args->out);
    return SL_OK;
}

/* The library's warnings name each of these for people. */
static void list_held_testimony(void *ctx, const struct sl_consent_held *held)
{
    struct sl_cli_rows *rows = ctx;

    rows->count++;
    sl_json_begin_object(rows->writer, NULL);
    sl_json_put_string(rows->writer, "id", held->id);
    sl_json_put_string(rows->writer, "reason", held->reason);
    sl_cli_json_name(rows->writer, "author", "author64", held->author);
    sl_json_put_string(rows->writer, "entry", held->entry);
    sl_json_end(rows->writer);
}

static sl_rc export_testimonies(struct sl_cli *c, struct sl_json_writer *writer,
                                const struct sl_cli_testimony_args *args, struct sl_err *err)
{
    struct sl_testimony_export job = { .at = c->at, .contact = args->to, .out = args->out };
    struct sl_testimony_exported result = { 0 };
    struct sl_cli_rows held = { .out = &c->out, .writer = writer };

    job.ids = (const char *const *)c->argv + optind;
    job.id_count = (size_t)(c->argc - optind);
    job.files = args->files;
    job.incomplete = args->incomplete;
    job.memory = sl_cli_testimony_ram_temp_dir();
    job.court = args->reader != NULL && strcmp(args->reader, "court") == 0;
    if (!job.court && (args->reader == NULL || strcmp(args->reader, "fund") != 0))
        return sl_fail(err, SL_E_USAGE,
                       _("say who will read the exported testimonies: --for fund (a funder, a "
                         "festival or the press), or --for court"));
    sl_json_begin_array(writer, "ask_again");
    const sl_rc rc = sl_testimony_export(c->sl, &job, list_held_testimony, &held, &result, err);
    sl_json_end(writer);
    SL_TRY(rc);
    sl_cli_print(&c->out, _("exported to '%s': testimonies %u, files %u\n"),
                 sl_cli_escape(args->out).text, result.texts, result.files);
    if (result.left_out > held.count)
        sl_cli_print_wrapped(
            &c->out,
            _("Testimonies: %u left out, because consent is missing or was withdrawn. Ask the "
              "witnesses. If a warning says that a testimony is held back, follow that warning. "
              "For the others, run: safelight testimony sort ID\n"),
            result.left_out - (unsigned)held.count);
    if (result.without_timestamp > 0)
        sl_cli_print_wrapped(
            &c->out,
            _("Testimonies: %u exported without a timestamp, so the recipient cannot distinguish "
              "them from forgeries. To fix this: safelight testimony date, then export again\n"),
            result.without_timestamp);
    if (!job.court && result.files > 0)
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("Faces, voices and documents remain in the exported files: watch and "
              "listen before you pass them on.\n"));
    sl_cli_json_name(writer, "out", "out64", args->out);
    sl_json_put_u64(writer, "undated", result.without_timestamp);
    sl_json_put_u64(writer, "texts", result.texts);
    sl_json_put_u64(writer, "files", result.files);
    sl_json_put_u64(writer, "left_out", result.left_out);
    sl_json_put_u64(writer, "silent", result.silent);
    sl_json_put_u64(writer, "amended", result.amended);
    sl_json_put_bool(writer, "incomplete", result.incomplete);
    if (held.count == 0)
        return SL_OK;
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("testimony-held", .code = "consent-lost"),
                      _("testimonies that are held back: %u\n"
                        "  take the steps that are shown above, and export again"),
                      (unsigned)held.count);
}

static sl_rc timestamp_testimonies(struct sl_cli *c, struct sl_json_writer *writer,
                                   struct sl_err *err)
{
    struct sl_timestamped result = { 0 };
    sl_rc rc = sl_timestamp_testimony(c->sl, &c->at, &result, err);

    sl_json_put_u64(writer, "texts", result.texts);
    sl_json_put_u64(writer, "left", result.left);
    sl_json_put_i64(writer, "since", result.since);
    SL_TRY(rc);
    if (result.texts == 0)
        sl_cli_print(&c->out, "%s", _("all testimonies are already timestamped\n"));
    else
        sl_cli_print(&c->out, _("testimonies timestamped: %u, at %s\n"), result.texts,
                     sl_cli_format_local_time(result.since).text);
    if (result.left > 0)
        sl_cli_print_wrapped(
            &c->out,
            _("testimonies that did not fit in this batch: %u; run the command again "
              "to timestamp them\n"),
            result.left);
    return SL_OK;
}

static const char *repeated_option_advice(const char *option)
{
    if (strcmp(option, "act") == 0)
        return _("\n"
                 "  choose the most serious act, and mention the others in the summary");
    return strcmp(option, "may") == 0 ? _("\n  to name several kinds of reader for a testimony, "
                                          "use a comma: --may court,fund")
                                      : "";
}

/* Parses options like sl_cli_parse_options(), but refuses two different values for one option.
 * Keeping only the last value would silently drop a reported act, a consent or a recipient. */
static sl_rc parse_options_refusing_repeats(struct sl_cli *c, const struct sl_cli_option *options,
                                            struct sl_err *err)
{
    struct sl_cli_option as_lists[SL_CLI_OPTIONS_MAX + 1] = { 0 };
    const char *const *values[SL_CLI_OPTIONS_MAX] = { 0 };
    size_t counts[SL_CLI_OPTIONS_MAX] = { 0 };

    for (size_t i = 0; options[i].name != NULL; i++) {
        as_lists[i] = options[i];
        as_lists[i].list = options[i].text != NULL ? &values[i] : NULL;
        as_lists[i].count = &counts[i];
    }
    SL_TRY(sl_cli_parse_options(c, as_lists, err));
    for (size_t i = 0; i < SL_CLI_OPTIONS_MAX; i++)
        for (size_t k = 1; k < counts[i]; k++)
            if (strcmp(values[i][k], values[i][0]) != 0)
                return sl_fail(err, SL_E_USAGE, _("--%s takes one value, not both '%s' and '%s'%s"),
                               as_lists[i].name, sl_cli_escape(values[i][0]).text,
                               sl_cli_escape(values[i][k]).text,
                               repeated_option_advice(as_lists[i].name));
    return SL_OK;
}

static sl_rc parse_testimony_options(struct sl_cli *c, struct sl_cli_testimony_args *args,
                                     unsigned *subcommand, struct sl_err *err)
{
    const struct sl_cli_option options[] = {
        { "kit", .text = &c->at.kit, .is_path = true },
        { "to", .text = &args->to, .is_path = true },
        { "about", .text = &args->about },
        { "out", .text = &args->out, .is_path = true },
        { "for", .text = &args->reader, .is_path = true },
        { "date", .text = &args->date },
        { "until", .text = &args->until },
        { "act", .text = &args->act },
        { "who", .text = &args->affected_person },
        { "heard", .text = &args->spoken_with },
        { "summary", .text = &args->summary, .is_path = true },
        { "may", .text = &args->audience },
        { "roots", .text = &args->roots, .is_path = true },
        { "locker", .text = &args->locker },
        { "files", .flag = &args->files },
        { "incomplete", .flag = &args->incomplete },
        { 0 },
    };

    SL_CLI_CHECK_OPTION_TABLE(options);
    SL_TRY(parse_options_refusing_repeats(c, options, err));
    SL_TRY(sl_cli_parse_subcommand(c, SUBCOMMANDS, subcommand, err));
    const struct {
        const char *value, *option;
        unsigned subcommand, other_subcommand; /* The subcommands that accept the option. */
    } rules[] = {
        { args->to, "--to", SUB_ADD, SUB_EXPORT },
        { args->about, "--about", SUB_ADD, SUB_ADD },
        { args->out, "--out", SUB_SHOW, SUB_EXPORT },
        { args->locker, "--locker", SUB_PAGE, SUB_PAGE },
        { args->roots, "--roots", SUB_VERIFY, SUB_VERIFY },
        { args->reader, "--for", SUB_ADD, SUB_EXPORT },
        { args->date, "--date", SUB_REVIEW, SUB_REVIEW },
        { args->until, "--until", SUB_REVIEW, SUB_REVIEW },
        { args->act, "--act", SUB_REVIEW, SUB_REVIEW },
        { args->affected_person, "--who", SUB_REVIEW, SUB_REVIEW },
        { args->summary, "--summary", SUB_REVIEW, SUB_REVIEW },
        { args->spoken_with, "--heard", SUB_REVIEW, SUB_REVIEW },
        { args->audience, "--may", SUB_REVIEW, SUB_REVIEW },
    };
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        SL_TRY(sl_cli_check_option_allowed(
            rules[i].value != NULL,
            rules[i].subcommand == *subcommand || rules[i].other_subcommand == *subcommand ||
                (*subcommand == SUB_PAGE && rules[i].value == args->out),
            rules[i].option, SUBCOMMANDS[*subcommand], err));
    SL_TRY(sl_cli_check_option_allowed(args->incomplete, *subcommand == SUB_EXPORT, "--incomplete",
                                       SUBCOMMANDS[*subcommand], err));
    return sl_cli_check_option_allowed(args->files, *subcommand == SUB_EXPORT, "--files",
                                       SUBCOMMANDS[*subcommand], err);
}

sl_rc sl_cmd_testimony(struct sl_cli *c, struct sl_err *err)
{
    struct sl_cli_testimony_args args = { 0 };
    unsigned subcommand = SUB_LIST;
    const char *id = NULL;

    SL_TRY(parse_testimony_options(c, &args, &subcommand, err));
    struct sl_json_writer *writer =
        sl_cli_json_begin_subcommand(&c->out, c->command, SUBCOMMANDS[subcommand]);
    c->accepts_kit = subcommand == SUB_ADD;
    if (subcommand == SUB_ADD)
        return sl_cli_testimony_add(c, &args, err);
    if (subcommand == SUB_EXPORT)
        return export_testimonies(c, writer, &args, err);
    if (subcommand == SUB_VERIFY)
        return sl_cli_testimony_verify(c, writer, &args, err);
    if (subcommand == SUB_PAGE)
        return sl_cli_testimony_write_page(c, writer, &args, err);
    if (subcommand == SUB_LIST || subcommand == SUB_TIMESTAMP) {
        SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
        return subcommand == SUB_LIST ? list_testimonies(c, writer, err)
                                      : timestamp_testimonies(c, writer, err);
    }
    SL_TRY(sl_cli_get_args(c, 1, 1, "ID", &id, err));
    return subcommand == SUB_SHOW ? run_testimony_show(c, writer, &args, id, err)
                                  : sl_cli_testimony_review(c, &args, id, err);
}
