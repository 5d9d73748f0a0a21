/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight home: creates another home for a production (write-only for the set, or a full copy for
 * abroad), or deletes this home's journal cache.
 */

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_home_page(void)
{
    return _("make another key folder, or delete the journal cache\n"
             "\n"
             "usage: safelight home on-set --out DIR [--locker NAME]...\n"
             "       safelight home abroad --out DIR [--alias NAME]\n"
             "       safelight home forget\n"
             "\n"
             "A key folder (home) holds your productions and keys. An on-set key folder holds\n"
             "the lockers' public keys, the keepers and its own signing key: it can only\n"
             "write. A key folder for abroad can read everything that this one can. DIR must\n"
             "be new or empty; carry it to where it is needed.\n"
             "\n"
             "A key folder caches the journal entries that it has read. Before you cross a\n"
             "border, delete that cache with forget. The next command reads the journal from\n"
             "the keepers again. forget needs no passphrase.\n"
             "\n"
             "      --out DIR                   where to create the new key folder\n"
             "      --locker NAME               on-set: a locker that it may write to\n"
             "                                  (default: all)\n"
             "      --alias NAME                its name as an author in the journal\n"
             "      --new-passphrase-file FILE  new passphrase: the single line of FILE\n"
             "      --new-passphrase-fd N       ... the next line of file descriptor N\n"
             "      --new-passphrase-command C  ... the single line that C prints\n"
             "      --new-no-passphrase         store the new keys without a passphrase\n");
}

enum { ON_SET, ABROAD, FORGET };
static const char *const KINDS[] = { "on-set", "abroad", "forget", NULL };

static sl_rc judge(const struct sl_home_make *job, struct sl_err *err)
{
    if (job->out == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("--out DIR is missing: where to create the new key folder"));
    if (job->kind == SL_HOME_ABROAD && job->locker_count > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("--locker is only for `safelight home on-set`: `home abroad` makes a copy "
                         "of this key folder, and that copy cannot be limited to some lockers"));
    return SL_OK;
}

static sl_rc forget(struct sl_cli *c, const struct sl_home_make *job, struct sl_err *err)
{
    struct sl_home_forgotten gone;

    if (job->out != NULL || job->alias != NULL || job->locker_count > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("`safelight home forget`, which deletes this key folder's local copy of "
                         "the journal, takes no options"));
    SL_TRY(sl_home_forget(c->sl, &c->at, &gone, err));
    if (gone.files == 0)
        sl_cli_print(&c->out, _("nothing to delete: this key folder has no journal cache\n"));
    else
        sl_cli_print(&c->out, _("deleted %s of journal cache from this key folder\n"),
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
                     ? _("a write-only key folder was created in '%s'\n")
                     : _("a new key folder was created in '%s': it can read everything that your "
                         "current key folder can read\n"),
                 sl_cli_show(job.out).text);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "home");
    sl_json_word(pen, "kind", KINDS[kind]);
    sl_cli_pen_name(pen, "out", "out64", job.out);
    return SL_OK;
}
