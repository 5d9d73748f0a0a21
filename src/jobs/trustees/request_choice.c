/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses one unlock request in a file that may contain several.
 */
#include "trustees/request_choice.h"

#include <string.h>

#include "base/message.h"
#include "context/context.h"
#include "quorum/request_file.h"
#include "trustees/trustee_history.h"

sl_rc sl_request_choose_in_file(struct sl *sl, const char *prefix, struct sl_view file, size_t *ret,
                                struct sl_err *err)
{
    char chosen[SL_REQUEST_ID_TEXT] = "", id[SL_REQUEST_ID_TEXT];
    bool ambiguous = false;

    *ret = 0;
    for (size_t i = 0; i < SL_ARMOR_TEXTS_MAX; i++) {
        SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_ARMOR_TEXT_MAX);
        struct sl_request r;
        const sl_rc rc = sl_armor_text_extract(SL_ARMOR_TEXT_REQUEST, file, i, &bytes, NULL);
        if (rc == SL_E_SYSTEM)
            return sl_fail_memory(err);
        if (rc == SL_E_MISSING || rc == SL_E_USAGE)
            break;
        if (rc != SL_OK || sl_request_file_read_hash(sl_buf_view(&bytes), r.hash, NULL) != SL_OK) {
            if (i > 0 || prefix != NULL)
                sl_warn(sl, SL_TAG("file-damaged"),
                        _("the file also contains a damaged request: ask for it again"));
            continue;
        }
        sl_history_request_hash_hex(&r, id);
        if (strcmp(id, chosen) == 0)
            continue;
        if (prefix == NULL ? i == 0 : strncmp(id, prefix, strlen(prefix)) == 0) {
            ambiguous = chosen[0] != '\0';
            memcpy(chosen, id, sizeof chosen);
            *ret = i;
        } else if (prefix == NULL) {
            sl_warn(sl, SL_TAG("file-has-several"),
                    _("the file contains another request; to answer it, run: safelight approve "
                      "%.*s --in FILE --out FILE"),
                    SL_REQUEST_ID_SHOW, id);
        }
    }
    if (prefix != NULL && (strlen(prefix) < SL_REQUEST_ID_MIN || chosen[0] == '\0' || ambiguous))
        return sl_fail(err, SL_E_USAGE, _("'%s' is not the id of exactly one request in this file"),
                       sl_printable(prefix).text);
    return SL_OK;
}
