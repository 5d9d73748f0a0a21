/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces gettext for the C modules in a page. The page's script holds the translations
 * (common.js, word()).
 */
#pragma once

__attribute__((import_module("page"), import_name("word"), format_arg(1))) char *
page_word(const char *sentence);

#define dgettext(domain, sentence)          page_word(sentence)
/* Pages have no plural messages of their own, so these are left untranslated. */
#define dngettext(domain, one, many, count) ((count) == 1 ? (one) : (many))
