/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight passphrase: changes the passphrase of all keys in this home, or of one kit.
 */
#include "base/say.h"
#include "cli/cmd.h"

const char *sl_cli_passphrase_page(void)
{
    return _("change the passphrase of this home, or of a kit\n"
             "\n"
             "usage: safelight passphrase change [--kit FILE]\n"
             "\n"
             "Seals the keys of this home anew: every production, and who you are. The old\n"
             "passphrase is asked for first. Interrupted, it leaves each file under the old\n"
             "one or the new one; run it again with the old one. A copy that somebody made\n"
             "before still opens with the old one.\n"
             "\n"
             "      --kit FILE                  this kit, and nothing of the home\n"
             "      --new-passphrase-file FILE  the new one is the one line of FILE\n"
             "      --new-passphrase-fd N       ... the next line of descriptor N\n"
             "      --new-passphrase-command C  ... the one line that C prints\n"
             "      --new-no-passphrase         keep the keys without one\n");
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

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_fits_new(&job.new_from, job.new_no_passphrase, err));
    SL_TRY(sl_cli_which(c, what, &which, err));
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    job.at = c->at;
    SL_TRY(sl_passphrase_change(c->sl, &job, &got, err));
    sl_cli_print(&c->out,
                 job.new_no_passphrase ? _("files that are kept without a passphrase now: %u\n")
                                       : _("files under the new passphrase: %u\n"),
                 got.files);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "passphrase");
    sl_json_u64(pen, "files", got.files);
    return SL_OK;
}
