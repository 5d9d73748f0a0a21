/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight identify: says what a received file is.
 */
#include <safelight.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_identify_help(void)
{
    return _("say what a received file or a saved mail contains\n"
             "\n"
             "usage: safelight identify FILE\n"
             "\n"
             "Prints a line for each contact file, invitation, request, answer, key file, kit,\n"
             "parcel or keeper's invitation. It needs no key, and does not show that a file is\n"
             "genuine. A FILE of - is standard input.\n");
}

static void show_identification(void *ctx, const char *kind, const char *name)
{
    struct sl_cli_out *out = ctx;
    struct sl_json_writer *writer = sl_cli_json_begin(out, "identify");

    sl_cli_print(out, "%s%s%s\n", kind, name != NULL ? " " : "", name != NULL ? name : "");
    sl_json_begin_object(writer, NULL);
    sl_json_put_string(writer, "kind", kind);
    sl_cli_json_name(writer, "name", "name64", name);
    sl_json_end(writer);
}

sl_rc sl_cmd_identify(struct sl_cli *c, struct sl_err *err)
{
    const char *path = NULL;

    SL_TRY(sl_cli_parse_common_options(c, err));
    SL_TRY(sl_cli_get_args(c, 1, 1, "FILE", &path, err));
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "identify");
    sl_json_begin_array(writer, "found");
    const sl_rc rc = sl_identify_file(c->sl, path, show_identification, &c->out, err);
    sl_json_end(writer);
    return rc;
}
