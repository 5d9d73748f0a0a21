/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight decrypt: decrypts an age file, as `age -d` does, or unpacks its pieces.
 */
#include "base/amount.h"
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_decrypt_help(void)
{
    return _("decrypt a file, or open pieces that you were sent (age)\n"
             "\n"
             "usage: safelight decrypt [-i IDENTITY]... [-o OUT] [IN]\n"
             "       safelight decrypt --extract DIR [-i IDENTITY]... [--dry-run] PATH...\n"
             "\n"
             "Decrypts an age v1 file, armored or not. If the file was encrypted with a\n"
             "passphrase, decrypt asks for it, or reads it from --passphrase-file or a related\n"
             "option. If IN is omitted or '-', standard input is read. If OUT is omitted or\n"
             "'-', standard output is written.\n"
             "\n"
             "--extract saves the content of pieces, or of files from hand-over, in the folder\n"
             "DIR. PATH is such a file, or a folder of them. The key is your key folder's,\n"
             "unless you give -i. No file is replaced, and a second run continues the first.\n"
             "Encryption does not prove who sent the files.\n"
             "\n"
             "  -i, --identity FILE  private keys (AGE-SECRET-KEY-1...), one per line, as\n"
             "                       age-keygen writes them, or such a file encrypted with a\n"
             "                       passphrase; may be repeated; '-': standard input\n"
             "  -o, --output OUT     write to OUT, which appears only when complete; if IN is\n"
             "                       damaged, its intact beginning is left as OUT.part\n"
             "      --force          replace OUT if it exists\n"
             "      --extract DIR    unpack into the folder DIR\n"
             "      --dry-run        only check that no piece is missing; needs no key\n");
}

struct missing_pieces {
    struct sl_cli_out *out;
    struct sl_json_writer *writer;
};

static void show_missing_piece(void *ctx, const char *name)
{
    const struct missing_pieces *list = ctx;

    sl_json_put_string(list->writer, NULL, sl_cli_escape(name).text);
    sl_cli_print(list->out, _("missing: %s\n"), sl_cli_escape(name).text);
}

static void print_opened(struct sl_cli_out *out, const struct sl_pieces_open *job,
                         const struct sl_pieces_opened *opened)
{
    if (job->dry_run)
        sl_cli_print_wrapped(out, _("would open into '%s': pieces %ju (%s)\n"),
                             sl_cli_escape(job->decrypt.out).text, (uintmax_t)opened->pieces,
                             sl_amount_format_bytes(opened->encrypted_bytes).text);
    else
        sl_cli_print_wrapped(out,
                             _("saved in '%s': files %ju (%s)\n"
                               "Encryption does not prove who sent them.\n"),
                             sl_cli_escape(job->decrypt.out).text, (uintmax_t)opened->files,
                             sl_amount_format_bytes(opened->bytes).text);
    if (!opened->numbered)
        sl_cli_print_wrapped(out, "%s",
                             _("A file has no number such as 3-of-7, so ask the sender whether "
                               "more files belong to it.\n"));
}

static sl_rc extract_pieces(struct sl_cli *c, struct sl_pieces_open *job, struct sl_err *err)
{
    struct sl_pieces_opened opened = { 0 };

    SL_TRY(sl_cli_get_one_or_more_args(c, "PATH", &job->paths, &job->path_count, err));
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, c->command);
    struct missing_pieces missing = { &c->out, writer };
    job->at = c->at;
    job->missing = show_missing_piece;
    job->ctx = &missing;
    sl_json_begin_array(writer, "missing");
    const sl_rc rc = sl_pieces_open(c->sl, job, &opened, err);
    sl_json_end(writer);
    sl_cli_erase_progress(&c->out);
    sl_cli_json_name(writer, "out", "out64", job->decrypt.out);
    sl_cli_json_name(writer, "name", "name64", opened.name);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_json_put_bool(writer, "numbered", opened.numbered);
    sl_json_put_u64(writer, "pieces", opened.pieces);
    sl_json_put_u64(writer, "encrypted_bytes", opened.encrypted_bytes);
    SL_TRY(rc);
    sl_json_put_u64(writer, "files", opened.files);
    sl_json_put_u64(writer, "bytes", opened.bytes);
    if (opened.reply_contact[0] != '\0')
        sl_json_put_string(writer, "reply_contact", opened.reply_contact);
    print_opened(&c->out, job, &opened);
    return SL_OK;
}

sl_rc sl_cmd_decrypt(struct sl_cli *c, struct sl_err *err)
{
    struct sl_pieces_open pieces = { 0 };
    struct sl_decrypt *job = &pieces.decrypt;
    const char *folder = NULL;
    const struct sl_cli_option options[] = {
        { "identity", .letter = 'i', .list = &job->identity_files,
          .count = &job->identity_file_count, .is_path = true },
        { "output", .text = &job->out, .letter = 'o', .is_path = true },
        { "force", .flag = &job->force },
        { "extract", .text = &folder, .is_path = true },
        { "dry-run", .flag = &pieces.dry_run, .is_dry_run = true },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    job->from = c->at.from;
    if (folder != NULL && (job->out != NULL || job->force))
        return sl_fail(err, SL_E_USAGE, _("--extract cannot be combined with -o or --force"));
    if (folder != NULL) {
        job->out = folder;
        return extract_pieces(c, &pieces, err);
    }
    if (pieces.dry_run)
        return sl_fail(err, SL_E_USAGE, _("--dry-run needs --extract DIR"));
    SL_TRY(sl_cli_get_args(c, 0, 1, "[IN]", &job->in, err));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job->out == NULL ? "-" : job->out, err));
    sl_cli_json_name(sl_cli_json_begin(&c->out, c->command), "out", "out64", job->out);
    return sl_decrypt_file(c->sl, job, err);
}
