/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Implements qsort_r() with Windows' qsort_s(), whose comparator takes the context as its first
 * argument.
 */
#include <stdlib.h>

struct comparison {
    int (*compare)(const void *, const void *, void *);
    void *ctx;
};

static int adapt_qsort_s_comparator(void *comparison, const void *a, const void *b)
{
    const struct comparison *c = comparison;

    return c->compare(a, b, c->ctx);
}

void qsort_r(void *base, size_t count, size_t size,
             int (*compare)(const void *, const void *, void *), void *ctx)
{
    if (count > 1)
        qsort_s(base, count, size, adapt_qsort_s_comparator, &(struct comparison){ compare, ctx });
}
