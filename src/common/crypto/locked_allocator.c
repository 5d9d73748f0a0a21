/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Allocator that keeps the key copies of OpenSSL and libgcrypt in locked memory. Both copy each key
 * into a context in ordinary heap memory, so their allocations during key setup
 * (SL_LOCKED_ALLOC_SCOPE) come from a locked pool. Other allocations, such as CA certificates, are
 * not secret and would exceed the system's limit on locked memory.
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

#define SMALL_BYTES  1024u /* enough for each allocation in OpenSSL's key setup */
#define SMALL_BLOCKS 512u
#define LARGE_BYTES  2048u /* enough for a cipher context of libgcrypt */
#define LARGE_BLOCKS 256u
#define PAGE_BYTES   4096u

static _Alignas(PAGE_BYTES) struct {
    uint8_t small_blocks[SMALL_BLOCKS * SMALL_BYTES], large_blocks[LARGE_BLOCKS * LARGE_BYTES];
} pool_memory;
static atomic_bool small_in_use[SMALL_BLOCKS], large_in_use[LARGE_BLOCKS];
/* 0: not tried yet; 1: the pools are locked in RAM; -1: the system refused */
static atomic_int mlock_state;
static _Thread_local unsigned locked_scope_depth;

static struct block_pool { /* A pool holds blocks of one size. */
    uint8_t *base;
    size_t block_bytes, count;
    atomic_bool *in_use;
    atomic_size_t next; /* the search for a free block starts here */
} pools[] = { { pool_memory.small_blocks, SMALL_BYTES, SMALL_BLOCKS, small_in_use, 0 },
              { pool_memory.large_blocks, LARGE_BYTES, LARGE_BLOCKS, large_in_use, 0 } };
#define POOL_COUNT (sizeof pools / sizeof *pools)

/* Returns NULL if the pointer is not in a pool. */
static struct block_pool *find_owning_pool(const void *pointer)
{
    for (struct block_pool *pool = pools; pool < pools + POOL_COUNT; pool++)
        if ((uintptr_t)pointer - (uintptr_t)pool->base < pool->count * pool->block_bytes)
            return pool;
    return NULL;
}

static void *allocate_locked_block(struct block_pool *pool)
{
    if (atomic_load(&mlock_state) == 0)
        atomic_store(&mlock_state, sodium_mlock(&pool_memory, sizeof pool_memory) == 0 ? 1 : -1);
    if (atomic_load(&mlock_state) < 0)
        sl_secret_record_mlock_failure();
    for (size_t i = 0, from = atomic_load(&pool->next); i < pool->count; i++) {
        const size_t index = (from + i) % pool->count;
        bool expected = false;
        if (!atomic_compare_exchange_strong(&pool->in_use[index], &expected, true))
            continue;
        atomic_store(&pool->next, index + 1);
        return pool->base + index * pool->block_bytes;
    }
    sl_secret_record_mlock_failure();
    return NULL;
}

/* Allocates from a locked pool during key setup, and otherwise from the heap. */
static void *malloc_locked_during_key_setup(size_t bytes)
{
    void *pointer = NULL;

    if (locked_scope_depth > 0 && bytes <= LARGE_BYTES)
        pointer = allocate_locked_block(&pools[bytes > SMALL_BYTES ? 1 : 0]);
    return pointer != NULL ? pointer : malloc(bytes);
}

static void free_block(void *pointer)
{
    struct block_pool *pool = find_owning_pool(pointer);

    if (pool == NULL) {
        free(pointer);
        return;
    }
    sl_wipe(pointer, pool->block_bytes);
    atomic_store(&pool->in_use[((uintptr_t)pointer - (uintptr_t)pool->base) / pool->block_bytes],
                 false);
}

static void *realloc_block(void *pointer, size_t bytes)
{
    const struct block_pool *pool = find_owning_pool(pointer);

    if (pool == NULL)
        return realloc(pointer, bytes);
    if (bytes <= pool->block_bytes)
        return pointer;
    void *larger = malloc(bytes);
    if (larger != NULL) {
        memcpy(larger, pointer, pool->block_bytes);
        free_block(pointer);
    }
    return larger;
}

/* ---- adapters for OpenSSL and libgcrypt ---- */

static void *pool_malloc_for_openssl(size_t bytes, const char *, int)
{
    return malloc_locked_during_key_setup(bytes);
}

static void *pool_realloc_for_openssl(void *pointer, size_t bytes, const char *, int)
{
    return realloc_block(pointer, bytes);
}

static void pool_free_for_openssl(void *pointer, const char *, int)
{
    free_block(pointer);
}

static void install_openssl_allocator(void)
{
    /* The result is ignored here; a test checks that OpenSSL accepted the allocator. */
    (void)CRYPTO_set_mem_functions(pool_malloc_for_openssl, pool_realloc_for_openssl,
                                   pool_free_for_openssl);
}
__attribute__((section(".preinit_array"),
               used)) static void (*preinit_hook)(void) = install_openssl_allocator;

static int is_in_locked_pool(const void *pointer)
{
    return find_owning_pool(pointer) != NULL;
}

void sl_crypto_install_allocators(void)
{
    /* Windows has no .preinit_array, so the allocator is installed here, before any use of
     * OpenSSL. */
    install_openssl_allocator();
    gcry_set_allocation_handler(malloc_locked_during_key_setup, malloc_locked_during_key_setup,
                                is_in_locked_pool, realloc_block, free_block);
}

void sl_crypto_locked_alloc_begin(void)
{
    locked_scope_depth++;
}

void sl_crypto_locked_alloc_end(const bool *guard)
{
    (void)guard;
    locked_scope_depth--;
}
