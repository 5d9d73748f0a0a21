/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls of small copies, which leave before their originals: "A001-proxies" has those of "A001",
 * each in the folder "Proxy" beside the place of its original.
 */
#pragma once

#include "journal/load.h"

/* The names of rolls, with what tells two of one name apart: "A001-proxies~2". */
bool sl_proxies_are(const char *roll);
/* "A001-proxies~2" is "A001~2" then; any other name is itself. */
void sl_proxies_original(const char *roll, char ret[SL_ROLL_NAME_TEXT]);
/* And back. */
void sl_proxies_of(const char *original, char ret[SL_ALIAS_MAX + 32]);
/* Does a roll of small copies belong to this one, or to another offload of that card? */
bool sl_proxies_belong(const struct sl_roll *copies, const struct sl_roll *original);

/* Leave only these rolls in the journal, under the names of their originals. So who asks for the
 * small copies of A001 types A001, and they lie in its folder. `together`: copies that were made
 * later, A001-proxies~2, are A001's too, unless there is an A001~2; two rolls then have one name.
 */
sl_rc sl_proxies_only(struct sl_journal *j, bool together, struct sl_err *err);
/* What a person typed, for such a journal: "camera/A001-proxies/CLIP" is "camera/A001/CLIP". The
 * caller frees it; NULL: out of memory. */
char *sl_proxies_word(const char *word);
/* Which name the small copy of a clip has: of "CLIP/C0001.MXF" it is "CLIP/Proxy/C0001", whatever
 * its ending. NULL where `path` is no clip's, or out of memory; else the caller frees it. */
char *sl_proxies_clip(const char *path);
