/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight acks: the administrator imports acknowledgements from trustees who cannot reach a
 * keeper.
 */
#include <stdlib.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_acks_help(void)
{
    return _("import trustees' acknowledgements that came as files\n"
             "\n"
             "usage: safelight acks FILE...\n"
             "\n"
             "For the administrator. Each FILE was written by\n"
             "`safelight trustee accept --out FILE` or by `trustee voice`. It is checked, and\n"
             "then added to the journal in that trustee's name.\n");
}

static void show_imported_acks(struct sl_cli *c, const char *const *files, size_t count,
                               const struct sl_ack_imported *imported)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "acks");

    sl_json_begin_array(writer, "acks");
    for (size_t i = 0; i < count; i++) {
        struct sl_cli_safe_text alias = sl_cli_escape(imported[i].alias),
                                file = sl_cli_escape(files[i]);
        if (!imported[i].accepted)
            sl_cli_print(&c->out,
                         imported[i].known
                             ? _("'%s': trustee '%s' can sign texts for the film-makers (already "
                                 "recorded)\n")
                             : _("'%s': trustee '%s' can sign texts for the film-makers\n"),
                         file.text, alias.text);
        else
            sl_cli_print(
                &c->out,
                imported[i].known
                    ? _("'%s': trustee '%s' has accepted the invitation (already recorded)\n")
                    : _("'%s': trustee '%s' has accepted the invitation\n"),
                file.text, alias.text);
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "file", "file64", files[i]);
        sl_cli_json_name(writer, "trustee", "trustee64", imported[i].alias);
        sl_json_put_bool(writer, "known", imported[i].known);
        sl_json_put_bool(writer, "accepted", imported[i].accepted);
        sl_json_put_bool(writer, "voice", imported[i].signing_key);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

sl_rc sl_cmd_acks(struct sl_cli *c, struct sl_err *err)
{
    const char *const *files = NULL;
    size_t count = 0;

    SL_TRY(sl_cli_parse_common_options(c, err));
    if (sl_cli_get_one_or_more_args(c, "FILE...", &files, &count, NULL) != SL_OK)
        return sl_fail(err, SL_E_USAGE,
                       _("missing argument: the files in which the trustees confirm that they "
                         "accepted their invitations"));
    struct sl_ack_imported *imported = calloc(count, sizeof *imported);
    SL_TRY(sl_check_alloc(imported, err));
    sl_rc rc = sl_import_acknowledgements(c->sl, &c->at, files, count, imported, err);
    if (rc == SL_OK)
        show_imported_acks(c, files, count, imported);
    free(imported);
    return rc;
}
