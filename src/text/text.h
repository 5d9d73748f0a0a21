/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Texts as people save, send and type them, turned into the text that was meant. Every small file
 * of a person (keys, access, invitations, letters) is read through sl_text_saved(); a passphrase is
 * a text, too, and has one spelling whatever keyboard it was typed on. Both work in place in
 * guarded memory: nothing of the text is put elsewhere.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/secret.h"

/* So many bytes may come of a file of so many: UTF-16 grows by half. */
#define SL_TEXT_ROOM(bytes) ((size_t)(bytes) + (size_t)(bytes) / 2u)

/* Append to *ret what a saved file says, in UTF-8: without a byte order mark and without invisible
 * marks of direction, wide and no-break blanks as plain ones, each line's end a LF with no blank
 * before it. UTF-16 is known by its mark, or by its zeroes. Bytes of another encoding stay as they
 * are: they may stand in a comment. What is no text at all (a zero in it, half a character of
 * UTF-16) is SL_E_USAGE with the number of its line. A buffer that may not move (guarded memory)
 * needs SL_TEXT_ROOM() of the file. */
sl_rc sl_text_saved(struct sl_view file, struct sl_buf *ret, struct sl_err *err);

/* Append a text that is to be kept as it was written: in UTF-8, lines end with LF and without
 * blanks, none is empty at its beginning or end, tabs and wide blanks are plain ones. Characters
 * that nobody sees, or that turn a line around, are taken out and told; those that Persian words
 * need stay. Bytes that are no characters are SL_E_USAGE with the number of the line. */
struct sl_text_taken {
    unsigned long count, line; /* how many; the line of the first */
    uint32_t first;
};
sl_rc sl_text_kept(struct sl_view file, struct sl_buf *ret, struct sl_text_taken *taken,
                   struct sl_err *err);

/* Append the file in UTF-8, and else as it is, to the last blank: for texts that are signed. What
 * is not whole UTF-16 is left as it came. */
sl_rc sl_text_utf8(struct sl_view file, struct sl_buf *ret, struct sl_err *err);

/* Append what is left of a letter without all that programs add on the way: blanks, line ends,
 * marks of quotes and direction, dashes, soft line breaks; UTF-16 becomes UTF-8. Bytes in another
 * encoding are passed over: only what stands around the text that is looked for has them. */
sl_rc sl_text_letter(struct sl_view letter, struct sl_buf *ret, struct sl_err *err);

/* Append the armored age file that stands in a letter, without its armor; the letter as it is where
 * none does, since not every file is armored. SL_E_USAGE where it is cut short or altered. */
sl_rc sl_text_armored(struct sl_view letter, struct sl_buf *ret, struct sl_err *err);
/* The same of number `index` (from 0) of several. SL_E_MISSING: there are no so many. */
sl_rc sl_text_armored_at(struct sl_view letter, size_t index, struct sl_buf *ret,
                         struct sl_err *err);

/* Show every age file that a file holds: itself, or many in a saved mail, a mailbox, the export of
 * a chat; quoted, in HTML or JSON, attached. One that was cut or altered is shown as what is left,
 * which may be nothing: who asks compares its length with the `bytes` that are expected. Fails as
 * `each` does, and for want of memory. */
typedef sl_rc sl_text_sealed_file(void *who, struct sl_view bytes, struct sl_err *err);
sl_rc sl_text_sealed_files(struct sl_view file, size_t bytes, sl_text_sealed_file *each, void *who,
                           struct sl_err *err);

/* The signatures (crypto/ssh_sign.h) that stand in a file, alone or in a mail: at most `room` of
 * them, in their order. One that was cut short or altered is none. */
struct sl_ssh_signature;
sl_rc sl_text_signatures(struct sl_view file, struct sl_ssh_signature *ret, size_t room,
                         size_t *count, struct sl_err *err);

/* Append the name or path of a file with its accents composed (NFC): a Mac may write them apart,
 * and to most systems that is another file. A name that is no UTF-8 stays as it is. It grows to at
 * most three times the bytes. */
sl_rc sl_text_name(struct sl_view name, struct sl_buf *ret, struct sl_err *err);

/* What stands between two words of a text, all that does: bits. */
#define SL_GAP_SPACE 1u   /* a blank, or a sign; names of files may hold it */
#define SL_GAP_COLON 2u   /* ... this one, behind what says what comes: "CLIP NAME: ..." */
#define SL_GAP_PATH  4u   /* a slash of either kind */
#define SL_GAP_END   8u   /* the end of a value: a quote mark, a tab, '<' or '>' */
#define SL_GAP_LINE  16u  /* the end of a line, or of the text */
#define SL_GAP_TAG   32u  /* the word behind it is the markup's own: <clip name= */
#define SL_WORD_MAX  255u /* bytes; what is longer is passed over, as a SL_GAP_END */

/* Show every word of a text of any kind (an edit list, XML, a letter), as the names of files are
 * compared: in small letters, accents composed, without the codes of URLs (%20) and of XML
 * (&amp;), whichever way it was saved; `written` has its own letters. `gap` stands before it. The
 * last one shown is empty: behind it nothing comes. Fails as `each` does, and for want of memory.
 */
typedef sl_rc sl_text_word(void *who, const char *word, const char *written, unsigned gap,
                           struct sl_err *err);
sl_rc sl_text_words(struct sl_view file, sl_text_word *each, void *who, struct sl_err *err);
/* The same of a name: no way of saving is looked for. */
sl_rc sl_text_name_words(struct sl_view name, sl_text_word *each, void *who, struct sl_err *err);

/* Show every way in which programs write a word into files: as it is, small, in capitals, with a
 * capital at each beginning; accents composed or apart; ye and kaf as Persian or Arabic keyboards
 * have them; in UTF-8, and in UTF-16 of either order. Some come twice. What is no UTF-8 comes as it
 * is. Fails as `each` does, and for want of memory. */
typedef sl_rc sl_text_way(void *who, struct sl_view bytes, struct sl_err *err);
sl_rc sl_text_written(struct sl_view word, sl_text_way *each, void *who, struct sl_err *err);

/* How a passphrase may have been written down when something was sealed with it. */
enum sl_spelling {
    SL_SPELLING_ONE,        /* the one that new seals use: see sl_text_passphrase() */
    SL_SPELLING_TYPED,      /* the bytes as they came: all that release 0.1 knew */
    SL_SPELLING_DECOMPOSED, /* as a Mac sends accents: a letter, then its mark */
    SL_SPELLINGS,
};
#define SL_PASSPHRASE_GROWS 3u /* no spelling has more than so many times the bytes typed */

/* `typed` in that spelling. The one: composed (NFC), blanks plain and none at either end, no mark
 * of direction, and the Persian letter or digit for the Arabic one that looks like it (ye, kaf, 0
 * to 9). Bytes that are no UTF-8 have one spelling: themselves. The caller owns *ret. SL_E_USAGE
 * where nothing is left. */
sl_rc sl_text_passphrase(const struct sl_secret *typed, enum sl_spelling spelling,
                         struct sl_secret **ret, struct sl_err *err);
