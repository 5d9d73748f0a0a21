/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight passphrase: changes the passphrase of all keys in this home, or of one kit. It also
 * suggests and tests new ones.
 */
#include <safelight.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_passphrase_help(void)
{
    return _("change the passphrase of this key folder, or of a kit\n"
             "\n"
             "usage: safelight passphrase change [--kit FILE]\n"
             "       safelight passphrase suggest\n"
             "       safelight passphrase test\n"
             "\n"
             "Encrypts the keys in this key folder with a new passphrase: those of every\n"
             "production, and your personal keys. It asks for the old passphrase first. If it\n"
             "is interrupted, each file has either the old or the new passphrase; run it again\n"
             "with the same two. Any copy made earlier can still be decrypted with the old\n"
             "passphrase.\n"
             "\n"
             "suggest prints six random words. test reads a passphrase, and says whether it\n"
             "has the form of a generated one. Neither uses a key folder.\n"
             "\n"
             "      --kit FILE                  change only this kit, not the key folder\n"
             "      --new-passphrase-file FILE  new passphrase: the single line of FILE\n"
             "      --new-passphrase-fd N       ... the next line of file descriptor N\n"
             "      --new-passphrase-command C  ... the single line that C prints\n"
             "      --new-no-passphrase         store the keys without a passphrase\n");
}

enum subcommand { SUB_CHANGE, SUB_SUGGEST, SUB_TEST };

static void show_suggested_passphrase(void *ctx, const char *passphrase)
{
    struct sl_cli *c = ctx;
    char numbers[SL_CODE_TEXT];

    sl_cli_print(&c->out, "%s\n", passphrase);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "passphrase");
    sl_json_put_string(writer, "passphrase", passphrase);
    sl_code_as_numbers(passphrase, numbers);
    sl_json_put_string(writer, "numbers", numbers);
}

static sl_rc suggest_or_test_passphrase(struct sl_cli *c, unsigned subcommand, struct sl_err *err)
{
    const char *weakness = NULL;

    if (subcommand == SUB_SUGGEST) {
        sl_passphrase_suggest(c->sl, show_suggested_passphrase, c);
        return SL_OK;
    }
    SL_TRY(sl_passphrase_test(c->sl, &c->at.from, &weakness, err));
    if (weakness != NULL)
        sl_cli_print(&c->out, _("this passphrase may be easy to guess: %s\n"), weakness);
    else
        sl_cli_print(&c->out, "%s", _("this passphrase has the form of a generated one\n"));
    sl_json_put_bool(sl_cli_json_begin(&c->out, "passphrase"), "weak", weakness != NULL);
    return SL_OK;
}

sl_rc sl_cmd_passphrase(struct sl_cli *c, struct sl_err *err)
{
    static const char *const subcommands[] = { "change", "suggest", "test", NULL };
    struct sl_passphrase_new job = { .new_from.fd = -1 };
    const struct sl_cli_option options[] = {
        { "kit", .text = &c->at.kit, .is_path = true },
        SL_CLI_NEW_PASSPHRASE_OPTIONS(&job),
        { 0 },
    };
    struct sl_passphrase_changed result = { 0 };
    unsigned subcommand = 0;

    c->accepts_kit = true;
    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_check_new_passphrase_args(&job.new_from, job.new_no_passphrase, err));
    SL_TRY(sl_cli_parse_subcommand(c, subcommands, &subcommand, err));
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    if (subcommand != SUB_CHANGE &&
        (c->at.kit != NULL || job.new_no_passphrase || job.new_from.file != NULL ||
         job.new_from.fd >= 0 || job.new_from.command != NULL))
        return sl_fail(err, SL_E_USAGE, _("--kit and the --new options are only for: %s"),
                       "safelight passphrase change");
    if (subcommand != SUB_CHANGE)
        return suggest_or_test_passphrase(c, subcommand, err);
    job.at = c->at;
    SL_TRY(sl_passphrase_change(c->sl, &job, &result, err));
    sl_cli_print(&c->out,
                 job.new_no_passphrase ? _("key files now stored without a passphrase: %u\n")
                                       : _("key files encrypted with the new passphrase: %u\n"),
                 result.files);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "passphrase");
    sl_json_put_u64(writer, "files", result.files);
    return SL_OK;
}
