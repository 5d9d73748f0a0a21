/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Formats of a joint letter (docs/format/joint.md): the last line, which promises a minimum number
 * of names; the plaintext of one encrypted name; and the published list of names. No I/O: the
 * command and the browser pages share this code.
 */
#pragma once

#include "crypto/age.h"
#include "crypto/derive.h"

#define SL_JOINT_PROMISE_MIN     2u /* the fewest names that a letter can promise */
#define SL_JOINT_PROMISE_MAX     1000u
#define SL_JOINT_NAME_MAX        1000u /* bytes */
#define SL_JOINT_CONTACT_MAX     900u
#define SL_JOINT_PLAIN_BYTES     2048u /* bytes of a name before and after encryption */
#define SL_JOINT_ENCRYPTED_BYTES 2248u

/* ---- The letter's last line ---- */

struct sl_joint_promise {
    unsigned min_names; /* minimum number of names for publication */
    struct sl_age_recipient recipient;
};
/* Appends the line. Returns SL_E_USAGE if the number of names is out of range. */
sl_rc sl_joint_promise_write(const struct sl_joint_promise *p, struct sl_buf *letter,
                             struct sl_err *err);
/* Returns false if the letter does not end with such a line. */
bool sl_joint_promise_read(struct sl_view letter, struct sl_joint_promise *ret);
/* Returns the number (from 1) of the first line that begins like a promise, or 0 if no line
 * does. */
unsigned sl_joint_promise_find_line(struct sl_view text);

/* ---- One signer's name ---- */

struct sl_joint_name {
    struct sl_view name, contact;         /* the name to publish; the contact details */
    uint8_t letter_hash[SL_SHA256_BYTES]; /* hash of the letter that the name was given for */
};
enum sl_joint_fault { SL_JOINT_VALID, SL_JOINT_EMPTY, SL_JOINT_TOO_LONG, SL_JOINT_BAD_CHARACTER };
/* These return what is wrong with a name, and with contact details. */
enum sl_joint_fault sl_joint_validate_name(struct sl_view name);
enum sl_joint_fault sl_joint_validate_contact(struct sl_view contact);

/* Returns false, and leaves `ret` unchanged, if the name or the contact details are invalid. */
bool sl_joint_signer_write(const struct sl_joint_name *n, uint8_t ret[SL_JOINT_PLAIN_BYTES]);
/* *ret borrows from `plain`. Returns false if any byte differs from what
 * sl_joint_signer_write() would write. */
bool sl_joint_signer_read(struct sl_view plain, struct sl_joint_name *ret);

/* ---- The list of names ---- */

struct sl_joint_list {
    unsigned name_count, promised;
    uint8_t letter_hash[SL_SHA256_BYTES];
};
/* Appends the list of list->name_count names, sorted, with identical names numbered. Overwrites
 * `names`. Returns SL_E_REFUSED if there are fewer names than were promised. */
sl_rc sl_joint_list_write(const struct sl_joint_list *list, struct sl_view *names,
                          struct sl_buf *out, struct sl_err *err);
/* Returns SL_E_MISSING if the text is not a list. Returns SL_E_REFUSED if it begins like a list,
 * but its names do not match its first line, are too few, or include a repeated or blank name. */
sl_rc sl_joint_list_read(struct sl_view text, struct sl_joint_list *ret, struct sl_err *err);
/* Returns SL_E_REFUSED, with a message, if `remaining` is less than `promised`. */
sl_rc sl_joint_check_enough_names(unsigned remaining, unsigned promised, struct sl_err *err);
