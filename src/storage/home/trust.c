/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a trust's keepers and files in the key folder.
 */
#include "home/trust.h"

#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "base/user_paths.h"
#include "home/internal.h"

#define FOLDER "entrusted"

bool sl_trust_is_keeper(const struct sl_keeper_info *keeper)
{
    return sl_field_has_prefix(sl_view_of(keeper->url), SL_TRUST_ADDRESS);
}

bool sl_trust_is_vault(const struct sl_vault *v)
{
    return v->keeper_count >= SL_TRUST_KEEPERS && sl_trust_is_keeper(&v->keepers[0]);
}

bool sl_trust_is_name(const char *alias)
{
    struct sl_view rest = sl_view_of(alias);

    return sl_view_is(rest, SL_TRUST_NAME) ||
           (sl_field_skip_prefix(&rest, SL_TRUST_NAME "-") && sl_view_number(rest) != UINT64_MAX);
}

sl_rc sl_trust_locate(const struct sl_home *h, struct sl_vault *v, struct sl_err *err)
{
    char resolved[SL_HOME_PATH_MAX], folder[SL_HOME_SUBPATH_MAX];
    const bool is_absolute = h->path[0] == '/';

    if (!sl_trust_is_vault(v))
        return SL_OK;
    sl_home_production_path(v, FOLDER, folder);
    if ((is_absolute || sl_user_path_resolve(h->os, h->path, resolved, sizeof resolved)) &&
        (size_t)snprintf(v->trust_folder, sizeof v->trust_folder, "%s/%s",
                         is_absolute ? h->path : resolved, folder) < sizeof v->trust_folder)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("the path of the key folder is too long"));
}

sl_rc sl_trust_create_folder(struct sl_home *h, struct sl_vault *v, struct sl_err *err)
{
    char folder[SL_HOME_SUBPATH_MAX];

    SL_TRY(sl_trust_locate(h, v, err));
    sl_home_production_path(v, FOLDER, folder);
    return sl_trust_is_vault(v) ? sl_filestore_make_folder(h->store, folder, err) : SL_OK;
}

static void build_file_path(const struct sl_vault *v, const char *name,
                            char ret[SL_HOME_SUBPATH_MAX])
{
    char below[SL_ALIAS_MAX + sizeof FOLDER];

    (void)snprintf(below, sizeof below, FOLDER "/%s", name);
    sl_home_production_path(v, below, ret);
}

sl_rc sl_trust_read_file(struct sl_home *h, const struct sl_vault *v, const char *name,
                         struct sl_buf *ret, struct sl_err *err)
{
    char path[SL_HOME_SUBPATH_MAX];

    build_file_path(v, name, path);
    return sl_filestore_read(h->store, path, ret, err);
}

sl_rc sl_trust_add_file(struct sl_home *h, const struct sl_vault *v, const char *name,
                        struct sl_view bytes, struct sl_err *err)
{
    char path[SL_HOME_SUBPATH_MAX];

    build_file_path(v, name, path);
    return sl_filestore_put_if_absent(h->store, path, &bytes, 1, err);
}
