/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What parts say, for each locker that is open in this home: of which roll they are, by what name,
 * how many there are. A part's body is sealed to its locker, and opening one costs more than all
 * else that is done with an entry. So each is opened once.
 *
 * It is one sheet for a locker (memory_sheet.h), "parts-ID-EPOCH" in the home's folder seen/, under
 * a key that is made from the locker's identity. That lies in open/ and goes when the locker is
 * closed, and the file goes with it. Entries never change, and are named by their hash: so what a
 * file says is right however old it is. A lost or damaged one costs opening parts again, and
 * nothing else.
 */
#pragma once

#include "home/home.h"
#include "journal/load.h"

struct sl_parts;

/* Read what is there. What cannot be read is as if it were not there, and is written anew. The
 * caller owns *ret, which `pager` outlives. */
sl_rc sl_parts_open(struct sl_home *h, const struct sl_vault *v, struct sl_pager *pager,
                    struct sl_parts **ret, struct sl_err *err);
void sl_parts_free(struct sl_parts *p);
SL_OWNED(parts)

struct sl_part_told {
    bool known; /* else its body has to be opened */
    int locker; /* -1: none that is open here opens it */
    struct sl_part_body body;
};
/* What the body of this part says. `p` may be NULL. SL_E_SYSTEM: the pager is not sound. */
sl_rc sl_parts_tell(const struct sl_parts *p, const uint8_t hash[SL_SHA256_BYTES],
                    struct sl_part_told *ret, struct sl_err *err);

/* Keep what was learned, as far as its locker is still open. SL_OK where another command is at it:
 * this one's is learned again. */
sl_rc sl_parts_keep(struct sl_home *h, const struct sl_journal *j, struct sl_err *err);

/* The locker was closed: its file goes, also one that another command is about to write. */
sl_rc sl_parts_forget(struct sl_home *h, const struct sl_vault *v, int locker, struct sl_err *err);
