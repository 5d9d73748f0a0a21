/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Translations: see windows/language.c.
 */
#pragma once

__attribute__((format_arg(2))) char *dgettext(const char *domain, const char *text);
__attribute__((format_arg(2), format_arg(3))) const char *
dngettext(const char *domain, const char *one, const char *many, uint64_t count);
