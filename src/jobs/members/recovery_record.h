/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recovery records. A recovery record is an invitation to oneself that is stored at every keeper
 * and can be decrypted with the person's recovery phrase alone (docs/format/recovery-record.md). A
 * person stores it while they have a home, and uses it after losing everything.
 */
#pragma once

#include <safelight.h>

#include "format/recovery_keys.h"
#include "members/invite.h"
#include "production/production.h"

/* An invitation to the owner of a home, with everything that the home has except its share. */
struct sl_recovery_invitation {
    struct sl_contact_file me;
    int grants[SL_LOCKERS_MAX]; /* used if the home itself holds the lockers' keys */
    struct sl_invite_args args; /* points into this struct */
};
sl_rc sl_recovery_invitation_init(const struct sl_production *prod, struct sl_view setup_body,
                                  struct sl_recovery_invitation *ret, struct sl_err *err);

struct sl_recovery_record {  /* found in one keeper's folder; the receiver frees `plain` */
    struct sl_secret *plain; /* an invitation */
    uint8_t production[SL_PRODUCTION_BYTES];
    unsigned number; /* a later record has a higher one */
    struct sl_id keeper;
    char root[SL_KEEPER_URL_MAX + 1]; /* the location of that folder */
    bool in_parcels;                  /* `root` is a folder of parcels instead */
};
typedef sl_rc sl_recovery_record_callback(void *ctx, struct sl_recovery_record *record,
                                          struct sl_err *err);
/* Searches `path` for recovery records of `me`. `path` is one keeper's folder, which is named by
 * its id, the parent of such folders, or a folder of parcels. Calls `each` with the newest record
 * in each folder. Returns SL_E_MISSING if there is none. */
sl_rc sl_recovery_record_find(struct sl *sl, const char *path, struct sl_age_identity *me,
                              sl_recovery_record_callback *each, void *ctx, struct sl_err *err);
/* Looks only where the first record of `me` usually is. That is fast enough to test hundreds of
 * keys, but can miss a record. */
sl_rc sl_recovery_record_probe(struct sl *sl, const char *path, struct sl_age_identity *me,
                               bool *found, struct sl_err *err);
