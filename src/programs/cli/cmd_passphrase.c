/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight passphrase: changes the passphrase of all keys in this home, or of one kit.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_passphrase_page(void)
{
    return _("change the passphrase of this key folder, or of a kit\n"
             "\n"
             "usage: safelight passphrase change [--kit FILE]\n"
             "\n"
             "Encrypts the keys in this key folder with a new passphrase: those of every\n"
             "production, and your personal keys. It asks for the old passphrase first. If it\n"
             "is interrupted, each file has either the old or the new passphrase; run it again\n"
             "with the old one. Any copy made earlier can still be decrypted with the old\n"
             "passphrase.\n"
             "\n"
             "      --kit FILE                  change only this kit, not the key folder\n"
             "      --new-passphrase-file FILE  new passphrase: the single line of FILE\n"
             "      --new-passphrase-fd N       ... the next line of file descriptor N\n"
             "      --new-passphrase-command C  ... the single line that C prints\n"
             "      --new-no-passphrase         store the keys without a passphrase\n");
}

sl_rc sl_cli_passphrase(struct sl_cli *c, struct sl_err *err)
{
    static const char *const what[] = { "change", NULL };
    struct sl_passphrase_new job = { .new_from.fd = -1 };
    const struct sl_cli_option own[] = {
        { "kit", .word = &c->at.kit },
        SL_CLI_NEW_ROWS(&job),
        { 0 },
    };
    struct sl_passphrase_changed got = { 0 };
    unsigned which = 0;

    c->takes_kit = true;
    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_fits_new(&job.new_from, job.new_no_passphrase, err));
    SL_TRY(sl_cli_which(c, what, &which, err));
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    job.at = c->at;
    SL_TRY(sl_passphrase_change(c->sl, &job, &got, err));
    sl_cli_print(&c->out,
                 job.new_no_passphrase ? _("key files now stored without a passphrase: %u\n")
                                       : _("key files encrypted with the new passphrase: %u\n"),
                 got.files);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "passphrase");
    sl_json_u64(pen, "files", got.files);
    return SL_OK;
}
