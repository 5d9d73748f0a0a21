/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Allocator that keeps the key copies of OpenSSL and libgcrypt in locked memory. Both copy each key
 * into a context in ordinary heap memory, so their allocations during key setup (SL_KEYING) come
 * from a locked pool. Other allocations, such as CA certificates, are not secret and would exceed
 * the system's limit on locked memory.
 *
 * OpenSSL accepts custom allocators only before its first use, and libssh uses it before main().
 */
#include <gcrypt.h>
#include <openssl/crypto.h>
#include <sodium.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/internal.h"

#define SMALL_BYTES 1024u /* all that OpenSSL asks for */
#define SMALL_CELLS 512u
#define LARGE_BYTES 2048u /* a cipher of libgcrypt */
#define LARGE_CELLS 256u
#define PAGE        4096u

static _Alignas(PAGE) struct {
    uint8_t small[SMALL_CELLS * SMALL_BYTES], large[LARGE_CELLS * LARGE_BYTES];
} memory;
static atomic_bool small_taken[SMALL_CELLS], large_taken[LARGE_CELLS];
static atomic_int locked; /* 1: yes; -1: the system locks no more */
static _Thread_local unsigned keying;

static struct cells { /* of one size */
    uint8_t *at;
    size_t bytes, count;
    atomic_bool *taken;
    atomic_size_t next; /* where to look first */
} sizes[] = { { memory.small, SMALL_BYTES, SMALL_CELLS, small_taken, 0 },
              { memory.large, LARGE_BYTES, LARGE_CELLS, large_taken, 0 } };
#define SIZES (sizeof sizes / sizeof *sizes)

/* NULL: it is no cell. */
static struct cells *cells_of(const void *at)
{
    for (struct cells *c = sizes; c < sizes + SIZES; c++)
        if ((uintptr_t)at - (uintptr_t)c->at < c->count * c->bytes)
            return c;
    return NULL;
}

static void *take_cell(struct cells *c)
{
    if (atomic_load(&locked) == 0)
        atomic_store(&locked, sodium_mlock(&memory, sizeof memory) == 0 ? 1 : -1);
    if (atomic_load(&locked) < 0)
        sl_secret_not_locked();
    for (size_t i = 0, from = atomic_load(&c->next); i < c->count; i++) {
        const size_t at = (from + i) % c->count;
        bool no = false;
        if (!atomic_compare_exchange_strong(&c->taken[at], &no, true))
            continue;
        atomic_store(&c->next, at + 1);
        return c->at + at * c->bytes;
    }
    sl_secret_not_locked();
    return NULL;
}

static void *take(size_t bytes)
{
    void *at = NULL;

    if (keying > 0 && bytes <= LARGE_BYTES)
        at = take_cell(&sizes[bytes > SMALL_BYTES ? 1 : 0]);
    return at != NULL ? at : malloc(bytes);
}

static void give_back(void *at)
{
    struct cells *c = cells_of(at);

    if (c == NULL) {
        free(at);
        return;
    }
    sl_wipe(at, c->bytes);
    atomic_store(&c->taken[((uintptr_t)at - (uintptr_t)c->at) / c->bytes], false);
}

static void *take_other(void *at, size_t bytes)
{
    const struct cells *c = cells_of(at);

    if (c == NULL)
        return realloc(at, bytes);
    if (bytes <= c->bytes)
        return at;
    void *larger = malloc(bytes);
    if (larger != NULL) {
        memcpy(larger, at, c->bytes);
        give_back(at);
    }
    return larger;
}

/* ---- as each library calls them ---- */

static void *openssl_take(size_t bytes, const char *, int)
{
    return take(bytes);
}

static void *openssl_take_other(void *at, size_t bytes, const char *, int)
{
    return take_other(at, bytes);
}

static void openssl_give_back(void *at, const char *, int)
{
    give_back(at);
}

static void before_all(void)
{
    /* A test says whether it did. */
    (void)CRYPTO_set_mem_functions(openssl_take, openssl_take_other, openssl_give_back);
}
__attribute__((section(".preinit_array"), used)) static void (*first)(void) = before_all;

static int is_cell(const void *at)
{
    return cells_of(at) != NULL;
}

void sl_keying_for_gcrypt(void)
{
    before_all(); /* Windows has no .preinit_array, and nothing has used OpenSSL there yet */
    gcry_set_allocation_handler(take, take, is_cell, take_other, give_back);
}

void sl_keying_begins(void)
{
    keying++;
}

void sl_keying_ends(const bool *began)
{
    (void)began;
    keying--;
}
