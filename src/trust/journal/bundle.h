/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes bundles (docs/format/bundle.md). Each offload and testimony stores one: copies of the
 * entries that authorise its author and that announce its locker and keepers. Any keepers that hold
 * a roll then also hold all that a reader needs to trust and decrypt it.
 */
#pragma once

#include "format/bundle.h"
#include "format/entry_set.h"
#include "journal/load.h"
#include "journal/session_writer.h"

struct sl_bundle_args {
    struct sl_home *home; /* the entries are those that it remembers (remembered.h) */
    const struct sl_vault *vault;
    const struct sl_reporter *reporter;
    const struct sl_entry_set *unsent; /* more entries, which it has just written; or NULL */
    const struct sl_locker_info *lockers;
    size_t locker_count;
    bool for_vote; /* it also has what a new administrator must know (ARREST-5) */
};

/* Returns whether some keeper may lack a revocation or a locker that the voter knows of. */
bool sl_bundle_is_needed_with_vote(const struct sl_journal *j);

/* Appends the unencrypted content of a bundle for this author. It appends nothing if the entries do
 * not authorise the key. */
sl_rc sl_bundle_append_unencrypted(const struct sl_bundle_args *args,
                                   const uint8_t author[SL_SIGN_PUBLIC_BYTES], struct sl_buf *out,
                                   struct sl_err *err);
/* Gives a kit or an on-set key folder its bundle, for its own lockers. Returns SL_E_RETRY if the
 * entries for its key or for one of its lockers are not available. */
sl_rc sl_bundle_make_for_machine(const struct sl_bundle_args *args, struct sl_vault *machine,
                                 struct sl_err *err);
/* Appends the encrypted bundle for the vault's own sessions. An older kit has none. */
sl_rc sl_bundle_append_encrypted_for_own_key(const struct sl_bundle_args *args, struct sl_buf *out,
                                             struct sl_err *err);

/* Takes the next piece from an encrypted bundle, as the body of *entry. False: none is left. */
bool sl_bundle_attach_next_piece(struct sl_view *rest, struct sl_entry_args *entry);
