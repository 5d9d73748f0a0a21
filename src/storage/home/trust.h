/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A trust is a production without footage, whose trustees hold the key of another film's
 * administrator (docs/format/trust.md). Its two keepers are inside the key folder, so they go
 * wherever that goes, and no search for disks finds them. Their addresses only mark them as such.
 */
#pragma once

#include "home/home.h"

#define SL_TRUST_NAME    "entrusted-key" /* in a key folder; a second one gets a number */
#define SL_TRUST_ADDRESS "/safelight-trust/"
#define SL_TRUST_KEEPERS 2u

bool sl_trust_is_keeper(const struct sl_keeper_info *keeper);
bool sl_trust_is_vault(const struct sl_vault *v);
/* Only a guess, for code that has not unlocked the key folder. */
bool sl_trust_is_name(const char *alias);

/* If `v` is a trust, notes where its keepers are in this key folder. */
sl_rc sl_trust_locate(const struct sl_home *h, struct sl_vault *v, struct sl_err *err);
/* Does the same, and creates the folder that they are in. */
sl_rc sl_trust_create_folder(struct sl_home *h, struct sl_vault *v, struct sl_err *err);

/* The files beside the keepers. SL_E_MISSING: there is none of that name. */
sl_rc sl_trust_read_file(struct sl_home *h, const struct sl_vault *v, const char *name,
                         struct sl_buf *ret, struct sl_err *err);
/* SL_E_REFUSED: the file exists with other content, and stays as it is. */
sl_rc sl_trust_add_file(struct sl_home *h, const struct sl_vault *v, const char *name,
                        struct sl_view bytes, struct sl_err *err);
