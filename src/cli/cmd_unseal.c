/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight decrypt (also named `unseal`): decrypts an age file, as `age -d` does.
 */
#include "base/say.h"
#include "cli/cmd.h"

const char *sl_cli_unseal_page(void)
{
    return _("open a sealed file (age)\n"
             "\n"
             "usage: safelight unseal [-i IDENTITY]... [-o OUT] [IN]\n"
             "\n"
             "Opens an age v1 file, armored or not. A file that is sealed to a passphrase asks\n"
             "for it, or takes it from --passphrase-file and its kin. IN is standard input\n"
             "where it is not given or '-'; OUT likewise standard output.\n"
             "\n"
             "  -i, --identity FILE  identities (AGE-SECRET-KEY-1...), one a line, as\n"
             "                       age-keygen writes them, or such a file sealed to a\n"
             "                       passphrase; may be repeated; '-': standard input\n"
             "  -o, --output OUT     write to OUT, which gets its name when it is whole; of a\n"
             "                       damaged file the good beginning stays as OUT.part\n"
             "      --force          replace OUT if it exists\n");
}

sl_rc sl_cli_unseal(struct sl_cli *c, struct sl_err *err)
{
    struct sl_unseal job = { 0 };
    const struct sl_cli_option own[] = {
        { "identity", .letter = 'i', .list = &job.identity_files,
          .count = &job.identity_file_count },
        { "output", .word = &job.out, .letter = 'o' },
        { "force", .yes = &job.force },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_words(c, 0, 1, "[IN]", &job.in, err));
    job.from = c->at.from;
    SL_TRY(sl_cli_take_stdout(&c->out, job.out == NULL ? "-" : job.out, err));
    sl_cli_pen_name(sl_cli_pen(&c->out, "unseal"), "out", "out64", job.out);
    return sl_unseal_file(c->sl, &job, err);
}
