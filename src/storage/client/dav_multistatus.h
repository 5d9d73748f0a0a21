/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parser for the body of a WebDAV 207 Multi-Status response (RFC 4918, section 13), which describes
 * files and folders. The input is untrusted, and no URL in it is ever followed.
 */
#pragma once

#include "base/bytes.h"

#define SL_DAV_HREF_MAX 4096u /* bytes of an href, as the server writes it */

struct sl_dav_resource {
    char href[SL_DAV_HREF_MAX + 1]; /* as written; "" if too long */
    bool is_folder;
    uint64_t bytes;      /* UINT64_MAX: not reported */
    uint64_t free_bytes; /* quota-available-bytes; UINT64_MAX: not reported */
    int64_t modified_s;  /* Unix time; -1: not reported */
};

/* Called for each file or folder. An error ends the parsing and is returned. */
typedef sl_rc sl_dav_resource_fn(void *ctx, const struct sl_dav_resource *resource,
                                 struct sl_err *err);

/* Parses a complete document. Resources and properties with a failure status are skipped.
 * SL_E_BROKEN: the input is not a WebDAV multistatus, or is incomplete. */
sl_rc sl_dav_multistatus_parse(struct sl_view in, sl_dav_resource_fn *each, void *ctx,
                               struct sl_err *err);

/* Extracts the name of `href` as a direct child of the folder `path` (percent-decoded, ending in
 * '/') on `host`. The result is percent-decoded, has no trailing '/', and is "" for the folder
 * itself. Returns false if `href` is elsewhere, is deeper, or does not fit in `capacity` bytes. The
 * port is ignored, because servers behind a relay report it wrongly. */
bool sl_dav_child_name_from_href(const char *href, const char *host, const char *path, char *ret,
                                 size_t capacity);
