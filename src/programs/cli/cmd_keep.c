/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight keep: runs an append-only keeper server for other people's productions, and manages its
 * invitations.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/serve.h"

const char *sl_cmd_keep_help(void)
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

enum { SUB_INVITE, SUB_LIST, SUB_PAGE, SUB_REVOKE, SUB_RENEW, SUB_SERVE };

static const char *const SUBCOMMANDS[] = { "invite", "list", "page", "revoke", "renew", NULL };

struct keep_args {
    const char *root, *listen, *address, *name, *quota_text;
    uint64_t quota;
};

static sl_rc parse_keep_options(struct sl_cli *c, struct keep_args *args, struct sl_err *err)
{
    const struct sl_cli_option options[] = {
        { "root", .text = &args->root, .is_path = true },
        { "listen", .text = &args->listen },
        { "address", .text = &args->address },
        { "name", .text = &args->name },
        { "quota", .text = &args->quota_text },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    if (args->quota_text != NULL)
        SL_TRY(sl_cli_parse_size(args->quota_text, "--quota", &args->quota, err));
    return args->root != NULL ? SL_OK
                              : sl_fail(err, SL_E_USAGE,
                                        _("--root DIR is missing: the folder in which the keeper "
                                          "server stores its data"));
}

static sl_rc check_subcommand_options(const struct keep_args *args, unsigned subcommand,
                                      struct sl_err *err)
{
    const char *name = subcommand < SUB_SERVE ? SUBCOMMANDS[subcommand] : "keep";

    SL_TRY(sl_cli_check_option_allowed(args->listen != NULL, subcommand == SUB_SERVE, "--listen",
                                       name, err));
    SL_TRY(sl_cli_check_option_allowed(args->address != NULL, subcommand == SUB_INVITE, "--address",
                                       name, err));
    SL_TRY(sl_cli_check_option_allowed(args->name != NULL, subcommand == SUB_INVITE, "--name", name,
                                       err));
    return sl_cli_check_option_allowed(args->quota_text != NULL,
                                       subcommand == SUB_INVITE || subcommand == SUB_SERVE,
                                       "--quota", name, err);
}

static sl_rc run_keeper_server(struct sl_cli *c, const struct keep_args *args, struct sl_err *err)
{
    struct sl_keep job = { .root = args->root,
                           .listen = args->listen,
                           .quota = args->quota,
                           .show_page = c->out.stderr_is_tty };
    struct sl_kept stats = { 0 };

    SL_TRY(sl_cli_serve_keep(c, &job, &stats, err));
    sl_cli_print(&c->out,
                 N_("stopped: the keeper holds %llu object\n",
                    "stopped: the keeper holds %llu objects\n", stats.objects),
                 (unsigned long long)stats.objects);
    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&c->out, "keep", "serve");
    sl_json_put_string(writer, "listen", stats.where);
    sl_json_put_u64(writer, "objects", stats.objects);
    sl_json_put_u64(writer, "bytes", stats.bytes);
    sl_json_put_u64(writer, "disk_errors", stats.disk_errors);
    return SL_OK;
}

static void print_raw_bytes(void *ctx, const void *bytes, size_t count)
{
    sl_cli_write_stdout(ctx, (struct sl_view){ bytes, count });
}

/* Only the line of credentials goes to standard output, so that the user can redirect it into a
 * file. */
static sl_rc run_invite(struct sl_cli *c, const struct keep_args *args, struct sl_err *err)
{
    struct sl_keep_invite job = { args->root, args->address, args->name, args->quota };
    SL_AUTO_CLEAR(keep_invited) invitation = { 0 };

    if (c->out.json)
        return sl_fail(err, SL_E_USAGE,
                       _("`safelight keep invite` cannot be used with --json: it prints the "
                         "keeper's credentials once, as one line"));
    SL_TRY(sl_keep_invite(c->sl, &job, &invitation, err));
    sl_keep_invited_line(&invitation, print_raw_bytes, &c->out);
    sl_cli_write_stdout(&c->out, (struct sl_view){ (const uint8_t *)"\n", 1 });
    sl_cli_report_message(
        &c->out, SL_LEVEL_INFO,
        _("anyone with this line of credentials can write and read at this keeper: pass it "
          "on through a private channel;\n"
          "  it cannot be shown again"),
        &(struct sl_meaning){ 0 });
    return SL_OK;
}

