/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight encrypt: writes an age file, as `age` does, or files and folders as pieces of one.
 */
#include <string.h>
#include <unistd.h>

#include "base/amount.h"
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_encrypt_help(void)
{
    return _("encrypt a file, or files and folders for a person (age)\n"
             "\n"
             "usage: safelight encrypt -r RECIPIENT... | -R FILE... | -p [-a] [-o OUT] [IN]\n"
             "       safelight encrypt --pieces DIR --to CONTACT [OPTIONS] PATH...\n"
             "\n"
             "Writes an age v1 file, which `age -d` can also decrypt. If IN is omitted or '-',\n"
             "standard input is read. If OUT is omitted or '-', standard output is written.\n"
             "\n"
             "With --pieces, the files and folders become one tar archive in one age file. It\n"
             "is cut into pieces such as DIR/DIR-3-of-7.age, so give DIR a name that reveals\n"
             "nothing. The recipient opens them in the app, or with decrypt --extract.\n"
             "\n"
             "      --to CONTACT            encrypt to this contact file; compare its code\n"
             "                              aloud. A key that your film revoked is refused\n"
             "  -r, --recipient AGE1...     encrypt to this recipient; may be repeated\n"
             "  -R, --recipients-file FILE  encrypt to each recipient in FILE, one per line;\n"
             "                              lines with # are comments; '-': standard input\n"
             "  -p, --passphrase            encrypt with a passphrase instead\n"
             "  -a, --armor                 write text (PEM) that is safe to send by email\n"
             "  -o, --output OUT            write to OUT, which appears only when complete\n"
             "      --force                 replace OUT if it exists\n"
             "      --pieces DIR            write numbered pieces into the folder DIR\n"
             "      --piece-size SIZE       the most in one piece (default: 1900M)\n"
             "      --reply-to CONTACT      send your own contact file along, for a reply\n"
             "      --dry-run               show the size and the number of pieces only\n");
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

static void show_recipient(struct sl_cli *c, struct sl_json_writer *writer,
                           const struct sl_person_shown *to)
{
    if (to->code[0] == '\0')
        return;
    sl_cli_json_name(writer, "name", "name64", to->name);
    sl_cli_json_verification_code(writer, "words", to->code);
    sl_cli_print_verification_code(&c->out, _("verification code (contact file):"), to->code);
    sl_cli_advise_comparing_codes_aloud(
        &c->out, _("Before you send the encrypted file, call the recipient. Make "
                   "sure that you recognise their voice."));
}

static sl_rc encrypt_as_pieces(struct sl_cli *c, struct sl_pieces_send *job, const char *size,
                               struct sl_err *err)
{
    struct sl_pieces_sent sent = { 0 };

    SL_TRY(sl_cli_get_one_or_more_args(c, "PATH", &job->paths, &job->path_count, err));
    if (size != NULL)
        SL_TRY(sl_cli_parse_size(size, "--piece-size", &job->piece_bytes, err));
    const sl_rc rc = sl_pieces_send(c->sl, job, &sent, err);
    sl_cli_erase_progress(&c->out);
    SL_TRY(rc);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, c->command);
    sl_cli_json_name(writer, "out", "out64", job->encrypt.out);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_json_put_u64(writer, "files", sent.files);
    sl_json_put_u64(writer, "bytes", sent.bytes);
    sl_json_put_u64(writer, "encrypted_bytes", sent.encrypted_bytes);
    sl_json_put_u64(writer, "pieces", sent.pieces);
    sl_cli_print_wrapped(&c->out,
                         job->dry_run ? _("would encrypt into '%s': files %ju (%s), pieces %u\n")
                                      : _("encrypted into '%s': files %ju (%s), pieces %u\n"),
                         sl_cli_escape(job->encrypt.out).text, (uintmax_t)sent.files,
                         sl_amount_format_bytes(sent.bytes).text, sent.pieces);
    show_recipient(c, writer, job->encrypt.recipient_shown);
    return SL_OK;
}

sl_rc sl_cmd_encrypt(struct sl_cli *c, struct sl_err *err)
{
    struct sl_person_shown to = { 0 };
    struct sl_pieces_send pieces = { .encrypt.recipient_shown = &to };
    struct sl_encrypt *job = &pieces.encrypt;
    const char *folder = NULL, *size = NULL;
    const struct sl_cli_option options[] = {
        { "recipient", .letter = 'r', .list = &job->recipients, .count = &job->recipient_count },
        { "recipients-file", .letter = 'R', .list = &job->recipient_files,
          .count = &job->recipient_file_count, .is_path = true },
        { "to", .text = &job->to, .is_path = true },
        { "passphrase", .flag = &job->passphrase, .letter = 'p' },
        { "armor", .flag = &job->armor, .letter = 'a' },
        { "output", .text = &job->out, .letter = 'o', .is_path = true },
        { "force", .flag = &job->force },
        { "pieces", .text = &folder, .is_path = true },
        { "piece-size", .text = &size },
        { "reply-to", .text = &pieces.reply_to, .is_path = true },
        { "dry-run", .flag = &pieces.dry_run, .is_dry_run = true },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    job->at = c->at;
    job->from = c->at.from;
    if (folder != NULL && (job->out != NULL || job->force || job->passphrase || job->armor))
        return sl_fail(err, SL_E_USAGE,
                       _("--pieces cannot be combined with -o, -p, -a or --force"));
    if (folder != NULL) {
        job->out = folder;
        return encrypt_as_pieces(c, &pieces, size, err);
    }
    if (job->to != NULL || size != NULL || pieces.reply_to != NULL || pieces.dry_run)
        return sl_fail(err, SL_E_USAGE,
                       _("--to, --piece-size, --reply-to and --dry-run need --pieces DIR"));
    SL_TRY(sl_cli_get_args(c, 0, 1, "[IN]", &job->in, err));
    SL_TRY(refuse_binary_on_terminal(job, err));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job->out == NULL ? "-" : job->out, err));
    sl_cli_json_name(sl_cli_json_begin(&c->out, c->command), "out", "out64", job->out);
    return sl_encrypt_file(c->sl, job, err);
}
