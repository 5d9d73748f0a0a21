/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight testimony add: submits testimony. Warns the witness what not to write, and which traces
 * remain on this machine.
 */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "cli/question.h"
#include "cli/testimony.h"

struct adding {
    struct sl_cli_out *out;
    struct sl_json_pen *pen;
};

static sl_rc each(void *who, const struct sl_record_added *one, struct sl_err *err)
{
    struct adding *a = who;

    sl_cli_print(a->out,
                 one->waits ? _("testimony %.12s is encrypted, and waiting here to be sent\n")
                            : _("testimony %.12s was submitted\n"),
                 one->id);
    sl_json_object(a->pen, NULL);
    sl_json_word(a->pen, "id", one->id);
    sl_json_u64(a->pen, "text_bytes", one->text_bytes);
    sl_json_u64(a->pen, "files", one->files);
    sl_json_bool(a->pen, "waits", one->waits);
    sl_json_end(a->pen);
    return sl_cli_drain(a->out, err);
}

static bool types(const struct sl_record_add *job)
{
    bool any = job->file_count == 0;

    for (size_t i = 0; i < job->file_count; i++)
        any |= strcmp(job->files[i], "-") == 0;
    return any && isatty(0) == 1;
}

static void explain(struct sl_cli *c)
{
    sl_cli_explain(&c->out,
                   _("Are you safe now? If not, this can wait. What happened? Write as much or as "
                     "little as you like. Do not write any names, not even your own, or where "
                     "anyone lives or hides. To finish, press Ctrl-D on an empty line.\n"));
    if (sl_on_windows)
        sl_cli_explain(&c->out, _("After Ctrl-D, press Enter.\n"));
}

/* Nothing of ours is left; what others keep is named. */
static void tell_left(struct sl_cli *c, const struct sl_record_add *job, bool typed)
{
    if (typed)
        sl_cli_sentence(&c->out, "%s",
                        _("What you typed is still visible in this window: close it.\n"));
    for (size_t i = 0; i < job->file_count; i++)
        if (strcmp(job->files[i], "-") != 0)
            sl_cli_sentence(&c->out,
                            _("'%s' is still on this machine: delete it yourself. A phone or an "
                              "SSD may keep a copy.\n"),
                            sl_cli_show(job->files[i]).text);
}

/* Before, not after: a statement is a confession, too, in the wrong hands. */
static sl_rc warn_of_statement(struct sl_cli *c, const char *reader, struct sl_err *err)
{
    sl_cli_explain(
        &c->out,
        _("Anyone who gets this statement by force can use it as your own admission that you knew "
          "about the film. The safest statement is one that is never written.\n"));
    if (strcmp(reader, "trustees") != 0 || !sl_cli_can_ask(&c->out))
        return SL_OK;
    return sl_cli_last_yes(
        c, _("if you are silenced, may the trustees show your statement? Type yes"), err);
}

/* The first is this person's alone. */
const char *sl_cli_record_memory(void)
{
    const char *own = getenv("XDG_RUNTIME_DIR");

    return own != NULL && own[0] == '/' ? own : "/dev/shm";
}

sl_rc sl_cli_record_add(struct sl_cli *c, const struct sl_cli_record *w, struct sl_err *err)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, c->command);
    struct adding a = { &c->out, pen };
    struct sl_record_add job = { .at = c->at,
                                 .locker = w->to,
                                 .about = w->about,
                                 .reader = w->reader,
                                 .memory = sl_cli_record_memory() };

    if (optind < c->argc)
        SL_TRY(sl_cli_all_words(c, "FILE...", &job.files, &job.file_count, err));
    job.typed = types(&job);
    if (job.reader != NULL && c->at.kit == NULL)
        SL_TRY(warn_of_statement(c, job.reader, err));
    if (job.typed)
        explain(c);
    sl_json_array(pen, "told");
    sl_rc rc = sl_record_tell(c->sl, &job, each, &a, err);
    sl_json_end(pen);
    if (rc == SL_OK || rc == SL_E_UNSAFE)
        tell_left(c, &job, job.typed);
    return rc;
}
