/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * qsort_r() over msvcrt's qsort_s(), whose comparison takes the context first.
 */
#include <stdlib.h>

struct comparison {
    int (*compare)(const void *, const void *, void *);
    void *context;
};

static int context_first(void *comparison, const void *a, const void *b)
{
    const struct comparison *c = comparison;

    return c->compare(a, b, c->context);
}

void qsort_r(void *base, size_t count, size_t size,
             int (*compare)(const void *, const void *, void *), void *context)
{
    if (count > 1)
        qsort_s(base, count, size, context_first, &(struct comparison){ compare, context });
}
