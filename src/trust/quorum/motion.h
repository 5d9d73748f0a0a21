/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A motion (docs/format/motions.md): a human-readable text that proposes a new administrator or new
 * trustees. It passes once enough trustees have voted for its SHA-256 (quorum/vote.h). New trustees
 * get their shares by resharing (quorum/reshare.h).
 */
#pragma once

#include "base/bytes.h"
#include "format/contact.h"
#include "quorum/quorum.h"

#define SL_MOTION_ADMINS_MAX 32u    /* administrators that a production can have at once */
#define SL_MOTION_TEXT_MAX   16384u /* bytes */

struct sl_motion_admin {
    char alias[SL_ALIAS_MAX + 1]; /* must pass sl_alias_check() */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
};
struct sl_motion_trustee {
    char alias[SL_ALIAS_MAX + 1];
    struct sl_contact_info contact; /* with keys generated for this quorum only */
};

struct sl_motion_text { /* public; no pointers */
    uint8_t production[SL_PRODUCTION_BYTES];
    uint32_t epoch; /* of the voting quorum; the new trustees' epoch is one higher */
    /* All current administrators, in any order; the parser returns them sorted by key. They have no
     * alias in a motion for a new administrator. */
    size_t admin_count;
    struct sl_motion_admin admins[SL_MOTION_ADMINS_MAX];
    bool replaces_trustees; /* true: proposes new trustees; false: a new administrator */
    struct sl_motion_admin new_admin;
    uint8_t need, count; /* t' and m' of the new quorum */
    uint32_t dealers;    /* bit i: trustee i of the voting quorum is a dealer */
    struct sl_motion_trustee trustees[SL_TRUSTEES_MAX]; /* trustee i is at index i - 1 */
    uint8_t hash[SL_SHA256_BYTES]; /* of the text; filled in on writing and on reading */
};

/* Appends the text of the motion. Returns SL_E_USAGE, with the reason, if the motion is invalid. */
sl_rc sl_motion_text_write(struct sl_motion_text *motion, struct sl_buf *out, struct sl_err *err);
/* Parses a motion that fills `in`. Returns SL_E_BROKEN if any byte differs from what Safelight
 * would write, or if the motion is invalid. */
sl_rc sl_motion_text_read(struct sl_view in, struct sl_motion_text *ret, struct sl_err *err);
/* Returns whether the text begins with the first line of a motion. */
bool sl_motion_text_has_header(struct sl_view text);

/* Checks that this quorum can pass the motion: the production and epoch match, there are exactly t
 * dealers, and nobody proposed has the key of a current trustee. Returns SL_E_REFUSED with the
 * reason otherwise. */
sl_rc sl_motion_text_check_fits_quorum(const struct sl_motion_text *motion,
                                       const struct sl_quorum *q, struct sl_err *err);
