/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints the estimate and the result of `offload --shrink`.
 */
#include "cli/offload_shrink.h"

#include "base/message.h"
#include "cli/message_json.h"
#include "cli/question.h"

static void write_shrink_problems(struct sl_json_writer *writer, const struct sl_shrink *shrunk,
                                  bool incomplete)
{
    for (size_t i = 0; i < shrunk->problem_count; i++) {
        const struct sl_shrink_problem *problem = &shrunk->problems[i];
        if ((problem->flaw == SL_SHRINK_INCOMPLETE) != incomplete)
            continue;
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "path", "path64", problem->path);
        sl_cli_json_message(writer, "text", problem->why.text);
        sl_cli_message_put(writer, "text_message", problem->why.text, &problem->why.meaning);
        sl_json_put_bool(writer, "unshrunk", problem->flaw == SL_SHRINK_UNSHRUNK);
        sl_json_end(writer);
    }
}

static void write_unsupported_clips(struct sl_json_writer *writer, const struct sl_shrink *shrunk)
{
    sl_json_begin_array(writer, "unsupported");
    for (size_t i = 0; i < shrunk->unsupported_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "path", "path64", shrunk->unsupported[i]);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

void sl_cli_offload_shrink_json(struct sl_json_writer *writer, const struct sl_shrink *shrunk)
{
    if (!shrunk->estimated)
        return;
    sl_json_begin_object(writer, "shrink");
    sl_json_put_u64(writer, "clips", shrunk->clips);
    sl_json_put_u64(writer, "sounds", shrunk->sounds);
    sl_json_put_u64(writer, "seconds", shrunk->seconds);
    sl_json_put_u64(writer, "bytes", shrunk->bytes);
    sl_json_put_bool(writer, "available", shrunk->available);
    if (shrunk->unsupported_count > 0)
        write_unsupported_clips(writer, shrunk);
    sl_json_end(writer);
    if (!shrunk->tried)
        return;
    sl_json_begin_object(writer, "proxies");
    sl_json_put_u64(writer, "made", shrunk->made);
    sl_json_put_bool(writer, "stopped", shrunk->stopped);
    sl_json_begin_array(writer, "without");
    write_shrink_problems(writer, shrunk, false);
    sl_json_end(writer);
    sl_json_begin_array(writer, "incomplete");
    write_shrink_problems(writer, shrunk, true);
    sl_json_end(writer);
    sl_json_end(writer);
}

static void write_trial_json(struct sl_json_writer *writer, const struct sl_shrink_trial *trial)
{
    sl_json_begin_object(writer, "trial");
    sl_json_put_bool(writer, "works", trial->works);
    if (!trial->works)
        sl_cli_json_message(writer, "text", trial->why.text);
    sl_json_put_u64(writer, "clip_bytes", trial->clip_bytes);
    sl_json_put_bool(writer, "has_camera_proxy", trial->has_camera_proxy);
    sl_cli_json_message(writer, "codec", trial->codec);
    sl_json_put_u64(writer, "width", trial->width);
    sl_json_put_u64(writer, "height", trial->height);
    sl_json_put_u64(writer, "frames", trial->frames);
    sl_json_put_u64(writer, "duration_ms", trial->duration_ms);
    sl_json_put_u64(writer, "frames_made", trial->frames_made);
    sl_json_put_u64(writer, "work_ms", trial->work_ms);
    sl_json_end(writer);
}

static void print_trial(struct sl_cli_out *o, const struct sl_shrink_trial *trial)
{
    if (!trial->tried)
        sl_cli_print_wrapped(o, _("this card has no video clip to measure\n"));
    else if (trial->works)
        sl_cli_print_wrapped(
            o, _("measured with the largest clip: %llu frames a second\n"),
            (unsigned long long)(trial->frames_made * 1000 / (trial->work_ms + 1)));
    else
        sl_cli_print_wrapped(o, _("the largest clip cannot be shrunk here: %s\n"), trial->why.text);
}

sl_rc sl_cli_offload_shrink_preview(struct sl_cli *c, const struct sl_offload *job,
                                    const char *card, bool measure, struct sl_err *err)
{
    struct sl_shrink estimate = { 0 };
    struct sl_shrink_trial trial = { 0 };

    SL_TRY(sl_shrink_measure(c->sl, job, card, &estimate, measure ? &trial : NULL, err));
    if (measure)
        print_trial(&c->out, &trial);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "offload");
    sl_json_put_bool(writer, "dry_run", true);
    sl_cli_offload_shrink_json(writer, &estimate);
    if (trial.tried)
        write_trial_json(writer, &trial);
    sl_shrink_clear(&estimate);
    return SL_OK;
}

void sl_cli_offload_shrink_print(struct sl_cli_out *o, const char *roll,
                                 const struct sl_shrink *shrunk)
{
    if (!shrunk->tried || o->json)
        return;
    sl_cli_print_wrapped(o, _("small proxy clips of %s: %llu\n"), sl_cli_escape(roll).text,
                         (unsigned long long)shrunk->made);
    (void)sl_cli_flush(o, NULL); /* That line says which card the following clips are on. */
    for (size_t i = 0; i < shrunk->problem_count; i++) {
        const struct sl_shrink_problem *problem = &shrunk->problems[i];
        sl_cli_print_wrapped_stderr(
            o,
            problem->flaw == SL_SHRINK_NO_PROXY ? _("no proxy clip for '%s': %s")
            : problem->flaw == SL_SHRINK_UNSHRUNK
                ? _("no small proxy clip for '%s', so a larger file goes early: %s")
                : _("the proxy clip for '%s' is incomplete: %s"),
            sl_cli_escape(problem->path).text, problem->why.text);
        sl_cli_print_stderr(o, "\n");
    }
    if (shrunk->stopped)
        sl_cli_print_wrapped_stderr(o,
                                    _("to make the remaining proxy clips of %s, run the same "
                                      "offload again before you format the card\n"),
                                    sl_cli_escape(roll).text);
}
