/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight ls: lists a production's lockers, rolls and files. The output is streamed, so it can be
 * of any length.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_ls_page(void)
{
    return _("list lockers, rolls and files\n"
             "\n"
             "usage: safelight ls [-r] [-0] [--proxies] [WHAT...]\n"
             "\n"
             "WHAT is a locker (camera), a roll (camera/A001), or a folder or file in a roll\n"
             "(camera/A001/CLIP). Without WHAT, lockers and rolls are listed. A clip name, or\n"
             "a pattern such as '*0002*', is searched for in every roll. Wildcards also match\n"
             "rolls: 'camera/A00?'. Put patterns in quotes, or the shell expands them. Control\n"
             "characters in names are shown as \\xNN or \\u{NNNN}.\n"
             "\n"
             "A roll written with a revoked key is listed, and marked as untrusted. See\n"
             "restore --revoked, and status, which shows how the administrator can trust it.\n"
             "A roll marked as misread differs from another reading of its card.\n"
             "\n"
             "  -r, --recursive  list everything under WHAT\n"
             "  -0, --null       print only names, unescaped, each followed by a NUL\n"
             "      --proxies    only proxy clips, which are sent before their originals\n");
}

struct listing {
    struct sl_cli_out *out;
    struct sl_json_pen *pen;
    bool null;
};

static void print_roll(struct sl_cli_out *o, const struct sl_list_line *line, const char *name)
{
    struct sl_cli_shown author = sl_cli_show(line->author == NULL ? "" : line->author);

    sl_cli_print(o, _("%10s  %s  %s  (number %s, files %llu, by %s)%s%s\n"),
                 line->readable ? sl_amount_of(line->bytes).text : "-",
                 sl_cli_date(line->claimed).text, name, line->number,
                 (unsigned long long)line->files, author.text[0] == '\0' ? "?" : author.text,
                 line->misread ? _("  misread")
                 : line->whole ? ""
                               : _("  incomplete"),
                 !line->revoked           ? ""
                 : author.text[0] == '\0' ? _("  untrusted: its author is unknown")
                                          : _("  untrusted: written with a revoked key"));
    if (line->misread && line->good_roll[0] != '\0')
        sl_cli_print(o, _("%10s  the good roll is %s\n"), "", sl_cli_show(line->good_roll).text);
}

static sl_rc print_line(struct sl_cli_out *o, const struct sl_list_line *line, struct sl_err *err)
{
    struct sl_view path = { .at = (const uint8_t *)line->path, .len = line->path_bytes };
    char *name = malloc(SL_PLAIN_BYTES(path.len));

    SL_TRY(sl_have(name, err));
    (void)sl_plain(path, name, SL_PLAIN_BYTES(path.len));
    if (line->what == SL_LISTED_LOCKER)
        sl_cli_print(o, "%10s  %-22s  %s/%s\n", "-", "-", name,
                     line->readable ? "" : _("  (this key folder has no key for this locker)"));
    else if (line->what == SL_LISTED_ROLL)
        print_roll(o, line, name);
    else if (line->what == SL_LISTED_FOLDER)
        sl_cli_print(o, "%10s  %s  %s/\n", "-", sl_cli_date(line->mtime_s).text, name);
    else
        sl_cli_print(o, "%10s  %s  %s%s\n", sl_amount_of(line->bytes).text,
                     sl_cli_date(line->mtime_s).text, name, line->misread ? _("  misread") : "");
    free(name);
    return SL_OK;
}

static void write_line(struct sl_json_pen *p, const struct sl_list_line *line)
{
    static const char *const type[] = { "locker", "roll", "folder", "file" };

    sl_json_object(p, NULL);
    sl_json_word(p, "type", type[line->what]);
    sl_json_name(p, "path", "path64",
                 (struct sl_view){ (const uint8_t *)line->path, line->path_bytes });
    /* Whoever takes all that are readable asks `restore` for them: it refuses one that is not
     * trusted, or is misread. */
    sl_json_bool(p, "readable", line->readable && !line->revoked && !line->misread);
    if (line->misread)
        sl_json_bool(p, "misread", true);
    if (line->misread && line->what == SL_LISTED_ROLL)
        sl_cli_pen_name(p, "good_roll", "good_roll64", line->good_roll);
    if (line->what == SL_LISTED_ROLL) {
        sl_json_bool(p, "whole", line->whole);
        sl_json_bool(p, "revoked", line->revoked);
        sl_json_word(p, "number", line->number);
        sl_cli_pen_name(p, "author", "author64", line->author);
        sl_json_i64(p, "claimed", line->claimed);
        sl_json_u64(p, "files", line->files);
    }
    if (line->what == SL_LISTED_ROLL || line->what == SL_LISTED_FILE)
        sl_json_u64(p, "bytes", line->bytes);
    if (line->what == SL_LISTED_FOLDER || line->what == SL_LISTED_FILE) {
        sl_json_u64(p, "mode", line->mode);
        sl_json_array(p, "mtime");
        sl_json_i64(p, NULL, line->mtime_s);
        sl_json_u64(p, NULL, line->mtime_ns);
        sl_json_end(p);
    }
    if (line->what == SL_LISTED_FILE)
        sl_json_hex(p, "sha256", (struct sl_view){ line->sha256, sizeof line->sha256 });
    if (line->made != NULL && line->made[0] != '\0')
        sl_json_word(p, "made", line->made);
    sl_json_end(p);
}

static sl_rc each(void *who, const struct sl_list_line *line, struct sl_err *err)
{
    struct listing *l = who;

    if (l->out->json) {
        write_line(l->pen, line);
    } else if (l->null) {
        sl_cli_raw(l->out, (struct sl_view){ (const uint8_t *)line->path, line->path_bytes });
        sl_cli_raw(l->out, (struct sl_view){ (const uint8_t *)"", 1 });
    } else {
        SL_TRY(print_line(l->out, line, err));
    }
    return sl_cli_drain(l->out, err);
}

sl_rc sl_cli_ls(struct sl_cli *c, struct sl_err *err)
{
    struct listing l = { .out = &c->out };
    bool recursive = false, proxies = false;
    const struct sl_cli_option own[] = {
        { "recursive", .yes = &recursive, .letter = 'r' },
        { "null", .yes = &l.null, .letter = '0' },
        { "proxies", .yes = &proxies },
        { 0 },
    };
    const char *const nothing = NULL, *const *what = &nothing;
    size_t count = 1;

    SL_TRY(sl_cli_read(c, own, err));
    if (optind < c->argc)
        SL_TRY(sl_cli_all_words(c, "WHAT", &what, &count, err));
    if (l.null && c->out.json)
        return sl_fail(err, SL_E_USAGE, _("--json and --null cannot be used together"));
    l.pen = sl_cli_pen(&c->out, "ls");
    sl_json_array(l.pen, "entries");
    sl_rc rc = (proxies ? sl_list_proxies : sl_list_all)(c->sl, &c->at, what, count, recursive,
                                                         each, &l, err);
    sl_json_end(l.pen);
    return rc;
}
