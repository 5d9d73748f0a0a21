/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight letter names: anyone can count the encrypted names for a joint letter. The publisher
 * decrypts them, records each person's confirmation, and writes the list. Names are shown only on
 * request.
 */
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "cli/letter.h"
#include "cli/question.h"

struct name_printer {
    struct sl_cli *cli;
    struct sl_json_writer *writer;
    bool explained;
};

/* ---- counting the encrypted names ---- */

static void write_name_counts_json(struct sl_json_writer *writer,
                                   const struct sl_joint_counted *result)
{
    sl_json_put_string(writer, "sha256", result->sha256);
    sl_json_put_u64(writer, "promised", result->promised);
    sl_json_put_u64(writer, "sealed", result->encrypted);
    sl_json_put_bool(writer, "may_open", result->encrypted >= result->promised);
    sl_json_put_u64(writer, "copies", result->copies);
    sl_json_put_u64(writer, "damaged", result->damaged);
    sl_json_put_u64(writer, "others", result->others);
}

static void print_name_counts(struct sl_cli_out *o, const struct sl_joint_counted *result)
{
    sl_cli_print(
        o,
        result->encrypted >= result->promised
            ? N_("%u name; that is enough for the trustees to unlock the joint letter's names\n",
                 "%u names; that is enough for the trustees to unlock the joint letter's names\n",
                 result->encrypted)
            : N_("%u name; too few have signed, so the joint letter's names stay encrypted\n",
                 "%u names; too few have signed, so the joint letter's names stay encrypted\n",
                 result->encrypted),
        result->encrypted);
    sl_cli_print(o,
                 _("  signers needed before the joint letter's names may be decrypted: %u; "
                   "duplicates (counted once): %u; damaged: %u\n"),
                 result->promised, result->copies, result->damaged);
    if (result->signers_fingerprint[0] != '\0')
        sl_cli_print_wrapped(
            o, _("  the letter is verified by the signers file with this fingerprint: %s\n"),
            result->signers_fingerprint);
    else
        sl_cli_print_wrapped(
            o, "%s",
            _("  the letter's signatures were not checked: there is no signers file "
              "(VOICE.txt) next to it\n"));
    if (result->encrypted >= result->promised)
        sl_cli_print_wrapped(
            o, "%s",
            _("  whether the names on the letter are genuine can be checked only after "
              "they are decrypted\n"));
}

static sl_rc count_encrypted_names(struct sl_cli *c, const struct sl_cli_letter_names_args *args,
                                   struct sl_err *err)
{
    const struct sl_joint_count job = { args->job.folder, args->job.letter, args->signers_file };
    struct sl_joint_counted result;

    sl_rc rc = sl_count_joint_names(c->sl, &job, &result, err);
    if (result.promised == 0)
        return rc;
    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&c->out, "letter", "names");
    print_name_counts(&c->out, &result);
    write_name_counts_json(writer, &result);
    sl_json_put_string(writer, "voice_digits", result.signers_fingerprint);
    return rc;
}

/* ---- printing the decrypted names ---- */

static const char *confirmation_advice_text(void)
{
    return _(
        "Ask each person who signed the letter to confirm, and make sure that it is really\n"
        "that person: anyone can send a known name with their own phone number. You might say:\n");
}

static const char *confirmation_question_text(void)
{
    return _("Enough people have signed. Do you still agree? Names cannot be removed later.");
}

static const char *signer_status_name(const struct sl_joint_line *signer)
{
    switch (signer->answer) {
    case SL_JOINT_KEPT: return signer->twice ? "twice" : "kept";
    case SL_JOINT_ANOTHER: return "kept";
    case SL_JOINT_STRUCK: return "struck";
    default: return "waits";
    }
}

static sl_rc print_joint_letter_signer(void *ctx, const struct sl_joint_line *signer,
                                       struct sl_err *err)
{
    struct name_printer *printer = ctx;
    struct sl_cli_out *o = &printer->cli->out;

    sl_cli_print(o, "%s  %-6s  %s\n", signer->id, signer_status_name(signer), signer->name);
    sl_cli_print(o, _("                      contact: %s\n"), signer->reach);
    if (signer->like != NULL)
        sl_cli_print(o, _("                      similar to %s (%s): %s\n"), signer->like->id,
                     signer_status_name(signer->like), signer->like->name);
    sl_json_begin_object(printer->writer, NULL);
    sl_json_put_string(printer->writer, "id", signer->id);
    sl_json_put_string(printer->writer, "name", signer->name);
    sl_json_put_string(printer->writer, "reach", signer->reach);
    sl_json_put_string(printer->writer, "is", signer_status_name(signer));
    sl_json_put_string(printer->writer, "like", signer->like != NULL ? signer->like->id : "");
    sl_json_end(printer->writer);
    return sl_cli_flush_if_full(o, err);
}

/* ---- asking about each name at a terminal ---- */

static const char *const ANSWERS[] = {
    [SL_JOINT_WAITS] = "later",
    [SL_JOINT_KEPT] = "keep",
    [SL_JOINT_ANOTHER] = "another",
    [SL_JOINT_STRUCK] = "strike",
};

