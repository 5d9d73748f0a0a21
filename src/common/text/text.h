/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises text that people save, send and type. Every small file from a user (keys, credentials,
 * invitations, letters) is read through sl_text_normalise(). Passphrases are
 * normalised too, so that the keyboard does not matter. Both operations work entirely in guarded
 * memory and copy the text nowhere else.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/secret.h"

/* Maximum output for a file of `bytes` bytes: UTF-16 can grow by half. */
#define SL_TEXT_OUTPUT_MAX(bytes) ((size_t)(bytes) + (size_t)(bytes) / 2u)

/* Returns whether the file begins with a byte order mark of UTF-16. Others are read as UTF-8. */
bool sl_text_is_utf16(struct sl_view file);
/* Returns SL_E_USAGE, with a message that names the cause, if the file begins with two ASCII
 * characters in UTF-16 and so has no byte order mark. */
sl_rc sl_text_refuse_unmarked_utf16(struct sl_view file, struct sl_err *err);

/* Appends the text of a saved file to *ret in UTF-8. Removes byte order marks, bidi marks and
 * trailing spaces, converts wide and non-breaking spaces to plain ones, and ends lines with LF.
 * UTF-16 needs its byte order mark. Bytes in another encoding are copied
 * unchanged, because they may be in a comment. Input that is not text (a NUL, half a UTF-16
 * character) gives SL_E_USAGE with the line number. A buffer that must not be reallocated (guarded
 * memory) needs SL_TEXT_OUTPUT_MAX() of the file's size. */
sl_rc sl_text_normalise(struct sl_view file, struct sl_buf *ret, struct sl_err *err);

/* sl_text_normalise_prose() appends prose that is to be stored as written, in UTF-8. Lines end with
 * LF and no trailing spaces, empty lines at the start and end are dropped, and tabs and wide spaces
 * become plain spaces. Invisible characters and those that reverse the text direction are removed
 * and reported in this struct, except those that Persian needs. Invalid bytes give SL_E_USAGE with
 * the line number. */
struct sl_text_removed_chars {
    unsigned long count, line; /* how many were removed; the line of the first */
    uint32_t first;
};
sl_rc sl_text_normalise_prose(struct sl_view file, struct sl_buf *ret,
                              struct sl_text_removed_chars *removed, struct sl_err *err);

/* Appends the file in UTF-8 with no other change, not even to white space, as signed texts require.
 * Input that is not entirely valid UTF-16 is copied unchanged, unless
 * sl_text_refuse_unmarked_utf16() refuses it. */
sl_rc sl_text_convert_if_utf16(struct sl_view file, struct sl_buf *ret, struct sl_err *err);

/* Appends a message without anything that email programs and messengers add: spaces, line ends,
 * quoting marks, bidi marks, dashes, soft line breaks, and the markup of HTML and JSON. UTF-16
 * becomes UTF-8. Bytes in another encoding are skipped, because they can occur only around the
 * wanted text. Of a saved mail, it appends every part of up to SL_TEXT_PART_MAX bytes. The others
 * are pictures and the like. */
#define SL_TEXT_PART_MAX (2u << 20)
sl_rc sl_text_strip_mail_formatting(struct sl_view message, struct sl_buf *ret, struct sl_err *err);

typedef sl_rc sl_text_part_fn(void *ctx, struct sl_view bytes, struct sl_err *err);
/* Calls `visit` for every body and attachment of a saved mail, decoded, and for the text between
 * them. Any other file is one part. */
sl_rc sl_text_for_each_mail_part(struct sl_view file, sl_text_part_fn *visit, void *ctx,
                                 struct sl_err *err);
/* Appends what a person reads in a saved mail, as sl_text_normalise() does: each part that is text,
 * decoded, without HTML markup, and with a final LF. Any other file is one part.
 * Returns SL_E_USAGE if a part has damaged Base64. */
sl_rc sl_text_read_message(struct sl_view file, struct sl_buf *ret, struct sl_err *err);
/* Returns whether these bytes begin like an age file without armor. */
bool sl_text_is_binary_age_file(struct sl_view file);

/* Finds the invitation of a `safelight keep` server, as one line. SL_E_MISSING: there
 * is none. SL_E_USAGE: it is damaged. SL_E_REFUSED: there are several. The caller owns *ret. */
sl_rc sl_text_find_keeper_invitation(struct sl_view file, struct sl_secret **ret,
                                     struct sl_err *err);

/* sl_text_find_signatures() extracts up to `capacity` signatures (crypto/ssh_sign.h), in order,
 * from a file or an email. Truncated or altered ones are skipped. */
struct sl_ssh_signature;
sl_rc sl_text_find_signatures(struct sl_view file, struct sl_ssh_signature *ret, size_t capacity,
                              size_t *count, struct sl_err *err);

