/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Frama-C's C library has no gettext. In a proof, messages stay in English.
 */
#pragma once

#define dgettext(domain, text)              (text)
#define dngettext(domain, one, many, count) ((count) == 1 ? (one) : (many))
