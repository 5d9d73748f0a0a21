/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight decrypt: decrypts an age file, as `age -d` does.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_decrypt_help(void)
{
    return _("decrypt a file (age)\n"
             "\n"
             "usage: safelight decrypt [-i IDENTITY]... [-o OUT] [IN]\n"
             "\n"
             "Decrypts an age v1 file, armored or not. If the file was encrypted with a\n"
             "passphrase, decrypt asks for it, or reads it from --passphrase-file or a related\n"
             "option. If IN is omitted or '-', standard input is read. If OUT is omitted or\n"
             "'-', standard output is written.\n"
             "\n"
             "  -i, --identity FILE  private keys (AGE-SECRET-KEY-1...), one per line, as\n"
             "                       age-keygen writes them, or such a file encrypted with a\n"
             "                       passphrase; may be repeated; '-': standard input\n"
             "  -o, --output OUT     write to OUT, which appears only when complete; if IN is\n"
             "                       damaged, its intact beginning is left as OUT.part\n"
             "      --force          replace OUT if it exists\n");
}

sl_rc sl_cmd_decrypt(struct sl_cli *c, struct sl_err *err)
{
    struct sl_decrypt job = { 0 };
    const struct sl_cli_option options[] = {
        { "identity", .letter = 'i', .list = &job.identity_files, .count = &job.identity_file_count,
          .is_path = true },
        { "output", .text = &job.out, .letter = 'o', .is_path = true },
        { "force", .flag = &job.force },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 0, 1, "[IN]", &job.in, err));
    job.from = c->at.from;
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job.out == NULL ? "-" : job.out, err));
    sl_cli_json_name(sl_cli_json_begin(&c->out, c->command), "out", "out64", job.out);
    return sl_decrypt_file(c->sl, &job, err);
}
