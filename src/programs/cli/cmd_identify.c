/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight identify: says what a received file is.
 */
#include <safelight/identify.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_identify_page(void)
{
    return _("say what a received file or a saved mail contains\n"
             "\n"
             "usage: safelight identify FILE\n"
             "\n"
             "Prints a line for each contact file, invitation, request, answer, key file, kit\n"
             "or keeper's invitation. It needs no key, and does not show that a file is\n"
             "genuine. A FILE of - is standard input.\n");
}

static void show(void *who, const char *kind, const char *name)
{
    struct sl_cli_out *out = who;
    struct sl_json_pen *pen = sl_cli_pen(out, "identify");

    sl_cli_print(out, "%s%s%s\n", kind, name != NULL ? " " : "", name != NULL ? name : "");
    sl_json_object(pen, NULL);
    sl_json_word(pen, "kind", kind);
    sl_cli_pen_name(pen, "name", "name64", name);
    sl_json_end(pen);
}

sl_rc sl_cli_identify(struct sl_cli *c, struct sl_err *err)
{
    const char *path = NULL;

    SL_TRY(sl_cli_read(c, NULL, err));
    SL_TRY(sl_cli_words(c, 1, 1, "FILE", &path, err));
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "identify");
    sl_json_array(pen, "found");
    const sl_rc rc = sl_identify_file(c->sl, path, show, &c->out, err);
    sl_json_end(pen);
    return rc;
}
