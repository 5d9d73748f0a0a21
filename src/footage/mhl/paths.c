/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Path helpers for checksum manifests, and normalisation of separators and accents.
 */
#include "mhl/paths.h"

#include <string.h>

#include "text/text.h"

bool sl_mhl_path_is_dot(struct sl_view path)
{
    return path.len == 1 && path.at[0] == '.';
}

bool sl_mhl_path_equals(struct sl_view a, struct sl_view b)
{
    return a.len == b.len && (a.len == 0 || memcmp(a.at, b.at, a.len) == 0);
}

bool sl_mhl_path_is_inside(struct sl_view path, struct sl_view folder)
{
    if (folder.len == 0 || path.len == 0)
        return path.len > 0;
    return path.len > folder.len && path.at[folder.len] == '/' &&
           memcmp(path.at, folder.at, folder.len) == 0;
}

struct sl_view sl_mhl_path_basename(struct sl_view path)
{
    const uint8_t *slash = memrchr(path.at, '/', path.len);

    return slash == NULL ? path
                         : (struct sl_view){ slash + 1, (size_t)(path.at + path.len - slash - 1) };
}

sl_rc sl_mhl_path_append(struct sl_buf *path, struct sl_view more, struct sl_err *err)
{
    static const struct sl_view slash = { (const uint8_t *)"/", 1 };

    if (path->len > 0 && more.len > 0)
        SL_TRY(sl_buf_put(path, slash, err));
    return sl_buf_put(path, more, err);
}

bool sl_mhl_path_is_plain_ascii(struct sl_view path)
{
    for (size_t i = 0; i < path.len; i++) {
        if (path.at[i] >= 0x80 || path.at[i] == '\\')
            return false;
    }
    return true;
}

sl_rc sl_mhl_path_simplify(struct sl_view path, struct sl_buf *ret, struct sl_err *err)
{
    ret->len = 0;
    while (path.len > 0) {
        struct sl_view part = sl_view_until(&path, '/');
        if (part.len > 0 && !sl_mhl_path_is_dot(part))
            SL_TRY(sl_mhl_path_append(ret, part, err));
    }
    return SL_OK;
}

struct sl_view sl_mhl_path_basename_any_slash(struct sl_view path)
{
    size_t from = path.len;

    while (from > 0 && path.at[from - 1] != '/' && path.at[from - 1] != '\\')
        from--;
    return (struct sl_view){ path.at + from, path.len - from };
}

sl_rc sl_mhl_path_normalize(struct sl_view path, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) slashed = sl_buf_upto(path.len);
    SL_AUTO_CLEAR(buf) tidy = sl_buf_upto(path.len);

    SL_TRY(sl_buf_put(&slashed, path, err));
    for (size_t i = 0; i < slashed.len; i++) {
        if (slashed.at[i] == '\\')
            slashed.at[i] = '/';
    }
    SL_TRY(sl_mhl_path_simplify(sl_buf_view(&slashed), &tidy, err));
    ret->len = 0;
    return sl_text_file_name_to_nfc(sl_buf_view(&tidy), ret, err);
}
