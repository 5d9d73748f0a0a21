/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight testimony page: writes tell.html, on which a witness without Linux encrypts a testimony
 * to a locker.
 */
#include <safelight/page.h>

#include <string.h>

#include "base/message.h"
#include "cli/testimony.h"

static void print(struct sl_cli *c, const char *out, const struct sl_tell_page_made *got)
{
    struct sl_cli_shown locker = sl_cli_show(got->locker);

    sl_cli_sentence(
        &c->out,
        _("The page is in '%s'. Testimony written on it is encrypted to the locker '%s'.\n"
          "  its fingerprint, to read aloud: %s\n"
          "Hand it over in person. Anyone who altered it on the way could read the testimony.\n"
          "Import the files that witnesses send with `safelight testimony add FILE`.\n"),
        sl_cli_show(out).text, locker.text, got->digits);
    if (got->doubt[0] != '\0')
        sl_cli_warn(&c->out, _("it may never be possible to unlock this locker: %s\n"), got->doubt);
}

sl_rc sl_cli_record_for_page(struct sl_cli *c, struct sl_json_pen *pen,
                             const struct sl_cli_record *w, struct sl_err *err)
{
    struct sl_tell_page job = { .at = c->at, .locker = w->locker, .out = w->out };
    struct sl_tell_page_made got;

    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    SL_TRY(sl_cli_take_stdout(&c->out, w->out, err));
    SL_TRY(sl_make_tell_page(c->sl, &job, &got, err));
    print(c, w->out, &got);
    if (w->locker == NULL && strcmp(got.locker, "notes") != 0)
        sl_cli_warn(&c->out,
                    _("'%s' is the only locker: everyone who can unlock it, including an editor, "
                      "can read the testimony\n"),
                    sl_cli_show(got.locker).text);
    sl_cli_pen_name(pen, "out", "out64", w->out);
    sl_cli_pen_name(pen, "locker", "locker64", got.locker);
    sl_json_word(pen, "digits", got.digits);
    sl_json_word(pen, "sha256", got.sha256);
    sl_json_word(pen, "doubt", got.doubt);
    return SL_OK;
}
