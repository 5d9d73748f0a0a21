/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls of proxy clips, which are uploaded before their originals. "A001-proxies" holds the proxy
 * clips of "A001", each in a folder "Proxy" next to where its original belongs.
 */
#pragma once

#include "base/name_index.h"
#include "journal/load.h"

/* Returns whether this is the name of a proxy roll. Names here include any suffix for duplicates:
 * "A001-proxies~2". */
bool sl_proxies_is_proxy_roll(const char *roll);
/* Convert "A001-proxies~2" to "A001~2". Any other name is copied unchanged. */
void sl_proxies_original_roll_name(const char *roll, char ret[SL_ROLL_NAME_TEXT]);
/* The inverse of sl_proxies_original_roll_name(). */
void sl_proxies_roll_name_for(const char *original, char ret[SL_ALIAS_MAX + 32]);
/* Returns whether a proxy roll belongs to `original`, or to another offload of the same card. */
bool sl_proxies_belong_to_roll(const struct sl_roll *proxy_roll, const struct sl_roll *original);

/* Reduce the loaded journal to its proxy rolls, renamed to their originals. The user can then type
 * A001 for the proxy clips of A001. */
sl_rc sl_proxies_reduce_journal(struct sl_journal *j, struct sl_err *err);
/* Rename the proxy rolls likewise, but keep the originals, so that several rolls share a name and a
 * folder. `proxy_rolls` gets the index (size_t) of each proxy roll, under its locker and its new
 * name without "~2". */
sl_rc sl_proxies_rename_rolls_as_originals(struct sl_journal *j, struct sl_name_index *proxy_rolls,
                                           struct sl_err *err);
/* Convert an argument for use with such a journal: "camera/A001-proxies/CLIP" becomes
 * "camera/A001/CLIP". The caller frees the result. NULL: out of memory. */
char *sl_proxies_strip_roll_suffix(const char *arg);
/* Return the path of a clip's proxy, without an extension: "CLIP/C0001.MXF" gives
 * "CLIP/Proxy/C0001". The caller frees the result. NULL: `path` is not a clip, or out of memory. */
char *sl_proxies_path_for_clip(const char *path);
