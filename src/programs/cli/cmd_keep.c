/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight keep: runs an append-only keeper server for other people's productions, and manages its
 * invitations.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/serve.h"

const char *sl_cli_keep_page(void)
{
    return _("run a keeper server that stores encrypted data for others\n"
             "\n"
             "usage: safelight keep --root DIR --listen ADDR:PORT [--quota SIZE]\n"
             "       safelight keep invite --root DIR --address HOST:PORT [--quota SIZE]\n"
             "                             [--name NAME]\n"
             "       safelight keep list --root DIR\n"
             "       safelight keep page --root DIR\n"
             "       safelight keep revoke --root DIR NAME\n"
             "       safelight keep renew --root DIR NAME\n"
             "\n"
             "The server runs until it is stopped. It is append-only: no client can overwrite\n"
             "or remove anything, and its owner cannot decrypt what it stores.\n"
             "\n"
             "invite creates the tokens for one production (to write, read, audit and add\n"
             "entries) and prints them once, as one line. Pass that line on through a private\n"
             "channel.\n"
             "\n"
             "renew replaces a production's tokens, after one of its machines was seized, and\n"
             "prints the new ones. The stored data stays. Stop the server first.\n"
             "\n"
             "page prints the address of a status page for a browser on this machine. The page\n"
             "shows how much is stored and whether there are problems. The address contains a\n"
             "secret, without which nobody can see the page.\n"
             "\n"
             "      --root DIR           the keeper's folder; created if it is missing\n"
             "      --listen ADDR:PORT   numeric address to listen on: 0.0.0.0:7443, [::]:7443\n"
             "      --address HOST:PORT  how others reach it: a host name, an IP address or an\n"
             "                           onion address\n"
             "      --quota SIZE         size limit, in total or for one invitation: 2T\n"
             "      --name NAME          your name for this production (default: film, film-2)\n");
}

enum { WAY_INVITE, WAY_LIST, WAY_PAGE, WAY_REVOKE, WAY_RENEW, WAY_SERVE };

static const char *const WAYS[] = { "invite", "list", "page", "revoke", "renew", NULL };

struct words {
    const char *root, *listen, *address, *name, *size;
    uint64_t quota;
};

static sl_rc read_words(struct sl_cli *c, struct words *w, struct sl_err *err)
{
    const struct sl_cli_option own[] = {
        { "root", .word = &w->root },       { "listen", .word = &w->listen },
        { "address", .word = &w->address }, { "name", .word = &w->name },
        { "quota", .word = &w->size },      { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    if (w->size != NULL)
        SL_TRY(sl_cli_size(w->size, "--quota", &w->quota, err));
    return w->root != NULL ? SL_OK
                           : sl_fail(err, SL_E_USAGE,
                                     _("--root DIR is missing: the folder in which the keeper "
                                       "server stores its data"));
}

static sl_rc fits(const struct words *w, unsigned way, struct sl_err *err)
{
    const char *with = way < WAY_SERVE ? WAYS[way] : "keep";

    SL_TRY(sl_cli_fits(w->listen != NULL, way == WAY_SERVE, "--listen", with, err));
    SL_TRY(sl_cli_fits(w->address != NULL, way == WAY_INVITE, "--address", with, err));
    SL_TRY(sl_cli_fits(w->name != NULL, way == WAY_INVITE, "--name", with, err));
    return sl_cli_fits(w->size != NULL, way == WAY_INVITE || way == WAY_SERVE, "--quota", with,
                       err);
}

static sl_rc serve(struct sl_cli *c, const struct words *w, struct sl_err *err)
{
    struct sl_keep job = {
        .root = w->root, .listen = w->listen, .quota = w->quota, .show_page = c->out.terminal
    };
    struct sl_kept kept = { 0 };

    SL_TRY(sl_cli_serve_keep(c, &job, &kept, err));
    sl_cli_print(&c->out,
                 N_("stopped: the keeper holds %llu object\n",
                    "stopped: the keeper holds %llu objects\n", kept.objects),
                 (unsigned long long)kept.objects);
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "keep", "serve");
    sl_json_word(pen, "listen", kept.where);
    sl_json_u64(pen, "objects", kept.objects);
    sl_json_u64(pen, "bytes", kept.bytes);
    sl_json_u64(pen, "disk_errors", kept.disk_errors);
    return SL_OK;
}

static void put_piece(void *who, const void *bytes, size_t count)
{
    sl_cli_raw(who, (struct sl_view){ bytes, count });
}

/* The line goes to standard output alone, so that it can go straight into a file. */
static sl_rc invite(struct sl_cli *c, const struct words *w, struct sl_err *err)
{
    struct sl_keep_invite job = { w->root, w->address, w->name, w->quota };
    SL_AUTO_CLEAR(keep_invited) made = { 0 };

    if (c->out.json)
        return sl_fail(err, SL_E_USAGE,
                       _("`safelight keep invite` cannot be used with --json: it prints the "
                         "keeper's credentials once, as one line"));
    SL_TRY(sl_keep_invite_one(c->sl, &job, &made, err));
    sl_keep_invited_line(&made, put_piece, &c->out);
    sl_cli_raw(&c->out, (struct sl_view){ (const uint8_t *)"\n", 1 });
    sl_cli_say(&c->out, SL_SAY_INFO,
               _("anyone with this line of credentials can write and read at this keeper: pass it "
                 "on through a private channel;\n"
                 "  it cannot be shown again"));
    return SL_OK;
}

static sl_rc renew(struct sl_cli *c, const struct words *w, const char *name, struct sl_err *err)
{
    SL_AUTO_CLEAR(keep_invited) made = { 0 };

    if (c->out.json)
        return sl_fail(err, SL_E_USAGE,
                       _("`safelight keep renew` cannot be used with --json: it prints the "
                         "keeper's credentials once"));
    SL_TRY(sl_keep_renew_one(c->sl, w->root, name, &made, err));
    sl_keep_invited_line(&made, put_piece, &c->out);
    sl_cli_raw(&c->out, (struct sl_view){ (const uint8_t *)"\n", 1 });
    sl_cli_say(&c->out, SL_SAY_INFO,
               _("the keeper's old credentials no longer work, and these lines of new ones cannot "
                 "be shown again\n"
                 "  start the server, and pass the lines on through a private channel\n"
                 "  the production's members save them in a file, and run: safelight keeper move "
                 "NAME --access FILE"));
    return SL_OK;
}

static sl_rc show_line(void *who, const struct sl_keep_line *line, struct sl_err *err)
{
    struct sl_cli *c = who;
    const char *state = line->revoked ? _("revoked")
                        : line->begun ? _("in use")
                                      : _("not used yet");

    (void)err;
    sl_cli_print(&c->out, _("%s: %s (objects: %llu, bytes: %llu"), sl_cli_show(line->name).text,
                 state, (unsigned long long)line->objects, (unsigned long long)line->bytes);
    if (line->quota > 0)
        sl_cli_print(&c->out, _(" of at most %llu"), (unsigned long long)line->quota);
    sl_cli_print(&c->out, ")\n");
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "keep");
    sl_json_object(pen, NULL);
    sl_json_word(pen, "name", line->name);
    sl_json_u64(pen, "objects", line->objects);
    sl_json_u64(pen, "bytes", line->bytes);
    sl_json_u64(pen, "quota", line->quota);
    sl_json_bool(pen, "begun", line->begun);
    sl_json_bool(pen, "revoked", line->revoked);
    sl_json_end(pen);
    return SL_OK;
}

