/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes an invited person's contact file, and chooses their alias.
 */
#include "members/invitee.h"

#include <stdio.h>
#include <string.h>

#include "journal/roles.h"
#include "quorum/armor.h"

sl_rc sl_invitee_encode_contact(const struct sl_contact_info *contact, struct sl_buf *ret,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CONTACT_BYTES_MAX);

    SL_TRY(sl_contact_file_write(contact, &bytes, err));
    return sl_armor_text_write(SL_ARMOR_TEXT_CONTACT, sl_buf_view(&bytes), ret, err);
}

void sl_invitee_numbered_name(const char *name, unsigned number, char ret[SL_ALIAS_MAX + 1])
{
    size_t len = strnlen(name, SL_ALIAS_MAX - sizeof "4294967295");

    while (len > 0 && (name[len] & 0xc0) == 0x80) /* Do not cut inside a UTF-8 character. */
        len--;
    memcpy(ret, name, len);
    (void)snprintf(ret + len, SL_ALIAS_MAX + 1 - len, "-%u", number);
}

void sl_invitee_choose_alias(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                             const char *name, char ret[SL_ALIAS_MAX + 1])
{
    if (sl_journal_role_of(j, key, ret) == SL_ROLE_MEMBER)
        return;
    (void)snprintf(ret, SL_ALIAS_MAX + 1, "%s", name);
    for (unsigned n = 2; sl_journal_is_alias_taken(j, ret, SL_ROLE_MEMBER); n++)
        sl_invitee_numbered_name(name, n, ret);
}