/* Appends a file name or path in Unicode NFC. A Mac may write accents decomposed, which most
 * systems treat as a different name. A name that is not UTF-8 is copied unchanged. The result has
 * at most three times as many bytes. */
sl_rc sl_text_file_name_to_nfc(struct sl_view name, struct sl_buf *ret, struct sl_err *err);
/* Writes the nearest name without the characters that a browser refuses. A half space becomes a
 * hair space, another invisible mark is left out, and a sign such as ':' or '?' becomes a space
 * between words. sl_text_for_each_word_in_name() finds the same words in both names, so a cut finds
 * its clip under either. `ret` needs no more room than `name`. The result may be empty. */
void sl_text_file_name_for_browser(const char *name, char *ret);

/* Bit flags for all the separators between two words of a text. */
#define SL_GAP_SPACE 1u   /* a space or punctuation; may occur in file names */
#define SL_GAP_COLON 2u   /* a colon, as after a label: "CLIP NAME: ..." */
#define SL_GAP_PATH  4u   /* a slash or backslash */
#define SL_GAP_END   8u   /* the end of a value: a quotation mark, a tab, '<' or '>' */
#define SL_GAP_LINE  16u  /* the end of a line, or of the text */
#define SL_GAP_TAG   32u  /* the next word is part of the markup: <clip name= */
#define SL_WORD_MAX  255u /* bytes; a longer word is skipped and counts as SL_GAP_END */

/* sl_text_for_each_word() calls `visit` for every word of any text (an edit list, XML, a letter) in
 * UTF-8 or UTF-16. `word` is normalised for comparison with file names: lower case, NFC, and with
 * URL (%20), XML (&amp;) and JSON escapes decoded. `written` keeps the original letters. `gap`
 * describes the separators before the word. A final call with an empty word marks the end. Fails if
 * `visit` fails or if out of memory. */
typedef sl_rc sl_text_word_fn(void *ctx, const char *word, const char *written, unsigned gap,
                              struct sl_err *err);
sl_rc sl_text_for_each_word(struct sl_view file, sl_text_word_fn *visit, void *ctx,
                            struct sl_err *err);
/* Like sl_text_for_each_word() for a name, without detecting the encoding. */
sl_rc sl_text_for_each_word_in_name(struct sl_view name, sl_text_word_fn *visit, void *ctx,
                                    struct sl_err *err);

/* sl_text_for_each_variant() calls `visit` for every form in which programs may write a
 * word into files: unchanged, or in lower, upper or title case; with composed or decomposed
 * accents; with Persian or Arabic ye and kaf; in UTF-8, and in UTF-16 of either byte order. Some
 * forms are repeated. Input that is not UTF-8 is passed unchanged. Fails if `visit` fails or if out
 * of memory. */
typedef sl_rc sl_text_variant_fn(void *ctx, struct sl_view bytes, struct sl_err *err);
sl_rc sl_text_for_each_variant(struct sl_view word, sl_text_variant_fn *visit, void *ctx,
                               struct sl_err *err);

/* Copies a passphrase from a file as it would be typed: in UTF-8, without a byte order mark.
 * Returns SL_E_USAGE unless it is UTF-8, or UTF-16 with that mark. The caller owns *ret. */
sl_rc sl_text_decode_passphrase(const struct sl_secret *saved, struct sl_secret **ret,
                                struct sl_err *err);

/* The forms that a passphrase may have had when something was encrypted with it. */
enum sl_text_form {
    /* the canonical form, used for encryption: see sl_text_normalise_passphrase() */
    SL_TEXT_FORM_CANONICAL,
    /* the canonical form with the digits of another keyboard */
    SL_TEXT_FORM_ASCII_DIGITS,
    SL_TEXT_FORM_PERSIAN_DIGITS,
    SL_TEXT_FORM_TYPED,      /* the bytes as typed, for files from release 0.1 */
    SL_TEXT_FORM_DECOMPOSED, /* as a Mac sends accents: a letter, then its mark */
    SL_TEXT_FORM_COUNT,
};
#define SL_PASSPHRASE_GROWTH_MAX 3u /* no form is longer than this multiple of the typed bytes */

/* Converts `typed` to the given form. The canonical form is NFC, with plain spaces and none at
 * either end, no bidi marks, and Persian characters in place of their Arabic look-alikes (ye, kaf,
 * 0 to 9). Persian numbers without any other text, as a page suggests them, become ASCII.
 * A text in the form of a generated passphrase loses its capitals and repeated spaces.
 * Input that is not UTF-8 is unchanged in every form. The caller owns *ret. Returns SL_E_USAGE if
 * nothing remains. */
sl_rc sl_text_normalise_passphrase(const struct sl_secret *typed, enum sl_text_form form,
                                   struct sl_secret **ret, struct sl_err *err);
