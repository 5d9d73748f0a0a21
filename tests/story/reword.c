/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A library for LD_PRELOAD that rewords every message: it writes it in capitals.
 */
#include <ctype.h>
#include <libintl.h>
#include <string.h>

/* The copies are never freed, because gettext's results last as long as the program. */
static char *in_capitals(const char *text)
{
    char *copy = strdup(text);

    for (char *at = copy; at != NULL && *at != '\0'; at++) {
        if (at[0] == '%' && at[1] != '\0')
            at += 1 + strspn(at + 1, "-0123456789.*lzjh");
        else
            *at = (char)toupper((unsigned char)*at);
    }
    return copy;
}

/* An optimised build calls the functions with a category, and another build those without. */
char *(dgettext)(const char *, const char *msgid)
{
    return in_capitals(msgid);
}

char *dcgettext(const char *, const char *msgid, int)
{
    return in_capitals(msgid);
}

char *(dngettext)(const char *, const char *msgid1, const char *msgid2, unsigned long n)
{
    return in_capitals(n == 1 ? msgid1 : msgid2);
}

char *dcngettext(const char *, const char *msgid1, const char *msgid2, unsigned long n, int)
{
    return in_capitals(n == 1 ? msgid1 : msgid2);
}

const char *strerrordesc_np(int)
{
    return "SOME ERROR";
}
