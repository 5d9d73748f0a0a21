/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The messages that say why the key must not be destroyed yet, and what to do.
 */
#include "base/message.h"
#include "entrust/give.h"

sl_rc sl_giving_fail_keep_key(enum sl_destroy_key_answer answer, const char *on_stick,
                              struct sl_err *err)
{
    const char *const causes[SL_DESTROY_KEY] = {
        [SL_KEEP_KEY_SPARE] = _("this is a spare key\n"
                                "  use the original, or restore it: safelight person restore"),
        [SL_KEEP_KEY_OTHER_FILMS] =
            _("this key folder has other productions, which would be destroyed with it"),
        [SL_KEEP_KEY_CALLS] = _("everybody must be called, and every trustee must have accepted\n"
                                "  to see what is missing, run: safelight setup"),
        [SL_KEEP_KEY_NOT_DEPOSITED] = _("the trustees do not hold it\n"
                                        "  run: safelight entrust deposit"),
        [SL_KEEP_KEY_RECEIPT] = _("the receipt is missing\n"
                                  "  call your person abroad, and run: safelight entrust check "
                                  "--code CODE"),
        [SL_KEEP_KEY_NOT_SAVED] = _("two trustees must save the file outside their messenger\n"
                                    "  when they have, run: safelight entrust check --saved"),
        [SL_KEEP_KEY_NO_KEEPER] = _("no keeper of the film is reachable\n"
                                    "  connect a keeper, and try again"),
        [SL_KEEP_KEY_BACKUP] = _("the trustees could not give back every locker\n"
                                 "  connect the other keepers; if that does not help, run: "
                                 "safelight setup restart"),
        [SL_KEEP_KEY_DEPUTY] = _("the key of your person abroad is not a member of the film\n"
                                 "  connect the other keepers; if it is revoked, name another "
                                 "person in: safelight setup"),
        [SL_KEEP_KEY_DAILY] = _("you have no daily key, which cannot read footage\n"
                                "  make one: safelight entrust daily --out DIR"),
        [SL_KEEP_KEY_SPOOL] = _("data in this key folder still waits for a keeper\n"
                                "  connect the keepers, and run: safelight send"),
    };
    const char *code = sl_destroy_key_codes[answer];

    if (answer == SL_KEEP_KEY_STICK)
        return sl_fail_as(err, SL_E_REFUSED,
                          SL_TAG("keep-key", .code = code, .file = sl_printable(on_stick).text),
                          _("keep your key: a kit or another key would be destroyed with it: '%s'\n"
                            "  move that to another USB stick"),
                          sl_printable(on_stick).text);
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("keep-key", .code = code), _("keep your key: %s"),
                      causes[answer]);
}
