/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight encrypt: writes an age file, as `age` does.
 */
#include <string.h>
#include <unistd.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_encrypt_help(void)
{
    return _("encrypt a file to recipients or with a passphrase (age)\n"
             "\n"
             "usage: safelight encrypt -r RECIPIENT... | -R FILE... | -p [-a] [-o OUT] [IN]\n"
             "\n"
             "Writes an age v1 file, which `age -d` can also decrypt. If IN is omitted or '-',\n"
             "standard input is read. If OUT is omitted or '-', standard output is written.\n"
             "\n"
             "  -r, --recipient AGE1...     encrypt to this recipient; may be repeated\n"
             "  -R, --recipients-file FILE  encrypt to each recipient in FILE, one per line;\n"
             "                              lines with # are comments; '-': standard input\n"
             "  -p, --passphrase            encrypt with a passphrase instead\n"
             "  -a, --armor                 write text (PEM) that is safe to send by email\n"
             "  -o, --output OUT            write to OUT, which appears only when complete\n"
             "      --force                 replace OUT if it exists\n");
}

/* As in age, an explicit `-o -` allows binary output to a terminal. */
static sl_rc refuse_binary_on_terminal(const struct sl_encrypt *job, struct sl_err *err)
{
    if (job->out == NULL && !job->armor && isatty(1) == 1)
        return sl_fail(err, SL_E_USAGE,
                       _("refusing to write encrypted binary data to the terminal\n"
                         "  name a file with -o, write text with -a, or force it with -o -"));
    return SL_OK;
}

sl_rc sl_cmd_encrypt(struct sl_cli *c, struct sl_err *err)
{
    struct sl_encrypt job = { 0 };
    const struct sl_cli_option options[] = {
        { "recipient", .letter = 'r', .list = &job.recipients, .count = &job.recipient_count },
        { "recipients-file", .letter = 'R', .list = &job.recipient_files,
          .count = &job.recipient_file_count, .is_path = true },
        { "passphrase", .flag = &job.passphrase, .letter = 'p' },
        { "armor", .flag = &job.armor, .letter = 'a' },
        { "output", .text = &job.out, .letter = 'o', .is_path = true },
        { "force", .flag = &job.force },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 0, 1, "[IN]", &job.in, err));
    job.from = c->at.from;
    SL_TRY(refuse_binary_on_terminal(&job, err));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job.out == NULL ? "-" : job.out, err));
    sl_cli_json_name(sl_cli_json_begin(&c->out, c->command), "out", "out64", job.out);
    return sl_encrypt_file(c->sl, &job, err);
}
