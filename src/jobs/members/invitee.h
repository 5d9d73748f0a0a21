/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * For a command that invites a person whose contact file is in memory, and who cannot be asked for
 * another name.
 */
#pragma once

#include "format/contact.h"
#include "journal/load.h"

/* Appends a contact file as text. */
sl_rc sl_invitee_encode_contact(const struct sl_contact_info *contact, struct sl_buf *ret,
                                struct sl_err *err);
/* Writes "name-2", with the name shortened if necessary. */
void sl_invitee_numbered_name(const char *name, unsigned number, char ret[SL_ALIAS_MAX + 1]);
/* An alias belongs to its first key for ever, so the second key of "ed" is called "ed-2". */
void sl_invitee_choose_alias(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                             const char *name, char ret[SL_ALIAS_MAX + 1]);
