/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight home: creates another home for a production (write-only for the set, or a full copy for
 * abroad), or deletes this home's journal cache.
 */

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_home_help(void)
{
    return _("make another key folder, or delete the journal cache\n"
             "\n"
             "usage: safelight home on-set --out DIR [--locker NAME]...\n"
             "       safelight home abroad --out DIR [--alias NAME]\n"
             "       safelight home forget\n"
             "\n"
             "A key folder (home) holds your productions and keys. An on-set key folder holds\n"
             "the lockers' public keys, the keepers and its own signing key: it can only\n"
             "write. A key folder for abroad can read everything that this one can. DIR must\n"
             "be new or empty; carry it to where it is needed.\n"
             "\n"
             "A key folder caches the journal entries that it has read. Before you cross a\n"
             "border, delete that cache with forget. The next command reads the journal from\n"
             "the keepers again. forget needs no passphrase.\n"
             "\n"
             "      --out DIR                   where to create the new key folder\n"
             "      --locker NAME               on-set: a locker that it may write to\n"
             "                                  (default: all)\n"
             "      --alias NAME                its name as an author in the journal\n"
             "      --new-passphrase-file FILE  new passphrase: the single line of FILE\n"
             "      --new-passphrase-fd N       ... the next line of file descriptor N\n"
             "      --new-passphrase-command C  ... the single line that C prints\n"
             "      --new-no-passphrase         store the new keys without a passphrase\n");
}

enum { SUB_ON_SET, SUB_ABROAD, SUB_FORGET };
static const char *const SUBCOMMANDS[] = { "on-set", "abroad", "forget", NULL };

static sl_rc check_new_home_options(const struct sl_key_folder_make *job, struct sl_err *err)
{
    if (job->out == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("--out DIR is missing: where to create the new key folder"));
    if (job->kind == SL_KEY_FOLDER_ABROAD && job->locker_count > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("--locker is only for `safelight home on-set`: `home abroad` makes a copy "
                         "of this key folder, and that copy cannot be limited to some lockers"));
    return SL_OK;
}

static sl_rc delete_journal_cache(struct sl_cli *c, const struct sl_key_folder_make *job,
                                  struct sl_err *err)
{
    struct sl_forgotten_cache deleted;

    if (job->out != NULL || job->alias != NULL || job->locker_count > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("`safelight home forget`, which deletes this key folder's local copy of "
                         "the journal, takes no options"));
    SL_TRY(sl_forget_journal_cache(c->sl, &c->at, &deleted, err));
    if (deleted.files == 0)
        sl_cli_print(&c->out, _("nothing to delete: this key folder has no journal cache\n"));
    else
        sl_cli_print(&c->out, _("deleted %s of journal cache from this key folder\n"),
                     sl_amount_format_bytes(deleted.bytes).text);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "home");
    sl_json_put_string(writer, "kind", SUBCOMMANDS[SUB_FORGET]);
    sl_json_put_u64(writer, "productions", deleted.productions);
    sl_json_put_u64(writer, "files", deleted.files);
    sl_json_put_u64(writer, "bytes", deleted.bytes);
    return SL_OK;
}

sl_rc sl_cmd_home(struct sl_cli *c, struct sl_err *err)
{
    struct sl_key_folder_make job = { .new_from.fd = -1 };
    const struct sl_cli_option options[] = {
        { "out", .text = &job.out, .is_path = true },
        { "locker", .list = &job.lockers, .count = &job.locker_count },
        { "alias", .text = &job.alias },
        SL_CLI_NEW_PASSPHRASE_OPTIONS(&job),
        { 0 },
    };
    unsigned subcommand = SUB_ON_SET;

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_check_new_passphrase_args(&job.new_from, job.new_no_passphrase, err));
    SL_TRY(sl_cli_parse_subcommand(c, SUBCOMMANDS, &subcommand, err));
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    job.at = c->at;
    if (subcommand == SUB_FORGET)
        return delete_journal_cache(c, &job, err);
    job.kind = subcommand == SUB_ON_SET ? SL_KEY_FOLDER_ON_SET : SL_KEY_FOLDER_ABROAD;
    SL_TRY(check_new_home_options(&job, err));
    SL_TRY(sl_key_folder_make(c->sl, &job, err));

    sl_cli_print(&c->out,
                 job.kind == SL_KEY_FOLDER_ON_SET
                     ? _("a write-only key folder was created in '%s'\n")
                     : _("a new key folder was created in '%s': it can read everything that your "
                         "current key folder can read\n"),
                 sl_cli_escape(job.out).text);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "home");
    sl_json_put_string(writer, "kind", SUBCOMMANDS[subcommand]);
    sl_cli_json_name(writer, "out", "out64", job.out);
    sl_cli_needed_version_json(writer);
    return SL_OK;
}
