/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names that a reader takes for one, and names that nobody does.
 */
#include <string.h>

#include "base/confusables.h"
#include "check.h"

static bool alike(const char *a, const char *b)
{
    char one[65], other[65];

    sl_confusables_skeleton(a, one);
    sl_confusables_skeleton(b, other);
    return strcmp(one, other) == 0;
}

static void names__that_differ_in_case_blanks_or_marks_are_alike(void)
{
    CHECK(alike("ed", "Ed"));
    CHECK(alike("ed", "e d "));
    CHECK(alike("ed", "e\xe2\x80\x8b"
                      "d")); /* a blank of no width */
    CHECK(alike("jos\xc3\xa9", "jose\xcc\x81"));
    CHECK(alike("\xd0\x96\xd0\xb0\xd0\xbd\xd0\xbd\xd0\xb0",
                "\xd0\xb6\xd0\xb0\xd0\xbd\xd0\xbd\xd0\xb0"));
    CHECK(alike("\xd8\xb9\xd9\x84\xd9\x8a", "\xd8\xb9\xd9\x84\xdb\x8c")); /* yeh, written twice */
}

static void names__of_letters_that_are_drawn_alike_are_alike(void)
{
    CHECK(alike("ed", "\xd0\xb5"
                      "d"));                /* Cyrillic */
    CHECK(alike("Bo", "\xce\x92\xce\xbf")); /* Greek */
    CHECK(alike("ed", "\xef\xbd\x85\xef\xbd\x84"));
    CHECK(alike("Ali", "AIi") && alike("Ali", "A1i") && alike("Leo", "LE0"));
    CHECK(alike("\xd9\xa3", "\xdb\xb3")); /* an Arabic three and a Persian one */
}

static void names__of_other_people_are_not(void)
{
    CHECK(!alike("ed", "edd"));
    CHECK(!alike("ana", "anna"));
    CHECK(!alike("cam-1", "cam-2"));
    CHECK(!alike("\xd0\xb6\xd0\xb0\xd0\xbd\xd0\xbd\xd0\xb0", "\xd0\xb0\xd0\xbd\xd0\xbd\xd0\xb0"));
    CHECK(!alike("\xff", "\xfe")); /* no UTF-8: they stay what they are */
    CHECK(!alike("\xe5\xb0\x8f", "\xe5\xb0\x91"));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(names__that_differ_in_case_blanks_or_marks_are_alike),
        CASE(names__of_letters_that_are_drawn_alike_are_alike),
        CASE(names__of_other_people_are_not),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
