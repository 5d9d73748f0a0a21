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

struct showing {
    struct sl_cli *cli;
    struct sl_json_pen *pen;
    bool explained;
};

/* ---- counting ---- */

static void pen_counted(struct sl_json_pen *pen, const struct sl_joint_counted *got)
{
    sl_json_word(pen, "sha256", got->sha256);
    sl_json_u64(pen, "promised", got->promised);
    sl_json_u64(pen, "sealed", got->sealed);
    sl_json_bool(pen, "may_open", got->sealed >= got->promised);
    sl_json_u64(pen, "copies", got->copies);
    sl_json_u64(pen, "damaged", got->damaged);
    sl_json_u64(pen, "others", got->others);
}

static void print_counted(struct sl_cli_out *o, const struct sl_joint_counted *got)
{
    sl_cli_print(
        o,
        got->sealed >= got->promised
            ? N_("%u name; that is enough for the trustees to unlock the joint letter's names\n",
                 "%u names; that is enough for the trustees to unlock the joint letter's names\n",
                 got->sealed)
            : N_("%u name; too few have signed, so the joint letter's names stay encrypted\n",
                 "%u names; too few have signed, so the joint letter's names stay encrypted\n",
                 got->sealed),
        got->sealed);
    sl_cli_print(o,
                 _("  signers needed before the joint letter's names may be decrypted: %u; "
                   "duplicates (counted once): %u; damaged: %u\n"),
                 got->promised, got->copies, got->damaged);
    if (got->voice_digits[0] != '\0')
        sl_cli_sentence(
            o, _("  the letter is verified by the signers file with this fingerprint: %s\n"),
            got->voice_digits);
    else
        sl_cli_sentence(o, "%s",
                        _("  the letter's signatures were not checked: there is no signers file "
                          "(VOICE.txt) next to it\n"));
    if (got->sealed >= got->promised)
        sl_cli_sentence(o, "%s",
                        _("  whether the names on the letter are genuine can be checked only after "
                          "they are decrypted\n"));
}

static sl_rc count(struct sl_cli *c, const struct sl_cli_names *w, struct sl_err *err)
{
    const struct sl_joint_count job = { w->job.folder, w->job.letter, w->voice };
    struct sl_joint_counted got;

    sl_rc rc = sl_count_joint_names(c->sl, &job, &got, err);
    if (got.promised == 0)
        return rc;
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "letter", "names");
    print_counted(&c->out, &got);
    pen_counted(pen, &got);
    sl_json_word(pen, "voice_digits", got.voice_digits);
    return rc;
}

/* ---- each name ---- */

static const char *how_to_ask(void)
{
    return _(
        "Ask each person who signed the letter to confirm, and make sure that it is really\n"
        "that person: anyone can send a known name with their own phone number. You might say:\n");
}

static const char *question(void)
{
    return _("Enough people have signed. Do you still agree? Names cannot be removed later.");
}

static const char *word_of(const struct sl_joint_line *line)
{
    switch (line->answer) {
    case SL_JOINT_KEPT: return line->twice ? "twice" : "kept";
    case SL_JOINT_ANOTHER: return "kept";
    case SL_JOINT_STRUCK: return "struck";
    default: return "waits";
    }
}

static sl_rc each(void *who, const struct sl_joint_line *line, struct sl_err *err)
{
    struct showing *s = who;
    struct sl_cli_out *o = &s->cli->out;

    sl_cli_print(o, "%s  %-6s  %s\n", line->id, word_of(line), line->name);
    sl_cli_print(o, _("                      contact: %s\n"), line->reach);
    if (line->like != NULL)
        sl_cli_print(o, _("                      similar to %s (%s): %s\n"), line->like->id,
                     word_of(line->like), line->like->name);
    sl_json_object(s->pen, NULL);
    sl_json_word(s->pen, "id", line->id);
    sl_json_word(s->pen, "name", line->name);
    sl_json_word(s->pen, "reach", line->reach);
    sl_json_word(s->pen, "is", word_of(line));
    sl_json_word(s->pen, "like", line->like != NULL ? line->like->id : "");
    sl_json_end(s->pen);
    return sl_cli_drain(o, err);
}

/* ---- at a terminal ---- */

static const char *const ANSWERS[] = {
    [SL_JOINT_WAITS] = "later",
    [SL_JOINT_KEPT] = "keep",
    [SL_JOINT_ANOTHER] = "another",
    [SL_JOINT_STRUCK] = "strike",
};

