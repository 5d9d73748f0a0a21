/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a list of paths from a file. See path_list.h.
 */
#include "user_files/path_list.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "user_files/files.h"

#define TEXT_MAX (64u << 20)

sl_rc sl_path_list_read(struct sl *sl, const char *file, struct sl_path_list *ret,
                        struct sl_err *err)
{
    ret->text = sl_buf_upto(TEXT_MAX);
    SL_TRY(sl_file_read(sl, file, _("list of paths"), &ret->text, err));
    const struct sl_view text = sl_buf_view(&ret->text);
    size_t count = 0;

    for (size_t i = 0; i < text.len; i++)
        count += text.at[i] == '\0' ? 1 : 0;
    if (count == 0 || count > SL_PATH_LIST_MAX || text.at[text.len - 1] != '\0')
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' must have 1 to %u paths, each with a zero byte at its end"),
                       sl_printable(file).text, SL_PATH_LIST_MAX);
    ret->paths = (const char **)calloc(count, sizeof *ret->paths);
    SL_TRY(sl_check_alloc((const void *)ret->paths, err));
    for (const char *at = (const char *)text.at; ret->count < count; at += strlen(at) + 1)
        ret->paths[ret->count++] = at;
    return SL_OK;
}

void sl_path_list_clear(struct sl_path_list *list)
{
    free((void *)list->paths);
    sl_buf_clear(&list->text);
    *list = (struct sl_path_list){ 0 };
}
