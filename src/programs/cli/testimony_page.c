/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight testimony page: writes tell.html, on which a witness without Linux encrypts a testimony
 * to a locker.
 */
#include <safelight.h>

#include "base/message.h"
#include "cli/message_json.h"
#include "cli/testimony.h"

static void print_witness_page_instructions(struct sl_cli *c, const char *out,
                                            const struct sl_testimony_page_made *result)
{
    struct sl_cli_safe_text locker = sl_cli_escape(result->locker);

    sl_cli_print_wrapped(
        &c->out,
        _("The page is in '%s'. Testimony written on it is encrypted to the locker '%s'.\n"
          "  its fingerprint, to read aloud: %s\n"
          "Hand it over in person. Anyone who altered it on the way could read the testimony.\n"
          "Import the files that witnesses send with `safelight testimony add FILE`.\n"),
        sl_cli_escape(out).text, locker.text, result->fingerprint);
    if (result->doubt[0] != '\0')
        sl_cli_warn(&c->out,
                    SL_TAG("locker-may-stay-locked", .cause = SL_MESSAGE_AS_ERROR(result->doubt)),
                    _("it may never be possible to unlock this locker: %s\n"), result->doubt);
}

sl_rc sl_cli_testimony_write_page(struct sl_cli *c, struct sl_json_writer *writer,
                                  const struct sl_cli_testimony_args *args, struct sl_err *err)
{
    struct sl_testimony_page job = { .at = c->at, .locker = args->locker, .out = args->out };
    struct sl_testimony_page_made result;

    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, args->out, err));
    SL_TRY(sl_make_testimony_page(c->sl, &job, &result, err));
    print_witness_page_instructions(c, args->out, &result);
    sl_cli_json_name(writer, "out", "out64", args->out);
    sl_cli_json_name(writer, "locker", "locker64", result.locker);
    sl_json_put_string(writer, "digits", result.fingerprint);
    sl_json_put_string(writer, "sha256", result.sha256);
    sl_json_put_string(writer, "doubt", result.doubt);
    sl_cli_message_put(writer, "doubt_message", result.doubt, &result.doubt_meaning);
    return SL_OK;
}
