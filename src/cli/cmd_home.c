/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight home: creates another home for a production (write-only for the set, or a full copy for
 * abroad), or deletes this home's journal cache.
 */

#include "base/say.h"
#include "cli/cmd.h"

const char *sl_cli_home_page(void)
{
    return _("make a home for the set or for abroad; forget what was read\n"
             "\n"
             "usage: safelight home on-set --out DIR [--locker NAME]...\n"
             "       safelight home abroad --out DIR [--alias NAME]\n"
             "       safelight home forget\n"
             "\n"
             "A home on set holds recipients, keepers and a signing key of its own: it can\n"
             "only write. A home abroad reads what this one reads. DIR must not exist, or be\n"
             "empty; carry it where it belongs.\n"
             "\n"
             "A home keeps what it has read of the journal. Before a border, forget it: the\n"
             "next command reads it again from keepers. Nobody is asked for a passphrase.\n"
             "\n"
             "      --out DIR                   folder of the new home\n"
             "      --locker NAME               on set: a locker it may write to (else all)\n"
             "      --alias NAME                what the journal calls its author\n"
             "      --new-passphrase-file FILE  passphrase of the new home: one line of FILE\n"
             "      --new-passphrase-fd N       ... the next line of descriptor N\n"
             "      --new-passphrase-command C  ... the one line that C prints\n"
             "      --new-no-passphrase         keep the new home's keys without one\n");
}

enum { ON_SET, ABROAD, FORGET };
static const char *const KINDS[] = { "on-set", "abroad", "forget", NULL };

static sl_rc judge(const struct sl_home_make *job, struct sl_err *err)
{
    if (job->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("home wants --out DIR: where the new one is made"));
    if (job->kind == SL_HOME_ABROAD && job->locker_count > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("a home abroad reads what this one reads: --locker is for on-set"));
    return SL_OK;
}

static sl_rc forget(struct sl_cli *c, const struct sl_home_make *job, struct sl_err *err)
{
    struct sl_home_forgotten gone;

    if (job->out != NULL || job->alias != NULL || job->locker_count > 0)
        return sl_fail(err, SL_E_USAGE, _("home forget makes no home: it takes no options"));
    SL_TRY(sl_home_forget(c->sl, &c->at, &gone, err));
    if (gone.files == 0)
        sl_cli_print(&c->out, _("there is nothing to forget: this home has read nothing\n"));
    else
        sl_cli_print(&c->out, _("forgotten: %s that this home had read of the journal\n"),
                     sl_amount_of(gone.bytes).text);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "home");
    sl_json_word(pen, "kind", KINDS[FORGET]);
    sl_json_u64(pen, "productions", gone.productions);
    sl_json_u64(pen, "files", gone.files);
    sl_json_u64(pen, "bytes", gone.bytes);
    return SL_OK;
}

sl_rc sl_cli_home(struct sl_cli *c, struct sl_err *err)
{
    struct sl_home_make job = { .new_from.fd = -1 };
    const struct sl_cli_option own[] = {
        { "out", .word = &job.out },
        { "locker", .list = &job.lockers, .count = &job.locker_count },
        { "alias", .word = &job.alias },
        SL_CLI_NEW_ROWS(&job),
        { 0 },
    };
    unsigned kind = ON_SET;

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_fits_new(&job.new_from, job.new_no_passphrase, err));
    SL_TRY(sl_cli_which(c, KINDS, &kind, err));
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    job.at = c->at;
    if (kind == FORGET)
        return forget(c, &job, err);
    job.kind = kind == ON_SET ? SL_HOME_ON_SET : SL_HOME_ABROAD;
    SL_TRY(judge(&job, err));
    SL_TRY(sl_home_make_one(c->sl, &job, err));

    sl_cli_print(&c->out,
                 job.kind == SL_HOME_ON_SET
                     ? _("a home that can only write is in '%s'\n")
                     : _("a home that reads what this one reads is in '%s'\n"),
                 sl_cli_show(job.out).text);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "home");
    sl_json_word(pen, "kind", KINDS[kind]);
    sl_cli_pen_name(pen, "out", "out64", job.out);
    return SL_OK;
}