/* The word, or its beginning. */
static sl_rc read_answer(void *who, const char *typed, struct sl_err *err)
{
    enum sl_joint_answer *answer = who;

    for (unsigned i = 0; i < sizeof ANSWERS / sizeof *ANSWERS; i++)
        if (typed[0] != '\0' && strncasecmp(ANSWERS[i], typed, strlen(typed)) == 0) {
            *answer = (enum sl_joint_answer)i;
            return SL_OK;
        }
    return sl_fail(
        err, SL_E_USAGE,
        _("type keep (the name stays on the letter), strike (remove the name), or later"));
}

static sl_rc ask(void *who, const struct sl_joint_line *line, enum sl_joint_answer *ret,
                 struct sl_err *err)
{
    struct showing *s = who;
    struct sl_cli_out *o = &s->cli->out;
    enum sl_joint_answer answer = SL_JOINT_WAITS;
    char typed[SL_CLI_TYPED];

    if (!s->explained)
        sl_cli_explain(o, "%s  %s\n%s", how_to_ask(), question(),
                       _("Each answer is saved at once, so Ctrl-C loses nothing.\n"));
    s->explained = true;
    sl_cli_tell(o, "\n%s\n  %s\n", line->name, line->reach);
    if (line->like != NULL)
        sl_cli_tell(o, _("  may be the same person as (%s): %s, %s\n"), word_of(line->like),
                    line->like->name, line->like->reach);
    SL_TRY(sl_cli_question(
        s->cli,
        line->twice ? _("two similar names are on the joint letter: type strike (remove this one), "
                        "another (they are two people), or later")
                    : _("type keep (this signer confirmed), strike (remove the name), or later"),
        ANSWERS[SL_JOINT_WAITS], read_answer, &answer, typed, err));
    if (answer != SL_JOINT_WAITS)
        *ret = answer;
    return SL_OK;
}

/* ---- keeping, striking, listing ---- */

static void show_named(struct showing *s, const struct sl_cli_names *w,
                       const struct sl_joint_named *got)
{
    struct sl_cli_out *o = &s->cli->out;

    sl_cli_print(o,
                 _("names on the joint letter: kept %u, possible duplicates %u, removed %u, still "
                   "to be asked %u; promised minimum %u\n"),
                 got->kept, got->twice, got->struck, got->waiting, got->counted.promised);
    if (got->repeated + got->strange > 0)
        sl_cli_sentence(
            o, _("  names left out: exact duplicates %u, unreadable or for another letter %u\n"),
            got->repeated, got->strange);
    if (w->list && got->waiting > 0 &&
        got->kept + got->twice + got->waiting >= got->counted.promised)
        sl_cli_sentence(o, "%s  %s\n", how_to_ask(), question());
    if (got->written)
        sl_cli_sentence(
            o, _("the list '%s' has %u names. Ask the trustees to sign it: safelight sign %s\n"),
            sl_cli_show(w->job.out).text, got->kept, sl_typed(w->job.out).text);
    sl_json_u64(s->pen, "strange", got->strange);
    sl_json_u64(s->pen, "repeated", got->repeated);
    sl_json_u64(s->pen, "waiting", got->waiting);
    sl_json_u64(s->pen, "kept", got->kept);
    sl_json_u64(s->pen, "twice", got->twice);
    sl_json_u64(s->pen, "struck", got->struck);
    sl_cli_pen_name(s->pen, "out", "out64", got->written ? w->job.out : NULL);
}

sl_rc sl_cli_letter_names(struct sl_cli *c, struct sl_cli_names *w, struct sl_err *err)
{
    struct sl_joint_names *job = &w->job;
    const bool said =
        job->keep.count + job->another.count + job->strike.count > 0 || job->strike_rest;
    struct sl_joint_named got;

    SL_TRY(sl_cli_words(c, 1, 1, "DIR", &job->folder, err));
    if (!said && !w->list && job->out == NULL)
        return count(c, w, err);
    if (w->voice != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("--voice FILE is only for counting a joint letter's names: omit it to "
                         "list, keep or remove names"));
    SL_TRY(sl_cli_take_stdout(&c->out, job->out, err));
    struct showing s = { .cli = c, .pen = sl_cli_pen_what(&c->out, "letter", "names") };
    job->at = c->at;
    job->who = &s;
    job->each = w->list ? each : NULL;
    job->ask = !said && !w->list && sl_cli_can_ask(&c->out) ? ask : NULL;
    if (w->list)
        sl_json_array(s.pen, "names");
    sl_rc rc = sl_open_joint_names(c->sl, job, &got, err);
    if (w->list)
        sl_json_end(s.pen);
    if (got.counted.promised > 0)
        pen_counted(s.pen, &got.counted);
    if (got.opened)
        show_named(&s, w, &got);
    return rc;
}
