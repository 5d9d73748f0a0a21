/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight acks: the administrator imports acknowledgements from trustees who cannot reach a
 * keeper.
 */
#include <stdlib.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "cli/cmd.h"

const char *sl_cli_acks_page(void)
{
    return _("import trustees' acknowledgements that came as files\n"
             "\n"
             "usage: safelight acks [--in] FILE...\n"
             "\n"
             "For the administrator. Each FILE was written by\n"
             "`safelight trustee accept --out FILE` or by `trustee voice`. It is checked, and\n"
             "then added to the journal in that trustee's name.\n"
             "\n"
             "      --in FILE   an acknowledgement (may be repeated)\n");
}

static void show(struct sl_cli *c, const char *const *files, size_t count,
                 const struct sl_ack_taken *taken)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "acks");

    sl_json_array(pen, "acks");
    for (size_t i = 0; i < count; i++) {
        struct sl_cli_shown alias = sl_cli_show(taken[i].alias), file = sl_cli_show(files[i]);
        if (!taken[i].accepted)
            sl_cli_print(&c->out,
                         taken[i].known
                             ? _("'%s': trustee '%s' can sign texts for the film-makers (already "
                                 "recorded)\n")
                             : _("'%s': trustee '%s' can sign texts for the film-makers\n"),
                         file.text, alias.text);
        else
            sl_cli_print(
                &c->out,
                taken[i].known
                    ? _("'%s': trustee '%s' has accepted the invitation (already recorded)\n")
                    : _("'%s': trustee '%s' has accepted the invitation\n"),
                file.text, alias.text);
        sl_json_object(pen, NULL);
        sl_cli_pen_name(pen, "file", "file64", files[i]);
        sl_cli_pen_name(pen, "trustee", "trustee64", taken[i].alias);
        sl_json_bool(pen, "known", taken[i].known);
        sl_json_bool(pen, "accepted", taken[i].accepted);
        sl_json_bool(pen, "voice", taken[i].voice);
        sl_json_end(pen);
    }
    sl_json_end(pen);
}

sl_rc sl_cli_acks(struct sl_cli *c, struct sl_err *err)
{
    const char *const *files = NULL;
    size_t count = 0;
    const struct sl_cli_option own[] = {
        { "in", .list = &files, .count = &count },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    for (int i = optind; i < c->argc; i++)
        sl_cli_add(c, own, sl_path_from_user(c->argv[i]));
    if (count == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("missing argument: the files in which the trustees confirm that they "
                         "accepted their invitations"));
    struct sl_ack_taken *taken = calloc(count, sizeof *taken);
    SL_TRY(sl_have(taken, err));
    sl_rc rc = sl_acks_take(c->sl, &c->at, files, count, taken, err);
    if (rc == SL_OK)
        show(c, files, count, taken);
    free(taken);
    return rc;
}
