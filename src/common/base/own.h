/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Scope-based ownership. A local variable that owns a resource says so in its declaration, and the
 * resource is released on every exit from the function. SL_TAKE transfers ownership.
 */
#pragma once

#include <stddef.h>

/* Put this once after the declaration of sl_<kind>_free(). Freeing NULL is always a no-op. */
#define SL_OWNED(kind)                                                                             \
    static inline void sl_##kind##_autofree(struct sl_##kind **owner)                              \
    {                                                                                              \
        sl_##kind##_free(*owner);                                                                  \
    }

#define SL_AUTO_FREE(kind)  __attribute__((cleanup(sl_##kind##_autofree))) struct sl_##kind
#define SL_AUTO_CLEAR(kind) __attribute__((cleanup(sl_##kind##_clear))) struct sl_##kind

#define SL_TAKE(owner)                                                                             \
    __extension__({                                                                                \
        __typeof__(owner) taken_ = (owner);                                                        \
        (owner) = NULL;                                                                            \
        taken_;                                                                                    \
    })