static sl_rc list(struct sl_cli *c, const struct words *w, struct sl_err *err)
{
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "keep", "list");

    sl_json_array(pen, "invitations");
    sl_rc rc = sl_keep_list_all(c->sl, w->root, show_line, c, err);
    sl_json_end(pen);
    return rc;
}

static sl_rc page(struct sl_cli *c, const struct words *w, struct sl_err *err)
{
    char address[SL_KEEP_PAGE_ROOM] = "";

    SL_TRY(sl_keep_page(c->sl, w->root, address, err));
    sl_cli_print(&c->out, "%s\n", address);
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "keep", "page");
    sl_json_word(pen, "address", address);
    explicit_bzero(address, sizeof address);
    return SL_OK;
}

static sl_rc revoke(struct sl_cli *c, const struct words *w, const char *name, struct sl_err *err)
{
    SL_TRY(sl_keep_revoke_one(c->sl, w->root, name, err));
    sl_cli_sentence(&c->out,
                    _("production '%s' can no longer access this keeper, but its stored data "
                      "remains; to delete the data,\n"
                      "  stop the keeper and remove that production's folder yourself\n"),
                    sl_cli_show(name).text);
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "keep", "revoke");
    sl_cli_pen_name(pen, "name", "name64", name);
    return SL_OK;
}

sl_rc sl_cli_keep(struct sl_cli *c, struct sl_err *err)
{
    struct words w = { 0 };
    unsigned way = WAY_SERVE;
    const char *name = NULL;

    SL_TRY(read_words(c, &w, err));
    if (optind < c->argc)
        SL_TRY(sl_cli_which(c, WAYS, &way, err));
    SL_TRY(fits(&w, way, err));
    unsigned named = way == WAY_REVOKE || way == WAY_RENEW ? 1 : 0;
    SL_TRY(sl_cli_words(c, named, named, "NAME", &name, err));
    switch (way) {
    case WAY_INVITE: return invite(c, &w, err);
    case WAY_LIST: return list(c, &w, err);
    case WAY_PAGE: return page(c, &w, err);
    case WAY_REVOKE: return revoke(c, &w, name, err);
    case WAY_RENEW: return renew(c, &w, name, err);
    default: return serve(c, &w, err);
    }
}
