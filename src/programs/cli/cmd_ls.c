/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight ls: lists a production's lockers, rolls and files. The output is streamed, so it can be
 * of any length.
 */
#include <safelight.h>

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_ls_help(void)
{
    return _("list lockers, rolls and files\n"
             "\n"
             "`safelight ls` lists every roll. To see a roll's files, or to find a clip:\n"
             "\n"
             "example: safelight ls -r camera/A001\n"
             "example: safelight ls '*0001*'\n"
             "\n"
             "usage: safelight ls [-r] [-0] [--proxies] [WHAT...]\n"
             "\n"
             "WHAT is a locker (camera), a roll (camera/A001), a path in a roll, a clip's\n"
             "name, or a pattern with * and ?. Put patterns in quotes.\n"
             "\n"
             "A roll is marked as unconfirmed or blocked if a thief may have written it,\n"
             "and as misread if it differs from another reading of its card.\n"
             "\n"
             "  -r, --recursive  list everything under WHAT\n"
             "  -0, --null       print only names, unescaped, each followed by a NUL\n"
             "      --proxies    only proxy clips, which are sent before their originals\n");
}

struct listing {
    struct sl_cli_out *out;
    struct sl_json_writer *writer;
    bool nul_separated;
};

static const char *describe_trust(enum sl_roll_trust trust)
{
    switch (trust) {
    case SL_ROLL_TRUST_KEPT: return _("  trusted; its key is now blocked");
    case SL_ROLL_TRUST_UNCONFIRMED: return _("  unconfirmed");
    case SL_ROLL_TRUST_BLOCKED: return _("  blocked");
    default: return "";
    }
}

static void print_roll(struct sl_cli_out *o, const struct sl_list_line *item, const char *name)
{
    struct sl_cli_safe_text author = sl_cli_person(item->author == NULL ? "" : item->author);

    sl_cli_print(o, _("%10s  %s  %s  (number %s, files %llu, by %s)%s%s\n"),
                 item->readable ? sl_amount_format_bytes(item->bytes).text : "-",
                 sl_cli_format_local_time(item->claimed).text, name, item->number,
                 (unsigned long long)item->files, author.text[0] == '\0' ? "?" : author.text,
                 item->misread ? _("  misread")
                 : item->whole ? ""
                               : _("  incomplete"),
                 describe_trust(item->trust));
    if (item->misread && item->good_roll[0] != '\0')
        sl_cli_print(o, _("%10s  the good roll is %s\n"), "", sl_cli_escape(item->good_roll).text);
    if (item->plug_in_count > 0)
        sl_cli_print(o, _("%10s  to restore it, connect %u of:"), "", item->plug_in_need);
    for (unsigned i = 0; i < item->plug_in_count; i++)
        sl_cli_print(o, " '%s'%s", item->plug_in[i], i + 1 < item->plug_in_count ? "," : "\n");
}

static sl_rc print_listed_path_with_details(struct sl_cli_out *o, const struct sl_list_line *item,
                                            struct sl_err *err)
{
    struct sl_view path = { .at = (const uint8_t *)item->path, .len = item->path_bytes };
    char *name = malloc(SL_ESCAPED_BYTES(path.len));

    SL_TRY(sl_check_alloc(name, err));
    (void)sl_message_escape(path, name, SL_ESCAPED_BYTES(path.len));
    if (item->what == SL_LISTED_LOCKER)
        sl_cli_print(o, "%10s  %-22s  %s/%s\n", "-", "-", name,
                     item->readable ? "" : _("  (this key folder has no key for this locker)"));
    else if (item->what == SL_LISTED_ROLL)
        print_roll(o, item, name);
    else if (item->what == SL_LISTED_FOLDER)
        sl_cli_print(o, "%10s  %s  %s/\n", "-", sl_cli_format_local_time(item->mtime_s).text, name);
    else
        sl_cli_print(o, "%10s  %s  %s%s\n", sl_amount_format_bytes(item->bytes).text,
                     sl_cli_format_local_time(item->mtime_s).text, name,
                     item->misread ? _("  misread")
                     : item->whole ? ""
                                   : _("  incomplete"));
    free(name);
    return SL_OK;
}

