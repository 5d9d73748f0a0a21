// SPDX-License-Identifier: GPL-3.0-or-later
//
// The input slots of this page's C code (the SLOT_ constants in inputs.h), and their sizes.

export const VOICE = 0, LETTER = 1, OBJECTION = LETTER + 17, UNNAMED = LETTER + 34;

/** The C needs only this much of a larger file to report that it is too large. */
export const LETTER_MAX = 200000, SIGNATURE_MAX = 5000;
