/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Joint letters (docs/format/joint.md): the line by which a letter promises a number, a name as it
 * is sealed, and the list that is printed. No I/O: the command and the pages read and write alike
 * because all ask here.
 */
#pragma once

#include "crypto/age.h"
#include "crypto/derive.h"

#define SL_JOINT_LEAST     2u /* names that a letter can promise */
#define SL_JOINT_MOST      1000u
#define SL_JOINT_NAME_MAX  1000u /* bytes */
#define SL_JOINT_REACH_MAX 900u
#define SL_JOINT_PLAIN     2048u /* bytes of a name before it is sealed, and after */
#define SL_JOINT_SEALED    2248u

/* ---- the letter's last line ---- */

struct sl_promise {
    unsigned names; /* it is printed with so many or more */
    struct sl_age_recipient to;
};
/* Append the line. SL_E_USAGE: no number that a letter can promise. */
sl_rc sl_promise_write(const struct sl_promise *p, struct sl_buf *letter, struct sl_err *err);
/* False: the letter does not end with one. */
bool sl_promise_read(struct sl_view letter, struct sl_promise *ret);
/* The number of the first line that begins as one does, from 1; 0: none does. */
unsigned sl_promise_line(struct sl_view text);

/* ---- a name ---- */

struct sl_joint_name {
    struct sl_view name, reach;      /* as it is printed; how to reach the person */
    uint8_t letter[SL_SHA256_BYTES]; /* that it may stand under */
};
enum sl_joint_fault { SL_JOINT_RIGHT, SL_JOINT_EMPTY, SL_JOINT_LONG, SL_JOINT_SIGN };
/* What is wrong with a name, and with a way to reach somebody. */
enum sl_joint_fault sl_joint_name_fault(struct sl_view name);
enum sl_joint_fault sl_joint_reach_fault(struct sl_view reach);

/* False, and `ret` is untouched, where one of the two has a fault. */
bool sl_joint_name_write(const struct sl_joint_name *n, uint8_t ret[SL_JOINT_PLAIN]);
/* *ret borrows from `plain`. False: a byte is otherwise than it would be written. */
bool sl_joint_name_read(struct sl_view plain, struct sl_joint_name *ret);

/* ---- the list ---- */

struct sl_joint_list {
    unsigned names, promised;
    uint8_t letter[SL_SHA256_BYTES];
};
/* Append the list of l->names names, sorted, with namesakes numbered. `names` is overwritten.
 * SL_E_REFUSED: they are fewer than were promised. */
sl_rc sl_joint_list_write(const struct sl_joint_list *l, struct sl_view *names, struct sl_buf *out,
                          struct sl_err *err);
/* SL_E_MISSING: the text is no list. SL_E_REFUSED: it begins as one, and has other names than it
 * says, too few, a repeated one or a blank one. */
sl_rc sl_joint_list_read(struct sl_view text, struct sl_joint_list *ret, struct sl_err *err);
/* SL_E_REFUSED, and the sentence, where so many are fewer than were promised. */
sl_rc sl_joint_enough(unsigned remain, unsigned promised, struct sl_err *err);