static sl_rc run_renew(struct sl_cli *c, const struct keep_args *args, const char *name,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(keep_invited) invitation = { 0 };

    if (c->out.json)
        return sl_fail(err, SL_E_USAGE,
                       _("`safelight keep renew` cannot be used with --json: it prints the "
                         "keeper's credentials once"));
    SL_TRY(sl_keep_renew_invitation(c->sl, args->root, name, &invitation, err));
    sl_keep_invited_line(&invitation, print_raw_bytes, &c->out);
    sl_cli_write_stdout(&c->out, (struct sl_view){ (const uint8_t *)"\n", 1 });
    sl_cli_report_message(
        &c->out, SL_LEVEL_INFO,
        _("the keeper's old credentials no longer work, and these lines of new ones cannot "
          "be shown again\n"
          "  start the server, and pass the lines on through a private channel\n"
          "  the production's members save them in a file, and run: safelight keeper move "
          "NAME --access FILE"),
        &(struct sl_meaning){ 0 });
    return SL_OK;
}

static sl_rc show_hosted_production(void *ctx, const struct sl_keep_line *line, struct sl_err *err)
{
    struct sl_cli *c = ctx;
    const char *state = line->revoked ? _("revoked")
                        : line->begun ? _("in use")
                                      : _("not used yet");

    (void)err;
    sl_cli_print(&c->out, _("%s: %s (objects: %llu, bytes: %llu"), sl_cli_escape(line->name).text,
                 state, (unsigned long long)line->objects, (unsigned long long)line->bytes);
    if (line->quota > 0)
        sl_cli_print(&c->out, _(" of at most %llu"), (unsigned long long)line->quota);
    sl_cli_print(&c->out, ")\n");
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "keep");
    sl_json_begin_object(writer, NULL);
    sl_json_put_string(writer, "name", line->name);
    sl_json_put_u64(writer, "objects", line->objects);
    sl_json_put_u64(writer, "bytes", line->bytes);
    sl_json_put_u64(writer, "quota", line->quota);
    sl_json_put_bool(writer, "begun", line->begun);
    sl_json_put_bool(writer, "revoked", line->revoked);
    sl_json_end(writer);
    return SL_OK;
}

static sl_rc list_hosted_productions(struct sl_cli *c, const struct keep_args *args,
                                     struct sl_err *err)
{
    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&c->out, "keep", "list");

    sl_json_begin_array(writer, "invitations");
    sl_rc rc = sl_keep_list_invitations(c->sl, args->root, show_hosted_production, c, err);
    sl_json_end(writer);
    return rc;
}

static sl_rc print_status_page_address(struct sl_cli *c, const struct keep_args *args,
                                       struct sl_err *err)
{
    char address[SL_KEEP_PAGE_TEXT] = "";

    SL_TRY(sl_keep_page(c->sl, args->root, address, err));
    sl_cli_print(&c->out, "%s\n", address);
    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&c->out, "keep", "page");
    sl_json_put_string(writer, "address", address);
    explicit_bzero(address, sizeof address);
    return SL_OK;
}

static sl_rc revoke_hosted_production(struct sl_cli *c, const struct keep_args *args,
                                      const char *name, struct sl_err *err)
{
    SL_TRY(sl_keep_revoke_invitation(c->sl, args->root, name, err));
    sl_cli_print_wrapped(&c->out,
                         _("production '%s' can no longer access this keeper, but its stored data "
                           "remains; to delete the data,\n"
                           "  stop the keeper and remove that production's folder yourself\n"),
                         sl_cli_escape(name).text);
    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&c->out, "keep", "revoke");
    sl_cli_json_name(writer, "name", "name64", name);
    return SL_OK;
}

sl_rc sl_cmd_keep(struct sl_cli *c, struct sl_err *err)
{
    struct keep_args args = { 0 };
    unsigned subcommand = SUB_SERVE;
    const char *name = NULL;

    SL_TRY(parse_keep_options(c, &args, err));
    if (optind < c->argc)
        SL_TRY(sl_cli_parse_subcommand(c, SUBCOMMANDS, &subcommand, err));
    SL_TRY(check_subcommand_options(&args, subcommand, err));
    unsigned operand_count = subcommand == SUB_REVOKE || subcommand == SUB_RENEW ? 1 : 0;
    SL_TRY(sl_cli_get_args(c, operand_count, operand_count, "NAME", &name, err));
    switch (subcommand) {
    case SUB_INVITE: return run_invite(c, &args, err);
    case SUB_LIST: return list_hosted_productions(c, &args, err);
    case SUB_PAGE: return print_status_page_address(c, &args, err);
    case SUB_REVOKE: return revoke_hosted_production(c, &args, name, err);
    case SUB_RENEW: return run_renew(c, &args, name, err);
    default: return run_keeper_server(c, &args, err);
    }
}