/* Accepts one of ANSWERS, or any prefix of it. */
static sl_rc parse_signer_decision(void *ctx, const char *typed, struct sl_err *err)
{
    enum sl_joint_answer *answer = ctx;

    for (unsigned i = 0; i < sizeof ANSWERS / sizeof *ANSWERS; i++)
        if (typed[0] != '\0' && strncasecmp(ANSWERS[i], typed, strlen(typed)) == 0) {
            *answer = (enum sl_joint_answer)i;
            return SL_OK;
        }
    return sl_fail(
        err, SL_E_USAGE,
        _("type keep (the name stays on the letter), strike (remove the name), or later"));
}

static sl_rc ask_signer_decision(void *ctx, const struct sl_joint_line *signer,
                                 enum sl_joint_answer *ret, struct sl_err *err)
{
    struct name_printer *printer = ctx;
    struct sl_cli_out *o = &printer->cli->out;
    enum sl_joint_answer answer = SL_JOINT_WAITS;
    char typed[SL_CLI_ANSWER_BYTES];

    if (!printer->explained)
        sl_cli_print_wrapped_stderr(o, "%s  %s\n%s", confirmation_advice_text(),
                                    confirmation_question_text(),
                                    _("Each answer is saved at once, so Ctrl-C loses nothing.\n"));
    printer->explained = true;
    sl_cli_print_stderr(o, "\n%s\n  %s\n", signer->name, signer->reach);
    if (signer->like != NULL)
        sl_cli_print_stderr(o, _("  may be the same person as (%s): %s, %s\n"),
                            signer_status_name(signer->like), signer->like->name,
                            signer->like->reach);
    SL_TRY(sl_cli_ask(
        printer->cli,
        signer->twice
            ? _("two similar names are on the joint letter: type strike (remove this one), "
                "another (they are two people), or later")
            : _("type keep (this signer confirmed), strike (remove the name), or later"),
        ANSWERS[SL_JOINT_WAITS], parse_signer_decision, &answer, typed, err));
    if (answer != SL_JOINT_WAITS)
        *ret = answer;
    return SL_OK;
}

/* ---- keeping, removing and listing names ---- */

static void report_name_totals(struct name_printer *printer,
                               const struct sl_cli_letter_names_args *args,
                               const struct sl_joint_named *result)
{
    struct sl_cli_out *o = &printer->cli->out;

    sl_cli_print(o,
                 _("names on the joint letter: kept %u, possible duplicates %u, removed %u, still "
                   "to be asked %u; promised minimum %u\n"),
                 result->kept, result->twice, result->struck, result->waiting,
                 result->counted.promised);
    if (result->repeated + result->strange > 0)
        sl_cli_print_wrapped(
            o, _("  names left out: exact duplicates %u, unreadable or for another letter %u\n"),
            result->repeated, result->strange);
    if (args->list && result->waiting > 0 &&
        result->kept + result->twice + result->waiting >= result->counted.promised)
        sl_cli_print_wrapped(o, "%s  %s\n", confirmation_advice_text(),
                             confirmation_question_text());
    if (result->written)
        sl_cli_print_wrapped(
            o, _("the list '%s' has %u names. Ask the trustees to sign it: safelight sign %s\n"),
            sl_cli_escape(args->job.out).text, result->kept, sl_shell_quoted(args->job.out).text);
    sl_json_put_u64(printer->writer, "strange", result->strange);
    sl_json_put_u64(printer->writer, "repeated", result->repeated);
    sl_json_put_u64(printer->writer, "waiting", result->waiting);
    sl_json_put_u64(printer->writer, "kept", result->kept);
    sl_json_put_u64(printer->writer, "twice", result->twice);
    sl_json_put_u64(printer->writer, "struck", result->struck);
    sl_cli_json_name(printer->writer, "out", "out64", result->written ? args->job.out : NULL);
}

sl_rc sl_cli_letter_names(struct sl_cli *c, struct sl_cli_letter_names_args *args,
                          struct sl_err *err)
{
    struct sl_joint_names *job = &args->job;
    const bool has_decisions =
        job->keep.count + job->another.count + job->strike.count > 0 || job->strike_rest;
    struct sl_joint_named result;

    SL_TRY(sl_cli_get_args(c, 1, 1, "DIR", &job->folder, err));
    if (!has_decisions && !args->list && job->out == NULL)
        return count_encrypted_names(c, args, err);
    if (args->signers_file != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("--voice FILE is only for counting a joint letter's names: omit it to "
                         "list, keep or remove names"));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job->out, err));
    struct name_printer printer = { .cli = c,
                                    .writer =
                                        sl_cli_json_begin_subcommand(&c->out, "letter", "names") };
    job->at = c->at;
    job->ctx = &printer;
    job->each = args->list ? print_joint_letter_signer : NULL;
    job->ask =
        !has_decisions && !args->list && sl_cli_can_ask(&c->out) ? ask_signer_decision : NULL;
    if (args->list)
        sl_json_begin_array(printer.writer, "names");
    sl_rc rc = sl_decrypt_joint_names(c->sl, job, &result, err);
    if (args->list)
        sl_json_end(printer.writer);
    if (result.counted.promised > 0)
        write_name_counts_json(printer.writer, &result.counted);
    if (result.decrypted)
        report_name_totals(&printer, args, &result);
    return rc;
}
