/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `restore --proxies`: replaces the selected originals with their proxy clips.
 */
#pragma once

#include "select/selection.h"

struct sl_proxy_selection {
    struct sl_restore_renames renames;
    struct sl_err list_error; /* set if a roll that may have proxy clips could not be listed */
};
void sl_proxy_selection_clear(struct sl_proxy_selection *s);
struct sl_restore_renames sl_proxy_selection_empty_renames(struct sl_pager *pager);

/* Reduces the finished selection to proxy clips and sound files, and warns about clips that have no
 * proxy. *ret must outlive the use of `selection`, and must not be moved. SL_E_MISSING: nothing is
 * left. */
sl_rc sl_proxy_selection_swap_in_proxies(struct sl *sl, const struct sl_production *prod,
                                         struct sl_selection *selection,
                                         struct sl_proxy_selection *ret, struct sl_err *err);

/* Gives the same warnings for the journal's original roll `index`, and selects nothing. Sets
 * *holds_proxies if that roll has proxy clips or sound that no proxy roll has. */
sl_rc sl_proxy_selection_warn_of_clips_without(struct sl *sl, const struct sl_production *prod,
                                               const struct sl_selection *selection, size_t index,
                                               bool *holds_proxies, struct sl_err *err);
