/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What is said alike is kept once, and stays where it is while others come.
 */
#include "journal/intern.h"

#include "check.h"
#include "crypto/secret.h"

#define NAMES 5000u

static void names__are_kept_once_and_stay(void)
{
    static const char *kept[NAMES];
    struct sl_intern_table names = { 0 };
    char text[16];

    for (unsigned round = 0; round < 2; round++) {
        for (unsigned i = 0; i < NAMES; i++) { /* "A1" is the beginning of "A10" */
            const char *name = NULL;
            size_t len = (size_t)snprintf(text, sizeof text, "A%u!", i) - 1;
            CHECK_EQ(sl_intern_string(&names, (struct sl_view){ (const uint8_t *)text, len }, &name,
                                      NULL),
                     SL_OK);
            text[len] = '\0';
            CHECK(name != NULL && strcmp(name, text) == 0);
            CHECK(round == 0 || name == kept[i]);
            kept[i] = name;
        }
    }
    CHECK_EQ(names.count, NAMES);
    sl_intern_table_clear(&names);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(names__are_kept_once_and_stay),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
