/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight app: writes the app page, for people whose computer does not have this program.
 */
#include <safelight.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_app_help(void)
{
    return _("write Safelight as one HTML file, for any computer\n"
             "\n"
             "usage: safelight app --out FILE\n"
             "\n"
             "Copy the file to a USB stick, and open it in Chrome or Edge. It needs no\n"
             "installation and no internet. With it, people can restore footage, act as a\n"
             "member or a trustee, and offload cards to disks. The file is the same for every\n"
             "production, and holds no key.\n"
             "\n"
             "      --out FILE  the new file; its name should end with .html\n");
}

sl_rc sl_cmd_app(struct sl_cli *c, struct sl_err *err)
{
    const char *out = NULL;
    const struct sl_cli_option options[] = { { "out", .text = &out, .is_path = true }, { 0 } };
    struct sl_app_page page = { 0 };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, out, err));
    SL_TRY(sl_app_page_write(c->sl, out, &page, err));
    sl_cli_print_wrapped(
        &c->out,
        _("The app is in '%s'. Open it in Chrome or Edge; it works offline.\n"
          "  its SHA-256: %s\n"
          "An altered app could steal keys and footage. Hand it over in person, or compare its "
          "SHA-256 by another route, such as a call. The receiver types one of these:\n"
          "  in PowerShell on Windows: Get-FileHash FILE\n"
          "  in Terminal on a Mac: shasum -a 256 FILE\n"),
        sl_cli_escape(out).text, page.sha256);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "app");
    sl_cli_json_name(writer, "out", "out64", out);
    sl_json_put_string(writer, "digits", page.fingerprint);
    sl_json_put_string(writer, "sha256", page.sha256);
    return SL_OK;
}