static void write_listed_path_json(struct sl_json_writer *writer, const struct sl_list_line *item)
{
    static const char *const type_names[] = { "locker", "roll", "folder", "file" };
    static const char *const trust_names[] = { "trusted", "trusted", "unconfirmed", "blocked" };

    sl_json_begin_object(writer, NULL);
    sl_json_put_string(writer, "type", type_names[item->what]);
    sl_json_put_name(writer, "path", "path64",
                     (struct sl_view){ (const uint8_t *)item->path, item->path_bytes });
    /* A script may pass every readable item to `restore`, which refuses untrusted and misread
     * rolls. So those do not count as readable. */
    sl_json_put_bool(writer, "readable", item->readable && !item->revoked && !item->misread);
    if (item->misread)
        sl_json_put_bool(writer, "misread", true);
    if (item->misread && item->what == SL_LISTED_ROLL)
        sl_cli_json_name(writer, "good_roll", "good_roll64", item->good_roll);
    if (item->what == SL_LISTED_ROLL) {
        sl_json_put_bool(writer, "whole", item->whole);
        sl_json_put_bool(writer, "revoked", item->revoked);
        sl_json_put_string(writer, "trust", trust_names[item->trust]);
        sl_json_put_bool(writer, "kept", item->trust == SL_ROLL_TRUST_KEPT);
        sl_json_put_string(writer, "number", item->number);
        sl_cli_json_name(writer, "author", "author64", item->author);
        sl_json_put_i64(writer, "claimed", item->claimed);
        sl_json_put_u64(writer, "files", item->files);
        sl_json_begin_array(writer, "plug_in");
        for (unsigned i = 0; i < item->plug_in_count; i++)
            sl_cli_json_message(writer, NULL, item->plug_in[i]);
        sl_json_end(writer);
        sl_json_put_u64(writer, "plug_in_need", item->plug_in_need);
    }
    if (item->what == SL_LISTED_ROLL || item->what == SL_LISTED_FILE)
        sl_json_put_u64(writer, "bytes", item->bytes);
    if (item->what == SL_LISTED_FOLDER || item->what == SL_LISTED_FILE) {
        sl_json_put_u64(writer, "mode", item->mode);
        sl_json_begin_array(writer, "mtime");
        sl_json_put_i64(writer, NULL, item->mtime_s);
        sl_json_put_u64(writer, NULL, item->mtime_ns);
        sl_json_end(writer);
    }
    if (item->what == SL_LISTED_FILE && !item->whole)
        sl_json_put_bool(writer, "whole", false);
    if (item->what == SL_LISTED_FILE)
        sl_json_put_hex(writer, "sha256", (struct sl_view){ item->sha256, sizeof item->sha256 });
    if (item->made != NULL && item->made[0] != '\0')
        sl_json_put_string(writer, "made", item->made);
    sl_json_end(writer);
}

static sl_rc show_listed_path(void *ctx, const struct sl_list_line *item, struct sl_err *err)
{
    struct listing *listing = ctx;

    if (listing->out->json) {
        write_listed_path_json(listing->writer, item);
    } else if (listing->nul_separated) {
        sl_cli_write_stdout(listing->out,
                            (struct sl_view){ (const uint8_t *)item->path, item->path_bytes });
        sl_cli_write_stdout(listing->out, (struct sl_view){ (const uint8_t *)"", 1 });
    } else {
        SL_TRY(print_listed_path_with_details(listing->out, item, err));
    }
    return sl_cli_flush_if_full(listing->out, err);
}

sl_rc sl_cmd_ls(struct sl_cli *c, struct sl_err *err)
{
    struct listing listing = { .out = &c->out };
    const char *const no_pattern = NULL;
    struct sl_list_job job = {
        .what = &no_pattern, .count = 1, .each = show_listed_path, .ctx = &listing
    };
    const struct sl_cli_option options[] = {
        { "recursive", .flag = &job.recursive, .letter = 'r' },
        { "null", .flag = &listing.nul_separated, .letter = '0' },
        { "proxies", .flag = &job.proxies },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    if (optind < c->argc)
        SL_TRY(sl_cli_get_one_or_more_args(c, "WHAT", &job.what, &job.count, err));
    if (listing.nul_separated && c->out.json)
        return sl_fail(err, SL_E_USAGE, _("--json and --null cannot be used together"));
    listing.writer = sl_cli_json_begin(&c->out, "ls");
    sl_json_begin_array(listing.writer, "entries");
    job.at = c->at;
    const sl_rc rc = sl_list_contents(c->sl, &job, err);
    sl_json_end(listing.writer);
    return rc;
}
