/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and checks the first message between two of Safelight's programs.
 */
#include "sandbox/hello.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"

struct sl_hello sl_hello_create(bool confined)
{
    static const char field[] = "\nLanguage: ";
    struct sl_hello hello = { .confined = confined };
    /* gettext translates the empty string (`hello.language` is still empty) to the header of the
     * current catalogue, which names the language. */
    const char *language = strstr(dgettext(SL_TEXT_DOMAIN, hello.language), field);

    memcpy(hello.build_id, sl_build_id, sizeof hello.build_id);
    if (language != NULL) {
        language += strlen(field);
        (void)snprintf(hello.language, sizeof hello.language, "%.*s", (int)strcspn(language, "\n"),
                       language);
    }
    return hello;
}

sl_rc sl_hello_check(const struct sl_hello *answer, const char *program, struct sl_err *err)
{
    if (memcmp(answer->build_id, sl_build_id, sizeof answer->build_id) != 0)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-helper", .code = "no-helper"),
                          _("the program %s is from another version of Safelight\n"
                            "  after an upgrade, run this command again; otherwise install "
                            "Safelight again"),
                          program);
    if (answer->confined != 1)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-sandbox", .code = "no-sandbox"),
                          _("this system cannot run %s in a sandbox (seccomp), so it was not used\n"
                            "  use a standard Linux kernel, without an emulator"),
                          program);
    return SL_OK;
}
