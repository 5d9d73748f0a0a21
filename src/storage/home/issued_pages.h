/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the pages that this home has handed out. People compare a page's fingerprint, and a newer
 * program would generate a different page, so the same page must be handed out again.
 *
 * The name of `pages/HEX.age` is HKDF-SHA-256 of the person's identity over "safelight/1 page". The
 * salt is the SHA-256 of `VOICE.txt`, or of a joint letter's `LETTER.txt`. Many people have that
 * file, but they cannot use it to recognise the page in a seized key folder.
 */
#pragma once

#include "home/home.h"

#define SL_ISSUED_PAGE_BYTES_MAX (1u << 20)

/* Stores the page that accompanies `document`, a signers file or a joint letter, encrypted to the
 * person. It replaces any page stored for the same document. */
sl_rc sl_issued_page_store(struct sl_home *h, const struct sl_age_identity *person,
                           struct sl_view document, struct sl_view page, struct sl_err *err);
/* Appends the stored page to *ret. SL_E_MISSING: none was handed out. */
sl_rc sl_issued_page_load(struct sl_home *h, struct sl_age_identity *person,
                          struct sl_view document, struct sl_buf *ret, struct sl_err *err);
